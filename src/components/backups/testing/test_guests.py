"""A running Debian guest under libvirt: the freeze, its guard, and backup jobs."""
import os
import time
import uuid
from pathlib import Path

from agents import Agents
from bench import MIB, ROOT, Bench, figure, scribble, start, stop, succeeds
from catalog import new_id
from guests import Guest, virsh
from settings import Json, run, until

UUID, VOLUME = str(uuid.uuid4()), str(uuid.uuid4())
LOCAL = f"{ROOT}/disk.local"
# The system disk has the name of a disk that is not backed up, to keep the test short.
DOMAIN = f"""<domain type='qemu'><name>instance-1</name><uuid>{UUID}</uuid><memory unit='MiB'>512</memory>
<os><type>hvm</type></os><features><acpi/></features><devices>
<disk type='file'><driver type='qcow2'/><source file='{ROOT}/disk.swap'/><target dev='vda' bus='virtio'/></disk>
<disk type='file'><driver type='qcow2'/><source file='{LOCAL}'/><target dev='vdb' bus='virtio'/></disk>
<disk type='file'><driver type='raw'/><source file='{ROOT}/volume'/><target dev='vdc' bus='virtio'/>
  <serial>{VOLUME}</serial></disk>
<serial type='null'/><video><model type='vga'/></video>
<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>
</devices></domain>"""
QEMU_CONF = 'user = "root"\ngroup = "root"\nsecurity_driver = "none"\nstdio_handler = "file"\nnamespaces = []\n' \
    "cgroup_controllers = []\nremember_owner = 0\n"
# There is no systemd in the test's namespaces. Like a unit, the guard gets a session of its own.
SYSTEMD_RUN = '#!/bin/sh\nwhile [ "${1#--}" != "$1" ]; do shift; done\nsetsid -f "$@" </dev/null >/dev/null 2>&1\n'


def is_frozen() -> bool:
    return "frozen" in virsh("qemu-agent-command", UUID, '{"execute": "guest-fsfreeze-status"}')


def has_job() -> bool:
    return "Backup" in virsh("domjobinfo", UUID)


