#!/usr/bin/python3 -B
"""Restarts nova-compute on a returning host until it has closed the records of its evacuations. Guests keep running.

Each start closes only one record per instance, and a retried evacuation has several. A leftover "done" keeps the
host forced down. Any leftover makes a later start destroy the guest, should it be on this host by then.
Source: Nova 2025.1, compute/manager.py (_destroy_evacuated_instances)
"""
import json
import math
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from nova_session import connect

CONFIG = Path("/etc/hastack/instance-ha-gate.json")
# Seconds for nova-compute to remove the evacuated guests. Doubles while a restart makes no progress.
PAUSE = 90


def clean_up(client: Any, host: str, released: str, restart: Callable[[], object]) -> Iterator[float]:
    """Yields the pauses."""

    def get(path: str, version: str) -> Any:
        return client.request(path, "GET", microversion=version, endpoint_filter={"service_type": "compute"}).json()

    pause, before = PAUSE, math.inf
    while True:
        yield pause
        try:
            # With these microversions, a database error does not look like an empty list.
            services = get(f"/os-services?binary=nova-compute&host={host}", "2.69")["services"]
            if not any(each["forced_down"] for each in services):
                return
            records = get(f"/os-migrations?migration_type=evacuation&source_compute={host}", "2.53")["migrations"]
        except Exception:  # Nova may be failing over; the agent logs that.
            continue
        count = sum(each["status"] in ("accepted", "pre-migrating", "done") for each in records)
        if count and (services[0]["disabled_reason"] or "").startswith(released):
            pause, before = pause if count < before else 2 * pause, count
            restart()


def restart_compute() -> None:
    print("restarting nova-compute, which has left evacuation records open", flush=True)
    subprocess.run(["systemctl", "try-restart", "nova-compute.service"], check=False)


def main() -> None:
    config = json.loads(CONFIG.read_text(encoding="utf-8"))
    for pause in clean_up(connect(config["nova_config"]), config["host"], config["released"], restart_compute):
        time.sleep(pause)


if __name__ == "__main__":
    main()
