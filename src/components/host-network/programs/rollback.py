"""The state of the network before a change, and the way back to it. Safe to run twice, and at boot.

What cannot be restored does not hold up the rest, and is reported at the end.
"""
import json
import time
from dataclasses import asdict
from pathlib import Path
from subprocess import SubprocessError
from typing import Any

import arp
import files
import ifupdown
import links
import networkd
import peers
import routes
from links import Failed, succeeds

Snapshot = dict[str, Any]
NAME = "snapshot.json"
KEEPALIVED = "keepalived.service"
ROUNDS = 8


def keep(scope: set[str], vips: list[str], neighbours: list[str]) -> None:
    """Of all links: a second run may change others before the first was rolled back."""
    live = links.read(vips)
    paths = [*written_paths(), ifupdown.RESOLVERS, arp.FILE]
    gateways = [route["gateway"] for route in routes.read(scope) if "gateway" in route]
    snapshot = {
        # The links that may differ from the snapshot: none until a change begins, and none once it is rolled back.
        "scope": [],
        "arp": arp.LIVE.read_text(),
        "vips": vips,
        "links": [asdict(link) for link in live.values()],
        "routes": routes.read(set(live)),
        "files": {path: files.text_of(path) for path in paths} | ifupdown.texts(),
        "raised": ifupdown.raised(set(live)),
        "networkd": {"enabled": networkd.is_enabled(), "active": networkd.is_active()},
        "keepalived": succeeds("systemctl", "--quiet", "is-active", KEEPALIVED),
        "answered": peers.reachable(neighbours + gateways),
    }
    save(snapshot)


def written_paths() -> list[str]:
    return networkd.own_paths() + networkd.mac_paths() + routes.paths()


def save(snapshot: Snapshot) -> None:
    files.write({NAME: json.dumps(snapshot)})


def load() -> Snapshot:
    snapshot: Snapshot = json.loads(Path(NAME).read_text())
    return snapshot


def restore() -> None:
    snapshot = load()
    scope = set(snapshot["scope"])
    if not scope:
        return
    before = {name: link for name, link in links.named(snapshot["links"]).items() if name in scope}
    faults = []
    for stage in (restore_files, restore_ifupdown, settle):
        try:
            stage(snapshot, before)
        except (Failed, OSError, SubprocessError) as error:
            faults.append(str(error))
    arp.set_ignore(snapshot["arp"])
    if faults:
        # Keepalived stays stopped: a host that does not hear the others would take their VIPs.
        raise Failed(f"the rollback is incomplete: {'; '.join(faults)}")
    if snapshot["keepalived"]:
        succeeds("systemctl", "--no-block", "start", KEEPALIVED)
    save(snapshot | {"scope": []})


def restore_files(snapshot: Snapshot, before: links.Links) -> None:
    """systemd-networkd stays enabled until ifupdown has its stanzas back."""
    files.write(dict.fromkeys(written_paths()) | snapshot["files"])
    links.clear(before, set(snapshot["scope"]), snapshot["vips"])
    networkd.restore(**snapshot["networkd"])


def restore_ifupdown(snapshot: Snapshot, before: links.Links) -> None:
    scope = set(snapshot["scope"])
    # Until now systemd-networkd went by the other files, and may have put something back.
    links.clear(before, scope, snapshot["vips"])
    ifupdown.bring_up([name for name in snapshot["raised"] if ifupdown.device(name) in scope])


def settle(snapshot: Snapshot, before: links.Links) -> None:
    """systemd-networkd works on the same links meanwhile, so this ends only when two looks in a row find nothing."""
    scope, quiet = set(snapshot["scope"]), 0
    for attempt in range(ROUNDS):
        live = links.read(snapshot["vips"])
        commands = links.removals(live, before, scope)
        if not commands or attempt >= ROUNDS // 2:
            commands += links.additions(live, before)
        lost = routes.missing([each for each in snapshot["routes"] if each.get("dev") in scope], routes.read(scope))
        commands += map(routes.addition, lost)
        quiet = 0 if commands else quiet + 1
        if quiet == 2:
            return
        for command in commands:
            succeeds("ip", *command)
        time.sleep(0.5)
    if commands:
        gone = [f"the NIC {name} is gone" for name, link in before.items() if link.kind == "nic" and name not in live]
        raise Failed(", ".join([*gone, f"ip {' '.join(commands[0])} has no effect"]))
