
view=$merged.lxcfs
if command -v lxcfs >/dev/null && [ -c /dev/fuse ]; then
  mkdir -p "$view"
  setpriv --pdeathsig KILL lxcfs -f -p "$view.pid" "$view" >"$view.log" 2>&1 &
  for _ in $(seq 100); do [ ! -e "$view/proc/meminfo" ] && kill -0 $! 2>/dev/null || break; sleep 0.1; done
fi
if grep -qs MemTotal "$view/proc/meminfo"; then
  nspawn=$1
  shift
  set -- "$nspawn" "--bind=$(printf %s "$view" | sed 's/:/\\:/g')/proc/meminfo:/run/meminfo" --bind=/run/meminfo:/proc/meminfo "$@"
else
  echo "LXCFS is not available: this twin sees the memory of the whole machine"
fi
