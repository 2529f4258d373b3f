"""How the hosts of Swift ask each other: one signed line each way. Written by hastack; local changes are overwritten.

systemd starts `serve` for each connection. An answer repeats the nonce of its request, so that an old one cannot be
passed off as current; repeating a request changes nothing.
"""
import secrets
import socket
import sys
from concurrent.futures import ThreadPoolExecutor
from itertools import combinations
from typing import Any, Optional, cast

import ring_host
import ring_store
from ring_types import HostState, Refusal, Rings, Spec, Survey

CONNECT_SECONDS = 3
# Installing takes about 3 s of processor time at the largest partition power.
ANSWER_SECONDS = 60
# The largest rings, 5 replicas of 2^16 partitions, take 1 MB.
LONGEST_LINE = 16 * 1024 * 1024


def serve() -> None:
    request = ring_store.verified(sys.stdin.buffer.readline(LONGEST_LINE))
    try:
        answer = {"value": handle(request["ask"], request["with"])}
    except (OSError, ValueError, Refusal) as error:
        answer = {"error": str(error)}
    sys.stdout.buffer.write(ring_store.sign({**answer, "answers": request["nonce"]}))


def handle(question: str, argument: Any) -> Any:
    if question == "state":
        return ring_host.state(argument)
    if question == "rings":
        return ring_store.load()
    if question == "install":
        ring_store.install(argument)
        return None
    raise ValueError(f"unknown request {question}")


def ask(spec: Spec, address: str, question: str, argument: object = None) -> Any:
    nonce = secrets.token_hex(16)
    with socket.create_connection((address, spec["peer_port"]), CONNECT_SECONDS) as connection:
        connection.settimeout(ANSWER_SECONDS)
        connection.sendall(ring_store.sign({"ask": question, "with": argument, "nonce": nonce}))
        answer = ring_store.verified(connection.makefile("rb").readline(LONGEST_LINE))
    if answer.get("answers") != nonce:
        raise ValueError("it answered another request")
    if "error" in answer:
        raise Refusal(f"the Swift host {address} reports: {answer['error']}", "Correct that, then run this again.")
    return answer["value"]


def survey(spec: Spec) -> Survey:
    """Also asks hosts that are in the rings and no longer in the spec: they may still hold objects."""
    hosts = states(spec, spec["hosts"])
    require_one_history(hosts)
    rings = ring_store.load()
    for name, state in hosts.items():
        if state["version"] > (rings["version"] if rings else 0):
            rings = cast(Rings, ask(spec, spec["hosts"][name], "rings"))
    former = {device["host"]: device["address"] for device in (rings["devices"] if rings else [])
              if device["host"] not in spec["hosts"]}
    return Survey({**states(spec, former), **hosts}, rings)


def require_one_history(hosts: dict[str, HostState]) -> None:
    for (one, first), (other, second) in combinations(hosts.items(), 2):
        if first["version"] == second["version"] and first["fingerprint"] != second["fingerprint"]:
            raise Refusal(f"{one} and {other} have different rings of version {first['version']}",
                          f"On each host whose rings are not those in use, move {ring_store.STATE}/hastack-rings, "
                          "/srv/node/*/hastack-rings and /etc/swift/*.ring.gz away, then run `hastack apply`.")


def states(spec: Spec, addresses: dict[str, str]) -> dict[str, HostState]:
    def state_of(host: str) -> Optional[HostState]:
        paths = {disk["name"]: disk["path"] for disk in spec["disks"] if disk["host"] == host}
        try:
            return cast(HostState, ask(spec, addresses[host], "state", paths))
        except (OSError, ValueError):
            return None

    with ThreadPoolExecutor(32) as pool:
        return {host: state for host, state in zip(addresses, pool.map(state_of, addresses)) if state}


def distribute(spec: Spec, rings: Rings, hosts: list[str]) -> None:
    def install_on(host: str) -> None:
        ask(spec, spec["hosts"][host], "install", rings)

    with ThreadPoolExecutor(32) as pool:
        list(pool.map(install_on, hosts))
