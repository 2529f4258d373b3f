// Misspelt, misplaced and obsolete names in overrides, and values that their option does not take. The audit's rules
// about these run on the rendered files, and a hit on a line that an override wrote is reported at that override.
// Never critical: a plug-in may add options.
import { Estate } from '../../../audit/estate.ts';
import type { AuditFinding } from '../../../audit/finding.ts';
import { RULE_FAMILIES } from '../../../audit/rules/registry.gen.ts';
import { audit } from '../../../audit/run.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { ConfigEntry } from '../../../spec/config-entries.ts';
import { DEBIAN_VERSIONS } from '../rendered-files.ts';
import type { OverrideProblem } from './lost.ts';
import { nearName } from './near-names.ts';
import type { RenderedLine, Trace } from './trace.ts';

const RULE = 'spec.config-name';
const NAME_RULES: ReadonlySet<string> = new Set(
  Object.values({
    several: ['TY02', 'TY04', 'TY06'],
    openstack: ['OS74', 'OS75', 'OS82', 'OS86', 'OT29', 'OT30', 'OT31', 'OT32'],
    mariadb: ['DB39', 'DB45', 'DC14'],
    rabbitmq: ['MQ33', 'MQ44', 'MQ75'],
    haproxy: ['HA52', 'HA53'],
    keepalived: ['KA43'],
    corosync: ['PC52'],
    drbd: ['DR02', 'DR19', 'ST33'],
    ceph: ['ST30', 'SU03'],
    etcd: ['ET05'],
    libvirt: ['LV02'],
    host: ['SY08', 'SY10'],
  }).flat(),
);
/** Only rules about numbers, switches and choices: their messages quote the value, so it must not be a password. */
const VALUE_RULES: ReadonlySet<string> = new Set(
  Object.values({
    several: ['TY05', 'TY08'],
    openstack: ['OT33', 'NV24'],
    mariadb: ['DB42', 'DB43', 'DC12'],
    rabbitmq: ['MQ36'],
    corosync: ['PC53', 'PC74'],
    drbd: ['DR03', 'DR22'],
    ceph: ['SU01', 'ST44'],
  }).flat(),
);
/** Its sections are open to plug-ins and drivers, whose options the tables lack. */
const MAY_BE_PLUGIN = 'OT30';

export function unknownNames(traces: readonly Trace[], release: string): readonly OverrideProblem[] {
  const files = [...new Set(traces.flatMap(linesOf).map(({ file }) => file))];
  const estate = new Estate({ files, assumed: { ...DEBIAN_VERSIONS, openstack: release } });
  const rules = RULE_FAMILIES.flat().filter(({ id }) => NAME_RULES.has(id) || VALUE_RULES.has(id));
  const byFile = grouped(audit(estate, rules).findings, ({ at }) => at.file);
  return traces.flatMap((trace) =>
    linesOf(trace).flatMap((place) => problemAt(trace.entry, place, byFile.get(place.file.path) ?? []) ?? []),
  );
}

function problemAt(
  entry: ConfigEntry,
  place: RenderedLine,
  found: readonly AuditFinding[],
): OverrideProblem | undefined {
  const header = found.length === 0 ? 0 : headerOf(place, entry.section);
  const ofSection = found.find(({ at }) => at.line === header);
  const ofOption = found.find(({ at }) => at.line === place.line);
  const audited = ofSection ? problemOf(entry, 'section', ofSection) : ofOption && problemOf(entry, 'option', ofOption);
  const near = nearName(entry, place);
  if (near === undefined || (ofSection ?? ofOption)?.write !== undefined) return audited;
  return {
    rule: RULE,
    severity: 'warning',
    impact: 'The service ignores a name that it does not know, or fails to start.',
    source: 'the names in the rendered file',
    path: entry.paths[near.on],
    message: `${entry.file}: the ${near.on} ${entry[near.on]} looks misspelt.`,
    remediation: `Did you mean ${near.meant}?`,
  };
}

function linesOf({ outcomes }: Trace): readonly RenderedLine[] {
  return outcomes.flatMap((outcome) => (outcome.kind === 'written' ? outcome.lines : []));
}

/** The line of `[name]`, `name {` or `name` above an option; 0 without one. */
function headerOf({ file, line }: RenderedLine, section: string): number {
  const forms = section === '' ? [] : [`[${section}]`, `${section} {`, section];
  return file.text.split('\n', line).findLastIndex((text) => forms.includes(text.trim())) + 1;
}

function problemOf({ file, paths }: ConfigEntry, on: 'section' | 'option', found: AuditFinding): OverrideProblem {
  const meant = /^\[?([\w.-]+)\]?$/.exec(found.write ?? '')?.[1];
  return {
    rule: VALUE_RULES.has(found.rule) ? 'spec.config-value' : RULE,
    severity: found.rule === MAY_BE_PLUGIN ? 'info' : 'warning',
    impact: found.impact.replace(/^[A-Z]: /, ''),
    source: `audit rule ${found.rule}`,
    path: paths[on],
    message: `${file}: ${found.message}.`,
    remediation: meant === undefined ? found.remediation : `Did you mean ${meant}?`,
  };
}
