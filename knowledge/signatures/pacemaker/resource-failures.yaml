# Operations of Pacemaker resources that fail or time out.

signatures:
  - id: pacemaker.resource-failed
    vague: true
    severity: warning
    layer: cluster
    title: A Pacemaker resource failed
    pattern: '/Result of (?<action>start|stop|monitor|promote|demote) operation for (?<resource>\S+) on (?<peer>[^\s:]+): (?!0 \(ok\)|ok\b|OK\b|OCF_RUNNING|[78] |promoted|master|not running|[Cc]ancelled|[Pp]ending|[Dd]one)(?:\d{1,3} \()?(?<why>[^()|]+)|Unexpected result \((?<result>[^)]{1,200})\) was recorded for (?<did>start|stop|monitor|promote|demote) of (?<other>\S{1,100}) on (?<host>\S{1,100})|Processing failed (?:op )?(?<old>start|stop|monitor|promote|demote|migrate_to) (?:for|of) (?<name>\S{1,100}) on (?<node>[^\s:]{1,100}): (?<answer>[^(|]{1,60})|Operation (?<operation>\S{1,100})_(?<kind>start|stop|monitor|promote|demote)_\d+: (?<end>Timed Out|unknown error|not installed|not configured|invalid parameter|insufficient privileges) \(node=|Action \d+ \((?<task>\S{1,100})_(?<step>start|stop|promote|demote)_0\) on (?<place>\S{1,100}) failed \(target: 0 vs\. rc: [1-6]\)|Processing failed op (?<failed>\S{1,100})_(?<job>start|stop|monitor|promote|demote)_\d+ on (?<member>[^\s:]{1,100}): (?<told>[^(]{1,60})|LRM operation (?<called>\S{1,100})_(?<call>start|stop|promote|demote)_0 \([^)]{1,100}\) (?<ended>Timed Out|unknown error|not installed|not configured|invalid parameter|insufficient privileges)/'
    hints:
      - 'LRM operation '
      - ' failed (target: 0 vs. rc: '
      - 'Result of '
      - ') was recorded for '
      - 'Processing failed '
      - ' (node='
    says: '{action}{did}{old}{step}{kind}{job}{call} of {resource}{other}{name}{operation}{task}{failed}{called} on {peer}{host}{node}{place}{member} failed: {why}{result}{answer}{end}{told}{ended}'
    symptom: The resource restarts or moves; a failed stop ends in fencing.
    meaning: 'The resource agent returned an error or timed out. not installed: its program is missing there. not configured: a parameter is wrong. The scheduler repeats an old failure until it is cleaned up.'
    now:
      - '`crm_mon -1rf`; `journalctl -u pacemaker | grep RESOURCE | tail -30`'
      - '`pcs resource debug-start RESOURCE --full` on that host says why. It really starts the resource: only while it runs nowhere else'
      - '`pcs resource cleanup RESOURCE` when mended'
    prevent: Timeouts that hold under load; stop must always succeed.
    source: 'Pacemaker Administration: Troubleshooting'
    matches:
      - 'Nov 21 12:03:04 ctl1 crmd[7]: error: process_lrm_event: LRM operation web_start_0 (22) Timed Out (timeout=20000ms)'
      - 'Nov 21 12:03:04 ctl1 pengine[7]: WARN: unpack_rsc_op: Processing failed op web_start_0 on a: unknown error (1)'
      - 'Nov 21 12:03:04 ctl1 crmd[7]:  warning: Action 7 (web_start_0) on a failed (target: 0 vs. rc: 1): Error'
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[812]: warning: Unexpected result (error) was recorded for start of vip on ctl1 at Nov 21 12:03:01 2026'
      - 'Nov 21 12:03:04 ctl1 pengine[812]: warning: Processing failed op start for vip on ctl1: unknown error (1)'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  error: Result of monitor operation for haproxy on ctl1: Timed Out after 20s (Resource agent did not complete within 20s)'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-controld[2210]:  notice: Result of monitor operation for disk on ctl2: promoted'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  notice: Result of start operation for vip on ctl1: OK'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  notice: Result of probe operation for vip on ctl1: not running'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  info: Result of monitor operation for db on ctl1: Cancelled'

  - id: pacemaker.resource-shown-failed
    vague: true
    severity: warning
    layer: cluster
    title: The status shows a resource as failed
    pattern: '/^\s*\*? ?(?<resource>[\w.:-]{1,100})\s{1,40}\((?:ocf|systemd|lsb|service|stonith):[\w:@.-]{1,100}\):\s{1,40}FAILED(?: Master| Promoted)? (?<peer>[\w.-]{1,100})\s*$/'
    hints: ['):	FAILED', '): FAILED', '	 FAILED', '  FAILED']
    programs: /(?!)/
    says: '{resource} has failed on {peer}'
    symptom: What the resource does is missing.
    meaning: Its start or monitor failed, and Pacemaker is about to recover it. If it stays so, the stop hangs or the node waits to be fenced.
    now:
      - '`pcs status --full`: the reason is under Failed Resource Actions'
      - '`pcs resource debug-start RESOURCE --full` on that host says why. It really starts the resource: only while it runs nowhere else'
      - <<pacemaker.cleanup>>
    prevent: Start the service by hand once on each member.
    source: 'Pacemaker: crm_mon(8)'
    matches:
      - '2026-11-21T12:03:04.123456789Z  web	(ocf::heartbeat:apache):	FAILED ctl1'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z  web	(ocf::heartbeat:apache):	Started ctl1'

  - id: pacemaker.action-failed
    severity: warning
    layer: cluster
    title: The status of Pacemaker lists a failed action
    pattern: '/^\s*\*? ?(?<resource>[\w.:-]+?)(?:_(?<action>start|stop|monitor|promote|demote|notify)_\d+| (?:\S+-interval )?(?<did>start|stop|monitor|promote|demote)) on (?<peer>\S+) (?:''(?<result>[^'']+)'' ?\(\d+\)|returned ''(?<answer>[^'']+)''(?: \((?<why>[^)]+)\))?)(?:.*?status=''?(?<status>Timed Out|Error|Not installed)''?)?(?:.*?exit-?reason=''(?!none''|'')(?<reason>(?:[^'']|''(?=\w))+)'')?|^\s*(?<old>[\w.:-]{1,100}_(?:start|stop|monitor|promote|demote)_\d+) \(node=[^)]{1,200}(?:\): (?<end>[a-z][\w ]{1,40})|$)|^\s*\*? ?(?<other>[\w.:-]{1,100} (?:\S+-interval )?(?:start|stop|monitor|promote|demote|probe) on \S{1,100}) could not be executed \((?<how>[^)]{1,100})\)/i'
    hints:
      - '_start_0 on '
      - '_stop_0 on '
      - _monitor_
      - '_promote_0 on '
      - '_demote_0 on '
      - " returned '"
      - ' could not be executed ('
      - ' (node='
    vague: true
    says: '{resource}{old}{other} failed to {action}{did} on {peer}: {result}{answer}{end}{how} ({status}{why}{reason})'
    symptom: What the resource does is missing, or runs on another host.
    meaning: 'unknown error (1): `exitreason` or the lines of the agent in the journal say why; often the service itself does not start, or starts before its address or disk. not installed (5): the program or agent is missing there. not configured (6): a parameter is wrong. insufficient privileges (4): rights of its files. not running (7): the service ended. Timed Out: it takes longer than the operation may. A fence device that does not start: address, user or password of its board. A systemd unit: `journalctl -u UNIT` on that host; it must be disabled in systemd and not be restarted by hand.'
    now:
      - '`pcs resource debug-start RESOURCE --full` on that host says why. It really starts the resource: only while it runs nowhere else'
      - 'Timed Out: `pcs resource update RESOURCE op start timeout=300s`'
      - 'Mended: `pcs resource cleanup RESOURCE`; until then it is not tried again there'
    prevent: The same packages, files and units on all members.
    source: 'Pacemaker: crm_mon(8), lib/pengine/bundle.c and resource output; Pacemaker Administration: Monitoring'
    matches:
      - 2026-11-21T12:03:04.123456789Z     db_promote_0 (node=ctl2, call=51, rc=1, status=complete, last-rc-change=Sat Nov 21 12:03:04 2026
      - '2026-11-21T12:03:04.123456789Z     web_monitor_0 (node=ctl1, call=12, rc=5, status=complete): not installed'
      - 2026-11-21T12:03:04.123456789Z   * web start on ctl1 could not be executed (Timed Out) because 'Resource agent did not complete within 40s' at Sat Nov 21 12:03:01 2026
      - "2026-11-21T12:03:04.123456789Z * galera_start_0 on ctl1 'unknown error' (1): call=137, status=Timed Out, exitreason='none',"
      - 2026-11-21T12:03:04.123456789Z   * vip 10s-interval monitor on ctl1 returned 'error' (no address) at Sat Nov 21 12:03:04 2026
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z * galera (ocf:heartbeat:galera): Started ctl1'

  - id: pacemaker.exit-reason
    vague: true
    severity: warning
    layer: cluster
    title: A resource agent says why it failed
    pattern: /(?<resource>[\w.:-]+?)_(?<action>start|stop|monitor|promote|demote)_\d+.*ocf-exit-reason:(?<why>(?:[^\]]|(?<! )\](?!$)){1,160})/
    hints: ['ocf-exit-reason:']
    says: '{resource} failed to {action}: {why}'
    symptom: What the resource does is missing, or runs on another host.
    meaning: The sentence is that of the agent; the log of the service itself has the details. It mostly names the parameter, file or setting to correct.
    now:
      - '`journalctl -b | grep -F "(RESOURCE)"`, and the log of the service at that time'
      - <<pacemaker.cleanup>>
    prevent: Try agents by `pcs resource debug-start` before they are used.
    source: 'resource-agents: heartbeat/ocf-shellfuncs.in, ocf_exit_reason'
    matches:
      - 'Nov 21 12:03:04 ctl1 pacemaker-execd[7]: notice: galera_start_0[7] error output [ ocf-exit-reason:MySQL server failed to start ]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-execd[7]: info: galera_start_0[7] exited 0'

  - id: pacemaker.probe-failed
    severity: warning
    layer: cluster
    title: The first look at a resource fails on a node
    pattern: '/(?<resource>[\w.:-]{1,100})_monitor_0 (?:on (?<peer>\S{1,100}) ''(?:not installed|unknown error|error)''|\(node=(?<other>[^,]{1,100}), call=-?\d+, rc=[15],)|Result of probe operation for (?<probed>\S{1,100}) on (?<host>[^\s:]{1,100}): (?:Not installed|Error)/'
    hints: ['Result of probe operation for ', '_monitor_0 on ', _monitor_0 (node=]
    says: the probe of {resource}{probed} fails on {peer}{other}{host}
    symptom: The resource does not start there, or counts as active twice.
    meaning: 'Pacemaker probes each resource on each node, also where it is not meant to run. The package is missing there, or an init script or own agent answers "stopped" wrongly: LSB status must give 3, OCF monitor 7.'
    now:
      - 'Install the package of the agent and of the service there (DRBD: drbd-utils, and the resource file), or ban it there by a location constraint with `resource-discovery=never`'
      - <<pacemaker.cleanup>>
    prevent: Check own scripts with the service stopped.
    source: 'Pacemaker Explained: resource-discovery; Pacemaker Administration: LSB compliance'
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemaker-controld[58]: error: Result of probe operation for none on ctl1: Not installed (nothing: No such file or directory)'
      - "2026-11-21T12:03:04.123456789Z   * disk_monitor_0 on arb1 'not installed' (5): call=5, status='complete'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z   * web_monitor_10000 on ctl1 'not running' (7): call=5"

  - id: pacemaker.stopped-not-installed
    severity: warning
    layer: cluster
    title: A resource is stopped because its probe found something missing
    pattern: /Stopped \(not installed\)|Stopped \(invalid parameter\)/
    hints: [Stopped (not installed), Stopped (invalid parameter)]
    says: a resource is stopped because its probe found something missing
    symptom: Resources do not start or move.
    meaning: The unit, program or configuration file is not on that node, or a parameter does not fit it. A file on shared storage is not there during the probe.
    now:
      - Install it on all members; `crm_resource --validate --resource RESOURCE` on that node says what is missing
      - <<pacemaker.cleanup>>
    prevent: The same packages on all members.
    source: 'Pacemaker: lib/pengine/native.c (failed probes)'
    matches:
      - '2026-11-21T12:03:04.123456789Z   * web	(systemd:httpd):	 Stopped (not installed)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   * web	(systemd:httpd):	 Started ctl1'

  - id: pacemaker.operation-slow
    severity: warning
    layer: cluster
    title: An operation took longer than it may
    pattern: /(?<resource>[\w.:-]+?)[_:](?<action>start|stop|monitor|promote|demote)(?:_\d+)? (?:process )?\(PID \d+\) timed out|(?<other>\S+?)_(?<did>start|stop|monitor)_\d+:\d+ - timed out after (?<ms>\d+)ms|(?<limit>(?:Resource|Fence) agent did not complete within [\w.]{1,20})/
    hints: [agent did not complete within, ) timed out, ' - timed out after ']
    says: an operation took too long ({resource}{other}{limit})
    symptom: The resource is restarted or moved; after a slow stop the host is fenced.
    meaning: The time-out is short for what it does, the host is overloaded, or the service or its storage hangs. A fence agent mostly waits for a device that does not answer.
    now:
      - '`pcs resource config RESOURCE`: timeout of that operation; `pcs resource update RESOURCE op start timeout=300s`'
      - '`vmstat 1 5`, `df`, at that time'
    prevent: 'Measured times with room: MariaDB and RabbitMQ take minutes after a crash.'
    source: 'Pacemaker: lib/services/services_linux.c'
    audit: [PC21]
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemaker-controld[58]: error: Result of start operation for slow on ctl1: Timed out after 8s (Resource agent did not complete within 8s)'
      - '2026-11-21T12:03:04.123456789Z WARN: web:start process (PID 22) timed out (try 1).  Killing with signal SIGTERM (15).'
      - 'Nov 21 12:03:04 ctl1 pacemaker-execd[7]: warning: vip_monitor_10000 process (PID 123) timed out'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-execd[7]: info: vip_monitor_10000 process (PID 123) exited 0'

  - id: pacemaker.unit-too-slow
    severity: warning
    layer: cluster
    title: A systemd unit does not start or stop within the timeout of its resource
    pattern: '/Giving up on (?<resource>\S{1,200}) (?:start|stop) \(rc=\d{1,3}\): timeout|''OCF_PENDING'' \(196\)/'
    hints: ['): timeout (elapsed=', "'OCF_PENDING' (196)"]
    says: systemd is still busy with {resource}
    symptom: The action counts as failed; after a stop the node is fenced.
    meaning: systemd waits 90 s for a unit, Pacemaker often only 20 s. Or systemd restarts the unit by itself, or somebody did by hand.
    now:
      - '`systemctl show UNIT -p TimeoutStartUSec -p TimeoutStopUSec`; set the timeouts above them: `pcs resource update RESOURCE op start timeout=200s op stop timeout=200s`'
      - <<pacemaker.cleanup>>
    prevent: Restart units of the cluster with `pcs resource restart` only.
    source: 'Pacemaker: daemons/execd/execd_commands.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z lrmd: notice: Giving up on web stop (rc=0): timeout (elapsed=19900ms, remaining=100ms)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z lrmd: info: finished - rsc:web action:stop exit-code:0'

  - id: pacemaker.resource-blocked
    severity: critical
    layer: cluster
    title: A resource has failed and Pacemaker leaves it so
    pattern: /(?<resource>[\w.:-]{1,100})\s{1,40}\((?:ocf|systemd|lsb|service|stonith):[\w:@.-]{1,100}\):\s{1,40}(?:(?:ORPHANED )?FAILED (?:\w+ )?(?<peer>[\w.-]{1,100}) \((?:blocked|unmanaged)\)|(?:Started|Master|Slave) (?<old>[\w.-]{1,100}) \(unmanaged\) FAILED)/
    hints: [(blocked), (unmanaged)]
    instead: [pacemaker.unmanaged]
    says: '{resource} is blocked on {peer}{old}'
    symptom: The service runs nowhere else, and what depends on it waits.
    meaning: Mostly its stop failed, and the host cannot be fenced (stonith-enabled=false, or on-fail=block). Pacemaker does not know whether it still runs. Or it failed while it was unmanaged or in maintenance.
    now:
      - 'Stop it there by hand, and mend why the stop failed: `pcs resource debug-stop RESOURCE --full`'
      - '`pcs resource cleanup RESOURCE`'
    prevent: Working fencing, and a stop timeout that is long enough.
    source: 'Pacemaker: lib/pengine/native.c; Pacemaker Explained: on-fail'
    audit: [PC01]
    matches:
      - '2026-11-21T12:03:04.123456789Z  web	(ocf::heartbeat:apache):	Started a (unmanaged) FAILED'
      - '2026-11-21T12:03:04.123456789Z  data	(ocf::heartbeat:Filesystem):	FAILED ctl1 (blocked)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z  data	(ocf::heartbeat:Filesystem):	Started ctl1 (unmanaged)'

  - id: pacemaker.stop-failed-unfenced
    severity: critical
    layer: cluster
    title: A resource did not stop, and its host is not fenced
    pattern: /No further recovery can be attempted for (?<resource>[^\s:]+)/
    hints: [No further recovery can be attempted]
    says: '{resource} is blocked after a failed stop'
    symptom: The resource is FAILED (blocked) and starts nowhere.
    meaning: Its stop failed or timed out. Pacemaker would fence the host, but stonith-enabled is false or the operation has on-fail=block.
    now:
      - Make sure on that host that the service has ended, its address is gone and its file system is unmounted; else it will run twice and may destroy data
      - <<pacemaker.cleanup>>
    prevent: Fencing, and a stop timeout longer than the slowest stop.
    source: 'Pacemaker: lib/pengine/unpack.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: error: No further recovery can be attempted for fs because stop on ctl1 failed (error) at Nov 21 12:03:01 2026'
      - "Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: error: No further recovery can be attempted for fs: stop action failed with 'unknown error' (1)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: notice: Actions: Recover    fs     ( ctl1 -> ctl2 )'

  - id: pacemaker.stop-waits
    severity: warning
    layer: cluster
    title: Pacemaker does not end while a resource is not stopped
    pattern: /stop job is running for Pacemaker|Waiting for cluster services to unload:?\.{20}|Shutdown Escalation.{0,60}just popped/
    hints: [running for Pacemaker, Waiting for cluster services to unload, Shutdown Escalation]
    says: the stop of Pacemaker hangs
    symptom: The host does not shut down for many minutes.
    meaning: A resource does not stop, or its stop failed and fencing is off or fails. Or Corosync or the network went first.
    now:
      - '`pcs status` on another member: what is Stopping, FAILED or blocked'
      - Stop that by hand, then `pcs resource cleanup RESOURCE`
    prevent: '`pcs cluster stop` before a reboot; working fencing.'
    source: 'Pacemaker: daemons/controld/controld_timers.c; Clusters from Scratch: Perform a Failover'
    matches:
      - 2026-11-21T12:03:04.123456789Z Waiting for cluster services to unload:..............................
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Waiting for cluster services to unload:. [ OK ]
