#!/bin/sh
# ExecCondition of mariadb.service. Written by hastack; do not edit.
# MariaDB may start if a peer is Primary, or if this host has a fresh bootstrap mark and no peer has one. A host that
# boots alone therefore neither hangs in `activating` nor forms a second cluster.
# shellcheck source=/dev/null disable=SC2086 # MARKS is a list
. "${HASTACK_GALERA_CONF:-/etc/hastack/galera.conf}"

own=$(sed -n 's/^uuid: *//p' "$DATA/grastate.dat" 2>/dev/null)
forming=''
for peer in $PEERS; do
  answer=$(curl -s --noproxy '*' -m 2 -w '%{http_code}' "http://$peer:$CHECK_PORT/primary")
  case "$answer" in *200) ;; forming*) forming=$peer; continue ;; *) continue ;; esac
  rm -f $MARKS
  uuid=$(printf '%s' "$answer" | sed -n 's/.*wsrep_cluster_state_uuid=\([0-9a-f-]*\).*/\1/p')
  case "$own" in '' | 00000000-0000-0000-0000-000000000000 | "$uuid") exit 0 ;; esac
  [ -n "$uuid" ] || exit 0
  # Joining would overwrite them.
  echo "the data here are of cluster $own, the running one is $uuid: not starting; hastack recover sets them aside"
  exit 1
done
if [ -n "$forming" ]; then rm -f $MARKS; echo "$forming forms the cluster: not starting yet"; exit 1; fi
# An older mark is left over from an interrupted run.
if [ -n "$(find $MARKS -newermt '-30 seconds' 2>/dev/null)" ]; then exit 0; fi
rm -f $MARKS
echo "no peer is in a primary component: not starting until all members are reachable; see hastack recover"
exit 1
