"""What is known about the compute hosts as destinations of evacuations."""
import math

from cloud import Cloud, Service
from system import System

# Seconds for which Nova can report a dead host as up: service_down_time and a report interval.
NOVA_NOTICES = 70
# Seconds between two questions for the uptime of a host. Not a divisor of 60, which uptime(1) rounds to.
UPTIME_EVERY = 47
CLOCK_TOLERANCE = 2


class Targets:
    def __init__(self, system: System, cloud: Cloud) -> None:
        self.system = system
        self.cloud = cloud
        self.all: set[str] = set()
        self.available: set[str] = set()
        self.unsteady: set[str] = set()
        self.off: set[str] = set()
        self.up_since: dict[str, float] = {}
        self.silent_since: dict[str, float] = {}
        self.booted: dict[str, float] = {}
        self.uptime_asked: dict[str, float] = {}
        self.updated = -math.inf

    def update(self, services: dict[str, Service], silent: set[str], off: set[str]) -> None:
        now = self.system.monotonic()
        if now - self.updated > NOVA_NOTICES:
            self.up_since, self.silent_since = {}, {}
        self.updated, self.all, self.off = now, set(services), off
        self.silent_since = {host: self.silent_since.get(host, now) for host in silent}
        self.available = {host for host, each in services.items() if each.is_up and each.is_enabled}
        up = {host for host, each in services.items() if each.is_up} - self.doubtful(silent)
        self.up_since = {host: self.up_since.get(host, now) for host in up}
        self.unsteady = {host for host in services if now - self.up_since.get(host, now) < NOVA_NOTICES}

    def doubtful(self, silent: set[str]) -> set[str]:
        """Silent hosts that may be dead although Nova reports them as up."""
        return {host for host in silent if self.updated - self.silent_since.get(host, self.updated) < NOVA_NOTICES}

    def read_boot_time(self, host: str) -> None:
        """Finds a reboot that the agent did not witness."""
        now = self.system.monotonic()
        if host not in self.up_since or now - self.uptime_asked.get(host, -math.inf) < UPTIME_EVERY:
            return
        self.uptime_asked[host] = now
        try:
            self.booted[host] = self.system.time() - self.cloud.uptime(host) - CLOCK_TOLERANCE
        except Exception as error:  # Only the instances that were sent there wait for it.
            self.system.log(f"{host}: cannot read its uptime: {error}")

    def was_off_since(self, host: str, when: float) -> bool:
        return host in self.off or self.booted.get(host, -math.inf) > when
