# Resynchronisation and online verify of DRBD.

signatures:
  - id: drbd.resync-crawls
    severity: warning
    layer: storage
    title: The synchronisation of DRBD stands still or crawls
    pattern: '/K\/sec \(stalled\)|speed: [\d,]{1,9} \([\d,]{1,9}\) want: 2[45]\d K\/sec/'
    hints: [K/sec (stalled), ') want: 2']
    says: the resync hardly moves
    symptom: There is no second good copy for a long time.
    meaning: '250 K/sec is the default rate. Stalled: large packets are lost, mostly for an MTU that differs on the way, or the peer’s disk hangs.'
    now:
      - '`ping -M do -s 8972 PEER` for MTU 9000'
      - In disk set `resync-rate`, `c-min-rate` and `c-max-rate`, in net `max-buffers 8000`; `drbdadm adjust RESOURCE` on both
    prevent: One MTU on the whole replication link.
    source: 'DRBD: drbd/drbd_debugfs.c; drbd.conf(5): resync-rate'
    matches:
      - '2026-11-21T12:03:04.123456789Z 	finish: 9:59:00 speed: 0 (0) K/sec (stalled)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 	finish: 0:02:10 speed: 41,200 (40,100) want: 41,040 K/sec'

  - id: drbd.resync-not-moving
    severity: warning
    layer: storage
    title: A resync of DRBD is paused or does not begin
    pattern: /cs:PausedSync|cs:WFBitMap|replication:PausedSync|replication:WFBitMap|cs:Ahead|cs:Behind|replication:Ahead|replication:Behind/
    hints:
      - cs:PausedSync
      - cs:WFBitMap
      - replication:PausedSync
      - replication:WFBitMap
      - cs:Ahead
      - cs:Behind
      - replication:Ahead
      - replication:Behind
    says: a resync of DRBD is paused or does not begin
    symptom: There is one good copy.
    meaning: 'Paused: it waits for the resource in `resync-after`, or somebody ran pause-sync. WFBitMap that stays: large packets are lost, mostly for an MTU that differs. Ahead or Behind: the link is too slow, and `on-congestion pull-ahead` has stopped the replication.'
    now:
      - '`drbdadm status`; `drbdadm resume-sync RES` on both hosts; `ping -M do -s 8972 PEER` for MTU 9000'
    prevent: One MTU on the whole way.
    source: 'drbd-utils: user/v9/drbd_strings.c, drbd.conf(5)'
    matches:
      - '2026-11-21T12:03:04.123456789Z  0: cs:WFBitMapS ro:Primary/Secondary ds:UpToDate/Consistent C r-----'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z block drbd0: conn( WFReportParams -> WFBitMapS )'

  - id: drbd.handler-refuses
    severity: warning
    layer: storage
    title: A handler of DRBD forbids the resynchronisation
    pattern: /(?<handler>before-resync-(?:target|source)) handler returned (?<status>\d+), dropping connection/
    hints: [' handler returned ']
    says: '{handler} ended with {status}, and DRBD dropped the connection'
    symptom: 'The resource goes to StandAlone whenever it connects: there is one good copy.'
    meaning: 'The script under `handlers` failed, mostly snapshot-resync-target-lvm.sh for want of room. Or the kernel cannot run drbdadm, or that does not find the resource: so it is when the tools live in a container.'
    now:
      - '`drbdadm dump RES | grep -A8 handlers`; `vgs`; the script writes to the journal'
      - 'Tools in a container: load the module with `usermode_helper=disabled`'
      - 'Mended: `drbdadm connect RES`'
    prevent: Try each handler once.
    source: 'DRBD: drbd/drbd_sender.c; https://github.com/LINBIT/linstor-server/issues/121'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd data/0 drbd0: before-resync-target handler returned 1, dropping connection.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd data/0 drbd0: before-resync-source handler returned 3, ignoring. Old userland tools?'

  - id: drbd.verify-not-possible
    severity: warning
    layer: storage
    title: DRBD cannot verify or resynchronise now
    pattern: /Need a verify algorithm to start online verify|Need a connection to start verify or resync|Can not start OV\/resync since it is already active|Can not resync without /
    hints:
      - Need a verify algorithm to start online verify
      - Need a connection to start verify or resync
      - Can not start OV/resync since it is already active
      - 'Can not resync without '
    says: DRBD cannot verify or resynchronise now
    symptom: The command fails, and the resource stays as it is.
    meaning: A verify needs `verify-alg` in net on both hosts, a connection, and no resync under way.
    now:
      - Write `verify-alg sha256;` into net, and run `drbdadm adjust RES` on both hosts; `drbdadm status RES`
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbd_strings.c'
    instead: [drbd.refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z 0: State change failed: (-14) Need a verify algorithm to start online verify'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0: Starting Online Verify from sector 0'

  - id: drbd.verify-found-differences
    severity: warning
    layer: storage
    title: A verify of DRBD found blocks that differ
    pattern: /Online verify found [1-9]\d{0,15} \d{1,4}k blocks? out of sync/
    hints: ['Online verify found ']
    says: a verify of DRBD found blocks that differ
    symptom: After a failover the data may be another.
    meaning: A disk, a controller or the network changed data, or the backing disk was written directly. Swap and guests without a cache cause it too, and do no harm by it. The verify mends nothing.
    now:
      - destructive: <<risk.peer-replica>>
        do: Decide first which copy is right. With DRBD 8.4 `drbdadm disconnect RES; drbdadm connect RES` overwrites these blocks with those of the Primary
      - destructive: <<risk.local-replica>>
        do: 'Since 9.0.29, on the Secondary whose blocks are given up: `drbdadm invalidate RES --reset-bitmap=no`'
    prevent: Verify every month; never mount the backing disk.
    source: 'DRBD 8.4: drbd_worker.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z block drbd0: Online verify found 12 4k block out of sync!'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z block drbd0: Online verify  done (total 60 sec; paused 0 sec; 17476 K/sec)'

  - id: drbd.data-differs
    severity: critical
    layer: storage
    title: Data of DRBD differs between the copies, or changed on its way
    pattern: '/Out of sync: start=|Digest integrity check FAILED/'
    hints: ['Out of sync: start=', Digest integrity check FAILED]
    programs: /kernel/i
    says: data of DRBD differs between the copies, or changed on its way
    ends: never
    symptom: None until the other copy is used.
    meaning: 'A verify run found blocks that differ, or data changed on its way: network card, memory, or a guest that writes into a buffer under way.'
    now:
      - destructive: <<risk.local-replica>>
        do: 'After a verify decide which copy is right. On the other host, as Secondary: `drbdadm invalidate RES --reset-bitmap=no` overwrites the blocks that differ (since DRBD 9.0.29)'
      - destructive: <<risk.peer-replica>>
        do: 'DRBD 8.4: `drbdadm disconnect RES; drbdadm connect RES` overwrites them with those of the Primary'
      - 'Again and again: `ethtool -K NIC tx off gso off` as a test; memory test'
    prevent: A verify run each month; data-integrity-alg only for tests.
    source: "DRBD: drbd/drbd_receiver.c; DRBD User's Guide: On-line device verification"
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: Out of sync: start=2048, size=8 (sectors)'
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0/0 drbd1 ctl2: Digest integrity check FAILED. Broken NICs?'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: Online verify done (total 12 sec; paused 0 sec; 1024 K/sec)'

  - id: drbd.buffer-changed
    severity: warning
    layer: storage
    title: Data change while DRBD sends them
    pattern: /Digest mismatch, buffer modified by upper layers during write/
    hints: [buffer modified by upper layers]
    says: a buffer changed while DRBD sent it
    symptom: The peer drops the connection and synchronises again.
    meaning: With `data-integrity-alg` DRBD sums each block. Swap, some file systems and guests with cache=none change a block that is still under way. The network is not at fault.
    now:
      - Remove `data-integrity-alg` from net on all hosts; `drbdadm adjust all`
    prevent: Use data-integrity-alg for tests only, and `drbdadm verify` in production.
    source: 'DRBD: drbd/drbd_main.c; drbd.conf(5): data-integrity-alg'
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0: Digest mismatch, buffer modified by upper layers during write: 81920s +4096'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0: Digest integrity check FAILED: 81920s +4096'
