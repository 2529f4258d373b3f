# The RBD and NFS drivers of Cinder.

signatures:
  - id: cinder.ceph-unreachable
    severity: critical
    layer: service
    title: <<ceph.unusable-title>>
    pattern: <<ceph.unusable-pattern>>
    hints: [<<ceph.unusable-hints>>]
    programs: /cinder/
    says: a client cannot use Ceph
    ends: silence
    symptom: 'What this client keeps in Ceph fails: in a cloud, volumes and images.'
    meaning: 'Mostly /etc/ceph/ceph.client.NAME.keyring is missing or not readable for the service, or `rbd_user` (Glance: `rbd_store_user`) is not set or wrong. Else the pool does not exist, ceph.conf is missing, or the monitors are not reached. ObjectNotFound after it has connected: the object that it asked for is not there.'
    now:
      - 'As the user of the service, in its container if it has one: `ceph -s --connect-timeout 5 --id cinder`'
      - /etc/ceph/ceph.client.NAME.keyring must be readable for that user and have the key of `ceph auth get client.NAME`
      - '`rbd_user` (without "client."), `rbd_pool` and `rbd_ceph_conf` belong in the section of the back end; `ceph osd pool ls`'
      - 'Timed out: `mon_host` in ceph.conf; `nc -vz MONITOR 3300`'
    prevent: All monitors in ceph.conf.
    source: 'cinder: cinder/volume/drivers/rbd.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.drivers.rbd [None req-0f0f1e1e admin] Error connecting to ceph cluster.: rados.ObjectNotFound: [errno 2] RADOS object not found'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [errno 13] RADOS permission denied (error connecting to the cluster)
      - 2026-11-21 12:03:04.123 4711 INFO cinder [None req-0f0f1e1e admin] connected to ceph

  - id: cinder.no-rbd-library
    severity: warning
    layer: service
    title: Cinder lacks the libraries of Ceph
    pattern: /rados and rbd python libraries not found/
    hints: [rbd python libraries not found]
    instead: [nova.rbd-library, cinder.backend-answer]
    says: Python does not find rados and rbd
    symptom: The back end for Ceph stays down.
    meaning: python3-rados and python3-rbd are not installed, or the virtual environment of Cinder does not see the packages of the system.
    now:
      - Install python3-rbd and ceph-common; `python3 -c "import rados, rbd"` with the Python of Cinder; restart cinder-volume
    prevent: Install the client of Ceph with Cinder.
    source: 'openstack/cinder: cinder/volume/drivers/rbd.py'
    matches:
      - '2026-11-21 12:03:04.123 2201 ERROR cinder.volume.manager VolumeBackendAPIException: Bad or unexpected response from the storage volume backend API: rados and rbd python libraries not found'
    nearMisses:
      - 2026-11-21 12:03:04.123 2201 INFO cinder.volume.manager [-] Starting volume driver RBDDriver (1.3.0)

  - id: cinder.no-rbd-command
    severity: warning
    layer: storage
    title: A host lacks the command rbd
    pattern: /ceph-common package is not installed/
    hints: [ceph-common package is not installed]
    says: the command rbd is not found
    symptom: The volume cannot be mapped on this host.
    meaning: os-brick maps it with `rbd`, which is not installed or not in the path of the service.
    now:
      - '`apt install ceph-common` on the host that logs it'
    prevent: Install it wherever volumes of Ceph are attached.
    source: 'os-brick: initiator/connectors/rbd.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] os_brick.exception.BrickException: ceph-common package is not installed.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ceph-common is already the newest version

  - id: cinder.old-rbd-clones
    severity: info
    layer: storage
    title: Ceph makes clones in the old way
    pattern: /Not using v2 clone API/
    hints: [Not using v2 clone API]
    says: Cinder clones volumes in the old way of RBD
    symptom: Volumes work. Deleting what has clones takes longer or is refused.
    meaning: The cluster still lets in clients older than Mimic.
    now:
      - '`ceph features`; if no client is older: `ceph osd set-require-min-compat-client mimic`'
    prevent: Raise it after an upgrade of the clients.
    source: 'cinder: volume/drivers/rbd.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Not using v2 clone API, please upgrade to mimic+ and set the OSD minimum client compat version to mimic for better performance, fewer deletion issues
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Using v2 Clone API

  - id: cinder.replicated-multiattach
    severity: warning
    layer: storage
    title: A volume type on Ceph asks for replication and multiattach
    pattern: /Replication and Multiattach are mutually exclusive/
    hints: [Replication and Multiattach are mutually exclusive]
    says: a volume on Ceph cannot be both replicated and attached several times
    symptom: Volumes of this type go to "error".
    meaning: Mirroring needs the exclusive lock of RBD, which several writers cannot have.
    now:
      - '`openstack volume type unset --property multiattach TYPE`, or `replication_enabled`'
    prevent: One type for each.
    source: 'cinder: volume/drivers/rbd.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RBD Cinder driver failure: Replication and Multiattach are mutually exclusive.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RBD: Replication is not enabled.'

  - id: cinder.no-share
    severity: critical
    layer: storage
    title: Cinder mounts no NFS share
    pattern: /No mounted (?:NFS )?shares found|NfsNoSharesMounted|(?:NFS|Remote) config file at (?<file>\S+) doesn't exist/
    hints: ['No mounted ', NoSharesMounted, ' config file at ']
    says: no NFS share is mounted for Cinder ({file})
    symptom: No volumes can be made.
    meaning: nfs_shares_config is missing or empty, the export does not let this host in, or nfs-common is not installed. The option names a file that lists the shares, not a share.
    now:
      - '`HOST:/export`, one a line, in the file of nfs_shares_config; owner root:cinder, mode 0640'
      - '`showmount -e HOST; mount -t nfs HOST:/export /mnt` by hand'
    prevent: The export for all hosts with cinder-volume and nova-compute.
    source: 'cinder manual: NFS driver'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [req-0f0f1e1e admin] NfsNoSharesMounted: No mounted NFS shares found'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.manager [req-0f0f1e1e admin] Driver initialization completed successfully.

  - id: cinder.share-unfit
    severity: warning
    layer: service
    title: Cinder cannot use an NFS share
    pattern: /Share (?<share>\S{1,200}) ignored due to invalid format|There is no share which can host|Snapshots are not supported with nas_secure_file_operations/
    hints: [ignored due to invalid format, no share which can host, Snapshots are not supported with nas_]
    says: the NFS driver refuses a share {share}
    symptom: The back end is down, or new volumes go to "error".
    meaning: 'Invalid format: a line of the file in `nfs_shares_config` is not `HOST:/PATH`. No share can host: each is too full, or over `max_over_subscription_ratio`. Snapshots: they need `nas_secure_file_operations = false`.'
    now:
      - Mend the file or the option; restart cinder-volume
      - '`df -h /var/lib/cinder/mnt/*`'
    prevent: Try each share with `mount` before it is named.
    source: 'Cinder: cinder/volume/drivers/remotefs.py, nfs.py; cinder/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Share 10.2.0.5/volumes ignored due to invalid format. Must be of form address:/export.
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] NfsNoSuitableShareFound: There is no share which can host 50G'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Share 10.2.0.5:/volumes mounted.

  - id: cinder.share-not-writable
    severity: warning
    layer: service
    title: Cinder or Nova may not use the files on an NFS share
    pattern: /(?:Permission denied|Operation not permitted)[^\n]{0,40}\/(?:cinder|nova)\/(?:mnt|backup_mount)\/[\da-f]{4}|\/(?:cinder|nova)\/(?:mnt|backup_mount)\/[\da-f]{4}[^\n]{0,200}(?:Permission denied|Operation not permitted|Read-only file system)/
    hints: [cinder/mnt/, nova/mnt/, cinder/backup_mount/]
    says: a file on the share may not be opened or changed
    instead: [service.file-denied]
    symptom: Volumes or backups go to "error", or cannot be attached.
    meaning: 'The export turns root into nobody (`root_squash` is the default) or lacks `rw`; or its directory does not belong to the number that the user cinder has on the client. On compute hosts: QEMU is not in the group of the files, or SELinux forbids NFS.'
    now:
      - 'On the server: `rw,no_root_squash` for the hosts of the cloud in /etc/exports, `exportfs -ra`; `chown UID:GID DIRECTORY` with the numbers of `id cinder`'
      - 'In the section of the back end: `nas_secure_file_operations = false` and `nas_secure_file_permissions = false` (files are then open to all who mount it)'
      - 'With SELinux: `setsebool -P virt_use_nfs on`'
    prevent: The same numbers for cinder, nova and qemu on all hosts.
    source: 'Cinder: cinder/volume/drivers/nfs.py, remotefs.py; exports(5)'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] PermissionError: [Errno 13] Permission denied: '/var/lib/cinder/mnt/3f1c0a/volume-77'"
      - "2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] chmod: changing permissions of '/var/lib/cinder/mnt/3f1c0a': Operation not permitted"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Already mounted: /var/lib/cinder/mnt/3f1c0a'

  - id: cinder.nas-switch-word
    severity: critical
    layer: storage
    title: A switch of the NFS driver has a word that it does not take
    pattern: /NAS config '(?<setting>\w{1,40}=[^']{0,40})' invalid/
    hints: [NAS config ']
    says: the NFS driver refuses {setting}
    symptom: The back end does not start.
    meaning: 'These two options are no ordinary switches: yes, no, 1 and 0 do not count.'
    now:
      - Write `auto`, `true` or `false`, and restart cinder-volume
    prevent: Write true and false.
    source: 'cinder: volume/drivers/remotefs.py; seen with Cinder 26.0.0'
    audit: [OT36]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] NAS config 'nas_secure_file_operations=yes' invalid. Must be 'auto', 'true', or 'false'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] NAS config: {'nas_secure_file_operations': 'auto'}"

  - id: cinder.nfs-extend-attached
    severity: warning
    layer: service
    title: A volume on NFS cannot grow while it is attached
    pattern: /Cannot extend volume \S{1,200} while it is attached/
    hints: ['Cannot extend volume ']
    says: a volume on NFS cannot grow while it is attached
    symptom: The volume goes to "error_extending".
    meaning: QEMU holds the file, and this driver does not ask Nova to grow it.
    now:
      - destructive: <<risk.state>>
        do: 'If the volume is now in error_extending and still attached, as admin: `openstack volume set --state in-use VOLUME`'
      - Detach it, extend it, and attach it again
    prevent: Extend such volumes while they are detached.
    source: 'cinder: cinder/volume/drivers/nfs.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.ExtendVolumeError: Cannot extend volume 3f while it is attached.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Extend volume completed successfully.

  - id: cinder.nfs-snapshots-off
    severity: warning
    layer: service
    title: Snapshots are switched off for NFS
    pattern: /NFS driver snapshot support is disabled in cinder\.conf/
    hints: [NFS driver snapshot support is disabled]
    says: the NFS back end makes no snapshots
    symptom: Snapshots go to "error", and so do images of instances that boot from such a volume.
    meaning: '`nfs_snapshot_support` is false unless it is set.'
    now:
      - 'In the section of the back end: `nfs_snapshot_support = true` and `nas_secure_file_operations = false`; restart cinder-volume'
      - 'Volumes are then handled as root: export the share to the hosts of the cloud only'
    prevent: Decide it when the back end is set up.
    source: 'cinder: cinder/volume/drivers/nfs.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR oslo_messaging.rpc.server [req-1 - - - - -] cinder.exception.VolumeDriverException: Volume driver reported an error: NFS driver snapshot support is disabled in cinder.conf.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.volume.manager [req-1 - - - - -] Create snapshot completed successfully

  - id: cinder.nova-refuses-snapshot
    severity: warning
    layer: service
    title: Nova did not do its part of a snapshot on NFS
    pattern: /Timed out while waiting for Nova update for|Nova returned "error" status while creating snapshot/
    hints:
      - Timed out while waiting for Nova update for
      - Nova returned "error" status while creating snapshot
    says: Nova did not do its part of a snapshot on NFS
    symptom: The snapshot of an attached volume fails, or is not deleted.
    meaning: QEMU has the file open, so Nova makes the snapshot and reports back. It failed, or does not reach Cinder.
    now:
      - The log of nova-compute of that instance; `[nova]` in cinder.conf needs an account with the role admin
      - 'Do not delete files on the share: they are a chain'
    prevent: Snapshots of detached volumes need no Nova.
    source: 'cinder: cinder/volume/drivers/remotefs.py'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.RemoteFSException: Timed out while waiting for Nova update for creation of snapshot 3f.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Create snapshot completed successfully.
