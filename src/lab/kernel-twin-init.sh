#!/bin/sh -eu
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
mount -t proc proc /proc
mount -t sysfs sysfs /sys
# What a twin has written outlives it in the machine's page cache: no need to wait for the machine's disk.
for cache in /sys/block/ubd*/queue/write_cache; do echo 'write through' > "$cache"; done
while read -r card name; do [ "$card" = "$name" ] || ip link set dev "$card" name "$name"; done < /run/cards
mount -o noatime /dev/ubda /mnt
rm -rf /mnt/work
mkdir /mnt/work
mount -o ro /dev/ubdc /srv
mount -t overlay hastack-twin -o lowerdir=/srv,upperdir=/mnt/upper,workdir=/mnt/work /media
mkdir -p /media/usr/lib/modules
mount --bind /run/kernel/modules/lib/modules /media/usr/lib/modules
mount -t tmpfs -o mode=0755,nosuid,nodev tmpfs /media/run
mkdir -m 0700 /media/run/console
cp /run/console /run/serve /run/sshd_config /run/authorized_keys /run/console-card /media/run/console/
exec switch_root /media /run/console/console
