// Members that fence themselves (model/self-fencing.ts), in the order of their deployment:
//   1. sbd is enabled on one member at a time (../sbd.ts).
//   2. A member on which sbd, the agent and the gate are in place sets a node attribute.
//   3. Only when all have, Pacemaker is told to rely on their watchdogs: it would take any lost member for reset.
// It is turned off in the opposite order, so sbd stops in the apply after the one that told Pacemaker.
// Corosync keeps its long timeouts until then.
import type { Cluster } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource, Script } from '../../model/resource.ts';
import { SELF_FENCE_SECONDS, selfFencingHosts, usesSelfFencing } from '../../model/self-fencing.ts';
import { sh } from '../../remote/shell.ts';
import type { FileContent } from '../../resources/file.ts';
import { runOnce, runStampPath } from '../../resources/run.ts';
import { watchdogDevice } from './watchdog.ts';
import type { WatchdogFencing } from './watchdog.ts';

export const SBD_MEMBER = '/usr/local/lib/hastack/sbd-member';
/** TimeoutStopSec of Pacemaker's unit, and the wait for its return. */
export const RESTART_SECONDS = 1800 + 300;
/** The command that has Corosync read its file again. */
export const COROSYNC_RELOAD = 'corosync-reload';

export function sbdMember(command: string, ...hosts: readonly string[]): string {
  return sh`${SBD_MEMBER} ${command} ${hosts}`;
}

/** Fails with the reason if some host would reset once this one's Corosync is cut off. The host tells, not the spec. */
export function mayDisconnect(host: string): Script {
  return { text: `[ ! -e ${SBD_MEMBER} ] || ${sbdMember('may-disconnect', host)}`, timeout: 30 };
}

/** The votes of `mayDisconnect` alone, for a member whose Pacemaker still runs. */
export const OTHERS_KEEP_QUORUM: Script = {
  text: `[ -e ${SBD_MEMBER} ] && systemctl --quiet is-active corosync || exit 0
timeout 20 corosync-quorumtool -s | awk '/^Total votes:/ { votes = $3 } /^Quorum:/ { quorum = $2 } END {
  if (votes == "" || quorum == "") print "its Corosync does not report its votes"
  else if (votes == quorum) print "another controller is down, so the rest would lose quorum and reset"
  else exit 0
  exit 1
}' >&2`,
  timeout: 30,
};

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

/** Before Corosync's files are written and reloaded: they change once sbd is gone (`untilSbdStops`). */
export function disableSbd({ cluster, host: { name } }: HostContext): readonly Resource[] {
  if (selfFencingHosts(cluster).includes(name)) return [];
  return [
    runOnce({
      name: 'no-sbd',
      unless: `[ ! -e ${SBD_MEMBER} ] || ${sbdMember('is-needed', name)} ||
{ echo "stops sbd; Corosync's timeouts then follow the spec" >&3; false; }`,
      script: `${sh`rm -f ${runStampPath(COROSYNC_RELOAD)}`}\n${sbdMember('disable', name)}`,
      timeout: RESTART_SECONDS,
    }),
  ];
}

/** A file that stays as watchdog fencing needs it while the host still has sbd, although the spec has turned that off. */
export function untilSbdStops(ctx: HostContext, render: (ctx: HostContext) => Resource): Resource {
  const resource = render(ctx);
  if (usesSelfFencing(ctx.cluster)) return resource;
  const services = { ...ctx.cluster.services, 'instance-ha': { fencing: 'watchdog' } };
  const { content } = render({ ...ctx, cluster: { ...ctx.cluster, services } }).desired as FileContent;
  const interim = { whileExists: SBD_MEMBER, content };
  return { ...resource, desired: { ...(resource.desired as FileContent), interim } };
}
