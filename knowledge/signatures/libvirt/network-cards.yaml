# Describing and changing the network cards of a libvirt guest.

signatures:
  - id: libvirt.card-not-named
    severity: warning
    layer: service
    title: It is not clear which card of the guest is meant
    pattern: /Please specify which one to detach using|multiple devices matching MAC address/
    hints: [Please specify which one to detach using, multiple devices matching MAC address]
    says: the network card is not named clearly
    symptom: The card is not detached.
    meaning: The guest has several, or two with one MAC address.
    now:
      - '`virsh domiflist NAME`; `virsh detach-interface NAME TYPE --mac ADDRESS`; for equal addresses `virsh detach-device` with the whole `<interface>`'
    prevent: Let libvirt choose MAC addresses.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Domain has 2 interfaces. Please specify which one to detach using --mac'
      - '2026-11-21T12:03:04.123456789Z error: operation failed: multiple devices matching MAC address 52:54:00:00:00:01 found'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Interface detached successfully

  - id: libvirt.card-words
    severity: warning
    layer: service
    title: attach-interface takes the type before the source
    pattern: /No support for (?<word>\S{1,40}) in command 'attach-interface'/
    hints: [in command 'attach-interface']
    says: attach-interface takes the type before the source
    symptom: The command is refused.
    meaning: The name of a bridge or network stands where the type belongs.
    now:
      - '`virsh attach-interface NAME --type bridge --source br0 --model virtio --config`'
    prevent: Name the options.
    source: 'libvirt: tools/virsh-domain.c; seen with libvirt 11.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: No support for br0 in command 'attach-interface'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z help for command 'attach-interface'

  - id: libvirt.card-change-refused
    severity: warning
    layer: network
    title: A network card cannot be changed while the guest runs
    pattern: /cannot modify network device/
    hints: [cannot modify network device]
    says: this part of the card cannot be changed live
    symptom: The card stays as it was.
    meaning: Only source, link state, filters and bandwidth change live. What the XML for `update-device` leaves out counts as a change.
    now:
      - Take the whole `<interface>` from `virsh dumpxml NAME` and change only that part; else use `--config`, then shut down and start
    prevent: Detach and attach the card for other changes.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Operation not supported: cannot modify network device model from virtio to e1000'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Device updated successfully

  - id: libvirt.mac-multicast
    severity: warning
    layer: service
    title: The MAC address of a guest is one for multicast
    pattern: /expected unicast mac address, found multicast '(?<mac>[^']{1,200})'/
    hints: ["expected unicast mac address, found multicast '"]
    says: '{mac} is no address for a card'
    symptom: The guest is not defined.
    meaning: The first byte of the address is odd.
    now:
      - Take an address that begins with 52:54:00, or leave `<mac>` out
    prevent: Let scripts draw only the last three bytes.
    source: the messages of libvirt 11.3
    instead: [libvirt.xml-refused]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: XML error: expected unicast mac address, found multicast '11:22:33:44:55:66'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <mac address='52:54:00:44:55:66'/>

  - id: libvirt.vlan-unsupported
    severity: warning
    layer: network
    title: This kind of interface takes no VLAN tag
    pattern: /vlan tag not supported for this connection type/
    hints: [vlan tag not supported for this connection type]
    says: the VLAN tag is refused
    symptom: The guest does not start.
    meaning: '`<vlan>` works with Open vSwitch and SR-IOV, and with a Linux bridge only from libvirt 11.'
    now:
      - On Open vSwitch add `<virtualport type='openvswitch'/>`
      - Else make a bridge on a VLAN interface of the host, and attach the guest to it without a tag
    prevent: Keep one bridge for each VLAN.
    source: the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z interface 52:54:00:2c:15:87 - vlan tag not supported for this connection type
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <vlan><tag id='5'/></vlan>

  - id: libvirt.bandwidth-not-set
    severity: warning
    layer: service
    title: libvirt cannot set the bandwidth limit of a network card
    pattern: /Child process \(\S{0,20}\btc (?:filter|qdisc|class) add dev (?<device>\S{1,20}) /
    hints: [tc filter add dev, tc qdisc add dev, tc class add dev]
    says: tc fails to set a limit on {device}
    symptom: Guests with a bandwidth limit do not start here, or cannot be moved here.
    meaning: 'The kernel refuses the rule. Likely it cannot load a module for traffic control: the module is not installed, or the kernel was updated and the host not rebooted.'
    now:
      - '`modprobe -a sch_htb sch_ingress cls_u32 act_police`; `ls /lib/modules/$(uname -r)`'
      - Update kernel, iproute and libvirt together; move the guests away and reboot
      - The limit comes from `<bandwidth>`, with Nova from `quota:vif_*` of the flavor
    prevent: Reboot after an update of the kernel.
    source: 'beskar-cloud/knowledgebase: howtos/OpenStack/issues-database/unable-talking-to-kernel.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z internal error: Child process (/usr/sbin/tc filter add dev tap1 parent ffff: protocol all u32) unexpected exit status 2: RTNETLINK answers: Invalid argument'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z About to run /usr/sbin/tc filter add dev tap1 parent ffff:'
