"""Instances without an operating system, under libvirt and on Ceph. The test does to them what Nova 31.0.0 does."""
import json
import os
import random
import re
import shutil
import subprocess
import sys
import uuid
from pathlib import Path

import disks
import report
from agents import Agents
from bench import MIB, Bench, digest, scribble, succeeds
from ceph import PREFIX, Ceph, clone_of
from guests import virsh
from one_libvirt import ON_CEPH, define_ceph_secret, start_libvirt
from one_osd import HOST, rbd, start_ceph
from settings import Failure, Json, run

IN_A_FILE = "<disk type='file'><driver type='qcow2'/><source file='%s'/><target dev='%s' bus='virtio'/>%s</disk>"
GUIDE = Path(__file__).resolve().parents[4] / "docs/guide/backup.md"


class Instances(Bench):
    host = HOST

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        start_ceph()
        start_libvirt()
        define_ceph_secret()

    def setUp(self) -> None:
        super().setUp()
        self.uuid = str(uuid.uuid4())
        self.root = f"vms/{self.uuid}_disk"
        self.addCleanup(self.undefine)

    def xml(self, devices: str, firmware: str = "") -> str:
        return f"""<domain type='qemu'><name>instance-1</name><uuid>{self.uuid}</uuid><memory unit='MiB'>64</memory>
<os><type machine='q35'>hvm</type>{firmware}</os><features><acpi/></features><devices>{devices}
<serial type='null'><log file='{self.directory}/console.log'/></serial></devices></domain>"""

    def undefine(self) -> None:
        succeeds("virsh", "destroy", self.uuid)
        succeeds("virsh", "undefine", "--nvram", self.uuid)

    def boot(self, devices: str, firmware: str = "") -> None:
        self.undefine()
        (self.directory / "domain.xml").write_text(self.xml(devices, firmware))
        virsh("define", f"{self.directory}/domain.xml", seconds=300)
        virsh("start", "--paused", self.uuid, seconds=300)

    def local(self, name: str, target: str) -> str:
        run("qemu-img", "create", "-f", "qcow2", f"{self.directory}/{name}", "64M")
        scribble(f"{self.directory}/{name}", "qcow2", 5 * MIB + 512, MIB)
        return IN_A_FILE % (f"{self.directory}/{name}", target, "")

    def instance(self, status: str, volumes: list[Json]) -> Json:
        for volume in volumes:
            volume["status"] = "in-use"
        server = self.api.server(self.uuid, status, volumes)
        server.update({"OS-EXT-STS:power_state": 1, "OS-SRV-USG:launched_at": "2027"})
        return server

    def backed_up(self) -> Json:
        self.assertEqual(self.back_up(), [])
        return self.manifests(self.uuid)[-1]


