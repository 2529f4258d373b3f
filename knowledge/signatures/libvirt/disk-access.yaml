# Disks that QEMU cannot find, lock or write.

signatures:
  - id: libvirt.disk-missing
    severity: warning
    layer: storage
    title: A disk of a guest is missing or cannot be reached
    pattern: '/No disk at (?![vsh]d[a-z]{1,2}\b)(?<path>\S+)|(?<!Ignoring |except exception\.)DiskNotFound(?!: No disk at|: Unable to find volume|\()|Cannot access backing file ''(?<file>[^'']+)''(?!.*denied)/'
    hints: [Cannot access backing file, 'No disk at ', DiskNotFound]
    says: 'a disk of a guest is missing or cannot be reached: {path}{file}'
    symptom: The guest does not start, or cannot be moved here.
    meaning: 'The file was moved or removed (often the ISO of the installation), lies in another directory than the guest names, or its file system is not mounted. A migration without shared storage leaves it behind. If the line ends with another answer than "No such file", that is the reason. With Nova, a backing file in _base: the image cache may have removed it; `openstack server reboot --hard ID` fetches it again if Glance has the image.'
    now:
      - 'A guest without Nova: `virsh domblklist NAME`; mount its disk, or mend the path or remove a lost ISO with `virsh edit NAME`. `virsh migrate` copies disks only with `--copy-storage-all`'
      - '`findmnt /var/lib/nova/instances`: on all compute hosts, when they share it'
      - '`ls /var/lib/nova/instances/UUID` on the other hosts: copy it from where it is'
    prevent: '`RequiresMountsFor=/var/lib/nova/instances` in the unit of nova-compute.'
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] DiskNotFound: No disk at /var/lib/nova/instances/3f/disk'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.
      - '2026-11-21T12:03:04.123456789Z Ignoring DiskNotFound exception while detaching volume 3f from /dev/vdb : No disk at vdb'

  - id: libvirt.storage-file-missing
    severity: warning
    layer: service
    title: libvirt cannot reach a disk or CD image of a guest
    pattern: '/Cannot access storage file ''(?<file>[^'']{1,300})''(?!.{0,300}denied)|Unable to allow access for disk path (?<path>\S{1,300}): No such file|(?:qemu|kvm)[\w-]{0,20}: -(?:drive|blockdev|cdrom|hda) (?!.{0,900}backing file).{1,900}?(?:could not open disk image |Could not open '')(?<opened>[^\s'':]{1,300})''?: No such file/'
    hints:
      - could not open disk image
      - Could not open '
      - Cannot access storage file
      - Unable to allow access for disk path
    says: 'a disk or CD image of a guest is missing or cannot be reached: {file}{path}{opened}'
    symptom: The guest does not start, or cannot be moved here.
    meaning: 'The file was moved or removed (often the ISO of the installation), lies in another directory than the guest names, or its file system is not mounted. A migration without shared storage leaves it behind. If the line ends with another answer than "No such file", that is the reason: the user of QEMU may lack the right to enter a directory.'
    now:
      - '`virsh domblklist NAME`; `namei -l FILE`. Mount its disk, or mend the path or remove a lost ISO with `virsh edit NAME`'
      - 'A migration: mount the storage at the same path on both hosts, or give `virsh migrate` `--copy-storage-all`'
      - 'With Nova: `findmnt /var/lib/nova/instances`, and `ls /var/lib/nova/instances/UUID` on the other hosts'
    prevent: Eject the ISO after the installation; keep disks at the same path on all hosts.
    source: 'libvirt/libvirt-wiki: wiki/Migration_fails_because_disk_image_cannot_be_found.rst'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -drive file=/srv/a.img,if=none: Could not open '/srv/a.img': No such file or directory"
      - '2026-11-21T12:03:04.123456789Z qemu-kvm: -drive file=/srv/a.img: could not open disk image /srv/a.img: No such file or directory'
      - "2026-11-21T12:03:04.123456789Z error: Cannot access storage file '/srv/a.iso': No such file or directory"
      - '2026-11-21T12:03:04.123456789Z error: Unable to allow access for disk path /srv/a.img: No such file or directory'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z error: Cannot access storage file '/srv/a.iso' (as uid:107, gid:107): Permission denied"

  - id: libvirt.disk-in-use
    severity: warning
    layer: service
    title: The disk of an instance is open in another process
    pattern: /Failed to get (?:shared )?"(?:write|consistent read)" lock/
    hints: [Failed to get ", Failed to get shared "]
    says: the disk of an instance is in use by another process
    symptom: The guest or the command does not start. Were it forced to write, the file system inside would be destroyed.
    meaning: A guest that runs has the file open (`qemu-img info -U` reads it all the same), two guests name one disk, or a backup has it. On shared storage the same guest may still run elsewhere, evacuated from a host that was not dead.
    now:
      - 'From `qemu-img info` on a running guest it is harmless: add `-U`. Never write to a disk that is in use'
      - '`pgrep -af INSTANCE-UUID` on every compute host that shares the storage'
      - 'Runs twice: stop the copy that Nova does not know (`openstack server show ID -c OS-EXT-SRV-ATTR:host`)'
      - 'NFS that lost a host: the server holds its locks until they time out'
      - 'Without Nova: two guests, or two disks of one, name the same file (`virsh domblklist NAME`); qemu-nbd may still hold it'
    prevent: Fence a host before its instances are evacuated.
    source: 'QEMU: https://gitlab.com/qemu-project/qemu, block/file-posix.c'
    audit: [IH01]
    matches:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: -device virtio-blk-pci,drive=d0: Failed to get "write" lock'
    nearMisses:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: terminating on signal 15 from pid 812 (/usr/sbin/libvirtd)'

  - id: libvirt.disk-leased
    severity: warning
    layer: service
    title: Another guest holds the lock of a disk
    pattern: '/resource busy: Lockspace resource/'
    hints: ['resource busy: Lockspace resource']
    says: virtlockd refuses the disk
    symptom: The guest does not start.
    meaning: The same disk is in use by a guest on this or another host. Starting it twice would destroy its file system.
    now:
      - '`virsh list` on all hosts that share the storage; stop the other guest'
      - A disk that is meant for both needs `<shareable/>` and a cluster file system
    prevent: Define a guest on one host only.
    source: the messages of libvirt 11.3
    instead: [nova.instance-locked]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: resource busy: Lockspace resource 'a1b2' is locked"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Started Virtual machine lock manager.

  - id: libvirt.disk-read-only
    severity: warning
    layer: service
    title: A disk that the guest is to write is read-only
    pattern: /Block node is read-only|The device is not writable/
    hints: [The device is not writable, Block node is read-only]
    says: QEMU has the disk read-only
    symptom: The guest does not start.
    meaning: 'The file or its file system cannot be written, or an ISO is attached as a disk. Or `readonly` is set on an IDE or SATA disk, which cannot be so. "Not writable": the block device itself is read-only (`blockdev --getro`, `lvs`).'
    now:
      - '`ls -l FILE; findmnt -T FILE`; attach an ISO as cdrom, and a read-only disk on virtio or SCSI'
    prevent: Keep disks on a file system that is mounted for writing.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -blockdev {"driver":"host_device"}: The device is not writable: Permission denied'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device ide-hd,drive=d0: Block node is read-only'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <readonly/>

  - id: libvirt.file-system-unfit
    severity: warning
    layer: storage
    title: The file system of the disks lacks direct writes or locks
    pattern: /(?:file ?system does not|file system may not) support O_DIRECT|Failed to (?:un)?lock byte \d{1,4}/
    hints: [support O_DIRECT, 'lock byte ']
    says: QEMU cannot use the file system of a disk
    symptom: Instances do not start.
    meaning: 'O_DIRECT: tmpfs, and some FUSE and ZFS, do not have it. Lock byte: on NFS the lock service does not work, or another host has the disk open.'
    now:
      - '`findmnt -T /var/lib/nova/instances`; for O_DIRECT `[libvirt] disk_cachemodes = file=writethrough`'
      - 'NFS: mount with version 4, or run rpc.statd on both sides'
      - "Without Nova: `cache='writeback'` in place of `none` on that disk"
    prevent: ext4, XFS or NFS 4 for instances.
    source: 'QEMU 7.2: its messages'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Could not open '/var/lib/nova/instances/3f/disk': filesystem does not support O_DIRECT"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] qemu-kvm: Failed to lock byte 100'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Path '/var/lib/nova/instances' supports direct I/O

  - id: libvirt.paused-by-disk
    severity: warning
    layer: service
    title: A guest is paused because its disk cannot be written
    pattern: '/paused \(I\/O error\)|paused \(io-error\)|^\s{0,4}(?:qmp)?[Ss]tatus: io-error/'
    hints: ['tatus: io-error', paused (I/O error), paused (io-error)]
    says: the guest is paused after an I/O error
    symptom: The guest freezes, and pauses again when resumed.
    meaning: 'The file system or thin pool of the host is full: images grow as they are written. Or the storage is away.'
    now:
      - '`virsh domblkerror NAME`; `df` on the directory of its disks, `lvs` for thin pools'
      - 'Make room or bring the storage back, then `virsh resume NAME`: nothing is lost'
    prevent: Watch the free space of the host, not that in the guests.
    source: the states of virsh 11.3 and QEMU 10.0
    matches:
      - 2026-11-21T12:03:04.123456789Z paused (I/O error)
      - '2026-11-21T12:03:04.123456789Z VM status: paused (io-error)'
      - '2026-11-21T12:03:04.123456789Z status: io-error'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z paused (user)

  - id: libvirt.size-not-aligned
    severity: warning
    layer: service
    title: The size of a disk does not fit the sectors of its storage
    pattern: /Image size is not a multiple of request alignment/
    hints: [multiple of request alignment]
    says: the size of a disk is no multiple of the sector size
    symptom: The guest does not start, or the disk is not attached.
    meaning: A raw file of an odd size lies on storage with sectors of 4096 bytes, and is opened without the cache of the host.
    now:
      - 'With the guest stopped, round the size up to whole MiB: `qemu-img resize -f raw FILE SIZE`'
    prevent: Make disks in whole MiB.
    source: https://github.com/kubevirt/kubevirt/issues/6712
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-kvm: Cannot get 'write' permission without 'resize': Image size is not a multiple of request alignment"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] request alignment is 4096

  - id: libvirt.device-not-grown
    severity: warning
    layer: service
    title: A disk on a block device is to be larger than that device
    pattern: /Cannot grow device files/
    hints: [Cannot grow device files]
    says: QEMU cannot grow a device
    symptom: The guest sees the old size.
    meaning: QEMU only tells the guest. The logical volume or LUN must have grown first, on this host.
    now:
      - '`lvextend`, or rescan the LUN and its multipath device; `blockdev --getsize64 DEVICE` gives its bytes'
      - '`virsh blockresize NAME vda SIZE` with that number and B behind it: without a unit it is KiB. A smaller size cuts off data'
    prevent: Grow from the bottom up.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z unable to execute QEMU command 'block_resize': Cannot grow device files"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Block device 'vda' is resized
