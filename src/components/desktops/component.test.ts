// What the portal adds to a cloud. test/real/desktop-edge.test.ts runs it on twins.
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../../test/support/fake-identity.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { Cluster, ServiceOptions } from '../../model/cluster.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { COMPONENTS } from '../registry.gen.ts';

const VIP = { name: 'desk', network: 'management', address: '10.10.1.9', dnsName: 'desk.example.org', routerId: 9 };

function withPortal(options: ServiceOptions = {}): Cluster {
  const sample = cloudCluster();
  return {
    ...sample,
    vips: [...sample.vips, { ...VIP, hosts: ['ctl3', 'ctl1', 'ctl2'] }],
    services: { ...sample.services, desktops: { vip: 'desk', ...options } },
  };
}

function resourcesOf(cluster: Cluster, host: string) {
  const deployed = clusterComponents(cluster, COMPONENTS);
  return desiredState(cluster, deployed, fakeIdentity(cluster, deployed))
    .components.flatMap(({ steps }) => steps)
    .flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []));
}

/** Texts of files and of the firewall, by path. */
function rendered(cluster: Cluster, host: string): ReadonlyMap<string, string> {
  return new Map(
    resourcesOf(cluster, host)
      .map(({ desired }) => desired as { readonly path?: string; readonly content?: string; readonly ruleset?: string })
      .map(({ path = '', content, ruleset }) => [path, content ?? ruleset ?? '']),
  );
}

const files = rendered(withPortal({ proxyFrom: ['192.0.2.8/31'] }), 'ctl2');
const sections = (files.get('/etc/haproxy/haproxy.cfg') ?? '').split('\n\n');

describe('the portal', () => {
  it.each([
    '/etc/hastack/hastack-portal.json',
    '/etc/hastack/hastack-idle-desktops.json',
    '/etc/systemd/system/hastack-portal.service',
    '/etc/systemd/system/nova-spicehtml5proxy.service.d/hastack.conf',
  ])('has %s', async (path) => {
    await expect(files.get(path)).toMatchFileSnapshot(`../__golden__/desktops${path}`);
  });

  it('is all that HAProxy serves at its VIP', async () => {
    const own = sections.filter((section) => /^\w+ desktops/.test(section));
    await expect(own.join('\n\n')).toMatchFileSnapshot('../__golden__/desktops/etc/haproxy/haproxy.cfg');
    expect(sections.filter((section) => section.includes(VIP.address) && !own.includes(section))).toEqual([]);
  });

  it('closes every other port of its VIP, before SSH is let in', () => {
    const rules = files.get('/etc/hastack/nftables/inet-hastack.nft') ?? '';
    expect(rules).toMatch(
      /daddr 10\.10\.1\.9 tcp dport \{ 80, 443 \} accept\s+ip daddr 10\.10\.1\.9 counter drop\s+tcp dport 22 accept/,
    );
  });

  it('answers ACME on its own port 80, before the redirect', () => {
    const cluster = withPortal();
    const acme = { directory: 'https://acme.invalid/directory', vips: ['desk'] };
    const text = rendered({ ...cluster, tls: { ...cluster.tls, acme } }, 'ctl2').get('/etc/haproxy/haproxy.cfg') ?? '';
    expect(text.match(/bind 10\.10\.1\.9:80\n/g)).toHaveLength(1);
    expect(text).toMatch(/frontend desktops-redirect\n(?:.+\n)*.*acme-challenge.*\n +http-request redirect/);
  });

  it('does not hold the password of the account that stops desktops', () => {
    const { account } = JSON.parse(files.get('/etc/hastack/hastack-idle-desktops.json') ?? '');
    expect(files.get('/etc/hastack/hastack-portal.json')).not.toContain(account.password);
  });

  it('is switched on without a restart of the APIs', () => {
    expect(files.get('/etc/nova/nova.conf')).toBe(rendered(cloudCluster(), 'ctl2').get('/etc/nova/nova.conf'));
  });

  it('is stopped on every host that should not run it', () => {
    const running = (cluster: Cluster, host: string) =>
      resourcesOf(cluster, host)
        .filter(({ id }) => /^unit:hastack-(portal|idle-desktops)$/.test(id))
        .map(({ desired }) => (desired as { readonly active: boolean }).active);
    const elsewhere = withPortal({ hosts: ['ctl1'] });
    expect(running(elsewhere, 'ctl1')).toEqual([true, true]);
    expect(running(elsewhere, 'ctl2')).toEqual([false, false]);
    expect(running(cloudCluster(), 'ctl1')).toEqual([false, false]);
  });

  it('gives instances SPICE unless told not to', () => {
    const conf = (cluster: Cluster) => rendered(cluster, 'cmp1').get('/etc/nova/nova-compute.conf');
    expect(conf(withPortal())).toMatch(/\[spice\]\n(?:.+\n)*server_listen = 10\.10\.10\.21\n/);
    expect(conf(withPortal({ spice: false }))).not.toContain('[spice]');
  });
});
