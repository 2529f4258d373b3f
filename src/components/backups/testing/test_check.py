"""The scheduled `restic check`, with damaged packs and with another cloud at work."""
import os
import time
from pathlib import Path
from typing import Any
from unittest.mock import patch

import check
import report
import scheduler
from bench import MIB, Bench, scribble
from repository import Repository
from settings import Failure


class CheckTest(Bench):
    def setUp(self) -> None:
        super().setUp()
        self.settings = self.settings._replace(check_days=2, keep={"last": 1})
        self.repository = Repository(self.settings)
        self.other = Repository(self.settings._replace(work=f"{self.directory}/other"))
        self.repository.open(may_create=True)
        (self.directory / "data").write_bytes(os.urandom(8 * MIB))
        self.disk = self.other.save("disk", [], ["cat", f"{self.directory}/data"])["snapshot_id"]
        self.pack = max((self.directory / "store").glob("*/data/*/*"), key=lambda each: each.stat().st_size)

    def next_night(self) -> None:
        self.records.update("run", started=0, since=time.time(), finished=0)
        if self.records.get("check"):
            self.records.update("check", at=time.time() - 86400)
        scheduler.due(self.settings)

    def test_a_damaged_pack_is_found_in_its_turn_and_reported_until_it_is_repaired(self) -> None:
        whole = self.pack.read_bytes()
        scribble(str(self.pack), "raw", 2 * MIB, 512)
        # restic divides the packs by the first byte of their names. The other part comes first.
        self.records.update("check", part=int(self.pack.name[:2], 16) % 2 + 1)
        self.next_night()
        self.assertTrue(report.health(report.status(self.settings, self.records))[0])
        self.assertFalse(check.check_is_due(self.settings, self.records))
        self.next_night()
        self.next_night()
        found = report.status(self.settings, self.records)
        self.assertRegex(report.health(found)[1], f"found damage in the repository: .*{self.pack.name[:8]}")
        report.write_metrics(self.settings, found)
        self.assertIn('{state="failed"} 1', Path(self.settings.metrics).read_text())
        self.assertEqual([each.tag("kind") for each in self.catalog().backups].count("control-plane"), 3)
        self.assertRaisesRegex(Failure, "is damaged", scheduler.retention, self.settings, {})
        self.assertEqual(len(scheduler.check_now(self.settings, {})["errors"]), 1)
        self.pack.write_bytes(whole)
        self.assertEqual(scheduler.check_now(self.settings, {}), {"errors": []})
        self.assertTrue(report.health(report.status(self.settings, self.records))[0])

    def test_a_missing_pack_is_found_in_any_part(self) -> None:
        self.pack.unlink()
        self.records.update("check", part=int(self.pack.name[:2], 16) % 2 + 1)
        self.assertIn(self.pack.name[:8], scheduler.check_now(self.settings, {})["errors"][0])

    def test_another_cloud_backs_up_and_prunes_during_a_check(self) -> None:
        restic, attempts = self.repository.restic, []
        (self.directory / "data").write_bytes(os.urandom(8 * MIB))
        second = self.other.save("disk", [], ["cat", f"{self.directory}/data"])["snapshot_id"]

        def disturb() -> None:
            if self.pack.exists():
                self.other.restic("backup", "--stdin-from-command", "date")
                self.other.restic("forget", "--prune", self.disk, second)

        def slowly(*words: str, **options: Any) -> str:
            """One pack takes 20 s, and the other is gone when its turn comes."""
            if words[0] != "check":
                return restic(*words, **options)
            attempts.append(words)
            return restic(*words, "--limit-download=400", "--option=rest.connections=1", watch=disturb)

        with patch.object(self.repository, "restic", slowly):
            check.check(self.repository, self.records, everything=True)
        self.assertEqual((check.damage_of(self.records), len(attempts)), ([], 2))
