# The controller and satellites of LINSTOR.

signatures:
  - id: linstor.no-controller
    severity: warning
    layer: storage
    title: A client of LINSTOR reaches no controller
    pattern: /Unable to connect to linstor(?:\+ssl)?:\/\/(?<address>[\w.-]{1,100}(?::\d{1,5})?)|could not connect to any LINSTOR controller|Unable to connect to any of the given controller hosts/
    hints: [Unable to connect to linstor, any LINSTOR controller, any of the given controller hosts]
    says: no controller of LINSTOR answers at {address}
    symptom: Volumes cannot be made, changed or listed. Those that are up go on.
    meaning: Only one controller runs, and the client asks localhost unless it is told otherwise. Else linstor-controller is not started, is still starting, or TCP 3370 is closed. A controller under drbd-reactor does not start while the resource of its database has no quorum.
    now:
      - 'On each host that may run it: `systemctl status linstor-controller; drbdadm status`'
      - '`linstor --controllers=HOST1,HOST2 node list`; for good: `controllers=` in `[global]` of /etc/linstor/linstor-client.conf'
    prevent: Name all hosts that may run the controller in each client, also in storage.cfg of Proxmox.
    source: 'xcp-ng/xcp-ng-org: docs/xostor/xostor.md; LINBIT/linbit-documentation: UG9/en/linstor-administration.adoc; linstor-proxmox: LINSTORPlugin.pm'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to connect to linstor://localhost:3370: [Errno 111] Connection refused'
      - 2026-11-21T12:03:04.123456789Z could not connect to any LINSTOR controller at LINSTORPlugin.pm line 241.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Connected to linstor://localhost:3370

  - id: linstor.database-unread
    severity: critical
    layer: storage
    title: The controller of LINSTOR cannot load its database
    pattern: /Unknown error during loading data from DB|SYSTEM - Database initialization error/
    hints: [during loading data from DB, SYSTEM - Database initialization error]
    says: the controller of LINSTOR cannot load its database
    symptom: No volume can be made or changed. Those that are up go on.
    meaning: 'The error report names it under "Caused by": records that refer to missing ones, a migration that failed after an update, or a database that cannot be opened.'
    now:
      - Read /var/log/linstor-controller/ErrorReport-ID.log
      - Copy the database (/var/lib/linstor) before any repair or return to a backup
    prevent: Back up the database before each update.
    source: 'cozystack/website: content/en/docs/next/operations/troubleshooting/linstor-database.md; linstor-server: messages of the controller and satellite'
    matches:
      - 2026-11-21T12:03:04.123456789Z [Main] ERROR LINSTOR/Controller SYSTEM - Unknown error during loading data from DB [Report number 6904B4D1-00000-000000]
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [Main] INFO LINSTOR/Controller SYSTEM - Core objects load from database is in progress

  - id: linstor.locked
    severity: warning
    layer: storage
    title: LINSTOR lacks its master passphrase
    pattern: /Unable to .{1,80} without having a master key/
    hints: [without having a master key]
    says: LINSTOR lacks its master passphrase
    symptom: Encrypted volumes and remotes cannot be made or opened.
    meaning: The passphrase was never made, or was not entered since the controller started.
    now:
      - '`linstor encryption enter-passphrase`; the first time: `linstor encryption create-passphrase`'
    prevent: Enter it after each start of the controller, or keep it in linstor.toml.
    source: 'LINBIT/linbit-documentation: UG9/en/linstor-administration.adoc; linstor-server: messages of the controller and satellite'
    matches:
      - 2026-11-21T12:03:04.123456789Z Unable to create an encrypted volume definition without having a master key
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Unable to create a master key

  - id: linstor.satellite-offline
    severity: warning
    layer: storage
    title: The controller of LINSTOR is not connected to a satellite
    pattern: /No (?:active )?connection to satellite '(?<node>[^']{1,100})'|\b(?:SATELLITE|COMBINED) .{0,100}\((?:PLAIN|SSL)\) .{0,60}(?:OFFLINE|Offline)\b(?!\()/
    hints: ['connection to satellite ', '(PLAIN) ', '(SSL) ']
    says: LINSTOR is not connected to the satellite {node}
    symptom: Nothing can be made or changed on that host. Its DRBD resources go on if the host runs.
    meaning: linstor-satellite does not run there, TCP 3366 (3367 with TLS) is closed, or the node was made with an address that the host does not have any more.
    now:
      - 'There: `systemctl status linstor-satellite`; from the controller: `nc -vz HOST 3366`'
      - '`linstor node list`: compare the address; `linstor node interface modify NODE default --ip ADDRESS`'
    prevent: Enable linstor-satellite at boot; fixed addresses.
    source: 'LINBIT/linbit-documentation: UG9/en/linstor-administration.adoc; xcp-ng/xcp-ng-org: docs/xostor/xostor.md'
    matches:
      - 2026-11-21T12:03:04.123456789Z No active connection to satellite 'st2'.
      - 2026-11-21T12:03:04.123456789Z | st2 | SATELLITE | 10.0.0.2:3366 (PLAIN) | OFFLINE |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | st2 | SATELLITE | 10.0.0.2:3366 (PLAIN) | Online |

  - id: linstor.satellite-refused
    severity: warning
    layer: storage
    title: A satellite of LINSTOR answers and is not taken
    pattern: /OFFLINE\((?<why>VERSION MISMATCH|FULL SYNC FAILED|MISSING EXTERNAL TOOLS|AUTHENTICATION ERROR|HOSTNAME MISMATCH|OTHER_CONTROLLER)\)|Satellite '[^']{1,100}' (?<other>version mismatch)\(/
    hints: [OFFLINE(, "' version mismatch("]
    says: 'LINSTOR does not use a satellite: {why}{other}'
    symptom: Nothing can be made or changed on that host.
    meaning: 'Version mismatch: controller and satellite are of different releases, or one was not restarted after an update. Hostname mismatch: the node is not named as `uname -n` prints. Other controller: a second linstor-controller runs and has taken it. For the rest the log of the satellite has the reason.'
    now:
      - '`linstor controller version`; install that release on all hosts and restart the satellites'
      - '`systemctl is-active linstor-controller` on all hosts: only one may run'
      - 'There: `journalctl -u linstor-satellite -n 50`'
    prevent: Update controller and satellites together.
    source: 'linstor-client: commands/node_cmds.py; linstor-server: messages of the controller and satellite'
    matches:
      - 2026-11-21T12:03:04.123456789Z | st2 | SATELLITE | 10.0.0.2:3366 (PLAIN) | OFFLINE(VERSION MISMATCH) |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | st2 | SATELLITE | 10.0.0.2:3366 (PLAIN) | OFFLINE |

  - id: linstor.node-evicted
    severity: warning
    layer: storage
    title: LINSTOR has evicted a node
    pattern: /Node \S{1,100} is evicted and will not be reconnected|Node '[^']{1,100}' has been evicted\.|\b(?:SATELLITE|COMBINED) .{0,100}\((?:PLAIN|SSL)\) .{0,60}EVICTED/
    hints: [is evicted and will not, "' has been evicted.", EVICTED]
    says: LINSTOR has evicted a node
    symptom: The node is not used again, also when it is back.
    meaning: It was offline for longer than DrbdOptions/AutoEvictAfterTime, and LINSTOR placed its resources elsewhere if it could.
    now:
      - 'It is back: `linstor node restore NODE`'
      - 'Only when it is gone for good, with its copies: `linstor node lost NODE`'
    prevent: 'Before long maintenance: `linstor node set-property NODE DrbdOptions/AutoEvictAllowEviction false`.'
    source: 'LINBIT/linbit-documentation: UG9/en/linstor-administration.adoc; linstor-server: messages of the controller and satellite'
    matches:
      - 2026-11-21T12:03:04.123456789Z Node st2 is evicted and will not be reconnected
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Pod web-1 has been evicted.

  - id: linstor.layer-missing
    severity: warning
    layer: storage
    title: A satellite of LINSTOR lacks DRBD 9 or the tools of another layer
    pattern: '/does not support the following (?:needed )?layers: (?<layers>\[[A-Z_, ]{1,60}\])|DRBD version has to be >= 9/'
    hints: ['does not support the following ', 'DRBD version has to be >= ']
    says: a satellite cannot use the layers {layers}
    symptom: No such resource is made on that host.
    meaning: 'Mostly the module of the kernel itself, DRBD 8.4, is loaded, or none: DRBD 9 was not built for this kernel (headers are missing), or Secure Boot refuses it. The satellite looks at its start. Other layers need their tools, such as cryptsetup.'
    now:
      - '`linstor node info`; there: `cat /proc/drbd; dkms status`'
      - 'Install the headers of the running kernel and drbd-dkms; with no resource up: `rmmod drbd; modprobe drbd`; `systemctl restart linstor-satellite`'
    prevent: Install the package that brings the headers of each new kernel.
    source: 'linstor-server: messages of the controller and satellite; deckhouse/sds-replicated-volume: docs/FAQ.md'
    matches:
      - "2026-11-21T12:03:04.123456789Z Satellite 'st2' does not support the following layers: [DRBD]"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z The driver does not support the following options: [a]'

  - id: linstor.loader-finds-old-module
    severity: warning
    layer: storage
    title: The module loader of LINSTOR finds an old DRBD in the kernel
    pattern: /^DRBD version loaded:\s*$|DRBD kernel module version loaded does not satisfy the minimum/
    hints: ['DRBD version loaded:', version loaded does not satisfy]
    before: 'version: 9.'
    says: the loader may have left an old module of DRBD in place
    symptom: With DRBD 8.4 the satellite makes no volumes on this host, and pods that need DRBD restart.
    meaning: The loader never replaces a module that is loaded. The host has loaded the DRBD 8.4 of its own kernel first, as drbd.service or a file in /etc/modules-load.d does at boot; LINSTOR needs DRBD 9.
    now:
      - '`cat /proc/drbd` on the host: go on only if it shows version 8 and no device'
      - '`systemctl disable drbd.service; rmmod drbd`, then start the loader again: in Kubernetes delete the pod of the satellite'
    prevent: Let nothing on the host load DRBD at boot.
    source: 'DRBD: docker/entry.sh; linstor-server: DrbdVersion.java'
    matches:
      - |-
        Nov 21 12:03:04 ctl1 loader[7]: DRBD version loaded:
        Nov 21 12:03:04 ctl1 loader[7]: version: 8.4.11 (api:1/proto:86-101)
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl1 loader[7]: DRBD version loaded:
        Nov 21 12:03:04 ctl1 loader[7]: version: 9.2.4 (api:2/proto:86-122)

  - id: linstor.no-place
    severity: warning
    layer: storage
    title: LINSTOR finds too few nodes or too little space for a volume
    pattern: /Not enough available nodes|Not enough nodes fulfilling the following auto-place|Not enough free space available for volume \d+ of resource/
    hints:
      - Not enough available nodes
      - the following auto-place
      - Not enough free space available for volume
    says: LINSTOR finds too few nodes or too little space for a volume
    symptom: The volume is not made or does not grow.
    meaning: 'Fewer nodes than the place count are online and have the named storage pool with enough free space. Or the rules of the resource group (replicas on same or different, layers) exclude them: a node without DRBD 9 does not count.'
    now:
      - '`linstor node list; linstor storage-pool list; linstor resource-group list; linstor node info`'
      - Correct the name of the pool or the place count in the resource group, or add space
    prevent: The same name of the pool on all nodes; watch its free space.
    source: 'linstor-server: messages of the controller and satellite; LINBIT/linbit-documentation: UG9/en/linstor-administration.adoc'
    matches:
      - 2026-11-21T12:03:04.123456789Z     Not enough available nodes
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 3 available nodes

  - id: linstor.not-applied
    severity: warning
    layer: storage
    title: A satellite of LINSTOR could not bring a resource up or change it
    pattern: /Failed to adjust DRBD resource (?<resource>[\w.-]{1,100})|Resource did not become ready on node '/
    hints: [Failed to adjust DRBD resource, Resource did not become ready on node]
    says: a satellite could not bring up or change the resource {resource}
    symptom: The volume is missing or unchanged on that host.
    meaning: 'drbdadm failed there, and the error report quotes why: a disk that multipath or LVM holds, a port or minor in use, drbd-utils or a module that is too old. Not ready: often the DRBD ports (from TCP 7000) are closed between the nodes.'
    now:
      - '`linstor error-reports list; linstor error-reports show ID`'
      - 'There: `drbdadm adjust RESOURCE; drbdadm status RESOURCE; dmesg -T | tail`'
    prevent: Keep DRBD devices out of LVM and multipath on all satellites.
    source: 'linstor-server: messages of the controller and satellite'
    vague: true
    matches:
      - "2026-11-21T12:03:04.123456789Z (Node: 'st2') Failed to adjust DRBD resource vm-100-disk-1"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Resource 'vm-100-disk-1' [DRBD] adjusted.

  - id: linstor.disk-skipped
    severity: warning
    layer: storage
    title: LINSTOR leaves a disk out after an I/O error
    pattern: /At least one resource has 'DrbdOptions\/SkipDisk' enabled|, SkipDisk \([A-Z, ]{1,20}\)/
    hints: [SkipDisk]
    says: LINSTOR leaves a disk out (SkipDisk)
    symptom: The resource has one copy less.
    meaning: DRBD dropped the disk, for a failed device or a full thin pool, and LINSTOR set DrbdOptions/SkipDisk so that it is not attached again. The property stays until it is removed.
    now:
      - 'There: `dmesg -T | grep -i error; lvs`'
      - 'Mended: `linstor resource set-property NODE RESOURCE DrbdOptions/SkipDisk`, without a value'
    prevent: Watch disks and thin pools.
    source: 'LINBIT/linbit-documentation: UG9/en/linstor-administration.adoc; linstor-client: messages of `resource list`'
    matches:
      - 2026-11-21T12:03:04.123456789Z | data | st2 | Unused | Ok | Diskless, SkipDisk (R) |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z linstor resource set-property st2 data DrbdOptions/SkipDisk

  - id: linstor.still-used
    severity: warning
    layer: storage
    title: LINSTOR does not delete what is in use or has dependants
    pattern: '/Resource ''[^'']{1,100}''(?: on node ''[^'']{1,100}'')? is still in use\.|Cannot delete resource (?:definition|group) ''[^'']{1,100}'' because it has (?:snapshots|existing resource definitions)/'
    hints: ["' is still in use.", 'Cannot delete resource ']
    says: LINSTOR does not delete what is in use or has dependants
    symptom: The request is refused; nothing is lost.
    meaning: 'In use: the device is Primary on a node, because it is mounted or open there. Else snapshots or resource definitions have to go first.'
    now:
      - '`linstor resource list -r RESOURCE` shows InUse; there: `fuser -vm /dev/drbdN`'
      - '`linstor snapshot list; linstor resource-definition list`'
    prevent: Stop what uses a volume before it is deleted.
    source: 'LINBIT/linbit-documentation: UG9/en/linstor-administration.adoc; linstor-server: messages of the controller and satellite'
    matches:
      - 2026-11-21T12:03:04.123456789Z Resource 'data' is still in use.
      - 2026-11-21T12:03:04.123456789Z Cannot delete resource group 'rg' because it has existing resource definitions.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Port '80' is still in use.
