# Requests to make, revert, transfer or delete Cinder volumes, and their quotas.

signatures:
  - id: cinder.endpoint-of-no-version
    severity: warning
    layer: service
    title: Cinder is asked for a version that it does not serve
    pattern: /multi\(\) got an unexpected keyword argument 'body'/
    hints: [multi() got an unexpected]
    says: a request went to the list of versions of Cinder
    symptom: 'Volumes cannot be made: 500.'
    meaning: The address has a version, mostly /v1, that is switched off or gone.
    now:
      - '`curl http://VIP:8776/` lists the versions; compare with `openstack endpoint list | grep 8776`'
      - 'Let the client use one of them: `OS_VOLUME_API_VERSION=3`; old releases have `enable_v1_api`'
    prevent: Remove endpoints of old versions at an upgrade.
    source: 'cinder: api/__init__.py, api/versions.py of Liberty; https://github.com/cloudfoundry/bosh-openstack-cpi-release/issues/24'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Exception handling resource: multi() got an unexpected keyword argument 'body'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] create() got an unexpected keyword argument 'body'

  - id: cinder.size-refused
    severity: info
    layer: service
    title: Cinder does not take the size of a volume
    pattern: /New size for extend must be greater|it must be available before size can be extended|is larger than maximum allowed limit \d|GB cannot be smaller than (?:the snapshot|original volume|the backup) size|is too small to restore backup of size/
    hints:
      - too small to restore backup
      - New size for extend must
      - before size can be extended
      - larger than maximum allowed limit
      - 'GB cannot be smaller than '
    says: the size of a volume is refused
    symptom: The request is refused.
    meaning: A volume never shrinks, nor is it smaller than its snapshot, source or backup. An attached one grows only with API 3.42 or later. The limit of one volume is the quota `per_volume_gigabytes`.
    now:
      - '`openstack --os-volume-api-version 3.42 volume set --size SIZE VOLUME`'
      - '`openstack quota set --per-volume-gigabytes SIZE PROJECT`'
    prevent: To shrink, copy the files to a new volume.
    source: 'Cinder: cinder/volume/api.py, cinder/exception.py; python-openstackclient'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid volume: volume size 1 is too small to restore backup of size 2.'
      - '2026-11-21T12:03:04.123456789Z Invalid input received: New size for extend must be greater than current size. (current: 20, extended: 10).'
      - 2026-11-21T12:03:04.123456789Z Volume is in in-use state, it must be available before size can be extended
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Extend volume completed successfully.

  - id: cinder.size-not-a-number
    severity: info
    layer: service
    title: The size of a volume must be whole gigabytes
    pattern: /Invalid volume size provided for create request|Volume size '\S{1,200}' must be an integer and greater than 0/
    hints: [Invalid volume size provided for create request, "' must be an integer and greater than 0"]
    says: the size of a volume must be whole gigabytes
    symptom: No volume is made.
    meaning: It is missing, 0, a fraction, or has a unit.
    now:
      - 'Give a whole number: `--size 10`; for an image, at least its virtual size'
    prevent: Round up.
    source: 'cinder: cinder/volume/api.py; cinder: cinder/volume/flows/api/create_volume.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Invalid input received: Volume size '0' must be an integer and greater than 0"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Create volume of 10 GB

  - id: cinder.quota
    severity: info
    layer: service
    title: A volume quota is used up
    pattern: /Quota exceeded for \S+, tried to create|VolumeSizeExceedsAvailableQuota|Maximum number of (?:snapshots|backups) allowed \(|Requested (?:volume or snapshot|backup) exceeds allowed/
    hints:
      - snapshots allowed (
      - backups allowed (
      - ' exceeds allowed '
      - tried to create
      - VolumeSizeExceedsAvailableQuota
    instead: [nova.quota]
    says: volume quota exceeded
    symptom: The user gets 413.
    meaning: 'The project uses what it may. Snapshots and volumes in "error" count too. For images that Glance keeps in Cinder it is the project of the services. If nothing is there, the count is stale: `cinder-manage quota sync`.'
    now:
      - '`openstack quota show PROJECT`'
      - '`openstack quota set --gigabytes N --volumes N PROJECT`'
    prevent: Quotas by agreement.
    source: 'cinder: cinder/quota_utils.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Maximum number of snapshots allowed (10) exceeded
      - 2026-11-21 12:03:04.123 4711 WARNING cinder.quota_utils [None req-0f0f1e1e admin] Quota exceeded for 1a2b, tried to create 10G volume (1000G of 1000G already consumed).
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder [None req-0f0f1e1e admin] quota ok

  - id: cinder.quota-below-use
    severity: info
    layer: service
    title: A quota is to be set below what is in use
    pattern: /limit must be equal or greater than existing resources/
    hints: [limit must be equal or greater than existing resources]
    says: a quota is to be set below what is in use
    symptom: The quota stays.
    meaning: The project uses more, or the count is off after rows were changed by hand.
    now:
      - '`cinder quota-usage PROJECT`; a wrong count: `cinder-manage quota check`, then `cinder-manage quota sync`'
    prevent: Change nothing in the database by hand.
    source: 'cinder: cinder/api/contrib/quotas.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Quota volumes limit must be equal or greater than existing resources. Current usage is 12 and the requested limit is 10.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Quota updated.

  - id: cinder.volume-in-error
    vague: true
    severity: warning
    layer: service
    title: A volume was not made
    pattern: /^\s*\| [\da-f-]{36} \|(?:[^|]{1,100}\|)? +(?<state>error|creating) +\|(?:[^|]{1,100}\|)? +\d{1,6} +\||Driver failed to create the volume\.|Driver is not initialized at present/
    hints:
      - '|  creating '
      - Driver failed to create the volume
      - Driver is not initialized at present
      - '| error '
      - '| creating '
      - '|  error '
      - '|   error '
    says: a volume is not ready ({state})
    symptom: The volume stays in "error" or "creating".
    meaning: '"error" at once: no cinder-volume is up (volume group or keyring missing, `enabled_backends` not set, clocks differ), it is full, or the type fits no back end. From an image only: Glance or the iSCSI target is not reached. "creating" for ever: cinder-scheduler or cinder-volume does not run, or has another `transport_url`.'
    now:
      - '`openstack volume service list`: scheduler and volume both up? `openstack --os-volume-api-version 3.3 volume message list`'
      - Give `hastack doctor` the logs of cinder-scheduler and cinder-volume
    prevent: Make a small volume after each change of cinder.conf.
    source: 'Cinder: cinder/message/message_field.py; the table of `openstack volume list`'
    programs: /(?!)/
    matches:
      - 2026-11-21T12:03:04.123456789Z | 1c2d3e4f-1111-2222-3333-444455556666 |  creating |  vol1  |  1   |  None  |
      - 2026-11-21T12:03:04.123456789Z | 4f1c0a2e-1111-2222-3333-444455556666 | data1 | error  |    1 |             |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 4f1c0a2e-1111-2222-3333-444455556666 | data1 | available |    1 |             |

  - id: cinder.message-without-cause
    severity: warning
    layer: service
    title: Cinder tells the user only at which step it failed
    pattern: '/(?<step>copy image to volume|copy volume to image|create volume from backend storage|schedule allocate volume|extend volume): ?An unknown error occurred/'
    hints: [An unknown error occurred]
    says: 'Cinder tells the user only at which step it failed: {step}'
    symptom: The volume or image goes to an error state.
    meaning: 'Details are kept from users. With images: cinder-volume does not reach Glance, has no room in `image_conversion_dir`, or cannot attach the volume to its own host.'
    now:
      - As admin, search the logs of cinder-volume and cinder-scheduler for the request id of the message
      - Try an empty volume, to tell the back end from the image
    prevent: Try a volume from an image after changes.
    source: 'cinder: cinder/message/defined_messages.py'
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z copy image to volume:An unknown error occurred.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Create volume request issued successfully.

  - id: cinder.wrong-state
    severity: warning
    layer: service
    title: The state of a volume or snapshot does not allow the request
    pattern: '/[Vv]olume(?: ''?[0-9a-f-]{3,36}''?)? status must be (?!.{0,200}must not be migrating)(?<wanted>[^,.]{1,60}?)(?:[,.]|$| and\b| to reserve| \(HTTP)|Snapshot status must be|attachments can not be created if the volume is in an error state|Volume \S{1,64} status must be (?:available(?: or downloading|, but current)|''available'')|Volume to be backed up must be (?<fit>available)|Invalid volume: status must be ''available''/'
    hints:
      - 'Invalid volume: status must be'
      - to be backed up must be
      - Snapshot status must be
      - can not be created if the volume
      - 'status must be '
    says: a volume is not {wanted}{fit}
    symptom: Attach, detach, extend or backup is refused.
    meaning: 'In-use: it is still attached. Error: an earlier step failed. Or something was cut off: a restart of cinder-volume or a lost message leaves "attaching", "detaching", "deleting".'
    now:
      - '`openstack volume show ID`; is it attached at all? `openstack volume attachment list --volume-id ID`'
      - destructive: <<risk.split-brain>>
        do: '`openstack volume set --state available --detached ID`, only when no instance has it (`virsh domblklist`). It changes the record only; attached twice, a volume is damaged'
      - A snapshot of an attached volume needs `--force`
      - '"Invalid volume" at a boot from volume: it is still attached to another instance, or not yet made'
    prevent: Stop cinder-volume in order; keep messages in queues of a quorum.
    source: 'cinder: cinder/volume/api.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] InvalidVolume: Invalid volume: status must be 'available'"
      - '2026-11-21T12:03:04.123456789Z Invalid volume: Volume to be backed up must be available or in-use, but the current status is "backing-up".'
      - "2026-11-21T12:03:04.123456789Z Invalid volume: Volume 1c status must be 'available'. Currently in 'error'"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid volume: Volume data1 status must be available, but current status is: in-use.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid snapshot: Snapshot status must be available or error'
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.api [None req-0f0f1e1e admin] Volume status must be available or in-use to reserve, but the status is attaching.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.api [None req-0f0f1e1e admin] Volume status updated
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.api [None req-0f0f1e1e admin] Volume status must be available or error and must not be migrating, attached, belong to a group, have snapshots

  - id: cinder.revert-refused
    severity: info
    layer: service
    title: The volume cannot go back to its snapshot now
    pattern: /Can't revert volume \S{1,200} to its latest snapshot|is not the latest one of volume/
    hints: [' to its latest snapshot', is not the latest one of volume]
    says: the volume cannot go back to its snapshot now
    symptom: The request is refused.
    meaning: Only a detached volume goes back, and only to its newest snapshot.
    now:
      - destructive: <<risk.writes>>
        do: 'Detach it first; going back loses all that was written since. Safer, and for older snapshots: `openstack volume create --snapshot SNAPSHOT NAME`'
    prevent: Make a new volume from the snapshot.
    source: 'cinder: cinder/api/openstack/api_version_request.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Invalid volume: Can't revert volume 3f to its latest snapshot 4a. Volume's status must be 'available'."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Volume 3f reverted to snapshot 4a successfully.

  - id: cinder.manage-reference
    severity: warning
    layer: service
    title: Cinder does not find the volume that it is to take over
    pattern: /Manage existing volume failed due to invalid backend reference|The volume is already managed/
    hints: [Manage existing volume failed due to invalid backend reference, The volume is already managed]
    says: Cinder does not find the volume that it is to take over
    symptom: The new volume goes to an error state.
    meaning: '`source-name` must be the name on the back end: the logical volume, the image in the pool, or for NFS the share with the path of the file.'
    now:
      - '`cinder manageable-list HOST@BACKEND#POOL`; `cinder manage --id-type source-name HOST@BACKEND#POOL NAME`. Cinder renames it, so nothing else may use it'
    prevent: Take names from that list.
    source: 'cinder: cinder/exception.py; cinder: cinder/volume/api.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z cinder.exception.ManageExistingInvalidReference: Manage existing volume failed due to invalid backend reference {'name': 'x'}: Reference must contain source-name element."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Manage existing volume completed successfully.

  - id: cinder.transfer-key
    severity: info
    layer: service
    title: The key for the transfer of a volume is wrong
    pattern: /Attempt to transfer \S{1,200} with invalid auth key/
    hints: [' with invalid auth key']
    says: the key for the transfer of a volume is wrong
    symptom: The volume stays with its project.
    meaning: The key is shown once, when the transfer is made, and goes with the id of the transfer.
    now:
      - The owner deletes the transfer request and makes a new one
    prevent: Pass on id and key together.
    source: 'cinder: cinder/transfer/api.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid auth key: Attempt to transfer 3f with invalid auth key.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Volume 3f has been transferred.

  - id: cinder.still-needed
    severity: info
    layer: storage
    title: Cinder keeps what something else still uses
    pattern: /deletion is not allowed with volumes present with the type|Volume still has \d{1,6} dependent snapshots|Backing up an in-use volume must use the force flag|Target volume type is still in use|Cannot create encryption specs\. Volume type in use/
    hints:
      - type is still in use
      - Volume type in use
      - volumes present with the type
      - dependent snapshots
      - Backing up an in-use volume
    says: the request is refused while it is in use
    symptom: The command fails with 400.
    meaning: A type with volumes and a volume with snapshots cannot be deleted; those of other projects count. An attached volume is backed up only with `--force`. Encryption is given to a type only before its first volume.
    now:
      - '`openstack volume list --all-projects --long`; `openstack volume snapshot list --all-projects --volume ID`'
    prevent: Delete what depends on it first.
    source: 'cinder: exception.py, backup/api.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Target volume type is still in use. (HTTP 400)
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Invalid volume: Backing up an in-use volume must use the force flag.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Volume has no dependent snapshots

  - id: cinder.volume-held
    severity: warning
    layer: service
    title: Cinder refuses to delete or move a volume that something depends on
    pattern: /must not be migrating, (?:attached|have snapshots)/
    hints: ['must not be migrating, ']
    says: 'a volume is not deleted or moved: something still holds it'
    symptom: The request is refused; the volume stays as it is.
    meaning: Cinder lists all conditions, not the one that failed. Mostly the volume has snapshots or is attached; else it is in a group, a transfer or a migration, or busy. Resetting its state removes none of these ties.
    now:
      - '`openstack volume show ID`: attachments, group_id, migration_status, status; `openstack volume snapshot list --all-projects --volume ID`; `openstack volume transfer request list`'
      - destructive: <<risk.deletion>>
        do: Delete the snapshots that nobody needs, detach it (`openstack server remove volume SERVER ID`), take it out of its group or transfer, or let the migration end; then ask again
    prevent: 'Clean up in this order: attachments, snapshots, volumes.'
    source: 'cinder: cinder/volume/api.py'
    matches:
      - '2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] Invalid volume: Volume status must be available or error and must not be migrating, attached, belong to a group, have snapshots, awaiting a transfer'
      - 2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] Volume  must not be migrating, attached, belong to a group, have snapshots
      - 2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] Volume 1a2b status must be available or in-use, must not be migrating, have snapshots, be replicated
    nearMisses:
      - 2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] Volume status must be available to reserve, but the status is attaching.

  - id: cinder.snapshot-has-volumes
    severity: warning
    layer: service
    title: Volumes still depend on the snapshot
    pattern: /deleting snapshot \S{1,200} that has dependent volumes|Delete snapshot failed, due to snapshot busy/
    hints: [that has dependent volumes, due to snapshot busy]
    says: volumes still depend on the snapshot
    symptom: The snapshot returns to "available".
    meaning: Volumes that were made from it are clones, and read its data.
    now:
      - 'Ceph: `rbd children POOL/volume-ID@snapshot-ID`; `rbd flatten` each, which takes room'
      - 'For volumes made from now on: `rbd_flatten_volume_from_snapshot = true` in the section of the back end'
    prevent: '`rbd_flatten_volume_from_snapshot = true`.'
    source: 'cinder: cinder/exception.py; cinder: cinder/volume/manager.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.SnapshotIsBusy: deleting snapshot snapshot-3f that has dependent volumes'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Delete snapshot completed successfully.

  - id: cinder.row-not-deleted
    severity: warning
    layer: service
    title: A volume or snapshot could not be deleted
    pattern: /\| {1,12}error_deleting {1,12}\|/
    hints: [error_deleting]
    says: a volume or snapshot could not be deleted
    symptom: It stays in the list, and counts against the quota.
    meaning: 'The back end refused: the volume is still open or exported on its host, has clones or snapshots there, or cinder-volume was down.'
    now:
      - 'The log of cinder-volume at that time; LVM: `lsblk`, `targetcli ls`; Ceph: `rbd status`, `rbd children`'
      - destructive: <<risk.deletion>>
        do: 'Mend that, then `openstack volume set --state error VOLUME` and delete it again. Do not delete rows in the database: the data would stay'
      - 'LVM: the host may have activated a group that the guest made inside the volume. Deactivate that group, and hide such volumes with `global_filter` in lvm.conf'
    prevent: A filter in lvm.conf that hides the volumes of guests.
    source: 'cinder: cinder/api/contrib/admin_actions.py; cinder: cinder/objects/fields.py, cinder/volume/manager.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z | 3f | error_deleting | v1 | 1 | None | false | |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 3f | v1 | available | 10 | |
