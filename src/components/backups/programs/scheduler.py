"""Scheduled backups on a control host: `scheduler.py DIRECTORY COMMAND [REQUEST]`.

setup     creates the tables
tick      writes the metrics, and starts the unit that runs `due` if there is work
due       does what the schedule asks for, unless another host does
health    prints one line, and fails if something needs attention
status, list, run, prove, check, restore, release, retention
          print their result, or {"error"}, as JSON on the last line
"""
import json
import os
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import report
from catalog import Catalog
from check import check, check_is_due, damage_of
from cloud import Cloud
from job import EXPECTED, LANE, Job
from records import Busy, Records
from repository import Repository
from restore import clean_up
from restoring import restore
from retention import hold_of, protected
from settings import Failure, Json, Settings, log, read_settings, run

DAY = 86400


def last_slot(times: list[int], now: float) -> float:
    return max(now - (now - each) % DAY for each in times)


def is_due(settings: Settings, records: Records) -> bool:
    """A slot that was missed is made up for. Failures are repeated hourly."""
    last, now = records.get("run"), time.time()
    began = last.get("started", records.get("cloud")["since"])
    return bool(began < last_slot(settings.times, now) or (last.get("retryAt") or now + 1) <= now)


def operator_is_at_work(settings: Settings) -> bool:
    """The lock of engine/lock-script.ts: apply, maintenance, a drill or a restore of the control plane."""
    try:
        _, boot, since, seconds = Path(settings.operator_lock).read_text().splitlines()[:4]
    except (FileNotFoundError, ValueError):
        return False
    uptime = float(Path("/proc/uptime").read_text().split()[0])
    return boot == Path("/proc/sys/kernel/random/boot_id").read_text().strip() and uptime <= int(since) + int(seconds)


def tick(settings: Settings) -> None:
    records = Records(settings, patience=0)
    try:
        report.write_metrics(settings, report.status(settings, records))
        lanes = [lane for lane in records.under("pending") if not records.holder(lane)]
        wanted = lanes or (is_due(settings, records) and not records.holder(LANE))
    except Failure as failure:
        # Not a failed unit: the database has checks of its own.
        return log(str(failure))
    if wanted and not operator_is_at_work(settings):
        run("systemctl", "start", "--no-block", "hastack-backups.service")


def due(settings: Settings) -> None:
    records = Records(settings)
    for lane in records.under("pending"):
        try:
            with records.lease(lane):
                clean_up(Cloud(settings), records, lane)
        except Failure as failure:
            log(str(failure))
    with suppress(Busy), records.lease(LANE):
        if is_due(settings, records):
            last = records.get("run")
            since = max(last_slot(settings.times, time.time()), last.get("since", 0))
            Job(settings, records, since).run(settings.proofs, check_is_due(settings, records))


def run_now(settings: Settings, _: Json) -> Json:
    records = Records(settings)
    with records.lease(LANE):
        return {"errors": Job(settings, records, time.time()).run(proofs=0)}


def prove(settings: Settings, request: Json) -> Json:
    records = Records(settings)
    with records.lease(LANE):
        job = Job(settings, records, time.time())
        job.repository.open()
        known = records.under("subject")
        every = job.due_proofs(len(known))
        wanted = request.get("instance")
        chosen = [uuid for uuid in every if wanted in (uuid, known[uuid]["name"])] if wanted else every[:1]
        if not chosen:
            raise Failure(f"{f'the instance {wanted} has no' if wanted else 'no instance has a'} backup of this cloud")
        return {"errors": job.prove(chosen)}


def check_now(settings: Settings, request: Json) -> Json:
    records, repository = Records(settings), Repository(settings)
    with records.lease(LANE):
        repository.streams = 1
        repository.open()
        check(repository, records, everything=bool(request.get("all")))
        return {"errors": damage_of(records)}


def list_backups(settings: Settings, _: Json) -> Json:
    repository = Repository(settings)
    repository.open()
    return {"backups": [report.listed(each) for each in Catalog(repository).backups]}


def release(settings: Settings, _: Json) -> Json:
    records = Records(settings)
    was_held = bool(records.get("hold"))
    records.remove("hold")
    return {"released": was_held}


def retention(settings: Settings, _: Json) -> Json:
    """For `hastack backups expire`. A run has layers without a manifest, and a restore may read an old backup."""
    records = Records(settings)
    if hold := hold_of(records):
        raise Failure(hold)
    for lane in (LANE, "restore"):
        if holder := records.holder(lane):
            raise Busy(f"{holder.split(' ')[0]} is running a {lane}")
    return {"clouds": records.cloud_ids(), "protected": sorted(protected(records))}


REQUESTS: dict[str, Callable[[Settings, Json], Json]] = {
    "status": lambda settings, _: report.status(settings, Records(settings, patience=0)),
    "list": list_backups, "run": run_now, "prove": prove, "restore": restore, "release": release,
    "retention": retention, "check": check_now,
}


def main(directory: str, command: str, request: str = "{}") -> int:
    os.umask(0o077)
    settings = read_settings(Path(directory))
    try:
        if command in REQUESTS:
            print(json.dumps(REQUESTS[command](settings, json.loads(request))))
        elif command == "health":
            is_well, line = report.health(report.status(settings, Records(settings, patience=0)))
            log(line)
            return 0 if is_well else 1
        elif command == "setup":
            Records(settings).set_up()
        else:
            {"tick": tick, "due": due}[command](settings)
        return 0
    except EXPECTED as failure:
        if command in REQUESTS:
            print(json.dumps({"error": str(failure), "busy": isinstance(failure, Busy)}))
        else:
            log(str(failure))
        return 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
