// Which CAs a client of the public endpoints must trust.
import { publicRoots } from '../../net/public-roots.ts';
import { vipsWithOwnCertificate } from './public-certificate.ts';
import type { Run } from '../run.ts';

/**
 * PEM; undefined: those of the system, for the user's own certificate. With ACME, a VIP has a certificate of the internal
 * CA until an order succeeds, and the hosts change it at any time.
 */
export function publicAuthorities({ input, context }: Pick<Run, 'input' | 'context'>): string | undefined {
  const { publicCertificate } = input.cluster.tls;
  // Some commands do not read the certificate's file.
  if ((input.publicCertificate ?? publicCertificate) !== undefined) return undefined;
  return issuers({ input, context });
}

/** The same for the VIP of the desktop portal, which the user's own certificate may not cover. */
export function edgeAuthorities(run: Pick<Run, 'input' | 'context'>, vip: string): string | undefined {
  const isOwn =
    vipsWithOwnCertificate(run.input).includes(vip) && run.input.cluster.tls.acme?.vips.includes(vip) !== true;
  return isOwn ? undefined : issuers(run);
}

function issuers({ input, context }: Pick<Run, 'input' | 'context'>): string {
  const { acme } = input.cluster.tls;
  const internal = context.identity.caCertificate;
  return acme === undefined ? internal : `${internal.trimEnd()}\n${acme.ca?.text ?? ''}${publicRoots()}`;
}
