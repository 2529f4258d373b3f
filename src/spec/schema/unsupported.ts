// Keys that people try for features that hastack lacks. Suggesting a similar key would mislead.
import { pathText } from '../positions.ts';
import type { SpecPath } from '../positions.ts';

/** Patterns match the whole path of the unknown key. */
const UNSUPPORTED: readonly (readonly [path: RegExp, advice: string])[] = [
  [
    /(?:^|\.)(?:ldap|active[-_]?directory)$/i,
    'LDAP and Active Directory are configured under services.keystone.ldap; see docs/guide/ldap.md.',
  ],
  [/^services\.keystone\.ldap\.groups\.nest\w*$/, 'Nested groups are not supported. Remove the key.'],
  [
    /(?:^|\.)(?:oidc|openid|saml|sso|federation)$/i,
    'Single sign-on is configured under services.keystone.oidc; SAML is not supported. See docs/guide/single-sign-on.md.',
  ],
  [
    /(?:^|\.)(?:acme|lets[-_]?encrypt|certbot)$/i,
    "ACME (Let's Encrypt) is configured as tls: { acme: { acceptTerms: true } }; see docs/guide/certificates-and-keys.md.",
  ],
  [/^tls\.acme\.(?:dns|challenge|provider|wildcard)/i, 'Only HTTP-01 is supported, not DNS-01. Remove the key.'],
  [/^tls\.acme\.(?:eab|external|kid|hmac)/i, 'External account binding is not supported. Remove the key.'],
  [
    /(?:^|\.)(?:v?gpus?|pci|pci[-_]?passthrough)$/i,
    'Whole GPUs and other PCI cards go under services.nova.pci, and in `devices` of a flavor. vGPUs are not supported.',
  ],
  [
    /^services\.nova\.(?:store|server|nfs)$/,
    'Instance disks are on Ceph or local; NFS is not supported for them. Put volumes on NFS with cinder: { store: nfs, server: ... }, and boot instances from volumes.',
  ],
];

export function unsupportedAdvice(path: SpecPath): string | undefined {
  return UNSUPPORTED.find(([pattern]) => pattern.test(pathText(path)))?.[1];
}
