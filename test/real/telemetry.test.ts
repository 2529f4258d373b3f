// Telemetry on the twins `telemetry` of specs/twins.json:
//   HASTACK_DEPLOY=telemetry npm run real -- test/real/telemetry.test.ts
// One instance of known lifetime lives through the group `usage`, whose steps build on each other.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ADMIN_PROGRAM } from '../../src/components/gnocchi/config.ts';
import { MEMBER } from '../../src/components/valkey/config.ts';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { power } from '../../src/lab/power.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import type { UsageReport } from '../../src/model/usage.ts';
import type { Session } from '../../src/openstack/session.ts';
import { autoscalingStack, guideTemplate } from './support/autoscaling.ts';
import { MINUTES, say, scratch } from './support/lab-tools.ts';
import { type MeteredInstance, meteredInstance } from './support/metered-instance.ts';
import { SPEC, TWINS, hastack, healthy, json } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { RESIDENT } from './support/tenant/state.ts';
import { tenantSession } from './support/tenant/tenant.ts';
import { ROOT } from './support/test-cloud.ts';
import { apiOf, soon } from './support/twin-cloud.ts';

/** Seconds. Each change of the instance is seen a few seconds late, which must be well below 1 % of its life. */
const LIFETIME = 1200;
/** It runs no API of Nova or Neutron. */
const LOST = 'tm3';

let lab: Lab;
let cloud: Awaited<ReturnType<typeof apiOf>>;
let member: Session;
let directory: string;

withResidentTenant();

