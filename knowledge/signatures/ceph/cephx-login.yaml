# Clients and daemons that cannot log in to Ceph.

signatures:
  - id: ceph.authentication
    severity: critical
    layer: storage
    title: A client or daemon cannot log in to Ceph
    pattern: '/handle_auth_bad_method server allowed_methods|(?:librados: |client\.)\S{1,60} authentication error \((?!110\))\d+\)|librados: client\.\S{1,60} initialization error(?! \((?:2|13)\))/'
    hints: [' initialization error', handle_auth_bad_method, authentication error (]
    says: a client or daemon cannot log in to Ceph
    ends: silence
    symptom: The command or service that logs in with this key hangs or fails.
    meaning: 'Mostly the key is not the one the monitors know: a keyring is left from an earlier cluster, or from a replaced OSD of the same number. Or the keyring has no entry for this name (error 1): that of another user needs `--id`. Or the user has no caps for `mon`, or the client is too old for monitors that forbid insecure global_id reclaim. "Only support [1]": no keyring was found or could be read, or ceph.conf sets authentication to none here and not on the monitors. For ceph-volume it is /var/lib/ceph/bootstrap-osd/ceph.keyring.'
    now:
      - '`ceph auth get client.NAME` against /etc/ceph/ceph.client.NAME.keyring; its owner and mode. An OSD: `ceph auth get osd.N` against the keyring in its directory'
      - 'The key is right: `ceph config get mon auth_allow_insecure_global_id_reclaim`; when false, upgrade the Ceph libraries of the client (in its container too)'
    prevent: Keyrings deployed with owner; clients upgraded before the monitors.
    source: 'Ceph: src/mon/MonClient.cc, src/auth/KeyRing.cc, src/auth/cephx/CephxServiceHandler.cc; Mirantis/pelagia: docs/troubleshoot/ceph-osd-auth-failed.md'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 librados: client.admin authentication error (1) Operation not permitted'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2,1]'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700  1 monclient: found mon.a'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 auth: unable to find a keyring on /etc/ceph/ceph.client.bootstrap-osd.keyring: (2) No such file or directory'

  - id: ceph.key-refused
    severity: warning
    layer: storage
    title: A monitor refuses the key of a client or daemon
    pattern: '/cephx server (?<entity>[\w.-]+): +unexpected key|cephx: verify_reply couldn''t decrypt|verify_authorizer could not decrypt ticket info/'
    hints: [could not decrypt ticket info, 'unexpected key: req.key=', verify_reply couldn't decrypt]
    says: the key of {entity} is not the one that the monitors have
    symptom: That client gets "permission denied"; instances with its volumes do not start.
    meaning: 'The account was made anew and a host has the old key: in a keyring file, or in the secret of libvirt. Or the keyring is of another cluster. Between monitors: one was made with another `mon.` key.'
    now:
      - '`ceph auth get-key NAME`; compare with /etc/ceph/ceph.NAME.keyring on its hosts'
      - 'Compute hosts: `virsh secret-get-value UUID`; mend with `virsh secret-set-value UUID --base64 KEY`'
    prevent: Change rights with `ceph auth caps`, which keeps the key.
    source: 'Ceph 16.2.15: messages in ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z cephx: verify_authorizer could not decrypt ticket info: error: bad magic'
      - "2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 cephx: verify_reply couldn't decrypt with error: error decoding block for decryption"
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700  0 cephx server client.cinder:  unexpected key: req.key=0123456789abcdef expected_key=fedcba9876543210'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 20 cephx server client.cinder:  checking key: req.key=0123456789abcdef expected_key=0123456789abcdef'

  - id: ceph.key-differs
    severity: warning
    layer: storage
    title: Ceph knows another key for this name
    pattern: /entity (?<entity>\S+) exists but (?:key|caps?) does not match/
    hints: ['exists but ']
    says: the monitors have another key for {entity}
    symptom: The daemon does not start, or the client is refused.
    meaning: 'The name was in use before: its disk or directory was made anew, and the old key stayed in the cluster.'
    now:
      - '"cap … does not match": only the rights differ. `ceph auth get NAME`, then `ceph auth caps NAME …` with all of them: it replaces the old ones'
      - 'The key differs and is still in use: `ceph auth get NAME -o KEYRING` brings its key here'
      - 'The old one is gone for good: save the output of `ceph auth get NAME`, then `ceph auth del NAME` and make it again. Whoever still uses the old key is locked out'
    prevent: When an OSD is retired, remove its key too.
    source: 'Ceph: src/mon/AuthMonitor.cc; manual: User management'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: entity osd.0 exists but key does not match'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z added key for osd.0

  - id: ceph.no-config-from-monitors
    severity: critical
    layer: storage
    title: A daemon or tool of Ceph cannot log in to the monitors at its start
    pattern: /failed to fetch mon config \(--no-mon-config to skip\)|osd\.\d+ \d+ init authentication failed/
    hints: [failed to fetch mon config, init authentication failed]
    says: a daemon or tool cannot log in to the monitors
    symptom: It ends at its start.
    meaning: 'At once: its keyring is missing (the directory of an OSD is empty until it is activated), or the monitors have another key or none for it. After five minutes: `mon_host` has old addresses, the ports are closed, or there is no quorum.'
    now:
      - '`ceph auth get osd.N` against /var/lib/ceph/osd/ceph-N/keyring; an empty directory: `ceph-volume lvm activate --all`'
      - '`mon_host` in ceph.conf against `ceph mon dump`; `nc -vz MONITOR 3300`'
    prevent: Update ceph.conf on all hosts when monitors move; disable the units of removed OSDs.
    source: 'Ceph: src/global/global_init.cc, src/osd/OSD.cc; https://github.com/rook/rook/issues/5544'
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl1 ceph-osd[812]: failed to fetch mon config (--no-mon-config to skip)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 ceph-osd[812]: set uid:gid to 167:167 (ceph:ceph)'

  - id: ceph.rotating-keys
    severity: warning
    layer: storage
    title: A daemon of Ceph has no current service keys
    pattern: '/unable to obtain rotating service keys|rotating keys expired way too early|could not get service secret for service|auth: could not find secret_id=|connect got BADAUTHORIZER/'
    hints:
      - got BADAUTHORIZER
      - unable to obtain rotating service keys
      - rotating keys expired way too early
      - could not get service secret
      - could not find secret_id=
    says: a daemon of Ceph gets no valid service keys
    symptom: OSDs run and are not counted as up; or daemons refuse each other.
    meaning: The keys change every hour and are judged by the clock. The time of this host or of a monitor is wrong, or was wrong at boot; less often the monitors are too busy to answer.
    now:
      - '`chronyc tracking` here and on the monitors; `ceph time-sync-status`'
      - With the clocks right restart the daemon; if it stays, the monitors one by one
    prevent: Start Ceph after the clock is set (chrony-wait.service); keep the hardware clock in UTC.
    source: 'Ceph 16.2.15: messages in ceph-osd and ceph-mds'
    matches:
      - 2026-11-21T12:03:04.123456789Z conn(0x55).handle_connect_reply connect got BADAUTHORIZER
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 cephx: verify_authorizer could not get service secret for service osd secret_id=412'
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 osd.3 812 unable to obtain rotating service keys; retrying
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 monclient: _check_auth_rotating possible clock skew, rotating keys expired way too early (before 2026-11-21T11:03:04.123+0000)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 10 monclient: _check_auth_rotating renewing rotating keys (they expired before 2026-11-21T12:02:34.123+0000)'

  - id: ceph.name-malformed
    severity: warning
    layer: storage
    title: The name of a Ceph user is written in the wrong form
    pattern: '/\bceph\.client\.client\.(?<user>[\w-]{1,60})\.keyring|\bclient\.client\.[\w-]{1,60} (?:initialization|authentication) error|expected string of the form TYPE\.ID|Error EINVAL: bad entity name|Error EINVAL: invalid entity_auth /'
    hints: ['EINVAL: invalid entity_auth', client.client., of the form TYPE.ID, 'EINVAL: bad entity name']
    says: '"client." is missing in a name, or is there twice ({user})'
    symptom: The client finds no key, or the command is refused.
    meaning: '`--id`, `rbd_user`, `rbd_store_user` and `backup_ceph_user` take the name without "client."; `--name` and `ceph auth` take it with "client.".'
    now:
      - Write `rbd_user = cinder`, `--id cinder` or `--name client.cinder`
    prevent: Keep the key in /etc/ceph/ceph.client.NAME.keyring.
    source: measured with Ceph 18.2
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: invalid entity_auth cinder'
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/ceph/ceph.client.client.glance.keyring,/etc/ceph/keyring: (2) No such file or directory'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: bad entity name'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z auth: loaded /etc/ceph/ceph.client.glance.keyring'

  - id: ceph.user-unknown
    severity: warning
    layer: storage
    title: Ceph has no user of this name
    pattern: '/Error ENOENT: don''t have (?<entity>(?:client|osd|mgr|mds)\.[\w.-]{1,80})/'
    hints: ["Error ENOENT: don't have "]
    says: Ceph does not know {entity}
    symptom: 'Its key cannot be fetched: the service or the secret of libvirt is not set up.'
    meaning: The user has not been made yet, is spelt otherwise, or ceph.conf points to another cluster.
    now:
      - '`ceph auth ls | grep ^client`'
      - '`ceph auth get-or-create client.NAME mon "profile rbd" osd "profile rbd pool=POOL" mgr "profile rbd pool=POOL"`'
    prevent: Make pools and users before OpenStack is deployed.
    source: https://github.com/crowbar/crowbar-openstack/pull/163
    matches:
      - "2026-11-21T12:03:04.123456789Z Error ENOENT: don't have client.glance"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error ENOENT: unrecognized pool 'volumes'"

  - id: ceph.no-account
    severity: warning
    layer: storage
    title: An account of Ceph does not exist
    pattern: '/failed to find (?<name>client\.\S+) in keyring|auth get failed: |entity (?<other>client\.\S+) (?:does not exist|exists but)/'
    hints: [in keyring, auth get failed, entity client.]
    says: Ceph has no account {name}{other}, or with other rights
    symptom: The service that uses it cannot reach its disks.
    meaning: It was never made, or is called otherwise in the configuration (`rbd_user = cinder` is `client.cinder`).
    now:
      - "`ceph auth ls | grep client`; `ceph auth get-or-create client.cinder mon 'profile rbd' osd 'profile rbd pool=volumes, profile rbd pool=vms, profile rbd-read-only pool=images' -o /etc/ceph/ceph.client.cinder.keyring`"
      - '"Exists but": it is there with other rights or another key. `ceph auth get client.NAME` shows them; `ceph auth caps` replaces all its rights, so name those to keep too'
    prevent: Accounts and pools as the guide of Ceph for OpenStack names them.
    source: 'Ceph manual: Block devices and OpenStack'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error ENOENT: failed to find client.cinder in keyring'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z exported keyring for client.cinder

  - id: ceph.old-clients
    severity: info
    layer: storage
    title: Ceph tolerates old clients
    noise: true
    pattern: /AUTH_INSECURE_GLOBAL_ID_RECLAIM|insecure global_id reclaim/
    hints: [AUTH_INSECURE_GLOBAL_ID, insecure global_id reclaim]
    says: ''
    symptom: HEALTH_WARN, nothing else.
    meaning: A new cluster allows clients from before 2021 until that is switched off.
    now:
      - '`ceph health detail` must name no client that uses insecure reclaim: those would be locked out'
      - Then `ceph config set mon auth_allow_insecure_global_id_reclaim false`
    prevent: The same.
    source: 'Ceph manual: Health checks'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: mon is allowing insecure global_id reclaim (AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] global_id'

  - id: ceph.reclaim-refused
    severity: warning
    layer: storage
    title: The monitors refuse a client that does not prove its global_id
    pattern: '/cephx server (?<entity>[\w.-]{1,80}): +attempt to reclaim global_id \d+ (?<why>without presenting ticket|using bad ticket)/'
    hints: [attempt to reclaim global_id]
    says: '{entity} is refused: it comes back {why}'
    symptom: This client gets "permission denied" with the right key.
    meaning: '`auth_allow_insecure_global_id_reclaim` is false and the client is too old for that. A bad ticket also comes from a new client that was cut off until its ticket ran out.'
    now:
      - Upgrade the Ceph libraries of the client (in its container too), and restart it; a new client needs only the restart
      - 'Until then, at the price of the protection: `ceph config set mon auth_allow_insecure_global_id_reclaim true`'
    prevent: Switch it off only when `ceph health detail` names no old client.
    source: 'Ceph: src/auth/cephx/CephxServiceHandler.cc'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f51b37fe700  0 cephx server client.glance:  attempt to reclaim global_id 22 without presenting ticket'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f51b37fe700  0 cephx server client.glance:  allowing reclaim of global_id 22 with no ticket presented'

  - id: ceph.old-key-type
    severity: warning
    layer: storage
    title: Keys of Ceph are of the old type aes
    pattern: /AUTH_INSECURE_(?:\w{1,20}_KEY_TYPE|SERVICE_TICKETS|KEYS_ALLOWED|KEYS_CREATABLE)|(?:with|using|creation of) insecure key types?/
    hints: [AUTH_INSECURE_, insecure key type]
    says: Ceph has keys of the type aes
    symptom: HEALTH_ERR right after an upgrade; data is served as before, but upgrades wait for health.
    meaning: Since 19.2.6 and 20.2.4 the type aes counts as insecure (CVE-2025-30156). The error stays until the keys of the daemons are rotated to aes256k. Old clients, and kernels before 7.0, cannot use the new type.
    now:
      - 'Daemons first: cephadm and Rook can do it; by hand `ceph auth rotate --key-type=aes256k TYPE.ID` for each stopped daemon, as "Upgrading and Rotating CephX Keys" in the manual says'
      - Then `ceph mon set auth_service_cipher aes256k`
      - Keys of Cinder, Glance and Nova only when all their hosts know the type; until then `ceph health mute AUTH_INSECURE_CLIENT_KEY_TYPE 8w`
    prevent: Take aes out of `auth_allowed_ciphers` only when no key has it.
    source: 'Ceph manual: CephX Config Reference; https://github.com/rook/rook/pull/18191'
    matches:
      - '2026-11-21T12:03:04.123456789Z [ERR] AUTH_INSECURE_SERVICE_KEY_TYPE: 9 auth service entities with insecure key types'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [WRN] AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED: mons are allowing insecure global_id reclaim'
