# HTTP errors that OpenStack clients get from an API.

signatures:
  - id: client.token-refused
    severity: warning
    layer: identity
    title: A service refuses a request with 401
    pattern: /Invalid OpenStack (?:Identity|Nova|Cinder) credentials|Unauthorized \(HTTP 401\)|This server could not verify that you are authorized to access the document/
    hints: ['Invalid OpenStack ', Unauthorized (HTTP 401), could not verify that you are]
    says: a request is answered with 401
    symptom: Commands for one service fail with 401.
    meaning: 'If `openstack token issue` works, the service cannot check tokens: in its `[keystone_authtoken]` the password, project, domain or address (http or https, port) is wrong, or its user lacks the role admin. Else the openrc is wrong, or the clocks differ. If it fails only now and then, the controllers have different keys in /etc/keystone/fernet-keys.'
    now:
      - '`openstack token issue`; then the same with the values of `[keystone_authtoken]`'
      - '`openstack role add --project service --user SERVICE admin`; restart the service; its log says why'
    prevent: The accounts of services from one source.
    source: 'python-glanceclient: shell.py; https://github.com/openstack/devstack/pull/38'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Invalid OpenStack Identity credentials.
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] ERROR (Unauthorized): Unauthorized (HTTP 401) (Request-ID: req-1f)'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Invalid OpenStack release name

  - id: client.service-cannot-check
    severity: warning
    layer: identity
    title: A service answers 503 or 401, often because it cannot check tokens
    pattern: '/The server is currently unavailable\. Please try again at a later time(?!.{0,120}Keystone service is)|Unknown Error \(HTTP 503\)|HttpException: 401: Client Error/'
    hints: [server is currently unavailable, Unknown Error (HTTP 503), 'HttpException: 401']
    says: a service answers 503 or 401
    symptom: '`openstack token issue` works, the commands of one service do not.'
    meaning: In its `[keystone_authtoken]` the password, user, project, domain or `auth_url` is wrong (old guides have port 35357, now it is 5000), or its user was not made or has no role. Or the service does not reach Keystone, or does not trust its certificate (`cafile`). Behind HAProxy 503 also means that no server is up.
    now:
      - The log of that service at this second says which
      - 'Log in with the values of that section: `openstack token issue`. Refused: `openstack user set --password-prompt SERVICE`, to the password of the file'
      - '`openstack role add --project service --user SERVICE admin`; restart the service'
      - '`env | grep -i _proxy`: a web proxy answers 503 too; put the controller into `no_proxy`'
    prevent: Try each account when it is made.
    source: 'keystonemiddleware: auth_token/__init__.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Unknown Error (HTTP 503)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Unknown Error (HTTP 400)'

  - id: client.not-allowed
    severity: info
    layer: identity
    title: A user lacks a role
    pattern: '/You are not authorized to perform the requested action(?:: (?<what>[\w:]+))?|Policy doesn''t allow (?<other>\S+) to be performed/'
    hints: [You are not authorized to perform, Policy doesn't allow]
    says: a user may not do {what}{other}
    symptom: One action is refused (403).
    meaning: 'The user has no role for it in this project, or logged in to a project where the system is asked for. For identity:validate_token it is the user of a service that lacks the role service or admin. After an upgrade: `enforce_scope` and `enforce_new_defaults` are on, or the policy file is of the old release. Or the openrc names no project at all.'
    now:
      - '`openstack role assignment list --user USER --names`'
      - '`openstack role add --project PROJECT --user USER member`. The role admin, in any project, gives power over the whole cloud'
    prevent: Roles for groups in place of users.
    source: 'keystone manual: Role-based access control; oslo.policy'
    matches:
      - '2026-11-21T12:03:04.123456789Z You are not authorized to perform the requested action: identity:list_users. (HTTP 403)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z You are authorized

  - id: client.old-short-answer
    severity: warning
    layer: service
    title: An API refuses the client and says no more
    pattern: /HTTPInternalServerError \(HTTP 500\)|Request returned failure status:? \(?(?:401|500)|HTTPUnauthorized \(HTTP 401\)/
    hints: [HTTPInternalServerError (HTTP, Request returned failure status, HTTPUnauthorized (HTTP]
    says: an API refuses the client and says no more
    symptom: Commands of `glance` or `heat` fail, though Keystone gives a token.
    meaning: '401: `[keystone_authtoken]` of the service is wrong. 500: the database is not synced or not reached, or the directory of images belongs to root. Old Glance needs the same settings in glance-registry.conf, and that service running.'
    now:
      - '`glance --debug …`; give the logs of the API and of the registry to `hastack doctor`'
      - Compare `[keystone_authtoken]`, `[database]` and `[paste_deploy] flavor = keystone` in both files; `glance-manage db_sync`
    prevent: Check each service before the next is installed.
    source: 'glanceclient: exc.py, common/http.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] HTTPInternalServerError (HTTP 500)
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Request returned failure status: 401'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Account HEAD failed: http://ctl:8080/v1/AUTH_4f 401 Unauthorized'

  - id: client.swift-ring-wrong-port
    severity: critical
    layer: service
    title: A Swift ring points to the port of another kind of server
    pattern: '/Invalid path: \/(?<device>[\w.-]{1,60})\/\d{1,10}\/[A-Z]{2,20}_/'
    hints: ['Invalid path: /']
    says: a Swift ring has the wrong port for device {device}
    symptom: Account, container or object requests fail with 400 Bad Request.
    meaning: The proxy sends /DEVICE/PARTITION/ACCOUNT[/CONTAINER[/OBJECT]] to the address in the ring. The server there expects another number of path segments, so the account, container and object ports are mixed up.
    now:
      - Compare the ports that `swift-ring-builder account.builder` lists with `bind_port` in account-server.conf; likewise for container and object. The usual ports are 6202, 6201 and 6200
      - Correct `bind_port`, or correct the ring with `swift-ring-builder BUILDER set_info` and `write_ring` and copy it to every node. No rebalance is needed
    prevent: Generate the rings and the server configuration from the same list of ports.
    source: 'Swift: split_path in swift/common/utils; swift-ring-builder(1)'
    matches:
      - '2026-11-21T12:03:04.123456789Z Account GET failed: http://10.9.0.5:8080/v1/AUTH_demo?format=json 400 Bad Request   Invalid path: /d1/312/AUTH_demo'
      - '2026-11-21T12:03:04.123456789Z Container PUT failed: http://10.9.0.5:8080/v1/AUTH_demo/c 400 Bad Request   Invalid path: /sdb/77/AUTH_demo/c'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Invalid path: /v1/AUTH_demo'

  - id: client.swift-refused
    severity: warning
    layer: service
    title: Swift refuses a request
    pattern: '/(?:Account|Container) (?:HEAD|GET|PUT|POST) failed: \S{1,300} 40[13]\b/'
    hints:
      - Account HEAD failed
      - Account GET failed
      - Account POST failed
      - Container PUT failed
      - Container GET failed
      - Container HEAD failed
      - Container POST failed
    says: Swift answers 401 or 403
    symptom: '`swift stat` and the dashboard’s containers fail.'
    meaning: '401: the pipeline of the proxy lacks `authtoken keystoneauth`, or the account in `[filter:authtoken]` is wrong. 403: the user has none of the `operator_roles`, or the endpoint lacks `AUTH_%(project_id)s`. If Ceph RGW serves Swift, its own settings for Keystone count.'
    now:
      - 'proxy-server.conf: check the pipeline, `[filter:authtoken]` and `operator_roles`; restart the proxy'
      - '`openstack role add --project PROJECT --user USER ROLE`, with one of those roles'
      - 'RGW: check `rgw_keystone_url` and `rgw_keystone_accepted_roles`; an endpoint with AUTH_ needs `rgw_swift_account_in_url = true`'
    prevent: List `member` in operator_roles.
    source: 'swiftclient: client.py; devstack: lib/swift'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Account HEAD failed: http://ctl:8080/v1/AUTH_4f 401 Unauthorized'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Account GET failed: http://ctl:8080/v1/AUTH_4f?format=json 403 Forbidden'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Auth version 1.0 requires ST_AUTH, ST_USER, and ST_KEY environment variables to be set or overridden with -A, -U, or -K.

  - id: client.path-unknown
    severity: warning
    layer: service
    title: The service does not have the path that was asked
    pattern: '/The resource could not be found\.? \(HTTP 404\)|^(?:\[[^\]]{0,200}\] )?(?:ERROR:? (?:\(NotFound\): )?)?Not [Ff]ound \(HTTP 404\)|(?:404: Client Error|NotFoundException: 404)[^\n]{0,300}The resource could not be found|ClientException: 404 Not Found|^The resource could not be found\.$/'
    hints: [resource could not be found, ound (HTTP 404), 'ClientException: 404 Not']
    says: a request is answered with 404 for its path
    symptom: All commands of one kind fail with 404.
    meaning: 'The endpoint or `OS_AUTH_URL` has a wrong path: /v2.0 of Keystone is gone since Queens, Nova needs /v2.1, Cinder /v3, Neutron and Glance none. With Neutron: the plugin for it (`router`, `qos`, `trunk`) is not in `service_plugins`. An openrc with line ends of Windows does the same. If only one object gives it, that object is gone.'
    now:
      - '`openstack --debug …` shows the URL; compare `openstack endpoint list`'
      - '`export OS_AUTH_URL=http://VIP:5000/v3 OS_IDENTITY_API_VERSION=3`'
      - '`openstack extension list --network`'
    prevent: Endpoints as the install guide of the release has them.
    source: https://github.com/bilelmsekni/OpenStack-Grizzly-Install-Guide/issues/45
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Authorization Failed: The resource could not be found. (HTTP 404)'
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Not Found (HTTP 404)
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] ResourceNotFound: 404: Client Error for url: http://vip:9696/v3/projects, The resource could not be found.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Flavor 7 could not be found. (HTTP 404)

  - id: client.method-not-allowed
    severity: info
    layer: service
    title: The address does not take this kind of request
    pattern: /405 Method Not Allowed.{0,200}HTTP 405|The method is not allowed for the requested URL/
    hints: [405 Method Not Allowed, method is not allowed for the requested]
    says: the address does not take this kind of request
    symptom: The request ends with 405.
    meaning: 'The path is cut short: a token is asked for by POST at /v3/auth/tokens. Or the endpoint has a wrong version or the port of another service.'
    now:
      - '`openstack --debug …` shows method and URL; compare `openstack endpoint list`'
    prevent: Take addresses from the catalog.
    source: 'webob: exc.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 405 Method Not Allowed (HTTP 405)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] This request was rate-limited. (HTTP 429)

  - id: client.rate-limited
    severity: warning
    layer: service
    title: An API limits how often it is asked
    pattern: /This request was rate-limited/
    hints: [This request was rate-limited]
    says: an API limits how often it is asked
    symptom: Requests end with 413 or 429 for a while.
    meaning: The filter `ratelimit` of old releases counts the requests of each user.
    now:
      - Ask less often; or take `ratelimit` out of the pipeline in api-paste.ini, and restart the API
    prevent: Limit at the load balancer.
    source: 'nova: nova/api/openstack/compute/limits.py of 2014.1'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] This request was rate-limited. (HTTP 429)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Malformed request body (HTTP 400)

  - id: client.body-not-json
    severity: info
    layer: service
    title: An API cannot read the body of a request
    pattern: /Malformed request body|Malformed JSON in request body|Unsupported Content-Type\b.{0,40}(?:400|415)/
    hints: [Malformed request body, Malformed JSON in request body, Unsupported Content-Type]
    says: an API cannot read the body of a request
    symptom: A request made by hand ends with 400.
    meaning: 'The shell took the quotes, the outer key (as `server`) is missing, or `Content-Type: application/json` is not sent.'
    now:
      - '`python3 -m json.tool FILE`; `curl -H "Content-Type: application/json" -d @FILE URL`; `openstack --debug` shows a right request'
    prevent: Send bodies from files.
    source: 'nova: nova/exception.py; glance: glance/common/wsgi.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Malformed request body (HTTP 400)
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AttributeError: 'Client' object has no attribute 'images'"

  - id: client.server-fault
    severity: warning
    layer: service
    title: A service failed on the request, and only its log says why
    pattern: '/The server has either erred or is incapable|An unexpected error prevented the server from fulfilling|Request Failed: internal server error|(?:Internal ?Server ?Error|Unknown Error) \(HTTP 500\)|HttpException: 500/'
    hints:
      - has either erred
      - 'Request Failed: internal server'
      - prevented the server from ful
      - Error (HTTP 500)
      - 'HttpException: 500'
    says: a request is answered with 500
    symptom: Commands fail with 500.
    meaning: 'Most often the service cannot use its database: `[database] connection` or its password is wrong, or `db sync` never ran. Else it cannot reach RabbitMQ or another service (Glance at `my_ip`, Keystone), or may not read its keys, files or log. With Galera: the cluster has no primary component.'
    now:
      - '`grep -r REQUEST-ID /var/log/SERVICE /var/log/apache2 /var/log/httpd`, and give that log to `hastack doctor`'
      - '`openstack --debug …` shows which service answered'
      - 'Keystone: `keystone-manage db_sync`, on a new cloud `fernet_setup --keystone-user keystone --keystone-group keystone`; /etc/keystone/fernet-keys must belong to keystone'
    prevent: A check of each API that reads from its database.
    source: 'keystone: exception.py; https://github.com/AJNOURI/COA/issues/12; https://github.com/AJNOURI/COA/issues/7'
    general: kind
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] An unexpected error prevented the server from fulfilling your request. (HTTP 500)
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] The server has either erred or is incapable of performing the requested operation. (HTTP 500)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Bad Request (HTTP 400)

  - id: client.unexpected-error
    vague: true
    severity: warning
    layer: service
    title: An API failed on a request
    pattern: /Unexpected API Error\..*<(?:class|type) '(?:\w+\.)*(?<what>\w+)'>|Unexpected API Error\. Please report this|<class '(?:\w{1,40}\.){0,6}(?<kind>\w{1,80})'> \(HTTP 500\)|<type 'exceptions\.\w{1,40}'> \(HTTP 500\)/
    hints: [<type 'exceptions., "'> (HTTP 500)", Unexpected API Error]
    says: 'an API answers 500: {what}{kind}'
    symptom: The request ends with 500.
    meaning: 'The class tells where to look. DBConnectionError, OperationalError, DBError: the database (password, grants, or its limits of connections and open files). ProgrammingError: `nova-manage api_db sync` or `db sync` did not run. MessagingTimeout: no nova-conductor or RabbitMQ. Unauthorized, BadRequest, DiscoveryFailure: the account or `auth_url` that nova.conf has for Neutron, Glance, Cinder or Placement. ConnectionFailed, EndpointNotFound: that service or its address in the catalogue. InternalServerError of neutronclient: the log of neutron-server has the fault. NoSuchOptError: a `$` in a value, or packages of two releases.'
    now:
      - '`grep REQ-ID /var/log/nova/nova-api.log`: the traceback names the service that was asked'
      - 'Unauthorized: `username`, `password`, `project_name` and the domains in the section of that service'
      - 'ProgrammingError, or a missing table or column: `nova-manage api_db sync; nova-manage db sync`'
      - 'DiscoveryFailure, NotFound: `auth_url` in [neutron] or [placement], or `[glance] api_servers`, has an old port or path'
    prevent: One set of log-in settings, written by a tool.
    source: 'nova: nova/api/openstack/wsgi.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z <type 'exceptions.KeyError'> (HTTP 500)
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] <class 'oslo_db.exception.DBConnectionError'> (HTTP 500)
      - 2026-11-21T12:03:04.123456789Z Unexpected API Error. Please report this. <class 'oslo_db.exception.DBConnectionError'> (HTTP 500)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Unexpected answer (HTTP 500)

  - id: client.unavailable
    severity: warning
    layer: proxy
    title: An API, or the proxy before it, cannot serve a request
    pattern: '/(?:Service Unavailable|Bad Gateway|Gateway Time-?out|Unknown Error(?= \(HTTP 50[24])) \(HTTP (?<code>50[234])\)|No server is available to handle this request|HttpException: 50[234]: Server Error/'
    hints:
      - Unknown Error (HTTP 50
      - 'HttpException: 50'
      - Unavailable (HTTP 503)
      - Gateway (HTTP 502)
      - (HTTP 504)
      - No server is available to handle
    says: a request is answered with {code}
    symptom: The part of the cloud that was asked is down.
    meaning: 'HAProxy answers in place of the service. 503: none of its servers passes the check; or the service itself cannot log in to Keystone ([keystone_authtoken]). 502: the server broke off. 504: it took longer than `timeout server`.'
    now:
      - '`echo "show stat" | socat stdio /run/haproxy/admin.sock | grep DOWN`: which, and what the check says'
      - 'On the controllers: `systemctl status` of that API; `ss -ltnp | grep PORT`: does it listen where the proxy asks?'
      - '"The server is currently unavailable" comes from the API itself: check `auth_url`, `username` and `password` in its [keystone_authtoken], and that this user has its role in the project service'
    prevent: Watch the number of servers that are up, not only the address.
    source: 'HAProxy: src/http.c, http_err_msgs'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] HttpException: 503: Server Error for url: http://vip:8774/v2.1/flavors'
      - 2026-11-21T12:03:04.123456789Z Service Unavailable (HTTP 503)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Not found (HTTP 404)

  - id: client.connection-dropped
    severity: warning
    layer: service
    title: The other side closes the connection without an answer
    pattern: /BadStatusLine\(|Remote end closed connection without response/
    hints: [BadStatusLine(, Remote end closed connection]
    says: the other side closes the connection without an answer
    symptom: Single requests fail, or all to one address.
    meaning: 'If it always fails: http:// is sent to a port with TLS, a proxy in mode tcp has no server, or the worker crashes. If it fails after a fixed time: a time-out of the proxy is shorter than the request. If it fails now and then: the server closed an idle connection just as it was used again.'
    now:
      - '`curl -v URL`, and the same with https://; correct the endpoint or `auth_url`; put the host into `no_proxy`'
      - Read the log of the called service at that second; `dmesg` shows workers killed for lack of memory
      - 'HAProxy: `show stat`; raise `timeout client` and `timeout server`'
      - 'uWSGI: `add-header = Connection: close`; Apache: `KeepAlive Off`'
    prevent: Let clients give up idle connections before servers do.
    source: 'devstack: lib/apache (Connection: close); urllib3: connectionpool.py'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] BadStatusLine("''")
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ('Connection aborted.', RemoteDisconnected('Remote end closed connection without response'))
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 405 Method Not Allowed (HTTP 405)

  - id: client.answer-not-json
    severity: warning
    layer: identity
    title: A client does not get the answer of an API
    pattern: '/Invalid Response - Bad version data returned|^(?:ERROR:? (?:\(\w{1,20}\): )?)?(?:Expecting value: line 1 column 1 \(char 0\)|No JSON object could be decoded|Method Not Allowed \(HTTP 405\))$|The requested URL \/(?:identity\/)?v[23][\w./]{0,40} was not found/'
    hints:
      - Bad version data returned
      - line 1 column 1 (char 0)
      - No JSON object could be decoded
      - Method Not Allowed (HTTP 405)
      - The requested URL /v
      - The requested URL /identity
    says: the answer is not that of an API
    symptom: Commands end with an error of JSON, 404 or 405.
    meaning: '`OS_AUTH_URL` or an endpoint lacks its port, so that the dashboard or the default page answers; the site of Keystone is not enabled in Apache; or `http_proxy` leads to a proxy.'
    now:
      - '`curl -i URL` must give JSON: http://HOST:5000/v3, in DevStack http://HOST/identity'
      - '`apachectl -S`; `env | grep -i _proxy`; `openstack --debug …` shows the address'
    prevent: Download the openrc from the dashboard.
    source: 'keystoneauth: keystoneauth1/discover.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Expecting value: line 1 column 1 (char 0)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: rule 4: Expecting value: line 1 column 1 (char 0) in a.json'

  - id: client.bare-forbidden
    vague: true
    severity: warning
    layer: service
    title: A request is forbidden, without a reason
    pattern: '/Forbidden: Forbidden \(HTTP 403\)|^Forbidden \(HTTP 403\)/'
    hints: [Forbidden (HTTP 403)]
    says: a request is answered with a bare 403
    symptom: The command fails, also for an administrator.
    meaning: 'A policy would name its rule: likely the web server or a proxy answers. From `nova-status upgrade check`: the site of Placement in Apache lacks `<Directory /usr/bin> Require all granted </Directory>`. Else `http_proxy` is set, and `no_proxy` lacks the cloud.'
    now:
      - Look for "client denied by server configuration" in the error log of Apache; `env | grep -i proxy`
    prevent: Ask each endpoint with curl after it is set up.
    source: 'reports of operators; Apache: mod_authz_core'
    matches:
      - '2026-11-21T12:03:04.123456789Z Forbidden: Forbidden (HTTP 403)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Forbidden: Quota is used up (HTTP 403)'
