// What DRBD says of the mirror, in words, with the command that helps where only a person can decide.
// Source: /proc/drbd; DRBD 8.4 user's guide, "Connection states", "Manual split brain recovery"
import { MENDS_ITSELF } from '../../model/component.ts';
import { MIRROR } from '../shared/mirror-place.ts';

/** `cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate`, and `oos:`, the KiB that differ, on the next line. */
export const MIRROR_HEALTH = `said=$(cat /proc/drbd 2>/dev/null)
value() { printf '%s\\n' "$said" | sed -n "/^ *0: /,\\$ s/.* \\{0,1\\}$1:\\([^ ]*\\).*/\\1/p" | head -n 1; }
cs=$(value cs); ds=$(value ds); behind=$(value oos); behind=$(((\${behind:-0} + 1023) / 1024))
case "$cs" in
'' | Unconfigured) echo 'DRBD does not run'; exit 1 ;;
StandAlone)
  echo 'not mirrored: both servers may have written while they were apart. Decide whose writes to discard, and back up that disk. There: [DESTRUCTIVE: discards its writes since the split] drbdadm secondary ${MIRROR}; drbdadm connect --discard-my-data ${MIRROR}. Then on the other: drbdadm connect ${MIRROR}'
  exit 1 ;;
Connected | VerifyS | VerifyT)
  case "$ds" in
  UpToDate/UpToDate)
    [ "$behind" = 0 ] || { echo "$behind MiB differ between the servers. To copy them again: drbdadm disconnect ${MIRROR}; drbdadm connect ${MIRROR}"; exit 1; }
    echo 'connected, both up to date' ;;
  Diskless/* | Failed/*) echo 'the disk of this server failed: it works with that of the other'; exit 1 ;;
  *) echo "connected, but not up to date ($ds)"; exit 1 ;;
  esac ;;
SyncSource | PausedSyncS) echo "the other server is behind by $behind MiB and is catching up"; exit ${MENDS_ITSELF} ;;
SyncTarget | PausedSyncT) echo "behind by $behind MiB, catching up"; exit ${MENDS_ITSELF} ;;
*) echo "not connected to the other server ($cs, $ds), which is behind by $behind MiB"; exit 1 ;;
esac`;
