# Connections, descriptors, memory and threads of HAProxy.

signatures:
  - id: haproxy.full
    severity: critical
    layer: proxy
    title: HAProxy reached a limit of connections or open files
    pattern: /reached (?<limit>the configured maximum connection limit|(?:process|system) (?:FD|memory) limit)|Proxy \S+ reached (?:the configured|process|system) (?!maximum connection limit|FD limit|memory limit)/
    hints: ['FD limit at ', reached system memory limit, reached the configured maximum, FD limit (maxsock]
    says: 'HAProxy reached a limit: {limit}'
    symptom: New connections wait, then time out.
    meaning: '"FD limit": its limit of open files is too low for its connections. "Connection limit": maxconn, global or of a frontend, is too small, or sessions hang. "Memory limit": the kernel has no memory for another socket.'
    now:
      - '`echo "show info" | socat - /run/haproxy/admin.sock | grep -i -e conn -e maxsock`'
      - 'Raise `maxconn` in global and reload. "FD limit": raise `LimitNOFILE` of the unit, or the ulimit of the container, above twice maxconn'
    prevent: A global maxconn for all services on one host; `timeout client` on idle ones.
    source: 'HAProxy: src/sock.c'
    audit: [HA11]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[9]: Proxy web reached process FD limit at 4096. Please check 'ulimit-n' and restart."
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: Proxy web reached system memory limit at 300 sockets. Please check system tunables.'
      - "Nov 21 12:03:04 ctl1 haproxy[99]: Proxy fe reached the configured maximum connection limit. Please check the global 'maxconn' value."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: maxconn 4000'

  - id: haproxy.descriptors
    severity: warning
    layer: proxy
    title: HAProxy may not open as many connections as it is told to
    pattern: /Cannot raise FD limit to (?<want>\d+)|FD limit \(\d+\) too low for maxconn=\d+/
    hints: [Cannot raise FD limit, too low for maxconn=]
    vague: true
    says: the limit of open files is too low for HAProxy, which wants {want}
    symptom: Newer releases do not start; older ones refuse connections when many come.
    meaning: 'maxconn is larger than the limit of open files allows: each connection needs two. HAProxy may not raise that limit in a container, or when it is not started as root. With [ALERT] it does not start.'
    now:
      - '`systemctl edit haproxy`: `[Service]` `LimitNOFILE=200000`; `systemctl restart haproxy`'
      - 'In a container: `--ulimit nofile=200000`; by hand: start it as root'
      - Or write a smaller `maxconn` in `global`
    prevent: 'Leave `ulimit-n` away: HAProxy works it out.'
    source: 'HAProxy: src/limits.c'
    audit: [HA14]
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot raise FD limit to 8036, current limit is 1024 and hard limit is 4096.'
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING] 325/120304 (99) : [haproxy.main()] FD limit (1024) too low for maxconn=4000/maxsock=8036. Please raise 'ulimit-n' to 8036 or more to avoid any trouble."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: maxconn 4000'

  - id: haproxy.table-too-large
    severity: critical
    layer: proxy
    title: HAProxy sizes itself by a huge limit of open files
    pattern: /Not enough memory to allocate (?<count>\d+) entries for fdtab/
    hints: [entries for fdtab]
    says: HAProxy has no memory for {count} descriptors
    symptom: HAProxy does not start, or takes all memory.
    meaning: Without `maxconn` HAProxy goes by the limit of open files, which in some containers is a thousand million. Else `maxconn` itself is that large.
    now:
      - Write `maxconn 40000` in global, or start the container with `--ulimit nofile=100000`
    prevent: Always a `maxconn` in global.
    source: 'HAProxy: src/fd.c; configuration manual: fd-hard-limit'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Not enough memory to allocate 1073741816 entries for fdtab!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy nova started.'

  - id: haproxy.memory-limit-low
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: maxconn does not fit into the memory that HAProxy is given
    pattern: /is already too high for the global\.memmax value/
    hints: [is already too high for the global.memmax value]
    says: maxconn does not fit into the memory that HAProxy is given
    symptom: <<haproxy.down>>
    meaning: '`-m` on the command line limits its memory, and `maxconn` or `maxsslconn` needs more.'
    now:
      - Remove `-m` or raise it; or write the lower `maxconn` that the message names
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Cannot compute the automatic maxsslconn because global.maxconn is already too high for the global.memmax value (64 MB).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : cannot enable multiple processes if multiple threads are configured. Please use either nbproc or nbthread but not both.'

  - id: haproxy.out-of-resources
    severity: warning
    layer: proxy
    atLeast: 3
    programs: /haproxy|^docker|^podman/i
    title: HAProxy lacks sockets or ports for its servers
    pattern: /\d+ \S{1,64} \S{1,64} RC-- \d/
    hints: [' RC-- ']
    says: HAProxy lacks sockets or ports for its servers
    symptom: Users see 503 under load.
    meaning: 'Source ports, file descriptors or memory are used up. Or the system refuses the socket: a `source` address that is not here, IPv6 that is off.'
    now:
      - '`ss -s`; the lines of HAProxy with "Connect() failed" or "FD limit" say which'
      - 'Ports: `sysctl -w net.ipv4.tcp_tw_reuse=1`, a wider net.ipv4.ip_local_port_range, and `http-reuse safe`'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy configuration manual: session state at disconnection'
    matches:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/5 503 187 - - RC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/5 503 187 - - RC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web api/a 0/0/-1/-1/5 503 187 - - RC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"
    nearMisses:
      - |
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"
        Nov 21 12:03:04 ctl1 haproxy[99]: 10.0.0.7:50312 [21/Nov/2026:12:03:04.120] web web/<NOSRV> -1/-1/-1/-1/0 400 187 - - CR-- 1/1/0/0/0 0/0 "<BADREQ>"

  - id: haproxy.no-source-port
    severity: critical
    layer: proxy
    title: HAProxy gets no local port or address to connect from
    pattern: '/Connect\(\) failed for backend (?<backend>\S+): (?:no free ports|local address already in use)|Cannot bind to (?:tproxy )?source address before connect\(\) for backend (?<other>[\w.-]*\w)/'
    hints: [Connect() failed for backend, source address before connect()]
    programs: /haproxy/i
    says: no connection to {backend}{other} can be opened
    symptom: Requests get 503 although the servers work.
    meaning: 'All local ports towards one server are used or in TIME_WAIT. Or the source address is not on this host: a `source` line, or a route that prefers a virtual address which has moved.'
    now:
      - '`ss -s; sysctl net.ipv4.ip_local_port_range`; with many in timewait: `sysctl -w net.ipv4.tcp_tw_reuse=1`'
      - '`grep -n source /etc/haproxy/haproxy.cfg; ip route get SERVER`'
    prevent: Keep connections to servers open (`http-reuse safe`), and connect from the own address of the host.
    source: 'HAProxy: src/proto_tcp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Connect() failed for backend galera: no free ports.'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Cannot bind to source address before connect() for backend nova.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy galera started.'

  - id: haproxy.processes-and-threads
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: nbproc and nbthread exclude each other
    pattern: /cannot enable multiple processes if multiple threads are configured/
    hints: [cannot enable multiple processes if multiple threads are configured]
    says: nbproc and nbthread exclude each other
    symptom: <<haproxy.down>>
    meaning: Since 2.0 HAProxy uses several processes or several threads, not both.
    now:
      - Remove `nbproc`, and `bind-process` and `process` with it
      - '`haproxy -c -f /etc/haproxy/haproxy.cfg`, then `systemctl restart haproxy`'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : cannot enable multiple processes if multiple threads are configured. Please use either nbproc or nbthread but not both.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Proxy 'stats': in multi-process mode, stats will be limited to process assigned to the current request."

  - id: haproxy.several-processes
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: With nbproc each process has its own state
    pattern: /will not work as expected in multi-process mode|will not work correctly in multi-process mode|in multi-process mode, stats will be limited|peers can't be used in multi-process mode/
    hints:
      - will not work as expected in multi-process mode
      - will not work correctly in multi-process mode
      - in multi-process mode, stats will be limited
      - peers can't be used in multi-process mode
    vague: true
    says: with nbproc each process has its own state
    symptom: Statistics jump, servers that were switched off still get requests, and users do not stay on their server.
    meaning: Processes share no counters, stick tables or states of servers. Each command and each request reaches one of them by chance.
    now:
      - Remove `nbproc`; since 1.8 `nbthread` uses several CPUs in one process
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Proxy 'stats': in multi-process mode, stats will be limited to process assigned to the current request."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : This configuration enables 8 threads running on a total of 2 CPUs. This means that some threads will compete for the same CPU, which will cause severe performance degradation.'

  - id: haproxy.threads-over-cpus
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy has more threads than CPUs
    pattern: /some threads will compete for the same CPU|thread\(s\) not mapped to any CPU/
    hints: [some threads will compete for the same CPU, thread(s) not mapped to any CPU]
    vague: true
    says: HAProxy has more threads than CPUs
    symptom: Answers are slow, and the watchdog may end the process.
    meaning: '`nbthread` or `cpu-map` was written for a larger host, or a container has fewer CPUs.'
    now:
      - Remove `nbthread` and `cpu-map`, or write the number that `nproc` prints
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : This configuration enables 8 threads running on a total of 2 CPUs. This means that some threads will compete for the same CPU, which will cause severe performance degradation.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: WARNING! thread 2 has stopped processing traffic for 212 milliseconds'

  - id: haproxy.threads-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The threads of HAProxy do not add up
    pattern: /Too many remaining unassigned threads|'thread' directive only references non-existing threads/
    hints: [Too many remaining unassigned threads, only references non-existing threads]
    says: the file asks for threads that HAProxy does not have
    symptom: <<haproxy.file-refused>>
    meaning: '`nbthread` is above the 64 of one thread group; or `thread` on a bind line names more threads than this host has processors.'
    now:
      - 'Remove `nbthread` and `thread`: HAProxy takes one for each processor. Above 64 add `thread-groups 2`'
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/thread.c; seen with HAProxy 3.0.11'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Too many remaining unassigned threads (100) for thread groups (1). Please increase thread-groups or make sure to keep thread numbers contiguous'
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : frontend 'fe': 'thread' directive only references non-existing threads in 'bind *:8081' at [/etc/haproxy/haproxy.cfg:11]."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : This configuration enables 8 threads running on a total of 2 CPUs. This means that some threads will compete for the same CPU, which will cause severe performance degradation. Please either the 'cpu-map' directives to adjust the CPUs to use, or fix the global 'nbthread' value."
