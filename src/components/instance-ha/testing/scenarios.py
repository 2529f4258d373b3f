"""Known failures and the agent's rules, one at a time, against the same models as simulate.py."""
import unittest
from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock

from agent import Agent
from api_model import view
from capacity import unplaced
from cloud import Cloud, parse_server, parse_uptime
from deployment import EVACUATING, RELEASED, Deployment, Process
from gate import Gate, run
from nova_model import NO_STATE, SHUTDOWN, Instance
from simulate import SABOTAGE
from system import ECHO_REQUEST
from world import Machine, Violation, World

POSITION = "6a1f102a-13a3-11e7-b710-b2876418a643:42"


class Scenario(unittest.TestCase):
    def start(
        self, *instances: Instance, local: str = "", converged: bool = False, watchdog: bool = False, **options: Any
    ) -> None:
        """Hosts a to d; by default, the instance vm runs on a."""
        self.world = World(1, [Machine(name, "" if name in local else "rbd") for name in "abcd"])
        self.world.machines["a"].has_watchdog = watchdog
        self.cloud = Deployment(self.world, list(instances or [Instance("vm", "a")]), converged, **options)
        self.nova, self.pacemaker, self.a = self.cloud.nova, self.cloud.pacemaker, self.world.machines["a"]
        self.world.wait(30)

    def destroy(self, hosts: str) -> None:
        for name in hosts:
            self.world.machines[name].is_broken = True
            self.world.power_off(self.world.machines[name])

    def until(self, condition: Callable[[], object], seconds: int = 150) -> None:
        deadline = self.world.now + seconds
        while not condition():
            self.assertLess(self.world.now, deadline, "\n".join(text for _, text in self.world.timeline))
            self.world.wait(0.5)

    def is_evacuated(self) -> bool:
        return self.nova.instances["vm"].host == self.world.running_on("vm") != "a"

    def left(self) -> dict[str, str]:
        return {each["id"]: each["why"] for each in self.cloud.report["left"]}

    def logged(self, text: str) -> int:
        return sum(text in line for _, line in self.world.timeline)


