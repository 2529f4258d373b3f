#!/bin/sh
# Tests the programs of scheduled backups against the real engines, in namespaces of their own. Needs root.
#   sh scripts/backup-programs.sh test_repository
# It runs on Debian 13 with the packages in test/real/support/backup-programs.ts, or in the image whose overlayfs layers
# LAYERS names. test/real/backup-programs.test.ts builds that image and runs every module in it.
#   test_targets measures speed, growth and memory. SPEED_MIB is the size of the timed disk, at most 3072.
#   test_kinds needs `npm ci`.
#   test_guests needs the image of `npm run debian-guest` in GUEST.
set -eu
project=$(cd "$(dirname "$0")/.." && pwd -P)
testing=$project/src/components/backups/testing

run_here() {
  for directory in /run /etc/ceph /etc/libvirt /var/lib/libvirt /var/log/libvirt /var/cache/libvirt; do
    [ -d "$directory" ] || continue
    mkdir -p "$SCRATCH/mounts$directory"
    mount --bind "$SCRATCH/mounts$directory" "$directory"
  done
  cd "$testing"
  python3 -W ignore -m unittest -v "$@"
}

run_in_image() {
  root=$SCRATCH/root
  mkdir "$root" "$SCRATCH/upper" "$SCRATCH/work" "$SCRATCH/data"
  mount -t overlay backup-programs -o "lowerdir=$LAYERS,upperdir=$SCRATCH/upper,workdir=$SCRATCH/work" "$root"
  # The tests' disks need O_DIRECT and speed, so they stay off the overlay.
  mount --bind "$SCRATCH/data" "$root/var/tmp"
  for directory in /dev /proc /sys "$project" "$(readlink -f "$project/node_modules")" ${GUEST:+"$(dirname "$GUEST")"}; do
    mkdir -p "$root$directory"
    mount --rbind "$directory" "$root$directory"
  done
  mkdir -p "$root/run/lock"
  # Debian's Node is too old for the sources.
  touch "$root/usr/bin/node"
  mount --bind "$(readlink -f "$(command -v node)")" "$root/usr/bin/node"
  echo "127.0.0.1 localhost $(uname -n)" >"$root/etc/hosts"
  SCRATCH=/var/tmp TMPDIR=/tmp PATH=/usr/sbin:/usr/bin unshare --root="$root" --wd="$testing" \
    python3 -W ignore -m unittest -v "$@"
}

if [ "${1:-}" = --inside ] && [ $$ -eq 1 ]; then
  shift
  ip link set lo up
  if [ -n "${LAYERS:-}" ]; then run_in_image "$@"; else run_here "$@"; fi
  exit
fi

SCRATCH=$(mktemp -d /var/tmp/backup-programs.XXXXXX)
trap 'rm -rf --one-file-system "$SCRATCH"' EXIT
export SCRATCH PYTHONPATH=../programs PYTHONDONTWRITEBYTECODE=1
env --default-signal unshare --mount --net --pid --fork --mount-proc --kill-child sh "$0" --inside "$@" &
# unshare ignores SIGTERM while it waits. Its death ends every process in the namespace.
trap 'kill -KILL $!; wait; exit 130' INT TERM HUP
wait $!
