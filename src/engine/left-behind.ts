// Data of a quorum on hosts that the spec does not give to it. Where the roles of hosts changed, a group could look as if
// it never ran, and be formed anew beside the one that users write to. So before any first formation the other hosts are
// read too. Hosts that cannot be reached say nothing.
import type { MemberGroup } from '../model/member-group.ts';
import type { Connections } from './context.ts';
import { memberGroups } from './desired.ts';
import type { DesiredState } from './desired.ts';
import { onHosts } from './parallel.ts';
import { readMembers, sessionOf } from './read.ts';
import type { ReadContext } from './read.ts';
import type { ClusterReadings, MemberReading } from './readings.ts';

/** By group: `ctl1 (Synced, size 3)`. */
export type LeftBehind = ReadonlyMap<string, readonly string[]>;

export async function readLeftBehind(
  context: ReadContext,
  desired: DesiredState,
  given: { readonly connections: Connections; readonly members: ClusterReadings['members'] },
): Promise<LeftBehind> {
  const { connections, members } = given;
  const groups = memberGroups(desired).filter((group) => looksNew(group, members));
  const found = new Map<string, string[]>();
  const outsideOf = (host: string): readonly MemberGroup[] =>
    groups.filter((group) => !group.hosts.includes(host) && couldHold(group, host));
  const hosts = [...connections.sessions.keys()].filter((host) => outsideOf(host).length > 0);
  const outcome = await onHosts(context, hosts, (host) =>
    readMembers(context, sessionOf(connections, host), outsideOf(host)),
  );
  for (const [host, readings] of outcome.done) {
    for (const [group, reading] of readings) {
      if (!reading.read || !holdsData(reading)) continue;
      found.set(group, [...(found.get(group) ?? []), `${host} (${reading.state.detail})`]);
    }
  }
  return found;
}

/** A host without the addresses that members have was none. */
function couldHold(group: MemberGroup, host: string): boolean {
  try {
    group.read(host);
    return true;
  } catch {
    return false;
  }
}

function looksNew({ id, kind, hosts }: MemberGroup, members: ClusterReadings['members']): boolean {
  const readings = hosts.map((host) => members.get(id)?.get(host));
  return kind === 'quorum' && readings.every((reading) => reading?.read === true && !holdsData(reading));
}

/** An interrupted first formation has written nothing yet. */
function holdsData(reading: Extract<MemberReading, { readonly read: true }>): boolean {
  const { trace, running, heir, objection } = reading.state;
  return (trace && !reading.forming) || running || heir !== undefined || objection !== undefined;
}
