#!/bin/sh
# Tests the programs of scheduled backups against the real engines, in namespaces of their own. As root on Debian 13:
#   apt-get install restic restic-rest-server mariadb-server python3-pymysql libnbd-bin python3-libnbd qemu-utils
#   sh scripts/backup-programs.sh test_repository
# The others also need ceph-mon, ceph-osd and qemu-block-extra:
#   test_ceph
#   test_targets measures speed, growth and memory. SPEED_MIB is the size of the timed disk, at most 3072.
#   test_kinds needs radosgw, openssh-server, apache2-utils, openssl, nodejs and `npm ci`.
#   test_guests needs libvirt-daemon-system, qemu-system-x86, and in GUEST the image of `npm run debian-guest`.
set -eu
cd "$(dirname "$0")/../src/components/backups/testing"
SCRATCH=$(mktemp -d /var/tmp/backup-programs.XXXXXX)
trap 'rm -rf "$SCRATCH"' EXIT
export SCRATCH PYTHONPATH=../programs PYTHONDONTWRITEBYTECODE=1
# shellcheck disable=SC2016
unshare --mount --net --pid --fork --mount-proc --kill-child sh -ec '
  ip link set lo up
  for directory in /run /etc/ceph /etc/libvirt /var/lib/libvirt /var/log/libvirt /var/cache/libvirt; do
    [ -d "$directory" ] || continue
    mkdir -p "$SCRATCH/mounts$directory"
    mount --bind "$SCRATCH/mounts$directory" "$directory"
  done
  python3 -W ignore -m unittest -v "$@"' sh "$@"
