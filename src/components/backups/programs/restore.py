"""Restores one backup as new objects: OpenStack creates empty disks, and the agents fill them.

The service user is a member of the project meanwhile. What it creates bears a mark, which is recorded first, so the
next run can remove what a killed one has left. Nothing without that mark is ever written to or deleted.
"""
import json
import secrets
from collections.abc import Iterator
from contextlib import contextmanager

from addresses import Addresses
from agents import Agents
from catalog import Catalog
from cloud import STORES, Cloud, Refused, stored
from disks import GIB
from inventory import UNFINISHED
from keys import encrypted_type, read_key, require_barbican
from records import Records
from settings import Failure, Json, log, until
from surroundings import blank_image, flavor_for, groups_for

RESTORED_FROM = "hastack-restored-from"
BUILD_SECONDS = 900


class Workplace:
    """A restore in one project. `lane` is the lease that the caller holds."""

    def __init__(self, admin: Cloud, records: Records, lane: str, pending: Json) -> None:
        self.admin, self.records, self.record = admin, records, f"pending/{lane}"
        self.project, self.mark = pending["project"], pending["mark"]
        self.tenant = Cloud(admin.settings, self.project)
        self.key_name = f"restored-{self.mark[-8:]}"
        # Why close() has left marked objects behind.
        self.failure: Failure | None = None
        [member] = admin.all("identity", "/roles", name="member")
        self.role = f"/projects/{self.project}/users/{admin.me()[0]}/roles/{member['id']}"

    def marked(self, service: str, path: str) -> list[Json]:
        found = self.admin.all(service, f"{path}/detail", all_tenants=1, project_id=self.project)
        return [each for each in found if each.get("metadata", {}).get(UNFINISHED) == self.mark
                and each["user_id"] == self.admin.me()[0]]

    def close(self) -> None:
        """Hands over what was complete, and removes what was not."""
        pending = self.records.get(self.record)
        try:
            self.hand_over(pending["start"]) if pending.get("complete") else self.discard()
        except Failure as failure:
            # After an outage the next run tries again. An object that is stuck must not block all later restores.
            if isinstance(failure, Refused) and failure.status >= 500:
                raise
            self.failure = failure
            log(f"{failure}; look for the property {UNFINISHED} in the project {self.project}")
        self.admin.delete("compute", f"/os-keypairs/{self.key_name}")
        self.admin.delete("identity", self.role)
        self.records.remove(self.record)

    def hand_over(self, start: bool) -> None:
        for volume in self.marked("volumev3", "/volumes"):
            if volume["status"] == "maintenance":
                self.admin.act("volumev3", f"/volumes/{volume['id']}", "os-reset_status", {"status": "available"})
            self.admin.delete("volumev3", f"/volumes/{volume['id']}/metadata/{UNFINISHED}")
        for kind, path in self.addresses():
            self.admin.call("PUT", "network", path, {kind: {"description": ""}})
        for server in self.marked("compute", "/servers"):
            path = f"/servers/{server['id']}"
            self.admin.act("compute", path, "unlock")
            if start and server["status"] == "SHUTOFF" and not server["OS-EXT-STS:task_state"]:
                self.admin.act("compute", path, "os-start")
            # Nova refuses to change the metadata of an instance that is starting.
            until("the new instance has not started", BUILD_SECONDS,
                  lambda: not self.admin.show("compute", path)["OS-EXT-STS:task_state"])
            self.admin.delete("compute", f"{path}/metadata/{UNFINISHED}")

    def discard(self) -> None:
        for server in self.marked("compute", "/servers"):
            self.admin.delete("compute", f"/servers/{server['id']}")
        until("the unfinished instance is not deleted", 600, lambda: not self.marked("compute", "/servers"))

        def volumes_are_gone() -> bool:
            volumes = self.marked("volumev3", "/volumes")
            for volume in volumes:
                if volume["status"] == "maintenance":
                    self.admin.act("volumev3", f"/volumes/{volume['id']}", "os-reset_status", {"status": "error"})
                elif volume["status"] in ("available", "error"):
                    self.admin.delete("volumev3", f"/volumes/{volume['id']}")
            return not volumes

        until("the unfinished volumes are not deleted", 600, volumes_are_gone)
        for _, path in self.addresses():
            self.admin.delete("network", path)

    def addresses(self) -> list[tuple[str, str]]:
        """The kinds and paths of the marked floating IPs and ports."""
        return [(kind, f"/{kind}s/{each['id']}") for kind in ("floatingip", "port")
                for each in self.admin.all("network", f"/{kind}s", project_id=self.project, description=self.mark)]


