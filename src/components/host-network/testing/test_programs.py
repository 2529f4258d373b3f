"""The decisions of the host program. test/real/bonds.test.ts runs it against the kernel and systemd-networkd."""
import contextlib
import os
import shutil
import tempfile
import unittest
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any
from unittest import mock

import arp
import files
import ifupdown
import links
import main
import networkd
import obstacles
import peers
import rollback
import routes
from links import Failed, Link, Links

ADDRESS = "10.1.0.11/24"
DEFAULT = {"dst": "0.0.0.0/0", "gateway": "10.1.0.1", "dev": "eno1", "metric": 1002}


def of(*items: Link) -> Links:
    return {link.name: link for link in items}


def bonded(vlan: int = 20, mode: str = "active-backup") -> Links:
    return of(
        Link("eno1", "nic", 1500, master="bond0", mac="02:00:00:00:00:01"),
        Link("eno2", "nic", 1500, master="bond0", mac="02:00:00:00:00:02"),
        Link("bond0", "bond", 1500, [ADDRESS], options={"mode": mode, "miimon": "100"}, mac="02:00:00:00:00:01"),
        Link(f"bond0.{vlan}", "vlan", 1400, ["10.2.0.11/24"], lower="bond0", options={"id": str(vlan)}))


INSTALLED = of(Link("eno1", "nic", 1500, [ADDRESS], mac="02:00:00:00:00:01"), Link("eno2", "nic", 1500, up=False))


def lines(commands: list[links.Command]) -> list[str]:
    return [" ".join(command) for command in commands]


