"""Runs the real fence-monitor.py on three simulated controllers, in simulated time. ctl1 is the DC.

Reads a list of phases as JSON. Each has `seconds` and the faults that hold meanwhile. Prints what the monitors did.
"""
import json
import runpy
import subprocess
import sys
import types
from concurrent.futures import Future
from pathlib import Path
from typing import Any, Callable

MEMBERS = ["ctl1", "ctl2", "ctl3"]
HOSTS = ["cmp1", "cmp2", "cmp3", "cmp4"]
# The connection's history on ctl2: operation, interval, call id, result.
HISTORIES: dict[str, list[tuple[str, int, int, int]]] = {
    "connected": [("start", 0, 1, 0), ("monitor", 5000, 2, 0)],
    "failed": [("monitor", 5000, 2, 0), ("monitor", 5000, 2, 1)],
    "retrying": [("start", 0, 5, 1), ("start", 0, -1, 193)],
    "erased": [],
}


class World:
    def __init__(self) -> None:
        self.now = 0.0
        self.member = ""
        self.phase: dict[str, Any] = {}
        self.votes: dict[str, str] = {}
        self.fenced: list[str] = []
        self.unclean: set[str] = set()
        self.unclean_in_cib: set[str] = set()
        self.actions: list[str] = []
        self.cib_reads = 0

    def has(self, fault: str, name: str) -> bool:
        return name in self.phase.get(fault, [])

    def history(self, host: str) -> str:
        state = next((each for each in HISTORIES if self.has(each, host)), "connected")
        operation = '<lrm_rsc_op on_node="ctl2" operation="{}" interval="{}" call-id="{}" rc-code="{}"/>'
        operations = "".join(operation.format(*op) for op in HISTORIES[state])
        return f'<lrm_resource id="{host}" type="remote">{operations}</lrm_resource>'

    def fenced_states(self) -> str:
        return "".join(f'<node_state uname="{host}" node_fenced="1700000000"/>' for host in self.fenced)

    def cib(self) -> str:
        self.cib_reads += 1
        if not self.phase.get("cibLags"):
            self.unclean_in_cib = set(self.unclean)
        marks = "".join(f'<nvpair name="hastack-unclean-{host}" value="{host}"/>' for host in self.unclean_in_cib)
        states = [
            f'<node_state id="{name}" uname="{name}" crmd="{0 if self.has("offline", name) else 1700000000}">'
            f'<transient_attributes>{marks if name == "ctl1" else ""}</transient_attributes></node_state>'
            for name in MEMBERS
        ] + [self.fenced_states()]
        resources = "".join(f'<primitive id="{host}"/>' for host in HOSTS)
        return (
            f'<cib have-quorum="{self.phase.get("quorum", 1)}" dc-uuid="ctl1"><configuration><crm_config>'
            f'<nvpair name="maintenance-mode" value="{self.phase.get("maintenance", False)}"/></crm_config>'
            f'<resources>{resources}</resources></configuration><status>{"".join(states)}</status></cib>'
        )

    def answer(self, argv: tuple[str, ...], stdin: str) -> tuple[int, str]:
        match argv:
            case ("cibadmin", "--query"):
                return 0, self.cib()
            case ("cibadmin", "--query", *_):
                offline = "".join(f'<node_state uname="{name}" crmd="0"/>' for name in self.phase.get("offline", []))
                histories = "".join(map(self.history, HOSTS))
                return 0, f"<xpath-query>{offline}{histories}{self.fenced_states()}</xpath-query>"
            case ("cibadmin", change, *_):
                self.actions.append("ban" if change == "--modify" else "unban")
                self.fenced += self.phase.get("fencedUnderBan", [])
            case ("corosync-cfgtool", "-n"):
                state = "" if self.has("isolated", self.member) else " connected"
                return 0, f"nodeid: 2 reachable\n   LINK: 0 udp enabled{state}\n   LINK: 1 udp enabled connected\n"
            case ("attrd_updater", "--query", *_):
                votes = "".join(f"<attribute host='{name}' value='{vote}'/>" for name, vote in self.votes.items())
                return 0, f"<pacemaker-result>{votes}</pacemaker-result>"
            case ("attrd_updater", "--private", *_, vote):
                self.votes[self.member] = vote
            case ("attrd_updater", "--name", _, "--update", host):
                self.unclean.add(host)
            case ("attrd_updater", "--name", name, "--delete"):
                self.unclean.discard(name.removeprefix("hastack-unclean-"))
            case ("fence_redfish",):
                return (2, "Status: OFF") if self.has("off", stdin) else (2, "Failed: bad arguments")
            case ("stonith_admin", "--fence" | "--reboot" as action, host):
                self.actions.append(f"{action[2:]} {host}")
                if self.has("deadBmc", host):
                    return 1, ""
                self.fenced.append(host)
            case _:
                raise AssertionError(argv)
        return 0, ""

    def run(self, *argv: str, timeout: float = 0, stdin: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.CompletedProcess(argv, *self.answer(argv, stdin), "")

    def responds(self, host: str, _port: int) -> bool:
        return not (self.has("silent", host) or self.has("blind", self.member) or self.has("isolated", self.member))


def submit(work: Callable[..., Any], *arguments: Any) -> Future[Any]:
    done: Future[Any] = Future()
    done.set_result(work(*arguments))
    return done


def main() -> None:
    world = World()
    program = runpy.run_path(str(Path(__file__).parent.parent / "fence-monitor.py"))["main"].__globals__
    clock = {**vars(program["time"]), "monotonic": lambda: world.now, "sleep": lambda _: None}
    program.update(run=world.run, responds=world.responds, log=lambda _: None, time=types.SimpleNamespace(**clock))
    program["ThreadPoolExecutor"] = lambda _: types.SimpleNamespace(submit=submit)
    hosts = {h: {"address": h, "agent": "fence_redfish", "input": h, "watchdog": h == "cmp4"} for h in HOSTS}
    config: dict[str, Any] = {"members": MEMBERS, "hosts": hosts, "port": 0, "confirmSeconds": 10, "fenceSeconds": 60}
    monitors: dict[str, Any] = {}
    for world.phase in json.load(sys.stdin):
        for _ in range(world.phase["seconds"] // 2):
            world.now += 2
            for world.member in MEMBERS:
                if world.has("killed", world.member) or world.has("offline", world.member):
                    monitors.pop(world.member, None)
                else:
                    monitors.setdefault(world.member, program["Monitor"]({**config, "host": world.member})).step()
    json.dump({"actions": world.actions, "unclean": sorted(world.unclean), "cibReads": world.cib_reads}, sys.stdout)


main()
