#!/bin/sh
case $1 in
  deconfig) ip address flush dev "$interface" ;;
  bound | renew)
    ip address replace "$ip/${mask:-24}" dev "$interface"
    [ -z "$mtu" ] || ip link set "$interface" mtu "$mtu"
    if [ -n "$staticroutes" ]; then
      # RFC 3442: with classless routes the router option is ignored.
      set -- $staticroutes
      while [ -n "$2" ]; do
        if [ "$2" = 0.0.0.0 ]; then ip route replace "$1" dev "$interface"; else ip route replace "$1" via "$2"; fi
        shift 2
      done
    else
      for gateway in $router; do ip route replace default via "$gateway"; done
    fi
    echo "guest: lease $ip on $interface" >/dev/console
    ;;
esac
