// Properties of the schedule on three layouts, over many seeds.
import { describe, expect, it } from 'vitest';
import { specLayout } from '../testing/random-layout.ts';
import { scheduleRound } from './schedule.ts';
import { faultText } from './text.ts';

describe.each([
  ['examples/three-controllers.yaml', 7],
  ['test/real/specs/three-servers.yaml', 8],
  ['campaigns/pair.yaml', 8],
])('%s', (spec, kinds) => {
  const { layout } = specLayout(spec);
  const rounds = Array.from({ length: 60 }, (_, index) => scheduleRound(layout, index % 20, 1 + (index % 3)));

  it('keeps the schedule of a seed, so that old reports replay', () => {
    expect(scheduleRound(layout, 7, 1).map((each) => `${each.offset} ${faultText(each)}`)).toMatchSnapshot();
  });

  it('differs by seed and round, and draws every kind that applies', () => {
    expect(new Set(rounds.map((round) => JSON.stringify(round))).size).toBe(rounds.length);
    expect(new Set(rounds.flat().map(({ fault }) => fault.kind)).size).toBe(kinds);
  });

  it('overlaps faults, and strikes again while a host boots', () => {
    for (const round of rounds) {
      expect(round.some((each, index) => (round[index + 1]?.offset ?? Infinity) < each.offset + each.seconds)).toBe(
        true,
      );
      const cuts = round.filter(({ fault }) => fault.kind === 'host-power-off');
      const [on = NaN] = cuts.map(({ offset, seconds }) => offset + seconds);
      expect(cuts).toHaveLength(1);
      expect(round.some(({ offset }) => offset > on && offset <= on + 50)).toBe(true);
    }
  });

  it('spares one host from faults of the whole host', () => {
    for (const round of rounds) {
      const hit = new Set(round.filter(({ fault }) => !('unit' in fault)).map(({ fault }) => fault.host));
      expect(hit.size).toBeLessThan(layout.hosts.length);
    }
  });
});
