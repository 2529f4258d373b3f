"""Refuses, before anything changes, to take over interfaces that carry something which the spec does not know."""
from pathlib import Path

import ifupdown
import networkd
from links import VIRTUAL, Failed, Links, run, succeeds


def scope_of(live: Links, wanted: Links) -> set[str]:
    """The links that may change: ours, and VLANs on them whose addresses all move to ours (eno1.10 to bond0.10)."""
    ours = set(wanted) | networkd.managed()
    addresses = {each for link in wanted.values() for each in link.addresses}
    return ours | {
        name for name, link in live.items()
        if link.kind == "vlan" and link.lower in ours and link.addresses and set(link.addresses) <= addresses
    }


def check_links(live: Links, wanted: Links) -> None:
    scope, managed = scope_of(live, wanted), networkd.managed()
    addresses = {each for link in wanted.values() for each in link.addresses}
    for name in (name for name, link in wanted.items() if link.kind == "nic"):
        if name not in live:
            nics = ", ".join(each for each, link in live.items() if link.kind == "nic" and each != "lo")
            raise Failed(f"there is no NIC {name}, only {nics}. Correct its name in the spec")
        if live[name].kind in VIRTUAL:
            raise Failed(f"{name} is a {live[name].kind}, not a NIC. Name the NIC below it, or declare the bond")
    for name, link in live.items():
        if name not in scope:
            if link.lower in scope or (link.master in scope and live[link.master].kind == "bond"):
                raise Failed(f"{name} depends on {link.lower or link.master} and is not in the spec. Add or remove it")
            if link.kind != "tun" and (held := addresses.intersection(link.addresses)):
                raise Failed(f"{held.pop()} is on {name}, which is not in the spec. Name {name} as its interface")
        elif link.master is not None and link.master not in scope:
            raise Failed(f"{name} is part of {link.master}, which is not in the spec. Add or remove {link.master}")
        elif name not in managed and (lost := set(link.addresses) - addresses):
            raise Failed(f"{name} would lose the address {lost.pop()}. Add its network to the spec, or remove it")


def check_managers(has_dns: bool) -> None:
    # Each would ask for a lease on every new link. ifupdown starts its own dhcpcd, not this service.
    for manager in ("NetworkManager", "dhcpcd", "connman"):
        if succeeds("systemctl", "--quiet", "is-active", f"{manager}.service"):
            raise Failed(f"{manager}.service runs here. Remove it, or configure the network yourself")
    if Path(ifupdown.RESOLVERS).is_symlink() and not has_dns:
        raise Failed("the name servers would be lost, because /etc/resolv.conf is generated. Write dns: in the spec")


def check_switch(live: Links, ports: dict[str, str]) -> None:
    """Two uplinks in one bridge of Open vSwitch are a loop. `ports`: the one that each bridge is to have."""
    for bridge, wanted in ports.items():
        if not succeeds("ovs-vsctl", "--timeout=5", "br-exists", bridge):
            continue
        for port in run("ovs-vsctl", "--timeout=5", "list-ports", bridge).split():
            if port != wanted and port in live and live[port].kind in ("nic", *VIRTUAL):
                raise Failed(f"{bridge} still has the port {port}, and a second one would make a loop. "
                             f"Drain the host and run there: ovs-vsctl del-port {bridge} {port}")
