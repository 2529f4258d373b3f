"""Orders one certificate with dehydrated. Written by hastack; local changes are overwritten.

dehydrated runs unprivileged in a temporary directory, and gets a signing request, never the certificate's key.
HAProxy answers the challenge from the account's thumbprint. Manual: dehydrated(1); RFC 8555, sections 6.6 and 8.3.
"""
import email.utils
import http.client
import re
import shlex
import shutil
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path

from settings import ACCOUNT_KEY, Settings, Vip

# dehydrated polls a pending challenge forever. Three calls must fit into the unit's TimeoutStartSec for each VIP.
CALL_SECONDS = 120
SYSTEM_ROOTS = Path("/etc/ssl/certs/ca-certificates.crt")
# The server's problem document, curl's exit status, or dehydrated's own message.
PROBLEM = re.compile(
    r'"detail"\]?:?\s*"((?:[^"\\]|\\.)*)"|curl returned with (\d+)|ERROR: (?!An error|Problem conn|Challenge is)(.+)'
)
CURL_ERRORS = {
    "6": "its name does not resolve",
    "7": "it cannot be reached",
    "28": "it does not answer",
    "60": "its certificate is not trusted; put its CA into the file of tls.acme.ca",
}


class Failed(Exception):
    def __init__(self, reason: str, retry_after: float = 0) -> None:
        super().__init__(reason)
        self.retry_after = retry_after


def answers_challenges(settings: Settings) -> bool:
    """False while HAProxy is stopped, or until `apply` has given it the current account."""
    try:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(f"{settings.challenge_url}self-test", timeout=5) as response:
            return bool(response.read().decode() == f"self-test.{settings.thumbprint}")
    except (OSError, http.client.HTTPException):
        return False


def order(settings: Settings, vip: Vip) -> str:
    """The chain and a new key, as PEM."""
    key = openssl(["genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256"])
    # A common name has at most 64 characters.
    subject = f"/CN={vip.name}" if len(vip.name) <= 64 else "/"
    names = ["-subj", subject, "-addext", f"subjectAltName=DNS:{vip.name}"]
    request = openssl(["req", "-new", "-key", "/dev/stdin", *names], key)
    with tempfile.TemporaryDirectory(prefix="hastack-acme-") as directory:
        prepare(settings, Path(directory), request)
        # Registering a known key returns its account, so no host has to remember one.
        dehydrated(settings, directory, "--register", "--accept-terms")
        # It keeps the contact address that it was registered with.
        dehydrated(settings, directory, "--account")
        output = dehydrated(settings, directory, "--signcsr", f"{directory}/request.pem")
    chain = re.findall(r"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----", output)
    return "".join(f"{each}\n" for each in chain) + key


def openssl(arguments: list[str], text: str = "") -> str:
    return subprocess.run(["openssl", *arguments], input=text, capture_output=True, text=True, check=True).stdout


def prepare(settings: Settings, directory: Path, request: str) -> None:
    config = {
        "CA": settings.directory,
        "API": "2",
        "CONTACT_EMAIL": settings.email,
        "WELLKNOWN": str(directory),
        "CURL_OPTS": f"--cacert {directory}/roots.pem --connect-timeout 10 --max-time 30",
    }
    files = {
        "config": "".join(f"{name}={shlex.quote(value)}\n" for name, value in config.items()),
        "roots.pem": settings.ca + SYSTEM_ROOTS.read_text(),
        "account.key": ACCOUNT_KEY.read_text(),
        "request.pem": request,
    }
    for name, text in files.items():
        (directory / name).write_text(text)
        shutil.chown(directory / name, settings.user)
    shutil.chown(directory, settings.user)


def dehydrated(settings: Settings, directory: str, *arguments: str) -> str:
    # timeout(1) also ends the children.
    command = ["timeout", "-k", "5", str(CALL_SECONDS), "env", f"TMPDIR={directory}", "dehydrated"]
    result = subprocess.run(
        [*command, "--config", f"{directory}/config", "--privkey", f"{directory}/account.key", *arguments],
        user=settings.user, group=settings.user, extra_groups=[], cwd=directory,
        stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace",
    )
    if result.returncode == 0:
        return result.stdout
    if result.returncode == 124:
        raise Failed(f"{settings.directory} did not finish within {CALL_SECONDS} s")
    output = result.stdout + result.stderr
    raise Failed(reason_in(output, settings.directory), retry_after_in(output))


def reason_in(output: str, directory: str) -> str:
    """The first problem: dehydrated often goes on after it and fails again."""
    if "requires an external account" in output:
        return f"{directory} requires external account binding, which hastack does not support"
    found = PROBLEM.search(output)
    if found is None:
        return f"{directory}: " + " ".join(output.split())[-200:]
    if found[2]:
        return f"{directory}: {CURL_ERRORS.get(found[2], f'curl failed with status {found[2]}')}"
    return "".join(each for each in (found[1] or found[3]).replace('\\"', '"') if each.isprintable())[:300]


def retry_after_in(output: str) -> float:
    header = re.search(r"^retry-after: *(.+?)\s*$", output, re.IGNORECASE | re.MULTILINE)
    if header is None:
        return 0
    try:
        if header[1].isdigit():
            return int(header[1])
        return email.utils.parsedate_to_datetime(header[1]).timestamp() - time.time()
    except ValueError:
        return 0
