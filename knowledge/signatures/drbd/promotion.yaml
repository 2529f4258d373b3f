# Changing the role of DRBD, by hand or by its Pacemaker agent.

signatures:
  - id: drbd.refused
    severity: warning
    layer: storage
    title: DRBD refuses a role
    pattern: '/State change failed: (?:\(-?\d+\) )?(?<why>Need access to UpToDate data|Refusing to be Primary without at least one UpToDate disk|No quorum|Need a connection to start verify or resync|Need a verify algorithm|Multiple primaries not allowed by config|Refusing to be Primary while peer is not outdated|Device is held open by someone|Peer may not become primary while device is opened read-only|State change was refused by peer node)/'
    hints: ['State change failed: ']
    says: 'DRBD refuses: {why}'
    symptom: The service on it does not start, or does not leave a host.
    meaning: 'UpToDate: this copy is old, or the resource is new and needs `primary --force` once. Multiple primaries: the other host still has it. Held open: it is mounted, exported or used by LVM here. Opened read-only: multipathd or LVM holds it on a Secondary. Peer is not outdated: `fencing` is set, and the peer is away.'
    now:
      - '`drbdadm status RES` on both: who is Primary, who UpToDate'
      - 'Held open: `fuser -vm /dev/drbdN; dmsetup ls --tree | grep -B2 drbd`; a volume group on it: `vgchange -an VG`, and a filter in lvm.conf; multipathd: `blacklist { devnode "^drbd" }` in multipath.conf'
      - destructive: <<risk.peer-replica>>
        do: 'Only for a new resource, or when the peer is surely off for good: `drbdadm primary --force RES`. What only the peer had is lost'
    prevent: Pacemaker moves it, nobody by hand; `global_filter` in lvm.conf rejects the disk below.
    source: 'DRBD: drbd/drbd_strings.c'
    audit: [ST06]
    matches:
      - '2026-11-21T12:03:04.123456789Z 0: State change failed: (-2) Refusing to be Primary without at least one UpToDate disk'
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0: State change failed: Device is held open by someone (-12)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0: State change failed: In transient state, retry after next state change (-18)'

  - id: drbd.not-promoted
    vague: true
    severity: warning
    layer: storage
    title: DRBD does not become Primary
    pattern: '/Command ''drbdsetup(?:-8[34])? (?:\S{1,40} )?primary[^'']{0,100}'' terminated with (?<status>exit code 1[17])\b|Auto-promote failed: (?<why>[^(]{1,80})|ERROR: \S{1,80}: Called drbdadm .{0,100}\bprimary /'
    hints: ['Auto-promote failed: ', Command 'drbdsetup, ': Called drbdadm ']
    says: 'the promotion is refused: {why} ({status})'
    symptom: The device cannot be mounted here.
    meaning: '17, or UpToDate data: the resource is new and was never synchronised, or this copy is outdated. 11, or multiple primaries: the other host is still Primary.'
    now:
      - '`drbdadm status` on both hosts; unmount and `drbdadm secondary RESOURCE` on the other'
      - destructive: <<risk.peer-replica>>
        do: 'Only for a new resource, on the host whose data shall stay: `drbdadm primary --force RESOURCE`. It overwrites the other side'
    prevent: Let the first synchronisation end before Pacemaker gets the resource.
    source: 'drbd-utils: scripts/drbd.ocf, user/v9/drbdsetup.c; DRBD: drbd/drbd_main.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Command 'drbdsetup-84 primary 0' terminated with exit code 17
      - 'Mar  4 09:12:44 ctl2 kernel: drbd data: Auto-promote failed: Need access to UpToDate data (-2)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Command 'drbdsetup down data' terminated with exit code 11

  - id: drbd.no-primary
    severity: info
    layer: storage
    title: Both sides of DRBD are Secondary
    pattern: /\b(?:ro|st):Secondary\/Secondary ds:UpToDate\/UpToDate/
    hints: [:Secondary/Secondary]
    says: no host is Primary
    symptom: The device cannot be mounted.
    meaning: DRBD 8 promotes nothing by itself, also not after a reboot. Under Pacemaker the clone is not promotable, or a constraint such as drbd-fence-by-handler forbids it.
    now:
      - 'By hand, on one host: `drbdadm primary RESOURCE`'
      - 'Under Pacemaker: `pcs constraint --full; crm_simulate -sL`'
    prevent: Let a cluster manager promote.
    source: 'drbd.conf(5): auto-promote, become-primary-on'
    matches:
      - '2026-11-21T12:03:04.123456789Z  0: cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate C r-----'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z  0: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----'

  - id: drbd.other-is-primary
    severity: warning
    layer: storage
    title: DRBD is Primary on the other host
    pattern: /Multiple primaries not allowed by config|Peer node already\/still Primary|does not allow-two-primaries/
    hints:
      - Multiple primaries not allowed by config
      - Peer node already/still Primary
      - does not allow-two-primaries
    says: DRBD is Primary on the other host
    symptom: The command fails, and the resource stays as it is.
    meaning: Only one host may have the device. With DRBD 9 a mount there is enough to make it Primary. Two primaries need `allow-two-primaries` and a cluster file system; ext4 and XFS are destroyed by them.
    now:
      - 'On the other host: unmount, then `drbdadm secondary RES`; under Pacemaker move the resource instead, and keep `promoted-max=1`'
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbd_strings.c, scripts/drbd.ocf'
    instead: [drbd.refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z 0: State change failed: (-1) Multiple primaries not allowed by config'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0: role( Secondary -> Primary )'

  - id: drbd.no-current-data
    severity: warning
    layer: storage
    title: 'DRBD is not promoted: it has no current data'
    pattern: /Need access to UpToDate data|without access to UpToDate data/
    hints: [Need access to UpToDate data, without access to UpToDate data]
    says: 'DRBD is not promoted: it has no current data'
    symptom: The command fails, and the resource stays as it is.
    meaning: A new resource is Inconsistent on both hosts until one is declared the source. Else this copy is Outdated, or its disk is not attached, and the peer with the current data is away.
    now:
      - '`drbdadm status RES` on both hosts; bring the peer back if it has the data'
      - destructive: <<risk.peer-replica>>
        do: 'Only for a new resource, or when the peer is lost for good: `drbdadm primary --force RES` (8.3: `drbdadm -- --overwrite-data-of-peer primary RES`). This copy then overwrites the other'
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbd_strings.c, scripts/drbd.ocf'
    instead: [drbd.refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z r0: State change failed: (-2) Need access to UpToDate data'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0/0 drbd0: disk( Inconsistent -> UpToDate )'

  - id: drbd.peer-not-outdated
    severity: warning
    layer: storage
    title: DRBD is not promoted while its peer may have newer data
    pattern: /Refusing to be Primary while peer is not outdated/
    hints: [Refusing to be Primary while peer is not outdated]
    says: DRBD is not promoted while its peer may have newer data
    symptom: The command fails, and the resource stays as it is.
    meaning: '`fencing` is set, the peer is away, and the fence-peer handler is missing or failed, as it does when Pacemaker does not run.'
    now:
      - Connect the peer; `drbdadm dump RES | grep fenc`
      - destructive: <<risk.peer-replica>>
        do: 'Only when the peer is surely off and had no newer data: `drbdadm primary --force RES`'
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbd_strings.c'
    instead: [drbd.refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z 0: State change failed: (-7) Refusing to be Primary while peer is not outdated'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0: pdsk( DUnknown -> Outdated )'

  - id: drbd.outdated
    severity: warning
    layer: storage
    title: The copy of DRBD on this host is outdated
    pattern: /(?<!peer-)disk:(?:Outdated|Consistent)\b|(?:ds:| )(?:Outdated|Consistent)\/DUnknown/
    hints: [disk:Outdated, ds:Outdated/, ' Outdated/DUnknown', ds:Consistent/DUnknown, disk:Consistent]
    says: the copy of DRBD on this host is outdated
    symptom: This host cannot become Primary.
    meaning: 'Outdated: the peer went on without it. Consistent: it came up alone, and cannot know whether the peer has newer data.'
    now:
      - Start DRBD on the peer and let them connect
      - destructive: <<risk.peer-replica>>
        do: 'Only when the peer is lost for good: `drbdadm primary --force RES`; what the peer wrote since is lost'
    prevent: Start the host that was Primary last first.
    source: 'drbd-utils: user/v9/drbd_strings.c'
    instead: [drbd.waits-for-peer]
    matches:
      - '2026-11-21T12:03:04.123456789Z  0: cs:WFConnection ro:Secondary/Unknown ds:Outdated/DUnknown C r-----'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z     peer-disk:Outdated

  - id: drbd.no-good-copy
    severity: critical
    layer: storage
    title: DRBD reaches no current copy of the data
    pattern: '/IO ERROR: neither local nor remote d(?:ata|isk)/'
    hints: [neither local nor remote d]
    says: DRBD has no current copy to read or write
    symptom: The file system on it gets I/O errors and becomes read-only.
    meaning: The own disk is detached or not synchronised yet, and the connection to the current copy is gone.
    now:
      - '`drbdadm status`; bring the host with UpToDate data back, then check the file system'
    prevent: Do not stop the source of a resync; `on-no-data-accessible suspend-io`.
    source: 'DRBD: drbd/drbd_req.c; drbd.conf(5)'
    matches:
      - '2026-11-21T12:03:04.123456789Z block drbd0: IO ERROR: neither local nor remote disk'
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data/0 drbd0: IO ERROR: neither local nor remote data, sector 0+8'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data/0 drbd0: disk( Inconsistent -> UpToDate )'

  - id: drbd.never-synchronised
    severity: warning
    layer: storage
    title: Neither copy of a DRBD resource is valid
    pattern: /ds:Inconsistent\/Inconsistent|disk:Inconsistent.*peer-disk:Inconsistent|\/Secondary\s+Inconsistent\/Inconsistent/
    hints: [' Inconsistent/Inconsistent', ds:Inconsistent/Inconsistent, disk:Inconsistent]
    says: both copies of a DRBD resource are Inconsistent
    symptom: 'The resource cannot be used: "Need access to UpToDate data".'
    meaning: After create-md both sides are empty and the first copy was never begun; somebody has to say which one counts. On a resource with data, the good copy was lost or invalidated.
    now:
      - 'If the resource ever held data: bring back any UpToDate peer instead of forcing. Without one, copy both backing disks, as neither is known to be complete'
      - 'Find the side with the data: `journalctl _TRANSPORT=kernel | grep drbd` on both shows which was last UpToDate or SyncSource. Mount the copies read-only to confirm; if neither is intact, restore a backup'
      - destructive: <<risk.peer-replica>>
        do: 'On that side only (either side if both disks are new and empty): `drbdadm primary --force RES` (8.3: `drbdadm -- --overwrite-data-of-peer primary RES`)'
    prevent: A step of the set-up, once, on one host.
    source: 'DRBD manual: The initial device synchronization'
    matches:
      - 2026-11-21T12:03:04.123456789Z  0:data/0  Connected Secondary/Secondary Inconsistent/Inconsistent
      - '2026-11-21T12:03:04.123456789Z 1: cs:Connected ro:Secondary/Secondary ds:Inconsistent/Inconsistent C r-----'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 1: cs:SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate C r-----'

  - id: drbd.agent-cannot-demote
    severity: warning
    layer: storage
    title: The agent cannot demote DRBD
    pattern: /still Primary, demoting\.|fencing of this node narrowly avoided|FIX YOUR SETUP!/
    hints: ['still Primary, demoting.', fencing of this node narrowly avoided, FIX YOUR SETUP!]
    says: the agent cannot demote DRBD
    symptom: The stop hangs, and the host may be fenced.
    meaning: 'Something outside of the cluster holds the device, or its file system is not ordered after the promotion. FIX YOUR SETUP: drbdadm refuses the resource file, which was changed or removed while it ran.'
    now:
      - '`fuser -vm /dev/drbdN; drbdadm dump RES`; `pcs constraint order promote CLONE then start FILESYSTEM`'
    prevent: All that uses the device is a resource after the promotion.
    source: 'drbd-utils: scripts/drbd.ocf'
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd(d)[22]: WARNING: r0 still Primary, demoting.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd(d)[22]: INFO: r0 is Secondary'

  - id: drbd.agent-wants-notify
    severity: critical
    layer: storage
    title: The DRBD resource of Pacemaker is no promotable clone with notify and fitting limits
    pattern: /you really should enable notify when using this RA|cannot run in (?:non-clone|clone) .*drbd|meta parameter misconfigured, expected (?:clone|master|promoted)/i
    hints: [you really should enable notify, meta parameter misconfigured]
    says: the agent of DRBD refuses the clone settings of its resource
    symptom: DRBD does not start on any host, nor what lives on it.
    meaning: 'The agent runs on both hosts, one of them promoted, and has to be told what happens on the other. "Meta parameter misconfigured": the resource was made without its promotable clone, or before it; make both in one step.'
    now:
      - '`pcs resource promotable RESOURCE notify=true promoted-max=1 promoted-node-max=1 clone-max=2` (older pcs: `pcs resource master`)'
      - '`pcs resource cleanup RESOURCE`'
      - 'It is a clone already: `pcs resource meta CLONE notify=true`'
    prevent: Make the clone in the same step as the resource.
    source: 'DRBD: scripts/drbd.ocf; Pacemaker Explained: promotable clones'
    matches:
      - 'Nov 21 12:03:04 ctl1 drbd(disk)[812]: ERROR: meta parameter misconfigured, expected clone-max -le 2, but found unset.'
      - 'Nov 21 12:03:04 ctl1 pacemaker-execd[7]:  notice: a_start_0[8] error output [ you really should enable notify when using this RA ]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-execd[7]:  notice: a_start_0[8] error output [ already mounted ]'

  - id: drbd.agent-names-differ
    severity: warning
    layer: storage
    title: The agent of DRBD does not find its resource or its peer
    pattern: /Please use matching node names for hostname|No resource name specified!|Resource name must only contain|DRBD kernel \(module\) not available\?|Cannot load the drbd module/
    hints:
      - Please use matching node names for hostname
      - No resource name specified!
      - Resource name must only contain
      - DRBD kernel (module) not available?
      - Cannot load the drbd module
    says: the agent of DRBD does not find its resource or its peer
    symptom: The resource does not start or is not promoted.
    meaning: '`drbd_resource` must be the name after `resource`, not a path, and the names after `on` those of the nodes of Pacemaker. The module must be there for the running kernel.'
    now:
      - '`drbdadm dump; crm_node -l; uname -n; modprobe drbd` on each member'
      - 'No module: install it for this kernel (kmod-drbd9x of ELRepo, drbd-dkms, or linux-modules-extra on Ubuntu). With Secure Boot its key must be enrolled'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: One name for each host everywhere.
    source: 'drbd-utils: scripts/drbd.ocf'
    audit: [PC71]
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR: Please use matching node names for hostname, uname, corosync, pacemaker and DRBD! Not a valid DRBD peer: 'ctl2'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: r0: Called drbdadm -c /etc/drbd.conf syncer r0'
