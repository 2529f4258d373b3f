"""Streams the data of an image, for restic: `glance.py DIRECTORY REQUEST`. It fails unless the checksums agree.

Manual: https://docs.openstack.org/api-ref/image/v2/#image-data
"""
import hashlib
import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from cloud import Cloud, reason_of
from settings import PROGRAMS, Failure, Json, Settings, read_settings

PIECE = 1 << 20
# Glance answers an upload when its store has all of it.
SILENCE_SECONDS = 600


def command(settings: Settings, **request: object) -> list[str]:
    return [sys.executable, "-B", str(PROGRAMS / "glance.py"), str(settings.host.directory), json.dumps(request)]


def download(cloud: Cloud, request: Json) -> None:
    """Writes the SHA-512 to the file `sum`. Glance has no checksum of a snapshot that Nova has cloned in Ceph."""
    image = cloud.show("image", f"/images/{request['image']}")
    algorithm, expected = (image["os_hash_algo"], image["os_hash_value"]) if image.get("os_hash_value") else (
        "md5", image.get("checksum"))
    sums, size = {name: hashlib.new(name) for name in {"sha512", algorithm if expected else "sha512"}}, 0
    for piece in transfer(cloud, "GET", image["id"], stream=True).iter_content(PIECE):
        size += sys.stdout.buffer.write(piece)
        for each in sums.values():
            each.update(piece)
    if size != image["size"]:
        raise Failure(f"Glance sent {size} of {image['size']} bytes")
    if expected and sums[algorithm].hexdigest() != expected:
        raise Failure("its data differs from the checksum that Glance has recorded")
    Path(request["sum"]).write_text(sums["sha512"].hexdigest())


class Upload:
    """Standard input. The last piece is sent only if all is right, so Glance never activates a wrong image."""

    def __init__(self, request: Json) -> None:
        self.size, self.sha512 = int(request["bytes"]), request["sha512"]

    def __len__(self) -> int:
        return self.size

    def __iter__(self) -> Iterator[bytes]:
        found, left = hashlib.sha512(), self.size
        while left:
            piece = sys.stdin.buffer.read(min(PIECE, left))
            found.update(piece)
            left -= len(piece)
            if not piece or (not left and found.hexdigest() != self.sha512):
                raise Failure("the backup differs from its checksum, or ends early")
            yield piece


def transfer(cloud: Cloud, method: str, image: str, **options: Any) -> Any:
    from keystoneauth1.exceptions import ClientException

    try:
        response = cloud.session.request(f"{cloud.settings.endpoints['image']}/images/{image}/file", method,
                                         headers={"Content-Type": "application/octet-stream"}, raise_exc=False,
                                         log=False, timeout=SILENCE_SECONDS, **options)
    except ClientException as error:
        raise Failure(f"Glance: {error}") from None
    if not response.ok:
        raise Failure(f"Glance refused: {reason_of(response)}")
    return response


def main(directory: str, text: str) -> None:
    cloud, request = Cloud(read_settings(Path(directory))), json.loads(text)
    if "sum" in request:
        download(cloud, request)
    else:
        transfer(cloud, "PUT", request["image"], data=Upload(request))


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except (Failure, OSError) as failure:
        sys.exit(str(failure))
