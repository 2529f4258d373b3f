// Asks the control hosts for the newest copy of the state, and decrypts it. Changes nothing, here or there.
// Hosts that do not answer are part of the result, and so is a copy that this identity cannot read.
import { interrupted } from '../../engine/connect.ts';
import { onHosts } from '../../engine/parallel.ts';
import type { HostOutcomes } from '../../engine/parallel.ts';
import { controlHosts } from '../../model/cluster.ts';
import { HastackError } from '../../model/error.ts';
import type { Session } from '../../remote/transport.ts';
import { secretsIn } from '../../store/secrets.ts';
import { openSealedState } from '../../store/state-bundle.ts';
import type { StateBundle } from '../../store/state-bundle.ts';
import type { RunInput } from '../run.ts';
import { idOf, lookAtCopies, newestCopy, readCopy } from '../state-copy.ts';
import type { KeptCopy } from '../state-copy.ts';
import { transportTo } from '../transport.ts';

export interface OpenCopy {
  readonly bundle: StateBundle;
  readonly secrets: ReadonlyMap<string, string>;
  readonly recipients: readonly string[];
}

export interface NewestState {
  readonly host: string;
  readonly copy: KeptCopy;
  /** Or why it cannot be read. */
  readonly content: OpenCopy | HastackError;
}

export interface Asked {
  /** Undefined: no host that answers has a copy. */
  readonly newest: NewestState | undefined;
  /** Of each host that answers. */
  readonly copies: readonly KeptCopy[];
  readonly failed: ReadonlyMap<string, HastackError>;
}

/** Over connections of its own. `identity`: the text of an age identity file. */
export async function askControllers(input: RunInput, identity: string): Promise<Asked> {
  return withControllers(input, async ({ done, failed }) => {
    const asked = await askSessions(input, done, identity);
    return { ...asked, failed: new Map([...failed, ...asked.failed]) };
  });
}

/** Emits no events, and does not fail if none answers. */
export async function withControllers<T>(
  input: RunInput,
  act: (controllers: HostOutcomes<Session>) => Promise<T>,
): Promise<T> {
  const transport = transportTo(input);
  const { done, failed } = await onHosts({}, controlHosts(input.cluster), async (host) =>
    transport.connect(host, input.signal),
  );
  try {
    if (input.signal?.aborted === true) throw interrupted();
    return await act({ done, failed });
  } finally {
    await Promise.all([...done.values()].map(async (session) => session.close()));
  }
}

export async function askSessions(
  { cluster, signal }: RunInput,
  sessions: ReadonlyMap<string, Session>,
  identity: string,
): Promise<Asked> {
  const controllers = controlHosts(cluster).flatMap((host) => sessions.get(host) ?? []);
  const { done, failed } = await lookAtCopies(controllers, cluster.name, signal);
  const copies = [...done.values()];
  const copy = newestCopy(copies);
  const session = controllers.find(({ host }) => done.get(host) === copy);
  if (copy === undefined || session === undefined) return { newest: undefined, copies, failed };
  const text = await readCopy(session, cluster.name, signal);
  const content = await open(text, identity, cluster.name).catch((error: unknown) => {
    if (error instanceof HastackError) return error;
    throw error;
  });
  const read = content instanceof HastackError ? undefined : content.bundle.history?.revisions.at(-1);
  // Another run wrote between the two reads.
  if (read !== undefined && read.id !== idOf(copy)) throw changedMeanwhile(read);
  return { newest: { host: session.host, copy, content }, copies, failed };
}

async function open(text: string, identity: string, cluster: string): Promise<OpenCopy> {
  const bundle = await openSealedState(text, identity, cluster);
  return { bundle, ...(await secretsIn(bundle.secrets, identity)) };
}

export function changedMeanwhile(revision: Parameters<typeof describeRevision>[0]): HastackError {
  return new HastackError({
    code: 'refused',
    message: `the cluster's state was changed while this command ran: ${describeRevision(revision)}`,
    hint: 'Run the same command again: it fetches the new state first.',
  });
}

/** `serial 12, anna@desk (apply), 2027-01-05 06:41 UTC` */
export function describeRevision(revision: {
  readonly time: string;
  readonly serial?: number | undefined;
  readonly by?: string | undefined;
  readonly command?: string | undefined;
}): string {
  const { serial, by = 'somebody with hastack 0.2.0 or older', command, time } = revision;
  const who = command === undefined ? by : `${by} (${command})`;
  return `${serial === undefined ? '' : `serial ${serial}, `}${who}, ${time.slice(0, 16).replace('T', ' ')} UTC`;
}
