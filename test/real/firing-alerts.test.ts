// Alerts as the console tells them, from Debian's Alertmanager on loopback with the configuration that clusters get. Left out where
// it is not installed.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { alertmanagerYml } from '../../src/components/monitoring/alertmanager.ts';
import { HEARTBEAT } from '../../src/components/monitoring/prometheus.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { systemRandom } from '../../src/lib/system-random.ts';
import { watchAlerts } from '../../src/server/alerts.ts';
import type { AlertWatch } from '../../src/server/alerts.ts';
import { hasAlertmanager, openAlertmanager, until } from '../support/alertmanager.ts';
import type { TestAlertmanager } from '../support/alertmanager.ts';
import { monitoredCluster, monitoredContext } from '../support/monitored-cluster.ts';
import { toldAlert } from '../support/told-alert.ts';

describe.skipIf(!hasAlertmanager)('alerts that fire', () => {
  // It tells nobody else.
  const { alertReceivers: _, ...cluster } = monitoredCluster();
  let manager: TestAlertmanager;
  let watch: AlertWatch;
  beforeAll(async () => {
    manager = await openAlertmanager(alertmanagerYml(monitoredContext(cluster)));
    const transport = { connect: async (host: string) => manager.host(host) };
    const run = { command: 'serve', stateRoot: '/nowhere', clock: systemClock, random: systemRandom };
    watch = watchAlerts({ ...run, cluster, transport, emit: () => undefined });
    await until(() => watch.now()?.state === 'known');
  });
  afterAll(async () => {
    await watch?.close();
    await manager?.close();
  });

  it('are told with what users notice and what helps, without what another one explains', async () => {
    expect(watch.now()).toEqual({ state: 'known', since: null, why: null, firing: [] });
    const told = [
      toldAlert('PacketsLost', { host: 'ctl2' }),
      toldAlert('HostSilent', { host: 'ctl3' }),
      toldAlert('ServiceStopped', { host: 'ctl3', unit: 'memcached.service' }),
    ];
    await manager.raise([...told, { labels: { alertname: HEARTBEAT } }, { labels: { alertname: 'OfMyOwn' } }]);
    const summaries = (): readonly string[] =>
      watch
        .now()
        ?.firing.map(({ summary }) => summary)
        .toSorted() ?? [];
    // What explains another one is known a moment later.
    await until(() => summaries().length === 3 && !summaries().join().includes('memcached'));
    expect(summaries()).toEqual(['OfMyOwn', expect.stringMatching(/^ctl2 retransmits/), 'ctl3 does not answer']);
    expect(watch.now()?.firing[0]).toMatchObject({
      severe: true,
      users: 'Instances on it are down. Its services fail over if the other hosts are healthy.',
      remedy: expect.stringContaining('hastack host power on ctl3'),
    });
  });

  it('are not told any more when it is away: that is said instead', async () => {
    await manager.close();
    await until(() => watch.now()?.state === 'silent');
    expect(watch.now()).toEqual({
      state: 'silent',
      since: expect.any(String),
      why: expect.stringContaining('ctl1: curl'),
      firing: [],
    });
  });
});
