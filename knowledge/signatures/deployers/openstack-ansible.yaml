# The configuration and containers of OpenStack-Ansible.

signatures:
  - id: ansible.user-config-missing
    severity: warning
    layer: service
    title: OpenStack-Ansible finds no configuration
    pattern: '/Could not read data sources: /'
    hints: ['Could not read data sources: ']
    says: OpenStack-Ansible finds no configuration
    symptom: No playbook runs.
    meaning: /etc/openstack_deploy was not copied, or the file still ends in .example.
    now:
      - Copy etc/openstack_deploy of the checkout to /etc, and write openstack_user_config.yml there
    prevent: Keep that directory in version control.
    source: 'openstack-ansible: osa_toolkit/filesystem.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not read data sources: '/etc/openstack_deploy'."
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] lxc-start: infra1_galera_container: network.c: instantiate_veth: 130 Failed to attach "veth1" to bridge "br-mgmt"'

  - id: ansible.user-config-wrong
    severity: warning
    layer: service
    title: OpenStack-Ansible refuses openstack_user_config.yml
    pattern: /No container or management network specified in user config|Cannot retrieve requested amount of IP addresses|Cannot assign same ip to both hosts/
    hints:
      - management network specified in user
      - requested amount of IP addresses
      - assign same ip to both hosts
    says: the inventory cannot be built from openstack_user_config.yml
    symptom: Every playbook ends at once.
    meaning: '`cidr_networks` lacks `management` (earlier `container`) or is wrongly indented; `used_ips` leaves too few addresses of it; or one address stands under two host names.'
    now:
      - Correct /etc/openstack_deploy/openstack_user_config.yml and conf.d; each host has one name in all groups. Do not delete openstack_inventory.json of a running cloud
    prevent: Start from the example of the release.
    source: 'openstack-ansible: osa_toolkit/generate.py, ip.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: No container or management network specified in user config.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: management network: 172.29.236.0/22'

  - id: ansible.network-not-in-cidrs
    severity: warning
    layer: service
    title: A network of openstack_user_config.yml is not defined
    pattern: /can't find (?<name>[^\s"',)]{1,160}) in cidr_networks|global_overrides can't be found in user config|provider networks can't be found under|No container CIDR specified in user config|requires 'is_management_address'|needs both 'cidr' and 'gateway' values/
    hints:
      - ' in cidr_networks'
      - global_overrides can't be found in user config
      - provider networks can't be found under
      - No container CIDR specified in user config
      - requires 'is_management_address'
      - needs both 'cidr' and 'gateway' values
    says: a network of openstack_user_config.yml is not defined
    symptom: The inventory cannot be made, and no playbook runs.
    meaning: Each `ip_from_q` must be a key of `cidr_networks`; `container` became `management` in both. `provider_networks` stands below `global_overrides`.
    now:
      - Compare names and indentation with openstack_user_config.yml.example of this release
    prevent: Run `hastack audit /etc/openstack_deploy`.
    source: 'openstack-ansible: osa_toolkit/generate.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] can't find tunnel in cidr_networks
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The resulting combination of [ "a" + "b" ] is longer than 52 characters.

  - id: ansible.host-name-too-long
    severity: warning
    layer: service
    title: The name of a container would be too long
    pattern: /The resulting combination of \[ "|The resulting hostname "/
    hints: ['The resulting combination of [ "', The resulting hostname "]
    says: the name of a container would be too long
    symptom: The inventory cannot be made.
    meaning: It is built from the name of the host and that of the service, and may have 63 characters.
    now:
      - Use short names of hosts, without domain, in openstack_user_config.yml
    prevent: Keep names of hosts below 20 characters.
    source: 'openstack-ansible: osa_toolkit/generate.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The resulting combination of [ "a" + "b" ] is longer than 52 characters.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not read data sources: '/etc/openstack_deploy'."

  - id: ansible.container-bridge-missing
    severity: warning
    layer: service
    title: A container cannot be joined to its bridge
    pattern: /[Ff]ailed to attach ["']\w{1,30}["'] to (?:the )?bridge ["'](?<bridge>[\w.-]{1,20})/
    hints: ['ailed to attach ']
    says: the bridge {bridge} is missing
    symptom: The containers of OpenStack-Ansible do not start.
    meaning: 'The bridge that `container_bridge` names is not on this host: you make these before the first playbook. If it is lxcbr0, which setup-hosts makes, that one is down or was lost at a boot.'
    now:
      - '`ip -br link show type bridge`; make it in the network settings of the host, with its address'
      - 'lxcbr0: run setup-hosts again for this host'
    prevent: Boot each host once before deploying.
    source: 'openstack-ansible: doc/source/admin/troubleshooting.rst'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] lxc-start: infra1_galera_container: network.c: instantiate_veth: 130 Failed to attach "veth1" to bridge "br-mgmt"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Please check the api_interface settings - interface eth1 is not active"'

  - id: ansible.container-image-not-ready
    severity: warning
    layer: service
    title: OpenStack-Ansible cannot prepare the image of its containers
    pattern: /Ensure that the LXC cache has been prepared \(1 retries left/
    hints: [Ensure that the LXC cache has been prepared (1 retries left]
    says: OpenStack-Ansible cannot prepare the image of its containers
    symptom: setup-hosts stops.
    meaning: Packages are installed in the image. The mirror is slow, or DNS or the proxy does not work in there.
    now:
      - Read /var/log/lxc-cache-prep-commands.log on that host; if it is only slow, raise `lxc_cache_prep_timeout`
    prevent: Use a mirror near by.
    source: 'openstack-ansible-lxc_hosts: tasks/lxc_cache_preparation.yml, defaults/main.yml'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] FAILED - RETRYING: Ensure that the LXC cache has been prepared (1 retries left).'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] FAILED - RETRYING: Ensure that the LXC cache has been prepared (31 retries left).'

  - id: ansible.repo-container-away
    severity: warning
    layer: service
    title: The repository of OpenStack-Ansible is not reached
    pattern: /:8181\/(?:constraints|os-releases|simple)\/\S{0,160}.{0,200}(?:503|timed out|Connection refused|No route)|(?:HTTP error 503|Max retries).{0,120}:8181\/(?:constraints|os-releases|simple)/
    hints: [:8181/constraints, :8181/os-releases, :8181/simple]
    says: the repository of OpenStack-Ansible is not reached
    symptom: The installation of a service stops at pip.
    meaning: Port 8181 of `internal_lb_vip_address` leads to the repo containers. HAProxy or they are not up, the address is on no host, or `http_proxy` catches the request.
    now:
      - '`curl -I http://VIP:8181/` from the container; run setup-infrastructure to its end; put the address into `no_proxy`'
    prevent: Run the three playbooks in their order.
    source: 'openstack-ansible: inventory/group_vars/repo_all.yml'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: HTTP error 503 while getting http://172.29.236.9:8181/constraints/upper_constraints_cached.txt'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] FAILED - RETRYING: Ensure that the LXC cache has been prepared (1 retries left).'
