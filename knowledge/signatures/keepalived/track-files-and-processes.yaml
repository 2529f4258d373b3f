# Files, processes and interfaces that Keepalived tracks.

signatures:
  - id: keepalived.file-holds-fault
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: A tracked file keeps the instance in FAULT
    pattern: /tracked file (?<name>[^\s'"]{1,200}) (?:now FAULT state|has status)/
    hints: ['tracked file ']
    says: the tracked file {name} holds an instance in FAULT
    symptom: This host does not take the address.
    meaning: 'The file has a number other than 0: somebody took the host out for maintenance, or a script wrote a failure.'
    now:
      - '`cat FILE`; when the host is well again: `echo 0 > FILE`'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1): tracked file maint now FAULT state'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: track file directory for maint does not exist - removing'

  - id: keepalived.file-not-tracked
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived does not watch a file
    pattern: /track file directory for (?<name>[^\s'"]{1,200}) does not exist|track file \S{1,80} not found, ignoring|Unable to initialise track file|is read only or cannot be monitored/
    hints:
      - 'track file directory for '
      - ' not found, ignoring'
      - Unable to initialise track file
      - is read only or cannot be monitored
    says: Keepalived does not watch a file
    symptom: <<keepalived.address-stays>>
    meaning: Its directory is missing at the start (/run is empty after a boot), or no track_file block of that name stands above the instance.
    now:
      - Make the directory before Keepalived starts; define the block above the instance
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: track file directory for maint does not exist - removing'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - the kernel does not support proc events - track_process will not work'

  - id: keepalived.tracker-empty
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    audit: [KA54]
    title: A tracked process or file is not named
    pattern: /track process '(?<name>[^']{1,80})' process name not specified|No file set for track_file (?<file>\S{1,80})/
    hints: [process name not specified, No file set for track_file]
    says: '{name}{file} has nothing to track'
    symptom: The address stays on a host whose service died.
    meaning: 'The name of the block is only a label: `vrrp_track_process` needs a line `process`, and `track_file` a line `file`.'
    now:
      - Add `process haproxy` or `file PATH`; `systemctl reload keepalived`
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/vrrp/vrrp_parser.c, keepalived/trackers/track_file.c; seen with Keepalived 2.3.3'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 15) track process 'p' process name not specified"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 15) No file set for track_file f - ignoring'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 10) (VI_1) track process haproxy not found, ignoring...'

  - id: keepalived.no-process-events
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: The kernel does not tell Keepalived of processes
    pattern: /track_process not available - is CONFIG_PROC_EVENTS|the kernel does not support proc events|track process not supported by kernel/
    hints:
      - track_process not available - is CONFIG_PROC_EVENTS
      - the kernel does not support proc events
      - track process not supported by kernel
    says: the kernel does not tell Keepalived of processes
    symptom: 'vrrp_track_process sees nothing: the address does not follow the service.'
    meaning: The kernel lacks CONFIG_PROC_EVENTS, or Keepalived runs in a container.
    now:
      - 'Take a vrrp_script: `script "/usr/bin/pgrep -x NAME"`'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - the kernel does not support proc events - track_process will not work'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to create vrrp_notify fifo /run/lb/notify'

  - id: keepalived.process-gone
    severity: warning
    layer: cluster
    title: A process that Keepalived tracks is not there
    pattern: /Quorum lost for tracked process (?<name>\S+)|\(tracked process (?<down>\S{1,80}) quorum not achieved|Failed to set(?:\/clear)? process event listen/
    hints: [for tracked process, process event listen, quorum not achieved]
    says: Keepalived does not see the process {name}{down}
    symptom: This host gives the address away, or never takes it.
    meaning: 'The process has ended, is hidden by `hidepid` on /proc, or has another name than `process` says: without `full_command` that is the bare name. "process event listen": in a container, or on a kernel without CONFIG_PROC_EVENTS, processes cannot be tracked.'
    now:
      - '`pgrep -x NAME`; start the service, or correct the name'
      - 'Where processes cannot be tracked: a vrrp_script in its place'
    prevent: A check that asks the service.
    source: 'Keepalived: core/track_process.c, vrrp/vrrp_track.c'
    audit: [KA60]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) entering FAULT state (tracked process proxy quorum not achieved)'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Quorum lost for tracked process proxy'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Failed to set/clear process event listen - errno 111 - Connection refused'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Quorum gained for tracked process proxy'

  - id: keepalived.tracked-interface-missing
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: A tracked interface does not exist
    pattern: /tracked interface (?<name>[^\s'"]{1,200}) doesn't exist|which doesn't currently exist - will use if created/
    hints: ['tracked interface ', which doesn't currently exist - will use if created]
    says: a tracked interface does not exist
    symptom: Keepalived ends, or the instance stays in FAULT.
    meaning: The file was copied from a host with other interface names, or the interface (a VLAN, bridge or tunnel) is made after Keepalived starts.
    now:
      - '`ip -br link`; correct the name. If it comes later: `dynamic_interfaces` in global_defs'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) tracked interface eth2 doesn't exist"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Ignoring track_interface eth0 since own interface'

  - id: keepalived.own-interface-tracked
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: An instance tracks its own interface
    pattern: /Ignoring track_interface (?<name>[^\s'"]{1,200}) since own interface/
    hints: ['Ignoring track_interface ']
    says: an instance tracks its own interface
    symptom: None.
    meaning: The interface of an instance is always tracked. This is not why an address fails to move.
    now:
      - Remove it from track_interface
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Ignoring track_interface eth0 since own interface'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Cannot have weighted track script 'chk' with priority 255"
