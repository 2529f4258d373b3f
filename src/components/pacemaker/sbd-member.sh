#!/bin/sh
# Written by hastack. Starts and stops watchdog self-fencing (sbd) on a member of Pacemaker.
#
# sbd starts only as a dependency, and Pacemaker looks for it only at its own start. So Pacemaker is restarted and Corosync
# is not: the member keeps its vote, and no other member can lose quorum over this. The watchdog is never opened here.
# Source: sbd 1.5.2, sbd.service and sbd-inquisitor.c; Pacemaker 3.0, pacemakerd.c; Linux, sysfs-class-watchdog
set -eu
export SYSTEMCTL_SKIP_SYSV=1
device=/dev/watchdog
driver=/sys/class/watchdog/watchdog0
processes=/proc
held=/var/lib/hastack/held
ready=hastack-watchdog-ready
# A starting member waits 20 s for a DC, and an election may take two minutes.
join_seconds=180

fail() { echo "$*" >&2; exit 1; }
runs() { systemctl --quiet is-active "$1"; }
show() { systemctl show --value --property "$1" "$2"; }
cib() { timeout 20 cibadmin --query --no-children --xpath "$1" >/dev/null 2>&1; }

is_deployed() { runs corosync && [ ! -e "$held/pacemaker.service" ]; }
is_enabled() { systemctl --quiet is-enabled sbd 2>/dev/null && [ ! -e "$held/sbd.service" ]; }
has_joined() { cib "/cib[@have-quorum='1'][@dc-uuid]/status/node_state[@uname='$host'][@join='member']"; }
is_ready() { cib "//nodes/node[@uname='$1']//nvpair[@name='$ready']"; }
# Exit status 105 is the only certain "no".
is_relied_on() {
  cib "//primitive[@id='watchdog']//nvpair[@name='pcmk_host_list'][contains(concat(' ', @value, ' '), ' $1 ')]"
}

# Pacemaker was started after sbd, and with our settings.
is_armed() {
  runs sbd && runs pacemaker &&
    [ "$(show ExecMainStartTimestampMonotonic pacemaker)" -ge "$(show ActiveEnterTimestampMonotonic sbd)" ] &&
    grep -qzxF "SBD_OPTS=-n $host" "$processes/$(show MainPID pacemaker)/environ"
}

check_device() {
  [ -c "$device" ] ||
    fail "there is no $device: load its driver (iTCO_wdt, sp5100_tco, wdat_wdt, i6300esb) and name it in /etc/modules-load.d"
  [ "$(cat "$driver/nowayout" 2>/dev/null)" != 1 ] ||
    fail "$device cannot be stopped, so a clean stop of sbd would reset the host: load its driver with nowayout=0"
  runs sbd || [ "$(cat "$driver/state" 2>/dev/null)" != active ] ||
    fail "another program uses $device: unset RuntimeWatchdogSec in /etc/systemd/system.conf, or stop the watchdog daemon"
}

# Before this member's Corosync stops or loses its network. Without quorum there is none left to lose.
may_disconnect() {
  ! { runs sbd && runs pacemaker; } || fail 'its Pacemaker runs, so its watchdog would reset it'
  runs corosync || return 0
  state=$(corosync-quorumtool -s) || :
  votes=$(echo "$state" | sed -n 's/^Total votes: *//p')
  quorum=$(echo "$state" | sed -n 's/^Quorum: *\([0-9]*\).*/\1/p')
  if [ -z "$votes" ] || [ -z "$quorum" ]; then fail 'its Corosync does not report its votes'; fi
  [ "$votes" -ne "$quorum" ] || fail 'another controller is down, so the rest would lose quorum and reset'
}

# Pacemaker first: sbd resets a host whose Pacemaker is gone without a clean shutdown, and SIGTERM disarms the watchdog.
stop_both() {
  systemctl stop pacemaker
  runs sbd || return 0
  systemctl kill --kill-whom=main --signal=TERM sbd
  for _ in $(seq 30); do
    runs sbd || return 0
    sleep 1
  done
  fail 'sbd does not stop: see journalctl -u sbd'
}

switch() {
  systemctl --quiet "$1" sbd
  systemctl reset-failed sbd 2>/dev/null || :
}

await_join() {
  for _ in $(seq $join_seconds); do
    ! has_joined || return 0
    sleep 1
  done
  fail 'Pacemaker has not rejoined a cluster with quorum: see journalctl -u pacemaker -u sbd'
}

require_quorum() {
  ! runs pacemaker || has_joined || fail 'Pacemaker has no quorum and is not restarted: bring the other members back first'
}

turn_on() {
  if ! is_deployed; then
    rm -f "$held/sbd.service"
    switch enable
    return
  fi
  require_quorum
  stop_both
  rm -f "$held/sbd.service"
  switch enable
  if ! systemctl start pacemaker; then
    journalctl --no-pager --output cat --lines 5 --unit sbd >&2 || :
    switch disable
    systemctl start pacemaker
    fail 'sbd does not start, and Pacemaker runs without it again: see journalctl -u sbd'
  fi
  await_join
}

never_ran() { [ -e "$held/pacemaker.service" ] && ! runs sbd; }
# By maintenance, or by a turn_off that was killed.
is_stopped() { is_deployed && ! runs pacemaker; }
is_needed() { is_relied_on "$host" || [ $? != 105 ]; }

turn_off() {
  if never_ran; then
    switch disable
    rm -f "$0"
    return
  fi
  # Only a running Pacemaker can tell whether it relies on the watchdog.
  if is_stopped; then
    systemctl start pacemaker
    await_join
    ! is_needed || return 0
  fi
  require_quorum
  timeout 20 crm_attribute --node "$host" --name $ready --delete >/dev/null 2>&1 || ! runs pacemaker
  stop_both
  switch disable
  systemctl start pacemaker
  await_join
  rm -f "$0"
}

host=$2
case $1 in
  check-device) check_device ;;
  may-disconnect) may_disconnect ;;
  is-armed) is_armed ;;
  is-enabled) is_enabled && { ! is_deployed || is_armed || { runs sbd && ! runs pacemaker; }; } ;;
  enable) turn_on ;;
  is-ready) is_ready "$host" ;;
  set-ready)
    is_armed || fail 'Pacemaker does not run with sbd: run hastack apply again'
    await_join
    timeout 20 crm_attribute --node "$host" --name $ready --update true ;;
  require-ready)
    shift
    for host; do
      is_relied_on "$host" || is_ready "$host" ||
        fail "watchdog fencing stays off until sbd runs on $host: bring it back, and run hastack apply again"
    done ;;
  is-needed) ! never_ran && ! is_stopped && is_needed ;;
  disable) turn_off ;;
  *) fail "unknown command: $1" ;;
esac
