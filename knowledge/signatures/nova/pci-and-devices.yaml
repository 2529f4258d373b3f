# PCI devices, virtual GPUs, TPM and firmware of Nova instances.

signatures:
  - id: nova.pci-device
    severity: warning
    layer: service
    title: No host has a free PCI device as the flavor or port asks for
    pattern: /PCI device request .{1,300}failed|PciDeviceRequestFailed|PCI alias (?<alias>\S+) is not defined/
    hints: [PCI device request, PciDeviceRequestFailed, 'PCI alias ']
    says: no free PCI device {alias}
    symptom: Instances with SR-IOV ports or graphics cards do not start.
    meaning: All are given away, or device_spec of the compute host and alias of API and compute hosts do not name the same device.
    now:
      - '`[pci] device_spec` on the compute host and `[pci] alias` on API, scheduler and compute hosts: vendor and product as in `lspci -nn`'
      - 'PciPassthroughFilter is in `enabled_filters`; SR-IOV ports: `physical_network` of device_spec is that of the network'
    prevent: The same [pci] section on all hosts of the kind.
    source: 'nova manual: Attaching physical PCI devices to guests'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] PCI device request [{}] failed
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] PCI device 0000:01:00.0 allocated

  - id: nova.pci-settings
    severity: warning
    layer: service
    title: A PCI setting in nova.conf cannot be read
    pattern: /Invalid (?<what>PCI devices Whitelist|PCI Whitelist|PCI alias definition|\[pci\]device_spec)/
    hints: ['Invalid PCI ', 'Invalid [pci]device_spec']
    says: nova.conf has an invalid {what}
    symptom: nova-compute does not start, or flavors with PCI devices are refused.
    meaning: '`[pci] device_spec` (before Zed `passthrough_whitelist`) and `alias` are JSON: single or typographic quotes, a missing comma, 0x before an id, or both `devname` and `address`.'
    now:
      - "`echo 'VALUE' | python3 -m json.tool`"
      - '`lspci -nn`: vendor and product, four digits each'
    prevent: The same `alias` on API and compute hosts, from one template.
    source: 'nova: nova/exception.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.PciConfigInvalidWhitelist: Invalid PCI devices Whitelist config: Invalid entry: '{vendor_id:10de}'"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.PciConfigInvalidSpec: Invalid [pci]device_spec config: Invalid entry: '{vendor_id:10de}'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] pci.device_spec = [] log_opt_values

  - id: nova.pci-not-reported
    severity: warning
    layer: service
    title: The PCI devices of a host cannot be told to Placement
    pattern: /Failed to gather or report PCI resources to Placement/
    hints: [Failed to gather or report PCI resources to Placement]
    says: device_spec does not fit Placement
    symptom: nova-compute does not start, or reports no resources.
    meaning: With `[pci] report_in_placement` a card and its functions may not both be listed, `devname` is not allowed, and the functions of one card share class and traits.
    now:
      - The rest of the line says which; mend `device_spec`. Do not take out a device that an instance uses
    prevent: Name devices by address.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to gather or report PCI resources to Placement: Configuring both devices is not supported'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Placement PCI resource view

  - id: nova.pci-port-unmatched
    severity: warning
    layer: service
    title: The device for an SR-IOV port is not among those of the host
    pattern: /Unable to find PCI device using PCI request ID/
    hints: [Unable to find PCI device using PCI request ID]
    says: no claimed PCI device fits the port
    symptom: The instance or its move fails.
    meaning: '`[pci] device_spec` of this host lacks the card, or names another `physical_network` than the network of the port.'
    now:
      - Compare it with `openstack network show NETWORK`; restart nova-compute; the scheduler needs PciPassthroughFilter
    prevent: Use the same names of physical networks in Nova and Neutron.
    source: 'nova: nova/network/neutron.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Unable to find PCI device using PCI request ID in list of claimed instance PCI devices: [].'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z PCI devices assigned to instance

  - id: nova.pci-device-gone
    severity: warning
    layer: service
    title: A PCI device that an instance holds is no longer offered
    pattern: '/Unable to remove device with status ''\w{1,12}'' and ownership|(?<!No net device was found for VF [^\n]{1,60})PciDeviceNotFoundById: PCI device (?<device>\S{1,20}) not found/'
    hints: [Unable to remove device with, 'PciDeviceNotFoundById: ']
    says: a PCI device is gone from this host ({device})
    symptom: Its instance does not start again.
    meaning: The virtual functions were not made again after a reboot, a card changed its address, or `device_spec` no longer matches it.
    now:
      - '`lspci -nn`; `cat /sys/class/net/NIC/device/sriov_numvfs`'
      - Bring the device or the old `device_spec` back; restart nova-compute
    prevent: Make the virtual functions at boot, before nova-compute.
    source: 'nova: pci/manager.py, exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] nova.exception.PciDeviceNotFoundById: PCI device 0000:03:10.1 not found'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] PCI device 0000:03:10.1 found
      - '2026-11-21 12:03:04.123 2211 WARNING nova.pci.utils [-] No net device was found for VF 0000:31:11.7: nova.exception.PciDeviceNotFoundById: PCI device 0000:31:11.7 not found'

  - id: nova.device-vanished
    severity: info
    layer: service
    title: A device went to an instance while Nova counted them
    pattern: "/Node device not found: no node device with matching name '(?<device>[^']+)'/"
    hints: [Node device not found]
    says: device {device} was gone when nova-compute looked
    symptom: 'None, when it comes once; again and again: the resources of the host are stale.'
    meaning: The list of devices was read just before one was taken.
    now:
      - 'Harmless once: the next look comes within a minute'
      - 'It stays: restart nova-compute; upgrade Nova, newer ones leave out what is gone'
    prevent: Newest packages of the release.
    source: 'libvirt: src/conf/virnodedeviceobj.c; nova: nova/virt/libvirt/host.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] libvirt.libvirtError: Node device not found: no node device with matching name 'net_enp1s0f1v3_3a'"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] libvirt.libvirtError: Domain not found'

  - id: nova.mdev-name
    severity: warning
    layer: service
    title: Nova cannot read the name of a mediated device
    pattern: /uuid\.UUID\(mdev_name\[5:\]/
    hints: ['UUID(mdev_name[5:]']
    says: Nova fails on the name of a virtual GPU
    symptom: The host reports no resources, or instances with a vGPU fail.
    meaning: 'Newer libvirt adds the PCI address to the names of such devices. This Nova takes the whole name for a UUID: "badly formed hexadecimal UUID string".'
    now:
      - Upgrade nova-compute to the newest package of its release
    prevent: Upgrade Nova before libvirt.
    source: 'nova: nova/virt/libvirt/utils.py; https://github.com/stackhpc/stackhpc-kayobe-config/pull/464'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-]     return str(uuid.UUID(mdev_name[5:].replace('_', '-')))
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mdev_name is mdev_1

  - id: nova.mdev-settings
    severity: warning
    layer: service
    title: The virtual GPUs in nova.conf are described wrongly
    pattern: /Invalid configuration for mdev-capable devices/
    hints: [Invalid configuration for mdev-capable devices]
    says: the settings for mediated devices are refused
    symptom: nova-compute does not start, or offers no vGPU.
    meaning: Each type in `[devices] enabled_mdev_types` needs a section `[mdev_TYPE]` with whole PCI addresses, each under one type only.
    now:
      - '`ls /sys/class/mdev_bus/*/mdev_supported_types`; write `device_addresses = 0000:84:00.0`'
    prevent: Use one type for each card.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Invalid configuration for mdev-capable devices: incorrect PCI address: 84:00.0'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z enabled_mdev_types = nvidia-35

  - id: nova.tpm-missing
    severity: warning
    layer: service
    title: The emulated TPM cannot be set up
    pattern: /vTPM support is configured but|configured in '\[libvirt\] swtpm_(?:user|group)' does not exist|Could not run '\S*swtpm_setup'|Could not get process id of swtpm|Could not start 'swtpm'/
    hints:
      - process id of swtpm
      - Could not start 'swtpm'
      - vTPM support is configured but
      - in '[libvirt] swtpm_
      - swtpm_setup'
    says: swtpm is missing or fails
    symptom: nova-compute does not start, or instances with a TPM end in error.
    meaning: The packages swtpm and swtpm-tools are missing; `[libvirt] swtpm_user` and `swtpm_group` (tss) name nobody; or that user may not write /var/lib/swtpm-localca.
    now:
      - '`command -v swtpm swtpm_setup`; `id tss`; `ls -ld /var/lib/swtpm-localca`'
      - '`tail /var/log/swtpm/libvirt/qemu/*.log`'
      - 'After installing: restart libvirtd, then nova-compute'
      - '`journalctl -k | grep DENIED | grep swtpm`: AppArmor keeps it from its files'
    prevent: The same swtpm user in nova.conf and qemu.conf.
    source: 'nova: nova/virt/libvirt/driver.py; libvirt: src/qemu/qemu_tpm.c'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova [-] internal error: Could not get process id of swtpm'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.InvalidConfiguration: vTPM support is configured but it's not supported by libvirt."
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: internal error: Could not run '/usr/bin/swtpm_setup'. exitstatus: 1; Check error log '/var/log/swtpm/libvirt/qemu/instance-0000002a-swtpm.log' for details."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] Enabling emulated TPM support

  - id: nova.tpm-switched-off
    severity: critical
    layer: service
    title: vTPM is off on a host whose instances have one
    pattern: /This host has instances with the vTPM feature enabled/
    hints: [This host has instances with the vTPM feature enabled]
    says: instances need vTPM, and it is not enabled
    symptom: nova-compute does not start.
    meaning: '`[libvirt] swtpm_enabled` was removed, or lost with a new nova.conf.'
    now:
      - Set it to true again; move those instances away before switching it off
    prevent: Keep the option in the template of these hosts.
    source: 'nova: nova/compute/manager.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z This host has instances with the vTPM feature enabled, but the host is not correctly configured
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Enabling emulated TPM support

  - id: nova.tpm-keeps-instance
    severity: info
    layer: service
    title: An instance with a TPM cannot do this
    pattern: /Operation '(?<what>[\w -]{1,30})' not supported for vTPM-enabled instance/
    hints: [for vTPM-enabled instance]
    says: '{what} is refused for an instance with a TPM'
    symptom: The instance is not moved.
    meaning: The secret of its TPM belongs to its owner and lies on its host.
    now:
      - 'Let its owner migrate it cold: `openstack server migrate ID`'
    prevent: Tell users of flavors with a TPM.
    source: 'nova: exception.py, doc/source/admin/emulated-tpm.rst'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Operation 'live-migration' not supported for vTPM-enabled instance (7d1e).
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] vTPM enabled

  - id: nova.no-uefi
    severity: warning
    layer: service
    title: The host has no UEFI firmware that fits
    pattern: /UEFINotSupported|UEFI is not supported|Secure Boot is not supported by host|Unable to find any firmware to satisfy|Unable to find '?efi'? firmware that is compatible|Failed to locate firmware descriptor files/
    hints:
      - UEFINotSupported
      - UEFI is not supported
      - Secure Boot is not supported by
      - any firmware to satisfy
      - firmware that is compatible
      - locate firmware descriptor
    says: no UEFI firmware fits an instance
    symptom: Instances from images with `hw_firmware_type=uefi` end in error.
    meaning: The package ovmf (edk2-ovmf; on ARM qemu-efi-aarch64 or edk2-aarch64) is missing. Or its firmware is for q35 only, as that for Secure Boot is, and the instance is a `pc`.
    now:
      - '`ls /usr/share/qemu/firmware`, where nova-compute runs and where libvirtd runs'
      - Install the package; restart libvirtd and nova-compute
      - '`openstack image set --property hw_machine_type=q35 IMAGE`'
      - 'Without Nova: `virsh domcapabilities` must list a loader; take the machine type q35'
    prevent: The firmware package on every compute host.
    source: 'nova: nova/exception.py; libvirt: src/qemu/qemu_firmware.c (the newest wording: public error reports)'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] nova.exception.InternalError: Failed to locate firmware descriptor files'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.UEFINotSupported: UEFI is not supported'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: operation failed: Unable to find 'efi' firmware that is compatible with the current configuration"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] UEFI support detected

  - id: nova.hardware-unknown
    severity: warning
    layer: service
    title: An instance is to have a device that this QEMU lacks
    pattern: /Requested hardware '(?<model>[^']+)' is not supported by|does not support video model '(?<video>[^']+)'|(?<graphics>\w{1,12} graphics) are not supported with this QEMU|(?<ide>IDE) controllers are unsupported|(?<card>Cirrus|QXL) VGA not available/
    hints:
      - Requested hardware '
      - does not support video model
      - graphics are not supported with
      - IDE controllers are unsupported
      - ' VGA not available'
    says: this host cannot give an instance {model}{video}{graphics}{ide}
    symptom: Instances from one image, or all on an upgraded host, end in error.
    meaning: A property of the image (`hw_video_model`, `hw_disk_bus`, `hw_cdrom_bus`, `hw_vif_model`) or `[spice] enabled` asks for it. RHEL 9 and its kin have no SPICE and no qxl; q35 and ARM have no IDE.
    now:
      - '`openstack image show IMAGE -c properties`; `virsh domcapabilities`'
      - '`openstack image set --property hw_video_model=virtio --property hw_cdrom_bus=sata IMAGE`'
      - 'For an instance that exists, once it is stopped (since Yoga): `nova-manage image_property set ID --property hw_video_model=virtio`'
      - 'Without Nova: `virsh edit NAME`; write `virtio` for qxl, `vnc` for spice, `sata` for ide. Or install the module of QEMU for it, where there is one'
    prevent: VNC and virtio wherever the guest can use them.
    source: 'nova: nova/exception.py; libvirt: src/qemu/qemu_validate.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] qemu-kvm: Cirrus VGA not available'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: unsupported configuration: domain configuration does not support video model 'qxl'"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: unsupported configuration: spice graphics are not supported with this QEMU'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: unsupported configuration: IDE controllers are unsupported for this QEMU binary or machine type'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova.compute.manager [req-0f0f1e1e admin] Found default for hw_video_model of virtio

  - id: nova.no-random-device
    severity: warning
    layer: service
    title: The host lacks the source of randomness that Nova names
    pattern: '/provided RNG device path: \((?<file>[^)]{1,80})\) is not present/'
    hints: [provided RNG device path]
    says: '{file} does not exist'
    symptom: Instances do not start on this host.
    meaning: '`[libvirt] rng_dev_path` names a device that this host or container does not have.'
    now:
      - '`rng_dev_path = /dev/urandom`; restart nova-compute'
    prevent: Leave the option unset.
    source: 'nova: exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The provided RNG device path: (/dev/hwrng) is not present on the host.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RNG device path /dev/urandom

  - id: nova.pci-reporting-off
    severity: critical
    layer: service
    title: The reporting of PCI devices cannot be switched off again
    pattern: /\[pci\]report_in_placement is False but it was enabled before/
    hints: [report_in_placement is False]
    says: report_in_placement was on, and is off now
    symptom: nova-compute does not start.
    meaning: Placement holds PCI devices of this host, and `[pci] report_in_placement` was removed from nova.conf or set to false.
    now:
      - Set `[pci] report_in_placement = true` again, and restart nova-compute
    prevent: Keep the option on every host that had it once.
    source: 'nova: compute/pci_placement_translator.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] The [pci]report_in_placement is False but it was enabled before on this compute.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [-] pci.report_in_placement = False
