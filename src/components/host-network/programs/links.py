"""Interfaces as the kernel has them, how they differ from the wanted ones, and the `ip` commands that lead there.

Manuals: ip-link(8), ip-address(8).
"""
import json
import subprocess
from dataclasses import dataclass, field
from typing import Any

Command = list[str]
# What can be deleted and made again. Everything else is a NIC.
VIRTUAL = ("bond", "vlan", "bridge", "veth")
# Open vSwitch's ports have this master, and it attaches them itself.
SWITCH = "ovs-system"
# As `ip` prints a bond's options, and as it takes them.
BOND_OPTIONS = {"mode": "mode", "miimon": "miimon", "ad_lacp_rate": "lacp_rate", "xmit_hash_policy": "xmit_hash_policy"}


class Failed(Exception):
    """With a message for the operator."""


@dataclass
class Link:
    name: str
    kind: str
    mtu: int
    addresses: list[str] = field(default_factory=list)
    master: str | None = None
    # The parent of a VLAN, or the other end of a veth pair.
    lower: str | None = None
    options: dict[str, str] = field(default_factory=dict)
    up: bool = True
    mac: str = ""


Links = dict[str, Link]


def run(*argv: str) -> str:
    done = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=40)
    if done.returncode != 0:
        raise Failed(f"{' '.join(argv)}: {done.stderr.strip()}")
    return done.stdout


def succeeds(*argv: str) -> bool:
    """Without pipes: a daemon that the command starts would keep them open."""
    nothing = subprocess.DEVNULL
    try:
        return subprocess.run(argv, stdin=nothing, stdout=nothing, stderr=nothing, timeout=40).returncode == 0
    except (FileNotFoundError, subprocess.TimeoutExpired):
        return False


def named(items: list[dict[str, Any]]) -> Links:
    return {item["name"]: Link(**item) for item in items}


def read(vips: list[str]) -> Links:
    """Without VIPs and autoconfigured addresses: their owners add and remove them."""
    shown = json.loads(run("ip", "-json", "-details", "address", "show"))
    return {item["ifname"]: parse(item, vips) for item in shown}


def parse(item: dict[str, Any], vips: list[str]) -> Link:
    info = item.get("linkinfo", {})
    kind, data = info.get("info_kind", "nic"), info.get("info_data", {})
    # A container's NIC is a veth whose other end is elsewhere.
    if kind == "veth" and not item.get("link"):
        kind = "nic"
    options = {word: str(data[key]) for key, word in BOND_OPTIONS.items() if kind == "bond" and key in data}
    addresses = [
        f"{each['local']}/{each['prefixlen']}"
        for each in item.get("addr_info", [])
        if each.get("scope") == "global" and each["local"] not in vips
        and (each["family"] == "inet" or not each.get("dynamic"))
    ]
    return Link(
        name=item["ifname"], kind=kind, mtu=item["mtu"], addresses=addresses,
        master=None if item.get("master") == SWITCH else item.get("master"),
        lower=item.get("link"),
        options={"id": str(data["id"])} if kind == "vlan" else options,
        up="UP" in item["flags"],
        # A bond gives its own address to its members.
        mac=info.get("info_slave_data", {}).get("perm_hwaddr", item.get("address", "")),
    )


def is_alike(found: Link, wanted: Link) -> bool:
    """In all that cannot be changed without making it anew."""
    if wanted.kind not in VIRTUAL:
        return found.kind not in VIRTUAL
    return (found.kind, found.lower) == (wanted.kind, wanted.lower) and wanted.options.items() <= found.options.items()


def differences(live: Links, wanted: Links) -> dict[str, str]:
    """The first difference of each wanted link. A missing carrier is none: a cable is not a setting."""
    # Open vSwitch in user space takes the address of its tunnels onto a bridge of its own.
    moved = [address for link in live.values() if link.kind == "tun" for address in link.addresses]
    result = {}
    for name, link in wanted.items():
        found = live.get(name)
        if found is None:
            result[name] = "is missing"
        elif not is_alike(found, link):
            result[name] = f"is not a {' '.join([link.kind, *words(link.options)])}"
        elif found.master != link.master:
            result[name] = f"is not part of {link.master}" if link.master else f"is part of {found.master}"
        elif found.mtu != link.mtu:
            result[name] = f"has MTU {found.mtu}, not {link.mtu}"
        elif lacking := [each for each in link.addresses if each not in found.addresses + moved]:
            result[name] = f"lacks {lacking[0]}"
        elif surplus := [each for each in found.addresses if each not in link.addresses]:
            result[name] = f"has {surplus[0]}"
        elif link.up and not found.up:
            result[name] = "is down"
    return result


