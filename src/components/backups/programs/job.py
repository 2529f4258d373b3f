"""One run: control plane, instances, volumes, proofs, images, check, retention. It records each outcome as it goes."""
import math
import subprocess
import time
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from append_only import require_append_only
from catalog import Catalog
from ceph import Ceph
from check import check
from cloud import Cloud
from control_plane import take_control_plane
from images import Images
from inventory import Inventory, Subject, take_inventory
from parallel import in_parallel, sources
from proof import NoRoom, prove
from records import Records
from repository import LOCKED, Repository, RepositoryFailure
from restore import clean_up
from retention import expired_images, hold_of, protected
from settings import Failure, Json, Settings, iso, log
from take import Taker

LANE = "backup"
CONTROL_PLANE = "control-plane"
RETRY_SECONDS = 3600
# A run that an outage of the repository has ended is repeated sooner, at first.
OUTAGE_RETRY_SECONDS, OUTAGE_RETRIES = 180, 3
# Retention that was postponed for longer is an error: the repository fills up.
POSTPONED_SECONDS = 36 * 3600
# Unless the spec gives a number, every instance has its proof in four weeks; report.py complains after five.
PROOF_DAYS, LEAST_PROOFS = 28, 3
EXPECTED = (Failure, OSError, subprocess.TimeoutExpired)


