# Placement groups of Ceph that are inactive, degraded, damaged or not scrubbed.

signatures:
  - id: ceph.status-error
    vague: true
    severity: info
    layer: storage
    title: Ceph is not healthy
    pattern: '/health: (?<state>HEALTH_(?:WARN|ERR))/'
    hints: ['health: HEALTH_']
    says: Ceph says {state}
    symptom: It depends on the lines below.
    meaning: Each line below names one check.
    now:
      - '`ceph health detail`: which hosts and disks; then `hastack doctor` on that output'
    prevent: Nothing.
    source: 'Ceph manual: Health checks'
    matches:
      - '2026-11-21T12:03:04.123456789Z     health: HEALTH_WARN'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     health: HEALTH_OK'

  - id: ceph.check-cleared
    severity: info
    layer: storage
    noise: true
    quotes: true
    title: A health check of Ceph is over
    pattern: '/Health check cleared: /'
    hints: ['Health check cleared: ']
    says: a health check of Ceph is over
    symptom: None.
    meaning: The text after "was" is what Ceph had reported. It is no longer so.
    now:
      - '`ceph health detail` shows what is left'
    prevent: Nothing.
    source: 'Ceph: src/mon/Monitor.cc, log_health'
    matches:
      - '2026-11-21T12:03:04.123456789Z [INF] Health check cleared: OSD_DOWN (was: 1 osds down)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [WRN] Health check failed: 1 osds down (OSD_DOWN)'

  - id: ceph.unavailable
    severity: critical
    layer: storage
    title: Ceph reports placement groups that are not active
    pattern: '/PG_AVAILABILITY|Reduced data availability: (?<count>\d+) pgs? (?:inactive|down|incomplete|stale|peering)|(?<old>\d+) pgs (?:are )?stuck inactive/'
    hints: [PG_AVAILABILITY, Reduced data availability, stuck inactive]
    says: Ceph reports {count}{old} of its placement groups as not active
    ends:
      pattern: '/Health check cleared: PG_AVAILABILITY/'
      hints: ['cleared: PG_AVAILABILITY']
    symptom: While they are not active, whatever reads or writes their data hangs.
    meaning: 'Mostly fewer copies are up than min_size: OSDs are down, or a new cluster has fewer hosts with OSDs than the `size` of the pool. Or the OSDs are still peering: for seconds after a restart, for ever when a firewall or the MTU parts them. State unknown: the manager has no report, and the data may be well. OSDs of Jewel that never come up may lie on ext4, and need XFS or a lower `osd_max_object_name_len`.'
    now:
      - '`ceph health detail; ceph osd tree down`'
      - Start the OSDs that are down; it serves when min_size copies are back
      - destructive: <<risk.writes>>
        do: 'They are lost for good: `ceph pg PG query` names what it waits for; `ceph osd lost N` gives up data'
    prevent: size 3, min_size 2, failure domain host; one host at a time.
    source: 'Ceph manual: Health checks'
    audit: [ST01, ST03]
    matches:
      - '2026-11-21T12:03:04.123456789Z HEALTH_WARN Reduced data availability: 12 pgs peering'
      - 2026-11-21T12:03:04.123456789Z health HEALTH_ERR 64 pgs are stuck inactive for more than 300 seconds
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: Reduced data availability: 12 pgs inactive, 9 pgs peering (PG_AVAILABILITY)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] pgmap v12: 33 pgs: 33 active+clean'

  - id: ceph.groups-unknown
    severity: warning
    layer: storage
    title: The manager has no report of placement groups
    pattern: /(?<share>\d{1,3})\.\d{3}% pgs unknown|is stuck \w+ for [\w.]+, current state unknown, last acting \[\]/
    hints: ['% pgs unknown', current state unknown]
    says: the state of placement groups is unknown
    symptom: '`ceph -s` shows no usage; when no OSD holds the groups, clients hang.'
    meaning: 'Ordinary for seconds after a manager starts. Else the OSDs do not reach the manager (firewall on ports 6800 to 7300, wrong `public_network`), or the CRUSH rule of the pool finds no OSD: none exists, none has its device class, or they are outside of its root.'
    now:
      - '`ceph pg map PG`: an empty list means the rule; compare `ceph osd crush rule dump` with `ceph osd tree`'
      - Else `nc -vz MANAGER 6800` from a host with OSDs; `ceph mgr fail`
    prevent: Open the ports of the manager as for OSDs.
    source: 'Ceph manual: Placement Group States; src/mon/PGMap.cc; https://github.com/rook/rook/issues/2801'
    matches:
      - '2026-11-21T12:03:04.123456789Z     pgs:     100.000% pgs unknown'
      - 2026-11-21T12:03:04.123456789Z     pg 1.0 is stuck inactive for 3h, current state unknown, last acting []
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     pgs:     129 active+clean'

  - id: ceph.peering-stuck
    severity: critical
    layer: storage
    title: Placement groups have not finished peering
    pattern: '/is stuck \w+ (?:for [\w.]+|since forever), current state (?<state>(?:creating\+|remapped\+)?(?:peering|activating)(?:\+\w+){0,3})|^\s*(?:pgs: +)?\d+ +creating\+(?:peering|activating)\s*$|withhold creation of pg/'
    hints:
      - peering, last acting
      - current state activating
      - creating+peering
      - creating+activating
      - withhold creation of pg
    says: placement groups are not active yet ({state})
    symptom: Clients hang on the data in these groups.
    meaning: 'For some seconds that is ordinary. Peering that lasts: the OSDs reach the monitors but not each other: a firewall on ports 6800 to 7568, a wrong `cluster_network`, or an MTU that the switch does not carry. Activating or withheld: an OSD has more groups than `mon_max_pg_per_osd` allows.'
    now:
      - '`ceph pg PG query` names the OSD that it waits for; between the hosts `nc -vz HOST 6800` and, with MTU 9000, `ping -M do -s 8972 HOST`'
      - '`ceph osd df`, column PGS; `ceph config set global mon_max_pg_per_osd 400`'
    prevent: Try ports and MTU of both networks before OSDs are added.
    source: 'Ceph manual: Troubleshooting PGs; src/osd/OSD.cc'
    matches:
      - 2026-11-21T12:03:04.123456789Z     pg 2.1f is stuck inactive for 12m, current state creating+peering, last acting [0,2,1]
      - 2026-11-21T12:03:04.123456789Z                  150 creating+peering
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z     pg 2.1f is stuck undersized for 12m, current state active+undersized, last acting [0,2]

  - id: ceph.groups-lost
    severity: critical
    layer: storage
    title: Placement groups are stale, down or incomplete
    pattern: /\bpg (?<group>\d+\.[\da-f]+) is (?:stuck \w+ (?:for [\w.]+|since forever), current state )?(?<state>(?:\w+\+){0,3}(?:stale|incomplete|down)(?:\+\w+){0,5}), (?:last )?acting|\b\d+ pgs stuck stale|(?<!overall )HEALTH_(?:WARN|ERR)\b.{0,300}\b\d+ pgs (?:incomplete|down)\b/
    hints:
      - ' pgs down'
      - ' pgs incomplete'
      - pgs stuck stale
      - current state stale
      - incomplete, acting
      - incomplete, last acting
      - down, acting
      - down, last acting
      - is down+
      - is stale+
      - state down+
    says: 'placement groups are stale, down or incomplete: {group} {state}'
    symptom: Clients hang on the data in these groups.
    meaning: 'Stale: all OSDs that held it are down, or were removed. Down or incomplete: an OSD that may have the last writes is missing, or an erasure-coded pool has fewer than min_size parts.'
    now:
      - '`ceph pg PG query`: `down_osds_we_would_probe`; start these OSDs, and do not wipe their disks'
      - destructive: <<risk.writes>>
        do: 'Last, and only when its data is given up for good: `ceph osd lost N`, or `ceph osd force-create-pg PG`, which makes the group empty. Each image with a piece in it is damaged'
    prevent: size 3 and min_size 2; `ceph osd safe-to-destroy` before an OSD is removed.
    source: 'Ceph manual: Troubleshooting PGs, Placement Group States; src/mon/PGMap.cc'
    matches:
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN 1 pgs incomplete; 1 pgs down
      - 2026-11-21T12:03:04.123456789Z health HEALTH_WARN 64 pgs stale; 64 pgs stuck stale
      - 2026-11-21T12:03:04.123456789Z     pg 2.1f is incomplete, acting [4,1,7]
      - 2026-11-21T12:03:04.123456789Z     pg 1.0 is stuck stale for 2h, current state stale+active+clean, last acting [3]
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z     pg 2.1f is active+clean+inconsistent, acting [4,1,7]
      - '2026-11-21T12:03:04.123456789Z overall HEALTH_WARN Reduced data availability: 69 pgs inactive, 69 pgs down'

  - id: ceph.group-not-on-osd
    severity: warning
    layer: storage
    title: No running OSD has this placement group
    pattern: /i don't have pgid/
    hints: [i don't have pgid]
    says: no running OSD has this placement group
    symptom: '`ceph pg … query` fails; the group is stale or unknown.'
    meaning: 'All OSDs that had it are down or were removed. In a new cluster the rule of its pool finds no OSD: they have the weight 0, or are under no host or root.'
    now:
      - '`ceph pg map ID`; `ceph osd tree down`; bring the old OSDs back'
      - destructive: <<risk.deletion>>
        do: 'Only if they are gone for good, since its data is then given up: `ceph osd force-create-pg ID`'
    prevent: Wait for active+clean before the next OSD is removed.
    source: 'Ceph 18.2: messages of ceph-osd'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error ENOENT: i don't have pgid 2.1f"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z osdmap e12 pg 2.1f (2.1f) -> up [1,2,0] acting [1,2,0]

  - id: ceph.degraded
    severity: warning
    layer: storage
    title: Ceph has too few copies of some data
    pattern: /PG_DEGRADED|Degraded data redundancy/
    hints: [PG_DEGRADED, Degraded data redundancy]
    says: Ceph has too few copies of some data
    symptom: Slower disks while it copies; a second fault may stop them.
    meaning: 'Mostly an OSD is away and the copies are made anew elsewhere, after 10 minutes when it does not come back. If it never ends in a new cluster: there are fewer hosts with OSDs than the `size` of the pool (3), and each copy wants its own host.'
    now:
      - '`ceph -s`: does "recovery" move? `ceph osd tree down`'
    prevent: '`ceph osd set noout` before planned work, `unset` after it.'
    source: 'Ceph manual: Health checks'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: Degraded data redundancy: 12/99 objects degraded (12.121%), 5 pgs degraded (PG_DEGRADED)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: Reduced data availability: 1 pg inactive (PG_AVAILABILITY)'

  - id: ceph.groups-stay-unclean
    severity: warning
    layer: storage
    title: Placement groups do not find a place for every copy
    pattern: '/is stuck (?:unclean|undersized|degraded) (?:for [\w.]{1,20}|since forever), current state active(?:\+(?:undersized|degraded|remapped|clean)){0,4}, last acting|\b\d+ pgs stuck (?:unclean|undersized)|^\s*(?:pgs: +)?\d+ +active\+(?:clean\+remapped|undersized(?:\+remapped)?)\s*$/'
    hints: [is stuck un, is stuck degraded, pgs stuck un, active+clean+remapped, active+undersized]
    says: placement groups stay unclean
    symptom: HEALTH_WARN does not end; data is served with fewer copies, or from the wrong place.
    meaning: 'There are fewer hosts with OSDs than the `size` of the pool (3): each copy wants a host of its own. Or OSDs are down, have the weight 0 (disks below 10 GB in old releases), or the hosts differ much in weight. Remapped after `ceph osd reweight` or `out` in a small cluster: CRUSH finds no other OSD; set that back to 1 and use `crush reweight`. While groups are backfilling it passes by itself.'
    now:
      - '`ceph osd tree`; `ceph osd pool ls detail`; weight 0: `ceph osd crush reweight osd.N WEIGHT`, its size in TiB'
      - 'Add a host. To try things on one, where all copies go with that host: `ceph osd crush rule create-replicated one default osd`, `ceph osd pool set POOL crush_rule one`'
    prevent: As many hosts as copies, of like size. For one host `osd_crush_chooseleaf_type = 0` before the cluster is made.
    source: https://github.com/ceph/ceph/pull/54052; https://github.com/komljen/ceph-salt/issues/1
    matches:
      - 2026-11-21T12:03:04.123456789Z pg 1.0 is stuck undersized for 10m, current state active+undersized, last acting [1,0]
      - 2026-11-21T12:03:04.123456789Z health HEALTH_WARN 192 pgs degraded; 192 pgs stuck unclean
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pg 1.0 is stuck undersized for 2m, current state active+undersized+remapped+backfilling, last acting [1,0]

  - id: ceph.too-few-hosts
    severity: warning
    layer: storage
    title: Ceph finds fewer OSDs or hosts than copies
    pattern: '/OSD count (?<count>\d+) < osd_pool_default_size (?<size>\d+)|TOO_FEW_OSDS|(?<pgs>\d+) pgs? (?:undersized|inactive; \d+ pgs? undersized)|current state undersized\+(?:degraded\+)?peered|^\s*(?:pgs: +)?\d+ +undersized\+(?:degraded\+)?peered\s*$/'
    hints: [osd_pool_default_size, TOO_FEW_OSDS, undersized]
    says: Ceph finds too few usable OSDs or hosts to place all copies
    symptom: Data has fewer copies than it should; a new cluster serves nothing.
    meaning: Each copy needs a host of its own (failure domain host); there are fewer hosts with OSDs than `size`, or a host is down, or its OSDs have the weight 0.
    now:
      - '`ceph osd tree`: OSDs on as many hosts as copies?'
      - 'To try things on one host: `ceph osd crush rule create-replicated one default osd; ceph osd pool set POOL crush_rule one`'
      - 'On one host all copies go with that host. With two hosts: `ceph osd pool set POOL size 2`, for trying things only'
    prevent: Three hosts with OSDs at least.
    source: 'Ceph manual: Health checks; Placement groups'
    audit: [ST03]
    matches:
      - 2026-11-21T12:03:04.123456789Z              250 undersized+peered
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Health check failed: OSD count 1 < osd_pool_default_size 3 (TOO_FEW_OSDS)'
    nearMisses:
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Cluster is now healthy'

  - id: ceph.balancer-waits
    severity: info
    layer: storage
    title: The balancer waits for the cluster to settle
    pattern: /are misplaced; try again later|are degraded; try again later|are inactive; try again later/
    hints: [are misplaced; try again later, are degraded; try again later, are inactive; try again later]
    says: the balancer waits for the cluster to settle
    symptom: OSDs stay unevenly filled.
    meaning: It moves nothing while data is degraded, or more than `target_max_misplaced_ratio` (5 %) is on its way.
    now:
      - '`ceph -s`; wait for the recovery. If that stands still, mend its cause first'
    prevent: Add disks in small steps.
    source: 'Ceph 18.2: mgr/balancer/module.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z     "optimize_result": "Too many objects (0.081 > 0.050000) are misplaced; try again later",'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     "optimize_result": "Optimization plan created successfully",'

  - id: ceph.damaged
    severity: critical
    layer: storage
    title: Copies in Ceph differ, are damaged or are missing
    pattern: '/PG_DAMAGED|OSD_SCRUB_ERRORS|Possible data damage|\b[1-9]\d* scrub errors|OBJECT_UNFOUND|(?<!\b0\/\d{1,20} )objects unfound|\d\/\d+ unfound \(|candidate had a read error|active\+clean\+(?:scrubbing\+deep\+)?inconsistent|(?:\[ERR\] (?:: )?|^)\d+\.[\da-f]+ (?:(?:deep-)?scrub (?:[1-9]\d* errors|\d+ missing, [1-9]\d* inconsistent objects)|repair [1-9]\d* errors, 0 fixed)|data_digest 0x[\da-f]+ != data_digest/'
    hints:
      - ' errors, 0 fixed'
      - ' != data_digest'
      - 'scrub '
      - ' unfound ('
      - PG_DAMAGED
      - OSD_SCRUB_ERRORS
      - Possible data damage
      - ' scrub errors'
      - OBJECT_UNFOUND
      - objects unfound
      - candidate had a read error
      - +inconsistent
    says: Ceph found damaged or missing copies
    ends: never
    symptom: None while a good copy is left; unfound objects hang whoever reads them.
    meaning: 'Inconsistent: mostly a disk cannot read a sector or returned other data than was written; else a controller, memory or a power cut. Unfound: OSDs were lost while the others had not caught up.'
    now:
      - '`ceph health detail`: which PG; `rados list-inconsistent-obj PG --format=json-pretty`'
      - destructive: <<risk.repair>>
        do: Look at the disk (`smartctl -a`) first, then `ceph pg repair PG`
      - 'Unfound: start the OSDs that are down before anything else'
      - destructive: <<risk.writes>>
        do: 'Last, when those OSDs are gone for good: `ceph pg PG mark_unfound_lost revert` gives up the last writes to these objects, and new ones wholly. An erasure-coded pool takes only `delete`, which gives up the objects'
    prevent: Deep scrubs on; replace disks with read errors.
    source: 'Ceph manual: Health checks'
    matches:
      - '2026-11-21T12:03:04.123456+0000 osd.1 (osd.1) 7 : cluster [ERR] 2.1f deep-scrub 1 errors'
      - 2026-11-21T12:03:04.123456789Z [ERR] 20.376b deep-scrub 0 missing, 1 inconsistent objects
      - '2026-11-21T12:03:04.123456789Z log [ERR] : 9.14 repair 2 errors, 0 fixed'
      - '2026-11-21T12:03:04.123456789Z [ERR] 11.288 shard 207: soid 11:1155c332:::rbd_data.207:head data_digest 0xc8997a5b != data_digest 0x2ca15853'
      - '2026-11-21T12:03:04.123456789Z log_channel(cluster) log [ERR] : 9.14 scrub 1 errors'
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN 1 pgs degraded; 78/3778 unfound (2.065%)
      - 2026-11-21T12:03:04.123456789Z              1 active+clean+inconsistent
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [ERR] Health check failed: Possible data damage: 1 pg inconsistent (PG_DAMAGED)'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [ERR] Health check failed: 2 scrub errors (OSD_SCRUB_ERRORS)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z log [ERR] : 9.14 repair 1 errors, 1 fixed'
      - '2026-11-21T12:03:04.123456789Z Health check cleared: PG_DAMAGED (was: Possible data damage: 1 pg inconsistent)'
      - 2026-11-21T12:03:04.123456789Z 0 scrub errors
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [DBG] 2.1f scrub ok'

  - id: ceph.unfound-not-probed
    severity: warning
    layer: storage
    title: Ceph has not asked all OSDs for the objects that it misses
    pattern: /but we haven't probed all sources/
    hints: [but we haven't probed all sources]
    says: Ceph has not asked all OSDs for the objects that it misses
    symptom: '`mark_unfound_lost` is refused.'
    meaning: An OSD that may have them is down.
    now:
      - '`ceph pg ID query`: `might_have_unfound`; start that OSD'
      - destructive: <<risk.writes>>
        do: 'Only if its disk is dead, since its newer data is given up: `ceph osd lost ID`'
    prevent: '`min_size` 2.'
    source: 'Ceph 18.2: messages of ceph-osd'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: pg has 1 unfound objects but we haven't probed all sources, not marking lost"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pg has no unfound objects

  - id: ceph.scrub-late
    severity: info
    layer: storage
    title: Ceph has not compared its copies for long
    pattern: /pgs not (?<deep>deep-)?scrubbed (?:in time|since)|PG_NOT_(?:DEEP_)?SCRUBBED/
    hints: [scrubbed in time, scrubbed since, PG_NOT_]
    says: scrubs of Ceph are late
    symptom: None.
    meaning: The OSDs find no time for it, scrubs are switched off (noscrub), or a host was away.
    now:
      - '`ceph osd dump | grep flags`; `ceph osd unset noscrub; ceph osd unset nodeep-scrub`'
      - 'Always late: longer `osd_deep_scrub_interval`, `osd_max_scrubs 2`'
    prevent: Room in the load of the disks.
    source: 'Ceph manual: Health checks'
    matches:
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Health check update: 12 pgs not deep-scrubbed in time (PG_NOT_DEEP_SCRUBBED)'
    nearMisses:
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Cluster is now healthy'

  - id: ceph.scrub-result-gone
    severity: info
    layer: storage
    title: The result of the last scrub is no longer there
    pattern: /No scrub information available for pg/
    hints: [No scrub information available for pg]
    says: the result of the last scrub is no longer there
    symptom: '`rados list-inconsistent-obj` shows nothing.'
    meaning: It is dropped when the group peers anew.
    now:
      - '`ceph pg deep-scrub ID`; ask again when it has ended'
    prevent: Look before restarting OSDs.
    source: 'Ceph 18.2: messages of rados'
    matches:
      - 2026-11-21T12:03:04.123456789Z No scrub information available for pg 2.1f
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z instructing pg 2.1f on osd.3 to deep-scrub

  - id: ceph.too-few-groups
    severity: warning
    layer: storage
    title: Ceph has too few placement groups for its OSDs
    pattern: /TOO_FEW_PGS|too few (?:PGs per OSD|pgs per osd)/
    hints: [TOO_FEW_PGS, too few PGs per, too few pgs per]
    says: the pools have too few placement groups for the number of OSDs
    symptom: Ceph warns; data lie unevenly on the disks.
    meaning: The pools were made with a small `pg_num`, or OSDs were added since. In a new cluster that has not all its pools yet it is expected.
    now:
      - Make the remaining pools first
      - 'Then raise the large ones, which moves data: `ceph osd pool set POOL pg_num N`, before Nautilus `pgp_num` too'
    prevent: '`ceph osd pool set POOL pg_autoscale_mode on`.'
    source: 'Ceph: doc/rados/operations/health-checks.rst (TOO_FEW_PGS)'
    matches:
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN too few PGs per OSD (12 < min 30)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN too many PGs per OSD (400 > max 250)
