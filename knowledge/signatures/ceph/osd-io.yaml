# Slow requests, stalling disks and bad reads in the OSDs of Ceph.

signatures:
  - id: ceph.slow-ops
    severity: warning
    layer: storage
    title: Ceph requests hang
    pattern: /SLOW_OPS|(?<count>\d+) slow (?:ops|requests)|slow request \d+|\d+ (?:ops|requests) are blocked > \d/
    hints: [SLOW_OPS, slow ops, slow request, ' are blocked > ']
    says: Ceph requests hang
    symptom: Instances freeze on their disks.
    meaning: 'A slow or dying disk, an overloaded OSD, packet loss on the storage network. At a monitor, or in a new cluster: OSDs that do not reach each other or the monitors (firewall, MTU), or clocks that differ. Requests also wait for placement groups that are not active.'
    now:
      - '`ceph health detail`: which OSD'
      - '`ceph daemon osd.N dump_ops_in_flight`; `smartctl -a` of its disk; `ip -s link`'
      - 'One monitor keeps an old request and all else is well: restart it, while the others have a quorum'
    prevent: Replace slow disks early.
    source: 'Ceph manual: Health checks'
    atLeast: 2
    matches:
      - 2026-11-21T12:03:04.123456789Z 100 requests are blocked > 32 sec
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] Health check failed: 12 slow ops, oldest one blocked for 33 sec, osd.3 has slow ops (SLOW_OPS)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] ops ok'

  - id: ceph.thread-stuck
    severity: warning
    layer: storage
    title: A thread of a Ceph daemon does not get its work done
    pattern: /heartbeat_map \w+ '(?<thread>[^' ]{1,60})[^']{0,40}' had (?:suicide )?timed out after/
    hints: [had timed out after, had suicide timed out after]
    says: thread {thread} of Ceph is stuck
    symptom: Disks of instances stall; OSDs go down and come back. At the "suicide" limit the daemon ends itself.
    meaning: The disk is failing or overloaded; or RocksDB has become slow after many deletions (snapshots, moved placement groups); or the host swaps.
    now:
      - '`iostat -x 2`, `dmesg -T`, `smartctl -a /dev/DISK`, `free -m`'
      - 'The disk is sound: `ceph tell osd.N compact`, one OSD at a time'
      - 'A bad disk: `ceph osd out N`'
    prevent: RocksDB of spinning disks on an SSD; memory for `osd_memory_target` of every OSD.
    source: 'Ceph: src/common/HeartbeatMap.cc'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  1 heartbeat_map is_healthy 'OSD::osd_op_tp thread 0x7f3c1a7fc700' had timed out after 15.000000954s
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  1 heartbeat_map is_healthy 'FileStore::op_tp thread 0x7f3c1a7fc700' had suicide timed out after 180
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 20 heartbeat_map reset_timeout 'OSD::osd_op_tp thread 0x7f3c1a7fc700' grace 15 suicide 150

  - id: ceph.disk-stalls
    severity: warning
    layer: storage
    title: BlueStore waits for a disk
    pattern: /experiencing (?:slow operations in BlueStore|stalled read in \w+ device)|osd\.(?<osd>\d+) observed slow operation indications|slow operation observed for \w+, latency = \d{2}/
    hints:
      - slow operations in BlueStore
      - experiencing stalled read in
      - observed slow operation indications
      - slow operation observed for
    says: the disk of OSD {osd} stalls
    symptom: HEALTH_WARN, often first seen after an upgrade; short stalls in instances.
    meaning: 'One slow operation raises this for a day. Usual causes: spinning disks or SSDs without power-loss protection under load, a disk that begins to fail, a RocksDB that needs compaction.'
    now:
      - '`ceph health detail`; `ceph osd perf`; always the same OSD: `smartctl -a /dev/DISK`, `dmesg -T`'
      - '`ceph tell osd.N compact`'
      - 'Sound disks that are just slow: `ceph config set osd bluestore_slow_ops_warn_threshold 10`'
    prevent: SSDs with power-loss protection, at least for RocksDB.
    source: Output of `ceph health detail` in public reports
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bluestore(/var/lib/ceph/osd/ceph-4) log_latency_fn slow operation observed for _txc_committed_kv, latency = 16.1s
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 3 OSD(s) experiencing slow operations in BlueStore (BLUESTORE_SLOW_OP_ALERT)'
      - 2026-11-21T12:03:04.123456789Z 2 OSD(s) experiencing stalled read in db device of BlueFS
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z bluestore_slow_ops_warn_threshold = 1

  - id: ceph.large-omap
    severity: warning
    layer: storage
    title: An object has too many keys
    pattern: /\b\d+ large omap objects|Large omap object found\. Object/
    hints: [large omap objects, Large omap object found. Object]
    says: Ceph has objects with too many keys
    symptom: HEALTH_WARN; requests stall while such an object is recovered.
    meaning: 'A deep scrub found more than 200,000 keys in one object: the index of a bucket with too few shards, the usage log of the gateway, or a huge directory in CephFS.'
    now:
      - '`ceph health detail` names the pool; `grep "Large omap object found" /var/log/ceph/ceph.log` the object'
      - 'An index: `radosgw-admin bucket limit check`, `radosgw-admin bucket reshard --bucket NAME --num-shards N`'
      - destructive: <<risk.deletion>>
        do: 'The usage log: `radosgw-admin usage trim --end-date DATE` (deletes those records)'
      - '`ceph pg deep-scrub PG` clears the warning'
    prevent: Leave `rgw_dynamic_resharding` on; trim the usage log.
    source: 'Ceph 16.2.15: messages in ceph-osd'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 2 large omap objects (LARGE_OMAP_OBJECTS)'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Large omap object found. Object: 7:1a2b3c4d:::.dir.1234.1:head PG: 7.b2c3d458 (7.0) Key count: 312044'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z osd_deep_scrub_large_omap_object_key_threshold = 200000

  - id: ceph.checksum
    severity: critical
    layer: storage
    title: An OSD reads wrong data, or its disk gives I/O errors
    pattern: /_verify_csum bad crc32c\/\S+ checksum|bdev\(\S+ (?<disk>\S+)\) .*(?:aio|read|write).*\(5\) Input\/output error/
    hints: [_verify_csum bad, Input/output error]
    programs: /ceph|rados|rbd/i
    says: an OSD gets wrong data or I/O errors from its disk {disk}
    ends: never
    symptom: None while other copies are good; the OSD may crash.
    meaning: 'The checksum of a block does not fit: the disk, its controller, or memory that was swapped. Input/output error: the disk, or the way to it, did not read or write the block.'
    now:
      - '`smartctl -a DISK`; `dmesg -T | grep -i error`'
      - 'Take it out: `ceph osd out N`, wait for recovery, replace the disk'
    prevent: Watch SMART; no swap on OSD hosts.
    source: 'Ceph: src/os/bluestore/BlueStore.cc'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 bluestore(/var/lib/ceph/osd/ceph-3) _verify_csum bad crc32c/0x1000 checksum at blob offset 0x0, got 0x6706be76, expected 0x1f2e3d4c
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  1 bluestore(/var/lib/ceph/osd/ceph-3) _open_alloc loaded

  - id: ceph.reads-repaired
    severity: warning
    layer: storage
    title: An OSD often reads bad data
    pattern: /Too many repaired reads on (?<count>\d+) OSDs|have spurious read errors/
    hints: [Too many repaired reads, have spurious read errors]
    says: reads of OSDs fail and are repaired
    symptom: 'None yet: Ceph reads another copy, or reads again.'
    meaning: 'Repaired reads: the disk has bad sectors, or its cable or controller is faulty. Spurious errors, gone at the second read: mostly a host that is short of memory.'
    now:
      - '`ceph health detail`; `ceph device ls-by-daemon osd.N`; `smartctl -a /dev/DISK`; `dmesg -T`'
      - 'A bad disk: `ceph osd out N`, and replace it when the data has moved'
    prevent: Watch SMART; no swapping on OSD hosts.
    source: 'Ceph 16.2.15: messages in ceph-osd'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: Too many repaired reads on 1 OSDs (OSD_TOO_MANY_REPAIRS)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [DBG] 2.1f repair ok, 0 fixed'

  - id: ceph.disk-will-fail
    severity: warning
    layer: storage
    title: Ceph expects a disk to fail
    pattern: /(?<count>\d+) device\(s\) expected to fail soon/
    hints: [expected to fail soon]
    says: '{count} disks are expected to fail'
    symptom: None yet.
    meaning: The SMART values of the disk predict its failure.
    now:
      - '`ceph health detail`; `ceph device info DEVICE`; `ceph osd out N`, and replace the disk when its data has moved'
    prevent: Keep room for the data of one host.
    source: 'Ceph manual: Health checks'
    matches:
      - 2026-11-21T12:03:04.123456789Z             1 device(s) expected to fail soon
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z             3 devices are monitored
