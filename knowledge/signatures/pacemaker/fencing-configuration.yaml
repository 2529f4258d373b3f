# Fence devices, levels and properties in Pacemaker.

signatures:
  - id: pacemaker.no-stonith
    severity: critical
    layer: cluster
    title: Pacemaker does not start anything without fencing
    pattern: /Resource start-up disabled since no (?:STONITH|fencing) resources have been defined|[Nn]o stonith devices and stonith-enabled is not false|Either configure some or disable (?:STONITH|fencing)|Clusters with shared data need (?:STONITH|fencing) to ensure/
    hints:
      - Clusters with shared data need
      - Either configure some or disable
      - Resource start-up disabled
      - no stonith devices and
      - No stonith devices and
    says: 'Pacemaker starts nothing: no fencing device'
    ends:
      pattern: /Added '[^']{1,100}' to (?:the )?device list|Initiating start operation /
      hints: [Initiating start operation, ' device list']
    symptom: No resource is started, and none is recovered after a failure.
    meaning: stonith-enabled is true and no device is defined.
    now:
      - destructive: <<risk.split-brain>>
        do: '`pcs stonith create ...` for every host; only on a test cluster without shared data: `pcs property set stonith-enabled=false`'
    prevent: Fencing is part of the first set-up.
    source: 'Pacemaker: lib/pengine/unpack.c'
    audit: [PC02]
    matches:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[7]:  error: NOTE: Clusters with shared data need STONITH to ensure data integrity'
      - '2026-11-21T12:03:04.123456789Z error: Either configure some or disable STONITH with the stonith-enabled option'
      - 2026-11-21T12:03:04.123456789Z No stonith devices and stonith-enabled is not false
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[812]:  error: Resource start-up disabled since no STONITH resources have been defined'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[812]:  notice: No resources found'

  - id: pacemaker.no-fence-devices
    severity: info
    layer: cluster
    title: The cluster has no fence devices
    pattern: /^NO stonith devices configured/
    hints: [NO stonith devices configured]
    says: no fence device is configured
    symptom: While stonith-enabled is true, no resource starts. While it is false, two hosts may run one resource.
    meaning: A new cluster has none.
    now:
      - '`pcs stonith list`; `pcs stonith create ...` for every host'
    prevent: Fencing is part of the first set-up.
    source: 'risuorg/risu: plugins for Pacemaker; pcs: messages of `pcs stonith`'
    matches:
      - 2026-11-21T12:03:04.123456789Z NO stonith devices configured
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 2 stonith devices configured

  - id: pacemaker.setting-needs-fencing
    severity: warning
    layer: cluster
    title: A setting needs fencing, and fencing is switched off
    pattern: /fencing but fencing is disabled|'stop' because fencing is disabled|stonith-enabled=false makes no sense|because 'fence' is not valid when fencing is disabled/
    hints:
      - fencing but fencing is disabled
      - "'stop' because fencing is disabled"
      - stonith-enabled=false makes no sense
      - because 'fence' is not valid when fencing is disabled
    says: a setting needs fencing, and fencing is switched off
    symptom: Resources do not run, or not where and how it was meant.
    meaning: '`on-fail=fence`, `requires=fencing` and `no-quorum-policy=suicide` do nothing with stonith-enabled=false. Guides for DLM and GFS2 set them, because DLM and GFS2 cannot work without fencing.'
    now:
      - Make fence devices, try them, then `pcs property set stonith-enabled=true`; or remove the setting
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker 3.0: `crm_verify`; lib/pengine/complex.c, utils.c'
    audit: [PC01]
    matches:
      - "Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: error: Resetting no-quorum-policy to 'stop' because fencing is disabled"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: debug: STONITH of failed nodes is disabled'

  - id: pacemaker.unseen-nodes-not-fenced
    severity: info
    layer: cluster
    title: Pacemaker takes nodes that it has never seen for off
    pattern: '/Blind faith: not fencing unseen nodes/'
    hints: ['Blind faith: not fencing unseen nodes']
    says: Pacemaker takes nodes that it has never seen for off
    symptom: A resource may run twice.
    meaning: '`startup-fencing` is false, or fencing is switched off altogether. It is no cause of a failure.'
    now:
      - 'With shared data: make fence devices, and leave `startup-fencing` at true'
    prevent: Fencing.
    source: 'Pacemaker 3.0: `crm_verify`'
    audit: [PE03]
    noise: true
    matches:
      - '2026-11-21T12:03:04.123456789Z warning: Blind faith: not fencing unseen nodes'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z debug: Unseen nodes will be fenced'

  - id: pcs.last-fence-device
    severity: info
    layer: cluster
    title: pcs keeps the last fence device
    pattern: /Requested action leaves the cluster with no enabled means to fence/
    hints: [no enabled means to fence]
    says: the cluster would be without fencing
    symptom: The command changes nothing.
    meaning: Without a device no failure is recovered.
    now:
      - destructive: <<risk.split-brain>>
        do: Make the new device first; on a test cluster add `--force`
    prevent: Change devices with `pcs stonith update`.
    source: 'pcs: pcs/common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Requested action leaves the cluster with no enabled means to fence nodes'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Deleting Resource - bmc1

  - id: pacemaker.no-device
    severity: critical
    layer: cluster
    title: The cluster finds no fence device for a host
    pattern: '/Operation ''?(?:reboot|off)''? (?:of|targeting) (?<victim>\S{1,100}) .{0,200}(?:: |\()No (?:such|fence) device|Peer (?<peer>\S{1,100}) was not terminated .{0,200}: No (?:such|fence) device|No devices found in cluster to fence (?<lost>[^\s,]{1,100})|Couldn''t fence (?<asked>[^\s:]{1,100}): No (?:such|fence) device/'
    hints: [No devices found in cluster, (No fence device), ': No such device', ': No fence device']
    instead: [pacemaker.fencing-failed]
    says: nobody can fence {peer}{lost}{asked}{victim}
    symptom: 'Nothing takes over from a dead host: the cluster waits.'
    meaning: No fence device was made, none has this host in its list (pcmk_host_list, pcmk_host_map), or the one that has it cannot start. The names must be those of `crm_node -l`, not addresses or other spellings.
    now:
      - '`stonith_admin -l HOST; pcs stonith config; pcs stonith status`'
      - 'Other names at the device: `pcs stonith update DEVICE pcmk_host_map="NODE1:PLUG1;NODE2:PLUG2"`'
      - destructive: <<risk.split-brain>>
        do: 'Is the host certainly off? Only then: `stonith_admin --confirm HOST`'
    prevent: A device for every host, with names as `crm_node -l` has them; test each.
    source: 'Pacemaker: daemons/fenced/fenced_remote.c'
    audit: [IH13]
    matches:
      - "Nov 21 12:03:04 ctl1 pacemaker-fenced[97]: error: Operation 'reboot' targeting ctl3 by unknown node for pacemaker-controld.280@ctl1: Error occurred (No fence device)"
      - "2026-11-21T12:03:04.123456789Z stonith_admin: Couldn't fence ctl9: No such device"
      - '2026-11-21T12:03:04.123456789Z Peer db1 was not terminated (reboot) by <anyone> for db3: No such device (ref=3fa7c5d0)'
      - 'Mar  4 09:12:44 ctl2 crmd[2210]:  warning: No devices found in cluster to fence ctl3, giving up'
      - 'Nov 21 12:03:04 ctl1 stonith-ng[812]: error: Operation reboot of ctl2 by <no-one> for crmd.911@ctl1.1a2b3c4d: No such device'
    nearMisses:
      - |-
        Nov 21 12:03:02 ctl1 pacemaker-fenced[97]: error: Operation 'reboot' [338] targeting ctl2 using fence-ctl2 returned 1
        Nov 21 12:03:04 ctl1 pacemaker-fenced[97]: notice: Couldn't find anyone to fence (reboot) ctl2 using any device
      - "Nov 21 12:03:04 ctl1 pacemaker-fenced[97]: notice: Requesting that ctl1 perform 'reboot' action targeting ctl2"

  - id: pacemaker.device-not-for-host
    severity: info
    layer: cluster
    title: A fence device does not count for a host
    pattern: /(?<device>[\w.-]{1,100}) (?:can not|is not eligible to) fence (?:\(\w+\) )?(?<peer>[\w.-]{1,100})/
    hints: [' can not fence ', ' is not eligible to fence ']
    says: '{device} does not count for {peer}'
    symptom: None if another device counts for it; else the host cannot be fenced.
    meaning: 'Ordinary when each host has its own device. Static-list: the name is not in `pcmk_host_list` or `pcmk_host_map`. Dynamic-list: the device knows the host by another name.'
    now:
      - '`stonith_admin -l HOST` must list a device'
      - Write the name of `crm_node -l` into `pcmk_host_map="NODE:PLUG"`
    prevent: Fence each node once as a trial.
    source: 'Pacemaker: daemons/fenced/fenced_commands.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z notice: f1 can not fence (reboot) node2: static-list'
      - '2026-11-21T12:03:04.123456789Z notice: f1 is not eligible to fence (reboot) node2: static-list'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z notice: f1 is eligible to fence (reboot) node2: static-list'

  - id: pacemaker.device-not-for-node
    severity: info
    layer: cluster
    title: A fence device does not stand for the host that is to be fenced
    pattern: '/(?<device>\S{1,200}) (?:can not|is not eligible to) fence .{0,200}: (?:static-list|dynamic-list|status)/'
    hints: [' can not fence ', ' is not eligible to fence ']
    says: '{device} does not know the host'
    symptom: None while another device can fence it.
    meaning: 'With one device for each host that is ordinary. If all say so: static-list means that `pcmk_host_list` or `pcmk_host_map` lacks the name of the node, dynamic-list that the device calls it otherwise.'
    now:
      - '`crm_node -l; pcs stonith config`; `pcs stonith update DEVICE pcmk_host_map="NODE1:PLUG1;NODE2:PLUG2"`'
    prevent: A map or list in every device.
    source: 'Pacemaker: daemons/fenced/fenced_commands.c'
    noise: true
    matches:
      - '2026-11-21T12:03:04.123456789Z stonith-ng: notice: vc can not fence (reboot) ctl2: dynamic-list'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z stonith-ng: notice: vc can fence (reboot) ctl2: static-list'

  - id: pacemaker.fence-list-failed
    severity: warning
    layer: cluster
    title: A fence device cannot tell which hosts it has
    pattern: /Assuming \S{1,200} cannot fence \S{1,200} (?:because|\(status)|Disabling port list queries for/
    hints: [' cannot fence ', Disabling port list queries for]
    says: a fence device cannot tell which hosts it has
    symptom: A failed host cannot be fenced, so nothing takes over from it.
    meaning: Without `pcmk_host_list` or `pcmk_host_map` Pacemaker asks the device. Its login failed or took too long, so it counts as unable to fence anyone.
    now:
      - '`pcs stonith update DEVICE pcmk_host_map="NODE1:PLUG1;NODE2:PLUG2"`; `fence_AGENT OPTIONS --action=list` shows the error'
    prevent: Fence each node once as a trial, in a time of maintenance.
    source: 'Pacemaker: daemons/fenced/fenced_commands.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: warning: Assuming vc cannot fence ctl1 because list returned error code 1'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: ipmi2 can not fence (reboot) ctl1: static-list'

  - id: pacemaker.fence-level-device-missing
    severity: warning
    layer: cluster
    title: A fencing level names a device or node that is not there
    pattern: /Requested device '[^']{1,200}' is not available|Invalid fencing target in element|Invalid level for \S{1,200} in element|Stonith resource\(s\) .{0,200} do not exist/
    hints:
      - Requested device '
      - Invalid fencing target in element
      - 'Invalid level for '
      - 'Stonith resource(s) '
    says: a fencing level names a device or node that is not there
    symptom: A failed host cannot be fenced, so nothing takes over from it.
    meaning: The device was renamed, deleted or disabled. With levels, only the devices in them are used for that node.
    now:
      - '`pcs stonith level; pcs stonith level verify`; make the level anew'
    prevent: Fence each node once as a trial, in a time of maintenance.
    source: 'Pacemaker: daemons/fenced; pcs: common/reports/messages.py'
    matches:
      - "Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: error: Requested device 'pdu1' is not available"
    nearMisses:
      - "Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: Requesting that ctl2 perform 'off' action using pdu1"

  - id: pacemaker.fence-timeout-too-low
    severity: warning
    layer: cluster
    title: stonith-timeout is too short for the fence device
    pattern: /is too low, raise the duration to/
    hints: ['is too low, raise the duration to']
    says: stonith-timeout is too short for the fence device
    symptom: A failed host cannot be fenced, so nothing takes over from it.
    meaning: The fencing is given up before the device can have finished.
    now:
      - '`pcs property set stonith-timeout=SECONDS`, with the time in the message or more'
    prevent: Fence each node once as a trial, in a time of maintenance.
    source: 'Pacemaker 1.1.12: fencing/commands.c'
    audit: [PC15]
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: error: stonith-timeout duration 20 is too low, raise the duration to 60 seconds'
    nearMisses:
      - "Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: Total timeout set to 60 for peer's fencing of ctl1"

  - id: pacemaker.fence-action-parameter
    severity: warning
    layer: cluster
    title: A fence device has the parameter action
    pattern: /which should never be specified in configuration|\(see stonith-action cluster property instead\)|stonith option 'action' is deprecated/
    hints: [should never be specified in conf, (see stonith-action cluster, option 'action' is deprecated]
    says: a fence device has the parameter action
    symptom: The device may do another thing than Pacemaker asks for.
    meaning: Old guides set `action=reboot`. Pacemaker chooses the action itself.
    now:
      - '`pcs stonith update DEVICE action=`; for off in place of reboot: `pcs property set stonith-action=off`'
    prevent: Fence each node once as a trial, in a time of maintenance.
    source: 'Pacemaker: daemons/fenced/fenced_commands.c'
    audit: [PC04]
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: stonith option 'action' is deprecated and might be removed in a future release, therefore it should not be used, use 'pcmk_off_action', 'pcmk_reboot_action' instead, use --force to override"
      - "Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: warning: ipmi1 has 'action' parameter, which should never be specified in configuration"
    nearMisses:
      - "Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: Added 'ipmi1' to device list"
