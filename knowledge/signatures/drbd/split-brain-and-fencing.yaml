# Split brain, quorum and peer fencing in DRBD.

signatures:
  - id: drbd.split-brain
    severity: critical
    layer: storage
    title: DRBD split brain
    pattern: '/Split-Brain detected(?!.*(?:automatically|manually) (?:solved|resolved))|helper command: \S{1,40} split-brain(?: minor-\d+)?$/'
    hints: [Split-Brain detected, drbdadm split-brain]
    programs: /kernel/i
    says: 'DRBD: both sides wrote (split brain)'
    symptom: The mirror is broken; one side's writes since then will be lost.
    meaning: Both hosts were Primary while they could not see each other, at once or one after the other. Likely the link broke while fencing was off or failed, or a host was promoted by hand.
    now:
      - Decide whose data stays, by time and content; copy the other device first
      - destructive: <<risk.local-replica>>
        do: 'On the side that loses its changes: unmount; `drbdadm disconnect RES; drbdadm secondary RES; drbdadm connect --discard-my-data RES`'
      - 'On the other side, only if it is StandAlone: `drbdadm connect RES`'
    prevent: '`fencing resource-and-stonith` with crm-fence-peer handlers, and stonith on.'
    source: 'DRBD: drbd/drbd_receiver.c; measured: recovery 4.3 s'
    audit: [ST04, ST06, ST08]
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: helper command: /sbin/drbdadm split-brain minor-0'
      - 'Nov 21 12:03:04 ctl2 kernel: block drbd0: Split-Brain detected but unresolved, dropping connection!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: block drbd0: Split-Brain detected, manually solved. Sync from peer node'

  - id: drbd.split-brain-solved
    severity: warning
    layer: storage
    title: DRBD solved a split brain by dropping the changes of one side
    pattern: /primaries, automatically solved\. Sync from/
    hints: ['primaries, automatically solved. Sync from']
    says: DRBD solved a split brain by dropping the changes of one side
    symptom: What one host wrote while they were apart is gone.
    meaning: Both hosts were Primary while they could not see each other, and an `after-sb` policy chose the loser.
    now:
      - Check the data of the application for that time
    prevent: Fencing or quorum in place of after-sb policies that discard.
    source: 'DRBD 8.4: drbd_receiver.c'
    instead: [drbd.split-brain]
    matches:
      - '2026-11-21T12:03:04.123456789Z block drbd0: Split-Brain detected, 1 primaries, automatically solved. Sync from peer node'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z block drbd0: Split-Brain detected but unresolved, dropping connection!'

  - id: drbd.victim-is-primary
    severity: warning
    layer: storage
    title: The side that is to lose its data is still Primary
    pattern: '/--discard-my-data not allowed when primary|I shall become SyncTarget(?: during attach)?, but I am primary/'
    hints: [not allowed when primary, ', but I am primary!']
    says: DRBD does not overwrite a Primary
    symptom: The hosts stay disconnected.
    meaning: The data of this host is older or is to be discarded, and something still uses it here.
    now:
      - destructive: <<risk.local-replica>>
        do: 'Is the other copy the right one? Then copy what you need from this one, for its changes are lost. Here: unmount; `drbdadm secondary RES; drbdadm connect --discard-my-data RES`'
    prevent: Fencing, so that only one side is promoted.
    source: 'DRBD: drbd/drbd_receiver.c; drbd-utils: user/v9/drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z data: Failure: (123) --discard-my-data not allowed when primary.'
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: I shall become SyncTarget, but I am primary!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: Began resync as SyncTarget (will sync 4096 KB [1024 bits set]).'

  - id: drbd.unrelated-data
    severity: critical
    layer: storage
    title: DRBD finds no common history of its two copies
    pattern: /Unrelated data, aborting/
    hints: ['Unrelated data, aborting']
    programs: /kernel/i
    says: 'DRBD does not connect: the copies look unrelated'
    symptom: <<drbd.one-copy>>
    meaning: 'Mostly the metadata was created anew on one side, or a disk of another resource was put in. Some releases of DRBD 9 also say so by a bug: then `drbdadm invalidate` on the new copy, and an upgrade.'
    now:
      - 'Be sure which side has the data: mount it read-only or look at its age'
      - destructive: <<risk.local-replica>>
        do: 'On the other one: `drbdadm down RES; drbdadm create-md RES; drbdadm up RES`; all its data are overwritten, so copy them first if in doubt'
      - 'On the side with the data, if it is StandAlone: `drbdadm connect RES`'
    prevent: '`create-md` only on a disk that may be lost.'
    source: 'DRBD: drbd/drbd_receiver.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0/0 drbd1 ctl2: Unrelated data, aborting!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0/0 drbd1 ctl2: uuid_compare()=no-sync by rule=lost-quorum'

  - id: drbd.wrong-generation
    severity: warning
    layer: storage
    title: DRBD refuses a disk or peer with older data than it has served
    pattern: /to data with current UUID=|I shall become SyncSource, but I am inconsistent|can not thaw IO with an only Consistent peer/
    hints:
      - to data with current UUID=
      - I shall become SyncSource, but I am inconsistent
      - can not thaw IO with an only Consistent peer
    says: DRBD refuses a disk or peer with older data than it has served
    symptom: The hosts do not connect, or the disk is not attached.
    meaning: 'This host was Primary without its disk, or a resync was cut: the data on offer is not what its users have seen.'
    now:
      - Bring back the host that was UpToDate last
      - destructive: <<risk.writes>>
        do: 'Only if it is lost for good: copy the backing disk, stop what uses the device, `drbdadm down RES; drbdadm up RES`, and check the file system. The newest writes are lost'
    prevent: Replace a failed disk at once.
    source: 'DRBD 8.4: drbd_nl.c, drbd_receiver.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z block drbd0: Can only connect to data with current UUID=4B2C1D0E9F8A7B6C'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z block drbd0: new current UUID 4B2C1D0E9F8A7B6C'

  - id: drbd.two-primaries
    severity: info
    layer: storage
    title: DRBD is Primary on both hosts
    pattern: /ro:Primary\/Primary| Primary\/Primary /
    hints: [ro:Primary/Primary, ' Primary/Primary ']
    says: DRBD is Primary on both hosts
    symptom: With ext4 or XFS files of one host do not show on the other, and the file system is destroyed.
    meaning: That is right only below GFS2, OCFS2, or the live migration of a guest, and with fencing.
    now:
      - '`findmnt /dev/drbdN` on both. If a plain file system is mounted twice, unmount it on both, copy the device, and check it on one'
    prevent: One Primary, and NFS for the other host.
    source: 'drbd-utils: drbd.conf(5), allow-two-primaries'
    audit: [DR10]
    matches:
      - '2026-11-21T12:03:04.123456789Z  0: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r-----'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z  0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----'

  - id: drbd.forced-primary
    severity: warning
    layer: storage
    title: DRBD was made Primary by force while its peer was away
    pattern: /drbd.{0,100}Forced into split brain situation!/
    hints: [Forced into split brain situation]
    says: DRBD was forced to be Primary without its peer
    symptom: If the other host wrote too, the two do not connect again.
    meaning: '`drbdadm primary --force` overrode the refusal to be Primary while the peer is not known to be outdated.'
    now:
      - Make sure that the other host is off or Secondary
      - 'When it is back: `drbdadm status`; after a split brain choose which side loses its changes'
    prevent: Let fencing or quorum decide.
    source: 'DRBD: drbd/drbd_nl.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd r0: Forced into split brain situation!'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0: Forced to consider local data as UpToDate!'

  - id: drbd.no-quorum
    severity: critical
    layer: storage
    title: DRBD lost its quorum
    pattern: /quorum\( yes -> no \)(?!.{0,200}\[down\])|(?<seen>\d+ of \d+) nodes visible, need (?<need>\d+) for quorum|\bquorum:no\b|\bsuspended:quorum\b/
    hints: [quorum( yes -> no ), ' for quorum', quorum:no, suspended:quorum]
    programs: /kernel/i
    says: DRBD lost its quorum ({seen})
    ends:
      pattern: /quorum\( no -> yes \)/
      hints: [quorum( no -> yes]
    after:
      hints: [conn( Connected -> Disconnecting]
      seconds: 5
    symptom: I/O hangs or fails, as `on-no-quorum` says.
    meaning: This host does not see a majority of the hosts of the resource. With only two hosts, the loss of one is enough.
    now:
      - '`drbdadm status RES`; bring a host or the link back'
      - I/O goes on by itself with `on-no-quorum suspend-io`
    prevent: A third host as tie-breaker, without a disk if need be.
    source: 'DRBD: drbd/drbd_state.c'
    audit: [ST08]
    matches:
      - 2026-11-21T12:03:04.123456789Z   disk:UpToDate quorum:no blocked:upper
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0/0 drbd1: quorum( yes -> no )'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0/0 drbd0: quorum( yes -> no ) [down]'
      - |-
        Mar  4 09:12:44 ctl2 kernel: drbd data: conn( Connected -> Disconnecting )
        Mar  4 09:12:44 ctl2 kernel: drbd data/0 drbd0: quorum( yes -> no )
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0/0 drbd1: quorum( no -> yes )'

  - id: drbd.io-suspended
    severity: critical
    layer: storage
    title: DRBD has frozen all reads and writes
    pattern: /\brole:\w+ suspended:(?:user,)?(?<why>fencing|no-data)/
    hints: [suspended:fencing, suspended:no-data]
    says: 'I/O is suspended: {why}'
    symptom: All that uses the device hangs.
    meaning: 'Fencing: the peer is lost, and the fence-peer handler has not confirmed that it is off or outdated. No-data: no current copy can be reached.'
    now:
      - Bring the peer back, or mend fencing; `drbdadm status`
      - 'Only when the peer is surely off: `drbdadm resume-io RESOURCE`'
    prevent: '`resource-and-stonith` needs a handler and working fence devices.'
    source: 'drbd-utils: user/v9/drbdsetup.c, susp_str; drbd.conf(5): fencing'
    ends: silence
    matches:
      - 2026-11-21T12:03:04.123456789Z data role:Primary suspended:fencing
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z data role:Primary suspended:no

  - id: drbd.fence-peer
    severity: critical
    layer: storage
    title: DRBD could not fence its peer
    pattern: /fence-peer helper broken, returned (?<code>\d+)|\bfence-peer .*exit code (?!3 |4 |5 |6 |7 )(?<exit>\d+) \(/
    hints: [fence-peer]
    programs: /kernel/i
    says: DRBD fence-peer handler failed ({code}{exit})
    symptom: 'I/O of the mirror is frozen or promotion is refused: services do not start on the survivor.'
    meaning: 'The handler did not get an answer from Pacemaker in time, or Pacemaker does not run or manage this resource. Exit code 126 or 127: the script in `fence-peer` is missing or not executable. DRBD 9 needs crm-fence-peer.9.sh.'
    now:
      - '`crm_mon -1rf`: is the peer fenced? `pcs constraint` shows drbd-fence-by-handler'
      - 'Peer certainly off: `drbdadm resume-io RES`'
    prevent: '`crm-fence-peer.sh --timeout 5 --dc-timeout 20`: with its default of 90 s it is slower than the promote timeout on Pacemaker 3.'
    source: 'DRBD: drbd/drbd_nl.c; measured: 91 s by default, 7 s with --timeout 5'
    audit: [ST06]
    matches:
      - 'Nov 21 12:03:04 ctl2 kernel: drbd r0: fence-peer helper broken, returned 20'
      - 'Nov 21 12:03:04 ctl2 kernel: drbd r0: helper command: /sbin/drbdadm fence-peer r0 exit code 1 (0x100)'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 kernel: drbd data ctl3: helper command: /sbin/drbdadm unfence-peer exit code 0 (0x0)'
      - 'Nov 21 12:03:04 ctl2 kernel: drbd r0: helper command: /sbin/drbdadm fence-peer r0 exit code 4 (0x400)'

  - id: drbd.ban-not-placed
    severity: warning
    layer: storage
    title: The fence-peer handler of DRBD could not ban the peer
    pattern: /did not place the constraint!/
    hints: [did not place the constraint!]
    says: the fence-peer handler of DRBD could not ban the peer
    symptom: This host is not promoted, or its I/O stays frozen.
    meaning: 'The own disk is only Consistent, as after a boot while the peer is away: the peer may have newer data. Or Pacemaker has not fenced the peer, or does not manage this resource.'
    now:
      - Bring the peer back; `drbdadm status RES; pcs stonith history show`
    prevent: Fencing in Pacemaker beside that of DRBD.
    source: 'drbd-utils: scripts/crm-fence-peer.sh'
    matches:
      - '2026-11-21T12:03:04.123456789Z crm-fence-peer.sh[77]: WARNING peer is unreachable, my disk is Consistent: did not place the constraint!'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z crm-unfence-peer.sh[77]: INFO Removed constraint'

  - id: drbd.promotion-banned
    severity: warning
    layer: storage
    title: DRBD has forbidden the promotion of its peer
    pattern: '/placed constraint ''(?<id>drbd-fence-by-handler-[^'']{1,120})''|(?:\(id: ?|^\s{0,20}location |<rsc_location [^>]{0,200}id=")(?<listed>drbd-fence-by-handler-[\w.-]{1,120})/'
    hints: [drbd-fence-by-handler-]
    says: the handler placed {id}{listed}
    symptom: No other host is promoted, also when this one fails.
    meaning: The replication broke, and the handler keeps the old copy from being used. The constraint goes after the resync, if the handler for that is set.
    now:
      - '`drbdadm status`: connect the hosts and wait for UpToDate on both'
      - 'Only then, if it is still there: `pcs constraint remove ID`. Earlier, an old copy could be promoted'
    prevent: '`unfence-peer` (DRBD 8.4: `after-resync-target`) with the script crm-unfence-peer.'
    source: 'drbd-utils: scripts/crm-fence-peer.sh'
    matches:
      - '2026-11-21T12:03:04.123456789Z     Constraint: x (id:drbd-fence-by-handler-r0-ms_drbd)'
      - "Nov 21 12:03:04 ctl1 crm-fence-peer.sh[812]: INFO peer is reachable, my disk is UpToDate: placed constraint 'drbd-fence-by-handler-data-disk-clone'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 crm-unfence-peer.sh[812]: INFO Removed constraint 'drbd-fence-by-handler-data-disk-clone'"
