# Machine types, BIOS, UEFI and TPM of QEMU guests.

signatures:
  - id: libvirt.machine-unknown
    severity: warning
    layer: service
    title: QEMU does not know the machine type of an instance
    pattern: '/unsupported machine type:? [''"]?(?<machine>[\w.-]+)|does not support machine type ''(?<other>[^'']+)''|monitor: Supported machines are:|is not valid\/supported machine type|-machine (?:type=)?(?<given>[\w.-]{1,60})\S{0,300}: [Uu]nsupported machine type/'
    hints:
      - Unsupported machine type
      - 'Supported machines are:'
      - unsupported machine type
      - support machine type
      - valid/supported machine type
    says: machine type {machine}{other}{given} is not known here
    symptom: An instance does not start after an upgrade, or cannot be moved to this host.
    meaning: 'QEMU here is older than where the instance was made, or so new that the old type was removed. For a new instance: `hw_machine_type` of the image or of nova.conf is of another distribution; `q35` and `pc` work everywhere.'
    now:
      - '`qemu-system-x86_64 -machine help`'
      - Shut it off, then `nova-manage libvirt update_machine_type INSTANCE-UUID TYPE`; stay in its family, since a guest may not boot after a change between pc and q35
      - 'Moving: to a host with the same or a newer QEMU'
      - "Without Nova: write `machine='q35'` or `machine='pc'`, whichever family it had, with `virsh edit NAME`"
    prevent: Set `[libvirt] hw_machine_type` to a versioned type that all hosts have.
    source: 'QEMU: https://gitlab.com/qemu-project/qemu, hw/core/machine.c; nova manual: Machine types'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: unsupported machine type: "q36"'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -machine pc-i440fx-trusty,accel=kvm,usb=off: unsupported machine type'
      - "2026-11-21T12:03:04.123456Z qemu-system-x86_64: unsupported machine type 'pc-i440fx-1.4'"
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] 'pc-i440fx-1.0' is not valid/supported machine type
    nearMisses:
      - "2026-11-21T12:03:04.123456Z qemu-system-x86_64: warning: Machine type 'pc-i440fx-2.11' is deprecated"

  - id: libvirt.machine-unfit
    severity: warning
    layer: service
    title: The machine type of a guest does not fit this host
    pattern: "/No PCI buses available|ACPI requires UEFI on this architecture|Maximum CPUs greater than specified machine type limit|CPU topology doesn't match maximum vcpu count|XML error: Missing CPU model name/"
    hints:
      - No PCI buses available
      - ACPI requires UEFI
      - Maximum CPUs greater than
      - match maximum vcpu count
      - Missing CPU model name
    says: libvirt refuses the machine of a guest
    symptom: The instance does not start.
    meaning: On ARM the image needs `hw_firmware_type=uefi` and `hw_machine_type=virt`, and the host `cpu_mode = host-passthrough`. Else the flavor has more processors than the type takes, or libvirt does not know the processor of the host.
    now:
      - '`virsh domcapabilities`; `openstack image show IMAGE -c properties`; `[libvirt] hw_machine_type` and `cpu_mode`'
    prevent: Give images their architecture and firmware.
    source: 'libvirt 9.0: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] libvirtError: unsupported configuration: ACPI requires UEFI on this architecture'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] ACPI is on

  - id: libvirt.machine-old
    severity: info
    layer: service
    title: A guest has a machine type that QEMU will drop
    pattern: /Machine type '(?<machine>[^']{1,200})' is deprecated/
    hints: ["' is deprecated"]
    says: the machine type {machine} is deprecated
    symptom: None yet; after an upgrade the guest will not start.
    meaning: A guest keeps the type that it was defined with.
    now:
      - Shut it down, and write a type from `virsh capabilities` with `virsh edit`. Windows may want to be activated again
    prevent: Renew machine types before upgrading the host.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Machine type 'pc-i440fx-2.4' is deprecated: old and unattended"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -machine pc-i440fx-9.2

  - id: libvirt.machine-not-named
    severity: warning
    layer: service
    title: QEMU for this architecture needs a machine type
    pattern: /No machine specified, and there is no default/
    hints: ['No machine specified, and there is no default']
    says: no machine type is named
    symptom: QEMU ends at its start.
    meaning: ARM has no default board.
    now:
      - '`-machine virt -cpu max`; `-machine help` lists the others. For a guest of a PC run qemu-system-x86_64'
    prevent: Name the machine in scripts.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-aarch64: No machine specified, and there is no default'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Supported machines: virt'

  - id: libvirt.chipset-changed
    severity: warning
    layer: service
    title: The controllers of a guest are those of another machine type
    pattern: /The PCI controller with index='0' must be model=/
    hints: [The PCI controller with index='0' must be model=]
    says: the PCI root does not fit the machine type
    symptom: The change from i440fx to q35, or back, is refused.
    meaning: q35 has pcie-root and SATA; pc (i440fx) has pci-root and IDE. Controllers and addresses of the old type stayed in the XML.
    now:
      - Keep a copy of the XML. Remove all `<controller type='pci'>` and `<address type='pci'>`; libvirt makes new ones
      - For q35 also remove the IDE controller, and put its disks on `bus='sata'` without their `<address>`. The guest may name its network cards anew
    prevent: Make a new definition for the old disk with `virt-install --import`.
    source: the messages of libvirt 11.3
    instead: [libvirt.xml-refused]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: XML error: The PCI controller with index='0' must be model='pcie-root' for this machine type"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <controller type='pci' index='0' model='pcie-root'/>

  - id: libvirt.firmware-missing
    severity: warning
    layer: service
    title: QEMU lacks a BIOS or boot ROM
    pattern: /failed to find romfile "(?<rom>[^"]{1,120})"|could not load PC BIOS '(?<bios>[^']{1,120})'|unable to find any master var store for loader/
    hints: [failed to find romfile, could not load PC BIOS, any master var store]
    says: QEMU lacks firmware {rom}{bios}
    symptom: Instances do not start.
    meaning: The package was left out (no recommended packages), or an upgrade moved its files.
    now:
      - 'Install seabios, ipxe-qemu (RHEL: ipxe-roms-qemu) and ovmf; hard reboot the instance'
    prevent: The same packages on all compute hosts.
    source: 'QEMU 7.2 and libvirt 9.0: their messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] qemu-system-x86_64: failed to find romfile "efi-virtio.rom"'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] loading romfile "efi-virtio.rom"

  - id: libvirt.flash-size
    severity: warning
    layer: service
    title: A firmware file has the wrong size
    pattern: /system firmware block device \S{1,200} has invalid size|combined size of system firmware exceeds/
    hints: [system firmware block device, combined size of system firmware exceeds]
    says: the firmware file does not fit the flash
    symptom: The guest does not start.
    meaning: The file is empty, cut or no firmware. On x86 code and variables together may have 8 MiB; on ARM each must have 64 MiB.
    now:
      - Name a matching pair from the package, such as OVMF_CODE_4M.fd with a copy of OVMF_VARS_4M.fd; on ARM those of AAVMF
    prevent: "Let libvirt choose: `<os firmware='efi'>`."
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: system firmware block device pflash0 has invalid size 512'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: combined size of system firmware exceeds 8388608 bytes'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <loader readonly='yes' type='pflash'>

  - id: libvirt.secure-boot-unfit
    severity: warning
    layer: service
    title: The guest lacks what UEFI or Secure Boot needs
    pattern: /Secure boot is supported with q35 machine types only|Secure boot requires SMM feature enabled|UEFI requires ACPI on this architecture/
    hints:
      - Secure boot is supported with q35 machine types only
      - Secure boot requires SMM feature enabled
      - UEFI requires ACPI on this architecture
    says: UEFI or Secure Boot does not fit this machine
    symptom: The guest is not defined or does not start.
    meaning: Secure Boot needs the machine type q35 and SMM. UEFI on x86 needs ACPI.
    now:
      - 'Nova: `hw_machine_type=q35` and `hw_firmware_type=uefi` on the image'
      - "libvirt: `machine='q35'`, and `<acpi/>` and `<smm state='on'/>` in `<features>`; or take firmware without Secure Boot"
    prevent: "Let libvirt choose: `<os firmware='efi'>`."
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: Secure boot is supported with q35 machine types only'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: Secure boot requires SMM feature enabled'
      - '2026-11-21T12:03:04.123456789Z error: unsupported configuration: UEFI requires ACPI on this architecture'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z secureboot: Secure boot enabled'

  - id: libvirt.nvram
    severity: warning
    layer: service
    title: A UEFI guest cannot be removed from libvirt
    pattern: /cannot undefine domain with nvram/
    hints: [cannot undefine domain with nvram]
    says: libvirt keeps a guest that has UEFI variables
    symptom: Deleting, resizing or hard rebooting a UEFI instance fails.
    meaning: 'It was undefined without the flag for its variables: by hand, or by a Nova that took the host or the image for one without UEFI.'
    now:
      - destructive: <<risk.records>>
        do: 'With the guest off: `virsh undefine --nvram INSTANCE` (`--keep-nvram` keeps its boot entries); ask Nova again'
    prevent: Newest packages of the release, and ovmf on every host.
    source: 'libvirt: src/qemu/qemu_driver.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: Requested operation is not valid: cannot undefine domain with nvram'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: Requested operation is not valid: cannot undefine transient domain'

  - id: libvirt.kernel-unfit
    severity: warning
    layer: service
    title: QEMU cannot boot this kernel directly
    pattern: "/only allowed with -kernel option|could not (?:load kernel|open kernel file) '|qemu: invalid kernel header|Error loading uncompressed kernel without PVH ELF Note/"
    hints:
      - only allowed with -kernel option
      - could not open kernel file
      - 'qemu: invalid kernel header'
      - could not load kernel '
      - Error loading uncompressed kernel without PVH ELF Note
    says: the kernel for direct boot is missing or unfit
    symptom: The guest does not start.
    meaning: '`-kernel` takes a bzImage that the user can read, and `-append` and `-initrd` need it. Under libvirt `<kernel>` may be left from the installation.'
    now:
      - Name arch/x86/boot/bzImage, not vmlinux; to boot from the disk remove `<kernel>`, `<initrd>` and `<cmdline>`
      - '"Permission denied": on Ubuntu only root reads /boot/vmlinuz-*; use a copy'
    prevent: Boot installed systems with their own loader.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu: invalid kernel header'
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -append only allowed with -kernel option'
      - "2026-11-21T12:03:04.123456789Z qemu: could not load kernel 'bzImage': No such file or directory"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Error loading uncompressed kernel without PVH ELF Note'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Booting the kernel.

  - id: libvirt.tpm-version
    severity: warning
    layer: service
    title: The host cannot give the guest this TPM
    pattern: /TPM version '(?<version>[^']{1,200})' is not supported/
    hints: ["' is not supported"]
    says: TPM {version} is not available
    symptom: The guest, often Windows 11, is not defined.
    meaning: swtpm or its tools are not installed, or this build has no TPM 1.2.
    now:
      - Install swtpm and swtpm-tools, restart libvirtd, and look for tpm in `virsh domcapabilities`; ask for version 2.0
    prevent: Install them on all hosts that the guest may move to.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: TPM version '2.0' is not supported"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <backend type='emulator' version='2.0'/>

  - id: libvirt.tpm-state
    severity: warning
    layer: service
    title: swtpm cannot use the state of a guest's TPM
    pattern: '/tpm-emulator: TPM result for CMD_INIT/'
    hints: ['tpm-emulator: TPM result for CMD_INIT']
    says: the TPM of the guest does not start
    symptom: The guest does not start.
    meaning: Its files in /var/lib/libvirt/swtpm have another owner or label, mostly after a copy, or were written by a newer libtpms.
    now:
      - Read /var/log/swtpm/libvirt/qemu/NAME-swtpm.log; mend the owner (`swtpm_user` of qemu.conf), or update swtpm
      - 'Do not remove the state: BitLocker would then need its recovery key'
    prevent: Back up the state with the disks.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: tpm-emulator: TPM result for CMD_INIT: 0x101 operation failed'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z tpm_tis MSFT0101:00: 2.0 TPM'

  - id: libvirt.tpm-socket-closed
    severity: warning
    layer: service
    title: QEMU may not open the socket of its TPM
    pattern: '/swtpm\.sock''?: Permission denied/'
    hints: [swtpm.sock]
    says: QEMU is denied the socket of swtpm
    symptom: A guest with a TPM does not start.
    meaning: swtpm and its directory belong to another user than QEMU runs as; else AppArmor or SELinux denies it.
    now:
      - '`ls -ld /run/libvirt/qemu/swtpm`, and in /etc/libvirt/qemu.conf compare `swtpm_user` and `swtpm_group` with `user` and `group`'
    prevent: Change these four settings together.
    source: https://github.com/OpenNebula/one/issues/7422
    matches:
      - "2026-11-21T12:03:04.123456789Z Failed to connect to '/run/libvirt/qemu/swtpm/1-web-swtpm.sock': Permission denied"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -chardev socket,id=chrtpm,path=/run/libvirt/qemu/swtpm/1-web-swtpm.sock
