// PC, PE: constraints that Pacemaker takes, and that say the opposite of what was meant, or less.
// Manual: Pacemaker Explained (constraints, rules)
import type { PacemakerConstraint, PacemakerResource } from '../../../formats/pacemaker-document.ts';
import { scoreOf } from '../../../formats/pacemaker-document.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { AuditFile } from '../../estate.ts';
import { lastOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import {
  byName,
  eachCluster,
  groups,
  hasRoles,
  isWhole,
  namesOf,
  parameter,
  showsConstraints,
} from '../../views/pacemaker.ts';

type PacemakerFile = AuditFile<'pacemaker'>;
const EXPLAINED = 'Pacemaker Explained';
const SERVICE = /^(?:systemd|lsb|service):(?!.*(?:iscsi|multipath|lvm|drbd|crypt|rpcbind|dlm|o2cb|ceph|gluster))|:(?:apache|nginx|mysql|pgsql|nfsserver|exportfs|tomcat)$/; // prettier-ignore
/** What must start before what. */
const LAYERS: readonly (readonly [RegExp, RegExp])[] = [
  [/:(?:drbd|controld)$/, /:Filesystem$/],
  [/:Filesystem$/, SERVICE],
  [/:controld$/, /:(?:lvmlockd|clvm)$/],
  [/:nfsserver$/, /:exportfs$/],
  [/:iSCSITarget$/, /:iSCSILogicalUnit$/],
  [/:IPaddr2?$/, /:IPsrcaddr$/],
];
/** In a set the order of the names means something else. */
const SETS = /<resource_set|\b(?:colocation|order) set |Resource Sets?:/;

/** As guides and pcs name promotable clones. */
const PROMOTABLE = /^ms[-_]|[-_](?:master|ms)$|drbd.{0,40}clone$/i;

interface Pair {
  readonly constraint: PacemakerConstraint;
  readonly first: readonly PacemakerResource[];
  readonly second: readonly PacemakerResource[];
}

const rules: readonly Rule[] = [
  {
    id: 'PC80', letter: 'M', effect: 'outage', source: `${EXPLAINED}: colocation, rsc and with-rsc`,
    title: 'A clone is placed with a single resource',
    explanation: 'The first name of a colocation follows the second. So the clone runs only where that one resource is, and is stopped on all other nodes.',
    remediation: 'Turn it round: `pcs constraint colocation add RESOURCE with CLONE`; for a promotable one `with Promoted CLONE`.',
    evaluate: (estate) => eachCluster(estate, (file) => pairs(file, 'colocation')
      .filter(({ constraint: { score = Infinity, promoted }, first, second }) => score === Infinity && promoted === undefined && first[0]?.clone !== undefined && second[0]?.clone === undefined && !first[0].clone.meta.some(({ key, value }) => key === 'clone-max' && value === '1'))
      .map(({ constraint }) => hit(file, constraint, `${constraint.resources.join(' follows ')}, not the other way round`))),
  },
  {
    id: 'PC81', letter: 'H', effect: 'outage', source: `${EXPLAINED}: ordering, first and then`,
    title: 'An order starts a resource before what it stands on',
    explanation: 'The first name of an order starts first. The start fails, as its disk, files or server are not there yet.',
    remediation: 'Make the order anew the other way round: DRBD (promote), file system, service; nfsserver before exportfs; the target before its logical units.',
    evaluate: (estate) => eachCluster(estate, (file) => /[: ](?:stop|demote) \S+ then |:(?:stop|demote)\b|-action="(?:stop|demote)/.test(file.text) ? [] : pairs(file, 'order')
      .filter(({ first, second }) => first.length + second.length === 2 && !/nfs/.test(first[0]?.clone === undefined ? '' : first[0].agent) && carries(second, first))
        // A share may be mounted from the server that starts first.
        .filter(({ second }) => !second.some((one) => /^(?:nfs4?|cifs)$/.test(parameter(one, 'fstype'))))
      .map(({ constraint }) => hit(file, constraint, `${constraint.resources.join(' starts before ')}, which it needs`))),
  },
  {
    id: 'PC82', letter: 'H', effect: 'outage', source: `${EXPLAINED}: then-action (its default is the value of first-action)`,
    title: 'An order after a promotion names no action for the second resource',
    explanation: 'The second action is then promote too, which a plain resource does not have. It starts without waiting for the promotion, and fails.',
    remediation: 'Write `order NAME Mandatory: CLONE:promote RESOURCE:start`; in XML `then-action="start"`.',
    evaluate: (estate) => eachCluster(estate, (file) => file.document.constraints
      .filter(({ inheritsPromote, resources: [, name = ''] }) => inheritsPromote === true && !/^ms|master|clone/i.test(name) && file.view(byName).get(name)?.some(hasRoles) !== true)
      .map((one) => hit(file, one, `${one.id} lacks :start behind ${one.resources[1] ?? ''}`))),
  },
  {
    id: 'PC83', letter: 'M', effect: 'outage', source: `${EXPLAINED}: optional and mandatory ordering; advisory placement`,
    title: 'A constraint is only a wish where one resource needs the other',
    explanation: 'A colocation with a finite score gives way to stickiness and locations, and an optional order holds only when both start at once. The resource then runs without its address or files.',
    remediation: 'Give the colocation the score INFINITY and the order kind=Mandatory, or put both into a group.',
    evaluate: (estate) => eachCluster(estate, (file) => [
      ...pairs(file, 'order').filter(({ constraint, first, second }) => constraint.isAdvisory === true && carries(first, second)),
      ...pairs(file, 'colocation').filter(({ constraint: { score = Infinity }, first, second }) => score >= 0 && score < 1_000_000 && (needs(first, second) || needs(second, first))),
    ].map(({ constraint }) => hit(file, constraint, `${constraint.id} does not bind ${constraint.resources.join(' and ')}`))),
  },
  {
    id: 'PC84', letter: 'H', effect: 'outage', source: 'drbd-utils: scripts/crm-fence-peer.sh',
    title: 'A ban of DRBD on its peer is in the configuration',
    explanation: 'The fence-peer handler placed it when the replication broke. While it is there only one host can be promoted, so nothing fails over.',
    remediation: 'Connect the hosts, and wait until `drbdadm status` shows UpToDate on both. Only then remove it, if the handler has not. If you remove it earlier, an old copy can be promoted.',
    evaluate: (estate) => eachCluster(estate, (file) => file.document.constraints.filter(({ id }) => /^drbd-fence-by-handler-(?!.*(?:rule|expr))/.test(id)).map((one) => hit(file, one, `the constraint ${one.id}`))),
  },
  {
    id: 'PC85', letter: 'H', effect: 'outage', source: `${EXPLAINED}: rules, boolean-op; moving resources due to connectivity changes`,
    title: 'A location rule is always true, never true, or the wrong way round',
    explanation: 'The resource is banned from all nodes, or stays on one that is cut off.',
    remediation: 'For a ping write `rule -inf: not_defined pingd or pingd lte 0`. To allow two nodes only: `rule -inf: #uname ne A and #uname ne B`.',
    evaluate: (estate) => eachCluster(estate, (file) => file.document.constraints.flatMap((one) => {
      const fault = one.rule === undefined ? undefined : ruleFault(one.rule.score, one.rule.expression);
      return fault === undefined ? [] : [hit(file, one, `${one.id}: ${fault}`)];
    })),
  },
  {
    id: 'PC86', letter: 'H', effect: 'outage', source: 'Pacemaker: agents/ocf/ping.in (the attribute is the hosts that answer times multiplier)',
    title: 'A rule asks for more than the ping can give',
    explanation: 'The attribute is the number of hosts that answer, times `multiplier`. It never reaches the bound, so the resource may run nowhere.',
    remediation: 'Compare with 0, as in `pingd lte 0`, or raise `multiplier`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const pings = file.document.resources.filter(({ agent }) => agent === 'ocf:pacemaker:ping');
      const most = new Map(pings.map((ping) => [parameter(ping, 'name') || 'pingd', parameter(ping, 'host_list').trim().split(/\s+/).length * Number(parameter(ping, 'multiplier') || 1)]));
      return file.document.constraints.flatMap((one) => {
        const [, name = '', equal, bound] = /(?:^| )([\w-]+) (?:number:)?lt(e?) (?:integer |number )?(\d+)/.exec(one.rule?.expression ?? '') ?? [];
        const reached = most.get(name) ?? Infinity;
        return one.rule?.score === -Infinity && reached < Number(bound) + (equal === 'e' ? 1 : 0) ? [hit(file, one, `${name} is ${reached} at most`)] : [];
      });
    }),
  },
  {
    id: 'PC87', letter: 'L', effect: 'outage', source: `${EXPLAINED}: mandatory placement, -INFINITY`,
    title: 'Two resources may never share a node',
    explanation: 'When only one node is left, the first of them stays stopped instead of failing over.',
    remediation: 'If they should only prefer different nodes, give the colocation a finite score such as -100, larger in size than the stickiness.',
    evaluate: (estate) => eachCluster(estate, (file) => file.document.nodes.length > 2 ? [] : file.document.constraints
      .filter(({ kind, score, resources }) => kind === 'colocation' && score === -Infinity && resources.length === 2)
      .map((one) => hit(file, one, `${one.resources.join(' is kept from ')} for good`))),
  },
  {
    id: 'PC88', letter: 'H', effect: 'outage', source: `${EXPLAINED}: groups start in the order of the list; the metadata of the agents`,
    title: 'A group starts an export, a logical unit or a lock daemon too early',
    explanation: 'Its start fails, or what it set up is lost when the resource behind it starts.',
    remediation: 'List nfsserver before exportfs, the target before its logical units, DLM before lvmlockd, IPaddr2 before IPsrcaddr: `pcs resource group add GROUP RESOURCE --before OTHER`. That restarts the members behind it.',
    evaluate: (estate) => eachCluster(estate, (file) => groups(file).flatMap((members) => LAYERS.slice(2).flatMap(([lower, upper]) => {
      const [base, user] = [lower, upper].map((pattern) => members.find(({ agent }) => pattern.test(agent)));
      return base !== undefined && user !== undefined && (user.position ?? 0) < (base.position ?? 0) ? [hit(file, user, `${user.id} starts before ${base.id}`)] : [];
    }))),
  },
  {
    id: 'PC89', letter: 'L', effect: 'errors', source: `${EXPLAINED}: groups start in the order of the list`,
    title: 'A group starts a server before its address',
    explanation: 'A server that listens on the floating address cannot bind to it yet, and its start fails. One that listens on all addresses does not mind.',
    remediation: 'Run `pcs resource group add GROUP ADDRESS --before SERVICE`. That restarts the service.',
    evaluate: (estate) => eachCluster(estate, (file) => groups(file).flatMap((members) => {
      const address = members.find(({ agent }) => /:IPaddr2?$/.test(agent));
      const server = members.find(({ agent }) => /:(?:apache2?|httpd|nginx|haproxy|named|asterisk|oralsnr)$/.test(agent));
      return address !== undefined && server !== undefined && (server.position ?? 0) < (address.position ?? 0) ? [hit(file, server, `${server.id} starts before ${address.id}`)] : [];
    })),
  },
  {
    id: 'PC90', letter: 'H', effect: 'outage', source: 'resource-agents: heartbeat/Filesystem; Pacemaker: agents/ocf/controld.in; gfs2(5)',
    title: 'GFS2 does not wait for the lock manager',
    explanation: 'It can only be mounted where dlm_controld runs. Without an order the mount fails after each boot, and DLM is stopped below it.',
    remediation: 'Clone ocf:pacemaker:controld with interleave=true; then `pcs constraint order DLM-clone then FS-clone` and `pcs constraint colocation add FS-clone with DLM-clone`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { resources, constraints } = file.document;
      const shared = resources.filter((one) => one.agent.endsWith(':Filesystem') && parameter(one, 'fstype') === 'gfs2' && !parameter(one, 'options').includes('nolock'));
      // CMAN starts DLM itself.
      if (shared.length === 0 || !showsConstraints(file) || SETS.test(file.text) || file.text.includes('cman')) return [];
      const dlm = resources.find(({ agent }) => /controld|dlm/.test(agent));
      if (dlm === undefined) return isWhole(file) ? shared.slice(0, 1).map((one) => hit(file, one, 'no resource runs DLM')) : [];
      const ordered = new Set(constraints.filter(({ kind }) => kind === 'order').flatMap((one) => one.resources));
      return shared.filter(({ id, group, clone }) => (group === undefined || group !== dlm.group) && ![id, group, clone?.id].some((name) => ordered.has(name ?? ''))).map((one) => hit(file, one, `no order starts ${one.id} after ${dlm.id}`));
    }),
  },
  {
    id: 'PE18', letter: 'M', effect: 'outage', source: `${EXPLAINED}: promotable clone constraints`,
    title: 'A constraint on a promotable clone names no role',
    explanation: 'Any instance then fits, and the order waits for its start, not its promotion. The file system or address may start on the unpromoted side.',
    remediation: 'Write `colocation NAME inf: RESOURCE CLONE:Promoted` (older: Master) and `order NAME Mandatory: CLONE:promote RESOURCE:start`; in pcs `with Promoted CLONE` and `order promote CLONE then start RESOURCE`.',
    evaluate: (estate) => eachCluster(estate, (file) => /Slave|Unpromoted|:(?:stop|demote)\b/.test(file.text) ? [] : file.document.constraints.flatMap((one) => {
      const [clone = '', other = ''] = one.kind === 'order' ? one.resources : one.resources.toReversed();
      // Of a clone that the text has, PC45 and PC70 know more.
      const isQuoted = one.kind !== 'location' && one.resources.length === 2 && PROMOTABLE.test(clone) && !file.view(byName).has(clone);
      return isQuoted && one.promoted === undefined && (one.score ?? 1) > 0 && !PROMOTABLE.test(other) && !/clone/i.test(other) ? [hit(file, one, `${one.id} names no role of ${clone}`)] : [];
    })),
  },
  {
    id: 'PE19', letter: 'M', effect: 'outage', source: `${EXPLAINED}: asymmetrical "opt-in" clusters`,
    title: 'No location allows a resource in an opt-in cluster',
    explanation: 'With symmetric-cluster=false a resource runs only on nodes that a location names, fence devices too. It stays stopped without any failure.',
    remediation: 'Run `pcs constraint location RESOURCE prefers NODE=50` for each node that may run it.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { properties, constraints, resources } = file.document;
      if (lastOption(properties, 'symmetric-cluster')?.value !== 'false' || !isWhole(file)) return [];
      const placed = new Set(constraints.filter(({ kind }) => kind === 'location').flatMap((one) => (one.resources.length === 0 ? [''] : one.resources)));
      // PC58 tells of a cluster without locations. A name that is no resource is a pattern or a tag.
      if (placed.size === 0 || [...placed].some((name) => !file.view(byName).has(name)) || /location \S+ \{/.test(file.text)) return [];
      return resources.filter((one) => !namesOf(one).some((name) => placed.has(name))).map((one) => hit(file, one, `no location names ${one.id}`));
    }),
  },
  {
    id: 'PE20', letter: 'M', effect: 'errors', source: `${EXPLAINED}: scores, infinity handling; pcs(8): the score of prefers is INFINITY by default`,
    title: 'A resource prefers several nodes infinitely',
    explanation: 'INFINITY plus anything is INFINITY: the nodes are equal, and neither stickiness nor a ping decides between them.',
    remediation: 'Give the locations different finite scores, such as 100 and 50.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const pulls = file.document.constraints.filter(({ node, score, resources }) => node !== undefined && score === Infinity && resources.length === 1);
      return [...grouped(pulls, ({ resources: [name = ''] }) => name)].flatMap(([name, [one, ...others]]) => {
        const isCloned = file.view(byName).get(name)?.[0]?.clone !== undefined || PROMOTABLE.test(name) || /clone/i.test(name);
        return one === undefined || isCloned || others.every(({ node }) => node === one.node) ? [] : [hit(file, one, `${name} has INFINITY on ${others.length + 1} nodes`)];
      });
    }),
  },
  {
    id: 'PE21', letter: 'M', effect: 'outage', source: `${EXPLAINED}: scores, -INFINITY`,
    title: 'A resource is banned from the only other node',
    explanation: 'It cannot fail over, and neither can its group or what is colocated with it. `avoids` without a score is such a ban.',
    remediation: 'Remove it with `pcs constraint remove ID`; for a mere preference give the other node a finite score, such as 50.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { nodes, constraints } = file.document;
      const pinned = constraints.filter(({ id, rule, resources: [name = ''] }) => rule?.score === -Infinity && /^#uname (?:string:)?ne \S+$/.test(rule.expression) && !/^(?:cli|drbd-fence)-/.test(id) && file.view(byName).get(name)?.some(({ agent }) => agent.startsWith('stonith:')) !== true && !/fenc|stonith/i.test(name));
      if (pinned.length === 1) return pinned.map((one) => hit(file, one, `${one.id} allows one node only`));
      if (nodes.length !== 2) return [];
      // A fence device is kept from its own node on purpose, and so is a resource that each node has one of.
      const bans = constraints.filter(({ id, node, score, resources: [name = ''] }) => score === -Infinity && !id.startsWith('cli-') && nodes.some((one) => one.name === node) && file.view(byName).get(name)?.every(({ agent }) => !/^stonith:|:remote$/.test(agent)) === true);
      return new Set(bans.map(({ node }) => node)).size > 1 ? [] : bans.map((one) => hit(file, one, `${one.resources.join(' ')} may never ${one.promoted === undefined ? 'run' : 'be promoted'} on ${one.node ?? ''}`));
    }),
  },
  {
    id: 'PE22', letter: 'M', effect: 'outage', source: `${EXPLAINED}: moving resources due to connectivity changes, score-attribute`,
    title: 'The ping counts less than stickiness or a preferred node',
    explanation: 'The rule adds only the value of the attribute to a node. That is not enough to move the resource away from one that is cut off.',
    remediation: 'Ban such nodes: `rule -inf: not_defined pingd or pingd lte 0`. Or raise `multiplier` above all other scores, which must be finite.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { resources, constraints, defaults = [] } = file.document;
      const ping = resources.find(({ agent }) => /:pingd?$/.test(agent));
      if (ping === undefined || !/score-attribute|\brule (?:\$\S+ ){0,2}([\w-]+): defined \1\b/.test(file.text) || constraints.some(({ rule }) => rule?.score === -Infinity)) return [];
      const worth = parameter(ping, 'host_list').trim().split(/\s+/).length * Number(parameter(ping, 'multiplier') || 1);
      const sticky = [...defaults, ...resources.flatMap(({ meta }) => meta)].filter(({ key }) => key === 'resource-stickiness').map(({ value }) => scoreOf(value).score ?? 0);
      const rival = [...sticky, ...constraints.map(({ node, score = 0 }) => (node === undefined ? 0 : score))].find((score) => score >= worth);
      return rival === undefined ? [] : [hit(file, ping, `${ping.id} gives ${worth} at most, against ${rival}`)];
    }),
  },
  {
    id: 'PE23', letter: 'L', effect: 'outage', source: `${EXPLAINED}: moving resources due to connectivity changes`,
    title: 'Nothing watches the network of the floating address',
    explanation: 'IPaddr2 looks whether the address is set, not whether clients reach it. When that network fails and Corosync has another, the address stays.',
    remediation: 'Clone ocf:pacemaker:ping with the router in host_list, and run `pcs constraint location RESOURCE rule score=-INFINITY pingd lt 1 or not_defined pingd`.',
    evaluate: (estate) => eachCluster(estate, (file) => {
      const { resources } = file.document;
      const address = resources.find((one) => /:IPaddr2?$/.test(one.agent) && !/^(?:lo)?$/.test(parameter(one, 'nic')));
      return address === undefined || !isWhole(file) || resources.some(({ agent }) => /:(?:pingd?|ethmonitor|ifspeed)$/.test(agent)) ? [] : [hit(file, address, `no ping and no ethmonitor for ${parameter(address, 'nic')}`)];
    }),
  },
]; // prettier-ignore

