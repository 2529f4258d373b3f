"""Lists and runs Tempest's tests one class at a time, so that a run can stop cleanly and resume.

    runner.py list              prints the id of every test, with its attributes
    runner.py run QUEUE.json    {"classes": [[test, ...], ...], "concurrency": N, "seconds": N or null}

`run` prints one line of JSON per result. At the time limit, SIGINT or SIGTERM the running tests finish and their
classes clean up. `tempest run` cannot do that: when interrupted, it leaves its projects and instances in the cloud.
"""

import json
import multiprocessing
import signal
import sys
import unittest
from collections.abc import Iterator

PACKAGES = (
    "tempest.api",
    "tempest.scenario",
    "tempest.serial_tests",
    "telemetry_tempest_plugin",
    "octavia_tempest_plugin.tests.api",
    "barbican_tempest_plugin.tests.api",
)
FORK = multiprocessing.get_context("fork")
STOP = FORK.RawValue("b", False)


class Recorder(unittest.TestResult):
    def __init__(self, tests: list[str]) -> None:
        super().__init__()
        self.tests = tests
        self.results: dict[str, dict[str, str]] = {}

    def record(self, test: unittest.TestCase, result: str, reason: str = "") -> None:
        name = test.id().split("[")[0]
        if name in self.tests:
            affected = [name]
        elif name.startswith("tearDownClass"):
            # Counted against the last test, so that --retry-failed repeats it.
            affected = list(self.results)[-1:]
            reason = "".join(self.results[each]["reason"] for each in affected) + f"{name}: {reason}"
        else:
            affected = self.tests
        for each in affected:
            self.results[each] = {"test": each, "result": result, "reason": reason}

    def addSuccess(self, test: unittest.TestCase) -> None:
        self.record(test, "passed")

    def addSkip(self, test: unittest.TestCase, reason: str) -> None:
        self.record(test, "skipped", str(reason))

    def addError(self, test: unittest.TestCase, err: tuple) -> None:
        super().addError(test, err)
        self.record(test, "failed", self.errors[-1][1])

    addFailure = addError

    def stopTest(self, test: unittest.TestCase) -> None:
        super().stopTest(test)
        if STOP.value:
            self.stop()


def run_class(tests: list[str]) -> list[dict[str, str]]:
    if STOP.value:
        return []
    recorder = Recorder(tests)
    unittest.defaultTestLoader.loadTestsFromNames(tests).run(recorder)
    return list(recorder.results.values())


def stop(*_: object) -> None:
    STOP.value = True


def run(classes: list[list[str]], concurrency: int, seconds: int | None) -> None:
    # Imports Tempest once, before the workers are forked.
    unittest.defaultTestLoader.loadTestsFromNames(classes[0])
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGALRM):
        signal.signal(number, stop)
    signal.alarm(seconds or 0)
    serial = [tests for tests in classes if tests[0].startswith("tempest.serial_tests.")]
    for queue, workers in (([tests for tests in classes if tests not in serial], concurrency), (serial, 1)):
        pool = FORK.Pool(workers)
        for results in pool.imap_unordered(run_class, queue):
            for result in results:
                print(json.dumps(result), flush=True)
        pool.close()
        pool.join()


def ids(suite: unittest.TestSuite) -> Iterator[str]:
    for test in suite:
        yield from ids(test) if isinstance(test, unittest.TestSuite) else [test.id()]


def list_tests() -> None:
    for package in PACKAGES:
        loader = unittest.TestLoader()
        print("\n".join(ids(loader.discover(package))))
        if loader.errors:
            raise SystemExit("\n".join(loader.errors))


if __name__ == "__main__":
    if sys.argv[1] == "list":
        list_tests()
    else:
        with open(sys.argv[2], encoding="utf-8") as file:
            run(**json.load(file))
