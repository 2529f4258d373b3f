// `hastack state pull`: brings the operator's state from the control hosts into the state directory.
//   ask all control hosts → take the newest whole copy → decrypt → fill an empty directory, or merge into an existing one
// One reachable control host is enough. Nothing is changed on the hosts, nor in the operator's own spec.
import { HastackError } from '../../model/error.ts';
import type { RunInput } from '../../run/run.ts';
import { compare, keepFetched, specFileOf } from '../../run/sync/compare.ts';
import { askControllers } from '../../run/sync/newest-state.ts';
import type { OpenCopy } from '../../run/sync/newest-state.ts';
import { fetchEvents, unseenError } from '../../run/sync/report.ts';
import { openSecrets, recipientOf, secretsIfThere, valuesOf } from '../../store/secrets.ts';
import { keepIdentity, restoreState, setAside, writeSpecCopy } from '../../store/state-bundle.ts';
import { openStateDirectory } from '../../store/state-directory.ts';
import type { StateDirectory } from '../../store/state-directory.ts';

export interface PulledState {
  readonly host: string;
  /** When the copy was made. */
  readonly time: string;
  readonly serial: number;
  /** `user@machine`; absent in a copy of 0.2.0 or older. */
  readonly by?: string;
  /** Files that were written. */
  readonly files: readonly string[];
  /** Control hosts that could not be asked. */
  readonly unreachable: readonly string[];
  /** What was fetched or set aside, and the applied changes that the spec lacks. */
  readonly notes: readonly string[];
}

/** `identity`: the text of an age identity file of one of the recipients. */
export async function statePullFlow(input: RunInput, identity: string): Promise<PulledState> {
  const state = openStateDirectory(input.stateRoot);
  const { newest, copies, failed } = await askControllers(input, identity);
  if (newest === undefined) throw noCopy(input.cluster.name, copies.length, [...failed.values()][0]);
  const { host, copy, content } = newest;
  if (content instanceof HastackError) throw content;
  const opened = await openLocal(input, state, { content, identity });
  const keeper = await openSecrets({ ...state, recipients: content.recipients, random: input.random });
  const comparison = compare(input, { copy, content, mine: valuesOf(keeper) });
  const events = fetchEvents(comparison, keepFetched(input, keeper, comparison));
  const files = new Set([
    ...opened.files,
    ...(comparison.fetched.size > 0 ? [state.secrets] : []),
    ...writeSpecCopy(state, content.bundle, specFileOf(input, '')),
  ]);
  const notes = [
    ...opened.notes,
    ...events.flatMap((event) => ('message' in event ? [event.message] : [])),
    unseenError(input, comparison)?.message.replaceAll('\n', '\n  '),
  ].filter((note) => note !== undefined);
  const { serial, by } = comparison.revision;
  const about = { host, time: copy.time, serial, ...(by === undefined ? {} : { by }) };
  return { ...about, files: [...files], unreachable: [...failed.keys()], notes };
}

/** Leaves secrets in the directory that `identity` opens: those that are there, or else the copy's. */
async function openLocal(
  { random, clock }: RunInput,
  state: StateDirectory,
  { content, identity }: { readonly content: OpenCopy; readonly identity: string },
): Promise<Pick<PulledState, 'files' | 'notes'>> {
  const recipients = [...content.recipients, await recipientOf(identity)];
  const options = { ...state, recipients, random };
  if (await isReadable(options)) {
    // Encrypts them for the new identity while the old one is still in use.
    await openSecrets(options);
    return { files: keepIdentity(state.identity, identity), notes: [] };
  }
  // A fresh clone has secrets.yaml, but no identity that opens it.
  const files = keepIdentity(state.identity, identity);
  if (await isReadable(options)) return { files, notes: [] };
  const aside = setAside(state.secrets, clock.now(), 'move');
  return {
    files: [...files, ...restoreState(state, content.bundle, identity)],
    notes: aside === undefined ? [] : [`${state.secrets} could not be read; it is kept as ${aside}`],
  };
}

async function isReadable(options: Parameters<typeof secretsIfThere>[0]): Promise<boolean> {
  try {
    const secrets = await secretsIfThere(options);
    return secrets !== undefined && valuesOf(secrets).size > 0;
  } catch (error) {
    if (error instanceof HastackError) return false;
    throw error;
  }
}

function noCopy(cluster: string, asked: number, first: HastackError | undefined): HastackError {
  if (asked === 0 && first !== undefined) return first;
  return new HastackError({
    code: 'environment',
    message: `no control host that answers has a copy of the state of ${cluster}`,
    hint: 'Copies are left by `hastack apply`. Is this the right spec? Otherwise bring the state back from a backup.',
  });
}
