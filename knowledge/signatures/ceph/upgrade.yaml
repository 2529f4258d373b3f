# Upgrades of Ceph, by hand or by cephadm, and formats that they leave behind.

signatures:
  - id: ceph.upgrade-unfinished
    severity: warning
    layer: storage
    title: The last step of an upgrade of Ceph was left out
    pattern: /all OSDs are running (?<release>\w+) or later but|disallowing boot of (?<new>\w+)\+ OSD/
    hints: ['all OSDs are running ', 'disallowing boot of ']
    says: 'require_osd_release is older than the OSDs: {release}{new}'
    symptom: HEALTH_WARN; after the next upgrades OSDs run but never come up.
    meaning: '`require_osd_release` was not raised after an upgrade. The monitors let no OSD in that is more than two releases ahead of it.'
    now:
      - '`ceph versions`; `ceph osd dump | grep require_osd_release`'
      - '`ceph osd require-osd-release RELEASE`, with the oldest release that an OSD runs; there is no way back'
    prevent: End every upgrade with that command.
    source: 'Ceph 16.2.15: messages in ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: all OSDs are running pacific or later but require_osd_release < pacific (OSD_UPGRADE_FINISHED)'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] disallowing boot of quincy+ OSD osd.3 v2:10.0.0.3:6802/1234 because require_osd_release < octopus'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z require_osd_release pacific

  - id: ceph.old-formats
    severity: info
    layer: storage
    title: Steps after an upgrade of Ceph are left
    pattern: /(?<why>reporting legacy \(not per-\w+\) BlueStore|Legacy BlueStore stats reporting|crush map has legacy tunables|daemons running an older version of ceph)/
    hints:
      - reporting legacy (not per-
      - Legacy BlueStore stats
      - crush map has legacy tunables
      - running an older version of ceph
    says: 'Ceph says: {why}'
    symptom: None; the health stays at HEALTH_WARN.
    meaning: 'Legacy BlueStore: OSDs made by an earlier release count usage in the old way. Tunables: the CRUSH map is of an old release. Older version: daemons were not restarted after their packages changed.'
    now:
      - destructive: <<risk.repair>>
        do: 'BlueStore, one OSD at a time while it is stopped: `ceph-bluestore-tool repair --path /var/lib/ceph/osd/ceph-N`'
      - '`ceph versions`; `ceph osd crush tunables optimal` moves much data and shuts old clients out'
      - 'Do not repair with 16.2.0 to 16.2.6: these damage the omap data of older OSDs'
    prevent: Follow the release notes to their last step.
    source: 'Ceph manual: Health checks'
    matches:
      - 2026-11-21T12:03:04.123456789Z             6 OSD(s) reporting legacy (not per-pool) BlueStore omap usage stats
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z             6 OSD(s) use BlueStore

  - id: ceph.release-skipped
    severity: critical
    layer: storage
    title: A daemon of Ceph cannot use the data of another release
    pattern: /is more than two releases older than installed|on disk data includes unsupported features/
    hints: [more than two releases older than installed, on disk data includes unsupported features]
    says: the stored data is of a release that this daemon cannot follow
    symptom: The daemon ends at its start.
    meaning: 'More than two releases were skipped, often by an upgrade of the operating system. Unsupported features: the daemon is older than the one that wrote the data.'
    now:
      - '`ceph-mon --version`; `cat /var/lib/ceph/mon/*/min_mon_release`'
      - Install a release between the two, finish that upgrade, then go on; there is no way back to an older one
    prevent: At most two releases a step; pin the packages or the image.
    source: 'Ceph: src/common/ceph_releases.cc, src/mon/Monitor.cc'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 ERROR: on disk data includes unsupported features: compat={},rocompat={},incompat={15=quincy ondisk layout}'
    nearMisses:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 ceph version 18.2.7 reef (stable), process ceph-mon, pid 7

  - id: ceph.release-flag-stays
    severity: info
    layer: storage
    title: The least release of the OSDs cannot be lowered
    pattern: /require_osd_release cannot be lowered/
    hints: [require_osd_release cannot be lowered]
    says: require_osd_release is already higher
    symptom: The command is refused; nothing has changed.
    meaning: The command is from the notes of an older upgrade. There is no way back to an older release.
    now:
      - '`ceph osd dump | grep require_osd_release`; `ceph versions`'
    prevent: Raise it only when an upgrade is to stay.
    source: 'Ceph: src/mon/OSDMonitor.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EPERM: require_osd_release cannot be lowered once it has been set'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z require_osd_release reef

  - id: ceph.filestore-removed
    severity: critical
    layer: storage
    title: This release of Ceph has no FileStore
    pattern: /FileStore has been deprecated and is no longer supported/
    hints: [FileStore has been deprecated and is no]
    says: FileStore is asked for, and this release has none
    symptom: The OSD does not start, or is not made.
    meaning: The packages were upgraded to Reef or later while the OSD still had FileStore; or `osd_objectstore = filestore` is left in ceph.conf.
    now:
      - 'A new OSD: remove `osd_objectstore` from ceph.conf'
      - destructive: <<risk.osd>>
        do: 'An old one: make it anew with BlueStore, which erases it: only after `ceph osd safe-to-destroy N` agrees. Else keep the disk; only the earlier release reads it'
    prevent: '`ceph osd count-metadata osd_objectstore` before an upgrade.'
    source: 'Ceph: src/os/ObjectStore.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 create: FileStore has been deprecated and is no longer supported'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z osd_objectstore = bluestore

  - id: ceph.filestore-left
    severity: warning
    layer: storage
    title: OSDs still use FileStore
    pattern: /osd\(s\) (?:is|are) running Filestore/
    hints: [' running Filestore']
    says: oSDs still use FileStore
    symptom: None yet; from Reef on they do not start.
    meaning: They were made before BlueStore.
    now:
      - destructive: <<risk.osd>>
        do: '`ceph osd count-metadata osd_objectstore`; make them anew before the upgrade. That erases each: one at a time, after `ceph osd safe-to-destroy ID` agrees'
    prevent: BlueStore for all.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] OSD_FILESTORE: 4 osd(s) are running Filestore'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     "bluestore": 12'

  - id: ceph.upgrade-paused
    severity: warning
    layer: storage
    title: An upgrade by cephadm has stopped
    pattern: '/\b(?<why>UPGRADE_(?:NO_STANDBY_MGR|FAILED_PULL|REDEPLOY_DAEMON|BAD_TARGET_VERSION|EXCEPTION))\b(?! \(was)|Upgrade: (?:failed to pull target image|Need standby mgr daemon)$/'
    hints: [UPGRADE_, 'Upgrade: failed to pull', 'Upgrade: Need standby']
    says: 'the upgrade of Ceph is paused: {why}'
    symptom: Daemons of two releases run side by side.
    meaning: 'FAILED_PULL: a host does not reach the registry, or the tag does not exist. NO_STANDBY_MGR: there is one manager only. REDEPLOY_DAEMON: a daemon did not start with the new image.'
    now:
      - '`ceph orch upgrade status`; `ceph health detail`; `ceph log last cephadm`'
      - 'On the host: `cephadm --image IMAGE pull`. One manager: `ceph orch apply mgr 2`'
      - '`ceph orch upgrade resume`'
    prevent: '`ceph orch upgrade check --image IMAGE` first.'
    source: 'Ceph 16.2.15: mgr/cephadm/upgrade.py'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [ERR] Upgrade: Paused due to UPGRADE_FAILED_PULL: Upgrade: failed to pull target image'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] Upgrade: Paused upgrade to quay.io/ceph/ceph:v17.2.7'

  - id: ceph.upgrade-order
    severity: warning
    layer: storage
    title: The upgrade cannot start in this order
    pattern: /Enforced upgrade order is|Upgrade to \S{1,200} \(not \S{1,200}\) already in progress|when upgrade already in progress/
    hints: [Enforced upgrade order is, ) already in progress, when upgrade already in progress]
    says: the upgrade cannot start in this order
    symptom: '`ceph orch upgrade start` is refused.'
    meaning: Managers come first, then monitors, then the rest. And only one upgrade runs at a time, also a paused one.
    now:
      - '`ceph orch upgrade status`; `ceph versions`'
      - 'Begin with `--daemon-types mgr,mon`. For another target: `ceph orch upgrade stop` first; never go back to an older major release'
    prevent: Finish one upgrade before the next.
    source: 'Ceph 16.2: mgr/cephadm/upgrade.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Cannot start upgrade. Daemons with types earlier in upgrade order than given types need upgrading. NOTE: Enforced upgrade order is: mgr -> mon -> crash -> osd'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Upgrade to quay.io/ceph/ceph:v18.2.1 (not quay.io/ceph/ceph:v18.2.4) already in progress'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Initiating upgrade to quay.io/ceph/ceph:v18.2.4

  - id: ceph.upgrade-with-host-away
    severity: warning
    layer: storage
    title: An upgrade does not start while a host is away
    pattern: /Upgrade aborted - Some host\(s\) are currently offline/
    hints: [host(s) are currently offline]
    says: 'an upgrade is refused: hosts are offline'
    symptom: The command is refused; nothing has changed.
    meaning: cephadm does not reach them by SSH.
    now:
      - '`ceph orch host ls`; `ceph cephadm check-host HOST`; start the upgrade again'
    prevent: Upgrade a healthy cluster only.
    source: 'Ceph: src/pybind/mgr/cephadm/module.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: Upgrade aborted - Some host(s) are currently offline: {'ceph3'}"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Initiating upgrade to quay.io/ceph/ceph:v18.2.7
