# The IPaddr2 agent of Pacemaker and floating addresses.

signatures:
  - id: pacemaker.address-malformed
    severity: warning
    layer: cluster
    title: The floating address is no bare address
    pattern: '/IP address \[(?<address>[^\]]{0,80})\] not valid\.|Invalid broadcast address \[|Bogus netmask: \S/'
    hints: ['] not valid.', 'Invalid broadcast address [', 'Bogus netmask: ']
    says: the agent refuses the address {address}
    symptom: The resource does not start, and neither does what depends on it.
    meaning: '`ip` has a prefix, a name, a blank or typographic quotes in it. The prefix belongs into `cidr_netmask`, as a number.'
    now:
      - '`pcs resource update RESOURCE ip=192.0.2.10 cidr_netmask=24`; leave `broadcast` out'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Type addresses anew; do not paste them from a page.
    source: 'resource-agents: heartbeat/findif.sh'
    instead: [pacemaker.address-without-network]
    audit: [PC59]
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: IP address [192.0.2.10/24] not valid.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: IP address [192.0.2.10] is up'

  - id: pacemaker.netmask-malformed
    severity: warning
    layer: cluster
    title: The netmask of a floating address is none
    pattern: /Invalid netmask specification \[(?<mask>[^\]]{0,40})\]/
    hints: ['Invalid netmask specification [']
    says: cidr_netmask is {mask}
    symptom: The address comes up on no member.
    meaning: '`cidr_netmask` is a bare number: 1 to 32 for IPv4, up to 128 for IPv6, without a slash.'
    now:
      - '`pcs resource update RESOURCE cidr_netmask=24`, with the prefix that `ip -br addr` shows for that network'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: '`pcs resource debug-start RESOURCE` shows what the agent says.'
    source: 'resource-agents: heartbeat/findif.sh; seen with resource-agents 4.16.0'
    instead: [pacemaker.address-without-network]
    audit: [PE34]
    matches:
      - 'Dec 27 12:51:29 ctl1 IPaddr2(vip)[7]: ERROR: Invalid netmask specification [/24].'
    nearMisses:
      - 'Dec 27 12:51:29 ctl1 IPaddr2(vip)[7]: INFO: Bringing device eth0 up'

  - id: pacemaker.address-label-too-long
    severity: warning
    layer: cluster
    title: The label of a floating address is too long
    pattern: /\] exceeds maximum character limit of 15/
    hints: ['] exceeds maximum character limit of 15']
    says: the label of a floating address is too long
    symptom: The resource does not start, and neither does what depends on it.
    meaning: The name of the interface, a colon and `iflabel` may have 15 characters together.
    now:
      - '`pcs resource update RESOURCE iflabel=` removes the label; `ip addr` shows the address without it'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: No iflabel, or a short one.
    source: 'resource-agents: heartbeat/IPaddr2'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: Interface label [enp175s0f1.200:public] exceeds maximum character limit of 15'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: Adding inet address 192.0.2.10/24 to device eth0 (with label eth0:vip)'

  - id: pacemaker.address-link-local
    severity: warning
    layer: cluster
    title: A link-local address has no interface
    pattern: /parameter is mandatory for a link local address/
    hints: [parameter is mandatory for a link local address]
    says: a link-local address has no interface
    symptom: The resource does not start, and neither does what depends on it.
    meaning: An address in fe80::/10 fits every interface, so the agent cannot choose one.
    now:
      - '`pcs resource update RESOURCE nic=INTERFACE`, or take a global address'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Global addresses for services.
    source: 'resource-agents: heartbeat/findif.sh'
    instead: [pacemaker.address-without-network]
    matches:
      - "Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: 'nic' parameter is mandatory for a link local address [fe80::10]."
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: Adding inet6 address fe80::10/64 to device eth0'

  - id: pacemaker.address-not-given
    severity: critical
    layer: cluster
    title: A floating address has no `ip` parameter
    # Not what the agent answers when it is run by hand.
    pattern: '/[Nn]ot configured(?: \(|: )IP address \(the ip parameter\) is mandatory/'
    hints: [(the ip parameter) is mandatory]
    says: a floating address has no `ip` parameter
    symptom: The address stays down.
    meaning: '`ip=` is missing, or was written after `op` or `meta`. The probe fails on every member, so Pacemaker also says that the resource may be active on all.'
    now:
      - '`pcs resource update VIP ip=ADDRESS`; `pcs resource cleanup VIP`'
    prevent: 'Create resources without `--force`: pcs then checks their parameters.'
    source: 'measured: an IPaddr2 resource without `ip` on three members'
    matches:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[8]:  notice: Result of probe operation for vip on ctl1: Not configured (IP address (the ip parameter) is mandatory)'
    nearMisses:
      - ocf-exit-reason:IP address (the ip parameter) is mandatory

  - id: pacemaker.address-without-network
    severity: critical
    layer: cluster
    title: The agent of a floating address finds no interface or netmask for it
    pattern: '/Unable to find nic or netmask|\[?findif\]? failed|(?:^ERROR: |(?:IPaddr|_(?:start|monitor|stop)_\d).{0,120})Device "(?<nic>[^"]+)" does not exist|Invalid parameter value: nic \[|Invalid (?:netmask specification|interface name) \[|Unknown interface \[(?<named>[^\]]{1,40})\]|Cannot use default route w\/o netmask/i'
    hints:
      - default route w/o netmask
      - Unknown interface [
      - Unable to find nic
      - findif
      - Device "
      - 'Invalid parameter value: nic'
      - Invalid netmask specification
      - Invalid interface name [
    # Run by hand, the agent writes its level where a log has the program.
    programs: /^ERROR$|IPaddr|lrmd|execd|pacemaker|vip/i
    # The stop that follows looks for the interface of no address.
    after:
      hints: [(the ip parameter) is mandatory]
      seconds: 2
    says: the agent finds no fitting interface or netmask for a floating address ({nic}{named})
    symptom: The address stays down.
    meaning: 'The agent takes the interface from the route to the address; without one, as when the interface is down, it needs to be told. `nic` must exist on every member, and `cidr_netmask` be that of the network. An address outside of the networks of the host needs both. "[findif] failed" also comes when `ip` is a name or has a prefix, or `cidr_netmask` is no bare number: the line of the agent before it tells.'
    now:
      - '`ip -br addr; ip route get VIP`: an address of that network on the host'
      - '`pcs resource update VIP nic=eth1 cidr_netmask=24`'
    prevent: '`nic` and `cidr_netmask` always; the same names of interfaces on all members.'
    source: 'resource-agents: heartbeat/IPaddr2, heartbeat/findif.sh'
    matches:
      - 'Dec 27 12:51:29 ERROR: Unable to find nic or netmask.'
      - '2026-11-21T12:03:04.123456789Z ERROR: Cannot use default route w/o netmask [10.0.0.9]'
      - 'Nov 21 12:03:04 ctl1 IPaddr2(vip)[7]: ERROR: Device "eth1" does not exist.'
      - 'Nov 21 12:03:04 ctl1 IPaddr2(vip)[7]: ERROR: Unknown interface [eth0] No such device.'
      - 'Nov 21 12:03:04 ctl1 IPaddr2(vip)[812]: ERROR: Invalid parameter value: nic [eth0] Calculated nic: [enp1s0]'
      - 'Nov 21 12:03:04 ctl1 IPaddr2(vip)[812]: ERROR: Unable to find nic or netmask.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Exit code: 1; Stdin: ; Stdout: ; Stderr: Device "qg-3fa85f64-57" does not exist.'
      - 2026-11-21T12:03:04.123456789Z Device "eth1" does not exist.
      - 'Nov 21 12:03:04 ctl1 IPaddr2(vip)[812]: INFO: Adding inet address 10.0.0.5/24 to device eth0'

  - id: pacemaker.address-several-routes
    severity: critical
    layer: cluster
    title: The agent of the floating address finds several routes
    pattern: /More than 1 routes match (?<address>[\da-f.:/]{2,49})/
    hints: [More than 1 routes match]
    says: several routes match {address}
    symptom: The address does not start, or its monitor fails after each start.
    meaning: Some releases of resource-agents (2024, 2025) refuse an address that two routes cover, mostly with IPv6. Later ones have mended it.
    now:
      - Update resource-agents; until then set `nic` and the `cidr_netmask` of the network, and remove the second route (`ip -6 route`)
    prevent: Try a failover after updates of the agents.
    source: https://github.com/ClusterLabs/resource-agents/issues/1963, https://github.com/ClusterLabs/resource-agents/issues/2109
    matches:
      - 2026-11-21T12:03:04.123456789Z ocf-exit-reason:More than 1 routes match fd00::4a/112. Unable to decide which route to use.
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 IPaddr2(vip)[812]: INFO: Bringing device eth0 up'

  - id: pacemaker.address-not-added
    severity: warning
    layer: cluster
    title: The kernel does not take the floating address
    pattern: '/(?:ERROR: |reason:|reason=''|'' \()Failed to add (?<address>\d{1,3}\.[\d.]{5,11}|[\da-f]{1,4}:[\da-f:]{2,36})(?:$|['')]| with error)|run_send_ua failed/'
    hints:
      - 'ERROR: Failed to add '
      - 'reason:Failed to add '
      - "reason='Failed to add "
      - "' (Failed to add "
      - run_send_ua failed
    says: the address {address} cannot be added
    symptom: The resource does not start, and neither does what depends on it.
    meaning: 'Permission denied for IPv6: it is switched off on the interface (disable_ipv6). Operation not permitted: a container without NET_ADMIN. File exists: the address is in the network configuration of the host too.'
    now:
      - '`journalctl -b | grep -B3 "Failed to add"` has the answer of `ip`; `ip -br addr; sysctl net.ipv6.conf.INTERFACE.disable_ipv6`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Only Pacemaker sets the floating address.
    source: 'resource-agents: heartbeat/IPaddr2'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: Failed to add 2001:db8::10'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: Failed to add ownership tag to vg0'

  - id: pacemaker.address-taken
    severity: critical
    layer: cluster
    title: Another host has the floating address
    pattern: /IPv[46] address collision (?<address>[\da-f.:]{2,45})/
    hints: [' address collision ']
    says: '{address} is in use on another host'
    symptom: The address does not start here.
    meaning: Likely the other member still has it, after a split without fencing; or it is set in the network configuration of a host, or was given to another machine.
    now:
      - '`arping -D -I NIC ADDRESS` names the MAC. If that is a member, first make sure that it no longer runs the resources'
      - Remove the address there; `pcs resource cleanup RESOURCE`
    prevent: Working fencing; keep the address out of DHCP and of the network configuration.
    source: 'resource-agents: heartbeat/IPaddr2; https://github.com/ClusterLabs/resource-agents/issues/1163'
    matches:
      - 'Nov 21 12:03:04 ctl1 IPaddr2(vip)[812]: ERROR: IPv4 address collision 10.4.0.5 [DAD]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 IPaddr2(vip)[812]: INFO: Adding inet address 10.4.0.5/24 to device eth0'

  - id: pacemaker.address-on-dead-link
    severity: warning
    layer: cluster
    title: The interface of the floating address is down
    pattern: /available, but device has status|available, but label missing/
    hints: ['available, but device has status', 'available, but label missing']
    says: the interface of the floating address is down
    symptom: The address is restarted or moved.
    meaning: The link went down, or a network manager set the interface up anew and took label or state with it.
    now:
      - '`ip -br link; journalctl -u NetworkManager -u systemd-networkd` at that time'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Maintenance mode before changes of the network.
    source: 'resource-agents: heartbeat/IPaddr2'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: IP 192.0.2.10 available, but device has status DOWN'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: IP status = ok, IP_CIP='

  - id: pacemaker.address-vanished
    severity: warning
    layer: cluster
    title: The floating address was removed behind Pacemaker
    pattern: /IP status = no, IP_CIP=/
    hints: ['IP status = no, IP_CIP=']
    says: the floating address was removed behind Pacemaker
    symptom: Clients lose the service for some seconds.
    meaning: The agent was to stop an address that was gone already. After a failed start that is ordinary. Else `netplan apply`, a restart of systemd-networkd or NetworkManager, or a DHCP renewal removed it.
    now:
      - '`journalctl -u systemd-networkd -u NetworkManager` at that time; updates restart them too'
      - Set `maintenance-mode=true` before you apply changes of the network
    prevent: Static addresses on members; no unattended restarts of the network.
    source: 'resource-agents: heartbeat/IPaddr2, ip_stop'
    atLeast: 3
    matches:
      - |
        Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: IP status = no, IP_CIP=
        Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: IP status = no, IP_CIP=
        Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: IP status = no, IP_CIP=
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: IP status = ok, IP_CIP='

  - id: pacemaker.address-not-announced
    severity: warning
    layer: cluster
    title: The floating address is not announced to its neighbours
    pattern: /Could not send gratuitous arps|Could not send ICMPv6 Unsolicited Neighbor|unrecognized arp_sender value/
    hints:
      - Could not send gratuitous arps
      - Could not send ICMPv6 Unsolicited Neighbor
      - unrecognized arp_sender value
    says: the floating address is not announced to its neighbours
    symptom: After a failover clients reach the former host until their ARP entry expires.
    meaning: The program of `arp_sender` is missing or lacks the right for raw sockets, or the interface has no ARP, as tunnels do.
    now:
      - '`arping -U -I INTERFACE -c 3 ADDRESS` on the host that has the address shows the error'
      - Install arping of iputils, then `pcs resource update RESOURCE arp_sender=iputils_arping`
    prevent: Try a failover from a client in the same network.
    source: 'resource-agents: heartbeat/IPaddr2'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: Could not send gratuitous arps: rc=1'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: /usr/libexec/heartbeat/send_arp -i 200 -r 5 eth0 192.0.2.10 auto not_used not_used'

  - id: pacemaker.address-cloned-wrongly
    severity: warning
    layer: cluster
    title: A cloned address cannot be set up
    pattern: '/unique_clone_address makes sense only with|LVS and load sharing (?:do not|not adv)|(?:ERROR: |reason:|reason=''|'' \()(?:firewall (?:setup|insert)|iptables) failed/'
    hints:
      - unique_clone_address makes sense only with
      - 'LVS and load sharing '
      - firewall setup failed
      - firewall insert failed
      - iptables failed
    says: a cloned address cannot be set up
    symptom: The resource does not start, and neither does what depends on it.
    meaning: A cloned IPaddr2 shares the load by rules of the firewall; older agents need CLUSTERIP, which nftables and new kernels lack. `unique_clone_address` needs `globally-unique=true`, and `lvs_support` excludes a shared address.
    now:
      - '`pcs resource unclone RESOURCE`: one address on one host, with a load balancer behind it'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Do not clone addresses.
    source: 'resource-agents: heartbeat/IPaddr2'
    audit: [PC77]
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: iptables failed'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: firewall setup done'

  - id: pacemaker.cloud-address-refused
    severity: warning
    layer: cluster
    title: The agent cannot move its address in AWS
    pattern: /Is this a EC2 instance\?|region needs to be set when using role-based| from 'aws'/
    hints: [Is this a EC2 instance?, region needs to be set when using role-based, " from 'aws'"]
    says: the agent cannot move its address in AWS
    symptom: The resource does not start, and neither does what depends on it.
    meaning: 'The role of the instance lacks the right (ec2:ReplaceRoute, ec2:DescribeRouteTables, ec2:AssignPrivateIpAddresses), or root has no profile with a region. The route must exist in the table already. No instance ID: an old agent does not speak IMDSv2, or a proxy is asked.'
    now:
      - 'As root on each member: `aws ec2 describe-route-tables`; correct the role, `profile` or `region`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same role for all members; a current resource-agents.
    source: 'resource-agents: heartbeat/aws-vpc-move-ip, awsvip'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: Instance ID not found. Is this a EC2 instance?'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: EC2: Moving IP address 192.0.2.10 to this host'
