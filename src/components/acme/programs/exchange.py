"""Stores the records and exchanges them with other load balancers. Written by hastack; local changes are overwritten.

Each host offers its records as one Fernet token, which a systemd socket sends to whoever connects. Only load balancers
have the key. Replaying an old token has no effect, because newer certificates and attempts always win.
"""
import json
import socket
import time

from cryptography.fernet import Fernet, InvalidToken

from policy import Attempt, Certificate, Record
from settings import EXCHANGE_KEY, RUN, STATE, Settings, log, read_if_there, replace

Records = dict[str, Record]

PEER_SECONDS = 3
MOST_BYTES = 1 << 20


def load() -> Records:
    try:
        return decode(read_if_there(STATE) or "{}")
    except (ValueError, TypeError):
        log(f"{STATE} is damaged; using the records of the other load balancers")
        return {}


def store(records: Records) -> None:
    text = json.dumps(records)
    STATE.parent.mkdir(mode=0o700, exist_ok=True)
    replace(STATE, text, 0o600)
    replace(RUN / "offered", cipher().encrypt(text.encode()).decode(), 0o644)


def ask_peers(settings: Settings) -> tuple[list[Records], list[str]]:
    """The answers, and the addresses that gave none."""
    answers, silent = [], []
    for address in settings.peers:
        try:
            answers.append(decode(cipher().decrypt(receive(address, settings.port)).decode()))
        except (OSError, InvalidToken, ValueError, TypeError):
            silent.append(address)
    return answers, silent


def receive(address: str, port: int) -> bytes:
    deadline = time.monotonic() + PEER_SECONDS
    data = b""
    with socket.create_connection((address, port), timeout=PEER_SECONDS) as peer:
        while time.monotonic() < deadline and len(data) < MOST_BYTES and (part := peer.recv(65536)):
            data += part
    return data


def decode(text: str) -> Records:
    return {
        vip: Record(tuple(Certificate(*each) for each in certificates), Attempt(*attempt) if attempt else None)
        for vip, (certificates, attempt) in dict(json.loads(text)).items()
    }


def cipher() -> Fernet:
    return Fernet(EXCHANGE_KEY.read_bytes())
