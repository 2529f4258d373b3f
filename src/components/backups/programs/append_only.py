"""Checks `backups.appendOnly` against the server. Manual: https://restic.readthedocs.io/en/v0.18.0/REST_backend.html"""
import base64
import json
import ssl
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from urllib.parse import urlsplit

from settings import Failure, Settings

# A snapshot is named after its SHA-256, so this one does not exist.
NO_SNAPSHOT = "0" * 64


def require_append_only(settings: Settings) -> None:
    url, login = urlsplit(settings.repository.removeprefix("rest:")), json.loads(settings.credentials)
    ca = next((each.partition("=")[2] for each in settings.restic_options if each.startswith("--cacert=")), None)
    pair = f"{login.get('RESTIC_REST_USERNAME', '')}:{login.get('RESTIC_REST_PASSWORD', '')}"
    headers = {"Authorization": f"Basic {base64.b64encode(pair.encode()).decode()}"} if login else {}
    connection = (HTTPSConnection(url.netloc, timeout=60, context=ssl.create_default_context(cafile=ca))
                  if url.scheme == "https" else HTTPConnection(url.netloc, timeout=60))
    try:
        connection.request("DELETE", f"{url.path.rstrip('/')}/snapshots/{NO_SNAPSHOT}", headers=headers)
        status = connection.getresponse().status
    except (OSError, HTTPException) as error:
        raise Failure(f"the server could not be asked whether it refuses deletions: {error}") from None
    finally:
        connection.close()
    if status not in (401, 403, 405):
        raise Failure(f"the server does not refuse deletions (HTTP {status}); start it with --append-only")
