# Cinder copying images to volumes and back.

signatures:
  - id: cinder.image-not-copied
    severity: warning
    layer: storage
    title: An image is not written into its volume
    pattern: /Failed to copy image (?:\S{1,40} )?to volume|qemu-img is not installed|Invalid image identifier or unable to access requested image/
    hints: ['Failed to copy image ', qemu-img is not installed, Invalid image identifier or unable]
    says: an image is not copied into a volume
    symptom: Empty volumes work; those from images end in error.
    meaning: 'The host of Cinder does not reach Glance (`glance_api_servers`), lacks qemu-img, or cannot attach the volume to itself (iscsid, multipath). With 404 or 500 from Glance: its file store is on the disk of one controller, and another one was asked. "Invalid image identifier" with several regions: Nova asked the Cinder of another one (`[cinder] os_region_name`).'
    now:
      - 'On that host: `curl -i http://VIP:9292/`; `qemu-img --version`; `systemctl status iscsid`'
    prevent: Make a volume from an image after each change.
    source: 'cinder: exception.py, image/image_utils.py, api/v3/volumes.py'
    general: kind
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] ImageCopyFailure: Failed to copy image to volume: no reason'
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Invalid image identifier or unable to access requested image.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Copied image to volume

  - id: cinder.image-forbidden
    severity: warning
    layer: service
    title: Glance does not give Cinder the image
    pattern: /Not authorized for image/
    hints: [Not authorized for image]
    programs: /cinder|taskflow/
    says: Glance does not give Cinder the image
    symptom: No volume is made from it.
    meaning: The image is of another project and not shared, is deactivated, or the policy forbids downloading. Or the token ran out on the way.
    now:
      - 'As that user: `openstack image save --file /dev/null IMAGE`; the log of glance-api'
      - 'Every image fails: in old releases cinder.conf needs `auth_strategy = keystone`, or no token goes to Glance. Check `[keystone_authtoken]` of glance-api too'
    prevent: Share images with the projects that use them.
    source: 'cinder: cinder/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cinder.exception.ImageNotAuthorized: Not authorized for image 3f.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image download 12.00 MB at 80.00 MB/s

  - id: cinder.smaller-than-image
    severity: warning
    layer: service
    title: A volume is smaller than its image
    pattern: '/Size of specified image (?<image>\d+)GB is larger than volume size|cannot be smaller than the image minDisk size (?<least>\d+)GB|(?:Image virtual s|S)ize is \d{1,6}GB and doesn''t fit|Volume is smaller than the minimum size specified in image|qemu-img: output file is smaller than input file|error while converting \w{1,10}: Device is too small/'
    hints:
      - Device is too small
      - GB and doesn't fit
      - output file is smaller than input
      - Image virtual size is
      - Volume is smaller than the min
      - is larger than volume size
      - image minDisk size
    instead: [nova.image-format]
    says: the image needs a larger volume ({image}{least} GB)
    symptom: The volume is refused or goes to "error".
    meaning: What counts is the size of the disk inside the image, and its `min_disk`; not the size of the file.
    now:
      - '`openstack image show -c virtual_size -c min_disk IMAGE`, or `qemu-img info FILE`; ask for that much at least'
    prevent: '`openstack image set --min-disk GB IMAGE`, so that it is refused at once.'
    source: 'cinder: cinder/volume/volume_utils.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Failed to copy image to volume: qemu-img: /dev/sdc: error while converting raw: Device is too small'
      - "2026-11-21T12:03:04.123456789Z Image 1c is unacceptable: Size is 20GB and doesn't fit in a volume of size 10GB."
      - '2026-11-21 12:03:04.123 7 ERROR nova [-] qemu-img: output file is smaller than input file'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Image virtual size is 10GB and doesn't fit in a volume of size 5GB.
      - '2026-11-21T12:03:04.123456789Z Invalid input received: Volume size 10GB cannot be smaller than the image minDisk size 20GB. (HTTP 400)'
      - '2026-11-21T12:03:04.123456789Z Invalid input received: Size of specified image 12GB is larger than volume size 10GB. (HTTP 400)'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.image.image_utils [req-1 - - - - -] Image download 2252.00 MB at 110.00 MB/s

  - id: cinder.image-property-twice
    severity: warning
    layer: service
    title: A property of the image is on the volume already
    pattern: /Glance metadata cannot be updated, key (?<key>\S{1,100}) exists for volume id/
    hints: [Glance metadata cannot be updated]
    says: the volume has the property {key} already
    symptom: A volume from this image ends in error.
    meaning: Cinder sets `signature_verified` itself; an image that was made from a volume may have inherited it (bug 1823445 of Cinder).
    now:
      - '`openstack image unset --property KEY IMAGE`, and make the volume anew'
    prevent: Upgrade Cinder.
    source: 'adrianlzt/cerebro: virtualizacion/openstack/errores.md'
    matches:
      - '2026-11-21 12:03:04.123 2201 ERROR cinder.volume.manager cinder.exception.MetadataCopyFailure: Failed to copy metadata to volume: Glance metadata cannot be updated, key signature_verified exists for volume id 8734'
    nearMisses:
      - 2026-11-21 12:03:04.123 2201 DEBUG cinder.volume.manager [-] Creating volume glance metadata for volume 8734

  - id: cinder.image-of-other-format
    severity: warning
    layer: storage
    title: Cinder does not take the content of an image
    pattern: /The image format was claimed to be '(?<said>\w{1,12})' but the image data|Invalid VMDK create-type specified|Refusing to process VMDK file with createType/
    hints: [The image format was claimed to be, Invalid VMDK create-type, Refusing to process VMDK file]
    says: the content of the image is refused ({said})
    symptom: Volumes from this image go to "error".
    meaning: The image was uploaded with a `--disk-format` that is not that of the file; the client says raw unless told. Of VMDK only streamOptimized and monolithicSparse are taken.
    now:
      - '`qemu-img info FILE`; `qemu-img convert -O qcow2 FILE new.qcow2`, and upload it as a new image with `--disk-format qcow2`'
    prevent: Name the format at each upload.
    source: 'cinder: image/image_utils.py'
    instead: [nova.image-format]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Image 0f0f1e1e is unacceptable: The image format was claimed to be 'raw' but the image data appears to be in a different format."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Converted 44.00 MB image at 40.00 MB/s

  - id: cinder.qemu-img-fails
    severity: warning
    layer: storage
    title: Cinder cannot run qemu-img
    pattern: '/qemu-img is not installed(?: and image is not of type RAW|\.)/'
    hints: [qemu-img is not installed]
    says: qemu-img is missing, or failed on an image
    symptom: Volumes from images that are not raw go to "error".
    meaning: Mostly the package is missing on the host of cinder-volume. Cinder says the same of any failure of `qemu-img info`, for example when rootwrap refuses it.
    now:
      - '`apt install qemu-utils` (RHEL: qemu-img); else `sudo -u cinder sudo cinder-rootwrap /etc/cinder/rootwrap.conf qemu-img --version`'
    prevent: Install it with cinder-volume.
    source: 'cinder: image/image_utils.py'
    instead: [nova.image-format]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Image 0f0f1e1e is unacceptable: qemu-img is not installed and image is not of type RAW.  Only RAW images can be used if qemu-img is not installed.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-img is installed.

  - id: cinder.conversion-disabled
    severity: warning
    layer: service
    title: Cinder may not convert images
    pattern: /Image conversion is disabled\./
    hints: [Image conversion is disabled.]
    says: Cinder may not convert images
    symptom: No volume is made from the image, or no image from the volume.
    meaning: '`image_conversion_disable` is on, and the format of the image is not that of the volume.'
    now:
      - 'Use raw: `qemu-img convert -O raw`, and upload that; or switch the option off'
    prevent: Raw images where volumes are raw.
    source: 'cinder: cinder/image/image_utils.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Image conversion is disabled. The image disk_format you have requested is 'qcow2', but your volume can only be uploaded in the format 'raw'.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Image conversion details: src /tmp/a, size 12.00 MB'

  - id: cinder.no-room-to-convert
    severity: warning
    layer: service
    title: cinder-volume has no room to convert an image
    pattern: /There is no space (?:on (?<path>\S+) )?to convert image|Insufficient free space on (?<other>\S+) for image conversion/
    hints: [to convert image, for image conversion]
    says: no room to convert an image in {path}{other}
    symptom: Volumes from large images go to "error"; empty ones work.
    meaning: The image is first written to `image_conversion_dir` on the host of cinder-volume, mostly on its root disk; several at once add up.
    now:
      - '`df -h /var/lib/cinder/conversion`; mount a larger disk there or set `image_conversion_dir`'
      - 'With Ceph keep images as raw, and `show_image_direct_url = true` in Glance: they are cloned, not copied'
    prevent: A file system of its own for that directory, or `image_volume_cache_enabled`.
    source: 'cinder: cinder/image/image_utils.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR oslo_messaging.rpc.server [req-1 - - - - -] cinder.exception.ImageTooBig: Image 5d1c3a52 size exceeded available disk space: There is no space on /var/lib/cinder/conversion to convert image. Requested: 42949672960, available: 8589934592.'
      - '2026-11-21 12:03:04.123 7 ERROR oslo_messaging.rpc.server [req-1 - - - - -] ImageTooBig: Image 5d1c3a52 size exceeded available disk space: There is no space to convert image. Requested: 42949672960, available: 8589934592'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO cinder.image.image_utils [req-1 - - - - -] Converted 2252.00 MB image at 310.00 MB/s

  - id: cinder.image-not-cloned
    severity: info
    layer: service
    title: An image in Ceph is copied since it is not raw
    pattern: /rbd image clone requires image format to be 'raw'/
    hints: [rbd image clone requires image format to be 'raw']
    says: an image in Ceph is copied since it is not raw
    symptom: Volumes from it take minutes, and room on the controller.
    meaning: Only raw images can be cloned.
    now:
      - '`qemu-img convert -O raw`, and upload that as a new image'
    prevent: Raw images in Ceph.
    source: 'cinder mitaka: cinder/volume/drivers/rbd.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z rbd image clone requires image format to be 'raw' but image rbd://3f/images/4a/snap is 'qcow2'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cloning images/4a@snap to volume-3f

  - id: cinder.no-internal-tenant
    severity: info
    layer: service
    title: Cinder has no project of its own
    pattern: /Unable to get internal tenant context/
    hints: [Unable to get internal tenant context]
    says: the internal tenant is not set
    symptom: 'The cache of images is not used: each volume is copied from Glance anew.'
    meaning: '`cinder_internal_tenant_project_id` or `cinder_internal_tenant_user_id` is missing.'
    now:
      - Write both, as ids and not as names, in `[DEFAULT]` of cinder.conf; restart cinder-volume
    prevent: Set them together with `image_volume_cache_enabled`.
    source: 'Cinder: cinder/context.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Unable to get internal tenant context: Missing required config parameters.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Image-volume cache disabled for host ctl1@lvm.

  - id: cinder.upload-in-use
    severity: info
    layer: service
    title: An attached volume is not uploaded as an image
    pattern: /Force upload to image is disabled/
    hints: [Force upload to image is disabled]
    says: an attached volume is not uploaded as an image
    symptom: No image is made.
    meaning: '`enable_force_upload` is off: the copy of a disk that is being written is not consistent.'
    now:
      - Make a snapshot, a volume from it, and upload that
      - 'Or detach it first. To allow `--force`: `enable_force_upload = true` in `[DEFAULT]` of cinder.conf, and restart cinder-api'
    prevent: Upload from copies.
    source: 'cinder: cinder/volume/api.py'
    matches:
      - 2026-11-21 12:03:04.123 7 INFO cinder.volume.api [-] Force upload to image is disabled, Force option will be ignored.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Copy volume to image completed successfully.
