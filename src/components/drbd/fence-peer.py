#!/usr/bin/python3 -I
"""DRBD's fence-peer handler. Written by hastack; local changes are overwritten.

DRBD calls it when the primary loses its peer, and before promoting a disconnected secondary. I/O stays suspended
until the handler reports that the peer cannot be promoted: it is fenced, or has received a constraint that forbids it.

Unlike crm-fence-peer.sh, a primary never resumes on a timeout. drbdadm 9.22 lets a handler run indefinitely unless
cmd-timeout-long is set. If the handler dies, I/O stays suspended until DRBD reconnects.

`fence-peer unfence` removes the constraint once both disks are UpToDate. DRBD calls it after a resync. A timer calls
it too, because a reconnect during suspended I/O needs no resync.

Settings are in fence-peer.json beside this file.
Manuals: drbd.conf-8.4(5); Pacemaker Explained, "Status" and "Node Attributes".
"""
import fcntl
import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple
from xml.etree import ElementTree

# Exit codes, from conn_try_outdate_peer() in the kernel.
NO_CHANGE = 1
PEER_OUTDATED = 4
PEER_FENCED = 7

DISCONNECTED = {
    "StandAlone", "Disconnecting", "Unconnected", "Timeout", "BrokenPipe", "NetworkFailure", "ProtocolError",
    "TearDown", "WFConnection", "WFReportParams",
}
# Last operation and OCF result of a resource that is not running.
STOPPED = {("stop", "0"), ("monitor", "7")}
COMMAND_TIMEOUT = 20


class Config(NamedTuple):
    node: str
    peer: str
    resource: str
    status_file: str
    lock_file: str
    constraint_id: str
    constraint_xml: str
    witness: str | None
    score_attribute: str
    up_to_date_score: int
    link_attribute: str
    link_seconds: float
    handover_seconds: float
    promotion_seconds: float
    poll_seconds: float


class Drbd(NamedTuple):
    connection: str
    role: str
    disk: str
    peer_disk: str

    @property
    def needs_decision(self) -> bool:
        return self.connection in DISCONNECTED and self.disk == "UpToDate"

    @property
    def is_in_sync(self) -> bool:
        return self.disk == self.peer_disk == "UpToDate"


class Wait(Exception):
    """The peer could still be promoted, for the reason given."""


def main() -> int:
    with open(f"{sys.argv[0]}.json") as file:
        config = Config(**json.load(file))
    if sys.argv[1:] == ["unfence"]:
        unfence(config)
        return 0
    if should_hand_over(config):
        hand_over(config)
    result = await_exclusion(config)
    # The kernel ignores the result during a handshake. A promotion must not wait: it blocks that handshake.
    while (drbd := read_drbd(config)).connection == "WFReportParams" and drbd.role == "Primary":
        time.sleep(config.poll_seconds)
    if drbd.is_in_sync:
        unfence(config)
        return NO_CHANGE
    return result


