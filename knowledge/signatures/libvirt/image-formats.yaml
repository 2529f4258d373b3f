# Damaged or foreign disk images of QEMU, and their backing files.

signatures:
  - id: libvirt.disk-corrupt
    severity: critical
    layer: storage
    title: A qcow2 disk is damaged
    pattern: '/qcow2: (?:Marking image as corrupt|Image is corrupt)/'
    hints: ['qcow2: Marking image as corrupt', 'qcow2: Image is corrupt']
    says: QEMU finds a qcow2 disk damaged
    ends: never
    symptom: The instance gets I/O errors and does not start again.
    meaning: 'Likely the host lost power or space while it was written, or two programs wrote it at once: qemu-img beside a running guest, or two hosts after an evacuation without fencing. Else the storage below it failed.'
    now:
      - Make sure that no host runs the instance, and copy the file
      - destructive: <<risk.repair>>
        do: '`qemu-img check FILE`, then `qemu-img check -r all FILE`; check the file systems inside'
    prevent: Fence before evacuating; no `unsafe` in `disk_cachemodes`.
    source: 'QEMU: block/qcow2.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z qcow2: Marking image as corrupt: Preventing invalid write on metadata (overlaps with refcount block); further corruption events will be suppressed'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     corrupt: false'

  - id: libvirt.image-check
    severity: warning
    layer: service
    title: qemu-img finds errors in an image
    pattern: /\b\d{1,12} errors were found on the image/
    hints: [errors were found on the image]
    says: the check of the image finds errors
    symptom: The guest may read wrong data, or not start.
    meaning: The host lost power or space, or two programs wrote the file. A check of an image that is in use also shows errors that are none.
    now:
      - destructive: <<risk.repair>>
        do: Stop the guest and check again. Copy the file, then `qemu-img check -r all COPY`, which may drop data
      - Check the file systems in it; if that fails, restore a backup
    prevent: Never snapshot or resize a running guest's image with qemu-img.
    source: the messages of QEMU 10.0
    matches:
      - 2026-11-21T12:03:04.123456789Z 12 errors were found on the image.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z No errors were found on the image.

  - id: libvirt.image-leaks
    severity: info
    layer: service
    title: An image has clusters that nothing uses
    pattern: /leaked clusters were found on the image/
    hints: [leaked clusters were found on the image]
    says: the image has leaked clusters
    symptom: 'None: only space is wasted.'
    meaning: QEMU was ended while it wrote. The data is not harmed.
    now:
      - 'With the guest off: `qemu-img check -r leaks FILE`'
    prevent: Shut guests down before their host.
    source: the messages of QEMU 10.0
    matches:
      - 2026-11-21T12:03:04.123456789Z 8 leaked clusters were found on the image.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z No errors were found on the image.

  - id: libvirt.image-too-new
    severity: warning
    layer: service
    title: An image is of a newer QEMU than this one
    pattern: '/Unsupported qcow2 feature\(s\)|qcow2: unknown compression type|uses a qcow2 feature which is not supported/'
    hints: [uses a qcow2 feature, Unsupported qcow2 feature(s), 'qcow2: unknown compression type']
    says: the qcow2 uses a feature that this QEMU lacks
    symptom: The guest does not start, or the image is not read.
    meaning: It was made with zstd, extended L2 entries or, for very old hosts, as version 3.
    now:
      - 'On a newer host: `qemu-img convert -O qcow2 -o compat=0.10 OLD NEW`; or update QEMU here'
    prevent: Build images for the oldest host.
    source: the messages of QEMU 10.0
    instead: [nova.image-damaged]
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open 'a.qcow2': Unsupported qcow2 feature(s): compression type"
      - '2026-11-21T12:03:04.123456789Z qcow2: unknown compression type: 1'
      - "2026-11-21T12:03:04.123456789Z 'drive-virtio-disk0' uses a qcow2 feature which is not supported by this qemu version: QCOW version 3"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z compression type: zlib'

  - id: libvirt.vmdk-part
    severity: warning
    layer: service
    title: Only a part of a VMware disk is given
    pattern: /invalid VMDK image descriptor|Unsupported image type '/
    hints: [invalid VMDK image descriptor, Unsupported image type ']
    says: the VMDK cannot be read
    symptom: The image is not converted.
    meaning: A VMDK is often a small descriptor with -flat or -s001 files beside it. One of them is missing or was named instead, or it is a snapshot of a kind that QEMU does not read.
    now:
      - 'Copy all files of the disk and name the descriptor; a -flat.vmdk alone is raw: `qemu-img convert -f raw -O qcow2`'
      - Merge snapshots in VMware first; unpack an OVA with `tar xf`
    prevent: Export machines as OVF.
    source: the messages of QEMU 10.0
    instead: [nova.image-damaged]
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open 'a.vmdk': invalid VMDK image descriptor"
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open 'a.vmdk': Unsupported image type 'seSparse'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z file format: vmdk'

  - id: libvirt.vhdx-log
    severity: warning
    layer: service
    title: A Hyper-V disk was not closed cleanly
    pattern: /contains a log that needs to be replayed/
    hints: [contains a log that needs to be replayed]
    says: the VHDX has a log to replay
    symptom: The image is not converted.
    meaning: It was copied while its machine ran, or the machine was switched off hard.
    now:
      - destructive: <<risk.repair>>
        do: Shut the machine down and copy it again; or on a copy `qemu-img check -r all FILE`, which writes to it
    prevent: Export from Hyper-V instead of copying.
    source: the messages of QEMU 10.0
    instead: [nova.image-damaged]
    matches:
      - 2026-11-21T12:03:04.123456789Z VHDX image file 'a.vhdx' opened read-only, but contains a log that needs to be replayed
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z file format: vhdx'

  - id: libvirt.base-without-format
    severity: warning
    layer: service
    title: qemu-img is not told the format of a base image
    pattern: /Backing file specified without backing format|backing format must be specified/
    hints: [specified without backing format, backing format must be specified]
    says: qemu-img needs the format of the backing file
    symptom: The disk is not made.
    meaning: Newer QEMU does not guess it. `-F` is missing in the command, or the program that calls qemu-img is older than QEMU.
    now:
      - 'By hand: add `-F raw` or `-F qcow2` to `qemu-img create -b` or `rebase`'
      - 'From Nova, Cinder or libguestfs: upgrade that program'
    prevent: Services of the same age as QEMU.
    source: https://github.com/libguestfs/libguestfs/issues/73
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not change the backing file to 'b.qcow2': backing format must be specified"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-img: /srv/disk: Backing file specified without backing format'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] backing file format: raw'

  - id: libvirt.backing-format
    severity: warning
    layer: service
    title: A disk does not say of which format its base is
    pattern: /format of backing image '[^']+' of image '(?<file>[^']+)' was not specified/
    hints: [format of backing image]
    says: '{file} does not name the format of its base'
    symptom: After an upgrade old instances do not start or migrate.
    meaning: Since libvirt 6.0 the format of a backing file is not guessed. Old qcow2 disks lack it.
    now:
      - '`qemu-img info FILE` names the base. That of Nova in `_base` is raw unless `force_raw_images` is off; `qemu-img info BASE` tells'
      - 'With the instance stopped and the disk copied: `qemu-img rebase -u -f qcow2 -F FORMAT -b BASE FILE`. Nothing is checked: a wrong base or format ruins the data of the guest'
    prevent: Look at all disks before libvirt is upgraded.
    source: 'libvirt: src/storage_file/storage_source.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: Requested operation is not valid: format of backing image '/var/lib/nova/instances/_base/a1' of image '/var/lib/nova/instances/3f/disk' was not specified in the image metadata (See https://libvirt.org/kbase/backing_chains.html for troubleshooting)"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z backing file format: raw'

  - id: libvirt.base-missing
    severity: warning
    layer: service
    title: The file below a disk is gone
    pattern: "/Could not open backing file: (?:Could not open '(?<file>[^']{1,300})': )?No such file/"
    hints: [Could not open backing file]
    says: the backing file is missing ({file})
    symptom: The instance does not start, or its disk cannot be copied.
    meaning: A qcow2 disk holds only its changes. Its base in _base was deleted, or the disk was copied without it.
    now:
      - '`qemu-img info -U DISK` names the base; copy the file of that name from _base of another host'
      - 'Moved: stop the guest, copy DISK, then `qemu-img rebase -u -b NEW -F raw DISK`; any other base than the very same one ruins the disk. To take a disk away, `qemu-img convert` it on its host'
    prevent: Never empty _base by hand.
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-img: Could not open 'disk': Could not open backing file: Could not open '/var/lib/nova/instances/_base/9f2c': No such file or directory"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] backing file: /var/lib/nova/instances/_base/9f2c'

  - id: libvirt.overlay-refused
    severity: warning
    layer: service
    title: An overlay cannot be made on this base
    pattern: /^Could not open backing image|same filename as the backing file|Backing file not supported for file format/
    hints:
      - Could not open backing image
      - same filename as the backing file
      - Backing file not supported for
    says: an overlay cannot be made on this base
    symptom: No image is written.
    meaning: 'A relative path after `-b` counts from the directory of the new image, not from the present one. The overlay needs a name of its own, and `-f qcow2`: a raw file has no base.'
    now:
      - '`qemu-img create -f qcow2 -b /WHOLE/PATH/BASE -F FORMAT NEW`'
    prevent: Name bases by their whole path.
    source: 'qemu: block.c; seen with QEMU 10.0'
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not open backing image.
      - '2026-11-21T12:03:04.123456789Z qemu-img: c.qcow2: Error: Trying to create an image with the same filename as the backing file'
      - "2026-11-21T12:03:04.123456789Z qemu-img: n.img: Backing file not supported for file format 'raw'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z backing file: base.qcow2'

  - id: libvirt.no-base-to-merge
    severity: warning
    layer: service
    title: A disk has no such base to merge with
    pattern: /Image does not have a backing file|could not find base image in chain for|could not find image '[^']{1,300}' (?:beneath|in chain)|in chain for '[^']{1,40}' has no backing file/
    hints:
      - Image does not have a backing file
      - could not find base image in chain
      - could not find image '
    says: a disk has no such base to merge with
    symptom: The command is refused.
    meaning: 'The disk is no overlay: it is merged already, its snapshots are internal ones, or the base was named in place of the overlay. `--base` and `--top` must be paths of the chain.'
    now:
      - destructive: <<risk.deletion>>
        do: '`qemu-img info -U --backing-chain FILE`; `virsh domblklist NAME`. Internal snapshots go with `virsh snapshot-delete`'
    prevent: Look at the chain first.
    source: 'qemu: qemu-img.c; libvirt: storage_file/storage_source.c; seen with QEMU 10.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-img: Image does not have a backing file'
      - "2026-11-21T12:03:04.123456789Z error: invalid argument: could not find base image in chain for 'vda'"
      - "2026-11-21T12:03:04.123456789Z error: invalid argument: could not find image '/nope' beneath '/srv/i/b.qcow2' in chain for 'vda'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Unable to find image 'debian' locally

  - id: libvirt.image-variant
    severity: warning
    layer: service
    title: QEMU does not know this variant of an image format
    pattern: /uses a vmdk feature which is not supported by this qemu version|Unsupported VMDK version|VMDK version 3 must be read only|unsupported VDI image|Bitmap extra data is not supported/
    hints: [not supported by this qemu version, VMDK version, unsupported VDI image, Bitmap extra data]
    says: the image has a feature that this QEMU lacks
    symptom: The image cannot be opened.
    meaning: It was written by a newer QEMU or another hypervisor. A VDI with a link or parent is only a snapshot, without its base.
    now:
      - Convert it with a newer qemu-img, or export it as one whole disk where it was made
    prevent: Hand images on as raw or qcow2.
    source: 'qemu: block/vmdk.c, block/vdi.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-img: 'a' uses a vmdk feature which is not supported by this qemu version: VMDK version 3"
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open 'a.vdi': unsupported VDI image (non-NULL link UUID)"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z file format: vmdk'
