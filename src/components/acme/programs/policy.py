"""Which certificate to serve and when to order the next. Pure. Written by hastack; local changes are overwritten."""
from collections.abc import Callable, Iterable
from typing import NamedTuple

# Seconds after the first, second ... failure. Let's Encrypt allows five failed validations an hour for a name.
BACK_OFF = (120, 600, 1800, 3600, 7200, 14400, 21600)
# A short-lived certificate gets at least this many attempts between its renewal time and its expiry.
LEAST_ATTEMPTS = 10
# Let's Encrypt's longest rate limit lasts a week.
LONGEST_RETRY_AFTER = 7 * 86400
# An attempt further in the future than this was recorded by a wrong clock.
CLOCK_SKEW = 300


class Certificate(NamedTuple):
    pem: str
    """The chain, then the key."""
    source: str
    """Identifies directory, account and name. Empty if it was found in place: the operator's own."""
    begins: float
    ends: float

    @property
    def due(self) -> float:
        return self.begins + (self.ends - self.begins) * 2 / 3

    @property
    def overdue(self) -> float:
        return self.due + (self.ends - self.due) / 4


class Attempt(NamedTuple):
    source: str
    at: float
    failures: int
    retry_at: float
    error: str


class Record(NamedTuple):
    """What the load balancers tell each other about one VIP."""
    certificates: tuple[Certificate, ...] = ()
    attempt: Attempt | None = None


class Choice(NamedTuple):
    newest: Certificate | None
    """The newest from the configured source, even if it cannot be served: ordering again would not help."""
    served: Certificate | None
    """None: the internal CA's."""
    attempt: Attempt | None

    @property
    def record(self) -> Record:
        return Record(tuple(dict.fromkeys(each for each in (self.newest, self.served) if each)), self.attempt)


def choose(records: Iterable[Record], source: str, now: float, trusted: Callable[[Certificate], bool]) -> Choice:
    """The result does not depend on the order of the records, so all hosts agree once they have heard each other."""
    known = list(records)
    ranked = sorted(
        {each for record in known for each in record.certificates},
        key=lambda each: (each.source == source, each.begins, each.source, each.pem),
        reverse=True,
    )
    attempts = [record.attempt for record in known if record.attempt]
    return Choice(
        newest=next((each for each in ranked if each.source == source), None),
        served=next((each for each in ranked if each.begins <= now < each.ends and trusted(each)), None),
        attempt=max((each for each in attempts if each.source == source and each.at <= now + CLOCK_SKEW), default=None),
    )


def is_due(choice: Choice, now: float) -> bool:
    return choice.newest is None or now >= choice.newest.due


def may_order(choice: Choice, now: float) -> bool:
    return is_due(choice, now) and (choice.attempt is None or now >= choice.attempt.retry_at)


def started(choice: Choice, source: str, now: float) -> Attempt:
    """Counts as a failure until it succeeds, so a host that dies while ordering does not escape the back-off."""
    before = choice.attempt or Attempt(source, now, 0, now, "")
    pause: float = BACK_OFF[min(before.failures, len(BACK_OFF) - 1)]
    if choice.newest and now < choice.newest.ends:
        pause = min(pause, (choice.newest.ends - choice.newest.due) / LEAST_ATTEMPTS)
    return Attempt(source, max(now, before.at + 1), before.failures + 1, now + pause, before.error)


def failed(attempt: Attempt, now: float, error: str, retry_after: float = 0) -> Attempt:
    retry_at = max(attempt.retry_at, now + min(retry_after, LONGEST_RETRY_AFTER))
    return attempt._replace(at=max(now, attempt.at + 1), retry_at=retry_at, error=error)


def succeeded(attempt: Attempt, now: float, certificate: Certificate) -> Attempt:
    if now >= certificate.due:
        return failed(attempt, now, "the new certificate is already due for renewal; check this host's clock")
    return Attempt(attempt.source, max(now, attempt.at + 1), 0, now, "")
