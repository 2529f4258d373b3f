# Options, rights and ports with which dnsmasq does not start.

signatures:
  - id: dnsmasq.not-started
    severity: warning
    layer: service
    title: dnsmasq does not start
    pattern: /^FAILED to start up$/
    hints: [FAILED to start up]
    programs: /dnsmasq/
    vague: true
    says: dnsmasq does not start
    symptom: Its clients get no address and no names.
    meaning: Its line just before this one says why.
    now:
      - '`dnsmasq --test`; `journalctl -t dnsmasq`'
    prevent: Test the file after each change.
    source: 'dnsmasq: src/log.c'
    matches:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: FAILED to start up'
    nearMisses:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: started, version 2.90 cachesize 150'

  - id: dnsmasq.option-refused
    severity: warning
    layer: service
    title: dnsmasq refuses an option
    pattern: '/dnsmasq: (?<why>bad command line options)|(?<feature>DNSSEC|DBus|TFTP server|conntrack support) not available: set HAVE_|unsupported option \(check that dnsmasq/'
    hints: [bad command line options, 'not available: set HAVE_', check that dnsmasq was compiled]
    says: 'dnsmasq refuses an option: {why}{feature}'
    symptom: 'It does not start: its clients get no address and no names.'
    meaning: The option is misspelt, is newer than this dnsmasq, or needs a feature that it was built without.
    now:
      - '`dnsmasq --version` lists its features; `dnsmasq --test`'
    prevent: Test the options after each upgrade.
    source: 'dnsmasq: src/option.c, src/dnsmasq.c'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] Stderr: dnsmasq: bad command line options: try --help'
      - 'Jun  1 10:00:00 gw dnsmasq[900]: DNSSEC not available: set HAVE_DNSSEC in src/config.h'
    nearMisses:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: started, version 2.90 cachesize 150'

  - id: dnsmasq.options-clash
    severity: warning
    layer: network
    title: The options of dnsmasq do not fit together
    pattern: '/(?<why>no (?:root )?trust anchors? provided for DNSSEC|CNAME loop involving \S{1,100}|there must be a default domain when --dhcp-fqdn is set|--auth-server required when an auth zone is defined|\w{1,12}(?: \w{1,12})? not available: set HAVE_\w{1,20} in src\/config\.h)/'
    hints:
      - provided for DNSSEC
      - CNAME loop involving
      - when --dhcp-fqdn is set
      - --auth-server required when
      - 'not available: set HAVE_'
    says: 'dnsmasq refuses its options: {why}'
    symptom: dnsmasq does not start.
    meaning: '`dnssec` needs `trust-anchor`, `dhcp-fqdn` needs `domain`, `auth-zone` needs `auth-server`, and no `cname` may lead back to itself. "Not available": this build lacks the feature.'
    now:
      - For DNSSEC add `conf-file=` with the trust-anchors.conf of the package; else add the partner or remove the option
      - '`dnsmasq --version` lists what the build has'
    prevent: 'Start it once with `-d` after a change: `--test` checks the syntax only.'
    source: 'dnsmasq: src/dnsmasq.c, src/option.c; seen with dnsmasq 2.91'
    matches:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: no root trust anchor provided for DNSSEC'
      - '2026-12-27T12:43:41.248000000Z dnsmasq: CNAME loop involving b'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: DNSSEC validation enabled'

  - id: dnsmasq.file-refused
    severity: warning
    layer: service
    title: dnsmasq cannot use its configuration or another file
    pattern: '/dnsmasq(?:\[\d{1,9}\])?: (?<why>cannot read \/\S{1,200}: (?:No such file|Permission denied)|cannot open or create lease file \S{1,200}[^\s:]|cannot access directory \S{1,200}[^\s:]|TFTP directory \S{1,200} inaccessible)|(?<line>(?:bad [\w -]{1,30}|illegal repeated (?:keyword|flag)|inconsistent DHCP range|duplicate (?:dhcp-host IP address \S{1,40}|CNAME)|extraneous parameter|missing parameter) at line \d{1,6} of \/\S{0,200}(?:dnsmasq|dhcp)[\w./-]{0,200})|dnsmasq(?:\[\d{1,9}\])?: (?<other>[^\n]{1,80} at line \d{1,6} of \S{1,200})|(?<clash>cannot set --bind-interfaces and --bind-dynamic|junk found in command line)|(?<resolv>directory \S{1,200} for resolv-file is missing)|^(?<bare>bad option at line \d{1,6} of \/\S{1,200})/'
    hints:
      - for resolv-file is missing
      - 'dnsmasq: cannot '
      - ': TFTP directory'
      - ' at line '
      - --bind-interfaces and --bind-dynamic
      - junk found in command line
    says: 'dnsmasq: {why}{line}{other}{clash}{resolv}{bare}'
    symptom: Its clients get no address and no names.
    meaning: 'A line takes the form `option=value`, without a section; a switch such as `no-resolv` has no value, and `listen-address` and `server` take addresses without a prefix. Repeated or clashing: another file of /etc/dnsmasq.d, also a backup, has it too. Junk: mostly the init script is older than dns-root-data. A file is missing, read-only or denied: its path, its owner, AppArmor or SELinux. Neutron names its file in `dnsmasq_config_file`.'
    now:
      - '`dnsmasq --test -C FILE`; `journalctl -k | grep -i denied`'
      - Restart dnsmasq; with Neutron, the DHCP agent
    prevent: Test the file after each change.
    source: run with dnsmasq of Debian 13
    matches:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: error at line 1 of /tmp/d.conf'
      - '2026-12-27T12:43:41.248000000Z dnsmasq: Bad address in --address at line 1 of /tmp/d.conf'
      - 'Jun  1 10:00:00 gw dnsmasq[900]: bad option at line 3 of /etc/pihole/custom.conf'
      - 'Jun  1 10:00:00 gw dnsmasq[900]: directory /etc/resolv.conf for resolv-file is missing, cannot poll'
      - 'Jun  1 10:00:00 gw dnsmasq[900]: dnsmasq: TFTP directory /srv/tftp inaccessible: No such file or directory'
      - 'Jun  1 10:00:00 gw dnsmasq[900]: cannot set --bind-interfaces and --bind-dynamic'
      - 'Jun  1 10:00:00 gw dnsmasq[900]: illegal repeated keyword at line 8 of /etc/dnsmasq.d/01.conf.bak'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Stderr: dnsmasq: bad option at line 1 of /etc/neutron/dnsmasq.conf'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] dnsmasq: read /etc/hosts - 3 names'

  - id: dnsmasq.cannot-write
    severity: warning
    layer: network
    title: dnsmasq cannot open its log or pid file
    pattern: '/dnsmasq(?:\[\d{1,9}\])?: (?:cannot open log|failed to open pidfile) (?<file>\S{1,200}): (?<why>[^\n]{1,60})/'
    hints: ['cannot open log ', 'failed to open pidfile ']
    says: dnsmasq cannot write {file} ({why})
    symptom: dnsmasq does not start.
    meaning: 'The directory of `log-facility` or `pid-file` is missing; below /run it is gone after each boot. Permission denied: it is not started as root, or AppArmor or SELinux allows only the usual places.'
    now:
      - '`ls -ld DIRECTORY`; make it; `journalctl -k | grep -i denied`'
    prevent: Keep the paths of the package.
    source: 'dnsmasq: src/dnsmasq.c, src/log.c; seen with dnsmasq 2.91'
    matches:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: cannot open log /no/x: No such file or directory'
      - '2026-12-27T12:43:41.248000000Z dnsmasq: failed to open pidfile /no/x: No such file or directory'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z tool: cannot open log /no/x: No such file or directory'

  - id: dnsmasq.no-account
    severity: warning
    layer: network
    title: The account of dnsmasq does not exist
    pattern: '/dnsmasq(?:\[\d{1,9}\])?: unknown user or group: (?<name>\S{1,40})/'
    hints: ['unknown user or group: ']
    says: there is no user or group {name}
    symptom: dnsmasq does not start.
    meaning: '`user=` or `group=`, or the option of the unit, names an account that this host or container lacks.'
    now:
      - '`getent passwd NAME; getent group NAME`; make it, or reinstall the package'
    prevent: Leave the account to the package.
    source: 'dnsmasq: src/dnsmasq.c; seen with dnsmasq 2.91'
    matches:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: unknown user or group: nogr'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z tool: unknown user or group: nogr'

  - id: dnsmasq.no-capability
    severity: warning
    layer: service
    title: dnsmasq lacks a capability
    pattern: '/dnsmasq: setting capabilities failed|process is missing required capability (?<name>\w{1,30})/'
    hints: [setting capabilities failed, is missing required capability]
    says: 'dnsmasq lacks a capability: {name}'
    symptom: It does not start.
    meaning: Mostly it runs in a container without NET_ADMIN and NET_RAW, which DHCP needs; or it was not started as root.
    now:
      - Give the container `--cap-add NET_ADMIN --cap-add NET_RAW`
    prevent: Name the capabilities in the definition of the container.
    source: 'dnsmasq: src/dnsmasq.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z dnsmasq: process is missing required capability NET_ADMIN'
      - '2026-11-21T12:03:04.123456789Z dnsmasq: setting capabilities failed: Operation not permitted'
    nearMisses:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: started, version 2.90 cachesize 150'

  - id: dnsmasq.not-root
    severity: warning
    layer: network
    title: dnsmasq may not open its port
    pattern: '/failed to (?:create listening socket for (?:port \d{1,5}|[\w.:%]{1,60})|bind DHCP server socket): Permission denied/'
    hints: ['failed to create listening socket for ', failed to bind DHCP server socket]
    says: dnsmasq may not open its port
    symptom: dnsmasq does not start.
    meaning: 'Ports below 1024 need root or CAP_NET_BIND_SERVICE: it was started as a user, or the unit or container takes that away. For root on another port than 53: SELinux.'
    now:
      - Start it as root; `user=` in its file drops the rights afterwards
    prevent: Give its container NET_BIND_SERVICE and NET_ADMIN.
    source: 'dnsmasq: src/network.c; seen with dnsmasq 2.91'
    matches:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: failed to create listening socket for port 53: Permission denied'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: failed to create listening socket for port 53: Address already in use'

  - id: dnsmasq.port-taken
    severity: warning
    layer: service
    title: dnsmasq cannot listen on its port
    pattern: '/failed to create listening socket for (?:port 53|127\.0\.0\.\d{1,2}): Address (?:already )?in use/'
    hints: ['failed to create listening socket for ']
    says: dnsmasq cannot have its port
    symptom: This dnsmasq does not start.
    meaning: 'Mostly systemd-resolved holds port 53; else named, or another dnsmasq that listens on all addresses. Neutron and libvirt do not need the unit: they start a dnsmasq of their own for each network.'
    now:
      - '`ss -lunp sport = :53`: who has it'
      - 'To keep both: `bind-interfaces` and `interface=NAME` for dnsmasq, or `DNSStubListener=no` in resolved.conf'
      - 'If nothing else needs the unit: `systemctl disable --now dnsmasq`'
    prevent: On Debian and Ubuntu install `dnsmasq-base`, which has no unit.
    source: 'dnsmasq: src/network.c'
    matches:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: failed to create listening socket for 127.0.0.1: Address already in use'
      - 'Nov 21 12:03:04 net1 dnsmasq[812]: failed to create listening socket for port 53: Address already in use'
    nearMisses:
      - 'Nov 21 12:03:04 net1 dnsmasq[812]: listening on tap1(#5): 10.0.0.2 port 53'

  - id: dnsmasq.dhcp-port-taken
    severity: warning
    layer: service
    title: Another DHCP server holds port 67
    pattern: '/failed to bind DHCP server socket(?!: (?:Permission|Operation))/'
    hints: [failed to bind DHCP server socket]
    says: another DHCP server holds port 67
    symptom: 'This dnsmasq does not start: its clients get no address.'
    meaning: A dnsmasq of the host or of libvirt listens on all interfaces, or one of an earlier run is left.
    now:
      - "`ss -ulpn 'sport = :67'`, in the namespace if there is one"
      - Stop that one, or give it `bind-interfaces` and its own `interface=`
    prevent: Install dnsmasq without its service.
    source: 'dnsmasq: src/dhcp.c'
    instead: [system.address-in-use]
    matches:
      - '2026-11-21T12:03:04.123456789Z dnsmasq: failed to bind DHCP server socket: Address already in use'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z dnsmasq-dhcp: DHCP, static leases only on 10.0.0.0'

  - id: dnsmasq.interface-unknown
    severity: warning
    layer: service
    title: dnsmasq does not find its interface
    pattern: '/(?:^|dnsmasq: )unknown interface (?<nic>[\w.@:-]{1,20})/'
    hints: ['unknown interface ']
    programs: /dnsmasq|neutron|libvirt|virt\w+d|nova/
    says: dnsmasq does not find the interface {nic}
    symptom: 'It does not start: its clients get no address and no names.'
    meaning: 'The interface has another name, or is not up with an address yet when dnsmasq starts. With Neutron: `interface_driver` does not fit the switch.'
    now:
      - '`ip -br address`, against `interface=`'
      - 'It comes later: write `bind-dynamic` for `bind-interfaces`'
    prevent: '`bind-dynamic`.'
    source: 'dnsmasq: src/dnsmasq.c'
    matches:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: unknown interface wlan0'
      - 'Jun  1 10:00:00 gw dnsmasq[900]: dnsmasq: unknown interface wlan0'
    nearMisses:
      - 'Jun  1 10:00:00 gw ifup[900]: unknown interface eth0'

  - id: dnsmasq.address-missing
    severity: warning
    layer: network
    title: dnsmasq is to listen on an address that the host lacks
    pattern: '/failed to create listening socket for (?<address>[\w.:%]{1,60}): (?:Cannot assign requested address|Address not available)/'
    hints: ['failed to create listening socket for ']
    says: the host does not have {address}
    symptom: dnsmasq does not start.
    meaning: '`listen-address` with `bind-interfaces` needs the address at the start. It is mistyped, or its interface or the floating address comes later.'
    now:
      - '`ip -br address`; mend `listen-address`'
      - 'If it comes later: `bind-dynamic` in place of `bind-interfaces`'
    prevent: Use bind-dynamic for addresses that come and go.
    source: 'dnsmasq: src/network.c; seen with dnsmasq 2.91'
    matches:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: failed to create listening socket for 192.0.2.99: Cannot assign requested address'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z dnsmasq: failed to create listening socket for port 53: Address already in use'

  - id: dnsmasq.interface-bare
    severity: warning
    layer: service
    title: The interface of dnsmasq has no address
    pattern: /DHCP packet received on (?<nic>\S{1,17}) which has no address/
    hints: ['DHCP packet received on ']
    says: dnsmasq is asked on {nic}, which has no address
    symptom: Clients on that interface get no lease from this dnsmasq.
    meaning: The interface never got its static address, or lost it. Or dnsmasq listens on all interfaces and sees packets that are not for it, such as those of instances.
    now:
      - '`ip -br address`. Neutron: `ip netns exec qdhcp-NETWORK ip address`; restart the DHCP agent'
      - '`pgrep -a dnsmasq`: disable the service dnsmasq of the host if nothing needs it'
    prevent: Install dnsmasq without its service.
    source: 'dnsmasq: src/dhcp.c'
    matches:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: DHCP packet received on eth2 which has no address'
      - 'Nov 21 12:03:04 ctl1 dnsmasq-dhcp[812]: DHCP packet received on tap4f1c which has no address'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dnsmasq-dhcp[812]: DHCPDISCOVER(tap4f1c) fa:16:3e:00:00:01'

  - id: dnsmasq.no-inotify
    severity: warning
    layer: host
    title: dnsmasq gets no more instances of inotify
    pattern: '/failed to create inotify: Too many open files/'
    hints: [failed to create inotify]
    says: dnsmasq gets no more instances of inotify
    symptom: From about the 128th network of a host on, DHCP does not start.
    meaning: Each dnsmasq takes one, and `fs.inotify.max_user_instances` is 128 by default. The limit of open files has no part in it.
    now:
      - '`sysctl fs.inotify.max_user_instances=1024`; restart the DHCP agent'
    prevent: Write it into /etc/sysctl.d.
    source: 'dnsmasq: src/inotify.c'
    instead: [host.too-many-files]
    matches:
      - '2026-11-21T12:03:04.123456789Z dnsmasq: failed to create inotify: Too many open files'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z dnsmasq: started, version 2.90'
