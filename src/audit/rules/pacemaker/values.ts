// PC: names and values that Pacemaker stores without a word and then does not use as they were meant.
// Manuals: Pacemaker Explained; the metadata of the agents
import type { Option } from '../../../formats/document.ts';
import type { PacemakerResource } from '../../../formats/pacemaker-document.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import type { AuditFile } from '../../estate.ts';
import { lastOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { byName, eachResource, nodeNames } from '../../views/pacemaker.ts';
import { undefinedNames } from '../../views/pacemaker-names.ts';
import { clusterFiles } from '../../views/cluster-files.ts';

type PacemakerFile = AuditFile<'pacemaker'>;
const EXPLAINED = 'Pacemaker Explained';
const NO = /^(?:false|0|no|off|n)$/i;
const BOOLEAN = /^(?:true|1|yes|on|y|false|0|no|off|n|#default|)$/i;
const SWITCHES = /^(?:(?:stonith|fencing)-enabled|symmetric-cluster|maintenance-mode|start-failure-is-fatal|startup-fencing|concurrent-fencing|is-managed|allow-migrate|notify|interleave|promotable|globally-unique)$/; // prettier-ignore
const META = 'target-role is-managed resource-stickiness migration-threshold failure-timeout multiple-active allow-migrate interleave promotable globally-unique'.split(' '); // prettier-ignore
const FENCING = 'pcmk_host_list pcmk_host_map pcmk_host_check pcmk_delay_max pcmk_delay_base'.split(' ');
/** Long names only: no other parameter of the agent is two letters away from one of them. */
const PARAMETERS: ReadonlyMap<string, readonly string[]> = new Map([
  ['ocf:heartbeat:IPaddr2', ['cidr_netmask', 'broadcast', 'iflabel']],
  ['ocf:heartbeat:Filesystem', ['directory', 'fstype', 'options', 'force_unmount']],
  ['ocf:heartbeat:galera', ['wsrep_cluster_address', 'cluster_host_map', 'check_user', 'check_passwd']],
  ['ocf:linbit:drbd', ['drbd_resource']],
]);

const rules: readonly Rule[] = [
  {
    id: 'PC55', letter: 'C', effect: 'outage', source: `${EXPLAINED}: pcmk_host_map, pcmk_host_check; Pacemaker: build_port_aliases; https://github.com/ClusterLabs/fence-agents/issues/243`,
    title: 'A fence device does not know its nodes',
    explanation: 'A comma parts the plugs of one node, not nodes; a node without a plug is dropped. Fencing fails when it is needed, and nothing takes over.',
    remediation: 'Write `pcmk_host_map="NODE:PLUG;NODE:PLUG"`, or `pcmk_host_list` when the device knows the nodes by their names.',
    evaluate: (estate) => eachResource(estate, (file, { id, agent, attributes }) => {
      if (!agent.startsWith('stonith:')) return [];
      const [map, list, check] = ['pcmk_host_map', 'pcmk_host_list', 'pcmk_host_check'].map((key) => lastOption(attributes, key));
      if (map === undefined) return check?.value === 'static-list' && list === undefined ? [hit(file, check, `${id} has static-list and no list`)] : [];
      const next = [...map.value.matchAll(/,([^,:;]+):/g)].map(([, name = '']) => name).find((name) => file.view(nodeNames).has(name.toLowerCase()));
      if (next !== undefined) return [hit(file, map, `${next} stands behind a comma in the map of ${id}`)];
      return /[:=]|^$/.test(map.value) ? [] : [hit(file, map, `the map of ${id} names no plug`)];
    }),
  },
  {
    id: 'PC56', letter: 'H', effect: 'upkeep', source: `${EXPLAINED}: resource meta-attributes, special instance attributes for fencing; the metadata of the agents`,
    title: 'A misspelt option of a resource',
    explanation: 'Pacemaker stores any name. The option that was meant keeps its default.',
    remediation: 'Remove it with `pcs resource update RESOURCE NAME=` (or `pcs resource meta`), and set the right name.',
    evaluate: (estate) => eachResource(estate, (file, resource) => [
      ...misspelt(file, metaOf(file, resource), META),
      ...misspelt(file, resource.attributes, resource.agent.startsWith('stonith:') ? FENCING : (PARAMETERS.get(resource.agent) ?? [])),
    ]),
  },
  {
    id: 'PC57', letter: 'H', effect: 'upkeep', source: `${EXPLAINED}: option value types, boolean`,
    title: 'A switch of Pacemaker is neither true nor false',
    explanation: 'Pacemaker does not take the value for what was meant.',
    remediation: 'Write true or false.',
    evaluate: (estate) => estate.view(clusterFiles).flatMap((file) => [...file.document.properties, ...file.document.resources.flatMap((resource) => metaOf(file, resource))]
      .filter(({ key, value }) => SWITCHES.test(key) && !BOOLEAN.test(value.replaceAll("'", '')))
      .map((option) => hit(file, option, `${option.key} is \`${option.value}\``))),
  },
  {
    id: 'PC58', letter: 'M', effect: 'outage', source: `${EXPLAINED}: target-role; asymmetrical "opt-in" clusters`,
    title: 'A resource that may run nowhere, or may not be promoted',
    explanation: 'It stays stopped or unpromoted without any failure, and so does all that is ordered after it or tied to it.',
    remediation: 'Run `pcs resource enable RESOURCE`. With symmetric-cluster=false each resource needs `pcs constraint location RESOURCE prefers NODE`.',
    evaluate: (estate) => eachResource(estate, (file, resource) => {
      const role = metaOf(file, resource).find(({ key, value }) => key === 'target-role' && /^(?:stopped|slave|unpromoted)$/i.test(value));
      if (role !== undefined) return [hit(file, role, `${resource.id} has the target-role ${role.value}`)];
      if (resource !== file.document.resources[0]) return [];
      const symmetric = lastOption(file.document.properties, 'symmetric-cluster');
      // Any location may be a pattern, a set or a tag that means this resource too.
      const isClosed = symmetric !== undefined && NO.test(symmetric.value) && !/^[ \t]*location\b|<rsc_location|Enabled on|\bprefers\b|\bRules?:/m.test(file.text);
      return isClosed ? [hit(file, symmetric, 'symmetric-cluster is false, and no location allows a node')] : [];
    }),
  },
  {
    id: 'PC59', letter: 'C', effect: 'outage', source: 'resource-agents: heartbeat/findif.sh, ipcheck_ipv4, ipcheck_ipv6',
    title: 'A floating address is written with its prefix',
    explanation: 'The agent takes a bare address only: it answers "not configured", and the address comes up on no node.',
    remediation: 'Run `pcs resource update RESOURCE ip=ADDRESS cidr_netmask=PREFIX`.',
    evaluate: (estate) => eachResource(estate, (file, { agent, attributes }) => {
      const address = lastOption(attributes, 'ip');
      return agent === 'ocf:heartbeat:IPaddr2' && address?.value.includes('/') === true ? [hit(file, address, `ip is ${address.value}`)] : [];
    }),
  },
  {
    id: 'PC77', letter: 'H', effect: 'outage', source: 'the metadata of ocf:heartbeat:IPaddr2; https://github.com/ClusterLabs/resource-agents/issues/1131',
    title: 'A floating address is cloned, doubled, or that of its network',
    explanation: 'Several nodes answer for one address, or none can. A cloned address needs CLUSTERIP and a multicast MAC, which many routers and clouds do not pass.',
    remediation: 'Give each address one plain resource, with a free host address; `pcs resource unclone RESOURCE`.',
    evaluate: (estate) => estate.view(clusterFiles).flatMap((file) => {
      const first = new Map<string, string>();
      return file.document.resources.filter(({ agent }) => agent === 'ocf:heartbeat:IPaddr2').flatMap(({ id, attributes, clone }) => {
        const value = (key: string): string => lastOption(attributes, key)?.value ?? '';
        const address = lastOption(attributes, 'ip');
        if (address === undefined || !/^[\d.]+$/.test(address.value) || value('nic') === 'lo' || value('unique_clone_address') !== '' || value('lvs_support') !== '') return [];
        const other = first.get(address.value);
        first.set(address.value, other ?? id);
        if (other !== undefined) return [hit(file, address, `${address.value} is also that of ${other}`)];
        if (clone !== undefined) return [hit(file, address, `${id} is in the clone ${clone.id}`)];
        return value('cidr_netmask') === '24' && /\.(?:0|255)$/.test(address.value) ? [hit(file, address, `${address.value} is no host address in a /24`)] : [];
      });
    }),
  },
  {
    id: 'PC78', letter: 'H', effect: 'upkeep', source: 'Pacemaker: "Constraint ...: Invalid reference to"; https://github.com/Seagate/cortx-hare/pull/910',
    title: 'A constraint or group names a resource that does not exist',
    explanation: 'It is refused or ignored: the resources are not ordered or kept together.',
    remediation: 'Write the id that `pcs status` shows; a clone is RESOURCE-clone, in pcs 0.9 a master RESOURCE-master.',
    evaluate: (estate) => estate.view(clusterFiles).flatMap(undefinedNames),
  },
  {
    id: 'PC79', letter: 'H', effect: 'outage', source: 'sbd(8): SBD_DEVICE is parted by semicolons; crmsh: the path must be persistent',
    title: 'The disks of SBD are named in a way that does not hold',
    explanation: 'A name such as /dev/sdb changes at boot, and only a semicolon within quotes parts disks. SBD then does not start, and the cluster not without it.',
    remediation: 'Write `SBD_DEVICE="/dev/disk/by-id/A;/dev/disk/by-id/B;/dev/disk/by-id/C"`.',
    evaluate: (estate) => estate.of('env').flatMap((file) => file.document.options.filter(({ key }) => key === 'SBD_DEVICE').flatMap((option) => {
      if (/[^;\s][, ]+\/dev\//.test(option.value)) return [hit(file, option, 'the disks are not parted by semicolons')];
      return /\/dev\/(?:sd[a-z]|dm-\d)/.test(option.value) ? [hit(file, option, 'a disk has a name that the kernel gives anew at each boot')] : [];
    })),
  },
]; // prettier-ignore

export default rules;

/** Those of a clone count with its first resource, so that they are told once. */
function metaOf(file: PacemakerFile, resource: PacemakerResource): readonly Option[] {
  const { clone } = resource;
  const isFirst = clone !== undefined && file.view(byName).get(clone.id)?.[0]?.id === resource.id;
  return isFirst ? [...resource.meta, ...clone.meta] : resource.meta;
}

function misspelt(file: PacemakerFile, options: readonly Option[], known: readonly string[]): readonly Hit[] {
  return flatMapped(options, (option) => {
    const meant = known.includes(option.key) ? undefined : known.find((name) => isWithinEdits(option.key, name, 2));
    return meant === undefined ? [] : [hit(file, option, `\`${option.key}\` is no option; \`${meant}\` is one`)];
  });
}
