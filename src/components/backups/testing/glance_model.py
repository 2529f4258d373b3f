"""A model of Glance and of Keystone's login, over HTTP. It proves nothing about the services."""
import hashlib
import json
import threading
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from settings import Json

PAGE = 2
TOKEN = {"token": {"expires_at": "2999-01-01T00:00:00Z", "methods": ["password"], "user": {"id": "scheduler"},
                   "project": {"id": "service"}}}
READ_ONLY = {"status", "size", "checksum", "created_at", "os_hash_algo", "os_hash_value", "direct_url", "stores"}


class GlanceModel(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.images: dict[str, Json] = {}
        self.data: dict[str, bytes] = {}
        self.downloads: list[str] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def add(self, data: bytes | None, **fields: object) -> Json:
        image: Json = {"id": str(uuid.uuid4()), "name": None, "owner": "p1", "visibility": "shared", "tags": [],
                       "os_hidden": False, "protected": False, "status": "queued", "size": None, "created_at": "1",
                       "os_hash_algo": None, "os_hash_value": None, "checksum": None, **fields}
        self.images[image["id"]] = image
        if data is not None:
            self.store(image["id"], data)
        return image

    def store(self, image: str, data: bytes) -> None:
        self.data[image] = data
        self.images[image].update(status="active", size=len(data), os_hash_algo="sha512", direct_url="rbd://",
                                  os_hash_value=hashlib.sha512(data).hexdigest())

    def page(self, query: dict[str, str]) -> Json:
        found = [each for each in self.images.values() if str(each["os_hidden"]) == query.get("os_hidden", "False")
                 and query.get("owner") in (None, each["owner"])
                 and (query.get("visibility") == "all" or each["visibility"] != "community")]
        start = [None, *(each["id"] for each in found)].index(query.get("marker"))
        return {"images": found[start:start + PAGE], **({"next": "/v2/images"} if found[start + PAGE:] else {})}

    def answer(self, method: str, path: str, body: bytes) -> tuple[int, Any]:
        url = urlsplit(path)
        _, image, part = [*url.path[1:].split("/"), "", ""][:3]
        if url.path.endswith("/auth/tokens"):
            return 201, TOKEN
        if not image and method == "GET":
            return 200, self.page(dict(parse_qsl(url.query)))
        if not image:
            return (403, {}) if READ_ONLY & set(json.loads(body)) else (201, self.add(None, **json.loads(body)))
        if image not in self.images:
            return 404, {}
        if (method, part) == ("GET", "file"):
            self.downloads.append(image)
            return 200, self.data[image]
        if method == "PUT":
            self.store(image, body)
        elif method == "POST":
            self.images[image]["status"] = "deactivated"
        return 200, self.images.pop(image) if method == "DELETE" else self.images[image]


class Handler(BaseHTTPRequestHandler):
    server: GlanceModel

    def do_GET(self) -> None:
        body = self.rfile.read(length := int(self.headers.get("Content-Length", 0)))
        if len(body) < length:
            return
        status, answer = self.server.answer(self.command, self.path, body)
        data = answer if isinstance(answer, bytes) else json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("X-Subject-Token", "token")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    do_POST = do_PUT = do_DELETE = do_GET

    def log_message(self, format: str, *args: Any) -> None:
        pass
