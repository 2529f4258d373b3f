# OpenStack services finding, reaching and logging in to each other.

signatures:
  - id: service.log-in-incomplete
    severity: warning
    layer: service
    title: A service lacks a part of its log-in to another one
    pattern: '/Auth plugin requires parameters which were not given: (?<what>[^\n]{1,100})|MissingRequiredOptions: (?<other>(?!Auth plugin)[^\n]{1,100})/'
    hints: [requires parameters which were not given, MissingRequiredOptions]
    says: a section with a log-in lacks {what}{other}
    symptom: The service does not start, or cannot ask the other one.
    meaning: 'From the command `openstack`: no openrc was read in this shell, or sudo dropped its variables. From a service: the option is missing in the section that is read: [keystone_authtoken], [placement], [neutron], [cinder], [service_user] … A later file of its configuration directory may override it.'
    now:
      - 'In a shell: `. admin-openrc` or `export OS_CLOUD=NAME`, and no sudo'
      - The traceback names the section or the module that asks
      - Each of them needs `auth_type = password`, `auth_url`, `username`, `password`, `project_name`, `user_domain_name`, `project_domain_name`
    prevent: The same block in each section.
    source: 'keystoneauth: keystoneauth1/exceptions/auth_plugins.py'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] MissingRequiredOptions: Auth plugin requires parameters which were not given: auth_url'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Auth plugin: password'

  - id: service.no-log-in-kind
    severity: critical
    layer: identity
    title: A service or client has no auth_type to log in with
    pattern: /An auth plugin is required to determine endpoint URL|MissingAuthPlugin|no auth_type/i
    hints: [An auth plugin is required, MissingAuthPlugin, auth_type]
    says: a log-in has no auth_type
    symptom: It cannot ask the other service.
    meaning: 'The credentials for the service that is asked are missing, or stand in another section than the one that is read. For a command: the openrc file was not read.'
    now:
      - 'The traceback names the module: neutron → [neutron], placement → [placement], cinder → [cinder] or [service_user], ironic → [ironic]'
      - '`auth_type = password`, `auth_url`, `username`, `password`, `project_name`, both domains in that section'
    prevent: The same block in each section.
    source: 'keystoneauth: keystoneauth1/loading; oslo.db: options'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [req-0f0f1e1e admin] MissingAuthPlugin: An auth plugin is required to determine endpoint URL'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG nova [req-0f0f1e1e admin] neutron.auth_type = password

  - id: service.application-credential-unnamed
    severity: warning
    layer: identity
    title: A log-in by application credential names none
    pattern: /You must provide either an application credential ID or an application credential name/
    hints: [must provide either an application credential ID]
    says: the log-in names no application credential
    symptom: The service does not start, or the command fails.
    meaning: '`auth_type` is v3applicationcredential, and the rest is still that of a log-in by password.'
    now:
      - Write `application_credential_id` and `application_credential_secret`, and remove the project; or `auth_type = password`
    prevent: Change the whole block at once.
    source: 'keystoneauth: loading/_plugins/identity/v3.py; seen with Glance 30.0.0'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: You must provide either an application credential ID or an application credential name and user.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Created application credential ID 0f0f

  - id: service.endpoint-missing
    severity: warning
    layer: identity
    title: The catalogue has no address for a service
    pattern: '/EndpointNotFound(?!: (?:\w+|\[[\w'', ]{1,60}\]) endpoint for)|(?:public|internal|admin)(?:URL)?(?:''\])? endpoint for (?<service>[\w-]+) service(?: named [\w-]{1,60})?(?: in (?<region>\S+) region)? not found|[Cc]ould not find (?:the )?requested endpoint|EmptyCatalog|The service catalog is empty/'
    hints:
      - ' service named '
      - service catalog is empty
      - EndpointNotFound
      - ' service not found'
      - region not found
      - requested endpoint
      - EmptyCatalog
    says: an endpoint is missing ({service}{region})
    symptom: 'One service does not find another: instances, volumes or networks fail.'
    meaning: 'The endpoint was never made, is of another region, interface or service type than is asked for, or is disabled. `volumev2` is gone since Xena: the client has to ask for version 3. An empty catalog: the log-in names no project. Right after "openstack …": `OS_AUTH_URL` lacks http:// or has curly quotes.'
    now:
      - '"named NAME": the service has another name than the middle of `catalog_info` (TYPE:NAME:INTERFACE) says'
      - '`openstack endpoint list --service NAME`: interface and region'
      - Compare with `region_name` and `valid_interfaces` (or os_region_name) in the section of the service that asks
      - 'None is listed: `openstack endpoint create --region RegionOne TYPE public URL`, likewise internal and admin. A service that was made twice: delete the one without endpoints'
      - 'An empty catalog: set OS_PROJECT_NAME and OS_PROJECT_DOMAIN_NAME'
    prevent: 'One name of the region in all files: `RegionOne` is the default of some, not of all.'
    source: 'keystoneauth1: exceptions/catalog.py; gophercloud: errors.go'
    matches:
      - "2026-11-21 04:18:49.298 7478 CRITICAL nova [-] Unhandled error: keystoneauth1.exceptions.catalog.EndpointNotFound: ['internal'] endpoint for placement service in regionTwo region not found"
      - '2026-11-21T12:03:04.123456789Z keystoneauth1.exceptions.catalog.EndpointNotFound: publicURL endpoint for compute service named nova not found'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The service catalog is empty.
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] EndpointNotFound: internal endpoint for volumev3 service in RegionTwo region not found'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] found the internal endpoint for volumev3

  - id: service.discovery-failed
    severity: warning
    layer: service
    title: A service or client cannot use the address of an API
    pattern: /Failed to contact the endpoint at (?<url>\S+) for discovery|Request to (?<slow>https?:\/\/\S+) timed out|SSL exception connecting to (?<tls>https?:\/\/\S+?):|Unable to find a version discovery document/
    hints:
      - version discovery document
      - Failed to contact the endpoint
      - Request to http
      - SSL exception connecting to
    says: a call to {url}{slow}{tls} fails
    symptom: What needs both services is slow or fails.
    meaning: 'The API is down or overloaded, a firewall drops the packets, or the address is one that this host cannot reach (a public one). Or the endpoint in the catalogue has a wrong host or port. SSL exception: its certificate is not trusted here, or the address says https and the port speaks http.'
    now:
      - '`curl -i URL` from this host'
      - '`openstack endpoint list`; `valid_interfaces = internal` in the section of that service'
      - 'Certificate: `cafile` in that section, `OS_CACERT` for the client. With `http_proxy` set, put the address into `no_proxy`'
    prevent: Services speak to each other at internal addresses.
    source: 'keystoneauth: keystoneauth1/discover.py, session.py'
    audit: [OS14]
    matches:
      - 2026-11-21 04:17:11.145 16928 WARNING keystoneauth.discover [-] Failed to contact the endpoint at https://10.10.10.10:9293 for discovery. Fallback to using that endpoint as the base url.
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] DiscoveryFailure: Unable to find a version discovery document at http://vip:8778, the service is unavailable or misconfigured.'
      - 2026-11-21 12:03:04.123 7 WARNING keystoneauth [req-1 - - - - -] Failed to contact the endpoint at http://10.0.0.1:8778/ for discovery. Fallback to using that endpoint as the base url.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING keystoneauth [req-1 - - - - -] The endpoint answers

  - id: service.url-malformed
    severity: warning
    layer: service
    title: An address in the settings is no URL
    pattern: "/Invalid URL u?'(?<url>[^']{0,200})': No (?:schem[ae]|host) supplied|No connection adapters were found for u?'(?<other>[^']{1,200})'/"
    hints: ['Invalid URL ', No connection adapters]
    says: '{url}{other} is no URL'
    symptom: Every call of that service fails.
    meaning: http:// is missing, or the value has quotes or a comment behind it. If it begins with None, the option is not set at all. It may also be an endpoint of the catalog.
    now:
      - '`openstack endpoint list`; `grep -rn -e _url -e _uri -e api_servers /etc/SERVICE`; `env | grep OS_AUTH_URL`'
    prevent: Whole URLs everywhere.
    source: 'requests: models.py, sessions.py'
    audit: [OS89]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] MissingSchema: Invalid URL 'None/v3/auth/tokens': No schema supplied."
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] InvalidSchema: No connection adapters were found for 'vip:9292/v2/images'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Valid URL 'http://vip:5000'

  - id: service.image-server-without-scheme
    severity: info
    layer: service
    title: The address of Glance in nova.conf lacks http://
    pattern: /No protocol specified in for api_server '(?:http:\/\/)?(?<server>[^']{1,200})'/
    hints: [No protocol specified in for]
    says: api_servers has {server} without http://; Nova adds it and goes on
    symptom: None, if Glance speaks plain HTTP at that address.
    meaning: '`api_servers` in [glance] is no whole URL. The line shows the address as Nova has completed it.'
    now:
      - Write `api_servers = http://HOST:9292` in [glance], or remove the option so that the catalog is used
    prevent: Whole URLs everywhere.
    source: 'Nova: image/glance.py of older releases'
    audit: [OS89]
    matches:
      - 2026-11-21 12:03:04.123 7 WARNING nova.image.glance [-] No protocol specified in for api_server 'http://192.0.2.10:9292', please update
    nearMisses:
      - 2026-11-21 12:03:04.123 7 DEBUG nova [-] glance.api_servers = ['http://192.0.2.10:9292']

  - id: service.name-unknown
    severity: critical
    layer: network
    title: A host name cannot be resolved
    pattern: /(?:ConnectionPool\(host=u?'(?<called>[\w.-]{1,120})'.{0,600}?)?(?:gaierror|socket\.error|Errno).{0,12}(?:Name or service not known|Temporary failure in name resolution|No address associated with hostname)|Failed to resolve '(?<peer>[^']+)'/
    hints:
      - Name or service not known
      - Temporary failure in name
      - No address associated with
      - Failed to resolve '
    programs: <<openstack.openstack>>
    says: the name {peer}{called} cannot be resolved
    symptom: 'What needs that host fails: a database, messages or another service, for example.'
    meaning: 'The name is neither in /etc/hosts nor in DNS, or the DNS server is away. Often it is `controller` from the install guide, in a file or in the endpoints of Keystone. A password with @, / or # in a URL can also be taken for the host.'
    now:
      - '`getent hosts NAME`; `cat /etc/resolv.conf`; for a service in a container, inside it'
      - 'Add the name to /etc/hosts on every host, or correct it: `grep -rn NAME /etc/SERVICE`, `openstack endpoint list`'
      - In `connection` and `transport_url` write such signs of a password as %40, %2F and %23
    prevent: 'Addresses of the control plane in /etc/hosts: it must work without DNS.'
    source: getaddrinfo(3)
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo.messaging._drivers.impl_rabbit [None req-0f0f1e1e admin] Connection failed: [Errno -2] Name or service not known (retrying in 2.0 seconds): socket.gaierror: [Errno -2] Name or service not known'
      - "2026-11-21T12:03:04.123456789Z HTTPConnectionPool(host='controller', port=5000): Max retries exceeded with url: /v3 (Caused by NewConnectionError('Failed to establish a new connection: [Errno -2] Name or service not known',))"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] name ctl1 resolved

  - id: service.peer-on-loopback
    severity: critical
    layer: service
    title: A service or client does not reach an API on its own host
    pattern: '/(?:Unable to establish connection to|Error finding address for) https?:\/\/(?<peer>(?:127\.[\d.]{5,11}|localhost|\[::1\])(?::\d+|(?=\/)))|ConnectionPool\(host=''(?<host>127\.[\d.]{5,11}|localhost|::1)'', port=(?:5000|35357|8004|877[468]|9292|9311|9696|9876)\): Max retries exceeded/'
    hints: [Unable to establish connection to, Error finding address for, ConnectionPool(host=]
    audit: [OS14]
    says: a call to an API at {peer}{host} fails
    symptom: What needs that API fails on this host.
    meaning: 'The address is a default or an example: the section for the other service is missing or not in effect in the file of the caller, or the catalogue holds this address. Where all runs on one host, the API is down.'
    now:
      - 'In the file of the caller on this host (nova.conf for Nova), the section of the port: 9696 [neutron], 9292 [glance], 8776 [cinder], 8778 [placement], 8774 [nova], 5000 [keystone_authtoken]'
      - 'Write the floating address in `auth_url`, and in `endpoint_override` if it is set (old releases: `url`, `api_servers`); restart the caller'
      - '`openstack endpoint list` shows no 127.0.0.1 or localhost; one host for all: `ss -ltnp | grep PORT`'
      - 'The file is right: was the service restarted after the change?'
    prevent: The same sections on controllers and compute hosts; endpoints at the floating address.
    source: 'keystoneauth: keystoneauth1/session.py'
    matches:
      - 2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] Unable to establish connection to http://127.0.0.1:9696/v2.0/networks
      - 2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] Unable to establish connection to http://localhost/identity/v3
      - "2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] HTTPConnectionPool(host='localhost', port=8778): Max retries exceeded with url: /"
    nearMisses:
      - 2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] Unable to establish connection to http://localhost-vip:9696/v2.0
      - "2026-11-21 12:03:04.123 9 ERROR nova.compute.manager [-] HTTPConnectionPool(host='localhost', port=9090): Max retries exceeded with url: /"

  - id: service.peer-silent
    vague: true
    severity: critical
    layer: service
    title: A service or client does not reach an API
    # Keystone and the loopback address have signatures of their own. What is tried again has not failed yet.
    pattern: /^(?!.*Retrying in [\d.]+s).*?Unable to establish connection to https?:\/\/(?![^/\s]*:(?:5000|35357)\b|[\w.-]{1,80}\/identity\b|(?:127\.[\d.]{5,11}|localhost|\[::1\])[:/])(?<peer>[^/\s]+)|Connection to (?:neutron|quantum) failed/
    hints: [Connection to neutron failed, Connection to quantum failed, Unable to establish connection to]
    says: 'a call to an API fails: {peer}'
    ends: silence
    symptom: What needs that API fails.
    meaning: Likely the API is down, a firewall or proxy is in the way, or its address in the catalogue is wrong (name, port, http or https). 9696 Neutron, 8774 Nova, 8778 Placement, 9292 Glance, 8776 Cinder, 9876 Octavia, 8004 Heat.
    now:
      - '`curl -i URL` from this host; `openstack endpoint list --interface internal`'
      - 'On the controllers: `ss -ltnp | grep PORT`; behind HAProxy: is a server up?'
      - 'It listens and is not reached: `getent hosts NAME` on this host, and the firewall for that port. It does not listen: the log of that API says why'
      - '"Remote end closed connection": the API crashed or was restarted: its own log'
    prevent: Endpoints at the floating address; `valid_interfaces = internal`.
    source: 'keystoneauth: keystoneauth1/session.py'
    audit: [OS14]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Connection to neutron failed: Maximum attempts reached'
      - '2026-11-21 12:03:04.123 4711 ERROR nova [req-0f0f1e1e admin] Unable to establish connection to http://vip:9696/v2.0/networks: Connection aborted.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova [req-0f0f1e1e admin] Unable to establish connection to http://vip:5000/v3/auth/tokens: Connection aborted.'
      - '2026-11-21 12:03:04.123 4711 WARNING nova [req-0f0f1e1e admin] Failure: Unable to establish connection to http://vip:8778/: Connection aborted. Retrying in 0.5s.1 retries left'
      - 2026-11-21 12:03:04.123 4711 ERROR nova [req-0f0f1e1e admin] Unable to establish connection to http://127.0.0.1:9696/v2.0/networks

  - id: service.through-proxy
    severity: warning
    layer: network
    title: A call is sent to a web proxy and fails
    pattern: '/ProxyError\(''(?:Cannot|Unable to) connect to proxy|Tunnel connection failed: (?<status>\d{3})/'
    hints: [ProxyError(', 'Tunnel connection failed: ']
    says: a call goes through a web proxy and fails ({status})
    symptom: Commands hang, or fail with 403, 502 or 503.
    meaning: '`http_proxy` or `https_proxy` is set for this shell or service, and `no_proxy` lacks the names and addresses of the cloud.'
    now:
      - '`env | grep -i _proxy`; add the VIP and every host to `no_proxy`'
    prevent: Give the proxy to the package manager only.
    source: 'urllib3: connectionpool.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Max retries exceeded with url: /v3 (Caused by ProxyError('Cannot connect to proxy.', timeout))"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Connected to proxy

  - id: service.ca-file-missing
    severity: critical
    layer: service
    title: A certificate file that the settings name is not found
    pattern: '/Could not find (?:a suitable TLS CA certificate bundle|the TLS (?:certificate|key) file), invalid path: (?<file>\S{1,200})/'
    hints: [', invalid path: ']
    says: '{file} is not found'
    symptom: Calls by https that use this file fail.
    meaning: '`cafile`, `OS_CACERT` or, in Octavia, `client_cert` and `server_ca` name a path that this host or container lacks, or that its user may not enter.'
    now:
      - '`sudo -u USER ls -l FILE`, inside the container if there is one'
    prevent: Copy certificates to all hosts with the settings.
    source: 'requests: adapters.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] OSError: Could not find a suitable TLS CA certificate bundle, invalid path: /etc/ssl/cloud.pem'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Using CA bundle /etc/ssl/cloud.pem
