"""Backs up one instance or volume: its layers, then its manifest."""
import json
import tempfile
import time
import zlib
from collections.abc import Callable
from contextlib import suppress
from functools import partial

from agents import Agents
from catalog import FORMAT, LONGEST_CHAIN, Catalog, new_id, tags
from ceph import PREFIX, Ceph, clone_of
from cloud import Cloud, Refused, stored
from disks import GIB
from inventory import DETACHED, Subject, attached, describe_server, describe_volume, is_stopped
from keys import read_key
from repository import Watch
from settings import Failure, Json

STEADY = ("ACTIVE", "SHUTOFF", "PAUSED", "SUSPENDED", "VERIFY_RESIZE", "RESCUE", "ERROR")
DAY = 86400


class Taker:
    """For one backup. `full`: it builds on no earlier one."""

    def __init__(self, cloud: Cloud, catalog: Catalog, cloud_id: str, full: bool) -> None:
        self.cloud, self.catalog, self.cloud_id, self.full = cloud, catalog, cloud_id, full
        self.agents, self.ceph = Agents(cloud.settings), Ceph(cloud.settings.host)
        self.id = new_id()
        self.stored_bytes = 0
        # Each removes a snapshot or clone that a new one replaces, once the manifest is there.
        self.superseded: list[Callable[[], None]] = []

    def take(self, subject: Subject) -> Json:
        content = self.instance(subject.id) if subject.kind == "instance" else self.volume(subject.id)
        manifest: Json = {"format": FORMAT, "backup": self.id, "kind": subject.kind, "id": subject.id,
                          "name": subject.name, "project": subject.project, "storedBytes": self.stored_bytes,
                          **content}
        disks = manifest["disks"]
        pairs = [("backup", self.id), ("subject", subject.id), ("name", subject.name),
                 ("project", subject.project["id"]), ("project-name", subject.project["name"]),
                 ("consistency", manifest["consistency"]),
                 *(("uses", layer) for disk in disks for layer in disk["layers"]),
                 *(("volume", f"{disk['volume']['id']} {disk['volume']['name'] or ''}")
                   for disk in disks if disk["volume"])]
        with tempfile.NamedTemporaryFile("w") as file:
            json.dump(manifest, file, indent=1)
            file.flush()
            self.catalog.repository.save(f"{subject.id}.json", tags(self.cloud_id, subject.kind, pairs),
                                         ["cat", file.name])
        for remove in self.superseded:
            # The sweep tries again.
            with suppress(Failure):
                remove()
        return manifest

    def instance(self, uuid: str) -> Json:
        server = self.cloud.show("compute", f"/servers/{uuid}")
        if server["status"] not in STEADY or server["OS-EXT-STS:task_state"]:
            raise Failure(f"it is {server['OS-EXT-STS:task_state'] or server['status']}")
        volumes = {each: self.cloud.show("volumev3", f"/volumes/{each}") for each in attached(server)}
        described, host = describe_server(self.cloud, server), server["OS-EXT-SRV-ATTR:host"]
        records = {each: describe_volume(self.cloud, volume) for each, volume in volumes.items()}
        unchanged = self.comparer("compute", f"/servers/{uuid}", state_of_server, server)
        with self.agents.holding(host, {"instance": uuid, "backup": self.id}) as (held, is_held):
            unchanged()
            if {disk["volume"] for disk in held["disks"]} - {None} != set(volumes):
                raise Failure("Nova and libvirt disagree about its volumes")
            if held["method"] != "ceph" and any(each["encrypted"] for each in volumes.values()):
                raise Failure("it has an encrypted volume, and a disk outside Ceph")
            if tpm := held.get("tpm"):
                tpm["key"] = read_key(self.cloud, tpm.pop("secret"))

            def watch() -> None:
                is_held()
                with suppress(Refused):
                    unchanged()

            def save(disk: Json) -> Json:
                if held["method"] == "ceph":
                    return self.from_ceph(disk["path"], disk["layer"], volumes.get(disk["volume"]))
                if not disk["open_as"] and disk["volume"]:
                    return self.from_cinder(volumes[disk["volume"]], disk["layer"], watch)
                request = {"instance": uuid, "target": disk["open_as"] or disk["target"], "role": disk["role"],
                           "bytes": disk["bytes"]}
                command = self.agents.command(host, "export-job" if disk["open_as"] else "export", request)
                return self.save_layer([disk["layer"]], disk["bytes"], command, watch)

            disks = [{**{name: disk[name] for name in ("role", "target", "bus", "device")}, **save(disk),
                      "volume": disk["volume"] and {**records[disk["volume"]], **attached(server)[disk["volume"]]}}
                     for disk in held["disks"]]
            if held["method"] != "ceph" and not all(disk["open_as"] for disk in held["disks"]):
                unchanged()
        # A suspended guest has not unmounted anything.
        consistency = "crash" if server["status"] == "SUSPENDED" else held["consistency"]
        return {"consistency": consistency, "note": held.get("note"), "heldSeconds": held.get("heldSeconds"),
                "disks": disks, "server": described, "uefiVariables": held["variables"],
                **({"tpm": tpm} if tpm else {})}

    def volume(self, uuid: str) -> Json:
        volume = self.cloud.show("volumev3", f"/volumes/{uuid}")
        layer, place = f"{self.id}.0", stored(volume, self.cloud.settings)
        if volume["status"] not in (*DETACHED, *(["in-use"] if place["store"] == "rbd" else [])):
            raise Failure(f"it is {volume['status']}")
        record = describe_volume(self.cloud, volume)
        if place["store"] == "rbd":
            image = f"{place['pool']}/{place['stored_as']}"
            self.ceph.snapshot({image: layer})
            saved = self.from_ceph(image, layer, volume)
        else:
            unchanged = self.comparer("volumev3", f"/volumes/{uuid}", state_of_volume, volume)

            def watch() -> None:
                with suppress(Refused):
                    unchanged()

            saved = self.from_cinder(volume, layer, watch)
            unchanged()
        return {"consistency": "stopped" if volume["status"] in DETACHED else "crash",
                "disks": [{"role": "volume", "volume": record, **saved}]}

    def comparer(self, service: str, path: str, state: Callable[[Json], object], before: Json) -> Watch:
        """The backup gives way to whatever the owner does."""
        def unchanged() -> None:
            if state(self.cloud.show(service, path)) != state(before):
                raise Failure("it was changed during the backup")

        return unchanged

    def from_cinder(self, volume: Json, layer: str, watch: Watch) -> Json:
        place, size = stored(volume, self.cloud.settings), volume["size"] * GIB
        command = self.agents.command(self.agents.host_of_volume(place), "export", {**place, "bytes": size})
        return self.save_layer([layer], size, command, watch)

    def from_ceph(self, image: str, layer: str, volume: Json | None) -> Json:
        """A base is a snapshot of this very image, so a disk that was rebuilt under the same name has none."""
        source = image if volume else clone_of(image, layer)
        sizes = self.ceph.sizes(image)
        # A root disk may have been rebuilt since its snapshot.
        size = sizes.pop(layer, None) or self.ceph.size(f"{image}@{PREFIX}{layer}" if volume else source)
        if not volume:
            self.superseded += [partial(self.ceph.remove_clone, clone_of(image, each)) for each in sizes]
        # The backup of its other instance builds on them too. The sweep removes them.
        elif not volume.get("multiattach"):
            self.superseded += [partial(self.ceph.remove_snapshot, each, image) for each in sizes]
        chain: list[str] = next(filter(None, map(self.catalog.chain, reversed(sizes))), [])
        # A reverted resize shrinks a disk, and the earlier layers would not fit into the restored one.
        if self.full or chain and (sizes[chain[-1]] > size or self.has_ended(chain, image)):
            chain = []
        return self.save_layer([*chain, layer], size, self.ceph.export(source, layer, chain[-1] if chain else None))

    def has_ended(self, chain: list[str], image: str) -> bool:
        """Each disk has a weekday of its own for that, or all would be read in full in the same night."""
        begun, now = ((seconds // DAY + zlib.crc32(image.encode())) // 7
                      for seconds in (self.catalog.layers[chain[0]].time, time.time()))
        return len(chain) >= LONGEST_CHAIN or begun < now

    def save_layer(self, layers: list[str], size: int, command: list[str], watch: Watch | None = None) -> Json:
        """Stores the last of `layers`."""
        self.save(f"{layers[-1]}.diff", [("layer", layers[-1]), *(("parent", each) for each in layers[-2:-1])],
                  command, watch)
        return {"bytes": size, "layers": layers}

    def save(self, name: str, pairs: list[tuple[str, str]], command: list[str], watch: Watch | None = None) -> None:
        summary = self.catalog.repository.save(name, tags(self.cloud_id, "layer", pairs), command, watch)
        self.stored_bytes += summary["data_added_packed"]


def state_of_server(server: Json) -> object:
    # The time also reveals a start and a stop between two looks.
    stopped = server["updated"] if is_stopped(server) or server["status"] == "SUSPENDED" else None
    return (server["status"], server["OS-EXT-STS:task_state"], server["OS-EXT-SRV-ATTR:host"],
            sorted(attached(server)), stopped)


def state_of_volume(volume: Json) -> object:
    return volume["status"], volume["updated_at"], volume["size"], volume.get("os-vol-host-attr:host")
