# openrc, clouds.yaml and the log-in of OpenStack clients.

signatures:
  - id: client.no-credentials
    severity: warning
    layer: identity
    title: A command was not told who asks
    pattern: /Missing value (?<what>\S+) required for auth plugin|You must provide a (?<other>user ?name|password|tenant|project name|auth url)\b|Missing parameter\(s\):|Set a username with --os-username|Expecting an auth URL via either|Authentication type must be selected with/
    hints:
      - Authentication type must be selected
      - Expecting an auth URL
      - required for auth plugin
      - 'You must provide a '
      - Missing parameter(s)
      - Set a username with
    says: 'the command lacks credentials: {what}{other}'
    symptom: Every command of the cloud is refused.
    meaning: 'The variables OS_* are not set in this shell: the file with them was not read, or sudo dropped them. The old commands (`nova`) say so too of an application credential, which they do not take.'
    now:
      - '`. admin-openrc` in this shell, without sudo; `env | grep OS_`'
      - 'Or a clouds.yaml: `openstack --os-cloud NAME …`'
      - 'A service says it: `auth_url`, `username` or `password` is missing in [keystone_authtoken], or in the section for the service that it calls'
    prevent: '~/.config/openstack/clouds.yaml: it holds in every shell.'
    source: 'python-openstackclient manual: Authentication; keystoneauth: keystoneauth1/exceptions'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: openstack Authentication type must be selected with --os-auth-type'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Expecting an auth URL via either --os-auth-url or env[OS_AUTH_URL]
      - 2026-11-21T12:03:04.123456789Z Missing value auth-url required for auth plugin password
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z auth-url is set to http://vip:5000/v3

  - id: client.openrc-not-read
    severity: warning
    layer: identity
    title: The shell does not read the openrc
    pattern: '/(?:sudo: source: command|sh: \d{1,4}: source:) not found|(?<![\w.-]|kolla\/)(?<file>[\w.-]{0,40}(?:openrc(?:\.sh)?|keystonerc_\w{1,20})): No such file|export: `=[^'']{0,200}'': not a valid identifier/'
    hints:
      - 'source: command not found'
      - 'source: not found'
      - 'openrc: No such'
      - 'openrc.sh: No such'
      - keystonerc_
      - not a valid identifier
    instead: [system.program-missing]
    says: the openrc is not read ({file})
    symptom: The commands after it say that auth-url is missing.
    meaning: '`source` works in bash, not under sudo or sh. The file is written by hand (guides), by a finished run (Packstack: ~/keystonerc_admin; DevStack: devstack/openrc) or downloaded from the dashboard. No blank may stand beside `=`.'
    now:
      - '`. /PATH/admin-openrc` in your own shell; `env | grep ^OS_`'
    prevent: Use clouds.yaml.
    source: bash and dash
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sudo: source: command not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: source admin-openrc'

  - id: client.password-not-asked
    severity: warning
    layer: service
    title: The client has no password and cannot ask for one
    pattern: /No password entered, or found via --os-password|Expecting a password provided via either|No terminal detected attempting to read password/
    hints:
      - No terminal detected attempting
      - No password entered, or found via --os-password
      - Expecting a password provided via either
    says: the client has no password and cannot ask for one
    symptom: The command fails in scripts, cron or pipes.
    meaning: The clouds.yaml and openrc that the dashboard gives out hold no password, and `--password-prompt` needs a terminal.
    now:
      - Add `password:` under `auth:` in clouds.yaml or secure.yaml, with mode 0600; or use an application credential
    prevent: Use application credentials for scripts.
    source: 'osc_lib: osc_lib/shell.py; keystoneclient: keystoneclient/auth/identity/generic/cli.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No terminal detected attempting to read password
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No password entered, or found via --os-password or OS_PASSWORD
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] '/etc/openstack/clouds.yaml' defines a cloud named 'envvars', but OS_CLOUD_NAME is also set to 'envvars'.

  - id: client.domain-missing
    severity: warning
    layer: identity
    title: A log-in names no domain
    pattern: /Expecting to find domain in (?<what>user|project)|exactly one of DomainID or DomainName/
    hints: [exactly one of DomainID, Expecting to find domain in]
    says: the log-in names no domain of its {what}
    symptom: The service or command is refused with 400.
    meaning: Version 3 of the API finds users and projects by name only inside a domain. Terraform and Packer take the name or the ID of the domain, not both.
    now:
      - 'In a shell: `export OS_USER_DOMAIN_NAME=Default OS_PROJECT_DOMAIN_NAME=Default`'
      - 'In a service: `user_domain_name = Default` and `project_domain_name = Default` in [keystone_authtoken] and wherever else it logs in'
    prevent: The same block of log-in settings in all services.
    source: 'keystone: keystone/auth/core.py; gophercloud: errors.go'
    matches:
      - 2026-11-21T12:03:04.123456789Z Expecting to find domain in user. The server could not comply with the request (HTTP 400)
      - 2026-11-21T12:03:04.123456789Z You must provide exactly one of DomainID or DomainName to authenticate by Username
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Expecting to find the user in domain Default

  - id: client.scope-twice
    severity: warning
    layer: identity
    title: The log-in mixes settings that do not go together
    pattern: /Authentication cannot be scoped to multiple targets|Application credentials cannot request a scope|Cannot use v2 authentication with domain scope|__init__\(\) got an unexpected keyword argument '(?:token|username|user_domain_(?:name|id)|project_(?:domain_)?(?:name|id)|tenant_name)'/
    hints:
      - scoped to multiple targets
      - cannot request a scope
      - v2 authentication with domain
      - argument 'token'
      - argument 'user
      - argument 'project_
      - argument 'tenant_name
    says: the settings for the log-in contradict each other
    symptom: No token is issued.
    meaning: 'Variables of an earlier openrc are still set: `OS_TOKEN` and `OS_URL` from the installation, `OS_DOMAIN_NAME` beside a project, a project beside an application credential, or /v2.0 in `OS_AUTH_URL` beside domains. In heat.conf: a project in `[trustee]`.'
    now:
      - "`unset $(env | grep -o '^OS_[A-Z_]*')`, then read one openrc, with /v3 in `OS_AUTH_URL`"
      - 'Heat: remove `project_name` and `project_domain_*` from `[trustee]`'
    prevent: Each openrc begins by unsetting OS_*.
    source: 'keystoneauth: identity/v3/base.py, identity/generic/base.py; keystone: auth/core.py; https://github.com/crowbar/crowbar-openstack/pull/1096'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Authentication cannot be scoped to multiple targets. Pick one of: project, domain, trust or unscoped'
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] __init__() got an unexpected keyword argument 'token'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] __init__() got an unexpected keyword argument 'colour'

  - id: client.log-in-refused
    severity: warning
    layer: identity
    title: Keystone refuses a log-in
    pattern: '/^(?:Error: |ERROR: |Unauthorized: )?(?:Invalid credentials\.|Invalid user \/ password(?: \(HTTP 401\))?|Unable to authorize user|The request you have made requires authentication\.?)$|^\{"error": ?\{.{0,40}"message": ?"The request you have made requires authentication|Error creating OpenStack \w{1,20} client: Authentication failed/'
    hints:
      - Invalid credentials.
      - Invalid user / password
      - Unable to authorize user
      - you have made requires authentication
      - 'client: Authentication failed'
    says: a log-in is refused
    symptom: The dashboard, curl or a tool gets 401.
    meaning: The password is not the one that Keystone has (the shell changes $ and ! inside double quotes); the domain is wrong or missing (its ID is `default`, its name `Default`); the user has no role in the project; or the request carries no token. Keystone tells the reason only to its log.
    now:
      - '`openstack token issue` with the same values; keystone.log at that second'
      - The password of admin is in passwords.yml (Kolla), keystonerc_admin (Packstack) or local.conf (DevStack)
      - 'Horizon with several domains: `OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT = True`'
      - '`env | grep ^OS_`: set `OS_USER_DOMAIN_NAME` and `OS_PROJECT_DOMAIN_NAME`, and unset what an earlier openrc left'
      - 'A new installation: run `keystone-manage bootstrap` again with the options of the guide; it sets the password of admin anew'
    prevent: Download the openrc from the dashboard.
    source: 'keystone: keystone/exception.py; horizon: openstack_auth/plugin/base.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Invalid credentials.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: {"error":{"code":401,"message":"The request you have made requires authentication.","title":"Unauthorized"}}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Invalid credentials. Try the other server'

  - id: client.cloud-unknown
    severity: info
    layer: identity
    title: The client does not find this cloud or way to log in
    pattern: /\bCloud (?<cloud>[\w.-]{1,60}) was not found|The plugin (?<plugin>[\w.-]{1,60}) could not be found/
    hints: [' was not found.', 'The plugin ']
    says: the client does not know {cloud}{plugin}
    symptom: Every command fails at once.
    meaning: 'Cloud: `OS_CLOUD` names an entry that no clouds.yaml of this user has; the first file found counts. Plugin: `auth_type` is misspelt, has a comment or quotes behind it, or its package is missing.'
    now:
      - '`env | grep ^OS_`; look into ./clouds.yaml, ~/.config/openstack/ and /etc/openstack/, or set `OS_CLIENT_CONFIG_FILE`'
      - 'In the file of a service: `auth_type = password`, alone on its line'
    prevent: One clouds.yaml for each user.
    source: 'openstacksdk: openstack/config/loader.py; keystoneauth: exceptions/auth_plugins.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Cloud lab was not found.
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] The plugin pasword could not be found
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Image lab was not found.

  - id: client.clouds-file-refused
    severity: warning
    layer: service
    title: An entry of clouds.yaml is refused
    pattern: /but OS_CLOUD_NAME is also set to|Couldn't find the vendor profile|is empty or not a valid mapping|which contain duplicates except that one has _ and one has -|Invalid region entry at:|Entry in network list is missing required field/
    hints:
      - but OS_CLOUD_NAME is also set to
      - Couldn't find the vendor profile
      - is empty or not a valid mapping
      - which contain duplicates except that one has _ and one has -
      - 'Invalid region entry at:'
      - Entry in network list is missing required field
    says: an entry of clouds.yaml is refused
    symptom: The client stops, or misses a part of its settings.
    meaning: '`OS_CLOUD` chooses a cloud; `OS_CLOUD_NAME` only names the variables. `profile:` and `cloud:` name a public vendor, not your cloud. The file begins with `clouds:`.'
    now:
      - '`unset OS_CLOUD_NAME`; remove `profile:`; `hastack audit ~/.config/openstack/clouds.yaml`'
    prevent: Begin with the file that the dashboard gives out.
    source: 'openstacksdk: openstack/config/loader.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] '/etc/openstack/clouds.yaml' defines a cloud named 'envvars', but OS_CLOUD_NAME is also set to 'envvars'.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Couldn't find the vendor profile 'foo', for the cloud 'lab'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 'publicURL' is not a valid value for valid_interfaces. Valid values are public, internal or admin

  - id: client.clouds-file-wrong
    severity: warning
    layer: identity
    title: The client cannot use clouds.yaml
    pattern: /in "(?<file>[^"]{0,200}(?:clouds|secure)\.ya?ml)", line \d{1,6}|Region (?<region>\S{1,60}) is not a valid region name for cloud/
    hints: ['clouds.yaml", line', 'clouds.yml", line', 'secure.yaml", line', not a valid region name]
    says: clouds.yaml is refused ({file}{region})
    symptom: Every command fails before it asks anything.
    meaning: 'A tab or wrong indentation, a password with : or # outside quotes, or a region that the entry does not list in this spelling.'
    now:
      - The order is `clouds:`, its name, `auth:`, then `auth_url` and the account, each two blanks deeper; put the password in single quotes
    prevent: Download the file from the dashboard.
    source: 'PyYAML; openstacksdk: openstack/config/loader.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: in "/etc/openstack/clouds.yaml", line 4, column 15'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Reading clouds.yaml'

  - id: client.old-token-incomplete
    severity: warning
    layer: service
    title: The old keystone client has the admin token or its endpoint, but not both
    pattern: /Expecting a token provided via either|Expecting an endpoint provided via either|Expecting authentication method via/
    hints:
      - Expecting a token provided via either
      - Expecting an endpoint provided via either
      - Expecting authentication method via
    says: the old keystone client lacks the admin token or its endpoint
    symptom: Every command stops at once.
    meaning: '`OS_SERVICE_TOKEN` and `OS_SERVICE_ENDPOINT` count only together. One is misspelt, not exported, or left over from the installation.'
    now:
      - 'During the installation export both: the `admin_token` of keystone.conf, and http://HOST:35357/v2.0'
      - Afterwards `unset` both, and read the openrc
    prevent: Keep the token out of your profile.
    source: 'python-keystoneclient 0.2.5: keystoneclient/shell.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Expecting a token provided via either --os-token or env[OS_SERVICE_TOKEN]
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Expecting an endpoint provided via either --os-endpoint or env[OS_SERVICE_ENDPOINT]
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 'Client' object has no attribute 'auth_tenant_id'

  - id: client.swift-no-variables
    severity: warning
    layer: service
    title: The client swift finds no log-in
    pattern: /Auth version 1\.0 requires ST_AUTH/
    hints: [Auth version 1.0 requires ST_AUTH]
    says: the client swift finds no log-in
    symptom: It stops at once.
    meaning: The openrc was not read; or the client takes version 1.0, since `OS_AUTH_URL`, user, password or project is missing.
    now:
      - Read the openrc; `export OS_IDENTITY_API_VERSION=3`, or `swift -V 3 stat`
    prevent: Use `openstack container list`.
    source: 'swiftclient: swiftclient/shell.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Auth version 1.0 requires ST_AUTH, ST_USER, and ST_KEY environment variables to be set or overridden with -A, -U, or -K.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] InsecureRequestWarning: Unverified HTTPS request is being made to host 'ctl'"

  - id: client.go-no-settings
    severity: warning
    layer: service
    title: A client written in Go lacks its log-in
    pattern: /One of 'auth_url' or 'cloud' must be specified|Missing environment variable \[?OS_|Missing one of the following environment variables \[OS_|You must provide a password to authenticate|Exactly one of PasswordCredentials and TokenCredentials/
    hints:
      - "'auth_url' or 'cloud' must"
      - Missing environment variable
      - following environment variables [OS_
      - provide a password to authenticate
      - Exactly one of PasswordCredentials
    says: a client lacks a part of its log-in
    symptom: The tool stops at its start.
    meaning: The openrc was not read in this shell, or sudo or a pipeline dropped the variables. In Terraform a module without `required_providers` gets an empty provider.
    now:
      - '`export OS_CLOUD=NAME`, or read the openrc; `env | grep ^OS_`'
    prevent: Name the cloud in the settings of the tool.
    source: 'gophercloud: errors.go'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: One of 'auth_url' or 'cloud' must be specified"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | 4f2a | RegionOne | glance | image | True | public | http://127.0.0.1:9292 |
