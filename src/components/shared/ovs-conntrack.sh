#!/bin/sh
# Sizes the connection tracking table, which security groups and NAT share with the host, and limits each zone of
# Open vSwitch to a quarter of it. Written by hastack; local changes are overwritten.
# Arguments: set or check, the datapath, and the smallest table size (0 leaves the size alone).
# Manuals: the kernel's nf_conntrack-sysctl.rst; ovs-vswitchd.conf.db(5), ct_zone_default_limit.
set -eu
mode=$1 datapath=$2 entries=$3
settings=/proc/sys/net/netfilter

fail_if_checking() { [ "$mode" = set ] || exit 1; }

vsctl() { ovs-vsctl --timeout=10 --no-wait "$@"; }

# The settings are read-only in a container.
for key in nf_conntrack_buckets nf_conntrack_max; do
  if [ -w "$settings/$key" ] && [ "$(cat "$settings/$key")" -lt "$entries" ]; then
    fail_if_checking
    echo "$entries" >"$settings/$key"
  fi
done

# ovn-controller creates this row when it first starts; Neutron's agent never does.
row=$(vsctl --if-exists get Open_vSwitch . "datapaths:$datapath")
if [ -z "$row" ]; then
  fail_if_checking
  row=$(vsctl -- --id=@row create Datapath 'datapath_version=""' -- set Open_vSwitch . "datapaths:$datapath=@row")
fi

# A limit that is already set stays, so that operators can choose their own.
limit=$(vsctl get Datapath "$row" ct_zone_default_limit)
if [ "$limit" = '[]' ]; then
  size=$(cat "$settings/nf_conntrack_max" 2>/dev/null) || size=0
  fail_if_checking
  vsctl set Datapath "$row" "ct_zone_default_limit=$(((size > entries ? size : entries) / 4))"
fi
