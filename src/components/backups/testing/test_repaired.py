"""Layers from which `restic repair snapshots` has cut lost blocks."""
import json
import unittest
from typing import Any
from unittest.mock import Mock

from catalog import Catalog
from settings import Failure


def snapshot(*tags: str, **more: object) -> Any:
    return {"id": tags[1], "time": "2027-01-01T02:00:00Z", "tags": list(tags), **more}


class RepairedTest(unittest.TestCase):
    def test_no_backup_builds_on_one(self) -> None:
        for original, chain in ((None, ["a", "b"]), ("cut", [])):
            listed = [snapshot("kind=layer", "layer=a", original=original),
                      snapshot("kind=layer", "layer=b", "parent=a"), snapshot("kind=volume", "uses=a", "uses=b")]
            self.assertEqual(Catalog(Mock(snapshots=lambda _: listed)).chain("b"), chain)

    def test_a_raw_one_is_not_restored_unless_it_was_only_copied(self) -> None:
        listed = [snapshot("kind=layer", "layer=a", original="other", paths=["/a.raw"]),
                  snapshot("kind=volume", "format=1")]
        manifest = json.dumps({"backup": "b", "disks": [{"bytes": 4096, "layers": ["a"]}]})
        repository = Mock(snapshots=lambda _: listed, text=lambda _: manifest)
        catalog = Catalog(repository)
        repository.restic.return_value = '{}\n{"size": 2048}'
        self.assertEqual(catalog.manifest(catalog.backups[0])["backup"], "b")
        repository.restic.return_value = '{}\n{"size": 2001}'
        self.assertRaisesRegex(Failure, "has cut", catalog.manifest, catalog.backups[0])
