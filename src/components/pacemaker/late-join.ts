// Corosync waits after a boot until the others have missed the host. One that is back sooner, as virtual machines are, hears of
// its own fencing, and its Pacemaker ends for good: "We were allegedly just fenced" (seen with Pacemaker 3.0).
// Manuals: corosync.conf(5) token, token_coefficient, consensus; proc_pid_stat(5) starttime
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { SELF_FENCE_SECONDS, membershipSeconds, usesSelfFencing } from '../../model/self-fencing.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { untilSbdStops } from './self-fencing.ts';

const WAIT = '/usr/local/lib/hastack/wait-after-boot';
/** For the fence agent to end, and for the cluster to tell of it. */
const TOLD_SECONDS = 5;

const WAIT_SCRIPT = `#!/bin/sh
# Written by hastack. Ends when the first process of this host has run for so many seconds.
left=$(($1 - $(cut -d. -f1 /proc/uptime) + $(cut -d' ' -f22 /proc/1/stat) / $(getconf CLK_TCK)))
[ "$left" -le 0 ] || [ "$left" -gt "$1" ] || sleep "$left"
`;

export function lateJoin(ctx: HostContext): readonly Resource[] {
  return [file({ path: WAIT, content: WAIT_SCRIPT, mode: '0755' }), untilSbdStops(ctx, dropIn)];
}

function dropIn(ctx: HostContext): Resource {
  const totem = ctx.overrides('corosync.conf')['totem'] ?? {};
  const fencing = TOLD_SECONDS + (usesSelfFencing(ctx.cluster) ? SELF_FENCE_SECONDS : 0);
  const seconds = Math.ceil(membershipSeconds(ctx.cluster, totem)) + fencing;
  return configFile(ctx, {
    path: '/etc/systemd/system/corosync.service.d/hastack-late-join.conf',
    format: 'systemd',
    tree: { Service: { ExecStartPre: `-${WAIT} ${seconds}`, TimeoutStartSec: String(seconds + 90) } },
  });
}
