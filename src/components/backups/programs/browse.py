"""`hastack backups files` and `extract`, on the operator's machine (operations/scheduled-backups/files.ts)."""
import os
import shutil
import signal
from contextlib import ExitStack
from importlib.util import find_spec
from pathlib import Path

import expiry
from catalog import Catalog
from choice import choose
from disk_copies import copies
from extraction import new_tree
from guest_files import opened
from repository import MISSING, Repository, RepositoryFailure
from settings import Failure, Json, log

STOPS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def main(request: Json) -> None:
    expiry.main(request, answer)


def answer(request: Json) -> Json:
    for number in STOPS:
        signal.signal(number, stop_once)
    try:
        require_tools()
        return browse(request)
    except (Failure, OSError) as error:
        # It may quote the guest.
        text = "".join(each if each.isprintable() else "?" for each in str(error))
        raise RepositoryFailure(text, getattr(error, "code", 1)) from None


def stop_once(*_: object) -> None:
    """Ctrl-C arrives from the terminal and again from hastack. The second must not interrupt the clean-up."""
    for number in STOPS:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def require_tools() -> None:
    found = {"restic": shutil.which("restic"), "qemu-utils": shutil.which("qemu-nbd"),
             "python3-guestfs": find_spec("guestfs"), "python3-libnbd": find_spec("nbd")}
    if missing := " ".join(package for package, there in found.items() if not there):
        raise Failure(f"this machine lacks packages; run `apt-get install {missing}`")


def browse(request: Json) -> Json:
    with ExitStack() as stack:
        tree = stack.enter_context(new_tree(Path(request["to"]))) if "to" in request else None
        catalog = Catalog(repository_of(request))
        (choice,), _ = choose(catalog.backups, request)
        manifest = catalog.manifest(choice.backup)
        disks = chosen_disks(manifest["disks"], choice.volume, request["disks"])
        scratch = Path(request["scratch"])
        paths = stack.enter_context(copies(catalog, disks, scratch, request["keep"]))
        if request["keep"]:
            log(f"the disks stay in {scratch} until a command without --keep")
        guest = stack.enter_context(opened(list(paths.values()), scratch))
        result = {"backup": manifest["backup"], "filesystems": guest.mount(request.get("filesystem"))}
        if tree is None:
            result.update(path=request["paths"][0], entries=guest.entries(request["paths"][0]))
        else:
            guest.extract(request["paths"], tree)
            result.update(to=request["to"], **tree.finish())
    return result


def repository_of(request: Json) -> Repository:
    """It is only read, without a lock. A prune can make that fail, but restic never returns wrong data."""
    files = {name: in_memory(text) for name, text in request["files"].items()}
    options = [f"--cacert={files['ca']}"] if "ca" in files else []
    if "identity" in files:
        options.append(f"--option=sftp.args=-i {files['identity']} -o UserKnownHostsFile={files['knownHosts']} "
                       "-o StrictHostKeyChecking=yes -o BatchMode=yes -o ServerAliveInterval=20")
    repository = expiry.OperatorRepository({**request, "options": options})
    try:
        repository.probe("--no-lock")
    except RepositoryFailure as failure:
        if failure.code != MISSING:
            raise
        fix = "mount it at the same path" if repository.location.startswith("/") else "see `hastack backups status`"
        raise Failure(f"this machine finds no repository at {repository.location}; {fix}") from None
    return repository


def in_memory(text: str) -> str:
    """A private file that no crash leaves behind, at a path that needs no quoting for restic and ssh."""
    handle = os.memfd_create("hastack")
    os.fchmod(handle, 0o600)
    os.write(handle, text.encode())
    return f"/proc/{os.getpid()}/fd/{handle}"


def chosen_disks(disks: list[Json], volume: str, wanted: list[str]) -> dict[str, Json]:
    """By their names in libvirt, in the guest's order. A detached volume has no such name."""
    named = {disk.get("target") or "the volume": disk for disk in disks
             if not volume or (disk["volume"] or {}).get("id") == volume}
    if unknown := set(wanted) - set(named):
        there = [f"{name} ({(disk['volume'] or {}).get('name') or disk['role']})" for name, disk in named.items()]
        raise Failure(f"this backup has no disk {min(unknown)}; give --disk with one of: {', '.join(there)}")
    return {name: disk for name, disk in named.items() if not wanted or name in wanted}
