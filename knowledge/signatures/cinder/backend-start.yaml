# Back ends and drivers of Cinder that do not start or are down.

signatures:
  - id: cinder.backend-down
    severity: critical
    layer: service
    title: A back end of Cinder is down
    pattern: '/reporting problems, not sending heartbeat|driver (?:\S+ )?is uninitialized|Unable to update stats.*(?:non-initialized|driver is uninitialized)|Update driver status failed: [^\n]{0,80}is uninitialized/i'
    hints: [Update driver status failed, not sending heartbeat, is uninitialized, Unable to update stats]
    says: a back end of Cinder is down
    symptom: 'Its volumes (of cinder-backup: backups) cannot be created or attached; attached ones work on.'
    meaning: 'The driver could not start or reach its store: the volume group is missing (one on a loop device is gone after a reboot), the keyring or pool of Ceph is wrong, or a share is not mounted. The first error after the start of cinder-volume says which. Of cinder-backup: its `backup_driver` (Swift by default) does not reach its store.'
    now:
      - '`openstack volume service list`'
      - First error after its start in cinder-volume.log; then `systemctl restart cinder-volume`
      - 'LVM: `vgs` must show the `volume_group` of cinder.conf. On a loop device (Packstack, DevStack): `losetup -f FILE; vgchange -ay`'
      - destructive: <<risk.disk>>
        do: 'A new group: `vgcreate cinder-volumes /dev/DISK` overwrites that disk; look with `lsblk -f` first'
      - 'Ceph: python3-rbd must be installed, and `rbd --id cinder ls POOL` must work as the user cinder'
    prevent: cinder-volume starts after its store.
    source: 'cinder: cinder/service.py, volume/manager.py'
    audit: [OS04]
    atLeast: 2
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Update driver status failed: (config name lvm) is uninitialized.'
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.service [None req-0f0f1e1e admin] Manager for service cinder-volume ctl1@rbd is reporting problems, not sending heartbeat. Service will appear "down".
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder [None req-0f0f1e1e admin] Driver initialization completed successfully.

  - id: cinder.host-of-volume-gone
    severity: warning
    layer: service
    title: Cinder has no volume service on this host
    pattern: /Service cinder-volume could not be found on host/
    hints: [Service cinder-volume could not be found]
    says: Cinder has no volume service of that name
    symptom: Its volumes cannot be changed, backed up or deleted; a command that names it is refused.
    meaning: The host or the section of the back end was renamed; each volume records HOST@BACKEND. In a typed command the name often lacks its @BACKEND.
    now:
      - '`openstack volume service list`; if the storage is the same, after a dump of the database: `cinder-manage volume update_host --currenthost OLD@BACKEND#POOL --newhost NEW@BACKEND#POOL`, once for each pool. The new name is written unchecked'
    prevent: A fixed `backend_host` for shared storage.
    source: 'cinder: cinder/exception.py, cinder/cmd/manage.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.ServiceNotFound: Service cinder-volume could not be found on host ctl1@lvm.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Service cinder-volume is up

  - id: cinder.no-backend-started
    severity: critical
    layer: service
    title: cinder-volume does not start a back end
    pattern: /Configuration for cinder-volume does not specify "enabled_backends"|No volume service\(s\) started successfully|Volume service (?<backend>\S+) failed to start/
    hints: [does not specify "enabled_backends", No volume service(s) started, 'Volume service ']
    vague: true
    says: cinder-volume does not start its back end {backend}
    symptom: cinder-volume ends, or a back end is missing in the list of services.
    meaning: '"Does not specify": `enabled_backends` is missing in `[DEFAULT]` of cinder.conf. Else the traceback says why: mostly a section that is not there, a `volume_driver` or target helper that cannot be loaded, or a database that does not answer.'
    now:
      - '`grep -nE "^\[|^enabled_backends|^volume_driver" /etc/cinder/cinder.conf`'
      - The traceback below "failed to start" names the driver or library that is missing
    prevent: A section for each back end; no driver options in `[DEFAULT]`.
    source: 'cinder: cinder/cmd/volume.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR cinder.cmd.volume [req-1 - - - - -] Configuration for cinder-volume does not specify "enabled_backends". Using DEFAULT section to configure drivers is not supported since Ocata.
      - 2026-11-21 12:03:04.123 7 ERROR cinder.cmd.volume [req-1 - - - - -] Volume service ctl1@lvm failed to start.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.service [req-1 - - - - -] Starting cinder-volume node (version 24.0.0)

  - id: cinder.driver-not-ready
    vague: true
    severity: warning
    layer: storage
    title: A back end of Cinder did not start
    pattern: '/Manager for service \S+ (?<peer>\S+) is not working|Volume driver (?<driver>\S+) not initialized|Failed to initialize driver|Volume driver not ready\.|Error encountered during initialization of driver: (?<old>\w{1,60})/'
    hints:
      - during initialization of driver
      - Volume driver not ready
      - 'Manager for service '
      - ' not initialized'
      - Failed to initialize driver
    says: the volume back end {peer}{driver}{old} did not start
    symptom: No volumes can be made or attached there.
    meaning: The driver failed when cinder-volume started, or has not finished its start. Mostly its volume group, keyring or share is missing.
    now:
      - 'The first ERROR after the last start in cinder-volume.log says why: volume group, keys of Ceph, export of NFS'
      - 'LVM: `vgs` must list `volume_group`; a loop device is gone after a boot. Ceph: `sudo -u cinder rbd --id USER ls POOL`'
      - 'Mended: `systemctl restart cinder-volume`'
    prevent: '`After=` the storage in the unit of cinder-volume.'
    source: 'cinder: cinder/volume/manager.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error encountered during initialization of driver: LVMISCSIDriver'
      - '2026-11-21T12:03:04.123456789Z cinder.exception.DriverNotInitialized: Volume driver not ready.'
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [req-0f0f1e1e admin] Failed to initialize driver.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.manager [req-0f0f1e1e admin] Driver initialization completed successfully.

  - id: cinder.driver-without-path
    severity: critical
    layer: storage
    title: The driver of a back end is not named by its class
    pattern: '/Volume service (?<backend>\S{1,200}) failed to start\.: ValueError: Empty module name/'
    hints: ['ValueError: Empty module name']
    says: volume_driver of {backend} is no path of a class
    symptom: The back end does not start.
    meaning: '`volume_driver` is empty or a short name such as lvm.'
    now:
      - '`volume_driver = cinder.volume.drivers.lvm.LVMVolumeDriver`, `….rbd.RBDDriver` or `….nfs.NfsDriver`'
    prevent: Copy the name from the manual of the driver.
    source: 'cinder: volume/manager.py; seen with Cinder 26.0.0'
    audit: [OT34]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Volume service ctl1@lvm failed to start.: ValueError: Empty module name'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Empty module name'

  - id: cinder.driver-option-missing
    severity: warning
    layer: service
    title: The driver of a back end lacks an option
    pattern: /\b(?<option>(?:san|netapp|hpe3par|pure|nas)_\w{0,40}(?:ip|login|password|hostname|token)) is not set|Specify san_password or san_private_key|is not valid for configuration option "(?<name>\w{1,60})"/
    hints:
      - _ip is not set
      - _login is not set
      - _password is not set
      - _hostname is not set
      - _token is not set
      - Specify san_password
      - is not valid for configuration option
    says: 'the driver of a back end lacks an option: {option}{name}'
    symptom: The back end stays down.
    meaning: The option is missing, empty, or stands in `[DEFAULT]`, which a back end does not read.
    now:
      - Write it into the section that `enabled_backends` names, and restart cinder-volume
    prevent: All options of a driver in its section.
    source: 'cinder mitaka: cinder/volume/drivers/datera.py; cinder: cinder/exception.py; cinder: cinder/volume/drivers/san/san.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.InvalidInput: Invalid input received: san_ip is not set.'
      - '2026-11-21T12:03:04.123456789Z cinder.exception.InvalidConfigurationValue: Value "" is not valid for configuration option "rbd_pool"'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z san_ip = 10.0.0.9

  - id: cinder.driver-unsupported
    severity: critical
    layer: service
    title: A driver of Cinder is marked as unsupported
    pattern: /Unsupported drivers are disabled/
    hints: [Unsupported drivers are disabled]
    says: the driver is switched off in this release
    symptom: After an upgrade the back end is down.
    meaning: Its maker no longer tests it. It may be removed in a later release.
    now:
      - '`enable_unsupported_driver = true` in the section of the back end; restart cinder-volume'
    prevent: Read the release notes of the driver before an upgrade.
    source: 'Cinder: cinder/volume/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Unsupported drivers are disabled. You can re-enable by adding enable_unsupported_driver=True to the driver section in cinder.conf
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Driver initialization completed successfully.

  - id: cinder.no-active-active
    severity: critical
    layer: service
    title: The driver of Cinder cannot run in a cluster
    pattern: /Active-Active configuration is not currently supported by driver (?<driver>[\w.]{1,120}\w)/
    hints: [Active-Active configuration is not]
    says: '{driver} does not run with `cluster`'
    symptom: The back end does not start.
    meaning: '`cluster` is set in `[DEFAULT]` of cinder.conf. It counts for all back ends of this service, and the drivers for LVM and NFS do not support it. If you do not use LVM: it is the default driver, taken when `enabled_backends` names a section that is missing or has no `volume_driver`.'
    now:
      - 'Not the driver that you meant: compare `enabled_backends` with the names of the sections'
      - Else remove `cluster`, or run this back end in a cinder-volume of its own without it
    prevent: Set `cluster` only where all drivers support it, as that of Ceph.
    source: 'Cinder: cinder/volume/manager.py'
    matches:
      - 2026-11-21 04:20:01.513 29382 ERROR cinder.volume.manager [-] Active-Active configuration is not currently supported by driver cinder.volume.drivers.lvm.LVMVolumeDriver.
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Active-Active configuration is not currently supported by driver cinder.volume.drivers.nfs.NfsDriver.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Starting volume driver RBDDriver (1.3.0)

  - id: cinder.versions-pinned
    severity: critical
    layer: service
    title: Cinder takes some of its services for another release
    pattern: /Versioned Objects in DB are capped to unknown version (?<version>\d+\.\d+)|One of (?<service>cinder-\w+) services is too old to accept/
    hints: [capped to unknown version, services is too old to accept]
    says: 'Cinder finds a version that does not fit: {version}{service}'
    symptom: After an upgrade a service does not start, or some requests fail.
    meaning: Cinder speaks the lowest version in its table of services, and records of hosts that are long gone count too. A service that was started before the others were upgraded keeps that version until its restart. Or this host still has older packages than all the others.
    now:
      - '`cinder-manage service list` shows the versions'
      - 'For each one that is gone: `cinder-manage service remove BINARY HOST`; then restart all services of Cinder'
    prevent: Remove dead services before an upgrade; restart all once more after it.
    source: 'cinder: cinder/exception.py, cinder/rpc.py'
    matches:
      - '2026-11-21 12:03:04.123 7 CRITICAL cinder [req-1 - - - - -] Unhandled error: cinder.exception.CappedVersionUnknown: Unrecoverable Error: Versioned Objects in DB are capped to unknown version 1.38. Most likely your environment contains only new services'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.rpc [req-1 - - - - -] Automatically selected cinder-scheduler objects version 1.38 as minimum service version.

  - id: cinder.backend-answer
    severity: warning
    layer: storage
    title: The storage behind Cinder refuses
    pattern: '/Bad or unexpected response from the storage volume backend API: (?<answer>[^\n]{1,200})/'
    hints: [Bad or unexpected response from the storage]
    says: 'the storage answers: {answer}'
    symptom: The volume ends in error.
    meaning: 'Cinder passes on what its driver met: a wrong address, account or pool in the section of the back end, or a limit of the storage.'
    now:
      - '`openstack --os-volume-api-version 3.3 volume message list`; the lines before this one in the log of cinder-volume'
    prevent: A driver of the release that the storage is made for.
    source: 'cinder: exception.py'
    general: kind
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Bad or unexpected response from the storage volume backend API: pool fast is unknown'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Response from the storage volume backend API: 200'

  - id: cinder.netapp-licence
    severity: warning
    layer: storage
    title: A NetApp system lacks the licence for what Cinder asks
    pattern: /NetApp (?:API|api) failed\. Reason - \w{1,20}:(?<why>[^\n]{0,120}?[Ll]icen[sc]e[^\n]{0,60})/
    hints: [NetApp API failed, NetApp api failed]
    says: 'the NetApp system refuses: {why}'
    symptom: Snapshots, clones or new volumes end in error.
    meaning: The licence of a feature is missing on the storage system, or has run out. Snapshots and clones of Cinder need FlexClone.
    now:
      - 'On the storage system: `system license show`; add or renew the licence, and make the snapshot or volume again'
    prevent: Watch the end dates of licences.
    source: 'Cinder: volume/drivers/netapp/dataontap/client/api.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR cinder.volume.manager [-] NaApiError: NetApp API failed. Reason - 14956:Clone operation failed: FlexClone not licensed.'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR cinder.volume.manager [-] NaApiError: NetApp API failed. Reason - 13005:Unable to find API'
