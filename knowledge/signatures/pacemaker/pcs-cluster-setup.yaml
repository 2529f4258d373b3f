# Installing, starting and stopping a cluster with pcs, and its quorum device.

signatures:
  - id: pcs.repository-off
    severity: warning
    layer: cluster
    title: The packages of the cluster are in a repository that is switched off
    pattern: '/(?:No match for argument: |Unable to find a match: |No package )(?:pcs|pacemaker|corosync|crmsh)(?: |$)/'
    hints:
      - 'No match for argument: pcs'
      - 'No match for argument: pacemaker'
      - 'No match for argument: corosync'
      - 'Unable to find a match: pacemaker'
      - 'Unable to find a match: pcs'
      - 'Unable to find a match: corosync'
      - No package pacemaker available
      - No package pcs available
      - No package crmsh available
      - 'No match for argument: crmsh'
    says: the packages of the cluster are in a repository that is switched off
    symptom: The command changes nothing.
    meaning: Red Hat and its rebuilds keep them in the repository High Availability, which is off; RHEL needs its add-on. They have pcs, and no crmsh.
    now:
      - '`dnf repolist --all | grep -i avail` shows its id; `dnf config-manager --set-enabled highavailability` (Rocky and AlmaLinux 8: `ha`)'
      - 'RHEL: `subscription-manager repos --enable=rhel-9-for-x86_64-highavailability-rpms`, with your release'
    prevent: Switch the repository on for all members.
    source: 'Pacemaker: Clusters from Scratch'
    instead: [packages.unmet, packages.rpm-unmet]
    matches:
      - '2026-11-21T12:03:04.123456789Z No match for argument: pcs'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z No match for argument: pcsc-lite'

  - id: pcs.releases-differ
    severity: warning
    layer: cluster
    title: The members have different releases of the cluster software
    pattern: /Hosts do not have the same version of '(?<what>\w+)'|Old version of pcsd is running on the node|Rejecting join-\d+ request from node (?<peer>\S{1,100}) because feature set|Shutting down because cluster join with leader/
    hints:
      - do not have the same version of
      - Old version of pcsd
      - because feature set
      - because cluster join with leader
    says: the releases do not fit ({what}{peer})
    symptom: The node does not join, or is not set up.
    meaning: A node with an older Pacemaker may not join once a newer one leads the cluster. pcs 0.9 with Corosync 2 and later ones with Corosync 3 do not mix.
    now:
      - '`pacemakerd --features; corosync -v; pcs --version` on all members'
      - Update the older member, and start it again
    prevent: In a rolling upgrade do not restart a member that is not upgraded yet.
    source: 'pcs: pcs/common/reports/messages.py, pcs/utils.py, also of 0.9.169; Pacemaker: daemons/controld/controld_join_dc.c, controld_join_client.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Hosts do not have the same version of 'pcs'"
      - 'Mar  4 09:12:44 ctl2 pacemaker-controld[2210]:  error: Shutting down because cluster join with leader ctl1 failed'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Finalizing join-2 for 3 nodes

  - id: pcs.does-not-fit-pacemaker
    severity: warning
    layer: cluster
    title: pcs cannot read what Pacemaker prints
    pattern: "/cannot load cluster status, xml does not conform to the schema|CIB not supported: validator '|ERROR: (?:crmd|pengine|cib|stonithd|pacemaker-[a-z]{1,20}):metadata: got no meta-data/"
    hints: [xml does not conform to the schema, 'CIB not supported: validator', ':metadata: got no meta-data']
    says: pcs or crmsh does not understand this Pacemaker
    symptom: Commands of pcs fail; the cluster runs.
    meaning: 'pcs or crmsh and Pacemaker are of releases that do not belong together: only one was updated, or built from source. crmsh then also calls sound properties unknown.'
    now:
      - '`pcs --version` or `crm --version`; `pacemakerd --version`; install both from one repository; `crm_mon -1` works meanwhile'
    prevent: Update them together.
    source: 'pcs: pcs/common/reports/messages.py; https://github.com/ClusterLabs/crmsh/issues/67'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: crmd:metadata: got no meta-data, does this RA exist?'
      - '2026-11-21T12:03:04.123456789Z Error: cannot load cluster status, xml does not conform to the schema'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Cluster status saved as xml

  - id: pcs.no-cluster-here
    severity: warning
    layer: cluster
    title: No cluster is set up on this host
    pattern: /does not currently have a cluster configured|Unable to read \/etc\/cluster\/cluster\.conf|create a cluster before running this command|cluster is not configured on this node/
    hints:
      - does not currently have a cluster configured
      - Unable to read /etc/cluster/cluster.conf
      - create a cluster before running this command
      - cluster is not configured on this node
    says: no cluster is set up on this host
    symptom: The command changes nothing.
    meaning: 'corosync.conf (with CMAN: cluster.conf) is missing. `pcs cluster setup` was not run or failed, or this is a remote node or an arbiter.'
    now:
      - Run the command on a member; a new cluster needs `pcs host auth HOSTS` and `pcs cluster setup NAME HOSTS`
    prevent: '`pcs config` before a change.'
    source: 'pcs: cluster.py, utils.py, common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: The node does not currently have a cluster configured'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Cluster has been successfully set up.

  - id: pcs.already-in-a-cluster
    severity: warning
    layer: cluster
    title: pcs finds a cluster on a host that is to join one
    pattern: '/(?<host>[\w.-]{1,80}): (?:(?:[^:]{1,40}(?::[^:]{1,80})?, t|T)he host seems to be in a cluster already|node is already in a cluster)|nodes availability check failed|Node (?:names?|address(?:es)?) ''.{1,200}'' (?:is|are) already used by existing nodes/'
    hints:
      - already used by existing nodes
      - seems to be in a cluster already
      - node is already in a cluster
      - the host seems to be in a cluster
      - nodes availability check failed
    says: '{host} has a cluster configuration already'
    symptom: '`pcs cluster setup` or `pcs cluster node add` stops.'
    meaning: An earlier attempt left its files. On Debian and Ubuntu the package itself brings a corosync.conf and starts Corosync. A host that was installed anew must first be taken out with `pcs cluster node remove`.
    now:
      - 'On that host: `pcs status; cat /etc/corosync/corosync.conf`'
      - destructive: <<risk.records>>
        do: 'Only if that cluster is not needed: `pcs cluster destroy` there. It stops the cluster on the host and deletes its configuration and resources for good'
    prevent: Remove the sample cluster right after the packages are installed.
    source: 'pcs: pcs/common/reports/messages.py; pcs/utils.py in 0.9'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Node name 'ctl3' is already used by existing nodes; please, use other name"
      - '2026-11-21T12:03:04.123456789Z Error: nodes availability check failed, use --force to override.'
      - "2026-11-21T12:03:04.123456789Z Error: ctl1: Running cluster services: 'corosync', 'pacemaker', the host seems to be in a cluster already, use --force to override"
      - '2026-11-21T12:03:04.123456789Z Error: ctl2: The host seems to be in a cluster already as cluster configuration files have been found on the host'
      - '2026-11-21T12:03:04.123456789Z Error: ctl2: node is already in a cluster'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl2: Successfully destroyed cluster'

  - id: pcs.start-failed
    severity: warning
    layer: cluster
    title: pcs or crm cannot start the cluster on a host
    pattern: '/(?:Error: [Uu]nable|cluster\.(?:init|join): Failed) to start (?<what>all nodes|corosync|pacemaker)|(?<host>[\w.-]{1,80}): Required cluster services not installed|The cluster stack failed to start on/'
    hints:
      - 'Error: Unable to start '
      - The cluster stack failed to start
      - 'Error: unable to start '
      - 'cluster.init: Failed to start'
      - 'cluster.join: Failed to start'
      - Required cluster services not installed
    says: 'the cluster does not start: {what}{host}'
    symptom: The host is no member.
    meaning: 'The tool only passes on that the unit failed or is not installed. Mostly Corosync refuses its file: the name of the host resolves to 127.0.1.1, or the directory of `logfile` is missing. With SBD: it has no watchdog or disk there.'
    now:
      - 'On that host: `journalctl -u corosync -n 30`; `corosync -f`; `getent hosts $(hostname)`'
    prevent: Install pacemaker, corosync and pcs on all hosts; real addresses in /etc/hosts.
    source: 'pcs: pcs/cluster.py, pcs/common/reports/messages.py; https://github.com/ClusterLabs/pcs/issues/196'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to start corosync: Job for corosync.service failed because the control process exited with error code.'
      - '2026-11-21T12:03:04.123456789Z ERROR: The cluster stack failed to start on ctl2'
      - '2026-11-21T12:03:04.123456789Z Error: unable to start all nodes'
      - '2026-11-21T12:03:04.123456789Z ERROR: cluster.init: Failed to start pacemaker.service'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl1: Starting Cluster...'

  - id: pcs.daemon-disabled
    severity: info
    layer: cluster
    title: The cluster does not start at boot on this host
    pattern: '/corosync: active\/disabled|pacemaker: active\/disabled|pacemaker: inactive\/disabled|corosync: inactive\/disabled/'
    hints:
      - 'corosync: active/disabled'
      - 'pacemaker: active/disabled'
      - 'pacemaker: inactive/disabled'
      - 'corosync: inactive/disabled'
    says: the cluster does not start at boot on this host
    symptom: After a reboot or a fencing the host stays offline.
    meaning: The units are not enabled. Some want it so, to look at a fenced host before it joins again.
    now:
      - 'After a boot: `pcs cluster start`; for good: `pcs cluster enable --all`'
    prevent: Decide it once for all members.
    source: 'pcs: status of the daemons'
    noise: true
    matches:
      - '2026-11-21T12:03:04.123456789Z   corosync: active/disabled'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   corosync: active/enabled'

  - id: pcs.stop-loses-quorum
    severity: info
    layer: cluster
    title: pcs refuses to stop a member that the quorum needs
    pattern: /(?:Stopping|Removing) the node(?:\(s\))? will cause a loss of the quorum|Unable to determine whether (?:this action|stopping the nodes?) will cause/
    hints: [Unable to determine whether, will cause a loss of the quorum]
    says: without this member the others would have no quorum
    symptom: The member keeps running.
    meaning: Too few other members are up. With --force all resources stop everywhere.
    now:
      - '`pcs quorum status`; start the missing members first, or stop all with `pcs cluster stop --all`'
    prevent: One member at a time.
    source: 'pcs: pcs/cluster.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to determine whether this action will cause a loss of the quorum, use --force to override'
      - '2026-11-21T12:03:04.123456789Z Error: Stopping the node will cause a loss of the quorum, use --force to override'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Stopping Cluster (pacemaker)...

  - id: pcs.needs-stopped-cluster
    severity: warning
    layer: cluster
    title: The change needs a cluster that is stopped
    pattern: '/Requested change can only be made if the cluster is stopped|^Error: \S{1,200}: corosync is running$|Cluster restart is required in order to apply these changes/'
    hints:
      - Requested change can only be made if the cluster is stopped
      - corosync is running
      - Cluster restart is required in order to apply these changes
    says: the change needs a cluster that is stopped
    symptom: The command changes nothing.
    meaning: Corosync and SBD read these options only at their start, and all members must agree.
    now:
      - 'This stops all resources, so plan an outage: `pcs cluster stop --all`, make the change, `pcs cluster start --all`'
    prevent: '`pcs config` before a change.'
    source: 'pcs: common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: ctl1: corosync is running'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl1: corosync is not running'

  - id: pcs.arbiter-status-unread
    severity: warning
    layer: cluster
    title: pcs cannot ask the quorum device
    pattern: "/Unable to get status of quorum device|no quorum device is defined in this cluster|Error: Quorum device '[^']{1,200}' (?:is not running|has been already initialized)/"
    hints:
      - Unable to get status of quorum device
      - no quorum device is defined in this cluster
      - "Error: Quorum device '"
    says: pcs cannot ask the quorum device
    symptom: The command changes nothing.
    meaning: '`pcs qdevice` is for the arbiter, where corosync-qnetd must run. `pcs quorum device` is for the members.'
    now:
      - 'On the arbiter: `pcs qdevice start net; pcs qdevice status net`; on a member: `pcs quorum status`'
    prevent: Set up the arbiter first, then add it on one member.
    source: 'pcs: common/reports/messages.py'
    instead: [horizon.panel-without-data]
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Unable to get status of quorum device 'net': Can't connect to QNetd socket"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Quorum device 'net' initialized

  - id: pcs.arbiter-steps
    severity: warning
    layer: cluster
    title: The quorum device is set up in the wrong order, or twice
    pattern: '/quorum device is already defined|Quorum device ''net'' has not been initialized yet|Certificate database (?:\(\S{1,100}\) )?already exists\. Delete it|corosync-q(?:device-net|netd)-certutil: (?:command )?not found/'
    hints:
      - quorum device is already defined
      - has not been initialized yet
      - already exists. Delete it
      - '-certutil: '
    says: the quorum device is not ready, or there already
    symptom: The cluster has no third vote.
    meaning: The arbiter needs corosync-qnetd and its set-up first, each member the package corosync-qdevice. An earlier attempt leaves its device and certificates.
    now:
      - 'On the arbiter: `pcs qdevice setup model net --enable --start`'
      - 'On a member: `pcs quorum device remove`, then `pcs quorum device add model net host=ARBITER algorithm=ffsplit`. Only while all members are up: its vote is missing meanwhile'
    prevent: Install the packages on all hosts first.
    source: 'pcs: pcs/common/reports/messages.py, pcs/utils.py, also of 0.9.169; corosync-qdevice: corosync-qnetd-certutil.sh'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Quorum device 'net' has not been initialized yet"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Quorum device 'net' initialized

  - id: pcs.quorum-option-excluded
    severity: warning
    layer: cluster
    title: pcs refuses an option of quorum for the sake of the quorum device or SBD
    pattern: /These options cannot be set when the cluster uses a quorum device|Unable to disable auto_tie_breaker, SBD fencing would have no effect/
    hints: [cannot be set when the cluster uses a quorum device, Unable to disable auto_tie_breaker]
    says: an option of quorum does not go with the quorum device or SBD
    symptom: The command changes nothing.
    meaning: auto_tie_breaker and last_man_standing do not go with a quorum device. SBD without a disk on an even number of nodes needs auto_tie_breaker or a device.
    now:
      - '`pcs quorum config`; `pcs quorum update auto_tie_breaker= last_man_standing=` before a device is added (the cluster must be stopped)'
    prevent: Choose one way to break a tie.
    source: 'pcs: common/reports/messages.py'
    audit: [PC30]
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: These options cannot be set when the cluster uses a quorum device: 'auto_tie_breaker'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Warning: SBD fencing is enabled in the cluster.'
