// One live migration, followed by Nova's record until it has ended, however long that takes: Nova aborts it by itself after
// live_migration_completion_timeout. A migration or another task that is already under way is waited for first.
// Manual: https://docs.openstack.org/nova/2025.1/admin/live-migration-usage.html
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import type { Probed } from '../../lib/poll.ts';
import { HastackError } from '../../model/error.ts';
import { isStatus } from '../../openstack/api-error.ts';
import { liveMigrate, readInstance } from '../../openstack/instances.ts';
import type { CloudInstance } from '../../openstack/instances.ts';
import { hasEnded, lastLiveMigration } from '../../openstack/migrations.ts';
import type { Migration } from '../../openstack/migrations.ts';
import { preferredTargets } from './cpu-targets.ts';
import { groupTargets } from './group-targets.ts';
import { isBusy, mustLeave, obstacleOf, pinReason } from './instance-states.ts';
import { POLL_MS } from './moves.ts';
import type { CloudDesk } from './moves.ts';

/** Without any progress. Longer than Nova's long_rpc_timeout of 30 minutes, which limits the preparation. */
const STALLED_MS = 35 * 60_000;
/** Nova's scheduler_instance_sync_interval of 120 s, and a margin. */
const SCHEDULER_SYNC_MS = 140_000;
/** Each rejected request adds an error to the instance's events, so there are few. */
const SCHEDULER_RETRY_MS = 35_000;
/** A group member has every host as a target, and a migration that does not converge slows its guest for a long time. */
const MOST_STARTED = 2;

interface Route {
  readonly host: string;
  /** Null: any host. */
  readonly to: string | null;
}

interface Attempt {
  /** Why it is still on its host. */
  readonly reason?: string;
  /** The scheduler rejected a host where it may still count a member of the same group. */
  readonly mayBeStale?: boolean;
}

interface Settled {
  /** Absent: it was deleted. */
  readonly instance?: CloudInstance;
  readonly migration?: Migration | undefined;
}

/**
 * Undefined when the instance no longer runs on the host, else why it does. Rejects when no other migration should be
 * started: this one has stalled, or has left the instance in ERROR.
 */
export async function moveAway(desk: CloudDesk, host: string, moving: CloudInstance): Promise<string | undefined> {
  return moveInstance(desk, moving, { host, to: null });
}

/** Until Nova has ended its task, such as the migration of a run that was killed. */
export async function awaitIdle(desk: CloudDesk, instance: CloudInstance): Promise<void> {
  await settled(desk, instance);
}

/** The same, also to a named host, which Nova's scheduler checks. */
export async function moveInstance(desk: CloudDesk, moving: CloudInstance, route: Route): Promise<string | undefined> {
  const synced = desk.clock.monotonic() + SCHEDULER_SYNC_MS;
  for (;;) {
    const isLast = desk.clock.monotonic() >= synced;
    // oxlint-disable-next-line no-await-in-loop
    const { reason, mayBeStale } = await attempt(desk, moving, route);
    if (reason === undefined || !mayBeStale || isLast) return reason;
    // oxlint-disable-next-line no-await-in-loop
    await desk.clock.sleep(SCHEDULER_RETRY_MS, desk.signal);
  }
}

