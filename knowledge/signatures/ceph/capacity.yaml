# Full OSDs, pools and cache tiers of Ceph, and the number of placement groups.

signatures:
  - id: ceph.nearly-full
    severity: warning
    layer: storage
    title: Ceph is nearly full
    pattern: /OSD_(?:NEARFULL|BACKFILLFULL)|POOL_NEAR_?FULL|PG_(?:BACKFILL|RECOVERY)_FULL|(?:near ?|backfill) ?full osd\(s\)|\d pool\(s\) (?:near|backfill)full|Low space hindering (?:backfill|recovery)|\+backfill_toofull|\bosd\.\d+ is (?:near|backfill) full\b|\d nearfull osds\b/
    hints:
      - ' is near full'
      - ' is backfill full'
      - nearfull osds
      - +backfill_toofull
      - FULL
      - full osd(s)
      - pool(s) nearfull
      - pool(s) backfillfull
      - Low space hindering
    programs: /ceph|rados|rbd/i
    says: Ceph is nearly full
    symptom: None yet; at 95 % of a single OSD all writes stop.
    meaning: An OSD is above 85 % (nearfull) or 90 % (backfillfull); at 95 % Ceph stops writing. The fullest OSD counts, not the average.
    now:
      - '`ceph osd df tree`; `ceph balancer status`, `ceph balancer on`'
      - 'Find what nobody needs: `rbd du -p POOL`, `rbd trash ls -p POOL`; delete it through OpenStack'
      - 'One OSD is far above the others: `ceph osd reweight N 0.9`, and raise `pg_num` of the large pools. All are: add disks'
    prevent: 'Alert at 70 %: the loss of one host must fit into the others.'
    source: 'Ceph manual: Health checks'
    matches:
      - 2026-11-21T12:03:04.123456789Z osd.2 is near full at 85%
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN 1 nearfull osds
      - 2026-11-21T12:03:04.123456789Z 3 active+remapped+backfill_toofull
      - 2026-11-21T12:03:04.123456789Z 1 near full osd(s)
      - "2026-11-21T12:03:04.123456789Z Low space hindering backfill (add storage if this doesn't resolve itself): 4 pgs backfill_toofull"
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 1 nearfull osd(s) (OSD_NEARFULL)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z osd.2 is up
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [ERR] Health check failed: 1 full osd(s) (OSD_FULL)'

  - id: ceph.full
    severity: critical
    layer: storage
    title: An OSD or a pool of Ceph is full
    pattern: /\bOSD_FULL|POOL_FULL|(?<!(?:near|backfill) ?)full osd\(s\)|\d pool\(s\) full\b|full status failsafe engaged|pool '\S+' is full|objecter {1,2}FULL, paused modify|\bosd\.\d+ is full\b|\b[1-9]\d* full osds\b/
    hints:
      - ' full osds'
      - OSD_FULL
      - POOL_FULL
      - full osd(s)
      - ' is full'
      - pool(s) full
      - failsafe engaged
      - FULL, paused modify
    programs: /ceph/i
    instead: [ceph.nearly-full, ceph.degraded]
    ends:
      pattern: '/Health check cleared: (?:OSD_FULL|POOL_FULL)\b/'
      hints: ['cleared: OSD_FULL', 'cleared: POOL_FULL']
    says: 'an OSD or a pool of Ceph is full: writes are blocked'
    symptom: Writes to the full pool, or to the pools on the full OSD, hang or fail.
    meaning: 'An OSD is above full_ratio (0.95); the fullest counts, not the average. Or the pool has reached its quota: `ceph osd pool get-quota POOL`.'
    now:
      - '`ceph df; ceph osd df tree`'
      - 'Delete what is not needed, or for minutes only: `ceph osd set-full-ratio 0.96`, and back to 0.95 afterwards. An OSD that fills up wholly may not start again'
      - Add OSDs; `ceph balancer on`
    prevent: 'Alert at 70 %: one host must fit into the others.'
    source: 'Ceph manual: Health checks'
    matches:
      - 2026-11-21T12:03:04.123456789Z osd.3 is full at 97%
      - 2026-11-21T12:03:04.123+0000 7f55aa0b1700  0 client.4100.objecter  FULL, paused modify 0x7f0000008a70 tid 3
      - 2026-11-21T12:03:04.123456789Z 1 pool(s) full
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 126 : cluster [ERR] Health check failed: 1 full osd(s) (OSD_FULL)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z osd.2 is near full at 85%
      - '2026-11-21T12:03:04.123456789Z Health check cleared: OSD_FULL (was: 1 full osd(s))'
      - 2026-11-21T12:03:04.123456789Z 1 near full osd(s)
      - 2026-11-21T12:03:04.123456789Z 1 backfillfull osd(s)
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] Health check failed: 1 nearfull osd(s) (OSD_NEARFULL)'

  - id: ceph.ratios-out-of-order
    severity: warning
    layer: storage
    title: The limits of fullness are in the wrong order
    pattern: /full ratio\(s\) out of order/
    hints: [full ratio(s) out of order]
    says: the full ratios are out of order
    symptom: HEALTH_ERR; data is served.
    meaning: 'One was raised above the next: nearfull, backfillfull and full must rise in this order, and stay below `osd_failsafe_full_ratio` (0.97).'
    now:
      - '`ceph osd dump | grep ratio`; `ceph osd set-nearfull-ratio 0.85`, `ceph osd set-backfillfull-ratio 0.9`, `ceph osd set-full-ratio 0.95`, once there is room'
    prevent: Set them back after an emergency.
    source: measured with Ceph 18.2
    matches:
      - '2026-11-21T12:03:04.123456789Z [ERR] OSD_OUT_OF_ORDER_FULL: full ratio(s) out of order'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z nearfull_ratio 0.85

  - id: ceph.bluefs-full
    severity: critical
    layer: storage
    title: An OSD has no room for its database or its data
    pattern: /bluefs enospc|bluefs _allocate allocation failed, needed 0x|_do_alloc_write failed to allocate 0x/
    hints: [bluefs enospc, 'allocation failed, needed 0x', _do_alloc_write failed to allocate]
    says: an OSD finds no space on its disk
    symptom: The OSD crashes, and again at every start.
    meaning: Its disk is full, or the free space is in pieces smaller than BlueFS takes (`bluefs_shared_alloc_size`, 64 KiB).
    now:
      - '`ceph osd df`; with the OSD stopped: `ceph-bluestore-tool free-score --path /var/lib/ceph/osd/ceph-N`'
      - 'Give it room: `lvextend -L +10G VG/LV`, then `ceph-bluestore-tool bluefs-bdev-expand --path /var/lib/ceph/osd/ceph-N`'
      - destructive: <<risk.osd>>
        do: 'Make the OSD anew only when `ceph osd safe-to-destroy N` agrees: that destroys its data'
    prevent: Keep every OSD under 80 %; never raise the full ratio to the last percent.
    source: 'Ceph 16.2.15: messages in ceph-osd'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bluestore(/var/lib/ceph/osd/ceph-4) _do_alloc_write failed to allocate 0x10000 allocated 0x 0 min_alloc_size 0x1000 available 0x 0
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bluefs _allocate allocation failed, needed 0x1a2b3c
      - '2026-11-21T12:03:04.123456789Z BlueFS.cc: 2768: ceph_abort_msg("bluefs enospc")'
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  1 bluefs _allocate unable to allocate 0x90000 on bdev 0, allocator name bluefs-wal

  - id: ceph.slow-database
    severity: warning
    layer: storage
    title: The index of an OSD has outgrown its fast disk
    pattern: /BLUEFS_SPILLOVER|experiencing BlueFS spillover|BlueFS spillover detected/
    hints: [BLUEFS_SPILLOVER, BlueFS spillover]
    says: the index of an OSD lies partly on the slow disk
    symptom: Slower requests.
    meaning: block.db is too small, so a part of it lies on the slow disk; no data is in danger. Old releases use it only in steps of about 3, 30 and 300 GB.
    now:
      - '`ceph tell osd.N compact`'
      - 'Larger: `lvextend`, then `ceph-bluestore-tool bluefs-bdev-expand` with the OSD stopped'
    prevent: 2 to 4 % of the disk for block.db.
    source: 'Ceph manual: Health checks, BlueStore sizing'
    matches:
      - 2026-11-21T12:03:04.123456789Z BlueFS spillover detected on 3 OSD(s)
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Health check failed: 1 OSD(s) experiencing BlueFS spillover (BLUEFS_SPILLOVER)'
    nearMisses:
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [INF] Cluster is now healthy'

  - id: ceph.fragmented
    severity: info
    layer: storage
    title: The free space of an OSD is in small pieces
    pattern: /BLUESTORE_(?:FREE_)?FRAGMENTATION/
    hints: [_FRAGMENTATION]
    says: the free space of an OSD is fragmented
    symptom: Writes may be slower.
    meaning: It grows with use. Above a score of 0.9 the database of the OSD may get no more room.
    now:
      - '`ceph daemon osd.N bluestore allocator score block`; near 0.9 empty that OSD and make it anew, one at a time'
    prevent: Do not let OSDs run nearly full.
    source: 'Ceph manual: Health checks (drunkard/ceph-Chinese-doc: rados/operations/health-checks.rst)'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] BLUESTORE_FREE_FRAGMENTATION: 2 OSD(s)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z "fragmentation_rating": 0.1'

  - id: ceph.snapshots-pile-up
    severity: warning
    layer: storage
    title: Deleted snapshots are not cleared away fast enough
    pattern: /snap trim queue for \d+ pg/
    hints: ['snap trim queue for ']
    says: deleted snapshots are not cleared away fast enough
    symptom: Room is not freed, and disks are slow.
    meaning: Many were deleted at once, the flag nosnaptrim is set, or the groups are not clean.
    now:
      - '`ceph -s`; `ceph osd unset nosnaptrim`; look at `osd_snap_trim_sleep`'
    prevent: Spread the deletion of snapshots.
    source: 'Ceph 18.2: messages of ceph-mgr'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] PG_SLOW_SNAP_TRIMMING: snap trim queue for 3 pg(s) >= 32768 (mon_osd_snap_trim_queue_warn_on)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     pgs: 3 active+clean+snaptrim'

  - id: ceph.cache-tier-full
    severity: warning
    layer: storage
    title: A cache tier is nearly full
    pattern: /cache pools at or near target size/
    hints: [cache pools at or near target size]
    instead: [ceph.nearly-full]
    says: a cache tier is nearly full
    symptom: Writes stall until it has been emptied.
    meaning: It fills faster than it is written out, or its target is too small.
    now:
      - '`ceph df`; raise `target_max_bytes` of the pool within the room of its disks, or lower `cache_target_dirty_ratio`'
    prevent: 'No new cache tiers: Ceph has deprecated them.'
    source: 'Ceph 18.2: messages of ceph-mgr'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] CACHE_POOL_NEAR_FULL: 1 cache pools at or near target size'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 9 target_max_bytes to 1099511627776

  - id: ceph.cache-tier-unset
    severity: warning
    layer: storage
    title: A cache tier does not know what is used
    pattern: /CACHE_POOL_NO_HIT_SET|cache pools are missing hit_sets/
    hints: [CACHE_POOL_NO_HIT_SET, cache pools are missing hit_sets]
    says: a cache tier does not know what is used
    symptom: The cache is not emptied as it should be.
    meaning: The pool was made a tier without `hit_set_type`.
    now:
      - '`ceph osd pool set POOL hit_set_type bloom`, also `hit_set_count`, `hit_set_period` and `target_max_bytes`'
    prevent: 'No new cache tiers: Ceph has deprecated them.'
    source: 'Ceph 18.2: messages of ceph-osd'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] CACHE_POOL_NO_HIT_SET: 1 cache pools are missing hit_sets'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 9 hit_set_type to bloom

  - id: ceph.group-count-unfit
    severity: info
    layer: storage
    title: The number of placement groups of a pool does not fit its data
    pattern: /(?<why>pools have (?:too (?:many|few) placement groups|many more objects per pg than average)|pool \S{1,100} has (?:too few pgs|many more objects per pg than average)|have non-power-of-two pg_num|have overcommitted pool target_size_\w+)/
    hints:
      - ' has too few pgs'
      - ' placement groups'
      - many more objects per pg
      - non-power-of-two pg_num
      - overcommitted pool target_size
    says: 'Ceph says: {why}'
    symptom: None; disks fill unevenly.
    meaning: 'The autoscaler is in the mode `warn` or off, and pg_num is far from what the share of the pool asks for. Many more objects: one pool has nearly all data, and empty pools have many groups.'
    now:
      - '`ceph osd pool autoscale-status`; `ceph osd pool set POOL pg_autoscale_mode on`, or set `pg_num` to a power of two (moves data)'
    prevent: '`target_size_ratio` for the pools that will grow.'
    source: 'Ceph manual: Health checks'
    matches:
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN pool rbd has many more objects per pg than average (too few pgs?)
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN pool rbd has too few pgs
      - 2026-11-21T12:03:04.123456789Z             1 pools have many more objects per pg than average
      - 2026-11-21T12:03:04.123456789Z             2 pools have too few placement groups
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pool rbd has 128 pgs
      - 2026-11-21T12:03:04.123456789Z Pool volumes has 32 placement groups

  - id: ceph.too-many-groups
    severity: warning
    layer: storage
    title: An OSD has more placement groups than it should, or a pool too few
    pattern: '/TOO_MANY_PGS|too many PGs per OSD|would (?:mean|have) \d+ total pgs, which exceeds max|mon_max_pg_per_osd(?!"?(?::| =)? +"?\d+"?,?$)|pool_create returned -34|pool_create returned \(34\)|ERROR: failed to init services \(ret=\(34\)/'
    hints:
      - init services (ret=(34)
      - _PGS
      - PGs per OSD
      - ' total pgs, which exceeds'
      - mon_max_pg_per_osd
      - 'pool_create returned '
    says: there are too many placement groups for the number of OSDs
    symptom: Pools cannot be made, or new OSDs do not take their groups.
    meaning: 'Pools were made with numbers for a larger cluster; the limit is mon_max_pg_per_osd, 250 by default. Out of range when a pool is made: that limit, or `osd_pool_default_pgp_num` is above `osd_pool_default_pg_num`.'
    now:
      - '`ceph osd pool autoscale-status`; `ceph osd pool set POOL pg_autoscale_mode on`'
      - 'At once: `ceph config set global mon_max_pg_per_osd 400`'
    prevent: The autoscaler chooses.
    source: 'Ceph manual: Health checks; https://github.com/ceph/ceph/pull/14642'
    matches:
      - '2026-11-21T12:03:04.123456789Z 0 ERROR: failed to init services (ret=(34) Numerical result out of range)'
      - '2026-11-21T12:03:04.123+0000 7f55aa0b1700  0 rgw_init_ioctx ERROR: librados::Rados::pool_create returned (34) Numerical result out of range'
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Health check failed: too many PGs per OSD (312 > max 250) (TOO_MANY_PGS)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN too few PGs per OSD (12 < min 30)
      - '2026-11-21T12:03:04.123456789Z 0 ERROR: failed to init services (ret=(5) Input/output error)'
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Cluster is now healthy'

  - id: ceph.groups-being-made
    severity: warning
    layer: storage
    title: The first groups of the pool are not made yet
    pattern: /cannot adjust pg_num while initial PGs are being created/
    hints: [cannot adjust pg_num while initial PGs are being created]
    says: the first groups of the pool are not made yet
    symptom: pg_num cannot be changed.
    meaning: It passes in seconds, unless the rule of the pool finds no OSDs for them.
    now:
      - '`ceph -s`; `ceph osd tree`: OSDs must be up, with a weight, under the root and class that the rule takes'
    prevent: OSDs first, then pools.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EBUSY: cannot adjust pg_num while initial PGs are being created'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 3 pg_num to 128

  - id: ceph.roots-overlap
    severity: warning
    layer: storage
    title: The autoscaler leaves pools alone whose CRUSH roots overlap
    pattern: /pool \S{1,200} (?:has overlapping roots|won't scale due to overlapping roots|contains an overlapping root)/
    hints: [' overlapping root']
    says: the autoscaler skips pools with overlapping roots
    symptom: Pools keep too few placement groups, OSDs fill unevenly, and `ceph osd pool autoscale-status` is empty.
    meaning: Some pools have a rule with a device class and others one without, mostly .mgr or device_health_metrics with the default rule.
    now:
      - '`ceph osd pool ls detail`; `ceph osd crush rule dump`: which take `default`, which `default~CLASS`'
      - 'Give every pool a rule with a class: `ceph osd pool set .mgr crush_rule RULE`; data moves'
    prevent: A device class in the rules of all pools, or of none.
    source: https://github.com/rook/rook/issues/11764
    matches:
      - "2026-11-21T12:03:04.123+0000 7f55aa0b1700  0 [pg_autoscaler WARNING root] pool volumes won't scale due to overlapping roots: {-1, -2}"
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f55aa0b1700  0 [pg_autoscaler INFO root] _maybe_adjust

  - id: ceph.sizes-asked-twice
    severity: info
    layer: storage
    title: A pool tells the autoscaler its size in two ways
    pattern: /pools have both target_size_bytes and target_size_ratio set|POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO/
    hints: [both target_size_bytes and, POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO]
    says: a pool has both a target size and a target ratio
    symptom: None; the cluster shows HEALTH_WARN.
    meaning: The ratio counts, and the bytes are ignored.
    now:
      - '`ceph osd pool set POOL target_size_bytes 0`'
    prevent: Set one of the two.
    source: 'Ceph: src/pybind/mgr/pg_autoscaler/module.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z 1 pools have both target_size_bytes and target_size_ratio set
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 2 target_size_ratio to 0.5

  - id: ceph.two-targets
    severity: info
    layer: storage
    title: A pool has two targets for its size
    pattern: /have both target_size_bytes and target_size_ratio set/
    hints: [have both target_size_bytes and target_size_ratio set]
    says: a pool has two targets for its size
    symptom: The autoscaler takes the ratio alone.
    meaning: Both were set.
    now:
      - '`ceph osd pool set POOL target_size_bytes 0`'
    prevent: One of the two.
    source: 'Ceph 18.2: mgr/pg_autoscaler/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO: 1 pools have both target_size_bytes and target_size_ratio set'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 3 target_size_ratio to 0.5
