# Making, changing and deleting pools of Ceph.

signatures:
  - id: ceph.no-pool
    severity: warning
    layer: storage
    title: A pool of Ceph does not exist
    pattern: /unrecognized pool '?(?<pool>[\w.-]+)|error opening (?:default )?pool '?(?<other>[\w.-]+)|(?<![Ss]torage |[Tt]hin |[Ll]istener )[Pp]ool '?(?<third>[\w.-]+)'? does not exist/
    hints: [unrecognized pool, 'error opening ', 'ool ']
    programs: /ceph|rbd|cinder|glance|nova|libvirt|oslo.messaging/
    says: Ceph has no pool {pool}{other}{third}
    symptom: Volumes, images or instances cannot be made.
    meaning: 'It was never made, or the configuration spells it otherwise. If the name is `rbd`, no pool was named: that is the default, and Ceph no longer makes it.'
    now:
      - '`ceph osd pool ls`; `ceph osd pool create NAME; rbd pool init NAME`'
      - rbd_pool in cinder.conf, rbd_store_pool in glance-api.conf, images_rbd_pool in nova.conf
      - 'By hand: `rbd -p POOL ls`'
    prevent: Pools before services.
    source: 'Ceph manual: Block devices and OpenStack'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ObjectNotFound: error opening pool 'volumes'"
      - "2026-11-21 12:03:04.123 4711 ERROR cinder.volume.drivers.rbd [req-0f0f1e1e admin] rados.ObjectNotFound: [errno 2] error opening pool 'volumes'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Storage pool 'default' does not exist
      - 2026-11-21 12:03:04.123 4711 INFO cinder.volume.drivers.rbd [req-0f0f1e1e admin] opened pool 'volumes'

  - id: ceph.pool-name-taken
    severity: warning
    layer: storage
    title: A pool or file system of this name exists
    pattern: "/Error EEXIST: pool '(?<pool>[^']{1,100})' already exists|Error EINVAL: filesystem already exists with name '(?<name>[^']{1,100})'/"
    hints: ["EEXIST: pool '", filesystem already exists with name]
    says: the name {pool}{name} is taken
    symptom: The command is refused; nothing has changed.
    meaning: A pool cannot be renamed to the name of another, and a file system that exists is not made again with other pools.
    now:
      - '`ceph osd pool ls`; `ceph fs ls`; choose another name, or rename the old one first'
    prevent: Let scripts look first.
    source: 'Ceph: src/mon/OSDMonitor.cc, src/mon/FSCommands.cc; seen with Ceph 18.2.7'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EEXIST: pool 'images' already exists"
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: filesystem already exists with name 'f'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pool 'images' created

  - id: ceph.pool-name-with-dot
    severity: warning
    layer: storage
    title: Names of pools may not begin with a dot
    pattern: /pool names beginning with \. are not allowed/
    hints: [pool names beginning with . are not allowed]
    says: names of pools may not begin with a dot
    symptom: The pool is not made.
    meaning: Such names are kept for Ceph itself. Old guides make `.rgw` pools by hand.
    now:
      - Choose another name; the object gateway makes its pools by itself
    prevent: Follow the guide of your release.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: pool names beginning with . are not allowed'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pool 'rgw.data' created

  - id: ceph.pool-without-application
    severity: info
    layer: storage
    title: A pool does not say what it is for
    pattern: /POOL_APP_NOT_ENABLED|application not enabled on (?<count>\d+) pool|\d+ pool\(s\) do not have an application enabled/
    hints: [POOL_APP_NOT_ENABLED, application not enabled on, do not have an application enabled]
    says: a pool of Ceph has no application
    symptom: HEALTH_WARN, nothing else.
    meaning: Since Luminous a pool is marked with its use.
    now:
      - '`ceph osd pool application enable POOL rbd`; new pools: `rbd pool init POOL`'
    prevent: The same after each `pool create`.
    source: 'Ceph manual: Health checks'
    matches:
      - 2026-11-21T12:03:04.123456789Z 1 pool(s) do not have an application enabled
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Health check failed: application not enabled on 1 pool(s)'
    nearMisses:
      - '2026-11-21T12:03:04.123456+0000 mon.a (mon.0) 7 : cluster [WRN] Cluster is now healthy'

  - id: ceph.pool-has-application
    severity: info
    layer: storage
    title: The pool is marked for another use already
    pattern: /already has an enabled application/
    hints: [already has an enabled application]
    says: the pool is marked for another use already
    symptom: The second application is not entered.
    meaning: A pool is meant for one of rbd, rgw and cephfs.
    now:
      - '`ceph osd pool application get POOL`; make a pool for the other use'
    prevent: One pool for each use.
    source: measured with Ceph 18.2
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EPERM: Are you SURE? Pool 'vms' already has an enabled application; pass --yes-i-really-mean-it to proceed anyway"
      - "2026-11-21T12:03:04.123456789Z Error EPERM: Are you SURE? Pool 'vms' already has an enabled application; pass --yes-i-really-mean-it to proceed anyway"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z enabled application 'rbd' on pool 'vms'

  - id: ceph.pool-change-refused
    severity: warning
    layer: storage
    title: Ceph refuses a change of a pool
    pattern: '/pool min_size must be between|specified pgp_num \d+ > pg_num|specified pg_num \d+ (?:<= current|is too large)|pg_num(?: \d+)? > pgp_num|''pgp_num'' must be greater than 0 and lower/'
    hints: ["'pgp_num' must be greater", min_size must be between, specified pg, '> pgp_num']
    says: the numbers of a pool do not fit each other
    symptom: The pool stays as it is, or its data is not spread.
    meaning: '`min_size` is at most `size`, and `pgp_num` should equal `pg_num`. Before Nautilus `pg_num` only grows, in steps, and `pgp_num` has to be raised by hand after it.'
    now:
      - '`ceph osd pool ls detail`; set `size` before `min_size`, and `pg_num` before `pgp_num`: `ceph osd pool set POOL pgp_num N`'
    prevent: Leave the numbers to the autoscaler.
    source: measured with Ceph 18.2
    matches:
      - "2026-11-21T12:03:04.123456789Z Error ERANGE: 'pgp_num' must be greater than 0 and lower or equal than 'pg_num', which in this case is 4"
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: specified pgp_num 64 > pg_num 8'
      - 2026-11-21T12:03:04.123456789Z HEALTH_WARN pool images pg_num 128 > pgp_num 64
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pool 3 'images' replicated size 3 min_size 2 pg_num 32 pgp_num 32

  - id: ceph.pool-flag-forbids
    severity: info
    layer: storage
    title: A flag of the pool forbids this change
    pattern: /you must unset (?<flag>nosizechange|nopgchange|nodelete) flag for the pool first/
    hints: [' flag for the pool first']
    says: 'a flag of the pool forbids this change: {flag}'
    symptom: The pool stays as it is.
    meaning: Somebody protected the pool against just this.
    now:
      - Ask why; then `ceph osd pool set POOL FLAG false`, and set it again afterwards
    prevent: Note why a pool is protected.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EPERM: pool size change is disabled; you must unset nosizechange flag for the pool first'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 3 nodelete to true

  - id: ceph.pool-kind-fixed
    severity: warning
    layer: storage
    title: A pool is not of the kind that the command needs
    pattern: /pool '(?<pool>[^']{1,100})' cannot change to type \w|ec overwrites can only be enabled for an erasure coded pool|pool must only be stored on bluestore/
    hints: [cannot change to type, ec overwrites can only be, must only be stored on bluestore]
    says: a command does not fit the kind of its pool ({pool})
    symptom: The command is refused; nothing has changed.
    meaning: A pool stays replicated or erasure-coded for life, and one of this name exists. `allow_ec_overwrites` is for erasure-coded pools whose OSDs all have BlueStore.
    now:
      - '`ceph osd pool ls detail`; make a new pool under another name, and copy the images into it'
    prevent: Choose the kind when the pool is made.
    source: 'Ceph: src/mon/OSDMonitor.cc; seen with Ceph 18.2.7'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: pool 'volumes' cannot change to type erasure"
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: ec overwrites can only be enabled for an erasure coded pool'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pool 'volumes' already exists

  - id: ceph.pool-size-refused
    severity: warning
    layer: storage
    title: The size of a pool does not fit its CRUSH rule
    pattern: /pool size is (?<how>bigger|smaller) than the crush rule (?:max|min) size/
    hints: [than the crush rule m]
    says: the size of the pool is {how} than its rule allows
    symptom: The pool is not made.
    meaning: '`osd_pool_default_size` is the number of copies, not of OSDs; rules of old releases allow 1 to 10.'
    now:
      - '`ceph daemon mon.NAME config get osd_pool_default_size`; write 3, and restart the monitors'
      - '`ceph osd crush rule dump` has min_size and max_size'
    prevent: Leave the size at 3.
    source: https://github.com/ceph/ceph-ansible/issues/2299
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: pool size is bigger than the crush rule max size'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 2 size to 3

  - id: ceph.one-copy
    severity: warning
    layer: storage
    title: A pool keeps one copy only
    pattern: /pool\(s\) have no replicas configured|pool '(?<pool>[^']+)' has no replicas configured|configuring pool size as 1 is disabled/
    hints: [no replicas configured, pool size as 1 is disabled]
    says: pool {pool} has or would have no second copy
    symptom: HEALTH_WARN. One lost disk damages nearly every volume in the pool.
    meaning: '`size` of the pool is 1, set by hand or by `osd_pool_default_size`. Newer releases refuse it unless `mon_allow_pool_size_one` is true.'
    now:
      - '`ceph osd pool ls detail`; `ceph osd pool set POOL size 3`'
      - 'A cluster for trying things: `ceph health mute POOL_NO_REDUNDANCY`'
    prevent: '`size` 3 and `min_size` 2.'
    source: 'Ceph 16.2.15: messages in ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 3 pool(s) have no replicas configured (POOL_NO_REDUNDANCY)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pool 2 'volumes' replicated size 3 min_size 2

  - id: ceph.pool-protected
    severity: info
    layer: storage
    title: The monitors refuse to delete a pool
    pattern: /pool deletion is disabled; you must|`mon allow pool delete` is set to false/
    hints: ['`mon allow pool delete` is', pool deletion is disabled]
    says: deleting pools is switched off
    symptom: The pool stays.
    meaning: 'A guard: `mon_allow_pool_delete` is false, or the pool has the flag `nodelete`.'
    now:
      - '`ceph df`; `rbd ls POOL`: is it really unused?'
      - destructive: <<risk.deletion>>
        do: '`ceph config set mon mon_allow_pool_delete true`; `ceph osd pool rm POOL POOL --yes-i-really-really-mean-it` destroys all its data for good. Then set the option to false again'
    prevent: Set the option back to false afterwards.
    source: 'Ceph 16.2.15: messages in ceph-mon'
    matches:
      - 2026-11-21T12:03:04.123456789Z Check your monitor configuration - `mon allow pool delete` is set to false by default
      - '2026-11-21T12:03:04.123456789Z Error EPERM: pool deletion is disabled; you must first set the mon_allow_pool_delete config option to true before you can destroy a pool'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pool 'test' removed

  - id: ceph.pool-deletion-words
    severity: info
    layer: storage
    title: Deleting a pool takes its name twice
    pattern: /pass the pool name \*twice\*|pass the pool to remove twice/
    hints: [pass the pool to remove twice, pass the pool name *twice*]
    says: deleting a pool takes its name twice
    symptom: The pool stays.
    meaning: Ceph guards against a slip of the hand. The monitors must also have `mon_allow_pool_delete`.
    now:
      - destructive: <<risk.deletion>>
        do: '`ceph df`; `rbd ls POOL`. Only if nothing in it is needed, for nothing brings it back: `ceph osd pool rm POOL POOL --yes-i-really-really-mean-it`'
      - 'If the monitors refuse: `ceph config set mon mon_allow_pool_delete true`; set it to false again afterwards'
    prevent: Rename a pool and wait some days before deleting it.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - 2026-11-21T12:03:04.123456789Z   To confirm, pass the pool to remove twice, followed by
      - '2026-11-21T12:03:04.123456789Z Error EPERM: WARNING: this will *PERMANENTLY DESTROY* all data stored in pool test.  If you are *ABSOLUTELY CERTAIN* that is what you want, pass the pool name *twice*, followed by --yes-i-really-really-mean-it.'
      - '2026-11-21T12:03:04.123456789Z Error EPERM: WARNING: this will *PERMANENTLY DESTROY* all data stored in pool test.  If you are *ABSOLUTELY CERTAIN* that is what you want, pass the pool name *twice*, followed by --yes-i-really-really-mean-it.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z pool 'test' removed

  - id: ceph.snapshot-modes
    severity: warning
    layer: storage
    title: Snapshots of a pool and of its images exclude each other
    pattern: /pool not configured for self-managed RBD snapshot support|pool \S{1,100} is in unmanaged snaps mode/
    hints: [self-managed RBD snapshot, ' snaps mode']
    says: the pool is set to the other kind of snapshots
    symptom: No image can be made in the pool, or no snapshot of the whole pool.
    meaning: The first `ceph osd pool mksnap`, or the first image, decides for good which kind a pool has.
    now:
      - Use `rbd snap create POOL/IMAGE@NAME`; if the pool ever had a snapshot of its own, put the images into a new pool
    prevent: No `mksnap` on pools for RBD.
    source: 'zphj1987/zphj1987.github.io: docs/2016/12/14'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: pool vms is in unmanaged snaps mode'
      - '2026-11-21T12:03:04.123456789Z -1 librbd::image::CreateRequest: pool not configured for self-managed RBD snapshot support'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z created pool vms snap one
