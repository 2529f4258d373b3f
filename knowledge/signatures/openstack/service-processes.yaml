# Workers, rights and liveness of OpenStack services.

signatures:
  - id: service.workers-respawn
    severity: warning
    layer: service
    title: The workers of a service end as soon as they start
    pattern: /Forking too fast, sleeping/
    hints: ['Forking too fast, sleeping']
    says: the workers of a service end as soon as they start
    symptom: The unit is active, and nothing answers.
    meaning: Each worker fails at its start and is made anew. Mostly the database, a driver or a file is at fault.
    now:
      - The first traceback after the start, in the same log, has the cause
    prevent: Watch the API, not only the unit.
    source: 'oslo_service: oslo_service/backend/eventlet/service.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Forking too fast, sleeping
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Request is too large. Larger than 114688

  - id: service.port-taken
    severity: critical
    layer: service
    title: The port of a service is taken or cannot be opened
    pattern: '/(?:Could not bind to (?<where>\S+?:\d+)|make_sock: could not bind to address (?<address>\S+)|bind\(\): Address already in use|probably another instance of uWSGI is running on the same address \((?<socket>[^)]+)\)|OSError: \[Errno 98\] Address already in use)/'
    hints:
      - 'Could not bind to '
      - could not bind to address
      - Address already in use
      - another instance of uWSGI
    programs: <<openstack.openstack>>
    says: port {where}{address}{socket} is taken or cannot be opened
    symptom: This process does not start; another may still answer on the port.
    meaning: 'Mostly another process has the port: an old one of the service, another program, the same service inside Apache (Keystone, Placement), or HAProxy on all addresses. Or the configuration names it twice. With "Permission denied" it is SELinux (`semanage port -a -t http_port_t -p tcp PORT`), or a port below 1024 without root. With "Cannot assign requested address" the address is not on this host.'
    now:
      - '`ss -ltnp "sport = :PORT"`: who has it'
      - 'Beside HAProxy: let the service listen on the address of the host only'
      - 'Apache or a container has it: disable the second copy, `systemctl disable --now UNIT`'
    prevent: Each service on the address of its host, HAProxy on the virtual one.
    source: 'bind(2); oslo.service: oslo_service/wsgi.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.wsgi [None req-0f0f1e1e admin] Could not bind to 0.0.0.0:8774: Address already in use'
      - '[Sat Nov 21 12:03:04.123456 2026] [core:emerg] [pid 812] (98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:5000'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.wsgi [None req-0f0f1e1e admin] osapi_compute listening on 0.0.0.0:8774

  - id: service.file-denied
    severity: critical
    layer: service
    title: A Python program may not use a file that it needs
    pattern: '/(?:PermissionError|IOError|OSError): \[Errno 13\] Permission denied: u?[''"](?<file>[^''"]+)|Unable to configure handler ''\w{1,30}'': \[Errno 13\]/'
    hints: [Unable to configure handler, '[Errno 13] Permission denied']
    programs: <<openstack.openstack>>
    says: 'a program may not use a file: {file}'
    symptom: The service or command does not start, or fails when it needs the file.
    meaning: 'Most often the file belongs to root: a command (`nova-manage`, pip, a copy job) made it as root. Else the command runs as the wrong user, an option names the wrong directory, or SELinux or AppArmor forbids it. If it is the disk of a guest that was made by hand on a compute host: Nova reads those too.'
    now:
      - '`namei -l FILE`. A relative path, or one below /usr: set `lock_path` in [oslo_concurrency] and `state_path` to directories below /var/lib/SERVICE'
      - 'A log, lock, key or data file of the service: `chown` it to the user of the service (`systemctl show -p User UNIT`)'
      - 'Below dist-packages or site-packages: pip ran under umask 077; `chmod -R a+rX DIRECTORY`'
      - 'Owner and mode are right: SELinux or AppArmor; `ausearch -m avc -ts recent`, and on RHEL update openstack-selinux'
    prevent: '`su -s /bin/sh -c "nova-manage …" nova`: never as root.'
    source: errno(3); OpenStack installation guides
    matches:
      - "Nov 21 12:03:04 ctl1 nova-api[812]: PermissionError: [Errno 13] Permission denied: '/var/log/nova/nova-api.log'"
      - "Nov 21 12:03:04 ctl1 httpd[812]: ValueError: Unable to configure handler 'file': [Errno 13] Permission denied: '/var/log/horizon/horizon.log'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 nova-api[812]: FileNotFoundError: [Errno 2] No such file or directory: '/etc/nova/api-paste.ini'"

  - id: service.root-refused
    severity: critical
    layer: service
    title: A program cannot run a command as root
    pattern: '/Unauthorized command: (?<command>[^\n(]{1,60})|privsep helper command exited non-zero|(?<!"module_stderr": ")sudo: (?:(?<!^sudo: )a (?:terminal|password) is required|no tty present|sorry, you must have a tty)|Privsep daemon failed to start|FailedToDropPrivileges|Failed to spawn rootwrap process|sudo: unable to execute \S{1,60}-rootwrap|Command requested root, but did not specify a root helper/'
    hints:
      - did not specify a root helper
      - Failed to spawn rootwrap
      - Privsep daemon failed
      - FailedToDropPrivileges
      - 'Unauthorized command: '
      - privsep helper command
      - 'sudo: '
    programs: <<openstack.openstack>>
    says: 'a command cannot be run as root: {command}'
    symptom: 'What needs root fails on this host: setting up networks, volumes or instances, for example.'
    meaning: 'The rules of sudo or rootwrap are missing, of another release, or not owned by root; `root_helper` or `helper_command` is not set, or privsep-helper is not in `exec_dirs` of rootwrap.conf. On RHEL: SELinux, without openstack-selinux. Or the helper is allowed and fails by itself: the lines before say why.'
    now:
      - '`ls -l /etc/sudoers.d/ /etc/SERVICE/rootwrap.conf /etc/SERVICE/rootwrap.d/`: root and not writable by others'
      - 'Take them from the package again: `apt install --reinstall -o Dpkg::Options::=--force-confmiss PACKAGE`'
      - 'Privsep in a container: it needs the capabilities that it wants to keep (SYS_ADMIN, NET_ADMIN)'
      - 'sudo asks for a password or terminal: `sudo -l -U SERVICE`; /etc/sudoers must include /etc/sudoers.d, and `requiretty` must be off for this user'
    prevent: Upgrade rootwrap filters with their service.
    source: 'oslo.rootwrap: oslo_rootwrap/cmd.py; oslo.privsep: oslo_privsep/daemon.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Command requested root, but did not specify a root helper.
      - '2026-11-21 12:03:04.123 7 ERROR nova [-] Exception: Failed to spawn rootwrap process.'
      - '2026-11-21 12:03:04.123 4711 ERROR neutron.agent.linux.utils [None req-0f0f1e1e admin] Exit code: 99; Stderr: /usr/bin/neutron-rootwrap: Unauthorized command: conntrack -D (no filter matched)'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_service.periodic_task [None req-0f0f1e1e admin] oslo_privsep.daemon.FailedToDropPrivileges: privsep helper command exited non-zero (1)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO oslo.privsep.daemon [None req-0f0f1e1e admin] Spawned new privsep daemon via rootwrap

  - id: service.user-without-shell
    severity: info
    layer: service
    title: The account of a service has no shell
    pattern: /^This account is currently not available\.$/
    hints: [account is currently not available]
    says: su is refused for an account without a shell
    symptom: A `db sync` from a guide does nothing.
    meaning: Accounts of services have nologin as their shell, and `-s /bin/sh` was left out.
    now:
      - 'As root: `su -s /bin/sh -c "keystone-manage db_sync" keystone`'
    prevent: Nothing.
    source: OpenStack 2025.1 on Debian 13, run with this mistake
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: This account is currently not available.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The account is available'

  - id: service.task-late
    severity: warning
    layer: service
    title: A service is too slow for its own reports
    pattern: /(?:_report_state|report_state)[^\n]{0,120} run outlasted interval by (?<seconds>\d{2,6})\./
    hints: [run outlasted interval]
    says: a report of state is {seconds} s late
    symptom: The service or agent flaps between up and down.
    meaning: The report waits for RabbitMQ, the conductor or the database, or the process is blocked by storage or starved of processor time.
    now:
      - '`rabbitmqctl list_queues name messages consumers | sort -nk2 | tail`; the load of this host and of the database'
    prevent: Enough workers of conductor and neutron-server.
    source: 'oslo.service: loopingcall.py'
    atLeast: 3
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Function 'nova.servicegroup.drivers.db.DbDriver._report_state' run outlasted interval by 50.20 sec
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Function 'nova.servicegroup.drivers.db.DbDriver._report_state' run outlasted interval by 0.20 sec

  - id: service.not-reporting
    severity: critical
    layer: service
    title: A service is listed as down
    pattern: /\| {1,40}(?<service>(?:nova|cinder|manila)-[\w-]+) +\| {1,60}(?<peer>[\w.@#-]+) +\| {1,40}[\w.-]+ +\| {1,9}(?:enabled|disabled) +\| {1,9}down +\||(?<binary>(?:nova|cinder)-[a-z]{3,12}) {1,40}(?<host>[\w.@-]{1,120}) {1,60}[\w-]{1,40} {1,40}enabled {1,20}XXX/
    hints: [' XXX ', '| down ', '|  down ']
    says: 'a service does not report: {service}{binary} on {peer}{host}'
    ends: silence
    symptom: 'What this service does is not done on that host: its instances, volumes or shares may be out of reach of the API.'
    meaning: The service is stopped or hangs, does not reach RabbitMQ or the database, or its clock is wrong. cinder-volume also counts as down when its driver did not start (volume group, Ceph), and under a former name of its host or back end.
    now:
      - 'On that host: `systemctl status SERVICE`; the last errors in its log'
      - '`date` on both: a service counts as down after service_down_time (60 s)'
      - destructive: <<risk.records>>
        do: 'The host is gone for good: `openstack compute service delete ID`; Cinder: `cinder-manage service remove SERVICE HOST`. Move its instances and volumes away first'
      - 'A cinder-volume without @BACKEND, or under an old name, is a leftover. Before removing it move its volumes: `cinder-manage volume update_host --currenthost OLD --newhost NEW`'
    prevent: Watch both lists.
    source: 'nova.conf: service_down_time; python-openstackclient: compute service list'
    matches:
      - 2026-11-21T12:03:04.123456789Z |  cinder-volume   | block1@lvm | nova | enabled |  down | 2019-01-01T09:55:02.000000 |
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] nova-compute     cmp1     nova     enabled    XXX   2026-11-21 10:00:00
      - 2026-11-21T12:03:04.123456789Z | 7 | nova-compute | cmp1 | nova | enabled | down  | 2026-11-21T12:00:00.000000 |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 7 | nova-compute | cmp1 | nova | enabled | up    | 2026-11-21T12:00:00.000000 |
