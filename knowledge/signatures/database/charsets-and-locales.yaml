# Character sets, collations, locales and time zones in MariaDB and MySQL.

signatures:
  - id: database.collation-unknown
    severity: warning
    layer: database
    title: The database does not know a collation or character set
    pattern: "/Unknown (?:collation|character set): '(?<name>[^']+)'/"
    hints: [Unknown collation, Unknown character set]
    says: the database does not know {name}
    symptom: A restored copy stops halfway.
    meaning: 'utf8mb4_0900_… is of MySQL 8, uca1400_… of MariaDB 10.10 and later: older or other servers lack them. At the start of the server: collation-server is misspelt or has a semicolon behind it.'
    now:
      - "`sed -E 's/utf8mb4_(0900|uca1400)_ai_ci/utf8mb4_general_ci/g' COPY.sql > NEW.sql`, and load that"
    prevent: Copy between servers of one kind; databases of OpenStack are made with utf8mb3 or utf8mb4 and its general collation.
    source: 'MariaDB manual: Supported character sets and collations'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR 1273 (HY000) at line 25: Unknown collation: 'utf8mb4_0900_ai_ci'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z collation_server utf8mb4_general_ci

  - id: database.collations-mixed
    severity: warning
    layer: database
    title: Columns of different collations are compared
    pattern: '/Illegal mix of collations \((?<first>\w+),\w+\)(?: and|,) \((?<second>\w+),/'
    hints: [Illegal mix of collations]
    says: '{first} is compared with {second}'
    symptom: Some requests fail with 500, or `db sync` stops.
    meaning: 'Tables were made under different defaults, before and after an upgrade or a restore. With COERCIBLE beside latin1: a name with characters that a latin1 table cannot hold.'
    now:
      - '`mariadb -e "select table_name, table_collation from information_schema.tables where table_schema=''DATABASE''"`'
      - 'After a dump, for the odd ones: `ALTER TABLE NAME CONVERT TO CHARACTER SET SET_OF_THE_OTHERS COLLATE THEIR_COLLATION`; in Galera that holds all writes while it runs'
    prevent: Set character_set_server and collation_server, and keep them over upgrades.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] pymysql.err.OperationalError: (1267, "Illegal mix of collations (utf8mb3_general_ci,IMPLICIT) and (utf8mb3_uca1400_ai_ci,IMPLICIT) for operation ''=''")'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z collation_server utf8mb3_general_ci

  - id: database.character-set-unfit
    severity: critical
    layer: database
    title: Character set and collation of the database do not fit
    pattern: /COLLATION '(?<collation>\w+)' is not valid for CHARACTER SET '(?<set>\w+)'|Character set '(?<name>[^']{1,40})' is not a compiled character set/
    hints: [is not valid for CHARACTER SET, is not a compiled character set]
    says: The database refuses {collation}{name} for {set}
    symptom: The server does not start, or a table is not made.
    meaning: '`character-set-server` and `collation-server` come from different files, or only one of them is set: the name of a collation begins with that of its set. The set is written utf8 or utf8mb4, never utf-8.'
    now:
      - '`my_print_defaults --mysqld | grep -e character -e collation`: the last of each counts'
      - Set both in the file that is read last, such as `utf8mb4` and `utf8mb4_general_ci`
    prevent: Always set the two together.
    source: MariaDB 10.11, tried with such files
    audit: [DB44]
    matches:
      - 2026-11-21 12:03:04 0 [ERROR] COLLATION 'utf8_general_ci' is not valid for CHARACTER SET 'utf8mb4'
      - "Nov 21 12:03:04 ctl2 sh[812]: mariadbd: Character set 'utf-8' is not a compiled character set and is not specified in the 'Index.xml' file"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Using character set utf8mb4

  - id: database.tables-not-utf8
    severity: warning
    layer: database
    title: The tables of a service are not in UTF-8
    pattern: /Tables "(?<tables>[^"]{1,120})" have non utf8 collation/
    hints: [have non utf8 collation]
    says: 'tables are not in UTF-8: {tables}'
    symptom: '`db sync` stops.'
    meaning: The database was made while the server had latin1 as its default.
    now:
      - 'After a dump, since utf8 holds no characters of four bytes: `ALTER DATABASE NAME CHARACTER SET utf8; ALTER TABLE NAME.TABLE CONVERT TO CHARACTER SET utf8;` for each, then `db sync`'
      - '`character-set-server = utf8` and `collation-server = utf8_general_ci` in [mysqld]'
    prevent: Set the character set before the first database is made.
    source: 'oslo.db: the messages of older releases'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] ValueError: Tables "migrate_version" have non utf8 collation, please make sure all tables are CHARSET=utf8'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [-] ValueError: no tables'

  - id: database.driver-too-old
    severity: warning
    layer: database
    title: The driver does not know the character set of the server
    pattern: '/^KeyError: 255\s*$|Unknown (?:initial )?character set index (?:for field )?''?\d{1,4}/'
    hints: ['KeyError: 255', character set index]
    says: the driver does not know the character set of the server
    symptom: Each connection fails at once.
    meaning: 'If this comes from PyMySQL or Connector/J: the server greets with a collation that the driver lacks, such as 255, the default of MySQL 8.'
    now:
      - Upgrade the driver; or set `collation-server = utf8mb4_general_ci` with `character-set-server = utf8mb4`
    prevent: Upgrade drivers before the server.
    source: PyMySQL, commit cee5945; MySQL Connector/J LocalizedErrorMessages.properties
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: KeyError: 255'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: KeyError: 2551'

  - id: database.client-character-set
    severity: warning
    layer: database
    title: A client of the database does not know its character set
    pattern: '/Can''t initialize character set (?<name>[\w-]{1,40}) \(path: /'
    hints: [Can't initialize character set]
    says: the client does not know the character set {name}
    symptom: This client does not connect.
    meaning: It is written utf8 or utf8mb4, never utf-8, and a collation is no character set. Or the client library is older than that set.
    now:
      - Correct `default-character-set` under [client] or [mysql], or `charset=` in the address
    prevent: Write utf8mb4.
    source: MariaDB Connector/C libmariadb/ma_errmsg.c; seen with MariaDB 11.8
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: ERROR 2019 (00000): Can't initialize character set utf-8 (path: compiled_in)"
    nearMisses:
      - "Dec 27 12:43:02 ctl1 sh[812]: Can't initialize timers"

  - id: database.locale-unknown
    severity: critical
    layer: database
    title: The database does not know a locale
    pattern: '/(?:^|\[ERROR\] )Unknown locale: ''(?<name>[^'']{0,40})''/'
    hints: ["Unknown locale: '"]
    programs: /maria|mysql/
    says: the database does not know the locale {name}
    symptom: The database does not start on this host.
    meaning: lc_messages and lc_time_names take a language with its country and no character set, such as en_US.
    now:
      - '`my_print_defaults --mysqld | grep lc.`; write `en_US`, or remove the line'
    prevent: Run `hastack audit /etc` before a restart.
    source: MariaDB sql/mysqld.cc; seen with MariaDB 11.8
    audit: [DC13]
    matches:
      - "2026-12-27 12:43:02 0 [ERROR] Unknown locale: 'en_US.UTF-8'"
    nearMisses:
      - "Dec 27 12:43:02 ctl1 sh[812]: ERROR 1649 (HY000) at line 1: Unknown locale: 'xx'"

  - id: database.time-zone-unknown
    severity: critical
    layer: database
    title: The database does not know its default time zone
    pattern: /Illegal or unknown default time zone '(?<zone>[^']{1,60})'/
    hints: [unknown default time zone]
    says: The database does not know the time zone {zone}
    symptom: The database does not start on this host.
    meaning: Names of zones need the time zone tables, and those are empty.
    now:
      - Write `default_time_zone = '+00:00'`
      - Or start without the line, run `mysql_tzinfo_to_sql /usr/share/zoneinfo | mysql mysql`, and put it back
    prevent: Use an offset.
    source: 'MariaDB: sql/tztime.cc'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] Fatal error: Illegal or unknown default time zone 'UTC'"
    nearMisses:
      - 2026-11-21 12:03:04 0 [Note] Using time zone SYSTEM

  - id: database.zone-tables-empty
    severity: warning
    layer: database
    title: The database knows no names of time zones
    pattern: "/Unknown or incorrect time zone: '(?<zone>[^']{1,60})'/"
    hints: [Unknown or incorrect time zone]
    says: the database does not know the zone {zone}
    symptom: A client cannot set its time zone.
    meaning: The time zone tables of a new server are empty.
    now:
      - '`mysql_tzinfo_to_sql /usr/share/zoneinfo | mysql mysql`'
    prevent: Load them with the installation.
    source: MariaDB 11.8, tried
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR 1298 (HY000): Unknown or incorrect time zone: 'Europe/Oslo'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: time_zone SYSTEM'
