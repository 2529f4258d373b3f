// Figures of every host for Prometheus, ours or another.
import { service } from './service.ts';

export default service({
  title: 'Prometheus exporters',
  files: ['prometheus-node-exporter', 'prometheus-mysqld-exporter'],
  runsOn: 'every',
});
