# Full, failing or unfit storage below MariaDB and MySQL.

signatures:
  - id: database.table-full
    severity: critical
    layer: database
    title: A table cannot grow
    pattern: /The table '(?<table>[^']+)' is full|\b1114\b.{1,14}The table is full/
    hints: [The table is full, "' is full"]
    says: the table {table} is full
    symptom: Statements that write to it fail.
    meaning: The disk of the data directory or of tmpdir is full. Else innodb_data_file_path has a `max:`, or a MEMORY table has reached max_heap_table_size.
    now:
      - '`mariadb -e "select @@datadir, @@tmpdir, @@innodb_data_file_path"`, and `df -h` of both'
      - destructive: <<risk.binary-logs>>
        do: 'Binary logs often fill it. `PURGE BINARY LOGS BEFORE NOW() - INTERVAL 3 DAY` deletes them for good: replicas and restores may need them'
    prevent: Alert on free space; archive deleted rows regularly.
    source: 'MariaDB: sql/share/errmsg-utf8.txt'
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: ERROR 1114 (HY000): The table is full'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] pymysql.err.OperationalError: (1114, "The table ''instance_extra'' is full")'
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: The table 'token' is full"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.api.openstack [None req-0f0f admin] The queue 'notifications' is full

  - id: database.no-room
    severity: critical
    layer: database
    title: The database has no room for a table or a temporary file
    pattern: '/Got error 28 (?:"[^"]{0,40}" )?from storage engine|Disk full \((?<file>[^)]{1,120})\); waiting for someone|Incorrect key file for table \\?''\/(?:var\/)?tmp\/|\(HY000\)(?: at line \d+)?: Temporary file write failure|Could not set the file size of ''[^'']{1,200}''\. Probably out of disk space/'
    hints:
      - Probably out of disk space
      - Temporary file write failure
      - 'Got error 28 '
      - ; waiting for someone
      - Incorrect key file for table
    says: The database has no room for {file}
    instead: [host.disk-full]
    symptom: Queries fail or wait; with Galera one full member stalls all.
    meaning: The file system of `tmpdir` or of the data is full, perhaps only while one large query runs.
    now:
      - '`mariadb -e "select @@tmpdir, @@datadir"`; `df -h` and `df -i` of both'
      - destructive: <<risk.binary-logs>>
        do: Make room, or set `tmpdir` to a larger disk. Remove binary logs only with `PURGE BINARY LOGS`
    prevent: Watch both disks, and let binary logs expire.
    source: 'MariaDB: sql/share/errmsg-utf8.txt; https://github.com/mariadb-corporation/mysql-wsrep/issues/281'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] InnoDB: Could not set the file size of './ibtmp1'. Probably out of disk space"
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1878 (HY000): Temporary file write failure'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1030 (HY000): Got error 28 from storage engine'
      - '2026-11-21 12:03:04 0 [ERROR] mysqld: Disk full (/tmp/#sql_1f_0); waiting for someone to free some space...'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1030 (HY000): Got error 168 from storage engine'

  - id: database.disk-full-waits
    severity: critical
    layer: database
    title: The database waits for room on its disk
    pattern: /Disk is full writing '(?<file>[^']{1,200})'/
    hints: [Disk is full writing]
    says: the database waits for room to write {file}
    symptom: All writes hang, and connections pile up.
    meaning: Mostly binary logs have filled the disk. The server goes on by itself when there is room.
    now:
      - '`df -h; du -sh /var/lib/mysql/* | sort -h | tail`; free other files, or grow the volume'
      - destructive: <<risk.binary-logs>>
        do: Then `PURGE BINARY LOGS BEFORE …`, not those that a replica still needs. Never delete ibdata1 or ib_logfile0
    prevent: Set expire_logs_days.
    source: MariaDB mysys/errors.c
    audit: [DB30]
    matches:
      - "2026-11-21 12:03:04 0 [Warning] Disk is full writing './mysql-bin.000412' (Errcode: 28). Waiting for someone to free space..."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Disk is 80% full'

  - id: database.start-needs-room
    severity: critical
    layer: database
    title: The start script finds the disk of the data full
    pattern: /The partition with (?<dir>\S{1,120}) is too full/
    hints: [is too full!]
    says: the disk of {dir} is full
    symptom: The database does not start on this host.
    meaning: Binary logs, a general log or dumps have filled it, or a disk that should be mounted there is not.
    now:
      - '`df -h /var/lib/mysql; du -xh /var | sort -h | tail`; make room outside of the data first'
      - destructive: <<risk.binary-logs>>
        do: 'Leave ibdata1 and ib_logfile0 alone. When it runs: `PURGE BINARY LOGS BEFORE NOW() - INTERVAL 3 DAY`, unless a replica or a restore needs them'
    prevent: Set expire_logs_days.
    source: 'MariaDB: debian/mariadb-server.mariadb.init'
    audit: [DB30]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR: The partition with /var/lib/mysql is too full!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The partition table has been altered'

  - id: database.temporary-space-not-made
    severity: critical
    layer: database
    title: InnoDB cannot make its file for temporary tables
    pattern: /Unable to create the shared innodb_temporary/
    hints: [Unable to create the shared innodb_temporary]
    says: InnoDB cannot make its file for temporary tables
    symptom: The database does not start.
    meaning: ibtmp1 is made anew at each start. The disk is full, the directory does not belong to mysql, or another server still uses it.
    now:
      - '`df -h /var/lib/mysql; ls -ld /var/lib/mysql /var/lib/mysql/ibtmp1; pgrep -a "mysqld|mariadbd"`'
      - With no server running ibtmp1 may be removed; ibdata1 and ib_logfile0 never
    prevent: 'Limit it: `innodb_temp_data_file_path = ibtmp1:12M:autoextend:max:10G`.'
    source: MariaDB storage/innobase/srv/srv0start.cc
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to create the shared innodb_temporary'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Creating shared tablespace for temporary tables'

  - id: database.disk-fails
    severity: critical
    layer: database
    title: The disk below the database fails or is read-only
    pattern: '/Operating system error number (?<number>5|30|117) in a file operation|InnoDB: Error number (?:5|30|117) means/'
    hints: [' in a file operation', 'InnoDB: Error number ']
    says: InnoDB cannot read or write its disk (error {number})
    symptom: The server ends, or queries fail.
    meaning: '5: the disk or its path gives errors. 30: the file system is read-only, often after such errors. 117: it is damaged.'
    now:
      - '`journalctl -k -p err`; `findmnt -T /var/lib/mysql`; mend the disk first'
      - Copy what can be read before any fsck. While other Galera members are healthy, this one can take a full copy into an empty directory
    prevent: Watch the health of the disks.
    source: 'MariaDB: storage/innobase/os/os0file.cc; errno(3)'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Operating system error number 5 in a file operation.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Operating system error number 13 in a file operation.'

  - id: database.file-system-unfit
    severity: critical
    layer: database
    title: The file system of the data lacks what InnoDB needs
    pattern: '/Unable to lock \S{1,120} error: (?<lock>37|38)\b|preallocating \d+ bytes for file \S+ failed with error (?<room>95|22)\b|Operating system error number (?<call>22|95) in a file operation|Can''t lock aria control file .{1,240} error: (?<aria>37|38)\b/'
    hints: [Can't lock aria control file, 'Unable to lock ', 'preallocating ', ' in a file operation']
    says: the file system refuses the database (error {lock}{aria}{room}{call})
    symptom: The database does not start on this host.
    meaning: 'Mostly the data lie on NFS, a folder shared with Windows or macOS, or an old ZFS. 37: no locks; on NFS rpc.statd does not run. 95: no fallocate. 22: no native asynchronous or direct I/O.'
    now:
      - '`findmnt -T /var/lib/mysql`; best keep the data on ext4 or XFS, in a container on a named volume'
      - '22: `innodb_use_native_aio = 0` and `innodb_flush_method = fsync`. 37: `systemctl start rpc-statd`'
    prevent: Local disks for databases.
    source: https://github.com/MariaDB/mariadb-docker/issues/153; https://github.com/docker-library/mysql/issues/371; https://github.com/jlesage/docker-nginx-proxy-manager/issues/22
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] mysqld: Can't lock aria control file '/var/lib/mysql/aria_log_control' for exclusive use, error: 37."
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to lock ./ibdata1 error: 37'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: preallocating 12582912 bytes for file ./ibdata1 failed with error 95'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Operating system error number 22 in a file operation.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Unable to lock ./ibdata1 error: 11'

  - id: database.no-async-io
    severity: warning
    layer: database
    title: InnoDB gets no native I/O from the kernel
    pattern: /io_setup\(\) failed with EAGAIN|Linux Native AIO interface is not supported/
    hints: [io_setup() failed, Native AIO interface]
    says: InnoDB gets no native I/O from the kernel
    symptom: MariaDB does not start, or is slower.
    meaning: fs.aio-max-nr is used up by many databases on one host, or the container or file system forbids it.
    now:
      - '`sysctl -w fs.aio-max-nr=1048576`, also in /etc/sysctl.d'
      - Or `innodb_use_native_aio = OFF`
    prevent: The same on all hosts.
    source: 'MariaDB manual: innodb_use_native_aio'
    matches:
      - '2026-11-21 12:03:04 0 [Warning] InnoDB: io_setup() failed with EAGAIN after 5 attempts.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] /usr/sbin/mariadbd: ready for connections.'

  - id: database.no-uring
    severity: info
    layer: database
    title: MariaDB does without io_uring
    pattern: /io_uring_queue_init\(\) failed/
    hints: [io_uring_queue_init()]
    says: MariaDB may not use io_uring
    symptom: 'Nothing: it goes on with other I/O. When it does not start, the cause is in another line.'
    meaning: 'ENOMEM: the limit of locked memory (memlock) is too small. EPERM, ENOSYS: the kernel or the container forbids io_uring.'
    now:
      - 'ENOMEM: raise `LimitMEMLOCK` of the unit, or `--ulimit memlock` of the container'
      - Else leave it, or `innodb_use_native_aio = OFF`
    prevent: Nothing.
    source: https://github.com/MariaDB/mariadb-docker/issues/454; https://github.com/ddev/ddev/pull/7525
    matches:
      - '2026-11-21 12:03:04 0 [Warning] mariadbd: io_uring_queue_init() failed with ENOSYS: check seccomp filters'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: Using liburing'
