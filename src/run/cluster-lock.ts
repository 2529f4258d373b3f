// The lock of the cluster for a run, so that no other one changes it meanwhile, nor a cluster manager. With `withClusterLock` the engine that is
// handed on stops when the lock is lost.
import type { Connections, EngineContext } from '../engine/context.ts';
import { takeLock } from '../engine/lock.ts';
import type { ClusterLock } from '../engine/lock.ts';
import type { Script } from '../model/resource.ts';
import { currentOwner, isOwnerGone } from '../store/lock-owner.ts';
import { managerOf } from './managed-units.ts';
import type { Managing } from './managed-units.ts';
import type { Run } from './run.ts';
import { requireUnchanged } from './sync/fetch.ts';

export interface LockWish {
  /** Hosts that do not count for the majority: given up. */
  readonly without?: readonly string[];
  readonly breakLock?: boolean;
  /** A cluster manager goes on starting services: the run does not touch them one by one. */
  readonly managerStays?: boolean;
  /** The run fails hosts on purpose: the lock outlasts that. */
  readonly failsHosts?: boolean;
  /** The run holds it already, and goes on holding it. */
  readonly held?: boolean;
}

export interface RunLock extends ClusterLock {
  /** A cluster manager starts services again, while the lock is kept. */
  readonly managerReturns?: () => Promise<void>;
}

export async function lockCluster(
  run: Run,
  { sessions }: Pick<Connections, 'sessions'>,
  { without = [], breakLock = false, managerStays = false, failsHosts = false, held = false }: LockWish = {},
): Promise<RunLock> {
  const { engine, desired, input } = run;
  const lock = held
    ? HELD
    : await takeLock({
        clock: engine.clock,
        random: engine.random,
        emit: engine.emit,
        owner: currentOwner(input.command, input.user),
        isGone: isOwnerGone,
        hosts: desired.lockHosts.filter((host) => !without.includes(host)),
        sessions,
        breakLock,
        failsHosts,
      });
  try {
    // Repairs and maintenance deploy nothing, and go on between a colleague's applies.
    if (!held && run.synced.use !== 'reads') await requireUnchanged(run, sessions);
  } catch (error) {
    await lock.release();
    throw error;
  }
  const managing = managerStays ? undefined : managerOf(run.context.deployed);
  if (managing === undefined) return lock;
  const release = await keepAway(engine, sessions, managing);
  return {
    ...lock,
    managerReturns: release,
    release: async () => {
      await release();
      await lock.release();
    },
  };
}

const HELD: ClusterLock = { lost: new AbortController().signal, release: () => Promise.resolve() };

/** The manager comes back by itself after this time, should we be killed. */
const AWAY_SECONDS = 300;

/** Until it is called, the cluster manager lets us stop and start services. Any of its hosts can tell it. */
async function keepAway(
  { clock }: EngineContext,
  sessions: Connections['sessions'],
  { manager, hosts }: Managing,
): Promise<() => Promise<void>> {
  const tell = async (script: Script): Promise<void> => {
    // A host that is gone is told by whoever works on it. Any other one has told the cluster.
    await Promise.all(
      hosts.map(async (host) =>
        sessions
          .get(host)
          ?.run(script)
          .catch(() => undefined),
      ),
    );
  };
  const over = new AbortController();
  const keep = async (): Promise<void> => {
    for (;;) {
      await clock.sleep((AWAY_SECONDS * 1000) / 3, over.signal).catch(() => undefined);
      if (over.signal.aborted) return;
      await tell(manager.leaveAlone(AWAY_SECONDS));
    }
  };
  await tell(manager.leaveAlone(AWAY_SECONDS));
  const keeping = keep();
  return async () => {
    over.abort();
    await keeping;
    await tell(manager.watchAgain);
  };
}

export async function withClusterLock<T>(
  run: Run,
  { sessions, ...wish }: Pick<Connections, 'sessions'> & LockWish,
  act: (engine: EngineContext) => Promise<T>,
): Promise<T> {
  const { engine } = run;
  const lock = await lockCluster(run, { sessions }, wish);
  try {
    const signal = engine.signal === undefined ? lock.lost : AbortSignal.any([engine.signal, lock.lost]);
    return await act({ ...engine, signal });
  } finally {
    await lock.release();
  }
}
