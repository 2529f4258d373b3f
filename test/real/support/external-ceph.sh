#!/bin/sh
# Runs on a twin that hastack deploys nothing to: a Ceph of one monitor, one manager and one OSD on a file.
# Expects ADDRESS and PROXY. Manual: https://docs.ceph.com/en/reef/install/manual-deployment/
set -eu
umask 022
apt="apt-get -qq -o Acquire::http::Proxy=$PROXY"
$apt update
DEBIAN_FRONTEND=noninteractive $apt install -y --no-install-recommends ceph-mon ceph-mgr ceph-osd >/dev/null

host=$(uname -n)
fsid=$(cat /proc/sys/kernel/random/uuid)
monitor="[v2:$ADDRESS:3300,v1:$ADDRESS:6789]"
# A read lease of 10 minutes, for the reason given at ONE_REPLICA in src/components/ceph/ceph-conf.ts.
cat >/etc/ceph/ceph.conf <<END
[global]
fsid = $fsid
mon_initial_members = $host
mon_host = $monitor
public_addr = $ADDRESS
auth_allow_insecure_global_id_reclaim = false
mon_allow_pool_size_one = true
mgr_initial_modules =
osd_crush_chooseleaf_type = 0
osd_pool_default_size = 1
osd_pool_default_pg_num = 8
osd_pool_default_pg_autoscale_mode = off
osd_pool_default_read_lease_ratio = 30
osd_memory_target = 939524096
osd_mclock_skip_benchmark = true
END

admin=/etc/ceph/ceph.client.admin.keyring
work=$(mktemp -d)
ceph-authtool --create-keyring $admin --gen-key -n client.admin --cap mon 'allow *' --cap osd 'allow *' --cap mgr 'allow *'
ceph-authtool --create-keyring "$work/keyring" --gen-key -n mon. --cap mon 'allow *'
ceph-authtool "$work/keyring" --import-keyring $admin
monmaptool --create --fsid "$fsid" --addv "$host" "$monitor" "$work/monmap"
chown -R ceph:ceph "$work"
runuser -u ceph -- ceph-mon --mkfs -i "$host" --monmap "$work/monmap" --keyring "$work/keyring"
systemctl start "ceph-mon@$host"

manager=/var/lib/ceph/mgr/ceph-$host
mkdir -p "$manager"
ceph auth get-or-create "mgr.$host" mon 'allow profile mgr' osd 'allow *' mds 'allow *' -o "$manager/keyring"
chown -R ceph:ceph "$manager"
systemctl start "ceph-mgr@$host"

uuid=$(cat /proc/sys/kernel/random/uuid)
key=$(ceph-authtool --gen-print-key)
id=$(printf '{"cephx_secret": "%s"}' "$key" | ceph -i - osd new "$uuid")
osd=/var/lib/ceph/osd/ceph-$id
mkdir -p "$osd"
printf '[osd.%s]\nkey = %s\n' "$id" "$key" >"$osd/keyring"
truncate -s 8G /var/lib/ceph/osd.img
ln -s /var/lib/ceph/osd.img "$osd/block"
chown -R ceph:ceph "$osd" /var/lib/ceph/osd.img
runuser -u ceph -- ceph-osd -i "$id" --mkfs --osd-uuid "$uuid"
systemctl start "ceph-osd@$id"
