// Fencing without BMCs (diskless SBD): a member of Pacemaker that has lost quorum resets itself, and the others wait for that.
// Design: docs/design/0059-members-fence-themselves.md
// Source: sbd 1.5.2, sbd-pacemaker.c (compute_status); Pacemaker 3.0, common/watchdog.c; corosync.conf(5)
import { serviceHosts } from './cluster.ts';
import type { Cluster } from './cluster.ts';

/** SBD_WATCHDOG_TIMEOUT. A member without a DC is not fed either, so it must outlast an election on busy hosts. */
export const WATCHDOG_SECONDS = 25;
/** stonith-watchdog-timeout: twice the watchdog's, as Pacemaker itself would choose. */
export const SELF_FENCE_SECONDS = 2 * WATCHDOG_SECONDS;

/** A lost quorum resets a host at once, so Corosync waits 20 s instead of 8, whatever the number of members. */
const PATIENT_TOTEM = { token: 9000, token_coefficient: 0 };

export function usesSelfFencing({ services }: Pick<Cluster, 'services'>): boolean {
  return services['instance-ha']?.['fencing'] === 'watchdog';
}

/** All members of Pacemaker, or none. */
export function selfFencingHosts(cluster: Pick<Cluster, 'services'>): readonly string[] {
  return usesSelfFencing(cluster) ? serviceHosts(cluster, 'pacemaker') : [];
}

/** What corosync.conf has beyond Corosync's defaults, unless the spec overrides it. */
export function totemTimeouts(cluster: Pick<Cluster, 'services'>): Readonly<Record<string, number>> {
  return usesSelfFencing(cluster) ? PATIENT_TOTEM : {};
}

/** Seconds until Corosync declares a silent member lost: its token and consensus timeouts. */
export function membershipSeconds(
  cluster: Pick<Cluster, 'services'>,
  overrides: Readonly<Record<string, unknown>> = {},
): number {
  const [members, totem] = [serviceHosts(cluster, 'pacemaker').length, { ...totemTimeouts(cluster), ...overrides }];
  const token = Number(totem['token'] ?? 3000) + Math.max(0, members - 2) * Number(totem['token_coefficient'] ?? 650);
  return (token + Number(totem['consensus'] ?? 1.2 * token)) / 1000;
}

export const ALARM_ONLY_FIX =
  'Blacklist its driver (usually mei_wdt) in /etc/modprobe.d and reboot, so that a watchdog that resets the host takes its place.';