class GuestsTest(Bench):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        (ROOT / "systemd-run").write_text(SYSTEMD_RUN)
        (ROOT / "systemd-run").chmod(0o755)
        os.environ["PATH"] = f"{ROOT}:{os.environ['PATH']}"
        Path("/etc/libvirt/qemu.conf").write_text(QEMU_CONF)
        Path("/etc/libvirt/libvirtd.conf").write_text('auth_unix_rw = "none"\n')
        cls.addClassCleanup(stop, start("libvirtd", ready=lambda: succeeds("virsh", "list")))
        run("qemu-img", "create", "-f", "qcow2", "-F", "qcow2", "-b", os.environ["GUEST"], f"{ROOT}/disk.swap")
        run("qemu-img", "create", "-f", "qcow2", LOCAL, "64M")
        run("qemu-img", "create", "-f", "raw", f"{ROOT}/volume", "1G")
        scribble(LOCAL, "qcow2", 0, 3 * MIB)
        (ROOT / "domain.xml").write_text(DOMAIN)
        virsh("define", f"{ROOT}/domain.xml", seconds=300)
        virsh("start", UUID, seconds=300)
        until("the guest agent has not connected", 1200, lambda: "'connected'" in virsh("dumpxml", UUID))

    def instance(self, status: str) -> Json:
        volume = self.api.volume("nfs")
        self.api.objects["volumes"] = {VOLUME: {**volume, "id": VOLUME, "status": "in-use"}}
        os.symlink(ROOT / "volume", self.directory / f"mnt/share/volume-{VOLUME}")
        return self.api.server(UUID, status, [{"id": VOLUME}])

    def in_guest(self, script: str) -> None:
        request = '{"execute": "guest-exec", "arguments": {"path": "/bin/sh", "arg": ["-c", "%s"]}}'
        virsh("qemu-agent-command", UUID, request % script)

    def test_1_all_disks_at_one_moment_while_the_guest_writes(self) -> None:
        """The guest counts on vdb, then on vdc: at any moment vdc is equal, or one behind."""
        self.instance("ACTIVE")
        self.in_guest("i=1; while [ ! -e /run/stop ]; do for d in b c; do printf %08d $i | "
                      "dd of=/dev/vd$d conv=fsync status=none; done; i=$((i+1)); done")

        def count(path: object) -> int:
            with open(str(path), "rb") as file:
                return int(file.read(8).strip(b"\0") or 0)

        until("the guest does not write", 120, lambda: count(ROOT / "volume") > 1)
        self.assertEqual(self.back_up(), [])
        self.in_guest("touch /run/stop")
        [manifest] = self.manifests(UUID)
        figure(f"frozen for {manifest['heldSeconds']} s")
        self.assertEqual((manifest["consistency"], is_frozen(), has_job()), ("frozen", False, False))
        counts = []
        for disk in manifest["disks"]:
            run("qemu-img", "dd", "-f", "qcow2", "count=1", f"if={self.restored(disk)}", f"of={ROOT}/first")
            counts.append(count(ROOT / "first"))
        self.assertIn(counts[0] - counts[1], (0, 1))
        self.assertTrue(1 < counts[0] < count(ROOT / "volume"))

    def test_2_the_guard_thaws_after_a_kill_and_after_a_hang(self) -> None:
        def hang() -> None:
            with Guest(self.settings.host, UUID).still(pause=True):
                time.sleep(600)

        for kills in (True, False):
            holder = self.in_background(hang)
            until("the guest is not frozen", 30, is_frozen)
            if kills:
                self.kill(holder)
            until("the guest is still frozen", 10 if kills else 35, lambda: not is_frozen())
            self.kill(holder)

    def test_3_a_job_ends_with_its_holder(self) -> None:
        def hold() -> None:
            with Agents(self.settings).holding("here", {"instance": UUID, "backup": new_id()}):
                (self.directory / "held").touch()
                time.sleep(600)

        holder = self.in_background(hold)
        until("there is no job", 60, (self.directory / "held").exists)
        self.assertTrue(has_job())
        self.kill(holder)
        until("the job goes on", 15, lambda: not has_job())
        self.assertEqual(list(Path("/var/lib/libvirt/qemu").glob("*/backup-*")), [])

    def test_4_a_silent_agent_gives_a_crash_consistent_backup(self) -> None:
        self.instance("ACTIVE")
        self.in_guest("kill -STOP $PPID; sleep 45; kill -CONT $PPID")
        self.assertEqual(self.back_up(), [])
        [manifest] = self.manifests(UUID)
        self.assertEqual(manifest["consistency"], "crash")
        self.assertIn("was not frozen", manifest["note"])
        until("the guard has not finished", 120, lambda: not list((self.directory / "run").iterdir()))
        self.assertFalse(is_frozen())

    def test_5_without_an_agent_it_is_paused_and_resumed(self) -> None:
        def hang() -> None:
            guest = Guest(self.settings.host, UUID)
            setattr(guest, "has_agent", lambda: False)
            with guest.still(pause=True):
                time.sleep(600)

        holder = self.in_background(hang)
        until("the guest is not paused", 10, lambda: "paused" in virsh("domstate", UUID))
        self.kill(holder)
        until("the guest is still paused", 10, lambda: "running" in virsh("domstate", UUID))

    def test_6_a_stopped_instance_equals_its_backup(self) -> None:
        virsh("destroy", UUID)
        self.instance("SHUTOFF")
        self.assertEqual(self.back_up(), [])
        [manifest] = self.manifests(UUID)
        self.assertEqual([disk["role"] for disk in manifest["disks"]], ["disk.local", "volume"])
        self.assert_same(f"{ROOT}/volume", "raw", manifest["disks"][1])
        run("qemu-img", "compare", LOCAL, self.restored(manifest["disks"][0]))
