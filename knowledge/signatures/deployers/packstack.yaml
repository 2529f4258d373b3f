# Packstack and its Puppet runs.

signatures:
  - id: packstack.answer-refused
    severity: warning
    layer: service
    title: Packstack refuses an answer or a host
    pattern: /Parameter (?<name>CONFIG_\w{1,60}) failed validation|Failed to run remote script, stdout/
    hints: ['failed validation: ', Failed to run remote script]
    says: Packstack stops before Puppet ({name})
    symptom: It ends while it prepares the hosts.
    meaning: The answer file holds an address that the host no longer has, or a value of another release. Or root may not log in by ssh, which Packstack needs even on its own host; or a package source fails there.
    now:
      - '`ssh root@HOST true` for each host of the answer file (`PermitRootLogin` in sshd_config); read the stderr below the message'
      - Correct the file; `packstack --answer-file FILE`
    prevent: Give the hosts fixed addresses first.
    source: 'packstack: packstack/installer/run_setup.py, utils/shell.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Parameter CONFIG_CONTROLLER_HOST failed validation: Given host does not listen on port 22: 10.4.0.5'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: CONFIG_CONTROLLER_HOST=10.4.0.5'

  - id: packstack.network-manager
    severity: info
    layer: service
    title: NetworkManager runs on a host of Packstack
    pattern: /NetworkManager is active on/
    hints: [NetworkManager is active on]
    says: NetworkManager runs on a host of Packstack
    symptom: Bridges lose their addresses, or instances their network.
    meaning: It takes over interfaces that Neutron sets up.
    now:
      - 'Where network-scripts exist, from the console, as it can cut ssh: `systemctl disable --now NetworkManager; systemctl enable --now network`'
    prevent: Prepare the hosts as the guide of your release says.
    source: 'packstack: packstack/installer/output_messages.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Warning: NetworkManager is active on 10.0.0.5. OpenStack networking currently does not work on systems that have the Network Manager service enabled.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Command exceeded timeout'

  - id: packstack.modules-mixed
    severity: warning
    layer: service
    title: The modules of Puppet do not fit Packstack
    pattern: '/Evaluation Error: .{0,120}(?:Could not find (?:declared )?class|has no parameter named)|Invalid parameter:? ''?\w{1,60}''? on Class\[/'
    hints: ['Evaluation Error: ', ' on Class[']
    says: the modules of Puppet do not fit Packstack
    symptom: Packstack stops.
    meaning: Packstack, Puppet and the puppet-… packages come from the sources of two releases, or from EPEL or Puppet’s own.
    now:
      - '`dnf repolist`; keep the source of one release, and `dnf distro-sync "puppet*" "openstack-packstack*"`'
    prevent: Enable one release of OpenStack.
    source: 'puppet: lib/puppet/functions/require.rb'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Evaluation Error: Error while evaluating a Function Call, Could not find class ::nova::api'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /opt/stack/devstack/localrc: line 1: [[local: command not found'

  - id: packstack.step-failed
    vague: true
    severity: warning
    layer: service
    title: A step of Packstack failed
    pattern: '/Error appeared during Puppet run: (?<manifest>\S{1,80})/'
    hints: [Error appeared during Puppet run]
    says: Puppet stops in {manifest}
    symptom: The installation stops here.
    meaning: 'The next line names the step. rabbitmq-server: the host name is not in /etc/hosts. mysqladmin, mysql: root has a password from an earlier run. ntpdate: the servers of CONFIG_NTP_SERVERS do not answer. "Could not prefetch": Keystone or that API fails; see /var/log/httpd. Hiera, "Invalid parameter": packages of two releases.'
    now:
      - '`grep -m5 Error /var/tmp/packstack/*/manifests/*.log`; run the command that it names by hand'
      - 'Go on with `packstack --answer-file FILE` of the first run: `--allinone` makes new passwords'
    prevent: A fresh host, its name in /etc/hosts, umask 022, no EPEL.
    source: https://github.com/clustervision/trinity/issues/549; https://github.com/redhat-openstack/website/issues/466; published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR : Error appeared during Puppet run: 10.0.0.5_controller.pp'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Applying 10.0.0.5_controller.pp'

  - id: packstack.step-too-slow
    severity: warning
    layer: service
    title: A step of Puppet takes longer than it may
    pattern: '/Error: (?:\S{1,200} ){0,6}Command exceeded timeout|Failed to call refresh: Command exceeded timeout/'
    hints: [Command exceeded timeout]
    says: a step of Puppet takes longer than it may
    symptom: Packstack stops, mostly at a db sync.
    meaning: The machine has too little memory or slow disks, or the step waits for a database or mirror that it does not reach.
    now:
      - Run the command of that step by hand; then `packstack --answer-file FILE` of the first run
    prevent: Give the machine 16 GB of memory.
    source: 'puppet: lib/puppet/type/exec.rb'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Command exceeded timeout'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Execution of '/usr/bin/yum -d 0 -e 0 -y install openstack-keystone' returned 1"

  - id: packstack.package-failed
    severity: warning
    layer: service
    title: Puppet cannot install a package
    pattern: /Execution of '\/(?:usr\/)?bin\/(?:yum|dnf) [^']{0,40}install (?<name>[\w.+-]{1,80})' returned 1/
    hints: [Execution of '/]
    says: Puppet cannot install {name}
    symptom: Packstack stops.
    meaning: A source is missing (that of the release, PowerTools or CRB), or EPEL offers another version. On CentOS 7 and 8 the mirrors are gone, and the packages are on vault.centos.org. Or the host has no DNS or proxy.
    now:
      - '`dnf install NAME` by hand shows why; enable CRB and disable EPEL; run Packstack again with the same answer file'
    prevent: Set the sources up as the guide of your release says.
    source: 'packstack: packstack/modules/puppet.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Execution of '/usr/bin/yum -d 0 -e 0 -y install openstack-keystone' returned 1"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You are running this script as root. Cut it out.

  - id: packstack.service-not-started
    severity: warning
    layer: service
    title: Puppet cannot start a service
    pattern: /Could not (?:re)?start Service\[(?<name>[\w@.-]{1,60})\]|Systemd (?:re)?start for (?<unit>[\w@.-]{1,60}) failed/
    hints: ['start Service[', 'Systemd start for ', 'Systemd restart for ']
    says: Puppet cannot start {name}{unit}
    symptom: Packstack stops.
    meaning: 'httpd: a port is taken, a certificate is missing, or `compress` of the dashboard runs out of time or memory. rabbitmq-server: the name of the host is not in /etc/hosts. Else a package is of another release.'
    now:
      - '`journalctl -u UNIT -n 50`: give it to `hastack doctor`; then run Packstack again with the same answer file'
      - 'httpd: `ss -ltnp` shows who has the port; for a time-out raise `TimeoutStartSec` with `systemctl edit httpd`'
      - 'rabbitmq-server: put the output of `hostname -s` into /etc/hosts'
    prevent: Install on a fresh host.
    source: 'packstack: packstack/modules/puppet.py'
    vague: true
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Could not start Service[httpd]: Execution of '/usr/bin/systemctl start httpd' returned 1"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: /Stage[main]/Keystone::Db::Sync/Exec[keystone-manage db_sync]: Failed to call refresh: keystone-manage db_sync returned 1'

  - id: packstack.db-sync-failed
    severity: warning
    layer: service
    title: Puppet cannot fill a database
    pattern: '/Exec\[(?<step>[\w -]{0,40}(?:db[_ -]sync|bootstrap)[\w -]{0,20})\]: Failed to call refresh(?!: Command exceeded)/'
    hints: [']: Failed to call refresh']
    says: the step {step} fails
    symptom: Packstack stops.
    meaning: The database is not reached at `CONFIG_MARIADB_HOST`, often since the address of the host has changed, or it has the passwords of an earlier run. Or libraries of pip or EPEL break the command.
    now:
      - Run that command by hand, as the user of the service; its error is also in /var/log/SERVICE
      - Use the answer file of the first run, with the present address of the host
    prevent: Keep the first answer file.
    source: 'puppet: lib/puppet/transaction/event_manager.rb'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: /Stage[main]/Keystone::Db::Sync/Exec[keystone-manage db_sync]: Failed to call refresh: keystone-manage db_sync returned 1'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Evaluation Error: Error while evaluating a Function Call, Could not find class ::nova::api'

  - id: packstack.client-failed
    vague: true
    severity: warning
    layer: service
    title: Puppet cannot use the command openstack
    pattern: /Could not prefetch (?<kind>(?:keystone|nova|glance|neutron|cinder)_\w{1,30}) provider/
    hints: ['Could not prefetch ']
    says: Puppet cannot list {kind}
    symptom: Packstack or TripleO stops in the manifest of the controller.
    meaning: 'The API does not answer or refuses the log-in: `OS_*` or `http_proxy` is set in the shell, a second run made new passwords, the address of the host changed, or the client is broken by packages of pip or EPEL.'
    now:
      - Run the quoted command by hand; /var/log/keystone/keystone.log
      - 'In a fresh shell: `packstack --answer-file FILE` of the first run'
    prevent: Keep the answer file.
    source: output of Packstack and TripleO in public notes
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Error: Could not prefetch keystone_role provider 'openstack': Could not authenticate"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Prefetching openstack resources for keystone_role'
