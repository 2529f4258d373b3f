// Histories as stonith_admin of Pacemaker 3.0 prints them.
import { expect, it } from 'vitest';
import type { FaultContext } from '../drill.ts';
import { fencedOnly } from './fencings.ts';

const event = (action: string, target: string, time: string, status = 'success'): string =>
  `<fence_event action="${action}" target="${target}" client="stonith_admin.43919" origin="ctl3" status="${status}" delegate="ctl1" completed="2026-01-01 ${time}.255894Z"/>`;

/** At noon, a minute into the drill. */
function contextWith(events: readonly string[]): FaultContext {
  const stdout = [Date.parse('2026-01-01T12:00:00Z') / 1000, ...events].join('\n');
  return {
    hosts: { run: async () => ({ code: 0, stdout, stderr: '' }) },
    placement: { members: () => ['ctl1', 'ctl2', 'ctl3'] },
    clock: { monotonic: () => 60_000 },
    began: 0,
  } as unknown as FaultContext;
}

it.each([
  [[event('off', 'cmp1', '11:59:30')], [], 'the cluster has fenced cmp1, where nothing had failed'],
  [[event('reboot', 'ctl2', '11:59:30')], ['ctl2'], undefined],
  [[event('reboot', 'ctl2', '11:59:30', 'failed')], ['ctl2'], 'the cluster has not fenced ctl2'],
  [[event('off', 'cmp1', '11:58:30'), event('on', 'cmp1', '11:59:30')], [], undefined],
])('judges %j where %j was to be fenced', async (events, wanted, wrong) => {
  expect(await fencedOnly(contextWith(events), wanted)).toBe(wrong);
});
