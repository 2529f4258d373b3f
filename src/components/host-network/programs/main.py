"""Gives this host the links of the spec: main.py check|keep|apply, with the settings on standard input; or restore.

check    reads only. Says on descriptor 3 what differs
keep     saves the present state in the working directory
apply    makes the change, and fails if the links do not come up or neighbours fall silent
restore  brings the saved state back: after a failed apply, and when no new SSH connection confirms the change
"""
import fcntl
import json
import os
import sys
import time
from collections.abc import Callable
from ipaddress import ip_interface
from typing import Any

import arp
import files
import ifupdown
import links
import networkd
import obstacles
import peers
import rollback
import routes
from links import Failed, Links

LOCK = "/run/hastack-host-network.lock"
# Exit status of `check`; settings.ts has the first one too.
ONLY_ADDS, INTERRUPTS = 3, 4
# All three together end before the undo timer's 50 s.
LINK_SECONDS, LINK_ATTEMPTS, PEER_SECONDS = 8, 2, 20


class Change:
    def __init__(self, settings: dict[str, Any]) -> None:
        self.vips: list[str] = settings["vips"] + former_vips(links.read(settings["vips"]))
        self.networks = [peers.Network(**each) for each in settings["networks"]]
        self.declared = links.named(settings["links"])
        self.live = links.read(self.vips)
        self.wanted = without_lost_members(self.declared, self.live)
        self.scope = obstacles.scope_of(self.live, self.wanted)
        self.texts = networkd.texts(self.declared, self.live) | {arp.FILE: arp.TEXT}

    def interruption(self) -> str | None:
        """Why traffic would stop. New VLANs and new members of a bond stop none."""
        if raised := ifupdown.raised(self.scope):
            return f"{ifupdown.device(raised[0])} moves from ifupdown to systemd-networkd"
        if removals := links.removals(self.live, self.wanted, self.scope):
            return f"ip {' '.join(removals[0])}"
        for name, link in self.wanted.items():
            found = self.live.get(name)
            if found is not None and found.up and found.mtu != link.mtu:
                return f"{name}: MTU {found.mtu} → {link.mtu}"
            carries = any(each.lower == name for each in self.live.values())
            if found is not None and carries and found.master != link.master:
                return f"{name} joins {link.master}"
        return None

    def additions(self) -> list[str]:
        found = [f"{name} {what}" for name, what in links.differences(self.live, self.wanted).items()]
        found = found or [f"{path} differs" for path in files.differing(self.texts | ifupdown.retired(self.scope))]
        return found or ([] if networkd.is_enabled() else ["systemd-networkd is not enabled"])


def former_vips(live: Links) -> list[str]:
    """Keepalived holds a VIP that has left the spec until the run reaches it, with the prefix of a single address."""
    held = [ip_interface(each) for name in networkd.managed() & set(live) for each in live[name].addresses]
    return [str(each.ip) for each in held if each.network.num_addresses == 1]


def without_lost_members(declared: Links, live: Links) -> Links:
    """A bond that has lost a NIC still works, and must not hold up the rest of a deployment."""
    managed = networkd.managed()
    bonds = {name for name, link in declared.items() if link.kind == "bond" and name in live}
    return {name: link for name, link in declared.items()
            if name in live or name not in managed or link.master not in bonds}


def check(change: Change) -> int:
    interruption, additions = change.interruption(), change.additions()
    if interruption is None and not additions:
        return 0
    reasons = additions if interruption is None else [f"interrupts the network ({interruption})", *additions]
    os.write(3, "; ".join(reasons).encode())
    return ONLY_ADDS if interruption is None else INTERRUPTS


def apply(settings: dict[str, Any]) -> None:
    # A killed run may have left anything, such as no routes or name servers. Start where it started.
    rollback.restore()
    change = Change(settings)
    try:
        obstacles.check_links(change.live, change.wanted)
        obstacles.check_managers(settings["dns"])
        obstacles.check_switch(change.live, settings["switchPorts"])
        kept = routes.read(change.scope)
        texts = change.texts | routes.texts(kept, change.wanted)
        texts |= ifupdown.carried(change.scope, change.wanted, change.live)
    except Failed as error:
        raise Failed(f"the network was not changed: {error}") from error
    snapshot = rollback.load()
    rollback.save(snapshot | {"scope": sorted(change.scope)})
    try:
        make(change, texts)
        require(PEER_SECONDS, lambda: (
            link_fault(change) or route_fault(kept, change.scope) or peers.lacp_fault(change.wanted)
            or peers.fault(change.networks, snapshot["answered"])))
    except Failed as error:
        raise Failed(f"the network change is rolled back: {error}") from error


def make(change: Change, texts: files.Texts) -> None:
    if change.interruption() is not None:
        # It would advertise the VIPs on an interface that no longer answers. Its own component starts it again.
        links.succeeds("systemctl", "stop", rollback.KEEPALIVED)
    arp.set_ignore(arp.OWN_ADDRESSES)
    # Enabled before ifupdown lets go: at every boot, one of the two configures the links.
    files.write(texts)
    networkd.enable()
    ifupdown.release(change.scope)
    links.clear(change.wanted, change.scope, change.vips)
    # A second attempt is for a VLAN whose MTU was raised before its parent's.
    for attempt in range(1, LINK_ATTEMPTS + 1):
        names = set(links.differences(links.read(change.vips), change.wanted))
        networkd.configure(names | {str(change.wanted[name].lower) for name in names})
        # Until then systemd-networkd went by the old files, and may have put something back.
        links.clear(change.wanted, change.scope, change.vips)
        try:
            return require(LINK_SECONDS, lambda: link_fault(change))
        except Failed as error:
            if attempt == LINK_ATTEMPTS:
                raise Failed(f"{error}. See journalctl --unit systemd-networkd") from error


def link_fault(change: Change) -> str:
    live = links.read(change.vips)
    faults = [f"{name} {what}" for name, what in links.differences(live, change.wanted).items()]
    left = [f"ip {' '.join(each)} has no effect" for each in links.removals(live, change.wanted, change.scope)]
    return ", ".join(faults or left)


def route_fault(kept: list[routes.Route], scope: set[str]) -> str | None:
    lost = routes.missing(kept, routes.read(scope))
    return f"the route to {lost[0]['dst']} did not come back" if lost else None


def require(seconds: int, fault: Callable[[], str | None]) -> None:
    end = time.monotonic() + seconds
    while found := fault():
        if time.monotonic() > end:
            raise Failed(found)
        time.sleep(0.2)


def main(action: str) -> int:
    if action == "check":
        return check(Change(json.load(sys.stdin)))
    with open(LOCK, "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if action == "restore":
            rollback.restore()
        elif action == "keep":
            change = Change(json.load(sys.stdin))
            rollback.keep(change.scope, change.vips, [peer for each in change.networks for peer in each.peers])
        else:
            apply(json.load(sys.stdin))
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1]))
    except Failed as failure:
        sys.exit(str(failure))
