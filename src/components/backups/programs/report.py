"""What `hastack status`, `hastack backups`, the console and Prometheus are told (model/backup-status.ts)."""
import time
from pathlib import Path

from catalog import Entry
from check import damage_of
from choice import volumes_of
from records import Records
from settings import Json, Settings, iso

# A day between runs, and half a day for a run that takes longer than the one before.
OLD_BACKUP = 36 * 3600
# As for the control plane's alert RestoreUnproven.
OLD_PROOF = 35 * 86400


def status(settings: Settings, records: Records) -> Json:
    since, run, now = records.get("cloud")["since"], records.get("run"), time.time()
    known: dict[str, Json] = {"control-plane": {}, **records.under("subject")}
    hold, checked = records.get("hold"), records.get("check").get("at")
    is_running = bool(records.holder("backup"))
    errors = damage_of(records) + run.get("errors", [])
    if run and not run["finished"] and not is_running:
        errors.append(f"the run on {run['host']} was interrupted")

    def subject(uuid: str, record: Json) -> Json:
        kind, seen, gap = record.get("kind", uuid), record.get("seen", since), record.get("notCovered") or None
        is_proved = record.get("provable", False) and settings.proofs != 0
        return {
            "kind": kind, "id": uuid, "name": record.get("name", settings.cluster), "project": record.get("project"),
            **{name: record.get(name) for name in ("backup", "consistency", "note", "error", "proofError")},
            **{name: record.get(name) and iso(record[name]) for name in ("backedUp", "proven")},
            "notCovered": gap,
            "backupIsOld": not gap and now - record.get("backedUp", seen) > OLD_BACKUP,
            "proofIsOld": is_proved and now - record.get("proven", seen) > OLD_PROOF,
        }

    subjects = sorted((subject(*each) for each in known.items()),
                      key=lambda each: (each["project"] or "", each["name"]))
    return {"repository": settings.repository, "running": is_running, "errors": errors, "subjects": subjects,
            "lastRun": run.get("finished") and iso(run["finished"]) or None, "lastCheck": checked and iso(checked),
            "images": records.get("images").get("count"),
            "retentionHeldSince": iso(hold["since"]) if hold else None, "retentionPostponed": run.get("postponed")}


def counts(found: Json) -> dict[str, int]:
    subjects = found["subjects"]
    return {"failed": len(found["errors"]) + sum(bool(each["error"]) for each in subjects),
            "old": sum(each["backupIsOld"] for each in subjects),
            "proof_failed": sum(bool(each["proofError"]) for each in subjects),
            "proof_old": sum(each["proofIsOld"] for each in subjects),
            "not_covered": sum(bool(each["notCovered"]) for each in subjects)}


def health(found: Json) -> tuple[bool, str]:
    count, subjects = counts(found), found["subjects"]
    reasons = found["errors"] + [f"{each['name']}: {each[key]}" for each in subjects
                                 for key in ("error", "proofError") if each[key]]
    said = reasons[:1] + [f"{number} {what}" for number, what in (
        (len(reasons[1:]), "more errors"), (count["old"], "backups are older than 36 hours"),
        (count["proof_old"], "proofs are older than 35 days")) if number]
    if found["retentionHeldSince"]:
        said.insert(0, "retention is on hold after a restore of the control plane, until `hastack backups release`")
    if said:
        return False, f"{'; '.join(said)}. See `hastack backups status`"
    times = [each["backedUp"] for each in subjects if each["backedUp"] and not each["notCovered"]]
    if not times:
        return True, "the first run is still to come"
    return True, (f"last backup at {max(times)}; {len(times)} backed up, the oldest at {min(times)}; "
                  f"{sum(bool(each['proven']) for each in subjects)} proven; {count['not_covered']} not covered")


def write_metrics(settings: Settings, found: Json) -> None:
    if not settings.metrics or not Path(settings.metrics).parent.is_dir():
        return
    lines = ["# TYPE hastack_backups gauge",
             *(f'hastack_backups{{state="{name}"}} {number}' for name, number in counts(found).items()),
             "# TYPE hastack_backups_checked_seconds gauge", f"hastack_backups_checked_seconds {time.time():.0f}"]
    new = Path(f"{settings.metrics}.new")
    new.write_text("\n".join(lines) + "\n")
    new.chmod(0o644)
    new.replace(settings.metrics)


def listed(backup: Entry) -> Json:
    return {"backup": backup.tag("backup"), "takenAt": iso(backup.time), "kind": backup.tag("kind"),
            "id": backup.tag("subject"), "name": backup.tag("name"), "project": backup.tag("project-name") or None,
            "consistency": backup.tag("consistency") or None, "cloud": backup.tag("cloud"),
            "volumes": [{"id": uuid, "name": name} for uuid, name in volumes_of(backup).items()]}
