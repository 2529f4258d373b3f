# Snapshots and block jobs of libvirt.

signatures:
  - id: libvirt.snapshot-unknown
    severity: warning
    layer: service
    title: libvirt does not know this snapshot
    pattern: /no domain snapshot with matching name '(?<name>[^']{1,200})'/
    hints: [no domain snapshot with matching name ']
    says: there is no snapshot {name}
    symptom: Revert or delete is refused.
    meaning: libvirt keeps its list of snapshots on the host, not in the disk. It is lost when the guest is moved or defined anew, and lacks those made with qemu-img.
    now:
      - '`virsh snapshot-list NAME` against `qemu-img snapshot -l -U FILE`'
      - 'From the old host: `virsh snapshot-dumpxml`, then here `virsh snapshot-create NAME FILE --redefine`'
    prevent: Move that XML with the guest.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Domain snapshot not found: no domain snapshot with matching name 's1'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain snapshot s1 created

  - id: libvirt.image-snapshot
    severity: warning
    layer: service
    title: The image has no such snapshot, or cannot hold one
    pattern: "/Could not (?:apply|delete) snapshot '[^']{1,200}': (?:Failed to load snapshot: No such|snapshot not found)|Could not create snapshot '[^']{1,200}': (?:-95|Operation not supp)|Snapshot '[^']{1,200}' does not exist in one or more devices|does not have the requested snapshot|Could not apply snapshot '[^']{1,200}': -2 /"
    hints:
      - does not have the requested snapshot
      - Could not apply snapshot '
      - Could not delete snapshot '
      - Could not create snapshot '
      - does not exist in one or more devices
    says: the image has no such snapshot, or cannot hold one
    symptom: The command is refused.
    meaning: Internal snapshots are only in qcow2, and `qemu-img convert` does not copy them. An external snapshot is a file of its own. To resume, every writable disk must have the snapshot.
    now:
      - destructive: <<risk.records>>
        do: '`qemu-img snapshot -l FILE`; `qemu-img info FILE`. If only libvirt still lists it: `virsh snapshot-delete NAME SNAPSHOT --metadata`'
    prevent: Make and remove snapshots with one tool.
    source: 'qemu: qemu-img.c, migration/savevm.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Device 'drive0' does not have the requested snapshot 's1'"
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not apply snapshot 's1': -2 (No such file or directory)"
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not apply snapshot 'nope': Failed to load snapshot: No such file or directory"
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not delete snapshot 'nope': snapshot not found"
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not create snapshot 's': Operation not supported"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Could not create snapshot 's': No space left on device"

  - id: libvirt.snapshot-of-other-file
    severity: warning
    layer: service
    title: An internal snapshot is in another file than the guest uses now
    pattern: /for internal snapshot '[^']{1,200}' is not the same as disk image currently used/
    hints: [is not the same as disk image currently]
    says: an internal snapshot is in another file than the guest uses now
    symptom: The snapshot is not deleted.
    meaning: After it an external snapshot was made, or the disk was moved or renamed.
    now:
      - '`virsh snapshot-dumpxml NAME SNAPSHOT` against `virsh domblklist NAME`; merge the overlay first with `virsh blockcommit NAME DISK --active --shallow --pivot`. It writes into the file below, which no other guest may use'
      - destructive: <<risk.deletion>>
        do: 'Moved: `virsh snapshot-delete NAME SNAPSHOT --metadata`, and with the guest off `qemu-img snapshot -d SNAPSHOT FILE`'
    prevent: Do not mix internal and external snapshots.
    source: 'libvirt: qemu/qemu_snapshot.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Operation not supported: disk image 'vda' for internal snapshot 's1' is not the same as disk image currently used by VM"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z internal snapshot deleted

  - id: libvirt.snapshot-without-memory
    severity: warning
    layer: service
    title: The snapshot has no memory to resume from
    pattern: /This is a disk-only snapshot\. Revert to it/
    hints: [This is a disk-only snapshot]
    says: the snapshot has no memory to resume from
    symptom: The guest does not start.
    meaning: It was made by qemu-img or while the guest was off; `-loadvm` needs one made by `savevm`.
    now:
      - destructive: <<risk.writes>>
        do: 'With the guest off: `qemu-img snapshot -a SNAPSHOT FILE`, which drops all that was written since; then start without `-loadvm`'
    prevent: Look at the column VM_SIZE of `qemu-img snapshot -l`.
    source: 'qemu: migration/savevm.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: This is a disk-only snapshot. Revert to it  offline using qemu-img'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z made a disk-only snapshot

  - id: libvirt.snapshot-uefi
    severity: warning
    layer: service
    title: A guest with UEFI takes no internal snapshot
    pattern: /internal snapshots of a VM with pflash based firmware/
    hints: [internal snapshots of a VM with pflash based firmware]
    says: the NVRAM of the guest cannot hold a snapshot
    symptom: No snapshot is made.
    meaning: Internal snapshots need every writable file in qcow2, and the variables of UEFI are a raw file.
    now:
      - 'Take an external one: `virsh snapshot-create-as NAME SNAP --disk-only --atomic`; it has no memory and no NVRAM, and libvirt before 9.9 cannot revert to it'
      - Or shut the guest down and copy disks and NVRAM. New libvirt takes an NVRAM in qcow2
    prevent: Choose firmware with `format='qcow2'` for new guests where the host has it.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Operation not supported: internal snapshots of a VM with pflash based firmware are not supported'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain snapshot s1 created

  - id: libvirt.snapshot-raw
    severity: warning
    layer: service
    title: A disk in this format takes no internal snapshot
    pattern: /internal snapshot for disk \S{1,200} unsupported for storage type|is writable but does not support snapshots/
    hints: [unsupported for storage type, is writable but does not support snapshots]
    says: a disk that is not qcow2 cannot hold a snapshot
    symptom: No snapshot is made.
    meaning: Only qcow2 keeps snapshots inside the file. One raw disk, block device or writable firmware file of the guest is enough to refuse it.
    now:
      - '`virsh snapshot-create-as NAME SNAP --disk-only --atomic` makes overlays instead'
      - "Or, shut off: `qemu-img convert -O qcow2 OLD NEW`, then path and `type='qcow2'` in `virsh edit NAME`"
    prevent: Use qcow2 where snapshots are wanted.
    source: the messages of libvirt 11.3; the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: internal snapshot for disk vdb unsupported for storage type raw'
      - 2026-11-21T12:03:04.123456789Z Device 'pflash1' is writable but does not support snapshots
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain snapshot s1 created

  - id: libvirt.snapshot-external
    severity: warning
    layer: service
    title: This libvirt cannot delete or revert an external snapshot
    pattern: /revert to external (?:disk )?snapshot not supported yet|deletion of (?:\d{1,4} )?external disk snapshots/
    hints:
      - revert to external disk snapshot
      - revert to external snapshot not supported yet
      - external disk snapshots
    says: external snapshots are not handled
    symptom: The snapshot stays, and the guest goes on writing to its overlay.
    meaning: 'Before version 9 libvirt only makes them. The overlay holds everything written since: never remove that file by hand.'
    now:
      - 'To merge and keep the present state: `virsh blockcommit NAME vda --active --shallow --pivot --wait`, for each disk. It writes into the file below, which no other guest may use; without `--shallow` into the lowest one, often a shared template'
      - destructive: <<risk.records>>
        do: 'When `virsh domblklist NAME` shows that file again: `virsh snapshot-delete NAME SNAP --metadata`'
    prevent: Use libvirt 9.9 or later, or internal snapshots.
    source: the messages in the packages of Debian 12
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: revert to external disk snapshot not supported yet'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: revert to external snapshot not supported yet'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: deletion of external disk snapshots with children not supported'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain snapshot s1 deleted

  - id: libvirt.revert-risky
    severity: warning
    layer: service
    title: libvirt refuses to revert to a snapshot without force
    pattern: '/error: revert requires force/'
    hints: ['error: revert requires force']
    says: the revert needs --force
    symptom: The guest stays as it is.
    meaning: The devices of the guest changed since the snapshot, or it has a saved memory state that would no longer fit its disks.
    now:
      - destructive: <<risk.writes>>
        do: Shut the guest down and revert again. A revert loses all that was written since the snapshot
      - destructive: <<risk.memory>>
        do: '`virsh snapshot-revert NAME SNAP --force` ends the running QEMU to do so'
    prevent: Take a new snapshot after changing devices.
    source: the messages of libvirt 11.3
    instead: [libvirt.guest-differs]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: revert requires force: Target device address type none does not match source pci'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain snapshot s1 reverted

  - id: libvirt.overlay-not-there
    severity: warning
    layer: service
    title: A snapshot is to reuse a file that does not exist
    pattern: '/missing existing file for disk (?<disk>\w{1,20}): /'
    hints: [missing existing file for disk]
    says: a snapshot is to reuse a file that does not exist
    symptom: No snapshot is made.
    meaning: With `--reuse-external` libvirt does not make the overlay.
    now:
      - 'Leave the option out, or make the file first: `qemu-img create -f qcow2 -b DISK -F FORMAT FILE`'
    prevent: Let libvirt make overlays.
    source: 'libvirt: qemu/qemu_snapshot.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: missing existing file for disk vda: /srv/i/top.qcow2: No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z existing file for disk vda

  - id: libvirt.overlay-left
    severity: warning
    layer: service
    title: The file for a snapshot is there already
    pattern: /external snapshot file for disk \S{1,200} already exists/
    hints: [external snapshot file for disk]
    says: an overlay of that name exists
    symptom: The snapshot or the backup fails.
    meaning: An earlier run left its overlay. If its merge failed, the guest still writes to it.
    now:
      - '`virsh domblklist NAME`: if the file is named there, the guest writes to it. `virsh blockcommit NAME vda --active --shallow --pivot --wait` merges it into the file below, which no other guest may use'
      - Move it away only when no guest has it in its chain (`virsh dumpxml NAME | grep 'source file'`); or take another name for the snapshot
    prevent: Put the time into the name, and check the result of each merge.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: external snapshot file for disk vda already exists and is not a block device: /srv/a.s1'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Successfully pivoted

  - id: libvirt.snapshots-left
    severity: warning
    layer: service
    title: A guest with snapshots of libvirt cannot be removed
    pattern: /cannot delete inactive domain with \d{1,4} (?<what>snapshots|checkpoints)/
    hints: [cannot delete inactive domain]
    says: the guest still has {what}
    symptom: The instance cannot be deleted or hard rebooted.
    meaning: Somebody, or a backup program, made them with libvirt, past Nova.
    now:
      - destructive: <<risk.records>>
        do: '`virsh snapshot-list NAME`; `virsh snapshot-delete --metadata NAME SNAPSHOT`; for checkpoints `checkpoint-delete --metadata`'
      - libvirt cannot go back to them afterwards, and the next backup must be a full one
    prevent: Snapshots through Nova only.
    source: 'libvirt 11.3: the text in its library'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Requested operation is not valid: cannot delete inactive domain with 2 snapshots'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] deleted inactive domain

  - id: libvirt.block-job-open
    severity: warning
    layer: service
    title: A copy or merge of a disk is not finished
    pattern: /already in active block job|not ready for pivot yet|domain has active block job|block device is in use by block job/
    hints:
      - in use by block job
      - already in active block job
      - not ready for pivot yet
      - domain has active block job
    says: the disk has an open block job
    symptom: Snapshots, backups, resize and migration are refused.
    meaning: A blockcommit or blockcopy goes on mirroring until it is told to switch. Its client ended before that, or the guest writes faster than it copies.
    now:
      - '`virsh blockjob NAME vda --info`'
      - 'At 100 %: `virsh blockjob NAME vda --pivot`; or `--abort` to stay on the present file. Remove no file before `virsh domblklist NAME` is checked'
    prevent: Run such jobs with `--wait --pivot`, and check their status.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: unable to execute QEMU command 'block-commit': Device 'drive0' is busy: block device is in use by block job: commit"
      - "2026-11-21T12:03:04.123456789Z error: block copy still active: disk 'vda' already in active block job"
      - "2026-11-21T12:03:04.123456789Z error: block copy still active: block job 'commit-vda' not ready for pivot yet"
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: domain has active block job'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z No current block job for vda

  - id: libvirt.copy-needs-transient
    severity: warning
    layer: service
    title: blockcopy refuses a persistent guest
    pattern: '/Requested operation is not valid: domain is not transient/'
    hints: ['Requested operation is not valid: domain is not transient']
    says: blockcopy refuses a persistent guest
    symptom: The disk is not copied.
    meaning: The copy job is lost when the guest stops. libvirt runs it for a defined guest only when the command accepts that.
    now:
      - Add `--transient-job` to `virsh blockcopy`; afterwards check the path in `virsh dumpxml --inactive NAME`
    prevent: Keep the option in the script.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: domain is not transient'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Block Copy started

  - id: libvirt.bitmap-broken
    severity: warning
    layer: service
    title: An incremental backup has lost its base
    pattern: /missing or broken bitmap/
    hints: [missing or broken bitmap]
    says: the bitmap of a checkpoint is missing or broken
    symptom: Incremental backups fail.
    meaning: QEMU writes bitmaps only when it stops cleanly. The guest or its host crashed, or the disk was copied or replaced.
    now:
      - destructive: <<risk.records>>
        do: '`virsh checkpoint-delete NAME CHECKPOINT --metadata` for each checkpoint; then make a full backup, with new names'
    prevent: Let the backup fall back to a full one.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: checkpoint inconsistent: missing or broken bitmap 'c1' for disk 'vda'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Backup started
