// The console's prediction for running instances, against a fake Nova and Placement on loopback.
// Each host starts with its share of the instances, of 4 GiB each: desktop-1 and desktop-4 are on srv1 of three hosts.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { FENCING_CHECK } from '../../../src/components/pacemaker/overview.ts';
import { TEXTS } from '../../../src/console/texts/languages.ts';
import { verdictWords } from '../../../src/console/words.ts';
import type { Status } from '../../../src/operations/status/flow.ts';
import { systemClock } from '../../../src/lib/system-clock.ts';
import { hostsWithRole } from '../../../src/model/cluster.ts';
import { Cloud } from '../../../src/server/cloud.ts';
import { predictEvacuation } from '../../../src/server/evacuation.ts';
import { Judge } from '../../../src/server/now.ts';
import { fakeCloud } from '../../../src/server/testing/fake-cloud.ts';
import { checkSpec, requireCluster } from '../../../src/spec/check.ts';

const AT = '2026-12-24T07:00:00.000Z';
const HEALTHY: Status = {
  at: AT,
  healthy: true,
  checks: [],
  vips: [],
  redundancy: [],
  lifetimes: [],
  unreachable: [],
  outOfUse: [],
  asking: [],
};

async function cloudOn(spec: string) {
  const cluster = requireCluster(checkSpec(readFileSync(join(import.meta.dirname, spec), 'utf8'), spec));
  const api = await fakeCloud(
    6,
    hostsWithRole(cluster, 'compute').map(({ name }) => name),
  );
  const login = { url: api.url, user: 'admin', password: 'secret', project: { name: 'admin' } };
  const cloud = new Cloud({ login, trust: {}, owner: 'physics', clock: systemClock });
  onTestFinished(async () => {
    await cloud.close();
    await api.close();
  });
  const edit = (number: number, change: Partial<(typeof api.instances)[number]>): void => {
    Object.assign(api.instances[number - 1] ?? {}, change);
  };
  const predict = async (change: Partial<Status> = {}) => {
    cloud.changed();
    const status = { ...HEALTHY, ...change };
    const now = { ...new Judge(cluster, false).now(status), alerts: null, trouble: null };
    const evacuation = await predictEvacuation({ cluster, status, now }, cloud);
    const srv1 = evacuation.hosts[0]?.groups.map(
      ({ outcome, names }) => `${outcome} ${names.map((name) => name.at(-1)).join()}`,
    );
    return { evacuation, srv1, verdict: verdictWords(now, TEXTS.en, evacuation) };
  };
  return { api, edit, predict };
}

it('says that instances on shared storage crash and reboot', async () => {
  const { srv1, verdict } = await (await cloudOn('bond-vlans.yaml')).predict();
  expect(srv1).toEqual(['reboots 1,4']);
  expect(verdict.title).toBe(TEXTS.en.verdict.safe);
  expect(verdict.lines).toContain('Would crash and reboot on another host: 5 running instances.');
});

it('gives the remaining capacity by priority, also to stopped instances', async () => {
  const { api, edit, predict } = await cloudOn('bond-vlans.yaml');
  api.memoryMiB = 3 * 4096;
  expect((await predict()).srv1).toEqual(['reboots 1,4']);
  api.disabled.add('srv3');
  expect(await predict()).toMatchObject({
    srv1: ['reboots 1', 'no-capacity 4'],
    verdict: { title: TEXTS.en.verdict.servicesSafe },
  });
  edit(4, { metadata: { HA_Priority: '10' } });
  expect((await predict()).srv1).toEqual(['reboots 4', 'no-capacity 1']);
  edit(4, { status: 'SHUTOFF' });
  expect((await predict()).srv1).toEqual(['no-capacity 1']);
});

it('counts root and ephemeral disks as local', async () => {
  const { edit, predict } = await cloudOn('pair-nas.yaml');
  edit(3, { bootsFromVolume: true });
  edit(5, { bootsFromVolume: true, ephemeral: 10, status: 'ACTIVE' });
  expect((await predict()).srv1).toEqual(['local-disk 1,5', 'reboots 3']);
});

it('leaves paused instances and those that opted out', async () => {
  const { edit, predict } = await cloudOn('bond-vlans.yaml');
  edit(1, { status: 'PAUSED' });
  edit(4, { metadata: { HA_Enabled: 'False' } });
  expect((await predict()).srv1).toEqual(['not-evacuable 1', 'opted-out 4']);
});

it('leaves an instance with a TPM', async () => {
  const { edit, predict } = await cloudOn('bond-vlans.yaml');
  edit(1, { metadata: { 'hastack-tpm': 'true' } });
  expect((await predict()).srv1).toEqual(['tpm 1', 'reboots 4']);
});

it('takes the state of fencing from Pacemaker', async () => {
  const { predict } = await cloudOn('bond-vlans.yaml');
  const fencing = { ready: true, lacks: [], last: null };
  const pacemaker = { controller: 'srv2', quorate: true, maintenance: false, nodes: [], failed: [], fencing };
  const check = { host: 'srv1', component: 'pacemaker', name: FENCING_CHECK, ok: true, detail: '' };
  expect((await predict({ pacemaker, checks: [check] })).srv1).toEqual(['reboots 1,4']);
  for (const broken of [
    { pacemaker, checks: [{ ...check, ok: false }] },
    { pacemaker, checks: [] },
    { pacemaker: { ...pacemaker, maintenance: true }, checks: [check] },
  ])
    expect((await predict(broken)).srv1).toEqual(['no-fencing 1,4']);
});

it('knows that a second failure would stop evacuation', async () => {
  const { predict } = await cloudOn('bond-vlans.yaml');
  const { srv1, evacuation } = await predict({ unreachable: [{ host: 'srv3', reason: 'timed out', since: AT }] });
  expect(srv1).toEqual(['evacuation-blocked 1,4']);
  expect(evacuation.hosts.map(({ name }) => name)).toEqual(['srv1', 'srv2']);
});

it('predicts nothing from stale data', async () => {
  const { api, predict } = await cloudOn('bond-vlans.yaml');
  await predict();
  await api.close();
  expect((await predict()).evacuation).toEqual({ hosts: [], trouble: expect.stringContaining('no answer') });
}, 30_000);
