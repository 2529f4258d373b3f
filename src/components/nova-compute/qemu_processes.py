"""Prints `UUID PID` for each QEMU process of this host, whoever started it. Read-only.

Leaves out both ends of a live migration. It reads libvirt's status files, since libvirtd itself may hang.
"""
import re
import sys
from collections.abc import Iterator
from pathlib import Path

QEMU = re.compile(rb"qemu-system|qemu-kvm|kvm\n")
UUID = re.compile(rb"\0--?uuid\0([0-9a-fA-F-]{36})\0")
# Not `-incoming`: that stays in the arguments after the guest has arrived.
MIGRATING = re.compile(
    rb"<job [^>]*async='migration (in|out)'|<domstatus state='paused' reason='(starting up|migration|post-copy)"
)
PID = re.compile(rb"<domstatus [^>]*pid='(\d+)'")


def read(path: Path) -> bytes:
    """Empty if the process has exited."""
    try:
        return path.read_bytes()
    except (FileNotFoundError, ProcessLookupError):
        return b""


def processes(root: Path) -> Iterator[tuple[str, int]]:
    for process in root.glob("proc/[0-9]*"):
        if QEMU.match(read(process / "comm")) and (uuid := UUID.search(read(process / "cmdline"))):
            yield uuid[1].decode().lower(), int(process.name)


def migrating(root: Path) -> Iterator[int]:
    for path in root.glob("run/libvirt/qemu/*.xml"):
        status = read(path)
        if MIGRATING.search(status) and (pid := PID.search(status)):
            yield int(pid[1])


def main(root: str = "/") -> None:
    found = sorted(processes(Path(root)))
    skipped = set(migrating(Path(root)))
    for uuid, pid in found:
        if pid not in skipped:
            print(uuid, pid)


if __name__ == "__main__":
    main(*sys.argv[1:])
