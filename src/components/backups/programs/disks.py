"""Reads and writes a disk of any store through qemu-nbd. Formats are always stated: a guest can write any header.

Manual: qemu-nbd(8), libnbd-python(3), https://docs.ceph.com/en/reef/dev/rbd-diff/
"""
import json
import os
import struct
from collections.abc import Iterator
from pathlib import Path
from typing import IO, Any, NamedTuple

from settings import Failure, HostSettings, Json, run

GIB = 1 << 30
PIECE = 1 << 20
ZEROS = bytes(PIECE)
IN_FLIGHT = 16


class Place(NamedTuple):
    format: str
    path: str


class Extent(NamedTuple):
    offset: int
    length: int
    data: bytes | None
    """None: zeros."""


def place_of_disk(host: HostSettings, disk: Json) -> Place:
    return Place(disk["format"], f"rbd:{disk['path']}{host.ceph_uri}" if disk["protocol"] == "rbd" else disk["path"])


def place_of_volume(host: HostSettings, volume: Json) -> Place:
    name = volume["stored_as"]
    if volume["store"] == "rbd":
        return Place("raw", f"rbd:{volume.get('pool') or host.volume_pool}/{name}{host.ceph_uri}")
    if volume["store"] == "lvm":
        run("lvchange", "--activate=y", "--ignoreactivationskip", f"{host.volume_group}/{name}")
        return Place("raw", f"/dev/{host.volume_group}/{name}")
    # Deleting the snapshot of an attached volume can remove the file that has the volume's own name.
    path = next((each.with_name(name) for pattern in (name, f"{name}.info")
                 for each in Path(host.volume_mounts).glob(f"*/{pattern}")), None)
    if path is None:
        raise Failure(f"{name} is on none of the shares that Cinder has mounted")
    snapshots = path.with_name(f"{name}.info")
    if snapshots.exists():
        path = path.with_name(json.loads(snapshots.read_text()).get("active", name))
    with open(path, "rb") as file:
        has_header = file.read(4) == b"QFI\xfb"
    # Cinder's API does not tell the format. A raw file has exactly the size of its volume.
    if has_header and path.stat().st_size == volume["size"] * GIB:
        raise Failure(f"{path} may be raw or qcow2; attach the volume to a running instance to back it up")
    return Place("qcow2" if has_header else "raw", str(path))


def reader(place: Place) -> list[str]:
    """An NBD server. It takes no lock, so that the owner can start the instance meanwhile."""
    driver = "host_device" if place.path.startswith("/dev/") else "file"
    image = {"driver": place.format, "force-share": True, "file": {"driver": driver, "filename": place.path}}
    name = place.path if place.path.startswith("rbd:") else f"json:{json.dumps(image)}"
    return ["qemu-nbd", "--read-only", f"--format={place.format}", name]


def size_of(place: Place) -> int:
    info = run("qemu-img", "info", "--force-share", "--output=json", "-f", place.format, place.path)
    return int(json.loads(info)["virtual-size"])


def write(place: Place, stream: IO[bytes], is_difference: bool) -> None:
    """`is_difference` is that of the layer's catalog.Entry. What lies beyond the layer's size is zeroed."""
    import nbd

    disk: Any = nbd.NBD()
    try:
        disk.connect_systemd_socket_activation(["qemu-nbd", "--discard=unmap", f"--format={place.format}", place.path])
        size = disk.get_size()
        pending: list[int] = []
        for offset, length, data in difference(stream, size) if is_difference else whole(stream, size):
            if offset + length > size:
                raise Failure(f"the backup is larger than the new disk of {size} bytes")
            if data is None and place.path.startswith("/dev/"):
                zero_device(disk, offset, length)
                continue
            pending.append(disk.aio_zero(length, offset) if data is None else disk.aio_pwrite(data, offset))
            complete(disk, pending, IN_FLIGHT)
        complete(disk, pending, 0)
        disk.flush()
        disk.shutdown()
    except nbd.Error as error:
        raise Failure(f"{place.path.split(':id=')[0]} could not be written: {error.string}") from None


def change_passphrase(place: Place, old: str, new: str) -> None:
    """In the LUKS header of an RBD image. Erasing the old slot with the new passphrase proves that it works."""
    handles = {name: os.memfd_create(name) for name in ("old", "new")}
    os.write(handles["old"], old.encode())
    os.write(handles["new"], new.encode())
    objects = [f"--object=secret,id={name},file=/proc/self/fd/{handle}" for name, handle in handles.items()]
    # A passphrase has 256 random bits, so a slow key derivation adds nothing.
    changes = {"old": "state=active,new-secret=new,iter-time=10", "new": "state=inactive,old-secret=old"}
    for opener, change in changes.items():
        run("qemu-img", "amend", *objects, "-o", change, "--image-opts",
            f"driver=luks,key-secret={opener},file.driver=rbd,file.filename={place.path}",
            keep=tuple(handles.values()))


def zero_device(disk: Any, offset: int, length: int) -> None:
    """A thin logical volume does not tell what it has allocated, and zeros would allocate all of it."""
    for start in range(offset, offset + length, PIECE):
        if not ZEROS.startswith(data := disk.pread(min(PIECE, offset + length - start), start)):
            disk.zero(len(data), start)


def complete(disk: Any, pending: list[int], leave: int) -> None:
    while len(pending) > leave:
        if disk.aio_command_completed(pending[0]):
            pending.pop(0)
        else:
            disk.poll(-1)


def whole(stream: IO[bytes], size: int) -> Iterator[Extent]:
    offset = hole = 0
    while data := stream.read(PIECE):
        if data != ZEROS:
            yield from zeros(hole, offset)
            yield Extent(offset, len(data), data)
            hole = offset + len(data)
        offset += len(data)
    yield from zeros(hole, max(offset, size))


def zeros(start: int, end: int) -> Iterator[Extent]:
    return (Extent(offset, min(GIB, end - offset), None) for offset in range(start, end, GIB))


def difference(stream: IO[bytes], size: int = 0) -> Iterator[Extent]:
    """The output of `rbd export-diff` or export.py."""
    def exactly(count: int) -> bytes:
        if len(data := stream.read(count)) != count:
            raise Failure("the incremental backup ends early")
        return data

    if exactly(12) != b"rbd diff v1\n":
        raise Failure("this is not an incremental backup")
    while (tag := exactly(1)) != b"e":
        if tag in b"ft":
            exactly(*struct.unpack("<I", exactly(4)))
        elif tag == b"s":
            [end] = struct.unpack("<Q", exactly(8))
            yield from zeros(end, size)
        elif tag == b"z":
            offset, length = struct.unpack("<QQ", exactly(16))
            yield from zeros(offset, offset + length)
        elif tag == b"w":
            offset, length = struct.unpack("<QQ", exactly(16))
            for start in range(offset, offset + length, PIECE):
                data = exactly(min(PIECE, offset + length - start))
                yield Extent(start, len(data), data)
        else:
            raise Failure(f"the incremental backup has the unknown record {tag!r}")
