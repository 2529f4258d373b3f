"""Moves routers away from a gateway whose external link is down. Argument: the settings file.

OVN runs a router's external port on the reachable chassis with the highest priority, and tests reachability over the
tunnels only. Neutron numbers priorities from 1. While a link is down, this chassis has priority 0 for the ports on that
network. When the link is back it becomes their last standby, so the routers do not move a second time.

The chassis stays a candidate throughout: with every link down, or a single gateway, a router works again as soon as its
link does. All state is in the northbound database. Manuals: ovn-nb(5), ovsdb-client(1), RFC 7047.
"""
import json
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Row = dict[str, Any]
Transact = Callable[[list[Row]], list[Row]]

DEMOTED = 0
POLL_SECONDS = 0.5
RETRY_SECONDS = 1
# Neutron also schedules new routers on a gateway without a link.
RECHECK_SECONDS = 5
# Per database server. One that lost power does not refuse the connection.
TIMEOUT_SECONDS = 3


class Failed(Exception):
    pass


@dataclass(frozen=True)
class Candidate:
    """A Gateway_Chassis row. The field order is OVN's ranking, lowest first."""
    priority: int
    chassis: str
    uuid: str


class Link:
    """Debounced carrier of a provider network. `up` is None until the first state has lasted long enough."""

    def __init__(self, devices: list[Path], down_after: float, up_after: float) -> None:
        self.devices = devices
        self.delay = {False: down_after, True: up_after}
        self.up: bool | None = None
        self.seen: bool | None = None
        self.since = 0.0

    def poll(self, now: float) -> bool:
        """Whether `up` changed."""
        carrier = all(has_carrier(device) for device in self.devices)
        if carrier != self.seen:
            self.seen, self.since = carrier, now
        if carrier == self.up or now - self.since < self.delay[carrier]:
            return False
        self.up = carrier
        return True

    def is_stable(self) -> bool:
        return self.up == self.seen


class Northbound:
    def __init__(self, remotes: list[str], options: list[str]) -> None:
        self.remotes = remotes
        self.options = options

    def transact(self, operations: list[Row]) -> list[Row]:
        """Any member will do: followers forward writes to the leader. After a failure the next one is used."""
        remote = self.remotes[0]
        command = ["ovsdb-client", f"--timeout={TIMEOUT_SECONDS}", "--no-leader-only", "-vsyslog:off", *self.options,
                   "transact", remote, json.dumps(["OVN_Northbound", *operations])]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        results: list[Row] = json.loads(done.stdout) if done.returncode == 0 else [{"error": done.stderr.strip()}]
        for result in results:
            if result and "error" in result:
                self.remotes = [*self.remotes[1:], remote]
                raise Failed(f"{remote}: {result['error']} {result.get('details', '')}")
        return results


class Watcher:
    def __init__(self, chassis: str, links: dict[str, Link], transact: Transact) -> None:
        self.chassis = chassis
        self.links = links
        self.transact = transact
        self.due: float | None = None

    def step(self, now: float) -> None:
        for network, link in self.links.items():
            if link.poll(now):
                print(f"the link to {network} is {'up' if link.up else 'down'}", flush=True)
                self.due = now
        if self.due is None or now < self.due:
            return
        try:
            self.reconcile()
            is_done = all(link.up and link.is_stable() for link in self.links.values())
            self.due = None if is_done else now + RECHECK_SECONDS
        except Failed as error:
            print(f"could not update the gateway priorities, will retry: {error}", flush=True)
            self.due = now + RETRY_SECONDS

    def reconcile(self) -> None:
        # With a single NIC the database is reachable only once the link is back. It is too late to demote then.
        states = {network: bool(link.up) for network, link in self.links.items() if link.is_stable()}
        changes = [
            operations
            for network, candidates in gateway_ports(self.transact)
            if network in states
            if (operations := update(candidates, priorities(candidates, self.chassis, states[network])))
        ]
        # A transaction is one argument, and Linux limits that to 128 KiB. A port takes up to 2 KiB.
        for start in range(0, len(changes), 50):
            self.transact([operation for port in changes[start:start + 50] for operation in port])
        if changes:
            print(f"changed the priority of {self.chassis} for {len(changes)} router ports", flush=True)


def has_carrier(device: Path) -> bool:
    """The read fails for an interface that is missing or administratively down."""
    try:
        return (device / "carrier").read_text().strip() == "1"
    except OSError:
        return False


def gateway_ports(transact: Transact) -> Iterator[tuple[str, list[Candidate]]]:
    """The provider network and the candidates of every external router port."""
    localnets, switches, ports, rows = (result["rows"] for result in transact([
        select("Logical_Switch_Port", ["_uuid", "options"], ["type", "==", "localnet"]),
        select("Logical_Switch", ["name", "ports"]),
        select("Logical_Router_Port", ["external_ids", "gateway_chassis"], ["gateway_chassis", "!=", ["set", []]]),
        select("Gateway_Chassis", ["_uuid", "chassis_name", "priority"]),
    ]))
    provider = {row["_uuid"][1]: dict(row["options"][1]).get("network_name", "") for row in localnets}
    networks = {row["name"]: provider[port] for row in switches for port in uuids(row["ports"]) if port in provider}
    candidates = {row["_uuid"][1]: Candidate(row["priority"], row["chassis_name"], row["_uuid"][1]) for row in rows}
    for port in ports:
        switch = dict(port["external_ids"][1]).get("neutron:network_name")
        if switch in networks:
            yield networks[switch], [candidates[uuid] for uuid in uuids(port["gateway_chassis"])]


def priorities(candidates: list[Candidate], chassis: str, up: bool) -> dict[Candidate, int]:
    """The priorities to set for one port."""
    own = next((each for each in candidates if each.chassis == chassis), None)
    if own is None:
        return {}
    if not up:
        return {own: DEMOTED} if own.priority != DEMOTED and len(candidates) > 1 else {}
    if own.priority != DEMOTED:
        return {}
    working = sorted((each for each in candidates if each.priority != DEMOTED),
                     key=lambda each: (each.priority, each.chassis))
    return {each: priority for priority, each in enumerate([own, *working], start=1)}


def update(candidates: list[Candidate], wanted: dict[Candidate, int]) -> list[Row]:
    """The transaction aborts if Neutron or another gateway changed one of the rows since they were read."""
    if not wanted:
        return []
    unchanged = [on_row(each) | {"op": "wait", "timeout": 0, "columns": ["priority"], "until": "==",
                                 "rows": [{"priority": each.priority}]} for each in candidates]
    return unchanged + [on_row(each) | {"op": "update", "row": {"priority": new}} for each, new in wanted.items()]


def on_row(candidate: Candidate) -> Row:
    return {"table": "Gateway_Chassis", "where": [["_uuid", "==", ["uuid", candidate.uuid]]]}


def select(table: str, columns: list[str], *where: list[Any]) -> Row:
    return {"op": "select", "table": table, "columns": columns, "where": list(where)}


def uuids(value: list[Any]) -> list[str]:
    """OVSDB writes a set with one member as that member."""
    return [uuid for _, uuid in (value[1] if value[0] == "set" else [value])]


def main() -> None:
    settings = json.loads(Path(sys.argv[1]).read_text())
    links = {
        network: Link([Path("/sys/class/net", name) for name in devices], settings["downAfter"], settings["upAfter"])
        for network, devices in settings["links"].items()
    }
    watcher = Watcher(settings["chassis"], links, Northbound(settings["remotes"], settings["options"]).transact)
    while True:
        watcher.step(time.monotonic())
        time.sleep(POLL_SECONDS)


if __name__ == "__main__":
    main()
