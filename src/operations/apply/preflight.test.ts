// The host checks of `apply`, with the real gatherers' scripts answered by fake hosts.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { sampleCluster } from '../../../test/support/sample-cluster.ts';
import type { CheckInput } from '../../checks/check.ts';
import { UPDATE_GUARD } from '../../components/apt/guards.ts';
import { checkReachable } from '../../engine/connect.ts';
import { END } from '../../facts/gatherer.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import type { RunEvent } from '../../model/event.ts';
import type { Finding } from '../../model/finding.ts';
import type { Change, Plan } from '../../model/resource.ts';
import { FakeTransport } from '../../remote/fake.ts';
import { withRun } from '../../run/run.ts';
import { preflight, stoppingOf } from './preflight.ts';

const cluster = sampleCluster();
const ALL = cluster.hosts.map(({ name }) => name);
const change = (host: string, resource = `file:${UPDATE_GUARD}`): Change => ({
  host,
  resource,
  component: 'apt',
  action: 'create',
  reason: 'missing',
});

/** Another machine answers for the public VIP. */
async function withVipInUse(changes: readonly Change[], ignoreHostChecks = false) {
  const root = mkdtempSync(join(tmpdir(), 'hastack-preflight-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const scripts: string[] = [];
  const events: RunEvent[] = [];
  const answer = ({ text }: { readonly text: string }) => {
    scripts.push(text);
    return {
      code: 0,
      stdout: text.includes('ip neigh') ? `vip public lladdr 02:00:00:00:00:07\n${END}\n` : '',
      stderr: '',
    };
  };
  const input = {
    cluster,
    command: 'apply',
    stateRoot: join(root, 'state'),
    clock: fakeClock(),
    random: systemRandom,
    emit: (event: RunEvent) => void events.push(event),
    transport: new FakeTransport(new Map(ALL.map((name) => [name, answer]))),
    positionOf: () => ({ file: 'cluster.yaml', line: 6 }),
  };
  const act = async (run: Parameters<typeof preflight>[0]): Promise<unknown> => {
    const { sessions } = await checkReachable(run.engine, ALL);
    scripts.length = 0;
    return preflight(run, sessions, { plan: { changes } as Plan, ignoreHostChecks }).catch((error: unknown) => error);
  };
  const error = await withRun(input, act, { begins: true });
  return { error, scripts, warnings: events.flatMap((each) => (each.event === 'warning' ? [each.message] : [])) };
}

it('stops a first deployment, and names the line and the flag', async () => {
  expect((await withVipInUse(ALL.map((host) => change(host)))).error).toMatchObject({
    code: 'refused',
    at: { line: 6 },
    message: expect.stringMatching(/^The VIP public .* is in use/),
    hint: expect.stringContaining('--ignore-host-checks'),
  });
});

it.each([
  ['with the flag', ALL, true],
  ['when the cluster is deployed already', ['ctl3'], false],
])('only warns %s', async (_when, fresh, flag) => {
  expect(
    await withVipInUse(
      fresh.map((host) => change(host)),
      flag,
    ),
  ).toMatchObject({
    error: undefined,
    warnings: [expect.stringMatching(/^cluster\.yaml:6: The VIP public/)],
  });
});

it('asks nothing without changes, and once per host without a new one', async () => {
  expect((await withVipInUse([])).scripts).toEqual([]);
  const { scripts } = await withVipInUse([change('ctl1', 'file:/etc/hosts')]);
  expect(scripts).toHaveLength(ALL.length);
  expect(scripts.join('')).not.toContain('apt-helper');
});

const known = (state: unknown) => ({ known: true, state });

it.each([
  ['debian-version', 'ctl3', [], 0, true],
  ['debian-version', 'ctl1', [], 0, false],
  ['memory', 'ctl3', [], 0, false],
  ['disk-space', 'ctl3', [], 1900, false],
  ['disk-space', 'ctl3', [], 1700, true],
  ['package-source', 'ctl3', ['packages:host'], 0, true],
  ['package-source', 'ctl3', [], 0, false],
  ['package-source', 'ctl3', ['file:/etc/resolv.conf', 'packages:host'], 0, false],
])('with ctl3 new, %s on %s, the changes %j and %i MiB free, stops: %s', (...[rule, host, more, freeMiB, stops]) => {
  const facts = { disk: known({ freeMiB }), packages: known({ sources: [{ reachable: false }] }) };
  const each = (value: object) => new Map(ALL.map((name) => [name, value]));
  const input = { cluster, facts: each(facts), needs: each({ diskMiB: 3000 }) } as unknown as CheckInput;
  const changes = [change('ctl3'), ...more.map((resource) => change('ctl3', resource))];
  expect(stoppingOf([{ rule: `host.${rule}`, host } as Finding], input, changes)).toHaveLength(stops ? 1 : 0);
});
