# Tools and local clients of Corosync, among them pmxcfs of Proxmox.

signatures:
  - id: corosync.not-running
    severity: critical
    layer: cluster
    title: Corosync does not run, or does not answer this user
    pattern: '/(?<!DEBUG -- : .{0,4})Failed to initialize the cmap API\. Error|Could not initialize corosync configuration API error|Cannot initiali[sz]e (?:CMAP|QUORUM|CFG) service|Could not connect to (?:Corosync CMAP|Cluster Configuration Database API|the Cluster Process Group API)(?!.{0,60}retrying)|Could not connect to Corosync CFG|Could not initialize corosync cpg API error|^Error: corosync not running/'
    hints:
      - initialize corosync cpg API
      - 'Error: corosync not running'
      - Could not connect to Corosync CFG
      - initialize the cmap API
      - initialize corosync configuration API
      - CMAP service
      - QUORUM service
      - CFG service
      - connect to Corosync CMAP
      - Cluster Configuration Database API
      - Cluster Process Group API
    says: Corosync does not answer on this host
    symptom: The cluster tools show nothing. While Corosync is down, this host is no member.
    meaning: 'CS_ERR_LIBRARY (2): Corosync is not started, or ended at its start. CS_ERR_ACCESS (11): the command was not run as root. CS_ERR_TRY_AGAIN (6): it runs but cannot form a membership, often for a firewall.'
    now:
      - '`systemctl status corosync`; `journalctl -u corosync -n 30` or `corosync -f` has the reason'
      - 'Usual: a ring0_addr that resolves to 127.0.1.1 or is not on this host, a missing authkey or corosync.conf, or a network that came up too late at boot'
    prevent: Enable corosync together with pacemaker.
    source: 'Corosync: tools/corosync-cmapctl.c, corosync-cfgtool.c, corosync-quorumtool.c; Pacemaker: lib/cluster/corosync.c'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: corosync not running'
      - 'Mar  4 09:12:44 ctl2 pacemakerd[2210]:  crit: Could not connect to Corosync CFG: CS_ERR_LIBRARY'
      - 2026-11-21T12:03:04.123456789Z Failed to initialize the cmap API. Error CS_ERR_LIBRARY
      - 2026-11-21T12:03:04.123456789Z Cannot initialize CMAP service
      - 'Nov 21 12:03:04 ctl1 pacemakerd[812]: crit: Could not connect to Corosync CMAP: CS_ERR_LIBRARY'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemakerd[812]: notice: Could not connect to Corosync CMAP: CS_ERR_LIBRARY (retrying in 1s)'

  - id: corosync.client-denied
    severity: warning
    layer: cluster
    title: Corosync refuses a program of this host
    pattern: /Denied connection attempt from (?<uid>\d+):(?<gid>\d+)/
    hints: [Denied connection attempt from]
    says: Corosync refuses user {uid}
    symptom: Pacemaker or a tool does not find the cluster.
    meaning: Only root and those in /etc/corosync/uidgid.d may speak to it; the user hacluster got another number after a reinstallation. Or a monitoring agent calls the tools of Corosync without sudo.
    now:
      - '`id hacluster; cat /etc/corosync/uidgid.d/*`'
      - '`printf "uidgid {\n uid: hacluster\n gid: haclient\n}\n" > /etc/corosync/uidgid.d/pacemaker`; restart both'
    prevent: The package of Pacemaker makes user and file.
    source: 'Corosync: corosync.conf(5), uidgid'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [QB    ] Denied connection attempt from 113:120'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [QB    ] server name: cmap'

  - id: corosync.tool-not-root
    severity: warning
    layer: cluster
    title: Corosync does not let this user in
    pattern: /Could not initialize corosync \w{1,20} API error 11\b|Failed to initialize the cmap API\. Error CS_ERR_ACCESS/
    hints: [API error 11, cmap API. Error CS_ERR_ACCESS]
    says: Corosync does not let this user in
    symptom: The command shows nothing; Corosync runs.
    meaning: The user is not root, and no section `uidgid` names it or its group.
    now:
      - 'Repeat it with sudo; for a monitoring user: `pcs cluster uidgid add uid=USER gid=GROUP`, and restart Corosync on that member'
    prevent: Run the tools of Corosync as root.
    source: 'Corosync: tools/corosync-cfgtool.c, exec/ipc_glue.c; seen with Corosync 3.1.9'
    instead: [corosync.not-running]
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not initialize corosync configuration API error 11
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Could not initialize corosync configuration API error 2

  - id: corosync.ipc-denied
    severity: warning
    layer: cluster
    title: Corosync 1 refuses a program that is not root
    pattern: /Invalid IPC credentials/
    hints: [Invalid IPC credentials]
    says: Corosync 1 refuses a program that is not root
    symptom: Pacemaker or a tool cannot join.
    meaning: Only root and those in /etc/corosync/uidgid.d may connect. Monitoring may call the tools without sudo.
    now:
      - 'Write a section `uidgid` with `uid: hacluster` and `gid: haclient` into /etc/corosync/uidgid.d/pacemaker; restart Corosync on one member at a time'
    prevent: The same file on all members.
    source: 'Corosync 1.4: exec/coroipcs.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z corosync [IPC   ] Invalid IPC credentials.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z corosync [IPC   ] IPC credentials are valid

  - id: corosync.key-not-there
    severity: info
    layer: cluster
    title: corosync-cmapctl cannot read or set a key
    pattern: /Can't get key (?<key>\S{1,200})\. Error CS_ERR_NOT_EXIST|Failed to set key (?<set>\S{1,200})\. Error CS_ERR_ACCESS/
    hints: ["Can't get key ", 'Failed to set key ']
    says: '{key}{set} is not there, or is read-only'
    symptom: The command changes nothing.
    meaning: '`totem.*` has only what corosync.conf sets. The values in effect, defaults too, are below `runtime.config`, and are read-only.'
    now:
      - '`corosync-cmapctl runtime.config.totem`; change corosync.conf on all members, then `corosync-cfgtool -R`'
    prevent: Change options in corosync.conf.
    source: 'Corosync: tools/corosync-cmapctl.c, cmap_keys(7); seen with Corosync 3.1.9'
    matches:
      - 2026-11-21T12:03:04.123456789Z Can't get key totem.token. Error CS_ERR_NOT_EXIST
      - 2026-11-21T12:03:04.123456789Z Failed to set key runtime.config.totem.token. Error CS_ERR_ACCESS
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z runtime.config.totem.token (u32) = 3000

  - id: corosync.not-reached-by-pmxcfs
    severity: info
    layer: cluster
    vague: true
    title: pmxcfs does not reach Corosync
    pattern: '/crit: (?:quorum|cmap|cpg)_initialize failed: /'
    hints: ['_initialize failed: ']
    says: pmxcfs does not reach Corosync
    symptom: While it lasts, /etc/pve is read-only and guests do not start.
    meaning: 'Ordinary for seconds at each boot: Corosync starts later. If it goes on, Corosync does not run, mostly because it refuses corosync.conf.'
    now:
      - '`systemctl status corosync`; `journalctl -b -u corosync`'
    prevent: '`corosync -t` after each change of the file.'
    source: 'pve-cluster: src/pmxcfs/quorum.c, confdb.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z [quorum] crit: quorum_initialize failed: 2'
      - '2026-11-21T12:03:04.123456789Z [confdb] crit: cmap_initialize failed: CS_ERR_LIBRARY (failed to connect to corosync)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [status] notice: node has quorum'

  - id: corosync.messages-not-taken
    severity: warning
    layer: cluster
    vague: true
    title: Corosync does not take the messages of pmxcfs
    pattern: '/cpg_send_message (?:failed: |retry \d\d)|cpg_join retry \d\d/'
    hints: ['cpg_join retry ', 'cpg_send_message ']
    says: Corosync does not take the messages of pmxcfs
    symptom: /etc/pve hangs or is read-only, and nodes turn grey.
    meaning: '6, TRY_AGAIN: Corosync is forming a membership, mostly because its network loses packets, is full, or has different MTUs. 2, 9: Corosync stopped or was restarted.'
    now:
      - '`journalctl -u corosync -n 100`; `corosync-cfgtool -s` on each node'
    prevent: A network of its own for Corosync.
    source: 'pve-cluster: src/pmxcfs/dfsm.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z [status] notice: cpg_join retry 100'
      - '2026-11-21T12:03:04.123456789Z [status] crit: cpg_send_message failed: 6'
      - '2026-11-21T12:03:04.123456789Z [status] notice: cpg_send_message retry 100'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [status] notice: cpg_send_message retried 1 times'

  - id: corosync.pmxcfs-not-running
    severity: warning
    layer: cluster
    title: A tool of Proxmox does not reach pmxcfs
    pattern: '/ipcc_send_rec\[\d+\] failed: Connection refused|Unable to load access control list: Connection refused/'
    hints: ['ipcc_send_rec[', Unable to load access control list]
    says: pmxcfs does not answer
    symptom: While it lasts, /etc/pve is empty and the commands of Proxmox fail.
    meaning: pve-cluster does not run. Mostly /etc/hosts does not give the host name a real address. Else files lie in the unmounted /etc/pve, the disk is full, or config.db is damaged. For seconds at its restart that is ordinary.
    now:
      - '`journalctl -b -u pve-cluster`; `hostname --ip-address`; `df -h /var/lib/pve-cluster`'
    prevent: Change /etc/hosts together with name or address.
    source: 'pve-cluster: src/PVE/Cluster.pm'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z ipcc_send_rec[1] failed: Connection refused'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ipcc_send_rec[4] failed: Permission denied'

  - id: corosync.proxmox-name-unresolved
    severity: critical
    layer: cluster
    title: pmxcfs finds no address for the name of this host
    pattern: "/Unable to resolve node name '(?<name>[^']{1,100})' to a non-loopback IP|crit: Unable to get local IP address/"
    hints: [to a non-loopback IP, Unable to get local IP address]
    says: pmxcfs finds no address for {name}
    symptom: 'pve-cluster does not start: /etc/pve is empty, and neither guests nor the web interface start.'
    meaning: '/etc/hosts lacks the name of /etc/hostname, or gives it as 127.0.1.1: mostly after a renaming, or cloud-init rewrote the file.'
    now:
      - '`hostname --ip-address` must print an address of the host; mend /etc/hosts, then `systemctl restart pve-cluster`'
    prevent: A fixed address, with full and short name in /etc/hosts.
    source: 'pve-cluster: src/pmxcfs/pmxcfs.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z [main] crit: Unable to resolve node name 'pve1' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z [main] notice: resolved node name 'pve1' to '192.0.2.5' for default node IP address"

  - id: corosync.proxmox-join-refused
    severity: warning
    layer: cluster
    title: A host of Proxmox is not empty enough to join
    pattern: /this host already contains virtual guests|authentication key '\S{1,100}' already exists|cluster config '\S{1,100}' already exists|corosync is already running, is this node already in a cluster/
    hints:
      - already contains virtual guests
      - authentication key '
      - cluster config '
      - is this node already in a cluster
    says: this host has guests or the files of a cluster
    symptom: The host does not join or make a cluster.
    meaning: 'A join overwrites /etc/pve, so the host must have no guests. Key, configuration or a running Corosync: it is in a cluster, or an earlier attempt left them.'
    now:
      - 'Guests: back them up (`vzdump`), remove them, join, restore them'
      - '`pvecm status`; for remains follow "Separate a Node Without Reinstalling" in pvecm(1)'
    prevent: Join hosts before they get guests.
    source: 'pve-cluster: src/PVE/Cluster/Setup.pm'
    matches:
      - 2026-11-21T12:03:04.123456789Z * this host already contains virtual guests
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Check cluster join API version
