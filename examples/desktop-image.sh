#!/bin/sh
# User data that turns a Debian 13 cloud instance into an Xfce desktop and powers it off, ready for a snapshot.
# The desktop logs in by itself as `student`: the portal has already checked who may see the screen.
# See docs/guide/desktops.md.
set -eu
export DEBIAN_FRONTEND=noninteractive

apt-get update
# The cloud kernel has no drivers for the screen or the tablet. Add your course's programs to this list.
apt-get install --yes --no-install-recommends linux-image-amd64 \
  xserver-xorg-core xserver-xorg-input-libinput lightdm lightdm-gtk-greeter dbus-user-session \
  xfce4 xfce4-terminal mousepad desktop-base adwaita-icon-theme librsvg2-common fonts-dejavu-core \
  spice-vdagent qemu-guest-agent sudo
apt-get purge --yes 'linux-image-*cloud-amd64'
apt-get clean

id student >/dev/null 2>&1 || useradd --create-home --shell /bin/bash student
echo 'student ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/student
chmod 440 /etc/sudoers.d/student

mkdir -p /etc/lightdm/lightdm.conf.d
cat >/etc/lightdm/lightdm.conf.d/50-autologin.conf <<'END'
[Seat:*]
autologin-user=student
autologin-session=xfce
# No screen blanking: a black screen looks like a broken desktop.
xserver-command=X -s 0 -dpms
# `student` has no password, so logging out starts a new session.
session-cleanup-script=systemctl --no-block try-restart lightdm
END
systemctl set-default graphical.target

# Each instance of the snapshot gets its own.
: >/etc/machine-id
systemctl --no-block poweroff
