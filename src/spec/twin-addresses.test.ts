import { expect, it } from 'vitest';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import { layTwinProfile } from './twin-profile.ts';

it('keeps the BMC and tunnel address of each twin when the first host leaves and another joins', () => {
  const hosts = cloudCluster().hosts.map(({ bmc: _bmc, ...host }) => host);
  const existing = layTwinProfile({ ...cloudCluster(), hosts }, {}).cluster.hosts;
  const changed = [...hosts.slice(1), { ...(hosts[0] ?? expect.unreachable()), name: 'new' }];
  const { cluster } = layTwinProfile({ ...cloudCluster(), hosts: changed }, { existing });
  expect(cluster.hosts.map(({ bmc, addresses }) => [bmc?.address, addresses['tunnel']])).toEqual(
    [2, 3, 4, 5].map((last) => [`198.18.0.${last}`, `192.168.250.${last}`]),
  );
});
