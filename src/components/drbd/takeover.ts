// Whether one server of a pair could serve alone, which `maintenance` requires before it takes the other one down.
// A resync target is Inconsistent until the last block, and a disconnected secondary can be stale while it reports UpToDate.
// Manual: DRBD 8.4 user's guide, "Disk states"
import type { ReplicaCheck, ReplicaLag } from '../../model/member-group.ts';
import { parseMirror, READ_DRBD } from './evidence.ts';

const REPLICATING = new Set(['Connected', 'VerifyS', 'VerifyT', 'SyncSource', 'PausedSyncS']);

export const MIRROR_REPLICA: ReplicaCheck = { read: READ_DRBD, lag };

function lag(host: string, output: string): ReplicaLag | undefined {
  const { drbd, newest = host } = parseMirror(output);
  if (drbd === undefined) return { detail: 'DRBD is not running' };
  if (drbd.connection === 'SyncTarget' || drbd.connection === 'PausedSyncT') {
    const remaining = Number(/ oos:(\d+)/.exec(output)?.[1] ?? 0);
    return { detail: `DRBD resync, ${Math.ceil(remaining / 1024)} MiB left`, remaining };
  }
  if (drbd.disk !== 'UpToDate') return { detail: `its DRBD disk is ${drbd.disk}` };
  if (newest !== host) return { detail: `DRBD's fence constraint allows only ${newest} to be promoted` };
  if (REPLICATING.has(drbd.connection) || output.includes(' ro:Primary/')) return undefined;
  return { detail: `DRBD is not replicating (${drbd.connection})` };
}
