// Which requests count for the fault, and which for the return of the part.
import { expect, it } from 'vitest';
import mirrorPrimaryOff from './catalogue/mirror-primary-off.ts';
import serverLost from './catalogue/server-lost.ts';
import { emptyLog } from './probes/sample.ts';
import { limitsOf, probeResult } from './results.ts';

/** A request every second, `x` failed; the heal is at 5 s. */
function figures(answers: string): readonly number[] {
  const samples = answers.split('').map((answer, second) => ({ at: second * 1000, ms: 1, ok: answer !== 'x' }));
  const { measuredSeconds, afterHeal } = probeResult(
    { probe: 'instance-ping', address: '192.0.2.1', periodMs: 1000, deadlineMs: 1000 },
    { ...emptyLog(), samples },
    {
      originMs: 0,
      fromMs: 0,
      healMs: 5000,
      vantage: 'outside',
      rules: new Map(),
      fault: { kind: 'host-power-off', holdsVip: false, isWriter: false },
      limits: {},
      lostWrites: 0,
    },
  );
  return [measuredSeconds, afterHeal.measuredSeconds];
}

it.each([
  ['two outages', '.xx...xxx..', [2, 3]],
  ['one that lasts beyond the heal', '..xxxxxx.x..', [6, 1]],
  ['one that never ends', '..xxxxxxx', [7, 0]],
])('%s', (_name, answers, seconds) => expect(figures(answers)).toEqual(seconds));

it.each([
  ['the ceiling under a lax tier', mirrorPrimaryOff, 120, 90],
  ['a stricter tier', mirrorPrimaryOff, 10, 30],
  ['a default without any tier', serverLost, undefined, 360],
])('limits a probe by %s', (_name, drill, tierSeconds, limit) => {
  expect(limitsOf(drill, { suspectTimeout: 2, tierSeconds, tolerance: 3 })['mariadb-set']).toBe(limit);
});
