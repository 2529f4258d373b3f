# Files of DRBD that drbdadm cannot parse.

signatures:
  - id: drbd.file-syntax
    vague: true
    severity: warning
    layer: storage
    title: drbdadm cannot parse its configuration
    pattern: '/(?<file>[\w./-]{1,200}\.(?:res|conf):\d+): Parse error: ''(?!a syncer|:''|[a-z0-9 |]{0,60}<ipv4)|Use explicit ''connection'' sections|BAD LUCK, equal hashes/'
    hints: [": Parse error: '", Use explicit 'connection' sections, 'BAD LUCK, equal hashes']
    says: drbdadm objects to its files ({file})
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: 'A semicolon, brace or name is missing at or above that line, or the keyword belongs to another release or section. Three hosts need a connection-mesh. Equal hashes: both hosts have the same `address`.'
    now:
      - '`drbdadm dump all` names the place; `drbdadm --version` the releases of tools and module'
      - Correct it, and copy the file to all members
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdadm_parser.c, user/v84/drbdadm_parser.c; https://github.com/LINBIT/drbd/issues/81'
    matches:
      - 2026-11-21T12:03:04.123456789Z BAD LUCK, equal hashes
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:1: Parse error: 'TK_STRING' expected,"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z # defined at /etc/drbd.d/r0.res:1'

  - id: drbd.statement-not-ended
    severity: warning
    layer: storage
    title: A statement of DRBD goes on where drbdadm expects its end
    pattern: '/(?<file>[\w./-]{1,200}\.(?:res|conf):\d+): Parse error: ''(?:minor \| |TK_STRING \| '')?;''{1,2} expected/'
    hints: [;' expected, ;'' expected]
    says: drbdadm expects a ; at {file}
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: 'Mostly the ; at the end of the line before is missing. Else the value is more than one word: it has an =, a comma or a blank before its unit, stands in single or curly quotes, or is a secret or command without double quotes.'
    now:
      - Look at that line and the one before; `but got` shows the first word too many
      - Correct it, and copy the file to all members
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdadm_parser.c; seen with drbdadm 9.22'
    audit: [DR01, DR20]
    instead: [drbd.file-syntax]
    matches:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:4: Parse error: ';' expected,"
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:7: Parse error: 'minor | ;' expected,"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:8: Parse error: ':' expected,"

  - id: drbd.outside-any-section
    severity: warning
    layer: storage
    title: A file of DRBD has something outside of its sections
    pattern: '/(?<file>[\w./-]{1,200}\.(?:res|conf):\d+): Parse error: ''global \| common \| resource/'
    hints: ["Parse error: 'global | common"]
    says: drbdadm finds no section beginning at {file}
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: 'A } too many has closed the resource early, or net, disk or on stands outside of `resource` and `common`. Or it is a comment that does not begin with #, or a byte order mark in line 1.'
    now:
      - Count the braces above that line
      - Correct it, and copy the file to all members
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdadm_parser.c; seen with drbdadm 9.22'
    instead: [drbd.file-syntax]
    matches:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:18: Parse error: 'global | common | resource | skip | include |"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:4: Parse error: ';' expected,"

  - id: drbd.word-not-of-section
    severity: warning
    layer: storage
    title: A word is no option of its section in a file of DRBD
    pattern: '/(?<file>[\w./-]{1,200}\.(?:res|conf):\d+): Parse error: ''(?:an option keyword|protocol \| on|disk \| device|resync-rate \| c-plan|pri-on-incon-degr \||hosts \| net)/'
    hints:
      - "Parse error: 'an option keyword"
      - "Parse error: 'protocol | on"
      - "Parse error: 'disk | device"
      - "Parse error: 'resync-rate |"
      - "Parse error: 'pri-on-incon"
      - "Parse error: 'hosts | net"
    says: drbdadm does not take the word at {file}
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: The word after `but got` is misspelt, belongs into another section, or is of another release of DRBD. If it is `on` or `resource`, a } is missing above; if it is `;`, one stands behind a }. The list of expected words may be incomplete.
    now:
      - '`hastack audit /etc/drbd.d` names the section of the word; `drbdadm --version` the release'
      - Correct it, and copy the file to all members
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdadm_parser.c; seen with drbdadm 9.22'
    audit: [DR02, DR19, ST33]
    instead: [drbd.file-syntax]
    vague: true
    matches:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:7: Parse error: 'disk | device | address | meta-disk | flexible-meta-disk' expected,"
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:4: Parse error: 'an option keyword' expected,"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:3: Parse error: 'a syncer option keyword' expected,"

  - id: drbd.said-twice
    severity: warning
    layer: storage
    title: Something stands twice in the files of DRBD
    pattern: '/\.(?:res|conf):\d+: conflicting use of (?<what>[\w -]{1,40} ''[^'']{1,120}'')|ambiguous inheritance for option (?<option>"[\w-]{1,40}")|in resource \S{1,80}\s+\S{1,80} is also used \S{1,200}:\d+ \(resource/'
    hints: ['conflicting use of ', ambiguous inheritance for option, ' is also used ']
    says: drbdadm finds {what}{option} twice
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: Mostly a file was copied, and name, port, minor or disk were not changed, or the copy still ends in .res. `global` and `common` are in global_common.conf already. Within a resource each section and statement may stand once; each host needs its own node-id.
    now:
      - '`first used here` names the other place; `ls /etc/drbd.d`'
      - Correct it, and copy the file to all members
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdadm_parser.c, drbdadm_postparse.c; seen with drbdadm 9.22'
    audit: [ST21, ST34, DR07, DR21]
    matches:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r1.res:5: conflicting use of IP '10.0.0.11:7788' ..."
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:3: conflicting use of net section 'r0:net' ..."
      - '2026-11-21T12:03:04.123456789Z /etc/drbd.d/r0.res:1: in resource r0, ambiguous inheritance for option "timeout".'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:4: Parse error: ';' expected,"

  - id: drbd.skip-not-closed
    severity: warning
    layer: storage
    title: A skip in a file of DRBD never ends
    pattern: /reached eof while parsing this skip block/
    hints: [while parsing this skip block]
    says: a skip of drbd.conf has no end
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: '`skip` passes over everything up to the end of the next block in braces. A } is missing or stands behind a #, or skip was put before a single line.'
    now:
      - 'Close the block, or put # before each line'
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdadm_parser.c; seen with drbdadm 9.22'
    audit: [DR27]
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd.d/r0.res:1: reached eof while parsing this skip block.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z # skip block'

  - id: drbd.global-too-late
    severity: warning
    layer: storage
    title: The section global of DRBD stands behind a resource
    pattern: /You should put the global \{\} section/
    hints: ['You should put the global {} section']
    says: the section global of DRBD stands behind a resource
    symptom: drbdadm refuses all resources.
    meaning: drbd.conf includes the resources before global_common.conf, or a resource file has a `global` of its own.
    now:
      - Keep `global` in global_common.conf only, and include that file first
    prevent: '`drbdadm dump all` after each change.'
    source: 'drbd-utils 9.22: `drbdadm dump`'
    matches:
      - '2026-11-21T12:03:04.123456789Z drbd.d/r1.res:1: You should put the global {} section'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z global { usage-count no; }

  - id: drbd.include-empty
    severity: warning
    layer: storage
    title: An include of DRBD finds no file
    pattern: /no match for include pattern/
    hints: [no match for include pattern]
    says: an include of DRBD finds no file
    symptom: drbdadm knows no resource.
    meaning: The resource file is in another directory, or does not end in .res.
    now:
      - '`ls /etc/drbd.d; grep include /etc/drbd.conf`'
    prevent: One file NAME.res for each resource, on all hosts.
    source: 'drbd-utils: user/v9/drbdadm_parser.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z /etc/drbd.conf:3: no match for include pattern 'drbd.d/*.res'."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z include "drbd.d/*.res";

  - id: drbd.device-line
    severity: warning
    layer: storage
    title: device, volume or include is wrong in a file of DRBD
    pattern: '/(?<why>device name must start with \/dev\/drbd|no minor given nor device name contains a minor number|explicit minor number must match with device name|mixing explicit and implicit volumes is not allowed)|\.(?:res|conf):\d+: Failed to open include file ''(?<file>[^'']{1,200})''|Failed to open template file ''/'
    hints:
      - device name must start with
      - no minor given nor
      - explicit minor number must
      - mixing explicit and implicit volumes
      - Failed to open include file
      - Failed to open template file
    says: 'drbdadm refuses a device, a volume or an included file: {why}{file}'
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: '`device` is what DRBD makes, /dev/drbd0; the partition belongs after `disk`. Beside a section `volume`, device, disk and meta-disk must all stand in volumes. A name of your own begins with /dev/drbd_ and needs `minor N`. An included file or template must exist.'
    now:
      - Write `device /dev/drbd0; disk /dev/PARTITION; meta-disk internal;`
    prevent: Run `drbdadm dump all` after each change.
    source: '`drbdadm dump` of drbd-utils 9.22'
    audit: [DR05]
    matches:
      - "2026-11-21T12:03:04.123456789Z /etc/drbd.d/r0.res:2: Failed to open template file 'none.conf'."
      - '2026-11-21T12:03:04.123456789Z drbd.d/data.res:10: device name must start with /dev/drbd'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z device /dev/drbd0;

  - id: drbd.value-refused
    severity: warning
    layer: storage
    title: drbdadm refuses a value
    pattern: '/(?<file>[\w./-]{1,200}:\d+): (?:Parse error: while parsing value|[\w-]{1,30} \S{1,20} => \S{1,20} out of range \[)/'
    hints: ['Parse error: while parsing value', ' out of range [']
    says: drbdadm refuses the value at {file}
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: 'The next lines name the option and what it takes. Switches are yes or no, sizes end in K, M or G without B, and each after-sb option has values of its own. No = stands before a value. Too big: rates end at 4G and are bytes a second, buffers at 10M, a secret at 63 characters.'
    now:
      - Correct the line, and copy the file to all members
    prevent: Run `drbdadm dump all` after each change.
    source: '`drbdadm dump` of drbd-utils 9.22'
    audit: [DR03, DR20, DR22]
    matches:
      - "2026-11-21T12:03:04.123456789Z drbd.d/data.res:7: Parse error: while parsing value ('40MB')"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z drbd.d/data.res:7: Parse error: ';' expected,"

  - id: drbd.syntax-of-8
    severity: warning
    layer: storage
    title: An option of DRBD stands where this release does not take it
    pattern: '/Parse error: ''a syncer option keyword'' expected|\bbut got ''(?<word>rate|fencing|syncer|use-bmbv|max-bio-bvecs|unplug-watermark|no-disk-(?:barrier|flushes))''/'
    hints:
      - a syncer option keyword
      - but got 'rate'
      - but got 'fencing'
      - but got 'syncer'
      - but got 'no-disk-
      - but got 'use-bmbv'
      - but got 'max-bio-bvecs'
      - but got 'unplug-watermark'
    says: 'drbdadm does not take an option at this place: {word}'
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: 'Mostly DRBD 9 is given the options of an old guide. `syncer { rate }` is now `resync-rate` in disk. `fencing` stands in disk for DRBD 8.4 and in net for 9. Without a module the tools take the file for one of 9. use-bmbv, max-bio-bvecs and unplug-watermark are gone: remove them.'
    now:
      - Write `disk { resync-rate 100M; }`; move `fencing`
      - '`modprobe drbd; cat /proc/drbd`: the release'
    prevent: Run `drbdadm dump all` after each change.
    source: '`drbdadm dump` of drbd-utils 9.22'
    audit: [DR08]
    matches:
      - 2026-11-21T12:03:04.123456789Z but got 'unplug-watermark'
      - "2026-11-21T12:03:04.123456789Z drbd.d/data.res:2: Parse error: 'a syncer option keyword' expected,"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z but got 'max_buffers'
      - 2026-11-21T12:03:04.123456789Z 	but got 'net' (TK 262)

  - id: drbd.keyword-of-9
    severity: warning
    layer: storage
    title: drbdadm refuses a keyword of DRBD 9
    pattern: /\bbut got '(?<word>quorum(?:-minimum-redundancy)?|on-no-quorum|on-suspended-primary-outdated|auto-promote(?:-timeout)?|peer-ack-(?:window|delay)|twopc-(?:retry-)?timeout|max-io-depth|node-id|connection-mesh)'/
    hints: [but got ']
    says: '`{word}` is refused: only DRBD 9 has it'
    symptom: No resource can be brought up or changed on this host.
    meaning: With the kernel module 8.4 loaded, tools of release 9 too read the file as 8.4 does. With module 9, the word stands in the wrong section or a semicolon is missing before it.
    now:
      - '`cat /proc/drbd` shows the release of the loaded module'
      - '8.4: install the module of DRBD 9 and load it while no resource is up, or remove the keyword'
    prevent: Look at `modinfo -F version drbd` after each update of the kernel.
    source: 'drbd-utils: user/v84/config_flags.c, user/v9/config_flags.c; https://github.com/LINBIT/drbd/issues/117'
    matches:
      - "Nov 21 12:03:04 ctl1 drbd[7]: \tbut got 'quorum'"
      - "Nov 21 12:03:04 ctl1 drbd[7]: \tbut got 'auto-promote'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 drbd[7]: \tbut got 'protocl'"
