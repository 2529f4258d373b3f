# Settings, sockets and drivers with which libvirtd does not start.

signatures:
  - id: libvirt.settings-refused
    severity: critical
    layer: service
    title: libvirt cannot read its own file
    pattern: '/Can''t load config file: (?=[^\n]{0,200}(?:virt|configuration file syntax|expected an? ))(?<why>[^\n]{1,200})|configuration file syntax error: (?<where>\S{1,200}:\d{1,6})|qemu\.conf: (?:expected an? |value for '')|syntax error: \w{1,40} directory ''[^'']{1,200}'' does not exist/'
    hints:
      - Can't load config file
      - configuration file syntax error
      - 'qemu.conf: expected a'
      - 'qemu.conf: value for'
    says: libvirt refuses its settings ({why}{where})
    symptom: The daemon whose file it is does not start; with libvirt.conf, clients fail.
    meaning: 'A text lacks its double quotes, or a number has them: `auth_tcp = "none"`, `listen_tcp = 1`, `tcp_port = "16509"`. Switches are 0 or 1, not true; the file has no sections; comments begin with #; a list needs commas, and its first and last line without #; `auth_*` takes none, sasl or polkit; a directory that is named must exist.'
    now:
      - Mend the line that is named; `systemctl restart libvirtd`
    prevent: Copy the form of the examples in the file.
    source: 'libvirt 9.0: its messages'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Initialization of QEMU state driver failed: internal error: /etc/libvirt/qemu.conf: expected a bool for 'dynamic_ownership' parameter"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] Can't load config file: configuration file syntax error: /etc/libvirt/libvirtd.conf:22: expecting a value"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.driver [-] Loaded config file /etc/libvirt/libvirtd.conf
      - "2026-11-21T12:03:04.123456789Z Can't load config file: /etc/app.yml"

  - id: libvirt.qemu-conf-value
    severity: critical
    layer: service
    title: qemu.conf has a value that libvirt refuses
    pattern: "/Unknown stdio handler|Invalid save_image_format|_port_m(?:in|ax): port must be (?:greater than|between the min)|Unknown (?:cgroup controller|core size) '|syntax error: (?:Unknown namespace: |Invalid nvram format)|migration_(?:host|address) must not be the address of the local machine/"
    hints:
      - Unknown stdio handler
      - Invalid save_image_format
      - ': port must be greater than'
      - ': port must be between'
      - Unknown cgroup controller
      - Unknown core size
      - 'Unknown namespace: '
      - Invalid nvram format
      - must not be the address of the local machine
    says: the driver for QEMU refuses qemu.conf
    symptom: libvirtd does not start.
    meaning: The line names the option. Ports of displays begin at 5900, and the addresses for migration must be ones that other hosts reach. A lowest port above the default highest needs `_max` too. `namespaces` is switched off by `[]`; each entry of `nvram` is "CODE:VARS".
    now:
      - Mend or remove that line in /etc/libvirt/qemu.conf; `systemctl restart libvirtd`
    prevent: Run `hastack audit` on the file before a restart.
    source: the messages of libvirt 11.3
    audit: [LV05]
    matches:
      - '2026-11-21T12:03:04.123456789Z configuration file syntax error: Unknown namespace: none'
      - "2026-11-21T12:03:04.123456789Z unsupported configuration: Unknown core size 'lots'"
      - '2026-11-21T12:03:04.123456789Z unsupported configuration: Unknown stdio handler files'
      - "2026-11-21T12:03:04.123456789Z unsupported configuration: Invalid save_image_format 'zip'"
      - '2026-11-21T12:03:04.123456789Z qemu.conf: remote_display_port_min: port must be greater than or equal to 5900'
      - '2026-11-21T12:03:04.123456789Z migration_host must not be the address of the local machine: localhost'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z stdio_handler = "logd"

  - id: libvirt.host-uuid-refused
    severity: critical
    layer: service
    title: libvirtd refuses its host_uuid
    pattern: "/invalid host UUID: |Can't setup host uuid/"
    hints: [invalid host UUID, Can't setup host uuid]
    says: libvirtd cannot set the UUID of its host
    audit: [NV02]
    symptom: libvirtd does not start.
    meaning: '`host_uuid` in libvirtd.conf is cut, is the row of zeros from the comment, or is a command: the file is no shell script. Or `host_uuid_source` is neither smbios nor machine-id.'
    now:
      - Write what `uuidgen` prints, in double quotes; restart libvirtd
    prevent: '`hastack audit /etc/libvirt`.'
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] invalid host UUID: abc'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] host UUID is set

  - id: libvirt.log-setting
    severity: warning
    layer: service
    title: libvirt refuses its settings for the log
    pattern: /Failed to set logging priority, argument|Invalid log priority '[^']{0,60}' for log (?:output|filter)|Malformed format for (?:log )?(?:filter|output) '/
    hints: [Failed to set logging priority, Invalid log priority ', 'Malformed format for ']
    says: libvirt refuses its settings for the log
    symptom: The daemon ends at its start; from virt-admin only the command is refused.
    meaning: '`log_level` goes from 1 (debug) to 4 (errors), and each filter and output begins with such a number.'
    now:
      - Write `log_filters = "1:qemu 3:remote"` and `log_outputs = "1:file:/var/log/libvirt/libvirtd.log"`
    prevent: Try them first with `virt-admin daemon-log-filters`.
    source: 'libvirt: util/virlog.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z libvirt:  error : invalid argument: Failed to set logging priority, argument '5' is invalid"
      - "2026-11-21T12:03:04.123456789Z libvirt:  error : invalid argument: Invalid log priority 'file' for log output 'file:/tmp/l.log'"
      - "2026-11-21T12:03:04.123456789Z libvirt:  error : invalid argument: Malformed format for filter 'qemu'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Malformed format for date

  - id: libvirt.socket-mode
    severity: warning
    layer: service
    title: libvirtd cannot read the mode of its socket
    pattern: '/daemonSetupNetworking:\d{1,5} : Failed to parse mode ''|^Failed to parse mode ''[^'']{1,20}''$/'
    hints: [Failed to parse mode ']
    says: libvirtd cannot read the mode of its socket
    symptom: The daemon ends at its start.
    meaning: '`unix_sock_rw_perms` and its kin take an octal number in quotes.'
    now:
      - Write `unix_sock_rw_perms = "0770"`
    prevent: With socket units, set SocketMode there.
    source: 'libvirt: remote/remote_daemon.c; seen with libvirt 11.3'
    programs: /virt/
    matches:
      - "2026-11-21T12:03:04.123456789Z daemonSetupNetworking:265 : Failed to parse mode 'rwx'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Failed to parse mode 'x', ignoring

  - id: libvirt.listen-refused
    severity: critical
    layer: service
    title: libvirtd does not start with --listen
    pattern: /--listen parameter not permitted with systemd activation sockets/
    hints: [--listen parameter not permitted]
    says: libvirtd refuses --listen beside the sockets of systemd
    symptom: 'libvirtd does not start: guests cannot be managed.'
    meaning: Since libvirt 5.6 systemd opens the sockets. `--listen` or `-l` from an older guide is still in /etc/default/libvirtd or /etc/sysconfig/libvirtd.
    now:
      - Take `--listen` out of that file
      - '`systemctl stop libvirtd; systemctl enable --now libvirtd-tls.socket; systemctl start libvirtd` (or `-tcp`)'
    prevent: Set the address in the socket unit, not in libvirtd.conf.
    source: 'libvirt: src/remote/remote_daemon.c'
    matches:
      - "2026-11-21 12:03:04.123+0000: 1204: error : main:1045 : --listen parameter not permitted with systemd activation sockets, see 'man libvirtd' for further guidance"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z ExecStart=/usr/sbin/libvirtd --listen

  - id: libvirt.socket-too-late
    severity: warning
    layer: service
    title: A socket of libvirtd cannot start while the daemon runs
    pattern: /Socket service (?<unit>(?:libvirtd|virt\w{1,12}d)\.service) already active, refusing/
    hints: ['service already active, refusing']
    says: '{unit} already runs'
    symptom: Nothing listens on 16509 or 16514.
    meaning: systemd hands sockets to a daemon only when it starts.
    now:
      - '`systemctl stop libvirtd; systemctl enable --now libvirtd-tcp.socket; systemctl start libvirtd` (or `-tls`); guests run on'
    prevent: Enable the socket before the first start.
    source: 'systemd: the text in its library'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] libvirtd-tcp.socket: Socket service libvirtd.service already active, refusing.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Listening on libvirtd-tcp.socket

  - id: libvirt.sockets-not-opened
    severity: warning
    layer: service
    title: libvirtd cannot open its sockets or its pid file
    pattern: /Unable to initialize network sockets|Unable to obtain pidfile/
    hints: [Unable to initialize network sockets, Unable to obtain pidfile]
    says: libvirtd gives up at its start
    symptom: No command of virsh works.
    meaning: Another libvirtd runs. Or it is to listen, and its certificates are missing, its port is taken, or `listen_addr` is not of this host.
    now:
      - '`pgrep -a libvirtd`; `journalctl -u libvirtd -n 30` has the cause one line earlier'
      - Without certificates write `listen_tls = 0` in libvirtd.conf
      - 'With libvirt in a container (Kolla): stop and disable libvirtd of the host and its socket units'
    prevent: Start it only through systemd.
    source: the messages of libvirt 11.3
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z libvirtd: error: Unable to initialize network sockets. Check /var/log/messages'
      - '2026-11-21T12:03:04.123456789Z libvirtd: error: Unable to obtain pidfile. Check /var/log/messages'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Listening on Libvirt local socket.

  - id: libvirt.second-daemon
    severity: warning
    layer: service
    title: Another daemon of libvirt runs already
    pattern: "/Failed to acquire pid file '(?<file>[^']*virt[^']*)': Resource temporarily unavailable/"
    hints: [Failed to acquire pid file]
    says: another daemon holds {file}
    symptom: This copy does not start; if it is a container, it restarts again and again. The other one goes on.
    meaning: 'libvirtd was typed by hand while its unit runs it. With containers: libvirt is installed on the host too, and systemd starts it by its sockets.'
    now:
      - '`pgrep -a libvirtd`'
      - 'The one in the container is meant: `systemctl mask --now libvirtd.service libvirtd.socket libvirtd-ro.socket libvirtd-admin.socket` on the host'
    prevent: No libvirt packages on hosts that run it in a container.
    source: 'libvirt: src/util/virpidfile.c'
    matches:
      - "2026-11-21 12:03:04.123+0000: 1204: error : virPidFileAcquirePath:367 : Failed to acquire pid file '/run/libvirtd.pid': Resource temporarily unavailable"
    nearMisses:
      - "2026-11-21 12:03:04.123+0000: 1204: error : virPidFileAcquirePath:367 : Failed to acquire pid file '/run/other.pid': Resource temporarily unavailable"

  - id: libvirt.driver-not-started
    severity: critical
    layer: service
    title: libvirtd ends because one of its drivers does not start
    pattern: '/Initialization of (?<driver>[\w-]{1,20}) state driver failed: (?<why>[^\n]{1,120})/'
    hints: [' state driver failed: ']
    says: 'the driver {driver} of libvirt does not start: {why}'
    symptom: Guests that run go on, and none can be started, stopped or moved.
    meaning: 'The end of the line has the reason. For QEMU it is mostly a line of /etc/libvirt/qemu.conf: its syntax, a user, a directory, `hugetlbfs_mount` that is not mounted, or a `lock_manager` other than lockd or sanlock.'
    now:
      - "`grep -v '^#' /etc/libvirt/qemu.conf | grep .`; mend the last change"
      - '`systemctl reset-failed libvirtd; systemctl restart libvirtd`'
    prevent: '`hastack audit /etc/libvirt` before a restart.'
    source: 'libvirt: libvirt.c, remote/remote_daemon.c; seen with libvirt 11.3'
    vague: true
    matches:
      - "2026-11-21T12:03:04.123456789Z virStateInitialize:672 : Initialization of QEMU state driver failed: invalid argument: Failed to parse user 'qemu'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Initialization of QEMU state driver done

  - id: libvirt.module-not-loaded
    severity: warning
    layer: service
    title: A driver of libvirt cannot be loaded
    pattern: /Failed to load module '(?<module>[^']{0,150}libvirt_[^']{1,60})'|version `LIBVIRT_PRIVATE_[\d.]{1,12}' not found/
    hints: [Failed to load module ', LIBVIRT_PRIVATE_]
    says: libvirt cannot load {module}
    symptom: libvirtd does not start, or lacks a driver.
    meaning: 'libvirt and a library that it uses are of different versions, mostly after an update of only some packages. With rbd it is librbd1. LIBVIRT_PRIVATE: the daemon was not restarted after its update, or a build in /usr/local hides the package.'
    now:
      - '`ldd -r MODULE` names what is missing. Update that library and all packages of libvirt together, then restart libvirtd'
    prevent: Update whole hosts, from one set of repositories.
    instead: [system.library-missing]
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: Failed to load module '/usr/lib64/libvirt/storage-backend/libvirt_storage_backend_rbd.so': undefined symbol: rbd_diff_iterate2"
      - "2026-11-21T12:03:04.123456789Z /usr/lib/libvirt.so.0: version `LIBVIRT_PRIVATE_8.2.0' not found"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Failed to load module 'canberra-gtk-module'

  - id: libvirt.no-qemu-driver
    severity: warning
    layer: service
    title: libvirt has no driver for QEMU
    pattern: /no connection driver available for (?<uri>qemu(?:\+\w{1,10})?:\/\/\S{0,80})/
    hints: [no connection driver available]
    says: libvirt has no driver for {uri}
    symptom: This client cannot manage guests.
    meaning: The package of the driver is missing, or the driver failed when the daemon started. Or the client uses another libvirt, built from source without it.
    now:
      - Install libvirt-daemon-driver-qemu and QEMU, restart libvirtd; `journalctl -u libvirtd`
      - Check the URI, `qemu:///system`; a libvirt that was built by hand in /usr/local may lack the driver and hide that of the package
    prevent: Install the daemon with its drivers.
    source: 'libvirt 9.0: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] libvirtError: no connection driver available for qemu:///system'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Connecting to libvirt: qemu:///system'
      - '2026-11-21T12:03:04.123456789Z error: no connection driver available for qemu:/system'
