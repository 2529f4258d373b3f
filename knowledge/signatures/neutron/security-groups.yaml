# Security groups of Neutron, and iptables, ipset and ebtables below them.

signatures:
  - id: neutron.port-security-off
    severity: warning
    layer: service
    title: Security groups or address pairs are asked for without port security
    pattern: /Port [Ss]ecurity must be enabled (?:and port must have an IP address|in order to have allowed address pairs)|Port has security group associated\. Cannot disable/
    hints: ['ecurity must be enabled ', Port has security group associated]
    says: port security and the settings of a port do not fit
    symptom: The port or instance cannot be created or changed.
    meaning: Security groups need port security and an address. The network has port security off or no subnet, or it is switched off while groups remain. Networks made before `port_security` was added to `[ml2] extension_drivers` may lack it too.
    now:
      - '`openstack network show NETWORK -c port_security_enabled -c subnets`'
      - 'To switch it off: `openstack port set --no-security-group --no-allowed-address --disable-port-security PORT`'
    prevent: Name no security group on networks without port security.
    source: 'neutron-lib: neutron_lib/exceptions/port_security.py, neutron_lib/exceptions/allowedaddresspairs.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Port security must be enabled and port must have an IP address in order to use security groups.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Port 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f could not be found.

  - id: neutron.group-in-use
    severity: warning
    layer: service
    title: A security group is still in use
    pattern: /Security Group (?<group>[0-9a-f-]{36}) in use/
    hints: ['Security Group ']
    says: security group {group} is in use
    symptom: The group, or the stack that holds it, cannot be deleted.
    meaning: A port still has it, often one left from an instance or a load balancer.
    now:
      - '`openstack port list --security-group GROUP`'
      - '`openstack port unset --security-group GROUP PORT`, or delete the port'
    prevent: Delete ports before their groups.
    source: 'neutron: neutron/extensions/securitygroup.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ConflictException: 409: Security Group 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f in use.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Security Group 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f does not exist

  - id: neutron.default-group-fixed
    severity: info
    layer: service
    title: The default security group cannot be removed or renamed
    pattern: /(?:Removing|Updating) default security group not allowed|Insufficient rights for removing default security group|Default security group already exists/
    hints:
      - ' default security group not allowed'
      - Insufficient rights for removing default security group
      - Default security group already exists
    says: the default security group cannot be removed or renamed
    symptom: The request is refused.
    meaning: Each project has one, and Neutron makes it anew when it is missing.
    now:
      - Change its rules, or give instances other groups. As admin remove it after its project is gone
    prevent: Leave it out of templates.
    source: 'Neutron: extensions/securitygroup.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Insufficient rights for removing default security group.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Created default security group

  - id: neutron.rule-ports
    severity: warning
    layer: service
    title: A rule of a security group has ports that do not fit its protocol
    pattern: /Must also specifi?y protocol if port range is given|port_range_min must be <= port_range_max|Invalid value for ICMP |is provided but ICMP type \(port-range-min\) is missing|(?:Ports|Port range) cannot be specified for protocol|Security group rule protocol \S{1,30} not supported/
    hints:
      - y protocol if port range is given
      - port_range_min must be <= port_range_max
      - 'Invalid value for ICMP '
      - is provided but ICMP type (port-range-min) is missing
      - ' cannot be specified for protocol'
      - 'Security group rule protocol '
    says: a rule of a security group has ports that do not fit its protocol
    symptom: The rule is not made.
    meaning: Ports go with tcp, udp and sctp, the lower one first. For ICMP the two numbers are type and code; for "any" leave them out rather than writing -1.
    now:
      - '`openstack security group rule create --protocol tcp --dst-port 22 GROUP`; for ping only `--protocol icmp`'
    prevent: Leave out what means any.
    source: 'Neutron: extensions/securitygroup.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] For TCP/UDP protocols, port_range_min must be <= port_range_max
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | port_range_min | 22 |

  - id: neutron.rule-remote
    severity: warning
    layer: service
    title: A rule of a security group names its other side wrongly
    pattern: /Only (?:one of )?remote_ip_prefix or remote_group_id|Conflicting value ethertype \w{1,10} for CIDR|Invalid ethertype \w{1,10} for protocol/
    hints: [remote_ip_prefix or remote_group_id, 'Conflicting value ethertype ', 'Invalid ethertype ']
    says: a rule of a security group names its other side wrongly
    symptom: The rule is not made.
    meaning: It takes a range or a group, not both. The ethertype is IPv4 unless another is named.
    now:
      - For an IPv6 range add `--ethertype IPv6`; make two rules for a range and a group
    prevent: One rule for each family.
    source: 'Neutron: extensions/securitygroup.py, agent/linux/openvswitch_firewall/firewall.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Conflicting value ethertype IPv4 for CIDR ::/0
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | remote_ip_prefix | 0.0.0.0/0 |

  - id: neutron.firewall-driver-unfit
    severity: warning
    layer: service
    title: The firewall driver does not fit the other settings
    pattern: /Driver configuration do(?:es)?n't match with enable_security_group|Firewall driver iptables_hybrid is not compatible with trunk ports|Only the NoopFirewallDriver is supported/
    hints:
      - n't match with enable_security_group
      - Firewall driver iptables_hybrid is not compatible with trunk ports
      - Only the NoopFirewallDriver is supported
    says: the firewall driver does not fit the other settings
    symptom: Security groups filter nothing, or the agent ends.
    meaning: enable_security_group is true with no driver or the noop one, or the reverse. From neutron-server that warning does no harm, as only the agents filter. Trunks need the driver openvswitch; the agent for macvtap has only noop.
    now:
      - Write `enable_security_group = true` and `firewall_driver` in [securitygroup] of the file that the agent is started with
      - Instances must be moved or rebooted hard to change from iptables_hybrid
    prevent: Set the two together.
    source: 'Neutron 2014.1: agent/securitygroups_rpc.py; Neutron: services/trunk/drivers/openvswitch/agent/driver.py, plugins/ml2/drivers/macvtap/agent/macvtap_neutron_agent.py'
    audit: [OS41]
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Driver configuration doesn't match with enable_security_group
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Init firewall settings (driver=openvswitch)

  - id: neutron.port-without-tag
    severity: warning
    layer: service
    title: The firewall of the agent finds a port without its VLAN
    pattern: /Cannot get tag for port (?<port>\S{1,20}) from its other_config/
    hints: [Cannot get tag for port]
    says: port {port} has no local VLAN yet
    symptom: The rules of this port are not set, and it passes nothing.
    meaning: 'The agent has not wired the port: it was just plugged again, as at a reboot of the instance, or its binding failed. Once is a race that the next round mends.'
    now:
      - '`ovs-vsctl get Port PORT tag other_config`; `openstack port show ID -c binding_vif_type`'
      - 'It stays so: restart the agent'
    prevent: Nothing.
    source: 'neutron: neutron/agent/linux/openvswitch_firewall'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent.linux.openvswitch_firewall.firewall [-] OVSFWTagNotFound: Cannot get tag for port tap1bad3ac7-90 from its other_config: {}'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 INFO neutron.agent.securitygroups_rpc [-] Preparing filters for devices

  - id: neutron.rules-file-refused
    severity: warning
    layer: network
    title: iptables-restore refuses its input
    pattern: '/^ip6?tables-restore(?:: line \d+ failed|[^\n]{0,200}(?:unable to initialize table|No chain\/target\/match by that name))/'
    hints: [tables-restore]
    instead: [neutron.rules-refused]
    says: iptables-restore refuses its input
    symptom: The rules of that table stay as they were; at a boot, there are none.
    meaning: 'The line that is named is often only the COMMIT of the table. A rule above it needs a kernel module, a chain or an ipset that is missing; modules also lack after a kernel update without a reboot, and in containers. "Unable to initialize table": not root, or no module. Or nft and legacy are mixed.'
    now:
      - 'Give the rules to `iptables` one by one: it names the wrong one'
      - '`iptables -V`; `ls /lib/modules/$(uname -r)`'
    prevent: '`iptables-restore --test FILE` after each change.'
    source: iptables-restore(8)
    matches:
      - '2026-11-21T12:03:04.123456789Z iptables-restore: line 12 failed'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent.linux.utils [-] Exit code: 1; Stderr: iptables-restore: line 12 failed'

  - id: neutron.rules-refused
    severity: critical
    layer: network
    title: iptables refuses the firewall rules of a program
    pattern: '/IPTablesManager\.apply failed|ip6?tables-restore: line (?<line>\d+) failed|ip6?tables-restore.*(?:unable to initialize table|No chain\/target\/match by that name)/'
    hints: [IPTablesManager.apply failed, tables-restore]
    programs: /neutron|nova|oslo/
    vague: true
    says: iptables refuses the firewall rules
    symptom: The rules are not changed. With Neutron or Nova, instances on this host are not reached, or not protected.
    meaning: The words of iptables-restore say why. Often two kinds of iptables are mixed (nft and legacy), or a module of the kernel is missing (xt_set, xt_mark; for ip6tables, IPv6 is off). Else one rule of a security group is not valid for iptables, or another program changed the chains.
    now:
      - '`iptables -V; update-alternatives --display iptables`: one kind for all programs and containers'
      - '`modprobe -a br_netfilter ip_set xt_set` on the host itself; restart the agent'
      - The refused rules stand in the log beside this line; try them with `iptables-restore --test FILE`
    prevent: No firewalld or ufw on hosts of Neutron.
    source: 'neutron: neutron/agent/linux/iptables_manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.agent.linux.iptables_manager [req-0f0f1e1e admin] IPTablesManager.apply failed to apply the following set of rules
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG neutron.agent.linux.iptables_manager [req-0f0f1e1e admin] IPTablesManager.apply completed with success

  - id: neutron.firewall-busy
    severity: warning
    layer: network
    title: Another program holds the firewall
    pattern: /Another app is currently holding the xtables lock/
    hints: [holding the xtables lock]
    says: another program changes the firewall at the same time
    symptom: Rules of new instances come late or not.
    meaning: Docker, kube-proxy or scripts call iptables all the time.
    now:
      - '`lsof /run/xtables.lock`: who holds it'
      - Restart the agent if rules are missing
    prevent: Nothing else with iptables on these hosts.
    source: 'iptables(8): -w; neutron: iptables_manager.py'
    atLeast: 3
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.agent.linux.utils [req-0f0f1e1e admin] Another app is currently holding the xtables lock. Perhaps you want to use -w
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG neutron.agent.linux.utils [req-0f0f1e1e admin] iptables-save took 1 s

  - id: neutron.iptables-module-missing
    severity: warning
    layer: host
    title: A table, match or target of the firewall is refused
    pattern: '/Couldn''t load (?:match|target) `(?:physdev|set|conntrack|comment|mac|CT|CHECKSUM|CONNMARK)''|unknown option "--among-src"|Extension (?:physdev|set|CT|CHECKSUM) revision \d not supported|ebtables v[\d.]+ \(nf_tables\): +(?:RULE_\w+|CHAIN_\w+) failed|tables-save v[\d.]+ ?(?:\(legacy\))?: Cannot initialize/'
    hints:
      - tables-save v
      - ebtables v
      - Couldn't load match
      - Couldn't load target
      - '"--among-src"'
      - ' not supported, missing kernel'
    says: a table, match or target of the firewall is refused
    symptom: Rules of security groups or routers are not applied.
    meaning: The module (ip_tables, xt_physdev, xt_set, ebt_among) is not installed or cannot be loaded from the container, or the tools for nftables lack what the legacy ones have.
    now:
      - On the host install the extra modules of the running kernel, and `modprobe` the one named
      - '`iptables --version`: host and container must use the same kind, legacy or nf_tables'
      - 'For --among-src: `update-alternatives --set ebtables /usr/sbin/ebtables-legacy`, and restart the agent'
    prevent: Load these modules at boot.
    source: the text of iptables and ebtables
    instead: [system.file-missing, system.option-unknown]
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] Stderr: iptables-save v1.8.4 (legacy): Cannot initialize: iptables who? (do you need to insmod?)'
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] Stderr: ebtables v1.8.4 (nf_tables):  RULE_APPEND failed (Invalid argument): rule in chain neutronMAC-tap1'
      - "2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] iptables-restore v1.8.4 (nf_tables): Couldn't load match `physdev':No such file or directory"
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] -m physdev --physdev-out tap1

  - id: neutron.ebtables-missing
    severity: warning
    layer: service
    title: The kernel has not loaded a table of ebtables
    pattern: /kernel doesn't support the ebtables '?(?<table>\w{1,10})'? table/
    hints: [support the ebtables]
    says: the table {table} of ebtables is missing
    symptom: The Linux bridge agent fails, and ports stay down.
    meaning: Its module is not loaded, and a container cannot load it.
    now:
      - 'On the host: `modprobe ebtable_nat` (`ebtable_filter` for the table filter); restart the agent'
    prevent: Name the module in /etc/modules-load.d.
    source: https://github.com/sapcc/helm-charts/pull/2506
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The kernel doesn't support the ebtables 'nat' table.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ebtables -t nat -L

  - id: neutron.bridge-filter-off
    severity: warning
    layer: host
    title: The kernel does not filter on bridges
    pattern: /Kernel module br_netfilter is not loaded|cannot stat \/proc\/sys\/net\/bridge\/bridge-nf-call-|Please ensure that netfilter options for bridge are enabled/
    hints:
      - netfilter options for bridge
      - br_netfilter is not loaded
      - /proc/sys/net/bridge/bridge-nf-call-
    says: br_netfilter is not loaded, or switched off
    symptom: Security groups made with iptables have no effect, or the agent fails.
    meaning: 'The module `br_netfilter` is not loaded; without it the settings `net.bridge.*` do not exist. "Please ensure": one of `net.bridge.bridge-nf-call-*` is 0.'
    now:
      - '`modprobe br_netfilter`'
      - '`sysctl -w net.bridge.bridge-nf-call-iptables=1 net.bridge.bridge-nf-call-ip6tables=1`; restart the agent'
    prevent: '`br_netfilter` in a file under /etc/modules-load.d.'
    source: 'neutron: neutron/agent/linux/iptables_firewall.py; the words of sysctl: github.com/chris-short/rak8s/issues/13'
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING neutron.agent [-] Please ensure that netfilter options for bridge are enabled to provide working security groups.
      - 2026-11-21 12:03:04.123 7 WARNING neutron.agent.linux.iptables_firewall [-] Kernel module br_netfilter is not loaded.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z net.bridge.bridge-nf-call-iptables = 1

  - id: neutron.ipset-stuck
    severity: warning
    layer: host
    title: A set of addresses is full or still in use
    pattern: '/Hash is full, cannot add more elements|Set cannot be destroyed: it is in use by a kernel component/'
    hints:
      - Hash is full, cannot add more elements
      - 'Set cannot be destroyed: it is in use by a kernel component'
    says: a set of addresses is full or still in use
    symptom: Rules that name a remote group lack members, or the agent syncs again and again.
    meaning: A set has room for 65536 addresses. One cannot go while a rule of iptables names it, as after a second agent or a saved rule set was loaded.
    now:
      - '`ipset list -t`; `iptables-save | grep SETNAME`'
      - Do not restore saved rules on hosts of Neutron; use ranges for very large groups
    prevent: Leave iptables to the agent.
    source: the text of ipset
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Stderr: ipset v7.1: Set cannot be destroyed: it is in use by a kernel component'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Running command: ipset destroy NIPv4'

  - id: neutron.no-ipset
    severity: critical
    layer: host
    title: The kernel lacks the sets that security groups use
    pattern: '/Kernel error received: set type not supported/'
    hints: [set type not supported]
    programs: /neutron/
    says: ipset cannot make a set of this type
    symptom: Ports stay down; instances end in ERROR.
    meaning: 'The module `ip_set_hash_net` is not there: a minimal kernel, one that was updated without a reboot, or a container that cannot load modules.'
    now:
      - '`modprobe -a ip_set_hash_net xt_set` on the host itself; restart the agent'
      - Or `enable_ipset = false` under [securitygroup]
    prevent: List the modules under /etc/modules-load.d.
    source: the message of ipset, as the error table of the ipset module of pyroute2 has it
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent.linux.utils [-] Exit code: 1; Stdin: ; Stdout: ; Stderr: ipset v7.19: Kernel error received: set type not supported'
    nearMisses:
      - "2026-11-21 12:03:04.123 7 DEBUG neutron.agent.linux.utils [-] Running command: ['ipset', 'create', '-exist', 'NIPv4a', 'hash:net']"
