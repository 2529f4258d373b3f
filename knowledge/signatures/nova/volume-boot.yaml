# Block device mappings and booting from a volume in Nova.

signatures:
  - id: nova.block-device
    severity: warning
    layer: service
    title: The volume of an instance did not become ready
    pattern: '/did not finish being created even after we waited (?<seconds>\d+) seconds or (?<tries>\d+) attempts|Block Device Mapping is Invalid(?!: (?:failed to get|Boot sequence|You specified more|Missing device))|VolumeNotCreated: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])|finished being created but its status is error/'
    hints:
      - did not finish being created
      - Block Device Mapping is Invalid
      - 'VolumeNotCreated: '
      - finished being created but
    says: the volume of an instance is not ready, or is refused
    symptom: Booting from an image into a volume ends in ERROR.
    meaning: 'After few attempts, with status error: Cinder failed (no back end up, no room in its pool or volume group, Glance not reached), and its log says why. Else copying the image takes longer than `block_device_allocate_retries` times the interval (60 times 3 s). A bare "Mapping is Invalid" can also be a quota of Cinder, or a volume smaller than the image.'
    now:
      - '`openstack volume show VOLUME`: still downloading, or error? On error: `openstack volume service list`, and the logs of cinder-scheduler and cinder-volume'
      - 'Large images: `block_device_allocate_retries = 300` on computes'
      - 'raw images in Ceph are cloned in seconds: `qemu-img convert -O raw`'
      - 'Without Cinder, or to get round it: boot from the image, with "Create New Volume" off in the dashboard'
    prevent: raw images on Ceph; image volume cache.
    source: 'nova: nova/exception.py, conf/compute.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Volume id: 3c4d finished being created but its status is error.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f1e1e admin] nova.exception.VolumeNotCreated: Volume 3fa8 did not finish being created even after we waited 187 seconds or 61 attempts.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] VolumeNotCreated: \u5728\u7b49'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] volume created

  - id: nova.volume-setup
    severity: warning
    layer: service
    title: The volume of a new instance could not be made ready
    pattern: '/aborted: Failure prepping block device|Failure prepping block device\.?$/'
    hints: [Failure prepping block device, 'aborted: Failure prepping block']
    says: 'an instance is given up: its volume is not ready'
    symptom: Instances that boot from a volume end in error; those from an image work.
    meaning: 'Cinder could not make or export the volume: its back end is down or full, or `target_helper` names an iSCSI target that is not installed. Else this host does not reach Cinder or the storage, or iscsid does not run here.'
    now:
      - '`grep -A40 "Instance failed block device setup" /var/log/nova/nova-compute.log`: the real error'
      - '`openstack volume service list`; the log of cinder-volume at that time'
      - 'LVM: `target_helper` (tgtadm or lioadm) and `target_ip_address` in cinder.conf; `nc -z STORAGE 3260` from this host'
    prevent: Make and attach a test volume after each change of the storage.
    source: 'nova: nova/compute/manager.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Failure prepping block device
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Build of instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 aborted: Failure prepping block device.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] Took 2.10 seconds to build block device mappings for instance.

  - id: nova.boot-volume-unseen
    severity: warning
    layer: service
    title: Nova cannot use the volume to boot from
    pattern: '/Block Device Mapping is Invalid: failed to get (?<what>volume|snapshot)/'
    hints: ['is Invalid: failed to get ']
    says: Nova cannot get the {what} to boot from
    symptom: The instance is refused with 400.
    meaning: The id is wrong or of another project; or nova-api does not reach Cinder; or `[cinder] cross_az_attach = false` and the volume is in another zone than the instance.
    now:
      - 'As the same user: `openstack volume show ID -c status -c availability_zone`'
      - 'nova.conf: `cross_az_attach`, `catalog_info` and `os_region_name` in `[cinder]`'
    prevent: The same zones in Nova and Cinder, or `cross_az_attach = true`.
    source: 'nova: nova/exception.py; https://github.com/rcbops/rpc-openstack/issues/2095'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Block Device Mapping is Invalid: failed to get volume 7a1c. (HTTP 400)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Block Device Mapping is Invalid.

  - id: nova.not-bootable
    severity: warning
    layer: service
    title: A volume is not marked as bootable
    pattern: /Block Device (?<volume>\S+) is not bootable/
    hints: [' is not bootable']
    says: volume {volume} is not bootable
    symptom: The instance is refused.
    meaning: Cinder sets the mark only on volumes that are made from an image; this one was made empty, or taken over.
    now:
      - 'It holds a system: `openstack volume set --bootable VOLUME`'
      - 'Else: `openstack volume create --image IMAGE --size SIZE NAME`'
    prevent: Mark volumes when they are imported.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Block Device 3fa85f64-5717-4562-b3fc-2c963f66afa6 is not bootable.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Booting with volume 3fa85f64-5717-4562-b3fc-2c963f66afa6 at /dev/vda

  - id: nova.volume-size-missing
    severity: warning
    layer: service
    title: A volume that Nova is to make has no size
    pattern: /'volume'\)? need to have (?:a )?non-zero size/
    hints: [non-zero size]
    says: the new volume of an instance has no size
    symptom: The instance is refused.
    meaning: A block device from an image, or a blank one, needs `volume_size`; the disk of the flavor does not count.
    now:
      - '`openstack server create --image IMAGE --boot-from-volume GIB …`, or give `volume_size` in the block device mapping'
    prevent: A size in each mapping of a template.
    source: 'nova: nova/compute/api.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Images with destination_type 'volume' need to have a non-zero size specified (HTTP 400)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z the file has a non-zero size

  - id: nova.disks-misdescribed
    severity: warning
    layer: service
    title: The disks of a new instance are wrongly described
    pattern: '/Block Device Mapping is Invalid: (?<why>Boot sequence|You specified more local devices|Missing device UUID)|(?:Ephemeral disks|Swap drive) requested (?:are|is) larger than|Missing imageRef attribute/'
    hints:
      - 'Invalid: Boot sequence'
      - more local devices
      - Missing device UUID
      - Ephemeral disks requested
      - Swap drive requested
      - Missing imageRef attribute
    says: Nova refuses the list of disks ({why})
    symptom: The instance is not made.
    meaning: Exactly one disk must have `boot_index` 0, and the others follow without a gap or have -1; an image beside a boot volume makes two. Local disks may not exceed the flavor or `max_local_block_devices`.
    now:
      - Give `--image` or `--volume`, not both; in Heat and Terraform `boot_index` 0 for the root disk only
      - '`openstack flavor show FLAVOR`: swap and ephemeral'
    prevent: Describe the root disk once.
    source: 'nova: exception.py, compute/api.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Missing imageRef attribute
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Block Device Mapping is Invalid: Boot sequence for the instance and image/block device mapping combination is not valid.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Block Device Mapping is Invalid: failed to get volume 1'

  - id: nova.zones-differ
    severity: warning
    layer: service
    title: An instance and its volume are in different zones
    pattern: /are not in the same availability_zone\. Instance is in (?<own>\S+)\. Volume is in (?<other>[\w-]+)|Instance and volume not in same availability_zone|Server and volumes are not in the same availability zone/
    hints:
      - volume not in same availability_zone
      - volumes are not in the same availability zone
      - are not in the same availability_zone
    says: the instance is in {own}, the volume in {other}
    symptom: The volume is not attached, or the instance is refused.
    meaning: '`[cinder] cross_az_attach = false`, and the zones of Nova and Cinder have other names; that of Cinder is `nova` by default.'
    now:
      - '`openstack availability zone list --compute`, and with `--volume`'
      - Make the volume with `--availability-zone ZONE`; or, with one storage for all, `cross_az_attach = true`
    prevent: '`backend_availability_zone` in cinder.conf named as the zones of Nova.'
    source: 'nova: nova/volume/cinder.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Invalid volume: Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 and volume 9b2d1c70-44aa-4e0b-8d11-6f0e5a7c2b19 are not in the same availability_zone. Instance is in az1. Volume is in nova'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Instance and volume not in same availability_zone
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.api.openstack.wsgi [req-0f0f1e1e admin] cinder.cross_az_attach = False log_opt_values

  - id: nova.root-volume
    severity: warning
    layer: service
    title: The volume that an instance boots from cannot be swapped
    pattern: /Cannot detach a root device volume|Unable to rebuild with a different image for a volume-backed server|Can't detach root device volume/
    hints: [Can't detach root device, Cannot detach a root device, different image for a volume-backed]
    says: the root volume cannot be detached or rebuilt
    symptom: The request is refused.
    meaning: Nova never detaches a root volume, and puts a new image on it only since Zed, with API 2.93.
    now:
      - 'To repair it: `openstack --os-compute-api-version 2.87 server rescue --image RESCUE-IMAGE ID`'
      - destructive: <<risk.deletion>>
        do: 'To replace its content, which erases all data on it: `openstack --os-compute-api-version 2.93 server rebuild --reimage-boot-volume --image IMAGE ID`'
      - destructive: <<risk.deletion>>
        do: 'To free it: delete the instance, once `delete_on_termination` is surely false'
    prevent: Keep data on volumes of their own.
    source: 'nova: nova/api/openstack/compute/volume_attachments.py, nova/compute/api.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Cannot detach a root device volume'
      - "2026-11-21T12:03:04.123456789Z ERROR (Forbidden): Can't detach root device volume (HTTP 403)"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Detaching volume 3fa85f64-5717-4562-b3fc-2c963f66afa6

  - id: nova.not-rescuable
    severity: info
    layer: service
    title: An instance on a volume cannot be rescued this way
    pattern: /Cannot rescue a volume-backed instance/
    hints: [Cannot rescue a volume-backed]
    says: rescue is refused for a boot volume
    symptom: The rescue system does not start.
    meaning: That needs API 2.87 (Ussuri) and a rescue image with `hw_rescue_device` or `hw_rescue_bus`.
    now:
      - '`openstack image set --property hw_rescue_device=disk --property hw_rescue_bus=virtio IMAGE`'
      - '`openstack --os-compute-api-version 2.87 server rescue --image IMAGE ID`'
    prevent: Keep such an image.
    source: 'nova: compute/api.py, doc/source/user/rescue.rst'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Instance 7d1e cannot be rescued: Cannot rescue a volume-backed instance'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Rescuing instance 7d1e
