// Stacks: resources that are made and removed as one.
import { service } from './service.ts';
import { WORKERS, mode, purgeAfterDays, workers } from './shared.ts';

export default service({
  title: 'Heat (orchestration)',
  openstack: { packages: 'heat-', directory: 'heat', localDatabase: true },
  files: [
    'heat.conf',
    'heat-api-uwsgi.ini',
    'heat-api-cfn-uwsgi.ini',
    'heat-api.service',
    'heat-api-cfn.service',
    'heat-engine.service',
  ],
  forInstances: true,
  atVip: true,
  options: { mode, workers, purgeAfterDays },
  profiles: WORKERS,
});
