# Reaching the API of Glance, its versions, registry and database.

signatures:
  - id: glance.unreachable
    severity: warning
    layer: service
    title: A client does not reach Glance
    pattern: '/Error contacting glance server ''?(?<server>[^''\s]+)|Connection to glance(?: host)? (?<host>\S+) failed|Error finding address for (?<url>\S+\/images\S*|\S{1,120}:9292(?=\/))|Error communicating with (?<endpoint>\S{1,120}:9292)\S{0,200} (?![^\n]{0,200}(?:Broken pipe|reset|EPIPE))/'
    hints:
      - Error communicating with
      - ontacting glance server
      - Connection to glance
      - Error finding address for
    says: Glance does not answer at {server}{host}{url}{endpoint}
    symptom: Volumes from images, snapshots and new instances fail.
    meaning: 'Glance is down, a firewall closes its port, or the client asks the wrong address: the endpoint in the catalogue is wrong, or an old service asks its own host, at `my_ip`.'
    now:
      - Is it the right address? `[DEFAULT] glance_api_servers` in cinder.conf (once glance_host), `[glance] api_servers` or `endpoint_override` in nova.conf
      - 'It is: `curl -i http://ADDRESS:9292/` from this host, then `systemctl status glance-api` there'
    prevent: Services find Glance by the catalogue or by the VIP.
    source: 'cinder: cinder/image/glance.py; nova: nova/image/glance.py; https://github.com/AJNOURI/COA/issues/12'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error finding address for http://controller:9292/v2/schemas/image: Max retries exceeded'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] CommunicationError: Error communicating with http://192.0.2.9:9292 [Errno 111] ECONNREFUSED'
      - 2026-11-21 12:03:04    ERROR [cinder.image.glance] Error contacting glance server '10.0.0.5:9292' for 'get', done trying.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] glance answered

  - id: glance.version-gone
    severity: warning
    layer: service
    title: A client asks Glance for a version that it lacks
    pattern: /Requested version of OpenStack Images API is not available/
    hints: [OpenStack Images API is not]
    says: Glance lacks the version of its API that is asked for
    symptom: Volumes from images fail; `glance` answers 300.
    meaning: Version 1 is switched off, and gone since Rocky. Old releases of Cinder and of the clients ask for it by default. Or the endpoint has a path that Glance does not know.
    now:
      - '`glance_api_version = 2` in `[DEFAULT]` of cinder.conf; `export OS_IMAGE_API_VERSION=2`'
      - The endpoint is `http://VIP:9292`, without a version
    prevent: Upgrade the clients with the services.
    source: 'python-glanceclient: glanceclient/exc.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] HTTPMultipleChoices (HTTP 300) Requested version of OpenStack Images API is not available.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Using version 2 of the Images API

  - id: glance.no-version-in-url
    severity: warning
    layer: service
    title: The client asks Glance for an API that it does not serve
    pattern: /not included a version indicator in a request URI|HTTPMultipleChoices \(HTTP 300\)/
    hints: [not included a version indicator in a request URI, HTTPMultipleChoices (HTTP 300)]
    says: the client asks Glance for an API that it does not serve
    symptom: Images cannot be listed, or instances not started.
    meaning: Glance answers with its list of versions. The client uses version 1, which is off or removed, or the endpoint has a wrong path.
    now:
      - '`openstack endpoint list --service image`: the address ends with the port; `export OS_IMAGE_API_VERSION=2`'
    prevent: Clients as new as the cloud.
    source: 'glance: glance/common/exception.py; glance: glance/api/versions.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z The request returned a 302 Multiple Choices. This generally means that you have not included a version indicator in a request URI.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Using url versioning

  - id: glance.client-of-version-one
    severity: info
    layer: service
    title: The command is one of the first API of Glance
    pattern: '/glance: error: unrecognized arguments: [^\n]{0,200}--(?:is-public|copy-from|location)|Must provide --(?:container|disk)-format/'
    hints: ['glance: error: unrecognized arguments: ', Must provide --]
    says: the command is one of the first API of Glance
    symptom: No image is made.
    meaning: Old guides use options that version 2 does not have, and it needs both formats.
    now:
      - '`openstack image create --public --disk-format qcow2 --container-format bare --file FILE NAME`; with `glance`, `--visibility public` in place of `--is-public`'
    prevent: Follow the guide of your release.
    source: 'glance: glance/api/v2/images.py (visibility, formats)'
    matches:
      - '2026-11-21T12:03:04.123456789Z glance: error: unrecognized arguments: --is-public True'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z glance image-create --visibility public

  - id: glance.old-client-failure
    severity: warning
    layer: service
    title: The old client of Glance got an error from the server
    pattern: /Failed to add image\. Got error|Your image metadata may still be in the registry/
    hints: [Failed to add image. Got error, Your image metadata may still be in the registry]
    says: the old client of Glance got an error from the server
    symptom: The image is not made, or is "killed".
    meaning: Mostly glance-registry does not run or has no tables, the account in `[keystone_authtoken]` or the paste file is wrong, or the directory of the images does not belong to glance.
    now:
      - Read api.log and registry.log in /var/log/glance; `glance-manage db_sync`; `ls -ld /var/lib/glance/images`
      - '401 or 403: the client has no credentials. Export OS_USERNAME, OS_PASSWORD, OS_TENANT_NAME and OS_AUTH_URL; both services need `flavor = keystone`'
    prevent: The same database and account in both files.
    source: 'glance essex: bin/glance'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to add image. Got error:'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Added new image with ID: 3f'

  - id: glance.answer-not-written
    severity: warning
    layer: service
    title: Glance fails while it writes its answer
    pattern: "/TypeError: 'ImageProxy' object is not callable/"
    hints: ["'ImageProxy' object is not callable"]
    says: Glance could not write the answer about an image
    symptom: The request ends with 500, though the image may have been made.
    meaning: 'Glance hides the first error. One cause: `enabled_import_methods` is written without its brackets, and is first read here.'
    now:
      - '`enabled_import_methods = [glance-direct,web-download]` in [DEFAULT], or remove the line; `hastack audit /etc/glance` looks for more'
    prevent: Make one image after each change.
    source: 'glance: common/wsgi.py, api/v2/images.py; seen with Glance 30.0.0'
    audit: [OT33]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] TypeError: 'ImageProxy' object is not callable"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] TypeError: 'NoneType' object is not callable"

  - id: glance.registry-silent
    severity: warning
    layer: service
    title: glance-api gets no answer from glance-registry
    pattern: /Registry client request \w{1,8} \S{1,200} raised (?<error>(?!NotFound)\w{1,40})/
    hints: [Registry client request]
    says: 'the registry of Glance fails: {error}'
    symptom: Image commands answer 500 or 401.
    meaning: glance-registry is down, `registry_host` is wrong, or glance-registry.conf lacks the database or `[keystone_authtoken]` that glance-api.conf has.
    now:
      - '`curl -i http://HOST:9191/`; the log of glance-registry'
    prevent: Version 2 of the API needs no registry.
    source: 'glance: registry/client/v1/client.py of Kilo'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Registry client request GET /images/detail raised ClientConnectionError
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Registry client request GET /images/3f raised NotFound

  - id: glance.database-unversioned
    severity: warning
    layer: service
    title: The database of Glance has tables and no version
    pattern: /database is not under migration control|Database is either not under migration control/
    hints: [either not under migration control, database is not under migration control]
    says: the database of Glance has tables and no version
    symptom: '`glance-manage db_sync` fails, and with it the registry.'
    meaning: 'Old releases made their tables at the first start, or the command reads another database than the service. "Either": `glance-manage db sync` of this release has not run.'
    now:
      - '`sql_connection` must be the same in glance-api.conf and glance-registry.conf'
      - 'For a new, empty database: `glance-manage version_control 0`, then `glance-manage db_sync`. One with images: dump it first'
    prevent: '`db_sync` before the first start.'
    source: 'glance havana: glance/db/sqlalchemy/migration.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Database is either not under migration control or under legacy migration control, please run "glance-manage db sync"
      - '2026-11-21T12:03:04.123456789Z glance.common.exception.DatabaseMigrationError: database is not under migration control'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z database is already at version 12

  - id: glance.limits-without-log-in
    severity: warning
    layer: service
    title: Glance cannot ask Keystone for its limits
    pattern: /Failed to initialize oslo_limit/
    hints: [Failed to initialize oslo_limit]
    says: the log-in of [oslo_limit] cannot be used
    symptom: 'Images cannot be made or uploaded: 500.'
    meaning: '`use_keystone_limits` is on, and `[oslo_limit]` in glance-api.conf is missing or wrong.'
    now:
      - Give `[oslo_limit]` an account, `system_scope = all` and the `endpoint_id` of Glance; or switch `use_keystone_limits` off
    prevent: Upload an image after switching limits on.
    source: 'glance: quota/keystone.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR glance.quota.keystone [-] Failed to initialize oslo_limit, likely due to incorrect or insufficient configuration: no session'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO glance [-] oslo_limit.endpoint_id = None
