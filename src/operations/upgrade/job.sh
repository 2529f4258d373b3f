# shellcheck shell=sh disable=SC2154
# Runs the script in `job` as a unit of its own, and prints its output. A lost connection or a killed hastack must not end
# dpkg or a migration: MariaDB cannot roll back a change of a schema. `work` is the upgrade's directory.
# Manual: systemd-run(1)
idle() {
  while systemctl is-active --quiet hastack-upgrade.service; do sleep 0.5; done
}

idle
mkdir -p "$work"
rm -f "$work/job.status"
(umask 077 && printf '%s\n' "$job" >"$work/job.sh" && : >"$work/job.log")
# shellcheck disable=SC2016
systemd-run --quiet --collect --expand-environment=no --unit=hastack-upgrade --setenv=HOME=/root \
  sh -c 'sh "$0/job.sh" >"$0/job.log" 2>&1; echo $? >"$0/job.status"' "$work"
until [ -s "$work/job.status" ]; do
  idle
  sleep 0.5
  [ -s "$work/job.status" ] || systemctl is-active --quiet hastack-upgrade.service || echo 1 >"$work/job.status"
done
tail -n 200 "$work/job.log"
exit "$(cat "$work/job.status")"
