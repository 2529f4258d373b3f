// A process that takes all memory of a host but a fiftieth, and takes what comes free again: the page cache goes, and every service
// reads its own program from the disk. It is the first that the kernel ends when nothing is left, and starts again then.
// Manuals: proc_meminfo(5), mmap(2) MAP_POPULATE, systemd.exec(5) OOMScoreAdjust
import { sh } from '../../remote/shell.ts';
import type { Fault } from './fault.ts';
import { guardedFault, type FaultPlace } from './guarded.ts';

const UNIT = 'hastack-drill-memory.service';
/** More could not be filled in the time that a fault has to take effect. */
const MOST_GIB = 64;
const FILL_SECONDS = 50;

const TAKER = `import mmap, time
held = []
while True:
    with open('/proc/meminfo') as lines:
        kib = {line.split(':')[0]: int(line.split()[1]) for line in lines}
    spare = kib['MemAvailable'] - kib['MemTotal'] // 50
    if spare < 2048:
        time.sleep(0.5)
    else:
        held.append(mmap.mmap(-1, spare * 512, flags=mmap.MAP_PRIVATE | mmap.MAP_POPULATE))
`;

/** Its parent exits when the memory is filled, which completes the start of a forking unit. */
const FILLER = `import mmap, os, signal, sys
held = mmap.mmap(-1, int(sys.argv[1]) << 20, flags=mmap.MAP_PRIVATE | mmap.MAP_POPULATE)
if os.fork() == 0:
    signal.pause()
`;

const RELEASE = sh`! systemctl cat ${UNIT} >/dev/null 2>&1 || systemctl stop ${UNIT}`;

const MEMORY = `set -- $(awk '/^Mem(Total|Available):/ { print $2 }' /proc/meminfo)`;

export function takeMemory(place: FaultPlace): Fault {
  return guardedFault(place, {
    kind: 'memory-exhausted',
    target: `memory/${place.host}`,
    name: 'memory',
    check: `if systemd-detect-virt --container --quiet; then echo "a container has the memory of its machine" >&2; exit 1; fi
${MEMORY}
[ "$2" -le ${MOST_GIB * 2 ** 20} ] || { echo "more than ${MOST_GIB} GiB are free: too much to be filled" >&2; exit 1; }`,
    inject: `set -e
${sh`systemd-run --expand-environment=no --quiet --collect --unit=${UNIT} --property=OOMScoreAdjust=1000 --property=Restart=always python3 -c ${TAKER}`}
deadline=$(($(date +%s) + ${FILL_SECONDS}))
while ${MEMORY}; [ "$2" -gt $(($1 / 25)) ]; do
  [ "$(date +%s)" -lt "$deadline" ] || { echo "$2 KiB are still free" >&2; exit 1; }
  sleep 0.5
done`,
    heal: RELEASE,
  });
}

/** Takes a fixed amount: for a container twin, whose free memory the lab knows. */
export function fillMemory(place: FaultPlace, mib: number): Fault {
  return guardedFault(place, {
    kind: 'memory-exhausted',
    target: `memory/${place.host}`,
    name: 'memory',
    inject: sh`systemd-run --expand-environment=no --quiet --collect --unit=${UNIT} --service-type=forking --property=OOMScoreAdjust=1000 python3 -c ${FILLER} ${mib}`,
    heal: RELEASE,
  });
}
