# shellcheck shell=sh
# Writes one host's ISO, which boots by BIOS and UEFI from a DVD, virtual media or a USB stick.
# Parameters: the directory of fetch.sh, the ISO's absolute path, kernel options, then pairs of a file in the initrd and its text.
# Manuals: xorrisofs(1), syslinux(1); the kernel's Documentation/driver-api/early-userspace/buffer-format.rst
cd "$1" || exit 1
iso=$2 options=$3
shift 3
mkdir -p initrd/hastack "$(dirname "$iso")"
while [ $# -gt 0 ]; do
  printf %s "$2" >"initrd/$1"
  shift 2
done
# Otherwise the installer adds non-free-firmware for the CPU's microcode, and waits at a question when the mirror lacks it.
[ -n "$(ls initrd/firmware)" ] || echo 'd-i hw-detect/firmware-lookup string never' >>initrd/preseed.cfg
(cd initrd && find . -mindepth 1 | cpio --quiet --create --format=newc --owner=0:0 --file=../added.cpio)
gzip -1 --force added.cpio
cat stock.gz added.cpio.gz >iso/initrd.gz
# Options after `---` also go into the installed system.
printf 'default install\nlabel install\n kernel /linux\n append initrd=/initrd.gz --- %s\n' "$options" >iso/isolinux/isolinux.cfg
printf 'linux /linux --- %s\ninitrd /initrd.gz\nboot\n' "$options" >iso/boot/grub/grub.cfg
xorriso -as mkisofs -quiet -r -J -V HASTACK -o "$iso.partial" -isohybrid-mbr isohdpfx.bin \
  -b isolinux/isolinux.bin -c isolinux/boot.cat -no-emul-boot -boot-load-size 4 -boot-info-table \
  -eltorito-alt-boot -e boot/efi.img -no-emul-boot -isohybrid-gpt-basdat iso
mv "$iso.partial" "$iso"
