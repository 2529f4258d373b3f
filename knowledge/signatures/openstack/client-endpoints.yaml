# OpenStack clients finding an endpoint and an API version.

signatures:
  - id: client.old-no-catalog
    severity: warning
    layer: service
    title: The client keystone has no catalog
    pattern: /configured to run without a service catalog|object has no attribute 'auth_tenant_id'|Current authorization does not have a known management url/
    hints:
      - configured to run without a service catalog
      - object has no attribute 'auth_tenant_id'
      - Current authorization does not have a known management url
    says: the client keystone has no catalog
    symptom: '`token-get`, `catalog` and the like fail.'
    meaning: 'With `OS_SERVICE_TOKEN` and `OS_SERVICE_ENDPOINT` it does not log in at all. Without them: no tenant is named, or Keystone has no endpoint of its own.'
    now:
      - '`unset OS_SERVICE_TOKEN OS_SERVICE_ENDPOINT SERVICE_TOKEN SERVICE_ENDPOINT`; set `OS_TENANT_NAME`'
      - '`keystone endpoint-list` must show an endpoint for the service of type identity'
    prevent: Use the token only for the first steps.
    source: 'python-keystoneclient 0.2.5: keystoneclient/v2_0/shell.py; python-keystoneclient 0.2.5: keystoneclient/client.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 'Client' object has no attribute 'auth_tenant_id'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Configuration error: Client configured to run without a service catalog. Run the client using --os-auth-url or OS_AUTH_URL, instead of --os-endpoint or OS_SERVICE_ENDPOINT, for example.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: Current authorization does not have a known management url'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] openstack server create: error: the following arguments are required: --flavor'

  - id: client.go-no-endpoint
    severity: warning
    layer: service
    title: A client written in Go finds no endpoint
    pattern: /No suitable endpoint could be found in the service catalog/
    hints: [No suitable endpoint could be found in the service catalog]
    says: a client finds no endpoint in the catalog
    symptom: The tool fails, though `openstack` works.
    meaning: '`region` is misspelt or missing, the service has no endpoint of that interface, or it wants another type (`volumev3`, `load-balancer`). Without a project the catalog is empty.'
    now:
      - '`openstack catalog list`: type, region and interface; write region and project into the settings of the tool'
    prevent: Let the tool read the same clouds.yaml.
    source: 'gophercloud: errors.go'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No suitable endpoint could be found in the service catalog.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: One of 'auth_url' or 'cloud' must be specified"

  - id: client.interface-word
    severity: warning
    layer: service
    title: The kind of endpoint is written wrongly
    pattern: '/argument --os-interface: invalid choice|is not a valid value for valid_interfaces|interface and valid_interfaces are mutually exclusive/'
    hints:
      - 'argument --os-interface: invalid choice'
      - is not a valid value for valid_interfaces
      - interface and valid_interfaces are mutually exclusive
    says: the kind of endpoint is written wrongly
    symptom: The command stops, or a service cannot call another one.
    meaning: It is public, internal or admin, without URL behind it. In the file of a service `valid_interfaces` replaces `interface`.
    now:
      - '`valid_interfaces = internal` in that section; remove `interface`; restart the service'
    prevent: Compare with the sample file after an upgrade.
    source: 'keystoneauth: keystoneauth1/loading/adapter.py; python-openstackclient of 2025.1, run'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 'publicURL' is not a valid value for valid_interfaces. Valid values are public, internal or admin
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] openstack: error: argument --os-interface: invalid choice: 'publicURL'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Service 'volume' is disabled because its configuration could not be loaded.

  - id: client.service-switched-off
    severity: warning
    layer: service
    title: The SDK has no settings for a service
    pattern: /is disabled because its configuration could not be loaded/
    hints: [is disabled because its configuration could not be loaded]
    says: the SDK has no settings for a service
    symptom: Calls to that service fail.
    meaning: 'The section for it is missing or faulty in the file of the caller, or `has_SERVICE: false` stands in clouds.yaml.'
    now:
      - Read the rest of the message; add the section with `auth_type`, `auth_url` and the account; restart the service
    prevent: Compare with the sample file after an upgrade.
    source: 'openstacksdk: openstack/service_description.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Service 'volume' is disabled because its configuration could not be loaded.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] BadStatusLine("''")

  - id: client.endpoint-on-loopback
    severity: warning
    layer: service
    title: The catalog sends clients to their own host
    pattern: '/\| (?:public|internal|admin) {1,12}\| https?:\/\/(?<address>localhost|127\.0\.[01]\.1|0\.0\.0\.0)[:/]|\b(?:publicURL|publicurl|public): https?:\/\/(?:localhost|127\.0\.0\.1):(?:5000|8774|8776|9292|9696)/'
    hints:
      - '| http://localhost'
      - '| https://localhost'
      - '| http://127.0.'
      - '| https://127.0.'
      - '| http://0.0.0.0'
      - '| https://0.0.0.0'
      - 'public: http'
      - 'publicURL: http'
      - 'publicurl: http'
    says: the catalog sends clients to their own host
    symptom: Commands work on the controller, and fail from every other host.
    meaning: After the log-in a client calls the addresses of the catalog, whatever `OS_AUTH_URL` says.
    now:
      - '`openstack endpoint set --url http://VIP:PORT/PATH ID` for each; restart the services, which keep the old catalog'
    prevent: Register a name that all hosts resolve.
    source: 'python-openstackclient: openstackclient/identity/v3/endpoint.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 4f2a | RegionOne | glance | image | True | public | http://127.0.0.1:9292 |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 4f2a | RegionOne | glance | image | True | public | http://10.0.0.9:9292 |

  - id: client.endpoint-port-of-another
    severity: warning
    layer: service
    title: An endpoint has the port of another service
    pattern: /\| (?<type>compute(?= .{0,140}:(?:8776|8778|9292|9696|5000))|image(?= .{0,140}:(?:877[468]|9696|9191|5000))|network(?= .{0,140}:(?:877[468]|9292|5000))|placement(?= .{0,140}:(?:877[46]|9292|9696|5000))|volumev[23](?= .{0,140}:(?:877[48]|9292|9696|5000))|orchestration(?= .{0,140}:8000)|cloudformation(?= .{0,140}:8004)) {1,20}\| True {1,6}\| (?:public|internal|admin) /
    hints: ['| True ']
    says: an endpoint of {type} has the port of another service
    symptom: Calls to this service end with 404, 300 or an answer that the client cannot read.
    meaning: The `endpoint create` command of another service was copied with its port. The usual ports are Nova 8774, Cinder 8776, Placement 8778, Glance 9292, Neutron 9696, Heat 8004 and its cloudformation 8000.
    now:
      - '`openstack endpoint set --url URL ID`; restart the services that call it'
    prevent: Read `openstack endpoint list` after each service.
    source: 'devstack: lib/nova, lib/cinder, lib/glance'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 4f2a | RegionOne | placement | placement | True    | internal | http://ctl:8774 |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 4f2a | RegionOne | placement | placement | True    | internal | http://ctl:8778 |

  - id: client.endpoint-path-wrong
    severity: warning
    layer: service
    title: An endpoint has a path that does not fit its service
    pattern: /\| volumev3 {1,20}\| True .{0,120}\/v[12]\/|\| (?:compute|volumev[23]|orchestration) {1,20}\| True .{0,120}\/v[\d.]{1,3}\/(?:[%$]\((?:tenant|project)_id\)(?!s)|[%$]\\\(|s {1,80}\|)|\| compute {1,20}\| True .{0,120}:8774\/? {1,80}\|/
    hints: ['| True ']
    says: an endpoint has a path that does not fit its service
    symptom: Calls to this service end with 404 or 400, or it is missing in the catalog.
    meaning: The version is wrong or missing (volumev3 has /v3, compute /v2.1), or the shell changed the placeholder, which is `%(project_id)s`.
    now:
      - "`openstack endpoint set --url 'http://HOST:8776/v3/%(project_id)s' ID`, in single quotes"
    prevent: Quote every URL.
    source: 'devstack: lib/cinder, lib/nova; keystone: keystone/common/utils.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 4f2a | RegionOne | cinderv3 | volumev3 | True | public | http://ctl:8776/v2/%(project_id)s |
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 4f2a | RegionOne | heat | orchestration | True | public | http://ctl:8004/v1/%(tenant_id) |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 4f2a | RegionOne | cinderv3 | volumev3 | True | public | http://ctl:8776/v3/%(project_id)s |

  - id: client.no-versions
    vague: true
    severity: critical
    layer: identity
    title: A client gets no version of Keystone from the address that was given
    pattern: '/Could not find versioned identity endpoints|Failed to discover available identity versions(?: when contacting (?<url>https?:\/\/\S{1,200})\. )?|Could not determine a suitable URL for the plugin/'
    hints:
      - determine a suitable URL for
      - Could not find versioned identity
      - Failed to discover available identity
    says: 'the client gets no version of Keystone from auth_url: {url}'
    ends: silence
    symptom: This client or service cannot log in.
    meaning: Likely nothing answers (Apache is down, the name does not resolve, a firewall or http_proxy is in the way); with https the certificate is not trusted, or the port speaks http; with http the port wants https; auth_url has a wrong port or path (35357 is gone; `/v3` missing or twice); or Keystone answers 500, for its database or a log or key that belongs to root.
    now:
      - '`curl -i AUTH_URL` (OS_AUTH_URL): 200 or 300 and JSON with versions'
      - 'No answer: `getent hosts NAME`; `systemctl status apache2` (httpd); `env | grep -i _proxy`; with https set OS_CACERT'
      - '500: the last error in the log of Keystone; often `[database] connection`, or `keystone-manage db_sync` or `fernet_setup` was left out'
      - Write it as `http://VIP:5000/v3`, in every section; the guide of Nova has `https://controller/identity` in [service_user]
    prevent: 'One auth_url for all: the floating address.'
    source: 'keystoneauth: keystoneauth1/identity/generic/base.py'
    matches:
      - "2026-11-21 04:12:04.682 22594 WARNING keystoneauth.identity.generic.base [-] Failed to discover available identity versions when contacting http://10.10.10.10:5000/v3. Attempting to parse version from URL.: keystoneauth1.exceptions.connection.ConnectFailure: Unable to establish connection to http://10.10.10.10:5000/v3: ('Connection aborted.', RemoteDisconnected('Remote end closed connection without response'))"
      - '2026-11-21 12:03:04.123 4711 ERROR nova [req-0f0f1e1e admin] DiscoveryFailure: Could not find versioned identity endpoints when attempting to authenticate'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 DEBUG keystoneauth [req-0f0f1e1e admin] Making authentication request to http://vip:5000/v3/auth/tokens

  - id: client.api-version
    severity: warning
    layer: service
    title: Client and service do not agree on the version of the API
    pattern: /Version (?<asked>[\d.]{1,6}) is not supported by the API\. Minimum is|--os-[\w-]{1,30}-api-version (?<needed>[\d.]{1,6}) or (?:greater|later) is required|Invalid (?:\w{1,20} )?client version '|API version is set to \d but you are accessing|exists but does not have any supported versions|Multiple Choices \(HTTP 300\)/
    hints:
      - is not supported by the API. Min
      - '-api-version '
      - client version '
      - but you are accessing
      - any supported versions
      - Multiple Choices (HTTP
    says: the version of the API does not fit ({asked}{needed})
    symptom: The command is refused.
    meaning: '`OS_*_API_VERSION` asks for a version that the other side lacks, or the option needs a higher one. Else the endpoint in the catalog has an old or no version in its path, or its root gives no list of versions (wrong port, proxy, Apache 403).'
    now:
      - '`env | grep API_VERSION`; `openstack versions show`; then for example `openstack --os-compute-api-version 2.N …`'
      - '`openstack endpoint list`, and `curl -i URL`: it must give JSON with versions'
    prevent: A client of the release of the cloud; endpoints renewed with each upgrade.
    source: 'cinder: exception.py; osc-lib: utils/__init__.py; openstacksdk: service_description.py; https://github.com/AJNOURI/COA/issues/7'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Version 2.90 is not supported by the API. Minimum is 2.1 and maximum is 2.79. (HTTP 406)
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] --os-compute-api-version 2.33 or greater is required to support the --limit option
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] The placement service for lab:RegionOne exists but does not have any supported versions.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] command: --os-compute-api-version 2.33 server list'

  - id: client.version-variable
    severity: warning
    layer: identity
    title: The client does not have the version of an API that is asked for
    pattern: '/\b(?<api>identity|image|network|compute|volume) version \S{1,12}\s{1,2}is not in supported versions|versions supported by client: \d|Ignoring domain related config \w{1,30} because identity API version is 2\.0/'
    hints:
      - is not in supported versions
      - versions supported by client
      - because identity API version is 2.0
    says: a version of an API does not fit the client or the log-in ({api})
    symptom: Commands fail, or the client says that they do not exist.
    meaning: An `OS_*_API_VERSION` of an old openrc is still set, or asks for more than this client has. If the version is among those listed, the openrc has the line ends of Windows.
    now:
      - '`env | grep _API_VERSION | cat -A`; with ^M: `sed -i ''s/\r$//'' OPENRC`, and read it again'
      - '`export OS_IDENTITY_API_VERSION=3`; unset the others'
    prevent: Set only the versions that a command needs.
    source: 'osc_lib: cli/client_config.py; openstackclient: shell.py; seen with python-openstackclient 7.4.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z identity version 3 is not in supported versions: 2, 2.0, 3'
      - '2026-11-21T12:03:04.123456789Z versions supported by client: 3.0 - 3.71'
      - 2026-11-21T12:03:04.123456789Z Ignoring domain related config user_domain_name because identity API version is 2.0
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z identity version 3 is in use

  - id: client.words-of-other-version
    severity: info
    layer: identity
    title: The command is written for another version of the API
    pattern: '/openstack (?<command>(?:endpoint|service|project|user|role) \w{1,10}): error: (?:unrecognized arguments|argument --publicurl is required|too few arguments|argument <interface>: invalid choice)/'
    hints:
      - ': error: unrecognized arguments'
      - --publicurl is required
      - ': error: too few arguments'
      - argument <interface>
    says: '`openstack {command}` refuses its arguments'
    symptom: The client prints its usage.
    meaning: '`--publicurl` and `--type` belong to version 2.0 of Keystone, `--domain` and one endpoint for each interface to version 3; old clients take 2.0 unless told otherwise. Or a dash, quote or backslash was copied from a web page.'
    now:
      - '`export OS_IDENTITY_API_VERSION=3`; `openstack endpoint create --region RegionOne SERVICE public URL`'
      - Type hyphens and quotes by hand
    prevent: Use the guide of the installed release.
    source: Keystone 2025.1 and its client, run with this mistake
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: openstack project create: error: unrecognized arguments: default x'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: openstack project create x'

  - id: client.image-option-of-version-one
    severity: info
    layer: service
    title: An option of the first Image API is gone
    pattern: /(?<option>--[\w-]{1,30}) was given, which is an Image v1 option/
    hints: [which is an Image v1 option]
    says: '{option} is of version 1 of the Image API'
    symptom: No image is made or changed.
    meaning: The command is from an old guide.
    now:
      - 'In place of `--location` or `--copy-from`: download the file and give `--file`, or `openstack image create --disk-format FORMAT NAME` and `openstack image import --method web-download --uri URL NAME`'
    prevent: Use the guide of the installed release.
    source: 'openstackclient: image/v2/image.py; seen with python-openstackclient 7.4.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: --location was given, which is an Image v1 option that is no longer supported in Image v2'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z --location was given twice

  - id: client.unverified
    severity: info
    layer: service
    title: A client does not check the certificate of the server
    pattern: '/InsecureRequestWarning: Unverified HTTPS request/'
    hints: ['InsecureRequestWarning: Unverified HTTPS request']
    says: a client does not check the certificate of the server
    symptom: None; this is not why a request fails.
    meaning: '`--insecure`, `verify: false` or `insecure = true` is set, so anybody on the way could pose as the server.'
    now:
      - 'Name the CA instead: `OS_CACERT`, `cacert:` in clouds.yaml, `cafile` in the section of a service'
    prevent: Hand out the CA with the openrc.
    source: 'urllib3: connectionpool.py'
    noise: true
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] InsecureRequestWarning: Unverified HTTPS request is being made to host 'ctl'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RequestsDependencyWarning: urllib3 (1.26.5) or chardet (3.0.4) doesn't match a supported version!"
