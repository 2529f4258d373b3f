// The second level of fencing, for compute hosts whose board may die with them: a host that has not heard of a majority for a
// minute resets itself. Who has not been heard for longer is then known to be off.
//
// sbd feeds the host's watchdog, which resets one that hangs; Pacemaker insists on it. It should watch the cluster too, but that
// of Debian 13 waits for ever for a daemon that compute hosts have not (1.5.2, servant_pcmk), and feeds on: measured, a host that
// was cut off lived on. So a unit asks the cluster, and systemd resets the host when that has no good answer to report.
//
// The rule for the times: Pacemaker must wait longer than either takes. The minute has to outlast a change of the control host
// that holds the connection: one that dies is missed after 8 s, and fenced first.
//
// Members of the cluster use theirs only instead of a BMC: self-fencing.ts.
// Manuals: sbd(8); Pacemaker Explained, "Cluster Options" (stonith-watchdog-timeout), "Fencing Topology"; fence_watchdog(8);
// systemd.service(5), WatchdogSec
import program from '#programs/pacemaker/watchdog.sh';
import type { ConfigTree } from '../../formats/config-tree.ts';
import { markup } from '../../formats/xml-write.ts';
import type { Markup } from '../../formats/xml-write.ts';
import type { Cluster } from '../../model/cluster.ts';
import { watchedHosts } from '../../model/remote-hosts.ts';
import { pairs } from '../../resources/pacemaker.ts';
import { staying } from './staying.ts';

const SBD_SECONDS = 30;
const SILENT_SECONDS = 60;
export const ASSUMED_OFF_SECONDS = 90;

/** Debian's units of sbd and of Pacemaker's remote daemon both read it. */
export const sbdDefaults = (seconds: number): string => `# Written by hastack; local changes are overwritten.
SBD_PACEMAKER=yes
SBD_STARTMODE=always
SBD_WATCHDOG_DEV=/dev/watchdog
SBD_WATCHDOG_TIMEOUT=${seconds}
SBD_TIMEOUT_ACTION=flush,reboot
`;
export const SBD_DEFAULTS = sbdDefaults(SBD_SECONDS);

export const WATCH_UNIT = 'hastack-cluster-watch';
export const WATCH_PATH = '/usr/local/lib/hastack/cluster-watch';

/** The cluster counts on a host from its first answer until Pacemaker's daemon there is stopped or started anew on purpose. */
export const WATCH_SCRIPT = program;

export const WATCH_SERVICE: ConfigTree = {
  Unit: { Description: 'Resets this host when it has lost the cluster', FailureAction: 'reboot-immediate' },
  Service: {
    ExecStart: WATCH_PATH,
    NotifyAccess: 'all',
    WatchdogSec: String(SILENT_SECONDS),
    WatchdogSignal: 'SIGKILL',
    OOMScoreAdjust: '-1000',
  },
  Install: { WantedBy: 'multi-user.target' },
};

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
    resources: [watchdogDevice(names)],
    levels: names.flatMap((target) =>
      [`fence-${target}`, 'watchdog'].map((devices, index) =>
        markup('fencing-level', { id: `fence-${target}-${index + 1}`, target, index: String(index + 1), devices }),
      ),
    ),
  };
}

/** Its name is Pacemaker's. Whoever is not in the list needs no sbd. */
export function watchdogDevice(hosts: readonly string[]): Markup {
  const id = 'watchdog-hosts';
  return markup('primitive', { id: 'watchdog', class: 'stonith', type: 'fence_watchdog' }, [
    staying('watchdog'),
    markup('instance_attributes', { id }, pairs(id, { pcmk_host_list: hosts.join(' ') })),
  ]);
}
