
final=$1 build=$2 base=$3 archives=$4
shift 4
[ -e "$final" ] && exit 0
rm -rf --one-file-system "$build"
mkdir -p "$build"/upper "$build"/work "$build"/root "$archives"/partial
root=$build/root
mount -t overlay hastack-golden -o "lowerdir=$base,upperdir=$build/upper,workdir=$build/work,volatile" "$root"
mount -t proc proc "$root"/proc
mount --rbind /dev "$root"/dev
mount -t tmpfs tmpfs "$root"/run
# A host that has booted has it, and /var/lock leads there: without it dpkg refuses packages with that directory.
mkdir "$root"/run/lock
mount -t tmpfs tmpfs "$root"/tmp
mount --bind /etc/resolv.conf "$root"/etc/resolv.conf
mount --bind "$archives" "$root"/var/cache/apt/archives
printf '#!/bin/sh\nexit 101\n' > "$root"/usr/sbin/policy-rc.d
chmod 755 "$root"/usr/sbin/policy-rc.d
export DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin:/sbin:/bin
chroot "$root" apt-get update
chroot "$root" apt-get install -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io -o APT::Keep-Downloaded-Packages=true -- "$@"
rm -f "$root"/usr/sbin/policy-rc.d
# A golden image is a host on which nothing was configured yet: its services wait for the deployment.
units=$(cd "$build"/upper && find etc/systemd/system -type l '(' -name '*.service' -o -name '*.socket' ')' -path '*.wants/*' -printf '%f\n' 2>/dev/null || true)
scripts=$(cd "$build"/upper && find etc/rc2.d -type l -name 'S*' -printf '%f\n' 2>/dev/null | sed 's/^S[0-9]*//' || true)
for unit in $units $scripts; do chroot "$root" systemctl disable "$unit" || true; done
rm -rf "$root"/var/log/apt/* "$root"/var/lib/rabbitmq/.erlang.cookie
umount -R "$root"/dev "$root"/proc "$root"/run "$root"/tmp "$root"/etc/resolv.conf "$root"/var/cache/apt/archives
umount "$root"
rm -rf "$build"/work "$build"/root
sync -f "$build"
mv -T "$build" "$final"
sync -f "$final"
