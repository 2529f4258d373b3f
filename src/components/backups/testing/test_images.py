"""Images, through real restic and keystoneauth. Glance is a model; backups-images.test.ts has the real one."""
import json
import os
import time
from typing import Any
from unittest.mock import patch

import cloud
import report
from bench import MIB, Bench, scribble
from glance_model import GlanceModel
from repository import Repository
from restoring import restore
from retention import DAY, expired_images, protected
from settings import Failure, Json, read_settings

# Before the bench replaces them.
LOG_IN, CALL = cloud.Cloud.__init__, cloud.Cloud.call


class ImagesTest(Bench):
    def setUp(self) -> None:
        super().setUp()
        self.glance = GlanceModel()
        self.addCleanup(self.glance.shutdown)
        for name, more in (("scheduler", {"endpoints": dict.fromkeys(("identity", "image"), self.glance.url)}),
                           ("secrets", {"login": dict.fromkeys(("user", "password", "project"), "x")})):
            file = self.directory / f"{name}.json"
            file.write_text(json.dumps({**json.loads(file.read_text()), **more}))
        self.settings = read_settings(self.directory)

        def call(own: Any, method: str, service: str, path: str, body: Any = None) -> Any:
            if service == "image":
                return CALL(own, method, service, path, body)
            return self.api.call(method, service, path)

        setattr(cloud.Cloud, "__init__", LOG_IN)
        setattr(cloud.Cloud, "call", call)
        self.data = os.urandom(3 * MIB + 5)

    def restore(self, wanted: str) -> Json:
        [made] = restore(self.settings, {"kind": "image", "wanted": wanted})["restored"]
        return self.glance.images[made["id"]]

    def test_each_image_is_read_once_and_comes_back_private(self) -> None:
        image = self.glance.add(self.data, name="debian", visibility="public", hw_disk_bus="scsi", protected=True,
                                tags=["stable", "hastack:campus"], os_glance_failed_import="")
        hidden = self.glance.add(b"h", os_hidden=True, visibility="community")
        hidden.update(status="deactivated", os_hash_value=None)
        for data, owner in ((b"a", "service"), (b"b", "not selected"), (None, "p1"), (b"", "p1")):
            self.glance.add(data, owner=owner)
        last = self.glance.add(b"on the third page")
        self.assertEqual(self.back_up(), [])
        image["name"] = "debian-13"
        self.assertEqual((self.back_up(), self.glance.downloads), ([], [image["id"], last["id"], hidden["id"]]))
        self.assertEqual([each.tag("name") for each in self.catalog().backups if each.tag("kind") == "image"],
                         ["debian", "", "", "debian-13"])
        self.assertEqual(report.status(self.settings, self.records)["images"], 3)
        copy = self.restore("debian-13")
        self.assertEqual(self.glance.data[copy["id"]], self.data)
        self.assertEqual([copy[name] for name in ("name", "owner", "visibility", "hw_disk_bus", "tags")],
                         ["debian-13-restored", "p1", "private", "scsi", ["stable"]])
        self.assertIs(self.restore("debian-13"), copy)
        self.assertEqual(self.restore(hidden["id"])["status"], "deactivated")

    def test_data_that_differs_from_its_checksum_is_no_backup(self) -> None:
        changed, cut, good = (self.glance.add(self.data, name=name)["id"] for name in ("changed", "cut", "good"))
        self.glance.data.update({changed: self.data[::-1], cut: self.data[:-1]})
        self.assertRegex("\n".join(self.back_up()), "changed: .*differs from the checksum.*\n.*cut: .*Glance sent")
        self.assertEqual([each.tag("subject") for each in self.catalog().backups], ["control-plane", good])

    def test_a_killed_or_failed_restore_leaves_no_image(self) -> None:
        image = self.glance.add(self.data, name="debian")
        self.back_up()
        del self.glance.images[image["id"]]
        with patch.object(Repository, "send", lambda *_: os._exit(9)), \
                patch("records.Records.lease"):
            self.in_background(lambda: self.restore("debian")).join()
        self.assertEqual([each["status"] for each in self.glance.images.values()], ["queued"])
        store = self.glance.store
        with patch.object(self.glance, "store", lambda name, data: store(name, data[::-1])):
            self.assertRaisesRegex(Failure, "checksum of the new image differed", self.restore, "debian")
        self.assertEqual(self.glance.images, {})
        scribble(str(max(self.directory.glob("store/*/data/*/*"), key=lambda each: each.stat().st_size)), "raw",
                 2 * MIB, 512)
        with patch("repository.PATIENCE", 5):
            self.assertRaises(Failure, self.restore, "debian")
        self.assertEqual(self.glance.images, {})

    def test_only_deleted_images_expire(self) -> None:
        stays, goes = (self.glance.add(os.urandom(99))["id"] for _ in range(2))
        self.back_up()
        del self.glance.images[goes]
        # Switched off, it still protects the backups of the images that exist.
        self.back_up(images=False)
        keep, now = {"daily": 7, "monthly": 2}, time.time()
        self.assertEqual(len(protected(self.records)), 1)
        self.assertEqual(expired_images(self.catalog(), self.records.cloud_ids(), keep, now + 91 * DAY), [])
        self.assertEqual(expired_images(self.catalog(), ["another cloud"], keep, now + 93 * DAY), [])
        with patch("job.expired_images", lambda *given: expired_images(given[0], given[1], keep, now + 93 * DAY)):
            self.assertEqual(self.back_up(), [])
        catalog = self.catalog()
        self.assertEqual([each.tag("subject") for each in catalog.backups if each.tag("kind") == "image"], [stays])
        self.assertEqual(len(catalog.layers), 1)
