"""The inventory of a cloud with many projects, against cloud_model.py and SQLite."""
import sqlite3
import unittest
from types import SimpleNamespace
from typing import Any

from cloud import Cloud
from cloud_model import CloudModel
from job import Job
from records import Records
from settings import Failure


class InventoryTest(unittest.TestCase):
    def setUp(self) -> None:
        self.model, self.statements = CloudModel(), 0
        for number in range(1200):
            project = self.model.add("projects", {"name": f"student-{number}", "domain_id": "default"})
            self.model.add("servers", {"name": "desktop", "tenant_id": project["id"], "metadata": {}, "image": ""})
        self.database = sqlite3.connect(":memory:")
        self.addCleanup(self.database.close)
        self.database.execute("CREATE TABLE records (name PRIMARY KEY, value)")
        settings: Any = SimpleNamespace(endpoints={"identity": "", "compute": ""}, projects=["*"])
        self.job = job = Job.__new__(Job)
        job.settings, job.records, job.cloud, job.errors = settings, Records(settings), Cloud.__new__(Cloud), []
        vars(job.records).update(sql=self.sql)
        vars(job.cloud).update(settings=settings, me=lambda: ("scheduler", "service"),
                               call=lambda *request: self.model.call(None, *request))

    def sql(self, statement: str, *values: object) -> list[Any]:
        self.statements += 1
        return self.database.execute(statement.replace("%s", "?"), values).fetchall()

    def test_covers_the_instances_of_every_project(self) -> None:
        for self.model.list_limit in (None, 100):
            with self.subTest(list_limit=self.model.list_limit):
                self.assertEqual(len(self.job.inventory().subjects), 1200)

    def test_refuses_a_truncated_list_that_cannot_be_continued(self) -> None:
        page = {"roles": [{"id": "a"}], "links": {"next": "/roles?marker=a"}, "truncated": True}
        vars(self.job.cloud).update(call=lambda *_: page)
        self.assertRaisesRegex(Failure, "list_limit", self.job.cloud.all, "identity", "/roles")

    def test_lists_the_instances_after_a_page_that_one_in_build_has_cut_short(self) -> None:
        servers = [{"id": str(number), "status": "ACTIVE" if number else "BUILD"} for number in range(300)]
        pages = {"limit=200": servers[:199], "limit=200&marker=198": servers[150:]}
        vars(self.job.cloud).update(call=lambda _method, _service, path: {"servers": pages[path.split("?")[1]]})
        self.assertEqual(self.job.cloud.all("compute", "/servers/detail"), servers)

    def test_writes_only_the_records_that_change(self) -> None:
        self.job.inventory()
        self.assertEqual((self.statements, len(self.job.records.under("subject"))), (4, 1200))
        server = next(iter(self.model.of("servers").values()))
        server["name"], self.statements = "renamed", 0
        self.job.inventory()
        self.assertEqual(self.statements, 2)
        self.assertEqual(self.job.records.get(f"subject/{server['id']}")["name"], "renamed")
