# Building, starting and keeping up the processes of Keepalived.

signatures:
  - id: keepalived.build-lacks-headers
    severity: warning
    layer: network
    title: The build of Keepalived lacks headers
    pattern: /OpenSSL is not properly installed on your system|libnfnetlink headers missing|libnl-3 is installed but not libnl-|keepalived will be built without libnl support/
    hints:
      - OpenSSL is not properly installed on your system
      - libnfnetlink headers missing
      - libnl-3 is installed but not libnl-
      - keepalived will be built without libnl support
    says: the build of Keepalived lacks headers
    symptom: configure ends, or IPVS has no IPv6.
    meaning: The development packages are not installed.
    now:
      - 'Debian: libssl-dev, libnl-3-dev, libnl-genl-3-dev, libnfnetlink-dev. Red Hat: openssl-devel, libnl3-devel, libnfnetlink-devel'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 configure[99]: configure: error: libnfnetlink headers missing'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: /usr/bin/killall -0 haproxy exited with status 1'

  - id: keepalived.newer-kernel-headers
    severity: info
    layer: network
    noise: true
    programs: /keepalived|^docker|^podman/i
    title: Keepalived was built for a newer kernel
    pattern: /keepalived was buil[dt] for newer Linux/
    hints: [' for newer Linux']
    says: Keepalived was built for a newer kernel
    symptom: None.
    meaning: It is usual in containers. This is not why something fails.
    now:
      - Nothing
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - keepalived was built for newer Linux 6.1.0, running on Linux 5.15.0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to read configuration file /etc/keepalived/keepalived.conf'

  - id: keepalived.second-copy
    severity: warning
    layer: cluster
    title: Keepalived runs already, or cannot write its pid file
    pattern: /daemon is already running/
    hints: [daemon is already running]
    programs: /keepalived/i
    says: Keepalived did not get its pid file, and the new one ended
    symptom: Changes of the configuration have no effect.
    meaning: 'One was started by hand or left by a stop that failed. In a container: it was killed, and its old pid file names a process of the new start. Release 2.3 says the same when it cannot create the file: it was started without sudo, or the directory behind `-p` is missing.'
    now:
      - '`pgrep -a keepalived`; if there is none, start it as root'
      - 'End the old one (its VIP moves away): `kill $(cat /run/keepalived.pid)`; `systemctl restart keepalived`'
      - 'In a container: remove the pid files of Keepalived in /run before it starts'
    prevent: Start it by systemd only.
    source: 'Keepalived: keepalived/core/main.c, pidfile.c; seen with Keepalived 2.3.3'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived[900]: daemon is already running'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived[900]: Starting VRRP child process, pid=9'

  - id: keepalived.pid-locked
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Another Keepalived has the pid file
    pattern: /Another process has pid file (?<file>[^\s'"]{1,200}) locked/
    hints: ['Another process has pid file ']
    says: another Keepalived has the pid file
    symptom: The second one does not start.
    meaning: One runs already, or two containers share /run.
    now:
      - '`pgrep -a keepalived`; for two on one host give each `instance NAME` in its file, or pid files of its own'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Another process has pid file /run/keepalived.pid locked'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to set network namespace lb - exiting'

  - id: keepalived.pid-not-written
    severity: critical
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot write its pid file
    pattern: '/child process: cannot write pidfile|pidfile_write : Can ?not open (?<file>[^\s''"]{1,200}) pidfile/'
    hints: ['child process: cannot write pidfile', 'pidfile_write : Can']
    says: Keepalived cannot write its pid file
    symptom: Keepalived does not start.
    meaning: It is not started as root, the directory is missing or read-only, or SELinux forbids the path.
    now:
      - Start it as root, with a /run that it may write; or name other files with `--pid`, `--vrrp_pid` and `--checkers_pid`
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: pidfile_write : Can not open /var/run/vrrp.pid pidfile'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VRRP child process: cannot write pidfile'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Another process has pid file /run/keepalived.pid locked'

  - id: keepalived.pid-file
    severity: warning
    layer: cluster
    title: systemd does not find the process of Keepalived
    pattern: /(?:PID file|Can't open PID file) \S{0,60}\/keepalived\.pid (?:not readable )?\(yet\?\) after start/
    hints: [keepalived.pid not readable, keepalived.pid (yet?)]
    atLeast: 2
    vague: true
    says: systemd waits for the PID file of Keepalived
    symptom: None if the unit becomes active; else its start times out.
    meaning: 'Keepalived ended at once for its configuration, or it was built by hand and writes its PID elsewhere than the unit says. Or processes of an earlier start still run: `pgrep -a keepalived`.'
    now:
      - '`keepalived --dont-fork --log-console` shows why it ends'
      - 'It runs: make `PIDFile=` of the unit the file that it writes, or start it with `--pid FILE`'
    prevent: The unit that came with this Keepalived.
    source: https://github.com/acassen/keepalived/issues/820; keepalived(8)
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: keepalived.service: PID file /var/run/keepalived.pid not readable (yet?) after start: No such file or directory'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Started LVS and VRRP High Availability Monitor.'

  - id: keepalived.selinux-memfd
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: SELinux keeps Keepalived from reading its own copy of the file
    pattern: /SELinux permissions for memfd \(tmpfs\) appear to be missing/
    hints: [SELinux permissions for memfd (tmpfs) appear to be missing]
    vague: true
    says: SELinux keeps Keepalived from reading its own copy of the file
    symptom: Keepalived may run without its configuration.
    meaning: The release is newer than the policy of this system.
    now:
      - Update selinux-policy, or install the Keepalived of the distribution; `ausearch -m avc -c keepalived | audit2why`
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: SELinux permissions for memfd (tmpfs) appear to be missing for keepalived'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VRRP child process: cannot write pidfile'

  - id: keepalived.namespace-missing
    severity: critical
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot enter its network namespace
    pattern: /Unable to set network namespace (?<name>[^\s'"]{1,200})/
    hints: ['Unable to set network namespace ']
    says: Keepalived cannot enter the namespace {name}
    symptom: Keepalived does not start.
    meaning: The namespace of `net_namespace` does not exist yet, or Keepalived lacks CAP_SYS_ADMIN.
    now:
      - '`ip netns list`; make it before Keepalived starts'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to set network namespace lb - exiting'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: child process: cannot raise priority'

  - id: keepalived.gave-up
    severity: critical
    layer: cluster
    title: Keepalived ends with a permanent error
    pattern: /exited with permanent error (?<kind>CONFIG|FATAL)/
    hints: [exited with permanent error]
    general: kind
    vague: true
    says: Keepalived ended with the error {kind}
    symptom: This host never takes the address.
    meaning: 'The lines above say why. CONFIG is about its configuration: often an `interface` that this host does not have, or a missing virtual_router_id or virtual_ipaddress. FATAL can also be something that the system refused.'
    now:
      - '`ip -br link` against `interface` in keepalived.conf'
      - '`keepalived -t` lists all that is wrong in the file; then `systemctl restart keepalived`'
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived: lib/scheduler.c'
    audit: [KA23, KA50]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Keepalived_vrrp exited with permanent error CONFIG. Terminating'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Stopped'

  - id: keepalived.child-died
    vague: true
    severity: critical
    layer: cluster
    title: A process of Keepalived died
    pattern: '/(?<child>VRRP|Healthcheck(?:er)?|BFD) child process ?\(\d+\) died: (?:Respawning|Exiting)|Keepalived_\w+ exited due to segmentation fault/'
    hints: [due to segmentation fault, child process(, child process (]
    programs: /keepalived/i
    says: the {child} process of Keepalived died
    symptom: If it is the VRRP process, the VIP moves, comes back, or is on two hosts for a moment.
    meaning: After an error in the lines above it only follows from that. Else it is likely a bug, or a configuration that this release cannot handle.
    now:
      - '`journalctl -u keepalived -n 50`: what came before'
      - '`coredumpctl list keepalived`; `keepalived --version`'
    prevent: Update Keepalived; releases before 2.2 had several such faults.
    source: 'Keepalived: lib/scheduler.c, keepalived/vrrp/vrrp_daemon.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived[900]: Keepalived_vrrp exited due to segmentation fault (SIGSEGV).'
      - 'Nov 21 12:03:04 ctl1 Keepalived[900]: VRRP child process(901) died: Respawning'
      - 'Nov 21 12:03:04 ctl1 Keepalived[900]: Healthcheck child process(902) died: Respawning'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived[900]: Stopped VRRP child process(901)'

  - id: keepalived.killed-for-time
    severity: critical
    layer: cluster
    title: A process of Keepalived was killed
    pattern: /pid \d+ exited due to signal 9 \(Killed\) - has rlimit_rttime been exceeded/
    hints: [has rlimit_rttime been exceeded]
    says: a process of Keepalived was killed with signal 9
    symptom: If it is the VRRP process, the VIP moves or is on no host meanwhile.
    meaning: 'With `vrrp_rt_priority` it may compute for 10 ms without a pause. On a busy host or a virtual machine a single tick of the clock is more. Keepalived asks about rlimit_rttime after every signal 9: it can also be the OOM killer, or `kill -9`.'
    now:
      - '`vrrp_rlimit_rttime 500000` in `global_defs` on every host, then restart keepalived'
    prevent: Write it wherever `vrrp_rt_priority` is written.
    source: keepalived.conf(5), vrrp_rlimit_rttime; getrlimit(2), RLIMIT_RTTIME
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived[663]: pid 2420 exited due to signal 9 (Killed) - has rlimit_rttime been exceeded?'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived[663]: pid 2420 exited due to signal 15 (Terminated)'

  - id: keepalived.late
    severity: warning
    layer: cluster
    title: Keepalived did not get the processor
    pattern: /(?:A|VRRP) thread timer expired (?<seconds>[\d.]+) seconds ago/
    hints: [' thread timer expired']
    says: Keepalived was late by {seconds} s
    symptom: VIPs move without a fault.
    meaning: The host froze or is overloaded.
    now:
      - '`vmstat 1 5`; is it a VM that was migrated?'
    prevent: '`vrrp_rt_priority` or a longer advert_int.'
    source: 'Keepalived: lib/scheduler.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VRRP thread timer expired 2.000100 seconds ago'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: A thread timer expired 2.512345 seconds ago'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: timer expired'

  - id: keepalived.no-real-time
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived may not raise its priority
    pattern: '/child process: cannot raise priority|Unable to set process priority to|cannot set realtime rlimit/'
    hints:
      - 'child process: cannot raise priority'
      - Unable to set process priority to
      - cannot set realtime rlimit
    vague: true
    says: Keepalived may not raise its priority
    symptom: On a busy host adverts come late, and the address moves without need.
    meaning: It lacks CAP_SYS_NICE, or its cgroup has no time for real-time tasks.
    now:
      - In a container add `--cap-add SYS_NICE`; or remove `vrrp_rt_priority` and `vrrp_priority`
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: child process: cannot raise priority'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to load module xt_set - not using ipsets'

  - id: keepalived.exit-status
    severity: warning
    layer: network
    title: Keepalived ends at its start with a status of its own
    pattern: '/(?:keepalived\.service: (?:[Mm]ain|[Cc]ontrol) process exited, |ExecStart=\S{0,100}\/keepalived [^(]{0,100}\()code=exited,? status=(?<status>[246])\b/'
    hints: ['keepalived.service: ', '/keepalived ']
    says: Keepalived ends with status {status}
    symptom: This host holds no virtual address.
    meaning: '6: it has no configuration: keepalived.conf is missing, empty, in another place, or executable. 2: it refuses the configuration, often for an `interface` that this host does not have. 4: it lacks the rights of root.'
    now:
      - '`ls -l /etc/keepalived/keepalived.conf`: it must be there, with mode 644 or less'
      - '`keepalived -t`; `journalctl -u keepalived -n 30`'
    prevent: '`keepalived -t` before a restart.'
    source: 'Keepalived: lib/scheduler.h (enum exit_code)'
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd: keepalived.service: control process exited, code=exited status=6'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd: keepalived.service: control process exited, code=exited status=203'
