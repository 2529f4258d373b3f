@READ_POSITION@
data=/var/lib/mysql
# Both at once: towards a host that is off each takes all of its time.
look() {
  printf 'peer %s %s\n' "$1" "$(curl -s -m 3 -o /dev/null -w '%{http_code}' "http://$1:@CHECK_PORT@/primary")" &
  if timeout 3 bash -c ': <"/dev/tcp/$1/@GALERA_PORT@"' bash "$2" 2>/dev/null; then printf 'alive %s\n' "$1"; fi
  wait
}
@LOOK_AT_PEERS@
wait
state=$(systemctl show -P ActiveState mariadb.service 2>/dev/null)
# Asking the gate is not running yet: the timer of a host without a cluster does so every few seconds.
[ "$(systemctl show -P SubState mariadb.service 2>/dev/null)" != condition ] || state=inactive
printf 'unit %s\n' "$state"
if pgrep -x mariadbd >/dev/null; then
  echo process
  if pgrep -a -x mariadbd | grep -q -e --wsrep-new-cluster; then echo founds; fi
  timeout 5 mariadb --batch --skip-column-names -e "SHOW GLOBAL STATUS WHERE Variable_name IN
    ('wsrep_cluster_status','wsrep_local_state_comment','wsrep_cluster_size','wsrep_cluster_state_uuid',
    'wsrep_last_committed','wsrep_incoming_addresses','wsrep_local_cached_downto')" 2>/dev/null | sed 's/^/status /'
elif [ "$state" = inactive ] || [ "$state" = failed ]; then
  if [ ! -f $data/ibdata1 ]; then echo 'recovered none'; else
    printf 'recovered %s\n' "$(galera_position || echo failed)"
  fi
fi
sed -n 's/^\(uuid\|seqno\|safe_to_bootstrap\): */grastate \1 /p' $data/grastate.dat 2>/dev/null
sed -n 's/^\(my_uuid\|view_id\|member\): */view \1 /p' $data/gvwstate.dat 2>/dev/null
printf 'data %s\n' "$(du -sk $data 2>/dev/null | cut -f1)"
printf 'free %s\n' "$(df -Pk $data 2>/dev/null | awk 'NR == 2 { print $4 }')"
if mountpoint -q $data; then echo mounted; fi
@TELL_ARRIVAL@
