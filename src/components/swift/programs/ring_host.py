"""What this host knows of its disks and of replication. Written by hastack; local changes are overwritten."""
import json
import os
import shutil
from pathlib import Path
from typing import Optional

import ring_store
from ring_types import KINDS, DiskState, HostState, Rings

RECON = ring_store.ROOT / "var/cache/swift"
# Swift's processes look for a new ring every 15 s (ring_check_interval).
RELOAD_SECONDS = 15
DATA_DIRECTORIES = ("accounts", "containers", "objects", "async_pending")


def state(paths: dict[str, str]) -> HostState:
    """`paths`: the disks that the spec gives this host, by name."""
    rings = ring_store.load()
    disks = {name: DiskState(mounted=False, size=raw_size(path), used=0, holds_data=False, since=0)
             for name, path in paths.items()}
    for disk in ring_store.mounted_disks():
        usage = shutil.disk_usage(disk)
        disks[disk.name] = DiskState(mounted=True, size=usage.total, used=usage.used, holds_data=holds_data(disk),
                                     since=(disk / ".ismount").stat().st_mtime)
    return HostState(
        version=rings["version"] if rings else 0,
        fingerprint=ring_store.fingerprint(rings) if rings else "",
        installed=bool(rings and ring_store.is_installed(rings)),
        behind=behind(rings) if rings else "it has no rings",
        clean_pass=min(0 if failures else started for started, failures in map(last_pass, KINDS)),
        disks=disks,
    )


def raw_size(path: str) -> int:
    """Of a disk that is not formatted yet, for the plan's estimate."""
    try:
        if not Path(path).is_block_device():
            return 0
        with open(path, "rb") as device:
            return device.seek(0, os.SEEK_END)
    except OSError:
        return 0


def holds_data(disk: Path) -> bool:
    """Locks and hash caches stay behind in partitions that have moved. The auditor keeps its progress on every disk."""
    return any(
        not name.startswith((".lock", "hashes.", "auditor_status_"))
        for directory in DATA_DIRECTORIES for _, _, names in os.walk(disk / directory) for name in names
    )


def behind(rings: Rings) -> Optional[str]:
    """None once each replicator has made a whole pass without failures since the last move.

    That is remembered: later failures, as of a host that reboots, do not undo the move.
    """
    mark = ring_store.STATE / "replicated"
    if rings["last_move"] <= (int(mark.read_text()) if mark.exists() else 0):
        return None
    since = ring_store.installed_at(rings)
    if since is None:
        return "its ring files are not current"
    if not any(disk.name == device["name"] for disk in ring_store.mounted_disks() for device in rings["devices"]):
        return None
    for kind in KINDS:
        started, failures = last_pass(kind)
        if started < since + RELOAD_SECONDS:
            return f"the {kind} replicator has not finished a pass with the new rings"
        if failures:
            return f"the last pass of the {kind} replicator had {failures} failures"
    ring_store.write(mark, str(rings["version"]).encode())
    return None


def last_pass(kind: str) -> tuple[float, int]:
    """When it started, and its failures."""
    try:
        recon = json.loads((RECON / f"{kind}.recon").read_bytes())
        # Only the object replicator counts in minutes.
        seconds = recon["replication_time"] * (60 if kind == "object" else 1)
        return recon["replication_last"] - seconds, recon["replication_stats"]["failure"]
    except (OSError, ValueError, KeyError):
        return 0, 0
