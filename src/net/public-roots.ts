// Mozilla's root certificates, as Node ships them.
import { rootCertificates } from 'node:tls';

/** PEM. */
export function publicRoots(): string {
  return rootCertificates.map((each) => `${each.trim()}\n`).join('');
}
