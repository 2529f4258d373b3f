# Node names, ids and links in pcs.

signatures:
  - id: pcs.names-unresolved
    severity: warning
    layer: cluster
    title: pcs cannot resolve the names of the members
    pattern: '/Unable to resolve (?:addresses: (?<names>''[^\n]{1,200}'')|all hostnames)/'
    hints: ['Unable to resolve addresses:', Unable to resolve all hostnames]
    says: the members do not resolve {names}
    symptom: The cluster is not set up, or the node not added.
    meaning: The name is in neither /etc/hosts nor DNS of this host. Or an option of another release of pcs was taken for a node.
    now:
      - Write all members into /etc/hosts on all members, with their real addresses
      - 'Or give them: `pcs cluster setup NAME ctl1 addr=ADDRESS ctl2 addr=ADDRESS`'
    prevent: The same /etc/hosts on all members.
    source: 'pcs: pcs/common/reports/messages.py, pcs/utils.py, also of 0.9.169'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Unable to resolve addresses: 'ctl3', use --force to override"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z No addresses specified for host ctl3, using ctl3

  - id: pcs.links-unequal
    severity: warning
    layer: cluster
    title: The addresses of the members do not form links
    pattern: /All nodes must have the same number of addresses|Using both IPv4 and IPv6 on one link is not allowed/
    hints: [same number of addresses, both IPv4 and IPv6 on one link]
    says: the addresses of the members do not fit together
    symptom: The cluster is not set up.
    meaning: Each node needs one `addr=` for each link, in the same order and of the same family. A name may resolve to IPv6 for one node only.
    now:
      - '`pcs cluster setup NAME ctl1 addr=A1 addr=B1 ctl2 addr=A2 addr=B2`'
    prevent: Give addresses, not names.
    source: 'pcs: pcs/common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: All nodes must have the same number of addresses; node ctl1 has 2 addresses'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z No addresses specified for host ctl3, using ctl3

  - id: pcs.ring-address-missing
    severity: warning
    layer: cluster
    title: A new node has not as many addresses as the cluster has links
    pattern: /(?:have to|must not) specify ring 1 address|if one node is configured for RRP|must be specified for a node, |cannot be used in link .{0,200}because the link uses/
    hints:
      - you have to specify ring 1 address
      - you must not specify ring 1 address
      - if one node is configured for RRP
      - 'must be specified for a node, '
      - 'because the link uses '
    says: a new node has not as many addresses as the cluster has links
    symptom: The command changes nothing.
    meaning: It needs one address for each link, of the family of that link.
    now:
      - '`pcs cluster node add NODE addr=FIRST addr=SECOND`; pcs 0.9: `pcs cluster node add FIRST,SECOND`'
    prevent: '`pcs config` before a change.'
    source: 'pcs: cluster.py, common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: cluster is configured for RRP, you have to specify ring 1 address for the node'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Ring 1 active with no faults

  - id: pcs.nodes-doubled
    severity: warning
    layer: cluster
    title: pcs is given a node, address or link twice, or one that is not there
    pattern: "/(?:Node addresses|Node names|Link numbers) must be unique, duplicate|Cannot (?:remove|set options for) non-existent link|Cannot specify options for more links|Error: Node name '[^']{1,100}' defined multiple times/"
    hints:
      - "' defined multiple times"
      - ' must be unique, duplicate '
      - ' non-existent link'
      - Cannot specify options for more links
    says: a node, address or link is given twice, or is not there
    symptom: The command changes nothing.
    meaning: Each node needs a name and addresses of its own, one `addr=` for each link. Links count from 0.
    now:
      - '`pcs cluster setup NAME NODE1 addr=A0 addr=A1 NODE2 addr=B0 addr=B1`; `pcs cluster config` shows the links that exist'
    prevent: Write down the addresses of each link first.
    source: 'pcs: common/reports/messages.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Node name 'ctl1' defined multiple times"
      - "2026-11-21T12:03:04.123456789Z Error: Node addresses must be unique, duplicate addresses: '192.0.2.11'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z No addresses specified for host 'ctl1', using 'ctl1'

  - id: pcs.nodes-without-id
    severity: warning
    layer: cluster
    title: pcs cannot work with the nodelist of corosync.conf
    pattern: /Some nodes are missing IDs in corosync\.conf|No nodes found in corosync\.conf|currently configured in corosync\.conf is unsupported/
    hints:
      - missing IDs in corosync.conf
      - No nodes found in corosync.conf
      - configured in corosync.conf is unsupported
    says: pcs cannot work with this corosync.conf
    symptom: The command changes nothing.
    meaning: 'The file was written by hand or for an older Corosync: pcs needs a nodelist with `name` and `nodeid` for each node, and the transport knet, udp or udpu.'
    now:
      - Complete it on all members, with the numbers that `corosync-quorumtool -l` shows; `corosync -t`
    prevent: Let pcs write the file.
    source: 'pcs: common/reports/messages.py'
    audit: [PC42]
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Some nodes are missing IDs in corosync.conf. Edit corosync.conf and make sure all nodes have their nodeid set.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Corosync configuration reloaded

  - id: pcs.node-without-id
    severity: warning
    layer: cluster
    title: pcs finds no node id for a member of Corosync
    pattern: '/^Error mapping (?<node>[\w.:-]{1,255})$|save tokens on nodes: [^\n]{0,200}?\bNodes:/'
    hints: ['Error mapping ', 'save tokens on nodes: ']
    programs: /pcs/
    instead: [pcs.no-answer]
    says: pcs cannot match a member of Corosync with its node id
    symptom: pcs shows members as offline, and `pcs cluster auth` fails for hosts named Error, mapping or Corosync.
    meaning: The node list of the running Corosync has no `nodeid` for this member. pcs prints "Error mapping" for it, and pcsd 0.9 takes the words of that output for names of hosts.
    now:
      - '`corosync-cmapctl | grep -E "nodelist|members"`: the ids in use'
      - 'Give each node a `nodeid` in corosync.conf, the same file on all hosts. Take the id that it runs with: another one needs a restart of Corosync'
    prevent: A `nodeid` for every node from the start.
    source: 'pcs 0.9: pcs/utils.py, pcsd/pcs.rb'
    matches:
      - 'Nov 21 12:03:04 ctl1 pcs[7]: Error mapping ctl2'
      - 'Nov 21 12:03:04 ctl1 pcs[7]: Error: Unable to synchronize and save tokens on nodes: Error, Nodes:, mapping. Are they authorized?'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pcs[7]: Error: Unable to synchronize and save tokens on nodes: ctl2. Are they authorized?'
      - 'Nov 21 12:03:04 ctl1 app[7]: Error mapping file into memory'

  - id: pcs.node-not-removed
    severity: warning
    layer: cluster
    title: A node cannot be taken out as asked
    pattern: /seems to be still in the cluster; this command|No nodes would be left in the cluster|is used as a tie breaker for a qdevice|Removing self requires --force|could not be reached and subsequently deconfigured/
    hints:
      - seems to be still in the cluster; this command
      - No nodes would be left in the cluster
      - is used as a tie breaker for a qdevice
      - Removing self requires --force
      - could not be reached and subsequently deconfigured
    says: a node cannot be taken out as asked
    symptom: The command changes nothing.
    meaning: '`pcs cluster node clear` is only for names that Corosync no longer has. The last node goes with the cluster itself, and a tie breaker must be changed first.'
    now:
      - 'On another member: `pcs cluster node remove NODE`, with `--skip-offline` if it is dead; see first that the rest keeps quorum'
      - destructive: <<risk.records>>
        do: 'A removed host that comes back must not start its cluster: `pcs cluster destroy` there erases its cluster configuration. Never add `--all`, which erases that of all members'
    prevent: '`pcs config` before a change.'
    source: 'pcs: common/reports/messages.py; crmsh: bootstrap.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: node 'ctl3' seems to be still in the cluster; this command should be used only with nodes that have been removed from the cluster"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl3: Successfully destroyed cluster'
