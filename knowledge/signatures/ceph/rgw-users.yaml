# Users of Ceph's object gateway, in radosgw-admin and from Keystone.

signatures:
  - id: ceph.gateway-tool-shut-out
    severity: warning
    layer: storage
    title: radosgw-admin cannot use the cluster
    pattern: /couldn't init storage provider/
    hints: [couldn't init storage provider]
    says: radosgw-admin cannot use the cluster
    symptom: The command fails; a running gateway need not be affected.
    meaning: 'The lines before it say why. Operation not permitted: this key has no caps for the pools of the gateway. No such file: the zone does not exist. Out of range: its pools cannot be made (`mon_max_pg_per_osd`). Else ceph.conf or the keyring is missing here, or the name given with `--name` does not match the section `[client.rgw.NAME]` that names the keyring.'
    now:
      - '`ceph -s` as the same user; run it as client.admin, with cephadm in `cephadm shell`'
      - '`radosgw-admin zone list`'
    prevent: Run it on a host with the keyring of the administrator.
    source: 'Ceph: src/rgw/rgw_admin.cc; seen with Ceph 18.2.7'
    matches:
      - 2026-11-21T12:03:04.123456789Z couldn't init storage provider
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -1 Couldn't init storage provider (RADOS)

  - id: ceph.gateway-words-missing
    severity: warning
    layer: storage
    title: A command of radosgw-admin lacks an option
    pattern: '/unable to parse (?:parameters|request), (?<why>no display name specified|unable to perform operations on the anonymous user|invalid subuser access)|ERROR: (?<other>--uid or --access-key required|invalid quota scope specification)/'
    hints:
      - 'unable to parse parameters, '
      - 'unable to parse request, '
      - --uid or --access-key required
      - invalid quota scope
    says: 'radosgw-admin: {why}{other}'
    symptom: The command is refused; nothing has changed.
    meaning: 'A user needs `--uid` (without it: "anonymous user") and `--display-name`; a quota `--quota-scope user` or `bucket`; `--access` is read, write, readwrite or full.'
    now:
      - '`radosgw-admin user create --uid ID --display-name NAME`; type the dashes anew if they were copied'
    prevent: '`radosgw-admin --help` lists the options.'
    source: 'Ceph: src/rgw/rgw_admin.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z could not create user: unable to parse parameters, no display name specified'
      - '2026-11-21T12:03:04.123456789Z ERROR: --uid or --access-key required'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z could not create user: unable to parse parameters, user: a exists'

  - id: ceph.gateway-user-taken
    severity: warning
    layer: storage
    title: The object gateway has this user, key or mail address already
    pattern: '/could not (?:create|modify) (?:user|key|subuser): [^\n]{0,80}(?:user: \S{1,200} exists|duplicate key provided|is the email address of an existing user)/'
    hints: ['could not create ', 'could not modify ']
    says: a name, key or mail address of a user is taken
    symptom: The command is refused; nothing has changed.
    meaning: Each is unique in the object gateway.
    now:
      - '`radosgw-admin user info --uid ID`, or with `--access-key KEY` or `--email ADDRESS`; change a user with `user modify`'
    prevent: Let keys be generated.
    source: 'Ceph: src/rgw/driver/rados/rgw_user.cc; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z could not create user: unable to parse parameters, user: a exists'
      - '2026-11-21T12:03:04.123456789Z could not create user: unable to parse parameters, duplicate key provided'
      - '2026-11-21T12:03:04.123456789Z could not create user: unable to parse parameters, email: a@b is the email address of an existing user'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z could not create user: unable to parse parameters, no display name specified'

  - id: ceph.gateway-user-unknown
    severity: warning
    layer: storage
    title: radosgw-admin does not find the user
    pattern: '/could not fetch user info: no user info saved/'
    hints: ['could not fetch user info: no user info saved']
    says: radosgw-admin does not find the user
    symptom: The user is not shown or changed.
    meaning: The id is wrong, has a tenant in front (`TENANT$USER`, in single quotes), or is of another zone than the one that the command takes by default.
    now:
      - '`radosgw-admin user list`; add `--rgw-zone ZONE` as the gateway has it'
    prevent: Make the zone of the gateways the default one.
    source: 'Ceph 18.2: messages of radosgw-admin'
    matches:
      - '2026-11-21T12:03:04.123456789Z could not fetch user info: no user info saved'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     "user_id": "ops",'

  - id: ceph.gateway-bucket-unknown
    severity: warning
    layer: storage
    title: radosgw-admin does not find the bucket
    pattern: '/failure: \(2002\) Unknown error 2002/'
    hints: [Unknown error 2002]
    says: radosgw-admin does not find the bucket
    symptom: The command is refused; nothing has changed.
    meaning: 2002 is NoSuchBucket. The name is misspelt, has a tenant in front (TENANT/BUCKET), or is of another zone.
    now:
      - '`radosgw-admin bucket list`; add `--rgw-zone ZONE` as the gateway has it'
    prevent: Copy the name from that list.
    source: 'Ceph: src/rgw/rgw_common.h; seen with Ceph 18.2.7'
    matches:
      - '2026-11-21T12:03:04.123456789Z failure: (2002) Unknown error 2002: '
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z failure: (2) No such file or directory'

  - id: ceph.gateway-and-keystone
    severity: warning
    layer: storage
    title: The object gateway does not take the tokens of Keystone
    pattern: '/(?:Account|Container) (?:HEAD|GET|PUT|POST) failed: \S{1,200}\/swift\/v1\S{0,200} (?:40[13]|404(?<=Account \w{3,4} failed: \S{1,420} 404))/'
    hints: [/swift/v1]
    says: Swift of the object gateway refuses a request
    symptom: Containers are not listed; the dashboard logs the user out.
    meaning: '401, 403: `rgw_keystone_url` or the account in `rgw_keystone_admin_*` is wrong, the role of the user is not in `rgw_keystone_accepted_roles`, or the certificate of Keystone is not trusted. 404: the endpoint has `AUTH_%(project_id)s`, and `rgw_swift_account_in_url` is false.'
    now:
      - '`ceph config dump | grep rgw_`; `rgw_keystone_api_version` is 3; restart the gateways after a change'
      - '`openstack endpoint list --service object-store`'
    prevent: Set endpoint and `rgw_swift_account_in_url` together.
    source: 'python-swiftclient: its message; Ceph: the options of the gateway, in notes of operators'
    matches:
      - '2026-11-21T12:03:04.123456789Z Account HEAD failed: http://vip:8080/swift/v1/AUTH_3f 401 Unauthorized'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Container GET failed: http://vip:8080/swift/v1/photos 404 Not Found'

  - id: ceph.gateway-role-missing
    severity: warning
    layer: storage
    title: The user has no role that the object gateway accepts
    pattern: /user does not hold a matching role/
    hints: [user does not hold a matching role]
    says: the user has no role that the object gateway accepts
    symptom: Swift and S3 answer 401 or 403 to users of Keystone.
    meaning: '`rgw_keystone_accepted_roles` names none of the roles of this user. Old guides list Member or _member_; today the role is called member.'
    now:
      - '`openstack role assignment list --user USER --names`; add the role to the option, and restart the gateways'
    prevent: The same names on both sides.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a  0 user does not hold a matching role; required roles: Member, admin'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z validated token: demo:demo expires: 1795262584'

  - id: ceph.gateway-token-unread
    severity: warning
    layer: storage
    title: The object gateway cannot read the answer of Keystone
    pattern: /Keystone token parse error/
    hints: [Keystone token parse error]
    says: the object gateway cannot read the answer of Keystone
    symptom: Users of Keystone get 401 or 500.
    meaning: '`rgw_keystone_api_version` is 2 by default up to Reef, and Keystone has only 3. Or `rgw_keystone_url` has a path or leads elsewhere.'
    now:
      - '`rgw_keystone_api_version = 3`, `rgw_keystone_url = http://HOST:5000`, with `rgw_keystone_admin_domain` and `rgw_keystone_admin_project`'
    prevent: Set the version.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a  0 Keystone token parse error: missing mandatory field access'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z validated token: demo:demo expires: 1795262584'
