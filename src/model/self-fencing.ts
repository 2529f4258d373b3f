// Fencing without BMCs (diskless SBD): a member of Pacemaker that has lost quorum resets itself, and the others wait for that.
// Design: docs/design/0058-members-fence-themselves.md
// Source: sbd 1.5.2, sbd-inquisitor.c (timeout_io, timeout_loop); Pacemaker 3.0, common/watchdog.c; corosync.conf(5)
import { serviceHosts } from './cluster.ts';
import type { Cluster } from './cluster.ts';

/** SBD_WATCHDOG_TIMEOUT. A member without a DC is not fed either, so it must outlast an election on busy hosts. */
export const WATCHDOG_SECONDS = 30;
/** sbd still feeds the watchdog for 4 s after Pacemaker's last good report. */
export const RESET_SECONDS = WATCHDOG_SECONDS + 4;
/** stonith-watchdog-timeout: twice the watchdog's, as Pacemaker itself would choose. */
export const SELF_FENCE_SECONDS = 2 * WATCHDOG_SECONDS;

export function usesSelfFencing({ services }: Pick<Cluster, 'services'>): boolean {
  return services['instance-ha']?.['fencing'] === 'watchdog';
}

/** All members of Pacemaker, or none. */
export function selfFencingHosts(cluster: Pick<Cluster, 'services'>): readonly string[] {
  return usesSelfFencing(cluster) ? serviceHosts(cluster, 'pacemaker') : [];
}

/** Seconds until Corosync declares a silent member lost: its token and consensus timeouts. */
export function membershipSeconds(members: number, totem: Readonly<Record<string, unknown>> = {}): number {
  const token = Number(totem['token'] ?? 3000) + Math.max(0, members - 2) * Number(totem['token_coefficient'] ?? 650);
  return (token + Number(totem['consensus'] ?? 1.2 * token)) / 1000;
}
