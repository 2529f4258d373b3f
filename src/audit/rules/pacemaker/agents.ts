// PC, PE: agents, operations, fence devices and cluster options that Pacemaker takes, and that do not do their job.
// Manuals: Pacemaker Explained; the metadata of the agents
import { sectionsAt } from '../../../formats/corosync-conf-read.ts';
import type { PacemakerResource } from '../../../formats/pacemaker-document.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import { lastOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { eachCluster, eachResource, hasRoles, isWhole, nodeNames, parameter } from '../../views/pacemaker.ts';
import { isStandIn } from '../../views/stand-ins.ts';

const EXPLAINED = 'Pacemaker Explained';
const NO = /^(?:false|0|no|off|n)$/i;
const UNIT = /^(?:systemd|lsb|service|upstart):/;
const REPLACED: readonly (readonly [RegExp, string])[] = [
  [/^(?:systemd|lsb|service|ocf:heartbeat):drbd$/, 'ocf:linbit:drbd in a promotable clone'],
  [/^ocf:(?:heartbeat|pacemaker):pingd$/, 'ocf:pacemaker:ping'],
  [/^ocf:heartbeat:ping$/, 'ocf:pacemaker:ping'],
  [/^ocf:heartbeat:controld$/, 'ocf:pacemaker:controld'],
  [/^ocf:pacemaker:(?:IPaddr2|Filesystem|apache|nginx|mysql)$/, 'the provider heartbeat'],
  [/^ocf:heartbeat:(?!IPaddr2?$)[Ii][Pp][Aa]dd?r2?$/, 'ocf:heartbeat:IPaddr2'],
  [/^ocf:heartbeat:(?:filesystem|FileSystem)$/, 'ocf:heartbeat:Filesystem'],
];
/** What only one resource may have. */
const OWN: ReadonlyMap<string, string> = new Map([
  ['ocf:heartbeat:Filesystem', 'directory'],
  ['ocf:linbit:drbd', 'drbd_resource'],
  ['ocf:heartbeat:VirtualDomain', 'config'],
]);
const DEFAULTS = ['resource-stickiness', 'migration-threshold', 'failure-timeout'];

