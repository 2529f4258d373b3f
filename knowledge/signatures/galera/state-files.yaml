# grastate.dat, gvwstate.dat and the write-set cache of Galera.

signatures:
  - id: galera.no-state-file
    severity: info
    layer: database
    title: A member of Galera starts without grastate.dat
    pattern: /Could not open state file for reading/
    hints: [state file for reading]
    noise: true
    says: ''
    symptom: It takes a full copy when it joins.
    meaning: The file is missing, as at every first start. If it is there, it does not belong to mysql, and an error follows.
    now:
      - Nothing at a first start. Else `ls -l /var/lib/mysql/grastate.dat`
    prevent: Nothing.
    source: 'Galera: galera/src/saved_state.cpp'
    matches:
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: Could not open state file for reading: '/var/lib/mysql//grastate.dat'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP: Found saved state: 5f1e0c2a:-1'

  - id: galera.position-unknown
    severity: info
    layer: database
    title: grastate.dat has no position
    pattern: '/^\s{0,8}seqno: {1,8}-1\s{0,4}$/'
    hints: ['seqno:   -1', 'seqno: -1']
    says: grastate.dat has no position
    symptom: The members cannot be compared by this file.
    meaning: It says -1 while the server runs, and after a crash or a power failure.
    now:
      - 'With the server stopped, on each member: `galera_recovery`, or `mysqld --user=mysql --wsrep-recover`, which writes "Recovered position" into the error log'
      - destructive: <<risk.bootstrap>>
        do: 'Only if no member is Primary: where it is highest, set `safe_to_bootstrap: 1` in grastate.dat and run `galera_new_cluster`; a lower one loses the later writes'
    prevent: Stop members one after another.
    source: Galera galera/src/saved_state.cpp
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: seqno:   -1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: seqno:   4711'

  - id: galera.position-not-recovered
    vague: true
    severity: critical
    layer: database
    title: The server fails while it looks for its last position
    pattern: '/WSREP: Failed to (?:start mysqld for wsrep recovery|recover position)/'
    hints: [for wsrep recovery, Failed to recover position]
    says: the run with --wsrep-recover failed
    symptom: The database does not start on this member.
    meaning: 'Before each start the server runs once with --wsrep-recover, and that run failed: a wrong option, files of another owner, a full disk, a damaged redo log, or a mysqld that still runs. When nothing follows the colon, its output went to log_error, or AppArmor or SELinux kept it from its temporary file.'
    now:
      - 'With the server stopped: `sudo -u mysql mysqld --wsrep-recover --log-error=/var/lib/mysql/recover.err; grep ERROR /var/lib/mysql/recover.err`'
      - '`pgrep -a "mysqld|mariadbd"; df -h /var/lib/mysql /tmp; journalctl -k | grep -i denied`'
    prevent: Try changed options on one member first.
    source: 'MariaDB: scripts/galera_recovery.sh'
    matches:
      - "Nov 21 12:03:04 ctl1 sh[790]: WSREP: Failed to start mysqld for wsrep recovery: '2026-11-21 12:03:04 0 [Note] Starting MariaDB"
      - "Nov 21 12:03:04 ctl1 sh[790]: WSREP: Failed to recover position: ''"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sh[790]: WSREP: Recovered position 0f0f0f0f-1111-2222-3333-444444444444:1207'

  - id: galera.no-view-file
    severity: info
    layer: database
    title: Galera finds no saved list of members
    pattern: /access file\(\S{1,200}gvwstate\.dat\) failed ?\(No such file|Fail to access the file \(\S{1,200}gvwstate\.dat\) error \(No such file|Restoring primary-component from disk failed/
    hints: [gvwstate.dat) error, primary-component from disk failed, gvwstate.dat) failed]
    says: Galera finds no saved list of members
    symptom: None.
    meaning: The file is removed at each orderly stop, and a new member has none. If the start fails, the reason comes later in the log.
    now:
      - Nothing
    prevent: Nothing.
    source: Galera gcomm/src/view.cpp
    noise: true
    matches:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: Fail to access the file (/var/lib/mysql//gvwstate.dat) error (No such file or directory).'
      - '2026-11-21 12:03:04 0 [Warning] WSREP: access file(/var/lib/mysql//gvwstate.dat) failed(No such file or directory)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Warning] WSREP: open file(./gvwstate.dat.tmp) failed(Permission denied)'

  - id: galera.view-file-empty
    severity: critical
    layer: database
    title: gvwstate.dat of a member is empty
    pattern: '/invalid UUID: 00000000/'
    hints: ['invalid UUID: 00000000']
    programs: /maria|mysql|galera|garb|pxc/i
    says: Galera reads an empty gvwstate.dat
    symptom: This member does not start.
    meaning: A power cut or a full disk left the file empty or cut off.
    now:
      - '`df -h /var/lib/mysql; mv /var/lib/mysql/gvwstate.dat /root/`, then start the member. Leave grastate.dat alone'
    prevent: Keep room on the disk.
    source: https://github.com/mariadb-corporation/galera/issues/354
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: failed to open gcomm backend connection: 131: invalid UUID: 00000000 (FATAL)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Found saved state: 00000000-0000-0000-0000-000000000000:-1'

  - id: galera.view-file-unwritable
    severity: warning
    layer: database
    title: Galera cannot save its list of members
    pattern: /(?:open|write) file\(\S{1,200}gvwstate\.dat\.tmp\) failed/
    hints: [gvwstate.dat.tmp)]
    says: Galera cannot save its list of members
    symptom: After a power failure the cluster does not form again by itself.
    meaning: The directory is full or belongs to another user. garbd writes into the directory in which it was started.
    now:
      - 'For garbd: make a directory that its user owns, and name it as `base_dir` in GALERA_OPTIONS or as `WorkingDirectory` of the unit'
      - 'For a server: `df -h /var/lib/mysql; ls -ld /var/lib/mysql`'
    prevent: Give garbd a directory of its own.
    source: Galera gcomm/src/view.cpp
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WARN: open file(./gvwstate.dat.tmp) failed(Permission denied)'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: save pc into disk'

  - id: galera.files-unwritable
    severity: critical
    layer: database
    title: Galera cannot write its own files
    pattern: '/Could not open (?:saved )?state file for writing: ''?(?<file>[^''\s]+)|Failed to open file ''(?<cache>[^'']{0,200}(?:galera\.cache|gcache\.page)[^'']{0,12})''|for ''(?<large>[^'']{1,200})'' exceeds available storage space/'
    hints: [state file for writing, Failed to open file ', exceeds available storage space]
    programs: /maria|mysql|galera|garb|pxc/i
    says: Galera cannot write {file}{cache}{large}
    symptom: This member does not start.
    meaning: grastate.dat or galera.cache belongs to root, after a copy or an edit; the directory of gcache.dir or wsrep_data_home_dir is missing; or the disk has less room than gcache.size.
    now:
      - '`chown -R mysql:mysql /var/lib/mysql; df -h /var/lib/mysql`'
      - Make room or lower `gcache.size`, then start the member
    prevent: Check the owner after each edit of grastate.dat.
    source: 'Galera: galera/src/saved_state.cpp, galerautils/src/gu_fdesc.cpp; https://github.com/mariadb-corporation/galera/issues/461'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Could not open state file for writing: '/var/lib/mysql//grastate.dat'. Check permissions and/or disk space.: 13 (Permission denied)"
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Failed to open file '/var/lib/mysql//galera.cache': 13 (Permission denied)"
    nearMisses:
      - "2026-11-21 12:03:04 0 [Warning] WSREP: Could not open state file for reading: '/var/lib/mysql//grastate.dat'"

  - id: galera.cache-not-made
    severity: critical
    layer: database
    title: Galera cannot make its cache file
    pattern: /mmap\(\) on '[^']{1,160}' failed|File preallocation failed|Requested size \d{1,20} for '[^']{1,160}' exceeds available storage|Value \d{10,20} too large for requested type/
    hints:
      - mmap() on '
      - File preallocation failed
      - exceeds available storage
      - too large for requested type
    says: galera.cache cannot be made
    symptom: This member does not start.
    meaning: 'The disk has less room than gcache.size, whatever error is named. mmap with 22: the file system cannot map files, as shared folders of Windows or VirtualBox. "too large": this build bears no gcache.size of 2G or more.'
    now:
      - '`df -hT /var/lib/mysql`: make room, or lower `gcache.size` in wsrep_provider_options'
      - Keep the data on a local file system or a named volume
    prevent: Room for gcache.size beside the data.
    source: https://github.com/mariadb-corporation/galera/issues/244; https://github.com/mariadb-corporation/galera/pull/325; published notes of operators
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: mmap() on '/srv/db/galera.cache' failed: 22 (Invalid argument)"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Preallocating 134219048/134219048 bytes'

  - id: galera.cache-damaged
    severity: critical
    layer: database
    title: The write-set cache of a member is damaged
    pattern: '/Corrupt buffer header: addr/'
    hints: [Corrupt buffer header]
    says: galera.cache is damaged
    symptom: This member ends, or does not start.
    meaning: galera.cache was left half written by a crash. It holds copies for other members, not the data.
    now:
      - 'While another member is Primary: `mv /var/lib/mysql/galera.cache /root/`, then start this one'
    prevent: Keep Galera at its newest point release.
    source: 'Galera: gcache/src/gcache_rb_store.cpp'
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: Corrupt buffer header: addr: 0x7f00, seqno: 1, size: 8'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Recovering GCache ring buffer: version: 2'
