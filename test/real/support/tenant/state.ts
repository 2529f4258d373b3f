// What is known of the resident tenant. It is kept with the twins: any process can check it, and `lab down` removes it.
import { join } from 'node:path';
import { type Lab, readJson, writeWhole } from '../../../../src/lab/context.ts';
import type { Fields } from '../stock-client.ts';

/** Name of the tenant's project, user and flavor. */
export const RESIDENT = 'resident';

export interface Writer {
  readonly address: string;
  readonly disks: readonly string[];
  readonly seed: string;
  bootId: string;
  /** Number of records acknowledged at the last check. */
  acknowledged: number;
}

export interface TenantState {
  readonly externalNetwork: string;
  readonly adminProject: string;
  /** By the names in objects.ts. */
  readonly ids: Record<string, string>;
  readonly expected: Record<string, Fields>;
  readonly writers: Record<string, Writer>;
  complete: boolean;
}

export function tenantFile(lab: Lab, name: string): string {
  return join(lab.paths.root, 'resident-tenant', name);
}

export async function loadState(lab: Lab): Promise<TenantState | undefined> {
  return readJson<TenantState>(tenantFile(lab, 'state.json'));
}

export async function saveState(lab: Lab, state: TenantState): Promise<void> {
  await writeWhole(tenantFile(lab, 'state.json'), JSON.stringify(state, undefined, 2));
}
