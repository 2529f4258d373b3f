#!/bin/sh
# Written by hastack. One member of the Valkey group: prepares the starts of its server and sentinel, and reports on them.
# Sentinel rewrites the configuration files of both, so each starts from a copy of hastack's file with the current
# primary added. A server starts as the primary only if a majority of sentinels has been asked and it has data.
# A replica can be promoted only after its first sync: Sentinel cannot tell which of two restarted ones is stale.
# Manual: https://valkey.io/topics/sentinel/, https://valkey.io/topics/replication/
set -eu
# shellcheck source=/dev/null
. /etc/hastack/valkey.env
export REDISCLI_AUTH
umask 027

DATA=/var/lib/valkey/appendonlydir
COMPLETE=$DATA/hastack-complete
CHOSEN=/var/lib/valkey/hastack-chosen
WRITTEN=$DATA/hastack-written
STATE=/var/lib/valkey/sentinel.conf
RUNNING=/run/valkey/valkey.conf

fail() { echo "$*" >&2; exit 1; }

# ask ADDRESS PORT COMMAND...
ask() {
  address=$1 number=$2
  shift 2
  timeout "${ANSWER_SECONDS:-3}" valkey-cli --tls --cacert "$CA_FILE" -h "$address" -p "$number" --raw "$@" </dev/null 2>/dev/null | tr -d '\r'
}

# field NAME: of the answer to INFO on standard input.
field() { sed -n "s/^$1://p"; }

# Prints `EPOCH PRIMARY` for every sentinel that answers, the newest first.
opinions() {
  for member in $MEMBERS; do
    epoch=$(ask "$member" "$SENTINEL_PORT" sentinel primary "$GROUP" | sed -n '/^config-epoch$/{n;p}')
    [ -n "$epoch" ] || continue
    primary=$(ask "$member" "$SENTINEL_PORT" sentinel get-primary-addr-by-name "$GROUP" | head -n 1)
    [ -z "$primary" ] || echo "$epoch $primary"
  done | sort -rn
}

# write_state PRIMARY CONFIG-EPOCH LEADER-EPOCH CURRENT-EPOCH
write_state() {
  {
    echo "sentinel monitor $GROUP $1 $PORT $QUORUM"
    cat /etc/valkey/sentinel.conf
    echo "sentinel config-epoch $GROUP $2"
    echo "sentinel leader-epoch $GROUP $3"
    echo "sentinel current-epoch $4"
    for member in $MEMBERS; do
      [ "$member" = "$1" ] || echo "sentinel known-replica $GROUP $member $PORT"
    done
  } >"$STATE.new"
  sync "$STATE.new"
  mv -f "$STATE.new" "$STATE"
}

# remembered DIRECTIVE COLUMN
remembered() { awk -v name="$1" -v column="$2" '$1 == "sentinel" && $2 == name { print $column; exit }' "$STATE"; }

prepare_sentinel() {
  if [ -s "$STATE" ]; then
    write_state "$(remembered monitor 4)" "$(remembered config-epoch 4)" "$(remembered leader-epoch 4)" \
      "$(remembered current-epoch 3)"
    return
  fi
  newest=$(opinions | head -n 1)
  [ -n "$newest" ] || fail 'this sentinel has no state, and no other one answers'
  write_state "${newest#* }" "${newest% *}" "${newest% *}" "${newest% *}"
}

prepare_server() {
  # Loading trims a file that a power cut has torn, which would make it look new.
  if [ -e "$COMPLETE" ]; then last=$(written); echo "$last" >"$WRITTEN"; fi
  cat /etc/valkey/valkey.conf >"$RUNNING"
  if [ -e "$CHOSEN" ]; then rm "$CHOSEN"; return; fi
  for _ in $(seq 30); do
    all=$(opinions)
    primary=$(echo "$all" | sed -n '1s/.* //p')
    if [ "$(echo "$all" | grep -c .)" -lt "$QUORUM" ]; then
      why="fewer than $QUORUM sentinels answer"
    elif [ "$primary" = "$OWN" ] && [ ! -e "$COMPLETE" ]; then
      why='this host has no data and would empty the replicas: waiting for a failover'
    else
      [ "$primary" = "$OWN" ] || printf 'replicaof %s %s\nreplica-priority 0\n' "$primary" "$PORT" >>"$RUNNING"
      return
    fi
    sleep 1
  done
  fail "$why"
}

