# Installing Kolla Ansible, its commands, inventory, passwords and globals.yml.

signatures:
  - id: kolla.command-not-found
    severity: warning
    layer: service
    title: The commands of Kolla Ansible are not in the path
    pattern: '/(?<command>kolla-ansible|kolla-genpwd|openstack-ansible): (?:command )?not found/'
    hints: ['kolla-ansible: ', 'kolla-genpwd: ', 'openstack-ansible: ']
    says: '{command} is not found'
    symptom: Nothing runs.
    meaning: The virtual environment is not active, sudo has another path, or pip installed into ~/.local/bin. `openstack-ansible` is made by scripts/bootstrap-ansible.sh.
    now:
      - '`. VENV/bin/activate`, and run it without sudo; without an environment add ~/.local/bin to `PATH`'
      - 'OpenStack-Ansible: run scripts/bootstrap-ansible.sh as root to its end; the command is in /usr/local/bin'
    prevent: Let the deploying user own /etc/kolla.
    source: 'kolla-ansible: doc/source/user/quickstart.rst'
    instead: [system.program-missing]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] kolla-ansible: command not found'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR! the file_name '/etc/kolla/passwords.yml' does not exist, or is not readable

  - id: kolla.not-in-environment
    severity: warning
    layer: service
    title: Kolla Ansible does not find Ansible or its own files
    pattern: '/Ansible is not installed in the current \(virtual\) environment|the playbook: (?<file>\S{1,200}kolla-ansible\S{1,80}) could not be found/'
    hints: [Ansible is not installed in the current (, 'the playbook: ']
    says: Kolla Ansible misses a part of its installation ({file})
    symptom: kolla-ansible ends at once.
    meaning: 'The environment is not active, or sudo left it. Or Ansible and Kolla Ansible were installed in different places: system, ~/.local, environment.'
    now:
      - '`. VENV/bin/activate`; `type -a ansible kolla-ansible`; install both there with pip, and run it without sudo'
    prevent: One environment for both.
    source: 'kolla-ansible: tools/kolla-ansible; Ansible: lib/ansible/cli/playbook.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR: Ansible is not installed in the current (virtual) environment.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR! the playbook: /usr/share/kolla-ansible/ansible/site.yml could not be found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Running the playbook: site.yml'

  - id: kolla.command-unknown
    severity: warning
    layer: host
    title: kolla-ansible does not know this command
    pattern: /'(?<command>[^']{1,120})' is not a kolla-ansible command/
    hints: [is not a kolla-ansible command]
    says: kolla-ansible has no command {command}
    symptom: Nothing is run.
    meaning: Since 2024.2 commands are written with a hyphen, and come before their options. Older guides have it otherwise.
    now:
      - '`kolla-ansible mariadb-recovery -i INVENTORY`, `kolla-ansible deploy -i INVENTORY`; `kolla-ansible --help` lists all'
    prevent: Use the guide of the installed release.
    source: published notes of operators
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: kolla-ansible: 'mariadb_recovery' is not a kolla-ansible command. See 'kolla-ansible --help'."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: kolla-ansible mariadb-recovery -i multinode'

  - id: kolla.own-files-closed
    severity: warning
    layer: service
    title: Kolla cannot read or write globals.yml or passwords.yml
    pattern: /\/etc\/kolla\/(?:passwords|globals)\.yml'? (?:does not exist|is missing)|(?:Permission denied|No such file or directory|Could not find or access):? '\/etc\/kolla\/(?:passwords|globals)\.yml/
    hints: [/etc/kolla/passwords.yml, /etc/kolla/globals.yml]
    says: Kolla cannot read or write globals.yml or passwords.yml
    symptom: '`kolla-genpwd` or `kolla-ansible` stops at once.'
    meaning: The examples were not copied, or /etc/kolla belongs to root.
    now:
      - '`sudo chown $USER: /etc/kolla /etc/kolla/globals.yml /etc/kolla/passwords.yml`; leave the directories of the services as they are'
      - 'For a new cloud only, copy VENV/share/kolla-ansible/etc_examples/kolla/* there. For one that runs, restore its passwords.yml: new passwords lock the services out'
    prevent: Keep a copy of passwords.yml.
    source: 'kolla-ansible: doc/source/user/quickstart.rst, kolla_ansible/cmd/genpwd.py'
    instead: [service.file-denied]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR! the file_name '/etc/kolla/passwords.yml' does not exist, or is not readable
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] PermissionError: [Errno 13] Permission denied: '/etc/kolla/passwords.yml'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] docker.errors.DockerException: Error while fetching server API version: ('Connection aborted.', FileNotFoundError(2, 'No such file or directory'))"

  - id: kolla.passwords-empty
    severity: warning
    layer: service
    title: The passwords of Kolla were not generated
    pattern: '/"cmd": \["grep", .{1,40}passwords\.ya?ml"\].{0,300}"failed_when_result": true|''(?<name>\w{1,50}_(?:password|secret|ssh_key|cluster_cookie|secret_key))'' is undefined/'
    hints:
      - /passwords.yml"]
      - _password' is undefined
      - _secret' is undefined
      - _key' is undefined
      - _cookie' is undefined
    says: passwords.yml lacks values ({name})
    symptom: The prechecks or the deployment stop.
    meaning: '`kolla-genpwd` did not run, or wrote another file. After an upgrade: the new release needs passwords that the old passwords.yml lacks.'
    now:
      - 'A new cloud: `kolla-genpwd -p /etc/kolla/passwords.yml`; it fills only what is empty'
      - 'An upgrade: keep a copy, fill the file of the new release with `kolla-genpwd -p NEW`, then `kolla-mergepwd --old OLD --new NEW --final /etc/kolla/passwords.yml`'
    prevent: Merge the passwords at every upgrade.
    source: 'kolla-ansible: ansible/roles/prechecks/tasks/service_checks.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"changed": false, "cmd": ["grep", "^[^#].*:\\s*$", "/etc/kolla/passwords.yml"], "failed_when_result": true, "rc": 0}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "''proxysql_admin_password'' is undefined"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ok: [ctl2] => {"cmd": ["grep", "^[^#]", "/etc/kolla/passwords.yml"], "failed_when_result": false}'

  - id: kolla.inventory-incomplete
    severity: warning
    layer: host
    title: The inventory lacks groups that this release needs
    pattern: /inventory does not contain the expected group (?<group>[\w-]{1,60})|Inventory's group loadbalancer does not exist|(?:'dict object'|type 'dict') has no attribute '(?<other>baremetal|loadbalancer|control|common|mariadb|rabbitmq|kolla[-_]\w{1,20})'/
    hints:
      - contain the expected group
      - Inventory's group
      - dict object' has no attribute
      - "'dict' has no attribute"
    says: the inventory has no group {group}{other}
    symptom: The installation stops here.
    meaning: It was written by hand, cut short, or is of an older release; or `-i` names no file.
    now:
      - Copy share/kolla-ansible/ansible/inventory/multinode of this release, and change only the hosts at its top
    prevent: Merge the new sample inventory at each upgrade.
    source: 'kolla-ansible: ansible/roles/prechecks; published notes of operators'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: failed: [ctl1] => {"msg": "Ansible inventory does not contain the expected group glance-api for service glance-api in glance."}'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: fatal: 'dict object' has no attribute 'stdout'"

  - id: kolla.limit-too-narrow
    severity: warning
    layer: service
    title: A run with --limit leaves out hosts that are needed
    pattern: /but not all Keystone hosts are in the target|Some hosts need database bootstrapping, but not all/
    hints:
      - but not all Keystone hosts are in the target
      - Some hosts need database bootstrapping, but not all
    says: a run with --limit leaves out hosts that are needed
    symptom: Adding a controller stops.
    meaning: The new host must get keys or data from the others; alone it would make its own.
    now:
      - 'Run it again with all controllers: `--limit control`'
    prevent: Use --limit with single hosts for compute hosts only.
    source: 'kolla-ansible: ansible/roles/keystone/tasks/bootstrap_service.yml; kolla-ansible: ansible/roles/ovn-db/tasks/lookup_cluster.yml'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Some hosts (ctl3) need Fernet key bootstrapping, but not all Keystone hosts are in the target list."'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "ML2/OVS agent detected, neutron_plugin_agent is not set to ''openvswitch'', Kolla-Ansible does not support this migration operation."'

  - id: kolla.globals-refused
    severity: warning
    layer: service
    title: Settings in globals.yml do not go together
    pattern: /(?<why>Number of network agents are less than two|Tenant network type '\w{1,20}' is not in type drivers|does not match the number of entries in neutron_bridge_name|neutron_dns_domain value has to be non-empty|Redis support has been replaced with Valkey|Valkey must be enabled when using Octavia|namespace are meant only for testing purposes)/
    hints:
      - network agents are less than two
      - is not in type drivers
      - entries in neutron_bridge_name
      - neutron_dns_domain value has
      - replaced with Valkey
      - Valkey must be enabled
      - meant only for testing purposes
    says: 'Kolla refuses globals.yml: {why}'
    symptom: The prechecks stop.
    meaning: '`enable_neutron_agent_ha` needs two hosts in [network]. Each `neutron_external_interface` needs its own `neutron_bridge_name`. `neutron_dns_domain` ends with a dot. `enable_redis` has become `enable_valkey`. The images on quay.io need `--use-test-images`, or a registry of your own.'
    now:
      - Change that setting in /etc/kolla/globals.yml; `kolla-ansible prechecks -i INVENTORY`
    prevent: Compare globals.yml with that of the new release at each upgrade.
    source: 'kolla-ansible: ansible/roles/neutron/tasks/precheck.yml, ansible/roles/prechecks'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "Number of network agents are less than two when enabling agent ha"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: TASK [neutron : Checking number of network agents]'

  - id: kolla.no-coordination
    severity: warning
    layer: service
    title: Kolla needs a store for locks
    pattern: /Please enable (?:[Vv]alkey|[Rr]edis) or etcd when/
    hints: [' or etcd when']
    says: Kolla needs a store for locks
    symptom: The prechecks stop.
    meaning: Cinder on Ceph, and Masakari on several hosts, share their locks through Valkey, Redis or etcd. None of these is enabled.
    now:
      - 'globals.yml: `enable_valkey: "yes"` (older releases: `enable_redis`), or `enable_etcd: "yes"`'
    prevent: Run the prechecks before each deployment.
    source: 'kolla-ansible: ansible/roles/cinder/tasks/precheck.yml'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Please enable valkey or etcd when using Cinder Ceph backend"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Some hosts (ctl3) need Fernet key bootstrapping, but not all Keystone hosts are in the target list."'

  - id: kolla.other-network-agent
    severity: warning
    layer: service
    title: globals.yml names another network agent than the cloud has
    pattern: /agent detected, neutron_plugin_agent is not set to/
    hints: ['agent detected, neutron_plugin_agent is not set to']
    says: globals.yml names another network agent than the cloud has
    symptom: The prechecks stop.
    meaning: '`neutron_plugin_agent` was changed or lost, or containers and volumes of an earlier attempt are left. Kolla does not migrate between Open vSwitch and OVN.'
    now:
      - Write the agent that the cloud was deployed with; `docker ps -a; docker volume ls` show what is there
    prevent: Choose the agent before the first deployment.
    source: 'kolla-ansible: ansible/roles/neutron/tasks/neutron_plugin_agent_check.yml'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "ML2/OVS agent detected, neutron_plugin_agent is not set to ''openvswitch'', Kolla-Ansible does not support this migration operation."'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "MariaDB cluster was not found. Is your inventory correct?"'

  - id: kolla.cinder-without-backend
    severity: warning
    layer: host
    title: Kolla is to install Cinder without a place for volumes
    pattern: '/enable at least one backend when enabling Cinder|"cmd": \["vgs", "[^"]{1,80}"\].{0,600}not found/'
    hints: [at least one backend when enabling, '"cmd": ["vgs"']
    says: Cinder has no backend, or its volume group is missing
    symptom: The installation stops here.
    meaning: '`enable_cinder` needs a backend in globals.yml, and for LVM a volume group that Kolla does not make.'
    now:
      - 'globals.yml: `enable_cinder_backend_lvm: "yes"` (or that for NFS or Ceph)'
      - destructive: <<risk.disk>>
        do: 'LVM, on each storage host, with an empty disk: `vgcreate cinder-volumes /dev/DISK`; or name an existing group in `cinder_volume_group`'
    prevent: Prepare the storage before `prechecks`.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [a]: FAILED! => {"changed": false, "msg": "Please enable at least one backend when enabling Cinder"}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [a]: FAILED! => {"cmd": ["vgs", "cinder-volumes"], "rc": 5, "stderr": "  Volume group \"cinder-volumes\" not found"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ok: [a] => {"cmd": ["vgs", "cinder-volumes"], "rc": 0}'

  - id: kolla.openrc-missing
    severity: warning
    layer: service
    title: The files with the log-in of admin are not there
    pattern: '/\/etc\/kolla\/(?:admin-openrc\.sh|clouds\.yaml)''?: (?:No such file|Permission denied)/'
    hints: [/etc/kolla/admin-openrc.sh, /etc/kolla/clouds.yaml]
    says: the openrc of Kolla cannot be read
    symptom: No command can log in after the deployment.
    meaning: '`deploy` does not write them, `post-deploy` does, and only their owner may read them.'
    now:
      - '`kolla-ansible post-deploy -i INVENTORY`, as the user who owns /etc/kolla'
    prevent: Run post-deploy after each deployment.
    source: 'kolla-ansible: ansible/post-deploy.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: -bash: /etc/kolla/admin-openrc.sh: No such file or directory'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: source /etc/kolla/admin-openrc.sh'

  - id: kolla.demo-script
    severity: info
    layer: service
    title: init-runonce does not run
    pattern: /This tool should only be run once per deployment|No Keystone credentials specified\. Try running source/
    hints:
      - This tool should only be run once per deployment
      - No Keystone credentials specified. Try running source
    says: init-runonce does not run
    symptom: The networks, flavors and image for a first test are not made.
    meaning: It needs the log-in of the administrator, and stops when it finds its image, also after a run that broke off.
    now:
      - '`. /etc/kolla/admin-openrc.sh`; after a broken run do the remaining commands of the script by hand'
    prevent: Set `EXT_NET_CIDR`, `EXT_NET_RANGE` and `EXT_NET_GATEWAY` before the first run.
    source: 'kolla-ansible: tools/init-runonce; kolla-ansible 10.0.0: tools/init-runonce'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] This tool should only be run once per deployment.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "''ansible.vars.hostvars.HostVarsVars object'' has no attribute ''ansible_facts''"'
