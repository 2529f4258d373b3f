// test/real/valkey.test.ts runs a take-over against real sentinels.
import { expect, it } from 'vitest';
import { decideValkey } from './recovery.ts';

const member = (host: string, detail: string, written?: number, stopped = false) =>
  ({ host, read: true, view: { detail, written, stopped, running: /^(?:primary|replica)$/.test(detail) } }) as const;
const waiting = (host: string, written?: number) => member(host, 'replica, not in sync', written);
const AWAY = { host: 'c', read: false, reason: 'no route', power: 'off' } as const;
const LATE = { waited: 100, without: [] };

it('promotes the member that wrote last, and only when the absent one is given up', () => {
  const views = [waiting('a', 10), waiting('b', 20), AWAY];
  expect(decideValkey(views, { waited: 0, without: ['c'] }).kind).toBe('wait');
  expect(decideValkey(views, LATE)).toMatchObject({ kind: 'refuse', hint: expect.stringContaining('--without c') });
  expect(decideValkey(views, { ...LATE, without: ['c'] })).toMatchObject({
    steps: [{ host: 'b', destroys: expect.any(String) }],
  });
});

it('starts a stopped member before it compares', () => {
  const views = [waiting('a', 10), waiting('b', 20), member('c', 'the server does not answer', 5, true)];
  expect(decideValkey(views, LATE)).toMatchObject({ steps: [{ host: 'c', does: 'start Valkey and Sentinel' }] });
});

it('waits for an empty member to sync, and never replaces a primary that serves', () => {
  const views = [member('a', 'primary', 10), member('b', 'replica', 20), waiting('c')];
  expect(decideValkey(views, { waited: 0, without: [] }).kind).toBe('wait');
  expect(decideValkey(views, LATE)).toMatchObject({ kind: 'nothing-to-do', left: [expect.stringMatching(/^c: /)] });
});
