# S3 requests that the object gateway of Ceph refuses.

signatures:
  - id: ceph.s3-denied
    severity: warning
    layer: storage
    title: S3 refuses a request of a user
    pattern: '/ERROR: S3 error: 403 \(AccessDenied\)|ERROR: Access to bucket ''[^'']{1,100}'' was denied/'
    hints: [403 (AccessDenied), 'Access to bucket ']
    says: S3 denies access
    symptom: s3cmd fails for this bucket.
    meaning: Mostly the bucket belongs to another user or tenant, and neither its ACL nor a policy lets this one in; or a subuser has too few rights.
    now:
      - '`radosgw-admin bucket stats --bucket=NAME` has the owner; `radosgw-admin user info --access-key=KEY` the user'
    prevent: Share buckets by a policy.
    source: 'jonyboy2000/ceph-note: rgw测试.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 403 (AccessDenied)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 404 (NoSuchKey)'

  - id: ceph.s3-signature
    severity: warning
    layer: storage
    title: The object gateway computes another signature than the client
    pattern: /403 \(SignatureDoesNotMatch\)|\(SignatureDoesNotMatch\) when calling|<Code>SignatureDoesNotMatch</
    hints: [SignatureDoesNotMatch]
    says: the object gateway computes another signature than the client
    symptom: Requests of S3 get 403.
    meaning: 'The secret key is wrong: radosgw-admin prints it as JSON, where a backslash before a slash is no part of it. Or a proxy changes the Host header or the path, or `rgw_dns_name` is not the name that clients use.'
    now:
      - Take the key from `radosgw-admin user info --uid USER` with a reader of JSON, such as `jq -r`
      - Ask the gateway directly, with the bucket in the path; nginx needs `proxy_set_header Host $http_host;`
      - 'Gateways before Jewel know only signatures of version 2: `s3cmd --signature-v2`. A presigned URL holds only for the host, method and Content-Type that were signed'
    prevent: Proxies pass Host and path unchanged.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 403 (SignatureDoesNotMatch)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Bucket 's3://data/' created

  - id: ceph.s3-key-unknown
    severity: warning
    layer: storage
    title: The object gateway does not know the access key
    pattern: /403 \(InvalidAccessKeyId\)|\(InvalidAccessKeyId\) when calling|<Code>InvalidAccessKeyId</
    hints: [InvalidAccessKeyId]
    says: the object gateway does not know the access key
    symptom: Requests of S3 get 403.
    meaning: The client asks Amazon, since no endpoint is set. Or the user was made in another zone than the gateway serves, or the key is from Keystone and `rgw_s3_auth_use_keystone` is off.
    now:
      - 'aws: `--endpoint-url`; s3cmd: `host_base` and `host_bucket`'
      - '`radosgw-admin user list --rgw-zone ZONE`'
    prevent: The endpoint in the profile of the client.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 403 (InvalidAccessKeyId)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Success. Your access key and secret key worked fine :-)

  - id: ceph.s3-clock
    severity: warning
    layer: storage
    title: The clocks of client and object gateway differ
    pattern: /\(RequestTimeTooSkewed\)|<Code>RequestTimeTooSkewed</
    hints: [RequestTimeTooSkewed]
    says: the clocks of client and object gateway differ
    symptom: Requests of S3 get 403.
    meaning: A signed request holds for 15 minutes.
    now:
      - '`date -u` on both; `chronyc tracking`'
    prevent: Time synchronisation on clients too.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 403 (RequestTimeTooSkewed)'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z upload: './a' -> 's3://data/a'"

  - id: ceph.s3-body-differs
    severity: warning
    layer: storage
    title: The object gateway computes another checksum of the body
    pattern: /XAmzContentSHA256Mismatch/
    hints: [XAmzContentSHA256Mismatch]
    says: the object gateway computes another checksum of the body
    symptom: Uploads get 400.
    meaning: A proxy changed the body, or a newer client of AWS sends its checksums in a way that this gateway does not know.
    now:
      - Ask the gateway directly; with a newer client set `AWS_REQUEST_CHECKSUM_CALCULATION=when_required`
    prevent: Try new clients against the gateway first.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123456789Z An error occurred (XAmzContentSHA256Mismatch) when calling the PutObject operation: None'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z upload: ./a to s3://data/a'

  - id: ceph.encryption-needs-tls
    severity: warning
    layer: storage
    title: The object gateway encrypts objects only for requests over TLS
    pattern: /nsecure request, rgw_crypt_require_ssl is set/
    hints: ['nsecure request, rgw_crypt_require_ssl is set']
    says: the object gateway encrypts objects only for requests over TLS
    symptom: Uploads with server-side encryption get 400.
    meaning: The request came by HTTP, also when a proxy in front ends TLS.
    now:
      - 'Use HTTPS. Behind a proxy that sets X-Forwarded-Proto, and only if clients cannot go round it: `rgw_trust_forwarded_https = true`'
    prevent: TLS up to the gateway.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a  5 req 1 ERROR: Insecure request, rgw_crypt_require_ssl is set'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z req 1 s3:put_obj completing

  - id: ceph.gateway-refuses
    severity: warning
    layer: storage
    title: The object gateway refuses a bucket
    pattern: '/S3 error: 416 \(InvalidRange\)|\bInvalidLocationConstraint\b/'
    hints: [416 (InvalidRange), InvalidLocationConstraint]
    says: a bucket or object is refused
    symptom: Buckets cannot be made or filled.
    meaning: '416: the gateway could not make its pool, as the OSDs would get more groups than `mon_max_pg_per_osd`, or `osd_pool_default_pgp_num` is above `osd_pool_default_pg_num`. Location: the region of the client is not the `api_name` of the zonegroup.'
    now:
      - Lower `osd_pool_default_pg_num`, or `ceph config set global mon_max_pg_per_osd 400`
      - '`radosgw-admin zonegroup get | grep api_name`; give the client that region, or none'
    prevent: Make the pools of the gateway beforehand.
    source: https://github.com/s3gw-tech/s3gw/issues/848; notes of operators
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 416 (InvalidRange)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 404 (NoSuchBucket)'

  - id: ceph.s3-bucket-in-host
    severity: warning
    layer: storage
    title: The object gateway does not allow the method at this address
    pattern: '/S3 error: 405 \(MethodNotAllowed\)|\(MethodNotAllowed\) when calling the CreateBucket|<Code>MethodNotAllowed<\/Code>/'
    hints: [<Code>MethodNotAllowed, (MethodNotAllowed)]
    says: the object gateway answers 405 MethodNotAllowed
    symptom: The request fails. Often buckets are listed and cannot be made.
    meaning: Mostly the client sends BUCKET.HOST, and the gateway does not know HOST as its name (`rgw_dns_name`), so it sees no bucket. Else this API is not enabled, or the release lacks the call.
    now:
      - 'Set `rgw_dns_name`, with a wildcard in DNS; or put the bucket into the path (s3cmd: `host_bucket` like `host_base`)'
    prevent: One way of addressing for all clients.
    source: 'Ceph 16.2: messages and option rgw_dns_name of radosgw'
    matches:
      - 2026-11-21T12:03:04.123456789Z <Code>MethodNotAllowed</Code>
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 405 (MethodNotAllowed)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Bucket 's3://data/' removed

  - id: ceph.s3-limit
    severity: info
    layer: storage
    title: A user of the object gateway has reached a limit
    pattern: '/S3 error: 40\d \((?:QuotaExceeded|TooManyBuckets)\)|error occurred \((?:QuotaExceeded|TooManyBuckets)\)/'
    hints: [(QuotaExceeded), (TooManyBuckets)]
    says: a user of the object gateway has reached a limit
    symptom: Uploads or new buckets are refused.
    meaning: The user or the bucket has a quota; a user may have 1000 buckets by default.
    now:
      - '`radosgw-admin user info --uid USER`; `user stats --uid USER --sync-stats`'
      - '`radosgw-admin quota set --quota-scope user --uid USER --max-size SIZE`; `user modify --uid USER --max-buckets N`'
    prevent: Watch the use against the quota.
    source: 'Ceph 18.2: messages and help of radosgw-admin'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: S3 error: 403 (QuotaExceeded)'
      - '2026-11-21T12:03:04.123456789Z An error occurred (TooManyBuckets) when calling the CreateBucket operation: Unknown'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Bucket 's3://logs/' created

  - id: ceph.s3-pool-not-made
    severity: warning
    layer: storage
    title: S3 answers that a range cannot be satisfied
    pattern: '/S3ResponseError: 416 Requested Range Not Satisfiable/'
    hints: ['S3ResponseError: 416']
    says: S3 answers 416
    symptom: The first bucket, object or upload in parts fails.
    meaning: 'At a write to radosgw: it cannot make a pool that it needs, because `mon_max_pg_per_osd` is reached or `osd_pool_default_pgp_num` is above `osd_pool_default_pg_num`. At a read: the range lies beyond the object.'
    now:
      - Look for "pool_create returned" in the log of the gateway; `ceph osd df`, column PGS
      - Lower `pg_num` of other pools or the two defaults, or raise `mon_max_pg_per_osd`
    prevent: Leave room for the pools of the gateway.
    source: 'adrianlzt/cerebro: storage/ceph/errores.md'
    matches:
      - '2026-11-21T12:03:04.123456789Z boto.exception.S3ResponseError: S3ResponseError: 416 Requested Range Not Satisfiable'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z HTTP/1.1 416 Requested Range Not Satisfiable

  - id: ceph.storage-class-unknown
    severity: warning
    layer: storage
    title: The zone has no such placement or storage class
    pattern: /invalid dest placement:|This zone does not contain placement rule/
    hints: ['invalid dest placement:', This zone does not contain placement rule]
    says: the zone has no such placement or storage class
    symptom: Uploads get 400.
    meaning: The client names a storage class that does not exist here, or it was added to the zone group and not to the zone.
    now:
      - '`radosgw-admin zonegroup placement list`, `radosgw-admin zone placement list`; add it to both and restart the gateways, or ask for STANDARD'
    prevent: Each class in the group and in all its zones.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a  0 NOTICE: invalid dest placement: default-placement/COLD'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z req 1 s3:put_obj completing
