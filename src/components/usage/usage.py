"""Keeps the usage ledger in the database hastack_usage. Only reads the tables of Nova, Cinder and Keystone.

setup            creates the database and its tables
record           looks once
serve            looks every 30 seconds
age              prints how old the last look is; fails if that makes a gap
report FROM TO   prints the sums between two times, in seconds since the epoch, as JSON

Every database host runs it. A look is one transaction that updates the row of `state`, so of two at once one fails.
Nothing is ever deleted from the ledger.
"""
from __future__ import annotations

import json
import os
import sys
import time
from typing import Any

import pymysql

from usage_periods import Holding, Period, Row, add_up, changes

SOCKET = '/run/mysqld/mysqld.sock'
EVERY = 30
# A longer time between two looks is reported: changes that followed each other in it were not seen.
GAP = 180
# Rows deleted this long before the previous look are read again: clocks differ, and commits come late.
OVERLAP = 600
CONFLICT = 1213

TABLES = [
    'state (id TINYINT PRIMARY KEY, first_look BIGINT NOT NULL, last_look BIGINT NOT NULL)',
    'gaps (began BIGINT PRIMARY KEY, ended BIGINT NOT NULL)',
    'projects (id VARCHAR(255) PRIMARY KEY, name TEXT NOT NULL, domain TEXT NOT NULL, managed BOOL NOT NULL)',
    """periods (resource CHAR(36), began BIGINT, ended BIGINT, project VARCHAR(255) NOT NULL, vcpus INT NOT NULL,
       memory_mib INT NOT NULL, disk_gib INT NOT NULL, volume_gib INT NOT NULL,
       PRIMARY KEY (resource, began), KEY (ended))""",
]
PERIODS = 'SELECT resource, began, ended, project, vcpus, memory_mib, disk_gib, volume_gib FROM hastack_usage.periods'
TIMES = """UNIX_TIMESTAMP(created_at), UNIX_TIMESTAMP(launched_at), UNIX_TIMESTAMP(COALESCE(updated_at, created_at)),
    IF(deleted = 0, NULL, UNIX_TIMESTAMP(deleted_at))"""
RECENT = 'launched_at IS NOT NULL AND project_id IS NOT NULL AND (deleted = 0 OR deleted_at >= FROM_UNIXTIME(%s))'
# The flavor's root disk does not exist where the instance boots from a volume.
INSTANCES = f"""SELECT uuid, project_id, vcpus, memory_mb, COALESCE(ephemeral_gb, 0) + IF(EXISTS(
      SELECT 1 FROM nova.block_device_mapping AS mapping
      WHERE mapping.instance_uuid = i.uuid AND boot_index = 0 AND destination_type = 'volume'), 0, root_gb),
    0, vm_state = 'shelved_offloaded', {TIMES}, LEFT(task_state, 7) <=> 'resize_'
    FROM nova.instances AS i WHERE {RECENT}"""
# The target of a migration is a second row of the same volume.
VOLUMES = f"""SELECT id, project_id, 0, 0, 0, size, 0, {TIMES}, 0 FROM cinder.volumes
    WHERE {RECENT} AND LEFT(COALESCE(migration_status, ''), 7) != 'target:'"""
PROJECTS = """SELECT p.id, p.name, d.name,
      EXISTS(SELECT 1 FROM keystone.project_tag AS t WHERE t.project_id = p.id AND LEFT(t.name, 8) = 'hastack:')
    FROM keystone.project AS p JOIN keystone.project AS d ON d.id = p.domain_id WHERE NOT p.is_domain"""


class Database:
    def __init__(self) -> None:
        self.connection = pymysql.connect(unix_socket=SOCKET, user='root', charset='utf8mb4', read_timeout=120,
                                          init_command="SET time_zone = '+00:00', wsrep_sync_wait = 1")

    def ask(self, sql: str, *values: object) -> list[Any]:
        with self.connection.cursor() as cursor:
            cursor.execute(sql, values or None)
            return list(cursor.fetchall())

    def periods(self, where: str, *values: object) -> list[Period]:
        rows = self.ask(f'{PERIODS} WHERE {where}', *values)
        return [Period(row[0], row[1], row[2], Holding(*row[3:])) for row in rows]

    def write(self, table: str, rows: list[tuple[object, ...]]) -> None:
        if rows:
            with self.connection.cursor() as cursor:
                cursor.executemany(f"REPLACE INTO hastack_usage.{table} VALUES ({', '.join(['%s'] * len(rows[0]))})",
                                   rows)

    def looks(self) -> tuple[int, int, int]:
        """The first look, the last one, and now. Zero: none yet."""
        first, last, now = self.ask('SELECT first_look, last_look, UNIX_TIMESTAMP() FROM hastack_usage.state')[0]
        return first, last, now


