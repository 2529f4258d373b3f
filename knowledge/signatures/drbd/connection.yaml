# Connections between DRBD peers and their handshake.

signatures:
  - id: drbd.peer-lost
    severity: warning
    layer: storage
    title: DRBD lost its peer
    pattern: /PingAck did not arrive in time|conn\( (?:Connected|Sync(?:Source|Target)|WFSyncUUID|WFBitMap[ST]) -> (?<state>NetworkFailure|Timeout|BrokenPipe)|drbd.{0,80}(?:sock was|meta connection) shut down by peer/
    hints:
      - conn( Sync
      - conn( WFSyncUUID
      - conn( WFBitMap
      - ' shut down by peer'
      - PingAck did not arrive
      - conn( Connected ->
    says: DRBD lost its peer
    symptom: Writes hang while fencing decides (12 to 20 s with defaults), then go on with one copy.
    meaning: 'The other host or the replication link is gone, or the peer closed the connection: its log then says why. Again and again: the link is full or loses packets, the MTU differs, or `ping-timeout` (0.5 s) is too short for it.'
    now:
      - '`drbdadm status`; `ping` over the replication link'
      - It resynchronises by itself; until then a second fault loses data
    prevent: A second path for replication.
    source: 'DRBD: drbd/drbd_receiver.c; measured'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: peer( Secondary -> Unknown ) conn( SyncSource -> NetworkFailure )'
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0: meta connection shut down by peer.'
      - 'Nov 21 12:03:04 ctl2 kernel: drbd r0: PingAck did not arrive in time.'
      - 'Nov 21 12:03:04 ctl2 kernel: drbd r0: peer( Secondary -> Unknown ) conn( Connected -> NetworkFailure ) pdsk( UpToDate -> DUnknown )'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: drbd r0: conn( WFConnection -> WFReportParams )'

  - id: drbd.peer-too-slow
    severity: warning
    layer: storage
    title: The peer answers and does not finish writes
    pattern: /Remote failed to finish a request within|(?:sock_sendmsg|sending) time expired, ko = \d+|We did not send a P_BARRIER for \d+ms/
    hints: [Remote failed to finish a request, 'time expired, ko = ', did not send a P_BARRIER]
    says: the peer does not finish writes in time
    symptom: Writes stall on the Primary, until it drops the peer.
    meaning: The disk of the peer hangs or is overloaded, a resync fills the link, or large packets are lost while the small pings pass.
    now:
      - 'On the peer: `iostat -x 1 5; journalctl -k -n 50`'
      - '`ping -M do -s 1472 PEER` (8972 with jumbo frames)'
      - 'During a resync: lower `c-max-rate`, then `drbdadm adjust RESOURCE`'
    prevent: Disks of one speed on both sides, and a link of its own.
    source: 'DRBD: drbd/drbd_req.c, drbd/drbd_main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: block drbd0: We did not send a P_BARRIER for 42000ms > ko-count (7) * timeout (60 * 0.1s); drbd kernel thread blocked?'
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0/0 drbd0 ctl2: Remote failed to finish a request within 42012ms > ko-count (7) * timeout (60 * 0.1s)'
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0: [drbd_w_r0/812] sock_sendmsg time expired, ko = 6'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0/0 drbd0 ctl2: Resync done (total 12 sec; paused 0 sec; 87380 K/sec)'

  - id: drbd.not-connected
    severity: critical
    layer: storage
    title: A DRBD resource has given up its peer
    pattern: /\bcs:StandAlone\b|connection:StandAlone|conn\( \w+ -> StandAlone \)|^\s*\d{1,5}:\S{1,100}\s+StandAlone\s+(?:Prim|Second)ary\//
    hints:
      - StandAlone Primary/
      - StandAlone Secondary/
      - 'StandAlone  '
      - cs:StandAlone
      - connection:StandAlone
      - -> StandAlone )
    vague: true
    says: DRBD no longer tries to reach its peer (StandAlone)
    after:
      hints:
        - conn( Connected -> Disconnecting
        - conn( WFConnection -> Disconnecting
        - ) [down]
        - ) [disconnect]
        - ) [del-peer]
      seconds: 5
    symptom: The second copy gets old; a failure now loses data.
    meaning: 'Usually split brain: both sides were written while apart. Else settings or secrets differ, or somebody disconnected it.'
    now:
      - '`dmesg -T | grep -i drbd | tail`: "Split-Brain detected"?'
      - destructive: <<risk.local-replica>>
        do: 'Split brain: choose the side whose changes are lost, and copy what you need from it. There unmount, then `drbdadm secondary RES; drbdadm connect --discard-my-data RES`; on the other: `drbdadm connect RES`'
      - 'No split brain: `drbdadm adjust RES` on both'
    prevent: Fencing in DRBD and in the cluster; quorum with a third host.
    source: 'DRBD manual: Connection states, Disk states; drbdadm(8); Manual split brain recovery'
    audit: [ST04]
    matches:
      - 2026-11-21T12:03:04.123456789Z  0:data/0  StandAlone Primary/Unknown UpToDate/DUnknown
      - '2026-11-21T12:03:04.123456789Z 1: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown r-----'
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl1 kernel: drbd r0 ctl2: conn( Connecting -> Disconnecting ) [down]
        Nov 21 12:03:04 ctl1 kernel: drbd r0 ctl2: conn( Disconnecting -> StandAlone ) [disconnected]
      - |-
        Mar  4 09:12:44 ctl2 kernel: drbd data: conn( Connected -> Disconnecting )
        Mar  4 09:12:44 ctl2 kernel: drbd data: conn( Disconnecting -> StandAlone )
      - '2026-11-21T12:03:04.123456789Z 1: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----'

  - id: drbd.waits-for-peer
    severity: warning
    layer: storage
    title: DRBD waits for its peer
    pattern: /\bcs:(?:WFConnection|Unconnected)\b|connection:Connecting\b|^\s*\d{1,5}:\S{1,100}\s+WFConnection\s+(?:Prim|Second)ary\//
    hints: ['WFConnection ', cs:WFConnection, cs:Unconnected, connection:Connecting]
    vague: true
    says: DRBD does not reach its peer
    symptom: The second copy gets old.
    meaning: The resource is not up on the other host, is StandAlone there, or its port is closed. Or `address` is wrong or differs between the two files, or SELinux stops DRBD under Pacemaker.
    now:
      - 'On the other host: `drbdadm status`; `drbdadm up RES`'
      - '`nc -vz PEER 7788`: the port of the resource'
      - 'StandAlone there: look for "Split-Brain" in `dmesg` first; without it `drbdadm connect RES` there'
      - 'Only under Pacemaker: `ausearch -m avc -ts recent`; `semanage permissive -a drbd_t`'
    prevent: Ports 7788 and up open between the two.
    source: 'DRBD manual: Connection states, Disk states; drbdadm(8)'
    matches:
      - 2026-11-21T12:03:04.123456789Z  0:data/0  WFConnection Primary/Unknown UpToDate/DUnknown
      - '2026-11-21T12:03:04.123456789Z 1: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C r-----'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 1: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----'

  - id: drbd.waits-at-boot
    severity: warning
    layer: storage
    title: The start of DRBD waits for the peer
    pattern: /DRBD's startup script waits for the peer/
    hints: [startup script waits for the peer]
    says: the start of DRBD waits for the other host
    symptom: The boot or `systemctl start drbd` hangs.
    meaning: 'The resource is not up on the other host, its port is closed, or the two have a split brain. `wfc-timeout` is 0 by default: for ever.'
    now:
      - Start DRBD on the other host; `nc -vz PEER PORT`; `drbdadm status`
    prevent: With Pacemaker disable the unit of DRBD; without it set `wfc-timeout` under `startup`.
    source: 'drbd-utils: user/v9/drbdadm_main.c; drbd.conf(5)'
    matches:
      - 2026-11-21T12:03:04.123456789Z  DRBD's startup script waits for the peer node(s) to appear.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Starting DRBD resources:'

  - id: drbd.address-awaited
    severity: warning
    layer: storage
    title: DRBD waits for its own address
    pattern: /Configured local address not found, retrying every/
    hints: [Configured local address not found]
    says: the address of DRBD is on no interface of this host
    symptom: Nothing is replicated until the address is there.
    meaning: The `address` in the section of this host is mistyped or that of the peer, or its interface is not up yet.
    now:
      - '`ip -br address; drbdadm dump all | grep address`'
    prevent: Start DRBD after the network of the replication.
    source: 'DRBD: drbd/drbd_receiver.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd r0 ctl2: Configured local address not found, retrying every 10 sec, err=-99'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0 ctl2: Failed to initiate connection, err=-101'

  - id: drbd.address-not-here
    severity: critical
    layer: storage
    title: DRBD cannot bind the address of this host
    pattern: /IP (?<address>\S+) not found on this host|bind before (?:listen|connect) failed, err = -(?<errno>9[89])/
    hints: [not found on this host, 'bind before ']
    says: DRBD cannot bind its address {address}
    symptom: The resource stays without its peer.
    meaning: 'The `address` of this host is on no interface (-99): the network was not up yet, or it is a floating address that a router translates. -98: the port is taken.'
    now:
      - "`ip -br address; grep address /etc/drbd.d/*.res; ss -ltn 'sport = :PORT'`"
      - Correct it; `drbdadm adjust RESOURCE`
    prevent: A fixed address for replication, up before DRBD starts.
    source: 'drbd-utils: user/v9/drbdadm_main.c; DRBD: drbd/drbd_transport_tcp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0: bind before listen failed, err = -99'
      - 2026-11-21T12:03:04.123456789Z 	IP 10.0.0.11 not found on this host.
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: [1234.567890] drbd r0 ctl2: conn( Unconnected -> Connecting )'

  - id: drbd.secret-differs
    severity: critical
    layer: storage
    title: DRBD cannot authenticate its peer
    pattern: /Authentication of peer failed(?!, trying again)/
    hints: [Authentication of peer failed]
    programs: /kernel/i
    says: DRBD cannot authenticate its peer
    symptom: <<drbd.one-copy>>
    meaning: '`shared-secret` or `cram-hmac-alg` differs: the resource file is not the same on both hosts.'
    now:
      - '`sha256sum /etc/drbd.d/*` on both; copy, then `drbdadm adjust RES`'
    prevent: One source for /etc/drbd.d.
    source: 'DRBD: drbd/drbd_receiver.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0 ctl2: Authentication of peer failed'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z drbd r0 ctl2: Authentication of peer failed, trying again.'
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0 ctl2: Peer authenticated using 20 bytes HMAC'

  - id: drbd.tls-handshake
    severity: warning
    layer: storage
    title: The TLS handshake between two hosts of DRBD fails
    pattern: '/drbd.{0,100}Error from (?:(?:control|data) socket )?tls handshake: (?<error>-?\d{1,5})/'
    hints: ['tls handshake: ']
    says: the TLS handshake of DRBD fails ({error})
    symptom: The hosts do not connect.
    meaning: 'With `tls yes` the kernel has tlshd do the handshake. It does not run on one host, or refuses the certificate: its log says why.'
    now:
      - 'On both hosts: `systemctl status tlshd; journalctl -u tlshd`'
    prevent: Enable tlshd on all hosts before `tls yes`.
    source: 'DRBD: drbd/drbd_transport_tcp.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd r0 tcp:ctl2: Error from data socket tls handshake: -13'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z proxy: Error from tls handshake: -13'

  - id: drbd.settings-differ
    severity: critical
    layer: storage
    title: 'DRBD does not connect: settings differ'
    pattern: /incompatible (?<what>[\w-]+) settings/
    hints: ['incompatible ']
    programs: /kernel/i
    says: 'DRBD does not connect: {what} differs between the hosts'
    symptom: <<drbd.one-copy>>
    meaning: Likely the resource file was changed on one host only, or `drbdadm adjust` was not run on the other.
    now:
      - '`drbdadm dump RES` on both; then `drbdadm adjust RES` on both'
    prevent: One source for /etc/drbd.d.
    source: 'DRBD: drbd/drbd_receiver.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0 ctl2: incompatible after-sb-0pri settings'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0 ctl2: incompatible DRBD dialects: I support 86-101, peer supports 110-122'

  - id: drbd.algorithms-differ
    severity: warning
    layer: storage
    title: The hosts of a DRBD resource use different algorithms
    pattern: /Different verify-alg settings|Different csums-alg settings|peer data-integrity-alg /
    hints: [Different verify-alg settings, Different csums-alg settings, 'peer data-integrity-alg ']
    says: the hosts of a DRBD resource use different algorithms
    symptom: The hosts do not connect.
    meaning: The option was changed on one host only, or the kernel of this one lacks the algorithm.
    now:
      - Copy the file to all hosts, and run `drbdadm adjust RES` on each; `grep ^name /proc/crypto`
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'DRBD 8.4: drbd_receiver.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z block drbd0: Different verify-alg settings. me="sha1" peer="md5"'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z verify-alg sha1;

  - id: drbd.versions-differ
    severity: critical
    layer: storage
    title: Two releases of DRBD do not understand each other
    pattern: '/incompatible DRBD (?:9 )?dialects: (?<why>.*)/'
    hints: [incompatible DRBD]
    programs: /kernel/i
    says: 'DRBD does not connect: {why}'
    symptom: <<drbd.one-copy>>
    meaning: Mostly one host has the module of its kernel (8.4), the other one of a package (9), or a much newer one.
    now:
      - '`cat /proc/drbd | head -2; modinfo -F version drbd` on both; the same package, then reload the module'
    prevent: drbd-dkms on both or on none.
    source: 'DRBD: drbd/drbd_receiver.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0 ctl2: incompatible DRBD dialects: I support 86-101, peer supports 110-122'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd r0 ctl2: Handshake successful: Agreed network protocol version 122'

  - id: drbd.wrong-peer
    severity: warning
    layer: storage
    title: DRBD gets other packets than it expects from its peer
    pattern: /(?<why>Peer presented a node_id of \d+ instead of \d+|Peer expects me to have a node_id of \d+ instead of \d+|expected AuthChallenge packet|Wrong magic value 0x[\da-f]+)/
    hints: ['a node_id of ', expected AuthChallenge packet, Wrong magic value 0x]
    programs: /kernel/i
    says: 'DRBD drops the connection: {why}'
    symptom: The hosts do not connect, or connect again and again; there is one current copy.
    meaning: 'node_id: the resource files differ between the hosts. AuthChallenge: only one has `cram-hmac-alg` and `shared-secret`. Magic value: another program speaks on the port, or data is damaged on its way.'
    now:
      - Compare `drbdadm dump RES` of the hosts; copy one file to all; `drbdadm adjust RES`
    prevent: One resource file for all hosts.
    source: 'DRBD: drbd/drbd_receiver.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data ctl2: Peer presented a node_id of 1 instead of 2'
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data ctl2: expected AuthChallenge packet, received: ReportProtocol (0x000b)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: drbd data ctl2: Peer authenticated using 20 bytes HMAC'
