# The L3 agent of Neutron, with HA and distributed routers.

signatures:
  - id: neutron.no-l3-agent
    severity: warning
    layer: service
    title: No host can take a router
    pattern: /No (?:active|eligible) L3 agents?|No L3 agents can host the router/i
    hints: [no eligible l3 agent, No L3 agents can host, No active L3, No eligible, No active l3]
    says: no host for a router
    symptom: New routers lead nowhere; floating IPs do not answer.
    meaning: Every L3 agent is down, disabled, or in a mode that does not fit (a compute host with dvr).
    now:
      - '`openstack network agent list --agent-type l3`'
      - 'None is alive: read its log. A host for routers has `agent_mode = legacy` or `dvr_snat` in l3_agent.ini, and is in the availability zone of the router'
    prevent: L3 agents on two hosts at least.
    source: 'neutron: neutron/scheduler/l3_agent_scheduler.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.db [-] Failed rescheduling router 7c1e0a52-93b4-4d6e-8f10-2a5b6c7d8e9f: no eligible l3 agent found.'
      - 2026-11-21 12:03:04.123 4711 WARNING neutron.scheduler.l3_agent_scheduler [None req-0f0f1e1e admin] No active L3 agents
      - 2026-11-21 12:03:04.123 2211 WARNING neutron.agent [-] No L3 agents can host the router 5c1f
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.scheduler.l3_agent_scheduler [None req-0f0f1e1e admin] Router 3fa8 scheduled

  - id: neutron.hosted-elsewhere
    severity: warning
    layer: service
    title: The router or network is not on the agent that was named
    pattern: /has been already hosted by the (?:L3|DHCP) Agent|is not hosted by the (?:L3|DHCP) [Aa]gent|is not a (?:L3|valid DHCP) Agent or has been disabled|does not support agent scheduling/
    hints:
      - 'has been already hosted by the '
      - 'is not hosted by the '
      - ' Agent or has been disabled'
      - does not support agent scheduling
    says: the router or network is not on the agent that was named
    symptom: It is not moved.
    meaning: A router without HA has one agent, and must leave it first. The id must be that of an enabled agent of this kind; with OVN, gateways are not placed by agents.
    now:
      - '`openstack network agent list --router ROUTER` (or `--network`)'
      - '`openstack network agent remove router --l3 OLD ROUTER`, then `add router --l3 NEW ROUTER`: traffic stops in between'
    prevent: Use HA routers.
    source: 'Neutron: extensions/l3agentscheduler.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] The router 4f1c has been already hosted by the L3 Agent 77aa.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] The router 4f1c is hosted by agent 77aa

  - id: neutron.router-not-set-up
    severity: warning
    layer: network
    title: The L3 agent fails on a router
    pattern: /Failed to process compatible router:? '?(?<router>[\da-f-]{1,36})|L3 agent failure to setup floating IPs/
    hints: [Failed to process compatible router, failure to setup floating IPs]
    vague: true
    says: router {router} is not set up
    symptom: Its gateway and floating addresses do not answer.
    meaning: The error before it says why. Often a program or module that the agent needs is missing (keepalived, radvd, haproxy, iptables, conntrack), `interface_driver` does not fit the switch, or the gateway lies outside its subnet. Else the agent may not act as root.
    now:
      - '`Stderr` or the last line of the traceback has the reason'
      - '`ip netns exec qrouter-ID ip -br address`'
    prevent: The same packages on all network hosts.
    source: 'neutron: agent/l3/agent.py, agent/l3/router_info.py'
    general: kind
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Failed to process compatible router: 3fa85f64-5717-4562-b3fc-2c963f66afa6'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Finished a router update for 3f

  - id: neutron.router-given-up
    severity: critical
    layer: service
    title: The L3 agent gives up on a router
    pattern: /Hit retry limit with router update for (?<router>[0-9a-f-]{36})/
    hints: [Hit retry limit with router update]
    says: the L3 agent gives up on router {router}
    symptom: The router or its floating addresses do not work on this host.
    meaning: 'Every try to set it up failed. The first traceback names why: often iptables, a missing keepalived, radvd or haproxy, or a broken namespace.'
    now:
      - '`grep -m1 -A60 "Failed to process compatible router" /var/log/neutron/*l3-agent.log`'
      - 'When it is mended, restart the L3 agent: it does not try again by itself'
    prevent: Create a test router after each change of a network host.
    source: 'neutron: neutron/agent/l3/agent.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.agent.l3.agent [-] Hit retry limit with router update for 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f, action 3
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO neutron.agent.l3.agent [-] Finished a router update for 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f

  - id: neutron.several-external
    severity: warning
    layer: service
    title: An old L3 agent serves one external network only
    pattern: /More than one external network exists|'gateway_external_network_id' option must be configured|if (?:Neutron|Quantum) has more than one external network/
    hints:
      - has more than one external network
      - More than one external network
      - gateway_external_network_id' option
    says: the L3 agent finds several external networks
    symptom: Routers are not set up; their gateway is down.
    meaning: With `external_network_bridge` set (once br-ex by default) the agent takes only one.
    now:
      - In l3_agent.ini leave `external_network_bridge =` and `gateway_external_network_id =` empty, use `bridge_mappings`, restart the agent
    prevent: External networks as provider networks.
    source: 'neutron: agent/l3/agent.py of Kilo'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR neutron.agent [-] Exception: must configure 'gateway_external_network_id' if Neutron has more than one external network."
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] TooManyExternalNetworks: More than one external network exists'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron.plugins.ml2.managers [-] One external network exists

  - id: neutron.router-id-needed
    severity: critical
    layer: service
    title: Without namespaces the L3 agent needs the id of its router
    pattern: /Router id is required if not using namespaces/
    hints: [Router id is required if not using namespaces]
    says: without namespaces the L3 agent needs the id of its router
    symptom: The agent ends at its start.
    meaning: With `use_namespaces = False` an agent serves one router.
    now:
      - Write `use_namespaces = True` in l3_agent.ini and dhcp_agent.ini, or set `router_id`
    prevent: Use namespaces.
    source: 'Neutron 2014.1: agent/l3_agent.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Router id is required if not using namespaces.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] L3 agent started

  - id: neutron.agent-mode-unfit
    severity: warning
    layer: service
    title: The L3 agent is in the wrong mode for this router
    pattern: /Cannot host (?:a )?distributed router \S{1,40} on (?:a )?legacy L3 agent|Not allowed to manually (?:assign|remove) a router (?:to|from) an agent in 'dvr' mode|Router '\S{1,40}' is not compatible with this agent|No routers compatible with L3 agent configuration/
    hints:
      - legacy L3 agent
      - an agent in 'dvr' mode
      - is not compatible with this agent
      - No routers compatible with
    says: the L3 agent is in the wrong mode for this router
    symptom: The router is not set up there.
    meaning: Distributed routers need `agent_mode = dvr_snat` on network hosts and dvr on compute hosts. In old releases the agent also refuses routers that do not fit its gateway_external_network_id, router_id or handle_internal_only_routers.
    now:
      - '`openstack network agent show AGENT` has its mode; mend l3_agent.ini and restart it'
      - Leave gateway_external_network_id and external_network_bridge empty
    prevent: Set router_distributed and the modes together.
    source: 'Neutron: extensions/l3agentscheduler.py, db/l3_agentschedulers_db.py; Neutron Queens: common/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Router '4f1c' is not compatible with this agent.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Router 4f1c is scheduled

  - id: neutron.router-kind-fixed
    severity: warning
    layer: service
    title: The kind of a router cannot be changed in this state
    pattern: /Cannot change (?:HA|the 'distributed') attribute of active routers|Could not find a service provider that supports distributed/
    hints: [' attribute of active routers', Could not find a service provider that supports distributed]
    says: the kind of a router cannot be changed in this state
    symptom: The router stays as it is.
    meaning: A router must be disabled while it becomes distributed or HA.
    now:
      - '`openstack router set --disable ROUTER` (its traffic stops), then `--ha` or `--distributed`, then `--enable`'
    prevent: Set l3_ha and router_distributed before routers are made.
    source: 'Neutron: db/l3_dvr_db.py, services/l3_router/service_providers/driver_controller.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Cannot change HA attribute of active routers. Please set router admin_state_up to False prior to upgrade.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Router 4f1c is distributed

  - id: neutron.dvr-address
    severity: critical
    layer: service
    title: A host has no address for distributed routers
    pattern: /could not get DVR MAC address|Failed to obtain a valid local DVR MAC|DVR[Mm]ac\w*NotFound|DVR agent .{0,40}not (?:found|available)/
    hints: [could not get DVR MAC, valid local DVR MAC, DVRMac, DVRmac, 'DVR agent ']
    says: the agent got no MAC address for distributed routers
    symptom: Instances on this host reach their own network only.
    meaning: 'Mostly neutron-server did not answer when the agent started: it is down, overloaded or not reached by RabbitMQ. The agent ends, or goes on without distributed routing.'
    now:
      - Is neutron-server up, and RabbitMQ? Then restart neutron-openvswitch-agent on this host
    prevent: 'Start agents after the server: `systemctl restart` them when the control plane was away.'
    source: 'neutron: neutron/plugins/ml2/drivers/openvswitch/agent/ovs_dvr_neutron_agent.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] DVR: Failed to obtain a valid local DVR MAC address'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] DVR: the local MAC address is fa:16:3f:00:00:01'

  - id: neutron.router-moved
    severity: info
    layer: service
    title: A router became active here
    pattern: /Router (?<router>[0-9a-f-]{36}) transitioned to (?:master|primary) on agent (?<agent>\S+)/
    hints: ['transitioned to ']
    says: router active on {agent}
    symptom: Some seconds without a way out.
    meaning: 'The hosts of a highly available router chose this one (VRRP): the router is new, or the host that was active fell silent.'
    now:
      - Two hosts active at once? `openstack network agent list --router ID --long`; the HA network between them is cut
    prevent: Start the L3 agent after the OVS agent.
    source: 'neutron: neutron/agent/l3/ha.py'
    audit: [OS07, OS10]
    matches:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.agent.l3.ha [None req-0f0f1e1e admin] Router 3fa85f64-5717-4562-b3fc-2c963f66afa6 transitioned to primary on agent ctl2
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.agent.l3.ha [None req-0f0f1e1e admin] Router 3fa85f64-5717-4562-b3fc-2c963f66afa6 transitioned to backup on agent ctl1

  - id: neutron.too-few-l3-agents
    severity: warning
    layer: service
    title: A highly available router needs two hosts
    pattern: /Not enough l3 agents available to ensure HA\. Minimum required (?<need>\d+), available (?<have>\d+)/
    hints: [Not enough l3 agents]
    says: a router wants {need} L3 agents, {have} are there
    symptom: New routers are refused.
    meaning: '`l3_ha = true` wants at least two agents that are up.'
    now:
      - '`openstack network agent list --agent-type l3`: start the others'
      - 'There is one host only: `l3_ha = false` in neutron.conf'
    prevent: L3 agents on two hosts at least.
    source: 'neutron: neutron/db/l3_hamode_db.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] Not enough l3 agents available to ensure HA. Minimum required 2, available 1.
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] l3 agents: 2'

  - id: neutron.no-router-id
    severity: warning
    layer: service
    title: A project has no number left for another highly available router
    pattern: /No more Virtual Router Identifier/
    hints: [No more Virtual Router Identifier]
    says: no VRRP number is left for a router
    symptom: New routers of this project are refused.
    meaning: All highly available routers of a project share one network, which carries 254 numbers.
    now:
      - '`openstack router list --project P | wc -l`: delete those that nobody uses'
      - '`openstack router create --no-ha`, or another project'
    prevent: One router with several subnets in place of one for each.
    source: 'neutron: neutron/db/l3_hamode_db.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] No more Virtual Router Identifier (VRID) available when creating router 3f. The limit of number of HA Routers per tenant is 254.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR neutron.agent [req-1 - - - - -] Virtual Router Identifier 3

  - id: neutron.ha-network-range
    severity: critical
    layer: service
    title: The range for the HA networks of routers is not valid
    pattern: /The HA Network CIDR specified in the configuration file isn't valid/
    hints: [The HA Network CIDR specified in the configuration file isn't valid]
    says: the range for the HA networks of routers is not valid
    symptom: neutron-server does not start.
    meaning: '`l3_ha_net_cidr` must be the address of a network with its prefix.'
    now:
      - Remove it, or write `l3_ha_net_cidr = 169.254.192.0/18`
    prevent: Leave it at its default.
    source: 'neutron-lib: exceptions/l3_ext_ha_mode.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] The HA Network CIDR specified in the configuration file isn't valid; 169.254.192.1/18.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] l3_ha_net_cidr = 169.254.192.0/18

  - id: neutron.keepalived-too-old
    severity: warning
    layer: host
    title: Keepalived is missing or too old for HA routers
    pattern: /The installed version of keepalived (?:does not|may not) support|Failed to get keepalived version/
    hints: ['The installed version of keepalived ', Failed to get keepalived version]
    says: keepalived is missing or too old for HA routers
    symptom: HA routers stay on standby, lack IPv6, or are slow to be found after a move.
    meaning: The L3 agent starts a Keepalived for each router, from the package of the host.
    now:
      - '`keepalived --version`; install or upgrade it on every network host, and restart the agent'
    prevent: Run `neutron-sanity-check` on new hosts.
    source: 'Neutron: cmd/sanity_check.py, cmd/runtime_checks.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] The installed version of keepalived does not support IPv6. Please update to at least version 1.2.10 for IPv6 support.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Keepalived spawned with config /var/lib/neutron/ha_confs/4f1c/keepalived.conf

  - id: neutron.gateway-not-raised
    severity: warning
    layer: service
    title: The L3 agent does not find the gateway interface of an HA router
    pattern: /Gateway interface for router (?<router>[\da-f-]{36}) was not set up/
    hints: [was not set up; router will not]
    says: the gateway interface of router {router} was not set up
    symptom: The router may not reach the outside; updates of other routers wait.
    meaning: The router changed its state before the agent had plugged its gateway. It is a known fault of releases that keep the gateway of a standby down; that was taken back in May 2022.
    now:
      - '`ip netns exec qrouter-ID ip -br link`: qg- must be up on the active host'
      - Restart the L3 agent there; update Neutron
    prevent: The last point release of Neutron.
    source: 'canonical/hotsos: hotsos/defs/scenarios/openstack/neutron/bugs/lp1965297.yaml; neutron: commit 36bf1df46d'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.agent.l3.ha_router [-] Gateway interface for router 3c1d7a52-6b0e-4f19-9d44-0a8e5b7c2f61 was not set up; router will not work properly
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 INFO neutron.agent.l3.ha [-] Router 3c1d7a52-6b0e-4f19-9d44-0a8e5b7c2f61 transitioned to backup on agent net1
