// Findings for people: one paragraph each, the most severe first, with the position as editors understand it.
import { formatPosition } from '../model/error.ts';
import type { Finding, FindingReport, Severity, Undecided } from '../model/finding.ts';

interface DefaultLine {
  readonly path: string;
  readonly value: unknown;
  readonly why: string;
}

export function findingsText(
  report: FindingReport,
  options: { readonly color: boolean; readonly file: string },
): string {
  const { findings, undecided } = report;
  const sorted = findings.toSorted((a, b) => ORDER.indexOf(a.severity) - ORDER.indexOf(b.severity));
  const paragraphs = alike(sorted).map((group) => findingText(group, options.color));
  return [...paragraphs, ...undecidedTexts(undecided), summary(findings, options.file)].join('\n');
}

export function defaultsText(defaults: readonly DefaultLine[]): string {
  const lines = defaults.map(({ path, value, why }) => `${path}: ${JSON.stringify(value)}  # ${why}\n`);
  return `${lines.join('')}\n`;
}

const ORDER: readonly Severity[] = ['critical', 'warning', 'info'];
const COLORS: Readonly<Record<Severity, string>> = { critical: '1;31', warning: '33', info: '36' };

type Group = readonly [Finding, ...Finding[]];

/** Findings that say the same of several hosts, together: a cluster has a hundred of them. */
function alike(findings: readonly Finding[]): readonly Group[] {
  const groups = new Map<string | Finding, Group>();
  for (const finding of findings) {
    const key = sameButForHost(finding) ?? finding;
    groups.set(key, [...(groups.get(key) ?? []), finding] as Group);
  }
  return [...groups.values()];
}

function sameButForHost({ host, rule, severity, impact, message, remediation }: Finding): string | undefined {
  if (host === undefined) return undefined;
  return JSON.stringify([rule, severity, impact, message.replaceAll(host, '\0'), remediation.replaceAll(host, '\0')]);
}

function findingText([finding, ...others]: Group, color: boolean): string {
  const severity = color ? `\u001B[${COLORS[finding.severity]}m${finding.severity}\u001B[0m` : finding.severity;
  const host = finding.host === undefined || finding.message.includes(finding.host) ? '' : ` (${finding.host})`;
  return [
    `${formatPosition(finding.at)}: ${severity}: ${finding.message}${host}`,
    ...(others.length === 0 ? [] : [`  also:   ${others.map((other) => other.host).join(', ')}`]),
    ...(finding.impact === '' ? [] : [`  effect: ${finding.impact}`]),
    `  write:  ${finding.remediation.replaceAll('\n', '\n          ')}`,
    `  rule:   ${finding.rule} (${finding.source})`,
    '',
  ].join('\n');
}

/** More are a number: each is named with --json. */
const NAMED = 3;

/**
 * One paragraph for what the same rules lack: a broken section leaves a dozen rules without their input, and a rule
 * about hosts may lack something on each.
 */
function undecidedTexts(undecided: readonly Undecided[]): readonly string[] {
  const lacking = new Map<string, Set<string>>();
  for (const { rule, missing } of undecided) lacking.set(missing, (lacking.get(missing) ?? new Set()).add(rule));
  const groups = new Map<string, string[]>();
  for (const [missing, rules] of lacking) {
    const names = rules.size > NAMED ? `${rules.size} more rules` : [...rules].join(', ');
    groups.set(names, [...(groups.get(names) ?? []), missing]);
  }
  return [...groups].map(([rules, missing]) => {
    const left = missing.length > NAMED ? `, and ${missing.length - NAMED} more` : '';
    return `not checked without ${missing.slice(0, NAMED).join('; ')}${left}: ${rules}\n`;
  });
}

function summary(findings: readonly Finding[], file: string): string {
  const counts = ORDER.map(
    (severity) => [severity, findings.filter((each) => each.severity === severity).length] as const,
  )
    .filter(([, count]) => count > 0)
    .map(([severity, count]) => `${count} ${severity}`);
  return counts.length === 0 ? `${file}: no findings\n` : `${file}: ${counts.join(', ')}\n`;
}
