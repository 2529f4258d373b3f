"""A running Debian guest under libvirt: the freeze, its guard, and backup jobs."""
import json
import os
import time
import uuid
from pathlib import Path

from agents import Agents
from bench import MIB, ROOT, Bench, cpu_seconds, figure, scribble
from catalog import new_id
from guests import Guest, virsh
from one_libvirt import ON_CEPH, define_ceph_secret, start_libvirt
from one_osd import HOST, rbd, start_ceph
from settings import Failure, Json, run, until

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


def is_frozen() -> bool:
    return "frozen" in virsh("qemu-agent-command", UUID, '{"execute": "guest-fsfreeze-status"}')


def has_job() -> bool:
    return "Backup" in virsh("domjobinfo", UUID)


def ask_agent(command: str, **arguments: object) -> Json:
    request = json.dumps({"execute": command, "arguments": arguments})
    return dict(json.loads(virsh("qemu-agent-command", UUID, "--timeout=60", request, seconds=70))["return"])


def start_in_guest(script: str) -> Json:
    return ask_agent("guest-exec", path="/bin/sh", arg=["-ec", script])


def in_guest(script: str) -> None:
    process = start_in_guest(script)

    def ended() -> Json | None:
        status = ask_agent("guest-exec-status", **process)
        return status if status["exited"] else None

    assert until(f"{script} has not ended", 300, ended).get("exitcode") == 0, script


