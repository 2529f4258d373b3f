# The log-in, Python, libraries and collections that Ansible needs.

signatures:
  - id: ansible.no-login
    severity: warning
    layer: network
    title: Ansible does not get into a host
    pattern: '/UNREACHABLE! =>.*?"msg": "(?<why>[^"]{1,160})|Missing sudo password|Incorrect sudo password|waiting for privilege escalation (?:password )?prompt|"module_stderr": "sudo: a password is required/'
    hints:
      - waiting for privilege escalation
      - '"module_stderr": "sudo: a'
      - UNREACHABLE! =>
      - sudo password
    says: 'Ansible cannot work on a host: {why}'
    symptom: The deployment leaves it out or stops.
    meaning: 'SSH or sudo fails on that host: a wrong user, key or host name, or sudo asks for a password.'
    now:
      - '`ssh USER@HOST sudo -n true` as the user that runs Ansible; `ssh-copy-id USER@HOST`'
      - '`ansible_user`, `ansible_become` in the inventory; `NOPASSWD` in sudoers, or `--ask-become-pass`'
      - '"Host key verification failed": log in once by hand. For the host that Ansible runs on: `ansible_connection=local` in the inventory'
    prevent: '`ansible -m ping all` first.'
    source: 'Ansible manual: Connection methods; Privilege escalation'
    matches:
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: UNREACHABLE! => {"changed": false, "msg": "Failed to connect to the host via ssh"}'
      - '2026-11-21T12:03:04.123456789Z fatal: [ctl1]: FAILED! => {"changed": false, "msg": "Timeout (12s) waiting for privilege escalation prompt: "}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ok: [ctl1] => {"changed": false}'

  - id: ansible.password-login
    severity: warning
    layer: host
    title: Ansible cannot log in with a password
    pattern: /you must install the sshpass program|SSH password instead of a key is not possible/
    hints: [install the sshpass program, SSH password instead of a key]
    says: a log-in by password lacks sshpass or the host key
    symptom: The installation stops here.
    meaning: For a password Ansible needs sshpass on the host where it runs, and the key of each target must be in known_hosts already.
    now:
      - Install sshpass; `ssh USER@HOST` once to each target, and check and accept its key
      - 'Better: `ssh-copy-id USER@HOST`, and take `ansible_password` out of the inventory'
    prevent: Log in with keys.
    source: https://github.com/redhat-performance/jetlag/issues/687; published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [a]: FAILED! => {"msg": "to use the ''ssh'' connection type with passwords, you must install the sshpass program"}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [a]: FAILED! => {"msg": "Using a SSH password instead of a key is not possible because Host Key checking is enabled"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Setting up sshpass (1.09-1) ...'

  - id: ansible.socket-name-too-long
    severity: warning
    layer: service
    title: The name of Ansible’s socket for ssh is too long
    pattern: /too long for Unix domain socket/
    hints: [too long for Unix domain socket]
    says: the name of Ansible’s socket for ssh is too long
    symptom: Hosts with long names are unreachable.
    meaning: '`control_path` holds the name of the host and of the home directory.'
    now:
      - Remove `control_path` from ansible.cfg, or write `control_path = %(directory)s/%%C` under `[ssh_connection]`
    prevent: Keep the default.
    source: 'ansible: lib/ansible/plugins/connection/ssh.py (control_path)'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Data could not be sent to remote host. unix_listener: too long for Unix domain socket"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "The task includes an option with an undefined variable. The error was: list object has no element 0"'

  - id: ansible.no-temporary-directory
    severity: warning
    layer: service
    title: Ansible cannot make its directory on a host
    pattern: /Failed to create temporary directory\.|Authentication or permission failure\. In some cases/
    hints: [Failed to create temporary directory., Authentication or permission failure. In some cases]
    says: Ansible cannot make its directory on a host
    symptom: The host counts as unreachable.
    meaning: On that host ~/.ansible belongs to root, the home is missing, or the disk is full or read-only. Or the container is not running, or the account has no shell.
    now:
      - 'On that host: `df -h ~; ls -ld ~ ~/.ansible`; `chown` it back to the user, or set `remote_tmp` under `[defaults]` of ansible.cfg'
      - 'OpenStack-Ansible: `lxc-ls -f` on the host; `lxc-start -n NAME`'
      - '`-vvv` shows the command that failed, and its answer'
    prevent: Do not run Ansible under sudo with your own home.
    source: 'ansible: lib/ansible/plugins/action/__init__.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Failed to create temporary directory. In some cases, you may have been able to authenticate"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Failed to set permissions on the temporary files Ansible needs to create when becoming an unprivileged user"'

  - id: ansible.acl-missing
    severity: warning
    layer: service
    title: Ansible cannot hand its files to another user
    pattern: /Failed to set permissions on the temporary files Ansible needs/
    hints: [Failed to set permissions on the temporary files Ansible needs]
    says: Ansible cannot hand its files to another user
    symptom: Tasks with `become_user` fail.
    meaning: It needs setfacl when neither user is root.
    now:
      - Install the package acl on the host; or `pipelining = True` in ansible.cfg
    prevent: Put acl into the image of the hosts.
    source: 'ansible: lib/ansible/plugins/action/__init__.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Failed to set permissions on the temporary files Ansible needs to create when becoming an unprivileged user"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Aborting, target uses selinux but python bindings (libselinux-python) aren''t installed!"'

  - id: ansible.no-python
    severity: warning
    layer: service
    title: Ansible finds no Python on a host
    pattern: '/you probably need to set the interpreter|sh: (?:1: |line 1: )?(?<path>\/[\w/.-]{1,100}\/python[\d.]{0,5}): (?:not found|No such file)/'
    hints:
      - need to set the interpreter
      - '/python: not found'
      - '/python3: not found'
      - '/python: No such file'
      - '/python3: No such file'
    says: no Python to run modules at {path}
    symptom: The first task on a host fails.
    meaning: The host has only python3, or `ansible_python_interpreter` names an environment that exists on the deploying host only, or only after bootstrap-servers.
    now:
      - '`-e ansible_python_interpreter=/usr/bin/python3`, or the same in the inventory'
      - 'Python is not installed there: `ansible HOST -b -m raw -a "apt-get install -y python3"`'
      - 'A MODULE FAILURE has many causes: read module_stderr beside it, such as a sudo that wants a password'
    prevent: Name the interpreter in the inventory.
    source: 'Ansible: lib/ansible/plugins/action/__init__.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /bin/sh: 1: /usr/bin/python: not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /usr/bin/python3: 3.11'

  - id: ansible.selinux-binding
    severity: warning
    layer: service
    title: Ansible lacks the library for SELinux
    pattern: /target uses selinux but python bindings/
    hints: [target uses selinux but python bindings]
    says: Ansible lacks the library for SELinux
    symptom: Tasks that write files fail.
    meaning: The Python that runs the modules is an environment that does not see the packages of the system.
    now:
      - Install python3-libselinux, and make the environment with `--system-site-packages`
    prevent: Make the environment as the guide of the deployer says.
    source: 'kolla-ansible: doc/source/user/virtual-environments.rst'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Aborting, target uses selinux but python bindings (libselinux-python) aren''t installed!"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "recursive loop detected in template string: {{ api_interface }}"'

  - id: ansible.sdk-unfit
    severity: warning
    layer: service
    title: The modules for OpenStack lack a fitting openstacksdk
    pattern: /Incompatible openstacksdk library found|(?:openstacksdk|shade) is required for this module/
    hints: [Incompatible openstacksdk, ' is required for this module']
    says: openstacksdk is missing or does not fit the collection
    symptom: Every task of openstack.cloud fails.
    meaning: The collection openstack.cloud 1.x needs openstacksdk below 0.99, and 2.x needs 1.0 or later. It must be in the Python that runs the module, on the host of the task.
    now:
      - '`ansible-galaxy collection list openstack.cloud`; `PYTHON -m pip install openstacksdk` in the fitting version; check `ansible_python_interpreter`'
    prevent: Pin both together.
    source: 'ansible-collections-openstack: plugins/module_utils/openstack.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "openstacksdk is required for this module"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: openstacksdk 4.0.0'

  - id: ansible.apt-cache
    severity: warning
    layer: service
    title: Ansible cannot update the lists of apt
    pattern: /Failed to update apt cache/
    hints: [Failed to update apt cache]
    says: Ansible cannot update the lists of apt
    symptom: bootstrap-servers or setup-hosts stops.
    meaning: A source is gone or has no key (often that of Docker, for a release that it does not serve), or is listed twice with different keys. Or the host has no DNS or proxy, or its clock is behind.
    now:
      - '`sudo apt update` on that host, or in that container, shows which; correct that file in /etc/apt/sources.list.d'
    prevent: Check the sources before a run.
    source: 'ansible: lib/ansible/modules/apt.py'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Failed to update apt cache: unknown reason"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [WARNING]: Ansible is being run in a world writable directory (/vagrant), ignoring it as an ansible.cfg source.'

  - id: ansible.collection-missing
    severity: warning
    layer: host
    title: Ansible lacks a collection, a role or a filter
    pattern: /couldn't resolve module\/action '(?<name>[\w.]{1,80})'|the role '(?<role>[\w.-]{1,80})' was not found|(?:[Nn]o filter named|Could not load) \\?['"](?<filter>(?:ansible\.\w{1,20}\.)?ip(?:addr|wrap|v[46]))|filter requires python(?:-|'s )netaddr/
    hints:
      - resolve module/action
      - the role '
      - 'o filter named '
      - Could not load "
      - Could not load \"
      - netaddr be installed
    says: Ansible does not find {name}{role}{filter}
    symptom: The installation stops here.
    meaning: ansible-core comes without collections, or they were installed for another user or environment. The filter ipaddr is in ansible.utils and needs netaddr.
    now:
      - 'As the user who deploys: `kolla-ansible install-deps`; OpenStack-Ansible: `scripts/bootstrap-ansible.sh`; else `ansible-galaxy collection install NAME`'
      - 'ipaddr: `ansible-galaxy collection install ansible.utils; pip install netaddr`'
    prevent: Repeat it after each upgrade of the deployer.
    source: https://github.com/osism/testbed/pull/1836; https://github.com/autobase-tech/autobase/issues/597; https://github.com/ansible-collections/ansible-consul/issues/493; https://github.com/kubernetes-sigs/kubespray/issues/2685
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR! the role 'openstack.kolla.baremetal' was not found in /etc/ansible/roles"
      - "Nov 21 12:03:04 ctl2 sh[812]: ERROR! couldn't resolve module/action 'ansible.posix.sysctl'."
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: granted the role 'admin' to a user"

  - id: ansible.release-unfit
    severity: warning
    layer: host
    title: This Ansible does not fit the playbooks or the hosts
    pattern: '/Ansible version should be between|future feature annotations is not defined|Unsupported parameters for \([\w.]{1,40}\) module: warn\b|Conditionals must have a boolean result|ansible\.builtin\.include has been removed/'
    hints:
      - must have a boolean result
      - builtin.include has been removed
      - Ansible version should be
      - future feature annotations
      - 'module: warn'
    says: Ansible is too new or too old
    symptom: The installation stops here.
    meaning: 'Each release of a deployer wants certain versions of ansible-core. "annotations": 2.17 and later need a newer Python on the hosts than 3.6. "warn": old playbooks under 2.14 or later. "boolean result": old playbooks under 2.19 or later.'
    now:
      - '`type -a ansible; ansible --version`; in the environment of the deployer `pip install "ansible-core>=A,<B"` as its guide says'
      - 'Hosts with Python 3.6: ansible-core 2.16, or a newer Python in `ansible_python_interpreter`'
    prevent: One environment for each release of the deployer.
    source: 'kolla-ansible: ansible/roles/prechecks; https://github.com/ansible/ansible/issues/84358; https://github.com/iotaledger-archive/goshimmer/pull/2498'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "Conditionals must have a boolean result."}'
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl1]: FAILED! => {"msg": "Ansible version should be between 2.16 and 2.17. Current version is 2.10.8 which is not supported."}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: TASK [prechecks : Checking Ansible version]'
