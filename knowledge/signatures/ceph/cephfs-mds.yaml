# File systems of CephFS and their metadata servers.

signatures:
  - id: ceph.file-system
    severity: critical
    layer: storage
    title: The file system of Ceph is down, degraded or damaged
    pattern: /\b(?<code>MDS_ALL_DOWN|FS_DEGRADED|FS_WITH_FAILED_MDS|MDS_DAMAGE)\b|(?<count>\d+) filesystems? (?:is|are) (?<state>offline|degraded)|mds daemon damaged|=up:\w+\(laggy or crashed\)|up:standby(?:-replay)?, [1-9]\d? damaged|mds cluster is degraded|HEALTH_\w{3,4}\b.{0,300}\bmds \S{1,100} (?:is|are) laggy|MDSs? reports? damaged metadata/
    hints:
      - ' damaged metadata'
      - ' are laggy'
      - ' is laggy'
      - mds cluster is degraded
      - MDS_ALL_DOWN
      - FS_DEGRADED
      - FS_WITH_FAILED_MDS
      - MDS_DAMAGE
      - 'filesystem is '
      - 'filesystems are '
      - mds daemon damaged
      - (laggy or crashed)
      - 'up:standby, '
      - 'up:standby-replay, '
    vague: true
    ends:
      pattern: '/Health check cleared: (?:MDS_ALL_DOWN|FS_DEGRADED|FS_WITH_FAILED_MDS|MDS_DAMAGE)\b/'
      hints:
        - 'cleared: MDS_ALL_DOWN'
        - 'cleared: FS_DEGRADED'
        - 'cleared: FS_WITH_FAILED_MDS'
        - 'cleared: MDS_DAMAGE'
    says: 'CephFS does not serve, or only in part: {code} {state}'
    symptom: Mounts of CephFS hang or fail; with damaged metadata perhaps only some files.
    meaning: 'Offline, degraded: a metadata server is missing. None was ever deployed, they are down, or one still reads its journal, as for some seconds after each failover. It also waits when placement groups of its pools are not active: mend those first. Damaged: it could not read a part of the metadata.'
    now:
      - '`ceph fs status`; `ceph health detail`'
      - '`systemctl start ceph-mds@HOST` (cephadm: `ceph orch ps --daemon-type mds`)'
      - 'Damaged: `ceph tell mds.NAME damage ls` and the log of the last active server. Its pool was only unreadable for a while: `ceph mds repaired FS:RANK`; else repair only by the manual of your release'
    prevent: A metadata server on standby for each active one.
    source: 'Ceph manual: CephFS health messages; https://github.com/rook/rook/issues/16408'
    matches:
      - 2026-11-21T12:03:04.123456789Z HEALTH_ERR 1 MDSs report damaged metadata
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN mds a is laggy
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN mds cluster is degraded
      - 2026-11-21T12:03:04.123456789Z shares:0/1 2 up:standby, 1 damaged
      - '2026-11-21T12:03:04.123456789Z     mds: shares:1 {0=a=up:replay(laggy or crashed)}'
      - 'Nov 21 12:03:04 ctl1 ceph-mon[12]: Health check failed: 1 filesystem is offline (MDS_ALL_DOWN)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Health check cleared: FS_DEGRADED (was: 1 filesystem is degraded)'
      - 'Nov 21 12:03:04 ctl1 ceph-mon[12]: overall HEALTH_OK'

  - id: ceph.file-system-unknown
    severity: warning
    layer: storage
    title: There is no CephFS of this name
    pattern: "/Filesystem not found: '/"
    hints: ["Filesystem not found: '"]
    says: there is no CephFS of this name
    symptom: The command or the mount fails.
    meaning: 'The name is that of a pool or is misspelt, or no file system was made: daemons of MDS alone are none.'
    now:
      - '`ceph fs ls`; `ceph fs volume create NAME`'
    prevent: Copy the name from that list.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error ENOENT: Filesystem not found: 'files'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z name: cephfs, metadata pool: meta, data pools: [data ]'

  - id: ceph.pool-of-file-system
    severity: warning
    layer: storage
    title: A pool does not fit CephFS, or belongs to it
    pattern: '/pool ''\S{1,80}'' (?:is in use by CephFS|already contains some objects|has another non-CephFS application)|Error EINVAL: filesystem \S{1,80} does not exist/'
    hints:
      - is in use by CephFS
      - already contains some objects
      - another non-CephFS application
      - 'EINVAL: filesystem '
    says: a command about CephFS and its pools is refused
    symptom: The file system is not made, or the pool not deleted.
    meaning: A new file system needs empty pools of its own. A pool of a file system is deleted only after that. Commands want the name of the file system, not of a pool.
    now:
      - '`ceph fs ls`; a new one with its pools: `ceph fs volume create NAME`'
      - destructive: <<risk.deletion>>
        do: 'To give it up with all its files: `ceph fs fail NAME`, `ceph fs rm NAME --yes-i-really-mean-it`'
    prevent: One use for each pool.
    source: measured with Ceph 18.2
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EBUSY: pool 'files' is in use by CephFS"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z new fs with metadata pool 2 and data pool 3

  - id: ceph.file-system-active
    severity: warning
    layer: storage
    title: The file system is still served
    pattern: /all MDS daemons must be inactive/
    hints: [all MDS daemons must be inactive]
    says: the file system is still served
    symptom: It is not removed or reset.
    meaning: Ceph does this only to a file system that was taken down.
    now:
      - destructive: <<risk.deletion>>
        do: 'Only if its files are no longer needed, for all clients lose them: `ceph fs fail FS`, then the command again. To mend a file system, ask before using `reset`'
    prevent: Unmount the clients and copy the data first.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: all MDS daemons must be inactive/failed before removing filesystem. See `ceph fs fail`.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cephfs marked not joinable; MDS cannot join the cluster.

  - id: ceph.second-file-system
    severity: warning
    layer: storage
    title: A second CephFS is not allowed yet
    pattern: /Creation of multiple filesystems is disabled/
    hints: [Creation of multiple filesystems is disabled]
    says: a second CephFS is not allowed yet
    symptom: The file system is not made.
    meaning: Clusters from before Pacific have this switched off.
    now:
      - '`ceph fs flag set enable_multiple true`; each file system needs pools and an MDS of its own. Or give users directories of the first: `ceph fs authorize`'
    prevent: One file system with directories, where that is enough.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Creation of multiple filesystems is disabled.  To enable this experimental feature, use 'ceph fs flag set enable_multiple true'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z new fs with metadata pool 4 and data pool 5

  - id: ceph.mds-key-refused
    severity: warning
    layer: storage
    title: A metadata server cannot log in
    pattern: '/\bmds\.\S{1,100} (?:\d+ )?ERROR: failed to authenticate/'
    hints: ['ERROR: failed to authenticate']
    says: a metadata server cannot log in to the monitors
    symptom: It ends at its start.
    meaning: '`keyring` in `[global]` of ceph.conf sends it to the file of a client, or its own key is not the one that the monitors have.'
    now:
      - Move `keyring` to `[client]`; compare `ceph auth get mds.NAME` with the keyring in its directory under /var/lib/ceph/mds
    prevent: No `keyring` in `[global]`.
    source: 'Ceph manual: Manual Deployment (drunkard/ceph-Chinese-doc: install/manual-deployment.rst)'
    matches:
      - '2026-11-21T12:03:04.123456789Z mds.-1.0 ERROR: failed to authenticate: (22) Invalid argument'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z mds.a Updating MDS map to version 4

  - id: ceph.mds-name-numeric
    severity: warning
    layer: storage
    title: The name of an MDS begins with a digit
    pattern: /MDS names may not start with a numeric digit/
    hints: [MDS names may not start with a numeric digit]
    says: the name of an MDS begins with a digit
    symptom: The MDS does not start.
    meaning: It would be taken for a rank. Often the name comes from that of the host.
    now:
      - Make it anew under a name that begins with a letter
    prevent: Host names that begin with a letter.
    source: 'Ceph 16.2: messages of ceph-mds'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f3a -1 MDS id 'mds.0' is invalid. MDS names may not start with a numeric digit.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z starting mds.ceph1 at

  - id: ceph.no-standby-mds
    severity: warning
    layer: storage
    title: CephFS has no spare metadata server
    pattern: /insufficient standby (?:MDS )?daemons available/
    hints: [insufficient standby]
    says: no metadata server stands by
    symptom: HEALTH_WARN; shares hang when the active one fails.
    meaning: The standby has stopped or has taken over from one that failed; or `max_mds` or a second file system uses up all daemons.
    now:
      - '`ceph fs status`; start the one that is missing; cephadm: `ceph orch apply mds FS --placement=N`, with one more than now; it replaces the present placement'
    prevent: One daemon more than all active ones together.
    source: 'Ceph 16.2.15: messages in ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: insufficient standby MDS daemons available (MDS_INSUFFICIENT_STANDBY)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mds: 1/1 daemons up, 1 standby'

  - id: ceph.mds-behind
    severity: warning
    layer: storage
    title: A metadata server of CephFS falls behind
    pattern: '/MDSs (?<what>behind on trimming|report slow metadata IOs|report slow requests)|slow metadata IOs are blocked|Behind on trimming \(|\d MDSs? (?:reports slow (?:requests|metadata IOs)|[Bb]ehind on [Tt]rimming)|: behind on trimming \(\d/'
    hints:
      - MDSs behind on trimming
      - MDSs report slow
      - slow metadata IOs are blocked
      - Behind on trimming (
      - MDS reports slow
      - ' on Trimming'
      - MDS behind on trimming
      - ': behind on trimming ('
    vague: true
    says: 'a metadata server is slow: {what}'
    symptom: Listing and opening files on shares hangs.
    meaning: 'Mostly its pool does not answer: placement groups that are not active, or slow OSDs. Else one stuck client, or more changes than the journal is trimmed for.'
    now:
      - '`ceph -s`: mend OSDs and placement groups first'
      - '`ceph daemon mds.NAME objecter_requests` shows the OSDs that it waits for, `ceph daemon mds.NAME dump_blocked_ops` the clients'
      - 'Do not restart it while its journal is long: the replay takes long and much memory'
    prevent: The metadata pool on SSDs.
    source: 'Ceph 16.2.15: messages in ceph-mds and ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z mds.fs-a(mds.1): behind on trimming (900/128) max_segments: 128, num_segments: 900'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 1 MDSs report slow metadata IOs (MDS_SLOW_METADATA_IO)'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 1 MDSs behind on trimming (MDS_TRIM)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] daemon mds.a is now active in filesystem cephfs as rank 0'

  - id: ceph.mds-short
    severity: warning
    layer: storage
    title: Metadata servers lack memory, ranks or the right to write
    pattern: /MDSs (?:report oversized cache|are read only)|online with fewer MDS than max_mds/
    hints: [MDSs report oversized cache, MDSs are read only, fewer MDS than max_mds]
    says: CephFS is not served in full
    symptom: CephFS is slow, or takes no writes.
    meaning: 'Fewer than max_mds: no metadata server was deployed, or too few. Oversized: clients hold more than `mds_cache_memory_limit`. Read only: a write to the metadata pool failed.'
    now:
      - '`ceph fs status`; `ceph orch apply mds FS --placement=N`, with one more than max_mds (it replaces the present placement), or `ceph fs set FS max_mds 1`'
      - 'With memory to spare: `ceph config set mds mds_cache_memory_limit 8G`. Read only: the log of the server names the error'
    prevent: One server more than `max_mds`.
    source: measured with Ceph 18.2
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] MDS_UP_LESS_THAN_MAX: 1 filesystem is online with fewer MDS than max_mds'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mds: 1/1 daemons up, 1 standby'