class Hosts(Scenario):
    def test_standby_polls_every_second_only_for_a_silent_member(self) -> None:
        for name, silent, pause in (("a", "d", 1), ("b", "d", 5), ("b", "ad", 1), ("b", "", 20)):
            self.start(converged=True)
            process = Process(self.cloud, name)
            agent = Agent(process, process, self.cloud.settings(name))
            agent.watcher.missed = dict.fromkeys(silent, 1)
            self.assertEqual(agent.cycle(), pause, (name, silent))

    def test_host_is_evacuated_and_returns_as_the_operator_left_it(self) -> None:
        for converged, reason in ((False, None), (True, "new disks")):
            self.start(converged=converged)
            service = self.nova.services["a"]
            service.is_disabled, service.reason = bool(reason), reason
            self.world.power_off(self.a)
            self.until(self.is_evacuated)
            self.assertEqual(self.cloud.report["lost"], ["a"])
            self.world.wait(400)
            self.assertEqual((self.nova.is_up("a"), service.is_disabled, service.reason), (True, bool(reason), reason))
            self.assertEqual((self.pacemaker.properties, self.cloud.report["returning"]), ({}, []))

    def test_clean_shutdown_is_left_alone_even_after_an_earlier_fencing(self) -> None:
        for converged in (False, True):
            self.start(Instance("vm", "b"), converged=converged)
            self.world.power_off(self.a)
            self.world.wait(500)
            self.pacemaker.nodes["a"].is_online = False
            self.world.power_off(self.a)
            self.world.wait(300)
            self.assertEqual((self.a.is_on, self.nova.services["a"].reason), (False, None))

    def test_next_leader_does_not_revive_a_fencing_that_the_host_returned_from(self) -> None:
        self.start(converged=True)
        self.pacemaker.leader = "b"
        self.world.power_off(self.a)
        self.world.wait(500)
        self.pacemaker.nodes["a"].is_online = False
        self.world.power_off(self.a)
        self.pacemaker.leader = "c"
        self.world.wait(300)
        self.assertEqual((self.a.is_on, self.nova.services["a"].reason), (False, None))

    def test_next_leader_does_not_handle_a_fencing_again(self) -> None:
        for converged in (False, True):
            self.start(converged=converged)
            self.pacemaker.leader = self.pacemaker.controllers[1]
            self.destroy("a")
            self.until(lambda: self.nova.services["a"].reason == RELEASED)
            self.pacemaker.leader = self.pacemaker.controllers[2]
            self.world.wait(100)
            self.assertEqual(self.logged("-> lost"), 1)

    def test_next_leader_does_not_mistake_a_lingering_membership_for_a_return(self) -> None:
        self.start(converged=True)
        with mock.patch.object(self.pacemaker, "tick"):
            self.pacemaker.fence(self.a)
            self.pacemaker.nodes["a"].is_online, self.pacemaker.leader, self.a.has_bmc = True, "b", False
            self.world.wait(22)
        self.pacemaker.nodes["a"].is_online, self.a.has_bmc = False, True
        self.until(self.is_evacuated)

    def test_early_fencing_needs_off_from_the_bmc(self) -> None:
        for fault, count in (("power", 1), ("link", 0), ("maintenance", 0), ("outage", 0)):
            self.start()
            setattr(self.pacemaker, "tick", lambda: None)
            self.pacemaker.nodes["a"].attributes["maintenance"] = str(fault == "maintenance")
            self.a.has_link = False
            self.destroy({"link": "", "outage": "abc"}.get(fault, "a"))
            self.world.wait(60)
            self.assertEqual(self.logged("a is fenced"), count, fault)

    def test_watchdog_host_is_left_to_the_fence_monitor(self) -> None:
        self.start(watchdog=True)
        with mock.patch.object(self.pacemaker, "tick"):
            self.destroy("a")
            self.world.wait(60)
        self.assertEqual(self.logged("a is fenced"), 0)
        self.until(self.is_evacuated)

    def test_fenced_host_that_runs_again_is_not_evacuated(self) -> None:
        self.start()
        self.a.has_link = False
        self.pacemaker.record_fencing("a", "ctl1")
        self.world.wait(600)
        self.assertEqual((self.nova.migrations, self.nova.services["a"].reason), ([], RELEASED))

    def test_trusting_the_fencing_alone_runs_it_twice(self) -> None:
        with mock.patch(*SABOTAGE["trust-fencing"]), self.assertRaisesRegex(Violation, "two copies"):
            self.test_fenced_host_that_runs_again_is_not_evacuated()

    def test_outage_of_most_hosts_evacuates_nothing(self) -> None:
        self.start()
        for name in "abc":
            self.pacemaker.fence(self.world.machines[name])
        self.until(lambda: self.world.running_on("vm") == "a", 300)
        self.assertEqual(self.nova.migrations, [])

    def test_nothing_is_sent_to_a_second_dead_host(self) -> None:
        self.start(*(Instance(f"vm{n}", "a") for n in range(12)))
        self.world.machines["b"].has_bmc = False
        self.destroy("ab")
        self.until(lambda: all(map(self.world.running_on, self.nova.instances)), 250)
        self.assertEqual(self.logged("is sent to b"), 0)

    def test_bmc_errors_only_delay_the_evacuation(self) -> None:
        self.start(converged=True)
        self.world.planned += ["BMC error"] * 3
        self.destroy("a")
        self.until(self.is_evacuated, 200)

    def test_dead_bmc_needs_the_operator_whose_host_then_stays_off(self) -> None:
        self.start(converged=True)
        self.pacemaker.fence(self.a)
        self.a.has_bmc = False
        self.world.wait(200)
        self.assertEqual(self.left(), {"vm": "its host is not confirmed to be off"})
        self.pacemaker.record_fencing("a", "a human")
        self.until(self.is_evacuated)
        self.a.has_bmc = True
        self.world.wait(700)
        self.assertFalse(self.a.is_on)

    def test_power_on_is_repeated_until_it_has_worked_once(self) -> None:
        self.start()
        self.world.planned += ["BMC ignores power-on"] * 3
        self.a.has_link = False
        self.until(lambda: self.logged("a is on"), 600)
        self.world.wait(100)
        self.world.power_off(self.a)
        self.world.wait(700)
        self.assertFalse(self.a.is_on)

    def test_controller_is_powered_on_if_nova_stays_down(self) -> None:
        self.start(converged=True)
        self.cloud.api.is_down = True
        self.world.power_off(self.a)
        self.until(lambda: self.a.is_on, 280)

    def lose_controller_and_nova(self, **galera: str) -> None:
        self.start(converged=True)
        self.cloud.api.is_down, self.cloud.galera = True, galera
        self.world.power_off(self.a)
        self.until(lambda: self.logged("a is fenced"))

    def test_controller_is_powered_on_early_if_galera_waits_for_it(self) -> None:
        for other in (POSITION, f"unsafe {POSITION}", "empty", "stalled"):
            self.lose_controller_and_nova(b=other, c="stalled")
            self.until(lambda: self.a.is_on, 45)
            self.until(lambda: self.pacemaker.nodes["a"].is_online)
            self.assertEqual(self.a.guests, set())
            self.cloud.api.is_down = False
            self.until(lambda: self.world.running_on("vm") == "a")

    def test_controller_stays_off_while_galera_may_recover_without_it(self) -> None:
        for other in ("no position is known", "unresponsive", "forming", "held", ""):
            self.lose_controller_and_nova(b=other, c="stalled")
            self.world.wait(150)
            self.assertFalse(self.a.is_on, other)

    @mock.patch("agent.IDLE", 2)
    def test_short_loss_of_galeras_quorum_does_not_end_the_evacuation(self) -> None:
        self.lose_controller_and_nova()
        for members in ("bc", "") * 5:
            self.cloud.galera = dict.fromkeys(members, "stalled")
            self.world.wait(10)
        self.cloud.api.is_down = False
        self.until(self.is_evacuated)

    def power_on_without_link(self) -> None:
        """Nova is down, so the agent powers the host on without evacuating it."""
        self.start(converged=True)
        self.cloud.api.is_down, self.a.has_link = True, False
        self.world.wait(260)
        self.cloud.api.is_down = False
        self.world.wait(1100)
        self.assertEqual((self.a.is_on, self.left()), (True, {"vm": "it waits for its host"}))

    def test_host_that_is_powered_on_but_never_rejoins_is_fenced_again_and_evacuated(self) -> None:
        self.power_on_without_link()
        self.until(self.is_evacuated, 200)
        self.world.wait(2000)
        self.assertEqual((self.a.is_on, self.logged("a is fenced")), (True, 2))
        self.a.has_link = True
        self.until(lambda: not self.pacemaker.properties and not self.nova.services["a"].is_disabled, 400)

    def test_host_is_fenced_again_only_once(self) -> None:
        self.power_on_without_link()
        self.world.rates["no valid host"] = 1
        self.world.wait(4000)
        self.assertEqual((self.a.is_on, self.logged("a is fenced")), (True, 2))

    def test_host_is_not_fenced_again_if_it_runs_its_guests_or_is_in_maintenance(self) -> None:
        for runs_guests in (False, True):
            self.power_on_without_link()
            self.pacemaker.nodes["a"].attributes["maintenance"] = str(not runs_guests)
            with mock.patch.object(self.pacemaker, "tick"):
                self.a.has_link = runs_guests
                self.world.wait(1000)
            self.assertEqual((self.logged("a is fenced"), bool(self.a.guests)), (1, runs_guests))
            self.assertEqual(self.left(), {"vm": "its host is on but has not rejoined"})

    def test_host_that_has_resumed_its_guests_is_not_fenced_when_its_reports_stop(self) -> None:
        self.power_on_without_link()
        with mock.patch.object(self.pacemaker, "tick"):
            self.a.has_link = True
            self.world.wait(1000)
            self.a.has_link = False
            self.world.wait(1000)
        self.assertEqual((self.logged("a is fenced"), bool(self.a.guests)), (1, True))

    def test_gate_stays_closed_while_nova_cannot_tell(self) -> None:
        self.start()
        self.world.planned += ["HTTP 503", "cell database is down"]
        gate = Gate("a", EVACUATING, False, self.cloud.api, run)
        self.assertEqual([bool(gate.obstacle()) for _ in range(3)], [True, True, False])


