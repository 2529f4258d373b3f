# The kernel module of DRBD and the commands of drbdadm.

signatures:
  - id: drbd.no-module
    severity: critical
    layer: storage
    title: The module of DRBD is not loaded, or not reached
    pattern: /Failed to modprobe drbd|Could not connect to 'drbd' generic netlink family|Module drbd not found|Can not load the drbd module|No response from the DRBD driver/
    hints:
      - Can not load the drbd module
      - No response from the DRBD driver
      - Failed to modprobe drbd
      - "'drbd' generic netlink family"
      - Module drbd not found
    says: the module drbd is not loaded, or not reached
    symptom: No resource comes up on this host.
    meaning: The module is not built or installed for this kernel, mostly after an update. Red Hat kernels have none (kmod-drbd), Ubuntu cloud images need linux-modules-extra. Secure Boot refuses one that is not signed.
    now:
      - '`modprobe drbd; uname -r; dkms status; mokutil --sb-state`'
      - 'Ubuntu: `apt install linux-modules-extra-$(uname -r)`. Red Hat: the kmod-drbd package of ELRepo that fits the running kernel. DKMS: install the headers of this kernel, then `dkms autoinstall`'
      - 'In a container: load the module on the host, and use the network of the host'
    prevent: Build or install the module for each new kernel before the reboot.
    source: 'drbd-utils: user/v9/drbdsetup.c, user/v9/drbdsetup_linux.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Can not load the drbd module.
      - 2026-11-21T12:03:04.123456789Z Failed to modprobe drbd (No such file or directory)
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd: initialized. Version: 8.4.11 (api:1/proto:86-101)'

  - id: drbd.module-not-built
    severity: warning
    layer: storage
    title: The module of DRBD does not compile
    pattern: /Consult \/var\/lib\/dkms\/drbd\/(?<release>[^/]{1,60})\/build\/make\.log|SORRY, kernel makefile not found/
    hints: [Consult /var/lib/dkms/drbd/, 'SORRY, kernel makefile']
    says: DRBD is not built for this kernel (DRBD {release})
    symptom: After the next boot there is no DRBD, or only 8.4 of the kernel.
    meaning: The kernel is newer than this release of DRBD supports, or the headers of that kernel are not installed.
    now:
      - Install linux-headers or kernel-devel of that kernel, and a newer drbd-dkms; until then boot the former kernel
      - '`dkms status`'
    prevent: Hold the kernel until DRBD supports it.
    source: 'DRBD: Makefile; https://github.com/LINBIT/linstor-server/issues/405'
    matches:
      - 2026-11-21T12:03:04.123456789Z Consult /var/lib/dkms/drbd/9.2.8-2/build/make.log for more information.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd/9.2.8-2, 6.1.0-18-amd64, x86_64: installed'

  - id: drbd.module-in-use
    severity: warning
    layer: storage
    title: The module of DRBD cannot be unloaded
    pattern: /Module drbd(?:_transport_\w{1,10})? is in use/
    hints: [Module drbd]
    says: the module of DRBD is in use
    symptom: The loaded release stays, also after an update.
    meaning: A resource is still up, because it is mounted, exported or under LVM, or a transport module is loaded.
    now:
      - '`drbdadm status`; move the services away, then `drbdadm down all; rmmod drbd_transport_tcp drbd`, or reboot'
    prevent: Update one host after the other, each without services.
    source: 'LINBIT/linbit-documentation: UG9/en/drbd-upgrading-8.4-to-9.x.adoc'
    matches:
      - '2026-11-21T12:03:04.123456789Z rmmod: ERROR: Module drbd is in use'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rmmod: ERROR: Module drbd is not currently loaded'

  - id: drbd.tools-of-other-release
    severity: info
    layer: storage
    title: A guide or tool is of another release of DRBD
    pattern: "/preferably kernel and userland versions should match|drbd-overview: (?:command )?not found|drbd Default-Start contains no runlevels|please don't mix different DRBD series/"
    hints:
      - mix different DRBD series
      - kernel and userland versions should
      - 'drbd-overview: '
      - drbd Default-Start contains
    says: tools and guide or module differ
    symptom: Mostly none.
    meaning: Tools that are newer than the module work. drbd-overview is gone, and with DRBD 9 /proc/drbd shows only the version. The init script of some packages has no runlevels, so it cannot be enabled.
    now:
      - '`drbdadm status` shows the resources'
      - 'Without a cluster manager: write `2 3 4 5` after Default-Start in /etc/init.d/drbd, then `systemctl enable drbd`'
    prevent: Take tools and module from one source.
    source: 'drbd-utils: user/v9/drbdadm_usage_cnt.c, scripts/drbd; https://github.com/LINBIT/linstor-server/issues/71'
    matches:
      - 2026-11-21T12:03:04.123456789Z please don't mix different DRBD series.
      - '2026-11-21T12:03:04.123456789Z update-rc.d: error: drbd Default-Start contains no runlevels, aborting.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z DRBDADM_VERSION=9.22.0

  - id: drbd.not-root
    severity: warning
    layer: storage
    title: The tools of DRBD are run without root
    pattern: /Permission denied\. CAP_SYS_ADMIN necessary/
    hints: [Permission denied. CAP_SYS_ADMIN necessary]
    says: the tools of DRBD are run without root
    symptom: The command fails, and the resource stays as it is.
    meaning: The command lacks sudo, or runs in a container without privileges.
    now:
      - Repeat it as root on the host
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z r0: Failure: (152) Permission denied. CAP_SYS_ADMIN necessary'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z CAP_SYS_ADMIN is set

  - id: drbd.command-unknown
    severity: warning
    layer: storage
    title: drbdadm does not know a command or an option
    pattern: "/^drbdadm: (?:Unknown command|unrecognized option) (?<word>'[^']{1,60}')/"
    hints: ['drbdadm: Unknown command', 'drbdadm: unrecognized option']
    says: drbdadm does not know {word}
    symptom: Nothing was done.
    meaning: 'It is misspelt, of another release, or the option belongs to another command: --discard-my-data to `connect`, --force to `primary`. Resources start with `up`; `syncer` of DRBD 8.3 is now `adjust`.'
    now:
      - '`drbdadm help`, `drbdadm help COMMAND`'
    prevent: Use the guide of the release that `drbdadm --version` shows.
    source: 'drbd-utils: user/v9/drbdadm_main.c; seen with drbdadm 9.22'
    matches:
      - "2026-11-21T12:03:04.123456789Z drbdadm: Unknown command 'createmd'"
      - "2026-11-21T12:03:04.123456789Z drbdadm: unrecognized option '--discard-my-data'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z pcs: Unknown command 'createmd'"

  - id: drbd.target-misnamed
    severity: warning
    layer: storage
    title: A command of DRBD is given what is no resource, volume or peer
    pattern: /^drbd\d{1,5} is not a valid number|^Resource '[^']{1,80}' has no volume \d|^Not a valid connection \(\S{1,160}\) for this host|operates on whole resources, but you specified a specific volume|requires a specific volume id, but none is specified/
    hints:
      - ' is not a valid number'
      - "' has no volume "
      - Not a valid connection (
      - operates on whole resources
      - requires a specific volume id
    says: drbdadm does not find what the command names
    symptom: Nothing was done.
    meaning: drbdadm takes the name of the resource, not its device or file. A volume is RESOURCE/NUMBER, a peer RESOURCE:HOST with the name of the other host after `on`.
    now:
      - '`drbdadm sh-resources`; `drbdadm dump RESOURCE`'
    prevent: Name resources, not devices.
    source: 'drbd-utils: user/v9/drbdadm_main.c; seen with drbdadm 9.22'
    matches:
      - 2026-11-21T12:03:04.123456789Z drbd0 is not a valid number
      - 2026-11-21T12:03:04.123456789Z Resource 'r0' has no volume 3
      - 2026-11-21T12:03:04.123456789Z Not a valid connection (r0:ctl9) for this host
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z abc is not a valid number

  - id: drbd.command-hangs
    severity: warning
    layer: storage
    title: A command of DRBD does not end
    pattern: /Command 'drbd(?:setup|meta)[^']{1,400}' did not terminate within/
    hints: [did not terminate within]
    says: drbdadm gives up waiting
    symptom: The resource stays as it was; under Pacemaker the node may be fenced.
    meaning: The kernel waits for the backing disk, for a peer that does not answer, or for a handler while I/O is suspended.
    now:
      - '`drbdsetup status --verbose; dmesg | tail -50`'
    prevent: Working fencing, so that suspended I/O goes on.
    source: 'drbd-utils: user/shared/shared_main.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Command 'drbdsetup down data' did not terminate within 5 seconds
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Command 'drbdsetup down data' terminated with exit code 11

  - id: drbd.request-refused
    severity: warning
    layer: storage
    title: The module of DRBD refuses a request of the tools
    pattern: '/Failure: \(162\) Invalid configuration request|Failure: \(\d+\) (?<why>Failed to create transport|UnknownMandatoryTag|Kernel does not know how to handle your request)|you should upgrade your drbd tools/'
    hints:
      - (162) Invalid configuration request
      - Failed to create transport
      - UnknownMandatoryTag
      - Kernel does not know how to handle your
      - upgrade your drbd tools
    says: the module of DRBD refuses a request ({why})
    symptom: The command does nothing.
    meaning: '"unknown resource" or "unknown connection" in the next lines: it is not up, or already disconnected. Else tools and module do not fit: after a kernel update the module 8.4 of the kernel is loaded instead of 9, or drbd_transport_tcp is missing.'
    now:
      - '`drbdadm up RES` or `drbdadm adjust RES`'
      - '`drbdadm --version`; `cat /proc/drbd`; `dkms status`'
    prevent: Build or install the module for each new kernel before the reboot.
    source: 'drbd-utils: user/v9/drbdsetup.c; https://github.com/quantum/esos/issues/129, https://github.com/LINBIT/drbd/issues/10'
    matches:
      - '2026-11-21T12:03:04.123456789Z data: Failure: (162) Invalid configuration request'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z data: Failure: (127) Device minor not allocated'

  - id: drbd.not-up
    severity: warning
    layer: storage
    title: The DRBD resource is not up on this host
    pattern: '/^[\w.-]{1,80}: No such resource$|Failure: \((?:127\) Device minor not allocated|158\) Unknown resource)|No currently configured DRBD found|\bcs:Unconfigured\b|^cat: \/proc\/drbd: No such file|^\s*\d{1,5}:\S{1,100}\s{1,20}Unconfigured\b/'
    hints:
      - ' Unconfigured '
      - '/proc/drbd: No such'
      - ': No such resource'
      - Device minor not allocated
      - (158) Unknown resource
      - No currently configured DRBD
      - cs:Unconfigured
    says: the DRBD resource is not up here
    symptom: There is no /dev/drbdN, and commands for the resource fail.
    meaning: '`drbdadm up` was not run, or it failed; or Pacemaker took the resource down when it stopped. Without /proc/drbd the module is not loaded: `modprobe drbd`.'
    now:
      - destructive: <<risk.local-replica>>
        do: '`drbdadm up RES` on both hosts, and read its first error; a new resource needs `drbdadm create-md RES` before'
      - '"No such resource" also comes for a wrong name: `drbdadm dump` shows those that are configured'
    prevent: Let either Pacemaker or the unit of DRBD bring it up at boot.
    source: 'drbd-utils: user/v9/drbdsetup.c; https://github.com/quantum/esos/issues/129'
    matches:
      - 2026-11-21T12:03:04.123456789Z  0:r0/0  Unconfigured . .
      - '2026-11-21T12:03:04.123456789Z cat: /proc/drbd: No such file or directory'
      - '2026-11-21T12:03:04.123456789Z 0: Failure: (127) Device minor not allocated'
      - '2026-11-21T12:03:04.123456789Z # No currently configured DRBD found.'
      - '2026-11-21T12:03:04.123456789Z data: No such resource'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z  0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----'

  - id: drbd.already-up
    severity: warning
    layer: storage
    title: The DRBD resource is up already, or half of it
    pattern: '/Failure: \(\d+\) (?<why>Device is attached to a disk|Device has a net-config|Minor or volume exists already|(?:Local|Remote) address ?\(port\) already in use|Combination of local address)|^Device ''(?:\/dev\/drbd)?\d+'' is configured!/'
    hints:
      - Device is attached to a disk
      - Device has a net-config
      - Minor or volume exists already
      - (port) already in use
      - "' is configured!"
    says: 'DRBD has the resource already: {why}'
    symptom: '`drbdadm up`, `connect` or `create-md` fails.'
    meaning: An earlier `up` did all or a part of its steps. Or another resource has the same minor or port.
    now:
      - '`drbdadm adjust RES` does only what is missing; before `create-md`: `drbdadm down RES`'
      - '`drbdadm dump | grep -E "address|device"`: each resource needs its own'
    prevent: Use `adjust` instead of `up` in scripts.
    source: 'drbd-utils: user/v9/drbdsetup.c, user/shared/drbdmeta.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z r0: Failure: (103) Remote address(port) already in use.'
      - '2026-11-21T12:03:04.123456789Z 0: Failure: (124) Device is attached to a disk (use detach first)'
      - 2026-11-21T12:03:04.123456789Z Device '0' is configured!
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Device 'eth0' is configured!
