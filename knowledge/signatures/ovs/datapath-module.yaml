# Building Open vSwitch, loading its kernel module and making a datapath.

signatures:
  - id: ovs.build-lacks-source
    severity: warning
    layer: host
    title: The build of Open vSwitch or OVN does not find what it is built against
    pattern: /is not an OVS source directory|is not a configured OVS build directory|is not a kernel source directory|cannot find source directory \(please use --with-linux-source|unable to find rte_config\.h/
    hints:
      - is not an OVS source directory
      - is not a configured OVS build directory
      - is not a kernel source directory
      - cannot find source directory (please use --with-linux-source
      - unable to find rte_config.h
    says: the build of Open vSwitch or OVN does not find what it is built against
    symptom: configure stops.
    meaning: OVN needs the built tree of Open vSwitch from its submodule. The module needs the headers of the running kernel, and DPDK must be installed in the release that fits.
    now:
      - 'OVN: `git submodule update --init`, and build ./ovs first'
      - Leave out --with-linux to use the module of the kernel; for DPDK check `pkg-config --modversion libdpdk`
    prevent: Take the packages of the distribution.
    source: 'OVN: acinclude.m4; Open vSwitch V2.17: acinclude.m4'
    matches:
      - '2026-11-21T12:03:04.123456789Z configure: error: /src/ovs is not an OVS source directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z checking for OVS source directory... /src/ovs

  - id: ovs.kernel-too-new
    severity: warning
    layer: network
    title: The module of Open vSwitch cannot be built for this kernel
    pattern: /Linux kernel in \S{1,200} is version (?<kernel>\S{1,30}), but version newer than \S{1,20} is not supported/
    hints: [but version newer than]
    says: kernel {kernel} is too new for this module
    symptom: The build, or the package openvswitch-datapath-dkms, fails.
    meaning: The module in the source fits old kernels only, and is gone since 3.0. The kernel brings its own.
    now:
      - Leave out `--with-linux`, or remove openvswitch-datapath-dkms; `modprobe openvswitch`
    prevent: Use the packages of the distribution.
    source: https://github.com/mininet/mininet/issues/346; https://github.com/openvswitch/ovs-issues/issues/377
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] configure: error: Linux kernel in /lib/modules/6.1.0/build is version 6.1.0, but version newer than 5.8.x is not supported'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] checking for kernel version... 5.4.0

  - id: ovs.module-not-inserted
    severity: warning
    layer: network
    title: The start script cannot load the kernel module of Open vSwitch
    pattern: /Inserting openvswitch module[ .]{1,60}(?:failed!|\[FAILED\])/
    hints: [Inserting openvswitch module]
    says: the module openvswitch is not loaded
    symptom: ovs-vswitchd is not started.
    meaning: 'A container cannot load kernel modules: the module must be loaded on the host first. Else this kernel has no such module (updated without a reboot, or a minimal one), it was built for another kernel, or the caller is not root.'
    now:
      - 'On the host itself: `modprobe openvswitch; dmesg | tail`; then start again'
    prevent: '`openvswitch` under /etc/modules-load.d of the host.'
    source: 'Open vSwitch: utilities/ovs-kmod-ctl.in'
    matches:
      - 2026-11-21T12:03:04.123456789Z Inserting openvswitch module ... failed!
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Inserting openvswitch module.

  - id: ovs.module-not-loaded
    severity: info
    layer: network
    title: The kernel module of Open vSwitch is not loaded
    pattern: /Generic Netlink family 'ovs_datapath' does not exist/
    hints: [family 'ovs_datapath' does not exist]
    says: ''
    symptom: None with datapath_type=netdev; else no bridge is made.
    meaning: The module `openvswitch` is not loaded or does not fit the kernel; a container cannot load it. Bridges in userspace do not need it.
    now:
      - '`modprobe openvswitch` on the host itself; `dmesg | tail`'
      - Restart ovs-vswitchd; `ovs-dpctl show`
    prevent: '`openvswitch` under /etc/modules-load.d.'
    source: 'Open vSwitch: lib/dpif-netlink.c'
    noise: true
    matches:
      - 2026-11-21T12:03:04.123Z|00007|dpif_netlink|INFO|Generic Netlink family 'ovs_datapath' does not exist. The Open vSwitch kernel module is probably not loaded.
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00007|dpif_netlink|INFO|Datapath dispatch mode: per-cpu'

  - id: ovs.no-datapath
    severity: critical
    layer: host
    title: Open vSwitch cannot make its datapath
    pattern: '/failed to create datapath (?<name>[\w@-]+): (?<why>[^\n]{1,60})|failed to open datapath of type system: (?<reason>Permission denied|Operation not permitted|No such file or directory|Address family not supported by protocol)|(?:failed to open datapath|(?:^|\|)failed to create bridge) [\w.-]{1,15}: (?:No such file or directory|Operation not permitted)/'
    hints:
      - 'failed to open datapath '
      - 'failed to create bridge '
      - failed to create datapath
      - failed to open datapath of type system
    says: 'the datapath {name} cannot be made: {why}{reason}'
    symptom: The bridges that need it forward nothing.
    meaning: 'The module `openvswitch` is not loaded or does not fit the kernel, or ovs-vswitchd runs in a container without the rights for it. Busy or exists: a second ovs-vswitchd, or an interface of that name. Permission denied: likely the policy of SELinux is older than the kernel or Open vSwitch; `ausearch -m avc -c ovs-vswitchd`. ovs-netdev, the one in userspace, needs /dev/net/tun instead.'
    now:
      - '`modprobe openvswitch` on the host itself; `dmesg | tail`'
      - Restart ovs-vswitchd; `ovs-dpctl show`
    prevent: '`openvswitch` under /etc/modules-load.d; reboot after an update of the kernel.'
    source: 'ovs: lib/dpif.c; https://github.com/open-power-host-os/builds/issues/226'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ofproto|ERR|failed to open datapath br0: Operation not permitted'
      - '2026-11-21T12:03:04.123Z|00012|bridge|ERR|failed to create bridge br0: No such file or directory'
      - '2026-11-21T12:03:04.123Z|00042|ofproto_dpif|ERR|failed to open datapath of type system: Permission denied'
      - '2026-11-21T12:03:04.123Z|00012|dpif|WARN|failed to create datapath ovs-system: Operation not permitted'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|dpif_netlink|INFO|The kernel module does not support meters.

  - id: ovs.datapath-type-unknown
    severity: warning
    layer: network
    title: A bridge has a type of datapath that this Open vSwitch lacks
    pattern: '/could not create datapath (?<bridge>\S{1,40}) of unknown type (?<type>\S{1,30})|(?:^|\|)unknown datapath type (?<other>\S{1,30})|failed to create bridge \S{1,40}: Address family not supported/'
    hints: [' of unknown type ', 'unknown datapath type ', 'failed to create bridge ']
    says: 'a bridge has an unknown type of datapath: {type}{other}'
    symptom: The bridge stands in the database and forwards nothing.
    meaning: '`datapath_type` is system (kernel) or netdev (userspace, also for DPDK). `dpdk` is a type of interface.'
    now:
      - '`ovs-vsctl get Open_vSwitch . datapath_types`'
      - '`ovs-vsctl set Bridge BRIDGE datapath_type=netdev`, or system'
    prevent: With Neutron set it in `[ovs] datapath_type`.
    source: 'Open vSwitch: ofproto/ofproto.c; seen with Open vSwitch 3.5'
    matches:
      - 2026-12-27T12:43:41.248Z|00065|ofproto|WARN|could not create datapath br0 of unknown type dpdk
      - 2026-12-27T12:43:41.248Z|00065|ofproto|WARN|unknown datapath type dpdk
    nearMisses:
      - '2026-12-27T12:43:41.248Z|00065|bridge|INFO|bridge br0: using datapath ID 0000aa55aa550000'

  - id: ovs.datapath-absent
    severity: warning
    layer: network
    title: A command asks for a datapath that is not there
    pattern: '/ovs-(?:dpctl|vswitchd): (?:no datapaths exist|opening datapath (?:\S{1,40} failed )?\(No such device\))/'
    hints: [no datapaths exist, 'opening datapath ']
    says: there is no such datapath
    symptom: The command does nothing.
    meaning: 'A bridge is no datapath: all bridges share ovs-system, or ovs-netdev in userspace, and it is made with the first bridge. `ovs-dpctl` sees only the one of the kernel.'
    now:
      - '`ovs-appctl dpif/show`; of one bridge: `ovs-appctl dpif/dump-flows BRIDGE`; with DPDK: `ovs-appctl dpctl/show`'
    prevent: Nothing.
    source: 'Open vSwitch: Documentation/faq/issues.rst, lib/dpctl.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-dpctl: opening datapath (No such device)'
      - '2026-11-21T12:03:04.123456789Z ovs-vswitchd: no datapaths exist'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|ofproto_dpif|INFO|system@ovs-system: Datapath supports recirculation'

  - id: ovs.no-tun-device
    severity: warning
    layer: host
    title: Open vSwitch cannot open /dev/net/tun
    pattern: /opening "\/dev\/net\/tun" failed/
    hints: [/dev/net/tun" failed]
    says: Open vSwitch cannot open /dev/net/tun
    symptom: Bridges with datapath_type=netdev are not made.
    meaning: Their internal ports are tap devices. The container lacks the device or NET_ADMIN, or the module tun is not loaded.
    now:
      - Start the container with `--device /dev/net/tun --cap-add NET_ADMIN`; `modprobe tun` on the host
    prevent: Give the container both.
    source: 'Open vSwitch: lib/netdev-linux.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|netdev_linux|WARN|opening "/dev/net/tun" failed: No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z crw-rw-rw- 1 root root 10, 200 /dev/net/tun

  - id: ovs.no-conntrack
    severity: warning
    layer: network
    title: The datapath has no connection tracking for this flow
    pattern: /NXBAC_CT_DATAPATH_SUPPORT|NXBMC_CT_DATAPATH_SUPPORT/
    hints: [_CT_DATAPATH_SUPPORT]
    says: the datapath has no connection tracking for this flow
    symptom: 'Security groups and NAT cannot be set up: instances have no network.'
    meaning: The module of the kernel is too old for ct() or its NAT (4.3 and 4.6), or nf_conntrack was not loadable when ovs-vswitchd started.
    now:
      - "`grep 'Datapath .*support' /var/log/openvswitch/ovs-vswitchd.log`"
      - Boot a newer kernel; with Neutron use `firewall_driver = iptables_hybrid` until then
    prevent: Compare kernel and features before a change of driver.
    source: 'Open vSwitch: include/openvswitch/ofp-errors.h; Documentation/faq/releases.rst'
    matches:
      - '2026-11-21T12:03:04.123456789Z OFPT_ERROR (OF1.3) (xid=0x2): NXBAC_CT_DATAPATH_SUPPORT'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|ofproto_dpif|INFO|system@ovs-system: Datapath supports ct_state'

  - id: ovs.no-meters
    severity: warning
    layer: network
    title: Open vSwitch has no meters
    pattern: '/The kernel module has a broken meter implementation|table meter-table: out of table ids|OFPMMFC_(?:INVALID_METER|OUT_OF_METERS)/'
    hints: [broken meter implementation, 'meter-table: out of table ids', OFPMMFC_]
    says: the datapath offers no meters
    symptom: Bandwidth limits of OVN do not work on this host, and ports with one may get no traffic and no DHCP.
    meaning: The kernel is older than 4.18. With a newer one the check of meters at the start of ovs-vswitchd failed, a fault that later releases have mended.
    now:
      - '`ovs-ofctl -O OpenFlow15 meter-features br-int`: max_meter must not be 0; upgrade Open vSwitch, or the kernel'
      - Until then `ovs-ctl force-reload-kmod` or a reboot brings them back; both interrupt traffic
    prevent: Current releases of the stable branch.
    source: 'Open vSwitch: lib/dpif-netlink.c; https://github.com/ovn-org/ovn/issues/259, https://github.com/openvswitch/ovs-issues/issues/337'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|extend_table|ERR|table meter-table: out of table ids.'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|ofproto_dpif|INFO|system@ovs-system: Datapath supports recirculation'
