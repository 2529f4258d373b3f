#!/bin/sh
# libvirt hook: gives a restored guest its UEFI variables at its first start (programs/variables.py).
# Manual: https://libvirt.org/hooks.html
[ "$2" = prepare ] || exit 0
nvram=$(sed -n 's|^ *<nvram[^>]*>\(/[^<]*\)</nvram>$|\1|p')
if [ -n "$nvram" ] && [ -f "$nvram.restored" ]; then
  mv "$nvram.restored" "$nvram"
fi
# Any other status would keep the guest from starting.
exit 0
