# Inventory, variables and configuration of Ansible.

signatures:
  - id: ansible.inventory-unread
    severity: warning
    layer: service
    title: Ansible does not read the inventory
    pattern: /Unable to parse (?<file>\S{1,200}) as an inventory source/
    hints: [as an inventory source]
    says: the inventory {file} is not read
    symptom: Plays are skipped with "no hosts matched", or a group is said to be missing.
    meaning: 'The path behind `-i` does not exist from this directory, or one line in the file is wrong: a child group that is not defined, or a word without `=` behind a host.'
    now:
      - '`ansible-inventory -i FILE --graph` names the line; give `-i` the whole path'
      - 'After an upgrade of Kolla Ansible the old inventory lacks new groups: merge it with the one of this release'
    prevent: Start from the inventory of the release.
    source: 'Ansible: lib/ansible/inventory/manager.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [WARNING]: Unable to parse /root/multinode as an inventory source'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Parsed /root/multinode inventory source with ini plugin'

  - id: ansible.no-hosts
    severity: info
    layer: service
    title: No host of the inventory fits
    pattern: '/Could not match supplied host pattern, ignoring: (?!enable_|\w{1,60}_(?:True|False)\b)|provided hosts list is empty, only localhost|--limit (?:does not match any hosts|leaves us with no hosts)/'
    hints: [Could not match supplied host pattern, provided hosts list is empty, '--limit ']
    says: no host of the inventory fits
    symptom: Plays are skipped, and nothing is deployed.
    meaning: '`-i` is missing or names no file, or the group or the name behind `--limit` is not in it. After an upgrade of Kolla Ansible the old inventory lacks the new groups. For a service that is switched off this is normal.'
    now:
      - '`ansible-inventory -i FILE --graph`; give `-i` the whole path'
      - Add missing groups from VENV/share/kolla-ansible/ansible/inventory/multinode
    prevent: Keep the inventory beside globals.yml.
    source: 'ansible: lib/ansible/inventory/manager.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [WARNING]: Could not match supplied host pattern, ignoring: control'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [WARNING]: Could not match supplied host pattern, ignoring: enable_swift_True'

  - id: ansible.group-empty
    severity: warning
    layer: service
    title: A playbook takes the first host of an empty group
    pattern: /list object has no element 0/
    hints: [list object has no element 0]
    says: a playbook takes the first host of an empty group
    symptom: The run stops with "undefined variable".
    meaning: A group that the service needs has no host in the inventory, or a list in the variables is empty.
    now:
      - The task names the group; `ansible-inventory -i FILE --graph GROUP`; give it a host, or switch the service off
    prevent: Begin with the inventory of your release.
    source: 'jinja2: runtime.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "The task includes an option with an undefined variable. The error was: list object has no element 0"'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Could not start Service[httpd]: Execution of '/usr/bin/systemctl start httpd' returned 1"

  - id: ansible.facts-of-other-host
    severity: warning
    layer: service
    title: Ansible has no facts of another host
    pattern: /(?:HostVarsVars object'|'dict object') has no attribute u?'ansible_facts'/
    hints: [has no attribute 'ansible_facts', has no attribute u'ansible_facts']
    says: Ansible has no facts of another host
    symptom: Templates of configuration fail on hosts that are well.
    meaning: They need the addresses of all controllers, and one was unreachable or left out when the facts were gathered.
    now:
      - Look for UNREACHABLE at the top of the run; bring that host back, or take it out of the inventory if it is gone for good
    prevent: Keep a cache of facts.
    source: 'kolla-ansible: ansible/gather-facts.yml'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "''ansible.vars.hostvars.HostVarsVars object'' has no attribute ''ansible_facts''"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: HTTP error 503 while getting http://172.29.236.9:8181/constraints/upper_constraints_cached.txt'

  - id: ansible.variable-missing
    severity: warning
    layer: service
    title: A playbook needs a variable that nobody has set
    pattern: /'(?<name>(?:kolla|neutron|octavia|ironic|network|openstack|cinder|nova|glance|ceph|enable)_\w{1,60})(?<!_password|_secret|_key|_cookie)' is undefined/
    hints: ["' is undefined"]
    says: '{name} is not set'
    symptom: The run stops at the first task that uses it.
    meaning: The line is still commented out or misspelt in globals.yml or user_variables.yml; the file lies elsewhere than the deployer looks; or it names a variable of another release.
    now:
      - '`grep -rn NAME /etc/kolla /etc/openstack_deploy`; compare with the example file of this release'
    prevent: Run playbooks through the command of the deployer.
    source: 'kolla-ansible: etc/kolla/globals.yml'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"msg": "''kolla_internal_vip_address'' is undefined"}'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: 'item' is undefined"

  - id: ansible.variable-loop
    severity: warning
    layer: service
    title: A variable is defined by itself
    pattern: /[Rr]ecursive loop detected in template/
    hints: [ecursive loop detected in template]
    says: a variable is defined by itself
    symptom: The run stops.
    meaning: 'A line such as `x: "{{ x }}"`, or two that name each other, as `network_interface` and `api_interface`.'
    now:
      - Write a real value for one of them
    prevent: Set only what differs from the default.
    source: 'ansible: lib/ansible/template/__init__.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "recursive loop detected in template string: {{ api_interface }}"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [WARNING]: While constructing a mapping from /etc/kolla/globals.yml, line 2, column 1, found a duplicate dict key (enable_cinder). Using last defined value only.'

  - id: ansible.key-twice
    severity: warning
    layer: service
    title: A variable stands twice in one file
    pattern: /found a duplicate dict key \((?<name>[^\s"',)]{1,160})\)/
    hints: [found a duplicate dict key (]
    says: the variable {name} stands twice
    symptom: A setting has no effect.
    meaning: Ansible takes the last value and ignores the earlier one.
    now:
      - '`grep -n NAME FILE`; keep one'
    prevent: Keep only your own lines in the file.
    source: 'ansible: lib/ansible/parsing/yaml/constructor.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [WARNING]: While constructing a mapping from /etc/kolla/globals.yml, line 2, column 1, found a duplicate dict key (enable_cinder). Using last defined value only.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] can't find tunnel in cidr_networks

  - id: ansible.yaml-broken
    severity: warning
    layer: service
    title: A file of variables is no valid YAML
    pattern: /Syntax Error while loading YAML|unable to read either as JSON nor YAML/
    hints: [Syntax Error while loading YAML, either as JSON nor YAML]
    says: Ansible cannot read a YAML file
    symptom: The run ends before its first task.
    meaning: 'Mostly a blank was left in front of a line when its # was removed, in globals.yml or user_variables.yml. Else a tab, an open quote, or no blank behind the colon.'
    now:
      - 'The line is named below the message; look at the one above it too: `cat -A FILE`'
    prevent: Keep only your own settings in the file.
    source: 'Ansible: lib/ansible/errors/yaml_strings.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR! Syntax Error while loading YAML.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: loading YAML'

  - id: ansible.vault-closed
    severity: warning
    layer: service
    title: Ansible cannot open an encrypted file
    pattern: /Attempting to decrypt but no vault secrets found|Decryption failed \(no vault secrets/
    hints: [Attempting to decrypt but no vault secrets found, Decryption failed (no vault secrets]
    says: Ansible cannot open an encrypted file
    symptom: Nothing runs.
    meaning: The file of passwords is encrypted, and no password for it, or a wrong one, was given.
    now:
      - Add `--ask-vault-pass` or `--vault-password-file FILE`
    prevent: Name the file in ansible.cfg.
    source: 'ansible: lib/ansible/parsing/vault/__init__.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR! Attempting to decrypt but no vault secrets found
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [WARNING]: Could not match supplied host pattern, ignoring: control'

  - id: ansible.config-ignored
    severity: warning
    layer: service
    title: Ansible does not read ansible.cfg here
    pattern: /is being run in a world writable directory/
    hints: [is being run in a world writable directory]
    says: Ansible does not read ansible.cfg here
    symptom: The inventory or the roles are not found.
    meaning: Everybody may write the directory, as with shared folders of Vagrant and WSL.
    now:
      - '`export ANSIBLE_CONFIG=$PWD/ansible.cfg`, or `chmod o-w .`'
    prevent: Work in a directory of your own.
    source: 'ansible: lib/ansible/config/manager.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [WARNING]: Ansible is being run in a world writable directory (/vagrant), ignoring it as an ansible.cfg source.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] "msg": "Data could not be sent to remote host. unix_listener: too long for Unix domain socket"'

  - id: ansible.failure-hidden
    vague: true
    severity: info
    layer: service
    title: A task failed and its output is hidden
    pattern: '/(?:FAILED!|failed: \[.{0,200}) => \{"censored": "the output has been hidden/'
    hints: ['"censored": "the output']
    says: a task with no_log failed
    symptom: The run stops without a reason.
    meaning: The task handles passwords. Those that create databases or accounts fail when the database or Keystone is not reached at the floating address, or has older passwords than the deployer.
    now:
      - Try that log-in by hand from the host of the task
      - 'Or set `no_log: false` in that task for one run; its output then shows passwords'
    prevent: Check the floating address first.
    source: 'Ansible: lib/ansible/executor/task_result.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: [ctl2]: FAILED! => {"censored": "the output has been hidden due to the fact that ''no_log: true'' was specified for this result"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ok: [ctl2] => {"censored": "the output has been hidden"}'
