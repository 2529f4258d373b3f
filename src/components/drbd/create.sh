deadline=$(($(date +%s) + @CONNECT_SECONDS@))
until case "$(drbdadm cstate @MIRROR@)" in Connected | *Sync* | WFBitMap*) true ;; *) false ;; esac; do
  [ "$(date +%s)" -lt "$deadline" ] || { echo "the other server does not answer to DRBD: $(drbdadm cstate @MIRROR@)" >&2; exit 1; }
  sleep 1
done
case "$(drbdadm dstate @MIRROR@)" in
Inconsistent/Inconsistent) drbdadm new-current-uuid --clear-bitmap @MIRROR@/0 ;;
esac
drbdadm primary @MIRROR@
trap 'drbdadm secondary @MIRROR@' EXIT
# It only lists, and fails when it cannot read.
found=$(wipefs --no-act @MIRROR_DEVICE@)
if [ -z "$found" ]; then
  if [ "$(drbdadm cstate @MIRROR@)" = Connected ]; then
    timeout @ZEROED_WITHIN@ blkdiscard --zeroout --step 1G @MIRROR_DEVICE@ || drbdadm invalidate-remote @MIRROR@
  fi
  mkfs.ext4 -q -O project,quota -E nodiscard,quotatype=prjquota @MIRROR_DEVICE@
fi
sync
touch @FILLED@
