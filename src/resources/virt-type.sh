answer=
[ "$configured" != kvm ] || answer='kvm it is configured'
@READ_RESULT@
if [ -z "$answer" ]; then
  qemu=$(command -v qemu-system-x86_64 || :)
  if [ ! -c /dev/kvm ]; then answer='qemu the host has no /dev/kvm'
  elif [ -z "$qemu" ]; then answer='open decided when QEMU is installed'
  else
    image=$(mktemp)
    { printf '@BOOT_CODE@'; head -c @PADDING@ /dev/zero; printf '\125\252'; head -c 1536 /dev/zero; } >"$image"
    rc=0
    timeout -k 2 @PROBE_SECONDS@ "$qemu" -M pc,accel=kvm -m 16 -nodefaults -display none -no-reboot \
      -device isa-debug-exit,iobase=0x501,iosize=1 -drive "file=$image,format=raw,if=ide" </dev/null >/dev/null 2>&1 || rc=$?
    rm -f "$image"
    case "$rc" in
    @GOOD_EXIT@) answer='kvm a guest runs under KVM' ;;
    124 | 137) answer='qemu a guest under KVM does not come up within @PROBE_SECONDS@ s' ;;
    *) answer="qemu a guest under KVM fails (exit status $rc)" ;;
    esac
  fi
  case "$configured:$answer" in qemu:qemu*) mkdir -p @RESULT_DIRECTORY@; printf '%s\n' "$answer" >@RESULT@ ;; esac
fi
