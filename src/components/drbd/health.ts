// What DRBD says of the mirror, in words, with the command that helps where only a person can decide.
// Source: /proc/drbd; DRBD 8.4 user's guide, "Connection states", "Manual split brain recovery"
import { MENDS_ITSELF } from '../../model/component.ts';
import { MIRROR } from '../shared/mirror-place.ts';
import { SUSPENDED } from './evidence.ts';
import { FENCE_CONSTRAINT } from './fence-constraint.ts';

/** Only the kernel log says why DRBD gave up (drbd_receiver.c). Messages from before the last connection attempt do not count. */
const STANDALONE = `case $(dmesg 2>/dev/null | grep -E 'drbd.*(Split-Brain detected but|size is too small|Unrelated data|Authentication of peer failed$|StandAlone -> Unconnected)' | tail -n 1) in
  *Split-Brain*) echo 'not mirrored: split brain, both servers wrote while they were apart. Decide whose writes to discard, and back up that disk. There: [DESTRUCTIVE: discards its writes since the split] drbdadm secondary ${MIRROR}; drbdadm connect --discard-my-data ${MIRROR}. Then on the other: drbdadm connect ${MIRROR}' ;;
  *'too small'*) echo 'not mirrored: the disk of the other server is too small. Install one at least as large as this one and run hastack apply. Then here: drbdadm connect ${MIRROR}' ;;
  *Unrelated*) echo 'not mirrored: the disks belong to different DRBD volumes. Check that each server has its own disk' ;;
  *Authentication*) echo 'not mirrored: the shared secrets differ. Run hastack apply. Then here: drbdadm connect ${MIRROR}' ;;
  *) echo 'not mirrored: DRBD is disconnected (StandAlone). Run drbdadm connect ${MIRROR}, which discards nothing, and check again' ;;
  esac`;

/** `cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate`, and `oos:`, the KiB that differ, on the next line. */
export const MIRROR_HEALTH = `said=$(cat /proc/drbd 2>/dev/null)
value() { printf '%s\\n' "$said" | sed -n "/^ *0: /,\\$ s/.* \\{0,1\\}$1:\\([^ ]*\\).*/\\1/p" | head -n 1; }
cs=$(value cs); ds=$(value ds); behind=$(value oos); behind=$(((\${behind:-0} + 1023) / 1024))
if printf '%s\\n' "$said" | grep -q '${SUSPENDED}'; then
  echo "writes are suspended until the other server reconnects or is fenced ($cs). If it is powered off: hastack recover --without HOST"; exit 1
fi
case "$cs" in
'' | Unconfigured) echo 'DRBD does not run'; exit 1 ;;
StandAlone)
  ${STANDALONE}
  exit 1 ;;
Connected | VerifyS | VerifyT)
  case "$ds" in
  UpToDate/UpToDate)
    [ "$behind" = 0 ] || { echo "$behind MiB differ between the servers. To copy them again: drbdadm disconnect ${MIRROR}; drbdadm connect ${MIRROR}"; exit 1; }
    if timeout 5 cibadmin --query --scope constraints 2>/dev/null | grep -q 'id="${FENCE_CONSTRAINT}"'; then
      echo 'both disks are up to date, but a fence constraint still prevents failover. If it stays for over a minute, run hastack apply, which installs the timer that removes it'; exit 1
    fi
    echo 'connected, both up to date' ;;
  Diskless/* | Failed/*) echo 'the disk of this server failed: it works with that of the other'; exit 1 ;;
  *) echo "connected, but not up to date ($ds)"; exit 1 ;;
  esac ;;
SyncSource | PausedSyncS) echo "the other server is behind by $behind MiB and is catching up"; exit ${MENDS_ITSELF} ;;
SyncTarget | PausedSyncT) echo "behind by $behind MiB, catching up"; exit ${MENDS_ITSELF} ;;
*) echo "not connected to the other server ($cs, $ds), which is behind by $behind MiB"; exit 1 ;;
esac`;
