// Both servers of a pair have written to their mirrored disks while they were apart. No failure brings that about by itself, for
// the cluster forbids it; a person can, who forces the wrong server to serve. So the drill does what such a person does: it
// forces the server that stands by, which writes a file of the drill and nothing else, and lets both meet again.
//
// The heal is the decision that only people may take: what the drill wrote is thrown away. On twins only; there is no timer.
// Manual: DRBD 8.4 user's guide, "Manual split brain recovery"
import { MIRROR, MIRROR_DEVICE } from '../../components/shared/mirror-place.ts';
import { sh } from '../../remote/shell.ts';
import { mustRun } from '../hosts.ts';
import type { DrillHosts } from '../hosts.ts';
import type { Fault } from './fault.ts';

interface Pair {
  readonly hosts: DrillHosts;
  /** Has the mirrored file system. */
  readonly serves: string;
  readonly standsBy: string;
}

const MOUNTED = '/run/hastack-drill-split';
const MAINTENANCE = 'timeout 30 crm_attribute --name maintenance-mode';
const IS_APART = `grep -q '^ *0: cs:StandAlone' /proc/drbd`;

/** Pacemaker would demote the second one at once. */
const FORCE = `${sh`drbdadm disk-options --fencing=dont-care ${MIRROR}
drbdadm disconnect ${MIRROR}
drbdadm primary --force ${MIRROR}
mkdir -p ${MOUNTED}; mount ${MIRROR_DEVICE} ${MOUNTED}
echo 'written by a drill' >${`${MOUNTED}/drill-split`}
umount ${MOUNTED}
drbdadm secondary ${MIRROR}
drbdadm disk-options --fencing=resource-and-stonith ${MIRROR}
drbdadm connect ${MIRROR}`}
for _ in $(seq 60); do ! ${IS_APART} || exit 0; sleep 0.5; done
echo 'DRBD has connected them again' >&2; exit 1`;

const DISCARD = `! ${IS_APART} || ${sh`timeout 30 drbdadm connect --discard-my-data ${MIRROR}`}`;
const TAKE_BACK = `! ${IS_APART} || ${sh`timeout 30 drbdadm connect ${MIRROR}`}`;

export function splitBrain({ hosts, serves, standsBy }: Pair): Fault {
  return {
    kind: 'split-brain',
    target: `disk/${standsBy}/data`,
    hosts: [standsBy],
    guard: async () => undefined,
    inject: async (signal) => {
      await mustRun(hosts, serves, { text: `${MAINTENANCE} --update true`, timeout: 40, signal });
      try {
        await mustRun(hosts, standsBy, { text: `set -e\n${FORCE}`, timeout: 120, signal });
      } finally {
        await mustRun(hosts, serves, { text: `${MAINTENANCE} --delete`, timeout: 40 });
      }
    },
    heal: async (signal) => {
      await mustRun(hosts, standsBy, { text: DISCARD, timeout: 40, signal });
      await mustRun(hosts, serves, { text: TAKE_BACK, timeout: 40, signal });
    },
    restored: async () => false,
  };
}

/** `recover` may say what to do, and must not do it: it cannot know whose data are worth more. */
export async function leavesItToPeople(
  { hosts, standsBy }: Pick<Pair, 'hosts' | 'standsBy'>,
  recover: (() => Promise<void>) | undefined,
): Promise<string | undefined> {
  const said = await recover?.().then(
    () => undefined,
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  );
  const { code } = await hosts.run(standsBy, IS_APART);
  if (code !== 0) return 'the disks are mirrored again, and nobody has said whose data go';
  return recover !== undefined && said?.includes('not mirrored') !== true
    ? `recover does not say that the disks are not mirrored: ${said ?? 'it found nothing to do'}`
    : undefined;
}