class Job:
    """The caller holds the lease. What has a backup from after `since` is not backed up again."""

    def __init__(self, settings: Settings, records: Records, since: float) -> None:
        self.settings, self.records, self.since = settings, records, since
        self.repository, self.cloud = Repository(settings), Cloud(settings)
        self.repository.streams = 1
        self.cloud_id = records.cloud_ids()[0]
        self.is_open = self.had_outage = False
        self.errors: list[str] = []
        self.failed: list[str] = []

    def run(self, proofs: int | None, checks: bool = False) -> list[str]:
        """Returns all errors."""
        last = self.records.get("run")
        # If this process dies, another host goes on.
        self.records.update("run", host=self.settings.host.name, started=time.time(), finished=None,
                            since=self.since, retryAt=time.time() + 60)
        inventory = None
        if "compute" in self.settings.endpoints:
            with self.noting("listing instances"):
                inventory = self.inventory()
                self.sweep(inventory.images)
            with self.noting("removing the last proof"):
                clean_up(self.cloud, self.records, LANE)
        with self.noting("backups"):
            self.open()
            self.control_plane()
            if inventory:
                self.instances([each for each in inventory.subjects if not each.not_covered])
                self.prove(self.due_proofs(proofs))
            if "image" in self.settings.endpoints:
                self.images()
        postponed = None
        if self.is_open:
            if inventory:
                self.sweep(inventory.images)
            if checks and not self.had_outage:
                with self.noting("check"):
                    check(self.repository, self.records)
            if self.settings.append_only:
                with self.noting("backups.appendOnly"):
                    require_append_only(self.settings)
            else:
                with self.noting("retention"):
                    postponed = self.expire()
        return self.finish(last, postponed)

    def finish(self, last: Json, postponed: str | None) -> list[str]:
        """`last` is the record of the run before."""
        now = time.time()
        postponed_since = postponed and (last.get("postponedSince") or now)
        if postponed_since and now - postponed_since > POSTPONED_SECONDS:
            self.errors.append(f"retention has been postponed since {iso(postponed_since)}: {postponed}")
        outages = 1 + (last.get("outages", 0) if last.get("since") == self.since else 0) if self.had_outage else 0
        delay = OUTAGE_RETRY_SECONDS if 0 < outages <= OUTAGE_RETRIES else RETRY_SECONDS
        errors = self.errors + self.failed
        self.records.update("run", finished=now, errors=self.errors, outages=outages, postponed=postponed,
                            postponedSince=postponed_since, retryAt=now + delay if errors or postponed else None)
        return errors

    @contextmanager
    def noting(self, what: str) -> Iterator[None]:
        try:
            yield
        except Exception as failure:
            self.had_outage |= isinstance(failure, RepositoryFailure) and failure.is_outage
            self.errors.append(f"{what}: {reason_of(failure)}")
            log(f"FAILED {self.errors[-1]}")

    @contextmanager
    def about(self, subject: str, label: str) -> Iterator[None]:
        """One failure does not stop the others, unless it is the repository's."""
        try:
            yield
        except RepositoryFailure:
            raise
        except Exception as failure:
            reason = reason_of(failure)
            self.records.update(f"subject/{subject}", error=reason)
            self.failed.append(f"{label}: {reason}")
            log(f"FAILED {label}: {reason}")

    def open(self) -> None:
        self.repository.open(may_create=self.records.get("cloud").get("repository") != self.settings.repository)
        self.records.update("cloud", repository=self.settings.repository)
        self.is_open = True

    def is_done(self, record: Json) -> bool:
        return (record.get("backedUp") or 0) >= self.since and not record.get("error")

    def control_plane(self) -> None:
        name = f"subject/{CONTROL_PLANE}"
        if self.is_done(self.records.get(name)):
            return
        with self.about(CONTROL_PLANE, "control plane"):
            # Such a database would describe half-restored objects.
            if self.records.get("pending/restore"):
                raise Failure("it waits for the end of a restore")
            started = time.time()
            backup, missing = take_control_plane(self.settings, self.repository, self.cloud_id)
            self.records.update(name, backup=backup, backedUp=started, error=None)
            if missing:
                raise Failure(f"the backup lacks {'; '.join(missing)}")
            Path(self.settings.done_mark).parent.mkdir(parents=True, exist_ok=True)
            Path(self.settings.done_mark).touch()
            log(f"backed up the control plane: {backup}")

    def inventory(self) -> Inventory:
        inventory = subjects, _, unmatched = take_inventory(self.cloud, self.settings.projects)
        self.errors += [f"backups.projects: no project matches {pattern}" for pattern in unmatched]
        known = self.records.under("subject")
        gone = known.keys() - {each.id for each in subjects} - {CONTROL_PLANE}
        self.records.remove(*(f"subject/{uuid}" for uuid in gone))
        changed = {}
        for each in subjects:
            record = known.get(each.id, {})
            values = dict(kind=each.kind, name=each.name, project=each.project["name"],
                          seen=record.get("seen", time.time()), notCovered=each.not_covered, provable=each.provable,
                          **({"error": None} if each.not_covered else {}),
                          **({} if each.provable else {"proofError": None}))
            if {**record, **values} != record:
                changed[f"subject/{each.id}"] = {**record, **values}
            if each.not_covered:
                log(f"not covered: {label_of(each)}: {each.not_covered}")
        self.records.replace(changed)
        return inventory

    def sweep(self, images: set[str]) -> None:
        """Needs no repository: the records say which snapshots the next backups build on."""
        if not self.settings.host.ceph:
            return
        with self.noting("removing snapshots"):
            bases = self.bases()
            volumes = {f"{pool}/{image}" for pool in self.settings.host.volume_pools().values() for image in images}
            if errors := Ceph(self.settings.host).sweep(bases, volumes):
                raise Failure("; ".join(errors[:3]))

    def bases(self) -> set[str]:
        return {layer for record in self.records.under("subject").values() if not record.get("notCovered")
                for layer in record.get("layers", [])}

    def instances(self, subjects: list[Subject]) -> None:
        catalog, known = Catalog(self.repository), self.records.under("subject")
        due = sorted((each for each in subjects if not self.is_done(known[each.id])),
                     key=lambda each: turn_of(known[each.id]))
        if due:
            in_parallel(due, sources(self.cloud), self.repository,
                        lambda subject: self.back_up(subject, known[subject.id], catalog))

    def back_up(self, subject: Subject, record: Json, catalog: Catalog) -> None:
        """In a thread, with a session of its own. It writes only this subject's record, and Records connects anew
        for each statement."""
        with self.about(subject.id, label_of(subject)):
            cloud, started = Cloud(self.settings), time.time()
            self.records.update(f"subject/{subject.id}", tried=started)
            # Not on top of a chain that could not be restored.
            full = bool(record.get("proofError")) and record["triedBackup"] == record["backup"]
            try:
                manifest = Taker(cloud, catalog, self.cloud_id, full).take(subject)
            except Failure:
                if was_deleted(cloud, subject):
                    return self.records.remove(f"subject/{subject.id}")
                raise
            self.records.update(f"subject/{subject.id}", backup=manifest["backup"], backedUp=started, error=None,
                                consistency=manifest["consistency"], note=manifest.get("note"),
                                layers=[disk["layers"][-1] for disk in manifest["disks"]])
            log(f"backed up {label_of(subject)}: {manifest['consistency']}, "
                f"{manifest['storedBytes'] / 1e6:.1f} MB new, {time.time() - started:.0f} s")

    def images(self) -> None:
        """Their errors are the run's: an image has no row in the status."""
        images, count = Images(self.cloud, Catalog(self.repository), self.records.cloud_ids()), 0
        try:
            for image, project in images.selected() if self.settings.images else []:
                try:
                    images.back_up(image, project)
                    count += 1
                except RepositoryFailure:
                    raise
                except Exception as failure:
                    if self.cloud.find("image", f"/images/{image['id']}"):
                        label = f"image {project['name']}/{image['name'] or image['id']}"
                        self.errors.append(f"{label}: {reason_of(failure)}")
                        log(f"FAILED {self.errors[-1]}")
            self.records.update("images", count=count)
        finally:
            self.records.update("images", current=sorted(images.current.values()))

    def due_proofs(self, count: int | None) -> list[str]:
        """In turn. A retry of the run does only those that are still missing."""
        tried = {uuid: record.get("proofTried") or 0 for uuid, record in self.records.under("subject").items()
                 if record.get("provable") and record.get("backup")}
        if count is None:
            count = max(LEAST_PROOFS, math.ceil(len(tried) / PROOF_DAYS / len(set(self.settings.times))))
        done = sum(at >= self.since for at in tried.values())
        waiting = sorted((uuid for uuid in tried if tried[uuid] < self.since), key=tried.__getitem__)
        return waiting[:max(0, count - done)]

    def prove(self, instances: list[str]) -> list[str]:
        """Returns the failures. They stay on record until a proof succeeds; the run is not repeated for them."""
        catalog, failures = Catalog(self.repository), []
        if instances:
            self.repository.lock_reads()
        for uuid in instances:
            name = f"subject/{uuid}"
            record = self.records.get(name)
            label = f"{record['project']}/{record['name']}"
            self.records.update(name, proofTried=time.time(), triedBackup=record["backup"])
            try:
                backup = next((each for each in catalog.backups if each.tag("backup") == record["backup"]), None)
                if backup is None:
                    raise Failure(f"backup {record['backup']} is no longer in the repository")
                sign = prove(self.cloud, self.records, catalog, backup)
                self.records.update(name, proven=time.time(), provenBackup=record["backup"], proofError=None)
                log(f"proved {label}: {sign}")
            except Exception as failure:
                self.records.update(name, proofError=reason_of(failure),
                                    # A lack of space is no reason for a full backup.
                                    triedBackup=None if isinstance(failure, NoRoom) else record["backup"])
                failures.append(f"proof of {label}: {failure}")
                log(f"FAILED {failures[-1]}")
        return failures

    def expire(self) -> str | None:
        """Returns why it has to be tried again."""
        if hold := hold_of(self.records):
            log(hold)
            return None
        if self.records.holder("restore"):
            return postpone("a restore is reading")
        try:
            # The layers of a manifest that cannot be read just now would look unused.
            catalog = Catalog(self.repository, complete=True)
            # Locks may have become stale since the run began.
            self.repository.restic("unlock")
            clouds, keep = self.records.cloud_ids(), self.settings.keep
            gone, unused = catalog.expired(clouds, keep, protected(self.records),
                                           expired_images(catalog, clouds, keep, time.time()))
            catalog.remove(gone, unused)
            log(f"retention removed {len(gone)} backups")
        except RepositoryFailure as failure:
            if failure.code != LOCKED:
                raise
            return postpone(str(failure))
        return None


def was_deleted(cloud: Cloud, subject: Subject) -> bool:
    service, path = ("compute", "/servers") if subject.kind == "instance" else ("volumev3", "/volumes")
    found = cloud.find(service, f"{path}/{subject.id}")
    return found is None or "deleting" in (found["status"], found.get("OS-EXT-STS:task_state"))


def postpone(reason: str) -> str:
    log(f"retention is postponed: {reason}")
    return reason


def turn_of(record: Json) -> tuple[float, float]:
    """The longest unprotected first. What failed goes last, or a disk that always ends the run would block the rest."""
    backed_up, tried = record.get("backedUp") or 0, record.get("tried", 0)
    return tried if tried > backed_up else 0, backed_up


def reason_of(failure: Exception) -> str:
    """A bug is recorded as well: a crash would only start the run again."""
    if isinstance(failure, EXPECTED):
        return str(failure)
    traceback.print_exception(failure)
    return f"unexpected error: {failure!r}"


def label_of(subject: Subject) -> str:
    return f"{subject.kind} {subject.project['name']}/{subject.name or subject.id}"
