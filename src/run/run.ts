// A run that changes a cluster, or uses it: with a journal, the cluster's secrets, its desired state and the way to its
// hosts. Whoever only looks opens an Observation instead (observation.ts), which can write neither here nor there.
import { COMPONENTS } from '../components/registry.gen.ts';
import type { EngineContext } from '../engine/context.ts';
import type { DesiredState } from '../engine/desired.ts';
import type { Clock, RandomBytes } from '../model/clock.ts';
import type { WantedObject } from '../model/cloud-objects.ts';
import type { CourseNames } from '../model/usage.ts';
import type { Cluster, SshOptions } from '../model/cluster.ts';
import type { Position } from '../model/error.ts';
import type { Emit } from '../model/event.ts';
import type { Transport } from '../remote/transport.ts';
import { resourceKinds } from '../resources/registry.ts';
import { openKeptSecrets } from '../store/secrets.ts';
import type { Secrets } from '../store/secrets.ts';
import { hasSecrets, openStateDirectory } from '../store/state-directory.ts';
import type { StateDirectory } from '../store/state-directory.ts';
import type { ContextInput } from './context.ts';
import { clusterComponents, desiredOf } from './desired.ts';
import { NO_RENEWAL, WHAT_IS_DUE, ensureIdentity, hasIdentity, identityWish } from './identity/identity.ts';
import type { Renewals, UserCertificate } from './identity/identity.ts';
import { journalOf } from './run-journal.ts';
import type { RunOutcome } from './run-journal.ts';
import { mayBeginState } from './missing-state.ts';
import { fetchState } from './sync/fetch.ts';
import type { SpecUse, Synced } from './sync/fetch.ts';
import { transportTo } from './transport.ts';

export interface RunInput {
  /** With the twin profile laid over it when twins are acted upon. */
  readonly cluster: Cluster;
  /** `.hastack/<name>`, or `.hastack/<name>/lab` for twins. */
  readonly stateRoot: string;
  /** `apply`; for the lock and the journal. */
  readonly command: string;
  /** What was typed after `hastack`; for the journal. */
  readonly typed?: string;
  /** Who wants it, where that is not whose process it is: somebody in the console. */
  readonly user?: string;
  readonly clock: Clock;
  readonly random: RandomBytes;
  readonly emit: Emit;
  readonly signal?: AbortSignal;
  /** ssh options and host keys of twins; absent: those of the spec and of the state directory. */
  readonly access?: {
    readonly ssh: SshOptions;
    readonly knownHosts: string;
    /** Twins share the CPUs of one machine: so many have their health checked at a time. */
    readonly hostsAtOnce?: number;
    /** Log-in of the boards and, where they have no certificate of a known CA, the only one to accept. */
    readonly bmc?: { readonly password: string; readonly fingerprint256?: string };
  };
  /** Another way to the hosts than a new ssh connection to each: one that is shared and kept, or hosts in memory. */
  readonly transport?: Transport;
  /** The spec as it was written, for the copy of the operator's state. */
  readonly specText?: string;
  /** Its `cloud.files` and rosters, for the same copy. */
  readonly specFiles?: ReadonlyMap<string, Uint8Array>;
  /** Go on even if that undoes changes which other operators have applied. */
  readonly overwriteChanges?: boolean;
  /** What the cloud shall hold for its users; absent: the spec does not speak of it. */
  readonly cloud?: readonly WantedObject[];
  /** For usage reports; courses that have ended are among them. */
  readonly courseNames?: CourseNames;
  /** `cloud.graceDays` of the spec. */
  readonly graceDays?: number;
  /** Where something stands in the spec. */
  readonly positionOf?: (path: readonly (string | number)[]) => Position;
  /** Only these hosts are changed or shown; absent: all. */
  readonly limit?: readonly string[];
  /** The user's own certificate for the public VIP, as PEM. */
  readonly publicCertificate?: UserCertificate;
  /** Keys of the users of an existing Ceph, by their names. */
  readonly cephKeys?: ReadonlyMap<string, string>;
  /** With which Alertmanager logs in to the mail server. */
  readonly mailPassword?: string;
  /** With which Keystone binds to the directory. */
  readonly ldapPassword?: string;
  /** The client secret of single sign-on. */
  readonly oidcSecret?: string;
  /** The files that `backups` names, by the names of their secrets. */
  readonly backupSecrets?: ReadonlyMap<string, string>;
  /** The same for Cinder's SAN backends. */
  readonly sanSecrets?: ReadonlyMap<string, string>;
}

