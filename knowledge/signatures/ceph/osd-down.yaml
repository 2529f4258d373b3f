# OSDs of Ceph that are down, out or absent, or may not be stopped or removed.

signatures:
  - id: ceph.osd-down
    severity: warning
    layer: storage
    title: Ceph OSDs are down
    pattern: /OSD_DOWN|osd\.(?<osd>\d+) (?:marked down|failed|reported failed)|\d+ osds? down|OSD_HOST_DOWN|\d\/\d+ in osds are down|\(\d+ osds\) down/
    hints: [' osds) down', in osds are down, OSD_DOWN, osd., osds down, osd down, OSD_HOST_DOWN]
    programs: /ceph/i
    explainedBy: /^ceph-osd/
    says: Ceph OSD {osd} is down
    symptom: Volumes hang up to 30 s at the moment of the loss, then go on with fewer copies.
    meaning: 'Host, disk or daemon gone. After a boot: the OSDs were not activated (`ceph-volume lvm activate --all`). The daemon runs and is down: a firewall closes ports 6800 to 7568.'
    now:
      - '`ceph osd tree down; ceph health detail`'
      - '`systemctl status ceph-osd@N` on its host; disk errors in its kernel log'
    prevent: Failure domain host, size 3, min_size 2.
    source: 'Ceph manual: Health checks; measured: writes paused 30.9 s with defaults'
    audit: [ST01, ST03]
    matches:
      - 2026-11-21T12:03:04.123456789Z 1 host (3 osds) down
      - 2026-11-21T12:03:04.123456789Z health HEALTH_WARN 2/3 in osds are down
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] osd.3 marked down after no beacon for 901 seconds'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 125 : cluster [INF] osd.3 [v2:10.0.0.1:6800/1] boot'

  - id: ceph.osd-row-down
    severity: warning
    layer: storage
    title: '`ceph osd tree` shows an OSD as down'
    pattern: /\d\s{1,40}(?<osd>osd\.\d{1,5})\s{1,40}down\s{1,12}[01]/
    hints: ['  down  ', '	down	']
    says: '`ceph osd tree` shows {osd} as down'
    symptom: Its copies are missing; with too many, groups stop.
    meaning: 'Its daemon does not run: after a reboot it was not activated, its disk is gone, or it ended. Or it runs, and a firewall (TCP 6800 to 7300) or the cluster network keeps the others from it. Under no host and with weight 0, it was made and never started.'
    now:
      - "On its host: `systemctl status 'ceph*osd*'`, and its log; `ceph-volume lvm activate --all`"
      - 'It runs: `nc -vz HOST 6800` from another host of OSDs, in both networks'
      - 'A machine that is short of memory: `dmesg` shows whether the kernel killed it. After several failed starts systemd gives up: `systemctl reset-failed`, then start it'
    prevent: An alarm on OSDs that are down.
    source: 'Ceph 18.2: messages of ceph-authtool; measured with Ceph 18.2'
    matches:
      - 2026-11-21T12:03:04.123456789Z  2    hdd  0.09769          osd.2     down         0  1.00000
      - 2026-11-21T12:03:04.123456789Z  0      0 osd.0           down        0          1.00000
      - 2026-11-21T12:03:04.123456789Z  2    hdd  0.09769          osd.2     down         0  1.00000
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z  2    hdd  0.09769          osd.2       up   1.00000  1.00000

  - id: ceph.osd-row-out
    severity: info
    layer: storage
    title: '`ceph osd tree` shows an OSD as up and out'
    pattern: '/\d {2,40}(?<osd>osd\.\d{1,5}) {1,40}up {1,12}0(?: |$)/'
    hints: ['  osd.']
    says: '{osd} is up and out'
    symptom: It runs and holds no data.
    meaning: Somebody marked it out, or the flag noin is set.
    now:
      - 'Unless it is being removed: `ceph osd in ID`. Data moves to it'
    prevent: Mark OSDs in after the work.
    source: 'Ceph 16.2: messages of ceph-fuse; Ceph 18.2: the columns of `ceph osd tree`'
    matches:
      - 2026-11-21T12:03:04.123456789Z  2    hdd  0.09769          osd.2       up         0  1.00000
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z  2    hdd  0.09769          osd.2       up   0.95000  1.00000

  - id: ceph.wrongly-down
    severity: warning
    layer: network
    title: An OSD that runs was marked down
    pattern: /wrongly marked me down|Monitor daemon marked (?<osd>osd\.\d+) down, but it is still running/
    hints: [wrongly marked me down, but it is still running]
    says: '{osd} was marked down though it runs'
    symptom: Disks of instances stall for seconds, again and again.
    meaning: 'Its peers did not hear it for 20 s: network, MTU, or a host that swaps.'
    now:
      - '`ip -s link` and MTU on that host; `vmstat 1 5`'
      - Both networks of ceph.conf reach all OSD hosts?
    prevent: 'osd_heartbeat_grace stays as it is: mend the network.'
    source: 'Ceph: src/osd/OSD.cc; manual: Troubleshooting OSDs, flapping OSDs'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Monitor daemon marked osd.3 down, but it is still running'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] osd.3 marked itself down'

  - id: ceph.osd-gave-up
    severity: critical
    layer: storage
    title: An OSD stopped because it was marked down too often
    pattern: /marked down (?<count>\d+) > osd_max_markdown_count/
    hints: [osd_max_markdown_count]
    says: an OSD was marked down {count} times and stops
    symptom: The OSD stays down; its unit ended without an error, so systemd does not start it again.
    meaning: 'Other OSDs cannot reach it although it reaches the monitors: a firewall on ports 6800 to 7568, an MTU that differs, or a broken cluster network. Less often a disk that stalls.'
    now:
      - 'From another OSD host, on both networks: `ping -M do -s 8972 HOST` (1472 without jumbo frames), `nc -zv HOST 6800`'
      - 'After the repair `systemctl restart ceph-osd@N`; cephadm: `ceph orch daemon restart osd.N`'
    prevent: One MTU on all hosts and switches; open the ports on both networks.
    source: 'Ceph 16.2.15: messages in ceph-osd'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 osd.44 6540 _committed_osd_maps marked down 6 > osd_max_markdown_count 5 in last 600.000000 seconds, shutting down
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z osd_max_markdown_count = 5

  - id: ceph.flags-set
    severity: info
    layer: storage
    title: Ceph was told not to heal
    pattern: /OSDMAP_FLAGS|(?<flags>(?:no(?:out|in|up|down|recover|backfill|rebalance)|pause(?:rd|wr))(?:,\S+)?) flag\(s\) set|have \{NOUP,NODOWN,NOIN,NOOUT\} flags set/
    hints: [OSDMAP_FLAGS, ' flag(s) set', 'NOOUT} flags set']
    says: 'Ceph has flags set: {flags}'
    symptom: None; lost copies are not made anew.
    meaning: Somebody set them for planned work, and perhaps forgot them.
    now:
      - '`ceph health detail`; when the work is done `ceph osd unset FLAG`, for example noout, or `ceph osd unset-group FLAG HOST`'
      - 'pauserd and pausewr stop all reading and writing: `ceph osd unset pause`'
    prevent: '`ceph osd set-group noout HOST` for one host in place of the flag for all.'
    source: 'Ceph manual: Health checks'
    matches:
      - 2026-11-21T12:03:04.123456789Z 2 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: noout,norebalance flag(s) set (OSDMAP_FLAGS)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] Cluster is now healthy'

  - id: ceph.never-marked-out
    severity: warning
    layer: storage
    title: OSDs that are down are never marked out
    pattern: /has mon_osd_down_out_interval set to 0/
    hints: [has mon_osd_down_out_interval set to 0]
    says: oSDs that are down are never marked out
    symptom: Lost copies are not made again.
    meaning: The option works like a flag noout that nobody sees.
    now:
      - '`ceph config rm mon mon_osd_down_out_interval`, and remove it from ceph.conf'
    prevent: '`ceph osd set noout` for maintenance.'
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] OSD_NO_DOWN_OUT_INTERVAL: mon a has mon_osd_down_out_interval set to 0'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z mon_osd_down_out_interval = 600

  - id: ceph.no-osds
    severity: critical
    layer: storage
    title: Ceph has no OSD that is up
    pattern: '/\bosd(?:map e\d+)?: +(?<count>[1-9]\d*) osds: 0 up\b/'
    hints: [' osds: 0 up']
    programs: /(?!)/
    says: no OSD is up
    symptom: Pools can be made, but every read and write hangs.
    meaning: The daemons do not run (not activated after a boot), or do not reach the monitors.
    now:
      - '`ceph-volume lvm activate --all`; `journalctl -u "ceph*osd*" -n 50` on their host'
    prevent: Reboot one host and see that its OSDs come back, before the others.
    source: 'Ceph manual: Troubleshooting OSDs; https://github.com/ceph/ceph-container/issues/601'
    matches:
      - '2026-11-21T12:03:04.123456789Z     osd: 3 osds: 0 up, 3 in (since 2h)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     osd: 0 osds: 0 up, 0 in'
      - '2026-11-21T12:03:04.123456789Z     osd: 3 osds: 3 up (since 2h), 3 in (since 2h)'

  - id: ceph.no-osds-yet
    severity: warning
    layer: storage
    title: Ceph has no OSD
    pattern: '/\bosd(?:map e\d+)?: +0 osds: 0 up\b|HEALTH_(?:ERR|WARN)\b.{0,200}\bno osds\b/'
    hints: [' 0 osds: 0 up', no osds]
    programs: /(?!)/
    instead: [ceph.unavailable]
    says: the cluster has no OSD
    symptom: Nothing can be stored. Ordinary while a cluster is being installed.
    meaning: None was made yet; or the disks were refused because they are not empty, are too small or were not found.
    now:
      - '`ceph orch device ls --wide` or `ceph-volume inventory` says why a disk is refused'
      - 'Rook: the log of the pod rook-ceph-osd-prepare-NODE'
    prevent: Give Ceph empty disks.
    source: 'rook/rook: Documentation/Troubleshooting/ceph-common-issues.md; uncelvel/tutorial-ceph: docs/setup/ceph-nautilus.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z     osd: 0 osds: 0 up, 0 in'
      - 2026-11-21T12:03:04.123456789Z health HEALTH_ERR 192 pgs stuck inactive; no osds
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     osd: 10 osds: 0 up, 3 in'

  - id: ceph.not-safe-to-stop
    severity: warning
    layer: storage
    title: Ceph advises against stopping an OSD
    pattern: /unsafe to stop osd\(s\)/
    hints: [unsafe to stop osd(s)]
    says: placement groups would go offline without this OSD
    symptom: An upgrade, a restart or the maintenance of a host waits.
    meaning: 'Another OSD is down or still recovers, or a pool has no copy to spare: its `min_size` equals its `size`.'
    now:
      - '`ceph osd tree down`; `ceph osd pool ls detail`; wait until all groups are active+clean'
    prevent: size 3 and min_size 2 for every pool.
    source: 'Ceph: src/mgr/DaemonServer.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EBUSY: unsafe to stop osd(s) at this time (12 PGs are or would become offline)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z osd.4 is ok to stop

  - id: ceph.osd-still-in-use
    severity: warning
    layer: storage
    title: Ceph refuses to remove or change an OSD
    pattern: /osd\.(?<osd>\d+) (?<why>is still up; must be down before removal|is not `down`|has already bound to class)/
    hints: [must be down before removal, is not `down`, has already bound to class]
    says: osd.{osd} {why}
    symptom: The command does nothing.
    meaning: 'The daemon still runs, and comes up again at once after `ceph osd down`. Class: the old one must be removed first.'
    now:
      - destructive: <<risk.osd>>
        do: '`ceph osd out N`; when `ceph osd safe-to-destroy N` agrees, stop its unit, then `ceph osd purge N --yes-i-really-mean-it`, which removes it for good; with cephadm: `ceph orch osd rm N`'
      - 'Class: `ceph osd crush rm-device-class osd.N`, then `ceph osd crush set-device-class CLASS osd.N`'
    prevent: One OSD at a time.
    source: 'Ceph: src/mon/OSDMonitor.cc, src/crush/CrushWrapper.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EBUSY: osd.3 is still up; must be down before removal.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z marked down osd.3.

  - id: ceph.not-safe-to-destroy
    severity: warning
    layer: storage
    title: The OSD may still hold data that is needed
    pattern: /pgs currently mapped to them|have no reported stats, and not all PGs are active\+clean|last reported they still store some PG data/
    hints:
      - pgs currently mapped to them
      - have no reported stats, and not all PGs are active+clean
      - last reported they still store some PG data
    says: the OSD may still hold data that is needed
    symptom: The OSD is not destroyed, or its removal never ends.
    meaning: Its groups have not moved away yet. With as many hosts as copies there may be no other place for them.
    now:
      - '`ceph osd out ID`, and wait for active+clean; `ceph orch osd rm status`'
      - 'Groups stay remapped in a small cluster: `ceph osd in ID`, then `ceph osd crush reweight osd.ID 0`'
      - destructive: <<risk.osd>>
        do: 'Nothing moves: add the new disk or host first. `--force` gives up the copies on this OSD'
    prevent: One host more than the pools have copies.
    source: 'Ceph 18.2: messages of ceph-mgr'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EBUSY: OSD(s) 4 have 57 pgs currently mapped to them.'
      - '2026-11-21T12:03:04.123456789Z Error EAGAIN: OSD(s) 4 have no reported stats, and not all PGs are active+clean; we cannot draw any conclusions.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z OSD(s) 4 are safe to destroy without reducing data durability.