class Instances(Scenario):
    def test_failed_evacuation_is_retried_by_the_next_leader(self) -> None:
        for error in ("Neutron fails", "claim fails", "no valid host", "conductor drops the request"):
            self.start()
            self.world.planned.append(error)
            self.world.power_off(self.a)
            self.until(lambda: not self.world.planned)
            self.pacemaker.leader = "ctl2"
            self.until(self.is_evacuated, 250)
            self.until(lambda: self.nova.services["a"].reason is None, 500)

    def test_request_that_fails_in_the_control_plane_is_repeated_at_once(self) -> None:
        for error in ("Nova's API fails", "conductor fails"):
            self.start(converged=True)
            self.world.planned.append(error)
            self.destroy("a")
            self.until(lambda: not self.world.planned)
            self.until(lambda: self.logged("vm is sent to"), 25)
            self.until(self.is_evacuated)

    def test_request_that_may_have_reached_a_host_is_not_repeated(self) -> None:
        for errors in (["cast is not confirmed"], ["conductor fails", "cast is not confirmed"]):
            self.start()
            self.world.planned += errors
            self.destroy("a")
            self.until(lambda: not self.world.planned)
            self.until(self.is_evacuated)
            self.assertEqual(len(self.nova.migrations), len(errors))

    def test_target_that_dies_during_the_rebuild_is_replaced(self) -> None:
        self.start()
        self.destroy("a")
        self.until(lambda: self.nova.spawning)
        self.destroy(self.nova.spawning["vm"][0])
        self.until(self.is_evacuated)

    def test_only_target_is_used_again_after_its_reset_has_left_a_domain(self) -> None:
        self.start(Instance("vm", "a"), Instance("off", "b", state="stopped", power=SHUTDOWN), local="cd")
        target = self.world.machines["b"]
        self.destroy("a")
        self.until(lambda: target.guests)
        self.world.power_off(target)
        self.world.power_on(target)
        self.until(self.is_evacuated, 1200)
        self.assertEqual(target.domains, {"vm", "off"})

    def test_domain_left_by_a_reset_does_not_block_a_later_evacuation(self) -> None:
        self.start(local="d")
        self.destroy("a")
        self.until(lambda: self.world.running_on("vm"))
        first = self.world.machines[self.world.running_on("vm") or ""]
        self.world.power_off(first)
        self.until(self.is_evacuated, 1200)
        self.world.wait(900)
        self.assertEqual((first.domains, self.nova.is_up(first.name)), ({"vm"}, True))
        self.destroy(self.nova.instances["vm"].host)
        self.until(lambda: self.nova.instances["vm"].host == self.world.running_on("vm") == first.name, 1200)

    def test_instances_beyond_a_lowered_page_size_are_listed(self) -> None:
        self.start(Instance("first", "a"), Instance("vm", "a"))
        self.cloud.api.max_limit = 1
        process = Process(self.cloud, "b")
        self.assertEqual([each.id for each in Cloud(process).servers_on("a")], ["first", "vm"])

    def test_request_queued_for_a_dead_host_frees_its_slot_and_is_reported(self) -> None:
        self.start(Instance("first", "a"), Instance("vm", "a"), at_once=1)
        self.world.planned.append("conductor drops the request")
        self.destroy("a")
        self.until(lambda: self.nova.migrations)
        self.destroy("b")
        self.until(self.is_evacuated, 200)
        self.assertEqual(self.left(), {"first": "its evacuation may be queued for b"})

    def test_guest_left_on_the_target_starts_nowhere_else(self) -> None:
        self.start()
        self.world.planned.append("last save fails")
        self.world.power_off(self.a)
        self.world.wait(900)
        target = self.world.running_on("vm")
        self.assertEqual(self.left(), {"vm": f"an unfinished evacuation may have left it running on {target}"})
        self.destroy(target)
        self.until(lambda: self.world.running_on("vm") == "a")

    def test_without_capacity_instances_return_with_their_host(self) -> None:
        self.start(Instance("vm", "a"), Instance("off", "a", state="stopped", power=SHUTDOWN))
        self.world.rates["no valid host"] = 1
        self.world.power_off(self.a)
        self.world.wait(800)
        self.assertEqual((self.a.guests, self.nova.instances["off"].state), ({"vm"}, "stopped"))
        self.assertEqual(self.pacemaker.properties, {})

    def test_instance_whose_start_is_queued_waits_for_its_host(self) -> None:
        for during_batch in (False, True):
            stopped = Instance("vm", "a", state="stopped", power=SHUTDOWN)
            self.start(Instance("first", "a"), stopped)
            self.destroy("a")

            def owner() -> Iterator[float]:
                while during_batch and not self.nova.migrations:
                    yield 0.04
                self.assertEqual(self.cloud.api.act(stopped, {"os-start": None}), 202)

            self.world.spawn(owner())
            self.world.wait(150)
            self.assertEqual(self.left(), {"vm": "Nova was at work on it: powering-on"})
            self.a.is_broken = False
            self.until(lambda: self.world.running_on("vm") == stopped.host == "a", 400)

    def test_reboot_needs_every_volume_attachment(self) -> None:
        lost = {"vm": "volume vm-data lost its attachment; a reboot would detach it"}
        for has_attachment, host, left in ((True, "a", {}), (False, "", lost)):
            self.start(Instance("vm", "a", has_attachment=has_attachment))
            self.world.rates["Cinder fails"] = 1
            self.world.planned.append("Cinder's API fails")
            self.world.power_off(self.a)
            self.until(lambda: self.logged("the evacuation failed"))
            self.world.power_on(self.a)
            self.world.wait(400)
            self.assertEqual((self.world.running_on("vm"), self.left(), self.world.planned), (host, left, []))

    def test_local_disks_are_discarded_only_with_rebuild(self) -> None:
        for rebuild, left in ((False, "root scratch"), (True, "")):
            volume, scratch = Instance("vm", "a", has_image=False), Instance("scratch", "a", has_image=False)
            scratch.ephemeral = 10
            self.start(volume, scratch, Instance("root", "a"), local="a", rebuild=rebuild)
            self.destroy("a")
            self.world.wait(200)
            self.assertEqual(self.left(), dict.fromkeys(left.split(), "its disk is on the lost host"))
            self.assertTrue(self.is_evacuated())

    def test_shared_disks_move_only_to_hosts_that_see_them(self) -> None:
        self.start(*(Instance(f"vm{n}", "a") for n in range(5)), local="bc", rebuild=True)
        self.destroy("a")
        self.until(lambda: len(self.world.machines["d"].guests) == 5)

    def test_unprotected_instances_stay(self) -> None:
        self.start(
            Instance("vm", "a", task="rebooting_hard"), Instance("no", "a", metadata={"HA_Enabled": "False"}),
            Instance("pc", "a", metadata={"hastack-tpm": "true"}),
            Instance("amphora-1", "a"), Instance("paused", "a", state="paused"), Instance("mv", "a", task="migrating"),
            Instance("broken", "a", state="error", power=NO_STATE),
        )
        self.destroy("a")
        self.until(self.is_evacuated)
        self.assertEqual(self.left(), {
            "no": "its owner says so (HA_Enabled)", "amphora-1": "Octavia replaces it", "broken": "it did not run",
            "pc": "its TPM is on the lost host",
            "paused": "Nova cannot start an instance elsewhere that is PAUSED",
            "mv": "Nova was at work on it: migrating",
        })

    def test_priority_goes_first_and_at_once_limits_the_rest(self) -> None:
        others = [Instance(f"low{n}", "a", metadata={"HA_Priority": "x"}) for n in range(3)]
        self.start(*others, Instance("vm", "a", metadata={"HA_Priority": "9"}), at_once=2)
        self.destroy("a")
        self.until(lambda: self.world.running_on("vm"))
        self.assertEqual(len(self.nova.migrations), 1)
        self.until(lambda: len(self.nova.migrations) > 1)
        self.world.wait(3)
        self.assertEqual([each["instance_uuid"] for each in self.nova.migrations], ["vm", "low0", "low1"])


