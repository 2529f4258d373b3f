// HTTP-01 in haproxy.cfg. The answer is the token and the account's thumbprint, so every HAProxy can give it without
// knowing of the order. Manual: RFC 8555, section 8.3; https://docs.haproxy.org/3.0/configuration.html#4.4-return
import type { HaproxySection } from '../../formats/haproxy-cfg-write.ts';
import { acmeAccount } from '../../lib/acme-account.ts';
import { ACME_SECRETS, CHALLENGE_PORT, acmeVips } from '../../model/acme.ts';
import type { ClusterContext } from '../../model/component.ts';
import { edgeVip } from '../../model/desktop-edge.ts';
import { serviceLimits } from '../../model/service-load.ts';
import { balancedVips } from '../shared/vips.ts';

export const CHALLENGE_PATH = '/.well-known/acme-challenge/';

/** For a frontend, before its other `http-request` rules. Empty without ACME. */
export function challengeLines(ctx: ClusterContext): HaproxySection['lines'] {
  if (acmeVips(ctx.cluster).length === 0) return [];
  const { thumbprint } = acmeAccount(ctx.secret(ACME_SECRETS.account));
  const answer = ['status', '200', 'content-type', 'text/plain', 'lf-string', `%[path,field(-1,/)].${thumbprint}`];
  // Only base64url is echoed.
  const isChallenge = ['{', 'path_reg', `^${CHALLENGE_PATH.replace('.', '[.]')}[A-Za-z0-9_-]+$`, '}'];
  return [['http-request', 'return', ...answer, 'if', ...isChallenge]];
}

/** Other requests on port 80 are redirected, if the VIP has port 443. The edge has its own frontend there. */
export function challengeFrontends(ctx: ClusterContext): readonly HaproxySection[] {
  const https = ctx.contributions('endpoint').filter(({ port }) => port === 443);
  const withHttps = new Set(https.flatMap((endpoint) => balancedVips(ctx, endpoint).map(({ name }) => name)));
  const vips = acmeVips(ctx.cluster).filter(({ name }) => name !== edgeVip(ctx.cluster)?.name);
  return vips.map(({ name, address, dnsName }) => ({
    keyword: 'frontend',
    name: `acme-${name}`,
    lines: [
      ['bind', `${address}:${CHALLENGE_PORT}`],
      // This port faces the Internet, and shares the global limit with the database and the APIs.
      ['maxconn', String(Math.ceil(serviceLimits(ctx.cluster).balancer / 20))],
      ...challengeLines(ctx),
      withHttps.has(name)
        ? ['http-request', 'redirect', 'prefix', `https://${dnsName}`]
        : ['http-request', 'return', 'status', '404'],
    ],
  }));
}
