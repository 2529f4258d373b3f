# Backups by cinder-backup and their stores.

signatures:
  - id: cinder.no-backup-service
    severity: warning
    layer: service
    title: Nobody makes backups of volumes
    pattern: /Service cinder-backup could not be found|Service not found for creating backup/
    hints: [Service not found for creating, Service cinder-backup could not]
    says: cinder-backup runs nowhere
    symptom: Backups of volumes are refused.
    meaning: It is a service of its own, often not installed. Or it is down because `backup_driver` is wrong, or it runs in another zone than the volume.
    now:
      - '`apt install cinder-backup`; `backup_driver` in cinder.conf; `openstack volume service list`'
    prevent: On two controllers.
    source: 'cinder: cinder/exception.py, https://opendev.org/openstack/cinder'
    matches:
      - 2026-11-21T12:03:04.123456789Z Backup failed to schedule. Service not found for creating backup.
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [req-0f0f1e1e admin] ServiceNotFound: Service cinder-backup could not be found.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.manager [req-0f0f1e1e admin] Driver initialization completed successfully.

  - id: cinder.backup-service-unready
    severity: warning
    layer: service
    title: cinder-backup has no working store
    pattern: /backup (?:is )?aborted due to backup service is down/
    hints: [aborted due to backup service is down]
    says: cinder-backup has no working store
    symptom: Backups go to "error" and cannot be deleted.
    meaning: 'Its driver failed at the start: Swift is missing, the share was not mounted, or the pool or key of Ceph is wrong.'
    now:
      - The first error in the log of cinder-backup; `backup_driver` and its options in `[DEFAULT]`; restart it
    prevent: Try a backup and a restore after changes.
    source: 'cinder: cinder/backup/manager.py'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid backup: Create backup aborted due to backup service is down.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Create backup finished. backup: 3f.'

  - id: cinder.backup-driver-wrong
    severity: critical
    layer: service
    title: The settings of Cinder for backups cannot be used
    pattern: /module 'cinder\.backup\.drivers' has no attribute '\w{1,30}'|No module named '?cinder\.backup\.drivers\.|is not valid for configuration option "(?<option>backup_\w{1,40})"|Could not find config at backup_path/
    hints:
      - config at backup_path
      - module 'cinder.backup.drivers' has
      - No module named 'cinder.backup.
      - No module named cinder.backup.
      - configuration option "backup_
    says: backups cannot be set up ({option})
    symptom: cinder-backup is down; backups go to "error".
    meaning: Since Stein `backup_driver` names the class, not the module as in old guides. The driver for NFS needs `backup_share = HOST:/PATH`, that for a directory `backup_posix_path`. All count in `[DEFAULT]` only.
    now:
      - '`backup_driver = cinder.backup.drivers.ceph.CephBackupDriver`, or `cinder.backup.drivers.nfs.NFSBackupDriver` with `backup_share`; restart cinder-backup'
    prevent: Look at `openstack volume service list` after an upgrade.
    source: measured with Cinder 2025.1
    ends: silence
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.ConfigNotFound: Could not find config at backup_path'
      - "2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] AttributeError: module 'cinder.backup.drivers' has no attribute 'ceph'"
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] InvalidConfigurationValue: Value "None" is not valid for configuration option "backup_share"'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Backup driver was successfully initialized

  - id: cinder.backup-of-another-driver
    severity: warning
    layer: service
    title: A backup was made with another driver
    pattern: /backup aborted, the backup service currently configured/
    hints: [backup service currently configured]
    says: a backup belongs to another driver
    symptom: The backup is neither restored nor deleted.
    meaning: '`backup_driver` was changed since, or only its spelling: from the module to the class.'
    now:
      - Set `backup_driver` back for as long as it takes; for a new spelling mend the column `service` of the table `backups`, after a dump
    prevent: Delete old backups before the driver is changed.
    source: 'Cinder: cinder/backup/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Restore backup aborted, the backup service currently configured [a] is not the backup service that was used to create this backup [b].
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Restore backup finished

  - id: cinder.backup-swift-unreached
    severity: warning
    layer: service
    title: cinder-backup does not reach Swift
    pattern: /Connection to swift failed/
    hints: [Connection to swift failed]
    says: cinder-backup does not reach Swift
    symptom: Backups go to "error".
    meaning: Swift is the default store for backups, also in a cloud that has none. Else `backup_swift_url` or the catalogue is wrong, or the user lacks a role that Swift asks for.
    now:
      - '`openstack container list` as that user; without Swift set `backup_driver` to Ceph or NFS'
    prevent: Name the driver.
    source: 'cinder: cinder/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.SwiftConnectionFailed: Connection to swift failed: [Errno 111] ECONNREFUSED'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z backup_swift_url = None

  - id: cinder.backup-without-swift
    severity: warning
    layer: storage
    title: Backups are sent to a Swift that is not there
    pattern: /Could not determine which Swift endpoint to use/
    hints: [which Swift endpoint to use]
    says: cinder-backup finds no Swift
    symptom: Backups end in error.
    meaning: '`backup_driver` is Swift unless it is set, and the catalog has no object store.'
    now:
      - Set `backup_driver` in `[DEFAULT]`, for example `cinder.backup.drivers.ceph.CephBackupDriver`; or `backup_swift_url`
    prevent: Name the driver.
    source: 'cinder: backup/drivers/swift.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] BackupDriverException: Could not determine which Swift endpoint to use.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Using swift URL http://vip:8080

  - id: cinder.backup-diff-failed
    severity: warning
    layer: service
    title: The copy between the pools of volumes and backups failed
    pattern: /RBD diff op failed/
    hints: [RBD diff op failed]
    says: the copy between the pools of volumes and backups failed
    symptom: The backup fails, or is a full one each time.
    meaning: cinder-backup pipes `rbd export-diff` into `rbd import-diff`. It needs the command, both keyrings, and the snapshot of the last backup.
    now:
      - 'Read `stderr` in the line. As its user: `rbd --id cinder ls volumes`, `rbd --id cinder-backup ls backups`'
      - 'A snapshot was deleted by hand: make a full backup'
    prevent: Leave the snapshots of backups alone.
    source: 'cinder: cinder/backup/drivers/ceph.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.BackupRBDOperationFailed: RBD diff op failed - (ret=1 stderr=rbd: export-diff error)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z RBD diff op completed

  - id: cinder.backup-state
    severity: info
    layer: service
    title: The backup or its volume is in the wrong state
    pattern: /Backup status must be available|Volume to be restored to must be available/
    hints: [Backup status must be available, Volume to be restored to must be available]
    says: the backup or its volume is in the wrong state
    symptom: The backup is not restored or deleted.
    meaning: It is still being made or restored, or cinder-backup was stopped in the middle. A volume is restored only while it is detached.
    now:
      - '`openstack volume backup show BACKUP`; wait while cinder-backup works'
      - destructive: <<risk.state>>
        do: 'Left over: `openstack volume backup set --state error BACKUP`. A restore overwrites its volume: rather restore into a new one'
    prevent: Do not restart cinder-backup while it works.
    source: 'cinder: cinder/backup/api.py'
    instead: [cinder.wrong-state]
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid backup: Backup status must be available or error'
      - '2026-11-21T12:03:04.123456789Z Invalid volume: Volume to be restored to must be available'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Restore backup finished, backup 3f restored to volume 4a.

  - id: cinder.backup-needs-full
    severity: warning
    layer: storage
    title: An incremental backup no longer fits the one before
    pattern: /Volume size increased since the last backup|Hash block size has changed since the last backup/
    hints: [Volume size increased since the last backup, Hash block size has changed since]
    says: the backup cannot build on the one before
    symptom: The backup goes to "error"; older ones are unharmed.
    meaning: The volume was extended, or the block size for backups was changed.
    now:
      - '`openstack volume backup create VOLUME`, without `--incremental`'
    prevent: Make a full backup after each extension.
    source: 'cinder: backup/chunkeddriver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid backup: Volume size increased since the last backup. Do a full backup.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Extend volume completed successfully.

  - id: cinder.backup-chain
    severity: info
    layer: service
    title: A backup depends on another
    pattern: /No backups available to do an incremental backup|Incremental backups exist for this backup/
    hints: [to do an incremental backup, Incremental backups exist]
    says: a request about a backup is refused
    symptom: The backup is not made or not deleted.
    meaning: An incremental backup needs a full one of this volume that is available. Backups of a chain are deleted from the newest to the oldest.
    now:
      - '`openstack volume backup list --volume VOLUME`; make the first without `--incremental`'
    prevent: Begin a new chain from time to time.
    source: 'Cinder: cinder/backup/api.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid backup: Incremental backups exist for this backup. (HTTP 400)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Create backup finished. backup: 3f.'

  - id: cinder.backup-sizes-unfit
    severity: warning
    layer: storage
    title: The sizes for backups do not divide
    pattern: /Chunk size is not multiple of block size for creating hash/
    hints: [Chunk size is not multiple of block size]
    says: the size of backup files is no multiple of their block size
    symptom: Every backup goes to "error".
    meaning: '`backup_file_size` (Swift: `backup_swift_object_size`) must be a multiple of `backup_sha_block_size_bytes` (`backup_swift_block_size`), 32768 by default. A round decimal number is none.'
    now:
      - Write a power of two, such as 1073741824, and restart cinder-backup
    prevent: Make one backup after each change.
    source: 'cinder: backup/chunkeddriver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid backup: Chunk size is not multiple of block size for creating hash.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Backing up chunk of data from volume.
