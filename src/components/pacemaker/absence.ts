// A host that is taken out of use takes its leave of Pacemaker. Else it would be lost when somebody pulls its plug, and be
// switched on again by its board while they work on it. A reboot needs none of this: the daemon takes its leave at a shutdown.
// Corosync goes on, so a member votes as long as it is on.
// Source: Pacemaker 3.0, unpack.c (determine_online_status_fencing: who is expected to be down is not fenced)
import type { ClusterContext } from '../../model/component.ts';
import type { Script } from '../../model/resource.ts';
import { canBeFenced } from './fencing.ts';
import { REMOTE_PORT } from './remotes.ts';

/** Its daemon is stopped on purpose. Gone with the next boot, which starts the daemon. */
export const HAS_LEFT = '/run/hastack-left-pacemaker';

/** TimeoutStopSec of Pacemaker's units: a member stops all that it runs first. */
const STOP_SECONDS = 1800;
/** The cluster tries after a minute, then every 15 s, unless it is busy with something else. */
const CONNECT_SECONDS = 180;

export function daemonOn(ctx: ClusterContext, host: string): 'pacemaker' | 'pacemaker_remote' {
  return ctx.members('pacemaker').some(({ name }) => name === host) ? 'pacemaker' : 'pacemaker_remote';
}

export function hostLeaves(ctx: ClusterContext, host: string): Script | undefined {
  if (!canBeFenced(ctx, host)) return undefined;
  return { text: `touch ${HAS_LEFT} && systemctl stop ${daemonOn(ctx, host)}`, timeout: STOP_SECONDS + 30 };
}

/** That a member is back its health tells; a compute host is waited for here, before it gets instances that nobody protects. */
export function hostReturns(ctx: ClusterContext, host: string): Script | undefined {
  if (!canBeFenced(ctx, host)) return undefined;
  const daemon = daemonOn(ctx, host);
  const connected = `for _ in $(seq ${CONNECT_SECONDS}); do
  [ -z "$(ss -Htn state established 'sport = :${REMOTE_PORT}')" ] || exit 0
  sleep 1
done
echo 'no control host connects to its ${daemon}' >&2; exit 1`;
  return {
    text: `rm -f ${HAS_LEFT}\nsystemctl start ${daemon} || exit 1\n${daemon === 'pacemaker' ? '' : connected}`,
    timeout: CONNECT_SECONDS + 120,
  };
}
