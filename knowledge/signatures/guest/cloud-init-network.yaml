# How cloud-init gets a network and finds its data source.

signatures:
  - id: guest.no-address
    severity: warning
    layer: network
    title: An instance gets no address
    pattern: '/No DHCPOFFERS received|cloud-init-nonet.*(?:waiting|gave up)|No lease, failing|!Route info failed!|udhcpc: no lease, failing|NoDHCPLeaseError/'
    hints:
      - no lease, failing
      - Route info failed
      - No lease, failing
      - No DHCPOFFERS received
      - cloud-init-nonet
      - NoDHCPLeaseError
    says: an instance gets no answer by DHCP
    symptom: It cannot be reached.
    meaning: 'The port is not wired on its host, the DHCP agent is down, or the subnet has DHCP off. Tunnels: a wrong `local_ip`, or a firewall. Provider networks: the switch lacks the VLAN, or the hosts are virtual machines whose hypervisor drops foreign MAC addresses (allow promiscuous mode and forged transmits, or turn port security off).'
    now:
      - '`openstack port show ID -c status -c binding_vif_type`: ACTIVE? `openstack network agent list`'
      - '`tcpdump -ni any port 67 or port 68` on the compute host and where DHCP is: how far do they come?'
      - 'Tunnels: UDP 4789 (VXLAN) or 6081 (Geneve) open between hosts, MTU 50 above that of instances'
      - 'Provider networks: `bridge_mappings` (Linux bridge: `physical_interface_mappings`) names the physical network, and the NIC is up and a port of that bridge (`ovs-vsctl show`)'
      - 'DHCP off: `openstack subnet set --dhcp SUBNET`, or boot with `--config-drive true`'
    prevent: '`hastack verify` after each change of the network.'
    source: 'dhclient(8); Neutron manual: DHCP high availability'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron [-] udhcpc: no lease, failing'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] cloudinit.net.dhcp.NoDHCPLeaseError
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ci-info: !!!!Route info failed!!!!'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No lease, failing
      - 2026-11-21T12:03:04.123456789Z No DHCPOFFERS received.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z DHCPOFFER of 10.0.0.5 from 10.0.0.2

  - id: guest.nic-not-found
    severity: warning
    layer: service
    title: cloud-init misses a network card
    pattern: /Not all expected physical devices present|Unable to find a system nic for/
    hints: [expected physical devices, find a system nic for]
    says: a card of the network data is not in the guest
    symptom: The instance has no network after its boot.
    meaning: 'The image lacks the driver of the card, often of an SR-IOV one. Or the data are old: a port was removed, or the image is a snapshot that remembers another MAC address.'
    now:
      - '`ip link` on the console against `openstack port list --server ID`'
      - '`cloud-init clean` and a reboot; before a snapshot too. The user data then run again, and the host keys of ssh are made anew'
    prevent: Clean cloud-init in every image.
    source: 'cloud-init: distros/networking.py, sources/helpers/openstack.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RuntimeError: Not all expected physical devices present: {'fa:16:3e:11:22:33'}"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] all expected physical devices present

  - id: guest.mac-twice
    severity: warning
    layer: service
    title: Two interfaces of a guest have one MAC address
    pattern: /duplicate mac found! both/
    hints: [duplicate mac found! both]
    says: cloud-init finds one MAC address twice
    symptom: cloud-init stops, and network and keys are not set.
    meaning: A bond, VLAN, bridge or virtual function shares the address of its card, and this cloud-init does not know that kind.
    now:
      - '`ip -br link`; update cloud-init in the image'
      - 'If the network is set by other means: `network: {config: disabled}` in /etc/cloud/cloud.cfg.d'
    prevent: Use a recent cloud-init with SR-IOV and bonds.
    source: 'cloud-init: cloudinit/net/__init__.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z RuntimeError: duplicate mac found! both 'eth1' and 'eth0' have mac 'fa:16:3e:00:00:01'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z eth0: link becomes ready'

  - id: guest.no-renderer
    severity: warning
    layer: service
    title: cloud-init finds no way to write the network settings
    pattern: /No available network renderers found/
    hints: [No available network renderers found]
    says: no network renderer is in the image
    symptom: The instance has no address.
    meaning: The image has none of netplan, ifupdown, network-scripts, NetworkManager or networkd in a form that this cloud-init knows.
    now:
      - 'Install one in the image, or update cloud-init; check `renderers` under `system_info: network:` in /etc/cloud/cloud.cfg'
    prevent: Boot each new image once before it is published.
    source: 'cloud-init: cloudinit/net/renderers.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z No available network renderers found. Searched through list: ['eni', 'sysconfig']"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z stages.py[INFO]: Applying network configuration from ds'

  - id: guest.network-data-refused
    severity: warning
    layer: service
    title: cloud-init cannot read its network settings
    pattern: '/Unknown network config version|No valid network_state object created from network config|Unknown network_data link type: /'
    hints:
      - Unknown network config version
      - No valid network_state object created from network config
      - 'Unknown network_data link type:'
    says: the network configuration is refused
    symptom: The instance has no address, or only DHCP on its first card.
    meaning: 'network-config lacks `version: 2`, or has it under `network:` where an old cloud-init wants it on top. "link type": cloud-init is too old for this kind of port.'
    now:
      - '`cloud-init schema --schema-type network-config --config-file FILE`; update cloud-init in the image'
    prevent: Keep network settings out of the user data, where they are not read.
    source: 'cloud-init: cloudinit/net/__init__.py; cloud-init: cloudinit/net/network_state.py; cloud-init: cloudinit/sources/helpers/openstack.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z RuntimeError: Unknown network config version: None'
      - 2026-11-21T12:03:04.123456789Z No valid network_state object created from network config.
      - '2026-11-21T12:03:04.123456789Z ValueError: Unknown network_data link type: dvs'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z stages.py[DEBUG]: applying net config names'

  - id: guest.small-mtu
    severity: info
    layer: network
    title: An interface has the MTU of a tunnel network
    pattern: '/^\d{1,3}: (?<nic>e(?:th|ns|np)\w{1,10}): <[A-Z_,-]{1,80}> mtu (?<mtu>14(?:42|50|58)) /'
    hints: ['> mtu 1442 ', '> mtu 1450 ', '> mtu 1458 ']
    vague: true
    says: '{nic} has the MTU {mtu}'
    symptom: None by itself. If ping works while TLS, SSH or downloads hang, this is likely why.
    meaning: VXLAN, Geneve and GRE take their header from the 1500 bytes of the network below. A bridge behind this interface that keeps 1500, such as docker0, loses its large packets.
    now:
      - 'Give Docker the same: `"mtu"` in /etc/docker/daemon.json'
      - Or raise the MTU of switches and hosts, then `global_physnet_mtu` and `path_mtu` of Neutron, so that networks get 1500
    prevent: Jumbo frames below tunnels.
    source: 'neutron: doc/source/admin/config-mtu.rst'
    matches:
      - '2026-11-21T12:03:04.123456789Z 2: ens3: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1450 qdisc fq_codel'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 2: ens3: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel'

  - id: guest.no-metadata
    severity: warning
    layer: network
    title: An instance gets no metadata
    pattern: '/Calling ''http:\/\/169\.254\.169\.254\S* failed(?: \[\d+\/\d+s\])?: (?:bad status code \[(?<code>\d+)\]|(?:request error|unexpected error|socket timeout))|failed to read iid from metadata|Giving up on md from|No active metadata service found|failed to get http:\/\/169\.254\.169\.254(?!\S{0,40}\/user-data)|meta-data\/instance-id'' failed \[|Timed out waiting for addresses: [^\n]{0,200}169\.254\.169\.254|remote host \(169\.254\.169\.254\)|failed (?:1\d|20)\/20: up [\d.]{1,9}\. request failed|failed to get instance-id of datasource|Failed (?:to )?connect to 169\.254\.169\.254/'
    hints:
      - meta-data/instance-id' failed
      - failed to read iid
      - Giving up on md from
      - No active metadata service
      - 169.254.169.254
      - '/20: up '
      - instance-id of datasource
    says: an instance gets no metadata (status {code})
    symptom: No SSH key, no host name, no user data in the instance.
    meaning: 'No answer: no route to 169.254.169.254 (no DHCP, no router), or the metadata agent of its host is down. 400, 404: Nova does not know the address, mostly because `service_metadata_proxy` is off. 500, 503: the secrets of Nova and Neutron differ, or nova-metadata is down. Now and then: the service is too slow for many boots at once (`[cache]`, `metadata_workers`).'
    now:
      - 'OVN: on the compute host `ip netns | grep ovnmeta; systemctl status neutron-ovn-metadata-agent`; else where DHCP or router are: neutron-metadata-agent'
      - '`metadata_proxy_shared_secret` of both agents and of [neutron] in nova.conf; `service_metadata_proxy = true`; `nova_metadata_host`'
      - 'A network without router: `enable_isolated_metadata = true` in dhcp_agent.ini'
      - '`ip route` in the instance: no address or no route means that DHCP is the fault, not metadata'
      - 'At once: `--config-drive true`'
    prevent: '`force_config_drive = true`.'
    source: 'cloud-init: cloudinit/url_helper.py; nova manual: Metadata service'
    audit: [OS29, OS40]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] failed 17/20: up 31.40. request failed'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Calling 'http://192.0.2.1//latest/meta-data/instance-id' failed [4/120s]: bad status code [404]"
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] failed to read iid from metadata. tried 20
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No active metadata service found
      - "2026-11-21T12:03:04.123456789Z url_helper.py[WARNING]: Calling 'http://169.254.169.254/latest/meta-data/instance-id' failed [50/120s]: bad status code [500]"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ci-info: | 169.254.169.254 | 10.0.0.1 | 255.255.255.255 |'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] failed to get http://169.254.169.254/2009-04-04/user-data

  - id: guest.no-datasource
    severity: warning
    layer: service
    title: cloud-init found no source of its data
    pattern: /Used fallback datasource|no (?:instance )?datasource found! Likely bad|No instance datasource found|No ds found \[mode=|disabled-by-generator|MetadataNotFoundException|Datasource DataSourceNone\b/
    hints:
      - Datasource DataSourceNone
      - Used fallback datasource
      - datasource found! Likely
      - No instance datasource
      - No ds found [mode
      - disabled-by-generator
      - MetadataNotFoundException
    says: cloud-init has no datasource
    symptom: The instance has no key, password or host name, and user data did not run.
    meaning: 'The metadata service did not answer: no router or DHCP, its agent is down, or the secrets of Nova and Neutron differ. Or `datasource_list` of the image lacks OpenStack, or the machine is not recognized as one of OpenStack (bare metal, ARM, VMware). Without a cloud it needs a seed disk with the label cidata.'
    now:
      - '`openstack console log show ID`: did it get an address, and what did 169.254.169.254 answer?'
      - 'At once: `openstack server create --config-drive true …`'
      - 'In the image: `datasource_list: [ ConfigDrive, OpenStack ]` in /etc/cloud/cloud.cfg.d, then `cloud-init clean`'
      - 'A network without a router: `enable_isolated_metadata = true` in dhcp_agent.ini. `metadata_proxy_shared_secret` must be the same for the metadata agent and in `[neutron]` of nova.conf'
    prevent: Boot a test instance after each change of the network.
    source: 'cloud-init: cmd/main.py, config/cc_final_message.py, tools/ds-identify'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Cloud-init v. 23.1 finished. Datasource DataSourceNone.  Up 130.1 seconds
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] cc_final_message.py[WARNING]: Used fallback datasource'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No ds found [mode=search, notfound=disabled]. Disabled cloud-init [1]
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Datasource DataSourceOpenStackLocal [net,ver=2]

  - id: guest.taken-for-ec2
    severity: info
    layer: service
    title: cloud-init falls back to the metadata of EC2
    pattern: /This system is using the EC2 Metadata Service, but does not appear/
    hints: ['This system is using the EC2 Metadata Service, but does not appear']
    says: the guest does not recognize its cloud
    symptom: A warning at each log-in; network data and vendor data are missing.
    meaning: '`datasource_list` of the image lacks OpenStack, or the machine does not name OpenStack as its product.'
    now:
      - '`datasource_list: [ ConfigDrive, OpenStack ]` in /etc/cloud/cloud.cfg.d of the image'
    prevent: Use images made for OpenStack.
    source: 'cloud-init: cloudinit/warnings.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z # This system is using the EC2 Metadata Service, but does not appear to'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Datasource DataSourceOpenStackLocal

  - id: guest.seed-incomplete
    severity: warning
    layer: service
    title: The seed disk of cloud-init lacks a file
    pattern: /device \S{1,200} with label=\S{1,200} not a valid seed/
    hints: [not a valid seed]
    says: the disk cidata is no valid seed
    symptom: User data is not applied, and nobody can log in.
    meaning: It needs both user-data and meta-data in its top directory, with exactly these names and no ending. meta-data may be empty.
    now:
      - '`cloud-localds seed.iso user-data meta-data`; start with a fresh disk, or a new instance-id, which runs all user data again and makes new host keys'
    prevent: Make seeds with cloud-localds or `virt-install --cloud-init`.
    source: 'cloud-init: cloudinit/sources/DataSourceNoCloud.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z DataSourceNoCloud.py[WARNING]: device /dev/sr0 with label=cidata not a valid seed.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z DataSourceNoCloud.py[DEBUG]: Using data from /dev/sr0'

  - id: guest.cloud-init-off
    severity: warning
    layer: service
    title: cloud-init is switched off in the image
    pattern: /disabled-by-marker-file|disabled-by-kernel-command-line|Cloud-init disabled by \/etc\/cloud\/cloud-init\.disabled/
    hints:
      - disabled-by-marker-file
      - disabled-by-kernel-command-line
      - Cloud-init disabled by /etc/cloud/cloud-init.disabled
    says: cloud-init is disabled
    symptom: Keys, host name and user data are not applied.
    meaning: /etc/cloud/cloud-init.disabled exists, or the kernel line has `cloud-init=disabled`. The installer of Ubuntu leaves that file, and settings of its own in cloud.cfg.d.
    now:
      - "In the template remove the file and the installer's files in /etc/cloud/cloud.cfg.d, then `cloud-init clean` and shut down. Not on a machine in use: the next boot makes new host keys and runs the user data again"
    prevent: Start from a cloud image.
    source: 'cloud-init: cloudinit/cmd/status.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z boot_status_code: disabled-by-marker-file'
      - '2026-11-21T12:03:04.123456789Z boot_status_code: disabled-by-kernel-command-line'
      - 2026-11-21T12:03:04.123456789Z Cloud-init disabled by /etc/cloud/cloud-init.disabled
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z boot_status_code: enabled-by-generator'
