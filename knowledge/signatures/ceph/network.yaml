# Addresses, ports, messenger protocols and heartbeats of Ceph daemons.

signatures:
  - id: ceph.network-unread
    severity: critical
    layer: storage
    title: A network of Ceph is not written as a network
    pattern: '/unable to parse network: (?<network>\S{1,100})/'
    hints: ['unable to parse network: ']
    says: Ceph cannot read the network {network}
    symptom: The daemon ends at its start.
    meaning: '`public_network` or `cluster_network` lacks its /BITS, has a mask with dots, or names an interface.'
    now:
      - '`grep network /etc/ceph/ceph.conf`; `ceph config dump | grep _network`; write it as 10.0.0.0/24'
    prevent: Run `hastack audit` on ceph.conf.
    source: 'Ceph: src/common/pick_address.cc'
    audit: [ST26]
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 unable to parse network: 192.0.2.0'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z public_network = 192.0.2.0/24

  - id: ceph.no-address-in-network
    severity: critical
    layer: network
    title: A daemon of Ceph has no address in its network
    pattern: /unable to find any (?:IP|IPv4|IPv6|IPv4 or IPv6) address in networks:? '?(?<network>[^'\s]+)/
    hints: [address in networks]
    says: Ceph finds no address that it can use in {network}
    symptom: The daemon, mostly an OSD, does not start.
    meaning: '`public_network` or `cluster_network` names a subnet in which this host or container has no address; or the interface is down or got its address late. With IPv6 alone, `ms_bind_ipv4` is still true; "IPv6 address" with a network of IPv4: `ms_bind_ipv6` is true.'
    now:
      - '`ip -br address`; compare with /etc/ceph/ceph.conf and `ceph config dump | grep _network`'
      - Bring the interface up, or `ceph config set global public_network CIDR`; then start the daemon again
      - 'IPv6 alone: `ceph config set global ms_bind_ipv4 false`, and `ms_bind_ipv6` to true'
    prevent: Fixed addresses on the storage networks; name the networks in one place only.
    source: 'Ceph 16.2.15: messages in libceph-common'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 unable to find any IPv4 address in networks '10.84.3.0/24' interfaces ''
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 unable to find any IP address in networks '10.84.3.0/24' interfaces ''
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 Falling back to public interface

  - id: ceph.osd-outside-network
    severity: warning
    layer: storage
    title: The monitors take OSDs for unreachable
    pattern: /OSD_UNREACHABLE|osd\.\d+'s public address is not in '(?<network>[^']+)' subnet|\d osds\(s\) (?:is|are) not reachable/
    hints: [OSD_UNREACHABLE, public address is not in, 'osds(s) ']
    says: OSDs have addresses outside the public network {network}
    symptom: HEALTH_ERR, often while all data is served.
    meaning: The monitors compare the address of each OSD with `public_network`; nothing is probed. The option names an old or too small subnet, or the monitors still run with its old value.
    now:
      - '`ceph osd dump | grep ^osd`; `ceph config get mon public_network`'
      - '`ceph config set global public_network CIDR,CIDR`, and the same for `mon` if it is set there; restart the monitors one by one, then the OSDs that are named'
    prevent: '`public_network` lists every subnet that has OSDs.'
    source: Output of `ceph health detail` in public reports
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [ERR] Health check failed: 2 osds(s) are not reachable (OSD_UNREACHABLE)'
      - 2026-11-21T12:03:04.123456789Z     osd.0's public address is not in '10.26.42.128/25' subnet
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] Cluster is now healthy'

  - id: ceph.no-port-to-bind
    severity: warning
    layer: storage
    title: A daemon of Ceph can bind to no port
    pattern: /unable to bind to \S{1,200} on any port in range/
    hints: [' on any port in range']
    says: a daemon of Ceph can bind to no port
    symptom: The daemon ends at its start.
    meaning: '"Cannot assign": `public_addr` or `cluster_addr` is not of this host, or the interface was not up yet. "In use": all ports of the range are taken.'
    now:
      - '`ip -br address` against `ceph config dump` and ceph.conf; name networks, not addresses'
    prevent: Start Ceph after the network is online.
    source: 'Ceph 18.2: messages of ceph-osd'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a -1 Processor -- bind unable to bind to v2:10.0.0.5:7300/0 on any port in range 6800-7300: (99) Cannot assign requested address'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z starting osd.0 osd_data /var/lib/ceph/osd/ceph-0

  - id: ceph.address-translated
    severity: warning
    layer: storage
    title: A daemon of Ceph has another address than the one it was reached at
    pattern: /claims to be (?<own>[\d.]{7,15}):\d+\/\d+ not (?!\k<own>:)(?<asked>[\d.]{7,15}):\d+\/\d+ - wrong node/
    hints: [' - wrong node']
    says: the daemon at {asked} calls itself {own}
    symptom: The client hangs or times out.
    meaning: A floating address, NAT or a proxy stands between client and cluster. Clients must reach monitors and OSDs at the addresses in the maps.
    now:
      - '`ceph mon dump`; route the public network to the client, and name these addresses in `mon_host`'
    prevent: No load balancer or NAT before Ceph.
    source: https://github.com/ceph/ceph-ansible/issues/1497
    atLeast: 3
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 -- - >> 192.0.2.7:6789/0 conn(0x55d0)._process_connection connect claims to be 10.4.0.11:6789/0 not 192.0.2.7:6789/0 - wrong node!
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 -- - >> 10.4.0.13:6800/7 conn(0x55d0)._process_connection connect claims to be 10.4.0.13:6800/9 not 10.4.0.13:6800/7 - wrong node!

  - id: ceph.peer-unreachable
    severity: warning
    layer: network
    title: A client or daemon of Ceph gets no connection to one daemon
    pattern: '/see no progress in more than \d+ us during connecting(?: to (?<peer>[\w.:[\]]{1,80}))?/'
    hints: [see no progress in more than]
    says: Ceph gets no connection to {peer}
    symptom: '`ceph -s` answers, but making or opening an image hangs.'
    meaning: Clients talk to every OSD themselves. A firewall, a route or a cable lets them reach the monitors only, or not this host.
    now:
      - 'From that client: `nc -vz ADDRESS PORT`; OSDs listen from TCP 6800 upwards'
      - '`ping -M do -s 8972 ADDRESS` where the MTU is 9000'
    prevent: Open the public network of Ceph to all compute hosts and controllers.
    source: https://github.com/ceph/ceph-csi/issues/5073
    matches:
      - 2026-11-21T12:03:04.123+0000 7f55aa0b1700  1 --2- 10.0.0.5:0/11 >> v2:10.0.0.8:6808/12 conn(0x55 s=STATE_CONNECTING_RE l=1).tick see no progress in more than 10000000 us during connecting to v2:10.0.0.8:6808/12, fault.
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f55aa0b1700  1 --2- 10.0.0.5:0/11 >> v2:10.0.0.8:6808/12 conn(0x55 s=READY).ready entity=osd.1

  - id: ceph.slow-heartbeats
    severity: warning
    layer: network
    title: The network between OSDs is slow or loses packets
    pattern: '/Slow OSD heartbeats on (?<side>back|front)|OSD_SLOW_PING_TIME|heartbeat_check: no reply from (?:\S+ )?(?<peer>osd\.\d+)\b(?! ever on )/'
    hints: [Slow OSD heartbeats, OSD_SLOW_PING_TIME, 'heartbeat_check: no reply']
    programs: /ceph|rados|rbd/i
    says: OSDs hear each other late or not at all ({side}{peer})
    symptom: Disks of instances stall; OSDs are marked down though they run.
    meaning: 'One host only: its link, bond or MTU. Many: a switch, or hosts without free processors.'
    now:
      - '`ping -M do -s 8972 HOST` over the cluster network (MTU 9000), `ip -s link`: errors?'
      - '`ceph daemon mgr.HOST dump_osd_network`'
    prevent: The same MTU on hosts and switches; a network of its own for replication.
    source: 'Ceph manual: Health checks'
    atLeast: 3
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check update: Slow OSD heartbeats on back (longest 1834.412ms) (OSD_SLOW_PING_TIME_BACK)'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 osd.3 1396 heartbeat_check: no reply from 10.0.0.13:6804 osd.2 since back 2026-11-21T12:02:44.215809+0000'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] osd.3 [v2:10.0.0.1:6800/1] boot'

  - id: ceph.peer-never-heard
    severity: warning
    layer: network
    title: An OSD has never had an answer from another
    pattern: /no reply from (?:\S+ )?(?<peer>osd\.\d+) ever on either front or back/
    hints: [' ever on either front or back']
    programs: /ceph|rados|rbd/i
    says: '{peer} has never answered a heartbeat'
    symptom: OSDs are marked down though they run; disks of instances stall.
    meaning: 'The way is closed on the public or the cluster network: a firewall, a link that is down, a missing route or another MTU. For a moment only: the other OSD has just stopped.'
    now:
      - '`nc -zv ADDRESS PORT` with those of the line; `nft list ruleset` or `firewall-cmd --list-all` on that host'
      - Open TCP 6800 to 7568 on both networks (`ms_bind_port_max`; 7300 in older releases)
      - '`ping -M do -s 8972 HOST` over both networks (MTU 9000)'
    prevent: The same firewall rules and MTU on all storage hosts; try both networks before a host gets OSDs.
    source: 'Ceph: src/osd/OSD.cc (heartbeat_check); https://github.com/ceph/ceph-ansible/issues/2192'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f51b37fe700  0 osd.3 88 heartbeat_check: no reply from 10.0.0.13:6804 osd.11 ever on either front or back'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f51b37fe700  0 osd.3 88 heartbeat_check: no reply from 10.0.0.13:6804 osd.11 since back 2026-11-21T12:02:44'

  - id: ceph.new-protocol-on-old-port
    severity: warning
    layer: storage
    title: A client speaks the new protocol to the port of the old one
    pattern: /_handle_peer_banner peer v2:(?<peer>\S{1,60}:6789)\/\d+ is using msgr V1/
    hints: [is using msgr V1 protocol]
    says: a client speaks protocol 2 to {peer}, which answers in protocol 1
    symptom: This monitor is not used; without another the client hangs.
    meaning: '`mon_host` has `v2:ADDRESS:6789`, or `[ADDRESS:6789]`: between brackets an address without v1: counts as v2.'
    now:
      - Write `[v2:ADDRESS:3300,v1:ADDRESS:6789]`, or the address without brackets
    prevent: Copy the line from `ceph config generate-minimal-conf`.
    source: 'Ceph: src/msg/async/ProtocolV2.cc; seen with Ceph 18.2.7'
    instead: [ceph.kernel-on-new-port]
    audit: [ST28, SU04]
    matches:
      - 2026-11-21T12:03:04.123456789Z -1 --2-  >> v2:192.0.2.11:6789/0 conn(0x55ef5a0f33a0 0x55ef5a0f3780 unknown :-1 s=BANNER_CONNECTING pgs=0 cs=0 l=0)._handle_peer_banner peer v2:192.0.2.11:6789/0 is using msgr V1 protocol
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z _handle_peer_banner peer v2:192.0.2.11:3300/0 is using msgr V1 protocol

  - id: ceph.messenger-unknown
    severity: critical
    layer: storage
    title: ceph.conf asks for a messenger that this release lacks
    pattern: '/unrecognized ms_type ''(?<type>[^'']{0,40})''|MonClient\.cc: \d+: FAILED ceph_assert\(messenger\)/'
    hints: [unrecognized ms_type ', FAILED ceph_assert(messenger)]
    says: the messenger of ms_type is unknown ({type})
    symptom: Daemons and clients abort at their start with FAILED ceph_assert(messenger).
    meaning: '`ms_type` is left from an old tuning guide; only async remains.'
    now:
      - Remove `ms_type` from ceph.conf, and start the program again
    prevent: Clear old tuning out of ceph.conf before an upgrade.
    source: 'Ceph: src/msg/Messenger.cc; seen with Ceph 18.2.7'
    instead: [ceph.crashed]
    audit: [SU05]
    matches:
      - 2026-11-21T12:03:04.123456789Z -1 unrecognized ms_type 'simple'
      - '2026-11-21T12:03:04.123456789Z ./src/mon/MonClient.cc: 131: FAILED ceph_assert(messenger)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z ms_type = async+posix

  - id: ceph.no-msgr2
    severity: info
    layer: storage
    title: Monitors speak the old protocol only
    pattern: /\b(?<count>\d+) monitors have not enabled msgr2/
    hints: [have not enabled msgr2]
    says: '{count} monitors do not listen on port 3300'
    symptom: HEALTH_WARN; clients that know only port 3300 hang.
    meaning: A step after the upgrade to Nautilus or after a manual installation was left out, or the monitors were made with port 6789 in their address.
    now:
      - Open port 3300; `ceph mon enable-msgr2`; `ceph mon dump` then shows v2 and v1
    prevent: Addresses without a port in `mon_host`.
    source: 'Ceph 16.2.15: messages in ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 3 monitors have not enabled msgr2 (MON_MSGR2_NOT_ENABLED)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 0: [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0] mon.a'

  - id: ceph.no-cluster-network
    severity: info
    layer: storage
    title: Ceph was founded without a network for replication
    pattern: /Internal network \(--cluster-network\) has not been provided/
    hints: [(--cluster-network) has not been provided]
    says: the OSDs replicate over the public network
    symptom: None, as long as that network has room.
    meaning: That is a sound choice for most clusters. A `cluster_network` counts only when it is set for `global` or `osd`, not for `mon`.
    now:
      - 'If one is wanted and all hosts reach each other in it: `ceph config set global cluster_network CIDR`, then restart the OSDs host by host'
    prevent: Give `--cluster-network` to `cephadm bootstrap`.
    source: https://github.com/stackhpc/ansible-collection-cephadm/issues/139
    matches:
      - 2026-11-21T12:03:04.123456789Z Internal network (--cluster-network) has not been provided, OSD replication will default to the public_network
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Setting cluster_network to 10.0.1.0/24
