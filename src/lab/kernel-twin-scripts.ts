// The shell scripts of a twin with a kernel of its own. Constant texts. `enter` runs on this machine, the others in the twin:
//   init     on the image as a directory of the machine: lays the twin's disk over the image as a disk, names the cards
//   console  starts the out-of-band console, then systemd
//   serve    the console itself: ssh on a card of its own, in namespaces of its own
// Manuals: switch_root(8), unshare(1), sshd_config(5).
import kernelTwinInit from '#programs/lab/kernel-twin-init.sh';

/**
 * Parameters: root, a processor, then the kernel's. The kernel and the program that it runs wait for each other at every call:
 * on one processor that is faster, and only so a pair of servers kept up with the probes of drills.
 *
 * It is the first process of a process namespace, so that nothing outlives it. Of the capabilities of root it keeps the one
 * that reads the image's files. A kernel that reboots executes the name it was called by: that ends it with the status that the
 * launcher waits for, and lets go of the network cards.
 */
export const ENTER_SCRIPT = `
merged=$1
taskset --cpu-list --pid "$2" $$ >/dev/null 2>&1 || :
shift 2
mount -t proc proc "$merged/proc"
ulimit -n "$(ulimit -H -n)"
exec chroot "$merged" setpriv --bounding-set=-all,+dac_read_search --inh-caps=-all --no-new-privs \\
  env -i PATH=/usr/bin:/bin HOME=/dev TMPDIR=/dev bash -c 'exec -a /run/restart /run/kernel/linux "$@"' linux "$@"
`;

export const RESTART_SCRIPT = `#!/bin/sh
exit 133
`;

export const INIT_SCRIPT = kernelTwinInit;

/** Neither the twin's firewall nor its neutron agents see the card of the console. */
export const CONSOLE_SCRIPT = `#!/bin/sh -u
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
card=$(cat /run/console/console-card)
mkdir -p /dev/pts
mount -t devpts -o mode=0620,ptmxmode=0666,gid=5 devpts /dev/pts
unshare --net --mount /run/console/serve "$card" < /dev/null > /dev/null 2>&1 &
while [ -e "/sys/class/net/$card" ]; do
  ip link set dev "$card" netns $! 2> /dev/null
  sleep 0.05
done
exec /sbin/init
`;

export const SERVE_SCRIPT = `#!/bin/sh -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
# sshd wants a directory that ssh.service takes away when it stops.
cp -r /run/console /tmp/console
mount -t tmpfs -o mode=0755 tmpfs /run
mv /tmp/console /run/console
mkdir -p /run/sshd
cp /etc/ssh/ssh_host_ed25519_key /run/console/host_key
until ip link set dev "$1" up 2> /dev/null; do sleep 0.05; done
ip address add fe80::2/64 dev "$1" nodad
exec /usr/sbin/sshd -D -f /run/console/sshd_config
`;

export const SSHD_CONFIG = `HostKey /run/console/host_key
AuthorizedKeysFile /run/console/authorized_keys
StrictModes no
UsePAM no
UseDNS no
PidFile none
PerSourcePenalties no
MaxStartups 100
MaxSessions 100
PrintMotd no
PrintLastLog no
`;