class OnHost(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(networkd, "DIRECTORY", self.root))
        self.enterContext(mock.patch.object(networkd, "SETTINGS", str(self.root / "networkd.conf")))

    def test_a_bond_as_ip_prints_it(self) -> None:
        common: dict[str, Any] = {"mtu": 1500, "flags": ["UP"], "address": "02:00:00:00:00:01"}
        bond = links.parse(common | {
            "ifname": "bond0", "master": "ovs-system",
            "linkinfo": {"info_kind": "bond", "info_data": {"mode": "active-backup", "miimon": 100, "updelay": 0}},
            "addr_info": [{"family": "inet", "local": "10.1.0.11", "prefixlen": 24, "scope": "global"},
                          {"family": "inet", "local": "10.1.0.10", "prefixlen": 32, "scope": "global"},
                          {"family": "inet6", "local": "fd00::1", "prefixlen": 64, "scope": "global", "dynamic": True}],
        }, ["10.1.0.10"])
        self.assertEqual(bond, bonded()["bond0"])
        member = {"ifname": "eno2", "master": "bond0",
                  "linkinfo": {"info_slave_data": {"perm_hwaddr": "02:00:00:00:00:02"}}}
        self.assertEqual(links.parse(common | member, []), bonded()["eno2"])

    def test_another_mode_needs_a_new_bond(self) -> None:
        self.assertEqual(lines(links.removals(bonded(), bonded(), set(bonded()))), [])
        self.assertEqual(lines(links.removals(bonded(), bonded(mode="802.3ad"), set(bonded()))),
                         ["link delete dev bond0"])

    def test_the_way_back_from_a_wrong_vlan(self) -> None:
        self.assertEqual(lines(links.removals(bonded(21), bonded(), {*bonded(), "bond0.21"})),
                         ["link delete dev bond0.21"])
        self.assertEqual(lines(links.additions(bonded(21), bonded())), [
            "link add link bond0 name bond0.20 type vlan id 20", "link set dev bond0.20 mtu 1400",
            "link set dev bond0.20 up", "address replace 10.2.0.11/24 dev bond0.20"])

    def test_the_way_back_to_a_bond(self) -> None:
        before = bonded()
        before["bond0"].options["lacp_rate"] = "slow"
        commands = lines(links.additions(of(Link("eno1", "nic", 1500), Link("eno2", "nic", 1500)), before))
        self.assertEqual(commands[0],
                         "link add address 02:00:00:00:00:01 name bond0 type bond mode active-backup miimon 100")
        self.assertEqual([each for each in commands if "eno2" in each],
                         ["link set dev eno2 down", "link set dev eno2 master bond0", "link set dev eno2 up"])

    def test_a_bridge_never_has_two_uplinks(self) -> None:
        def bridged(nic: str) -> Links:
            return of(Link(nic, "nic", 1500, master="hostbr0"), Link("hostbr0", "bridge", 1500, [ADDRESS]))
        self.assertEqual(lines(links.removals(bridged("eno1"), bridged("eno2"), {"eno1", "eno2", "hostbr0"})),
                         ["link delete dev hostbr0", "link set dev eno1 down"])

    def test_files_of_a_bond(self) -> None:
        files.write(networkd.texts(bonded(), INSTALLED))
        self.assertEqual(networkd.managed(), set(bonded()))
        self.assertIn("MACAddress=02:00:00:00:00:01\n\n[Bond]\nMode=active-backup\nMIIMonitorSec=100ms\n",
                      (self.root / "05-hastack-bond0.netdev").read_text())
        self.assertIn(f"Address={ADDRESS}\nVLAN=bond0.20\nKeepMaster=yes\n",
                      (self.root / "05-hastack-bond0.network").read_text())
        self.assertIn("Bond=bond0\n", (self.root / "05-hastack-eno2.network").read_text())
        self.assertEqual(files.differing(networkd.texts(bonded(), bonded())), [])

    def test_a_released_nic_does_not_get_its_former_file(self) -> None:
        files.write(networkd.texts(bonded(), INSTALLED))
        alone = of(INSTALLED["eno1"])
        files.write(networkd.texts(alone, bonded()))
        self.assertEqual(sorted(path.name for path in self.root.glob("0*")),
                         ["05-hastack-eno1.network", "06-hastack-released-eno2.network"])
        self.assertEqual(files.differing(networkd.texts(alone, INSTALLED)), [])

    def test_a_lost_member_is_no_change_but_a_misspelt_one_is_refused(self) -> None:
        live = {name: link for name, link in bonded().items() if name != "eno2"}
        with self.assertRaisesRegex(Failed, "there is no NIC eno2"):
            obstacles.check_links(live, main.without_lost_members(bonded(), live))
        files.write(networkd.texts(bonded(), bonded()))
        self.assertEqual(links.differences(live, main.without_lost_members(bonded(), live)), {})

    def test_a_vip_that_left_the_spec_is_no_change(self) -> None:
        live = bonded()
        live["bond0"].addresses += ["10.1.0.10/32", "fd00::10/128", "192.0.2.5/24"]
        self.assertEqual(main.former_vips(live), [])
        files.write(networkd.texts(bonded(), bonded()))
        self.assertEqual(main.former_vips(live), ["10.1.0.10", "fd00::10"])

    def test_what_the_spec_does_not_know_is_refused(self) -> None:
        obstacles.check_links(INSTALLED, bonded())
        obstacles.check_links(INSTALLED | of(Link("eno1.20", "vlan", 1500, ["10.2.0.11/24"], lower="eno1")), bonded())
        for link, message in [
            (Link("eno2", "nic", 1500, ["192.0.2.5/24"]), "eno2 would lose the address 192.0.2.5/24"),
            (Link("eno1.7", "vlan", 1500, lower="eno1"), "eno1.7 depends on eno1"),
            (Link("eno2", "nic", 1500, master="br0"), "eno2 is part of br0"),
            (Link("eno3", "nic", 1500, ["10.2.0.11/24"]), "10.2.0.11/24 is on eno3"),
            (Link("eno2", "bridge", 1500), "eno2 is a bridge, not a NIC"),
        ]:
            with self.assertRaisesRegex(Failed, message):
                obstacles.check_links(INSTALLED | of(link), bonded())

    def test_a_second_port_in_the_external_bridge_is_refused(self) -> None:
        self.enterContext(mock.patch.object(obstacles, "succeeds", return_value=True))
        self.enterContext(mock.patch.object(obstacles, "run", return_value="eno2\npatch-provnet\n"))
        obstacles.check_switch(INSTALLED, {"br-ex": "eno2"})
        with self.assertRaisesRegex(Failed, "ovs-vsctl del-port br-ex eno2"):
            obstacles.check_switch(INSTALLED, {"br-ex": "hostbr0-ovs"})

    def test_routes_follow_their_gateway_and_outlive_a_dead_link(self) -> None:
        files.write(routes.texts([DEFAULT, DEFAULT, {"dst": "10.1.0.0/24", "dev": "eno1"}], bonded()))
        moved = routes.texts([], of(Link("hostbr0", "bridge", 1500, [ADDRESS])))
        self.assertEqual({Path(path).parent.name: text for path, text in moved.items()}, {
            "05-hastack-bond0.network.d": None,
            "05-hastack-hostbr0.network.d":
                f"{routes.HEADER}\n[Route]\nDestination=0.0.0.0/0\nGateway=10.1.0.1\nMetric=1002\n"})
        lost: list[routes.Route] = [
            DEFAULT | {"gateway": "192.0.2.1"}, DEFAULT | {"table": "7"}, {"dst": "192.0.2.0/24"}]
        for route in lost:
            with self.assertRaisesRegex(Failed, "would be lost"):
                routes.texts([route], bonded())

    def test_link_routes_of_networkd_to_the_dhcp_gateway_are_no_obstacle(self) -> None:
        to_gateway: routes.Route = {"dst": "10.1.0.1", "dev": "eno1", "protocol": "dhcp", "scope": "link"}
        self.assertEqual(routes.texts([DEFAULT, to_gateway], bonded()), routes.texts([DEFAULT], bonded()))
        for destination in ["10.1.1.1", "10.1.0.0/16", "2001:db8::1"]:
            with self.subTest(destination), self.assertRaisesRegex(Failed, "would be lost"):
                routes.texts([to_gateway | {"dst": destination}], bonded())

    def test_only_our_stanzas_become_comments(self) -> None:
        text = ("auto lo eno1 eno10\niface eno1 inet static\n  # a note \\\n  up a \\\n    iface\n\n"
                "iface eno10 inet dhcp\n  mtu 9000\nallow-hotplug eno1:0\niface eno1:0 inet dhcp")
        retired = ifupdown.without(text, {"eno1"})
        self.assertEqual([line for line in retired.splitlines() if not line.startswith(ifupdown.MARK)],
                         ["auto lo eno10", "  # a note \\", "", "iface eno10 inet dhcp", "  mtu 9000"])
        self.assertEqual(ifupdown.without(retired, {"eno1"}), retired)
        self.assertEqual(ifupdown.without(text, {"eno2"}), text)

    def test_a_keyword_without_an_argument_does_not_end_a_stanza(self) -> None:
        retired = ifupdown.without("iface eno2 inet dhcp\niface eno1 inet static\n auto\n mtu 9000\n", {"eno1"})
        self.assertEqual([line for line in retired.splitlines() if not line.startswith(ifupdown.MARK)],
                         ["iface eno2 inet dhcp"])

    def carried(self, text: str, wanted: Links) -> files.Texts:
        with mock.patch.multiple(ifupdown, texts=lambda: {"interfaces": text}, raised=lambda _: ["eno1=home"]):
            return ifupdown.carried({*wanted, "eno1.20"}, wanted, INSTALLED)

    def test_options_that_the_spec_replaces_and_other_stanzas_are_no_obstacle(self) -> None:
        self.assertEqual(self.carried(
            "allow-hotplug eno1\niface eno1 inet static\n address 10.1.0.11/24\n gateway 10.1.0.1\n # up a\n"
            " dns-nameservers 10.1.0.1\n dns-search a\niface eno1 inet6 auto\n"
            "iface bond0 inet manual\n bond_mode 1\n hwaddress 02:00:00:00:00:01\n"
            "iface eno3 inet dhcp\n up a\niface eno4 inherits eno3\n", bonded()), {})

    def test_an_option_that_would_be_lost_is_refused(self) -> None:
        for text, message in [
            ("iface eno1 inet manual\n mtu \\\n 1500\n\n post-up ethtool", "interfaces:5: the option post-up of eno1"),
            ("iface home inet dhcp\n wpa-ssid a", "interfaces:2: the option wpa-ssid of eno1"),
            ("mapping eno1\n script a", "interfaces:2: the option script of eno1"),
            ("iface eno1 inet dhcp\niface eno3 inet dhcp inherits eno1", "interfaces:2: eno3 inherits from eno1"),
            ("iface base inet dhcp\n up a\niface eno1 inherits base", "interfaces:3: eno1 inherits from base"),
            ("iface eno1 inet dhcp\n hwaddress random", "interfaces:2: hwaddress random of eno1 would be lost"),
            ("iface eno2 inet manual\n hwaddress 02:00:00:00:00:02", "bond0 will use 02:00:00:00:00:01"),
            ("iface bond0 inet manual\n hwaddress 02:00:00:00:00:07", "bond0 will use 02:00:00:00:00:01"),
            ("iface eno1.20 inet manual\n hwaddress 02:00:00:00:00:07", "eno1.20 is replaced"),
        ]:
            with self.subTest(text), self.assertRaisesRegex(Failed, message):
                self.carried(text, bonded())

    def test_included_files_are_found(self) -> None:
        texts: files.Texts = {f"{self.root}/interfaces": "source a/*.cfg\nsource-directory b\n",
                              f"{self.root}/a/x.cfg": f"source {self.root}/interfaces\n", f"{self.root}/b/y": ""}
        files.write(texts)
        self.assertEqual(ifupdown.texts(f"{self.root}/interfaces"), texts)

    def test_netplan_does_not_count_as_enabled_and_the_rollback_leaves_its_link(self) -> None:
        unit = self.root / "usr/lib/systemd/system" / networkd.SERVICE
        systemctl = self.root / "systemctl"
        files.write({str(unit): "[Install]\nWantedBy=multi-user.target\n",
                     str(systemctl): f'#!/bin/sh\nexec {shutil.which("systemctl")} --root={self.root} "$@"\n'})
        systemctl.chmod(0o755)
        self.enterContext(mock.patch.dict(os.environ, PATH=str(self.root)))
        self.enterContext(mock.patch.object(networkd, "is_active", return_value=False))
        generated = self.root / "run/systemd/generator/multi-user.target.wants" / networkd.SERVICE
        generated.parent.mkdir(parents=True)
        generated.symlink_to(f"/{unit.relative_to(self.root)}")
        before = networkd.is_enabled()
        networkd.enable()
        self.assertEqual(links.run("systemctl", "is-enabled", networkd.SERVICE), "enabled\n")
        networkd.restore(enabled=before, active=True)
        self.assertEqual(links.run("systemctl", "is-enabled", networkd.SERVICE), "enabled-runtime\n")

    def test_who_must_answer(self) -> None:
        first = peers.Network("data", "bond0.20", 9000, ["a", "b"], follows=False)
        later = replace(first, follows=True)
        cases: list[tuple[peers.Network, list[str], set[peers.Probe], str]] = [
            (first, [], set(), "None"),
            (first, ["a", "b"], {("a", peers.SMALL)}, "no answer from b on data"),
            (first, ["g"], set(), "no answer from the gateway g"),
            (later, [], set(), "no answer from a, b on data"),
            (later, [], {("a", peers.SMALL)}, "packets of 9000 bytes"),
            (later, ["a"], {("a", peers.SMALL), ("a", 9000)}, "None"),
        ]
        for network, before, answers, message in cases:
            with mock.patch.object(peers, "answering", return_value=answers):
                self.assertIn(message, str(peers.fault([network], before)))


