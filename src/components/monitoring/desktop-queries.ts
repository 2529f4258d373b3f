// What operators ask Prometheus about desktops: for the alert, the console and the Grafana dashboard.
import { PORTAL_METRICS } from '../../model/portal.ts';

const { sessions, connectSeconds, connectFailures } = PORTAL_METRICS;

/** The other reasons are on the user's side. */
export const CLOUD_FAILURES = `${connectFailures}{reason=~"api|console"}`;

export const DESKTOP_QUERIES = {
  screens: `sum by (protocol) (${sessions})`,
  connectSeconds: `histogram_quantile(0.5, sum by (le) (rate(${connectSeconds}_bucket[1h])))`,
  failures: `sum(increase(${CLOUD_FAILURES}[1h]))`,
  // Summed over hosts: an instance that has just migrated was on two.
  processors: 'sum by (id, name, project) (rate(hastack_instance_cpu_seconds_total[5m]))',
  memoryBytes: 'max by (id, name, project) (hastack_instance_memory_bytes)',
} as const;
