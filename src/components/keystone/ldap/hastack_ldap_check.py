"""Binds to every LDAP server and looks for a user and a group. Written by hastack; local changes are overwritten.

    python3 -I -m hastack_ldap_check health|settings FILE

Prints one line. `health` fails if any server has a problem. `settings` fails only if the settings are shown to be
wrong: no server works, and one of them answered. An outage of the directory must not stop a deployment.
"""
import socket
import ssl
import sys
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple
from urllib.parse import urlsplit

import ldap

from hastack_ldap import Search, Settings, connect, describe, read_settings, search

KEY = "services.keystone.ldap"
CHECK_CA = f"Set {KEY}.ca to the CA that signed the certificate, and name the server as its certificate does"


class Problem(NamedTuple):
    text: str
    answered: bool = True


def examine(settings: Settings, server: str) -> Problem | None:
    try:
        connection = connect(settings, server, settings.dn, settings.password)
    except ldap.INVALID_CREDENTIALS:
        return Problem(f"refuses the password of {settings.dn}. Correct {KEY}.bind.dn or the file in bind.password")
    except (ldap.SERVER_DOWN, ldap.CONNECT_ERROR) as error:
        return certificate_problem(settings, server, error) or silent(error)
    except (ldap.TIMEOUT, ldap.UNAVAILABLE, ldap.BUSY) as error:
        return silent(error)
    except ldap.LDAPError as error:
        return Problem(f"refuses TLS or the bind ({describe(error)}). Check {KEY}.servers and bind.dn")
    for kind, (base, query) in settings.trees.items():
        try:
            if not search(connection, Search(base, ldap.SCOPE_SUBTREE, query, ["1.1"]), 1):
                fix = f"Correct {KEY}.{kind}, or let bind.dn read them"
                return Problem(f"has no {kind} matching {query} in {base}. {fix}")
        except (ldap.SERVER_DOWN, ldap.TIMEOUT) as error:
            return silent(error)
        except ldap.LDAPError as error:
            return Problem(f"cannot search {base} for {query} ({describe(error)}). Correct {KEY}.{kind}")
    return None


def silent(error: Exception) -> Problem:
    return Problem(f"is unreachable ({describe(error)}). Check the server, its name and firewalls", answered=False)


def certificate_problem(settings: Settings, server: str, error: Exception) -> Problem | None:
    """With ldaps, libldap reports a bad certificate and a dead server alike, so the handshake is repeated here."""
    url = urlsplit(server)
    if url.scheme == "ldap":
        failed = isinstance(error, ldap.CONNECT_ERROR)
        return Problem(f"fails the TLS handshake ({describe(error)}). {CHECK_CA}") if failed else None
    context = ssl.create_default_context(cafile=settings.ca)
    # libldap does not ask for the extensions that Python's strict mode does.
    context.verify_flags = ssl.VERIFY_DEFAULT
    try:
        with socket.create_connection((url.hostname, url.port or 636), settings.timeout) as plain:
            context.wrap_socket(plain, server_hostname=url.hostname).close()
    except ssl.SSLCertVerificationError as refusal:
        return Problem(f"has a certificate that is not trusted ({refusal.verify_message}). {CHECK_CA}")
    except OSError:
        pass
    return None


def main(mode: str, path: str) -> int:
    settings = read_settings(path)
    with ThreadPoolExecutor(len(settings.servers)) as pool:
        results = list(pool.map(lambda server: examine(settings, server), settings.servers))
    problems = {server: problem for server, problem in zip(settings.servers, results) if problem is not None}
    working = len(results) - len(problems)
    details = [f"{server} {problem.text}." for server, problem in problems.items()]
    print(f"{working} of {len(results)} LDAP servers work.", *details)
    if mode == "settings":
        return int(working == 0 and any(problem.answered for problem in problems.values()))
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
