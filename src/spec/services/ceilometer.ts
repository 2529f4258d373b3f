// Measures instances, and records the usage of projects.
import { service } from './service.ts';

export default service({
  title: 'Ceilometer (metering)',
  openstack: { packages: 'ceilometer-', directory: 'ceilometer', localDatabase: true, addOn: true },
  files: [
    'ceilometer.conf',
    'polling.yaml',
    'pipeline.yaml',
    'ceilometer-agent-notification.service',
    'ceilometer-agent-compute.service',
  ],
  brings: ['gnocchi'],
  needs: ['gnocchi', 'nova', 'rabbitmq'],
});
