# The daemons of Pacemaker and the tools that try to reach them.

signatures:
  - id: pacemaker.not-running
    severity: critical
    layer: cluster
    title: Pacemaker does not run on this host, or does not answer this user
    pattern: '/cluster is not currently running on this node|unable to get (?:cib|crm_config)\b|Connection to (?:the )?cluster failed(?!: Permission denied)|Could not connect to (?:(?:the )?CIB(?! manager|: Permission denied)|Corosync CPG)|crm_mon: .*[Nn]ot connected|error running crm_mon, is pacemaker running|cluster is not available on this node|Signon to CIB failed(?!: Permission denied)|Error connecting to the controller: (?:Connection refused|Transport endpoint)|Could not connect to (?:launcher|pacemakerd): Connection refused|Could not establish cib_r[ow] connection: Connection refused|Attempting connection to the cluster\.{5}/'
    hints:
      - Attempting connection to the cluster
      - unable to get crm_config
      - Could not establish cib_r
      - cluster is not currently running
      - unable to get cib
      - luster failed
      - 'Could not connect to '
      - is pacemaker running?
      - cluster is not available on this node
      - Signon to CIB failed
      - 'Error connecting to the controller: '
      - 'Could not connect to launcher: '
      - 'Could not connect to pacemakerd: '
    says: the cluster does not answer on this host
    symptom: The cluster tools show nothing. While Pacemaker is down, nothing is managed here.
    meaning: It is not started at boot, or Corosync stopped with an error. Or the command is not run as root or a member of haclient.
    now:
      - '`journalctl -u corosync -u pacemaker -n 50`'
      - '`pcs cluster start` (`--all`: everywhere)'
      - 'It ends again at once: Corosync must run first; `corosync -f` prints why it does not, mostly a ring0_addr that resolves to 127.0.1.1'
    prevent: '`pcs cluster enable --all`, when hosts shall join by themselves after a boot.'
    source: 'pcs(8): cluster start, cluster enable'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Could not connect to CIB: Transport endpoint is not connected'
      - 2026-11-21T12:03:04.123456789Z Attempting connection to the cluster........
      - '2026-11-21T12:03:04.123456789Z Error: unable to get crm_config, is pacemaker running?'
      - '2026-11-21T12:03:04.123456789Z Could not establish cib_rw connection: Connection refused (111)'
      - '2026-11-21T12:03:04.123456789Z crm_resource: Error connecting to the controller: Connection refused'
      - '2026-11-21T12:03:04.123456789Z Error: error running crm_mon, is pacemaker running?'
      - '2026-11-21T12:03:04.123456789Z Error: cluster is not currently running on this node'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z crm_mon: Connection to cluster failed: Permission denied'
      - '2026-11-21T12:03:04.123456789Z Could not connect to the CIB: Permission denied'
      - '2026-11-21T12:03:04.123456789Z Could not connect to the CIB manager: Transport endpoint is not connected'
      - '2026-11-21T12:03:04.123456789Z Cluster name: cloud'

  - id: pacemaker.controller-not-reached
    severity: warning
    layer: cluster
    title: A tool does not reach the controller of Pacemaker, or finds no DC
    pattern: '/Could not connect to controller: Connection refused|No reply received from controller before timeout|waiting for reply from controller API|No DC found currently/'
    hints:
      - 'Could not connect to controller: '
      - reply received from controller
      - reply from controller API
      - No DC found currently
    says: a tool does not reach the controller of Pacemaker, or finds no DC
    symptom: The command fails.
    meaning: 'Pacemaker does not run here, or has just started: the members elect a DC only after dc-deadtime, 20 s by default.'
    now:
      - '`systemctl status pacemaker corosync`; `crmadmin --dc_lookup`, and try again'
    prevent: 'Let scripts wait: `pcs cluster start --wait`.'
    source: 'ClusterLabs/crmsh: messages of its commits; Pacemaker: lib/pacemaker/pcmk_cluster_queries.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Could not connect to controller: Connection refused'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Designated Controller is: ctl1'

  - id: pacemaker.user-not-allowed
    severity: warning
    layer: cluster
    title: Pacemaker does not let this user in
    pattern: '/(?:Could not connect to the CIB|Signon to CIB failed|Call cib_\w{1,20} failed \(-13\)): Permission denied|Connection to cluster failed: Permission denied/'
    hints:
      - 'cluster failed: Permission denied'
      - 'CIB: Permission denied'
      - 'CIB failed: Permission denied'
      - '(-13): Permission denied'
    says: Pacemaker does not let this user in
    symptom: The command fails; the cluster is not affected.
    meaning: The user is neither root nor in the group haclient; or `enable-acl` is set and no role gives it this right.
    now:
      - Run it as root, or `usermod -aG haclient USER` and log in again; `pcs acl`
    prevent: A read-only role for monitoring.
    source: 'Pacemaker Explained: Access Control Lists'
    matches:
      - '2026-11-21T12:03:04.123456789Z crm_mon: Connection to cluster failed: Permission denied'
      - '2026-11-21T12:03:04.123456789Z Could not connect to the CIB: Permission denied'
      - '2026-11-21T12:03:04.123456789Z Call cib_query failed (-13): Permission denied'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Could not connect to the CIB: Transport endpoint is not connected'

  - id: pacemaker.second-copy
    severity: warning
    layer: cluster
    title: Pacemaker runs already
    pattern: /Pacemaker is already active, aborting startup|Aborting start-up because active Pacemaker instance found/
    hints: ['already active, aborting startup', because active Pacemaker instance]
    says: another Pacemaker runs here
    symptom: The unit fails; the first copy goes on.
    meaning: 'It was started by hand, by the old plugin of Corosync (`service` with `ver: 0`), or in a container that shares the IPC of the host.'
    now:
      - '`ps -ef | grep pacemaker`; stop that one, then `systemctl start pacemaker`'
    prevent: Start it by its unit only.
    source: 'Pacemaker: mcp/pacemaker.c of 1.1.19, daemons/pacemakerd/pacemakerd.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[2210]:  error: Pacemaker is already active, aborting startup'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[2210]:  notice: Starting Pacemaker 2.1.7'

  - id: pacemaker.no-cluster-user
    severity: critical
    layer: cluster
    title: The account of Pacemaker is missing
    pattern: /Could not find user and group IDs for user|Cluster user \S{1,200} does not exist|Invalid user \(hacluster\) for/
    hints:
      - Could not find user and group IDs for user
      - Cluster user hacluster does not
      - Invalid user (hacluster)
    says: the account of Pacemaker is missing
    symptom: The cluster does not run on this host.
    meaning: hacluster or the group haclient was deleted, or never made by a build from source.
    now:
      - '`id hacluster`; install the package again, then `chown -R hacluster:haclient /var/lib/pacemaker`'
    prevent: Keep system accounts out of the clean-up of users.
    source: 'Pacemaker: daemons/pacemakerd'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: error: Invalid user (hacluster) for pacemaker-based: not found'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: info: Using uid=189 and group=189 for process pacemaker-based'

  - id: pacemaker.log-not-written
    severity: warning
    layer: cluster
    title: Pacemaker cannot write its log
    pattern: "/Logging to '[^']{1,200}' is disabled|Couldn't create logfile: /"
    hints: [Logging to ', "Couldn't create logfile: "]
    says: Pacemaker cannot write its log
    symptom: The detailed log is missing; the journal has the rest.
    meaning: The directory of PCMK_logfile is missing, or hacluster may not write there.
    now:
      - '`install -d -o hacluster -g haclient -m 770 /var/log/pacemaker`'
    prevent: Keep owner and mode in logrotate.
    source: 'Pacemaker: lib/common/logging.c'
    matches:
      - "Mar  4 09:12:44 ctl2 pacemakerd[1810]: warning: Logging to '/var/log/pacemaker/pacemaker.log' is disabled: Permission denied"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: notice: Additional logging available in /var/log/pacemaker/pacemaker.log'

  - id: pacemaker.lost-corosync
    severity: critical
    layer: cluster
    title: A part of Pacemaker has no connection to Corosync or the CIB manager
    pattern: '/Lost connection to (?:the )?(?<what>cluster layer|Corosync process group|Corosync service|CIB manager)|Cannot sign in to the cluster|Connection to the CPG API failed: |Corosync connection (?:lost!|terminated)/'
    hints:
      - Lost connection to Corosync service
      - 'Corosync connection '
      - Connection to the CPG API failed
      - 'Lost connection to '
      - Cannot sign in to the cluster
    programs: /pacemaker|attrd|crmd|controld|stonith|cib|based|fenced/
    # Pacemaker stops before Corosync when both are asked to.
    after:
      hints: [Shutting down Pacemaker, Stopping Pacemaker]
      seconds: 300
    says: a part of Pacemaker is without its connection ({what})
    symptom: The host may leave the cluster and be fenced.
    meaning: 'Corosync crashed, was killed (memory) or was restarted below Pacemaker. CIB manager: pacemaker-based ended, for that reason or one of its own.'
    now:
      - '`journalctl -u corosync -n 50`; `systemctl start pacemaker` (it starts Corosync)'
      - 'Corosync was restarted by an update (unattended-upgrades, needrestart): see /var/log/apt/history.log, and update members only while their cluster is stopped'
    prevent: Restart by `pcs cluster stop` and `start`, never Corosync alone.
    source: 'Pacemaker: daemons/attrd/attrd_corosync.c, daemons/fenced/pacemaker-fenced.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 pacemakerd[7]: error: Connection to the CPG API failed: Library error (2)'
      - 'Nov 21 12:03:04 ctl1 cib[7]: error: Corosync connection lost!  Exiting.'
      - 'Nov 21 12:03:04 ctl1 attrd[7]: crit: Lost connection to Corosync service!'
      - 'Nov 21 12:03:04 ctl1 pacemaker-attrd[98]: crit: Lost connection to Corosync process group, shutting down'
    nearMisses:
      - |-
        Nov 21 12:03:01 ctl1 pacemakerd[90]: notice: Shutting down Pacemaker
        Nov 21 12:03:04 ctl1 pacemaker-fenced[97]: crit: Lost connection to cluster layer, shutting down

  - id: pacemaker.plugin-of-corosync-1
    severity: critical
    layer: cluster
    title: Pacemaker and Corosync do not work together on this host
    pattern: "/We can only start Pacemaker from init if using version 1|Service failed to load 'pacemaker'|Unsupported stack type: |Expected Corosync cluster layer but detected|installation does not support the '[^']{1,200}' cluster infrastructure/"
    hints:
      - We can only start Pacemaker from init if using version 1
      - Service failed to load 'pacemaker'
      - 'Unsupported stack type: '
      - Expected Corosync cluster layer but detected
      - does not support the '
    programs: /pacemaker|corosync|crm|cib|attrd|stonith|pcs/
    says: Pacemaker and Corosync do not work together on this host
    symptom: The cluster does not run on this host.
    meaning: 'With Corosync 1 the section `service` needs `name: pacemaker` and `ver: 1`, and Pacemaker is started after it; with `ver: 0` Corosync starts it itself. Since Corosync 2 there is no plugin. Else Corosync does not run, or Pacemaker was built without it.'
    now:
      - '`corosync -v; pacemakerd --features; grep -r -A4 service /etc/corosync`'
      - Start Corosync first, then Pacemaker
    prevent: Both from one repository.
    source: 'Pacemaker 1.1.12: mcp/corosync.c; Corosync 1.4: exec/service.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: error: We can only start Pacemaker from init if using version 1 of the Pacemaker plugin for Corosync.  Terminating.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: info: Service engine loaded: Pacemaker Cluster Manager 1.1.12'

  - id: pacemaker.controller-without-cib
    severity: warning
    layer: cluster
    title: The controller of Pacemaker cannot reach its configuration
    pattern: '/ould(?:n''t| not) complete CIB registration \d{1,3} times|Sending message to local\.\w{1,12} failed: ipc delivery failed|Child process (?:cib|crmd) exited \(pid=\d{1,10}, rc=100\)/'
    hints:
      - 'complete CIB registration '
      - ipc delivery failed
      - Child process cib exited
      - Child process crmd exited
    says: the controller of Pacemaker cannot reach its configuration
    symptom: crm_mon cannot connect, or shows all nodes offline.
    meaning: 'The daemon of the configuration did not start: /var/lib/pacemaker or /var/run/crm does not belong to hacluster, SELinux forbids it, or /dev/shm is full. With Corosync 1 and `ver: 1` Pacemaker must be started by itself; with `ver: 0` old processes may be left.'
    now:
      - "`ps -ef | grep -E 'pacemaker|crmd|cib'; ls -ld /var/lib/pacemaker/cib; df /dev/shm; ausearch -m avc -ts recent`"
      - 'If the other members keep quorum without this one: stop Pacemaker and Corosync here, see that none of their processes is left, and start both'
    prevent: Corosync first, then Pacemaker; the reverse to stop.
    source: 'Pacemaker: daemons/controld/controld_cib.c; 1.1.12: lib/ais/plugin.c'
    atLeast: 3
    matches:
      - |
        2026-11-21T12:03:04.123456789Z crmd: warning: Couldn't complete CIB registration 3 times... pause and retry
        2026-11-21T12:03:04.123456789Z crmd: warning: Couldn't complete CIB registration 3 times... pause and retry
        2026-11-21T12:03:04.123456789Z crmd: warning: Couldn't complete CIB registration 3 times... pause and retry
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z crmd: info: CIB connection established'

  - id: pacemaker.no-dbus
    severity: warning
    layer: cluster
    title: Pacemaker has lost D-Bus
    pattern: '/Could not connect to System DBus|Could not connect to DBus: |No DBus connection/'
    hints: ['Could not connect to DBus: ', No DBus connection, Could not connect to System DBus]
    programs: /lrmd|execd|pacemaker|crm/
    says: Pacemaker cannot speak to systemd
    symptom: Resources of the class systemd fail; at a shutdown the node hangs or is fenced.
    meaning: At a shutdown D-Bus stopped before Pacemaker did. Else it was restarted, or the container has none.
    now:
      - '`systemctl edit pacemaker`: `After=dbus.service` and `Wants=dbus.service` under [Unit]'
    prevent: Newer units of Pacemaker have that order.
    source: https://github.com/inverse-inc/packetfence/issues/2833
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemaker-controld[58]: error: Result of probe operation for unit on ctl1: Error (No DBus connection)'
      - 'Mar  4 09:12:44 ctl2 lrmd[2210]:   error: Could not connect to System DBus: Did not receive a reply.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 lrmd[2210]: notice: Connected to DBus'

  - id: pacemaker.part-ended
    severity: critical
    layer: cluster
    title: A part of Pacemaker ended with an error
    pattern: '/(?:The )?(?<part>(?:pacemaker-)?(?:based|fenced|execd|attrd|schedulerd|controld)|cib|stonith-ng|lrmd|pengine|crmd)(?: process)?(?: \((?:PID )?\d+\)|\[\d+\]) (?:exited with (?<status>status [1-9]\d*)(?: \((?<why>[^)]+)\))?|terminated with (?<signal>signal \d+))|Input I_(?:ERROR|TERMINATE) received in state S_STARTING|Shutting cluster down because \S{1,60} had fatal failure|Cluster user \S{1,40} does not exist, aborting|Child respawn count exceeded by|Attempting to inhibit respawning after fatal error|Subdaemon \S{1,40} exceeded maximum respawn count/'
    hints:
      - exceeded maximum respawn count
      - Child respawn count exceeded
      - inhibit respawning after fatal
      - does not exist, aborting Pacemaker
      - ' exited with status '
      - ' terminated with signal '
      - received in state S_STARTING
      - had fatal failure
    programs: /pacemaker|crmd|controld/i
    says: 'a part of Pacemaker ({part}) ended ({status}{signal}): {why}'
    symptom: The part is started again, or the cluster stops on this host, or the host is fenced.
    meaning: '100: the host was told that it is fenced (with SBD: it booted faster than `msgwait`; set SBD_DELAY_START), or configuration or rights are wrong (files below /var/lib/pacemaker belong to root, the user hacluster is missing). 102: it lost Corosync or another part, so look there first. A signal: it crashed, or the kernel had no memory.'
    now:
      - '`journalctl -u pacemaker -n 100`: the first error of that part'
      - '`chown -R hacluster:haclient /var/lib/pacemaker`; `crm_verify -LV`'
      - 'Fenced and still running: reboot the host, then start the cluster on it'
    prevent: Never edit files below /var/lib/pacemaker; commands as root or hacluster.
    source: 'Pacemaker: daemons/pacemakerd/pcmkd_subdaemons.c'
    ends:
      pattern: '/Respawning (?:subdaemon |failed child process: )?(?<part>[\w-]{1,40})|Starting Pacemaker \d/'
      hints: ['Respawning ', 'Starting Pacemaker ']
      by: part
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemakerd[40]: error: Subdaemon pacemaker-based exceeded maximum respawn count'
      - 'Mar  4 09:12:44 ctl2 pacemakerd[2210]:  error: Child respawn count exceeded by crmd'
      - 'Mar  4 09:12:44 ctl2 pacemakerd[2210]:  error: Cluster user hacluster does not exist, aborting Pacemaker startup'
      - 'Nov 21 12:03:04 ctl1 pacemakerd[812]: error: pacemaker-controld[911] exited with status 100 (Fatal error occurred, will not respawn)'
      - 'Nov 21 12:03:04 ctl1 pacemakerd[12]: error: pacemaker-based (123) exited with status 102 (Fatal error)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemakerd[12]: info: pacemaker-based (123) exited with status 0 (OK)'

  - id: pacemaker.daemon-unresponsive
    severity: warning
    layer: cluster
    title: A daemon of Pacemaker did not answer and was killed
    pattern: /is unresponsive to ipc after |is unresponsive to IPC after \d{1,3} attempts? and will now be killed/
    hints: ['is unresponsive to IPC after ', 'is unresponsive to ipc after ']
    says: a daemon of Pacemaker did not answer and was killed
    symptom: Pacemaker restarts on this host, which may be fenced.
    meaning: 'The host was frozen or overloaded, or its disk hung: a snapshot, a backup, swapping, or a virus scanner.'
    now:
      - '`sar -q -d; journalctl -k` at that time; for a virtual machine look at its hypervisor'
    prevent: Maintenance mode during snapshots; reserved CPU and memory.
    source: 'Pacemaker: daemons/pacemakerd/pcmkd_subdaemons.c'
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemakerd[40]: crit: Subdaemon pacemaker-based[51] is unresponsive to IPC after 5 attempts and will now be killed'
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: error: pacemaker-controld[1822] is unresponsive to ipc after 5 tries but we found the pid so have it killed that we can restart'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: info: pacemaker-controld[1822] is responsive'

  - id: pacemaker.host-overloaded
    severity: warning
    layer: cluster
    title: Pacemaker slows down because the host is overloaded
    pattern: '/High CPU load detected: (?<load>\d+)/'
    hints: [High CPU load detected]
    says: load of {load} on this member
    symptom: Monitors time out, and resources are restarted or moved without being broken.
    meaning: Other work takes the CPUs, or many processes wait for a disk or an NFS server, which counts as load too.
    now:
      - "`vmstat 1 5; ps -eo state,pcpu,comm --sort=-pcpu | head; ps -eo state,comm | grep '^D'`"
      - 'While the load must last: `pcs property set maintenance-mode=true`; nothing fails over until it is false again'
    prevent: Fewer workers on controllers, and monitor timeouts that hold under load.
    source: 'Pacemaker: daemons/controld/controld_throttle.c'
    atLeast: 5
    matches:
      - |
        Nov 21 12:03:04 ctl1 pacemaker-controld[98]: notice: High CPU load detected: 41.230000
        Nov 21 12:03:04 ctl1 pacemaker-controld[98]: notice: High CPU load detected: 41.230000
        Nov 21 12:03:04 ctl1 pacemaker-controld[98]: notice: High CPU load detected: 41.230000
        Nov 21 12:03:04 ctl1 pacemaker-controld[98]: notice: High CPU load detected: 41.230000
        Nov 21 12:03:04 ctl1 pacemaker-controld[98]: notice: High CPU load detected: 41.230000
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: info: Moderate CPU load detected: 9.120000'

  - id: pacemaker.messages-too-large
    severity: warning
    layer: cluster
    title: The daemons of Pacemaker outgrow their buffers
    pattern: /Evicting client with process ID \d+ due to backlog|[Ss]et PCMK_ipc_buffer to (?:a )?higher value/
    hints: [Evicting client with process ID, 'PCMK_ipc_buffer to ']
    says: a daemon of Pacemaker lost its connection to another
    symptom: Status commands fail or daemons restart; the host may be fenced.
    meaning: The cluster has many resources or remote nodes, and the defaults of cluster-ipc-limit or PCMK_ipc_buffer are too small for it.
    now:
      - 'Backlog: `pcs property set cluster-ipc-limit=NUMBER`, at least resources times nodes'
      - 'Buffer: set PCMK_ipc_buffer to the suggested size in /etc/sysconfig/pacemaker (Debian: /etc/default/pacemaker), and restart the members one by one'
    prevent: Raise both when compute hosts join as remote nodes.
    source: 'Pacemaker: lib/common/ipc_server.c; lib/common/ipc.c in 1.1'
    matches:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: error: Evicting client with process ID 4711 due to backlog of 812 messages'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: error: Could not compress 2500000-byte message into less than IPC limit of 131072 bytes; set PCMK_ipc_buffer to higher value (5000000 bytes suggested)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: notice: State transition S_IDLE -> S_POLICY_ENGINE'
