# Finding and parsing keepalived.conf.

signatures:
  - id: keepalived.no-configuration
    severity: critical
    layer: cluster
    title: Keepalived has no configuration
    pattern: /Unable to find configuration file (?!via )(?<file>\S+)|Configuration file '(?<closed>[^']{1,200})' open problem|(?<!Line \d{1,6}\) )Config files missing '(?<included>[^'*]{1,200})'|keepalived has no configuration to run|^Failed to open configuration file$/
    hints:
      - Failed to open configuration file
      - "' open problem"
      - Config files missing
      - Unable to find configuration file
      - has no configuration to run
    programs: /keepalived/i
    says: Keepalived found no configuration at {file}{closed}{included}
    symptom: This host never takes the VIP, even if the service is active.
    meaning: 'keepalived.conf is missing (newer packages bring only a sample), empty, has no instance that Keepalived could read, or cannot be opened: its mode, or a wrong SELinux label after `mv` (`restorecon -R /etc/keepalived`). `-C` or `-P` on the command line may leave nothing to run. One built by hand may look in /usr/local/etc/keepalived.'
    now:
      - '`ls -l /etc/keepalived/keepalived.conf`'
      - Put it there; `systemctl restart keepalived`
    prevent: A check that a host can become master, by a fail-over on purpose.
    source: 'Keepalived: lib/parser.c, keepalived/core/main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Failed to open configuration file'
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Config files missing '/etc/keepalived/keepalived.conf'."
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Configuration file '/etc/keepalived/keepalived.conf' open problem (Permission denied) - skipping"
      - 'Nov 21 12:03:04 ctl1 Keepalived[900]: Unable to find configuration file /etc/keepalived/keepalived.conf (glob returned 3)'
      - 'Nov 21 12:03:04 ctl1 Keepalived[900]: Warning - keepalived has no configuration to run'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (Line 13) Config files missing '/no/such.conf'."
      - "Nov 21 12:03:04 ctl1 Keepalived[900]: Opening file '/etc/keepalived/keepalived.conf'."

  - id: keepalived.unit-without-file
    severity: warning
    layer: cluster
    title: systemd skips Keepalived
    pattern: /ConditionFileNotEmpty=\/etc\/keepalived\/keepalived\.conf(?:\)| was not met)|Condition check resulted in Keepalive Daemon/
    hints: [ConditionFileNotEmpty=/etc/keepalived, resulted in Keepalive Daemon]
    says: 'Keepalived is skipped: it has no configuration'
    symptom: This host never takes the address, and the unit shows no failure.
    meaning: /etc/keepalived/keepalived.conf is missing or empty. The package brings none, and the name is easily misspelt (keepalive.conf). That is in order where Keepalived is installed only for the routers of Neutron.
    now:
      - '`ls -l /etc/keepalived`; write the file, then `systemctl restart keepalived`'
    prevent: Watch the address, not the unit.
    source: 'Debian: keepalived.service of keepalived 2.2.7'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Condition check resulted in Keepalive Daemon (LVS and VRRP) being skipped.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Started Keepalive Daemon (LVS and VRRP).'

  - id: keepalived.file-unreadable
    severity: critical
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived may not read its file
    pattern: /Unable to read configuration file (?<file>[^\s'"]{1,200})/
    hints: ['Unable to read configuration file ']
    says: Keepalived may not read its file
    symptom: Keepalived does not start.
    meaning: It is not started as root, or the file has a wrong SELinux label after `mv`.
    now:
      - '`ls -lZ FILE`; `restorecon -R /etc/keepalived`; start it as root'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to read configuration file /etc/keepalived/keepalived.conf'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Netlink: error: File exists(17), type=RTM_NEWROUTE(24), seq=1, pid=0'

  - id: keepalived.file-executable
    severity: critical
    layer: network
    title: Keepalived skips a configuration file that is executable or no regular file
    pattern: /Configuration file '(?<file>[^']+)' is not a regular non-executable file/
    hints: [not a regular non-executable file]
    programs: /keepalived/i
    says: Keepalived skips {file}
    symptom: No host takes the virtual address of that file.
    meaning: 'The file has an x bit, often after a copy from Windows or a `chmod 755`. Or it is a directory: Docker makes one when the source of a bind mount is missing.'
    now:
      - '`ls -ld /etc/keepalived/keepalived.conf`'
      - '`chmod 644 /etc/keepalived/keepalived.conf; systemctl restart keepalived`'
    prevent: Set mode 0644 or 0640 where the file is deployed.
    source: 'Keepalived: lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Configuration file '/etc/keepalived/keepalived.conf' is not a regular non-executable file - skipping"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Opening file '/etc/keepalived/keepalived.conf'."

  - id: keepalived.old-place
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived reads its file from an old place
    pattern: /using deprecated default config file '(?<file>[^\s'"]{1,200})'/
    hints: [using deprecated default config file ']
    says: Keepalived reads its file from an old place
    symptom: Changes to the other file have no effect.
    meaning: It was built by hand, and expects its file below its own prefix, such as /usr/local/etc.
    now:
      - Keep one file, and start it with `-f FILE`
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - using deprecated default config file '/etc/keepalived/keepalived.conf' - please move to '/usr/local/etc/keepalived/keepalived.conf'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: New config failed validation, see /var/log/keepalived-check.log for details'

  - id: keepalived.include-empty
    severity: warning
    layer: network
    audit: [KA42]
    programs: /keepalived|^docker|^podman/i
    title: An include finds no file
    pattern: /No config files matched '(?<path>[^\s'"]{1,200})'|Unable to find config file\(s\) '|Line \d{1,6}\) Config files missing '|Config files missing '[^'*]{0,200}\*/
    hints: [No config files matched ', Unable to find config file(s) ', Config files missing ']
    says: an include finds no file
    symptom: <<keepalived.other-settings>>
    meaning: Keepalived goes on without it. The file or its directory is missing, the names have another ending, or a relative path starts from another directory than was meant.
    now:
      - '`ls PATTERN`; write the whole path. An empty conf.d is harmless'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (Line 13) Config files missing '/no/such.conf'."
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Config files missing '/etc/keepalived/conf.d/*.conf'."
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: No config files matched '/etc/keepalived/conf.d/*.conf'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - using deprecated default config file '/etc/keepalived/keepalived.conf' - please move to '/usr/local/etc/keepalived/keepalived.conf'"

  - id: keepalived.block-open
    severity: warning
    layer: cluster
    title: Keepalived finds a brace or a word where it expects none
    pattern: '/parsed invalid IP (?<word>[{}]|[a-z]{1,20}_\w{1,40}|authentication|interface|priority|state|nopreempt|notify)\.(?: |$)|Unexpected ''(?<sign>[{}])''|Missing ''(?<missing>[{}])''|Extra ''(?<extra>[{}])'' found/'
    hints: ['parsed invalid IP ', Unexpected ', Missing ', Extra ']
    programs: /keepalived/i
    says: Keepalived loses track of the blocks in keepalived.conf
    symptom: 'What stands behind that place may be taken for something else or not read: an address, a check.'
    meaning: 'A brace is missing or one too many. After "Unknown keyword" the braces may be right: the word that opens the block is misspelt, stands in the wrong block, or is of another release.'
    now:
      - '`keepalived -t -f /etc/keepalived/keepalived.conf`; close the block above that line'
      - '`hastack audit /etc/keepalived` names the place'
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived: lib/parser.c, keepalived/vrrp/vrrp_ipaddress.c'
    audit: [KA41]
    matches:
      - "Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: (/etc/keepalived/keepalived.conf: Line 590) Extra '}' found"
      - 'Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: VRRP parsed invalid IP track_script. skipping IP...'
      - 'Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: VRRP parsed invalid IP {. skipping IP...'
    nearMisses:
      - "Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: Opening file '/etc/keepalived/keepalived.conf'."
      - 'Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: VRRP parsed invalid IP cloud.example.org. skipping IP...'
      - 'Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: VRRP parsed invalid IP 10.0.0.9,. skipping IP...'
      - 'Nov 21 12:03:04 lb1 Keepalived_vrrp[7]: VRRP parsed invalid IP ctl1. skipping IP...'

  - id: keepalived.brace-missing
    severity: warning
    layer: network
    audit: [KA49, KA53]
    programs: /keepalived|^docker|^podman/i
    title: A block does not begin or end as it must
    pattern: /missing (?:from|at) beginning of block|Extra characters after '\}'/
    hints: [' beginning of block', Extra characters after ']
    says: a block does not begin or end as it must
    symptom: <<keepalived.other-settings>>
    meaning: The `{` is missing or touches the word before it, or something follows `}` in its line.
    now:
      - Write `keyword {`, one entry a line, and `}` alone
      - <<keepalived.test-and-reload>>
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: '{' missing from beginning of block virtual_ipaddress"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Route must have a destination'

  - id: keepalived.quote-open
    severity: warning
    layer: network
    audit: [KA52]
    programs: /keepalived|^docker|^podman/i
    title: A quote is not closed
    pattern: '/Unmatched quote: ''|'': missing terminating ["'']/'
    hints: ["Unmatched quote: '", "': missing terminating "]
    says: a quote is not closed
    symptom: <<keepalived.other-settings>>
    meaning: A command has quotes inside quotes of the same kind, or typographic ones from a web page.
    now:
      - Write `script "/usr/bin/sh -c 'COMMAND'"`, or put the command into a file
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unmatched quote: ''script "/usr/bin/pgrep -x haproxy'''
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: '{' missing from beginning of block virtual_ipaddress"

  - id: keepalived.line-broken
    severity: warning
    layer: proxy
    title: A line of keepalived.conf is incomplete
    pattern: /line starting `(?<word>\w{1,40})` is missing a parameter|Unterminated quote|(?<peer>[\d.]{7,15} - [\d.]{7,15}) is missing a value/
    hints: [is missing a parameter, Unterminated quote, ' is missing a value']
    programs: /keepalived/i
    says: 'a line is incomplete: {word}{peer}'
    symptom: Keepalived does not start, or goes on without this line.
    meaning: A variable of the template was empty, a quote is not closed, or two peers share a line. `#` and `!` begin a comment, also in a password.
    now:
      - '`keepalived -t` names file and line; correct it, then `systemctl restart keepalived`'
    prevent: '`keepalived -t` before each reload.'
    source: what Keepalived 2.3 wrote
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (/etc/keepalived/keepalived.conf: Line 24) *** Configuration line starting `auth_pass` is missing a parameter after keyword `auth_pass` at word position 2'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Opening file /etc/keepalived/keepalived.conf'

  - id: keepalived.unknown-keyword
    severity: warning
    layer: cluster
    title: Keepalived does not know a word of its configuration
    pattern: /Unknown (?:keyword|configuration entry) '(?<word>[^']+)'/
    hints: [Unknown keyword ', Unknown configuration entry ']
    programs: /keepalived/i
    vague: true
    says: Keepalived does not know `{word}` and leaves it out
    symptom: None at first; what the line should do is missing in a fail-over.
    meaning: A typing error, a brace at the wrong place, or an option of a newer release.
    now:
      - '`keepalived --config-test`: file and line'
      - Look for the brace above that line; `keepalived --version`
    prevent: Test the file before a reload.
    source: 'Keepalived: lib/parser.c; keepalived.conf(5)'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (/etc/keepalived/keepalived.conf: Line 9) Unknown keyword 'prioriy'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 app[9]: Unknown keyword 'x'"

  - id: keepalived.word-outdated
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    vague: true
    title: A keyword of Keepalived has a newer name
    pattern: /(?<word>nb_get_retry|vrrp_track_file)"? is deprecated|Specifying (?<sync>lvs_sync_daemon_interface) against a vrrp is deprecated|(?<firewall>iptables) not supported, using nftables instead/
    hints:
      - nb_get_retry is deprecated
      - '"vrrp_track_file" is deprecated'
      - against a vrrp is deprecated
      - using nftables instead
    says: '{word}{sync}{firewall} is outdated'
    symptom: 'None: Keepalived still takes it.'
    meaning: The file is from an older guide. The words are now `retry`, `track_file`, `lvs_sync_daemon` in global_defs, and `nftables`.
    now:
      - Write the newer word
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/check/check_http.c, keepalived/core/global_parser.c; seen with Keepalived 2.3.3'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 18) nb_get_retry is deprecated - please use 'retry'"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: "vrrp_track_file" is deprecated, please use "track_file"'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 9) (VI_1) Specifying lvs_sync_daemon_interface against a vrrp is deprecated.'
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (Line 3) iptables not supported, using nftables instead. Please replace 'vrrp_iptables and 'vrrp_ipsets' with 'nftables' config option"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 18) Unknown keyword 'nb_get_retry'"

  - id: keepalived.value-refused
    severity: warning
    layer: cluster
    title: Keepalived does not take a value
    pattern: /(?<what>number '[^']{0,40}' outside range \[[^\]]{1,60}\]|invalid number '[^']{0,40}'|unknown (?:state|authentication type) '[^']{0,40}'|Interface name '[^']{1,60}' too long|vrrp_mcast_group[46] \S{1,60} is not multicast|exceeds total weight of real servers|Invalid address prefix len \S{1,40}|Block \w{1,40} has extra parameters|There are \d+ missing '\}'s|vrrp instance \S{1,80} already defined|nopreempt is incompatible with priority 255|preempt_delay is incompatible with nopreempt)/
    hints:
      - "' too long"
      - is not multicast
      - exceeds total weight
      - "' outside range ["
      - invalid number '
      - unknown state '
      - unknown authentication type
      - Invalid address prefix len
      - has extra parameters
      - ' already defined'
      - s or extra '
      - preempt is incompatible
      - preempt_delay is incompatible
    programs: /keepalived/i
    says: 'Keepalived: {what}'
    symptom: It runs with a default in place of what is written.
    meaning: 'Numbers have no unit; MASTER, BACKUP and PASS have capitals; a prefix is a length such as /24; lists stand in `{ }`, and each brace is closed. `vrrp_garp_interval 0` and `vrrp_gna_interval 0` come from an old sample file: remove them.'
    now:
      - '`keepalived -t` lists all that is wrong in the file; then `systemctl restart keepalived`'
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived 2.2.7: `keepalived -t` on such files'
    audit: [KA48, KA49, KA50, KA57]
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (Line 4) number '0' outside range [0.000001, 4294.967295]"
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) unknown state 'master', defaulting to BACKUP"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Block virtual_ipaddress has extra parameters 10.0.0.9 ...'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (VI_1) Entering BACKUP STATE (init)'

  - id: keepalived.setting-dropped
    severity: warning
    layer: network
    title: Keepalived drops a setting and runs without it
    pattern: /(?:(?:^|\s)\([\w.-]{1,60}\):?|vrrp group [\w.-]{1,60}:) (?!duplicate |address family |e?VIP duplicates )(?<what>.{1,160}?) - (?:ignoring|clearing)\b|(?<other>lvs_sync_daemon has already been specified|unknown route keyword \S{1,60})/
    hints: [' - ignoring', ' - clearing', unknown route keyword]
    programs: /keepalived/i
    vague: true
    says: 'a setting is dropped: {what}{other}'
    symptom: 'Keepalived runs, but not as its file says: a notify script is not called, a default holds.'
    meaning: The value is not valid, the setting stands twice (the first counts), or it does not go with another one.
    now:
      - Correct or remove the line that the message names; call several notify scripts from one
      - <<keepalived.test-and-reload>>
    prevent: '`keepalived -t` before each reload.'
    source: 'Keepalived: keepalived/vrrp/vrrp_parser.c, vrrp_track.c, vrrp.c, vrrp_iproute.c'
    audit: [KA67, KA69]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: unknown route keyword gateway'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: lvs_sync_daemon has already been specified as eth0 A - ignoring'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) notify_master script already specified - ignoring /bin/b'
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (chk): vrrp script timeout 'x' invalid - ignoring"
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: vrrp group G: notify script already specified - ignoring /bin/b'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1): Cannot use VMAC/ipvlan with unicast and no interface - clearing use_vmac'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1) duplicate track_script chk - ignoring'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: (VI_1): address family must match VRRP instance [fd00::5/64] - ignoring'

  - id: keepalived.reload-refused
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived does not take the new configuration
    pattern: /New config failed validation, see (?<file>[^\s'"]{1,200}) for details|at a reload - please restart/
    hints: ['New config failed validation, see ', at a reload - please restart]
    says: Keepalived does not take the new configuration
    symptom: The old configuration goes on.
    meaning: With `reload_check_config` a file with a fault is not loaded. The namespace, the instance name and the nftables table change only with a restart.
    now:
      - '`keepalived -t`; correct it and reload. A restart moves the address to another host'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: New config failed validation, see /var/log/keepalived-check.log for details'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unmatched quote: ''script "/usr/bin/pgrep -x haproxy'''
