"""Runs systemd-nspawn with a simulated /dev/watchdog: watchdog.py NSPAWN [ARGUMENT...]

A container has no devices of its own, and this machine's watchdog would reset the machine. So the device is a
pseudoterminal, and seccomp passes the ioctl that sets the timeout to this program. That ioctl or a write starts the
timer again, and "V" stops it. When it expires, the container is killed and its launcher boots it again.
Manuals: Linux, Documentation/watchdog/watchdog-api.rst; seccomp_unotify(2)
"""
import os
import select
import subprocess
import sys

import seccomp

WDIOC_SETTIMEOUT = 0xC0045706
# As softdog's.
DEFAULT_SECONDS = 60
# nspawn's exit status for a reboot.
REBOOT = 133


def main(nspawn: str, *arguments: str) -> int:
    written, device = os.openpty()
    ioctls = intercept_ioctls()
    container = subprocess.Popen([nspawn, f"--bind={os.ttyname(device)}:/dev/watchdog", *arguments])
    ended = os.pidfd_open(container.pid)
    timeout = DEFAULT_SECONDS
    is_armed = False
    while ready := select.select([ended, written, ioctls.get_notify_fd()], [], [], timeout if is_armed else None)[0]:
        if ended in ready:
            return container.wait()
        if written in ready:
            is_armed = not os.read(written, 4096).endswith(b"V")
        else:
            timeout, is_armed = requested_timeout(ioctls) or timeout, True
    print(f"watchdog: not fed for {timeout} s, resetting", flush=True)
    # nspawn's child is the container's init, whose end kills all its processes.
    subprocess.run(["pkill", "--signal", "KILL", "--parent", str(container.pid)], check=False)
    container.wait()
    return REBOOT


def intercept_ioctls() -> seccomp.SyscallFilter:
    """Of this process and its descendants."""
    ioctls = seccomp.SyscallFilter(seccomp.ALLOW)
    # sudo and 32-bit programs must still work in the container.
    ioctls.set_attr(seccomp.Attr.CTL_NNP, 0)
    ioctls.set_attr(seccomp.Attr.ACT_BADARCH, seccomp.ALLOW)
    ioctls.add_rule(seccomp.NOTIFY, "ioctl", seccomp.Arg(1, seccomp.MASKED_EQ, 0xFFFFFFFF, WDIOC_SETTIMEOUT))
    ioctls.load()
    return ioctls


def requested_timeout(ioctls: seccomp.SyscallFilter) -> int | None:
    """None: the caller has been killed meanwhile."""
    try:
        call = ioctls.receive_notify()
        with open(f"/proc/{call.pid}/mem", "rb") as memory:
            seconds = os.pread(memory.fileno(), 4, call.syscall_args[2])
        ioctls.respond_notify(seccomp.NotificationResponse(call, 0, 0, 0))
    except (OSError, RuntimeError):
        return None
    return int.from_bytes(seconds, sys.byteorder)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
