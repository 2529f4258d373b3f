# ceph.conf, options, admin commands, and the start, stop and crash lines of Ceph daemons.

signatures:
  - id: ceph.conf-not-loaded
    severity: warning
    layer: storage
    vague: true
    title: A program of Ceph has not loaded ceph.conf
    pattern: /did not load config file, using default|Errors while parsing config file|Error initializing cluster client/
    hints: [Error initializing cluster client, did not load config file, Errors while parsing config file]
    says: ceph.conf is not loaded
    symptom: None if monitors and key are given otherwise, as to `mount`. Else it finds no monitor.
    meaning: 'ceph.conf is missing on this host or in this container, may not be read by this user, or has a line that cannot be parsed. ObjectNotFound: it is missing; else the next line says which. On a host of cephadm without the label `_admin` use `cephadm shell`. A cluster with another name than ceph needs `--cluster NAME`.'
    now:
      - '`ls -l /etc/ceph/ceph.conf`; `ceph config generate-minimal-conf` on a monitor prints one'
    prevent: Deploy ceph.conf with each client.
    source: 'Ceph: src/global/global_init.cc'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error initializing cluster client: ObjectNotFound('RADOS object not found (error calling conf_read_file)')"
      - 2026-11-21T12:03:04.123456789Z -1 Errors while parsing config file!
      - 2026-11-21T12:03:04.123456789Z -1 did not load config file, using default settings.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z loaded config file /etc/ceph/ceph.conf

  - id: ceph.file-syntax
    severity: critical
    layer: storage
    title: Ceph cannot parse ceph.conf or a keyring
    pattern: '/parse error: expected ''<(?<what>eoi|empty_line)>'' in line (?<line>\d+) at position|parse error: expected ''"[\]"'']"'' in line (?<open>\d+) at position|parse error: invalid UTF-8 found at line (?<bytes>\d+)/'
    hints: ['parse error: expected ''"', 'parse error: invalid UTF-8', "parse error: expected '<"]
    says: Ceph stops reading its file at line {line}{open}{bytes}
    symptom: No daemon or client starts with this file.
    meaning: 'Since Octopus the parser is strict. eoi: that line has blanks before its `[section]` or is no `key = value`, as when a list goes on without a backslash; or `[global]` is missing above it. empty_line: the last line has no line end, or something stands behind a section or a quoted value. A bracket or quote: it is not closed. UTF-8: the file was saved in another encoding.'
    now:
      - '`cat -A /etc/ceph/ceph.conf` at that line: move the section to the start of the line, end the file with a line end'
      - '`ceph-conf -c FILE --list-all-sections` must list all; mend the template that wrote it too'
    prevent: Check the file with ceph-conf before it is handed out.
    source: 'Ceph: src/common/ConfUtils.cc; https://github.com/ceph/ceph-container/pull/1895'
    audit: [ST31]
    matches:
      - '2026-11-21T12:03:04.123456789Z global_init: error reading config file. parse error: expected ''"]"'' in line 4 at position 8'
      - '2026-11-21T12:03:04.123456789Z global_init: error reading config file. parse error: expected ''"""'' in line 4 at position 18'
      - "2026-11-21T12:03:04.123456789Z global_init: error reading config file. parse error: expected '<eoi>' in line 7 at position 1"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z parse error: expected '}' in line 7"

  - id: ceph.file-with-tabs
    severity: warning
    layer: storage
    title: Kolla-Ansible cannot read a ceph.conf with tabs
    pattern: '/Unexpected continuation line: u?\\?[''"]\\{1,2}t(?:fsid|mon[_ ]host)/'
    hints: [Unexpected continuation line]
    says: ceph.conf has tabs before its options
    symptom: The deployment stops where ceph.conf is copied for Glance, Cinder or Nova.
    meaning: '`ceph config generate-minimal-conf` and cephadm indent with tabs. The reader of Kolla-Ansible takes such lines for the rest of a value.'
    now:
      - Remove the tabs at the start of the lines in each ceph.conf below /etc/kolla/config; deploy again
    prevent: Remove them whenever the file is copied anew.
    source: 'Kolla-Ansible: doc/source/reference/storage/external-ceph-guide.rst; oslo.config: iniparser.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z oslo_config.iniparser.ParseError: at line 3, Unexpected continuation line: ''\tfsid = 4f1c'''
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z at line 3, Unexpected continuation line: ' debug = true'"

  - id: ceph.option-refused
    severity: warning
    layer: storage
    title: Ceph does not take an option or its value
    pattern: '/Error EINVAL: (?:unrecognized config (?:option|target) ''(?<option>[\w./ -]{1,80})''|error parsing value|(?<special>\w{1,40}) is special and cannot be stored)|parse error setting ''(?<key>\w{1,80})'' to|unknown auth protocol defined: (?<protocol>\S{1,30})|Error ENOENT: unrecognized key ''(?<asked>\w{1,80})''|Error EINVAL: +(?:failed to parse arguments: --|error parsing (?:integer|float(?:ing point)?) value '')|WARNING: unknown connection mode (?<mode>\S{1,30})|Error EINVAL: specified invalid mode /'
    hints:
      - 'EINVAL: specified invalid mode'
      - 'ENOENT: unrecognized key'
      - 'failed to parse arguments: --'
      - 'EINVAL: error parsing '
      - unknown connection mode
      - unknown auth protocol defined
      - 'unrecognized config '
      - 'EINVAL: error parsing value'
      - is special and cannot be stored
      - parse error setting '
    says: 'an option is refused: {option}{special}{key}{protocol}{asked}{mode}'
    symptom: The default stays in force.
    meaning: 'The name is misspelt, of another release, or of a module that is off. Or the value has the wrong form: sizes are bytes or like `4G`, switches are true or false without a blank behind them, fsid is a UUID, authentication is cephx or none, a mode is crc or secure. `mon_host` and its like belong into ceph.conf only. `pg_autoscale_mode` is on, off or warn.'
    now:
      - '`ceph config help OPTION` shows type and limits; `ceph config ls | grep WORD`'
    prevent: Check with `ceph config show DAEMON`.
    source: measured with Ceph 18.2
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: specified invalid mode true'
      - "2026-11-21T12:03:04.123456789Z Error ENOENT: unrecognized key 'foo'"
      - '2026-11-21T12:03:04.123456789Z Error EINVAL:  failed to parse arguments: --osd-foo,3'
      - '2026-11-21T12:03:04.123456789Z -1 AuthRegistry(0x55ebbf415b40) WARNING: unknown connection mode encrypted'
      - '2026-11-21T12:03:04.123456789Z AuthRegistry(0x55) WARNING: unknown auth protocol defined: ceph'
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: unrecognized config option 'osd_memory_targt'"
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: mon_host is special and cannot be stored by the mon'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set osd_memory_target to 4294967296

  - id: ceph.option-needs-restart
    severity: warning
    layer: storage
    title: An option of Ceph cannot change while the daemon runs
    pattern: '/Configuration option ''(?<option>\w{1,80})'' may not be modified at runtime|Error EPERM: error setting ''(?<other>\w{1,80})'' to /'
    hints: [may not be modified at runtime, "EPERM: error setting '"]
    says: '{option}{other} cannot be changed in a running daemon'
    symptom: The command is refused; nothing has changed.
    meaning: The daemon reads it at its start only.
    now:
      - '`ceph config set WHO OPTION VALUE`, then restart the daemons one at a time'
    prevent: '`ceph config help OPTION` says whether it can change at runtime.'
    source: 'Ceph: src/common/config.cc; seen with Ceph 18.2.7'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EPERM: error setting 'osd_op_num_shards' to '3': (1) Operation not permitted"
      - "2026-11-21T12:03:04.123456789Z Error EPERM: Parse error setting osd_op_num_shards to '3' using injectargs (Configuration option 'osd_op_num_shards' may not be modified at runtime)."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Can update at runtime: true'

  - id: ceph.command-unknown
    severity: warning
    layer: storage
    title: Ceph does not understand a command
    pattern: '/Error EINVAL: (?:invalid command|bad capabilities request)|no valid command found; \d+ closest matches|Invalid command: +(?:invalid chars|unused arguments|missing required parameter)/'
    hints: ['EINVAL: invalid command', bad capabilities request, no valid command found, 'Invalid command: ']
    says: the command is not understood
    symptom: Nothing is changed.
    meaning: 'The command is of another release; or it belongs to a module of the manager (orch, dashboard, `fs volume`) that is off, or no manager runs. "Invalid chars" or "bad capabilities": quotes or dashes were copied from a web page, or the caps lack their quotes. "Not in range": ratios and `osd reweight` take 0 to 1; the weight of a disk is set with `osd crush reweight`.'
    now:
      - '`ceph -s`: is a manager active? `ceph mgr module ls`; `ceph mgr module enable MODULE`'
      - '`ceph versions`, and the manual of that release; type quotes anew: `mon "profile rbd"`'
    prevent: Use a client of the release of the cluster.
    source: measured with Ceph 18.2
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: invalid command'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: bad capabilities request; odd number of arguments'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: invalid pool name'

  - id: ceph.rados-words-wrong
    severity: warning
    layer: storage
    title: A command of rados lacks a step or is gone
    pattern: /Must write data before running a read benchmark|either pool name or pg id needs to be specified|unrecognized command (?:rmpool|mkpool);/
    hints:
      - Must write data before running
      - either pool name or pg id
      - unrecognized command rmpool
      - unrecognized command mkpool
    says: rados refuses a command
    symptom: The command is refused; nothing has changed.
    meaning: Most commands need `-p POOL`. A read benchmark reads what a write benchmark has left. Pools are made and removed with `ceph osd pool`.
    now:
      - '`rados bench -p POOL 10 write --no-cleanup`, then `seq` or `rand`, then `rados -p POOL cleanup`'
    prevent: Use a pool of its own for benchmarks.
    source: 'Ceph: src/tools/rados/rados.cc, src/common/obj_bencher.cc; seen with Ceph 18.2.7'
    matches:
      - 2026-11-21T12:03:04.123456789Z Must write data before running a read benchmark!
      - 2026-11-21T12:03:04.123456789Z either pool name or pg id needs to be specified
      - 2026-11-21T12:03:04.123456789Z unrecognized command rmpool; -h or --help for usage
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Total writes made: 12'

  - id: ceph.admin-socket
    severity: warning
    layer: storage
    title: The admin socket of a daemon or client is not there
    pattern: "/AdminSocket::bind_and_listen: failed to bind the UNIX domain socket to '(?<path>[^']{1,200})'|admin_socket: exception getting command descriptions|Can't get admin socket path/"
    hints:
      - failed to bind the UNIX domain socket
      - exception getting command descriptions
      - get admin socket path
    says: no admin socket {path}
    symptom: '`ceph daemon` does not answer. A client that cannot make its socket works without it.'
    meaning: 'The daemon does not run, runs on another host or in a container, or has another name: a monitor is named after the short host name. Failed to bind: the directory in `admin_socket` is missing or not writable for this user. File exists: a daemon of this name runs already.'
    now:
      - 'On the host of the daemon: `ls /run/ceph /run/ceph/*/`; with cephadm `cephadm enter --name NAME`; from anywhere `ceph tell NAME COMMAND`'
      - 'A monitor that does not run: its log, and `public_network` in ceph.conf'
    prevent: Make the directory for clients by tmpfiles.d, writable for QEMU.
    source: 'Ceph: src/common/admin_socket.cc, src/pybind/ceph_daemon.py, src/ceph.in'
    instead: [ceph.name-malformed]
    matches:
      - '2026-11-21T12:03:04.123456789Z admin_socket: exception getting command descriptions: [Errno 2] No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z admin_socket = /run/ceph/$name.asok

  - id: ceph.daemon-not-told
    severity: warning
    layer: storage
    title: '`ceph tell` does not reach a daemon'
    pattern: /problem getting command descriptions from (?<daemon>[\w.-]{1,80})/
    hints: [problem getting command descriptions from]
    says: '{daemon} does not answer'
    symptom: The command fails.
    meaning: 'ENXIO: the OSD is down. ENOENT: no daemon has this name. EPERM or EACCES: the key has no caps for it.'
    now:
      - '`ceph osd tree down`; `ceph mon dump` has the names of the monitors'
    prevent: Nothing.
    source: 'Ceph: src/ceph.in'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error ENXIO: problem getting command descriptions from osd.4'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z osd.4: osd_max_backfills = '1'"

  - id: ceph.start-lines
    severity: info
    layer: storage
    title: Lines that Ceph writes as errors at every start
    pattern: /osd\.\d+ \d+ log_to_monitors (?:true|\{default=true\})|set_numa_affinity unable to identify public interface|Module \w+ has missing NOTIFY_TYPES member|_read_fsid unparsable uuid|(?:^|-1 )(?:created (?:new journal|object store|new key in keyring) \/|init, newargv = |wrote monmap to )|flushed journal \S+ for object store|disabling aio for non-block journal|could not find \S{0,20}osd_superblock\S{0,20} in index/
    hints:
      - created new journal
      - created object store
      - created new key in
      - init, newargv
      - wrote monmap to
      - 'flushed journal '
      - disabling aio for non-block
      - osd_superblock
      - ' log_to_monitors '
      - unable to identify public interface
      - has missing NOTIFY_TYPES
      - _read_fsid unparsable uuid
    says: ''
    symptom: None.
    meaning: Healthy daemons write these; "unparsable uuid" comes whenever a new OSD is made. If something fails, the reason is in a later line. An OSD that stays down after log_to_monitors does not reach the monitors, or the flag noup is set.
    now:
      - Read the lines after it
    prevent: Nothing.
    source: 'Ceph: src/osd/OSD.cc, src/mgr/PyModule.cc, src/os/bluestore/BlueStore.cc'
    noise: true
    matches:
      - 2026-11-21T12:03:04.123+0000 7f0a1b2c3d40 -1 created new journal /j for object store /o
      - 2026-11-21T12:03:04.123+0000 7f0a1b2c3d40 -1 init, newargv = 0x5500 newargc=7
      - 2026-11-21T12:03:04.123+0000 7f0a1b2c3d40 -1 flushed journal /j for object store /o
      - '2026-11-21T12:03:04.123+0000 7f0a1b2c3d40 -1 filestore(/o) could not find 23c2fcde/osd_superblock/0//-1 in index: (2) No such file or directory'
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 osd.4 120 log_to_monitors true
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 mgr[py] Module status has missing NOTIFY_TYPES member
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bluestore(/var/lib/ceph/osd/ceph-4/) _read_fsid unparsable uuid
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 osd.4 120 done with init, starting boot process

  - id: ceph.stop-lines
    severity: info
    layer: storage
    title: A daemon of Ceph was told to stop
    pattern: '/\*\*\* Got signal (?:Terminated|Interrupt) \*\*\*|\*\*\* Immediate shutdown \(osd_fast_shutdown=true\)|received +signal: (?:Terminated|Hangup) from /'
    hints: ['*** Got signal ', '*** Immediate shutdown', 'received  signal: ']
    says: ''
    symptom: None.
    meaning: Ceph writes an orderly stop as an error; Hangup is the rotation of its log. The line names who sent the signal. An OSD that sends Interrupt to itself was marked down too often.
    now:
      - 'If nobody meant to stop it: the journal of that minute shows which unit or tool did'
    prevent: Nothing.
    source: 'Ceph: src/global/signal_handler.cc, src/osd/OSD.cc'
    noise: true
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 osd.4 120 *** Got signal Terminated ***
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 *** Caught signal (Aborted) **

  - id: ceph.crashed
    severity: warning
    layer: storage
    title: A Ceph daemon crashed
    pattern: '/RECENT_CRASH|(?:daemons|mgr modules) have recently crashed|FAILED ceph_assert|\*\*\* Caught signal \((?<signal>[\w ]+)\)|\.(?:cc|h): \d+: FAILED assert\(/'
    hints:
      - FAILED assert(
      - RECENT_CRASH
      - have recently crashed
      - FAILED ceph_assert
      - '*** Caught signal ('
    programs: /ceph|rados|rbd/i
    says: a Ceph daemon or module crashed ({signal})
    symptom: A pause while others take over.
    meaning: A bug, a full or failing disk, or too little memory. With BlueFS::_replay or _open_db in the trace at every start, the store of that OSD is damaged. Make it anew only when `ceph osd safe-to-destroy N` agrees.
    now:
      - '`ceph crash ls-new; ceph crash info ID`: the assertion names it'
      - 'When read: `ceph crash archive-all`'
    prevent: The last point release.
    source: 'Ceph manual: Health checks'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] RECENT_MGR_MODULE_CRASH: 2 mgr modules have recently crashed'
      - '2018-05-01 10:00:02.200000 7f12a1b2c700 -1 common/HeartbeatMap.cc: 84: FAILED assert(0 == "hit suicide timeout")'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 1 daemons have recently crashed (RECENT_CRASH)'
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 *** Caught signal (Aborted) **
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 received signal: Terminated'
