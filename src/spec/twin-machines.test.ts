import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { checkSpec, requireCluster } from './check.ts';
import { layTwinProfile } from './twin-profile.ts';

const TEXT = readFileSync(new URL('../../test/real/specs/small-cloud.yaml', import.meta.url), 'utf8');

function laid(machines: string, more = '') {
  return layTwinProfile(
    requireCluster(checkSpec(`${TEXT}${more}lab: { machines: ${machines} }\n`, 'cluster.yaml')),
    {},
  );
}

it('confines the guests of a machine, and not those of the container beside it', () => {
  const { cluster } = laid('[srv2]');
  expect(cluster.overrides.all).toEqual({});
  expect(Object.keys(cluster.overrides.hosts)).toEqual(['srv1']);
  expect(cluster.overrides.hosts['srv1']?.['qemu.conf']).toMatchObject({ '': { security_driver: 'none' } });
  // Guests migrate between them, and their tunnels meet.
  expect(cluster.services['nova']).toMatchObject({ virtType: 'qemu' });
  expect(cluster.services['neutron']).toMatchObject({ datapath: 'netdev' });
});

it("keeps the user's options on both", () => {
  const config =
    'config: { nova.conf: { DEFAULT: { pointer_model: usbtablet } }, hosts: { srv1: { nova.conf: { DEFAULT: { debug: true } } } } }\n';
  const { all, hosts } = laid('[srv2]', config).cluster.overrides;
  expect(all).toEqual({ 'nova.conf': { DEFAULT: { pointer_model: 'usbtablet' } } });
  expect(hosts['srv1']?.['nova.conf']).toEqual({ DEFAULT: { pointer_model: 'ps2mouse', debug: true } });
});

it('leaves KVM, the datapath and the clock alone when every host is a machine, and reports what remains', () => {
  const { cluster, differences } = laid('[srv1, srv2]');
  expect(cluster.services['nova']).not.toHaveProperty('virtType');
  expect(cluster.services['neutron']).not.toHaveProperty('datapath');
  expect(differences.map(({ option }) => option)).toEqual([
    'lab.machines',
    'hosts.srv1.bmc',
    'hosts.srv1.devices',
    'hosts.srv2.bmc',
  ]);
});

it('refuses a machine that is no host', () => {
  expect(() => laid('[srv3]')).toThrow(/srv3/);
});
