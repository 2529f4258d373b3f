# shellcheck shell=sh
# Downloads and unpacks Debian's installer and boot loaders, without root and whatever Debian release runs here.
# apt checks their signatures. They are not cached: the installer's kernel must match the modules on the mirror.
# Parameters: an empty directory, the mirror's URL.
# Manuals: apt.conf(5), dpkg-deb(1), mformat(1)
cd "$1" || exit 1
mkdir -p lists/partial archives/partial none initrd/firmware iso/isolinux iso/boot/grub iso/.disk
echo "deb [arch=amd64 signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $2 trixie main non-free-firmware" >sources.list
: >status
apt() {
  apt-get -qq -o "Dir::State=$PWD" -o "Dir::State::status=$PWD/status" -o "Dir::Cache=$PWD" \
    -o "Dir::Etc::SourceList=$PWD/sources.list" -o "Dir::Etc::SourceParts=$PWD/none" -o "Dir::Etc::PreferencesParts=$PWD/none" \
    -o APT::Architecture=amd64 -o APT::Default-Release= -o "APT::Sandbox::User=$(id -un)" -o Acquire::Languages=none "$@"
}
apt update --error-on=any
apt download debian-installer-13-netboot-amd64 isolinux syslinux-common shim-signed grub-efi-amd64-signed
for package in ./*.deb; do dpkg-deb --extract "$package" debian; done
# Server NICs that do not work without firmware. A private mirror may lack that component.
if apt download firmware-bnx2 firmware-bnx2x firmware-qlogic firmware-realtek; then
  mv firmware-*.deb initrd/firmware/
else
  echo 'the mirror has no non-free-firmware: the installer cannot use NICs that need firmware'
fi

lib=debian/usr/lib
mv "$lib"/debian-installer/images/13/amd64/text/debian-installer/amd64/linux iso/linux
mv "$lib"/debian-installer/images/13/amd64/text/debian-installer/amd64/initrd.gz stock.gz
mv "$lib"/ISOLINUX/isolinux.bin "$lib"/syslinux/modules/bios/ldlinux.c32 iso/isolinux/
mv "$lib"/ISOLINUX/isohdpfx.bin .
# Debian's signed GRUB finds its medium by this file.
echo 'Debian 13 installer by hastack' >iso/.disk/info
# Also as plain files, for USB sticks that are made by copying.
mkdir -p iso/EFI/BOOT
mv "$lib"/shim/shimx64.efi.signed iso/EFI/BOOT/BOOTX64.EFI
mv "$lib"/grub/x86_64-efi-signed/gcdx64.efi.signed iso/EFI/BOOT/grubx64.efi
mformat -C -i iso/boot/efi.img -T 16384 -h 2 -s 32 ::
mcopy -s -i iso/boot/efi.img iso/EFI ::
rm -r debian ./*.deb
