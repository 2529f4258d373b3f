"""Serves the real check.py on loopback for each member directory given, with a fake MariaDB. Prints the port."""
import os
import runpy
import sys
import threading
from http.server import ThreadingHTTPServer
from pathlib import Path
from types import ModuleType


def serve(host: Path, address: str, port: int) -> int:
    def read_state() -> dict[str, str]:
        status = (host / "status").read_text().strip()
        if status in ("down", "frozen"):
            raise ConnectionError
        uuid = (host.parent / "uuid").read_text()
        return {"WSREP_CLUSTER_STATUS": status, "WSREP_READY": "ON", "WSREP_CLUSTER_STATE_UUID": uuid}

    class Server(ThreadingHTTPServer):
        def verify_request(self, request: object, client_address: object) -> bool:
            cut_at_mark = (host / "cut-at-mark").exists() and any(host.parent.glob("*/galera-new-cluster"))
            return not (cut_at_mark or (host / "cut").exists())

    os.environ["HASTACK_GALERA_CONF"] = str(host / "conf")
    handler = runpy.run_path(str(Path(__file__).parent.parent / "check.py"))["Handler"]
    handler.do_GET.__globals__["read_state"] = read_state
    server = Server((address, port), handler, bind_and_activate=False)
    server.socket.bind((address, port))
    server.server_activate()
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return int(server.socket.getsockname()[1])


sys.modules["pymysql"] = ModuleType("pymysql")
shared_port = 0
for index, directory in enumerate(sys.argv[1:]):
    shared_port = serve(Path(directory), f"127.0.0.{index + 1}", shared_port)
print(shared_port, flush=True)
sys.stdin.read()
