# What may stand behind HAProxy's keywords, in any release from 1.6 to 3.4. From the tables of keywords in its source.

lists:
  tls-flags: >-
    allow-0rtt force-sslv3 force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 no-sslv3 no-tls-tickets no-tlsv10
    no-tlsv11 no-tlsv12 no-tlsv13 ssl tfo tls-tickets
  tls-values: >-
    alpn ca-file cc ciphers ciphersuites client-sigalgs crl-file crt curves id idle-ping ktls maxconn namespace npn
    proto quic-cc-algo sigalgs ssl-max-ver ssl-min-ver tcp-md5sig tcp-ut verify
  of-server-flags: >-
    agent-check backup check check-reuse-pool check-send-proxy check-sni-auto check-ssl check-via-socks4 disabled
    enabled no-agent-check no-backup no-check no-check-reuse-pool no-check-send-proxy no-check-sni-auto no-check-ssl
    no-renegotiate no-send-proxy no-send-proxy-v2 no-send-proxy-v2-ssl no-send-proxy-v2-ssl-cn no-sni-auto no-ssl
    no-ssl-reuse no-tfo non-stick renegotiate send-proxy send-proxy-v2 send-proxy-v2-ssl send-proxy-v2-ssl-cn sni-auto
    ssl-reuse stick strict-maxconn
  of-server-values: >-
    addr agent-addr agent-inter agent-port agent-send check-alpn check-pool-conn-name check-proto check-sni cookie
    downinter error-limit fall fastinter guid hash-key healthcheck init-addr init-state inter interface log-bufsize
    log-proto max-reuse maxqueue minconn observe on-error on-marked-down on-marked-up pool-conn-name pool-low-conn
    pool-max-conn pool-purge-delay port proxy-v2-options redir resolve-net resolve-opts resolve-prefer resolvers rise
    set-proxy-v2-tlv-fmt shard slowstart sni socks4 source track usesrc verifyhost weight ws
  of-bind-flags: >-
    accept-proxy defer-accept generate-certificates no-alpn no-ca-names no-strict-sni prefer-client-ciphers
    quic-force-retry strict-sni transparent v4v6 v6only
  of-bind-values: >-
    accept-netscaler-cip backlog ca-ignore-err ca-sign-file ca-sign-pass ca-verify-file crt-ignore-err crt-list
    default-crt ecdhe ech expose-fd gid group guid-prefix interface label level mode mss name nbconn nice process
    quic-socket severity-output shards tcp-ss thread tls-ticket-keys uid user
  # Of http-request, http-response and http-after-response; Lua and modules add names with a dot.
  actions: >-
    add-acl add-header add-headers-bin allow auth cache-store cache-use capture del-acl del-header del-headers-bin
    del-map deny disable-l7-retry do-log do-resolve early-hint normalize-uri ot-group otel-group pause redirect reject
    replace-header replace-path replace-pathq replace-uri replace-value return sc-add-gpc sc-inc-gpc sc-inc-gpc0
    sc-inc-gpc1 sc-set-gpt sc-set-gpt0 send-spoe-group set-bandwidth-limit set-bc-mark set-bc-tos set-dst set-dst-port
    set-fc-mark set-fc-tos set-header set-headers-bin set-log-level set-map set-mark set-method set-nice set-path
    set-pathq set-priority-class set-priority-offset set-query set-retries set-src set-src-port set-status set-timeout
    set-tos set-uri set-var set-var-fmt silent-drop strict-mode tarpit track-sc unset-var use-service wait-for-body
    wait-for-handshake
  # What the names of fetches begin with, up to the first dot or underscore.
  fetch-families: >-
    51d accept acl act always avg base base32 base32+src baseq bc be bin bool bs bytes capture connslots cook cookie cpu
    cur da-csv-fetch date distcc dst dump env fc fcgi fe fs hdr hostname http int internal ipv4 ipv6 last lat lua meth
    method nbproc nbsrv path pathq payload pid prio proc query queue quic rand rdp rep req request res resp sc sc0 sc1
    sc2 scook server set-cookie shdr so spoe src srv ssl status stopping str table term tgroup thread txn unique-id
    uptime url url32 url32+src urlp uuid var wait waiting wurfl-get wurfl-get-all
  # What may follow `path_`, `hdr_`, `url_` and `base_`.
  matches: beg cnt dir dom end ip len param port reg sub val
