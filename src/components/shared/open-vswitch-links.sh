#!/bin/sh
# Links of Open vSwitch's bridges, after every start of it. Written by hastack; local changes are overwritten.
rc=0
up() {
  ip -o link show dev "$1" up 2>/dev/null | grep -q . && return 0
  [ "$mode" = check ] && { rc=1; return 0; }
  ip link set dev "$1" up || rc=1
}
# Otherwise the host has a link-local address on the provider network and follows its router advertisements.
# An interface with a static address is the operator's.
no_ipv6() {
  setting=/proc/sys/net/ipv6/conf/$1/disable_ipv6
  [ -w "$setting" ] && [ "$(cat "$setting")" = 0 ] || return 0
  ip -6 -o address show dev "$1" scope global permanent | grep -q . && return 0
  [ "$mode" != check ] && echo 1 >"$setting" || rc=1
}
# The address goes from the interface to the bridge. ifupdown adds it to the interface again at each boot. That is no
# drift: both have one MAC address, and the routes below keep tunnels on the bridge.
move() {
  if [ "$mode" = check ]; then
    ip -o address show dev "$2" 2>/dev/null | grep -qF " $3 " || rc=1
    return 0
  fi
  # Never without it: the bridge may be missing.
  ip address replace "$3" dev "$2" || { rc=1; return 0; }
  ip address del "$3" dev "$1" 2>/dev/null
}
mode=${1:-set}
[ "$mode" = no-ipv6 ] && { no_ipv6 "$2"; exit "$rc"; }
# At its very first start there is no bridge yet.
[ "$mode" = set ] && bridges=$(ovs-vsctl --timeout=10 list-br) && [ -z "$bridges" ] && exit 0
@SET_UP@
@MOVE_TUNNEL@exit "$rc"
