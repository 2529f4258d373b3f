"""`restic check` of the whole structure and one part of the data; a different part each day.

It takes no lock: restic's is exclusive, and would stop restores and the backups of other clouds for hours.
Manual: https://restic.readthedocs.io/en/v0.18.0/045_working_with_repos.html#checking-integrity-and-consistency
"""
import shutil
import time
from pathlib import Path

from records import Records
from repository import Repository, RepositoryFailure
from settings import Failure, Settings, iso, log

# Less than a day, because runs differ in length.
INTERVAL = 18 * 3600
ATTEMPTS = 3


def check_is_due(settings: Settings, records: Records) -> bool:
    """Damage stays on record until the operator checks again."""
    last = records.get("check")
    return settings.check_days > 0 and not last.get("damage") and time.time() - last.get("at", 0) > INTERVAL


def check(repository: Repository, records: Records, everything: bool = False) -> None:
    """After damage, reads the same part again. The caller holds the lease `backup`."""
    last, parts = records.get("check"), repository.settings.check_days or 1
    part = last.get("part", 0) % parts + 1
    subset = "1/1" if everything else last["subset"] if last.get("damage") else f"{part}/{parts}"
    log(f"checking the repository, and part {subset} of its data")
    damage = find_damage(repository, subset)
    records.update("check", at=time.time(), subset=subset, damage=damage,
                   **({"part": part} if subset == f"{part}/{parts}" else {}))
    log(f"FAILED the repository is damaged: {damage}" if damage else "the check found no damage")


def damage_of(records: Records) -> list[str]:
    last = records.get("check")
    return [f"the check of {iso(last['at'])} found damage in the repository: {last['damage']}. Run `restic check "
            "--read-data` and the repairs that it prints, then `hastack backups check`"] if last.get("damage") else []


def find_damage(repository: Repository, subset: str) -> str | None:
    # What a killed check has left.
    for cache in Path(repository.environment["RESTIC_CACHE_DIR"]).glob("restic-check-cache-*"):
        shutil.rmtree(cache, ignore_errors=True)
    for _ in range(ATTEMPTS):
        before = files_of(repository)
        try:
            repository.restic("check", "--no-lock", "--quiet", f"--read-data-subset={subset}")
            return None
        except RepositoryFailure as failure:
            if "repository contains errors" not in str(failure):
                raise
            # Otherwise a prune has removed what the check was about to read.
            if before <= files_of(repository):
                return next(line for line in failure.said if "retrying after" not in line)[:300]
    raise Failure(f"a prune disturbed it {ATTEMPTS} times")


def files_of(repository: Repository) -> set[str]:
    """A prune removes an index before the packs that it names."""
    return {name for kind in ("index", "snapshots") for name in repository.restic("list", kind, "--no-lock").split()}
