# Else enabling a unit that has an init script as well makes update-rc.d reload systemd: hundreds of milliseconds each time.
export SYSTEMCTL_SKIP_SYSV=1
unit_failed() {
  journalctl --no-pager --output=cat --lines=@JOURNAL_LINES@ --unit="$1" </dev/null >&2 || :
  log=$(journalctl --no-pager --output=cat --lines=@SEARCHED_LINES@ --unit="$1" </dev/null 2>/dev/null | grep -v -F '[Note]') || :
  # Some write to files of their own, which have the name of the service.
  for f in /var/log/"${1%%[-.@]*}"/*.log; do
    [ -z "$(find "$f" -mmin -5 2>/dev/null)" ] || log="$log
$(tail -n 60 "$f")"
  done
  why=$(printf '%s\n' "$log" | grep -iE 'already in use|another (server|instance)|no space left|permission denied' | tail -n 3) || :
  [ -n "$why" ] || why=$(printf '%s\n' "$log" | grep -E '\[ERROR\]|\[error\]|\[ALERT\]|ERROR|[Ff]atal' | grep -v 'Aborting' | tail -n 3) || :
  [ -z "$why" ] || printf '%s\n' "$why" >&2
  echo "unit $1 $2: $(systemctl show --property ActiveState,SubState,Result --value -- "$1" | tr '\n' ' ')" >&2
  exit 1
}
# Once for all that was changed: systemd takes a good part of a second for it, and a cloud has sixty units a host.
reread() {
  case "$(systemctl show --property NeedDaemonReload --value -- "$@")" in *yes*) systemctl daemon-reload ;; esac
}
# Other states (static, indirect, generated, alias) cannot be changed.
enable_unit() {
  case "$1/$(systemctl is-enabled -- "$2" 2>/dev/null)" in enable/disabled | enable/enabled-runtime | disable/enabled*) ;; *) return 0 ;; esac
  e=$(systemctl --no-reload "$1" -- "$2" </dev/null 2>&1) || { printf '%s\n' "$e" >&2; echo "cannot $1 unit $2" >&2; exit 1; }
}
bring_up() {
  deadline=$(($(date +%s) + $3))
  # A unit that failed too often is refused until that is forgotten.
  [ "$1" = reload ] || systemctl reset-failed -- "$2" </dev/null 2>/dev/null || :
  # After a reload that failed the unit goes on with its old configuration: a restart would end even that.
  verb=$1
  [ "$1" != reload ] || verb=reload-or-restart
  rc=0
  timeout "$3" systemctl "$verb" -- "$2" </dev/null || rc=$?
  [ "$rc" -ne 124 ] || unit_failed "$2" "did not $1 within $3 s"
  [ "$rc" -eq 0 ] || unit_failed "$2" "did not $1"
  wait_active "$1" "$2" "$3"
}
wait_active() {
  seen=0; last=
  while :; do
    p=$(systemctl show --property Type,ActiveState,InvocationID -- "$2")
    type=; state=unknown; id=
    while IFS='=' read -r k v; do
      case "$k" in Type) type=$v ;; ActiveState) state=$v ;; InvocationID) id=$v ;; esac
    done <<STATE
$p
STATE
    [ "$id" = "$last" ] || { seen=0; last=$id; }
    case "$state" in
    active)
      case "$type" in simple | exec | forking | idle) [ "$seen" -lt 5 ] || return 0 ;; *) return 0 ;; esac
      seen=$((seen + 1)) ;;
    failed | inactive) unit_failed "$2" "is not running after $1" ;;
    esac
    [ "$(date +%s)" -lt "$deadline" ] || unit_failed "$2" "was not active within $3 s"
    sleep 0.2
  done
}
