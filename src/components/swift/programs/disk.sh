# shellcheck shell=sh disable=SC2034,SC2154
# One disk of Swift: `disk_plan` says what `disk_apply` would do. Needs why_used of resources/disk-scripts.ts, and
#   dev: a block device or a directory    uuid: of its file system, the same on every run
#   mount_point, mount_unit               state: a directory on the system disk
#   siblings: the UUIDs of all Swift disks of this host
#   claimed: the paths that the spec lists for Ceph and DRBD on this host
# Only an empty device is formatted. A disk is recognised by its UUID, so it may change its kernel name.

# Prints: ours, empty, unfinished, missing, renamed, `claimed PATH`, or `used REASON`.
disk_look() {
  case $dev in /dev/*) look=$(device_look) ;; *) look=$(directory_look) ;; esac
  if [ "$look" = empty ]; then
    for path in $claimed; do
      if [ "$(readlink -m -- "$path")" = "$(readlink -m -- "$dev")" ]; then look="claimed $path"; fi
    done
  fi
  echo "$look"
}

device_look() {
  real=$(readlink -f -- "$dev") || real=$dev
  found=$(blkid -p -o value -s UUID -- "$dev" 2>/dev/null) || found=
  if [ "$found" = "$uuid" ] || [ -b "/dev/disk/by-uuid/$uuid" ]; then echo ours
  elif [ -n "$found" ] && [ "$found" = "$(cat -- "$state/formatting-$uuid" 2>/dev/null)" ]; then echo unfinished
  elif is_sibling "$found"; then echo renamed
  elif [ ! -b "$dev" ]; then echo missing
  elif ! head -c 1048576 -- "$dev" >/dev/null 2>&1; then echo missing
  else
    why=$(why_used "$dev") || why='it could not be examined'
    echo "${why:+used }${why:-empty}"
  fi
}

is_sibling() {
  for sibling in $siblings; do [ "$sibling" != "$1" ] || return 0; done
  return 1
}

directory_look() {
  if [ "$(cat -- "$dev/.ismount" 2>/dev/null)" = "$uuid" ]; then echo ours
  elif [ ! -e "$dev" ]; then echo empty
  elif [ ! -d "$dev" ]; then echo 'used a file'
  elif files=$(find "$dev/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name .ismount.new -print -quit) && [ -z "$files" ]; then echo empty
  else echo 'used files'
  fi
}

is_in_service() {
  [ "$(cat -- "$mount_point/.ismount" 2>/dev/null)" = "$uuid" ] && was_in_service
}

was_in_service() {
  systemctl -q is-enabled -- "$mount_unit" 2>/dev/null
}

disk_plan() {
  if is_in_service; then return; fi
  look=$(disk_look)
  case $look:$dev in
    ours:*) echo "change mounts it at $mount_point, with the objects it has" ;;
    empty:/dev/*) echo "change formats the whole disk with XFS ($(lsblk -dnro SIZE -- "$dev")): it is empty now" ;;
    empty:*) echo 'change takes the directory for objects: it is empty now' ;;
    unfinished:*) echo 'change formats it again: an earlier run was interrupted while formatting it' ;;
    missing:*)
      if was_in_service; then
        echo "pending $dev is missing or unreadable. Run hastack disk replace, or hastack disk remove"
      else
        echo "refuse there is no readable disk $dev for Swift"
        echo 'hint Correct services.swift.devices; ls -l /dev/disk/by-id on the host lists its disks.'
      fi ;;
    renamed:*)
      if was_in_service; then
        echo "pending the disk that was $dev is missing, and another Swift disk has that name now: do not empty it. Remove $dev from services.swift.devices, and list a spare by its /dev/disk/by-path name"
      else
        echo "refuse $dev is a disk that Swift already uses under another name"
        echo 'hint Do not empty it. List the new disk in services.swift.devices by its /dev/disk/by-path name.'
      fi ;;
    claimed*)
      echo "refuse $dev is the same disk as ${look#claimed }, which the spec gives to Ceph or DRBD"
      echo 'hint Name another disk in services.swift.devices.' ;;
    *)
      echo "refuse $dev is not empty (${look#used }), so Swift does not take it"
      echo 'hint Name another disk in services.swift.devices, or empty this one yourself if nobody needs its data.' ;;
  esac
}

disk_apply() {
  look=$(disk_look)
  case $look:$dev in
    ours:*) ;;
    empty:/dev/*) disk_begin; disk_format ;;
    unfinished:*) disk_format -f ;;
    empty:*) mkdir -p -- "$dev"; disk_mark "$dev" ;;
    *) echo "$dev is left alone: $look" >&2; return 1 ;;
  esac
  rm -f -- "$state/formatting-$uuid"
  sync -f -- "$state"
  systemctl daemon-reload
  # A restart also unmounts what is left of a disk that failed.
  systemctl restart -- "$mount_unit"
  mountpoint -q -- "$mount_point"
  disk_mark "$mount_point"
  systemctl -q enable -- "$mount_unit"
}

# A disk and its spare share $uuid, so a file system has a random one until it is whole. Nothing mounts it by that
# UUID: it has never held an object, and is the only kind that may be formatted again.
disk_begin() {
  cat /proc/sys/kernel/random/uuid >"$state/formatting-$uuid"
  sync -f -- "$state"
}

disk_format() {
  mkfs.xfs -q "$@" -L swift -m "uuid=$(cat -- "$state/formatting-$uuid")" "$dev"
  xfs_admin -U "$uuid" "$dev"
  udevadm settle || :
}

# Swift's mount_check accepts this file in place of a mount point on a device of its own.
# Ownership first: a replacement counts as in service once it has the mark.
disk_mark() {
  chown swift:swift -- "$1"
  chmod 0750 -- "$1"
  rm -f -- "$1/.ismount.new"
  echo "$uuid" >"$1/.ismount.new"
  sync -- "$1/.ismount.new"
  mv -fT -- "$1/.ismount.new" "$1/.ismount"
}
