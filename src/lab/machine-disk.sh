# shellcheck shell=sh
# Turns golden layers into a disk that boots by itself: MBR, GRUB, one ext4 file system. Run by golden.ts.
# Parameters: final directory, building directory, layers, size in GiB.
# Manuals: grub-mkimage(1), sfdisk(8), mke2fs(8)
final=$1 build=$2 layers=$3 gib=$4
[ ! -e "$final" ] || exit 0
rm -rf --one-file-system "$build"
root=$build/root disk=$build/out/disk.raw
mkdir -p "$build/upper" "$build/work" "$root" "$build/out"
mount -t overlay hastack-machine -o "lowerdir=$layers,upperdir=$build/upper,workdir=$build/work" "$root"
export PATH=/usr/sbin:/usr/bin:/sbin:/bin

# As Debian's installer leaves a server. The layers have every service disabled, and networkd enabled.
rm "$root/etc/systemd/system/systemd-networkd-wait-online.service"
chroot "$root" systemctl disable systemd-networkd.service
chroot "$root" systemctl enable apparmor.service networking.service

uuid=$(cat /proc/sys/kernel/random/uuid)
# Speculation mitigations only slow an emulated CPU down, and on a busy lab it can fail the kernel's timer test.
options='console=tty0 console=ttyS0,115200 mitigations=off no_timer_check'
echo "UUID=$uuid / ext4 errors=remount-ro 0 1" >"$root/etc/fstab"
mkdir -p "$root/boot/grub" "$root/etc/default/grub.d"
printf 'GRUB_CMDLINE_LINUX="%s"\nGRUB_TIMEOUT=0\n' "$options" >"$root/etc/default/grub.d/lab.cfg"
# Until update-grub replaces it, at the first kernel update.
printf 'linux /vmlinuz root=UUID=%s ro quiet %s\ninitrd /initrd.img\nboot\n' "$uuid" "$options" >"$root/boot/grub/grub.cfg"
cp -r "$root/usr/lib/grub/i386-pc" "$root/boot/grub/"

truncate -s "${gib}G" "$disk"
mount --bind "$build/out" "$root/mnt"
echo 'start=2048, bootable' | chroot "$root" sfdisk --quiet --no-tell-kernel /mnt/disk.raw
chroot "$root" grub-mkimage -O i386-pc -p '(hd0,msdos1)/boot/grub' -o /mnt/core.img biosdisk part_msdos ext2
umount "$root/mnt"
dd if="$root/usr/lib/grub/i386-pc/boot.img" of="$disk" bs=440 count=1 conv=notrunc
dd if="$build/out/core.img" of="$disk" bs=512 seek=1 conv=notrunc
mkfs.ext4 -q -F -U "$uuid" -E offset=1048576,nodiscard,assume_storage_prezeroed=1 -d "$root" "$disk" $((gib * 1024 - 1))M

cp -L "$root/vmlinuz" "$build/out/vmlinuz"
umount "$root"
rm "$build/out/core.img"
sync -f "$build"
mv -T "$build/out" "$final"
rm -rf --one-file-system "$build"
