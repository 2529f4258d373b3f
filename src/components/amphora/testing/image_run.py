"""Runs amphora_image.py in DIRECTORY against a fake Glance and prints what it did: image_run.py DIRECTORY MODE IMAGES.

The disk is full while anything of an earlier build is on it. Glance ignores filters, except the tag.
"""
import json
import os
import subprocess
import sys
from types import SimpleNamespace
from unittest.mock import Mock, patch

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "../programs"))
sys.modules.update(keystoneauth1=Mock(), oslo_config=Mock())
import amphora_api  # noqa: E402
import amphora_image  # noqa: E402

directory, mode, images = sys.argv[1], sys.argv[2], json.loads(sys.argv[3])
amphora_image.DIRECTORY = directory
amphora_image.BUILD = os.path.join(directory, "recipe")
with open(amphora_image.BUILD, "w", encoding="utf-8") as recipe:
    recipe.write('touch "$1"/image')
patch("socket.gethostname", lambda: "ctl1").start()
patch("subprocess.check_output", return_value="16.0.0").start()
patch("shutil.disk_usage", lambda path: Mock(free=0 if {"build", "image"} & set(os.listdir(path)) else 2**40)).start()


def delete(path: str) -> None:
    is_locked = subprocess.call(["flock", "--nonblock", directory, "true"]) != 0
    print("DELETE", path, "locked" if is_locked else "unlocked")


cloud = amphora_api.Cloud.__new__(amphora_api.Cloud)
cloud.project, cloud.may_change = "service", mode == "apply"
cloud.image = SimpleNamespace(
    get=lambda _path, params: Mock(json=lambda: {"images": [] if "tag" in params else images}),
    post=lambda _path, json: Mock(json=lambda: {"id": f"of-{json['hastack_host']}"}),
    put=lambda path, **_options: print("PUT", path),
    delete=delete,
)
try:
    amphora_image.ensure_image(cloud, {"imageTag": "amphora", "imageFormat": "raw"})
except (amphora_api.Needed, amphora_api.Refused) as reason:
    print(reason)
