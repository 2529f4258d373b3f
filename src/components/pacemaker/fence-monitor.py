#!/usr/bin/python3
# Written by hastack; local changes are overwritten.
"""Fences a compute host that a majority of the controllers cannot reach.

Runs on every Pacemaker member. A host whose remote connection has failed is a suspect until it is connected again or
fenced. Each member probes the suspects and publishes its vote as a private node attribute, which travels over any
Corosync link. The quorate DC counts the votes. A missing or stale vote never counts against a host.
"""
import json
import math
import re
import socket
import subprocess
import time
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Any
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

CONFIG = "/etc/hastack/fence-monitor.json"
ATTRIBUTE = "hastack-fence-vote"
# Prefix of the attributes by which the DC shows `status`, `recover` and the alerts a lost host that is not fenced yet.
UNCLEAN = "hastack-unclean-"
CONNECTIONS = "//lrm_resource[@type='remote']"
OFFLINE_MEMBERS = "/cib[@have-quorum='1']/status/node_state[@crmd='0' or @crmd='offline']"
FENCED = "/cib/status/node_state[@node_fenced!='0']"
NO_SUCH_OBJECT = 105
POLL_SECONDS = 2
# Allows for one lost SYN.
PROBE_SECONDS = 2
# Two rounds of polling and probing.
VOTE_SECONDS = 8
RESTART_SECONDS = 60
# After a switch reboot ports come up one by one; spanning tree takes up to 50 s.
SETTLE_SECONDS = 60
RETRY_SECONDS = (15, 30, 60, 120)
BMC_SECONDS = 60
TRUE = ("true", "yes", "on", "y", "1")

Config = dict[str, Any]


def log(message: str) -> None:
    print(message, flush=True)


