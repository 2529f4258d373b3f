"""Reads a provider's discovery document and keys as mod_auth_openidc will: `python3 - SETTINGS`, with JSON.

Prints one line, and exits with 1 if no login could succeed.
Specification: https://openid.net/specs/openid-connect-discovery-1_0.html
"""
import http.client
import json
import ssl
import sys
import urllib.request
from typing import Any

SECONDS = 8


def fetch(url: str, ca: str | None) -> dict[str, Any]:
    context = ssl.create_default_context(cafile=ca) if str(ca)[0] == "/" else ssl.create_default_context(cadata=ca)
    # libcurl accepts private CAs that Python 3.13 refuses.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    try:
        with opener.open(url, timeout=SECONDS) as answer:
            return dict(json.loads(answer.read(1 << 20)))
    except (OSError, http.client.HTTPException) as error:
        fail(f"{url} cannot be read: {getattr(error, 'reason', error)}")
    except (ValueError, TypeError):
        fail(f"{url} is not a JSON object")
    return {}


def fail(text: str) -> None:
    print("".join(each if each.isprintable() else "?" for each in text[:400]))
    sys.exit(1)


def main(url: str, issuer: str, ca: str | None = None) -> None:
    document = fetch(url, ca)
    if document.get("issuer") != issuer:
        fail(f"it calls itself {document.get('issuer')}, not {issuer}")
    for name in ("authorization_endpoint", "token_endpoint", "jwks_uri"):
        if not str(document.get(name)).startswith("https://"):
            fail(f"its {name} is not an https:// URL")
    if "code" not in document.get("response_types_supported", []):
        fail("it does not offer the authorization code flow")
    if not (keys := fetch(document["jwks_uri"], ca).get("keys")):
        fail("it publishes no signing key")
    print(f"{issuer} publishes {len(keys or [])} key(s)")


main(**json.loads(sys.argv[1]))
