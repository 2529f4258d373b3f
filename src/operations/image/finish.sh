# shellcheck shell=sh disable=SC1091,SC2154
# Runs in the installed system at the end of the installation: SSH access, and the host key's fingerprint on the console.
# Manuals: sshd_config(5), agetty(8)
set -e
. /tmp/hastack/settings

if [ "$user" != root ]; then
  # Debian already has a group `operator`.
  if getent group "$user" >/dev/null; then group=--gid=$user; else group=--user-group; fi
  useradd --create-home --shell /bin/bash --password '*' "$group" "$user"
  (umask 337 && echo "$user ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/hastack)
fi
home=$(getent passwd "$user" | cut -d: -f6)
install -d -m 0700 -o "$user" "$home/.ssh"
printf '%s\n' "$key" >"$home/.ssh/authorized_keys"
chown "$user" "$home/.ssh/authorized_keys"
printf 'Port %s\nPasswordAuthentication no\n' "$port" >/etc/ssh/sshd_config.d/10-hastack-image.conf

# The installer's proxy setting would override the one that `hastack apply` writes.
rm -f /etc/apt/apt.conf

# Without a name server, the installer guesses that the gateway is one.
[ -n "$dns" ] || : >/etc/resolv.conf

mkdir -p /etc/issue.d
printf 'SSH host key: %s\n\n' "$(ssh-keygen -l -f /etc/ssh/ssh_host_ed25519_key.pub | cut -d' ' -f2)" >/etc/issue.d/host-key.issue

# Last: the same ISO refuses a disk with this label, so an ISO made with --erase repeats only an installation that failed.
e2label "$(findmnt --noheadings --output SOURCE /)" "$label"
