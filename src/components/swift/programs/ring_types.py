"""What the parts of the ring manager exchange. Written by hastack; local changes are overwritten."""
from typing import NamedTuple, Optional, TypedDict

KINDS = ("account", "container", "object")


class Disk(TypedDict):
    """A disk of the spec."""
    host: str
    name: str
    path: str
    zone: int
    draining: bool


class Spec(TypedDict):
    host: str
    # Storage address of every proxy and storage host.
    hosts: dict[str, str]
    disks: list[Disk]
    replicas: int
    power: int
    ports: dict[str, int]
    peer_port: int


class Device(TypedDict):
    """A disk in the rings."""
    host: str
    name: str
    address: str
    zone: int
    weight: float
    parts: int


class Rings(TypedDict):
    """One version of the three rings. They share one partition table and differ only in their ports."""
    version: int
    # When version 1 was built, in seconds since 1970.
    created: float
    # The last version that moved a replica; 0 if none did.
    last_move: int
    # Another round would gain nothing.
    balanced: bool
    replicas: int
    power: int
    ports: dict[str, int]
    devices: list[Device]
    # Swift's builder file, in base64.
    builder: str


class DiskState(TypedDict):
    mounted: bool
    # Bytes; 0 if unknown.
    size: int
    used: int
    holds_data: bool
    # When `apply` last put it into service, new or after an absence; 0 unless it is mounted.
    since: float


class HostState(TypedDict):
    # Of the newest rings that the host has; 0 if it has none.
    version: int
    # Tells different rings of one version apart.
    fingerprint: str
    # Its ring files are those of that version.
    installed: bool
    # Why replication has not caught up with the last move.
    behind: Optional[str]
    # When the oldest of its replicators' last passes started; 0 if one of them had failures.
    clean_pass: float
    disks: dict[str, DiskState]


class Survey(NamedTuple):
    """Hosts that answered, by name, and the newest rings among them."""
    hosts: dict[str, HostState]
    rings: Optional[Rings]


class Refusal(Exception):
    def __init__(self, reason: str, hint: str) -> None:
        super().__init__(f"{reason}. {hint}")
        self.reason = reason
        self.hint = hint
