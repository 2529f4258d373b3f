"""Runs the real api.py in a fake Neutron whose hash ring drops every event. Prints the ports that were replayed."""
import os
import queue
import runpy
import sys
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

PORTS = {
    name: {"id": name, "status": "DOWN", "device_owner": "compute:nova"}
    for name in ("handled", "down-again", "disabled", "deleted", "router", "lost", "reconnected")
}
PORTS["handled"]["status"] = "ACTIVE"
PORTS["router"]["device_owner"] = "network:router_gateway"
ROWS = {name: SimpleNamespace(name=name, up=name != "down-again", enabled=name != "disabled") for name in PORTS}
del ROWS["deleted"]
outages = [ConnectionError("the database is failing over")]
watched: queue.Queue[Any] = queue.Queue()
replayed: queue.Queue[str] = queue.Queue()


class Event:
    def __init__(self, driver: object) -> None:
        self.driver = driver


def get_ports(_context: object, filters: dict[str, list[str]]) -> list[dict[str, str]]:
    if outages:
        raise outages.pop()
    return [port for port in PORTS.values() if all(port[key] in values for key, values in filters.items())]


neutron, driver = Mock(), Mock(set_port_status_up=replayed.put)
driver.nb_ovn.lookup = lambda _table, name, default: ROWS.get(name, default)
driver.nb_ovn.idl.notify_handler.watch_event = watched.put
neutron.utils = Mock(is_lsp_up=lambda row: row.up, is_lsp_enabled=lambda row: row.enabled)
neutron.ovsdb_monitor = Mock(LogicalSwitchPortCreateEvent=Event, LogicalSwitchPortUpdateUpEvent=Event)
neutron.directory.get_plugin().get_ports = get_ports
neutron.directory.get_plugin().mechanism_manager.mech_drivers = {"ovn": Mock(obj=driver)}
for module in (".cmd.server", ".common.ovn", ".plugins.ml2.drivers.ovn.mech_driver.ovsdb", "_lib", "_lib.plugins"):
    sys.modules["neutron" + module] = neutron

os.environ["HASTACK_PORT_REPLAY_SECONDS"] = "0.02"
program = runpy.run_path(str(Path(__file__).parent.parent / "api.py"))
assert program["application"] is neutron.main_api_uwsgi()
created, updated = watched.get(timeout=20), watched.get(timeout=20)
assert created.GLOBAL and updated.GLOBAL
for name in PORTS:
    (created if name == "reconnected" else updated).run("", SimpleNamespace(name=name, up=True), None)
first = [replayed.get(timeout=20), replayed.get(timeout=20)]
time.sleep(0.3)
print(*sorted([*first, *replayed.queue]))
