# Serial consoles of libvirt guests and their logs.

signatures:
  - id: libvirt.console-taken
    severity: warning
    layer: service
    title: Somebody else has the console of the guest
    pattern: /Active console session exists for this domain/
    hints: [Active console session exists for this domain]
    says: the serial console is in use
    symptom: '`virsh console` is refused.'
    meaning: Only one client has the console at a time. Often it is a `virsh console` or virt-install in a lost ssh session, or virt-manager.
    now:
      - '`virsh console NAME --force` throws the other one out'
    prevent: Leave a console with Ctrl+].
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: operation failed: Active console session exists for this domain'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Connected to domain 'web'

  - id: libvirt.console-absent
    severity: warning
    layer: service
    title: The guest has no console of this kind
    pattern: '/internal error:? cannot find character device|character device \S{1,200} is not using a PTY|Failed to get VNC port\. Is this domain using VNC|error: No graphical display found|Guest does not have a console available/'
    hints:
      - cannot find character device
      - is not using a PTY
      - Failed to get VNC port. Is this domain using VNC
      - 'error: No graphical display found'
      - Guest does not have a console available
    says: the guest has no such console
    symptom: No console opens.
    meaning: Its XML has no serial port of the type pty, or no VNC display. Under Nova the serial port may go to a file or a TCP port.
    now:
      - "`virsh edit NAME`: add `<serial type='pty'/>` and `<console type='pty'/>`, or `<graphics type='vnc'/>`, in `<devices>`; shut down and start"
      - 'Connected and silent: put `console=ttyS0` on the kernel line of the guest, or enable serial-getty@ttyS0 there'
      - 'SPICE: `virsh domdisplay NAME`. With Nova: `openstack console log show ID`, `openstack console url show ID`'
    prevent: Give every guest a serial console when it is made.
    source: 'the messages of libvirt 11.3; nova: nova/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: cannot find character device <null>'
      - '2026-11-21T12:03:04.123456789Z error: internal error: character device serial0 is not using a PTY'
      - '2026-11-21T12:03:04.123456789Z error: Failed to get VNC port. Is this domain using VNC?'
      - '2026-11-21T12:03:04.123456789Z error: No graphical display found'
      - '2026-11-21T12:03:04.123456789Z Reason: Guest does not have a console available.'
      - '2026-11-21T12:03:04.123456789Z error: internal error cannot find character device (null)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Escape character is ^] (Ctrl + ])

  - id: libvirt.console-no-terminal
    severity: warning
    layer: service
    title: A console is asked for without a terminal
    pattern: /Cannot run interactive console without a controlling TTY/
    hints: [Cannot run interactive console without a controlling TTY]
    says: virsh console has no terminal
    symptom: The script or remote command ends.
    meaning: '`virsh console`, which virt-install starts by itself, needs a terminal. Scripts, Ansible and `ssh HOST COMMAND` have none.'
    now:
      - '`ssh -t HOST virsh console NAME`; in scripts `virt-install --noautoconsole`'
    prevent: Let scripts read the log file of the serial port.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Cannot run interactive console without a controlling TTY'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Running text console command: virsh console web'

  - id: libvirt.log-held
    severity: warning
    layer: service
    title: virtlogd still holds the log of a guest
    pattern: "/Cannot open log file: '[^']{1,200}': Device or resource busy/"
    hints: ["': Device or resource busy"]
    says: the log of the guest is busy
    symptom: The guest does not start.
    meaning: A QEMU of this guest, or a helper of it, is still alive although libvirt takes it for stopped. Or two serial devices or guests log to one file, or virtlogd kept the file after a failed start.
    now:
      - "`pgrep -af 'guest=NAME'`: if it runs, the guest does too. Shut it down from inside before ending that process, then start it"
      - '`virsh dumpxml NAME | grep log`: give each `<log file>` its own path'
      - 'Nothing runs: `systemctl restart virtlogd`. Other running guests then write no logs until they are started anew'
    prevent: Do not remove /run/libvirt while guests run.
    source: the messages in the packages of Debian 12
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Cannot open log file: '/var/log/libvirt/qemu/a.log': Device or resource busy"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Started Virtual machine log manager.

  - id: libvirt.console-log-denied
    severity: warning
    layer: service
    title: The console log of an instance cannot be opened
    pattern: '/Unable to open file: (?<file>\S{1,200}console\.log): (?<why>Permission denied|Device or resource busy|No such file)|Unable to open logfile \S{1,200}console\.log: Permission denied|chardev: opening backend "file" failed|Unable to pre-create chardev file ''/'
    hints:
      - Unable to pre-create chardev
      - opening backend "file" failed
      - 'Unable to open file: '
      - Unable to open logfile
    says: '{file} cannot be opened: {why}'
    symptom: The instance does not start or move.
    meaning: 'virtlogd writes it as root: SELinux forbids that (openstack-selinux is missing, or the directory has a wrong label), or NFS is exported with root_squash. Busy: virtlogd still holds it for a guest that has ended. No such file: the directory of the instance is not on this host.'
    now:
      - '`ausearch -m avc -c virtlogd`; `restorecon -R /var/lib/nova`; on NFS `no_root_squash`'
      - 'Busy: `fuser FILE`'
    prevent: Label and export a new `instances_path` like the old one.
    source: 'libvirt 9.0: its messages'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Unable to pre-create chardev file '/srv/a/console.log': No such file or directory"
      - '2026-11-21T12:03:04.123456789Z libvirtError: internal error: process exited while connecting to monitor: chardev: opening backend "file" failed'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] qemu-kvm: -chardev pty,id=charserial0: Unable to open logfile /var/lib/nova/instances/7d1e/console.log: Permission denied'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] libvirtError: Unable to open file: /var/lib/nova/instances/3f/console.log: Permission denied'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Truncated console log returned

  - id: libvirt.stdio-twice
    severity: warning
    layer: service
    title: Two devices of QEMU want the terminal
    pattern: /cannot use stdio by multiple character devices/
    hints: [cannot use stdio by multiple character devices]
    says: stdio is used twice
    symptom: QEMU ends at its start.
    meaning: '`-nographic` already puts serial port and monitor on the terminal.'
    now:
      - Write `-serial mon:stdio`, and no other stdio; Ctrl+A C switches to the monitor
    prevent: Put the monitor on a socket.
    source: the messages of QEMU 10.0
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -serial stdio: cannot use stdio by multiple character devices'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -serial mon:stdio

  - id: libvirt.socket-directory-gone
    severity: warning
    layer: service
    title: The directory for the socket of a channel is missing
    pattern: '/-chardev socket,\S{0,80}path=(?<path>[^\s,]{1,300})\S{0,80}: Failed to bind socket(?: to \S{1,300})?: No such file/'
    hints: [Failed to bind socket]
    says: QEMU cannot make the socket {path}
    symptom: The guest does not start.
    meaning: Mostly the guest was cloned, renamed or defined from the XML of a running one, and the channel of its guest agent still has the path of the original. libvirt makes that directory only for the guest of that name.
    now:
      - '`virsh edit GUEST`: remove `<source mode=… path=…/>` from the `<channel>`; libvirt then chooses the path'
    prevent: Copy definitions with `virsh dumpxml --inactive`.
    source: 'qemu: util/qemu-sockets.c; reports of operators'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-kvm: -chardev socket,id=charchannel0,path=/var/lib/libvirt/qemu/channel/target/domain-a/org.qemu.guest_agent.0,server,nowait: Failed to bind socket: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z qemu-kvm: -chardev socket,id=c0,path=/run/a,server: Failed to bind socket: Permission denied'
