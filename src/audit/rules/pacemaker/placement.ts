// PC: where and in which order Pacemaker starts resources, when that is not what was meant. It takes all of it in silence.
// Manual: Pacemaker Explained (constraints, groups, rules)
import type { PacemakerConstraint, PacemakerResource } from '../../../formats/pacemaker-document.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { AuditFile } from '../../estate.ts';
import { lastOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { eachCluster, groups, isReplica, isWhole, namesOf, showsConstraints } from '../../views/pacemaker.ts';

type PacemakerFile = AuditFile<'pacemaker'>;
const EXPLAINED = 'Pacemaker Explained';
const ADDRESS = /:IPaddr2?$/;
const FILES = /:Filesystem$/;
const SERVICE = /^(?:systemd|lsb|service):|:(?:apache|nginx|mysql|pgsql|nfsserver|exportfs|tomcat)$/;
/** The reader of `pcs config` passes over sets, and none reads tags. */
const UNREAD = /Resource Sets?:|Set Constraint|^tag |<tag |^Tags:\s*\n\s+(?!No tags)\S/m;

const rules: readonly Rule[] = [
  {
    id: 'PC62', letter: 'M', effect: 'outage', source: `${EXPLAINED}: colocation, groups`,
    title: 'Nothing keeps a service with its address or file system',
    explanation: 'Pacemaker spreads resources over the nodes, and an order alone does not keep them together. The address stays where the service has failed, or never was.',
    remediation: 'Run `pcs resource group add GROUP FILESYSTEM ADDRESS SERVICE`; for a cloned service `pcs constraint colocation add ADDRESS with SERVICE-clone INFINITY`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      if (!file.document.resources.some(({ agent }) => SERVICE.test(agent)) || !showsConstraints(file) || UNREAD.test(file.text)) return [];
      const tied = new Set(constraints(file, 'colocation').filter(({ score }) => score !== 0).flatMap(({ resources }) => resources));
      // A group of nothing but addresses is as loose as one of them.
      const mixed = new Set(file.document.resources.filter(({ agent, id }) => !ADDRESS.test(agent) || tied.has(id)).flatMap(({ group }) => group ?? []));
      const loose = file.document.resources.filter((one) => !mixed.has(one.group ?? '') && !namesOf(one).some((name) => tied.has(name)));
      const base = loose.find(({ agent, clone }) => clone === undefined && (ADDRESS.test(agent) || FILES.test(agent)));
      // PC38 is about the proxy.
      const service = loose.find(({ agent }) => SERVICE.test(agent) && !agent.includes('haproxy'));
      return base === undefined || service === undefined ? [] : [hit(file, service, `${service.id} and ${base.id} share no group and no colocation`)];
    }),
  },
  {
    id: 'PC63', letter: 'H', effect: 'outage', source: `${EXPLAINED}: the members of a group start in the order of the list, and stop in reverse`,
    title: 'A group starts a resource before what it stands on',
    explanation: 'The service does not find its files, or the mount its device. At the stop the file system is still in use, and the node is fenced.',
    remediation: 'List the volume group, then the file system, then the service: `pcs resource group add GROUP RESOURCE --before OTHER`. That restarts the members behind it.',
    evaluate: (estate) => eachCluster(estate, (file) => groups(file).flatMap((members) => {
      const files = members.find(({ agent }) => FILES.test(agent));
      if (files === undefined) return [];
      const [before, after] = [members.slice(0, members.indexOf(files)), members.slice(members.indexOf(files))];
      const early = before.find(({ agent }) => SERVICE.test(agent) && !/iscsi|multipath|lvm|drbd|crypt|rpcbind/i.test(agent));
      if (early !== undefined) return [hit(file, early, `${early.id} starts before ${files.id}`)];
      const device = value(files, 'device').split(/[/-]/);
      const late = after.find((one) => /:LVM(?:-activate)?$/.test(one.agent) && device.includes(value(one, 'vgname') || value(one, 'volgrpname') || '/'));
      return late === undefined ? [] : [hit(file, files, `${files.id} starts before ${late.id}`)];
    })),
  },
  {
    id: 'PC64', letter: 'H', effect: 'outage', source: `${EXPLAINED}: colocation does not imply an order`,
    title: 'A service runs with its file system, but does not wait for it',
    explanation: 'Both start at once: the service fails on an empty directory, or writes below the mount point.',
    remediation: 'Run `pcs constraint order FILESYSTEM then SERVICE`, or put both into a group.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      if (!showsConstraints(file) || UNREAD.test(file.text)) return [];
      const ordered = new Set(constraints(file, 'order').flatMap(({ resources }) => resources));
      const byId = new Map(file.document.resources.map((one) => [one.id, one]));
      return constraints(file, 'colocation').filter(({ score = 1 }) => score > 0).flatMap((constraint) => {
        const members = constraint.resources.flatMap((name) => byId.get(name) ?? []);
        const files = members.find(({ agent }) => FILES.test(agent));
        const service = members.find((one) => SERVICE.test(one.agent) && one.group === undefined && !ordered.has(one.id));
        return files === undefined || service === undefined ? [] : [hit(file, constraint, `no order starts ${service.id} after ${files.id}`)];
      });
    }),
  },
  {
    id: 'PC65', letter: 'H', effect: 'outage', source: `${EXPLAINED}: groups, ordering, colocation`,
    title: 'A constraint contradicts a group or another constraint',
    explanation: 'Each resource waits for the other, or may not run where it must: they stay stopped without any failure.',
    remediation: 'Remove the constraint with `pcs constraint remove ID`. A group already keeps its members together and in order.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const byId = new Map(file.document.resources.map((one) => [one.id, one]));
      const orders = new Set<string>();
      const hasStops = /:(?:stop|demote)\b|-action="(?:stop|demote)/.test(file.text);
      return file.document.constraints.filter(({ resources }) => resources.length === 2).flatMap((constraint) => {
        const { kind, score, id, resources } = constraint;
        const [first, then] = resources.map((name) => byId.get(name));
        const together = first?.group !== undefined && first.group === then?.group;
        if (kind === 'colocation') return together && score === -Infinity ? [hit(file, constraint, `${id} parts members of the group ${first.group}`)] : [];
        // Orders of stops run the other way.
        if (kind !== 'order' || hasStops) return [];
        orders.add(resources.join(' '));
        const isReversed = (together && (first.position ?? 0) > (then.position ?? 0)) || (resources[0] !== resources[1] && orders.has(resources.toReversed().join(' ')));
        return isReversed ? [hit(file, constraint, `${id} starts ${resources.join(' before ')}, and the other way round is asked for too`)] : [];
      });
    }),
  },
  {
    id: 'PC66', letter: 'H', effect: 'upkeep', source: `${EXPLAINED}: location constraints, node`,
    title: 'A location names a node that the cluster does not have',
    explanation: 'The constraint does nothing. Short and full names are different nodes.',
    remediation: 'Make it anew with the name that `crm_node -l` prints.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { nodes, resources } = file.document;
      if (nodes.length < 2) return [];
      const known = new Set([...nodes.map(({ name }) => name), ...resources.flatMap(({ id, meta }) => [id, lastOption(meta, 'remote-node')?.value ?? id])].map((name) => name.toLowerCase()));
      return constraints(file, 'location').filter(({ node }) => node !== undefined && !known.has(node.toLowerCase()) && !isReplica(node)).map((one) => hit(file, one, `${one.id} names ${one.node ?? ''}`));
    }),
  },
  {
    id: 'PC67', letter: 'H', effect: 'outage', source: `${EXPLAINED}: scores, -INFINITY`,
    title: 'A resource is banned from every node',
    explanation: 'It stays stopped without any failure. Each `move` without a target and each `ban` leaves such a constraint.',
    remediation: 'Run `pcs resource clear RESOURCE`, or `pcs constraint remove ID`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { nodes } = file.document;
      if (nodes.length < 2 || /remote-node|:remote\b|type="?remote/.test(file.text)) return [];
      const bans = constraints(file, 'location').filter(({ score, resources: names }) => score === -Infinity && names.length === 1);
      return [...grouped(bans, ({ resources: [name = ''] }) => name)].flatMap(([name, own]) => {
        const banned = new Set(own.map(({ node }) => node));
        return own[0] !== undefined && nodes.every((node) => banned.has(node.name)) ? [hit(file, own[0], `${own.some(({ promoted }) => promoted !== undefined) ? 'the promoted role of ' : ''}${name} has -INFINITY on all nodes`)] : [];
      });
    }),
  },
  {
    id: 'PC68', letter: 'M', effect: 'outage', source: `${EXPLAINED}: moving resources due to connectivity changes; the metadata of ocf:pacemaker:ping`,
    title: 'The result of the ping moves nothing, or stops all',
    explanation: 'The agent only sets an attribute on the nodes where it runs. Without a rule on it resources stay on a node that is cut off; a rule on an attribute that nobody sets bans them.',
    remediation: 'Clone the ping, part its hosts by blanks, and run `pcs constraint location RESOURCE rule score=-INFINITY pingd lt 1 or not_defined pingd`; the attribute is the `name` of the ping, by default pingd.',
    evaluate: (estate) => eachCluster(estate, (file) => file.document.resources.filter(({ agent }) => agent === 'ocf:pacemaker:ping').flatMap((ping) => {
      if (value(ping, 'host_list').includes(',')) return [hit(file, ping, `host_list of ${ping.id} has a comma`)];
      if (!showsConstraints(file)) return [];
      if (ping.clone === undefined) return [hit(file, ping, `${ping.id} is not cloned`)];
      const name = value(ping, 'name') || 'pingd';
      return file.view(attributesRead).has(name) ? [] : [hit(file, ping, `no location rule reads the attribute ${name}`)];
    })),
  },
  {
    id: 'PC69', letter: 'L', effect: 'errors', source: `${EXPLAINED}: resource-stickiness`,
    title: 'A resource moves back when its preferred node returns',
    explanation: 'The preference is stronger than the stickiness: each failure interrupts the service twice.',
    remediation: 'Run `pcs resource defaults update resource-stickiness=100`, and give the location a lower score, such as 50.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const sticky = [...file.text.matchAll(/resource-stickiness(?:" value)?[=:] ?"?(\w+)/g)].map(([, text = '']) => (/^\d/.test(text) ? Number(text) : Infinity));
      const most = sticky.reduce((a, b) => Math.max(a, b), 0);
      const isFree = most === 0 && isWhole(file);
      const strong = constraints(file, 'location').map(asPreference).filter(({ score = 0 }) => (isFree ? score > 0 : score === Infinity && most < Infinity));
      if (strong.length === 0) return [];
      const plain = new Set(file.document.resources.filter(({ agent, clone }) => clone === undefined && !agent.startsWith('stonith:')).flatMap(namesOf));
      const known = new Set(file.document.resources.flatMap(namesOf));
      // An excerpt may leave out the resource, and a stickiness that only INFINITY is sure to beat.
      const isPlain = (name: string): boolean => plain.has(name) || (!isWhole(file) && !known.has(name) && !/fenc|stonith|ipmi|clone/i.test(name));
      const pulls = strong.filter(({ id, node, resources: [name = ''] }) => node !== undefined && isPlain(name) && !id.startsWith('cli-'));
      return file.text.includes('symmetric-cluster') ? [] : pulls.slice(0, 1).map((one) => hit(file, one, `${one.id} draws ${one.resources.join(' ')} back to ${one.node ?? ''}`));
    }),
  },
  {
    id: 'PC70', letter: 'H', effect: 'errors', source: `${EXPLAINED}: promotable clone constraints, with-rsc-role`,
    title: 'An address follows any instance, not the promoted one',
    explanation: 'It may stay on a replica, where clients cannot write.',
    remediation: 'Make the constraint anew: `pcs constraint colocation add ADDRESS with Promoted CLONE INFINITY` (before pcs 0.11: `with master`).',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { resources } = file.document;
      const clones = new Set(resources.filter(({ agent, operations }) => /:(?:drbd|pgsqlms)$/.test(agent) || (/:(?:pgsql|mysql|redis|ovndb-servers)$/.test(agent) && operations.some(({ options }) => lastOption(options, 'role') !== undefined))).flatMap(({ clone }) => clone?.id ?? []));
      if (clones.size === 0) return [];
      const addresses = new Set(resources.filter(({ agent }) => ADDRESS.test(agent)).flatMap(namesOf));
      // An address for readers is tied to the unpromoted role on purpose.
      if (/:(?:Slave|Unpromoted)\b|rsc-role="(?:Slave|Unpromoted)|with Unpromoted/.test(file.text)) return [];
      return constraints(file, 'colocation').filter(({ resources: [one = '', other = ''], promoted, score = 1 }) => promoted === undefined && score > 0 && addresses.has(one) && clones.has(other)).map((one) => hit(file, one, `${one.id} names no role of ${one.resources[1] ?? ''}`));
    }),
  },
  {
    id: 'PC71', letter: 'H', effect: 'outage', source: 'drbd-utils: scripts/drbd.ocf; DRBD: only the Primary can be opened',
    title: 'DRBD is given to Pacemaker with the wrong name, count or device',
    explanation: 'The agent does not find its resource, nothing is copied, or the file system bypasses DRBD.',
    remediation: 'Write the name after `resource` as drbd_resource, `clone-max=2 promoted-max=1`, and mount /dev/drbdN, never the disk below it. If that was mounted, the copies differ: the peer needs a full resync.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { resources } = file.document;
      const mounts = resources.filter(({ agent }) => FILES.test(agent));
      const disks = resources.filter(({ agent }) => agent === 'ocf:linbit:drbd');
      const below = disks.length === 0 || mounts.some((one) => !/^\/dev\/(?:[shv]|xv)d[a-z]/.test(value(one, 'device'))) ? [] : mounts;
      // A resource that is stacked on another one runs where that is promoted, and has its peer outside of the cluster.
      const isStacked = disks.length > 1 && disks.some(({ clone }) => clone?.meta.every(({ key, value: count }) => key !== 'clone-max' || count !== '1'));
      const isShared = mounts.length === 0 || mounts.some((one) => !/^(?:ext[34]|xfs)$/.test(value(one, 'fstype')));
      return [...below.map((one) => hit(file, one, `${one.id} mounts ${value(one, 'device')}, which is no device of DRBD`)), ...disks.flatMap((disk) => {
        if (/^\/|\.res$/.test(value(disk, 'drbd_resource'))) return [hit(file, disk, `drbd_resource of ${disk.id} is a path, not the name of a resource`)];
        return (disk.clone?.meta ?? []).filter(({ key, value: count }) => (key === 'clone-max' && count === '1' && !isStacked) || (/^(?:master|promoted)-max$/.test(key) && count === '2' && !isShared)).map((option) => hit(file, option, `${option.key} of ${disk.id} is ${option.value}`));
      })];
    }),
  },
  {
    id: 'PC72', letter: 'H', effect: 'data', source: `${EXPLAINED}: pcmk_host_list; fence_ipmilan has no plugs`,
    title: 'One BMC stands for several nodes',
    explanation: 'A BMC switches its own host only. Fencing of the other node turns off the wrong one and reports success.',
    remediation: 'Make one fence device for each node, with the address of that node’s BMC and that node alone in pcmk_host_list.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const first = new Map<string, string>();
      return file.document.resources.filter(({ agent }) => /^stonith:fence_(?:ipmilan|idrac|ilo[345]|imm)$/.test(agent)).flatMap((device) => {
        const address = value(device, 'ip') || value(device, 'ipaddr');
        const board = [address, value(device, 'ipport'), value(device, 'target')].join(' ');
        // Short and full names of one node are often both listed.
        const nodes = value(device, 'pcmk_host_list').split(/[\s,;]+/).map((name) => name.replace(/\.[a-z].*/i, '')).filter((name) => name !== '');
        if (!/^[\d.]+$/.test(address) || nodes[0] === undefined) return [];
        if (!first.has(board)) first.set(board, nodes[0]);
        const other = nodes.find((name) => name !== first.get(board));
        return other === undefined ? [] : [hit(file, device, `${address} is the BMC of ${first.get(board) ?? ''} and of ${other}`)];
      });
    }),
  },
  {
    id: 'PC73', letter: 'M', effect: 'outage', source: `${EXPLAINED}: on-fail, stop-all-resources, allow-migrate`,
    title: 'Pacemaker is told not to recover or not to migrate',
    explanation: 'A failed resource stays down, or a guest is shut down and booted where a live migration was meant.',
    remediation: 'Remove `on-fail` from the monitor and unset stop-all-resources; for guests run `pcs resource meta RESOURCE allow-migrate=true`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const migrates = file.text.includes('allow-migrate');
      return [
        ...file.document.properties.filter(({ key, value: text }) => key === 'stop-all-resources' && /^(?:true|yes|on|1)$/i.test(text)).map((option) => hit(file, option, 'stop-all-resources is on')),
        ...(/on-fail|migration_transport/.test(file.text) ? file.document.resources : []).flatMap((one) => [
          ...one.operations.filter(({ name }) => name === 'monitor').flatMap(({ options }) => options).filter(({ key, value: text }) => key === 'on-fail' && /^(?:block|stop|ignore)$/.test(text)).map((option) => hit(file, option, `the monitor of ${one.id} has on-fail=${option.value}`)),
          ...(!migrates && value(one, 'migration_transport') !== '' ? [hit(file, one, `${one.id} has migration_transport and no allow-migrate`)] : []),
        ]),
      ];
    }),
  },
]; // prettier-ignore

export default rules;

function constraints({ document }: PacemakerFile, kind: PacemakerConstraint['kind']): readonly PacemakerConstraint[] {
  return document.constraints.filter((constraint) => constraint.kind === kind);
}

/** `rule 100: #uname eq NODE` says what `100: NODE` says. */
function asPreference(location: PacemakerConstraint): PacemakerConstraint {
  const node = /^#uname eq (\S+)$/.exec(location.rule?.expression ?? '')?.[1];
  return node === undefined || location.rule === undefined
    ? location
    : { ...location, node, score: location.rule.score };
}

function value({ attributes }: PacemakerResource, key: string): string {
  return lastOption(attributes, key)?.value ?? '';
}

function attributesRead(file: PacemakerFile): ReadonlySet<string | undefined> {
  return new Set(
    [
      ...file.text.matchAll(
        /(?:defined |attribute="?|rule (?:\S+ )?(?=[\w-]+: ))([\w.-]+)|(?<![\w.-])([\w.-]+) (?:\w+:)?(?:lte?|gte?|eq|ne) /g,
      ),
    ].map((match) => match[1] ?? match[2]),
  );
}
