#!/usr/bin/python3 -B
"""Keeps the public certificates of this load balancer current. Written by hastack; local changes are overwritten.

    agent.py run      take over the newest certificates from the other load balancers, and order what is due
    agent.py retry    the same, without waiting for the back-off after a failed order
    agent.py install  the same, without ordering

Only the host that holds a VIP orders its certificate, so ordering fails over with the VIP.
"""
import fcntl
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager

import exchange
import policy
import report
import serving
from order import Failed, answers_challenges, order
from policy import Choice, Record
from settings import RUN, Settings, Vip, log, private, read_settings


def main(command: str) -> None:
    # The unprivileged sender reads from RUN.
    os.umask(0o022)
    RUN.mkdir(exist_ok=True)
    if command == "install":
        update()
        return
    with locked("order"):
        settings = read_settings()
        for vip, choice in update().items():
            wanted = policy.is_due if command == "retry" else policy.may_order
            # `apply` may have changed the settings meanwhile.
            if vip not in settings.vips or not wanted(choice, time.time()):
                continue
            if not holds(vip):
                if command == "retry":
                    log(f"{vip.name}: run this on the host that holds {vip.address}")
            elif answers_challenges(settings):
                renew(settings, vip, choice)
            else:
                log(f"{vip.name}: not ordering, because HAProxy does not answer challenges")


def update(news: exchange.Records | None = None) -> dict[Vip, Choice]:
    """Merges what all hosts know, stores it and serves the best certificate."""
    with locked("state"):
        settings = read_settings()
        answers, silent = exchange.ask_peers(settings)
        known = [exchange.load(), *answers, news or {}]
        choices = {
            vip: policy.choose(
                [Record(serving.in_place(vip)), *(records.get(vip.vip, Record()) for records in known)],
                vip.source,
                time.time(),
                lambda certificate: not serving.distrust(certificate.pem, vip.name, settings.ca),
            )
            for vip in settings.vips
        }
        exchange.store({vip.vip: choice.record for vip, choice in choices.items()})
        deadlines = {}
        for vip, choice in choices.items():
            # A silent peer matters only when it may have a newer certificate.
            missed = silent and policy.is_due(choice, time.time())
            trouble = [f"no answer from {', '.join(silent)} on port {settings.port}"] if missed else []
            deadlines[vip] = choice.served.overdue if choice.served and choice.served.source == vip.source else 0
            try:
                serving.serve(vip, choice.served.pem if choice.served else serving.internal(vip))
            except (serving.Refused, OSError) as error:
                trouble.append(f"HAProxy did not take the certificate: {error}")
                deadlines[vip] = 0
            report.write_status(settings, vip, choice, trouble)
        report.write_metrics(settings, deadlines)
    return choices


def renew(settings: Settings, vip: Vip, choice: Choice) -> None:
    attempt = policy.started(choice, vip.source, time.time())
    update({vip.vip: Record(attempt=attempt)})
    log(f"{vip.name}: ordering a certificate")
    try:
        certificate = serving.parse(order(settings, vip), vip.source)
        result = Record((certificate,), policy.succeeded(attempt, time.time(), certificate))
    except (Failed, ValueError, OSError, subprocess.CalledProcessError) as error:
        log(f"{vip.name}: the order failed: {error}")
        retry_after = error.retry_after if isinstance(error, Failed) else 0
        result = Record(attempt=policy.failed(attempt, time.time(), str(error), retry_after))
    update({vip.vip: result})


def holds(vip: Vip) -> bool:
    command = ["ip", "-o", "address", "show", "to", vip.address]
    return bool(subprocess.run(command, capture_output=True, timeout=10, check=True).stdout)


@contextmanager
def locked(name: str) -> Iterator[None]:
    with open(RUN / f"{name}.lock", "w", opener=private) as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


if __name__ == "__main__":
    if sys.argv[1:] not in (["run"], ["retry"], ["install"]):
        sys.exit(__doc__)
    main(sys.argv[1])
