# Container images and charts of MariaDB and MySQL.

signatures:
  - id: database.first-password
    severity: critical
    layer: database
    title: A new container is not told the password of root
    pattern: /Database is uninitialized and password option is not specified/
    hints: [password option is not specified]
    says: the container is given no password for root
    symptom: It ends at once.
    meaning: The first start needs it; it is ignored when there is data. The image wants MARIADB_ROOT_PASSWORD or MYSQL_ROOT_PASSWORD.
    now:
      - '`-e MARIADB_ROOT_PASSWORD=…` (MYSQL_ROOT_PASSWORD in old images)'
      - 'Compose or Kubernetes: the variable is empty, or set for another service; `docker compose config` shows what is passed'
    prevent: 'A file: MARIADB_ROOT_PASSWORD_FILE.'
    source: 'Official image of MariaDB: docker-entrypoint.sh'
    matches:
      - '2026-11-21T12:03:04.123456789Z [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [Note] [Entrypoint]: Database files initialized'

  - id: database.image-root-as-user
    severity: critical
    layer: database
    title: The image of the database is told to make root as an ordinary user
    pattern: /MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user/
    hints: [MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user]
    says: the image of the database is told to make root as an ordinary user
    symptom: The container ends at its first start.
    meaning: MYSQL_USER names an account beside root.
    now:
      - Remove `MYSQL_USER=root`, and set MYSQL_ROOT_PASSWORD
    prevent: Give each service its own account.
    source: docker-library/mysql docker-entrypoint.sh
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] [Entrypoint]: Creating user nova'

  - id: database.image-variables-clash
    severity: warning
    layer: database
    title: Variables of the database's image do not go together
    pattern: /Both (?:MYSQL|MARIADB)_\w{1,40} and \w{1,50} are set \(but are exclusive|MYSQL_(?:USER|PASSWORD) specified, but missing MYSQL_|Cannot specify MARIADB_\w{0,10}PASSWORD_HASH and/
    hints: [(but are exclusive), 'specified, but missing MYSQL_', Cannot specify MARIADB_]
    says: Variables of the database's image do not go together
    symptom: The container ends, or the account is not made.
    meaning: A password is given in two ways, or a user without a password.
    now:
      - Give each value once, by the variable or by its _FILE, and user and password together
      - They count only with an empty data directory; later make the account with CREATE USER
    prevent: Keep the variables in one place.
    source: mariadb-docker docker-entrypoint.sh; docker-library/mysql docker-entrypoint.sh
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] [Entrypoint]: Both MYSQL_ROOT_PASSWORD and MYSQL_ROOT_PASSWORD_FILE are set (but are exclusive)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Both POSTGRES_PASSWORD and POSTGRES_PASSWORD_FILE are set (but are exclusive)'

  - id: database.image-script-passed-over
    severity: warning
    layer: database
    title: The image of the database does not run a file for its first start
    pattern: '/\[Entrypoint\]: \S{1,80}: ignoring \/docker-entrypoint-initdb\.d\/(?!\*)|Can''t initialize batch_readline/'
    hints: [ignoring /docker-entrypoint-initdb.d/, Can't initialize batch_readline]
    says: the image of the database does not run a file for its first start
    symptom: Databases or accounts are missing.
    meaning: Only files that end in .sql, .sh or a packed .sql count, and no directories. When the source of a mount does not exist, Docker makes a directory in its place.
    now:
      - Mend the name or the path of the mount
      - 'Such files run only with an empty data directory: load this one with the client'
    prevent: Mount the directory, not single files.
    source: mariadb-docker docker-entrypoint.sh; MariaDB client/mysql.cc
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [Warn] [Entrypoint]: /usr/local/bin/docker-entrypoint.sh: ignoring /docker-entrypoint-initdb.d/init.txt'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [Warn] [Entrypoint]: /usr/local/bin/docker-entrypoint.sh: ignoring /docker-entrypoint-initdb.d/*'

  - id: database.image-options-refused
    severity: critical
    layer: database
    title: The server in the image refuses its options
    pattern: /(?:mysqld|mariadbd) failed while attempting to check config/
    hints: [failed while attempting to check config]
    says: the server in the image refuses its options
    symptom: The container ends at once.
    meaning: An argument in `command`, or a line of a mounted .cnf, is wrong for this release. Options of `docker run` that stand behind the name of the image go to the server.
    now:
      - 'The lines below name the option: remove it, or pin the tag of the image to the release that had it'
      - Put `-e`, `-p` and `--name` before the name of the image
      - '"Can''t read dir of" or "Permission denied": the user mysql of the image must be able to read the mount; with SELinux add `:z`'
      - '"error while loading shared libraries" in a privileged container: the AppArmor profile of a MySQL on the host holds it. Run it without `--privileged`'
    prevent: Pin the tag of the image.
    source: mariadb-docker docker-entrypoint.sh
    vague: true
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] [Entrypoint]: mysqld failed while attempting to check config'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] [Entrypoint]: Initializing database files'

  - id: database.chart-variable-missing
    severity: critical
    layer: database
    title: Bitnami's image of the database lacks a setting or refuses one
    pattern: /The (?<name>(?:MARIADB|MYSQL)_\w{1,50}) environment variable is empty or not set|Galera cluster cannot be created without setting the environment variable|The password (?:can not be longer than 32 characters|cannot contain backslashes)/
    hints:
      - environment variable is empty or not set
      - cannot be created without setting the environment
      - password can not be longer than 32
      - password cannot contain backslashes
    says: Bitnami's image of the database lacks a setting or refuses one
    symptom: The container ends at once.
    meaning: It checks its variables first. A password is missing, longer than 32 characters or has a backslash, or the cluster has no name or address.
    now:
      - Set the variable that the line names; with Helm, pass the passwords of the first installation at each upgrade
    prevent: Keep the passwords in a secret of your own.
    source: bitnami-docker-mariadb-galera 10.2/debian-10/rootfs/opt/bitnami/scripts/libmariadbgalera.sh
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR ==> The MARIADB_GALERA_MARIABACKUP_PASSWORD environment variable is empty or not set.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR ==> The REDIS_PASSWORD environment variable is empty or not set.'

  - id: database.chart-volume-not-owned
    severity: critical
    layer: database
    title: Bitnami's image of the database may not write its volume
    pattern: '/cannot create directory [''‘]\/bitnami\/(?:mariadb|mysql)[\w/]{0,40}[''’]: Permission denied/'
    hints: [/bitnami/mariadb, /bitnami/mysql]
    says: Bitnami's image of the database may not write its volume
    symptom: The container ends at once.
    meaning: It runs as user 1001, and the volume belongs to root. fsGroup has no effect on hostPath and on most NFS volumes.
    now:
      - '`chown -R 1001 DIRECTORY` on the host, or `volumePermissions.enabled=true` in the chart'
    prevent: Prepare volumes for user 1001.
    source: bitnami-docker-mariadb-galera README.md
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: mkdir: cannot create directory '/bitnami/mariadb/data': Permission denied"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Using /bitnami/mariadb/data'

  - id: database.volume-not-owned
    severity: critical
    layer: database
    title: A container cannot take its data directory
    pattern: '/chown: (?:changing ownership of|cannot read directory) [''‘]\/var\/lib\/mysql[^:]{0,120}: (?:Operation not permitted|Permission denied|Read-only)/'
    hints: ['chown: changing ownership of', 'chown: cannot read directory']
    says: the volume refuses to belong to mysql
    symptom: The database does not start on this host.
    meaning: The volume is on NFS with root_squash or on a share without owners, the container is rootless, or SELinux has not labelled the directory.
    now:
      - Give the directory to the user of the image (999) on the host or the NFS server, and run with `--user 999:999`
      - 'SELinux: `:Z` behind the mount. NFS: `no_root_squash`. Or use a named volume'
    prevent: Named volumes on a local disk.
    source: 'MariaDB/mariadb-docker: docker-entrypoint.sh; exports(5)'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: chown: changing ownership of '/var/lib/mysql/': Operation not permitted"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: chown: changing ownership of '/srv/a': Operation not permitted"

  - id: database.old-container-runtime
    severity: critical
    layer: host
    title: The database cannot start its threads
    pattern: '/Can''t create thread to handle bootstrap \(errno: 1\)|Can''t initialize timers/'
    hints: ['thread to handle bootstrap (errno: 1)', Can't initialize timers]
    instead: [kernel.no-processes]
    says: the database cannot start a thread or its timers
    symptom: The database does not start on this host.
    meaning: 'Mostly in a container: the seccomp profile of Docker before 20.10.10, or an old libseccomp, forbids the call clone3 that newer images use. The data are not damaged.'
    now:
      - Upgrade Docker and libseccomp on the host; until then use the older image
      - To be sure, try once with `--security-opt seccomp=unconfined`
    prevent: Pin images, and keep the runtime current.
    source: https://github.com/MariaDB/mariadb-docker/issues/434; https://github.com/docker-library/official-images/issues/16829
    matches:
      - "2026-11-21 12:03:04 0 [Warning] [MY-010001] [Server] Can't create thread to handle bootstrap (errno: 1)"
    nearMisses:
      - 2026-11-21 12:03:04 0 [ERROR] Can't create thread to handle request (errno= 11)

  - id: database.memory-pressure-note
    severity: info
    layer: database
    title: MariaDB in a container cannot watch memory pressure
    pattern: /memory\.pressure not writable, functionality unavailable/
    hints: [memory.pressure not writable]
    says: ''
    symptom: 'None: the server runs without it.'
    meaning: Container runtimes mount the cgroup read-only. When the server does not start, the cause is in another line.
    now:
      - Nothing
    prevent: Nothing.
    source: 'MariaDB/mariadb-docker: docker-entrypoint.sh'
    noise: true
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [Warn] [Entrypoint]: /sys/fs/cgroup///memory.pressure not writable, functionality unavailable to MariaDB'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: memory.pressure is 0'
