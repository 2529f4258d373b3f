# Paste pipelines, policy files and limits of OpenStack APIs.

signatures:
  - id: service.paste-file-missing
    vague: true
    severity: critical
    layer: service
    title: An API does not find or cannot load its paste file
    pattern: '/Unable to locate paste config file for|Unable to load (?<app>[\w+-]{1,60}) from configuration file (?<file>\S{0,199}[^\s.])|Could not find config at (?!backup_path)(?<path>\S{1,200})|Could not load paste app ''|No such file or directory: u?''(?<absent>[^'']{0,200}paste\.ini)''/'
    hints:
      - ' from configuration file '
      - paste.ini'
      - locate paste config file
      - from configuration file /
      - Could not find config at
      - Could not load paste app
    says: the paste file cannot be used ({file}{path}{absent})
    symptom: The API does not start.
    meaning: 'The file is not beside the main one, not where `config_file` says, or may not be read; `auth_strategy` (Glance: `flavor` in `[paste_deploy]`) names a pipeline that it lacks; or a part of it fails while it is loaded. The line after it ("Got:"), or the error above it, says which.'
    now:
      - 'A KeyError above it: `grep -rn ^auth_strategy /etc/SERVICE` must show `keystone`, in small letters and without a comment'
      - '`ls -l /etc/SERVICE/*paste.ini`; take the file of the installed release'
      - 'Glance: `[paste_deploy] flavor = keystone`, and `config_file` if it lies elsewhere'
    prevent: Leave the paste file to the package.
    source: 'glance: common/config.py; oslo.service: wsgi.py'
    matches:
      - 2026-11-21 04:15:32.247 25953 ERROR glance.common.config [-] Unable to load glance-api-keystone2 from configuration file /etc/glance/glance-api-paste.ini.
      - 2026-11-21 12:03:04.123 4711 ERROR glance [-] Unable to load images-keystone from configuration file /etc/images/paste.ini.
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Unable to load glance-api-keystone from configuration file /etc/glance/glance-api-paste.ini.
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Unable to locate paste config file for glance-api.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ConfigNotFound: Could not find config at backup_path'
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Loading glance-api-keystone from /etc/glance/glance-api-paste.ini

  - id: service.pipeline-missing
    severity: critical
    layer: service
    title: The pipeline of an API lacks a part
    pattern: /No section '?(?<section>[\w.:-]+)'?.{0,160} found in config '?(?<file>\S+?paste\S*?)'?(?:$|[\s,"])|No loader given in section '?(?<other>[\w.:-]+)/
    hints: ['found in config ', No loader given in section]
    says: the paste file {file} has no usable section {section}{other}
    symptom: The API does not start.
    meaning: 'api-paste.ini is of another release than the service, kept by an upgrade or written by hand. Or the option that picks the pipeline is misspelt: `flavor = keystone` in [paste_deploy] of Glance, `auth_strategy = keystone` elsewhere.'
    now:
      - 'Compare it with that of the package: `ls /etc/SERVICE/*.dpkg-dist`, `/usr/share/SERVICE-common/`'
      - Take the new one, carry own changes over, restart
    prevent: Leave api-paste.ini as the package brings it.
    source: 'Paste Deployment: paste/deploy/loadwsgi.py'
    matches:
      - |-
        2026-11-21 04:15:32.247 25953 ERROR glance.common.config [-] Unable to load glance-api-keystone2 from configuration file /etc/glance/glance-api-paste.ini.
        Got: LookupError("No section 'glance-api-keystone2' (prefixed by 'app' or 'application' or 'composite' or 'composit' or 'pipeline' or 'filter-app') found in config /etc/glance/glance-api-paste.ini"): LookupError: No section 'glance-api-keystone2' (prefixed by 'app' or 'application' or 'composite' or 'composit' or 'pipeline' or 'filter-app') found in config /etc/glance/glance-api-paste.ini
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] LookupError: No section 'ec2' (prefixed by 'app' or 'application' or 'composite' or 'composit' or 'pipeline' or 'filter-app') found in config /etc/nova/api-paste.ini"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] LookupError: No section 'osapi_compute_app_v21' (prefixed by 'app' or 'application') found in config /etc/nova/api-paste.ini"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] Using api-paste.ini at /etc/nova/api-paste.ini

  - id: service.paste-names-old-part
    severity: critical
    layer: service
    title: The paste file names a part that this release lacks
    pattern: '/LookupError: Entry point ''(?<name>[\w.-]{1,60})'' not found in egg|ImportError: <module ''[\w.]{1,80}''.{0,200}> has no ''(?<other>\w{1,60})'' attribute/'
    hints: [not found in egg, "> has no '"]
    says: the paste file names {name} {other}
    symptom: The API does not start, or answers 500.
    meaning: The paste file was kept over an upgrade, or a line of it is misspelt.
    now:
      - Take the paste file of the installed package (.dpkg-dist, .rpmnew), and restart
    prevent: Leave the paste file to the package.
    source: OpenStack 2025.1 on Debian 13, run with this mistake
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: LookupError: Entry point 'sizes' not found in egg 'oslo.middleware' (protocols: paste.app_factory)"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Entry point 'cors' loaded"

  - id: service.body-too-large
    severity: warning
    layer: service
    title: A request is larger than the service allows
    pattern: /Request is too large\. Larger than/
    hints: [Request is too large. Larger than]
    says: a request is larger than the service allows
    symptom: It ends with 413.
    meaning: '`max_request_body_size` is 112 kB by default; a large mapping, template or user data exceeds it.'
    now:
      - Raise `max_request_body_size` in `[oslo_middleware]` on all hosts; restart the API
    prevent: Let instances fetch large data themselves.
    source: 'oslo_middleware: oslo_middleware/sizelimit.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Request is too large. Larger than 114688
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CORS request from origin 'https://dash' not permitted.

  - id: service.origin-not-allowed
    severity: warning
    layer: service
    title: An API does not allow the page that calls it
    pattern: /CORS request from origin '(?<origin>[^\s"',)]{1,160})' not permitted/
    hints: [CORS request from origin ']
    says: the origin {origin} is not allowed
    symptom: Uploads from the dashboard fail in the browser.
    meaning: '`allowed_origin` lacks that address, with scheme and port and without a path.'
    now:
      - '`[cors] allowed_origin = https://DASHBOARD` in the file of the service; restart it'
    prevent: List every name of the dashboard.
    source: 'oslo_middleware: cors.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CORS request from origin 'https://dash' not permitted.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No password entered, or found via --os-password or OS_PASSWORD

  - id: service.project-in-path
    severity: warning
    layer: service
    title: A service refuses the path of a request
    pattern: /Malformed request (?:url|URL)/
    hints: [Malformed request url, Malformed request URL]
    says: a service calls the URL of a request malformed
    symptom: Every command of that service fails with 400.
    meaning: 'The endpoint lacks `%(project_id)s` where this release needs it, or has a fixed id. Or the service does not know the project of the token: `auth_strategy` is not keystone.'
    now:
      - '`openstack endpoint list`; for Cinder before Yoga `http://VIP:8776/v3/%(project_id)s`'
    prevent: Quote the URL in the shell.
    source: 'cinder, masakari: api/openstack/wsgi.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Malformed request url (HTTP 400)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Malformed request body

  - id: service.rules-broken
    severity: warning
    layer: service
    title: A rule in the policy file cannot be used
    pattern: /Failed to understand rule (?<rule>[^\n]{1,80})|Policies \[[^\]]{1,2000}\] (?:reference a rule that is not defined|are part of a cyclical reference)|(?<name>[\w:]{1,80}) requires a scope of \[/
    hints:
      - Failed to understand rule
      - reference a rule that is not
      - part of a cyclical reference
      - requires a scope of
    says: a rule of the policy fails ({rule}{name})
    symptom: Users get 403 although they have the role.
    meaning: 'A rule in policy.yaml is misspelt or names one that is gone, often a file kept from an older release; such a rule refuses everybody. Scope: the token is for the system or a domain where a project is asked for, or the reverse.'
    now:
      - '`oslopolicy-validator --namespace SERVICE`; keep in the file only the rules that you changed'
      - 'Scope: `unset OS_SYSTEM_SCOPE` and set `OS_PROJECT_NAME`'
    prevent: Policy files hold only what differs from the defaults.
    source: 'oslo.policy: policy.py, _parser.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Failed to understand rule admin_or
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Policies ['get_port'] reference a rule that is not defined.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Reloaded policy file

  - id: service.policy-in-json
    severity: info
    layer: service
    title: The policy file is JSON
    pattern: /JSON formatted policy_file support is deprecated/
    hints: [JSON formatted policy_file support is deprecated]
    says: the policy file is JSON
    symptom: After an upgrade old rules may refuse requests.
    meaning: A whole policy.json of an old release overrides every newer default.
    now:
      - '`oslopolicy-convert-json-to-yaml --namespace SERVICE --policy-file policy.json --output-file policy.yaml`; keep only what you changed'
    prevent: Keep only own rules in the file.
    source: 'oslo_policy: oslo_policy/policy.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] JSON formatted policy_file support is deprecated since Victoria release.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] yaml.parser.ParserError: while parsing a block mapping in "/etc/nova/policy.yaml", line 4, column 1'

  - id: service.policy-file-broken
    severity: warning
    layer: service
    title: The policy file cannot be read
    # The error itself names no file, only "<unicode string>".
    pattern: /in "[^"]{0,200}policy\.ya?ml", line \d|Policy file \S{0,100} ?could not be found|oslo_policy\/policy\.py", line \d{1,5}, in parse_file_contents/
    hints: [in parse_file_contents, 'policy.yaml", line', 'policy.yml", line', 'Policy file ']
    says: the policy file cannot be read
    symptom: The API does not start, or every request ends with 500.
    meaning: A quote or comma is missing after an edit; or, in an old release, the file was not copied into /etc/SERVICE.
    now:
      - '`python3 -c ''import sys, yaml; yaml.safe_load(open(sys.argv[1]))'' FILE`; each rule is `"name": "rule"`'
    prevent: Check with `oslopolicy-validator` before a change goes out.
    source: 'oslo_policy: policy.py; yaml: error.py'
    matches:
      - 2026-11-21 04:12:48.277 23409 ERROR placement   File "/usr/lib/python3/dist-packages/oslo_policy/policy.py", line 412, in parse_file_contents
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] yaml.parser.ParserError: while parsing a block mapping in "/etc/nova/policy.yaml", line 4, column 1'
    nearMisses:
      - 2026-11-21 04:12:48.277 23409 ERROR placement   File "/usr/lib/python3/dist-packages/oslo_policy/policy.py", line 625, in load_rules
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to read config file directory: /etc/nova/nova.conf.d'

  - id: service.limits-unset
    severity: critical
    layer: service
    title: The limits in Keystone are switched on, and are not set up or are 0
    pattern: '/(?:Can''t|Unable to) initiali[sz]e OpenStackSDK session|is over a limit for \[[^\]]{0,200}is over limit of 0 |No Endpoint found for ENDPOINT_ID|Could not find endpoint: ENDPOINT_ID/'
    hints: [for ENDPOINT_ID, 'endpoint: ENDPOINT_ID', OpenStackSDK session, is over a limit for]
    says: the limits in Keystone cannot be read or are 0
    symptom: No image or instance can be made, in all projects or in the one with the limit.
    meaning: 'The service takes its limits from Keystone (Glance: `use_keystone_limits`). `[oslo_limit]` lacks its account or the `endpoint_id`, its user is no reader of the system, or no limit is registered, which counts as 0. ENDPOINT_ID of the installation guide has to be replaced.'
    now:
      - '`openstack role add --user glance --system all reader`; `endpoint_id` from `openstack endpoint list`; `openstack registered limit list`'
      - Or `use_keystone_limits = false`
    prevent: Register the limits before they are switched on.
    source: 'oslo.limit: limit.py, exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Could not find endpoint: ENDPOINT_ID.'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] SessionInitError: Can't initialise OpenStackSDK session: no plugin."
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Project 3f is over a limit for [Resource image_count_total is over limit of 100 due to current usage 100 and delta 1]
