# Name resolution by dnsmasq, and Neutron's records in Designate.

signatures:
  - id: dnsmasq.no-upstream
    severity: info
    layer: service
    title: dnsmasq has no name server to ask
    pattern: /no upstream servers configured(?! - please)|no servers found in \/\S{1,200}, will retry/
    hints: [no upstream servers configured, no servers found in /]
    says: dnsmasq has no name server to ask
    symptom: Until it learns of one, names outside are refused.
    meaning: 'At a boot this is ordinary and passes. If it lasts: its resolv file is empty, or `no-resolv` stands without `server=`. With Neutron `dnsmasq_dns_servers` is not set.'
    now:
      - Write `server=ADDRESS`; with Neutron `dnsmasq_dns_servers` in dhcp_agent.ini
    prevent: Name the servers in the configuration.
    source: 'dnsmasq: src/dnsmasq.c'
    matches:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: warning: no upstream servers configured'
    nearMisses:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: using nameserver 10.0.0.1#53'

  - id: dnsmasq.servers-silent
    severity: warning
    layer: network
    title: dnsmasq waits for DNS servers that do not answer
    pattern: '/Maximum number of concurrent DNS queries reached(?: \(max: (?<most>\d+)\))?|nameserver (?<peer>\S+) refused to do a recursive query/'
    hints: [concurrent DNS queries reached, refused to do a recursive query]
    says: 'names are not resolved: dnsmasq waits for its servers {peer}'
    symptom: Its clients resolve names slowly or not at all.
    meaning: The servers that dnsmasq asks are away or refuse this host, or cannot be reached from the DHCP namespace because the network has no router. Or one instance asks in a loop.
    now:
      - '`ip netns exec qdhcp-NETWORK dig @SERVER example.org` on the network host'
      - '`dnsmasq_dns_servers` in dhcp_agent.ini: servers that answer; or `openstack subnet set --dns-nameserver …`'
    prevent: Two resolvers that answer for the cloud.
    source: 'dnsmasq: src/forward.c; dnsmasq(8): --dns-forward-max'
    matches:
      - 'Nov 21 12:03:04 ctl1 dnsmasq[12]: Maximum number of concurrent DNS queries reached (max: 150)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dnsmasq[12]: using nameserver 10.0.0.2#53'

  - id: dnsmasq.query-ignored
    severity: warning
    layer: service
    title: dnsmasq answers its own subnets only
    pattern: /[Ii]gnoring query from non-local network/
    hints: [gnoring query from non-local network]
    says: dnsmasq ignores a query from another subnet
    symptom: Clients behind a router or VPN get no answer.
    meaning: '`local-service` is on, as with the packages of Debian and Ubuntu. It holds while no `interface` or `listen-address` is named.'
    now:
      - Write `interface=NAME`, if these clients are meant to be served; never on a public address
    prevent: Name the interfaces.
    source: 'dnsmasq: src/forward.c'
    matches:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: ignoring query from non-local network 10.8.0.2 (logged only once)'
    nearMisses:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: query[A] example.com from 10.0.0.2'

  - id: dnsmasq.private-answer
    severity: info
    layer: service
    title: dnsmasq drops an answer with a private address
    pattern: '/possible DNS-rebind attack detected: (?<name>\S{1,120})/'
    hints: [possible DNS-rebind attack]
    says: dnsmasq drops the answer for {name}
    symptom: This name does not resolve.
    meaning: '`stop-dns-rebind` is on, and the server above answers with a private address. For names of your own network that is no attack.'
    now:
      - 'For a domain that you trust: `rebind-domain-ok=/DOMAIN/`'
    prevent: Name your own domains there.
    source: 'dnsmasq: src/forward.c'
    matches:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: possible DNS-rebind attack detected: nas.example.com'
    nearMisses:
      - 'Jun  1 10:00:00 gw dnsmasq[900]: reply nas.example.com is 10.0.0.2'

  - id: dnsmasq.hosts-not-read
    severity: warning
    layer: network
    title: dnsmasq cannot read a file of host names
    pattern: '/failed to load names from (?<file>\S{1,200}): (?<why>No such file or directory|Permission denied)/'
    hints: ['failed to load names from ']
    says: '{file} is not read ({why})'
    symptom: dnsmasq runs, and does not know these names.
    meaning: 'The path in `addn-hosts` is wrong. Or the file or a directory above it is closed to the user of dnsmasq: it reads them after giving up root.'
    now:
      - '`namei -l FILE`; mend path or modes; SIGHUP makes dnsmasq read it again'
    prevent: Keep such files readable by all.
    source: 'dnsmasq: src/cache.c; seen with dnsmasq 2.91'
    matches:
      - '2026-12-27T12:43:41.248000000Z dnsmasq[1885]: failed to load names from /no/h: No such file or directory'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z dnsmasq[1885]: read /etc/hosts - 3 names'

  - id: neutron.dns-driver-twice
    severity: warning
    layer: service
    title: Two extension drivers write the DNS name of one thing
    pattern: /Failed to create a duplicate (?<what>NetworkDNSDomain|PortDNS)/
    hints: [duplicate NetworkDNSDomain, duplicate PortDNS]
    says: '{what} is written twice'
    symptom: Networks or ports with a DNS name hang, then fail.
    meaning: '`[ml2] extension_drivers` has two of dns, dns_domain_ports and subnet_dns_publish_fixed_ip. Each contains the one before it.'
    now:
      - Keep only the last of them, and restart neutron-server
    prevent: One driver for DNS.
    source: https://github.com/bigstack-oss/cubecos/pull/1249
    audit: [OT08]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to create a duplicate NetworkDNSDomain: for attribute(s) ['PRIMARY']"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to create a duplicate Tag

  - id: neutron.zone-missing
    severity: warning
    layer: service
    title: Neutron cannot write a name into Designate
    pattern: /Error publishing (?:port|floating IP) data|not found in the external DNS service|External DNS driver \S{1,40} could not be found/
    hints: ['Error publishing ', in the external DNS service, 'External DNS driver ']
    says: a name is not published in DNS
    symptom: The port works, and has no record.
    meaning: The zone in `dns_domain` does not exist in the project of the port, or lacks its last dot. Else `external_dns_driver = designate` or the section [designate] is wrong.
    now:
      - '`openstack zone list` in that project; `openstack network show NET -c dns_domain`'
    prevent: Make the zone before the network.
    source: 'neutron: plugins/ml2/extensions/dns_integration.py; neutron-lib: exceptions/dns.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Domain example.org. not found in the external DNS service
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] External DNS driver loaded: designate'

  - id: neutron.dns-record-exists
    severity: warning
    layer: service
    title: The DNS service has a record of this name already
    pattern: /is duplicated in the external DNS service/
    hints: [is duplicated in the external DNS service]
    says: the DNS service has a record of this name already
    symptom: The port or floating address gets no record.
    meaning: Another instance has this name in the zone, or a record was left by one that is gone.
    now:
      - '`openstack recordset list ZONE`; choose another name, or delete the record if nothing has its address'
    prevent: Give instances names of their own.
    source: 'neutron-lib: exceptions/dns.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Name web is duplicated in the external DNS service
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Name web is published

  - id: neutron.dns-name-refused
    severity: warning
    layer: service
    title: Neutron refuses a DNS name
    pattern: /must not start or end with a hyphen|each of which can only be alphanumeric or a hyphen|is a FQDN\. It should be a relative domain name|dns_domain cannot be specified without a dns_name|dns_name cannot be specified without a dns_domain|TLD '\d{1,20}' must not be all numeric/
    hints:
      - must not start or end with a hyphen
      - each of which can only be alphanumeric or a hyphen
      - is a FQDN. It should be a relative domain name
      - dns_domain cannot be specified without a dns_name
      - dns_name cannot be specified without a dns_domain
      - "' must not be all numeric"
    says: Neutron refuses a DNS name
    symptom: The port or instance is not made.
    meaning: 'With the extension dns, the name of an instance becomes a DNS name: letters, digits and hyphens, and no number behind the last dot. A domain ends with a dot, a name does not.'
    now:
      - Choose a name such as web-1; write `dns_domain = example.org.`
    prevent: Keep dots and underscores out of the names of instances.
    source: 'neutron-lib: api/validators/dns.py; Neutron: db/dns_db.py'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Invalid input for dns_name. Reason: 'ubuntu20.04' not a valid PQDN or FQDN. Reason: TLD '04' must not be all numeric."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | dns_name | web-1 |
