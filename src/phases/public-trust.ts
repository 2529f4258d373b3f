// Which CAs a client of the public endpoints must trust.
import { publicRoots } from '../net/public-roots.ts';
import type { Run } from './run.ts';

/**
 * PEM; undefined: those of the system, for the user's own certificate. With ACME, a VIP has a certificate of the internal
 * CA until an order succeeds, and the hosts change it at any time.
 */
export function publicAuthorities({ input, context }: Pick<Run, 'input' | 'context'>): string | undefined {
  const { acme, publicCertificate } = input.cluster.tls;
  // Some commands do not read the certificate's file.
  if ((input.publicCertificate ?? publicCertificate) !== undefined) return undefined;
  const internal = context.identity.caCertificate;
  return acme === undefined ? internal : `${internal.trimEnd()}\n${acme.ca?.text ?? ''}${publicRoots()}`;
}
