"""What must not expire, beside what restic's policy keeps (catalog.py).

That policy keeps the newest backup of each period, so whoever can add snapshots can displace the real ones.
Manual: https://restic.readthedocs.io/en/v0.18.0/060_forget.html#security-considerations-in-append-only-mode
"""
from datetime import datetime, timezone

from records import Records

DAY = 86400
SUNDAY = 6


def hold_of(records: Records) -> str:
    """Why nothing may expire; empty if it may."""
    if records.get("check").get("damage"):
        return "the repository is damaged, so retention is on hold until `hastack backups check` passes"
    return "retention is on hold until `hastack backups release`" if records.get("hold") else ""


def protected(records: Records) -> set[str]:
    """The ids of backups that stay whatever their age."""
    return {record["provenBackup"] for record in records.under("subject").values() if record.get("provenBackup")}


def lifetime(taken: float, keep: dict[str, int]) -> int:
    """Seconds for which a backup stays in an append-only repository. No other snapshot has a say in it.

    Sundays and the last days of months are the days that restic's policy keeps when no backup is missing.
    """
    day, next_day = (datetime.fromtimestamp(each, timezone.utc) for each in (taken, taken + DAY))
    days = [keep.get("last", 1), keep.get("daily", 0), 7 * keep.get("weekly", 0) if day.weekday() == SUNDAY else 0,
            31 * keep.get("monthly", 0) if next_day.day == 1 else 0]
    return max(keep.get("hours", 0) * 3600, max(days) * DAY)
