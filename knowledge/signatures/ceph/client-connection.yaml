# Clients that do not find or reach the monitors of Ceph.

signatures:
  - id: ceph.client-fails
    severity: critical
    layer: service
    title: <<ceph.unusable-title>>
    pattern: <<ceph.unusable-pattern>>
    hints: [<<ceph.unusable-hints>>]
    # ceph-crash tries one account after another.
    programs: /^(?!ceph-crash|.*cinder)/
    instead: [cinder.ceph-unreachable]
    says: a client cannot use Ceph
    ends: silence
    symptom: What this client keeps in Ceph fails.
    meaning: 'Mostly /etc/ceph/ceph.client.NAME.keyring is missing or not readable for the service, or its user (`rbd_user`; Glance: `rbd_store_user`) is not set or wrong. Else the pool does not exist, ceph.conf is missing, or the monitors are not reached. ObjectNotFound after it has connected: the object that it asked for is not there.'
    now:
      - 'As the user of the service, in its container if it has one: `ceph -s --connect-timeout 5 --id NAME`'
      - /etc/ceph/ceph.client.NAME.keyring must be readable for that user and have the key of `ceph auth get client.NAME`
      - The name of the user is written without "client."; `ceph osd pool ls`
      - 'Timed out: `mon_host` in ceph.conf; `nc -vz MONITOR 3300`'
    prevent: All monitors in ceph.conf.
    source: 'Ceph: src/pybind/rados/rados.pyx; glance_store: _drivers/rbd.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ObjectNotFound: error connecting to the cluster'
      - '2026-11-21T12:03:04.123456789Z Error connecting to ceph cluster.: rados.TimedOut'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rados.ObjectNotFound: [errno 2] RADOS object not found (Ioctx.read(images): failed to read a)'
      - 2026-11-21T12:03:04.123456789Z [errno 2] error connecting to the cluster

  - id: ceph.connect-errno
    severity: warning
    layer: storage
    title: The number in the error tells why Ceph cannot be reached
    pattern: '/(?<!ceph-crash:.{0,400})\[errno (?<code>\d+)\] (?:RADOS (?<why>[\w /]{1,40}) \()?error connecting to the cluster|Error connecting to cluster: (?<kind>\w+)|rbd: couldn''t connect to the cluster/'
    hints:
      - error connecting to the cluster
      - 'Error connecting to cluster: '
      - couldn't connect to the cluster
    programs: /^(?!ceph-crash)/
    says: 'a client cannot connect to Ceph: {why}{kind}'
    symptom: The command or the service cannot use Ceph.
    meaning: '2, not found, or 95: no keyring for this name that this user may read; without `--id` the tools ask for client.admin. 13 or 1, permission: the key is wrong or of another user, it has no caps for `mon`, the file is not readable for this user, or the client is too old. 110, timed out: wrong `mon_host`, closed ports or no quorum. 5 or 22: the keyring or `mon_host` is malformed. In OpenStack the name is `rbd_user` or `rbd_store_user`, and the service must be able to read its keyring.'
    now:
      - 'As the user of the service: `ceph -s --id NAME --connect-timeout 10`'
      - '`ls -l /etc/ceph`; `ceph auth get client.NAME` against ceph.client.NAME.keyring; `nc -vz MONITOR 3300`'
    prevent: ceph.conf and the keyring on every client, readable for its service.
    source: 'Ceph: src/pybind/rados/rados.pyx, src/tools/rbd/Utils.cc; https://github.com/ceph/ceph-ansible/issues/1802'
    matches:
      - 2026-11-21T12:03:04.123456789Z [errno 13] RADOS permission denied (error connecting to the cluster)
      - '2026-11-21T12:03:04.123456789Z Error connecting to cluster: ObjectNotFound'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 ceph-crash[812]: [errno 13] RADOS permission denied (error connecting to the cluster)'
      - 'Nov 21 12:03:04 ctl1 ceph-crash[812]: WARNING:ceph-crash:post /var/lib/ceph/crash/1 as client.crash.osd1 failed: [errno 13] RADOS permission denied (error connecting to the cluster)'

  - id: ceph.proxmox-not-connected
    severity: warning
    layer: storage
    title: Proxmox cannot connect to Ceph
    pattern: /rados_connect failed - (?<why>[A-Z][a-z /]{1,40})/
    hints: ['rados_connect failed - ']
    says: 'Proxmox cannot connect to Ceph: {why}'
    symptom: The pages of Ceph, or a storage on it, show an error.
    meaning: 'No such file: no monitor was made yet, or ceph.conf or the keyring is missing, as after a purge. Permission denied, not permitted or supported: the keyring is not that of this cluster. Timed out: the monitors are not reached.'
    now:
      - '`ceph -s --connect-timeout 10`; `ls -l /etc/ceph/ceph.conf /etc/pve/ceph.conf /etc/pve/priv/ceph*`'
      - The key of a storage is /etc/pve/priv/ceph/STORAGE.keyring
    prevent: Renew the keyrings of storages when Ceph is set up anew.
    source: 'Ceph: rados_connect of librados'
    matches:
      - 2026-11-21T12:03:04.123456789Z rados_connect failed - No such file or directory (500)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z rados_connect returned 0

  - id: ceph.pipe-fault
    severity: warning
    layer: storage
    title: A client of Ceph gets no connection to a monitor
    pattern: />> (?<peer>[\w./@:+-]{1,120}):6789\/0 pipe\([^\n]{0,200}\)\.fault\s*$/
    hints: [:6789/0 pipe(]
    says: 'a client of Ceph gets no connection to a monitor: {peer}'
    symptom: '`ceph -s` hangs, or is slow to answer.'
    meaning: The monitor does not run, a firewall closes TCP 6789, or ceph.conf has another address than the one it listens on. One that never started often has 127.0.1.1 for its name in /etc/hosts, or a full disk.
    now:
      - "On that host: `ss -ltn 'sport = :6789'`; start the monitor, and read its log"
      - Open TCP 6789, and 6800 to 7300 for OSDs; compare `mon_host`
    prevent: Three monitors, with their ports open.
    source: 'lihaijing/ceph-handbook: Troubleshooting/troubleshooting_mon.md; the form of the line from the release notes of Ceph'
    matches:
      - 2015-03-02 12:03:04.123456 7f3a5c2f9700  0 -- :/1002 >> 10.0.0.5:6789/0 pipe(0x7f3a58 sd=3 :0 s=1 pgs=0 cs=0 l=1 c=0x7f3a).fault
    nearMisses:
      - 2015-03-02 12:03:04.123456 7f3a5c2f9700  0 -- 10.0.0.6:6800/1 >> 10.0.0.7:6801/2 pipe(0x7f sd=3 :0 s=2 pgs=1 cs=1 l=0 c=0x7f).fault with nothing to send, going to standby

  - id: ceph.login-timed-out
    severity: critical
    layer: storage
    title: The log-in at the monitors of Ceph timed out
    pattern: '/monclient.{0,40}: authenticate timed out after \d|client\.\S{1,60} authentication error \(110\)/'
    hints: [authenticate timed out after, authentication error (110)]
    says: the log-in at the monitors of Ceph timed out
    ends: silence
    symptom: The command or service hangs, then fails.
    meaning: Mostly the monitors do not run or have no quorum, a firewall closes TCP 3300 and 6789, or `mon_host` in ceph.conf has old addresses. Less often the MTU differs on the way, or the client is too old for the cluster.
    now:
      - '`nc -vz MON 3300; nc -vz MON 6789`; compare `mon_host` with the addresses of the monitors'
      - "On a monitor: `systemctl status 'ceph*mon*'`; `ceph daemon mon.NAME mon_status` answers without a quorum too"
    prevent: All monitors in mon_host.
    source: 'Ceph: src/mon/MonClient.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z monclient(hunting): authenticate timed out after 300'
      - '2026-11-21T12:03:04.123456789Z librados: client.admin authentication error (110) Connection timed out'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z monclient: found mon.a'

  - id: ceph.command-interrupted
    severity: warning
    layer: storage
    title: A command of Ceph got no answer
    pattern: /(?<![a-z])Cluster connection (?:interrupted or timed out|aborted)/
    hints: ['Cluster connection ']
    says: '`ceph` was stopped, or gave up, before it had reached the monitors'
    symptom: '`ceph -s` hangs.'
    meaning: 'The monitors do not run or have no quorum, their ports are closed, or `mon_host` has old addresses. Under Rook also: monitors that lose their data at a restart, for want of `dataDirHostPath`.'
    now:
      - '`nc -vz MON 3300`; on a monitor `ceph daemon mon.NAME mon_status` answers without a quorum too'
    prevent: Three monitors, all in mon_host.
    source: 'rook/rook: Documentation/Troubleshooting/ceph-common-issues.md'
    matches:
      - 2026-11-21T12:03:04.123456789Z ^CCluster connection interrupted or timed out
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z SocketCluster connection aborted

  - id: ceph.client-blocklisted
    severity: warning
    layer: storage
    title: A client of Ceph is on the blocklist
    pattern: /\b(?:RBD|RADOS) connection was shutdown|I was bl(?:ack|ock)listed at osd epoch/
    hints: [listed at osd epoch, connection was shutdown]
    says: the OSDs refuse a client that is on the blocklist
    symptom: Everything that this process asks of Ceph fails until it connects again.
    meaning: It did not answer for a while (network, a stalled host) and another client took over its lock; or it is a manager that was replaced; or its host was fenced.
    now:
      - '`ceph osd blocklist ls` (before Pacific: blacklist)'
      - destructive: <<risk.split-brain>>
        do: 'Restart the process. `ceph osd blocklist rm ADDRESS` only when no other host has taken over its images: two writers destroy them'
    prevent: 'Find out why it was silent: the network, or swapping.'
    source: 'Ceph 16.2.15: messages in the Python modules rbd and rados'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f0a1b2c3d40 -1 client.4100 I was blacklisted at osd epoch 70
      - '2026-11-21T12:03:04.123456789Z rbd.ConnectionShutdown: [errno 108] RBD connection was shutdown (error opening image volume-1 at snapshot None)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rbd.ImageExists: [errno 17] RBD image already exists (error creating image)'

  - id: ceph.monitor-list-unread
    severity: warning
    layer: storage
    title: The list of monitors cannot be read
    pattern: '/unable to parse addrs in ''(?<list>[^'']{1,300})''|^server name not found: (?<name>\S{1,200}) \(/'
    hints: [unable to parse addrs in ', 'server name not found: ']
    says: 'the list of monitors is not understood: {list}{name}'
    symptom: The program reaches no monitor, also when the other entries are right.
    meaning: 'One name in `mon_host` or `-m` does not resolve. Or the form is wrong: a host name behind v1: or v2:, a blank or quotes between the brackets, a missing ], a URL.'
    now:
      - '`getent hosts NAME` for each name'
      - Write `mon_host = [v2:10.0.0.1:3300,v1:10.0.0.1:6789],[v2:…]`, or bare addresses with commas
    prevent: Copy the line from `ceph config generate-minimal-conf`.
    source: 'Ceph: src/mon/MonMap.cc; seen with Ceph 18.2.7'
    audit: [SU04]
    matches:
      - 2026-11-21T12:03:04.123456789Z unable to parse addrs in '[v2:ctl1:3300,v1:ctl1:6789]'
      - '2026-11-21T12:03:04.123456789Z server name not found: nohost (Temporary failure in name resolution)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z parsed addrs in mon_host

  - id: ceph.no-monitor-address
    severity: critical
    layer: storage
    title: A program cannot read the settings of Ceph, or finds no monitor in them
    pattern: '/no monitors? specified to connect to|(?<!Error initializing cluster client.{0,200})error calling conf_read_file|error (?:reading|parsing) config file (?<file>\S*ceph\S*)|cannot identify monitors to contact|global_init: unable to open config file|Unable to load expected Ceph config at/i'
    hints:
      - Unable to load expected Ceph
      - specified to connect to
      - conf_read_file
      - ' config file '
      - cannot identify monitors to contact
    says: the settings of Ceph cannot be read or lack a usable monitor address ({file})
    symptom: Nothing that lies in Ceph works for this program, unless it gets the monitors in another way.
    meaning: ceph.conf is missing on this host or in this container, may not be read by this user, has a line that cannot be parsed, or has no `mon_host` whose names resolve.
    now:
      - '`sudo -u cinder cat /etc/ceph/ceph.conf`: is `mon_host` there? Copy it from a monitor with `ceph.client.NAME.keyring`'
      - 'Another name or place: `rbd_ceph_conf`, and `--cluster NAME` for the tools'
      - 'A host of cephadm has no /etc/ceph unless it has the label `_admin`: use `cephadm shell`. For Kolla take the leading tabs out of ceph.conf'
    prevent: ceph.conf and keys by the same program as the files of the services.
    source: 'Ceph: src/mon/MonMap.cc; src/pybind/rados/rados.pyx'
    matches:
      - '2026-11-21T12:03:04.123456789Z ConfigurationError: Unable to load expected Ceph config at: /etc/ceph/ceph.conf'
      - '2026-11-21T12:03:04.123456789Z global_init: unable to open config file from search list /etc/ceph/ceph.conf'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 ceph[12]: unable to get monitor info from DNS SRV with service name: ceph-mon'

  - id: ceph.monitors-asked-of-dns
    severity: info
    layer: storage
    title: A program of Ceph has no monitors in its settings, and DNS names none
    pattern: /unable to get monitor info from DNS SRV|failed for service _ceph-mon\._tcp/
    hints: [monitor info from DNS SRV, _ceph-mon._tcp]
    says: neither ceph.conf nor DNS names a monitor
    symptom: None, where the command itself names the monitors, as a mount does. Else it does not reach Ceph.
    meaning: ceph.conf is missing on this host or in this container, may not be read by this user, or has no `mon_host`. The line after it says whether that matters.
    now:
      - 'As that user: `cat /etc/ceph/ceph.conf`: is `mon_host` there? Else copy the file from a monitor'
    prevent: ceph.conf and keys by the same program as the files of the services.
    source: 'Ceph: src/mon/MonMap.cc, src/mount/conf.cc'
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl1 ceph[12]: unable to get monitor info from DNS SRV with service name: ceph-mon'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 ceph[12]: monitors: 3'
