#!/usr/bin/python3 -B
"""nova-compute's ExecStartPre: waits while this host's instances are being evacuated, or while that is unknown.

nova-compute is what resumes guests after a boot. systemd restarts the wait every few minutes.
"""
import json
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from nova_session import connect

CONFIG = Path("/etc/hastack/instance-ha-gate.json")
# Exists from a boot until the gate has opened. At its first deployment, the cluster does not know the host yet.
BOOT_NOTE = Path("/run/hastack-awaits-cluster")
# Before 2.69, a database error yields an empty list of services, like a new host. Now their status is UNKNOWN.
MICROVERSION = "2.69"
POLL_EVERY = 3


@dataclass
class Gate:
    host: str
    evacuating: str
    # A host that its watchdog has reset is up long before the cluster counts it as fenced.
    awaits_cluster: bool
    client: Any
    run: Callable[..., subprocess.CompletedProcess[str]]
    # A member that has never had quorum since its boot is not reset by sbd, whatever the others assume.
    fences_itself: bool = False

    def obstacle(self) -> str:
        """Why nova-compute must not start; empty if it may."""
        try:
            if self.fences_itself and not self.has_quorum():
                return "this host has not joined a Pacemaker cluster with quorum"
            if self.awaits_cluster and not self.has_rejoined():
                return "Pacemaker has not connected to this host yet"
            return "the instances of this host are being evacuated" if self.is_evacuating() else ""
        except Exception as error:
            return f"cannot tell whether this host is being evacuated: {type(error).__name__}"

    def has_rejoined(self) -> bool:
        """The query goes through the cluster's connection to this host."""
        node = f"/cib[@have-quorum='1']/status/node_state[@uname='{self.host}'][not(@node_fenced > 0)]"
        return self.run("cibadmin", "--query", "--no-children", "--xpath", node).returncode == 0

    def has_quorum(self) -> bool:
        """What sbd looks at. have-quorum survives a reboot, dc-uuid does not."""
        node = f"/cib[@have-quorum='1'][@dc-uuid]/status/node_state[@uname='{self.host}'][@join='member']"
        return self.run("cibadmin", "--query", "--no-children", "--xpath", node).returncode == 0

    def is_evacuating(self) -> bool:
        path = f"/os-services?binary=nova-compute&host={self.host}"
        reply = self.client.request(path, "GET", microversion=MICROVERSION, endpoint_filter={"service_type": "compute"})
        return any((each["disabled_reason"] or "").startswith(self.evacuating) for each in reply.json()["services"])


def run(*argv: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(argv, capture_output=True, text=True, timeout=20, check=False)


def main() -> None:
    config = json.loads(CONFIG.read_text(encoding="utf-8"))
    if config["watchdog"] and run("systemctl", "is-system-running").stdout.strip() in ("initializing", "starting"):
        BOOT_NOTE.touch()
    awaits_cluster = config["watchdog"] and BOOT_NOTE.exists()
    client = connect(config["nova_config"])
    gate = Gate(config["host"], config["evacuating"], awaits_cluster, client, run, config.get("fences_itself", False))
    logged = ""
    while obstacle := gate.obstacle():
        if obstacle != logged:
            print(f"waiting: {obstacle}", flush=True)
        logged = obstacle
        time.sleep(POLL_EVERY)
    BOOT_NOTE.unlink(missing_ok=True)


if __name__ == "__main__":
    main()
