// What the first screen says, in both languages.
import { expect, it } from 'vitest';
import type { Effect, HostNow, Now } from './contract/now.ts';
import { TEXTS } from './texts/languages.ts';
import { costWords, hostGroups, verdictWords } from './words.ts';

const effect = (change: Partial<Effect> = {}): Effect => ({
  capability: 'identity',
  effect: 'waits',
  seconds: 1.3,
  share: 1,
  why: 'Keystone: HAProxy sees the server not accepting',
  ...change,
});
const host = (name: string, change: Partial<HostNow> = {}): HostNow => ({
  name,
  roles: ['control'],
  rack: null,
  state: 'well',
  since: null,
  reason: null,
  outOfUse: null,
  holds: [],
  problems: [],
  ifLost: [effect()],
  ...change,
});
const now = (change: Partial<Now> = {}): Now => ({
  at: '2026-12-24T07:00:00.000Z',
  cluster: 'campus',
  twins: false,
  verdict: 'safe',
  lost: [],
  hosts: ['ctl1', 'ctl2', 'ctl3'].map((name) => host(name)),
  vips: [],
  groups: [],
  lifetimes: [],
  alerts: null,
  stateOn: null,
  trouble: null,
  ...change,
});

const outOfUse = { since: '2026-12-24T06:00:00.000Z', by: 'anna@desk', lost: [], needs: ['ctl1'] };
const stops = effect({ effect: 'lost', seconds: 14_400 });
const exposed = now({
  verdict: 'exposed',
  hosts: [host('ctl1', { ifLost: [stops] }), host('ctl2', { state: 'away', ifLost: [] })],
});

it.each([
  { given: now(), says: ['The cloud tolerates the loss of any one server.', 'for 1.3 s at most'] },
  { given: exposed, says: ['Services are up, but ctl1 must not fail.', 'logging in', 'Unreachable: ctl2.'] },
  {
    given: now({
      verdict: 'exposed',
      hosts: [host('ctl1', { ifLost: [stops] }), host('ctl2', { state: 'away', ifLost: [], outOfUse })],
    }),
    says: ['Services are up, but ctl1 must not fail.', 'In maintenance: ctl2.'],
  },
  { given: now({ verdict: 'lost', lost: [stops] }), says: ['Outage: ', 'Down for all users: logging in.'] },
  { given: now({ verdict: 'silent' }), says: ['Unknown. No server answers.', 'is not known here'] },
  {
    given: now({ verdict: 'no-address', vips: [{ name: 'public', address: '10.0.0.1', holders: ['a', 'b'] }] }),
    says: ['public', 'a and b hold 10.0.0.1'],
  },
])('says $says.0', ({ given, says }) => {
  const { title, lines } = verdictWords(given, TEXTS.en);
  for (const text of says) expect([title, ...lines].join('\n')).toContain(text);
  // Names are the same in every language, sentences are not.
  expect(verdictWords(given, TEXTS.ko).title).toMatch(/[가-힣]/);
});

it('shows servers that are alike in everything as one where there are many, and what needs attention first', () => {
  const many = Array.from({ length: 200 }, (_, index) => host(`cmp${index + 1}`, { rack: `r${index % 9}` }));
  const groups = hostGroups([...many, host('ctl1', { ifLost: [stops] }), host('ctl2', { state: 'away' })]);
  expect(groups.map(({ first, names }) => [first.name, names.length])).toEqual([
    ['ctl2', 1],
    ['ctl1', 1],
    ['cmp1', 200],
  ]);
});

it('says that evacuated instances crash and restart', () => {
  const ifLost = [effect(), effect({ capability: 'instance-survival', seconds: 50 })];
  const { lines } = verdictWords(now({ hosts: [host('srv1', { ifLost })] }), TEXTS.en);
  expect(lines.join(' ')).toMatch(/wait or fail for 1\.3 s.*crash and are restarted.*50 s/);
  expect(costWords(ifLost, TEXTS.en)).toMatchObject({ weight: 'part', text: expect.stringContaining('crash') });
});
