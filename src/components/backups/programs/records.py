"""Leases and status, in the cluster's database: its quorum decides which host works, also with one of them down."""
import json
import os
import secrets
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from settings import Failure, Json, Settings, log

LEASE_SECONDS = 120
# Longer than a failover of the database.
RETRY_SECONDS = 45
# Rows in one statement: each statement costs a connection.
BATCH = 400

TABLES = ["leases (name VARCHAR(64) PRIMARY KEY, holder VARCHAR(255) NOT NULL, ends BIGINT NOT NULL)",
          "records (name VARCHAR(128) PRIMARY KEY, value MEDIUMTEXT NOT NULL)"]

# after-restore.sh appends it to the cloud's id.
RESTORED = "-restored"


class Busy(Failure):
    pass


class Records:
    def __init__(self, settings: Settings, patience: float = RETRY_SECONDS) -> None:
        self.settings, self.patience = settings, patience

    def sql(self, statement: str, *values: object) -> list[Any]:
        """Every statement is safe to repeat."""
        import pymysql

        deadline = time.monotonic() + self.patience
        while True:
            try:
                with pymysql.connect(**self.settings.database, autocommit=True, connect_timeout=5, read_timeout=10,
                                     write_timeout=10) as connection, connection.cursor() as cursor:
                    cursor.execute(statement, values)
                    return list(cursor.fetchall())
            except pymysql.Error as error:
                if time.monotonic() >= deadline or isinstance(error, pymysql.ProgrammingError):
                    raise Failure(f"the database refused: {error.args[-1]}") from None
                time.sleep(2)

    def set_up(self) -> None:
        """A new database is a new cloud, whatever its name: its retention leaves the old one's backups alone."""
        for table in TABLES:
            self.sql(f"CREATE TABLE IF NOT EXISTS {table}")
        cloud = {"id": f"{self.settings.cluster}-{secrets.token_hex(4)}", "since": time.time()}
        self.sql("INSERT IGNORE INTO records VALUES ('cloud', %s)", json.dumps(cloud))

    def cloud_ids(self) -> list[str]:
        """The id for new backups, then the one that 0.2.0 uses after a restore of the control plane."""
        own = self.get("cloud")["id"].removesuffix(RESTORED)
        return [own, own + RESTORED]

    def get(self, name: str) -> Json:
        return next((json.loads(row[0]) for row in self.sql("SELECT value FROM records WHERE name = %s", name)), {})

    def under(self, prefix: str) -> dict[str, Json]:
        rows = self.sql("SELECT name, value FROM records WHERE name LIKE %s", f"{prefix}/%")
        return {name.removeprefix(f"{prefix}/"): json.loads(value) for name, value in rows}

    def update(self, name: str, /, **values: object) -> None:
        """Only the holder of the lease writes."""
        before = self.get(name)
        if {**before, **values} != before:
            self.replace({name: {**before, **values}})

    def replace(self, records: dict[str, Json]) -> None:
        for names in batches(list(records)):
            self.sql("REPLACE INTO records VALUES " + ", ".join(["(%s, %s)"] * len(names)),
                     *(value for name in names for value in (name, json.dumps(records[name]))))

    def remove(self, *names: str) -> None:
        for some in batches(list(names)):
            self.sql(f"DELETE FROM records WHERE name IN ({', '.join(['%s'] * len(some))})", *some)

    def holder(self, lane: str) -> str:
        rows = self.sql("SELECT holder FROM leases WHERE name = %s AND ends >= UNIX_TIMESTAMP()", lane)
        return str(rows[0][0]) if rows else ""

    @contextmanager
    def lease(self, lane: str) -> Iterator[None]:
        """This process ends before the lease does, if it cannot renew it."""
        me = f"{self.settings.host.name} {secrets.token_hex(8)}"
        self.sql("INSERT IGNORE INTO leases VALUES (%s, '', 0)", lane)
        self.sql("UPDATE leases SET holder = %s, ends = UNIX_TIMESTAMP() + %s "
                 "WHERE name = %s AND ends < UNIX_TIMESTAMP()", me, LEASE_SECONDS, lane)
        if (holder := self.holder(lane)) != me:
            raise Busy(f"{holder.split(' ')[0] or 'another host'} is running a {lane}; "
                       f"if it has died, its lock ends within {LEASE_SECONDS} s")
        over = threading.Event()
        threading.Thread(target=self.renew, args=(lane, me, over), daemon=True).start()
        try:
            yield
        finally:
            over.set()
            with suppress(Failure):
                self.sql("UPDATE leases SET ends = 0 WHERE name = %s AND holder = %s", lane, me)

    def renew(self, lane: str, me: str, over: threading.Event) -> None:
        once = Records(self.settings, patience=0)
        renewed = time.monotonic()
        while not over.wait(LEASE_SECONDS / 12):
            asked = time.monotonic()
            with suppress(Failure):
                once.sql("UPDATE leases SET ends = UNIX_TIMESTAMP() + %s WHERE name = %s AND holder = %s AND ends > 0",
                         LEASE_SECONDS, lane, me)
                renewed = asked if once.holder(lane) == me else float("-inf")
            if time.monotonic() - renewed > LEASE_SECONDS * 2 / 3 and not over.is_set():
                log(f"the lock of the {lane} was lost")
                # Not an exception: clean-up might remove what the next holder has made.
                os.kill(os.getpid(), signal.SIGKILL)


def batches(names: list[str]) -> list[list[str]]:
    return [names[start:start + BATCH] for start in range(0, len(names), BATCH)]
