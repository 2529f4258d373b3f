#!/bin/sh
# Corrects the scheduler's records in a restored database, before any service starts. Safe to repeat.
# The database may predate scheduled backups, and the hosts may still run the programs of 0.2.0.
mariadb <<'SQL'
CREATE DATABASE IF NOT EXISTS @DATABASE@;
USE @DATABASE@;
CREATE TABLE IF NOT EXISTS records (name VARCHAR(128) PRIMARY KEY, value MEDIUMTEXT NOT NULL);

-- Retention waits for `hastack backups release`.
REPLACE INTO records VALUES ('hold', JSON_OBJECT('since', UNIX_TIMESTAMP()));

-- 0.2.0 ignores the hold, but expires only backups with its cloud's id. Later releases strip the suffix (records.py).
UPDATE records SET value = JSON_SET(value, '$.id', CONCAT(JSON_VALUE(value, '$.id'), '-restored'))
  WHERE name = 'cloud' AND JSON_VALUE(value, '$.id') NOT LIKE '%-restored';

-- A restore that was under way during the backup may have finished since, and its instance may be in use.
-- No object has the changed mark, so clean-up removes only the temporary role and key pair.
UPDATE records SET value = JSON_SET(value, '$.mark', CONCAT('kept-', JSON_VALUE(value, '$.mark')))
  WHERE name = 'pending/restore' AND NOT JSON_CONTAINS_PATH(value, 'one', '$.complete');
-- Its owner may have stopped the instance since.
UPDATE records SET value = JSON_SET(value, '$.start', FALSE) WHERE name = 'pending/restore';
SQL
