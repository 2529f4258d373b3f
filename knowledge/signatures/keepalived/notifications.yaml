# Notify scripts, mail and SNMP of Keepalived.

signatures:
  - id: keepalived.notify-dropped
    severity: warning
    layer: network
    audit: [KA37]
    programs: /keepalived|^docker|^podman/i
    title: Keepalived leaves a notify script or a MISC_CHECK out
    pattern: /Disabling (?:notify|misc) script (?<file>[^\s'"]{1,200}) (?:due to insecure|since not found)/
    hints: [Disabling notify script, Disabling misc script]
    says: Keepalived leaves {file} out
    symptom: The address moves, and what should happen with it does not; or a real server is not checked.
    meaning: It is not there, or somebody other than root may change it or a directory above it.
    now:
      - '`namei -l SCRIPT`: all must belong to root and be writable for root only; `chmod 755 SCRIPT`, then reload'
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Disabling notify script /home/ann/notify.sh due to insecure'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Script chk child (PID 4012) failed to terminate after kill'

  - id: keepalived.startup-script-fails
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: The startup or shutdown script of Keepalived fails
    pattern: /(?<kind>startup|shutdown) (?:script ){1,2}failed, status (?<code>\d+)/
    hints: [' script failed, status ']
    says: the {kind} script of Keepalived ended with {code}
    symptom: Keepalived goes on; what the script should set up or remove is not done.
    meaning: The command behind `startup_script` or `shutdown_script` in global_defs failed.
    now:
      - Run it by hand as its user; `echo $?`
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/core/main.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: startup script script failed, status 1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: startup script script succeeded'

  - id: keepalived.fifo-fails
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot use its notify FIFO
    pattern: /Unable to (?:create|open) (?:\w{1,8})?notify fifo (?<file>[^\s'"]{1,200})/
    hints: ['notify fifo ']
    says: Keepalived cannot use its notify FIFO
    symptom: The program that reads it learns of no change.
    meaning: The directory is missing or may not be written, also by SELinux.
    now:
      - Put the FIFO into a directory below /run that exists
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to create vrrp_notify fifo /run/lb/notify'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Error processing RCPT cmd on SMTP server [10.0.0.25]:25. SMTP status code = 554'

  - id: keepalived.mail-refused
    severity: info
    layer: network
    programs: /keepalived|^docker|^podman/i
    title: The mail server refuses the mail of Keepalived
    pattern: /Error processing \w{3,5} cmd on SMTP server/
    hints: [' cmd on SMTP server']
    says: the mail server refuses the mail of Keepalived
    symptom: Nobody is told of a failover.
    meaning: Keepalived has neither login nor TLS. The server wants one, does not relay for this host, or refuses the sender.
    now:
      - Write `smtp_server 127.0.0.1` with a local relay, and a real address as notification_email_from
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Error processing RCPT cmd on SMTP server [10.0.0.25]:25. SMTP status code = 554'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: MD5 digest error to [10.0.0.1]:80 url[/], MD5SUM [0123456789abcdef0123456789abcdef].'

  - id: keepalived.mail-server-invalid
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    audit: [KB05]
    title: Keepalived cannot use its mail server
    pattern: /Invalid smtp server (?<server>\S{1,200})/
    hints: ['Invalid smtp server ']
    says: Keepalived cannot use {server} as smtp_server
    symptom: No mail is sent at a failover.
    meaning: The port stands behind a colon, or the name did not resolve when Keepalived started.
    now:
      - Write `smtp_server 127.0.0.1 25`, with a space
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/core/global_parser.c; seen with Keepalived 2.3.3'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (Line 3) Invalid smtp server 127.0.0.1:25 25'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (Line 4) WARNING - invalid number '30s'"

  - id: keepalived.no-mail
    severity: info
    layer: proxy
    title: Keepalived cannot send its mail
    pattern: /(?:SMTP connection ERROR to|(?:Timeout|Error) connecting SMTP server) ?(?<server>\S{0,80}[^\s.])/
    hints: [SMTP connection ERROR, connecting SMTP server]
    programs: /keepalived/i
    says: no mail server at {server}
    symptom: 'None: the address moves all the same.'
    meaning: '`smtp_server` names a host that takes no mail; 192.168.200.1 is that of the sample file.'
    now:
      - Correct `smtp_server`, or remove it with `smtp_alert` and `notification_email`
    prevent: Start from an empty file, not from the sample.
    source: 'Keepalived: keepalived/core/smtp.c'
    audit: [KA40]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Timeout connecting SMTP server [192.168.200.1]:25.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: SMTP alert successfully sent.'

  - id: keepalived.no-snmp-agent
    severity: info
    layer: cluster
    title: Keepalived finds no SNMP agent
    pattern: /Failed to connect to the agentx master agent/
    hints: [agentx master agent]
    programs: /keepalived/i
    says: Keepalived finds no SNMP agent
    symptom: None for the VIP; its state cannot be asked by SNMP.
    meaning: SNMP is switched on in Keepalived, and snmpd does not run or offers no AgentX socket.
    now:
      - '`master agentx` in snmpd.conf, and restart snmpd; or take `enable_snmp_*` and the option `-x` away'
    prevent: Start snmpd before Keepalived.
    source: 'keepalived.conf(5): snmp_socket; vincentbernat/vincent.bernat.ch: 2011-keepalived-snmp'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[9]: Warning: Failed to connect to the agentx master agent ([NIL]):'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[9]: NET-SNMP version 5.9 AgentX subagent connected'