class GuestsTest(Bench):
    host = HOST

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        start_libvirt()
        run("qemu-img", "create", "-f", "qcow2", "-F", "qcow2", "-b", os.environ["GUEST"], f"{ROOT}/disk.swap")
        run("qemu-img", "create", "-f", "qcow2", LOCAL, "64M")
        run("qemu-img", "create", "-f", "raw", f"{ROOT}/volume", "1G")
        scribble(LOCAL, "qcow2", 0, 3 * MIB)
        (ROOT / "domain.xml").write_text(DOMAIN)
        virsh("define", f"{ROOT}/domain.xml", seconds=300)
        virsh("start", UUID, seconds=300)
        start_ceph()
        until("the guest agent has not connected", 1200, lambda: "'connected'" in virsh("dumpxml", UUID))

    def instance(self, status: str) -> Json:
        volume = self.api.volume("nfs")
        self.api.objects["volumes"] = {VOLUME: {**volume, "id": VOLUME, "status": "in-use"}}
        os.symlink(ROOT / "volume", self.directory / f"mnt/share/volume-{VOLUME}")
        return self.api.server(UUID, status, [{"id": VOLUME}])

    def assert_flushed(self, method: str) -> None:
        """Both disks get a file system, and a file that is only in the guest's memory."""
        in_guest("sysctl vm.dirty_writeback_centisecs=0; for d in vdb vdc; do mkdir -p /run/$d; "
                 "mkfs.ext4 -qF /dev/$d 32M; mount -o commit=900 /dev/$d /run/$d; done")
        self.addCleanup(in_guest, "umount /run/vdb /run/vdc")
        for number in range(2):
            in_guest(f"echo {method} {number} | tee /run/vdb/file /run/vdc/file")
            self.assertEqual(self.back_up(), [])
        for disk in self.manifests(UUID)[-1]["disks"]:
            raw = f"{self.directory}/raw"
            run("qemu-img", "convert", "-f", "qcow2", self.restored(disk), raw)
            self.assertNotIn("needs_recovery", run("dumpe2fs", "-h", raw))
            self.assertEqual(run("debugfs", "-R", "cat file", raw), f"{method} 1\n")
        lengths, before = [], cpu_seconds()
        for _ in range(5):
            with Agents(self.settings).holding("here", {"instance": UUID, "backup": new_id()}) as (held, _):
                self.assertEqual((held["method"], held["consistency"]), (method, "frozen"))
                lengths.append(held["heldSeconds"])
        figure(f"{method}: frozen for {sorted(lengths)} s; {(cpu_seconds() - before) / 5:.1f} CPU s for a whole hold")

    def test_1_all_disks_at_one_moment_while_the_guest_writes(self) -> None:
        """The guest counts on vdb, then on vdc: at any moment vdc is equal, or one behind."""
        self.instance("ACTIVE")
        start_in_guest("i=1; while [ ! -e /run/stop ]; do for d in b c; do printf %08d $i | "
                       "dd of=/dev/vd$d conv=fsync status=none; done; i=$((i+1)); done")

        def count(path: object) -> int:
            with open(str(path), "rb") as file:
                return int(file.read(8).strip(b"\0") or 0)

        until("the guest does not write", 120, lambda: count(ROOT / "volume") > 1)
        self.assertEqual(self.back_up(), [])
        in_guest("touch /run/stop; sleep 3")
        [manifest] = self.manifests(UUID)
        self.assertEqual((manifest["consistency"], is_frozen(), has_job()), ("frozen", False, False))
        counts = []
        for disk in manifest["disks"]:
            run("qemu-img", "dd", "-f", "qcow2", "count=1", f"if={self.restored(disk)}", f"of={ROOT}/first")
            counts.append(count(ROOT / "first"))
        self.assertIn(counts[0] - counts[1], (0, 1))
        self.assertTrue(1 < counts[0] < count(ROOT / "volume"))

    def test_2_the_guard_thaws_after_a_kill(self) -> None:
        def hang() -> None:
            with Guest(self.settings.host, UUID).still(pause=True):
                time.sleep(600)

        holder = self.in_background(hang)
        until("the guest is not frozen", 30, is_frozen)
        self.kill(holder)
        killed = time.monotonic()
        until("the guest is still frozen", 10, lambda: not is_frozen())
        figure(f"thawed within {time.monotonic() - killed:.1f} s of kill -9")
        in_guest("touch /var/tmp/written; sync")

    def test_2_the_guard_thaws_after_a_hang(self) -> None:
        began = time.monotonic()
        with self.assertRaisesRegex(Failure, "could not stay frozen"):
            with Guest(self.settings.host, UUID).still(pause=True):
                self.assertTrue(is_frozen())
                until("the guest is still frozen", 35, lambda: not is_frozen())
                self.assertGreater(time.monotonic() - began, 25)
                figure(f"thawed within {time.monotonic() - began:.1f} s of a hang")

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
        start_in_guest("kill -STOP $PPID; sleep 45; kill -CONT $PPID")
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

    def test_6_a_job_has_clean_file_systems(self) -> None:
        self.instance("ACTIVE")
        self.assert_flushed("job")

    def test_7_snapshots_on_ceph_have_clean_file_systems(self) -> None:
        self.instance("ACTIVE")
        self.api.objects["volumes"][VOLUME]["os-vol-host-attr:host"] = "here@rbd#rbd"
        request = self.directory / "request"
        define_ceph_secret()
        # Saves a second boot. The changes last until the guest stops.
        for target in ("vdb", "vdc"):
            virsh("detach-disk", UUID, target, "--live")
        until("the disks are still there", 120, lambda: not Guest(self.settings.host, UUID).disks())
        root, volume = f"vms/{UUID}_disk", f"volumes/volume-{VOLUME}"
        for image, target, serial in ((root, "vdb", ""), (volume, "vdc", f"<serial>{VOLUME}</serial>")):
            rbd("create", "--size=64M", image)
            request.write_text(ON_CEPH % (image, target, serial))
            virsh("attach-device", UUID, str(request), "--live")
            in_guest(f"until [ -b /dev/{target} ]; do sleep 1; done")
        self.assert_flushed("ceph")
        self.assertEqual([len(disk["layers"]) for disk in self.manifests(UUID)[-1]["disks"]], [2, 2])
        self.assertEqual(rbd("snap", "ls", root), "")

    def test_8_a_stopped_instance_equals_its_backup(self) -> None:
        virsh("destroy", UUID)
        self.instance("SHUTOFF")
        self.assertEqual(self.back_up(), [])
        [manifest] = self.manifests(UUID)
        self.assertEqual([disk["role"] for disk in manifest["disks"]], ["disk.local", "volume"])
        self.assert_same(f"{ROOT}/volume", "raw", manifest["disks"][1])
        run("qemu-img", "compare", LOCAL, self.restored(manifest["disks"][0]))
