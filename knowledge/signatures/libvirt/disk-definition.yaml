# Drivers, buses and targets of disks in libvirt.

signatures:
  - id: libvirt.disk-driver-name
    severity: warning
    layer: service
    title: The format of a disk stands in the name of its driver
    pattern: /unsupported driver name '(?<name>[^']{1,30})' for disk/
    hints: [unsupported driver name ']
    says: the driver of a disk is named {name}, not qemu
    symptom: The guest is not defined, or not changed.
    meaning: The driver is always `qemu`; the format is its type, on the command line `--subdriver`.
    now:
      - "`<driver name='qemu' type='qcow2'/>`, or `virsh attach-disk NAME FILE vdb --driver qemu --subdriver qcow2`"
    prevent: Copy a disk from `virsh dumpxml`.
    source: 'libvirt: qemu/qemu_validate.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: unsupported driver name 'qcow2' for disk 'vdd'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z driver name qemu

  - id: libvirt.disk-target-name
    severity: warning
    layer: service
    title: The target of a disk is missing or no name of a disk
    pattern: /Unknown disk name '|invalid disk target '[^']{1,40}', partitions|missing target information for device/
    hints: [Unknown disk name ', invalid disk target ', missing target information for]
    says: the target of a disk is missing or no name of a disk
    symptom: The guest is not defined, or not changed.
    meaning: The target is a name such as vdb, sdb or hdc, without /dev/ and without a number. A shared directory needs `<target dir=…>`.
    now:
      - "`<target dev='vdb' bus='virtio'/>`; `virsh domblklist NAME` shows those that are taken"
    prevent: Copy a disk from `virsh dumpxml`.
    source: 'libvirt: conf/domain_conf.c, conf/domain_validate.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: XML error: Unknown disk name '/dev/vdb' and no address specified"
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: invalid disk target 'vda1', partitions can't appear in disk targets"
      - '2026-11-21T12:03:04.123456789Z error: missing target information for device /srv/i/c.qcow2'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z disk target vda

  - id: libvirt.disk-target-unknown
    severity: warning
    layer: service
    title: The guest has no disk of this name
    pattern: /No disk found whose source path or target is (?<disk>\S{1,200})/
    hints: [No disk found whose source path or target is]
    says: no disk {disk} in the definition
    symptom: The disk is not detached or changed.
    meaning: The name inside the guest need not be the target in the XML. Or the disk is only in the running or only in the stored definition; `change-media` looks only at CD and floppy drives.
    now:
      - '`virsh domblklist NAME --details`, and with `--inactive`; take the name from there'
    prevent: Attach and detach with `--persistent`.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: No disk found whose source path or target is vdz'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Disk detached successfully

  - id: libvirt.disk-bus-changed
    severity: warning
    layer: service
    title: A part of a disk does not fit its bus
    pattern: /Invalid address type '\w{1,20}' for the disk|virtio disk cannot have an address of type|unexpected address type for \w{1,10} disk|readonly (?:ide|sata) disks are not supported|queues attribute in disk driver element is only|disk device='lun' is only valid/
    hints:
      - "' for the disk '"
      - virtio disk cannot have an address
      - unexpected address type for
      - readonly ide disks
      - readonly sata disks
      - queues attribute in disk driver
      - disk device='lun' is only valid
    says: a part of a disk does not fit its bus
    symptom: The guest is not defined, or not changed.
    meaning: 'The bus was changed and the `<address>` of the old one stayed. Or the bus lacks what is asked for: IDE and SATA have no read-only disks, only virtio has queues, and a lun needs a block device.'
    now:
      - "`virsh edit NAME`: delete the `<address>` of the disk, and libvirt writes a new one. An ISO is `device='cdrom'`"
    prevent: Change dev, bus and address together.
    source: 'libvirt: conf/domain_validate.c, qemu/qemu_validate.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: Invalid address type 'pci' for the disk 'vda' with the bus type 'sata'"
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: virtio disk cannot have an address of type 'drive'"
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: readonly ide disks are not supported'
      - '2026-11-21T12:03:04.123456789Z error: internal error: unexpected address type for ide disk'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: readonly sata disks are not supported'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z address type pci

  - id: libvirt.ide-full
    severity: warning
    layer: service
    title: A guest has more than four IDE drives
    pattern: /Only 1 IDE controller is supported/
    hints: [Only 1 IDE controller is supported]
    says: there is only one IDE controller
    symptom: The guest is not defined or does not start.
    meaning: IDE has the places hda to hdd. A later letter asks for a second controller.
    now:
      - Put further disks on virtio or SATA, and remove their `<address>` and the controller with index 1
    prevent: Use IDE only for what cannot do without.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: Only 1 IDE controller is supported'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <controller type='ide' index='0'/>

  - id: libvirt.file-as-device
    severity: warning
    layer: service
    title: A file is described as a block device
    pattern: /'host_(?:device|cdrom)' driver requires '(?<path>[^']{1,300})' to be either a character or block device/
    hints: [to be either a character or block device]
    says: a file is described as a block device
    symptom: The guest does not start.
    meaning: The disk has `type='block'`, and the path is a file. Under /dev it may be one that a command made while the device was absent.
    now:
      - "`ls -lL PATH`; for an image write `<disk type='file'>` with `<source file=…>`"
    prevent: Name devices by /dev/disk/by-id.
    source: 'qemu: block/file-posix.c; seen with libvirt 11.3'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: QEMU unexpectedly closed the monitor (vm=''x''): 2026-12-27T12:44:29.334193Z qemu-system-x86_64: -blockdev {"driver":"host_device","filename":"/srv/i/r.img","node-name":"libvirt-1-storage","read-only":false}: ''host_device'' driver requires ''/srv/i/r.img'' to be either a character or block device'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 'file' driver requires '/dev/sdb' to be a regular file

  - id: libvirt.device-as-file
    severity: warning
    layer: service
    title: A block device or directory is described as a file
    pattern: /' driver requires '(?<path>[^']{1,200})' to be a regular file/
    hints: ["' to be a regular file"]
    says: '{path} is no regular file'
    symptom: The guest does not start.
    meaning: Since QEMU 6 a disk of `type='file'` must be one.
    now:
      - Write `<disk type='block'>` with `<source dev='PATH'/>`; for a directory name the image in it
    prevent: Attach devices with `--sourcetype block`.
    source: the messages of QEMU 10.0
    instead: [nova.image-damaged]
    matches:
      - 2026-11-21T12:03:04.123456789Z 'file' driver requires '/dev/sdb' to be a regular file
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <disk type='block' device='disk'>

  - id: libvirt.disk-modes-clash
    severity: warning
    layer: service
    title: The settings of a disk exclude each other
    pattern: /needs either no disk cache or directsync cache mode|requires use of supported storage format|aio=native was specified, but it requires cache\.direct/
    hints:
      - aio=native was specified
      - needs either no disk cache or directsync cache mode
      - requires use of supported storage format
    says: cache, io or sharing of a disk do not fit
    symptom: The guest does not start, or the disk is not attached.
    meaning: "`io='native'` needs `cache='none'` or directsync. A disk for several guests must be raw."
    now:
      - Write `cache='none'`, or `io='threads'`; with Nova look at `[libvirt] disk_cachemodes`
      - 'Shared: convert it to raw while no guest runs, or drop `<shareable/>`'
    prevent: Use cache none for disks on shared storage.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: io='native' needs either no disk cache or directsync cache mode"
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: shared access for disk 'vda' requires use of supported storage format"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: aio=native was specified, but it requires cache.direct=on, which was not specified.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <driver name='qemu' cache='none' io='native'/>

  - id: libvirt.drive-empty
    severity: warning
    layer: service
    title: A hard disk of a guest has no file
    pattern: /Device needs media, but drive is empty/
    hints: ['Device needs media, but drive is empty']
    says: a disk device is given no file
    symptom: The guest does not start.
    meaning: Only a CD or floppy drive may be empty. `file=` is missing or empty, or a blank behind a comma cut it off.
    now:
      - Give `-drive` its `file=PATH`, or `media=cdrom`; with libvirt give the disk a `<source>` or remove it
    prevent: No blanks inside an option of QEMU.
    source: the messages of QEMU 7.2
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -drive if=virtio: Device needs media, but drive is empty'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z drive is empty

  - id: libvirt.format-guessed
    severity: info
    layer: service
    title: QEMU guesses that a disk is raw
    pattern: /Image format was not specified for '(?<file>[^']{1,200})'/
    hints: [Image format was not specified for ']
    says: the format of {file} is not named
    symptom: 'The guest cannot write its first sector: no partition table, no boot loader.'
    meaning: A guest could make a raw disk look like qcow2, so QEMU guards block 0 until the format is named.
    now:
      - '`-drive file=FILE,format=raw` instead of `-hda FILE`; for qemu-img and qemu-nbd `-f raw`'
    prevent: Always name the format.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z WARNING: Image format was not specified for 'a.img' and probing guessed raw."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z file format: raw'
