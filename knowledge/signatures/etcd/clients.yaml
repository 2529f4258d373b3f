# Requests of etcdctl and other clients of etcd.

signatures:
  - id: etcd.client-no-answer
    severity: warning
    layer: cluster
    title: A client of etcd gets no answer
    pattern: '/retrying of unary invoker failed.{0,400}?code = DeadlineExceeded|client: endpoint \S{1,100} exceeded header timeout/'
    hints: [exceeded header timeout, retrying of unary invoker failed]
    says: a client of etcd gets no answer in time
    symptom: Each command ends with a time-out.
    meaning: 'Mostly the client is wrong: it asks 127.0.0.1:2379 without TLS unless told otherwise. "handshake failed" or "connection closed": http for https or the reverse, or no client certificate. "refused": etcd listens elsewhere. Else the cluster has no majority.'
    now:
      - '`etcdctl --endpoints=URL --cacert=CA --cert=CERT --key=KEY endpoint status`, with a URL of ETCD_LISTEN_CLIENT_URLS'
      - '`env | grep -i proxy`: put the members into `no_proxy`. From another host: open port 2379, and add the address of the member to ETCD_LISTEN_CLIENT_URLS'
    prevent: Put ETCDCTL_ENDPOINTS and the certificates into the profile of root.
    source: etcd 3.5.16, run
    matches:
      - 'Nov 21 12:03:04 ctl2 etcdctl[812]: error #0: client: endpoint http://127.0.0.1:2379 exceeded header timeout'
      - 'Nov 21 12:03:04 ctl2 sh[812]: {"level":"warn","msg":"retrying of unary invoker failed","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: {"level":"warn","msg":"retrying of unary invoker failed","attempt":0,"error":"rpc error: code = NotFound desc = etcdserver: member not found"}'

  - id: etcd.client-reaches-none
    severity: warning
    layer: cluster
    title: A client reaches no member of etcd
    pattern: /etcd cluster is unavailable or misconfigured/
    hints: [unavailable or misconfigured]
    says: a client reaches no member of etcd
    symptom: This command or program fails. etcd itself may be well.
    meaning: '"Connection refused": etcd does not run, or listens elsewhere: unless told otherwise the client asks 127.0.0.1:2379 and 4001. "Malformed HTTP response", "x509": the client uses http for https, or lacks the CA or its certificate. "Timeout": a firewall or a proxy is between, or the cluster has no majority.'
    now:
      - '`systemctl status etcd`; `ss -ltnp | grep 2379`'
      - '`etcdctl --endpoints=URL`, with a URL of ETCD_LISTEN_CLIENT_URLS and its certificates; or add http://127.0.0.1:2379 to that list'
      - 'No majority: start the other members, and open port 2380 between them'
    prevent: ETCDCTL_ENDPOINTS in the profile of the hosts.
    source: 'etcd 3.4: client/client.go'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error:  client: etcd cluster is unavailable or misconfigured; error #0: dial tcp 127.0.0.1:2379: connect: connection refused'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z cluster is healthy

  - id: etcd.gateway-path
    severity: critical
    layer: service
    title: A service asks etcd under a path that it does not have
    pattern: '/Etcd3Exception: Not Found|ToozError: Not Found/'
    hints: ['Etcd3Exception: Not Found', 'ToozError: Not Found']
    says: etcd answers a service with Not Found
    symptom: The service does not start, or cannot take locks.
    meaning: 'The path of the API changed with the releases of etcd: v3alpha, v3beta, v3. The client asks another one than the server has.'
    now:
      - '`curl http://HOST:2379/version`; for 3.4 and later add `?api_version=v3` to backend_url in [coordination]'
    prevent: Name api_version in backend_url.
    source: 'https://github.com/dims/etcd3-gateway/issues/41; tooz: drivers/etcd3gw.py'
    matches:
      - '2026-11-21 12:03:04.645 1787 ERROR cinder.service Error starting thread.: etcd3gw.exceptions.Etcd3Exception: Not Found'
    nearMisses:
      - '2026-11-21 12:03:04.645 1787 ERROR cinder.service etcd3gw.exceptions.Etcd3Exception: Bad Request'

  - id: etcd.other-api
    severity: warning
    layer: cluster
    title: A command or client is for the other API of etcd
    pattern: '/unknown command "[\w-]{1,30}" for "etcdctl"|flag provided but not defined: -(?:cacert|cert|key|write-out)$|unknown flag: --(?:ca-file|cert-file|key-file)$|probably not valid etcd cluster endpoint|No help topic for ''(?:put|endpoint|snapshot)''/'
    hints:
      - for "etcdctl"
      - flag provided but not defined
      - 'unknown flag: --'
      - not valid etcd cluster endpoint
      - No help topic for
    says: the words are those of the other API of etcd
    symptom: The command fails, although etcd runs.
    meaning: etcdctl speaks version 3 since 3.4, and 2 before. Version 2 has `ls`, `set`, `cluster-health`, `--ca-file`; version 3 has `get`, `put`, `endpoint health`, `--cacert`. Since 3.4 the server answers version 2 only with `--enable-v2`, and since 3.6 not at all.
    now:
      - '`export ETCDCTL_API=3`, and use the words of version 3'
      - 'A client that knows only version 2 (old flannel, the section `etcd` of Patroni): upgrade it, or `ETCD_ENABLE_V2=true` up to etcd 3.5. The two versions do not see each other’s keys'
    prevent: Use version 3 everywhere.
    source: etcd 3.5.16, run
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: unknown command "cluster-health" for "etcdctl"'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error:  client: response is invalid json. The endpoint is probably not valid etcd cluster endpoint'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: unknown command "ls" for "kubectl"'

  - id: etcd.tool-setting-twice
    severity: warning
    layer: database
    title: etcdctl has a setting as a flag and in its environment
    pattern: /conflicting environment variable\b.{0,200}?(?<name>ETCDCTL_\w{1,40})/
    hints: [conflicting environment variable]
    says: etcdctl refuses a flag because {name} is set
    symptom: Nothing was done; etcd itself is not affected.
    meaning: The variable is exported in this shell, often by a profile, and the same thing is given as a flag.
    now:
      - '`env | grep ETCDCTL_`; leave the flag out, or `unset` the variable'
    prevent: Use variables or flags, not both.
    source: 'etcd: pkg/flags/flag.go; seen with etcd 3.5.16'
    matches:
      - 2026-11-21T12:03:04.123456789Z {"level":"fatal","ts":"2026-12-27T13:01:16.727749Z","caller":"flags/flag.go:85","msg":"conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))","environment-variable":"ETCDCTL_ENDPOINTS"}
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z {"level":"fatal","ts":"2026-12-27T13:01:16.727749Z","caller":"flags/flag.go:85","msg":"conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))","environment-variable":"ETCD_NAME"}

  - id: etcd.log-in-refused
    severity: warning
    layer: cluster
    title: etcd refuses a client without the right account
    pattern: '/etcdserver: (?<why>user name is empty|authentication failed, invalid user ID or password|root user does not (?:exist|have root role)|invalid auth token|permission denied)/'
    hints:
      - 'etcdserver: user name is'
      - 'etcdserver: authentication failed'
      - 'etcdserver: root user'
      - 'etcdserver: invalid auth'
      - 'etcdserver: permission denied'
    says: 'etcd refuses a client: {why}'
    symptom: Its reads, writes and locks fail.
    meaning: Authentication is on, and the client gives no account, a wrong password, an expired token, or has no role for this key. `auth enable` needs the user root with the role root.
    now:
      - '`etcdctl --user root user get NAME`; give the client `--user NAME`'
    prevent: Make accounts and roles before `auth enable`.
    source: etcd 3.5.16, run
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: etcdserver: user name is empty'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Authentication Enabled'

  - id: etcd.revision-compacted
    severity: warning
    layer: database
    title: A client of etcd asks for history that is gone
    pattern: /required revision has been compacted|required revision is a future revision/
    hints: [required revision has been compacted, required revision is a future revision]
    says: a client of etcd asks for history that is gone
    symptom: A watch ends, and must read everything anew.
    meaning: 'The client was away for longer than the history is kept. A future revision: etcd was restored from an older snapshot.'
    now:
      - Restart the client if it does not recover. If it is frequent, raise `auto-compaction-retention`
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: api/v3rpc/rpctypes/error.go, server/etcdserver'
    atLeast: 5
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: etcdserver: mvcc: required revision has been compacted'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: finished scheduled compaction'

  - id: etcd.request-too-large
    severity: warning
    layer: database
    title: A request is too large for etcd
    pattern: '/etcdserver: request is too large|too many operations in txn request/'
    hints: ['etcdserver: request is too large', too many operations in txn request]
    says: a request is too large for etcd
    symptom: The request fails.
    meaning: etcd takes 1.5 MiB for a request and 128 operations for a transaction by default.
    now:
      - Store less in one key, or raise `--max-request-bytes` or `--max-txn-ops` on all members
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: api/v3rpc/rpctypes/error.go, server/etcdserver'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: etcdserver: request is too large'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: etcdserver: published'

  - id: etcd.lease-gone
    severity: warning
    layer: database
    title: A lease of etcd ran out before its client renewed it
    pattern: /requested lease not found/
    hints: [requested lease not found]
    says: a lease of etcd ran out before its client renewed it
    symptom: A lock or a membership is lost.
    meaning: The client stood still or did not reach etcd for longer than the time to live, or etcd had no leader for so long.
    now:
      - Look for slow disks and elections in the log of etcd at this time; restart the client if it goes on using the old lease
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: api/v3rpc/rpctypes/error.go, server/etcdserver'
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: etcdserver: requested lease not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: lease granted'

  - id: etcd.request-body-closed
    severity: info
    layer: database
    title: The HTTP gateway of etcd reads from a request that is closed
    pattern: '/Failed to decode request: http: invalid Read on closed Body/'
    programs: /etcd/
    hints: [invalid Read on closed Body]
    says: ''
    symptom: None.
    meaning: A healthy etcd writes it now and then while clients, such as Cinder, use it over HTTP.
    now:
      - 'Nothing, unless a client fails at that time: then read the log of that client'
    prevent: Nothing.
    source: measured on Debian 13
    noise: true
    matches:
      - '2026-11-21T12:03:04+00:00 cmp1 etcd[811]: 2026/11/21 12:03:04 ERROR: Failed to decode request: http: invalid Read on closed Body'
    nearMisses:
      - '2026-11-21T12:03:04+00:00 cmp1 etcd[811]: 2026/11/21 12:03:04 ERROR: Failed to decode request: unexpected EOF'
