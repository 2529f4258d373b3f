# Agents of Neutron that count as dead or get no answer from the server, and its OVN hash ring.

signatures:
  - id: neutron.agents-dead
    severity: warning
    layer: service
    title: Neutron agents count as dead
    pattern: '/Agent healthcheck: found (?<count>\d+) dead agents/'
    hints: ['Agent healthcheck: found']
    says: '{count} Neutron agents count as dead'
    symptom: New ports there fail; routers and DHCP may be rescheduled.
    meaning: 'No report for agent_down_time: host down, RabbitMQ stalled, or clocks differ.'
    now:
      - '`openstack network agent list`: XXX under Alive marks them; read their logs'
      - 'All at once: look at RabbitMQ, the load of neutron-server, and the clocks (`chronyc tracking`)'
      - destructive: <<risk.records>>
        do: 'A host that is gone or was renamed: `openstack network agent delete ID`'
    prevent: agent_down_time at least twice report_interval plus the broker's failover.
    source: 'neutron: neutron/db/agents_db.py'
    audit: [OS08]
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING neutron.db.agents_db [None req-0f0f1e1e admin] Agent healthcheck: found 4 dead agents out of 9:'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 DEBUG neutron.db.agents_db [None req-0f0f1e1e admin] Agent healthcheck: found 9 active agents'

  - id: neutron.agent-dead
    severity: critical
    layer: service
    title: An agent of Neutron has stopped reporting
    pattern: '/\| (?<kind>[A-Z][\w ]+?(?:agent|Agent|Controller[\w ]*)) +\| (?<peer>[\w.-]+) +\|(?: (?!True )[\w -]* \|)? +(?:XXX|xxx|False) +\|/'
    hints: ['| XXX ', '| xxx ', '| False ']
    says: no report comes from {kind} on {peer}
    symptom: 'It depends on the agent: new instances get no network or no metadata, or changes to routers and DHCP do not arrive.'
    meaning: The agent is stopped or ends at its start, does not reach RabbitMQ (or the database of OVN), or the clocks of the hosts differ. Or the host was renamed, and this is the entry of its old name.
    now:
      - 'On that host: `systemctl status neutron-*agent ovn-controller`; the last lines of its log'
      - '`chronyc tracking`: more than agent_down_time (75 s) apart counts as dead'
      - destructive: <<risk.records>>
        do: 'The host is gone for good: `openstack network agent delete ID`'
    prevent: Watch `openstack network agent list`.
    source: 'neutron.conf: agent_down_time; python-neutronclient output'
    matches:
      - 2026-11-21T12:03:04.123456789Z | 3fa8 | Open vSwitch agent | cmp1 | None | XXX   | UP    | neutron-openvswitch-agent |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 3fa8 | Open vSwitch agent | cmp1 | None | :-)   | UP    | neutron-openvswitch-agent |
      - 2026-11-21T12:03:04.123456789Z | 3fa8 | DHCP agent | net1 | True  | False | neutron-dhcp-agent |

  - id: neutron.report-failed
    severity: warning
    layer: service
    title: An agent cannot report
    pattern: /Failed reporting state!|l[23]-agent cannot contact neutron server|l3-agent cannot check service plugins/
    hints:
      - l2-agent cannot contact
      - cannot check service plugins
      - Failed reporting state
      - cannot contact neutron server
    says: a Neutron agent cannot report
    symptom: It counts as dead soon.
    meaning: 'RabbitMQ or neutron-rpc-server does not answer: it is down, or `transport_url` here is not that of the server. If only the L3 agent says it, `router` is missing in `service_plugins`.'
    now:
      - '`systemctl status neutron-rpc-server` (or neutron-server) on the control hosts; the broker below it'
    prevent: Watch RabbitMQ and neutron-server; name all members of RabbitMQ in `transport_url`.
    source: 'neutron: neutron/agent/l3/agent.py, agent/dhcp/agent.py'
    atLeast: 2
    matches:
      - |
        2026-11-21 12:03:04.123 4711 WARNING neutron.agent [-] l2-agent cannot contact neutron server. Check connectivity to neutron server. Retrying...
        2026-11-21 12:03:04.123 4711 WARNING neutron.agent [-] l2-agent cannot contact neutron server. Check connectivity to neutron server. Retrying...
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] l3-agent cannot check service plugins enabled on the neutron server. Retrying.
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.agent.dhcp.agent [None req-0f0f1e1e admin] Failed reporting state!: oslo_messaging.exceptions.Foo'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron [None req-0f0f1e1e admin] state reported

  - id: neutron.agent-clock
    severity: warning
    layer: clock
    title: The reports of an agent carry a wrong time
    pattern: '/Message received from the host: (?<peer>\S+) during the registration of .{1,200}? by (?<seconds>[\d.]+) seconds/'
    hints: ['during the registration of ']
    says: the report of {peer} is {seconds} seconds off
    symptom: Agents change between up and down; ports fail to bind.
    meaning: The clocks of the two hosts differ. If they agree, the report waited that long in RabbitMQ.
    now:
      - '`chronyc tracking` on that host and on the controllers'
      - '`rabbitmqctl list_queues name messages | grep q-reports-plugin`: if it grows, raise `rpc_state_report_workers`'
    prevent: The same time servers for all hosts.
    source: 'neutron: neutron/db/agents_db.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.db.agents_db [-] Message received from the host: cmp1 during the registration of Open vSwitch agent has a timestamp: 2026-11-21T11:58:04. This differs from the current server timestamp: 2026-11-21T12:03:04 by 300.0 seconds, which is more than the threshold agent down time: 75.'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO neutron.db.agents_db [-] Agent healthcheck: found 4 active agents'

  - id: neutron.moved-from-agent
    severity: warning
    layer: service
    title: Neutron takes routers or networks from a silent agent
    pattern: /(?:Rescheduling|Removing) (?<kind>router|network) \S+ from agent (?<agent>\S+) because the agent did not report/
    hints: [because the agent did not report]
    says: a {kind} is taken from the agent {agent}
    symptom: Routers or DHCP pause while they move.
    meaning: 'The host or its agent is down. If it is up, its reports came late: RabbitMQ or neutron-server is overloaded, or `agent_down_time` is too short.'
    now:
      - '`openstack network agent show AGENT`: host and last heartbeat; then the log of that agent'
      - '`rabbitmqctl list_queues name messages | grep q-reports-plugin`'
    prevent: '`agent_down_time` at least twice the `report_interval` of the agents.'
    source: 'neutron: neutron/db/agentschedulers_db.py'
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.db.agentschedulers_db [-] Rescheduling router 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f from agent 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f because the agent did not report to the server in the last 150 seconds.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.db.agentschedulers_db [-] Time since last L3 agent reschedule check has exceeded the interval between checks.

  - id: neutron.agent-disabled
    severity: warning
    layer: service
    title: An agent is alive and switched off
    pattern: '/\| (?<kind>[A-Z][\w ]{1,30} agent) {1,30}\| (?<peer>[\w.-]{1,80}) {1,60}\|(?: [\w -]{0,40} \|)? :-\) {1,9}\| (?:DOWN|False) /'
    hints: ['| :-) ']
    says: '{kind} on {peer} is disabled'
    symptom: It gets no routers or networks.
    meaning: Somebody disabled it, often for maintenance; or `enable_new_agents` is false.
    now:
      - '`openstack network agent set --enable ID`'
    prevent: Enable agents again at the end of maintenance.
    source: the columns Alive and State of `openstack network agent list`
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 7c1e | L3 agent | net1 | nova | :-)   | DOWN  | neutron-l3-agent |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 7c1e | L3 agent | net1 | nova | :-)   | UP    | neutron-l3-agent |

  - id: neutron.agent-unknown
    severity: warning
    layer: service
    title: Neutron knows no agent on a host
    pattern: /Agent with agent_type=(?<kind>[\w -]{1,40}) and host=(?<peer>\S+) could not be found/
    hints: [Agent with agent_type=]
    says: no {kind} is known on {peer}
    symptom: Routers or ports of this host are not set up.
    meaning: 'The agent never registered, or under another name: short name against full name, or the host was renamed. Once at the first start of an agent it is harmless.'
    now:
      - '`openstack network agent list` beside `openstack compute service list`: the names must be equal'
      - Set `host` under [DEFAULT] in neutron.conf; restart the agent
    prevent: A fixed `host`, the same for Nova and Neutron.
    source: 'neutron-lib: neutron_lib/exceptions/agent.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR neutron.api.rpc [-] AgentNotFoundByTypeHost: Agent with agent_type=L3 agent and host=net1 could not be found.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Agent 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f could not be found.

  - id: neutron.agent-twice
    severity: warning
    layer: service
    title: Two agents of one kind have the same host name
    pattern: /Multiple agents with agent_type=.{1,60} and host=\S{1,100} found/
    hints: [Multiple agents with agent_type=]
    says: two agents of one kind have the same host name
    symptom: Their reports fail, and ports of this host are not bound.
    meaning: The agent was registered twice, by two servers at once or from a cloned host.
    now:
      - destructive: <<risk.records>>
        do: '`openstack network agent list --host HOST`; delete the dead one with `openstack network agent delete`. Note its routers and networks first: they lose this agent'
      - Give each machine a name of its own
    prevent: Rename clones before their agents start.
    source: 'Neutron 2014.1: extensions/agent.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Multiple agents with agent_type=DHCP agent and host=ctl1 found
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Agent with host=ctl1 found

  - id: neutron.server-overloaded
    severity: warning
    layer: service
    title: Agents wait too long for neutron-server
    pattern: /Server failed to return info for routers in required time|Timeout notifying server of ports ready|Failed synchronizing routers .*RPC error/
    hints: [Server failed to return info, Timeout notifying server of, Failed synchronizing routers]
    says: neutron-server answers an agent too late
    symptom: New instances wait minutes for their network after a restart of hosts or agents.
    meaning: Many agents ask for everything at once, and neutron-server or the database has too few workers.
    now:
      - '`top` on the control hosts: neutron-server and MariaDB'
      - Restart agents one after another, not all at once
    prevent: '`rpc_workers` as many as processors; `rpc_response_timeout = 180` for agents with many routers.'
    source: 'neutron: neutron/agent/l3/agent.py, neutron/agent/dhcp/agent.py'
    atLeast: 2
    matches:
      - |-
        2026-11-21 12:03:04.123 4711 ERROR neutron.agent.dhcp.agent [None req-0f0f1e1e admin] Timeout notifying server of ports ready. Retrying...
        2026-11-21 12:03:24.123 4711 ERROR neutron.agent.dhcp.agent [None req-0f0f1e1e admin] Timeout notifying server of ports ready. Retrying...
        2026-11-21 12:03:44.123 4711 ERROR neutron.agent.dhcp.agent [None req-0f0f1e1e admin] Timeout notifying server of ports ready. Retrying...
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron.agent.dhcp.agent [None req-0f0f1e1e admin] DHCP configuration for ports {3fa8} is completed

  - id: neutron.server-silent
    severity: warning
    layer: service
    title: neutron-server does not answer an agent
    pattern: /Timeout in RPC method (?<method>\w{1,60})\. Waiting for/
    hints: [Timeout in RPC method]
    says: no answer to {method}
    symptom: The agent is not in the list, or ports stay down.
    meaning: 'At the start of an agent: nobody serves its queue. neutron-server is down, or only its API runs and `neutron-rpc-server` does not; `transport_url` names another broker; for the L3 agent `router` is not in `service_plugins`; with OVN there is no use for this agent. Later: the server is overloaded.'
    now:
      - '`systemctl status neutron-server neutron-rpc-server`; `rabbitmqctl list_queues name consumers | grep "^q-"`'
      - 'Under load: raise `rpc_workers` and `rpc_response_timeout`'
    prevent: Watch the consumers of q-plugin and q-l3-plugin.
    source: 'neutron-lib: neutron_lib/rpc.py'
    audit: [OS81]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Timeout in RPC method get_service_plugin_list. Waiting for 12 seconds before next attempt.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Increasing timeout for sync_routers calls to 120 seconds.

  - id: neutron.no-rpc-workers
    severity: info
    layer: service
    title: neutron-server starts no workers for its agents
    pattern: /No rpc workers are launched\. Make sure no agent/
    hints: [No rpc workers are launched]
    says: no worker answers the agents
    symptom: None with OVN alone. Agents for Open vSwitch, DHCP or routers get no answer from this server.
    meaning: '`rpc_workers` is 0.'
    now:
      - If there are such agents, remove `rpc_workers = 0` and restart the server
    prevent: Write 0 only where OVN does all the work.
    source: 'Neutron: service.py'
    matches:
      - 2026-12-27 12:50:19.483 87 WARNING neutron.service [-] No rpc workers are launched. Make sure no agent is used in this deployment.
    nearMisses:
      - 2026-12-27 12:50:19.483 87 INFO neutron.service [-] Neutron service started

  - id: neutron.hash-ring
    severity: critical
    layer: service
    title: Neutron's OVN hash ring is empty
    pattern: /HashRingIsEmpty|Hash Ring returned empty/
    hints: [HashRingIsEmpty, Hash Ring returned empty]
    # neutron-rpc-server starts before the API has entered anybody.
    after:
      hints: [Logging enabled!, for RpcWorker with retry]
      seconds: 120
    says: OVN hash ring is empty
    ends: silence
    symptom: While it lasts, ports do not become ACTIVE.
    meaning: 'No neutron-api worker refreshed its entry: stopped workers, a stalled database or clocks that differ. For some seconds at a start it is ordinary.'
    now:
      - '`mariadb neutron -e "select hostname,updated_at,utc_timestamp() from ovn_hash_ring"`'
      - '`systemctl restart neutron-api`; `chronyc tracking`'
    prevent: Time servers.
    source: 'neutron: neutron/common/ovn/exceptions.py'
    audit: [OS17]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR ovsdbapp.event [None req-0f0f1e1e admin] HashRingIsEmpty: Hash Ring returned empty when hashing "b''x''". All 0 nodes were found offline.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG neutron [None req-0f0f1e1e admin] Hash Ring loaded. 3 active nodes.
