"""The state of a guest's emulated TPM. A manifest holds it as swtpm has encrypted it, in base64, beside its key.

Nova gives a restored instance a new key, so swtpm decrypts the state and loads it again under that key.
Manual: swtpm(8), swtpm_ioctl(8), https://libvirt.org/formatdomain.html#tpm-device
"""
import base64
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

from guests import Guest
from settings import Failure, Json, run

STATES = Path("/var/lib/libvirt/swtpm")
FILES = {"2.0": "tpm2/tpm2-00.permall", "1.2": "tpm1.2/tpm-00.permall"}


def describe_tpm(guest: Guest) -> Json | None:
    """`secret` is the id of its key, in libvirt and in Barbican."""
    backend = guest.xml.find("devices/tpm/backend")
    if backend is None or (encryption := backend.find("encryption")) is None:
        return None
    return {"version": backend.get("version"), "secret": encryption.get("secret")}


def saved_tpm(guest: Guest) -> Json | None:
    """swtpm replaces the file by a rename, so it is always whole."""
    if not (tpm := describe_tpm(guest)):
        return None
    content = (STATES / guest.uuid / FILES[tpm["version"]]).read_bytes()
    return {**tpm, "state": base64.b64encode(content).decode()}


def restore_tpm(guest: Guest, saved: Json, new_key: str) -> None:
    if guest.is_active:
        raise Failure("the instance was started")
    version = saved["version"]
    target = STATES / guest.uuid / FILES[version]
    # In memory, because the state is decrypted there.
    with tempfile.TemporaryDirectory(dir="/run") as name:
        old, new, plain = Path(name, "old"), Path(name, "new"), f"{name}/plain"
        old.mkdir()
        new.mkdir()
        (old / target.name).write_bytes(base64.b64decode(saved["state"]))
        with emulator(old, version, saved["key"]) as control:
            control("-i")
            control("--save", "permanent", plain)
        with emulator(new, version, new_key) as control:
            control("--load", "permanent", plain)
            control("-i")
        # In place, which keeps its owner. An unfinished restore is deleted.
        with open(new / target.name, "rb") as source, open(target, "r+b") as file:
            shutil.copyfileobj(source, file)
            file.truncate()
            os.fsync(file.fileno())


@contextmanager
def emulator(directory: Path, version: str, key: str) -> Iterator[Any]:
    """With the key options that libvirt uses. Yields a function that runs swtpm_ioctl."""
    handle = os.memfd_create("key")
    os.pwrite(handle, bytes.fromhex(key), 0)
    socket = f"{directory}/control"
    run("swtpm", "socket", "--daemon", *(["--tpm2"] if version == "2.0" else []), "--tpmstate", f"dir={directory}",
        "--ctrl", f"type=unixio,path={socket}", "--key", f"pwdfd={handle},mode=aes-256-cbc", keep=(handle,))
    control = partial(run, "swtpm_ioctl", "--unix", socket)
    try:
        yield control
    finally:
        with suppress(Failure):
            control("-s")
