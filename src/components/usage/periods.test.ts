// The recorder's decisions, on the rows that Nova writes during each operation. test/real/telemetry.test.ts has real ones.
import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';

interface Look {
  readonly at: number;
  readonly vcpus?: number;
  readonly offloaded?: boolean;
  readonly resizing?: boolean;
  readonly launched?: number;
  readonly updated?: number;
  readonly deleted?: number;
}

const DRIVER = `import json, sys
from usage_periods import *
looks, start, end = json.load(sys.stdin)
periods, since = {}, 0
for look in looks:
    launched = look.get('launched', 1010)
    row = Row('a', Holding('p', look.get('vcpus', 1), 0, 0, 0), look.get('offloaded', False), 1000, launched,
              look.get('updated', launched), look.get('deleted'), look.get('resizing', False))
    periods.update({each.began: each for each in changes(row, periods.get(max(periods, default=0)), since, look['at'])})
    since = look['at']
projects, days = add_up(periods.values(), start, end)
print(json.dumps({'total': projects.get('p', [0])[0], 'days': [sums[0] for sums in days.values()]}))`;

/** vCPU-seconds of an instance that was created at 1000. */
function used(looks: readonly Look[], start = 0, end = 5000): { readonly total: number; readonly days: number[] } {
  const input = JSON.stringify([looks, start, end]);
  return JSON.parse(
    execFileSync('python3', ['-B', '-c', DRIVER], { cwd: import.meta.dirname, input, encoding: 'utf8' }),
  );
}

describe('an instance counts', () => {
  it.each<[string, readonly Look[], number]>([
    ['from its creation, across a rebuild', [{ at: 1020 }, { at: 2000, launched: 1990 }], 4000],
    ['with each flavor for its time', [{ at: 1980 }, { at: 2010, vcpus: 4, launched: 2000, updated: 2005 }], 13_000],
    [
      'from the update, while a resize has not launched it',
      [{ at: 1980 }, { at: 2010, vcpus: 4, updated: 2000 }],
      13_000,
    ],
    [
      'from the end of a resize that follows a rebuild at once',
      [{ at: 1950 }, { at: 1980, vcpus: 4, launched: 1955, resizing: true }, { at: 2010, vcpus: 4, launched: 2000 }],
      13_000,
    ],
    [
      'but not while it is offloaded',
      [
        { at: 1980 },
        { at: 2010, offloaded: true, updated: 2000 },
        { at: 2990, offloaded: true, updated: 2985 },
        { at: 3020, launched: 3000 },
      ],
      3000,
    ],
    [
      'until it is offloaded, if deleted then',
      [{ at: 1980 }, { at: 2010, offloaded: true, updated: 2000 }, { at: 3010, deleted: 3000 }],
      1000,
    ],
    [
      'once, if it lived between two looks',
      [
        { at: 1030, deleted: 1020 },
        { at: 1060, deleted: 1020 },
      ],
      20,
    ],
    [
      'with both flavors, if resized and deleted in a gap',
      [{ at: 1020 }, { at: 4000, vcpus: 2, launched: 2000, deleted: 3000 }],
      3000,
    ],
    [
      'never twice when the clock goes back',
      [{ at: 1980 }, { at: 2010, vcpus: 2, launched: 2000 }, { at: 1500 }],
      4000,
    ],
  ])('%s', (_name, looks, seconds) => {
    expect(used(looks).total).toBe(seconds);
  });

  it('within the span only, split at midnight', () => {
    expect(used([{ at: 1020 }], 86_000, 87_000)).toEqual({ total: 1000, days: [400, 600] });
  });
});
