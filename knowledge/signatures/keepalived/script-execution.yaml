# Users, rights and paths with which Keepalived runs scripts.

signatures:
  - id: keepalived.script-unusable
    severity: warning
    layer: cluster
    title: Keepalived cannot run, or does not trust, a script
    pattern: '/script [`''](?<script>[^`'']+)[`''] is not executable|Unsafe permissions found for script(?: ''(?<unsafe>[^'']+)'')?|Unable to access script [`''](?<missing>[^`'']+)|Disabling track script (?<track>\S+)|Script (?<gone>\S+) cannot be accessed|Couldn''t (?:find|execute) command: (?<command>\S+)/'
    hints:
      - is not executable
      - Unsafe permissions found for script
      - Unable to access script
      - Disabling track script
      - cannot be accessed
      - "Couldn't find command: "
      - "Couldn't execute command: "
    programs: /keepalived/i
    vague: true
    says: Keepalived does not run {script}{unsafe}{missing}{track}{gone}{command}
    symptom: 'A dead HAProxy is not noticed: the VIP stays where nothing answers.'
    meaning: The script is missing, not executable, or somebody other than root may change it. Keepalived then leaves the check out and goes on without it.
    now:
      - '`ls -l SCRIPT`: it must exist, belong to root and be executable; `chmod 755 SCRIPT`'
      - '`namei -l SCRIPT`: no directory on the way may be writable for others'
      - 'Run it as the user of the check: `sudo -u keepalived_script SCRIPT; echo $?`, then `systemctl reload keepalived`'
    prevent: '`enable_script_security` and `script_user` in global_defs, and the script in the same package as the file.'
    source: 'Keepalived: keepalived/core/notify.c; keepalived.conf(5): SCRIPTS'
    audit: [KA08, KA45, KA10]
    matches:
      - 2026-11-21T12:03:04.123456789Z Unsafe permissions found for script
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: WARNING - script '/etc/keepalived/check.sh' is not executable for uid:gid 0:0 - disabling."
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Unsafe permissions found for script '/etc/keepalived/check.sh' - disabling."
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Disabling track script chk_haproxy since not found/accessible'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: VRRP_Script(chk_haproxy) succeeded'

  - id: keepalived.script-unsafe
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    instead: [keepalived.script-unusable]
    audit: [KA09]
    vague: true
    title: Somebody other than root may change a script that root runs
    pattern: /Unsafe permissions found for script '(?<file>[^']{1,200})'\.$/
    hints: [Unsafe permissions found for script]
    says: others than root may change {file}; Keepalived runs it all the same
    symptom: 'None until `enable_script_security` is set: then the script is left out.'
    meaning: The file, or a directory on its way, belongs to another user or may be written by its group or by all.
    now:
      - '`namei -l SCRIPT`; `chown root:root SCRIPT; chmod 755 SCRIPT`, or move it to /usr/local/bin'
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: lib/notify.c; seen with Keepalived 2.3.3'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unsafe permissions found for script '/etc/keepalived/ww.sh'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unsafe permissions found for script '/etc/keepalived/check.sh' - disabling."

  - id: keepalived.script-user
    severity: info
    layer: cluster
    title: Keepalived runs its scripts as root
    noise: true
    pattern: /resolve default script username|Script user 'keepalived_script' does not exist|user 'keepalived_script' for script execution does not exist|SECURITY VIOLATION - .*scripts are being executed/
    hints:
      - user 'keepalived_script' does
      - default script username
      - "'keepalived_script' for script"
      - 'SECURITY VIOLATION - '
    programs: /keepalived/i
    says: ''
    symptom: None.
    meaning: There is no user of its own for scripts, or script_security is off. The checks run all the same.
    now:
      - '`useradd -r -s /usr/sbin/nologin keepalived_script`; `enable_script_security` in global_defs'
    prevent: The same on all hosts.
    source: 'Keepalived: keepalived/core/notify.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Script user 'keepalived_script' does not exist"
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: WARNING - default user 'keepalived_script' for script execution does not exist - please create."
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: SECURITY VIOLATION - scripts are being executed but script_security not enabled.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: script user is keepalived_script'

  - id: keepalived.default-user-missing
    severity: warning
    layer: network
    audit: [KA34]
    programs: /keepalived|^docker|^podman/i
    title: Keepalived drops a script because it has no user for it
    pattern: /Unable to set default user (?:\S{1,40} )?for|Failed to set default user for/
    hints: ['Unable to set default user ', Failed to set default user for]
    vague: true
    says: Keepalived drops a script because it has no user for it
    symptom: The check or notify script does not run.
    meaning: With `enable_script_security` scripts run as keepalived_script, and this host has no such user.
    now:
      - '`useradd -r -s /usr/sbin/nologin keepalived_script`, or write `script_user root` in global_defs if the script needs root (`killall -0`, `systemctl start`); then reload Keepalived'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to set default user for vrrp script chk - removing'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Wrong file type found in script path '/etc/keepalived/check.sh'."

  - id: keepalived.script-user-unknown
    severity: warning
    layer: proxy
    title: The user of a script does not exist
    pattern: /Unable to set uid[/:]gid (?:\d+:\d+ )?for script '?(?<script>[^'\s]{1,200})/
    hints: [Unable to set uid]
    programs: /keepalived/i
    says: '{script} cannot run as its user'
    symptom: 'The check is left out: the address stays on a host whose service is dead.'
    meaning: '`user` of the vrrp_script or `script_user` names an account that this host does not have.'
    now:
      - '`id USER`; make it (`useradd -r -s /usr/sbin/nologin USER`) or write `root`; `systemctl restart keepalived`'
    prevent: Make the account with the package.
    source: 'Keepalived: keepalived/vrrp/vrrp_parser.c; what Keepalived 2.3 wrote'
    audit: [KA34]
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: (/etc/keepalived/keepalived.conf: Line 9) Unable to set uid/gid for script '/usr/bin/curl' '-f'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Script user 'root' found"

  - id: keepalived.script-group-unknown
    severity: warning
    layer: network
    audit: [KA52]
    programs: /keepalived|^docker|^podman/i
    title: The group of a script does not exist
    pattern: /cript group '(?<name>[^\s'"]{1,200})' does not exist/
    hints: ["' does not exist"]
    says: the group {name} of a script does not exist
    symptom: <<keepalived.address-stays>>
    meaning: The second word behind `user`, or behind the user of a notify line, is a group. Arguments that stand outside of the quotes are taken for user and group.
    now:
      - Put the arguments inside the quotes; or `groupadd -r NAME`
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Script group 'start' does not exist"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Disabling notify script /home/ann/notify.sh due to insecure'

  - id: keepalived.script-rights-fail
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot become the user of a script
    pattern: '/Couldn''t setgroups: \d|Couldn''t setgid: \d|Couldn''t setuid: \d/'
    hints: ["Couldn't setgroups: ", "Couldn't setgid: ", "Couldn't setuid: "]
    says: Keepalived cannot become the user of a script
    symptom: Each check fails, and no notify script runs.
    meaning: Its container or unit lacks CAP_SETUID and CAP_SETGID, or it does not run as root.
    now:
      - Add both capabilities (`--cap-add SETUID --cap-add SETGID`), and start it as root
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Couldn't setgroups: 0 (Operation not permitted)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Permissions failure for script check.sh in path - disabling'

  - id: keepalived.script-out-of-reach
    severity: warning
    layer: network
    audit: [KA84]
    programs: /keepalived|^docker|^podman/i
    title: The user of a script cannot reach it
    pattern: /Permissions failure for script (?<file>[^\s'"]{1,200}) in path|Insufficient privilege to exec command:|check_script_secure\('[^\n]{0,160}?returned errno 13/
    hints:
      - 'Permissions failure for script '
      - 'Insufficient privilege to exec command:'
      - check_script_secure('
    says: the user of a script cannot reach it
    symptom: <<keepalived.address-stays>>
    meaning: A directory on the way, often /root or a home, is closed to that user. Supplementary groups do not count. Or SELinux forbids it.
    now:
      - '`namei -l SCRIPT`; move it to /usr/libexec/keepalived with mode 755, or write `user USER GROUP` in its block'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Permissions failure for script check.sh in path - disabling'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Script group 'start' does not exist"

  - id: keepalived.selinux-script
    severity: warning
    layer: network
    instead: [system.denied-by-policy]
    title: SELinux keeps a script of Keepalived from its work
    pattern: /avc:\s+denied\s+\{ (?:signull|signal|execute\w{0,9}|getattr|read|write|connectto|setpgid|dac_override|kill)[ \w]{0,40}\}[^\n]{0,160}?scontext=system_u:system_r:keepalived_t:(?![^\n]{0,240}permissive=1)/
    hints: ['scontext=system_u:system_r:keepalived_t:']
    says: SELinux keeps a script of Keepalived from its work
    symptom: The script works by hand, and fails or does nothing under Keepalived.
    meaning: 'Scripts run confined as keepalived_t: they may not signal other processes, call systemctl or write most files.'
    now:
      - Move the script to /usr/libexec/keepalived, where it runs unconfined; `restorecon -Rv /usr/libexec/keepalived`, and write the new path
      - '`ausearch -m avc -ts recent | audit2why` for what is left'
    prevent: <<keepalived.try-failover>>
    source: the form of AVC records in the cases of test/field
    matches:
      - 'Nov 21 12:03:04 ctl1 audit[99]: AVC avc:  denied  { signull } for  pid=99 comm="killall" scontext=system_u:system_r:keepalived_t:s0 tcontext=system_u:system_r:haproxy_t:s0 tclass=process permissive=0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: SELinux permissions for memfd (tmpfs) appear to be missing for keepalived'

  - id: keepalived.script-not-started
    severity: warning
    layer: network
    title: Keepalived cannot start a script
    pattern: /Error exec-ing command:? '?(?<script>[^'\s,]+)/
    hints: [Error exec-ing command]
    programs: /keepalived/i
    says: the script {script} cannot be started
    symptom: A check counts as failed; a notify script does nothing.
    meaning: 'Error 8: the script has no `#!` line. Error 2: its interpreter is missing, or its lines end as on Windows. Error 13: rights or SELinux.'
    now:
      - '`head -1 SCRIPT | cat -A` must show `#!/bin/sh$` or the like, without ^M'
      - '`ausearch -m avc -c keepalived` where SELinux is on'
    prevent: Name scripts by their whole path; under SELinux keep them in /usr/libexec/keepalived.
    source: 'Keepalived: keepalived/core/notify.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Error exec-ing command '/etc/keepalived/check.sh', error 8: Exec format error"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: WARNING - script `killall` resolved by path search to `/usr/bin/killall`. Please specify full path.'

  - id: keepalived.old-script-not-run
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot run a command
    pattern: '/Couldn''t exec command: (?<file>[^\s''"]{1,200})|Process \[\d+\] didn''t respond to SIGTERM/'
    hints: ["Couldn't exec command: ", "] didn't respond to SIGTERM"]
    says: Keepalived cannot run a command
    symptom: <<keepalived.address-stays>>
    meaning: 'The script is missing or not executable. "SIGTERM": it runs longer than its interval and does not end.'
    now:
      - '`ls -l SCRIPT; time SCRIPT`; `chmod 755` it, give its commands a limit, or raise `interval`'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Couldn't exec command: /etc/keepalived/notify.sh"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VRRP Error : VRID not valid !'

  - id: keepalived.script-no-interpreter
    severity: warning
    layer: network
    audit: [KA65]
    programs: /keepalived|^docker|^podman/i
    title: A script does not name its interpreter
    pattern: '/Please add a #! shebang to script (?<file>[^\s''"]{1,200})/'
    hints: ['Please add a #! shebang to script ']
    says: '{file} has no #! line'
    symptom: <<keepalived.address-stays>>
    meaning: Keepalived starts it without a shell.
    now:
      - Write `#!/bin/sh` as its very first line (`#!/bin/bash` if it needs bash), with no empty line or byte order mark before it
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Please add a #! shebang to script /etc/keepalived/check.sh'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - script `killall` resolved by path search to `/usr/bin/killall`. Please specify full path.'

  - id: keepalived.script-by-search
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: A script is found by the search path
    pattern: /resolved by path search to `/
    hints: [resolved by path search to `]
    says: a script is found by the search path
    symptom: None, while the right program is found.
    meaning: The command has no directory. This is not why a check fails.
    now:
      - Write the whole path that the message names
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: WARNING - script `killall` resolved by path search to `/usr/bin/killall`. Please specify full path.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Couldn't setgroups: 0 (Operation not permitted)"

  - id: keepalived.script-is-no-file
    severity: warning
    layer: network
    audit: [KB03]
    programs: /keepalived|^docker|^podman/i
    title: The path of a script leads through a link, or to no ordinary file
    pattern: /Wrong file type found in script path '(?<file>[^\s'"]{1,200})'/
    hints: [Wrong file type found in script path ']
    says: Keepalived does not trust the path {file}
    symptom: <<keepalived.address-stays>>
    meaning: 'A directory on its way is a link, as /bin and /sbin are on most systems: release 2.3 then leaves a script of root out. Or the script is itself a directory, as Docker makes one when the source of a bind mount is missing.'
    now:
      - 'Write the path that `realpath SCRIPT` prints: /usr/bin/pidof, not /bin/pidof'
      - '`ls -ld SCRIPT`; put the script there with mode 755'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Wrong file type found in script path '/bin/true'."
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Wrong file type found in script path '/etc/keepalived/check.sh'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Couldn't exec command: /etc/keepalived/notify.sh"