def removals(live: Links, wanted: Links, scope: set[str]) -> list[Command]:
    """What is in the way among the links in `scope`. systemd-networkd would leave all of it."""
    links = [link for name, link in live.items() if name in scope]
    # A bridge that is to lose a port goes whole. systemd-networkd may put a port back, and two uplinks are a loop.
    losing = {link.master for link in links if link.name not in wanted or wanted[link.name].master != link.master}
    doomed = [
        link.name for link in links
        if (link.kind in VIRTUAL and not (link.name in wanted and is_alike(link, wanted[link.name])))
        or (link.kind == "bridge" and link.name in losing)
    ]
    commands: list[Command] = []
    gone: set[str] = set()
    for name in doomed:
        if name not in gone:
            commands.append(["link", "delete", "dev", name])
            # Its VLANs, and the other end of a veth pair, go with it.
            gone |= {name, *(link.name for link in live.values() if link.lower == name)}
    for link in (link for link in links if link.name not in gone):
        goal = wanted.get(link.name, Link(link.name, link.kind, link.mtu, up=False))
        if link.master not in (None, goal.master, *gone):
            commands.append(["link", "set", "dev", link.name, "nomaster"])
        surplus = [each for each in link.addresses if each not in goal.addresses]
        commands += [["address", "delete", each, "dev", link.name] for each in surplus]
        if link.up and not goal.up:
            commands.append(["link", "set", "dev", link.name, "down"])
    return commands


def clear(wanted: Links, scope: set[str], vips: list[str]) -> None:
    """Deleting an address may delete others of its subnet, so a command may fail. Callers compare the result."""
    for command in removals(read(vips), wanted, scope):
        succeeds("ip", *command)


def additions(live: Links, wanted: Links) -> list[Command]:
    """For the rollback, which relies on no network manager. Lower links come first."""
    commands: list[Command] = []
    present = dict(live)
    order = {"bond": 1, "vlan": 2, "veth": 3, "bridge": 4}
    links = sorted(wanted.values(), key=lambda link: order.get(link.kind, 0))
    for link in links:
        if link.name not in present and link.kind in VIRTUAL:
            commands.append(creation(link))
            made = [link.name, link.lower] if link.kind == "veth" else [link.name]
            present |= {name: Link(name, link.kind, 0, up=False) for name in made if name}
        if link.name in present and present[link.name].mtu != link.mtu:
            commands.append(["link", "set", "dev", link.name, "mtu", str(link.mtu)])
    for link in (link for link in links if link.name in present):
        found, change = present[link.name], ["link", "set", "dev", link.name]
        joins = link.master is not None and link.master != found.master
        if link.master is not None and joins:
            # A bond takes only links that are down.
            commands += [[*change, "down"], [*change, "master", link.master]]
        if link.up and (joins or not found.up):
            commands.append([*change, "up"])
        lacking = [each for each in link.addresses if each not in found.addresses]
        commands += [["address", "replace", each, "dev", link.name] for each in lacking]
    return commands


def creation(link: Link) -> Command:
    if link.kind == "veth":
        return ["link", "add", "name", link.name, "type", "veth", "peer", "name", str(link.lower)]
    place = ["link", str(link.lower)] if link.kind == "vlan" else ["address", link.mac]
    # The kernel refuses this option in every other mode.
    lacp = link.options.get("mode") == "802.3ad"
    options = {key: value for key, value in link.options.items() if lacp or key != "lacp_rate"}
    return ["link", "add", *place, "name", link.name, "type", link.kind, *words(options)]


def words(options: dict[str, str]) -> list[str]:
    return [word for pair in options.items() for word in pair]
