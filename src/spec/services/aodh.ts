// Alarms of users over what Gnocchi keeps.
import { service } from './service.ts';
import { WORKERS, purgeAfterDays, workers } from './shared.ts';

export default service({
  title: 'Aodh (alarms)',
  openstack: { packages: 'aodh-', directory: 'aodh', localDatabase: true, addOn: true },
  files: [
    'aodh.conf',
    'aodh-api-uwsgi.ini',
    'aodh-api.service',
    'aodh-evaluator.service',
    'aodh-listener.service',
    'aodh-notifier.service',
  ],
  brings: ['ceilometer', 'gnocchi'],
  needs: ['gnocchi', 'rabbitmq'],
  atVip: true,
  options: { workers, purgeAfterDays },
  profiles: WORKERS,
});
