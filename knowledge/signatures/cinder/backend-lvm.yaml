# Logical volumes of Cinder and their iSCSI targets.

signatures:
  - id: cinder.no-volume-group
    severity: critical
    layer: service
    title: A volume group of LVM is not found
    pattern: '/[Vv]olume [Gg]roup (?<group>[^\s[]\S{0,200}) does(?: not|n''t) exist|(?<!INFO: [^\n]{0,200})Volume group "(?<name>(?:cinder|nova-volumes|stack-volumes)[^"]{0,100})" not found|Unable to locate Volume Group|VolumeGroupNotFound|Unable to find Volume Group|Unable to update stats on non-initialized Volume Group/'
    hints: [non-initialized Volume Group, VolumeGroupNotFound, 'Volume Group ', 'olume group ']
    says: volume group {group}{name} is not found
    symptom: Volumes in it can be neither created nor attached.
    meaning: It was never made, or `volume_group` names another; a loop device was not set up again after a reboot; its disk is gone; or `filter` in lvm.conf hides the disk.
    now:
      - '`vgs; pvs`; `losetup -a` when it lies in a file'
      - '`vgchange -ay GROUP`, then `systemctl restart cinder-volume`'
      - destructive: <<risk.disk>>
        do: 'Never made: `pvcreate DISK; vgcreate cinder-volumes DISK`. This overwrites the disk: `wipefs DISK` must list nothing'
    prevent: A disk of its own, no file; a filter in lvm.conf that lets it through.
    source: 'cinder: cinder/volume/drivers/lvm.py; LVM2: lib/metadata/metadata.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Unable to update stats on non-initialized Volume Group: cinder-volumes'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to locate Volume Group cinder-volumes
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] volume group cinder-volumes doesn't exist
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [None req-0f0f1e1e admin] cinder.exception.VolumeBackendAPIException: Volume Group cinder-volumes does not exist'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.manager [None req-0f0f1e1e admin] Starting volume driver LVMVolumeDriver (3.0.0)
      - 'Nov 21 12:03:04 ctl1 LVM(vg)[812]: INFO: Volume group "cinder-volumes" not found'
      - 'Nov 21 12:03:04 ctl1 LVM(vg)[812]: INFO: Volume group [vg0] does not exist or contains error!'

  - id: cinder.volume-device-missing
    severity: warning
    layer: service
    title: The logical volume of a volume has no device
    pattern: '/Volume device file path (?<path>\S{1,200}) does not exist|Could not open ''\/dev\/mapper\/\S{1,100}-volume--[\da-f-]{2,60}'': No such file/'
    hints: [Volume device file path, Could not open '/dev/mapper/]
    says: the device of a volume is missing ({path})
    symptom: The volume is not deleted, copied or attached.
    meaning: It was not activated after a boot, or was removed by hand; or cinder-volume runs in a container that lacks /dev of the host.
    now:
      - '`lvs -o+lv_active`; `lvchange -ay -K GROUP/VOLUME`'
    prevent: Leave the logical volumes of Cinder to Cinder.
    source: 'Cinder: cinder/volume/drivers/lvm.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Volume device file path /dev/mapper/vg1-volume--3f does not exist.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Created volume /dev/mapper/vg1-volume--3f

  - id: cinder.volume-open-on-host
    severity: warning
    layer: storage
    title: A logical volume is in use on the host of Cinder
    pattern: '/Logical volume (?<volume>\S{0,80}volume-\S{1,60}) (?:is used by another device|in use|contains a filesystem in use)|tgtadm: this target is still active/'
    hints: ['Logical volume ', this target is still active]
    says: '{volume} is still open'
    symptom: The volume stays in error_deleting.
    meaning: Its iSCSI target still has a session, or LVM of the host has activated a group that the guest made inside it.
    now:
      - '`lsblk /dev/GROUP/VOLUME`; `tgtadm --mode target --op show` or `targetcli ls`; end what holds it'
      - destructive: <<risk.deletion>>
        do: '`openstack volume set --state error ID`, then delete again'
    prevent: A `filter` in lvm.conf that accepts only the disks of the host.
    source: 'cinder: volume/targets/tgt.py; its install guide on the filter of LVM'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Stderr: Logical volume cinder-volumes/volume-3f is used by another device.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Logical volume "volume-3f" created.

  - id: cinder.export-failed
    severity: warning
    layer: storage
    title: Cinder cannot export a volume to its host
    pattern: '/Create export for volume failed|Driver initialize connection failed|Unable to update attachment ?\.? ?\(|tgtadm: can''t find the target|Unable to update the attachment/'
    hints:
      - Unable to update the attachment
      - Create export for volume failed
      - Driver initialize connection failed
      - Unable to update attachment
      - "tgtadm: can't find the target"
    says: a volume is not exported
    symptom: Volumes are made, and cannot be attached or booted from.
    meaning: 'With LVM: tgt does not read the targets of Cinder ("Resource could not be found"), or `target_helper` names a program that is not installed (tgtadm on Ubuntu, lioadm on RHEL). With an array: it does not know the initiator of the host.'
    now:
      - 'tgt: `include /var/lib/cinder/volumes/*` in /etc/tgt/conf.d/cinder.conf; restart tgt and cinder-volume'
      - The log of cinder-volume has the reason; `target_ip_address` must be reachable from compute hosts
      - '`target_helper` in the section of the back end: lioadm needs targetcli, tgtadm a running tgtd (`systemctl status tgt`)'
    prevent: Attach a volume after each change of the back end.
    source: 'cinder: volume/manager.py, api/v3/attachments.py; https://github.com/cinder/Cinder/issues/2292'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] ClientException: Unable to update the attachment. (HTTP 500)'
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Unable to update attachment.(Bad or unexpected response from the storage volume backend API: Create export for volume failed (Resource could not be found.).).'
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Driver initialize connection failed (error: no targets).'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Initialize volume connection completed successfully.

  - id: cinder.target-failed
    severity: critical
    layer: service
    title: Cinder cannot export a volume by iSCSI
    pattern: '/Failed to create iscsi target for [Vv]olume (?:ID: )?(?<volume>\S+?)\.?(?:\s|$)/'
    hints: [iscsi target for Volume, Failed to create iscsi target]
    says: no iSCSI target for a volume
    symptom: The volume cannot be attached.
    meaning: 'tgt or LIO does not run, or its configuration does not include the directory that Cinder writes to. Or `target_helper` (once `iscsi_helper`) names the other one: tgtadm on Ubuntu, lioadm on RHEL.'
    now:
      - '`systemctl status tgt` or `targetcli ls`: as `target_helper` in cinder.conf says'
      - 'tgt: `include /var/lib/cinder/volumes/*` in /etc/tgt/conf.d/cinder.conf'
    prevent: 'LIO (`lioadm`): tgt forgets its targets when it restarts.'
    source: 'cinder: cinder/volume/targets/tgt.py, lio.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Failed to create iscsi target for Volume ID: volume-3f. Please ensure your tgtd config file contains'
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [None req-0f0f1e1e admin] cinder.exception.ISCSITargetCreateFailed: Failed to create iscsi target for volume volume-3fa8.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO cinder.volume.targets.tgt [None req-0f0f1e1e admin] Creating iscsi_target for volume: volume-3fa8'

  - id: cinder.initiator-not-added
    severity: warning
    layer: storage
    title: LIO does not let a host at a volume
    pattern: /Failed to add initiator iqn (?<initiator>\S{1,223}) to target/
    hints: [Failed to add initiator iqn]
    says: '{initiator} was not added to the target of a volume'
    symptom: The volume cannot be attached.
    meaning: 'The lines after it have the answer of cinder-rtstool. "Could not find target": LIO lost its targets at a reboot. Else the name in /etc/iscsi/initiatorname.iscsi of the compute host is no valid IQN.'
    now:
      - '`targetcli ls` on the storage host; a restart of cinder-volume exports the attached volumes again'
      - '`cat /etc/iscsi/initiatorname.iscsi` on the compute host; `iscsi-iname` makes a name'
    prevent: Enable the unit that restores LIO at the boot.
    source: 'cinder: volume/targets/lio.py, cmd/rtstool.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to add initiator iqn iqn.1993-08.org.debian:01:0f0f to target
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Creating iscsi_target for volume: 0f0f'

  - id: cinder.target-not-removed
    severity: warning
    layer: service
    title: Cinder cannot remove or open the iSCSI target of a volume
    pattern: /Failed to (?:remove iscsi|attach iSCSI|detach iSCSI) target for [Vv]olume/
    hints:
      - iscsi target for Volume
      - Failed to remove iscsi target
      - Failed to attach iSCSI target
      - Failed to detach iSCSI target
    says: Cinder cannot remove or open the iSCSI target of a volume
    symptom: The volume is not deleted, attached or detached.
    meaning: A compute host is still logged in, the daemon of the target does not run, or its targets were lost at a reboot.
    now:
      - '`targetcli ls`, or `tgtadm --lld iscsi --op show --mode target`; `iscsiadm -m session` on the compute hosts'
      - 'Enable the unit `target` or `tgt`, and restart cinder-volume: it exports attached volumes again'
    prevent: '`target_helper` as the installed daemon.'
    source: 'cinder: cinder/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Failed to remove iscsi target for Volume ID: 7c1e0a52-93b4-4d6e-8f10-2a5b6c7d8e9f: exit 22'
      - '2026-11-21T12:03:04.123456789Z cinder.exception.ISCSITargetRemoveFailed: Failed to remove iscsi target for volume 3f.'
      - '2026-11-21T12:03:04.123456789Z cinder.exception.ISCSITargetAttachFailed: Failed to attach iSCSI target for volume 3f.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Removing iscsi_target: 3f'
