// Monitoring of a whole cloud: a quiet time raises nothing, what it costs, and the alerts of Ceph by real faults. That alerts are
// told by mail shows monitoring.test.ts. HASTACK_QUIET_MINUTES=60 watches for an hour. On twins of examples/five-servers.yaml that
// are up and deployed to, with `monitoring: {}` and `ceph: { metrics: true }` among their services:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/monitoring-cloud.test.ts
import { describe, expect, it } from 'vitest';
import { systemClock } from '../../src/lib/system-clock.ts';
import { CEPH_FAULTS, EXTERNAL_LINK_FAULT } from './support/alert-faults.ts';
import type { Act } from './support/alert-faults.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';
import { costOver, panelsOf, prometheusAt } from './support/monitoring-looks.ts';
import { SPEC, TWINS, hastack, on } from './support/running-twins.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant();

const QUIET_MINUTES = Number(process.env['HASTACK_QUIET_MINUTES'] ?? 5);
const FIRING = 'ALERTS{alertstate="firing"}';
const ask = prometheusAt('10.10.10.11', on);

async function act(acts: readonly Act[]): Promise<void> {
  for (const each of acts) {
    if ('lab' in each) await hastack('lab', ...each.lab, '--spec', SPEC);
    else await Promise.all(each.on.map(async (host) => on(host, each.run)));
  }
}

async function untilRaised(what: string, enough: (names: readonly string[]) => boolean): Promise<void> {
  const began = performance.now();
  await until(what, 420, async () => {
    await systemClock.sleep(3000);
    return enough((await ask(FIRING)).map(({ metric }) => metric['alertname'] ?? ''));
  });
  say(`${what}: ${((performance.now() - began) / 1000).toFixed(0)} s`);
}

const silence = async (): Promise<void> => untilRaised('nothing is raised', (names) => names.length === 0);

describe.skipIf(TWINS === undefined)('monitoring of a whole cloud', { timeout: (QUIET_MINUTES + 15) * MINUTES }, () => {
  it.each([...CEPH_FAULTS, EXTERNAL_LINK_FAULT])(
    'raises $alerts, and takes it back',
    async ({ alerts, begins, ends }) => {
      await silence();
      try {
        await act(begins);
        await untilRaised(alerts.join(', '), (names) => alerts.every((name) => names.includes(name)));
      } finally {
        await act(ends);
      }
      await silence();
      expect(await ask('ceph_health_status < 2')).not.toEqual([]);
    },
  );

  it('has something to draw in every panel of the dashboard for Grafana', async () => {
    const panels = await panelsOf(await hastack('export', '--json', SPEC), ask);
    expect(panels.map(({ title }) => title)).toContain('Used Ceph capacity');
    expect(panels.filter(({ lines }) => lines === 0)).toEqual([]);
  });

  it(`raises nothing in ${QUIET_MINUTES} quiet minutes`, async () => {
    await silence();
    await costOver(QUIET_MINUTES, ['ctl1', 'ctl2', 'ctl3', 'cmp1'], on);
    expect(await ask(`count_over_time(${FIRING}[${QUIET_MINUTES}m])`)).toEqual([]);
    expect(await ask(`min_over_time(up{job="node"}[${QUIET_MINUTES}m]) == 1`)).toHaveLength(5);
  });
});
