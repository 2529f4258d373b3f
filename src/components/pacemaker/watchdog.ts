// The second level of fencing, for compute hosts whose board may die with them: a watchdog in the host resets it unless it is
// fed, and sbd feeds it only while the cluster answers. Who has not been heard for long enough is then known to be off.
//
// The rule for the times: sbd takes the silence of the cluster for a failure after its time-out, and the watchdog bites one
// time-out later, some seconds more for its rounds. Pacemaker must wait longer than both, and has waited 20 s for the host before.
// The time-out itself has to outlast a change of the control host that holds the connection: some 15 s, as one that dies is
// missed after 8 s.
//
// Members of the cluster have none: without a majority each would reset itself, and nothing of theirs waits for fencing.
// Manuals: sbd(8); Pacemaker Explained, "Cluster Options" (stonith-watchdog-timeout), "Fencing Topology"; fence_watchdog(8)
import { markup } from '../../formats/xml-write.ts';
import type { Markup } from '../../formats/xml-write.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import { pairs } from '../../resources/pacemaker.ts';
import { remoteHosts } from './remotes.ts';
import { staying } from './staying.ts';

const SBD_SECONDS = 30;
const ASSUMED_OFF_SECONDS = 3 * SBD_SECONDS;

/** Debian's units of sbd and of Pacemaker's remote daemon both read it. */
export const SBD_DEFAULTS = `# Written by hastack; local changes are overwritten.
SBD_PACEMAKER=yes
SBD_STARTMODE=always
SBD_WATCHDOG_DEV=/dev/watchdog
SBD_WATCHDOG_TIMEOUT=${SBD_SECONDS}
SBD_TIMEOUT_ACTION=flush,reboot
`;

export function watchedHosts(cluster: Cluster): readonly Host[] {
  return remoteHosts(cluster).filter(({ watchdog }) => watchdog === true);
}

export interface WatchdogFencing {
  readonly properties: Readonly<Record<string, string>>;
  readonly resources: readonly Markup[];
  readonly levels: readonly Markup[];
}

/** Of the hosts that have a fence device too: it comes first. */
export function watchdogFencing(cluster: Cluster, fenced: ReadonlySet<string>): WatchdogFencing {
  const names = watchedHosts(cluster)
    .map(({ name }) => name)
    .filter((name) => fenced.has(name));
  if (names.length === 0) return { properties: {}, resources: [], levels: [] };
  return {
    properties: { 'stonith-watchdog-timeout': `${ASSUMED_OFF_SECONDS}s` },
    // Its name is Pacemaker's. Whoever is not in the list needs no sbd.
    resources: [
      markup('primitive', { id: 'watchdog', class: 'stonith', type: 'fence_watchdog' }, [
        staying('watchdog'),
        markup(
          'instance_attributes',
          { id: 'watchdog-hosts' },
          pairs('watchdog-hosts', { pcmk_host_list: names.join(' ') }),
        ),
      ]),
    ],
    levels: names.flatMap((target) =>
      [`fence-${target}`, 'watchdog'].map((devices, index) =>
        markup('fencing-level', { id: `fence-${target}-${index + 1}`, target, index: String(index + 1), devices }),
      ),
    ),
  };
}
