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
  exec qemu-system-x86_64 -accel kvm -cpu host -smp 2 "$@"
fi
# `max` emulates AMD-V, so the machine has a working /dev/kvm. The features that are turned off only cost time here:
# with `erms`, the kernel copies memory a byte at a time.
slow=la57=off,erms=off,fsrm=off,fsrs=off,fzrm=off,fsrc=off,avx=off,avx2=off,smap=off
# One CPU. With a thread for each of two, QEMU 10.0 can lose timer interrupts, and the kernel stalls.
# With one thread for both, each wake-up waits for the other CPU's time slice, and a guest on Ceph hardly boots.
exec qemu-system-x86_64 -accel tcg,thread=single,tb-size=768 -cpu "max,$slow" -smp 1 "$@"
