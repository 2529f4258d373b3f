// What starts a twin, and starts it again when it reboots: a shell, for it must outlive hastack. One for containers, one for
// twins with a kernel of their own; both are given first: cgroups of launcher, container and memory ('' for none), for how many
// seconds a boot may yield at most (0: not at all); then what their root is made of; then the program that is the twin.
// The copies of other labs' namespace files in this mount namespace would keep those namespaces alive.
import twinMemoryView from '#programs/lab/twin-memory-view.sh';
import twinRun from '#programs/lab/twin-run.sh';
import twinStartKernel from '#programs/lab/twin-start-kernel.sh';
import { fill } from '../lib/fill.ts';

export const YIELDING_NICENESS = 10;

const BEGIN = `
launcher=$1 container=$2 memory=$3 patience=$4
shift 4
echo $$ > "$launcher/cgroup.procs"
[ -z "$memory" ] || echo $$ > "$memory/cgroup.procs"
for other in /run/netns/*; do umount -l "$other" 2>/dev/null || true; done
`;

// A reboot from inside ends the program with status 133 (nspawn: --keep-unit); its group is then made anew, see cgroup.ts.
//
// On few processors a host that boots keeps the users of the others waiting, as no server does that has its own: it comes
// last until it uses less than half a processor though it could have more: cpu.pressure says how much of the time something
// of it waited for one; kernels without it are given all the time. Threads have priorities of their own: cgroup.threads,
// not cgroup.procs.
const RUN = fill(twinRun, { YIELDING_NICENESS });

// LXCFS makes /proc/meminfo show the twin's limit and usage; without LXCFS or FUSE the twin sees the machine's memory.
// nspawn resolves the source of a mount below /proc inside the container, hence two bind mounts.
const MEMORY_VIEW = twinMemoryView;

const WATCHDOG = `
[ -z "$watchdog" ] || set -- /usr/bin/python3 -I "$watchdog" "$@"
`;

// A time namespace makes the uptime start again at each boot: instance HA reads it to learn that a host has been off.
// /proc/uptime and the start times of processes both follow CLOCK_BOOTTIME. Manual: time_namespaces(7).
const OWN_UPTIME = `
if unshare --time --fork true 2>/dev/null; then
  set -- sh -c 'exec unshare --time --fork --boottime "-$(cut -d. -f1 /proc/uptime)" "$@"' uptime "$@"
else
  echo "time namespaces are not available: this twin sees the uptime of the machine"
fi
`;

/**
 * Its root: disk, writable, merged, lower layers. What a twin has written outlives it in this machine's page cache, so its disk
 * need not wait for the machine's: barrier=0 makes an fsync sixteen times as fast, and a schema on three members of Galera has
 * thousands. Then the path of watchdog.py, or '' for a twin without a watchdog.
 */
export const START_CONTAINER = `${BEGIN}
disk=$1 writable=$2 merged=$3 lower=$4 watchdog=$5
shift 5
${MEMORY_VIEW}
${WATCHDOG}
${OWN_UPTIME}
mount -o loop,noatime,barrier=0 "$disk" "$writable"
rm -rf "$writable/work"
mkdir -p "$writable/work"
mount -t overlay hastack-twin -o "lowerdir=$lower,upperdir=$writable/upper,workdir=$writable/work" "$merged"
${RUN}`;

/**
 * Its root: what it boots with, merged, lower layers, the kernel's directory, its memory in MiB, its disks. The kernel is a
 * process that sees the image, read-only, and this: nothing else of the machine.
 */
export const START_KERNEL = fill(twinStartKernel, { BEGIN, RUN });

/** Its root: merged, the layers with QEMU, the machine's directory, the directory for its monitor's socket. */
export const START_MACHINE = `${BEGIN}
merged=$1 lower=$2 machine=$3 sockets=$4
shift 4
mount -t overlay hastack-twin -o "lowerdir=$lower" "$merged"
mount -t tmpfs -o mode=0755 hastack-twin "$merged/dev"
mkdir "$merged/dev/net"
for device in null random urandom net/tun kvm; do
  [ ! -e "/dev/$device" ] || cp -a "/dev/$device" "$merged/dev/$device"
done
mount --bind "$machine" "$merged/run"
mount --bind "$sockets" "$merged/tmp"
${RUN}`;
