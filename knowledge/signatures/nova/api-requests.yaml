# The API of Nova: its start, request fields, key pairs and quotas.

signatures:
  - id: nova.no-api-enabled
    severity: warning
    layer: service
    title: nova-api starts none of its APIs
    pattern: /No APIs were started/
    hints: [No APIs were started]
    says: no API of Nova was started
    symptom: Nothing listens on 8774.
    meaning: '`enabled_apis` is empty, or api-paste.ini has no application of that name, as after an upgrade that kept the old file.'
    now:
      - '`enabled_apis = osapi_compute,metadata`; take api-paste.ini from the package'
    prevent: Compare api-paste.ini at each upgrade.
    source: 'nova (Mitaka): nova/cmd/api.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No APIs were started. Check the enabled_apis config option.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Starting 4 workers

  - id: nova.api-version-off
    severity: warning
    layer: service
    title: Version 2.1 of the API of Nova is served and not switched on
    pattern: /'APIRouterV(?:21|3)' object has no attribute '_router'/
    hints: [object has no attribute '_router']
    instead: [system.program-fault]
    says: the API v2.1 of Nova has no routes
    symptom: Requests to /v2.1 fail with 500; /v2 works.
    meaning: 'In Kilo v2.1 is built on the code of v3, which is off by default: its router is then left empty.'
    now:
      - Write `enabled = true` in [osapi_v3] of nova.conf and restart nova-api, or let the endpoint end in /v2
    prevent: Name only versions in the catalog that are switched on.
    source: 'Nova 2015.1: nova/api/openstack/__init__.py'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR nova.api.openstack [-] Caught error: 'APIRouterV21' object has no attribute '_router'"
    nearMisses:
      - "2026-11-21 12:03:04.123 7 ERROR neutron.agent.l3 [-] AttributeError: 'Agent' object has no attribute '_router'"

  - id: nova.own-tls-half
    severity: critical
    layer: service
    title: An API is to speak TLS, and lacks key or certificate
    pattern: /When running server in SSL mode, you must specify both/
    hints: ['When running server in SSL mode, you must specify both']
    says: the certificate or the key is not named
    symptom: The API does not start.
    meaning: Only one of the two files is named. Nova speaks TLS when `enabled_ssl_apis` is set; older releases of other services write the same line.
    now:
      - 'Nova: name `ssl_cert_file` and `ssl_key_file` in [wsgi]; or empty `enabled_ssl_apis` and let the proxy do TLS'
      - 'Another service: name both `cert_file` and `key_file`, or neither'
    prevent: End TLS in the web server or the proxy.
    source: 'nova: nova/service.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z When running server in SSL mode, you must specify both a cert_file and key_file option value
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Starting 4 workers

  - id: nova.field-of-other-version
    severity: info
    layer: service
    title: A request does not fit its version of the compute API
    pattern: '/''public_key'' is a required property|''personality'' was unexpected|''soft-(?:anti-)?affinity'' is not one of|field\/attribute block_migration\. Value: auto/'
    hints:
      - "'public_key' is a required"
      - "'personality' was unexpected"
      - affinity' is not one of
      - attribute block_migration
    says: a field is of another microversion
    symptom: The request is refused with 400.
    meaning: Since 2.92 Nova makes no keys, and since 2.57 it injects no files. Soft affinity needs 2.15, and `block_migration` auto 2.25.
    now:
      - '`openstack --os-compute-api-version VERSION …`; for a key `ssh-keygen`, then `--public-key FILE`'
    prevent: Name the microversion in scripts.
    source: 'nova: api/openstack/compute/rest_api_version_history.rst'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid input for field/attribute keypair. 'public_key' is a required property
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 'name' is a required property

  - id: nova.field-out-of-range
    severity: warning
    layer: service
    title: Nova refuses a value of the request
    pattern: '/Invalid input for field\/attribute (?<field>ram|vcpus|disk|swap|min_count|max_count|availability_zone)\. Value: |Invalid input for field\/attribute quota_set\. [^\n]{1,400}Additional properties/'
    hints: ['Invalid input for field/attribute ']
    says: Nova refuses a value ({field})
    symptom: The command is refused.
    meaning: Memory (in MiB) and processors of a flavor are whole numbers from 1, disks from 0. The name of a zone has no colon. Quotas of addresses and security groups belong to Neutron.
    now:
      - Mend the field that the line names; for quotas use `openstack quota set`, which asks the right service
    prevent: Check the variables of scripts.
    source: 'nova: api/validation, api/openstack/compute/schemas; seen with Nova 2025.1'
    matches:
      - '2026-11-21T12:03:04.123456789Z {"badRequest": {"code": 400, "message": "Invalid input for field/attribute availability_zone. Value: a:b. ''a:b'' is not valid under any of the given schemas"}}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Invalid input for field/attribute name. Value: '

  - id: nova.name-for-id
    severity: warning
    layer: service
    title: The API of Nova is given a name where it takes an id
    pattern: '/field\/attribute (?<field>imageRef|volumeId|uuid|port)\. Value: [^\n]{0,300} is not (?:a ''uuid''|valid under any)/'
    hints:
      - field/attribute imageRef
      - field/attribute volumeId
      - field/attribute uuid
      - field/attribute port
    says: '{field} is no UUID'
    symptom: The request is refused with 400.
    meaning: The command line looks names up; the API, SDKs and templates often do not. An address of the image is no longer taken either.
    now:
      - '`openstack image show NAME -c id`, and send that'
    prevent: Look ids up in the script.
    source: 'nova: nova/api/validation/validators.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Invalid input for field/attribute imageRef. Value: cirros. 'cirros' is not a 'uuid' (HTTP 400)"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z "imageRef": "5c1d7a90"'

  - id: nova.reference-unknown
    severity: info
    layer: service
    title: A request for an instance names what Nova does not find
    pattern: /Invalid (?<what>imageRef|flavorRef) provided|Can not find requested (?<image>image)/
    hints: [Invalid imageRef provided, Invalid flavorRef provided, Can not find requested image]
    says: Nova does not find the {what}{image}
    symptom: The instance is refused with 400.
    meaning: Images and flavors are asked for by id, and must be visible to the project. Old clouds want an image even for a boot from a volume.
    now:
      - 'As the same user and project: `openstack image show IMAGE`, `openstack flavor show FLAVOR`'
    prevent: 'Look ids up by name each time: they change when an image is replaced.'
    source: 'nova: nova/api/openstack/compute/servers.py; https://github.com/terraform-provider-openstack/terraform-provider-openstack/issues/1072'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid imageRef provided. (HTTP 400)
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid flavorRef provided. (HTTP 400)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] imageRef provided by the user

  - id: nova.user-data-refused
    severity: info
    layer: service
    title: Nova refuses the user data
    pattern: /User data needs to be valid base ?64|User data too large|Invalid input for field\/attribute user_data/
    hints: [User data needs to be, User data too large, attribute user_data]
    says: the user data are too long or not encoded
    symptom: The instance is not made.
    meaning: The API takes base64 of at most 65535 bytes, which is 48 kB of text. The command encodes by itself; an SDK may not.
    now:
      - Pack the file with gzip, which cloud-init reads; or let a short script fetch the rest
    prevent: Keep large files out of user data.
    source: 'nova: exception.py, api/openstack/compute/schemas/servers.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] User data needs to be valid base 64.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] User data stored

  - id: nova.name-taken
    severity: warning
    layer: service
    title: A key pair, flavor or aggregate of this name exists
    pattern: /Key pair '[^']{1,200}' already exists|Flavor with name \S{1,200} already exists|Flavor with ID \S{1,200} already exists|already has host \S{1,200}\. \(HTTP 409/
    hints: ["' already exists", Flavor with name, Flavor with ID, already has host]
    says: it is there already
    symptom: The request is refused with 409.
    meaning: An earlier run made it. Key pairs and flavors cannot be changed, and private flavors are not in the plain list.
    now:
      - '`openstack keypair list`, `openstack flavor list --all`, `openstack aggregate show NAME`: use it, or take another name'
    prevent: Let scripts look before they create.
    source: the messages of libvirt 11.3
    matches:
      - 2026-11-21T12:03:04.123456789Z Key pair 'mykey' already exists. (HTTP 409)
      - 2026-11-21T12:03:04.123456789Z Flavor with name m1.tiny already exists. (HTTP 409)
      - 2026-11-21T12:03:04.123456789Z Flavor with ID m1 already exists. (HTTP 409)
      - 2026-11-21T12:03:04.123456789Z Aggregate 1 already has host cmp1. (HTTP 409)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Key pair mykey was imported

  - id: nova.key-unknown
    severity: warning
    layer: service
    title: The key pair is not one of this user
    pattern: /Invalid key_name provided/
    hints: [Invalid key_name provided]
    says: the key pair is not known
    symptom: The instance is refused, often one of Heat, Magnum or Octavia.
    meaning: Key pairs belong to a user, not to a project. The request comes from another user than the one who made the key, such as the service user of Octavia; or the name is misspelt.
    now:
      - '`openstack keypair list` as the user who makes the instance'
      - 'As that user: `openstack keypair create --public-key FILE NAME`'
    prevent: Make the key in the template or script that uses it.
    source: 'nova: nova/api/openstack/compute/servers.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Invalid key_name provided.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Invalid flavorRef provided.'

  - id: nova.key-name
    severity: warning
    layer: service
    title: The name of a key pair is refused
    pattern: /Keypair name contains unsafe characters/
    hints: [Keypair name contains unsafe characters]
    says: the key pair has a name that Nova does not take
    symptom: The key is not imported.
    meaning: Only letters, digits, space, dash and underscore are allowed; dot and @ from microversion 2.92.
    now:
      - Take a plain name, or `openstack --os-compute-api-version 2.92 keypair create …`
    prevent: Do not name keys after mail addresses.
    source: 'nova (Queens): nova/compute/api.py'
    instead: [nova.key-invalid]
    matches:
      - '2026-11-21T12:03:04.123456789Z Keypair data is invalid: Keypair name contains unsafe characters'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Key pair mykey was imported

  - id: nova.key-invalid
    severity: info
    layer: service
    title: Nova cannot read a public key
    pattern: /Keypair data is invalid/
    hints: [Keypair data is invalid]
    says: the public key is not taken
    symptom: The key pair is not made.
    meaning: The file is the private key, is broken over lines, is in the form of PuTTY, or of a kind that this release does not know.
    now:
      - '`ssh-keygen -l -f FILE.pub`; `openstack keypair create --public-key FILE.pub NAME`'
    prevent: One line, as OpenSSH writes it.
    source: 'nova: exception.py, crypto.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Keypair data is invalid: failed to generate fingerprint'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Keypair created

  - id: nova.quota
    severity: info
    layer: service
    title: A quota is used up
    pattern: '/Quota exceeded for (?!resources: (?:\[u?\\?[''"])?(?:port|network|subnet|router|floatingip|security_group|rbac_policy|trunk))(?<what>[^:]+)|QuotaError|VolumeLimitExceeded|Quota exceeded, too many/'
    hints: ['Quota exceeded, too many', Quota exceeded for, QuotaError, VolumeLimitExceeded]
    says: 'quota exceeded: {what}'
    symptom: The user gets 403.
    meaning: The project uses what it may; instances that are stopped or in ERROR count. Server groups and their members have quotas of their own.
    now:
      - '`openstack quota show PROJECT --usage`'
      - '`openstack quota set --instances N PROJECT`'
    prevent: Quotas by agreement.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [None req-0f0f1e1e admin] HTTP exception thrown: Quota exceeded for cores, ram: Requested 4, but already used 20 of 20 cores'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Quota exceeded for resources: ['port']."
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] quota ok

  - id: nova.small-quota
    severity: warning
    layer: service
    title: A quota for keys, metadata or files is used up
    pattern: /Maximum number of key pairs exceeded|Maximum number of metadata items exceeds|Personality file limit exceeded|Personality file content \S{1,200} maximum/
    hints:
      - Maximum number of key pairs exceeded
      - Maximum number of metadata items exceeds
      - Personality file limit exceeded
      - Personality file content
    says: a small quota of Nova is reached
    symptom: The request is refused with 403.
    meaning: Key pairs count for each user, metadata items and injected files for each instance.
    now:
      - Delete unused key pairs, or `openstack quota set --key-pairs N PROJECT`; likewise `--properties`, `--injected-files`, `--injected-file-size`
    prevent: Let pipelines delete the keys that they make.
    source: 'nova (Queens): nova/exception.py; nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Maximum number of key pairs exceeded (HTTP 403)
      - 2026-11-21T12:03:04.123456789Z Maximum number of metadata items exceeds 128 (HTTP 403)
      - 2026-11-21T12:03:04.123456789Z Personality file limit exceeded
      - 2026-11-21T12:03:04.123456789Z Personality file content exceeds maximum 10240
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z key_pairs 100

  - id: nova.quota-below-use
    severity: warning
    layer: service
    title: A quota is set below what is in use
    pattern: /must be greater than or equal to already used and reserved/
    hints: [must be greater than or equal to already used and reserved]
    says: the new quota is below the present use
    symptom: The quota stays.
    meaning: Nova refuses that unless it is forced. Before Pike the counted use can be higher than the real one.
    now:
      - '`openstack quota show PROJECT --usage`; delete first, or `openstack quota set --force`, which stops no instance'
    prevent: Look at the use before lowering a quota.
    source: 'nova: nova/api/openstack/compute/quota_sets.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Quota limit 10 for instances must be greater than or equal to already used and reserved 12.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Quota limit 10 for instances

  - id: nova.own-log-in-malformed
    instead: [client.unexpected-error]
    severity: warning
    layer: identity
    title: Keystone does not understand the log-in of Nova
    pattern: /<class 'keystone(?:client|auth1)\.exceptions\.(?:http\.)?(?<answer>BadRequest|NotFound)'>/
    hints: [<class 'keystone]
    says: Keystone answers the log-in of Nova with {answer}
    symptom: '`server create` ends with "Unexpected API Error", while other commands work.'
    meaning: 'Mostly `[neutron]` in nova.conf of the controller is missing or incomplete: `auth_type` (once `auth_plugin`), `username`, `password`, `project_name` and both domains. NotFound: its `auth_url` has a wrong path or version.'
    now:
      - Compare `[neutron]` with the install guide of this very release, then restart nova-api
    prevent: Follow the guide of the installed release.
    source: reports of operators in the tracker of Nova
    matches:
      - 2026-11-21T12:03:04.123456789Z <class 'keystoneauth1.exceptions.http.BadRequest'> (HTTP 500)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z <class 'cinderclient.exceptions.BadRequest'> (HTTP 500)
