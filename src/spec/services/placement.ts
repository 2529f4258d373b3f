// Which host has room for what.
import { service } from './service.ts';
import { WORKERS, workers } from './shared.ts';

export default service({
  title: 'Placement',
  openstack: { packages: 'placement', directory: 'placement', localDatabase: true },
  files: ['placement.conf', 'placement-api-uwsgi.ini', 'placement-api.service'],
  forInstances: true,
  atVip: true,
  options: { workers },
  profiles: WORKERS,
});
