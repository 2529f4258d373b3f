// What all OpenStack services share, rendered for a cloud: one sum of connections, every broker, accounts by name.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { runShell } from '../../../test/support/run-shell.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { ClusterContext, Contributions } from '../../model/component.ts';
import { serviceLimits } from '../../model/service-load.ts';
import { clusterContext } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';
import { connectedScript } from './connected.ts';
import { databaseUrl, poolSizes } from './database.ts';
import { workerRule } from './failure.ts';
import { authtokenSection, clientSection, serviceUserSection } from './identity.ts';
import { RABBIT, transportUrl } from './messaging.ts';
import { cacheServers, concurrencySection, lockDirectory } from './sections.ts';
import { workerGroup, workerHealth, workerUnit } from './worker-group.ts';

function contextOf(cluster: Cluster): ClusterContext {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const account = { component: 'nova', hosts: ['ctl1'] };
  const real = clusterContext({ cluster, deployed, identity: fakeIdentity(cluster, deployed) });
  // An account of a service, whether this version deploys it or not.
  const added: Readonly<Record<string, readonly unknown[]>> = {
    serviceUser: [{ name: 'probe', secret: 'p', roles: ['service'], ...account }],
    messageUser: [{ user: 'probe', vhost: 'probe', secret: 'p', ...account }],
  };
  return {
    ...real,
    contributions: ((kind: keyof Contributions) => [
      ...real.contributions(kind),
      ...(added[kind] ?? []),
    ]) as ClusterContext['contributions'],
    secret: (name) => (name === 'p' ? 'a/b@c' : real.secret(name)),
  };
}

const ctx = contextOf(cloudCluster());

describe('pools of database connections', () => {
  const sum = (context: ClusterContext): number => {
    const { max_pool_size: kept, max_overflow: more } = poolSizes(context);
    const pools = context
      .contributions('database')
      .reduce((total, { pools: each = 1, hosts }) => total + each * hosts.length, 0);
    return pools * (kept + more);
  };

  it.each([1, 4, 8, 16, 64])('stay below max_connections together with %i workers', (workers) => {
    const { services } = cloudCluster();
    const hosts = ['ctl1', 'ctl2', 'ctl3'];
    const busy = Object.fromEntries(
      Object.entries(services).map(([name, options]) => [name, { hosts, ...options, workers }]),
    );
    const context = contextOf(cloudCluster({ services: busy }));
    expect(sum(context)).toBeLessThan(serviceLimits(context.cluster).database);
    expect(poolSizes(context).max_pool_size).toBeGreaterThanOrEqual(1);
  });

  it('are as large as oslo wants them where there is room', () => {
    expect(poolSizes(contextOf(cloudCluster({ services: { galera: {}, keystone: {} } })))).toEqual({
      max_pool_size: 10,
      max_overflow: 20,
    });
  });
});

it('a database is reached through the internal VIP, by TLS', () => {
  expect(databaseUrl(ctx, 'placement')).toMatch(
    /^mysql\+pymysql:\/\/placement:[^@]+@10\.10\.10\.10\/placement\?.*ssl_ca=/,
  );
  expect(() => databaseUrl(ctx, 'nothing')).toThrow('database nothing');
});

describe('messaging', () => {
  it('reaches every member by TLS, with a password that fits a URL', () => {
    expect(transportUrl(ctx, 'probe')).toBe(
      'rabbit://probe:a%2Fb%40c@10.10.10.11:5671,probe:a%2Fb%40c@10.10.10.12:5671,probe:a%2Fb%40c@10.10.10.13:5671/probe',
    );
  });

  it('uses streams only with what oslo.messaging asks for with them', () => {
    expect(RABBIT).toMatchObject({
      rabbit_stream_fanout: true,
      rabbit_transient_quorum_queue: true,
      rabbit_qos_prefetch_count: 1,
    });
  });
});

describe('identity', () => {
  it('checks tokens through the internal VIP with the cache of all hosts', () => {
    expect(authtokenSection(ctx, 'probe', 'compute')).toMatchObject({
      www_authenticate_uri: 'https://cloud.example.org:5000/v3',
      auth_url: 'https://10.10.10.10:5000/v3',
      username: 'probe',
      password: 'a/b@c',
      memcached_servers: cacheServers(ctx).join(','),
      service_token_roles_required: true,
    });
    expect(cacheServers(ctx)).toHaveLength(3);
  });

  it('calls other services as the service user', () => {
    expect(clientSection(ctx, 'probe')).toMatchObject({ valid_interfaces: 'internal', project_name: 'service' });
    expect(serviceUserSection(ctx, 'probe')).toMatchObject({ send_service_user_token: true, username: 'probe' });
    expect(() => clientSection(ctx, 'nobody')).toThrow('service user nobody');
  });
});

describe('workers', () => {
  const group = workerGroup(ctx, { id: 'probe', component: 'keystone', unit: 'no-such-worker' });

  it('are read by what systemd and the sockets say', () => {
    const { code, stdout } = runShell(group.read('ctl1').text);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^no-such-worker 1 \S+, not connected to RabbitMQ\n$/);
    expect(group.parse('ctl1', stdout)).toMatchObject({ running: false, detail: expect.stringContaining(', not') });
    expect(group.parse('ctl1', 'no-such-worker 0 active, connected to RabbitMQ\n').running).toBe(true);
    expect(workerHealth(ctx, 'Probe', 'x')).toMatchObject({ connected: { unit: 'x', ports: [5671] } });
  });

  it('see the connection of a process of the unit, a real one', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'connected-'));
    const broker = createServer().listen(0, '127.0.0.1');
    await once(broker, 'listening');
    const { port } = broker.address() as AddressInfo;
    const client = connect(port, '127.0.0.1');
    await once(client, 'connect');
    // This process is the unit's.
    writeFileSync(join(directory, 'cgroup.procs'), `${process.pid}\n`);
    const fake = `#!/bin/sh\nprintf 'ControlGroup=/../../..%s\\nActiveState=active\\n\\nControlGroup=\\nActiveState=failed\\n' ${directory}\n`;
    writeFileSync(join(directory, 'systemctl'), fake, { mode: 0o755 });
    const ask = (to: number): string => {
      const script = connectedScript(
        [to],
        [
          { label: 3, unit: 'worker' },
          { label: 7, unit: 'other' },
        ],
      );
      return runShell(`PATH=${directory}:$PATH; export PATH\n${script}`).stdout;
    };
    try {
      expect(ask(port)).toBe('3 0 active, connected to RabbitMQ\n7 1 failed, not connected to RabbitMQ\n');
      expect(ask(port === 1 ? 2 : port - 1)).toMatch(/^3 1 active, not connected to RabbitMQ\n/);
    } finally {
      client.destroy();
      broker.close();
      rmSync(directory, { recursive: true });
    }
  });

  it('cost a call at most its timeout when one dies', () => {
    const { interruption } = workerRule(ctx, { id: 'probe', title: 'Probe', conf: 'probe.conf' });
    expect(interruption['host-power']?.terms[0]?.seconds.high).toBe(60);
  });

  it('keep locks where no unit removes them', () => {
    expect(concurrencySection('nova')).toEqual({ lock_path: lockDirectory('nova') });
    expect(lockDirectory('nova')).not.toMatch(/^\/(?:run|var\/lock)/);
    expect(workerUnit()['Service']).toMatchObject({ RuntimeDirectoryPreserve: 'yes', Restart: 'always' });
  });
});
