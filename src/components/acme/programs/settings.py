"""The ACME agent's settings and files. Written by hastack; local changes are overwritten."""
import json
import os
import shutil
from pathlib import Path
from typing import NamedTuple

CONFIG = Path("/etc/hastack/acme")
ACCOUNT_KEY = CONFIG / "account.key"
EXCHANGE_KEY = CONFIG / "exchange.key"
STATE = Path("/var/lib/hastack/acme/state.json")
RUN = Path("/run/hastack-acme")


class Vip(NamedTuple):
    vip: str
    name: str
    address: str
    source: str
    files: str
    """Without a suffix. HAProxy reads .pem; .crt and .key are from the internal CA."""


class Settings(NamedTuple):
    directory: str
    email: str
    ca: str
    """PEM text; empty for a public CA."""
    thumbprint: str
    user: str
    challenge_url: str
    peers: list[str]
    port: int
    metrics: str
    """A file for the node exporter; empty without monitoring."""
    vips: list[Vip]


def read_settings() -> Settings:
    data = json.loads((CONFIG / "settings.json").read_text())
    data["vips"] = [Vip(**each) for each in data["vips"]]
    return Settings(**data)


def log(message: str) -> None:
    print(message, flush=True)


def read_if_there(path: Path) -> str:
    try:
        return path.read_text()
    except FileNotFoundError:
        return ""


def private(path: str, flags: int) -> int:
    return os.open(path, flags, 0o600)


def replace(path: Path, text: str, mode: int, group: str = "root") -> None:
    """Readers see the old or the new content, also after a power cut. The caller holds the lock."""
    if read_if_there(path) == text:
        return
    new = path.with_name(f".{path.name}.acme")
    with open(new, "w", opener=private) as file:
        file.write(text)
        file.flush()
        shutil.chown(new, group=group)
        new.chmod(mode)
        os.fsync(file.fileno())
    new.replace(path)
