# Resources that Pacemaker shows as stopped, unmanaged, orphaned or active twice.

shared:
  # No program fits: what is printed at a prompt, not what stands in a log.
  printed: /(?!)/

signatures:
  - id: pacemaker.status-heading
    severity: info
    layer: cluster
    title: A heading in the status of Pacemaker
    pattern: /^Failed (?:Resource |Fencing )?[Aa]ctions:\s*$/
    hints: ['Failed Actions:', 'Failed actions:', 'Failed Resource Actions:', 'Failed Fencing Actions:']
    says: a list of failed actions follows
    symptom: None by itself.
    meaning: The lines below it tell what failed.
    now:
      - '`pcs status --full`'
    prevent: Nothing.
    source: 'Pacemaker: crm_mon(8)'
    noise: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed Resource Actions:'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Full List of Resources:'

  - id: pacemaker.resource-stopped
    severity: info
    layer: cluster
    title: A resource is stopped
    pattern: /^\s*\*? ?(?<resource>[\w.-]{1,100})\s{1,40}\((?:ocf|systemd|lsb|service|stonith):[\w:@.-]{1,100}\):\s{1,40}Stopped\s*$/
    hints: ['):	Stopped', '): Stopped', '):	 Stopped', '  Stopped']
    programs: <<pacemaker.printed>>
    says: '{resource} runs nowhere'
    symptom: What the resource does is missing.
    meaning: 'Without a failed action: fencing is on and has no device, there is no quorum, a constraint bans it (cli-ban, a rule on pingd), or what it is tied to does not run or is not promoted.'
    now:
      - '`crm_verify -L -V; crm_simulate -sL; pcs constraint --full`: -INFINITY shows where it may not run'
      - '`pcs resource clear RESOURCE` removes a cli-ban; then `pcs resource cleanup RESOURCE`'
      - 'Only when it runs on no member, as this ignores constraints and quorum: `pcs resource debug-start RESOURCE`, then `debug-stop`'
    prevent: '`crm_verify -L -V` after each change.'
    source: '`crm_simulate` of Pacemaker 3.0.0; http://www.beekhof.net/blog/2009/why-wont-the-cluster-start-my-services'
    matches:
      - '2026-11-21T12:03:04.123456789Z   * vip	(ocf:heartbeat:IPaddr2):	 Stopped'
      - '2026-11-21T12:03:04.123456789Z  vip (ocf::heartbeat:IPaddr2):    Stopped'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   * vip	(ocf:heartbeat:IPaddr2):	 Started ctl1'
      - 'Mar  4 09:12:44 ctl2 pengine[2210]:    info: vip	(ocf::heartbeat:IPaddr2):	Stopped'

  - id: pacemaker.unmanaged
    severity: warning
    layer: cluster
    title: A resource or node is unmanaged, disabled, in standby or in maintenance
    pattern: '/Resource management is DISABLED|(?<=(?:Started|Stopped|FAILED|[Pp]romoted|Master|Slave|Set:|Group:)\b.{0,120})\((?<what>unmanaged|maintenance|disabled)(?:, \w+)?\)|Node (?<peer>\S+?)(?: \(\d+\))?: (?<state>standby|maintenance)/'
    hints: [Resource management is DISABLED, unmanaged, maintenance, (disabled, ': standby']
    programs: <<pacemaker.printed>>
    says: '{what}{state} is set for a resource or node ({peer})'
    symptom: 'Unmanaged: what fails stays down. Standby, disabled: it does not run there.'
    meaning: 'Mostly maintenance mode, standby or `disable` was left behind after some work. Beside FAILED: Pacemaker itself gave the resource up after a failed stop.'
    now:
      - 'Ask first whether somebody still works on it: Pacemaker then starts, stops and moves resources at once'
      - 'Undo the one that is shown: `pcs property set maintenance-mode=false`, `pcs node unmaintenance NODE`, `pcs node unstandby NODE`, `pcs resource enable RESOURCE` or `pcs resource manage RESOURCE`'
      - 'FAILED and unmanaged or blocked: its stop failed without fencing. Stop it by hand, then `pcs resource cleanup RESOURCE`'
    prevent: Put it back as the last step of each piece of work.
    source: 'Pacemaker: crm_mon(8), lib/pengine/bundle.c and resource output; Pacemaker Administration: Monitoring'
    audit: [PC22]
    matches:
      - '2026-11-21T12:03:04.123456789Z vip (ocf:heartbeat:IPaddr2): Started ctl1 (unmanaged)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[7]: notice: Node ctl1: maintenance off'

  - id: pacemaker.restart-unmanaged
    severity: warning
    layer: cluster
    title: An unmanaged resource is not restarted
    pattern: /Unmanaged resources cannot be restarted/
    hints: [Unmanaged resources cannot be restarted]
    says: the resource is unmanaged and is not restarted
    symptom: The command changes nothing.
    meaning: It has is-managed=false, or it, its node or the cluster is in maintenance.
    now:
      - '`pcs resource manage RESOURCE` or `pcs property set maintenance-mode=false`, when the work on it is over'
    prevent: End maintenance when the work is done.
    source: 'Pacemaker: tools/crm_resource_runtime.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Unmanaged resources cannot be restarted.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z vip successfully restarted

  - id: pacemaker.resource-unknown-to-tool
    severity: warning
    layer: cluster
    title: A tool of Pacemaker finds no such resource
    pattern: '/crm_resource: Resource ''(?<name>[^'']{1,100})'' not found|ERROR: Resource not found: (?<other>\S{1,100})|Error: (?:Unable to|could not) find (?:stonith )?resource: ''?(?<asked>[\w.:-]{1,100})|Call cib_modify failed: No such device or address/'
    hints:
      - "crm_resource: Resource '"
      - 'Resource not found: '
      - 'find resource: '
      - 'find stonith resource: '
      - 'cib_modify failed: No such device'
    says: there is no such resource ({name}{other}{asked})
    symptom: The command changes nothing.
    meaning: The id is misspelt (capitals count), is that of the agent or unit and not of the resource, or is in a file or in changes of crmsh that were not committed.
    now:
      - '`crm_resource --list` shows the ids'
    prevent: Copy ids from the status.
    source: 'Pacemaker: tools/crm_resource.c; pcs: pcs/resource.py; crmsh: ui_resource.py; seen with Pacemaker 3.0.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z crm_resource: Resource 'nothing' not found"
      - '2026-11-21T12:03:04.123456789Z ERROR: Resource not found: nothing'
      - "2026-11-21T12:03:04.123456789Z Error: Unable to find resource: 'nothing'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z crm_resource: Node 'ctl9' not found"

  - id: pacemaker.orphan-runs
    severity: warning
    layer: cluster
    title: A resource runs that is no longer configured
    pattern: /Detected active orphan \S{1,200} running on|\):\s{1,8}ORPHANED |not to stop active orphans/
    hints: ['Detected active orphan ', 'ORPHANED ', not to stop active orphans]
    says: a resource runs that is no longer configured
    symptom: Resources do not run, or not where and how it was meant.
    meaning: It was deleted while it ran, was unmanaged, or its stop failed. Pacemaker stops it unless maintenance mode is on. After a smaller `clone-max` the line is ordinary for a moment.
    now:
      - Make sure on that host that the service has ended; then `crm_resource --refresh --resource RESOURCE`
    prevent: Disable a resource and wait for its stop before deleting it.
    source: 'Pacemaker: lib/pengine/unpack.c, native.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: warning: Detected active orphan web running on ctl1'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: Orphan resources are stopped'

  - id: pacemaker.runs-on-several
    severity: warning
    layer: cluster
    title: A plain resource is shown as started on several nodes
    pattern: /(?<resource>[\w.-]{1,100})\s{1,40}\((?:ocf|systemd|lsb|service):[\w:@.-]{1,100}\):\s{1,40}(?:Started|FAILED) ?\[ \S{1,100} \S{1,100} /
    hints: ['Started [ ', 'Started[ ', 'FAILED [ ', 'FAILED[ ']
    says: '{resource} is active on several nodes'
    symptom: It runs twice, or is restarted.
    meaning: systemd or an init script starts it at boot beside Pacemaker, the address is in the network configuration too, or the nodes ran apart without fencing. An agent that always answers "running" looks the same.
    now:
      - '`systemctl is-enabled UNIT` and `ip -br addr` on those nodes; disable it there'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Only Pacemaker starts it.
    source: 'Pacemaker: lib/pengine/native.c'
    audit: [PC24]
    matches:
      - '2026-11-21T12:03:04.123456789Z  vip	(ocf::heartbeat:IPaddr2):	Started [ ctl1 ctl2 ]'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z      Started: [ ctl1 ctl2 ]'

  - id: pacemaker.active-twice
    severity: critical
    layer: cluster
    title: Pacemaker takes a resource for active on several hosts
    pattern: '/[Rr]esource (?<resource>\S+)(?: \(\S+\))? (?:is|might be) active on (?<count>\d+) nodes/'
    hints: [' active on ']
    says: '{resource} may run on {count} hosts at once'
    symptom: An address may answer twice, or data be written by two.
    meaning: systemd starts the service at boot beside Pacemaker, or somebody started it by hand. Or its init script answers `status` with 0 when it is stopped. A probe that failed counts as active too.
    now:
      - '`systemctl is-enabled UNIT` on all: must be disabled when Pacemaker runs it'
      - Pacemaker stops it everywhere and starts it once; then look at data that both may have written
    prevent: '`systemctl disable --now` for every unit that is a resource.'
    source: 'Pacemaker: lib/pengine/unpack.c; Pacemaker Explained: multiple-active'
    audit: [PC02]
    matches:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: error: ocf:heartbeat:IPaddr2 resource vip might be active on 2 nodes (attempting recovery)'
      - 'Nov 21 12:03:04 ctl1 pengine[99]: error: Resource vip (ocf::IPaddr2) is active on 2 nodes attempting recovery'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: info: Resource vip is active on ctl1'
