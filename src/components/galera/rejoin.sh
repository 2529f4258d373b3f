#!/bin/sh
# Rejoins the Galera cluster, or recovers it when every member is reachable. A timer runs it. Written by hastack; do not edit.
#
# The rule is that of `hastack recover`: stop the servers that run without a Primary component, then bootstrap from the
# highest seqno. Members read each other's state from galera-check (GET /stopped):
#   UUID:SEQNO          waits at the gate and can bootstrap
#   unsafe UUID:SEQNO   waits at the gate, but grastate.dat lost the UUID in a schema change or an inconsistency
#   stopped UUID:SEQNO  is down and will not bootstrap
#   empty               is down and has no data
#   stalled             runs or starts without a Primary component
# Any other answer, or none, blocks recovery. Earlier releases know only the first, and wait if they get another.
# shellcheck source=/dev/null disable=SC2153 # upper-case variables come from the configuration file
. "${HASTACK_GALERA_CONF:-/etc/hastack/galera.conf}"
. "${0%/*}/galera-position"
NO_CLUSTER=00000000-0000-0000-0000-000000000000

main() {
  case $(unit_state) in
    running) handle_running ;;
    starting) handle_starting ;;
    gated) handle_gated ;;
    stopped) handle_stopped ;;
    failed) start_server ;;
  esac
}

