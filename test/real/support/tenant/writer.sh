#!/bin/sh
# Runs in a guest of the resident tenant: writer.sh SEED FIRST-RECORD FIRST-SECTOR DISK...
# Writes one checksummed record per sector to every disk. Once all disks have synced it, the record is acknowledged
# in /run/acknowledged, which is in memory. An I/O error ends the writer, and the check reports that.
set -eu
seed=$1 number=$2 start=$3
shift 3
while :; do
  sum=$(echo "$seed $number" | sha256sum)
  printf '%-511s\n' "$number ${sum%% *}" >/run/record
  for disk in "$@"; do
    [ -b "$disk" ]
    dd if=/run/record of="$disk" bs=512 seek=$((start + number)) conv=notrunc,fsync status=none
  done
  number=$((number + 1))
  echo "$number" >>/run/acknowledged
  sleep 5
done
