// haproxy.cfg from everybody's endpoints. One HAProxy per balancer host, all configured alike, so that whichever
// holds a VIP serves everything; stick tables are shared over `peers`.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import type { HaproxySection } from '../../formats/haproxy-cfg-write.ts';
import { backendTlsPort } from '../../model/backend-tls.ts';
import { isMeasured } from '../../model/cluster.ts';
import type { Contributed, EndpointContribution, HostContext } from '../../model/component.ts';
import { OBJECT_STORE } from '../../model/object-store.ts';
import { serviceLimits } from '../../model/service-load.ts';
import { challengeFrontends, challengeLines } from './acme-challenge.ts';
import { CONNECT_TIMEOUT, DEFAULT_CHECKS, backendChecks } from '../shared/balancer.ts';
import { requestsAtOnce } from '../oslo/uwsgi.ts';
import { tlsTo } from '../shared/tls-proxy.ts';
import { balancedEndpoints, balancedVips } from '../shared/vips.ts';
import { edgeFrontends } from './edge.ts';

export const HEALTH_PORT = 8404;
export const PEERS_PORT = 10_001;
export const METRICS_PORT = 8405;
/** Of some 150 things that it says of every server. */
export const MEASURED = [
  'haproxy_process_current_connections',
  'haproxy_process_max_connections',
  'haproxy_backend_current_queue',
  'haproxy_backend_current_sessions',
  'haproxy_backend_http_responses_total',
  'haproxy_backend_response_time_average_seconds',
  'haproxy_server_status',
];
const TLS = '/etc/hastack/tls';
/** Bytes. Four times Heat's max_json_body_size, the largest limit that an API has of its own. */
const MAX_BODY = 4 * 2 ** 20;

/**
 * The kernel ends a session with a host that acknowledges nothing for this long, milliseconds: it repeats a lost packet
 * after 0.2, 0.6 and 1.4 s, and then only after 3 s. Probes once a second make idle sessions notice as well. Sessions with
 * a frozen process: stale-sessions.ts.
 */
const DEAD_PEER = { userTimeout: 1500, idle: 1000, interval: 1000, probes: 3 } as const;

type Line = readonly string[];

export function haproxySections(ctx: HostContext): readonly HaproxySection[] {
  return [
    globalSection(ctx),
    defaultsSection(),
    { keyword: 'peers', name: 'hastack', lines: peerLines(ctx) },
    {
      keyword: 'frontend',
      name: 'health',
      // Answered by HAProxy's own loop: a frozen HAProxy does not answer, and keepalived gives the VIP away.
      lines: [
        ['bind', `127.0.0.1:${HEALTH_PORT}`],
        ['monitor-uri', '/alive'],
        ...deafLines(ctx),
        // The ACME agent tries it here before it orders.
        ...challengeLines(ctx),
        ['http-request', 'deny'],
      ],
    },
    ...(isMeasured(ctx.cluster) ? [metricsFrontend(ctx)] : []),
    ...challengeFrontends(ctx),
    ...balancedEndpoints(ctx).flatMap((endpoint) => endpointSections(ctx, endpoint)),
  ];
}

/**
 * A host that hears none of the others still announces itself, takes the VIPs and serves nobody: it must give them up.
 * It cannot be the last one that serves: of three or more hosts, one alone has no majority for the database.
 */
function deafLines(ctx: HostContext): readonly Line[] {
  if (ctx.members('haproxy').length < 3) return [];
  const others = balancedEndpoints(ctx).flatMap(({ name, hosts }) =>
    hosts.filter((host) => host !== ctx.host.name).map((host) => `${name}/${host}`),
  );
  if (others.length === 0) return [];
  return [
    ...others.map((server) => ['acl', 'hears-another-host', `srv_is_up(${server})`]),
    ['monitor', 'fail', 'unless', 'hears-another-host'],
  ];
}

/** Manual: addons/promex/README of HAProxy. */
function metricsFrontend(ctx: HostContext): HaproxySection {
  return {
    keyword: 'frontend',
    name: 'metrics',
    lines: [
      ['bind', `${ctx.address('internal')}:${METRICS_PORT}`],
      ['http-request', 'use-service', 'prometheus-exporter', 'if', '{', 'path', '/metrics', '}'],
      ['http-request', 'deny'],
    ],
  };
}

function globalSection(ctx: HostContext): HaproxySection {
  return {
    keyword: 'global',
    lines: [
      // State changes and errors, not every request.
      ['log', '/dev/log', 'local0', 'notice'],
      ['localpeer', ctx.host.name],
      ['user', 'haproxy'],
      ['group', 'haproxy'],
      ['maxconn', String(maxConnections(ctx))],
      ['stats', 'socket', '/run/haproxy/admin.sock', 'mode', '660', 'level', 'admin', 'expose-fd', 'listeners'],
      ['stats', 'timeout', '30s'],
      // After a reload the old process serves its sessions for so long at most.
      ['hard-stop-after', '30m'],
      ['ssl-default-bind-options', 'ssl-min-ver', 'TLSv1.2'],
      ['ca-base', TLS],
      ['crt-base', TLS],
    ],
  };
}

