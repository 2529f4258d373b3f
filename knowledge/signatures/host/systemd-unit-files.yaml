# Unit files of systemd, and commands that systemctl refuses.

signatures:
  - id: host.unit-unknown
    severity: warning
    layer: host
    title: A unit does not exist
    pattern: '/(?:Unit (?<unit>[\w@.-]+)(?: could)? not (?:be )?found|(?<other>[\w@-]+): unrecognized service)/'
    hints: [' not found', ' not be found', ': unrecognized service']
    programs: /systemctl|(?!)/
    says: there is no unit {unit}{other}
    symptom: The service does not run.
    meaning: 'The package is not installed, or the unit has another name here: Red Hat says openstack-nova-api, Debian nova-api; openvswitch or openvswitch-switch; httpd or apache2. Keystone, Placement and Horizon mostly run inside Apache and have none: restart apache2 or httpd. glance-registry and nova-consoleauth are gone.'
    now:
      - '`systemctl list-unit-files | grep -i NAME`; else install the package'
    prevent: Nothing.
    source: systemctl(1)
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to start haproxy.service: Unit haproxy.service not found.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Started haproxy.service

  - id: host.unit-masked
    severity: warning
    layer: host
    title: A unit may not be started
    pattern: /Unit (?<unit>[\w@.-]+) is masked/
    hints: [' is masked']
    says: '{unit} is masked'
    symptom: The service does not start.
    meaning: Somebody masked the unit, or a tool did that runs the service itself.
    now:
      - '`ls -l /etc/systemd/system/UNIT`; `systemctl unmask UNIT && systemctl start UNIT`'
      - 'Pacemaker or containers run it: leave it'
    prevent: Nothing.
    source: 'systemctl(1): mask'
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to start rabbitmq-server.service: Unit rabbitmq-server.service is masked.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Unmasked rabbitmq-server.service

  - id: host.unit-not-enabled
    severity: warning
    layer: host
    title: systemctl cannot find or enable a unit
    pattern: '/Failed to \w{1,10} [\w@.-]{1,80}: Unit not found|The unit files have no installation config|Refusing to operate on (?:alias name or )?linked unit file|Failed to enable unit: Unit (?:file )?\S{1,120} (?:does not exist|is transient or generated)|Unit [\w@.-]{1,80} failed to load: No such file or directory|^Failed to execute operation: No such file or directory|\b(?:start|stop|restart|status|initctl): Unknown job: /'
    hints:
      - 'failed to load: No such file'
      - 'Failed to execute operation: No such'
      - 'Unknown job: '
      - ': Unit not found'
      - have no installation config
      - linked unit file
      - 'Failed to enable unit: Unit'
    says: the unit is not found or not enabled
    symptom: The service does not start, now or at boot.
    meaning: "No such unit: the package is missing, or the unit has another name here (openstack-nova-api on RHEL, devstack@n-api in DevStack); Keystone and Placement mostly run in Apache. An alias, such as mysql for mariadb, cannot be enabled. A unit of one's own needs `[Install]` with `WantedBy=multi-user.target`."
    now:
      - '`systemctl list-unit-files | grep -i NAME`; `systemctl show -p Id NAME` gives the real name'
    prevent: Check with `systemctl is-enabled`.
    source: 'systemd 257: the messages of systemctl'
    matches:
      - '2026-11-21T12:03:04.123456789Z start: Unknown job: keystone'
      - '2026-11-21T12:03:04.123456789Z Failed to execute operation: No such file or directory'
      - '2026-11-21T12:03:04.123456789Z Failed to issue method call: Unit a.service failed to load: No such file or directory.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to enable unit: Unit file etcd.service does not exist.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Created symlink /etc/systemd/system/multi-user.target.wants/etcd.service'

  - id: host.unit-file-wrong
    severity: warning
    layer: service
    title: systemd does not take a unit file
    pattern: /(?<![\w@.:\\-])(?<unit><<host.unit>>):? (?:(?:(?:Unit|Service) has (?:a )?|has (?=more)|(?:Service )?(?=lacks )|Unit is (?=not loaded))(?<what>bad unit file setting|no ExecStart=\S*|more than one ExecStart= setting|lacks (?:both )?ExecStart=?|not loaded properly)|Executable path is not absolute)|Unit (?<other><<host.unit>>) has a bad unit file setting|^\[?(?<file>\/\S+?\.(?:service|mount|socket|conf)):(?<line>\d+)[:\]] (?<why>Executable path[^\n]{1,100})/
    hints:
      - lacks both ExecStart
      - lacks ExecStart
      - is not loaded properly
      - bad unit file setting
      - has no ExecStart=
      - more than one ExecStart=
      - 'Executable path '
    programs: /^systemd(?:-\w+)?$/
    says: 'systemd refuses a unit file or a line of it ({unit}{other}{file}): {what}{why}'
    symptom: The unit cannot be started, or runs without this line. A process that runs already goes on.
    meaning: A word is misspelt, stands in the wrong section, or the command has no whole path. A second ExecStart mostly comes from a drop-in that lacks an empty `ExecStart=` before its own.
    now:
      - '`systemd-analyze verify UNIT`: file, line and reason'
      - Correct it with `systemctl edit UNIT`, then `systemctl daemon-reload`
      - '"More than one ExecStart": in a drop-in write an empty `ExecStart=` before the new one'
    prevent: Changes as drop-ins, checked with `systemd-analyze verify`.
    source: 'systemd: src/core/service.c, src/shared/conf-parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: /etc/systemd/system/a.service:3: Executable path specifies a directory, ignoring: /bin/'
      - 'Jul 10 10:00:00 c1 systemd[1]: Failed to start a.service: Unit is not loaded properly: Invalid argument.'
      - 'Jul 10 10:00:00 c1 systemd[1]: docker.service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.'
      - 'Jul 10 10:00:00 c1 systemd[1]: [/etc/systemd/system/a.service:7] Executable path is not absolute, ignoring: python app.py'
      - 'Jul 10 10:00:00 c1 systemd[1]: a.service lacks both ExecStart= and ExecStop= setting. Refusing.'
      - 'Nov 21 12:03:04 ctl1 systemd[12]: check.service: Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.'
      - 'Nov 21 12:03:04 ctl1 systemd[12]: /etc/systemd/system/check.service:7: Executable path is not absolute, ignoring: haproxy -f x'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 systemd[12]: /etc/systemd/system/check.service:9: Unknown key name 'Restrat' in section 'Service', ignoring."

  - id: host.unit-line-ignored
    severity: warning
    layer: service
    title: systemd passes over a line of a unit file
    pattern: /^\[?(?<file>\/\S+?\.(?:service|mount|socket|conf)):(?<line>\d+)[:\]] (?<why>(?!.*(?:deprecated|legacy|obsolete|Duplicate line|Standard output type|PIDFile=|Executable path))[^\n]{1,120})/
    hints: ['Unknown lvalue ', ', ignoring: ', ', ignoring.']
    programs: /^systemd(?:-\w+)?$/
    says: 'systemd passes over line {line} of {file}: {why}'
    symptom: The service runs without the setting of that line.
    meaning: A word is misspelt, stands in the wrong section, or is of a later release of systemd.
    now:
      - '`systemd-analyze verify UNIT`: file, line and reason'
      - Correct it with `systemctl edit UNIT`, then `systemctl daemon-reload`
    prevent: Changes as drop-ins, checked with `systemd-analyze verify`.
    source: 'systemd: src/shared/conf-parser.c'
    matches:
      - "Jul 10 10:00:00 c1 systemd[1]: [/etc/systemd/system/a.service:9] Unknown lvalue 'StartLimitIntervalSec' in section 'Service'"
      - "Nov 21 12:03:04 ctl1 systemd[12]: /etc/systemd/system/check.service:9: Unknown key name 'Restrat' in section 'Service', ignoring."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[12]: /usr/lib/systemd/system/rpc.service:13: Standard output type syslog is obsolete, automatically updating.'
      - 'Nov 21 12:03:04 ctl1 systemd[12]: Reloading.'
      - 'Nov 21 12:03:04 ctl1 systemd-tmpfiles[64]: /usr/lib/tmpfiles.d/legacy.conf:14: Duplicate line for path "/run/lock", ignoring.'

  - id: host.unit-not-reloaded
    severity: info
    layer: host
    title: A unit was changed, and systemd still uses the old one
    pattern: /(?<unit>[\w@.-]{1,80}) changed on disk\. Run 'systemctl daemon-reload'/
    hints: [changed on disk. Run]
    says: systemd has not read the change of {unit}
    symptom: A new limit, option or dependency has no effect.
    meaning: systemd reads unit files only when told to.
    now:
      - '`systemctl daemon-reload`, then restart the unit'
    prevent: '`systemctl edit` reloads by itself.'
    source: 'systemd 257: the messages of systemctl'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Warning: The unit file, source configuration file or drop-ins of haproxy.service changed on disk. Run 'systemctl daemon-reload' to reload units."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Reloading.'

  - id: host.unit-not-reloadable
    severity: warning
    layer: host
    title: A unit cannot be reloaded
    pattern: /(?<unit>[\w@.-]{1,80}) is not active, cannot reload|Job type (?:reload|restart) is not applicable for unit (?<other>[\w@-]{1,80})/
    hints: ['is not active, cannot reload', is not applicable for unit]
    says: '{unit}{other} was not reloaded or restarted'
    symptom: The new configuration is not in use.
    meaning: 'The service does not run, was started outside systemd, or its unit has no ExecReload. Or it is no service: a pattern without `.service` also takes devices and mounts.'
    now:
      - '`systemctl reload-or-restart UNIT`; if that fails, `journalctl -u UNIT` says why'
    prevent: Use reload-or-restart in scripts.
    source: 'systemd 257: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: haproxy.service is not active, cannot reload.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Reloaded HAProxy Load Balancer.'

  - id: host.unit-not-by-hand
    severity: info
    layer: host
    title: A unit may not be started by hand, or not now
    pattern: /may be requested by dependency only|Transaction (?:for \S{1,100} )?is destructive/
    hints: [may be requested by dependency only, ' is destructive']
    says: a unit may not be started by hand, or not now
    symptom: The service does not start, or not as it was meant.
    meaning: 'The unit has RefuseManualStart or RefuseManualStop. "Destructive": a job that it would undo is waiting, mostly a shutdown.'
    now:
      - '`systemctl list-jobs`; start the unit that needs it (`systemctl list-dependencies --reverse UNIT`)'
    prevent: Check units with `systemd-analyze verify`.
    source: 'systemd 257: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to restart a.service: Operation refused, unit a.service may be requested by dependency only'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Transaction completed'

  - id: host.no-systemd
    severity: warning
    layer: host
    title: systemctl is used where no systemd runs
    pattern: '/System has not been booted with systemd as init|Failed to get D-Bus connection: Operation not permitted/'
    hints: [has not been booted with systemd, Failed to get D-Bus connection]
    says: no systemd runs here
    symptom: Services are installed and not started.
    meaning: 'This is a container, a chroot or WSL: its first process is not systemd. WSL 2 starts it with `systemd=true` under `[boot]` in /etc/wsl.conf.'
    now:
      - Start the program itself in the foreground, or use a virtual machine or a system container. Installers of OpenStack need systemd
    prevent: One program for each container.
    source: 'systemd 257: the messages of systemctl'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: System has not been booted with systemd as init system (PID 1). Can't operate."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Startup finished in 3s.'

  - id: host.needs-root
    severity: warning
    layer: host
    title: systemctl was run without the rights of root
    pattern: '/Failed to \w{1,12} [\w@.-]{1,80}: Interactive authentication required/'
    hints: [Interactive authentication required]
    says: systemctl needs root for this
    symptom: The unit is not started or stopped.
    meaning: A person without sudo called it, or a script that runs as another user, as those of Keepalived do.
    now:
      - 'Run it with `sudo`; in Ansible with `become: true`'
    prevent: Give the user of a script a line in sudoers for this one command.
    source: 'systemd 257: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to restart haproxy.service: Interactive authentication required.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Started haproxy.service.'

  - id: host.systemd-silent
    severity: warning
    layer: host
    title: systemd or polkit does not answer on the bus
    pattern: '/Failed to activate service ''org\.freedesktop\.(?:systemd1|login1)'': timed out|Failed to (?:connect to (?:system scope )?bus|get D-Bus connection)(?: via local transport)?: (?:No such file|Connection refused|Host is down)|Authorization not available\. Check if polkit|Error getting authority: Error initializing authority|Failed to (?:re)?start [\w@.-]{1,80}\.service: Connection timed out/'
    hints:
      - Check if polkit service
      - Error getting authority
      - '.service: Connection timed out'
      - Failed to activate service 'org.freedesktop.
      - Failed to connect to bus
      - Failed to connect to system scope bus
      - Failed to get D-Bus connection
    says: systemd or polkit does not answer on the bus
    symptom: systemctl fails, and log-ins take 25 seconds.
    meaning: In a container or chroot no systemd runs. `systemctl --user` finds no session after su or sudo. On a host, dbus is not installed or was restarted while programs used it, or /var/run is no link to /run.
    now:
      - '`ps -p 1 -o comm=; ls -ld /var/run; pgrep -a dbus`; in a container start the program itself'
      - 'After a restart of dbus: `systemctl restart systemd-logind`, or restart the host'
      - 'For `--user`: `loginctl enable-linger USER`, and as that user `export XDG_RUNTIME_DIR=/run/user/$(id -u)`'
    prevent: Check units with `systemd-analyze verify`.
    source: 'systemd 257: its messages'
    instead: [system.file-missing, system.connection-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to restart httpd.service: Connection timed out'
      - '2026-11-21T12:03:04.123456789Z Error getting authority: Error initializing authority: Could not connect: No such file or directory'
      - 2026-11-21T12:03:04.123456789Z Authorization not available. Check if polkit service is running or see debug message for more information.
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to connect to bus: No such file or directory'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Successfully activated service 'org.freedesktop.hostname1'"

  - id: host.run-full
    severity: warning
    layer: host
    title: /run is too full for systemd to reload
    pattern: /not enough space available on \/run\/systemd/
    hints: [space available on /run/systemd]
    says: /run is nearly full
    symptom: '`systemctl daemon-reload` and installations of packages fail.'
    meaning: /run lies in memory and is small. A journal that is not kept on disk often fills it.
    now:
      - '`du -xsh /run/* | sort -h | tail`'
      - destructive: <<risk.deletion>>
        do: 'The journal: `mkdir -p /var/log/journal; journalctl --flush` moves it to the disk. `journalctl --vacuum-size=50M` would delete old logs, those on disk too'
    prevent: Make /var/log/journal, so that the journal is kept on disk.
    source: 'systemd 257: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Failed to reload daemon: Refusing to reload, not enough space available on /run/systemd. Currently, 10.5M are free, but a safety buffer of 16.0M is enforced.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Reloading finished in 210 ms.'
