# Octavia building, plugging and configuring an amphora.

signatures:
  - id: octavia.build-failed
    severity: critical
    layer: service
    title: The instance of a load balancer is not built, or not in time
    pattern: '/Failed to build compute instance due to:(?! ?Failed to retrieve image) ?(?:\{.{0,120}?''message'': u?[''\x22])?(?<why>(?:(?!\.? ?[''\x22][,}]|\. )[^\n{]){0,120})|ComputeWaitTimeoutException|Waiting for compute (?:id \S+ )?to go active timeout/'
    hints: [Failed to build compute instance, ComputeWaitTimeout, to go active timeout]
    says: 'an amphora was not started, or not in time: {why}'
    symptom: Load balancers end in ERROR.
    meaning: 'The amphora is an instance in the project of `[service_auth]`: its flavor, image, network, key pair or quota is wrong there, or no host has room. The key pair must belong to that user. "Multiple possible networks": `amp_boot_network_list` is empty; it takes ids, not names. Not in time: the image is copied or boots too slowly.'
    now:
      - 'With the credentials of octavia: `openstack server list --all-projects`, `openstack server show ID -c fault`'
      - '[controller_worker] in octavia.conf: amp_flavor_id, amp_boot_network_list, amp_secgroup_list, amp_ssh_key_name: all exist for that project'
      - '`openstack loadbalancer failover ID` when mended'
    prevent: Unlimited quota for the project of Octavia.
    source: 'octavia: octavia/common/exceptions.py; octavia/controller/worker/v2/tasks/compute_tasks.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR octavia [req-0f0f1e1e admin] ComputeBuildException: Failed to build compute instance due to: Quota exceeded'
      - "2026-11-21 12:03:04.123 2211 ERROR octavia.controller [-] Failed to build compute instance due to: {'code': 500, 'message': 'No valid host was found. '}"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO octavia [req-0f0f1e1e admin] Compute instance active

  - id: octavia.no-image
    severity: critical
    layer: service
    title: No image for amphorae
    pattern: /Failed to retrieve image with (?<tag>\S+) tag|No Glance images are tagged with (?<old>\S+) tag/
    hints: [Failed to retrieve image with, No Glance images are tagged]
    says: Octavia finds no image with the tag {tag}{old}
    symptom: Load balancers cannot be built, nor rebuilt when one fails.
    meaning: The image was never uploaded or was deleted, lacks this tag, is not visible to the account of Octavia, or belongs to another project than amp_image_owner_id.
    now:
      - '`openstack image list --tag amphora`; `openstack image show IMAGE -c owner -c tags` against `amp_image_owner_id` and `amp_image_tag`'
      - '`openstack image set --tag amphora IMAGE`'
      - 'Another owner: upload it as the project of Octavia, or correct `[controller_worker] amp_image_owner_id` (an id, not a name)'
    prevent: '`openstack image set --protected` for it.'
    source: 'octavia: octavia/image/drivers/glance_driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR octavia.compute.drivers.nova_driver [None req-0f0f1e1e admin] octavia.common.exceptions.ImageGetException: Failed to retrieve image with amphora tag.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 WARNING octavia.image.drivers.glance_driver [None req-0f0f1e1e admin] A single Glance image should be tagged with amphora tag, but at least two were found. Using 3fa8.

  - id: octavia.image-too-old
    severity: warning
    layer: service
    title: An amphora is older than Octavia allows
    pattern: /Amphora version (?<version>\S{1,20}) is no longer supported/
    hints: ['Amphora version ']
    says: an amphora has version {version}
    symptom: Its load balancer cannot be changed.
    meaning: The image was not renewed with the upgrade.
    now:
      - Upload a new image with the tag in `amp_image_tag`; `openstack loadbalancer failover ID`
    prevent: Renew the image with each release.
    source: 'octavia: amphorae/driver_exceptions/exceptions.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Amphora version 0.5 is no longer supported.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Amphora version 1.0 detected

  - id: octavia.build-lacks-resource
    severity: warning
    layer: service
    title: Nova does not find what octavia.conf names for an amphora
    pattern: '/Failed to build compute instance due to: (?<why>Flavor \S{1,60} could not be found|Invalid key_name|Unable to find security_group|Security group \S{1,60} not found|Network \S{1,60} could not be found|Can not find requested image)/'
    hints: [Failed to build compute instance due to]
    says: 'no amphora is built: {why}'
    symptom: Each new load balancer ends in ERROR.
    meaning: 'Flavor, key pair, security group, network and image must be visible to the account in [service_auth]. Mostly they were made as admin: a key pair belongs to a user, a group and a private flavor to a project.'
    now:
      - 'With the credentials of [service_auth]: `openstack keypair list`, `flavor list`, `security group list`, `network list`'
      - Make them with that account, and write their ids into amp_flavor_id, amp_secgroup_list and amp_boot_network_list, and the name of the key pair into amp_ssh_key_name
      - Restart octavia-worker and octavia-health-manager; delete the load balancer in ERROR and make it again
    prevent: Make all of them as the user octavia.
    source: 'Octavia: common/exceptions.py'
    audit: [NE10]
    instead: [nova.key-unknown, octavia.build-failed, nova.key-unknown, nova.flavor-unknown]
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Failed to build compute instance due to: Invalid key_name provided. (HTTP 400)'
    nearMisses:
      - '2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Failed to build compute instance due to: Quota exceeded'

  - id: octavia.no-build-slot
    severity: warning
    layer: service
    title: An amphora waited too long for its turn
    pattern: /Failed to get an amphora build slot/
    hints: [Failed to get an amphora build slot]
    says: an amphora got no turn to be built
    symptom: Its load balancer ends in ERROR, and so may others that waited.
    meaning: '`build_rate_limit` in [haproxy_amphora] is reached for longer than `build_active_retries` times `build_retry_interval`: many are built at once, as after the loss of a host.'
    now:
      - Raise one of them, or `build_rate_limit = -1`; then `openstack loadbalancer failover ID`
    prevent: Allow for the amphorae of a whole host.
    source: 'octavia: controller/worker/amphora_rate_limit.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] octavia.common.exceptions.ComputeBuildQueueTimeoutException: Failed to get an amphora build slot.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Waiting for a build slot

  - id: octavia.no-server-group
    severity: warning
    layer: service
    title: Octavia gets no server group from Nova
    pattern: /Failed to create server group object|Error create server group instance/
    hints: [Failed to create server group object, Error create server group instance]
    says: Nova made no server group for a load balancer
    symptom: The load balancer ends in ERROR.
    meaning: 'With `enable_anti_affinity` each load balancer takes one group in the project of [service_auth], whose quota is 10 by default. Else Nova is not reached: the traceback has its answer.'
    now:
      - '`openstack quota set --server-groups -1 PROJECT`'
    prevent: Lift all quotas of the project of Octavia.
    source: 'octavia: compute/drivers/nova_driver.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] octavia.common.exceptions.ServerGroupObjectCreateException: Failed to create server group object.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Create server group with id: 0f0f'

  - id: octavia.cannot-plug
    severity: warning
    layer: service
    title: Octavia cannot connect an amphora to a network
    pattern: '/Error plugging amphora \(compute_id: (?<instance>[\w-]+)\) into|Error creating neutron port on network (?<network>[\w-]+)/'
    hints: [Error plugging amphora, Error creating neutron port on network]
    says: a port for a load balancer cannot be made or attached ({instance}{network})
    symptom: The load balancer or a new member ends in ERROR.
    meaning: The subnet has no free address, the project of Octavia has reached its quota, or the network cannot be bound on the host of the amphora.
    now:
      - '`openstack ip availability show NETWORK`; `openstack quota show SERVICE-PROJECT`'
      - '`openstack server event list INSTANCE`, and the log of nova-compute on its host'
    prevent: No quota for the project of Octavia; three free addresses for each load balancer.
    source: 'octavia: octavia/network/drivers/neutron/allowed_address_pairs.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR octavia.network.drivers.neutron.allowed_address_pairs [-] Error plugging amphora (compute_id: 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f) into vip network 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f.'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 DEBUG octavia.network.drivers.neutron.allowed_address_pairs [-] Created vip port: 3f2a9c1e-5b7d-4e8a-9c0f-1a2b3c4d5e6f'

  - id: octavia.port-not-seen
    severity: warning
    layer: service
    title: An amphora does not see the port that was attached to it
    pattern: /No suitable network interface found/
    hints: [No suitable network interface found]
    programs: /octavia|amphora|oslo|taskflow/
    says: the amphora has no interface for its new port
    symptom: The load balancer or a new member ends in ERROR.
    meaning: Nova has not attached the port, or not in time, or the kernel of the amphora did not notice it. With the machine type q35 the free PCIe ports may be used up.
    now:
      - '`openstack server event list AMPHORA-INSTANCE`; the log of nova-compute on its host'
      - '`openstack console log show AMPHORA-INSTANCE`; then `openstack loadbalancer failover ID`'
    prevent: With q35 enough `num_pcie_ports` in [libvirt] of nova.conf.
    source: 'octavia: octavia/amphorae/backends/agent/api_server/plug.py'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR octavia.amphorae.drivers.haproxy.exceptions [-] Amphora agent returned unexpected result code 404 with response {'details': 'No suitable network interface found'}"
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 INFO octavia.network.drivers [-] Port attached

  - id: octavia.amphora-unreachable
    severity: critical
    layer: service
    title: Octavia gets no connection to an amphora
    pattern: /Amphora compute instance failed to become reachable|Connection retries .*exhausted\.\s+The amphora is unavailable|contacting the amphora timed out/
    hints: [contacting the amphora timed, failed to become reachable, The amphora is unavailable]
    says: Octavia gets no connection to an amphora
    symptom: Its load balancer ends in ERROR or cannot be changed.
    meaning: 'Mostly the control host has no way into the management network (lb-mgmt-net), a security group closes port 9443, or the instance does not boot, or too slowly without KVM. With SSL errors it is reached, and a certificate has expired or is of the wrong CA. Refused: the agent in the amphora does not run.'
    now:
      - '`openstack loadbalancer amphora list`; `curl -k https://AMPHORA:9443` from the control host: any answer of TLS is good'
      - '`ip address show o-hm0`: up, with an address, and with no larger MTU than the management network?'
      - '`openstack console log show AMPHORA-INSTANCE`: did it boot?'
      - 'SSL errors: `[haproxy_amphora] server_ca` must be the CA of `[certificates]`, and `[controller_worker] client_ca` must have signed `client_cert`'
    prevent: The management network routed, the same on every control host.
    source: 'octavia: octavia/amphorae/drivers/haproxy/rest_api_driver.py, octavia/controller/worker/v2/tasks/amphora_driver_tasks.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] TimeOutException: contacting the amphora timed out'
      - '2026-11-21 12:03:04.123 4711 ERROR octavia.amphorae.drivers.haproxy.rest_api_driver [None req-0f0f1e1e admin] Connection retries (currently set to 120) exhausted.  The amphora is unavailable. Reason: timed out'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [None req-0f0f1e1e admin] Could not connect to instance. Retrying.: timed out'

  - id: octavia.still-trying
    severity: warning
    layer: service
    title: Octavia tries to reach an amphora for a long time
    pattern: /Could not connect to instance\. Retrying(?!.{0,600}(?:SSL|certificate))/
    hints: [Could not connect to instance. Retrying]
    says: Octavia keeps trying to reach an amphora
    symptom: Load balancers stay in PENDING_CREATE.
    meaning: Some tries are normal while an amphora boots. Many mean that this host has no way into the management network (o-hm0 is down after a reboot), that port 9443 is closed, or that the amphora boots without KVM.
    now:
      - '`ip address show o-hm0`; `openstack loadbalancer amphora list`; `nc -vz AMPHORA 9443`'
      - '`openstack security group rule list GROUP` for the group in `amp_secgroup_list`'
      - '`openstack console log show INSTANCE`'
    prevent: Bring the management interface up at boot.
    source: 'octavia: octavia/amphorae/drivers/haproxy/rest_api_driver.py'
    atLeast: 60
    matches:
      - |
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
        2026-11-21 12:03:04.123 7 WARNING octavia.amphorae.drivers.haproxy.rest_api_driver [-] Could not connect to instance. Retrying.
    nearMisses:
      - '2026-11-21 12:03:04.123 7 DEBUG octavia.amphorae.drivers.haproxy.rest_api_driver [-] Connected to amphora. Response: <Response [200]>'

  - id: octavia.agent-fails
    severity: warning
    layer: service
    title: The agent in an amphora fails at a request
    pattern: /Amphora agent returned unexpected result code 500|octavia\.amphorae\.drivers\.haproxy\.exceptions\.InternalServerError/
    hints: [haproxy.exceptions.InternalServerError, unexpected result code 500]
    instead: [interfaces.not-brought-up]
    says: the agent of an amphora answers with error 500
    symptom: The load balancer or its listener goes to ERROR.
    meaning: 'The answer names the step. Usual causes: an image that does not fit this release, too little memory or disk in the amphora, or a listener whose certificate has expired.'
    now:
      - 'In the amphora: `journalctl -u amphora-agent`; `free -m`; `df -h`'
      - Upload an image of this release with the tag of `amp_image_tag`; `openstack loadbalancer failover ID`
    prevent: A new image with each upgrade.
    source: 'octavia: octavia/amphorae/drivers/haproxy/exceptions.py; vexxhost/atmosphere: doc/source/admin/troubleshooting.rst'
    matches:
      - '2026-11-21 12:03:04.123 2211 ERROR oslo_messaging.rpc.server [-] Exception during message handling: octavia.amphorae.drivers.haproxy.exceptions.InternalServerError: Internal Server Error'
      - "2026-11-21 12:03:04.123 7 ERROR octavia.amphorae.drivers.haproxy.exceptions [-] Amphora agent returned unexpected result code 500 with response {'message': 'Error plugging VIP'}"
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG octavia.amphorae.drivers.haproxy.exceptions [-] Amphora agent returned unexpected result code 404 with response {}

  - id: octavia.configuration-refused
    severity: warning
    layer: service
    title: HAProxy in an amphora refuses what Octavia wrote for it
    pattern: '/Amphora agent returned unexpected result code 400 with response \{u?''message'': u?''Invalid request''(?!.{0,400}unable to find local peer)/'
    hints: [unexpected result code 400]
    says: an amphora refuses its new configuration
    symptom: The change ends in ERROR; the old configuration stays in use.
    meaning: '`details` has the words of HAProxy. Mostly the image is of another release than Octavia, and its HAProxy lacks a keyword; or it refuses a certificate or cipher of a listener, or a line of a template of your own.'
    now:
      - In the amphora the refused file lies below /var/lib/octavia, with a name that ends in -failed
      - Upload an image of this release, or mend the listener; `openstack loadbalancer failover ID`
    prevent: A new image with each upgrade.
    source: 'octavia: octavia/amphorae/backends/agent/api_server/loadbalancer.py'
    matches:
      - "2026-11-21 12:03:04.123 2211 ERROR octavia.amphorae.drivers.haproxy.exceptions [-] Amphora agent returned unexpected result code 400 with response {'message': 'Invalid request', 'details': 'Fatal errors found in configuration.'}"
    nearMisses:
      - "2026-11-21 12:03:04.123 2211 ERROR octavia.amphorae.drivers.haproxy.exceptions [-] Amphora agent returned unexpected result code 500 with response {'message': 'Error plugging VIP'}"

  - id: octavia.peer-unknown
    severity: critical
    layer: service
    title: A load balancer does not find itself among its peers
    pattern: /Amphora agent returned .{0,300}unable to find local peer '(?<peer>[^']+)'/
    hints: [unable to find local peer]
    programs: /octavia/
    instead: [haproxy.config-refused, haproxy.peers-dropped, haproxy.local-peer-missing]
    says: 'an amphora refuses its configuration: its own name is missing among the peers'
    symptom: A failover ends in ERROR, and the load balancer stays with one half, or none.
    meaning: 'Likely a known fault of Octavia before Ussuri: with session persistence on a pool the names of the two amphorae were mixed up.'
    now:
      - Upgrade the packages of Octavia on all controllers to Ussuri or later (or the corrected Stein and Train), then `openstack loadbalancer failover ID`
      - 'Until then: take the session persistence off the pool, do the failover, put it back'
    prevent: Correct releases of Octavia; a failover as a drill after each upgrade.
    source: https://storyboard.openstack.org/#!/story/2008099
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR octavia.amphorae.drivers.haproxy.exceptions [req-1 - - - - -] Amphora agent returned unexpected result code 400 with response {''details'': "unable to find local peer ''xFi'' in peers section"}'
    nearMisses:
      - "2026-11-21 12:03:04.123 7 ERROR octavia.amphorae.drivers.haproxy.exceptions [req-1 - - - - -] Amphora agent returned unexpected result code 404 with response {'message': 'Not found'}"

  - id: octavia.amphora-skipped
    severity: warning
    layer: service
    title: A change does not reach an amphora
    pattern: /Skipping (?:listener (?:update|reload)|VRRP (?:interface update|configuration|start)|firewall rules update) because amphora \S{1,40} is not reachable/
    hints: [' because amphora ']
    says: a change does not reach an amphora
    symptom: The amphora keeps its old settings, and goes to ERROR.
    meaning: 'It is down, or the controller does not reach its port 9443 over the management network: o-hm0 is down since a boot, or the security group lacks the port. Expired or replaced certificates do the same.'
    now:
      - '`ip -br address show o-hm0`; `openstack loadbalancer amphora show AMPHORA`; try port 9443 of its lb_network_ip'
      - 'Only when the network works: `openstack loadbalancer amphora failover AMPHORA`. It replaces the amphora, and a single one serves nothing meanwhile'
    prevent: Bring the management interface up at boot.
    source: 'Octavia: controller/worker/v2/tasks/amphora_driver_tasks.py'
    matches:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Skipping listener update because amphora 4f1c is not reachable.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR octavia.common [-] Updating listener on amphora 4f1c
