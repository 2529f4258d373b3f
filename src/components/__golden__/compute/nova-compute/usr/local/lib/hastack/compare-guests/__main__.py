"""Prints `UUID DESCRIPTION` for each guest of this host that Nova has no record of, and keeps its base images.

Fails if libvirt or Nova does not answer.
"""
import json
import os
import struct
import sys
from contextlib import suppress
from typing import Any

from list_guests import guests
from nova_api import api


def is_unknown(nova: Any, uuid: str) -> bool:
    """Only Nova's own 404 counts: it answers 500 while a database is down."""
    answer = nova.get(f"/servers/{uuid}", raise_exc=False)
    if answer.status_code == 404 and "itemNotFound" in answer.json():
        return True
    answer.raise_for_status()
    return False


def keep_base_images(guest: dict[str, Any]) -> None:
    """Nova removes a base image that no known instance uses, a day after its last modification."""
    for disk in guest["disks"]:
        if disk["volume"] is None and disk["format"] == "qcow2":
            with suppress(FileNotFoundError), open(disk["source"], "rb") as file:
                offset, length = struct.unpack(">8xQI", file.read(20))
                file.seek(offset)
                os.utime(file.read(length))


def main(config: str, host: str) -> None:
    own = {guest["id"] for guest in guests()}
    if not own:
        return
    nova = api(config=config)
    # One request settles nearly all. A guest that is being moved or built is recorded on another host, or on none.
    listed = nova.get("/servers", params={"all_tenants": 1, "host": host}).json()["servers"]
    unknown = {uuid for uuid in own - {server["id"] for server in listed} if is_unknown(nova, uuid)}
    # Listed again: a delete removes the guest before its record.
    for guest in guests() if unknown else []:
        if guest["id"] in unknown:
            keep_base_images(guest)
            print(guest["id"], f"({json.dumps(guest['name'])}, {'running' if guest['running'] else 'stopped'})")


if __name__ == "__main__":
    main(*sys.argv[1:])
