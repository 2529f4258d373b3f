// What belongs together is told together.
import { expect, it } from 'vitest';
import type { Happening } from './contract/happened.ts';
import { episodesOf } from './episodes.ts';

const at = (minute: number, second: number): string =>
  new Date(Date.UTC(2026, 11, 24, 5, minute, second)).toISOString();
const span = (from: string, until: string | null) => ({ at: from, until, unseen: false });

it('joins what follows within a minute, and leaves runs alone', () => {
  const happenings: readonly Happening[] = [
    { kind: 'away', host: 'ctl2', reason: '', by: null, ...span(at(30, 0), null) },
    { kind: 'ill', host: 'ctl1', component: 'galera', title: 'MariaDB Galera', ...span(at(11, 0), at(11, 18)) },
    {
      kind: 'run',
      id: '1',
      command: 'backup',
      typed: null,
      by: null,
      result: 'ok',
      changed: 0,
      reason: null,
      twins: false,
      ...span(at(10, 30), at(10, 40)),
    },
    { kind: 'address', name: 'public', holders: ['ctl2'], ...span(at(10, 1), at(10, 1)) },
    { kind: 'away', host: 'ctl1', reason: '', by: null, ...span(at(10, 0), at(10, 41)) },
  ];
  const told = episodesOf(happenings).map(({ happenings: all, until }) => [all.map(({ kind }) => kind), until]);
  expect(told).toEqual([
    [['away'], null],
    [['run'], at(10, 40)],
    [['away', 'ill', 'address'], at(11, 18)],
  ]);
});

it('tells the longest loss, then its cause, then the other losses', () => {
  const lost = (from: string, until: string): Happening => ({
    kind: 'lost',
    capabilities: ['identity'],
    ...span(from, until),
  });
  const [short, long] = [lost(at(10, 40), at(10, 41)), lost(at(10, 1), at(10, 30))];
  const away: Happening = { kind: 'away', host: 'ctl1', reason: '', by: null, ...span(at(10, 0), at(10, 41)) };
  expect(episodesOf([short, long, away]).map(({ happenings }) => happenings)).toEqual([[long, away, short]]);
});
