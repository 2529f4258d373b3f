# shellcheck shell=sh
# Makes a machine of the lab boot like Debian's cloud image on Proxmox VE: cloud-init, netplan, networkd, DHCP,
# and user data that sets `manage_etc_hosts`. Parameter: the URL of the package cache.
export DEBIAN_FRONTEND=noninteractive
apt-get -qq -o "Acquire::http::Proxy=$1" update
apt-get -qq -o "Acquire::http::Proxy=$1" install --no-install-recommends cloud-init netplan.io systemd-resolved ifupdown-
rm /etc/network/interfaces
systemctl enable systemd-networkd.service
seed=/var/lib/cloud/seed/nocloud
mkdir -p $seed
echo 'instance-id: first' >$seed/meta-data
printf '%s\n' '#cloud-config' "hostname: $(hostname)" "fqdn: $(hostname).test.example" 'manage_etc_hosts: true' \
  'users: []' 'disable_root: false' 'ssh_deletekeys: false' 'ssh_genkeytypes: [ed25519]' >$seed/user-data
echo '{ version: 2, ethernets: { eno1: { dhcp4: true } } }' >$seed/network-config
sync
