"""Backs up several subjects at a time, but never two that read from one host or one volume."""
import time
from collections.abc import Callable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait

from cloud import Cloud
from inventory import Subject, attached
from repository import Repository
from settings import log

# Detached volumes take turns with each other.
DETACHED = ""
PROGRESS_SECONDS = 60


def sources(cloud: Cloud) -> dict[str, list[str]]:
    """Each instance's host, then its volumes. Two backups of a shared volume would remove each other's snapshots."""
    return {each["id"]: [each.get("OS-EXT-SRV-ATTR:host") or DETACHED, *attached(each)]
            for each in cloud.all("compute", "/servers/detail", all_tenants=1)}


def in_parallel(subjects: list[Subject], needs: dict[str, list[str]], repository: Repository,
                work: Callable[[Subject], None]) -> None:
    """Begins them in their order. After an exception it begins no more, and raises it when the others have ended."""
    def need(subject: Subject) -> list[str]:
        return needs.get(subject.id, [DETACHED, subject.id])

    most, waiting = repository.settings.parallel, list(subjects)
    running: dict[Future[None], Subject] = {}
    began = told = time.monotonic()
    try:
        with ThreadPoolExecutor(most) as pool:
            while waiting or running:
                # It only falls, so the shares of the running processes never add up to more than the limit.
                repository.streams = min(most, len({need(each)[0] for each in (*waiting, *running.values())}))
                busy = {name for each in running.values() for name in need(each)}
                for subject in list(waiting):
                    if len(running) < most and busy.isdisjoint(need(subject)):
                        busy.update(need(subject))
                        waiting.remove(subject)
                        running[pool.submit(work, subject)] = subject
                for future in wait(running, return_when=FIRST_COMPLETED).done:
                    del running[future]
                    future.result()
                if (left := len(waiting) + len(running)) and time.monotonic() - told >= PROGRESS_SECONDS:
                    told, done = time.monotonic(), len(subjects) - left
                    log(f"{done} of {len(subjects)} done, about {(told - began) * left / done // 60 + 1:.0f} min left")
    finally:
        repository.streams = 1
