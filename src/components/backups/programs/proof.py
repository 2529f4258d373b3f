"""Restores a backup in a project of its own, on a network without a router, and waits for the guest to show life."""
import re
from contextlib import suppress

from catalog import Catalog, Entry
from cloud import Cloud, Refused
from disks import GIB
from inventory import PROOF_PROJECT
from records import Records
from restore import Restorer, Workplace, workplace
from settings import Failure, Json, until

LIFE_SECONDS = 600
LOGIN = re.compile(r"^[\w.-]* ?login: ", re.MULTILINE)
NETWORK = "proof"
OURS = "Holds the instances that prove backups. Everything in it is temporary."


class NoRoom(Failure):
    pass


class ProofRestorer(Restorer):
    """Disks count with their full size, which the guest can write. They may take half of what is free in their store:
    tenants write there too. Nova and Cinder choose the store, so it is measured when the empty disk exists."""

    def __init__(self, place: Workplace, catalog: Catalog, manifest: Json) -> None:
        super().__init__(place, catalog, manifest)
        self.free: dict[str, int] = {}
        self.needed: dict[str, int] = {}

    def fill(self, disk: Json, host: str, request: Json) -> None:
        room = self.agents.ask(host, "room", request)
        if room["free"] is not None:
            store = room["store"]
            needed = self.needed[store] = self.needed.get(store, 0) + disk["bytes"]
            # The first figure is from before the earlier disks were written.
            if 2 * needed > self.free.setdefault(store, room["free"]) or 2 * disk["bytes"] > room["free"]:
                raise NoRoom(f"there is no room for a proof in {store}: it needs twice its {needed / GIB:.1f} GiB, "
                             f"and {room['free'] / GIB:.1f} GiB are free")
        super().fill(disk, host, request)


def prove(admin: Cloud, records: Records, catalog: Catalog, backup: Entry) -> str:
    """Returns the sign of life. The caller holds the lease `backup`."""
    manifest = catalog.manifest(backup)
    with workplace(admin, records, "backup", proof_project(admin)) as place:
        port = isolated_port(place, manifest["server"]["ports"])
        restorer = ProofRestorer(place, catalog, manifest)
        server = restorer.instance(f"proof-{manifest['backup']}", [port["id"]], "")
        path = f"/servers/{server['id']}"
        admin.act("compute", path, "os-start")
        restorer.wait(path, "ACTIVE")
        request = {"instance": server["id"], "network": port["network_id"],
                   "address": port["fixed_ips"][0]["ip_address"]}

        def sign() -> str | None:
            with suppress(Refused):
                if LOGIN.search(admin.act("compute", path, "os-getConsoleOutput", {"length": 100})["output"]):
                    return "a login prompt appeared"
            found: str | None = restorer.agents.ask(server["OS-EXT-SRV-ATTR:host"], "life", request)
            return found

        return until("the guest showed no guest agent, login prompt or open port", LIFE_SECONDS, sign)


def proof_project(admin: Cloud) -> str:
    fields = {"name": PROOF_PROJECT, "domain_id": "default"}
    found = admin.all("identity", "/projects", **fields)
    project = found[0] if found else admin.create("identity", "/projects", {**fields, "description": OURS})
    if project["description"] != OURS:
        raise Failure(f"the project {PROOF_PROJECT} is somebody else's; rename it")
    admin.call("PUT", "compute", f"/os-quota-sets/{project['id']}", {"quota_set": {"cores": -1, "ram": -1}})
    if "volumev3" in admin.settings.endpoints:
        admin.call("PUT", "volumev3", f"/os-quota-sets/{project['id']}",
                   {"quota_set": {"gigabytes": -1, "volumes": -1}})
    return str(project["id"])


def isolated_port(place: Workplace, old_ports: list[Json]) -> Json:
    """With the old MAC address, by which a guest may know its interface."""
    tenant = place.tenant
    found = tenant.all("network", "/networks", name=NETWORK, project_id=place.project)
    network = found[0] if found else tenant.create("network", "/networks", {"name": NETWORK})
    if not network["subnets"]:
        tenant.create("network", "/subnets", {"network_id": network["id"], "ip_version": 4, "cidr": "192.168.250.0/24"})
    mac = {"mac_address": old_ports[0]["mac_address"]} if old_ports else {}
    return tenant.create("network", "/ports", {"network_id": network["id"], "description": place.mark,
                                               "port_security_enabled": False, **mac})
