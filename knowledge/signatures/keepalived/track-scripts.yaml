# Track scripts of Keepalived that fail, overrun or are not used.

signatures:
  - id: keepalived.script-failed
    severity: warning
    layer: cluster
    title: Keepalived's check fails
    pattern: '/(?:Script `?|VRRP_Script\()(?<script>[\w.-]+)[`)]? (?:now returning (?<code>[1-9]\d*)|timed out|failed)|(?:^|\]: )(?<path>\/[\w./-]{1,200}) exited with status (?!12[67]\b)[1-9]|(?:^|\]: )pid \d+ exited with status (?:256|1\b)/'
    hints: [' exited with status ', now returning, VRRP_Script(, timed out]
    programs: /keepalived/i
    vague: true
    says: check {script}{path} fails
    symptom: The VIP moves, or no host takes it.
    meaning: 'The service that the script looks at is down here, or the script itself fails. If it passes by hand: Keepalived runs it as another user, without supplementary groups (`user USER GROUP` names one) and your environment, and under SELinux. `killall -0` needs root. Status 7 of curl: refused; 22: an error page; 28: too slow; 3 of systemctl: not active.'
    now:
      - '`systemctl status` of that service; run the script by hand, as `script_user`'
      - 'It passes: whole paths in it; `ausearch -m avc -c keepalived`; pipes need a script file'
    prevent: A check that asks what this host itself serves.
    source: 'Keepalived: keepalived/vrrp/vrrp_scheduler.c'
    audit: [KA08, KA45, KA21]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[9]: pid 5959 exited with status 1'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: pid 33 exited with status 256'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: /etc/keepalived/probe.sh exited with status 1'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Script `chk_haproxy` now returning 1'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Script(chk_haproxy) failed (exited with status 7)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Script `chk_haproxy` now returning 0'

  - id: keepalived.command-fails
    severity: warning
    layer: network
    programs: /keepalived/i
    title: The command of a check fails
    pattern: '/(?:^|\]: )(?<command>(?:\/[\w./-]{1,120}\/)?(?:killall|pidof|pgrep|curl|wget|nc|systemctl|ping|sh|bash) [^\n]{1,160}?) exited with status (?<code>[1-9]\d{0,2})$/'
    hints: [' exited with status ']
    says: '`{command}` ends with {code}'
    symptom: This host gives the address away, or does not take it.
    meaning: '127: the program is not installed (killall comes with psmisc). Else the service is not running, or the check may not see it: `killall -0` needs root, SELinux forbids it the signal, and a container sees only its own processes.'
    now:
      - Run the command by hand, as the user of `script_user`; start the service
      - Write `/usr/bin/pgrep -x NAME`, which needs no rights; `ausearch -m avc -ts recent`
      - 'In a container ask the port instead of the process: `curl -fsS -m 1 -o /dev/null URL`'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: /usr/bin/killall -0 haproxy exited with status 1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to set default user for vrrp script chk - removing'

  - id: keepalived.script-not-found
    severity: warning
    layer: cluster
    title: A check does not get as far as checking
    pattern: /(?:VRRP_Script\((?<name>[\w.-]{1,80})\) failed \(|(?<script>\/[\w./-]{1,200}) )exited with status (?<code>12[67])\b|Cannot find script (?<lost>\S+) in path|could not find script '(?<missing>[^']{1,200})'|Script user '(?!keepalived_script')(?<user>[^']+)' does not exist|Invalid user\/group for \S+ script (?<notify>\S+)/
    hints:
      - could not find script
      - exited with status 12
      - 'Cannot find script '
      - Script user '
      - Invalid user/group for
    programs: /keepalived/i
    says: Keepalived cannot run {name}{script}{lost}{missing}{notify} {user}
    symptom: 'The check fails on a sound host, or is left out: the address is on the wrong host or on none.'
    meaning: '127: the script or a command in it is not found (killall comes with psmisc). 126: it may not be run: no x bit, or SELinux. A word behind the quotes of a notify script is taken for its user.'
    now:
      - '`sudo -u USER SCRIPT; echo $?`; write whole paths, and arguments inside the quotes'
      - 'SELinux: `ausearch -m avc -c keepalived`; scripts belong into /usr/libexec/keepalived'
      - '`script_user` in global_defs must exist'
    prevent: Stop the proxy once and see the address move.
    source: 'Keepalived: core/notify.c, lib/scheduler.c; https://github.com/acassen/keepalived/issues/1325'
    audit: [KA10, KA34, KA52]
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Script user 'nosuch' does not exist"
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: check_script_secure could not find script '/a.sh' - disabling"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: /etc/keepalived/probe.sh exited with status 127'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Script(probe) failed (exited with status 126)'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Cannot find script killall in path - disabling'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Script user 'keepalived_script' does not exist"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: /etc/keepalived/probe.sh exited with status 1'

  - id: keepalived.pidof
    severity: warning
    layer: cluster
    title: A check with pidof never succeeds
    pattern: /killall5 (?<program>\S+) exited with status|only one argument, a signal number, allowed/
    hints: ['killall5 ', 'only one argument, a signal number']
    says: the check calls killall5 instead of pidof
    symptom: The VIP moves although all is well, or no host takes it.
    meaning: In Debian pidof is a link to killall5, which goes by the name it was called with. Keepalived follows the link first.
    now:
      - Write `script "/usr/bin/pgrep -x haproxy"`, or put the command into a script of your own
      - 'Keepalived 2: `vrrp_track_process` needs no command; `systemctl reload keepalived`'
    prevent: Ask the service itself (a request with a time-out), not the list of processes.
    source: 'Keepalived: lib/scheduler.c, keepalived.conf(5): vrrp_track_process; sysvinit: killall5(8)'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: /sbin/killall5 haproxy exited with status 1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: /usr/bin/killall -0 haproxy exited with status 1'

  - id: keepalived.script-overruns
    severity: warning
    layer: network
    title: A check script still runs when its next turn comes
    pattern: /Track script (?<script>\S+) is (?:already running|being timed out), expect idle/
    hints: [expect idle - skipping run]
    programs: /keepalived/i
    says: the script {script} takes longer than its interval
    symptom: The virtual address may move although the service works.
    meaning: The script sleeps, waits for a server that does not answer, or the host is overloaded.
    now:
      - '`time SCRIPT` as the user that runs it'
      - Give its commands a limit (`curl -m 2`), or raise `interval` and `timeout` of the vrrp_script
    prevent: Checks ask only the local service and end within a second.
    source: 'Keepalived: keepalived/vrrp/vrrp_scheduler.c'
    atLeast: 3
    matches:
      - |
        Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Track script chk_haproxy is already running, expect idle - skipping run
        Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Track script chk_haproxy is already running, expect idle - skipping run
        Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Track script chk_haproxy is already running, expect idle - skipping run
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Script(chk_haproxy) succeeded'

  - id: keepalived.script-cut-off
    severity: warning
    layer: cluster
    title: A check is ended because it takes too long
    pattern: /(?<script>\/[\w./-]{1,200}) exited due to signal 15|VRRP_Script\((?<name>[\w.-]{1,80})\) (?:timed_out|failed \(due to signal 15)/
    hints: [exited due to signal 15, ) timed_out, (due to signal 15]
    programs: /keepalived/i
    says: the check {script}{name} was ended before it had a result
    symptom: The address moves for no reason, or the check never counts.
    meaning: 'The script runs longer than `timeout` of its vrrp_script, which is `interval` when it is not set: it sleeps, pings or waits. Or it ends keepalived itself.'
    now:
      - '`time SCRIPT`; write an `interval` and a `timeout` above that'
      - 'Give its commands a limit: `curl -m 1`, `ping -c 1 -W 1`'
    prevent: Checks that end within a second.
    source: 'Keepalived: vrrp/vrrp_scheduler.c; https://github.com/acassen/keepalived/issues/781'
    audit: [KA35]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: /etc/keepalived/probe.sh exited due to signal 15'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Script(probe) timed_out'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Script(probe) succeeded'

  - id: keepalived.script-unkillable
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: A check does not end when it is killed
    pattern: /child \(PID \d+\) failed to terminate after kill/
    hints: [) failed to terminate after kill]
    says: a check does not end when it is killed
    symptom: The check has no result, and is not run again.
    meaning: It hangs in the kernel, mostly on a mount of NFS or a disk that does not answer.
    now:
      - '`ps -o stat,wchan,cmd -p PID`; mend that mount, and keep the check away from it'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Script chk child (PID 4012) failed to terminate after kill'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 audit[99]: AVC avc:  denied  { signull } for  pid=99 comm="killall" scontext=system_u:system_r:keepalived_t:s0 tcontext=system_u:system_r:haproxy_t:s0 tclass=process permissive=0'

  - id: keepalived.check-dropped
    severity: warning
    layer: network
    title: Keepalived drops a check that is not defined
    pattern: /(?<what>track (?:process|bfd) \S{1,80}) not found, ignoring|No script set for (?<script>vrrp_script \S{1,80}) - removing/
    hints: ['not found, ignoring', No script set for]
    programs: /keepalived/i
    says: '{what}{script} is dropped'
    symptom: The virtual address stays on a host whose service is dead.
    meaning: No block of this name stands above the instance, or the vrrp_script has no `script` line.
    now:
      - Define the block above the instance, complete and with the same name
      - <<keepalived.test-and-reload>>
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived: keepalived/vrrp/vrrp_track.c, vrrp_parser.c'
    audit: [KA54]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) track process haproxy not found, ignoring...'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: No script set for vrrp_script chk - removing'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) track script chk not found, ignoring...'

  - id: keepalived.script-unknown
    severity: warning
    layer: network
    title: An instance tracks a script that is not defined
    pattern: /track script (?<script>\S+) not found, ignoring|(?:^|\s)(?<old>[\w.-]{1,80}) no match, ignoring\.\.\./
    hints: ['not found, ignoring', 'no match, ignoring']
    programs: /keepalived/i
    says: the tracked script {script}{old} is not known
    symptom: The virtual address stays on a host whose HAProxy is dead.
    meaning: The vrrp_script block stands below the instance that tracks it, or has another name than in track_script. Old releases say "no match" also of an interface in track_interface that is not there.
    now:
      - '`grep -n -A2 ''vrrp_script\|track_script'' /etc/keepalived/keepalived.conf`'
      - Move the vrrp_script block above the instance and spell the name alike
      - <<keepalived.reload>>
    prevent: Define scripts before instances.
    source: 'Keepalived: keepalived/vrrp/vrrp_track.c'
    audit: [KA27, KA54]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) track script chk_haproxy not found, ignoring...'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]:      chk_haproxy no match, ignoring...'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Script(chk_haproxy) succeeded'

  - id: keepalived.script-unused
    severity: warning
    layer: network
    title: A check script is defined and never run
    pattern: /Warning - script (?<script>\S+) is not used/
    hints: ['Warning - script ']
    programs: /keepalived/i
    vague: true
    says: no instance tracks the script {script}
    symptom: The virtual address stays on a host whose HAProxy is dead.
    meaning: No instance names it in track_script, or that block stands outside the instance. A script with a weight is also left out for instances in a sync group.
    now:
      - Add `track_script { NAME }` inside the vrrp_instance; in a sync group take `weight` away
      - <<keepalived.reload>>
    prevent: Stop HAProxy once on the master and see the address move.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    audit: [KA55]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Warning - script chk_haproxy is not used'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Script(chk_haproxy) succeeded'

  - id: keepalived.weight-dropped
    severity: warning
    layer: network
    title: Keepalived drops a check or its weight
    pattern: /ignoring (?:weight from |\S{1,40} )?(?<what>tracked (?:script|interface|file|bfd))\b.{0,120}? due to (?<why>SYNC group|address[ _]owner)/
    hints: [due to SYNC group, due to address owner, due to address_owner]
    programs: /keepalived/i
    vague: true
    says: a {what} with a weight does not count as written ({why})
    symptom: The virtual address stays on a host whose check fails.
    meaning: An instance in a sync group, or with priority 255, cannot change its priority. A script with a weight is then not tracked at all; an interface in a group only loses its weight.
    now:
      - 'Remove the weight (`weight 0`): a check that fails then puts the instance, and its group, in FAULT'
      - Or move track_script into the vrrp_sync_group; for the address owner, take a priority below 255
      - <<keepalived.test-and-reload>>
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    audit: [KA56]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) ignoring tracked script chk with weights due to SYNC group'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: VRRP_Instance(VI_1) : ignoring tracked script with weights due to SYNC group'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) ignoring eth1 tracked interface weight due to SYNC group'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) ignoring tracked file f with weight 5 due to address_owner'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: VRRP_Group(G) Syncing instances to BACKUP state'

  - id: keepalived.weight-with-owner
    severity: warning
    layer: network
    audit: [KA56]
    programs: /keepalived|^docker|^podman/i
    title: A check with a weight does not go with priority 255
    pattern: /Cannot have weighted track \w{3,9} '[^']{1,80}' with/
    hints: ['Cannot have weighted track ']
    vague: true
    says: a check with a weight does not go with priority 255
    symptom: The address stays on a host whose check fails, or it goes to FAULT at once.
    meaning: 255 is the owner of the address, whose priority never changes.
    now:
      - Write a priority from 1 to 254
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Cannot have weighted track script 'chk' with priority 255"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Sync group VG_1 has only 1 virtual router(s) - removing'

  - id: keepalived.priority-changed
    severity: info
    layer: cluster
    title: A check with a weight changed the priority
    pattern: /\((?<vip>[\w.-]{1,80})\):? Changing effective priority from (?<from>\d+) to (?<to>\d+)/
    hints: [Changing effective priority]
    says: the priority of {vip} went from {from} to {to}
    symptom: None, unless the address should have moved and did not.
    meaning: With a `weight` a failed check is no FAULT. The address moves only if the priority falls below that of another host, and that host has no `nopreempt`.
    now:
      - 'It should have moved: remove `weight`, or make it larger than the distance between the priorities'
    prevent: Checks without a weight.
    source: 'Keepalived: vrrp/vrrp_track.c; https://github.com/aledbf/kube-keepalived-vip/issues/72'
    audit: [KA07, KA29]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Changing effective priority from 100 to 80'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering BACKUP STATE'
