# Defining and changing the virtual networks of libvirt.

signatures:
  - id: libvirt.name-unknown
    severity: warning
    layer: service
    title: libvirt has no network or pool of this name
    pattern: "/error: failed to get network '|error: failed to get pool '/"
    hints: ["error: failed to get network '", "error: failed to get pool '"]
    says: the network or pool is not found
    symptom: The command is refused.
    meaning: 'It was never defined, or is in the other connection: without root virsh asks qemu:///session.'
    now:
      - '`virsh -c qemu:///system net-list --all`, and `pool-list --all`'
      - 'The network default: `virsh net-define /usr/share/libvirt/networks/default.xml`, then `net-start` and `net-autostart`'
      - 'That file is missing: install libvirt-daemon-config-network (older Debian and Ubuntu: libvirt-daemon-system)'
    prevent: Set LIBVIRT_DEFAULT_URI=qemu:///system.
    source: the messages of libvirt 11.3
    vague: true
    matches:
      - "2026-11-21T12:03:04.123456789Z error: failed to get network 'default'"
      - "2026-11-21T12:03:04.123456789Z error: failed to get pool 'default'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Network default defined from default.xml

  - id: libvirt.network-inactive
    severity: warning
    layer: network
    title: A network of libvirt is not started
    pattern: '/(?:[Nn]etwork|网络) ''(?<name>[^'']{1,120})'' (?:is not active|未激活)|(?:no network with matching name|Netzwerk mit übereinstimmendem Namen|没有网络与名称) ''(?<other>[^'']{1,120})''|(?:error creating bridge interface|Unable to create bridge) virbr\d{1,3}: File exists|Network is already in use by interface|failed to create listening socket for 192\.168\.122\.1/'
    hints:
      - " 'default' "
      - bereinstimmendem Namen
      - Unable to create bridge virbr
      - creating bridge interface virbr
      - "' is not active"
      - no network with matching name
      - already in use by interface
      - socket for 192.168.122.1
    says: the libvirt network {name}{other} is off or not defined
    symptom: Virtual machines that use it do not start.
    meaning: 'It was never started or marked to start with the host, or is not defined in this connection (virsh without root asks qemu:///session). "In use" or "exists": another DNS server (bind, dnsmasq) has port 53, or the bridge or the range is taken.'
    now:
      - 'Not in `virsh -c qemu:///system net-list --all`: `virsh net-define /usr/share/libvirt/networks/default.xml`'
      - '`virsh net-list --all; virsh net-start NAME; virsh net-autostart NAME`'
      - 'It does not start: port 53 of its address is taken, or the range exists on another interface'
      - destructive: <<risk.traffic>>
        do: '"File exists": `ip link delete virbr0` first. An error of the firewall: `firewall_backend` in /etc/libvirt/network.conf'
    prevent: '`virsh net-autostart`. Nova does not need the network `default`.'
    source: 'libvirt: src/network/bridge_driver.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z Requested operation is not valid: network 'default' is not active"
      - '2026-11-21T12:03:04.123456789Z internal error: Network is already in use by interface ens3'
      - 2026-11-21T12:03:04.123456789Z 错误：所需操作无效：网络 'default' 未激活
      - '2026-11-21T12:03:04.123456789Z error: Unable to create bridge virbr0: File exists'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z network 'default' is active

  - id: libvirt.network-on
    severity: warning
    layer: service
    title: The virtual network runs already
    pattern: /network is already active/
    hints: [network is already active]
    says: the network is active already
    symptom: '`net-start` is refused.'
    meaning: Nothing is wrong. A change by `net-edit` counts only after the network was stopped.
    now:
      - destructive: <<risk.traffic>>
        do: '`virsh net-destroy NETWORK; virsh net-start NETWORK` cuts running guests off until they are started anew; `virsh net-update` changes DHCP without that'
    prevent: Scripts ask `virsh net-info` first.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: network is already active'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Network default started

  - id: libvirt.network-twice
    severity: warning
    layer: service
    title: A network or filter of this name exists with another id
    pattern: "/operation failed: (?:network|filter) '[^']{1,100}' already exists with uuid|network '[^']{1,100}' is already defined with uuid/"
    hints: [is already defined with uuid, "operation failed: network '", "operation failed: filter '"]
    says: the name is defined with another UUID
    symptom: The definition is refused.
    meaning: 'The XML has no `<uuid>`, or another one, so libvirt takes it for a second object of that name. For filters of Nova two starts raced. "Already defined": a copy with a new name kept the old UUID.'
    now:
      - Change it with `virsh net-edit NAME` or `virsh nwfilter-edit NAME`, or put the UUID from the message into the file. With Nova try again
    prevent: Keep the UUID in the file.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: operation failed: network 'lan' is already defined with uuid 7c1e0a52-93b4-4d6e-8f10-2a5b6c7d8e9f"
      - "2026-11-21T12:03:04.123456789Z error: operation failed: network 'default' already exists with uuid 5c1d7a90"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Network default defined from default.xml

  - id: libvirt.network-described-wrongly
    severity: warning
    layer: network
    title: The parts of a virtual network do not fit its mode
    pattern: /is not entirely within network|> element in network \S{1,200} with forward mode|bridge delay\/stp|forwarding requested, but no IP address provided|specify a bridge name or a forward dev, but not both/
    hints:
      - is not entirely within network
      - '> element in network'
      - bridge delay/stp
      - forwarding requested, but no IP address provided
      - specify a bridge name or a forward dev, but not both
    says: the XML of the network is refused
    symptom: The network is not defined.
    meaning: "With `<forward mode='bridge'/>` the bridge is that of the host: libvirt takes only its name, and no `<ip>`, `<mac>`, stp or delay. NAT and route need an `<ip>`, with one DHCP range inside its subnet."
    now:
      - For a bridge of the host leave only name, `<forward mode='bridge'/>` and `<bridge name='br0'/>`
      - For NAT change address and range together
    prevent: Start from the examples of libvirt for that mode.
    source: the messages of libvirt 11.3
    instead: [libvirt.xml-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: range 10.2.0.2 - 10.2.0.9 is not entirely within network 10.1.0.1/24'
      - 2026-11-21T12:03:04.123456789Z Unsupported <ip> element in network lan with forward mode='bridge'
      - '2026-11-21T12:03:04.123456789Z error: XML error: bridge delay/stp/zone options only allowed in open, route, nat, and isolated mode'
      - "2026-11-21T12:03:04.123456789Z error: XML error: nat forwarding requested, but no IP address provided for network 'lan'"
      - 2026-11-21T12:03:04.123456789Z can specify a bridge name or a forward dev, but not both
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Network lan defined from lan.xml

  - id: libvirt.network-addresses
    severity: warning
    layer: service
    title: The addresses of a virtual network do not fit together
    pattern: /bad prefix -?\d{1,3} for network|has an invalid netmask or IP address|cannot have both a prefix and a netmask|range \S{1,45} - \S{1,45} is reversed|of range \S{1,45} - \S{1,45} in network \S{1,50} is the (?:broadcast|network) address|no family specified for non-IPv4 address|Multiple IPv[46] dhcp sections found|unreachable static route gateway|Invalid address '[^']{1,50}' in network/
    hints:
      - 'bad prefix '
      - has an invalid netmask or IP
      - both a prefix and a netmask
      - ' is reversed'
      - is the broadcast address
      - is the network address
      - no family specified for
      - dhcp sections found
      - unreachable static route gateway
      - Invalid address '
    says: the addresses of a virtual network do not fit together
    symptom: The network is not defined, or does not start.
    meaning: "`address` is that of the host, without /24; beside it stands either `prefix='24'` or `netmask='255.255.255.0'`. The range goes upward and leaves out the first and last address of the subnet. IPv6 needs `family='ipv6'`. One subnet of each family may have DHCP, and a gateway must lie in a subnet of the network."
    now:
      - '`virsh net-edit NETWORK`, or mend the file; `hastack audit FILE` shows the line'
    prevent: Begin from `virsh net-dumpxml default`.
    source: 'libvirt: conf/network_conf.c, util/virsocketaddr.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: bad prefix -1 for network 10.9.0.1 when checking range 10.9.0.2 - 10.9.0.9'
      - "2026-11-21T12:03:04.123456789Z error: internal error: bridge 'virbr1' has an invalid netmask or IP address"
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: Network 'x' IP address cannot have both a prefix and a netmask"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z the order is reversed

  - id: libvirt.network-without-bridge
    severity: warning
    layer: network
    title: A network in the mode bridge names no bridge
    pattern: /uses a direct mode, but has no forward dev/
    hints: ['uses a direct mode, but has no forward dev']
    says: the network has neither bridge nor interface
    symptom: Guests on it do not start.
    meaning: Without `<bridge name>` libvirt takes it for macvtap, and finds no interface for that.
    now:
      - "`virsh net-edit NETWORK`: add `<bridge name='br0'/>`; stop and start the network"
    prevent: Start from the examples of libvirt for that mode.
    source: the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z network 'lan' uses a direct mode, but has no forward dev and no interface pool
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <forward mode='bridge'/>

  - id: libvirt.bridge-name-taken
    severity: warning
    layer: network
    title: Another network of libvirt has this bridge
    pattern: /bridge name '(?<bridge>[^']{1,200})' already in use/
    hints: ["' already in use"]
    says: the bridge {bridge} belongs to another network
    symptom: The network is not defined.
    meaning: The XML was copied from another network, which need not be active.
    now:
      - '`virsh net-list --all`; take another `<bridge name>`, or leave it out, and also change name, uuid, mac and addresses'
    prevent: Write new networks from a short template.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: bridge name 'virbr0' already in use"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <bridge name='virbr1' stp='on'/>

  - id: libvirt.bridge-name-long
    severity: warning
    layer: service
    title: The name of a bridge is too long
    pattern: '/(?:error creating bridge interface|Unable to create bridge) (?<name>\S{16,100}): Numerical result out of range|Network interface name ''[^'']{16,100}'' is too long/'
    hints: [error creating bridge interface, Network interface name ']
    says: the name of a bridge is too long
    symptom: The network does not start.
    meaning: Linux allows 15 characters, and libvirt does not check it when the network is defined.
    now:
      - '`virsh net-edit NETWORK`: shorten `<bridge name>`, or leave it out'
    prevent: Let libvirt name bridges.
    source: 'libvirt: util/virnetdevbridge.c, util/virnetdev.c; seen with libvirt 11.3'
    instead: [libvirt.bridge-not-made]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: error creating bridge interface virbr-management-net: Numerical result out of range'
      - "2026-11-21T12:03:04.123456789Z error: Network interface name 'virbr-management-net' is too long: Numerical result out of range"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z error creating bridge interface virbr0: File exists'

  - id: libvirt.virtualport-unfit
    severity: warning
    layer: service
    title: A virtualport does not fit the network of libvirt
    pattern: /<virtualport type='[\w.]{1,20}'> not supported for network '(?<network>[^']{1,100})'/
    hints: ["'> not supported for network '"]
    says: a virtualport does not fit the network of libvirt
    symptom: The guest does not start.
    meaning: Open vSwitch is named on a network with NAT, route or macvtap, or with no `<forward>`. It needs `<forward mode='bridge'/>` and its own bridge.
    now:
      - '`virsh net-edit NETWORK`, or remove `<virtualport>` from the card with `virsh edit NAME`'
    prevent: One network of libvirt for each bridge of Open vSwitch.
    source: 'libvirt: network/bridge_driver.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unsupported configuration: <virtualport type='openvswitch'> not supported for network 'default' which uses IP forwarding"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <virtualport type='openvswitch'/>

  - id: libvirt.dhcp-entry
    severity: warning
    layer: network
    title: A fixed address cannot be added to or taken from a network
    pattern: /an existing dhcp host entry in network/
    hints: [an existing dhcp host entry in network]
    says: the DHCP entry is there already, or is not
    symptom: '`virsh net-update` is refused.'
    meaning: MAC, name and address must each be new for `add`. The running and the stored network can differ.
    now:
      - '`virsh net-dumpxml NETWORK`, and with `--inactive`; use `modify`, or `delete` and `add`, with `--live --config`'
    prevent: Always give `--live --config`.
    source: the messages of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: there is an existing dhcp host entry in network 'default'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Updated network default persistent config and live state

  - id: libvirt.network-update
    severity: warning
    layer: service
    title: net-update cannot make this change
    pattern: /dhcp ranges cannot be modified|couldn't locate (?:a matching|an existing) dhcp (?:host|range) entry|unrecognized section name '|can't update '\w{1,20}' section of network/
    hints:
      - dhcp ranges cannot be modified
      - couldn't locate a
      - unrecognized section name '
      - "' section of network"
    says: net-update cannot make this change
    symptom: The network stays as it is.
    meaning: A range is deleted and added, not modified. An entry must match one that is there, in the running or in the stored network. The sections are `ip-dhcp-host`, `ip-dhcp-range` and `dns-host`; address, bridge and mode cannot be changed so.
    now:
      - destructive: <<risk.traffic>>
        do: '`virsh net-dumpxml NETWORK`, also with `--inactive`. For the rest: `net-edit`, `net-destroy`, `net-start`, which cuts running guests off until they are started anew'
    prevent: Always give `--live --config`.
    source: 'libvirt: conf/network_conf.c, tools/virsh-network.c; seen with libvirt 11.3'
    instead: [libvirt.dhcp-entry, libvirt.function-absent]
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Operation not supported: dhcp ranges cannot be modified, only added or deleted'
      - "2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: couldn't locate a matching dhcp host entry in network 'n1'"
      - "2026-11-21T12:03:04.123456789Z error: unrecognized section name 'dhcp-host'"
      - "2026-11-21T12:03:04.123456789Z error: this function is not supported by the connection driver: can't update 'ip' section of network 'default'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z couldn't locate a file
