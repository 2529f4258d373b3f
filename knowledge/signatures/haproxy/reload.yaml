# Reloads of HAProxy and the state that they hand over.

signatures:
  - id: haproxy.aborted-reload
    vague: true
    severity: warning
    layer: proxy
    title: HAProxy went on with its old configuration
    pattern: /(?:Reexecuting Master process|Loading (?:failure|failed)|Failed to load worker).{0,40}(?:fail|error|previous)|Reload failed(?:!| for haproxy(?:\.service| Load Balancer))/i
    hints:
      - Reexecuting Master process
      - Loading fail
      - Failed to load worker
      - Reload failed!
      - 'Reload failed for '
    programs: /haproxy|^systemd$/i
    survives: '/\[ALERT\].*(?: : config : | : parsing \[| found in configuration)/'
    leads: true
    says: 'a reload of HAProxy failed: the old configuration stays'
    symptom: 'None: the change has no effect. The next restart takes everything down.'
    meaning: The new configuration is refused.
    now:
      - '`haproxy -c -f /etc/haproxy/haproxy.cfg`, correct it, `systemctl reload haproxy`'
    prevent: The test before the reload.
    source: 'HAProxy: src/mworker.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[12]: [ALERT]    (12) : Loading failed: previous workers stay'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[12]: [NOTICE]   (12) : Loading success.'

  - id: haproxy.sockets-not-passed
    severity: warning
    layer: proxy
    title: A reload does not get the ports of the old process
    pattern: /Failed to get the sockets from the old process|Failed to connect to the old process socket/
    hints: [sockets from the old process, to the old process socket]
    vague: true
    says: the new HAProxy does not get the sockets of the old one
    symptom: Connections are lost in a reload, or the reload fails.
    meaning: '`-x` names no socket of a running HAProxy, or that socket lacks `expose-fd listeners`.'
    now:
      - '`stats socket PATH level admin expose-fd listeners` in global, and the same PATH behind `-x`'
      - 'Restart once: the running process must have this line too'
    prevent: Give `-x` only at a reload.
    source: 'HAProxy: src/haproxy.c, src/sock.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : Failed to get the sockets from the old process!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : Reexecuting Master process'

  - id: haproxy.pid-list-wrong
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The reload names old processes wrongly
    pattern: '/option: some bytes unconsumed in PID list|-s[ft] option: failed to parse/'
    hints: ['option: some bytes unconsumed in PID list', ' option: failed to parse']
    says: the reload names old processes wrongly
    symptom: The new configuration does not come into force.
    meaning: Behind `-sf` stand numbers of processes, each a word of its own. The script passes the name of the pid file, or all numbers in one pair of quotes.
    now:
      - Write `-sf $(cat /run/haproxy.pid)` without quotes, as the last option; or `systemctl reload haproxy`
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : -sf option: failed to parse {/run/haproxy.pid}: Invalid argument'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : a master CLI socket was defined, but master-worker mode (-W) is not enabled.'

  - id: haproxy.reexec-fails
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The master cannot start itself again
    pattern: /Failed to reexecute the master process/
    hints: [Failed to reexecute the master process]
    says: the master cannot start itself again
    symptom: The reload does not happen; the old configuration goes on.
    meaning: A reload runs the program anew by the name it was started with. That file was moved or removed, or its path was relative.
    now:
      - '`systemctl restart haproxy`; it cuts the open connections. Start it by its whole path'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Failed to reexecute the master process [99]: No such file or directory'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Some warnings were found and 'zero-warning' is set. Aborting."

  - id: haproxy.proxy-stopped
    severity: info
    layer: proxy
    title: An old process of HAProxy leaves
    pattern: '/Proxy \S{1,200} stopped \((?:cumulated conns: )?FE: \d/'
    hints: [' stopped (FE: ', ' stopped (cumulated conns']
    programs: /haproxy|^docker|^podman/i
    noise: true
    says: an old process of HAProxy leaves
    symptom: None after a reload.
    meaning: 'Each reload and soft stop writes it for every section. If nobody asked for one: logrotate, a renewed certificate or a tool of configuration reloads HAProxy.'
    now:
      - '`journalctl -u haproxy | grep -i reload`: when it comes'
    prevent: Nothing to change.
    source: 'HAProxy: src/proxy.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: Proxy web stopped (FE: 10 conns, BE: 0 conns).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: Proxy web started.'

  - id: haproxy.worker-ended
    severity: info
    layer: service
    title: A HAProxy worker ended because it was told to
    pattern: /worker .*\(\d+\) exited with code (?:0|130|143)\b/
    hints: [exited with code]
    programs: /haproxy/
    noise: true
    says: HAProxy worker ended
    symptom: None.
    meaning: Every stop and reload of HAProxy writes it, as an alert.
    now:
      - Nothing
    prevent: Nothing to change.
    source: 'HAProxy: src/mworker.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Current worker (101) exited with code 143 (Terminated)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Current worker (101) exited with code 139 (Segmentation fault)'

  - id: haproxy.sessions-cut-at-reload
    severity: info
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: An old worker has cut its last connections
    pattern: /soft-stop running for too long, performing a hard-stop|hard-stopped \([1-9]\d* remaining conns will be closed\)|as it exceeds max reloads/
    hints:
      - soft-stop running for too long, performing a hard-stop
      - ' remaining conns will be closed)'
      - as it exceeds max reloads
    says: an old worker has cut its last connections
    symptom: Long sessions (databases, WebSockets) break some time after each reload.
    meaning: '`hard-stop-after` or `mworker-max-reloads` ends old workers, whatever they still serve.'
    now:
      - 'Raise that value, or reload less often: servers can be changed by the admin socket'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 3.2: src/proxy.c, src/mworker.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : soft-stop running for too long, performing a hard-stop.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : A bogus STREAM [0x55d0] is spinning at 204061 calls per second and refuses to die, aborting now!'

  - id: haproxy.state-file-unfit
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: Saved states of servers do not fit the configuration
    pattern: "/server-state application failed for server|server-state partially applied for server|mismatch: from server state file:|corrupted (?:global )?server state file '/"
    hints:
      - server-state application failed for server
      - server-state partially applied for server
      - 'mismatch: from server state file:'
      - server state file '
    vague: true
    says: saved states of servers do not fit the configuration
    symptom: After a reload servers have an old address or port, or have lost their state.
    meaning: The state file is of an older configuration or release. Its addresses, ports and weights may override those of the configuration.
    now:
      - 'Save it anew before each reload: `echo "show servers state" | socat - /run/haproxy/admin.sock > FILE`'
      - 'To start from the configuration alone, move the state file away: servers in maintenance then get requests again'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 3.2: src/server_state.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : server-state application failed for server 'web/a', invalid srv_iweight value '300'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:30] for proxy api: cannot bind socket (Address already in use) for [10.0.0.5:5000]'

  - id: haproxy.state-file
    severity: info
    layer: proxy
    title: HAProxy has no states of servers to load
    pattern: /Can't (?:open|get version of the) (?:global )?server state file|'server-state-file' is not set/
    hints: [server state file, "'server-state-file' is not set"]
    programs: /haproxy/i
    says: the file with the states of the servers is missing or empty
    symptom: 'None: servers begin as the configuration has them.'
    meaning: HAProxy reads this file and never writes it. At the first start it is not there.
    now:
      - 'Write it before each reload: `echo "show servers state" | socat - /run/haproxy/admin.sock > FILE`; or remove `load-server-state-from-file`'
    prevent: That command as the first ExecReload of the unit.
    source: 'HAProxy: src/server_state.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config: Can't open global server state file '/var/lib/haproxy/state': No such file or directory"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Loading success.'
