import { describe, expect, it } from 'vitest';

import type { FoundLogs } from '../model/central-logs.ts';
import { filterOf } from './logs-filter.ts';
import { entryText, exitCodeOf, notesText } from './logs.ts';

const NOW = Date.UTC(2027, 2, 1, 12);

describe('the filters', () => {
  it.each([
    ['15m', NOW - 900_000],
    ['99999d', 0],
    ['2027-03-01T08:00:30+09:00', Date.UTC(2027, 1, 28, 23, 0, 30)],
    ['2027-02-03 14:05', new Date(2027, 1, 3, 14, 5).getTime()],
    ['2027-02-03', new Date(2027, 1, 3).getTime()],
  ])('take %s as a time', (since, moment) => {
    expect(filterOf({ since }, NOW)).toEqual({ since: moment, lines: 200 });
  });

  it.each([
    [{ since: '15' }, /--since `15` is not a time/],
    [{ until: '2027-02-30' }, /--until .* is not a time/],
    [{ since: '2027-02-03 25:00' }, /is not a time/],
    [{ since: '5m', until: '1h' }, /is not before/],
    [{ lines: '0' }, /from 1 to 10000/],
    [{ lines: '10001' }, /from 1 to 10000/],
    [{ request: 'req-7b0f6c1e' }, /not a request id/],
    [{ service: 'nova,neutron' }, /not a name/],
    [{ service: 'nova*' }, /not a name/],
    [{ service: '' }, /not a name/],
  ])('refuse %j', (flags, message) => {
    expect(() => filterOf(flags, NOW)).toThrow(message);
  });
});

describe('the answer', () => {
  const entry = { time: '2027-03-01T12:00:00.123456Z', host: 'ctl1', unit: null, source: '/var/log/nova/nova-api.log' };
  const found = (readFrom: FoundLogs['readFrom']): FoundLogs => ({ entries: [], more: false, readFrom, failures: [] });

  it('shows a message as text, with its further lines indented', () => {
    const text = entryText({ ...entry, message: 'a\u001b[2J\rb\nc\n' });
    expect(text).toMatch(/^2027-0\d-\d\d \d\d:\d\d:00\.123 ctl1 nova-api\.log: a·\[2J·b\n {4}c\n$/);
  });

  it('exits 0 for a host that was read from a copy, 1 for one that was not read, 3 when none was', () => {
    const cases = [
      { a: ['b'], b: ['b'] },
      { a: [], b: ['b'] },
      { a: [], b: [] },
    ];
    expect(cases.map((readFrom) => exitCodeOf(found(readFrom)))).toEqual([0, 1, 3]);
  });

  it('says what was read from copies, and what is left out without them', () => {
    const query = { hosts: ['a'], lines: 200 };
    expect(notesText(found({ a: ['b', 'c'] }), { query, isCentral: true })).toBe(
      'a: read from the copies on b, c\nNo entry matches.\n',
    );
    expect(notesText(found({ a: [] }), { query, isCentral: false })).toMatch(/^Log files and hosts that are down.*\n$/);
  });
});
