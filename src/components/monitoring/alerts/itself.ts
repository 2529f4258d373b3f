// Monitoring itself: what it does not see, and whom it does not reach. That all of it is gone tells the heartbeat only.
import type { Alert, Alerts } from './alert.ts';

export const itself: Alerts = ({ cluster }) => {
  const told = Object.keys(cluster.alertReceivers ?? {}).length > 0;
  return told ? [...UNSEEN, UNDELIVERED] : UNSEEN;
};

const UNSEEN: readonly Alert[] = [
  {
    name: 'NotMeasured',
    severity: 'warning',
    // Of the managers of Ceph only the active one listens.
    expr: 'up{job!="haproxy"} == 0 unless on (host) max by (host) (up) == 0 unless on (job) up{job="ceph"} == 1',
    lasts: '1m',
    summary: 'Prometheus cannot scrape {{ $labels.job }} on {{ $labels.host }}',
    users: 'No impact.',
    remedy: 'hastack recover starts what has failed, hastack apply what somebody stopped.',
    firedBy: 'lab shell ctl3 -- systemctl stop prometheus-node-exporter',
  },
  {
    name: 'MeasuredLongAgo',
    severity: 'warning',
    expr: 'time() - node_textfile_mtime_seconds{file=~".*/hastack.prom"} > 180 or max by (host) (hastack_not_measured) == 1',
    lasts: '15s',
    summary: 'the service, certificate and backup metrics of {{ $labels.host }} are stale',
    users: 'No impact.',
    remedy: 'hastack ssh {{ $labels.host }} -- journalctl -u hastack-collect says why.',
    firedBy: 'lab shell ctl3 -- systemctl stop hastack-collect.timer',
  },
];

const UNDELIVERED: Alert = {
  name: 'AlertsUndelivered',
  severity: 'critical',
  expr: 'sum by (integration) (increase(alertmanager_notifications_failed_total[5m])) > 0',
  lasts: '15s',
  summary: 'alerts cannot be delivered by {{ $labels.integration }}',
  users: 'No impact. You may be missing other alerts.',
  remedy:
    'hastack ssh to a controller, then journalctl -u prometheus-alertmanager says why. Recipients are set in the spec under services.monitoring.',
  firedBy: 'lab cut of the network to the mail server',
};
