# Settings of VRRP instances and sync groups in Keepalived.

signatures:
  - id: keepalived.block-nameless
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    audit: [KA57, KB02]
    title: An instance or group has no name, or one with a space
    pattern: /(?<block>vrrp_instance|vrrp_sync_group) must have a name/
    hints: [vrrp_instance must have a name, vrrp_sync_group must have a name]
    says: Keepalived leaves out a {block} that has not exactly one name
    symptom: This host never takes the address of that instance, while the service is active.
    meaning: The name is missing (a variable was empty), or has a space in it.
    now:
      - Write `vrrp_instance VI_1 {`; `systemctl restart keepalived`
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/vrrp/vrrp_parser.c; seen with Keepalived 2.3.3'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 4) vrrp_instance must have a name'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 13) vrrp_sync_group must have a name - skipping'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 13) vrrp instance VI_1 already defined'

  - id: keepalived.instance-incomplete
    severity: critical
    layer: network
    title: A VRRP instance has no valid router id or no address
    pattern: /the virtual (?:router )?id must be set|VRID (?:'[^']*' )?not valid - must be between|No VIP specified; at least one is required/
    hints: [id must be set, not valid - must be between, No VIP specified]
    programs: /keepalived/i
    says: a VRRP instance lacks a valid router id or its address
    symptom: The virtual address is on no host.
    meaning: 'virtual_router_id is missing or outside 1 to 255, or virtual_ipaddress is empty: a variable of the template had no value, or a brace closes the instance too early. Old releases also need a space before `{`.'
    now:
      - '`keepalived -t -f /etc/keepalived/keepalived.conf` lists what is wrong in the file'
      - Give the instance `virtual_router_id` and `virtual_ipaddress { ADDRESS }`, the same on all members; `systemctl restart keepalived`
    prevent: Test the file before it is deployed.
    source: 'Keepalived: keepalived/vrrp/vrrp.c, keepalived/vrrp/vrrp_parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) the virtual router id must be set'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Instance(VI_1) the virtual id must be set!'
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): VRID '300' not valid - must be between 1 & 255"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) No VIP specified; at least one is required'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) No VIP specified; at least one is sensible'

  - id: keepalived.old-id-wrong
    severity: warning
    layer: network
    audit: [KA23]
    programs: /keepalived|^docker|^podman/i
    title: A router id is out of range
    pattern: '/VRRP Error : VRID not valid !/'
    hints: ['VRRP Error : VRID not valid !']
    says: a router id is out of range
    symptom: The instance does not run.
    meaning: virtual_router_id must be from 1 to 255.
    now:
      - Write such a number, the same on all hosts; restart Keepalived
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VRRP Error : VRID not valid !'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Cannot find default interface eth0'

  - id: keepalived.id-used-twice
    severity: warning
    layer: network
    audit: [KA05]
    programs: /keepalived|^docker|^podman/i
    title: Two instances have one router id on one interface
    pattern: /both use VRID \d+ with IPv|VRID \d+ is duplicated on interface|is currently duplicated on/
    hints: ['both use VRID ', ' is duplicated on interface', is currently duplicated on]
    says: two instances have one router id on one interface
    symptom: Keepalived ends, or one of the instances does not run.
    meaning: A block was copied with its virtual_router_id, or an included file is read twice.
    now:
      - Give each vrrp_instance an id of its own, the same on all hosts; or put all addresses into one instance
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VI_1 and VI_2 both use VRID 51 with IPv4 on interface eth0'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) tracked interface eth2 doesn't exist"

  - id: keepalived.id-twice
    severity: critical
    layer: cluster
    title: Two VRRP instances have the same id
    pattern: /\((?<vip>[^)]+)\) duplicate VRID conflict with (?<other>\S+) VRID (?<id>\d+)|VRID conflict between (?<one>\S+) and (?<two>\S+)/
    hints: [VRID conflict]
    says: 'VRRP id {id} is used twice: {vip}{one} and {other}{two}'
    symptom: One of the VIPs does not come up.
    meaning: Each vrrp_instance on one interface needs a virtual_router_id of its own.
    now:
      - '`grep -n -e vrrp_instance -e virtual_router_id /etc/keepalived/keepalived.conf`'
      - Give one of them another id, on all hosts
    prevent: Ids listed in one place.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_2) duplicate VRID conflict with VI_1 VRID 51'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_2) VRID 52'

  - id: keepalived.priority-wrong
    severity: warning
    layer: network
    audit: [KA24]
    programs: /keepalived|^docker|^podman/i
    title: A priority is out of range
    pattern: /Priority not valid/
    hints: [Priority not valid]
    vague: true
    says: a priority is out of range
    symptom: Another host has the address than the file says.
    meaning: It must be from 1 to 255, and Keepalived takes 100 instead. Often a template computed a number that is too high, or left it empty.
    now:
      - Write a priority from 1 to 254, another one on each host
      - <<keepalived.test-and-reload>>
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Priority not valid! must be between 1 & 255. Using default 100'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) VRRPv2 advertisement interval 0.500000s must be an integer. rounding'

  - id: keepalived.interval-changed
    severity: warning
    layer: network
    audit: [KA03]
    programs: /keepalived|^docker|^podman/i
    title: Keepalived does not take the interval of adverts
    pattern: /Advert interval (?:\([^)]{0,20}\) )?not valid|VRRPv[23] advertisement interval [\d.]{1,12}s (?:is out of range|must be)/
    hints: ['Advert interval ', ' advertisement interval ']
    vague: true
    says: Keepalived does not take the interval of adverts
    symptom: Failover takes longer than meant; hosts that round otherwise drop each other's adverts.
    meaning: advert_int is seconds, without a unit. Version 2 takes whole ones from 1 to 255; version 3 hundredths, up to 40.
    now:
      - Write `advert_int 1`; for less `vrrp_version 3` in global_defs of all hosts
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) VRRPv2 advertisement interval 0.500000s must be an integer. rounding'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) cannot use a loopback interface (lo) for vrrp - ignoring'

  - id: keepalived.nopreempt-master
    severity: warning
    layer: cluster
    title: nopreempt has no effect
    pattern: /\((?<vip>[^)]+)\):? Warning - (?:nopreempt|preempt delay) will not work with initial state MASTER/
    hints: [will not work with initial state MASTER]
    vague: true
    says: '{vip}: nopreempt is ignored, because the state is MASTER'
    symptom: 'The VIP moves back as soon as this host returns: one interruption more.'
    meaning: nopreempt works only with `state BACKUP`.
    now:
      - '`state BACKUP` on all hosts; the priority says who is first'
    prevent: Never write `state MASTER` together with nopreempt.
    source: 'Keepalived: keepalived/vrrp/vrrp.c; keepalived.conf(5): nopreempt'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1): Warning - nopreempt will not work with initial state MASTER'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Warning - nopreempt will not work with initial state MASTER - clearing'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering MASTER STATE'

  - id: keepalived.password-unused
    severity: info
    layer: proxy
    title: Keepalived shortens or drops the password
    pattern: /Truncating auth_pass to \d+|VRRP version 3 does not support authentication|Authentication specified but no password/
    hints: [Truncating auth_pass, 3 does not support authentication, but no password given]
    programs: /keepalived/i
    says: auth_pass counts in part, or not at all
    symptom: None, if all hosts do the same.
    meaning: VRRP version 2 has room for 8 characters. Version 3, which IPv6 always uses, has no password. This is not why an address fails to move.
    now:
      - Write at most 8 characters, alike on all hosts; with version 3 remove the block authentication
    prevent: Passwords of at most 8 characters.
    source: 'Keepalived: keepalived/vrrp/vrrp_parser.c, vrrp.c'
    audit: [KA01, KA02, KA80]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (/etc/keepalived/keepalived.conf: Line 9) Truncating auth_pass to 8 characters'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Strict mode does not support authentication. Ignoring.'

  - id: keepalived.strict-mode
    severity: warning
    layer: network
    title: vrrp_strict switches settings off
    pattern: /Cannot start in MASTER state if not address owner|Strict mode does not support authentication|Unicast peers are not supported in strict mode/
    hints: [if not address owner, Strict mode does not support, not supported in strict mode]
    programs: /keepalived/i
    vague: true
    says: vrrp_strict overrides the password or the unicast peers
    symptom: The virtual address is there and answers nobody, or two hosts hold it.
    meaning: vrrp_strict stands in global_defs, as in the sample file. It forbids passwords and unicast peers, and unless `accept` is set Keepalived adds firewall rules that drop packets to the virtual address.
    now:
      - Remove `vrrp_strict` from /etc/keepalived/keepalived.conf on all members; `systemctl restart keepalived`
      - '`nft list table ip keepalived` or `iptables -S INPUT`: the rule that drops must be gone'
    prevent: Do not start from the sample file.
    source: 'Keepalived: keepalived/vrrp/vrrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): Cannot start in MASTER state if not address owner'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Strict mode does not support authentication. Ignoring.'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1): Unicast peers are not supported in strict mode'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Strict mode requires no repeat garps - resetting'

  - id: keepalived.strict-resets
    severity: warning
    layer: network
    audit: [KA30]
    programs: /keepalived|^docker|^podman/i
    title: Strict mode takes a setting back
    pattern: /is incompatible with strict mode - resetting|State MASTER must match being address owner|cannot specify MAC address with strict mode/
    hints:
      - is incompatible with strict mode - resetting
      - State MASTER must match being address owner
      - cannot specify MAC address with strict mode
    vague: true
    says: strict mode takes a setting back
    symptom: <<keepalived.other-settings>>
    meaning: '`vrrp_strict` of the sample file stands in global_defs. It also drops packets to the address unless `accept` is set.'
    now:
      - 'Remove `vrrp_strict` on all hosts; `systemctl restart keepalived`, one host after the other: it moves the address'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) preempt_delay is incompatible with strict mode - resetting'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) Number of VIPs (300) exceeds maximum/space available in packet (max 255 addresses) - excess moved to eVIPs'

  - id: keepalived.group-incomplete
    severity: warning
    layer: network
    title: A sync group lacks instances that it names
    pattern: '/Virtual router (?<vip>\S{1,80}) (?:specified in sync group \S{1,80} doesn''t exist|cannot exist in more than one sync group)|Sync group (?<group>[^\s,]{1,80})(?: has no (?:members|virtual router)|, no matching virtual router)/'
    hints: [in sync group, more than one sync group, 'Sync group ']
    programs: /keepalived/i
    says: '{vip}{group} is left out of the sync groups'
    symptom: Addresses that belong together end up on different hosts.
    meaning: A name in `group { }` is that of no vrrp_instance, or stands in two groups; a group without members is removed.
    now:
      - Spell the names as in the vrrp_instance lines, each in one group only
      - <<keepalived.test-and-reload>>
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived: keepalived/vrrp/vrrp_sync.c, vrrp_parser.c'
    audit: [KA57]
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Virtual router VI_2 specified in sync group G doesn't exist - ignoring"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Virtual router VI_2 cannot exist in more than one sync group; ignoring G2'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Sync group G has no members - removing'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: VRRP_Group(G) Syncing instances to MASTER state'

  - id: keepalived.group-of-one
    severity: warning
    layer: network
    audit: [KA57]
    programs: /keepalived|^docker|^podman/i
    title: A sync group has one member
    pattern: /has only \d virtual router\(s\)/
    hints: [' virtual router(s)']
    vague: true
    says: a sync group has one member
    symptom: Old releases remove the group, with its notify scripts and checks.
    meaning: The other names in `group { }` are those of no instance, or there is only one.
    now:
      - Spell the names as in the vrrp_instance lines; for one instance remove the group, and move its lines into the instance
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Sync group VG_1 has only 1 virtual router(s) - removing'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Sync group VG_1 has some member(s) as address owner and some not as address owner. This won't work."

  - id: keepalived.group-owner-mixed
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Only some members of a sync group have priority 255
    pattern: /as address owner and some not as address owner/
    hints: [as address owner and some not as address owner]
    says: only some members of a sync group have priority 255
    symptom: The addresses of the group do not move together.
    meaning: An owner never gives way, and the others do.
    now:
      - Write priorities from 1 to 254 in all its instances
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Sync group VG_1 has some member(s) as address owner and some not as address owner. This won't work."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (VI_1) preempt_delay is incompatible with strict mode - resetting'
