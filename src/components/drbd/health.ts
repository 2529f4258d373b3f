// What DRBD says of the mirror, in words, with the command that helps where only a person can decide.
// Source: /proc/drbd; DRBD 8.4 user's guide, "Connection states", "Manual split brain recovery"
import program from '#programs/drbd/health.sh';
import { fill } from '../../lib/fill.ts';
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
export const MIRROR_HEALTH = fill(program.trimEnd(), { SUSPENDED, STANDALONE, MIRROR, FENCE_CONSTRAINT, MENDS_ITSELF });
