"""The restic repository. Manual: https://restic.readthedocs.io/en/v0.18.0/075_scripting.html"""
import json
import os
import re
import secrets
import signal
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import IO, Any

from settings import Failure, Json, Settings, last_line, log

MISSING, LOCKED, WRONG_KEY = 10, 11, 12
# restic retries a failing request for 15 minutes, at most 90 s apart. This outlasts an outage of 5 minutes.
PATIENCE = 600
# For the first request, which an operator may be waiting for, and for errors that are no outage.
SHORT_PATIENCE = 60
NO_OUTAGE = re.compile(r"\((?:4\d\d|507)\)|no space left|quota|read-only|certificate|verification failed", re.I)
# A prune of another cloud, or the lock of a dead host, which is stale after 30 minutes.
LOCK_PATIENCE = 3600
WATCH_SECONDS = 2
# After this, as on a full disk, restic 0.18.0 reads no more and waits forever for its exporter to end.
GAVE_UP = re.compile(r"^Save\(<data/\w+>\) failed: (.*)", re.MULTILINE)

Watch = Callable[[], None]


class RepositoryFailure(Failure):
    """No other backup would succeed either."""

    def __init__(self, message: str, code: int = 1, said: Sequence[str] = ()) -> None:
        """`said`: the lines of restic's standard error."""
        super().__init__(message)
        self.code, self.said = code, said

    @property
    def is_outage(self) -> bool:
        return self.code == 1 and not NO_OUTAGE.search(str(self).partition(" is not usable: ")[2])


