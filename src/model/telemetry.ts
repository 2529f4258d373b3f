// Figures and names that the spec, the components and the reports of telemetry share.
import type { Cluster } from './cluster.ts';

/** How long Gnocchi keeps hourly values: a report on the past year stays complete. */
export const RETENTION_DAYS = 400;

/** MiB. docs/guide/telemetry.md says how many instances that is for. */
export const VALKEY_MEMORY = 1024;

export function valkeyMiB({ services }: Pick<Cluster, 'services'>): number {
  return Number(services['valkey']?.['memory'] ?? VALKEY_MEMORY);
}

/** Nova sends notifications, and usage is recorded. */
export function isMetered({ services }: Pick<Cluster, 'services'>): boolean {
  return 'ceilometer' in services;
}

/** In Keystone. Not the services' own names: Aodh is a given name too. */
export const TELEMETRY_USERS = {
  gnocchi: 'hastack-gnocchi',
  ceilometer: 'hastack-ceilometer',
  aodh: 'hastack-aodh',
} as const;
