# Finding and parsing my.cnf of MariaDB and MySQL.

signatures:
  - id: database.option-file-broken
    severity: critical
    layer: database
    title: An option file cannot be read as one
    pattern: /(?:Found option without preceding group|Wrong group definition) in config file:? (?<file>\S+)/
    hints: [without preceding group, Wrong group definition]
    says: '{file} has no proper group heading'
    symptom: 'What reads this file does not start: the server, its clients, or both.'
    meaning: An option stands above the first heading such as [mysqld], a bracket is missing, or an editor put a byte order mark before the heading. Each included file needs a heading of its own.
    now:
      - '`head -5 FILE | cat -A`: M-oM-;M-? is a byte order mark'
      - Put `[mysqld]` above the options; `my_print_defaults --mysqld` must list them
    prevent: Run my_print_defaults after each change.
    source: 'MariaDB: mysys/my_default.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: error: Found option without preceding group in config file: /etc/mysql/conf.d/galera.cnf at line: 1'
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: error: Wrong group definition in config file: /etc/my.cnf at line 3'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: Starting MariaDB 10.11.6 as process 812'

  - id: database.line-no-option
    severity: critical
    layer: database
    title: A line of my.cnf is not NAME = VALUE
    pattern: '/(?<=^|(?:mysqld|mariadbd)[\w.-]{0,12}: |(?<!: )\[(?:ERROR|Server)\] )(?:unknown (?:variable ''|option ''--)(?:--|[\w-]{1,60}[ :])|ambiguous option ''--(?<name>[\w-]{1,40}))|(?:mysqld|mariadbd): option ''--(?<bare>[\w-]{1,60})'' requires an argument/'
    hints: [unknown variable ', unknown option ', ambiguous option '--, "' requires an argument"]
    says: the server cannot read a line of its options ({name}{bare})
    symptom: The database does not start on this host.
    meaning: 'The equals sign or the value is missing, a colon stands for it, dashes stand before the name, or a command or a comment without # was pasted into the file. "ambiguous": half a name; the old `log` is now general_log_file, and `!includedir` needs its `!`.'
    now:
      - '`my_print_defaults --mysqld` shows each line as the server gets it'
      - Write `name = value`, and start the server
    prevent: Run `mariadbd --help --verbose >/dev/null` after each change.
    source: MariaDB 11.8, tried
    programs: /maria|mysql|galera|^sh$/i
    audit: [DB39]
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: unknown option '--bind-address 10.0.0.5'"
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: ambiguous option '--log=/var/log/q' (log-basename, log_tc_size)"
      - "2026-11-21 12:03:04 0 [ERROR] Buffered error: mariadbd: option '--port' requires an argument"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z tool: ambiguous option '--ver'"
      - "2026-11-21T12:03:04.123456789Z tool: unknown option '--a b'"
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: unknown option '--nope'"

  - id: database.typographic-quotes
    severity: critical
    layer: database
    title: my.cnf has quotes of a word processor
    pattern: '/(?<=^|(?:mysql|mariadb)[\w.-]{0,16}: |\[(?:ERROR|Server)\] )unknown (?:option|variable) ''[^''\n]*[“”„‘’«»]/'
    hints: [unknown option ', unknown variable ']
    says: typographic quotes stand in the configuration
    symptom: The database does not start.
    meaning: The line was copied from a web page or document, which made its straight quotes curly.
    now:
      - '`grep -rnP "[^\x00-\x7F]" /etc/mysql /etc/my.cnf*`'
      - Write straight quotes, or none; `systemctl start mariadb`
    prevent: Copy from the source of a page, not from what the browser shows.
    hastack: '`hastack audit /etc/mysql`'
    source: 'MariaDB manual: Configuring with option files'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] mysqld: unknown option '--“”'"
    nearMisses:
      - "2026-11-21 12:03:04 0 [ERROR] mysqld: unknown option '--a'"

  - id: database.include-without-path
    severity: warning
    layer: database
    title: An !include of my.cnf names nothing
    pattern: /Wrong '!(?<word>include(?:dir)?)' directive in config file:? (?<file>\S{1,200})/
    hints: ["' directive in config file"]
    says: '!{word} in {file} has no path'
    symptom: 'What reads this file does not start: the server, its clients, or both.'
    meaning: The path is missing, or stands in the next line.
    now:
      - Write it in one line, such as `!includedir /etc/mysql/conf.d/`
    prevent: Run `hastack audit /etc` before a restart.
    source: MariaDB mysys/my_default.c; seen with MariaDB 11.8
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: error: Wrong '!includedir' directive in config file: /etc/mysql/my.cnf at line 10"
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: error: Wrong group definition in config file: /etc/mysql/my.cnf at line 10'

  - id: database.include-missing
    severity: critical
    layer: database
    title: The database cannot read a directory
    pattern: /Can't read dir of '(?!\.)(?<path>[^']+)'(?! \((?:errno:|Errcode:|OS errno) (?:13|24))|Stopped processing the 'includedir' directive/
    hints: [the 'includedir' directive, Can't read dir of]
    says: the directory {path} cannot be read
    symptom: The server does not start; with `!includedir`, neither do its clients and tools.
    meaning: Mostly `!includedir` names a directory that does not exist. It was never made; or it went with a package that was removed, often in a change between MySQL and MariaDB; or the file came from another host; or a volume of a container hides /etc/mysql.
    now:
      - '`grep -rn includedir /etc/my.cnf /etc/mysql`'
      - '`mkdir -p PATH`, or remove the line'
    prevent: Keep an empty directory rather than none.
    source: 'MariaDB: mysys/my_default.c'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: mysqld: [ERROR] Stopped processing the 'includedir' directive in file /etc/my.cnf at line 12."
      - "2026-11-21T12:03:04.123456789Z mysqld: Can't read dir of '/etc/my.cnf.d' (Errcode: 2)"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'

  - id: database.defaults-file-missing
    severity: warning
    layer: database
    title: A program of the database cannot open the file of options that it was given
    pattern: '/Could not open required defaults file: (?<file>\S{1,200})/'
    hints: [open required defaults file]
    says: '{file} cannot be opened'
    symptom: The server, a script or a backup ends at once.
    meaning: The file of `--defaults-file` is missing, is a directory that a container mount has made, or is for root only, as debian.cnf is. A `~` in the argument is not expanded.
    now:
      - '`ls -ld FILE`; write the whole path, and run the command as a user who may read it'
    prevent: Whole paths in scripts.
    source: 'MariaDB: mysys/my_default.c'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Could not open required defaults file: /etc/mysql/debian.cnf'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Default options are read from the following files'

  - id: database.file-ignored
    severity: warning
    layer: database
    title: The database passes over a configuration file that everybody may write
    pattern: /World-writable config file '(?<file>[^']+)' is ignored/
    hints: [World-writable config file]
    says: '{file} is ignored: everybody may write it'
    symptom: 'The server runs with its defaults: no cluster, another directory, another address.'
    meaning: A mount from Windows, a copy or `chmod` gave it mode 0777.
    now:
      - '`chmod 644 FILE`, restart; a mount that cannot: copy the file into the image'
    prevent: Mode 0644.
    source: 'MariaDB: mysys/my_default.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z Warning: World-writable config file '/etc/mysql/my.cnf' is ignored"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z reading config file '/etc/mysql/my.cnf'

  - id: database.option-in-client-group
    severity: warning
    layer: database
    title: A client of the database reads an option that is not for it
    pattern: '/\b(?:(?:mysql|mariadb)[_-]?(?:admin|dump|check|binlog|upgrade|import|show|slap|pump|backup|secure.installation)?|(?:maria|xtra)backup): (?:\[ERROR\] )?unknown (?:variable|option) ''(?<option>[^''=]{1,60})/'
    hints: [unknown variable ', unknown option ']
    says: a client of the database does not know `{option}`
    symptom: The shell, dumps and start scripts end at once; the server never sees the option.
    meaning: 'An option of the server stands under [client] or [mysql], often because it was added at the end of a file. Or it is one of another client: MariaDB has no ssl-mode, set-gtid-purged or column-statistics, and only the shell knows `database`. `--defaults-file` and `--defaults-extra-file` must be the very first argument.'
    now:
      - '`grep -rn OPTION /etc/mysql /etc/my.cnf*`, with - and _ alike; `~/.my.cnf` too'
      - Move options of the server under [mysqld] and restart it; remove those of MySQL
    prevent: Look at the heading above each new line.
    source: MariaDB 11.8, tried
    audit: [DB40, DB45]
    matches:
      - "2026-11-21T12:03:04.123456789Z xtrabackup: [ERROR] unknown variable 'foo=1'"
      - "Nov 21 12:03:04 ctl2 sh[812]: mysqladmin: unknown variable 'max_connections=900'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: /usr/sbin/mysqld: unknown variable 'a=1'"

  - id: database.client-value-refused
    severity: warning
    layer: database
    title: A client of the database refuses the value of an option
    pattern: '/\b(?:mysql|mariadb)(?:-?(?:admin|dump|check|binlog|import))?: (?:\[ERROR\] )?Error while setting value ''(?<value>[^'']{0,80})'' to ''(?<option>[\w-]{1,60})''/'
    hints: [Error while setting value]
    instead: [database.option-value]
    says: a client refuses {value} for {option}
    symptom: This command does not run; the server is not concerned.
    meaning: 'For port: mostly the password was given with a capital -P. Else the value is wrong on the command line, or under [client] in a file.'
    now:
      - '`-p` asks for the password, `-P` takes the port; `mariadb --print-defaults` shows what the files add'
    prevent: Keep the log-in in ~/.my.cnf.
    source: MariaDB mysys/my_getopt.c; seen with MariaDB 11.8
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: mariadb: Error while setting value 'abc' to 'port'"
    nearMisses:
      - "2026-12-27 12:43:02 0 [ERROR] mariadbd: Error while setting value 'ROWS' to 'binlog_format'"
