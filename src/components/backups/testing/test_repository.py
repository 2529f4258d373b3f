"""Full streams from files, and everything that can go wrong with the repository and the schedule."""
import json
import os
import time
from pathlib import Path
from unittest.mock import patch

import records
import report
import repository
import scheduler
from bench import MIB, ROOT, Bench, scribble, stop, succeeds
from settings import Failure, run, until


class RepositoryTest(Bench):
    def problem(self) -> str:
        found = report.status(self.settings, self.records)
        report.write_metrics(self.settings, found)
        is_well, line = report.health(found)
        self.assertEqual('{state="failed"} 0' in Path(self.settings.metrics).read_text(), is_well)
        return "" if is_well else line

    def test_backups_equal_their_disks_and_expire(self) -> None:
        volume, path = self.file_volume()
        scribble(path, "qcow2", MIB + 512, 9 * MIB)
        self.assertEqual(self.back_up(), [])
        run("cp", path, f"{self.directory}/first")
        scribble(path, "qcow2", 900 * MIB, MIB)
        self.assertEqual(self.back_up(), [])
        first, second = self.manifests(volume["id"])
        self.assertLess(second["storedBytes"], 2 * MIB)
        self.assert_same(f"{self.directory}/first", "qcow2", first["disks"][0])
        # The proven one stays, and so does the last one of a volume whose backups fail.
        self.records.update(f"subject/{volume['id']}", provenBackup=first["backup"])
        volume["status"] = "extending"
        self.assertEqual(self.back_up(keep={"last": 1}), ["volume web, shop/data: it is extending"])
        self.assertEqual((len(self.manifests(volume["id"])), len(self.catalog().backups)), (2, 3))
        self.records.update(f"subject/{volume['id']}", provenBackup="")
        self.back_up(keep={"last": 1})
        self.assertEqual(list(self.catalog().layers), second["disks"][0]["layers"])
        self.assert_same(path, "qcow2", second["disks"][0])
        # A new deployment of the same name leaves all of it alone.
        self.records.remove("cloud")
        self.records.set_up()
        self.api.objects["volumes"].clear()
        self.assertEqual(self.back_up(keep={"last": 1}), [])
        self.assertEqual((len(self.catalog().backups), len(self.catalog().layers)), (3, 1))

    def test_control_plane_comes_back_with_restic_alone(self) -> None:
        self.assertEqual(self.back_up(), [])
        target = self.directory / "out"
        self.catalog().repository.restic("restore", "latest", "--tag=kind=control-plane", f"--target={target}")
        [part, *others] = json.loads((target / "manifest.json").read_text())["parts"]
        self.assertEqual((part["stable"], part["moving"], part["host"]), ({"a": "1"}, ["b"], "here"))
        self.assertEqual([each["file"] for each in others], ["secrets", "state"])
        self.assertEqual((target / "galera").read_text(), run("seq", "9"))

    def test_wrong_key_and_absent_repositories(self) -> None:
        self.assertEqual(self.back_up(), [])
        (self.directory / "key").write_text("wrong")
        self.back_up()
        self.assertIn("does not hold the key", self.problem())
        (self.directory / "key").write_text("correct horse")
        stop(self.server)
        with patch.object(repository, "PATIENCE", 5):
            self.back_up()
        self.assertIn("connection refused", self.problem())
        self.serve()
        self.back_up(repository="/var/not-mounted")
        self.assertIn("mount the storage", self.problem())
        self.assertEqual((self.back_up(), self.problem(), len(self.catalog().backups)), ([], "", 2))
        self.serve("--append-only")
        self.assertIn("retention: ", self.back_up(keep={"last": 1})[0])
        run("mv", f"{self.directory}/store/campus", f"{self.directory}/store/elsewhere")
        self.back_up()
        self.assertIn("there is no repository", self.problem())

    def test_full_repository(self) -> None:
        volume, path = self.file_volume()
        scribble(path, "qcow2", 0, MIB)
        self.back_up()
        run("cp", path, f"{self.directory}/first")
        self.serve(f"--max-size={5 * MIB}")
        scribble(path, "qcow2", 0, 40 * MIB)
        with patch.object(repository, "PATIENCE", 5):
            self.back_up(keep={"last": 1})
        self.assertIn("507", self.problem())
        [whole] = self.manifests(volume["id"])
        self.assert_same(f"{self.directory}/first", "qcow2", whole["disks"][0])

    def test_damage_fails_a_restore(self) -> None:
        volume, path = self.file_volume()
        scribble(path, "qcow2", 0, 4 * MIB)
        self.back_up()
        [manifest] = self.manifests(volume["id"])
        pack = max((self.directory / "store").glob("*/data/*/*"), key=lambda each: each.stat().st_size)
        scribble(str(pack), "raw", 2 * MIB, 512)
        with patch.object(repository, "PATIENCE", 5), self.assertRaisesRegex(Failure, "verification failed"):
            self.restored(manifest["disks"][0])
        catalog = self.catalog()
        catalog.forget([each.snapshot["id"] for each in catalog.layers.values()])
        with self.assertRaisesRegex(Failure, "is damaged"):
            self.manifests(volume["id"])

    def test_an_unreadable_manifest_keeps_its_layers(self) -> None:
        volume, _ = self.file_volume()
        self.back_up()
        [backup] = [each for each in self.catalog().backups if each.tag("subject") == volume["id"]]
        file = self.directory / "store/campus/snapshots" / backup.snapshot["id"]
        whole = file.read_bytes()
        file.write_bytes(whole[::-1])
        run("rm", "-rf", f"{self.settings.work}/cache")
        self.assertIn("failed to load snapshot", " ".join(self.back_up()))
        file.write_bytes(whole)
        self.assertEqual(len(self.manifests(volume["id"])), 2)

    def test_a_raw_volume_cannot_name_a_file_of_the_host(self) -> None:
        _, path = self.file_volume()
        run("qemu-img", "create", "-f", "qcow2", "-b", f"{self.directory}/key", "-F", "raw", path, "1G")
        os.truncate(path, 1 << 30)
        self.assertIn("may be raw or qcow2", self.back_up()[0])
        self.assertEqual(self.catalog().layers, {})

    def test_names_why_a_disk_cannot_be_opened(self) -> None:
        _, path = self.file_volume()
        run("qemu-img", "rebase", "-u", "-F", "raw", "-b", "missing", path)
        self.assertIn("Could not open backing file", self.back_up()[0])

    def test_gives_way_to_the_owner_and_lists_gaps(self) -> None:
        volume, path = self.file_volume(500)
        # All of it counts as data.
        endless = json.dumps({"file": {"driver": "null-co", "size": 500 << 30}})
        run("qemu-img", "rebase", "-u", "-F", "raw", "-b", f"json:{endless}", path)
        self.api.volume("rbd")["encrypted"] = True
        call = self.api.call

        def attach(*request: str) -> object:
            if succeeds("pgrep", "qemu-nbd"):
                volume["status"] = "reserved"
            return call(*request)

        with patch.object(self.api, "call", attach):
            self.assertIn("changed during the backup", self.back_up()[0])
        until("the volume is still open", 5, lambda: not succeeds("pgrep", "-r", "R,S", "qemu-nbd"))
        subjects = report.status(self.settings, self.records)["subjects"]
        self.assertEqual([each["notCovered"] for each in subjects if each["notCovered"]],
                         ["it is encrypted with a key outside Barbican"])

    def test_another_host_finishes_a_killed_run(self) -> None:
        volume, path = self.file_volume(2)
        # Reading it takes longer than the test's pause between two looks.
        for offset in range(0, 600, 100):
            scribble(path, "qcow2", offset * MIB, 100 * MIB)
        self.assertFalse(scheduler.is_due(self.settings, self.records))
        self.records.update("cloud", since=time.time() - 86400)
        with patch.object(records, "LEASE_SECONDS", 6):
            first = self.in_background(lambda: scheduler.due(self.settings))
            until("nothing is read", 60, lambda: succeeds("pgrep", "qemu-nbd"))
            with self.assertRaises(records.Busy):
                scheduler.run_now(self.settings, {})
            self.kill(first)
            self.assertIn("was interrupted", until("it is not reported", 20, self.problem))
            until("it is not due again", 70, lambda: scheduler.is_due(self.settings, self.records))
            scheduler.due(self.settings)
        self.assertEqual((self.problem(), scheduler.is_due(self.settings, self.records)), ("", False))
        self.assertEqual([each.tag("kind") for each in self.catalog().backups], ["control-plane", "volume"])
        self.assert_same(path, "qcow2", self.manifests(volume["id"])[0]["disks"][0])

    def test_a_host_that_loses_the_database_stops_before_its_lease_ends(self) -> None:
        def work() -> None:
            with self.records.lease("backup"):
                time.sleep(60)

        with patch.object(records, "LEASE_SECONDS", 12):
            holder = self.in_background(work)
        until("it has no lease", 10, lambda: self.records.holder("backup"))
        os.rename(ROOT / "database.sock", ROOT / "away.sock")
        holder.join(30)
        os.rename(ROOT / "away.sock", ROOT / "database.sock")
        self.assertEqual(holder.exitcode, -9)
        self.assertTrue(self.records.holder("backup"))
