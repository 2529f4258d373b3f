# Setting up health checks and their mail alerts in HAProxy.

signatures:
  - id: haproxy.check-headers
    severity: warning
    layer: proxy
    title: The check has headers where newer releases take none
    pattern: /hiding headers or body at the end of the version string is (?<state>deprecated|unsupported)/
    hints: [hiding headers or body]
    vague: true
    says: headers in option httpchk are {state}
    symptom: From 2.7 on HAProxy does not start.
    meaning: A header stands behind \r\n in the line of option httpchk, as old guides have it.
    now:
      - Write `option httpchk` and `http-check send meth GET uri /PATH ver HTTP/1.1 hdr Host NAME`
      - '`haproxy -c -f /etc/haproxy/haproxy.cfg`, then reload'
    prevent: '`haproxy -c` before each reload and each upgrade.'
    source: 'HAProxy: src/tcpcheck.c'
    audit: [HA62]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : parsing [/etc/haproxy/haproxy.cfg:47]: 'option httpchk' : hiding headers or body at the end of the version string is deprecated."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy keystone started.'

  - id: haproxy.check-rules
    severity: warning
    layer: proxy
    title: Lines of a check do not fit together
    pattern: /uses (?:http|tcp)-check rules without 'option|unable to add http-check send rule at step|has neither service port nor check port/
    hints: [-check rules without 'option, unable to add http-check, neither service port]
    vague: true
    says: HAProxy does not take a check as it is written
    symptom: HAProxy does not start, or checks the port only.
    meaning: '`http-check` lines need `option httpchk`, and `tcp-check` lines `option tcp-check`. `http-check send` stands above `http-check expect`. A server with `check` needs a port.'
    now:
      - Add the option, swap the two lines, or write ADDRESS:PORT
      - '`haproxy -c -f /etc/haproxy/haproxy.cfg`, then reload'
    prevent: '`haproxy -c` before each reload and each upgrade.'
    source: 'HAProxy 2.6: `haproxy -c` on such files; https://github.com/haproxy/haproxy/issues/1212'
    audit: [HA61, HA76, HA77]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : backend 'nova' uses http-check rules without 'option httpchk', so the rules are ignored."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy nova started.'

  - id: haproxy.check-step-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HA87, HB80, HB82]
    title: HAProxy cannot read a step of a check
    pattern: "/'(?<step>(?:http|tcp)-check (?:send|expect|connect))' : (?:expects 'comment'|'?only supports min-recv)/"
    hints: [expects 'comment', only supports min-recv]
    says: '`{step}` has a word that it does not take'
    symptom: <<haproxy.file-refused>>
    meaning: A space in the text that is sent or expected is not in quotes; or a value lacks the word before it (`meth`, `uri`, `string`, `port`); or several codes are parted by spaces.
    now:
      - Write `http-check send meth GET uri /health hdr Host NAME`, `http-check expect status 200,301`, `tcp-check expect string "role:master"`, `tcp-check connect port 6379`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/tcpcheck.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:15] : 'http-check send' : expects 'comment', 'meth', 'uri', 'uri-lf', 'ver', 'hdr', 'body' or 'body-lf' but got 'GET' as argument.."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:16] : 'tcp-check expect' : 'only supports min-recv, '[!]binary', '[!]string', '[!]rstring', '[!]string-lf''[!]rbinary', '[!]binary-lf' or comment but got '+PONG' as argument.."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:16] : 'http-check send' : unable to add http-check send rule at step 2 (missing connect rule).."

  - id: haproxy.check-user-missing
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A check of a database has no user
    pattern: /'option pgsql-check' expects 'user <username>'|'option mysql-check user' expects <username>/
    hints: ["'option pgsql-check' expects 'user <username>'", "'option mysql-check user' expects <username>"]
    says: a check of a database has no user
    symptom: <<haproxy.file-refused>>
    meaning: The check logs in, and the name is missing.
    now:
      - Write `option mysql-check user haproxy` or `option pgsql-check user haproxy`, and make that user in the database
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'option mysql-check user' expects <username> as argument."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : frontend 'tls' : some 'tcp-request content' rules explicitly depending on request contents were found in a frontend without any 'tcp-request inspect-delay' setting."

  - id: haproxy.tracking-wrong
    severity: critical
    layer: proxy
    audit: [HB48]
    programs: /haproxy|^docker|^podman/i
    title: A server cannot follow the check of another
    pattern: /unable to find required (?:proxy|server) '[^']{1,80}' for tracking|for tracking as it does not have|unable to enable checks and tracking at the same time/
    hints:
      - 'unable to find required '
      - for tracking as it does not have
      - unable to enable checks and tracking at the same time
    says: a server cannot follow the check of another
    symptom: <<haproxy.file-refused>>
    meaning: '`track BACKEND/SERVER` needs a server that exists and has `check`. The server with `track` must have no `check`, not even from default-server.'
    now:
      - Correct the name; write `check` on the tracked server, and `no-check track BACKEND/SERVER` on the one that follows it
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:9] : 'server web/b' : unable to enable checks and tracking at the same time!"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:8] : 'server web/a' : server a does not have agent port. Agent check has been disabled."

  - id: haproxy.agent-port-missing
    severity: critical
    layer: proxy
    audit: [HB38]
    programs: /haproxy|^docker|^podman/i
    title: An agent check has no port
    pattern: /does not have agent port/
    hints: [does not have agent port]
    says: an agent check has no port
    symptom: <<haproxy.file-refused>>
    meaning: '`agent-check` asks a program of its own on the server. For an ordinary check the word is `check`.'
    now:
      - Add `agent-port PORT`, or write `check`
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:8] : 'server web/a' : server a does not have agent port. Agent check has been disabled."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:8] : 'server web/a' : weight of server a is not within 0 and 256 (300).."

  - id: haproxy.script-check-incomplete
    severity: critical
    layer: proxy
    audit: [HA69, HA93]
    programs: /haproxy|^docker|^podman/i
    title: A check by a script lacks one of its lines
    pattern: /unable to find required 'global\.external-check'|unable to find required 'external-check command'|does not have a leading '\/' and 'external-check path' is not set/
    hints:
      - unable to find required 'global.external-check'
      - unable to find required 'external-check command'
      - does not have a leading '/' and 'external-check path' is not set
    says: a check by a script lacks one of its lines
    symptom: <<haproxy.file-refused>>
    meaning: It takes four lines, in two sections.
    now:
      - 'In global: `external-check`, and since 2.2 `insecure-fork-wanted`'
      - 'In the backend: `option external-check`, and `external-check command` with the whole path'
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Proxy 'web' : 'option external-check' unable to find required 'global.external-check'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'option mysql-check user' expects <username> as argument."

  - id: haproxy.script-not-started
    severity: warning
    layer: proxy
    title: HAProxy cannot start the script of a check
    pattern: /Failed to (?<step>fork|exec) process for external health check/
    hints: [process for external health check]
    says: HAProxy cannot {step} the script of external-check
    symptom: Sound servers count as down, or are not checked.
    meaning: 'fork: since 2.2 HAProxy starts no programs unless it is told to. exec: the script is missing or not executable, mostly because of `chroot`.'
    now:
      - Write `insecure-fork-wanted` in the section global
      - Remove `chroot`, or put the script and its shell inside it
    prevent: Let the servers answer a check by HTTP.
    source: https://github.com/percona/percona-docker/pull/434; https://github.com/inverse-inc/packetfence/issues/2078
    audit: [HA93]
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : Failed to exec process for external health check: No such file or directory. Aborting.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : Health check for server db/a succeeded, reason: External check passed'

  - id: haproxy.mail-incomplete
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy sends no mail
    pattern: /'email-alert' will be ignored for|Removing incomplete section 'mailers/
    hints: ["'email-alert' will be ignored for", Removing incomplete section 'mailers]
    vague: true
    says: HAProxy sends no mail
    symptom: Nobody is told when a server goes down.
    meaning: It needs `email-alert mailers`, `from` and `to`, and a section `mailers` with a `mailer NAME ADDRESS:25`.
    now:
      - Add what is missing; `email-alert level notice` also tells when a server returns
    prevent: <<haproxy.test-and-watch>>
    source: HAProxy 3.0 with such a line; src/server.c, src/ssl_sock.c, src/tcpcheck.c of 1.8 to 3.3
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : Removing incomplete section 'mailers m'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'peer ctl1' : local peer name already referenced at /a.cfg:9. ctl1"
