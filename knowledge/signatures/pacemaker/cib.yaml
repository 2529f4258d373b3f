# Storing, validating and changing the CIB of Pacemaker.

signatures:
  - id: pacemaker.cib-not-written
    severity: warning
    layer: cluster
    title: Pacemaker cannot write the CIB to its disk
    pattern: /Disabling (?:CIB )?disk writes (?:after (?:write )?failure|and continuing)/
    hints: [Disabling disk writes, Disabling CIB disk writes]
    says: the CIB is kept in memory only
    symptom: Changes are lost when all members restart.
    meaning: /var/lib/pacemaker is full or read-only, or its files do not belong to hacluster, as after a copy by root.
    now:
      - '`df /var/lib/pacemaker; chown -R hacluster:haclient /var/lib/pacemaker`'
      - Restart Pacemaker on this member; that stops or moves its resources
    prevent: Change the CIB by its tools only.
    source: 'Pacemaker: daemons/based/based_io.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-based[2210]:  error: Disabling disk writes and continuing'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-based[2210]:  info: (Re)enabling disk writes'

  - id: pacemaker.cib-not-writable
    severity: critical
    layer: cluster
    title: Pacemaker may not write its files
    pattern: /(?<path>\/\S{1,200}) must be owned and writable by either user|Terminating due to bad permissions on (?<directory>\/\S{1,200})|Bad permissions on \/\S{1,200}\. Terminating/
    hints:
      - Bad permissions on /
      - must be owned and writable by either user
      - Terminating due to bad permissions on
    says: Pacemaker may not write {path}{directory}
    symptom: Pacemaker does not come up on this host.
    meaning: 'The file or directory belongs to root: it was copied, restored or edited as root. Or hacluster has another number than on the host that it came from.'
    now:
      - '`chown -R hacluster:haclient /var/lib/pacemaker; systemctl restart pacemaker`'
    prevent: Restore with `pcs config restore` or `cibadmin --replace`, not by copying files.
    source: 'Pacemaker: lib/common/io.c, daemons/based/pacemaker-based.c; seen with Pacemaker 3.0.0'
    programs: /based|cib|pacemaker/
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Bad permissions on /var/lib/pacemaker/cib. Terminating'
      - 'Dec 27 13:02:12 ctl1 pacemaker-based[58]: error: /var/lib/pacemaker/cib/cib.xml must be owned and writable by either user hacluster or group haclient'
    nearMisses:
      - 'Dec 27 13:02:12 ctl1 pacemaker-based[58]: info: Wrote version 0.18.0 of the CIB to disk'

  - id: pacemaker.cib-file-changed
    severity: warning
    layer: cluster
    title: Pacemaker does not trust its stored configuration
    pattern: '/Digest comparison failed: expected |(?<path>\/var\/lib\/\S{1,100}) must be owned and r\/w by (?:user|group)|cib\.xml was manually modified while|Checksum of \S{1,100}cib\S{0,20} failed/'
    hints:
      - was manually modified while
      - 'Checksum of '
      - Digest comparison failed
      - must be owned and r/w by
    says: cib.xml is not usable ({path})
    symptom: The host starts with an older or empty configuration, until another member gives it the current one.
    meaning: cib.xml was edited or copied by hand and no longer fits cib.xml.sig, belongs to root, or was cut by a full disk.
    now:
      - '`ls -l /var/lib/pacemaker/cib`; `chown -R hacluster:haclient /var/lib/pacemaker`'
      - To load an edited file, save the present state (`cibadmin --query > COPY`); resources that the file lacks are stopped. Then `cibadmin --replace --scope configuration --xml-file FILE`
    prevent: Never edit cib.xml; use pcs, crm or cibadmin.
    source: 'Pacemaker: daemons/based/based_io.c, lib/common/digest.c, lib/common/io.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: /var/lib/pacemaker/cib/cib.xml was manually modified while the cluster was active!'
      - 'Nov 21 12:03:04 ctl1 pacemaker-based[812]: error: Digest comparison failed: expected 0a1b, calculated 2c3d'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-based[812]: warning: Primary configuration corrupt or unusable, trying backups in /var/lib/pacemaker/cib'

  - id: pacemaker.started-empty
    severity: warning
    layer: cluster
    title: Pacemaker found no usable configuration on this host
    pattern: /Continuing with an empty configuration|Primary configuration corrupt or unusable|Archived unusable file /
    hints:
      - Continuing with an empty configuration
      - Primary configuration corrupt or unusable
      - 'Archived unusable file '
    says: Pacemaker found no usable configuration on this host
    symptom: Resources are missing until a member with the configuration is there.
    meaning: At the very first start that is ordinary. Else cib.xml was removed, edited by hand so that it no longer fits cib.xml.sig, or cut by a full disk; or /var/lib/pacemaker is not kept, as in a container.
    now:
      - 'Change nothing here: a member that joins takes the newer configuration from the others'
      - 'No member has it: copy /var/lib/pacemaker/cib aside; its cib-NUMBER.raw are earlier states, to be loaded with `cibadmin --replace --scope configuration --xml-file FILE`. That replaces the whole configuration, and resources start at once'
    prevent: Never edit cib.xml; keep a `pcs config backup`.
    source: 'Pacemaker: daemons/based/based_io.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: warning: Primary configuration corrupt or unusable, trying backups in /var/lib/pacemaker/cib'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: info: Reading cluster configuration file /var/lib/pacemaker/cib/cib.xml'

  - id: pacemaker.cib-invalid
    severity: warning
    layer: cluster
    title: Pacemaker's configuration does not pass its check
    pattern: /CIB did not pass (?:DTD\/)?schema validation|(?:Configuration|CIB) does not validate/i
    hints: ['CIB did not pass ', does not validate]
    programs: /pacemaker|pengine|schedulerd|cib|based/
    says: Pacemaker's configuration does not pass its check
    symptom: Changes are refused, or parts of it ignored.
    meaning: 'crm_verify says "schema validation" after any error, also when only a fence device is missing: the lines before it tell which. Else it was edited as XML, or written by another release.'
    now:
      - '`crm_verify -LV`: where'
      - '`pcs cluster cib-upgrade`'
    prevent: pcs or crmsh in place of XML.
    source: 'Pacemaker: lib/pacemaker/pcmk_scheduler.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: main: CIB did not pass DTD/schema validation'
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: error: CIB did not pass schema validation'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: info: CIB passed schema validation'

  - id: pacemaker.check-finds-errors
    severity: warning
    layer: cluster
    title: crm_verify finds errors in the configuration
    pattern: '/Errors found during check: config not valid/'
    hints: [Errors found during check]
    says: crm_verify finds errors
    symptom: Resources may not start.
    meaning: On a new cluster mostly fencing is on (`stonith-enabled`) and no device is defined. Else a constraint names what does not exist, or a value is wrong.
    now:
      - '`crm_verify -LV` names them'
    prevent: Set up fencing first.
    source: 'Pacemaker 2.1: messages of crm_verify'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Errors found during check: config not valid'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Warnings found during check: config may not be valid'

  - id: pacemaker.schema-details
    severity: warning
    layer: cluster
    title: An element of the configuration does not fit the schema of Pacemaker
    pattern: '/Relax-NG validity error : (?:Element (?:primitive|resources|constraints|configuration|cib|clone|group|op) (?:failed to validate|has extra content)|Extra element (?:operations|instance_attributes|meta_attributes|constraints) in interleave)/'
    hints: [Relax-NG validity error]
    says: an element does not fit the schema of Pacemaker
    symptom: The change is refused, or the file is not read.
    meaning: The lines name the elements around the fault, seldom the fault. Mostly an operation has an attribute that does not exist or an `on-fail` or `role` that is none, an id is missing or doubled, or the element is of another release (`master`).
    now:
      - '`crm_verify -VV -x FILE`; look into the innermost element that is named, and take the last change back'
    prevent: Change the configuration with pcs or crmsh, which check first.
    source: 'Pacemaker: xml/resources-4.0.rng; seen with Pacemaker 3.0.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z Entity: line 1: element operations: Relax-NG validity error : Element primitive failed to validate content'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z guest.xml:3: element devices: Relax-NG validity error : Element domain failed to validate content'

  - id: pacemaker.schema-unusable
    severity: warning
    layer: cluster
    title: The CIB is written for another release of Pacemaker
    pattern: /Cannot upgrade configuration \(claiming |Your current configuration \S{1,40} could not validate with any schema|Did not expect element master there/
    hints:
      - Cannot upgrade configuration (claiming
      - could not validate with any schema
      - Did not expect element master
    says: the CIB does not fit this Pacemaker
    symptom: Changes are refused, or no resource is managed.
    meaning: 'Its validate-with is too old or too new, or it has what was removed: Pacemaker 3 has no <master> and no upstart resources.'
    now:
      - '`cibadmin --query | head -1; crm_verify -L -V`'
      - destructive: <<risk.guard>>
        do: 'Before the upgrade of the packages: `cibadmin --query > cib-copy.xml`, then `cibadmin --upgrade --force`; older members cannot read it afterwards'
    prevent: Upgrade the CIB before each new major release.
    source: 'Pacemaker: lib/common/schemas.c; `crm_verify` of 3.0.0'
    matches:
      - 2026-11-21T12:03:04.123456789Z Did not expect element master there
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Transformed the configuration schema to pacemaker-3.9

  - id: pacemaker.xml-unread
    severity: warning
    layer: cluster
    title: The XML for the cluster cannot be read
    pattern: '/Couldn''t parse input (?:from (?:STDIN|input string|\S{1,200}\.xml)|file: \S{1,200}\.xml)|unable to parse new cib|This tool can only check complete configurations|scope ''[^'']{1,200}'' not present in new cib/'
    hints:
      - "Couldn't parse input from "
      - "Couldn't parse input file: "
      - unable to parse new cib
      - This tool can only check complete configurations
      - not present in new cib
    says: the XML for the cluster cannot be read
    symptom: The command changes nothing.
    meaning: The file is empty, has an open tag, several elements at its top or typographic quotes. Or it is text of crmsh, or only a part where the whole is wanted.
    now:
      - '`xmllint --noout FILE`; start from `pcs cluster cib FILE`, and load text of crmsh with `crm configure load update FILE`'
    prevent: '`pcs config` before a change.'
    source: 'Pacemaker 3.0: `cibadmin --replace`; tools/crm_verify.c; pcs: cluster.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z cibadmin: Couldn't parse input from input string."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Couldn't parse input from the user

  - id: pacemaker.change-refused
    severity: warning
    layer: cluster
    title: Pacemaker refuses a change of its configuration
    pattern: /(?:Call (?:cib_\w+ )?failed|Error performing operation|[Uu]nable to (?:update|push) cib).{0,40}?(?<why>Update does not conform to the configured schema|Update was older than existing configuration|Application of (?:an )?update diff failed)|(?<stale>pushed configuration is older than existing one)/
    hints:
      - does not conform to the configured schema
      - Update was older than existing
      - update diff failed
      - pushed configuration is older
    says: 'the CIB is not changed: {why}{stale}'
    symptom: The change has no effect.
    meaning: 'Schema: an id is used twice or starts with a digit, a constraint names a resource that does not exist, a parameter of a resource stands after `op` and was forced in as an option of the operation, or the CIB still has the schema of an old release. Older, or diff failed: the cluster changed since the copy was taken.'
    now:
      - 'Schema: `crm_verify -V --xml-file FILE` says where; after an upgrade `pcs cluster cib-upgrade`'
      - 'Older: take a new copy (`pcs cluster cib FILE`), repeat the change, `pcs cluster cib-push FILE --config`'
    prevent: Change the cluster from one host at a time.
    source: 'Pacemaker: lib/common/results.c, tools/cibadmin.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to push to the CIB because pushed configuration is older than existing one.'
      - '2026-11-21T12:03:04.123456789Z Call cib_replace failed (-203): Update does not conform to the configured schema'
      - '2026-11-21T12:03:04.123456789Z Call failed: Update was older than existing configuration'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z CIB updated

  - id: pacemaker.change-unanswered
    severity: warning
    layer: cluster
    title: A change of the CIB gets no answer
    pattern: '/Call cib_\w+ failed \(-\d+\): (?:Timer expired|Remote node did not respond)/'
    hints: ['): Timer expired', Remote node did not respond]
    says: the cluster does not answer the change
    symptom: Nothing can be configured.
    meaning: 'There is no coordinator yet: the cluster has just started, or Corosync forms no membership for a firewall, multicast or a name that resolves to loopback.'
    now:
      - Wait until `crm_mon -1` shows a Current DC; `corosync-quorumtool`
    prevent: 'In scripts: `pcs cluster start --all --wait`.'
    source: 'Pacemaker: lib/cib/cib_utils.c of 1.1.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z Call cib_apply_diff failed (-62): Timer expired'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Call cib_query failed (-6): No such device or address'

  - id: pacemaker.tool-wants-force
    severity: warning
    layer: cluster
    title: A tool of Pacemaker refuses a dangerous command
    pattern: /The supplied command is considered dangerous/
    hints: [The supplied command is considered dangerous]
    says: a tool of Pacemaker refuses a dangerous command
    symptom: The command changes nothing.
    meaning: It would erase the configuration or remove a node.
    now:
      - 'Save the configuration first: `cibadmin --query > COPY`. Erasing stops all resources; a node must be stopped before it is removed'
      - destructive: <<risk.guard>>
        do: Then add `--force`
    prevent: '`pcs config` before a change.'
    source: 'Pacemaker 3.0: `cibadmin --erase`'
    matches:
      - '2026-11-21T12:03:04.123456789Z cibadmin: The supplied command is considered dangerous. To prevent accidental destruction of the cluster, the --force flag is required in order to proceed.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The supplied command was run

  - id: pacemaker.attribute-not-set
    severity: info
    layer: cluster
    title: The attribute that was asked for is not set
    pattern: '/crm_attribute: Error performing operation: No such device or address|^scope=\w{1,20} {1,3}name=\S{1,200} value=\(null\)/'
    hints: ['crm_attribute: Error performing operation: No such device', value=(null)]
    says: the attribute that was asked for is not set
    symptom: A script takes the answer for an error.
    meaning: The message is not about a device. The property has its default, or the attribute has another lifetime or node.
    now:
      - Add `--default VALUE`; for attributes of agents `--lifetime reboot`; `crm_mon -1A` shows all
    prevent: '`pcs config` before a change.'
    source: 'Pacemaker 3.0: `crm_attribute --query`'
    matches:
      - '2026-11-21T12:03:04.123456789Z crm_attribute: Error performing operation: No such device or address'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z scope=crm_config  name=stonith-enabled value=true
