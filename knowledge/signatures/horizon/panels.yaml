# Pages and forms of Horizon that fail or are forbidden.

signatures:
  - id: horizon.general-failure
    vague: true
    severity: info
    layer: service
    title: Horizon shows its page for every error
    pattern: /^Something went wrong!|An unexpected error has occurred\. Try refreshing the page/
    hints: [Something went wrong!, Try refreshing the page]
    says: Horizon failed, and only the log of Apache says why
    symptom: The page comes mostly right after the log-in.
    meaning: 'Usual: memcached is not reached at the `LOCATION` of `CACHES`, so that no session can be kept; `OPENSTACK_KEYSTONE_URL` lacks :5000; Nova or Neutron is down or not in the catalog; or the style sheets were not compressed.'
    now:
      - Give /var/log/apache2/error.log or /var/log/httpd/error_log to `hastack doctor`
      - '`nc -vz HOST 11211` with that location; `openstack server list` from the same host'
      - 'memcached listens on one address only (`-l` in /etc/memcached.conf, `OPTIONS` in /etc/sysconfig/memcached): it must be that of `LOCATION`'
    prevent: Try the command line before the dashboard.
    source: 'horizon: openstack_dashboard/templates/500.html'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Something went wrong!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: If something went wrong, try again'

  - id: horizon.panel-without-data
    severity: warning
    layer: service
    title: A page of the dashboard gets nothing from a service
    pattern: '/(?:Error|Danger): (?:Unable to retrieve|Unable to get|Unable to connect to) (?<what>[\w ]{1,60})|Unable to retrieve (?<usage>usage|limits?) information/'
    hints:
      - ': Unable to retrieve'
      - ': Unable to get'
      - Unable to retrieve usage
      - Unable to retrieve limit
      - ': Unable to connect to Neutron'
    vague: true
    says: Horizon cannot get {what}{usage}
    symptom: A red box on the page.
    meaning: 'The service behind the page (usage, limits, instances: Nova; volumes: Cinder; images: Glance; networks: Neutron) is down or answers 500, its own account in `[keystone_authtoken]` is refused, or its endpoint is wrong or cannot be resolved from the host of Horizon.'
    now:
      - 'Ask the same from that host: `openstack --debug server list`, `volume list`, `network list`'
      - The error log of Apache has the real exception
    prevent: '`OPENSTACK_ENDPOINT_TYPE` names endpoints that this host reaches.'
    source: 'horizon: openstack_dashboard/usage/base.py'
    general: kind
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Error: Unable to retrieve usage information.'
      - '2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Error: Unable to retrieve volume list.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR keystone.server.flask.application [-] Retrieved usage information.

  - id: horizon.service-not-in-catalog
    severity: warning
    layer: service
    title: Horizon misses a service in the catalog
    pattern: '/Invalid service catalog(?: service)?: (?<service>[\w-]+)/'
    hints: [Invalid service catalog]
    vague: true
    says: Horizon finds no endpoint for {service}
    symptom: '"Something went wrong" after the log-in, or panels that cannot retrieve anything.'
    meaning: The service has no endpoint in the chosen region with the interface that `OPENSTACK_ENDPOINT_TYPE` names; it was made with a wrong type; or it is not installed yet.
    now:
      - '`openstack catalog list`: type, region and interface, letter by letter'
      - '`openstack endpoint create --region REGION SERVICE INTERFACE URL`; then log out and in, the session keeps the old catalog'
    prevent: The same interfaces and the same region for all services.
    source: 'horizon: horizon/exceptions.py'
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 21:tid 140] [remote 10.0.0.9:51234] horizon.exceptions.ServiceCatalogException: Invalid service catalog: compute'
      - '[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 21:tid 140] [remote 10.0.0.9:51234] ServiceCatalogException: Invalid service catalog service: image'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Invalid service catalog json.

  - id: horizon.catalog-empty
    severity: warning
    layer: service
    title: The catalog has nothing but Keystone
    pattern: /No regions can be found in the service catalog|No regions could be found excluding identity/
    hints: [No regions can be found in the service catalog, No regions could be found excluding identity]
    says: the catalog has nothing but Keystone
    symptom: The dashboard shows no project pages.
    meaning: The other services have no endpoints, or these were made without a region.
    now:
      - '`openstack endpoint list`; `openstack endpoint create --region RegionOne SERVICE public URL`; log in anew'
    prevent: Install Nova, Glance and Neutron before Horizon.
    source: 'horizon: openstack_auth/utils.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No regions can be found in the service catalog.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cookies may be turned off. Make sure cookies are enabled and try again.

  - id: horizon.console-unavailable
    severity: warning
    layer: service
    title: Horizon gets no console from Nova
    pattern: /console is currently unavailable|Console is currently unavailable|No available console found/
    hints:
      - console is currently unavailable
      - Console is currently unavailable
      - No available console found
    says: Horizon gets no console from Nova
    symptom: The tab of the console stays empty.
    meaning: 'The instance is not running; `[vnc] enabled` is off on its host, or `CONSOLE_TYPE` names another kind. Up to Rocky: nova-consoleauth is down.'
    now:
      - '`openstack console url show SERVER` gives the real error'
      - After a change of `[vnc]` restart nova-compute; the instance needs a hard reboot
    prevent: Set one kind of console on all hosts.
    source: 'horizon 2014.1: openstack_dashboard/dashboards/project/instances/templates/instances/_detail_console.html; horizon: openstack_dashboard/dashboards/project/instances/templates/instances/_detail_console.html'
    vague: true
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Console is currently unavailable. Please try again later.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] IOError: [Errno 13] Permission denied: '/var/lib/openstack-dashboard/secret_key'"

  - id: horizon.not-created
    severity: info
    layer: service
    title: The dashboard could not make an image, a volume or a network
    pattern: '/Unable to create (?:the |new )(?<image>image)\b(?!: (?:Image name|Invalid disk|URL scheme))|Error: Unable to create (?:the )?(?<volume>volume)\.|Failed to create (?<network>network) "/'
    hints:
      - Unable to create the image
      - Unable to create new image
      - 'Error: Unable to create '
      - Failed to create network "
    vague: true
    says: the dashboard could not make the {image}{volume}{network}
    symptom: A red box on the page.
    meaning: 'The service refused, and Horizon hides why. An image: Glance is down or its store is full or not writable; the file is too large for the web server (`LimitRequestBody`) or its /tmp; with `HORIZON_IMAGES_UPLOAD_MODE = "direct"` the browser must reach Glance, and `[cors] allowed_origin` there must name the dashboard. A volume: a quota, or no volume type. A network: no segment is free (`tenant_network_types`, `vni_ranges`), or a quota.'
    now:
      - Do the same with `openstack`, which shows the answer
      - Read the log of that service, and the error log of Apache, at this second
    prevent: Large images by `openstack image create`.
    source: 'Horizon: openstack_dashboard/defaults.py, the forms of images, volumes and networks'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to create the image.'
      - '2026-11-21T12:03:04.123456789Z Error: Unable to create volume.'
      - '2026-11-21T12:03:04.123456789Z Error: Failed to create network "n1".'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to create the server.'

  - id: horizon.form-failed
    severity: info
    layer: service
    title: The dashboard hides the answer of a service
    pattern: '/There was an error submitting the form|Error: Unable to create the server/'
    hints: [There was an error submitting the form, 'Error: Unable to create the server']
    says: the dashboard hides the answer of a service
    symptom: The form stays open or closes, and nothing is made.
    meaning: 'The service refused the request or answered 500, or the request took longer than a proxy allows. For a server often: no network is chosen, a quota is reached, or Nova cannot log in to Neutron.'
    now:
      - Do the same with `openstack`, which shows the answer; read the error log of Apache at that second
      - In the developer tools of the browser, the failed request shows the status and often the message
      - For a server read nova-api.log; check `[neutron]` in nova.conf and `openstack quota show`
    prevent: Give the error log to `hastack doctor`.
    source: 'horizon: horizon/static/horizon/js/horizon.modals.js'
    vague: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Danger: There was an error submitting the form. Please try again.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error: Unable to create the server.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You are not authorized to access this page

  - id: horizon.action-not-allowed
    severity: info
    layer: service
    title: The dashboard does not allow an action
    pattern: '/You are not allowed to (?<action>[a-z][a-z ]{2,40}): |Forbidden\. Insufficient permissions of the requested operation/'
    hints: ['Error: You are not allowed to ', Insufficient permissions of the requested]
    says: 'the dashboard does not allow this: {action}'
    symptom: A red box on the page.
    meaning: 'Mostly it is the state of the thing and no missing right: a volume is attached, has snapshots or is still being made, an image is protected, an instance has a task. Else the user lacks the role, or the policy files of Horizon differ from those of the service.'
    now:
      - Do the same with `openstack`, which says why; `openstack volume snapshot list --volume ID`
    prevent: Give Horizon the policy files of the services.
    source: 'Horizon: horizon/tables/actions.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: You are not allowed to delete volume: vol1'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: You are not allowed to do that'

  - id: horizon.page-forbidden
    severity: info
    layer: service
    title: The dashboard does not let this user see a page
    pattern: /You are not authorized to access this page|You do not have permission to access the resource/
    hints: [You are not authorized to access this page, You do not have permission to access the resource]
    says: the dashboard does not let this user see a page
    symptom: The log-in page comes again.
    meaning: The address, often kept in `?next=`, is that of an admin page, and the user is no admin in this project. Or the service of the page is not in the catalog, or the policy files of Horizon are out of date.
    now:
      - Open the dashboard without `?next=`; choose the right project; `openstack role assignment list --names --user USER`
    prevent: Bookmark the first page.
    source: 'horizon: horizon/templates/not_authorized.html; horizon: horizon/templates/auth/_login_form.html'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You are not authorized to access this page
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] TypeError: Object of type Token is not JSON serializable'

  - id: horizon.browser-blocked
    severity: warning
    layer: service
    title: An upload is refused by the browser or by Apache
    pattern: /:9292\/v2\/images\S{0,80}.{0,200}(?:blocked by CORS policy|Access-Control-Allow-Origin)|Requested content-length of \d{1,15} is larger than the configured limit|The requested resource does not allow request data with POST/
    hints:
      - does not allow request data with POST
      - blocked by CORS policy
      - No 'Access-Control-Allow-Origin
      - Requested content-length of
    says: an upload is refused on its way
    symptom: Creating an image fails in the dashboard; the command line works.
    meaning: 'With `HORIZON_IMAGES_UPLOAD_MODE = "direct"` Glance must allow the origin of the dashboard. Through Apache, `LimitRequestBody` counts: 1 GiB since 2.4.54.'
    now:
      - 'glance-api.conf: `[cors] allowed_origin = https://DASHBOARD`; or `LimitRequestBody 0` in the site'
    prevent: Upload large images with the command line.
    source: 'httpd: modules/http/http_filters.c; horizon: doc/source/configuration/settings.rst'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The requested resource does not allow request data with POST requests, or the amount of data provided in
      - 'Nov 21 12:03:04 ctl2 sh[812]: Requested content-length of 2361393152 is larger than the configured limit of 1073741824'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: GET http://ctl:9292/v2/images 200'

  - id: horizon.form-too-large
    severity: warning
    layer: service
    title: A form is larger than Django allows
    pattern: /exceeded settings\.DATA_UPLOAD_MAX_/
    hints: [exceeded settings.DATA_UPLOAD_MAX_]
    says: a form is larger than Django allows
    symptom: Saving a large form ends with 400.
    meaning: '`DATA_UPLOAD_MAX_MEMORY_SIZE` is 2.5 MB and `DATA_UPLOAD_MAX_NUMBER_FIELDS` 1000; large templates and long lists of members exceed them.'
    now:
      - Raise the one that is named in local_settings.py; restart Apache
    prevent: Use the command line for large things.
    source: 'django: django/http/multipartparser.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RequestDataTooBig: Request body exceeded settings.DATA_UPLOAD_MAX_MEMORY_SIZE.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Console is currently unavailable. Please try again later.
