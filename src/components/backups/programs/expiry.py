"""`hastack backups expire`, on the operator's machine (operations/scheduled-backups/expire.ts).

A control host may be in an intruder's hands, so what it has said can only protect further backups.
"""
import json
import os
import signal
import sys
import threading
import time
from collections.abc import Callable

from catalog import Catalog, Entry
from report import listed
from repository import LOCKED, Repository, RepositoryFailure
from retention import expired_images, lifetime
from settings import Failure, Json, iso

CLOCK_SKEW = 3600


class OperatorRepository(Repository):
    """With the user's own cache, proxy and SSH settings. It needs no root, and no settings of a host."""

    def __init__(self, request: Json) -> None:
        self.location, self.options = request["repository"], request["options"]
        inherited = {name: value for name, value in os.environ.items()
                     if not name.startswith(("RESTIC_PASSWORD", "RESTIC_REPOSITORY"))}
        self.environment = {**inherited, "TZ": "UTC", "RESTIC_REPOSITORY": self.location, **request["environment"]}
        self.locks_reads = False

    def command(self, words: tuple[str, ...]) -> list[str]:
        return ["restic", *self.options, *words]


def expire(request: Json) -> Json:
    """Says what has expired. With `agreed`, ids of snapshots from such an answer, removes that and nothing else."""
    repository = OperatorRepository(request)
    repository.probe("--no-lock")
    catalog, now = Catalog(repository, complete=True), time.time()
    clouds, keep, agreed = request["clouds"], request["keep"], request.get("agreed")
    own = [each for each in catalog.backups if each.tag("cloud") in clouds]
    if not own:
        raise Failure(f"{repository.location} has no backups of the cloud {clouds[0]}")
    if early := [each for each in own if each.time > now + CLOCK_SKEW]:
        raise Failure(f"the snapshot {early[0].snapshot['id'][:8]} is dated {iso(early[0].time)}: "
                      "a clock is wrong, or it is forged")

    def is_agreed(entry: Entry) -> bool:
        return agreed is None or entry.snapshot["id"] in agreed

    kept = {each.tag("backup") for each in own if now < each.time + lifetime(each.time, keep) or not is_agreed(each)}
    gone, unused = catalog.expired(clouds, keep, kept | set(request["protected"]),
                                   expired_images(catalog, clouds, keep, now))
    # A run that has begun since has layers without a manifest.
    unused = [each for each in unused if is_agreed(each)]
    if agreed is not None:
        repository.restic("unlock")
        catalog.remove(gone, unused)
    return {"repository": repository.location, "expired": [listed(each) for each in gone], "layers": len(unused),
            "kept": len(own) - len(gone), "snapshots": [each.snapshot["id"] for each in gone + unused]}


def main(request: Json, act: Callable[[Json], Json] = expire) -> None:
    """Ends with its standard input, and lets restic remove its lock."""
    def interrupt() -> None:
        os.read(sys.stdin.fileno(), 1)
        os.kill(os.getpid(), signal.SIGINT)

    signal.signal(signal.SIGINT, signal.default_int_handler)
    threading.Thread(target=interrupt, daemon=True).start()
    try:
        answer = act(request)
    except FileNotFoundError:
        answer = {"error": "restic is not installed on this machine; `apt-get install restic` installs it"}
    except Failure as failure:
        answer = {"error": str(failure), "busy": isinstance(failure, RepositoryFailure) and failure.code == LOCKED}
    print(json.dumps(answer), flush=True)
