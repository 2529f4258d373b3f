// Gnocchi's store. Its daemons and APIs are units and servers like all others: hosts.ts, balancers.ts.
import type { Alert, Alerts } from './alert.ts';

export const telemetry: Alerts = ({ cluster }) => ('valkey' in cluster.services ? [NEARLY_FULL] : []);

const NEARLY_FULL: Alert = {
  name: 'ValkeyNearlyFull',
  severity: 'warning',
  expr: 'hastack_valkey_memory_bytes / (hastack_valkey_memory_limit_bytes > 0) > 0.8',
  lasts: '1m',
  summary: 'Valkey on {{ $labels.host }} uses {{ $value | humanizePercentage }} of its memory limit',
  users: 'No impact yet. When it is full, new measures are dropped and alarms have insufficient data.',
  remedy: 'Raise services.valkey.memory in the spec and run hastack apply.',
  firedBy: 'lab shell ctl1 -- lower maxmemory of a replica to what it uses',
};
