# ACLs, conditions and expressions of HAProxy.

signatures:
  - id: haproxy.acl-empty
    severity: warning
    layer: proxy
    title: An ACL does not compare what it seems to
    pattern: /parsing acl keyword '(?<fetch>[^']{1,80})' :|no pattern to match against were provided|original matching method '\w{1,10}' was overwritten|only one explicit matching method/
    hints:
      - parsing acl keyword
      - no pattern to match against
      - original matching method
      - only one explicit matching
    programs: /haproxy/i
    vague: true
    says: an acl has no value, or two ways to compare ({fetch})
    symptom: Requests go to the wrong backend.
    meaning: 'Without a value the ACL never matches: often a variable of a template was empty. Of two ways to compare only the last counts.'
    now:
      - Write the value, or `-m found` to ask only whether it is there
      - One `-m` in a line; for a second one write another acl line of the same name
    prevent: '`haproxy -c -f FILE` before each reload.'
    source: 'HAProxy: src/acl.c'
    audit: [HA83]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : parsing acl keyword 'path_beg' :"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : no such ACL : 'api'"

  - id: haproxy.method-missing
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: An ACL does not say how to compare
    pattern: /matching method must be specified first/
    hints: [matching method must be specified first]
    says: an ACL does not say how to compare
    symptom: <<haproxy.file-refused>>
    meaning: HAProxy cannot tell whether a variable, or a value like it, is to be compared as text or as a number.
    now:
      - 'Write `-m str`, `-m int`, `-m bool` or `-m found` before the value: `acl a var(txn.host) -m str example.org`'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected while parsing ACL 'a' : matching method must be specified first (using '-m') when using a sample fetch of this type ('var')."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected in proxy 'l' while parsing 'http-response set-header' rule : sample fetch <req.hdr(a)]> may not be reliably used here because it needs 'HTTP request headers' which is not available here."

  - id: haproxy.acl-flag-wrong
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HB84]
    title: An ACL has a flag or method that does not exist
    pattern: /'(?<flag>-[^']{1,80})' is not a valid ACL option|unknown matching method '(?<method>[^']{0,80})'/
    hints: [is not a valid ACL option, unknown matching method ']
    says: an ACL does not take `{flag}{method}`
    symptom: <<haproxy.file-refused>>
    meaning: The flags are -i, -f FILE and -m with str, beg, end, sub, dom, dir, reg, found, int or ip, each a word of its own. A value that begins with `-` is taken for a flag.
    now:
      - Write `hdr(host) -i -m beg www.`; `--` before a value that begins with `-`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/acl.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected while parsing ACL 'a' : '-x' is not a valid ACL option. Please use '--' before any pattern beginning with a '-'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected while parsing ACL 'a' : unknown matching method 'begin' when parsing ACL expression."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected while parsing ACL 'a' : '10.0.0.0/33' is not a valid IPv4 or IPv6 address."

  - id: haproxy.acl-space
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HB87]
    title: A space stands before the bracket of an ACL
    pattern: /matching '(?<fetch>[\w.]{1,40})' for pattern '(?<value>[^']{1,80})' is likely a mistake/
    hints: ["' is likely a mistake and probably"]
    says: '`{value}` is taken for a value of {fetch}'
    symptom: HAProxy starts, and does something else than is written.
    meaning: 'With a space before it the bracket no longer names the header: the ACL compares all headers.'
    now:
      - Write `hdr(host)` as one word
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/acl.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]:   matching 'hdr' for pattern '(host)' is likely a mistake and probably"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected while parsing ACL 'a' : ACL keyword 'hdr' : expected ')'."

  - id: haproxy.braces-touch
    severity: critical
    layer: proxy
    instead: [haproxy.no-such-acl]
    audit: [HA63, HB29]
    programs: /haproxy|^docker|^podman/i
    title: Braces or brackets in a condition
    pattern: '/no such ACL : ''!?[({]|missing closing ''\}'' in condition/'
    hints: ["no such ACL : '", missing closing ']
    says: HAProxy cannot read the braces or brackets of a condition
    symptom: <<haproxy.file-refused>>
    meaning: Braces need a space on both sides. Round brackets do not exist in conditions.
    now:
      - Write `if { src 10.0.0.1 } !{ ssl_fc }`; for `(a or b) c` write `a c or b c`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected while parsing an 'http-request deny' condition : no such ACL : '{src'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected while parsing switching rule : no such ACL : 'AND'."

  - id: haproxy.operator-unknown
    severity: critical
    layer: proxy
    instead: [haproxy.no-such-acl]
    audit: [HA63]
    programs: /haproxy|^docker|^podman/i
    title: A condition has the word "and" or "not"
    pattern: "/no such ACL : '(?:and|AND|&&|not|NOT)'/"
    hints: ["no such ACL : '"]
    says: a condition has the word "and" or "not"
    symptom: <<haproxy.file-refused>>
    meaning: A space already means "and", and `!` means "not".
    now:
      - Write `if a b`, `if a or b`, `if !a`
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected while parsing switching rule : no such ACL : 'AND'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected while parsing ACL 'a' : matching method must be specified first (using '-m') when using a sample fetch of this type ('var')."

  - id: haproxy.condition-names-nothing
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HB85]
    title: A condition asks about a backend or server that is not there
    pattern: '/unable to find (?<kind>backend|server) ''(?<name>[^'']{1,200})''(?: in proxy ''[^'']{1,200}'',)? referenced in arg \d/'
    hints: ['referenced in arg ']
    says: a condition names the {kind} {name}, which HAProxy does not have
    symptom: <<haproxy.file-refused>>
    meaning: The name in `nbsrv(BACKEND)` or `srv_is_up(BACKEND/SERVER)` is spelt otherwise than its section or server line.
    now:
      - '`grep -n -e ^backend -e ^listen -e " server " FILE`, and correct the name'
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/sample.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11]: unable to find backend 'nosuch' referenced in arg 1 of ACL keyword 'nbsrv' in proxy 'fe'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11]: unable to find server 'nosuch' in proxy 'be', referenced in arg 1 of ACL keyword 'srv_is_up' in proxy 'fe'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11]: unable to find userlist 'nosuch' referenced in arg 1 of ACL keyword 'http_auth' in proxy 'fe'."

  - id: haproxy.expression-wrong
    severity: critical
    layer: proxy
    title: HAProxy cannot read an expression
    pattern: /(?<what>failed to parse (?:log-format|sample expression)(?![^\n]{0,300}(?:failed to open|pattern file))[^\n]{0,120}|regex '[^\n]{1,80}' is invalid(?<=:\d{1,6}\].{0,300})|unknown (?:fetch method|converter) '[^']{1,60}'|invalid variable name(?<=:\d{1,6}\].{0,300}) '[^']{1,60}'|unmatched quote at position)/
    hints:
      - failed to parse log-format
      - failed to parse sample
      - "' is invalid (error"
      - unknown fetch method
      - unknown converter
      - invalid variable name
      - unmatched quote at
    programs: /haproxy/i
    says: 'HAProxy: {what}'
    symptom: HAProxy does not start, or keeps its old configuration.
    meaning: 'A fetch or converter is misspelt or of a newer release. Or a character is taken for something else: a space ends the word, `#` begins a comment, `%` a value (write `%%`), and `,` or `)` ends an argument of regsub unless it is quoted.'
    now:
      - A fixed text is `str(TEXT)`; a variable has a scope, as `txn.NAME`; any text in a regular expression is `.*`
      - '`haproxy -v`, and the word in the manual of that release'
      - <<haproxy.test-and-reload>>
    prevent: '`haproxy -c -f FILE` before each reload.'
    source: what HAProxy 3.0 wrote
    audit: [HA98, HA63]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Parsing [/a.cfg:12]: failed to parse log-format : no such format alias 'zz'."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/a.cfg:19] : 'server b/s1' : error detected while parsing sni expression : unknown fetch method 'a.org'."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z invalid variable name 'a-b'
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/a.cfg:12] : unknown proxy mode 'https'."

  - id: haproxy.value-not-there
    severity: critical
    layer: proxy
    audit: [HB36]
    programs: /haproxy|^docker|^podman/i
    title: A rule asks for a value that is not there at that step
    pattern: /(?:error detected in|failed to parse)[^\n]{0,240}may not be reliably used here because it needs/
    hints: [may not be reliably used here because it needs]
    says: a rule asks for a value that is not there at that step
    symptom: <<haproxy.file-refused>>
    meaning: A rule for the answer reads a header or path of the request, which is gone by then; or a rule for the request reads the answer. In log-format the same holds for headers.
    now:
      - 'Keep it: `http-request set-var(txn.NAME) req.hdr(NAME)`, then write `%[var(txn.NAME)]`'
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected in proxy 'l' while parsing 'http-response set-header' rule : sample fetch <req.hdr(a)]> may not be reliably used here because it needs 'HTTP request headers' which is not available here."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : error detected in proxy 'l' while parsing 'http-request redirect' rule : 'code': unsupported HTTP code '200' (must be one of 301, 302, 303, 307 or 308)."

  - id: haproxy.group-unknown
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A userlist names a group or user that it does not declare
    pattern: /no such group '(?<name>[^\s'"]{1,200})' specified in user|no such user '[^']{1,200}' specified in group/
    hints: ["' specified in user", "' specified in group"]
    says: a userlist names a group or user that it does not declare
    symptom: <<haproxy.file-refused>>
    meaning: Each group needs a `group` line, and each of its users a `user` line, in the same userlist.
    now:
      - Add `group NAME` or `user NAME password HASH`, or correct the name
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : userlist 'u': no such user 'nosuch' specified in group 'g'"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : userlist 'u': no such group 'admins' specified in user 'ann'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : defaults section 'base' not found for frontend 'web'."
