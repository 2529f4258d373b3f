# The iSCSI targets tgt and LIO, and the log-ins that they refuse.

signatures:
  - id: storage.iscsi-target-unusable
    severity: critical
    layer: storage
    title: The program that exports volumes cannot be used
    pattern: /failed to send request hdr to tgt daemon|tgt(?:d|adm).*can't connect|Could not (?:connect to|find) .*(?:tgtd|rtslib|configfs)|cinder-rtstool is not installed correctly/
    hints: [rtstool is not installed, tgt daemon, tgtd, tgtadm, rtslib, configfs]
    says: the iSCSI target of this host cannot be used
    symptom: Volumes can be made and not attached.
    meaning: The daemon (tgtd) is stopped or not installed, or the caller may not use its socket. In Cinder `target_helper` (once `iscsi_helper`) chooses the program, and is tgtadm by default.
    now:
      - '`systemctl enable --now tgt` (tgtadm), or `apt install targetcli-fb python3-rtslib-fb` with `target_helper = lioadm`; restart cinder-volume'
    prevent: '`Wants=tgt.service` in the unit of cinder-volume.'
    source: 'cinder.conf: target_helper'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] cinder-rtstool is not installed correctly
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [req-0f0f1e1e admin] tgtadm: failed to send request hdr to tgt daemon, Transport endpoint'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.manager [req-0f0f1e1e admin] Driver initialization completed successfully.

  - id: storage.iscsi-portal-taken
    severity: warning
    layer: service
    title: Two iSCSI targets want one port
    pattern: /This NetworkPortal already exists in configFS|Could not create NetworkPortal in configFS/
    hints: [NetworkPortal already exists, create NetworkPortal in configFS]
    instead: [pacemaker.iscsi-target-exists]
    says: LIO cannot open its iSCSI portal
    symptom: Volumes are made, and not attached.
    meaning: tgtd runs beside LIO and holds port 3260, or a portal is there already.
    now:
      - '`ss -ltnp | grep 3260`; with `target_helper = lioadm` stop and disable tgtd (on Ubuntu tgt)'
      - '`targetcli ls /iscsi` shows the portals'
    prevent: One iSCSI target on a host.
    source: https://github.com/autotest/virt-test/pull/2202
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] This NetworkPortal already exists in configFS.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Created default portal listening on all IPs

  - id: storage.target-leftover
    severity: warning
    layer: storage
    title: tgt has this target or unit already
    pattern: '/tgtadm: this (?:target|logical unit number|account) already exists/'
    hints: ['tgtadm: this ']
    says: tgt has this target or unit already
    symptom: The volume is not exported.
    meaning: An earlier attempt left it, or two files that tgt includes describe it.
    now:
      - '`tgtadm --lld iscsi --op show --mode target`; `grep -r include /etc/tgt`'
      - destructive: <<risk.records>>
        do: 'Only a target without sessions: `tgt-admin --delete IQN`'
    prevent: Include the directory of Cinder once.
    source: messages of tgtadm
    instead: [storage.iscsi-target-unusable]
    matches:
      - '2026-11-21T12:03:04.123456789Z tgtadm: this target already exists'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Target 1: iqn.2010-10.org.openstack:volume-3f'

  - id: storage.backing-file-missing
    severity: warning
    layer: storage
    title: tgt cannot open the disk behind a target
    pattern: /backed_file_open\(\d{1,4}\) Could not open (?<path>[\w./@:+-]{1,120})/
    hints: [backed_file_open(]
    says: 'tgt cannot open the disk behind a target: {path}'
    symptom: 'The target has no LUN: the login works, and no disk appears.'
    meaning: The volume was not active when tgt started, the path is wrong, or SELinux or AppArmor forbids it.
    now:
      - '`ls -l PATH`; `vgchange -ay`; `tgt-admin --update IQN`'
    prevent: Start tgt after LVM.
    source: messages of tgtd
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 tgtd[812]: backed_file_open(93) Could not open /dev/vg0/a'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 tgtd[812]: tgtd daemon started, pid:812'

  - id: storage.target-device-busy
    severity: warning
    layer: storage
    title: The iSCSI target cannot open a volume
    pattern: /Cannot configure StorageObject because device (?<device>\S{1,200}) is already in use/
    hints: [Cannot configure StorageObject]
    says: '{device} is in use on the storage host'
    symptom: After a boot of the storage host volumes are not exported; instances lose their disks.
    meaning: LVM of the host has activated a volume group that the guest made inside the volume; or the device is mounted, or exported by tgt too.
    now:
      - '`lsblk DEVICE`; `vgchange -an GROUP` for the group of the guest, never one of the host; restart cinder-volume'
      - Let `global_filter` in lvm.conf accept only the disks of the host
    prevent: Set the filter of LVM as the installation guide says.
    source: 'rtslib-fb: rtslib/tcm.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Cannot configure StorageObject because device /dev/cinder-volumes/volume-3f is already in use
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Created block storage object disk1 using /dev/sdb.

  - id: storage.target-refuses-login
    severity: warning
    layer: storage
    title: The iSCSI target of the kernel refuses a login
    pattern: /iSCSI Login negotiation failed/
    hints: [iSCSI Login negotiation failed]
    says: the iSCSI target of the kernel refuses a login
    symptom: The initiator gets no disk.
    meaning: 'The line before says why: the name of the initiator has no ACL, the CHAP account differs, or the target no longer exists and a host still tries it. Checks of the port by a monitor write it too.'
    now:
      - '`targetcli ls` against /etc/iscsi/initiatorname.iscsi and `iscsiadm -m node` of the initiators'
    prevent: Delete records of targets that are gone.
    source: 'Linux 6.1: messages of iscsi_target_mod.ko'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: iSCSI Login negotiation failed.'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: iSCSI/iqn.2010-10.org.openstack:volume-3f: Unsupported SCSI Opcode 0xa3'

  - id: storage.initiator-refused
    severity: warning
    layer: storage
    title: The iSCSI target refuses a host
    pattern: '/iSCSI Initiator Node: (?<initiator>\S{1,223}) is not authorized to access|Unable to locate Target IQN: (?<target>\S{1,223})/'
    hints: [is not authorized to access iSCSI, Unable to locate Target IQN]
    says: 'the target refuses a log-in: {initiator}{target}'
    symptom: The volume is not attached, or is lost after a reboot of the storage host.
    meaning: 'Not authorized: the name is not in the list of the target; after a change of /etc/iscsi/initiatorname.iscsi, iscsid keeps the old one until it is restarted. Unable to locate: the targets were not restored after a boot, or the host has a session for a deleted volume.'
    now:
      - '`targetcli ls` here; `iscsiadm -m session -P 1` on that host'
      - 'After a boot: `systemctl enable --now target` (Debian, Ubuntu: rtslib-fb-targetctl); restart cinder-volume'
    prevent: Enable the unit that restores the targets.
    source: 'Linux: the messages of the iSCSI target, as operators posted them'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 cmp1 kernel: iSCSI Initiator Node: iqn.1993-08.org.debian:01:77aa is not authorized to access iSCSI target portal group: 1.'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 cmp1 kernel: iscsi: registered transport (tcp)'

  - id: storage.chap-demanded
    severity: warning
    layer: storage
    title: The iSCSI target refuses the CHAP account
    pattern: /the Target is enforcing iSCSI Authentication|CHAP_N values do not match|CHAP user or password not set for Initiator ACL/
    hints:
      - the Target is enforcing iSCSI Authentication
      - CHAP_N values do not match
      - CHAP user or password not set for Initiator ACL
    says: the iSCSI target refuses the CHAP account
    symptom: The login fails with "authorization failure".
    meaning: The initiator sends no account or another one. Changes in iscsid.conf do not reach targets that were discovered before.
    now:
      - Compare `get auth` of the ACL in targetcli with `node.session.auth` in `iscsiadm -m node -T IQN`
      - Change the record with `iscsiadm -m node -T IQN -o update -n NAME -v VALUE`
    prevent: Set the account before the discovery.
    source: 'Linux 6.1: messages of iscsi_target_mod.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: Initiator is requesting CSG: 1, has not been successfully authenticated, and the Target is enforcing iSCSI Authentication, login failed.'
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: CHAP_N values do not match!'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: iSCSI: Login negotiation succeeded'

  - id: storage.iscsi-digests-differ
    severity: warning
    layer: storage
    title: Initiator and target disagree on checksums
    pattern: /Login negotiation failed, (?<digest>(?:Header|Data)Digest)=\w{1,10} is required/
    hints: [Digest=CRC32C is required, Digest=None is required]
    says: the target does not agree to the {digest} of this host
    symptom: The log-in fails.
    meaning: The record of this target allows only one value, and the target answers with the other.
    now:
      - '`iscsiadm -m node -T TARGET -o update -n "node.conn[0].iscsi.HeaderDigest" -v None,CRC32C` (or DataDigest); log in again'
    prevent: Allow both in iscsid.conf.
    source: 'open-iscsi: usr/login.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z iscsid: Login negotiation failed, HeaderDigest=CRC32C is required, can't accept None"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z HeaderDigest: None'

  - id: storage.opcode-unsupported
    severity: info
    layer: storage
    title: An initiator sends a command that the target lacks
    pattern: /Unsupported SCSI Opcode (?<code>0x[\da-f]{2}), sending CHECK_CONDITION/
    hints: [Unsupported SCSI Opcode]
    says: the target does not have the SCSI command {code}
    symptom: Mostly none.
    meaning: Initiators probe for optional commands. If one does not find its disk again after a failover, the cause is rather a serial number of the LUN that differs between the nodes.
    now:
      - 'Only then: compare wwn/vpd_unit_serial of the LUN under /sys/kernel/config/target/core on the nodes; set `scsi_sn` of the resource iSCSILogicalUnit'
    prevent: A fixed `scsi_sn` in a cluster.
    source: 'xcp-ng/xcp-ng-org: docs/troubleshooting/storage/iscsi-troubleshooting.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: iSCSI/iqn.2018-12.org.example:a: Unsupported SCSI Opcode 0xa3, sending CHECK_CONDITION.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: scsi host3: iSCSI Initiator over TCP/IP'
