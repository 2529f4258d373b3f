# The master of HAProxy, its programs, and workers that crash or stall.

signatures:
  - id: haproxy.master-socket-alone
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The master socket needs a master
    pattern: /a master CLI socket was defined, but master-worker mode \(-W\) is not enabled/
    hints: ['a master CLI socket was defined, but master-worker mode (-W) is not enabled']
    says: the master socket needs a master
    symptom: The master socket is not there; newer releases do not start.
    meaning: '`-S` stands on the command line without `-W` or `-Ws`.'
    now:
      - 'Add `-W`, or remove `-S` (Debian: EXTRAOPTS in /etc/default/haproxy)'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : a master CLI socket was defined, but master-worker mode (-W) is not enabled.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Master failed to bind master CLI socket.'

  - id: haproxy.master-socket-fails
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot make its master socket
    pattern: /Master failed to bind master CLI socket/
    hints: [Master failed to bind master CLI socket]
    says: HAProxy cannot make its master socket
    symptom: <<haproxy.down>>
    meaning: The directory of the path behind `-S` is missing or not writable, or another HAProxy has its port.
    now:
      - '`systemctl cat haproxy | grep -e -S`; make that directory, or choose another path'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Master failed to bind master CLI socket.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : The program section 'api' lacks a command to launch."

  - id: haproxy.program-without-master
    severity: critical
    layer: proxy
    title: A program section without a master process
    pattern: /Can't use a 'program' section without master worker mode/
    hints: ["'program' section without master"]
    says: HAProxy refuses the section `program`
    symptom: <<haproxy.down>>
    meaning: Only a master process starts other programs.
    now:
      - Write `master-worker` in the section global, or start with `-W`
    prevent: Start other programs by systemd.
    source: https://github.com/haproxytech/config-parser/issues/6
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : Can't use a 'program' section without master worker mode."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : New program 'api' (9) forked"

  - id: haproxy.program-not-run
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot start a program of its own section
    pattern: /Cannot fork program '(?<name>[^\s'"]{1,200})'|lacks a command to launch/
    hints: [Cannot fork program ', lacks a command to launch]
    says: HAProxy cannot start a program of its own section
    symptom: The helper, such as the Data Plane API, does not run; HAProxy may end with it.
    meaning: The `program` section has no `command`, or no further process can be started.
    now:
      - Write `command` with the whole path, or run the helper by a unit of its own
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : The program section 'api' lacks a command to launch."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Current program 'api' (12) exited with code 1 (Exit)"

  - id: haproxy.helper-ended
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A program that HAProxy has started has ended
    pattern: /Current program '(?<name>[^\s'"]{1,200})' \(\d+\) exited with code (?!0\b|143)\d+/
    hints: [') exited with code ']
    says: '{name}, which HAProxy has started, has ended'
    symptom: HAProxy ends with it, unless it has `no-exit-on-failure`.
    meaning: 'The command of a `program` section failed: a wrong option, a file that it lacks, or a port that is taken.'
    now:
      - Run its `command` by hand as the same user, and read what it says
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Current program 'api' (12) exited with code 1 (Exit)"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Current program 'api' (12) exited with code 143 (Terminated)"

  - id: haproxy.master-follows-worker
    severity: info
    layer: proxy
    title: The master of HAProxy ends because a worker did
    pattern: '/exit-on-failure: killing every (?:processes|workers) with SIGTERM|Current worker (?:#\d+ )?\(\d+\) exited with code 1 |worker process unexpectedly died and this can only be explained/'
    hints: ['exit-on-failure: killing every', 'exited with code 1 ', worker process unexpectedly died]
    programs: /haproxy|^docker|^podman/i
    vague: true
    says: a worker of HAProxy has ended, and its master follows
    symptom: HAProxy ends, unless systemd or the container starts it again.
    meaning: 'The lines above say why the worker ended; HAProxy speaks of a bug whatever it was. Code 1: mostly it could not enter its chroot or change its user. 137: killed, often for want of memory. 134, 139: a crash. 143: somebody stopped it.'
    now:
      - '`journalctl -u haproxy -n 50`: the first [ALERT]'
    prevent: '`Restart=always` in the unit.'
    source: 'HAProxy 2.0 to 3.2: src/mworker.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : A worker process unexpectedly died and this can only be explained by a bug in haproxy or its dependencies.'
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: [ALERT]    (9) : exit-on-failure: killing every processes with SIGTERM'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[9]: [ALERT]    (9) : Current worker (8) exited with code 143 (Terminated)'

  - id: haproxy.worker-crashed
    severity: critical
    layer: proxy
    title: A process of HAProxy crashed or was killed
    pattern: /(?:worker|Process) .*\(?\d+\)? exited with code (?<code>134|135|136|137|139)\b/
    hints: [exited with code]
    programs: /haproxy/i
    says: a process of HAProxy crashed or was killed (code {code})
    symptom: 'Its connections break at once, and the VIP may move. A "former" worker had only those from before a reload: the new one goes on.'
    meaning: '137: it was killed, mostly for want of memory, else by a person or by systemd. 134, 139: likely a bug of this release, or its watchdog.'
    now:
      - '137: look for "Out of memory" in the kernel log at this time'
      - 'Others: `coredumpctl list haproxy`; `apt update && apt list --upgradable haproxy`'
    prevent: The last release of the branch in use.
    source: 'HAProxy: src/mworker.c; signal(7)'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Current worker (101) exited with code 139 (Segmentation fault)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Current worker (101) exited with code 143 (Terminated)'

  - id: haproxy.stream-spins
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy ends itself over a stream that loops
    pattern: /calls per second and refuses to die/
    hints: [calls per second and refuses to die]
    says: HAProxy ends itself over a stream that loops
    symptom: All connections through this proxy break.
    meaning: A fault of this release, or of a filter or Lua script in it.
    now:
      - '`haproxy -v`: install the last release of that branch. Keep this line for a report'
    prevent: Follow the maintenance releases of the branch.
    source: 'HAProxy 3.2: src/stream.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : A bogus STREAM [0x55d0] is spinning at 204061 calls per second and refuses to die, aborting now!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Proxy web has insufficient permissions to open server socket.'

  - id: haproxy.thread-paused
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A thread of HAProxy stood still
    pattern: /has stopped processing traffic for (?<time>[^\s'"]{1,200}) milliseconds/
    hints: ['has stopped processing traffic for ']
    says: a thread of HAProxy stood still for {time} ms
    symptom: Some requests are late.
    meaning: 'It got no CPU (the CPU limit of a container, a busy hypervisor, swap), or one task took long: Lua that blocks, a huge map of regular expressions.'
    now:
      - '`vmstat 1 5` for steal and swap; nr_throttled in cpu.stat of its cgroup. Raise the limit, or lower `nbthread`'
      - The dump below this line names the task
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 3.3: src/debug.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: WARNING! thread 2 has stopped processing traffic for 212 milliseconds'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : soft-stop running for too long, performing a hard-stop.'

  - id: haproxy.thread-stuck
    severity: critical
    layer: proxy
    title: The watchdog of HAProxy ends a process that stood still
    pattern: /Thread \d+ is about to kill the process/
    hints: [is about to kill the process]
    programs: /haproxy/i
    says: a thread of HAProxy stood still and the watchdog ends the process
    symptom: All connections through this HAProxy break.
    meaning: 'A thread made no progress: a CPU limit of the container or an overloaded hypervisor, Lua that blocks, or a fault of this release.'
    now:
      - '`cat /sys/fs/cgroup/system.slice/haproxy.service/cpu.stat`, or that of its container: nr_throttled'
      - '`haproxy -v`: install the last release of that branch; keep the dump below this line for a report'
    prevent: No more threads (`nbthread`) than CPUs that HAProxy really gets.
    source: 'HAProxy: src/debug.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Thread 2 is about to kill the process.'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: PANIC! Thread 2 is about to kill the process (pid 99).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [NOTICE]   (99) : New worker (101) forked'
