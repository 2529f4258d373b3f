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
    summary: 'nothing is known of {{ $labels.job }} on {{ $labels.host }}',
    users: 'Nothing.',
    remedy: 'hastack recover starts what has failed, hastack apply what somebody stopped.',
    firedBy: 'lab shell ctl3 -- systemctl stop prometheus-node-exporter',
  },
  {
    name: 'MeasuredLongAgo',
    severity: 'warning',
    expr: 'time() - node_textfile_mtime_seconds{file=~".*/hastack.prom"} > 180 or max by (host) (hastack_not_measured) == 1',
    lasts: '15s',
    summary: 'services, certificates and backups of {{ $labels.host }} are no longer looked at',
    users: 'Nothing.',
    remedy: 'hastack ssh {{ $labels.host }} -- journalctl -u hastack-collect says why.',
    firedBy: 'lab shell ctl3 -- systemctl stop hastack-collect.timer',
  },
];

const UNDELIVERED: Alert = {
  name: 'AlertsUndelivered',
  severity: 'critical',
  expr: 'sum by (integration) (increase(alertmanager_notifications_failed_total[5m])) > 0',
  lasts: '15s',
  summary: 'alerts do not get out by {{ $labels.integration }}',
  users: 'Nothing. You hear of nothing either.',
  remedy:
    'hastack ssh to a controller, then journalctl -u prometheus-alertmanager says why. Who is told stands in the spec under services.monitoring.',
  firedBy: 'lab cut of the network to the mail server',
};
