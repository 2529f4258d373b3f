// Rotations that are cut off anywhere and begun again, while every host goes on signing: whatever was signed can be read
// on every host for as long as it lives.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { newRing, rotateRing, settleRing } from './key-ring.ts';
import type { KeyRing } from './key-ring.ts';

const HOSTS = 3;
const LIFE = 52;

/** Hours that pass, then a run: it brings hosts to the ring in this order, and is killed after so many of its steps. */
const run = fc.record({
  hours: fc.integer({ min: 0, max: 60 }),
  rotates: fc.boolean(),
  order: fc.shuffledSubarray([0, 1, 2], { minLength: HOSTS }),
  steps: fc.integer({ min: 0, max: 30 }),
});

it('never takes away a key that something alive was signed with', async () => {
  await fc.assert(
    fc.property(fc.array(run, { maxLength: 12 }), (runs) => {
      let now = 0;
      let fresh = 0;
      let ring: KeyRing = newRing('next', 'signs');
      const hosts = Array.from({ length: HOSTS }, () => keysOf(ring));
      const lastSigned = new Map<string, number>();
      const unread = new Set<string>();
      const everyHostSigns = (): void => {
        for (const keys of hosts) lastSigned.set(keys.get(Math.max(...keys.keys())) ?? '', now);
        for (const [key, at] of lastSigned)
          if (now - at <= LIFE && hosts.some((keys) => ![...keys.values()].includes(key))) unread.add(key);
      };
      /** False: killed. */
      const lay = (order: readonly number[], steps: number): boolean => {
        const all = order.flatMap((host) => changes(hosts[host] ?? new Map(), keysOf(ring)));
        for (const change of all.slice(0, steps)) {
          change();
          everyHostSigns();
        }
        return all.length <= steps;
      };
      everyHostSigns();
      for (const { hours, rotates, order, steps } of runs) {
        now += hours;
        everyHostSigns();
        if (!lay(order, steps)) continue;
        ring = settleRing(ring, now);
        if (!rotates) continue;
        ring = rotateRing(ring, { fresh: `key ${(fresh += 1)}`, now, lifeMs: LIFE });
        if (lay(order, steps)) ring = settleRing(ring, now);
      }
      expect([...unread]).toEqual([]);
    }),
  );
});

function keysOf(ring: KeyRing): Map<number, string> {
  return new Map(ring.keys.map(({ number, key }) => [number, key]));
}

/** In the order of resources/key-repository.ts: the highest first, key 0 last, then those that go. */
function changes(present: Map<number, string>, wanted: ReadonlyMap<number, string>): readonly (() => void)[] {
  return [
    ...[...wanted]
      .toSorted(([a], [b]) => b - a)
      .flatMap(([number, key]) => (present.get(number) === key ? [] : [() => void present.set(number, key)])),
    ...[...present.keys()].flatMap((number) => (wanted.has(number) ? [] : [() => void present.delete(number)])),
  ];
}
