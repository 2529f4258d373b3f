// `maintenance` on a pair: the real read script and wait, on a fake clock.
import { expect, it } from 'vitest';
import { runShell } from '../../../test/support/run-shell.ts';
import { memberGroups } from '../../engine/desired.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { awaitReplicas } from '../../operations/maintenance/replicas.ts';
import { sh } from '../../remote/shell.ts';
import { parseMirror } from './evidence.ts';
import { fenceConstraint } from './fence-constraint.ts';
import { MIRROR_REPLICA } from './takeover.ts';
import { desiredPair } from './testing/pair.ts';

const groups = memberGroups(desiredPair().state);
const CURRENT = 'Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----';
const TARGET = 'SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate C r-----';

function read(state: string, constraints = ''): string {
  return runShell(`${sh`timeout() { echo ${constraints}; }`}
${sh`echo ${`version: 8.4.11\n 0: cs:${state}\n    ns:0 wo:f oos:999999`}`} | {
${MIRROR_REPLICA.read.text.replace('/proc/drbd', '')}
}`).stdout;
}

/** Resolves to the minutes waited, or the refusal. `srv2` gives that host's answer at each minute. */
async function leave(host: string, srv2?: (minutes: number) => string): Promise<number | string> {
  const clock = fakeClock();
  const minutes = (): number => clock.monotonic() / 60_000;
  const run = async () => ({ code: 0, stdout: srv2?.(minutes()) ?? '', stderr: '' });
  const sessions = new Map(srv2 === undefined ? [] : [['srv2', { run }]]);
  const outcome = awaitReplicas({ groups, sessions, clock, report: () => undefined }, host).then(minutes, String);
  await clock.runAll();
  return outcome;
}

it('waits for as long as a resync makes progress', async () => {
  const [syncing, done] = [read(TARGET), read(CURRENT)];
  const srv2 = (minutes: number) => (minutes < 30 ? syncing.replace('999999', String(9000 - 100 * minutes)) : done);
  expect(await leave('srv1', srv2)).toBe(30);
});

it.each([
  [TARGET, '', 'DRBD resync, 977 MiB left'],
  ['Connected ro:Primary/Secondary ds:Diskless/UpToDate C r-----', '', 'disk is Diskless'],
  ['WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown C r-----', '', 'not replicating'],
  [CURRENT, fenceConstraint('srv1'), 'allows only srv1'],
  ['Unconfigured', '', 'not running'],
])('refuses while the peer stays at %s', async (state, constraints, reason) => {
  const answer = read(state, constraints);
  expect(await leave('srv1', () => answer)).toContain(reason);
});

it('refuses when the peer is unreachable', async () => {
  expect(await leave('srv1')).toContain('could not be read');
});

it('lets the resync target and the quorum device go at once', async () => {
  const source = read('SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent C r-----', fenceConstraint('srv2'));
  expect([await leave('srv1', () => source), await leave('tie1')]).toEqual([0, 0]);
});

it.each([
  ['WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s-----', true],
  ['StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   s-----', true],
  ['StandAlone ro:Primary/Unknown ds:UpToDate/Outdated   r----s', undefined],
])('reads whether I/O is suspended in %s', (state, suspended) => {
  expect(parseMirror(read(state)).suspended).toBe(suspended);
});