class Repository:
    def __init__(self, settings: Settings) -> None:
        self.settings, self.location = settings, settings.repository
        self.environment = {"PATH": os.environ["PATH"], "RESTIC_REPOSITORY": settings.repository,
                            "RESTIC_CACHE_DIR": f"{settings.work}/cache", "TZ": "UTC",
                            **json.loads(settings.credentials)}
        self.locks_reads = False
        # The processes that share the bandwidth limit. A restore has no limit.
        self.streams = 0

    def open(self, may_create: bool = False) -> None:
        """`may_create` only the first time: a repository that has vanished must not be replaced silently."""
        location = self.location
        if location.startswith("/") and not is_mounted(Path(location)):
            raise RepositoryFailure(f"{location} is on this host's own system disk: mount the storage there")
        try:
            self.probe("--no-lock")
        except RepositoryFailure as failure:
            if failure.code != MISSING or not may_create:
                raise
            self.restic("init")
        # Only the locks of dead processes.
        self.restic("unlock")

    def probe(self, *options: str) -> None:
        patience = min(PATIENCE, SHORT_PATIENCE)
        self.restic("cat", "config", *options, seconds=2 * patience, patience=patience)

    def lock_reads(self) -> None:
        """Without a lock, a prune can repack what a restore is about to read. A full repository takes no lock."""
        try:
            self.probe()
        except RepositoryFailure as failure:
            if failure.code != LOCKED:
                return log(f"reading without a lock: {failure}")
        self.locks_reads = True

    def snapshots(self, complete: bool = False) -> list[Json]:
        """`complete`: fails unless all of them can be read. restic leaves out the others, and exits with 0."""
        fatal = ("Ignoring ", "could not load snapshots") if complete else ()
        return list(json.loads(self.restic("snapshots", "--json", "--no-lock", "--tag=hastack", fatal=fatal)))

    def save(self, name: str, tags: list[str], command: list[str], watch: Watch | None = None) -> Json:
        """Stores the command's output, unless it fails. Returns restic's summary."""
        return self.backup(tags, [f"--stdin-filename={name}", "--stdin-from-command", "--", *command], watch=watch)

    def backup(self, tags: list[str], words: list[str], **options: Any) -> Json:
        """Without --force restic would load every snapshot to find a parent, and fail if one is damaged."""
        output = self.when_unlocked("backup", "--force", "--json", "--quiet", f"--host={self.settings.cluster}",
                                    f"--tag={','.join(['hastack', *tags])}", *words, **options)
        return dict(json.loads(last_line(output)))

    def text(self, snapshot: Json) -> str:
        return self.dump(snapshot)

    def send(self, snapshot: Json, command: list[str], watch: Watch | None = None) -> None:
        """Pipes the snapshot's file into the command. restic checks every block against its hash."""
        with tempfile.TemporaryFile("w+") as errors:
            taker = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=errors, stderr=errors)
            assert taker.stdin is not None
            try:
                self.dump(snapshot, output=taker.stdin, watch=watch)
                taker.stdin.close()
                taker.wait()
            finally:
                with suppress(subprocess.TimeoutExpired):
                    taker.wait(1)
                failed = taker.poll()
                taker.kill()
                taker.wait()
                if failed:
                    errors.seek(0)
                    raise Failure(last_line(errors.read()))

    def dump(self, snapshot: Json, **options: Any) -> str:
        lock = [] if self.locks_reads else ["--no-lock"]
        # Without --quiet, restic's notice about a locked repository would become part of the disk.
        return self.when_unlocked("dump", "--quiet", *lock, snapshot["id"], snapshot["paths"][0], **options)

    def when_unlocked(self, *words: str, **options: Any) -> str:
        """Not --retry-lock, which would wait in vain for the lock of a dead host."""
        started, is_logged = time.monotonic(), False
        while True:
            try:
                return self.restic(*words, **options)
            except RepositoryFailure as failure:
                waited = time.monotonic() - started
                if failure.code != LOCKED or waited > LOCK_PATIENCE:
                    raise
                if not is_logged:
                    log(f"waiting: {failure}")
                is_logged = True
            # Each attempt derives the key twice, which takes a second of CPU.
            for _ in range(1 + min(int(waited / 10), 15)):
                time.sleep(WATCH_SECONDS)
                if watch := options.get("watch"):
                    watch()
            self.restic("unlock")

    def command(self, words: tuple[str, ...]) -> list[str]:
        """restic takes a lock for stale if it has this host's name and no such process is here. Another cloud may
        have a host of the same name, so restic gets a name of its own."""
        command = ["restic", *self.settings.restic_options, *self.limits(), *words]
        if "--no-lock" in words:
            return command
        return ["unshare", "--uts", "sh", "-c", 'hostname "$0" && exec "$@"', lock_name(self.settings.work), *command]

    def limits(self) -> list[str]:
        if not self.streams or not self.settings.bandwidth:
            return []
        kib = max(1, int(self.settings.bandwidth * 1e6 / 8 / 1024 / self.streams))
        return [f"--limit-upload={kib}", f"--limit-download={kib}"]

    def restic(self, *words: str, seconds: float = float("inf"), patience: float | None = None,
               watch: Watch | None = None, output: IO[bytes] | None = None, directory: Path | None = None,
               fatal: tuple[str, ...] = ()) -> str:
        with (tempfile.TemporaryFile("w+") as out, tempfile.NamedTemporaryFile("a") as errors,
              tempfile.NamedTemporaryFile("r", errors="replace") as ssh_log):
            # restic can exit before it has passed on what ssh said.
            command = [f"{word} -E {ssh_log.name}" if word.startswith("--option=sftp.args=") else word
                       for word in self.command(words)]
            process = subprocess.Popen(command, env=self.environment, stdin=subprocess.DEVNULL,
                                       stdout=output or out, stderr=errors, cwd=directory, process_group=0)
            try:
                self.wait(process, Path(errors.name), seconds, patience or PATIENCE, watch)
            finally:
                stop(process)
            said = "".join(f"subprocess ssh: {line}" for line in ssh_log)
            said += Path(errors.name).read_text(errors="replace")
            if process.returncode != 0:
                raise self.failure(process.returncode, said)
            if warnings := [line for line in said.splitlines() if line.startswith(fatal)]:
                raise self.failure(1, warnings[0])
            out.seek(0)
            return out.read()

    def wait(self, process: "subprocess.Popen[bytes]", errors: Path, seconds: float, patience: float,
             watch: Watch | None) -> None:
        started = well = time.monotonic()
        while True:
            with suppress(subprocess.TimeoutExpired):
                process.wait(WATCH_SECONDS)
                return
            text, now = errors.read_text(errors="replace"), time.monotonic()
            if gave_up := GAVE_UP.search(text):
                raise RepositoryFailure(f"the repository {self.location} is not usable: {gave_up[1]}")
            said = last_line(text)
            # restic retries this as if it could pass, although `init` creates the bucket.
            if "The specified bucket does not exist" in said:
                raise self.failure(MISSING, text)
            if ", retrying after " not in said:
                well = now
            limit = min(patience, SHORT_PATIENCE) if NO_OUTAGE.search(said) else patience
            if now - well > limit or now - started > seconds:
                reason = said.split(", retrying after ")[-1].split(": ", 1)[-1] if well != now else "no answer"
                raise RepositoryFailure(f"the repository {self.location} is not usable: {reason}")
            if watch:
                watch()

    def failure(self, code: int, errors: str) -> Failure:
        lines = [message_of(line) for line in errors.splitlines() if line.strip()]
        location = self.location
        if code == WRONG_KEY:
            return RepositoryFailure(f"the file of backups.key does not hold the key of {location}", code)
        if code == MISSING:
            return RepositoryFailure(f"there is no repository at {location}; `restic init` makes an empty one", code)
        if code == LOCKED:
            holder = re.search(r"locked (?:exclusively )?(by PID \d+ on \S+)", errors)
            return RepositoryFailure(f"the repository {location} is locked {holder[1] if holder else ''}".strip(), code)
        if any("command failed" in line for line in lines):
            said = [line.split(": ", 1)[1] for line in lines if line.startswith("subprocess ")]
            # If qemu-nbd cannot open the disk, its client only reports a closed connection.
            said = [line for line in said if line.startswith("qemu-nbd: ")] or said or lines
            return Failure(f"the disk could not be read: {said[-1]}")
        fatal = next((line for line in lines if line.startswith("Fatal: ")), lines[-1] if lines else f"status {code}")
        if "sftp session" in fatal:
            # restic only knows that ssh has ended.
            fatal = next((line.split(": ", 1)[1] for line in lines[::-1] if line.startswith("subprocess ssh: ")), fatal)
        return RepositoryFailure(f"the repository {location} is not usable: {fatal.removeprefix('Fatal: ')}", code,
                                 lines)


def lock_name(work: str) -> str:
    """Kept on disk, so that this host knows the locks of its own dead processes."""
    link = Path(work) / "lock-name"
    link.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    # A symbolic link is created with its content, and only once.
    with suppress(FileExistsError):
        link.symlink_to(f"{socket.gethostname().split('.')[0][:50]}-{secrets.token_hex(6)}")
    return str(link.readlink())


def message_of(line: str) -> str:
    try:
        said = json.loads(line)
        return str(said.get("message") or said["error"]["message"]).splitlines()[0]
    except (ValueError, KeyError, AttributeError):
        return line.strip()


def stop(process: "subprocess.Popen[bytes]") -> None:
    """With its exporter. On SIGINT restic removes its lock, for which it needs its ssh with SFTP."""
    process.send_signal(signal.SIGINT)
    with suppress(subprocess.TimeoutExpired):
        process.wait(5)
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    with suppress(subprocess.TimeoutExpired):
        process.wait(5)


def is_mounted(path: Path) -> bool:
    nearest = next(each for each in (path, *path.parents) if each.exists())
    return nearest.stat().st_dev not in (os.stat("/").st_dev, os.stat("/var").st_dev)
