# Containers and services that fail while Kolla Ansible deploys or upgrades.

signatures:
  - id: kolla.containers-unwell
    severity: warning
    layer: service
    title: Containers of Kolla are missing or unhealthy
    pattern: /containers are missing or not running|containers are unhealthy:/
    hints: [containers are missing or not running, 'containers are unhealthy:']
    says: containers of Kolla are missing or unhealthy
    symptom: The check of a service fails.
    meaning: The container has ended, or its check does not reach its port, the database or RabbitMQ.
    now:
      - '`docker logs --tail 50 NAME`, and /var/log/kolla/SERVICE: give them to `hastack doctor`'
    prevent: Watch `docker ps --filter health=unhealthy`.
    source: 'kolla-ansible: ansible/roles/service-check/tasks/main.yml'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "The following nova containers are unhealthy: nova_api"'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "There was an upgrade status check failure!"

  - id: kolla.container-failed
    vague: true
    severity: warning
    layer: service
    title: A container that the deployment needs does not run
    pattern: /kolla_toolbox container is (?:missing or )?not running|Container exited with non-zero return code|"Container timed out"|Container \w{1,64} is restarting, wait until the container is running/
    hints:
      - kolla_toolbox container is
      - Container exited with non-zero
      - Container timed out
      - is restarting, wait until
    says: a container ends or does not start
    symptom: The deployment stops, or `docker exec` is refused.
    meaning: 'This is only the result. A bootstrap container mostly fails at the database: no floating address, or passwords.yml was made anew over old volumes. One that restarts lacks a file, a port or an option. kolla_toolbox is missing when `--tags` left out `common`.'
    now:
      - '`docker ps -a`; `docker logs --tail 50 NAME`, and /var/log/kolla/SERVICE: give them to `hastack doctor`'
      - 'kolla_toolbox: deploy once without `--tags`'
    prevent: Keep passwords.yml as long as the volumes exist.
    source: 'kolla-ansible: ansible/library/kolla_toolbox.py, ansible/module_utils/kolla_docker_worker.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "kolla_toolbox container is missing or not running!"}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "Container exited with non-zero return code 1"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: kolla_toolbox container is running'

  - id: kolla.file-missing
    severity: critical
    layer: service
    title: A file that a container or a client of Ceph needs is missing
    pattern: '/MissingRequiredSource: (?<file>\S+)|(?:ceph\.\S+\.keyring|ceph\.conf) (?:file )?(?:is )?not found|(?:Could not find or access|could not locate file in lookup:) ''?\/etc\/kolla\/(?:config|certificates)\//'
    hints: [/etc/kolla/config/, /etc/kolla/certificates/, MissingRequiredSource, .keyring, ceph.conf]
    says: 'a needed file is missing: {file}'
    symptom: The deployment stops, or what needs the file fails; a container restarts again and again.
    meaning: Kolla copies keys of an outside Ceph and own certificates from /etc/kolla/config; it was missing there, or named otherwise.
    now:
      - '/etc/kolla/config/SERVICE/ceph.conf and ceph.client.USER.keyring: for nova, cinder/cinder-volume, cinder/cinder-backup, glance'
      - '`kolla-ansible reconfigure -t SERVICE`'
      - 'Certificates of a cloud that runs: restore them, since clients and amphorae do not trust a new CA. For a new one `kolla-ansible certificates` (a CA for tests), and `kolla-ansible octavia-certificates`'
    prevent: Name a keyring after `ceph_SERVICE_user`; before 2025.1 as `ceph_SERVICE_keyring` has it.
    source: 'Kolla Ansible manual: External Ceph; kolla: docker/base/set_configs.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR:__main__:MissingRequiredSource: /var/lib/kolla/config_files/ceph.client.cinder.keyring file is not found'
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "Could not find or access ''/etc/kolla/certificates/haproxy.pem''"}'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z INFO:__main__:Copying service configuration files

  - id: ansible.port-silent
    severity: critical
    layer: service
    title: A deployment waits in vain for an answer at a port
    pattern: '/(?<!"elapsed": 10, "msg": "(?=Timeout when waiting for search string MariaDB))Timeout when waiting for (?:search string \S+ in )?(?<peer>[\w.:-]+:\d+)\b(?! to stop)/'
    hints: ['Timeout when waiting for ']
    says: the expected answer does not come from {peer}
    symptom: The deployment stops here.
    meaning: The service behind the port did not start, or the floating address is on no host (3306 MariaDB, 5672 RabbitMQ, 5000 Keystone, 8774 Nova, 9292 Glance, 9696 Neutron). Keepalived stays silent when another cluster in the network has its `keepalived_virtual_router_id` (51). Inside a cloud the port needs the address in its allowed address pairs. With a search string, the port may be open and answer something else, as HAProxy does without a backend.
    now:
      - '`ip -br addr | grep ADDRESS` on the controllers: exactly one must have the floating address. If none has, read the log of Keepalived'
      - 'The log of that service on its host: `docker logs NAME`, /var/log/kolla/NAME; `systemctl status`'
      - '`kolla_internal_vip_address` must be a free address in the network of `network_interface`; with `enable_haproxy: "no"` it must be the address of the host itself'
      - 'Between hosts: a firewall, or an MTU that differs. MariaDB after all hosts were down: `kolla-ansible mariadb-recovery`'
    prevent: A keepalived_virtual_router_id that nobody else on the network has.
    source: 'ansible manual: wait_for; Kolla Ansible manual: Troubleshooting; kolla-ansible: ansible/roles/prechecks'
    matches:
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "Timeout when waiting for 10.0.0.5:3306"}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ok: [ctl1] => {"changed": false}'

  - id: kolla.database-not-found
    severity: warning
    layer: service
    title: Kolla finds no database on the hosts
    pattern: /MariaDB cluster was not found\. Is your inventory correct/
    hints: [MariaDB cluster was not found. Is your inventory correct]
    says: Kolla finds no database on the hosts
    symptom: '`upgrade`, `reconfigure` or the recovery stops.'
    meaning: 'No host of the group mariadb has the volume: the inventory is that of another cloud, or nothing was deployed yet.'
    now:
      - '`docker volume ls | grep mariadb` on the controllers; check `-i`. Only for a new cloud: `kolla-ansible deploy`'
    prevent: Always give the inventory.
    source: 'kolla-ansible: ansible/roles/mariadb/tasks/recover_cluster.yml'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "MariaDB cluster was not found. Is your inventory correct?"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Unable to find settings for the default cell."'

  - id: kolla.database-stopped
    severity: critical
    layer: database
    title: Kolla finds the database stopped or not synced
    pattern: /MariaDB cluster was not properly stopped|(?:[Pp]lease run|using) (?:kolla-ansible )?mariadb_recovery|MariaDB (?:cluster )?(?:is not synced|has failed to)|MariaDB cluster exists but is stopped/
    hints:
      - MariaDB cluster exists but
      - not properly stopped
      - mariadb_recovery
      - is not synced
      - MariaDB has failed
    says: the database cluster is stopped or not synced
    symptom: The deployment stops. If no member is up, the whole cloud is down.
    meaning: '"Stopped": all hosts lost power or were shut down together; the newest copy has to begin. "Not synced": members run, and one is still joining, is a donor, or is cut off from the majority.'
    now:
      - '"Not synced": read `wsrep_local_state_comment` and `wsrep_cluster_status` on each member, wait for the transfer, and run again. No recovery while a member is Primary: it stops them all'
      - 'No member runs, or none is Primary: `kolla-ansible mariadb-recovery -i INVENTORY` (up to 2024.1: `mariadb_recovery`)'
      - destructive: <<risk.bootstrap>>
        do: 'It fails: stop the container mariadb on all hosts, which Kolla then leaves to you, and copy its volume. Add `-e mariadb_recover_inventory_name=HOST`, the one with the highest last "Recovered position" in mariadb.log. Any other loses writes'
    prevent: Stop members one after the other, start the last one first.
    source: 'kolla-ansible: ansible/roles/mariadb/tasks/lookup_cluster.yml, recover_cluster.yml'
    matches:
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "MariaDB cluster was not properly stopped. Please run mariadb_recovery"}'
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "MariaDB cluster exists but is stopped. Please start it using kolla-ansible mariadb-recovery"}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ok: [ctl1] => {"changed": false}'

  - id: kolla.database-unreached
    severity: warning
    layer: network
    title: Kolla Ansible does not reach MariaDB
    pattern: /Timeout when waiting for search string MariaDB in (?<peer>[\w.:-]{1,80})|Wait for MariaDB service to be ready through VIP \(1 retries left|Unknown (?:MySQL )?server host '-P'|Timeout when waiting for :\d|(?:MariaDB service to sync WSREP|MariaDB service port liveness) \(1 retries left/
    hints:
      - to sync WSREP (1 retries
      - port liveness (1 retries
      - search string MariaDB
      - ready through VIP (1 retries
      - server host '-P'
      - 'waiting for :'
    says: MariaDB does not greet the deployment ({peer})
    symptom: The installation stops here.
    meaning: 'Before a first deployment the check of the port fails by design. Else: on one host without a floating address ProxySQL has taken port 3306; the floating address is on no host; or it is empty (host "-P", or only a port in the message). "sync WSREP", "liveness": the container did not come up, often over the volume mariadb of an earlier attempt.'
    now:
      - '`docker ps -a; ss -ltnp | grep 3306`; /var/log/kolla/mariadb/mariadb.log'
      - 'One host: `enable_haproxy: "no"` needs `enable_proxysql: "no"` too; remove the container proxysql, deploy again'
      - '`kolla_internal_vip_address` in globals.yml: set, free, and in the network of `network_interface`'
      - destructive: <<risk.bootstrap>>
        do: 'A cloud that ran, and all its members were stopped: copy the volume mariadb, then `kolla-ansible mariadb-recovery` (older: `mariadb_recovery`). Removing that volume deletes the databases'
    prevent: '`kolla-ansible prechecks` first.'
    source: 'kolla-ansible: ansible/roles/prechecks; published notes of operators'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FAILED - RETRYING: [ctl2]: Wait for first MariaDB service to sync WSREP (1 retries left).'
      - 'Nov 21 12:03:04 ctl2 sh[812]: FAILED - RETRYING: [ctl1]: Wait for MariaDB service to be ready through VIP (1 retries left).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FAILED - RETRYING: [ctl1]: Wait for MariaDB service to be ready through VIP (6 retries left).'

  - id: kolla.queues-of-old-kind
    severity: warning
    layer: service
    title: Kolla wants queues of another kind than RabbitMQ has
    pattern: /(?<queue>[\w.-]{1,80}) is a non-quorum queue|om_enable_rabbitmq_\w{1,30} is True but/
    hints: [is a non-quorum queue, ' is True but ']
    says: a queue is of the old kind ({queue})
    symptom: The prechecks of an upgrade stop at RabbitMQ.
    meaning: 'The new release uses quorum queues and streams. Existing queues cannot change their kind: they have to be removed while no service runs.'
    now:
      - destructive: <<risk.broker>>
        do: 'Plan a break of the APIs, and follow "High Availability" in the RabbitMQ guide of Kolla Ansible: stop the services, `kolla-ansible genconfig`, `kolla-ansible rabbitmq-reset-state`, deploy them again'
      - destructive: <<risk.broker>>
        do: '`rabbitmq-reset-state` erases all queues and messages, and users that were made by hand: save `rabbitmqctl export_definitions FILE` first'
    prevent: Change the kind of the queues before the upgrade.
    source: 'kolla-ansible: ansible/roles/rabbitmq/tasks/precheck.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "conductor is a non-quorum queue. Currently the procedure to migrate to quorum queues is manual."}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: om_enable_rabbitmq_quorum_queues: true'

  - id: kolla.rabbitmq-too-old
    severity: warning
    layer: service
    title: RabbitMQ cannot go to the version of the new image
    pattern: /You are trying to go from RabbitMQ \d|about to downgrade RabbitMQ from version \d/
    hints: [trying to go from RabbitMQ, about to downgrade RabbitMQ]
    says: RabbitMQ would skip a version or go back
    symptom: The upgrade stops at its check.
    meaning: RabbitMQ goes up one minor version at a time. A release of OpenStack was skipped, or the image is of an older one.
    now:
      - Upgrade RabbitMQ through each version between first, as the RabbitMQ guide of Kolla Ansible describes; check `openstack_release` and the tags of the images
    prevent: Read the notes on RabbitMQ before skipping a release.
    source: 'kolla-ansible: ansible/roles/rabbitmq/tasks/version-check.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "You are trying to go from RabbitMQ 3.12 (3.12.14) to 4.1 (4.1.2)."}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: RabbitMQ 3.13 is running'

  - id: kolla.fernet-keys-not-there
    severity: warning
    layer: service
    title: The container of Keystone waits for its keys
    pattern: /Fernet keys have not been populated|Fernet tokens have not been populated/
    hints: [Fernet keys have not been populated, Fernet tokens have not been populated]
    says: the container of Keystone waits for its keys
    symptom: Keystone does not start on this host.
    meaning: keystone_fernet of another host copies them by ssh to keystone_ssh, port 8023. That failed, or the host was away during rotations.
    now:
      - '`docker ps | grep keystone`; /var/log/kolla/keystone; is port 8023 open between the controllers?'
      - '`kolla-ansible reconfigure -i INVENTORY -t keystone`, for all controllers'
    prevent: Keep keystone_ssh and keystone_fernet running.
    source: 'kolla-ansible: ansible/roles/keystone/templates/fernet-node-sync.sh.j2'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Fernet keys have not been populated, rechecking in 5 seconds'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Fernet tokens have not been populated, rechecking in 1 minute'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Failed to update apt cache: unknown reason"'

  - id: kolla.services-not-registered
    vague: true
    severity: warning
    layer: service
    title: Kolla cannot enter a service into Keystone
    pattern: '/FAILED - RETRYING: .{0,100}Creating(?:\/deleting)? (?:services|endpoints|projects|users)(?: for [\w-]{1,40})? \(1 retries left/'
    hints: [' (1 retries left']
    says: kolla_toolbox does not get on with Keystone
    symptom: The deployment stops in service-ks-register.
    meaning: It calls Keystone at the internal floating address. That is on no host or its name does not resolve; a proxy of the containers catches the call; `keystone_admin_password` is not what Keystone has; or with TLS the CA is not trusted.
    now:
      - '`curl -i http://VIP:5000/v3` on that host; /var/log/kolla/keystone/keystone.log'
      - 'Own CA: `kolla_copy_ca_into_containers: "yes"` and `openstack_cacert` in globals.yml'
    prevent: Keep passwords.yml as long as the volumes exist.
    source: 'kolla-ansible: ansible/roles/service-ks-register/tasks/main.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FAILED - RETRYING: [ctl2]: Creating/deleting services for glance (1 retries left).'
      - 'Nov 21 12:03:04 ctl2 sh[812]: FAILED - RETRYING: [ctl2]: glance | Creating services (1 retries left).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FAILED - RETRYING: [ctl2]: glance | Creating services (5 retries left).'

  - id: kolla.cell-unknown
    severity: warning
    layer: service
    title: Kolla finds no cell or no compute host
    pattern: /Unable to find settings for the default cell|At least 1 compute node required in inventory/
    hints: [Unable to find settings for the default cell, At least 1 compute node required in inventory]
    says: Kolla finds no cell or no compute host
    symptom: The deployment of Nova stops.
    meaning: The run left the controllers out before Nova was ever set up there, or `[compute]` of the inventory is empty.
    now:
      - Fill `[compute]`; deploy once without `--limit` and `--tags`
    prevent: Deploy the whole cloud first.
    source: 'kolla-ansible: ansible/roles/nova-cell/tasks'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Unable to find settings for the default cell."'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "At least 1 compute node required in inventory when ironic is disabled."'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "The following nova containers are unhealthy: nova_api"'

  - id: kolla.compute-not-registered
    vague: true
    severity: warning
    layer: service
    title: Kolla waits in vain for nova-compute
    pattern: /Nova compute services? failed to register (?:itself|themselves)|Waiting for nova-compute services? (?:to register themselves|up) \(1 retries left/
    hints: [failed to register itself, failed to register themselves, Waiting for nova-compute service]
    says: nova-compute does not register
    symptom: The deployment stops in the role nova-cell.
    meaning: 'nova-compute ends at its start: it does not reach libvirt, RabbitMQ or Ceph (keyring, tabs in ceph.conf). Or it registers under another host name than Ansible expects.'
    now:
      - 'On that host: /var/log/kolla/nova/nova-compute.log and `docker logs nova_libvirt`'
      - '`openstack compute service list` against `hostname` and `hostname -f`'
      - 'libvirt refuses the log-in after a change of the host name: `kolla-ansible reconfigure -i INVENTORY --tags nova`. Ceph: take the leading tabs out of ceph.conf in /etc/kolla/config'
    prevent: Settle the host names before the first deployment.
    source: 'kolla-ansible: ansible/roles/nova-cell/tasks/wait_discover_computes.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FAILED - RETRYING: [cmp1]: Waiting for nova-compute services to register themselves (1 retries left).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FAILED - RETRYING: [cmp1]: Waiting for nova-compute services to register themselves (19 retries left).'

  - id: kolla.upgrade-check
    severity: warning
    layer: service
    title: A service is not ready for its upgrade
    pattern: /There was an upgrade status check failure/
    hints: [There was an upgrade status check failure]
    says: a service is not ready for its upgrade
    symptom: The upgrade stops before Nova is changed.
    meaning: '`nova-status upgrade check` found compute services that are too old, often of hosts long gone, or migrations that did not finish.'
    now:
      - '`docker exec nova_api nova-status upgrade check`; `openstack compute service list`'
    prevent: Remove the services of a host together with the host.
    source: 'kolla-ansible: ansible/roles/nova/tasks/upgrade.yml'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "There was an upgrade status check failure!"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR! Attempting to decrypt but no vault secrets found
