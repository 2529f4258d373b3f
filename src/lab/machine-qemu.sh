# shellcheck shell=sh
# Becomes QEMU, with KVM if a kernel really boots under it: a nested /dev/kvm may open and then fail.
# Runs in the emulator's root, with the machine's directory at /run. Parameters: those of QEMU.
# Manual: qemu-system(1)
kernel_boots_with_kvm() {
  [ -c /dev/kvm ] && timeout -s KILL 10 qemu-system-x86_64 -accel kvm -cpu host -m 256 -nodefaults -display none \
    -serial stdio -no-reboot -kernel /run/vmlinuz -append 'console=ttyS0 panic=-1' </dev/null 2>&1 | grep -q 'Unable to mount root'
}

if [ ! -s /run/accelerator ]; then
  if kernel_boots_with_kvm; then echo kvm; else echo emulation; fi >/run/accelerator
fi
if [ "$(cat /run/accelerator)" = kvm ]; then
  exec qemu-system-x86_64 -accel kvm -cpu host "$@"
fi
# `max` emulates AMD-V, so the machine has a working /dev/kvm. Five-level paging only costs time.
# With a thread per CPU, QEMU 10.0 can lose the second CPU's timer interrupts, and the kernel stalls.
exec qemu-system-x86_64 -accel tcg,thread=single,tb-size=768 -cpu max,la57=off "$@"
