// Users' load balancers. Octavia's daemons and API are units and servers like all others: hosts.ts, balancers.ts.
import type { Alert, Alerts } from './alert.ts';

export const loadBalancers: Alerts = ({ cluster }) => ('octavia' in cluster.services ? [FAILED] : []);

const FAILED: Alert = {
  name: 'LoadBalancerFailed',
  severity: 'warning',
  // Every host counts the same rows; one that has lost the database keeps an old count.
  expr: 'min(hastack_octavia_failed_load_balancers) > 0',
  lasts: '1m',
  summary: 'load balancers of users in ERROR, PENDING for 30 minutes or not failed over: {{ $value }}',
  users: 'Their owners cannot change them, and they may not serve.',
  remedy:
    'Find them with openstack loadbalancer list, and the cause with hastack doctor. See docs/guide/load-balancers.md.',
  firedBy: 'lab shell ctl1 -- kill octavia-api while it creates a load balancer',
};
