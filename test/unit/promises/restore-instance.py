"""Restores an instance into the model of an empty cloud, and prints that as JSON: restore-instance.py FIXTURE WORK"""
import json
import sys
from types import SimpleNamespace

from catalog import Catalog
from cloud_model import CloudModel
from repository import Repository
from test_restore import World

fixture, work = sys.argv[1:]
catalog = Catalog(Repository(SimpleNamespace(repository=f"{fixture}/repository", work=work, credentials="{}",
                                             restic_options=[f"--password-file={fixture}/key"])))
world = World()
world.model = CloudModel()
world.backups, world.layers, world.manifest = catalog.backups, catalog.layers, catalog.manifest
world.restore("instance", "web")
made = {kind: list(objects.values()) for kind, objects in world.model.objects.items()}
print(json.dumps({**made, "written": [snapshot["paths"][0] for snapshot in world.written]}))
