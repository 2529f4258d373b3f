# Unclean nodes and how Pacemaker's fencing of them ends.

signatures:
  - id: pacemaker.node-unclean-in-log
    severity: warning
    layer: cluster
    title: Pacemaker does not know the state of a node
    pattern: '/(?:Node|node) (?<peer>[\w.-]{1,100}) is unclean(?:!|$| because|: )/'
    hints: [' is unclean']
    says: '{peer} is unclean'
    symptom: Resources do not start or move.
    meaning: 'It left without saying so, was never seen, or could not stop a resource. Nothing is taken over until it is fenced. In a new cluster each node mostly sees only itself: a firewall drops Corosync, the node name is 127.0.1.1 in /etc/hosts, or multicast does not pass.'
    now:
      - '`pcs stonith history show; pcs stonith status`'
      - 'If it runs: `corosync-cfgtool -s` on both sides must show no 127.x address; open UDP 5404-5412; with Corosync 2 use `transport: udpu`'
      - destructive: <<risk.split-brain>>
        do: 'Only when it is surely off: `pcs stonith confirm HOST`'
    prevent: Fence devices that were tried.
    source: 'Pacemaker: pengine/allocate.c, lib/pengine/unpack.c'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z pengine: warning: stage6: Node ctl2 is unclean!'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z pengine: info: Node ctl2 is online'

  - id: pacemaker.host-unclean
    severity: critical
    layer: cluster
    title: A member of the Pacemaker cluster is unclean and not fenced
    pattern: '/^\s*\*? ?Node (?:List: )?(?<peer>[\w.-]+)(?: \([\da-f-]{1,40}\))?: UNCLEAN/'
    hints: [': UNCLEAN']
    says: 'unclean, and not known to be off: {peer}'
    symptom: Nothing that ran there starts elsewhere until the host is known to be off.
    meaning: 'It vanished or was never seen, and it has not been fenced: no device, no quorum, or fencing failed or still runs. When each calls the other so: a firewall, or a name that /etc/hosts gives as 127.0.1.1. Nothing is taken over until fencing works or is confirmed. UNCLEAN (online): it is there, and is to be fenced, mostly for a failed stop.'
    now:
      - Is it running? `systemctl status corosync pacemaker` there; `pcs cluster start` on it
      - 'It runs and is not seen: `corosync-cfgtool -s` on both, UDP 5405 between them'
      - destructive: <<risk.split-brain>>
        do: 'A new cluster without fence devices stays so: make them; for a test only, `pcs property set stonith-enabled=false`'
      - destructive: <<risk.split-brain>>
        do: 'Only when it is certainly off, else both sides write: `pcs stonith confirm HOST`'
    prevent: 'Fencing that works: test each device.'
    source: 'Pacemaker: crm_mon(8), lib/pengine/bundle.c and resource output; Pacemaker Administration: Monitoring'
    audit: [PC01, PC02]
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Node ctl3 (3f1c-77ab): UNCLEAN (offline)'
      - '2026-11-21T12:03:04.123456789Z Node ctl3: UNCLEAN (offline)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Node ctl3: OFFLINE'

  - id: pacemaker.action-on-lost-node
    severity: warning
    layer: cluster
    title: A resource cannot be stopped on a node that is gone
    pattern: / is unrunnable \(offline\)|is unrunnable \(node is offline\)/
    hints: [' is unrunnable (offline)', is unrunnable (node is offline)]
    says: a resource cannot be stopped on a node that is gone
    symptom: Resources do not start or move.
    meaning: It ran there when the node was lost. It starts elsewhere only after that node is fenced; beside a fencing that succeeds the line is ordinary.
    now:
      - '`pcs stonith history show`; mend the fence device'
      - destructive: <<risk.split-brain>>
        do: 'Only when the node is surely off: `pcs stonith confirm HOST`'
    prevent: Fence devices that were tried.
    source: 'Pacemaker: lib/pengine/utils.c, pe_actions.c'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z pengine: warning: custom_action: Action web_stop_0 on ctl2 is unrunnable (offline)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z pengine: notice: Stop web (ctl2)'

  - id: pacemaker.unclean-unfenced
    severity: critical
    layer: cluster
    title: A lost member cannot be fenced, so its resources wait
    pattern: /Node (?<peer>\S{1,100}) is unclean but cannot be fenced|Cannot fence unclean nodes until quorum is attained|YOUR RESOURCES ARE NOW LIKELY COMPROMISED|Unclean nodes will not be fenced until quorum/
    hints:
      - Unclean nodes will not be fenced
      - is unclean but cannot be fenced
      - Cannot fence unclean nodes until
      - NOW LIKELY COMPROMISED
    says: the lost member {peer} is not fenced
    symptom: Its resources start nowhere else, or run twice.
    meaning: 'This side has no quorum (two members without `two_node: 1`), or there is no fence device, or stonith-enabled is false.'
    now:
      - '`corosync-quorumtool -s`; `pcs stonith status`'
      - destructive: <<risk.split-brain>>
        do: 'Is the host certainly off? Only then: `pcs stonith confirm HOST`'
    prevent: 'A fence device for every member; `two_node: 1` or a quorum device for two.'
    source: 'Pacemaker: lib/pacemaker/pcmk_sched_allocate.c; pengine/allocate.c in 1.1'
    audit: [PC01, PC05]
    matches:
      - '2026-11-21T12:03:04.123456789Z notice: Unclean nodes will not be fenced until quorum is attained or no-quorum-policy is set to ignore'
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[812]: warning: Node ctl2 is unclean but cannot be fenced'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[812]: notice: Scheduling shutdown of node ctl2'

  - id: pacemaker.will-fence
    severity: warning
    layer: cluster
    title: Pacemaker decided to fence a host
    pattern: '/Cluster node (?<peer>\S+) will be fenced: (?<why>[^|]+)|Node (?<old>\S{1,100}) will be fenced because (?:of )?(?<reason>[^|]{1,100})|Scheduling [Nn]ode (?<planned>\S{1,100}) for (?:STONITH|fencing)/'
    hints: [will be fenced because, 'Scheduling Node ', 'Scheduling node ', ' will be fenced: ']
    vague: true
    resets: [peer, old, planned]
    says: '{peer}{old}{planned} will be fenced: {why}{reason}'
    symptom: What it ran stops and starts elsewhere.
    meaning: It left without saying so, or a resource on it could not be stopped.
    now:
      - '"failed to stop": the stop operation of that resource on that host: its time-out or its agent'
      - '"no longer part of the cluster": Corosync on that host, its network, its power'
    prevent: Stop time-outs that hold under load.
    source: 'Pacemaker: lib/pengine/unpack.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pengine[2210]:  warning: Scheduling Node ctl3 for STONITH'
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: warning: Cluster node ctl2 will be fenced: peer is no longer part of the cluster'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: notice: Cluster node ctl2 is online'

  - id: pacemaker.fencing-pending
    severity: warning
    layer: cluster
    title: A fencing has not ended
    pattern: /^\s*\* (?:reboot|turning off) of (?<peer>\S{1,100}) pending/
    hints: [' pending: client=']
    says: fencing of {peer} is pending
    symptom: Nothing is taken over until it ends.
    meaning: The device does not answer, waits for its delay, or the node that asked for it is gone.
    now:
      - '`pcs stonith history show; pcs stonith status`'
      - destructive: <<risk.split-brain>>
        do: 'Only when the node is surely off: `pcs stonith confirm NODE`'
    prevent: Fence each host once before it goes into service.
    source: 'Pacemaker: lib/fencing/st_output.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z   * reboot of ctl3 pending: client=pacemaker-controld.1822, origin=ctl1'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   * reboot of ctl3 successful: delegate=ctl1'

  - id: pacemaker.fenced
    severity: warning
    layer: cluster
    title: A host was fenced
    pattern: '/Peer (?<peer>\S+) was terminated \((?<action>\w+)\)|Fencing target (?<target>\S+) (?:for|\()|Operation ''?(?:reboot|off)''? (?:of|targeting) (?<victim>\S{1,100}) (?:by|on) .{1,200}: OK\b/'
    hints:
      - 'Operation reboot of '
      - 'Operation off of '
      - "Operation 'reboot' targeting "
      - "Operation 'off' targeting "
      - ' was terminated ('
      - 'Fencing target '
    says: '{peer}{target}{victim} was fenced'
    symptom: What it ran starts elsewhere.
    meaning: 'The cluster lost this host, or a resource did not stop there, and so switched it off or reset it, as it should. When two nodes fence each other at once, one device needs `pcmk_delay_base`; when they do so after each boot, Corosync does not get through. If the fenced host itself logs this, the device reported success too early: use `method=onoff`, not `cycle`.'
    now:
      - "`stonith_admin --history '*' --verbose`"
      - "Then why it was lost: Corosync's lines before"
    prevent: Mend what lost it.
    source: 'Pacemaker: daemons/controld/controld_fencing.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 stonith-ng[812]:   notice: Operation reboot of ctl2 by ctl1 for crmd.9@ctl1.4c19ab07: OK'
      - 'Nov 21 12:03:04.123 ctl1 pacemaker-controld  [812] (tengine_stonith_notify)  notice: Peer ctl2 was terminated (reboot) by ctl1 on behalf of pacemaker-controld.9: OK'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  notice: Node ctl2 state is now lost'

  - id: pacemaker.self-fenced
    severity: critical
    layer: cluster
    title: A host learned that it was fenced, and lives
    pattern: /We were allegedly just fenced by (?<peer>\S+)/
    hints: [We were allegedly just fenced]
    says: this host was told that {peer} fenced it
    symptom: Two hosts may have run the same resource.
    meaning: 'The fence device reported success, and this host still runs. Likely `pcmk_host_map` or the address of the device points at another machine, or the device reports success before the host is off (`method=cycle`: use onoff), or somebody confirmed the fencing by hand. With fence_scsi or fence_mpath this is by design: they only take the disks away, and a reboot needs their watchdog script. With SBD: it was back before `msgwait` had passed; set SBD_DELAY_START.'
    now:
      - 'Test the device while the host runs nothing that is needed: `stonith_admin --reboot HOST` resets it at once; watch the console'
      - Check the data that both may have written
    prevent: A device that verifies; never fence_dummy or ssh.
    source: 'Pacemaker: daemons/controld/controld_fencing.c; https://github.com/ClusterLabs/fence-agents/issues/530'
    matches:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  crit: We were allegedly just fenced by ctl2 for ctl2!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  notice: fenced ctl2'

  - id: pacemaker.fencing-failed
    severity: critical
    layer: cluster
    title: Fencing failed
    pattern: '/Peer (?<peer>\S+) was not terminated|Too many failures \(\d+\) to fence (?<target>\S+?),|(?:Fence|Stonith) operation \d+ for (?<node>\S+) failed|Failed: Unable to obtain correct plug status|Operation ''?(?:reboot|off)''? (?:of|targeting) (?<victim>\S{1,100}) .{0,200}: (?:Timer expired|Generic Pacemaker error|No route to host|Connection timed out|Error occurred|Timed Out)|^\s*\* (?:reboot|turning off) of (?<listed>\S{1,100}) failed(?!.*\(a later attempt)|Error: unable to fence ''(?<asked>[^'']{1,100})''|Couldn''t find anyone to fence (?:\(\w+\) )?(?<left>\S+) (?:using|with)|Couldn''t fence (?<tried>[^\s:]{1,100}): |for host ''(?<host>[^'']{1,100})'' with device ''[^'']{1,100}'' returned: -\d/'
    hints:
      # Also written when all devices were tried and failed.
      - Couldn't find anyone to fence
      - 'Stonith operation '
      - "' with device '"
      - was not terminated
      - Too many failures (
      - 'Fence operation '
      - Unable to obtain correct plug
      - "Operation 'reboot' "
      - "Operation 'off' "
      - 'Operation reboot of '
      - 'Operation off of '
      - '* reboot of '
      - '* turning off of '
      - unable to fence '
      - "Couldn't fence "
    leads: true
    explainedBy: /fenced|stonith|^fence_/
    says: fencing failed ({peer}{host}{target}{node}{victim}{listed}{asked}{tried}{left})
    symptom: Nothing takes over from a failed host until fencing works.
    meaning: 'Mostly the fence device does not answer, its password is wrong, or it lost power or network together with its host. Else no device is configured for this host, `pcmk_host_map` does not give the name that the device has for it (NODE:PLUG;NODE:PLUG), or IPMI lacks `lanplus=1`. If the agent works by hand: Pacemaker hands it the name of the node in place of `plug`; write the plug into `pcmk_host_map`.'
    now:
      - '`stonith_admin --list-targets DEVICE; fence_AGENT --ip=BMC --username=USER --password-script=SCRIPT --action=status`'
      - 'IPMI: switch on IPMI over LAN in the BMC and open UDP 623; a slow device needs a longer `pcmk_reboot_timeout`'
      - 'fence_xvm: fence_virtd must run on the hypervisor, with the same fence_xvm.key and port 1229 open; `fence_xvm -o list` tests it'
      - destructive: <<risk.split-brain>>
        do: 'Is the host certainly off? Only then: `stonith_admin --confirm HOST`'
    prevent: Test fencing of every host; BMC on another circuit or SBD as second level.
    source: 'Pacemaker: daemons/controld/controld_fencing.c; https://github.com/ClusterLabs/fence-agents/issues/584'
    audit: [IH13]
    matches:
      - "Nov 21 12:03:04 ctl1 pacemaker-fenced[97]: notice: Couldn't find anyone to fence (reboot) ctl2 using any device"
      - "2026-11-21T12:03:04.123456789Z notice: Couldn't find anyone to fence ctl2 with any device"
      - 'Nov 21 12:03:04 ctl1 stonith-ng[7]: error: Operation reboot of b by a for crmd.1@a.1c: Connection timed out'
      - 'Nov 21 12:03:04 ctl1 crmd[7]: notice: Stonith operation 2 for b failed (Timer expired): aborting transition.'
      - "Mar  4 09:12:44 ctl2 stonith-ng[2210]:  error: Operation 'reboot' [3310] (call 2 from crmd.1822) for host 'ctl3' with device 'bmc3' returned: -201 (Generic Pacemaker error)"
      - "2026-11-21T12:03:04.123456789Z stonith_admin: Couldn't fence ctl2: No data available"
      - "Nov 21 12:03:04 ctl1 pacemaker-fenced[812]: error: Operation 'reboot' targeting ctl2 by ctl1 for pacemaker-controld.911@ctl1: Timer expired"
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  notice: Peer ctl2 was not terminated (off) by <anyone> on behalf of pacemaker-controld.9: No route to host'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  warning: Too many failures (10) to fence ctl2, giving up'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z   * reboot of ctl2 failed: delegate=ctl1, origin=ctl1, completed='2026-11-21 12:00:00' (a later attempt succeeded)"
      - "Nov 21 12:03:04 ctl1 pacemaker-fenced[812]: notice: Operation 'reboot' targeting ctl2 by ctl1 for pacemaker-controld.911@ctl1: OK (complete)"
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]:  notice: Peer ctl2 was terminated (off) by ctl1 on behalf of x: OK'

  - id: pacemaker.fence-given-up
    severity: warning
    layer: cluster
    title: Pacemaker has stopped trying to fence a host
    pattern: /Too many failures to fence \S{1,200} \(\d{1,9}\), giving up/
    hints: [Too many failures to fence]
    says: Pacemaker has stopped trying to fence a host
    symptom: A failed host cannot be fenced, so nothing takes over from it.
    meaning: Each attempt failed; the lines before say why. It tries again only after a change of the cluster or of a fence device.
    now:
      - Mend the device, then `pcs stonith cleanup DEVICE`
      - destructive: <<risk.split-brain>>
        do: 'Only when the host is surely off: `pcs stonith confirm HOST`'
    prevent: Fence each node once as a trial, in a time of maintenance.
    vague: true
    source: 'Pacemaker 1.1: crmd/te_actions.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: Too many failures to fence ctl1 (11), giving up'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: Requesting to fence ctl1'

  - id: pacemaker.fencer-not-reached
    severity: warning
    layer: cluster
    title: A tool does not reach the fencer of Pacemaker
    pattern: '/^(?:stonith_admin: )?Could not connect to fencer: /'
    hints: ['Could not connect to fencer: ']
    says: a tool does not reach the fencer
    symptom: The command changes nothing.
    meaning: Pacemaker does not run on this host, or the user is neither root nor in the group haclient.
    now:
      - '`systemctl status pacemaker corosync`; repeat it with sudo'
    prevent: Run it on a member whose cluster is started.
    source: 'Pacemaker: tools/stonith_admin.c; seen with Pacemaker 3.0.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z Could not connect to fencer: Transport endpoint is not connected'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Fencer successfully connected

  - id: pacemaker.waits-for-unfencing
    severity: warning
    layer: cluster
    title: Resources are stopped until their node is unfenced
    pattern: /Stopping \S{1,200} until \S{1,200} can be unfenced/
    hints: [' can be unfenced']
    says: Resources are stopped until their node is unfenced
    symptom: Resources do not run, or not where and how it was meant.
    meaning: 'A device such as fence_scsi was added or changed, or the node came back: it must register its key before it may run anything.'
    now:
      - '`pcs stonith history show`; if the unfencing fails, look at the output of the fence agent on that node'
    prevent: Change the disks of fence_scsi with `pcs stonith update-scsi-devices`, which restarts nothing.
    source: 'Pacemaker: lib/pacemaker/pcmk_sched_fencing.c; pcs(8)'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: warning: Stopping fs until ctl1 can be unfenced'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: notice: ctl1 was unfenced'
