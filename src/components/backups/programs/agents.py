"""How the scheduler reaches agent.py on a host."""
import json
import select
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from settings import PROGRAMS, Failure, Json, Settings, last_line, run

HOLD_SECONDS = 300


class Agents:
    def __init__(self, settings: Settings) -> None:
        self.settings = settings

    def command(self, host: str, verb: str, request: Json) -> list[str]:
        text, directory = json.dumps({**request, "verb": verb}), self.settings.host.directory
        if host == self.settings.host.name:
            return ["env", f"SSH_ORIGINAL_COMMAND={text}", sys.executable, "-B", str(PROGRAMS / "agent.py"),
                    str(directory)]
        if host not in self.settings.addresses:
            raise Failure(f"{host} is not a host of the spec")
        return ["ssh", "-F", str(directory / "ssh_config"), "-o", f"HostKeyAlias={host}",
                self.settings.addresses[host], text]

    def text(self, host: str, verb: str, request: Json, seconds: float = 60) -> str:
        return run(*self.command(host, verb, request), seconds=seconds, label=host)

    def ask(self, host: str, verb: str, request: Json) -> Any:
        return json.loads(self.text(host, verb, request))

    def give(self, host: str, verb: str, request: Json, text: str) -> Any:
        """Like ask(), with standard input for what is secret or large."""
        try:
            done = subprocess.run(self.command(host, verb, request), input=text, capture_output=True, text=True,
                                  timeout=120)
        except subprocess.TimeoutExpired:
            raise Failure(f"{host}: no answer in 120 s") from None
        if done.returncode != 0:
            raise Failure(f"{host}: {last_line(done.stderr)}")
        return json.loads(done.stdout)

    @contextmanager
    def holding(self, host: str, request: Json) -> Iterator[tuple[Json, Callable[[], None]]]:
        """Yields the answer to `hold`, and a check that fails with the agent's reason if it has given up."""
        with tempfile.TemporaryFile("w+") as errors:
            agent = subprocess.Popen(self.command(host, "hold", request), stdin=subprocess.PIPE,
                                     stdout=subprocess.PIPE, stderr=errors, text=True)
            assert agent.stdin is not None and agent.stdout is not None

            def check() -> None:
                if agent.poll():
                    errors.seek(0)
                    raise Failure(f"{host}: {last_line(errors.read().strip() or 'the agent was killed')}")

            try:
                if not select.select([agent.stdout], [], [], HOLD_SECONDS)[0]:
                    raise Failure(f"{host}: no answer in {HOLD_SECONDS} s")
                if not (line := agent.stdout.readline()):
                    agent.wait()
                    check()
                yield json.loads(line), check
            finally:
                agent.stdin.close()
                try:
                    agent.wait(30)
                except subprocess.TimeoutExpired:
                    agent.kill()
                agent.stdout.close()
                if sys.exc_info()[0] is Failure:
                    check()

    def host_of_volume(self, volume: Json) -> str:
        """`volume` is from cloud.stored()."""
        if volume["store"] == "rbd":
            return self.settings.host.name
        # The volume service of a pair has the cluster's name, and runs on either server.
        every = self.settings.volume_hosts
        hosts = [each for each in every if each == volume["host"]] or every
        reasons = []
        for host in hosts:
            try:
                self.ask(host, "find", volume)
                return host
            except Failure as failure:
                reasons.append(str(failure))
        raise Failure("; ".join(reasons))
