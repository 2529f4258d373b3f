# The stream of a Galera state transfer: tools, TLS and rsync.

signatures:
  - id: galera.sst-failed
    vague: true
    severity: critical
    layer: database
    title: The state transfer to a joining member failed
    pattern: '/Will never receive state|SST (?:request callback|request|preparation|sending)? ?failed|Process completed with error: wsrep_sst_|Failed to read (?:uuid:seqno|''ready)|SST script aborted|State transfer (?:to|from) \S+ \([^)]{0,80}\) failed|Failed to prepare for (?:''[\w-]+'' )?SST|(?:WSREP_SST: \[ERROR\] |\[WSREP-SST\] |^)Cleanup after exit with status|Failed to read from: wsrep_sst_|Parent mysqld process \(PID: ?\d+\) terminated unexpectedly|Command did not run: wsrep_sst_|State transfer request failed unrecoverably: (?!11[23]\b)\d/i'
    hints:
      - request failed unrecoverably
      - 'Failed to read from: wsrep_sst_'
      - Will never receive state
      - Parent mysqld process
      - SST request callback failed
      - SST failed
      - SST request failed
      - SST sending failed
      - SST preparation failed
      - wsrep_sst_
      - 'Failed to read '
      - SST script aborted
      - '): State transfer '
      - SST. Unrecoverable
      - Cleanup after exit with status
    programs: /maria|mysql|galera|sst|garb|pxc/i
    says: state transfer (SST) failed
    symptom: 'One member fewer: with three members, the next fault stops the cloud.'
    meaning: 'The copy broke or did not begin. Usual causes: port 4444 closed, a wrong wsrep_sst_auth, mariadb-backup, socat or rsync missing, a wsrep_node_address that the other side cannot reach, SELinux or AppArmor, different releases, a full disk, the time limit of systemd.'
    now:
      - 'On the joiner: `journalctl -u mariadb -n 200 | grep -i sst`; on the donor: /var/lib/mysql/mariabackup.backup.log'
      - '`nc -vz JOINER 4444` from the donor; `df -h /var/lib/mysql` on both'
      - '`mariadb -e "show grants for CURRENT_USER"` with the SST user; packages mariadb-backup and socat on both'
      - 'The same `wsrep_sst_method` on both. It breaks after 90 s each time: raise `TimeoutStartSec` by `systemctl edit mariadb` on the joiner'
    prevent: A gcache that makes IST possible; test a join after each change of credentials.
    source: 'Galera: gcs/src/gcs_group.cpp; MariaDB: scripts/wsrep_sst_mariabackup'
    audit: [DB09, DB10, DB11]
    matches:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: State transfer request failed unrecoverably: 32 (Broken pipe).'
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Command did not run: wsrep_sst_xtrabackup-v2 --role 'donor'"
      - 'Mar 02 10:11:12 n2 mysqld[123]: WSREP_SST: [ERROR] Parent mysqld process (PID:123) terminated unexpectedly. (20200302 10:11:12.123)'
      - 2026-11-21T12:03:04.000000Z 0 [ERROR] [MY-000000] [WSREP-SST] Cleanup after exit with status:32
      - "2026-11-21 12:03:04 0 [ERROR] WSREP: Failed to read from: wsrep_sst_rsync --role 'donor'"
      - 2026-11-21 12:03:04 0 [ERROR] [MY-000000] [WSREP-SST] Cleanup after exit with status:32
      - '2026-11-21 12:03:04 0 [Warning] WSREP: 0.0 (ctl1): State transfer to 1.0 (ctl2) failed: -22 (Invalid argument)'
      - "2026-11-21  3:03:04 0 [ERROR] WSREP: Process completed with error: wsrep_sst_mariabackup --role 'joiner': 32 (Broken pipe)"
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: gcs_group_handle_join_msg(): Will never receive state. Need to abort.'
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: 0.0 (ctl1): State transfer to 1.0 (ctl2) complete.'
      - '2026-11-21 12:03:04 0 [Note] WSREP: SST received'

  - id: galera.no-first-data
    severity: critical
    layer: database
    title: A joining member gets nothing from its donor
    pattern: /Possible timeout in recei?ving first data from donor/
    hints: [receiving first data from donor, timeout in receving first data]
    programs: /maria|mysql|sst/i
    says: no data comes from the donor
    symptom: The member does not join, and tries again.
    meaning: 'Port 4444 is closed between them, wsrep_node_address is one that the donor cannot reach (NAT, a container), or the program on the donor ended at once: wrong password in wsrep_sst_auth, mariadb-backup missing.'
    now:
      - 'On the donor: `journalctl -u mariadb -n 50 | grep -i sst`, and innobackup.backup.log in its data directory'
      - '`nc -l 4444` on the joining one, `nc -vz JOINER 4444` on the donor, while MariaDB is stopped there'
    prevent: Ports 4444, 4567, 4568 open between members; the same wsrep_sst_auth on all.
    source: 'MariaDB: scripts/wsrep_sst_mariabackup.sh'
    audit: [DB24]
    matches:
      - 'Nov 21 12:03:04 ctl2 mysqld[812]: WSREP_SST: [ERROR] Possible timeout in receving first data from donor in gtid stage'
      - 'Nov 21 12:03:04 ctl1 mariadbd[7]: WSREP_SST: [ERROR] Possible timeout in receiving first data from donor in gtid stage'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 mariadbd[7]: WSREP_SST: [INFO] Waiting for SST streaming to complete!'

  - id: galera.stream-broke
    severity: critical
    layer: database
    title: The stream between donor and joiner broke
    pattern: '/Error while (?:getting data from donor|sending data to joiner) node|WSREP_SST: \[ERROR\] (?:socat|nc) .{0,300}finished with error|\bE connect\([^)]{0,80}:4444, |receiving process ended without creating magic file/'
    hints:
      - Error while getting data from donor
      - Error while sending data to joiner
      - 'finished with error: '
      - ':4444, '
      - ended without creating magic file
    says: the stream of a full state transfer broke
    symptom: <<galera.out>>
    meaning: Port 4444 of the joiner is closed, or wsrep_node_address names an address that the donor cannot reach. Else systemd ended the joiner during a long transfer, its disk is full, or the [sst] sections differ in encryption or compression.
    now:
      - 'Read the log of the other side at the same second: the first error counts'
      - '`firewall-cmd --list-ports` or `nft list ruleset` on the joiner: 4444/tcp; `df -h /var/lib/mysql`'
      - '`systemctl show mariadb -p TimeoutStartUSec`; raise it by `systemctl edit mariadb`'
      - <<galera.again>>
    prevent: Port 4444 open between all members, and one [sst] section for all.
    source: 'MariaDB: scripts/wsrep_sst_mariabackup.sh, and its older releases'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] receiving process ended without creating magic file (/tmp/a/mariadb_backup_galera_info)'
      - 'Nov 21 12:03:04 ctl2 sh[812]: socat[812] E connect(6, AF=2 10.0.0.12:4444, 16): Connection refused'
      - 'Nov 21 12:03:04 ctl2 sh[812]: socat[812] E connect(6, AF=2 10.0.0.12:4444, 16): No route to host'
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] Error while getting data from donor node: exit codes: 137 0 (20261121 12:03:04.123)'
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] Error while sending data to joiner node: exit codes: 1 (20261121 12:03:04.123)'
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] socat -u stdio TCP:10.0.0.12:4444 finished with error: 1 (20261121 12:03:04.123)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [INFO] Waiting for SST streaming to complete! (20261121 12:03:04.123)'

  - id: galera.transfer-to-loopback
    severity: warning
    layer: database
    title: A member asks for its copy at an address that only it reaches
    pattern: /which makes it impossible for another host to reach this one|which makes it impossible to receive state transfer/
    hints:
      - which makes it impossible for another host to reach this one
      - which makes it impossible to receive state transfer
    says: a member asks for its copy at an address that only it reaches
    symptom: It gets no data, and does not join.
    meaning: wsrep_sst_receive_address, or bind-address with the method mysqldump, is the loopback address.
    now:
      - Write the address of this host there and in `wsrep_node_address`; prefer `wsrep_sst_method = mariabackup`
    prevent: Remove the bind-address of the package.
    source: MariaDB sql/wsrep_check_opts.cc
    audit: [DB49]
    matches:
      - "2026-11-21 12:03:04 0 [Warning] WSREP: wsrep_sst_method is set to 'mysqldump' yet mysqld bind_address is set to '127.0.0.1', which makes it impossible to receive state transfer from another node"
    nearMisses:
      - '2026-11-21 12:03:04 0 [Note] WSREP: Prepared SST request: mariabackup'

  - id: galera.transfer-waits-for-former
    severity: warning
    layer: database
    title: A state transfer waits for the one before it
    pattern: /Previous SST is not completed, waiting for it to exit/
    hints: [Previous SST is not completed]
    says: an earlier state transfer seems to run still
    symptom: The member does not join meanwhile.
    meaning: The script of an attempt that broke off still runs, or its PID file in the data directory is left and names another process, as happens in containers.
    now:
      - Stop the database; `pgrep -af "wsrep_sst|rsync|socat"`, and end what is left of it
      - Delete wsrep_sst.pid in the data directory, and start
    prevent: 'Give a transfer time: a start that is killed leaves these behind.'
    source: 'MariaDB 10.11: wsrep_sst_common'
    matches:
      - '2026-11-21T12:03:04.123456789Z WSREP_SST: [INFO] Previous SST is not completed, waiting for it to exit'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z WSREP_SST: [INFO] rsync SST started on joiner'

  - id: galera.transfer-left-over
    severity: critical
    layer: database
    title: The receiver of a state transfer does not start
    pattern: '/WSREP_SST: \[ERROR\] (?:rsync|stunnel) daemon (?:still|already) running|daemon port ''\d+'' has been taken|previous SST script still running|\bE bind\([^)]{0,80}:4444\}, \d+\): Address already in use|the rsync or stunnel daemon \(PID: \d+\) terminated unexpectedly/'
    hints:
      - or stunnel daemon (PID
      - daemon still running
      - daemon already running
      - has been taken
      - previous SST script still running
      - ':4444}, '
    says: the receiver of a state transfer does not start
    symptom: <<galera.out>>
    meaning: The server was killed during a transfer and left its rsync, socat or stunnel behind, or another program listens on port 4444. "terminated unexpectedly" also comes when wsrep_node_address is not an address of this host.
    now:
      - "`systemctl stop mariadb; ss -ltnp 'sport = :4444'`"
      - 'If it is the old rsync or stunnel: `kill PID`'
      - <<galera.again>>
    prevent: Give the unit time for a whole transfer (TimeoutStartSec).
    source: 'MariaDB: scripts/wsrep_sst_rsync.sh'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] the rsync or stunnel daemon (PID: 1157) terminated unexpectedly.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] previous SST script still running...'
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] rsync daemon still running... (20261121 12:03:04.123)'
      - "Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] rsync or stunnel daemon port '4444' has been taken by another program (20261121 12:03:04.123)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [INFO] Joiner cleanup done. (20261121 12:03:04.123)'

  - id: galera.tool-missing
    severity: critical
    layer: database
    title: A program for the state transfer is missing
    pattern: '/WSREP_SST: .*''(?<tool>[\w-]+)'' not found in path|wsrep_sst_\w+: line \d+: (?<other>[\w-]+): command not found|(?<script>wsrep_sst_[\w-]+): (?:command )?not found|WSREP_SST: \[ERROR\] Neither (?<either>lsof)/'
    hints: [Neither lsof, "' not found in path", ': command not found', wsrep_sst_]
    programs: /maria|mysql|galera|sst|^sh$/i
    says: the state transfer does not find {tool}{other}{either}{script}
    instead: [system.program-missing, database.transfer-tool-missing]
    symptom: The member does not join.
    meaning: 'The full copy is made by other programs. They must be there on both sides. If wsrep_sst_METHOD itself is missing, wsrep_sst_method is misspelt or of another server: MariaDB has mariabackup, not xtrabackup-v2.'
    now:
      - '`apt install mariadb-backup socat rsync lsof` on all members'
      - '`systemctl restart mariadb` on the joiner'
    prevent: These packages on every member.
    source: 'MariaDB: scripts/wsrep_sst_common.sh, wsrep_sst_mariabackup.sh'
    audit: [DB09]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] Neither lsof, nor sockstat, nor ss tool were found in the path.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: sh: 1: wsrep_sst_xtrabackup-v2: not found'
      - "Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP_SST: [ERROR] 'mariabackup' not found in path (20261121 12:03:04.123)"
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: /usr//bin/wsrep_sst_mariabackup: line 1405: socat: command not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 mariadbd[812]: WSREP_SST: [INFO] Using socat as streamer'

  - id: galera.stream-tool-missing
    severity: critical
    layer: database
    title: The program that packs the state transfer is missing
    pattern: /Streaming with (?<tool>\w{1,20}), but \w{1,20} not found in path/
    hints: [Streaming with]
    says: '{tool} is missing for the state transfer'
    symptom: The member does not join.
    meaning: '`streamfmt` under [sst] names a program that is not installed. MariaDB has mbstream, Percona xbstream.'
    now:
      - Install mariadb-backup on all members, and remove `streamfmt` or write `mbstream`
    prevent: Keep [sst] alike on all members.
    source: MariaDB scripts/wsrep_sst_mariabackup.sh
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] Streaming with xbstream, but xbstream not found in path'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [INFO] Streaming with mbstream'

  - id: galera.transfer-packing-wrong
    severity: warning
    layer: database
    title: The state transfer cannot be unpacked or encrypted as [sst] says
    pattern: '/Decompression failed\. Exit code|Encryption algorithm empty from my\.cnf|FATAL: Either key must be specified|Unknown encryption format=|Compact backups are not supported by/'
    hints:
      - Decompression failed. Exit code
      - Encryption algorithm empty
      - 'FATAL: Either key must be'
      - Unknown encryption format=
      - Compact backups are not supported
    says: the state transfer cannot be unpacked or encrypted as [sst] says
    symptom: The member does not join.
    meaning: '`encrypt = 1` lacks its algorithm or key, or `compress` or `compact` is set for the backup program. Unpacking also fails on a full disk.'
    now:
      - Remove those from [sst], [xtrabackup] and [mariabackup] on all members; use `compressor` with `decompressor`, and `encrypt = 3` with certificates
      - '`df -h /var/lib/mysql` on the joiner'
    prevent: Try a full copy after each change of [sst].
    source: MariaDB scripts/wsrep_sst_mariabackup.sh
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] FATAL: Encryption algorithm empty from my.cnf, bailing out'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [INFO] Decompression with 4 threads'

  - id: galera.stream-not-unpacked
    severity: critical
    layer: database
    title: The joiner cannot unpack what its donor sends
    pattern: '/Error while getting data from donor node: {1,2}exit codes: 0 (?:0 ){0,3}(?!12[4-9]|13\d|14\d)[1-9]/'
    hints: [Error while getting data from donor]
    instead: [galera.stream-broke]
    says: the stream of a state transfer arrived, and unpacking it failed
    symptom: <<galera.out>>
    meaning: The first code is that of socat, and 0 means that the donor reached port 4444. The stream ended early because the backup failed on the donor; or `streamfmt`, `compressor` and `decompressor` under [sst] differ between the two ("not in gzip format", "not a tar archive"); or the disk of the joiner is full.
    now:
      - Read the lines just above this one, and on the donor `tail -30 /var/lib/mysql/*backup.backup.log`
      - '`my_print_defaults sst` on both; `df -h /var/lib/mysql` on the joiner; then start it again'
    prevent: Keep [sst] the same on all members.
    source: MariaDB scripts/wsrep_sst_mariabackup.sh; seen with MariaDB 11.8
    audit: [DB92]
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: WSREP_SST: [ERROR] Error while getting data from donor node: exit codes: 0 1 0 (20261227 12:48:04.888)'
      - 'Dec 27 12:43:02 ctl1 sh[812]: WSREP_SST: [ERROR] Error while getting data from donor node: exit codes: 0 2 (20261227 12:48:17.229)'
    nearMisses:
      - 'Dec 27 12:43:02 ctl1 sh[812]: WSREP_SST: [ERROR] Error while getting data from donor node: exit codes: 1 0 (20261227 12:48:17.229)'

  - id: galera.transfer-tls
    severity: critical
    layer: database
    title: The encryption of the state transfer is wrongly set up
    pattern: '/WSREP_SST: \[ERROR\] (?:Both the certificate file|\* (?:The certif\w{3,5} and|It does not appear that the certificate|Encryption requested, but socat)|Can''t have ssl-mode=|Unrecognized ssl-mode)|WSREP_SST: \[ERROR\] (?:ssl-mode is set to ''\w{1,20}'', but|Both PEM file and)/'
    hints:
      - ssl-mode is set to '
      - Both PEM file and
      - Both the certificate file
      - '* The certif'
      - It does not appear that the certificate
      - Encryption requested, but socat
      - Can't have ssl-mode
      - Unrecognized ssl-mode
    says: the state transfer cannot set up TLS
    symptom: <<galera.out>>
    meaning: '`encrypt` or `ssl-mode` in [sst] asks for TLS, and certificate, key or CA is not named there or they do not belong together. rsync needs the program stunnel for it.'
    now:
      - Set `tcert`, `tkey` and `tca` in [sst], from one CA, alike on all members; or remove `encrypt`
    prevent: Try a join after each change of certificates.
    source: 'MariaDB 11.8, tried; MariaDB: scripts/wsrep_sst_mariabackup.sh'
    matches:
      - "Dec 27 12:43:02 ctl1 sh[812]: WSREP_SST: [ERROR] ssl-mode is set to 'REQUIRED', but the 'stunnel' binary was not found in the path."
      - 'Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [ERROR] Both the certificate file (or path) and the key file are required'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: WSREP_SST: [INFO] SSL configuration: CA=''"

  - id: galera.transfer-name-differs
    severity: warning
    layer: database
    title: socat refuses the certificate of the other side for its name
    pattern: /certificate is valid but its commonName does not match/
    hints: [certificate is valid but its commonName does not match]
    says: socat refuses the certificate of the other side for its name
    symptom: An encrypted state transfer breaks at once.
    meaning: The certificate does not have the name or address by which the joiner is called.
    now:
      - Issue certificates with the value of wsrep_node_address as a name, or write a name of the certificate in `wsrep_sst_receive_address`
    prevent: Put names and addresses of each member into its certificate.
    source: 'Debian 13: socat'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: socat[123] E certificate is valid but its commonName does not match hostname "10.0.0.2"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: socat[123] N trusting certificate, commonName matches'

  - id: galera.rsync-of-another
    severity: warning
    layer: database
    title: The donor's rsync is refused by the joiner
    pattern: "/@ERROR: Unknown module 'rsync_sst'|rsync_sst.{0,80}(?:Permission denied|chdir failed)/"
    hints: [rsync_sst]
    says: the donor's rsync is refused by the joiner
    symptom: The member does not join.
    meaning: Another rsync daemon answers on port 4444, or the joiner's may not write its data directory.
    now:
      - 'On the joiner, with MariaDB stopped: `ss -ltnp sport = :4444`; end what is left, and check the owner of /var/lib/mysql'
    prevent: Use mariabackup.
    source: MariaDB scripts/wsrep_sst_rsync.sh
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: @ERROR: Unknown module 'rsync_sst'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [rsync_sst] path = /var/lib/mysql'

  - id: galera.rsync-failed
    severity: critical
    layer: database
    title: rsync could not copy the data to the joiner
    pattern: '/WSREP_SST: \[ERROR\] (?:find\/)?rsync (?:\S{1,200} )?returned code (?<code>\d+)/'
    hints: [_dir returned code, rsync returned code]
    says: rsync of a state transfer ended with {code}
    symptom: <<galera.out>>
    meaning: '10: port 4444 of the joiner cannot be reached. 12: the joiner broke off. 23: a file cannot be read or written, often lost+found or a file of root in the data directory, or SELinux or AppArmor forbids it.'
    now:
      - The lines of rsync just above name file or address
      - '`find /var/lib/mysql ! -user mysql; df -h /var/lib/mysql` on both'
      - <<galera.again>>
    prevent: Port 4444 open between all members; all of the data directory belongs to mysql.
    source: 'MariaDB: scripts/wsrep_sst_rsync.sh'
    matches:
      - 'Dec 27 12:43:02 ctl1 sh[812]: WSREP_SST: [ERROR] rsync innodb_log_group_home_dir returned code 23:'
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] rsync returned code 10: (20261121 12:03:04.123)'
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [ERROR] find/rsync returned code 123: (20261121 12:03:04.123)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 mariadbd[812]: WSREP_SST: [INFO] rsync SST completed on donor (20261121 12:03:04.123)'
