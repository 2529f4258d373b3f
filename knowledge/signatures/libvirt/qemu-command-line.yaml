# Options and devices on the command line of QEMU.

signatures:
  - id: libvirt.device-model-unknown
    severity: warning
    layer: service
    title: QEMU does not have this device
    pattern: /'(?<device>[^']{1,200})' is not a valid device model name/
    hints: ["' is not a valid device model name"]
    says: QEMU has no device {device}
    symptom: The guest does not start.
    meaning: The name is misspelt or of another version, or the device is a module in a package of its own (qxl, virtio-gpu, usb-host). RHEL builds QEMU without many, such as 9p.
    now:
      - '`qemu-system-x86_64 -device help`; install qemu-system-gui, qemu-system-modules-* or qemu-device-*, or take another model'
    prevent: Install the same packages of QEMU on all hosts.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device qxl-vga: 'qxl-vga' is not a valid device model name"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z name "virtio-vga", bus PCI

  - id: libvirt.bus-absent
    severity: warning
    layer: service
    title: A device of QEMU has no bus to sit on
    pattern: '/'' bus found for device ''|-device [^\n]{1,300}: Bus ''[\w.-]{1,40}'' not found/'
    hints: ["' bus found for device '", ": Bus '"]
    says: the bus of a device is not there
    symptom: The guest does not start.
    meaning: 'Its controller is missing or stands later on the command line. Or the bus is of another machine type: pci.0 on pc, pcie.0 on q35.'
    now:
      - 'USB: put `-device qemu-xhci` before it. SCSI: `-device virtio-scsi-pci`. Else mend `bus=`'
    prevent: Write controllers before their devices.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device usb-tablet: No 'usb-bus' bus found for device 'usb-tablet'"
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device ide-hd,bus=ahci.0: Bus 'ahci.0' not found"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -device qemu-xhci -device usb-tablet

  - id: libvirt.property-unknown
    severity: warning
    layer: service
    title: A device of QEMU does not have this property
    pattern: /(?:qemu|kvm)[^\n]{1,400}Property '(?<property>[\w.-]{1,80})' not found/
    hints: [": Property '"]
    says: QEMU does not know {property}
    symptom: The guest does not start.
    meaning: 'The property is misspelt, or was added or removed in another version. Under libvirt: QEMU is newer than libvirt, or added arguments are old.'
    now:
      - '`qemu-system-x86_64 -device NAME,help`; update libvirt with QEMU, and look at `qemu:commandline`'
    prevent: Read the removed features of QEMU before an upgrade.
    source: tried with QEMU 10.0
    instead: [libvirt.older-than-qemu]
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device e1000,foo=1: Property 'e1000.foo' not found"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z TypeError: Property 'name' not found"

  - id: libvirt.backend-not-named
    severity: warning
    layer: service
    title: A device of QEMU is not tied to its back end
    pattern: '/-device [^{\s]{1,400}: (?:Property ''[\w.-]{1,60}'' can''t (?:find value ''|take value ''[^'']{1,60}'', it''s in use)|drive property not set)|-(?:netdev|chardev|object|fsdev) \S{1,400}: Parameter ''id'' is missing/'
    hints: ["' can't find value", "', it's in use", drive property not set, Parameter 'id' is missing]
    says: a device of QEMU is not tied to its back end
    symptom: The guest does not start.
    meaning: '`netdev=`, `drive=` or `chardev=` of a device must name the `id` of a back end, and each back end serves one device. The id is missing, misspelt or used twice, or the back end could not be opened.'
    now:
      - 'Write pairs: `-netdev user,id=n0 -device virtio-net,netdev=n0`; `-drive file=F,if=none,id=d0 -device virtio-blk,drive=d0`'
    prevent: Add both halves together.
    source: 'qemu: hw/core/qdev-properties-system.c; seen with QEMU 10.0'
    instead: [libvirt.attach-failed]
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device virtio-blk,drive=d: Property 'virtio-blk-device.drive' can't find value 'd'"
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device e1000,netdev=n0: Property 'e1000.netdev' can't take value 'n0', it's in use"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device virtio-blk: drive property not set'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Property 'x.drive' can't find value 'd'

  - id: libvirt.drive-option
    severity: warning
    layer: service
    title: QEMU refuses a part of -drive
    pattern: '/-(?:drive|blockdev) [^\n]{1,600}?: (?<why>unsupported bus type ''\w{1,20}''|invalid cache option|Block (?:format|protocol) ''\w{1,20}'' does(?:n''t| not) support the option ''[^'']{1,60}''|''\w{1,20}'' invalid media|Parameter ''(?:file\.)?driver'' is missing)/'
    hints:
      - unsupported bus type '
      - invalid cache option
      - " support the option '"
      - "' invalid media"
      - driver' is missing
    says: 'QEMU refuses a disk: {why}'
    symptom: The guest does not start.
    meaning: An option is misspelt, belongs to `-device` (serial, bootindex), or a comma in the path is not doubled. `if=` takes ide, scsi, virtio, pflash and none, not sata or usb. `-blockdev` needs a driver for the format and one for the file.
    now:
      - '`-drive file=F,format=qcow2,if=none,id=d0 -device ide-hd,drive=d0`; on q35 that is SATA'
    prevent: Let libvirt write the command line.
    source: 'qemu: blockdev.c, block.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -drive file=b.qcow2,if=sata: unsupported bus type 'sata'"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -drive file=b.qcow2,format=qcow2,cache=foo: invalid cache option'
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -drive file=b.qcow2,iface=virtio: Block format 'qcow2' does not support the option 'iface'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount: invalid cache option'

  - id: libvirt.drive-twice
    severity: warning
    layer: service
    title: QEMU is given two drives for one place
    pattern: /drive with bus=\d{1,20}, unit=\d{1,20} \(index=\d{1,20}\) exists|is already in use because it has been automatically connected|Drive '[^']{1,80}' is already in use by another device/
    hints:
      - already in use by another device
      - drive with bus=
      - is already in use because it has been automatically connected
    says: a drive or its place is used twice
    symptom: QEMU ends at its start.
    meaning: A `-drive` without `if=none` is attached by itself, so a `-device` cannot take it. A stray word, also after a space behind a comma, counts as the first disk.
    now:
      - '`-drive file=FILE,if=none,id=d0 -device virtio-blk-pci,drive=d0`, without spaces in the lists'
      - Give each drive its own `index`; `-hda` is 0 and `-cdrom` is 2
    prevent: Describe all disks in the same way.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device virtio-blk,drive=d1: Drive 'd1' is already in use by another device"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: drive with bus=0, unit=0 (index=0) exists'
      - 2026-11-21T12:03:04.123456789Z Drive 'd0' is already in use because it has been automatically connected to another device
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -drive file=a.img,if=none,id=d0

  - id: libvirt.value-form
    severity: warning
    layer: service
    title: A value for QEMU has the wrong form
    pattern: /(?:qemu|kvm)[^\n]{1,600}(?:Property '(?<property>[\w.-]{1,60})' doesn't take value|Parameter '(?<option>[\w.-]{1,40})' expects 'on' or 'off'|failed to parse UUID string|unknown vga type|invalid datetime format|security_model property not set|is not a valid char driver)/
    hints:
      - "' doesn't take value"
      - "' expects 'on' or 'off'"
      - failed to parse UUID string
      - unknown vga type
      - invalid datetime format
      - security_model property not set
      - is not a valid char driver
    says: QEMU refuses a value ({property}{option})
    symptom: The guest does not start.
    meaning: A MAC address has six pairs, a PCI address is `01:00.0`, a switch is on or off. `password` of VNC is a switch, not the password. `-rtc base=` takes utc or localtime; `-virtfs` needs a `security_model`.
    now:
      - '`qemu-system-x86_64 -device NAME,help`; `-vga help`, `-chardev help`'
    prevent: Take examples from the manual of this version.
    source: 'qemu: hw/core/qdev-properties.c, system/vl.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -device e1000,mac=52:54:00:12:34: Property 'e1000.mac' doesn't take value '52:54:00:12:34'"
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -vnc 127.0.0.1:1,password=abc: Parameter 'password' expects 'on' or 'off'"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -uuid 123: failed to parse UUID string: wrong format'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z tool: invalid datetime format'

  - id: libvirt.size-unit
    severity: warning
    layer: service
    title: QEMU cannot read a size
    pattern: /Parameter 'size' expects a non-negative number/
    hints: [Parameter 'size' expects a non-negative number]
    says: a size has a unit that QEMU does not know
    symptom: QEMU or qemu-img ends.
    meaning: The unit is one letter, without a space before it.
    now:
      - Write `4G` or `512M`, not 4GB or 4 G
    prevent: Check that variables in scripts are not empty.
    source: tried with QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -m 4X: Parameter 'size' expects a non-negative number below 2^64"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -m size=4194304k

  - id: libvirt.boot-letters
    severity: warning
    layer: service
    title: -boot takes letters for drives
    pattern: /(?:qemu|kvm)[^\n]{1,200}Invalid boot device '/
    hints: [Invalid boot device ']
    says: -boot takes letters for drives
    symptom: The guest does not start.
    meaning: 'A word was read letter by letter: c is the disk, d the CD, n the network.'
    now:
      - '`-boot order=dc` or `-boot menu=on`. UEFI heeds only `bootindex=` of a device'
    prevent: Use bootindex.
    source: 'qemu: system/bootdevice.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Invalid boot device 'r'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z ipmitool: Invalid boot device 'x'"

  - id: libvirt.options-exclude
    severity: warning
    layer: service
    title: Two options of QEMU exclude each other
    pattern: /-nographic can ?not be used with -daemonize|The -accel and "-machine accel=" options are incompatible|cannot use stdio with -daemonize/
    hints: [be used with -daemonize, 'The -accel and ', cannot use stdio with -daemonize]
    says: two options of QEMU exclude each other
    symptom: The guest does not start.
    meaning: '`-nographic` and `stdio` need the terminal that `-daemonize` gives up. The accelerator may be named in one way only, and `-enable-kvm` is one.'
    now:
      - 'In the background: `-display none -daemonize`. Keep only `-accel kvm`'
    prevent: Do not mix lines of several guides.
    source: 'qemu: system/vl.c, chardev/char-stdio.c; seen with QEMU 10.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -nographic cannot be used with -daemonize'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: The -accel and "-machine accel=" options are incompatible'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -serial stdio: cannot use stdio with -daemonize'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z started with -daemonize

  - id: libvirt.short-switch
    severity: info
    layer: service
    title: QEMU remarks on an old way to write a switch
    pattern: /short-form boolean option '(?<option>[\w-]{1,40})' deprecated/
    hints: [short-form boolean option ']
    says: QEMU remarks on an old way to write a switch
    symptom: 'None: the guest starts.'
    meaning: Since QEMU 6.0 a switch is to have its value. If the guest fails, the reason is in another line.
    now:
      - Write `server=on,wait=off` for `server,nowait`, and `readonly=on` for `readonly`
    prevent: Mend scripts before the form is removed.
    source: 'qemu: util/qemu-option.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -chardev socket,id=c,path=/tmp/no2.sock,server,nowait: warning: short-form boolean option 'server' deprecated"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z boolean option set

  - id: libvirt.socket-as-client
    severity: warning
    layer: service
    title: QEMU connects to a socket where it may be meant to listen
    pattern: '/(?:qemu|kvm)[^\n]{0,40}: -(?:chardev socket|monitor|qmp|serial)[^\n]{1,400}: Failed to connect (?:to ''|socket)(?![^\n]{0,300}denied)/'
    hints: [Failed to connect to ', Failed to connect socket]
    says: QEMU connects to a socket where it may be meant to listen
    symptom: The guest does not start.
    meaning: Without `server=on` QEMU is the client. If that is meant, the other side (swtpm, virtiofsd, a switch) does not run or has another path; swtpm and virtiofsd end with each guest.
    now:
      - To listen, add `,server=on,wait=off`. Else start the other program first
    prevent: Start helper and guest from one script.
    source: 'qemu: chardev/char-socket.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -chardev socket,id=c,path=/tmp/no.sock: Failed to connect to '/tmp/no.sock': No such file or directory"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -chardev socket,id=c,path=/run/c.sock: Failed to connect socket /run/c.sock: No such file or directory'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z qemu-img: Failed to connect to '127.0.0.1:10809': Connection refused"

  - id: libvirt.set-finds-no-device
    severity: warning
    layer: service
    title: '`-set` does not find its device'
    pattern: '/-set device\.\S{1,200}: there is no device "(?<device>[^"]{1,80})" defined/'
    hints: [there is no device "]
    says: -set finds no device {device}
    symptom: The guest does not start, often after an upgrade.
    meaning: Newer libvirt hands devices to QEMU as JSON, which `-set` in `<qemu:commandline>` does not reach. Else the alias is misspelt.
    now:
      - Write the property under `<qemu:override>`, for the alias of the device
    prevent: Look at `<qemu:commandline>` before an upgrade.
    source: 'libvirt: docs/drvqemu.rst'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -set device.hostdev0.x-vga=on: there is no device "hostdev0" defined'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -set device.hostdev0.x-vga=on'
