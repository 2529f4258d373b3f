# Checks of real servers by Keepalived.

signatures:
  - id: keepalived.server-removed
    severity: warning
    layer: proxy
    title: Keepalived takes a server out of a balanced address
    pattern: '/Removing (?:alive |failed )?service \[(?<peer>[^\]]+)\]\S* (?:from|to) VS \[?(?<vip>[^\]\s]+)|TCP (?:connection|socket bind) to \[(?<tcp>[^\]]+)\]\S* failed|Lost quorum \S+(?: [<>] \d+)? for VS (?:\[[^\]]+\]|FWM \d)|Timeout connect, timeout server|SSL handshake\/communication error|(?:HTTP|SSL) status code error to \[(?<http>[^\]]+)\]|Misc check (?:to|for) \[(?<misc>[^\]]+)\].{0,60}fail|(?:(?:Timeout|Error) connecting|(?:status code|digest) error to) server \[(?<server>[^\]]+)\]|(?:_CHECK|Check) on service \[(?<service>[^\]]+)\]\S* failed/'
    hints:
      - Timeout connect, timeout server
      - SSL handshake/communication
      - ' connecting server ['
      - ' error to server ['
      - ' on service ['
      - Removing service
      - Removing alive service
      - Removing failed service
      - TCP connection to [
      - TCP socket bind to
      - 'Lost quorum '
      - ' status code error to'
      - 'Misc check '
    programs: /keepalived/i
    after:
      hints: [Stopping, Stopped, Reloading]
      seconds: 10
    says: 'Keepalived finds a real server unfit: {peer}{server}{service}{tcp}{http}{misc}'
    symptom: The others carry its load; when none is left, the address is silent.
    meaning: 'Its check fails: the server is down, does not listen on that port, or answers with another status or page than the one that is written down. Checks speak TCP: a UDP server needs a `connect_port` that does. 192.168.200.x and 192.168.201.100 are left from the sample file.'
    now:
      - '`ipvsadm -Ln`'
      - 'From this host: `nc -vz SERVER PORT`; for HTTP_GET `curl -i URL` against `status_code` and `digest` (`genhash`)'
    prevent: Checks of the service, not of a page that changes.
    source: 'Keepalived: keepalived/check/ipwrapper.c, check_tcp.c, check_http.c'
    audit: [KA63]
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[9]: Lost quorum 1-0=1 > 0 for VS FWM 100'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[901]: Lost quorum 1-0=1 > 0 for VS [10.0.0.9]:tcp:80'
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: Timeout connecting server [10.0.0.2]:tcp:80.'
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: HTTP status code error to server [10.0.0.2]:80.'
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: TCP_CHECK on service [10.0.0.2]:tcp:80 failed after 1 retries.'
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: Removing service [10.0.0.2]:tcp:3306 from VS [10.0.0.1]:tcp:3306'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[902]: Adding service [10.0.0.2]:tcp:3306 to VS [10.0.0.1]:tcp:3306'

  - id: keepalived.no-real-server
    severity: critical
    layer: proxy
    title: The director has no server left
    pattern: '/IPVS: \w{2,6}: (?<service>(?:TCP|UDP|SCTP|FWM) \S{1,60})[^\n]{0,20} - no destination available/'
    hints: [no destination available]
    says: no real server is left for {service}
    symptom: Connections to the virtual server are refused.
    meaning: All real servers failed their check or have weight 0, or the virtual server has none.
    now:
      - '`ipvsadm -Ln`; the log of Keepalived_healthcheckers says why each was taken out'
    prevent: Real servers on several hosts, and a `sorry_server`.
    source: 'keepalived.conf(5): sorry_server, inhibit_on_failure; the message is that of IPVS in the kernel'
    audit: [KA63]
    matches:
      - 'Nov 21 12:03:04 ctl1 kernel: IPVS: rr: TCP 10.0.0.9:80 - no destination available'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 kernel: IPVS: [rr] scheduler registered.'

  - id: keepalived.check-cannot-connect
    severity: warning
    layer: proxy
    title: A check of Keepalived cannot open its connection
    pattern: /(?<kind>WEB|TCP|UDP|SMTP_CHECK) socket bind failed\. Rescheduling/
    hints: [socket bind failed. Rescheduling]
    says: a {kind} check cannot connect
    symptom: 'The check never runs: real servers stay as they were, dead or not.'
    meaning: SELinux forbids the port to the service (by hand it works), or `bindto` is no address of this host.
    now:
      - '`ausearch -m avc -c keepalived`; `setsebool -P keepalived_connect_any 1`'
      - '`ip -br addr` against `bindto`'
    prevent: Try checks under systemd, not from a shell.
    source: 'Keepalived: keepalived/check/check_http.c, check_tcp.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[12]: TCP socket bind failed. Rescheduling.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_healthcheckers[12]: TCP connection to [10.0.0.5]:80 success.'

  - id: keepalived.check-times-out
    severity: warning
    layer: proxy
    programs: /keepalived|^docker|^podman/i
    title: The check of a real server gets no answer in time
    pattern: /Timeout (?:WEB|SSL|HTTP) read,? server|TCP connection to \[[^\]]{1,60}\]\S{0,20} timeout|Misc check to \[[^\n]{1,200}\] timed out/
    hints: [Timeout WEB read, Timeout SSL read, Timeout HTTP read, 'TCP connection to [', 'Misc check to [']
    says: the check of a real server gets no answer in time
    symptom: The real server is taken out.
    meaning: A firewall drops the check, the host is away, or the page or script takes longer than `connect_timeout` or `misc_timeout`.
    now:
      - 'From the director: `time curl -i http://SERVER:PORT/PATH`; open the port for its fixed address, or raise that limit'
    prevent: <<keepalived.take-newer>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp.c, vrrp_if.c, vrrp_parser.c, ipwrapper.c, lib/notify.c, configure.ac'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: TCP connection to [10.0.0.1]:80 timeout.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: VS [10.0.0.9:80] has no configured RS! Skipping RS activation.'

  - id: keepalived.check-source-wrong
    severity: warning
    layer: proxy
    programs: /keepalived|^docker|^podman/i
    title: A check cannot use its source address
    pattern: /Checker bind failed:|Checker can't bind to device/
    hints: ['Checker bind failed:', Checker can't bind to device]
    says: a check cannot use its source address
    symptom: Sound real servers are taken out.
    meaning: '`bindto` names an address that this host does not have now, such as the VIP on the backup; or `bind_if` no interface.'
    now:
      - Remove `bindto`, or write the fixed address of the host
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Checker bind failed: Cannot assign requested address'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 ipvsadm[99]: Can't initialize ipvs: Protocol not available"

  - id: keepalived.check-certificate-missing
    severity: warning
    layer: proxy
    programs: /keepalived|^docker|^podman/i
    title: Keepalived cannot read the certificate for its checks
    pattern: '/SSL error : Cant load (?:certificate|key|CA) file/'
    hints: ['SSL error : Cant load ']
    says: Keepalived cannot read the certificate for its checks
    symptom: No virtual server is set up.
    meaning: A path in the block `SSL { }` is wrong, or the key has a passphrase. The block is needed only for client certificates.
    now:
      - Correct the paths, or remove the block
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: SSL error : Cant load certificate file...'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Checker bind failed: Cannot assign requested address'

  - id: keepalived.page-changed
    severity: warning
    layer: proxy
    audit: [KA89]
    programs: /keepalived|^docker|^podman/i
    title: The page of a real server has another digest
    pattern: /MD5 digest error to /
    hints: ['MD5 digest error to ']
    says: the page of a real server has another digest
    symptom: A sound server is taken out.
    meaning: '`digest` fits one exact page, and this one has changed or differs at each request. The sample file has digests that fit nothing.'
    now:
      - Write `status_code 200` in place of `digest`
    prevent: <<keepalived.try-failover>>
    source: 'Keepalived 1.2.2 to 2.3.4: lib/notify.c, vrrp.c, vrrp_vmac.c, vrrp_iptables.c, track_file.c, pidfile.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: MD5 digest error to [10.0.0.1]:80 url[/], MD5SUM [0123456789abcdef0123456789abcdef].'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: SSL error : Cant load certificate file...'

  - id: keepalived.digest-wrong
    severity: warning
    layer: network
    audit: [KA89]
    programs: /keepalived|^docker|^podman/i
    title: The digest of a check is no MD5 sum
    pattern: /character length should be \d+ rather than|Unable to interpret hex digit in/
    hints: ['character length should be ', Unable to interpret hex digit in]
    says: the digest of a check is no MD5 sum
    symptom: <<keepalived.other-settings>>
    meaning: It must be the 32 hex digits of the page.
    now:
      - Write `status_code 200` in its place, or the sum that `curl -s URL | md5sum` prints
    prevent: <<keepalived.test-first>>
    source: 'Keepalived 1.2.2 to 2.3.4: vrrp_parser.c, vrrp.c, check_data.c, main.c, lib/parser.c'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: digest 'abc' character length should be 32 rather than 3"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: Unable to find vrrp instance VI_9 for lvs_syncd - clearing lvs_syncd config'

  - id: keepalived.status-code-invalid
    severity: warning
    layer: network
    programs: /keepalived|^docker|^podman/i
    audit: [KB05]
    title: A check has a status code that is no number
    pattern: /Invalid HTTP_GET status code '(?<code>[^']{1,80})'/
    hints: [Invalid HTTP_GET status code ']
    says: Keepalived does not take `status_code {code}`
    symptom: Keepalived runs, but not as its file says.
    meaning: There is no `2xx` and no list with commas.
    now:
      - Write `status_code 200-299`, or numbers with spaces between them
    prevent: <<keepalived.test-first>>
    source: 'Keepalived: keepalived/check/check_http.c; seen with Keepalived 2.3.3'
    matches:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 21) Invalid HTTP_GET status code '2xx'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 Keepalived_vrrp[99]: (/etc/keepalived/keepalived.conf: Line 20) digest 'abc' character length should be 32 rather than 3"
