# Network cards, bonds, virtual functions and TCP queues in the kernel.

signatures:
  - id: kernel.transmit-stalled
    severity: critical
    layer: network
    title: A network card stopped sending
    pattern: '/(?:(?<card>[\w.-]{1,20}): (?=NETDEV WATCHDOG: CPU))?NETDEV WATCHDOG: (?:(?<old>[\w.-]{1,20}) \()?.{0,60}transmit queue \d+ timed out|(?<reset>[\w.:-]{1,20}): [Ii]nitiating reset due to tx timeout|(?<nic>[\w.:-]{1,20}): Detected (?:Tx|Hardware) Unit Hang/'
    hints: [due to tx timeout, NETDEV WATCHDOG, ' Unit Hang']
    programs: /kernel/i
    says: a network card stopped sending on {nic}{reset}{card}{old}
    symptom: The host is off the network on this card until a reset works, often for seconds and again and again.
    meaning: 'The card or its driver hung. With e1000e ("Hardware Unit Hang") mostly its offloading: `ethtool -K NIC tso off gso off`. Else its saving of power, its firmware, or the driver of a new kernel.'
    now:
      - '`ethtool -i NIC`: driver and firmware, compare with the newest'
      - '`ethtool -K NIC tso off gso off`: helps with some drivers, above all e1000e; put it into the network configuration to keep it'
    prevent: Bonds over two cards with different drivers, not two ports of one.
    source: 'Linux kernel: net/sched/sch_generic.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: be2net 0000:04:00.0: Initiating reset due to tx timeout'
      - 'Nov 21 12:03:04 ctl1 kernel: ixgbe 0000:02:00.1 enp2s0f1: initiating reset due to tx timeout'
      - 'Nov 21 12:03:04 cmp2 kernel: NETDEV WATCHDOG: eno1 (tg3): transmit queue 0 timed out'
      - 'Nov 21 12:03:04 cmp2 kernel: tg3 0000:01:00.0 eno1: NETDEV WATCHDOG: CPU: 3: transmit queue 0 timed out 5012 ms'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: tg3 0000:01:00.0 eno1: Link is up at 1000 Mbps, full duplex'

  - id: kernel.transceiver-refused
    severity: warning
    layer: network
    title: A network card refuses its transceiver
    pattern: /because an unsupported (?:SFP\+? (?:or QSFP )?)?module type was detected/
    hints: [module type was detected]
    programs: /kernel/i
    says: a network card refuses its SFP module
    symptom: The port is missing in `ip link`, or gets no link.
    meaning: Intel cards take only modules and cables that are coded for them.
    now:
      - Put in a module coded for Intel, then load the driver again
      - 'ixgbe only: `options ixgbe allow_unsupported_sfp=1` in /etc/modprobe.d, make the initramfs anew, reboot'
    prevent: Buy modules that are coded for the card.
    source: 'lskong/support: linux/; Linux 6.1: drivers/net/ethernet/intel'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: ixgbe 0000:05:00.1: failed to load because an unsupported SFP+ or QSFP module type was detected.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: ixgbe 0000:05:00.1 eno2: detected SFP+: 5'

  - id: kernel.checksum-offload
    severity: warning
    layer: network
    title: A network card computes checksums wrongly
    pattern: '/(?<nic>[\w.-]{1,15}): hw csum failure/'
    hints: [hw csum failure]
    programs: /kernel/i
    says: '{nic} hands over wrong checksums'
    symptom: Traces fill the log; the packets are still taken.
    meaning: A bug of the driver or firmware in the offloading of checksums, often with VLANs, tunnels or padded frames.
    now:
      - '`ethtool -K NIC rx off` on the physical card; then a newer kernel and firmware'
    prevent: <<kernel.firmware>>
    source: 'Linux 6.1: net/core/dev.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: eno1: hw csum failure'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: eno1: renamed from eth0'

  - id: kernel.interface-held
    severity: warning
    layer: network
    title: The kernel cannot remove a network interface
    pattern: '/unregister_netdevice: waiting for (?<nic>\S{1,20}) to become free/'
    hints: ['unregister_netdevice: waiting']
    programs: /^kernel/
    says: the kernel waits for {nic} to become free
    symptom: None if it ends after seconds. Else new containers and network namespaces hang.
    meaning: 'Something still refers to an interface of a namespace or container that is removed: a connection or an NFS or CIFS mount in it, or a bug of the kernel that leaks the reference.'
    now:
      - If it does not end, only a reboot helps; then a newer kernel
    prevent: A current kernel.
    source: 'Linux 6.12: net/core/dev.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: unregister_netdevice: waiting for lo to become free. Usage count = 1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: device veth1 left promiscuous mode'

  - id: kernel.bond-empty
    severity: warning
    layer: network
    title: A bond has no port that works
    pattern: '/(?<bond>[\w.-]{1,15}): now running without any active interface/'
    hints: [without any active interface]
    programs: /kernel/i
    after:
      hints: ['Linux version ']
      seconds: 180
    says: '{bond} has no port that works'
    symptom: The host is off this network until a port is back. For a moment at boot that is usual.
    meaning: 'All its links are down or were taken out: the switch, the cables, or a reload of the network.'
    now:
      - '`cat /proc/net/bonding/*`; `ethtool NIC`; the ports on the switch'
    prevent: Ports on two switches.
    source: 'Linux 6.1: drivers/net/bonding/bond_main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: bond0: now running without any active interface!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: bond0: active interface up!'

  - id: kernel.no-room-for-functions
    severity: warning
    layer: host
    title: The BIOS left no addresses for virtual functions
    pattern: /not enough MMIO resources for SR-IOV/
    hints: [not enough MMIO resources]
    programs: /kernel/i
    says: there is no address space for the virtual functions of a card
    symptom: Writing to sriov_numvfs fails with "Cannot allocate memory".
    meaning: SR-IOV, or decoding above 4 GB, is off in the BIOS, or the BIOS reserves too little for this slot.
    now:
      - Switch on SR-IOV and "Above 4G decoding" in the BIOS; else boot with `pci=realloc`
    prevent: <<kernel.firmware>>
    source: 'Linux 6.1: drivers/pci/iov.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: igb 0000:03:00.0: not enough MMIO resources for SR-IOV'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: igb 0000:03:00.0: 7 VFs allocated'

  - id: kernel.function-keeps-mac
    severity: warning
    layer: network
    title: A virtual function may not change its MAC address
    pattern: /VF (?:\d{1,3} attempted|attempting) to override administratively set MAC|Error -99 calling set_mac_address/
    hints: [override administratively set MAC, -99 calling set_mac_address]
    programs: /kernel/i
    says: the MAC address of a port may not be changed
    symptom: A bond or a virtual MAC in the guest does not work.
    meaning: Mostly it is a virtual function whose address the host has set, and which it does not trust. A bond in the guest tries to give all its ports one address.
    now:
      - 'On the host: `ip link set NIC vf N trust on`; or `fail_over_mac=active` for the bond in the guest'
    prevent: Trust the functions of guests that bond.
    source: 'jirib/notes: linux.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: igb 0000:03:00.0: VF 0 attempted to override administratively set MAC address'
      - 'Nov 21 12:03:04 ctl1 kernel: bond0: (slave eth1): Error -99 calling set_mac_address'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: igb 0000:03:00.0: setting MAC 52:54:00:00:00:01 on VF 0'

  - id: kernel.function-without-card
    severity: warning
    layer: network
    title: A virtual function finds its card down
    pattern: /PF still in reset state/
    hints: [PF still in reset state]
    programs: /kernel/i
    says: a virtual function finds its card down
    symptom: The function gets no link, or its driver does not load.
    meaning: The physical interface is not up on the host. Nothing brings it up if it has no address there.
    now:
      - 'On the host: `ip link set NIC up`; then load the driver of the function again'
    prevent: Bring the interface up at boot, before its functions are made.
    source: 'hustcat/hustcat.github.io: _posts/2015-09-23-intel-x540-sriov-problem.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: ixgbevf 0000:01:10.0: PF still in reset state.  Is the PF interface up?'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: ixgbe 0000:03:00.0 eth1: VF Reset msg received from vf 0'

  - id: kernel.listen-queue-full
    severity: info
    layer: network
    title: More connections arrive than a service accepts
    pattern: /Possible SYN flooding on port (?<port>[\w.:[\]]{1,60}?)\.? /
    hints: [Possible SYN flooding]
    programs: /kernel/i
    says: clients connect to port {port} faster than it accepts
    symptom: Connections take a second or more.
    meaning: 'Hardly ever an attack: after a failover all clients come back at once, or the service hangs.'
    now:
      - '`ss -ltn "sport = :PORT"`: Recv-Q beside Send-Q'
      - Is the service itself slow?
    prevent: '`net.core.somaxconn` and the backlog of the service above the number of clients.'
    source: 'Linux kernel: net/ipv4/tcp_input.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: TCP: request_sock_TCP: Possible SYN flooding on port [::]:5672. Sending cookies.'
      - 'Nov 21 12:03:04 cmp2 kernel: TCP: request_sock_TCP: Possible SYN flooding on port 0.0.0.0:3306. Sending cookies.'
    nearMisses:
      - 'Nov 21 12:03:04 cmp2 kernel: TCP: Hash tables configured (established 65536 bind 65536)'

  - id: kernel.time-wait-full
    severity: info
    layer: network
    title: More closed connections wait than the kernel keeps
    pattern: '/TCP: time wait bucket table overflow/'
    hints: [time wait bucket table overflow]
    programs: /kernel/i
    says: the table of connections in TIME_WAIT is full
    symptom: 'Mostly none: the kernel forgets them early.'
    meaning: Many short connections, as through a proxy without keep-alive, and a `net.ipv4.tcp_max_tw_buckets` that is set low.
    now:
      - '`ss -s`; raise `net.ipv4.tcp_max_tw_buckets`; never `tcp_tw_recycle`, which breaks clients behind NAT'
    prevent: Use connections again.
    source: 'huataihuang/cloud-atlas-draft: os/linux/kernel/net/time_wait_bucket_table_overflow.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: TCP: time wait bucket table overflow'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: TCP: Hash tables configured (established 32768 bind 32768)'
