"""Which backups a request for a restore means."""
from typing import NamedTuple

from catalog import Entry
from settings import Failure, Json, iso

# Backups of one day's runs. What has only older ones had been deleted by then, or its backups were failing.
SAME_RUN = 26 * 3600


class Choice(NamedTuple):
    backup: Entry
    volume: str
    """Only this volume of it; empty for all of it."""


def choose(backups: list[Entry], request: Json) -> tuple[list[Choice], list[str]]:
    """`backups` are oldest first. Also returns what is left out."""
    kind, wanted = request["kind"], request["wanted"]
    before = request.get("before", float("inf"))
    backups = [each for each in backups if each.time <= before and each.tag("kind") != "control-plane"]
    if kind == "project":
        chosen = [each for each in backups if wanted in (each.tag("project"), each.tag("project-name"))
                  and each.tag("kind") != "image"]
        project = only(kind, wanted, {each.tag("project"): each for each in chosen})
        return of_project([each for each in chosen if each.tag("project") == project])
    if kind in ("instance", "image"):
        found = {each.tag("subject"): each for each in backups if each.tag("kind") == kind
                 and wanted in (each.tag("backup"), each.tag("subject"), each.tag("name"))}
        return [Choice(found[only(kind, wanted, found)], "")], []
    found = {uuid: each for each in backups for uuid, name in volumes_of(each).items()
             if wanted in (uuid, name, each.tag("backup"))}
    volume = only(kind, wanted, found)
    return [Choice(found[volume], volume)], []


def only(kind: str, wanted: str, found: dict[str, Entry]) -> str:
    """An id wins over a name: anybody can name an instance after it."""
    if wanted in found:
        return wanted
    if not found:
        raise Failure(f"there is no backup of the {kind} {wanted}; `hastack backups list` shows what there is")
    if len(found) > 1:
        each = [f"{uuid} (project {entry.tag('project-name')}, {iso(entry.time)})" for uuid, entry in found.items()]
        raise Failure(f"{wanted} fits several {kind}s; give one of these ids: {', '.join(each)}")
    return next(iter(found))


def of_project(backups: list[Entry]) -> tuple[list[Choice], list[str]]:
    newest = list({each.tag("subject"): each for each in backups}.values())
    recent = [each for each in newest if each.time > backups[-1].time - SAME_RUN]
    instances = [each for each in recent if each.tag("kind") == "instance"]
    attached = {volume: each.time for each in instances for volume in volumes_of(each)}
    choices = [Choice(each, "") for each in instances] + [
        Choice(each, each.tag("subject")) for each in recent
        if each.tag("kind") == "volume" and each.time > attached.get(each.tag("subject"), 0)]
    return choices, [f"left out the {each.tag('kind')} {each.tag('name')} ({each.tag('subject')}): its last backup "
                     f"is from {iso(each.time)}" for each in newest
                     if each not in recent and each.tag("subject") not in attached]


def volumes_of(backup: Entry) -> dict[str, str]:
    return {text[:36]: text[37:] for text in backup.all("volume")}
