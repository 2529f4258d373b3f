# Agents of Pacemaker for LVM, RAID and iSCSI.

signatures:
  - id: pacemaker.volume-group-inactive
    severity: critical
    layer: cluster
    title: The cluster cannot activate a volume group
    pattern: '/LVM: (?<group>\S{1,100}) did not activate correctly|(?<!INFO: )Volume group ?\[(?<other>[^\]]{1,100})\] (?:doesn''t|does not) exist|(?:^|ERROR: |reason:|reason=''|'' \()(?<volume>[\w./+-]{1,100}): failed to activate\.|The volume_list filter must be initialized|system_id_source in lvm\.conf is not set|You specified an invalid value for vg_access_mode/'
    hints:
      - invalid value for vg_access_mode
      - did not activate correctly
      - Volume group[
      - Volume group [
      - ': failed to activate.'
      - volume_list filter must be
      - system_id_source in lvm.conf
    says: the volume group {group}{other}{volume} is not activated
    symptom: The file system on it, and all after it, do not start.
    meaning: 'Its disk is not there yet (DRBD not Primary, iSCSI not logged in), or a filter or the devices file of LVM hides it on this member. Or lvm.conf does not fit `vg_access_mode`: system_id needs `system_id_source = "uname"`, tagging a `volume_list` without this group.'
    now:
      - 'On that member: `vgs --foreign -o+systemid`; `lvm systemid`; `lvmdevices`; `pcs resource debug-start RESOURCE --full` only while no other member has the group active'
      - Order and colocate it after its disk; after a change of lvm.conf rebuild the initramfs
    prevent: The same lvm.conf on all members; no activation of this group at boot.
    source: 'resource-agents: heartbeat/LVM-activate, heartbeat/LVM, heartbeat/lvm-tag.sh'
    matches:
      - 'Mar  4 09:12:44 ctl2 LVM-activate(vg)[2210]: ERROR: You specified an invalid value for vg_access_mode: exclusive'
      - "Nov 21 12:03:04 ctl1 LVM-activate(vg)[812]: ERROR: Volume group[shared] doesn't exist, or not visible on this node!"
      - 'Nov 21 12:03:04 ctl1 LVM-activate(vg)[812]: ERROR: shared/data: failed to activate.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Cannot access VG shared with system ID ctl2 with local system ID ctl1.
      - "Mar  4 09:12:44 ctl2 LVM-activate(vg)[2210]: INFO: Volume group[data] doesn't exist, or not visible on this node!"
      - 'Nov 21 12:03:04 ctl1 LVM-activate(vg)[812]: INFO: shared/data: activated successfully.'

  - id: pacemaker.volume-group-incomplete
    severity: warning
    layer: cluster
    title: A volume group lacks a disk or has no volume
    pattern: /has devices missing\.|doesn't contain any logical volume|with no logical volumes is not supported|is not in the given VG/
    hints:
      - has devices missing.
      - doesn't contain any logical volume
      - with no logical volumes is not supported
      - is not in the given VG
    says: a volume group lacks a disk or has no volume
    symptom: The resource does not start, and neither does what depends on it.
    meaning: 'Devices missing: this member does not see all disks of the group (zoning, iSCSI login, multipath, the devices file of LVM). Else the group is empty, or `lvname` is misspelt.'
    now:
      - '`pvs; lvs VG; multipath -ll` on each member; with a devices file: `lvmdevices --adddev DISK`'
      - '`partial_activation=true` is only for mirrored volumes: in others the data of the missing disk cannot be read'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Show a new disk to all members before vgextend.
    source: 'resource-agents: heartbeat/LVM, LVM-activate'
    instead: [pacemaker.volume-group-inactive]
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: Volume group [data] has devices missing.  Consider partial_activation=true to attempt to activate partially'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: Activating volume group data'

  - id: pacemaker.volume-access-mode
    severity: warning
    layer: cluster
    title: vg_access_mode does not fit the volume group or lvm.conf
    pattern: '/vg_access_mode doesn''t match the lock_type|Incorrect VG access mode detected|local\/system_id is not set|Both system_id_source & volume_list|LVM: Improper setup detected|must not contain the cluster tag|is not properly configured in cluster\. It''s unsafe/'
    hints:
      - vg_access_mode doesn't match the lock_type
      - Incorrect VG access mode detected
      - local/system_id is not set
      - Both system_id_source & volume_list
      - 'LVM: Improper setup detected'
      - must not contain the cluster tag
      - is not properly configured in cluster. It's unsafe
    says: vg_access_mode does not fit the volume group or lvm.conf
    symptom: The resource does not start, and neither does what depends on it.
    meaning: system_id needs `system_id_source = "uname"`, no `volume_list`, and a group that has a system ID. lvmlockd needs a group made with `vgcreate --shared`. Tagging needs a `volume_list` with the local groups only.
    now:
      - '`vgs --foreign -o+systemid,locktype; lvm systemid; lvmconfig activation/volume_list` on each member'
      - 'For system_id, on the one member that uses the group: `vgchange --systemid $(uname -n) VG`'
      - After a change of lvm.conf rebuild the initramfs; `volume_list` must keep the group of the system, or the host does not boot
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same lvm.conf on all members.
    source: 'resource-agents: heartbeat/LVM-activate, lvm-tag.sh'
    matches:
      - "Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: The specified vg_access_mode doesn't match the lock_type on VG metadata!"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: vg_access_mode is system_id'

  - id: pacemaker.volume-group-stays-active
    severity: warning
    layer: cluster
    title: A volume group cannot be deactivated
    pattern: '/LVM: \S{1,200} did not stop correctly|(?:ERROR: |reason:|reason=''|'' \()\S{1,200}: failed to deactivate\./'
    hints: [did not stop correctly, ': failed to deactivate.']
    says: a volume group cannot be deactivated
    symptom: 'The stop fails: the host is fenced, or the resource is blocked.'
    meaning: 'A volume of it is still open: mounted outside of the cluster, exported by iSCSI, used by a guest, or mapped by kpartx. Or its file system is not ordered after it.'
    now:
      - '`lvs -o+lv_device_open VG; lsblk /dev/VG/*`; stop what holds it'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: All that uses a volume is a resource after it in the same group.
    source: 'resource-agents: heartbeat/LVM, LVM-activate'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: LVM: data did not stop correctly'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: LVM Volume data is not available (stopped)'

  - id: pacemaker.volume-group-cloned
    severity: warning
    layer: cluster
    title: Storage for one host is cloned
    pattern: /cloned lvm resources can not be activated exclusively|md RAID arrays are NOT safe to run as a clone|does not support clone mode when a shared info directory/
    hints:
      - cloned lvm resources can not be activated exclusively
      - md RAID arrays are NOT safe to run as a clone
      - does not support clone mode when a shared info directory
    says: Storage for one host is cloned
    symptom: The resource does not start, and neither does what depends on it.
    meaning: An exclusive volume group, an MD array and the state of an NFS server belong to one host at a time. The agent refuses to run in a clone.
    now:
      - '`pcs resource unclone RESOURCE`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Clone only what is made for several hosts.
    source: 'resource-agents: heartbeat/LVM, Raid1, nfsserver'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: cloned lvm resources can not be activated exclusively'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: Activating volume group data exclusively'

  - id: pacemaker.raid-not-assembled
    severity: warning
    layer: cluster
    title: The agent cannot assemble its RAID array
    pattern: /Couldn't start RAID for |in a broken state; cannot start|Please set OCF_RESKEY_raidconf|still active after stop command/
    hints:
      - "Couldn't start RAID for "
      - in a broken state; cannot start
      - Please set OCF_RESKEY_raidconf
      - still active after stop command
    says: the agent cannot assemble its RAID array
    symptom: The resource does not start, and neither does what depends on it.
    meaning: 'The host assembled the array by itself at boot, under another name such as md127. Or a disk is missing, or `raidconf` does not list the array. Still active: a volume group or mount holds it.'
    now:
      - '`cat /proc/mdstat; mdadm --examine --scan` on each member; it must be active on one at most'
      - Write `AUTO -all` into mdadm.conf of the hosts, beside ARRAY lines for their own arrays, and rebuild the initramfs
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: A raidconf of its own for arrays of the cluster.
    source: 'resource-agents: heartbeat/Raid1'
    matches:
      - "Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: Couldn't start RAID for /dev/md0"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: RAID /dev/md0 is started'

  - id: pacemaker.iscsi-target-unfit
    severity: warning
    layer: cluster
    title: The agent for an iSCSI target does not fit the target software
    pattern: /Un(?:defined|supported) iSCSI target implementation|check if required modules are loaded|Failed to retrieve target ID for IQN|Invalid LUN \S{1,200} \(must be/
    hints:
      - Undefined iSCSI target implementation
      - Unsupported iSCSI target implementation
      - check if required modules are loaded
      - Failed to retrieve target ID for IQN
      - 'Invalid LUN '
    says: the agent for an iSCSI target does not fit the target software
    symptom: The resource does not start, and neither does what depends on it.
    meaning: 'No target software is installed or running here, or `implementation` names another one: lio-t is targetcli, tgt is tgtd. With tgt the first LUN is 1, and tgtd must run before the resource.'
    now:
      - Install targetcli on all members; `pcs resource update RESOURCE implementation=lio-t`, for target and logical units
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Name the implementation in each resource.
    source: 'resource-agents: heartbeat/iSCSITarget, iSCSILogicalUnit'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: Undefined iSCSI target implementation'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: iSCSI target implementation is lio-t'

  - id: pacemaker.iscsi-target-exists
    severity: warning
    layer: cluster
    title: The iSCSI target or its portal exists outside of Pacemaker
    pattern: /This Target already exists in configFS|This NetworkPortal already exists in configFS|Could not create NetworkPortal in configFS/
    hints:
      - This Target already exists in configFS
      - This NetworkPortal already exists in configFS
      - Could not create NetworkPortal in configFS
    says: the iSCSI target or its portal exists outside of Pacemaker
    symptom: The resource does not start, and neither does what depends on it.
    meaning: target.service restored a saved configuration at boot, or targetcli made its default portal on 0.0.0.0:3260. A portal on the floating address needs that address first.
    now:
      - '`targetcli ls` on the member where the resource is stopped must not show the target; put the address before it in the group'
      - '`systemctl disable target`, if the host has no targets but those of the cluster'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Only Pacemaker makes targets of the cluster.
    source: 'rtslib-fb: node.py; resource-agents: heartbeat/iSCSITarget'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: This Target already exists in configFS'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: Created target iqn.2026-01.example:t1.'

  - id: pacemaker.iscsi-login-failed
    severity: warning
    layer: cluster
    title: The agent cannot log in to its iSCSI target
    pattern: /iscsid not running; please start| not found at portal |unless you specify the portal exactly|iscsi initiator utilities not installed/
    hints:
      - iscsid not running; please start
      - ' not found at portal '
      - unless you specify the portal exactly
      - iscsi initiator utilities not installed
    says: the agent cannot log in to its iSCSI target
    symptom: The resource does not start, and neither does what depends on it.
    meaning: iscsid is not installed or not started, or the portal does not offer this target to this initiator.
    now:
      - '`systemctl enable --now iscsid; iscsiadm -m discovery -t sendtargets -p PORTAL`; write `portal` as it is printed'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Allow the initiator names of all members at the target.
    source: 'resource-agents: heartbeat/iscsi'
    matches:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: ERROR: iscsid not running; please start open-iscsi utilities'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 Filesystem(fs)[2210]: INFO: iscsid is running'
