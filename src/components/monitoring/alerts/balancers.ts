// What users reach: the virtual addresses, the balancers that answer there, and the servers behind them.
import type { ClusterContext } from '../../../model/component.ts';
import type { Alert, Alerts } from './alert.ts';

/** Last resorts, which HAProxy does not check, say nothing. */
const SERVERS = 'server!~".*-unchecked"';
/** 1 where at least one balancer sends requests to it. */
export const SERVES = `max by (proxy, server) (haproxy_server_status{state="UP", ${SERVERS}})`;
const REQUESTS = 'haproxy_backend_http_responses_total';

export const balancers: Alerts = (ctx) => [...addresses(ctx), ...servers(onMirrorIn(ctx)), ...REQUESTED];

/** Proxies whose service runs only where the mirror of two servers is: on the other one it is out by design. As a pattern. */
function onMirrorIn(ctx: ClusterContext): string {
  const units = ctx.contributions('mirrored').map(({ unit }) => unit);
  const names = ctx.contributions('endpoint').map(({ name }) => name);
  return names.filter((name) => units.includes(name) || units.includes(`${name}-api`)).join('|');
}

const servers = (onMirror: string): readonly Alert[] => [
  {
    name: 'BalancerStopped',
    severity: 'critical',
    expr: 'up{job="haproxy"} == 0',
    lasts: '15s',
    summary: 'HAProxy on {{ $labels.host }} does not answer',
    users: 'No impact while its VIPs fail over to another host. Without any load balancer, all APIs are down.',
    remedy: 'hastack recover starts it again.',
    firedBy: 'lab shell ctl3 -- systemctl stop haproxy',
  },
  {
    name: 'ServerOut',
    severity: 'warning',
    // Of one that was taken out on purpose the state is another.
    expr: `label_replace(min by (proxy, server) (haproxy_server_status{state="DOWN", proxy!~"${onMirror}", ${SERVERS}}) == 1, "host", "$1", "server", "(.*)")`,
    lasts: '1m',
    summary: '{{ $labels.proxy }} on {{ $labels.server }} is down in HAProxy: its health check fails',
    users: 'No impact: the other backend servers take the requests.',
    remedy: 'hastack recover restarts what hangs, and hastack doctor says why.',
    firedBy: 'lab shell ctl3 -- systemctl stop keystone',
  },
  {
    name: 'LastServer',
    severity: 'critical',
    expr: `sum by (proxy) (${SERVES}) == 1 and count by (proxy) (${SERVES}) > 1 unless on (proxy) haproxy_server_status{proxy=~"${onMirror}"}`,
    lasts: '30s',
    summary: '{{ $labels.proxy }} has one server left',
    users: 'No impact yet. The next failure takes it down.',
    remedy: 'hastack status shows the others, hastack recover brings them back.',
    firedBy: 'lab shell ctl2 -- systemctl stop keystone, and on ctl3',
  },
];

const REQUESTED: readonly Alert[] = [
  {
    name: 'NobodyServes',
    severity: 'critical',
    expr: `sum by (proxy) (${SERVES}) == 0`,
    lasts: '15s',
    summary: 'no server of {{ $labels.proxy }} answers',
    users: 'Everything that depends on {{ $labels.proxy }} fails.',
    remedy: 'hastack recover',
    firedBy: 'lab shell ctl1 -- systemctl stop keystone, on every controller',
  },
  {
    name: 'RequestsFail',
    severity: 'critical',
    expr: `sum by (proxy) (rate(${REQUESTS}{code="5xx"}[1m])) / sum by (proxy) (rate(${REQUESTS}[1m])) > 0.05 and sum by (proxy) (increase(${REQUESTS}{code="5xx"}[1m])) > 5`,
    lasts: '15s',
    summary: '{{ $value | humanizePercentage }} of the requests to {{ $labels.proxy }} fail',
    users: 'API calls fail with HTTP 500 to 504.',
    remedy: 'hastack doctor reads the logs of all hosts and names the cause.',
    firedBy: 'lab shell ctl1 -- lock the account of Keystone in the database, while somebody logs in',
  },
  {
    name: 'RequestsWait',
    severity: 'warning',
    expr: 'max by (proxy) (haproxy_backend_current_queue) > 0',
    lasts: '30s',
    summary: '{{ $value }} requests to {{ $labels.proxy }} are queued in HAProxy',
    users: 'Responses are slow.',
    remedy:
      'hastack status shows which backend servers are down. If none is, add workers: services: { NAME: { workers: 8 } }.',
    firedBy: 'lab shell ctl1 -- curl --parallel --parallel-max 200, to Keystone',
  },
];

/**
 * 1 for each VIP and host that has it, by what the host said last: a Prometheus that was off meanwhile keeps for five minutes
 * what it heard before.
 */
export function addressHolders({ cluster }: ClusterContext): string {
  const any = cluster.vips.map(({ address }) => address.replaceAll('.', '\\\\.')).join('|');
  const said = `timestamp(node_network_address_info{address=~"${any}"})`;
  return `count by (address, host) (${said} == on (host) group_left () timestamp(up{job="node"}))`;
}

function addresses(ctx: ClusterContext): readonly Alert[] {
  const all = ctx.cluster.vips.map(({ address }) => address);
  if (all.length === 0) return [];
  return [
    {
      name: 'AddressGone',
      severity: 'critical',
      expr: all.map((address) => `absent(node_network_address_info{address="${address}"})`).join(' or '),
      lasts: '15s',
      summary: 'no host holds the VIP {{ $labels.address }}',
      users: 'The services behind this VIP are unreachable.',
      remedy: 'hastack recover restores the VIP.',
      firedBy: 'lab shell ctl1 -- systemctl stop keepalived, on every controller',
    },
    {
      name: 'AddressTwice',
      severity: 'critical',
      expr: `count by (address) (${addressHolders(ctx)}) > 1`,
      lasts: '15s',
      summary: '{{ $value }} hosts hold the VIP {{ $labels.address }}',
      users: 'Connections to the VIP break intermittently.',
      remedy: 'hastack recover removes the VIP from all hosts but one.',
      firedBy: 'lab shell ctl2 -- ip address add VIP/32 dev lo, and on ctl3',
    },
  ];
}