class EarlierRelease(Scenario):
    """The states in which the agent of 79f3b233 can hand over."""

    def hand_over(self, reason: str | None) -> None:
        self.start(converged=True)
        self.pacemaker.fence(self.a)
        service = self.nova.services["a"]
        service.is_forced_down, service.is_disabled, service.reason = True, bool(reason), reason

    def test_host_is_taken_over_at_every_stage(self) -> None:
        for reason, after in ((None, None), (EVACUATING, None), (RELEASED + "; disabled before: old", "old")):
            self.hand_over(reason)
            self.until(self.is_evacuated)
            self.until(lambda: self.nova.is_up("a") and self.nova.services["a"].reason == after, 400)
            self.assertIn("hastack-fencing-seen", self.pacemaker.nodes["a"].attributes)

    def test_released_host_in_maintenance_stays_off(self) -> None:
        for is_nova_down in (False, True):
            self.hand_over(RELEASED)
            self.pacemaker.nodes["a"].attributes["maintenance"] = "true"
            self.cloud.api.is_down = is_nova_down
            self.world.wait(750)
            self.assertFalse(self.a.is_on)

    def test_its_evacuation_is_repeated_only_if_it_fails(self) -> None:
        for error, requests in (("slow spawn", 1), ("Cinder fails", 2)):
            self.hand_over(EVACUATING)
            self.world.planned.append(error)
            self.nova.evacuate(self.nova.instances["vm"], None)
            self.until(self.is_evacuated, 300)
            self.assertEqual(len(self.nova.migrations), requests)


