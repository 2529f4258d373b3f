"""Pings the compute hosts, in a thread of its own.

Pings cost far less than Pacemaker's tools, so the main loop idles while every host answers. They also shorten the
detection of a power loss: a silent host whose BMC reports "off" cannot be harmed, and is fenced at once.
"""
from collections.abc import Iterable
from functools import partial

from bmc import Power, read_power
from cluster import Cluster
from settings import Settings
from system import System

# Missed pings in a row at which the BMC is asked. One may be lost; after the last, Pacemaker has noticed too.
ASK_BMC_AT = (2, 3, 5, 8, 12, 17)


class Watcher:
    def __init__(self, system: System, settings: Settings, cluster: Cluster) -> None:
        self.system = system
        self.hosts = settings.hosts
        self.cluster = cluster
        self.missed: dict[str, int] = {}
        # Silent hosts that are being checked or have been fenced.
        self.checked: set[str] = set()

    def ping(self, hosts: Iterable[str]) -> set[str]:
        """Returns the silent ones."""
        names = {self.hosts[host].address: host for host in hosts if host in self.hosts}
        return {names[address] for address in self.system.silent(names)}

    def step(self) -> None:
        before = self.missed
        self.missed = {host: before.get(host, 0) + 1 for host in sorted(self.ping(self.hosts))}
        if self.missed.keys() != before.keys():
            self.system.wake.set()
        self.checked.intersection_update(self.missed)
        # That many are a network or power outage.
        if len(self.missed) * 2 > len(self.hosts):
            return
        for host, missed in self.missed.items():
            if missed in ASK_BMC_AT and host in self.cluster.remotes and host not in self.checked:
                self.checked.add(host)
                self.system.background(partial(self.check, host))

    def check(self, host: str) -> None:
        try:
            if self.fence_if_off(host):
                self.system.wake.set()
                return
        except Exception as error:  # Regular fencing follows.
            self.system.log(f"{host}: not fenced early: {error}")
        self.checked.discard(host)

    def fence_if_off(self, host: str) -> bool:
        # Should its BMC fail next, the watchdog level would succeed even if the host has booted and reconnected.
        # Only the fence monitor keeps it disconnected meanwhile.
        if self.hosts[host].watchdog:
            return False
        if not self.cluster.is_leader() or read_power(self.system, self.hosts[host]) is not Power.OFF:
            return False
        # A host that shut down cleanly has closed its connection.
        if host not in self.cluster.connected_remotes() or self.cluster.is_in_maintenance(host):
            return False
        if not self.missed.get(host):
            return False
        # hastack status looks for this line (pacemaker/overview.ts).
        self.system.log(f"{host} does not answer, and its board says that it is off")
        self.system.run("stonith_admin", "--fence", host, "--timeout", "60", timeout=90).check_returncode()
        return True
