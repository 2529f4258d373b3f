# Nova setting up ports with Neutron or nova-network.

signatures:
  - id: nova.section-without-log-in
    severity: critical
    layer: identity
    title: Nova has no working account for Neutron or Cinder
    pattern: '/The \[(?<section>neutron|cinder)\] section of your nova configuration file must be configured|Unknown auth (?:type|plugin): None|Networking client is experiencing an unauthorized exception|NeutronAdminCredentialConfigurationInvalid''>|Instance failed network setup after \d{1,3} attempt\(s\): keystoneauth1\.exceptions\.http\.Unauthorized/'
    hints:
      - 'attempt(s): keystoneauth1'
      - section of your nova configuration
      - Unknown auth type
      - Unknown auth plugin
      - Networking client is experiencing
      - NeutronAdminCredentialConf
    says: Nova cannot log in to ask another service ({section})
    symptom: Instances cannot be made or listed, or volumes not detached.
    meaning: '`[neutron]` or `[cinder]` in nova.conf lacks `auth_type = password` and the account, on the controller or on this compute host; or its password, or that in `[service_user]`, is wrong.'
    now:
      - 'In that section: `auth_type`, `auth_url`, `username`, `password`, `project_name`, `user_domain_name`, `project_domain_name`; restart nova-api and nova-compute'
    prevent: One template for all hosts.
    source: 'nova: network/neutron.py, volume/cinder.py, exception.py'
    matches:
      - '2026-11-21 04:19:21.020 7569 ERROR nova.compute.manager [-] Instance failed network setup after 1 attempt(s): keystoneauth1.exceptions.http.Unauthorized: The request you have made requires authentication. (HTTP 401) (Request-ID: req-68cd9373-3b4b-48cd-bf91-c1e09d52007d)'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] <class 'nova.exception.NeutronAdminCredentialConfigurationInvalid'> (HTTP 500)
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Unauthorized: Unknown auth type: None'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] The [cinder] section of your nova configuration file must be configured for authentication with the block-storage service endpoint.
    nearMisses:
      - '2026-11-21 04:11:04.083 3356 ERROR nova.compute.manager [-] Instance failed network setup after 1 attempt(s): nova.exception.PortBindingFailed: Binding failed for port 07107e43-2031-45a7-93a4-a7a36a0458ea, please check neutron logs for more information.'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Using auth type password

  - id: nova.neutron-forbids
    severity: warning
    layer: service
    title: Neutron forbids a request of a client, such as Nova
    pattern: /neutronclient\.common\.exceptions\.Forbidden(?!.{0,300}disallowed by policy)/
    hints: [neutronclient.common.exceptions.Forbidden]
    says: Neutron forbids a request
    symptom: What the client asks of Neutron fails. If it is Nova, the instance gets no network.
    meaning: The network or port belongs to another project, or the user lacks a role. For Nova that is the user in [neutron] of nova.conf, who needs service or admin.
    now:
      - The log of neutron-server at this time names the rule
      - '`openstack role assignment list --user neutron --names`; `openstack network show NETWORK -c project_id -c shared`'
    prevent: Give the users of services their roles at the installation.
    source: 'nova: nova/network/neutron.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z neutronclient.common.exceptions.Forbidden: Tenant 1f not allowed to create port on this network'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z neutronclient.common.exceptions.Forbidden: rule:create_port is disallowed by policy'

  - id: nova.neutron-refuses
    severity: critical
    layer: identity
    title: Neutron refuses a client, such as Nova
    pattern: '/neutronclient\.common\.exceptions\.Unauthorized(?!: Unknown auth type)|Neutron client (?:was not able to|authentication).*credential/'
    hints: [not able to generate a valid admin token, neutronclient.common.exceptions., 'Neutron client ']
    says: Neutron refuses the log-in of a client
    symptom: What the client asks of Neutron fails. If it is Nova, instances get no network and do not start.
    meaning: Name, password, project or domain in [neutron] of nova.conf are wrong, or the user lacks the role service or admin. Heat, Horizon and other clients write the same line about their own user.
    now:
      - '[neutron] in nova.conf of API and compute hosts: `auth_url`, `username`, `password`, `project_name`, both domains'
      - '`openstack --os-username neutron --os-password … token issue` with exactly these'
      - 'These work: check [keystone_authtoken] in neutron.conf, and `openstack role add --project service --user neutron admin`'
    prevent: Write passwords by a tool into all files at once.
    source: 'nova: nova/network/neutron.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Neutron client was not able to generate a valid admin token, please verify Neutron admin credential located in nova.conf
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Instance failed network setup: neutronclient.common.exceptions.Unauthorized: 401'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] neutronclient.common.exceptions.ConnectionFailed: timed out'

  - id: nova.network-setup
    severity: warning
    layer: service
    title: An instance got no network and was given up
    pattern: /Failed to allocate the network\(s\), not rescheduling/
    hints: [Failed to allocate the network(s)]
    says: 'an instance is given up: it got no network'
    symptom: The instance ends in error, often after five minutes of building.
    meaning: 'Most often Neutron never said that the port is up: its agent on this host is down, or `[nova]` in neutron.conf has a wrong address or password. Else the port could not be bound, or the subnet has no address left.'
    now:
      - '`grep INSTANCE-ID /var/log/nova/nova-compute.log`: the first error says which'
      - '`openstack network agent list --host HOST`'
      - '`grep -i "notify nova" /var/log/neutron/*.log` on the control hosts'
    prevent: Boot a test instance on each new host. `vif_plugging_is_fatal = false` only hides it.
    source: 'nova: nova/compute/manager.py'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Build of instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 aborted: Failed to allocate the network(s), not rescheduling.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 0.61 seconds to deallocate network for instance.

  - id: nova.vif-plug
    severity: warning
    layer: service
    title: Neutron did not report that a port is up
    pattern: '/VirtualInterfaceCreateException|Virtual Interface creation failed|Timeout waiting for \[?.*network-vif-plugged|Virtual interface plugging failed|Timed out waiting for events: [^\n]{0,20}network-vif-plugged/'
    hints:
      - Timed out waiting for events
      - VirtualInterfaceCreateException
      - Virtual Interface creation failed
      - Timeout waiting for
      - Virtual interface plugging failed
    says: Neutron did not report a port as up
    symptom: Instances end in ERROR after five minutes.
    meaning: 'Neutron cannot notify Nova: `[nova]` in neutron.conf is missing or wrong, or `notify_nova_on_port_status_changes` is off. Else the agent on that host (with OVN: ovn-controller) or the DHCP agent is down or slow (the port waits for both), or RabbitMQ loses messages.'
    now:
      - '`openstack network agent list`: the agent of that host, and the DHCP agents'
      - '`grep -i "nova" /var/log/neutron/neutron-server.log | grep -i -e 401 -e failed | tail`'
      - 'OVN: `systemctl status ovn-controller` on that host; `ovn-sbctl list port_binding PORT | grep -e chassis -e up`'
      - 'Only when many start at once: raise `vif_plugging_timeout` on the compute hosts'
    prevent: 'Keep vif_plugging_is_fatal=true: with false, instances run without a network.'
    source: 'nova: nova/compute/manager.py'
    matches:
      - "2026-11-21 04:25:34.185 8519 WARNING nova.compute.manager [-] [instance: b20f1dc6-4db4-49da-a98e-a3e780265c08] Timeout waiting for ['network-vif-plugged-0ec3c9ca-864e-4e67-8679-6049c7d02e30'] for instance with vm_state building and task_state spawning. Event states are: network-vif-plugged-0ec3c9ca-864e-4e67-8679-6049c7d02e30: timed out after 20.00 seconds: eventlet.timeout.Timeout: 20 seconds"
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Timed out waiting for events: [('network-vif-plugged', '3f')]."
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f1e1e admin] nova.exception.VirtualInterfaceCreateException: Virtual Interface creation failed'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] VIF plugged

  - id: nova.port-failed
    severity: warning
    layer: network
    title: Neutron tells Nova that a port did not come up
    pattern: /Neutron Reported failure on event/
    hints: [Neutron Reported failure on event]
    says: Neutron reports the port as failed
    symptom: The instance fails to start.
    meaning: The agent on the compute host could not wire the port, and set it to ERROR.
    now:
      - The log of Neutron's agent on that host, by the id of the port; `openstack port show PORT`
    prevent: Boot one instance on each network after changes.
    source: 'nova: nova/virt/zvm/driver.py'
    vague: true
    matches:
      - 2026-11-21T12:03:04.123456789Z Neutron Reported failure on event network-vif-plugged-a1 for instance 5c1d
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Received event network-vif-plugged-a1

  - id: nova.events-stopped
    severity: warning
    layer: service
    title: nova-compute takes no more events after a reload
    pattern: /In shutdown, no new events can be scheduled/
    hints: ['In shutdown, no new events']
    says: nova-compute believes that it is stopping
    symptom: Every new instance on this host fails to get its network.
    meaning: It got SIGHUP, often from logrotate or `systemctl reload`; releases before Train do not come back from that. During a real stop the line is ordinary.
    now:
      - Restart nova-compute
    prevent: Restart it, never reload; `copytruncate` in logrotate.
    source: 'nova: compute/manager.py; https://github.com/crowbar/crowbar-core/pull/1902'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] NovaException: In shutdown, no new events can be scheduled'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Preparing to wait for external event

  - id: nova.port-type-unset
    severity: warning
    layer: network
    title: Neutron gives Nova a port without a type
    pattern: /vif_type parameter must be present/
    hints: [vif_type parameter must be present]
    says: the port has no vif_type
    symptom: The instance fails on its host.
    meaning: The plugin of Neutron does not bind ports, or Nova's user may not see the binding because it is no administrator. On old releases `core_plugin` is often wrong.
    now:
      - '`openstack port show PORT -c binding_vif_type` as the user in [neutron] of nova.conf; give it the role admin; check `core_plugin = ml2`'
    prevent: Use the service user of Neutron there.
    source: 'nova: nova/virt/libvirt/vif.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z vif_type parameter must be present for this vif_driver implementation
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z vif_type=ovs

  - id: nova.plug-failed
    severity: warning
    layer: service
    title: The port of an instance cannot be put into its bridge
    pattern: /Failure running os_vif plugin plug method|Failed to plug vif (?<kind>VIF\w+)/
    hints: [os_vif plugin plug method, Failed to plug vif VIF]
    says: os-vif cannot plug a port ({kind})
    symptom: Instances do not start on this host; nova-compute may end at its start.
    meaning: 'nova-compute does not reach Open vSwitch: it is stopped, or nothing listens at `[os_vif_ovs] ovsdb_connection` (tcp:127.0.0.1:6640). Else br-int is missing, or sudo refuses the privsep helper.'
    now:
      - '`ovs-vsctl show` and `ovs-vsctl get-manager`'
      - 'No manager: `ovs-vsctl set-manager ptcp:6640:127.0.0.1`; restart nova-compute'
      - The traceback below the line names any other cause
    prevent: Start Open vSwitch before nova-compute, with the manager set for good.
    source: 'nova: nova/virt/libvirt/vif.py; os-vif: os_vif/__init__.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] nova.exception.InternalError: Failure running os_vif plugin plug method: Failed to plug VIF VIFOpenVSwitch(active=False)'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] Failed to plug vif VIFBridge(active=False,bridge_name='qbr1f0c')
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Successfully plugged vif VIFOpenVSwitch(active=False,bridge_name='br-int')

  - id: nova.port-not-attached
    severity: warning
    layer: service
    title: A port was not added to a running instance
    pattern: /Failed to attach network adapter device to (?<instance>[\da-f-]{4,36})/
    hints: [attach network adapter device]
    says: '{instance} did not get its new port'
    symptom: The request fails with 500, and the port is gone or DOWN.
    meaning: The port could not be bound on the host of the instance (its agent, or the physical network is missing there), or a q35 machine has no free PCIe port.
    now:
      - The error before it in nova-compute.log; `openstack network agent list --host HOST`
      - 'q35: `[libvirt] num_pcie_ports = 28`, then a hard reboot'
    prevent: The same networks on all compute hosts.
    source: 'nova: exception.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to attach network adapter device to 7d1e22aa
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Attached network adapter

  - id: nova.network-old-empty
    severity: warning
    layer: network
    title: nova-network has no network or no free address
    pattern: /Zero (?:fixed|floating) (?:ips|IPs) available|NoNetworksFound|NoMoreFixedIps|No more available networks/
    hints: ['Zero fixed ', 'Zero floating ', NoNetworksFound, NoMoreFixedIps, No more available networks]
    says: nova-network has no address to give
    symptom: Instances fail, or get no floating address.
    meaning: No network or pool was made, or all its addresses are taken. Where Neutron is meant, nova.conf of this host does not say so.
    now:
      - 'With Neutron: `use_neutron = true` (earlier `network_api_class`) on all hosts'
      - Else `nova-manage network list`, `nova-manage floating list`; add with `network create` or `floating create`
    prevent: 'Move to Neutron: nova-network is gone since Ussuri.'
    source: 'nova (Icehouse, Mitaka): nova/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z NoMoreFixedIps: Zero fixed ips available.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Allocated fixed ip 10.0.0.5

  - id: nova.network-old-bridge
    severity: warning
    layer: network
    title: nova-network cannot build its bridge
    pattern: '/Failed to add interface: |is required to create a network/'
    hints: ['Failed to add interface:', is required to create a network]
    instead: [network.not-enslaved]
    says: the bridge of nova-network is not set up
    symptom: Instances fail or have no network.
    meaning: '`flat_interface` or `vlan_interface` names lo, a missing interface or a port of another bridge. Or the network was made without a bridge.'
    now:
      - Name a free physical interface, and `flat_network_bridge = br100`; restart nova-network and nova-compute. The address of the interface moves to the bridge
    prevent: Give instances an interface of their own.
    source: 'nova (Queens): nova/network/linux_net.py; nova (Queens): nova/exception.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Failed to add interface: can't add lo to bridge br100: Invalid argument"
      - 2026-11-21T12:03:04.123456789Z bridge is required to create a network.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Adding interface eth1 to bridge br100

  - id: nova.network-old-command
    severity: warning
    layer: service
    title: A command of nova-network is used with Neutron
    pattern: /Network commands are not supported when using the Neutron API/
    hints: [Network commands are not supported when using the Neutron API]
    says: this command is for nova-network
    symptom: Nothing is made.
    meaning: The guide is for clouds without Neutron.
    now:
      - '`openstack network create`, `openstack subnet create`, `openstack floating ip create`'
    prevent: Follow the guide of the installed release.
    source: 'nova (Queens): nova/cmd/manage.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Network commands are not supported when using the Neutron API.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z use_neutron = True

  - id: nova.port-type-unknown
    severity: warning
    layer: service
    title: Nova does not know the type of a port
    pattern: /Unexpected vif_type=(?!binding_failed|unbound)(?<type>\w{1,40})/
    hints: [Unexpected vif_type=]
    says: Nova cannot plug a port of type {type}
    symptom: Instances with such a port do not start on this host.
    meaning: "The driver of Neutron binds ports with a type that this Nova does not have: it is too old, or an update has replaced the patched packages of the network's vendor."
    now:
      - Compare release and origin of the packages of Nova here with those that the driver asks for
    prevent: Pin the vendor's packages.
    source: https://github.com/projectcalico/felix/issues/297
    matches:
      - '2026-11-21T12:03:04.123456789Z NovaException: Unexpected vif_type=vrouter'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z NovaException: Unexpected vif_type=binding_failed'
