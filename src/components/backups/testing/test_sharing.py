"""A repository that another cloud uses too, and one that goes away for a while."""
import os
import signal
import subprocess
import threading
import time
from typing import Any
from unittest.mock import patch

import report
import repository
import scheduler
from bench import MIB, Bench, digest, scribble, stop, succeeds
from repository import LOCKED, Repository, RepositoryFailure
from settings import until
from take import Taker

# 0.2.0 gave up after 60 s. The default keeps the test short; the promise is 300.
OUTAGE_SECONDS = int(os.environ.get("OUTAGE_SECONDS", 70))
ENDLESS = ("backup", "--stdin-from-command", "--", "sleep", "600")


class SharingTest(Bench):
    def setUp(self) -> None:
        super().setUp()
        self.repository.open(may_create=True)
        self.other = Repository(self.settings._replace(work=f"{self.directory}/other"))

    def stock(self, *words: str) -> list[str]:
        """As 0.2.0 runs restic: under the host's name."""
        return ["restic", *self.settings.restic_options, *words]

    def begin(self, command: list[str]) -> "subprocess.Popen[bytes]":
        process = subprocess.Popen(command, env=self.other.environment, stdout=subprocess.DEVNULL, process_group=0)
        self.addCleanup(repository.stop, process)
        return process

    def elsewhere(self, command: list[str]) -> list[str]:
        """On a host of the same name, which does not see this one's processes."""
        return ["unshare", "--pid", "--fork", "--mount-proc", *command]

    def locks(self) -> list[str]:
        return [path.name for path in (self.directory / "store/campus/locks").iterdir() if len(path.name) == 64]

    def begin_prune(self) -> "subprocess.Popen[bytes]":
        """Stopped while it holds the exclusive lock."""
        prune = self.begin(self.other.command(("prune",)))
        while not self.locks():
            self.assertIsNone(prune.poll())
            time.sleep(0.005)
        prune.send_signal(signal.SIGSTOP)
        self.addCleanup(prune.kill)
        return prune

    def test_no_live_lock_is_removed_and_no_prune_overlaps_a_backup(self) -> None:
        new, old = self.other.command, lambda words: self.stock(*words)
        for name, backing_up, pruning in (("both new", self.repository.command, new), ("0.2.0 backs up", old, new),
                                          ("0.2.0 prunes", self.repository.command, old)):
            with self.subTest(name):
                backup = self.begin(backing_up(ENDLESS))
                held = until("it has no lock", 30, self.locks)
                self.assertEqual(self.begin(self.elsewhere(pruning(("unlock",)))).wait(), 0)
                self.assertEqual(self.locks(), held)
                self.assertEqual(self.begin(self.elsewhere(pruning(("prune",)))).wait(), LOCKED)
                repository.stop(backup)

    def test_the_lock_of_a_dead_process_of_this_host_is_removed(self) -> None:
        backup = self.begin(self.repository.command(ENDLESS))
        until("it has no lock", 30, self.locks)
        stop(backup)
        Repository(self.settings).open()
        self.assertEqual(self.locks(), [])

    def test_retention_that_meets_a_lock_is_repeated_and_at_last_an_error(self) -> None:
        backup = self.begin(self.other.command(ENDLESS))
        until("it has no lock", 30, self.locks)
        self.assertEqual(self.back_up(), [])
        self.assertRegex(report.status(self.settings, self.records)["retentionPostponed"], r"is locked by PID \d+ on")
        self.records.update("run", postponedSince=time.time() - 2 * 86400)
        self.assertIn("retention has been postponed since", self.back_up(keep={"last": 1})[0])
        repository.stop(backup)
        self.assertLess(self.records.get("run")["retryAt"], time.time() + 3601)
        self.records.update("run", retryAt=time.time())
        scheduler.due(self.settings._replace(keep={"last": 1}))
        found = report.status(self.settings, self.records)
        self.assertEqual((found["errors"], found["retentionPostponed"], len(self.catalog().backups)), ([], None, 1))

    def test_a_restore_and_a_prune_wait_for_each_other(self) -> None:
        source, copy = self.directory / "source", self.directory / "copy"
        source.write_bytes(os.urandom(4 * MIB))
        self.repository.save("disk", [], ["cat", str(source)])
        [snapshot] = self.repository.snapshots()
        prune = self.begin_prune()
        self.repository.lock_reads()
        sender = threading.Thread(target=self.repository.send, daemon=True, args=(snapshot, [
            "sh", "-c", 'head -c 1 >"$0"; until [ -e "$0.go" ]; do sleep 0.1; done; cat >>"$0"', str(copy)]))
        sender.start()
        self.addCleanup(copy.with_suffix(".go").touch)
        sender.join(6)
        self.assertEqual(copy.read_bytes(), b"", "it reads during the prune")
        prune.send_signal(signal.SIGCONT)
        until("nothing is read", 60, copy.read_bytes)
        self.assertRaisesRegex(RepositoryFailure, "is locked", self.other.restic, "prune")
        copy.with_suffix(".go").touch()
        sender.join()
        self.assertEqual(digest("cat", str(copy)), digest("cat", str(source)))

    def test_a_full_repository_can_be_read(self) -> None:
        self.repository.save("disk", [], ["echo", "whole"])
        self.serve("--max-size=1")
        with patch.object(repository, "SHORT_PATIENCE", 3):
            self.repository.lock_reads()
        self.assertEqual(self.repository.text(self.repository.snapshots()[0]), "whole\n")

    def test_an_outage_during_a_disk_only_delays_the_run(self) -> None:
        volume, path = self.file_volume()
        scribble(path, "qcow2", 0, 40 * MIB)

        def interrupt() -> None:
            while not succeeds("pgrep", "qemu-nbd"):
                time.sleep(0.05)
            stop(self.server)
            time.sleep(OUTAGE_SECONDS)
            self.serve()

        outage = threading.Thread(target=interrupt, daemon=True)
        outage.start()
        started = time.monotonic()
        self.assertEqual(self.back_up(), [])
        self.assertGreater(time.monotonic() - started, OUTAGE_SECONDS)
        self.assert_same(path, "qcow2", self.manifests(volume["id"])[0]["disks"][0])

    def test_a_run_that_an_outage_ends_is_repeated_soon(self) -> None:
        def next_run_in() -> int:
            self.records.update("run", retryAt=time.time())
            scheduler.due(self.settings)
            last = self.records.get("run")
            return round(float(last["retryAt"] or last["finished"]) - float(last["finished"]))

        stop(self.server)
        with patch.object(repository, "PATIENCE", 1):
            self.assertEqual([next_run_in() for _ in range(4)], [180, 180, 180, 3600])
        self.serve()
        self.assertEqual((next_run_in(), len(self.catalog().backups)), (0, 1))

    def test_a_disk_that_always_ends_the_run_goes_last(self) -> None:
        first, *others = (self.api.volume("nfs")["id"] for _ in range(3))
        tried = []

        def take(_: Taker, subject: Any) -> Any:
            tried.append(subject.id)
            if subject.id == first:
                raise RepositoryFailure("the link broke")
            return {"backup": "b", "consistency": "stopped", "disks": [], "storedBytes": 0}

        with patch.object(Taker, "take", take):
            self.back_up()
            self.back_up()
        self.assertEqual(tried, [first, *others, first])
