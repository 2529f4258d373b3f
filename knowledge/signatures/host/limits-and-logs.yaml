# Memory and file limits of a Linux host, and logs that are dropped or not rotated.

signatures:
  - id: host.out-of-memory
    severity: critical
    layer: host
    title: A process was killed for want of memory
    pattern: '/[Oo]ut of [Mm]emory: Kill(?:ed)? process (?<pid>\d+) \((?<name>[^)]+)\)|(?<other>\S{1,40}) invoked oom-killer|Killed (?<unit>\/\S+) due to memory (?:pressure|used)|\bKilled process \d{1,8}(?:, UID \d{1,10},)? \((?<victim>[^)]{1,40})\),? (?:UID \d{1,10}, )?total-vm:/'
    hints:
      - 'ut of Memory: Kill'
      - 'Killed process '
      - 'ut of memory: Kill'
      - invoked oom-killer
      - ' due to memory '
    says: 'out of memory, a process was killed: {name}{victim}{unit}'
    ends: silence
    symptom: The process dies in the middle of work. If it is QEMU, its guest is off; if a database or broker, all that uses it stalls.
    meaning: The host (or the memory limit of a unit or container) had nothing left. The victim is mostly the largest process; another one may have taken the rest. The kernel kills it, or systemd-oomd a whole unit.
    now:
      - '`free -m; ps aux --sort=-rss | head -15`: who holds the memory'
      - '`systemctl status NAME`: that the victim runs again'
      - 'On a compute node: compare `reserved_host_memory_mb` with what the host itself needs'
    prevent: Lower innodb_buffer_pool_size, workers per service or `vm_memory_high_watermark`, or add memory; `OOMScoreAdjust=-600` for database and broker.
    source: 'Linux kernel: mm/oom_kill.c'
    hastack: hastack check --hosts
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: Out of Memory: Killed process 5123 (mysqld)'
      - 'Jul 10 10:00:00 c1 kernel: Killed process 4411 (qemu-kvm) total-vm:18000000kB, anon-rss:16000000kB, file-rss:0kB'
      - 'Nov 21 12:03:04 ctl2 kernel: [86.1] Out of memory: Killed process 4711 (mariadbd) total-vm:8123456kB'
      - 'Nov 21 12:03:04 ctl2 kernel: Memory cgroup out of memory: Killed process 12 (beam.smp) total-vm:1kB'
      - 'Nov 21 12:03:04 ctl2 kernel: Out of memory: Kill process 4711 (mysqld) score 512 or sacrifice child'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: oom_reaper: reaped process 4711 (mariadbd)'

  - id: host.worker-killed
    severity: warning
    layer: host
    title: A worker of a web server or an API was killed
    pattern: '/worker (?<worker>\d+) \(pid: \d+\) died, killed by signal 9|Worker \(pid:\s?\d+\) was sent SIGKILL! Perhaps out of memory|child pid \d+ exit signal Killed \(9\)/'
    hints: ['died, killed by signal 9', was sent SIGKILL, exit signal Killed (9)]
    vague: true
    says: a worker was killed with signal 9
    symptom: 'The request that it worked on fails: often the upload of an image, or a long list. Its master starts another worker.'
    meaning: 'Mostly the kernel killed it: the host or the limit of the container (cgroup) had no memory left. Its master also kills a worker that takes too long (harakiri of uWSGI, timeout of Gunicorn), and so can a person.'
    now:
      - '`journalctl -k | grep -i "out of memory"`; in Kubernetes `kubectl describe pod` says OOMKilled'
      - Raise the memory limit of the container, or run fewer workers
    prevent: 'A limit above what the largest request needs: measure with `systemd-cgtop` or `docker stats`.'
    source: uWSGI core/master_utils.c; Gunicorn arbiter.py; https://github.com/rackerlabs/understack/pull/809
    matches:
      - '2026-11-21T12:03:04.123456789Z DAMN ! worker 2 (pid: 22) died, killed by signal 9 :( trying respawn ...'
      - 2026-11-21T12:03:04.123456789Z [2026-11-21 12:03:04 +0000] [1] [ERROR] Worker (pid:12) was sent SIGKILL! Perhaps out of memory?
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z worker 2 killed successfully (pid: 22)'

  - id: host.tcp-memory
    severity: warning
    layer: host
    title: The kernel has no memory left for connections
    pattern: '/TCP: (?:(?:\S+: )?out of memory -- consider tuning tcp_mem|too many orphaned sockets)/'
    hints: [consider tuning tcp_mem, too many orphaned sockets]
    says: 'the kernel drops connections: no memory for them'
    symptom: Connections break at random, also those of healthy services.
    meaning: Thousands of connections hold data that nobody reads, or were left by a process that died.
    now:
      - '`ss -s`; `cat /proc/net/sockstat`; `ss -tmp`: who has them, with a full Recv-Q or Send-Q'
    prevent: Limits of connections in HAProxy; a larger net.ipv4.tcp_mem only when memory is free.
    source: 'Linux: net/ipv4/tcp.c; tcp(7): tcp_mem, tcp_max_orphans'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: TCP: out of memory -- consider tuning tcp_mem'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: TCP: Hash tables configured (established 524288 bind 65536)'

  - id: host.too-many-files
    severity: warning
    layer: host
    title: A process ran out of file descriptors
    pattern: '/Too many open files|\bEMFILE\b|VFS: file-max limit \d{1,12} reached/'
    hints: ['VFS: file-max limit', Too many open files, EMFILE]
    says: out of file descriptors
    symptom: New connections are refused while old ones work.
    meaning: 'Mostly the limit of the process (LimitNOFILE) is reached: it has many clients, or leaks descriptors. "In system" or "file-max": that of the host, `fs.file-max`.'
    now:
      - '`grep "open files" /proc/PID/limits; ls /proc/PID/fd | wc -l`'
      - '`systemctl edit NAME`: `[Service]` `LimitNOFILE=65536`, then restart it, one host after the other'
      - 'When the line speaks of inotify: `sysctl -w fs.inotify.max_user_instances=1024` unless it is higher already, and the same in /etc/sysctl.d'
    prevent: Size the limit for all clients on one surviving host.
    source: 'errno(3); RabbitMQ: production checklist, open file handles'
    audit: [MQ15, DB17]
    matches:
      - 'Jul 10 10:00:00 c1 kernel: VFS: file-max limit 65536 reached'
      - '2026-11-21 12:03:04.123 9 ERROR nova.api [-] OSError: [Errno 24] Too many open files'
    nearMisses:
      - 2026-11-21 12:03:04.123 9 INFO nova.api [-] open files limit 65536

  - id: host.watches-used-up
    severity: warning
    layer: host
    title: The kernel has no inotify watches left
    pattern: '/inotify watch limit reached|(?:directory watch|inotify_add_watch\S{0,200}(?: failed)?): No space left on device|inotify watch descriptor.{0,200}: No space left on device|System limit for number of file watchers/'
    hints:
      - inotify watch descriptor
      - number of file watchers
      - inotify watch limit reached
      - 'directory watch: No space'
      - inotify_add_watch
    says: no inotify watches are left
    symptom: Programs say "No space left on device" while the disks have room.
    meaning: '`fs.inotify.max_user_watches` is used up, by many containers or a program that watches a large tree.'
    now:
      - '`sysctl fs.inotify.max_user_watches` shows the limit: double it with `sysctl -w`, and the same in /etc/sysctl.d'
    prevent: Raise it on hosts with containers.
    source: the messages of systemd, as public notes quote them
    matches:
      - 'Jul 10 10:00:00 c1 systemd[1]: a.service: Failed to add control inotify watch descriptor for control group /system.slice/a.service: No space left on device'
      - "2026-11-21T12:03:04.123456789Z Error: ENOSPC: System limit for number of file watchers reached, watch '/a'"
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to add /run/systemd/ask-password to directory watch: No space left on device'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: write failed: No space left on device'

  - id: host.limit-not-raised
    severity: warning
    layer: host
    title: A limit cannot be raised
    pattern: '/ulimit: (?:[a-z ]{1,30}: cannot modify limit|error setting limit)|Failed at step LIMITS|status=205\/LIMITS/'
    hints: [cannot modify limit, error setting limit, at step LIMITS, 205/LIMITS]
    says: a limit cannot be raised
    symptom: The service does not start, or not as it was meant.
    meaning: The value is above the hard limit of this user or container, or above fs.nr_open.
    now:
      - '`ulimit -Hn; sysctl fs.nr_open`; raise it where the process is started (`LimitNOFILE=`, `--ulimit nofile=`), or ask for less'
    prevent: Check units with `systemd-analyze verify`.
    source: 'systemd 257, bash 5.2: their messages'
    instead: [system.permission-denied, system.unit-not-run]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ulimit: open files: cannot modify limit: Operation not permitted'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: open files (-n) 1024'

  - id: host.log-incomplete
    severity: info
    layer: host
    title: Lines are missing in the log
    pattern: '/Suppressed (?<count>\d+) messages from (?<unit>\S+)|imjournal: (?<lost>\d+) messages lost due to rate-limiting|imuxsock lost (?<more>\d+) messages/'
    hints: ['Suppressed ', lost due to rate-limiting, imuxsock lost]
    says: '{count}{lost}{more} lines of {unit} were thrown away'
    symptom: What is looked for may not be in the log.
    meaning: 'A service wrote more than the journal or rsyslog takes in a time: often one error in a loop.'
    now:
      - The service’s own file in /var/log is whole
      - '`RateLimitBurst=0` in /etc/systemd/journald.conf while you search, then restart systemd-journald'
    prevent: No debug logs in operation.
    source: 'journald.conf(5): RateLimitIntervalSec=; rsyslog: imjournal'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd-journald[12]: Suppressed 1234 messages from haproxy.service'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd-journald[12]: System Journal is using 8M'

  - id: host.logs-not-rotated
    severity: warning
    layer: host
    title: logrotate passes over a log
    pattern: '/skipping "(?<file>[^"]{1,200})" because parent directory has insecure permissions|error: \S{1,100} duplicate log entry for/'
    hints: [has insecure permissions, duplicate log entry for]
    says: logrotate passes over a log
    symptom: The log grows until the disk is full.
    meaning: Its directory is writable for a group other than root and the rule has no `su`, or two rules name the same log.
    now:
      - Write `su USER GROUP` into the rule, or remove the second rule; check with `logrotate -d /etc/logrotate.conf`
    prevent: Watch free space.
    source: 'logrotate 3.22: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: error: skipping "/var/log/nova/nova-api.log" because parent directory has insecure permissions'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: rotating pattern: /var/log/nova/*.log'
