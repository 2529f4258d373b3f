// PE: words, times and parameters whose form Pacemaker or an agent does not take.
// From lib/common/options.c, strings.c and lib/pengine of Pacemaker 3.0.0, resource-agents and fence-agents 4.16
import type { Option } from '../../../formats/document.ts';
import type { PacemakerResource } from '../../../formats/pacemaker-document.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { AuditFile } from '../../estate.ts';
import { lastOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { eachCluster, eachResource, hasRoles, parameter } from '../../views/pacemaker.ts';
import { isBlank } from '../../views/stand-ins.ts';

type PacemakerFile = AuditFile<'pacemaker'>;
/** Names of options, the values that are taken, and how to say them. */
type Form = readonly [RegExp, RegExp, string];

const WORDS: readonly Form[] = [
  [/^target-role$/, /^(?:started|stopped|promoted|unpromoted|master|slave|default)$/i, 'Started, Stopped, Promoted, Unpromoted'],
  [/^multiple-active$/, /^(?:block|stop_only|stop_start|stop_unexpected)$/i, 'block, stop_only, stop_start, stop_unexpected'],
  [/^requires$/, /^(?:nothing|quorum|fencing|unfencing)$/i, 'nothing, quorum, fencing, unfencing'],
  [/^(?:resource-stickiness|migration-threshold)$/, /^(?:[+-]?(?:\d|inf(?:inity)?$)|(?:default|red|yellow|green)$)/i, 'a number or INFINITY'],
  [/^on-fail$/, /^(?:ignore|block|demote|stop|restart|standby|fence|restart-container|nothing|migrate)$/i, 'ignore, block, demote, stop, restart, standby, fence'],
  [/^(?:stonith|fencing)-action$/, /^(?:reboot|off|poweroff)$/i, 'reboot, off'],
  [/^placement-strategy$/, /^(?:default|utilization|minimal|balanced)$/i, 'default, utilization, minimal, balanced'],
  [/^node-health-strategy$/, /^(?:none|migrate-on-red|only-green|progressive|custom)$/i, 'none, migrate-on-red, only-green, progressive, custom'],
]; // prettier-ignore
/** Of a unit only the first letters are read; with P begins a duration of ISO 8601. */
const TIMES: readonly Form[] = [
  [/^(?:interval|timeout|failure-timeout|cluster-recheck-interval|(?:stonith|fencing)-timeout|dc-deadtime|cluster-delay)$/, /^(?:[+-]?[\d.]+(?![\d.])\s*(?:$|[smh]|us)|P|inf)/i, 'a number with s, min or h'],
]; // prettier-ignore
const PARAMETERS: ReadonlyMap<string, readonly Form[]> = new Map<string, readonly Form[]>([
  ['ocf:heartbeat:IPaddr2', [
    [/^cidr_netmask$/, /^(?!\/|0$)/, 'a bare number from 1 up'],
    [/^ip$/, /^(?![a-z][\w.-]{0,200}\.(?:com|org|net|local|lan|internal|localdomain)$)/i, 'an address only, no name'],
  ]],
  ['ocf:heartbeat:Filesystem', [[/^directory$/, /^(?!\/$)/, 'any but the root']]],
  ['ocf:heartbeat:LVM-activate', [
    [/^vg_access_mode$/, /^(?:lvmlockd|clvmd|system_id|tagging)$/, 'system_id, lvmlockd, clvmd, tagging'],
    [/^activation_mode$/, /^(?:exclusive|shared)$/, 'exclusive, shared'],
  ]],
  ['ocf:heartbeat:pgsql', [[/^rep_mode$/, /^(?:none|async|sync|slave)$/, 'none, async, sync, slave']]],
]); // prettier-ignore
const FENCING: readonly Form[] = [
  [/^(?:delay|(?:login|shell|power)_timeout|power_wait)$/, /^\d+$/, 'seconds without a unit'],
  [/^privlvl$/, /^(?:callback|user|operator|administrator)$/i, 'callback, user, operator, administrator'],
  [/^(?:ip|ipaddr)$/, /^(?!https?:\/\/)/, 'a name or address, no URL'],
  [/^pcmk_host_check$/, /^(?:static-list|dynamic-list|status|none)$/i, 'static-list, dynamic-list, status, none'],
];
/** Names that other agents have for a parameter. */
const MISTAKEN: ReadonlyMap<string, ReadonlyMap<string, string>> = new Map([
  ['ocf:heartbeat:IPaddr2', new Map([['interface', 'nic'], ['device', 'nic'], ['prefix', 'cidr_netmask'], ['cidr', 'cidr_netmask']])],
  ['ocf:heartbeat:apache', new Map([['config', 'configfile']])],
  ['ocf:heartbeat:nginx', new Map([['config', 'configfile']])],
  ['ocf:heartbeat:mysql', new Map([['configfile', 'config']])],
  ['ocf:heartbeat:exportfs', new Map([['option', 'options']])],
  ['stonith:fence_ipmilan', new Map([['user', 'username'], ['pass', 'password']])],
]); // prettier-ignore
const LONGEST_LABEL = 15;

const rules: readonly Rule[] = [
  {
    id: 'PE32', letter: 'H', effect: 'upkeep', source: 'Pacemaker: lib/common/options.c, lib/pengine/complex.c, xml/resources-4.0.rng; seen with Pacemaker 3.0.0',
    title: 'An option of Pacemaker has a word that it does not know',
    explanation: 'Pacemaker takes the default in its place; a wrong on-fail it refuses.',
    remediation: 'Write one of the values that are named; `crm_verify -LVV` checks the cluster.',
    evaluate: (estate) => eachCluster(estate, (file) => misfits(file, file.view(ownOptions), WORDS)),
  },
  {
    id: 'PE33', letter: 'H', effect: 'upkeep', source: 'Pacemaker: crm_get_msec, pcmk_parse_interval_spec in lib/common/strings.c; seen with Pacemaker 3.0.0',
    title: 'A time has a unit that Pacemaker does not know',
    explanation: 'There are no days or weeks. A property keeps its default; an interval or failure-timeout is 0, so the monitor does not recur or the failure never expires.',
    remediation: 'Write 24h for a day.',
    evaluate: (estate) => eachCluster(estate, (file) => misfits(file, file.view(ownOptions), TIMES)),
  },
  {
    id: 'PE34', letter: 'H', effect: 'outage', source: 'resource-agents 4.16: heartbeat/IPaddr2, findif.sh, Filesystem, LVM-activate, pgsql, galera',
    title: 'A parameter that its agent refuses',
    explanation: 'The agent fails the start, and the resource runs on no node.',
    remediation: 'Run `pcs resource update RESOURCE NAME=VALUE`, then `pcs resource cleanup RESOURCE`.',
    evaluate: (estate) => eachResource(estate, (file, one) => [...misfits(file, one.attributes, PARAMETERS.get(one.agent) ?? []), ...addressFaults(file, one), ...unlistedMember(file, one)]),
  },
  {
    id: 'PE35', letter: 'H', effect: 'outage', source: 'fence-agents: lib/fencing.py.py; Pacemaker: lib/common/options.c; seen with fence-agents 4.16.0',
    title: 'A parameter of a fence device has a form that is not taken',
    explanation: 'The device fails or is not asked when a node is to be fenced, and nothing takes over.',
    remediation: 'Run `pcs stonith update DEVICE NAME=VALUE`. Only the options that begin with pcmk_ take a unit.',
    // Agents that are not built on the common library read their options themselves.
    evaluate: (estate) => eachResource(estate, (file, { agent, attributes }) => /^stonith:fence_(?!xvm|virt$|kdump|legacy)/.test(agent) ? misfits(file, attributes, FENCING) : []),
  },
  {
    id: 'PE36', letter: 'H', effect: 'upkeep', source: 'resource-agents and fence-agents 4.16: the metadata of the agents',
    title: 'A parameter has the name that another agent has for it',
    explanation: 'The agent does not read it and goes by its default: another interface or file, or no account.',
    remediation: 'Run `pcs resource update RESOURCE WRONG= RIGHT=VALUE`; `pcs resource describe AGENT` has the names.',
    judgesName: true,
    evaluate: (estate) => eachResource(estate, (file, { agent, attributes }) => flatMapped(attributes, (option) => {
      const meant = MISTAKEN.get(agent)?.get(option.key);
      return meant === undefined ? [] : [hit(file, option, `${agent} calls \`${option.key}\` \`${meant}\``)];
    })),
  },
  {
    id: 'PE37', letter: 'M', effect: 'upkeep', source: 'Pacemaker: is_op_dup in lib/pacemaker/pcmk_sched_recurring.c; seen with Pacemaker 3.0.0',
    title: 'Two monitors of a resource have one interval',
    explanation: 'Pacemaker tells operations apart by name and interval only: it logs an error at each decision, and one of the two does not run.',
    remediation: 'Remove one, or give it another interval.',
    // Those of promotable clones are told by PC48.
    evaluate: (estate) => eachResource(estate, (file, one) => {
      if (one.operations.length < 2) return [];
      const seen = new Set<string>();
      return hasRoles(one) || file.document.isScript === true ? [] : one.operations.filter(({ name }) => name === 'monitor').flatMap((operation) => {
        const interval = lastOption(operation.options, 'interval')?.value.replace(/(?<=\d)s$/, '') ?? '0';
        const isSecond = /^[1-9]/.test(interval) && seen.has(interval);
        seen.add(interval);
        return isSecond ? [hit(file, operation, `a second monitor of ${one.id} with this interval`)] : [];
      });
    }),
  },
]; // prettier-ignore

export default rules;

/** What Pacemaker reads itself, each once: members of a cloned group share their clone. */
function ownOptions({ document }: PacemakerFile): readonly Option[] {
  const ofResources = flatMapped(document.resources, ({ meta, clone, operations }) =>
    meta.concat(clone?.meta ?? [], flatMapped(operations, ({ options }) => options)),
  ); // prettier-ignore
  return [...new Set([...document.properties, ...(document.defaults ?? []), ...ofResources])];
}

function misfits(file: PacemakerFile, options: readonly Option[], forms: readonly Form[]): readonly Hit[] {
  return flatMapped(options, (option) => {
    const form = forms.find((one) => one[0].test(option.key));
    if (form === undefined) return [];
    const [, taken, words] = form;
    // Quotes and line ends of a shell or a page.
    const value = option.value.replaceAll(/["'“”″‘’\\;,]/g, '').trim();
    const fits = taken.test(value) || isBlank(value) || value === '#default';
    return fits ? [] : [hit(file, option, `${option.key} is \`${value}\`; it may be ${words}`)];
  });
}

function addressFaults(file: PacemakerFile, one: PacemakerResource): readonly Hit[] {
  if (one.agent !== 'ocf:heartbeat:IPaddr2') return [];
  const [mask, label] = ['cidr_netmask', 'iflabel'].map((key) => lastOption(one.attributes, key));
  if (mask === undefined && label === undefined) return [];
  const whole = `${parameter(one, 'nic')}:${label?.value ?? ''}`;
  return [
    ...(mask !== undefined && /^[\d.]+$/.test(parameter(one, 'ip')) && Number(mask.value) > 32 ? [hit(file, mask, `cidr_netmask is ${mask.value} for an IPv4 address`)] : []),
    ...(label !== undefined && !isBlank(whole) && whole.length > LONGEST_LABEL ? [hit(file, label, `the label ${whole} has more than ${LONGEST_LABEL} characters`)] : []),
  ]; // prettier-ignore
}

/** The Galera agent looks for the name of its node in the cluster address. */
function unlistedMember(file: PacemakerFile, one: PacemakerResource): readonly Hit[] {
  const address = one.agent === 'ocf:heartbeat:galera' ? lastOption(one.attributes, 'wsrep_cluster_address') : undefined; // prettier-ignore
  const isByNumber = address !== undefined && /^gcomm:\/\/\d+\.[\d.,:]+$/.test(address.value);
  const [node] = file.document.nodes;
  return isByNumber && /^[a-z]/i.test(node?.name ?? '') && parameter(one, 'cluster_host_map') === ''
    ? [hit(file, address, `${one.id} lists addresses, and has no cluster_host_map to the names of the nodes`)]
    : [];
}
