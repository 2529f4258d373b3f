#!/bin/sh
# Builds a Debian 13 cloud image from Debian's packages and prints its path: qcow2, boots by BIOS and UEFI, with
# cloud-init, growpart and the QEMU guest agent. The user is `debian`. Needs root, mmdebstrap and qemu-img.
# An argument names user data, such as examples/desktop-image.sh, to run in the image first; the disk then has 3 GiB.
# The image is cached until this script or the user data changes; delete it to get newer packages.
set -eu
export PATH="$PATH:/usr/sbin:/sbin"
cache=${HASTACK_CACHE:-/var/cache/hastack}/debian-guest
recipe=${1:-}
[ -z "$recipe" ] || [ -r "$recipe" ] || { echo "cannot read $recipe" >&2; exit 2; }
mebibytes=$([ -z "$recipe" ] && echo 1024 || echo 3072)
image=$cache/debian-13-$(cat "$0" ${recipe:+"$recipe"} | sha256sum | cut -c 1-16).qcow2
build=$cache/build
root=$build/root

install_packages() {
  # In a mount namespace of its own, so that a killed build leaves no mounts behind.
  unshare --mount mmdebstrap --variant=minbase --mode=root --dpkgopt=force-unsafe-io \
    --include=linux-image-cloud-amd64,initramfs-tools,zstd,grub2-common,grub-pc-bin,grub-efi-amd64-bin,mtools \
    --include=systemd-sysv,systemd-resolved,dbus,udev,login,netplan.io,iproute2,iputils-ping,dhcpcd-base \
    --include=cloud-init,cloud-guest-utils,fdisk,e2fsprogs,qemu-guest-agent,openssh-server,sudo,ca-certificates \
    trixie "$root"
}

# No service starts, and the recipe's final poweroff is ignored.
run_recipe() {
  cp --remove-destination /etc/resolv.conf "$root"/etc/resolv.conf
  cp "$recipe" "$root"/tmp/recipe
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root"/usr/sbin/policy-rc.d
  SYSTEMD_OFFLINE=1 unshare --mount --pid --fork --root "$root" --mount-proc sh /tmp/recipe
  rm "$root"/usr/sbin/policy-rc.d "$root"/tmp/recipe
}

configure() {
  rm -f "$root"/etc/ssh/ssh_host_* "$root"/etc/dpkg/dpkg.cfg.d/99mmdebstrap "$root"/var/lib/dbus/machine-id
  : >"$root"/etc/machine-id
  echo debian >"$root"/etc/hostname
  printf '127.0.0.1 localhost\n::1 localhost\n' >"$root"/etc/hosts
  ln -sf ../run/systemd/resolve/stub-resolv.conf "$root"/etc/resolv.conf
  echo 'LABEL=root / ext4 defaults 0 1' >"$root"/etc/fstab
  chroot "$root" systemctl enable systemd-networkd
  # Generating RSA keys and locales takes minutes on an emulated CPU, and a busy metadata service is slow.
  cat >"$root"/etc/cloud/cloud.cfg.d/95-openstack.cfg <<'END'
datasource_list: [ConfigDrive, OpenStack]
datasource: { OpenStack: { max_wait: 300, timeout: 60 } }
ssh_genkeytypes: [ed25519]
locale: false
END
  mkdir -p "$root"/boot/grub
  cat >"$root"/boot/grub/grub.cfg <<'END'
linux /vmlinuz root=LABEL=root ro console=tty0 console=ttyS0,115200 no_timer_check tsc=unstable
initrd /initrd.img
boot
END
}

grub_image() {
  chroot "$root" grub-mkimage --prefix '(,msdos2)/boot/grub' --format "$@" part_msdos ext2 normal linux
}

# For Secure Boot, if the recipe has installed them. The signed GRUB reads its configuration from EFI/debian.
signed_loaders() {
  [ -e "$root"/usr/lib/shim/shimx64.efi.signed ] || return 0
  printf 'search --label --set root root\nconfigfile /boot/grub/grub.cfg\n' >"$root"/tmp/grub.cfg
  chroot "$root" sh -ec 'cd /tmp; mmd -i esp ::EFI/debian; mcopy -i esp grub.cfg ::EFI/debian/; rm grub.cfg
    mcopy -o -i esp /usr/lib/shim/shimx64.efi.signed ::EFI/BOOT/BOOTX64.EFI
    mcopy -i esp /usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed ::EFI/BOOT/grubx64.efi'
}

# An MBR disk: GRUB for BIOS after the first sector, the EFI system partition at 1 MiB, the root file system at 9 MiB.
write_disk() {
  disk=$build/disk.raw
  grub_image x86_64-efi efi_gop >"$root"/tmp/BOOTX64.EFI
  truncate -s "$mebibytes"M "$root"/tmp/disk.raw
  chroot "$root" sh -ec 'cd /tmp; mformat -C -i esp -T 16384 -h 2 -s 32 ::
    mmd -i esp ::EFI ::EFI/BOOT; mcopy -i esp BOOTX64.EFI ::EFI/BOOT/
    printf "2048,16384,ef\n18432,,83,*\n" | sfdisk --quiet --no-reread --no-tell-kernel disk.raw'
  signed_loaders
  mv "$root"/tmp/disk.raw "$root"/tmp/esp "$root"/tmp/BOOTX64.EFI "$build"/
  grub_image i386-pc biosdisk >"$build"/core.img
  dd if="$root"/usr/lib/grub/i386-pc/boot.img of="$disk" bs=440 count=1 conv=notrunc status=none
  dd if="$build"/core.img of="$disk" bs=512 seek=1 conv=notrunc status=none
  dd if="$build"/esp of="$disk" bs=1M seek=1 conv=notrunc status=none
  mkfs.ext4 -q -F -L root -d "$root" -E "offset=$((9 * 1024 * 1024)),nodiscard" "$disk" $((mebibytes - 9))M
  qemu-img convert -f raw -O qcow2 "$disk" "$build"/disk.qcow2
}

mkdir -p "$cache"
exec 9>"$cache"/lock
flock 9
if [ ! -e "$image" ]; then
  rm -rf --one-file-system "$build"
  mkdir "$build"
  install_packages
  [ -z "$recipe" ] || run_recipe
  configure
  write_disk
  mv "$build"/disk.qcow2 "$image"
  rm -rf --one-file-system "$build"
fi >&2
echo "$image"
