// That services answer at the VIPs the spec names: proxies, firewall and catalogue from the same declaration.
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import { clusterContext, contributionsOf } from '../run/context.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import type { FileDesired } from '../resources/file.ts';
import { SERVICES, SERVICE_NAMES } from '../spec/services.ts';
import { COMPONENTS } from './registry.gen.ts';

const DESK = {
  name: 'desk',
  network: 'management',
  address: '10.10.1.30',
  routerId: 7,
  hosts: ['ctl2', 'ctl1', 'ctl3'],
};
const ALONE = { ...DESK, name: 'alone', address: '10.10.1.29', routerId: 8, hosts: ['ctl1'] };
const EDGE = { ...DESK, name: 'edge', address: '10.10.1.28', routerId: 9 };
const cluster = cloudCluster({
  vips: [...cloudCluster().vips, DESK, ALONE, EDGE],
  services: {
    ...cloudCluster().services,
    horizon: { vip: 'desk' },
    keystone: { vip: 'desk' },
    desktops: { vip: 'edge' },
    valkey: {},
    gnocchi: {},
    aodh: {},
    octavia: {},
    barbican: {},
    swift: { devices: ['/dev/sdb'] },
  },
});
const deployed = clusterComponents(cluster, COMPONENTS);
const identity = fakeIdentity(cluster, deployed);

describe('a service with a VIP of its own', () => {
  const ctx = clusterContext({ cluster, deployed, identity });
  const state = desiredState(cluster, deployed, identity);
  const fileOn = (host: string, path: string): string => {
    const found = state.components
      .flatMap(({ steps }) => steps)
      .flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []))
      .map(({ desired }) => desired as FileDesired)
      .find((desired) => desired.type === 'file' && desired.path === path);
    return found?.type === 'file' ? found.content : '';
  };

  it('stands in the catalogue with it', () => {
    expect(ctx.endpointUrl('identity', 'public')).toBe('https://10.10.1.30:5000/v3');
    expect(ctx.endpointUrl('identity', 'internal')).toBe('https://10.10.10.10:5000/v3');
  });

  it('is served there and not at the common one', () => {
    const proxy = fileOn('ctl1', '/etc/haproxy/haproxy.cfg');
    expect(proxy).toContain('bind 10.10.1.30:443 ssl crt haproxy-desk.pem');
    expect(proxy).not.toContain('bind 10.10.1.10:443');
    expect(fileOn('ctl1', '/etc/keepalived/keepalived.conf')).toMatch(/vrrp_instance desk \{[^}]*priority 240/);
  });

  it('sends nothing into the network where one host alone may hold it', () => {
    expect(fileOn('ctl1', '/etc/keepalived/keepalived.conf')).toMatch(
      /vrrp_instance alone \{[^}]*unicast_peer \{\s*10\.10\.1\.29\s*\}/,
    );
  });
});

describe('endpoints', () => {
  const endpoints = contributionsOf('endpoint', cluster, deployed);

  it('belong to the services that the spec may give a VIP', () => {
    const atVip = SERVICE_NAMES.filter((name) => SERVICES[name].atVip === true);
    // A cluster has one of the two object stores.
    const other = cloudCluster({ services: { ...cloudCluster().services, radosgw: {} } });
    const all = [...endpoints, ...contributionsOf('endpoint', other, clusterComponents(other, COMPONENTS))];
    expect(atVip.toSorted()).toEqual([...new Set(all.map(({ component }) => component))].toSorted());
  });

  it('have a port each, so that any of them may share a VIP; an edge shares none', () => {
    const ports = endpoints.filter(({ edge }) => edge === undefined).map(({ port }) => port);
    expect(new Set(ports).size).toBe(ports.length);
  });
});
