// An audit for people: grouped by what happens to users, the most dangerous first; one paragraph per rule with its
// places, the first few of them unless all are asked for. The end, which a terminal shows, says where to begin.
import { grouped } from '../../lib/grouped.ts';
import { overview } from '../../lib/overview.ts';
import { plural } from '../../lib/text.ts';
import { formatPosition } from '../../model/error.ts';
import type { Position } from '../../model/error.ts';
import type { Severity } from '../../model/finding.ts';
import { UNTESTED, destructiveMark } from '../../model/remedy.ts';
import type { AuditFinding } from '../finding.ts';
import { EFFECTS } from '../rule.ts';
import type { Effect } from '../rule.ts';
import type { AuditReport } from '../run.ts';

export interface TextOptions {
  readonly color: boolean;
  readonly files: number;
  readonly verbose: boolean;
  /** What programs said, in the texts that came with the files. */
  readonly messages?: readonly { readonly at: Position; readonly message: string; readonly meaning: string }[];
}

const COLORS: Readonly<Record<Severity, string>> = { critical: '1;31', warning: '33', info: '36' };
export const MESSAGES = 'Messages that came with the configuration (`hastack doctor` says what to do)';
const MOST_MISSING = 5;
/** Of one rule, unless all are asked for. */
export const MOST_PLACES = 5;
const SEVERITIES: readonly Severity[] = ['critical', 'warning', 'info'];

export function auditText(report: AuditReport, options: TextOptions): string {
  const rules = [...grouped(report.findings, ({ rule }) => rule).values()];
  const firsts = rules.flatMap(([first]) => first ?? []);
  const groups = effectsOf({ findings: firsts }).flatMap((effect) => [
    `${heading(EFFECTS[effect], options.color)}\n`,
    ...rulesOf(
      rules.filter(([first]) => first?.effect === effect),
      options,
    ),
  ]);
  return [
    ...overviewLines(firsts),
    ...messageLines(options),
    ...groups,
    ...undecidedLines(report, options),
    summary(report, options),
  ].join('\n');
}

/** A paragraph takes a quarter of a screen: what stands in the fifth is not to be overlooked. */
function overviewLines(firsts: readonly AuditFinding[]): readonly string[] {
  const serious = firsts.filter(({ severity }) => severity !== 'info');
  return overview(serious.map(({ rule, severity, title, message }) => `${rule} ${severity}: ${title}: ${message}`));
}

function messageLines({ messages = [] }: TextOptions): readonly string[] {
  if (messages.length === 0) return [];
  const each = messages.flatMap(({ at, message, meaning }) => [
    `  ${formatPosition(at)}: ${message}`,
    `    ${meaning}`,
  ]);
  return [`${MESSAGES}:`, ...each, ''];
}

/** What happens to users, the group with the most severe finding first: findings are in that order already. */
export function effectsOf({ findings }: Pick<AuditReport, 'findings'>): readonly Effect[] {
  return [...new Set(findings.map(({ effect }) => effect))];
}

/** `2 critical, 1 warning`. */
export function countsText({ findings }: AuditReport): string {
  const counts = SEVERITIES.map(
    (severity) => [severity, findings.filter((each) => each.severity === severity).length] as const,
  )
    .filter(([, count]) => count > 0)
    .map(([severity, count]) => `${count} ${severity}`);
  return counts.length === 0 ? 'no findings' : counts.join(', ');
}

/** One rule with all its places: a site with three hosts has most faults three times. */
function rulesOf(rules: readonly (readonly AuditFinding[])[], options: TextOptions): readonly string[] {
  return rules.map((own) => {
    const [first] = own;
    if (first === undefined) return '';
    const severity = options.color ? `\u001B[${COLORS[first.severity]}m${first.severity}\u001B[0m` : first.severity;
    const shown = options.verbose || own.length <= MOST_PLACES + 1 ? own : own.slice(0, MOST_PLACES);
    const more = own.length - shown.length;
    return [
      `  ${first.rule} ${severity}: ${first.title}`,
      ...shown.map(({ at, message }) => `    ${formatPosition(at)}: ${message}`),
      ...(more === 0 ? [] : [`    and ${more} more places (--verbose)`]),
      `    effect: ${first.impact.slice(3)}`,
      ...(first.destructive === undefined ? [] : [`    ${destructiveMark(first).trim()}`]),
      ...adviceLines(shown),
      `    source: ${first.source}`,
      '',
    ].join('\n');
  });
}

function adviceLines(findings: readonly AuditFinding[]): readonly string[] {
  const { writes, advice } = adviceOf(findings);
  return [
    ...writes.map((text) => `    write:  ${text.replaceAll('\n', '\n            ')}`),
    ...advice.map((text) => `    ${writes.length === 0 ? 'do:    ' : '       '} ${text}`),
  ];
}

/** Of findings of one rule: the exact lines to write, and what the rule advises, once. */
export function adviceOf(findings: readonly AuditFinding[]) {
  const writes = new Set(findings.flatMap(({ write }) => write ?? []));
  const advice = new Set(
    findings.map((each) => each.remediation.slice(`${destructiveMark(each)}${each.write ?? ''}`.length).trim()),
  );
  return { writes: [...writes], advice: [...advice].filter((text) => text !== '') };
}

/** Which input would decide what: an audit that leaves something open says what to add. */
function undecidedLines({ undecided }: AuditReport, { verbose }: TextOptions): readonly string[] {
  const missing = [...new Set(undecided.map((each) => each.missing))];
  const shown = verbose ? missing : missing.slice(0, MOST_MISSING);
  const more = missing.length - shown.length;
  return [
    ...(missing.length === 0 ? [] : ['Not decided, because these files do not tell:']),
    ...shown.map((what) => {
      const rules = undecided.filter((each) => each.missing === what).map(({ rule }) => rule);
      return `  ${what}: ${[...new Set(rules)].join(', ')}`;
    }),
    ...(more === 0 ? [] : [`  and ${more} more (--verbose)`]),
    ...(missing.length === 0 ? [] : ['']),
  ];
}

function summary(report: AuditReport, { files }: TextOptions): string {
  const { findings, setAside } = report;
  const aside = setAside.length === 0 ? '' : ` (${setAside.length} set aside)`;
  const counts = `${plural(files, 'file')}: ${countsText(report)}${aside}\n`;
  const [first] = findings;
  if (first === undefined) return counts;
  const patches = findings.filter(({ patch }) => patch !== undefined).length;
  const fix = patches === 0 ? '' : `; --fix prints a patch for ${patches} of them`;
  return `Remedies are ${UNTESTED}: review each before you apply it.\n${counts}Begin with ${first.rule}, at the top${fix}; --write-baseline FILE sets aside what is to stay\n`;
}

function heading(text: string, color: boolean): string {
  return color ? `\u001B[1m${text}\u001B[0m` : text;
}
