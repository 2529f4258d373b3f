# Interfaces as netplan, ifup and NetworkManager set them up.

signatures:
  - id: network.netplan-refused
    severity: warning
    layer: network
    title: Netplan refuses a file
    pattern: '/\/netplan\/\S{1,100}: (?:Error in network definition|Invalid YAML)|Error in network definition:? \S/'
    hints: [Error in network definition, ': Invalid YAML']
    says: Netplan refuses a file
    symptom: The host or its instances have no network there.
    meaning: A line is indented wrongly or with a tab, an address lacks its /24, a list lacks its brackets, or a bond or bridge names an interface that is not defined.
    now:
      - Correct the line that is named, and check with `netplan generate`
      - '`netplan try` takes a change back unless you confirm it, but not reliably for bonds and bridges: have a console'
    prevent: Change the network of a host with a console at hand.
    source: 'netplan: src/error.c'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: /etc/netplan/01.yaml:7:7: Error in network definition: invalid boolean value 'ja'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: netplan generate done'

  - id: interfaces.yaml-broken
    severity: warning
    layer: network
    title: netplan cannot read the indentation of its file
    pattern: '/Invalid YAML: (?:inconsistent indentation|tabs are not allowed|mapping values are not allowed|did not find expected|could not find expected)|expected mapping \(check indentation\)|Error in network definition.{0,80}expected (?:mapping|sequence|scalar)/'
    hints: ['Invalid YAML: ', (check indentation), Error in network definition]
    instead: [network.netplan-refused]
    says: netplan cannot read the indentation of its file
    symptom: Nothing is applied; after a boot the host has no network.
    meaning: 'The line that it names, or the one before, has a tab, another depth than its neighbours, or no space behind its colon. With "expected sequence" a list is missing: addresses and interfaces stand in brackets or behind dashes.'
    now:
      - 'Indent with spaces: network; ethernets or bridges; the name; its settings. Write `addresses: [192.0.2.5/24]`'
      - '`netplan generate`, then `netplan try`'
    prevent: Check with `netplan generate` before each boot.
    source: 'netplan: src/error.c, src/parse.c'
    audit: [NW18]
    matches:
      - '2026-11-21T12:03:04.123456789Z /etc/netplan/01.yaml:7:6: Invalid YAML: inconsistent indentation:'
      - '2026-11-21T12:03:04.123456789Z /etc/netplan/01.yaml:6:18: Error in network definition: expected sequence'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z /etc/netplan/01.yaml: Error in network definition: invalid boolean value 'ja'"

  - id: interfaces.key-unknown
    severity: warning
    layer: network
    title: netplan does not know a key at this place
    pattern: /Error in network definition.{0,80}unknown key '?(?<key>[\w.-]{1,40})/
    hints: [Error in network definition]
    instead: [network.netplan-refused]
    says: netplan does not know {key} here
    symptom: Nothing is applied.
    meaning: The key is indented to the wrong depth (bridges, bonds and vlans stand beside ethernets), is misspelt (addresses, gateway4, nameservers), or is newer than this netplan.
    now:
      - Compare its depth and name with `man netplan` of this host
      - '`netplan generate`'
    prevent: Check with `netplan generate` before each boot.
    source: 'netplan: python-cffi/netplan/_utils.py'
    audit: [NW17, NW18]
    matches:
      - "2026-11-21T12:03:04.123456789Z /etc/netplan/01.yaml:9:7: Error in network definition: unknown key 'gateway'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error in network definition: unknown renderer 'x'"

  - id: interfaces.port-undefined
    severity: warning
    layer: network
    title: A bridge, bond or VLAN of netplan names an interface that it cannot have
    pattern: /Error in network definition.{0,120}(?:interface '?\S{1,40} is (?:not defined|already assigned to)|missing '(?:link|id)' property|changes device type)/
    hints: [Error in network definition]
    instead: [network.netplan-refused]
    says: a bridge, bond or VLAN of netplan names an interface that it cannot have
    symptom: Nothing is applied.
    meaning: Each member must be described under ethernets, bonds or vlans, and belongs to one bridge or bond only. A VLAN needs id and link, and "changes device type" means that one name stands under two groups. All files in /etc/netplan count together, also that of cloud-init.
    now:
      - '`netplan get` shows the sum of the files'
      - 'Add `NAME: {}` under ethernets, or take the interface out of the other bridge or group'
    prevent: Keep the network in one file.
    source: 'netplan: python-cffi/netplan/_utils.py'
    audit: [NW14, NW15, NW19]
    matches:
      - "2026-11-21T12:03:04.123456789Z 01.yaml:9:20: Error in network definition: br0: interface 'eno2' is not defined"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error in network definition: unknown renderer 'x'"

  - id: interfaces.address-form
    severity: warning
    layer: network
    title: netplan refuses the form of an address
    pattern: /is missing \/prefixlength|should not include \/prefixlength|malformed address '|invalid prefix length in address/
    hints:
      - is missing /prefixlength
      - should not include /prefixlength
      - malformed address '
      - invalid prefix length in address
    instead: [network.netplan-refused]
    says: netplan refuses the form of an address
    symptom: Nothing is applied.
    meaning: Addresses of the interface need their prefix; gateways and name servers must have none. There is no key for a netmask.
    now:
      - 'Write `addresses: [192.0.2.5/24]`, and `via: 192.0.2.1` in the route'
    prevent: Check with `netplan generate` before each boot.
    source: 'netplan: src/parse.c'
    audit: [NW06]
    matches:
      - "2026-11-21T12:03:04.123456789Z Error in network definition: address '192.0.2.5' is missing /prefixlength"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z eth0: address 192.0.2.5/24 added'

  - id: interfaces.netplan-remarks
    severity: info
    layer: network
    title: netplan remarks on its file and applies it
    pattern: /`gateway[46]` has been deprecated|Permissions for \S{1,120} are too open\. Netplan/
    hints: ['` has been deprecated, use default routes', ' are too open. Netplan']
    says: netplan remarks on its file and applies it
    symptom: 'None: if the network does not work, the cause is another.'
    meaning: gateway4 still works and has a newer form. The file can be read by all users and may hold keys.
    now:
      - 'Write `routes: [{to: default, via: ADDRESS}]`; `chmod 600 /etc/netplan/*.yaml`'
    prevent: Nothing more.
    source: 'netplan: src/parse.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z WARNING: `gateway4` has been deprecated, use default routes instead.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z gateway4: 192.0.2.1'

  - id: interfaces.file-refused
    severity: warning
    layer: network
    title: ifup cannot read /etc/network/interfaces
    pattern: '/:\d{1,5}: (?:misplaced option|too few parameters for iface line|unknown (?:or no )?(?:method|address type)|option with empty value)|couldn''t read interfaces file/'
    hints:
      - ': misplaced option'
      - too few parameters for iface
      - ': unknown or no '
      - ': unknown method'
      - ': unknown address type'
      - option with empty value
      - couldn't read interfaces file
    says: ifup cannot read /etc/network/interfaces
    symptom: No interface comes up, also those that are written rightly.
    meaning: The line that it names stands below no `iface` line (an `auto` line ends a stanza), lacks its value, or is not of the form `iface NAME inet static`. Line ends of Windows do the same.
    now:
      - Mend the line; `ifup -n -a` reads the file and changes nothing
    prevent: Run that before each boot.
    source: ifup 0.8.41, run with -n
    matches:
      - '2026-11-21T12:03:04.123456789Z ifup: /etc/network/interfaces:5: misplaced option'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ifup: interface eth0 already configured'

  - id: interfaces.stanza-missing
    severity: warning
    layer: network
    title: ifup has no complete stanza for the interface
    pattern: '/ifup: unknown interface |[Ii]gnoring unknown interface |[Mm]issing required variable: (?:address|netmask)|missing required configuration variables for interface/'
    hints:
      - 'ifup: unknown interface '
      - 'gnoring unknown interface '
      - 'issing required variable: '
      - missing required configuration variables for interface
    says: ifup has no complete stanza for the interface
    symptom: The interface stays down.
    meaning: 'No `iface` line has this name: it is misspelt, its file in interfaces.d is not read by a `source` line, or netplan or NetworkManager manages this host. Or the stanza is static and has no address; an interface without one is `manual`.'
    now:
      - Compare `ip -br link` with /etc/network/interfaces and interfaces.d
      - For a port of a bridge, or the external interface of Neutron, write `iface NAME inet manual`
    prevent: Check with `ifup -n -a`.
    source: ifup 0.8.41, run with -n
    audit: [NW07, NW19]
    matches:
      - '2026-11-21T12:03:04.123456789Z ifup: missing required variable: address'
      - 2026-11-21T12:03:04.123456789Z Ignoring unknown interface eth1=eth1.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ifup: interface eth0 already configured'

  - id: interfaces.not-brought-up
    severity: warning
    layer: network
    title: ifup cannot bring an interface up
    pattern: /[Ff]ailed to bring up (?<nic>(?:eth|en|em|br|bond|vlan|vmbr|ovs)[\w.:-]{0,14})/
    hints: ['ailed to bring up ']
    says: ifup cannot bring up {nic}
    symptom: The interface lacks its address or routes.
    meaning: 'The line before says why. "File exists": a second gateway, or the address is still there from before. "Cannot find device": the card has another name, or the package for the bridge, bond or VLAN is missing.'
    now:
      - '`ifup -v NAME` shows the command that fails; `ip -br link` shows the names'
      - Keep `gateway` in one stanza only
      - 'From the console, as it cuts the connection: `ip addr flush dev NAME; ifup NAME`'
      - Install bridge-utils, ifenslave, vlan or openvswitch-switch as the stanza needs
    prevent: Take an interface down before its stanza is changed.
    source: 'initscripts: network-scripts/ifup-eth'
    audit: [NW02]
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z Failed to bring up eth1.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Failed to bring up the cluster

  - id: interfaces.card-renamed
    severity: warning
    layer: network
    title: The card of a network file is not there under this name or MAC address
    pattern: /does not seem to be present, delaying initialization|has different MAC address than expected|Cannot find device "(?:eth|en[ops]|em)\d[\w.]{0,12}"|interface (?:eth|en[ops]|em)\d[\w.]{0,12} does not exist!/
    hints:
      - does not seem to be present
      - different MAC address than expected
      - Cannot find device "e
      - ' does not exist!'
    says: the card of a network file is not there under this name or MAC address
    symptom: The interface, and the bridge on it, stay down.
    meaning: 'The name was copied from a guide, an upgrade has renamed the card (eth0 to ens3), or the machine was cloned and its card has a new MAC address and name. A card that `ip link` does not list at all lacks its driver or firmware. For a bridge of Open vSwitch: its scripts for network-scripts are missing, or TYPE is wrong. A VLAN, bond or bridge was not made: its package or kernel module (8021q, bonding) is missing.'
    now:
      - '`ip -br link`; write that name into the file'
      - 'After cloning: mend or remove HWADDR, and the old line in /etc/udev/rules.d/70-persistent-net.rules'
      - 'If the card is not listed: `lspci -k` shows whether a driver has it'
    prevent: Take names from the host, not from a guide.
    source: 'initscripts: network-scripts/ifup-eth; brctl, run'
    matches:
      - 2026-11-21T12:03:04.123456789Z Device eth0 does not seem to be present, delaying initialization.
      - 2026-11-21T12:03:04.123456789Z Cannot find device "eth0"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Cannot find device "tap12"

  - id: interfaces.manager-has-no-device
    severity: warning
    layer: network
    title: NetworkManager has no device for a connection
    pattern: /No suitable device found for this connection|is not available on device \S{1,20} because/
    hints: [No suitable device found for this connection, 'is not available on device ']
    says: NetworkManager has no device for a connection
    symptom: The connection is not activated.
    meaning: Its interface name or MAC address is that of no card, the card has no link, or it is unmanaged (NM_CONTROLLED=no, or netplan renders for networkd). Ports of Open vSwitch need the plugin NetworkManager-ovs.
    now:
      - '`nmcli device status`; `nmcli connection show NAME`'
      - '`nmcli connection modify NAME connection.interface-name CARD`, or `nmcli device set CARD managed yes`'
      - 'If it stays unmanaged: `nmcli networking on`; look for `unmanaged-devices` in conf.d of /etc/NetworkManager and /usr/lib/NetworkManager (Ubuntu: 10-globally-managed-devices.conf)'
    prevent: Let one tool manage each interface.
    source: 'the text in the program: NetworkManager'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Connection activation failed: No suitable device found for this connection (device lo not available).'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Connection successfully activated

  - id: interfaces.manager-lacks-plugin
    severity: warning
    layer: network
    title: NetworkManager lacks the plugin for this kind of interface
    pattern: /NetworkManager plugin for '(?<kind>[\w-]{1,30})' unavailable/
    hints: [NetworkManager plugin for ']
    says: NetworkManager lacks the plugin for this kind of interface
    symptom: The bridge or team is not made.
    meaning: Open vSwitch and teams are in packages of their own, which NetworkManager loads at its start.
    now:
      - Install NetworkManager-ovs or NetworkManager-team, and restart NetworkManager
    prevent: Install it with the switch.
    source: 'the text in the program: NetworkManager'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Connection activation failed: NetworkManager plugin for 'ovs-bridge' unavailable"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Loaded device plugin: NMOvsFactory'

  - id: network.never-online
    severity: warning
    layer: network
    title: The boot waits for an interface that never comes up
    pattern: /Timeout occurred while waiting for network connectivity/
    hints: [while waiting for network connectivity]
    says: the boot waited for the network in vain
    symptom: Services start two minutes late after each boot.
    meaning: 'An interface has no link or no address: a spare port, or the one of the provider network.'
    now:
      - '`networkctl`: which one is still "configuring"; give it `optional: true` in netplan, or `RequiredForOnline=no`'
    prevent: Mark interfaces without an address as optional.
    source: the messages of systemd-networkd-wait-online
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Timeout occurred while waiting for network connectivity.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Finished Wait for Network to be Configured.'
