# The admin socket of HAProxy, its statistics page and its log.

shared:
  prevent: Take names from `show servers state`, and commands from `help`.
  symptom: The command of the admin socket is refused.

signatures:
  - id: haproxy.socket-unreachable
    severity: warning
    layer: proxy
    title: The admin socket of HAProxy cannot be reached
    pattern: '/E (?:connect|open)\([^"\n]{0,40}"(?<path>[^"\n]{0,120}haproxy[^"\n]{0,80})"[^)\n]{0,16}\): (?<why>[A-Z][a-z ]{1,40})/'
    hints: [E connect(, E open("]
    says: '{path} does not answer: {why}'
    symptom: Scripts that ask HAProxy fail; a check of Keepalived that does so gives the address away.
    meaning: '"No such file": global has no `stats socket`, or one with another path. "Refused": HAProxy does not run. "Permission denied": `mode` and `user` of that line keep this user out.'
    now:
      - '`grep "stats socket" /etc/haproxy/haproxy.cfg; systemctl status haproxy`'
      - Commands that change something need `level admin` on that line
    prevent: '`stats socket /run/haproxy/admin.sock mode 660 level admin`.'
    source: 'what socat wrote; HAProxy management guide: Unix socket commands'
    audit: [HA20]
    matches:
      - 'Nov 21 12:03:04 ctl1 deploy[5]: 2026/11/21 12:03:04 socat[12] E connect(5, AF=1 "/run/haproxy/admin.sock", 25): Connection refused'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 deploy[5]: 2026/11/21 12:03:04 socat[12] E connect(5, AF=1 "/run/other.sock", 25): Connection refused'

  - id: haproxy.socket-without-path
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    instead: [haproxy.port-missing]
    audit: [HA60]
    title: The admin socket has neither a whole path nor a port
    pattern: "/'stats socket' : missing port specification in '(?<address>[^']{0,200})'/"
    hints: ["'stats socket' : missing port"]
    says: HAProxy takes `{address}` for a network address without a port
    symptom: <<haproxy.file-refused>>
    meaning: What does not begin with `/` is a host, and needs a port.
    now:
      - Write `stats socket /run/haproxy/admin.sock mode 660 level admin`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/cli.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:3] : parsing [/etc/haproxy/haproxy.cfg:3] : 'stats socket' : missing port specification in 'haproxy.sock'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : 'bind' : missing port specification in '8080'"

  - id: haproxy.command-unknown
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The admin socket does not know a command
    pattern: '/Unknown command(?:: ''[^'']{0,80}'')?, but maybe one of the following ones is a better match|Unknown command\. Please enter one of the following commands only/'
    hints: [one of the following ones is a better match, Please enter one of the following commands only]
    says: the admin socket does not know this command
    symptom: <<haproxy.symptom>>
    meaning: It is misspelt (`show stat`, not `show stats`), is of a newer release, or belongs to the socket of the master (`reload`, `show proc`), which `-S` opens.
    now:
      - '`echo help | socat - /run/haproxy/admin.sock` lists what this socket takes'
    prevent: <<haproxy.prevent>>
    source: 'HAProxy: src/cli.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: Unknown command: 'show', but maybe one of the following ones is a better match:"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: Unknown command 'x'"

  - id: haproxy.command-names-nothing
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The admin socket knows no such server or frontend
    pattern: '/(?:^|\]: )No such (?<kind>server|frontend)\.$/'
    hints: [No such server., No such frontend.]
    says: HAProxy has no such {kind}
    symptom: <<haproxy.symptom>>
    meaning: The name is that in the file, not an address or a host name. A server that was added to the file is known only after a reload.
    now:
      - '`echo "show stat" | socat - /run/haproxy/admin.sock | cut -d, -f1,2` lists the names'
    prevent: <<haproxy.prevent>>
    source: 'HAProxy: src/server.c, src/proxy.c; seen with HAProxy 3.0.11'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: No such server.'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: No such frontend.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: No such backend.'

  - id: haproxy.command-needs-names
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The admin socket wants backend and server
    pattern: '/Require ''backend\/server''\.|(?:^|\]: )No such backend\.$/'
    hints: [Require 'backend/server'., No such backend.]
    says: the admin socket wants backend and server
    symptom: <<haproxy.symptom>>
    meaning: A server is named with its backend, as the file spells both, not by its address.
    now:
      - '`echo "show servers state" | socat - /run/haproxy/admin.sock` lists them; then `set server BACKEND/SERVER state maint`'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy 3.0: its admin socket'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: Require 'backend/server'."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Only servers in maintenance mode can be deleted.'

  - id: haproxy.command-value-wrong
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: set server does not take this word or value
    pattern: '/''set server <srv> state'' expects |usage: set server <backend>\/<server> |Absolute weight can only be between/'
    hints:
      - "'set server <srv> state' expects"
      - 'usage: set server <backend>/<server>'
      - Absolute weight can only be between
    says: '`set server` does not take this word or value'
    symptom: <<haproxy.symptom>>
    meaning: The states are ready, drain and maint, not up and down. The address is `addr`. A weight is 0 to 256.
    now:
      - '`set server BACKEND/SERVER state maint`, `… addr 10.0.0.5 port 80`, `… weight 50%`'
    prevent: <<haproxy.prevent>>
    source: 'HAProxy: src/server.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: 'set server <srv> state' expects 'ready', 'drain' and 'maint'."
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: usage: set server <backend>/<server> addr | agent | agent-addr | agent-port | agent-send | check-addr | check-port | fqdn | health | ssl | state | weight'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Absolute weight can only be between 0 and 256 inclusive.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: Require 'backend/server'."

  - id: haproxy.command-needs-setting
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A command needs a setting that the server does not have
    pattern: /(?<what>Health check|Agent) was not configured on this server|fqdn failed because no resolution is configured/
    hints: [was not configured on this server, because no resolution is configured]
    says: the server line lacks what this command needs
    symptom: <<haproxy.symptom>>
    meaning: '`enable health` needs `check` on the server line, `enable agent` needs `agent-check`, and `set server … fqdn` needs `resolvers`.'
    now:
      - Add the word in haproxy.cfg, and reload
    prevent: <<haproxy.prevent>>
    source: 'HAProxy: src/server.c; seen with HAProxy 3.0.11'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Health check was not configured on this server, cannot enable.'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: set server <b>/<s> fqdn failed because no resolution is configured.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Only servers in maintenance mode can be deleted.'

  - id: haproxy.weight-is-static
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The weight of a server cannot be changed while HAProxy runs
    pattern: /Backend is using a static LB algorithm|Backend must use a dynamic load balancing to support dynamic servers/
    hints:
      - Backend is using a static LB algorithm
      - Backend must use a dynamic load balancing to support dynamic servers
    says: the weight of a server cannot be changed while HAProxy runs
    symptom: <<haproxy.symptom>>
    meaning: '`balance source`, `uri` and `static-rr` divide the servers once, at the start.'
    now:
      - Add `hash-type consistent`, or write `balance roundrobin`; then reload
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy 3.0: its admin socket'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: Backend is using a static LB algorithm and only accepts weights '0%' and '100%'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: Require 'backend/server'."

  - id: haproxy.server-still-in-use
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A server cannot be deleted while it serves
    pattern: /Only servers in maintenance mode can be deleted/
    hints: [Only servers in maintenance mode can be deleted]
    says: a server cannot be deleted while it serves
    symptom: <<haproxy.symptom>>
    meaning: It must be in maintenance, and without connections.
    now:
      - '`set server BACKEND/SERVER state maint`, wait for its sessions to end, then `del server`'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy 3.0: its admin socket'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Only servers in maintenance mode can be deleted.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Unknown map identifier. Please use #<id> or <file>.'

  - id: haproxy.map-not-loaded
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The admin socket does not know this map or list
    pattern: /Unknown map identifier\.|Unknown ACL identifier\./
    hints: [Unknown map identifier., Unknown ACL identifier.]
    says: the admin socket does not know this map or list
    symptom: <<haproxy.symptom>>
    meaning: Only files that a rule uses are loaded, under the path exactly as the rule has it.
    now:
      - '`show map` or `show acl` lists them; use that path, or `#ID`. Changes are lost at a reload unless the file has them too'
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy 3.0: its admin socket'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Unknown map identifier. Please use #<id> or <file>.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: 'set ssl cert' expects a filename and a certificate as a payload"

  - id: haproxy.certificate-not-replaced
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A certificate cannot be replaced through the admin socket
    pattern: /'set ssl cert' expects a filename and a certificate as a payload|No ongoing transaction!|Can't replace a certificate which is not referenced by the configuration/
    hints:
      - "'set ssl cert' expects a filename and a certificate as a payload"
      - No ongoing transaction!
      - Can't replace a certificate which is not referenced by the configuration
    says: a certificate cannot be replaced through the admin socket
    symptom: The old certificate stays in use.
    meaning: 'The name must be that of `show ssl cert`. The text follows `<<` on a new line and ends at the first empty line, so the PEM must have none. From 2.6 on, builds without the fix of August 2023 do not find a name that ends in .crt: upgrade, or call the file .pem.'
    now:
      - '`printf ''set ssl cert NAME <<\n%s\n\n'' "$(grep . FILE)" | socat - /run/haproxy/admin.sock`, then `commit ssl cert NAME`'
      - Write the file on disk too, or the next reload brings the old one back
    prevent: <<haproxy.watch-sessions>>
    source: 'HAProxy 3.0: its admin socket; src/ssl_ckch.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: 'set ssl cert' expects a filename and a certificate as a payload"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 sshd[99]: Bad protocol version identification 'PROXY TCP4 10.0.0.7 10.0.0.5 50312 22' from 10.0.0.1 port 4000"

  - id: haproxy.stats-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: Lines for the statistics page do not fit
    pattern: /'stats admin' requires either 'if' or 'unless'|stats 'auth'\/'realm' and 'http-request' can't be used at the same time/
    hints:
      - "'stats admin' requires either 'if' or 'unless'"
      - stats 'auth'/'realm' and 'http-request' can't be used at the same time
    says: lines for the statistics page do not fit
    symptom: <<haproxy.file-refused>>
    meaning: '`stats admin` needs a condition, and `stats auth` does not go with `stats http-request`.'
    now:
      - Write `stats auth USER:PASSWORD` and `stats admin if TRUE`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'stats admin' requires either 'if' or 'unless' followed by a condition."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : userlist 'u': no such group 'admins' specified in user 'ann'"

  - id: haproxy.stats-word-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HB82]
    title: A stats line does not fit its section
    pattern: /'stats' only supports 'socket', [^(\n]{0,100}\(got '(?<word>[^']{0,80})'|unknown stats parameter '(?<other>[^']{0,80})'/
    hints: ["'stats' only supports 'socket'", unknown stats parameter ']
    says: this section has no `stats {word}{other}`
    symptom: <<haproxy.file-refused>>
    meaning: '`stats socket` and `stats timeout` belong into global; `stats enable`, `uri`, `auth` and `refresh` into listen or frontend. Else the word is misspelt.'
    now:
      - 'For the page write a section of its own: `listen stats`, `bind 127.0.0.1:8404`, `mode http`, `stats enable`, `stats uri /`'
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/cli.c, src/cfgparse-listen.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:3] : 'stats' only supports 'socket', 'maxconn', 'bind-process' and 'timeout' (got 'uri')"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11]: unknown stats parameter 'socket', expects 'admin', 'uri', 'realm', 'auth', 'scope', 'enable', 'hide-version', 'show-node', 'show-desc' or 'show-legends'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : 'stats admin' requires either 'if' or 'unless' followed by a condition."

  - id: haproxy.log-line-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot read a log line
    pattern: /expects <address> and <facility>|unknown log facility '|unknown optional log level '/
    hints: [expects <address> and <facility>, unknown log facility ', unknown optional log level ']
    says: HAProxy cannot read a log line
    symptom: <<haproxy.file-refused>>
    meaning: A facility must follow the address. `log stdout` and `format raw` came with 1.9.
    now:
      - Write `log /dev/log local0`, or `log stdout format raw local0`; in defaults only `log global`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : log : unknown log facility 'format'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : 'timeout' supports 'client', 'server', 'connect', 'check', 'queue' (got 'read')"

  - id: haproxy.log-lost
    severity: warning
    layer: proxy
    title: HAProxy cannot deliver its log
    pattern: '/log format ignored for \w+ ''[^'']{1,80}'' since it has no log address|(?:failed in logger #\d+|logger (?:#\d+ )?failed): (?<why>[^(]{1,60})/'
    hints: [since it has no log address, 'logger #', sendto logger failed]
    programs: /haproxy/i
    vague: true
    says: 'the log of HAProxy is lost: {why}'
    symptom: Requests work; the log of HAProxy stays empty.
    meaning: 'No log address: `log global` is missing in defaults, or `log` in global. No such file: `log /dev/log` with `chroot`, and no socket in the chroot; or a container without /dev/log. Resource temporarily unavailable: the syslog daemon reads too slowly. Permission denied: the user of HAProxy may not reach the socket. Refused: no syslog daemon listens there, or `log` names a file.'
    now:
      - '`ls -l /var/lib/haproxy/dev/log`; rsyslog makes it with `$AddUnixListenSocket /var/lib/haproxy/dev/log`, then `systemctl restart rsyslog`'
      - 'In a container: `log stdout format raw local0`'
    prevent: Look into the log once after each change of logging.
    source: 'HAProxy: src/log.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (9) : config : log format ignored for frontend 'f' since it has no log address."
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: sendto logger failed: Connection refused (errno=111)'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : sendmsg()/writev() failed in logger #1: No such file or directory (errno=2)'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT] 325/120304 (99) : sendmsg logger #1 failed: Resource temporarily unavailable (errno=11)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Proxy nova started.'
