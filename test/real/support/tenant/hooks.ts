import { afterAll, beforeAll } from 'vitest';
import { MINUTES } from '../lab-tools.ts';
import { SPEC, TWINS } from '../running-twins.ts';
import { labOf } from '../stock-client.ts';
import { soon } from '../twin-cloud.ts';
import { type CheckOptions, assertTenantIntact, moveIn } from './tenant.ts';

/** For a test file on running twins: the tenant is there before its first test and intact after its last. */
export function withResidentTenant(options: CheckOptions = {}): void {
  if (TWINS === undefined) return;
  let check: (() => Promise<void>) | undefined;
  beforeAll(async () => {
    const lab = await labOf(SPEC);
    // Some of these files also run on a control plane alone.
    if (!lab.cluster.hosts.some(({ roles }) => roles.includes('compute'))) return;
    await moveIn(lab);
    await assertTenantIntact(lab);
    check = async () => assertTenantIntact(lab, options);
  }, 40 * MINUTES);
  afterAll(async () => {
    // Hosts that a test powered off may still be starting.
    if (check !== undefined) await soon('the tenant is intact', check, options.mayReboot ? 10 * MINUTES : 0);
  }, 40 * MINUTES);
}
