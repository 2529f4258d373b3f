#!/bin/sh
# Connects this host to the amphora management network: link.sh FILE [check]. Written by hastack.
# A veth pair leads into the integration bridge, where it is the host's Neutron port. Unlike an internal port of
# Open vSwitch it survives a restart of the switch. FILE gives PORT, MAC, ADDRESS and MTU.
set -eu
near=amphora0 far=amphora0-ovs
# shellcheck source=/dev/null
. "$1"

if [ "${2:-}" = check ]; then
  ip -o address show dev $near up | grep -qF " $ADDRESS " || { echo "$near is down or lacks $ADDRESS"; exit 1; }
  [ "$(ovs-vsctl --timeout=5 get Interface $far ofport)" -gt 0 ] || { echo "$far is not in br-int"; exit 1; }
  echo "$ADDRESS on $near"
  exit
fi

# Two units run this at the same time.
exec 9>/run/hastack-amphora-link.lock
flock 9
[ -e /sys/class/net/$near ] || ip link add $near address "$MAC" type veth peer name $far
for link in $near $far; do
  # Amphorae handle tenants' traffic: the host takes no router advertisement from them, and forwards nothing.
  [ ! -e /proc/sys/net/ipv6 ] || echo 1 >"/proc/sys/net/ipv6/conf/$link/disable_ipv6"
  echo 0 >"/proc/sys/net/ipv4/conf/$link/forwarding"
  ip link set dev "$link" mtu "$MTU" up
done
[ "$(cat /sys/class/net/$near/address)" = "$MAC" ] || ip link set dev $near address "$MAC"
if ! ip -o address show dev $near | grep -qF " $ADDRESS "; then
  ip address flush dev $near
  ip address add "$ADDRESS" dev $near
fi
ovs-vsctl --timeout=10 --may-exist add-port br-int $far -- set Interface $far "external_ids:iface-id=$PORT" \
  "external_ids:attached-mac=\"$MAC\"" external_ids:iface-status=active
