// Runs the rules over an estate: findings with their severity, what could not be decided, what was set aside.
//
// A finding is set aside by a comment on its line or the line above (`# hastack: ignore KA12 reason`), which needs a
// reason, or by a baseline: what was known before.
// A rule that throws is a bug and is not caught. Pure.
import { remembered } from '../lib/remembered.ts';
import type { FindingReport, Severity, Undecided } from '../model/finding.ts';
import type { AuditFile, Estate } from './estate.ts';
import { lineOf } from './estate.ts';
import { RuleFinding } from './finding.ts';
import type { AuditFinding, Found } from './finding.ts';
import { NOT_SHOWN, hasNoHeads } from './ini-fragments.ts';
import { EFFECTS, severityOf } from './rule.ts';
import type { Hit, Missing, Rule } from './rule.ts';
import { restsOnPlaceholder } from './templates.ts';
import { showsCluster } from './views/clusters.ts';
import { hasGaps } from './views/gaps.ts';
import { isEdited, restsOnStandIn } from './views/stand-ins.ts';

export interface SetAside {
  readonly finding: AuditFinding;
  readonly reason: string;
}

export interface AuditReport extends FindingReport {
  readonly findings: readonly AuditFinding[];
  readonly setAside: readonly SetAside[];
}

export interface AuditOptions {
  /** Fingerprints that are known. */
  readonly baseline?: ReadonlySet<string>;
  /** Rules whose findings are inherent to the shape that was chosen, with the reason. */
  readonly inherent?: Readonly<Record<string, string>>;
}

export function audit(estate: Estate, rules: readonly Rule[], options: AuditOptions = {}): AuditReport {
  const findings: AuditFinding[] = [];
  const setAside: SetAside[] = [];
  const undecided = new Map(estate.of('oslo').filter(hasNoHeads).map(withoutSections));
  const estates = [estate, ...estate.versions];
  for (const rule of rules) {
    const { hits, missing } = resultsOf(rule, estates);
    for (const each of missing) undecided.set(`${rule.id} ${each}`, { rule: rule.id, missing: each });
    for (const found of distinct(hits)) {
      const finding = new RuleFinding(rule, found, weighed(rule, found));
      const reason =
        reasonToIgnore(rule.id, found) ??
        options.inherent?.[rule.id] ??
        (options.baseline?.has(finding.fingerprint) === true ? 'in the baseline' : undefined);
      if (reason === undefined) findings.push(finding);
      else setAside.push({ finding, reason });
    }
  }
  return {
    findings: withoutEchoes(findings, { rules, setAside }).toSorted(mostDangerousFirst),
    undecided: [...undecided.values()],
    setAside,
  };
}

/** Also of what is set aside: else a new baseline would bring them out. */
function withoutEchoes(
  findings: readonly AuditFinding[],
  { rules, setAside }: { readonly rules: readonly Rule[]; readonly setAside: readonly SetAside[] },
): readonly AuditFinding[] {
  const general = new Set(rules.filter(({ isGeneral }) => isGeneral).map(({ id }) => id));
  if (!findings.some(({ rule }) => general.has(rule))) return findings;
  const toldIn = remembered((_file: string) => new Set<number | undefined>());
  const all = [...findings, ...setAside.map(({ finding }) => finding)];
  for (const { rule, severity, at } of all) if (!general.has(rule) && severity !== 'info') toldIn(at.file).add(at.line);
  return findings.filter(({ rule, at }) => !general.has(rule) || !toldIn(at.file).has(at.line));
}

/** Without what rests on something that the file does not show. */
function resultsOf(rule: Rule, estates: readonly Estate[]) {
  const hits: Found[] = [];
  const missing = new Set<string>();
  for (const estate of estates) {
    for (const hit of rule.evaluate(estate)) {
      if ('missing' in hit) {
        missing.add(hit.missing);
        continue;
      }
      const file = estate.at(hit.at.file);
      if ((rule.needsSection === true || hit.at.line === NOT_SHOWN.line) && file?.view(hasNoHeads) === true) continue;
      const open = file && openValue(rule, file, hit);
      if (open === undefined) hits.push({ hit, estate, file });
      else missing.add(open.missing);
    }
  }
  return { hits, missing };
}

