# Agents of Pacemaker for routes, link monitoring, ping and port blocking.

signatures:
  - id: pacemaker.source-address-not-here
    severity: warning
    layer: cluster
    title: The source address is not on this host
    pattern: /hence can not make it a preferred source address|thus can not be preferred source address|to the preferred source IP address!/
    hints:
      - hence can not make it a preferred source address
      - thus can not be preferred source address
      - to the preferred source IP address!
    says: the source address is not on this host
    symptom: The resource does not start, and neither does what depends on it.
    meaning: IPsrcaddr only changes routes. The address itself must come first from IPaddr2 on the same host, and the parameter is `ipaddress`, not `ip`.
    now:
      - '`pcs resource group add GROUP ADDRESS SOURCE_ADDRESS`, in this order'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: IPaddr2 before IPsrcaddr in one group.
    source: 'resource-agents: heartbeat/IPsrcaddr'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: We are not serving [192.0.2.10], hence can not make it a preferred source address'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: The preferred source address is 192.0.2.10'

  - id: pacemaker.source-route-not-replaced
    severity: warning
    layer: cluster
    title: IPsrcaddr cannot replace the route
    pattern: "/ERROR: command 'ip route (?:replace|change) .{0,200}' failed/"
    hints: [command 'ip route replace, command 'ip route change]
    says: IPsrcaddr cannot replace the route
    symptom: The resource does not start, and neither does what depends on it.
    meaning: '`cidr_netmask` is not the prefix of the network, or the host has two matching routes or none by default. Routes of NetworkManager or DHCP have another `proto` or metric than the agent expects.'
    now:
      - '`ip route show`; run the command of the message by hand to see the answer, from the console: it changes a route'
      - '`pcs resource update RESOURCE cidr_netmask=PREFIX`, with that of the network and not 32'
    prevent: One static default route.
    source: 'resource-agents: heartbeat/IPsrcaddr'
    matches:
      - "Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: command 'ip route replace 192.0.2.10/32 dev eth0 src 192.0.2.10' failed"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: ip route replace 192.0.2.0/24 dev eth0'

  - id: pacemaker.route-unfit
    severity: warning
    layer: cluster
    title: The agent cannot set its route
    pattern: '/Failed to add network route: |(?:Network device|Source address) \S{1,200} appears not to be available on this system|Gateway address \S{1,200} is unreachable|Address family detection requires a numeric/'
    hints:
      - 'Failed to add network route: '
      - appears not to be available on this system
      - 'Gateway address '
      - Address family detection requires a numeric
    says: the agent cannot set its route
    symptom: The resource does not start, and neither does what depends on it.
    meaning: The address or interface that the route needs is not on this host yet, or the host has that route already from its network configuration. `destination=default` needs `family=ip4` or `ip6`.
    now:
      - '`ip route; ip -br addr`; put the route after the address into one group'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Only Pacemaker sets this route.
    source: 'resource-agents: heartbeat/Route'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: Gateway address 192.0.2.1 is unreachable.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: Gateway address 192.0.2.1 is set'

  - id: pacemaker.link-monitor-unfit
    severity: warning
    layer: cluster
    title: The monitor of a link does not find its interface or sees no traffic
    pattern: '/Do not specify a virtual interface|the interface parameter\) is mandatory|(?:ERROR: |WARNING: |reason:|reason=''|'' \()Monitoring of \S{1,200} failed(?:\.|, \d{1,3} retries left)/'
    hints:
      - Do not specify a virtual interface
      - the interface parameter) is mandatory
      - ': Monitoring of '
      - 'reason:Monitoring of '
      - "reason='Monitoring of "
      - "' (Monitoring of "
    says: the monitor of a link does not find its interface or sees no traffic
    symptom: Resources with a rule on this link leave the host or do not start.
    meaning: The link is down, or it is quiet and no neighbour answers ARP. `interface` must be a real one, with the same name on all members.
    now:
      - '`ip -br link; crm_mon -1A`: the attribute ethmonitor-INTERFACE must be 1'
      - 'On a quiet network: `pcs resource update RESOURCE link_status_only=true`'
    prevent: The same names of interfaces on all members.
    source: 'resource-agents: heartbeat/ethmonitor'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: WARNING: Monitoring of link failed, 4 retries left.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: Monitoring of link succeeded'

  - id: pacemaker.ping-unfit
    severity: warning
    layer: cluster
    title: The ping resource has no hosts that it can ask
    pattern: /Empty host_list\.|Ambiguous IP versions in host_list|is less than failure_score\(|Unexpected result for '\S{0,30}ping/
    hints:
      - Empty host_list.
      - Ambiguous IP versions in host_list
      - is less than failure_score(
      - Unexpected result for '
    says: the ping resource has no hosts that it can ask
    symptom: Resources with a rule on the ping stop or do not start.
    meaning: '`host_list` is empty, has commas in place of blanks, mixes IPv4 and IPv6, or has names that do not resolve. Less than failure_score: too few of the hosts answer.'
    now:
      - '`pcs resource update RESOURCE host_list="192.0.2.1 192.0.2.2"`; `ping -c1` each from every member'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Addresses of routers in host_list.
    source: 'Pacemaker: agents/ocf/ping.in'
    audit: [PC68]
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: Empty host_list.  Please specify some nodes to ping'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: host_list is 192.0.2.1'

  - id: pacemaker.no-connectivity
    severity: warning
    layer: cluster
    title: The ping resource reaches none of its hosts
    pattern: '/[\w-]{1,60}\s{1,60}: 0\s{1,40}: Connectivity is lost/'
    hints: [': Connectivity is lost']
    says: a member reaches none of the hosts that it pings
    symptom: Resources with a rule on this attribute leave the member; when all members have 0, they run nowhere.
    meaning: '`host_list` of ocf:pacemaker:ping names an address that does not answer: a wrong one, the floating address itself, or a gateway that drops pings.'
    now:
      - '`pcs resource config` for `host_list`; `ping -c1 ADDRESS` from each member'
    prevent: Several hosts in `host_list` that are always up.
    source: 'Pacemaker: crm_mon(8), ocf:pacemaker:ping; https://github.com/rozofs/rozofs/issues/120'
    matches:
      - '2026-11-21T12:03:04.123456789Z     + pingd                             : 0             : Connectivity is lost'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     + pingd                             : 1000'

  - id: pacemaker.port-block-unfit
    severity: warning
    layer: cluster
    title: The agent that blocks a port cannot do so
    pattern: /Tickles are only useful with action=unblock|The tickle dir doesn't exist|No firewall tool available/
    hints:
      - Tickles are only useful with action=unblock
      - The tickle dir doesn't exist
      - No firewall tool available
    says: the agent that blocks a port cannot do so
    symptom: The resource does not start, and neither does what depends on it.
    meaning: portblock needs iptables or nft, and `protocol`, `portno` and `action`. `tickle_dir` belongs to the resource that unblocks, on a file system that is mounted before it.
    now:
      - 'Order the group: block, file system, address, service, unblock'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Try a failover with a connected client.
    source: 'resource-agents: heartbeat/portblock'
    matches:
      - "Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: The tickle dir doesn't exist!"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: The tickle dir is /srv/tickle'
