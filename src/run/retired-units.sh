# shellcheck shell=sh disable=SC2154 # retired-units.ts sets the variables
# Finds and stops units that hastack once started on this host. Written by hastack.
#   stamps, marks, held, tls    directories
#   wanted                units that the spec gives this host, in any state, without `.service`
#   known                 patterns of the units that hastack deploys; no other one is stopped
#   limited               not empty: the run has --limit, and changes nothing here
#   kept                  patterns of units that are never stopped here
#   certificates          lines of `NAME UNIT...`: certificates that the spec no longer gives this host, and who reads them

matches() (
  set -f
  for pattern in $2; do
    # shellcheck disable=SC2254 # a pattern
    case $1 in $pattern) exit 0 ;; esac
  done
  exit 1
)

unwanted_units() {
  for stamp in "$stamps"/*; do
    name=${stamp##*/}
    case $name in '*' | *:* | *.new) continue ;; esac
    case " $wanted " in *" ${name%.service} "*) continue ;; esac
    echo "$name"
  done
}

# Nova could neither start nor move the instances of a host whose nova-compute is stopped.
has_instances() {
  case " $(unwanted_units | xargs) " in *' nova-compute '*) ;; *) return 1 ;; esac
  domains=$(timeout 20 virsh -c qemu:///system list --all --name) || return 0
  printf '%s\n' "$domains" | grep -q .
}

may_stop() { matches "${1%.service}" "$known" && ! matches "${1%.service}" "$kept"; }

retired_units() {
  for name in $(unwanted_units); do ! may_stop "$name" || echo "$name"; done
}

# Whether hastack has stopped these for good: one is held, and none has a stamp or runs.
are_retired() {
  is_held=false
  for unit; do
    [ ! -e "$stamps/$unit" ] && [ ! -e "$stamps/${unit%.service}" ] || return 1
    [ ! -e "$held/$unit" ] || is_held=true
  done
  $is_held && ! systemctl --quiet is-active -- "$@" </dev/null
}

# Of units that are back. If a mark stayed, apply would start its quorum after a power cut, which is for `recover` to decide.
stale_marks() {
  for mark in "$marks"/retired-*; do
    name=${mark##*/retired-}
    case " $wanted " in *" ${name%.service} "*) echo "$name" ;; esac
  done
}

# Nobody renews them, and one that has expired fails the health check.
unused_certificates() {
  printf '%s\n' "$certificates" | while read -r name readers; do
    [ -e "$tls/$name.crt" ] || continue
    # shellcheck disable=SC2086 # a list
    ! are_retired $readers || echo "$name"
  done
}

# The stamps go last: until then a second run finds the units again.
stop_units() {
  export SYSTEMCTL_SKIP_SYSV=1
  triggers='' services=''
  mkdir -p "$marks"
  for name; do
    case $name in *.service | *.timer | *.socket | *.target) full=$name ;; *) full=$name.service ;; esac
    [ "$(systemctl show -P LoadState -- "$full")" != not-found ] || continue
    : >"$marks/retired-$name"
    hold_unit "$full"
    case $(systemctl is-enabled -- "$full") in enabled*) systemctl --quiet --no-reload disable -- "$full" ;; esac
    case $full in *.timer) triggers="$triggers $full" ;; *) services="$services $full" ;; esac
  done
  systemctl daemon-reload
  # shellcheck disable=SC2086 # lists
  for units in "$triggers" "$services"; do
    [ -n "$units" ] || continue
    systemctl stop -- $units
    systemctl reset-failed -- $units 2>/dev/null || :
  done
  for name; do rm -f -- "$stamps/$name"; done
}

retired_plan() {
  if has_instances; then
    echo 'pending nova-compute has left this host in the spec, but libvirt still has instances or does not answer: nothing is stopped here'
    return
  fi
  units=$(retired_units | xargs)
  if [ -n "$limited" ]; then
    [ -z "$units" ] || echo "pending no longer in the spec, but only an apply without --limit stops them: $units"
    return
  fi
  unused=$(unused_certificates | xargs)
  back=$(stale_marks | xargs)
  if [ -n "$units" ]; then
    echo "change no longer in the spec: stops $units; their data stays"
  elif [ -n "$unused" ]; then
    echo "change deletes unused certificates: $unused"
  elif [ -n "$back" ]; then
    echo "change notes that these are in the spec again: $back"
  fi
  for name in $(unwanted_units); do
    # shellcheck disable=SC2086 # one word
    if ! may_stop "$name" && systemctl --quiet is-active -- $name; then echo "$name"; fi
  done | xargs -r printf ' %s' | sed 's/^ \(.*\)/pending no longer in the spec, but left running, since data or a quorum may depend on it: \1\n/'
}

retired_apply() {
  [ -z "$limited" ] || return 0
  ! has_instances || return 0
  for name in $(stale_marks); do rm -f -- "$marks/retired-$name"; done
  # shellcheck disable=SC2046 # a list
  set -- $(retired_units)
  [ $# = 0 ] || stop_units "$@"
  for name in $(unused_certificates); do rm -f -- "$tls/$name.key" "$tls/$name.pem" "$tls/$name.crt"; done
}
