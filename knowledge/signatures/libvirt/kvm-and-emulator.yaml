# libvirt finding KVM, a QEMU binary and its modules.

signatures:
  - id: libvirt.no-kvm
    severity: warning
    layer: service
    title: A host cannot use KVM
    pattern: '/Could not access KVM kernel module: (?<why>[\w ]+)|failed to initialize kvm: (?<reason>[\w ]+)|could not find capabilities for (?:arch=\S+ )?domaintype=kvm|kvm: (?:disabled by bios|no hardware support)|Domain requires KVM, but it is not available|does not support domain type kvm|libvirtError: invalid argument: (?:KVM|the accel ''kvm'') is not supported by ''[\w/]{1,40}\/qemu-(?:kvm|system-x86_64)''|could not get preferred machine for \S{1,80} type=kvm|open \/dev\/kvm: (?<old>[\w ]{1,40})|kvm: support for ''\w{1,12}'' disabled by bios|(?:VMX not enabled|SVM disabled) \(by BIOS\)|KVM is not available\. This may mean|KVM virtualisation configured, but not available/i'
    hints:
      - KVM virtualisation configured
      - (by BIOS)
      - KVM is not available. This may
      - 'open /dev/kvm: '
      - Domain requires KVM
      - support domain type kvm
      - access KVM kernel module
      - failed to initialize
      - domaintype=kvm
      - disabled by bios
      - no hardware support
      - KVM is not supported by
      - accel 'kvm' is not
      - get preferred machine for
    says: KVM cannot be used ({why}{reason}{old})
    symptom: No guest that needs KVM starts on this host.
    meaning: 'Virtualisation is off in the firmware, the module is not loaded, or the host is a virtual machine itself (then `[libvirt] virt_type = qemu`). Permission denied: /dev/kvm has another group than QEMU runs with, often between host and container. Busy: VirtualBox or VMware holds the processor.'
    now:
      - '`virt-host-validate qemu`'
      - Switch on VT-x or SVM in the firmware; `modprobe kvm_intel` or `kvm_amd`; `ls -l /dev/kvm`
      - 'In a virtual machine: nested virtualisation, or `[libvirt] virt_type = qemu` (slow); on Ubuntu in nova-compute.conf, which wins over nova.conf'
      - 'Kolla in a virtual machine: `nova_compute_virt_type: "qemu"` in globals.yml. Permission denied: put the user of QEMU into the group of /dev/kvm, restart libvirtd'
    prevent: Check new hosts with virt-host-validate.
    source: 'QEMU: https://gitlab.com/qemu-project/qemu, accel/kvm/kvm-all.c; libvirt: src/conf/capabilities.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z Warning: KVM is not available. This may mean the KVM package is not installed'
      - 'Jul 10 10:00:00 c1 kernel: kvm_amd: SVM disabled (by BIOS) in MSR_VM_CR on CPU 2'
      - "Jul 10 10:00:00 c1 kernel: kvm: support for 'kvm_intel' disabled by bios"
      - '2026-11-21T12:03:04.123456789Z open /dev/kvm: Permission denied'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] libvirt.libvirtError: invalid argument: KVM is not supported by '/usr/libexec/qemu-kvm' on this host"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] invalid argument: could not get preferred machine for /usr/bin/qemu-system-x86_64 type=kvm'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] unsupported configuration: Domain requires KVM, but it is not available.'
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: Could not access KVM kernel module: No such file or directory'
      - 'Nov 21 12:03:04 cmp2 kernel: kvm: disabled by bios'
      - '2026-11-21 12:03:04.123+0000: 1234: error : virFunction:1791 : invalid argument: could not find capabilities for domaintype=kvm '
      - '2026-11-21T12:03:04.123456789Z TASK ERROR: KVM virtualisation configured, but not available.'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: kvm: Nested Virtualization enabled'

  - id: libvirt.kvm-check-failed
    severity: info
    layer: service
    title: A check says that this host has no KVM
    pattern: '/KVM acceleration can NOT be used|hardware virtualization {0,60}: FAIL/'
    hints: [acceleration can NOT be used, for hardware virtualization]
    says: this host cannot use KVM
    symptom: If it is to run instances, they fail with `virt_type = kvm`.
    meaning: Virtualisation is off in the firmware, or the host is a virtual machine without nested virtualisation.
    now:
      - Switch on VT-x or SVM, or nested virtualisation below; `modprobe kvm_intel` or `kvm_amd`
      - Or `[libvirt] virt_type = qemu` (slow); on Ubuntu in nova-compute.conf
    prevent: Check each new compute host.
    source: virt-host-validate of libvirt 11.3; kvm-ok
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] KVM acceleration can NOT be used
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] KVM acceleration can be used

  - id: libvirt.kvm-taken
    severity: warning
    layer: host
    title: KVM is there and cannot make a guest
    pattern: '/ioctl\(KVM_CREATE_VM\) failed: \d{1,3} (?<why>[A-Z][a-z ]{1,40})/'
    hints: [ioctl(KVM_CREATE_VM) failed]
    says: 'KVM refuses a new guest: {why}'
    symptom: No instance starts on this host.
    meaning: 'Busy: another hypervisor, mostly VirtualBox, holds the processor. No memory: the kernel finds no piece that is large enough.'
    now:
      - '`lsmod | grep -e vbox -e vmmon`, and shut down the guests of that one; `cat /proc/buddyinfo`'
    prevent: One hypervisor on a host.
    source: 'QEMU 7.2: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] ioctl(KVM_CREATE_VM) failed: 16 Device or resource busy'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] kvm: 3 guests now active'

  - id: libvirt.needs-accelerator
    severity: warning
    layer: service
    title: QEMU runs without the accelerator that was meant
    pattern: /CPU model '[^']{1,200}' requires KVM|invalid accelerator |KVM acceleration not available, using/
    hints: ["' requires KVM", invalid accelerator, 'KVM acceleration not available, using']
    says: the accelerator is off or not built in
    symptom: QEMU ends, or the guest is very slow.
    meaning: '`-cpu host` needs KVM, which must be asked for. KVM exists only on Linux and for the architecture of the host; macOS has hvf and Windows whpx.'
    now:
      - "`qemu-system-x86_64 -accel help`; add `-accel kvm`. In libvirt: `<domain type='kvm'>`; `virt-host-validate qemu`"
      - 'For another architecture: `-accel tcg -cpu max`'
      - 'No /dev/kvm: switch on VT-x or AMD-V in the firmware, or nested virtualisation for a host that is itself virtual. The user must be in the group kvm; a container needs `--device /dev/kvm`'
    prevent: Name the accelerator in scripts.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: CPU model 'host' requires KVM or HVF"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -accel hvf: invalid accelerator hvf'
      - 2026-11-21T12:03:04.123456789Z WARNING  KVM acceleration not available, using 'qemu'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Accelerators supported in QEMU binary:'

  - id: libvirt.no-emulator
    severity: warning
    layer: service
    title: libvirt finds no way to run this kind of guest
    pattern: /no supported architecture for os type \\?'(?<type>[^'\\]+)\\?'|does not support virt type '?(?<virt>\w+)|Cannot find suitable emulator for (?<arch>\S+)|Host does not support (?:any virtualization options|virtualization type)|No hypervisor options were found|No emulator found for arch '|the accel 'kvm' is not supported by/
    hints:
      - 'Host does not support '
      - No emulator found for arch
      - the accel 'kvm' is not
      - no supported architecture for os type
      - does not support virt type
      - Cannot find suitable emulator
      - No hypervisor options were
    says: 'libvirt finds no hypervisor for this kind of guest: {type}{virt}{arch}'
    symptom: No instance of this kind starts on this host.
    meaning: Likely the package with QEMU for this processor is not installed, or kvm is asked for on a host without KVM (off in the firmware, or no nested virtualization). Else QEMU is there and fails when libvirtd tries it, or was installed after libvirtd started.
    now:
      - '`apt install qemu-system-x86` (or that of the architecture); restart libvirtd and nova-compute'
      - '`ls -l /dev/kvm`: missing: switch virtualization on in the BIOS (in a virtual machine: nested virtualization), or `[libvirt] virt_type = qemu`'
    prevent: '`virt-host-validate qemu` on each new compute host.'
    source: 'libvirt: src/qemu/qemu_capabilities.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: No emulator found for arch 'aarch64'"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] [u''was re-scheduled: internal error: no supported architecture for os type \''hvm\'''']'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] No hypervisor options were found for this connection.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Host does not support virtualization type 'hvm' for architecture 'x86_64'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirtError: internal error: no supported architecture for os type 'hvm'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: libvirt.architecture-absent
    severity: warning
    layer: service
    title: libvirt has no QEMU for this kind of guest
    pattern: /unknown OS type hvm|could not find capabilities for (?![^\n]{0,80}domaintype=kvm)(?:ostype|arch)=/
    hints: [unknown OS type hvm, could not find capabilities for]
    says: no emulator fits the guest
    symptom: The guest is not defined.
    meaning: QEMU for this architecture is not installed, or was installed after libvirtd started. With Nova `hw_architecture` of the image may be wrong.
    now:
      - "`virsh capabilities | grep 'arch name'`; install qemu-system-ARCH and restart libvirtd"
    prevent: Install QEMU before libvirt starts.
    source: the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z unknown OS type hvm
      - '2026-11-21T12:03:04.123456789Z error: invalid argument: could not find capabilities for arch=aarch64'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <os_type>hvm</os_type>

  - id: libvirt.binary-missing
    severity: warning
    layer: service
    title: libvirt cannot start the program of QEMU
    pattern: '/Cannot check QEMU binary (?<file>\S+): No such file|Failed to start QEMU binary (?<other>\S+) for probing|Failed to probe capabilities for \//'
    hints: [Failed to probe capabilities, Cannot check QEMU binary, Failed to start QEMU binary]
    says: libvirt cannot run {file}{other}
    symptom: Instances do not start here, or do not arrive from other hosts.
    meaning: The guest names QEMU by the path of another distribution (/usr/libexec/qemu-kvm, /usr/bin/qemu-system-x86_64). Or QEMU is missing or half upgraded.
    now:
      - '`FILE --version`; install or reinstall QEMU, restart libvirtd'
      - '`openstack server reboot --hard ID` writes the path of this host; between distributions migrate cold'
      - 'Without Nova: write the path of this host into `<emulator>` with `virsh edit NAME`'
    prevent: One distribution on hosts that exchange instances.
    source: 'libvirt: src/qemu/qemu_capabilities.c, src/qemu/qemu_process.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to probe capabilities for /usr/bin/kvm: internal error: QEMU / QMP failed'
      - '2026-11-21 12:03:04.123+0000: 1204: error : virQEMUCapsNewForBinaryInternal:5420 : Cannot check QEMU binary /usr/libexec/qemu-kvm: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Running hypervisor: QEMU 7.2.0'

  - id: libvirt.older-than-qemu
    severity: warning
    layer: service
    title: libvirt asks QEMU for what it no longer has
    pattern: '/The command (?<command>[\w-]{1,60}) has not been found|Parameter (?<option>-numa node,mem) is not supported|qemu[\w-]{0,20}: (?<old>-[\w-]{1,30})[^:\n]{0,80}: invalid option/'
    hints: [' has not been found', '-numa node,mem is not', ': invalid option']
    says: QEMU does not know {command}{option}{old}
    symptom: Guests do not start or do not migrate.
    meaning: 'libvirt and QEMU are not of the same age: mostly QEMU was upgraded or built alone. For a command `guest-…` the agent in the guest is too old.'
    now:
      - '`virsh version`; install both from one source, and restart libvirtd'
      - Empty /var/cache/libvirt/qemu/capabilities before that restart
    prevent: Upgrade libvirt and QEMU together.
    source: https://github.com/nutanix/libvfio-user/issues/554; https://github.com/vagrant-libvirt/vagrant-libvirt/issues/1312
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error: internal error: unable to execute QEMU command 'migrate_set_speed': The command migrate_set_speed has not been found"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-system-x86_64: Parameter -numa node,mem is not supported by this machine type'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-img: invalid option -- x'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The volume has not been found

  - id: libvirt.qemu-lacks-it
    severity: warning
    layer: service
    title: This QEMU lacks something that the guest is to have
    pattern: '/unsupported configuration: (?!IDE |\w{1,8} graphics )(?<what>[^\n]{1,100}?) (?:is |are )?not (?:supported|available) (?:by|with|in) this (?:version of )?QEMU/'
    hints: [this QEMU, this version of QEMU]
    says: QEMU lacks {what}
    symptom: The instance does not start, or a device is not attached.
    meaning: 'QEMU is too old or built without it (CentOS 7: qemu-kvm in place of qemu-kvm-ev), or libvirt remembers what an earlier QEMU could do. A property `hw_*` of the image or an option of `[libvirt]` asks for it.'
    now:
      - '`virsh version`; upgrade QEMU, or remove the property'
      - 'After an upgrade: empty /var/cache/libvirt/qemu/capabilities, restart libvirtd'
    prevent: QEMU from the repository of the OpenStack release.
    source: 'libvirt 9.0: its messages; https://github.com/retspen/webvirtcloud/issues/311'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] unsupported configuration: virtio-mouse is not supported by this QEMU binary'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] unsupported configuration: IDE controllers are unsupported for this QEMU binary or machine type'

  - id: libvirt.module-absent
    severity: warning
    layer: service
    title: A module of QEMU is not installed
    pattern: /There is no option group '(?<group>spice|iscsi)'|Perhaps you want to install (?<package>qemu-[\w-]{1,40}) package/
    hints: [There is no option group ', Perhaps you want to install qemu-system-modules]
    says: QEMU lacks a module ({group}{package})
    symptom: The guest does not start.
    meaning: Distributions pack SPICE, QXL and OpenGL apart from QEMU. RHEL 9 and its kin have no SPICE at all.
    now:
      - Install the package that the line names, on Debian qemu-system-modules-spice; restart libvirtd. Or use VNC
    prevent: Install QEMU with its recommended packages.
    source: 'qemu: util/qemu-config.c, and a patch of Debian; seen with QEMU 10.0'
    instead: [nova.hardware-unknown]
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -spice port=5930: There is no option group 'spice'"
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: QXL VGA not available. Perhaps you want to install qemu-system-modules-spice package?'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z There is no option group 'foo'

  - id: libvirt.old-process
    severity: warning
    layer: service
    title: A running guest cannot load a module of the upgraded QEMU
    pattern: '/[Oo]nly modules from the same build can be loaded|Failed to open module: \S{1,200}\/qemu\/\S{1,60} undefined symbol/'
    hints: [nly modules from the same build, 'Failed to open module: ']
    says: QEMU was upgraded under a running guest
    symptom: The first Ceph volume cannot be attached to older instances.
    meaning: The process is of the former package, and the module on disk of the new one. If new guests fail too, the packages of QEMU are of two versions.
    now:
      - Live migrate or hard reboot the instance
    prevent: Move instances away before QEMU is upgraded.
    source: 'QEMU 7.2: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] Note: only modules from the same build can be loaded.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] module block-rbd loaded
