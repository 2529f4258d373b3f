@BEGIN@
boot=$1 merged=$2 lower=$3 kernel=$4 memory_mib=$5 disk=$6 spare=$7 image=$8
shift 8
case $lower in
  *:*) mount -t overlay hastack-twin -o "lowerdir=$lower" "$merged" ;;
  *) mount --bind "$lower" "$merged"; mount -o remount,bind,ro "$merged" ;;
esac
# The twin's memory is a file here.
mount -t tmpfs -o "size=$((memory_mib + 64))m,mode=0755" hastack-twin "$merged/dev"
mkdir "$merged/dev/net"
for device in null random urandom net/tun; do
  : > "$merged/dev/$device"
  mount --bind "/dev/$device" "$merged/dev/$device"
done
mount --bind "$boot" "$merged/run"
mount --bind "$kernel" "$merged/run/kernel"
mount --bind "$disk" "$merged/run/disk"
mount --bind "$spare" "$merged/run/spare"
mount --bind -o ro "$image" "$merged/run/image"
@RUN@