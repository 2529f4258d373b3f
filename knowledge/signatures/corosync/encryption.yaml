# The key and ciphers of Corosync, and packets that it cannot read.

signatures:
  - id: corosync.no-key
    severity: critical
    layer: cluster
    title: The key of Corosync is missing, unreadable or cut
    pattern: '/Could not open (?<file>\S*authkey): |Could not read \d+ bits of randomness|Could only read \d+ bits of 1024 bits from (?<other>\S+)/'
    hints: [authkey, 'from ']
    programs: /corosync/
    says: Corosync cannot read its key {file}{other}
    symptom: Corosync does not start.
    meaning: secauth or crypto_cipher is on, and the file was never made (`corosync-keygen`), was not copied here, or is cut.
    now:
      - 'Copy it from a member that runs: `scp -p HOST:/etc/corosync/authkey /etc/corosync/`; mode 0400'
      - 'None has it: `corosync-keygen` once, then to all'
    prevent: '`pcs cluster setup` copies it.'
    source: 'Corosync: corosync-keygen(8)'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [MAIN  ] Could not open /etc/corosync/authkey: No such file or directory'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up'

  - id: corosync.key-too-short
    severity: critical
    layer: cluster
    title: The key of Corosync is too short
    pattern: /Could only read (?<bits>\d+) bits of minimum (?<least>\d+) bits from /
    hints: [' bits of minimum ']
    programs: /corosync|KNET|TOTEM/
    says: the key has {bits} bits, Corosync wants {least}
    symptom: Corosync does not start on this host.
    meaning: The key was made for an older Corosync, which took a shorter one, or the file was cut when it was copied.
    now:
      - '`wc -c /etc/corosync/authkey` on all members; longer on the others: copy it again'
      - 'Short on all: make a new one with `corosync-keygen` on this host and copy it to all members (root, 0400)'
      - 'Members with different keys do not hear each other: stop the cluster on all for the change'
    prevent: Renew the key before a member with a newer Corosync joins.
    source: 'Corosync: exec/totemconfig.c; corosync.conf(5)'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [MAIN  ] Could only read 1024 bits of minimum 2048 bits from /etc/corosync/authkey.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [MAIN  ] Could not open /etc/corosync/authkey: No such file or directory'

  - id: corosync.keygen-waits
    severity: info
    layer: cluster
    title: corosync-keygen waits for random numbers
    pattern: /Press keys on your keyboard to generate entropy/
    hints: [Press keys on your keyboard to generate]
    says: the key is not made yet
    symptom: The command seems to hang.
    meaning: Corosync 2 reads /dev/random, which is slow in a virtual machine with an old kernel.
    now:
      - '`corosync-keygen -l` reads /dev/urandom; or install haveged'
    prevent: Give guests a virtio-rng device.
    source: 'Corosync 2.4.5: tools/corosync-keygen.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Press keys on your keyboard to generate entropy (bits = 200).
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Writing corosync key to /etc/corosync/authkey.

  - id: corosync.crypto-word-unknown
    severity: critical
    layer: cluster
    title: corosync.conf names a cipher, hash or crypto model that this Corosync does not have
    pattern: '/parser error: .{0,200}Invalid (?:cipher type|hash type|crypto model)/'
    hints: [Invalid cipher type, Invalid hash type, Invalid crypto model]
    says: corosync.conf names a cipher, hash or crypto model that this Corosync does not have
    symptom: The cluster does not run on this host.
    meaning: Corosync 3 has no 3des. The ciphers are aes256, aes192, aes128 or none; the hashes sha512, sha384, sha256, sha1, md5 or none. All are written in small letters.
    now:
      - 'Write `crypto_cipher: aes256` and `crypto_hash: sha256`, the same on all members; `corosync -t`'
    prevent: '`corosync -t` after each change.'
    source: 'Corosync: exec/coroparse.c'
    instead: [corosync.config-refused]
    audit: [PC75]
    matches:
      - '2026-11-21T12:03:04.123456789Z parser error: /etc/corosync/corosync.conf:5: Invalid cipher type'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [TOTEM ] Initializing transmit/receive security (NSS) crypto: aes256 hash: sha1'

  - id: corosync.crypto-needs-knet
    severity: critical
    layer: cluster
    title: Corosync 3 encrypts with the transport knet only
    pattern: /crypto_cipher & crypto_hash are only valid for the Knet transport/i
    hints: [are only valid for the Knet transport, are only valid for the knet transport]
    says: 'Corosync does not start: it shall encrypt over udpu or udp'
    symptom: The cluster does not run on this host.
    meaning: corosync.conf is of Corosync 2, where udpu could be encrypted.
    now:
      - 'Write `transport: knet` in the section totem on all nodes, and start them together: knet and udpu do not understand each other. Where nodes still run, first set `maintenance-mode=true` in Pacemaker, or they may be fenced'
      - Or keep udpu and remove crypto_cipher, crypto_hash and secauth, in a network of their own
    prevent: Read the file with `corosync -t` before the upgrade.
    source: 'corosync.conf(5): crypto_cipher; https://github.com/voxpupuli/puppet-corosync/issues/506'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:   [MAIN  ] parse error in config: crypto_cipher & crypto_hash are only valid for the Knet transport.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:   [MAIN  ] parse error in config: No multicast port specified'

  - id: corosync.keys-differ
    severity: critical
    layer: cluster
    title: Corosync gets packets that do not fit its key or cipher
    pattern: /Digest does not match|Received message has invalid digest|Incoming packet has different (?:hash|crypto) type|Invalid packet data/
    hints:
      - Digest does not match
      - has invalid digest
      - Incoming packet has different
      - Invalid packet data
    programs: /corosync|KNET|TOTEM/
    says: Corosync refuses packets that do not fit its key or cipher
    symptom: This host and the sender form no cluster. A member that is left alone has no quorum.
    meaning: /etc/corosync/authkey or crypto_cipher and crypto_hash are not the same on all, a foreign cluster uses this port, or the members run releases of Corosync that do not fit each other.
    now:
      - '`sha256sum /etc/corosync/authkey` and `grep crypto /etc/corosync/corosync.conf` on all'
      - 'Copy both files to the odd one (authkey: root, 0400), `systemctl restart corosync pacemaker`'
    prevent: One source for both files; another port for another cluster.
    source: 'kronosnet: libknet/crypto_nss.c; Corosync 2.4: exec/totemcrypto.c'
    atLeast: 2
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [TOTEM ] Invalid packet data'
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] nsscrypto: Digest does not match. Check crypto key and configuration.'
      - |-
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Digest does not match
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Received message has invalid digest... ignoring.
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] crypto: ready'

  - id: corosync.cannot-decrypt
    severity: warning
    layer: cluster
    title: Corosync gets packets that it cannot decrypt
    pattern: '/crypto: (?:(?:Received i|I)ncorrect packet size|Packet is too short)|Unable to decrypt packet from (?:unknown host|(?<peer>\S+))/'
    hints: [ncorrect packet size, 'crypto: Packet is too short', Unable to decrypt packet from]
    programs: /corosync|KNET|TOTEM/
    says: packets from {peer} cannot be decrypted
    symptom: If the sender is a member, it stays out of the cluster.
    meaning: 'A host sends without encryption, or with another cipher or key: a member with another corosync.conf, one that was removed, or a stranger on this port.'
    now:
      - '`tcpdump -ni any udp port 5405` shows the senders'
      - '`grep -e crypto_ -e secauth /etc/corosync/corosync.conf; sha256sum /etc/corosync/authkey` on each'
      - 'A member: give it both files of the others and restart Corosync there. No member: stop Corosync there'
    prevent: One source for both files; a firewall that admits only members to this port.
    source: 'kronosnet: libknet/crypto_nss.c, libknet/threads_rx.c; https://github.com/corosync/corosync/issues/666'
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [KNET  ] nsscrypto: Incorrect packet size.'
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [KNET  ] opensslcrypto: Packet is too short'
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [KNET  ] nsscrypto: Received incorrect packet size: 20 for hash size: 32'
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [KNET  ] rx: Unable to decrypt packet from 10.0.0.4:5405 (size 28)!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:  [KNET  ] rx: Packet is too short: 3'

  - id: corosync.foreign-packets
    severity: warning
    layer: cluster
    title: Corosync drops packets of a sender that does not fit
    pattern: /Packet rejected from (?<peer>\S+)|Message received from (?<sender>\S+) has bad magic number/
    hints: [Packet rejected from, has bad magic number]
    programs: /corosync/
    says: packets of {peer}{sender} are dropped
    symptom: A member stays out, and each side sees the other offline.
    meaning: 'Rejected: the sender is not in the nodelist here, or sends from another of its addresses. Bad magic number: it has another transport, encryption or major release; Corosync 2 and 3 do not talk to each other.'
    now:
      - '`sha256sum /etc/corosync/corosync.conf; corosync -v` on all members'
      - 'On the sender: `ip route get THIS_HOST` must show its ring address as src'
      - 'A host that was removed: `pcs cluster stop --force; pcs cluster disable` there'
    prevent: One file and one major release on all members.
    source: 'Kronosnet: libknet/threads_rx.c; Corosync: exec/totemsrp.c'
    atLeast: 3
    matches:
      - |
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] rx: Packet rejected from 10.0.0.14:5405
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] rx: Packet rejected from 10.0.0.14:5405
        Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] rx: Packet rejected from 10.0.0.14:5405
      - |
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Message received from 10.0.0.13 has bad magic number (probably sent by unencrypted Kronosnet).. Ignoring
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Message received from 10.0.0.13 has bad magic number (probably sent by unencrypted Kronosnet).. Ignoring
        Nov 21 12:03:04 ctl1 corosync[812]:   [TOTEM ] Message received from 10.0.0.13 has bad magic number (probably sent by unencrypted Kronosnet).. Ignoring
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [KNET  ] rx: host: 2 link: 0 is up'

  - id: corosync.garbled-packets
    severity: warning
    layer: cluster
    title: Corosync gets packets that it cannot read
    pattern: /Type of received message is wrong|Received (?:\w+ )?message is too short\.\.\.|Message received from \S{1,80} (?:has wrong type|is too short)/
    hints: [Type of received message is wrong, ' is too short...', ' has wrong type...']
    says: Corosync gets packets that it cannot read
    symptom: Members do not join, or the log fills.
    meaning: One member encrypts (`secauth`) and another does not, their releases differ, or another cluster or program uses the same multicast address and port.
    now:
      - '`tcpdump -ni any udp port 5405` shows the senders; compare corosync.conf and authkey'
    prevent: Unicast, or an mcastaddr and mcastport for each cluster.
    source: 'Corosync 1.4, 2.4: exec/totemsrp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [TOTEM ] Message received from 10.0.0.2 has wrong type...  ignoring 9.'
      - 'Nov 21 12:03:04 ctl1 corosync[7]: [TOTEM ] Received memb_join message is too short...  ignoring.'
      - 2026-11-21T12:03:04.123456789Z corosync [TOTEM ] Type of received message is wrong...  ignoring 84.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z corosync [TOTEM ] Received message from 192.0.2.1
