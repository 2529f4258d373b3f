# Keyring files of Ceph and the caps of its users.

signatures:
  - id: ceph.keyring-not-read
    severity: critical
    layer: storage
    title: A keyring of Ceph is missing or may not be read
    pattern: '/(?:missing keyring|no keyring found).{0,40}cephx|unable to find a keyring on (?!\/etc\/(?:ceph|pve\/priv)\/+ceph\.client\.bootstrap-osd\.|\S{1,60}\.client\.(?:crash\.|csi-))(?<keyring>[^\s,:]{1,200})[^\s:]{0,600}:(?: \(\d+\) (?<why>[A-Z][a-z ]{1,40}))?|librados: client\.\S{1,60} initialization error \((?:2|13)\)|Keyring path (?<path>\S{1,200}) is not readable/'
    hints:
      - ' initialization error'
      - 'Keyring path '
      - missing keyring
      - no keyring found
      - unable to find a keyring
    programs: /^(?!ceph-crash)/
    says: 'a keyring of Ceph is not read ({keyring}{path}): {why}'
    ends: silence
    symptom: The program cannot log in, unless it gets its key in another way (`--key`, `--keyfile`).
    meaning: 'The keyring was not copied to /etc/ceph of this host or container; or it belongs to root, and the program runs as another user or without sudo: with several paths in the line that too is told as "No such file". Or the name in the path is not the one meant: client.admin without `--id`; NAME.client… after `-c NAME.conf`; an OSD takes `-i` with its bare number.'
    now:
      - '`ls -l FILE`; for a daemon `chown ceph:ceph FILE`, for a service a group that it is in and mode 640'
      - 'Missing: `ceph auth get client.NAME -o FILE` on a monitor, and copy it here'
      - 'The directory of an OSD is empty: `ceph-volume lvm activate --all`'
    prevent: Deploy each keyring with its owner.
    source: 'Ceph: src/auth/KeyRing.cc, src/mon/MonClient.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/ceph/ceph.client.cinder.keyring: (13) Permission denied'
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/ceph/ceph.client.admin.keyring,/etc/ceph/keyring,: (2) No such file or directory'
      - '2026-11-21T12:03:04.123456789Z monclient: ERROR: missing keyring, cannot use cephx for authentication'
      - '2026-11-21T12:03:04.123456789Z librados: client.admin initialization error (2) No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/pve/priv/ceph.client.bootstrap-osd.keyring: (2) No such file or directory'
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/ceph/ceph.client.csi-rbd-node.keyring,/etc/ceph/keyring: (2) No such file or directory'
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/pve/priv/ceph.client.crash.keyring: (13) Permission denied'
      - '2026-11-21T12:03:04.123456789Z auth: unable to find a keyring on /etc/ceph/ceph.client.bootstrap-osd.keyring: (2) No such file or directory'

  - id: ceph.keyring-not-supplied
    severity: warning
    layer: storage
    title: The deployer does not find a keyring or ceph.conf
    pattern: /Could not find or access '(?<file>[^']{0,200}\/ceph[\w.-]{0,60}\.(?:keyring|conf))'/
    hints: [Could not find or access]
    says: '{file} is missing on the host that deploys'
    instead: [kolla.file-missing]
    symptom: The deployment stops.
    meaning: With a Ceph of your own the files are put there by hand, for each service. The name of a keyring follows the user (`ceph_nova_user`, `ceph_cinder_user`); cinder-backup needs two.
    now:
      - Copy ceph.conf and the output of `ceph auth get client.NAME` to the path in the line
    prevent: 'Follow the guide for external Ceph of your release: the paths have changed.'
    source: 'Kolla-Ansible: doc/source/reference/storage/external-ceph-guide.rst'
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not find or access '/etc/kolla/config/nova/ceph.client.cinder.keyring' on the Ansible Controller.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Could not find or access '/etc/kolla/config/nova.conf'

  - id: ceph.keyring-malformed
    severity: critical
    layer: storage
    title: A keyring cannot be parsed
    pattern: '/auth: (?:error parsing file (?<file>[^\s:]{1,200})|failed to decode key)|auth: failed to load (?<other>[^\s:]{1,200}): \((?:5|21|22)\)/'
    hints: ['auth: error parsing file', 'auth: failed to decode key', 'auth: failed to load ']
    says: the keyring {file}{other} is malformed
    symptom: The client or daemon cannot log in.
    meaning: 'The file holds the bare key without `[client.NAME]` and `key =`, the output of `ceph auth ls`, or an indented `[section]`; or its last line has no end. Or the key is cut, a placeholder, or encoded twice. "Failed to decode key": `--key` and `--keyfile` take the bare key, not a keyring. "Is a directory": `keyring` must name the file.'
    now:
      - '`ceph auth get client.NAME -o FILE`; `ceph-authtool -l FILE` must list it'
    prevent: Copy keyrings as files, not through a terminal.
    source: 'Ceph: src/auth/KeyRing.cc'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 auth: failed to load /etc/ceph/: (21) Is a directory'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 auth: error parsing file /etc/ceph/ceph.client.nova.keyring: cannot parse buffer: Malformed input'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 auth: unable to find a keyring on /etc/ceph/keyring: (2) No such file or directory'

  - id: ceph.keyring-edit-refused
    severity: warning
    layer: storage
    title: ceph-authtool does not find a user, or cannot read a key
    pattern: /^entity (?<entity>(?:client|osd|mon|mgr|mds)\.\S{0,100}) not found$|^can't decode key '/
    hints: [entity client., entity osd., entity mon., entity mgr., entity mds., can't decode key ']
    says: ceph-authtool refuses a name or key ({entity})
    symptom: The command is refused; nothing has changed.
    meaning: The keyring has no entry of this name; without `-n` it is client.admin. `--add-key` takes the whole key as `ceph auth get-key` prints it.
    now:
      - '`ceph-authtool -l FILE`; `ceph auth get client.NAME -o FILE` writes a whole keyring'
    prevent: Let the monitors make the keys.
    source: 'Ceph: src/tools/ceph_authtool.cc; seen with Ceph 18.2.7'
    matches:
      - 2026-11-21T12:03:04.123456789Z entity client.a not found
      - 2026-11-21T12:03:04.123456789Z can't decode key 'abc'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z added entity client.a auth(key=hidden)

  - id: ceph.keyring-without-caps
    severity: warning
    layer: storage
    title: A keyring that is to be imported has no caps
    pattern: '/auth import: no caps supplied/'
    hints: ['auth import: no caps supplied']
    says: a keyring that is to be imported has no caps
    symptom: The user is not made.
    meaning: '`ceph auth get-or-create` prints the key alone; `ceph auth get` prints the caps too.'
    now:
      - Add the `caps` lines to the file. An import replaces the key of a user that exists, and locks out its clients
    prevent: Save keyrings with `ceph auth get`.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: auth import: no caps supplied'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z imported keyring

  - id: ceph.caps-refused
    severity: warning
    layer: storage
    title: The rights of a key do not fit
    pattern: '/Error EACCES: access denied|key for (?<entity>\S{1,80}) exists but cap \w+ does not match|(?:mon|osd|mds|mgr) capability parse failed|rbd: (?:listing images failed|list|create error|error opening image \S{1,200}): \(1\) Operation not permitted|librbd::.{1,160}: \(1\) Operation not permitted|(?:mon|osd|mds|mgr)cap parse failed|rados_nobjects_list_next2?: Operation not permitted|Error EINVAL: unknown cap type ''/'
    hints:
      - rados_nobjects_list_next
      - 'EINVAL: unknown cap type'
      - 'Error EACCES: access denied'
      - ' exists but cap '
      - capability parse failed
      - (1) Operation not permitted
      - cap parse failed
    says: the caps of a key do not fit {entity}
    symptom: The client logs in, and is refused what it asks for.
    meaning: 'The key has no caps for this pool, or none for `mgr`; a clone also needs the pool of its parent. `get-or-create` does not change a key that exists. Parse failed: a comma or quote in the caps is wrong. `allow rw` is too little for RBD, which calls methods on the OSDs. Caps exist for mon, osd, mgr and mds only.'
    now:
      - '`ceph auth get client.NAME`; `ceph auth caps client.NAME mon "profile rbd" osd "profile rbd pool=A, profile rbd pool=B" mgr "profile rbd"` replaces all its caps'
      - Restart the client; running instances keep the old caps until they are moved or rebooted hard
    prevent: Extend the caps with each new pool.
    source: 'Ceph: src/mon/AuthMonitor.cc, src/mon/MonCap.cc; manual: Block Devices and OpenStack'
    matches:
      - '2026-11-21T12:03:04.123456789Z rados_nobjects_list_next2: Operation not permitted'
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: unknown cap type 'rgw'"
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: moncap parse failed, stopped at 'rbd' of 'allow rbd'"
      - '2026-11-21T12:03:04.123456789Z rbd: listing images failed: (1) Operation not permitted'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: key for client.glance exists but cap osd does not match'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 librbd::image::OpenRequest: failed to retrieve image id: (1) Operation not permitted'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z updated caps for client.glance

  - id: ceph.caps-unparsed
    severity: warning
    layer: storage
    title: An account of Ceph has rights that cannot be parsed
    pattern: /AUTH_BAD_CAPS|auth entities have invalid capabilities/
    hints: [AUTH_BAD_CAPS, have invalid capabilities]
    says: the monitors cannot parse the caps of an account
    symptom: What logs in with it is not allowed what it should be.
    meaning: An older release took them unchecked, or their syntax has changed.
    now:
      - '`ceph health detail` names it; `ceph auth caps NAME ...` replaces all its rights'
    prevent: Use the profiles, such as `profile rbd`.
    source: 'Ceph manual: Health checks (drunkard/ceph-Chinese-doc: rados/operations/health-checks.rst)'
    matches:
      - '2026-11-21T12:03:04.123456789Z [ERR] AUTH_BAD_CAPS: 1 auth entities have invalid capabilities'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z updated caps for client.cinder

  - id: ceph.key-too-weak
    severity: warning
    layer: storage
    title: An account of Ceph may not do what a service asks for
    pattern: '/(?:rbd|rados)\.PermissionError(?![^\n]{0,80}error connecting)|RBD permission error|PermissionError: (?:\[errno 1\] )?(?:RBD|error (?:creating|opening|removing|copying|protecting))/'
    hints: [PermissionError, RBD permission error]
    says: the key of a service has too few rights in Ceph
    symptom: Snapshots, images or volumes fail, others work.
    meaning: Each service has a key with rights (caps) for certain pools. Nova and Cinder write into the pool of images too since Mitaka, when they make snapshots.
    now:
      - '`ceph auth get client.NAME` for the account of this service, and keep the output: `ceph auth caps` replaces all its rights. Are the pools called as in the configuration of the service?'
      - "For Cinder and Nova: `ceph auth caps client.cinder mon 'profile rbd' osd 'profile rbd pool=volumes, profile rbd pool=vms, profile rbd pool=images' mgr 'profile rbd pool=volumes, profile rbd pool=vms'`"
      - "For Glance: `ceph auth caps client.glance mon 'profile rbd' osd 'profile rbd pool=images' mgr 'profile rbd pool=images'`; then restart the service"
    prevent: Rights as the manual of Ceph for OpenStack has them.
    source: 'Ceph manual: Block devices and OpenStack'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] rbd.PermissionError: [errno 1] RBD permission error (error creating image)'
      - '2026-11-21 12:03:04.123 7 ERROR nova.virt.libvirt.driver [req-1 admin] rbd.PermissionError: [errno 1] RBD permission error (error creating clone)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rados.PermissionError: [errno 1] RADOS permission error (error connecting to the cluster)'
      - '2026-11-21 12:03:04.123 7 ERROR nova.virt.libvirt.driver [req-1 admin] PermissionError: [Errno 13] Permission denied: /etc/nova/x'

  - id: ceph.caps-not-changed
    severity: warning
    layer: storage
    title: The user of CephFS has other caps already
    pattern: /already has fs capabilities that differ/
    hints: [already has fs capabilities that differ]
    says: the user of CephFS has other caps already
    symptom: '`ceph fs authorize` is refused.'
    meaning: In this release the command makes users and does not change them.
    now:
      - '`ceph auth get client.NAME`; `ceph auth caps client.NAME mon … mds … osd …` replaces all caps, so repeat those that stay'
    prevent: A user for each purpose.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: client.web already has fs capabilities that differ from those supplied.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z updated caps for client.web
