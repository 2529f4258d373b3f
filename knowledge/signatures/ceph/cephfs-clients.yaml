# Mounting CephFS, and clients that it evicts or waits for.

signatures:
  - id: ceph.mount-without-mds
    severity: warning
    layer: storage
    title: CephFS cannot be mounted
    pattern: '/(?:mount error: n|ceph: N)o mds server is up or the cluster is laggy|mount error: no mds \(Metadata Server\) is up/'
    hints: [o mds server is up, no mds (Metadata Server) is up]
    says: mounting CephFS finds no metadata server
    symptom: The mount fails.
    meaning: No metadata server is active; but the same words come when the key or the name of the file system is wrong, or when the kernel is sent to port 3300 without `ms_mode`.
    now:
      - '`dmesg -T | tail` on the client has the true reason'
      - '`ceph fs status`: one must be active; cephadm: `ceph orch apply mds FS`'
      - '`ceph auth get client.NAME`; `nc -zv MONITOR 6789`, and ports from 6800 on of the metadata server'
    prevent: Make keys with `ceph fs authorize`; keep a standby.
    source: 'Ceph 16.2.15: messages in mount.ceph'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: ceph: No mds server is up or the cluster is laggy'
      - '2026-11-21T12:03:04.123456789Z mount error: no mds server is up or the cluster is laggy'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mds: 1/1 daemons up, 1 standby'

  - id: ceph.secret-file-wrong
    severity: warning
    layer: storage
    title: The secret for mounting CephFS is not a bare key
    pattern: /secret is not valid base64|unable to read secretfile|adding ceph secret key to kernel failed|secret is too long \(len=/
    hints:
      - secret is not valid base64
      - unable to read secretfile
      - adding ceph secret key to kernel failed
      - secret is too long (len=
    says: the secret for mounting CephFS is not a bare key
    symptom: CephFS is not mounted.
    meaning: '`secretfile` takes a file with the key alone, not a keyring with its [client.NAME] and `key =`. `secret` takes the key itself, not a path.'
    now:
      - '`(umask 077; ceph auth get-key client.NAME > /etc/ceph/NAME.secret)`; mount with `-o name=NAME,secretfile=/etc/ceph/NAME.secret`'
    prevent: 'Leave both out: newer helpers read the keyring.'
    source: 'Ceph 18.2: messages of mount.ceph'
    matches:
      - '2026-11-21T12:03:04.123456789Z secret is not valid base64: Invalid argument.'
      - '2026-11-21T12:03:04.123456789Z unable to read secretfile: No such file or directory'
      - '2026-11-21T12:03:04.123456789Z adding ceph secret key to kernel failed: Invalid argument'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount.ceph: options "name=web".'

  - id: ceph.mount-source-wrong
    severity: warning
    layer: storage
    title: The source of a CephFS mount has the wrong form
    pattern: /source mount path was not specified|^failed to resolve source|unable to parse mount device string|mismatching ceph user in mount option/
    hints:
      - source mount path was not specified
      - failed to resolve source
      - unable to parse mount device string
      - mismatching ceph user in mount option
    says: the source of a CephFS mount has the wrong form
    symptom: CephFS is not mounted.
    meaning: The form is `MONITOR:/PATH`, with the colon and the slash. `NAME@FSID.FS=/PATH` needs the helper of Quincy or later. Names of monitors must resolve.
    now:
      - '`mount -t ceph MONITOR:6789:/ /mnt -o name=NAME`; `getent hosts MONITOR`'
    prevent: Follow the manual of the installed version.
    source: 'Ceph 18.2: messages of mount.ceph'
    matches:
      - 2026-11-21T12:03:04.123456789Z source mount path was not specified
      - 2026-11-21T12:03:04.123456789Z failed to resolve source
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount.ceph: resolved to: "10.0.0.5:6789"'

  - id: ceph.fuse-mount-failed
    severity: warning
    layer: storage
    title: ceph-fuse cannot mount
    pattern: /ceph mount failed with \(\d{1,3}\) (?<why>[\w ]{1,40})/
    hints: [ceph mount failed with (]
    says: 'ceph-fuse cannot mount: {why}'
    symptom: CephFS is not mounted.
    meaning: 'Not permitted or denied: the user is wrong (without `--id` it is admin), or its caps allow only a directory and `-r` does not name it. No such file: that directory or the keyring is missing. Timed out: the monitors or the MDS are not reached.'
    now:
      - '`ceph auth get client.NAME`; `ceph-fuse --id NAME -r /PATH MOUNTPOINT`; `ceph fs status`'
      - 'No MDS is active: make the file system, or start its MDS. Timed out: open TCP 3300, 6789 and 6800 to 7300'
    prevent: Make users with `ceph fs authorize`.
    source: 'Ceph 16.2: messages of ceph-fuse'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 ceph-fuse[4711]: ceph mount failed with (1) Operation not permitted'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 ceph-fuse[4711]: starting fuse'

  - id: ceph.client-evicted
    severity: warning
    layer: storage
    title: CephFS has thrown out a client
    pattern: '/evicting unresponsive client (?<client>\S{1,100})|ceph: mds\d+ rejected session/'
    hints: [evicting unresponsive client, ' rejected session']
    says: the metadata server evicts {client}
    symptom: The mount answers "Permission denied" or hangs; what it had not written is lost.
    meaning: 'The client was silent for five minutes (network, suspended, out of memory) and is on the blocklist. A session that is rejected at the mount: the key has no right to that path.'
    now:
      - destructive: <<risk.memory>>
        do: '`umount -f` and mount again; what the client had not written yet is lost. `ceph osd blocklist ls` shows it'
    prevent: The mount option `recover_session=clean`.
    source: 'Ceph manual: Ceph file system client eviction; src/mds/Server.cc'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 log_channel(cluster) log [WRN] : evicting unresponsive client cmp1 (4711), after 301.5 seconds'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 log_channel(cluster) log [INF] : daemon mds.a is now active in filesystem shares as rank 0'

  - id: ceph.mount-not-taken-back
    severity: warning
    layer: storage
    title: The MDS does not take a client back
    pattern: /mds\d{1,3} reconnect denied/
    hints: [' reconnect denied']
    says: the MDS does not take a client back
    symptom: The mount answers "Permission denied" or hangs.
    meaning: The client was away for too long and was evicted. What it had not written is lost.
    now:
      - '`umount -f`, and mount again; `ceph osd blocklist ls`'
      - 'So that the mount comes back by itself (kernel 5.4 and later): the option `recover_session=clean`. It drops unwritten data and locks'
    prevent: A steady network between clients and the MDS.
    source: 'Linux 6.1: messages of ceph.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: ceph: mds0 reconnect denied'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: ceph: mds0 reconnect success'

  - id: ceph.client-keeps-requests
    severity: warning
    layer: storage
    title: A client of CephFS does not confirm its finished requests
    pattern: /failing to advance (?:its )?oldest client\/flush tid/
    hints: [oldest client/flush tid]
    says: a client of CephFS does not confirm its finished requests
    symptom: The MDS uses more and more memory.
    meaning: The client hangs, or is old.
    now:
      - destructive: <<risk.memory>>
        do: '`ceph health detail` names it; mount it again. Evicting it loses what it has not written yet'
    prevent: Recent kernels on clients.
    source: 'Ceph 16.2: messages of ceph-mds'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] MDS_CLIENT_OLDEST_TID: 1 clients failing to advance oldest client/flush tid'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cephfs - 3 clients

  - id: ceph.client-holds-files
    severity: warning
    layer: storage
    title: A client of CephFS does not give back what it holds
    pattern: /failing to respond to (?<what>capability release|cache pressure)/
    hints: [failing to respond to c]
    says: 'a client of CephFS does not answer: {what}'
    symptom: Other clients hang on the same files, or the metadata server grows.
    meaning: 'Capability release: the client hangs, has lost its network or has an old kernel. Cache pressure: it keeps very many files open or cached, or `mds_cache_memory_limit` is small.'
    now:
      - '`ceph health detail` names the client; `ceph tell mds.NAME client ls` its host and `num_caps`'
      - On that host end the job, or mount again
      - destructive: <<risk.memory>>
        do: 'Last: `ceph tell mds.NAME client evict id=ID`; what it has not written yet is lost'
    prevent: Recent kernels on clients; keep updatedb off CephFS.
    source: 'Ceph 16.2.15: messages in ceph-mds and ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 1 clients failing to respond to capability release (MDS_CLIENT_LATE_RELEASE)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] Health check cleared: MDS_CLIENT_LATE_RELEASE'
