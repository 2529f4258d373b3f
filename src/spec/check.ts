// Everything `hastack check` says about the text of a spec, and the cluster that all other commands work on.
// Pure: text in, findings out. Every problem becomes a Finding with a position; nothing is thrown for bad input.
import { dirname } from 'node:path';
import type { Cluster } from '../model/cluster.ts';
import { HastackError, formatPosition } from '../model/error.ts';
import type { Position } from '../model/error.ts';
import type { Finding, FindingReport, Undecided } from '../model/finding.ts';
import { CLOUD_RULE } from './cloud/check.ts';
import { configEntries } from './config-entries.ts';
import type { ConfigEntry } from './config-entries.ts';
import type { DefaultValue } from './defaults.ts';
import { given } from './lookup.ts';
import { parseSpec } from './parse.ts';
import type { SpecPath } from './positions.ts';
import type { ParsedSpec } from './parse.ts';
import { presetNamed } from './presets/all.ts';
import { DEFAULT_PRESET } from './presets/names.ts';
import { resolveSpec } from './resolve.ts';
import capacity, { capacityHits } from './rules/capacity.ts';
import { SPEC_RULES } from './rules/registry.gen.ts';
import type { SpecRuleFile } from './rules/registry.gen.ts';
import type { Hit, RuleInput, SpecRule } from './rules/rule.ts';
import type { ClusterSpec, Section } from './schema.ts';

export interface SpecCheck extends FindingReport {
  /** Present when the text matches the schema; it may still have critical findings. */
  readonly cluster?: Cluster;
  /** The same with every service the spec asks for, also those that this version does not deploy. */
  readonly planned?: Cluster;
  /** Where something stands in the text; for what is found later than here. */
  readonly positionOf: (path: SpecPath) => Position;
  readonly keyPositionOf: (path: SpecPath) => Position;
  /** The overrides as they are written. */
  readonly config: readonly ConfigEntry[];
  /** `cloud:`, when it matches the schema. */
  readonly cloud?: ClusterSpec['cloud'];
  /** Every default that was filled in; empty without a cluster. */
  readonly defaults: readonly DefaultValue[];
  /** Rules of the audit whose findings are inherent to the preset's shape, with the reason. */
  readonly inherent: Readonly<Record<string, string>>;
}

/** `files`: texts of those that the spec names (RuleInput). */
export function checkSpec(text: string, file: string, files?: RuleInput['files']): SpecCheck {
  const parsed = parseSpec(text, file);
  const { cluster, planned, defaults } = resolveSpec(parsed.partial, dirname(file));
  const preset = presetNamed(parsed.partial.preset ?? DEFAULT_PRESET);
  const decided = SPEC_RULES.filter((rule) => unsoundOf(rule, parsed).length === 0);
  const input = { spec: parsed.partial, cluster, preset, ...(files === undefined ? {} : { files }) };
  const findings = [...parsed.findings, ...decided.flatMap((rule) => runRule(rule, input, parsed))];
  const valid = parsed.spec !== undefined;
  return {
    ...(valid ? { cluster, planned } : {}),
    positionOf: (path) => parsed.locate.value(path),
    keyPositionOf: (path) => parsed.locate.key(path),
    config: configEntries(parsed.partial),
    ...given('cloud', parsed.partial.cloud),
    defaults: valid ? defaults : [],
    inherent: preset.inherent ?? {},
    findings: findings.toSorted(byPosition),
    undecided: undecidedOf(parsed),
  };
}

/** Desktops can be counted only when cloud files and rosters have been read: capacity is then judged again. */
export function withDesktops(check: SpecCheck, desktops: number): SpecCheck {
  if (check.cluster === undefined || desktops === 0) return check;
  const cluster = { ...check.cluster, desktops };
  const locate = { key: check.keyPositionOf, value: check.positionOf };
  const findings = [
    ...check.findings.filter(({ rule }) => rule !== capacity.id),
    ...capacityHits(cluster, check.config).map((hit) => findingOf(capacity, hit, locate)),
  ];
  return { ...check, cluster, findings: findings.toSorted(byPosition) };
}

/** For commands that deploy. HastackError `spec-invalid` lists every critical finding. */
export function requireCluster(check: SpecCheck): Cluster {
  return required(check, check.cluster, () => true);
}

/** Two hosts under one address, a name that nothing has: what is done to one could happen to another. */
const MISTAKABLE: ReadonlySet<string> = new Set<`spec.${SpecRuleFile}`>([
  'spec.duplicate-address',
  'spec.duplicate-bmc',
  'spec.duplicate-name',
  'spec.unknown-reference',
  'spec.vip-is-host-address',
]);

/**
 * For commands that tend a cluster which runs: rules that came after its deployment, and what nobody would deploy today,
 * are no reason to leave it alone. Refuses only a spec that does not say for sure which hosts are meant.
 */
export function requireResolved(check: SpecCheck): Cluster {
  const unread = check.cluster === undefined;
  return required(check, check.cluster, (rule) => MISTAKABLE.has(rule) || (unread && !RULE_IDS.has(rule)));
}

