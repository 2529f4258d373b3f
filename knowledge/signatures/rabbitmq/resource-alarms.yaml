# Memory, disk and descriptor limits of RabbitMQ.

signatures:
  - id: rabbitmq.publishers-blocked
    severity: warning
    layer: messaging
    title: A client is blocked by an alarm of the broker
    pattern: /ConnectionBlockedTimeout|[Bb]locked.{0,40}\blow on (?:memory|disk)|^\S{1,60}\t[\d.]{7,15}\t\d{2,5}\tblock(?:ed|ing)$|Publishers will be blocked until this alarm clears/
    hints:
      - Publishers will be blocked
      - ConnectionBlockedTimeout
      - low on memory
      - low on disk
      - '	blocked'
      - '	blocking'
    says: a client is blocked by an alarm of the broker
    after:
      hints: [resource limit alarm set]
      seconds: 2
    symptom: Publishing hangs without an error.
    meaning: A member is above its memory watermark or below disk_free_limit, and so all members block every publisher. Mostly a queue grows that nobody reads. On a small new host or container the limit itself may be out of reach.
    now:
      - '`rabbitmq-diagnostics alarms; df -h /var/lib/rabbitmq`; `rabbitmqctl list_queues name messages consumers`'
      - Free the disk, or let the long queue be read; the block ends by itself
      - 'The queues are empty: compare the limits in `rabbitmqctl status` with what the host has; correct `disk_free_limit` or `vm_memory_high_watermark`'
    prevent: Try a change on one member first.
    source: 'The manual of RabbitMQ: Memory and Disk Alarms; pika: exceptions.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: *** Publishers will be blocked until this alarm clears ***'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> pika.exceptions.ConnectionBlockedTimeout: Blocked connection timeout expired.'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> connection unblocked

  - id: rabbitmq.memory-alarm
    severity: critical
    layer: messaging
    title: 'RabbitMQ blocks publishers: memory'
    pattern: /memory resource limit alarm set on node '?(?<peer>[^'.\s]+)|vm_memory_high_watermark set\b(?! to| at)|Memory alarm on node|\{alarms,\[(?:[^\]]|\]\},\s?\{'?[\w-]{1,40}@){0,600}?\bmemory\b/
    hints: [memory resource limit alarm set, memory_high_watermark set, Memory alarm on node, '{alarms,']
    says: 'RabbitMQ memory alarm: all publishers are blocked'
    ends:
      pattern: /memory resource limit alarm cleared across/
      hints: [alarm cleared across]
    symptom: Nothing that needs a message works; services hang, not fail.
    meaning: One member is above its watermark (`vm_memory_high_watermark`, a part of the memory); the alarm holds for the whole cluster. Mostly a queue grows that nobody reads, or clients leak connections; or the host or container is too small.
    now:
      - '`rabbitmqctl list_queues name messages consumers | sort -k2 -n | tail`: a queue nobody reads'
      - destructive: <<risk.messages>>
        do: 'Notifications without a consumer: `rabbitmqctl purge_queue notifications.info` deletes them for good; first be sure that no billing needs them; `driver = noop` in [oslo_messaging_notifications] ends them'
      - '`rabbitmq-diagnostics memory_breakdown`. On a small host or in a container: more memory, or check `vm_memory_high_watermark`'
    prevent: Notifications off where nobody consumes them; a length limit by policy.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_alarm.erl; guide: Memory and disk alarms'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> memory resource limit alarm set on node rabbit@ctl1.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Sets the vm_memory_high_watermark setting
      - 'Nov 21 12:03:04 ctl2 sh[812]: {alarms,[]},{listeners,[]},{memory,[{total,1}]},{disk,1}'
      - 2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> memory resource limit alarm cleared on node rabbit@ctl1

  - id: rabbitmq.memory-setting-ignored
    severity: warning
    layer: messaging
    title: RabbitMQ does not take its memory limit as it is written
    pattern: /Unable to parse vm_memory_high_watermark value|Memory high watermark of \S{1,20} is (?:above|invalid)|Unknown total memory size for your OS|memory usable due to limited address space/
    hints:
      - Unable to parse vm_memory_high
      - Memory high watermark of
      - Unknown total memory size
      - usable due to limited address space
    says: RabbitMQ does not take its memory limit as it is written
    symptom: Publishers are blocked too early, or the kernel kills the broker.
    meaning: The relative watermark is a fraction (0.6), not a percentage. An Erlang of 32 bits cannot use all memory, and on an unknown system RabbitMQ guesses it.
    now:
      - Write `vm_memory_high_watermark.relative = 0.6`, or `vm_memory_high_watermark.absolute = 4GB`; take an Erlang of 64 bits
    prevent: Watch the disk and the limits of each member.
    source: 'RabbitMQ 4.1: vm_memory_monitor.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Memory high watermark of 40 is above the allowed maximum, falling back to 1.0
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Memory high watermark set to 3000 MiB

  - id: rabbitmq.host-memory-note
    severity: info
    layer: messaging
    title: Erlang notes that the host uses much of its memory
    pattern: /\{set,\{system_memory_high_watermark,/
    hints: [system_memory_high_watermark]
    noise: true
    says: ''
    symptom: 'None: this is not the alarm that blocks publishers.'
    meaning: os_mon of Erlang says so when the host has more than 80 % of its memory in use, which may include caches.
    now:
      - Nothing. `rabbitmq-diagnostics alarms` shows the alarms of RabbitMQ
    prevent: Nothing.
    source: memsup of Erlang/OTP as users quote it; not looked up upstream
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: alarm_handler: {set,{system_memory_high_watermark,[]}}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: alarm_handler: {clear,system_memory_high_watermark}'

  - id: rabbitmq.no-memory
    severity: critical
    layer: messaging
    title: 'RabbitMQ crashed: no memory'
    pattern: '/eheap_alloc: Cannot (?:re)?allocate (?<bytes>\d+) bytes|(?:binary|ets|heap|ll)_alloc: Cannot (?:re)?allocate(?: (?<other>\d+) bytes)?/'
    hints: ['_alloc: Cannot ']
    says: 'RabbitMQ crashed: it could not get {bytes}{other} bytes of memory'
    symptom: All its clients reconnect at once to the other members.
    meaning: 'The Erlang machine asked for more than the host or its unit may have. Usual causes: a queue nobody reads, or thousands of connections. Right at the start: a limit of open files near a billion, as some container runtimes give; set `ulimit -n 65536` or ERL_MAX_PORTS.'
    now:
      - '`rabbitmqctl list_queues name messages consumers | sort -k2 -n | tail`'
      - '`free -m`; the head of /var/lib/rabbitmq/erl_crash.dump has its `Slogan`'
    prevent: vm_memory_high_watermark.absolute below what the host can spare; a length limit for notifications.
    source: 'Erlang/OTP: erts/emulator/beam/erl_alloc.c'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[99]: eheap_alloc: Cannot allocate 762886488 bytes of memory (of type "heap").'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Memory high watermark set to 1534 MiB

  - id: rabbitmq.disk-alarm
    severity: critical
    layer: messaging
    title: 'RabbitMQ blocks publishers: disk'
    pattern: /disk resource limit alarm set on node|Free disk space is insufficient|Disk free space insufficient|Free disk space alarm on node|\{alarms,\[(?:[^\]]|\]\},\s?\{'?[\w-]{1,40}@){0,600}?\bdisk\b/i
    hints:
      - Free disk space alarm on
      - '{alarms,'
      - disk resource limit alarm set
      - disk space is insufficient
      - isk free space insufficient
    says: 'RabbitMQ disk alarm: all publishers are blocked'
    ends:
      pattern: /disk resource limit alarm cleared across/
      hints: [alarm cleared across]
    symptom: Clients that publish hang, on all members.
    meaning: Less than disk_free_limit is free on a member. With `disk_free_limit.relative` the limit is a multiple of the memory, which can be more than the disk has.
    now:
      - '`df -h /var/lib/rabbitmq`; make room, the alarm clears by itself within seconds'
      - 'There is room: `rabbitmq-diagnostics status` shows the limit; set `disk_free_limit.absolute = 2GB` in rabbitmq.conf. Delete no files of the broker by hand'
    prevent: Own file system for /var/lib/rabbitmq; disk_free_limit of some GB.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_disk_monitor.erl; guide: Disk alarms'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Free disk space is insufficient. Free bytes: 31939. Limit: 50000000'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: {alarms,[]},{listeners,[]},{memory,[{total,1}]},{disk,1}'
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Free disk space is sufficient. Free bytes: 99999999. Limit: 50000000'

  - id: rabbitmq.no-space
    severity: critical
    layer: messaging
    title: RabbitMQ finds its disk full
    pattern: /\{error,\s?enospc\}|,enospc\}/
    hints: ['enospc}']
    says: RabbitMQ finds its disk full
    symptom: Queues or the whole member stop.
    meaning: The disk is full. The alarm stops only publishers, by default at 50 MB. Usual are a queue without a reader, and logs on the same disk.
    now:
      - '`df -h /var/lib/rabbitmq; df -i /var/lib/rabbitmq`; free room outside the mnesia directory, then restart the member'
      - '`rabbitmqctl list_queues name messages consumers`: which queue grows'
    prevent: Set `disk_free_limit.absolute` to some gigabytes.
    source: 'RabbitMQ 4.1: rabbit_disk_monitor.erl; the manual: Free Disk Space Alarms'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {{badmatch,{error,enospc}},[{rabbit_msg_store,writer_flush,1}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Disk free limit set to 50MB

  - id: rabbitmq.disk-not-watched
    severity: warning
    layer: messaging
    title: RabbitMQ cannot tell how much of its disk is free
    pattern: /Disabling disk free space monitoring|Free disk space monitor encountered an error|Free disk space monitor failed to start|Unable to parse disk_free_limit value|\{unparseable,.{0,300}rabbit_disk_monitor/
    hints:
      - '{unparseable,'
      - Disabling disk free space monitoring
      - Free disk space monitor encountered an error
      - Free disk space monitor failed to start
      - Unable to parse disk_free_limit value
    says: RabbitMQ cannot tell how much of its disk is free
    symptom: No alarm stops publishers before the disk is full.
    meaning: 'It runs `df` on its data directory and could not read the answer: df is missing, hangs on a mount, or is forbidden. Or disk_free_limit has a value that it does not understand. "unparseable": `df` gave no answer that it can read, also in a container that is short of memory or CPU.'
    now:
      - '`sudo -u rabbitmq df -kP /var/lib/rabbitmq/mnesia`'
      - 'Write the limit as a whole number with its unit: `disk_free_limit.absolute = 2GB`'
    prevent: Watch the disk and the limits of each member.
    source: 'RabbitMQ 3.8 and 4.1: rabbit_disk_monitor.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ** {{unparseable,[]},[{rabbit_disk_monitor,parse_free_unix,1,
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Free disk space monitor encountered an error (e.g. failed to parse output from OS tools). Retries left: 9'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Enabling free disk space monitoring

  - id: rabbitmq.disk-limit-ignored
    severity: warning
    layer: messaging
    title: RabbitMQ does not take its disk limit as it is written
    pattern: /Unable to parse disk_free_limit value (?<value>"[^"]{1,40}"|\S{1,40})/
    hints: [Unable to parse disk_free_limit]
    says: RabbitMQ does not understand the disk limit {value}
    symptom: 'None, until the disk is nearly full: the default limit counts.'
    meaning: 'A size is a whole number with its unit: 1500MB, not 1.5GB or 2 GB.'
    now:
      - Correct `disk_free_limit.absolute`; until the restart `rabbitmqctl set_disk_free_limit 1500MB`
    prevent: Run `hastack audit` on the file before a restart.
    source: 'rabbitmq-server: rabbit_disk_monitor.erl; seen with RabbitMQ 4.0.5'
    audit: [MQ36]
    instead: [rabbitmq.disk-not-watched]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Unable to parse disk_free_limit value "2 GB"
      - 2026-11-21T12:03:04.123456789Z Unable to parse disk_free_limit value "1.5GB"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Disk free limit set to 50MB

  - id: rabbitmq.descriptor-alarm
    severity: critical
    layer: messaging
    title: RabbitMQ ran out of file descriptors
    pattern: '/file descriptor limit alarm set|Ranch acceptor reducing accept rate: out of file descriptors/'
    hints: [file descriptor limit alarm set, reducing accept rate]
    says: RabbitMQ accepts no more connections (file descriptors)
    ends:
      pattern: /file descriptor limit alarm cleared/
      hints: [descriptor limit alarm cleared]
    symptom: Services cannot connect, mostly after a failover.
    meaning: 'The limit of open files is too low, often still 1024: limits.conf does not count for a unit. Or all clients came to one member, or one leaks connections.'
    now:
      - '`rabbitmq-diagnostics status | grep -A3 "File Descriptors"`; RabbitMQ 4.2 shows 0 in use there: count with `ls /proc/PID/fd | wc -l`'
      - '`systemctl edit rabbitmq-server`: `LimitNOFILE=65536`, restart one after the other'
    prevent: A limit for all clients on one member.
    source: 'RabbitMQ guide: production checklist'
    audit: [MQ15]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Ranch acceptor reducing accept rate: out of file descriptors'
      - 2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> file descriptor limit alarm set.
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> file descriptor limit alarm cleared.

  - id: rabbitmq.no-descriptors
    severity: warning
    layer: messaging
    title: RabbitMQ has no file descriptors or ports left
    pattern: '/\{error,\s?emfile\}|,emfile\}|\{system_limit,\s?\[\{erlang,open_port|File operation error: emfile/'
    hints: ['error: emfile', 'emfile}', 'erlang,open_port']
    says: RabbitMQ has no file descriptors or ports left
    symptom: New connections and queues fail.
    meaning: Each connection and queue needs descriptors. The limit is the default of 1024, or a client opens connections and never closes them. limits.conf does not count for a service of systemd.
    now:
      - '`systemctl edit rabbitmq-server`: `LimitNOFILE=65536` under [Service]; restart the member'
      - '`rabbitmqctl list_connections peer_host | sort | uniq -c`: who has so many'
      - 'In a container: `--ulimit nofile=65536:65536`. `grep files /proc/PID/limits` shows what the broker really has'
    prevent: Watch the number of connections.
    source: 'The manual of RabbitMQ: Networking, Open File Handle Limit'
    audit: [MQ15, SY06]
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: File operation error: emfile. Target: /usr/lib/erlang/lib/x.beam.'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {badmatch,{error,emfile}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Limiting to approx 65436 file handles

  - id: rabbitmq.few-descriptors
    severity: info
    layer: messaging
    title: RabbitMQ may open few files
    pattern: '/Available file handles: \d{1,4}\. Please consider|Limiting to approx \d{1,3} file handles|\{total_limit,\d{1,3}\}/'
    hints: [Please consider increasing system limits, 'Limiting to approx ', '{total_limit,']
    says: RabbitMQ may open few files
    symptom: New connections hang when some hundred are open.
    meaning: The broker has the default limit of about 1024. What stands in limits.conf, or was set with ulimit in a shell, does not reach a service of systemd.
    now:
      - '`systemctl edit rabbitmq-server`: `LimitNOFILE=65536` under [Service]; restart the member'
      - 'Without systemd: `ulimit -n 65536` in /etc/default/rabbitmq-server'
    prevent: Deploy the drop-in with the broker.
    source: 'RabbitMQ 4.1: rabbit.erl; 3.5: file_handle_cache.erl'
    audit: [MQ15, SY06]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Limiting to approx 924 file handles (829 sockets)
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {file_descriptors,[{total_limit,924},{total_used,830}]},
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Limiting to approx 65436 file handles (58890 sockets)

  - id: rabbitmq.erlang-table-full
    severity: critical
    layer: messaging
    title: Erlang has reached its limit of processes or atoms
    pattern: /no more index entries in atom_tab|> Too many processes$|^Too many processes$/
    hints: [index entries in atom_tab, Too many processes]
    programs: /rabbit|beam|erl/i
    says: Erlang is at a limit of its own
    symptom: RabbitMQ takes no more connections, or ends.
    meaning: Clients leak connections, channels or queues. Each quorum queue with a new name also uses atoms that are never freed, as reply queues with random names do.
    now:
      - '`rabbitmqctl list_connections channels peer_host | sort -n | tail` for channels, `rabbitmqctl list_connections peer_host | sort | uniq -c` for connections; restart the client that leaks, then the broker'
      - With transient quorum queues set `use_queue_manager = true` in [oslo_messaging_rabbit]
    prevent: Watch the numbers of queues and channels.
    source: 'RabbitMQ: deps/rabbit/scripts/rabbitmq-env'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Too many processes
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: no more index entries in atom_tab (max=5000000)'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Too many processes were asked
