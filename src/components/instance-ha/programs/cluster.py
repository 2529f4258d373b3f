"""Pacemaker: who leads, which hosts were fenced, and the stored records. A failed query raises an error.

"Fenced" means that a host was fenced and has not rejoined. It says nothing about its power now.
Sources: Pacemaker 3.0, controld_remote_ra.c (node_fenced), fenced_remote.c; cibadmin(8), stonith_admin(8)
"""
import math
import re
from dataclasses import dataclass
from datetime import datetime
from xml.etree import ElementTree

from records import Record
from settings import Settings
from system import System

# Pacemaker has no node_fenced for members. This node attribute holds the last fencing that a member returned from.
FENCING_SEEN = "hastack-fencing-seen"
RECORD_SET = "hastack-evacuations"
RECORD_PREFIX = "evacuation-"
NO_MATCH = 105
# Each controller dates a fencing by its own clock. No host returns and is fenced again within this many seconds.
CLOCK_TOLERANCE = 10
# Seconds for which a fenced host may still be listed as a member: Corosync's token and consensus timeouts, with margin.
MEMBERSHIP_LAG = 30


class Superseded(Exception):
    """This cycle's view is outdated, and it must change nothing more."""


@dataclass(frozen=True)
class Fencing:
    # Its time as Pacemaker prints it: node_fenced for a remote node, `completed` for a member.
    id: str
    # By stonith_admin --confirm, which hastack recover --without runs.
    is_confirmed: bool

    def matches(self, other_id: str) -> bool:
        return abs(fencing_time(self.id) - fencing_time(other_id)) <= CLOCK_TOLERANCE


