# Heartbeats, member health and failovers in Octavia.

signatures:
  - id: octavia.amphora-silent
    severity: warning
    layer: service
    title: An amphora has sent no heartbeat, and is replaced
    pattern: '/Stale amphora''s id is: (?<amphora>[\da-f-]{36})/'
    hints: [Stale amphora's id]
    says: no heartbeat came from amphora {amphora}
    symptom: Octavia builds it anew; a load balancer without a standby is away meanwhile.
    meaning: 'The instance or its host is down. If it hits many, or the same load balancer again and again, heartbeats get lost: UDP port 5555 is closed, `controller_ip_port_list` has old addresses, o-hm0 has no address or too small an MTU, or `heartbeat_key` differs.'
    now:
      - '`tcpdump -ni o-hm0 udp port 5555` on each control host: every amphora sends every 10 s'
      - '`ip address show o-hm0`; `dmesg | grep over-mtu`'
    prevent: '`failover_threshold`, so that a fault of the network does not replace all.'
    source: 'canonical/hotsos: hotsos/defs/scenarios/openstack/octavia; octavia: octavia/controller/healthmanager/health_manager.py'
    matches:
      - "2026-11-21 12:03:04.123 2211 INFO octavia.controller.healthmanager.health_manager [-] Stale amphora's id is: 3c1d7a52-6b0e-4f19-9d44-0a8e5b7c2f61"
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 INFO octavia.controller.healthmanager.health_manager [-] Attempted 0 failovers of amphora

  - id: octavia.heartbeat-dropped
    severity: warning
    layer: service
    title: The health manager drops a heartbeat
    pattern: /Health Manager experienced an exception processing a heartbeat (?:message|packet)/
    hints: [exception processing a heartbeat]
    says: a heartbeat is dropped
    symptom: Load balancers stay OFFLINE, or are replaced without need.
    meaning: '`[health_manager] heartbeat_key` is not set (the exception names NoneType), or is not the one with which the amphora was built.'
    now:
      - Set the same `heartbeat_key` on all controllers; restart the services; `openstack loadbalancer failover ID`
    prevent: Set the key before the first load balancer.
    source: 'octavia: amphorae/drivers/health/heartbeat_udp.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Health Manager experienced an exception processing a heartbeat message from ('192.0.2.9', 4711). Ignoring this packet.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Received packet from 192.0.2.9

  - id: octavia.heartbeat-key
    severity: warning
    layer: service
    title: Heartbeats of amphorae have another key
    pattern: /calculated hmac.* not equal to msg hmac/
    hints: [calculated hmac]
    says: heartbeats are thrown away, their key differs
    symptom: Healthy load balancers are failed over again and again, or stay OFFLINE.
    meaning: '`[health_manager] heartbeat_key` differs between control hosts, or changed after the amphorae were built.'
    now:
      - Compare heartbeat_key on all control hosts
      - 'After a change: `openstack loadbalancer failover ID` for each'
    prevent: Never change it without failing all over.
    source: 'octavia: octavia/amphorae/backends/health_daemon/status_message.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING octavia.amphorae.backends.health_daemon.status_message [None req-0f0f1e1e admin] calculated hmac(hex=True): 1a not equal to msg hmac: 2b dropping packet'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO octavia.amphorae.drivers.health.heartbeat_udp [None req-0f0f1e1e admin] attempting to listen on 0.0.0.0 port 5555

  - id: octavia.heartbeat-late
    severity: warning
    layer: service
    title: The health manager is too slow
    pattern: '/Amphora (?<amphora>\S+) health message was processed too slowly: (?<delay>[\d.]+)s/'
    hints: [health message was processed too]
    says: heartbeats of amphorae are worked off {delay} s late
    symptom: Healthy load balancers are failed over, which makes it worse.
    meaning: The database answers slowly, or one health manager has too many amphorae.
    now:
      - 'Stop the storm: `systemctl stop octavia-health-manager`, mend the database, start it again. Meanwhile no broken amphora is replaced'
      - 'Load of the database: `mariadb -e "show processlist"`'
    prevent: More health managers; `health_update_threads`; `heartbeat_interval = 20`.
    source: 'octavia: octavia/amphorae/drivers/health/heartbeat_udp.py'
    atLeast: 2
    matches:
      - |-
        2026-11-21 12:03:04.123 4711 WARNING octavia.amphorae.drivers.health.heartbeat_udp [None req-0f0f1e1e admin] Amphora 3fa8 health message was processed too slowly: 14.2s! The system may be overloaded or otherwise malfunctioning.
        2026-11-21 12:03:24.123 4711 WARNING octavia.amphorae.drivers.health.heartbeat_udp [None req-0f0f1e1e admin] Amphora 3fa8 health message was processed too slowly: 14.2s! The system may be overloaded or otherwise malfunctioning.
        2026-11-21 12:03:44.123 4711 WARNING octavia.amphorae.drivers.health.heartbeat_udp [None req-0f0f1e1e admin] Amphora 3fa8 health message was processed too slowly: 14.2s! The system may be overloaded or otherwise malfunctioning.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 DEBUG octavia.amphorae.drivers.health.heartbeat_udp [None req-0f0f1e1e admin] Health Update finished in: 0.02 seconds'

  - id: octavia.no-heartbeat-target
    severity: warning
    layer: service
    title: An amphora does not know where to send its heartbeats
    pattern: /No controller address found\. Unable to send heartbeat|in health_manager controller_ip_port_list/
    hints:
      - No controller address found. Unable to send heartbeat
      - in health_manager controller_ip_port_list
    says: an amphora does not know where to send its heartbeats
    symptom: The load balancer works and stays OFFLINE; if it dies it is not replaced.
    meaning: '`controller_ip_port_list` was empty or miswritten when the amphora was built.'
    now:
      - Write `controller_ip_port_list = ADDRESS:5555` in [health_manager], and restart Octavia
      - '`openstack loadbalancer amphora configure AMPHORA`'
    prevent: List all controllers there.
    source: 'Octavia: amphorae/backends/health_daemon/health_sender.py'
    audit: [NE12]
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] No controller address found. Unable to send heartbeat.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Sending heartbeat

  - id: octavia.stray-amphora
    severity: warning
    layer: service
    title: An amphora runs that Octavia does not know
    pattern: /The amphora (?<id>\S+) with IP \(?'?(?<address>[\da-f.:]+).{0,12} is missing from the DB/
    hints: [is missing from the DB]
    says: an unknown amphora reports from {address}
    symptom: It may still hold the address of a load balancer that was deleted or rebuilt.
    meaning: Nova was away when it should have been deleted, or the database was restored from a backup.
    now:
      - '`openstack server list --all-projects --name amphora-ID`; `openstack loadbalancer amphora list` must not have it'
      - destructive: <<risk.deletion>>
        do: 'After a restore of the database it may still carry traffic: check that first, then `openstack server delete SERVER`'
    prevent: Nothing.
    source: 'octavia: octavia/amphorae/drivers/health/heartbeat_udp.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING octavia.amphorae.drivers.health.heartbeat_udp [None req-0f0f1e1e admin] The amphora 3fa8 with IP ('172.24.3.97', 5555) is missing from the DB, so it cannot be automatically deleted
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG octavia.amphorae.drivers.health.heartbeat_udp [None req-0f0f1e1e admin] Received packet from 172.24.3.97

  - id: octavia.listeners-differ
    severity: warning
    layer: service
    title: An amphora runs other listeners than it should
    pattern: /Amphora (?<id>\S+) health message reports (?<found>\d+) listeners when (?<wanted>\d+) expected/
    hints: [health message reports]
    says: amphora {id} runs {found} listeners of {wanted}
    symptom: A port of the load balancer is closed; the amphora may be replaced again and again.
    meaning: 'During a change this passes. If it stays, HAProxy in the amphora does not start: a certificate that is gone, or too little memory.'
    now:
      - '`openstack loadbalancer status show ID`; in the amphora `journalctl -u "haproxy-*"`'
      - Mend the listener, then `openstack loadbalancer failover ID`
    prevent: Do not delete secrets that listeners use.
    source: 'octavia: octavia/amphorae/drivers/health/heartbeat_udp.py'
    atLeast: 5
    matches:
      - |
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.health.heartbeat_udp [-] Amphora 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f health message reports 0 listeners when 1 expected
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.health.heartbeat_udp [-] Amphora 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f health message reports 0 listeners when 1 expected
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.health.heartbeat_udp [-] Amphora 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f health message reports 0 listeners when 1 expected
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.health.heartbeat_udp [-] Amphora 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f health message reports 0 listeners when 1 expected
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.health.heartbeat_udp [-] Amphora 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f health message reports 0 listeners when 1 expected
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG octavia.amphorae.drivers.health.heartbeat_udp [-] Received packet from 172.16.0.9

  - id: octavia.failover-failed
    severity: critical
    layer: service
    title: A load balancer could not be rebuilt
    pattern: '/(?:Amphora|LB) (?<id>[0-9a-f-]{36}) failover exception: (?<why>(?:(?!\.?: \w+\.\w)[^\n]){1,120})/'
    hints: ['failover exception: ']
    says: 'failover of a load balancer failed: {why}'
    ends: never
    symptom: The load balancer ends in ERROR. It may lack its standby amphora, or not run at all.
    meaning: The line says which step failed. Often Nova, Neutron or Glance refused, or the new amphora was not reached.
    now:
      - Mend what the line names (quota, image, room on hosts)
      - '`openstack loadbalancer failover ID`'
    prevent: Quota and room for the amphorae of the service project.
    source: 'octavia: octavia/controller/worker/v2/controller_worker.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR octavia.controller.worker.v2.controller_worker [None req-0f0f1e1e admin] Amphora 3fa85f64-5717-4562-b3fc-2c963f66afa6 failover exception: Quota exceeded'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO octavia.controller.worker.v2.controller_worker [None req-0f0f1e1e admin] Successfully completed the failover for an amphora

  - id: octavia.repair-skipped
    severity: warning
    layer: service
    title: Octavia does not repair a load balancer that is pending
    pattern: /Load balancer (?<id>\S+) is in immutable state (?<state>\w+)\. Skipping failover/
    hints: [Skipping failover]
    says: '{id} is {state} and is not repaired'
    symptom: A broken load balancer stays broken.
    meaning: A worker is still busy with it, or was killed in the middle and left it pending.
    now:
      - 'Search the logs of all workers for the id: wait while one still works on it'
      - 'If none does: dump the database of Octavia, then set for this id only `provisioning_status` to ERROR in the table `load_balancer`; `openstack loadbalancer failover ID`'
    prevent: Let workers end their work at a stop; `[task_flow] jobboard_enabled = true`.
    source: 'octavia: octavia/controller/healthmanager/health_manager.py'
    atLeast: 3
    matches:
      - |
        2026-11-21 12:03:04.123 7 WARNING octavia.controller.healthmanager.health_manager [-] Load balancer 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f is in immutable state PENDING_UPDATE. Skipping failover.
        2026-11-21 12:03:04.123 7 WARNING octavia.controller.healthmanager.health_manager [-] Load balancer 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f is in immutable state PENDING_UPDATE. Skipping failover.
        2026-11-21 12:03:04.123 7 WARNING octavia.controller.healthmanager.health_manager [-] Load balancer 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f is in immutable state PENDING_UPDATE. Skipping failover.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 INFO octavia.controller.healthmanager.health_manager [-] Waiting for 1 failovers to finish

  - id: octavia.failovers-stopped
    severity: critical
    layer: service
    title: So many amphorae are silent that Octavia replaces none
    pattern: /Stale amphora count reached the threshold/
    hints: [Stale amphora count reached]
    says: Octavia has stopped failovers
    symptom: Broken load balancers are not repaired.
    meaning: 'More than `failover_threshold` fell silent at once. Mostly their heartbeats do not arrive: the management network, UDP port 5555, or old addresses in `controller_ip_port_list`.'
    now:
      - '`tcpdump -ni o-hm0 udp port 5555` on the hosts of the health manager'
      - 'When heartbeats are back: `openstack loadbalancer amphora list --status FAILOVER_STOPPED`; fail over those that remain'
    prevent: Watch the management network.
    source: 'octavia: octavia/db/repositories.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR octavia.db.repositories [-] Stale amphora count reached the threshold (10). 24 amphorae were set into FAILOVER_STOPPED status.
    nearMisses:
      - "2026-11-21 12:03:04.123 7 INFO octavia.controller.healthmanager.health_manager [-] Stale amphora's id is: 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f"

  - id: octavia.offline
    severity: info
    layer: service
    title: A load balancer is shown as OFFLINE
    pattern: /\| operating_status {1,40}\| OFFLINE |\| ACTIVE {1,20}\| OFFLINE /
    hints: ['| OFFLINE ']
    says: operating_status is OFFLINE
    symptom: It may work all the same; a dead amphora is not replaced.
    meaning: 'Normal while it is built or disabled. With provisioning_status ACTIVE no heartbeats arrive: `controller_ip_port_list` or `bind_ip` is not the address of o-hm0, UDP 5555 is closed in its security group or the firewall, or `heartbeat_key` is not set.'
    now:
      - '`tcpdump -ni o-hm0 udp port 5555`; `systemctl status octavia-health-manager`'
      - 'After a change of the list: `openstack loadbalancer amphora configure AMPHORA`'
    prevent: Name every health manager in the list.
    source: https://github.com/bigstack-oss/cubecos/issues/1497
    audit: [NE12, OS68]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | operating_status    | OFFLINE  |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | operating_status    | ONLINE  |

  - id: octavia.members-fail
    severity: warning
    layer: service
    title: Members of a load balancer fail their check
    pattern: /\| operating_status {1,40}\| (?<state>ERROR|DEGRADED) |\| ACTIVE {1,20}\| [\da-f.:]{7,39} {1,32}\| {1,20}\d{1,5} \| ERROR /
    hints: ['| operating_status ', '| ERROR ']
    says: members do not answer the health monitor
    symptom: The load balancer answers 503, or uses only some members.
    meaning: The security group of the members does not let the subnet of the amphora in, nothing listens on their port, the member was added with a wrong `--subnet-id`, or the monitor expects another path or status.
    now:
      - '`openstack loadbalancer status show ID`'
      - 'Allow the port from the whole subnet: checks come from the own address of the amphora, not from the VIP'
    prevent: Give members a security group for the subnet of the load balancer.
    source: 'Octavia operator maintenance guide: the status of members'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | operating_status    | ERROR   |
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 7c1e | web1 | 9a2b | ACTIVE | 192.0.2.5 |  80 | ERROR | 1 |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | operating_status    | ONLINE  |
