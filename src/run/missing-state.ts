// A machine without the cluster's secrets and CA: are they on the hosts? Every control host keeps an encrypted copy of the
// operator's state (state-copy.ts). Making new secrets beside it would give the cluster passwords that its services do
// not have. So only a first apply of the whole cluster begins a state, and only when all control hosts were asked.
import { checkReachable } from '../engine/connect.ts';
import { onHosts } from '../engine/parallel.ts';
import { controlHosts } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import type { Session } from '../remote/transport.ts';
import type { RunInput } from './run.ts';
import { lookAtCopy } from './state-copy.ts';
import { transportTo } from './transport.ts';

export interface StateElsewhere {
  readonly host: string;
  /** When the copy was made, ISO 8601. */
  readonly time: string;
}

/** The newest whole copy on these hosts; undefined when none of them has one. */
export async function stateElsewhere(
  cluster: string,
  sessions: ReadonlyMap<string, Session>,
): Promise<StateElsewhere | undefined> {
  const { done } = await onHosts({}, [...sessions.keys()], async (host) => {
    const session = sessions.get(host);
    return session === undefined ? undefined : lookAtCopy(session, cluster);
  });
  const copies = [...done].flatMap(([host, copy]) => (copy?.whole === true ? [{ host, time: copy.time }] : []));
  return copies.toSorted((a, b) => (a.time < b.time ? 1 : -1))[0];
}

export function stateIsElsewhere({ host, time }: StateElsewhere, cluster: string): HastackError {
  return new HastackError({
    code: 'refused',
    message: `the state of ${cluster} (its secrets and CA) is not on this machine; ${host} has a copy of ${time}`,
    hint:
      'Fetch it, then run this again: hastack state pull --identity FILE, with the age identity of one of its recipients ' +
      '(identity.txt of whoever deployed it).',
  });
}

/** Throws unless this run may make the secrets and the CA. `begins`: it deploys the whole cluster. */
export async function mayBeginState(input: RunInput, begins: boolean): Promise<void> {
  const { cluster, clock, emit, signal } = input;
  const context = { transport: transportTo(input), clock, emit, ...(signal === undefined ? {} : { signal }) };
  const connections = await checkReachable(context, controlHosts(cluster));
  try {
    const found = await stateElsewhere(cluster.name, connections.sessions);
    if (found !== undefined) throw stateIsElsewhere(found, cluster.name);
    if (!begins) throw neverDeployed(cluster.name);
    const [away] = connections.unreachable;
    if (away !== undefined) throw notAllAsked(...away);
  } finally {
    await connections.close();
  }
}

function neverDeployed(cluster: string): HastackError {
  return new HastackError({
    code: 'refused',
    message: `there is no state of ${cluster}, neither on this machine nor on its control hosts: it was not deployed yet`,
    hint: 'Deploy the whole cluster first: hastack apply. Was it deployed before? Then bring its state back from a backup: hastack restore --only state --from DIR',
  });
}

function notAllAsked(host: string, { message, hint }: HastackError): HastackError {
  return new HastackError({
    code: 'unreachable',
    host,
    message: `a first apply needs every control host, because one of them may have the state of this cluster: ${message}`,
    hint,
  });
}
