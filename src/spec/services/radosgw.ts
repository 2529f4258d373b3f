// Object storage with the Swift and S3 APIs, kept in the cluster's Ceph.
import { service } from './service.ts';
import { LITTLE_MEMORY } from './shared.ts';

/** The gateways' user in Keystone. */
export const RADOSGW_USER = 'hastack-radosgw';

export default service({
  title: 'RADOS Gateway (objects in Ceph)',
  files: ['radosgw.conf', 'ceph-radosgw@.service'],
  atVip: true,
  profiles: [
    { for: 'twin', in: ['radosgw.conf', 'client.radosgw'], set: { rgw_thread_pool_size: 32 }, why: LITTLE_MEMORY },
  ],
});