def setup(db: Database) -> None:
    db.ask('CREATE DATABASE IF NOT EXISTS hastack_usage CHARACTER SET utf8mb4 COLLATE utf8mb4_bin')
    for table in TABLES:
        db.ask(f'CREATE TABLE IF NOT EXISTS hastack_usage.{table}')
    db.ask('INSERT IGNORE INTO hastack_usage.state VALUES (1, 0, 0)')


def record(db: Database, pause: int = 0) -> None:
    """Does nothing within `pause` seconds of another host's look."""
    db.ask('SELECT 1 FROM hastack_usage.state FOR UPDATE')
    first, last, now = db.looks()
    if 0 <= now - last < pause:
        return
    since = min(last, now)
    rows = current_rows(db, max(0, since - OVERLAP))
    latest = {period.resource: period for period in db.periods('ended IS NULL')}
    # Purged before its deletion was seen: it counts for as long as it is known to have existed.
    written = [latest[gone]._replace(ended=max(since, latest[gone].began)) for gone in latest.keys() - rows.keys()]
    for resource, row in rows.items():
        known = latest.get(resource)
        if known is None and first != 0:
            known = next(iter(db.periods('resource = %s ORDER BY began DESC LIMIT 1', resource)), None)
        written += changes(row, known, since, now)
    db.write('periods', [(*period[:3], *period.holding) for period in written])
    db.write('projects', list(set(db.ask(PROJECTS)) - set(db.ask('SELECT * FROM hastack_usage.projects'))))
    db.write('gaps', [(last, now)] if first != 0 and now - last > GAP else [])
    db.ask('UPDATE hastack_usage.state SET first_look = %s, last_look = %s', first or now, now)


def current_rows(db: Database, deleted_since: int) -> dict[str, Row]:
    has_cinder = db.ask("SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'cinder' "
                        "AND TABLE_NAME = 'volumes'")
    found = db.ask(INSTANCES, deleted_since) + (db.ask(VOLUMES, deleted_since) if has_cinder else [])
    return {row[0]: Row(row[0], Holding(row[1], *(int(size or 0) for size in row[2:6])), bool(row[6]), *row[7:])
            for row in found}


def report(db: Database, start: int, end: int) -> None:
    first, last, now = db.looks()
    by_project, by_day = add_up(db.periods('began < %s AND (ended IS NULL OR ended > %s)', end, start),
                                start, min(end, last))
    names = {row[0]: {'name': row[1], 'domain': row[2], 'managed': bool(row[3])}
             for row in db.ask('SELECT * FROM hastack_usage.projects')}
    gaps = db.ask('SELECT began, ended FROM hastack_usage.gaps ORDER BY began')
    print(json.dumps({
        'firstLook': first or now,
        'lastLook': last or now,
        'gaps': gaps + ([(last, now)] if first != 0 and now - last > GAP else []),
        'projects': [{'id': project, **names.get(project, {}), 'sums': sums} for project, sums in by_project.items()],
        'days': sorted(by_day.items()),
    }))


def age(db: Database) -> None:
    _, last, now = db.looks()
    print(f'last recorded {now - last} s ago' if last else 'never recorded')
    sys.exit(now - last > GAP)


def run(command: str, *numbers: int) -> None:
    db = Database()
    try:
        COMMANDS[command](db, *numbers)
        db.connection.commit()
    except pymysql.OperationalError as error:
        # Another host's look was committed first.
        if command != 'record' or error.args[0] != CONFLICT:
            raise
    finally:
        db.connection.close()


def serve() -> None:
    while True:
        try:
            # Of two servers with a mirror, the database runs on one.
            if os.path.exists(SOCKET):
                run('record', EVERY * 2 // 3)
        except pymysql.Error as error:
            print(f'not recorded: {error}', file=sys.stderr, flush=True)
        time.sleep(EVERY)


COMMANDS: dict[str, Any] = {'setup': setup, 'record': record, 'age': age, 'report': report}

if __name__ == '__main__':
    try:
        serve() if sys.argv[1] == 'serve' else run(sys.argv[1], *map(int, sys.argv[2:]))
    except pymysql.Error as failure:
        sys.exit(f'the database refused: {failure}')
