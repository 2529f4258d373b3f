"""Gateways with fake links share a northbound database that has one router on each of two provider networks."""
import tempfile
import unittest
from pathlib import Path

from gateway_priority import Failed, Link, Row, Watcher

NETWORKS = ("external", "campus")


class Gateways(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.now = 0.0
        self.reachable = True
        self.writes = 0
        self.schedule("a", "b", "c")
        self.watchers: dict[str, Watcher] = {}
        for host in "abc":
            for network in NETWORKS:
                self.plug(host, True, network)
            self.start(host)
        self.run_for(10)

    def schedule(self, *hosts: str) -> None:
        self.rows = {(net, host): len(hosts) - place for net in NETWORKS for place, host in enumerate(hosts)}

    def start(self, host: str) -> None:
        links = {network: Link([self.root / host / network], 2, 5) for network in NETWORKS}
        self.watchers[host] = Watcher(host, links, self.transact)

    def plug(self, host: str, carrier: bool, network: str = "external") -> None:
        (self.root / host / network).mkdir(parents=True, exist_ok=True)
        (self.root / host / network / "carrier").write_text(f"{int(carrier)}\n")

    def run_for(self, seconds: int) -> None:
        for _ in range(2 * seconds):
            self.now += 0.5
            for watcher in self.watchers.values():
                watcher.step(self.now)

    def priorities(self, network: str = "external") -> list[int]:
        return [priority for (each, _), priority in sorted(self.rows.items()) if each == network]

    def transact(self, operations: list[Row]) -> list[Row]:
        if not self.reachable:
            raise Failed("connection refused")
        for operation in (each for each in operations if each["op"] == "update"):
            network, host = operation["where"][0][2][1].split()
            self.rows[network, host] = operation["row"]["priority"]
            self.writes += 1
        tables: dict[str, list[Row]] = {
            "Logical_Switch_Port": [{"_uuid": ["uuid", net], "options": ["map", [["network_name", net]]]}
                                    for net in NETWORKS],
            "Logical_Switch": [{"name": f"neutron-{net}", "ports": ["uuid", net]} for net in NETWORKS],
            "Logical_Router_Port": [
                {"external_ids": ["map", [["neutron:network_name", f"neutron-{net}"]]],
                 "gateway_chassis": ["set", [["uuid", " ".join(key)] for key in self.rows if key[0] == net]]}
                for net in NETWORKS],
            "Gateway_Chassis": [{"_uuid": ["uuid", " ".join(key)], "chassis_name": key[1], "priority": priority}
                                for key, priority in self.rows.items()],
        }
        return [{"rows": tables[each["table"]]} for each in operations]

    def test_a_dead_link_moves_the_routers_of_its_network_once(self) -> None:
        self.plug("a", False)
        self.run_for(3)
        self.assertEqual((self.priorities(), self.priorities("campus")), ([0, 2, 1], [3, 2, 1]))
        self.plug("a", True)
        self.run_for(4)
        self.assertEqual(self.priorities(), [0, 2, 1])
        self.run_for(2)
        self.assertEqual(self.priorities(), [1, 3, 2])

    def test_a_short_flap_and_a_single_gateway_change_nothing(self) -> None:
        self.plug("a", False)
        self.run_for(1)
        self.plug("a", True)
        self.run_for(10)
        self.schedule("a")
        self.plug("a", False)
        self.run_for(10)
        self.assertEqual(self.writes, 0)

    def test_with_every_link_down_nothing_keeps_moving_and_the_first_link_back_wins(self) -> None:
        for host in "abc":
            self.plug(host, False)
        self.run_for(60)
        self.assertEqual(self.writes, 3)
        self.plug("b", True)
        self.run_for(6)
        self.assertEqual(self.priorities(), [0, 1, 0])

    def test_a_restarted_watcher_finishes(self) -> None:
        (self.root / "a/external/carrier").unlink()
        self.run_for(3)
        self.assertEqual(self.priorities(), [0, 2, 1])
        self.plug("a", True)
        self.start("a")
        self.run_for(6)
        self.assertEqual(self.priorities(), [1, 3, 2])

    def test_it_retries_and_moves_routers_that_neutron_schedules_later(self) -> None:
        self.reachable = False
        self.plug("a", False)
        self.run_for(10)
        self.reachable = True
        self.run_for(1)
        self.assertEqual(self.priorities(), [0, 2, 1])
        self.schedule("a", "c", "b")
        self.run_for(5)
        self.assertEqual(self.priorities(), [0, 1, 2])

    def test_a_host_that_lost_its_only_nic_leaves_the_failover_to_bfd(self) -> None:
        self.reachable = False
        self.plug("a", False)
        self.run_for(10)
        self.reachable = True
        self.plug("a", True)
        self.run_for(20)
        self.assertEqual(self.writes, 0)
