# Lost tokens, retransmits and lost members of Corosync.

signatures:
  - id: corosync.token-lost
    severity: warning
    layer: cluster
    title: Corosync lost a member
    pattern: /A processor failed, forming new configuration|The token was lost in the OPERATIONAL state/
    hints: [token was lost in the OPERATIONAL, 'A processor failed, forming']
    programs: /corosync/
    says: Corosync lost a member
    symptom: Resources of the lost host move after it was fenced.
    meaning: 'No token within `token` ms: dead host, cut network, or a process that was not scheduled. In virtual machines the default is often too short: snapshots and backups pause them. Some minutes after each start: the switch drops multicast (IGMP snooping); use udpu or knet.'
    now:
      - '`corosync-cfgtool -s; crm_mon -1rf`'
      - 'Nobody was fenced and it came back: look for "was not scheduled" on the member that was lost'
      - 'Virtual machines: `token: 10000` under totem on all members; a dead host is then noticed later too'
    prevent: Two rings over different switches; realtime priority.
    source: 'Corosync: exec/totemsrp.c'
    audit: [PC01]
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [TOTEM ] The token was lost in the OPERATIONAL state.'
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms)'
      - Nov 21 12:03:04 [812] ctl1 corosync notice  [TOTEM ] A processor failed, forming new configuration.
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] A new membership (1.2a) was formed. Members'

  - id: corosync.token-late
    severity: warning
    layer: cluster
    title: The token of Corosync comes late again and again
    pattern: /Token has not been received in (?<ms>\d+) ms/
    hints: [Token has not been received]
    programs: /corosync/
    says: no token for {ms} ms
    symptom: Nothing yet; a little later still and a member is fenced.
    meaning: Backups, storage or migrations fill the link that Corosync uses, a member is overloaded or frozen, or the network loses packets.
    now:
      - '`corosync-cfgtool -s; corosync-cmapctl -m stats | grep latency`'
      - Compare the times with backups and snapshots
      - 'For virtual machines: `pcs cluster config update totem token=10000`; a dead host is then noticed later too'
    prevent: A network of its own for Corosync, and a second link.
    source: 'Corosync: exec/totemsrp.c'
    atLeast: 3
    matches:
      - |
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Token has not been received in 2250 ms
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Token has not been received in 2250 ms
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Token has not been received in 2250 ms
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Token Timeout (3000 ms) retransmit timeout (714 ms)'

  - id: corosync.not-scheduled
    severity: warning
    layer: host
    title: Corosync did not get the processor
    pattern: /(?:not scheduled .*?for (?<ms>[\d.]+) ms|Process pause detected for (?<pause>\d+) ms)/
    hints: [was not scheduled, Process pause detected]
    programs: /corosync/
    says: Corosync stood still for {ms}{pause} ms
    symptom: The others may fence this healthy host.
    meaning: The host (or the hypervisor below it) stood still, mostly for overload, snapshot, live migration, swap.
    now:
      - '`sar -u -q; vmstat 1 5`: steal, swap'
      - Is it a VM? Look at its hypervisor at this time
    prevent: Realtime scheduling, no swapping, token longer than the freezes.
    source: 'Corosync: exec/main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [MAIN  ] Corosync main process was not scheduled (@1700000000) for 5023.1 ms (threshold is 2400.0 ms).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [MAIN  ] Corosync Cluster Engine started'

  - id: corosync.retransmits
    severity: warning
    layer: cluster
    title: Corosync messages get lost
    pattern: /Retransmit List/
    hints: [Retransmit List]
    programs: /corosync/
    says: Corosync messages get lost
    symptom: None yet; then members are lost.
    meaning: 'A network that drops packets, an MTU that does not fit, or a member that is too slow. With multicast: IGMP snooping without a querier.'
    now:
      - '`ping -M do -s 1472 PEER`; errors in `ip -s link`'
      - Do backups, storage or migrations fill this link? Give Corosync its own
      - 'With multicast: change `transport` to udpu or knet; that needs a stop of all members'
    prevent: A ring of its own.
    source: 'Corosync: exec/totemsrp.c'
    atLeast: 10
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Retransmit List: 1a 1b'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Token timeout'

  - id: corosync.receives-nothing
    severity: critical
    layer: network
    title: Corosync keeps missing messages of the other members
    pattern: /FAILED TO RECEIVE/
    hints: [FAILED TO RECEIVE]
    programs: /corosync|TOTEM/
    says: Corosync fails to receive messages
    symptom: The member leaves and comes back, again and again.
    meaning: Mostly multicast is dropped by the switch (IGMP snooping without a querier). Else packets are larger than the network carries, or the network or this host is overloaded.
    now:
      - '`transport: udpu` or `knet` in place of multicast'
      - '`ping -M do -s 1472 PEER`: the MTU; `netmtu` below it'
    prevent: 'knet: it finds the size by itself.'
    source: 'Corosync: exec/totemsrp.c; corosync.conf(5): fail_recv_const'
    audit: [PC35]
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [TOTEM ] FAILED TO RECEIVE'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [TOTEM ] A new membership (1.7) was formed.'

  - id: corosync.left-without-goodbye
    severity: warning
    layer: cluster
    title: A member was lost without leaving in order
    pattern: '/Failed to receive the leave message\. failed: (?<node>[\d ]{1,60})/'
    hints: [Failed to receive the leave message.]
    says: node {node} left without a word
    symptom: It is fenced, and its resources move.
    meaning: 'It crashed, lost power, was paused, or was cut off. At each reboot: its network goes down before Corosync stops.'
    now:
      - '`corosync-cmapctl | grep nodelist` tells the name; read its log at that time, `journalctl -b -1 -e` after a reboot'
    prevent: '`pcs cluster stop` before a reboot; a second link.'
    source: 'Corosync: exec/totemsrp.c'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z corosync [TOTEM ] Failed to receive the leave message. failed: 2'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z corosync [TOTEM ] A new membership (1.2f) was formed. Members left: 2'

  - id: corosync.killed-by-peer
    severity: warning
    layer: cluster
    title: Another member told Corosync to end
    pattern: /\[CFG *\] Killed by node /
    hints: ['Killed by node ']
    says: Another member told Corosync to end
    symptom: The cluster does not run on this host.
    meaning: Somebody ran `corosync-cfgtool -k`, or dlm_controld threw this host out when it came back without having been fenced.
    now:
      - Read the log of the named node at that time; with DLM reboot this host before it joins again
    prevent: Working fencing.
    source: 'Corosync: exec/cfg.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [CFG   ] Killed by node 1 : dlm_controld'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [CFG   ] Node 1 was shut down by sysadmin'

  - id: corosync.cannot-form
    severity: critical
    layer: cluster
    title: Corosync cannot form a cluster
    pattern: '/Totem is unable to form a cluster because of an operating system or network fault(?: \(reason: (?<why>[^)]+)\))?/'
    hints: [Totem is unable to form a cluster]
    says: 'Corosync cannot form a cluster: {why}'
    symptom: <<corosync.alone>>
    meaning: 'Mostly its packets do not come back: a firewall on UDP 5404 and 5405, an address that is not here, or no network. Else the network loses packets, or the hosts are too loaded for `token`, `join` and `consensus`.'
    now:
      - '`nft list ruleset | grep -e 5405 -e policy`: UDP 5404-5412 open between the members?'
      - 'With firewalld: `firewall-cmd --add-service=high-availability`, and again with `--permanent`'
      - '`corosync-cfgtool -s; ip -br addr`: is the address of ring0_addr on this host?'
      - 'The network is open: raise `token`, `join` and `consensus` on all members'
      - 'Clouds and many switches drop multicast: `transport: udpu` or `knet` on all members'
    prevent: A firewall rule for the members by address, tested with a restart.
    source: 'Corosync: exec/main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [MAIN  ] Totem is unable to form a cluster because of an operating system or network fault (reason: totem is continuously in gather state). The most common cause of this message is that the local firewall is configured improperly.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] A new membership (1.12) was formed. Members joined: 2'

  - id: cman.fencing-failed
    severity: critical
    layer: cluster
    title: fenced cannot fence a host
    pattern: '/fencing node (?<peer>\S{1,100}) still retrying|fence (?<other>\S{1,100}) dev \d+\.\d+ agent \S{1,60} result: error/'
    hints: [' still retrying', ' result: error']
    says: fencing of {peer}{other} fails
    symptom: Nothing takes over, and GFS2 hangs until the host is fenced.
    meaning: 'Mostly the fence device does not answer: it lost power or network together with its host, or its address or password is wrong. Else cluster.conf has no fence method for this host.'
    now:
      - '`fence_node -vv HOST` shows the answer of the agent, and fences the host if it works'
      - 'Is the host certainly off? Only then: `fence_ack_manual HOST`'
    prevent: A second fence method on another network or power supply.
    source: fenced(8), fence_node(8), fence_ack_manual(8)
    matches:
      - '2026-11-21T12:03:04.123456789Z fenced[7]: fencing node gfs-b still retrying'
      - '2026-11-21T12:03:04.123456789Z fenced[7]: fence b dev 0.0 agent fence_ipmilan result: error from agent'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z fenced[7]: fence b success'
