# The clock of a host, chrony and ntpd.

signatures:
  - id: clock.shown-unsynchronised
    severity: warning
    layer: clock
    title: The clock follows no time server
    pattern: '/^\s*Leap status {1,10}: Not synchronised|^\s*(?:System clock|NTP) synchronized: no\b/'
    hints: [': Not synchronised', ' synchronized: no']
    says: the clock is not synchronised
    symptom: Services are shown as down now and then, tokens are refused, Ceph warns of clock skew.
    meaning: 'No server answers: UDP 123 is closed, or chrony on the controller lacks `allow NETWORK`. A controller without a source of its own serves nobody unless it has `local stratum 10`.'
    now:
      - '`chronyc sources`: `^?` with Reach 0 is a server that never answered. Mend it there, and restart chrony on both'
    prevent: The same time servers on all hosts.
    source: 'chrony 4.6: its messages; those of timedatectl'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Leap status     : Not synchronised'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Leap status     : Normal'

  - id: clock.not-set-yet
    severity: info
    layer: clock
    title: ntpd has not set the clock yet
    pattern: '/kernel reports TIME_ERROR: 0x\w{1,6}: Clock Unsynchronized/'
    hints: [kernel reports TIME_ERROR]
    noise: true
    says: ntpd has not set the clock yet
    symptom: None.
    meaning: 'ntpd writes it at each start, before it has chosen a server. It matters only if it has none after some minutes: UDP 123 is closed, or the servers are wrong.'
    now:
      - '`ntpq -p`: one line must begin with `*`'
    prevent: Nothing to change.
    source: the message of ntpd; from memory, not measured
    matches:
      - 'Nov 21 12:03:04 ctl1 ntpd[9]: kernel reports TIME_ERROR: 0x41: Clock Unsynchronized'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 ntpd[9]: Listening on routing socket on fd #22'

  - id: clock.unsynchronised
    severity: warning
    layer: clock
    title: No time server can be used
    pattern: '/Can''t synchronise: no (?:selectable sources|majority)|Timed out waiting for reply from .*\(\S+\)|No suitable source for synchronisation|no server suitable for synchronization found|no servers (?:reachable|can be used)/'
    hints:
      - Can't synchronise
      - Timed out waiting for reply from
      - No suitable source for
      - no server suitable for
      - no servers reachable
      - no servers can be used
    programs: /chrony|timesync|ntp/
    says: no usable time server
    symptom: None at first; in days the clocks drift apart and tokens and Ceph fail.
    meaning: Time servers are unreachable or disagree. In a closed network the default pool cannot be reached. A controller serves the time only with `allow SUBNET` in chrony.conf, and only while it is in sync itself or has `local stratum 10`.
    now:
      - '`chronyc sources -v`; `chronyc ntpdata`'
      - Is UDP 123 open from here?
    prevent: Four sources, or the control hosts as peers with `local stratum 10 orphan`.
    source: 'chrony: reference.c, sources.c'
    audit: [OS17]
    atLeast: 2
    matches:
      - "Nov 21 12:03:04 ctl2 chronyd[9]: Can't synchronise: no selectable sources"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 chronyd[9]: Source 10.0.0.1 online'

  - id: clock.source-silent
    severity: info
    layer: clock
    title: A time source has never answered
    pattern: /^\^\? \S{1,80} +0 +\d{1,2} +0 +- |^ ?\S{1,40} +\.INIT\. +16 u /
    hints: ['^? ', .INIT.]
    says: a time source has never answered
    symptom: 'Clocks drift apart: services seem down, and tokens are refused.'
    meaning: Reach is 0. The server lacks `allow SUBNET` in chrony.conf or was not restarted after it, UDP 123 is closed, or this host has no way to the internet.
    now:
      - 'On the server: `allow 10.0.0.0/24` with your network, restart chrony, open the port (`firewall-cmd --add-service=ntp`, again with `--permanent`)'
      - The server must be in sync itself, or have `local stratum 10`
      - Right after a start, and for IPv6 sources on a host without IPv6, this is normal. One source with `^*` keeps the clock right
    prevent: Give all hosts the same three sources, and watch the offset.
    source: 'chrony 4.6: the messages of chronyd and chronyc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ^? controller                    0   6     0     -     +0ns[   +0ns] +/-    0ns'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ^* controller                    3   6   377    10    +15us[  +20us] +/-   12ms'

  - id: clock.source-not-believed
    severity: warning
    layer: clock
    title: A time source answers and is not believed
    pattern: '/^\^[x~] \S{1,80} +\d{1,2} +\d{1,2} +\d{1,3} |Detected falseticker|Server has too large root distance|Server dropped: (?:strata too high|[Ll]eap not in sync)/'
    hints: ['^x ', '^~ ', Detected falseticker, too large root distance, 'Server dropped: ']
    says: a time source answers and is not believed
    symptom: 'Clocks drift apart: services seem down, and tokens are refused.'
    meaning: It disagrees with the others (two sources that differ have no majority), is not in sync itself, or reports a large error, as servers of Windows do.
    now:
      - '`chronyc sources -v; chronyc ntpdata`; mend that server, or use three others'
      - 'A server of Windows: raise `maxdistance` in chrony.conf, or `RootDistanceMaxSec` in timesyncd.conf'
    prevent: Give all hosts the same three sources, and watch the offset.
    source: 'chrony 4.6: the messages of chronyd and chronyc'
    atLeast: 2
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ^x 10.0.0.1                      2   6   377    10    +5s[ +5s] +/-    1ms'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ^+ 10.0.0.1                      2   6   377    10    +5us[ +5us] +/-    1ms'

  - id: clock.too-far-off
    severity: warning
    layer: clock
    title: The clock is too far off for the time service to set it
    pattern: /exceeds sanity limit|Adjustment of -?[\d.]{1,20} seconds exceeds the allowed maximum/
    hints: [exceeds sanity limit, exceeds the allowed maximum of]
    says: the clock is too far off for the time service to set it
    symptom: 'Clocks drift apart: services seem down, and tokens are refused.'
    meaning: ntpd gives up beyond 1000 seconds, chrony beyond `maxchange`. Often the hardware clock has local time.
    now:
      - Check the source first. Stop the database and broker of this host, set the clock once (`chronyd -q` or `ntpd -gq`, with the service stopped), and start all again
    prevent: Give all hosts the same three sources, and watch the offset.
    source: 'chrony 4.6: the messages of chronyd and chronyc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Adjustment of 3600.2 seconds exceeds the allowed maximum of 1000.0 seconds (exiting)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: System clock was stepped by 0.000 seconds'

  - id: clock.stepped
    severity: warning
    layer: clock
    title: The clock of a host was wrong
    pattern: /System clock wrong by (?<seconds>-?\d+(?:\.\d+)?) seconds|System clock was stepped by (?<step>-?\d+(?:\.\d+)?) seconds|Time has been changed|Clock change detected/
    hints:
      - System clock wrong by
      - System clock was stepped by
      - Time has been changed
      - Clock change detected
    says: clock was off by {seconds}{step} s and was set
    symptom: Tokens rejected as expired or not yet valid, agents shown down, Ceph monitors out of quorum.
    meaning: 'The host ran with a wrong time until now: no time server at boot, a suspended VM, a dead battery.'
    now:
      - '`chronyc tracking; chronyc sources -v` on every host'
      - 'Services that looked at the old time: restart them if tokens stay rejected'
    prevent: Four time servers, `makestep 1 3`, the hardware clock in UTC; the control hosts as peers of each other.
    source: 'chrony: reference.c, sources.c'
    audit: [OS17]
    hastack: hastack check --hosts
    matches:
      - 'Nov 21 12:03:04 ctl2 chronyd[9]: System clock wrong by 37.100000 seconds'
      - 'Nov 21 12:03:04 ctl2 chronyd[9]: System clock was stepped by 37.100000 seconds'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 chronyd[9]: Selected source 10.0.0.1'

  - id: clock.went-back
    severity: warning
    layer: clock
    title: Times in a log go backwards
    pattern: /(?!)/
    hints: []
    derived: clock-back
    says: times in the log jump back by {seconds} s
    symptom: As of a wrong clock; the order of events around it cannot be trusted.
    meaning: The clock was set back, or the file was put together out of order.
    now:
      - '`journalctl -u chrony -u systemd-timesyncd`: was the clock set?'
      - '`chronyc tracking`'
    prevent: Time servers on every host.
    source: 'chrony.conf(5): makestep'
    audit: [OS17]
    matches:
      - |-
        Nov 21 12:03:04 ctl2 cron[9]: a
        Nov 21 11:33:04 ctl2 cron[9]: b
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl2 cron[9]: a
        Nov 21 12:02:54 ctl2 cron[9]: b

  - id: clock.set-by-another
    severity: warning
    layer: clock
    title: Something other than chrony sets the clock
    pattern: /Forward time jump detected|Backward time jump detected/
    hints: [Forward time jump detected, Backward time jump detected]
    says: something other than chrony sets the clock
    symptom: 'Clocks drift apart: services seem down, and tokens are refused.'
    meaning: A second time service, the tools of the hypervisor or ntpdate in cron set it, or the machine was paused.
    now:
      - '`systemctl is-active systemd-timesyncd ntp ntpd`; leave one service, and turn off the time sync of the hypervisor'
    prevent: Give all hosts the same three sources, and watch the offset.
    source: 'chrony 4.6: the messages of chronyd and chronyc'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Forward time jump detected!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Selected source 10.0.0.1'

  - id: clock.two-services
    severity: info
    layer: clock
    title: A second time service is started beside the first
    pattern: /the NTP socket is in use, exiting|Another chronyd may already be running/
    hints: [the NTP socket is in use, Another chronyd may already]
    says: a time service runs already
    symptom: ntpdate or a second chronyd ends without setting the clock.
    meaning: ntpd or chronyd runs, on the host or in a container.
    now:
      - 'Let that one set it: `chronyc makestep`; the jump can upset a running cluster. Else stop it first'
    prevent: One time service for each host.
    source: 'ntpdate.c; chrony 4.6: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: the NTP socket is in use, exiting'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 chronyd[812]: chronyd exiting'

  - id: clock.not-allowed
    severity: warning
    layer: clock
    title: The time service may not set the clock
    pattern: '/adjtimex\(0x[\da-f]+\) failed : Operation not permitted/'
    hints: [adjtimex(0x]
    says: chronyd may not set the clock
    symptom: chrony fails at its start.
    meaning: It runs in a container, which has the clock of its host.
    now:
      - Run chrony on the host and disable it here; to serve time only, start it with `-x`
    prevent: One time service, on the host.
    source: 'chrony 4.6: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 chronyd[812]: Fatal error : adjtimex(0x8001) failed : Operation not permitted'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 chronyd[812]: Frequency 3.1 +/- 0.1 ppm read from /var/lib/chrony/chrony.drift'

  - id: clock.file-refused
    severity: warning
    layer: clock
    title: chrony refuses its configuration
    pattern: '/Fatal error : (?<why>(?:Invalid (?:directive|command)|Could not parse \w+ directive|(?:Too many|Missing) arguments for \w+ directive) at line \d+)/'
    hints: ['Fatal error : ']
    says: 'chronyd does not start: {why}'
    symptom: The clock drifts.
    meaning: The line is one of ntp.conf (`restrict`, `fudge`), has a comment behind it, or a netmask where `allow` takes /24.
    now:
      - Correct that line; `chronyd -p` checks the file
    prevent: Check the file before the restart.
    source: 'chrony 4.6: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 chronyd[812]: Fatal error : Could not parse allow directive at line 7 in file /etc/chrony/chrony.conf'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 chronyd[812]: Selected source 10.3.0.1'

  - id: clock.command-refused
    severity: info
    layer: clock
    title: A command about the clock is refused
    pattern: '/501 Not authorised|Failed to set ntp: NTP not supported|Automatic time synchronization is enabled/'
    hints:
      - 501 Not authorised
      - 'Failed to set ntp: NTP not supported'
      - Automatic time synchronization is enabled
    says: a command about the clock is refused
    symptom: The clock stays as it is.
    meaning: 'chronyc needs root for this. "NTP not supported": no time service is installed. The time cannot be set by hand while one is on.'
    now:
      - Use sudo; install chrony; let it set the clock rather than `timedatectl set-time`
    prevent: Give all hosts the same three sources, and watch the offset.
    source: 'chrony 4.6: chronyc; systemd 257: timedatectl'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: 501 Not authorised'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: 200 OK'
