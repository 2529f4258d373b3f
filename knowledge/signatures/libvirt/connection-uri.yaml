# URIs, sockets and dropped connections of libvirt clients.

signatures:
  - id: libvirt.not-running
    severity: warning
    layer: service
    title: A daemon of libvirt does not listen on its socket
    pattern: "/Failed to connect socket to '(?<socket>[^']{1,120}-sock(?:-ro)?)': (?:No such file|Connection refused)|can't connect to virtlogd(?!: Unable to open)|Verify that the 'libvirtd' daemon is running/"
    hints: ["'libvirtd' daemon is running", Failed to connect socket to, can't connect to virtlogd]
    says: nobody listens on {socket}
    symptom: virsh fails; nova-compute is down or starts no instance.
    meaning: 'libvirtd (on new systems virtqemud and its kin) or virtlogd is stopped, was never enabled, or ends at its start: after a change of libvirtd.conf, with `--listen` beside the sockets of systemd, or for missing certificates. A container may lack /run/libvirt. virt-manager also asks for the daemon when the user is not yet in the group libvirt.'
    now:
      - '`systemctl status libvirtd virtqemud.socket virtlogd.socket`; `journalctl -u libvirtd -n 30` says why it ended'
      - '`systemctl enable --now` the one that is named, then restart nova-compute'
      - 'It ends at its start: take `--listen` or `-l` out of /etc/default/libvirtd or /etc/sysconfig/libvirtd; without certificates set `listen_tls = 0`'
      - 'With Kolla libvirt runs in a container: `docker exec nova_libvirt virsh list`; do not start it on the host'
    prevent: Enable the sockets of libvirt.
    source: 'libvirt 9.0: its messages'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] error: Failed to connect socket to '/var/run/libvirt/virtqemud-sock': No such file or directory"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Failed to connect socket to '/run/libvirt/virtlogd-sock': Connection refused"
      - 2026-11-21T12:03:04.123456789Z Verify that the 'libvirtd' daemon is running.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Failed to connect socket to '/var/run/libvirt/libvirt-sock': Permission denied"

  - id: libvirt.socket-unreached
    severity: warning
    layer: service
    title: A client does not get through to a socket of libvirt
    pattern: /(?:Socket-Erstellung zu|No se pudo conectar socket a|falha ao conectar o soquete ao|将插槽连接到|ソケットの|소켓을|unable to connect to) '(?<socket>\/[\w/]{0,40}libvirt\/[\w-]{1,30}-sock(?:-ro)?)'/
    hints: [-sock', -sock-ro']
    says: no connection to {socket}
    symptom: virsh or virt-manager does not connect.
    meaning: 'The end of the line tells which. No such file, or refused: the daemon (libvirtd, virtqemud, virtlogd) is not installed or not running. No permission: the user is not in the group libvirt.'
    now:
      - '`systemctl status libvirtd virtqemud.socket virtlogd.socket`; `systemctl enable --now` the one that is named'
      - '`usermod -aG libvirt USER`, then log out and in'
      - '`LC_ALL=C virsh list` gives the message in English'
    prevent: Enable the daemon when it is installed.
    source: 'libvirt/libvirt-wiki: wiki/FAQ.rst; the translations of libvirt 9.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z 错误：将插槽连接到 '/var/run/libvirt/libvirt-sock' 失败: 没有那个文件或目录"
      - "2026-11-21T12:03:04.123456789Z Fehler: Socket-Erstellung zu '/var/run/libvirt/libvirt-sock' fehlgeschlagen: Keine Berechtigung"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z error: Failed to connect socket to '/var/run/libvirt/libvirt-sock': Permission denied"

  - id: libvirt.uri-misspelt
    severity: warning
    layer: service
    title: The address of libvirt lacks a slash
    pattern: /invalid URI (?<uri>\S{1,80}) \(maybe you want|no connection driver available for (?!qemu(?:\+\w{1,10})?:\/\/)(?<other>qemu\S{0,80})/
    hints: [no connection driver available for qemu, (maybe you want]
    says: '{uri}{other} is no address of libvirt'
    symptom: virsh or nova-compute does not connect.
    meaning: With two slashes the next word is taken for a host.
    now:
      - Write `qemu:///system`, or `qemu+ssh://HOST/system`
    prevent: Leave `connection_uri` unset.
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error: internal error: invalid URI qemu://system (maybe you want qemu:///system)'
      - '2026-11-21T12:03:04.123456789Z error: no connection driver available for qemu:/system'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] uri qemu:///system

  - id: libvirt.uri-path
    severity: warning
    layer: service
    title: The address of libvirt has a wrong path
    pattern: /unexpected qemu URI path '(?<path>[^']{1,200})', try /
    hints: [unexpected qemu URI path ']
    says: the URI ends in {path}
    symptom: No connection to libvirt.
    meaning: The path must be /system or /session. A local address has three slashes.
    now:
      - '`virsh -c qemu:///system`; of another host `qemu+ssh://USER@HOST/system`'
    prevent: Set `uri_default` in libvirt.conf once.
    source: ''
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: unexpected qemu URI path '/sytem', try qemu:///system"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z qemu:///system

  - id: libvirt.uri-of-other-driver
    severity: warning
    layer: service
    title: The address names no driver that this libvirt has
    pattern: /URI '[^']{1,200}' does not include a driver name|no connection driver available for (?:xen|lxc|vbox|esx|vpx|kvm|ssh)[+:]/
    hints: [does not include a driver name, 'no connection driver available for ']
    says: the address names no driver that this libvirt has
    symptom: virsh does not connect.
    meaning: A bare host name stands where a URI belongs, also as the target of `migrate`. KVM is reached as `qemu`. Xen, LXC and VirtualBox have packages of their own.
    now:
      - '`qemu:///system`, or `qemu+ssh://HOST/system`; else install libvirt-daemon-driver-NAME. Look at LIBVIRT_DEFAULT_URI too'
    prevent: Set `uri_default` in libvirt.conf.
    source: 'libvirt: libvirt.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: no connection driver available for URI '127.0.0.1' does not include a driver name"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z no connection driver available for qemu:///system

  - id: libvirt.no-default-uri
    severity: warning
    layer: service
    title: A client finds no hypervisor to connect to
    pattern: /Cannot use direct socket mode if no URI is set|Could not detect a default hypervisor/
    hints: [detect a default hypervisor, Cannot use direct socket mode if no URI is set]
    says: no URI is set and no daemon is found
    symptom: virsh does not connect.
    meaning: Only the client is installed, or no socket of a daemon is active. Newer systems have one daemon for each driver in place of libvirtd.
    now:
      - 'Install libvirt-daemon-system (RHEL: libvirt-daemon-kvm); `systemctl enable --now libvirtd`; `virsh -c qemu:///system`'
      - 'With modular daemons: `systemctl enable --now virtqemud.socket virtnetworkd.socket virtstoraged.socket`'
    prevent: Set LIBVIRT_DEFAULT_URI.
    source: the messages in the packages of Debian 12
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not detect a default hypervisor. Make sure the appropriate QEMU/KVM virtualization packages are installed
      - '2026-11-21T12:03:04.123456789Z error: Operation not supported: Cannot use direct socket mode if no URI is set'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z qemu:///system

  - id: libvirt.function-absent
    severity: warning
    layer: service
    title: This connection of libvirt lacks a function
    pattern: '/this function is not supported by the connection driver: (?<call>\S{1,200})|[Ee]rror ?: unknown procedure: \d/'
    hints: ['unknown procedure: ', 'this function is not supported by the connection driver:']
    says: the driver has no {call}
    symptom: The command or a page of the tool fails.
    meaning: The client is newer than the daemon, or it reached another driver than QEMU. For interfaces, networks, pools and secrets the driver is a package or a daemon of its own.
    now:
      - '`virsh uri; virsh version --daemon`; name the driver: `virsh -c qemu:///system`'
      - Install the missing libvirt-daemon-driver-* and restart libvirtd; with modular daemons start its socket, such as virtnetworkd.socket or virtinterfaced.socket
    prevent: Install the same libvirt with the same drivers everywhere.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: this function is not supported by the connection driver: virConnectNumOfInterfaces'
      - '2026-11-21T12:03:04.123456789Z error: unknown procedure: 261'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Using library: libvirt 11.3.0'

  - id: libvirt.runtime-directory
    severity: warning
    layer: service
    title: virsh runs with the environment of another user
    pattern: /Cannot create user runtime directory '(?<path>[^']{1,200})'/
    hints: [Cannot create user runtime directory ']
    says: '{path} cannot be made'
    symptom: virsh or a tool of libguestfs does not connect.
    meaning: After `su` without a dash XDG_RUNTIME_DIR still names the directory of the former user. Without root libvirt wants a session daemon there.
    now:
      - '`virsh -c qemu:///system`, or log in anew (`su - USER`), or `unset XDG_RUNTIME_DIR`'
    prevent: Set LIBVIRT_DEFAULT_URI for service users.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Cannot create user runtime directory '/run/user/0/libvirt': Permission denied"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Created slice User Slice of UID 0.

  - id: libvirt.remote-no-netcat
    severity: warning
    layer: service
    title: qemu+ssh does not get to libvirt on the other host
    pattern: '/End of file while reading data: [^\n]{0,80}\bnc: (?:command not found|not found|invalid option|unix connect failed)/'
    hints: [End of file while reading data]
    says: nc on the other host is missing or unfit, or does not get to the socket of libvirt
    symptom: virsh or virt-manager does not connect over ssh.
    meaning: Over ssh libvirt runs virt-ssh-helper or `nc -U` on the other host. That nc is not installed, or is one without Unix sockets.
    now:
      - 'On that host install netcat-openbsd (RHEL: nmap-ncat), and check that libvirtd runs and the user is in the group libvirt'
    prevent: Install it with libvirt.
    source: 'the messages of libvirt 11.3: its command for ssh'
    instead: [nova.libvirt-lost]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: End of file while reading data: sh: 1: nc: not found: Input/output error'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z error: End of file while reading data: Input/output error'

  - id: libvirt.client-left
    severity: info
    layer: service
    title: A client of libvirtd left without closing its connection
    pattern: '/virNetSocketReadWire:\d{1,6} : End of file while reading data: Input\/output error/'
    hints: ['End of file while reading data: Input/output error']
    programs: /libvirtd|virt\w+d/
    # The journal has no function. From virsh the same words tell that the daemon is gone.
    ofPrograms: '/(?:^|\d : )End of file while reading data: Input\/output error/'
    says: the other end closed a connection of libvirt
    symptom: Mostly none.
    meaning: The daemon writes it whenever a client, such as a monitoring script or a nova-compute that restarts, ends without closing its connection. It is no error of a disk.
    now:
      - 'Nothing, unless a client fails at that time: then read the log of that client'
    prevent: Scripts close their connection before they end.
    source: 'beskar-cloud/knowledgebase: howtos/OpenStack/issues-database/unable-talking-to-kernel.md'
    noise: true
    matches:
      - '2026-11-21T12:03:04.123456789Z 14520: error : virNetSocketReadWire:1803 : End of file while reading data: Input/output error'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z error: End of file while reading data: sh: nc: command not found: Input/output error'
      - 'error: End of file while reading data: Input/output error'

  - id: libvirt.keepalive
    severity: warning
    layer: service
    title: A connection to libvirt ended for silence
    pattern: /connection closed due to keepalive timeout/
    hints: [due to keepalive timeout]
    says: libvirt closes a connection that stayed silent
    symptom: The compute service is disabled for moments; migrations break off.
    meaning: 'One side did not answer for 30 s: nova-compute hung on storage or was starved, or a migration filled the link.'
    now:
      - '`uptime`; `dmesg -T | tail`: load, blocked tasks, NFS'
      - '`time virsh list --all`'
      - 'Under load only: raise `keepalive_interval` in libvirtd.conf'
    prevent: Keep processors and memory for the host; a network of its own for migration.
    source: 'libvirt: src/rpc/virkeepalive.c'
    atLeast: 2
    matches:
      - |
        2026-11-21 12:03:04.123+0000: 1204: error : virKeepAliveTimerInternal:135 : internal error: connection closed due to keepalive timeout
        2026-11-21 12:03:04.123+0000: 1204: error : virKeepAliveTimerInternal:135 : internal error: connection closed due to keepalive timeout
    nearMisses:
      - '2026-11-21 12:03:04.123+0000: 1204: error : virNetSocketReadWire:1791 : End of file while reading data: Input/output error'

  - id: libvirt.requests-limit
    severity: warning
    layer: service
    title: One client has too many calls open in libvirt
    pattern: /Client hit max requests limit/
    hints: [Client hit max requests limit]
    says: a client reached max_client_requests
    symptom: Calls wait, and the connection may be taken for dead.
    meaning: nova-compute uses one connection for everything, and libvirt serves five of its calls at a time. Many starts or migrations at once fill them, or calls hang on a guest whose storage is away.
    now:
      - 'Look for a guest that hangs: `virsh domcontrol NAME`'
      - Raise `max_client_requests` and `max_workers` in libvirtd.conf and restart libvirtd; guests go on
    prevent: Keep `max_concurrent_builds` in step with it.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z libvirtd[800]: Client hit max requests limit 5. This may result in keep-alive timeouts.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z max_client_requests = 20
