"""What is backed up, and what a restore needs to know of it without the old database."""
from fnmatch import fnmatchcase
from typing import NamedTuple
from urllib.parse import quote

from agents import Agents
from cloud import STORES, Cloud, stored
from keys import read_key
from settings import Failure, Json

# Also the metadata with which an instance is excused from proofs.
PROOF_PROJECT = "hastack-backup-proof"
# Metadata that excludes an instance and its volumes, if it is "false".
WANTED = "hastack-backup"
# Metadata of what a restore has not finished.
UNFINISHED = "hastack-restoring"
DETACHED = ("available", "reserved")
POWER_OFF = 4
NOT_INHERITED = ("os_hash_", "os_hidden", "os_glance")


class Subject(NamedTuple):
    kind: str
    id: str
    name: str
    project: Json
    not_covered: str
    """The reason; empty if it is covered."""
    provable: bool = False


class Inventory(NamedTuple):
    subjects: list[Subject]
    images: set[str]
    """The names, in their store, of the volumes of the selected projects."""
    unmatched: list[str]


def take_inventory(cloud: Cloud, patterns: list[str]) -> Inventory:
    domains = {each["id"]: each["name"] for each in cloud.all("identity", "/domains")}
    everyone = cloud.all("identity", "/projects")
    projects = {each["id"]: {"id": each["id"], "name": each["name"], "domain": domains[each["domain_id"]]}
                for each in everyone if any(matches(each, pattern) for pattern in patterns)
                and each["id"] != cloud.me()[1] and each["name"] != PROOF_PROJECT}
    every_volume = {each["id"]: each for each in cloud.all("volumev3", "/volumes/detail", all_tenants=1)}
    servers = [each for each in cloud.all("compute", "/servers/detail", all_tenants=1) if each["tenant_id"] in projects]
    gaps = [unfinished(cloud, each) or instance_gap(each, every_volume) or encryption_gap(cloud, each, every_volume)
            or error_gap(cloud, each) for each in servers]
    subjects = [Subject("instance", each["id"], each["name"], projects[each["tenant_id"]], gap,
                        provable=not gap and not declines(each, PROOF_PROJECT) and not has_card(each))
                for each, gap in zip(servers, gaps)]
    included = {volume for server, subject in zip(servers, subjects) if not subject.not_covered
                for volume in attached(server)}
    excluded = {volume: f"its instance has the property {WANTED}=false" for server in servers
                if declines(server, WANTED) for volume in attached(server)}
    volumes = [each for each in every_volume.values() if each["os-vol-tenant-attr:tenant_id"] in projects]
    subjects += [Subject("volume", each["id"], each["name"] or "", projects[each["os-vol-tenant-attr:tenant_id"]],
                         unfinished(cloud, each) or excluded.get(each["id"]) or volume_gap(cloud, each))
                 for each in volumes if each["id"] not in included]
    return Inventory(subjects, {stored(each, cloud.settings)["stored_as"] for each in volumes},
                     [pattern for pattern in patterns if not any(matches(each, pattern) for each in everyone)])


def matches(project: Json, pattern: str) -> bool:
    return pattern in (project["id"], project["name"]) or fnmatchcase(project["name"], pattern)


def unfinished(cloud: Cloud, thing: Json) -> str:
    is_ours = UNFINISHED in thing["metadata"] and thing["user_id"] == cloud.me()[0]
    return "its restore has not finished" if is_ours else ""


def attached(server: Json) -> dict[str, Json]:
    return {each["id"]: each for each in server.get("os-extended-volumes:volumes_attached", [])}


def declines(server: Json, name: str) -> bool:
    return str(server["metadata"].get(name)).lower() == "false"


def has_card(server: Json) -> bool:
    """Its proof would take a PCI card away from the users."""
    return "pci_passthrough:alias" in server.get("flavor", {}).get("extra_specs", {})


def is_stopped(server: Json) -> bool:
    if server["status"] in ("VERIFY_RESIZE", "ERROR"):
        return bool(server["OS-EXT-STS:power_state"] == POWER_OFF)
    return bool(server["status"] == "SHUTOFF")


def instance_gap(server: Json, volumes: dict[str, Json]) -> str:
    if declines(server, WANTED):
        return f"it has the property {WANTED}=false"
    if server["status"].startswith("SHELVED"):
        return "it is shelved: its root disk is an image"
    if server["status"] == "ERROR" and not server.get("OS-SRV-USG:launched_at"):
        return "it has never started"
    if server["image"] and server["image"].get("properties", {}).get("disk_format") == "iso":
        return "it boots from an ISO image"
    # It could be read while its guest runs, but not restored.
    if any("@san-" in (volumes[each].get("os-vol-host-attr:host") or "") for each in attached(server)
           if each in volumes):
        return "it has a volume on a SAN"
    return ""


def encryption_gap(cloud: Cloud, server: Json, volumes: dict[str, Json]) -> str:
    """Only Ceph's snapshots give an encrypted volume as it is stored. A libvirt job would decrypt it."""
    own = [volumes[each] for each in attached(server) if each in volumes]
    if not any(each["encrypted"] for each in own):
        return ""
    if (server["image"] and not cloud.settings.host.disk_pools
            or any(stored(each, cloud.settings)["store"] != "rbd" for each in own)):
        return "it has an encrypted volume, and a disk outside Ceph"
    return key_gap(cloud)


