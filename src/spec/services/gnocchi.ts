// Keeps what Ceilometer measures.
import { service } from './service.ts';
import { WORKERS, purgeAfterDays, workers } from './shared.ts';

export default service({
  title: 'Gnocchi (metrics)',
  openstack: { packages: 'gnocchi-', directory: 'gnocchi', localDatabase: true, addOn: true },
  files: ['gnocchi.conf', 'gnocchi-api-uwsgi.ini', 'gnocchi-api.service', 'gnocchi-metricd.service'],
  brings: ['valkey'],
  needs: ['valkey', 'keystone'],
  atVip: true,
  options: { workers, purgeAfterDays },
  profiles: WORKERS,
});
