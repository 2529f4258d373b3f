"""Keeps a request to a tenant's URL off internal addresses, and bounds its time and size.

The address is checked for each connection, so redirects and changing DNS answers are covered. A firewall cannot do
this: the same process needs the database and the APIs. Written by hastack; local changes are overwritten.
"""
import _socket
import contextlib
import contextvars
import functools
import http.client
import io
import ipaddress
import json
import os
import socket
import threading
import time
from collections.abc import Iterable, Iterator
from typing import Any, NoReturn

import requests.adapters
import urllib3.util.connection

# Read at each connection, so a change needs no restart.
ADDRESSES = os.path.join(os.path.dirname(__file__), "addresses.json")
# Seconds without a byte, as Heat's template_fetch_timeout.
IDLE = 60
# Bytes for headers, redirects and framing.
OVERHEAD = 2**20


class Refused(OSError):
    """Its text is for the tenant."""


class Fetch:
    """One URL with its redirects."""

    def __init__(self, seconds: float) -> None:
        install()
        self.seconds = seconds
        self.deadline = time.monotonic() + seconds
        self.allowance = 0
        self.refusal: str | None = None
        self.sockets: list[_socket.socket] = []
        # A timeout applies to each read, so a server that sends single bytes never meets it.
        self.timer = threading.Timer(seconds, self.close)
        self.timer.daemon = True
        self.timer.start()

    @contextlib.contextmanager
    def step(self, size: int) -> Iterator[None]:
        """The block may read `size` bytes. Libraries wrap errors, so the reason of a refusal is raised again here."""
        self.allowance = size + OVERHEAD
        self.refusal = None
        token = current.set(self)
        try:
            yield
            # A connection that the timer has cut looks like a complete answer.
            self.remaining()
        except Exception as error:
            self.close()
            self.remaining()
            if self.refusal is not None:
                raise Refused(self.refusal) from error
            raise
        finally:
            current.reset(token)

    def remaining(self) -> float:
        left = self.deadline - time.monotonic()
        if left <= 0:
            raise Refused(f"the server did not finish its answer within {self.seconds:g} seconds")
        return left

    def refuse(self, reason: str) -> NoReturn:
        self.refusal = reason
        raise Refused(reason)

    def connect(self, create_connection: Any, host: str, port: int) -> Any:
        """Resolves the name once, so that the address that is checked is the one that is used."""
        failure = None
        for *_, (address, *_) in socket.getaddrinfo(host.strip("[]"), port, 0, socket.SOCK_STREAM):
            try:
                if is_internal(address, port):
                    continue
                connection = create_connection((address, port), min(IDLE, self.remaining()))
            except OSError as error:
                failure = error
                continue
            # A copy, because TLS takes the descriptor away from the original.
            self.sockets.append(_socket.socket(fileno=os.dup(connection.fileno())))
            self.remaining()
            return connection
        if failure is None:
            self.refuse("the URL leads to an internal address of the cloud")
        raise failure

    def close(self) -> None:
        self.timer.cancel()
        sockets, self.sockets = self.sockets, []
        for each in sockets:
            with contextlib.suppress(OSError):
                each.shutdown(socket.SHUT_RDWR)
            each.close()


current: contextvars.ContextVar[Fetch | None] = contextvars.ContextVar("fetch", default=None)


@contextlib.contextmanager
def fetching(seconds: float, size: int) -> Iterator[None]:
    with contextlib.closing(Fetch(seconds)) as fetch, fetch.step(size):
        yield


def is_internal(host: str, port: int) -> bool:
    with open(ADDRESSES) as file:
        lists = json.load(file)
    address = ipaddress.ip_address(host.partition("%")[0])
    address = getattr(address, "ipv4_mapped", None) or address

    def listed(entries: list[str]) -> bool:
        return any(address in network for entry in entries for network in networks_of(entry))

    if listed([vip for vip, api in lists["apis"] if api == port]):
        return False
    if address.is_loopback or address.is_link_local or address.is_unspecified or listed(lists["machines"]):
        return True
    return (listed(lists["deny"]) and not listed(lists["allow"])) or is_own(str(address))


def networks_of(entry: str) -> Iterable[ipaddress.IPv4Network | ipaddress.IPv6Network]:
    """An address, a CIDR, or FIRST-LAST."""
    if "-" in entry:
        return ipaddress.summarize_address_range(*map(ipaddress.ip_address, entry.split("-")))
    return [ipaddress.ip_network(entry, strict=False)]


def is_own(address: str) -> bool:
    """Also on interfaces that the spec does not name. Connecting a UDP socket only looks up the route."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    with contextlib.closing(_socket.socket(family, socket.SOCK_DGRAM)) as probe:
        probe.connect((address, 1))
        return bool(probe.getsockname()[0] == address)


class Metered(io.RawIOBase):
    """Counts below the HTTP libraries, which read the body of a redirect into memory whatever its size."""

    def __init__(self, stream: Any, fetch: Fetch) -> None:
        self.stream, self.fetch = stream, fetch

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        count: int = self.stream.readinto1(memoryview(buffer)[:2**16])
        self.fetch.allowance -= count
        if self.fetch.allowance < 0:
            self.fetch.refuse("the answer is too large")
        return count

    def close(self) -> None:
        self.stream.close()
        super().close()


@functools.cache
def install() -> None:
    """At the first fetch, when eventlet has patched the socket module. Other connections pass unchanged."""
    respond: Any = http.client.HTTPResponse.__init__
    send: Any = requests.adapters.HTTPAdapter.send

    def checked(create: Any) -> Any:
        def create_connection(address: tuple[str, int], *args: object, **kwargs: object) -> Any:
            fetch = current.get()
            return create(address, *args, **kwargs) if fetch is None else fetch.connect(create, *address)

        return create_connection

    def metered_response(response: Any, *args: object, **kwargs: object) -> None:
        respond(response, *args, **kwargs)
        if (fetch := current.get()) is not None:
            response.fp = io.BufferedReader(Metered(response.fp, fetch))

    def uncompressed_send(adapter: Any, request: Any, *args: object, **kwargs: object) -> Any:
        if current.get() is None:
            return send(adapter, request, *args, **kwargs)
        # A small compressed answer can expand to any size.
        request.headers["Accept-Encoding"] = "identity"
        response = send(adapter, request, *args, **kwargs)
        response.raw.headers.discard("Content-Encoding")
        return response

    # If eventlet imported http.client, that has a socket module of its own.
    for module in {socket, getattr(http.client, "socket"), urllib3.util.connection}:
        setattr(module, "create_connection", checked(module.create_connection))
    setattr(http.client.HTTPResponse, "__init__", metered_response)
    setattr(requests.adapters.HTTPAdapter, "send", uncompressed_send)
