# Nodes of Pacemaker, their names and the choice of a coordinator.

signatures:
  - id: pacemaker.host-offline
    severity: warning
    layer: cluster
    title: A member of the Pacemaker cluster is away
    pattern: '/^\s*\*? ?(?:(?:Remote|Guest)?OFFLINE: \[ (?<peer>[^\]]+?) \]|Node (?:List: )?(?<other>[\w.-]+)(?: \([\da-f-]{1,40}\))?: (?<state>OFFLINE|pending))/'
    hints: ['OFFLINE: [', ': OFFLINE', ': pending']
    vague: true
    says: '{peer}{other} is not in the cluster ({state})'
    symptom: Nothing runs there, and the cluster bears one failure less.
    meaning: 'It left in order, was fenced, or is a name of former times. When each calls the other so: a firewall, or a name that /etc/hosts gives as 127.0.1.1. RemoteOFFLINE: port 3121 or /etc/pacemaker/authkey. After a reboot the cluster starts only with `pcs cluster enable`.'
    now:
      - Is it running? `systemctl status corosync pacemaker` there; `pcs cluster start` on it
      - 'It runs and is not seen: `corosync-cfgtool -s` on both, UDP 5405 between them'
      - 'Corosync sees it and Pacemaker does not: `name` in the nodelist must be the one in `crm_node -l`; look for a renamed host or a doubled nodeid'
      - destructive: <<risk.records>>
        do: 'It is no host of this cluster: `crm_node --force --remove NAME`'
    prevent: Start the cluster on a host after it was fenced and looked at.
    source: 'Pacemaker: crm_mon(8), lib/pengine/bundle.c and resource output; Pacemaker Administration: Monitoring'
    matches:
      - '2026-11-21T12:03:04.123456789Z RemoteOFFLINE: [ cmp1 ]'
      - '2026-11-21T12:03:04.123456789Z OFFLINE: [ ctl3 ]'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Online: [ ctl1 ctl2 ctl3 ]'

  - id: pacemaker.no-members
    severity: warning
    layer: cluster
    title: Pacemaker knows no node
    pattern: /^\s*\*? ?0 [Nn]odes configured/
    hints: [0 Nodes configured, 0 nodes configured]
    says: the cluster has no nodes
    symptom: Nothing runs.
    meaning: 'Ordinary for some seconds after the first start. If it stays, Pacemaker gets no membership from Corosync: a firewall, a wrong bindnetaddr, or no `quorum { provider: corosync_votequorum }`.'
    now:
      - '`corosync-cfgtool -s; corosync-quorumtool; journalctl -u pacemaker -n 50`'
    prevent: List all members with their addresses in the nodelist.
    source: 'Pacemaker: crm_mon(8); votequorum(5)'
    matches:
      - 2026-11-21T12:03:04.123456789Z 0 Nodes configured, unknown expected votes
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 10 nodes configured

  - id: pacemaker.node-unknown-to-tool
    severity: warning
    layer: cluster
    title: Pacemaker has no node of that name
    pattern: "/crm_resource: Node '[^']{1,200}' not found|Error performing operation: node '[^']{1,200}' is unknown|Error: Unable to find a node: /"
    hints: ["crm_resource: Node '", "Error performing operation: node '", 'Unable to find a node: ']
    says: Pacemaker has no node of that name
    symptom: The command changes nothing.
    meaning: Short name, full name and address are different nodes, and capitals count.
    now:
      - '`crm_node -l` prints the names'
    prevent: '`pcs config` before a change.'
    source: 'Pacemaker 3.0: `crm_resource --move`; pcs: node.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z crm_resource: Node 'ctl1.example.org' not found"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z resource web is running on: ctl1'

  - id: pacemaker.name-twice
    severity: critical
    layer: cluster
    title: Two members have the same name or number
    pattern: /Nodes? '?(?<one>[^'\s]+)'? and '?(?<two>[^'\s]+)'? share the same (?<what>name|cluster nodeid)/
    hints: [' share the same ']
    says: cluster members {one} and {two} have the same {what}
    symptom: Pacemaker stops on one of them, or takes one for the other.
    meaning: 'A host was cloned or renamed, or the nodeid in corosync.conf changed while the cluster remembers the old one. A member numbered 0: nodeid begins at 1.'
    now:
      - '`crm_node -l; grep -e nodeid -e name /etc/corosync/corosync.conf` on all'
      - destructive: <<risk.records>>
        do: 'A member that is gone: `crm_node --force --remove NAME`'
    prevent: nodeid and name in corosync.conf for every node; remove a host before its name is used again.
    source: 'Pacemaker: lib/cluster/membership.c'
    matches:
      - "Nov 21 12:03:04 ctl1 pacemaker-fenced[97]: crit: Nodes 1 and 3 share the same name 'ctl1': shutting down"
      - "Nov 21 12:03:04 ctl1 pacemaker-fenced[97]: crit: Node 'ctl1' and 'old1' share the same cluster nodeid 1: assuming 'ctl1' is correct"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-fenced[97]: info: Node 3 is now known as ctl3'

  - id: pacemaker.node-entry-twice
    severity: warning
    layer: cluster
    title: The configuration has two nodes of one name
    pattern: /More than one node entry has name|Detected multiple node entries with uname=|which has conflicting uname with/
    hints:
      - More than one node entry has name
      - Detected multiple node entries with uname=
      - which has conflicting uname with
    says: the configuration has two nodes of one name
    symptom: A host is shown both online and offline.
    meaning: 'Its nodeid changed: the host was installed anew, or got another address while Corosync made the id from it.'
    now:
      - '`cibadmin --query --scope nodes; corosync-cmapctl | grep nodeid`'
      - destructive: <<risk.records>>
        do: 'Delete the entry with the old id: `cibadmin --delete --xml-text ''<node id="OLD_ID"/>''`'
    prevent: A fixed `nodeid` for each node in corosync.conf.
    source: 'Pacemaker: lib/pengine/unpack.c, lib/cluster/membership.c'
    audit: [PC42]
    matches:
      - "Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: warning: More than one node entry has name 'ctl1'"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: Created entry for node ctl1'

  - id: pacemaker.node-name-differs
    severity: warning
    layer: cluster
    title: Pacemaker and Corosync call a host by different names
    pattern: /Node name mismatch!|Node names with capitals are discouraged|Cannot route message (?:to u|\S{1,100} U)nknown node/
    hints: [Node name mismatch!, Node names with capitals are discouraged, 'Cannot route message ']
    says: Pacemaker and Corosync call a host by different names
    symptom: A host is shown twice or offline, or attributes and fencing miss it.
    meaning: 'The host name was changed, is short in one place and full in another, or has capitals, which some agents turn into small letters. Unknown node: or the configuration still has a node that Corosync lacks, such as node1 of the sample file.'
    now:
      - '`uname -n; crm_node -l; grep name: /etc/corosync/corosync.conf` on all members'
      - Use one name everywhere, also in `pcmk_host_list`. Stop the cluster on a host before you rename it, or it may be fenced
      - destructive: <<risk.records>>
        do: 'Remove an old name that no running member has: `crm_node --force --remove NAME`'
    prevent: Host names in small letters, and `name` in the nodelist.
    source: 'Pacemaker 1.1.12: lib/cluster/legacy.c, membership.c, crmd/messages.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Cannot route message a-1: Unknown node ctl9'
      - "Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: warning: Node names with capitals are discouraged, consider changing 'CTL1'"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: notice: Defaulting to uname -n for the local corosync node name'

  - id: pcs.names-differ
    severity: warning
    layer: cluster
    title: Corosync and Pacemaker call the members differently
    pattern: /[Cc]orosync and pacemaker node names do not match|Some nodes are missing names in corosync\.conf/
    hints: [missing names in corosync.conf, node names do not match]
    says: the names of the members differ between Corosync and Pacemaker
    symptom: Members are listed twice or as offline; constraints and fence devices miss their host.
    meaning: The nodelist has addresses in ring0_addr and no `name`, so Pacemaker takes `uname -n`; or a host was renamed.
    now:
      - Write `name:` for each node in corosync.conf, as `crm_node -n` prints it; `pcs cluster sync`; restart the members one by one
      - destructive: <<risk.records>>
        do: 'Remove a name that is left over: `crm_node --force --remove NAME`'
    prevent: A `name` for every node.
    source: 'pcs 0.9: pcs/status.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Warning: Some nodes are missing names in corosync.conf, those nodes were omitted.'
      - '2026-11-21T12:03:04.123456789Z WARNING: corosync and pacemaker node names do not match (IPs used in setup?)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Cluster name: cloud'

  - id: pacemaker.release-too-old
    severity: critical
    layer: cluster
    title: A member has an older Pacemaker than the cluster
    pattern: /Can't process CIB with feature set '(?<cluster>[^']+)' greater than our own '(?<own>[^']+)'|We can only support up to CRM feature set (?<mine>[\d.]{1,12}) \(current=(?<theirs>[\d.]{1,12})\)|Discarding update with feature set '[^']{1,20}' greater than our own/
    hints:
      - Discarding update with feature set
      - support up to CRM feature set
      - Can't process CIB with feature set
    says: this Pacemaker is too old for the cluster ({own}{mine})
    symptom: The member runs nothing, or its Pacemaker shuts down.
    meaning: The others were upgraded, this one was not, or was put back.
    now:
      - 'Upgrade it to the same version: `dpkg -l pacemaker`'
    prevent: Upgrade one member after the other in one go; no way back once all run the new release.
    source: 'Pacemaker: lib/pengine/unpack.c'
    matches:
      - "Dec 27 13:02:12 ctl1 pacemaker-based[58]: error: Discarding update with feature set '3.20.0' greater than our own '3.16.2'"
      - '2026-11-21T12:03:04.123456789Z error: We can only support up to CRM feature set 3.0.7 (current=3.0.8)'
      - "Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: error: Can't process CIB with feature set '3.19.0' greater than our own '3.7.1'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: info: feature set 3.19.0'

  - id: pacemaker.no-coordinator
    severity: warning
    layer: cluster
    title: The cluster has not chosen a coordinator
    pattern: '/^\s*\*? ?Current DC: NONE/'
    hints: ['Current DC: NONE']
    says: Pacemaker has no coordinator (DC)
    symptom: All members are shown as offline or unclean, and nothing starts.
    meaning: 'Ordinary for some 20 s after a start. If it stays, Corosync forms no membership: a firewall on UDP 5405, a name that resolves to loopback, or multicast that does not pass. Or the own name is not in the nodelist.'
    now:
      - '`corosync-cfgtool -s` and `corosync-quorumtool -s` on each member; `crm_node -n`'
      - 'With firewalld: `firewall-cmd --permanent --add-service=high-availability; firewall-cmd --reload`'
    prevent: Addresses and a `name` for every node in corosync.conf.
    source: 'Pacemaker: crm_mon(8), Pacemaker Explained: dc-deadtime'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z   * Current DC: NONE'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   * Current DC: ctl1 (version 2.1.5) - partition with quorum'

  - id: pacemaker.two-coordinators
    severity: warning
    layer: cluster
    title: Two parts of a cluster that ran apart meet again
    pattern: '/Another DC detected: |lection storm detected: |appears to be online even though we think it is dead|is member of group \S{1,200} but was believed offline/'
    hints:
      - 'Another DC detected: '
      - 'lection storm detected: '
      - appears to be online even though we think it is dead
      - but was believed offline
    says: two parts of a cluster that ran apart meet again
    symptom: Resources may have run twice, and are restarted.
    meaning: 'The members did not hear each other for a while, and none was fenced: a cut network, a firewall, or a paused virtual machine. When members start one after another the line is ordinary.'
    now:
      - Read Corosync before it; `pcs property config | grep stonith`
      - Look at data that both sides may have written
    prevent: Fencing, and a second link.
    source: 'Pacemaker: daemons/controld/controld_callbacks.c, lib/cluster'
    atLeast: 2
    matches:
      - |
        Mar  4 09:12:44 ctl2 pacemakerd[1810]: warning: Another DC detected: ctl1 (op=noop)
        Mar  4 09:12:44 ctl2 pacemakerd[1810]: warning: Another DC detected: ctl1 (op=noop)
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: info: Set DC to ctl1 (3.16.2)'

  - id: pacemaker.heartbeat-files-refused
    severity: critical
    layer: cluster
    title: Heartbeat refuses ha.cf or authkeys
    pattern: /(?<why>Current node \[[^\]]{1,100}\] not in configuration|(?:Bad permissions on|Cannot open) keyfile \[[^\]]{1,100}\])/
    hints: ['] not in configuration', ' keyfile [']
    says: 'Heartbeat does not start: {why}'
    symptom: The cluster does not run on this host.
    meaning: A line `node` of ha.cf must be exactly what `uname -n` prints. authkeys must exist and be readable for root alone.
    now:
      - '`uname -n; grep ^node /etc/ha.d/ha.cf`; `chmod 600 /etc/ha.d/authkeys`'
    prevent: The same files on all members.
    source: 'Heartbeat 3.0.6: its messages'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Current node [ctl1] not in configuration!'
      - '2026-11-21T12:03:04.123456789Z ERROR: Bad permissions on keyfile [/etc/ha.d/authkeys], 600 recommended.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z info: Configuration validated. Starting heartbeat 3.0.6'

  - id: pacemaker.heartbeat-split
    severity: critical
    layer: cluster
    title: The members of Heartbeat were apart, and both ran
    pattern: /Both machines own (?:our|foreign) resources|Cluster node \S{1,100} returning after partition/
    hints: ['Both machines own ', returning after partition]
    says: the members of Heartbeat were apart, and both ran
    symptom: An address may have answered twice, or data been written by two.
    meaning: 'Each took the other for dead: a firewall closes UDP 694, the link or multicast failed, or `deadtime` is too short for the load.'
    now:
      - '`tcpdump -ni any udp port 694` on both: do the packets of the other arrive?'
      - With DRBD look for "Split-Brain" in `dmesg`
    prevent: Two links, `ucast`, and fencing.
    source: 'Heartbeat 3.0.6: its messages'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Both machines own our resources!'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z info: Status update for node ctl2: status active'

  - id: pacemaker.booth-not-listed
    severity: warning
    layer: cluster
    title: booth does not find this host among its sites
    pattern: /Cannot find myself in the configuration|We're just an arbitrator, cannot grant|odd number of peers is required|cannot determine local site ip/
    hints:
      - Cannot find myself in the configuration
      - We're just an arbitrator, cannot grant
      - odd number of peers is required
      - cannot determine local site ip
    says: booth does not find this host among its sites
    symptom: No ticket is granted, so the resources of the site do not start.
    meaning: A site is named by its floating address, which must be up on this host before booth starts. Sites and arbitrators must be an odd number, and tickets are granted at a site.
    now:
      - "`ip -br addr; grep -E 'site|arbitrator' /etc/booth/booth.conf`; put address and booth into one group"
    prevent: The same booth.conf everywhere.
    source: 'booth: src/main.c; pcs: common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Cannot find myself in the configuration.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z info: BOOTH site daemon is starting'

  - id: pacemaker.booth-key
    severity: warning
    layer: cluster
    title: booth cannot use its key
    pattern: /cannot stat authentication file|file shall not be readable for anyone but the owner|Key in authfile /
    hints:
      - cannot stat authentication file
      - file shall not be readable for anyone but the owner
      - 'Key in authfile '
    says: booth cannot use its key
    symptom: booth does not start, or its members ignore each other.
    meaning: The `authfile` is missing here, too short, or readable for others.
    now:
      - Copy it from another site; `chown hacluster:haclient FILE; chmod 600 FILE`
    prevent: Spread it with `pcs booth sync` and `pcs booth pull`.
    source: 'booth: src/main.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: /etc/booth/booth.key: file shall not be readable for anyone but the owner'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z info: read key of size 64 in authfile /etc/booth/booth.key'
