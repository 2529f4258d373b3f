// Groups that stay on the hosts that they were made for, such as a mirror between two disks. A spec that names others is refused
// before anything is changed. Every host is asked, for the spec may name none that knows. Those that cannot be reached say nothing.
import type { MemberGroup, Objection } from '../model/member-group.ts';
import type { Connections } from './context.ts';
import { memberGroups } from './desired.ts';
import type { DesiredState } from './desired.ts';
import { onHosts } from './parallel.ts';
import { sessionOf } from './read.ts';
import type { ReadContext } from './read.ts';

/** By group. */
export type Misplaced = ReadonlyMap<string, Objection>;

export async function readMisplaced(
  context: ReadContext,
  desired: DesiredState,
  connections: Connections,
): Promise<Misplaced> {
  const judged = await Promise.all(
    memberGroups(desired).map(async (group) => [group.id, await objectionTo(context, group, connections)] as const),
  );
  return new Map(judged.flatMap(([id, objection]) => (objection === undefined ? [] : [[id, objection] as const])));
}

async function objectionTo(
  context: ReadContext,
  { hosts, madeFor }: MemberGroup,
  connections: Connections,
): Promise<Objection | undefined> {
  if (madeFor === undefined) return undefined;
  const { done } = await onHosts(context, [...connections.sessions.keys()], async (host) => {
    const { stdout } = await sessionOf(connections, host).run(madeFor.read, context.signal);
    return stdout.split('\n').filter((line) => line !== '');
  });
  const others = [...done.values()].find((named) => named.some((host) => !hosts.includes(host)));
  return others === undefined ? undefined : madeFor.objection(others);
}
