// Images that instances start from.
import { z } from 'zod';
import { service } from './service.ts';
import { WORKERS, mode, purgeAfterDays, workers } from './shared.ts';

export default service({
  title: 'Glance (images)',
  openstack: { packages: 'glance', directory: 'glance', localDatabase: true },
  files: ['glance-api.conf', 'glance-api.service', 'var-lib-glance-images.mount'],
  forInstances: true,
  atVip: true,
  options: {
    mode,
    workers,
    purgeAfterDays,
    store: z
      .enum(['file', 'nfs', 'glusterfs', 'ceph', 'swift', 'cinder'])
      .optional()
      .describe('Where images are kept; `swift` is the object store, Swift or the RADOS Gateway.'),
    server: z.string().min(1).max(1024).optional().describe('Server and path of the store: `10.10.10.50:/glance`.'),
  },
  profiles: WORKERS,
});
