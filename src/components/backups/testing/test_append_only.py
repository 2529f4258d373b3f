"""An append-only REST server with a login for the control hosts, and the operator's expiry through a second server."""
import json
import time
from contextlib import suppress
from datetime import datetime, timezone
from typing import Any

import report
import scheduler
from bench import MIB, PORT, Bench, listens, scribble, start, stop
from catalog import tags
from expiry import expire
from records import Busy
from repository import Repository
from settings import Failure, Json, run

DAY = 86400


def login(user: str) -> Json:
    return {"RESTIC_REST_USERNAME": user, "RESTIC_REST_PASSWORD": f"secret of {user}"}


class AppendOnlyTest(Bench):
    def setUp(self) -> None:
        super().setUp()
        stop(self.server)
        self.server = self.serve_to("host", PORT, "--append-only")
        self.addCleanup(stop, self.serve_to("operator", PORT + 1))
        self.settings = self.settings._replace(append_only=True, credentials=json.dumps(login("host")))
        self.repository = Repository(self.settings)

    def serve_to(self, user: str, port: int, *options: str) -> Any:
        users = str(self.directory / user)
        run("htpasswd", "-cbB", users, *login(user).values())
        return start("restic-rest-server", f"--htpasswd-file={users}", f"--listen=127.0.0.1:{port}",
                     f"--path={self.directory}/store", *options, ready=lambda: listens(port))

    def expire(self, keep: dict[str, int], user: str = "operator", port: int = PORT + 1) -> Json:
        request = {**scheduler.retention(self.settings, {}), "keep": keep, "environment": login(user),
                   "repository": f"rest:http://127.0.0.1:{port}/campus",
                   "options": [*self.settings.restic_options, "--no-cache"]}
        return expire({**request, "agreed": expire(request)["snapshots"]})

    def add(self, name: str, moment: float) -> None:
        pairs = tags(self.records.cloud_ids()[0], "volume", [("subject", "v"), ("backup", name)])
        when = time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(moment))
        self.repository.backup(pairs, [f"--time={when}", "--stdin-filename=v.json", "--stdin-from-command", "date"])

    def files(self) -> set[str]:
        return {str(each) for each in (self.directory / "store").rglob("*") if each.is_file()
                and each.parent.name != "locks"}

    def test_a_control_host_deletes_nothing_and_goes_on(self) -> None:
        volume, path = self.file_volume()
        scribble(path, "qcow2", 0, MIB)
        self.assertEqual(self.back_up(), [])
        self.add("old", time.time() - 9 * DAY)
        self.add("new", time.time())
        before, old = self.files(), self.catalog().backups[0].snapshot["id"]
        for words in (("forget", old), ("repair", "index", "--read-all-packs"), ("prune", "--max-unused=0")):
            with suppress(Failure):
                self.repository.restic(*words)
        self.assertRaisesRegex(Failure, "refuses to remove", self.expire, {"last": 1}, "host", PORT)
        self.assertRaisesRegex(Failure, "401", self.expire, {"last": 1}, "host")
        scribble(path, "qcow2", 0, MIB)
        self.assertEqual(self.back_up(keep={"last": 1}), [])
        self.assertLess(before, self.files())
        found = report.status(self.settings, self.records)
        self.assertEqual((report.health(found)[0], self.records.get("run")["retryAt"]), (True, None))
        self.assertEqual([each["backup"] for each in self.expire({"last": 1})["expired"]], ["old"])
        self.assertNotIn(old, [each.snapshot["id"] for each in self.catalog().backups])
        self.assert_same(path, "qcow2", self.manifests(volume["id"])[-1]["disks"][0])

    def test_a_server_that_allows_deletions_is_reported(self) -> None:
        self.serve()
        self.assertRegex(" ".join(self.back_up()), "^backups.appendOnly: the server does not refuse deletions")

    def test_forged_snapshots_displace_no_backup(self) -> None:
        self.repository.open(may_create=True)
        today = time.time() // DAY * DAY
        days = {day: datetime.fromtimestamp(day, timezone.utc) for day in (today - n * DAY for n in range(4, 40))}
        sunday = next(day for day, date in days.items() if date.weekday() == 6)
        months_end = next(day - DAY for day, date in days.items() if date.day == 1)
        real = {"yesterday": today - DAY, "sunday": sunday, "month": months_end}
        for name, day in {**real, "expired": today - 200 * DAY, "oldest": today - 300 * DAY}.items():
            self.add(name, day + 7200)
        for number, day in enumerate([today - DAY, sunday, months_end, today - 100 * DAY]):
            self.add(f"forged-{number}", day + 7300)
        keep = {"last": 1, "daily": 3, "weekly": 2, "monthly": 3}
        displaced, _ = self.catalog().expired(self.records.cloud_ids(), keep, set())
        self.assertLessEqual(set(real), {each.tag("backup") for each in displaced}, "restic's policy alone")
        self.records.update("subject/v", provenBackup="oldest")
        self.expire(keep)
        left = {each.tag("backup") for each in self.catalog().backups if "forged" not in each.tag("backup")}
        self.assertEqual(left, {*real, "oldest"})
        self.add("future", today + 9 * DAY)
        self.assertRaisesRegex(Failure, "or it is forged", self.expire, keep)

    def test_expiry_waits_for_runs_restores_and_the_release(self) -> None:
        for lane in ("backup", "restore"):
            with self.records.lease(lane):
                self.assertRaisesRegex(Busy, lane, self.expire, {"last": 1})
        self.records.update("hold", since=time.time())
        self.assertRaisesRegex(Failure, "hastack backups release", self.expire, {"last": 1})