function maxConnections(ctx: HostContext): number {
  return serviceLimits(ctx.cluster).balancer;
}

function defaultsSection(): HaproxySection {
  return {
    keyword: 'defaults',
    lines: [
      ['log', 'global'],
      ['mode', 'http'],
      ['option', 'dontlognull'],
      ['option', 'redispatch', '1'],
      ['retries', '3'],
      CONNECT_TIMEOUT,
      ['timeout', 'client', '60s'],
      ['timeout', 'server', '60s'],
      // As long as the service itself may take: waiting here must not fail where waiting there would not.
      ['timeout', 'queue', '60s'],
      ['timeout', 'http-request', '10s'],
      ['timeout', 'http-keep-alive', '10s'],
      ...DEFAULT_CHECKS,
    ],
  };
}

function peerLines(ctx: HostContext): readonly Line[] {
  return ctx
    .members('haproxy')
    .map((host) => ['peer', host.name, `${ctx.addressOf(host.name, 'internal')}:${PEERS_PORT}`]);
}

function endpointSections(ctx: HostContext, endpoint: Contributed<EndpointContribution>): readonly HaproxySection[] {
  const backend: HaproxySection = { keyword: 'backend', name: endpoint.name, lines: backendLines(ctx, endpoint) };
  if (endpoint.routedFrom !== undefined) return [backend];
  const routes = routeLines(ctx, endpoint.name);
  if (endpoint.edge !== undefined)
    return [
      ...balancedVips(ctx, endpoint).flatMap((vip) =>
        edgeFrontends(endpoint, { vip, maxConnections: maxConnections(ctx), challenges: challengeLines(ctx), routes }),
      ),
      backend,
    ];
  const frontend: HaproxySection = {
    keyword: 'frontend',
    name: endpoint.name,
    lines: [
      ...(endpoint.mode === 'tcp' ? [['mode', 'tcp'], ...deadPeerLines('cli')] : []),
      ...bindLines(ctx, endpoint),
      ...timeout('client', endpoint.timeouts?.client),
      ...(endpoint.mode === 'http'
        ? [
            ['option', 'forwardfor'],
            ['http-request', 'set-header', 'X-Forwarded-Proto', endpoint.tls ? 'https' : 'http'],
          ]
        : []),
      ...bodyLimit(endpoint),
      ...routes,
      ['default_backend', endpoint.name],
    ],
  };
  return [frontend, backend];
}

function routeLines(ctx: HostContext, frontend: string): readonly Line[] {
  return ctx
    .contributions('endpoint')
    .flatMap(({ name, routedFrom: from }) =>
      from?.endpoints.includes(frontend) ? [['use_backend', name, 'if', '{', 'path_beg', from.prefix, '}']] : [],
    );
}

/**
 * Neutron, Placement, Heat, Aodh and Gnocchi read a body of any size into memory. uWSGI gives them none without a
 * Content-Length. Images and objects are streamed; oslo/tenant_limits/glance.py limits Glance's other requests.
 */
function bodyLimit({ serviceType }: EndpointContribution): readonly Line[] {
  if (serviceType === undefined || ['image', OBJECT_STORE].includes(serviceType)) return [];
  // hdr_val() would overflow at 2 GiB.
  const tooLarge = ['{', 'req.hdr(content-length)', '-m', 'int', 'gt', String(MAX_BODY), '}'];
  return [['http-request', 'deny', 'deny_status', '413', 'if', ...tooLarge]];
}

function bindLines(ctx: HostContext, endpoint: Contributed<EndpointContribution>): readonly Line[] {
  return balancedVips(ctx, endpoint).map((vip) => [
    'bind',
    `${vip.address}:${endpoint.port}`,
    ...(endpoint.tls ? ['ssl', 'crt', `haproxy-${vip.name}.pem`, 'alpn', 'h2,http/1.1'] : []),
  ]);
}

function backendLines(ctx: HostContext, endpoint: Contributed<EndpointContribution>): readonly Line[] {
  const common: readonly Line[] = [
    ...(endpoint.mode === 'tcp' ? [['mode', 'tcp']] : []),
    ...timeout('server', endpoint.timeouts?.server),
    ...timeout('tunnel', endpoint.timeouts?.tunnel),
    ...backendChecks(endpoint),
    ...checkLines(endpoint),
    ...(endpoint.cutSessionsAfter !== undefined ? deadPeerLines('srv') : []),
  ];
  return [
    ...common,
    ...(servesAlone(ctx, endpoint) ? oneServerLines() : [['balance', endpoint.balance]]),
    // Nobody works for a client that gave up while its request was waiting.
    ...(endpoint.uwsgi === undefined && endpoint.edge === undefined ? [] : [['option', 'abortonclose']]),
    // uWSGI closes the connection after each response without announcing it. HAProxy would reuse it and then drop the client.
    ...(endpoint.mode === 'http' ? [['option', 'http-server-close']] : []),
    ...(endpoint.pretendKeepAlive === true ? [['option', 'http-pretend-keepalive']] : []),
    ...retryLines(endpoint),
    ...serverLines(ctx, endpoint),
    ...lastResortLines(ctx, endpoint),
  ];
}

