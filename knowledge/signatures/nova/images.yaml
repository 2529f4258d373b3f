# Images that Nova fetches, inspects or makes as snapshots.

signatures:
  - id: nova.image-gone
    severity: warning
    layer: service
    title: An image that is asked for does not exist
    pattern: '/(?<!rbd\.)ImageNotFound(?!: (?:\[errno 2\] )?error opening image)|Image (?<image>[0-9a-f-]{8,36}) could not be found|Image has no associated data/'
    hints: [has no associated data, ImageNotFound, ' could not be found']
    says: image {image} does not exist
    instead: [glance.image-missing]
    symptom: The instance does not start, or cannot be resized, moved or rebuilt.
    meaning: 'It was deleted while instances from it live on, or belongs to another project and is not shared. No data: its file is gone, or lies on the disk of another controller.'
    now:
      - '`openstack image show ID` as admin: deleted, private, deactivated?'
      - 'Gone, and a compute host still has it: /var/lib/nova/instances/_base, upload it again, mostly as raw. Glance takes the old `--id ID` only after the deleted record was purged'
    prevent: Deactivate or hide (`--hidden`) old images, delete them when no instance uses them.
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Image 3f is unacceptable: Image has no associated data'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] ImageNotFound: Image 3fa85f64-5717-4562-b3fc-2c963f66afa6 could not be found.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] ImageNotFound: error opening image a_disk at snapshot None'
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: nova.image-inactive
    severity: warning
    layer: service
    title: An image is not ready, or may not be read
    pattern: '/Image (?<image>[0-9a-f-]{36}) is not active|Not authorized for image (?<other>[0-9a-f-]{36})|ImageNotAuthorized: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints: [' is not active', Not authorized for image, 'ImageNotAuthorized: ']
    says: image {image}{other} is not active or not allowed
    symptom: Instances from this image are refused or end in error.
    meaning: 'Its upload never ended (queued, saving), or it was deactivated. "Not authorized": it is no longer shared with the project, or Glance refuses the token. In old releases also: `auth_strategy` in nova.conf of the compute host is not keystone.'
    now:
      - '`openstack image show IMAGE -c status -c visibility -c owner`'
      - 'Deactivated: `openstack image set --activate IMAGE`; queued: upload it again, and read the log of glance-api'
    prevent: Wait for `active` before an image is used.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] ImageNotAuthorized: \u5728\u7b49'
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Image 3fa85f64-5717-4562-b3fc-2c963f66afa6 is not active.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.ImageNotAuthorized: Not authorized for image 3fa85f64-5717-4562-b3fc-2c963f66afa6.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 is not active

  - id: nova.image-format
    severity: warning
    layer: service
    title: An image cannot be used
    pattern: '/Image (?<image>\S+) is unacceptable: (?<why>[^\n]{1,80})|ImageUnacceptable: [^\n]{0,12}(?:\\u[\da-f]{4}|[\u0400-\ud7ff])/'
    hints: [' is unacceptable: ', 'ImageUnacceptable: ']
    says: 'image refused: {why}'
    symptom: Instances or volumes from this image end in error.
    meaning: 'Its real format is not the one it was uploaded as, it needs a file outside of it, or it is too big. "Unable to convert": the unpacked image does not fit into _base on the compute host.'
    now:
      - '`qemu-img info FILE`: the format and the virtual size'
      - '`openstack image create --disk-format` with the right one; a bigger flavor or volume for a size'
    prevent: Upload with `--disk-format` as qemu-img names it.
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova; cinder: cinder/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f1e1e admin] nova.exception.ImageUnacceptable: Image 3fa8 is unacceptable: Image not in a supported format'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.virt.libvirt.imagecache [None req-0f0f1e1e admin] image 3fa8 at (/var/lib/nova): checking'

  - id: nova.image-damaged
    severity: warning
    layer: storage
    title: An image is damaged, or not of the format that is named
    pattern: '/Corrupt image download\. (?:Hash|Checksum) was (?<got>\S+) expected (?<want>\S+)|Image is not in (?<format>\w+) format|qemu-img: Could not open ''(?<file>[^'']+)'': (?!.*(?:ermission|lock|File too large|Illegal seek|not supported|[Uu]nsupported V|No such|Unknown (?:protocol|driver)|O_DIRECT|error connecting|Failed to connect))(?<why>[^\n]{1,100})|Signature verification for the image failed/'
    hints:
      - Corrupt image download
      - 'Image is not in '
      - 'qemu-img: Could not open'
      - Signature verification for
    says: 'an image cannot be used: {file} ({why}{format}{got})'
    symptom: Instances of this image do not start.
    meaning: The upload or a download broke off, the copy in _base is half, the disk of the store gives errors, or disk_format of the image is not what the file is.
    now:
      - '`openstack image save IMAGE --file x; qemu-img info x; md5sum x` against `openstack image show IMAGE`'
      - 'Bad in Glance: upload it anew with the right `--disk-format`'
      - 'Good in Glance: `for d in /var/lib/nova/instances/*/disk; do qemu-img info -U $d; done | grep backing`. Only if no disk names the file in _base, move it away; instances that use it break without it'
      - 'Without Nova: write the format that `qemu-img info FILE` shows into `<driver type>`, `format=` or `-f`'
    prevent: Compare the checksum after each upload.
    source: 'glanceclient: glanceclient/common/utils.py; QEMU: block/qcow2.c'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] OSError: [Errno 32] Corrupt image download. Hash was 3f expected 4c'
      - "2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] qemu-img: Could not open '/var/lib/nova/instances/_base/3f': Image is not in qcow2 format"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open 'a.vdi': unsupported VDI image (non-NULL link UUID)"
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open 'nbd://127.0.0.1:10809/x': Failed to connect to '127.0.0.1:10809': Connection refused"
      - "2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] qemu-img: Could not open '/var/lib/nova/instances/_base/3f': Permission denied"

  - id: nova.image-not-as-declared
    severity: warning
    layer: service
    title: An image is not what Glance says it is
    pattern: /Image content does not match disk_format|Refusing to process VMDK file with create-type|Base image \S{1,200} failed safety check|Image does not pass safety check|(?:Base image|Image \S{1,80}) failed safety check/
    hints:
      - failed safety check
      - Image content does not match disk_format
      - Refusing to process VMDK file with create-type
      - failed safety check
      - Image does not pass safety check
    says: the image fails the check of its format
    symptom: Instances from it fail, often since an update.
    meaning: Since the fixes of 2024 Nova compares the content with `disk_format`. It also refuses backing files, data files and most kinds of VMDK.
    now:
      - '`qemu-img info FILE`; make one plain file with `qemu-img convert -O qcow2`, and upload it with that `--disk-format`'
    prevent: Check the format before each upload.
    source: 'nova: nova/virt/images.py'
    instead: [nova.image-format]
    matches:
      - '2026-11-21T12:03:04.123456789Z 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Disk info file is invalid: Base image failed safety check'
      - 2026-11-21T12:03:04.123456789Z Image content does not match disk_format
      - 2026-11-21T12:03:04.123456789Z Refusing to process VMDK file with create-type of 'twoGbMaxExtentSparse'
      - '2026-11-21T12:03:04.123456789Z Base image /var/lib/nova/a failed safety check: backing_file'
      - 2026-11-21T12:03:04.123456789Z Image does not pass safety check
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image has format qcow2

  - id: nova.image-inspection-killed
    severity: warning
    layer: service
    title: qemu-img is killed while it looks at an image
    pattern: '/qemu-img aborted by prlimits|oslo_concurrency\.prlimit[^\n]{0,400}qemu-img info[^\n]{0,400}Exit code: -(?:6|9|11)\b/'
    hints: [aborted by prlimits, 'Exit code: -']
    says: qemu-img info ran into its limits
    symptom: Instances or volumes from one image fail.
    meaning: It may use 1 or 2 GB of address space and at most 30 seconds of processor time. A large or damaged image needs more, and so do builds that load many libraries.
    now:
      - '`qemu-img check FILE`; convert it to raw or a fresh qcow2, and upload that'
      - The newest releases have `[libvirt] images_address_space_limit` and `images_cpu_time_limit`
    prevent: Convert foreign formats before the upload.
    source: 'nova: privsep/qemu.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] InvalidDiskInfo: qemu-img aborted by prlimits when inspecting /var/lib/nova/instances/_base/a1.part'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Running cmd (subprocess): python3 -m oslo_concurrency.prlimit --as=1073741824 -- qemu-img info disk'

  - id: nova.image-not-inspected
    severity: warning
    layer: service
    title: qemu-img fails at a disk or image of Nova
    pattern: /qemu-img failed to execute on (?<file>\S{1,300})/
    hints: [qemu-img failed to execute]
    says: qemu-img cannot read {file}
    symptom: The instance is not built, or the host reports no resources.
    meaning: 'qemu-img is not installed, nova may not read the file, or it is damaged. "Write lock": this Nova is older than its QEMU, or has not found out its version.'
    now:
      - '"Stderr" below the line says which; `sudo -u nova qemu-img info -U FILE`'
      - 'Install qemu-utils (RHEL: qemu-img)'
    prevent: Install the package of Nova for this hypervisor.
    source: 'nova: privsep/qemu.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] InvalidDiskInfo: Disk info file is invalid: qemu-img failed to execute on /var/lib/nova/instances/_base/9f2c.part : Unexpected error'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-img info on /x

  - id: nova.image-store-full
    severity: warning
    layer: service
    title: Glance has no room for a snapshot
    pattern: /Quota exceeded or out of space for image/
    hints: [Quota exceeded or out of space for image]
    says: the snapshot is above a quota or the free space
    symptom: The snapshot vanishes from the list.
    meaning: The store of Glance is full, or `image_size_cap` or the quota of the project is reached.
    now:
      - The log of glance-api says which; delete old snapshots, or raise the limit
    prevent: Let backups remove old snapshots.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Quota exceeded or out of space for image 5c1d in the image service.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Snapshot image upload complete

  - id: nova.snapshot-copied
    severity: warning
    layer: service
    title: A snapshot is copied instead of cloned in Ceph
    pattern: /Performing standard snapshot because direct snapshot failed/
    hints: [because direct snapshot failed]
    says: a snapshot takes the slow way over the local disk
    symptom: Snapshots take very long and may fill the disk of the compute host.
    meaning: The Ceph user of Nova may not write the pool of images. Or the disk is no clone of an image there, because the image is qcow2 or Glance hides its location.
    now:
      - '`ceph auth get client.USER`: it needs `profile rbd pool=images`'
      - '`rbd info vms/INSTANCE-ID_disk`: it should name a parent'
    prevent: Raw images, and `show_image_direct_url = true` on the internal API of Glance.
    source: 'nova: nova/virt/libvirt/driver.py, nova/virt/libvirt/imagebackend.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [req-0f0f1e1e admin] Performing standard snapshot because direct snapshot failed: no write permission on storage pool images'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Beginning cold snapshot process

  - id: nova.pool-not-writable
    severity: warning
    layer: storage
    title: Nova may not write to the pool of Glance
    pattern: /no write permission on storage pool (?<pool>\S{1,200})|Cannot determine the parent storage pool for/
    hints: [no write permission on storage pool, Cannot determine the parent storage pool for]
    says: no write access to the pool {pool}
    symptom: Snapshots are slow or fail.
    meaning: A fast snapshot is a clone into the pool of images, and Nova's user of Ceph may only read there. Or the disk is no clone of an image, as with qcow2 images.
    now:
      - '`ceph auth get client.USER`; add `profile rbd pool=POOL` with `ceph auth caps`, which replaces all rights: repeat the present ones'
      - Upload images as raw
    prevent: Give Nova's user that right from the start.
    source: 'nova: nova/storage/rbd_utils.py; nova: nova/virt/libvirt/imagebackend.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z no write permission on storage pool images
      - 2026-11-21T12:03:04.123456789Z Cannot determine the parent storage pool for a_disk; cannot determine where to store images
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cloning vms/a_disk@b to images/c

  - id: nova.no-backup-of-volumes
    severity: warning
    layer: service
    title: Nova makes no backup of an instance that boots from a volume
    pattern: /Backup is not supported for volume-backed instances/
    hints: [Backup is not supported for volume-backed]
    says: no backup of an instance that boots from a volume
    symptom: The request is refused.
    meaning: This kind of backup copies a local root disk to Glance.
    now:
      - '`openstack server image create ID` makes snapshots of its volumes; `openstack volume backup create --force VOLUME` makes a copy elsewhere'
    prevent: Back volumes up with Cinder.
    source: 'nova: nova/compute/api.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Backup is not supported for volume-backed instances. (HTTP 400)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Backup is complete

  - id: nova.glance-fails
    instead: [client.unexpected-error]
    severity: warning
    layer: service
    title: Glance answers Nova with an error
    pattern: /glanceclient\.exc\.(?<answer>HTTP(?:InternalServerError|ServiceUnavailable|Unauthorized))\b/
    hints: [glanceclient.exc.HTTP]
    says: Glance answers {answer}
    symptom: Images cannot be listed, and no instance is made.
    meaning: 'The fault is in Glance. Mostly it cannot check tokens: password, `auth_url` or domain in `[keystone_authtoken]` of glance-api.conf is wrong (`user_domain_name` and `user_domain_id` mixed up); in old releases also of glance-registry.conf, or glance-registry does not run. Else its database or store fails, or `[glance] api_servers` of Nova names another server.'
    now:
      - '`openstack image list`, then the log of glance-api at that second'
    prevent: List and download an image after each change of Glance.
    source: reports of operators in the tracker of Nova
    matches:
      - 2026-11-21T12:03:04.123456789Z <class 'glanceclient.exc.HTTPInternalServerError'> (HTTP 500)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <class 'glanceclient.exc.HTTPNotFound'> (HTTP 500)
