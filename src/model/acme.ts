// `tls.acme`: which VIPs get their certificate from an ACME server.
import type { Cluster, Vip } from './cluster.ts';

export interface Acme {
  /** URL of the ACME directory. */
  readonly directory: string;
  readonly email?: string;
  /** Roots of a private CA: the path, and the text once the spec's files were read. */
  readonly ca?: { readonly file: string; readonly text?: string };
  /** Names of VIPs. */
  readonly vips: readonly string[];
}

export type NamedVip = Vip & { readonly dnsName: string };

export const CHALLENGE_PORT = 80;

/** `rotate --certificates` replaces both. */
export const ACME_SECRETS = { account: 'acme/account', exchange: 'acme/exchange' } as const;

/** `check` refuses a listed VIP that is left out here. */
export function acmeVips({ vips, tls }: Pick<Cluster, 'vips' | 'tls'>): readonly NamedVip[] {
  return vips.filter(
    (vip): vip is NamedVip =>
      tls.acme?.vips.includes(vip.name) === true && vip.dnsName !== undefined && vip.service === undefined,
  );
}
