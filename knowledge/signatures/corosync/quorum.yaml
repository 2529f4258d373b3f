# Votes and quorum options of Corosync.

signatures:
  - id: corosync.quorum-lost
    severity: critical
    layer: cluster
    title: The cluster has no quorum on this host
    pattern: '/within the non-primary component and will NOT provide any services|Quorum lost\b(?! for tracked process)|(?:[Ff]encing and )?resource management disabled due to lack of quorum|cluster not ready - no quorum\?|notice: node lost quorum|Membership \d+: quorum lost|We do not have quorum - fencing/'
    hints:
      - We do not have quorum
      - ': quorum lost'
      - node lost quorum
      - no quorum?
      - within the non-primary component
      - Quorum lost
      - due to lack of quorum
    # Less than `dc-deadtime` (20 s), after which a Pacemaker that was started again tells that it is alone.
    after:
      hints:
        - Node was shut down by
        - Unloading all Corosync service engines
        - Stopped pacemaker.service
        - Stopped Pacemaker
      seconds: 15
    says: the cluster has no quorum here
    ends:
      pattern: '/is within the primary component|Quorum acquired|Membership \d+: quorum acquired|notice: node has quorum/'
      hints: [the primary component, Quorum acquired, ': quorum acquired', node has quorum]
    symptom: Pacemaker stops all resources here, unless `no-quorum-policy` says otherwise. On Proxmox /etc/pve is read-only.
    meaning: 'Half of the votes or fewer are here; for a moment at each start and stop that is ordinary. Two members lose it with each failure unless they have `two_node: 1` or a quorum device. When all run, they do not hear each other: a firewall on UDP 5405, or multicast that the switch drops. Members that are gone for good count until they leave the nodelist.'
    now:
      - '`corosync-quorumtool -s` on every host shows who is missing; bring that host back'
      - destructive: <<risk.split-brain>>
        do: 'Only when the others are certainly off, else both sides write: `pcs quorum expected-votes NUMBER` (Proxmox: `pvecm expected NUMBER`) with the votes that are here; if it waits for all members (`two_node`), `pcs quorum unblock`'
    prevent: Three votes (a quorum device for two hosts).
    source: 'Corosync: exec/vsf_quorum.c'
    hastack: hastack simulate
    matches:
      - |-
        Nov 21 12:03:02 ctl1 systemd[1]: Stopped pacemaker.service - Pacemaker High Availability Cluster Manager.
        Nov 21 12:03:24 ctl1 pacemaker-schedulerd[9]:  warning: Fencing and resource management disabled due to lack of quorum
      - |-
        Nov 21 12:03:03 ctl1 corosync[812]:   [CFG   ] Node 2 was shut down by sysadmin
        Nov 21 12:03:04 ctl1 corosync[812]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
      - 'Nov 21 12:03:04 ctl1 pengine[7]: warning: cluster_status: We do not have quorum - fencing and resource management disabled'
      - 'Nov 21 12:03:04 ctl1 crmd[7]: notice: pcmk_quorum_notification: Membership 12: quorum lost (1)'
      - '2026-11-21T12:03:04.123456789Z TASK ERROR: cluster not ready - no quorum?'
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.'
      - 'Nov 21 12:03:04 ctl1 pacemakerd[9]:  warning: Quorum lost'
    nearMisses:
      - |-
        Nov 21 12:03:02 ctl1 systemd[1]: Stopped pacemaker.service - Pacemaker High Availability Cluster Manager.
        Nov 21 12:03:07 ctl1 corosync[812]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
      - |-
        Nov 21 12:03:02 ctl1 systemd[1]: Stopped pacemaker.service - Pacemaker High Availability Cluster Manager.
        Nov 21 12:03:03 ctl1 corosync[812]:   [CFG   ] Node 2 was shut down by sysadmin
        Nov 21 12:03:04 ctl1 corosync[812]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
      - |-
        Nov 21 12:03:04 ctl1 corosync[812]:   [MAIN  ] Node was shut down by a signal
        Nov 21 12:03:04 ctl1 pmxcfs[700]: [status] notice: node lost quorum
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [QUORUM] This node is within the primary component and will provide service.'

  - id: corosync.without-quorum
    severity: critical
    layer: cluster
    title: The members that are there are no majority
    pattern: '/partition WITHOUT quorum|Quorate: +[Nn]o\b|Quorum: +\d+ Activity blocked/'
    hints: [partition WITHOUT quorum, 'Quorate:', Activity blocked]
    says: the cluster has no quorum
    symptom: Pacemaker stops all resources here, unless `no-quorum-policy` says otherwise. On Proxmox /etc/pve is read-only.
    meaning: 'Half of the members or more are away. When each member shows only itself, they do not hear each other: UDP 5405 is closed, or a name resolves to loopback. Two members need `two_node: 1`. With Corosync 1 they need `no-quorum-policy=ignore` instead.'
    now:
      - '`corosync-quorumtool -s`: who is missing; start them: `pcs cluster start --all`'
      - 'All run: `corosync-cfgtool -s` must show no 127.x address; `firewall-cmd --add-service=high-availability`, and again with `--permanent`'
      - destructive: <<risk.split-brain>>
        do: 'Only when the others are certainly off, else both sides write: `pcs quorum expected-votes NUMBER` (Proxmox: `pvecm expected NUMBER`) with the votes that are here; if it waits for all members (`two_node`), `pcs quorum unblock`'
      - destructive: <<risk.records>>
        do: 'Take out a host that is lost for good: `pcs cluster node remove HOST --skip-offline`'
    prevent: Three members, or two with a quorum device.
    source: 'Corosync: votequorum(5); corosync-quorumtool(8)'
    audit: [PC05, PC08]
    matches:
      - '2026-11-21T12:03:04.123456789Z Quorum:           2 Activity blocked'
      - '2026-11-21T12:03:04.123456789Z Current DC: ctl2 (version 2.1.5) - partition WITHOUT quorum'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Current DC: ctl2 (version 2.1.5) - partition with quorum'

  - id: corosync.waits-for-all
    severity: warning
    layer: cluster
    title: Corosync gives no quorum until all members were seen
    pattern: '/Waiting for all cluster members\. Current votes: (?<votes>\d+) expected_votes: (?<all>\d+)/'
    hints: [Waiting for all cluster members]
    says: '{votes} of {all} members are here; no quorum before all were seen'
    symptom: After a start with one member missing no resource runs.
    meaning: '`wait_for_all` is on; `two_node: 1` switches it on. If the other member runs, they do not hear each other: UDP 5405 is closed, or a name resolves to loopback.'
    now:
      - Start the other member; `corosync-cfgtool -s` on both
      - destructive: <<risk.split-brain>>
        do: 'It is certainly off and stays so: `pcs quorum unblock`'
    prevent: A quorum device lets one of two members start alone.
    source: 'Corosync: exec/votequorum.c; votequorum(5)'
    atLeast: 10
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [QUORUM] Members[2]: 1 2'

  - id: corosync.votes-not-set
    severity: warning
    layer: cluster
    title: Corosync does not take the expected votes
    pattern: '/Unable to set expected votes: CS_ERR_INVALID_PARAM/'
    hints: [Unable to set expected votes]
    says: the expected votes are refused
    symptom: Quorum stays as it was.
    meaning: The number is below the votes that are present, or would take the quorum from a cluster that has it.
    now:
      - '`corosync-quorumtool`: Total votes'
      - 'Remove a member that is gone from the nodelist: `pcs cluster node remove NODE --skip-offline`'
    prevent: Use a quorum device for two members.
    source: 'Corosync: tools/corosync-quorumtool.c, exec/votequorum.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z Unable to set expected votes: CS_ERR_INVALID_PARAM'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Expected votes:   3'

  - id: corosync.no-expected-votes
    severity: critical
    layer: cluster
    title: Corosync does not know how many votes there are
    pattern: /nodelist or quorum\.expected_votes must be configured/
    hints: [expected_votes must be configured]
    programs: /corosync/
    says: neither a fitting nodelist nor expected_votes
    symptom: Corosync does not start.
    meaning: 'The nodelist is missing, or none of its ring0_addr is an address of this host: often the own name resolves to 127.0.1.1 by /etc/hosts.'
    now:
      - '`getent hosts $(hostname); ip -br address; grep ring0_addr /etc/corosync/corosync.conf`'
      - Write addresses into ring0_addr, or correct /etc/hosts; `systemctl start corosync`
    prevent: Addresses, not names, in the nodelist.
    source: 'Corosync: exec/votequorum.c'
    matches:
      - "Nov 21 12:03:04 ctl1 corosync[812]:   [SERV  ] Service engine 'corosync_quorum' failed to load for reason 'configuration error: nodelist or quorum.expected_votes must be configured!'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [QUORUM] Using quorum provider corosync_votequorum'

  - id: corosync.quorum-options-clash
    severity: warning
    layer: cluster
    title: Options of quorum exclude each other
    pattern: /two_node and quorum device cannot be configured|quorum\.device is not compatible with|two_node and auto_tie_breaker are both specified|auto_tie_breaker has been disabled\. Please fix|quorum\.device\.votes must be specified|Due to this ambiguity, corosync will fail|auto_tie_breaker_nodes is not valid|quorum\.device\.votes is too high or expected_votes is too low|auto_tie_breaker & last_man_standing not available/
    hints:
      - votes is too high or expected_votes
      - last_man_standing not available
      - two_node and quorum device cannot be configured
      - quorum.device is not compatible with
      - two_node and auto_tie_breaker are both specified
      - auto_tie_breaker has been disabled. Please fix
      - quorum.device.votes must be specified
      - Due to this ambiguity, corosync will fail
      - auto_tie_breaker_nodes is not valid
    says: Options of quorum exclude each other
    symptom: Corosync does not start, or counts votes otherwise than was meant.
    meaning: A quorum device goes with none of two_node, auto_tie_breaker and last_man_standing; beside `expected_votes` it needs `votes`, at least 2 fewer. two_node excludes auto_tie_breaker, which needs wait_for_all with an odd number of nodes. auto_tie_breaker_node is lowest, highest or node ids, not a name.
    now:
      - 'Keep one mechanism in `quorum`, remove `expected_votes`, and copy the file to all members. Restart Corosync on all together, in maintenance mode: the count of votes changes'
    prevent: Change quorum with `pcs quorum`.
    source: 'Corosync: exec/votequorum.c'
    audit: [PC30]
    matches:
      - "Dec 27 12:42:44 ctl1 corosync[812]:   [SERV  ] Service engine 'corosync_quorum' failed to load for reason 'configuration error: quorum.device.votes is too high or expected_votes is too low'"
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [VOTEQ ] two_node and auto_tie_breaker are both specified but are not compatible.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [VOTEQ ] two_node is set'

  - id: corosync.provider-unknown
    severity: critical
    layer: cluster
    title: corosync.conf names a quorum provider that does not exist
    pattern: '/Invalid quorum provider|Quorum provider: (?!corosync_votequorum |corosync_ykd |quorum_cman )\S.{0,80} failed to initialize/'
    hints: [Invalid quorum provider, 'Quorum provider: ']
    says: Corosync has no such quorum provider
    symptom: Corosync ends at its start with status 20.
    meaning: The name is misspelt, or has quotes or a comment behind it.
    now:
      - 'Write `provider: corosync_votequorum` in `quorum` on all members, and start Corosync. `corosync -t` does not find this'
    prevent: Let pcs or crmsh write the file.
    source: 'Corosync: exec/vsf_quorum.c; seen with Corosync 3.1.9'
    audit: [PE13]
    matches:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [QUORUM] Quorum provider: votequorum failed to initialize.'
      - "Dec 27 12:42:44 ctl1 corosync[812]:   [SERV  ] Service engine 'corosync_quorum' failed to load for reason 'Invalid quorum provider'"
    nearMisses:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [QUORUM] Quorum provider: corosync_votequorum failed to initialize.'

  - id: corosync.no-quorum-provider
    severity: critical
    layer: cluster
    title: Corosync runs without a quorum service
    pattern: '/Corosync quorum is not configured|Unable to start votequorum status tracking: CS_ERR_BAD_HANDLE/'
    hints: ['votequorum status tracking: CS_ERR_BAD', Corosync quorum is not configured]
    says: Corosync gives no quorum service
    symptom: Pacemaker ends at its start, or never has quorum.
    meaning: 'corosync.conf has no section `quorum`, or no `provider` in it: files for Corosync 1 had none.'
    now:
      - 'Write `quorum { provider: corosync_votequorum }`, each part on its own line, on all members, and restart Corosync'
    prevent: Let pcs or crm write the file.
    source: 'Pacemaker: lib/cluster/corosync.c; votequorum(5)'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to get quorum status: Unable to start votequorum status tracking: CS_ERR_BAD_HANDLE'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]: error: Corosync quorum is not configured'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[812]: notice: Quorum acquired'