class Cluster:
    def __init__(self, system: System, settings: Settings) -> None:
        self.system = system
        self.settings = settings
        self.members = {name for name, host in settings.hosts.items() if host.is_member}
        self.remotes = settings.hosts.keys() - self.members
        self.stored: dict[str, str] = {}
        # Members whose FENCING_SEEN is up to date.
        self.acknowledged: set[str] = set()
        # Of absent members that fence themselves: Corosync's membership, and since when it has been that.
        self.away: dict[str, tuple[list[str], float]] = {}
        # Those of them that have been away for long enough to have reset.
        self.have_reset: set[str] = set()

    def is_leader(self) -> bool:
        """The designated controller of the partition with quorum."""
        if self.system.run("crmadmin", "--quiet", "--dc_lookup").stdout.strip() != self.settings.name:
            return False
        return self.system.run("crm_node", "--quorum").stdout.strip() == "1"

    def require_leader(self) -> None:
        """Call it before every change: the requests since the start of the cycle may have taken minutes."""
        if not self.is_leader() or self.read_records() != self.stored:
            raise Superseded("another controller has taken over")

    def load(self) -> dict[str, Record]:
        self.stored = self.read_records()
        return {host: Record.decode(text) for host, text in self.stored.items()}

    def save(self, host: str, record: Record) -> None:
        text = record.encode()
        if text == self.stored.get(host, ""):
            return
        self.require_leader()
        where = ("--type", "crm_config", "--set-name", RECORD_SET, "--name", RECORD_PREFIX + host)
        self.output("crm_attribute", *where, *(("--update", text) if text else ("--delete",)))
        self.stored = {name: value for name, value in {**self.stored, host: text}.items() if value}

    def read_records(self) -> dict[str, str]:
        pairs = self.query("nvpair", f"/cib/configuration/crm_config/*[@id='{RECORD_SET}']/nvpair")
        return {each.attrib["name"].removeprefix(RECORD_PREFIX): each.attrib["value"] for each in pairs}

    def fenced(self) -> dict[str, Fencing]:
        found = {}
        if self.remotes:
            for node in self.query("node_state", "//node_state[@remote_node='true']", "--no-children"):
                host, when = node.get("uname", ""), node.get("node_fenced", "0")
                if host in self.remotes and int(when) > 0:
                    found[host] = Fencing(when, self.last_fencing(host).is_confirmed)
        absent = self.absent_members()
        self.acknowledged -= absent
        self.time_absences(absent)
        for host in sorted(absent):
            last = self.last_fencing(host)
            if self.is_new(host, last):
                found[host] = last
        return found

    def time_absences(self, absent: set[str]) -> None:
        """Watchdog fencing only waits. It succeeds even if the host has returned meanwhile, which restarts its timer.

        Join counts reveal a return between two looks.
        """
        hosts = {host for host in absent if self.settings.hosts[host].resets_within}
        self.have_reset, before = set(), self.system.monotonic()
        statistics = self.output("corosync-cmapctl", "runtime.members.") if hosts else ""
        membership = sorted(re.findall(r"^runtime\.members\.\d+\.(?:join_count|status) .*", statistics, re.MULTILINE))
        known = {host: each for host, each in self.away.items() if membership and each[0] == membership}
        self.away = {host: known.get(host, (membership, self.system.monotonic())) for host in hosts}
        self.have_reset = {
            host for host, (_, since) in self.away.items() if before - since >= self.settings.hosts[host].resets_within
        }

    def acknowledge_returns(self, fenced: set[str]) -> None:
        """Without this, a member's next clean shutdown would look like its last fencing."""
        for host in sorted(self.members - self.acknowledged - fenced):
            # In this order: the other one would acknowledge a fencing that happens in between.
            last = self.last_fencing(host)
            if host in self.absent_members() or self.system.time() - fencing_time(last.id) < MEMBERSHIP_LAG:
                continue
            if self.is_new(host, last):
                self.output("crm_attribute", "--node", host, "--name", FENCING_SEEN, "--update", last.id)
            self.acknowledged.add(host)

    def is_new(self, member: str, fencing: Fencing) -> bool:
        if not fencing.id:
            return False
        seen = self.attribute(FENCING_SEEN, "--node", member)
        return fencing_time(fencing.id) > fencing_time(seen) + CLOCK_TOLERANCE

    def absent_members(self) -> set[str]:
        if not self.members:
            return set()
        nodes = ElementTree.fromstring(self.output("crm_node", "--list", "--output-as=xml")).iter("node")
        return self.members - {each.get("name") for each in nodes if each.get("state") == "member"}

    def last_fencing(self, host: str) -> Fencing:
        history = self.output("stonith_admin", "--history", host, "--verbose", "--output-as", "xml")
        done = [
            Fencing(each.attrib["completed"], each.get("delegate") == "a human")
            for each in ElementTree.fromstring(history).iter("fence_event")
            if each.get("status") == "success" and each.get("action") in ("off", "reboot")
        ]
        return max(done, key=lambda each: fencing_time(each.id), default=Fencing("", False))

    def connected_remotes(self) -> set[str]:
        """The connection's last operation is a good monitor. crm_mon also calls a host online that is being dialled."""
        connections = self.query("lrm_resource", "//lrm_resource[@type='remote'][lrm_rsc_op]")
        last = [(each.attrib["id"], max(each, key=call_order)) for each in connections]
        return {host for host, done in last if done.get("interval") != "0" and done.get("rc-code") == "0"}

    def is_in_maintenance(self, host: str) -> bool:
        values = (self.attribute("maintenance-mode"), self.attribute("maintenance", "--node", host))
        return any(each.lower() in ("true", "yes", "y", "on", "1") for each in values)

    def attribute(self, name: str, *where: str) -> str:
        return self.output("crm_attribute", *where, "--name", name, "--query", "--quiet", "--default", "none").strip()

    def query(self, tag: str, xpath: str, *options: str) -> list[ElementTree.Element]:
        result = self.system.run("cibadmin", "--query", *options, "--xpath", xpath)
        if result.returncode == NO_MATCH:
            return []
        result.check_returncode()
        return list(ElementTree.fromstring(result.stdout).iter(tag))

    def output(self, *argv: str) -> str:
        result = self.system.run(*argv)
        if result.returncode != 0:
            raise RuntimeError(f"{argv[0]} failed: {result.stderr.strip()}")
        return result.stdout


def fencing_time(text: str) -> float:
    """Seconds since the epoch, from such a number, "2026-12-25 01:14:56.823877Z" or "... 02:14:56.823877 +01:00"."""
    if text.isdigit():
        return int(text)
    try:
        return datetime.fromisoformat(text.replace(" ", "T", 1).replace(" ", "")).timestamp()
    except ValueError:  # No fencing is recorded.
        return -math.inf


def call_order(operation: ElementTree.Element) -> float:
    """A pending operation has the id -1."""
    call = int(operation.attrib["call-id"])
    return math.inf if call == -1 else call
