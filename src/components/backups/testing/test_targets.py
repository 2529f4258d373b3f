"""Speed, growth of the repository and memory. The speed is only meaningful on a machine that does nothing else."""
import os
import random
import resource
import shlex
import subprocess
import time
from collections.abc import Callable

from bench import MIB, ROOT, Bench, cpu_seconds, figure, scribble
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
        with subprocess.Popen(["rbd", "import", "--no-progress", "-", image], stdin=subprocess.PIPE) as importer:
            assert importer.stdin is not None
            for _ in range(filled):
                importer.stdin.write(os.urandom(MIB))
        self.assertEqual(importer.returncode, 0)
        if mib > filled:
            rbd("resize", f"--size={mib}M", image)
        self.addCleanup(run, "sh", "-c", f"rbd snap purge {image} && rbd rm {image}", seconds=600)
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
        export = shlex.join(Ceph(self.settings.host).export(image, None))
        pipe = f"{export} | restic {shlex.join(self.settings.restic_options)} backup --quiet --stdin"
        ours = timed(self.taker())
        # Second, so that warm caches favour it.
        plain = timed(lambda: subprocess.run(["bash", "-o", "pipefail", "-c", pipe], env=other.environment, check=True))
        figure(f"{SPEED_MIB} MiB: {ours[0]:.1f} s and {ours[1]:.1f} CPU s; rbd export piped into restic "
               f"{plain[0]:.1f} s and {plain[1]:.1f} CPU s; {plain[0] / ours[0]:.0%} of its speed")
        self.assertGreaterEqual(plain[0] / ours[0], 0.8)

    def growth(self, image: str, block: int, full: bool) -> float:
        """Of the repository's files, as a share of the disk, after 1 % of it was overwritten in random places."""
        def size() -> int:
            return sum(each.stat().st_size for each in (self.directory / "store").rglob("*") if each.is_file())

        writes = []
        for number, place in enumerate(random.Random(block).sample(range(GIB // block), GIB // 100 // block)):
            (noise := self.directory / f"noise-{number}").write_bytes(os.urandom(block))
            writes.append(f"write -s {noise} {place * block} {block}\n")
        subprocess.run(["qemu-io", "-f", "raw", "-t", "writeback", f"rbd:{image}"], input="".join(writes), text=True,
                       stdout=subprocess.DEVNULL, check=True)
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
        # A full read, as of every root disk, stores each of restic's chunks of about 1 MiB that has a change.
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
