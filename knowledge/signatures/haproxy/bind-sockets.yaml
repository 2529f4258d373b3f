# Ports and UNIX sockets that HAProxy cannot open.

signatures:
  - id: haproxy.cannot-bind
    severity: critical
    layer: proxy
    title: HAProxy cannot bind an address
    pattern: '/(?:Starting (?:proxy|frontend) (?<name>[^\s:]+): )?cannot bind socket(?: \((?<why>[^)]+)\))?(?: for)?(?: \[(?<address>[^\]]+)\]| (?<bare>[\d.*]{1,15}:\d{1,5})|\.?$)|Starting (?:proxy|frontend) \S{1,80} cannot bind[ a-z]{0,7}\.\.\.|(?:^|\) : )Starting (?:proxy|frontend) [\w: -]{1,100}\.\.\.[^\n]{0,40}\d\]$|cannot create (?:listening|receiving) socket|cannot listen to socket/i'
    hints:
      - 'Starting proxy '
      - 'Starting frontend '
      - cannot bind
      - cannot listen to socket
      - cannot create listening socket
      - cannot create receiving socket
      - annot bind socket
    says: HAProxy cannot bind a socket for {name} at {address}{bare} ({why})
    symptom: <<haproxy.file-refused>>
    meaning: 'Another program has the port; or the address is not on this host, and nonlocal bind is off; or HAProxy may not open the port: it was not started as root, or SELinux forbids it. "cannot create" for [::]: IPv6 is off on this host.'
    now:
      - '`ss -ltnp | grep PORT`: who has it? A service that listens on all addresses, Apache or nginx, or an old HAProxy'
      - 'Cannot assign: for a VIP `sysctl -w net.ipv4.ip_nonlocal_bind=1`, also in /etc/sysctl.d. Else bind an address of `ip address`, not a floating one or that of a server'
      - 'Permission denied below port 1024: only root may; start it as root with `user haproxy` in global, or `sysctl net.ipv4.ip_unprivileged_port_start=80` in a container'
      - 'Permission denied on other ports: SELinux, `setsebool -P haproxy_connect_any 1`'
    prevent: Services bind to their host's own address.
    source: 'HAProxy: src/sock_inet.c; measured: Keystone on *:5000 collides'
    audit: [HA01]
    hastack: hastack check --hosts
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy-systemd-wrapper[9]: [ALERT] 250/154744 (23052) : Starting proxy mysql...3306]'
      - 2026-11-21T12:03:04.123456789Z HAProxy cannot bind socket 0.0.0.0:80
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT] 100/100000 (32) : Starting frontend main: cannot bind sock...:80]'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT] 119/203906 (99) : Starting frontend api: cannot create listening socket [:::5000]'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Starting frontend fe: cannot bind socket [10.0.0.10:5000]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy-systemd-wrapper[9]: Starting proxy server...'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy fe started.'

  - id: haproxy.listeners-failed
    vague: true
    severity: critical
    layer: proxy
    title: HAProxy could not open all of its sockets
    pattern: /Some protocols failed to start their listeners/
    hints: [Some protocols failed to start]
    says: HAProxy could not open all of its sockets
    symptom: HAProxy does not run on this host.
    meaning: 'The lines above name the port or the UNIX socket, and say why: it is taken, its address is not on this host, its directory is missing, or HAProxy may not open it.'
    now:
      - '`ss -ltnp`: who has the port'
      - '`sysctl net.ipv4.ip_nonlocal_bind`: must be 1 where the VIP moves'
      - '"Permission denied": ports below 1024 need root or `net.ipv4.ip_unprivileged_port_start=0`; with SELinux `setsebool -P haproxy_connect_any 1`'
    prevent: Services bind to their host's own address; `ip_nonlocal_bind` in /etc/sysctl.d.
    source: 'HAProxy: src/haproxy.c'
    audit: [HA01]
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Some protocols failed to start their listeners! Exiting.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy fe started.'

  - id: haproxy.address-taken
    severity: critical
    layer: proxy
    instead: [haproxy.cannot-bind]
    audit: [HA32]
    programs: /haproxy|^docker|^podman/i
    title: The port of HAProxy is already in use
    pattern: '/cannot bind socket \(Address already in use\)(?: (?:for )?\[(?<address>[^\s''"]{1,200})\]|(?: for)?(?: \[[^\]]{0,60})?$)/'
    hints: [cannot bind socket (Address already in use)]
    says: '{address} is already in use'
    symptom: <<haproxy.file-refused>>
    meaning: A web server or the balanced service itself listens on all addresses at this port, which includes the VIP. Or HAProxy binds `*` while the service has the address of the host. Or another HAProxy runs, started by hand or in a container.
    now:
      - '`ss -ltnp | grep :PORT` names it'
      - Let that service listen on the address of its host only and HAProxy on the VIP, or give one of them another port; stop Apache or nginx if nothing needs them
      - 'The options: `bind-address` of MariaDB, `Listen ADDRESS:PORT` of Apache (Keystone, Placement, Horizon), `bind_host` of Glance and Neutron, `osapi_compute_listen` of Nova'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z Starting proxy stats: cannot bind socket (Address already in use)'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:30] for proxy api: cannot bind socket (Address already in use) for [10.0.0.5:5000]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:30] for proxy api: cannot bind socket (Cannot assign requested address) for [10.0.0.5:5000]'

  - id: haproxy.address-not-here
    severity: critical
    layer: proxy
    instead: [haproxy.cannot-bind]
    audit: [HA01]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy shall listen on an address that this host does not have
    pattern: '/cannot bind socket \(Cannot assign requested address\)(?: (?:for )?\[(?<address>[^\s''"]{1,200})\]|(?: for)?(?: \[[^\]]{0,60})?$)|cannot bind socket \(Address not available\) for \[/'
    hints:
      - cannot bind socket (Cannot assign requested address)
      - cannot bind socket (Address not available) for [
    says: 'HAProxy cannot bind {address}: the address is not here'
    symptom: <<haproxy.file-refused>>
    meaning: 'It is a VIP that another host holds now, or at boot an address that is not up yet. Or it is never here: a public address behind NAT, that of a server, or that of the host inside a container.'
    now:
      - 'For a VIP: `sysctl -w net.ipv4.ip_nonlocal_bind=1` (IPv6: net.ipv6.ip_nonlocal_bind), also in /etc/sysctl.d'
      - 'Only at boot: the same setting helps; or `Wants=` and `After=network-online.target` in the unit'
      - Else write `bind *:PORT`, or an address of `ip -br address`
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: [ALERT]    (2) : Starting frontend stats: cannot bind socket (Cannot assign requested address) [2'
      - '2026-11-21T12:03:04.123456789Z Starting proxy stats: cannot bind socket (Cannot assign requested address)'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:30] for proxy api: cannot bind socket (Cannot assign requested address) for [10.0.0.5:5000]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 audit[99]: AVC avc:  denied  { read } for  pid=99 comm="haproxy" name="site.pem" scontext=system_u:system_r:haproxy_t:s0 tcontext=unconfined_u:object_r:user_home_t:s0 tclass=file permissive=0'

  - id: haproxy.no-ipv6
    severity: critical
    layer: proxy
    instead: [haproxy.cannot-bind]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy shall listen on IPv6, which is off
    pattern: /cannot create (?:listening|receiving) socket \(Address family not supported by protocol\)/
    hints: [' socket (Address family not supported by protocol)']
    says: HAProxy shall listen on IPv6, which is off
    symptom: <<haproxy.file-refused>>
    meaning: A bind line has `::` or `[::]`, and the kernel was started with ipv6.disable=1.
    now:
      - Remove that bind line, or write `bind *:PORT`; or switch IPv6 on
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:3] for frontend web: cannot create receiving socket (Address family not supported by protocol) for [:::80]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:3] for frontend web: cannot bind socket (Permission denied) for [0.0.0.0:80]'

  - id: haproxy.port-forbidden
    severity: critical
    layer: proxy
    instead: [haproxy.cannot-bind]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy may not open its port
    pattern: '/cannot bind socket \(Permission denied\)(?: (?:for )?\[(?<address>[^\s''"]{1,200})\]|(?: for)?(?: \[[^\]]{0,60})?$)/'
    hints: [cannot bind socket (Permission denied)]
    says: HAProxy may not bind {address}
    symptom: <<haproxy.file-refused>>
    meaning: 'Only root may open a port below 1024: HAProxy was started without sudo, or the image runs as the user haproxy (since 2.4). If it is started as root, or the port is higher (3306, 5000, a statistics page), SELinux forbids that port.'
    now:
      - 'Start it as root, with `user haproxy` in global. In a container: `--sysctl net.ipv4.ip_unprivileged_port_start=0`, or bind a port above 1023 and publish it'
      - 'SELinux: `ausearch -m avc -c haproxy` shows name_bind; `setsebool -P haproxy_connect_any 1`'
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - '2026-11-21T12:03:04.123456789Z Starting proxy stats: cannot bind socket (Permission denied)'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:3] for frontend web: cannot bind socket (Permission denied) for [0.0.0.0:80]'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : [haproxy.main()] HAProxy was started as the root user and does not make use of 'user' nor 'uid' global options"

  - id: haproxy.selinux-port
    severity: warning
    layer: proxy
    title: SELinux keeps HAProxy from a port
    pattern: /denied {1,2}\{ name_(?:bind|connect) \}.{0,120}?(?:src|dest)=(?<port>\d+) scontext=(?:\w+:\w+:)?haproxy_t/
    hints: [haproxy_t]
    says: SELinux forbids HAProxy port {port}
    symptom: HAProxy does not start, or answers 503 while the servers work.
    meaning: The policy lets HAProxy use the ports of web servers only.
    now:
      - '`setsebool -P haproxy_connect_any 1; systemctl restart haproxy`'
    prevent: Set the boolean when HAProxy is installed.
    source: a denial and its cure in the public notes of an operator
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: type=1400 audit(1.1:4): avc:  denied  { name_connect } for  pid=12 comm="haproxy" dest=5000 scontext=system_u:system_r:haproxy_t:s0 tclass=tcp_socket'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: type=1400 audit(1.1:4): avc:  denied  { read } for  pid=12 comm="haproxy" scontext=system_u:system_r:haproxy_t:s0 tclass=file'

  - id: haproxy.device-not-bound
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A bind line names an interface that HAProxy cannot use
    pattern: "/cannot bind (?:receiver|listener) to device(?: '(?<nic>[^']{1,40})')?/"
    hints: [cannot bind receiver to device, cannot bind listener to device]
    says: HAProxy cannot keep a port to the interface {nic}
    symptom: HAProxy starts, and takes connections to that address from every interface.
    meaning: The name behind `interface` is not one of this host, or the interface comes up later. On older kernels it also needs root.
    now:
      - '`ip -br link`; correct the name, or bind an address instead'
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/sock_inet.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Binding [/etc/haproxy/haproxy.cfg:11] for frontend fe: protocol tcpv4: cannot bind receiver to device 'ens9' (No such device) for [127.0.0.1:8080]."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/etc/haproxy/haproxy.cfg:11] for frontend fe: protocol tcpv4: cannot bind socket (Cannot assign requested address) for [192.0.2.99:80].'

  - id: haproxy.socket-directory
    severity: critical
    layer: proxy
    title: HAProxy cannot make a UNIX socket
    pattern: '/cannot (?:bind|create|change mode\/ownership of|switch final and temporary) UNIX sockets?(?:[^[]{0,80}\[(?<file>[^\]]{1,200})\]|(?: \([^)]{1,60}\))?\.?$)|error when trying to (?:preserve|unlink) previous UNIX socket/i'
    hints: [UNIX socket]
    says: HAProxy cannot make its socket {file}
    symptom: <<haproxy.file-refused>>
    meaning: 'The directory is missing (/run is empty after each boot), is read-only or belongs to another user, or SELinux forbids it. Or HAProxy was not started as root: by hand without sudo, or in the official image, which runs as haproxy. Mostly it is the admin socket.'
    now:
      - '`install -d -o haproxy -g haproxy /run/haproxy; systemctl restart haproxy`'
      - 'After each boot: `d /run/haproxy 0755 haproxy haproxy` in /etc/tmpfiles.d/haproxy.conf, or `RuntimeDirectory=haproxy` in the unit'
      - 'In the official image: `stats socket /var/lib/haproxy/admin.sock`, where its user may write'
    prevent: The unit of the package makes the directory.
    source: 'HAProxy: src/proto_uxst.c; tmpfiles.d(5)'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[7]: Starting frontend GLOBAL: error when trying to unlink previous UNIX socket [/run/haproxy.sock]'
      - '2026-11-21T12:03:04.123456789Z Starting frontend GLOBAL: cannot bind UNIX socket (Permission denied)'
      - '2026-11-21T12:03:04.123456789Z Starting frontend GLOBAL: cannot switch final and temporary UNIX sockets [/run/haproxy/admin.sock]'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Starting frontend GLOBAL: error when trying to preserve previous UNIX socket [/var/run/haproxy.sock]'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT] 324/120304 (7) : Starting frontend GLOBAL: cannot bind UNIX socket [/run/haproxy/admin.sock]'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cannot create UNIX socket for the guest agent
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [NOTICE] 324/120304 (7) : New worker #1 (8) forked'

  - id: haproxy.socket-path-long
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The path of a socket is too long
    pattern: /name too long for UNIX socket|socket path '[^\n]{0,160}?' too long \(max/
    hints: [name too long for UNIX socket, "' too long (max"]
    says: the path of a socket is too long
    symptom: <<haproxy.down>>
    meaning: The kernel takes about 100 characters, and HAProxy needs some for a temporary name.
    now:
      - Write a shorter path, such as /run/haproxy/admin.sock
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:3] for frontend GLOBAL: name too long for UNIX socket (limit usually 97)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:3] for frontend GLOBAL: cannot change UNIX socket ownership (Operation not permitted) [/run/h.sock]'

  - id: haproxy.socket-owner-fails
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot give its socket to another owner
    pattern: /cannot change UNIX socket ownership/
    hints: [cannot change UNIX socket ownership]
    says: HAProxy cannot give its socket to another owner
    symptom: <<haproxy.down>>
    meaning: '`user`, `group` or `mode` of the socket line needs root, and a file system that keeps owners: not a directory shared from Windows or macOS.'
    now:
      - Start it as root, or remove `user` and `group` from that line; put the socket into /run or /var/lib/haproxy
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:3] for frontend GLOBAL: cannot change UNIX socket ownership (Operation not permitted) [/run/h.sock]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Cannot compute the automatic maxsslconn because global.maxconn is already too high for the global.memmax value (64 MB).'
