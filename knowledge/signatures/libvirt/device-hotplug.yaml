# Adding and changing disks, USB devices and shared directories in libvirt.

signatures:
  - id: libvirt.device-not-hot
    severity: warning
    layer: service
    title: A device of this kind cannot be changed while the guest runs
    pattern: /live (?<action>attach|detach|update) of device '(?<device>\w{1,30})' is not supported/
    hints: [live attach of device, live detach of device, live update of device]
    says: no {action} of the device {device} while the guest runs
    symptom: The command is refused; the guest runs on.
    meaning: libvirt plugs only some kinds of devices into a running guest, such as disks, network cards and devices of the host.
    now:
      - Repeat the command with `--config` and without `--live`; shut the guest down and start it. A reboot from inside is not enough
    prevent: Define such devices before the start.
    source: the messages of libvirt 9.0
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Operation not supported: live attach of device 'video' is not supported"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Device attached successfully

  - id: libvirt.bus-not-hot
    severity: warning
    layer: service
    title: A disk on this bus cannot be added while the guest runs
    pattern: /disk bus '(?<bus>\w{1,8})' cannot be hotplugged/
    hints: ["' cannot be hotplugged"]
    says: '{bus} takes no disks while the guest runs'
    symptom: The volume is not attached.
    meaning: The image has `hw_disk_bus` ide or sata, and volumes get the same bus.
    now:
      - Stop the instance, attach, start it
      - 'For new instances: `hw_disk_bus=virtio` or `scsi`, with the drivers in the image'
    prevent: Images with virtio drivers.
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Operation not supported: disk bus 'sata' cannot be hotplugged."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] disk bus virtio

  - id: libvirt.attach-failed
    severity: warning
    layer: storage
    title: QEMU does not take a new disk
    pattern: '/Property ''[\w.-]{1,60}\.drive'' can''t find value|Duplicate (?:device )?ID ''(?<id>[\w.-]{1,60})''|operation failed: open disk image file failed/'
    hints: ["' can't find value", Duplicate ID ', Duplicate device ID, open disk image file failed]
    says: QEMU does not attach a disk ({id})
    symptom: The volume goes back to available.
    meaning: 'QEMU could not open the disk: with Ceph the secret, `rbd_user` or its rights are wrong; else AppArmor or SELinux forbids it. Duplicate: an earlier detach did not end inside the guest.'
    now:
      - /var/log/libvirt/qemu/NAME.log has the reason; `virsh secret-list`
      - 'Duplicate: hard reboot the instance'
    prevent: Attach a volume on each new host.
    source: 'QEMU 7.2: its messages'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] unable to execute QEMU command 'device_add': Property 'virtio-blk-device.drive' can't find value 'drive-virtio-disk1'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] Duplicate ID, RegionOne.

  - id: libvirt.disk-name-taken
    severity: warning
    layer: service
    title: An instance still has a disk under the name of the new one
    pattern: '/Requested operation is not valid: target (?<disk>[a-z]{3,4}) already exists|Domain already contains a disk with that address/'
    hints: [contains a disk with that address, 'not valid: target ']
    says: the instance has a disk {disk} already
    symptom: No further volume can be attached to this instance.
    meaning: An earlier detach ended in the databases, but not in libvirt. Nova takes the name for free and hands it out again.
    now:
      - '`virsh domblklist INSTANCE` against `openstack server volume list SERVER`'
      - '`openstack server reboot --hard SERVER` makes the guest anew from what Nova knows'
    prevent: Unmount before detaching; do not mend failed detaches in the database.
    source: 'libvirt: src/qemu/qemu_driver.c, src/util/virerror.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] libvirt.libvirtError: Requested operation is not valid: target vdb already exists'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Domain already contains a disk with that address
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] libvirt.libvirtError: Requested operation is not valid: domain is not running'

  - id: libvirt.no-slots
    severity: warning
    layer: service
    title: An instance has no slot left for one more device
    pattern: /No more available PCI slots|Bus '(?<bus>\S+)' does not support hotplugging/
    hints: [No more available PCI slots, does not support hotplugging]
    says: the instance has no free slot for a device on {bus}
    symptom: A volume or port cannot be attached.
    meaning: Machine type q35 has as many ports for hot plug as it was started with.
    now:
      - '`[libvirt] num_pcie_ports = 28` in nova.conf, then stop and start the instance (a reboot inside is not enough)'
      - "Without Nova: attach with `--config` and start the guest anew, or add spare `<controller type='pci' model='pcie-root-port'/>` with `virsh edit`"
    prevent: Set it before instances are made.
    source: 'nova.conf: libvirt.num_pcie_ports'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirtError: internal error: No more available PCI slots'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: libvirt.medium-refused
    severity: warning
    layer: service
    title: A CD drive cannot be changed like this
    pattern: /is locked and force was not specified|floppy device hotplug isn't supported|disk device type '[^']{1,200}' cannot be detached|does not support ejectable media/
    hints:
      - is locked and force was not specified
      - floppy device hotplug isn't supported
      - "' cannot be detached"
      - does not support ejectable media
    says: the CD drive refuses the change
    symptom: The ISO stays in, or does not get in.
    meaning: A drive on IDE or SATA cannot be added or removed while the guest runs; only its medium can. The guest locks the tray while the disc is mounted, and virtio has no drives with a tray.
    now:
      - '`virsh domblklist NAME`; `virsh change-media NAME TARGET FILE --update`, or `--eject` after unmounting it in the guest'
      - 'A new drive: `virsh attach-disk NAME FILE sdb --type cdrom --targetbus sata --config`, then shut down and start'
    prevent: Give guests an empty drive from the start.
    source: the messages of QEMU 10.0; the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z Device 'ide0-1-0' is locked and force was not specified
      - "2026-11-21T12:03:04.123456789Z error: Operation not supported: cdrom/floppy device hotplug isn't supported"
      - "2026-11-21T12:03:04.123456789Z error: Operation not supported: disk device type 'cdrom' cannot be detached"
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: disk type of 'vda' does not support ejectable media"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Successfully ejected media.

  - id: libvirt.device-not-in-guest
    severity: warning
    layer: service
    title: The guest has no such device
    pattern: '/device not found: (?:disk \w{1,20} not found|no (?:target device|device (?:found|matching))|matching \w{1,20} device not found)|internal error: disk ''\w{1,20}'' not found|disk ''[^'']{1,200}'' was not found in the domain config|no disk named ''|No interface found whose type is|No interface with MAC address|Failed to extract interface information or no|disk ''[^'']{1,200}'' not found in domain/'
    hints:
      - "' not found in domain"
      - 'device not found: '
      - "internal error: disk '"
      - was not found in the domain config
      - no disk named '
      - No interface found whose type is
      - No interface with MAC address
      - Failed to extract interface information
    says: the guest has no such device
    symptom: The command is refused.
    meaning: The name is the one inside the guest, not the target of the XML; or type or MAC address are of another card. Or the device is only in the running or only in the stored definition, or is detached already.
    now:
      - '`virsh domblklist NAME` and `virsh domiflist NAME`, also with `--inactive`; then `--live` or `--config` to match'
    prevent: Change devices with `--live --config`.
    source: 'libvirt: qemu/qemu_hotplug.c, tools/virsh-domain.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: invalid argument: disk 'vdc' not found in domain"
      - '2026-11-21T12:03:04.123456789Z error: device not found: disk vdc not found'
      - "2026-11-21T12:03:04.123456789Z error: internal error: disk 'vdc' not found"
      - "2026-11-21T12:03:04.123456789Z error: invalid argument: disk 'vdq' was not found in the domain config"
      - '2026-11-21T12:03:04.123456789Z error: No interface with MAC address 52:54:00:11:11:11 was found'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z device not found: adb'

  - id: libvirt.host-path-gone
    severity: warning
    layer: service
    title: A file or device that a guest names is not on the host
    pattern: '/(?:error ?|libvirtError): (?:[^\n]{0,60} )?unable to stat: (?<path>\/\S{1,300}): No such file|^unable to stat: (?<other>\/\S{1,300}): No such file|Could not open TPM device (?<tpm>\S{1,60}): No such file/'
    hints: ['unable to stat: /', Could not open TPM device]
    says: the host has no {path}{other}{tpm}
    symptom: The guest does not start.
    meaning: A keyboard, serial adapter or TPM is unplugged or has another name, or a kernel or ROM was removed.
    now:
      - '`virsh dumpxml NAME | grep -F PATH`; bring it back, or mend or remove that element with `virsh edit NAME`'
    prevent: Name devices by their links in by-id.
    source: 'libvirt: security/security_dac.c, qemu/qemu_command.c; seen with libvirt 11.3'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unable to stat: /boot/nope: No such file or directory'
      - '2026-11-21T12:03:04.123456789Z error: Could not open TPM device /dev/tpm0: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z unable to stat: /srv/a: Permission denied'

  - id: libvirt.usb-absent
    severity: warning
    layer: service
    title: A USB device of the guest is not found on the host
    pattern: /Did not find USB device|Multiple USB devices for/
    hints: [Did not find USB device, Multiple USB devices for]
    says: the USB device is missing or there twice
    symptom: The guest does not start.
    meaning: The device is unplugged, or got a new number when it was plugged in again. Two of one make cannot be told apart by vendor and product.
    now:
      - '`lsusb`; remove the `<hostdev>` or its old `<address bus device>` in `<source>`; for two of one make write the present address'
      - "`<source startupPolicy='optional'>` lets the guest start without it"
    prevent: Pass a whole USB controller for devices that come and go.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: Did not find USB device 046d:c52b'
      - '2026-11-21T12:03:04.123456789Z error: operation failed: Multiple USB devices for 1a86:7523, use <address> to specify one'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z usb 1-2: New USB device found, idVendor=046d'

  - id: libvirt.usb-full
    severity: warning
    layer: service
    title: A guest has no USB port for a device
    pattern: /No free USB ports|USB is disabled for this domain/
    hints: [No free USB ports, USB is disabled for this domain]
    says: no USB port is free
    symptom: The device is not added.
    meaning: Its controller is full, or is of the model none.
    now:
      - "`<controller type='usb' model='qemu-xhci' ports='15'/>`; shut down and start"
    prevent: Remove redirection channels that are not used.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: No free USB ports'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: USB is disabled for this domain, but USB devices are present'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z hub 1-0:1.0: 4 ports detected'

  - id: libvirt.usbdevice-gone
    severity: warning
    layer: service
    title: -usbdevice no longer takes a device of the host
    pattern: /usbdevice parameters are not supported anymore|could not add USB device 'host:/
    hints: [usbdevice parameters are not supported, "could not add USB device 'host:"]
    says: -usbdevice no longer takes a device of the host
    symptom: The guest does not start.
    meaning: The line is from a guide for an old QEMU.
    now:
      - '`-device qemu-xhci -device usb-host,vendorid=0x1234,productid=0x5678`; the user needs rights on /dev/bus/usb'
    prevent: Use -device.
    source: 'qemu: hw/usb/bus.c; seen with QEMU 10.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -usbdevice host:1234:5678: usbdevice parameters are not supported anymore'
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -usbdevice host:1234:5678: could not add USB device 'host:1234:5678'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z added USB device tablet

  - id: libvirt.usb-not-redirected
    severity: warning
    layer: service
    title: A viewer may not hand a USB device to the guest
    pattern: /Error setting USB device node ACL/
    hints: [Error setting USB device node ACL]
    says: the viewer may not open the USB device
    symptom: The device is not redirected.
    meaning: 'spice-client-glib-usb-acl-helper on the desktop is missing or not setuid root, or polkit refuses: the session is remote or has no agent.'
    now:
      - '`ls -l` of that helper; run the viewer in a local desktop session'
      - Or add the device to the guest as a USB host device
    prevent: The viewer from the packages of the distribution.
    source: 'spice-gtk 0.42: libspice-client-glib'
    matches:
      - "2026-11-21T12:03:04.123456789Z Could not redirect: Error setting USB device node ACL: 'Not authorized' (0)"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Could not redirect USB device

  - id: libvirt.virtiofs-unready
    severity: warning
    layer: service
    title: A shared directory lacks what virtiofs needs
    pattern: /' requires shared memory|Unable to find a satisfying virtiofsd/
    hints: ["' requires shared memory", Unable to find a satisfying virtiofsd]
    says: virtiofs or vhost-user cannot be set up
    symptom: The guest is not defined or does not start.
    meaning: Its helper reads the memory of the guest, which must be shared for that. The helper virtiofsd is a package of its own.
    now:
      - Add `<memoryBacking><source type='memfd'/><access mode='shared'/></memoryBacking>`
      - Install virtiofsd on the host; in the guest `mount -t virtiofs TAG DIRECTORY`
    prevent: Put both into the template for such guests.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: 'virtiofs' requires shared memory"
      - '2026-11-21T12:03:04.123456789Z error: operation failed: Unable to find a satisfying virtiofsd'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <driver type='virtiofs'/>

  - id: libvirt.share-not-opened
    severity: warning
    layer: service
    title: QEMU cannot open a directory that it is to share
    pattern: /cannot initialize fsdev '/
    hints: [cannot initialize fsdev ']
    says: the directory for 9p is not opened
    symptom: The guest does not start.
    meaning: It does not exist, or the user of QEMU may not enter it or a directory above it, or AppArmor or SELinux forbid it.
    now:
      - '`namei -l DIRECTORY`; give that user access with `setfacl`, or share it with virtiofs'
    prevent: Share directories outside of home directories.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: cannot initialize fsdev 'f0': failed to open '/srv/a': Permission denied"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 9p: Installing v9fs 9p2000 file system support'
