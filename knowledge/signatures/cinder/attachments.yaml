# Attaching volumes of Cinder, and its calls to and from Nova.

signatures:
  - id: cinder.attachment-left
    severity: warning
    layer: service
    title: A volume has an attachment too many
    pattern: /duplicate connectors detected on volume (?<volume>[\da-f-]+)/
    hints: [duplicate connectors detected]
    says: volume {volume} is attached to this host already
    symptom: Attaching, migrating or unshelving fails.
    meaning: A migration or attach that failed left its record in Cinder.
    now:
      - '`openstack --os-volume-api-version 3.27 volume attachment list --all-projects --volume-id ID`'
      - '`nova-manage volume_attachment show SERVER VOLUME` names the one that Nova uses'
      - destructive: <<risk.records>>
        do: 'Delete only the other: `openstack --os-volume-api-version 3.27 volume attachment delete ID`; the wrong one takes the disk from the instance'
    prevent: Look at the attachments after a migration has failed.
    source: 'cinder: cinder/volume/api.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.volume.cinder [req-1 - - - - -] Update attachment failed for attachment 11. Error: Invalid volume: duplicate connectors detected on volume 5d1c3a52-8a0f-4c0e-9f0a-3f1b2c4d5e6f (HTTP 400)'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.volume.manager [req-1 - - - - -] attachment_update completed successfully.

  - id: cinder.attachment-unknown
    severity: warning
    layer: service
    title: Nova refers to an attachment that Cinder does not have
    pattern: /Volume attachment could not be found with filter/
    hints: [Volume attachment could not be found with filter]
    says: Nova refers to an attachment that Cinder does not have
    symptom: The instance cannot be moved or started, or the volume not detached.
    meaning: The attachment was deleted by hand, or the state of the volume was reset to detached.
    now:
      - '`openstack volume attachment list`; `nova-manage volume_attachment show INSTANCE VOLUME`'
      - 'With the instance stopped: `nova-manage volume_attachment refresh INSTANCE VOLUME FILE`; FILE holds what `nova-manage volume_attachment get_connector --json` prints on its compute host'
    prevent: Detach through Nova only.
    source: 'cinder: cinder/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.VolumeAttachmentNotFound: Volume attachment could not be found with filter: attachment_id = 3f.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Attachment 3f deleted.

  - id: cinder.still-attached
    severity: warning
    layer: service
    title: Cinder has the volume on record as attached
    pattern: /is still attached, detach volume first/
    hints: ['is still attached, detach volume first']
    says: Cinder has the volume on record as attached
    symptom: It is not deleted.
    meaning: An instance has it, or was deleted while Cinder was away.
    now:
      - '`openstack volume show VOLUME`; `openstack server remove volume SERVER VOLUME`'
      - destructive: <<risk.split-brain>>
        do: 'Only when that instance is gone and no host has the disk open, since two writers destroy it: `openstack volume set --detached --state available VOLUME`'
    prevent: Delete instances while Cinder runs.
    source: 'cinder: cinder/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Volume 3f is still attached, detach volume first.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Detach volume completed successfully.

  - id: cinder.row-between-states
    severity: info
    layer: service
    title: A volume is between attached and free
    pattern: /\| {1,12}(?<state>attaching|detaching) {1,12}\|/
    hints: [' attaching ', ' detaching ']
    says: 'a volume is between attached and free: {state}'
    symptom: If it stays so, nothing can be done with it.
    meaning: For seconds this is normal. Else nova-compute failed on the way (iSCSI, the secret of Ceph, a guest that does not let the disk go), or could not report back to Cinder.
    now:
      - The log of nova-compute of the instance; `virsh domblklist INSTANCE` on its host shows whether it has the disk
      - destructive: <<risk.state>>
        do: 'It has the disk: `openstack volume set --state in-use VOLUME`'
      - destructive: <<risk.split-brain>>
        do: 'Only if no instance has it, since a volume attached twice is damaged: `openstack volume set --state available --detached VOLUME`'
    prevent: Unmount in the guest before detaching.
    source: 'cinder: cinder/exception.py; cinder: cinder/api/contrib/admin_actions.py; cinder: cinder/objects/fields.py, cinder/volume/api.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z | 3f | v1 | detaching | 10 | Attached to a on /dev/vdb |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 3f | v1 | in-use | 10 | Attached to a on /dev/vdb |

  - id: cinder.read-only-volume
    severity: info
    layer: service
    title: The volume is marked read-only
    pattern: /Invalid attaching mode '\w{2,4}' for volume/
    hints: [Invalid attaching mode ']
    says: the volume is marked read-only
    symptom: It is not attached.
    meaning: It has the flag `readonly`, and the attachment asks for writing.
    now:
      - '`openstack volume set --read-write VOLUME`'
    prevent: Note why a volume is read-only.
    source: 'cinder: cinder/exception.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z cinder.exception.InvalidVolumeAttachMode: Invalid attaching mode 'rw' for volume 3f."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Attach volume completed successfully.

  - id: cinder.protocol-unknown
    severity: warning
    layer: storage
    title: This host cannot attach volumes of that kind
    pattern: /unable to locate any Fibre Channel devices|Invalid InitiatorConnector protocol specified (?<protocol>\w{1,30})|Could not find a handler for (?<kind>\w{1,30}) volume/
    hints: [any Fibre Channel devices, Invalid InitiatorConnector, Could not find a handler for]
    says: no way to attach the volume ({protocol}{kind})
    symptom: Attaching fails; so does making volumes from images, if this is the host of Cinder.
    meaning: The host has no Fibre Channel adapter that is online, or its Nova and os-brick are older than the driver of Cinder.
    now:
      - '`cat /sys/class/fc_host/*/port_state`; compare the version of os-brick on both hosts'
    prevent: The hosts of Cinder are connected to the storage like compute hosts.
    source: 'nova: exception.py; cinder: brick/exception.py of Kilo'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] VolumeDriverNotFound: Could not find a handler for nvmeof volume.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Found a handler for iscsi volume.

  - id: cinder.connector-incomplete
    severity: warning
    layer: storage
    title: A host does not say how the storage can reach it
    pattern: '/Connector doesn''t have required information: (?<missing>[\w, ]{1,40})|InitiatorName (?:configuration )?file \S{1,100} does not exist|can''t open InitiatorName configuration file|validate_connector failed\. No /'
    hints:
      - validate_connector failed
      - InitiatorName file
      - InitiatorName configuration file
      - Connector doesn't have required information
    says: the host gave no {missing} to attach a volume
    symptom: Volumes cannot be attached on one host; on others they can.
    meaning: 'initiator: /etc/iscsi/initiatorname.iscsi is missing, or not visible in the container, or iscsid has never run. wwpns: the host has no Fibre Channel port that is online.'
    now:
      - '`cat /etc/iscsi/initiatorname.iscsi`; install open-iscsi (iscsi-initiator-utils), `systemctl enable --now iscsid`'
      - 'Fibre Channel: `cat /sys/class/fc_host/host*/port_state`'
      - Restart nova-compute
    prevent: Hosts of cinder-volume and cinder-backup need the same as compute hosts.
    source: 'cinder: cinder/exception.py, cinder/volume/targets/iscsi.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] FibreChannelDriver validate_connector failed. No 'wwpns'. Make sure HBA state is Online.
      - '2026-11-21T12:03:04.123456789Z Warning: InitiatorName file /etc/iscsi/initiatorname.iscsi does not exist or does not contain a properly formatted InitiatorName.'
      - "2026-11-21 12:03:04.123 7 ERROR oslo_messaging.rpc.server [req-1 - - - - -] cinder.exception.InvalidConnectorException: Connector doesn't have required information: initiator"
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING os_brick.initiator.connectors.iscsi [req-1 - - - - -] Could not find the iSCSI Initiator File /etc/iscsi/initiatorname.iscsi

  - id: cinder.device-not-found
    severity: warning
    layer: storage
    title: An attached volume did not appear on the compute host
    pattern: /Volume device not found at (?<path>\S+?)\.?(?:\s|$)|VolumeDeviceNotFound|Unable to find (?:a )?Fibre Channel volume device|Unable to find target portal|iSCSI device not found at /
    hints:
      - iSCSI device not found
      - Unable to find target portal
      - Volume device not found at
      - VolumeDeviceNotFound
      - Fibre Channel volume device
    says: a volume did not appear as a disk
    symptom: Attaching, booting from volume or migrating fails.
    meaning: No way to the storage network, no log-in at the target, or leftovers of an earlier volume with the same number. Often `target_ip_address` or `my_ip` in cinder.conf is wrong, port 3260 is closed, or iscsid does not run; in a container /dev is not that of the host.
    now:
      - '`iscsiadm -m session`; `ping` and `nc -zv TARGET 3260` from the compute host'
      - '`multipath -ll`: maps without paths are leftovers, `multipath -f MAP`'
    prevent: A way to the storage network from every compute host; `volume_use_multipath` with multipathd running.
    source: 'os-brick: os_brick/exception.py, os_brick/initiator/connectors/iscsi.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] iSCSI device not found at /dev/disk/by-path/ip-192.0.2.6:3260-lun-1
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] TargetPortalNotFound: Unable to find target portal 192.0.2.5:3260.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f1e1e admin] os_brick.exception.VolumeDeviceNotFound: Volume device not found at /dev/disk/by-path/ip-10.0.0.5.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO os_brick.initiator.connectors.iscsi [None req-0f0f1e1e admin] Trying to connect to iSCSI portal 10.0.0.5:3260

  - id: cinder.device-unreadable
    severity: warning
    layer: service
    title: The host of Cinder cannot read the volume that it attached
    pattern: /Unable to access the backend storage via (?:the path|file handle)/
    hints: ['Unable to access the backend storage via ']
    says: the host of Cinder cannot read the volume that it attached
    symptom: Copying an image, a backup or a migration fails.
    meaning: For these jobs the host attaches the volume itself. It lacks the way to the storage, iscsid or multipathd, or its container does not see /dev.
    now:
      - 'On that host: `iscsiadm -m session`, `multipath -ll`; read the device that the line names'
    prevent: Connect controllers to the storage like compute hosts.
    source: 'cinder: cinder/volume/driver.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.DeviceUnavailable: The device in the path /dev/sdc is unavailable: Unable to access the backend storage via the path /dev/sdc.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Volume copy 1024.00 MB at 80.00 MB/s

  - id: cinder.no-service-token
    severity: warning
    layer: identity
    title: Cinder does not take Nova for a service
    pattern: /ConflictNovaUsingAttachment|Detected user call to delete in-use attachment|Detach volume from instance \S+ using the Compute API/
    hints: [ConflictNovaUsingAttachment, Detected user call to delete, using the Compute API]
    says: Cinder refuses to delete an attachment that an instance uses
    symptom: Detaching and migrating fail with 409, often since an update.
    meaning: Since the fix for CVE-2023-2088 only a request with a service token may do this. nova.conf lacks `[service_user]`, or the user of Nova lacks the role in `service_token_roles` of cinder.conf. Or a person asked Cinder directly.
    now:
      - 'nova.conf on all hosts, `[service_user]`: `send_service_user_token = true`, with `auth_type`, `auth_url` and the credentials of Nova; restart Nova'
      - '`openstack role add --user nova --project service service`'
      - 'As a person: `openstack server remove volume SERVER VOLUME`'
    prevent: Service tokens in every service that calls another.
    source: 'cinder: cinder/exception.py, cinder/volume/api.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR cinder.volume.api [req-1 - - - - -] Detected user call to delete in-use attachment. Call must come from the nova service and nova must be configured to send the service token. Bug #2004555'
      - '2026-11-21 12:03:04.123 7 ERROR nova.volume.cinder [req-1 - - - - -] Delete attachment failed for attachment 5d1c3a52. Error: ConflictNovaUsingAttachment: Detach volume from instance a7f64266 using the Compute API (HTTP 409)'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.volume.manager [req-1 - - - - -] Terminate volume connection completed successfully.

  - id: cinder.nova-not-reached
    severity: warning
    layer: service
    title: Cinder cannot ask Nova
    pattern: /Failed to notify nova on event[^\n]{0,200}volume-(?:extended|reimaged)|Call to Nova (?:to create|delete) snapshot failed|Compute service failed to extend volume/
    hints: [Failed to notify nova on event, 'Call to Nova ', Compute service failed to extend]
    says: a call from Cinder to Nova failed
    symptom: An instance does not see the new size of its volume; snapshots of attached volumes on NFS fail.
    meaning: '`[nova]` in cinder.conf has no account, so Cinder asks with the token of the user, who may not do this (403). Or its `interface` or `region_name` finds no address that it reaches.'
    now:
      - 'In `[nova]` of cinder.conf: `auth_type = password`, `auth_url`, and the account of a service; restart cinder-volume'
      - A hard reboot shows the instance its new size
    prevent: Fill `[nova]` on all hosts of Cinder.
    source: 'Cinder: cinder/compute/nova.py, cinder/volume/drivers/remotefs.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Failed to notify nova on events: [{'name': 'volume-extended'}]."
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Call to Nova to create snapshot failed
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Extend volume completed successfully.

  - id: cinder.catalog-info-form
    severity: warning
    layer: service
    title: An entry for the catalogue in cinder.conf has the wrong form
    pattern: /Failed to parse the configuration option '(?<option>\w+_catalog_info)'/
    hints: [Failed to parse the configuration option ']
    says: 'an entry for the catalogue in cinder.conf has the wrong form: {option}'
    symptom: Volumes from images, or backups, fail.
    meaning: It takes three parts with colons.
    now:
      - '`glance_catalog_info = image:glance:internalURL`; `swift_catalog_info = object-store:swift:internalURL`'
    prevent: Leave the default where it fits.
    source: 'cinder: cinder/backup/drivers/swift.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Failed to parse the configuration option 'glance_catalog_info', must be in the form <service_type>:<service_name>:<endpoint_type>
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z glance_catalog_info = image:glance:publicURL

  - id: cinder.volume-reserved
    severity: warning
    layer: service
    title: A volume is reserved and attached nowhere
    pattern: /^\| [\da-f-]{36} \|(?:[^|]{0,300}\|)? {1,20}reserved {1,20}\|/
    hints: [' reserved ']
    says: a volume is in the state reserved
    symptom: It can be neither attached nor deleted.
    meaning: That is right for some seconds of an attach, and while its instance is shelved. Else an attach broke off, and its attachment was left in Cinder.
    now:
      - '`openstack --os-volume-api-version 3.27 volume attachment list --volume-id VOLUME`'
      - destructive: <<risk.records>>
        do: 'Only if the instance named there is gone, or `openstack server volume list INSTANCE` lacks the volume: `openstack --os-volume-api-version 3.27 volume attachment delete ATTACHMENT`'
    prevent: Look in the log of nova-compute for why the attach failed.
    source: https://github.com/zonca/jupyterhub-deploy-kubernetes-jetstream/issues/40
    matches:
      - 2026-11-21T12:03:04.123456789Z | 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f | data | reserved | 10 | |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f | data reserved for db | in-use | 10 | |
