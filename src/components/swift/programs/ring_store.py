"""Keeps the rings on this host. Written by hastack; local changes are overwritten.

The signed file is the source: ring and builder files are derived from it. Every data disk has a copy, so that the
rings last as long as any object does. Builder files are pickles, so nothing is loaded before its signature is checked.
"""
import base64
import hashlib
import hmac
import json
import os
import tempfile
import time
from pathlib import Path
from typing import Any, Optional, cast

from ring_types import KINDS, Refusal, Rings

# Tests give each simulated host a root of its own.
ROOT = Path(os.environ.get("HASTACK_SWIFT_ROOT", "/"))
ETC = ROOT / "etc/swift"
NODE = ROOT / "srv/node"
STATE = ROOT / "var/lib/hastack/swift"
KEY = ROOT / "etc/hastack/swift-rings.key"
SIGNED = "hastack-rings"
FILES = [f"{kind}.{ending}" for kind in KINDS for ending in ("builder", "ring.gz")]


def sign(value: object) -> bytes:
    body = json.dumps(value, sort_keys=True).encode()
    return signature(body) + b" " + body + b"\n"


def verified(line: bytes) -> Any:
    given, _, body = line.rstrip(b"\n").partition(b" ")
    if not hmac.compare_digest(given, signature(body)):
        raise ValueError("not signed with the key of this cluster")
    return json.loads(body)


def signature(body: bytes) -> bytes:
    return hmac.new(KEY.read_bytes().strip(), body, hashlib.sha256).hexdigest().encode()


def fingerprint(rings: Rings) -> str:
    return hashlib.sha256(sign(rings)).hexdigest()


def mounted_disks() -> list[Path]:
    return [disk for disk in sorted(NODE.glob("*")) if is_mounted(disk)]


def is_mounted(disk: Path) -> bool:
    """A file system that has shut down after I/O errors counts as unmounted."""
    try:
        return bool((disk / ".ismount").read_bytes()) and bool(os.listdir(disk))
    except OSError:
        return False


def load() -> Optional[Rings]:
    """From the data disks only if the system disk has none: after a reinstallation."""
    own = read(STATE / SIGNED)
    found = [own] if own else [rings for disk in mounted_disks() if (rings := read(disk / SIGNED))]
    if not found and (STATE / SIGNED).exists():
        raise Refusal(f"{STATE / SIGNED} is damaged or belongs to another cluster",
                      "Use the state directory that deployed Swift, or, if other hosts have the rings, "
                      "delete the file and /etc/swift/*.ring.gz.")
    return max(found, key=lambda each: each["version"]) if found else None


def read(path: Path) -> Optional[Rings]:
    try:
        return cast(Rings, verified(path.read_bytes()))
    except (OSError, ValueError):
        return None


def install(rings: Rings) -> None:
    """Never goes back to an older version. Servers notice the new files by their modification time."""
    present = load()
    if present and present["version"] >= rings["version"] and present != rings:
        raise ValueError(f"it has other rings, of version {present['version']}")
    if is_installed(rings):
        return
    signed = sign(rings)
    write(STATE / SIGNED, signed)
    for disk in mounted_disks():
        try:
            write(disk / SIGNED, signed)
        except OSError:
            # A full or failing disk must not keep the rings that drain it from the host.
            continue
    derive_files(rings)
    note = {"version": rings["version"], "at": time.time(), "digest": digest()}
    write(STATE / "installed", json.dumps(note).encode())


def derive_files(rings: Rings) -> None:
    with tempfile.TemporaryDirectory() as scratch:
        for kind in KINDS:
            builder = builder_of(rings)
            for device in (each for each in builder.devs if each):
                device["port"] = device["replication_port"] = rings["ports"][kind]
            builder.save(f"{scratch}/{kind}.builder")
            builder.get_ring().save(f"{scratch}/{kind}.ring.gz")
        for name in FILES:
            write(ETC / name, Path(scratch, name).read_bytes())


def builder_of(rings: Rings) -> Any:
    # Imported late: it takes a second, and most calls only compare versions.
    from swift.common.ring import RingBuilder
    with tempfile.NamedTemporaryFile() as file:
        file.write(base64.b64decode(rings["builder"]))
        file.flush()
        return RingBuilder.load(file.name)


def builder_text(builder: Any) -> str:
    with tempfile.NamedTemporaryFile() as file:
        builder.save(file.name)
        return base64.b64encode(Path(file.name).read_bytes()).decode()


def installed_at(rings: Rings) -> Optional[float]:
    """None unless the files in use are those of these rings."""
    try:
        note = json.loads((STATE / "installed").read_bytes())
        return float(note["at"]) if note["version"] == rings["version"] and note["digest"] == digest() else None
    except (OSError, ValueError):
        return None


def is_installed(rings: Rings) -> bool:
    return installed_at(rings) is not None and read(STATE / SIGNED) == rings


def digest() -> str:
    return hashlib.sha256(b"".join((ETC / name).read_bytes() for name in FILES)).hexdigest()


def write(path: Path, content: bytes) -> None:
    """Readers see the old or the new content, also after a power cut."""
    # Data disks belong to the user swift: a name that cannot be guessed cannot be a link to another file.
    descriptor, temporary = tempfile.mkstemp(dir=path.parent, prefix=".hastack.")
    try:
        with os.fdopen(descriptor, "wb") as file:
            os.fchmod(descriptor, 0o644)
            file.write(content)
            file.flush()
            os.fsync(descriptor)
        os.replace(temporary, path)
    finally:
        Path(temporary).unlink(missing_ok=True)
    directory = os.open(path.parent, os.O_RDONLY)
    try:
        os.fsync(directory)
    finally:
        os.close(directory)