class RootDisksTest(Instances):
    def from_image(self) -> None:
        image = f"images/{uuid.uuid4()}"
        rbd("create", "--size=32M", image)
        scribble(f"rbd:{image}", "raw", 0, 24 * MIB)
        rbd("snap", "create", f"{image}@snap")
        rbd("snap", "protect", f"{image}@snap")
        rbd("clone", f"{image}@snap", self.root)
        rbd("resize", "--size=64M", self.root)

    def check(self, layers: int, *commands: str) -> Json:
        for command in commands:
            run("qemu-io", "-d", "unmap", "-f", "raw", "-c", command, f"rbd:{self.root}")
        [disk] = self.backed_up()["disks"]
        self.assert_same(f"rbd:{self.root}", "raw", disk)
        self.assertEqual((len(disk["layers"]), rbd("snap", "ls", self.root)), (layers, ""))
        self.assertEqual(self.left(), [PREFIX + disk["layers"][-1]])
        return dict(disk)

    def left(self) -> list[str]:
        return [each for each in rbd("ls", "vms").split() if each.startswith(PREFIX)] + rbd(
            "trash", "ls", "--all", "vms").split()

    def test_written_resized_reverted_rebuilt_and_shelved(self) -> None:
        self.from_image()
        devices, nova = ON_CEPH % (self.root, "vda", ""), Ceph(self.settings.host)
        self.boot(devices)
        server = self.instance("ACTIVE", [])
        self.check(1)
        self.check(2, "write -P 1 4097k 5k", "discard 8M 4M", "discard 13M 3M", "write -P 2 60M 2M")
        for size, layers in (("64M", 3), ("128M", 5)):
            nova.rbd("snap", "create", f"{self.root}@nova-resize")
            if size != "64M":
                nova.rbd("resize", f"--size={size}", self.root)
            scribble(f"rbd:{self.root}", "raw", (13 + layers) * MIB, 2 * MIB)
            server["status"] = "VERIFY_RESIZE"
            self.assertEqual(len(self.backed_up()["disks"][0]["layers"]), layers)
            virsh("destroy", self.uuid)
            nova.rbd("snap", "rollback", f"{self.root}@nova-resize")
            nova.rbd("snap", "rm", f"{self.root}@nova-resize")
            self.boot(devices)
            server["status"] = "ACTIVE"
            self.check(4 if size == "64M" else 1)
        self.undefine()
        nova.rbd("rm", self.root)
        self.from_image()
        self.boot(devices)
        self.check(1)
        self.undefine()
        nova.rbd("rm", self.root)
        server["status"] = "SHELVED_OFFLOADED"
        self.assertEqual((self.back_up(), self.left()), ([], []))

    def test_rebuilt_while_its_changes_are_read(self) -> None:
        self.from_image()
        self.boot(ON_CEPH % (self.root, "vda", ""))
        self.instance("ACTIVE", [])
        [base] = self.check(1)["layers"]
        self.undefine()
        scribble(f"rbd:{self.root}", "raw", 0, 60 * MIB)
        ceph, layer, before = Ceph(self.settings.host), f"{base}1", digest("rbd", "export", self.root, "-")
        ceph.snapshot({self.root: layer})
        ceph.detach(self.root, layer)
        copy = self.restored(self.manifests(self.uuid)[-1]["disks"][0])
        with subprocess.Popen(ceph.export(clone_of(self.root, layer), layer, base), stdout=subprocess.PIPE) as export:
            assert export.stdout is not None
            export.stdout.peek(1)  # type: ignore[attr-defined]
            ceph.rbd("rm", self.root)
            self.from_image()
            disks.write(disks.Place("qcow2", copy), export.stdout, True)
        run("qemu-img", "dd", "-f", "qcow2", "bs=1M", "count=64", f"if={copy}", f"of={copy}.raw")
        self.assertEqual((export.returncode, digest("cat", f"{copy}.raw")), (0, before))
        ceph.snapshot({self.root: f"{base}2"})
        ceph.detach(self.root, f"{base}2")
        with self.assertRaisesRegex(Failure, "is gone"):
            run(*ceph.export(clone_of(self.root, f"{base}2"), f"{base}2", base))

    def test_the_guide_restores_a_chain_with_stock_tools(self) -> None:
        self.from_image()
        self.boot(ON_CEPH % (self.root, "vda", ""))
        self.instance("ACTIVE", [])
        self.check(1)
        disk = self.check(2, "discard 8M 4M", "write -P 2 60M 2M")
        [program] = re.findall(r"```python\n(.*?)```", GUIDE.read_text(), re.DOTALL)
        rbd("create", "--size=1", "volumes/by-hand")
        (raw := self.directory / "disk.raw").touch()
        catalog = self.catalog()
        for layer in disk["layers"]:
            for command in (["rbd", "import-diff", "-", "volumes/by-hand"], [sys.executable, "-c", program, str(raw)]):
                catalog.repository.send(catalog.layers[layer].snapshot, command)
        self.assertEqual({digest("rbd", "export", "volumes/by-hand", "-"), digest("cat", str(raw))},
                         {digest("rbd", "export", self.root, "-")})


