# The CRUSH map of Ceph, its rules, and erasure-coded pools.

signatures:
  - id: ceph.location-unread
    severity: warning
    layer: storage
    title: The place of an OSD in the CRUSH map cannot be read
    pattern: '/crush_location ''(?<place>[^'']{0,200})'' does not parse|crush location hook: (?<hook>\S{1,200}) may not exist/'
    hints: ["' does not parse, keeping", 'crush location hook: ']
    says: 'the location of an OSD is not understood: {place}{hook}'
    symptom: At its start the OSD ends with "failed to init_on_startup"; a running one keeps its place.
    meaning: '`crush_location` takes pairs of TYPE=NAME. A hook must exist and be executable for the user ceph, in its container if it has one.'
    now:
      - Write `crush_location = root=default rack=r1 host=HOST`, or mend the path in `crush_location_hook`; start the OSD again
    prevent: Try a new location on one OSD first.
    source: 'Ceph: src/crush/CrushLocation.cc; seen with Ceph 18.2.7'
    audit: [SU05]
    matches:
      - "2026-11-21T12:03:04.123456789Z -1 warning: crush_location 'rack1' does not parse, keeping original crush_location {{host=ctl1,root=default}}"
      - '2026-11-21T12:03:04.123456789Z -1 the user define crush location hook: /nope may not exist or can not access it'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z crush_location is {{host=ctl1,root=default}}

  - id: ceph.crush-text-refused
    severity: warning
    layer: storage
    title: An edited CRUSH map is not accepted
    pattern: '/in rule ''[^'']{1,100}'' (?:item|type) ''(?<name>[^'']{1,100})'' not defined|item ''(?<item>[^'']{1,100})'' in bucket ''[^'']{1,100}'' is not defined|:\d+ error: parse error at ''|crushtool: unable to decode |Failed to parse crushmap: /'
    hints:
      - "' not defined"
      - "' is not defined"
      - " error: parse error at '"
      - 'crushtool: unable to decode'
      - Failed to parse crushmap
    says: a CRUSH map is refused ({name}{item})
    symptom: The command is refused; nothing has changed.
    meaning: 'Not defined: the name is misspelt, or its bucket stands below the place that uses it. Parse error: the line that is named may be only the start of the block with the slip. Decode, parse crushmap: text was given where the compiled map belongs.'
    now:
      - '`ceph osd getcrushmap -o map`; `crushtool -d map -o map.txt`; edit; `crushtool -c map.txt -o new`'
      - '`crushtool -i new --test --show-bad-mappings` before `ceph osd setcrushmap -i new`, which may move much data'
    prevent: Prefer the `ceph osd crush` commands.
    source: 'Ceph: src/crush/CrushCompiler.cc, src/tools/crushtool.cc; seen with Ceph 18.2.7'
    audit: [SU11]
    matches:
      - 2026-11-21T12:03:04.123456789Z in rule 'replicated_rule' item 'ssd' not defined
      - 2026-11-21T12:03:04.123456789Z item 'osd.9' in bucket 'ctl1' is not defined
      - "2026-11-21T12:03:04.123456789Z /tmp/c2:50 error: parse error at '# rules'"
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Failed to parse crushmap: bad magic number: Malformed input [buffer:3]'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z NameError: name 'ssd' is not defined"

  - id: ceph.not-in-crush-map
    severity: warning
    layer: storage
    title: The CRUSH map has no such OSD or bucket
    pattern: '/device ''(?<name>[\w./@:+-]{1,120})'' does not appear in the crush map|Error ENOENT: item \S{1,200} does not exist/'
    hints: [does not appear in the crush map, 'ENOENT: item ']
    says: 'the CRUSH map has no such OSD or bucket: {name}'
    symptom: The command does nothing.
    meaning: 'The name is misspelt, or the OSD has never started: it enters itself at its first start, unless `osd_crush_update_on_start` is off.'
    now:
      - '`ceph osd tree`; a bucket: `ceph osd crush add-bucket NAME host`; an OSD: `ceph osd crush add osd.ID WEIGHT host=HOST`'
    prevent: Let OSDs enter themselves.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error ENOENT: device 'osd.9' does not appear in the crush map"
      - '2026-11-21T12:03:04.123456789Z Error ENOENT: item ceph9 does not exist'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z reweighted item id 3 name 'osd.3' to 1 in crush map

  - id: ceph.bucket-command-refused
    severity: warning
    layer: storage
    title: A command names a root or type that the CRUSH map lacks
    pattern: '/Error ENOENT: root item (?<root>\S{1,100}) does not exist|Error EINVAL: (?:unknown type (?<type>[\w-]{1,40})$|type ''(?<other>[\w-]{1,40})'' does not exist)/'
    hints: ['ENOENT: root item ', 'EINVAL: unknown type ', "EINVAL: type '"]
    says: the CRUSH map has no root or type {root}{type}{other}
    symptom: The command is refused; nothing has changed.
    meaning: 'It is misspelt, or the words stand in another order. The usual root is default; the types are osd, host, chassis, rack, row, room, datacenter and a few more. A device class is no root: `ceph osd crush rule create-replicated NAME default host ssd`.'
    now:
      - '`ceph osd crush tree`; `ceph osd crush rule create-replicated NAME default host [CLASS]`; `ceph osd crush add-bucket NAME rack`'
    prevent: Make buckets before their rules.
    source: 'Ceph: src/crush/CrushWrapper.cc, src/mon/OSDMonitor.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error ENOENT: root item nope does not exist'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: unknown type node'
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: type 'shelf' does not exist"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: unknown cap type 'rgw'"

  - id: ceph.bucket-not-empty
    severity: warning
    layer: storage
    title: Ceph does not remove what still holds something
    pattern: '/^Error ENOTEMPTY: \(39\) Directory not empty/'
    hints: ['Error ENOTEMPTY: (39)']
    says: what was to be removed is not empty
    symptom: The command is refused; nothing has changed.
    meaning: 'After `ceph osd crush rm`: the host or rack still has OSDs or buckets in it.'
    now:
      - '`ceph osd tree`; move them away with `ceph osd crush move`, or drain and remove the OSDs first'
    prevent: Remove from the leaves upward.
    source: 'Ceph: src/crush/CrushWrapper.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error ENOTEMPTY: (39) Directory not empty'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z rmdir: Directory not empty'

  - id: ceph.orphan-in-map
    severity: info
    layer: storage
    title: The CRUSH map has an OSD that no longer exists
    pattern: /osds exist in the crush map but not in the osdmap|osd\.\d{1,5} {1,40}DNE {1,20}0/
    hints: [exist in the crush map but not in the osdmap, '   DNE  ']
    says: the CRUSH map has an OSD that no longer exists
    symptom: A row "DNE" in `ceph osd tree`; its weight still counts for its host.
    meaning: It was removed with `ceph osd rm` alone.
    now:
      - '`ceph osd crush remove osd.ID`; `ceph auth del osd.ID`. Some data moves'
    prevent: Retire an OSD completely, with its CRUSH entry, key and id.
    source: 'Ceph 18.2: messages of ceph-osd; Ceph 16.2: messages of ceph-fuse'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] OSD_ORPHAN: 1 osds exist in the crush map but not in the osdmap'
      - 2026-11-21T12:03:04.123456789Z  3    hdd  0.09769          osd.3      DNE         0
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z  3    hdd  0.09769          osd.3      up   1.00000  1.00000

  - id: ceph.osd-without-weight
    severity: warning
    layer: storage
    title: An OSD has the weight 0
    pattern: /^\s{0,4}\d{1,5}\s{1,12}(?:(?:hdd|ssd|nvme) {1,12})?0\s{2,40}(?<osd>osd\.\d{1,5})\s{1,40}up\s{1,12}1/
    hints: ['  osd.', '	osd.']
    says: 'an OSD has the weight 0: {osd}'
    symptom: It gets no data; when all are so, no group becomes active.
    meaning: Disks under about 10 GB got no weight in old releases. Else `osd_crush_initial_weight` is 0, or the OSD is being drained.
    now:
      - 'Unless it is being drained: `ceph osd crush reweight osd.ID WEIGHT`, its size in TiB. Data moves to it'
    prevent: Disks of 10 GB and more, also in tests.
    source: 'Ceph 16.2: messages of ceph-fuse; Ceph 18.2: `ceph osd tree`; option osd_crush_initial_weight'
    matches:
      - 2026-11-21T12:03:04.123456789Z  2    hdd        0          osd.2       up   1.00000  1.00000
      - 2026-11-21T12:03:04.123456789Z 0	0			osd.0	up	1
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z  2    hdd  0.09760          osd.2       up   1.00000  1.00000

  - id: ceph.rule-refused
    severity: warning
    layer: storage
    title: A CRUSH rule, class or profile is missing or in use
    pattern: '/Error E[A-Z]{3,6}: (?:(?:specified|crush) rule \S{1,80} (?:does(?: not|n''t) exist|(?:\(\d+\) |\d+ )?is in use)|device class \S{1,40} does not exist|will not override erasure code profile|cannot determine the erasure code plugin)/'
    hints:
      - 'specified rule '
      - ': crush rule '
      - ': device class '
      - will not override erasure
      - determine the erasure code plugin
    says: a command about the placement of data is refused
    symptom: The pool or rule is not made or changed.
    meaning: A class exists only when an OSD has it. A rule or profile must be made before its pool. A rule that a pool uses cannot be removed, and k and m of a pool never change.
    now:
      - '`ceph osd crush rule ls`; `ceph osd crush class ls`; `ceph osd erasure-code-profile ls`; `ceph osd pool ls detail`'
      - 'Wrong class: `ceph osd crush rm-device-class osd.N`, then `ceph osd crush set-device-class ssd osd.N`'
    prevent: Make OSDs first, then rules, then pools.
    source: measured with Ceph 18.2
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: device class ssd does not exist'
      - '2026-11-21T12:03:04.123456789Z Error EBUSY: crush rule fast (1) is in use'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 3 crush_rule to fast

  - id: ceph.erasure-profile-wrong
    severity: warning
    layer: storage
    title: A profile for erasure coding is refused
    pattern: '/Error EINVAL: (?<why>[km]=-?\d+ must be >= \d)|Error EIO: load dlopen\(\S{1,200}\/libec_(?<plugin>\w{1,40})\.so/'
    hints: [' must be >= ', 'Error EIO: load dlopen(']
    says: 'a profile for erasure coding is refused: {why}{plugin}'
    symptom: The command is refused; nothing has changed.
    meaning: k is the number of parts with data, at least 2; m the number that may be lost, at least 1. Or `plugin` is misspelt or not installed on the monitor.
    now:
      - '`ceph osd erasure-code-profile set NAME k=4 m=2 crush-failure-domain=host`; that needs k + m hosts'
    prevent: Leave `plugin` at its default.
    source: 'Ceph: src/erasure-code/ErasureCode.cc, ErasureCodePlugin.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: k=1 must be >= 2'
      - '2026-11-21T12:03:04.123456789Z Error EIO: load dlopen(/usr/lib/ceph/erasure-code/libec_foo.so): cannot open shared object file'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: count must be >= 1'

  - id: ceph.profile-in-use
    severity: warning
    layer: storage
    title: Pools use this erasure code profile
    pattern: /pool\(s\) are using the erasure code profile/
    hints: [pool(s) are using the erasure code profile]
    says: pools use this erasure code profile
    symptom: The profile is not removed.
    meaning: A profile stays as long as a pool that was made with it.
    now:
      - '`ceph osd pool ls detail`; make a new profile under another name'
    prevent: A profile for each layout.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EBUSY: ec pool(s) are using the erasure code profile 'k4m2'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z erasure-code-profile k4m2 does not exist

  - id: ceph.erasure-size-fixed
    severity: warning
    layer: storage
    title: The size of an erasure-coded pool cannot change
    pattern: /can not change the size of an erasure-coded pool/
    hints: [can not change the size of an erasure-coded pool]
    says: the size of an erasure-coded pool cannot change
    symptom: The pool stays as it is.
    meaning: Its size is k + m of the profile that it was made with.
    now:
      - Make a new pool with another profile and copy the data. Do not overwrite the profile of a pool that exists
    prevent: Choose k and m for the number of hosts.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error ENOTSUP: can not change the size of an erasure-coded pool'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 3 size to 3

  - id: ceph.erasure-pool-for-images
    severity: warning
    layer: storage
    title: An erasure-coded pool cannot hold images as it is
    pattern: /pool missing required overwrite support/
    hints: [missing required overwrite support]
    says: the pool does not take overwrites
    symptom: No volume or image can be made in it.
    meaning: 'An erasure-coded pool needs `allow_ec_overwrites`, and holds only the data: the image itself must be in a replicated pool.'
    now:
      - '`ceph osd pool set POOL allow_ec_overwrites true`; name a replicated pool in OpenStack, and this one as `rbd_default_data_pool` of the client in ceph.conf'
    prevent: Give the key caps for both pools.
    source: 'Ceph: src/librbd/image/ValidatePoolRequest.cc; manual: Erasure coding with overwrites'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 librbd::image::ValidatePoolRequest: handle_overwrite_rbd_info: pool missing required overwrite support'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z set pool 4 allow_ec_overwrites to true

  - id: ceph.erasure-pool-for-files
    severity: warning
    layer: storage
    title: CephFS does not take this erasure-coded pool
    pattern: /for CephFS metadata is not permitted|is an erasure-coded pool, with no overwrite support|EC pool for the default data pool is discouraged/
    hints:
      - for CephFS metadata is not permitted
      - is an erasure-coded pool, with no overwrite support
      - EC pool for the default data pool is discouraged
    says: CephFS does not take this erasure-coded pool
    symptom: The file system is not made.
    meaning: Metadata needs a replicated pool, and the first data pool should be one too. Further data pools may be erasure-coded when they allow overwrites.
    now:
      - Make it with two replicated pools; then `ceph osd pool set POOL allow_ec_overwrites true` (for good) and `ceph fs add_data_pool FS POOL`
    prevent: Give directories the second pool by their layout.
    source: 'Ceph 18.2: messages of ceph-mon'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: pool 'ec' (id '7') is an erasure-coded pool. Use of erasure-coded pools for CephFS metadata is not permitted"
      - "2026-11-21T12:03:04.123456789Z Error EINVAL: pool 'ec' (id '7') is an erasure-coded pool, with no overwrite support"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z added data pool 7 to fsmap
