#!/bin/sh
# Written by hastack; local changes are overwritten. systemd resets this host unless it is told every minute that all is well.
daemon() { systemctl show --value --property "$1" pacemaker_remote; }
has_left() {
  [ "$(daemon ActiveState)" = inactive ] || { [ "$(daemon InvocationID)" != "$counted" ] && [ "$(daemon NRestarts)" = 0 ]; }
}
counted=
while :; do
  if timeout -s KILL 10 cibadmin --query --no-children --xpath "/cib[@have-quorum='1']" >/dev/null 2>&1; then
    counted=$(daemon InvocationID)
    systemd-notify WATCHDOG=1 STATUS=armed
  elif [ -z "$counted" ] || has_left; then
    counted=
    systemd-notify WATCHDOG=1 'STATUS=waits for the cluster'
  else
    echo 'no majority of the cluster answers: this host is reset within a minute'
  fi
  sleep 5
done
