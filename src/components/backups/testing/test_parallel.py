"""Several hosts at a time, the bandwidth limit, and the number of proofs. The hosts are names for this machine."""
import os
import threading
import time
import uuid
from typing import Any
from unittest.mock import patch

from bench import MIB, Bench, figure
from catalog import tags
from job import Job
from repository import RepositoryFailure
from settings import Json
from take import Taker

# A disk that takes its time without using the CPU.
SLOW_DISK = 'sleep "$1"; exec cat "$0"'


class ParallelTest(Bench):
    def instance(self, host: str, *volumes: Json) -> str:
        server = self.api.server(str(uuid.uuid4()), "ACTIVE", list(volumes))
        server["OS-EXT-SRV-ATTR:host"] = host
        return str(server["id"])

    def timed(self, size: int, pause: int, **settings: Any) -> float:
        """Of the instances alone. Each has new data, which goes through Taker and restic."""
        spans = []

        def read(taker: Taker, name: str) -> Json:
            (disk := self.directory / name).write_bytes(os.urandom(size))
            layer = f"{taker.id}.0"
            taker.catalog.repository.save(f"{layer}.raw", tags(taker.cloud_id, "layer", [("layer", layer)]),
                                          ["sh", "-c", SLOW_DISK, str(disk), str(pause)])
            return {"consistency": "crash", "disks": [{"volume": None, "bytes": size, "layers": [layer]}]}

        def take(taker: Taker, subject: Any, real: Any = Taker.take) -> Any:
            spans.append(time.monotonic())
            manifest = real(taker, subject)
            spans.append(time.monotonic())
            return manifest

        with patch.multiple(Taker, instance=read, take=take):
            self.assertEqual(self.back_up(**settings), [])
        return max(spans) - min(spans)

    def test_three_hosts_are_twice_as_fast_as_one_at_a_time(self) -> None:
        instances = [self.instance(host) for host in "abc"]
        one, three = (self.timed(4 * MIB, 8, parallel=parallel) for parallel in (1, 4))
        figure(f"three hosts whose disks take 8 s: {one:.1f} s one at a time, {three:.1f} s in parallel")
        self.assertLess(three, one / 2)
        catalog = self.catalog()
        for each in instances:
            manifest = self.manifests(each)[-1]
            self.assertEqual(self.records.get(f"subject/{each}")["backup"], manifest["backup"])
            layer = catalog.layers[manifest["disks"][0]["layers"][0]]
            catalog.repository.send(layer.snapshot, ["cmp", "-", str(self.directory / each)])

    def test_the_limit_is_for_all_hosts_together(self) -> None:
        for host in "abc":
            self.instance(host)
        seconds = self.timed(8 * MIB, 0, parallel=4, bandwidth=12)
        figure(f"24 MiB from three hosts at 12 Mbit/s: {seconds:.1f} s")
        # restic allows a burst of one second.
        self.assertTrue(24 * MIB * 8 / 12e6 - 1 < seconds < 30, seconds)

    def test_no_host_or_volume_is_read_twice_at_a_time(self) -> None:
        shared = self.api.volume("rbd")
        reads = {self.instance("a"): {"a"}, self.instance("a"): {"a"}, self.instance("b", shared): {"b", "v"},
                 self.instance("c", shared): {"c", "v"}, **{self.instance(host): {host} for host in "def"}}
        running, seen, lock = [], [], threading.Lock()

        def take(_: Taker, subject: Any) -> Json:
            with lock:
                running.append(subject.id)
                seen.append([reads[each] for each in running])
            time.sleep(1)
            running.remove(subject.id)
            return {"backup": "b", "consistency": "stopped", "disks": [], "storedBytes": 0}

        with patch.object(Taker, "take", take):
            self.assertEqual(self.back_up(parallel=3), [])
        self.assertEqual((len(seen), max(map(len, seen))), (7, 3))
        for moment in seen:
            self.assertEqual(sum(map(len, moment)), len(set().union(*moment)), moment)

    def test_after_a_failure_of_the_repository_none_begins_and_the_running_one_is_recorded(self) -> None:
        broken, slow, last = (self.instance(host) for host in "abc")

        def take(_: Taker, subject: Any) -> Json:
            if subject.id == broken:
                raise RepositoryFailure("the link broke")
            time.sleep(2)
            return {"backup": "b", "consistency": "stopped", "disks": [], "storedBytes": 0}

        with patch.object(Taker, "take", take):
            self.assertEqual(self.back_up(parallel=2), ["backups: the link broke"])
        self.assertEqual([self.records.get(f"subject/{each}").get("backup") for each in (slow, last)], ["b", None])

    def test_proofs_reach_every_instance_in_four_weeks(self) -> None:
        def due(instances: int, count: int | None, times: list[int]) -> int:
            known = {str(each): {"provable": True, "backup": "b"} for each in range(instances)}
            with patch.object(self.records, "under", return_value=known):
                return len(Job(self.settings._replace(times=times), self.records, time.time()).due_proofs(count))

        self.assertEqual([due(9, None, [0]), due(500, None, [0]), due(500, None, [0, 9]), due(500, 3, [0]),
                          due(500, 0, [0])], [3, 18, 9, 3, 0])
