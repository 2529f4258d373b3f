
# Same input, same bytes: fixed times, sorted names, a fixed FAT serial number.
export SOURCE_DATE_EPOCH=1735689600 TZ=UTC LC_ALL=C
cd /tmp
mkdir -p kernel tree/bin tree/modules tree/root tree/etc/acpi/PWRF
dpkg-deb -x "$(ls -t /var/cache/apt/archives/"$1"_*.deb | head -n 1)" kernel
version=$(ls kernel/usr/lib/modules)
ln -s usr/lib kernel/lib
depmod -b /tmp/kernel "$version"
cp /usr/bin/busybox /usr/sbin/dropbear /usr/bin/dropbearkey tree/bin/
for library in $(ldd /usr/sbin/dropbear /usr/bin/dropbearkey | grep -o '/[^ :]*\.so[^ :]*' | sort -u); do
  mkdir -p "tree${library%/*}"
  cp -L "$library" "tree$library"
done
(cd tree && mkdir -p proc sys dev run tmp root/.ssh sbin usr/bin usr/sbin mnt etc/dropbear var/log)
for applet in $(busybox --list-full); do [ -e "tree/$applet" ] || ln -s /bin/busybox "tree/$applet"; done
mv init tree/init
mv udhcpc.sh metadata.sh screen.sh tree/etc/
printf '#!/bin/sh\npoweroff -f\n' > tree/etc/acpi/PWRF/00000080
chmod 755 tree/init tree/etc/*.sh tree/etc/acpi/PWRF/00000080
printf 'root:*:0:0:root:/root:/bin/sh\n' > tree/etc/passwd
printf 'root:x:0:\n' > tree/etc/group
# Order of loading: each module after those it needs; what is built in prints nothing.
for wanted in virtio_pci virtio_net virtio_blk virtio_scsi virtio_rng ata_piix ahci sd_mod sr_mod isofs nls_ascii vfat button evdev; do
  modprobe -d /tmp/kernel -S "$version" -D "$wanted" 2>/dev/null | sed -n 's/^insmod \([^ ]*\).*/\1/p'
done | awk '!seen[$0]++' > modules
number=10
while read -r module; do
  name=${module##*/}
  case $module in
    *.xz) xz -dc "$module" > "tree/modules/$number-${name%.xz}" ;;
    *) cp "$module" "tree/modules/$number-$name" ;;
  esac
  number=$((number + 1))
done < modules
# Without signatures and type information, which the kernel would check at every boot.
for module in tree/modules/*; do objcopy -R .BTF -R .BTF.base -R __mcount_loc --strip-debug "$module"; done
find tree -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
(cd tree && find . | sort | cpio --quiet --reproducible -o -H newc -R 0:0) | gzip -n -1 > initrd.gz
cp "kernel/boot/vmlinuz-$version" vmlinuz
printf '%s\n' 'DEFAULT guest' 'PROMPT 0' 'TIMEOUT 0' 'LABEL guest' ' KERNEL vmlinuz' \
  ' APPEND initrd=initrd.gz console=tty0 console=ttyS0,115200 quiet loglevel=3 @CLOCK@ @QUICK_BOOT@ net.ifnames=0 panic=10' > syslinux.cfg
touch -d "@$SOURCE_DATE_EPOCH" vmlinuz initrd.gz syslinux.cfg
mib=$(( ($(stat -c %s vmlinuz) + $(stat -c %s initrd.gz)) / 1048576 + 6 ))
sectors=$(( (mib - 1) * 2048 ))
truncate -s "${mib}M" guest.raw
dd if=/usr/lib/syslinux/mbr/mbr.bin of=guest.raw conv=notrunc bs=440 count=1 status=none
# One active partition, type 0x0e (FAT16, LBA), from 1 MiB on.
python3 - "$sectors" <<'P'
import struct, sys
disk = open('guest.raw', 'r+b')
disk.seek(446)
disk.write(struct.pack('<B3sB3sII', 0x80, b'\x20\x21\x00', 0x0e, b'\xfe\xff\xff', 2048, int(sys.argv[1])))
disk.seek(510)
disk.write(b'\x55\xaa')
P
export MTOOLS_SKIP_CHECK=1
# Clusters of 4 KiB: syslinux reads the FAT a sector at a time, and an emulated BIOS spins during each read.
mformat -i guest.raw@@1048576 -c 8 -T "$sectors" -h 255 -s 63 -H 2048 -N 48415354 -v GUEST ::
mcopy -m -i guest.raw@@1048576 vmlinuz initrd.gz syslinux.cfg ::
syslinux --install -t 1048576 guest.raw
printf '%s\n' "$version" > version
