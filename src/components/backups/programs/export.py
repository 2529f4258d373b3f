"""Writes a disk to standard output as a layer, in the format of `rbd export-diff`. Unallocated space is not read.

Manual: https://docs.ceph.com/en/reef/dev/rbd-diff/, nbd_block_status(3)
"""
import itertools
import struct
import sys
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

from disks import GIB, IN_FLIGHT, PIECE, ZEROS, Extent, Place, reader
from settings import Failure

# Records end at multiples of this, wherever the disk is stored. The same content then gives the same stream, which
# restic stores once.
RECORD = 16 * PIECE

Range = tuple[int, int]
"""An offset and a length."""
Read = Callable[[int, int], bytes]


def whole_disk(size: int, allocated: Iterable[Range], read: Read) -> Iterator[Extent]:
    """Every byte of the disk, so that it can be written over anything. `allocated` is in order."""
    def pieces() -> Iterator[Range]:
        done = 0
        for offset, length in allocated:
            for start in range(max(done, offset - offset % PIECE), offset + length, PIECE):
                yield start, min(PIECE, size - start)
                done = start + PIECE

    end = 0
    for extent in read_ahead(pieces(), read):
        if extent.data is not None:
            if end < extent.offset:
                yield Extent(end, extent.offset - end, None)
            yield extent
            end = extent.offset + extent.length
    if end < size:
        yield Extent(end, size - end, None)


def changes(changed: Iterable[Range], read: Read) -> Iterator[Extent]:
    return read_ahead(((start, min(PIECE, offset + length - start)) for offset, length in changed
                       for start in range(offset, offset + length, PIECE)), read)


def read_ahead(pieces: Iterable[Range], read: Read) -> Iterator[Extent]:
    def extent(offset: int, length: int) -> Extent:
        if len(data := read(offset, length)) != length:
            raise Failure(f"{len(data)} of {length} bytes were read at {offset}")
        return Extent(offset, length, None if ZEROS.startswith(data) else data)

    pending: deque[Future[Extent]] = deque()
    with ThreadPoolExecutor(IN_FLIGHT) as pool:
        for piece in pieces:
            pending.append(pool.submit(extent, *piece))
            if len(pending) > IN_FLIGHT:
                yield pending.popleft().result()
        while pending:
            yield pending.popleft().result()


def encode(size: int, extents: Iterable[Extent]) -> Iterator[bytes]:
    end = record = 0

    def record_of(extent: Extent) -> tuple[int, bool, int]:
        nonlocal end, record
        record += extent.offset != end
        end = extent.offset + extent.length
        return record, extent.data is None, extent.offset // RECORD

    yield b"rbd diff v1\ns" + struct.pack("<Q", size)
    for (_, is_zero, _), group in itertools.groupby(extents, record_of):
        parts = list(group)
        yield (b"z" if is_zero else b"w") + struct.pack("<QQ", parts[0].offset, sum(each.length for each in parts))
        yield from (each.data for each in parts if each.data)
    yield b"e"


def send(size: int, extents: Iterable[Extent]) -> None:
    sys.stdout.buffer.writelines(encode(size, extents))
    sys.stdout.buffer.flush()


def send_nbd(source: Place | str, size: int) -> None:
    """From a file or device, or from the URI of a libvirt job."""
    import nbd

    disk: Any = nbd.NBD()

    def allocated() -> Iterator[Range]:
        offset, entries = 0, list[int]()
        while offset < size:
            entries.clear()
            disk.block_status(min(GIB, size - offset), offset, lambda _context, _start, found, _error:
                              entries.extend(found))
            for length, flags in zip(entries[::2], entries[1::2]):
                # STATE_HOLE alone says nothing about the content.
                if not flags & nbd.STATE_ZERO:
                    yield offset, min(length, size - offset)
                offset += length

    try:
        disk.add_meta_context(nbd.CONTEXT_BASE_ALLOCATION)
        if isinstance(source, Place):
            disk.connect_systemd_socket_activation(reader(source))
        else:
            disk.connect_uri(source)
        if disk.get_size() != size:
            raise Failure(f"the disk has {disk.get_size()} bytes in place of {size}")
        send(size, whole_disk(size, allocated(), lambda offset, length: bytes(disk.pread(length, offset))))
        disk.shutdown()
    except nbd.Error as error:
        raise Failure(error.string) from None
