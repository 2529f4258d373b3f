# What HAProxy knows in which section, from 1.5 to 3.4; `option/httpchk` is `option httpchk`. From its manuals.

vocabularies:
  options:
    defaults backend: option/http-drop-request-trailers>3.2
    defaults frontend listen: >-
      backlog clitcpka-cnt>2.3 clitcpka-idle>2.3 clitcpka-intvl>2.3 clitimeout<2.1 default_backend error-log-format>2.5
      log-format-sd>1.6 log-format>1.6 log-steps>3.1 max-session-srv-conns>2.9 maxconn monitor-net<2.3 monitor-uri
      option/accept-invalid-http-request<3.1 option/accept-unsafe-violations-in-http-request>3.1 option/clitcpka
      option/contstats option/disable-h2-upgrade>2.2 option/dontlog-normal option/dontlognull
      option/h1-case-adjust-bogus-client>2.1 option/http-ignore-probes>1.6 option/http-use-proxy-header
      option/httpslog>2.5 option/idle-close-on-response>2.6 option/log-separate-errors option/logasap
      option/socket-stats option/tcp-smart-accept quic-initial>3.1 rate-limit timeout/client timeout/client-fin
      timeout/client-hs>2.9 timeout/clitimeout<2.1 unique-id-header
    defaults frontend listen backend: >-
      acl bind-process<2.7 compression disabled email-alert>1.6 enabled errorfile errorfiles>2.2 errorloc errorloc302
      errorloc303 grace<2.5 http-after-response>2.2 http-error>2.2 http-request http-response log log-tag>1.6 mode
      option/abortonclose option/forceclose<1.9 option/forwardfor option/http-buffer-request>1.6 option/http-keep-alive
      option/http-no-delay option/http-pretend-keepalive option/http-restrict-req-hdr-names>2.6 option/http-server-close
      option/http-tunnel<2.1 option/http-use-htx>1.9<2.1 option/http_proxy<2.5 option/httpclose option/httplog
      option/independant-streams<2.1 option/independent-streams option/nolinger option/originalto option/splice-auto
      option/splice-request option/splice-response option/tcpka option/tcplog stats tcp-request timeout/http-keep-alive
      timeout/http-request timeout/tarpit unique-id-format
    defaults listen: option/http-drop-response-trailers>3.2
    defaults listen backend: >-
      balance contimeout<2.1 cookie default-server dynamic-cookie-key>1.8 external-check>1.6 fullconn
      hash-balance-factor>3.0 hash-key>3.0<3.1 hash-preserve-affinity>3.2 hash-type http-check http-reuse>1.6
      http-send-name-header load-server-state-from-file>1.6 max-keep-alive-queue option/accept-invalid-http-response<3.1
      option/accept-unsafe-violations-in-http-response>3.1 option/allbackups option/checkcache option/external-check>1.6
      option/forwarded>2.8 option/h1-case-adjust-bogus-server>2.1 option/httpchk option/ldap-check
      option/log-health-checks option/mysql-check option/persist option/pgsql-check option/prefer-last-server>1.6
      option/redis-check option/redispatch option/smtpchk option/spop-check>1.7 option/srvtcpka option/ssl-hello-chk
      option/tcp-check option/tcp-smart-connect option/transparent option/use-small-buffers>3.4 persist redisp<2.1
      redispatch<2.1 retries retry-on>2.0 server-state-file-name>1.6 source srvtcpka-cnt>2.3 srvtcpka-idle>2.3
      srvtcpka-intvl>2.3 srvtimeout<2.1 tcp-check tcp-response timeout/check timeout/connect timeout/contimeout<2.1
      timeout/queue timeout/server timeout/server-fin timeout/srvtimeout<2.1 timeout/tunnel transparent
    frontend listen: bind capture declare>1.6 force-be-switch>3.4 monitor ssl-f-use>3.3 use_backend
    frontend listen backend: >-
      block<2.1 description filter-sequence>3.4 filter>1.7 force-persist guid>3.0 id ignore-persist redirect reqadd<2.1
      reqallow<2.1 reqdel<2.1 reqdeny<2.1 reqiallow<2.1 reqidel<2.1 reqideny<2.1 reqipass<2.1 reqirep<2.1 reqisetbe<1.6
      reqitarpit<2.1 reqpass<2.1 reqrep<2.1 reqsetbe<1.6 reqtarpit<2.1 rspadd<2.1 rspdel<2.1 rspdeny<2.1 rspidel<2.1
      rspideny<2.1 rspirep<2.1 rsprep<2.1 stick-table
    listen backend: >-
      appsession<2.0 be-unpublished>3.4 dispatch server server-template>1.8 stick use-fcgi-app>2.1 use-server
    global: >-
      51degrees-cache-size 51degrees-data-file 51degrees-property-name-list 51degrees-property-separator acme.scheduler
      anonkey>2.7 busy-polling>2.1 ca-base chroot close-spread-time cluster-secret>2.6 cpu-affinity cpu-map>1.6
      cpu-policy>3.2 cpu-set>3.2 crt-base daemon debug<2.3 debug.counters>3.2 default-path>2.4 description
      deviceatlas-json-file>1.6 deviceatlas-log-level>1.6 deviceatlas-properties-cookie>1.6
      deviceatlas-property-separator deviceatlas-separator>1.6 dns-accept-family>3.2 expose-deprecated-directives>3.0
      expose-experimental-directives>2.4 external-check>1.6 fd-hard-limit>2.6 force-cfg-parser-pause>3.2 gid grace>2.5
      group h1-accept-payload-with-any-method>2.6 h1-case-adjust>2.1 h1-case-adjust-file>2.1
      h1-do-not-close-on-insecure-transfer-encoding>3.1 h2-workaround-bogus-websocket-clients>2.5 hard-stop-after>1.8
      harden.reject-privileged-ports.quic>3.0 harden.reject-privileged-ports.tcp>3.0 http-err-codes http-fail-codes
      httpclient.resolvers.disabled>2.8 httpclient.resolvers.id>2.6 httpclient.resolvers.prefer>2.6
      httpclient.retries>2.9 httpclient.ssl.ca-file>2.6 httpclient.ssl.verify>2.6 httpclient.timeout.connect>2.9
      insecure-fork-wanted>2.2 insecure-setuid-wanted>2.2 issuers-chain-path>2.2 jwt.decrypt_alg_list
      jwt.decrypt_enc_list key-base>3.0 limited-quic>3.3 localpeer>2.2 log log-send-hostname log-tag>1.6 lua-load>1.6
      lua-load-per-thread>2.4 lua-prepend-path>2.2 master-worker max-spread-checks max-threads-per-group maxcompcpuusage
      maxcomprate maxconn maxconnrate maxpipes maxsessrate maxsslconn maxsslrate maxzlibmem>1.6 mworker-max-reloads>2.0
      nbproc<2.5 nbthread>1.8 no-memory-trimming>2.6 no-quic node noepoll noevports>2.0 nogetaddrinfo nokqueue
      noktls>3.3 nopoll noreuseport>1.7 nosplice numa-cpu-mapping>2.4 ocsp-update.disable>3.0 ocsp-update.httpproxy>3.0
      ocsp-update.maxdelay>3.0 ocsp-update.mindelay>3.0 ocsp-update.mode>3.0 pidfile pp2-never-send-local>2.2
      prealloc-fd>2.8 presetenv>1.7 profiling.memory>3.2 profiling.tasks>1.9 quick-exit quiet resetenv>1.7
      server-state-base>1.6 server-state-file>1.6 set-dumpable>2.0 set-var>2.4 set-var-fmt setcap setenv>1.7
      shm-stats-file shm-stats-file-max-objects spread-checks ssl-default-bind-ciphers>1.6
      ssl-default-bind-ciphersuites>1.9 ssl-default-bind-client-sigalgs>2.8 ssl-default-bind-curves>2.2
      ssl-default-bind-options>1.6 ssl-default-bind-sigalgs>2.8 ssl-default-server-ciphers>1.6
      ssl-default-server-ciphersuites>1.9 ssl-default-server-client-sigalgs>2.9 ssl-default-server-curves>2.9
      ssl-default-server-options>1.6 ssl-default-server-sigalgs>2.9 ssl-dh-param-file>1.6 ssl-engine>1.8
      ssl-load-extra-del-ext ssl-load-extra-files ssl-mode-async>1.8 ssl-passphrase-cmd ssl-propquery>2.6
      ssl-provider>2.6 ssl-provider-path>2.6 ssl-security-level>3.0 ssl-server-verify ssl-skip-self-issued-ca>2.2 stats
      stats-file>3.0 stress-level strict-limits>2.1 thread-group thread-groups thread-hard-limit trace
      tune.applet.zero-copy-forwarding>3.0 tune.buffers.limit>1.6 tune.buffers.reserve>1.6 tune.bufsize
      tune.bufsize.large tune.bufsize.small>3.1 tune.chksize<2.5 tune.cli.max-payload-size tune.comp.maxlevel
      tune.defaults.purge tune.disable-fast-forward>2.8 tune.disable-zero-copy-forwarding>2.9 tune.epoll.mask-events>3.2
      tune.events.max-events-at-once>2.9 tune.fail-alloc>2.8 tune.fd.edge-triggered>2.2 tune.glitches.kill.cpu-usage
      tune.h1.be.glitches-threshold tune.h1.fe.glitches-threshold tune.h1.zero-copy-fwd-recv>2.9
      tune.h1.zero-copy-fwd-send>2.9 tune.h2.be.glitches-threshold>3.0 tune.h2.be.initial-window-size>2.9
      tune.h2.be.max-concurrent-streams>2.9 tune.h2.be.max-frames-at-once tune.h2.be.rxbuf>3.1
      tune.h2.fe.glitches-threshold>3.0 tune.h2.fe.initial-window-size>2.9 tune.h2.fe.max-concurrent-streams>2.9
      tune.h2.fe.max-frames-at-once tune.h2.fe.max-rst-at-once tune.h2.fe.max-total-streams>3.0 tune.h2.fe.rxbuf>3.1
      tune.h2.header-table-size>1.8 tune.h2.initial-window-size>1.8 tune.h2.log-errors
      tune.h2.max-concurrent-streams>1.8 tune.h2.max-frame-size>2.9 tune.h2.zero-copy-fwd-send>2.9 tune.http.cookielen
      tune.http.logurilen>1.8 tune.http.maxhdr tune.idle-pool.shared>2.2 tune.idletimer tune.listener.default-shards
      tune.listener.multi-queue tune.lua.bool-sample-conversion>3.2 tune.lua.burst-timeout>3.2 tune.lua.forced-yield>1.6
      tune.lua.log.loggers>2.9 tune.lua.log.stderr>2.9 tune.lua.maxmem>1.6 tune.lua.openlibs
      tune.lua.service-timeout>1.6 tune.lua.session-timeout>1.6 tune.lua.task-timeout>1.6 tune.max-checks-per-thread>2.9
      tune.max-rules-at-once>3.2 tune.maxaccept tune.maxpollevents tune.maxrewrite tune.memory.hot-size>2.8
      tune.notsent-lowat.client tune.notsent-lowat.server tune.pattern.cache-size>1.6 tune.peers.max-updates-at-once>2.7
      tune.pipesize tune.pool-high-fd-ratio>2.2 tune.pool-low-fd-ratio>2.2 tune.pt.zero-copy-forwarding>2.9
      tune.quic.backend.max-idle-timeou tune.quic.be.cc.cubic-min-losses>3.3 tune.quic.be.cc.hystart>3.3
      tune.quic.be.cc.max-frame-loss>3.3 tune.quic.be.cc.max-win-size>3.3 tune.quic.be.cc.reorder-ratio>3.3
      tune.quic.be.max-idle-timeout>3.3 tune.quic.be.sec.glitches-threshold>3.3 tune.quic.be.stream.data-ratio>3.3
      tune.quic.be.stream.max-concurrent>3.3 tune.quic.be.stream.rxbuf>3.3 tune.quic.be.tx.pacing>3.3
      tune.quic.be.tx.udp-gso>3.3 tune.quic.cc-hystart>3.0 tune.quic.cc.cubic.min-losses>3.3
      tune.quic.disable-tx-pacing>3.2 tune.quic.disable-udp-gso>3.1 tune.quic.fe.cc.cubic-min-losses>3.3
      tune.quic.fe.cc.hystart>3.3 tune.quic.fe.cc.max-frame-loss>3.3 tune.quic.fe.cc.max-win-size>3.3
      tune.quic.fe.cc.reorder-ratio>3.3 tune.quic.fe.max-idle-timeout>3.3 tune.quic.fe.sec.glitches-threshold>3.3
      tune.quic.fe.sec.retry-threshold>3.3 tune.quic.fe.sock-per-conn>3.3 tune.quic.fe.stream.data-ratio>3.3
      tune.quic.fe.stream.max-concurrent>3.3 tune.quic.fe.stream.max-total tune.quic.fe.stream.rxbuf>3.3
      tune.quic.fe.tx.pacing>3.3 tune.quic.fe.tx.udp-gso>3.3 tune.quic.frontend.conn-tx-buffers.limit>2.6<3.1
      tune.quic.frontend.default-max-window-size>3.1 tune.quic.frontend.glitches-threshold>3.0<3.3
      tune.quic.frontend.max-data-size>3.2 tune.quic.frontend.max-idle-timeout>2.6
      tune.quic.frontend.max-streams-bidi>2.6 tune.quic.frontend.max-tx-mem>3.2 tune.quic.frontend.stream-data-ratio>3.2
      tune.quic.listen>3.3 tune.quic.max-frame-loss>2.8 tune.quic.mem.tx-max>3.3 tune.quic.reorder-ratio>3.0
      tune.quic.retry-threshold>2.6 tune.quic.socket-owner>2.8 tune.quic.zero-copy-fwd-send>2.9 tune.rcvbuf.backend>2.9
      tune.rcvbuf.client tune.rcvbuf.frontend>2.9 tune.rcvbuf.server tune.recv_enough>1.7 tune.renice.runtime>3.1
      tune.renice.startup>3.1 tune.ring.queues>3.0 tune.runqueue-depth>1.9 tune.sched.low-latency>2.2
      tune.sndbuf.backend>2.9 tune.sndbuf.client tune.sndbuf.frontend>2.9 tune.sndbuf.server tune.ssl.cachesize
      tune.ssl.capture-buffer-size>2.5 tune.ssl.capture-cipherlist-size>1.8 tune.ssl.certificate-compression
      tune.ssl.default-dh-param tune.ssl.force-private-cache tune.ssl.hard-maxrecord>2.6 tune.ssl.keylog>2.2
      tune.ssl.lifetime tune.ssl.maxrecord tune.ssl.ocsp-update.maxdelay>2.8 tune.ssl.ocsp-update.mindelay>2.8
      tune.ssl.ssl-ctx-cache-size>1.6 tune.stick-counters>2.8 tune.streams-elasticity
      tune.takeover-other-tg-connections>3.2 tune.vars.check-max-size tune.vars.global-max-size>1.6
      tune.vars.proc-max-size>1.7 tune.vars.reqres-max-size>1.6 tune.vars.sess-max-size>1.6 tune.vars.txn-max-size>1.6
      tune.zlib.memlevel tune.zlib.windowsize uid ulimit-n unix-bind unsetenv>1.7 user warn-blocked-traffic-after>3.1
      wurfl-cache-size>1.7 wurfl-data-file>1.7 wurfl-engine-mode>1.7<2.0 wurfl-information-list>1.7
      wurfl-information-list-separator>1.7 wurfl-patch-file wurfl-useragent-priority>1.7<2.0 zero-warning>2.2
