"""Keeps tenants' images from filling a file system, which Galera, RabbitMQ and a Ceph monitor may share.

A stream is checked chunk by chunk. A program that cannot be stopped halfway claims its space first. A claim is the
name of an abstract Unix socket, so all services see it and it ends with its process.
Written by hastack; local changes are overwritten.
"""
import contextlib
import errno
import functools
import json
import os
import re
import shutil
import socket
import time
from collections.abc import Iterator
from typing import Any

# Share of the file system. hastack's alert fires below it, and a Ceph monitor stops at half of it.
RESERVE = 0.1
CLAIM = "hastack-claim"


class NoSpace(OSError):
    def __init__(self) -> None:
        super().__init__(errno.ENOSPC, "The controller has too little free disk space for this image")


def require(directory: str, size: int) -> None:
    """Cheap enough for each chunk: it reads the claims once a second."""
    if usable(directory) - claimed_at(os.stat(directory).st_dev, int(time.monotonic())) < size:
        raise NoSpace()


@contextlib.contextmanager
def claim(directory: str, size: int) -> Iterator[None]:
    device = os.stat(directory).st_dev
    # While it is bound, even a claim that cannot fit would abort other tenants' streams.
    if usable(directory) - claimed(device) < size:
        raise NoSpace()
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as holder:
        # Before the check, so that of two simultaneous claims at least one sees the other.
        holder.bind(f"\0{CLAIM}/{device}/{size}/{os.urandom(8).hex()}")
        if usable(directory) < claimed(device):
            raise NoSpace()
        yield


def converted_size(execute: Any, source: str, source_format: str | None, sparse: bool = True) -> int:
    """Measured as qcow2, because for raw output qemu-img counts the holes too. `execute` returns stdout and stderr."""
    known = ["-f", source_format] if source_format else []
    output, _ = execute("qemu-img", "measure", "--output=json", "-O", "qcow2", *known, source)
    return int(json.loads(output)["required" if sparse else "fully-allocated"])


def usable(directory: str) -> float:
    usage = shutil.disk_usage(directory)
    return usage.free - usage.total * RESERVE


def claimed(device: int) -> int:
    with open("/proc/net/unix", errors="replace") as sockets:
        return sum(map(int, re.findall(rf"@{CLAIM}/{device}/(\d+)/", sockets.read())))


@functools.lru_cache(maxsize=4)
def claimed_at(device: int, _second: int) -> int:
    return claimed(device)
