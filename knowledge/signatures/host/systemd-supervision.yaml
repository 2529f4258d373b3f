# Services that fail, time out or are killed under systemd.

signatures:
  - id: host.unit-failed
    vague: true
    witnessOf: unit
    severity: warning
    layer: service
    title: A service stopped with an error
    # Up to systemd 248 a start that failed names the description, not the unit.
    pattern: '/^(?!Failed to start (?:(?:domain|network|pool|message store) |\S{1,80}: (?:Unit|Access|Interactive) ))(?:Failed to start )?(?<unit>[\w@.:\\-]+?\.(?:service|socket|mount)|(?<=^Failed to start ).+?)(?:: Failed with result ''(?<why>[\w-]+)''| - | failed\.$|\.?$)|^Unit (?<old>[\w@.:\\-]+) entered failed state/'
    hints: [': Failed with result ', 'Failed to start ', ' entered failed state', .service failed.]
    programs: /systemd/
    says: '{unit}{old} failed ({why})'
    symptom: What this service does is missing on this host.
    meaning: The process exited with an error, was killed or did not start in time, or systemd could not prepare its start.
    now:
      - '`journalctl -u UNIT -n 100 --no-pager`: the first error, not the last'
      - '`systemctl restart UNIT` once its cause is gone'
    prevent: '`Restart=on-failure` for what may restart by itself; not for members of a quorum that need a decision.'
    source: 'systemd: src/core/unit.c'
    hastack: hastack status
    matches:
      - "Nov 21 12:03:04 ctl2 systemd[1]: rabbitmq-server.service: Failed with result 'exit-code'."
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Failed to start memcached.service - memcached daemon.'
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Failed to start OpenStack Compute Service.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Failed to start openstack-nova-consoleauth.service: Unit not found.'
      - 'Nov 21 12:03:04 ctl2 systemd[1]: rabbitmq-server.service: Deactivated successfully.'

  - id: host.service-check
    severity: warning
    layer: host
    title: A service has failed, and this line does not say why
    general: cause
    vague: true
    pattern: '/Job for (?<unit>[\w@.-]+) failed|Active: failed \((?<why>Result: [\w-]+)\)/'
    hints: ['Job for ', 'Active: failed']
    says: a service has failed ({unit}{why})
    symptom: The service is down.
    meaning: systemd shows only the last lines; most programs say more when they check their configuration.
    now:
      - '`journalctl -u UNIT -b --no-pager | tail -50`'
      - 'HAProxy: `haproxy -c -f /etc/haproxy/haproxy.cfg`; Keepalived: `keepalived -t`; Apache: `apachectl configtest`; MariaDB: /var/log/mysql/error.log; services of OpenStack: /var/log/NAME/'
      - 'RabbitMQ, mostly: the host name is not in /etc/hosts, Erlang does not fit its version, a plug-in is missing, or its directories are not its own'
      - 'MariaDB, mostly: its data or /run directory is not owned by mysql, a wrong option, a full disk; a timeout: Galera waits for others, or an AppArmor profile of MySQL is still loaded'
      - Then `hastack doctor` on that output
    prevent: Check before each restart.
    source: systemctl(1); manual pages of the programs
    matches:
      - 2026-11-21T12:03:04.123456789Z Job for memcached.service failed because the control process exited with error code.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Started haproxy.service

  - id: host.old-init-failed
    vague: true
    severity: warning
    layer: service
    title: A service of Upstart or of an init script has ended
    pattern: /(?<job>[\w.-]{1,60}) (?:respawning too fast, stopped|main process \(\d{1,8}\) terminated with status [1-9]|dead but (?:pid file exists|subsys locked))/
    hints: [respawning too fast, ) terminated with status, dead but pid file, dead but subsys]
    says: '{job} has ended with an error, or left its pid or lock file'
    symptom: What this service does is missing on this host.
    meaning: 'Mostly it fails at its start, before it writes its log: a fault in its configuration, or a file that belongs to root.'
    now:
      - 'Read /var/log/upstart/NAME.log, or run the program by hand as its user: `sudo -u USER PROGRAM`'
    prevent: Run the commands of a service as its user.
    source: 'the messages of Upstart; initscripts: status() in rc.d/init.d/functions'
    matches:
      - 'Jul 10 10:00:00 c1 kernel: [ 12.2] init: nova-compute respawning too fast, stopped'
      - 2026-11-21T12:03:04.123456789Z openstack-nova-compute dead but pid file exists
    nearMisses:
      - 'Jul 10 10:00:00 c1 kernel: [ 12.2] init: tty1 main process (900) killed by TERM signal'

  - id: host.unit-gave-up
    vague: true
    severity: critical
    layer: service
    title: systemd gave up restarting a service
    # Of other units it is one more that failed: every host has some.
    pattern: /^(?:start request repeated too quickly for )?(?=\S{0,60}?(?:<<host.cloud-programs>>|stack|network|ssh))(?<unit>[\w@.:\\-]+\.service)(?::? [Ss]tart request repeated too quickly|(?<=quickly for \S+))/
    hints: [tart request repeated too quickly]
    programs: /systemd/
    says: systemd gave up on {unit}
    symptom: The service stays down until it is started anew, also after its cause is gone.
    meaning: It failed more than StartLimitBurst times within StartLimitIntervalSec.
    now:
      - '`journalctl -u UNIT -n 100 --no-pager`: why it fails'
      - '`systemctl reset-failed UNIT && systemctl start UNIT`'
    prevent: '`StartLimitIntervalSec=0` with `RestartSec=5` for stateless services: they come back when the database does.'
    source: 'systemd.unit(5): StartLimitIntervalSec'
    matches:
      - 'Jul 10 10:00:00 c1 systemd[1]: start request repeated too quickly for openstack-nova-api.service'
      - 'Nov 21 12:03:04 ctl2 systemd[1]: etcd.service start request repeated too quickly, refusing to start.'
      - 'Nov 21 12:03:04 ctl2 systemd[1]: nova-conductor.service: Start request repeated too quickly.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: nova-conductor.service: Scheduled restart job, restart counter is at 3.'

  - id: host.restart-loop
    vague: true
    severity: warning
    layer: service
    title: A service is started again and again
    pattern: '/^(?<unit><<host.unit>>): Scheduled restart job, restart counter is at (?<count>[5-9]\b|\d{2,})/'
    hints: ['Scheduled restart job, restart counter']
    programs: /^systemd(?:-\w+)?$/
    says: '{unit} is started again, {count} times by now'
    symptom: What this service does is missing, though systemd shows it as "activating".
    meaning: '`Restart=always` starts it anew each time; what ends it stands in its own log, not here.'
    now:
      - '`journalctl -u UNIT -n 50` and its own file in /var/log: the first error after "Started"'
      - '`systemctl stop UNIT`, then start it by hand in the foreground, as its user: `systemctl cat UNIT` shows the command'
    prevent: An alert on units that restart, not only on those that failed.
    source: 'systemd: src/core/service.c; systemd.service(5): Restart='
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[12]: nova-compute.service: Scheduled restart job, restart counter is at 57.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[12]: nova-compute.service: Scheduled restart job, restart counter is at 1.'

  - id: host.start-too-slow
    vague: true
    severity: critical
    layer: host
    title: systemd stopped a service that took long to start
    pattern: /^(?!\S{1,40}-wait-online)(?=\S{0,60}?(?:<<host.cloud-programs>>|stack|network|ssh))(?<unit>[\w@.:\\-]+\.service):? (?:[Ss]tart(?:-pre|-post)? operation timed out|Start(?:ing)? timed? ?out)/
    instead: [host.other-start-too-slow]
    hints: [operation timed out, ' timed out']
    programs: /systemd/
    says: '{unit} took too long to start and was stopped'
    symptom: The service is down.
    meaning: It recovers or copies data (a database or broker waits for others), or waits for something that never comes. Or it runs and does not tell systemd as `Type=` (forking, notify) or `PIDFile=` expects. The limit is 90 s by default.
    now:
      - 'What it waited for: `journalctl -u UNIT -n 100`'
      - 'MariaDB that replaced MySQL on Ubuntu: the old AppArmor profile hides its start from systemd; `aa-status | grep mysqld`, unload it'
      - '`systemctl edit UNIT`: `[Service]`, `TimeoutStartSec=infinity` (databases)'
    prevent: The same on all members.
    source: 'systemd.service(5): TimeoutStartSec'
    audit: [DB31]
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[7]: mariadb.service: start operation timed out. Terminating.'
      - 'Jul 10 10:00:00 c1 systemd[1]: openstack-nova-compute.service start operation timed out. Terminating.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: snapd.service: start operation timed out. Terminating.'
      - 'Nov 21 12:03:04 ctl1 systemd[1]: apt-daily.service: start operation timed out. Terminating.'
      - 'Nov 21 12:03:04 ctl1 systemd[7]: mariadb.service: Deactivated successfully.'

  - id: host.other-start-too-slow
    vague: true
    severity: warning
    layer: host
    title: systemd stopped a unit that took long to start
    pattern: /^(?!apt-daily|man-db|fstrim|motd-news|fwupd|dnf-makecache|sbd\.|\S{1,40}-wait-online)(?<unit>[\w@.:\\-]+\.service):? (?:[Ss]tart(?:-pre|-post)? operation timed out|Start(?:ing)? timed? ?out)/
    hints: [' timed out']
    programs: /systemd/
    says: '{unit} took too long to start and was stopped'
    symptom: What this unit does is not done. By its name it is no service of the cloud.
    meaning: It waits for something that never comes, or it runs and does not tell systemd as `Type=` (forking, notify) or `PIDFile=` expects. The limit is 90 s by default.
    now:
      - 'What it waited for: `journalctl -u UNIT -n 100`'
      - 'It only needs longer: `systemctl edit UNIT`, `[Service]`, `TimeoutStartSec=10min`'
    prevent: A program that stays in the foreground needs `Type=simple`.
    source: 'systemd: src/core/service.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: snapd.service: start operation timed out. Terminating.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: mariadb.service: start operation timed out. Terminating.'
      - 'Nov 21 12:03:04 ctl1 systemd[1]: apt-daily.service: start operation timed out. Terminating.'

  - id: host.unit-type-unfit
    vague: true
    severity: warning
    layer: host
    title: A service does not report its start as its unit expects
    pattern: '/(?<unit>[\w@.-]{1,80}\.service): (?:Failed with result ''protocol''|Got notification message from PID \d+, but reception only permitted for main PID \d)|never wrote its PID file/'
    hints:
      - never wrote its PID file
      - Failed with result 'protocol'
      - but reception only permitted for main
    says: '{unit} does not start in the way that Type= says'
    symptom: systemd stops a program that has started well, or waits until its time is up.
    meaning: 'Type=forking: the program writes no PID file, or another one than PIDFile= names. Type=notify: it ended without a word, or a wrapper script started it as a child.'
    now:
      - '`systemctl cat UNIT`: make PIDFile= and the option of the program agree; begin the last line of a wrapper with `exec`, or set `NotifyAccess=all`'
    prevent: Keep the unit of the package, and change it by drop-ins.
    source: 'systemd 257: its messages'
    matches:
      - 'Jul 10 10:00:00 c1 systemd[1]: Daemon never wrote its PID file. Failing.'
      - "Nov 21 12:03:04 ctl2 systemd[1]: haproxy.service: Failed with result 'protocol'."
    nearMisses:
      - "Nov 21 12:03:04 ctl2 systemd[1]: haproxy.service: Failed with result 'exit-code'."

  - id: host.pid-file-elsewhere
    vague: true
    severity: warning
    layer: host
    title: systemd does not find the PID file of a service
    pattern: /PID file (?<file>\/\S{1,200}) not readable \(yet\?\)|Can't open PID file '?(?<other>\/[^\s']{1,200})'? \(yet\?\)|Refusing to accept PID outside of service control group/
    hints: [(yet?) after, Refusing to accept PID outside]
    says: systemd does not find the PID file of a service
    symptom: The service does not start, or not as it was meant.
    meaning: Once at a start that succeeds it means nothing. If the start times out, the program writes the file elsewhere than PIDFile= says, cannot write it, or has died.
    now:
      - Compare `systemctl show -p PIDFile UNIT` with the program's own setting; `RuntimeDirectory=` makes its directory below /run
    prevent: Check units with `systemd-analyze verify`.
    source: 'systemd 257: its messages'
    instead: [system.file-missing]
    atLeast: 5
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: haproxy.service: Can't open PID file /run/haproxy.pid (yet?) after start: No such file or directory"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Started haproxy.service'

  - id: host.unit-hung
    severity: warning
    layer: service
    title: systemd killed a service that no longer answered
    pattern: '/^(?<unit><<host.unit>>):? [Ww]atchdog timeout(?: \(limit (?<limit>[^)]+)\))?/'
    hints: [atchdog timeout]
    programs: /^systemd(?:-\w+)?$/
    says: '{unit} gave no sign of life for {limit} and was killed'
    symptom: The service is away for the time of a restart.
    meaning: 'The process hung: a disk that does not answer, a host without free memory, or one that stood still.'
    now:
      - '`journalctl -k` and the load at this time: blocked tasks, memory, errors of disks'
      - 'A core dump: `coredumpctl info UNIT`'
    prevent: Mend what it waited for; a longer WatchdogSec only hides it.
    source: 'systemd.service(5): WatchdogSec='
    matches:
      - 'Jul 10 10:00:00 c1 systemd[1]: systemd-journald.service watchdog timeout (limit 3min)!'
      - 'Nov 21 12:03:04 ctl1 systemd[12]: haproxy.service: Watchdog timeout (limit 1min)!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[12]: haproxy.service: Watchdog is enabled.'

  - id: host.unit-killed
    vague: true
    severity: warning
    layer: service
    title: A service was killed
    pattern: '/^(?<unit><<host.unit>>): (?:[Mm]ain process exited, code=killed, status=9\/KILL|A process of this unit has been killed by the (?<who>OOM killer)|Failed with result ''(?<oom>oom-kill)'')/'
    hints: ['code=killed, status=9/KILL', killed by the OOM killer, result 'oom-kill']
    programs: /^systemd(?:-\w+)?$/
    after:
      hints: [Killing process, State 'stop-sigterm' timed out, stop-sigterm timed out, Sent signal SIGKILL]
      seconds: 5
    says: '{unit} was killed by signal 9 ({who})'
    symptom: The service is away until it has started again.
    meaning: The kernel had no memory left (for the host, or within MemoryMax of the unit), or somebody sent the signal.
    now:
      - '`journalctl -k | grep -i -e oom -e "out of memory"`'
      - '`systemctl show -p MemoryMax,MemoryPeak UNIT`; `free -m`'
    prevent: Room for the largest service; fewer workers.
    source: 'systemd: src/core/service.c; systemd.exec(5): OOMPolicy='
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[12]: rabbitmq-server.service: Main process exited, code=killed, status=9/KILL'
      - 'Nov 21 12:03:04 ctl1 systemd[12]: mariadb.service: A process of this unit has been killed by the OOM killer.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[12]: rabbitmq-server.service: Main process exited, code=killed, status=15/TERM'
      - |-
        Nov 21 12:03:04 ctl1 systemd[12]: haproxy.service: State 'stop-sigterm' timed out. Killing.
        Nov 21 12:03:04 ctl1 systemd[12]: haproxy.service: Main process exited, code=killed, status=9/KILL

  - id: host.stuck-stopping
    severity: warning
    layer: service
    title: A service did not stop in time
    pattern: '/^(?<unit>[\w@.:\\-]+\.service)(?:: State ''| )(?:stop-sigterm|final-sigterm|stop-watchdog)''? timed out/'
    hints: [' timed out. Killing']
    programs: /systemd/
    says: '{unit} did not stop in time'
    symptom: Shutdowns and failovers take minutes.
    meaning: It ignored SIGTERM for TimeoutStopSec.
    now:
      - '`journalctl -u UNIT -n 50`: what it waited for'
      - 'MariaDB that hangs while joining a cluster without quorum: do not wait for its 900 s, `systemctl kill -s KILL mariadb`. Never one that still writes its data; the next start may need a full copy from another member'
    prevent: A TimeoutStopSec that fits the service.
    source: 'systemd.service(5); measured: stop of a joining MariaDB hung over 10 minutes'
    matches:
      - 'Jul 10 10:00:00 c1 systemd[1]: libvirtd.service stop-sigterm timed out. Killing.'
      - "Nov 21 12:03:04 ctl2 systemd[1]: mariadb.service: State 'stop-sigterm' timed out. Killing."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: mariadb.service: Deactivated successfully.'

  - id: host.left-over-process
    severity: info
    layer: host
    title: Processes of a service outlived its stop
    pattern: /Found left-over process \d{1,8} \((?<name>beam\.smp|mysqld|mariadbd|keepalived|etcd|memcached|corosync)\)/
    hints: [Found left-over process]
    says: an old {name} still runs as its unit starts
    symptom: The service does not start, or not as it was meant.
    meaning: The stop did not end it, so it may still hold the ports and files that the new one needs.
    now:
      - '`systemctl status UNIT` lists it. Stop the unit, end that process with `kill PID`, wait until it is gone, and start the unit'
    prevent: Check units with `systemd-analyze verify`.
    source: 'systemd 257: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: rabbitmq-server.service: Found left-over process 812 (beam.smp) in control group while starting unit. Ignoring.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ssh.service: Found left-over process 812 (sshd) in control group while starting unit. Ignoring.'

  - id: host.command-timed-out
    severity: warning
    layer: host
    title: The command of a unit ends with the status of a time-out
    pattern: '/(?<unit>[\w@.:-]{1,200}\.service): [Mm]ain process exited, code=exited, status=124\//'
    hints: [status=124/]
    says: '{unit} ended with status 124'
    symptom: What the unit was to do is not done.
    meaning: '`timeout` gives this status when the command that it runs takes too long. ceph-disk@.service has such a limit, which a host with many disks exceeds at boot.'
    now:
      - '`systemctl cat UNIT`: whether `ExecStart` has `timeout`; if so, start the unit again, and raise the limit with `systemctl edit UNIT`'
    prevent: Measure how long it takes at a boot.
    source: timeout(1)
    matches:
      - '2026-11-21T12:03:04.123456789Z sync.service: Main process exited, code=exited, status=124/n/a'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z sync.service: Main process exited, code=exited, status=12/n/a'
