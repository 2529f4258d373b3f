"""The file systems on a guest's disks. libguestfs mounts them in a small VM without a network, never on this machine.

Manual: guestfs(3), guestfs-python(3), guestfs-security(1)
"""
import os
import re
import stat
import tarfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Any

from extraction import Tree, shown
from settings import Failure, Json, iso, log

TYPES = {stat.S_IFREG: "file", stat.S_IFDIR: "directory", stat.S_IFLNK: "link"}
ENCRYPTED = ("crypto_LUKS", "BitLocker")
# A request to the appliance holds at most 4 MB.
NAMES_AT_ONCE = 1000


@contextmanager
def opened(disks: list[Path], scratch: Path) -> Iterator["Guest"]:
    import guestfs

    handle = guestfs.GuestFS(python_return_dict=True)
    try:
        handle.set_backend("direct")
        handle.set_tmpdir(str(scratch))
        # A VM without VT-x or AMD-V can still have /dev/kvm (PVM). libguestfs would use that, and hang.
        if os.uname().machine == "x86_64" and not re.search(r"\b(vmx|svm)\b", Path("/proc/cpuinfo").read_text()):
            handle.set_backend_setting("force_tcg", "1")
        for disk in disks:
            # Writes go to an overlay, so the journal of a file system that was in use is replayed.
            handle.add_drive_opts(str(disk), format="raw", readonly=True)
        log("starting libguestfs")
        try:
            handle.launch()
        except RuntimeError as error:
            raise Failure(f"libguestfs did not start: {str(error).splitlines()[0]} It needs a readable kernel in /boot "
                          "(apt-get install linux-image-amd64); libguestfs-test-tool shows other causes") from None
        yield Guest(handle)
    except (RuntimeError, UnicodeError) as error:
        raise Failure(f"libguestfs: {error}") from None
    finally:
        handle.close()


class Guest:
    def __init__(self, handle: Any) -> None:
        self.handle = handle
        self.types = {device: kind for device, kind in handle.list_filesystems().items()
                      if kind not in ("swap", "unknown")}

    def mount(self, wanted: str | None) -> list[Json]:
        """The wanted file system, else those of the one operating system, else the only one. Returns all of them."""
        mounted: dict[str, str] = {}
        for point, device in sorted(self.mount_points(wanted).items(), key=lambda each: len(each[0])):
            try:
                self.handle.mount_ro(device, point)
                mounted[self.canonical(device)] = point
            except RuntimeError as error:
                if point == "/":
                    raise Failure(f"{device} cannot be read: {error}") from None
                log(f"the guest's {point} is left out: {device} is not on these disks, or cannot be read")
        return [{"device": device, "type": kind, "mountedAt": mounted.get(self.canonical(device))}
                for device, kind in self.types.items()]

    def mount_points(self, wanted: str | None) -> dict[str, str]:
        readable = [device for device, kind in self.types.items() if kind not in ENCRYPTED]
        if not readable:
            raise Failure("these disks have no file system that libguestfs can read; they may be empty or encrypted. "
                          "`hastack backups restore` restores them whole")
        if wanted in readable:
            return {"/": str(wanted)}
        if wanted is None and len(roots := self.handle.inspect_os()) == 1:
            return {**self.handle.inspect_get_mountpoints(roots[0]), "/": roots[0]}
        if wanted is None and len(readable) == 1:
            return {"/": readable[0]}
        problem = f"there is no readable file system {wanted}" if wanted else "these disks have several file systems"
        choices = ", ".join(f"{device} ({self.types[device]})" for device in readable)
        raise Failure(f"{problem}; give --filesystem with one of: {choices}")

    def canonical(self, device: str) -> str:
        """/etc/fstab may have another name for a logical volume."""
        with suppress(RuntimeError):
            return str(self.handle.canonical_device_name(device))
        return device

    def find(self, path: str) -> tuple[str, Json]:
        """Follows links within the guest."""
        try:
            real = self.handle.realpath(path)
        except RuntimeError:
            raise Failure(f"the backup has no {path}; `hastack backups files` lists its directories and file systems. "
                          "Upper and lower case matter, also on NTFS") from None
        return real, self.handle.lstatns(real)

    def entries(self, path: str) -> list[Json]:
        real, found = self.find(path)
        if not stat.S_ISDIR(found["st_mode"]):
            return [entry(Path(path).name, found)]
        # Not ls(): the bindings fail on a name that is not UTF-8. Nor can they pass one, so it gets no details.
        listed = bytearray()
        piped(lambda pipe: self.handle.ls0(real, pipe), lambda stream: listed.extend(stream.read()))
        names = [name.decode(errors="surrogateescape") for name in sorted(listed.split(b"\0")[:-1])]
        plain = [name for name in names if shown(name) == name]
        details: dict[str, Json] = {}
        for start in range(0, len(plain), NAMES_AT_ONCE):
            some = plain[start:start + NAMES_AT_ONCE]
            details.update(zip(some, self.handle.lstatnslist(real, some)))
        return [entry(shown(name), details.get(name)) for name in names]

    def extract(self, paths: list[str], tree: Tree) -> None:
        found = {path: self.find(path) for path in paths}
        for path, (real, details) in found.items():
            if any(str(parent) in found for parent in Path(path).parents):
                continue
            log(f"extracting {path}")
            tree.parents(path)
            if stat.S_ISDIR(details["st_mode"]):
                piped(lambda pipe: self.handle.tar_out(real, pipe, numericowner=True),
                      lambda stream: tree.unpack(path, stream))
            elif stat.S_ISREG(details["st_mode"]):
                # Without the dot, a file below /dev would mean a device of the appliance.
                piped(lambda pipe: self.handle.download(f"/.{real}", pipe),
                      lambda stream: tree.file(path, details["st_mode"], details["st_mtime_sec"], stream))
            else:
                raise Failure(f"{path} is neither a file nor a directory")


def entry(name: str, found: Json | None) -> Json:
    if found is None or found["st_ino"] == -1:
        return {"name": name, "type": "unknown", "bytes": None, "modified": None}
    kind = TYPES.get(stat.S_IFMT(found["st_mode"]), "special")
    modified = iso(found["st_mtime_sec"]) if abs(found["st_mtime_sec"]) < 1 << 35 else None
    return {"name": name, "type": kind, "bytes": found["st_size"] if kind == "file" else None, "modified": modified}


def piped(produce: Callable[[str], object], consume: Callable[[IO[bytes]], None]) -> None:
    """libguestfs writes only to files that it opens by name. It stops when the pipe is closed, so also on SIGINT."""
    reader, writer = os.pipe()

    def write() -> None:
        try:
            produce(f"/dev/fd/{writer}")
        finally:
            os.close(writer)

    with ThreadPoolExecutor(1) as pool, open(reader, "rb") as stream:
        writing = pool.submit(write)
        try:
            consume(stream)
        except tarfile.TarError as error:
            stream.close()
            raise Failure(f"the directory could not be read: {writing.exception() or error}") from None
    writing.result()
