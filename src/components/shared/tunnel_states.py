"""Prints a line `PEER STATE` for each of this host's probe tunnels: `up`, `down`, or `mtu` if only small packets pass.

Written by hastack; local changes are overwritten.
"""
import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

FIND = "--format=json --columns=external_ids,options,bfd_status find Interface external_ids:hastack-probe=true"


def answers(address: str, size: int) -> bool:
    """Sends again until a reply comes or the deadline passes, so a lost packet is no finding."""
    ping = ["ping", "-n", "-q", "-M", "do", "-c", "1", "-i", "0.3", "-w", "2", "-s", str(size), address]
    return subprocess.run(["timeout", "3", *ping], capture_output=True).returncode == 0


def state(row: list[tuple[str, list[tuple[str, str]]]]) -> str:
    ids, options, bfd = (dict(column[1]) for column in row)
    if bfd.get("state") != "up":
        return f"{ids['peer']} down"
    address = options["remote_ip"]
    full = int(ids["mtu"]) - (48 if ":" in address else 28)
    # Where ICMP is filtered, BFD alone decides. The large ping is repeated: a busy peer may have missed the first.
    is_too_small = not answers(address, full) and answers(address, 56) and not answers(address, full)
    return f"{ids['peer']} {'mtu' if is_too_small else 'up'}"


# Not deployed yet, or no longer. A stopped Open vSwitch has its own alert.
if not os.path.exists("/run/openvswitch/db.sock"):
    sys.exit()
rows = json.loads(subprocess.check_output(["ovs-vsctl", "-vsyslog:off", "--timeout=3", *FIND.split()]))["data"]
with ThreadPoolExecutor(max(1, len(rows))) as pool:
    for line in pool.map(state, rows):
        print(line)
