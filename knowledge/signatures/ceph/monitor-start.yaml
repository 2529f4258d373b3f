# Making and starting a Ceph monitor: its store, disk, map and address.

signatures:
  - id: ceph.monitor-not-made
    severity: warning
    layer: storage
    title: The store of a new monitor is not made
    pattern: '/ceph-mon: error (?:creating monfs|decoding monmap|reading \S{1,200}: can''t open)/'
    hints: ['ceph-mon: error ']
    says: ceph-mon --mkfs fails
    symptom: The monitor cannot be started yet.
    meaning: The file behind `--keyring` or `--monmap` is missing, belongs to root while the command runs as ceph, or the two are swapped.
    now:
      - '`ls -l` both; `chown ceph:ceph FILE`; `monmaptool --print MONMAP`; `ceph-authtool -l KEYRING`'
      - destructive: <<risk.member>>
        do: Remove the half-made directory of this new monitor, and run `--mkfs` again
    prevent: Make the files as the user ceph.
    source: 'Ceph: src/ceph_mon.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 ceph-mon: error creating monfs: (13) Permission denied'
      - "2026-11-21T12:03:04.123456789Z -1 ceph-mon: error reading /nope: can't open /nope: (2) No such file or directory"
      - '2026-11-21T12:03:04.123456789Z -1 ceph-mon: error decoding monmap /tmp/mk: Malformed input [buffer:3]'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ceph-mon: created monfs at /var/lib/ceph/mon/ceph-a for mon.a'

  - id: ceph.monitor-directory-used
    severity: warning
    layer: storage
    title: The directory for a new monitor is not empty
    pattern: '/already exists and is not empty: monitor may already exist/'
    hints: [already exists and is not empty]
    says: the directory for a new monitor is not empty
    symptom: '`ceph-mon --mkfs` does nothing.'
    meaning: An earlier attempt left it, or a monitor lives there.
    now:
      - destructive: <<risk.member>>
        do: '`ceph mon dump`. Only if the others have a quorum without this one, or the cluster is new: move the directory aside and try again. It may be the last copy of the maps and keys'
    prevent: Clean up after a failed attempt.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - "2026-11-21T12:03:04.123456789Z '/var/lib/ceph/mon/ceph-node1' already exists and is not empty: monitor may already exist"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ceph-mon: created monfs at /var/lib/ceph/mon/ceph-node1 for mon.node1'

  - id: ceph.monitor-without-keyring
    severity: warning
    layer: storage
    title: A new monitor has no keyring
    pattern: /unable to load initial keyring/
    hints: [unable to load initial keyring]
    says: a new monitor has no keyring
    symptom: The monitor does not start.
    meaning: '`ceph-mon --mkfs` ran without `--keyring`, or could not read the file as the user ceph.'
    now:
      - '`ceph auth get mon. -o FILE` on a running monitor, readable for ceph; make the new one again with `--keyring FILE`'
    prevent: One key `mon.` for all monitors.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f3a -1 mon.a@-1(probing) e0 unable to load initial keyring /etc/ceph/ceph.mon.a.keyring
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z mon.a@-1(probing) e0 initial_members a,b,c, filtering seed monmap

  - id: ceph.monitor-store
    severity: critical
    layer: storage
    title: A monitor cannot open its store
    pattern: '/monitor data directory at ''(?<path>[^'']+)'' (?:does not exist|is empty)|error opening mon data directory at ''(?<other>[^'']+)''|unable to read magic from mon data|failed to create new leveldb store|store\.db: does not exist \(create_if_missing is false/'
    hints:
      - failed to create new leveldb
      - 'store.db: does not exist'
      - monitor data directory at
      - mon data directory at
      - unable to read magic from mon data
    says: a monitor cannot open its store {path}{other}
    symptom: The monitor does not start; without a majority of them Ceph stands still.
    meaning: 'Missing or empty: the unit has another name than the directory, as after a change of the host name, or `--mkfs` never ran. Not to be opened: its files belong to root, another ceph-mon has them, or a power cut or full disk damaged them.'
    now:
      - '`ls -l /var/lib/ceph/mon/`; `df -h /var/lib/ceph`; `pgrep -a ceph-mon`'
      - 'Wrong owner: `chown -R ceph:ceph /var/lib/ceph/mon`'
      - 'Damaged, and the others have quorum: `ceph mon remove NAME`, and add it anew. Never delete the store of the last monitor: it is the map of the cluster'
    prevent: Three monitors at least; run tools on the store as user ceph.
    source: 'Ceph 16.2.15: messages in ceph-mon'
    after:
      hints: ['While lock file: ', 'store.db/LOCK: Resource temporarily']
      seconds: 1
    matches:
      - |-
        2026-11-21T12:03:04.977+0000 7f60a92e3b40 -1 rocksdb: IO error: while open a file for lock: /var/lib/ceph/mon/ceph-a/store.db/LOCK: Permission denied
        2026-11-21T12:03:04.977+0000 7f60a92e3b40 -1 error opening mon data directory at '/var/lib/ceph/mon/ceph-a': (22) Invalid argument
      - 2026-11-21T12:03:04.123+0000 7f0a1b2c3d40 -1 failed to create new leveldb store
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 unable to read magic from mon data
      - "2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 monitor data directory at '/var/lib/ceph/mon/ceph-ctl1' does not exist: have you run 'mkfs'?"
      - "2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 error opening mon data directory at '/var/lib/ceph/mon/ceph-ctl1': (22) Invalid argument"
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 starting mon.ctl1 rank 0 at public addrs [v2:10.0.0.1:3300/0] mon_data /var/lib/ceph/mon/ceph-ctl1

  - id: ceph.monitor-disk
    severity: critical
    layer: storage
    title: A Ceph monitor has almost no room on its disk
    pattern: '/reached critical levels of available (?:storage )?space|MON_DISK_CRIT|mons? (?:\S+ )?(?:is|are) very low on available space|error: monitor data filesystem reached concerning levels/'
    hints: [' levels of available ', MON_DISK_CRIT, very low on available space]
    instead: [ceph.monitor-disk-low]
    ends:
      pattern: '/Health check cleared: MON_DISK_CRIT/'
      hints: ['cleared: MON_DISK_CRIT']
    says: a Ceph monitor has almost no room on its disk
    symptom: At 5 % free it stops itself and does not start; when two of three do, all of Ceph stops.
    meaning: Logs, images or its own database fill the file system of /var/lib/ceph/mon. The database grows as long as placement groups are not clean.
    now:
      - '`df -h /var/lib/ceph; du -sh /var/lib/ceph/mon/*/store.db /var/log`'
      - 'Database above 15 GB: `ceph tell mon.HOST compact`; it shrinks when all PGs are clean'
    prevent: A file system of its own for /var/lib/ceph/mon; logs rotated.
    source: 'Ceph manual: Health checks; Ceph: src/mon/Monitor.cc'
    audit: [ST02]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: monitor data filesystem reached concerning levels of available storage space (available: 1% 310 MiB)'
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 mon.a@0(leader) e3 reached critical levels of available space on local monitor storage -- shutdown!
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: mon a is very low on available space (MON_DISK_CRIT)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Health check cleared: MON_DISK_CRIT (was: mon a is very low on available space)'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] Health check cleared: MON_DOWN'

  - id: ceph.monitor-disk-low
    severity: warning
    layer: storage
    title: The disk of a monitor is getting full
    pattern: /reached concerning levels of available (?:storage )?space|MON_DISK_(?:LOW|BIG)|mons? (?:\S{1,200} )?(?:is|are) low on available space|(?:is|are) using a lot of disk space/
    hints:
      - concerning levels of available
      - MON_DISK_LOW
      - MON_DISK_BIG
      - ' low on available space'
      - using a lot of disk space
    says: a monitor has little room
    symptom: HEALTH_WARN; the monitor still works, and stops at 5 % free.
    meaning: 'Less than 30 % (`mon_data_avail_warn`) is free on the file system of /var/lib/ceph/mon, mostly the root disk: logs or container images fill it. Or its database is above 15 GB, as it grows while placement groups are not clean.'
    now:
      - '`df -h /var/lib/ceph; du -sh /var/lib/ceph/mon/*/store.db /var/log`; make room'
      - 'A large database: `ceph tell mon.HOST compact`'
    prevent: A file system of its own for the monitor.
    source: measured with Ceph 18.2
    matches:
      - 2026-11-21T12:03:04.123456789Z mon ctl1 is using a lot of disk space
      - '2026-11-21T12:03:04.123456789Z warning: monitor data filesystem reached concerning levels of available storage space (available: 9% 2 GiB)'
      - '2026-11-21T12:03:04.123456789Z [WRN] MON_DISK_LOW: mon ctl1 is low on available space'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [ERR] MON_DISK_CRIT: mon ctl1 is very low on available space'

  - id: ceph.monmap-edit-refused
    severity: warning
    layer: storage
    title: monmaptool refuses a change
    pattern: '/monmaptool: (?<why>\S{1,200} exists, --clobber to overwrite|invalid ip:port ''[^'']{0,100}''|map (?:does not contain|already contains) \S{1,100}|unable to read monmap file)/'
    hints: ['monmaptool: ']
    says: 'monmaptool: {why}'
    symptom: The command is refused; nothing has changed.
    meaning: It takes addresses, not host names, and the names of monitors without "mon.". `--create` does not overwrite a file. The file must be a binary map of monitors.
    now:
      - '`ceph mon getmap -o FILE`; `monmaptool --print FILE`'
      - "`monmaptool --addv NAME '[v2:ADDRESS:3300,v1:ADDRESS:6789]' FILE`; to start anew add `--create --clobber`"
    prevent: Edit a copy of the map.
    source: 'Ceph: src/tools/monmaptool.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z monmaptool: /tmp/mm exists, --clobber to overwrite'
      - "2026-11-21T12:03:04.123456789Z monmaptool: invalid ip:port 'ctl1'"
      - '2026-11-21T12:03:04.123456789Z monmaptool: map does not contain zz'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z monmaptool: monmap file /tmp/mm'

  - id: ceph.monitor-in-map-already
    severity: warning
    layer: storage
    title: The monitor map has this name or address already
    pattern: /mon\.\S{1,200} already exists at address/
    hints: [' already exists at address']
    says: the monitor map has this name or address already
    symptom: The monitor is not added.
    meaning: An earlier attempt entered it. While it does not run, it counts against the quorum.
    now:
      - '`ceph mon dump`; start that monitor. If it is gone, and the others have a quorum: `ceph mon remove NAME`, then add it anew'
    prevent: Add one monitor at a time.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EEXIST: mon.a already exists at address v1:10.0.0.5:6789/0'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z adding mon.b at [v2:10.0.0.6:3300/0,v1:10.0.0.6:6789/0]

  - id: ceph.monitor-removed
    severity: critical
    layer: storage
    title: A monitor that was removed is started again
    pattern: /not in monmap and have been in a quorum before/
    hints: [not in monmap and have been]
    says: this monitor is no longer in the map of monitors
    symptom: The monitor ends at every start.
    meaning: It was taken out with `ceph mon remove`, by cephadm, or by an edited monmap, and still has its old store.
    now:
      - '`ceph mon dump`: do the others have quorum?'
      - destructive: <<risk.member>>
        do: 'Only then move its directory in /var/lib/ceph/mon aside and add it anew; cephadm: `ceph orch daemon rm mon.NAME --force`, and the placement makes it again'
      - 'Not wanted any more: `systemctl disable --now ceph-mon@NAME`'
    prevent: Disable the unit when a monitor is removed.
    source: 'Ceph 16.2.15: messages in ceph-mon'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 mon.c@-1(???) e7 not in monmap and have been in a quorum before; must have been removed
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 mon.c does not exist in monmap, will attempt to join an existing cluster

  - id: ceph.monitor-address-differs
    severity: warning
    layer: storage
    title: The monitor keeps the address of its map
    pattern: /config option \S{1,200} does not match monmap file/
    hints: [' does not match monmap file']
    says: the monitor keeps the address of its map
    symptom: After a change of addresses the monitor does not bind, or is not found.
    meaning: A monitor takes its address from the monitor map, whatever ceph.conf says.
    now:
      - 'With a quorum: add a monitor at the new address, then remove the old one'
      - 'Without: stop all, copy their directories, then `ceph-mon -i NAME --extract-monmap FILE`, change it with `monmaptool`, and `ceph-mon -i NAME --inject-monmap FILE` on each'
    prevent: Fixed addresses for monitors.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - "2026-11-21T12:03:04.123+0000 7f3a -1 WARNING: 'mon addr' config option v1:10.0.1.5:6789/0 does not match monmap file"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z starting mon.node1 rank 0 at public addrs v1:10.0.0.5:6789/0

  - id: ceph.monitor-cannot-bind
    severity: critical
    layer: storage
    title: A monitor cannot listen on its address
    pattern: /unable to bind monitor to (?<address>\S+)/
    hints: [unable to bind monitor to]
    says: a monitor cannot listen on {address}
    symptom: The monitor ends at every start.
    meaning: A monitor takes its address from the monmap, not from ceph.conf. The host has got another address, the interface is not up yet, or an earlier ceph-mon still has the ports.
    now:
      - '`ip -br address`; `ss -ltnp | grep -E ":(3300|6789)"`'
      - Give the host its old address back; or, while the others have quorum, `ceph mon remove NAME` and add it anew
    prevent: Fixed addresses for monitors; move them one at a time.
    source: 'Ceph 16.2.15: messages in ceph-mon'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 unable to bind monitor to [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 starting mon.a rank 0 at public addrs [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]

  - id: ceph.monitor-on-loopback
    severity: warning
    layer: storage
    title: A monitor of Ceph listens on loopback
    pattern: /starting mon\.(?<name>[\w.-]{1,80}) rank -1 at (?:public addrs \[v2:)?127\.|using public_addr (?:v2:)?127\./
    hints: [using public_addr, ' rank -1 at ']
    says: monitor {name} takes a loopback address
    symptom: The monitors form no quorum, and other hosts do not reach this one.
    meaning: '`public_network` is missing or is 0.0.0.0/0, so the first address counts; or the name in `mon_host` resolves to loopback.'
    now:
      - Write the real `public_network`, and real addresses in `mon_host`
      - 'Make this monitor anew, but only in an empty cluster or while others have quorum: its store is the map of the cluster'
    prevent: Addresses instead of names in `mon_host`.
    source: 'Ceph: src/ceph_mon.cc; https://github.com/ceph/ceph-ansible/issues/6342'
    audit: [ST19]
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 using public_addr v2:127.0.0.1:0/0 -> [v2:127.0.0.1:3300/0,v1:127.0.0.1:6789/0]
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 using public_addr v2:10.4.0.11:0/0 -> [v2:10.4.0.11:3300/0,v1:10.4.0.11:6789/0]
