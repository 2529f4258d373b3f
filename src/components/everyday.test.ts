// Settings that depend on the spec and that no golden file shows. test/real/everyday.test.ts tries them on real services.
import { expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import type { Cluster } from '../model/cluster.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import type { FileContent } from '../resources/file.ts';
import { loginDomains } from '../spec/cloud/domains.ts';
import { COMPONENTS } from './registry.gen.ts';

const { services, networks } = cloudCluster();

function rendered(changes: Partial<Cluster>, name: string, host = 'ctl1') {
  const cluster = cloudCluster(changes);
  const deployed = clusterComponents(cluster, COMPONENTS);
  const file = desiredState(cluster, deployed, fakeIdentity(cluster, deployed))
    .components.flatMap(({ steps }) => steps)
    .flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []))
    .find(({ id }) => id.endsWith(`/${name}`));
  return ((file ?? expect.unreachable(name)).desired as FileContent).content;
}

it('does not cap tunnels at the MTU of the external network', () => {
  const jumbo = { networks: networks.map((each) => (each.name === 'data' ? { ...each, mtu: 9000 } : each)) };
  expect(rendered(jumbo, 'neutron.conf')).toContain('global_physnet_mtu = 9000');
  expect(rendered(jumbo, 'ml2_conf.ini')).toContain('physical_network_mtus = external:1500');
});

it('enables the aggregate filters only where an aggregate has properties', () => {
  const conf = (fast: object) => rendered({ services: { ...services, nova: { aggregates: { fast } } } }, 'nova.conf');
  expect(conf({ hosts: ['cmp1'], zone: 'east' })).not.toContain('enabled_filters');
  expect(conf({ hosts: ['cmp1'], properties: { ssd: 'true' } })).toMatch(
    /enabled_filters = ComputeFilter,.*AggregateInstanceExtraSpecsFilter/,
  );
});

it('offers the domains of all cloud files in Horizon, unless the operator configured the field', () => {
  const domains = loginDomains(
    [{ domains: ['staff'] }, { users: { a: { domain: 'campus' }, b: { domain: 'Default' } } }].map((spec) => ({
      spec,
      locate: () => ({ file: 'cloud.yaml' }),
    })),
  );
  expect(rendered({ loginDomains: domains }, '_9000_hastack.py')).toContain(
    'CHOICES = (("Default", "Default",), ("campus", "campus",), ("staff", "staff",),)',
  );
  const all = { 'local_settings.py': { '': { OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT: true } } };
  expect(rendered({ loginDomains: domains, overrides: { all, hosts: {} } }, '_9000_hastack.py')).not.toContain(
    'DROPDOWN',
  );
});

it('lengthens the read lease of Ceph only where there is one replica, and so no failover to delay', () => {
  const single = { services: { ...services, ceph: { ...services['ceph'], hosts: ['ctl1'] } } };
  expect(rendered(single, 'ceph.conf')).toContain('osd_pool_default_read_lease_ratio = 150');
  expect(rendered({}, 'ceph.conf')).not.toContain('read_lease');
});

it('purges on one host at a time, after the days that the spec gives', () => {
  const starts = ['ctl1', 'ctl2', 'ctl3'].map(
    (host) => /OnCalendar=(.*)/.exec(rendered({}, 'hastack-nova-purge.timer', host))?.[1],
  );
  expect(starts).toEqual(['1:00 UTC', '2:00 UTC', '3:00 UTC']);
  const shorter = { services: { ...services, nova: { purgeAfterDays: 30 } } };
  expect(rendered(shorter, 'hastack-nova-purge.service')).toContain('nova-purge 30\n');
});
