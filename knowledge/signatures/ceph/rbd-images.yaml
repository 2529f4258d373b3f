# Making, finding, changing and locking RBD images in Ceph.

signatures:
  - id: ceph.image-not-supported
    severity: warning
    layer: storage
    title: A pool cannot hold images of RBD
    pattern: '/rbd: (?:create|clone) error: \(95\)|librbd[^\n]{0,120}error (?:adding image to directory|writing header|setting image id): \(95\)|class rbd open got|(?:parent|cloning) image must support layering/'
    hints:
      - ' error: (95)'
      - 'to directory: (95)'
      - 'writing header: (95)'
      - 'image id: (95)'
      - class rbd open got
      - must support layering
    says: 'an image of RBD is not made: not supported'
    symptom: Volumes and images cannot be made in this pool.
    meaning: 'The pool is erasure-coded: it can hold only the data of an image. Or the OSDs cannot load the class rbd (`osd_class_dir`, packages of two releases). Layering: `rbd_default_features` lacks it, or the parent has format 1.'
    now:
      - '`ceph osd pool ls detail`; name a replicated pool, and the other with `--data-pool` or `rbd_default_data_pool`'
      - '`grep "class rbd" /var/log/ceph/ceph-osd.*.log`; `rbd info POOL/PARENT`'
    prevent: Try `rbd create` before a pool is given to OpenStack.
    source: https://github.com/rook/rook/issues/1733; https://github.com/ceph/ceph/pull/40152
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: create error: (95) Operation not supported'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rbd: create error: (17) File exists'

  - id: ceph.class-not-loaded
    severity: warning
    layer: storage
    title: An OSD does not run a method of RBD or of another class
    pattern: '/_load_class could not (?:stat|open) class (?<file>[^\s:]{1,200})|error adding image to directory: \(95\)/'
    hints: [_load_class could not, 'image to directory: (95)']
    says: an OSD does not run the methods of a class ({file})
    symptom: '`rbd create` fails with "Operation not supported".'
    meaning: The library is not in `osd_class_dir`; where that path is relative, as in the build of Debian 13, an OSD that was started by hand in another directory finds none. For `rbd create` the same error comes when the pool is erasure-coded.
    now:
      - '`ceph osd pool ls detail`; an erasure-coded pool can only be the `--data-pool`'
      - '`ceph daemon osd.N config get osd_class_dir`: is libcls_rbd.so there?'
    prevent: Install OSDs from the packages of one release.
    source: 'Ceph manual: OSD class path issues (drunkard/ceph-Chinese-doc: dev/osd-class-path.rst)'
    matches:
      - '2026-11-21T12:03:04.123456789Z 0 _load_class could not stat class /usr/lib64/rados-classes/libcls_rbd.so: (2) No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 10 _load_class rbd from /usr/lib64/rados-classes/libcls_rbd.so

  - id: ceph.image-unknown
    severity: warning
    layer: storage
    title: An image of RBD is not in this pool
    pattern: '/rbd: error opening image (?<image>\S{1,200}): \(2\)|rbd\.ImageNotFound: [^\n]{0,60}error opening image/'
    hints: ['rbd: error opening image', rbd.ImageNotFound]
    says: an image is not found ({image})
    symptom: The volume, disk or image cannot be opened.
    meaning: 'The pool was not named or is another one: `rbd_pool` was changed, or ceph.conf is of another cluster. Or the image was deleted. Cinder calls it volume-ID, Nova ID_disk, Glance ID.'
    now:
      - '`rbd ls POOL`; `rbd trash ls POOL`'
      - 'A volume that was migrated has another name: `openstack volume show ID`, name_id'
    prevent: For a new pool make a new back end.
    source: measured with Ceph 18.2
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: error opening image volume-3f: (2) No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rbd: error opening image volume-3f: (1) Operation not permitted'

  - id: ceph.image-part-unknown
    severity: warning
    layer: storage
    title: rbd finds no such snapshot, lock, namespace or entry of the trash
    pattern: '/error setting snapshot context: \(2\)|rbd: releasing lock failed: \(2\)|rbd: namespace (?:''[^'']{1,100}'' )?does not exist|error getting image id \S{1,100} info from trash: \(2\)|image does not exist in trash/'
    hints:
      - error setting snapshot context
      - releasing lock failed
      - 'rbd: namespace '
      - ' info from trash'
      - does not exist in trash
    says: what a command of rbd names is not there
    symptom: The command is refused; nothing has changed.
    meaning: The name is misspelt. The trash takes the id of an image, not its name. A lock takes its id, in quotes since it has a blank, and then its holder. In POOL/A/B the A is a namespace.
    now:
      - '`rbd snap ls POOL/IMAGE`; `rbd trash ls POOL`; `rbd lock ls POOL/IMAGE`; `rbd namespace ls POOL`'
    prevent: Copy names from these lists.
    source: 'Ceph: src/tools/rbd/Utils.cc, action/Trash.cc, action/Lock.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z error setting snapshot context: (2) No such file or directory'
      - '2026-11-21T12:03:04.123456789Z rbd: error: image does not exist in trash'
      - "2026-11-21T12:03:04.123456789Z rbd: namespace 'ns' does not exist."
      - '2026-11-21T12:03:04.123456789Z rbd: releasing lock failed: (2) No such file or directory'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z error setting snapshot context: (108) Cannot send after transport endpoint shutdown'

  - id: ceph.image-exists
    severity: warning
    layer: storage
    title: An image of this name is in the pool already
    pattern: '/rbd: create error: \(17\)|librbd: rbd image \S{1,200} already exists/'
    hints: ['rbd: create error: ', 'librbd: rbd image ']
    says: an image of this name is in the pool already
    symptom: The image is not made.
    meaning: An earlier attempt made it, or broke off and left a part of it.
    now:
      - '`rbd info POOL/NAME`; `rbd status POOL/NAME` shows who uses it'
      - destructive: <<risk.deletion>>
        do: Take another name, or `rbd rename` the old one; `rbd rm` deletes its data for good
    prevent: Names that are not used twice.
    source: 'Ceph 18.2: messages of rbd; Ceph 18.2: messages of rbd and librbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: create error: (17) File exists'
      - '2026-11-21T12:03:04.123+0000 7f3a -1 librbd: rbd image disk1 already exists'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Importing image: 100% complete...done.'

  - id: ceph.image-words-wrong
    severity: warning
    layer: storage
    title: A command of rbd lacks a name or size, or has one too many
    pattern: '/rbd: (?<why>(?:image|snapshot|destination image) name was not specified|snapshot name specified for a command that doesn''t use it|must specify --size|the argument (?:\(''[^'']{0,60}''\) )?for option ''--[\w-]{1,30}'' is invalid|not rbd option)/'
    hints:
      - name was not specified
      - snapshot name specified for a
      - 'rbd: must specify --size'
      - 'rbd: the argument '
      - 'rbd: not rbd option'
    says: 'rbd: {why}'
    symptom: The command is refused; nothing has changed.
    meaning: 'Images are POOL/IMAGE and snapshots POOL/IMAGE@SNAP; `clone` needs a snapshot, and a snapshot is removed with `rbd snap rm`. Sizes are whole numbers: 1536M, not 1.5G.'
    now:
      - '`rbd help COMMAND`; as in `rbd create POOL/IMAGE --size 10G` or `rbd clone POOL/IMAGE@SNAP POOL/NEW`'
    prevent: Always name the pool.
    source: 'Ceph: src/tools/rbd/Utils.cc, ArgumentTypes.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: snapshot name was not specified'
      - '2026-11-21T12:03:04.123456789Z rbd: must specify --size <M/G/T>'
      - "2026-11-21T12:03:04.123456789Z rbd: the argument for option '--size' is invalid"
      - "2026-11-21T12:03:04.123456789Z rbd: snapshot name specified for a command that doesn't use it"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rbd: image format 1 is deprecated'

  - id: ceph.image-layout-refused
    severity: warning
    layer: storage
    title: rbd does not make an image of this format or layout
    pattern: /(?<why>Format 1 image creation unsupported|order must be in the range|must specify both \(or neither\) of stripe-unit and stripe-count)/
    hints: [Format 1 image creation, order must be in the range, (or neither) of stripe-unit]
    says: 'an image is not made: {why}'
    symptom: The command is refused; nothing has changed.
    meaning: Format 1 is no longer made. Objects have 4 KiB to 32 MiB. Striping needs both unit and count.
    now:
      - Leave out `--image-format`, `--object-size` and the stripe options; look for `rbd_default_` in ceph.conf
    prevent: Keep the defaults.
    source: 'Ceph: src/librbd/image/CreateRequest.cc, internal.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 librbd: Format 1 image creation unsupported. '
      - '2026-11-21T12:03:04.123456789Z -1 librbd::image::CreateRequest: validate_order: order must be in the range [12, 25]'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z order 22 (4 MiB objects)

  - id: ceph.image-is-so-already
    severity: info
    layer: storage
    title: An image is already as the command would make it
    pattern: '/(?<why>snap is already (?:un)?protected|new size is equal to original size|one or more requested features are already (?:en|dis)abled)|librbd::Operations: (?<flat>image has no parent)|rbd: failed to create snapshot: \(17\) (?<exists>File exists)/'
    hints:
      - 'snap is already '
      - new size is equal to original
      - requested features are already
      - image has no parent
      - 'failed to create snapshot: (17)'
    says: 'rbd changes nothing: {why}{flat}{exists}'
    symptom: The command is refused; nothing has changed.
    meaning: It was done before. `--size` is the new size, not the growth. One feature that is already so makes the whole list fail. A snapshot needs a name of its own.
    now:
      - '`rbd info POOL/IMAGE`; `rbd snap ls POOL/IMAGE`; name only what has to change'
    prevent: Let scripts look first.
    source: 'Ceph: src/librbd/Operations.cc, src/tools/rbd/action; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: snap is already protected'
      - '2026-11-21T12:03:04.123456789Z -1 librbd::Operations: image has no parent'
      - '2026-11-21T12:03:04.123456789Z rbd: failed to create snapshot: (17) File exists'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Creating snap: 100% complete...done.'

  - id: ceph.features-depend
    severity: warning
    layer: storage
    title: Features of an image depend on each other
    pattern: /cannot disable exclusive-lock\.|cannot enable (?:object-map|journaling)\. exclusive-lock must be|cannot update immutable features|cannot use (?:object map|fast diff|journaling) without /
    hints:
      - 'validate_features: cannot use '
      - cannot disable exclusive-lock
      - exclusive-lock must be
      - cannot update immutable features
    says: features of an image depend on each other
    symptom: '`rbd feature` is refused.'
    meaning: object-map, fast-diff and journaling need exclusive-lock. layering is fixed when the image is made, and deep-flatten can only be switched off.
    now:
      - 'Off in this order: `rbd feature disable POOL/NAME fast-diff object-map`, then exclusive-lock; on in the reverse order. Without journaling a mirror by journal ends'
    prevent: Set `rbd_default_features` before images are made.
    source: 'Ceph 18.2: messages of librbd.so.1'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 librbd::image::CreateRequest: validate_features: cannot use object map without exclusive lock'
      - '2026-11-21T12:03:04.123+0000 7f3a -1 librbd::image::DisableFeaturesRequest: 0x55 handle_acquire_exclusive_lock: cannot disable exclusive-lock. object-map or journaling must be disabled before disabling exclusive-lock.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z         features: layering, exclusive-lock'

  - id: ceph.object-map-invalid
    severity: info
    layer: storage
    title: The object map of an image is not valid
    pattern: '/flags: object map invalid|fast-diff map is invalid|invalidating object map on-disk/'
    hints: [invalidating object map on-disk, object map invalid, fast-diff map is invalid]
    says: the object map of an image is not valid
    symptom: '`rbd du`, exports and deleting are slow.'
    meaning: The feature was switched on later, or a client died while it wrote. The data is whole.
    now:
      - '`rbd object-map rebuild POOL/NAME`, and for each snapshot that has the flag'
    prevent: Rebuild after switching the feature on.
    source: 'Ceph 18.2: messages of rbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 librbd::object_map::InvalidateRequest: 0x7f60 invalidating object map on-disk'
      - '2026-11-21T12:03:04.123456789Z         flags: object map invalid, fast diff invalid'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z         features: layering, exclusive-lock, object-map, fast-diff'

  - id: ceph.shrink-refused
    severity: info
    layer: storage
    title: The new size of the image is below the present one
    pattern: /shrinking an image is only allowed with/
    hints: [shrinking an image is only allowed with]
    says: the new size of the image is below the present one
    symptom: The image keeps its size.
    meaning: '`--size` is the whole new size, and without a unit it is in megabytes.'
    now:
      - '`rbd info POOL/NAME`; write the unit, as `--size 200G`'
      - '`--allow-shrink` cuts off the end with its data: shrink the file system first, and keep a copy'
    prevent: Always write the unit.
    source: 'Ceph 18.2: messages of rbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: shrinking an image is only allowed with the --allow-shrink flag'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Resizing image: 100% complete...done.'

  - id: ceph.image-stays-in-pool
    severity: info
    layer: storage
    title: An image cannot be renamed into another pool
    pattern: /mv\/rename across pools not supported/
    hints: [mv/rename across pools not supported]
    says: an image cannot be renamed into another pool
    symptom: The image stays where it is.
    meaning: Its objects would have to be copied. A target without a pool means the default pool.
    now:
      - 'Same pool: name it on both sides. Another: stop its users, then `rbd migration prepare`, `execute` and `commit`. Volumes of Cinder move by a change of their type'
    prevent: Write POOL/NAME in full.
    source: 'Ceph 18.2: messages of rbd'
    matches:
      - '2026-11-21T12:03:04.123456789Z rbd: mv/rename across pools not supported'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Image migration: 100% complete...done.'

  - id: ceph.image-tool-ends-with-6
    severity: warning
    layer: storage
    title: rbd ends with status 6 under another program
    pattern: /\brbd (?:image|map|device)\b[^\n]{0,120}?exit status 6\b/
    hints: [exit status 6]
    vague: true
    says: rbd ends with 6, "No such device or address"
    symptom: The volume is not made or not attached.
    meaning: rbd ends with the number of its error. 6 is what the kernel answers when it is to map an image with features that it lacks, and new images get more by default than old kernels have.
    now:
      - '`dmesg -T | tail` on that host: "unsupported features" proves it'
      - For new images write `rbd default features = 3` in [global] of the ceph.conf that the caller reads, and restart the caller
      - 'An image that exists: `rbd feature disable POOL/IMAGE object-map fast-diff deep-flatten` (deep-flatten cannot be switched on again)'
    prevent: A current kernel on hosts that map images.
    source: 'Ceph: src/tools/rbd/action/Kernel.cc, src/tools/rbd/Shell.cc'
    matches:
      - 'Nov 21 12:03:04 ctl1 dockerd[7]: unable to map rbd image: exit status 6'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 dockerd[7]: unable to map rbd image: exit status 60'

  - id: ceph.image-locked
    severity: warning
    layer: storage
    title: Another client holds the lock of the image
    pattern: '/lock is already held by someone else|cannot obtain exclusive lock|failed to request exclusive lock: \(30\)/'
    hints:
      - 'request exclusive lock: (30)'
      - lock is already held by someone else
      - cannot obtain exclusive lock
    says: another client holds the lock of the image
    symptom: The image is not locked or removed.
    meaning: A client has it open, or died without giving the lock back.
    now:
      - '`rbd status POOL/NAME`; `rbd lock ls POOL/NAME` has the address'
      - destructive: <<risk.split-brain>>
        do: 'Only when that client is surely stopped, for two writers destroy the file system: `rbd lock rm POOL/NAME ID LOCKER`'
      - "After a crash of a compute host: its user needs the caps `mon 'profile rbd'` to break the old lock by itself; look with `ceph auth get client.NAME`"
    prevent: Caps with `profile rbd`, which may break the lock of a dead client.
    source: 'Ceph 18.2: messages of rbd; Ceph 18.2: messages of librbd.so.1; zphj1987/zphj1987.github.io: docs/2024/07/01'
    matches:
      - '2026-11-21T12:03:04.123456789Z -1 librbd: failed to request exclusive lock: (30) Read-only file system'
      - '2026-11-21T12:03:04.123456789Z rbd: lock is already held by someone else'
      - '2026-11-21T12:03:04.123+0000 7f3a -1 librbd::image::PreRemoveRequest: 0x55 handle_exclusive_lock: cannot obtain exclusive lock - not removing'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z There is 1 exclusive lock on this image.

  - id: ceph.lock-not-broken
    severity: critical
    layer: storage
    title: A client may not take over the lock of an image
    pattern: '/failed to bl(?:ack|ock)list lock owner: \(13\)|rbd\d+: (?:failed to bl(?:ack|ock)list \S{1,40}|bl(?:ack|ock)list of \S{1,40} failed): -13/'
    hints:
      - 'list lock owner: (13)'
      - failed to blocklist client
      - failed to blacklist client
      - list of client
    says: the lock of another client cannot be broken
    symptom: After a power cut or an evacuation instances boot into I/O errors, as if their file systems were damaged.
    meaning: The dead host still has the exclusive lock. To break it a client must put the owner on the blocklist, and its key has only `allow r` at the monitors, as old guides gave it.
    now:
      - destructive: <<risk.records>>
        do: '`ceph auth get client.cinder`; then `ceph auth caps client.cinder mon "profile rbd" osd "AS BEFORE" mgr "AS BEFORE"`: caps that are left out are lost. The same for the key of Nova'
      - '`openstack server reboot --hard ID`'
      - destructive: <<risk.split-brain>>
        do: 'By hand, only when the owner is surely dead: `rbd lock ls POOL/IMAGE`, `rbd lock rm POOL/IMAGE ID LOCKER`'
    prevent: '`profile rbd` for every key that writes images.'
    source: 'Ceph: src/librbd/managed_lock/BreakRequest.cc; https://github.com/ceph/ceph-csi/issues/5150'
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: rbd: rbd0: failed to blocklist client4711: -13'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 librbd::managed_lock::BreakRequest: 0x55d0 handle_blacklist: failed to blacklist lock owner: (13) Permission denied'
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 librbd::managed_lock::BreakRequest: 0x55d0 handle_blocklist: failed to blocklist lock owner: (13) Permission denied'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 librbd::managed_lock::BreakRequest: 0x55d0 handle_blocklist: failed to blocklist lock owner: (110) Connection timed out'

  - id: ceph.watch-lost
    severity: warning
    layer: storage
    title: A client has lost its watch on an image
    pattern: '/librbd::ImageWatcher: \S{1,20} image watch failed: \d+, \((?<code>\d+)\)/'
    hints: ['image watch failed: ']
    says: the watch on an image broke ({code})
    symptom: The disk of an instance stands still for a moment, or for good with error 108.
    meaning: '107: the client did not reach the OSD for 30 s: network, a restarted OSD, or a process that was stalled. It watches again by itself. 108: it is on the blocklist.'
    now:
      - '`ceph -s`; `ceph osd blocklist ls`; on the blocklist: reboot the instance hard'
    prevent: Find out why it was silent.
    source: 'Ceph: src/librbd/ImageWatcher.cc'
    atLeast: 3
    matches:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 librbd::ImageWatcher: 0x7f10 image watch failed: 1401, (107) Transport endpoint is not connected'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 librbd::ImageWatcher: 0x7f10 registering image watcher'
