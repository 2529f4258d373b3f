// The frontends of an endpoint that may face the Internet. Pages, WebSockets and CONNECT tunnels share its port, and port
// 80 redirects there. The server is told the client's real address: that of the connection, or the one in the PROXY header
// of a listed load balancer.
// Manual: https://docs.haproxy.org/3.0/configuration.html, "tcp-request connection expect-proxy", "http-after-response"
import type { HaproxySection } from '../../formats/haproxy-cfg-write.ts';
import type { Vip } from '../../model/cluster.ts';
import type { EndpointContribution } from '../../model/component.ts';
import { edgeOrigin } from '../../model/desktop-edge.ts';
import { EDGE_SHARE } from '../../model/service-load.ts';
import { REDIRECT_PORT } from '../shared/vips.ts';

type Line = readonly string[];

/** Half a year; not for subdomains, which are not ours. */
const HSTS = 'max-age=15552000';

/** A laptop that was closed says no goodbye: its screen is given up after a minute. */
const DEAD_CLIENTS: readonly Line[] = [
  ['option', 'clitcpka'],
  ['clitcpka-idle', '30s'],
  ['clitcpka-intvl', '10s'],
  ['clitcpka-cnt', '3'],
  ['timeout', 'client-fin', '10s'],
];

interface Site {
  readonly vip: Vip;
  /** Of the whole HAProxy. */
  readonly maxConnections: number;
  /** Rules that answer ACME's challenges. */
  readonly challenges: readonly Line[];
  /** Rules that send some paths to other backends. */
  readonly routes: readonly Line[];
}

/**
 * For clients that name no server. SPICE viewers are such: GLib checks the certificate of an HTTPS proxy against its address,
 * which no certificate for a public name has.
 */
export function addressCertificate({ name }: Vip): string {
  return `haproxy-address.${name}`;
}

export function edgeFrontends(
  endpoint: EndpointContribution,
  { vip, maxConnections, challenges, routes }: Site,
): readonly HaproxySection[] {
  const { name, port, edge } = endpoint;
  const proxies = edge?.proxyFrom ?? [];
  const expectProxy: readonly Line[] =
    proxies.length === 0
      ? []
      : [['tcp-request', 'connection', 'expect-proxy', 'layer4', 'if', '{', 'src', ...proxies, '}']];
  // The first is the default.
  const certificates = ['crt', `${addressCertificate(vip)}.pem`, 'crt', `haproxy-${vip.name}.pem`];
  // The database and the APIs share the global limit: a crowd at the edge must leave them connections.
  const limit = (share: number): Line => ['maxconn', String(Math.ceil(maxConnections * share))];
  return [
    {
      keyword: 'frontend',
      name: `${name}-redirect`,
      lines: [
        ['bind', `${vip.address}:${REDIRECT_PORT}`],
        limit(0.05),
        ...expectProxy,
        ...challenges,
        ['http-request', 'redirect', 'prefix', edgeOrigin(vip), 'code', '301'],
      ],
    },
    {
      keyword: 'frontend',
      name,
      lines: [
        ['bind', `${vip.address}:${port}`, 'ssl', ...certificates, 'alpn', 'http/1.1'],
        limit(EDGE_SHARE),
        ...expectProxy,
        ...DEAD_CLIENTS,
        ['http-request', 'set-header', 'X-Forwarded-For', '%[src]'],
        ['http-request', 'set-header', 'X-Forwarded-Proto', 'https'],
        ['http-after-response', 'set-header', 'Strict-Transport-Security', HSTS],
        ...routes,
        ['default_backend', name],
      ],
    },
  ];
}