/** Most rules go down a file: then none can be there twice. */
function distinct(all: readonly Found[]): readonly Found[] {
  if (all.every(({ hit }, index) => index === 0 || (hit.at.line ?? 0) > (all[index - 1]?.hit.at.line ?? 0))) return all;
  const seen = new Set<string>();
  return all.filter(({ hit: { at, message } }) => {
    const key = `${at.line ?? 0}:${at.column ?? 0}:${at.file} ${message}`;
    const isNew = !seen.has(key);
    seen.add(key);
    return isNew;
  });
}

const HIDDEN = 'the values that are hidden, or that a template fills in';
const UNFILLED = 'the values of the placeholders; if the file has them on its host too, that is the fault';

/** Taken for a part of a file: as a whole one its service would refuse it. */
function withoutSections({ path, within = path }: AuditFile): readonly [string, Undecided] {
  const missing = `the [sections] of ${within}, which is taken for a part of a file; a service refuses a whole one without any`;
  return [path, { rule: 'FM01', missing }];
}

function openValue(rule: Rule, file: AuditFile, { at, message }: Hit): Missing | undefined {
  if (!file.isTemplate && rule.letter !== 'C') return undefined;
  const line = at.line === undefined ? '' : lineOf(file, at.line);
  if (file.isTemplate && rule.judgesName !== true && restsOnPlaceholder(message, line)) return { missing: UNFILLED };
  return severityOf(rule) === 'critical' && restsOnStandIn(message, line) ? { missing: HIDDEN } : undefined;
}

const SEVERITIES = { critical: 0, warning: 1, info: 2 } as const;
const EFFECT_ORDER = new Map(Object.keys(EFFECTS).map((effect, index) => [effect, index]));

function mostDangerousFirst(a: AuditFinding, b: AuditFinding): number {
  return (
    (a.severity === b.severity ? 0 : SEVERITIES[a.severity] - SEVERITIES[b.severity]) ||
    (a.effect === b.effect ? 0 : (EFFECT_ORDER.get(a.effect) ?? 0) - (EFFECT_ORDER.get(b.effect) ?? 0)) ||
    (a.rule < b.rule ? -1 : a.rule > b.rule ? 1 : 0) ||
    (a.at.file < b.at.file ? -1 : a.at.file > b.at.file ? 1 : (a.at.line ?? 0) - (b.at.line ?? 0))
  );
}

/** What was cut off may mend it, and a single host has no second one by intent. */
function weighed(rule: Rule, { estate, file, hit: { at, isUnsure } }: Found): Severity {
  const severity = severityOf(rule);
  if (severity !== 'critical') return severity;
  const isAlone = rule.needsCluster === true && !estate.view(showsCluster);
  const isPart = file !== undefined && rule.missesLines === true && (file.isTemplate || hasGaps(file));
  const isChanged =
    file?.isCopy === true && (isEdited(lineOf(file, at.line ?? 0)) || file.optionalLines.has(at.line ?? 0));
  const isInDoubt = isUnsure === true || isAlone || isPart || isChanged || file?.view(hasNoHeads) === true;
  return isInDoubt ? 'warning' : severity;
}

function setsAside({ text }: AuditFile): boolean {
  return text.includes('hastack:');
}

function reasonToIgnore(rule: string, { file, hit: { at } }: Found): string | undefined {
  if (file === undefined || at.line === undefined || !file.view(setsAside)) return undefined;
  for (const number of [at.line, at.line - 1]) {
    const text = number < 1 ? '' : lineOf(file, number);
    if (!text.includes('hastack:')) continue;
    const match =
      /(?:#|!|;|\/\/|<!--)\s*hastack:\s*ignore\s+([A-Z]{2}\d\d(?:\s*,\s*[A-Z]{2}\d\d)*)\s+(\S.*?)(?:-->)?\s*$/.exec(
        text,
      );
    const onOwnLine = number === at.line || /^\s*(?:#|!|;|\/\/|<!--)/.test(text);
    if (match?.[2] !== undefined && onOwnLine && match[1]?.split(/\s*,\s*/).includes(rule) === true)
      return match[2].trim();
  }
  return undefined;
}
