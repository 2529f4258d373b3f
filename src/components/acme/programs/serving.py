"""Verifies certificates and gives them to HAProxy. Written by hastack; local changes are overwritten.

The Runtime API changes the certificate without a reload, which would end long sessions after `hard-stop-after`.
Manual: HAProxy management guide, "set ssl cert"; openssl-verify(1).
"""
import functools
import hashlib
import re
import socket
import ssl
import subprocess
import tempfile
from pathlib import Path

from policy import Certificate
from settings import RUN, Vip, log, read_if_there, replace

SOCKET = "/run/haproxy/admin.sock"
PID_FILE = Path("/run/haproxy.pid")
# Not the system's store: a CA that was added there by hand is unknown to hastack's clients.
PUBLIC_ROOTS = Path("/usr/share/ca-certificates/mozilla")


class Refused(Exception):
    pass


def parse(pem: str, source: str) -> Certificate:
    command = ["openssl", "x509", "-noout", "-dates"]
    dates = re.findall("=(.+)", subprocess.run(command, input=pem, capture_output=True, text=True, timeout=30).stdout)
    if len(dates) != 2:
        raise ValueError("this is not a certificate")
    return Certificate(pem, source, ssl.cert_time_to_seconds(dates[0]), ssl.cert_time_to_seconds(dates[1]))


def internal(vip: Vip) -> str:
    return Path(f"{vip.files}.crt").read_text() + Path(f"{vip.files}.key").read_text()


def in_place(vip: Vip) -> tuple[Certificate, ...]:
    """What was served before ACME was switched on stays in use until the first order succeeds."""
    pem = read_if_there(Path(f"{vip.files}.pem"))
    try:
        return () if pem == internal(vip) else (parse(pem, ""),)
    except ValueError:
        return ()


@functools.cache
def distrust(pem: str, name: str, ca: str) -> str:
    """Why clients would refuse it, its dates aside. Empty if they would not."""
    with tempfile.TemporaryDirectory(dir=RUN) as directory:
        chain, roots = Path(directory, "chain"), Path(directory, "roots")
        chain.write_text(pem)
        try:
            ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(chain)
        except ssl.SSLError as error:
            return f"it cannot be loaded with its key ({error.reason})"
        roots.write_text("\n".join([ca, *(each.read_text() for each in PUBLIC_ROOTS.glob("*.crt"))]))
        checks = ["-no_check_time", "-auth_level", "2", "-purpose", "sslserver", "-verify_hostname", name]
        command = ["openssl", "verify", *checks, "-trusted", str(roots), "-untrusted", str(chain), str(chain)]
        result = subprocess.run(command, capture_output=True, text=True, timeout=30)
    reason = re.search(r"depth lookup: (.+)", result.stderr)
    return "" if result.returncode == 0 else reason[1] if reason else "openssl cannot verify it"


def serve(vip: Vip, pem: str) -> None:
    """HAProxy first: a file that it refuses would keep it from starting. The next run repairs a half-done change."""
    path = Path(f"{vip.files}.pem")
    if Path(f"{path}.before-drill").exists():
        return
    unreachable = False
    try:
        load_into_haproxy(path, pem)
    except (FileNotFoundError, ConnectionRefusedError):
        # A stopped HAProxy reads the file when it starts.
        unreachable = is_running()
    if read_if_there(path) != pem:
        replace(path, pem, 0o640, "haproxy")
        log(f"{vip.name}: serving the certificate with SHA-1 fingerprint {fingerprint(pem)}")
    if unreachable:
        raise Refused(f"it does not listen on {SOCKET}")


def is_running() -> bool:
    pid = read_if_there(PID_FILE).strip()
    return pid.isdigit() and read_if_there(Path("/proc", pid, "comm")) == "haproxy\n"


def load_into_haproxy(path: Path, pem: str) -> None:
    loaded = re.search(r"SHA1 FingerPrint: (\w+)", ask(f"show ssl cert {path}"))
    # A VIP without a TLS port has no certificate loaded.
    if loaded is None or loaded[1] == fingerprint(pem):
        return
    ask(f"abort ssl cert {path}")
    # An empty line ends the payload.
    payload = "".join(f"{line}\n" for line in pem.splitlines() if line.strip())
    answer = ask(f"set ssl cert {path} <<\n{payload}")
    if answer.startswith("Transaction "):
        answer = ask(f"commit ssl cert {path}")
    if "Success!" not in answer:
        raise Refused(" ".join(answer.split()[:40]))


def fingerprint(pem: str) -> str:
    leaf = re.findall(f"{ssl.PEM_HEADER}.+?{ssl.PEM_FOOTER}", pem, re.DOTALL)[0]
    return hashlib.sha1(ssl.PEM_cert_to_DER_cert(leaf)).hexdigest().upper()


def ask(command: str) -> str:
    with socket.socket(socket.AF_UNIX) as haproxy:
        haproxy.settimeout(10)
        haproxy.connect(SOCKET)
        haproxy.sendall(f"{command}\n".encode())
        return haproxy.makefile(errors="replace").read()
