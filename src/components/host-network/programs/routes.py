"""The host keeps its routes: each follows its gateway to the link that has the gateway's network.

They are kept in a drop-in beside that link's file, where the operator may edit them. Manual: ip-route(8).
"""
import json
import re
from ipaddress import ip_address, ip_interface, ip_network
from typing import Any

import files
import networkd
from files import Texts
from links import Command, Failed, Links, run

Route = dict[str, Any]
HEADER = "# Routes that this host had when hastack took over its interfaces. You may edit them.\n"
EVERYWHERE = {"-4": "0.0.0.0/0", "-6": "::/0"}


def read(scope: set[str]) -> list[Route]:
    """Without those that the kernel and routers' advertisements make."""
    return [
        route | {"dst": everywhere if route["dst"] == "default" else route["dst"]}
        for family, everywhere in EVERYWHERE.items()
        for route in json.loads(run("ip", "-json", family, "route", "show", "table", "all") or "[]")
        if any(hop.get("dev") in scope for hop in route.get("nexthops", [route]))
        and route.get("protocol") not in ("kernel", "ra") and route.get("table") != "local"
    ]


def paths() -> list[str]:
    return [str(path) for path in networkd.DIRECTORY.glob(f"{networkd.PREFIX}*.network.d/routes.conf")]


def texts(live: list[Route], wanted: Links) -> Texts:
    """Raises Failed for a route that would be lost."""
    sections = [each.strip() for path in paths() for each in (files.text_of(path) or "").split("\n[Route]")[1:]]
    for route in (route for route in live if not is_implied(route, wanted)):
        if "gateway" not in route or "table" in route:
            raise Failed(f"the route to {route['dst']} would be lost: only routes with one gateway in the main "
                         "table are kept. Remove it, or configure this network yourself")
        place = f"Destination={route['dst']}\nGateway={route['gateway']}"
        if not any(key_of(each) == key_of(place) for each in sections):
            sections.append(place + (f"\nMetric={route['metric']}" if "metric" in route else ""))
    result: Texts = dict.fromkeys(paths())
    for section in sections:
        path = f"{networkd.path_of(link_towards(key_of(section), wanted))}.d/routes.conf"
        result[path] = f"{result.get(path) or HEADER}\n[Route]\n{section}\n"
    return result


def is_implied(route: Route, wanted: Links) -> bool:
    """DHCP clients add link routes to their own subnet; networkd also to the gateway and DNS servers in it."""
    network = ip_network(route["dst"])
    own = [ip_interface(each).network for link in wanted.values() for each in link.addresses]
    inside = any(network[0] in subnet and network[-1] in subnet for subnet in own)
    return "gateway" not in route and (inside or network.is_link_local)


def key_of(section: str) -> tuple[str, str]:
    values = dict(re.findall(r"^(\w+)=(\S*)", section, re.MULTILINE))
    gateway = values.get("Gateway", "")
    return values.get("Destination", EVERYWHERE["-6" if ":" in gateway else "-4"]), gateway


def link_towards(key: tuple[str, str], wanted: Links) -> str:
    destination, gateway = key
    for link in wanted.values():
        if gateway and any(ip_address(gateway) in ip_interface(each).network for each in link.addresses):
            return link.name
    raise Failed(f"the route to {destination} would be lost: its gateway {gateway} is in no network on which this "
                 "host has an address. Correct the cidr, or remove the route")


def missing(before: list[Route], now: list[Route]) -> list[Route]:
    present = [(route["dst"], route.get("gateway")) for route in now]
    return [route for route in before if "gateway" in route and (route["dst"], route["gateway"]) not in present]


def addition(route: Route) -> Command:
    metric = ["metric", str(route["metric"])] if "metric" in route else []
    return ["route", "replace", route["dst"], "via", route["gateway"], "dev", route["dev"], *metric]
