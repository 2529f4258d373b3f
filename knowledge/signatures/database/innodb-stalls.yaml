# Memory shortage, slow flushing and hangs of InnoDB.

signatures:
  - id: database.no-memory
    severity: critical
    layer: database
    title: The database does not get the memory that it is told to use
    pattern: '/[Cc]annot allocate (?:the )?memory for the buffer pool|(?:InnoDB: |^)mmap\((?<bytes>\d+) bytes\) failed; errno 12|InnoDB: Cannot map innodb_buffer_pool_size|(?:mysqld|mariadbd): Out of memory \(Needed \d+ bytes\)|Out of memory; check if (?:mysqld|mariadbd) or/'
    hints:
      - Out of memory; check if
      - Cannot map innodb_buffer_pool
      - Out of memory (Needed
      - ' memory for the buffer pool'
      - bytes) failed; errno 12
    says: the database gets no memory for its buffer pool or for a query
    symptom: The database does not start, or queries fail.
    meaning: innodb_buffer_pool_size, with the buffers of all connections, is larger than what is free or than the container may use. Small machines often have no swap, and performance_schema or other programs take much of their memory.
    now:
      - '`free -m`; without swap on a small machine, add 1 to 2 GB of it'
      - A smaller `innodb_buffer_pool_size`; on control hosts a quarter of the memory is plenty. On small machines also `performance_schema = OFF`, and fewer workers of a web server beside it
    prevent: Size it for a host that runs all services.
    source: 'MariaDB: storage/innobase/buf/buf0buf.cc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR 1041 (HY000): Out of memory; check if mysqld or some other process uses all available memory'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Fatal error: cannot allocate the memory for the buffer pool'
      - 2026-11-21 12:03:04 0 [ERROR] [MY-012000] [InnoDB] mmap(137035776 bytes) failed; errno 12
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Cannot map innodb_buffer_pool_size_max=921600m'
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Cannot allocate memory for the buffer pool'
      - '140521  8:26:40 InnoDB: Fatal error: cannot allocate memory for the buffer pool'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: InnoDB: Initializing buffer pool, total size = 128.000MiB'

  - id: database.no-free-pages
    severity: warning
    layer: database
    title: InnoDB finds no free page in its buffer pool
    pattern: /Difficult to find free blocks in the buffer pool/
    hints: [ifficult to find free blocks]
    says: no free page in the buffer pool
    symptom: The database, or a backup and with it a state transfer, stands still.
    meaning: The pool is too small for what runs, or the disk is too slow to write pages back. mariabackup has a small pool of its own.
    now:
      - 'During a backup or state transfer: `use-memory = 1G` in [mariabackup] of my.cnf'
      - Else a larger `innodb_buffer_pool_size`; `iostat -x 2 5`
      - 'The newest point release: some had a bug here'
    prevent: A pool of half the memory of the host, when the database is alone.
    source: 'MariaDB: storage/innobase/buf/buf0lru.cc; mariabackup manual: --use-memory'
    matches:
      - '2026-11-21  3:14:40 0 [Warning] InnoDB: Difficult to find free blocks in the buffer pool (21 search iterations)! 21 failed attempts to flush a page!'
    nearMisses:
      - '2026-11-21  3:14:40 0 [Note] InnoDB: Completed initialization of buffer pool'

  - id: database.flushing-slow
    severity: info
    layer: database
    title: InnoDB writes its pages slower than it means to
    pattern: '/page_cleaner: 1000ms intended loop took (?<ms>\d{1,12})ms/'
    hints: [intended loop took]
    says: a round of writing pages took {ms} ms
    symptom: Writes may be slow.
    meaning: The disk does not keep up, mostly during an import or a backup; or the host was paused. Single lines do no harm.
    now:
      - '`iostat -x 1`: is the disk busy?'
      - A lower `innodb_lru_scan_depth`, such as 256, gives each round less to do
    prevent: A disk of its own for the database.
    source: MySQL 5.7 as users quote it; not looked up upstream
    matches:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: page_cleaner: 1000ms intended loop took 4013ms. The settings might not be optimal.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: InnoDB: page_cleaner coordinator priority: -20'

  - id: database.redo-log-small
    severity: warning
    layer: database
    title: The redo log is too small for the writes
    pattern: /age of the last checkpoint is \d+|greater than 10% of the (?:total )?redo log|Crash recovery is broken due to insufficient innodb_log_file_size|Consider increasing innodb_redo_log_capacity/
    hints:
      - increasing innodb_redo_log_capacity
      - age of the last checkpoint
      - greater than 10% of the
      - insufficient innodb_log_file_size
    says: InnoDB runs out of redo log
    symptom: Large writes or loads fail; a crash now may lose data.
    meaning: One transaction or a burst of them is larger than innodb_log_file_size allows.
    now:
      - 'Raise `innodb_log_file_size`, such as to 1G (MySQL from 8.0.30: `innodb_redo_log_capacity`); stop the server in order and start it'
    prevent: A redo log that holds the writes of some minutes.
    source: 'MariaDB: storage/innobase/mtr/mtr0mtr.cc; published notes of operators'
    matches:
      - 2026-11-21 12:03:04 0 [Warning] [MY-013865] [InnoDB] Redo log writer is waiting for a new redo log file. Consider increasing innodb_redo_log_capacity.
      - '2026-11-21 12:03:04 0 [ERROR] InnoDB: Crash recovery is broken due to insufficient innodb_log_file_size; last checkpoint LSN=1, current LSN=9.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] InnoDB: log sequence number 5; transaction id 4'

  - id: database.semaphore
    severity: warning
    layer: database
    title: InnoDB waits for itself
    pattern: /A long semaphore wait|Long wait \(\d+ seconds\) for|Semaphore wait has lasted > \d+ seconds/
    hints: [long semaphore wait, Long wait (, Semaphore wait has lasted]
    says: InnoDB hangs
    symptom: Queries hang; after 600 s the server kills itself.
    meaning: 'A thread of InnoDB has waited long for an inner lock: the disk is slow or hangs, the host swaps, or it is a bug. After 600 s the server ends itself.'
    now:
      - '`iostat -x 2 5`; `mariadb -e "show engine innodb status\G"`'
    prevent: Checks that run a query.
    source: 'MariaDB manual: innodb_fatal_semaphore_wait_threshold'
    matches:
      - '2026-11-21 12:03:04 0 [Warning] InnoDB: A long semaphore wait:'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: waiting'

  - id: database.hung-and-ended
    severity: critical
    layer: database
    title: The database hung too long and ended itself
    pattern: /innodb_fatal_semaphore_wait_threshold was exceeded/
    hints: [innodb_fatal_semaphore_wait_threshold was exceeded]
    says: the database hung too long and ended itself
    symptom: All requests wait; then the server restarts.
    meaning: 'A thread held an inner lock for ten minutes (the default limit): the disk stalled, a huge table was dropped or changed, or it is a bug.'
    now:
      - '`journalctl -k` and `iostat -x 1` for the disk; which ALTER, DROP or backup ran?'
      - Take the newest release of the branch; a higher threshold only lengthens the hang
    prevent: Change large tables at a quiet time.
    source: MariaDB storage/innobase/dict/dict0dict.cc
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] [FATAL] InnoDB: innodb_fatal_semaphore_wait_threshold was exceeded for dict_sys.latch.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: innodb_fatal_semaphore_wait_threshold = 600'