export interface Run {
  readonly id: string;
  readonly input: RunInput;
  readonly state: StateDirectory;
  readonly keeper: Secrets;
  readonly synced: Synced;
  readonly engine: EngineContext;
  /** What components were given; for health checks and predictions. */
  readonly context: ContextInput;
  readonly desired: DesiredState;
  readonly started: number;
}

export interface RunOptions<T> {
  /**
   * It deploys the whole cluster, so it makes the secrets and the CA when there are none, here or on the hosts, and renews
   * what is due.
   */
  readonly begins?: boolean;
  /** Decides whether changes by other operators stop it; `reads` unless given. */
  readonly spec?: SpecUse;
  /** For the journal, where the run does not say itself how it ended; absent: well, without changes. */
  readonly outcome?: (result: T) => RunOutcome;
}

/** Opens the run, calls `act` and closes the journal whatever happens. */
export async function withRun<T>(
  input: RunInput,
  act: (run: Run) => Promise<T>,
  { begins = false, spec = 'reads', outcome = () => ({ ok: true, changed: 0 }) }: RunOptions<T> = {},
): Promise<T> {
  const state = openStateDirectory(input.stateRoot);
  const journal = journalOf(input, state.runs);
  try {
    const run = await openRun({ ...input, emit: journal.emit }, { state, id: journal.id, begins, spec });
    const result = await act(run);
    journal.ended(outcome(result));
    return result;
  } catch (error) {
    journal.failed(error);
    throw error;
  } finally {
    journal.close();
  }
}

interface Opening {
  readonly state: StateDirectory;
  readonly id: string;
  readonly begins: boolean;
  readonly spec: SpecUse;
}

async function openRun(input: RunInput, { state, id, begins, spec }: Opening): Promise<Run> {
  const { clock, random, emit, signal } = input;
  const keeper = await secretsOf(input, state, begins);
  const synced = await fetchState(input, keeper, spec);
  const identified = await identify(input, keeper, begins ? WHAT_IS_DUE : NO_RENEWAL);
  const transport = transportTo(input);
  return {
    id,
    input,
    state,
    keeper,
    synced,
    engine: { transport, kinds: resourceKinds, clock, random, emit, ...(signal === undefined ? {} : { signal }) },
    ...identified,
    started: clock.monotonic(),
  };
}

/** The same run with these made anew: kept here, and laid on the hosts by whoever applies what it returns. */
export async function renewIdentity(run: Run, renew: Renewals): Promise<Run> {
  return { ...run, ...(await identify(run.input, run.keeper, renew)) };
}

async function identify(input: RunInput, keeper: Secrets, renew: Renewals): Promise<Pick<Run, 'context' | 'desired'>> {
  const { cluster, limit } = input;
  const deployed = clusterComponents(cluster, COMPONENTS);
  const wish = identityWish(input, deployed, renew);
  const identity = await ensureIdentity({ ...wish, keeper });
  return { context: { cluster, deployed, identity }, desired: desiredOf(wish, identity, limit) };
}

/** No secret is made before it is known that the hosts have no state of this cluster. */
async function secretsOf(input: RunInput, state: StateDirectory, begins: boolean): Promise<Secrets> {
  const { secrets, identity } = state;
  const open = async () =>
    openKeptSecrets({ secrets, identity, recipients: input.cluster.recipients, random: input.random });
  const there = hasSecrets(state) ? await open() : undefined;
  if (there === undefined || !hasIdentity(there)) await mayBeginState(input, begins);
  return there ?? open();
}
