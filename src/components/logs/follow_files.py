"""Copies new lines of log files into the journal, from where they are uploaded.

Usage: follow_files.py JOURNAL_SOCKET PARENT DIRECTORY...

It follows PARENT/DIRECTORY/*.log: files that exist at its start from their end, later ones from their beginning.
An entry has the path as SYSLOG_IDENTIFIER, the names of directory and file as LOG_NAME, and OpenStack's request ids
as REQUEST_ID. The journal indexes these. Protocol: https://systemd.io/JOURNAL_NATIVE_PROTOCOL/
"""
import os
import re
import socket
import stat
import sys
import time
from collections.abc import Iterator
from typing import NamedTuple

INTERVAL = 0.5
# Of one file in one pass, so that a flood does not hold up the others.
PASS_BYTES = 1 << 20
# Well below the size of a datagram. Longer lines become several entries.
LINE_BYTES = 32 << 10
NAME = re.compile(r"[\w@.-]+\.log", re.ASCII)
# These record command lines, which can contain keys.
PRIVATE = re.compile(r"ceph-volume.*|.*\.audit\.log")
REQUEST = re.compile(rb"req-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
# A line has its own and the global one; a journal entry has a limited number of fields.
MOST_REQUESTS = 8


class Place(NamedTuple):
    inode: int
    offset: int


def log_files(directories: list[str]) -> Iterator[tuple[str, Place]]:
    """Each with its end. Services own these directories, so links are not followed."""
    for directory in directories:
        try:
            names = sorted(os.listdir(directory))
        except OSError:
            continue
        for name in names:
            if not NAME.fullmatch(name) or PRIVATE.fullmatch(name):
                continue
            path = os.path.join(directory, name)
            try:
                found = os.lstat(path)
            except OSError:
                continue
            if stat.S_ISREG(found.st_mode):
                yield path, Place(found.st_ino, found.st_size)


def new_text(path: str, place: Place) -> bytes:
    """Whole lines only, unless one fills a pass. Empty if the file was replaced in the meantime."""
    try:
        descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
        try:
            same = os.fstat(descriptor).st_ino == place.inode
            text = os.pread(descriptor, PASS_BYTES, place.offset) if same else b""
        finally:
            os.close(descriptor)
    except OSError:
        return b""
    whole = text[:text.rfind(b"\n") + 1]
    return text if not whole and len(text) == PASS_BYTES else whole


def entries(path: str, text: bytes) -> Iterator[bytes]:
    directory, name = os.path.split(path)
    names = sorted({os.path.basename(directory), re.split("[.@]", name)[0]})
    head = f"PRIORITY=6\nSYSLOG_IDENTIFIER={path}\n" + "".join(f"LOG_NAME={each}\n" for each in names)
    # A file that was truncated under its writer begins with zeros.
    for line in text.replace(b"\0", b"").split(b"\n"):
        for start in range(0, len(line), LINE_BYTES):
            part = line[start:start + LINE_BYTES]
            requests = list(dict.fromkeys(REQUEST.findall(part)))[:MOST_REQUESTS]
            yield head.encode() + b"".join(b"REQUEST_ID=%s\n" % each for each in requests) + b"MESSAGE=%s\n" % part


def follow(directories: list[str], places: dict[str, Place]) -> Iterator[bytes]:
    """One pass, which updates the places. logrotate either replaces a file or truncates it."""
    ends = dict(log_files(directories))
    for gone in places.keys() - ends.keys():
        del places[gone]
    for path, end in ends.items():
        place = places.get(path)
        if place is None or place.inode != end.inode or place.offset > end.offset:
            place = Place(end.inode, 0)
        text = new_text(path, place) if place.offset < end.offset else b""
        places[path] = Place(place.inode, place.offset + len(text))
        if text:
            yield from entries(path, text)


def main(address: str, parent: str, *names: str) -> None:
    directories = [os.path.join(parent, name) for name in names]
    places = dict(log_files(directories))
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as journal:
        while True:
            for entry in follow(directories, places):
                journal.sendto(entry, address)
            time.sleep(INTERVAL)


if __name__ == "__main__":
    main(*sys.argv[1:])
