// Emptying a server: Nova puts nothing new there, and what runs moves away one by one while it runs. What does not run stays.
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import type { Clock } from '../../model/clock.ts';
import { HastackError } from '../../model/error.ts';
import { listComputeHosts } from '../../openstack/compute-hosts.ts';
import type { ComputeHost } from '../../openstack/compute-hosts.ts';
import { freeMemoryMiB } from '../../openstack/free-memory.ts';
import { actOnInstance, listInstances, listInstancesOn, noteOnInstance } from '../../openstack/instances.ts';
import type { CloudInstance } from '../../openstack/instances.ts';
import type { Session } from '../../openstack/session.ts';
import { isBusy, mustLeave, pinReasons } from './instance-states.ts';

/** An administrator's log-in that lasts. */
export interface CloudDesk {
  readonly loggedIn: <T>(act: (session: Session) => Promise<T>) => Promise<T>;
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
}

export interface CloudLook {
  readonly machines: readonly ComputeHost[];
  readonly instances: readonly CloudInstance[];
  /** Of the hosts that are enabled and up, by name. */
  readonly freeMiB: ReadonlyMap<string, number>;
}

export interface Moves {
  readonly moving: readonly CloudInstance[];
  /** Those of `moving` that can only be shut down, each with the reason. */
  readonly pinned: readonly string[];
  /** Instances that do not run. */
  readonly staying: readonly CloudInstance[];
  readonly needMiB: number;
  /** Free memory of the other servers. */
  readonly roomMiB: number;
  /** `alone`: no other server takes instances. */
  readonly refusal: 'alone' | 'no-room' | null;
}

/** Why Nova puts nothing on a host, as its operators read it. */
export const OUT_OF_USE = 'maintenance, by hastack';

export const POLL_MS = 2000;

/** With the instances of `host` only, if one is given: a list of all takes seconds in a large cloud. */
export async function lookAtCloud({ loggedIn }: Pick<CloudDesk, 'loggedIn'>, host?: string): Promise<CloudLook> {
  return loggedIn(async (session) => {
    const listed = host === undefined ? listInstances(session) : listInstancesOn(session, host);
    const [machines, instances] = await Promise.all([listComputeHosts(session), listed]);
    return { machines, instances, freeMiB: await freeMemoryMiB(session, machines) };
  });
}

/** `excluded`: hosts that cannot be destinations. */
export function movesFrom(host: string, { instances, freeMiB }: CloudLook, excluded: readonly string[] = []): Moves {
  const others = [...freeMiB].filter(([name]) => name !== host);
  const free = others.filter(([name]) => !excluded.includes(name)).map(([, each]) => each);
  const moving = leaving(host, instances);
  // A migration that is under way has claimed its memory already.
  const sizes = moving
    .filter(({ task, pin }) => task !== 'migrating' && pin === undefined)
    .map(({ memoryMiB }) => memoryMiB);
  return {
    moving,
    pinned: pinReasons(moving),
    staying: instances.filter((each) => each.host === host && !mustLeave(each)),
    needMiB: sum(sizes),
    roomMiB: sum(free),
    refusal: moving.length === 0 ? null : others.length === 0 ? 'alone' : mayFit(sizes, free) ? null : 'no-room',
  };
}

/** Those that Nova is working on come first, so that migrations do not overlap; then the largest, which are hardest to place. */
export function leaving(host: string, instances: readonly CloudInstance[]): readonly CloudInstance[] {
  return instances
    .filter((each) => each.host === host && mustLeave(each))
    .toSorted((a, b) => Number(isBusy(b)) - Number(isBusy(a)) || b.memoryMiB - a.memoryMiB);
}

/** False only when no placement exists: in total, or because the free memory is in pieces too small for some size. */
export function mayFit(sizes: readonly number[], free: readonly number[]): boolean {
  return sum(sizes) <= sum(free) && sizesWithoutSlots(sizes, free).length === 0;
}

/** The sizes for which the free memory has too few pieces that are large enough. */
export function sizesWithoutSlots(sizes: readonly number[], free: readonly number[]): readonly number[] {
  const lacksSlots = (size: number): boolean =>
    sizes.filter((each) => each >= size).length > sum(free.map((each) => Math.floor(each / size)));
  return [...new Set(sizes)].filter(lacksSlots);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, each) => total + each, 0);
}

/** On an instance: the host for which it was shut down, and with which it starts again. */
const STOPPED_FOR = 'hastack_stopped_for';
/** Nova gives a guest 60 s to end by itself. */
const STOP_MS = 3 * 60_000;

/** Shuts instances down as their owners would. Noted first, so that they start again whoever is killed meanwhile. */
export async function stopWith(desk: CloudDesk, host: string, instances: readonly CloudInstance[]): Promise<void> {
  const ids = new Set(instances.map(({ id }) => id));
  for (const id of ids) {
    // oxlint-disable-next-line no-await-in-loop
    await desk.loggedIn(async (session) => {
      await noteOnInstance(session, id, { key: STOPPED_FOR, value: host });
      await actOnInstance(session, id, 'stop');
    });
  }
  await waitUntil({
    clock: desk.clock,
    deadlineMs: STOP_MS,
    periodMs: POLL_MS,
    what: `the instances on ${host} to be off`,
    host,
    ...(desk.signal && { signal: desk.signal }),
    probe: async () => {
      const onHost = await desk.loggedIn(async (session) => listInstancesOn(session, host));
      const left = onHost.filter((each) => ids.has(each.id) && each.status !== 'SHUTOFF');
      return left.length === 0 ? ready(undefined) : notYet(left.map(({ name }) => name).join(', '));
    },
  });
}

/** Resolves with how many were started. */
export async function startWith(desk: CloudDesk, host: string): Promise<number> {
  const waiting = (await desk.loggedIn(listInstances)).filter(({ metadata }) => metadata[STOPPED_FOR] === host);
  for (const { id, status } of waiting) {
    // oxlint-disable-next-line no-await-in-loop
    await desk.loggedIn(async (session) => {
      if (status === 'SHUTOFF') await actOnInstance(session, id, 'start');
      await noteOnInstance(session, id, { key: STOPPED_FOR });
    });
  }
  return waiting.length;
}

export function machineOf({ machines }: Pick<CloudLook, 'machines'>, host: string): ComputeHost {
  const machine = machines.find(({ name }) => name === host);
  if (machine !== undefined) return machine;
  throw new HastackError({
    code: 'refused',
    message: `${host} runs no instances`,
    hint: 'nothing was changed',
  });
}
