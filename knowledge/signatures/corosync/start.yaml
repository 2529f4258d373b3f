# The start of Corosync and what it needs of its host.

signatures:
  - id: corosync.start-failed
    vague: true
    severity: warning
    layer: cluster
    title: The start script of Corosync fails
    pattern: '/Starting Corosync Cluster Engine \(corosync\): .{0,30}\[FAILED\]|ExecStart=\/usr\/share\/corosync\/corosync start \(code=exited, status=1\//'
    hints: ['Engine (corosync): ', /usr/share/corosync/corosync start]
    says: Corosync does not start
    symptom: Pacemaker does not start on this host.
    meaning: The script hides the reason. Mostly the name in ring0_addr resolves to loopback or not at all, the network is not up yet at boot, or authkey or the directory of `logfile` is missing.
    now:
      - '`corosync -f` prints the reason; `getent hosts $(uname -n)`'
    prevent: Addresses instead of names in the nodelist.
    source: https://github.com/corosync/corosync/issues/162; https://github.com/clustervision/trinity/issues/318
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[2210]: Starting Corosync Cluster Engine (corosync): [FAILED]'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[2210]: Starting Corosync Cluster Engine (corosync): [  OK  ]'

  - id: corosync.exit-status
    severity: critical
    layer: cluster
    title: Corosync ended at its start with a status that names the reason
    pattern: '/corosync\.service: [Mm]ain process exited, code=exited, status=(?<status>7|8|9|15|16|17|20|21)\b|ExecStart=\S{0,40}\/corosync [^(]{0,60}\(code=exited, status=(?<other>7|8|9|15|16|17|20|21)\b/'
    hints:
      - 'corosync.service: Main process exited'
      - 'corosync.service: main process exited'
      - sbin/corosync -f
    says: Corosync ends at its start with status {status}{other}
    symptom: The cluster does not run on this host.
    meaning: '8: corosync.conf is wrong, no ring0_addr is an address of this host (a name that resolves to 127.0.1.1), or authkey is missing. 7: the directory of `logfile` is missing. 20: the quorum section or nodelist is wrong. 15: the network cannot be set up. 21: /var/lib/corosync is full or not writable.'
    now:
      - '`corosync -f` in a terminal prints the reason; `getent hosts NAME` for each ring0_addr'
      - '18: `pgrep -a corosync`; start it through systemd only, and by one unit'
    prevent: Addresses instead of names in the nodelist; `corosync -t` after each change.
    source: 'Corosync: exec/util.h, exec/main.c; https://github.com/corosync/corosync/issues/365'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[812]: corosync.service: Main process exited, code=exited, status=8/n/a'
      - '2026-11-21T12:03:04.123456789Z   Process: 911 ExecStart=/usr/sbin/corosync -f $COROSYNC_OPTIONS (code=exited, status=20)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z corosync.service: Main process exited, code=exited, status=18/n/a'
      - 'Nov 21 12:03:04 ctl1 systemd[812]: corosync.service: Main process exited, code=killed, status=9/KILL'
      - '2026-11-21T12:03:04.123456789Z   Process: 911 ExecStart=/usr/sbin/corosync -f $COROSYNC_OPTIONS (code=exited, status=0/SUCCESS)'

  - id: corosync.second-copy
    severity: warning
    layer: cluster
    title: Corosync runs already
    pattern: '/Another Corosync instance is already running|Corosync Cluster Engine exiting with status 18\b|corosync\.service: [Mm]ain process exited, code=exited, status=18\b|ExecStart=\S{0,40}\/corosync [^(]{0,60}\(code=exited, status=18\b/'
    hints: [exiting with status 18, status=18, Another Corosync instance]
    says: a second Corosync is started
    symptom: The unit fails, and with it Pacemaker, while the first Corosync goes on.
    meaning: It was started by hand, or by an init script beside the unit; or an old process hangs and keeps its lock.
    now:
      - '`pgrep -a corosync`; with Pacemaker stopped, end that process and `systemctl start corosync`'
    prevent: Start it through systemd only.
    source: 'Corosync: exec/main.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z   Process: 911 ExecStart=/usr/sbin/corosync -f $COROSYNC_OPTIONS (code=exited, status=18)'
      - '2026-11-21T12:03:04.123456789Z corosync.service: Main process exited, code=exited, status=18/n/a'
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [MAIN  ] Another Corosync instance is already running.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up'

  - id: corosync.state-not-written
    severity: critical
    layer: cluster
    title: Corosync cannot use its directory /var/lib/corosync or its lock file
    pattern: /Couldn't store new ring id|Cannot chdir to state directory|Cannot chdir to run directory|Required directory not present|Corosync Executive couldn't create lock file|State directory \S{1,200} not present/
    hints:
      - 'State directory '
      - Couldn't store new ring id
      - Cannot chdir to state directory
      - Cannot chdir to run directory
      - Required directory not present
      - Corosync Executive couldn't create lock file
    programs: /corosync/
    says: Corosync cannot use its directory /var/lib/corosync or its lock file
    symptom: The cluster does not run on this host.
    meaning: The disk is full or read-only, the directory was removed, or Corosync is not run as root. It writes there at each change of the membership, and ends when it cannot.
    now:
      - '`df -h /var/lib/corosync /run; df -i /var/lib/corosync`; `mkdir -p /var/lib/corosync`; start it as root'
    prevent: Logs on another file system than /var/lib.
    source: 'Corosync: exec/main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [MAIN  ] State directory /var/lib/corosync not present.  Please create it.'
      - "Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] Couldn't store new ring id 1f4 to stable storage: No space left on device (28)"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [TOTEM ] Storing new sequence id for ring 1f4'

  - id: corosync.no-log-directory
    severity: critical
    layer: cluster
    title: Corosync cannot open its log and does not start
    pattern: "/Can't open logfile '(?<file>[^']{1,200})' for reason: (?<why>[A-Z][a-z -]{1,40})/"
    hints: [Can't open logfile ']
    says: 'Corosync cannot write {file}: {why}'
    symptom: The cluster does not run on this host.
    meaning: '"No such file": the directory of `logfile` is missing. Red Hat has /var/log/cluster, Debian /var/log/corosync: a file copied from a guide names the other one. Or /var/log is in memory. "Value too large": the log has grown too large to be opened, and is to be rotated.'
    now:
      - Make the directory, move a huge log away, or mend `logfile` in corosync.conf on all members; `systemctl start corosync`
    prevent: '`to_logfile: no` with `to_syslog: yes` needs no directory.'
    source: 'Corosync: exec/logsys.c'
    matches:
      - "Nov 21 12:03:04 ctl1 corosync[812]: parse error in config: Can't open logfile '/var/log/cluster/corosync.log' for reason: No such file or directory (2)."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: logfile: /var/log/cluster/corosync.log'

  - id: corosync.shared-memory
    severity: critical
    layer: cluster
    title: Corosync or Pacemaker cannot use /dev/shm
    pattern: '/couldn''t (?:open|allocate|create|truncate) file \/dev\/shm\/qb-\S{1,200}: (?<why>Permission denied|No space left on device|Read-only file system)/'
    hints: [file /dev/shm/qb-]
    says: 'no buffer in /dev/shm: {why}'
    symptom: The parts of the cluster do not reach each other; its commands hang or fail.
    meaning: 'Each connection needs files in /dev/shm. It is not writable for the user hacluster, or too small: a container has 64 MB.'
    now:
      - '`ls -ld /dev/shm` must show drwxrwxrwt: `chmod 1777 /dev/shm`'
      - '`df -h /dev/shm`; a container: `--shm-size=512m`, or the /dev/shm of the host'
    prevent: Mount /dev/shm with mode 1777 and room to spare.
    source: https://github.com/quantum/esos/issues/72; https://github.com/corosync/corosync/issues/358
    ends: silence
    matches:
      - "Nov 21 12:03:04 ctl1 pacemaker-based[812]: error: couldn't open file /dev/shm/qb-cib_rw-control-11-12-9: Permission denied (13)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [QB    ] server name: cmap'

  - id: corosync.unprivileged
    severity: critical
    layer: cluster
    title: Corosync lacks the rights or the memory to set up its network
    pattern: '/knet_handle_new failed: (?<why>File name too long|Operation not permitted|Cannot allocate memory|Resource temporarily unavailable)/'
    hints: ['knet_handle_new failed: ']
    says: 'knet cannot start: {why}'
    symptom: The cluster does not run on this host.
    meaning: It runs in an unprivileged container. "File name too long" means that knet may not enlarge its socket buffers; the other words, that it may not lock enough memory.
    now:
      - 'Write `allow_knet_handle_fallback: yes` into the section `system` of corosync.conf, or make the container privileged'
      - Raise the limit of locked memory of the container
    prevent: Run cluster members on hosts or in virtual machines.
    source: 'Corosync: exec/totemknet.c, corosync.conf(5); https://github.com/corosync/corosync/pull/623'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [TOTEM ] knet_handle_new failed: File name too long (36)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [TOTEM ] knet_handle_new failed, trying unprivileged: File name too long (36)'

  - id: corosync.no-realtime
    severity: info
    layer: cluster
    title: Corosync runs without real-time priority or locked memory
    pattern: /Could not (?<what>set SCHED_RR|increase RLIMIT_MEMLOCK|lock memory of service)/
    hints: [Could not set SCHED_RR, Could not increase RLIMIT_MEMLOCK, Could not lock memory of service]
    says: Corosync could not {what}
    symptom: None while the host is idle; under load the member can be taken for dead.
    meaning: It runs in an unprivileged container, or in a control group without real-time budget (CPU accounting is on). Corosync goes on without.
    now:
      - 'On a host: `move_to_root_cgroup: auto` in the section `system` of corosync.conf'
      - 'In a container: give it CAP_SYS_NICE and CAP_IPC_LOCK, and no limit of locked memory'
    prevent: A longer `token` where the priority cannot be had.
    source: 'Corosync: exec/main.c, corosync.conf(5); https://github.com/corosync/corosync/pull/620'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [MAIN  ] Could not set SCHED_RR at priority 99: Operation not permitted (1)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [MAIN  ] Corosync built-in features: pie relro bindnow'

  - id: corosync.watchdog-notes
    severity: info
    layer: cluster
    title: Corosync has no use for its own watchdog
    pattern: /\[WD {0,8}\] (?:resource \S{1,200} missing a recovery key|Watchdog not enabled by configuration)/
    hints: [missing a recovery key., Watchdog not enabled by configuration]
    says: Corosync has no use for its own watchdog
    symptom: None.
    meaning: Builds with this service write it at every start. It is no cause of a failure, and has nothing to do with SBD.
    now:
      - Look at the other lines of that start
    prevent: Nothing.
    source: 'Corosync: exec/wd.c'
    noise: true
    matches:
      - 2026-11-21T12:03:04.123456789Z corosync [WD    ] resource load_15min missing a recovery key.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z corosync [SERV  ] Service engine loaded: corosync watchdog service [7]'
