#!/bin/sh
# libvirt hook: gives a restored guest its UEFI variables at its first start (programs/variables.py).
# Manual: https://libvirt.org/hooks.html
[ "$2" = prepare ] || exit 0
xml=$(cat)
log=$(printf '%s\n' "$xml" | sed -n "s|^ *<log file='\(/[^']*\)'.*|\1|p" | head -n 1)
nvram=$(printf '%s\n' "$xml" | sed -n 's|^ *<nvram[^>]*>\(/[^<]*\)</nvram>$|\1|p')
staged=${log%/*}/restored-uefi-variables
if [ -n "$log" ] && [ -n "$nvram" ] && [ -f "$staged" ]; then
  # The instance's directory may be on another file system.
  cp "$staged" "$nvram.new" && chmod 600 "$nvram.new" && mv "$nvram.new" "$nvram" && rm "$staged"
fi
# Any other status would keep the guest from starting.
exit 0
