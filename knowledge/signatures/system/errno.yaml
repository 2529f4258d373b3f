# What the operating system answers to any program, in the words of C, Python, Go and Erlang. The program matters less
# than the answer: these explain errors of services that nobody wrote a signature for.

shared:
  errno: errno(3)
  # An absolute path inside a sentence; not the end of a place in source code, as in `gcs/src/gcs.c`, nor Ceph's `bluestore(DIR)`.
  path: (?<![\w.]|store\()\/[\w.@%+~/-]{0,200}\w
  # What healthy hosts write, in containers or at boot, before an answer of the operating system: the program goes on.
  everyday: '(?:socket buffer via force option \d{1,3}|SKIPPED: stat of .{1,120}): [\w\[\] ]{1,50}'
  # What was refused, with the path that stands shortly before or after it.
  about-path-start: (?:(?<file><<system.path>>)[^\/\n]{0,80})?
  about-path-end: '(?<!<<system.everyday>>)(?! \(publickey| on key \S{1,100}, ignoring|: key \S{1,100} doesn''t exist)(?:[^\/\n]{0,6}(?<other><<system.path>>))?'
  # What could not be reached, with the address that stands before or after it.
  about-address-start: (?:\b(?<where>(?:\d{1,3}\.){3}\d{1,3}(?::\d{1,5})?|\w[\w.-]{0,80}:\d{2,5}(?!\.\d))\b.{0,80})?
  about-address-end: (?:.{0,20}?\b(?<other>(?:\d{1,3}\.){3}\d{1,3}(?::\d{1,5})?|\w[\w.-]{0,80}:\d{2,5}(?!\.\d))\b)?

signatures:
  - id: system.permission-denied
    severity: warning
    layer: service
    title: A program is denied a file, a port or an action
    general: cause
    pattern: /<<system.about-path-start>>(?:[Pp]ermission denied|\beacces\b|\bEACCES\b|Operation not permitted|\beperm\b)<<system.about-path-end>>/
    hints: [ermission denied, eacces, EACCES, Operation not permitted, eperm]
    says: '{program} is denied access to {file}{other}'
    symptom: The program does not start, or fails where it needs it.
    meaning: Mostly the file, or a directory above it, belongs to another user (made or copied as root), or a strict umask closed it. Else SELinux or AppArmor forbids it, or it needs root or a capability that a container lacks.
    now:
      - '`systemctl show -p User UNIT`: who has to own it; `namei -l FILE`: owner and mode on the whole way; then `chown` or `chmod`'
      - 'These are right: `ausearch -m avc -ts recent` (SELinux), `journalctl -k | grep DENIED` (AppArmor)'
      - 'Below /run: it is gone after each boot; `RuntimeDirectory=` in the unit makes it'
      - 'In a container: the number of its user must own the mounted directory on the host; with SELinux mount it with `:z`'
    prevent: Run the commands of a service as its user, never as root; umask 022 for services that share files.
    source: '<<system.errno>>: EACCES, EPERM; systemd.exec(5)'
    matches:
      - "2026-11-21 12:03:04 0 [ERROR] mariadbd: Error writing file './slow.log': Permission denied"
      - "Nov 21 12:03:04 ctl1 rabbitmq-server[7]: mkdir: cannot create directory '/run/rabbitmq': Permission denied"
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Supervisor x had child store started, exit with reason "Error when reading /var/lib/rabbitmq/notes: eacces"'
      - |-
        2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Cannot write data
          File "/usr/lib/python3/x.py", line 7, in y
        libvirtError: cannot open /var/lib/nova/a: Permission denied
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:   [KNET  ] transport: Failed to set socket buffer via force option 33: Operation not permitted'
      - '2026-11-21 12:03:04.123 7 ERROR nova [-] sysctl: permission denied on key "kernel.pid_max", ignoring'
      - '2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] cannot use /var/lib/nova/a yet: Permission denied'
      - 'Nov 21 12:03:04 ctl1 backup[7]: tar: /root: Cannot open: Permission denied'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] PermissionError: [Errno 13] Permission denied: '/etc/nova/nova.conf'"

  - id: system.denied-by-policy
    severity: warning
    layer: host
    title: SELinux or AppArmor denies a program something
    pattern: '/apparmor="DENIED" operation="(?:open|mknod|connect|exec|create|rename_\w+|unlink|mkdir|file_\w+)"(?!.{0,200}? name="\/(?:proc|sys)\/).{0,300}?comm="(?<comm>(?:dnsmasq|haproxy|keepalived|nova|neutron|cinder|glance|libvirt|virt|qemu|mariadb|mysql|beam|epmd|ceph|ovs|ovn|ovsdb|chronyd|memcached|apache2|nginx)[^"]*)"|avc: {1,2}denied {1,2}\{ (?!name_(?:bind|connect) \}.{0,200}?(?:src|dest)=)(?<what>[^}]{1,40}) \}.{0,300}?scontext=\w+:\w+:(?<domain>(?:keepalived|haproxy|mysqld|rabbitmq|nova|neutron|cinder|glance|keystone|virtd|svirt|openvswitch|ceph|dnsmasq|httpd|cluster|drbd|memcached|swift)\w*)|SELinux is preventing (?<program>\S+) from (?!name_(?:bind|connect) access on the \w+ port)(?<access>.{1,60}?) access/'
    hints: [apparmor="DENIED", 'avc: ', SELinux is preventing]
    says: SELinux or AppArmor denies {comm}{domain}{program} an action ({what}{access})
    symptom: It works when somebody runs it by hand, and fails when the service does.
    meaning: The policy of the host does not know this path, port or program for the service. A file that was moved from a home directory or /tmp keeps its old label, and a data directory in a new place has none; AppArmor knows the usual paths only.
    now:
      - 'SELinux: `ausearch -m avc -ts recent | audit2why` says which boolean (`setsebool -P`), port (`semanage port`) or label (`restorecon`) is missing'
      - 'AppArmor: `aa-complain PROFILE` lets it pass and still logs; add the path to /etc/apparmor.d/local, then `apparmor_parser -r`'
      - Restart the service
    prevent: Files, ports and scripts in the places that the policy expects.
    source: audit2why(1); apparmor.d(5)
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: audit: type=1400 audit(1.1:8): apparmor="DENIED" operation="open" profile="dnsmasq" name="/var/lib/neutron/dhcp/host" pid=7 comm="dnsmasq" requested_mask="r" denied_mask="r"'
      - 'Nov 21 12:03:04 ctl1 kernel: type=1400 audit(1.1:8): avc:  denied  { execute } for  pid=7 comm="sh" name="nc" scontext=system_u:system_r:httpd_t:s0 tcontext=system_u:object_r:bin_t:s0 tclass=file'
      - 'Nov 21 12:03:04 ctl1 setroubleshoot[7]: SELinux is preventing /usr/sbin/haproxy from read access on the file site.pem.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: audit: type=1400 audit(1.1:8): apparmor="DENIED" operation="capable" profile="/usr/sbin/cupsd" pid=7 comm="cupsd" capability=12'
      - 'Nov 21 12:03:04 ctl1 kernel: audit: type=1400 audit(1.1:8): apparmor="DENIED" operation="open" profile="mysqld" name="/sys/devices/system/node/" pid=7 comm="mysqld" requested_mask="r"'
      - 'Nov 21 12:03:04 ctl1 kernel: audit: type=1400 audit(1.1:8): apparmor="ALLOWED" operation="open" profile="nova-compute" name="/etc/a" pid=7 comm="nova-compute"'

  - id: system.name-unknown
    severity: warning
    layer: network
    title: A host name cannot be resolved
    general: cause
    pattern: /(?:(?:resolve (?:address |host(?:name)? )?|host(?:name)? |address )['"]?(?<name>[\w.-]{1,80})\b.{0,40})?(?:Name or service not known|Temporary failure in name resolution|No address associated with hostname|nodename nor servname|[Cc](?:ould not|annot) resolve host(?:name)?|\bnxdomain\b|[Nn]o such host|Unknown (?:MySQL server )?host|getaddrinfo (?:failed|ENOTFOUND))/
    hints:
      - Name or service not known
      - Temporary failure in name
      - No address associated with
      - nodename nor servname
      - ould not resolve host
      - annot resolve host
      - nxdomain
      - o such host
      - Unknown MySQL server host
      - Unknown host
      - 'getaddrinfo '
    says: '{program} cannot resolve the name {name}'
    symptom: The service does not find another one, or not this one host.
    meaning: The name is misspelt or neither in /etc/hosts nor in DNS, or the DNS server is away.
    now:
      - '`getent hosts NAME` on this host; `cat /etc/resolv.conf`'
      - Add it to /etc/hosts, on every host
    prevent: 'Names of all hosts in /etc/hosts: the control plane must work without DNS.'
    source: getaddrinfo(3)
    matches:
      - "2026-11-21 12:03:04.123+0000: 7: error : virNetSocketNewConnectTCP:411 : Unable to resolve address 'cmp2' service '16509': Name or service not known"
      - |-
        2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Unexpected error while running command.
        Stderr: 'ssh: Could not resolve hostname cmp2.example.org: Name or service not known'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Failed to connect to peer: nxdomain'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] retrying: Name or service not known'
      - 'Nov 21 12:03:04 ctl1 postfix[7]: warning: hostname x does not resolve: Name or service not known'

  - id: system.file-missing
    severity: warning
    layer: service
    title: A program does not find a file
    general: cause
    pattern: /<<system.about-path-start>>(?:No such file or directory|\benoent\b|\bENOENT\b)<<system.about-path-end>>/
    hints: [No such file or directory, enoent, ENOENT]
    says: '{program} does not find a file: {file}{other}'
    symptom: The program does not start, or fails where it needs the file.
    meaning: 'It was never copied to this host, its package or mount is missing, or an option names another path. If it was to be created, its directory is missing. Below /usr/local: the program was built from source with the default prefix.'
    now:
      - '`ls -l FILE` here and on a host that works: copy it from there'
      - '`grep -rn FILE /etc`: the option that names it; `findmnt -T FILE`: is its file system there'
      - Restart the service
    prevent: 'The same files on all hosts of a role: `hastack audit` compares them.'
    source: '<<system.errno>>: ENOENT'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] No such file or directory: '/etc/nova/rootwrap.conf'"
      - 'Nov 21 12:03:04 ctl1 haproxy[7]: cannot open /etc/haproxy/errors/503.http: No such file or directory'
    nearMisses:
      - "2026-11-21 12:03:04.123 7 ERROR nova [-] Error ENOENT: key 'autotune' doesn't exist"
      - "2026-11-21 12:03:04.123 7 ERROR nova [-] '/' SKIPPED: stat of '/dev/vda2' failed: [Errno 2] No such file or directory: '/dev/vda2'"
      - "2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] No such file or directory: '/etc/nova/policy.yaml'"

  - id: system.connection-refused
    severity: warning
    layer: service
    title: A connection is refused
    general: cause
    pattern: /<<system.about-address-start>>(?:[Cc]onnection refused|\beconnrefused\b|ECONNREFUSED|\[Errno 111\])<<system.about-address-end>>/
    hints: [onnection refused, econnrefused, ECONNREFUSED, '[Errno 111]']
    says: '{program} gets "connection refused" from {where}{other}'
    symptom: What depends on it fails.
    meaning: 'Nothing listens at that address: the service is down or listens elsewhere, a firewall rejects, or the address is wrong.'
    now:
      - 'There: `ss -ltnp "sport = :PORT"`: does it run, and on this address'
      - 'It does: `nft list ruleset` or `iptables -nL` there: a rule with `reject`'
      - 'Is that the right address? `grep -rn ADDRESS /etc` here: the option that names it. If none does, the program uses its default, mostly localhost'
    prevent: Clients ask the address of the load balancer, which leaves out what is down.
    source: 'connect(2): ECONNREFUSED'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Unable to reach http://10.0.0.5:9696/v2.0: [Errno 111] Connection refused'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> opening a link to shovel.example.org:5671 failed: econnrefused'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] 10.0.0.5:9696: Connection refused, trying the next'

  - id: system.unreachable
    severity: warning
    layer: network
    title: A connection times out or finds no route
    general: cause
    pattern: /<<system.about-address-start>>(?:No route to host|Network is unreachable|(?<!(?:gcs connect failed|backend connection|open channel ').{0,300})Connection timed out|\be(?:host|net)unreach\b|E(?:HOST|NET)UNREACH|ETIMEDOUT|\betimedout\b)<<system.about-address-end>>/
    hints:
      - No route to host
      - Network is unreachable
      - Connection timed out
      - hostunreach
      - netunreach
      - HOSTUNREACH
      - NETUNREACH
      - TIMEDOUT
      - etimedout
    says: '{program} does not reach {where}{other}'
    symptom: What depends on it hangs, then fails.
    meaning: Likely the host is off, no host holds the floating address (Keepalived or Pacemaker does not run yet), a route or VLAN is missing, or a firewall drops the packets ("No route to host" may be a firewall, too). Some programs write "timed out" for any wait that ends in vain.
    now:
      - '`ping ADDRESS`; `ip route get ADDRESS`: over the right interface'
      - '`nc -vz ADDRESS PORT` from here: ping works and this does not: a firewall on the way or there'
    prevent: 'Rules of the firewall for every port that the hosts use among each other: `hastack check --hosts`.'
    source: 'connect(2): EHOSTUNREACH, ENETUNREACH, ETIMEDOUT'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Cannot reach 10.0.0.5:9696: [Errno 113] No route to host'
    nearMisses:
      - '2026-11-21 12:03:04 0 [ERROR] WSREP: gcs connect failed: Connection timed out'
      - '2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] Cannot reach 10.0.0.5:9696: [Errno 113] No route to host'

  - id: system.address-in-use
    severity: warning
    layer: service
    title: An address or port is taken
    general: cause
    pattern: /<<system.about-address-start>>(?:[Aa]ddress already in use|\beaddrinuse\b|EADDRINUSE)<<system.about-address-end>>/
    hints: [ddress already in use, eaddrinuse, EADDRINUSE]
    says: '{program} finds {where}{other} taken'
    symptom: The program does not start.
    meaning: Mostly an earlier process still runs (of the last release, or started by hand), or two services want the same port. Else the configuration names it twice.
    now:
      - '`ss -lntup | grep PORT`: who has it (in a namespace: `ip netns exec NAME ss -lntup`)'
      - 'An old process: `kill PID`, then restart the service'
      - 'Port 53: systemd-resolved (`DNSStubListener=no` in resolved.conf) or the dnsmasq of libvirt; 80 and 443: Apache beside HAProxy or nginx; 5000: a registry of Docker'
    prevent: Stop services by systemd; each on the address of its own.
    source: 'bind(2): EADDRINUSE'
    matches:
      - 'Nov 21 12:03:04 ctl1 dnsmasq[7]: failed to create listening socket for 10.0.0.2: Address already in use'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dnsmasq[7]: started, version 2.90 cachesize 150'

  - id: system.address-missing
    severity: warning
    layer: service
    title: A program cannot use an address on this host
    general: cause
    pattern: /<<system.about-address-start>>(?:[Cc]annot assign requested address|\beaddrnotavail\b|EADDRNOTAVAIL)<<system.about-address-end>>/
    hints: [annot assign requested address, eaddrnotavail, EADDRNOTAVAIL]
    says: '{program} cannot use the address {where}{other}'
    symptom: The program does not start on this host.
    meaning: 'Likely a VIP that is on another host now, an interface that was not up yet, or the address of another host in its file. On a connection to another host: the local ports are used up, or IPv6 is off.'
    now:
      - '`ip -br addr`: is it here'
      - 'A VIP: `sysctl -w net.ipv4.ip_nonlocal_bind=1`, and in /etc/sysctl.d; else correct the address in its file'
    prevent: '`ip_nonlocal_bind` on all hosts of the VIP; units after network-online.target.'
    source: 'bind(2): EADDRNOTAVAIL; ip(7)'
    matches:
      - 'Nov 21 12:03:04 ctl1 xinetd[7]: error: failed to listen on TCP port 9200: Cannot assign requested address'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 memcached[7]: started'

  - id: system.busy
    severity: warning
    layer: storage
    title: A device or directory is in use
    general: cause
    pattern: /<<system.about-path-start>>(?:[Dd]evice or resource busy|\bebusy\b|EBUSY|target is busy|device is busy)<<system.about-path-end>>/
    hints: [evice or resource busy, ebusy, EBUSY, target is busy, device is busy]
    says: '{program} finds {file}{other} busy'
    symptom: It cannot be mounted, unmounted, mapped or removed.
    meaning: 'Something holds it open: a mount, LVM, multipathd, a process that was not ended.'
    now:
      - '`lsblk DEVICE`; `fuser -vm DEVICE`; `dmsetup ls --tree`: who holds it'
      - 'multipathd on a disk that is none of its own: a `blacklist` in /etc/multipath.conf, then `systemctl reload multipathd`'
    prevent: '`global_filter` in lvm.conf and a blacklist in multipath.conf for disks of services and instances.'
    source: '<<system.errno>>: EBUSY'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] rbd: map failed: (16) Device or resource busy'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] /dev/vdb: Device or resource busy'

  - id: system.left-over
    severity: warning
    layer: service
    title: Something of that name is there already
    general: cause
    pattern: /<<system.about-path-start>>(?:[Aa]lready exists|File exists|\beexist\b|EEXIST)<<system.about-path-end>>/
    hints: [lready exists, File exists, eexist, EEXIST]
    says: '{program} finds {file}{other} already there'
    symptom: It cannot be made anew.
    meaning: Likely it was left behind by a deployment, an instance or a process before, or it is named twice.
    now:
      - Look whether anything still uses it (`fuser -v`, `virsh list --all`, `ip netns`)
      - 'Nothing does: move it away (`mv`), then repeat'
    prevent: Clean a host before it is deployed again.
    source: '<<system.errno>>: EEXIST'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] cannot create /var/lib/nova/instances/7: File exists'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] /var/lib/nova/instances/7 already exists

  - id: system.read-only
    severity: warning
    layer: host
    title: A file system is read-only
    general: cause
    pattern: /<<system.about-path-start>>(?:[Rr]ead-only file system|\berofs\b|EROFS)<<system.about-path-end>>/
    hints: [ead-only file system, erofs, EROFS]
    says: '{program} cannot write {file}{other}: read-only'
    symptom: The program fails at its next write.
    meaning: It is mounted read-only (a volume of a container, ProtectSystem in the unit), or the kernel closed it after an error of its disk.
    now:
      - '`findmnt -T FILE`; `dmesg -T | grep -i -e error -e remount`'
      - 'Writable for you: `systemctl show -p ProtectSystem -p ReadWritePaths UNIT`; add the path to `ReadWritePaths=`'
    prevent: Data in the directories that the unit of the package knows.
    source: '<<system.errno>>: EROFS; systemd.exec(5): ProtectSystem'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] cannot write /var/lib/nova/a: [Errno 30] Read-only file system'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] mounted as Read-only file system

  - id: system.no-memory
    severity: warning
    layer: host
    title: A program gets no memory
    general: cause
    pattern: '/[Cc]annot allocate memory|\benomem\b|ENOMEM|\bMemoryError\b|std::bad_alloc|eheap_alloc: Cannot/'
    hints: [annot allocate memory, enomem, ENOMEM, MemoryError, std::bad_alloc, eheap_alloc]
    says: '{program} gets no memory'
    symptom: It does not start, or loses what it was doing.
    meaning: Likely the host, the limit of the unit or the huge pages are used up, or a setting asks for far too much.
    now:
      - '`free -m`; `ps aux --sort=-rss | head`; `grep Huge /proc/meminfo`'
      - '`systemctl show -p MemoryMax UNIT`; `sysctl vm.overcommit_memory`'
    prevent: 'Leave memory to the host: `reserved_host_memory_mb`, a smaller buffer pool.'
    source: '<<system.errno>>: ENOMEM'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] os.fork() failed: [Errno 12] Cannot allocate memory'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] Cannot allocate memory, trying with less

  - id: system.unsupported
    severity: warning
    layer: host
    title: An operation or a protocol is not supported here, or the kernel has no buffer for it
    general: cause
    pattern: /(?<what>Address family not supported by protocol|Protocol not (?:supported|available)|Operation not supported|No buffer space available|\beafnosupport\b|\bEOPNOTSUPP\b)/
    hints:
      - Address family not supported
      - 'Protocol not '
      - Operation not supported
      - No buffer space
      - eafnosupport
      - EOPNOTSUPP
    says: '{program}: {what}'
    symptom: 'What needs it fails: a tunnel, an address or a mount, for example.'
    meaning: 'Likely a module of the kernel is not loaded (geneve, vxlan, openvswitch, ip_vs, nfs), or IPv6 is switched off and an address of it is asked for. Else the file system, the device or the other side lacks the function. "No buffer space": a queue of a socket or a table of the kernel was full at that moment.'
    now:
      - '`modprobe geneve` (OVN), `vxlan`, `ip_vs` (Keepalived): not found means linux-modules-extra or another kernel'
      - '`sysctl net.ipv6.conf.all.disable_ipv6`; an IPv6 address or `::` in the file of the program'
    prevent: The modules in /etc/modules-load.d.
    source: '<<system.errno>>: EAFNOSUPPORT, EPROTONOSUPPORT, EOPNOTSUPP'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: failed to listen on [::1]:2380: Address family not supported by protocol'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] Address family not supported by protocol, trying IPv4
