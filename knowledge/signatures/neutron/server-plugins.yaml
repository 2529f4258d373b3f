# Plugins, drivers and extensions that neutron-server loads.

signatures:
  - id: neutron.no-core-plugin
    severity: critical
    layer: service
    title: Neutron has no core plugin
    pattern: /Neutron core_plugin not configured/
    hints: [core_plugin not configured]
    says: core_plugin is not set
    symptom: neutron-server does not start.
    meaning: '`core_plugin` is missing under [DEFAULT], stands in another section, or the server was started without neutron.conf.'
    now:
      - '`core_plugin = ml2` under [DEFAULT] in neutron.conf'
      - '`systemctl cat neutron-server`: which files does it read?'
    prevent: Keep each option under its own section.
    source: 'neutron: neutron/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.manager [-] Neutron core_plugin not configured!
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO neutron.manager [-] Loading core plugin: ml2'

  - id: neutron.class-not-found
    severity: warning
    layer: service
    title: Neutron cannot load a plugin or driver
    pattern: '/Error loading class by (?:alias|class name)|Alias or class name is not set|ImportError: Class not found\.|Error loading plugin by class, |ImportError: Plugin not found\./'
    hints:
      - Error loading plugin by class
      - 'ImportError: Plugin not found'
      - Error loading class by
      - Alias or class name is not
      - Class not found.
    says: a plugin or driver cannot be loaded
    symptom: The server or agent does not start.
    meaning: A name in `core_plugin`, `service_plugins`, `interface_driver` or `firewall_driver` is misspelt, empty, of another release, or lacks its package. `firewall` and `lbaas` are gone; `linuxbridge` is since 2025.1.
    now:
      - The line with "looking for" in the traceback has the name
      - '`core_plugin = ml2`, `service_plugins = router`, `interface_driver = openvswitch`'
    prevent: Use the short names, with commas between.
    source: run with neutron-lib of 2025.1
    general: kind
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.agent [-] ImportError: Plugin not found.'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error loading class by alias
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ImportError: Class not found.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Loading core plugin: ml2'

  - id: neutron.driver-not-loaded
    severity: critical
    layer: service
    title: A driver of ML2 is installed and cannot be loaded
    pattern: /The '(?:EntryPoint\(name=')?(?<driver>[\w-]{1,40})[^\n]{0,300}?' entrypoint could not be loaded for the following reason/
    hints: [entrypoint could not be loaded]
    says: the driver {driver} cannot be loaded
    symptom: neutron-server ends at its start.
    meaning: The end of the line says why. Mostly a Python module that the driver needs is missing or of another release than Neutron, or the driver refuses its options.
    now:
      - Install the package of the driver for this release, or take it out of `mechanism_drivers`
    prevent: Upgrade drivers together with Neutron.
    source: 'neutron: neutron/plugins/ml2/managers.py'
    vague: true
    matches:
      - "2026-11-21 12:03:04.123 2211 CRITICAL neutron.plugins.ml2.managers [-] The 'ovn = neutron.plugins.ml2.drivers.ovn:Driver' entrypoint could not be loaded for the following reason: 'bad option'."
    nearMisses:
      - "2026-11-21 12:03:04.123 2211 INFO neutron.plugins.ml2.managers [-] Loaded mechanism driver names: ['ovn']"

  - id: neutron.plugins-clash
    severity: critical
    layer: service
    title: The plugins of neutron-server do not go together
    pattern: /No providers specified for '(?<service>\w{1,30})' service|Multiple plugins for service (?<twice>\w{1,30}) were configured|Invalid service provider format|Service provider '[^']{1,60}' could not be found for service type/
    hints:
      - No providers specified for
      - Multiple plugins for service
      - Invalid service provider format
      - could not be found for service type
    says: neutron-server refuses its plugins ({service}{twice})
    symptom: neutron-server does not start.
    meaning: 'A plugin in `service_plugins` (VPN, firewall, load balancer) has no `service_provider`, or its file is not read. Or two plugins do the same: `router` beside `ovn-router`.'
    now:
      - Remove the plugin, or write `[service_providers] service_provider = TYPE:NAME:DRIVER:default` in a file that the server is started with
    prevent: Change plugin and provider together.
    source: 'neutron: services/service_base.py, services/provider_configuration.py; manager.py of Kilo'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] No providers specified for 'VPN' service, exiting
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] ValueError: Multiple plugins for service L3_ROUTER_NAT were configured'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Loading Plugin: router'

  - id: neutron.plugin-needs-ml2
    severity: critical
    layer: service
    title: A service plugin is loaded before or without what it needs
    pattern: /The placement service plugin depends on the ML2 core plugin|Mechanism driver OVN connection not ready\. This service plugin must/
    hints:
      - The placement service plugin depends on the ML2 core plugin
      - Mechanism driver OVN connection not ready. This service plugin must
    says: a service plugin is loaded before or without what it needs
    symptom: neutron-server does not start, or the plugin does not work.
    meaning: '`core_plugin` is not ml2, or the plugin is one of OVN and that driver is missing or has no connection.'
    now:
      - Mend core_plugin and mechanism_drivers, or take the plugin out of `service_plugins`
    prevent: Add plugins one at a time.
    source: 'Neutron: services/placement_report/plugin.py, services/ovn_l3/exceptions.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Invalid plugin configuration: The placement service plugin depends on the ML2 core plugin.'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Loading core plugin: ml2'

  - id: neutron.plugin-lacks-method
    severity: warning
    layer: service
    title: A plugin of Neutron lacks what an extension calls
    pattern: /'(?<plugin>\w{1,60}Plugin(?:V2)?)' object has no attribute '(?<method>_process_\w{1,80}|_?(?:create|update|delete|get)_(?:floatingip|router|network|subnet|port|security_group)\w{0,60})'/
    hints: [Plugin' object has no attribute, PluginV2' object has no attribute]
    instead: [system.program-fault]
    says: '{plugin} has no {method}'
    symptom: Requests of one kind fail with 500.
    meaning: 'An extension is switched on that this plugin does not implement, or the plugin is of another release than Neutron. The name tells which: `_process_dns_…` is called when a DNS driver is in `[ml2] extension_drivers`.'
    now:
      - '`grep -rE "^(core_plugin|service_plugins|extension_drivers)" /etc/neutron`: remove the extension if nothing uses it, and restart neutron-server'
      - 'It is needed: install the release of the plugin that is made for this Neutron'
    prevent: Switch on only the extensions that the manual of the plugin lists.
    source: 'Neutron: db/l3_db.py, db/dns_db.py'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR neutron.api.v2.resource [-] AttributeError: 'VendorPlugin' object has no attribute '_process_dns_floatingip_create_precommit'"
    nearMisses:
      - "2026-11-21 12:03:04.123 7 ERROR keystoneauth [-] AttributeError: 'AuthPlugin' object has no attribute 'get_token'"

  - id: neutron.no-router-plugin
    severity: warning
    layer: service
    title: neutron-server has no plugin for routers
    pattern: /No plugin for L3 routing registered|No such RPC function '(?:sync_routers|get_routers|report_state)'/
    hints: [No plugin for L3 routing, No such RPC function ']
    says: neutron-server has no plugin for routers
    symptom: Routers cannot be made, or their agent gets none.
    meaning: '`service_plugins` lacks router. With provider networks only, that is meant, and an L3 agent runs that is not needed. In old releases the same is said by a server whose core plugin is older than the agent or has no routers.'
    now:
      - 'Write `service_plugins = router` (with OVN: ovn-router) in [DEFAULT] of neutron.conf of the server, and restart it'
      - If no routers are wanted, stop and disable neutron-l3-agent
    prevent: Keep server and agents at one release.
    source: 'Neutron: api/rpc/agentnotifiers/l3_rpc_agent_api.py; Neutron 2014.1: openstack/common/rpc/dispatcher.py'
    audit: [OS81]
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] No plugin for L3 routing registered. Cannot notify agents with the message routers_updated
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Loading Plugin: router'

  - id: neutron.trunk-plugin-unfit
    severity: critical
    layer: service
    title: No driver can serve the plugin for trunks
    pattern: '/Cannot load trunk plugin: no compatible/'
    hints: ['Cannot load trunk plugin: no compatible']
    says: no driver can serve the plugin for trunks
    symptom: neutron-server does not start.
    meaning: '`service_plugins` has trunk, and no loaded mechanism driver has trunks; often ml2_conf.ini is not read at all.'
    now:
      - See that the server is started with ml2_conf.ini and has openvswitch or ovn in `mechanism_drivers`, or remove trunk
    prevent: Add plugins one at a time.
    source: 'Neutron: services/trunk/exceptions.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Cannot load trunk plugin: no compatible core plugin configuration is found.'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Loading Plugin: trunk'

  - id: neutron.experimental
    severity: critical
    layer: service
    title: A part of Neutron is now experimental and switched off
    pattern: /Feature '(?<name>\w+)' is experimental and has to be explicitly enabled/
    hints: [is experimental and has to be]
    says: '{name} must be enabled under [experimental]'
    symptom: neutron-server or the agent ends at its start, often after an upgrade.
    meaning: Since Zed the Linux bridge driver runs only when it is asked for. In 2025.1 it was removed.
    now:
      - 'Under [experimental] in neutron.conf: `linuxbridge = true` (or the name in the message); restart'
    prevent: Move to OVN or Open vSwitch before 2025.1.
    source: 'neutron: neutron/common/experimental.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.common.experimental [-] Feature 'linuxbridge' is experimental and has to be explicitly enabled in 'cfg.CONF.experimental'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.common.experimental [-] Feature 'linuxbridge' is unsupported and is treated as experimental. Use at your own risk.

  - id: neutron.start-remarks
    severity: info
    layer: service
    title: Remarks of neutron-server about its extensions
    pattern: /Unable to process extensions \(auto-allocated-topology\)|Did not find expected name "\w{1,60}" in |Extension [\w-]{1,60} not supported by any of loaded plugins/
    hints: [(auto-allocated-topology), Did not find expected name, not supported by any of loaded]
    says: an extension is left out
    symptom: None.
    meaning: Written at each start for what no plugin offers. auto-allocated-topology needs `router` in `service_plugins`. A failed start has its cause in a later line.
    now:
      - Nothing; `openstack extension list --network` shows what is on
    prevent: Nothing.
    source: run with Neutron 2025.1
    noise: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to process extensions (auto-allocated-topology) because the configured plugins do not satisfy their requirements.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Loaded extension: router'

  - id: neutron.plugin-off
    severity: warning
    layer: service
    title: Neutron does not have this kind of resource
    pattern: '/404: Client Error for url: \S{1,200}\/v2\.0\/(?<what>routers|floatingips|qos|trunks|segments|vpn|fwaas|lbaas|log|network_segment_ranges)(?:\/(?:policies|rule-types|vpnservices|loadbalancers|firewall_\w{1,10}|logs))?(?:\?\S{0,200})?,? |No controller found for: (?<path>routers|floatingips|qos|trunks) - returning/'
    hints: ['No controller found for: ', '404: Client Error for url']
    says: Neutron has no {what}{path}
    instead: [client.path-unknown]
    symptom: These commands, and pages of the dashboard, fail; networks work.
    meaning: 'The plugin is not in `service_plugins` of neutron.conf: `router` (OVN: `ovn-router`) for routers and floating addresses, `qos`, `trunk`, `segments`. The guide for provider networks leaves it empty. Load balancers need Octavia and its endpoint.'
    now:
      - '`openstack extension list --network`'
      - Add the plugin under [DEFAULT], restart neutron-server
    prevent: Switch off in the dashboard what Neutron does not offer.
    source: 'neutron: the entry points of neutron.service_plugins'
    audit: [OS81]
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.pecan_wsgi.controllers.root [-] No controller found for: floatingips - returning response code 404'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ResourceNotFound: 404: Client Error for url: http://ctl1:9696/v2.0/routers, The resource could not be found.'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR neutron.pecan_wsgi.controllers.root [-] No controller found for: lbaas - returning response code 404'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 404: Client Error for url: http://ctl1:9696/v2.0/routers/7c1e, Router 7c1e could not be found'

  - id: neutron.extension-missing
    severity: critical
    layer: service
    title: Neutron lacks an extension or driver that is asked for
    pattern: '/Extensions not found: (?<what>\[[^\]]*\])|Extension driver ''?(?<driver>[\w-]+)''? (?:not found|required|could not)|following mechanism drivers were not found: (?<other>[^\n]{1,80})/i'
    hints: [xtensions not found, 'xtension driver ', drivers were not found]
    says: 'Neutron lacks an extension or driver: {what}{driver}{other}'
    symptom: neutron-server does not start, or one kind of request is refused.
    meaning: 'A plugin or driver is not listed, is misspelt, or its package is missing: `service_plugins` in neutron.conf, `extension_drivers` and `mechanism_drivers` in ml2_conf.ini. After an upgrade: a plugin package (VPN, firewall, load balancer) is of another release than Neutron. The names are l2population and sriovnicswitch, in full and in small letters. `linuxbridge` is gone since 2025.1: use openvswitch or ovn.'
    now:
      - '`openstack extension list --network`: what there is'
      - router → `service_plugins = router`; qos → `service_plugins` and `extension_drivers`; port_security → `extension_drivers`
      - Upgrade the plugin that is named, or take it out of `service_plugins`; restart neutron-server
    prevent: The same files on all controllers.
    source: 'neutron: neutron/api/extensions.py; neutron/plugins/ml2/managers.py'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] neutron_lib.exceptions.ExtensionsNotFound: Extensions not found: ['qos']."
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] Extension qos-fip not supported by any of loaded plugins

  - id: neutron.attribute-unknown
    severity: warning
    layer: service
    title: A request names something that no loaded extension has
    pattern: /Unrecognized attribute\(s\) '(?<names>[^']{1,120})'/
    hints: [Unrecognized attribute(s)]
    says: Neutron does not know {names}
    symptom: The request fails with 400.
    meaning: 'Its extension is off. In `[ml2] extension_drivers`: `port_security` for port_security_enabled, `dns` for dns_name and dns_domain, `qos` for qos_policy_id (with `qos` in `service_plugins`). OVN has no ha and distributed.'
    now:
      - '`openstack extension list --network`; add the driver, restart neutron-server'
    prevent: The same list on all controllers.
    source: 'neutron: api/v2/base.py of Kilo, plugins/ml2/extensions'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Unrecognized attribute(s) 'port_security_enabled'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] Recognized attribute 'mtu'

  - id: neutron.feature-refused
    severity: info
    layer: service
    title: A request needs something that is not set up
    pattern: /(?<why>No default router:external network|The dns_name passed is a FQDN|Rule \w{1,30} is not supported by (?:port|network)|is currently a parent port for trunk)/
    hints:
      - No default router:external
      - dns_name passed is a FQDN
      - is not supported by port
      - is not supported by network
      - a parent port for trunk
    says: 'Neutron refuses: {why}'
    symptom: The request fails.
    meaning: Automatic networks need a default external network and a default subnet pool. A full `dns_name` must end in `dns_domain` of neutron.conf. A QoS rule must be one that the driver of the port has. A trunk must go before its parent port.
    now:
      - '`openstack network set --default EXTERNAL`; `openstack network qos rule type list`; `openstack network trunk list`'
    prevent: Tell users what this cloud offers.
    source: 'neutron: services/auto_allocate/db.py, services/trunk/exceptions.py; neutron-lib: exceptions/qos.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Deployment error: No default router:external network.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] option is not supported by OVN, ignoring it
