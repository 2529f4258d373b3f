"""Controllers that run instances and have watchdogs instead of BMCs, against the same models as scenarios.py."""
import unittest
from unittest import mock

import scenarios
from deployment import RELEASED, Deployment
from nova_model import Instance
from simulate import SABOTAGE
from world import Machine, Violation, World


class SelfFencing(scenarios.Scenario):
    def setUp(self) -> None:
        self.world = World(1, [Machine(name, has_bmc=False, fences_itself=True) for name in "abc"])
        self.cloud = Deployment(self.world, [Instance("vm", "a")], True)
        self.nova, self.pacemaker, self.a = self.cloud.nova, self.cloud.pacemaker, self.world.machines["a"]
        self.node = self.pacemaker.nodes["a"]
        self.world.wait(30)

    def test_cut_off_host_is_evacuated_and_returns_by_itself(self) -> None:
        self.a.has_link = False
        self.until(self.is_evacuated, 120)
        self.until(lambda: self.nova.services["a"].reason == RELEASED)
        self.world.wait(600)
        self.assertEqual((self.logged("a is off"), self.logged("power-on"), self.logged("retrying")), (1, 0, 0))
        self.a.has_link = True
        self.until(lambda: not self.nova.services["a"].is_disabled, 300)
        self.assertTrue(self.is_evacuated())

    def test_host_without_power_is_evacuated(self) -> None:
        self.destroy("a")
        self.until(self.is_evacuated, 120)

    # The real watcher wakes the agent at the first missed ping; the model's runs only between cycles.
    @mock.patch("agent.IDLE", 2)
    def test_link_that_flaps_during_the_fencing(self) -> None:
        self.pacemaker.leader, self.a.has_link = "b", False
        self.until(lambda: self.node.awaited)
        self.rejoin()
        self.until(lambda: self.world.now - self.node.awaited > 48)
        self.a.has_link, self.node.fed = False, self.world.now
        self.until(lambda: self.node.history)
        self.assertEqual(self.world.running_on("vm"), "a")
        self.until(self.is_evacuated)

    def test_trusting_the_fencing_alone_runs_it_twice(self) -> None:
        with mock.patch(*SABOTAGE["trust-fencing"]), self.assertRaisesRegex(Violation, "two copies"):
            self.test_link_that_flaps_during_the_fencing()

    def test_return_between_two_looks_restarts_the_wait(self) -> None:
        self.pacemaker.leader, self.a.has_link = "b", False
        self.until(lambda: self.node.awaited)
        self.world.wait(40)
        self.node.joins += 1
        self.world.wait(48)
        self.assertEqual((bool(self.node.history), self.nova.migrations), (True, []))
        self.until(self.is_evacuated)

    def test_host_that_still_answers_is_not_evacuated(self) -> None:
        """It hangs, and its watchdog is broken."""
        with mock.patch.object(self.pacemaker, "tick"):
            self.pacemaker.leader = "b"
            self.pacemaker.record_fencing("a", "")
            self.world.wait(600)
        self.assertEqual((self.nova.migrations, self.left()), ([], {"vm": "its host is not confirmed to be off"}))

    def test_host_that_reaches_nova_and_not_the_cluster_starts_no_guest(self) -> None:
        with mock.patch.object(self.pacemaker, "tick"):
            self.node.is_online = False
            self.world.power_off(self.a)
            self.world.power_on(self.a)
            self.world.wait(300)
            self.assertEqual((self.a.answers, self.a.guests), (True, set()))
        self.until(lambda: self.world.running_on("vm") == "a")

    def test_outage_of_the_switch_restarts_the_instances_where_they_were(self) -> None:
        for has_link in (False, True):
            for machine in self.world.machines.values():
                machine.has_link = has_link
            self.world.wait(300)
        self.assertEqual([name for name in "abc" if self.logged(f"{name} is off")], ["a", "b", "c"])
        self.assertEqual((self.world.running_on("vm"), self.nova.migrations), ("a", []))

    def rejoin(self) -> None:
        self.a.has_link = self.node.is_online = True
        self.node.failed, self.node.joins = 0, self.node.joins + 1


if __name__ == "__main__":
    unittest.main()
