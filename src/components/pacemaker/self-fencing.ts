// Members that fence themselves (model/self-fencing.ts), in the order of their deployment:
//   1. sbd is enabled on one member at a time (../sbd.ts).
//   2. A member on which sbd, the agent and the gate are in place sets a node attribute.
//   3. Only when all have, Pacemaker is told to rely on their watchdogs: it would take any lost member for reset.
// It is turned off in the opposite order, so sbd stops in the apply after the one that told Pacemaker.
import type { Cluster } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource, Script } from '../../model/resource.ts';
import { SELF_FENCE_SECONDS, selfFencingHosts } from '../../model/self-fencing.ts';
import { sh } from '../../remote/shell.ts';
import { runOnce } from '../../resources/run.ts';
import { watchdogDevice } from './watchdog.ts';
import type { WatchdogFencing } from './watchdog.ts';

export const SBD_MEMBER = '/usr/local/lib/hastack/sbd-member';
/** TimeoutStopSec of Pacemaker's unit, and the wait for its return. */
export const RESTART_SECONDS = 1800 + 300;

export function sbdMember(command: string, ...hosts: readonly string[]): string {
  return sh`${SBD_MEMBER} ${command} ${hosts}`;
}

/** Fails with the reason if some host would reset once this one's Corosync is cut off. The host tells, not the spec. */
export function mayDisconnect(host: string): Script {
  return { text: `[ ! -e ${SBD_MEMBER} ] || ${sbdMember('may-disconnect', host)}`, timeout: 30 };
}

export function memberFencing(cluster: Cluster): WatchdogFencing {
  return {
    properties: {
      'stonith-watchdog-timeout': `${SELF_FENCE_SECONDS}s`,
      // The deadline of a whole fencing, which must outlast that wait.
      'stonith-timeout': `${2 * SELF_FENCE_SECONDS}s`,
      // Left to sbd, a member could return during the wait as a second DC. The election then stalls until the wait is over,
      // and sbd resets the healthy members for want of a DC (seen with Pacemaker 3.0.0).
      'no-quorum-policy': 'fence',
      // Should one hear of its own fencing all the same, by default only its Pacemaker would stop.
      'fence-reaction': 'panic',
    },
    // Pacemaker fences nobody while it has no resource to manage (3.0, pcmk_scheduler.c), and this may be its only one.
    resources: [watchdogDevice(selfFencingHosts(cluster))],
    levels: [],
  };
}

export function setReady({ cluster, host: { name } }: HostContext): readonly Resource[] {
  if (!selfFencingHosts(cluster).includes(name)) return [];
  return [runOnce({ name: 'sbd-ready', unless: sbdMember('is-ready', name), script: sbdMember('set-ready', name) })];
}

export function requireReady(cluster: Cluster): readonly Resource[] {
  const hosts = selfFencingHosts(cluster);
  if (hosts.length === 0) return [];
  const script = sbdMember('require-ready', ...hosts);
  return [runOnce({ name: 'sbd-on-all-members', unless: script, script })];
}

export function disableSbd({ cluster, host: { name } }: HostContext): readonly Resource[] {
  if (selfFencingHosts(cluster).includes(name)) return [];
  return [
    runOnce({
      name: 'no-sbd',
      unless: `[ ! -e ${SBD_MEMBER} ] || ${sbdMember('is-needed', name)}`,
      script: sbdMember('disable', name),
      timeout: RESTART_SECONDS,
    }),
  ];
}
