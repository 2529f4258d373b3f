# Parameters, files and keys that the fence agents of Pacemaker need.

signatures:
  - id: pacemaker.fence-agent-missing
    severity: warning
    layer: cluster
    title: The fence agent is not installed on this member
    pattern: "/Unknown fence agent: |fence agent '[^']{1,200}' meta-data: No such agent|Could not retrieve metadata for fencing agent|is not a known stonith agent|No stonith agents available|Agent '(?:stonith:|fence_)[^']{1,200}' is not installed|Invalid stonith agent name/"
    hints:
      - 'meta-data: No such agent'
      - 'Unknown fence agent: '
      - Could not retrieve metadata for fencing agent
      - is not a known stonith agent
      - No stonith agents available
      - "Agent 'stonith:"
      - Agent 'fence_
      - Invalid stonith agent name
    says: the fence agent is not installed on this member
    symptom: A failed host cannot be fenced, so nothing takes over from it.
    meaning: Each agent has a package of its own, such as fence-agents-ipmilan. Agents named external/… come from cluster-glue, which Red Hat does not have. pcs takes the name without `stonith:`.
    now:
      - 'Install fence-agents-all (Debian: fence-agents) on all members; `pcs stonith list`'
      - 'It is there: `fence_AGENT -o metadata` shows a missing library'
    prevent: Fence each node once as a trial, in a time of maintenance.
    source: 'Pacemaker: lib/fencing/st_client.c; pcs: stonith.py, common/reports/messages.py'
    instead: [pacemaker.no-agent]
    matches:
      - "Nov 21 12:03:04 ctl1 pacemaker-controld[8]:  error: Can't get fence agent 'fence_ilo9' meta-data: No such agent"
      - "Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: Error: Agent 'stonith:fence_virsh' is not installed or does not provide valid metadata"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: Added fence agent fence_virsh'

  - id: pacemaker.fence-plugin-unfit
    severity: warning
    layer: cluster
    title: A fence plugin of cluster-glue cannot work
    pattern: '/returned an empty hostlist|(?:passwd|hypervisor_uri) missing; check configuration|NOT executing for security purposes|found NOT to be executable|ipmitool not installed|error executing ipmitool: /'
    hints:
      - returned an empty hostlist
      - missing; check configuration
      - NOT executing for security purposes
      - found NOT to be executable
      - ipmitool not installed
      - 'error executing ipmitool: '
    says: a fence plugin of cluster-glue cannot work
    symptom: A failed host cannot be fenced, so nothing takes over from it.
    meaning: external/ipmi needs ipmitool, `hostname`, `ipaddr`, `userid`, `passwd` and mostly `interface=lanplus`; external/libvirt needs `hostlist` and `hypervisor_uri`. A plugin must be executable, and writable by root only.
    now:
      - '`stonith -t external/PLUGIN -n` lists its parameters; install what it calls on all members'
      - '`crm resource cleanup DEVICE`'
    prevent: Fence each node once as a trial, in a time of maintenance.
    source: 'cluster-glue: lib/plugins/stonith/external.c, external/ipmi, external/libvirt'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: ERROR: ipaddr, userid or passwd missing; check configuration'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: info: external/ipmi device OK.'

  - id: pacemaker.fence-call-wrong
    severity: warning
    layer: cluster
    title: A fence agent gets an option, action or device that it cannot use
    pattern: '/Parse error: Ignoring unknown option ''(?<option>[\w-]{1,60})|Failed: Unrecognised action ''(?<action>[^'']{1,40})''|Ipmitool not found or not accessible|Failed: device "(?<device>[^"]{1,200})" (?:does not exist|is not a block)/'
    hints: [Ignoring unknown option, Unrecognised action, Ipmitool not found, 'Failed: device "']
    says: the fence agent cannot use {option}{action}{device}
    instead: [database.unknown-option, haproxy.word-too-many]
    symptom: <<pacemaker.unfenced>>
    meaning: 'The option is misspelt or of another agent. The agent has no such action: fence_scsi cannot reboot. ipmitool is not installed here. A disk needs a name that is the same on all members, from /dev/disk/by-id.'
    now:
      - '`pcs stonith describe AGENT; pcs stonith config DEVICE`'
      - '`pcs stonith update DEVICE NAME=` removes an option'
    prevent: Do not create fence devices with --force.
    source: 'fence-agents: lib/fencing.py.py, fence_ipmilan.py, fence_scsi.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Parse error: Ignoring unknown option 'hostname=ctl1'"
      - '2026-11-21T12:03:04.123456789Z Failed: device "/dev/sdc" does not exist'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Success: Rebooted'

  - id: pacemaker.fence-parameter-missing
    severity: warning
    layer: cluster
    title: A fence agent is called without what it needs
    pattern: '/Failed: You have to (?:enter|set) (?<what>fence address|login name|login password|password|plug number)/'
    hints: ['Failed: You have to ']
    says: the fence agent has no {what}
    symptom: <<pacemaker.unfenced>>
    meaning: 'The device lacks ip, username or password (ipaddr, login and passwd in old agents). Plug number: the agent needs the name that the host has on the device, from pcmk_host_map.'
    now:
      - '`pcs stonith describe fence_AGENT; pcs stonith config DEVICE`'
      - "`pcs stonith update DEVICE NAME=VALUE`; for plugs `pcmk_host_map='ctl1:PLUG1;ctl2:PLUG2'`"
    prevent: Do not create fence devices with --force.
    source: 'fence-agents: lib/fencing.py.py'
    matches:
      - 'Nov 21 12:03:04 ctl1 fence_ipmilan[4711]: Failed: You have to enter fence address'
      - '2026-11-21T12:03:04.123456789Z ERROR:root:Failed: You have to enter plug number or machine identification'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Status: ON'

  - id: pacemaker.fence-value-wrong
    severity: warning
    layer: cluster
    title: A fence agent refuses the value of an option
    pattern: '/Failed: (?:You have to enter a valid choice for (?<option>[\w-]{1,60})|The value you have entered for (?<number>[\w-]{1,60}) is not a valid)/'
    hints: [You have to enter a valid choice for, The value you have entered for]
    says: the fence agent refuses the value of {option}{number}
    symptom: The device does not start, and fences nobody.
    meaning: 'Times of the agent, such as power_timeout and delay, are bare seconds: only the `pcmk_` options take a unit. A choice is written in full, as the message lists it: `privlvl=administrator`, not admin.'
    now:
      - '`pcs stonith update DEVICE NAME=VALUE`; `pcs stonith cleanup DEVICE`'
    prevent: Try the agent by hand with `--action=status` first.
    source: 'fence-agents: lib/fencing.py.py; seen with fence-agents 4.16.0'
    audit: [PE35]
    matches:
      - '2026-12-27 12:45:08,418 ERROR: Failed: The value you have entered for --power-timeout is not a valid time in seconds'
      - "2026-12-27 12:45:04,060 ERROR: Failed: You have to enter a valid choice for --privlvl from the valid values: ['callback', 'user', 'operator', 'administrator']"
    nearMisses:
      - '2026-12-27 12:44:58,553 ERROR: Failed: You have to enter fence address'

  - id: pacemaker.fence-file-missing
    severity: warning
    layer: cluster
    title: The fence agent cannot read its key or write its log
    pattern: '/Failed: Identity file |Failed: Unable to create file /'
    hints: ['Failed: Identity file ', 'Failed: Unable to create file ']
    says: the fence agent cannot read its key or write its log
    symptom: A failed host cannot be fenced, so nothing takes over from it.
    meaning: '`identity_file` or the directory of `debug_file` is missing on this member. A device may run on any member.'
    now:
      - Copy the key to all members, for root; then `pcs stonith cleanup DEVICE`
    prevent: Fence each node once as a trial, in a time of maintenance.
    source: 'fence-agents: lib/fencing.py.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: Failed: Identity file /root/.ssh/fence does not exist'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: Identity file /root/.ssh/fence is used'

  - id: pacemaker.fence-scsi-no-disks
    severity: warning
    layer: cluster
    title: fence_scsi finds no disks that take reservations
    pattern: '/Failed: No devices found|Cannot get shared devices|Cannot get registration keys on device|Cannot get reservation key on device|unable to parse output of corosync-cmapctl or node does not exist/'
    hints:
      - 'Failed: No devices found'
      - Cannot get shared devices
      - Cannot get registration keys on device
      - Cannot get reservation key on device
      - unable to parse output of corosync-cmapctl or node does not exist
    says: fence_scsi finds no disks that take reservations
    symptom: A failed host cannot be fenced, so nothing takes over from it.
    meaning: Without `devices` it takes only shared volume groups. The disks must support SCSI-3 persistent reservations, which plain virtual disks do not. The node must be named as in corosync.conf.
    now:
      - '`sg_persist --in --report-capabilities --device=DISK` on each member'
      - '`pcs stonith update DEVICE devices=/dev/disk/by-id/DISK`; that may restart resources'
    prevent: Fence each node once as a trial, in a time of maintenance.
    source: 'fence-agents: agents/scsi'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: Failed: No devices found'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: No devices found in the list of exclusions'

  - id: pacemaker.fence-scsi-key
    severity: critical
    layer: cluster
    title: Unfencing failed, or fence_scsi or fence_mpath has no usable key
    pattern: '/Failed: Cannot open file "\S{0,60}fence_(?:scsi|mpath)\.(?:key|dev)|Failed: (?:nodename or key is required|keys cannot be same)|Unfencing of (?<peer>\S{1,100}) by \S{1,100} failed/'
    hints:
      - fence_scsi.key
      - fence_scsi.dev
      - fence_mpath.dev
      - fence_mpath.key
      - nodename or key is required
      - keys cannot be same
      - 'Unfencing of '
    says: unfencing failed, or the fence agent has no usable key ({peer})
    symptom: Resources do not start on the host, or it cannot be fenced.
    meaning: 'The host is not registered at the shared disks, as it was never unfenced: the device lacks `meta provides=unfencing`, or `pcmk_host_list` does not have the node names. Or the disks take no SCSI-3 reservations, or SELinux forbids the key file.'
    now:
      - '`pcs stonith update DEVICE pcmk_host_list="HOSTS" meta provides=unfencing`'
      - '`sg_persist --in --read-keys --device=DISK` must show one key for each member'
    prevent: Name the disks by /dev/disk/by-id.
    source: 'fence-agents: agents/scsi/fence_scsi.py; https://github.com/ClusterLabs/fence-agents/issues/62'
    matches:
      - 'Nov 21 12:03:04 ctl1 fence_scsi[812]: Failed: Cannot open file "/var/run/cluster/fence_scsi.key"'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]: error: Unfencing of ctl1 by ctl1 failed (Error) with exit status 1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]: notice: ctl1 was unfenced by ctl1 at the request of ctl2'
