"""Decides what happens to the rings, from the spec and a survey. Written by hastack; local changes are overwritten.

Changes nothing. Raises Refusal for what could make objects unreachable.
"""
from typing import NamedTuple, Optional

import ring_rounds
from ring_types import Device, Disk, DiskState, Refusal, Rings, Spec, Survey

GIGABYTE = 1e9
# A disk keeps its weight unless it is replaced by one whose size differs by more than this share.
SAME_SIZE = 0.05
ABSENT = DiskState(mounted=False, size=0, used=0, holds_data=False, since=0)


class Decision(NamedTuple):
    # None: they stay as they are.
    rings: Optional[Rings] = None
    reason: str = ""
    details: tuple[str, ...] = ()
    # Why the spec cannot be reached yet.
    pending: Optional[str] = None


def decide(spec: Spec, survey: Survey) -> Decision:
    rings = survey.rings
    wanted = [device_of(spec, survey, disk) for disk in spec["disks"]]
    if rings is None:
        return first(spec, survey, wanted)
    require_same_shape(spec, rings)
    dropped = [device for device in rings["devices"] if find(wanted, device) is None]
    for device in dropped:
        require_drained_or_failed(survey, device)
    changed = [device for device in wanted if settings(device) != settings(find(rings["devices"], device))]
    if not dropped and not changed and rings["balanced"]:
        return Decision()
    wait = why_wait(spec, survey, rings)
    # Replication cannot finish while the rings name a failed disk or an old address.
    urgent = dropped or any((old := find(rings["devices"], new)) and old["address"] != new["address"] for new in wanted)
    if wait and not urgent:
        return Decision(pending=f"the next round of rebalancing waits: {wait}. Run `hastack apply` again later")
    frozen = bool(wait) or any(device["parts"] for device in dropped)
    following, moved = ring_rounds.following(spec, rings, wanted, frozen)
    return Decision(following, describe_round(survey, following, moved), differences(rings["devices"], following))


def first(spec: Spec, survey: Survey, wanted: list[Device]) -> Decision:
    used = [f"{host}:{name}" for host, state in survey.hosts.items()
            for name, disk in state["disks"].items() if disk["holds_data"]]
    if used:
        raise Refusal(f"no host has Swift's rings, but {', '.join(used)} hold objects, which new rings would not find",
                      "Bring back a host that has the rings, or restore them with `hastack restore`.")
    rings = ring_rounds.first(spec, wanted)
    reason = f"first rings: {2 ** spec['power']} partitions, {spec['replicas']} replicas, {len(wanted)} disks"
    return Decision(rings, reason, differences([], rings))


def require_same_shape(spec: Spec, rings: Rings) -> None:
    for key, old, new in (("partitionPower", rings["power"], spec["power"]),
                          ("replicas", rings["replicas"], spec["replicas"])):
        if old != new:
            raise Refusal(f"services.swift.{key} is {new}, but Swift's rings were built with {old}",
                          f"It cannot be changed: write {key}: {old}.")


def require_drained_or_failed(survey: Survey, device: Device) -> None:
    disk = disk_state(survey, device["host"], device["name"])
    if disk["mounted"] and (device["parts"] or disk["holds_data"]):
        raise Refusal(
            f"{label(device)} is no longer in services.swift.devices, but it works and is not drained",
            "Put it back and list it under services.swift.drain until `hastack status` is healthy again. "
            f"If it has failed, unmount /srv/node/{device['name']} first.")


def device_of(spec: Spec, survey: Survey, disk: Disk) -> Device:
    """Its weight is its size in GB. Before its host can be asked, the plan assumes the average."""
    device = Device(host=disk["host"], name=disk["name"], address=spec["hosts"][disk["host"]], zone=disk["zone"],
                    weight=0, parts=0)
    if disk["draining"]:
        return device
    present = survey.rings["devices"] if survey.rings else []
    old = find(present, device)
    state = disk_state(survey, disk["host"], disk["name"])
    size = max(0.1, round(state["size"] / GIGABYTE, 1))
    weights = [each["weight"] for each in present if each["weight"]] or [1.0]
    if old and old["weight"] and (not state["mounted"] or abs(size - old["weight"]) <= SAME_SIZE * old["weight"]):
        device["weight"] = old["weight"]
    else:
        device["weight"] = size if state["size"] else round(sum(weights) / len(weights), 1)
    return device


def why_wait(spec: Spec, survey: Survey, rings: Rings) -> Optional[str]:
    """A round may start when every replica that the last one moved has arrived."""
    for host in dict.fromkeys(device["host"] for device in rings["devices"] if device["host"] in spec["hosts"]):
        state = survey.hosts.get(host)
        if state is None:
            return f"{host} does not answer"
        if state["version"] != rings["version"]:
            return f"{host} does not have the current rings"
        if state["behind"]:
            return f"on {host}, {state['behind']}"
    for device in rings["devices"]:
        if device["parts"] and not disk_state(survey, device["host"], device["name"])["mounted"]:
            return f"{label(device)} is not mounted"
    return why_not_refilled(survey, rings)


def why_not_refilled(survey: Survey, rings: Rings) -> Optional[str]:
    """A replaced disk is empty until every host has pushed its replicas. One older than the rings missed nothing."""
    holding = [device for device in rings["devices"] if device["parts"]]
    for device in holding:
        since = disk_state(survey, device["host"], device["name"])["since"]
        if since <= rings["created"]:
            continue
        for host in dict.fromkeys(each["host"] for each in holding):
            if survey.hosts[host]["clean_pass"] < since:
                return f"{label(device)} is being filled, and {host} has not replicated without failures since"
    return None


def describe_round(survey: Survey, rings: Rings, moved: int) -> str:
    total = 2 ** rings["power"] * rings["replicas"]
    used = sum(disk["used"] for state in survey.hosts.values() for disk in state["disks"].values())
    share = moved / total
    amount = f"{moved} of {total} partition replicas ({share:.1%}, about {used * share / GIGABYTE:.1f} GB)"
    more = "" if rings["balanced"] else "; a later apply makes the next round"
    return f"version {rings['version']} moves {amount if moved else 'nothing'}{more}"


def differences(before: list[Device], rings: Rings) -> tuple[str, ...]:
    def lines(sign: str, devices: list[Device], others: list[Device]) -> list[tuple[str, str]]:
        return [(label(each), f"{sign}{label(each)} {each['address']} zone {each['zone']} weight {each['weight']:g}: "
                 f"{each['parts']} partitions") for each in devices if each not in others]

    both = lines("-", before, rings["devices"]) + lines("+", rings["devices"], before)
    return tuple(line for _, line in sorted(both, key=lambda pair: pair[0]))


def disk_state(survey: Survey, host: str, name: str) -> DiskState:
    return survey.hosts[host]["disks"].get(name, ABSENT) if host in survey.hosts else ABSENT


def find(devices: list[Device], device: Device) -> Optional[Device]:
    return next((each for each in devices if label(each) == label(device)), None)


def settings(device: Optional[Device]) -> object:
    return device and (device["address"], device["zone"], device["weight"])


def label(device: Device) -> str:
    return f"{device['host']}:{device['name']}"
