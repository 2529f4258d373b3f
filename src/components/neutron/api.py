"""Neutron's WSGI application, plus a replay of lost OVN "port up" events. Written by hastack; do not edit.

Every API worker receives each OVN event, but only the one that the hash ring selects handles it. A dead worker stays in
the ring for up to three minutes, and Nova waits in vain for its ports. Here each worker remembers the ports that came
up, and calls Neutron's own handler for those that are still DOWN a little later. No host has to be declared dead, and
a slow owner causes only a duplicate event, as every reconnection to OVN does.
"""
import logging
import os
import queue
import random
import threading
import time
from typing import Any

from neutron.cmd.server import main_api_uwsgi

application = main_api_uwsgi()

LOG = logging.getLogger("neutron.hastack")
BATCH = 200


class PortReplay:
    def __init__(self, grace: float) -> None:
        # Imported here so that a change in Neutron's internals cannot keep the API from starting.
        from neutron.common.ovn import utils
        from neutron.plugins.ml2.drivers.ovn.mech_driver.ovsdb import ovsdb_monitor
        from neutron_lib import context
        from neutron_lib.plugins import directory

        self.grace = grace
        self.utils = utils
        self.context = context
        self.plugin = directory.get_plugin()
        self.driver = self.plugin.mechanism_manager.mech_drivers["ovn"].obj
        self.seen: queue.SimpleQueue[tuple[str, float]] = queue.SimpleQueue()
        self.due: dict[str, float] = {}
        # After a reconnection, ports that came up meanwhile can arrive as new rows.
        self.watch(ovsdb_monitor.LogicalSwitchPortCreateEvent)
        self.watch(ovsdb_monitor.LogicalSwitchPortUpdateUpEvent)

    def watch(self, event_class: Any) -> None:
        def remember(_self: Any, _event: str, row: Any, _old: Any) -> None:
            if self.utils.is_lsp_up(row):
                # Workers wait for different times, so that usually only one replays.
                self.seen.put((row.name, time.monotonic() + self.grace * random.uniform(1, 2)))

        # GLOBAL events bypass the hash ring.
        observer = type("Observed" + event_class.__name__, (event_class,), {"GLOBAL": True, "run": remember})
        self.driver.nb_ovn.idl.notify_handler.watch_event(observer(self.driver))

    def run(self) -> None:
        while True:
            while not self.due or not self.seen.empty():
                port, deadline = self.seen.get()
                self.due[port] = deadline
            time.sleep(self.grace / 10)
            ports = [port for port, deadline in self.due.items() if deadline <= time.monotonic()][:BATCH]
            if not ports:
                continue
            try:
                self.replay(ports)
            except Exception:
                LOG.exception("Replay of port events failed and will be retried")
                # Spread out, so that a port that always fails does not hold up its batch.
                self.due.update({port: time.monotonic() + self.grace * random.uniform(1, 4) for port in ports})
            else:
                for port in ports:
                    del self.due[port]

    def replay(self, ports: list[str]) -> None:
        filters = {"id": ports, "status": ["DOWN"]}
        for port in self.plugin.get_ports(self.context.get_admin_context(), filters=filters):
            if port["device_owner"].startswith("compute:") and self.is_up(port["id"]):
                LOG.warning("Port %s is up in OVN but still DOWN in Neutron: replaying the event", port["id"])
                self.driver.set_port_status_up(port["id"])

    def is_up(self, port: str) -> bool:
        row = self.driver.nb_ovn.lookup("Logical_Switch_Port", port, default=None)
        return bool(row is not None and self.utils.is_lsp_up(row) and self.utils.is_lsp_enabled(row))


def replay_lost_events() -> None:
    try:
        replay = PortReplay(float(os.environ["HASTACK_PORT_REPLAY_SECONDS"]))
        LOG.info("Watching for lost OVN port events")
        replay.run()
    except Exception:
        LOG.exception("Lost OVN port events will not be replayed")


threading.Thread(target=replay_lost_events, name="port-replay", daemon=True).start()
