export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 LC_ALL=C.UTF-8
apt="apt-get -q -y -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=@LOCK_SECONDS@ -o APT::Update::Error-Mode=any"
updated=no

@PATIENTLY@

known_unit() {
  for d in /etc/systemd/system /run/systemd/system /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system; do
    if [ -e "$d/$1" ] || [ -L "$d/$1" ]; then return 0; fi
  done
  [ -e "/etc/init.d/${1%.service}" ]
}

say() { printf '%s: %s\n' "$1" "$why" >&2; }

# The last line on stderr is the reason in one sentence.
fail() {
  printf '%s\n' "$out" | tail -n 25 >&2
  why=$(printf '%s\n' "$out" | grep -m1 -E '^(E:|Err:|dpkg: error)' || printf '%s\n' "$out" | tail -n 1)
  case "$out" in
  *'No space left on device'* | *"don't have enough free space"*)
    say "no space left for packages ($(df -hP /var/cache/apt | awk 'NR == 2 { print $4 " free on " $6 }'))" ;;
  *'is not valid yet'*) say "the clock of this host is behind the package source" ;;
  *NO_PUBKEY* | *'is not signed'* | *'Missing key'*) say "the package source is not signed by a known key" ;;
  *'Unable to locate package'* | *'has no installation candidate'*) say "no package source has it" ;;
  *'Could not resolve'* | *'Temporary failure resolving'* | *'Could not connect'* | *'Unable to connect'* | *'Unable to fetch'* | *'Failed to fetch'*)
    say "the package source cannot be reached" ;;
  *'held broken packages'* | *'unmet dependencies'* | *'Unable to satisfy dependencies'*)
    say "packages do not fit together (a package on hold, a foreign source?)" ;;
  *'ould not get lock'* | *'lock was locked'* | *'lock is held'*) say "another apt or dpkg is running on this host" ;;
  *) say "apt failed" ;;
  esac
  exit 100
}

finish_interrupted() {
  updates=$(ls -A /var/lib/dpkg/updates)
  if [ -z "$updates" ] && [ -z "$(dpkg --audit </dev/null)" ]; then return 0; fi
  patiently dpkg --force-confold --force-confdef --configure -a || fail
}

lists_are_fresh() {
  set -- /var/lib/apt/lists/*_Packages*
  [ -e "$1" ] || return 1
  [ -n "$(find /var/lib/apt/lists/partial -maxdepth 0 -mmin -1440 2>/dev/null)" ] || return 1
  [ -z "$(find /etc/apt/sources.list /etc/apt/sources.list.d /etc/apt/keyrings -newer /var/lib/apt/lists/partial 2>/dev/null)" ]
}

# apt-cacher-ng answers 503 when many hosts ask for one file in the same second, and apt's own retries are in step.
update_again() {
  case "$out" in *' 503 '*) sleep "$(shuf -i 1-5 -n 1)" ;; *) return 1 ;; esac
  patiently $apt update
}

update_lists() {
  updated=yes
  patiently $apt update || update_again || update_again || fail
}

install() {
  if patiently $apt --no-install-recommends -o Dpkg::Options::=--force-confold -o Dpkg::Options::=--force-confdef install -- "$@"; then return 0; fi
  # Old lists name packages that the source has replaced, or do not know new ones.
  case "$updated/$out" in
  no/*'Unable to locate package'* | no/*'has no installation candidate'* | no/*'Unable to fetch'* | no/*'Failed to fetch'*) update_lists; install "$@" ;;
  *) fail ;;
  esac
}
