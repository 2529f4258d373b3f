# XML definitions of guests that libvirt refuses.

signatures:
  - id: libvirt.definition-refused
    severity: warning
    layer: service
    title: libvirt refuses the definition of a guest
    pattern: '/(?:unsupported configuration|configuración no soportada): (?!Security driver|Unable to find security|Requested TSC)(?<why>[^\n]{1,120})/'
    hints: ['n no soportada: ', 'unsupported configuration: ']
    says: 'libvirt refuses a guest: {why}'
    symptom: The instance does not start, or a device is not added.
    meaning: The XML asks for a device or a combination that this libvirt and QEMU do not have. Often after an upgrade, or a move to another host. With Nova it comes from a property `hw_*` of the image, from the flavor or from `[libvirt]`.
    now:
      - '`virsh domcapabilities` shows what this host can do; `openstack image show IMAGE -c properties`'
      - 'A guest without Nova: `virsh edit NAME`, and remove or change what the message names'
    prevent: Start one guest of each kind after an upgrade of QEMU.
    source: https://github.com/ocaml/infrastructure/issues/127
    general: kind
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] libvirtError: unsupported configuration: a disk of this kind needs a controller'
      - '2026-11-21T12:03:04.123456789Z error: configuración no soportada: odd'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] configuration of the guest is written

  - id: libvirt.xml-refused
    severity: warning
    layer: service
    title: libvirt cannot read the definition of a guest
    pattern: '/XML error: (?!No PCI buses|Missing CPU model|.{0,60}(?:Maximum CPUs|CPU topology|No more avail))(?<why>[^\n]{1,120})|XML document failed to validate against schema/'
    hints: ['XML error: ', failed to validate against schema]
    says: the XML is refused ({why})
    programs: /libvirt|virt|nova|oslo/
    symptom: The guest is not defined or started.
    meaning: 'An element or value is misspelt, stands in the wrong place, or is newer than this libvirt. "Double use": two devices have one address.'
    now:
      - '`virt-xml-validate FILE`; remove the `address` of a copied device, and libvirt chooses one'
      - 'With Nova: the properties `hw_*` of the image, and `virsh version` against what this Nova needs'
    prevent: Edit with `virsh edit`, which checks.
    source: 'libvirt 11.3: the texts in its library'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] libvirt.libvirtError: XML error: Invalid PCI address slot='0x40', must be <= 0x1F"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] XML error: No PCI buses available'

  - id: libvirt.xml-broken
    severity: warning
    layer: service
    title: The XML for libvirt is not well formed
    pattern: '/error: (?:at line \d{1,6}|\(\w{1,40}\):\d{1,6}|\S{1,120}\.xml:\d{1,6}): (?:Document is empty|xmlParseEntityRef|EntityRef: |Opening and ending tag mismatch|Start tag expected|AttValue: |Extra content at the end|Premature end of data|StartTag: invalid|Unescaped ''<''|Specification mandates? value)/'
    hints:
      - 'StartTag: invalid'
      - ': Document is empty'
      - 'EntityRef: '
      - Unescaped '<'
      - Specification mandate
      - Opening and ending tag mismatch
      - Start tag expected
      - ': AttValue: '
      - Extra content at the end
      - Premature end of data
    says: the XML cannot be read
    symptom: The guest or network is not defined.
    meaning: 'A tag or quote is not closed or is closed twice, a `<` or a blank is too many, or the quotes are typographic ones; `&` is written `&amp;`. An empty file is often left by a `dumpxml` that failed. "Start tag expected": the file is no XML, such as a disk image given in its place.'
    now:
      - The message has the line; `xmllint --noout FILE` shows it too. `virsh define` takes the XML, not the disk
    prevent: Change guests with `virsh edit`, which checks before it saves.
    source: tried with libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: at line 2: xmlParseEntityRef: no name'
      - '2026-11-21T12:03:04.123456789Z error: (domain_definition):12: Opening and ending tag mismatch: disk line 8 and devices'
      - '2026-11-21T12:03:04.123456789Z error: (domain_definition):6: StartTag: invalid element name'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain 'web' XML configuration edited.

  - id: libvirt.xml-of-other-kind
    severity: warning
    layer: service
    title: The XML is of another kind than the command takes
    pattern: /expecting root element of '(?<want>\w{1,20})', not '(?<got>\w{1,20})'|unexpected root element <\w{1,20}>, expecting|unknown device type '(?:domain|network|devices)'/
    hints: [expecting root element of ', unexpected root element <, unknown device type ']
    says: the XML is of another kind than the command takes
    symptom: The command is refused.
    meaning: '`define` takes a whole `<domain>`, `net-define` a `<network>`, `pool-define` a `<pool>`, and `attach-device` one single device without `<devices>` around it.'
    now:
      - '`head -3 FILE`, and take the command for that kind'
    prevent: Name files after their kind.
    source: 'libvirt: util/virxml.c, conf/domain_conf.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: XML error: expecting root element of 'domain', not 'network'"
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: unknown device type 'domain'"
      - '2026-11-21T12:03:04.123456789Z error: XML error: unexpected root element <network>, expecting <domain>'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z unknown device type 'foo'

  - id: libvirt.word-unknown
    severity: warning
    layer: service
    title: libvirt does not know a word in the XML
    pattern: '/Invalid value for attribute ''(?<attribute>\w{1,30})'' in element ''(?<element>\w{1,30})'': ''[^'']{1,60}''\.(?! Expected)|unsupported configuration: (?:unknown (?:OS type ''(?!hvm)|clock offset|on_\w{1,12} action|forwarding type)|Unknown (?:architecture|model type)|Invalid mode attribute|unexpected feature '')/'
    hints:
      - Invalid value for attribute '
      - unknown OS type '
      - unknown clock offset
      - unknown on_
      - unknown forwarding type
      - Unknown architecture
      - Unknown model type
      - Invalid mode attribute
      - unexpected feature '
    says: libvirt does not know a word in the XML ({attribute})
    symptom: The guest is not defined, or not changed.
    meaning: 'The word is misspelt, is that of another tool, or is newer than this libvirt. Often meant: `hd` to boot from disk, `hvm`, `x86_64`, `host-passthrough`, `localtime`, `bridge`, `netfs` for NFS. `hidden` stands in `<kvm>`. An isolated network has no `<forward>`.'
    now:
      - '`hastack audit FILE` or `virt-xml-validate FILE`; `virsh domcapabilities` lists what this host takes'
    prevent: Change XML with `virsh edit` or virt-xml, which check it.
    source: 'libvirt: util/virxml.c, conf/domain_conf.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: XML error: Invalid value for attribute 'type' in element 'pool': 'directory'."
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: unknown OS type 'kvm'"
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: unknown clock offset 'local'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Invalid value for attribute 'order' in element 'boot': Zero is not permitted"

  - id: libvirt.xml-part-missing
    severity: warning
    layer: service
    title: The XML lacks a part that libvirt needs
    pattern: "/missing domain type attribute|(?:^|error: )missing name information|an os <type> must be specified|Memory size must be specified via|Missing source path attribute for char device|Missing hostname in network '|must have mac or name attribute/"
    hints:
      - missing domain type attribute
      - missing name information
      - an os <type> must be
      - Memory size must be specified
      - Missing source path attribute
      - Missing hostname in network
      - must have mac or name attribute
    says: the XML lacks a part that libvirt needs
    symptom: Nothing is defined.
    meaning: A guest needs `<domain type='kvm'>`, `<name>`, `<memory>` and `<os><type>hvm</type></os>`; a network a `<name>`. A host of DHCP needs a mac or name, one of DNS a `<hostname>`. Often only a part of a file was copied.
    now:
      - Add it; `virt-install --print-xml` writes a whole guest
    prevent: Begin from `virsh dumpxml --inactive`.
    source: 'libvirt: conf/domain_conf.c, conf/network_conf.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: missing domain type attribute'
      - '2026-11-21T12:03:04.123456789Z error: missing name information'
      - '2026-11-21T12:03:04.123456789Z error: XML error: an os <type> must be specified'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z the form is missing name information

  - id: libvirt.qemu-namespace
    severity: warning
    layer: service
    title: qemu:commandline is used without its namespace
    pattern: /Namespace prefix qemu on \w{1,20} is not defined/
    hints: [Namespace prefix qemu on]
    says: the prefix qemu is not declared
    symptom: The block vanishes when the XML is saved.
    meaning: libvirt drops the elements with the prefix qemu unless the first line declares it.
    now:
      - In the same edit write `<domain type='kvm' xmlns:qemu='http://libvirt.org/schemas/domain/qemu/1.0'>` and put the block directly in `<domain>`
    prevent: '`virt-xml NAME --edit --qemu-commandline=ARGS` does both.'
    source: tried with libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z namespace error : Namespace prefix qemu on commandline is not defined'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Domain id=3 is tainted: custom-argv'

  - id: libvirt.uuid-unfit
    severity: warning
    layer: service
    title: The UUID of a guest is miswritten, or differs from that in sysinfo
    pattern: /malformed uuid element|UUID mismatch between <uuid> and <sysinfo>/
    hints: [malformed uuid element, UUID mismatch between]
    says: the UUID of a guest is miswritten, or differs from that in sysinfo
    symptom: The guest is not defined, or not changed.
    meaning: A UUID has 32 hexadecimal digits. In a copied guest it was changed or removed in one of two places.
    now:
      - Write the same in `<uuid>` and in the entry uuid of `<sysinfo>`, or remove both
    prevent: Copy guests with virt-clone.
    source: 'libvirt: conf/domain_conf.c, util/virsysinfo.c; seen with libvirt 11.3'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: malformed uuid element'
      - '2026-11-21T12:03:04.123456789Z error: UUID mismatch between <uuid> and <sysinfo>'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z UUID mismatch on disk

  - id: libvirt.hex-without-prefix
    severity: warning
    layer: service
    title: An id or address of a device lacks its 0x
    pattern: '/Invalid value for attribute ''(?:id|bus|slot|domain)'' in element ''(?:vendor|product|address)'': ''[\da-fA-F]{1,4}''\. Expected/'
    hints: [Invalid value for attribute ']
    says: an id or address of a device lacks its 0x
    symptom: The guest is not defined, or not changed.
    meaning: lsusb and lspci print hexadecimal numbers, and libvirt reads them so only with 0x before them.
    now:
      - Write `<vendor id='0x046d'/>` and `bus='0x0a'`. Bus and device of USB are decimal, without leading zeros
    prevent: Let `virt-xml NAME --add-device --hostdev ID` write it.
    source: 'libvirt: util/virxml.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: XML error: Invalid value for attribute 'id' in element 'vendor': '046d'. Expected non-negative integer value"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Invalid value for attribute 'bus' in element 'target': 'nvme'."

  - id: libvirt.address-twice
    severity: warning
    layer: service
    title: Two devices of a guest have one address
    pattern: '/Attempted double use of PCI Address|Found duplicate drive address for disk|duplicated for disk sources|PCI: slot \d{1,20} function \d{1,20} not available for/'
    hints:
      - Attempted double use of PCI Address
      - Found duplicate drive address for disk
      - duplicated for disk sources
      - not available for
    says: an address or target is used twice
    symptom: The guest is not defined, or the device is not added.
    meaning: A device was copied with its `<address>` or `<target>`, or its bus was changed and the old address stayed. Devices in `qemu:commandline` take slots of which libvirt does not know.
    now:
      - 'Remove the `<address>` line of the new device: libvirt chooses one. Give each disk its own `<target dev>`'
      - In `qemu:commandline` give the device a free slot with `addr=`
    prevent: Never copy `<address>` lines.
    source: the messages of libvirt 11.3
    instead: [libvirt.xml-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: XML error: Attempted double use of PCI Address 0000:00:04.0'
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: Found duplicate drive address for disk with target name 'sda'"
      - "2026-11-21T12:03:04.123456789Z error: XML error: target 'vda' duplicated for disk sources '/a' and '/b'"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: PCI: slot 3 function 0 not available for e1000, in use by e1000'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <address type='pci' bus='0x00' slot='0x04'/>

  - id: libvirt.device-only-once
    severity: warning
    layer: service
    title: A guest has a device twice that it may have once
    pattern: '/only a single [\w ]{1,30} device is supported|only 1 graphics device of each type|is only valid as primary video device|Duplicate USB controllers with index|Multiple ''[\w-]{1,20}'' controllers with index|virtio-serial-bus: A port already exists by name/'
    hints:
      - 'only a single '
      - only 1 graphics device
      - only valid as primary video
      - Duplicate USB controllers
      - "' controllers with index"
      - A port already exists by name
    says: a guest has a device twice that it may have once
    symptom: The guest is not defined, or does not start.
    meaning: 'Lines of a guide were added, and the guest had the device already: libvirt and virt-install add some by themselves.'
    now:
      - '`virsh edit NAME`: change the one that is there, and remove the other'
    prevent: Search the XML before adding.
    source: 'libvirt: conf/domain_conf.c, qemu/qemu_validate.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: only a single memory balloon device is supported'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: only 1 graphics device of each type (sdl, vnc, spice, headless, dbus, rdp) is supported'
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: video type 'cirrus' is only valid as primary video device"
      - "2026-11-21T12:03:04.123456789Z error: XML error: Multiple 'scsi' controllers with index '0'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z only a single user is supported

  - id: libvirt.boot-order-mixed
    severity: warning
    layer: service
    title: The boot order of a guest is given in two ways
    pattern: /per-device boot elements cannot be used together|boot order '\d{1,20}' used for more than one device/
    hints: [per-device boot elements cannot be used together, "' used for more than one device"]
    says: the boot order is refused
    symptom: The guest is not defined.
    meaning: '`<boot dev=…/>` in `<os>` excludes `<boot order=…/>` in devices, and each number may stand once.'
    now:
      - Remove the `<boot dev>` lines from `<os>`, and number the devices 1, 2, 3
    prevent: Use the order in devices only.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: per-device boot elements cannot be used together with os/boot elements'
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: boot order '1' used for more than one device"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <boot order='1'/>