unit_state() {
  active='' sub='' result='' job=''
  for property in $(systemctl show -p ActiveState,SubState,Result,Job mariadb.service); do
    value=${property#*=}
    case $property in
      ActiveState=*) active=$value ;;
      SubState=*) sub=$value ;;
      Result=*) result=$value ;;
      Job=[1-9]*) job=pending ;;
    esac
  done
  case $active/$sub/$result/$job in
    activating/start/*) echo starting ;;
    */pending) ;;
    active/*) echo running ;;
    inactive/*/exec-condition/) echo gated ;;
    # systemd restarts MariaDB after a signal or a timeout, unless someone was stopping it.
    inactive/* | failed/*/signal/ | failed/*/timeout/) echo stopped ;;
    failed/*) echo failed ;;
  esac
}

handle_running() {
  if is_primary "$OWN"; then withdraw; return; fi
  status=$(timeout 5 mariadb -N -e "SHOW GLOBAL STATUS LIKE 'wsrep_cluster_status'" 2>/dev/null)
  case $?/$status in
    0/*non-Primary | 0/*Disconnected)
      if ! replication_enabled; then withdraw; return; fi
      publish stalled ;;
    124/*)
      # It may still be Primary, so the others must not act on this state.
      publish unresponsive
      if [ -n "$PEERS" ] && lasted "$SILENT_SECONDS" all_peers_wait; then kill_server 'does not answer'; fi
      return ;;
    *) withdraw; return ;;
  esac
  if ! primary_peer; then
    lasted "$SETTLE_SECONDS" all_peers_wait && restart_server 'all members are reachable and none is Primary'
  elif [ "${status%Disconnected}" = "$status" ] || is_position "$(grastate uuid):0"; then
    # A failed IST disconnects a member until it restarts. One that was voted inconsistent has lost the UUID in
    # grastate.dat; its data are left for the operator.
    lasted "$OUTSIDE_SECONDS" primary_peer && restart_server 'it has not merged into the Primary component'
  fi
}

# An operator who has turned replication off may be repairing or dumping this member's data.
replication_enabled() {
  off=$(timeout 5 mariadb -N -e "SHOW GLOBAL VARIABLES WHERE CONCAT(Variable_name, '=', Value)
    IN ('wsrep_on=OFF', 'wsrep_provider=none', 'wsrep_cluster_address=')" 2>/dev/null) && [ -z "$off" ]
}

handle_starting() {
  # A bootstrap or an SST takes as long as it needs.
  if has_mark || primary_peer; then withdraw; return; fi
  publish stalled
  lasted "$SETTLE_SECONDS" all_peers_wait && kill_server 'has no Primary component to join'
}

# The operator may be working on the data directory, so InnoDB is not opened.
handle_stopped() {
  for mark in $MARKS; do find "$mark" ! -newermt '-30 seconds' -delete 2>/dev/null; done
  if in_use; then publish held; else publish "$(saved_state)"; fi
  [ "$(unit_state)" = stopped ] || withdraw
}

handle_gated() {
  if "${0%/*}/galera-gate" >/dev/null; then start_server; return; fi
  if in_use; then publish held; return; fi
  own=$(recovered_state)
  case $own in *' '* | empty) publish "$own" ;; *) rm -f "$STATE" ;; esac
  if [ "$(unit_state)" != gated ]; then withdraw; return; fi
  elected || return
  # Set the mark, then look again: of two members that do so, at least one sees the other's mark.
  echo "_WSREP_NEW_CLUSTER='--wsrep-new-cluster'" >"$MARK"
  if ! elected || in_use; then rm -f "$MARK"; return; fi
  echo "all members are reachable and none runs: bootstrapping from the highest seqno, $own"
  sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' "$DATA/grastate.dat"
  systemctl start --no-block mariadb.service
}

recovered_state() {
  position=''
  [ ! -f "$DATA/ibdata1" ] || position=$(galera_position)
  position=${position%%,*}
  if is_position "$position"; then
    if [ "$(grastate uuid)" = "${position%:*}" ]; then echo "$position"; else echo "unsafe $position"; fi
    return
  fi
  case ${position%:*}/$(grastate uuid) in
    "$NO_CLUSTER/$NO_CLUSTER") echo empty ;;
    # An interrupted SST. A directory without grastate.dat may only be unmounted, and does not count as empty.
    "/$NO_CLUSTER") if [ -d "$DATA/.sst" ] || [ ! -f "$DATA/ibdata1" ]; then echo empty; else saved_state; fi ;;
    *) saved_state ;;
  esac
}

# Only a clean shutdown writes the seqno to grastate.dat.
saved_state() {
  position=$(grastate uuid):$(grastate seqno)
  if is_position "$position"; then echo "stopped $position"; else echo 'position unknown'; fi
}

# True if all members are down and none is ahead of this one. Among equals that can bootstrap, the last one wins.
# An unsafe member bootstraps under a new UUID, which only unsafe and empty members would join.
elected() {
  ours=${own#unsafe }
  is_position "$ours" || return 1
  later=false
  for member in $MEMBERS; do
    if [ "$member" = "$OWN" ]; then later=true; continue; fi
    state=$(state_of "$member") || return 1
    [ "$state" != empty ] || continue
    [ "$ours" = "$own" ] || [ "${state%% *}" = unsafe ] || return 1
    theirs=$(position_in "$state")
    is_position "$theirs" && [ "${theirs%:*}" = "${ours%:*}" ] && [ "${theirs#*:}" -le "${ours#*:}" ] || return 1
    if $later && [ "$state" = "$own" ]; then return 1; fi
  done
}

all_peers_wait() {
  for peer in $PEERS; do
    state=$(state_of "$peer") || return 1
    case $state in stalled | empty) ;; *) is_position "$(position_in "$state")" || return 1 ;; esac
  done
}

primary_peer() {
  for peer in $PEERS; do is_primary "$peer" && return 0; done
  return 1
}

# lasted SECONDS CONDITION: true once the condition has held at every run for that long. Uptime ignores clock steps.
lasted() {
  if ! "$2"; then rm -f "$SINCE"; return 1; fi
  IFS=. read -r now _ </proc/uptime
  timed='' began=''
  [ ! -f "$SINCE" ] || read -r timed began <"$SINCE"
  if [ "$timed" != "$2/$1" ]; then echo "$2/$1 $now" >"$SINCE"; return 1; fi
  [ $((now - began)) -ge "$1" ]
}

# A member that rejoined during a restore would overwrite the restored data with an SST.
start_server() {
  [ -e "$HANDS_OFF" ] || systemctl start --no-block mariadb.service
}

# A restart ends at the gate, where a stop would look like the operator's. It never replaces a pending stop.
restart_server() {
  echo "restarting MariaDB: $1"
  timeout "$STOP_SECONDS" systemctl try-restart --job-mode=fail mariadb.service
  if [ $? = 124 ] && [ "$(systemctl show -P ActiveState mariadb.service)" = deactivating ]; then
    kill_server 'does not shut down'
  fi
  [ "$(unit_state)" != gated ] || handle_gated
}

# systemd starts it again, through the gate.
kill_server() {
  echo "killing MariaDB, which $1"
  systemctl kill --signal=KILL mariadb.service
}

has_mark() {
  for mark in $MARKS; do [ ! -e "$mark" ] || return 0; done
  return 1
}

publish() { install -d -m 755 "${STATE%/*}" && echo "$1" >"$STATE.new" && mv "$STATE.new" "$STATE"; }
withdraw() { rm -f "$POSITION" "$STATE" "$SINCE"; }
in_use() { [ -e "$HANDS_OFF" ] || pgrep -x mariadbd >/dev/null; }
grastate() { sed -n "s/^$1: *//p" "$DATA/grastate.dat" 2>/dev/null; }
position_in() { case $1 in 'stopped '* | 'unsafe '*) echo "${1#* }" ;; *) echo "$1" ;; esac; }
is_position() { [ "${1%:*}" != "$NO_CLUSTER" ] && printf '%s\n' "$1" | grep -Eqx '[0-9a-f-]{36}:[0-9]+'; }
is_primary() { curl -sf --noproxy '*' -m 2 -o /dev/null "http://$1:$CHECK_PORT/primary"; }
state_of() { curl -s --noproxy '*' -m 2 "http://$1:$CHECK_PORT/stopped"; }

main || :