/** One of its members takes everything, and the others wait: by nature, or because the spec wants it. */
function servesAlone(ctx: HostContext, { balance, component }: Contributed<EndpointContribution>): boolean {
  return balance === 'first-is-writer' || ctx.options(component)['mode'] === 'active-standby';
}

/**
 * All clients on one server, and it stays that server when a better one returns (decision 10: no automatic
 * fail-back): the only entry of the table is the VIP's address, and the peers know it too when the VIP moves.
 */
function oneServerLines(): readonly Line[] {
  return [
    // One entry lasts, but each session that is being connected holds one too: a full table learns nothing.
    ['stick-table', 'type', 'ip', 'size', '100k', 'peers', 'hastack'],
    ['stick', 'on', 'dst'],
  ];
}

/**
 * Of clients too: while a VIP is elsewhere for a moment, its other holder refuses their packets and they give up; the
 * first one never hears of it. Their transactions would keep their locks for as long as an idle session may last.
 */
function deadPeerLines(side: 'cli' | 'srv'): readonly Line[] {
  return [
    ['option', `${side}tcpka`],
    [`${side}tcpka-idle`, `${DEAD_PEER.idle}ms`],
    [`${side}tcpka-intvl`, `${DEAD_PEER.interval}ms`],
    [`${side}tcpka-cnt`, String(DEAD_PEER.probes)],
  ];
}

function checkLines(endpoint: EndpointContribution): readonly Line[] {
  if (endpoint.check.kind === 'tcp') return [];
  return [
    ['option', 'httpchk'],
    // A service that is about to stop says so (components/oslo/uwsgi.ts): no new requests, the others finish.
    ...(endpoint.mode === 'http' ? [['http-check', 'disable-on-404']] : []),
    ['http-check', 'send', 'meth', 'GET', 'uri', endpoint.check.path, 'ver', 'HTTP/1.1', 'hdr', 'Host', endpoint.name],
    ['http-check', 'expect', 'status', endpoint.check.expect],
  ];
}

/** A request that changes something is sent twice only when it never reached the first server. */
function retryLines(endpoint: EndpointContribution): readonly Line[] {
  if (endpoint.mode !== 'http') return [];
  const exceptions = (endpoint.retryPosts ?? []).flatMap((path) => ['!{', 'path', path, '}']);
  return [
    ['retry-on', 'conn-failure', 'empty-response'],
    ['http-request', 'disable-l7-retry', 'if', '!{', 'method', 'GET', 'HEAD', 'OPTIONS', '}', ...exceptions],
  ];
}

function serverLines(ctx: HostContext, endpoint: Contributed<EndpointContribution>): readonly Line[] {
  const alone = servesAlone(ctx, endpoint);
  // The last host first: VIPs prefer the first ones, so that one host's death hits as little as possible.
  const hosts = alone ? endpoint.hosts.toReversed() : endpoint.hosts;
  return hosts.map((host, index) => [
    'server',
    host,
    ...serverAddress(ctx, endpoint, host),
    'check',
    ...(endpoint.check.kind === 'http' && endpoint.check.port !== undefined
      ? ['port', String(endpoint.check.port)]
      : []),
    ...serverLimit(requestsAtOnce(ctx, endpoint, host)),
    ...(endpoint.cutSessionsAfter !== undefined ? ['tcp-ut', `${DEAD_PEER.userTimeout}ms`] : []),
    ...(alone && index > 0 ? ['backup'] : []),
  ]);
}

/**
 * A few slow requests keep every thread of a service busy, and then its checks fail as if it was dead. When that happens on all
 * hosts at once, requests wait there instead of being refused here: one that is really dead is passed over.
 */
function lastResortLines(ctx: HostContext, endpoint: Contributed<EndpointContribution>): readonly Line[] {
  if (endpoint.mode !== 'http' || servesAlone(ctx, endpoint)) return [];
  const servers = endpoint.hosts.map((host) => [
    'server',
    `${host}-unchecked`,
    ...serverAddress(ctx, endpoint, host),
    ...serverLimit(requestsAtOnce(ctx, endpoint, host)),
    'backup',
  ]);
  return [['option', 'allbackups'], ...servers];
}

/** A request for this host's own server does not cross the network, and needs no TLS. */
function serverAddress(ctx: HostContext, endpoint: Contributed<EndpointContribution>, host: string): Line {
  const address = ctx.addressOf(host, endpoint.backendUse);
  const tlsPort = host === ctx.host.name ? undefined : backendTlsPort(ctx.cluster, endpoint);
  if (tlsPort === undefined) return [`${address}:${endpoint.backendPort ?? endpoint.port}`];
  return [`${address}:${tlsPort}`, ...tlsTo(host)];
}

function serverLimit(requests: number | undefined): Line {
  return requests === undefined ? [] : ['maxconn', String(requests)];
}

function timeout(kind: string, seconds: number | undefined): readonly Line[] {
  return seconds === undefined
    ? []
    : [['timeout', kind, Number.isInteger(seconds) ? `${seconds}s` : `${seconds * 1000}ms`]];
}
