
final=$1 build=$2
shift 2
[ -e "$final" ] && exit 0
rm -rf --one-file-system "$build"
mkdir -p "$build"
mmdebstrap "$@"
root=$build/root
rm -f "$root"/etc/ssh/ssh_host_* "$root"/etc/hostname "$root"/etc/resolv.conf
: > "$root"/etc/machine-id
: > "$root"/etc/resolv.conf
mkdir -p "$root"/etc/systemd/system/multi-user.target.wants
ln -sf /dev/null "$root"/etc/systemd/system/systemd-networkd-wait-online.service
ln -sf /usr/lib/systemd/system/systemd-networkd.service "$root"/etc/systemd/system/multi-user.target.wants/systemd-networkd.service
sync -f "$build"
mv -T "$build" "$final"
sync -f "$final"
