// Both servers of a pair lose their power, and come back one long after the other. Nobody does anything but switch them on.
//
// The one that goes first is out of date by then: the other one has written alone. The cluster switches a lost server on again, so
// it is cut a second time, with the other one.
import { mustRun } from '../hosts.ts';
import type { Fault } from './fault.ts';
import { awaitLogIn } from './power-cut.ts';
import type { PowerCutPlace } from './power-cut.ts';

/** The lost server is fenced, and the other one has written without it for a moment. */
const WRITES_ALONE = {
  text: `for _ in $(seq 100); do
  ! grep -q '^ *0: .* ds:UpToDate/Outdated . r' /proc/drbd || { sleep 2; exit 0; }
  sleep 1
done
echo 'it does not go on alone' >&2; exit 1`,
  timeout: 150,
};
/** Booting takes two minutes at most on a busy machine. */
const BOOT_SECONDS = 240;

export interface Return {
  /** Has written last. */
  readonly newer: string;
  readonly older: string;
  readonly first: 'newer' | 'older';
  /** From the return of one to that of the other. */
  readonly gapSeconds: number;
}

export function staggeredReturn(place: PowerCutPlace, { newer, older, first, gapSeconds }: Return): Fault {
  const { actions, clock, hosts } = place;
  const both = first === 'newer' ? [newer, older] : [older, newer];
  return {
    kind: 'power-cut',
    target: both.map((host) => `host/${host}`).join(' '),
    hosts: both,
    // No guard is possible: when the drill dies, both stay off until somebody switches them on.
    guard: async (_seconds, signal) => {
      await Promise.all(both.map((host) => actions.powerReady(host, signal)));
    },
    inject: async (signal) => {
      await actions.powerOff(older, signal);
      await mustRun(hosts, newer, { ...WRITES_ALONE, signal });
      await Promise.all(both.map((host) => actions.powerOff(host, signal)));
    },
    heal: async (signal, hurry) => {
      for (const [index, host] of both.entries()) {
        // oxlint-disable-next-line no-await-in-loop
        if (index > 0) await clock.sleep(gapSeconds * 1000, hurry).catch(() => undefined);
        // oxlint-disable-next-line no-await-in-loop
        await actions.powerOn(host, signal);
        // oxlint-disable-next-line no-await-in-loop
        await awaitLogIn(place, host, signal);
      }
    },
    healSeconds: gapSeconds + 2 * BOOT_SECONDS,
    restored: async () => false,
  };
}
