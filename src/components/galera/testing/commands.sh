#!/bin/sh
# Stands in for systemd and MariaDB on the member whose directory is $HOST; the link's name selects the command.
# Files: unit (ActiveState SubState Result), status (wsrep_cluster_status), innodb (UUID:SEQNO).
cd "$HOST" || exit 1
read -r active sub result <unit
status=$(cat status)

start() {
  echo down >status
  if ! ../bin/galera-gate >/dev/null; then echo 'inactive dead exec-condition' >unit; return; fi
  sh ./start-pre
  if [ -e galera-new-cluster ]; then
    grep -qx 'safe_to_bootstrap: 1' grastate.dat || exit 1
    echo "bootstrap ${HOST##*/}" >>../events
  fi
  echo 'active running success' >unit
  echo Primary >status
  rm -f galera-new-cluster
}

case "${0##*/} $*" in
  'systemctl show -P'*) echo "$active" ;;
  'systemctl show'*) printf 'Result=%s\nActiveState=%s\nSubState=%s\nJob=\n' "$result" "$active" "$sub" ;;
  'systemctl start'*) start ;;
  'systemctl try-restart'*)
    echo "restart ${HOST##*/}" >>../events
    if [ -e hangs ]; then echo 'deactivating stop-sigterm success' >unit; exit 124; fi
    start ;;
  'systemctl kill'*) echo "kill ${HOST##*/}" >>../events; start ;;
  mariadb*VARIABLES*) [ ! -e variables ] || cat variables ;;
  mariadb*) [ "$status" != frozen ] || exit 124; printf 'wsrep_cluster_status\t%s\n' "$status" ;;
  pgrep*) [ "$status" != down ] ;;
  galera_recovery*) echo opened >>opened; [ -s innodb ] && echo "--wsrep_start_position=$(cat innodb),0-1-2" ;;
  install*) ;;
  *) echo "unexpected command: $0 $*" >&2; exit 1 ;;
esac
