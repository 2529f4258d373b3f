// The agent's decisions, by its own Python modules: what is served, when it orders, and what it makes of an error.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const PRELUDE = `
import itertools, json, order
from policy import *
DAY = 86400
def cert(name, begins, source="now", days=45): return Certificate(name, source, begins * DAY, (begins + days) * DAY)
def chosen(day, *certificates, attempt=None):
    records = [Record((each,), attempt) for each in certificates] or [Record((), attempt)]
    return choose(records, "now", day * DAY, lambda each: each.pem != "untrusted")
def attempts(choice, begin, end):
    """Seconds at which orders start if each fails, and kills its host."""
    for now in range(begin, end, 30):
        if may_order(choice, now):
            choice = choice._replace(attempt=started(choice, "now", now))
            yield now - begin
`;

function value(expression: string): unknown {
  const cwd = join(import.meta.dirname, 'programs');
  const program = `${PRELUDE}\nprint(json.dumps(${expression}))`;
  return JSON.parse(execFileSync('python3', ['-B', '-c', program], { cwd, encoding: 'utf8' }));
}

it('orders after two thirds of the lifetime', () => {
  expect(value('[may_order(chosen(day, cert("a", 0)), day * DAY) for day in (29.9, 30)]')).toEqual([false, true]);
});

it('serves the newest, in whatever order the hosts answer', () => {
  const orders = 'itertools.permutations([cert("old", 0), cert("new", 30), cert("own", 31, "")])';
  expect(value(`list({chosen(32, *each).served.pem for each in ${orders}})`)).toEqual(['new']);
});

it.each([
  ['an untrusted one', 'cert("untrusted", 30)', ['old', false]],
  ['one that is not valid yet', 'cert("new", 33)', ['old', false]],
])('keeps the old certificate beside %s, without ordering again', (_what, other, wanted) => {
  const choice = `chosen(32, cert("old", 0), ${other})`;
  expect(value(`[${choice}.served.pem, may_order(${choice}, 32 * DAY)]`)).toEqual(wanted);
});

it('serves the certificate of an earlier account or CA until it is replaced, but none that has expired', () => {
  const choice = 'chosen(1, cert("a", 0, "before"))';
  expect(value(`[${choice}.served.pem, may_order(${choice}, DAY)]`)).toEqual(['a', true]);
  expect(value('chosen(45, cert("a", 0)).served')).toBeNull();
});

it("stays below Let's Encrypt's five failures an hour, and goes on trying", () => {
  const times = value('list(attempts(chosen(0), 0, 3 * DAY))') as number[];
  expect(times.slice(0, 5)).toEqual([0, 120, 720, 2520, 6120]);
  expect(times.filter((time) => time >= 2 * 86_400)).toHaveLength(4);
});

it('tries a one-day certificate ten times before it expires', () => {
  const times = value('list(attempts(chosen(0, cert("a", 0, days=1)), 16 * 3600, DAY))') as number[];
  expect(times.length).toBeGreaterThanOrEqual(10);
});

it('obeys Retry-After, and does not loop when its clock makes every certificate due', () => {
  const attempt = 'started(chosen(0), "now", 0)';
  const header = String.raw`order.retry_after_in("HTTP/2 429\nretry-after: 90000\n\n{}")`;
  expect(value(`failed(${attempt}, 5, "limit", ${header}).retry_at`)).toBe(90_005);
  expect(value(`[succeeded(${attempt}, 5, cert("a", begins)).retry_at for begins in (0, -40)]`)).toEqual([5, 120]);
});

it('ignores an attempt from the future, or with another account', () => {
  const blocks = 'Attempt("now", 0, 1, 9e9, ""), Attempt("now", 8e9, 1, 9e9, ""), Attempt("before", 0, 1, 9e9, "")';
  expect(value(`[may_order(chosen(1, attempt=each), DAY) for each in (${blocks})]`)).toEqual([false, true, true]);
});

// Output of dehydrated 0.7.2 with Pebble 2.6.0, shortened.
it.each([
  ['ERROR: Problem connecting to server (get for https://ca/dir; curl returned with 7)', 'CA: it cannot be reached'],
  [
    '  + ERROR: An error occurred while sending post-request\n{\n "detail": "Name \\"a\\" is forbidden",\n}',
    'Name "a" is forbidden',
  ],
  [
    'ERROR: Challenge is invalid! (returned: invalid) (result: ["type"]\t"http-01"\n["error","detail"]\t"refused"',
    'refused',
  ],
])('finds the reason in %s', (output, reason) => {
  expect(value(`order.reason_in(${JSON.stringify(output)}, "CA")`)).toBe(reason);
});
