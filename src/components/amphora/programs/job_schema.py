"""Creates TaskFlow's tables: job_schema.py OCTAVIA_CONF. Written by hastack; local changes are overwritten.

`octavia-db-manage upgrade_persistence` fails, because Debian's python3-taskflow 5.12 lacks its migrations.
"""
import configparser
import sys

import sqlalchemy
from sqlalchemy.dialects.mysql import LONGTEXT
from taskflow.persistence.backends.sqlalchemy import tables

# The last migration of TaskFlow 5.12.
REVISION = "40fc8c914bd2"
# Only the migrations create them, and a later one drops them by name.
INDEXES = {"logbooks": "logbook_uuid_idx", "flowdetails": "flowdetails_uuid_idx", "atomdetails": "taskdetails_uuid_idx"}

config = configparser.ConfigParser(interpolation=None, strict=False)
config.read(sys.argv[1])
metadata = sqlalchemy.MetaData()
for table in tables.fetch(metadata):
    for column in table.columns:
        # As the migrations do: the state of a job exceeds the 64 KiB of TEXT.
        if isinstance(column.type, tables.JSONType):
            column.type = LONGTEXT()
with sqlalchemy.create_engine(config["task_flow"]["persistence_connection"]).begin() as connection:
    metadata.create_all(connection)
    for name, index in INDEXES.items():
        connection.exec_driver_sql(f"CREATE INDEX IF NOT EXISTS {index} ON {name} (uuid)")
    connection.exec_driver_sql("CREATE TABLE IF NOT EXISTS alembic_version (version_num VARCHAR(32) PRIMARY KEY)")
    connection.exec_driver_sql("REPLACE INTO alembic_version VALUES (%s)", (REVISION,))
