// The pools and the Ceph user of the RADOS Gateway, created on a monitor host: gateways do not have the administrator's key.
// Manual: https://docs.ceph.com/en/reef/radosgw/pools/
import { component } from '../model/component.ts';
import { objectStoreOf } from '../model/object-store.ts';
import { monitorHosts } from './ceph/layout.ts';
import { poolsAndUser } from './radosgw/pools.ts';

export default component({
  id: 'radosgw-pools',
  title: 'RADOS Gateway pools',
  service: 'radosgw',
  roles: [],
  placedOn: monitorHosts,
  after: ['ceph'],
  when: (cluster) => objectStoreOf(cluster) === 'radosgw',
  steps: [{ on: 'one', resources: poolsAndUser }],
  // No process of its own.
  failure: () => [],
});
