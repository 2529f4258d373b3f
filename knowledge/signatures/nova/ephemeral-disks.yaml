# Disks of Nova instances in files, LVM or Ceph.

signatures:
  - id: nova.disk-store-unnamed
    severity: warning
    layer: service
    title: Nova is not told where to put disks
    pattern: /You should specify (?<option>images_volume_group|images_rbd_pool) flag/
    hints: [You should specify images_]
    says: '{option} is not set'
    symptom: No instance starts on this host.
    meaning: '`images_type` is lvm or rbd, and the volume group or pool is not named in `[libvirt]`.'
    now:
      - Write the option in `[libvirt]`, or `images_type = qcow2`; restart nova-compute
    prevent: '`hastack audit /etc/nova`.'
    source: 'nova: virt/libvirt/imagebackend.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RuntimeError: You should specify images_volume_group flag to use LVM images.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You should specify a name

  - id: nova.disk-gone-meanwhile
    severity: info
    layer: service
    title: Nova misses a disk while it counts the space of a host
    pattern: /Periodic task is updating the host stats?, it is trying to get disk[^\n]{0,200}removed by (?:a )?concurrent/
    hints: [Periodic task is updating the host stat]
    instead: [libvirt.disk-missing]
    says: a disk was gone when Nova counted it
    symptom: None, if it comes once.
    meaning: 'The instance was just resized, moved or deleted. Every minute for the same one: libvirt still has the definition of a guest that is gone or elsewhere, or its storage is not mounted.'
    now:
      - destructive: <<risk.records>>
        do: 'If it stays: `virsh list --all` against `openstack server list --all-projects --host HOST`; `virsh undefine NAME` only for a guest that is not of this host'
    prevent: Nothing.
    source: 'nova: nova/virt/libvirt/driver.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 WARNING nova.virt.libvirt.driver [-] Periodic task is updating the host stats, it is trying to get disk info for instance-01, but the backing disk storage was removed by a concurrent operation such as resize. Error: No disk at /x/disk'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR nova.compute.manager [-] DiskNotFound: No disk at /x/disk'

  - id: nova.group-full
    severity: warning
    layer: storage
    title: The volume group for instances is full
    pattern: /Insufficient Space on Volume Group (?<group>\S{1,200})\. Only/
    hints: [Insufficient Space on Volume Group]
    says: the volume group {group} has no room
    symptom: The instance fails on this host.
    meaning: With `images_type = lvm` each disk takes its whole size at once, and the scheduler promised more. Volumes of deleted instances may be left.
    now:
      - '`vgs; lvs GROUP`; extend the group, and set `disk_allocation_ratio = 1.0`'
    prevent: Keep the group for Nova alone.
    source: 'nova: nova/virt/libvirt/storage/lvm.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Insufficient Space on Volume Group nova. Only 10b available
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Volume group "nova" successfully extended

  - id: nova.encryption-needs-lvm
    severity: warning
    layer: service
    title: Encrypted local disks are asked for without LVM
    pattern: /ephemeral storage encryption is supported only for LVM images/
    hints: [ephemeral storage encryption is supported only for LVM images]
    says: ephemeral encryption needs images_type lvm
    symptom: No instance starts on this host.
    meaning: '`[ephemeral_storage_encryption]` works only with disks in LVM.'
    now:
      - Set `enabled = false` there and use encrypted volumes; change `images_type` only on an empty host
    prevent: Encrypt the file system of the host instead.
    source: 'nova: nova/virt/libvirt/imagebackend.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z ephemeral storage encryption is supported only for LVM images.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z images_type = lvm

  - id: nova.rbd-library
    severity: critical
    layer: service
    title: A service is to use Ceph and lacks its library
    pattern: /rbd python libraries not found|Unable to import the rados or rbd modules/
    hints: [import the rados or rbd, rbd python libraries not found]
    says: the Python library of Ceph is missing
    symptom: The service cannot use Ceph. With Nova the host reports no resources, and instances fail here.
    meaning: The service is set to use Ceph (`images_type = rbd` in Nova), but python3-rbd is not installed, or its virtual environment does not see it.
    now:
      - Install python3-rbd, python3-rados and ceph-common
      - '`python3 -c "import rbd, rados"` with the Python of nova-compute; restart it'
    prevent: Install the client of Ceph with nova-compute.
    source: 'nova: nova/storage/rbd_utils.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] RuntimeError: rbd python libraries not found'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Unable to import the rados or rbd modules
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] rbd image 3f_disk does not exist

  - id: nova.raw-needed
    severity: critical
    layer: service
    title: nova-compute refuses Ceph without raw images
    pattern: /force_raw_images = False' is not allowed with/
    hints: [force_raw_images = False' is not allowed with]
    says: force_raw_images is off with images_type rbd
    symptom: nova-compute does not start.
    meaning: Disks in Ceph must be raw.
    now:
      - Remove `force_raw_images = false` from nova.conf, and start it
    prevent: Upload images as raw, so that nothing is converted.
    source: 'nova: nova/virt/libvirt/driver.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z force_raw_images = False' is not allowed with '[libvirt]/images_type = rbd'.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z force_raw_images = True

  - id: nova.image-not-cloned
    severity: warning
    layer: service
    title: An image cannot be cloned in Ceph, and may not be copied
    pattern: /Image (?<image>\S{1,40}) is not on my ceph and/
    hints: [is not on my ceph and]
    says: the image {image} cannot be cloned
    symptom: The instance is not built.
    meaning: '`never_download_image_if_on_rbd` is on, and the image is not raw, lies in another store, or Glance does not show its location.'
    now:
      - '`qemu-img convert -O raw`, and upload it to the store in Ceph; `show_image_direct_url = true` in glance-api.conf'
    prevent: Raw images only.
    source: 'nova: virt/libvirt/driver.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Image 7d1e is not on my ceph and [workarounds]/never_download_image_if_on_rbd=True; refusing to fetch and upload.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Image 7d1e is on my ceph

  - id: nova.disk-has-snapshots
    severity: warning
    layer: storage
    title: The disk of a deleted instance stays in Ceph
    pattern: /has snapshots, failed to remove/
    hints: ['has snapshots, failed to remove']
    says: an RBD image of Nova is not removed
    symptom: The pool keeps the space; a delete or a revert may fail.
    meaning: The image has snapshots, made by a backup tool or left by a resize. Or a client still has it open.
    now:
      - '`rbd snap ls POOL/IMAGE`, `rbd children POOL/IMAGE@SNAP`, `rbd status POOL/IMAGE`'
      - destructive: <<risk.deletion>>
        do: 'Only when the instance is gone and no snapshot is needed: `rbd snap purge` and `rbd rm`, which cannot be undone'
    prevent: Let backup tools remove their snapshots.
    source: 'nova: nova/storage/rbd_utils.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z image a_disk in pool vms has snapshots, failed to remove
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z removing snapshot(a) on rbd image(a_disk)