def key_gap(cloud: Cloud) -> str:
    return "" if "key-manager" in cloud.settings.endpoints else "it is encrypted with a key outside Barbican"


def error_gap(cloud: Cloud, server: Json) -> str:
    """After a failed migration the guest usually runs on. Where it is gone, its volumes are backed up by themselves."""
    if server["status"] != "ERROR":
        return ""
    if not (host := server["OS-EXT-SRV-ATTR:host"]):
        return "it is in the state ERROR, and on no host"
    try:
        disks = Agents(cloud.settings).ask(host, "disks", {"instance": server["id"]})
    except Failure as failure:
        # Any other failure is one of its backup, which is reported and tried again.
        return "it is in the state ERROR, and its guest is gone" if "failed to get domain" in str(failure) else ""
    if {disk["volume"] for disk in disks} - {None} != set(attached(server)):
        return "it is in the state ERROR, and Nova and libvirt disagree about its volumes"
    return ""


def volume_gap(cloud: Cloud, volume: Json) -> str:
    store = stored(volume, cloud.settings)["store"]
    if volume["encrypted"] and (gap := key_gap(cloud) if store == "rbd" else "it is encrypted, and outside Ceph"):
        return gap
    if volume["status"].startswith("error"):
        return f"its status is {volume['status']}"
    if store and store not in STORES:
        return f"hastack cannot read the backend {store}"
    if volume["status"] == "in-use" and store != "rbd":
        return "it is attached to an instance that is not covered"
    return ""


def describe_volume(cloud: Cloud, volume: Json) -> Json:
    return {**{key: volume[key] for key in ("id", "name", "description", "size", "volume_type", "metadata")},
            "bootable": volume["bootable"] == "true", "properties": hardware(volume.get("volume_image_metadata", {})),
            **({"key": read_key(cloud, volume["encryption_key_id"])} if volume["encrypted"] else {})}


def describe_server(cloud: Cloud, server: Json) -> Json:
    """Not its user data: cloud-init would run it again in the restored instance."""
    ports = cloud.all("network", "/ports", device_id=server["id"])
    # Nova lists them in the order of the guest's interfaces.
    macs = [each["OS-EXT-IPS-MAC:mac_addr"] for addresses in server["addresses"].values() for each in addresses]
    ports.sort(key=lambda port: [*macs, port["mac_address"]].index(port["mac_address"]))
    groups = sorted({group for port in ports for group in port["security_groups"]})
    key = server["key_name"] and cloud.find(
        "compute", f"/os-keypairs/{quote(server['key_name'], safe='')}?user_id={server['user_id']}")
    return {
        **{name: server[name] for name in ("flavor", "metadata", "tags", "description")},
        "hostname": server["OS-EXT-SRV-ATTR:hostname"],
        "root": (server["OS-EXT-SRV-ATTR:root_device_name"] or "").removeprefix("/dev/"),
        "running": not is_stopped(server),
        "config_drive": bool(server["config_drive"]),
        "properties": hardware(server["image"].get("properties", {})) if server["image"] else {},
        "key": key and {name: key[name] for name in ("name", "public_key", "type")},
        "ports": [describe_port(cloud, port) for port in ports],
        "groups": [describe_group(cloud.show("network", f"/security-groups/{group}")) for group in groups],
    }


def describe_port(cloud: Cloud, port: Json) -> Json:
    def address(fixed: Json) -> Json:
        subnet = cloud.show("network", f"/subnets/{fixed['subnet_id']}")
        names = ("name", "cidr", "ip_version", "gateway_ip", "enable_dhcp", "dns_nameservers", "host_routes",
                 "ipv6_ra_mode", "ipv6_address_mode")
        return {"ip_address": fixed["ip_address"], "subnet": {name: subnet[name] for name in names}}

    network = cloud.show("network", f"/networks/{port['network_id']}")
    floating = [{name: each[name] for name in ("floating_ip_address", "floating_network_id", "fixed_ip_address")}
                for each in cloud.all("network", "/floatingips", port_id=port["id"])]
    pairs = [{name: each[name] for name in ("ip_address", "mac_address")} for each in port["allowed_address_pairs"]]
    return {**{name: port[name] for name in ("mac_address", "security_groups", "port_security_enabled")},
            "allowed_address_pairs": pairs, "floating_ips": floating,
            "network": {"id": network["id"], "name": network["name"]},
            "addresses": [address(each) for each in port["fixed_ips"]]}


def describe_group(group: Json) -> Json:
    names = ("direction", "ethertype", "protocol", "port_range_min", "port_range_max", "remote_ip_prefix",
             "remote_group_id", "remote_address_group_id")
    return {"id": group["id"], "name": group["name"],
            "rules": [{name: rule[name] for name in names if rule.get(name) is not None}
                      for rule in group["security_group_rules"]]}


def hardware(properties: Json) -> Json:
    """The image properties that decide how a guest boots. Nova records null for a device that the guest has not."""
    return {name: str(value) for name, value in properties.items() if value is not None
            and name.startswith(("hw_", "os_", "architecture")) and not name.startswith(NOT_INHERITED)}
