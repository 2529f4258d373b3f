"""Which addresses a restored instance gets back, against cloud_model.py."""
import copy
import unittest
from contextlib import suppress
from typing import Any
from unittest.mock import patch

import test_restore
from cloud_model import Killed
from settings import Failure, Json

MAC, IP, VIP, FLOATING = "fa:16:3e:00:00:01", "192.168.1.5", "192.168.1.9", "203.0.113.7"
PLACE = {"floating_ip_address": FLOATING, "floating_network_id": "outside"}


class Campus(test_restore.World):
    """The instance was on an admin's shared network."""

    def __init__(self, **old_port: Any) -> None:
        super().__init__()
        self.model.add("networks", {"id": "n", "name": "lan", "project_id": "admin", "shared": True, "subnets": ["s"]})
        self.model.add("networks", {"id": "outside", "name": "outside", "project_id": "admin", "router:external": True})
        self.saved = copy.deepcopy(test_restore.MANIFEST)
        self.saved["server"]["ports"][0].update({"allowed_address_pairs": [{"ip_address": VIP, "mac_address": MAC}],
                                                 "floating_ips": [{**PLACE, "fixed_ip_address": IP}], **old_port})

    def manifest(self, _: object) -> Json:
        return copy.deepcopy(self.saved)

    def add_port(self, mac: str, address: str, project: str = "p1", **more: str) -> Json:
        return self.model.add("ports", {"network_id": "n", "project_id": project, "mac_address": mac,
                                        "fixed_ips": [{"ip_address": address, "subnet_id": "s"}], **more})

    def restored_port(self) -> Json:
        [made] = self.restore("instance", "web")["restored"]
        [network] = self.model.of("servers")[made["id"]]["networks"]
        return self.model.of("ports")[network["port"]]

    def kept(self) -> set[str]:
        port = self.restored_port()
        assert port["project_id"] == "p1"
        floating = [each["floating_ip_address"] for each in self.model.of("floatingips").values()
                    if (each["port_id"], each["project_id"]) == (port["id"], "p1")]
        found = [each["ip_address"] for each in port["fixed_ips"] + port["allowed_address_pairs"]]
        return {port["mac_address"], *found, *floating} & {MAC, IP, VIP, FLOATING}


class AddressesTest(unittest.TestCase):
    def test_everything_that_is_free_comes_back_once_after_any_kill(self) -> None:
        whole = Campus()
        self.assertEqual(whole.kept(), {MAC, IP, VIP, FLOATING})
        for number in range(len(whole.model.requests)):
            world = Campus()
            world.model.dies_at = number
            with suppress(Killed):
                world.kept()
            world.model.dies_at = float("inf")
            self.assertEqual(world.kept(), {MAC, IP, VIP, FLOATING})
            self.assertEqual([each["description"] for kind in ("ports", "floatingips")
                              for each in world.model.of(kind).values()], ["", ""])

    def test_port_security_stays_off(self) -> None:
        port = Campus(port_security_enabled=False, security_groups=[], allowed_address_pairs=[]).restored_port()
        self.assertEqual((port["port_security_enabled"], port["mac_address"]), (False, MAC))

    def test_another_project_gets_no_privileges_on_a_shared_network(self) -> None:
        with_pair, unfiltered = Campus(), Campus(port_security_enabled=False, allowed_address_pairs=[])
        for world in (with_pair, unfiltered):
            world.saved["project"] = {**world.saved["project"], "id": "deleted"}
        port = with_pair.restored_port()
        self.assertEqual((port["mac_address"], port["allowed_address_pairs"]), (MAC, []))
        self.assertTrue(unfiltered.restored_port()["port_security_enabled"])

    def test_a_name_grants_nothing_on_a_shared_network(self) -> None:
        old = {"network": {"id": "deleted", "name": "lan"}, "floating_ips": []}
        self.assertEqual(Campus(**old).kept(), set())
        self.assertTrue(Campus(**old, port_security_enabled=False).restored_port()["port_security_enabled"])

    def test_a_network_that_is_no_longer_shared_is_not_used(self) -> None:
        world = Campus()
        world.model.of("networks")["n"]["shared"] = False
        world.model.of("networks")["outside"]["router:external"] = False
        self.assertNotEqual(world.restored_port()["network_id"], "n")
        self.assertEqual(world.model.of("floatingips"), {})

    def test_its_leftover_port_is_used_and_survives_a_failure(self) -> None:
        world = Campus()
        left = world.add_port(MAC, IP)
        floating = world.model.add("floatingips", {**PLACE, "project_id": "p1"})
        with patch.object(world, "send", side_effect=Failure("damaged")):
            self.assertRaises(Failure, world.kept)
        self.assertIs(world.restored_port(), left)
        self.assertEqual(list(world.model.of("floatingips").values()), [{**floating, "port_id": left["id"]}])

    def test_a_port_in_use_or_of_another_project_keeps_everything(self) -> None:
        for holder in ({"device_id": "copy"}, {"device_owner": "trunk:subport"}, {"project": "p2"}):
            world = Campus()
            world.add_port(MAC, IP, **holder)
            self.assertEqual(world.kept(), set(), holder)

    def test_the_original_keeps_everything(self) -> None:
        world = Campus()
        world.model.add("servers", {"id": "old", "name": "web"})
        world.add_port(MAC, IP)
        world.model.add("floatingips", {**PLACE, "project_id": "p1"})
        self.assertEqual(world.kept(), set())

    def test_only_what_is_taken_is_lost(self) -> None:
        cases: list[tuple[str, Json, set[str]]] = [
            (IP, {}, {IP}), (VIP, {"project": "p2", "device_id": "theirs"}, {VIP}), (VIP, {"project": "admin"}, set()),
            (VIP, {"project": "p2"}, {VIP})]
        for address, holder, lost in cases:
            world = Campus()
            world.add_port("fa:16:3e:00:00:02", address, **holder)
            self.assertEqual(world.kept(), {MAC, IP, VIP, FLOATING} - lost)
        for user in ({"port_id": "other"}, {"router_id": "forwards"}, {"project_id": "p2"}):
            world = Campus()
            floating = world.model.add("floatingips", {**PLACE, "project_id": "p1", **user})
            before = dict(floating)
            self.assertEqual((world.kept(), floating), ({MAC, IP, VIP}, before))
