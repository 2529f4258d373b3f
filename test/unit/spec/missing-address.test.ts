// `check` reports a missing address exactly when `plan` could not render the configuration without it.
import { describe, expect, it } from 'vitest';
import { COMPONENTS } from '../../../src/components/registry.gen.ts';
import { clusterComponents, desiredState } from '../../../src/run/desired.ts';
import { checkSpec, requireResolved } from '../../../src/spec/check.ts';
import { fakeIdentity } from '../../support/fake-identity.ts';

const HOSTS = { ctl1: 'control', ctl2: 'control', sto: 'storage', net: 'network', cmp: 'compute', tie: 'arbiter' };
const CEPH = 'ceph: { devices: { empty: true } }';

/** `use` has a network of its own, on which every host but `lacking` has an address. */
function specText(rest: string, use: string, lacking: string): string {
  const hosts = Object.entries(HOSTS).map(([name, role], index) => {
    const second = name === lacking ? '' : `, second: 10.0.1.2${index}`;
    return `  ${name}: { roles: [${role}], addresses: { management: 10.0.0.2${index}${second} }, bmc: { kind: ipmi, address: 10.0.9.2${index} } }`;
  });
  return `cluster: site
release: epoxy
networks:
  management: { cidr: 10.0.0.0/24, interface: eno1 }
  second: { cidr: 10.0.1.0/24, interface: eno2 }
uses: { ${use}: second }
vips:
  public: { network: management, address: 10.0.0.9 }
  internal: { network: management, address: 10.0.0.8 }
hosts:
${hosts.join('\n')}
${rest}`;
}

describe.each([
  `services: { ${CEPH}, neutron: { hosts: [ctl1] } }`,
  `services: { ${CEPH}, neutron: { hosts: [ctl1], backend: ovs }, monitoring: {} }`,
  `services: { ${CEPH}, nova: false, neutron: false, cinder: false, glance: { store: file, hosts: [ctl1] } }`,
  'services: { cinder: { store: lvm }, neutron: { hosts: [ctl1] } }',
  'preset: two-node-drbd\nservices: { drbd: { devices: { empty: true }, share: 10.0.1.7 } }',
])('%s', (rest) => {
  it.each(['internal', 'tunnel', 'storage', 'replication'])('%s', (use) => {
    const reported: string[] = [];
    const unrendered: string[] = [];
    for (const lacking of Object.keys(HOSTS)) {
      const checked = checkSpec(specText(rest, use, lacking), 'cluster.yaml');
      reported.push(
        ...checked.findings.flatMap(({ rule, host = '' }) => (rule === 'spec.missing-address' ? host : [])),
      );
      const cluster = requireResolved(checked);
      try {
        const deployed = clusterComponents(cluster, COMPONENTS);
        desiredState(cluster, deployed, fakeIdentity(cluster, deployed));
      } catch (error) {
        if (!String(error).includes(`address of ${lacking} on second`)) throw error;
        unrendered.push(lacking);
      }
    }
    expect(reported).toEqual(unrendered);
  });
});
