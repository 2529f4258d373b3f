# IOMMU groups and VFIO for devices that libvirt passes through.

signatures:
  - id: libvirt.iommu-off
    severity: warning
    layer: service
    title: The host cannot pass PCI devices through
    pattern: /host doesn't support passthrough of host PCI devices|cannot prepare PCI pass-through, IOMMU not present/
    hints: [IOMMU not present, support passthrough of host PCI]
    says: 'no PCI passthrough: the IOMMU is off'
    symptom: Instances with a GPU or an SR-IOV port end in error on this host.
    meaning: '`intel_iommu=on` is missing on the command line of the kernel, VT-d or AMD-Vi is off in the firmware, or vfio-pci is not loaded.'
    now:
      - '`virt-host-validate qemu`; `ls /sys/kernel/iommu_groups` must not be empty'
      - 'Add `intel_iommu=on iommu=pt` to /etc/default/grub and run `update-grub` (RHEL: `grubby`); reboot, check /proc/cmdline; `modprobe vfio-pci`'
      - With systemd-boot (Proxmox on ZFS) the line is in /etc/kernel/cmdline; then `proxmox-boot-tool refresh`
    prevent: '`virt-host-validate` on each new host.'
    source: 'libvirt: src/qemu/qemu_hostdev.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: unsupported configuration: host doesn't support passthrough of host PCI devices"
      - '2026-11-21T12:03:04.123456789Z TASK ERROR: cannot prepare PCI pass-through, IOMMU not present'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z QEMU: Checking for device assignment IOMMU support : PASS'

  - id: libvirt.no-iommu-group
    severity: warning
    layer: host
    title: The host has no IOMMU for a passed device
    pattern: /no iommu_group found|IOMMU appears to be disabled in kernel/
    hints: [no iommu_group found, IOMMU appears to be disabled in kernel]
    says: the IOMMU is off
    symptom: A guest with a PCI device does not start.
    meaning: VT-d or AMD-Vi is off in the firmware, or the kernel line lacks `intel_iommu=on`. On a host that passes no devices it does not matter.
    now:
      - Switch it on, add `intel_iommu=on iommu=pt`, rebuild the boot configuration and reboot; check /proc/cmdline and /sys/kernel/iommu_groups
      - 'Missing in /proc/cmdline: with systemd-boot (Proxmox on ZFS) the line is in /etc/kernel/cmdline, not in /etc/default/grub'
    prevent: Run `virt-host-validate` on new hosts.
    source: the messages of QEMU 10.0; the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: vfio 0000:01:00.0: no iommu_group found: No such file or directory'
      - 2026-11-21T12:03:04.123456789Z WARN (IOMMU appears to be disabled in kernel. Add intel_iommu=on to kernel cmdline arguments)
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z pci 0000:01:00.0: Adding to iommu group 12'

  - id: libvirt.iommu-group
    severity: warning
    layer: service
    title: A PCI device shares its IOMMU group with one of the host
    pattern: /vfio[^\n]{0,200}?group (?<group>\d+) is not viable/
    hints: [' is not viable']
    says: IOMMU group {group} is partly used by the host
    symptom: Instances with this device end in error.
    meaning: A group is passed whole. Another device of it, often the sound or USB part of a GPU, still has a driver of the host.
    now:
      - '`ls /sys/kernel/iommu_groups/GROUP/devices`; `lspci -nnk -s ADDRESS` for each'
      - '`driverctl set-override ADDRESS vfio-pci` for all but bridges, if the host does not need them; else another slot'
      - 'With no such slot: switch ACS on in the firmware. `pcie_acs_override`, in kernels that have the patch, splits groups without isolating them'
    prevent: 'Bind all parts of the card at boot: `vfio-pci.ids=`.'
    source: 'QEMU: hw/vfio/common.c'
    matches:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: -device vfio-pci,host=0000:3b:00.0,id=hostdev0: vfio 0000:3b:00.0: group 34 is not viable'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z vfio-pci 0000:3b:00.0: Adding to iommu group 34'

  - id: libvirt.group-busy
    severity: warning
    layer: service
    title: Another guest has a device of this IOMMU group
    pattern: '/(?:failed to|Could not) open ''?\/dev\/vfio\/\d{1,5}''?: Device or resource busy/'
    hints: [/dev/vfio/]
    says: the IOMMU group is in use
    symptom: The second guest does not start.
    meaning: A group goes to one guest only, with all its devices.
    now:
      - '`ls /sys/kernel/iommu_groups/NUMBER/devices`; `fuser /dev/vfio/NUMBER`. Stop that guest, or move the card to another slot'
    prevent: Look at the groups before planning who gets which card.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: vfio 0000:01:00.0: failed to open /dev/vfio/12: Device or resource busy'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Checking if device /dev/vfio/vfio exists

  - id: libvirt.device-not-isolated
    severity: warning
    layer: service
    title: A PCI device cannot be kept apart from its neighbours
    pattern: /PCI device \S{1,200} is not assignable/
    hints: [is not assignable]
    says: the device is not assignable
    symptom: The guest does not start.
    meaning: It sits behind a bridge without ACS, so it could reach other devices past the IOMMU.
    now:
      - Move the card to a slot of the processor, or switch ACS on in the firmware
    prevent: Look at the IOMMU groups before buying a board.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: PCI device 0000:01:00.0 is not assignable'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z PCI device 0000:01:00.0 detached

  - id: libvirt.no-interrupt-remapping
    severity: warning
    layer: host
    title: VFIO does not let a device into a guest
    pattern: '/No interrupt remapping support|[Ff]ailed to set iommu for container: Operation not permitted/'
    hints: [ailed to set iommu for container, No interrupt remapping support]
    says: VFIO does not let a device into a guest
    symptom: A guest with a PCI device does not start.
    meaning: 'Mostly interrupt remapping is missing: it is off in the firmware or on the kernel line (`intremap=off`), or the chipset lacks it. If `dmesg` names RMRR instead, the firmware keeps memory of the device for itself.'
    now:
      - Switch on VT-d with interrupt remapping, and update the firmware
      - 'Only for guests that are trusted, since they can then attack the host: `options vfio_iommu_type1 allow_unsafe_interrupts=1`'
    prevent: Run `virt-host-validate` on new hosts.
    source: the messages in the packages of Debian 12
    matches:
      - '2026-11-21T12:03:04.123456789Z vfio_iommu_type1_attach_group: No interrupt remapping support.  Use the module param'
      - '2026-11-21T12:03:04.123456789Z vfio: failed to set iommu for container: Operation not permitted'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z DMAR-IR: Enabled IRQ remapping in x2apic mode'

  - id: libvirt.vfio-not-loaded
    severity: warning
    layer: host
    title: libvirt cannot load the driver for passed devices
    pattern: /Failed to load PCI stub module|Failed to load PCI driver module/
    hints: [Failed to load PCI stub module, Failed to load PCI driver module]
    says: vfio-pci cannot be loaded
    symptom: The guest does not start.
    meaning: The module is missing for the running kernel or forbidden in /etc/modprobe.d, or libvirt runs in a container without /lib/modules.
    now:
      - On the host `modprobe vfio-pci` says why; name it in /etc/modules-load.d
    prevent: Load it at boot.
    source: the messages in the packages of Debian 12; the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: Failed to load PCI stub module vfio-pci'
      - '2026-11-21T12:03:04.123456789Z error: internal error: Failed to load PCI driver module vfio_pci: administratively prohibited'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z VFIO - User Level meta-driver version: 0.3'

  - id: libvirt.vfio-missing
    severity: warning
    layer: service
    title: QEMU finds no VFIO device for what it is to pass through
    pattern: '/vfio[^\n]{0,80}[Ff]ailed to open \/dev\/vfio\/(?<group>\w{1,6}): (?:No such file|Operation not permitted|Permission denied)/'
    hints: [ailed to open /dev/vfio/]
    says: /dev/vfio/{group} cannot be opened
    symptom: The instance with the device does not start.
    meaning: The device is not bound to vfio-pci, or the container of libvirt does not see /dev/vfio.
    now:
      - '`lspci -nnk -s ADDRESS`: the driver in use; `modprobe vfio-pci`'
      - 'Bind it at boot: `vfio-pci.ids=VENDOR:PRODUCT` on the command line of the kernel'
    prevent: Keep the drivers of the host away from such devices.
    source: https://github.com/foxlet/macOS-Simple-KVM/issues/12
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-kvm: -device vfio-pci,host=0000:41:00.0: vfio 0000:41:00.0: failed to open /dev/vfio/27: No such file or directory'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] vfio opened /dev/vfio/27

  - id: libvirt.passthrough-refused
    severity: warning
    layer: host
    title: The kernel does not let a guest have a device
    pattern: '/failed to setup container for group \d{1,5}|VFIO_MAP_DMA(?: failed)?: (?:-12|Cannot allocate)|cannot limit locked memory of process|VFIO_MAP_DMA(?: failed)? ?: (?:-28|No space left)/'
    hints: [VFIO_MAP_DMA, failed to setup container for group, VFIO_MAP_DMA, cannot limit locked memory]
    says: a device cannot be passed through
    symptom: Instances with a GPU or a virtual function do not start.
    meaning: 'Not permitted: the board has no interrupt remapping, or its firmware reserves memory for the device (RMRR). Memory: the whole guest must be locked, and libvirt may not raise that limit (memlock), as in a container without rights. -28 or "No space": the mappings are used up (`dma_entry_limit` of vfio_iommu_type1).'
    now:
      - '`dmesg | grep -i -e vfio -e DMAR` says which'
      - 'RMRR: update the firmware, or exclude the slot there. Remapping: switch it on in the firmware. Memory: raise the memlock limit of libvirt or its container'
    prevent: Try one instance on each kind of server.
    source: 'QEMU 7.2 and libvirt 9.0: their messages'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: VFIO_MAP_DMA failed: No space left on device'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] vfio 0000:3b:00.0: failed to setup container for group 41: Failed to set iommu for container: Operation not permitted'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] vfio-pci 0000:3b:00.0: enabling device'

  - id: libvirt.platform-keeps-device
    severity: warning
    layer: service
    title: The firmware or the console of the host keeps a device from guests
    pattern: '/ineligible for IOMMU domain attach due to platform RMRR|vfio-pci [\da-f:.]{7,13}: BAR \d: can''t reserve/'
    hints: [platform RMRR, ": can't reserve [mem"]
    says: the host does not let go of a device
    symptom: The instance with the device does not start, or the device does not work in it.
    meaning: 'RMRR: the firmware reserves memory for the device, often on HPE servers. BAR: the framebuffer of the host or its own driver still uses the GPU.'
    now:
      - Update the firmware; exclude the slot from RMRR
      - 'BAR: `grep -i -e efifb -e bootfb /proc/iomem`; `video=efifb:off` or `initcall_blacklist=sysfb_init` on the command line of the kernel'
    prevent: Test passthrough on each kind of server.
    source: 'Linux: the Intel IOMMU driver; notes of operators on GitHub'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] vfio-pci 0000:41:00.0: BAR 1: can't reserve [mem 0xd0000000-0xdfffffff 64bit pref]"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] vfio-pci 0000:41:00.0: enabling device'

  - id: libvirt.iommu-without-caching
    severity: warning
    layer: service
    title: The IOMMU of a guest lacks the mode that passed-through devices need
    pattern: /set caching-mode=(?:on|1) for intel-iommu/
    hints: [set caching-mode=]
    says: QEMU wants caching mode on the IOMMU of the guest
    symptom: The guest does not start, often after an upgrade of QEMU.
    meaning: The guest has a virtual Intel IOMMU and a device of the host.
    now:
      - "`virsh edit GUEST`: write `<driver caching_mode='on'/>` in its `<iommu>`, beside the attributes that are there"
    prevent: Give a guest a virtual IOMMU only where it needs one.
    source: https://docs.oracle.com/cd/F61410_01/kvm-user/kvm-UpgradingFromQEMU310toVersion421CanPreventExistingKVMGuestsFromStartingonOracleLinux7.html
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-kvm: We need to set caching-mode=on for intel-iommu to enable device assignment'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -device intel-iommu,caching-mode=on
