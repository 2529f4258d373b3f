"""Which instances are evacuated, in which order, and where to. Pure functions.

Source: Nova 2025.1, compute/api.py (evacuate), virt/libvirt/driver.py (_create_image)
"""
from cloud import RUNNING, Server
from records import Job, Step
from settings import Settings

# Tasks that only wait for the failed host. The owner of a dead instance usually asks for a reboot.
# Not powering-on: the returning host would start the guest before it checks the task (manager.py, start_instance).
HARMLESS_TASKS = ("reboot", "powering-off", "image_")
# Seconds before the second, third, ... attempt: five minutes in all.
RETRY_AFTER = (5, 10, 20, 30, 40, 45, 50, 50, 50)
# Seconds after the first attempt. Slow failures must not keep the host off for hours.
GIVE_UP_AFTER = 900
# Seconds for which an evacuation holds back instances of lower priority.
HEAD_START = 30


def why_unprotected(server: Server, job: Job | None, settings: Settings) -> str:
    """Why an instance waits for its host; empty if it is evacuated."""
    if server.metadata.get("HA_Enabled", "true").lower() in ("false", "no", "0"):
        return "its owner says so (HA_Enabled)"
    if server.name.startswith("amphora-"):
        return "Octavia replaces it"
    if "hastack-tpm" in server.metadata or "hw:tpm_version" in server.flavor.get("extra_specs", {}):
        return "its TPM is on the lost host"
    is_leftover = job is not None and server.task.startswith("rebuild")
    # An instance that was migrating may be running on its destination.
    if server.task and not server.task.startswith(HARMLESS_TASKS) and not is_leftover:
        return "Nova was at work on it: " + server.task
    if server.state not in ("active", "stopped", "error"):
        return "Nova cannot start an instance elsewhere that is " + server.state.upper()
    # Nova would leave it running.
    if server.state != "stopped" and not (job.was_running if job else was_running(server)):
        return "it did not run"
    if has_nova_disks(server) and not disk_peers(server.host, settings) and not settings.rebuild:
        return "its disk is on the lost host"
    return ""


def was_running(server: Server) -> bool:
    return server.state == "active" or (server.state == "error" and server.power == RUNNING)


def has_nova_disks(server: Server) -> bool:
    """Disks that are not volumes. Swap holds nothing that outlives a reboot."""
    return server.has_image or server.flavor["ephemeral"] > 0


def disk_peers(host: str, settings: Settings) -> set[str]:
    store = settings.disk_stores.get(host)
    return {other for other, its in settings.disk_stores.items() if its == store and other != host}


def allowed_targets(server: Server, job: Job | None, hosts: set[str], settings: Settings) -> set[str]:
    # Nova refuses a second guest on the same host, so this is the only safe place for another attempt.
    if job and job.suspect:
        return {job.suspect}
    peers = disk_peers(server.host, settings)
    return hosts & peers if peers and has_nova_disks(server) else hosts - {server.host}


def choose_target(job: Job, candidates: set[str], is_restricted: bool, turn: int) -> str:
    """Empty leaves the choice to the scheduler, which would pick a host again that has just failed."""
    if not is_restricted and not job.target:
        return ""
    fewest = min(map(job.tried.count, candidates))
    best = sorted(host for host in candidates if job.tried.count(host) == fewest)
    return best[turn % len(best)]


def may_retry(server: Server, job: Job, now: float) -> bool:
    is_running_on_target = server.launched != job.launched
    return job.tries <= len(RETRY_AFTER) and now - job.created < GIVE_UP_AFTER and not is_running_on_target


def next_batch(waiting: list[Server], servers: list[Server], jobs: dict[str, Job], now: float) -> list[Server]:
    """The waiting instances that are due and have the highest priority, oldest first."""

    def is_due(job: Job | None) -> bool:
        return job is None or job.tries == 0 or now - job.since >= RETRY_AFTER[job.tries - 1]

    def is_ahead(job: Job | None) -> bool:
        return job is not None and job.step != Step.WAITING and now - job.created < HEAD_START

    due = [each for each in waiting if is_due(jobs.get(each.id))]
    ahead = [each for each in servers if is_ahead(jobs.get(each.id))]
    highest = max(map(priority, due + ahead), default=0)
    return sorted((each for each in due if priority(each) == highest), key=lambda each: (each.created, each.id))


def priority(server: Server) -> int:
    try:
        return int(server.metadata.get("HA_Priority", 0))
    except ValueError:
        return 0
