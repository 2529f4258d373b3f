"""What `hastack status` and Prometheus are told. Written by hastack; local changes are overwritten."""
import time
from pathlib import Path

from policy import Choice, is_due
from serving import distrust
from settings import RUN, Settings, Vip, replace

# An order, and two runs of the timer to spread it, take less.
RENEWAL_SECONDS = 600


def write_status(settings: Settings, vip: Vip, choice: Choice, trouble: list[str]) -> None:
    """One line: `ok` or `warning`, then the detail."""
    problems = [*problems_of(settings, vip, choice), *trouble]
    served = choice.served
    state = f"valid until {date(served.ends)}" if served else "using the internal CA"
    if served and served.source == vip.source and not problems:
        state += f", renewal from {date(served.due)}"
    line = "; ".join([f"{vip.name}: {state}", *problems])
    replace(RUN / f"{vip.vip}.status", f"{'warning' if problems else 'ok'} {line}\n", 0o644)
    (RUN / f"{vip.vip}.status").touch()


def problems_of(settings: Settings, vip: Vip, choice: Choice) -> list[str]:
    newest, served, attempt = choice
    now = time.time()
    if newest and newest != served and now < newest.ends:
        reason = distrust(newest.pem, vip.name, settings.ca)
        if not reason:
            return [f"the new certificate is valid only from {date(newest.begins)}; check this host's clock"]
        return [f"the new certificate is not trusted: {reason}. Put its root CA into the file of tls.acme.ca"]
    if not is_due(choice, now):
        return []
    if attempt and attempt.error:
        return [f"the order failed: {attempt.error}", f"next attempt at {date(attempt.retry_at)}"]
    if newest is None:
        return ["the first order has not finished yet"]
    return [f"renewal was due at {date(newest.due)}"] if now > min(newest.due + RENEWAL_SECONDS, newest.ends) else []


def write_metrics(settings: Settings, deadlines: dict[Vip, float]) -> None:
    """A deadline rather than a state, so the alert also fires when this program no longer runs."""
    if not settings.metrics or not Path(settings.metrics).parent.is_dir():
        return
    metric = "hastack_acme_overdue_seconds"
    lines = [f"# HELP {metric} When the renewal is overdue; 0 without a certificate by ACME.", f"# TYPE {metric} gauge"]
    lines += [f'{metric}{{name="{vip.name}"}} {deadline:.0f}' for vip, deadline in deadlines.items()]
    replace(Path(settings.metrics), "\n".join(lines) + "\n", 0o644)
    Path(settings.metrics).touch()


def date(seconds: float) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))
