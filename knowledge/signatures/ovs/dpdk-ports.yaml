# DPDK cards and vhost-user ports of Open vSwitch.

signatures:
  - id: dpdk.no-ports
    severity: warning
    layer: host
    title: A program of DPDK finds no card
    pattern: '/Cause: No Ethernet ports|testpmd: No probed ethernet devices/'
    hints: ['Cause: No Ethernet ports', No probed ethernet devices]
    says: the program finds no card for DPDK
    symptom: It ends, or forwards nothing.
    meaning: No card is bound to vfio-pci, DPDK has no driver for it, or the driver is not linked in or loaded (`-d`).
    now:
      - '`dpdk-devbind.py --status`; `dpdk-devbind.py -b vfio-pci ADDRESS`. Never take the card that you are logged in over'
    prevent: Bind with driverctl, which lasts over a reboot.
    source: 'DPDK: examples, app/test-pmd/testpmd.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z   Cause: No Ethernet ports - bye'
      - '2026-11-21T12:03:04.123456789Z testpmd: No probed ethernet devices'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z EAL: Probing VFIO support...'

  - id: dpdk.bind-refused
    severity: warning
    layer: host
    title: A card is not bound to a driver for DPDK
    pattern: '/Error: (?:un)?bind failed for (?<card>[\da-f:.]{7,20}) - Cannot |Error: Driver ''(?:vfio.pci|igb_uio|uio_pci_generic)'' is not loaded|routing table indicates that interface (?<active>\S{1,20}) is active/'
    hints: ['bind failed for ', "Error: Driver '", routing table indicates that interface]
    says: the card {card}{active} is not bound
    symptom: DPDK cannot use the card.
    meaning: 'Cannot bind to vfio-pci: mostly there is no IOMMU; a virtual machine needs a virtual one. Not loaded: `modprobe` the driver; igb_uio is built apart from DPDK. Active: the host has a route over this card.'
    now:
      - '`ls /sys/kernel/iommu_groups`: if empty, boot with `intel_iommu=on iommu=pt`; `dmesg | tail`'
      - 'Active: take the interface down first. Never take the card that you are logged in over'
    prevent: Bind with driverctl, which lasts over a reboot.
    source: 'DPDK: usertools/dpdk-devbind.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: bind failed for 0000:00:06.0 - Cannot bind to driver vfio-pci'
      - "2026-11-21T12:03:04.123456789Z Error: Driver 'igb_uio' is not loaded."
      - '2026-11-21T12:03:04.123456789Z Warning: routing table indicates that interface 0000:03:00.0 is active. Not modifying'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Notice: 0000:00:06.0 already bound to driver vfio-pci, skipping'

  - id: dpdk.card-refused
    severity: warning
    layer: host
    title: DPDK cannot take a network card
    pattern: '/Error attaching device ''(?<device>[^'']+)''|Driver cannot attach the device \((?<other>[^)]{1,40})\)|EAL: Failed to attach device on primary process/'
    hints: [Driver cannot attach the device, Failed to attach device on primary, Error attaching device ']
    vague: true
    says: the card {device}{other} cannot be given to DPDK
    symptom: The card carries nothing for DPDK.
    meaning: Mostly the card is not bound to `vfio-pci`, the IOMMU is off (a virtual machine needs a virtual one), or the address in `dpdk-devargs` is wrong. Else its driver lacks a library or firmware, or a container or user has no access to /dev/vfio. Mellanox cards keep their own driver and need rdma-core.
    now:
      - destructive: <<risk.traffic>>
        do: '`dpdk-devbind.py --status`; `driverctl set-override ADDRESS vfio-pci`. The host loses this card: never take the one that you are logged in over'
      - '`ls /sys/kernel/iommu_groups`: if empty, boot with `intel_iommu=on iommu=pt`'
    prevent: Bind with driverctl, which lasts over a reboot.
    source: 'ovs: lib/netdev-dpdk.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|ERR|EAL: Failed to attach device on primary process'
      - '2026-11-21T12:03:04.123Z|00012|dpdk|ERR|EAL: Driver cannot attach the device (0000:af:00.1)'
      - 2026-11-21T12:03:04.123Z|00012|netdev_dpdk|WARN|Error attaching device '0000:3b:00.0' to DPDK
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|netdev_dpdk|INFO|Device '0000:3b:00.0' attached to DPDK

  - id: ovs.iommu-group
    severity: warning
    layer: host
    title: DPDK cannot take a card, as its IOMMU group is shared
    pattern: /VFIO group is not viable/
    hints: [VFIO group is not viable]
    says: DPDK cannot take a card, as its IOMMU group is shared
    symptom: The port is not attached.
    meaning: All devices of one group must be bound to vfio-pci or to no driver; mostly the second port of the card still has the driver of the kernel.
    now:
      - '`ls /sys/bus/pci/devices/ADDRESS/iommu_group/devices`'
      - Bind those too if the host does not use them, or move the card to another slot
    prevent: Look at the groups before cabling.
    source: 'DPDK: lib/eal'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|ERR|EAL: 0000:01:00.0 VFIO group is not viable! Not all devices in IOMMU group bound to VFIO or unbound'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|INFO|EAL: VFIO support initialized'

  - id: ovs.dpdk-no-devargs
    severity: warning
    layer: network
    title: A DPDK port does not name a card of its own
    pattern: /is missing 'options:dpdk-devargs'|is trying to use device '\S{1,40}' which is already in use by/
    hints: [is missing 'options:dpdk-devargs', "' which is already in use by"]
    says: a DPDK port does not name a card of its own
    symptom: The port carries nothing.
    meaning: 'Since 2.7 the name dpdk0 no longer chooses the card: each port needs the PCI address of one that no other port has.'
    now:
      - '`ovs-vsctl set Interface NAME options:dpdk-devargs=0000:01:00.0`'
    prevent: Follow the guide of your release.
    source: 'Open vSwitch: lib/netdev-dpdk.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|netdev_dpdk|WARN|'dpdk0' is missing 'options:dpdk-devargs'. The old 'dpdk<port_id>' names are not supported
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|netdev_dpdk|INFO|Device '0000:01:00.0' attached to DPDK

  - id: ovs.dpdk-port-setup
    severity: warning
    layer: network
    title: A card does not take the queues or MTU of its DPDK port
    pattern: /Interface \S{1,60}\(rxq:\d{1,4} txq:\d{1,4}[^)]{0,40}\) configure error|Interface \S{1,60} MTU \(\d{1,6}\) setup error|does not support MTU configuration|eth_dev setup error/
    hints: [) configure error, ) setup error, does not support MTU configuration, eth_dev setup error]
    says: a card does not take the queues or MTU of its DPDK port
    symptom: The port stays down.
    meaning: n_rxq or mtu_request is above what the card or virtual function has, or it has no interrupt for the state of its link.
    now:
      - Lower `options:n_rxq` and `mtu_request`; try `options:dpdk-lsc-interrupt=false`
    prevent: Look up the limits of the card.
    source: 'Open vSwitch: lib/netdev-dpdk.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|netdev_dpdk|ERR|Interface dpdk0(rxq:16 txq:17 lsc interrupt mode:false) configure error: Invalid argument'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|netdev_dpdk|INFO|Port 0: 52:54:00:12:34:56'

  - id: ovs.no-pmd-on-node
    severity: warning
    layer: network
    title: No polling thread runs on the NUMA node of a port
    pattern: /There's no available \(non-isolated\) pmd thread on numa node|There is no available \(non-isolated\) pmd thread|Cannot create pmd threads due to out of unpinned cores/
    hints: [(non-isolated) pmd thread, out of unpinned cores]
    says: no polling thread runs on the NUMA node of a port
    symptom: The port is slow, or receives nothing.
    meaning: pmd-cpu-mask has no core of the node on which the card or instance is, or all its cores are pinned to other queues.
    now:
      - '`ovs-appctl dpif-netdev/pmd-rxq-show`; `lscpu`'
      - '`ovs-vsctl set Open_vSwitch . other_config:pmd-cpu-mask=MASK` with a core of each node'
    prevent: Give each node a core and huge pages.
    source: 'Open vSwitch: lib/dpif-netdev.c; Open vSwitch V2.5.0: lib/dpif-netdev.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|dpif_netdev|WARN|There's no available (non-isolated) pmd thread on numa node 1. Port 'dpdk0' rx queue 0 will be assigned to a pmd on numa node 0.
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|dpif_netdev|INFO|There are 2 pmd threads on numa node 0

  - id: ovs.dpdk-memory
    severity: critical
    layer: host
    title: DPDK has too little memory for a port
    pattern: /Failed to create memory pool for netdev (?<nic>[^\s,]+), with MTU \d+ on socket (?<node>\d+)/
    hints: [Failed to create memory pool for netdev]
    says: no memory for {nic} on NUMA node {node}
    symptom: The port or the instance behind it has no network.
    meaning: Mostly too few huge pages, or too little `dpdk-socket-mem`, on this NUMA node. Each MTU needs a pool of its own, and jumbo frames need gigabytes.
    now:
      - '`grep Huge /sys/devices/system/node/node*/meminfo`'
      - '`ovs-vsctl set open . other_config:dpdk-socket-mem=4096,4096`; restart ovs-vswitchd'
    prevent: Memory for DPDK on every node that has cards or instances.
    source: 'ovs: lib/netdev-dpdk.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|netdev_dpdk|ERR|Failed to create memory pool for netdev dpdk0, with MTU 9000 on socket 1: Invalid argument'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|netdev_dpdk|INFO|Port 0: 0c:42:a1:00:00:01'

  - id: ovs.buffers-used-up
    severity: warning
    layer: network
    title: DPDK has no free buffer for packets of a guest
    pattern: '/VHOST_DATA: .{0,200}?[Ff]ailed to allocate memory for mbuf/'
    hints: [allocate memory for mbuf]
    says: the pool of packet buffers is used up
    symptom: Packets that instances send are lost.
    meaning: The pool is too small for the number and the length of the queues that share it, or buffers are not given back.
    now:
      - '`ovs-appctl netdev-dpdk/get-mempool-info PORT`'
      - Fewer or shorter queues, or `other_config:per-port-memory=true` with more huge pages; that needs a restart of ovs-vswitchd
    prevent: Reckon the memory from MTU and queues.
    source: 'Open vSwitch: commit 9fd38f686, Documentation/topics/dpdk/memory.rst'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|ERR|VHOST_DATA: Failed to allocate memory for mbuf.'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|INFO|VHOST_CONFIG: vring base idx:0 file:0'

  - id: ovs.vhost-socket-denied
    severity: warning
    layer: network
    title: QEMU and Open vSwitch cannot share the socket of a port
    pattern: '/(?:Failed to bind socket to|[Ff]ailed to connect (?:to|socket)) ''?(?<socket>\S{0,200}(?:vhost_sockets|\/vhu)[^\s:'']{0,200})''?: Permission denied/'
    hints: [vhost_sockets, /vhu]
    says: no right to the socket {socket}
    symptom: Instances with vhost-user ports do not start, or have no network.
    meaning: QEMU and ovs-vswitchd run as different users, and the directory of the sockets is not writable for both; or SELinux or AppArmor forbids it.
    now:
      - '`ls -ld DIRECTORY`; give both one group (`group` in qemu.conf, OVS_USER_ID), and the directory to that group'
    prevent: A directory of its own in `vhostuser_socket_dir`.
    source: 'Open vSwitch: Documentation/topics/dpdk/vhost-user.rst; https://github.com/kubeovn/kube-ovn/issues/1738'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-kvm: -chardev socket,id=charnet0: Failed to bind socket to /var/lib/vhost_sockets/vhu1a2b: Permission denied'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|INFO|VHOST_CONFIG: /var/lib/vhost_sockets/vhu1a2b: connected'

  - id: ovs.vhost-server-absent
    severity: info
    layer: network
    title: Nobody listens on the socket of a vhost-user port
    pattern: '/VHOST_CONFIG: (?:\((?<socket>[^)]{1,200})\) failed to connect|failed to connect to (?<old>[^\s:]{1,200})): (?:No such file or directory|Connection refused)/'
    hints: ['VHOST_CONFIG: ']
    says: no guest listens on {socket}{old}
    symptom: None while the instance is off or starts; Open vSwitch tries again.
    meaning: With dpdkvhostuserclient QEMU makes the socket. If the instance runs, its path differs from `vhost-server-path`, QEMU is not in mode server, or a container lacks the directory.
    now:
      - '`ovs-vsctl get Interface PORT options`, against `virsh dumpxml INSTANCE`'
    prevent: One directory for the sockets, mounted on both sides.
    source: 'Open vSwitch: commit 1d0ff364b, Documentation/topics/dpdk/vhost-user.rst'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|WARN|VHOST_CONFIG: (/run/openvswitch/vhu12) failed to connect: No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|dpdk|INFO|VHOST_CONFIG: (/run/openvswitch/vhu12) vhost peer closed'

  - id: ovs.vhost-socket-not-made
    severity: warning
    layer: network
    title: Open vSwitch cannot make the socket of a vhost-user port
    pattern: /vhost-user sock directory '\S{1,200}' does not exist|vhost-user (?:socket )?device setup failure for/
    hints: [vhost-user sock directory, device setup failure for]
    says: Open vSwitch cannot make the socket of a vhost-user port
    symptom: The instance has no network, or does not start.
    meaning: The directory of the socket is missing or not writable for Open vSwitch, or a file of this name is left there.
    now:
      - Make the directory with an owner and group that Open vSwitch and QEMU share; compare `vhostuser_socket_dir` of the agent
      - '`other_config:vhost-sock-dir` is counted from the run directory of Open vSwitch: give no full path'
    prevent: Use ports of the type dpdkvhostuserclient.
    source: 'Open vSwitch: lib/netdev-dpdk.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|dpdk|ERR|vhost-user sock directory '/var/run/openvswitch/vm' does not exist.
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|netdev_dpdk|INFO|vHost User device 'vhu1' created in 'client' mode
