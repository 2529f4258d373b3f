# What libvirtd needs of its host: D-Bus, cgroups, threads, helpers and hooks.

signatures:
  - id: libvirt.no-system-bus
    severity: warning
    layer: service
    title: libvirt does not reach D-Bus
    pattern: '/error ?: [^\n]{0,80}Unable to get (?:DBus )?system bus connection(?![^\n]{0,120}no error)/'
    hints: [system bus connection]
    says: there is no system bus for libvirt
    symptom: Guests do not start, or clients are not let in.
    meaning: libvirt asks machined, polkit and firewalld through D-Bus. In a container or under WSL there is none, or dbus was restarted under it.
    now:
      - Start dbus, or mount /run/dbus into the container; then restart libvirtd
    prevent: Run libvirt on a host with systemd, or with the mounts that its image names.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: Unable to get system bus connection: Could not connect: No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z DBus not available, disabling firewalld support in bridge_network_driver

  - id: libvirt.machined
    severity: warning
    layer: host
    title: A call of libvirt to systemd fails
    pattern: '/error from service: (?:GDBus\.Error:org\.freedesktop\.(?:machine1|systemd1|DBus(?!\.Error\.FileNotFound))\S*|CreateMachine)|Activation of org\.freedesktop\.machine1 timed out/'
    hints: [Activation of org.freedesktop.machine1, 'error from service: ']
    says: a call of libvirt over D-Bus, mostly to systemd-machined, fails
    symptom: If it comes at the start of a guest, that guest does not start. Those that run go on.
    meaning: 'Likely D-Bus or systemd-machined hangs, often after an upgrade of systemd or because /run is full. "Already exists": an entry of the last run of this guest is left (`machinectl terminate NAME`).'
    now:
      - '`df -h /run; systemctl restart systemd-machined`; then restart libvirtd. Do not restart dbus: that breaks logins and other services'
      - 'It comes back: reboot the host after moving its instances'
    prevent: Move instances away before systemd is upgraded.
    source: 'libvirt: src/util/virsystemd.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] libvirtError: Activation of org.freedesktop.machine1 timed out'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirtError: error from service: GDBus.Error:org.freedesktop.machine1.NoSuchMachine: x'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] error from service: GDBus.Error:org.freedesktop.DBus.Error.FileNotFound: No such file or directory'

  - id: libvirt.cgroups
    severity: warning
    layer: host
    title: libvirt cannot use the cgroups of the host
    pattern: /cgroup (?<controller>\w{1,12}) controller is not mounted|CPU tuning is not available on this host|Failed to create (?:v[12] )?controller \w{1,12} for group|Unable to write to '(?<file>\/sys\/fs\/cgroup\/[^']{1,300})'|Value of cputune 'shares' must be in range|Invalid value '[^']{1,40}' for 'cpu(?:set)?\.\w{1,12}'|Unable to (?:create cgroup for \S|initialize \/machine cgroup)|operation '[gs]et(?:Cpu|Mem|Blkio)\w{1,30}' not supported|required cgroup controller '\w{1,12}' not found|Unable to find '\w{1,12}' cgroups controller mount|v1 controller '\w{1,12}' is not mounted/
    hints:
      - cgroups controller mount
      - v1 controller '
      - Unable to create cgroup for
      - /machine cgroup
      - operation 'set
      - operation 'get
      - required cgroup controller
      - controller is not mounted
      - CPU tuning is not available
      - Failed to create controller
      - Failed to create v1 controller
      - write to '/sys/fs/cgroup/
      - cputune 'shares' must
      - "' for 'cpu"
    instead: [host.disk-full]
    says: libvirt fails on cgroups ({controller})
    symptom: Instances do not start, or only small ones do.
    meaning: 'libvirt runs in a container without the cgroups of the host, or is too old for cgroup v2. Shares: v2 allows 10000, and Nova before Zed asks 1024 for each processor. cpuset: the pinned processors are offline or kept from machine.slice.'
    now:
      - '`stat -fc %T /sys/fs/cgroup`; `cat /sys/fs/cgroup/cgroup.controllers`'
      - 'Container: mount /sys/fs/cgroup, with `--cgroupns=host`. Shares: `quota:cpu_shares` of at most 10000 in the flavor'
      - 'The cgroups were mounted anew (a restart of cgconfig): restart libvirtd'
    prevent: libvirt and Nova of the same age as the host.
    source: 'libvirt 9.0: its messages'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: Unable to find 'memory' cgroups controller mount"
      - '2026-11-21 12:03:04.123 7 ERROR nova [-] Unable to create cgroup for instance-00000007: No such file or directory'
      - "2026-11-21 12:03:04.123 7 ERROR nova [-] Operation not supported: operation 'setCpusetMemoryMigrate' not supported"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] libvirtError: Requested operation is not valid: cgroup CPU controller is not mounted'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] unsupported configuration: Value of cputune 'shares' must be in range [1, 10000]"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] cgroup CPU controller is mounted

  - id: libvirt.confined-daemon
    severity: warning
    layer: service
    title: libvirtd lacks the rights or mounts to set up a guest
    pattern: /cannot limit core file size of process|Unable to move \/dev\S{0,60} mount to|Cannot delete directory '\/(?:var\/)?run\/libvirt\/qemu\/[^']{1,120}\.shm'|Unable to get devmapper targets for/
    hints:
      - cannot limit core file size
      - Unable to move /dev
      - Cannot delete directory '/
      - get devmapper targets
    says: libvirtd cannot prepare the process of QEMU
    symptom: No guest starts on this host.
    meaning: 'libvirtd runs in a container. It may not raise limits, or cannot build the private /dev that it gives each guest. "devmapper": the module dm_mod is not loaded.'
    now:
      - 'In qemu.conf: `namespaces = []`, and for the core size `max_core = 0`; restart libvirtd'
      - Or run the container privileged, with /dev and /run/libvirt of the host
    prevent: Take the settings of a deployer for this container.
    source: 'libvirt 11.3: the text in its library'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] cannot limit core file size of process 812 to 18446744073709551615: Operation not permitted'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] core file size unlimited

  - id: libvirt.host-limit
    severity: warning
    layer: host
    title: The host has no threads or contexts left for a guest
    pattern: '/qemu_thread_create: Resource temporarily unavailable|(?:failed to create linux AIO context|Could not set AIO state|Unable to use (?:Linux|native) AIO)/'
    hints:
      - 'qemu_thread_create: Resource'
      - linux AIO context
      - Could not set AIO state
      - Unable to use Linux AIO
      - Unable to use native AIO
    says: QEMU reaches a limit of the host
    symptom: Further guests do not start, or crash.
    meaning: 'Threads: `max_processes` in qemu.conf, `TasksMax` or `kernel.pid_max`; each Ceph disk takes many. AIO: `fs.aio-max-nr` is used up.'
    now:
      - '`sysctl fs.aio-nr fs.aio-max-nr kernel.pid_max`; raise the one that is reached'
    prevent: Raise them on hosts with many guests.
    source: 'QEMU 7.2: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] qemu: qemu_thread_create: Resource temporarily unavailable'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] qemu_thread_create done

  - id: libvirt.helper-failed
    severity: warning
    layer: service
    title: A program that libvirt calls fails
    pattern: '/Child process \((?:\w{1,40}=\S{0,200} ){0,8}(?<helper>[\w./-]{1,120})[^\n]{0,600}?\) unexpected (?:exit status|fatal signal) \d{1,3}(?:: (?<why>[^\n]{1,160}))?/'
    hints: [) unexpected exit status, ) unexpected fatal signal]
    says: '{helper} fails when libvirt calls it: {why}'
    symptom: The guest, network, pool or snapshot for which it was called fails.
    meaning: libvirt only passes on what that program said. The brackets hold its whole command.
    now:
      - Read what follows the status, also on the next line
      - 'A mount: try it by hand. dnsmasq: `ss -lunp | grep :53` shows who has its port. qemu-img: `qemu-img info -U FILE`'
    prevent: Depends on the program.
    source: 'libvirt/libvirt-wiki: wiki/Virtual_network_default_has_not_been_started.rst; the messages of libvirt 9.0'
    general: kind
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: Child process (/usr/bin/qemu-img snapshot -a one /srv/a.img) unexpected exit status 1: odd'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Child process (4711) exited

  - id: libvirt.hook-failed
    severity: warning
    layer: service
    title: A hook script of libvirt fails
    pattern: /Hook script execution failed|Non-executable hook script/
    hints: [Hook script execution failed, Non-executable hook script]
    says: a script in /etc/libvirt/hooks fails or is not run
    symptom: The guest or network does not start, or the hook does nothing.
    meaning: 'libvirt gives up the start when the script ends with another status than 0. 126 or 127: it is not executable, lacks its `#!` line, or calls a program that is not there.'
    now:
      - The rest of the line has its output. `chmod +x` the script, check its first line and its line ends
      - Let it end with `exit 0` for guests and steps that it does not handle; never call virsh in it
    prevent: Restart libvirtd after adding a hook, and try it with one guest.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Hook script execution failed: internal error: Child process (/etc/libvirt/hooks/qemu web prepare begin -) unexpected exit status 126'
      - '2026-11-21T12:03:04.123456789Z libvirtd[812]: Non-executable hook script /etc/libvirt/hooks/qemu'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Found 1 hook scripts

  - id: libvirt.dbus-file-missing
    severity: info
    layer: service
    title: A service that libvirt asks over D-Bus misses a file
    pattern: '/error from service: GDBus\.Error:org\.freedesktop\.DBus\.Error\.FileNotFound: No such file or directory$/'
    programs: /libvirtd|virt\w+d/
    hints: [DBus.Error.FileNotFound]
    says: a service that libvirt asks over D-Bus misses a file
    symptom: Mostly none.
    meaning: If "Failed to get host power management capabilities" follows, libvirt only asked whether the host can suspend. Guests do not need that.
    now:
      - 'Nothing, unless a guest fails at that time: then read the lines that follow'
    prevent: Nothing.
    source: measured on Debian 13
    matches:
      - '2026-11-21T12:03:04+00:00 cmp1 libvirtd[811]: error from service: GDBus.Error:org.freedesktop.DBus.Error.FileNotFound: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04+00:00 cmp1 libvirtd[811]: error from service: GDBus.Error:org.freedesktop.DBus.Error.AccessDenied: Permission denied'
