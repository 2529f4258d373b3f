#!/bin/sh
# Builds the amphora image from Debian's packages: build-image.sh DIRECTORY FORMAT SOURCES...
# The result is DIRECTORY/image in FORMAT (raw or qcow2); SOURCES are apt source files. It boots by BIOS on amd64, has no
# SSH server and no password. Needs root, mmdebstrap, qemu-img and 5 GiB; uses no loop device and no device-mapper.
# What the agent expects of an image: Octavia's elements/ (amphora-agent, haproxy-octavia, keepalived-octavia).
set -eu
export PATH="$PATH:/usr/sbin:/sbin" LC_ALL=C.UTF-8
umask 022
directory=$1 format=$2
shift 2
build=$directory/build
root=$build/root
mebibytes=2048

install_packages() {
  # In a file, because the address of a proxy may hold a password.
  apt-config dump Acquire::http Acquire::https >"$build"/apt.conf
  # In namespaces of its own, so that a killed build leaves no mounts and no processes.
  unshare --mount --pid --fork --kill-child --mount-proc \
    mmdebstrap --variant=minbase --mode=root --architectures=amd64 --aptopt="$build"/apt.conf \
    --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' \
    --include=linux-image-cloud-amd64,initramfs-tools,zstd,grub2-common,grub-pc-bin,fdisk,e2fsprogs \
    --include=systemd-sysv,udev,iproute2,isc-dhcp-client,nftables,logrotate,cloud-init,octavia-agent \
    trixie "$root" "$@"
}

put() {
  install -D -m "${2:-644}" /dev/stdin "$root$1"
}

configure_system() {
  # Nothing of the host that built it stays.
  rm -rf "$root"/etc/apt/apt.conf.d/99mmdebstrap "$root"/etc/apt/sources.list "$root"/etc/apt/sources.list.d \
    "$root"/var/lib/dbus/machine-id
  put /etc/resolv.conf </dev/null
  put /etc/machine-id </dev/null
  echo amphora | put /etc/hostname
  printf '127.0.0.1 localhost\n::1 localhost\n' | put /etc/hosts
  # Tenants' TLS keys stay in memory. Debian's encrypted RAM disk does the same, but derives a key for a minute first.
  put /etc/fstab <<'END'
LABEL=root / ext4 defaults 0 1
tmpfs /var/lib/octavia/certs tmpfs mode=0700,size=64m 0 0
END
  mkdir -p "$root"/var/lib/octavia/certs "$root"/var/lib/dhclient
  # Octavia's files come on the config drive. Only the first interface is configured; the agent takes the others.
  put /etc/cloud/cloud.cfg.d/95-amphora.cfg <<'END'
datasource_list: [ConfigDrive]
system_info: { network: { renderers: [networkd], activators: [networkd] } }
cloud_init_modules: [write_files, set_hostname]
cloud_config_modules: [timezone]
cloud_final_modules: [final_message]
END
  # An emulated guest can misjudge the rate of its TSC. Under KVM the clock is kvm-clock either way.
  put /boot/grub/grub.cfg <<'END'
linux /vmlinuz root=LABEL=root ro console=ttyS0,115200 loglevel=4 no_timer_check tsc=unstable
initrd /initrd.img
boot
END
}

configure_services() {
  chroot "$root" systemctl enable systemd-networkd
  # The agent writes its own units for HAProxy, Keepalived and their namespace. The rest has nothing to do here.
  chroot "$root" systemctl mask haproxy keepalived ipvsadm nftables networking octavia-agent-netns \
    octavia-agent-certs-ramfs apparmor haveged pollinate atd cron anacron anacron.timer apt-daily.timer \
    apt-daily-upgrade.timer e2scrub_reap e2scrub_all.timer systemd-networkd-wait-online
  put /etc/systemd/system/octavia-agent.service.d/hastack.conf <<'END'
[Unit]
After=cloud-init-network.service rsyslog.service
Wants=rsyslog.service
StartLimitIntervalSec=0

[Service]
# The agent names its log socket by a relative path.
WorkingDirectory=/
Restart=always
RestartSec=2s
END
  # The agent's units for HAProxy have LimitNOFILE=2600000. Debian's octavia-agent allows less, so they would never start.
  printf 'fs.nr_open=2600000\nfs.file-max=2600000\n' | put /etc/sysctl.d/zz-amphora.conf
}

# HAProxy and the agent log to a socket that Debian's package lacks. One line per connection must not fill the disk.
configure_logs() {
  put /etc/rsyslog.conf <<'END'
global(workDirectory="/var/spool/rsyslog")
module(load="imuxsock")
input(type="imuxsock" Socket="/run/rsyslog/octavia/log" CreatePath="on")
include(file="/etc/rsyslog.d/10-rsyslog.conf" mode="optional")
action(type="omfile" file="/var/log/amphora.log" fileCreateMode="0600"
       rotation.sizeLimit="50m" rotation.sizeLimitCommand="/usr/local/sbin/rotate-amphora-log")
END
  printf '#!/bin/sh\nmv /var/log/amphora.log /var/log/amphora.log.1\n' | put /usr/local/sbin/rotate-amphora-log 755
}

# An MBR disk: GRUB after the first sector, the root file system at 1 MiB.
write_disk() {
  disk=$build/disk.raw
  truncate -s "$mebibytes"M "$root"/tmp/disk.raw
  echo '2048,,83,*' | chroot "$root" sfdisk --quiet --no-reread --no-tell-kernel /tmp/disk.raw
  mv "$root"/tmp/disk.raw "$disk"
  chroot "$root" grub-mkimage --prefix '(,msdos1)/boot/grub' --format i386-pc biosdisk part_msdos ext2 normal linux \
    >"$build"/core.img
  dd if="$root"/usr/lib/grub/i386-pc/boot.img of="$disk" bs=440 count=1 conv=notrunc status=none
  dd if="$build"/core.img of="$disk" bs=512 seek=1 conv=notrunc status=none
  mkfs.ext4 -q -F -L root -d "$root" -E "offset=$((1024 * 1024)),nodiscard" "$disk" $((mebibytes - 1))M
  qemu-img convert -f raw -O "$format" "$disk" "$build"/image
}

mkdir -p "$directory"
exec 9>"$directory"/lock
flock 9
rm -rf --one-file-system "$build"
mkdir -m 700 "$build"
trap 'rm -rf --one-file-system "$build"' EXIT
install_packages "$@"
configure_system
configure_services
configure_logs
write_disk
mv "$build"/image "$directory"/image
