# shellcheck shell=sh disable=SC2154,SC2086
# The packages of an upgrade on one host. Follows packages-functions.sh; `work` is the upgrade's directory.
# apt has its own sources, lists and cache there, so a download changes nothing on the host, and the installation gets
# exactly the versions that were downloaded.
# Manuals: apt.conf(5), apt_preferences(5), /usr/share/doc/init-system-helpers/README.policy-rc.d.gz
apt="$apt --no-install-recommends -o Dpkg::Options::=--force-confold -o Dpkg::Options::=--force-confdef"

# Parameter: a directory.
use_private_apt() {
  private="-o Dir::Etc::SourceParts=$1/sources -o Dir::Etc::PreferencesParts=$1/pins -o Dir::State::Lists=$1/lists -o Dir::Cache=$1/cache"
  apt="$apt $private"
}

copy_host_apt() {
  mkdir -p "$1/lists/partial" "$1/cache/archives/partial"
  rm -rf "$1/sources" "$1/pins"
  cp -rL /etc/apt/sources.list.d "$1/sources"
  cp -rL /etc/apt/preferences.d "$1/pins"
}

# Parameters: the archive's sources and pins, then OpenStack's packages on this host. Keeps apt's simulation as `plan`.
download() {
  rm -f "$work/plan" "$work/stage"
  copy_host_apt "$work"
  printf %s "$1" >"$work/sources/hastack-openstack.sources"
  printf %s "$2" >"$work/pins/hastack-openstack"
  shift 2
  use_private_apt "$work"
  update_lists
  # With all Python libraries, since a release is tested only with those of its day; and uWSGI, which embeds Python.
  libraries=$(apt $private -o Apt::Cmd::Disable-Script-Warning=1 list '?upgradable ?name(^python3-)' '?upgradable ?name(^uwsgi)')
  targets="$* $(printf '%s\n' "$libraries" | sed -n 's|/.*||p')"
  echo "$targets" >"$work/targets"
  patiently $apt --download-only --only-upgrade install $targets || fail
  patiently $apt --simulate --only-upgrade install $targets || fail
  printf '%s\n' "$out" | grep -E '^(Inst|Remv) ' >"$work/plan" || :
}

# No maintainer script may start or restart anything: the rest of the host keeps running.
forbid_restarts() {
  policy=/usr/sbin/policy-rc.d
  if [ ! -e $policy ] || grep -q hastack $policy; then
    printf '#!/bin/sh\n# hastack upgrade\nexit 101\n' >$policy
    chmod 755 $policy
    trap 'rm -f $policy' EXIT
  fi
}

# After a power cut. What dpkg cannot configure yet is left to apt.
finish_installation() {
  dpkg --force-confold --force-confdef --configure -a </dev/null || :
  patiently $apt --fix-broken install || fail
}

install_downloads() {
  # First, so that `apply` notices this host whichever release its spec has.
  cp "$work/pins/hastack-openstack" /etc/apt/preferences.d/
  cp "$work/sources/hastack-openstack.sources" /etc/apt/sources.list.d/
  use_private_apt "$work"
  targets=$(cat "$work/targets")
  forbid_restarts
  finish_installation
  patiently $apt --only-upgrade install $targets || fail
  systemctl daemon-reload
}

# Debian's current version of every package that the upgrade has replaced. Parameter: --download-only, or nothing.
go_back() {
  forbid_restarts
  (use_private_apt "$work" && finish_installation)
  targets=$(awk '$1 == "Remv" || $3 ~ /^\[/ { print $2 }' "$work/plan" | xargs)
  copy_host_apt "$work/back"
  rm -f "$work/back/sources/hastack-openstack.sources"
  printf 'Package: %s\nPin: release n=trixie*\nPin-Priority: 1001\n' "$targets" >"$work/back/pins/hastack-openstack"
  use_private_apt "$work/back"
  apt="$apt --allow-downgrades"
  if [ $# -gt 0 ]; then
    update_lists
    patiently $apt "$1" install $targets || fail
  else
    patiently $apt install $targets || fail
    systemctl daemon-reload
    rm -f /etc/apt/sources.list.d/hastack-openstack.sources /etc/apt/preferences.d/hastack-openstack
  fi
}
