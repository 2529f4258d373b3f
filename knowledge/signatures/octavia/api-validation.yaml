# Requests for load balancers that the API of Octavia refuses.

signatures:
  - id: octavia.role-missing
    severity: info
    layer: identity
    title: A user lacks the role for load balancers
    pattern: /Policy does not allow this request to be performed/
    hints: [Policy does not allow this request]
    says: Octavia refuses the user
    symptom: Every loadbalancer command answers 403.
    meaning: Under its own rules Octavia asks for `load-balancer_member`; `member` is not enough.
    now:
      - '`openstack role add --project PROJECT --user USER load-balancer_member`'
    prevent: Let `member` imply that role.
    source: 'octavia: common/exceptions.py, policies/advanced_rbac.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Policy does not allow this request to be performed. (HTTP 403)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Policy allows this request

  - id: octavia.no-project
    severity: warning
    layer: service
    title: The API of Octavia does not learn the project of a request
    pattern: /Missing project ID in request where one is required|auth_strategy is not set to "keystone"/
    hints: [Missing project ID in request where one is required, auth_strategy is not set to "keystone"]
    says: the API of Octavia does not learn the project of a request
    symptom: Requests are refused, or anybody may do anything.
    meaning: '`auth_strategy` is noauth, or the token is scoped to no project.'
    now:
      - Write `auth_strategy = keystone` in [api_settings] and fill [keystone_authtoken]; set OS_PROJECT_NAME in the client
    prevent: Use noauth only in tests.
    source: 'Octavia: api/v2/controllers/load_balancer.py, cmd/api.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Validation failure: Missing project ID in request where one is required.'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] auth_strategy = keystone

  - id: octavia.request-refused
    severity: info
    layer: service
    title: Octavia refuses a request
    pattern: '/Cannot delete Load Balancer \S{1,40} (?:- it has|with) children|Quota has been met for resources: (?<what>\w{1,30})|Supplied network does not contain a subnet|Supplied VIP network_id is not allowed/'
    hints:
      - Supplied VIP network_id is not
      - Cannot delete Load Balancer
      - Quota has been met for
      - Supplied network does not contain
    says: Octavia refuses the request ({what})
    symptom: The command fails with 400 or 403.
    meaning: It still has listeners or pools; the quota of Octavia, which is its own, is used up; or the network of the address has no subnet, or is not in `valid_vip_networks`.
    now:
      - destructive: <<risk.deletion>>
        do: '`openstack loadbalancer quota show PROJECT`; `loadbalancer delete --cascade ID` deletes all its parts too'
    prevent: 'Delete load balancers in ERROR: they count.'
    source: 'octavia: api/v2/controllers/load_balancer.py, common/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Cannot delete Load Balancer 3f - it has children
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Quota has been met for resources: LoadBalancer'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Deleted Load Balancer 3f

  - id: octavia.whole-balancer-refused
    severity: warning
    layer: service
    title: A load balancer that is asked for with all its parts is refused
    pattern: "/Validation failure: (?<why>Pools must be named when creating|Pool names must be unique|Pool '[^']{1,255}' was referenced but no full|Pool definition for '[^']{1,255}' missing required)/"
    hints: ['Validation failure: Pool']
    says: Octavia refuses the pools in a request for a whole load balancer
    symptom: No load balancer is made; a service of Kubernetes stays pending.
    meaning: 'In such a request each pool needs a name of its own and one full definition. Octavia is in order: the fault is in the client that built the request, such as the cloud controller manager of Kubernetes.'
    now:
      - 'Your own request: name each pool, and give it `protocol` and `lb_algorithm`'
      - 'A tool sent it: go back to its last release that worked, or on to a newer one'
    prevent: Pin the version of such a client; do not run the image `latest`.
    source: 'Octavia: api/v2/controllers/load_balancer.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR octavia.api [-] Validation failure: Pool names must be unique when creating a fully populated loadbalancer.'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR octavia.api [-] Validation failure: Invalid flavor_id.'

  - id: octavia.subnet-unseen
    severity: warning
    layer: service
    title: Octavia does not see the subnet
    pattern: '/faultstring\\{0,3}": \\{0,3}"Subnet (?<subnet>[\da-f-]{36}) not found|Subnet (?<other>[\da-f-]{36}) not found\. \(HTTP 400\)/'
    hints: ['"Subnet ', ' not found. (HTTP 400)']
    says: subnet {subnet}{other} is not found
    symptom: The load balancer or member is not made.
    meaning: 'The id is that of a network, or the subnet belongs to another project and is not shared. If the user sees it: `[service_auth]` or `[neutron]` of Octavia leads to another region, or its account lacks the role admin.'
    now:
      - '`openstack subnet show ID` as that user; with Kubernetes set `subnet-id` and `member-subnet-id` in cloud.conf'
    prevent: Name the subnet, do not let it be guessed.
    source: https://github.com/kubernetes/cloud-provider-openstack/issues/2356
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Subnet c1e2a7d4-5b6f-4c3d-9e8f-0a1b2c3d4e5f not found. (HTTP 400)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Subnet c1e2a7d4-5b6f-4c3d-9e8f-0a1b2c3d4e5f was made

  - id: octavia.vip-network-unfit
    severity: warning
    layer: service
    title: The network cannot hold the address of a load balancer
    pattern: /do not contain enough available IPs|Supplied network does not contain a subnet|Supplied VIP network_id is not allowed|VIP must contain one of|is disallowed by this deployment's configuration/
    hints:
      - do not contain enough available IPs
      - Supplied network does not contain a subnet
      - Supplied VIP network_id is not allowed
      - VIP must contain one of
      - is disallowed by this deployment's configuration
    says: the network cannot hold the address of a load balancer
    symptom: The load balancer is refused.
    meaning: 'The network needs a subnet with free addresses: one for the balancer and one for each amphora. [networking] may also limit the networks and the ways to name them.'
    now:
      - '`openstack ip availability show NETWORK`; name a subnet with `--vip-subnet-id`'
      - Look at valid_vip_networks and the allow_vip_ options in octavia.conf
    prevent: Leave room in subnets for amphorae.
    source: 'Octavia: api/v2/controllers/load_balancer.py, common/validate.py'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Validation failure: Subnet(s) in the supplied network do not contain enough available IPs.'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] VIP allocated

  - id: octavia.monitor-unfit
    severity: warning
    layer: service
    title: The health monitor does not fit the protocol of its pool
    pattern: /The associated pool protocol is \w{1,10}, so only a|type is only supported for pools of type|should be larger than \d{1,4} for \S{1,20} health monitor type|'http_version' must be specified when/
    hints:
      - 'The associated pool protocol is '
      - type is only supported for pools of type
      - 'should be larger than '
      - "'http_version' must be specified when"
    says: the health monitor does not fit the protocol of its pool
    symptom: The monitor is not made.
    meaning: Pools of UDP and SCTP have their own kinds of monitor, and UDP-CONNECT is for them alone. A domain name needs HTTP 1.1.
    now:
      - '`openstack loadbalancer pool show POOL`; choose the type by its protocol, and add `--http-version 1.1` to `--domain-name`'
    prevent: Make pool and monitor together.
    source: 'Octavia: api/v2/controllers/health_monitor.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] The UDP-CONNECT type is only supported for pools of type UDP.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Health monitor created

  - id: octavia.protocols-differ
    severity: warning
    layer: service
    title: Listener and pool have protocols that do not go together
    pattern: /The pool protocol '\w{1,20}' is invalid while the listener protocol is|protocol listener does not support TLS or header insertion/
    hints:
      - "' is invalid while the listener protocol is"
      - protocol listener does not support TLS or header insertion
    says: listener and pool have protocols that do not go together
    symptom: The pool or listener is refused.
    meaning: HTTPS passes TLS through, so it takes pools of HTTPS, TCP or PROXY and no headers. To end TLS on the balancer the listener is TERMINATED_HTTPS and the pool HTTP.
    now:
      - Make the pool or listener anew with the fitting protocol
    prevent: Decide first where TLS ends.
    source: 'Octavia: api/v2/controllers/base.py, api/v2/controllers/listener.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] The pool protocol 'HTTP' is invalid while the listener protocol is 'HTTPS'.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] The pool protocol is HTTP

  - id: octavia.persistence-unfit
    severity: warning
    layer: service
    title: The session persistence does not fit the pool
    pattern: /Field "cookie_name" (?:can only|must) be specified|Cookie names are not supported for|Session persistence of type \w{1,20} is not supported for/
    hints: ['Field "cookie_name" ', Cookie names are not supported for, 'Session persistence of type ']
    says: the session persistence does not fit the pool
    symptom: The pool is refused.
    meaning: Only APP_COOKIE takes the name of a cookie, and needs it. Pools of UDP have only SOURCE_IP.
    now:
      - '`--session-persistence type=APP_COOKIE,cookie_name=NAME`, or `type=HTTP_COOKIE` or `type=SOURCE_IP` alone'
    prevent: Use cookies only with HTTP.
    source: 'Octavia: common/validate.py, api/v2/controllers/pool.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Field "cookie_name" must be specified when using the "APP_COOKIE" session persistence type.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | session_persistence | None |

  - id: octavia.duplicate
    severity: warning
    layer: service
    title: The load balancer has such a part already
    pattern: /Another Listener on this Load Balancer is already using|Another member on this pool is already using|This pool already has a health monitor/
    hints:
      - Another Listener on this Load Balancer is already using
      - Another member on this pool is already using
      - This pool already has a health monitor
    says: the load balancer has such a part already
    symptom: The request is refused.
    meaning: A port has one listener, a pool one monitor and each member once.
    now:
      - '`openstack loadbalancer status show BALANCER`; change the part that is there'
    prevent: Look before repeating a request that timed out.
    source: 'Octavia: common/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] This pool already has a health monitor
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Pool is using listener 4f1c

  - id: octavia.pool-bound
    severity: info
    layer: service
    title: A pool is bound to a listener or policy
    pattern: /This listener already has a default pool|Pool \S{1,40} is in use by L7 policy/
    hints: [listener already has a default pool, is in use by L7 policy]
    says: Octavia refuses to add or delete a pool
    symptom: The command ends with 409.
    meaning: A listener has one default pool; others are reached by L7 policies. A pool to which a policy leads cannot be deleted.
    now:
      - 'A further pool: `openstack loadbalancer pool create --loadbalancer ID …` in place of `--listener`'
      - destructive: <<risk.records>>
        do: 'To delete it: first `openstack loadbalancer l7policy delete POLICY`'
    prevent: Delete from the policies down, or with `--cascade`.
    source: 'octavia: api/v2/controllers/pool.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] This listener already has a default pool (HTTP 409)
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Pool 0f0f1e1e is in use by L7 policy 1e1e0f0f (HTTP 409)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Sending create Pool 0f0f1e1e to provider amphora

  - id: octavia.has-children
    severity: warning
    layer: service
    title: A load balancer with listeners is not deleted
    pattern: /Cannot delete Load Balancer \S{1,40} with children/
    hints: ['Cannot delete Load Balancer ']
    says: a load balancer with listeners is not deleted
    symptom: It stays.
    meaning: Its listeners and pools must go first, or with it.
    now:
      - destructive: <<risk.deletion>>
        do: '`openstack loadbalancer delete --cascade BALANCER` deletes all of them'
    prevent: Use --cascade in scripts.
    source: 'Octavia: api/v2/controllers/load_balancer.py'
    instead: [octavia.request-refused]
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Validation failure: Cannot delete Load Balancer 4f1c with children'
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Deleting Load Balancer 4f1c
