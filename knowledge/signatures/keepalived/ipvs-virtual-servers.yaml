# Virtual servers of Keepalived and IPVS in the kernel.

signatures:
  - id: keepalived.ipvs-missing
    severity: critical
    layer: cluster
    title: Keepalived cannot use IPVS
    pattern: "/IPVS: Can't initialize ipvs: (?<why>.*)/"
    hints: ["IPVS: Can't initialize"]
    says: 'Keepalived cannot balance: it cannot use IPVS ({why})'
    symptom: virtual_server blocks do nothing. The addresses of a vrrp_instance do not need IPVS.
    meaning: The module ip_vs is not loaded or not there (containers, small kernels). Or Keepalived lacks the right to use it.
    now:
      - 'On the host, not in a container: `modprobe ip_vs`; `lsmod | grep ip_vs`'
      - 'It loads by hand only: SELinux keeps Keepalived from loading it; name it in /etc/modules-load.d. A container also needs `--cap-add=NET_ADMIN`'
      - Only VIPs and no virtual_server? Start Keepalived with `--vrrp`
    prevent: '`ip_vs` in /etc/modules-load.d.'
    source: 'Keepalived: keepalived/check/ipvswrapper.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: IPVS: Can't initialize ipvs: Protocol not available"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: IPVS: ready'

  - id: keepalived.ipvsadm-no-module
    severity: warning
    layer: proxy
    programs: /ipvsadm/i
    title: ipvsadm finds no IPVS
    pattern: "/(?<!IPVS: )Can't initialize ipvs: /"
    hints: ["Can't initialize ipvs: "]
    says: ipvsadm finds no IPVS
    symptom: No table can be shown or set.
    meaning: The module ip_vs is not loaded, or the command runs without root or in a container without NET_ADMIN.
    now:
      - 'As root, on the host: `modprobe ip_vs`; name it in /etc/modules-load.d'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived: check/ipvswrapper.c and libipvs.c, which ipvsadm shares'
    matches:
      - "Nov 21 12:03:04 ctl1 ipvsadm[99]: Can't initialize ipvs: Protocol not available"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 bash[99]: TCP 00:57  SYN_RECV    10.0.0.7:5555 10.0.0.5:80 10.0.0.1:80'

  - id: keepalived.ipvs-refuses
    severity: warning
    layer: proxy
    title: The kernel refuses a virtual or real server
    pattern: '/IPVS(?: cmd \w+\(\d+\) error| \(cmd \d+, errno \d+\))?: (?<why>No such file or directory|Service (?:already exists|not defined)|No such (?:service|destination)|Destination already exists|Scheduler[\w ]{0,30} not found|Invalid operation|Memory allocation problem)/'
    hints: ['IPVS cmd ', 'IPVS (cmd ', 'IPVS: S', 'IPVS: No such', 'IPVS: Dest', 'IPVS: Memory']
    programs: /keepalived/i
    says: 'IPVS answers Keepalived: {why}'
    symptom: 'The table of the director is not that of the file: connections are refused or reach old servers.'
    meaning: '"already exists": the table is left from a run that was killed, or a server stands twice. "not found", "No such": the module of `lb_algo` is missing, or another program (ipvsadm, kube-proxy) clears the table.'
    now:
      - '`ipvsadm -Ln` against keepalived.conf; `modprobe ip_vs_rr`, or that of your lb_algo'
      - 'Left over: `lvs_flush` in global_defs, then restart Keepalived. It clears the whole table, also the entries of other programs'
    prevent: One program alone keeps the table.
    source: 'Keepalived: check/ipvswrapper.c, check/libipvs.c; https://github.com/acassen/keepalived/issues/1772'
    audit: [KA61]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: IPVS cmd IP_VS_SO_SET_ADD(1154) error: Service already exists(17)'
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: IPVS: Scheduler or persistence engine not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: Initializing ipvs'

  - id: keepalived.server-dropped
    severity: warning
    layer: proxy
    title: Keepalived leaves out a part of a virtual server
    pattern: /(?<what>Invalid (?:virtual server IP address|real server ip address\S{0,5}|lvs_scheduler) \S{1,80}|unknown \[\w{1,20}\] routing method|checker has no urls specified|No script path has been specified for MISC_CHECKER|has no real servers|ports don't match)/
    hints:
      - Invalid virtual server IP
      - Invalid real server ip
      - Invalid lvs_scheduler
      - '] routing method'
      - checker has no urls
      - specified for MISC_CHECKER
      - has no real servers
      - ports don't match
    programs: /keepalived/i
    says: 'Keepalived: {what}'
    symptom: Connections are refused, or a dead server keeps getting them.
    meaning: Address and port stand apart by a space. lb_algo is rr, wrr, lc, wlc or sh; lb_kind is NAT, DR or TUN, and only NAT changes the port. HTTP_GET needs `url { path / }`.
    now:
      - '`keepalived -t` lists all that is wrong in the file; then `systemctl restart keepalived`'
      - '`ipvsadm -Ln` shows what is set'
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived 2.2.7: `keepalived -t` on such files'
    audit: [KA61, KA62, KA63]
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: Invalid lvs_scheduler 'roundrobin' - ignoring"
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: HTTP/SSL_GET checker has no urls specified - ignoring'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: Activating healthchecker for service [10.0.0.1]:tcp:80'

  - id: keepalived.server-group-unknown
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    audit: [KB05]
    title: A virtual server names a group that is not there
    pattern: /Virtual server group (?<name>\S{1,80}) specified but not configured/
    hints: [specified but not configured - ignoring]
    says: there is no virtual_server_group {name}
    symptom: Connections to that virtual server are refused.
    meaning: The name behind `virtual_server group` is spelt otherwise than that of the block, or its file is not included.
    now:
      - Correct the name; `ipvsadm -Ln` shows what is set
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/check/ipwrapper.c; seen with Keepalived 2.3.3'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Virtual server group nosuch specified but not configured - ignoring virtual server [nosuch]:0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 13) Invalid virtual server IP address 192.0.2.100:80 - skipping'

  - id: keepalived.pool-empty
    severity: warning
    layer: proxy
    audit: [KA61]
    programs: /keepalived|^docker|^podman/i
    title: A virtual server has no real server
    pattern: /has no configured RS! Skipping/
    hints: [has no configured RS! Skipping]
    says: a virtual server has no real server
    symptom: Connections to it are refused.
    meaning: A brace closes the virtual_server above its real_server blocks, or `{` touches the port.
    now:
      - Write `real_server ADDRESS PORT {` inside the block; compare with `ipvsadm -Ln`
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VS [10.0.0.9:80] has no configured RS! Skipping RS activation.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: IPVS: Daemon has already run'

  - id: keepalived.method-defaulted
    severity: warning
    layer: network
    audit: [KA61]
    programs: /keepalived|^docker|^podman/i
    title: A virtual server has no forwarding method or protocol
    pattern: /no forwarding method set, setting default NAT|no protocol set - defaulting to/
    hints: ['no forwarding method set, setting default NAT', no protocol set - defaulting to]
    vague: true
    says: a virtual server has no forwarding method or protocol
    symptom: The checks pass, and connections hang or are refused.
    meaning: '`lb_kind` or `protocol` is missing or misspelt. Keepalived takes NAT, which needs the director as gateway of the real servers, and the protocol that it names.'
    now:
      - Write `lb_kind DR` or `NAT`, and `protocol TCP`, in the virtual_server; compare with `ipvsadm -Ln`
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Virtual server [10.0.0.9]:tcp:80: no forwarding method set, setting default NAT'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - fwmark virtual server FWM 1, real server [10.0.0.1]:tcp:8080 has port specified - clearing'

  - id: keepalived.port-ignored
    severity: warning
    layer: network
    audit: [KA62]
    programs: /keepalived|^docker|^podman/i
    title: The port of a real server does not count
    pattern: /has port specified - (?:port will be ignored|clearing)|zero port only valid for persistent services/
    hints: ['has port specified - ', zero port only valid for persistent services]
    vague: true
    says: the port of a real server does not count
    symptom: Packets arrive at the port that the client chose.
    meaning: With DR and TUN, and for port 0, IPVS does not change ports. Port 0 also needs persistence.
    now:
      - Let the real servers listen on the port of the clients, or write `lb_kind NAT` with one port
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - fwmark virtual server FWM 1, real server [10.0.0.1]:tcp:8080 has port specified - clearing'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VS [10.0.0.9]:tcp:80: real server [10.0.0.1]:tcp:80 is duplicated - removing second rs'

  - id: keepalived.real-server-twice
    severity: warning
    layer: network
    audit: [KA61]
    programs: /keepalived|^docker|^podman/i
    title: A real server stands twice in a virtual server
    pattern: /is duplicated - removing second rs/
    hints: [is duplicated - removing second rs]
    says: a real server stands twice in a virtual server
    symptom: One server less gets connections than is written.
    meaning: A block was copied without changing its address.
    now:
      - Correct the address or port of the second real_server
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VS [10.0.0.9]:tcp:80: real server [10.0.0.1]:tcp:80 is duplicated - removing second rs'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Your kernel doesn't support mixed IPv4/IPv6 for virtual/real servers"

  - id: keepalived.families-mixed
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Virtual and real servers are of different IP versions
    pattern: /doesn't support mixed IPv4\/IPv6 for virtual\/real servers|address family doesn't match virtual server|Address family of virtual server and real server \S{1,80} don't match/
    hints:
      - Address family of virtual server
      - doesn't support mixed IPv4/IPv6 for virtual/real servers
      - address family doesn't match virtual server
    says: virtual and real servers are of different IP versions
    symptom: The real server gets no connections.
    meaning: IPVS does not translate between IPv4 and IPv6; only tunnels may mix them.
    now:
      - Write one virtual_server for each family, with real servers of the same
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Address family of virtual server and real server 2001:db8::1 don't match - skipping."
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Your kernel doesn't support mixed IPv4/IPv6 for virtual/real servers"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: digest 'abc' character length should be 32 rather than 3"

  - id: keepalived.handshake-hangs
    severity: warning
    layer: proxy
    audit: [KA87, KA76]
    title: Connections through IPVS stay half open
    pattern: /^TCP \d\d:\d\d +SYN_RECV\s+\S{1,60}:\d+\s+\S{1,60}:\w+\s+\S/
    hints: [SYN_RECV]
    says: connections through IPVS stay half open
    symptom: Clients time out while the checks pass.
    meaning: 'The director passes the first packet on, and no answer reaches the client. DR: the real server lacks the VIP on lo. NAT: its gateway is not the director, ip_forward is off, or the client is in its network.'
    now:
      - 'DR, on each real server: first `sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2`, or it takes the VIP from the director; then `ip address add VIP/32 dev lo`'
      - 'NAT: `sysctl net.ipv4.ip_forward` here, `ip route` there. In a cloud the ports must allow the VIP'
      - Test from a third host, not from the director or a real server
    prevent: <<keepalived.try-failover>>
    source: 'keepalived.conf(5): lvs_method'
    matches:
      - 'Nov 21 12:03:04 ctl1 bash[99]: TCP 00:57  SYN_RECV    10.0.0.7:5555 10.0.0.5:80 10.0.0.1:80'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 bash[99]: IP 10.0.0.1 > 224.0.0.18: VRRPv2, Advertisement, vrid 51, prio 100, authtype simple, intvl 1s, length 20'

  - id: keepalived.sync-daemon-runs
    severity: info
    layer: proxy
    audit: [KA69]
    programs: /keepalived|^docker|^podman/i
    title: The daemon that copies connections runs already
    pattern: /Daemon has already run/
    hints: [Daemon has already run]
    says: the daemon that copies connections runs already
    symptom: None, if it has the interface and id that are meant.
    meaning: It is left from an earlier run, or two lines ask for one; a host has one for each direction.
    now:
      - '`ipvsadm -L --daemon`; keep one `lvs_sync_daemon`'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: IPVS: Daemon has already run'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 configure[99]: configure: error: libnfnetlink headers missing'

  - id: keepalived.sync-instance-unknown
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: The daemon that copies connections names no instance
    pattern: /for lvs_syncd - clearing lvs_syncd config/
    hints: [for lvs_syncd - clearing lvs_syncd config]
    says: the daemon that copies connections names no instance
    symptom: Connections through IPVS break at a failover.
    meaning: The name behind the interface in `lvs_sync_daemon` is that of no vrrp_instance.
    now:
      - Correct it; `ipvsadm -L --daemon` shows whether it runs
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to find vrrp instance VI_9 for lvs_syncd - clearing lvs_syncd config'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Priority not valid! must be between 1 & 255. Using default 100'
