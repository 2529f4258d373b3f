# The metadata agent and proxy of Neutron.

signatures:
  - id: neutron.metadata
    severity: warning
    layer: service
    title: Metadata does not reach instances
    pattern: /Remote metadata server experienced an internal server error|Unexpected error\..*metadata|X-Instance-ID-Signature.*does not match|Failed to get metadata/
    hints: [Remote metadata server, X-Instance-ID-Signature, Failed to get metadata]
    says: metadata service fails
    symptom: Instances boot without keys, host name or scripts, or wait two minutes for them.
    meaning: 'The metadata API of Nova does not run, or not at `nova_metadata_host` (default 127.0.0.1) and `nova_metadata_protocol`. A signature that does not match: `metadata_proxy_shared_secret` differs between Nova and the agent. Else Nova cannot ask Neutron ([neutron] in its file); in old releases the account in metadata_agent.ini is wrong.'
    now:
      - '`curl -s http://NOVA-METADATA-HOST:8775/` from the host of the agent: it must list versions'
      - Compare `metadata_proxy_shared_secret` in the file of the agent and in [neutron] of nova.conf, which needs `service_metadata_proxy = true` too
      - 'Error 500: the log of the metadata API of Nova has the reason'
    prevent: A health check of port 8775 in HAProxy.
    source: 'neutron: neutron/common/metadata.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING neutron.agent.metadata.agent [None req-0f0f1e1e admin] Remote metadata server experienced an internal server error.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO neutron [None req-0f0f1e1e admin] metadata ok

  - id: neutron.metadata-api-silent
    severity: warning
    layer: service
    title: The metadata agent does not reach Nova
    pattern: '/ConnectionPool\(host=''(?<peer>[^'']{1,100})'', port=8775\): Max retries exceeded/'
    hints: [port=8775]
    says: no metadata API at {peer}:8775
    symptom: 'Instances get 500 from 169.254.169.254: no SSH key, no user data.'
    meaning: '127.0.0.1 is the default: `nova_metadata_host` is not set under [DEFAULT] of the agent, or still has the old name `nova_metadata_ip`. Else the metadata API of Nova does not run; under Apache or uWSGI it is a service of its own.'
    now:
      - 'On the controller: `ss -ltn | grep 8775`'
      - 'Set `nova_metadata_host` in metadata_agent.ini (OVN: neutron_ovn_metadata_agent.ini); restart the agent'
    prevent: Boot a test instance with a key after each change.
    source: 'neutron: conf/agent/metadata/config.py; https://github.com/openstack-k8s-operators/install_yamls/pull/179'
    audit: [NE03, NE07]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] HTTPConnectionPool(host='127.0.0.1', port=8775): Max retries exceeded with url: /latest"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] HTTPConnectionPool(host='ctl1', port=8774): Max retries exceeded with url: /"

  - id: neutron.metadata-secret
    severity: critical
    layer: service
    title: Nova refuses the requests of the metadata agent
    pattern: /The remote metadata server responded with Forbidden/
    hints: [metadata server responded with Forbidden]
    says: Nova answers the metadata agent with Forbidden
    symptom: New instances get no SSH key and no host name.
    meaning: 'Mostly Nova refuses the signature: `metadata_proxy_shared_secret` differs between the file of the metadata agent and [neutron] in nova.conf. Or a proxy in between refuses.'
    now:
      - '`grep -rl "^metadata_proxy_shared_secret" /etc/neutron /etc/nova`: make the values equal'
      - Restart the metadata agent and the metadata API of Nova
    prevent: Set both from one variable.
    source: 'neutron: neutron/agent/metadata/proxy_base.py (earlier agent.py)'
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING neutron.agent.metadata.agent [-] The remote metadata server responded with Forbidden. This response usually occurs when shared secrets do not match.
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO neutron.agent.metadata.agent [-] 10.0.0.5 "GET /latest/meta-data/ HTTP/1.1" status: 200'

  - id: neutron.metadata-stranger
    severity: warning
    layer: service
    title: The metadata agent does not know who asks
    pattern: /No port found in network (?!None )(?<network>\S+) with IP address (?<address>\S+)/
    hints: [No port found in network]
    says: no port has {address} in network {network}
    symptom: The instance gets 404 from the metadata service.
    meaning: 'The instance asks from an address that is not that of its port: set by hand, or from a foreign DHCP server. With OVN the agent may have an old view of the database.'
    now:
      - '`openstack port list --network NETWORK --fixed-ip ip-address=ADDRESS`'
      - If the port is there, restart the metadata agent of that host
    prevent: Let instances take their addresses from Neutron.
    source: 'neutron: neutron/agent/metadata/agent.py'
    atLeast: 3
    matches:
      - |
        2026-11-21 12:03:04.123 7 ERROR neutron.agent.ovn.metadata.server [-] No port found in network 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f with IP address 10.0.0.9
        2026-11-21 12:03:04.123 7 ERROR neutron.agent.ovn.metadata.server [-] No port found in network 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f with IP address 10.0.0.9
        2026-11-21 12:03:04.123 7 ERROR neutron.agent.ovn.metadata.server [-] No port found in network 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f with IP address 10.0.0.9
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No port found in network None with IP address 169.254.169.254
      - 2026-11-21 12:03:04.123 7 INFO neutron.agent.ovn.metadata.agent [-] Port 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f in datapath 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f bound to our chassis

  - id: neutron.metadata-socket-silent
    severity: warning
    layer: service
    title: The proxy for metadata does not reach its agent
    pattern: /\blistener listener\/metadata [\d/-]{5,60} 503 /
    hints: ['listener listener/metadata ']
    instead: [haproxy.server-refuses, haproxy.refused]
    says: the proxy for metadata does not reach its agent
    symptom: 'Instances get 503 from 169.254.169.254: no SSH key, no user data.'
    meaning: Mostly the metadata agent does not run on this host. Else its socket (/var/lib/neutron/metadata_proxy) is not shared with the container of the proxy, or its owner or SELinux forbids it.
    now:
      - '`systemctl status neutron-metadata-agent` (OVN: neutron-ovn-metadata-agent); `ls -l /var/lib/neutron/metadata_proxy`'
    prevent: The metadata agent on every host that has routers or DHCP.
    source: 'neutron: neutron/agent/metadata/driver_base.py'
    matches:
      - 'Jun  1 10:00:00 cmp1 haproxy[900]: 10.0.0.5:41022 [01/Jun/2026:10:00:00.100] listener listener/metadata 0/0/-1/-1/0 503 217 - - SC-- 1/1/0/0/3 0/0 "GET /openstack HTTP/1.1"'
    nearMisses:
      - 'Jun  1 10:00:00 cmp1 haproxy[900]: 10.0.0.5:41022 [01/Jun/2026:10:00:00.100] listener listener/metadata 0/0/0/9/9 200 217 - - ---- 1/1/0/0/0 0/0 "GET /openstack HTTP/1.1"'

  - id: neutron.proxy-account-missing
    severity: warning
    layer: service
    title: The account for the metadata proxy does not exist
    pattern: '/Invalid (?:user\/uid|group\/gid): ''(?<name>[^'']{1,40})''/'
    hints: ['Invalid user/uid: ', 'Invalid group/gid: ']
    says: there is no user or group {name} for the metadata proxy
    symptom: 'The proxy is not started: instances get no metadata.'
    meaning: '`metadata_proxy_user` or `metadata_proxy_group` names an account that this host or container lacks.'
    now:
      - Remove the option, so that the account of the agent is used; restart the agent
    prevent: Leave both options empty.
    source: 'Neutron: agent/metadata/driver_base.py'
    matches:
      - "2026-12-27 12:50:19.483 87 ERROR neutron.agent.dhcp.agent [-] InvalidUserOrGroupException: Invalid user/uid: 'proxy'"
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z sshd[1]: Invalid user proxy from 192.0.2.1'

  - id: neutron.metadata-interface-unknown
    severity: warning
    layer: service
    title: The DHCP agent fails on the interface of its metadata proxy
    pattern: /Unexpected number of DHCP interfaces for metadata proxy, expected 1, got (?<count>\d{1,4})/
    hints: [Unexpected number of DHCP interfaces]
    says: the DHCP agent has {count} ports in a network, not one
    symptom: Metadata by IPv6 is not served in this network.
    meaning: The DHCP port of this agent is missing or disabled, or an old one is left beside it.
    now:
      - '`openstack port list --network NETWORK --device-owner network:dhcp --long`'
      - '`openstack network agent remove network --dhcp AGENT NETWORK`, then `add network`'
    prevent: Leave DHCP ports to the agent.
    source: 'neutron: neutron/agent/dhcp/agent.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.agent.dhcp.agent [-] Unexpected number of DHCP interfaces for metadata proxy, expected 1, got 2
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 INFO neutron.agent.dhcp.agent [-] Synchronizing state complete

  - id: neutron.metadata-path-unset
    severity: warning
    layer: service
    title: The switch agent does not know where the metadata API is
    pattern: /Nova metadata API related options are not set/
    hints: [Nova metadata API related options are not set]
    says: the switch agent does not know where the metadata API is
    symptom: Instances of this host get no SSH key and user data.
    meaning: With the extension metadata_path the agent passes requests on itself, and reads its own section for that.
    now:
      - Write nova_metadata_host, nova_metadata_port and metadata_proxy_shared_secret in [METADATA] of openvswitch_agent.ini; restart the agent
    prevent: Set extension and section together.
    source: 'Neutron: agent/l2/extensions/metadata/metadata_path.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Nova metadata API related options are not set. Host metadata haproxy will not start.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] Host metadata haproxy started
