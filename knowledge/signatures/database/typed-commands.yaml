# Refusals that mean an outage in the log of a service, and only a failed command where the client prints them.
# Each has the causes and the steps of the signature that it stands instead of.

shared:
  # How mariadb, its dump and its admin tool, phpMyAdmin and Workbench begin an error of the server.
  printed: '(?:(?:^|ERROR )\d{4} ?\([\dA-Z]{5}\)(?: at line \d{1,9})?: ?|ERROR \d{4}: |(?:^|#)\d{4} - |Error Code: \d{4}\.? |(?:mysqldump|mariadb-dump): Couldn''t execute ''.{1,300}?'': |Got error: \d{4}: "?|^error: '')'

signatures:
  - id: database.command-not-loggable
    extends: database.statement-logging
    severity: warning
    pattern: /<<database.printed>>.{0,30}?(?:<<base.pattern>>)/
    instead: [database.statement-logging]
    symptom: This command was refused; the server runs.
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1665 (HY000): Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT = STATEMENT'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: (1665, 'Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT = STATEMENT')"

  - id: database.command-collation-unfit
    extends: database.character-set-unfit
    severity: warning
    pattern: /<<database.printed>>(?:<<base.pattern>>)/
    instead: [database.character-set-unfit]
    symptom: This command was refused; the server runs.
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1253 (42000): COLLATION 'utf8_bin' is not valid for CHARACTER SET 'utf8mb4'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1253, "COLLATION ''utf8_bin'' is not valid for CHARACTER SET ''utf8mb4''")'

  - id: database.restore-meets-files
    extends: database.directory-not-empty
    severity: warning
    pattern: /(?=Original data directory)(?:<<base.pattern>>)/
    instead: [database.directory-not-empty]
    symptom: The restore was refused; nothing was changed.
    matches:
      - 'Dec 27 12:56:11 ctl1 sh[812]: Original data directory /var/lib/mysql is not empty!'
    nearMisses:
      - 'Dec 27 12:56:11 ctl1 mysqld[812]: --initialize specified but the data directory has files in it'

  - id: database.log-in-refused
    extends: database.access-denied
    severity: warning
    # The server writes the bare message for every mistyped password.
    pattern: /(?:<<database.printed>>|^)(?:<<base.pattern>>)/
    instead: [database.access-denied, database.cannot-connect]
    symptom: This log-in failed; the server runs. A service that is refused each time is down.
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1045 (28000): Access denied for user 'nova'@'ctl1' (using password: YES)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1045, "Access denied for user ''nova''@''ctl1'' (using password: YES)")'

  - id: database.command-host-not-allowed
    extends: database.host-not-allowed
    severity: warning
    pattern: /<<database.printed>>(?:<<base.pattern>>)/
    instead: [database.host-not-allowed, database.cannot-connect]
    symptom: This command was refused; the server runs.
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1130 (HY000): Host '10.0.0.5' is not allowed to connect to this MariaDB server"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1130, "Host ''10.0.0.5'' is not allowed to connect to this MariaDB server")'

  - id: database.command-account-locked
    extends: database.account-locked
    severity: warning
    pattern: /<<database.printed>>(?:<<base.pattern>>)/
    instead: [database.account-locked]
    symptom: This command was refused; the server runs.
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 4151 (HY000): Access denied, this account is locked'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (4151, 'Access denied, this account is locked')"

  - id: database.command-engine-unknown
    extends: database.engine-unknown
    severity: warning
    # Without InnoDB no service has its tables.
    pattern: /<<database.printed>>(?!.{0,30}'InnoDB')(?:<<base.pattern>>)/
    instead: [database.engine-unknown]
    symptom: This command was refused; the server runs.
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1286 (42000): Unknown storage engine 'FEDERATED'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1286, "Unknown storage engine ''FEDERATED''")'

  - id: database.command-log-in-method
    extends: database.log-in-method
    severity: warning
    pattern: /<<database.printed>>(?:<<base.pattern>>)/
    instead: [database.log-in-method, database.cannot-connect]
    symptom: This command was refused; the server runs.
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1524 (HY000): Plugin 'unix_socket' is not loaded"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1524, "Plugin ''unix_socket'' is not loaded")'

  - id: database.command-misses-object
    extends: database.schema-old
    severity: warning
    pattern: /(?=<<database.printed>>).{0,60}?(?:<<base.pattern>>)/
    instead: [database.schema-old, database.cannot-connect]
    symptom: This command was refused; the server runs.
    matches:
      - "2026-11-21T12:03:04.123456789Z mysqldump: Couldn't execute 'show create table b': Table 'a.b' doesn't exist (1146)"
      - "2026-11-21T12:03:04.123456789Z mysqldump: Got error: 1049: Unknown database 'x' when selecting the database"
      - "2026-11-21T12:03:04.123456789Z #1146 - Table 'a.b' doesn't exist"
      - "2026-11-21T12:03:04.123456789Z ERROR 1146: Table 'a.b' doesn't exist"
      - "2026-11-21T12:03:04.123456789Z Error Code: 1054. Unknown column 'a' in 'field list'"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1146 (42S02): Table 'nova.services' doesn't exist"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1146, "Table ''nova.services'' doesn''t exist")'

  - id: database.command-without-tls
    extends: database.tls-required
    severity: warning
    pattern: /<<database.printed>>(?:<<base.pattern>>)/
    instead: [database.tls-required]
    symptom: This command was refused; the server runs.
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 3159 (HY000): Connections using insecure transport are prohibited'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (3159, "Connections using insecure transport are prohibited")'

  - id: database.command-read-only
    extends: database.read-only
    severity: warning
    pattern: /<<database.printed>>.{0,30}?(?:<<base.pattern>>)/
    instead: [database.read-only]
    symptom: This command was refused; the server runs.
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1290 (HY000): The MariaDB server is running with the --read-only option'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OperationalError: (1290, "The MariaDB server is running with the --read-only option")'
