"""Prints `SHA256  BACKUP` for each disk in a repository, with today's programs: read-disks.py FIXTURE WORK"""
import hashlib
import sys
from pathlib import Path
from types import SimpleNamespace

from catalog import Catalog
from disks import difference, whole
from repository import Repository

fixture, work = sys.argv[1:]
repository = Repository(SimpleNamespace(repository=f"{fixture}/repository", work=work, credentials="{}",
                                        restic_options=[f"--password-file={fixture}/key"]))
catalog, stream = Catalog(repository), Path(work) / "layer"
for backup in (each for each in catalog.backups if each.tag("kind") != "control-plane"):
    for disk in catalog.manifest(backup)["disks"]:
        content = bytearray(b"?" * disk["bytes"])
        for index, layer in enumerate(disk["layers"]):
            repository.send(catalog.layers[layer].snapshot, ["dd", f"of={stream}"])
            with open(stream, "rb") as file:
                for offset, length, data in difference(file) if index else whole(file, len(content)):
                    content[offset:offset + length] = data or bytes(length)
        print(f"{hashlib.sha256(content).hexdigest()}  {backup.tag('backup')}")
