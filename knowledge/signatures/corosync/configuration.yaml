# Syntax, values and reloads of corosync.conf.

signatures:
  - id: corosync.no-file
    severity: critical
    layer: cluster
    title: corosync.conf is missing or cannot be read
    pattern: '/Can''t read file (?<file>\S{0,100}corosync\.conf)|Unable to read (?<other>\S{0,100}corosync\.conf): No such file/'
    hints: ["Can't read file ", 'corosync.conf: No such file']
    says: '{file}{other} cannot be read'
    symptom: The cluster does not run on this host.
    meaning: The cluster was never set up on this host, `pcs cluster destroy` removed the file, or it was not copied here.
    now:
      - 'A new cluster: `pcs host auth HOSTS`, then `pcs cluster setup NAME HOSTS`'
      - 'An existing one: `pcs cluster sync` on a member, and copy /etc/corosync/authkey'
    prevent: Let pcs or crm write the file on all members.
    source: 'Corosync: exec/coroparse.c; pcs: pcs/utils.py'
    matches:
      - "Nov 21 12:03:04 ctl1 corosync[812]: Can't read file /etc/corosync/corosync.conf reason = (No such file or directory)"
      - '2026-11-21T12:03:04.123456789Z Error: Unable to read /etc/corosync/corosync.conf: No such file or directory'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 corosync[812]: Can't read file /etc/motd"

  - id: corosync.config-refused
    vague: true
    severity: critical
    layer: cluster
    title: Corosync refuses its configuration, or ends with an error
    pattern: '/parse error in config: (?!crypto_cipher & |Can''t open logfile|This totem parser)(?<why>.*)|Corosync Cluster Engine exiting with (?<status>status (?!0\b|18\b)\d+)|parser error: (?!\S{1,200}: Can''t store key)(?=\S{1,200}:\d+: |\w+ closing brace)(?<syntax>.{1,160})|(?<group>Can''t autogenerate multicast address)/'
    hints:
      - parse error in config
      - Corosync Cluster Engine exiting with status
      - 'parser error: '
      - autogenerate multicast address
    programs: /corosync|KNET|TOTEM/
    says: 'Corosync ends with an error: {why}{syntax}{group} {status}'
    symptom: The cluster does not run on this host.
    meaning: 'Status 8: mostly corosync.conf has an error (a misplaced brace, a comment behind a value, a missing nodelist, a value of another release) or names no address of this host; or the key cannot be used. Another status: see the lines before it.'
    now:
      - '`corosync -t` checks the file'
      - '"No valid name found for local host": a ring0_addr in the nodelist must be an address or name of this host: `hostname; ip -br addr`'
      - '"No interfaces defined": the nodelist is missing, or its names do not resolve to an address of this host; Corosync 3 needs it'
      - '"Same IP family": a name that resolves to IPv6 on one host, or a `#` behind an address: a comment needs a line of its own'
      - 'Multicast address: write `cluster_name` into totem, or `transport: udpu`'
    prevent: '`corosync -t` before every reload; host names in /etc/hosts on all members.'
    source: 'Corosync: exec/totemconfig.c; corosync.conf(5)'
    matches:
      - "Nov 21 12:03:04 ctl1 corosync[812]:   [MAIN  ] Can't autogenerate multicast address"
      - 'Nov 21 12:03:04 ctl1 corosync[812]: parser error: /etc/corosync/corosync.conf:23: Line too long'
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1340.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z parser error: Opening and ending tag mismatch'
      - 2026-11-21T12:03:04.123456789Z [MAIN  ] Corosync Cluster Engine exiting with status 18 at main.c:1500.
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [MAIN  ] Corosync Cluster Engine exiting normally'

  - id: corosync.brace-wrong
    severity: critical
    layer: cluster
    title: A brace or colon of corosync.conf is missing or misplaced
    pattern: '/parser error: .{0,200}(?:(?:Missing|Unexpected) closing brace|Line is not opening or closing section or key value|Extra characters (?:after opening|before or after closing) bracket|Missing section name before opening bracket)/'
    hints:
      - Missing closing brace
      - Unexpected closing brace
      - Line is not opening or closing section or key value
      - Extra characters after opening bracket
      - Missing section name before opening bracket
      - Extra characters before or after closing bracket
    says: a brace or colon of corosync.conf is missing or misplaced
    symptom: The cluster does not run on this host.
    meaning: 'The opening brace stands behind the name of its section and ends the line; the closing one stands alone. Options are `name: value`, not `name = value`. Comments need lines of their own.'
    now:
      - Correct the line, or the section above it, on all members; `corosync -t`
    prevent: '`corosync -t` after each change.'
    source: 'Corosync: exec/coroparse.c'
    instead: [corosync.config-refused]
    matches:
      - "Mar  4 09:12:44 ctl2 corosync[1810]: parser error: /etc/corosync/corosync.conf:14: Missing section name before opening bracket '{'"
    nearMisses:
      - "Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] Successfully read main configuration file '/etc/corosync/corosync.conf'."

  - id: corosync.invisible-character
    severity: critical
    layer: cluster
    title: Corosync refuses the name of an option in corosync.conf
    pattern: '/parser error: (?<file>\S+?):(?<line>\d+): Can''t store key "(?<key>[^"]+)" into icmap/'
    hints: [Can't store key]
    says: Corosync does not take {file} line {line}
    symptom: Corosync does not start on this host.
    meaning: 'The name has characters or a length that Corosync refuses: mostly a no-break space from a web page, an invisible character that looks like any space.'
    now:
      - '`sed -n LINEp FILE | cat -A`: `M-BM- ` is a no-break space; type the line anew'
      - '`corosync -t`, then start it'
    prevent: '`hastack audit /etc/corosync` names such characters.'
    source: 'Corosync: exec/coroparse.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:   [MAIN  ] parser error: /etc/corosync/corosync.conf:16: Can''t store key "nodelist.node.0.    ring0_addr" into icmap, returned error is CS_ERR_NAME_TOO_LONG'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[7]:   [MAIN  ] parse error in config: No interfaces defined'

  - id: corosync.number-expected
    severity: critical
    layer: cluster
    title: An option of corosync.conf is no number, or one out of range
    pattern: /Value of key "(?<key>[\w.]{1,100})" is expected to be integer in range|The token warning parameter \(/
    hints: [is expected to be integer in range, The token warning parameter (]
    says: Corosync refuses the number ({key})
    symptom: Corosync does not start with this file.
    meaning: Switches of `quorum` such as two_node are 1 or 0, not yes. Times are milliseconds without a unit; token_warning is a percentage. A comment or semicolon behind the value counts as a part of it. The message has the range.
    now:
      - Write the bare number into that line of /etc/corosync/corosync.conf on all members; `corosync -t`
    prevent: '`corosync -t` before every start and reload.'
    source: 'Corosync: exec/coroparse.c, exec/totemconfig.c; seen with Corosync 3.1.9'
    instead: [corosync.config-refused]
    audit: [PC53, PE28]
    matches:
      - '2026-11-21T12:03:04.123456789Z parser error: /etc/corosync/corosync.conf:4: Value of key "quorum.two_node" is expected to be integer in range (0..255), but "yes" was given'
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [MAIN  ] parse error in config: The token warning parameter (3000%) must be between 0 (disabled) and 100.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z parser error: /etc/corosync/corosync.conf:4: Missing closing brace'

  - id: corosync.word-unknown
    severity: critical
    layer: cluster
    title: An option of corosync.conf has a word that Corosync does not take
    pattern: /(?<why>Invalid compression model|Invalid ip_version type|Invalid system\.(?:sched_rr|qb_ipc_type|move_to_root_cgroup|allow_knet_handle_fallback)|Unrecognised knet_transport|The Knet link mode "[^"]{0,60}" specified is invalid)/
    hints:
      - Invalid compression model
      - Invalid ip_version type
      - Invalid system.
      - Unrecognised knet_transport
      - The Knet link mode "
    says: 'Corosync refuses a word: {why}'
    symptom: Corosync does not start with this file.
    meaning: '`link_mode` is passive, active or rr; `knet_transport` udp; `ip_version` ipv4, ipv6, ipv4-6 or ipv6-4. Switches in `system` are yes or no. The message lists the models of compression. All are written in small letters, without quotes.'
    now:
      - Correct it in /etc/corosync/corosync.conf on all members; `corosync -t`
    prevent: '`corosync -t` before every start and reload.'
    source: 'Corosync: exec/coroparse.c, exec/totemconfig.c; seen with Corosync 3.1.9'
    instead: [corosync.config-refused]
    audit: [PC74, PE28]
    matches:
      - '2026-11-21T12:03:04.123456789Z parser error: /etc/corosync/corosync.conf:4: Invalid system.sched_rr value'
      - "Dec 27 12:42:44 ctl1 corosync[812]:   [MAIN  ] Unrecognised knet_transport. expected 'udp' or 'sctp'"
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [MAIN  ] parse error in config: The Knet link mode "failover" specified is invalid.  It must be active, passive or rr.'
    nearMisses:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [TOTEM ] Initializing transport (Kronosnet).'

  - id: corosync.value-refused
    severity: critical
    layer: cluster
    title: Corosync refuses a value
    pattern: /(?<why>Invalid transport type|crypto_cipher requires crypto_hash|This totem parser can only parse version 2|Knet requires (?:an explicit nodeid|nodeid to be less than)|failed to parse bindnet address '[^']{1,100}')/
    hints:
      - Invalid transport type
      - crypto_cipher requires crypto_hash
      - can only parse version 2
      - 'Knet requires '
      - failed to parse bindnet address
    says: 'Corosync refuses its configuration: {why}'
    symptom: The cluster does not run on this host.
    meaning: 'In totem, `version: 2` must be written, also for Corosync 3; `transport` is knet, udpu or udp, in small letters; a cipher needs `crypto_hash`. Each node needs a `nodeid` from 1 to 65535. "Bindnet address" is also the ring0_addr of this host: it has no prefix, port or quotes, a name must resolve, and it must be of the family that `ip_version` names.'
    now:
      - Correct /etc/corosync/corosync.conf on all members; `corosync -t`
    prevent: '`corosync -t` before every reload.'
    source: '`corosync -t` of Corosync 3.1.9'
    audit: [PC74, PC75]
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[2210]:   [MAIN  ] Knet requires an explicit nodeid for the local node'
      - "Mar  4 09:12:44 ctl2 corosync[2210]:   [MAIN  ] failed to parse bindnet address '192.0.2.1/24'"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[2210]:   [TOTEM ] Initializing transport (Kronosnet).'

  - id: corosync.timeout-too-small
    severity: critical
    layer: cluster
    title: A timeout of Corosync is below its least value
    pattern: /parameter \(\d{1,10} ms\) may not be less th|Not appropriate token or token_retransmits_before_loss_const/
    hints: [' ms) may not be less th', Not appropriate token or token_retransmits_before_loss_const]
    says: a timeout of Corosync is below its least value
    symptom: The cluster does not run on this host.
    meaning: Times are milliseconds, not seconds. The token is divided by `token_retransmits_before_loss_const`, and the result must be 30 ms at least. Corosync 1 wants `consensus` at 1.2 times `token`.
    now:
      - 'Write `token: 3000` or more, and remove the other timeouts: Corosync derives them'
    prevent: Set only token.
    source: 'Corosync: exec/totemconfig.c'
    instead: [corosync.config-refused]
    audit: [PC74]
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] parse error in config: The token timeout parameter (10 ms) may not be less than (30 ms).'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [TOTEM ] Token Timeout (3000 ms) retransmit timeout (714 ms)'

  - id: corosync.section-incomplete
    severity: critical
    layer: cluster
    title: A section uidgid or logger_subsys of Corosync is wrong
    pattern: '/No subsys key in logger_subsys directive|No name key in logging_daemon directive|uidgid: Only uid and gid are allowed|The ''(?<name>[^'']{1,60})'' (?:user|group) is not found in \/etc\/(?:passwd|group), please read/'
    hints:
      - No subsys key in logger_subsys
      - No name key in logging_daemon
      - 'uidgid: Only uid and gid'
      - ', please read the documentation'
    says: Corosync refuses a section uidgid or of logging ({name})
    symptom: Corosync does not start with this file.
    meaning: '`uidgid`, also in /etc/corosync/uidgid.d, names a user or group that this host does not have, or has other options than uid and gid. `logger_subsys` needs a line `subsys`, `logging_daemon` a line `name`.'
    now:
      - '`getent passwd USER; getent group GROUP`; correct or remove the section; `corosync -t`'
    prevent: '`corosync -t` before every start and reload.'
    source: 'Corosync: exec/coroparse.c; seen with Corosync 3.1.9'
    instead: [corosync.config-refused]
    matches:
      - "2026-11-21T12:03:04.123456789Z parser error: /etc/corosync/corosync.conf:4: The 'cluster' user is not found in /etc/passwd, please read the documentation."
      - '2026-11-21T12:03:04.123456789Z parser error: /etc/corosync/corosync.conf:4: No subsys key in logger_subsys directive'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z parser error: /etc/corosync/corosync.conf:4: Unexpected closing brace'

  - id: corosync.log-value-unknown
    severity: critical
    layer: cluster
    title: A value in the section logging of corosync.conf is unknown
    pattern: /unknown syslog facility specified|unknown syslog priority specified|unknown logfile priority specified|unknown value for timestamp|unknown value for fileline|unknown value for (?:debug|to_logfile|to_syslog|to_stderr|function_name|blackbox)\b/
    hints:
      - 'unknown value for '
      - unknown syslog facility specified
      - unknown syslog priority specified
      - unknown logfile priority specified
      - unknown value for timestamp
      - unknown value for fileline
    programs: /corosync/
    says: a value in the section logging of corosync.conf is unknown
    symptom: The cluster does not run on this host.
    meaning: to_logfile, to_syslog and to_stderr are `yes` or `no`; debug, timestamp and fileline `on` or `off`. The facility is `daemon` or `local0` to `local7`, a priority `warning` or `err`, not warn. A comment behind the value belongs to it.
    now:
      - Correct it on all members; `corosync -t`
    prevent: '`corosync -t` after each change.'
    source: 'Corosync: exec/logconfig.c'
    instead: [corosync.config-refused]
    matches:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   parse error in config: unknown value for to_logfile.'
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: parse error in config: unknown syslog facility specified.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] syslog facility is daemon'

  - id: corosync.old-sections-ignored
    severity: info
    layer: cluster
    title: Corosync ignores a part of its file that is of an older release
    pattern: /is used together with nodelist\.|Please migrate config file to nodelist|nodeid in totem section is deprecated/
    hints:
      - is used together with nodelist.
      - Please migrate config file to nodelist
      - nodeid in totem section is deprecated
    says: Corosync ignores a part of its file that is of an older release
    symptom: None, unless the nodelist has other addresses than the ignored part.
    meaning: With a nodelist, `bindnetaddr`, `member` and `nodeid` in totem have no effect. Corosync binds to `ring0_addr`.
    now:
      - Remove them; `corosync-cfgtool -s` shows the address in use
    prevent: Only a nodelist.
    source: 'Corosync: exec/main.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] interface section bindnetaddr is used together with nodelist. Nodelist one is going to be used.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: [MAIN  ] Corosync built-in features: dbus systemd'

  - id: corosync.changed-file-refused
    severity: warning
    layer: cluster
    title: A reload or pcs cannot parse corosync.conf
    pattern: '/Unable to reload config file: |Unable to parse corosync\.conf|Unable to parse corosync config/'
    hints: [Unable to parse corosync config, Unable to reload config file, Unable to parse corosync.conf]
    says: corosync.conf cannot be parsed
    symptom: A Corosync that runs keeps its old settings. It may not start again with this file.
    meaning: Mostly a brace is missing or does not stand alone on its line, a colon is missing, or a comment stands behind a value.
    now:
      - '`corosync -t` names the line; mend the file on all members before any restart, then `corosync-cfgtool -R`'
    prevent: '`corosync -t` after each change.'
    source: 'Corosync: exec/cfg.c; pcs: common/reports/messages.py'
    instead:
      - corosync.number-expected
      - corosync.word-unknown
      - corosync.section-incomplete
      - corosync.config-refused
      - corosync.brace-wrong
      - corosync.crypto-word-unknown
      - corosync.invisible-character
      - corosync.no-file
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to parse corosync config: missing closing brace'
      - '2026-11-21T12:03:04.123456789Z [CFG   ] Unable to reload config file: parser error: /etc/corosync/corosync.conf:9: Missing closing brace'
      - '2026-11-21T12:03:04.123456789Z Error: Unable to parse corosync.conf: missing closing brace'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [CFG   ] Config reload requested by node 1

  - id: corosync.reload-invalid
    severity: warning
    layer: cluster
    title: Corosync refuses a reload and keeps its old configuration
    pattern: '/(?:Configuration is not valid|Crypto configuration is not valid|Cannot configure new interface definitions): (?:parse error in config: )?(?<why>.{1,160})/'
    hints: ['onfiguration is not valid: ', 'Cannot configure new interface definitions: ']
    says: 'Corosync refuses the reload: {why}'
    symptom: The cluster goes on as before; the change is not in effect.
    meaning: 'The changed corosync.conf has the error that the line names: mostly a new node lacks a link, its name or its nodeid, or its name does not resolve. The address of a link that is in use cannot be changed by a reload.'
    now:
      - '`corosync -t`; mend the file on all members before any restart, then `corosync-cfgtool -R`'
      - 'Another address: add it as a second link and reload, then remove the old link and reload'
    prevent: '`corosync -t` before every start and reload.'
    source: 'Corosync: exec/cfg.c'
    programs: /corosync|CFG/
    instead:
      - corosync.config-refused
      - corosync.members-unequal
      - corosync.address-unusable
      - corosync.value-refused
      - corosync.timeout-too-small
      - corosync.no-key
      - corosync.key-too-short
      - corosync.own-address-not-listed
      - corosync.number-expected
      - corosync.word-unknown
      - corosync.reload-refused
    matches:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [CFG   ] Configuration is not valid: parse error in config: Not all nodes have the same number of links'
      - "Dec 27 12:42:44 ctl1 corosync[812]:   [CFG   ] Cannot configure new interface definitions: failed to parse node address 'ctl9'"
    nearMisses:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [CFG   ] Config reload requested by node 1'
      - 'Dec 27 12:42:44 ctl1 haproxy[7]: Configuration is not valid: see above'

  - id: corosync.change-needs-restart
    severity: warning
    layer: cluster
    title: A changed option of Corosync takes effect only at a restart
    pattern: /Modified entry '(?<key>[\w.]{1,100})' in corosync\.conf cannot be changed at run-time/
    hints: [cannot be changed at run-time]
    says: the reload leaves {key} as it was
    symptom: The reload says "Done", and the old value holds. A member that restarts alone takes the new one and may not find the others.
    meaning: transport, cluster_name, ip_version, netmtu, the ports and the quorum provider are read at the start only.
    now:
      - Take the change back, or set maintenance-mode and restart Corosync on all members together
    prevent: Change these while the cluster is stopped.
    source: 'Corosync: exec/cfg.c; seen with Corosync 3.1.9'
    matches:
      - "Dec 27 12:42:44 ctl1 corosync[812]:   [CFG   ] Modified entry 'totem.transport' in corosync.conf cannot be changed at run-time"
    nearMisses:
      - 'Dec 27 12:42:44 ctl1 corosync[812]:   [CFG   ] Config reload requested by node 1'

  - id: corosync.reload-refused
    severity: warning
    layer: cluster
    title: Corosync does not take a changed address while it runs
    pattern: /new config has different \w+ for link (?<link>\d)|Cannot configure new interface definitions|Could not reload configuration\. Error CS_/
    hints:
      - Could not reload configuration. Error
      - 'new config has different '
      - Cannot configure new interface definitions
    says: the running Corosync keeps the old settings of link {link}
    symptom: The file and the running cluster differ; a member that restarts is alone.
    meaning: 'The address of an existing link cannot be changed by a reload. Else the new file has an error: `corosync -t`.'
    now:
      - Add a second link with the new addresses, reload, then remove the old one (`pcs cluster link add`, `pcs cluster link remove`)
      - Or set maintenance-mode and restart Corosync on all members
    prevent: Two links, changed one at a time.
    source: 'Corosync: exec/totemconfig.c, exec/cfg.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not reload configuration. Error CS_ERR_INVALID_PARAM
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [TOTEM ] new config has different address for link 0 (addr changed from 10.4.0.1 to 10.5.0.1). Internal value was NOT changed.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]: [CFG   ] Config reload requested by node 1'

  - id: corosync.file-outdated
    severity: critical
    layer: cluster
    title: This member has an older corosync.conf than the others
    pattern: /Received config version \((?<theirs>\d+)\) is different than my config version \((?<mine>\d+)\)/
    hints: [Received config version (]
    programs: /corosync/
    says: corosync.conf has version {mine} here and {theirs} elsewhere
    symptom: Corosync stops on this member right after it joined.
    meaning: Mostly the file was changed while this member was away.
    now:
      - 'On a member with the newer file: `pcs cluster sync`, or copy /etc/corosync/corosync.conf'
      - 'Here: `pcs cluster start`'
    prevent: Change the cluster while all members are up.
    source: 'Corosync: exec/cmap.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [CMAP  ] Received config version (7) is different than my config version (5)! Exiting'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync[812]:   [CFG   ] Config reload requested by node 1'
