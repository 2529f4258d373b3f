
final=$1 build=$2 base=$3 archives=$4 init=$5 dhcp=$6 metadata=$7 screen=$8 inside=$9
[ -e "$final" ] && exit 0
rm -rf --one-file-system "$build"
mkdir -p "$build"/upper "$build"/work "$build"/root "$archives"/partial
root=$build/root
mount -t overlay hastack-guest -o "lowerdir=$base,upperdir=$build/upper,workdir=$build/work,volatile" "$root"
mount -t proc proc "$root"/proc
mount --rbind /dev "$root"/dev
mount -t tmpfs tmpfs "$root"/run
mount -t tmpfs -o mode=1777 tmpfs "$root"/tmp
mount --bind /etc/resolv.conf "$root"/etc/resolv.conf
mount --bind "$archives" "$root"/var/cache/apt/archives
printf '#!/bin/sh\nexit 101\n' > "$root"/usr/sbin/policy-rc.d
chmod 755 "$root"/usr/sbin/policy-rc.d
export DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin:/sbin:/bin
chroot "$root" apt-get update
chroot "$root" apt-get install -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io -o APT::Keep-Downloaded-Packages=true -- binutils busybox-static cpio dropbear-bin kmod mtools syslinux syslinux-common xz-utils
kernel=$(chroot "$root" apt-cache depends linux-image-cloud-amd64 | sed -n 's/^ *Depends: \(linux-image-[0-9].*\)/\1/p' | head -n 1)
chroot "$root" apt-get install -y --download-only --no-install-recommends -o APT::Keep-Downloaded-Packages=true -- "$kernel"
printf '%s' "$init" > "$root"/tmp/init
printf '%s' "$dhcp" > "$root"/tmp/udhcpc.sh
printf '%s' "$metadata" > "$root"/tmp/metadata.sh
printf '%s' "$screen" > "$root"/tmp/screen.sh
chroot "$root" sh -eu -c "$inside" guest "$kernel"
mv "$root"/tmp/guest.raw "$root"/tmp/version "$build"/
umount -R "$root"/dev "$root"/proc "$root"/run "$root"/tmp "$root"/etc/resolv.conf "$root"/var/cache/apt/archives
umount "$root"
rm -rf "$build"/upper "$build"/work "$build"/root
sync -f "$build"
mv -T "$build" "$final"
sync -f "$final"
