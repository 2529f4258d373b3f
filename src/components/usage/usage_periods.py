"""Turns the rows of Nova and Cinder into periods of constant size and owner, and adds periods up. Pure.

Times are seconds since the epoch. A resource counts from its creation to its deletion, if it was ever launched, except
while it is shelved and offloaded. Nova resets launched_at on rebuild, evacuation, resize and unshelve, so it only
dates changes here, and never starts a resource's first period.
"""
from __future__ import annotations

from typing import Iterable, NamedTuple

DAY = 86400


class Holding(NamedTuple):
    project: str
    vcpus: int
    memory_mib: int
    disk_gib: int
    volume_gib: int


class Row(NamedTuple):
    resource: str
    holding: Holding
    offloaded: bool
    created: int
    launched: int
    updated: int
    deleted: int | None
    resizing: bool


class Period(NamedTuple):
    resource: str
    began: int
    ended: int | None
    holding: Holding


def changes(row: Row, latest: Period | None, since: int, now: int) -> list[Period]:
    """The periods to write for a row, given the resource's latest period and the time of the previous look."""
    if latest is None:
        ended = row.deleted if row.deleted is not None else row.updated if row.offloaded else None
        return [Period(row.resource, row.created, None if ended is None else max(ended, row.created), row.holding)]
    at = max(changed_at(row, since, now), latest.began if latest.ended is None else latest.ended)
    if latest.ended is not None:
        return [] if row.offloaded or row.deleted is not None else [Period(row.resource, at, None, row.holding)]
    if row.deleted is not None:
        at = max(min(at, row.deleted), latest.began)
        if row.holding == latest.holding:
            return [latest._replace(ended=max(row.deleted, latest.began))]
        return [latest._replace(ended=at), Period(row.resource, at, max(row.deleted, at), row.holding)]
    if row.offloaded:
        return [latest._replace(ended=at)]
    # Until a resize is done, launched_at is that of an earlier operation.
    if row.holding != latest.holding and not row.resizing:
        return [latest._replace(ended=at), Period(row.resource, at, None, row.holding)]
    return []


def changed_at(row: Row, since: int, now: int) -> int:
    """The change happened between the two looks; the row's own times say when, if they fall between them."""
    times = [row.updated] if row.offloaded else [row.launched, row.updated]
    return next((each for each in times if since <= each <= now), now)


def add_up(periods: Iterable[Period], start: int, end: int) -> tuple[dict[str, list[int]], dict[int, list[int]]]:
    """Resource-seconds between two times, in the order of Holding: by project, and by the start of each UTC day."""
    projects: dict[str, list[int]] = {}
    days: dict[int, list[int]] = {}

    def add(sums: list[int], holding: Holding, seconds: int) -> None:
        for index, amount in enumerate(holding[1:]):
            sums[index] += amount * seconds

    for _, began, ended, holding in periods:
        first, last = max(began, start), end if ended is None else min(ended, end)
        if first >= last:
            continue
        add(projects.setdefault(holding.project, [0] * 4), holding, last - first)
        for day in range(first - first % DAY, last, DAY):
            add(days.setdefault(day, [0] * 4), holding, min(last, day + DAY) - max(first, day))
    return projects, days
