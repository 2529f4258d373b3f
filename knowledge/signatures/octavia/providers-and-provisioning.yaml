# Provider drivers of Octavia, and load balancers left pending or in error.

signatures:
  - id: octavia.provider-off
    severity: warning
    layer: service
    title: A kind of load balancer is not switched on
    pattern: /Provider '(?<name>[^']+)' (?:is not enabled|was not found|not found)|Requested provider driver '(?<other>[^']{1,40})' was not enabled/
    hints: [Requested provider driver, Provider ']
    says: Octavia has no provider {name}{other}
    symptom: New load balancers of this kind are refused.
    meaning: '`enabled_provider_drivers` does not name it, or its package is missing on a controller. A request without a provider gets `default_provider_driver`; Kubernetes and Magnum ask for amphora unless they are told otherwise.'
    now:
      - '`openstack loadbalancer provider list`'
      - '`enabled_provider_drivers = amphora:…, ovn:…` under [api_settings]; `apt install python3-ovn-octavia-provider`; restart octavia-api'
    prevent: The same packages and files on all controllers.
    source: 'octavia: octavia/api/drivers/driver_factory.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR octavia.api [req-1 - - - - -] Provider 'ovn' is not enabled.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR octavia.api [req-1 - - - - -] Provider 'ovn' is enabled.

  - id: octavia.driver-not-loaded
    severity: warning
    layer: service
    title: Octavia cannot load a provider that is enabled
    pattern: /Cannot load driver '(?<driver>[\w-]{1,30})', will remove from service|Unable to load provider driver/
    hints: ["', will remove from service", Unable to load provider driver]
    vague: true
    says: Octavia cannot load a provider that is enabled
    symptom: Load balancers of this provider cannot be made.
    meaning: Its package is missing (ovn-octavia-provider for ovn), it cannot reach the databases of OVN or Keystone, or the sockets of octavia-driver-agent in /var/run/octavia are not there. After an upgrade the list may name a provider that is gone, such as amphorav1.
    now:
      - Install the package; for ovn fill [ovn] in octavia.conf and run octavia-driver-agent
      - Or take it out of `enabled_provider_drivers`
    prevent: Enable only what is installed.
    source: 'Octavia: api/app.py, api/drivers/driver_factory.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Cannot load driver 'ovn', will remove from service. Please check [api_settings]/enabled_provider_drivers in octavia.conf for correctness.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Loaded driver amphora

  - id: octavia.provider-fails
    severity: warning
    layer: service
    title: The provider of a load balancer fails
    pattern: '/Provider ''(?<provider>[\w-]{1,30})'' reports error: (?<why>[^\n]{1,160})|DriverAgentNotFound/'
    hints: [DriverAgentNotFound, "' reports error: "]
    says: 'the provider {provider} fails: {why}'
    symptom: The command fails with 500.
    meaning: 'amphora: Octavia cannot use Neutron with `[service_auth]` or `[neutron]` (address, CA, region). ovn: octavia-driver-agent is down or does not share /var/run/octavia with the API, or the databases of OVN are not reached.'
    now:
      - The traceback in the log of octavia-api; `systemctl status octavia-driver-agent`
    prevent: Make a load balancer of each provider after a change.
    source: 'octavia: common/exceptions.py, cmd/driver_agent.py'
    general: kind
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR ovn_octavia_provider.helper [-] octavia_lib.api.drivers.exceptions.DriverAgentNotFound
      - "2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Provider 'ovn' reports error: unknown"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Provider 'ovn' is loaded

  - id: octavia.provider-cannot
    severity: warning
    layer: service
    title: The provider of a load balancer lacks what is asked for
    pattern: /Provider '(?<name>[^']+)' does not support a requested (?:action|option)/
    hints: ['does not support a requested ']
    says: the provider {name} cannot do this
    symptom: The listener, pool or monitor is refused.
    meaning: 'The provider `ovn` balances only TCP, UDP and SCTP, with the method SOURCE_IP_PORT: no HTTP, no TLS, no ROUND_ROBIN. A member outside the subnet of the VIP needs `--subnet-id`.'
    now:
      - Use `--protocol TCP` and `--lb-algorithm SOURCE_IP_PORT`
      - Or `openstack loadbalancer create --provider amphora --vip-subnet-id SUBNET`
    prevent: Name the provider in templates.
    source: 'octavia: octavia/common/exceptions.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Provider 'ovn' does not support a requested option: OVN provider does not support ROUND_ROBIN algorithm (HTTP 501)"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Provider 'ovn' reports error: timeout"

  - id: octavia.flavor-of-other-provider
    severity: warning
    layer: service
    title: The flavor or zone of a load balancer is of another provider or disabled
    pattern: '/Flavor ''\S{1,40}'' is not compatible with provider|The selected (?:flavor|availability_zone) is not allowed in this deployment|Validation failure: Invalid flavor_id/'
    hints: [is not compatible with provider, is not allowed in this deployment, Invalid flavor_id]
    says: the flavor or zone of a load balancer is of another provider or disabled
    symptom: The load balancer is refused.
    meaning: These flavors are Octavia's own, not those of Nova, and each belongs to the provider of its profile.
    now:
      - '`openstack loadbalancer flavor list`; name one of these, with its `--provider`'
    prevent: Put the provider into the names of flavors.
    source: 'Octavia: common/exceptions.py, api/v2/controllers/load_balancer.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Flavor '4f1c' is not compatible with provider 'ovn'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Flavor 4f1c is enabled

  - id: octavia.socket-directory
    severity: critical
    layer: service
    title: The driver agent of Octavia cannot make its sockets
    pattern: '/(?:status|stats|get)_listener raised exception: \[Errno (?:2|13)\]/'
    hints: ['_listener raised exception: [Errno']
    says: octavia-driver-agent cannot make its sockets
    symptom: 'Providers such as OVN cannot report: their load balancers stay in PENDING_CREATE.'
    meaning: /var/run/octavia is missing, as after each boot unless the unit makes it, or does not belong to octavia.
    now:
      - '`install -d -o octavia -g octavia /run/octavia`; restart octavia-driver-agent'
    prevent: '`RuntimeDirectory=octavia` in the unit; in containers a volume that the API shares.'
    source: 'octavia: cmd/driver_agent.py; seen with Octavia 16.0.0'
    ends: silence
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] status_listener raised exception: [Errno 2] No such file or directory. Restarting status_listener.: FileNotFoundError: [Errno 2] No such file or directory'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Status listener process starts.

  - id: octavia.busy
    severity: warning
    layer: service
    title: A load balancer cannot be changed now
    pattern: /Load Balancer (?<id>\S+) is immutable and cannot be updated|\b(?<what>Pool|Listener|Member) \S+ is immutable/
    hints: [is immutable]
    says: load balancer {id} is being changed, or a change hangs
    symptom: Every change and its deletion are refused (409).
    meaning: 'PENDING_…: a change is under way. It lasts long when the worker does not reach the amphora over the management network (TCP 9443). It stays so for good when octavia-worker was stopped in the middle of it.'
    now:
      - '`openstack loadbalancer show ID -c provisioning_status`; wait some minutes'
      - 'The log of octavia-worker says "Could not connect to instance": `nc -vz AMPHORA 9443` from that host; look at o-hm0 and the security group'
      - 'No worker is at it any more, and jobboard is off: dump the database, set `provisioning_status` in the table load_balancer to ERROR, then `openstack loadbalancer failover ID`'
    prevent: Stop octavia-worker with systemctl and let it end its work; `[task_flow] jobboard_enabled = true`.
    source: 'octavia: octavia/common/exceptions.py (ImmutableObject); octavia manual: Operator maintenance'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR octavia.api [req-1 - - - - -] Load Balancer 3f is immutable and cannot be updated.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR octavia.api [req-1 - - - - -] Load Balancer 3f is active

  - id: octavia.pending
    severity: warning
    layer: service
    title: A load balancer stays pending
    pattern: /\| (?:provisioning_status {1,40}|[\da-f.:]{7,39} {1,32})\| (?<state>PENDING_(?:CREATE|UPDATE|DELETE)) |Invalid state (?<other>PENDING_\w{6}) of loadbalancer resource/
    hints: ['| PENDING_', Invalid state PENDING_]
    says: a load balancer is {state}{other}
    symptom: It cannot be changed or deleted.
    meaning: 'In the answer to `create`, and for some minutes, this is normal. Longer: octavia-worker does not reach the amphora on port 9443 (o-hm0 down, security group, certificates), does not run or listen to the same `transport_url` and `[oslo_messaging] topic`, or was restarted in the middle.'
    now:
      - '`openstack loadbalancer amphora list`: none means that no worker took it; else `nc -vz LB_NETWORK_IP 9443` from the controller'
      - Give the log of octavia-worker to `hastack doctor`
      - Change its state in the database only when no controller works on it any more, and after a backup
    prevent: Bring o-hm0 up at boot; switch on `[task_flow] jobboard_enabled`.
    source: 'octavia: common/exceptions.py; Octavia operator maintenance guide'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | provisioning_status | PENDING_CREATE |
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid state PENDING_UPDATE of loadbalancer resource 7c1e (HTTP 409)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | provisioning_status | ACTIVE |

  - id: octavia.in-error
    vague: true
    severity: warning
    layer: service
    title: A load balancer is in ERROR
    pattern: /\| provisioning_status {1,40}\| ERROR\b|\| [\da-f]{32} \| [\da-f.:]{7,39} {1,32}\| ERROR /
    hints: ['| ERROR ', '| provisioning_status ']
    says: a load balancer is in ERROR
    symptom: It cannot be changed, and may carry no traffic.
    meaning: 'Its amphora was not built or not reached: the management network (o-hm0), certificates that differ between controllers, the tag of the image, `amp_boot_network_list`, or a quota of the project of Octavia.'
    now:
      - Give the logs of octavia-worker from all controllers to `hastack doctor`
      - 'When it is mended: `openstack loadbalancer failover ID`'
    prevent: The same octavia.conf and certificates on all controllers.
    source: https://github.com/bigstack-oss/cubecos/issues/1322
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR neutron [-] | 7c1e | lb1 | 0123456789abcdef0123456789abcdef | 192.0.2.5 | ERROR | OFFLINE | amphora |
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] | provisioning_status | ERROR |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] | provisioning_status | ACTIVE |

  - id: octavia.record-late
    severity: warning
    layer: service
    title: The worker does not find in the database what the API has just written
    pattern: /did not go into \w{1,20} in 60 seconds/
    hints: [' in 60 seconds. This either']
    says: the worker does not find in the database what the API has just written
    symptom: The change is not carried out, or stays pending.
    meaning: API and worker use different databases or members that lag, the database is overloaded, or they are of different releases.
    now:
      - Compare `connection` in [database] on all controllers; send all to one member of Galera
    prevent: Upgrade API and workers together.
    source: 'Octavia: controller/worker/v2/controller_worker.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Member did not go into PENDING_UPDATE in 60 seconds. This either due to an in-progress Octavia upgrade or an overloaded and failing database.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Member went into PENDING_UPDATE

  - id: octavia.left-behind
    severity: warning
    layer: service
    title: Octavia gave up deleting a port or instance
    pattern: /This resource will be abandoned and should manually be|All attempts to remove security group \S{1,40} have failed/
    hints: [This resource will be abandoned and should manually be, 'All attempts to remove security group ']
    says: Octavia gave up deleting a port or instance
    symptom: It stays, and counts against the quota of the service project.
    meaning: Nova or Neutron did not answer during the retries.
    now:
      - When they work again, see in `openstack loadbalancer amphora list` that no amphora has it, and delete it by the id in the line
    prevent: Compare amphorae and instances from time to time.
    source: 'Octavia: controller/worker/v2/tasks/compute_tasks.py, network/drivers/neutron/allowed_address_pairs.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Network port delete for port ID: 4f1c failed. This resource will be abandoned and should manually be cleaned up once the network service is functional.'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Deleted port 4f1c
