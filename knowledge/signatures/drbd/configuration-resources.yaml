# Hosts, volumes and options of a DRBD resource that do not fit.

signatures:
  - id: drbd.not-for-this-host
    severity: warning
    layer: storage
    title: drbdadm finds no resource for this host, or not the named one
    pattern: '/''(?<resource>[^'']+)'' not defined in your config \(for this host\)|^no resources defined!|DRBD resource (?<other>\S{1,100}) not found in configuration file|missing section ''on \S{1,100} \{|ignored, since this host \(\S{1,100}\) is not mentioned with an ''on'' keyword|no normal resources defined for this host|DRBD resources: ?no resources defined!|a host sections \(''on \S{1,100} \{ \.\.\. \}''\) is missing/'
    hints:
      - is not mentioned with an 'on'
      - no normal resources defined
      - not defined in your config
      - no resources defined!
      - ' not found in configuration file'
      - "missing section 'on "
      - "a host sections ('on "
    says: drbdadm finds no resource {resource}{other} for this host
    symptom: The resource does not come up on this host.
    meaning: 'Mostly the name after `on` is not what `uname -n` prints, or the resource is called otherwise. "No resources defined": its file is not read, as it does not end in .res, or /etc/drbd.conf or its `include` line is missing.'
    now:
      - '`uname -n; grep -E ''^\s*(resource|on) '' /etc/drbd.d/*.res`'
      - Correct the file on all members; `drbdadm dump RESOURCE && drbdadm up RESOURCE`
    prevent: Change the files when a host is renamed.
    source: 'drbd-utils: user/v9/drbdadm_main.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z a host sections ('on ctl1 { ... }') is missing.
      - 2026-11-21T12:03:04.123456789Z 'data' ignored, since this host (ctl2) is not mentioned with an 'on' keyword.
      - '2026-11-21T12:03:04.123456789Z Starting DRBD resources: no resources defined!'
      - 2026-11-21T12:03:04.123456789Z 	missing section 'on ctl1 { ... }'.
      - 'Nov 21 12:03:04 ctl1 drbd(disk)[812]: ERROR: DRBD resource data not found in configuration file /etc/drbd.conf.'
      - 2026-11-21T12:03:04.123456789Z 'r0' not defined in your config (for this host).
      - 2026-11-21T12:03:04.123456789Z no resources defined!
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z # resource r0 on ctl1: not ignored, not stacked'

  - id: drbd.host-incomplete
    severity: warning
    layer: storage
    title: A host of a DRBD resource lacks a statement
    pattern: '/in resource (?<resource>\S{1,80}), on (?<host>[^{]{1,200}) \{ \.\.\. \}: ''(?<word>[\w-]{1,30})'' keyword missing/'
    hints: ["' keyword missing"]
    says: '{host} has no {word} in the DRBD resource {resource}'
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: 'Each host needs device, disk, meta-disk and address, in its own section or in the resource. drbdadm makes up node-ids only for exactly two hosts that both have an address and neither a node-id: so it also asks for node-id when an address or the second host is missing.'
    now:
      - Correct it, and copy the file to all members
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdadm_postparse.c; seen with drbdadm 9.22'
    audit: [DR06]
    matches:
      - "2026-11-21T12:03:04.123456789Z /etc/drbd.d/r0.res:5: in resource r0, on ctl1 { ... }: 'node-id' keyword missing."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z /etc/drbd.conf:5: in resource r0, on ctl1 { ... }: volume 1 not defined on ctl2'

  - id: drbd.hosts-do-not-fit
    severity: warning
    layer: storage
    title: A connection of DRBD names a host or address wrongly
    pattern: /named in the connection-mesh|is used for both endpoints|needs to have two endpoints|There are multiple host sections for this node|that has no "address" defined|Missing statement 'host <PEER>|a hostname \("[^"]{1,80}"\) is given|only two 'host' keywords per|connection without a single path/
    hints:
      - named in the connection-mesh
      - is used for both endpoints
      - needs to have two endpoints
      - There are multiple host sections for this node
      - that has no "address" defined
      - Missing statement 'host <PEER>
      - is not a peer, but the local node
      - a hostname ("
      - only two 'host' keywords
      - connection without a single path
    says: a connection of DRBD names a host or address wrongly
    symptom: 'drbdadm refuses the file: the resource does not come up.'
    meaning: Each name in `hosts` or `host` needs one section `on` of exactly that name, with an address of its own.
    now:
      - Correct the file, and copy it to all hosts; `drbdadm dump RES`
    prevent: '`drbdadm dump all` after each change.'
    source: 'drbd-utils 9.22: `drbdadm dump`; user/v9/drbdadm_postparse.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z /etc/drbd.conf:19: in resource r0 a hostname ("ctl9") is given'
      - '2026-11-21T12:03:04.123456789Z /etc/drbd.d/r0.res:0: in resource r0 ipv4:192.0.2.1:7788 is used for both endpoints'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z connection-mesh { hosts a b c; }

  - id: drbd.address-form
    severity: warning
    layer: storage
    title: The address of a DRBD host is not written as numbers with a port
    pattern: '/Parse error: ''[a-z0-9 |]{0,60}<ipv4 address> ?'' expected|\.(?:res|conf):\d+: Parse error: '':'' expected|\.(?:res|conf):\d+: Parse error: ''\['' expected/'
    hints: [<ipv4 address>, "Parse error: ':' expected", "Parse error: '[' expected"]
    says: drbdadm does not take the address
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: '`address` takes no host name and no prefix, needs a port, and for IPv6 the word ipv6 and brackets.'
    now:
      - Write `address 192.0.2.1:7788;` or `address ipv6 [2001:db8::1]:7788;`
    prevent: Run `drbdadm dump all` after each change.
    source: '`drbdadm dump` of drbd-utils 9.22'
    audit: [DR04]
    instead: [drbd.file-syntax]
    matches:
      - "2026-11-21T12:03:04.123456789Z drbd.d/r0.res:14: Parse error: '[' expected,"
      - "2026-11-21T12:03:04.123456789Z drbd.d/data.res:12: Parse error: 'ssocks | sdp | ipv4 | ipv6 | <ipv4 address> ' expected,"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z drbd.d/data.res:7: Parse error: ';' expected,"

  - id: drbd.volumes-unequal
    severity: warning
    layer: storage
    title: The hosts of a DRBD resource do not have the same volumes
    pattern: /volume \d{1,5} (?:not defined on |missing \(present on |must not be implicit on one)|packet received for volume \d{1,5}, which is not configured locally|you must not mix implicit and explicit volumes|There is a reference to a volume \d/
    hints:
      - ' not defined on '
      - ' missing (present on '
      - must not be implicit on one but not the other
      - 'packet received for volume '
      - must not mix implicit and explicit
      - There is a reference to a volume
    says: the hosts of a DRBD resource do not have the same volumes
    symptom: The resource or its new volume does not come up.
    meaning: A volume was added in one `on` section only, or the file was changed or adjusted on one host only.
    now:
      - destructive: <<risk.local-replica>>
        do: Write the same volumes for all hosts, copy the file, run `drbdadm create-md RES/NUMBER` for the new volume only, then `drbdadm adjust RES` on each
    prevent: Volumes in the resource, not in its hosts.
    source: 'drbd-utils: user/v9/drbdadm_postparse.c; DRBD 8.4: drbd_receiver.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z /etc/drbd.conf:5: in resource r0: you must not mix implicit and explicit volumes'
      - '2026-11-21T12:03:04.123456789Z r0.res:9: in resource r0, on b { ... }: volume 1 missing (present on a)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z volume 1 {

  - id: drbd.resync-after-unknown
    severity: warning
    layer: storage
    title: resync-after of DRBD names what does not exist
    pattern: /mentioned in 'resync-after' option is not known|The resync-after minor number is invalid|would cause a resync-after dependency cycle|resync-after contains '/
    hints:
      - mentioned in 'resync-after' option is not known
      - The resync-after minor number is invalid
      - would cause a resync-after dependency cycle
      - resync-after contains '
    says: resync-after of DRBD names what does not exist
    symptom: The command fails, and the resource stays as it is.
    meaning: The other resource was removed, is not up, has several volumes, or waits for this one.
    now:
      - Write `resync-after RESOURCE/VOLUME;` or remove it; `drbdadm adjust all`
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbdadm_postparse.c, drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z 1: Failure: (132) The resync-after minor number is invalid'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z resync-after r0/0;

  - id: drbd.lower-resource-unknown
    severity: warning
    layer: storage
    title: A stacked DRBD resource lies on one that is not defined
    pattern: /in resource \S{1,80}, referenced resource '(?<lower>[^']{1,80})' not defined/
    hints: [referenced resource ']
    says: drbdadm does not know the lower resource {lower}
    symptom: What runs goes on; no resource can be brought up, promoted or changed on this host.
    meaning: The name after `stacked-on-top-of` is misspelt, or the file of that resource is not on this host. The third host needs it too.
    now:
      - '`drbdadm sh-resources`; copy all files to all hosts'
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdadm_postparse.c; seen with drbdadm 9.22'
    matches:
      - "2026-11-21T12:03:04.123456789Z /etc/drbd.d/r0.res:1: in resource up, referenced resource 'r9' not defined."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z resource 'r9' mentioned in 'resync-after' option is not known.

  - id: drbd.protocol-does-not-fit
    severity: warning
    layer: storage
    title: An option of DRBD does not fit its protocol
    pattern: /resource-and-stonith only with prot B or C|pull-ahead only with prot A/
    hints: [resource-and-stonith only with prot B or C, pull-ahead only with prot A]
    says: an option of DRBD does not fit its protocol
    symptom: The command fails, and the resource stays as it is.
    meaning: '`fencing resource-and-stonith` needs protocol B or C; `on-congestion pull-ahead` needs protocol A.'
    now:
      - Correct the file on all hosts; `drbdadm adjust RES`
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z r0: Failure: (155) on-congestion policy pull-ahead only with prot A allowed'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z protocol A;

  - id: drbd.needs-disconnect
    severity: warning
    layer: storage
    title: An option of DRBD cannot be changed in this state
    pattern: /Need to be StandAlone|Can not clear allow_two_primaries as long as|Resource still in use \(delete all minors first\)|Minor still configured \(down it first\)|Prot version 100 required|Can not change (?:verify|csums)-alg while/
    hints:
      - Prot version 100 required
      - '-alg while '
      - Need to be StandAlone
      - Can not clear allow_two_primaries as long as
      - Resource still in use (delete all minors first)
      - Minor still configured (down it first)
    says: an option of DRBD cannot be changed in this state
    symptom: The command fails, and the resource stays as it is.
    meaning: It needs a resource that is disconnected or down, or only one Primary. An algorithm is changed only after the verify run or resync has ended.
    now:
      - 'Need to be StandAlone: `drbdadm disconnect RES`, repeat the command, then `drbdadm connect RES`. With fencing or quorum that can stop writes'
      - 'Else on a Secondary, while the other host is UpToDate: `drbdadm down RES; drbdadm up RES`'
      - Under Pacemaker set maintenance mode first. There is only one current copy meanwhile
    prevent: '`drbdadm status` on all hosts before a change.'
    source: 'drbd-utils: user/v9/drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z r0: Failure: (149) Can not change verify-alg while online verify runs'
      - '2026-11-21T12:03:04.123456789Z r0: Failure: (151) Need to be StandAlone'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z r0 role:Secondary

  - id: drbd.option-refused
    severity: warning
    layer: storage
    title: The kernel refuses an option of DRBD
    pattern: '/Failure: \(\d+\) (?<why>The ''[\w-]{1,30}'' you specified is not known|Protocol C required|Resize not allowed during resync)/'
    hints: [you specified is not known, Protocol C required, Resize not allowed during]
    says: 'DRBD refuses: {why}'
    symptom: The hosts do not connect, or the change is not made.
    meaning: The algorithm is misspelt, or its module is not loaded. Two primaries need `protocol C`. A resize must wait for the end of the resync.
    now:
      - '`grep ^name /proc/crypto`: sha256 and crc32c are usual'
      - Correct the file on both hosts; `drbdadm adjust RESOURCE`
    prevent: Run `drbdadm dump all` after each change.
    source: 'drbd-utils: user/v9/drbdsetup.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z data: Failure: (139) Protocol C required'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z protocol C;

  - id: drbd.algorithm-missing
    severity: warning
    layer: storage
    title: The kernel has no such digest as DRBD is told to use
    pattern: /(?:VERIFY|CSUMS)AlgNot(?:Avail|Digest)|failed to allocate (?<name>[\w()-]{1,40}) for (?:verify|csums|integrity|hmac)\b|Can not allocate "(?<other>[^"]{1,40})" as [\w-]{1,20}-alg|-alg' you specified is not a digest/
    hints:
      - AlgNotAvail
      - AlgNotDigest
      - ' for verify'
      - ' for csums'
      - ' for integrity'
      - ' for hmac'
      - Can not allocate "
      - you specified is not a digest
    says: the kernel does not give DRBD the digest {name}{other}
    symptom: The connection is not set up, or the change is not made.
    meaning: '`verify-alg` (VERIFY), `csums-alg` (CSUMS), `data-integrity-alg` or `cram-hmac-alg` names an algorithm that this kernel lacks: a newer kernel dropped it (crct10dif), its module is not loaded, FIPS mode forbids it (md5), or it is misspelt.'
    now:
      - '`grep ^name /proc/crypto` on all hosts; take one that all have, such as crc32c or sha256'
      - Correct the file on all hosts, then `drbdadm adjust RESOURCE`; under LINSTOR change the option there
    prevent: Check the algorithms before an upgrade of the kernel.
    source: 'drbd-utils: user/v9/drbdsetup.c; DRBD: drbd/drbd_nl.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z r0: Failure: (146) VERIFYAlgNotAvail'
      - '2026-11-21T12:03:04.123456789Z r0: Failure: (144) CSUMSAlgNotAvail'
      - 2026-11-21T12:03:04.123456789Z failed to allocate crct10dif for verify
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z failed to allocate memory for verifying
