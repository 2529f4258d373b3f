// Load balancers of users.
import { service } from './service.ts';
import { WORKERS, purgeAfterDays, workers } from './shared.ts';

export default service({
  title: 'Octavia (load balancers)',
  openstack: { packages: 'octavia-', directory: 'octavia', localDatabase: true, addOn: true },
  files: [
    'octavia.conf',
    'octavia-api-uwsgi.ini',
    'octavia-api.service',
    'octavia-driver-agent.service',
    'octavia-housekeeping.service',
  ],
  needs: ['keystone', 'neutron', 'rabbitmq'],
  atVip: true,
  options: { workers, purgeAfterDays },
  profiles: WORKERS,
});
