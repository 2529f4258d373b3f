// What kernels have logged since a drill began, where only they can know it. undefined: nothing of it; else what is wrong.
// Sources: Linux, drivers/block/drbd/drbd_receiver.c (drbd_sync_handshake); fs/nfs/nfs4state.c (nfs4_do_reclaim)
import { sh } from '../../remote/shell.ts';
import type { FaultContext } from '../drill.ts';
import { mustRun } from '../hosts.ts';

/** When two servers meet again, DRBD compares what each has written since they parted. */
export async function bothWrote(context: FaultContext): Promise<string | undefined> {
  const pair = context.placement.members('drbd');
  const said = await Promise.all(pair.map(async (host) => logged(context, host, 'Split-Brain detected')));
  return said.some((line) => line !== '') ? `${pair.join(' and ')} both wrote while they were apart` : undefined;
}

/** Whether DRBD was promoted there since the boot before it met the other server. */
export async function servedAlone({ hosts }: FaultContext, host: string): Promise<boolean> {
  const text = `set -e
log=$(journalctl --quiet --output=cat --boot _TRANSPORT=kernel)
printf '%s\\n' "$log" | grep -m 1 -o -E 'role\\( Secondary -> Primary|peer\\( Unknown -> '`;
  return (await mustRun(hosts, host, { text })).startsWith('role');
}

/** A client of NFS that has lost a lock gives errors for that file from then on. */
export async function lostLocks(context: FaultContext): Promise<string | undefined> {
  const host = context.placement.instance?.host;
  const line = host === undefined ? '' : await logged(context, host, 'NFS: .*(lost [0-9]+ locks|reclaim failed)');
  return line === '' ? undefined : `instances of ${host} get errors from their disks: ${line}`;
}

/** The last line that matches, of whichever boot; by the clock of the host. */
async function logged({ hosts, clock, began }: FaultContext, host: string, pattern: string): Promise<string> {
  const since = `-${Math.ceil((clock.monotonic() - began) / 1000)}s`;
  const text = `set -e
${sh`log=$(journalctl --quiet --output=cat --since=${since} _TRANSPORT=kernel)`}
printf '%s\\n' "$log" | ${sh`grep -E ${pattern}`} | tail -n 1`;
  return (await mustRun(hosts, host, { text })).trim();
}
