"""The repository's format, version 2: docs/reference/formats.md describes it.

A disk is a chain of layers: all of it, then differences. Each layer is a restic snapshot, and so is the manifest,
which is written last. Tags hold what listing and retention need. They never name restic's ids, which `restic copy`
and `restic repair` change. In version 1 the first layer was a raw stream; a chain can still begin with one.
"""
import json
import secrets
import time
from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple
from urllib.parse import quote, unquote

from repository import Repository
from settings import Failure, Json

FORMAT = 2
KNOWN_FORMATS = ("1", "2")
# After six differences a disk is read in full again.
LONGEST_CHAIN = 7


class Entry(NamedTuple):
    snapshot: Json

    def all(self, name: str) -> list[str]:
        return [unquote(tag.split("=", 1)[1]) for tag in self.snapshot["tags"] if tag.startswith(f"{name}=")]

    def tag(self, name: str) -> str:
        return next(iter(self.all(name)), "")

    @property
    def time(self) -> float:
        return datetime.fromisoformat(self.snapshot["time"]).timestamp()

    @property
    def is_difference(self) -> bool:
        """Whether this layer is in the format of `rbd export-diff`, as all but the first of version 1 are."""
        return str(self.snapshot["paths"][0]).endswith(".diff")


def new_id() -> str:
    return f"{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}-{secrets.token_hex(3)}"


def tags(cloud: str, kind: str, pairs: Iterable[tuple[str, str]]) -> list[str]:
    return [f"{name}={quote(value, safe='')}" for name, value in
            (("format", str(FORMAT)), ("cloud", cloud), ("kind", kind), *pairs)]


class Catalog:
    """The repository at one moment. No method changes this object, so threads can share it."""

    def __init__(self, repository: Repository, complete: bool = False) -> None:
        self.repository = repository
        entries = sorted(map(Entry, repository.snapshots(complete)), key=lambda entry: entry.time)
        self.layers = {entry.tag("layer"): entry for entry in entries if entry.tag("kind") == "layer"}
        self.backups = [entry for entry in entries if entry.tag("kind") != "layer"]
        self.used = {layer for backup in self.backups for layer in backup.all("uses")}

    def chain(self, layer: str) -> list[str]:
        """From the first layer up to this layer; empty unless it is whole and belongs to a finished backup."""
        chain = [layer]
        # `restic repair snapshots` cuts lost blocks out of a layer, and notes the original.
        while chain[0] in self.layers and chain[0] in self.used and not self.layers[chain[0]].snapshot.get("original"):
            if not (parent := self.layers[chain[0]].tag("parent")):
                return chain
            chain.insert(0, parent)
        return []

    def manifest(self, backup: Entry) -> Json:
        if backup.tag("format") not in KNOWN_FORMATS:
            raise Failure(f"backup {backup.tag('backup')} has format {backup.tag('format')}: it needs a newer hastack")
        manifest: Json = json.loads(self.repository.text(backup.snapshot))
        for disk in manifest["disks"]:
            for layer in disk["layers"]:
                if layer not in self.layers:
                    raise Failure(f"backup {manifest['backup']} is damaged: its layer {layer} is missing")
                if self.is_cut(self.layers[layer], disk["bytes"]):
                    raise Failure(f"backup {manifest['backup']} is damaged: a repair has cut its layer {layer}")
        return manifest

    def is_cut(self, layer: Entry, size: int) -> bool:
        """A raw layer would restore with its data shifted. The disk may have grown since, but by whole sectors."""
        if layer.is_difference or not layer.snapshot.get("original"):
            return False
        listed = self.repository.restic("ls", "--no-lock", "--json", layer.snapshot["id"]).splitlines()
        return bool((size - sum(json.loads(line).get("size", 0) for line in listed)) % 512)

    def expired(self, clouds: list[str], keep: dict[str, int], proven: set[str],
                also: Iterable[Entry] = ()) -> tuple[list[Entry], list[Entry]]:
        """Backups of this cloud only, and the layers that no other backup uses. `also` have expired by another rule.

        restic's policy counts only periods with a backup, so failures never push out the last one.
        """
        kinds = [f"--tag=hastack,format={version},cloud={quote(cloud, safe='')},kind={kind}"
                 for version in KNOWN_FORMATS for cloud in clouds for kind in ("instance", "volume", "control-plane")]
        # Counted back from a subject's newest backup, so it covers at least as many hours before now.
        policy = [f"--keep-within={count}h" if period == "hours" else f"--keep-{period}={count}"
                  for period, count in keep.items() if count]
        groups = self.repository.restic("forget", "--dry-run", "--no-lock", "--json", "--group-by=paths", *kinds,
                                        *policy)
        old = {each["id"] for group in json.loads(groups or "[]") or [] for each in group["remove"] or []}
        old |= {each.snapshot["id"] for each in also}
        gone = [each for each in self.backups if each.snapshot["id"] in old and each.tag("backup") not in proven]
        used = {layer for backup in self.backups if backup not in gone for layer in backup.all("uses")}
        unused = [entry for layer, entry in self.layers.items()
                  if layer not in used and entry.tag("cloud") in clouds and entry.tag("format") in KNOWN_FORMATS]
        return gone, unused

    def remove(self, gone: list[Entry], unused: list[Entry]) -> None:
        # Manifests first: a kill in between leaves only unused layers.
        for entries in (gone, unused):
            for start in range(0, len(entries), 500):
                self.forget([entry.snapshot["id"] for entry in entries[start:start + 500]])
        self.repository.restic("prune", "--quiet")

    def forget(self, ids: list[str]) -> None:
        self.repository.restic("forget", "--quiet", *ids)
        # restic 0.18.0 exits with 0 when the server refuses.
        if any(snapshot["id"] in ids for snapshot in self.repository.snapshots()):
            raise Failure("the repository refuses to remove old backups; an append-only server needs "
                          "backups.appendOnly, and `hastack backups expire` with another address")
