# Adverts that do not fit the settings of the Keepalived that gets them.

signatures:
  - id: keepalived.password
    severity: critical
    layer: cluster
    title: VRRP passwords differ, or another router uses the id
    pattern: '/(?:\((?<vip>[^)]+)\):? )?received? an invalid passwd(?: from (?<peer>[^\s!]{1,60}))?/'
    hints: [' an invalid passwd']
    says: 'VRRP adverts come with another password: {peer}'
    symptom: Two masters, if the sender is a host of this VIP.
    meaning: auth_pass differs (only 8 characters count), or a foreign router uses this virtual_router_id.
    now:
      - Compare auth_pass on all hosts
      - '`tcpdump -ni NIC vrrp`: who sends this id'
    prevent: VRRP version 3 with unicast_peer; an id that is free.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    audit: [KA01]
    matches:
      - 2026-11-21T12:03:04.123456789Z receive an invalid passwd
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: receive an invalid passwd!'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): received an invalid passwd!'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) received an invalid passwd from 10.0.0.12!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) received lower priority (0) advert from 10.0.0.12 - discarding'

  - id: keepalived.ah-fails
    severity: warning
    layer: proxy
    title: Adverts with auth_type AH are dropped
    pattern: '/IPSEC-AH ?: (?:invalid IPSEC HMAC-MD5|sequence number \d+ already proce)/'
    hints: [IPSEC-AH]
    programs: /keepalived/i
    says: authentication by AH fails
    symptom: Both hosts may take the address.
    meaning: 'HMAC: auth_pass differs, or something on the way changes the packet. Sequence number: a host has started to count anew after a restart.'
    now:
      - Write `auth_type PASS`, or no authentication, on all hosts; restart Keepalived
    prevent: 'No AH: VRRP has dropped it.'
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) IPSEC-AH : sequence number 12 already processed. Packet dropped. Local(13)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering BACKUP STATE'

  - id: keepalived.addresses-differ
    severity: warning
    layer: cluster
    title: VRRP peers disagree on the addresses
    pattern: /(?:\((?<vip>[^)]+)\):? )?ip address associated with VRID|one or more VIP associated with VRID/
    hints: [VIP associated with VRID, ip address associated with VRID]
    says: peers of {vip} have other addresses
    symptom: Some addresses vanish in a failover.
    meaning: virtual_ipaddress differs between hosts, or a foreign router uses the same virtual_router_id.
    now:
      - Compare virtual_ipaddress on all hosts
      - 'The same there: somebody else has this virtual_router_id: `tcpdump -ni NIC vrrp`, take a free one'
    prevent: One template.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: one or more VIP associated with VRID mismatch actual MASTER advert'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) ip address associated with VRID 51 not present in MASTER advert : 10.0.0.10'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) setting VIPs.'

  - id: keepalived.address-count
    severity: warning
    layer: network
    title: Another host announces more or fewer virtual addresses
    pattern: /expected \d+ VIPs but received \d+|received? an (?:invalid|unexpected) ip number count/
    hints: [VIPs but received, ' ip number count']
    programs: /keepalived/i
    says: adverts carry another number of addresses
    symptom: Two hosts may hold the virtual address.
    meaning: An address was added on one member only, or another cluster on this network uses the same virtual_router_id.
    now:
      - '`tcpdump -vni INTERFACE vrrp` shows senders and their addresses'
      - 'A member: make virtual_ipaddress alike. A stranger: choose another virtual_router_id on all members'
      - <<keepalived.reload>>
    prevent: Keep a list of the router ids of each network.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    audit: [KA59]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) expected 2 VIPs but received 1'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) received an unexpected ip number count 3, expected 2!'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): received an invalid ip number count 1, expected 2!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) setting VIPs.'

  - id: keepalived.intervals-differ
    severity: critical
    layer: cluster
    title: Keepalived hosts send at different intervals
    pattern: '/(?:\((?<vip>[^)]+)\):? )?advertiss?ement interval mismatch(?: with (?<peer>\S+))?/'
    hints: [ement interval mismatch]
    says: advert_int ({vip}) differs from that of another host ({peer})
    symptom: If the sender is a host of this VIP, both hold it, or it moves to and fro.
    meaning: 'With VRRP version 2 a packet with another interval is thrown away: each host believes that it is alone. Or a foreign router uses the same virtual_router_id.'
    now:
      - '`grep -n advert_int /etc/keepalived/keepalived.conf` on all hosts'
      - Make it equal; `systemctl reload keepalived`
    prevent: One template for all hosts.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    audit: [KA01]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: advertissement interval mismatch mine=1000000 rcved=2'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): advertisement interval mismatch mine=1 sec rcved=2 sec'
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) advertisement interval mismatch with 10.0.0.12 mine=1 sec rcv'd=2 sec"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Receive advertisement timeout'

  - id: keepalived.intervals-adopted
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    instead: [keepalived.intervals-differ]
    title: Hosts of VRRP version 3 have different intervals
    pattern: /\((?<vip>[^)]{1,80})\) advertisement interval mismatch ours = /
    hints: ['interval mismatch ours = ']
    says: advert_int of {vip} differs from that of another host
    symptom: 'None: with version 3 a backup goes by the interval of the master.'
    meaning: The advert is taken all the same. How long a failover takes depends on which host is master.
    now:
      - Write the same `advert_int` on all hosts
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) advertisement interval mismatch ours = 100 centi-sec rcv'd=200 centi-sec"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) advertisement interval mismatch with 10.0.0.2 mine=1 sec rcv'd=2 sec"

  - id: keepalived.unknown-router-id
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    audit: [KA25]
    title: Adverts come for a router id that this host does not have
    pattern: /Unknown VRID\((?<id>\d+)\) received on interface\((?<nic>[^)]{1,40})\)/
    hints: [Unknown VRID(]
    says: adverts for the id {id} come in on {nic}
    symptom: If the sender is a host of this VIP, both have the address.
    meaning: Another pair of hosts on this network, which is harmless; or virtual_router_id differs between your hosts. `log_unknown_vrids` asks for this line.
    now:
      - '`grep virtual_router_id /etc/keepalived/keepalived.conf` on all hosts'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/vrrp/vrrp_scheduler.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unknown VRID(52) received on interface(eth0) from 10.0.0.2. ignoring...'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 7) (VI_1): VRID '300' not valid - must be between 1 & 255"

  - id: keepalived.other-router-id
    severity: warning
    layer: proxy
    title: Adverts have another virtual_router_id
    pattern: /received VRID mismatch\. Received (?<theirs>\d+), Expected (?<ours>\d+)/
    hints: [received VRID mismatch]
    programs: /keepalived/i
    says: adverts come for router {theirs}, and this one is {ours}
    symptom: 'If the sender is the other host: both take the address.'
    meaning: virtual_router_id differs between the hosts, or another cluster on this network has its own.
    now:
      - '`tcpdump -ni NIC vrrp`: if the sender is yours, write the same virtual_router_id on both'
    prevent: One template for all hosts.
    source: 'Keepalived: keepalived/vrrp/vrrp.c of 1.2 and 1.3'
    audit: [KA25]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): received VRID mismatch. Received 52, Expected 51'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Received higher prio advert 101'

  - id: keepalived.checksum-old
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Adverts arrive with a wrong checksum
    pattern: /Invalid vrrp checksum/
    hints: [Invalid vrrp checksum]
    says: adverts arrive with a wrong checksum
    symptom: Both hosts may take the address.
    meaning: NAT, a virtual switch or the offloading of a card changes them, or the sender speaks another version, or CARP.
    now:
      - '`tcpdump -vni NIC vrrp` shows the sender; if it is not yours, take another virtual_router_id'
      - 'Version 3 with a router of Cisco or Juniper: `v3_checksum_as_v2`. Version 3 by unicast with Keepalived up to 1.3.6: `old_unicast_checksum` on the newer host'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Invalid vrrp checksum'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Not adding address 10.0.0.9 to bond0.20 since interface doesn't exist"

  - id: keepalived.checksum
    severity: critical
    layer: cluster
    title: Keepalived drops adverts for their checksum
    pattern: /Invalid VRRPv(?<version>[23]) checksum/
    hints: [Invalid VRRPv]
    says: adverts of version {version} have a checksum that Keepalived does not take
    symptom: If the sender is a host of this VIP, both have the address.
    meaning: Releases before 1.3.6 and some routers compute it in another way for VRRPv3, or NAT changed the addresses of the packet.
    now:
      - '`keepalived --version` on all hosts: bring them to one release'
      - Meanwhile `old_unicast_checksum` in the instance of the newer one; beside a router `v3_checksum_as_v2`
    prevent: One release on all hosts.
    source: 'Keepalived: vrrp/vrrp.c; keepalived.conf(5)'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Invalid VRRPv3 checksum from 10.0.0.2'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering BACKUP STATE'

  - id: keepalived.foreign-packets
    severity: warning
    layer: cluster
    title: Keepalived throws away packets of another kind
    pattern: '/\((?<vip>[^)]+)\) (?:wrong VRRP version from (?<version>\S+?)\.|invalid TTL\/HL from (?<ttl>\S+?)\.|received a \d+ auth from (?<auth>\S+?),|Invalid auth type from (?<type>\S+?):)|(?:No AH header but auth type is|Received AH header but auth type not) AH(?: from (?<ah>\S{1,60}))?|received? a \d+ auth, expecting|(?:invalid|wrong) (?:ttl|version|TTL\/HL)\. (?:Received )?\d+ and expect|\) ignoring received advertisment|bogus VRRP packet received on (?<nic>\S+)|\((?<old>[^)]+)\) Dropping received VRRP packet|Invalid auth type: \d/'
    hints:
      - ' auth, expecting '
      - AH header but auth type
      - ' and expect '
      - ignoring received advertisment
      - Dropping received VRRP packet
      - wrong VRRP version
      - invalid TTL/HL
      - ' auth from '
      - Invalid auth type
      - bogus VRRP packet
    programs: /keepalived/i
    says: 'VRRP packets do not fit: {vip}{old}{nic} from {version}{ttl}{auth}{type}{ah}'
    symptom: Two hosts hold the VIP when the packets are those of the peer.
    meaning: 'vrrp_version or authentication differ between the hosts, or a router of the network uses the same virtual_router_id. A TTL below 255: the advert has passed a router.'
    now:
      - Is the address in the message your other host? Then compare vrrp_version and the authentication block
      - 'If not, take another virtual_router_id: `tcpdump -ni NIC vrrp` shows which are in use'
    prevent: An id that nobody else in this network uses.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    audit: [KA01]
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) Invalid auth type: 7'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) No AH header but auth type is AH'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) wrong version. Received 3 and expect 2'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) No AH header but auth type is AH from 10.0.0.2'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: receive a 0 auth, expecting 1!'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): invalid ttl. 254 and expect 255'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) wrong VRRP version from 10.0.0.1. Received 3 and expect 2'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: bogus VRRP packet received on eth0 !!!'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) received a 1 auth from 10.0.0.12, expecting none!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering BACKUP STATE'

  - id: keepalived.ttl-out-of-range
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Adverts of a peer come with a TTL that is not allowed
    pattern: /\((?<vip>[^)]{1,80})\) TTL\/HL (?<ttl>\d+) from (?<peer>\S{1,60}) not in range/
    hints: [') TTL/HL ']
    says: adverts of {peer} for {vip} are dropped for their TTL of {ttl}
    symptom: Both hosts take the address.
    meaning: '`min_ttl` or `max_ttl` behind the peer does not fit the routers on the way, or `unicast_ttl` of the sender.'
    now:
      - Correct or remove them in `unicast_peer`; reload Keepalived
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) TTL/HL 253 from 10.0.1.2 not in range [255, 255]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) invalid TTL/HL from 10.0.1.2. Received 253 and expect 255'
