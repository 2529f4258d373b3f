"""Sparse copies of a backup's disks on the operator's machine, in a private directory that one run holds at a time.

As a command, it writes one layer from standard input: disk_copies.py FILE LAYER.raw|LAYER.diff
"""
import fcntl
import hashlib
import json
import os
import shutil
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from catalog import Catalog
from disks import GIB, Place, write
from repository import LOCKED, RepositoryFailure
from settings import Failure, Json, log, run

# What stays free on a file system that a tenant's data is written to.
RESERVE = GIB
REPORT_SECONDS = 30


@contextmanager
def held(directory: Path) -> Iterator[None]:
    """Creates the directory or takes over that of an earlier run, and removes it afterwards if it is empty."""
    if not directory.parent.is_dir():
        raise Failure(f"there is no directory {directory.parent}; create it, or choose another place")
    directory.mkdir(mode=0o700, exist_ok=True)
    found = directory.lstat()
    # In a shared directory such as /var/tmp, another user may have prepared it.
    if directory.is_symlink() or found.st_uid != os.geteuid() or found.st_mode & 0o077:
        raise Failure(f"{directory} is not a private directory of this user; remove it, or choose another place")
    handle = os.open(directory, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    try:
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise RepositoryFailure(f"another hastack command is using {directory}", LOCKED) from None
        try:
            yield
        finally:
            if directory.exists() and not any(directory.iterdir()):
                directory.rmdir()
    finally:
        os.close(handle)


def clear(directory: Path, but: list[Path]) -> None:
    for each in set(directory.iterdir()) - set(but):
        # Not shutil.rmtree, which recurses: a tenant chooses how deep a tree is.
        run("rm", "-rf", "--one-file-system", "--", str(each), seconds=3600)


def require_space(directory: Path, needed: int, flag: str) -> None:
    if (free := shutil.disk_usage(directory).free) < needed + RESERVE:
        raise Failure(f"{directory} has {free / GIB:.1f} GiB free, and needs at least {(needed + RESERVE) / GIB:.1f} "
                      f"GiB; free some space, or choose another place with {flag}")


@contextmanager
def copies(catalog: Catalog, disks: dict[str, Json], directory: Path, keep: bool) -> Iterator[dict[str, Path]]:
    """`keep`: complete copies stay for the next run, which uses those that it needs and removes the others."""
    # A layer's id is never used again, so the list of layers identifies the content.
    paths = {name: directory / f"{hashlib.sha256(json.dumps(disk['layers']).encode()).hexdigest()[:32]}.raw"
             for name, disk in disks.items()}
    with held(directory):
        try:
            clear(directory, but=list(paths.values()))
            missing = [name for name, path in paths.items() if not path.exists()]
            require_space(directory, sum(least_size(catalog, disks[name]) for name in missing), "--work-dir")
            for name in missing:
                download(catalog, name, disks[name], paths[name])
            yield paths
        finally:
            clear(directory, but=list(paths.values()) if keep else [])


def least_size(catalog: Catalog, disk: Json) -> int:
    """The distinct blocks of its first layer. How much of a disk is empty is known only after reading it."""
    snapshot = catalog.layers[disk["layers"][0]].snapshot["id"]
    sizes = json.loads(catalog.repository.restic("stats", "--no-lock", "--json", "--mode=raw-data", snapshot))
    return int(sizes.get("total_uncompressed_size") or sizes["total_size"])


def download(catalog: Catalog, name: str, disk: Json, path: Path) -> None:
    draft = path.with_suffix(".part")
    draft.touch(mode=0o600, exist_ok=False)
    os.truncate(draft, disk["bytes"])
    reported = time.monotonic()

    def watch() -> None:
        nonlocal reported
        require_space(path.parent, 0, "--work-dir")
        if time.monotonic() - reported > REPORT_SECONDS:
            reported = time.monotonic()
            log(f"{name}: {draft.stat().st_blocks * 512 / GIB:.1f} GiB written")

    log(f"downloading {name}, a disk of {disk['bytes'] / GIB:.3g} GiB")
    for snapshot in (catalog.layers[layer].snapshot for layer in disk["layers"]):
        catalog.repository.send(snapshot, [sys.executable, "-B", __file__, str(draft), snapshot["paths"][0]], watch)
    # write() has flushed it, so a copy with this name is complete also after a power cut.
    draft.rename(path)


if __name__ == "__main__":
    try:
        write(Place("raw", sys.argv[1]), sys.stdin.buffer, sys.argv[2].endswith(".diff"))
    except Failure as failure:
        sys.exit(str(failure))
