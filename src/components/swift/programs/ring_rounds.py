"""Builds the next version of the rings with Swift's builder. Written by hastack; local changes are overwritten.

A round moves at most one replica of each partition, so the others stay where readers look for them. Swift enforces a
pause between rounds by the clock (min_part_hours); ring_decide waits for replication instead.
Manual: https://docs.openstack.org/swift/2025.1/overview_ring.html
"""
import copy
import time
from typing import Any, NamedTuple, Optional

import ring_store
from ring_types import Device, Refusal, Rings, Spec

# Replicas on different hosts and zones come before filling the disks evenly.
OVERLOAD = 100.0
# The builder counts up to 255 hours since a partition moved: with this, none may move.
FROZEN_HOURS = 256
# A first ring has no data to move, so it is rebalanced until it settles, which takes two or three rounds.
FIRST_ROUNDS = 10


class Round(NamedTuple):
    rings: Rings
    # Partition replicas that change their disk.
    moved: int


def first(spec: Spec, devices: list[Device]) -> Rings:
    from swift.common.ring import RingBuilder
    builder = RingBuilder(spec["power"], spec["replicas"], 1)
    builder.set_overload(OVERLOAD)
    set_devices(builder, spec, devices)
    for seed in range(FIRST_ROUNDS):
        rebalance(builder, seed)
        if not gains(builder):
            break
    return rings_of(builder, spec, 1, 0, time.time())


def following(spec: Spec, rings: Rings, devices: list[Device], frozen: bool) -> Round:
    """`frozen`: only the replicas of removed disks move."""
    builder = ring_store.builder_of(rings)
    before = placement(builder)
    kept = {(device["host"], device["name"]) for device in devices}
    if orphans := sum(1 for disks in before if not disks & kept):
        raise Refusal(f"the spec drops every replica of {orphans} partitions of Swift",
                      "Put the disks back into services.swift.devices; drain those that still work.")
    set_devices(builder, spec, devices)
    version = rings["version"] + 1
    rebalance(builder, version, frozen)
    left = [old - new for old, new in zip(before, placement(builder))]
    if any(len(disks & kept) > (0 if frozen else 1) for disks in left):
        raise Refusal("Swift's builder would move more replicas of a partition than is safe",
                      "Change fewer disks at a time.")
    moved = sum(map(len, left))
    last_move = version if moved else rings["last_move"]
    return Round(rings_of(builder, spec, version, last_move, rings["created"]), moved)


def set_devices(builder: Any, spec: Spec, devices: list[Device]) -> None:
    present = {(each["meta"], each["device"]): each for each in builder.devs if each}
    for device in devices:
        place = {"ip": device["address"], "replication_ip": device["address"], "zone": device["zone"]}
        known: Optional[dict[str, Any]] = present.pop((device["host"], device["name"]), None)
        if known is None:
            port = spec["ports"]["object"]
            builder.add_dev({**place, "region": 1, "port": port, "replication_port": port, "meta": device["host"],
                             "device": device["name"], "weight": device["weight"]})
        else:
            known.update(place)
            builder.set_dev_weight(known["id"], device["weight"])
    for dropped in present.values():
        builder.remove_dev(dropped["id"])


def rebalance(builder: Any, seed: int, frozen: bool = False) -> None:
    builder.pretend_min_part_hours_passed()
    builder.change_min_part_hours(FROZEN_HOURS if frozen else 1)
    builder.rebalance(seed=seed)
    builder.change_min_part_hours(1)
    builder.validate()


def gains(builder: Any) -> bool:
    """Whether another round would drain a disk, spread replicas better, or change a disk's share by over 1 %."""
    trial = copy.deepcopy(builder)
    rebalance(trial, 0)
    return bool(trial.dispersion < builder.dispersion) or any(
        abs(new["parts"] - old["parts"]) > (max(1, old["parts"] / 100) if old["weight"] else 0)
        for old, new in zip(builder.devs, trial.devs) if old
    )


def placement(builder: Any) -> list[set[tuple[str, str]]]:
    return [{(each["meta"], each["device"]) for each in builder.get_part_devices(part)}
            for part in range(builder.parts)]


def rings_of(builder: Any, spec: Spec, version: int, last_move: int, created: float) -> Rings:
    devices = [Device(host=each["meta"], name=each["device"], address=each["ip"], zone=each["zone"],
                      weight=each["weight"], parts=each["parts"]) for each in builder.devs if each]
    return Rings(version=version, created=created, last_move=last_move, balanced=not gains(builder),
                 replicas=spec["replicas"], power=spec["power"], ports=spec["ports"], devices=devices,
                 builder=ring_store.builder_text(builder))
