"""Writes a backup's snapshot of an RBD image as a layer: `export_rbd.py DIRECTORY POOL/IMAGE LAYER [SINCE_LAYER]`.

IMAGE is a volume, or the clone that stands for the snapshot of a root disk (ceph.py). That snapshot is in the trash
namespace, which `rbd export-diff` cannot start from. librbd 18.2.7 can, by its id.
Manual: https://docs.ceph.com/en/reef/rbd/api/librbdpy/
"""
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ceph import OURS, PREFIX
from disks import GIB
from export import Range, changes, send, whole_disk
from settings import Failure, read_host_settings


def snapshot_ids(image: Any, layers: tuple[str, ...]) -> list[int]:
    ids = {(each.get("trash") or {}).get("original_name", each["name"]): each["id"] for each in image.list_snaps()}
    for layer in layers:
        if PREFIX + layer not in ids:
            raise Failure(f"the snapshot {PREFIX}{layer} is gone")
    return [ids[PREFIX + layer] for layer in layers]


def ranges(image: Any, size: int, since: int | None) -> Iterator[Range]:
    """Also those that librbd calls zero. Never whole_object, which has produced wrong restores (Benji, issue 136)."""
    found: list[Range] = []
    for start in range(0, size, GIB):
        found.clear()
        image.diff_iterate(start, min(GIB, size - start), since, lambda offset, length, _:
                           found.append((offset, length)))
        yield from sorted(found)


def export(pool: Any, name: str, layers: tuple[str, ...]) -> None:
    """Read-only, an image has no watcher that would keep its owner from removing it. Its id stays in the trash."""
    import rbd

    with rbd.Image(pool, name, read_only=True) as named:
        # After a rebuild, the name of a root disk belongs to another image.
        image_id = named.parent_id() if OURS.fullmatch(name) else named.id()
    with rbd.Image(pool, image_id=image_id, read_only=True) as image:
        newest, *since = snapshot_ids(image, layers)
        image.set_snap_by_id(newest)
        size = image.size()
        found = ranges(image, size, since[0] if since else None)
        send(size, changes(found, image.read) if since else whole_disk(size, found, image.read))
    # A snapshot that was removed meanwhile has been read without an error, but wrongly.
    with rbd.Image(pool, image_id=image_id, read_only=True) as image:
        snapshot_ids(image, layers)


def main(directory: str, source: str, *layers: str) -> None:
    import rados
    import rbd

    options = dict(each.removeprefix("--").split("=", 1) for each in read_host_settings(Path(directory)).ceph)
    pool, name = source.split("/")
    try:
        with rados.Rados(rados_id=options.pop("id"), conffile="", conf=options) as cluster:
            with cluster.open_ioctx(pool) as context:
                export(context, name, layers)
    except (rados.Error, rbd.Error) as error:
        raise Failure(f"{source}: {error}") from None


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except (Failure, OSError) as failure:
        sys.exit(str(failure))
