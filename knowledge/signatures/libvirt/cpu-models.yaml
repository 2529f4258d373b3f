# Processor models, features and registers of QEMU guests.

signatures:
  - id: libvirt.processor-mode
    severity: warning
    layer: service
    title: The hypervisor cannot do the processor mode that is asked for
    pattern: /CPU mode '(?<mode>[\w-]+)' for \S+ \S+ domain on \S+ host is not supported by hypervisor/
    hints: [CPU mode ']
    says: QEMU cannot do the processor mode {mode} on this host
    symptom: No instance with this mode starts on this host.
    meaning: 'Mostly QEMU runs without KVM. host-model and host-passthrough show the real processor, which an emulated one cannot. On aarch64 with KVM it is host-model that is missing: write `cpu_mode = host-passthrough`.'
    now:
      - '`[libvirt] cpu_mode = none` together with `virt_type = qemu`; or make KVM available (`ls /dev/kvm`)'
      - "Without Nova: `<domain type='kvm'>`, or remove the `<cpu>` element with `virsh edit NAME`"
    prevent: KVM on compute hosts; `qemu` only to try things.
    source: 'libvirt: src/qemu/qemu_domain.c; nova.conf: libvirt.cpu_mode'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] unsupported configuration: CPU mode 'host-model' for x86_64 qemu domain on x86_64 host is not supported by hypervisor"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] CPU mode 'host-model' models '' was chosen

  - id: libvirt.processor-name
    severity: warning
    layer: service
    title: QEMU does not know this processor model
    pattern: /unable to find CPU model '(?<model>[^']{1,60})'/
    hints: [unable to find CPU model ']
    says: QEMU has no processor model {model}
    symptom: The guest does not start.
    meaning: The name is misspelt or incomplete (Skylake-Client, not Skylake), of another architecture, or newer than this QEMU.
    now:
      - '`qemu-system-x86_64 -cpu help`; with KVM `-cpu host` always works'
    prevent: Take a model that the oldest host knows.
    source: 'qemu: cpu-target.c; seen with QEMU 10.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: unable to find CPU model 'Skylake'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z CPU model 'host' requires KVM or HVF

  - id: libvirt.feature-unknown
    severity: warning
    layer: service
    title: libvirt or QEMU does not know a feature of the processor
    pattern: '/CPU feature (?<feature>[\w.-]{1,40}) not found|-cpu\.(?<other>[\w.-]{1,40})=\w{1,5}: Property ''[^'']{1,80}'' not found|[Uu]nknown CPU feature:? (?<named>[\w.-]{1,40})/'
    hints: [nknown CPU feature, 'CPU feature ', -cpu.]
    says: libvirt or QEMU does not know the processor feature {feature}{other}{named}
    symptom: No instance starts on this host.
    meaning: With `host-model` libvirt copies the features of the host, also those that this QEMU has no name for. Else `cpu_model_extra_flags` names it.
    now:
      - '`[libvirt] cpu_mode = host-passthrough`, or `custom` with `cpu_models`; restart nova-compute'
      - Or upgrade QEMU to the age of libvirt
    prevent: One named model on all hosts.
    source: https://github.com/ceph/ceph-installer/pull/198
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-system-x86_64: CPU feature cmt not found'
      - '2026-11-21T12:03:04.123456789Z error: internal error: Unknown CPU feature hle2'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CPU feature vmx is there

  - id: libvirt.features-enforced
    severity: warning
    layer: service
    title: A guest insists on processor features that it cannot get
    pattern: /(?:Host|TCG) doesn't support requested features/
    hints: [doesn't support requested features]
    says: QEMU cannot give all features of the processor model
    symptom: The guest does not start on this host, or cannot be moved here.
    meaning: The model is newer than the processor of the host or of another maker, or the firmware or microcode has switched a feature off. The warnings above the line name the features.
    now:
      - Take a model that all hosts have, or `host`; `virsh domcapabilities` lists the usable ones
      - 'Proxmox VE: `qm set ID --cpu MODEL`. Its x86-64-v2-AES needs AES, which the firmware may have off'
    prevent: The model of the oldest host for guests that move.
    source: the messages of QEMU 7.2
    matches:
      - "2026-11-21T12:03:04.123456789Z kvm: Host doesn't support requested features"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z kvm: warning: host doesn't support requested feature: CPUID.01H:ECX.aes [bit 25]"

  - id: libvirt.feature-left-out
    severity: info
    layer: service
    title: The guest does not get a feature of its processor model
    pattern: /TCG doesn't support requested feature(?!s)|host doesn't support requested feature/
    hints: [TCG doesn't support requested feature, host doesn't support requested feature]
    says: QEMU leaves out a processor feature
    symptom: Mostly none; without vmx or svm the guest cannot run guests.
    meaning: 'The model names a feature that the host lacks, such as svm of qemu64 on Intel. "TCG": QEMU emulates, without KVM.'
    now:
      - Use `-accel kvm -cpu host`, or a model that `virsh domcapabilities` calls usable
      - 'For nested guests: /sys/module/kvm_intel/parameters/nested (or kvm_amd) must say Y or 1'
    prevent: Choose the model of the oldest host.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: warning: TCG doesn't support requested feature: CPUID.01H:ECX.vmx [bit 5]"
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: warning: host doesn't support requested feature: CPUID.80000001H:ECX.svm [bit 2]"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -cpu host,migratable=on

  - id: libvirt.hyperv-feature
    severity: warning
    layer: service
    title: A feature for Windows guests lacks another one
    pattern: /Hyper-V [^\n]{1,80}\(hv-[\w-]{1,30}\) (?:requires Hyper-V|is not supported by kernel)/
    hints: [) requires Hyper-V, ) is not supported by kernel]
    says: a Hyper-V enlightenment cannot be given
    symptom: The guest does not start.
    meaning: 'They build on each other: stimer needs synic and the clock, synic and tlbflush need vpindex. evmcs exists only on Intel, and some need a newer kernel.'
    now:
      - Add what the message names to `<hyperv>`, and `<timer name='hypervclock' present='yes'/>` to `<clock>`; or remove the feature
    prevent: Take the set that virt-install writes for Windows.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: Hyper-V synthetic timers (hv-stimer) requires Hyper-V clocksources (hv-time)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Hypervisor detected: Microsoft Hyper-V'

  - id: libvirt.amd-threads
    severity: info
    layer: service
    title: A guest on AMD is given threads without topoext
    pattern: /This family of AMD CPU doesn't support hyperthreading/
    hints: [This family of AMD CPU doesn't support hyperthreading]
    says: the guest does not see its threads
    symptom: It takes each thread for a core.
    meaning: On AMD the threads are told through the feature topoext.
    now:
      - Add `<feature policy='require' name='topoext'/>` to `<cpu>`, or write `threads='1'`
    prevent: Use a model of EPYC, which has it.
    source: the messages of QEMU 10.0
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: warning: This family of AMD CPU doesn't support hyperthreading(2)."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Thread(s) per core: 2'

  - id: libvirt.register-refused
    severity: warning
    layer: service
    title: KVM refuses a register of the processor
    pattern: /failed to set MSR (?<register>0x[0-9a-f]+) to 0x/
    hints: [failed to set MSR 0x]
    says: KVM refuses the register {register}
    symptom: No instance starts on this host.
    meaning: Mostly the host is a virtual machine itself, and its hypervisor offers a feature that it does not carry out. Else kernel and QEMU do not fit, after an update of one.
    now:
      - '`systemd-detect-virt`; update kernel and QEMU, and reboot'
      - '`[libvirt] cpu_mode = custom` with an older model in `cpu_models`'
      - 'In a laboratory: `virt_type = qemu`, which is slow'
      - 'Without Nova: a named CPU model in place of `host`'
    prevent: Nested hosts get the processor passed through whole.
    source: 'QEMU: target/i386/kvm/kvm.c'
    matches:
      - '2026-11-21T12:03:04.123456Z qemu-system-x86_64: error: failed to set MSR 0x48f to 0x7fefff00036dfb'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z kvm [4711]: vcpu0, guest rIP: 0xffffffff8106b9d4 ignored rdmsr: 0x4e'

  - id: libvirt.register-unknown
    severity: info
    layer: service
    title: A guest reads a register that KVM does not have
    pattern: /vcpu\d{1,4}[^\n]{0,50} (?:unhandled (?:rd|wr)msr|Unhandled (?:RD|WR)MSR)/
    hints: [unhandled rdmsr, unhandled wrmsr, Unhandled RDMSR, Unhandled WRMSR]
    vague: true
    says: a guest uses a register that KVM does not have
    symptom: Mostly none. Windows may end with a blue screen.
    meaning: Guests probe the registers (MSR) of the processor that they see, above all with host-passthrough. For Linux that is harmless.
    now:
      - 'Only if a guest crashes: a named CPU model, or `options kvm ignore_msrs=1 report_ignored_msrs=0` under /etc/modprobe.d'
    prevent: Nothing.
    source: 'Linux 6.1: messages and parameters of the module kvm'
    matches:
      - '2026-11-21T12:03:04.123456789Z kvm [2345]: vcpu0 unhandled rdmsr: 0x611'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z kvm [2345]: vcpu0 ignored rdmsr: 0x611'

  - id: libvirt.address-bits
    severity: warning
    layer: service
    title: A guest has more memory than its processor can address
    pattern: /phys-bits too low \((?<bits>\d{2})\)/
    hints: [phys-bits too low]
    says: '{bits} address bits are too few'
    symptom: An instance with a terabyte of memory, or with large GPUs, does not start.
    meaning: QEMU shows 40 address bits unless it is told otherwise.
    now:
      - 'In newer releases: `openstack flavor set --property hw:maxphysaddr_mode=passthrough FLAVOR`'
    prevent: That property in all very large flavors.
    source: 'QEMU 10: the text in its binary; nova: virt/hardware.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-system-x86_64: Address space limit 0xffffffffff < 0x17f7fffffff phys-bits too low (40)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] host-phys-bits=on
