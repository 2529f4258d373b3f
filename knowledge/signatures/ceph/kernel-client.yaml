# The Ceph client in the kernel, and mapping RBD images to devices.

signatures:
  - id: ceph.no-kernel-module
    severity: warning
    layer: storage
    title: The kernel lacks its client of Ceph
    pattern: '/rbd: failed to load rbd kernel module|mount error: ceph filesystem not supported by the system|mount\.ceph: modprobe failed/'
    hints: ['mount.ceph: modprobe failed', failed to load rbd kernel, ceph filesystem not supported]
    says: the module rbd or ceph is not loaded
    symptom: The image is not mapped, or CephFS not mounted.
    meaning: The command does not run as root, or runs in a container, which cannot load modules; or the modules of the running kernel are not installed.
    now:
      - 'On the host, as root: `modprobe rbd` or `modprobe ceph`; after an upgrade of the kernel reboot'
      - 'Without the module: `rbd-nbd map`, `ceph-fuse`'
    prevent: Name the module in /etc/modules-load.d.
    source: 'Ceph 18.2: the messages in its programs; src/mount/mount.ceph.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.ceph: modprobe failed, exit status 1'
      - '2026-11-21T12:03:04.123456789Z rbd: failed to load rbd kernel module (1)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rbd: loaded (major 252)'

  - id: ceph.kernel-too-old
    severity: warning
    layer: storage
    title: A client is too old for the Ceph cluster
    pattern: '/feature set mismatch, my (?<own>\S+) < server''s (?<server>\S+)|(?:[Cc]annot set require_min_compat_client|set-require-min-compat-client \w+''? before|require_min_compat_client \w+ <)|libceph: .{1,80} missing required protocol features/'
    hints:
      - feature set mismatch, my
      - min-compat-client
      - min_compat_client
      - missing required protocol features
    says: a client lacks features that the Ceph cluster asks for
    symptom: It cannot use any disk of Ceph.
    meaning: 'The cluster was upgraded or its tunables changed, and the kernel or librados of the client is older. With `require_min_compat_client`: upmap needs luminous, and is refused while older clients are connected. Kernels from 4.13 on can use upmap, though they may be listed as jewel.'
    now:
      - '`ceph features`: which clients are old; upgrade kernel or ceph-common there'
      - 'Until then: `ceph osd crush tunables hammer` (moves data)'
    prevent: Clients first, tunables last.
    source: 'Ceph manual: CRUSH tunables; Linux: net/ceph/messenger.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: mon0 10.4.0.11:6789 missing required protocol features'
      - "Nov 21 12:03:04 ctl1 kernel: libceph: mon0 10.0.0.1:6789 feature set mismatch, my 106b84a842a42 < server's 40106b84a842a42, missing 4"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z require_min_compat_client luminous
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: mon0 10.0.0.1:6789 session established'

  - id: ceph.kernel-on-new-port
    severity: warning
    layer: storage
    title: The kernel speaks the old protocol to the port of the new one
    pattern: '/libceph.{0,60}: mon\d+ (?:\(1\))?(?<peer>\S{1,60}:3300) socket closed \(con state (?:CONNECTING|V1_BANNER)\)|_handle_peer_banner peer .{0,80}is using msgr V1 protocol/'
    hints: [:3300 socket closed, is using msgr V1 protocol]
    says: a client speaks protocol 1 to {peer}
    symptom: '`rbd map` or the mount times out, always or now and then.'
    meaning: Port 3300 speaks msgr2 only. The kernel uses it only from 5.11 on, and only with the option `ms_mode`.
    now:
      - Name the monitors with port 6789, or as `[v2:ADDRESS:3300,v1:ADDRESS:6789]` in `mon_host`; or add `-o ms_mode=prefer-crc`
    prevent: Take `mon_host` from `ceph config generate-minimal-conf`.
    source: rbd(8); https://github.com/rook/rook/issues/8464, https://github.com/ceph/ceph-ansible/issues/4272
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: mon0 (1)10.4.0.11:3300 socket closed (con state V1_BANNER)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: mon0 (1)10.4.0.11:6789 socket closed (con state OPEN)'

  - id: ceph.kernel-not-connected
    severity: warning
    layer: storage
    title: The client in the kernel does not reach a monitor or OSD
    pattern: '/libceph.{0,60}: (?<daemon>(?:mon|osd|mds)\d+) (?:\(\d\))?(?<peer>\S{1,60}:(?!3300)\d+) (?:socket closed \(con state (?:CONNECTING|V1_BANNER|V2_BANNER_PREFIX)\)|connect error|socket error on write)/'
    hints: ['socket closed (con state ', ' connect error', socket error on write]
    programs: /kernel/i
    says: the kernel does not reach {daemon} at {peer}
    symptom: Mapped images and CephFS hang; at a shutdown the host hangs.
    meaning: 'The daemon is down, its port is closed, or the monitors have new addresses. Error -101 at a shutdown: the network was stopped before the unmount.'
    now:
      - '`nc -vz ADDRESS PORT`; compare with `ceph mon dump`'
    prevent: '`_netdev` in /etc/fstab, and the unit rbdmap for images.'
    source: https://github.com/ceph/ceph-csi/issues/165, https://github.com/ceph/ceph-csi/issues/4050
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: mon1 10.4.0.12:6789 connect error'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: osd2 (1)10.4.0.13:6801 socket closed (con state OPEN)'

  - id: ceph.kernel-hunts-monitor
    severity: warning
    layer: storage
    title: The client in the kernel loses its monitor again and again
    pattern: /session lost, hunting for new mon/
    hints: ['session lost, hunting for new mon']
    says: the client in the kernel loses its monitor again and again
    symptom: Mapping or mounting hangs, or I/O pauses.
    meaning: Large packets do not pass (MTU), a firewall drops the connection, or the monitors have no quorum. Once is normal when a monitor restarts.
    now:
      - '`ceph -s`; `ping -M do -s 8972 MONITOR` with jumbo frames; the lines of libceph before it in `dmesg`'
      - '"feature set mismatch" or "protocol feature mismatch" before it: the kernel is too old for the cluster. Upgrade it, or use rbd-nbd or ceph-fuse'
    prevent: One MTU on all hosts and switches.
    source: 'Linux 6.1: messages of libceph.ko'
    atLeast: 3
    matches:
      - |-
        2026-11-21T12:03:00.123456+00:00 ctl1 kernel: libceph: mon0 (1)10.0.0.5:6789 session lost, hunting for new mon
        2026-11-21T12:03:01.123456+00:00 ctl1 kernel: libceph: mon0 (1)10.0.0.5:6789 session lost, hunting for new mon
        2026-11-21T12:03:02.123456+00:00 ctl1 kernel: libceph: mon0 (1)10.0.0.5:6789 session lost, hunting for new mon
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: libceph: mon0 (1)10.0.0.5:6789 session established'

  - id: ceph.kernel-of-another-cluster
    severity: warning
    layer: storage
    title: The client in the kernel meets another cluster
    pattern: /bad fsid, had /
    hints: ['bad fsid, had ']
    says: the client in the kernel meets another cluster
    symptom: The mount or the mapped image hangs.
    meaning: The cluster was made anew at the same addresses, or the list of monitors mixes two clusters.
    now:
      - '`ceph fsid`; correct the monitors; unmount or unmap, if need be by a reboot'
    prevent: Unmount clients before a cluster is removed.
    source: 'Linux 6.1: messages of libceph.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: libceph: bad fsid, had 3f got 4a'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: libceph: client4711 fsid 3f'

  - id: ceph.kernel-key-refused
    severity: warning
    layer: storage
    title: The client in the kernel has no key or a wrong one
    pattern: '/libceph: (?<why>no secret set|auth method ''\w+'' error -\d+|auth protocol ''\w+'' \w+ (?:authentication )?failed: -\d+|bad option(?= at ''secretfile))/'
    hints: ['libceph: no secret set', 'libceph: auth method', 'libceph: auth protocol', 'libceph: bad option at']
    says: 'the kernel cannot log in to Ceph: {why}'
    symptom: The mount or `rbd map` fails.
    meaning: 'The name or key is wrong. `secretfile` and keyrings are read by mount.ceph: without the package ceph-common the kernel gets no key. A secret file holds the bare key, not a keyring.'
    now:
      - Install ceph-common; `ceph auth get-key client.NAME > FILE`; mount with `-o name=NAME,secretfile=FILE`
    prevent: A key of its own for each client.
    source: 'mount.ceph(8); Linux: strings of libceph.ko'
    matches:
      - "Nov 21 12:03:04 ctl1 kernel: libceph: auth protocol 'cephx' mauth authentication failed: -13"
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: no secret set (for auth_x protocol)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: client4711 fsid 1a2b3c4d-0000-4000-8000-000000000001'

  - id: ceph.kernel-bad-checksum
    severity: warning
    layer: storage
    title: The client in the kernel gets data with wrong checksums
    pattern: '/libceph.{0,60}: (?<daemon>osd\d+) \S{1,70} (?:bad crc\/signature|integrity error, bad crc)/'
    hints: [bad crc/signature, 'integrity error, bad crc']
    says: data from {daemon} has a wrong checksum
    symptom: The mapped image is slow; connections are made again and again.
    meaning: A Windows guest changes its buffers while the kernel fills them; else a network card or cable damages data.
    now:
      - 'Windows guests: map with `-o rxbounce`; else `ethtool -S NIC | grep -i err`'
    prevent: Let QEMU use librbd instead of a mapped device.
    source: 'rbd(8): rxbounce; Linux: strings of libceph.ko'
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: osd3 (1)10.4.0.13:6801 bad crc/signature'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: osd3 up'

  - id: ceph.kernel-dual-stack
    severity: critical
    layer: storage
    title: The kernel cannot read a map with two addresses for one daemon
    pattern: '/libceph: another match of type \d in addrvec/'
    hints: ['another match of type ']
    says: an OSD or a monitor has two addresses of one protocol
    symptom: '`rbd map` and mounts fail with "corrupt full osdmap".'
    meaning: '`ms_bind_ipv4` and `ms_bind_ipv6` are both true, or a monitor has two addresses. The client in the kernel takes one only.'
    now:
      - Set the one that is not used to false, as `ceph config set global ms_bind_ipv4 false`, and restart the OSDs host by host
    prevent: One address family for the cluster.
    source: 'Ceph manual: Messenger v2, bind configuration options; Linux: ceph_decode_entity_addrvec'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: another match of type 1 in addrvec'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: libceph: mon0 (1)10.4.0.11:6789 session established'

  - id: ceph.kernel-cannot-read-map
    severity: warning
    layer: storage
    title: The kernel cannot read the map of the OSDs
    pattern: /corrupt (?:full|inc) osdmap \(/
    hints: [corrupt full osdmap, corrupt inc osdmap]
    says: the kernel cannot read the map of the OSDs
    symptom: Mapping and mounting fail.
    meaning: 'The map is rarely damaged: OSDs announce both IPv4 and IPv6, or no address of the protocol that the kernel uses, or the kernel is too old.'
    now:
      - '`ceph osd dump`; only one of `ms_bind_ipv4` and `ms_bind_ipv6` may be on. With version 2 only, give `ms_mode=prefer-crc`'
    prevent: One family of addresses.
    source: 'Linux 6.1: messages of libceph.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: libceph: corrupt full osdmap (-22) epoch 12 off 100'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: libceph: osd3 up'

  - id: ceph.map-failed
    vague: true
    severity: warning
    layer: storage
    title: The kernel does not map an image or mount CephFS
    pattern: '/rbd: sysfs write failed|rbd: map failed:? \((?:1|2|5|6|13|22|95|110)\) (?<why>[A-Z][\w /]{1,40})|^mount error (?:1|2|5|13|22|110) = (?<reason>[A-Z][\w /]{1,40})/'
    hints: ['rbd: map failed', 'rbd: sysfs write failed', 'mount error ']
    says: 'the client in the kernel fails: {why}{reason}'
    symptom: The device or mount is not there.
    meaning: '110 or 5: monitors not reached, port 3300 without `ms_mode`, no metadata server, or a kernel too old for the CRUSH tunables. 6 or 95: the image has features that the kernel lacks. 1, 13 or 22: wrong name or key, or too few caps. 2: no such image or path.'
    now:
      - '`dmesg -T | tail` has the true reason'
      - 'Features: `rbd feature disable POOL/IMAGE object-map fast-diff deep-flatten`; key: `ceph auth get client.NAME`, and `name=NAME` without "client."'
    prevent: A current kernel and ceph-common on clients.
    source: 'Ceph: src/tools/rbd/action/Kernel.cc, src/mount/mount.ceph.c; https://github.com/rook/rook/issues/8464, https://github.com/ceph/ceph-csi/issues/2397'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: map failed: (110) Connection timed out'
      - 2026-11-21T12:03:04.123456789Z mount error 5 = Input/output error
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount error(13): Permission denied'

  - id: ceph.image-features
    severity: warning
    layer: storage
    title: The kernel cannot map an image of Ceph
    pattern: '/image \S+: image uses unsupported features: (?<features>0x[\da-f]+)|RBD image feature set mismatch/'
    hints: [image uses unsupported features, RBD image feature set mismatch]
    says: the kernel lacks features of an RBD image ({features})
    symptom: '`rbd map` fails.'
    meaning: Mostly the kernel client knows fewer features than librbd, which made the image. No kernel has `journaling`, which mirroring switches on.
    now:
      - '`rbd info POOL/IMAGE`; `rbd feature disable POOL/IMAGE object-map fast-diff deep-flatten` (deep-flatten cannot be switched on again); kernels before 4.9 also lack exclusive-lock'
      - Or map it by `rbd-nbd map`
    prevent: '`rbd default features = 3` for images that a kernel maps.'
    source: 'rbd(8): feature; Linux: drivers/block/rbd.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: rbd: image disk1: image uses unsupported features: 0x38'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: rbd: rbd0: capacity 1073741824 features 0x1'

  - id: ceph.image-mapped-twice
    severity: warning
    layer: storage
    title: The image is mapped on this host already
    pattern: /image already mapped as (?<device>[\w./@:+-]{1,120})/
    hints: ['image already mapped as ']
    says: 'the image is mapped on this host already: {device}'
    symptom: There are two devices for one image.
    meaning: Each `rbd map` makes a new device for the same image. Mounting both destroys the file system.
    now:
      - '`rbd device list`; `rbd unmap` the one that is not in use'
    prevent: Map by /etc/ceph/rbdmap.
    source: 'Ceph 18.2: messages of rbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: warning: image already mapped as /dev/rbd0'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z /dev/rbd0

  - id: ceph.unmap-busy
    severity: warning
    layer: storage
    title: A mapped image is still in use
    pattern: '/rbd: unmap failed: \(16\)/'
    hints: ['rbd: unmap failed']
    says: the image is still open on this host
    symptom: The image stays mapped, and keeps its watcher.
    meaning: It is mounted, perhaps in a container, or LVM or multipath has taken the device.
    now:
      - '`lsblk /dev/rbdN`; `grep rbdN /proc/*/mountinfo`; release it, then unmap'
    prevent: A filter for /dev/rbd in lvm.conf and multipath.conf.
    source: 'Ceph: src/tools/rbd/action/Kernel.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: unmap failed: (16) Device or resource busy'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rbd: /dev/rbd0 is unmapped'

  - id: ceph.no-nbd-device
    severity: warning
    layer: storage
    title: rbd-nbd finds no free device
    pattern: /failed to find unused device/
    hints: [failed to find unused device]
    says: rbd-nbd finds no free device
    symptom: The image is not mapped.
    meaning: The module nbd is not loaded, the container does not see /dev, or all `nbds_max` devices are in use.
    now:
      - '`modprobe nbd`; `ls /dev/nbd*`; `rbd-nbd list-mapped`'
    prevent: Load the module at boot.
    source: 'Ceph 16.2: messages of rbd-nbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd-nbd: failed to find unused device'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z /dev/nbd0
