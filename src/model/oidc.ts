// Single sign-on: the OpenID Connect provider whose accounts are the users of one Keystone domain, with defaults filled in.

export const OIDC_PATH = ['services', 'keystone', 'oidc'] as const;
/** Name of the secret that holds the client secret. */
export const OIDC_SECRET = 'sso/client';

/** In Keystone. `mapped` is among its default authentication methods. */
export const FEDERATION = { provider: 'hastack', protocol: 'mapped' } as const;
/** The group of all who have logged in within `credentialDays`. */
export const EVERYONE = 'everyone';

/** Horizon's and the portal's addresses pass the paths below it to mod_auth_openidc. */
export const SSO_PREFIX = '/v3/auth/OS-FEDERATION/';
/** With `?origin=URL`: after the login, the browser posts a Keystone token there. */
export const SSO_START = `${SSO_PREFIX}websso/${FEDERATION.protocol}`;
/** The redirect URI that the provider must know. */
export const SSO_CALLBACK = `${SSO_PREFIX}callback`;

export interface Oidc {
  readonly domain: string;
  /** On the login pages. */
  readonly label: string;
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecretFile: string;
  /** `text` is absent for commands that do not read the spec's files. */
  readonly ca?: { readonly file: string; readonly text?: string };
  readonly scopes: readonly string[];
  readonly userClaim: string;
  readonly groupsClaim: string;
  readonly credentialDays: number;
}

export function discoveryUrl({ issuer }: Oidc): string {
  return `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
}

/** How Keystone stores a user's name: quote() of Python (auth/plugins/mapped.py). */
export function federatedId(name: string): string {
  return encodeURIComponent(name)
    .replaceAll(/[!'()*]/g, (mark) => `%${mark.codePointAt(0)?.toString(16).toUpperCase()}`)
    .replaceAll('%2F', '/');
}
