# Quorum and elections of Ceph monitors, also in stretched clusters.

signatures:
  - id: ceph.mon-down
    severity: warning
    layer: storage
    title: A Ceph monitor is out of quorum
    pattern: /MON_DOWN|\b(?<count>[1-9]\d?(?:\/\d+)?) mons down|is down \(out of quorum\)/
    hints: [MON_DOWN, mons down, is down (out of quorum)]
    vague: true
    says: Ceph monitors are down ({count})
    symptom: None while a majority is left.
    meaning: 'Host or daemon gone, disk of the monitor full. If it runs: ports 3300 and 6789 are closed, its clock differs, or its address has changed.'
    now:
      - '`ceph quorum_status | jq .quorum_names`; `systemctl status ceph-mon@HOST`; `df -h /var/lib/ceph`'
    prevent: Three monitors in three failure domains.
    source: 'Ceph manual: Health checks'
    audit: [ST02]
    matches:
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN 1 mons down, quorum 1,2 b,c
      - 2026-11-21T12:03:04.123456789Z     mon.b (rank 1) addr [v2:10.4.0.12:3300/0,v1:10.4.0.12:6789/0] is down (out of quorum)
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] Health check failed: 1/3 mons down, quorum a,b (MON_DOWN)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 0 mons down
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] monmap e1: 3 mons'

  - id: ceph.monitor-without-quorum
    severity: warning
    layer: storage
    title: A monitor is outside of the quorum
    pattern: /mon\.(?<name>[\w.-]{1,80})@-?\d+\((?<state>probing|electing|synchronizing)\) e\d+ (?:handle_auth_request failed to assign global_id|get_health_metrics reporting \d+ slow ops)/
    hints: [failed to assign global_id, get_health_metrics reporting]
    says: monitor {name} is {state} and serves nobody
    symptom: Without a majority of monitors `ceph -s` and all new clients hang.
    meaning: 'Probing: it does not reach enough others: they are down, ports 3300 and 6789 are closed, or the monmap has old addresses. Electing: the clocks differ. Synchronizing, or probing with open ports: large packets are lost (MTU).'
    now:
      - 'On its host: `ceph daemon mon.NAME mon_status`; `nc -vz OTHER 3300`; with MTU 9000 `ping -M do -s 8972 OTHER`; `chronyc tracking`'
      - destructive: <<risk.writes>>
        do: 'Only if the others are gone for good: stop this monitor, copy its directory, and remove them from the monmap (`ceph-mon -i NAME --extract-monmap FILE`, `monmaptool FILE --rm OTHER`, `--inject-monmap FILE`)'
    prevent: Three monitors with fixed addresses and one MTU.
    source: 'Ceph manual: Troubleshooting Monitors; src/mon/Monitor.cc; https://github.com/ceph/ceph-ansible/issues/7547'
    atLeast: 5
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 mon.ctl2@1(probing) e3 handle_auth_request failed to assign global_id
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 mon.ctl1@0(leader) e1 handle_auth_request failed to assign global_id

  - id: ceph.monitor-elections
    severity: warning
    layer: storage
    title: The monitors elect again and again
    pattern: /mon\.(?<name>[\w.-]{1,80}) calling (?:new )?monitor election|lease_(?:ack_)?timeout -- calling new election/
    hints: [monitor election, calling new election]
    says: monitor {name} calls elections
    symptom: Commands and new clients hang for seconds.
    meaning: 'A few belong to each restart of a monitor. Many: clocks that differ, a slow disk below /var/lib/ceph/mon, or a network that loses packets.'
    now:
      - '`ceph time-sync-status`; `iostat -x 1` on the monitors; `du -sh /var/lib/ceph/mon`'
    prevent: Monitors on SSDs, with one time source.
    source: 'Ceph manual: Troubleshooting Monitors; src/mon/Monitor.cc, src/mon/Paxos.cc'
    atLeast: 12
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 mon.ctl2@1(peon).paxos(paxos active c 1..2) lease_timeout -- calling new election
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 mon.ctl1 is new leader, mons ctl1,ctl2,ctl3 in quorum (ranks 0,1,2)

  - id: ceph.monitors-parted
    severity: warning
    layer: storage
    title: Some monitors do not reach each other
    pattern: /Netsplit detected between (?<one>[\w.-]{1,100}) and (?<other>[\w.-]{0,100}\w)/
    hints: [Netsplit detected between]
    says: the monitors report no connection between {one} and {other}
    symptom: None while a majority reaches each other.
    meaning: A link, route or firewall between these hosts or sites.
    now:
      - From one to the other `nc -vz MON 3300`; `ceph quorum_status`
    prevent: Two ways between sites.
    source: 'Ceph manual: Health checks (drunkard/ceph-Chinese-doc: rados/operations/health-checks.rst)'
    matches:
      - 2026-11-21T12:03:04.123456789Z Netsplit detected between dc1 and dc2
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z mon.a is new leader, mons a,b,c in quorum

  - id: ceph.clock-skew
    severity: warning
    layer: clock
    title: Clocks of Ceph monitors differ
    pattern: /MON_CLOCK_SKEW|clock skew detected on (?<peer>[^\s;,]+)|clock skew [\d.]+s > max|Monitor clock skew detected/
    hints: [MON_CLOCK_SKEW, clock skew, Monitor clock skew detected]
    says: clocks of Ceph monitors differ ({peer})
    symptom: Monitors leave the quorum, Keystone tokens fail.
    meaning: More than 0.05 s between monitors. chrony or ntpd does not run or reaches no server; systemd-timesyncd is often not exact enough. The warning stays some minutes after the repair.
    now:
      - '`ceph time-sync-status; chronyc tracking` on each'
      - Give all monitors the same servers in chrony.conf; `chronyc makestep` sets the clock at once
      - 'It stays although the clocks agree: restart that monitor, while the others have a quorum'
    prevent: The same time servers for all.
    source: 'Ceph manual: Health checks'
    audit: [OS17]
    matches:
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN Monitor clock skew detected
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] Health check failed: clock skew detected on mon.b (MON_CLOCK_SKEW)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] clock ok'

  - id: ceph.first-quorum
    severity: warning
    layer: storage
    title: New monitors do not find each other
    pattern: '/ceph-mon is not in quorum: u?''(?:probing|electing)''|RETRYING: .{0,80}[Ww]aiting for the monitor\(s\) to form the quorum|Some monitors have still not reached quorum|"state": ?"probing"/'
    hints: [ceph-mon is not in quorum, to form the quorum, still not reached quorum, '"probing"']
    says: the monitors form no quorum
    symptom: The installation waits for its keys, and `ceph -s` hangs.
    meaning: A firewall closes ports 3300 and 6789; or `public_network` or the interface of the monitors is wrong; or the names in `mon_initial_members` are not those of `hostname -s`; or a store of an earlier attempt is left; or the MTU does not pass.
    now:
      - '`ceph daemon mon.$(hostname -s) mon_status`: are the addresses in the monmap right? `nc -vz OTHER 3300`'
      - 'With firewalld: `firewall-cmd --permanent --add-service=ceph-mon; firewall-cmd --reload`'
    prevent: Purge a failed attempt before the next.
    source: 'Ceph manual: Troubleshooting Monitors; https://github.com/ceph/ceph-ansible/issues/1380, https://github.com/ceph/ceph-ansible/issues/6342'
    audit: [ST26, ST27]
    atLeast: 3
    matches:
      - "2026-11-21T12:03:04.123456789Z INFO:ceph-create-keys:ceph-mon is not in quorum: u'probing'"
      - '2026-11-21T12:03:04.123456789Z     "state": "probing",'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     "state": "leader",'

  - id: ceph.monitor-of-another-cluster
    severity: warning
    layer: storage
    title: A monitor with another fsid knocks
    pattern: /handle_probe ignoring fsid (?<theirs>[\da-f-]{36}) != (?<ours>[\da-f-]{36})/
    hints: [handle_probe ignoring fsid]
    says: a monitor of cluster {theirs} probes cluster {ours}
    symptom: A monitor stays in "probing"; a new cluster gets no quorum.
    meaning: A store in /var/lib/ceph/mon is left from an earlier installation, or `fsid` in ceph.conf differed between the hosts when the monitors were made.
    now:
      - 'On each: `ceph daemon mon.NAME mon_status | grep fsid`'
      - destructive: <<risk.member>>
        do: 'Stop the odd one, move its directory aside and add it anew; first make sure that no OSD has that fsid: `ceph-volume lvm list`'
    prevent: One fsid, written down before the first deployment.
    source: 'Ceph: src/mon/Monitor.cc'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 mon.a@0(probing) e1 handle_probe ignoring fsid 5d1c3a52-8a0f-4c0e-9f0a-3f1b2c4d5e6f != a7f64266-0894-4f1e-a635-d0aeaca0e993
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 10 mon.a@0(probing) e1 handle_probe mon_probe(probe a7f64266-0894-4f1e-a635-d0aeaca0e993 name b) v7

  - id: ceph.monitor-not-let-in
    severity: warning
    layer: storage
    title: A monitor is refused by another daemon
    pattern: /handle_auth_bad_method hmm, they didn't like \d result \((?:1|13)\)/
    hints: ["hmm, they didn't like"]
    says: a peer refuses the log-in of this monitor
    symptom: A monitor runs and does not join the quorum.
    meaning: Mostly it was made with another `mon.` key than the others, or its directory is left from an earlier cluster.
    now:
      - Compare /var/lib/ceph/mon/*/keyring with that of a monitor in the quorum
      - destructive: <<risk.member>>
        do: 'While the others have a quorum: stop it, `ceph mon rm NAME`, and make it anew'
    prevent: Make a monitor with the key of `ceph auth get mon.`.
    source: 'adrianlzt/cerebro: storage/ceph/errores.md'
    matches:
      - 2026-11-21T12:03:04.123456789Z mon.b@-1(probing) e0 handle_auth_bad_method hmm, they didn't like 2 result (13) Permission denied
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z mon.b@-1(probing) e0 handle_auth_request

  - id: ceph.monitor-needed
    severity: warning
    layer: storage
    title: The quorum of the monitors needs this one
    pattern: /would break mon quorum|refusing removal of last monitor|not enough monitors would be available/
    hints:
      - would break mon quorum
      - refusing removal of last monitor
      - not enough monitors would be available
    says: the quorum of the monitors needs this one
    symptom: The monitor is not stopped or removed.
    meaning: 'Without it no majority would be left: another monitor is down, or there are only one or two.'
    now:
      - '`ceph quorum_status`; bring the missing monitor back or add one first. Forcing it stops the whole cluster'
    prevent: Three or five monitors.
    source: 'Ceph 16.2: mgr/cephadm/services/cephadmservice.py; Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: error: refusing removal of last monitor ceph1'
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Removing ceph2 would break mon quorum (new quorum ['ceph1'], new mons ['ceph1', 'ceph3'])"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z quorum should be preserved (a,b) after stopping [c]

  - id: ceph.site-missing
    severity: warning
    layer: storage
    title: A stretched cluster runs on one site
    pattern: /We are missing stretch mode buckets/
    hints: [We are missing stretch mode buckets]
    says: a stretched cluster runs on one site
    symptom: All works, with half of the copies.
    meaning: The monitors and OSDs of the other site are down or cut off.
    now:
      - Bring the site or its link back; recovery starts by itself. Stop no further monitor or OSD meanwhile
    prevent: The tiebreaker in a third place.
    source: 'Ceph 18.2: messages of ceph-osd'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] DEGRADED_STRETCH_MODE: We are missing stretch mode buckets, only requiring 1 of 2 buckets to peer'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z stretch_mode_enabled 1

  - id: ceph.stretch-location
    severity: warning
    layer: storage
    title: A monitor of a stretched cluster has no location
    pattern: /stretch mode and new monitors must have a location|Monitors must use the connectivity strategy/
    hints:
      - stretch mode and new monitors must have a location
      - Monitors must use the connectivity strategy
    says: a monitor of a stretched cluster has no location
    symptom: The monitor is not added, or stretch mode does not start.
    meaning: Each monitor must say in which site it is, and they must elect by connectivity.
    now:
      - '`ceph mon set election_strategy connectivity`; `ceph mon set_location NAME datacenter=SITE`; start a new one with `--set-crush-location datacenter=SITE`'
    prevent: Locations in the specification of the monitors.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: We are in stretch mode and new monitors must have a location, but could not parse your input location to anything real'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z election_strategy: 3'

  - id: ceph.sites-unequal
    severity: warning
    layer: storage
    title: The sites of a stretched cluster do not match
    pattern: /Stretch mode buckets (?:!= 2|have different weights)/
    hints: ['Stretch mode buckets ']
    says: the sites of a stretched cluster do not match
    symptom: The smaller site fills first.
    meaning: Stretch mode wants exactly two sites of equal weight; the tiebreaker needs no bucket.
    now:
      - '`ceph osd tree`; add disks to the smaller site, and remove a third bucket that is empty'
    prevent: Grow both sites together.
    source: 'Ceph 18.2: messages of ceph-osd'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] UNEVEN_WEIGHTS_STRETCH_MODE: Stretch mode buckets have different weights!'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z stretch_bucket_count 2
