// PC: resources of Pacemaker that are tied, cloned or given their options wrongly.
// Manuals: Pacemaker Explained; the metadata of the agents
import type { PacemakerDocument, PacemakerResource } from '../../../formats/pacemaker-document.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { AuditFile } from '../../estate.ts';
import { lastOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { hasGaps } from '../../views/gaps.ts';
import { eachResource, isWhole, namesOf, propertyOf } from '../../views/pacemaker.ts';
import { clusterFiles } from '../../views/cluster-files.ts';

const EXPLAINED = 'Pacemaker Explained';
const DRBD = 'ocf:linbit:drbd';
const YES = /^(?:true|1|yes|on|y)$/i;
const PROMOTED = /^(?:Master|Promoted)$/i;
const META = /^(?:target-role|is-managed|resource-stickiness|migration-threshold|failure-timeout|multiple-active|allow-migrate|globally-unique|(?:clone|master|promoted)-(?:node-)?max)$/; // prettier-ignore
const REQUIRED: ReadonlyMap<string, readonly string[]> = new Map([
  ['ocf:heartbeat:IPaddr2', ['ip']],
  ['ocf:heartbeat:Filesystem', ['device', 'directory']],
  ['ocf:heartbeat:galera', ['wsrep_cluster_address']],
  ['ocf:heartbeat:LVM-activate', ['vgname', 'vg_access_mode']],
  ['ocf:heartbeat:VirtualDomain', ['config']],
  [DRBD, ['drbd_resource']],
]);
const PROPERTIES = (
  'no-quorum-policy symmetric-cluster maintenance-mode start-failure-is-fatal stonith-enabled stonith-action stonith-timeout ' +
  'concurrent-fencing startup-fencing placement-strategy stonith-watchdog-timeout stonith-max-attempts cluster-recheck-interval ' +
  'fencing-enabled fencing-action fencing-reaction fencing-timeout fencing-watchdog-timeout fencing-max-attempts'
).split(' ');
const DEFAULTS_OF_RESOURCES = /^(?:resource-stickiness|migration-threshold|failure-timeout)$/;

const rules: readonly Rule[] = [
  {
    id: 'PC45', letter: 'C', effect: 'outage', source: `${EXPLAINED}: promotable clone constraints; DRBD: only the Primary can be opened`,
    title: 'A file system on DRBD is not tied to the promoted side',
    explanation: 'Pacemaker mounts it where DRBD is Secondary, or before the promotion. The mount fails, and the service stays down after a failover.',
    remediation: 'Run `pcs constraint colocation add FS with Promoted DRBD-clone INFINITY` (before pcs 0.11: `with master`) and `pcs constraint order promote DRBD-clone then start FS`.',
    missesLines: true,
    evaluate: (estate) => eachResource(estate, (file, resource) => {
      const onDrbd = resource.agent.endsWith(':Filesystem') && lastOption(resource.attributes, 'device')?.value.startsWith('/dev/drbd') === true;
      // The reader of `pcs config` passes over sets.
      if (!onDrbd || !file.view(hasDrbd) || file.view(hasSets)) return [];
      if (hasGaps(file) || (!isWhole(file) && file.document.constraints.length === 0)) return [];
      const missing = (['colocation', 'order'] as const).filter((kind) => !file.view(afterPromotion)[kind].has(resource.id));
      return missing.length === 0 ? [] : [hit(file, resource, `${resource.id} has no ${missing.map((kind) => (kind === 'order' ? 'order after the promotion' : 'colocation with the promoted role')).join(' and no ')} of DRBD`)];
    }),
  },
  {
    id: 'PC46', letter: 'H', effect: 'upkeep', source: `${EXPLAINED}: resource meta-attributes, instance attributes`,
    title: 'An option of Pacemaker among the parameters of the agent',
    explanation: 'It is handed to the agent, which does not know it: the resource does not stick, move or count its failures as written.',
    remediation: 'Run `pcs resource update RESOURCE OPTION=` and `pcs resource meta RESOURCE OPTION=VALUE`; options of a clone belong to the clone.',
    evaluate: (estate) => eachResource(estate, (file, { id, attributes }) => attributes.filter(({ key }) => META.test(key)).map((option) => hit(file, option, `${option.key} of ${id} is a meta attribute`))),
  },
  {
    id: 'PC47', letter: 'C', effect: 'outage', source: 'resource-agents and drbd-utils: parameters with required="1" in the metadata of the agents',
    title: 'A resource lacks a parameter that its agent needs',
    explanation: 'The agent answers "not configured", and the resource starts on no node.',
    remediation: 'Run `pcs resource update RESOURCE NAME=VALUE`; `pcs resource describe AGENT` has the names.',
    missesLines: true,
    evaluate: (estate) => eachResource(estate, (file, resource) => {
      const missing = (REQUIRED.get(resource.agent) ?? []).filter((key) => lastOption(resource.attributes, key) === undefined);
      const astray = missing.find((key) => [...resource.meta, ...resource.operations.flatMap(({ options }) => options)].some((option) => option.key === key));
      if (astray !== undefined) return [hit(file, resource, `${astray} of ${resource.id} stands behind op or meta, and is no parameter there`)];
      // Without any parameter they may come by reference, or the text is an excerpt.
      return missing.length === 0 || resource.attributes.length === 0 || file.document.isScript === true || file.view(hasReferences) ? [] : [hit(file, resource, `${resource.id} has no ${missing.join(', ')}`)];
    }),
  },
  {
    id: 'PC48', letter: 'H', effect: 'outage', source: `${EXPLAINED}: monitoring promotable clone resources; pcmk_sched_recurring.c: "do not use same name and interval combination more than once per resource"`,
    title: 'The promoted instance is not monitored',
    explanation: 'A monitor without a role looks at unpromoted instances only, and one with the interval of another is dropped: when the promoted one fails, nothing takes over.',
    remediation: 'Run `pcs resource update RESOURCE op monitor interval=29s role=Promoted` (Master before Pacemaker 2.1), with an interval that no other monitor has.',
    evaluate: (estate) => eachResource(estate, (file, resource) => {
      if (file.document.isScript === true || !isPromotable(resource)) return [];
      const monitors = resource.operations.filter(({ name }) => name === 'monitor').map((operation) => ({ operation, interval: lastOption(operation.options, 'interval')?.value.replace(/s$/, ''), role: lastOption(operation.options, 'role')?.value ?? '' }));
      if (monitors.length === 0) return [];
      const promoted = monitors.find(({ role }) => PROMOTED.test(role));
      if (promoted === undefined) return [hit(file, resource, `${resource.id} has no monitor for the promoted role`)];
      return monitors.some((other) => other !== promoted && other.interval === promoted.interval) ? [hit(file, promoted.operation, `two monitors of ${resource.id} have one interval`)] : [];
    }),
  },
  {
    id: 'PC49', letter: 'C', effect: 'data', source: 'ocf:heartbeat:Filesystem: "is NOT cluster-aware", force_clones',
    title: 'A file system for one host is cloned',
    explanation: 'The agent refuses to mount it. With force_clones several nodes mount it, which destroys it when they share the disk.',
    remediation: 'Run `pcs resource unclone RESOURCE`, or take GFS2 or OCFS2.',
    evaluate: (estate) => eachResource(estate, (file, { id, agent, attributes, clone }) => {
      const kind = lastOption(attributes, 'fstype');
      const value = (key: string): string => lastOption(attributes, key)?.value ?? '';
      // Forced on a disk that is not DRBD, each node may have its own.
      const meant = /\b(?:ro|bind)\b/.test(value('options')) || (YES.test(value('force_clones')) && !value('device').startsWith('/dev/drbd'));
      return !agent.endsWith(':Filesystem') || clone === undefined || kind === undefined || meant || !/^(?:ext[234]|xfs|btrfs)$/.test(kind.value) ? [] : [hit(file, kind, `${id} is ${kind.value}, in the clone ${clone.id}`)];
    }),
  },
  {
    id: 'PC50', letter: 'H', effect: 'upkeep', source: `${EXPLAINED}: cluster options, resource defaults`,
    title: 'A cluster property that Pacemaker does not read',
    explanation: 'Pacemaker stores any name and keeps its default for the one that was meant.',
    remediation: 'Run `pcs property unset NAME --force`, and set the right name; options of resources with `pcs resource defaults`.',
    evaluate: (estate) => estate.view(clusterFiles).flatMap((file) => file.document.properties.flatMap((option) => {
      if (DEFAULTS_OF_RESOURCES.test(option.key)) return [hit(file, option, `${option.key} is an option of resources`)];
      const meant = PROPERTIES.includes(option.key) ? undefined : PROPERTIES.find((name) => Math.abs(name.length - option.key.length) <= 2 && isWithinEdits(option.key, name, 2));
      return meant === undefined ? [] : [hit(file, option, { message: `\`${option.key}\` is no property`, write: meant })];
    })),
  },
  {
    id: 'PC51', letter: 'H', effect: 'outage', source: 'ocf:pacemaker:controld: advises no-quorum-policy=freeze; https://github.com/ClusterLabs/pacemaker/pull/2583',
    title: 'DLM in a cluster that stops resources without quorum',
    explanation: 'Without quorum GFS2 and shared volume groups cannot be stopped: the stop times out, and the nodes that are left are fenced too.',
    remediation: 'Run `pcs property set no-quorum-policy=freeze`.',
    evaluate: (estate) => eachResource(estate, (file, resource) => {
      const policy = propertyOf(file, 'no-quorum-policy');
      return resource.agent !== 'ocf:pacemaker:controld' || file.document.properties.length === 0 || (policy?.value ?? 'stop') !== 'stop' ? [] : [hit(file, policy ?? resource, `${resource.id} runs DLM, and no-quorum-policy is stop`)];
    }),
  },
]; // prettier-ignore

export default rules;

/** The resources from which constraints of each kind lead to the promoted role of DRBD, also by way of other resources. */
function afterPromotion({ document }: AuditFile<'pacemaker'>) {
  return { order: tiedToPromotion(document, 'order'), colocation: tiedToPromotion(document, 'colocation') };
}

function tiedToPromotion(cluster: PacemakerDocument, kind: 'order' | 'colocation'): ReadonlySet<string> {
  const disks = new Set(cluster.resources.filter(({ agent }) => agent === DRBD).flatMap(namesOf));
  const constraints = cluster.constraints.filter((constraint) => constraint.kind === kind);
  const ties = [...cluster.resources.map(namesOf), ...constraints.map(({ resources }) => resources)];
  const tiesOf = grouped(
    ties.flatMap((tie) => tie.map((name) => ({ name, tie }))),
    ({ name }) => name,
  );
  const direct = constraints.filter(({ promoted = [] }) => promoted.some((name) => disks.has(name)));
  const reached = new Set(direct.flatMap(({ resources }) => resources).filter((name) => !disks.has(name)));
  // The loop also sees what is added on its way. It does not go on through DRBD, whose other ties say nothing of this one.
  for (const name of reached)
    for (const { tie } of tiesOf.get(name) ?? []) for (const other of tie) if (!disks.has(other)) reached.add(other);
  return reached;
}

function isPromotable({ agent, clone, group }: PacemakerResource): boolean {
  if (clone === undefined || group !== undefined) return false;
  return (
    agent === DRBD ||
    clone.meta.some(({ key, value }) => key === 'master-max' || (key === 'promotable' && YES.test(value)))
  );
}

function hasDrbd({ document }: AuditFile<'pacemaker'>): boolean {
  return document.resources.some(({ agent }) => agent === DRBD);
}

function hasSets({ text }: AuditFile): boolean {
  return /Resource Sets?:/.test(text);
}

function hasReferences({ text }: AuditFile): boolean {
  return text.includes('id-ref');
}
