// How `hastack backups` follows a job on a host, and shows the status.
import { expect, it } from 'vitest';
import { subject } from '../../../test/support/backup-status.ts';
import { withBackups } from '../../../test/support/sample-backups.ts';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import { FakeTransport } from '../../remote/fake.ts';
import type { FakeHandler } from '../../remote/fake.ts';
import { backupStatusText } from '../../render/backups.ts';
import { backupJobFlow } from './flow.ts';

/** ctl1 is down. `looks`: what ctl2 answers to each look at the job. */
async function follow(looks: string[]) {
  const handler: FakeHandler = ({ text }) => ({
    code: 0,
    stdout: text.startsWith('systemctl') ? (looks.shift() ?? '') : '',
    stderr: '',
  });
  const input = {
    cluster: withBackups(sampleCluster()),
    command: 'backups',
    stateRoot: '/nowhere/state',
    clock: { ...fakeClock(), sleep: async () => undefined },
    random: systemRandom,
    emit: () => undefined,
    transport: new FakeTransport(new Map([['ctl2', handler]])),
  };
  const said: string[] = [];
  const result = await backupJobFlow(input, { command: 'run', request: {}, say: (line) => said.push(line) });
  return { said, result };
}

it('follows a job on the first host that answers', async () => {
  const { said, result } = await follow(['active\none\ntw', 'inactive\ntwo\n{"errors":[]}\n']);
  expect(said).toEqual([expect.stringContaining('running on ctl2'), 'one', 'two']);
  expect(result).toEqual({ errors: [] });
});

it('never takes a killed job for a success', async () => {
  await expect(follow(['inactive\none\n'])).rejects.toThrow(/ended without a result/);
});

it('exits 5 while another host works', async () => {
  await expect(follow(['inactive\n{"error":"ctl3","busy":true}\n'])).rejects.toMatchObject({ code: 'lock-held' });
});

it('says how to release retention, and why it was postponed', () => {
  const status = { repository: '/mnt', running: false, lastRun: null, errors: [], subjects: [] };
  expect(backupStatusText(status, 0)).not.toMatch(/retention/i);
  expect(backupStatusText({ ...status, retentionHeldSince: '2026-01-01T07:00:00Z' }, 0)).toContain('backups release');
  expect(backupStatusText({ ...status, retentionPostponed: 'it is locked' }, 0)).toContain('it is locked');
});

it("shows ages and gaps, and no tenant's escape sequence", () => {
  const subjects = [subject({ name: 'a\u001B[2J' }), subject({ backedUp: null, notCovered: 'it is shelved' })];
  const status = { repository: '/mnt', running: false, lastRun: null, errors: [], subjects };
  const text = backupStatusText(status, Date.parse('2026-01-01T07:00:00Z'));
  expect(text).toMatch(/5 h ago +frozen +never\n.*never.*not covered: it is shelved\n$/);
  expect(text).not.toContain('\u001B');
});
