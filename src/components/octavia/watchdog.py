"""Ends changes of load balancers that nobody is working on, and counts failed load balancers for Prometheus.

Usage: watchdog.py OCTAVIA_CONF SECONDS METRICS_FILE

The OVN provider queues a change in the memory of one API process. If that process dies, the load balancer stays
PENDING, and Octavia refuses to change or delete it. After SECONDS this program records the failure as the provider
would: the object that was being changed goes to ERROR, and its parents back to ACTIVE. It changes only
provisioning_status, and nothing in OVN. Every Octavia host runs it; row locks keep them apart.

Jobs of the amphora provider outlive their worker, except those that it has received and not yet posted to the jobboard,
or that TaskFlow discards because the database is down when they begin. They get AMPHORA_SECONDS.
"""
from __future__ import annotations

import configparser
import os
import sys
from typing import Any
from urllib.parse import parse_qs, unquote, urlsplit

import pymysql

PENDING = "provisioning_status IN ('PENDING_CREATE', 'PENDING_UPDATE', 'PENDING_DELETE')"
AGE = 'TIMESTAMPDIFF(SECOND, COALESCE(updated_at, created_at), UTC_TIMESTAMP())'
OF_POOL = '(SELECT load_balancer_id FROM pool WHERE pool.id = pool_id)'
OF_LISTENER = '(SELECT load_balancer_id FROM listener WHERE listener.id = listener_id)'
# Table: its depth below the load balancer, and the load balancer's id.
TABLES = {
    'load_balancer': (0, 'id'),
    'listener': (1, 'load_balancer_id'),
    'pool': (2, 'load_balancer_id'),
    'member': (3, OF_POOL),
    'health_monitor': (3, OF_POOL),
    'l7policy': (2, OF_LISTENER),
    'l7rule': (3, f'(SELECT {OF_LISTENER} FROM l7policy WHERE l7policy.id = l7policy_id)'),
}
# Longer than Octavia's own time-outs for building an amphora.
HOPELESS = 1800
# A job may also wait for a free worker.
AMPHORA_SECONDS = 2 * HOPELESS


def connect(conf: str) -> Any:
    parser = configparser.ConfigParser(interpolation=None, strict=False)
    parser.read(conf)
    url = urlsplit(parser['database']['connection'])
    return pymysql.connect(
        host=url.hostname, port=url.port or 3306, user=url.username, password=unquote(url.password or ''),
        database=url.path[1:], ssl={'ca': parse_qs(url.query)['ssl_ca'][0]},
        connect_timeout=10, read_timeout=30, write_timeout=30)


def pending_balancers(cursor: Any) -> list[str]:
    queries = [f'SELECT {owner} FROM {table} WHERE {PENDING}' for table, (_, owner) in TABLES.items()]
    cursor.execute(' UNION '.join(queries))
    return [balancer for balancer, in cursor.fetchall()]


def outcome(table: str, status: str, deepest: int | None, provider: str) -> str:
    depth = TABLES[table][0]
    # An OVN load balancer in ERROR can only be deleted, so one that was serving must not end there. With amphorae
    # the lost job may have been a failover, which the operator must repeat.
    spared = depth != deepest or (depth == 0 and provider == 'ovn')
    return 'ACTIVE' if status == 'PENDING_UPDATE' and spared else 'ERROR'


def release(cursor: Any, balancer: str, seconds: int) -> None:
    # The API takes the same lock before any change.
    if not cursor.execute("SELECT provider FROM load_balancer WHERE id = %s AND provider IN ('ovn', 'amphora') "
                          "AND provisioning_status != 'DELETED' FOR UPDATE", [balancer]):
        return
    provider, = cursor.fetchone()
    if provider == 'amphora':
        seconds = AMPHORA_SECONDS
    rows = []
    for table, (_, owner) in TABLES.items():
        cursor.execute(f'SELECT id, provisioning_status, {AGE} FROM {table} WHERE {PENDING} AND {owner} = %s',
                       [balancer])
        rows += [(table, *row) for row in cursor.fetchall()]
    if not rows or min(age for *_, age in rows) < seconds:
        return
    depths = [TABLES[table][0] for table, *_ in rows]
    # If the load balancer is not among them, the change was done: after a monitor's update, the provider forgets
    # to report the listeners.
    deepest = max(depths) if 0 in depths else None
    for table, row, status, age in rows:
        result = outcome(table, status, deepest, provider)
        cursor.execute(f'UPDATE {table} SET provisioning_status = %s, updated_at = UTC_TIMESTAMP() '
                       'WHERE id = %s AND provisioning_status = %s', [result, row, status])
        print(f'load balancer {balancer}: {table} {row} was {status} for {age} s and is now {result}')


def write_metrics(cursor: Any, target: str) -> None:
    cursor.execute("SELECT COUNT(*) FROM load_balancer WHERE provisioning_status = 'ERROR' "
                   f'OR ({PENDING} AND {AGE} > {HOPELESS}) '
                   "OR id IN (SELECT load_balancer_id FROM amphora WHERE status = 'FAILOVER_STOPPED')")
    with open(f'{target}.new', 'w', encoding='utf-8') as file:
        file.write(f'hastack_octavia_failed_load_balancers {cursor.fetchone()[0]}\n')
    os.replace(f'{target}.new', target)


def main(conf: str, seconds: str, target: str) -> None:
    try:
        with connect(conf) as connection, connection.cursor() as cursor:
            balancers = pending_balancers(cursor)
            connection.commit()
            for balancer in balancers:
                release(cursor, balancer, int(seconds))
                connection.commit()
            if os.path.isdir(os.path.dirname(target)):
                write_metrics(cursor, target)
    except pymysql.OperationalError as error:
        # Client errors and conflicts: the database is away or failing over, which has checks of its own.
        if error.args[0] < 2000 and error.args[0] not in (1047, 1205, 1213):
            raise
        print(f'trying again later: {error}')


if __name__ == '__main__':
    main(*sys.argv[1:])
