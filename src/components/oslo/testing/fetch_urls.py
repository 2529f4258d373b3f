"""Fetches from its own server on loopback through urls.py, and prints each outcome. Argument: green or native."""
import sys
from typing import Any

if sys.argv[1] == "green":
    __import__("eventlet").monkey_patch()


def answer(handler: Any) -> None:
    import gzip
    import time

    send = handler.wfile.write
    handler.server.seen.append(handler.path)
    if handler.path == "/small":
        send(b"HTTP/1.0 200 OK\r\n\r\nsmall")
    elif handler.path == "/gzip":
        send(b"HTTP/1.0 200 OK\r\nContent-Encoding: gzip\r\n\r\n" + gzip.compress(bytes(2**24)))
    elif handler.path.startswith("/to/"):
        send(f"HTTP/1.0 302 Found\r\nLocation: http://127.0.0.1:{handler.path[4:]}/small\r\n\r\n".encode())
    elif handler.path == "/slow":
        send(b"HTTP/1.0 200 OK\r\n\r\n")
        for _ in range(600):
            send(b"x")
            time.sleep(0.1)
    else:
        status = b"302 Found\r\nLocation: /small" if handler.path == "/moved" else b"200 OK"
        send(b"HTTP/1.0 " + status + b"\r\n\r\n" + bytes(2**23))


def serve() -> Any:
    import http.server
    import threading

    handler = type("Handler", (http.server.BaseHTTPRequestHandler,), {"do_GET": answer})
    server: Any = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
    server.seen, server.handle_error = [], lambda *_: None
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def main() -> None:
    import importlib
    import json
    import tempfile
    import time
    import urllib.request

    import requests

    urls: Any = importlib.import_module("tenant_limits.urls")
    glance = importlib.import_module("tenant_limits.glance")
    api, closed = serve(), serve()
    port, other = api.server_port, closed.server_port

    def get(url: str) -> int:
        with urls.fetching(5 if url.endswith("/slow") else 60, 1000):
            return len(requests.get(url).content)

    def download(url: str) -> int:
        return sum(map(len, glance.Download(urllib.request.urlopen, url)))

    def outcome(fetch: Any, url: str) -> object:
        try:
            return fetch(url)
        except urls.Refused as error:
            return str(error)

    with tempfile.NamedTemporaryFile("w") as file:
        lists = {"machines": ["10.0.0.11"], "deny": ["10.0.0.0/24"]}
        json.dump({**lists, "apis": [["127.0.0.1", port]], "allow": ["10.0.0.8/29", "10.0.0.100-10.0.0.199"]}, file)
        file.flush()
        urls.ADDRESSES = file.name
        paths = {"small": "small", "large": "large", "moved": "moved", "gzip": "gzip", "redirect": f"to/{other}"}
        cases = {name: f"http://127.0.0.1:{port}/{path}" for name, path in paths.items()}
        cases["name"] = f"http://localhost:{other}/small"
        result: dict[str, object] = {
            fetch.__name__: {name: outcome(fetch, url) for name, url in cases.items()} for fetch in (get, download)
        }
        began = time.monotonic()
        result["slow"] = [outcome(get, f"http://127.0.0.1:{port}/slow"), time.monotonic() - began < 40]
        result["reached"] = list(closed.seen)
        result["own request"] = requests.get(cases["name"]).text
        # Only the lists are asked: nothing connects to these.
        urls.is_own = lambda _: False
        addresses = "10.0.0.9 10.0.0.11 10.0.0.50 ::ffff:10.0.0.50 10.0.0.150 192.0.2.1 0.0.0.0 fe80::1%lo".split()
        result["internal"] = [each for each in addresses if urls.is_internal(each, 80)]
    print(json.dumps(result))


main()