const RULE_IDS: ReadonlySet<string> = new Set(SPEC_RULES.map(({ id }) => id));

/** Rules that judge what can be deployed and how well it survives: no reason not to look at such a cluster. */
const JUDGEMENTS: ReadonlySet<string> = new Set<`spec.${SpecRuleFile}`>([
  'spec.acme',
  'spec.backups',
  'spec.database-elsewhere',
  'spec.existing-ceph',
  'spec.identity-driver',
  'spec.impossible-address',
  'spec.impossible-interface',
  'spec.instance-ha-hosts',
  'spec.ipv6-inside',
  'spec.ldap',
  'spec.mirror-hosts',
  'spec.oidc',
  'spec.promise-not-kept',
  'spec.quorum-membership',
]);

/** For commands that deploy nothing: refuses what contradicts itself only. */
export function requireCoherent(check: SpecCheck): Cluster {
  return required(check, check.cluster, contradicts);
}

/** Rules about what a deployment needs beyond the layout: disks, stores, BMCs, keys. A prediction does without. */
const ONLY_FOR_DEPLOYMENT: ReadonlySet<string> = new Set<`spec.${SpecRuleFile}`>([
  'spec.alerts-unheard',
  'spec.ceph-storage',
  'spec.certificate-without-key',
  'spec.duplicate-bmc',
  'spec.floating-range',
  'spec.gateway-outside-network',
  'spec.host-aggregates',
  'spec.image-store',
  'spec.invalid-recipient',
  'spec.network-agents',
  'spec.no-fencing',
  'spec.quorum-device',
  'spec.router-id-collision',
  'spec.shared-interface',
  'spec.unknown-release',
  'spec.volume-store',
]);

/** For predictions: the cluster with every service the spec asks for, also one that cannot be deployed as it is written. */
export function requirePlanned(check: SpecCheck): Cluster {
  return required(check, check.planned, (rule) => contradicts(rule) && !ONLY_FOR_DEPLOYMENT.has(rule));
}

/** What the cloud holds says nothing about its hosts. */
function contradicts(rule: string): boolean {
  return !JUDGEMENTS.has(rule) && rule !== CLOUD_RULE;
}

/** `matters`: which rules the caller cannot go on against. */
function required(check: SpecCheck, cluster: Cluster | undefined, matters: (rule: string) => boolean): Cluster {
  const critical = criticalOf(check).filter(({ rule }) => matters(rule));
  const [first] = critical;
  if (cluster !== undefined && first === undefined) return cluster;
  throw new HastackError({
    code: 'spec-invalid',
    // Who prints the error puts the position of the first before it (`at`).
    message: critical
      .map(({ at, message, remediation }, index) =>
        index === 0 ? `${message} ${remediation}` : `${formatPosition(at)}: ${message} ${remediation}`,
      )
      .join('\n'),
    hint: 'hastack check explains each of them',
    ...(first === undefined ? {} : { at: first.at }),
  });
}

/** Whether it says what a cluster looks like, deployable or not. */
export function isCoherent(check: SpecCheck): boolean {
  return check.planned !== undefined && !criticalOf(check).some(({ rule }) => contradicts(rule));
}

function criticalOf({ findings }: FindingReport): readonly Finding[] {
  return findings.filter(({ severity }) => severity === 'critical');
}

function runRule(rule: SpecRule, input: RuleInput, parsed: ParsedSpec): readonly Finding[] {
  return rule.check(input).map((hit) => findingOf(rule, hit, parsed.locate));
}

function findingOf(rule: SpecRule, hit: Hit, locate: Pick<ParsedSpec['locate'], 'key' | 'value'>): Finding {
  return {
    rule: rule.id,
    severity: hit.severity ?? rule.severity,
    impact: hit.impact ?? rule.impact,
    message: hit.message,
    at: hit.on === 'key' ? locate.key(hit.path) : locate.value(hit.path),
    ...(hit.host === undefined ? {} : { host: hit.host }),
    remediation: hit.remediation,
    source: rule.source,
  };
}

function undecidedOf(parsed: ParsedSpec): readonly Undecided[] {
  // One line instead of one per rule when the file could not be read at all.
  if (parsed.sound.size === 0) return [{ rule: 'spec.*', missing: 'a file that can be read' }];
  return SPEC_RULES.flatMap((rule) => {
    const unsound = unsoundOf(rule, parsed);
    return unsound.length === 0 ? [] : [{ rule: rule.id, missing: `${unsound.join(', ')} without errors` }];
  });
}

function unsoundOf(rule: SpecRule, parsed: ParsedSpec): readonly Section[] {
  return rule.reads.filter((section) => !parsed.sound.has(section));
}

function byPosition(a: Finding, b: Finding): number {
  return (a.at.line ?? 0) - (b.at.line ?? 0) || (a.at.column ?? 0) - (b.at.column ?? 0);
}
