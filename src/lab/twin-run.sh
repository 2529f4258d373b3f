
catch_up() {
  waited=0 last=0
  while [ "$waited" -lt "$patience" ]; do
    sleep 5
    waited=$((waited + 5))
    used=$(sed -n 's/^usage_usec //p' "$container/cpu.stat" 2>/dev/null || true)
    [ -n "$used" ] || return 0
    pressed=$(sed -n 's/^some avg10=\([0-9]*\).*/\1/p' "$container/cpu.pressure" 2>/dev/null || true)
    [ "$waited" -lt 30 ] || [ $((used - last)) -ge 2500000 ] || [ "${pressed:-100}" -ge 60 ] || break
    last=$used
  done
  # Twice, for what was started meanwhile by something that still came last.
  for pass in 1 2; do
    find "$container" -name cgroup.threads -exec cat '{}' + | xargs -r renice -n 0 -p
  done > /dev/null 2>&1 || true
}

# The disk is guarded by the caller; lock files of nspawn would stay behind after a power cut.
export SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 SYSTEMD_NSPAWN_LOCK=0
while :; do
  mkdir -p "$container"
  code=0 niceness=0 catching_up=
  if [ "$patience" -gt 0 ]; then
    niceness=@YIELDING_NICENESS@
    # It stays until it is ended below: its number might be another process's by then.
    { catch_up || :; exec sleep infinity; } &
    catching_up=$!
  fi
  sh -c 'echo $$ > "$1/cgroup.procs"; shift; exec nice -n "$@"' twin "$container" "$niceness" "$@" || code=$?
  [ -z "$catching_up" ] || kill "$catching_up" 2>/dev/null || true
  [ "$code" = 133 ] || exit "$code"
  # A process that is just ending keeps its group for a moment.
  tries=0
  until find "$container" -depth -type d -exec rmdir '{}' +; do
    tries=$((tries + 1))
    [ "$tries" -lt 100 ] || exit 1
    sleep 0.1
  done
done