def clean_up(admin: Cloud, records: Records, lane: str) -> None:
    if pending := records.get(f"pending/{lane}"):
        log("cleaning up after an interrupted restore")
        Workplace(admin, records, lane, pending).close()


@contextmanager
def workplace(admin: Cloud, records: Records, lane: str, project: str) -> Iterator[Workplace]:
    clean_up(admin, records, lane)
    pending = {"project": project, "mark": f"{UNFINISHED}-{secrets.token_hex(8)}"}
    place = Workplace(admin, records, lane, pending)
    records.update(place.record, **pending)
    try:
        admin.call("PUT", "identity", place.role)
        yield place
    finally:
        place.close()


class Restorer:
    def __init__(self, place: Workplace, catalog: Catalog, manifest: Json) -> None:
        self.place, self.catalog, self.manifest = place, catalog, manifest
        self.admin, self.tenant, self.agents = place.admin, place.tenant, Agents(place.admin.settings)
        self.metadata = {UNFINISHED: place.mark, RESTORED_FROM: manifest["backup"]}

    def volume(self, disk: Json, name: str) -> str:
        volume = self.empty_volume(disk, name)
        # Nobody can attach or delete it meanwhile.
        self.admin.act("volumev3", f"/volumes/{volume}", "os-reset_status", {"status": "maintenance"})
        self.fill_volume(disk, volume)
        return volume

    def ports(self) -> list[str]:
        server = self.manifest["server"]
        groups = groups_for(self.tenant, server["groups"])
        addresses = Addresses(self.admin, self.tenant, self.place.mark, self.manifest)
        return [addresses.port(port, groups) for port in server["ports"]]

    def instance(self, name: str, ports: list[str], suffix: str) -> Json:
        """Leaves it stopped and locked. `suffix` is for the names of its volumes."""
        disks, tpm = self.manifest["disks"], self.manifest.get("tpm")
        if tpm:
            require_barbican(self.admin)
        volumes = [disk["volume"] and self.empty_volume(disk, (disk["volume"]["name"] or "") + suffix)
                   for disk in disks]
        path = f"/servers/{self.empty_server(name, ports, volumes)}"
        self.wait(path, "ACTIVE")
        self.admin.act("compute", path, "lock", {"locked_reason": "being restored from a backup"})
        self.admin.act("compute", path, "os-stop")
        server = self.wait(path, "SHUTOFF")
        for disk, volume in zip(disks, volumes):
            if volume:
                self.fill_volume(disk, volume)
            else:
                self.fill(disk, server["OS-EXT-SRV-ATTR:host"], {"instance": server["id"], "role": disk["role"]})
        if variables := self.manifest.get("uefiVariables"):
            if not self.agents.give(server["OS-EXT-SRV-ATTR:host"], "stage", {"instance": server["id"]}, variables):
                log("left out the UEFI variables: the new instance has other firmware")
        if tpm:
            self.fill_tpm(tpm, server)
        if state_of(self.admin.show("compute", path)) != state_of(server):
            raise Failure("the new instance was changed while its disks were written")
        return server

    def wait(self, path: str, status: str) -> Json:
        def reached() -> Json | None:
            server = self.admin.show("compute", path)
            if server["status"] == "ERROR":
                raise Failure(f"Nova failed: {server.get('fault', {}).get('message', 'see its log')}")
            return server if server["status"] == status and not server["OS-EXT-STS:task_state"] else None

        return until(f"the new instance is not {status}", BUILD_SECONDS, reached)

    def empty_volume(self, disk: Json, name: str) -> str:
        if "volumev3" not in self.admin.settings.endpoints:
            raise Failure("the backup has a volume, and this cloud has no Cinder")
        old = disk["volume"]
        types = self.tenant.call("GET", "volumev3", "/types")["volume_types"]
        if "key" in old:
            # Cinder adds the LUKS header to the size.
            size, kind = disk["bytes"] // GIB, encrypted_type(self.admin, types, old["volume_type"])
        else:
            size = -(-disk["bytes"] // GIB)
            kind = old["volume_type"] if any(each["name"] == old["volume_type"] for each in types) else None
        volume = self.tenant.create("volumev3", "/volumes", {
            "name": name[:255], "description": old["description"], "size": size, "volume_type": kind,
            "metadata": {**own(old["metadata"], ("readonly", "attached_mode")), **self.metadata}})["id"]
        path = f"/volumes/{volume}"
        until("the new volume is not ready", BUILD_SECONDS,
              lambda: str(self.admin.show("volumev3", path)["status"]) != "creating")
        made = self.admin.show("volumev3", path)
        if made["status"] != "available":
            raise Failure("Cinder could not create a volume; see `openstack volume message list`")
        stores = ("rbd",) if "key" in old else STORES
        if made["encrypted"] != ("key" in old) or stored(made, self.admin.settings)["store"] not in stores:
            raise Failure(f"hastack cannot write to volumes of the type {made['volume_type']}")
        if old["bootable"]:
            self.tenant.act("volumev3", path, "os-set_bootable", {"bootable": True})
        if old["properties"]:
            self.tenant.act("volumev3", path, "os-set_image_metadata", {"metadata": old["properties"]})
        return str(volume)

    def empty_server(self, name: str, ports: list[str], volumes: list[str | None]) -> str:
        old, disks = self.manifest["server"], self.manifest["disks"]
        has_root = any(disk["role"] == "disk" for disk in disks)
        root = None if has_root else min((disk for disk in disks if disk["volume"]),
                                         key=lambda disk: bool(disk["target"] != old["root"]))
        mappings = [mapping(disk, volume, is_root=disk is root)
                    for disk, volume in zip(disks, volumes) if disk["role"] not in ("disk", "disk.local")]
        image = has_root and blank_image(self.admin, old["properties"])
        if image:
            # Beside other mappings, Nova does not add this one by itself.
            mappings.insert(0, {"boot_index": 0, "source_type": "image", "destination_type": "local", "uuid": image,
                                "delete_on_termination": True})
        fields = {
            "name": name[:255], "description": old["description"], "tags": old["tags"],
            **({"hostname": old["hostname"]} if old["hostname"] else {}),
            "flavorRef": flavor_for(self.admin, self.tenant, self.manifest), "config_drive": old["config_drive"],
            "metadata": {**own(old["metadata"], ()), **self.metadata},
            "networks": [{"port": port} for port in ports] or "none",
            "block_device_mapping_v2": mappings, **({"imageRef": image} if image else {}),
        }
        if not old["key"]:
            return str(self.tenant.create("compute", "/servers", fields)["id"])
        # Key pairs belong to users. The instance keeps a copy.
        self.tenant.create("compute", "/os-keypairs", {**old["key"], "name": self.place.key_name})
        return str(self.tenant.create("compute", "/servers", {**fields, "key_name": self.place.key_name})["id"])

    def fill_volume(self, disk: Json, volume: str) -> None:
        made = self.admin.show("volumev3", f"/volumes/{volume}")
        place = stored(made, self.admin.settings)
        host = self.agents.host_of_volume(place)
        self.fill(disk, host, place)
        if "key" in disk["volume"]:
            keys = {"old": disk["volume"]["key"], "new": read_key(self.admin, made["encryption_key_id"])}
            self.agents.give(host, "rekey", place, json.dumps(keys))

    def fill_tpm(self, saved: Json, server: Json) -> None:
        host, request = server["OS-EXT-SRV-ATTR:host"], {"instance": server["id"]}
        made = self.agents.ask(host, "tpm", request)
        if not made or made["version"] != saved["version"]:
            raise Failure(f"the backup has a TPM {saved['version']}, and the new instance has not")
        new_key = read_key(self.admin, made["secret"])
        self.agents.give(host, "give-tpm", request, json.dumps({"saved": saved, "new_key": new_key}))

    def fill(self, disk: Json, host: str, request: Json) -> None:
        name = disk["volume"] and (disk["volume"]["name"] or disk["volume"]["id"]) or disk["role"]
        log(f"writing {name}, {disk['bytes'] / GIB:.3g} GiB")
        for layer in (self.catalog.layers[each] for each in disk["layers"]):
            command = self.agents.command(host, "write", {**request, "is_difference": layer.is_difference})
            self.catalog.repository.send(layer.snapshot, command)


def mapping(disk: Json, volume: str | None, is_root: bool) -> Json:
    common = {"boot_index": 0 if is_root else -1, "disk_bus": disk["bus"], "device_type": disk["device"]}
    if volume is None:
        return {**common, "source_type": "blank", "destination_type": "local", "volume_size": disk["bytes"] // GIB,
                "delete_on_termination": True}
    return {**common, "source_type": "volume", "destination_type": "volume", "uuid": volume,
            "delete_on_termination": disk["volume"]["delete_on_termination"]}


def state_of(server: Json) -> object:
    return server["status"], server["OS-EXT-STS:task_state"], server["OS-EXT-SRV-ATTR:host"]


def own(metadata: Json, others: tuple[str, ...]) -> Json:
    """Without the marks by which hastack would take the copy for the original."""
    return {name: value for name, value in metadata.items() if not name.startswith(("hastack", *others))}
