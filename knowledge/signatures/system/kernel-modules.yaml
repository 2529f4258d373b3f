# Modules and settings that the Linux kernel lacks or refuses.

signatures:
  - id: system.module-missing
    severity: warning
    layer: host
    title: A module of the kernel is missing
    pattern: '/(?:FATAL: Module|[Mm]odprobe: .{0,20}?[Mm]odule) (?!(?:msr|nf_conntrack_ipv[46])\b)(?<module>\S+) not found/'
    hints: [' not found in directory', 'FATAL: Module ', 'odprobe: ']
    says: the kernel has no module {module}
    symptom: What needs it does not start.
    meaning: It is in another package, was built for another kernel, or the host runs a kernel whose files an upgrade removed. A container sees no modules of its host. What is built into the kernel needs none.
    now:
      - '`uname -r; ls /lib/modules`: reboot when the running one is missing'
      - '`dkms status` for modules of others (DRBD); linux-modules-extra in Ubuntu'
      - 'In a container: load the module on the host, or mount /lib/modules into it'
    prevent: Reboot after an upgrade of the kernel.
    source: modprobe(8)
    matches:
      - 'Nov 21 12:03:04 ctl1 drbdadm[7]: modprobe: FATAL: Module drbd not found in directory /lib/modules/6.1.0-9-amd64'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd: module verification failed: signature and/or required key missing'
      - 'Nov 21 12:03:04 ctl1 modprobe[7]: modprobe: FATAL: Module msr not found in directory /lib/modules/6.1.0-9-amd64'

  - id: system.module-refused
    severity: warning
    layer: host
    title: The kernel does not load a module
    # systemd tries ip_tables and autofs4 by itself, in containers too, and does without them.
    pattern: '/(?:could not|Failed to) insert (?:module )?''?(?!ip_tables''|autofs4'')(?<module>[^\s'':]{1,200})''?: (?<why>Operation not (?:permitted|supported)|Permission denied|Invalid (?:argument|parameters)|Device or resource busy)/'
    hints: ['could not insert ', 'Failed to insert ']
    says: 'the module {module} is not loaded: {why}'
    symptom: What needs it does not start.
    meaning: 'Not permitted or denied: Secure Boot and an unsigned module, or a caller without the right (not root, a container, SELinux). Invalid: a wrong option, or built for another kernel. Not supported: the firmware or FIPS mode forbids it. Busy: another driver has the device.'
    now:
      - '`modprobe MODULE` as root on the host itself; `dmesg | tail` says why'
      - '`mokutil --sb-state`: with Secure Boot, sign the module and enrol the key'
      - '`modprobe -c | grep "^options MODULE"` against `modinfo -p MODULE`'
    prevent: Load modules on the host, from /etc/modules-load.d.
    source: modprobe(8); https://github.com/piraeusdatastore/piraeus-operator/issues/418
    matches:
      - 'Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert module ./drbd.ko: Operation not permitted'
      - "Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert 'bonding': Invalid argument"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 systemd[1]: Failed to insert module 'ip_tables': Operation not permitted"
      - "Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert 'it87': No such device"

  - id: system.module-unsigned
    severity: warning
    layer: host
    title: The kernel refuses a module without a trusted signature
    pattern: '/(?:could not|Failed to) insert (?:module )?''?(?<module>[^\s'':]{1,200})''?: (?:Required key not available|Key was rejected by service)|[Ll]oading of (?:unsigned module|module with (?:unavailable key|unsupported crypto)) is rejected|unsigned module loading is restricted/'
    hints:
      - 'could not insert '
      - 'Failed to insert '
      - oading of unsigned module
      - 'oading of module with '
      - unsigned module loading
    says: the module {module} is refused for its signature
    symptom: What needs it (DRBD, a driver of a card) does not start.
    meaning: With Secure Boot the kernel loads only modules that are signed with a key it knows. One that was built on the host is not.
    now:
      - '`mokutil --sb-state`; `modinfo -F signer MODULE`'
      - 'Sign the module and enrol the key: `mokutil --import KEY.der`, reboot, confirm at the console'
      - Or switch Secure Boot off in the firmware
    prevent: Let DKMS sign each build with an enrolled key, or take signed packages.
    source: 'Linux: kernel/module/signing.c; https://github.com/LINBIT/drbd/issues/98'
    matches:
      - "Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert 'drbd': Key was rejected by service"
      - 'Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert module ./drbd.ko: Required key not available'
      - "Nov 21 12:03:04 ctl1 modprobe[7]: Failed to insert module 'drbd': Key was rejected by service"
      - 'Nov 21 12:03:04 ctl1 kernel: Loading of unsigned module is rejected'
      - 'Nov 21 12:03:04 ctl1 kernel: Lockdown: modprobe: unsigned module loading is restricted; see man kernel_lockdown.7'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert 'drbd': Exec format error"

  - id: system.module-of-another-kernel
    severity: warning
    layer: host
    title: A module does not fit the running kernel
    pattern: '/(?:could not|Failed to) insert (?:module )?''?(?<module>[^\s'':]{1,200})''?: (?:Exec format error|Invalid module format|Unknown symbol)|\b(?<other>\w{1,60}): (?:disagrees about version of symbol|version magic ''[^'']{1,200}'' should be)/'
    hints: ['could not insert ', 'Failed to insert ', disagrees about version of symbol, ': version magic ']
    says: the module {module}{other} does not fit this kernel
    symptom: What needs it does not start, often after the first reboot since an upgrade.
    meaning: It was built for another kernel, or against another version of a module that is loaded. Unknown symbol may also mean that a module it needs is not loaded.
    now:
      - '`uname -r` against `modinfo -F vermagic MODULE`; `dmesg | tail` names the symbol'
      - Install the headers of this kernel, then `dkms autoinstall; depmod -a; modprobe MODULE`
      - 'An older version of it is still loaded (`lsmod`): unload that, or reboot'
    prevent: '`dkms status` shows the new kernel before the host is rebooted.'
    source: 'Linux: kernel/module/; modprobe(8)'
    matches:
      - "Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert 'drbd': Exec format error"
      - 'Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert module drbd.ko: Unknown symbol in module'
      - 'Nov 21 12:03:04 ctl1 kernel: drbd: disagrees about version of symbol module_layout'
      - "Nov 21 12:03:04 ctl1 kernel: drbd: version magic '6.1.0-9 SMP' should be '6.1.0-13 SMP'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 modprobe[7]: ERROR: could not insert 'drbd': Key was rejected by service"

  - id: system.insmod-without-dependencies
    severity: warning
    layer: host
    title: insmod does not find a symbol that a module needs
    pattern: '/insmod: (?:ERROR: could not insert module|error inserting) ''?(?<module>[^\s'':]{1,200})''?: (?:-1 )?Unknown symbol/'
    hints: ['insmod: ']
    instead: [system.module-of-another-kernel]
    says: '{module} needs a symbol that the kernel has not loaded'
    symptom: The module is not loaded.
    meaning: Unlike modprobe, insmod does not load the modules that this one depends on. Else it was built for another kernel.
    now:
      - '`modinfo -F depends FILE.ko`: `modprobe` each of them first; or install the module, `depmod -a`, and `modprobe NAME`'
      - 'It stays: `dmesg | tail` names the symbol; `uname -r` against `modinfo -F vermagic FILE.ko`'
    prevent: Load modules with modprobe.
    source: insmod(8), modprobe(8)
    matches:
      - 'Nov 21 12:03:04 ctl1 sh[7]: insmod: ERROR: could not insert module drbd.ko: Unknown symbol in module'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sh[7]: insmod: ERROR: could not insert module drbd.ko: File exists'

  - id: system.iptables-table-missing
    severity: warning
    layer: network
    title: The kernel has not the table that iptables asks for
    pattern: '/can''t initialize ip6?tables table [`''](?<table>\w{1,12})'': Table does not exist/'
    hints: [Table does not exist]
    says: iptables finds no table {table}
    symptom: 'Rules are not set: Docker, routers or security groups fail.'
    meaning: The legacy iptables runs, often in a container, on a host that uses nftables and has not loaded the old modules. Or the kernel was updated and the modules of the running one are gone.
    now:
      - 'On the host: `modprobe -a ip_tables iptable_nat iptable_filter` (ip6_tables, ip6table_nat for IPv6), or use iptables-nft in the container'
      - '`ls /lib/modules/$(uname -r)` fails: reboot into the installed kernel'
    prevent: One kind of iptables on the host and in containers; the modules in /etc/modules-load.d.
    source: https://github.com/dockovpn/dockovpn/issues/173; https://github.com/qoomon/docker-host/issues/67; https://github.com/containers/qm/issues/267
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: iptables v1.8.7 (legacy): can't initialize iptables table `nat': Table does not exist (do you need to insmod?)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: iptables v1.8.7 (nf_tables)'

  - id: system.kernel-setting-missing
    severity: warning
    layer: host
    title: sysctl cannot set a value
    pattern: '/sysctl: (?:cannot stat \/proc\/sys\/(?!net\/bridge\/)(?<path>[\w./-]{1,120}): No such file|setting key "(?<key>[\w./-]{1,120})"(?:, ignoring)?: Read-only file system)/'
    hints: ['sysctl: cannot stat', 'sysctl: setting key']
    says: the kernel setting {path}{key} is not set
    symptom: The default holds.
    meaning: 'No such file: the name is misspelt, its module is not loaded (nf_conntrack), or this kernel no longer has it. Read-only: this is a container.'
    now:
      - Load the module from /etc/modules-load.d, or remove the line. For a container set it on the host, or with `docker run --sysctl`
    prevent: Read what `sysctl --system` says after a change.
    source: the messages of sysctl
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sysctl: cannot stat /proc/sys/net/netfilter/nf_conntrack_max: No such file or directory'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sysctl: cannot stat /proc/sys/net/bridge/bridge-nf-call-iptables: No such file or directory'
