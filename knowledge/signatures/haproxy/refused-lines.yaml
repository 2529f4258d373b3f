# What HAProxy says of single lines that it does not take, each with what to write.

defaults:
  severity: critical
  layer: proxy
  programs: /haproxy/i
  symptom: <<haproxy.file-refused>>
  prevent: '`haproxy -c -f FILE` before each reload.'
  source: 'HAProxy: configuration manual; src/cfgparse*.c, src/proxy.c'
  hastack: hastack audit /etc/haproxy

signatures:
  - id: haproxy.no-such-acl
    title: A rule uses a condition that is not defined
    pattern: '/no such ACL ?: ''?(?<name>[^''.\s]+)/'
    hints: [no such ACL]
    says: HAProxy knows no acl `{name}` at this rule
    meaning: 'The acl is spelt otherwise, stands below the rule, has a fault in its own line, or is in another section: each frontend and backend has its own. A test such as `path_beg /a` stands in braces, which need spaces (`!{ ssl_fc }`), and there is no word `and`.'
    now:
      - Add the line `acl NAME …` to this section, or take the rule away
    audit: [HA63]
    matches:
      - "Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : error detected while parsing switching rule : no such ACL : 'plain'."
    nearMisses:
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.error-file
    title: An error page is no HTTP answer, or too large
    pattern: /errorfile.{0,240}(?:unabled? to parse|invalid|too large|exceeds)/
    hints: [errorfile]
    says: HAProxy does not take an error file
    meaning: 'HAProxy sends the file as it is, so it must begin with a status line and headers: `HTTP/1.0 503 Service Unavailable`, headers, an empty line, and only then the page. It must also fit into one buffer.'
    now:
      - Copy /etc/haproxy/errors/503.http and put the page behind its empty line; smaller than tune.bufsize (16 kB)
    matches:
      - "Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : errorfile : '/a.html': unabled to parse headers (error offset: 0)"
    nearMisses:
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.value-no-address
    title: HAProxy does not take a word as an address or a value
    pattern: /failed to parse '(?<word>[^']*)' as type '(?<type>[^']+)'|(?:invalid|unsupported) address(?<=:\d{1,6}\].{0,300}):? (?!'\w[\w.-]{0,250}' in )'?(?<address>[^'\s]+)|'(?<other>[^']*)' is not a valid (?:IPv4 or IPv6 address|(?:IPv4|network|address)(?<=:\d{1,6}\].{0,300}))/
    hints: [failed to parse ', ' address', 'is not a valid ']
    says: the configuration of HAProxy has "{word}{address}{other}" where an address or a value belongs
    meaning: 'Mostly a placeholder was not replaced: a variable was empty, or a script wrote its error message into the file. Else the word is misspelt, or is a name that does not resolve.'
    now:
      - Write the address into the line; look where the tool that writes the file takes it from
    matches:
      - "Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : failed to parse 'not' as type 'IPv4 address' at position 1"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: invalid address: foo'
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.server-incomplete
    title: A server lacks its name or address
    pattern: /'server' expects <name> and <addr>/
    hints: ["'server' expects <name>"]
    says: a server line has no address
    meaning: The name, the address or both are missing; a variable may have been empty.
    now:
      - '`server NAME ADDRESS:PORT check`, or remove the line'
    matches:
      - "Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : 'server' expects <name> and <addr>[:<port>] as arguments."
    nearMisses:
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.port-missing
    title: An address has no port
    pattern: '/missing port specification in ''(?<bare>[^'']*)''|missing port number: ''(?<address>[^'']*)''|(?:port specification is|ports? (?:ranges?|offsets?)) (?:not permitted|missing)|''bind'' expects \[addr\]:port/i'
    hints: [missing port number, port specification, port range, port offset, "'bind' expects"]
    says: 'an address has no port, or one that is not possible here: {address}{bare}'
    meaning: bind, check, nameserver and peer need a port behind the last colon, also after an IPv6 address. Often a variable for the port was empty.
    now:
      - '`bind 10.0.0.5:443`, `bind [fd00::5]:443`, `bind *:443`'
    matches:
      - "Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : 'bind' : missing port number: '10.0.0.1'"
    nearMisses:
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.word-too-many
    title: A line has a word too many, or one that is unknown
    pattern: /cannot handle unexpected argument '(?<word>[^']*)'|unknown (?:(?:argument|option)(?<=:\d{1,6}\].{0,300})|option(?= '[a-z][\w-]{0,60}'\.$)) '(?<other>[^']*)'|expects? (?:only|no) (?<=:\d{1,6}\].{0,300}).{0,40}argument/
    hints: [unexpected argument, unknown argument ', unknown option ', expects only, expects no]
    says: 'HAProxy does not take a word in this line: {word}{other}'
    meaning: The word is of another release, misspelt, or belongs into a line of its own; a space inside a value needs quotes or a backslash. An address behind `listen NAME` belongs into a `bind` line.
    now:
      - '`haproxy -v`, and the word in the manual of that release; remove an option that it no longer has'
      - 'Values with spaces: `"a b"` or `a\ b`'
    audit: [HA59, HA60]
    matches:
      - 2026-11-21T12:03:04.123456789Z unknown option 'http-use-htx'.
      - "Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : 'bind' cannot handle unexpected argument 'sll'."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z unknown option '--foo'
      - "2026-11-21T12:03:04.123456789Z error: unknown argument 'verbose'"
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.time-wrong
    title: A time is written wrongly
    pattern: /unexpected character '(?<letter>.)' in (?!argument of 'size')(?:(?='?timeout )|(?<=:\d{1,6}\].{0,300}))'?(?<what>timeout [\w-]+|[\w-]+)|timer (?:overflow|underflow) in (?:argument )?'?(?<other>[^'\s]+)/
    hints: [unexpected character, timer overflow, timer underflow]
    says: the time of `{what}{other}` is not understood
    meaning: Units are us, ms, s, m, h, d, directly behind the number; without one it is milliseconds.
    now:
      - '`timeout connect 5s`'
    audit: [HA60]
    matches:
      - "Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : unexpected character 'x' in 'timeout client'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : stick-table: unexpected character 'b' in argument of 'size'."
      - 2026-11-21T12:03:04.123456789Z unexpected character '$' in variable name
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.mode-unfit
    severity: warning
    symptom: HAProxy starts, and does something else than is written.
    title: A line has no effect in this mode
    pattern: /(?:not usable with|ignored (?:for|because)|needs?) (?:(?:proxy|frontend|backend) '(?<name>[^']+)' )?.{0,60}(?:needs 'mode http'|not in HTTP mode|requires? HTTP mode|mode http)|' is reserved for HTTP mode/
    hints: ["'mode http'", HTTP mode]
    vague: true
    says: a line of {name} needs `mode http`
    meaning: Headers, cookies, redirects and httplog exist for HTTP only; this part runs in TCP mode.
    now:
      - '`mode http` in this section, or `option tcplog` and no HTTP rules for TLS that is passed on'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : Parsing [haproxy.cfg:9]: failed to parse log-format : format variable 'Tq' is reserved for HTTP mode."
      - "Nov 21 12:03:04 lb1 haproxy[7]: [WARNING]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : 'option httplog' not usable with proxy 'tls' (needs 'mode http'). Falling back."
    nearMisses:
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.order
    severity: warning
    symptom: HAProxy starts, and does something else than is written.
    title: Rules are carried out in another order than they are written
    pattern: /a '(?<rule>[^']+)' rule placed after an? '(?<other>[^']+)' rule will still be processed before/
    hints: [will still be processed before]
    vague: true
    says: '`{rule}` is carried out before `{other}`, though it stands below'
    meaning: HAProxy has a fixed order of kinds of rules; the file only looks otherwise.
    now:
      - 'Put the rules into that order: tcp-request, http-request, redirect, use_backend'
    matches:
      - "Nov 21 12:03:04 lb1 haproxy[7]: [WARNING]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : a 'http-request' rule placed after a 'use_backend' rule will still be processed before."
    nearMisses:
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.list-missing
    title: A line names a list, table or group that does not exist
    pattern: '/unable to find (?:userlist|(?:required )?(?:stick-)?table|peers?|resolvers?|mailers?) ''(?<name>[^''\s]+)|no such (?<=:\d{1,6}\].{0,300})(?!table: )(?<kind>userlist|table|resolvers|peers|ring)[^\w]+(?<other>[\w.-]+)|unable to find (?:required resolvers|sync peers) ''(?<section>[^'']+)''/'
    hints: ['unable to find ', 'no such ']
    says: 'a list or section that is named does not exist ({kind}): {name}{section}{other}'
    meaning: The section of that name (userlist, peers, resolvers, mailers, or a backend with a stick-table) was removed or is spelt otherwise.
    now:
      - Add the section, or correct the name
    audit: [HA69]
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : backend 'db', server 'ctl2': unable to find required resolvers 'dns'"
      - "Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : unable to find userlist 'admins' referenced in arg 1"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z no such table 'foo'
      - 2026-11-21T12:03:04.123456789Z unable to find peer for channel
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'

  - id: haproxy.file-missing
    title: HAProxy cannot open a file of its configuration
    pattern: '/(?:(?<!Syntax error on line .{1,200})Could not open configuration file|Cannot open configuration file\/directory|error opening file(?= <|(?<=:\d{1,6}\].{0,300}))|error in Lua file(?= ''[^'']{1,200}'': cannot open)|unable to (?:stat|open|load) (?:the )?(?:(?:ACL|map|CRL|pattern) file|file(?<=:\d{1,6}\].{0,300}))|cannot open (?:the )?file(?= '')(?<=:\d{1,6}\].{0,300})|failed to open pattern file) ?<?''?(?<file>[^''>\s:]+)/i'
    hints:
      - error opening file
      - error in Lua file
      - open configuration file
      - unable to stat
      - unable to open
      - unable to load
      - annot open
      - failed to open pattern
    says: HAProxy cannot open {file}
    meaning: 'The path is misspelt, or the file was not copied to this host or lies outside of a chroot or container; paths are from the directory in which HAProxy starts. Or its user may not read it: the official image runs as haproxy (99), not as root.'
    now:
      - '`ls -l FILE`; write the whole path; give the user of HAProxy the right to read it'
      - 'The official image reads /usr/local/etc/haproxy/haproxy.cfg: mount it there, on SELinux with `:z`'
    matches:
      - 2026-11-21T12:03:04.123456789Z error opening file </etc/haproxy/errors/400.http> for custom error message <400>.
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : failed to open pattern file </etc/haproxy/a.map>.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z error opening file 'x.txt'
      - "2026-11-21T12:03:04.123456789Z cannot open file 'data.csv': No such file or directory"
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [NOTICE]    (7) : New worker (8) forked'
