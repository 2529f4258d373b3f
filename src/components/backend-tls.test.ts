import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import type { Cluster } from '../model/cluster.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import { COMPONENTS } from './registry.gen.ts';

const plain = cloudCluster();
const encrypted: Cluster = { ...plain, tls: { backends: true } };

function resources(cluster: Cluster, host: string): ReadonlyMap<string, string> {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const steps = desiredState(cluster, deployed, fakeIdentity(cluster, deployed)).components.flatMap((c) => c.steps);
  const all = steps.flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []));
  return new Map(all.map(({ id, desired }) => [id, JSON.stringify(desired)]));
}

describe('tls.backends', () => {
  const [first, second] = [resources(encrypted, 'ctl1'), resources(encrypted, 'ctl2')];

  it('reaches every HTTP server of another host at a port that its proxy serves and its firewall opens', () => {
    const backends = (first.get('file:/etc/haproxy/haproxy.cfg') ?? '').split('\\nbackend ').slice(1);
    const servers = backends.flatMap((each) =>
      /^[\w-]+\\n +mode tcp/.test(each) ? [] : each.match(/server ctl2[^\\]*/g),
    );
    const firewall = [...second].find(([id]) => id.startsWith('nftables'))?.[1];
    expect(servers.length).toBeGreaterThan(15);
    for (const server of servers) {
      const [, address, port] =
        / ([\d.]+):(\d+) ssl verify required ca-file ca.crt verifyhost ctl2 /.exec(server ?? '') ?? [];
      expect(second.get('file:/etc/haproxy/hastack-backend-tls.cfg')).toContain(`bind ${address}:${port} ssl`);
      expect(firewall).toContain(`tcp dport ${port} accept`);
    }
  });

  it('restarts no API but Keystone, and leaves compute hosts alone', () => {
    const changed = [...resources(plain, 'ctl1')].filter(([id, desired]) => first.get(id) !== desired);
    expect(changed.map(([id]) => id.replace(/^nftables.*/, 'nftables')).toSorted()).toEqual([
      'file:/etc/haproxy/haproxy.cfg',
      'file:/etc/keystone/keystone.conf',
      'nftables',
    ]);
    expect(resources(encrypted, 'cmp1')).toEqual(resources(plain, 'cmp1'));
  });
});
