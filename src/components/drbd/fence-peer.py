#!/usr/bin/python3 -I
"""DRBD's fence-peer handler. Written by hastack; local changes are overwritten.

DRBD calls it when the primary loses its peer, and before promoting a disconnected secondary. I/O stays suspended
until the handler reports that the peer cannot be promoted: it is fenced, or has received a constraint that forbids it.

Unlike crm-fence-peer.sh, a primary never resumes on a timeout. drbdadm 9.22 lets a handler run indefinitely unless
cmd-timeout-long is set. If the handler dies, I/O stays suspended until DRBD reconnects.

Settings are in fence-peer.json beside this file.
Manuals: drbd.conf-8.4(5); Pacemaker Explained, "Status" and "Node Attributes".
"""
import json
import re
import subprocess
import sys
import time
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
    constraint_id: str
    constraint_xml: str
    witness: str | None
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


class Wait(Exception):
    """The peer could still be promoted, for the reason given."""


def main() -> int:
    with open(f"{sys.argv[0]}.json") as file:
        config = Config(**json.load(file))
    if should_hand_over(config):
        hand_over(config)
    result = await_exclusion(config)
    drbd = read_drbd(config)
    if drbd.disk == drbd.peer_disk == "UpToDate":
        # DRBD calls unfence-peer only after a resync, and a reconnect during suspended I/O needs none.
        run("cibadmin", "--delete", "--xml-text", f'<rsc_location id="{config.constraint_id}"/>')
        return NO_CHANGE
    return result


def should_hand_over(config: Config) -> bool:
    """True if only this primary has lost the service network. The peer then has every acknowledged write."""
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
    link = run("attrd_updater", "--query", "--name", config.link_attribute, "--node", config.peer)
    return re.search('value="[1-9]', link or "") is not None and peer_responds(config)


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
    constraint = cib.find(f".//rsc_location[@id='{config.constraint_id}']/rule/expression")
    if constraint is not None and constraint.get("value") != config.node:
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
    if constraint is None and run(*create) is None:
        raise Wait("Pacemaker did not accept the constraint")
    # Corosync delivers in order, so a peer that answers now has received the constraint.
    if not fenced and not peer_responds(config):
        raise Wait(f"{config.peer} may not have received the constraint")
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
    with open(config.status_file) as file:
        match = re.search(r"^ *0: cs:(\w+) ro:(\w+)/\w+ ds:(\w+)/(\w+)", file.read(), re.MULTILINE)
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