@contextmanager
def locked(config: Config) -> Iterator[None]:
    """Each disconnect starts its own handler. None may rely on a constraint that is about to be deleted."""
    with open(config.lock_file, "w", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


def unfence(config: Config) -> None:
    """Leaves the peer's constraint to the peer, because the lock is local."""
    with locked(config):
        if constraint_owner(config) == config.node and read_drbd(config).is_in_sync:
            if run("cibadmin", "--delete", "--xml-text", f'<rsc_location id="{config.constraint_id}"/>') is not None:
                log(f"{config.peer} is up to date and can be promoted again")


def constraint_owner(config: Config) -> str | None:
    """The only node that may be promoted. Empty if there is no constraint, None if Pacemaker does not respond."""
    try:
        return owner_in(ElementTree.fromstring(run("cibadmin", "--query", "--scope", "constraints") or ""), config)
    except ElementTree.ParseError:
        return None


def owner_in(cib: ElementTree.Element, config: Config) -> str:
    expression = cib.find(f".//rsc_location[@id='{config.constraint_id}']/rule/expression")
    return "" if expression is None else expression.get("value", "")


def should_hand_over(config: Config) -> bool:
    """True if only this primary has lost the service network, and the peer has every acknowledged write."""
    if config.witness is None:
        return False
    # Until then, the peer's link attribute may predate the failure.
    deadline = time.monotonic() + config.link_seconds
    while True:
        drbd = read_drbd(config)
        if drbd.role != "Primary" or not drbd.needs_decision:
            return False
        if run("ping", "-n", "-q", "-c", "1", "-W", "1", config.witness) is not None:
            return False
        if time.monotonic() >= deadline:
            break
        time.sleep(config.poll_seconds)
    if constraint_owner(config) != "":
        return False
    # A peer whose disk has failed is behind without a constraint, because it stays connected.
    is_promotable = peer_attribute(config, config.score_attribute) >= config.up_to_date_score
    return is_promotable and peer_attribute(config, config.link_attribute) > 0 and peer_responds(config)


def peer_attribute(config: Config, name: str) -> int:
    """0 if it is not set or cannot be read."""
    match = re.search(r'value="(\d+)"', run("attrd_updater", "--query", "--name", name, "--node", config.peer) or "")
    return int(match[1]) if match else 0


def hand_over(config: Config) -> None:
    """Asks to be fenced, because services cannot stop while their writes are suspended."""
    log(f"{config.node} has lost its link and {config.peer} has not: requesting to be fenced")
    terminate = ("crm_attribute", "--node", config.node, "--name", "terminate", "--lifetime", "reboot")
    run(*terminate, "--update", "true")
    deadline = time.monotonic() + config.handover_seconds
    while time.monotonic() < deadline and read_drbd(config).needs_decision:
        time.sleep(config.poll_seconds)
    log("not fenced: withdrawing the request")
    run(*terminate, "--delete")


def await_exclusion(config: Config) -> int:
    deadline = time.monotonic() + config.promotion_seconds
    logged = ""
    while (drbd := read_drbd(config)).needs_decision:
        try:
            with locked(config):
                return exclude_peer(config)
        except Wait as reason:
            if str(reason) != logged:
                logged = str(reason)
                log(f"waiting: {reason}")
        # A pending promotion holds a kernel lock that a reconnect needs.
        if drbd.role != "Primary" and time.monotonic() >= deadline:
            log("refusing the promotion")
            break
        time.sleep(config.poll_seconds)
    return NO_CHANGE


def exclude_peer(config: Config) -> int:
    try:
        cib = ElementTree.fromstring(run("cibadmin", "--query") or "")
    except ElementTree.ParseError:
        raise Wait("Pacemaker does not respond") from None
    owner = owner_in(cib, config)
    if owner not in ("", config.node):
        raise Wait(f"{config.peer} has newer data")
    peer = cib.find(f"status/node_state[@uname='{config.peer}']")
    if peer is None:
        raise Wait(f"Pacemaker has not seen {config.peer}")
    fenced = is_down(peer, config.resource)
    if fenced and run("crm_node", "--quorum") != "1":
        raise Wait("this partition has no quorum")
    if not fenced and not (is_online(peer) and peer_responds(config)):
        raise Wait(f"{config.peer} is unreachable and has not been fenced")
    create = ("cibadmin", "--create", "--scope", "constraints", "--xml-text", config.constraint_xml)
    if not owner and run(*create) is None:
        raise Wait("Pacemaker did not accept the constraint")
    # Corosync delivers in order, so a peer that answers now has received the constraint.
    if not fenced and not peer_responds(config):
        raise Wait(f"{config.peer} may not have received the constraint")
    # A delete that timed out may have taken effect since.
    if constraint_owner(config) != config.node:
        raise Wait("the constraint is not in the CIB")
    log(f"{config.peer} is {'fenced' if fenced else 'online'} and cannot be promoted until it has resynced")
    return PEER_FENCED if fenced else PEER_OUTDATED


def is_down(node: ElementTree.Element, resource: str) -> bool:
    """A new DC can record a lost node as expected down before fencing it. Only fencing erases its history."""
    last = node.find(f".//lrm_rsc_op[@id='{resource}_last_0']")
    if last is None:
        stopped = node.find(f".//lrm_resource[@id='{resource}']") is None
    else:
        stopped = (last.get("operation"), last.get("rc-code")) in STOPPED
    return stopped and node.get("expected") == "down" and not is_online(node)


def is_online(node: ElementTree.Element) -> bool:
    return node.get("crmd", "0") not in ("0", "offline")


def peer_responds(config: Config) -> bool:
    return (run("crmadmin", "--timeout", "3s", "--status", config.peer) or "").endswith(": ok")


def read_drbd(config: Config) -> Drbd:
    try:
        with open(config.status_file) as file:
            match = re.search(r"^ *0: cs:(\w+) ro:(\w+)/\w+ ds:(\w+)/(\w+)", file.read(), re.MULTILINE)
    except FileNotFoundError:  # The timer can run before the module is loaded.
        match = None
    return Drbd(*match.groups()) if match else Drbd("Unconfigured", "", "", "")


def log(message: str) -> None:
    run("logger", "-t", "fence-peer", message)


def run(*command: str) -> str | None:
    """Returns the command's output, or None if it failed."""
    try:
        done = subprocess.run(command, input=b"", capture_output=True, timeout=COMMAND_TIMEOUT, check=True)
    except (OSError, subprocess.SubprocessError):
        return None
    return done.stdout.decode(errors="replace").strip()


if __name__ == "__main__":
    sys.exit(main())
