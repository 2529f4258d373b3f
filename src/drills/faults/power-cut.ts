// The power of all hosts is cut, at once or one after the other. The hosts are switched on again, and recovered as a
// person would do it, or left to themselves.
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import type { Clock } from '../../model/clock.ts';
import { HastackError } from '../../model/error.ts';
import type { FaultContext } from '../drill.ts';
import type { DrillHosts } from '../hosts.ts';
import { until } from '../quiet.ts';
import type { Fault, FaultActions } from './fault.ts';

export interface PowerCutPlace {
  readonly actions: FaultActions;
  readonly hosts: DrillHosts;
  readonly clock: Clock;
}

const BOOT_MS = 240_000;
const UNATTENDED_MS = 600_000;
/** Booting, and the time that `recover` gives a cluster to be healthy, on a machine that boots all of it. */
const HEAL_SECONDS = 900;

export interface OneByOne {
  /** In the order in which they go. */
  readonly names: readonly string[];
  /** From one that went to the next. */
  readonly gapSeconds: number;
  /** Shut down by their own systems, as an operator does it who sees the battery run out. */
  readonly shutdown: boolean;
}

/** `names` are all hosts; they go at once unless `oneByOne` says otherwise. */
export function cutAllPower(place: PowerCutPlace, names: readonly string[], oneByOne?: OneByOne): Fault {
  const { actions } = place;
  return {
    kind: 'power-cut',
    target: names.map((host) => `host/${host}`).join(' '),
    guard: async (_seconds, signal) => {
      if (actions.recover === undefined) throw noWayBack();
      if (oneByOne !== undefined) requireAll(names, oneByOne.names);
      // A board that does not obey could not bring its host back.
      await Promise.all(names.map((host) => actions.powerReady(host, signal)));
    },
    inject: async (signal) => {
      if (oneByOne === undefined) await Promise.all(names.map((host) => actions.powerOff(host, signal)));
      else await cutInTurn(place, oneByOne, signal);
    },
    heal: async (signal) => {
      await Promise.all(names.map((host) => actions.powerOn(host, signal)));
      await Promise.all(names.map((host) => awaitLogIn(place, host, signal)));
      await actions.recover?.(signal);
    },
    healSeconds: HEAL_SECONDS,
    restored: async () => false,
  };
}

/** The same, and nobody does anything but switch them on: it is healed when every health check is green. */
export function cutUnattended({ actions, health, ...place }: FaultContext, names: readonly string[]): Fault {
  const recover = async (signal?: AbortSignal): Promise<void> => {
    const waiting = { clock: place.clock, deadlineMs: UNATTENDED_MS, periodMs: 5000, signal };
    await until(waiting, async () => (await health(signal)).healthy);
  };
  return cutAllPower({ ...place, actions: { ...actions, recover } }, names);
}

function requireAll(all: readonly string[], names: readonly string[]): void {
  if (all.toSorted().join(' ') === names.toSorted().join(' ')) return;
  throw new HastackError({
    code: 'refused',
    message: `the order ${names.join(',')} does not name every host once`,
    hint: `The hosts are ${all.join(',')}.`,
  });
}

async function cutInTurn(place: PowerCutPlace, { names, gapSeconds, shutdown }: OneByOne, signal?: AbortSignal) {
  const { powerOff, shutDown } = place.actions;
  for (const [index, host] of names.entries()) {
    // oxlint-disable-next-line no-await-in-loop
    if (index > 0) await place.clock.sleep(gapSeconds * 1000, signal);
    // oxlint-disable-next-line no-await-in-loop
    await (shutdown ? shutDown : powerOff)(host, signal);
  }
}

/** A host that was still shutting down when it was switched on goes off after all: hence the power again and again. */
export async function awaitLogIn(
  { actions, hosts, clock }: PowerCutPlace,
  host: string,
  signal?: AbortSignal,
): Promise<void> {
  await waitUntil({
    clock,
    deadlineMs: BOOT_MS,
    periodMs: 500,
    what: `${host} to answer after its power is back`,
    ...(signal && { signal }),
    probe: async () => {
      const answer = await hosts.run(host, ':', { timeout: 5, signal }).catch(() => undefined);
      if (answer?.code === 0) return ready(undefined);
      await actions.powerOn(host, signal);
      return notYet('no answer');
    },
  });
}

function noWayBack(): HastackError {
  return new HastackError({
    code: 'refused',
    message: 'a cluster without power does not come back by itself, and nobody is here to recover it',
    hint: 'Run this drill with `hastack drill`.',
  });
}