class Killed(BaseException):
    pass


class CutShort(unittest.TestCase):
    """Real files and a kernel that needs no change; ifupdown holds eno1 with a DHCP client."""

    def setUp(self) -> None:
        root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.resolvers, self.arp = root / "resolv.conf", root / "arp_ignore"
        self.resolvers.write_text("nameserver 10.1.0.1\n")
        self.arp.write_text("0")
        self.raised, self.enabled, self.kills = ["eno1=eno1"], False, 1
        self.settings = {"links": [asdict(INSTALLED["eno1"])], "networks": [], "vips": [], "switchPorts": {}, "dns": 0}
        self.enterContext(contextlib.chdir(root))
        self.enterContext(mock.patch.multiple(arp, LIVE=self.arp, FILE=f"{root}/sysctl.conf"))
        self.enterContext(mock.patch.multiple(
            networkd, DIRECTORY=root, SETTINGS=f"{root}/networkd.conf", run=self.command,
            is_enabled=lambda: self.enabled, is_active=lambda: False))
        self.enterContext(mock.patch.multiple(
            ifupdown, RESOLVERS=str(self.resolvers), run=self.command, texts=dict, raised=lambda _: list(self.raised),
            bring_up=self.raised.extend))
        self.enterContext(mock.patch.object(links, "read", return_value=INSTALLED))
        self.enterContext(mock.patch.object(routes, "read", return_value=[]))
        self.enterContext(mock.patch("time.sleep"))
        for module in (links, obstacles, rollback):
            self.enterContext(mock.patch.object(module, "succeeds", return_value=False))
        rollback.keep({"eno1"}, [], [])

    def command(self, *argv: str) -> str:
        if argv[1] in ("enable", "disable"):
            self.enabled = argv[1] == "enable"
        if argv[0] == "ifdown":
            self.raised.clear()
            self.resolvers.write_text("")
            self.kills -= 1
            if self.kills == 0:
                raise Killed
        return ""

    def state(self) -> tuple[str, str, bool, list[str]]:
        return self.resolvers.read_text(), self.arp.read_text(), self.enabled, self.raised

    def test_a_second_run_keeps_the_name_servers(self) -> None:
        self.assertRaises(Killed, main.apply, self.settings)
        self.assertEqual(self.state(), ("", "1", True, []))
        main.apply(self.settings)
        self.assertEqual(self.state(), ("nameserver 10.1.0.1\n", "1", True, []))

    def with_stanza(self, option: str) -> Path:
        path = Path("interfaces").resolve()
        path.write_text(f"iface eno1 inet dhcp\n {option}\n")
        self.enterContext(mock.patch.object(ifupdown, "texts", lambda: {str(path): path.read_text()}))
        rollback.keep({"eno1"}, [], [])
        self.kills = 0
        return path

    def test_a_hwaddress_is_carried_over_and_rolled_back(self) -> None:
        path, drop_in = self.with_stanza("hwaddress ether 02:00:00:00:00:01"), Path("05-hastack-eno1.network.d")
        main.apply(self.settings)
        self.assertIn("[Link]\nMACAddress=02:00:00:00:00:01\n", (drop_in / "mac.conf").read_text())
        self.assertEqual(main.Change(self.settings).additions(), [])
        rollback.restore()
        self.assertEqual((drop_in.exists(), ifupdown.MARK in path.read_text()), (False, False))

    def test_a_refused_option_changes_nothing(self) -> None:
        path, before = self.with_stanza("up true"), (self.state(), sorted(Path().iterdir()))
        with self.assertRaisesRegex(Failed, f"the network was not changed: {path}:2: the option up"):
            main.apply(self.settings)
        self.assertEqual((self.state(), sorted(Path().iterdir())), before)

    def test_a_rollback_that_fails_restores_all_that_it_can(self) -> None:
        self.assertRaises(Killed, main.apply, self.settings)
        rollback.save(rollback.load() | {"scope": ["eno1", "eno2"]})
        stuck = of(Link("eno1", "nic", 1500, ["192.0.2.5/24"]))
        self.enterContext(mock.patch.object(links, "read", return_value=stuck))
        self.enterContext(mock.patch.object(networkd, "restore", side_effect=Failed("systemctl failed")))
        ip = self.enterContext(mock.patch.object(rollback, "succeeds"))
        with self.assertRaisesRegex(Failed, "incomplete: systemctl failed; the NIC eno2 is gone, ip address delete"):
            rollback.restore()
        self.assertEqual(self.state(), ("nameserver 10.1.0.1\n", "0", True, ["eno1=eno1"]))
        ip.assert_any_call("ip", "address", "replace", ADDRESS, "dev", "eno1")

    def test_the_rollback_runs_once(self) -> None:
        self.assertRaises(Killed, main.apply, self.settings)
        rollback.restore()
        rollback.restore()
        self.assertEqual(self.state(), ("nameserver 10.1.0.1\n", "0", False, ["eno1=eno1"]))
        self.assertEqual((networkd.managed(), files.text_of(arp.FILE)), (set(), None))