# Runs beside the server until that has the primary's data on its disk.
admit() {
  until [ "$(ask "$OWN" "$PORT" info replication persistence |
    grep -cxE 'role:master|master_link_status:up|aof_rewrite_(in_progress|scheduled):0')" = 3 ] &&
    touch "$COMPLETE" && rm -f "$WRITTEN" && [ "$(ask "$OWN" "$PORT" config set replica-priority 100)" = OK ]; do
    sleep 1
  done
}

# seed PRIMARY: for the first formation and a restore, while no member runs.
seed() {
  [ "$1" != "$OWN" ] || { mkdir -p "$DATA"; touch "$COMPLETE"; }
  write_state "$1" 0 0 0
}

# For a recovery, while this member is stopped: it starts as the primary, and the other sentinels adopt its higher epoch.
take_over() {
  [ -e "$COMPLETE" ] || fail 'this host has no data'
  newest=$({ echo 0; opinions; [ ! -s "$STATE" ] || remembered current-epoch 3; } | sort -rn | head -n 1)
  epoch=$((${newest% *} + 1))
  write_state "$OWN" "$epoch" "$epoch" "$epoch"
  touch "$CHOSEN"
}

# Prints when this member last wrote, if it has data.
written() {
  [ -e "$COMPLETE" ] || return 0
  grep -s . "$WRITTEN" || stat -c 'written %Y' "$COMPLETE" "$DATA"/appendonly* | sort -rn -k 2 | head -n 1
}

# One line; exit status 0 when this member serves and its sentinel could lead a failover.
state() {
  info=$(ask "$OWN" "$PORT" info replication)
  case $(echo "$info" | field role)/$(echo "$info" | field master_link_status)/$(echo "$info" | field slave_priority) in
    master/*) role=primary primary=$OWN ;;
    slave/up/[1-9]*) role=replica primary=$(echo "$info" | field master_host) ;;
    slave/*) echo 'replica, not in sync'; return 1 ;;
    *) echo 'the server does not answer'; return 1 ;;
  esac
  named=$(ask "$OWN" "$SENTINEL_PORT" sentinel get-primary-addr-by-name "$GROUP" | head -n 1)
  [ -n "$named" ] || { echo "$role, but its sentinel does not answer"; return 1; }
  [ "$named" = "$primary" ] || { echo "$role, but its sentinel names $named as the primary"; return 1; }
  case $(ask "$OWN" "$SENTINEL_PORT" sentinel ckquorum "$GROUP") in
    OK*) echo "$role" ;;
    *) echo "$role, but its sentinel has no majority"; return 1 ;;
  esac
}

# Prints the bytes in use and the limit.
memory() {
  info=$(ask "$OWN" "$PORT" info memory)
  [ -n "$info" ] || fail 'the server does not answer'
  echo "$(echo "$info" | field used_memory) $(echo "$info" | field maxmemory)"
}

# metrics FILE: for node exporter.
metrics() {
  { memory || :; } | awk '{ print "hastack_valkey_memory_bytes " $1; print "hastack_valkey_memory_limit_bytes " $2 }' >"$1.new"
  chmod 0644 "$1.new"
  mv -f "$1.new" "$1"
}

# For drills: makes this member the primary, and waits until all others replicate from it.
promote() {
  state >/dev/null || fail 'this member is not in sync'
  trap 'ask "$OWN" "$PORT" config set replica-priority 100 >/dev/null' EXIT
  ask "$OWN" "$PORT" config set replica-priority 1 >/dev/null
  for _ in $(seq 90); do
    if [ "$(state)" = primary ]; then
      online=$(ask "$OWN" "$PORT" info replication | grep -c state=online) || :
      [ "$((online + 1))" -lt "$(echo "$MEMBERS" | wc -w)" ] || return 0
    elif ask "$OWN" "$SENTINEL_PORT" sentinel replicas "$GROUP" | sed -n '/^slave-priority$/{n;p}' | grep -qx 1; then
      ask "$OWN" "$SENTINEL_PORT" sentinel failover "$GROUP" >/dev/null
    fi
    sleep 1
  done
  fail 'this member did not become the primary'
}

case ${1:-} in
  prepare-sentinel) prepare_sentinel ;;
  prepare-server) prepare_server ;;
  admit) admit & ;;
  seed) seed "$2" ;;
  take-over) take_over ;;
  written) written ;;
  state) state ;;
  memory) memory ;;
  metrics) metrics "$2" ;;
  promote) promote ;;
  cli) shift; exec valkey-cli --tls --cacert "$CA_FILE" -h "$OWN" -p "$PORT" "$@" ;;
  *) fail "usage: $0 state | memory | cli COMMAND..." ;;
esac