class Idle(Scenario):
    def test_capacity_is_reported_with_few_requests(self) -> None:
        self.start(*(Instance(f"vm{n}", "a") for n in range(10)))
        self.world.wait(270)
        self.assertEqual(self.cloud.report["room"], {"host": "a", "instances": 10, "homeless": 1, "memory": 1024})
        self.assertLess(self.cloud.api.requests, 70)

    def test_capacity_counts_each_host_and_resource(self) -> None:
        server = parse_server(view(Instance("vm", "a")))
        hosts = [{"MEMORY_MB": 600.0, "VCPU": 8}, {"MEMORY_MB": 600.0, "VCPU": 8}, {"MEMORY_MB": 4096.0, "VCPU": 1}]
        self.assertEqual(unplaced([server, server], hosts), [server])

    def test_uptime_is_never_underestimated(self) -> None:
        for text, minutes in (("5 min", 6), (" 1:02", 63), ("1 day, 3 min", 1444), ("2 days,  1:00", 2941)):
            self.assertEqual(parse_uptime(f" 08:32:11 up {text},  2 users,  load average: 0.20"), minutes * 60)
        self.assertEqual(parse_uptime(""), float("inf"))

    def test_ping_has_a_valid_checksum(self) -> None:
        self.assertEqual(int.from_bytes(ECHO_REQUEST, "big") % 0xFFFF, 0)


if __name__ == "__main__":
    unittest.main()
