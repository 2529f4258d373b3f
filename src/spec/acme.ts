// `tls.acme` of a spec, with its defaults.
import type { Acme } from '../model/acme.ts';
import type { Defaults } from './defaults.ts';
import { given } from './lookup.ts';
import type { ClusterSpec } from './schema.ts';

export const ACME_PATH = ['tls', 'acme'] as const;
export const LETS_ENCRYPT = 'https://acme-v02.api.letsencrypt.org/directory';

/** `beside` makes a path of the spec one of this machine. */
export function resolveAcme(spec: ClusterSpec, beside: (path: string) => string, defaults: Defaults): Acme | undefined {
  const asked = spec.tls?.acme;
  if (asked === undefined) return undefined;
  return {
    directory: defaults.take([...ACME_PATH, 'directory'], asked.directory, {
      value: LETS_ENCRYPT,
      why: "Let's Encrypt",
    }),
    ...given('email', asked.email),
    ...given('ca', asked.ca === undefined ? undefined : { file: beside(asked.ca) }),
    vips: defaults.take([...ACME_PATH, 'vips'], asked.vips, {
      value: vipsOfUsers(spec),
      why: 'the VIPs that users reach',
    }),
  };
}

/** Beside the desktop portal's, the public VIP counts only if it can have such a certificate. */
function vipsOfUsers({ services, vips, tls }: ClusterSpec): readonly string[] {
  const edge = typeof services?.desktops === 'object' ? services.desktops['vip'] : undefined;
  if (typeof edge !== 'string') return ['public'];
  return tls?.public === undefined && vips?.['public']?.name !== undefined ? ['public', edge] : [edge];
}
