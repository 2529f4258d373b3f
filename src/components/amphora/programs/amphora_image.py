"""Builds, uploads and tags the amphora image. Written by hastack; local changes are overwritten.

Octavia boots the newest image of its project that has the tag. An image gets the tag only when it is complete. Older
ones lose the tag and are kept, because amphorae may run from them. Only what an interrupted upload left is deleted.
"""
import fcntl
import glob
import hashlib
import os
import shutil
import socket
import subprocess
from datetime import datetime, timedelta, timezone

from amphora_api import Cloud, Json, Refused

BUILD = os.path.join(os.path.dirname(__file__), "build-image.sh")
DIRECTORY = "/var/lib/hastack/amphora-image"
NAME = "hastack-amphora"
# The root file system, a raw disk and its copy.
GIB_TO_BUILD = 5
# The timeout of this step, in cloud.ts.
LONGEST_UPLOAD = timedelta(hours=1)


def ensure_image(cloud: Cloud, settings: Json) -> None:
    if cloud.may_change:
        os.makedirs(DIRECTORY, exist_ok=True)
        # Held until this process ends, so no other one on this host is uploading.
        fcntl.flock(os.open(DIRECTORY, os.O_RDONLY), fcntl.LOCK_EX)
    tag = settings["imageTag"]
    with open(BUILD, "rb") as script:
        recipe = hashlib.sha256(script.read()).hexdigest()
    version = subprocess.check_output(["dpkg-query", "-W", "-f", "${Version}", "python3-octavia"], text=True)
    tagged = images(cloud, {"tag": tag, "status": "active"})
    if tagged and is_current(tagged[0], recipe, version):
        remove_unfinished(cloud)
    else:
        cloud.announce("build and upload the amphora image")
        remove_unfinished(cloud)
        build(settings["imageFormat"])
        image = upload(cloud, settings["imageFormat"], {"hastack_recipe": recipe, "hastack_octavia": version})
        cloud.image.put(f"/v2/images/{image}/tags/{tag}")
        tagged = images(cloud, {"tag": tag, "status": "active"})
    for old in tagged[1:]:
        cloud.announce(f"untag the image {old['id']}")
        cloud.image.delete(f"/v2/images/{old['id']}/tags/{tag}")


def images(cloud: Cloud, query: Json) -> list[Json]:
    """Ours, the newest first."""
    params = {"owner": cloud.project, "name": NAME, "sort": "created_at:desc", **query}
    found = cloud.image.get("/v2/images", params=params).json()["images"]
    expected = {"owner": cloud.project, "name": NAME, "status": query["status"]}
    return [each for each in found if "hastack_recipe" in each and expected.items() <= each.items()]


def remove_unfinished(cloud: Cloud) -> None:
    """The lock says nothing about other hosts: their uploads count as running for as long as one may take."""
    for image in images(cloud, {"status": "queued"}) + images(cloud, {"status": "saving"}):
        age = datetime.now(timezone.utc) - datetime.fromisoformat(image["updated_at"])
        if image.get("hastack_host") == socket.gethostname() or age > LONGEST_UPLOAD:
            cloud.announce(f"delete the image {image['id']}, whose upload was interrupted")
            cloud.image.delete(f"/v2/images/{image['id']}")


def is_current(image: Json, recipe: str, version: str) -> bool:
    compare = ["dpkg", "--compare-versions", image.get("hastack_octavia", ""), "ge", version]
    return bool(image["hastack_recipe"] == recipe) and subprocess.call(compare) == 0


def build(disk_format: str) -> None:
    # What a killed run left must not count as used. Its build may still be running, and then holds this lock.
    subprocess.check_call(["flock", "lock", "rm", "-rf", "--one-file-system", "build", "image"], cwd=DIRECTORY)
    free = shutil.disk_usage(DIRECTORY).free / 2**30
    if free < GIB_TO_BUILD:
        raise Refused(f"Building the amphora image needs {GIB_TO_BUILD} GiB in {DIRECTORY}; {free:.1f} GiB are free.")
    patterns = ("sources.list", "sources.list.d/*.list", "sources.list.d/*.sources")
    sources = [path for pattern in patterns for path in sorted(glob.glob("/etc/apt/" + pattern))]
    # The host serves a cloud meanwhile.
    if subprocess.call(["nice", "ionice", "-n7", "sh", BUILD, DIRECTORY, disk_format, *sources]) != 0:
        raise Refused("The amphora image could not be built; the cause is above.")


def upload(cloud: Cloud, disk_format: str, properties: Json) -> str:
    fields = {"disk_format": disk_format, "container_format": "bare", "visibility": "private", **properties}
    image = cloud.image.post("/v2/images", json={"name": NAME, "hastack_host": socket.gethostname(), **fields}).json()
    path = os.path.join(DIRECTORY, "image")
    try:
        with open(path, "rb") as data:
            headers = {"Content-Type": "application/octet-stream"}
            # A second attempt with a new token would send only the rest of the file.
            options = {"allow_reauth": False, "timeout": 600, "log": False}
            cloud.image.put(f"/v2/images/{image['id']}/file", data=data, headers=headers, **options)
    finally:
        os.remove(path)
    return str(image["id"])
