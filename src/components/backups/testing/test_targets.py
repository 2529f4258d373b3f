"""Speed, growth of the repository and memory. The speed is only meaningful on a machine that does nothing else."""
import os
import random
import resource
import shlex
import subprocess
import time
from collections.abc import Callable

from bench import MIB, ROOT, Bench, cpu_seconds, figure, scribble
from catalog import new_id
from ceph import Ceph
from cloud import Cloud
from disks import GIB
from inventory import take_inventory
from one_osd import HOST, rbd, start_ceph
from repository import Repository
from settings import Json, run
from take import Taker

SPEED_MIB = int(os.environ.get("SPEED_MIB", 2048))


def timed(work: Callable[[], object]) -> tuple[float, float]:
    wall, cpu = time.monotonic(), cpu_seconds()
    work()
    return time.monotonic() - wall, cpu_seconds() - cpu


class TargetsTest(Bench):
    host = HOST

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        start_ceph()

    def volume(self, mib: int, filled: int) -> tuple[Json, str]:
        """Its data can be neither compressed nor deduplicated."""
        volume = self.api.volume("rbd")
        image = f"volumes/volume-{volume['id']}"
        self.addCleanup(run, "sh", "-c", f"rbd snap purge {image} && rbd rm {image}", seconds=600)
        if not filled:
            rbd("create", f"--size={mib}M", image)
            return volume, image
        with subprocess.Popen(["rbd", "import", "--no-progress", "-", image], stdin=subprocess.PIPE) as importer:
            assert importer.stdin is not None
            for _ in range(filled):
                importer.stdin.write(os.urandom(MIB))
        self.assertEqual(importer.returncode, 0)
        if mib > filled:
            rbd("resize", f"--size={mib}M", image)
        return volume, image

    def taker(self, full: bool = True) -> Callable[[], Json]:
        """What a run does for its only volume: the snapshot, the layer and the manifest."""
        Repository(self.settings).open(may_create=True)
        cloud, catalog = Cloud(self.settings), self.catalog()
        [subject] = take_inventory(cloud, ["*"]).subjects
        return lambda: Taker(cloud, catalog, "cloud", full).take(subject)

    def test_speed(self) -> None:
        _, image = self.volume(SPEED_MIB, SPEED_MIB)
        other = Repository(self.settings._replace(repository=f"{self.settings.repository}-plain"))
        other.open(may_create=True)
        export = shlex.join([*Ceph(self.settings.host).command, "export", "--no-progress", image, "-"])
        pipe = f"{export} | restic {shlex.join(self.settings.restic_options)} backup --quiet --stdin"
        ours = timed(self.taker())
        # Second, so that warm caches favour it.
        plain = timed(lambda: subprocess.run(["bash", "-o", "pipefail", "-c", pipe], env=other.environment, check=True))
        figure(f"{SPEED_MIB} MiB: {ours[0]:.1f} s and {ours[1]:.1f} CPU s; rbd export piped into restic "
               f"{plain[0]:.1f} s and {plain[1]:.1f} CPU s; {plain[0] / ours[0]:.0%} of its speed")
        self.assertGreaterEqual(plain[0] / ours[0], 0.8)

    def test_speed_of_a_root_disk_with_few_changes(self) -> None:
        """From its snapshot to its manifest, as the agent and the scheduler do it."""
        _, volume = self.volume(SPEED_MIB, SPEED_MIB)
        [subject] = take_inventory(Cloud(self.settings), ["*"]).subjects
        self.repository.open(may_create=True)
        ceph, image = Ceph(self.settings.host), "vms/timed_disk"
        rbd("snap", "create", f"{volume}@image")
        rbd("clone", "--rbd-default-clone-format=2", f"{volume}@image", image)
        self.addCleanup(run, "rbd", "rm", image, seconds=600)
        self.addCleanup(ceph.sweep, set(), set())

        def back_up() -> float:
            taker, layer = Taker(Cloud(self.settings), self.catalog(), "cloud", False), f"{new_id()}.0"

            def content(_: str) -> Json:
                ceph.snapshot({image: layer})
                ceph.detach(image, layer)
                return {"consistency": "crash", "disks": [{"volume": None, **taker.from_ceph(image, layer, None)}]}

            setattr(taker, "volume", content)
            return timed(lambda: taker.take(subject))[0]

        first = back_up()
        self.overwrite(image, MIB, SPEED_MIB * MIB)
        second = back_up()
        figure(f"a root disk of {SPEED_MIB} MiB: {first:.1f} s, then {second:.1f} s with 1 % changed")
        # A backup has a fixed cost of seconds, so the target of 5 % needs a larger disk than this OSD has room for.
        fixed = back_up()
        figure(f"with nothing changed: {fixed:.1f} s")
        self.assertLess(second - fixed, 0.05 * (first - fixed))

    def test_speed_of_empty_space(self) -> None:
        def on_ceph(size: int, filled: int) -> Json:
            return self.volume(size * 1024, filled)[0]

        def in_a_file(size: int, filled: int) -> Json:
            volume, path = self.file_volume(size)
            for offset in range(0, filled, 128):
                scribble(path, "qcow2", offset * size * MIB, 128 * MIB)
            return volume

        for store, make in (("Ceph", on_ceph), ("a file", in_a_file)):
            seconds = []
            for size in (1, 40):
                volume = make(size, 1024)
                backup = timed(self.taker())[0]
                del self.api.objects["volumes"][volume["id"]]
                disk, target = self.manifests(volume["id"])[0]["disks"][0], make(size, 0)
                seconds.append((backup, timed(lambda: self.fill(disk, target))[0]))
                figure(f"1 of {size} GiB in {store}: backup {backup:.1f} s, restore {seconds[-1][1]:.1f} s")
            with self.subTest(store):
                self.assertLess(max(sparse / full for full, sparse in zip(*seconds)), 2)

    def overwrite(self, image: str, block: int, size: int) -> None:
        """1 % of it, in random places."""
        writes = []
        for number, place in enumerate(random.Random(block).sample(range(size // block), size // 100 // block)):
            (noise := self.directory / f"noise-{number}").write_bytes(os.urandom(block))
            writes.append(f"write -s {noise} {place * block} {block}\n")
        subprocess.run(["qemu-io", "-f", "raw", "-t", "writeback", f"rbd:{image}"], input="".join(writes), text=True,
                       stdout=subprocess.DEVNULL, check=True)

    def growth(self, image: str, block: int, full: bool) -> float:
        """Of the repository's files, as a share of the disk, after 1 % of it was overwritten."""
        def size() -> int:
            return sum(each.stat().st_size for each in (self.directory / "store").rglob("*") if each.is_file())

        self.overwrite(image, block, GIB)
        before = size()
        self.taker(full)()
        share = (size() - before) / GIB
        figure(f"1 % changed in blocks of {block // 1024} KiB, read {'in full' if full else 'as changes'}: {share:.2%}")
        self.assertGreater(share, 0.009)
        return share

    def test_growth(self) -> None:
        _, image = self.volume(1024, 1024)
        self.taker()()
        self.assertLess(self.growth(image, GIB // 100 // 4096 * 4096, full=True), 0.03)
        self.assertLess(self.growth(image, 4096, full=False), 0.03)
        # A full read, as of every local disk, stores each of restic's chunks of about 1 MiB that has a change.
        self.taker()()
        self.growth(image, 65536, full=True)

    def peak(self) -> float:
        """MiB of the largest process."""
        def work() -> None:
            assert self.back_up() == []
            peaks = [resource.getrusage(who).ru_maxrss for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
            (ROOT / "peak").write_text(str(max(peaks)))

        process = self.in_background(work)
        process.join()
        self.assertEqual(process.exitcode, 0)
        self.api.objects["volumes"].clear()
        return int((ROOT / "peak").read_text()) / 1024

    def test_memory(self) -> None:
        fill: dict[str, Callable[[int], object]] = {
            "a file": lambda size: scribble(self.file_volume(size)[1], "qcow2", 0, 100 * MIB),
            "Ceph": lambda size: self.volume(size * 1024, size * 200)}
        for store, make in fill.items():
            peaks = []
            for size in (1, 10):
                make(size)
                peaks.append(self.peak())
            figure(f"largest process with {store}: {peaks[0]:.0f} MiB for 1 GiB, {peaks[1]:.0f} MiB for 10 GiB")
            with self.subTest(store):
                self.assertLess(peaks[1], 1.5 * peaks[0])
