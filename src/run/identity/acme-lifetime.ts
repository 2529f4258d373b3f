// When the first certificate by ACME expires. Only the hosts know: their health checks say it. Pure.
import type { CheckResult } from '../health.ts';
import type { Lifetime } from './lifetimes.ts';

/** Never `soon`: the checks warn when a renewal fails, whatever the certificate's lifetime. */
export function acmeLifetimes(checks: readonly CheckResult[]): readonly Lifetime[] {
  const [ends] = checks
    .filter(({ component }) => component === 'acme')
    .flatMap(({ detail }) => /valid until (\d{4}-[\dT:-]+Z)/.exec(detail)?.[1] ?? [])
    .toSorted();
  if (ends === undefined) return [];
  const remedy = 'the load balancers renew it';
  return [{ name: 'public-certificate', ends: new Date(ends).toISOString(), soon: false, remedy }];
}
