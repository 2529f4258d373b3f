"""Writes a guest's files below an empty directory. The tar stream is untrusted: a disk can subvert the appliance.

Every entry is created exclusively, in a directory that this run has made, so no path leads through a link.
tarfile's own filters are not used: they have had several escapes, and Debian 12's Python lacks them.
"""
import errno
import os
import posixpath
import re
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO

from disk_copies import clear, held, require_space
from disks import PIECE, ZEROS
from settings import Failure, Json

# What the destination's file system cannot hold: a name that is too long, that differs only in case, or a link.
UNFIT = (errno.ENAMETOOLONG, errno.EEXIST, errno.EILSEQ, errno.EINVAL, errno.EPERM, errno.EMLINK, errno.EOPNOTSUPP)


class Tree:
    """Paths are the guest's, and absolute."""

    def __init__(self, root: Path) -> None:
        self.root = str(root)
        self.directories = {"/"}
        self.files: set[str] = set()
        self.times: dict[str, float] = {}
        self.bytes = 0
        self.left_out: list[Json] = []
        self.errors: list[str] = []

    def parents(self, path: str) -> None:
        for parent in map(str, reversed(Path(path).parents)):
            self.directory(parent, 0o755)

    def unpack(self, top: str, stream: IO[bytes]) -> None:
        with tarfile.open(fileobj=stream, mode="r|", encoding="utf-8") as archive:
            while member := archive.next():
                path = below(top, member.name)
                try:
                    self.member(path, member, archive, top)
                except OSError as error:
                    if error.errno not in UNFIT:
                        raise
                    self.errors.append(f"{shown(path)}: {error.strerror}")
        # Closing the pipe before its padding would fail the transfer.
        stream.read(PIECE)

    def member(self, path: str, member: tarfile.TarInfo, archive: tarfile.TarFile, top: str) -> None:
        if posixpath.dirname(path) not in self.directories:
            self.errors.append(f"{shown(path)}: its directory was not extracted")
        elif member.isdir():
            self.directory(path, member.mode)
            self.times[path] = member.mtime
        elif member.isreg():
            content = archive.extractfile(member)
            assert content is not None
            self.file(path, member.mode, member.mtime, content)
        elif member.issym():
            os.symlink(confined(path, member.linkname), self.root + path)
        elif not member.islnk():
            self.left_out.append({"path": shown(path), "reason": "a device or a named pipe"})
        elif (first := below(top, member.linkname)) in self.files:
            os.link(self.root + first, self.root + path)
            self.files.add(path)
        else:
            self.left_out.append({"path": shown(path), "reason": "a hard link to something other than a file"})

    def directory(self, path: str, mode: int) -> None:
        if path not in self.directories:
            os.mkdir(self.root + path, mode & 0o755 | 0o700)
            self.directories.add(path)

    def file(self, path: str, mode: int, modified: float, content: IO[bytes]) -> None:
        with open(os.open(self.root + path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode & 0o755 | 0o400), "wb") as file:
            require_space(Path(self.root), 0, "--to")
            while data := content.read(PIECE):
                if data == ZEROS:
                    file.seek(PIECE, os.SEEK_CUR)
                else:
                    require_space(Path(self.root), 0, "--to")
                    file.write(data)
            self.bytes += file.truncate()
        self.files.add(path)
        self.times[path] = modified

    def finish(self) -> Json:
        for path, modified in self.times.items():
            with suppress(OverflowError, ValueError):
                os.utime(self.root + path, (modified, modified))
        return {"files": len(self.files), "bytes": self.bytes, "leftOut": self.left_out, "errors": self.errors}


@contextmanager
def new_tree(destination: Path) -> Iterator[Tree]:
    """The destination appears when it is complete. The next run removes what a killed one has left beside it."""
    if os.path.lexists(destination):
        raise Failure(f"{destination} exists; --to names a new directory, so that nothing is overwritten")
    draft = destination.with_name(f"{destination.name}.hastack-partial")
    with held(draft):
        clear(draft, but=[])
        try:
            require_space(draft, 0, "--to")
            yield Tree(draft)
            # Fails if anything but an empty directory has appeared there.
            draft.rename(destination)
        except BaseException:
            clear(draft, but=[])
            raise


def below(top: str, name: str) -> str:
    parts = [part for part in name.split("/") if part != "."]
    if "" in parts or ".." in parts or "\0" in name:
        raise Failure(f"the guest's file system is damaged: it has the name {shown(name)}")
    return posixpath.join(top, *parts)


def confined(path: str, target: str) -> str:
    """The same target in the guest, but never outside the tree: `scp -r` would follow it to the operator's files."""
    directory = posixpath.dirname(path)
    parts = [part for part in target.split("/") if part not in ("", ".")]
    ups = parts.count("..")
    # After a name, which may be a link itself, `..` can lead anywhere.
    if parts and not target.startswith("/") and ".." not in parts[ups:] and ups < len(Path(directory).parts):
        return target
    return posixpath.relpath(re.sub("^/+", "/", posixpath.join(directory, target)), directory)


def shown(name: str) -> str:
    """Bytes that are not UTF-8 become escapes."""
    return name.encode(errors="surrogateescape").decode(errors="backslashreplace")