export default rules;

/** The constraints of a kind between two names that the text has both. */
function pairs(file: PacemakerFile, kind: PacemakerConstraint['kind']): readonly Pair[] {
  if (SETS.test(file.text)) return [];
  return flatMapped(file.document.constraints, (constraint) => {
    if (constraint.kind !== kind || constraint.resources.length !== 2) return [];
    const [first, second] = constraint.resources.map((name) => file.view(byName).get(name));
    return first === undefined || second === undefined ? [] : [{ constraint, first, second }];
  });
}

function carries(below: readonly PacemakerResource[], above: readonly PacemakerResource[]): boolean {
  return LAYERS.some(([lower, upper]) => has(below, lower) && has(above, upper));
}

function needs(one: readonly PacemakerResource[], other: readonly PacemakerResource[]): boolean {
  // Groups that each have their own address and files only like to be near.
  if (one.length + other.length > 2) return has(other, /:drbd$/) && has(one, /:Filesystem$/);
  return carries(other, one) || (has(other, /:IPaddr2?$/) && has(one, SERVICE));
}

function has(resources: readonly PacemakerResource[], pattern: RegExp): boolean {
  return resources.some(({ agent }) => pattern.test(agent));
}

function ruleFault(score: number, expression: string): string | undefined {
  if (/^(\S+) ne \S+ or \1 ne \S+$/.test(expression)) return 'every node differs from one of the two; write and';
  if (/^(\S+) eq \S+ and \1 eq \S+$/.test(expression)) return 'no node is both; write or';
  if (/^not_defined (\S+) and \1 \S+ \S+$|^(\S+) (?:\w+:)?(?:lte?|eq) \S+ and not_defined \2$/.test(expression))
    return 'an attribute is not both undefined and low; write or';
  if (score < 0 && /^(?:defined ping\w*|ping\w* (?:\w+:)?gte? [01])$/.test(expression))
    return 'it bans the nodes that reach the network';
  return score > 0 && /^not_defined (ping\w*) or \1 (?:\w+:)?lte? [01]$/.test(expression)
    ? 'it prefers the nodes that are cut off; the score lacks its minus'
    : undefined;
}
