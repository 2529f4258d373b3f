# Firmware, boot loader, kernel and virtual hardware of a guest.

signatures:
  - id: guest.no-system
    severity: warning
    layer: service
    title: A machine finds nothing to start from
    pattern: '/No bootable device|Unable to mount root fs on unknown-block|Gave up waiting for root (?:file system )?device|Boot failed: not a bootable disk|No bootable option or device was found|Nothing to boot: No such file|Boot failed: could not read the boot disk|dracut-initqueue timeout|INACCESSIBLE[_ ]BOOT[_ ]DEVICE/'
    hints:
      - not a bootable disk
      - No bootable device
      - Unable to mount root fs
      - Gave up waiting for root
      - No bootable option
      - 'Nothing to boot: '
      - could not read the boot disk
      - dracut-initqueue timeout
      - INACCESSIBLE
    says: a machine finds no system on its disk
    symptom: Its console stands still. If it is an instance, Nova still says ACTIVE.
    meaning: 'The image was uploaded with a wrong format (qcow2 as raw, an ISO, a packed file, a broken download), or the volume is empty. Or its firmware differs: it needs UEFI, or is given UEFI and has none. No root device: it lacks the virtio drivers, as images from VMware and Windows do. Outside a cloud also: the disk or ISO is not in the boot order, or nothing is installed yet.'
    now:
      - '`qemu-img info FILE`: `--disk-format` as it says (qcow2, not raw)'
      - '`--property hw_firmware_type=uefi`; old systems: `--property hw_disk_bus=ide`'
      - 'Add the drivers before the upload: `dracut -f --no-hostonly`, or virtio-win'
      - 'Without Nova: `<driver type>` of the disk in `virsh edit NAME` must be that format, and the disk in the boot order'
    prevent: Try an image once before others use it.
    source: 'Glance manual: Useful image properties'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] BdsDxe: No bootable option or device was found.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Boot failed: not a bootable disk'
      - 2026-11-21T12:03:04.123456789Z No bootable device.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Booting from Hard Disk...

  - id: guest.uefi-finds-nothing
    severity: warning
    layer: service
    title: UEFI finds nothing to boot on the disk of a guest
    pattern: /UEFI Interactive Shell v/
    hints: [UEFI Interactive Shell v]
    says: the guest ends in the shell of UEFI
    symptom: The console shows Shell> or tries the network.
    meaning: The image is made for BIOS, or its loader is known only to an NVRAM that was not copied. Or the format of the disk is given wrongly.
    now:
      - For a BIOS image remove `hw_firmware_type=uefi`, or the `<loader>` and `firmware='efi'` of the XML
      - 'Else start it from the shell (`FS0:`, then the .efi file of the system), and install the fallback loader: `grub-install --removable`'
      - 'From an ISO: put the CD first in the boot order, and press a key when the installer of Windows asks. Compare `qemu-img info FILE` with the type in `<driver>`'
    prevent: Build images with EFI/BOOT/BOOTX64.EFI.
    source: tried with OVMF 2022.11
    matches:
      - 2026-11-21T12:03:04.123456789Z UEFI Interactive Shell v2.2
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z EFI stub: Booting Linux Kernel...'

  - id: guest.cd-unreadable
    severity: warning
    layer: service
    title: A guest cannot boot from its CD
    pattern: /Could not read from CDROM \(code (?<code>\w{4})\)/
    hints: [Could not read from CDROM]
    says: the CD does not boot (code {code})
    symptom: The installer does not start.
    meaning: 'Code 0003: the drive is empty, as after the first boot of virt-install. 0004 and up: the ISO is cut, not bootable, for another architecture, or only for UEFI.'
    now:
      - '`virsh domblklist NAME`; put the ISO in with `virsh change-media`; compare its checksum; or boot with UEFI'
    prevent: Check downloads before they are used.
    source: the messages of SeaBIOS 1.16
    matches:
      - '2026-11-21T12:03:04.123456789Z Boot failed: Could not read from CDROM (code 0003)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Booting from DVD/CD...

  - id: guest.loader-unsigned
    severity: warning
    layer: service
    title: Secure Boot refuses the loader of a guest
    pattern: '/BdsDxe: failed to load Boot\w{4} [^\n]{1,300}: (?:Access Denied|Security Violation)/'
    hints: ['BdsDxe: failed to load']
    says: the firmware denies the loader
    symptom: The guest does not boot from its disk or ISO.
    meaning: libvirt chose firmware with Secure Boot and Microsoft's keys, and this loader is not signed.
    now:
      - "Switch it off in the menu of the firmware; or make the guest with `<feature enabled='no' name='secure-boot'/>` in `<firmware>`. Nova: `os_secure_boot=disabled`"
    prevent: Say for each image whether it is signed.
    source: 'the form of the line: tried with OVMF 2022.11'
    matches:
      - '2026-11-21T12:03:04.123456789Z BdsDxe: failed to load Boot0001 "UEFI Misc Device" from PciRoot(0x0)/Pci(0x2,0x3): Access Denied'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z BdsDxe: failed to load Boot0001 "UEFI QEMU DVD-ROM QM00005 " from PciRoot(0x0)/Pci(0x1F,0x2): Not Found'

  - id: guest.hangs-in-loader
    severity: warning
    layer: service
    title: An instance stops in its boot loader
    pattern: /(?:^|\] )(?:Booting from Hard Disk ?\.{0,3} {0,3})?GRUB {0,3}$/
    hints: [GRUB]
    says: the console ends with GRUB
    symptom: The instance is ACTIVE, has an empty console log and answers nobody.
    meaning: Mostly the compute host is a virtual machine itself (VMware, VirtualBox), and KVM inside it does not work with the newest machine type.
    now:
      - '`[libvirt] virt_type = qemu`; on Ubuntu and Debian in nova-compute.conf, which wins over nova.conf'
      - 'Or an older machine from `virsh capabilities`: `[libvirt] hw_machine_type = x86_64=TYPE`'
      - Restart nova-compute, and make the instance anew
    prevent: Compute hosts on real hardware.
    source: https://github.com/AJNOURI/COA/issues/50
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Booting from Hard Disk... GRUB
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] GRUB
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] GRUB loading.

  - id: guest.root-renamed
    severity: warning
    layer: service
    title: A guest does not find its root by the name that it has for it
    pattern: /ALERT!  (?<device>\S{1,200}) does not exist\.  Dropping to a shell/
    hints: [does not exist.  Dropping to a shell]
    says: '{device} is not there at boot'
    symptom: It stops in the shell of its initramfs.
    meaning: On virtio the disk is vda, not sda, or the initramfs lacks the driver of this bus. After a copy the UUID may be another one.
    now:
      - 'In that shell: `ls /dev/vd* /dev/sd*`. Boot once with the right `root=`, write UUIDs into fstab, then `update-grub` and `update-initramfs -u`'
      - 'No disk at all: boot once on the former bus, such as `hw_disk_bus=sata`, and add virtio_blk and virtio_scsi'
      - 'Root on LVM: `lvm vgchange -ay; exit` in that shell; then install lvm2 and run `update-initramfs -u`'
    prevent: Name file systems by UUID before moving a machine.
    source: 'initramfs-tools 0.142: scripts/local'
    matches:
      - 2026-11-21T12:03:04.123456789Z ALERT!  /dev/sda1 does not exist.  Dropping to a shell!
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Begin: Mounting root file system'

  - id: guest.too-little-memory
    severity: warning
    layer: service
    title: An instance has too little memory to boot
    pattern: '/Initramfs unpacking failed: write error/'
    hints: ['unpacking failed: write error']
    says: the initramfs does not fit into memory
    symptom: The instance is ACTIVE, and its kernel panics.
    meaning: 'The flavor is too small for the image: its initramfs may take half of the memory at most.'
    now:
      - Take a flavor with more memory; `openstack image set --min-ram MB IMAGE`
    prevent: '`min_ram` on each image.'
    source: 'Linux: the message of its initramfs, in notes on GitHub'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Initramfs unpacking failed: write error'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unpacking initramfs...

  - id: guest.timer-check
    severity: warning
    layer: service
    title: The kernel of a guest gives up on its timer
    pattern: /IO-APIC \+ timer doesn't work/
    hints: [IO-APIC + timer doesn't work]
    says: the timer check of the guest fails
    symptom: The guest panics at boot now and then.
    meaning: The guest runs too slowly for the check, mostly emulated or nested on a busy host. Old CirrOS images are known for it.
    now:
      - Put `no_timer_check` on its kernel line, or take a newer image; use KVM rather than `virt_type = qemu`
    prevent: Use images made for clouds.
    source: the messages in the packages of Debian 12
    instead: [kernel.panic]
    matches:
      - "2026-11-21T12:03:04.123456789Z Kernel panic - not syncing: IO-APIC + timer doesn't work!  Boot with apic=debug"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ..TIMER: vector=0x30 apic1=0 pin1=2'

  - id: guest.features-missing
    severity: warning
    layer: service
    title: The kernel of a guest needs a better processor model
    pattern: /This kernel requires the following features not present on the CPU/
    hints: [This kernel requires the following features not present on the CPU]
    says: the kernel misses processor features
    symptom: The guest stops before its kernel starts.
    meaning: The model that the guest is shown is older than the host, such as qemu64 or a 32-bit one.
    now:
      - "`[libvirt] cpu_mode = host-model` and a hard reboot; in libvirt `<cpu mode='host-model'/>`; by hand `-cpu host`"
    prevent: Choose the newest model that all hosts have.
    source: the messages in the packages of Debian 12
    matches:
      - '2026-11-21T12:03:04.123456789Z This kernel requires the following features not present on the CPU:'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z smpboot: CPU0: Intel Xeon Processor (Skylake)'

  - id: guest.processor-too-plain
    severity: warning
    layer: service
    title: The system in an instance needs a newer processor than it is shown
    pattern: /CPU does not support x86-64-v(?<level>[234])|This kernel requires an x86-64 CPU/
    hints: [CPU does not support x86-64-v, This kernel requires an x86-64]
    says: a guest misses features of the processor (x86-64 level {level})
    symptom: RHEL 9 and its kin panic at boot, or containers end at once.
    meaning: 'The guest is shown qemu64 or kvm64: `cpu_mode = none`, or `virt_type = qemu`.'
    now:
      - '`[libvirt] cpu_mode = host-model`, or `custom` with a model from Nehalem (v2) or Haswell (v3) on; hard reboot the instance'
      - 'Without Nova: the CPU type `host` or host-passthrough (QEMU: `-cpu host`), then stop and start'
    prevent: One named model for all hosts.
    source: 'nova: conf/libvirt.py, cpu_mode'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Fatal glibc error: CPU does not support x86-64-v2'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] CPU supports x86-64-v2

  - id: guest.display-not-set-up
    severity: info
    layer: service
    title: An instance shows nothing on its console
    pattern: /Guest has not initialized the display \(yet\)/
    hints: [not initialized the display]
    says: the guest has drawn nothing
    symptom: The console stays black, with this one line.
    meaning: 'The firmware never started: the image is for another processor or firmware, or nested KVM does not work. On ARM the guest needs a virtio display. With QEMU by hand: the machine or kernel writes to the serial port only (`-serial stdio`), or OVMF lacks its code file.'
    now:
      - '`openstack console log show ID`: empty too?'
      - Check `hw_firmware_type`, `hw_machine_type` and `hw_video_model` of the image; in a virtual machine try `[libvirt] virt_type = qemu`
    prevent: Test each image once.
    source: 'QEMU 10: the text in its binary'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Guest has not initialized the display (yet).
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Guest has initialized the display

  - id: guest.agent-no-channel
    severity: warning
    layer: service
    title: The guest agent has no channel to its host
    pattern: /(?:error opening channel|Timed out waiting for device) '?\/?dev.virtio[^\n]{1,12}org\.qemu\.guest_agent/
    hints: [org.qemu.guest_agent.0]
    says: the port org.qemu.guest_agent.0 is missing
    symptom: qemu-guest-agent does not start, or its start waits 90 seconds.
    meaning: The machine was started without the virtio port of the agent.
    now:
      - 'Nova: `hw_qemu_guest_agent=yes` on the image, before the instance is made. Proxmox: the option QEMU Guest Agent'
      - "libvirt: add `<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>`"
      - 'Then shut down and start: a reboot is not enough'
    prevent: Add the channel wherever the image has the agent.
    source: the messages of qemu-guest-agent 7.2
    instead: [host.device-late, host.mount-failed]
    matches:
      - 2026-11-21T12:03:04.123456789Z Timed out waiting for device /dev/virtio-ports/org.qemu.guest_agent.0.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Found device /dev/virtio-ports/org.qemu.guest_agent.0.
