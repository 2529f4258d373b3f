// Who leaves which component when a host is removed, and whether the cluster can do without it. Pure.
// Other hosts can leave a component too: OVN's databases run on an odd number of hosts.
import { controlHosts } from '../../model/cluster.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import type { ClusterContext, Component } from '../../model/component.ts';
import type { Departure, DepartureTask } from '../../model/departure.ts';
import { HastackError } from '../../model/error.ts';
import type { MemberGroup, Objection } from '../../model/member-group.ts';

type Placed = readonly { readonly component: Component; readonly hosts: readonly Host[] }[];

export interface Shrinking {
  readonly host: string;
  readonly isOff: boolean;
  /** Of the cluster that has the host. */
  readonly ctx: ClusterContext;
  readonly before: Placed;
  readonly after: Placed;
  readonly cluster: Cluster;
}

export interface Leaver {
  readonly component: string;
  readonly host: string;
  readonly staying: readonly string[];
  readonly quorums: readonly MemberGroup[];
  readonly tasks: readonly DepartureTask[];
  readonly warning: string | undefined;
}

/** The fewest that keep a majority after a failure. */
const LEAST_MEMBERS = 3;

/** In the order in which they leave, the reverse of their deployment. Throws `refused` with every objection. */
export function leaversOf(shrinking: Shrinking): readonly Leaver[] {
  const { ctx, before, after, cluster } = shrinking;
  const objections: Objection[] = [];
  const leavers = before.toReversed().flatMap(({ component, hosts }) => {
    const later = after.find((each) => each.component.id === component.id)?.hosts.map(({ name }) => name) ?? [];
    const names = hosts.map(({ name }) => name);
    const mayHaveData = component.leavesData === true ? [shrinking.host] : [];
    const leaving = [...new Set([...names, ...mayHaveData])].filter((name) => !later.includes(name));
    if (leaving.length === 0) return [];
    const groups = component.steps.flatMap((step) => (step.on === 'members' ? [step.group(ctx)] : []));
    const quorums = groups.filter(({ kind }) => kind === 'quorum');
    const kept = names.filter((name) => later.includes(name));
    // An agent of a service, such as Pacemaker's on a compute host, is needed only for its own host.
    const isAgent = component.service !== undefined && groups.length === 0;
    const [first, ...more] = kept.length === 0 && isAgent ? controlHosts(cluster) : kept;
    if (first === undefined) {
      objections.push(onlyOne(component, shrinking.host));
      return [];
    }
    const staying = [first, ...more] as const;
    objections.push(...objectionsTo(component, { quorums, members: later.length }));
    return leaving.map((host): Leaver => {
      const isOff = shrinking.isOff && host === shrinking.host;
      const departure: Departure = component.departure?.(ctx, { host, isOff, staying, after: cluster }) ?? {
        tasks: [],
      };
      if (departure.objection !== undefined) objections.push(departure.objection);
      return { component: component.id, host, staying, quorums, tasks: departure.tasks, warning: departure.warning };
    });
  });
  if (objections.length === 0) return leavers;
  throw new HastackError({
    code: 'refused',
    message: [`${shrinking.host} cannot be removed:`, ...new Set(objections.map(({ reason }) => `  ${reason}`))].join(
      '\n',
    ),
    hint: `nothing was changed; ${[...new Set(objections.map(({ hint }) => hint))].join('; ')}`,
  });
}

function onlyOne({ title }: Component, host: string): Objection {
  return {
    reason: `without ${host}, no host that has ${title} would keep it`,
    hint: 'deploy that on another host first, or delete its service from the spec',
  };
}

function objectionsTo(
  { title, holdsData }: Component,
  { quorums, members }: { readonly quorums: readonly MemberGroup[]; readonly members: number },
): readonly Objection[] {
  if (holdsData === true)
    return [{ reason: `it has one of the two disks of ${title}`, hint: '`hastack host replace` swaps such a server' }];
  if (quorums.length === 0 || members >= LEAST_MEMBERS) return [];
  return [
    {
      reason: `${title} would have ${members} of the ${LEAST_MEMBERS} members that a quorum needs to survive a failure`,
      hint: 'add another host first',
    },
  ];
}
