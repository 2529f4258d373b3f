// DRBD gives the disk of a server up, as it does when that returns an error: it goes on with the other one's.
// Manual: drbdsetup-8.4(8), detach, attach
import { MIRROR } from '../../components/shared/mirror-place.ts';
import { sh } from '../../remote/shell.ts';
import type { Fault } from './fault.ts';
import { guardedFault } from './guarded.ts';
import type { FaultPlace } from './guarded.ts';

const IS_LOST = `grep -q '^ *0: .* ds:Diskless/' /proc/drbd`;

export function loseDisk(place: FaultPlace): Fault {
  return guardedFault(place, {
    kind: 'disk-failed',
    target: `disk/${place.host}/data`,
    name: 'mirrored-disk',
    check: `grep -q '^ *0: .* ds:UpToDate/UpToDate' /proc/drbd || { echo 'the disks are not mirrored now' >&2; exit 1; }`,
    inject: [
      sh`timeout 30 drbdadm detach --force ${MIRROR}`,
      `for _ in $(seq 20); do ! ${IS_LOST} || exit 0; sleep 0.5; done`,
      `echo 'DRBD still uses its disk' >&2; exit 1`,
    ].join('\n'),
    heal: `! ${IS_LOST} || ${sh`timeout 60 drbdadm attach ${MIRROR}`}`,
  });
}
