
final=$1 build=$2 base=$3 options=$4 driver=$5 helper=$6
[ -e "$final" ] && exit 0
if [ ! -e "$build"/linux ]; then
  rm -rf --one-file-system "$build"/upper "$build"/work
  mkdir -p "$build"/upper "$build"/work "$build"/root "$build"/tree "$build"/archives/partial
  root=$build/root
  mount -t overlay hastack-kernel -o "lowerdir=$base,upperdir=$build/upper,workdir=$build/work,volatile" "$root"
  mount -t proc proc "$root"/proc
  mount --rbind /dev "$root"/dev
  mount -t tmpfs tmpfs "$root"/run
  mount -t tmpfs -o mode=1777 tmpfs "$root"/tmp
  mount --bind /etc/resolv.conf "$root"/etc/resolv.conf
  mount --bind "$build"/archives "$root"/var/cache/apt/archives
  mkdir "$root"/build
  mount --bind "$build"/tree "$root"/build
  export DEBIAN_FRONTEND=noninteractive PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
  sed -n 's/ trixie main/ trixie-backports main/p' "$root"/etc/apt/sources.list > "$root"/etc/apt/sources.list.d/backports.list
  chroot "$root" apt-get update
  source=$(chroot "$root" apt-cache depends linux-source/trixie-backports | sed -n 's/^ *Depends: //p')
  set -- -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io -o APT::Keep-Downloaded-Packages=true
  chroot "$root" apt-get install "$@" -t trixie-backports "$source"
  chroot "$root" apt-get install "$@" bc bison flex gcc kmod libc6-dev libelf-dev make xz-utils
  version=$(chroot "$root" dpkg-query -W -f '${Version}' "$source")
  if [ "$version" != "$(cat "$build"/version 2>/dev/null || true)" ]; then
    rm -rf "$build"/tree/* "$build"/version
    tar -xf "$root/usr/src/$source.tar.xz" -C "$build"/tree --strip-components=1
    printf '%s' "$driver" >> "$build"/tree/arch/um/drivers/vector_kern.c
    printf '%s' "$helper" >> "$build"/tree/arch/um/drivers/vector_user.c
    printf '%s' "$version" > "$build"/version
  fi
  printf '%s' "$options" > "$build"/tree/.options
  chroot "$root" make -C /build ARCH=um KCONFIG_ALLCONFIG=.options allnoconfig
  while read -r option; do grep -qxF -- "$option" "$build"/tree/.config || echo "not in this kernel: $option"; done < "$build"/tree/.options
  chroot "$root" make -C /build ARCH=um -j "$(nproc)" linux
  # All is built in, but programs ask modprobe for it: it looks in these lists.
  release=$(cat "$build"/tree/include/config/kernel.release)
  modules=$build/modules/lib/modules/$release
  mkdir -p "$modules"
  cp "$build"/tree/modules.builtin "$build"/tree/modules.builtin.modinfo "$modules"
  : > "$modules"/modules.order
  mkdir "$root"/tmp/modules
  mount --bind "$build"/modules "$root"/tmp/modules
  chroot "$root" depmod -b /tmp/modules "$release"
  umount -R "$root"
  cp "$build"/tree/linux "$build"/linux.new
  sync -f "$build"
  mv "$build"/linux.new "$build"/linux
fi
rm -rf "$build"/upper "$build"/work "$build"/root "$build"/tree "$build"/archives
mv -T "$build" "$final"
sync -f "$final"
