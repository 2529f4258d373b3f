// Maintenance that is begun in the console, on hosts in memory: what is refused, who its journal names, and that it stops in
// good order with the console.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import { systemClock } from '../lib/system-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import { HastackError } from '../model/error.ts';
import { clusterComponents } from '../run/desired.ts';
import { ensureIdentity, WHAT_IS_DUE } from '../run/identity/identity.ts';
import { openSecrets } from '../store/secrets.ts';
import { openStateDirectory } from '../store/state-directory.ts';
import type { Now } from '../console/contract/now.ts';
import { Background } from './background.ts';
import { lookAt } from './live.ts';
import { Maintenance } from './maintenance.ts';
import { Records } from './records.ts';
import { livingHosts } from './testing/living-hosts.ts';

const root = mkdtempSync(join(tmpdir(), 'hastack-console-maintenance-'));
const cluster = sampleCluster();
const working: boolean[] = [];
const on = {
  working: (isWorking: boolean) => void working.push(isWorking),
  failed: (error: unknown) => {
    throw error;
  },
};
const order = { work: 'reboot', hosts: ['ctl1'], stopInstances: false, by: '1a2b3c4d' } as const;

beforeAll(async () => {
  const state = openStateDirectory(root);
  const keeper = await openSecrets({ ...state, recipients: [], random: systemRandom });
  const deployed = clusterComponents(cluster, COMPONENTS);
  await ensureIdentity({ cluster, deployed, renew: WHAT_IS_DUE, clock: systemClock, keeper });
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

function console(signal?: AbortSignal) {
  const hosts = livingHosts(cluster, systemClock, root);
  const input = signal === undefined ? hosts.input : { ...hosts.input, signal };
  const background = new Background(on);
  return { hosts, background, maintenance: new Maintenance({ input, cloud: undefined, background }) };
}

it('says what it would do, then does it once, and its journal names the log-in', async () => {
  const { maintenance, background } = console();
  expect(await maintenance.plan(order)).toMatchObject({ hosts: [{ host: 'ctl1', refusal: null, lost: [] }] });
  expect(maintenance.task).toBeNull();
  maintenance.begin(order);
  expect(() => maintenance.begin(order)).toThrow('there is maintenance already');
  await background.ended();
  expect(maintenance.task).toMatchObject({ now: null, trouble: null, by: '1a2b3c4d' });
  expect(maintenance.task?.steps.at(-1)).toMatchObject({ host: 'ctl1', step: 'in use again', ok: true });
  expect(working).toEqual([true, false]);
  expect(new Records(root).runs()[0]).toMatchObject({
    command: 'maintenance',
    typed: 'maintenance --reboot ctl1',
    by: expect.stringMatching(/^console-1a2b3c4d@/),
    result: 'ok',
  });
});

it('refuses what cannot be meant', async () => {
  const { maintenance } = console();
  await expect(maintenance.plan({ work: 'reboot', hosts: ['ctl9'] })).rejects.toMatchObject({ code: 'usage' });
  await expect(maintenance.plan({ work: 'reboot', hosts: [] })).rejects.toMatchObject({ code: 'refused' });
  expect(() => maintenance.begin({ ...order, work: 'leave', hosts: ['ctl1', 'ctl2'] })).toThrow('only one server');
  expect(maintenance.task).toBeNull();
});

it('stops in good order when the console ends', async () => {
  const stop = new AbortController();
  const { hosts, maintenance, background } = console(stop.signal);
  // It waits for this one to be well.
  hosts.ill.set('ctl2 memcached', 'it does not answer');
  maintenance.begin(order);
  while (maintenance.task?.now !== 'ctl1: the others are well') await systemClock.sleep(20);
  stop.abort(new HastackError({ code: 'interrupted', message: 'the console was closed', hint: 'again' }));
  await background.ended();
  expect(maintenance.task?.trouble).toContain('the console was closed');
  expect(new Records(root).runs().map(({ result }) => result)).toContain('interrupted');
  const next = console();
  next.maintenance.begin(order);
  await next.background.ended();
  expect(next.maintenance.task).toMatchObject({ trouble: null });
});

it('says of a server that is out of use who wanted that, and what its absence costs', async () => {
  const { hosts, maintenance, background } = console();
  const stop = new AbortController();
  const live = await lookAt({
    input: { ...hosts.input, signal: stop.signal },
    twins: false,
    log: { append: () => undefined },
    failed: on.failed,
  });
  const seen = async (enough: (now: Now) => boolean): Promise<Now> => {
    const now = JSON.parse(live.now()) as Now;
    return enough(now) ? now : systemClock.sleep(50).then(async () => seen(enough));
  };
  const ctl3 = ({ hosts: [, , third] }: Now) => third;
  maintenance.begin({ ...order, work: 'leave', hosts: ['ctl3'] });
  await background.ended();
  const since = expect.stringMatching(/^\d{4}-.*Z$/) as string;
  const by = expect.stringMatching(/^console-1a2b3c4d@/) as string;
  const still = await seen((now) => ctl3(now)?.outOfUse !== null && now.verdict !== 'asking');
  expect([still.verdict, ctl3(still)]).toMatchObject(['safe', { state: 'well', outOfUse: { since, by, needs: [] } }]);
  hosts.cut('ctl3');
  const off = await seen((now) => ctl3(now)?.state === 'away');
  expect(ctl3(off)?.outOfUse).toEqual({ since, by, lost: [], needs: ['ctl1', 'ctl2'] });
  hosts.restore('ctl3');
  maintenance.begin({ ...order, work: 'return', hosts: ['ctl3'] });
  await background.ended();
  await seen((now) => ctl3(now)?.outOfUse === null && now.verdict === 'safe');
  stop.abort(new Error('enough'));
  await live.ended;
}, 60_000);
