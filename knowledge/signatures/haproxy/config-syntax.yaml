# Lines and words that HAProxy cannot parse or warns of.

signatures:
  - id: haproxy.config-refused
    vague: true
    severity: critical
    layer: proxy
    title: HAProxy refuses its configuration
    pattern: /Error\(s\) found in configuration file ?:? ?(?<file>[^\s\\"]*)|Fatal errors found in configuration/
    hints: [rror(s) found in configuration file, Fatal errors found in configuration]
    says: HAProxy refuses its configuration {file}
    symptom: After a restart nothing answers on this host; after a reload the old configuration goes on.
    meaning: 'The lines just above this one in the log say what is wrong: a line, or a file or name that it refers to.'
    now:
      - <<haproxy.test>>
      - Correct it, then `systemctl restart haproxy`
    prevent: Test the file before each reload; `ExecReload` of the unit of Debian does it.
    source: 'HAProxy: src/haproxy.c'
    hastack: hastack audit /etc/haproxy
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Error(s) found in configuration file : /etc/haproxy/haproxy.cfg'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT] 325/120304 (99) : Fatal errors found in configuration.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [NOTICE]   (99) : New worker (101) forked'

  - id: haproxy.line-refused
    severity: critical
    layer: proxy
    title: HAProxy refuses a line of its configuration
    general: cause
    pattern: '/(?<!\[WARNING\][^[]{0,60})(?:parsing|config :) \[(?!\/etc\/resolv\.conf)(?<file>[^\]:]{1,200}):(?<line>\d+)\] ?: ?(?![^\n]{0,200}(?:\bignor(?:ed|ing)\b|overrid(?:es previous|den)|is (?:now )?deprecated|contains forbidden character|is not recommended|which is incompatible with|will become a hard error|This is dangerous|Continuing\.|entries are NOOP|no embedded dot|may not work|Truncating\.|using default code|runs over the buffer space|id: string ''|'', disabling server))(?<why>[^\n]{1,160})/'
    hints: ['parsing [', 'config : [']
    programs: /haproxy/i
    says: 'HAProxy refuses {file} line {line}: {why}'
    symptom: <<haproxy.file-refused>>
    meaning: The line has a word or value that this release does not take there, or something is missing in it.
    now:
      - 'Correct the line, then `haproxy -c -f FILE`: it stops at the next one'
      - '"Missing LF": the file does not end with a newline, or was cut when it was copied: compare its end, then `echo >> FILE`'
    prevent: '`haproxy -c` before each reload.'
    hastack: hastack audit /etc/haproxy
    source: 'HAProxy: src/cfgparse.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : [/etc/haproxy/haproxy.cfg:9] : 'server db/ctl2' : unknown keyword 'chek'; did you mean 'check' maybe ?"
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : parsing [/etc/haproxy/haproxy.cfg:77]: 'retries' expects an integer argument."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: parsing [/etc/haproxy/haproxy.cfg:9]: domain 'lan' contains no embedded dot, this configuration may not work properly (see RFC6265#5.2.3)."
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [ALERT]    (7) : parsing [/etc/haproxy/haproxy.cfg:7] : unknown keyword 'x' in 'global' section"

  - id: haproxy.unknown-keyword
    severity: warning
    layer: proxy
    title: HAProxy does not know a word of its configuration
    pattern: '/parsing \[(?<at>[^\]]{1,200})\] ?: unknown keyword ''(?!lua-load'')(?<word>[^'']*)''|unknown keyword ''(?!lua-load'')(?<bare>[^'']{1,200})'' in ''(?:global|defaults|frontend|backend|listen|peers|resolvers|users)'' section/i'
    hints: [unknown keyword ']
    programs: /haproxy/i
    says: HAProxy does not know `{word}{bare}` in this section ({at})
    symptom: <<haproxy.file-refused>>
    meaning: The word is of a newer or an older release than this one, is misspelt, or stands in the wrong section. Or a word before it is missing (`option forwardfor`, `timeout connect`), a long line was broken in two, or an invisible character was copied with it (`cat -A`). Words of TLS and Lua need a build with USE_OPENSSL=1 and USE_LUA=1.
    now:
      - <<haproxy.test>>
      - 'Look the word up in the manual of this release: `haproxy -v`'
    prevent: Test the file with the new release before an upgrade.
    source: 'HAProxy: src/cfgparse.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z unknown keyword 'forwardfor' in 'defaults' section
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:12] : unknown keyword 'balace' in 'listen' section"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z unknown keyword 'x' in 'mysqld' section
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/etc/haproxy/haproxy.cfg:12] : a 'http-request' rule"

  - id: haproxy.line-too-long
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A line has too many words or characters
    pattern: '/\]: too many words, truncating|\]: line too long, /'
    hints: [']: too many words, truncating', ']: line too long, ']
    says: a line has too many words or characters
    symptom: <<haproxy.file-refused>>
    meaning: HAProxy reads 64 words of a line; old releases 2047 characters.
    now:
      - 'Put the values into a file, one a line: `acl NAME src -f FILE`; certificates into a directory or a `crt-list`'
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/a.cfg:3]: too many words, truncating after word 64, position 800: <10.0.0.65>.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/a.cfg:3]: argument number 2 at position 20 is empty and marks the end of the argument list'

  - id: haproxy.word-empty
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: A word of a line is empty
    pattern: /is empty and marks the end of the argument list/
    hints: [is empty and marks the end of the argument list]
    says: a word of a line is empty
    symptom: The rest of the line does not count; newer releases refuse the file.
    meaning: A variable of the environment in double quotes is not set, or two quotes have nothing between them.
    now:
      - 'Set it in the unit or container, or give it a default: `"${NAME-value}"`'
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/a.cfg:3]: argument number 2 at position 20 is empty and marks the end of the argument list'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Invalid server name: 'db1'"

  - id: haproxy.last-line-open
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: The last line of the file has no line break
    pattern: /Missing LF on last line(?![^\n]{0,100}will become)/
    hints: [Missing LF on last line]
    says: the last line of the file has no line break
    symptom: <<haproxy.file-refused>>
    meaning: Since 2.3 HAProxy refuses a file that does not end with a newline. An editor, a template or a ConfigMap (`|-`) left it out, or the file was cut when it was copied.
    now:
      - '`tail -n 3 FILE`: is the end all there? Then `echo >> FILE`'
      - <<haproxy.test-and-reload>>
    prevent: <<haproxy.test-first>>
    source: '`haproxy -c` 3.0 with such a line; src/cfgparse*.c of 1.4 to 3.2'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : Missing LF on last line, file might have been truncated at position 31.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : parsing [/a.cfg:9]: Missing LF on last line, file might have been truncated at position 31. This will become a hard error in HAProxy 2.3.'

  - id: haproxy.comment-sign
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    instead: [haproxy.unknown-keyword]
    title: 'A comment does not begin with #'
    pattern: /unknown keyword '(?<sign>;|\/\/|\/\*)[^']{0,80}' in '\w{1,20}' section/
    hints: [unknown keyword ';, unknown keyword '/]
    says: HAProxy takes `{sign}` for a keyword
    symptom: <<haproxy.file-refused>>
    meaning: Only `#` begins a comment.
    now:
      - Write `#` in its place
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/cfgparse.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword ';' in 'backend' section"
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword '//' in 'backend' section"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'EOF' in 'backend' section"

  - id: haproxy.no-include
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    instead: [haproxy.unknown-keyword, haproxy.out-of-section]
    audit: [HA52]
    title: HAProxy has no include
    pattern: /unknown keyword '\.?[Ii]nclude' (?:in '\w{1,20}'|out of) section/
    hints: [nclude' in ', nclude' out of section]
    says: HAProxy has no `include`
    symptom: <<haproxy.file-refused>>
    meaning: One file cannot name another. HAProxy reads all that stand behind `-f`, and of a directory those that end with .cfg.
    now:
      - 'Remove the line, and start HAProxy with `-f /etc/haproxy/haproxy.cfg -f /etc/haproxy/conf.d`: on Debian by EXTRAOPTS in /etc/default/haproxy'
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/cfgparse.c, src/haproxy.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'include' in 'backend' section"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown keyword 'EOF' in 'backend' section"

  - id: haproxy.line-doubted
    severity: warning
    layer: proxy
    title: HAProxy warns of a line of its configuration
    pattern: '/(?:parsing|config :) \[(?<file>[^\]:]{1,200}):(?<line>\d+)\] ?: ?(?![^\n]{0,200}(?:end capability|in backends|in favor of|will never match|NOOP|mode http|HTTP mode|log address))(?=[^\n]{0,200}(?:\bignor(?:ed|ing)\b|overrid(?:es previous|den)|is (?:now )?deprecated|contains forbidden character|is not recommended|which is incompatible with|will become a hard error|This is dangerous|Continuing\.))(?<why>[^\n]{1,160})/'
    hints: ['parsing [', 'config : [']
    programs: /haproxy/i
    vague: true
    says: 'HAProxy warns of {file} line {line}: {why}'
    symptom: HAProxy starts, and does something else than is written.
    meaning: 'A warning does not stop HAProxy: the line is passed over, or replaces another. A later release may refuse it.'
    now:
      - Correct the line, then `haproxy -c -f FILE`
      - '"Missing LF": `echo >> FILE`'
      - If HAProxy does not start, the cause stands in a line with [ALERT]
    prevent: '`haproxy -c -f FILE` before each reload.'
    source: 'HAProxy: src/cfgparse.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[9]: [WARNING]  (9) : config : parsing [/etc/haproxy/haproxy.cfg:22] : backend 'x', another server named 'a' was already defined at line 20. This is dangerous and will not be supported anymore in version 3.3."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : header name 'X:' contains forbidden character ':'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:14] : unknown proxy mode 'https'."

  - id: haproxy.warnings-forbidden
    severity: critical
    layer: proxy
    vague: true
    programs: /haproxy|^docker|^podman/i
    title: A warning stops HAProxy
    pattern: /Some warnings were found and 'zero-warning' is set/
    hints: [Some warnings were found and 'zero-warning' is set]
    says: a warning stops HAProxy
    symptom: <<haproxy.down>>
    meaning: '`zero-warning` in global, or `-dW`, makes each warning an error. After an upgrade there are often new ones.'
    now:
      - Correct the lines with [WARNING] above; meanwhile remove `zero-warning`
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : Some warnings were found and 'zero-warning' is set. Aborting."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : Binding [/a.cfg:3] for frontend GLOBAL: name too long for UNIX socket (limit usually 97)'

  - id: haproxy.old-word
    severity: warning
    layer: proxy
    title: A line is of an older release of HAProxy
    pattern: /(?<word>[\w-]{1,40})'? (?:directive |keyword )?is not supported any ?more/
    hints: [is not supported any]
    programs: /haproxy/i
    says: '`{word}` is of an older release of HAProxy'
    symptom: <<haproxy.file-refused>>
    meaning: The file is from an old guide or role, or HAProxy was upgraded, as an image without a fixed tag is at each pull.
    now:
      - 'contimeout, clitimeout, srvtimeout: `timeout connect`, `timeout client`, `timeout server`'
      - 'reqadd, rspadd: `http-request add-header NAME VALUE`, `http-response add-header`; reqrep: `http-request replace-path` or `replace-header`; block: `http-request deny`'
      - 'nbproc, bind-process: remove them; HAProxy uses threads (`nbthread`)'
      - <<haproxy.test-and-reload>>
    prevent: '`haproxy -c` of the new release before an upgrade.'
    source: 'HAProxy: src/cfgparse-listen.c, src/proxy.c; https://github.com/geerlingguy/ansible-role-haproxy/issues/40'
    audit: [HA30]
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/a.cfg:5] : nbproc is not supported any more since HAProxy 2.5. Threads will automatically be used on multi-processor machines if available.'
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/a.cfg:15] : the contimeout directive is not supported anymore since HAProxy 2.1. Use timeout connect.'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : parsing [/a.cfg:4] : the 'srvtimeout' directive is now deprecated in favor of 'timeout server', and will not be supported in future versions."
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : parsing [/a.cfg:4] : 'compression' : 'brotli' is not a supported algorithm."

  - id: haproxy.word-deprecated
    severity: warning
    layer: proxy
    title: A line of HAProxy is deprecated
    pattern: /(?<word>[\w-]{1,40})'? (?:directive |keyword )?is (?:now )?deprecated in favor of(?! using )/
    hints: [deprecated in favor of]
    programs: /haproxy/i
    vague: true
    audit: [HA30]
    says: '`{word}` is deprecated'
    symptom: None now. After an upgrade HAProxy may not start.
    meaning: The line is of an older release of HAProxy. This one still takes it.
    now:
      - 'Write what the message names in its place. contimeout, clitimeout, srvtimeout: `timeout connect`, `timeout client`, `timeout server`'
      - <<haproxy.test-and-reload>>
    prevent: '`haproxy -c` of the new release before an upgrade.'
    source: 'HAProxy: src/proxy.c'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING] 100/100000 (32) : parsing [/etc/haproxy/haproxy.cfg:12] : the 'contimeout' directive is now deprecated in favor of 'timeout connect'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 puppet-user: Warning: The function 'hiera' is deprecated in favor of using 'lookup'."
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Proxy web started.

  - id: haproxy.option-not-negated
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HB82]
    title: An option cannot be switched off with "no"
    pattern: /negation\/default is not supported for option '(?<option>[^']{1,80})'/
    hints: [negation/default is not supported for option ']
    says: HAProxy has no `no option {option}`
    symptom: <<haproxy.file-refused>>
    meaning: Only options that are plain switches take `no`; httplog, forwardfor and the checks do not.
    now:
      - Move the option from defaults into the sections that want it, or begin a second `defaults` above this section. `option tcplog` replaces httplog
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/cfgparse-listen.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:9]: negation/default is not supported for option 'forwardfor'."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:9] : unknown option 'http-log'; did you mean 'httplog' maybe ?"
