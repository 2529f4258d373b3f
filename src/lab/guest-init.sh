#!/bin/busybox sh
# PID 1 of the guest: devices, DHCP, metadata (config drive or 169.254.169.254), ssh, a shell on the serial console.
export PATH=/bin:/sbin:/usr/bin:/usr/sbin HOME=/root
# What tests of clouds type in an instance and busybox has not: as much of it as they use.
tool() { rm -f "/usr/bin/$1"; printf '#!/bin/sh\n' >"/usr/bin/$1"; cat >>"/usr/bin/$1"; chmod 755 "/usr/bin/$1"; }
tool curl <<'END'
while [ $# -gt 0 ]; do
  case "$1" in
    -X) shift ;;
    -d) data=$2; shift ;;
    -*) ;;
    *) url=$1 ;;
  esac
  shift
done
[ -z "$data" ] || exec wget -q -O - --post-data "$data" "$url"
exec wget -q -O - "$url"
END
tool sudo <<'END'
exec "$@"
END
tool blkid <<'END'
exec cat /run/metadata/config-drive
END
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t devtmpfs dev /dev 2>/dev/null
mkdir -p /dev/pts
mount -t devpts devpts /dev/pts
say() { echo "guest: $* ($(cut -d' ' -f1 /proc/uptime) s)"; }
say booted
for module in /modules/*; do insmod "$module" 2>/dev/null || say "module $module was not loaded"; done
chmod 700 /root/.ssh
hostname guest
ip link set lo up
for card in /sys/class/net/e*; do
  [ -e "$card" ] || continue
  card=${card##*/}
  ip link set "$card" up
  udhcpc -i "$card" -b -t 5 -T 1 -A 2 -S -O mtu -O staticroutes -s /etc/udhcpc.sh >/dev/null 2>&1 &
done
/etc/metadata.sh &
/etc/screen.sh </dev/tty1 >/dev/tty1 2>&1 &
acpid >/dev/null 2>&1
while :; do
  setsid cttyhack sh -l </dev/ttyS0 >/dev/ttyS0 2>&1
  sleep 1
done