async function attempt(desk: CloudDesk, moving: CloudInstance, { host, to }: Route): Promise<Attempt> {
  // First, since it also waits for an API that is failing over.
  if (!mustMove(await settled(desk, moving), host)) return {};
  const apart = await groupTargets(desk, host, moving).catch(messageOf);
  if (typeof apart === 'string') return { reason: `its server group could not be read: ${apart}` };
  // The API may be failing over; the scheduler's choice needs no list of hosts.
  const preferred = to === null ? await preferredTargets(desk, host, moving.memoryMiB).catch(() => []) : [];
  const targets = [...new Set([...preferred, ...(to === null ? (apart?.hosts ?? [null]) : [to])])].filter(
    (name) => apart === undefined || apart.hosts.some((each) => each === name),
  );
  let reason = `${to ?? 'every other available host'} lacks the memory or has a member of its anti-affinity group ${apart?.group}`;
  let mayBeStale = false;
  let started = 0;
  for (const target of targets) {
    // oxlint-disable-next-line no-await-in-loop
    const ended = await migrate(desk, moving, { host, to: target });
    if (ended.reason === undefined) return {};
    ({ reason } = ended);
    mayBeStale ||= ended.hadNoHost === true && apart?.vacated.some((each) => each === target) === true;
    if (ended.hadNoHost !== true) started += 1;
    if (apart !== undefined && started >= MOST_STARTED) break;
  }
  return { reason, mayBeStale };
}

function mustMove({ instance }: Settled, host: string): boolean {
  return instance?.host === host && mustLeave(instance);
}

/** `hadNoHost`: the scheduler accepted none. */
async function migrate(
  desk: CloudDesk,
  moving: CloudInstance,
  { host, to }: Route,
): Promise<{ readonly reason?: string; readonly hadNoHost?: boolean }> {
  const before = await settled(desk, moving);
  if (!mustMove(before, host)) return {};
  const obstacle = before.instance && (obstacleOf(before.instance) ?? pinReason(before.instance));
  if (obstacle !== undefined) return { reason: obstacle };
  // A request whose answer was lost may have started the migration all the same.
  const rejection = await desk
    .loggedIn(async (session) => liveMigrate(session, moving.id, to))
    .then(() => undefined, messageOf);
  const { instance, migration } = await settled(desk, moving, before);
  const events = `openstack server event list ${moving.id}`;
  if (instance?.status === 'ERROR') {
    const message = `the live migration of ${moving.name} left it in ERROR`;
    throw new HastackError({ code: 'apply-failed', host, message, hint: `find the cause with \`${events}\`` });
  }
  if (instance?.host !== host) return {};
  const outcome =
    migration?.uuid === before.migration?.uuid ? 'did not start' : `ended with status ${migration?.status}`;
  return {
    reason: rejection ?? `its live migration ${outcome} (${events})`,
    hadNoHost: migration?.dest_compute === null,
  };
}

/** `before`: the state before our own request. An older record that Nova never closed is not waited for. */
async function settled(desk: CloudDesk, { id, name }: CloudInstance, before?: Settled): Promise<Settled> {
  let lastProgress = '';
  let wasMigrating = false;
  const probe = async (signal: AbortSignal): Promise<Probed<Settled>> => {
    const migration = await desk.loggedIn(async (session) => lastLiveMigration(session, id, signal));
    const instance = await desk.loggedIn(async (session) => readInstance(session, id, signal));
    wasMigrating ||= instance.task === 'migrating';
    const isCurrent = before === undefined ? wasMigrating : migration?.uuid !== before.migration?.uuid;
    const isRunning = isCurrent && migration !== undefined && !hasEnded(migration);
    if (!isRunning && !isBusy(instance)) return ready({ instance, migration });
    const progress = isRunning
      ? `its migration is ${migration.status}, last updated ${migration.updated_at ?? 'never'}`
      : `its task is ${instance.task ?? instance.status}`;
    const hasAdvanced = progress !== lastProgress;
    lastProgress = progress;
    return notYet(progress, hasAdvanced);
  };
  return waitUntil<Settled>({
    clock: desk.clock,
    deadlineMs: STALLED_MS,
    periodMs: POLL_MS,
    what: `progress of the instance ${name}`,
    hint: `see \`openstack server event list ${id}\`; the same command waits for it again`,
    ...(desk.signal && { signal: desk.signal }),
    // The migration goes on while the API does not answer.
    probe: async (signal) =>
      probe(signal).catch((error: unknown) => (isStatus(error, 404) ? ready({}) : notYet(messageOf(error)))),
  });
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