def run(*argv: str, timeout: float = 20, stdin: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run(argv, input=stdin, capture_output=True, text=True, timeout=timeout, check=False)


def query(*argv: str) -> Element:
    result = run(*argv)
    if result.returncode == NO_SUCH_OBJECT:
        return Element("none")
    result.check_returncode()
    return ElementTree.fromstring(result.stdout)


@dataclass
class Connection:
    holder: str | None = None
    pending: bool = False
    # Its holder is offline. Until that member is fenced, Pacemaker neither monitors nor moves the connection.
    orphaned: bool = False
    # Members with a history of it. Fencing a member erases that member's history.
    known_on: set[str] = field(default_factory=set)
    # As (member, call id). Failed starts are left out: they also follow a clean shutdown.
    failures: set[tuple[str, str]] = field(default_factory=set)


def read_status() -> Element:
    """Pacemaker compresses the whole CIB for each reader, which costs too much to poll while a host is away."""
    return query("cibadmin", "--query", "--xpath", f"{CONNECTIONS} | {OFFLINE_MEMBERS} | {FENCED}")


def connections_in(status: Element) -> dict[str, Connection]:
    connections: dict[str, Connection] = {}
    offline = {each.get("uname") for each in status.iter("node_state") if each.get("crmd") in ("0", "offline")}
    for history in status.iter("lrm_resource"):
        if history.get("type") != "remote":
            continue
        connection = connections.setdefault(history.attrib["id"], Connection())
        operations = [each.attrib for each in history]
        finished = [each for each in operations if each["call-id"] != "-1"]
        connection.known_on.update(each.get("on_node", "") for each in operations)
        connection.failures.update(
            (each.get("on_node", ""), each["call-id"])
            for each in finished
            if each["rc-code"] != "0" and (each["interval"] != "0" or each["operation"].startswith("migrate"))
        )
        is_offline = any(each.get("on_node", "") in offline for each in operations)
        # A monitor that fails at its first run stays recorded as pending.
        if any(each["call-id"] == "-1" and each["interval"] == "0" for each in operations):
            connection.pending |= not is_offline
        elif finished:
            last = max(finished, key=lambda each: (int(each["call-id"]), each["rc-code"] != "0"))
            if last["rc-code"] == "0" and last["operation"] not in ("stop", "migrate_to"):
                if is_offline:
                    connection.orphaned = True
                else:
                    connection.holder = last.get("on_node", "")
    return connections


def flag(cib: Element, path: str, name: str, default: bool) -> bool:
    pair = cib.find(f"configuration/{path}//nvpair[@name='{name}']")
    return default if pair is None else pair.get("value", "").lower() in TRUE


def may_fence(cib: Element, member: str, host: str) -> bool:
    """The conditions under which Pacemaker itself would fence from this member."""
    resource = f"resources/primitive[@id='{host}']"
    return (
        cib.get("have-quorum") in TRUE
        and cib.find(f"status/node_state[@id='{cib.get('dc-uuid')}'][@uname='{member}']") is not None
        and cib.find(f"configuration/{resource}") is not None
        and flag(cib, "crm_config", "stonith-enabled", True)
        and flag(cib, resource, "is-managed", True)
        and not flag(cib, resource, "maintenance", False)
        and not flag(cib, "crm_config", "maintenance-mode", False)
        and not flag(cib, f"nodes/node[@uname='{host}']", "maintenance", False)
    )


def is_isolated() -> bool:
    """Whether this member has peers, and reaches none of them on link 0, the internal network."""
    result = run("corosync-cfgtool", "-n")
    result.check_returncode()
    links = re.findall(r"^\s*LINK: 0 .*", result.stdout, re.MULTILINE)
    return bool(links) and not any(" connected" in link for link in links)


def responds(address: str, port: int) -> bool:
    """A hung host's kernel still accepts connections, so this waits for pacemaker-remoted to close it."""
    try:
        with socket.create_connection((address, port), PROBE_SECONDS) as probe:
            probe.shutdown(socket.SHUT_WR)
            probe.recv(1)
    except OSError as error:
        # Refused or reset: only the daemon is down.
        return isinstance(error, ConnectionError)
    return True


def is_off(settings: Config) -> bool:
    result = run(settings["agent"], stdin=settings["input"], timeout=BMC_SECONDS)
    return result.returncode == 2 and "Status: OFF" in result.stdout


def fenced_hosts(status: Element) -> set[str]:
    return {each.get("uname", "") for each in status.iter("node_state") if each.get("node_fenced", "0") != "0"}


def power_off(config: Config, host: str, action: str = "--fence") -> bool:
    result = run("stonith_admin", action, host, timeout=config["fenceSeconds"])
    log(f"{host} is fenced" if result.returncode == 0 else f"fencing of {host} failed: {result.stderr.strip()}")
    return result.returncode == 0


def lift_ban(host: str) -> None:
    run("cibadmin", "--delete", "--scope", "constraints", "--xml-text", f'<rsc_location id="fencing-{host}"/>')


def fence(config: Config, host: str) -> bool:
    if not config["hosts"].get(host, {}).get("watchdog"):
        return power_off(config, host)
    # Watchdog fencing only waits, and a host that reconnects meanwhile does not reset itself. So the connection is
    # banned first. The ban expires in case this process is killed.
    end = time.strftime("%Y-%m-%d %H:%M:%SZ", time.gmtime(time.time() + BMC_SECONDS + config["fenceSeconds"]))
    ban = (
        f'<rsc_location id="fencing-{host}" rsc="{host}"><rule id="fencing-{host}-rule" score="-INFINITY">'
        f'<date_expression id="fencing-{host}-end" operation="lt" end="{end}"/></rule></rsc_location>'
    )
    run("cibadmin", "--modify", "--allow-create", "--scope", "constraints", "--xml-text", ban).check_returncode()
    # If a start fails under the ban, Pacemaker requests a reboot itself, and it merges only requests for the same
    # action. The host stays off either way (pcmk_reboot_action).
    fenced = await_disconnected(host) and (
        host in fenced_hosts(read_status()) or power_off(config, host, "--reboot")
    )
    lift_ban(host)
    return fenced


def await_disconnected(host: str) -> bool:
    for _ in range(BMC_SECONDS // POLL_SECONDS):
        time.sleep(POLL_SECONDS)
        connection = connections_in(read_status()).get(host, Connection())
        if connection.holder is None and not connection.pending:
            return True
    log(f"fencing of {host} failed: Pacemaker did not stop its connection")
    return False


@dataclass
class Suspect:
    silent_since: float = math.inf
    responds: bool = False
    unclean: bool = False
    attempts: int = 0
    retry_at: float = -math.inf
    fencing: Future[None] | None = None


class Monitor:
    def __init__(self, config: Config) -> None:
        self.config = config
        self.pool = ThreadPoolExecutor(2 * len(config["hosts"]) + 1)
        self.suspects: dict[str, Suspect] = {}
        self.previous: dict[str, Connection] = {}
        # By member: its last vote and when that arrived. Clocks of different hosts are never compared.
        self.received: dict[str, tuple[str, float]] = {}
        self.published: set[str] = set()
        self.is_idle = False
        self.mass_since = math.inf
        self.hold_until = -math.inf

    def step(self) -> None:
        status = read_status()
        connections = {host: each for host, each in connections_in(status).items() if host in self.config["hosts"]}
        down = {host for host in self.config["hosts"] if connections.get(host, Connection()).holder is None}
        fenced = down & fenced_hosts(status)
        reported: set[str] = set()
        if self.is_idle and down == fenced:
            self.received = {}
        else:
            # A member that has just started learns of earlier failures from the votes.
            reported = {host for vote in self.read_votes().values() for host in vote["suspects"]}
        failed = {host for host in down if self.has_failed(host, connections.get(host, Connection()))}
        suspects = (self.suspects.keys() | reported | failed) & (down - fenced)
        had_suspects = bool(self.suspects)
        self.suspects = {host: self.suspects.get(host, Suspect()) for host in sorted(suspects)}
        self.previous = connections
        orphaned = {host for host, each in connections.items() if each.orphaned}
        healthy = {host for host in suspects & orphaned if self.suspects[host].responds}
        mass = self.is_mass_failure(len((suspects | fenced) - healthy), len(self.config["hosts"]) - len(down - healthy))
        if suspects or had_suspects or reported:
            self.is_idle = False
            self.vote()
        if not self.is_idle:
            cib = query("cibadmin", "--query")
            self.decide(cib, mass)
            changed = self.publish_unclean(cib)
            self.is_idle = not (suspects or changed or had_suspects)

    def has_failed(self, host: str, connection: Connection) -> bool:
        before = self.previous.get(host, Connection())
        holder_lost = before.holder is not None and before.holder not in connection.known_on
        return holder_lost or connection.orphaned or bool(connection.failures - before.failures)

    def is_mass_failure(self, lost: int, connected: int) -> bool:
        now = time.monotonic()
        mass = lost > max(1, connected)
        self.mass_since = min(self.mass_since, now) if mass else math.inf
        if now - self.mass_since >= self.config["confirmSeconds"]:
            self.hold_until = now + SETTLE_SECONDS
        return mass or now < self.hold_until

    def vote(self) -> None:
        began = time.monotonic()
        abstains = is_isolated()
        probes = {
            host: self.pool.submit(responds, self.config["hosts"][host]["address"], self.config["port"])
            for host in self.suspects
        }
        for host, suspect in self.suspects.items():
            suspect.responds = probes[host].result()
            suspect.silent_since = math.inf if suspect.responds or abstains else min(suspect.silent_since, began)
        now = time.monotonic()
        silent = [h for h, each in self.suspects.items() if now - each.silent_since >= self.config["confirmSeconds"]]
        vote = json.dumps({"at": round(now, 1), "suspects": list(self.suspects), "unreachable": silent})
        run("attrd_updater", "--private", "--name", ATTRIBUTE, "--update", vote).check_returncode()

    def read_votes(self) -> dict[str, Any]:
        """Another member's vote is fresh for a few seconds after it was seen to change."""
        result = run("attrd_updater", "--query", "--all", "--name", ATTRIBUTE, "--output-as", "xml")
        # It also fails while nobody has voted yet.
        if result.returncode != 0:
            return {}
        now = time.monotonic()
        votes = {}
        for each in ElementTree.fromstring(result.stdout).iter("attribute"):
            member, text = each.get("host", ""), each.get("value", "")
            if not text:
                continue
            if self.received.setdefault(member, (text, -math.inf))[0] != text:
                self.received[member] = (text, now)
            vote = json.loads(text)
            is_own = member == self.config["host"] and abs(now - vote["at"]) < RESTART_SECONDS
            if is_own or now - self.received[member][1] <= VOTE_SECONDS:
                votes[member] = vote
        return votes

    def decide(self, cib: Element, mass: bool) -> None:
        hosts = [host for host in self.suspects if may_fence(cib, self.config["host"], host)]
        if not hosts:
            return
        members = set(self.config["members"])
        online = members & {
            each.get("uname") for each in cib.iter("node_state") if each.get("crmd", "0") not in ("0", "offline")
        }
        # With two nodes or a quorum device, a quorate cluster can have only half of its members online.
        needed = max(1, min(len(members) // 2 + 1, len(online)))
        votes = self.read_votes()
        for host in hosts:
            suspect = self.suspects[host]
            voters = sorted(member for member in online & votes.keys() if host in votes[member]["unreachable"])
            is_due = (suspect.fencing is None or suspect.fencing.done()) and time.monotonic() >= suspect.retry_at
            suspect.unclean |= len(voters) >= needed
            if len(voters) >= needed and is_due:
                suspect.fencing = self.pool.submit(self.attempt, host, suspect, voters, mass)

    def publish_unclean(self, cib: Element) -> bool:
        pairs = cib.iterfind(f"status/node_state[@uname='{self.config['host']}']/transient_attributes//nvpair")
        shown = {each.attrib["value"] for each in pairs if each.attrib["name"].startswith(UNCLEAN)}
        unclean = {host for host, suspect in self.suspects.items() if suspect.unclean}
        # An update reaches the CIB with a delay, so one that is not shown yet needs deleting too.
        for host in (shown ^ unclean) | (self.published - unclean):
            change = ("--update", host) if host in unclean else ("--delete",)
            run("attrd_updater", "--name", UNCLEAN + host, *change).check_returncode()
        self.published = unclean
        return shown != unclean

    def attempt(self, host: str, suspect: Suspect, voters: list[str], mass: bool) -> None:
        try:
            if mass and not is_off(self.config["hosts"][host]):
                log(f"{host} is not fenced: more than half of the compute hosts were lost; check the internal network")
            else:
                log(f"Remote node {host} will be fenced: {', '.join(voters)} cannot reach it")
                fence(self.config, host)
        except (OSError, subprocess.SubprocessError, ElementTree.ParseError) as error:
            log(f"fencing of {host} failed: {error}")
        finally:
            suspect.retry_at = time.monotonic() + RETRY_SECONDS[min(suspect.attempts, len(RETRY_SECONDS) - 1)]
            suspect.attempts += 1

    def watch(self) -> None:
        last_error = ""
        while True:
            try:
                self.step()
                last_error = ""
            except (OSError, subprocess.SubprocessError, ElementTree.ParseError) as error:
                if str(error) != last_error:
                    log(f"waiting for Pacemaker: {error}")
                last_error = str(error)
                # Hosts may reconnect or shut down unobserved. After a short gap the votes restore the suspects.
                self.previous, self.suspects, self.received = {}, {}, {}
            time.sleep(POLL_SECONDS)


def main() -> None:
    with open(CONFIG, encoding="utf-8") as file:
        config = json.load(file)
    Monitor(config).watch()


if __name__ == "__main__":
    main()
