// Alerts about a host that is worked on, with Debian's Alertmanager on loopback: nobody is told of that host, everybody of the
// others, and all is told again afterwards. Left out where it is not installed.
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { COMPONENTS } from '../../src/components/registry.gen.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import type { RunEvent } from '../../src/model/event.ts';
import { clusterComponents } from '../../src/run/desired.ts';
import { HostSilence } from '../../src/operations/monitoring/host-silence.ts';
import type { Session } from '../../src/remote/transport.ts';
import { freePort, hasAlertmanager, openAlertmanager, until } from '../support/alertmanager.ts';
import type { TestAlertmanager } from '../support/alertmanager.ts';
import { fakeIdentity } from '../support/fake-identity.ts';
import { monitoredCluster } from '../support/monitored-cluster.ts';

interface Told {
  readonly status: string;
  readonly labels: Readonly<Record<string, string>>;
}

describe.skipIf(!hasAlertmanager)('alerts about a host that is worked on', () => {
  const told: Told[] = [];
  const events: RunEvent[] = [];
  const sessions = new Map<string, Session>();
  let hook: Server;
  let manager: TestAlertmanager;
  const cluster = monitoredCluster();
  const deployed = clusterComponents(cluster, COMPONENTS);
  const work = {
    context: { cluster, deployed, identity: fakeIdentity(cluster, deployed) },
    input: { user: 'anna' },
    engine: { clock: systemClock, emit: (event: RunEvent) => void events.push(event) },
  };

  beforeAll(async () => {
    hook = createServer((request, response) => {
      let text = '';
      request.setEncoding('utf8').on('data', (part: string) => (text += part));
      request.on('end', () => {
        told.push(...(JSON.parse(text) as { readonly alerts: readonly Told[] }).alerts);
        response.end();
      });
    });
    const port = await freePort(hook);
    const receiver = { name: 'hook', webhook_configs: [{ url: `http://127.0.0.1:${port}/` }] };
    const route = { receiver: 'hook', group_by: ['host'], group_wait: '0s', group_interval: '1s' };
    manager = await openAlertmanager(stringify({ route, receivers: [receiver] }));
    for (const name of ['ctl1', 'ctl2']) sessions.set(name, await manager.host(name));
  });
  afterAll(async () => {
    await Promise.all([...sessions.values()].map(async (session) => session.close()));
    await manager.close();
    hook.close();
  });
  beforeEach(() => void told.splice(0));

  async function raise(alertname: string, ...hosts: readonly string[]): Promise<void> {
    await manager.raise(hosts.map((host) => ({ labels: { alertname, host } })));
  }
  const hostsTold = (): readonly string[] => [...new Set(told.map(({ labels }) => labels['host'] ?? ''))].toSorted();
  const silences = async () => {
    const all = (await (await fetch(`${manager.url}/api/v2/silences`)).json()) as readonly {
      readonly status: { readonly state: string };
      readonly endsAt: string;
      readonly createdBy: string;
    }[];
    return all.filter(({ status }) => status.state === 'active');
  };

  it('reach nobody until the work is done; those about others do', async () => {
    const silence = new HostSilence(work, 'ctl1');
    await silence.begin(sessions);
    await raise('First', 'ctl1', 'ctl2', 'ctl11');
    await until(async () => hostsTold().length >= 2);
    await systemClock.sleep(1500);
    expect(hostsTold()).toEqual(['ctl11', 'ctl2']);
    await silence.end(sessions);
    expect(await silences()).toEqual([]);
    await until(async () => hostsTold().includes('ctl1'));
    expect(events).toEqual([]);
  });

  it('come back by themselves when the run is killed, and the next run makes no second silence', async () => {
    const killed = new HostSilence(work, 'ctl1');
    await killed.begin(sessions);
    const [left, ...more] = await silences();
    expect(more).toEqual([]);
    expect(left?.createdBy).toMatch(/^anna@/);
    expect(Date.parse(left?.endsAt ?? '') - Date.now()).toBeLessThanOrEqual(15 * 60_000);
    const next = new HostSilence(work, 'ctl1');
    await next.begin(sessions);
    await next.leave(sessions);
    const [kept, ...others] = await silences();
    expect(others).toEqual([]);
    expect(Date.parse(kept?.endsAt ?? '') - Date.now()).toBeGreaterThan(7 * 3_600_000);
    // As `--end` does it, from another process.
    await new HostSilence(work, 'ctl1').end(sessions);
    expect(await silences()).toEqual([]);
    await killed.end(sessions);
  });

  it('hold no work up when Alertmanager is away: that is said', async () => {
    await manager.close();
    const silence = new HostSilence(work, 'ctl1');
    await silence.begin(sessions);
    await silence.end(sessions);
    expect(events.map((event) => ('message' in event ? event.message : ''))).toEqual([
      expect.stringMatching(/^alerts about ctl1 are not silenced: ctl1: curl/),
      expect.stringMatching(/^alerts about ctl1 stay silenced for a while/),
    ]);
  });
});