describe.skipIf(TWINS === undefined)('telemetry', { timeout: 45 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    cloud = await apiOf(lab);
    member = await tenantSession(lab, cloud.client);
    directory = await scratch();
    await healthy();
  }, 6 * MINUTES);

  afterAll(async () => rm(directory, { recursive: true, force: true }));

  it('passes verify, and a second apply changes nothing', async () => {
    expect(await hastack('verify', '--lab', SPEC)).toContain('raised by an evaluator');
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
  });

  it('lists alarms after the database has closed their connections', async () => {
    // Once for each API.
    const lists = async () =>
      Promise.all([1, 2, 3].map(async () => member.request('alarming', { path: '/v2/alarms' })));
    const before = await lists();
    for (const host of ['tm1', 'tm2', 'tm3']) await on(host, "mariadb -e 'KILL USER aodh'");
    expect(await lists()).toEqual(before);
  });

  describe('usage', () => {
    let instance: MeteredInstance;

    it('begins with an instance that is rebuilt, resized, shelved and evacuated', async () => {
      instance = await meteredInstance(cloud, directory);
      await sleep(2 * MINUTES);
      await instance.rebuild();
      await instance.resize();
      await sleep(MINUTES);
      await instance.shelveFor(120);
      const host = await instance.host();
      await on(host, 'systemctl stop nova-compute');
      try {
        // Refused until Nova has missed the host's reports.
        await soon('it is evacuated', instance.evacuate);
      } finally {
        await on(host, 'systemctl start nova-compute');
      }
      expect(await instance.host()).not.toBe(host);
      await healthy();
    });

    it('meanwhile: a busy instance raises an alarm that scales a Heat group', async () => {
      const parameters = { image: 'private-image', flavor: RESIDENT, network: 'home' };
      const stack = await autoscalingStack(member, guideTemplate(ROOT), parameters);
      try {
        await stack.created();
        await stack.alarmIs('ok');
        expect(await stack.active()).toBe(1);
        await stack.alarmIs('alarm');
        await stack.grown();
        expect(await stack.active()).toBe(2);
      } finally {
        await stack.delete();
      }
    });

    it("meanwhile: new measures arrive unattended after Valkey's primary is powered off", async () => {
      await on(LOST, `${MEMBER} promote`);
      await power(lab, LOST, 'off');
      const cut = Date.now();
      try {
        await on('tm1', `${ADMIN_PROGRAM} probe 90`);
        say(`a new measure was aggregated ${(Date.now() - cut) / 1000} s after the power cut`);
        const path = `/v1/resource/instance/${instance.id}/metric/cpu/measures?granularity=60`;
        const newest = async () => (await cloud.admin.request<[string][]>('metric', { path })).at(-1)?.[0] ?? '';
        await soon(
          "Ceilometer's next sample",
          async () => expect(Date.parse(await newest())).toBeGreaterThan(cut),
          5 * MINUTES,
        );
      } finally {
        await power(lab, LOST, 'on');
      }
      await soon('all is healthy', healthy, 5 * MINUTES);
      expect(await on(LOST, `${MEMBER} state`)).toBe('replica');
    });

    it('agrees with its lifetime within 1 %, also after its rows and its project are gone', async () => {
      await sleep(Math.max(0, LIFETIME - instance.age()) * 1000);
      const from = new Date(Date.now() - (instance.age() + 5) * 1000).toISOString();
      const known = await instance.delete();
      const deleted = Date.now();
      const reported = async (after: number) =>
        soon('usage is recorded', async () => {
          const { projects, gaps, recordedUntil } = await json<UsageReport>('usage', '--from', from);
          expect(Date.parse(recordedUntil)).toBeGreaterThan(after);
          return { project: projects.find(({ name }) => name === instance.name), gaps };
        });
      const before = await reported(deleted);
      say(`known ${JSON.stringify(known)}, reported ${JSON.stringify(before.project)}`);
      expect(before.gaps).toEqual([]);
      for (const figure of ['vcpuHours', 'memoryGiBHours', 'diskGiBHours'] as const)
        expect(Math.abs((before.project?.[figure] ?? 0) / known[figure] - 1), figure).toBeLessThan(0.01);
      await on('tm1', 'setsid -w runuser -u nova -- /usr/local/lib/hastack/nova-purge 0');
      const rows = `SELECT uuid FROM nova.instances UNION SELECT uuid FROM nova.shadow_instances`;
      expect(await on('tm1', `mariadb -N -e '${rows}'`)).not.toContain(instance.id);
      await instance.removeProject();
      expect(await reported(Date.now())).toEqual(before);
      expect(await hastack('usage', '--csv', '--lab', SPEC)).toContain(`"${instance.name}","Default"`);
    });
  });

  it('raises an alert when Valkey is nearly full', async () => {
    // A replica ignores its limit, so nothing is refused.
    const limit = async (bytes: string) => on(LOST, `${MEMBER} cli -e config set maxmemory ${bytes}`);
    const [used = '', was = ''] = (await on(LOST, `${MEMBER} memory`)).split(' ');
    const alerts = `curl -sf http://${lab.cluster.hosts[0]?.addresses['data']}:9090/api/v1/query?query=ALERTS`;
    await limit(used);
    try {
      const firing = /"alertname":"ValkeyNearlyFull","alertstate":"firing"/;
      await soon('it fires', async () => expect(await on('tm1', alerts)).toMatch(firing), 5 * MINUTES);
    } finally {
      await limit(was);
    }
  });

  it('passes the drill', async () => {
    await healthy();
    const [drill] = (await json<DrillReport>('drill', '--yes', SPEC, 'valkey-primary-off')).drills;
    expect(drill?.verdict, drill?.reason).toBe('pass');
  });

  it('keeps the measures in a backup, and refills a replaced primary', async () => {
    await healthy();
    expect(await hastack('backup', '--verify', '--to', join(directory, 'backups'), '--lab', SPEC)).toContain('valkey');
    const metrics = async (host: string) => Number(await on(host, `${MEMBER} cli --raw dbsize`));
    await on(LOST, `${MEMBER} promote`);
    const before = await metrics(LOST);
    expect(before).toBeGreaterThan(0);
    await hastack('lab', 'wipe', '--spec', SPEC, LOST);
    await hastack('lab', 'up', SPEC);
    await hastack('host', 'replace', '--old-is-off', '--yes', '--lab', LOST, SPEC);
    // Less the metrics of earlier probes, which the janitor removes.
    expect(await metrics(LOST)).toBeGreaterThanOrEqual(before - 2);
    await on(LOST, `${ADMIN_PROGRAM} probe 60`);
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
  });
});

async function on(host: string, script: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(lab, host, { text: script, timeout: 600 });
  expect(code, `${script}: ${stdout}${stderr}`).toBe(0);
  return stdout.trim();
}
