#!/bin/sh
# Keys, name and user data of the instance: from the config drive when there is one, else by HTTP, until they come.
say() { echo "guest: $* ($(cut -d' ' -f1 /proc/uptime) s)" >/dev/console; }
into=/run/metadata
mkdir -p "$into"
dropbearkey -t ed25519 -f /etc/dropbear/host_key >/dev/null 2>&1
from_drive() {
  for disk in /dev/sr0 /dev/vd[a-z] /dev/sd[a-z]; do
    [ -b "$disk" ] || continue
    for type in iso9660 vfat; do
      mount -r -t "$type" "$disk" /mnt 2>/dev/null || continue
      found=
      if [ -e /mnt/openstack/latest/meta_data.json ]; then
        cp /mnt/openstack/latest/meta_data.json /mnt/openstack/latest/user_data "$into"/ 2>/dev/null
        echo "$disk" >"$into/config-drive"
        found=1
      fi
      umount /mnt
      [ -z "$found" ] || return 0
    done
  done
  return 1
}
# With patience: a busy Nova still works on a request that was given up, and would never get to one that is waited for.
from_http() {
  url=http://169.254.169.254/openstack/latest
  wget -q -T 30 -O "$into/meta_data.json" "$url/meta_data.json" || return 1
  wget -q -T 30 -O "$into/user_data" "$url/user_data" 2>/dev/null || rm -f "$into/user_data"
}
if from_drive; then
  source='config drive'
else
  until from_http; do sleep 1; done
  source=169.254.169.254
fi
echo "$source" >"$into/source"
grep -oE '"(ssh-[a-z0-9-]+|ecdsa-[a-z0-9-]+) [A-Za-z0-9+/=]+' "$into/meta_data.json" | tr -d '"' | sort -u >/root/.ssh/authorized_keys
chmod 600 /root/.ssh/authorized_keys
name=$(sed -n 's/.*"hostname": *"\([A-Za-z0-9.-]*\)".*/\1/p' "$into/meta_data.json")
[ -z "$name" ] || hostname "${name%%.*}"
say "metadata from $source, $(wc -l </root/.ssh/authorized_keys) keys"
# Not before: whoever is refused for want of a key tries again and again, which takes all of an emulated processor.
dropbear -s -r /etc/dropbear/host_key && say 'ssh listens'
if [ "$(head -c 2 "$into/user_data" 2>/dev/null)" = '#!' ]; then
  chmod 700 "$into/user_data"
  "$into/user_data" >/dev/console 2>&1
  say "user data ended with $?"
fi
