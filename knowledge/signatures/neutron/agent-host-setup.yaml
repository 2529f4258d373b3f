# Namespaces, interfaces and helper programs of Neutron agents.

signatures:
  - id: neutron.no-namespaces
    severity: warning
    layer: host
    title: This host cannot make network namespaces
    pattern: /Object "netns" is unknown|mount --make-shared \/(?:var\/)?run\/netns failed|mount --bind \/(?:var\/)?run\/netns \S{1,20} failed|Failed to create a new network namespace/
    hints:
      - Object "netns" is unknown
      - mount --make-shared /
      - mount --bind /
      - Failed to create a new network namespace
    says: this host cannot make network namespaces
    symptom: No router or DHCP server is set up.
    meaning: 'In a container the agent lacks the right to mount: it must be privileged and share /run/netns. On CentOS 6 the kernel and iproute of the distribution have no namespaces.'
    now:
      - Try `ip netns add test` as root where the agent runs
      - Run the container privileged, with /run/netns mounted as shared; on CentOS 6 install kernel and iproute of RDO
      - In LXC or LXD allow nesting (`security.nesting=true`); an OpenVZ guest needs to be replaced by a full virtual machine
    prevent: Run agents on the host or in privileged containers.
    source: the text of iproute2
    instead: [system.permission-denied]
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Stderr: Object "netns" is unknown, try "ip help".'
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Stderr: mount --make-shared /var/run/netns failed: Permission denied'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Running command: ip netns add qdhcp-1'

  - id: neutron.namespace-exists
    severity: warning
    layer: service
    title: A network namespace was left behind
    pattern: '/Cannot create namespace file "[^"]*\/(?<namespace>(?:qrouter|qdhcp|qlbaas|snat|fip|ovnmeta)-[^"]+)": File exists/'
    hints: [Cannot create namespace file]
    says: namespace {namespace} exists already
    symptom: A router, DHCP server or load balancer does not start here, or answers twice.
    meaning: An agent that was killed, or moved to another host, did not take its namespace away.
    now:
      - '`ip netns pids NAMESPACE`: does anything still run in it?'
      - '`neutron-netns-cleanup --config-file /etc/neutron/neutron.conf --config-file /etc/neutron/dhcp_agent.ini`, then restart the agent'
      - destructive: <<risk.traffic>>
        do: That removes empty namespaces only. `--force` removes those in use too, and cuts off all routers and DHCP of this host
    prevent: Run neutron-netns-cleanup at boot, before the agents.
    source: 'iproute2: ip/ipnetns.c; neutron: neutron/cmd/netns_cleanup.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.agent.linux.utils [None req-0f0f1e1e admin] Exit code: 1; Cmd: [''ip'', ''netns'', ''add'']; Stderr: Cannot create namespace file "/run/netns/qlbaas-3fa85f64-5717-4562-b3fc-2c963f66afa6": File exists'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.agent.linux.utils [None req-0f0f1e1e admin] Cannot create namespace file "/run/netns/qrouter-1": Permission denied'

  - id: neutron.namespace-gone
    severity: warning
    layer: service
    title: An agent looks for a network namespace that is gone
    pattern: '/Cannot open network namespace "(?<namespace>[^"]+)": No such file|(?:setting the network namespace|set netns) "?(?<other>q\w+-[\w-]+)"? failed: Invalid argument|Peer netns reference is invalid|Network namespace (?<lost>(?:qrouter|qdhcp|fip|snat|ovnmeta)-[\w-]{1,40}) could not be found/'
    hints:
      - 'Network namespace '
      - Peer netns reference is invalid
      - Cannot open network namespace
      - etting the network namespace
      - set netns
    says: namespace {namespace}{other}{lost} is gone or cannot be entered
    symptom: The router or network does not work here, or the agent tries for ever to serve one that was deleted.
    meaning: It was removed by hand or by a restart of the container of the agent, or the agent missed that the router was deleted. From a container that does not share /run/netns (mount it `shared`) the host sees only the name.
    now:
      - '`openstack router show ID` (or the network): does it still exist'
      - 'Restart the agent: it makes what is needed anew and forgets the rest'
      - 'It goes on: `ip netns add NAME`, so that the agent can end what it looks for'
    prevent: Never delete namespaces by hand while the agent runs; containers mount /run/netns shared.
    source: 'iproute2: lib/namespace.c; neutron: neutron/agent/linux/ip_lib.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] NetworkNamespaceNotFound: Network namespace fip-6c1f could not be found.'
      - '2026-11-21 12:03:04.123 4711 ERROR neutron [-] Error: Peer netns reference is invalid.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Stderr: Cannot open network namespace "qrouter-1": No such file or directory'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Cannot create namespace file "/var/run/netns/qrouter-1": File exists'

  - id: neutron.no-interface-driver
    severity: critical
    layer: service
    title: A Neutron agent does not know how to make interfaces
    pattern: /An interface driver must be specified|Error importing interface driver '?(?<driver>[\w.:-]*)|Error loading interface driver '/
    hints: [Error loading interface driver, interface driver must be, importing interface driver]
    says: 'interface_driver is missing or cannot be loaded: {driver}'
    symptom: The agent ends at its start. Without the DHCP agent there are no addresses, without the L3 agent no routers.
    meaning: '`interface_driver` stands in the file of neither this agent nor the common one, or names a driver that this release lacks. It takes `openvswitch`, the default since 2025.1; until 2024.2 also `linuxbridge`.'
    now:
      - '`interface_driver = openvswitch` (or `linuxbridge`) under [DEFAULT] in l3_agent.ini and dhcp_agent.ini'
      - Restart the agent
    prevent: The same mechanism in ml2_conf.ini and in the files of the agents.
    source: 'neutron: neutron/agent/common/utils.py (load_interface_driver)'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] An interface driver must be specified
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] The interface driver is openvswitch

  - id: neutron.interface-gone
    severity: warning
    layer: network
    title: An agent misses an interface that it works on
    pattern: /Network interface (?<name>[\w.-]{1,15}) not found in namespace/
    hints: [not found in namespace]
    says: the interface {name} is not there
    symptom: A router or DHCP server is not set up.
    meaning: 'Single lines come from ports that are just being deleted. Again and again: `interface_driver` does not fit the switch, Open vSwitch cannot make the port, or a mapping names an interface that this host lacks.'
    now:
      - '`ip -br link`; `ovs-vsctl show | grep -B2 error`; `grep -r -e ^interface_driver -e _mappings /etc/neutron`'
    prevent: Names of interfaces that stay over reboots.
    source: 'neutron: privileged/agent/linux/ip_lib.py'
    atLeast: 3
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] NetworkInterfaceNotFound: Network interface tap1f0c not found in namespace None.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Metadata property cpu was not found in namespace OS::Compute

  - id: neutron.address-not-ready
    severity: warning
    layer: network
    title: An IPv6 address of an agent does not become usable
    pattern: /Failure waiting for address (?<address>\S+) to become ready/
    hints: [Failure waiting for address]
    says: '{address} does not become ready'
    symptom: DHCP, metadata or a router of this network is not set up.
    meaning: Another port answers for the address, or the link is down. With fe80::a9fe:a9fe it is a second DHCP agent of the network, which older releases take for an error.
    now:
      - '`ip netns exec NAMESPACE ip -6 address`: look for `dadfailed` or `tentative`'
      - For fe80::a9fe:a9fe update Neutron; else find the other holder, often an old namespace on another host
    prevent: Clean namespaces on hosts that leave.
    source: 'neutron: neutron/agent/linux/ip_lib.py (AddressNotReady)'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent.dhcp.agent [-] AddressNotReady: Failure waiting for address fe80::a9fe:a9fe to become ready: Duplicate address detected'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG neutron.agent.linux.ip_lib [-] Waiting for address fe80::1

  - id: neutron.tool-too-old
    severity: warning
    layer: host
    title: A tool of the host is too old for the agent, or not found
    pattern: /FAILED VERSION REQUIREMENT FOR DNSMASQ|Unable to determine dnsmasq version|version check for Open vSwitch with \w{1,10} support|Unable to determine \w{1,10} version for Open vSwitch|Option "\w{1,20}" must be supported by command|dhcp_release6 is not present on this system/
    hints:
      - FAILED VERSION REQUIREMENT FOR DNSMASQ
      - Unable to determine dnsmasq version
      - 'version check for Open vSwitch with '
      - ' version for Open vSwitch'
      - '" must be supported by command'
      - dhcp_release6 is not present on this system
    says: a tool of the host is too old for the agent, or not found
    symptom: The agent ends, or DHCP or tunnels work in part.
    meaning: dnsmasq, Open vSwitch with its module, or iproute lacks what this release needs. "Unable to determine" also means that the tool is not installed, or that the root helper may not run it. dhcp_release6 is in the package dnsmasq-utils.
    now:
      - Install them from the same repository as Neutron; `neutron-sanity-check` with the files of the agent tests them
    prevent: Upgrade them with Neutron.
    source: 'Neutron 2014.1: agent/linux/dhcp.py, agent/linux/ovs_lib.py; Neutron Queens: plugins/ml2/drivers/linuxbridge/agent/linuxbridge_neutron_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] FAILED VERSION REQUIREMENT FOR DNSMASQ. DHCP AGENT MAY NOT RUN CORRECTLY!
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] dnsmasq version 2.90

  - id: neutron.helper-died
    vague: true
    severity: warning
    layer: service
    title: A helper of an agent died
    pattern: /(?<name>\S+) for (?<kind>\w+) with uuid (?<id>\S+) not found\. The process should not have died/
    hints: [The process should not have died]
    says: '{name} of a {kind} died'
    symptom: A network loses DHCP, metadata or the failover of its router for up to a minute.
    meaning: dnsmasq, haproxy or keepalived was killed or could not start; the agent starts it again.
    now:
      - '`journalctl -b | grep -e dnsmasq -e haproxy -e oom`'
      - 'Again and again: start it by hand in the namespace and read why'
    prevent: 'Memory left for the helpers: each network has its own.'
    source: 'neutron: neutron/agent/linux/external_process.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.agent.linux.external_process [None req-0f0f1e1e admin] dnsmasq for dhcp with uuid 3fa8 not found. The process should not have died
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG neutron.agent.linux.external_process [None req-0f0f1e1e admin] dnsmasq for 3fa8 started
