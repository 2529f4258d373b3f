# Snapshots, clones, trash, diffs and mirroring of RBD images in Ceph.

signatures:
  - id: ceph.snapshot-has-clones
    severity: warning
    layer: storage
    title: Snapshots or clones keep an image from being deleted
    pattern: '/cannot unprotect: at least \d+ child\(ren\)|image has snapshots(?: - (?:not removing|these must)| with linked clones)|rbd: snapshot \S+ is protected from removal|protected - these must be unprotected/'
    hints:
      - these must be unprotected
      - 'cannot unprotect: at least'
      - image has snapshots
      - is protected from removal
    says: an image in Ceph still has snapshots or clones
    symptom: An image, volume or snapshot cannot be deleted.
    meaning: Volumes or disks of instances are clones of its snapshot, perhaps in another pool or in the trash; or a backup or a person made snapshots that OpenStack does not know.
    now:
      - '`rbd snap ls --all POOL/IMAGE`; `rbd children --all POOL/IMAGE@SNAP`'
      - '`rbd flatten POOL/CHILD` frees a clone and takes its full size'
      - destructive: <<risk.deletion>>
        do: '`rbd snap unprotect POOL/IMAGE@SNAP`, then `rbd snap purge POOL/IMAGE`: that destroys all its snapshots'
    prevent: Make and delete snapshots through OpenStack only.
    source: 'Ceph 16.2.15: messages in librbd and rbd'
    matches:
      - "2026-11-21T12:03:04.123456789Z rbd: error removing snapshot(s) 's', which is protected - these must be unprotected with `rbd snap unprotect`."
      - "2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 librbd::SnapshotUnprotectRequest: cannot unprotect: at least 1 child(ren) [aca63043ec89] in pool 'vms'"
      - "2026-11-21T12:03:04.123456789Z rbd: image has snapshots - these must be deleted with 'rbd snap purge' before the image can be removed."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rbd: snap is already unprotected'

  - id: ceph.snapshot-unprotected
    severity: warning
    layer: storage
    title: A snapshot must be protected before it is cloned
    pattern: /parent snapshot must be protected/
    hints: [parent snapshot must be protected]
    says: a clone is refused
    symptom: Volumes and disks are not made from the image.
    meaning: Likely the snapshot was made by hand, as when an image is imported into the pool of Glance directly. Clones of the old format need it protected.
    now:
      - '`rbd snap protect POOL/IMAGE@snap`'
    prevent: Upload images through Glance.
    source: 'Ceph 18.2: the messages in its programs'
    matches:
      - '2026-11-21T12:03:04.123456789Z librbd: parent snapshot must be protected'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Protecting snapshot: 100% complete'

  - id: ceph.snapshot-limit
    severity: warning
    layer: storage
    title: An image may have no more snapshots
    pattern: '/rbd: failed to create snapshot: \(122\)/'
    hints: ['failed to create snapshot: (122)']
    says: a snapshot is refused by a limit
    symptom: The command is refused; nothing has changed.
    meaning: The image has reached the limit set with `rbd snap limit set`.
    now:
      - '`rbd info POOL/IMAGE` shows snapshot_limit; remove snapshots, or `rbd snap limit clear POOL/IMAGE`'
    prevent: Let backups remove their old snapshots.
    source: 'Ceph: src/cls/rbd/cls_rbd.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: failed to create snapshot: (122) Disk quota exceeded'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rbd: failed to create snapshot: (17) File exists'

  - id: ceph.trash-deferred
    severity: warning
    layer: storage
    title: An image in the trash may not be removed yet
    pattern: /[Dd]eferment time has not expired/
    hints: [eferment time has not expired]
    says: the image is kept in the trash until its time is over
    symptom: '`rbd trash rm` is refused.'
    meaning: It was moved there with a delay.
    now:
      - destructive: <<risk.deletion>>
        do: '`rbd trash ls --long POOL` shows until when; `rbd trash rm --force POOL/ID` removes it for good'
    prevent: Nothing.
    source: 'zphj1987/zphj1987.github.io: docs/2020/09/09'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 librbd: error: deferment time has not expired.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Removing image: 100% complete...done.'

  - id: ceph.not-a-diff
    severity: warning
    layer: storage
    title: rbd is given a file of another format
    pattern: '/rbd: invalid or unexpected (?:diff|image)[\w ]{0,10} banner/'
    hints: ['invalid or unexpected ']
    says: the input of rbd is not of the expected format
    symptom: The command is refused; nothing has changed.
    meaning: '`import-diff` takes only what `export-diff` wrote. A plain export goes to `rbd import`; a compressed file must be unpacked first.'
    now:
      - '`head -c 12 FILE` shows "rbd diff v1" for a diff'
    prevent: Name the files for their kind.
    source: 'Ceph: src/tools/rbd/action/Import.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: invalid or unexpected diff banner'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z SyntaxError: invalid or unexpected token'

  - id: ceph.diff-without-base
    severity: warning
    layer: storage
    title: The snapshot that a difference starts from is missing in the target
    pattern: /start snapshot '\S{1,200}' does not exist in the image|end snapshot '\S{1,200}' already exists/
    hints: ["' does not exist in the image", end snapshot ']
    says: the snapshot that a difference starts from is missing in the target
    symptom: '`rbd import-diff` stops.'
    meaning: 'Differences apply one after another: the target needs the snapshot of `--from-snap`, and must not have the last one yet.'
    now:
      - '`rbd snap ls` on both; export from the newest snapshot that both have. With none in common, start with a full copy into a new image'
    prevent: Keep the last snapshot on both sides.
    source: 'Ceph 18.2: messages of rbd'
    matches:
      - 2026-11-21T12:03:04.123456789Z start snapshot 'mon' does not exist in the image, aborting
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Importing image diff: 100% complete...done.'

  - id: ceph.mirroring-off
    severity: warning
    layer: storage
    title: Mirroring is not switched on for this pool or image
    pattern: /mirroring not enabled on the (?:pool|image)|mirroring is not enabled on (?:remote peer|a pool)/
    hints:
      - mirroring is not enabled on a pool
      - 'mirroring not enabled on the '
      - mirroring is not enabled on remote peer
    says: mirroring is not switched on for this pool or image
    symptom: The image is not copied to the other cluster.
    meaning: The pool needs it on both clusters, under one name. Single images, and mirroring by snapshots, need the pool in mode `image`.
    now:
      - '`rbd mirror pool info POOL` on both; `rbd mirror pool enable POOL image`; `rbd mirror image enable POOL/NAME snapshot`'
    prevent: Set up both pools before the peers.
    source: 'Ceph 18.2: messages of rbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 librbd::api::Mirror: image_enable: cannot enable mirroring: mirroring is not enabled on a pool'
      - '2026-11-21T12:03:04.123456789Z rbd: mirroring not enabled on the pool'
      - '2026-11-21T12:03:04.123456789Z rbd: snapshot based mirroring not enabled on the image'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Mirroring enabled

  - id: ceph.mirror-peer-refused
    severity: warning
    layer: storage
    title: The peer for mirroring cannot be added
    pattern: /failed to import peer bootstrap token|mismatch with pre-existing RBD mirroring peer user caps|multiple RX peers are not currently supported/
    hints:
      - failed to import peer bootstrap token
      - mismatch with pre-existing RBD mirroring peer user caps
      - multiple RX peers are not currently supported
    says: the peer for mirroring cannot be added
    symptom: Nothing is mirrored.
    meaning: This host does not reach the monitors in the token, the pool there has another name, or an earlier peer is still entered.
    now:
      - '`rbd mirror pool info POOL` on both; `nc -vz REMOTE_MONITOR 3300`'
      - The two clusters need different site names, and rbd-mirror must reach all monitors and OSDs of both
    prevent: Route the public networks to each other.
    source: 'Ceph 18.2: messages of rbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: failed to import peer bootstrap token'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Peer Sites: none'

  - id: ceph.mirror-promotion
    severity: warning
    layer: storage
    title: The mirrored image is still primary on the other cluster
    pattern: /image is (?:still )?primary within a remote cluster/
    hints: [primary within a remote cluster]
    says: the mirrored image is still primary on the other cluster
    symptom: The image is not promoted.
    meaning: The other side was not demoted, or its demotion has not arrived yet.
    now:
      - 'There: `rbd mirror image demote POOL/NAME`; wait, and promote here'
      - destructive: <<risk.writes>>
        do: 'Only if the other site is lost: `--force`. Writes that had not arrived are lost, and that side needs a resync later'
    prevent: Demote first, then promote.
    source: 'Ceph 18.2: messages of librbd.so.1'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a -1 librbd::mirror::PromoteRequest: 0x55 handle_get_info: image is still primary within a remote cluster'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image promoted to primary

  - id: ceph.mirror-split-brain
    severity: warning
    layer: storage
    title: Both copies of a mirrored image were written to
    pattern: '/description: +split-brain/'
    hints: ['description: split-brain']
    says: both copies of a mirrored image were written to
    symptom: The image is no longer mirrored.
    meaning: Likely one side was promoted by force while the other was primary.
    now:
      - Choose the copy that counts, and `rbd export` the other if its changes matter
      - 'On the other: `rbd mirror image demote POOL/NAME`, then `rbd mirror image resync POOL/NAME`, which throws that copy away'
    prevent: Force only when a site is lost.
    source: 'Ceph 18.2: messages of rbd (mirror image status, resync)'
    matches:
      - '2026-11-21T12:03:04.123456789Z   description: split-brain'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   description: replaying'
