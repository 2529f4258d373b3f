"""Prepares the cloud for amphorae: amphora.py check|apply cloud|image|host NAME. Written by hastack.

`check` changes nothing; it prints the first change that `apply` would make and exits with 1.
"""
import json
import os
import socket
import sys

from amphora_api import Cloud, Json, Needed, Refused
from amphora_image import ensure_image
from amphora_network import ensure_bound, ensure_management
from keystoneauth1.exceptions import ClientException

SETTINGS = "/etc/hastack/amphora.json"
HEADER = "# Written by hastack; local changes are overwritten.\n"
# Amphorae count against Octavia's project. Tenants are limited by their own quota of load balancers.
COMPUTE_QUOTAS = ("instances", "cores", "ram", "server_groups")
NETWORK_QUOTAS = ("port", "security_group", "security_group_rule")


def ensure_cloud(cloud: Cloud, settings: Json) -> None:
    for api, path, key, names in (
        (cloud.compute, "/os-quota-sets/", "quota_set", COMPUTE_QUOTAS),
        (cloud.network, "/v2.0/quotas/", "quota", NETWORK_QUOTAS),
    ):
        unlimited = dict.fromkeys(names, -1)
        if not unlimited.items() <= api.get(path + cloud.project).json()[key].items():
            cloud.announce(f"lift the project service's quotas of {', '.join(names)}")
            api.put(path + cloud.project, json={key: unlimited})
    ensure_flavor(cloud, settings["flavor"])
    ensure_management(cloud, settings)


def ensure_flavor(cloud: Cloud, flavor: Json) -> None:
    path = f"/flavors/{flavor['id']}"
    if cloud.compute.get(path, raise_exc=False).status_code == 404:
        cloud.announce(f"create flavor {flavor['name']}")
        cloud.compute.post("/flavors", json={"flavor": {**flavor, "os-flavor-access:is_public": False}})
    access = cloud.compute.get(path + "/os-flavor-access").json()["flavor_access"]
    if all(each["tenant_id"] != cloud.project for each in access):
        cloud.announce(f"let the project service use flavor {flavor['name']}")
        cloud.compute.post(path + "/action", json={"addTenantAccess": {"tenant": cloud.project}})


def ensure_host(cloud: Cloud, settings: Json, host: str) -> None:
    """Writes down what only the cloud knows: IDs and addresses."""
    # Every host does this at the same time, so none of them may create anything.
    may_change, cloud.may_change = cloud.may_change, False
    management = ensure_management(cloud, settings)
    cloud.may_change = may_change
    addresses = {name: port["fixed_ips"][0]["ip_address"] for name, port in management.ports.items()}
    listeners = [f"{each}:{settings['heartbeatPort']}" for each in sorted(addresses.values(), key=socket.inet_aton)]
    port = management.ports[host]
    ensure_bound(cloud, port, host)
    write(cloud, settings["linkFile"], [
        f"PORT={port['id']}",
        f"MAC={port['mac_address']}",
        f"ADDRESS={addresses[host]}/{settings['cidr'].split('/')[1]}",
        f"MTU={management.network['mtu']}",
    ])
    write(cloud, settings["idsFile"], [
        "[controller_worker]",
        f"amp_boot_network_list = {management.network['id']}",
        f"amp_secgroup_list = {management.amphora_group}",
        f"amp_image_owner_id = {cloud.project}",
        "[health_manager]",
        f"bind_ip = {addresses[host]}",
        f"controller_ip_port_list = {','.join(listeners)}",
    ])


def write(cloud: Cloud, path: str, lines: list[str]) -> None:
    text = HEADER + "".join(line + "\n" for line in lines)
    if os.path.exists(path):
        with open(path, encoding="utf-8") as present:
            if present.read() == text:
                return
    cloud.announce(f"write {path}")
    with open(path + ".new", "w", encoding="utf-8") as file:
        os.fchmod(file.fileno(), 0o644)
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    os.replace(path + ".new", path)


def main(mode: str, part: str, host: str = "") -> int:
    with open(SETTINGS, encoding="utf-8") as file:
        settings = json.load(file)
    try:
        cloud = Cloud(settings["config"], may_change=mode == "apply")
        if part == "host":
            ensure_host(cloud, settings, host)
        else:
            {"cloud": ensure_cloud, "image": ensure_image}[part](cloud, settings)
    except (Needed, Refused, ClientException) as reason:
        print(reason)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
