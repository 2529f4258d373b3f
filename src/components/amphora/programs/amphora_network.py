"""The management network, its security groups and the controllers' ports. Written by hastack.

All belong to Octavia's project and are found by name. Nothing is deleted. The network has no router and no DHCP:
amphorae read their address from the config drive.
"""
from dataclasses import dataclass

from amphora_api import Cloud, Json, Refused

NETWORK = "hastack-amphora-management"
AMPHORAE = "hastack-amphorae"
CONTROLLERS = "hastack-amphora-controllers"


@dataclass(frozen=True)
class Management:
    network: Json
    amphora_group: str
    # By host.
    ports: dict[str, Json]


def ensure_management(cloud: Cloud, settings: Json) -> Management:
    network = ensure(cloud, "network", NETWORK, {})
    subnet = {"network_id": network["id"], "cidr": settings["cidr"], "ip_version": 4}
    cidr = ensure(cloud, "subnet", NETWORK, {**subnet, "gateway_ip": None, "enable_dhcp": False})["cidr"]
    if cidr != settings["cidr"]:
        raise Refused(
            f"The amphora management network is {cidr} and cannot be changed to {settings['cidr']}. "
            f"Write services.octavia.amphora.cidr: {cidr}."
        )
    amphorae, controllers = (ensure(cloud, "security_group", name, {}) for name in (AMPHORAE, CONTROLLERS))
    admit(cloud, amphorae, controllers, ("tcp", settings["agentPort"]))
    admit(cloud, amphorae, controllers, ("icmp", None))
    admit(cloud, controllers, amphorae, ("udp", settings["heartbeatPort"]))
    ports = {host: ensure_port(cloud, host, network, controllers) for host in settings["hosts"]}
    return Management(network, amphorae["id"], ports)


def ensure(cloud: Cloud, kind: str, name: str, fields: Json) -> Json:
    path = f"/v2.0/{kind.replace('_', '-')}s"
    found: list[Json] = cloud.network.get(path, params={"name": name, "project_id": cloud.project}).json()[kind + "s"]
    if len(found) > 1:
        raise Refused(f"The project service has {len(found)} {kind}s named {name}. Rename all but the one in use.")
    if found:
        return found[0]
    cloud.announce(f"create {kind} {name}")
    body = {"name": name, "description": "For Octavia's amphorae", **fields}
    created: Json = cloud.network.post(path, json={kind: body}).json()[kind]
    return created


def admit(cloud: Cloud, group: Json, peers: Json, service: tuple[str, int | None]) -> None:
    protocol, port = service
    rule = {
        "security_group_id": group["id"],
        "remote_group_id": peers["id"],
        "direction": "ingress",
        "ethertype": "IPv4",
        "protocol": protocol,
        "port_range_min": port,
        "port_range_max": port,
    }
    if not any(rule.items() <= each.items() for each in group["security_group_rules"]):
        cloud.announce(f"admit {protocol} to {group['name']}")
        cloud.network.post("/v2.0/security-group-rules", json={"security_group_rule": rule})


def ensure_port(cloud: Cloud, host: str, network: Json, group: Json) -> Json:
    fields = {"network_id": network["id"], "security_groups": [group["id"]], "device_owner": "Octavia:health-mgr"}
    return ensure(cloud, "port", f"hastack-amphora-{host}", {**fields, "binding:host_id": host})


def ensure_bound(cloud: Cloud, port: Json, host: str) -> None:
    """Binding fails if the host is down when its port is made. Neutron tries again on an update."""
    if port["binding:vif_type"] in ("binding_failed", "unbound"):
        cloud.announce(f"bind the port of {host}")
        cloud.network.put(f"/v2.0/ports/{port['id']}", json={"port": {"binding:host_id": host}})
