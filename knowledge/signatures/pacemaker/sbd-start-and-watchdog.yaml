# The start of SBD, its watchdog and self-fencing.

signatures:
  - id: sbd.started-by-hand
    severity: warning
    layer: cluster
    title: SBD cannot be started or stopped by itself
    pattern: /sbd\.service may be requested by dependency only/
    hints: [sbd.service may be requested by]
    instead: [host.unit-not-by-hand]
    says: systemd refuses to start or stop SBD alone
    symptom: SBD stays as it was.
    meaning: The unit starts and stops with Corosync only.
    now:
      - '`systemctl enable sbd`, then restart the cluster on this host: `pcs cluster stop; pcs cluster start`'
      - That moves its resources away; first see with `corosync-quorumtool` that the others keep quorum
    prevent: Restart one member after the other.
    source: 'sbd: src/sbd.service.in'
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to restart sbd.service: Operation refused, unit sbd.service may be requested by dependency only (it is configured to refuse manual start/stop).'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Started sbd.service

  - id: sbd.start-too-slow
    severity: critical
    layer: cluster
    title: systemd gives up on SBD before it has started
    pattern: /sbd\.service:? [Ss]tart operation timed out/
    hints:
      - 'sbd.service: start operation timed out'
      - 'sbd.service: Start operation timed out'
      - sbd.service start operation timed out
    says: SBD did not start in time
    instead: [host.start-too-slow]
    symptom: Corosync runs, Pacemaker does not start, often after the host was fenced.
    meaning: SBD_DELAY_START waits for msgwait or the given time, and that is longer than systemd waits (90 s). Or SBD waits for its disk, as when iSCSI is not logged in.
    now:
      - '`sbd -d DEVICE dump`: is the disk there, and how long is msgwait'
      - '`systemctl edit sbd`: `[Service]`, `TimeoutStartSec=` well above SBD_DELAY_START; start the cluster again'
    prevent: Raise the timeout of the unit together with the delay.
    source: 'sbd: sbd.sysconfig; https://github.com/ClusterLabs/sbd/pull/39'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[812]: sbd.service: start operation timed out. Terminating.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[812]: mariadb.service: start operation timed out. Terminating.'

  - id: pacemaker.waits-for-sbd
    severity: info
    layer: cluster
    title: Pacemaker waits for SBD before it starts
    pattern: /Waiting for startup-trigger from SBD/
    hints: [Waiting for startup-trigger from SBD]
    says: Pacemaker waits for SBD before it starts
    symptom: Resources do not start or move.
    meaning: For a moment that is ordinary. If it stays, sbd does not run, or has SBD_PACEMAKER=no, or SBD_SYNC_RESOURCE_STARTUP differs from what Pacemaker assumes.
    now:
      - "`systemctl status sbd; grep -E 'PACEMAKER|SYNC' /etc/sysconfig/sbd /etc/default/sbd`"
    prevent: Set SBD_SYNC_RESOURCE_STARTUP in the file.
    source: 'Pacemaker: daemons/pacemakerd/pacemakerd.c'
    audit: [PC44]
    noise: true
    matches:
      - '2026-11-21T12:03:04.123456789Z pacemakerd: notice: Waiting for startup-trigger from SBD.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z pacemakerd: notice: Starting Pacemaker 2.1.7'

  - id: sbd.option-wrong
    severity: warning
    layer: cluster
    title: A setting of SBD is refused
    pattern: '/You can specify up to 3 devices|Invalid device line: |Failed to parse timeout-action|Set SBD_PACEMAKER=yes to allow resource startup syncing|Shared disk functionality not supported|Failed to sync resource-startup as SBD was built/'
    hints:
      - You can specify up to 3 devices
      - 'Invalid device line: '
      - Failed to parse timeout-action
      - Set SBD_PACEMAKER=yes to allow resource startup syncing
      - Shared disk functionality not supported
      - Failed to sync resource-startup as SBD was built
    says: a setting of SBD is refused
    symptom: SBD does not start, or Pacemaker waits for it for ever.
    meaning: SBD_DEVICE takes up to three disks, parted by semicolons. SBD_TIMEOUT_ACTION is such as `flush,reboot`. SBD_SYNC_RESOURCE_STARTUP needs SBD_PACEMAKER=yes and a Pacemaker that knows it.
    now:
      - 'Correct /etc/sysconfig/sbd (Debian: /etc/default/sbd) on all members'
    prevent: The same file on all members.
    source: 'sbd: src/sbd-inquisitor.c'
    audit: [PC44]
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: You can specify up to 3 devices via the -d option.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: Using 3 devices'

  - id: sbd.no-watchdog
    severity: critical
    layer: cluster
    title: SBD cannot open its watchdog
    pattern: /Cannot open watchdog device:? '?(?<device>\/[\w/]+)/
    hints: [Cannot open watchdog device]
    programs: /sbd/
    says: '{device} cannot be opened'
    symptom: SBD does not start, and with it the cluster on this member.
    meaning: 'No such file: no driver is loaded, or the virtual machine has no watchdog. Busy: systemd (RuntimeWatchdogSec) or Corosync (`watchdog_device: off` under `resources`) holds it.'
    now:
      - '`ls -l /dev/watchdog*; fuser -v /dev/watchdog*; sbd query-watchdog`. Do not read or write the device by hand: that can reset the host'
      - Load the driver of the hardware (`modprobe iTCO_wdt`, `ipmi_watchdog`, `i6300esb`); softdog does not help when the kernel hangs
    prevent: Name the driver in /etc/modules-load.d/.
    source: 'SBD: src/sbd-watchdog.c; https://github.com/ClusterLabs/crmsh/issues/236'
    matches:
      - "Nov 21 12:03:04 ctl1 sbd[4711]: error: watchdog_init_fd: Cannot open watchdog device '/dev/watchdog': Device or resource busy (16)"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 sbd[4711]: notice: watchdog_init: Using watchdog device '/dev/watchdog'"

  - id: sbd.watchdog-refuses
    severity: warning
    layer: cluster
    title: The watchdog does not take what SBD asks of it
    pattern: /Please validate your watchdog configuration|isn't a valid watchdog-device|Watchdog write failure|Watchdog device must be configured|Should provide valid watchdog device/
    hints:
      - Please validate your watchdog configuration
      - isn't a valid watchdog-device
      - Watchdog write failure
      - Watchdog device must be configured
      - Should provide valid watchdog device
    says: the watchdog does not take what SBD asks of it
    symptom: SBD does not start, and so neither does the cluster on this host.
    meaning: The host has no watchdog, SBD_WATCHDOG_DEV names something else, or the driver does not take a timeout so short.
    now:
      - '`sbd query-watchdog`; give a virtual machine a watchdog, or load the driver of the hardware (last resort: softdog)'
      - 'Without a disk: raise stonith-watchdog-timeout first, to twice the new SBD_WATCHDOG_TIMEOUT, then that on all members'
      - With disks the timeout is in their header (`sbd -d DISK dump`); make them anew only with the cluster stopped
    prevent: Load the driver by /etc/modules-load.d.
    source: 'sbd: src/sbd-watchdog.c; crmsh: bootstrap.py, watchdog.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: error: Please validate your watchdog configuration!'
    nearMisses:
      - "Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: Using watchdog device '/dev/watchdog'"

  - id: pcs.watchdog-unfit
    severity: warning
    layer: cluster
    title: SBD is not given a watchdog that it can use
    pattern: /Watchdog '(?<device>[^']{1,60})' (?:does not exist on node|is not supported)|Failed to set watchdog timer to \d+ seconds/
    hints: [Watchdog ', Failed to set watchdog timer]
    says: the watchdog does not do ({device})
    symptom: SBD does not start, and the cluster not without it.
    meaning: The host has no watchdog, or only softdog, which pcs refuses. Or the device does not take a timeout as short as SBD_WATCHDOG_TIMEOUT.
    now:
      - '`sbd query-watchdog`; give a virtual machine the watchdog i6300esb'
      - 'For a test only: load softdog and add `--no-watchdog-validation`'
    prevent: Load the driver at boot, in /etc/modules-load.d.
    source: 'pcs: pcs/common/reports/messages.py; sbd: src/sbd-watchdog.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Watchdog '/dev/watchdog' does not exist on node 'ctl2'"
    nearMisses:
      - "Mar  4 09:12:44 ctl2 sbd[2210]: notice: Using watchdog device '/dev/watchdog'"

  - id: pacemaker.watchdog-device-ignored
    severity: warning
    layer: cluster
    title: Pacemaker ignores the fence device for the watchdog
    pattern: /Ignoring watchdog fence device (?:without|with unknown agent|named)/
    hints: ['Ignoring watchdog fence device ']
    says: the fence device for the watchdog is ignored
    symptom: It does not limit which nodes fence themselves by their watchdog.
    meaning: The resource must have the id `watchdog` and the agent fence_watchdog, no other resource may have that id, and stonith-watchdog-timeout must be set.
    now:
      - '`pcs stonith config; pcs property config`; make it anew as `pcs stonith create watchdog fence_watchdog pcmk_host_list=NODES`'
    prevent: SBD without a disk on all members needs no such device.
    source: 'Pacemaker: daemons/fenced/fenced_commands.c'
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemaker-fenced[58]: error: Ignoring watchdog fence device without stonith-watchdog-timeout set.'
    nearMisses:
      - "Dec 27 13:02:12 ctl1 pacemaker-fenced[58]: notice: Added 'watchdog' to device list (1 active device)"

  - id: sbd.timeout-property-refused
    severity: warning
    layer: cluster
    title: pcs refuses stonith-watchdog-timeout
    pattern: /can only be unset or set to 0 while|must be greater than SBD watchdog timeout/
    hints: [can only be unset or set to 0 while, must be greater than SBD watchdog timeout]
    says: pcs refuses stonith-watchdog-timeout
    symptom: The property is not set.
    meaning: It is only for SBD without a disk, which must be enabled and running on all members first. It must be longer than SBD_WATCHDOG_TIMEOUT.
    now:
      - '`pcs stonith sbd status`; after `pcs stonith sbd enable` the whole cluster must be stopped and started, with all resources'
      - Then set it to twice SBD_WATCHDOG_TIMEOUT; with a disk leave it unset
    prevent: Never force this property.
    source: 'pcs: common/reports/messages.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: Error: stonith-watchdog-timeout can only be unset or set to 0 while SBD is disabled, use --force to override'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: SBD is enabled'

  - id: pacemaker.watchdog-timeout-unfit
    severity: critical
    layer: cluster
    title: stonith-watchdog-timeout does not fit SBD
    pattern: /-watchdog-timeout (?:(?:is )?configured \([^)]*\) but SBD (?:is )?not active|\([^)]*\) (?:is )?too short)/
    hints: [but SBD is not active, ) is too short (must be, but SBD not active, ) too short (must be]
    says: 'Pacemaker stops: its watchdog timeout does not fit SBD'
    symptom: Pacemaker stops on this member right after its start.
    meaning: The property is set and sbd does not run on this member, or it is not longer than SBD_WATCHDOG_TIMEOUT.
    now:
      - '`systemctl is-enabled sbd; grep WATCHDOG /etc/sysconfig/sbd` (Debian: /etc/default/sbd)'
      - '`systemctl enable sbd; pcs cluster stop; pcs cluster start` here: sbd starts only with Corosync'
      - 'Too short: `pcs property set stonith-watchdog-timeout=SECONDS`, twice SBD_WATCHDOG_TIMEOUT'
    prevent: Enable SBD on every member before the property is set.
    source: 'Pacemaker: lib/common/watchdog.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z emerg: Shutting down: stonith-watchdog-timeout is configured (10000ms) but SBD is not active'
      - '2026-11-21T12:03:04.123456789Z emerg: Shutting down: stonith-watchdog-timeout (2000ms) is too short (must be greater than 5000ms)'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: emerg: Shutting down: stonith-watchdog-timeout configured (10s) but SBD not active'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: emerg: Shutting down: stonith-watchdog-timeout (3s) too short (must be >5000ms)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: notice: Watchdog will be used via SBD if fencing is required and stonith-watchdog-timeout is nonzero'

  - id: sbd.cluster-unhealthy
    severity: warning
    layer: cluster
    title: SBD takes this member for unhealthy
    pattern: '/(?:pcmk|cluster) health check: UNHEALTHY/'
    hints: ['health check: UNHEALTHY']
    says: SBD takes this member for unhealthy
    symptom: The host resets itself unless it still has most of its disks.
    meaning: It lost its quorum, or Corosync or Pacemaker ended. Without a disk, two nodes need a quorum device, or the loss of one resets the other.
    now:
      - Read Corosync before it; `corosync-quorumtool -s`
    prevent: Three votes; stop the cluster with `pcs cluster stop`.
    source: 'sbd: src/sbd-inquisitor.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: warning: inquisitor_child: pcmk health check: UNHEALTHY'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-fenced[1810]: notice: inquisitor_child: Servant pcmk is healthy (age: 0)'

  - id: sbd.self-fence
    severity: critical
    layer: cluster
    title: SBD resets this host
    pattern: '/Rebooting system: (?<why>.*)/'
    hints: ['Rebooting system: ']
    programs: /sbd/
    says: SBD resets this host ({why})
    symptom: What it ran starts elsewhere.
    meaning: 'Mostly it lost its quorum and its disk, or another member asked for its death. Else Pacemaker or Corosync on it stopped answering. Without a disk, two nodes need a quorum device: else the survivor reboots too.'
    now:
      - "Corosync's lines before it: link or token lost?"
      - 'If not: a paused virtual machine or a slow disk outlasted the watchdog timeout; `sbd -d DEVICE dump`, or SBD_WATCHDOG_TIMEOUT'
      - '`sbd -d DEVICE list`: a message that was left stops the next start: `sbd -d DEVICE message LOCAL clear`'
    prevent: Shared disk over other paths than the cluster network; three disks or a quorum device.
    source: 'SBD: src/sbd-common.c, sbd-inquisitor.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 sbd[77]: emerg: do_exit: Rebooting system: reboot'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sbd[77]: info: main: SBD ready'
