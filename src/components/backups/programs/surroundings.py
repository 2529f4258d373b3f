"""Finds what a restored instance needs in this cloud, and creates what is missing. Nothing that exists is changed."""
import hashlib
import json
import math

from cloud import Cloud
from disks import GIB
from inventory import describe_group
from settings import Failure, Json, log, until

SHAPE = ("vcpus", "ram", "disk", "ephemeral", "swap")


def find_project(admin: Cloud, wanted: str) -> Json | None:
    found = [each for each in admin.all("identity", "/projects") if wanted in (each["id"], each["name"])]
    if len(found) > 1:
        raise Failure(f"several projects are named {wanted}; give one of {', '.join(each['id'] for each in found)}")
    return found[0] if found else None


def project_for(admin: Cloud, project: Json) -> str:
    if admin.find("identity", f"/projects/{project['id']}"):
        return str(project["id"])
    domains = admin.all("identity", "/domains", name=project["domain"])
    if not domains:
        raise Failure(f"the domain {project['domain']} does not exist; create it, or name a project with --into")
    fields = {"name": project["name"], "domain_id": domains[0]["id"]}
    for each in admin.all("identity", "/projects", **fields):
        return str(each["id"])
    log(f"created the project {project['name']}, without members and with default quotas")
    return str(admin.create("identity", "/projects", fields)["id"])


def flavor_for(admin: Cloud, tenant: Cloud, manifest: Json) -> str:
    """One of the same name and shape, else a private one."""
    old = manifest["server"]["flavor"]
    shape = {name: int(old[name] or 0) for name in SHAPE}
    for disk in manifest["disks"]:
        if disk["role"] == "disk":
            shape["disk"] = max(shape["disk"], math.ceil(disk["bytes"] / GIB))
    for each in tenant.all("compute", "/flavors/detail"):
        has = {name: int(each.get(name, each["OS-FLV-EXT-DATA:ephemeral"]) or 0) for name in SHAPE}
        if each["name"] == old["original_name"] and has == shape and not each["OS-FLV-DISABLED:disabled"]:
            return str(each["id"])
    flavor = f"restored-{digest([shape, old['extra_specs']])}"
    if not admin.find("compute", f"/flavors/{flavor}"):
        fields = {"id": flavor, "name": flavor, "os-flavor-access:is_public": False, **shape}
        fields["OS-FLV-EXT-DATA:ephemeral"] = fields.pop("ephemeral")
        admin.create("compute", "/flavors", fields)
        log(f"created the private flavor {flavor} in place of {old['original_name']}")
    if old["extra_specs"]:
        admin.call("POST", "compute", f"/flavors/{flavor}/os-extra_specs", {"extra_specs": old["extra_specs"]})
    if not tenant.find("compute", f"/flavors/{flavor}"):
        admin.act("compute", f"/flavors/{flavor}", "addTenantAccess", {"tenant": tenant.me()[1]})
    return flavor


def blank_image(admin: Cloud, properties: Json) -> str:
    """Nova needs an image to make a root disk, and takes the guest's hardware from its properties."""
    name = f"hastack-restored-{digest(properties)}"
    for each in admin.all("image", "/images", name=name, owner=admin.me()[1], visibility="community", os_hidden=True):
        if each["status"] == "active":
            return str(each["id"])
    image = admin.call("POST", "image", "/images", {**properties, "name": name, "visibility": "community",
                                                    "os_hidden": True, "disk_format": "raw",
                                                    "container_format": "bare"})["id"]
    admin.call("PUT", "image", f"/images/{image}/file", bytes(1 << 20))
    until("the blank image is not active", 120,
          lambda: str(admin.show("image", f"/images/{image}")["status"]) == "active")
    return str(image)


def groups_for(tenant: Cloud, groups: list[Json]) -> dict[str, str]:
    """New ids by old ones. A group of the same name is used as it is."""
    existing = tenant.all("network", "/security-groups", project_id=tenant.me()[1])
    ids, made, reused = {}, [], []
    for group in groups:
        same = [each for each in existing if each["id"] == group["id"]] or [
            each for each in existing if each["name"] == group["name"]]
        if not same:
            same = [tenant.create("network", "/security-groups", {"name": group["name"]})]
            made.append((group, same[0]))
        elif same[0]["id"] != group["id"]:
            reused.append((group, same[0]))
        ids[group["id"]] = same[0]["id"]
    for group, found in reused:
        if rules_of(group, ids) != rules_of(describe_group(found), {}):
            log(f"the rules of the security group {group['name']} differ from the backup, and stay as they are")
    for group, new in made:
        for rule in new["security_group_rules"]:
            tenant.delete("network", f"/security-group-rules/{rule['id']}")
        for rule in group["rules"]:
            remote = rule.get("remote_group_id")
            if "remote_address_group_id" in rule or remote not in (None, *ids):
                log(f"left out a rule of {group['name']} that refers to another group")
                continue
            tenant.create("network", "/security-group-rules", {**rule, "security_group_id": new["id"],
                                                               "remote_group_id": ids.get(remote)})
        log(f"created the security group {group['name']}")
    return ids


def rules_of(group: Json, ids: dict[str, str]) -> set[str]:
    """In a form that can be compared, with the groups that they refer to under their new ids."""
    return {digest({name: ids.get(value, value) for name, value in rule.items()}) for rule in group["rules"]}


def network_for(tenant: Cloud, port: Json) -> Json:
    """Always one that the project may use."""
    old, project = port["network"], tenant.me()[1]
    usable = [each for each in tenant.all("network", "/networks") if each["shared"] or each["project_id"] == project]
    same = [each for each in usable if each["id"] == old["id"]] or [
        each for each in usable if each["name"] == old["name"] and each["project_id"] == project] or [
        each for each in usable if each["name"] == old["name"]]
    if len(same) > 1:
        raise Failure(f"several networks are named {old['name']}; rename all but one")
    network = same[0] if same else tenant.create("network", "/networks", {"name": old["name"]})
    if not network["subnets"] and network["project_id"] == project:
        for subnet in {each["subnet"]["cidr"]: each["subnet"] for each in port["addresses"]}.values():
            given = {name: value for name, value in subnet.items() if value is not None or name == "gateway_ip"}
            tenant.create("network", "/subnets", {**given, "network_id": network["id"]})
        log(f"created the network {old['name']}, without a router")
    return network


def digest(value: object) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:12]
