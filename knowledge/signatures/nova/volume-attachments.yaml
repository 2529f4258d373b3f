# Nova reaching Cinder to attach, detach and grow volumes.

signatures:
  - id: nova.cinder-away
    severity: warning
    layer: service
    title: Nova does not reach Cinder
    pattern: /Connection to cinder host failed/
    hints: [Connection to cinder host failed]
    says: no connection to Cinder
    symptom: Attach, detach and boot from a volume fail.
    meaning: cinder-api is down, or the catalogue has an address that this host cannot reach or resolve. Nova takes the public one unless it is told otherwise.
    now:
      - '`openstack endpoint list --service volumev3`, and curl that address from this host; `[cinder] catalog_info = volumev3::internalURL`'
      - 'A certificate error in the rest of the line: set `[cinder] cafile`. Refused or timed out: check cinder-api and its load balancer'
    prevent: Check the endpoints from a compute host.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Connection to cinder host failed: Unable to establish connection'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Attaching volume 5c1d to /dev/vdb

  - id: nova.cinder-too-old
    severity: warning
    layer: service
    title: Nova does not find the API of Cinder that it needs
    pattern: /Nova does not support Cinder API version|Cinder API version \S{1,200} is not available/
    hints: [Nova does not support Cinder API version, Cinder API version]
    says: the version of Cinder's API does not fit
    symptom: Volumes are not attached.
    meaning: '`[cinder] catalog_info` or the catalogue still names v1 or v2, or Cinder is older than Nova.'
    now:
      - '`openstack endpoint list --service volumev3`; set `catalog_info = volumev3::internalURL`, or remove the option; upgrade Cinder first'
    prevent: Remove old endpoints at each upgrade.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Nova does not support Cinder API version 2
      - 2026-11-21T12:03:04.123456789Z Cinder API version 3.44 is not available.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z catalog_info = volumev3::publicURL

  - id: nova.service-user
    severity: warning
    layer: service
    title: Nova is to send a service token and has no log-in for it
    pattern: /Unable to load auth from \[service_user\] configuration|Service user token configuration is required|send_service_user_token option was requested, but no service auth/
    hints:
      - no service auth could be loaded
      - Unable to load auth from [service_user]
      - Service user token configuration
    says: Nova or Cinder cannot log in as [service_user]
    symptom: Volumes cannot be detached; long migrations and snapshots fail when the token of the user ends.
    meaning: '`send_service_user_token = true` stands in `[service_user]` without `auth_type`.'
    now:
      - '`auth_type = password`, `auth_url`, `username`, `password`, `project_name` and both domains in `[service_user]`; restart Nova'
      - '`openstack role add --user nova --project service service`'
    prevent: '`nova-status upgrade check`; the section on API and compute hosts alike.'
    source: 'nova: nova/service_auth.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] The [service_user] send_service_user_token option was requested, but no service auth could be loaded.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to load auth from [service_user] configuration. Ensure "auth_type" is set.
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | Details:  Service user token configuration is required for all Nova |'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] service_user.auth_type = password log_opt_values

  - id: nova.device-name
    severity: warning
    layer: service
    title: The device name for a volume is refused
    pattern: /The supplied device path \((?<device>\S{1,200})\) is invalid|The supplied device path \(\S{1,200}\) is in use/
    hints: [The supplied device path (]
    says: '{device} is invalid or taken'
    symptom: The volume is not attached.
    meaning: The name must look like /dev/vdb and be free in Nova's records, in which a failed attach may have left it. With KVM the guest chooses its own name anyway.
    now:
      - '`openstack server add volume SERVER VOLUME` without `--device`; `openstack server volume list SERVER`'
    prevent: Find disks in the guest under /dev/disk/by-id.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The supplied device path (vdb) is invalid. (HTTP 400)
      - 2026-11-21T12:03:04.123456789Z The supplied device path (/dev/vdb) is in use. (HTTP 409)
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Ignoring supplied device name: /dev/vdb'

  - id: nova.too-many-disks
    severity: warning
    layer: service
    title: An instance has as many disks as it may
    pattern: /The maximum allowed number of disk devices|No free disk device names for prefix/
    hints: [The maximum allowed number of disk devices, No free disk device names for prefix]
    says: no further disk can be attached
    symptom: The volume is not attached.
    meaning: '`[compute] max_disk_devices_to_attach` is reached, or the bus is full: IDE has four places, and each virtio disk takes a PCI slot.'
    now:
      - Raise the option on the compute hosts; for many disks use an image with `hw_disk_bus=scsi` and `hw_scsi_model=virtio-scsi`
    prevent: Use few large volumes.
    source: 'nova: nova/exception.py; nova (Queens): nova/virt/libvirt/blockinfo.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The maximum allowed number of disk devices (26) to attach to a single instance has been exceeded.
      - 2026-11-21T12:03:04.123456789Z No free disk device names for prefix 'hd'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Attaching volume 5c1d to /dev/vdz

  - id: nova.volume-attached
    severity: warning
    layer: service
    title: Nova has a volume as attached already
    pattern: '/Invalid volume: volume (?<volume>\S+) (?:is )?already attached|volume \S{1,40} is already attached to instances: /'
    hints: [is already attached to instances, already attached]
    says: Nova has volume {volume} as attached
    symptom: The volume cannot be attached, though Cinder may show it as available.
    meaning: It is attached; or a detach broke off, or its state was reset in Cinder only, and Nova kept its record.
    now:
      - '`openstack server volume list SERVER` against `openstack volume show VOLUME -c attachments`; `virsh domblklist INSTANCE`'
      - '`openstack server remove volume SERVER VOLUME`, then attach again'
    prevent: Detach through Nova; do not reset the state of attached volumes.
    source: 'nova: nova/compute/api.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z volume 7c1e0a52-93b4-4d6e-8f10-2a5b6c7d8e9f is already attached to instances: 7c1e0a52-93b4-4d6e-8f10-2a5b6c7d8e9f'
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Invalid volume: volume 3fa85f64-5717-4562-b3fc-2c963f66afa6 already attached'
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Invalid volume: volume 3fa85f64-5717-4562-b3fc-2c963f66afa6 is already attached to instances: 9b2d1c70-44aa-4e0b-8d11-6f0e5a7c2b19'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Attaching volume 3fa85f64-5717-4562-b3fc-2c963f66afa6 to /dev/vdb

  - id: nova.multiattach
    severity: warning
    layer: service
    title: A volume for several instances is refused
    pattern: /Multiattach volumes are only supported starting with|has 'multiattach' set, which is not supported/
    hints: [Multiattach volumes are only, has 'multiattach' set]
    says: a multiattach volume is refused
    symptom: The volume is not attached.
    meaning: The client asks with an API before 2.60. Else the hypervisor of the instance cannot share disks.
    now:
      - '`openstack --os-compute-api-version 2.60 server add volume SERVER VOLUME`'
    prevent: '`OS_COMPUTE_API_VERSION=2.60` or later for scripts.'
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Multiattach volumes are only supported starting with compute API version 2.60.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Cannot attach one or more volumes to multiple instances'

  - id: nova.device-busy
    severity: warning
    layer: service
    title: A guest does not let go of a disk or a network card
    pattern: /Guest refused to detach volume (?<volume>\S+)|Device detach failed for (?<device>\S+?):|Run out of retry while detaching device|Unable to detach (?:the device from the live config|from guest transient domain)|DeviceDetachFailed|is already in the process of unplug|Waiting for libvirt event about the detach of device[^\n]{1,200} is timed out/
    hints:
      - Run out of retry while detaching
      - 'Unable to detach '
      - DeviceDetachFailed
      - in the process of unplug
      - event about the detach of
      - Guest refused to detach
      - Device detach failed for
    says: an instance does not release {volume}{device}
    symptom: The volume stays attached.
    meaning: The system inside still boots, has hung, has the disk mounted or does not know hot unplug.
    now:
      - Unmount it inside the instance, detach again
      - 'Hung: `openstack server stop ID`, then detach'
    prevent: Attach and detach when the guest has booted.
    source: 'nova: nova/virt/libvirt/driver.py, _detach_with_retry()'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Run out of retry while detaching device vdb with device alias virtio-disk1 from instance 3f from the live domain config.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to detach the device from the live config.
      - 2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [None req-0f0f1e1e admin] Guest refused to detach volume 3fa85f64
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f1e1e admin] Detaching volume 3fa85f64

  - id: nova.volume-not-grown
    severity: warning
    layer: storage
    title: A volume has grown, and its instance was not told
    pattern: /Extend volume failed, volume_id=/
    hints: ['Extend volume failed, volume_id=']
    says: the attached volume is not extended on the host
    symptom: The guest sees the old size.
    meaning: 'The rescan on the compute host failed: a path is down, or this driver cannot extend while it is attached.'
    now:
      - The rest of the line says why. `openstack server reboot --hard ID`, or detach and attach; then grow partition and file system in the guest
    prevent: Check the paths before extending.
    source: 'nova: nova/compute/manager.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Extend volume failed, volume_id=5c1d, reason: device not found'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Cinder extended volume 5c1d; extending it to detect new size

  - id: nova.encrypted-not-grown
    severity: warning
    layer: service
    title: Nova cannot look into an encrypted volume that has grown
    pattern: /find the payload_offset for LUKSv1 encrypted disk/
    hints: [payload_offset for LUKSv1]
    says: an encrypted volume is not extended in its instance
    symptom: Cinder shows the new size, the instance the old one.
    meaning: nova-compute runs `qemu-img info` on the volume itself. For Ceph it needs ceph.conf and the keyring of the user of Cinder; the secret in libvirt is not enough.
    now:
      - 'Where nova-compute runs: `qemu-img info rbd:POOL/VOLUME:id=cinder`; put the keyring into /etc/ceph'
      - '`openstack server reboot --hard ID` shows the new size'
    prevent: The keyring on all compute hosts.
    source: 'nova: nova/virt/libvirt/driver.py; https://github.com/vexxhost/atmosphere/issues/1183'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unknown error when attempting to find the payload_offset for LUKSv1 encrypted disk rbd:volumes/volume-1.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] LUKSv1 encrypted disk attached