const rules: readonly Rule[] = [
  {
    id: 'PC91', letter: 'H', effect: 'outage', source: 'Pacemaker 3.0, `crm_verify`: "cannot be used as a promotable clone resource"; the actions in the metadata of the agents',
    title: 'A resource without roles is promotable, or one with roles is not',
    explanation: 'Only an agent with promote and demote can be promoted; Pacemaker leaves out a systemd unit in such a clone. In a plain clone DRBD or the database is never promoted.',
    remediation: 'For an active and a passive node make a plain resource. DRBD, Galera, Redis and PAF need `pcs resource promotable RESOURCE` (crmsh: `ms`); for a clone that exists, `pcs resource meta CLONE promotable=true`.',
    evaluate: (estate) => eachResource(estate, (file, one) => {
      if (one.clone === undefined && one.group !== undefined && one.agent === 'ocf:linbit:drbd') return [hit(file, one, `${one.id} is in the group ${one.group}, not in a promotable clone`)];
      if (one.clone === undefined || one.group !== undefined) return [];
      if (hasRoles(one)) return UNIT.test(one.agent) || /:(?:IPaddr2?|Filesystem|apache|nginx|tomcat)$/.test(one.agent) ? [hit(file, one, `${one.agent} cannot be promoted`)] : [];
      return /^ocf:.*:(?:drbd|galera|redis|pgsqlms)$/.test(one.agent) ? [hit(file, one, `${one.clone.id} is a plain clone`)] : [];
    }),
  },
  {
    id: 'PC92', letter: 'H', effect: 'outage', source: 'resource-agents: heartbeat/galera (its description of master-max and wsrep_cluster_address)',
    title: 'Fewer instances of Galera may be promoted than it has members',
    explanation: 'The agent starts the database only where it is promoted, and the default is one. The other members never run.',
    remediation: 'Run `pcs resource meta CLONE promoted-max=MEMBERS` (Pacemaker 1: master-max).',
    evaluate: (estate) => eachResource(estate, (file, one) => {
      if (one.agent !== 'ocf:heartbeat:galera' || !hasRoles(one)) return [];
      const members = parameter(one, 'wsrep_cluster_address').split(',').length;
      const most = [...one.meta, ...(one.clone?.meta ?? [])].findLast(({ key }) => /^(?:master|promoted)-max$/.test(key));
      return Number(most?.value ?? 1) < members ? [hit(file, most ?? one, `${most?.value ?? 1} of ${members} members`)] : [];
    }),
  },
  {
    id: 'PC93', letter: 'H', effect: 'outage', source: 'the agents that resource-agents, Pacemaker and drbd-utils have',
    title: 'An agent that does not exist under this name, or is the wrong one',
    explanation: 'Names tell capitals and providers apart. The init script of DRBD promotes nothing, and pingd is no longer maintained.',
    remediation: 'Make the resource anew with the agent that is named; `pcs resource list` shows all.',
    evaluate: (estate) => eachResource(estate, (file, one) => REPLACED.filter(([pattern]) => pattern.test(one.agent) && !(one.agent === 'ocf:heartbeat:ping' && !file.text.includes('heartbeat:ping'))).slice(0, 1).map(([, better]) => hit(file, one, `${one.id} is ${one.agent}; take ${better}`))),
  },
  {
    id: 'PC94', letter: 'M', effect: 'upkeep', source: `${EXPLAINED}: resource classes (only OCF agents and fence agents take parameters)`,
    title: 'A systemd unit or init script is given parameters',
    explanation: 'They are not handed on: the service starts with what its unit says.',
    remediation: 'Put them into the unit or its configuration on all members, or take the OCF agent of the service.',
    evaluate: (estate) => eachResource(estate, (file, { id, agent, attributes }) => UNIT.test(agent) ? attributes.filter(({ key }) => !key.includes('-')).slice(0, 1).map((option) => hit(file, option, `${option.key} of ${id} has no effect`)) : []),
  },
  {
    id: 'PC95', letter: 'H', effect: 'outage', source: `${EXPLAINED}: operation properties (interval, timeout, enabled, on-fail)`,
    title: 'An operation cannot do its work',
    explanation: 'A start or stop that times out counts as failed, and a failed stop fences the node. Only a monitor recurs. A stop whose failure is ignored lets the resource run twice.',
    remediation: 'Give start and stop `interval=0` and the timeout that `pcs resource describe AGENT` advises; remove `enabled=false` and `on-fail=ignore`.',
    evaluate: (estate) => eachResource(estate, (file, { id, agent, operations }) => flatMapped(operations, ({ name, options }) => options.filter(({ key, value }) => {
      if (key === 'timeout') return /^\d{1,3}ms$/.test(value) || (/^(?:start|stop|promote)$/.test(name) && /^[1-4]s?$/.test(value));
      if (key === 'interval') return /^(?:start|stop|promote|demote)$/.test(name) && /^[1-9]/.test(value);
      // A fence device, or what only measures, may run twice.
      return key === 'on-fail' ? name === 'stop' && value === 'ignore' && !/^stonith:|:(?:pingd?|diskd)$/.test(agent) : key === 'enabled' && name === 'monitor' && NO.test(value);
    }).map((option) => hit(file, option, `${name} of ${id} has ${option.key}=${option.value}`)))),
  },
  {
    id: 'PC96', letter: 'H', effect: 'outage', source: 'resource-agents and drbd-utils: parameters with unique="1"; heartbeat/exportfs: fsid',
    title: 'Two resources manage the same thing',
    explanation: 'One is a copy of the other. Each takes the other for itself: Pacemaker sees it active twice and stops it, or clients get the wrong export.',
    remediation: 'Give each resource its own directory, DRBD resource, guest or fsid.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const first = new Map<string, PacemakerResource>();
      return file.document.resources.flatMap((one) => {
        const isExport = one.agent === 'ocf:heartbeat:exportfs';
        const option = lastOption(one.attributes, isExport ? 'fsid' : (OWN.get(one.agent) ?? ''));
        if (option === undefined || isStandIn(option.value)) return [];
        const mark = [option.key, option.value, isExport ? one.group : ''].join('\0');
        const other = first.get(mark) ?? one;
        first.set(mark, other);
        // One directory is exported once for each network of clients.
        return other === one || (isExport && parameter(other, 'directory') === parameter(one, 'directory')) ? [] : [hit(file, option, `${option.key} of ${one.id} is also that of ${other.id}`)];
      });
    }),
  },
  {
    id: 'PC97', letter: 'H', effect: 'outage', source: 'resource-agents: heartbeat/IPaddr2 (its stop removes the address); comparison with corosync.conf',
    title: 'The floating address is the own address of a member',
    explanation: 'Pacemaker finds it on that host, and removes it when it moves the resource: the host drops out of the network.',
    remediation: 'Take a free address of the network. Unmanage the resource before you change it, or its stop removes the address of the host.',
    evaluate: (estate) => {
      const own = new Set(estate.of('corosync').flatMap(({ document }) => sectionsAt(document.nodes, 'nodelist.node')).flatMap(({ nodes }) => nodes.flatMap((node) => (node.kind === 'option' && /^ring\d_addr$/.test(node.key) && !isStandIn(node.value) ? [node.value] : []))));
      return eachResource(estate, (file, one) => /:IPaddr2?$/.test(one.agent) && own.has(parameter(one, 'ip')) ? [hit(file, one, `${parameter(one, 'ip')} is in the nodelist of Corosync`)] : []);
    },
  },
  {
    id: 'PC98', letter: 'H', effect: 'outage', source: 'resource-agents: heartbeat/pgsql (node_list)',
    title: 'node_list of PostgreSQL does not have the names of the nodes',
    explanation: 'The agent knows standbys by these names. One that it does not find stays DISCONNECT, and is never promoted.',
    remediation: 'Write `node_list="NODE1 NODE2"`, parted by blanks, as `crm_node -l` prints them.',
    evaluate: (estate) => eachResource(estate, (file, { agent, attributes }) => {
      const list = agent === 'ocf:heartbeat:pgsql' ? lastOption(attributes, 'node_list') : undefined;
      if (list === undefined) return [];
      const nodes = file.view(nodeNames);
      const wrong = list.value.toLowerCase().trim().split(/\s+/).find((name) => name.includes(',') || (nodes.size > 1 && !nodes.has(name)));
      return wrong === undefined ? [] : [hit(file, list, `${wrong} is no node`)];
    }),
  },
  {
    id: 'PC99', letter: 'L', effect: 'slow', source: `${EXPLAINED}: migration-threshold (INFINITY by default)`,
    title: 'A service that fails is restarted in place, and does not move',
    explanation: 'Without migration-threshold only a failed start moves a resource. A service that is stopped or killed as a test comes back on the same node.',
    remediation: 'If it should move: `pcs resource meta RESOURCE migration-threshold=3 failure-timeout=600s`.',
    evaluate: (estate) => eachCluster(estate, (file) => file.text.includes('migration-threshold') ? [] : file.document.resources
      .filter(({ agent, clone }) => clone === undefined && (UNIT.test(agent) || /:(?:apache|nginx|mysql|pgsql|tomcat|haproxy)$/.test(agent)))
      .slice(0, 1).map((one) => hit(file, one, `${one.id} has no migration-threshold`))),
  },
  {
    id: 'PE01', letter: 'H', effect: 'outage', source: 'Pacemaker 1.1.12: no-quorum-policy (stop by default), expected-quorum-votes',
    title: 'Two nodes with Corosync 1 stop everything when one is lost',
    explanation: 'One of two has no quorum, and this stack has no two_node. The survivor stops its resources instead of taking over.',
    destructive: 'without working fencing, both sides of a partition write',
    remediation: 'Set up fencing, then run `crm configure property no-quorum-policy=ignore`; or add a third node.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const votes = lastOption(file.document.properties, 'expected-quorum-votes');
      return votes?.value === '2' && lastOption(file.document.properties, 'no-quorum-policy')?.value !== 'ignore' && !/^(?:corosync|cman|heartbeat)$/i.test(lastOption(file.document.properties, 'cluster-infrastructure')?.value ?? '') ? [hit(file, votes, 'two votes, and no-quorum-policy is not ignore')] : [];
    }),
  },
  {
    id: 'PE02', letter: 'H', effect: 'upkeep', source: `${EXPLAINED}: resource defaults; Pacemaker 1.1.18: the deprecated properties default-resource-stickiness, default-action-timeout, is-managed-default`,
    title: 'A default for all resources is misspelt, misplaced, or stops them all',
    explanation: 'Pacemaker stores any name and reads only its own. Since Pacemaker 2 the defaults are no cluster properties.',
    remediation: 'Run `pcs resource defaults update NAME=VALUE` with the right name, and `NAME=` to remove one; cluster options go to `pcs property set`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { defaults = [], properties } = file.document;
      const isNew = !/^[01]\./.test(lastOption(properties, 'dc-version')?.value ?? '');
      return [...defaults.flatMap((option) => {
        const { key, value } = option;
        if (/^(?:stonith-\w+|no-quorum-policy|symmetric-cluster|start-failure-is-fatal|cluster-recheck-interval)$/.test(key)) return [hit(file, option, `${key} is a cluster property`)];
        if ((key === 'is-managed' && NO.test(value)) || (key === 'target-role' && /^stopped$/i.test(value))) return [hit(file, option, `${key}=${value} holds for all resources`)];
        const meant = DEFAULTS.includes(key) ? undefined : DEFAULTS.find((name) => name.endsWith(`-${key}`) || key === `default-${name}` || isWithinEdits(key, name, 2));
        return meant === undefined || key === 'timeout' ? [] : [hit(file, option, `\`${key}\` is no option; \`${meant}\` is one`)];
      }), ...properties.filter(({ key }) => isNew && /^(?:default-(?:resource-stickiness|action-timeout)|is-managed-default)$/.test(key)).map((option) => hit(file, option, `${option.key} is not read since Pacemaker 2`))];
    }),
  },
  {
    id: 'PE03', letter: 'H', effect: 'data', source: `${EXPLAINED}: startup-fencing, enable-startup-probes`,
    title: 'Pacemaker starts resources without knowing that they run nowhere else',
    explanation: 'A node that was never seen counts as off, or nobody looks what runs already. A resource can then run twice.',
    remediation: 'Run `pcs property set startup-fencing=true enable-startup-probes=true`, while all nodes are up: one that is not is fenced.',
    evaluate: (estate) => eachCluster(estate, (file) => file.document.properties.filter(({ key, value }) => /^(?:startup-fencing|enable-startup-probes)$/.test(key) && NO.test(value)).map((option) => hit(file, option, `${option.key} is ${option.value}`))),
  },
  {
    id: 'PE04', letter: 'M', effect: 'upkeep', source: `${EXPLAINED}: clone options`,
    title: 'An option of the clone stands on the resource in it',
    explanation: 'Pacemaker reads these from the clone only, which keeps its default: one promoted instance, and one copy on every node.',
    remediation: 'Run `pcs resource meta CLONE NAME=VALUE`, and `pcs resource meta RESOURCE NAME=`.',
    evaluate: (estate) => eachResource(estate, (file, { id, meta, clone }) => clone === undefined || file.document.isScript === true ? [] : meta
      .filter(({ key }) => /^(?:(?:clone|master|promoted)-(?:node-)?max|interleave)$/.test(key) && lastOption(clone.meta, key) === undefined)
      .slice(0, 1).map((option) => hit(file, option, `${option.key} is on ${id}, not on ${clone.id}`))),
  },
  {
    id: 'PE05', letter: 'H', effect: 'outage', source: `${EXPLAINED}: pcmk_host_list, pcmk_host_map`,
    title: 'A fence device names its nodes by address, or has its map the wrong way round',
    explanation: 'Pacemaker looks a node up by its name, before the colon of the map. It finds no device, and nothing takes over from a lost node.',
    remediation: 'Write the names of `crm_node -l`: `pcmk_host_list="NODE"` or `pcmk_host_map="NODE:PLUG"`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const nodes = new Set(file.document.nodes.map(({ name }) => name));
      // Beside a list with the nodes, the map may be for others only.
      const unlisted = file.document.resources.filter((one) => one.attributes.some(({ key }) => key.startsWith('pcmk_host_')) && !parameter(one, 'pcmk_host_list').split(/[\s,;]+/).some((name) => nodes.has(name)));
      return unlisted.flatMap(({ attributes }) => attributes).filter(({ key }) => /^pcmk_host_(?:list|map)$/.test(key)).flatMap((option) => {
        const entries = option.value.split(/[\s;]+/).filter((entry) => entry !== '').map((entry) => entry.split(':'));
        const [[name = '', plug = ''] = []] = entries;
        if (entries.some(([one = '']) => nodes.has(one))) return [];
        if (nodes.has(plug)) return [hit(file, option, `the node ${plug} stands behind the colon`)];
        return /^\d+(?:\.\d+){3}[\d.,]*$/.test(name) ? [hit(file, option, `${name} is an address, not the name of a node`)] : [];
      });
    }),
  },
  {
    id: 'PE06', letter: 'M', effect: 'outage', source: `${EXPLAINED}: pcmk_delay_base; fence agents: delay`,
    title: 'Both fence devices of a pair wait equally long',
    explanation: 'A delay decides the race only when one side has it. Both nodes still fence each other at the same moment.',
    remediation: 'Keep the delay only on the device that fences the node that should survive.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const devices = file.document.resources.filter(isFence);
      const [one, other] = devices.map(({ attributes }) => attributes.find(({ key, value }) => /^(?:pcmk_delay_base|delay)$/.test(key) && /^[1-9]\d*s?$/.test(value)));
      const isPair = devices.length === 2 && file.document.nodes.length <= 2 && !/pcmk_delay_max|priority-fencing-delay/.test(file.text);
      return isPair && one !== undefined && other !== undefined && Number.parseInt(one.value, 10) === Number.parseInt(other.value, 10) ? [hit(file, other, `both wait ${other.value}`)] : [];
    }),
  },
  {
    id: 'PE07', letter: 'H', effect: 'outage', source: `${EXPLAINED}: unfencing, provides`,
    title: 'Fencing by reservations without unfencing',
    explanation: 'A node must register its key before it uses the disks. Without `provides=unfencing` it may start resources first, and a fenced node does not get the disks back.',
    remediation: 'Run `pcs stonith update DEVICE meta provides=unfencing`. Resources may be restarted.',
    evaluate: (estate) => eachResource(estate, (file, one) => /^stonith:fence_(?:scsi|mpath)$/.test(one.agent) && lastOption(one.meta, 'provides') === undefined ? [hit(file, one, `${one.id} has no meta attribute provides=unfencing`)] : []),
  },
  {
    id: 'PE08', letter: 'H', effect: 'outage', source: 'cluster-glue: external/ssh, null, meatware; fence-agents: agents/kdump',
    title: 'No fence device can switch off a host that hangs',
    explanation: 'ssh needs the host alive, null only pretends, meatware waits for a person, and fence_kdump only hears a crash dump. When a host loses power, nothing takes over.',
    remediation: 'Add a device that works without the host: its BMC, its hypervisor, a PDU, or SBD.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const devices = file.document.resources.filter(isFence);
      const isWeak = ({ agent }: PacemakerResource): boolean => /^stonith:(?:(?:external\/)?ssh|null|meatware|suicide|fence_dummy)$/.test(agent) || (agent === 'stonith:fence_kdump' && isWhole(file));
      return devices.every(isWeak) && !file.text.includes('watchdog-timeout') ? devices.slice(0, 1).map((one) => hit(file, one, `${one.id} is ${one.agent}`)) : [];
    }),
  },
  {
    id: 'PE09', letter: 'H', effect: 'outage', source: `${EXPLAINED}: fence devices (a node that is banned from a device does not use it)`,
    title: 'A fence device is banned from the node that would have to use it',
    explanation: 'It may run only on the host that it switches off. When that host is lost, nobody can fence it.',
    remediation: 'Ban each device from the node that it fences, or from none.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { nodes, resources, constraints } = file.document;
      const targets = new Map(resources.filter(isFence).map((one) => [one.id, parameter(one, 'pcmk_host_list') || parameter(one, 'hostname')]));
      return nodes.length !== 2 ? [] : constraints.filter(({ score, node, resources: [name = ''] }) => score === -Infinity && nodes.some((one) => one.name === node) && nodes.some((one) => one.name !== node && one.name === targets.get(name)))
        .map((one) => hit(file, one, `${one.node ?? ''} may not use ${one.resources.join(' ')}`));
    }),
  },
  {
    id: 'PE24', letter: 'H', effect: 'data', source: `${EXPLAINED}: pcmk_host_map, pcmk_host_argument`,
    title: 'A fence device for several nodes has one fixed plug',
    explanation: 'One plug is one machine. Fencing of the other node fails, or switches off the wrong one.',
    remediation: 'Remove plug (port) and pcmk_host_list, and write `pcmk_host_map="NODE1:PLUG1;NODE2:PLUG2"`.',
    evaluate: (estate) => eachResource(estate, (file, one) => {
      if (!isFence(one)) return [];
      const plug = lastOption(one.attributes, 'plug') ?? lastOption(one.attributes, 'port');
      const nodes = new Set(parameter(one, 'pcmk_host_list').trim().split(/[\s,;]+/).map((name) => name.replace(/\.[a-z].*/i, '')));
      return plug !== undefined && nodes.size > 1 && !/^\d{3,}$/.test(plug.value) ? [hit(file, plug, `${one.id} stands for ${nodes.size} nodes`)] : [];
    }),
  },
  {
    id: 'PE25', letter: 'H', effect: 'upkeep', source: 'crm(8), pcs(8): options are NAME=VALUE',
    title: 'An option has blanks around its equals sign',
    explanation: 'crmsh and pcs take them for separate words, and refuse the command or leave the option empty.',
    remediation: 'Write NAME=VALUE without blanks, and quotes around a value that has some.',
    evaluate: (estate) => eachCluster(estate, (file) => !/ = ?|= "/.test(file.text) ? [] : file.text.split('\n').flatMap((text, index) => {
      const isStatement = /^[ \t]{0,16}(?:primitive|params|op|meta|property) |\b(?:pcs (?:resource|stonith|property)|crm configure) /.test(text);
      const found = isStatement ? /(?<= )[a-z][\w-]{0,40} = ?[^\s=]/.exec(text.replaceAll(/"[^"]*"|'[^']*'/g, (quoted) => '?'.repeat(quoted.length))) : null;
      return found === null ? [] : [hit(file, { line: index + 1, column: found.index + 1 }, `a blank behind ${found[0].split(' ', 1).join('')}`)];
    })),
  },
  {
    id: 'PE26', letter: 'M', effect: 'outage', source: `${EXPLAINED}: start-failure-is-fatal, migration-threshold`,
    title: 'A start that fails is tried on the same node for ever',
    explanation: 'Without start-failure-is-fatal only migration-threshold moves a resource, and its default is INFINITY.',
    remediation: 'Run `pcs resource defaults update migration-threshold=3`.',
    evaluate: (estate) => eachCluster(estate, (file) => file.text.includes('migration-threshold') || file.document.resources.length === 0 ? [] : file.document.properties.filter(({ key, value }) => key === 'start-failure-is-fatal' && NO.test(value)).map((option) => hit(file, option, 'start-failure-is-fatal is off, and no migration-threshold is set'))),
  },
  {
    id: 'PE27', letter: 'L', effect: 'upkeep', source: `${EXPLAINED}: clone options, anonymous versus unique clones`,
    title: 'A clone of a service does not run once on every node',
    explanation: 'With fewer copies than nodes it stays stopped on some. Unique copies of a plain service all see one process, and count as active many times.',
    remediation: 'Remove the option from the clone: `pcs resource meta CLONE NAME=`.',
    evaluate: (estate) => eachResource(estate, (file, { agent, clone, group }) => group !== undefined || !(UNIT.test(agent) || /:(?:apache|nginx|ping)$/.test(agent)) ? [] : (clone?.meta ?? [])
      .filter(({ key, value }) => (key === 'globally-unique' && /^true$/i.test(value)) || (key === 'clone-max' && Number(value) < file.document.nodes.length))
      .map((option) => hit(file, option, `${clone?.id ?? ''} has ${option.key}=${option.value}`))),
  },
]; // prettier-ignore

export default rules;

function isFence({ agent }: PacemakerResource): boolean {
  return agent.startsWith('stonith:');
}
