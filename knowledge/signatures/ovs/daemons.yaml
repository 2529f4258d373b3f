# Daemons of Open vSwitch that do not start, run twice, hang or crash.

signatures:
  - id: ovs.died-at-start
    severity: warning
    layer: service
    title: A daemon of Open vSwitch or OVN ends at its start
    pattern: /fork child died before signaling startup|could not detach from foreground session|could not initiate process monitoring/
    hints:
      - fork child died before
      - could not detach from foreground
      - could not initiate process monitoring
    vague: true
    says: the daemon ends at its start
    symptom: It does not run.
    meaning: Its lines just before this one say why.
    now:
      - Read its log in /var/log/openvswitch or /var/log/ovn from the last start on
    prevent: Check the unit after each change.
    source: 'Open vSwitch: lib/daemon-unix.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|daemon_unix|ERR|fork child died before signaling startup (killed (Aborted))
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|daemon_unix|INFO|pid 812 died, exit status 0, exiting

  - id: ovs.runs-already
    severity: warning
    layer: network
    title: A daemon of Open vSwitch or OVN runs already
    pattern: '/(?<name>ov[ns][\w-]{0,30})\.pid: already running as pid (?<pid>\d+), aborting/'
    hints: [': already running as pid']
    says: '{name} runs already (process {pid})'
    symptom: The second copy does not start; the first one goes on.
    meaning: It was started by hand though its unit runs it, a container and the host both run it, or an old process was left.
    now:
      - '`ps -o cmd,cgroup -p PID`: use that one, or stop it if it does not belong here. Stopping ovs-vswitchd cuts its bridges off'
    prevent: Mask the unit of the host where containers run it.
    source: 'Open vSwitch: lib/daemon-unix.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|daemon_unix|EMER|/run/ovn/ovn-controller.pid: already running as pid 812, aborting'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z /run/other.pid: already running as pid 812, aborting'

  - id: ovs.second-copy
    severity: critical
    layer: network
    title: ovs-vswitchd runs twice, or ovsdb-server cannot lock its file
    pattern: '/another ovs-vswitchd process is running|\.db: failed to lock lockfile/'
    hints: [another ovs-vswitchd process, failed to lock lockfile]
    programs: /ovn|ovs/i
    says: a program of Open vSwitch or OVN runs twice, or may not lock its file
    symptom: This copy does not start or does nothing. If it is the wrong one that runs, changes to networks of this host are ignored.
    meaning: 'A second copy was started: by hand beside the unit, a container and the host both run it, or an old process was left. "Failed to lock" also comes when the caller is not root, or the lock file belongs to another user: `ls -la /etc/openvswitch`.'
    now:
      - '`pgrep -a ovs-vswitchd; pgrep -a ovsdb-server`: stop the one that does not belong here'
    prevent: Mask the unit of the host where containers run it.
    source: 'Open vSwitch: vswitchd/bridge.c, lib/daemon-unix.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|bridge|ERR|another ovs-vswitchd process is running, disabling this process (pid 912) until it goes away
      - '2026-11-21T12:03:04.123456789Z ovsdb-server: I/O error: /etc/openvswitch/conf.db: failed to lock lockfile (Resource temporarily unavailable)'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|daemon_unix|INFO|pid 812 died, exit status 0, exiting
      - '2026-11-21T12:03:04.123456789Z ovsdb-tool: I/O error: /etc/openvswitch/conf.db: failed to lock lockfile (Resource temporarily unavailable)'

  - id: ovs.no-run-directory
    severity: warning
    layer: network
    title: Open vSwitch cannot write into its directory in /run
    pattern: '/(?<file>[^\s|]{1,100}\/(?:ovs|ovn)[\w-]{1,30}\.pid)\.tmp: create failed \((?<why>[^)]{1,40})\)/'
    hints: ['.pid.tmp: create failed']
    says: '{file} cannot be made: {why}'
    symptom: The daemon does not start.
    meaning: 'No such file: /run is empty after a boot and in a new container; ovs-ctl makes the directory, a daemon started by hand does not. Denied: it belongs to another user than the one the daemon runs as.'
    now:
      - '`mkdir -p /run/openvswitch`, and `chown` it to that user; or start with `ovs-ctl start`'
    prevent: Start it by its unit or by ovs-ctl.
    source: run with Open vSwitch 3.5; https://github.com/kubeovn/kube-ovn/issues/4778
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovsdb-server: /var/run/openvswitch/ovsdb-server.pid.tmp: create failed (Permission denied)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /var/run/other.pid.tmp: create failed (Permission denied)'

  - id: ovs.control-socket-not-made
    severity: warning
    layer: network
    title: A daemon of Open vSwitch or OVN cannot make its control socket
    pattern: '/could not initialize control socket(?: \S{1,200})? \((?<why>[^)]{1,60})\)/'
    hints: [could not initialize control socket]
    says: the control socket cannot be made ({why})
    symptom: The daemon does not start.
    meaning: Its directory in /run is missing, as after each boot when the daemon is started by hand, or belongs to another user.
    now:
      - '`mkdir -p /run/openvswitch /run/ovn`, owned by the user of the daemon; or start it through its unit or `ovs-ctl start`'
    prevent: Start it through its unit.
    source: 'Open vSwitch: lib/unixctl.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovsdb-server: /no/x.ctl: could not initialize control socket (No such file or directory)'
    nearMisses:
      - 2026-12-27T12:43:41.248Z|00065|unixctl|WARN|error parsing command

  - id: ovs.pidfile-unusable
    severity: warning
    layer: network
    title: The pid file of Open vSwitch or OVN leads to no process
    pattern: '/ov[sn]-appctl: cannot read pidfile "(?<file>[^"]{1,200})"|(?<stale>[^\s|]{1,200}\.pid): pidfile check failed|(?<gone>[^\s|]{1,200}\/ov[sn][\w-]{1,20}\.pid): open: No such file|ovs-appctl: cannot connect to "(?<socket>[^"]{1,200}\.\d+\.ctl)" \((?:No such file|Connection refused)/'
    hints:
      - 'ovs-appctl: cannot connect to'
      - '.pid: open: No such file'
      - cannot read pidfile "
      - pidfile check failed
    instead: [neutron.ovs-dead]
    says: no daemon is found by way of {file}{stale}{gone}{socket}
    symptom: ovs-appctl fails, or the daemon does not start again.
    meaning: 'No such file: the daemon does not run, has no `--pidfile`, or keeps it in another directory (/run/ovn, /run/openvswitch). Permission denied: use sudo. No such process: the file is left from a crash, or the daemon runs in another PID namespace, as between container and host.'
    now:
      - 'Name the socket itself: `ovs-appctl -t /run/openvswitch/ovs-vswitchd.PID.ctl COMMAND`; for OVN take `ovn-appctl`'
      - 'Only when the daemon runs nowhere on this host: delete its old .pid and .ctl files, and start it'
    prevent: Containers that ask Open vSwitch share the PID namespace of the host.
    source: 'Open vSwitch: lib/daemon-unix.c; https://github.com/ovn-kubernetes/ovn-kubernetes/pull/5652; https://github.com/antrea-io/antrea/pull/880'
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-appctl: cannot connect to "/run/openvswitch/ovs-vswitchd.1.ctl" (No such file or directory)'
      - '2026-11-21T12:03:04.123Z|00012|daemon_unix|WARN|/run/openvswitch/ovs-vswitchd.pid: open: No such file or directory'
      - '2026-11-21T12:03:04.123456789Z ovs-appctl: cannot read pidfile "/run/openvswitch/ovs-vswitchd.pid" (No such process)'
      - '2026-11-21T12:03:04.123456789Z ovsdb-server: /run/openvswitch/ovsdb-server.pid: pidfile check failed (No such process), aborting'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00042|vlog|INFO|opened log file /var/log/openvswitch/ovs-vswitchd.log

  - id: ovs.no-account
    severity: warning
    layer: network
    title: The account of Open vSwitch does not exist
    pattern: '/: (?:user|group) (?<user>[\w-]{1,32}) not found, aborting/'
    hints: [' not found, aborting']
    says: there is no user or group {user} for Open vSwitch
    symptom: The switch does not start.
    meaning: '`--user`, or `OVS_USER_ID` in /etc/sysconfig/openvswitch, names an account that this host or container lacks.'
    now:
      - '`id USER`; make it, or reinstall the package'
    prevent: Let the package make its account.
    source: 'Open vSwitch: lib/daemon-unix.c'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovsdb-server: (null): group nogr not found, aborting.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] (null): user openvswitch not found, aborting.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] file not found, continuing

  - id: ovs.no-system-id
    severity: info
    layer: network
    title: Open vSwitch was started without an id
    pattern: /system ID not configured, please use --system-id/
    hints: ['system ID not configured, please use --system-id']
    says: Open vSwitch was started without an id
    symptom: The switch runs; OVN cannot register this host.
    meaning: ovs-ctl was called by hand, without the option that the unit gives it.
    now:
      - '`ovs-ctl start --system-id=random`: it is kept in /etc/openvswitch/system-id.conf'
    prevent: Start it by its unit.
    source: 'Open vSwitch: utilities/ovs-ctl.in'
    matches:
      - 2026-11-21T12:03:04.123456789Z  * system ID not configured, please use --system-id
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z  * Configuring Open vSwitch system IDs

  - id: ovs.memory-not-locked
    severity: info
    layer: host
    title: ovs-vswitchd may not lock its memory
    pattern: '/mlockall failed: /'
    hints: ['mlockall failed: ']
    says: ovs-vswitchd may not lock its memory
    symptom: It runs on; under lack of memory it may stall.
    meaning: The container or unit lacks CAP_IPC_LOCK, or its limit for locked memory is low.
    now:
      - Add the capability, or start with `ovs-ctl --no-mlockall`
    prevent: Set LimitMEMLOCK=infinity in the unit.
    source: 'Open vSwitch: vswitchd/ovs-vswitchd.c'
    programs: /ovs|vswitch/
    matches:
      - '2026-11-21T12:03:04.123Z|00012|vswitchd|ERR|mlockall failed: Cannot allocate memory'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|memory|INFO|4096 kB peak resident set size after 10.0 seconds

  - id: ovs.no-thread
    severity: critical
    layer: network
    title: A daemon of Open vSwitch cannot start a thread
    pattern: '/pthread_create failed \(Resource temporarily unavailable|(?:^|\||ovs[\w()-]{1,40}: )pthread_create failed: Resource temporarily unavailable/'
    hints: [pthread_create failed]
    programs: /ovs|vswitch/i
    says: a daemon of Open vSwitch cannot start a thread
    symptom: It ends. If it is ovs-vswitchd, no instance on this host has a network.
    meaning: Often ovs-vswitchd locks all its memory (`--mlockall`) and starts threads by the number of cores; their stacks exceed the limit of locked memory, mostly in a container. Else the limit of tasks is reached.
    now:
      - '`LimitMEMLOCK=infinity` for its unit or that of the container runtime (or `DefaultLimitMEMLOCK` in system.conf), then restart both'
      - 'Or fewer threads: `ovs-vsctl --no-wait set Open_vSwitch . other_config:n-handler-threads=8 other_config:n-revalidator-threads=4`'
    prevent: No limit of locked memory for Open vSwitch.
    source: 'Open vSwitch: lib/ovs-thread.c; https://github.com/vexxhost/atmosphere/issues/169'
    matches:
      - 2026-11-21T12:03:04.123Z|00042|util|EMER|pthread_create failed (Resource temporarily unavailable)
      - '2026-11-21T12:03:04.123Z|00012|ovs_thread|EMER|pthread_create failed: Resource temporarily unavailable'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 java[812]: pthread_create failed (Resource temporarily unavailable)'
      - '2026-11-21T12:03:04.123456789Z runtime/cgo: pthread_create failed: Resource temporarily unavailable'

  - id: ovs.thread-stuck
    severity: warning
    layer: host
    title: A thread of Open vSwitch stands still
    pattern: /blocked (?<ms>[4-9]\d{3}|\d{5,}) ms waiting for (?<thread>\S+) to quiesce/
    hints: [' to quiesce']
    says: Open vSwitch waits {ms} ms for its thread {thread}
    symptom: New connections stall; agents run into timeouts.
    meaning: 'The thread gets too little processor time: its container or unit has a CPU limit that is too low, or it shares a core with instances or DPDK. Else it waits in the kernel. If the number keeps doubling it is locked.'
    now:
      - '`top -H -p $(pidof ovs-vswitchd)`; `dmesg -T | tail`'
      - 'With many involuntary context switches, or nr_throttled rising in `cpu.stat` of its cgroup: raise the CPU limit of the container, or remove it'
      - 'If it does not end, restart ovs-vswitchd: traffic stops for a moment'
    prevent: Keep cores for the host out of `cpu_dedicated_set` and `pmd-cpu-mask`.
    source: 'ovs: lib/ovs-rcu.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|ovs_rcu(urcu2)|WARN|blocked 16000 ms waiting for main to quiesce
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|ovs_rcu(urcu2)|WARN|blocked 1000 ms waiting for main to quiesce

  - id: ovs.crashed
    severity: critical
    layer: network
    title: A daemon of Open vSwitch or OVN crashed
    pattern: '/\d+ crashes: pid \d+ died, (?<why>[^,]{1,60})|(?:^|\|)(?<place>(?:\.{1,2}\/)?(?:lib|ofproto|ovsdb|controller|northd|vswitchd)\/[\w./-]{1,60}\.[ch]:\d+): assertion .{1,200} failed in \w+\(\)/'
    hints: [' crashes: pid ', ': assertion ']
    says: 'the daemon crashed: {why}{place}'
    symptom: Traffic or changes stop until it is back and has its flows again.
    meaning: Mostly a fault of the program, or of the settings of DPDK; often its parts are of different releases, or memory ran out, also at the limit of its container.
    now:
      - '`coredumpctl list`; compare `ovs-vswitchd --version` and `ovn-controller --version` with the last release of their branch'
    prevent: Upgrade Open vSwitch and OVN together.
    source: 'Open vSwitch: lib/daemon-unix.c, lib/util.c'
    matches:
      - 'Jun  1 10:00:00 c1 ovs-vswitchd[900]: ovs|00001|util|EMER|../lib/odp-util.c:7000: assertion a == b failed in commit_set()'
      - '2026-11-21T12:03:04.123Z|00012|daemon_unix(monitor)|ERR|1 crashes: pid 911 died, killed (Segmentation fault), core dumped, restarting'
      - '2026-11-21T12:03:04.123Z|00012|util|EMER|lib/ovsdb-idl.c:3596: assertion row->new_datum != NULL failed in ovsdb_idl_txn_write__()'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|daemon_unix(monitor)|INFO|pid 911 died, exit status 0, exiting

  - id: ovs.harmless-lines
    severity: info
    layer: network
    title: Lines of Open vSwitch that look like errors
    pattern: '/unix#\d+: (?:(?:receive|send) error: |connection dropped \()(?:Connection reset by peer|Broken pipe)|ignoring mac in Interface record/'
    hints:
      - 'receive error: Connection reset by peer'
      - 'send error: Broken pipe'
      - connection dropped (Connection reset
      - connection dropped (Broken pipe
      - ignoring mac in Interface record
    says: ''
    symptom: None.
    meaning: 'unix#N: a local client such as ovs-vsctl or a health check left without reading the last answer. Ignoring mac: the address of a bridge is set on its interface too, as NetworkManager did.'
    now:
      - Nothing; the address of a bridge belongs into `other_config:hwaddr` of the bridge
    prevent: Nothing.
    source: https://github.com/vexxhost/atmosphere/issues/566; https://github.com/openshift/machine-config-operator/pull/2237
    noise: true
    matches:
      - '2026-11-21T12:03:04.123Z|00042|jsonrpc|WARN|unix#2870: receive error: Connection reset by peer'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00042|jsonrpc|WARN|tcp:10.0.0.1:6642: receive error: Connection reset by peer'

  - id: ovs.link-events-lost
    severity: info
    layer: network
    title: Open vSwitch missed reports of the kernel
    pattern: /netlink receive buffer overflowed/
    hints: [netlink receive buffer overflowed]
    says: reports about links or routes were lost
    symptom: Mostly none.
    meaning: More links or routes changed at once than the socket holds. Open vSwitch then takes everything as changed and reads it anew.
    now:
      - 'If it does not stop: `ip monitor` shows what changes'
    prevent: Keep large routing tables away from this host.
    source: 'ovs: lib/netlink-notifier.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|netlink_notifier|WARN|netlink receive buffer overflowed
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|netlink_notifier|WARN|unexpected netlink message contents