class StatesTest(Instances):
    def ceph_volume(self) -> tuple[Json, str, str]:
        volume = self.api.volume("rbd")
        image = f"volumes/volume-{volume['id']}"
        rbd("create", "--size=1G", image)
        scribble(f"rbd:{image}", "raw", 900 * MIB, MIB)
        return volume, f"rbd:{image}", ON_CEPH % (image, "vdc", f"<serial>{volume['id']}</serial>")

    def gaps(self) -> list[str]:
        return sorted(each["notCovered"] for each in report.status(self.settings, self.records)["subjects"]
                      if each["notCovered"])

    def test_local_disks_and_a_volume_running_and_in_rescue(self) -> None:
        volume, path = self.file_volume()
        scribble(path, "qcow2", 900 * MIB, MIB)
        own = self.local("disk", "vda") + self.local("disk.eph0", "vdb") + IN_A_FILE % (
            path, "vdc", f"<serial>{volume['id']}</serial>")
        (self.directory / "unrescue.xml").write_text(self.xml(own))
        rescue = self.local("disk.rescue", "vda") + IN_A_FILE % (f"{self.directory}/disk", "vdb", "")
        for status, devices in (("ACTIVE", own), ("RESCUE", rescue)):
            self.boot(devices)
            self.instance(status, [volume])
            saved = self.backed_up()["disks"]
            self.assertEqual([disk["target"] for disk in saved], ["vda", "vdb", "vdc"])
            for disk, image in zip(saved, (f"{self.directory}/disk", f"{self.directory}/disk.eph0", path)):
                self.assert_same(image, "qcow2", disk)
        sizes = [each.snapshot["summary"]["total_bytes_processed"] for each in self.catalog().layers.values()]
        self.assertLess(max(sizes), 3 * MIB)

    def test_in_error_with_and_without_a_guest_and_excluded(self) -> None:
        volume, image, device = self.ceph_volume()
        self.boot(device)
        server = self.instance("ERROR", [volume])
        self.assert_same(image, "raw", self.backed_up()["disks"][0])
        self.undefine()
        self.assertEqual(self.back_up(), [])
        self.assertRegex(" ".join(self.gaps()), "^it is in the state ERROR, and its guest is gone")
        self.assert_same(image, "raw", self.manifests(volume["id"])[0]["disks"][0])
        server["metadata"]["hastack-backup"] = "False"
        self.assertEqual(self.back_up(), [])
        self.assertEqual(self.gaps(), [f"{whose} has the property hastack-backup=false"
                                       for whose in ("it", "its instance")])
        self.assertEqual([len(self.manifests(each)) for each in (self.uuid, volume["id"])], [1, 1])
        self.assertEqual(rbd("snap", "ls", image.removeprefix("rbd:")), "")

    def test_uefi_variables_are_there_at_the_first_start(self) -> None:
        """Of the firmware only the sizes are real: the guests stay paused."""
        for name, size in (("code", 3568), ("template", 528), ("other", 128)):
            (self.directory / name).write_bytes(b"\xff" * 1024 * size)
        firmware = f"<loader readonly='yes' type='pflash'>{self.directory}/code</loader>" \
            f"<nvram template='{self.directory}/%s'/>"
        devices, nvram = self.local("disk", "vda"), Path("/var/lib/libvirt/qemu/nvram/instance-1_VARS.fd")
        self.boot(devices, firmware % "template")
        nvram.write_bytes(variables := random.randbytes(528 << 10))
        self.instance("ACTIVE", [])
        saved = self.backed_up()["uefiVariables"]
        Path("/etc/libvirt/hooks/qemu.d").mkdir(parents=True, exist_ok=True)
        Path(shutil.copy(Path(__file__).parents[1] / "uefi-hook.sh", "/etc/libvirt/hooks/qemu.d")).chmod(0o755)
        run("systemctl", "reload", "libvirtd")
        for template, fits in (("other", False), ("template", True)):
            self.boot(devices, firmware % template)
            virsh("destroy", self.uuid)
            self.assertEqual(Agents(self.settings).give("here", "stage", {"instance": self.uuid}, saved), fits)
        for is_first in (True, False):
            self.boot(devices, firmware % "template")
            self.assertEqual(nvram.read_bytes() == variables, is_first)

    def test_a_volume_on_nfs_with_a_snapshot_and_after_its_deletion(self) -> None:
        """Cinder's files: a raw one from an image, and a qcow2 file with a relative name for it."""
        volume, path = self.file_volume()
        run("qemu-img", "create", "-f", "raw", path, "1G")
        scribble(path, "raw", 0, MIB)
        run("qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", Path(path).name, active := f"{path}.1")
        Path(f"{path}.info").write_text(json.dumps({"active": Path(active).name}))
        scribble(active, "qcow2", 1023 * MIB, MIB)
        self.assertEqual(self.back_up(), [])
        run("qemu-img", "rebase", "-b", "", active)
        os.remove(path)
        self.assertEqual(self.back_up(), [])
        for manifest in self.manifests(volume["id"]):
            self.assert_same(active, "qcow2", manifest["disks"][0])

    def test_a_device_is_zeroed_only_where_it_has_data(self) -> None:
        _, path = self.file_volume()
        scribble(path, "qcow2", 7 * MIB + 512, MIB)
        self.assertEqual(self.back_up(), [])
        (backing := self.directory / "thin").write_bytes(random.randbytes(3 * MIB))
        os.truncate(backing, disks.GIB)
        device = run("losetup", "--find", "--show", str(backing)).strip()
        self.addCleanup(run, "losetup", "--detach", device)

        def written() -> int:
            """Also zeroed or discarded."""
            counters = Path(f"/sys/block/{Path(device).name}/stat").read_text().split()
            return (int(counters[6]) + int(counters[13])) * 512

        [layer], before = self.catalog().layers.values(), written()
        with open(self.directory / "layer", "w+b") as stream:
            self.repository.dump(layer.snapshot, output=stream)
            stream.seek(0)
            disks.write(disks.Place("raw", device), stream, layer.is_difference)
        self.assertLess(written() - before, 6 * MIB)
        run("qemu-img", "compare", "-f", "qcow2", "-F", "raw", path, device)
        export = f"import disks, export; export.send_nbd(disks.Place('raw', '{device}'), disks.GIB)"
        self.assertEqual(digest(sys.executable, "-c", export), digest("cat", f"{self.directory}/layer"))
