# Maps and paths of multipathd.

signatures:
  - id: storage.multipath-off
    severity: critical
    layer: storage
    title: multipathd does not run
    pattern: /[Mm]ultipathd is not running/
    hints: [ultipathd is not running]
    says: multipathd does not run
    symptom: Volumes are attached with one path only or, where multipath is enforced, not at all.
    meaning: The service is stopped or not installed. Nova and Cinder need it when `volume_use_multipath` or `enforce_multipath_for_image_xfer` is set.
    now:
      - '`apt install multipath-tools; mpathconf --enable` (Debian: an /etc/multipath.conf); `systemctl enable --now multipathd`'
    prevent: The same on all compute hosts.
    source: 'os-brick: os_brick/initiator/linuxscsi.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR os_brick [req-0f0f1e1e admin] multipathd is not running: exit code 1'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG os_brick [req-0f0f1e1e admin] multipathd is up

  - id: storage.no-multipath-module
    severity: warning
    layer: storage
    title: The kernel lacks a module for multipath
    pattern: /DM multipath kernel driver not loaded|unknown hardware handler type/
    hints: [DM multipath kernel driver not loaded, unknown hardware handler type]
    says: the kernel lacks a module for multipath
    symptom: No multipath device is made.
    meaning: dm_multipath, or the handler that multipath.conf names, is not loaded; a container cannot load it.
    now:
      - 'On the host: `modprobe dm_multipath`; for ALUA `modprobe scsi_dh_alua`'
    prevent: Name them in /etc/modules-load.d.
    source: 'multipath-tools: libmultipath/devmapper.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z DM multipath kernel driver not loaded
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: device-mapper: multipath service-time: version 0.3.0 loaded'

  - id: storage.multipath-unconfigured
    severity: warning
    layer: storage
    title: multipath has no configuration and takes no disk
    pattern: /multipath\.conf does not exist, blacklisting all devices/
    hints: [blacklisting all devices]
    says: multipath takes no disk without /etc/multipath.conf
    symptom: None on a host without a SAN. Else `multipath -ll` is empty, and volumes get one path or are not attached.
    meaning: On RHEL and its relatives multipath is off until that file exists.
    now:
      - '`mpathconf --enable --with_multipathd y`; in a container the file of the host must be seen there'
    prevent: Deploy multipath.conf with the package.
    source: 'IBM/ibm-block-csi-driver: docs/content/configuration/enable_multipath.md'
    matches:
      - 2026-11-21T12:03:04.123456789Z 343111.597184 | /etc/multipath.conf does not exist, blacklisting all devices.
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 multipathd[900]: read /etc/multipath.conf'

  - id: storage.multipath-line-ignored
    severity: warning
    layer: storage
    title: multipath does not understand a line of its file
    pattern: /multipath[^\n]{0,200} line \d+, (?:invalid keyword|invalid value for|duplicate keyword)|(?:missing closing quotes|missing '\{'|ignoring extra data starting with \S{1,200}|missing value for option \S{1,200}) on line \d+ of [^\n]{0,200}multipath|device config in \S{1,200} missing vendor or product/
    hints:
      - ', invalid keyword'
      - ', invalid value for '
      - ', duplicate keyword'
      - missing closing quotes on line
      - missing '{' on line
      - ignoring extra data starting with
      - missing value for option
      - missing vendor or product
    says: multipath does not understand a line of its file
    symptom: The setting has no effect.
    meaning: The keyword is misspelt, in the wrong section or of an old release (`getuid_callout`). Values with blanks need double quotes, there is no equals sign, and a brace opens on the line of its section.
    now:
      - Correct the line; `multipath -t` shows what counts; `multipathd reconfigure`
    prevent: Take settings from the guide for your array and release.
    source: 'multipath-tools: libmpathutil/parser.c; multipath-tools: libmultipath/dict.c'
    audit: [ST58]
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: /etc/multipath.conf line 12, invalid keyword: getuid_callout'
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: missing closing quotes on line 7 of /etc/multipath.conf'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: read /etc/multipath.conf'

  - id: storage.multipath-takes-local
    severity: info
    layer: storage
    title: multipathd examines a disk that has no WWID
    pattern: '/\b(?<disk>[a-z]{3,8}): failed to get (?:udev|sysfs|sgio) uid/'
    hints: [': failed to get udev uid', ': failed to get sysfs uid', ': failed to get sgio uid']
    says: 'multipathd examines a disk that has no WWID: {disk}'
    symptom: The log fills with these lines.
    meaning: It is a local or virtual disk. VMware gives disks an id only with `disk.EnableUUID = TRUE`.
    now:
      - Put that disk into `blacklist { }` of multipath.conf, by vendor and product; `multipathd reconfigure`
      - 'Under VMware: or set `disk.EnableUUID = TRUE` for the machine, and power it off and on'
    prevent: Blacklist local disks.
    source: 'multipath-tools: libmultipath/discovery.c'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: sda: failed to get udev uid: Invalid argument'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: sda: add path (uevent)'

  - id: storage.no-multipath-map
    severity: warning
    layer: storage
    title: Multipath makes no map for a disk
    pattern: '/No dm was created, connection to volume is probably bad|device-mapper: table: \d+:\d+: multipath: error getting device|failed in domap for addition of new path/'
    hints: [failed in domap for addition, No dm was created, 'multipath: error getting device']
    says: a disk has no map of multipath
    symptom: The volume hangs on one path. For a local disk it is harmless.
    meaning: 'No dm: only one path is logged in, `find_multipaths` is `strict`, or the disk is on the blacklist. Error getting device, domap: mostly the disk is in use already: a local disk that belongs on the blacklist, or LVM or ZFS took a path first.'
    now:
      - '`multipath -v3`; `iscsiadm -m session`: a session for each portal?'
      - '/etc/multipath.conf: `find_multipaths no` in `defaults`, and local disks in `blacklist`; then `multipathd reconfigure`'
    prevent: The same multipath.conf and filter of LVM on all compute hosts.
    source: 'os-brick: os_brick/initiator/connectors/iscsi.py'
    matches:
      - 'Nov 21 12:03:04 ctl1 multipathd[900]: mpatha: failed in domap for addition of new path sda'
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] No dm was created, connection to volume is probably bad and will perform poorly.
      - '2026-11-21T12:03:04.123456+00:00 cmp1 kernel: device-mapper: table: 253:3: multipath: error getting device'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 cmp1 kernel: device-mapper: multipath round-robin: version 1.2.0 loaded'

  - id: storage.multipath-alias-twice
    severity: warning
    layer: storage
    title: Two multipath devices are to have one name
    pattern: /bound to multiple wwids in multipath\.conf|conflicts with multipath\.conf entry for|already bound to wwid \S{1,200} cannot reuse/
    hints:
      - bound to multiple wwids in multipath.conf
      - conflicts with multipath.conf entry for
      - 'already bound to wwid '
    says: two multipath devices are to have one name
    symptom: A device is missing, or has another name than expected.
    meaning: An `alias` stands twice, or is one of the form mpathX that /etc/multipath/bindings has given away.
    now:
      - Give each WWID an alias of its own; check with `multipath -ll` before anything is mounted
    prevent: Mount by UUID.
    source: 'multipath-tools: libmultipath/alias.c'
    audit: [ST61]
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: ERROR: alias "data" bound to multiple wwids in multipath.conf, discarding binding to 3600a'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: data: load table'

  - id: storage.map-in-use
    severity: warning
    layer: storage
    title: A multipath device cannot be removed
    pattern: '/\b(?<map>3[\da-f]{16,32}|mpath[a-z]{1,4}): map in use|Volume path [^\n]{1,200} was not removed in time/'
    hints: [was not removed in time, ': map in use']
    says: multipath device {map} is still in use
    symptom: Detaching or migrating fails; the volume stays attached.
    meaning: Mostly LVM of the compute host has activated a volume group that the guest made inside the volume. Else partitions of it are mapped, or a process has it open.
    now:
      - '`lsblk /dev/mapper/MAP`; `fuser -v /dev/mapper/MAP`'
      - '`vgchange -an GROUP` for the group of the guest, never one of the host; then detach again'
    prevent: '`global_filter` in lvm.conf of compute hosts accepts their own disks only.'
    source: 'multipath-tools 0.9.4: messages in libmultipath; os-brick: os_brick/initiator/linuxscsi.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] VolumePathNotRemoved: Volume path ['sdc'] was not removed in time."
      - "2026-11-21 12:03:04.123 7 ERROR oslo_messaging.rpc.server [req-1 - - - - -] Stdout: 'Nov 21 12:03:04 | 3600a098038304437415d4b6a59684a52: map in use'"
      - 'Nov 21 12:03:04 cmp1 multipathd[812]: mpatha: map in use'
    nearMisses:
      - 'Nov 21 12:03:04 cmp1 multipathd[812]: mpatha: remaining active paths: 2'

  - id: storage.no-path-left
    severity: warning
    layer: storage
    title: A multipath device has no path left
    pattern: '/Entering recovery mode: max_retries|: Disable queueing/'
    hints: ['Entering recovery mode: max_retries', ': Disable queueing']
    says: a multipath device has no path left
    symptom: Its I/O waits, and then fails.
    meaning: All links or sessions to the array are down, or the volume was unmapped there.
    now:
      - '`multipath -ll`; the network to the array and its mapping of this host'
    prevent: Two separate ways to the array.
    source: 'multipath-tools: libmultipath/structs_vec.c; multipath-tools: multipathd/main.c'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: mpatha: Entering recovery mode: max_retries=12'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: mpatha: queue_if_no_path enabled'

  - id: storage.multipath-row-faulty
    severity: warning
    layer: storage
    title: A path of a multipath device has failed
    pattern: /\d:\d{1,5} {1,6}(?<disk>sd[a-z]{1,4}) {1,6}\d{1,3}:\d{1,5} {1,6}failed faulty/
    hints: [failed faulty]
    says: 'a path of a multipath device has failed: {disk}'
    symptom: The volume has fewer paths; with none its I/O hangs.
    meaning: The link, port or session is down. When all paths of one device are so, its volume was unmapped on the array and the device is left over.
    now:
      - '`iscsiadm -m session -P 1`, or the state of the Fibre Channel ports; the mapping on the array'
      - 'Left over, and open nowhere: `multipath -f NAME`'
    prevent: Two separate ways to the array.
    source: 'multipath-tools: libmultipath/print.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z   `- 4:0:0:1 sdc 8:32 failed faulty running
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   `- 4:0:0:1 sdc 8:32 active ready running

  - id: storage.paths-differ-in-size
    severity: warning
    layer: storage
    title: Paths of one multipath device have different sizes
    pattern: '/: size \d{1,20}, expected \d{1,20}\. Discard/'
    hints: [. Discard]
    says: paths of one multipath device have different sizes
    symptom: The device has fewer paths, or keeps its old size.
    meaning: The volume was grown on the array, and not all paths were scanned again.
    now:
      - '`iscsiadm -m session --rescan`; `multipathd resize map NAME`'
    prevent: Rescan all paths after growing a volume.
    source: 'messages of lvm; multipath-tools: libmultipath/configure.c'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: sdc: size 20971520, expected 41943040. Discard'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: mpatha: load table'

  - id: storage.lun-remapped
    severity: warning
    layer: storage
    title: Another volume may stand behind a known disk
    pattern: /path wwid changed from/
    hints: [path wwid changed from]
    says: another volume may stand behind a known disk
    symptom: Paths fail; at worst a guest writes into the volume of another.
    meaning: A volume was unmapped on the array while the host kept its device, and the number was used again.
    now:
      - Compare `multipath -ll` with `/lib/udev/scsi_id -g -u /dev/sdX` for each path
      - Where they differ, stop the guest before removing the stale device
    prevent: Detach through Nova; `recheck_wwid yes` in multipath.conf.
    source: 'multipath-tools: multipathd/main.c'
    matches:
      - "2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: sdc: path wwid changed from '3600a' to '3600b'. disallowing"
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 multipathd[812]: sdc: path already in pathvec'
