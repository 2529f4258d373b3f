# Adding, reaching, draining and removing hosts with cephadm.

signatures:
  - id: ceph.host-unmanaged
    severity: warning
    layer: storage
    title: cephadm does not reach a host, or finds daemons that are not its own
    pattern: /CEPHADM_(?:HOST_CHECK_FAILED|REFRESH_FAILED|STRAY_(?:HOST|DAEMON))|hosts? fail(?:ed)? cephadm check|stray (?:daemon|host)\(s\) (?:.{1,60} )?not managed by cephadm|failed to probe daemons or devices/
    hints: [CEPHADM_, cephadm check, not managed by cephadm, failed to probe daemons or devices]
    says: cephadm has trouble with a host, or finds daemons that it does not manage
    symptom: Upgrades and repairs leave it out; data is served.
    meaning: 'SSH from the manager to the host fails, or Python or the container runtime there. Stray: a daemon was set up by hand, was removed a moment ago, or runs on a host that was added under another name (short or full).'
    now:
      - '`ceph health detail; ceph cephadm check-host HOST`'
      - '`ssh-copy-id -f -i /etc/ceph/ceph.pub root@HOST`; strays: `cephadm adopt --style legacy --name NAME`'
      - 'A stray that no longer exists: `ceph mgr fail` drops the stale list'
    prevent: The key of cephadm on new hosts before `ceph orch host add`.
    source: 'Ceph manual: cephadm operations, health checks'
    matches:
      - 2026-11-21T12:03:04.123456789Z 1 stray daemon(s) not managed by cephadm
      - 2026-11-21T12:03:04.123456789Z failed to probe daemons or devices
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Health check failed: 1 hosts fail cephadm check (CEPHADM_HOST_CHECK_FAILED)'
    nearMisses:
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Cluster is now healthy'

  - id: ceph.host-without-ssh
    severity: warning
    layer: storage
    title: cephadm cannot log in to a host
    pattern: '/Can''t communicate with remote host `(?<peer>[^`]+)`|(?:Error E[A-Z]+|OrchestratorError|HostConnectionError): Failed to connect to (?<host>[\w.-]+) \([\w.:-]+\)\.|accepts connections using the cephadm SSH key|Unable to reach remote host (?<away>[\w.-]{0,100}\w)/'
    hints:
      - Unable to reach remote host
      - Can't communicate with remote host
      - ': Failed to connect to '
      - using the cephadm SSH key
    says: cephadm does not reach {peer}{away}{host} by SSH
    symptom: The host cannot be added or is shown as offline; its daemons run on.
    meaning: The key of the cluster is not in authorized_keys there, or root may not log in; the address is wrong or the host is down; or python3 is missing.
    now:
      - '`ceph cephadm get-pub-key > ceph.pub`; `ssh-copy-id -f -i ceph.pub root@HOST`'
      - '`ceph cephadm check-host HOST`; a wrong address: `ceph orch host set-addr HOST ADDRESS`'
      - 'Another user, with sudo without a password: `ceph cephadm set-user USER`'
      - 'The name does not resolve: `ceph orch host add NAME ADDRESS`, with NAME as `hostname` prints it there'
    prevent: Add hosts with their address; let configuration management keep that key.
    source: 'Ceph: src/pybind/mgr/cephadm/serve.py, ssh.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Unable to reach remote host ceph2. SSH connection closed
      - 2026-11-21T12:03:04.123456789Z Please make sure that the host is reachable and accepts connections using the cephadm SSH key
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Failed to connect to ceph2 (10.0.0.2). Permission denied'
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Can't communicate with remote host `10.0.0.2`, possibly because python3 is not installed there"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z curl: (7) Failed to connect to ceph2 port 8443'

  - id: ceph.host-needs-address
    severity: warning
    layer: storage
    title: cephadm needs the address of a host
    pattern: /Can ?not automatically resolve ip address of host/
    hints: [automatically resolve ip address of host]
    says: cephadm does not find the address of a host
    symptom: The host is not added.
    meaning: Inside the container of the manager the name resolves to loopback or to the container.
    now:
      - '`ceph orch host add NAME ADDRESS`'
    prevent: Always add hosts with their address.
    source: https://github.com/ceph/ceph-salt/issues/463
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Can not automatically resolve ip address of host where active mgr is running. Please explicitly provide the address.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Added host 'ctl1' with addr '10.0.0.1'

  - id: ceph.host-unfit
    severity: warning
    layer: storage
    title: A host does not pass the checks of cephadm
    pattern: /(?<why>hostname "[^"]+" does not match expected hostname "[^"]+"|hostname is a fully qualified domain name|No time synchronization is active|No container engine binary found|\w+ binary does not appear to be installed|Ip resolved to loopback address|[Hh]ost \S{1,100} \(\S{1,100}\) failed check(?:\(s\))?:)|Unable to locate any of \['podman'/
    hints:
      - Unable to locate any of
      - does not match expected hostname
      - hostname is a fully qualified
      - No time synchronization is active
      - No container engine binary found
      - binary does not appear to be installed
      - Ip resolved to loopback address
      - ) failed check
    says: 'cephadm refuses a host: {why}'
    symptom: Bootstrap or `ceph orch host add` fails.
    meaning: cephadm wants the very name that `hostname` prints, an address that is not loopback, a running time service, lvm2, and Podman or Docker.
    now:
      - 'On the host: `hostname`; `cephadm check-host`'
      - 'Add it by that name: `ceph orch host add NAME ADDRESS`; bootstrap with a full name needs `--allow-fqdn-hostname`'
      - '`cephadm prepare-host` installs what is missing'
    prevent: Short names on all hosts, or full names on all.
    source: 'Ceph 16.2.15: cephadm'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR: Unable to locate any of ['podman', 'docker']"
      - '2026-11-21T12:03:04.123456789Z ERROR: lvcreate binary does not appear to be installed'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Host osd2 (10.4.0.22) failed check(s): []'
      - '2026-11-21T12:03:04.123456789Z ERROR: hostname "ceph2.example.org" does not match expected hostname "ceph2"'
      - '2026-11-21T12:03:04.123456789Z ERROR: No time synchronization is active'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Hostname "ceph2" matches what is expected.

  - id: ceph.host-without-python
    severity: warning
    layer: storage
    title: A host of Ceph has no Python
    pattern: /unable to find python on (?<peer>[\w./@:+-]{1,120}) \(tried/
    hints: ['unable to find python on ']
    says: 'a host of Ceph has no Python: {peer}'
    symptom: The host is not added.
    meaning: The orchestrator runs cephadm there, a Python program.
    now:
      - Install python3, lvm2, chrony and Podman or Docker there; `ceph cephadm check-host HOST`
    prevent: Prepare all hosts alike.
    source: 'Ceph 16.2: mgr/cephadm/serve.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: unable to find python on ceph2 (tried ['python3', 'python'] in /usr/bin)"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Added host 'ceph2' with addr '10.0.0.6'

  - id: ceph.host-command-refused
    severity: warning
    layer: storage
    title: cephadm does not have this host, or does not let it go
    pattern: /Not allowed to remove (?<host>\S{1,100}) from cluster|Host '(?<other>\S{1,100})' not found\. Use 'ceph orch host ls'/
    hints: ['Not allowed to remove ', Use 'ceph orch host ls']
    says: a command about host {host}{other} is refused
    symptom: The host is not changed.
    meaning: A host is removed only when it has no daemons. Its name must be written as it was added, short or with its domain.
    now:
      - '`ceph orch host ls`; `ceph orch host drain HOST`, wait until `ceph orch ps HOST` is empty'
      - destructive: <<risk.osd>>
        do: 'It is dead for good: `ceph orch host rm HOST --offline --force` gives up its OSDs'
    prevent: Drain a host before it is switched off.
    source: 'Ceph: src/pybind/mgr/cephadm/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Not allowed to remove sto3 from cluster. The following daemons are running in the host:'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Removed host 'sto3'

  - id: ceph.host-offline
    severity: warning
    layer: storage
    title: The orchestrator does not reach the host that is to be removed
    pattern: /is offline, please use --offline and --force|Removing an offline host requires --force/
    hints: ['is offline, please use --offline and --force', Removing an offline host requires --force]
    says: the orchestrator does not reach the host that is to be removed
    symptom: The host stays in the list.
    meaning: A host that does not answer by SSH cannot be drained.
    now:
      - 'If it can come back: `ceph cephadm check-host HOST`, then `ceph orch host drain HOST`'
      - destructive: <<risk.osd>>
        do: 'Gone for good: `ceph orch host rm HOST --offline --force`. This purges its OSDs, and data that only they have is lost: run it only after all groups are active+clean without this host'
    prevent: Drain a host before it is switched off.
    source: 'Ceph 16.2: mgr/cephadm/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: ceph3 is offline, please use --offline and --force to remove this host. This can potentially cause data loss'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Removed offline host 'ceph3'

  - id: ceph.last-admin-host
    severity: warning
    layer: storage
    title: This is the last host with the label _admin
    pattern: /is the last host with the '_admin' label/
    hints: [is the last host with the '_admin' label]
    says: this is the last host with the label _admin
    symptom: The host is not drained or removed.
    meaning: Only hosts with this label get ceph.conf and the key of client.admin. Without one, no host could run commands.
    now:
      - '`ceph orch host label add OTHER _admin`; try `ceph -s` there, then repeat the command'
    prevent: The label on two hosts or more.
    source: 'Ceph 16.2: mgr/cephadm/module.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Host ceph1 is the last host with the '_admin' label. Please add the '_admin' label to a host or add --force to the command"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Added label _admin to host ceph2

  - id: ceph.host-in-maintenance
    severity: info
    layer: storage
    title: A host of Ceph is in maintenance
    pattern: /you have hosts? ?(?:\(s\) )?in maintenance state|HOST_IN_MAINTENANCE|is in maintenance mode, which prevents any actions/
    hints: [in maintenance state, HOST_IN_MAINTENANCE, 'is in maintenance mode, which prevents any actions']
    says: a host of Ceph is in maintenance
    symptom: Its daemons are stopped, and upgrades do not start.
    meaning: Somebody entered maintenance. It lasts over reboots, and the copies on this host are not made again elsewhere meanwhile.
    now:
      - '`ceph orch host ls`; `ceph orch host maintenance exit HOST`'
    prevent: End the maintenance with the work.
    source: 'Ceph 16.2: mgr/cephadm/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: upgrade aborted - you have host(s) in maintenance state'
      - '2026-11-21T12:03:04.123456789Z [WRN] HOST_IN_MAINTENANCE: 1 host is in maintenance mode'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Ceph cluster 3f on ceph2 has exited maintenance mode

  - id: ceph.drain-against-placement
    severity: warning
    layer: storage
    title: A host is to be drained while services name it
    pattern: /Host (?<peer>\S{1,100}) was found explicitly listed in the placements/
    hints: [explicitly listed in the placements]
    says: '{peer} is still named in placements'
    symptom: The command is refused; nothing has changed.
    meaning: The services that the message lists would fail to be placed without it.
    now:
      - '`ceph orch ls --export > spec.yml`; take the host out; `ceph orch apply -i spec.yml`; drain again'
    prevent: Place by labels.
    source: 'Ceph: src/pybind/mgr/cephadm/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Host ceph3 was found explicitly listed in the placements of services:'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Scheduled to remove the following daemons from host 'ceph3'
