"""The rules of retention beside restic's policy (catalog.py).

That policy keeps the newest backup of each period, so whoever can add snapshots can displace the real ones.
Manual: https://restic.readthedocs.io/en/v0.18.0/060_forget.html#security-considerations-in-append-only-mode
"""
from datetime import datetime, timezone

from catalog import Catalog, Entry
from records import Records

DAY = 86400
SUNDAY = 6
# An image that exists gets a new manifest after this time.
IMAGE_RENEWAL = 30 * DAY


def hold_of(records: Records) -> str:
    """Why nothing may expire; empty if it may."""
    if records.get("check").get("damage"):
        return "the repository is damaged, so retention is on hold until `hastack backups check` passes"
    return "retention is on hold until `hastack backups release`" if records.get("hold") else ""


def protected(records: Records) -> set[str]:
    """The ids of backups that stay whatever their age."""
    proven = {record["provenBackup"] for record in records.under("subject").values() if record.get("provenBackup")}
    return proven | set(records.get("images").get("current", []))


def expired_images(catalog: Catalog, clouds: list[str], keep: dict[str, int], now: float) -> list[Entry]:
    """By their own age, so that a deleted image stays for the longest period of `keep`, and up to a month more."""
    longest = max(keep.get(period, 0) * seconds for period, seconds in (
        ("hours", 3600), ("last", DAY), ("daily", DAY), ("weekly", 7 * DAY), ("monthly", 31 * DAY)))
    return [each for each in catalog.backups if each.tag("kind") == "image" and each.tag("cloud") in clouds
            and each.time + IMAGE_RENEWAL + longest < now]


def lifetime(taken: float, keep: dict[str, int]) -> int:
    """Seconds for which a backup stays in an append-only repository. No other snapshot has a say in it.

    Sundays and the last days of months are the days that restic's policy keeps when no backup is missing.
    """
    day, next_day = (datetime.fromtimestamp(each, timezone.utc) for each in (taken, taken + DAY))
    days = [keep.get("last", 1), keep.get("daily", 0), 7 * keep.get("weekly", 0) if day.weekday() == SUNDAY else 0,
            31 * keep.get("monthly", 0) if next_day.day == 1 else 0]
    return max(keep.get("hours", 0) * 3600, max(days) * DAY)
