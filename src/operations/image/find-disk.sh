# shellcheck shell=sh
# Functions for select-disk.sh, in BusyBox's shell. They only read.
# Manuals: udevadm(8), blkid(8)

# Not the installer's list-devices: it omits LVM's physical volumes, and includes empty drives and hidden NVMe paths.
all_disks() {
  for block in /sys/block/*; do
    case ${block##*/} in sr* | fd*) continue ;; esac
    [ -e "$block/device" ] || continue
    size=$(blockdev --getsize64 "/dev/${block##*/}" 2>/dev/null) || continue
    [ "$size" = 0 ] || echo "/dev/${block##*/}"
  done
}

# The value of a udev property of a disk.
property() {
  udevadm info --query=property --name="$1" | sed -n "s/^$2=//p"
}

# Whether a disk has this serial number, WWN or link. Whole names only.
is_named() {
  for key in ID_SERIAL_SHORT ID_SCSI_SERIAL ID_SERIAL ID_WWN ID_WWN_WITH_EXTENSION; do
    [ "$(property "$1" "$key")" != "$2" ] || return 0
  done
  for link in $(property "$1" DEVLINKS); do
    [ "$link" != "$2" ] || return 0
  done
  return 1
}

# What shows that a disk is in use: a partition table, a signature, or data at its start, such as Ceph's label.
contents() {
  found=$(blkid -p -o value -s PTTYPE -s TYPE "$1" | tr '\n' ' ')
  if [ -n "$found" ]; then
    echo "${found% }"
  elif [ "$(dd if="$1" bs=1024 count=1024 2>/dev/null | md5sum)" != "$(dd if=/dev/zero bs=1024 count=1024 2>/dev/null | md5sum)" ]; then
    echo data
  fi
}

describe() {
  held=$(contents "$1")
  echo "$1: $(($(blockdev --getsize64 "$1") / 1000000000)) GB, $(property "$1" ID_MODEL), ${held:-empty}"
  serial=$(property "$1" ID_SCSI_SERIAL)
  echo "  serial ${serial:-$(property "$1" ID_SERIAL_SHORT)}"
  echo "  /dev/disk/by-path/$(property "$1" ID_PATH)"
}

# Prints the one disk that may be installed on, or fails and prints why there is none.
# Parameters: its name, whether it may hold data (yes or no), the label of a system from this ISO.
find_disk() {
  [ -n "$1" ] || { echo 'The spec names no systemDisk for this host.'; return 1; }
  count=0
  for each in $(all_disks); do
    if is_named "$each" "$1"; then count=$((count + 1)) named=$each; fi
  done
  [ "$count" = 1 ] || { echo "$count disks match the systemDisk $1."; return 1; }
  for partition in "$named"?*; do
    if [ "$(blkid -p -o value -s LABEL "$partition" 2>/dev/null)" = "$3" ]; then
      echo "$named was already installed from this ISO. Remove the ISO and boot from the disk."
      return 1
    fi
  done
  if [ "$2" != yes ] && [ -n "$(contents "$named")" ]; then
    echo "$named is not empty. To overwrite it, make the ISO with --erase."
    return 1
  fi
  echo "$named"
}
