// `services.keystone.oidc` of a spec, with its defaults filled in. Pure.
import type { Oidc } from '../model/oidc.ts';
import type { ClusterSpec } from './schema.ts';
import type { OidcSpec } from './schema/oidc.ts';

/** `beside` turns a path of the spec into one of this machine. */
export function resolveOidc({ services }: ClusterSpec, beside: (path: string) => string): Oidc | undefined {
  const asked =
    typeof services?.keystone === 'object' ? (services.keystone['oidc'] as OidcSpec | undefined) : undefined;
  if (asked === undefined) return undefined;
  const { domain, issuer, clientId, clientSecret, ca, label = domain, scopes = ['profile'] } = asked;
  const { userClaim = 'preferred_username', groupsClaim = 'groups', credentialDays = 7 } = asked;
  return {
    domain,
    label,
    issuer,
    clientId,
    clientSecretFile: beside(clientSecret),
    ...(ca !== undefined && { ca: { file: beside(ca) } }),
    scopes: [...new Set(['openid', ...scopes])],
    userClaim,
    groupsClaim,
    credentialDays,
  };
}
