# Commands of qemu-img, qemu-nbd and libguestfs.

signatures:
  - id: libvirt.image-words
    severity: warning
    layer: service
    title: qemu-img lacks an argument or cannot do that with this format
    pattern: '/Image creation needs a size parameter|Invalid image size specified|qemu-img: Must specify image file name|Compression not supported for this file format|This image format does not support checks/'
    hints:
      - Image creation needs a size parameter
      - Invalid image size specified
      - 'qemu-img: Must specify image file name'
      - Compression not supported for this file format
      - This image format does not support checks
    says: qemu-img refuses the command
    symptom: No image is written.
    meaning: A size or the name of the target is missing, or the size has a unit such as GB. Raw files have no compression and no check.
    now:
      - '`qemu-img create -f qcow2 FILE 20G`; `qemu-img convert -f FORMAT -O qcow2 SOURCE TARGET`, with a capital O. Both overwrite a file of that name without asking'
    prevent: Quote variables in scripts, so that an empty one shows.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-img: a.qcow2: Image creation needs a size parameter'
      - '2026-11-21T12:03:04.123456789Z qemu-img: Invalid image size specified'
      - '2026-11-21T12:03:04.123456789Z qemu-img: Must specify image file name'
      - '2026-11-21T12:03:04.123456789Z qemu-img: Compression not supported for this file format'
      - '2026-11-21T12:03:04.123456789Z qemu-img: This image format does not support checks'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Formatting 'a.qcow2', fmt=qcow2

  - id: libvirt.dash-from-page
    severity: warning
    layer: service
    title: An option of qemu-img is mistyped
    pattern: '/qemu-img: Could not open ''[\u2010-\u2015\u2212]|qemu-img(?: convert)?: invalid option -- ''0''/'
    hints: ["qemu-img: Could not open '", option -- '0']
    says: an option of qemu-img is mistyped
    symptom: No image is written.
    meaning: A long dash from a web page or document makes the option a name of a file. Or a zero stands for the capital letter O.
    now:
      - 'Type it anew: `qemu-img convert -O qcow2 SOURCE TARGET`'
    prevent: Do not copy commands from formatted text.
    source: 'qemu: qemu-img.c; seen with QEMU 10.0'
    instead: [system.option-unknown]
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open '–O': Could not open '–O': No such file or directory"
      - "2026-11-21T12:03:04.123456789Z qemu-img convert: invalid option -- '0'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open 'a-b': No such file or directory"

  - id: libvirt.image-command-refused
    severity: info
    layer: service
    title: qemu-img refuses a format or a smaller size
    pattern: "/qemu-img: (?:Unknown file format '(?<format>[^']{1,20})'|Use the --shrink option)/"
    hints: ['qemu-img: Unknown file format', Use the --shrink option]
    says: qemu-img refuses the command ({format})
    symptom: The image is not converted or resized.
    meaning: 'VHD is called `vpc`; an ISO is `raw`, and an OVA is a tar file. "Shrink": the size is less than the virtual size; to add space write `+10G`.'
    now:
      - '`qemu-img info FILE` has format and virtual size'
      - '`--shrink` cuts off all data behind the new size: copy the image, and shrink its file systems and partitions first'
    prevent: Copy an image before it is resized.
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-img: Unknown file format 'vhd'"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] file format: qcow2'

  - id: libvirt.format-name
    severity: warning
    layer: service
    title: QEMU does not know this name of a format
    pattern: /Unknown file format '(?<format>[\w.-]{1,30})'|(?:qemu|kvm)[^\n]{1,400}Unknown driver '(?!rbd|iscsi|gluster|nfs|ssh|http)(?<driver>[\w.-]{1,30})'|unknown volume format type (?<type>\w{1,30})|storage format 'iso' is not directly/
    hints:
      - Unknown file format '
      - Unknown driver '
      - unknown volume format type
      - storage format 'iso' is not
    says: the format {format}{driver}{type} is not known
    symptom: The image is not opened or written.
    meaning: 'The ending of a file is not always the name of its format: .vhd is `vpc`, .img and .iso are mostly `raw`, and an .ova is a tar archive with a vmdk in it. Names are in small letters. Else this build of QEMU lacks the format.'
    now:
      - '`qemu-img info FILE` names the format; `qemu-img --help` ends with those that are built in'
    prevent: Ask `qemu-img info` first.
    source: 'qemu: block.c; libvirt: conf/storage_conf.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-img: n.qcow2: Unknown file format 'qcow3'"
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not open 'r.img': Unknown driver 'vhd'"
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: unknown volume format type qcow3'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z modprobe: Unknown driver 'vhd'"

  - id: libvirt.image-option
    severity: warning
    layer: service
    title: qemu-img refuses an option of the new image
    pattern: '/qemu-img: [^\n]{0,300}?(?:Invalid parameter ''|Unsupported preallocation mode|Cluster size must be a power|Backing file and preallocation can(?: only|not)|Parameter ''(?:encrypt\.)?key-secret'' is required)/'
    hints:
      - Backing file and preallocation cannot
      - Invalid parameter '
      - Unsupported preallocation mode
      - Cluster size must be a power
      - Backing file and preallocation
      - key-secret' is required
    says: qemu-img refuses an option of the new image
    symptom: No image is written.
    meaning: 'If the parameter is the name of a format, a small `-o` stands for the capital `-O`. Else the option is misspelt or of another format: without `-f` or `-O` the image is raw. An overlay cannot be preallocated, and encryption needs a secret.'
    now:
      - '`qemu-img convert -O qcow2 SOURCE TARGET`; `qemu-img create -f qcow2 -o help` lists the options'
    prevent: Always name the format.
    source: 'qemu: qemu-img.c, block/qcow2.c; seen with QEMU 10.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-img: a.qcow2: Backing file and preallocation cannot be used at the same time'
      - "2026-11-21T12:03:04.123456789Z qemu-img: n.qcow2: Invalid parameter 'prealloc'"
      - '2026-11-21T12:03:04.123456789Z qemu-img: n.img: Unsupported preallocation mode: metadata'
      - '2026-11-21T12:03:04.123456789Z qemu-img: n.qcow2: Cluster size must be a power of two between 512 and 2048k'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z tool: Invalid parameter 'qcow2'"

  - id: libvirt.colon-in-name
    severity: warning
    layer: service
    title: QEMU takes the beginning of a name for a protocol
    pattern: /(?:qemu|kvm)[^\n]{1,400}Unknown protocol '(?!(?:rbd|iscsi|gluster|nfs|ssh|https?|ftps?|sheepdog)')(?<word>[^']{1,80})'/
    hints: [Unknown protocol ']
    says: QEMU takes {word} for a protocol
    symptom: The image is not opened.
    meaning: The name of the file has a colon, often from a time of day, and no slash before it.
    now:
      - Write `./NAME` or the whole path
    prevent: No colons in names of images.
    source: 'qemu: block.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-img: vm-12:00.qcow2: Unknown protocol 'vm-12'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Unknown protocol 'rbd'"

  - id: libvirt.image-not-created
    severity: warning
    layer: service
    title: qemu-img cannot make the file
    pattern: '/qemu-img: [^\n]{0,300}?Could not create ''(?<file>[^'']{1,300})'': (?<why>No such file|Is a directory|Permission denied)/'
    hints: [Could not create ']
    says: 'qemu-img cannot make {file}: {why}'
    symptom: No image is written.
    meaning: The directory does not exist, the path is a directory without a name of a file, or the user may not write there. /var/lib/libvirt/images belongs to root; on NFS root may be squashed.
    now:
      - '`namei -l PATH`; make the directory, or write as its owner. In a pool: `virsh vol-create-as POOL NAME SIZE --format qcow2`'
    prevent: Keep images in a pool.
    source: 'qemu: block/file-posix.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-img: /nodir/n.qcow2: Could not create '/nodir/n.qcow2': No such file or directory"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Could not create snapshot 's': Operation not supported"

  - id: libvirt.image-too-big
    severity: warning
    layer: service
    title: The target cannot hold a file of this size
    pattern: '/qemu-img: [^\n]{1,200}: File too large/'
    hints: [File too large]
    says: the image is too large for the file system
    symptom: Converting or making the image fails.
    meaning: FAT32 ends at 4 GiB and ext4 at 16 TiB for one file. Or `ulimit -f` is set.
    now:
      - '`df -T DIRECTORY`; write to another file system, or as qcow2'
    prevent: Keep images on ext4 or XFS.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-img: error while writing at byte 4294967296: File too large'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z tar: a.img: File too large'

  - id: libvirt.image-not-resizable
    severity: warning
    layer: service
    title: qemu-img cannot resize this image
    pattern: /Image format driver does not support resize|Can't resize an? (?:v2 )?image which has snapshots/
    hints: [Image format driver does not support resize, image which has snapshots]
    says: the image cannot be resized as it is
    symptom: The disk keeps its size.
    meaning: Only raw and qcow2 can grow, and qcow2 of the old kind not while it has internal snapshots.
    now:
      - 'With the guest off: `qemu-img convert -O qcow2 OLD NEW`, and resize the new file. It has no snapshots, so keep the old one as long as they matter'
    prevent: Use qcow2 of version 3.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-img: Image format driver does not support resize'
      - "2026-11-21T12:03:04.123456789Z qemu-img: Can't resize a v2 image which has snapshots"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image resized.

  - id: libvirt.nbd-taken
    severity: warning
    layer: service
    title: qemu-nbd cannot take the device
    pattern: /Failed to set NBD socket/
    hints: [Failed to set NBD socket]
    says: the nbd device does not take the image
    symptom: The image is not connected.
    meaning: Mostly the device is still connected to another image.
    now:
      - '`lsblk /dev/nbd*`; take one of size 0, or unmount it and `qemu-nbd -d DEVICE`'
    prevent: Disconnect after use.
    source: the messages of QEMU 7.2
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-nbd: Failed to set NBD socket'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Setting NBD socket

  - id: libvirt.no-nbd
    severity: warning
    layer: service
    title: The host has no free nbd device
    pattern: '/nbd unavailable: module not loaded|No free nbd devices|Failed to open \/dev\/nbd\d{1,3}: No such file/'
    hints: ['nbd unavailable: module not loaded', No free nbd devices, Failed to open /dev/nbd]
    says: no /dev/nbd device can be used
    symptom: The image is not mounted; Nova injects no files.
    meaning: The module nbd is not loaded, or earlier runs left all its devices connected.
    now:
      - '`modprobe nbd max_part=8`; `lsblk` shows those in use, and `qemu-nbd -d DEVICE` frees one after it is unmounted'
      - 'Nova: install libguestfs for Python, or use a config drive'
      - 'The kernel of RHEL and CentOS 7 has no nbd: use `guestmount`'
    prevent: Load the module at boot where it is needed.
    source: 'nova: nova/virt/disk/mount/nbd.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z nbd unavailable: module not loaded'
      - 2026-11-21T12:03:04.123456789Z No free nbd devices
      - '2026-11-21T12:03:04.123456789Z qemu-nbd: Failed to open /dev/nbd0: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z nbd0: detected capacity change'

  - id: libvirt.guestfs-appliance
    vague: true
    severity: warning
    layer: service
    title: libguestfs cannot build or start its helper machine
    pattern: /supermin exited with error status|could not create appliance through libvirt|Libguestfs does not have permission to read host kernel/
    hints:
      - supermin exited with error status
      - could not create appliance through libvirt
      - Libguestfs does not have permission to read host kernel
    says: libguestfs does not start
    symptom: virt-customize, guestfish or the injection of Nova fail.
    meaning: On Ubuntu only root may read the kernel in /boot; in a container there is none. Through libvirt, QEMU runs as another user who cannot read the image.
    now:
      - '`libguestfs-test-tool` as the same user shows why'
      - 'Ubuntu: run it with sudo, or `chmod 0644 /boot/vmlinuz-*`, which lets all local users read the kernel. In a container install a kernel package'
      - '"through libvirt": `export LIBGUESTFS_BACKEND=direct`'
    prevent: Try it after each update of the kernel.
    source: 'the messages in the packages of Debian 12; nova: nova/exception.py'
    instead: [nova.injection-failed]
    matches:
      - '2026-11-21T12:03:04.123456789Z libguestfs: error: /usr/bin/supermin exited with error status 1.'
      - '2026-11-21T12:03:04.123456789Z libguestfs: error: could not create appliance through libvirt.'
      - 2026-11-21T12:03:04.123456789Z Libguestfs does not have permission to read host kernel.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z ===== TEST FINISHED OK =====

  - id: libvirt.copy-broke-off
    severity: warning
    layer: service
    title: qemu-img cannot read or write a part of a disk
    pattern: '/qemu-img: error while (?<step>reading|writing|compressing) (?:block status )?(?:at byte|(?:of )?sector|at offset) \d+: (?<why>Input\/output error|Invalid argument)/'
    hints: ['qemu-img: error while']
    says: 'qemu-img fails while {step}: {why}'
    symptom: The copy is incomplete.
    meaning: 'Reading: the source is damaged or cut off (a broken download or export), or its disk or network storage fails. Writing: the target fails; "Invalid argument" is mostly direct I/O (`-t none`) that does not fit its sectors of 4096 bytes.'
    now:
      - Compare size and checksum of the source; `qemu-img check FILE`; `dmesg`
      - '`qemu-img convert --salvage` goes on past unreadable parts; `-t writeback` avoids direct I/O'
    prevent: Check images after each transfer.
    source: 'qemu: qemu-img.c, qemu-img(1)'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-img: error while reading sector 4096: Input/output error'
      - '2026-11-21T12:03:04.123456789Z qemu-img: error while writing at byte 4096: Invalid argument'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z qemu-img: error while writing sector 64: No space left on device'
