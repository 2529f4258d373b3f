"""Retention and unfinished restores after a restore of the control plane, with after-restore.sh on a real MariaDB."""
import os
import subprocess
import time
from pathlib import Path
from typing import Any
from unittest.mock import patch

import report
import scheduler
from bench import ROOT, Bench
from catalog import tags
from cloud import Cloud
from cloud_model import Killed
from restore import clean_up
from test_restore import World

HOUR = 3600


class AfterRestoreTest(Bench):
    def correct(self) -> None:
        """Twice, as after a kill."""
        script = (Path(__file__).parent.parent / "after-restore.sh").read_text().replace("@DATABASE@", "b")
        script = script.replace("mariadb <<", f"mariadb --socket={ROOT}/database.sock <<")
        for _ in range(2):
            subprocess.run(["sh", "-euc", script], env={"PATH": os.environ["PATH"]}, check=True)

    def add_backup(self, hours_ago: int) -> None:
        """With the id in the records, as 0.2.0 does."""
        pairs = tags(self.records.get("cloud")["id"], "volume", [("subject", "v"), ("backup", str(hours_ago))])
        moment = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(time.time() - hours_ago * HOUR))
        self.repository.backup(pairs, [f"--time={moment}", "--stdin-filename=v.json", "--stdin-from-command", "date"])

    def kept(self) -> list[str]:
        return [each.tag("backup") for each in self.catalog().backups if each.tag("subject") == "v"]

    def test_no_backup_of_the_last_hours_expires(self) -> None:
        self.repository.open(may_create=True)
        for hours_ago in (49, 47, 7, 0):
            self.add_backup(hours_ago)
        self.assertEqual(self.back_up(keep={"hours": 48, "last": 1, "daily": 0}), [])
        self.assertEqual(self.kept(), ["47", "7", "0"])

    def test_retention_waits_for_the_release(self) -> None:
        self.repository.open(may_create=True)
        self.add_backup(300)
        before = self.records.get("cloud")["id"]
        self.correct()
        self.assertNotEqual(self.records.get("cloud")["id"], before, "0.2.0 would expire the earlier backups")
        self.add_backup(200)
        self.add_backup(100)
        self.assertEqual((self.back_up(keep={"last": 1}), self.kept()), ([], ["300", "200", "100"]))
        self.assertEqual(self.catalog().backups[-1].tag("cloud"), before)
        is_well, line = report.health(report.status(self.settings, self.records))
        self.assertFalse(is_well)
        self.assertIn("hastack backups release", line)
        self.assertEqual([scheduler.release(self.settings, {})["released"] for _ in range(2)], [True, False])
        self.assertEqual((self.back_up(keep={"last": 1}), self.kept()), ([], ["100"]))
        self.assertTrue(report.health(report.status(self.settings, self.records))[0])

    def test_a_database_from_before_scheduled_backups_is_held_too(self) -> None:
        self.records.sql("DROP DATABASE b")
        self.correct()
        self.records.set_up()
        self.assertIsNotNone(report.status(self.settings, self.records)["retentionHeldSince"])

    def test_nothing_of_a_restore_is_deleted_whenever_the_backup_was_taken(self) -> None:
        whole = World()
        whole.restore("instance", "web")
        records: Any = self.records
        for moment in range(len(whole.model.requests)):
            world = World()
            world.model.dies_at = moment
            self.assertRaises(Killed, world.restore, "instance", "web")
            world.model.dies_at = float("inf")
            if not (pending := world.get("pending/restore")):
                continue
            records.update("pending/restore", **pending)
            self.correct()

            def objects() -> object:
                return [{uuid: each.get("status") == "ACTIVE" for uuid, each in world.model.of(kind).items()}
                        for kind in ("servers", "volumes", "ports")]

            before = objects()
            with patch("time.sleep"):
                world.run(lambda: clean_up(Cloud(world.settings), records, "restore"))
            self.assertEqual(objects(), before, f"backed up before request {moment}")
            self.assertEqual((world.model.members, world.model.of("os-keypairs"), records.under("pending")),
                             (set(), {}, {}))
