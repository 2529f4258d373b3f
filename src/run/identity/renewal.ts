// When certificates and CAs are due for renewal.
import { leafFacts } from '../../lib/certificate-facts.ts';
import type { Clock } from '../../model/clock.ts';

const DAY_MS = 86_400_000;
/** A certificate with less time left than this is due. */
export const RENEW_DAYS = 90;
/** As the CA's: three years, so that it outlives whatever it signs, and services that were never restarted since. */
export const RENEW_CA_DAYS = 1095;

export function isDue(certificate: string, days: number, clock: Pick<Clock, 'now'>): boolean {
  return leafFacts(certificate).notAfter - clock.now() <= days * DAY_MS;
}
