# shellcheck shell=sh disable=SC1091,SC2154
# Runs in Debian's installer before the partitioner. The installer continues after a failed command, so the answers that
# allow writing are given only here, at the end: without them it waits for a person.
# Manual: https://www.debian.org/releases/trixie/amd64/apbs04.en.html
. /usr/share/debconf/confmodule
. /hastack/settings
. /hastack/find-disk.sh

if ! disk=$(find_disk "$system_disk" "$erase" "$label"); then
  {
    printf 'Template: hastack/stopped\nType: error\nDescription: Nothing was installed\n %s\n .\n' "$disk"
    for each in $(all_disks); do describe "$each"; done | sed 's/^/  /'
  } >/hastack/stopped.templates
  debconf-loadtemplate hastack /hastack/stopped.templates
  while :; do
    db_input critical hastack/stopped
    db_go
    sleep 1
  done
fi
set -e

# The partitioner would format swap, and reuse an EFI partition, on any disk that it sees.
for each in $(all_disks); do
  [ "$each" = "$disk" ] || blockdev --setro "$each"
done
lister=$(command -v parted_devices)
[ -e "$lister.all" ] || mv "$lister" "$lister.all"
printf '#!/bin/sh\n%s.all | grep "^%s[[:space:]]"\n' "$lister" "$disk" >"$lister"
chmod 755 "$lister"

# Both ends: old RAID, LVM and GPT labels would make the partitioner ask.
dd if=/dev/zero of="$disk" bs=1024 count=8192
dd if=/dev/zero of="$disk" bs=1024 count=8192 seek=$(($(blockdev --getsize64 "$disk") / 1024 - 8192))
sync
udevadm settle
blockdev --rereadpt "$disk" || :

if [ -d /sys/firmware/efi ]; then
  boot='538 538 538 free method{ efi } format{ } .'
else
  boot='1 1 1 free method{ biosgrub } .'
fi
root='4000 10000 -1 ext4 method{ format } format{ } use_filesystem{ } filesystem{ ext4 } mountpoint{ / } .'
cat >/hastack/disk.cfg <<ANSWERS
d-i partman-auto/disk string $disk
d-i partman-auto/method string regular
d-i partman-auto/expert_recipe string hastack :: $boot $root
d-i partman-partitioning/confirm_write_new_label boolean true
d-i partman/choose_partition select finish
d-i partman/confirm boolean true
d-i partman/confirm_nooverwrite boolean true
d-i grub-installer/bootdev string $disk
ANSWERS
debconf-set-selections /hastack/disk.cfg
