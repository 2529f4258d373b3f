# Keepalived changing between master, backup and fault.

signatures:
  - id: keepalived.became-master
    severity: info
    layer: cluster
    title: This host became the master of a VIP
    pattern: /\((?<vip>[^)]+)\) Entering MASTER STATE|VRRP_Instance\((?<old>[^)]+)\) Entering MASTER STATE/
    hints: [Entering MASTER STATE]
    says: this host is master of {vip}{old} now
    symptom: A second or two without the VIP.
    meaning: This host won the election, or hears no other. With unicast, a host with another `virtual_router_id` may become a second master without an error in any log.
    now:
      - 'Nothing, if the old master gave the VIP up: `ip -br address` must show it on one host only'
    prevent: 'nopreempt: it moves only once.'
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    audit: [KA12]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering MASTER STATE'
      - 'Sat Nov 21 12:03:04 2026: (VI_1) Entering MASTER STATE'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering BACKUP STATE'

  - id: keepalived.gives-way
    severity: info
    layer: cluster
    title: A master hears a host of higher priority and gives way
    pattern: /Received higher prio advert|[Rr]eceived advert (?:from \S{1,60} )?with higher priority/
    hints: [higher prio]
    programs: /keepalived/i
    noise: true
    says: this host gives way to one of higher priority
    symptom: The VIP moves to the other host.
    meaning: 'Once, it is the return of the preferred host; `nopreempt` with `state BACKUP` on all keeps the VIP where it is. Again and again: this host misses adverts for some seconds and takes over, since the other is paused (snapshot, backup, load) or the network loses them. Or a foreign router has the same virtual_router_id.'
    now:
      - '`tcpdump -ni NIC vrrp`: who sends this id, and are there gaps?'
    prevent: A larger `advert_int` on virtual machines; `unicast_peer`.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[9]: VRRP_Instance(VI_1) Received higher prio advert'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[9]: (VI_1) Master received advert from 10.0.0.2 with higher priority 150, ours 100'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[9]: VRRP_Instance(VI_1) Received lower prio advert, forcing new election'

  - id: keepalived.handed-over
    severity: info
    layer: network
    noise: true
    programs: /keepalived|^docker|^podman/i
    title: The master has given the address up by itself
    pattern: /Backup received priority 0 advertisement/
    hints: [Backup received priority 0 advertisement]
    says: the master has given the address up by itself
    symptom: A short interruption.
    meaning: Keepalived on the other host was stopped or restarted, or went to FAULT.
    now:
      - 'If nobody did that: the log of the other host at this second'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Backup received priority 0 advertisement'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - keepalived was built for newer Linux 6.1.0, running on Linux 5.15.0'

  - id: keepalived.flapping
    severity: critical
    layer: cluster
    title: A VIP flaps
    pattern: /(?:\((?<instance>[^()]{1,80})\):? )?Entering (?:MASTER|BACKUP|FAULT) STATE/
    hints: [' STATE']
    programs: /keepalived/i
    says: VIP {instance} flaps between VRRP states
    ends: silence
    symptom: Connections break each time that the VIP moves.
    meaning: 'Likely the check or the network is unstable, or timers are too short for a loaded (virtual) host. Or something else takes the address off the interface (NetworkManager, systemd-networkd, a second Keepalived): the master then steps down and comes back. Restarts and reloads in a row look the same.'
    now:
      - '`journalctl -t Keepalived_vrrp --since -1h | grep -i -e script -e state`'
      - 'Stop keepalived on one host for now: `systemctl stop keepalived` (first see that HAProxy works on the other, which then keeps the VIP)'
    prevent: '`fall 3 rise 3`, nopreempt, advert_int of 1 s on VMs, a check that does not depend on the database.'
    source: 'Keepalived: keepalived/vrrp/vrrp.c; CloudStack cosmic-core PR 73'
    audit: [KA08, KA45, KA12]
    atLeast: 8
    countedBy: instance
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering BACKUP STATE'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) removing VIPs.'

  - id: keepalived.two-masters
    severity: critical
    layer: cluster
    title: Two hosts are master of the same VIP
    pattern: /\((?<vip>[^)]+)\) Received (?:advert (?:from (?<peer>\S+) )?with lower priority|lower prio advert)|\((?<equal>[^)]+)\) Master received advert from \S+ with same priority/
    hints: [with same priority, with lower priority, lower prio advert]
    programs: /keepalived/i
    says: another host ({peer}) also claims VIP {vip}{equal}
    ends: silence
    symptom: Clients reach one or the other by chance; some hang.
    meaning: 'The other host does not hear the adverts of this one: a firewall, a network without multicast, a wrong interface or peer. If it comes only once, one host was frozen or cut off for a moment, or has just started.'
    now:
      - '`ip -br addr | grep VIP` on all: who has it'
      - 'Clear the caches: `arping -U -c 3 -I NIC VIP` on the one that should'
      - '"same priority": give each host a priority of its own'
      - 'Left over after a kill: `systemctl restart keepalived` removes it'
      - 'It comes every second: the other one does not hear this one: a firewall, or `interface` names a port of a bridge or bond (`ip -br link`): write the bridge'
    prevent: '`vrrp_garp_master_refresh`; `Restart=always` for keepalived; unicast_peer on both; VRRP through the firewall.'
    source: 'Keepalived: keepalived/vrrp/vrrp.c; measured: without refresh clients were black-holed 40 s'
    audit: [KA06]
    # One from each of the others is part of every election.
    atLeast: 3
    countedBy: vip
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Master received advert from 10.0.0.2 with same priority 100 but higher IP address than ours'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Received advert from 10.0.0.12 with lower priority 100, ours 105, forcing new election'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Master received advert from 10.0.0.12 with higher priority 110, ours 105'

  - id: keepalived.both-masters
    severity: warning
    layer: cluster
    title: Two hosts became master of one virtual router
    pattern: /(?!)/
    hints: [Entering MASTER STATE, ': Stopped', sent 0 priority]
    derived: both-masters
    says: '{hosts} are both master of {router}'
    symptom: 'Both answer for the VIP: connections hang or break by chance.'
    meaning: 'They do not hear each other: a firewall drops VRRP (protocol 112, no port), the network has no multicast, or unicast_peer names the wrong address.'
    now:
      - '`ip -br addr` on both: who has the VIP; `tcpdump -ni NIC proto 112` on both: do the packets of the other arrive'
      - 'Let the firewall pass protocol 112: `firewall-cmd --permanent --add-protocol=vrrp; firewall-cmd --reload`, or `nft insert rule inet filter input ip protocol vrrp accept`'
      - 'No multicast (clouds, some switches): `unicast_src_ip` and `unicast_peer` with the addresses of the hosts'
      - 'In instances: the security group must allow protocol 112, and each port the VIP: `openstack port set --allowed-address ip-address=VIP PORT`'
      - 'The packets arrive: compare `virtual_router_id`, `auth_pass` and `advert_int`'
    prevent: 'A drill that moves the VIP shows it: `hastack drill`.'
    source: 'keepalived.conf(5): unicast_peer; RFC 5798: protocol number 112'
    matches: []
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) Entering MASTER STATE'

  - id: keepalived.no-master
    severity: critical
    layer: cluster
    title: All hosts of a virtual router are in FAULT
    pattern: /(?!)/
    hints: [Entering FAULT STATE, Entering BACKUP STATE]
    derived: no-master
    vague: true
    says: 'no host in these logs has the address of {router}: {hosts} are in FAULT'
    symptom: Nothing answers on the VIP, unless a host whose log is not here has it.
    meaning: A host in FAULT takes no address. A tracked script fails on all of them, or a tracked interface is down.
    now:
      - '`ip -br addr` on every member: does one have the VIP'
      - '`journalctl -t Keepalived_vrrp -n 30`: the line before FAULT names the script or the interface. Run the script by hand, as its user'
    prevent: Change a check on one host at a time. A script with a `weight` lowers the priority and causes no FAULT.
    source: 'keepalived.conf(5): vrrp_script, weight; measured: a check that cannot run on any of three hosts'
    matches: []
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) Entering FAULT STATE'

  - id: keepalived.two-owners
    severity: critical
    layer: cluster
    title: Two hosts have priority 255
    pattern: /are both configured as address owner|is still advertising as address owner/
    hints: ['as address owner, please']
    says: two hosts say that they own the address
    symptom: Both have the address, or it moves back and forth.
    meaning: 255 means that the address is the fixed one of this host; newer releases let one of the two step back, older ones do not.
    now:
      - Write priorities from 1 to 254, another one on each host; reload Keepalived
    prevent: No priority 255 for a floating address.
    source: 'Keepalived: vrrp/vrrp.c'
    audit: [KA06]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) CONFIGURATION ERROR: local instance and 10.0.0.2 are both configured as address owner, please resolve'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering MASTER STATE'

  - id: keepalived.owner-ignores
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: A host with priority 255 drops the adverts of another
    pattern: /\((?<vip>[^)]{1,80})\) Dropping packet\(s\) from (?<peer>\S{1,60}) since we are address owner/
    hints: [since we are address owner]
    says: '{peer} also sends adverts for {vip}, which this host owns'
    symptom: If it goes on, both hosts have the address.
    meaning: With priority 255 and `owner_ignore_adverts` or strict mode this host gives way to nobody. The other one has just been master, or does not hear this one.
    now:
      - Write a priority from 1 to 254; `tcpdump -ni NIC vrrp` on the other host
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Dropping packet(s) from 10.0.0.2 since we are address owner'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Entering MASTER STATE'

  - id: keepalived.fault
    severity: warning
    layer: cluster
    title: Keepalived gave up its VIP
    pattern: /\((?<vip>[^)]+)\) (?:Entering|Now in) FAULT state|\):? entering FAULT state due to script/i
    hints: [entering FAULT state, Entering FAULT STATE, in FAULT state]
    says: Keepalived gave up {vip} (fault)
    symptom: The VIP moves; if all are in fault, it is gone.
    meaning: A tracked script failed here, or the interface is down or has no address of its own. The line before this one says which.
    now:
      - '`systemctl status haproxy` here; run the track script by hand: `sudo -u keepalived_script SCRIPT; echo $?`'
      - 'All hosts in FAULT: is HAProxy enabled at boot?'
    prevent: A weight instead of fault where the VIP should stay somewhere; HAProxy starts at boot.
    source: 'Keepalived: keepalived/vrrp/vrrp.c; measured: HAProxy disabled at boot, no VIP after a reboot of all'
    audit: [KA08, KA45]
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): entering FAULT state due to script chk'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering FAULT STATE'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering BACKUP STATE'

  - id: keepalived.group-in-fault
    severity: warning
    layer: network
    vague: true
    programs: /keepalived|^docker|^podman/i
    title: One member takes its whole sync group to FAULT
    pattern: /VRRP_Group\((?<name>[^\s'"]{1,200})\) Syncing instances to FAULT state/
    hints: [) Syncing instances to FAULT state]
    says: the group {name} goes to FAULT
    symptom: All addresses of the group leave this host.
    meaning: A check of one instance has failed, or one of its interfaces is down. The line above names it.
    now:
      - '`ip -br link`; run the tracked scripts by hand'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VRRP_Group(VG_1) Syncing instances to FAULT state'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Backup received priority 0 advertisement'

  - id: keepalived.interface-down
    severity: warning
    layer: network
    title: The interface of a VIP went down
    pattern: '/Kernel is reporting: interface (?<nic>\S+) DOWN|Netlink reports (?<link>\S+) down|FAULT state \(interface (?<tracked>\S+) down\)/'
    hints: ['Kernel is reporting: interface', 'Netlink reports ', 'FAULT state (interface ']
    says: interface {nic}{link}{tracked} went down
    symptom: The VIP moves; no host takes it when all have lost theirs.
    meaning: A cable, a port of the switch, or somebody restarted the network or the bridge.
    now:
      - '`ip -br link`; `ethtool NIC`: is there a link'
      - 'It is up: `journalctl -k | grep NIC` and the log of the network service say who took it down'
    prevent: A bond of two ports; no restart of the network below a VIP.
    source: 'Keepalived: keepalived/vrrp/vrrp_if.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Kernel is reporting: interface eth1 DOWN'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1): entering FAULT state (interface eth1 down)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Kernel is reporting: interface eth1 UP'
