# PCI cards, virtual functions and virtual GPUs that libvirt passes through.

signatures:
  - id: libvirt.pci-address-gone
    severity: warning
    layer: service
    title: A passed PCI device is not at its address
    pattern: '/\/sys\/bus\/pci\/devices\/(?<address>[\da-f:.]{12})\/config''?: No such file/'
    hints: ['/config: No such file', "/config': No such file"]
    says: the host has no PCI device {address}
    symptom: The guest does not start.
    meaning: Addresses shift when a card is added or the firmware changes. Virtual functions are gone after each boot until they are made again.
    now:
      - '`lspci -nnD`; mend or remove the `<hostdev>` with `virsh edit NAME`. Check that the address is the card that is meant'
      - 'Virtual functions: write sriov_numvfs at boot, before libvirtd starts'
    prevent: Look at the addresses after each change of hardware.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Failed to open config space file '/sys/bus/pci/devices/0000:05:00.0/config': No such file or directory"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z /etc/app/config: No such file or directory'

  - id: libvirt.node-device-name
    severity: warning
    layer: service
    title: libvirt names devices of the host in its own way
    pattern: /no node device with matching name '(?<name>(?:pci_)?(?:[\da-f]{4}[:_])?[\da-f]{2}:[\da-f]{2}\.\d)'/
    hints: [no node device with matching name ']
    says: libvirt names devices of the host in its own way
    symptom: The command is refused.
    meaning: The address was written as lspci prints it.
    now:
      - '`virsh nodedev-list --cap pci`: 01:00.0 is pci_0000_01_00_0'
    prevent: Take names from nodedev-list.
    source: 'libvirt: node_device/node_device_driver.c; seen with libvirt 11.3'
    instead: [nova.device-vanished]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Node device not found: no node device with matching name '0000:01:00.0'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z no node device with matching name 'pci_0000_01_00_0'

  - id: libvirt.device-taken
    severity: warning
    layer: service
    title: Another guest has the device
    pattern: /(?:PCI|mediated) device (?<device>\S+) is in use by driver \w+, domain (?<guest>[\w.-]+)/
    hints: [is in use by driver]
    says: device {device} belongs to {guest}
    symptom: An instance with a GPU or an SR-IOV port does not start.
    meaning: 'Nova takes the device for free: a guest was left by a failed move or made by hand, or a port kept the PCI address of its former host.'
    now:
      - '`virsh domuuid GUEST`, then `openstack server show UUID`: does it belong here?'
      - '`openstack port show PORT -c binding_profile`: its `pci_slot`'
      - '`openstack server migrate ID` makes Nova choose a device anew'
      - 'Without Nova: shut down the guest that the line names; a device serves one guest at a time'
    prevent: Compare guests and instances after failed moves.
    source: 'libvirt: src/hypervisor/virhostdev.c, src/util/virmdev.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: Requested operation is not valid: PCI device 0000:3b:02.1 is in use by driver QEMU, domain instance-0000002a'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: Requested operation is not valid: USB device 001:004 is in use by driver QEMU, domain win'

  - id: libvirt.device-not-back
    severity: warning
    layer: service
    title: A PCI device did not come back from its reset
    pattern: /Unknown PCI header type '127'/
    hints: [Unknown PCI header type]
    says: the device answers no more
    symptom: The instance with the device starts once, and not again.
    meaning: The device, often a GPU, hangs after the reset at the end of its guest, or fell off the bus. Many AMD cards have this reset bug; the module vendor-reset mends some.
    now:
      - '`lspci -vs ADDRESS` shows "rev ff": power the host off and on'
      - Update the firmware of board and device
    prevent: Test stop and start before a kind of device is offered.
    source: 'libvirt 11.3: the text in its library'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] internal error: Unknown PCI header type '127' for device '0000:41:00.0'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] PCI header type 0

  - id: libvirt.card-without-reset
    severity: info
    layer: service
    title: A passed device cannot be reset
    pattern: /no available reset mechanism/
    hints: [no available reset mechanism]
    says: the device has no way to be reset
    symptom: It may work only at the first start of the guest.
    meaning: It has no reset of its own, and shares its bus with functions that the guest does not have. For the sound of a graphics card that is mostly harmless.
    now:
      - Pass all functions of the card to the same guest
    prevent: Try two starts of a guest with each new kind of card.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z vfio: Cannot reset device 0000:01:00.1, no available reset mechanism.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z vfio-pci 0000:01:00.0: resetting'

  - id: libvirt.device-not-reset
    severity: warning
    layer: host
    title: A PCI device cannot be reset for a guest
    pattern: /Unable to reset PCI device (?<device>[\da-f:.]{7,13})/
    hints: [Unable to reset PCI device]
    says: '{device} cannot be reset'
    symptom: The instance with this device does not start.
    meaning: The device has no reset of its own, and shares its bus with others that are in use.
    now:
      - '`lspci -vvs ADDRESS | grep FLReset`; pass the other functions on that bus too, or use another slot'
    prevent: Devices with function level reset.
    source: https://github.com/QubesOS/qubes-issues/issues/3237
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] internal error: Unable to reset PCI device 0000:3b:00.0: no FLR, PM reset or bus reset available'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Resetting PCI device 0000:3b:00.0

  - id: libvirt.card-asleep
    severity: warning
    layer: host
    title: A passed card does not wake up
    pattern: /vfio-pci \S{1,20} Unable to change power state from D3/
    hints: [Unable to change power state from D3]
    says: a card of vfio-pci is stuck in a power state
    symptom: The guest starts once, or never, until the host is restarted.
    meaning: vfio-pci puts unused cards to sleep, and this one does not come back, or does not survive a reset.
    now:
      - Boot the host with `vfio-pci.disable_idle_d3=1`; move or stop its guests first. Update the firmware of board and card
    prevent: Try two starts of a guest with each new kind of card.
    source: the messages of Linux 6.1
    matches:
      - '2026-11-21T12:03:04.123456789Z vfio-pci 0000:01:00.0: Unable to change power state from D3cold to D0, device inaccessible'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z vfio-pci 0000:01:00.0: vgaarb: changed VGA decodes'

  - id: libvirt.card-memory-held
    severity: warning
    layer: service
    title: The host still uses the memory of a passed card
    pattern: /Failed to mmap \S{1,20} BAR \d\. Performance may be slow/
    hints: [Performance may be slow]
    says: a memory region of the card cannot be mapped
    symptom: The screen of the guest stays black, or it is very slow.
    meaning: The console of the host was drawn on this card, and its frame buffer keeps the region.
    now:
      - Look for BOOTFB or efifb in /proc/iomem. Boot the host with another card, or with `initcall_blacklist=sysfb_init`, which costs its local console
      - On older kernels `video=efifb:off` does the same
    prevent: Pass a card that the host does not boot with.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Failed to mmap 0000:01:00.0 BAR 1. Performance may be slow'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z pci 0000:01:00.0: BAR 1: assigned'

  - id: libvirt.card-rom
    severity: warning
    layer: service
    title: The ROM of a passed card cannot be read
    pattern: '/vfio-pci: Cannot read device rom at|vfio-pci \S{1,20} Invalid PCI ROM header signature/'
    hints: ['vfio-pci: Cannot read device rom at', Invalid PCI ROM header signature]
    says: the option ROM of the card is not readable
    symptom: The screen on the passed graphics card stays black.
    meaning: The host booted with this card and changed its ROM, or the card has none. For network and compute cards that is harmless.
    now:
      - "Let the host boot with another card, or give the guest a copy: `<rom file='PATH'/>` in the `<hostdev>`"
      - "No ROM needed: `<rom bar='off'/>`"
    prevent: Pass a card that the host does not use.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: vfio-pci: Cannot read device rom at 0000:01:00.0'
      - '2026-11-21T12:03:04.123456789Z vfio-pci 0000:01:00.0: Invalid PCI ROM header signature: expecting 0xaa55, got 0xffff'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z vfio-pci 0000:01:00.0: enabling device'

  - id: libvirt.mdev-gone
    severity: warning
    layer: service
    title: The virtual GPU of a guest no longer exists
    pattern: /mediated device '(?<device>[\da-f-]{36})' not found/
    hints: [mediated device ']
    says: the mediated device {device} is gone
    symptom: Instances with a vGPU do not start after a reboot of the host.
    meaning: Mediated devices do not outlive a reboot. The driver of the GPU was not loaded (a new kernel), or its virtual functions were not switched on before nova-compute started.
    now:
      - '`ls /sys/class/mdev_bus`; load the driver and enable the functions; restart nova-compute'
    prevent: Enable the functions at boot, before nova-compute.
    source: 'libvirt 11.3: the text in its library'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] device not found: mediated device '5c1d7a90-3b2e-4f60-9a11-0c7e2d4b8f35' not found"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mediated device created

  - id: libvirt.not-a-function
    severity: warning
    layer: service
    title: A whole card is attached as if it were a virtual function
    pattern: /is currently supported on SR-IOV Virtual Functions only/
    hints: [is currently supported on SR-IOV Virtual Functions only]
    says: the device is no SR-IOV virtual function
    symptom: The guest does not start.
    meaning: "`<interface type='hostdev'>` sets MAC and VLAN through the physical function, so it takes only virtual ones."
    now:
      - Name the address of a virtual function, or pass the card with `<hostdev mode='subsystem' type='pci'>`
      - 'With Nova: a port with `--vnic-type direct-physical` for a whole card'
    prevent: Keep whole cards out of the list of functions.
    source: the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z Interface type hostdev is currently supported on SR-IOV Virtual Functions only
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <interface type='hostdev' managed='yes'>

  - id: libvirt.no-free-function
    severity: warning
    layer: network
    title: A network of SR-IOV has no function to give
    pattern: /No usable Vf's present on SRIOV PF|requires exclusive access to interfaces, but none are available|because the PF is not online/
    hints:
      - No usable Vf's present on SRIOV PF
      - requires exclusive access to interfaces, but none are available
      - because the PF is not online
    says: no virtual function is free or usable
    symptom: The guest does not start.
    meaning: None was made since the last boot, all are in use, or the card itself is down.
    now:
      - '`ip link set CARD up`; `cat /sys/class/net/CARD/device/sriov_numvfs`'
      - To raise that number it must be set to 0 first, which takes the functions from running guests. Then restart the network of libvirt
    prevent: Make the functions and bring the card up at boot.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: No usable Vf's present on SRIOV PF eth0"
      - 2026-11-21T12:03:04.123456789Z network 'sriov' requires exclusive access to interfaces, but none are available
      - 2026-11-21T12:03:04.123456789Z Unable to configure VF 0 of PF 'eth0' because the PF is not online.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z eth0: SR-IOV enabled with 8 VFs'

  - id: libvirt.function-not-set
    severity: warning
    layer: network
    title: A virtual function does not take its MAC address or VLAN
    pattern: /Cannot set interface (?:MAC|vlanid|MAC\/vlanid) to \S{1,40} for ifname (?<nic>\S{1,20}) vf/
    hints: ['Cannot set interface ']
    says: a virtual function of {nic} cannot be set
    symptom: Instances with SR-IOV ports do not start.
    meaning: The physical interface is down, its driver or firmware does not allow this, or the number of functions was changed under Nova.
    now:
      - '`ip link show NIC`; `ip link set NIC up`; `dmesg | tail`'
    prevent: Bring the interface and its functions up at boot.
    source: 'libvirt 9.0: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] Cannot set interface MAC to fa:16:3e:00:00:01 for ifname ens1f0 vf 3: Operation not supported'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] Set interface MAC for vf 3

  - id: libvirt.no-room-for-functions
    severity: warning
    layer: host
    title: The firmware left no addresses for virtual functions
    pattern: /not enough MMIO resources for SR-IOV/
    hints: [not enough MMIO resources for SR-IOV]
    says: SR-IOV has no address space
    symptom: Writing sriov_numvfs fails with "Cannot allocate memory".
    meaning: SR-IOV or decoding above 4 GB is off in the firmware of the host.
    now:
      - Switch both on, for the board and for the card; else boot with `pci=realloc`
    prevent: Keep these settings in the profile of the servers.
    source: the messages in the packages of Debian 12
    matches:
      - '2026-11-21T12:03:04.123456789Z ixgbe 0000:03:00.0: not enough MMIO resources for SR-IOV'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ixgbe 0000:03:00.0: SR-IOV enabled with 8 VFs'

  - id: libvirt.interrupt-shared
    severity: warning
    layer: service
    title: A passed-through card shares its interrupt
    pattern: '/(?:Failed to setup INTx fd|interrupt INTX-\d: VFIO_DEVICE_SET_IRQS failure): Device or resource busy/'
    hints: [Failed to setup INTx fd, VFIO_DEVICE_SET_IRQS]
    says: the interrupt of the card is taken
    symptom: The guest does not start.
    meaning: The card cannot mask its legacy interrupt (INTx), so VFIO needs the IRQ line for it alone, and another device of the host shares that line.
    now:
      - '`dmesg | grep "Flags mismatch irq"` names the other driver: unbind its device, or move the card to another slot'
    prevent: Pass through cards that have MSI.
    source: 'qemu: hw/vfio/pci.c; reports of operators'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: vfio 0000:05:01.0: Failed to set up TRIGGER eventfd signaling for interrupt INTX-0: VFIO_DEVICE_SET_IRQS failure: Device or resource busy'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: vfio 0000:05:01.0: failed to open /dev/vfio/7: Device or resource busy'

  - id: libvirt.usb-speed
    severity: warning
    layer: service
    title: A USB device does not fit the controller of the guest
    pattern: /speed mismatch trying to attach usb device/
    hints: [speed mismatch trying]
    says: the USB port has another speed than the device
    symptom: The guest does not see the device.
    meaning: The controller of the guest is for another version of USB, or the device landed behind the emulated hub, which is USB 1.1.
    now:
      - "Give the guest an XHCI controller with enough ports: `<controller type='usb' model='qemu-xhci' ports='8'/>`"
    prevent: XHCI takes every speed.
    source: 'qemu: hw/usb/bus.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Warning: speed mismatch trying to attach usb device "Camera" (high speed) to bus "usb.0", port "2.1" (full speed)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: usb device attached'
