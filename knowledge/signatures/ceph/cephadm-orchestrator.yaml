# The orchestrator of cephadm and the daemons that it manages.

signatures:
  - id: ceph.no-orchestrator
    severity: warning
    layer: storage
    title: The manager has no orchestrator
    pattern: /No orchestrator configured/
    hints: [No orchestrator configured]
    says: '`ceph orch` has nothing behind it'
    symptom: Every `ceph orch` command fails.
    meaning: The cluster was not made by cephadm (packages, ceph-ansible, Proxmox) and has none. If it was, the module is off or failed to load when the manager started.
    now:
      - '`ceph mgr module ls`; look for a traceback of cephadm in the log of the active manager'
      - 'Only in a cluster of cephadm: `ceph mgr module enable cephadm`; `ceph orch set backend cephadm`'
    prevent: Manage a cluster with the tool that made it.
    source: 'Ceph 16.2.15: mgr/orchestrator/_interface.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error ENOENT: No orchestrator configured (try `ceph orch set backend`)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Backend: cephadm'

  - id: ceph.orchestrator-crashed
    severity: warning
    layer: storage
    title: The module behind `ceph orch` is not loaded
    pattern: '/Error:? ENOENT: Module not found/'
    hints: ['ENOENT: Module not found']
    says: the manager has not loaded the module for this command
    symptom: Every `ceph orch` fails; daemons go on.
    meaning: The module cephadm crashed while the manager started, often during an upgrade and on JSON in a config-key that it cannot read.
    now:
      - The log of the active manager has the traceback; `ceph crash ls-new`
      - '`ceph config-key ls | grep mgr/cephadm`; save a key with `ceph config-key get` before you mend it, then `ceph mgr fail`'
    prevent: Let removals of OSDs end before an upgrade.
    source: 'Ceph manual: Upgrading Ceph (drunkard/ceph-Chinese-doc: cephadm/upgrade.rst)'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: ENOENT: Module not found'
      - '2026-11-21T12:03:04.123456789Z Error ENOENT: Module not found'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error ENOENT: unrecognized pool'

  - id: ceph.orchestrator-paused
    severity: warning
    layer: storage
    title: The orchestrator is paused
    pattern: /CEPHADM_PAUSED|cephadm background work is paused/
    hints: [CEPHADM_PAUSED, cephadm background work is paused]
    says: the orchestrator is paused
    symptom: Commands are "scheduled" and nothing happens.
    meaning: Somebody ran `ceph orch pause`.
    now:
      - Look at `ceph orch ls` and `ceph orch osd rm status` for what waits, then `ceph orch resume`
    prevent: Resume when the work is done.
    source: 'Ceph 16.2: mgr/cephadm/serve.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] CEPHADM_PAUSED: cephadm background work is paused'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Paused: No'

  - id: ceph.second-manager-needed
    severity: warning
    layer: storage
    title: The orchestrator needs a second manager for this
    pattern: /Need at least 2 running mgr daemons|Unable to schedule redeploy for \S{1,200} No standby MGRs/
    hints: [Need at least 2 running mgr daemons, 'Unable to schedule redeploy for ']
    says: the orchestrator needs a second manager for this
    symptom: The upgrade or redeployment does not start.
    meaning: 'The active manager cannot replace itself: another must take over meanwhile.'
    now:
      - '`ceph orch apply mgr 2`; on a single host first `ceph config set mgr mgr_standby_modules false`'
      - '`ceph orch ps --daemon-type mgr`: a second one that failed must be mended'
    prevent: Two managers.
    source: 'Ceph 16.2: mgr/cephadm/upgrade.py; Ceph 16.2: mgr/cephadm/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Need at least 2 running mgr daemons for upgrade'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Unable to schedule redeploy for mgr.ceph1.abcdef: No standby MGRs'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled mgr update...

  - id: ceph.daemon-failed
    vague: true
    severity: warning
    layer: storage
    title: A container of cephadm does not run
    pattern: /\b(?<count>\d+) failed cephadm daemon\(s\)/
    hints: [failed cephadm daemon(s)]
    says: '{count} daemons of cephadm have failed'
    symptom: HEALTH_WARN; the rest depends on the daemon.
    meaning: 'Its unit failed too often and systemd gave up: a dead disk under an OSD, a port that is taken (node-exporter, grafana), an image that cannot be pulled, or the remains of a daemon that was removed.'
    now:
      - '`ceph health detail`; on its host `cephadm logs --name NAME`'
      - '`ceph orch daemon restart NAME`, or `ceph orch daemon redeploy NAME`'
    prevent: No second node-exporter from packages on these hosts; a registry that all of them reach.
    source: 'Ceph 16.2.15: mgr/cephadm/serve.py'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 2 failed cephadm daemon(s) (CEPHADM_FAILED_DAEMON)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] Deploying daemon osd.3 on ceph2'

  - id: ceph.port-taken
    severity: warning
    layer: storage
    title: The port of a daemon of cephadm is taken
    pattern: /TCP Port\(s\) '(?<port>[^']{1,80})' required for (?<daemon>[\w-]+) already in use/
    hints: [TCP Port(s) ']
    says: port {port} for {daemon} is in use
    symptom: That daemon is not deployed on the host.
    meaning: 'Another program listens there: often a node exporter, Prometheus or Grafana of OpenStack or of the system, or a daemon of an earlier cluster.'
    now:
      - '`ss -ltnp | grep PORT`; stop that program, or give the service another `port` in its specification'
    prevent: '`cephadm bootstrap --skip-monitoring-stack` on hosts with monitoring of their own.'
    source: 'Ceph: src/cephadm/cephadm.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR: TCP Port(s) '9100' required for node-exporter already in use"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Verifying port 9100 ...

  - id: ceph.daemon-name-unknown
    severity: warning
    layer: storage
    title: The orchestrator knows no daemon or service of this name
    pattern: '/Daemon not found: \S{1,200} See `cephadm ls`|EINVAL: Invalid service name "|No daemons exist under service name|Unable to find daemon\(s\)|\S{1,200} is not a valid daemon name/'
    hints:
      - 'Daemon not found: '
      - 'EINVAL: Invalid service name "'
      - No daemons exist under service name
      - Unable to find daemon(s)
      - ' is not a valid daemon name'
    says: the orchestrator knows no daemon or service of this name
    symptom: The command does nothing.
    meaning: Services (`mon`, `rgw.site`) and daemons (`osd.3`, `mon.ceph1`) have different names and different commands. cephadm itself sees only the daemons of its own host; those from packages must be adopted first.
    now:
      - 'Services: `ceph orch ls`, `ceph orch restart SERVICE`. Daemons: `ceph orch ps`, `ceph orch daemon restart DAEMON`'
      - 'On the host of the daemon: `cephadm ls`'
    prevent: Copy names from these lists.
    source: 'Ceph 16.2: cephadm; Ceph 16.2: mgr/cephadm/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Daemon not found: mon.ceph2. See `cephadm ls`'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Invalid service name "osd.3". View currently running services using "ceph orch ls"'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: No daemons exist under service name "rgw.site". View currently running services using "ceph orch ls"'
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Unable to find daemon(s) ['osd.12']"
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: osd3 is not a valid daemon name'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled to restart osd.3 on host 'ceph2'

  - id: ceph.daemon-without-service
    severity: warning
    layer: storage
    title: A daemon is added before its service
    pattern: /Unable to add a Daemon without Service/
    hints: [add a Daemon without Service]
    says: a daemon cannot be added without its service
    symptom: The command is refused; nothing has changed.
    meaning: '`ceph orch daemon add` needs a specification of that name.'
    now:
      - '`ceph orch apply TYPE --placement=…` makes service and daemons; with `--unmanaged` they can be added by hand'
    prevent: Describe services in specifications.
    source: 'Ceph: src/pybind/mgr/cephadm/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Unable to add a Daemon without Service.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Deployed mon.ceph2 on host 'ceph2'

  - id: ceph.removal-needs-force
    severity: info
    layer: storage
    title: cephadm holds back a removal that may destroy data
    pattern: '/must pass --force to (?:PERMANENTLY ERASE|REMOVE daemon with|proceed: this command may destroy)|is removed then the following OSDs will remain|The mon and mgr services cannot be removed/'
    hints: ['must pass --force to ', following OSDs will remain, mon and mgr services cannot]
    says: cephadm asks for --force
    symptom: The command is refused; nothing has changed.
    meaning: It guards disks, OSDs and monitors. Removing the service of OSDs leaves the OSDs themselves running.
    now:
      - destructive: <<risk.osd>>
        do: 'An OSD: `ceph orch osd rm N` moves its data away first. Monitors and managers: change their placement'
      - destructive: <<risk.osd>>
        do: Add `--force` only when `ceph osd safe-to-destroy N` or `ceph mon ok-to-rm NAME` agrees, and the disk is the one that you mean
    prevent: Remove through the orchestrator, one at a time.
    source: 'Ceph: src/pybind/mgr/orchestrator/module.py, src/cephadm/cephadm.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: must pass --force to PERMANENTLY ERASE DEVICE DATA'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: If osd.hdd is removed then the following OSDs will remain, --force to proceed anyway'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled OSD(s) for removal.

  - id: ceph.osd-on-two-hosts
    severity: warning
    layer: storage
    title: cephadm finds one OSD on two hosts
    pattern: '/Found duplicate OSDs: /'
    hints: ['Found duplicate OSDs: ']
    says: cephadm finds one OSD twice
    symptom: One of the two is listed as failed.
    meaning: A disk was moved, or the number was given out again, and the directory of the old daemon is left.
    now:
      - '`ceph osd find N` names the current host. On the other host, confirm with `cephadm ls` that osd.N is stopped, and with `cephadm ceph-volume lvm list` that no disk there belongs to it'
      - destructive: <<risk.records>>
        do: 'Only then, on that other host: copy /var/lib/ceph/FSID/osd.N, and run `cephadm rm-daemon --name osd.N --fsid FSID --force`'
    prevent: Remove OSDs with `ceph orch osd rm`.
    source: 'Ceph: src/pybind/mgr/cephadm/serve.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Found duplicate OSDs: osd.3 in status running on ceph1, osd.3 in status error on ceph2'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Found osd claims -> {}
