# The manager of Ceph, its modules and its dashboard.

signatures:
  - id: ceph.no-manager
    severity: warning
    layer: storage
    title: Ceph has no active manager
    pattern: '/MGR_DOWN|no active mgr|mgr: no daemons active/'
    hints: [MGR_DOWN, no active mgr, no daemons active]
    programs: /ceph|rados|rbd/i
    says: Ceph has no active manager
    symptom: Disks work on; `ceph df` and statistics are old, Cinder may see no room.
    meaning: 'ceph-mgr runs nowhere. Since Luminous a cluster needs one, and older guides and upgrades leave it out: `ceph-deploy mgr create HOST`. Or its keyring in /var/lib/ceph/mgr is missing or belongs to root.'
    now:
      - '`systemctl status ceph-mgr@HOST`; `systemctl start ceph-mgr.target`'
    prevent: A second manager on another host.
    source: 'Ceph manual: Health checks'
    matches:
      - '2026-11-21T12:03:04.123456789Z     mgr: no daemons active'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: no active mgr (MGR_DOWN)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [INF] Manager daemon a is now available'

  - id: ceph.mgr-module-off
    severity: warning
    layer: storage
    title: A command needs a module of the manager that is not running
    pattern: /Module '(?<module>\w+)' is not enabled(?:\/loaded)? \(required by command/
    hints: [(required by command ']
    says: module {module} of the manager is not running
    symptom: The command fails.
    meaning: The module is not enabled, or it did not load when the manager started.
    now:
      - '`ceph mgr module enable MODULE`; when it is on already: `ceph health detail`, the log of the manager, and `ceph mgr fail`'
    prevent: The same packages on all managers.
    source: 'Ceph: src/mgr/DaemonServer.cc'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error ENOTSUP: Module 'orchestrator' is not enabled/loaded (required by command 'orch ls'): use `ceph mgr module enable orchestrator` to enable it"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z module 'orchestrator' is already enabled (always-on)

  - id: ceph.mgr-module-failed
    severity: warning
    layer: storage
    title: A module of the manager has ended with an error
    pattern: '/Module ''(?<module>\w+)'' has (?:failed|experienced an error and cannot handle commands): (?<why>[^\n]{0,100})|\d mgr modules have failed(?! dep)|Unhandled exception from module ''(?<other>\w+)'' while running|Failed to construct class in ''(?<third>\w+)''|module ''(?<asked>\w+)'' command handler threw exception: (?<thrown>[^\n]{1,100})/'
    hints:
      - "' has failed: "
      - 'cannot handle commands: '
      - mgr modules have failed
      - Unhandled exception from module '
      - Failed to construct class in
      - 'command handler threw exception: PyO3'
    says: 'a module of the manager failed ({module}{other}{third}{asked}): {why}{thrown}'
    symptom: HEALTH_ERR; the commands or pages of that module do not work. Data is served.
    meaning: 'The module stays off until the manager starts again. dashboard and prometheus: their port is taken or their address is of another host. devicehealth: its pool was deleted or not usable. cephadm: a stored specification that it cannot read. "No module named": install that Python library. PyO3: this build of the manager does not work with the cryptography library of the system; take newer packages or the container.'
    now:
      - '`ceph health detail`; `ceph crash ls-new`; the traceback is in the log of the active manager'
      - Mend what it names, then `ceph mgr fail NAME` with the name of the active manager
      - '"No socket could be created": `ceph config dump | grep server_addr`; remove the address, or write 0.0.0.0 where IPv6 is off'
    prevent: Two managers; no address of one host in `mgr/dashboard/server_addr`.
    source: 'Ceph 16.2.15: messages in ceph-mgr; https://github.com/rook/rook/issues/10355'
    matches:
      - "2026-11-21T12:03:04.123+0000 7f55aa0b1700 -1 mgr handle_command module 'dashboard' command handler threw exception: PyO3 modules may only be initialized once per interpreter process"
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 mgr load Failed to construct class in 'cephadm'
      - "2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [ERR] Health check failed: Module 'devicehealth' has failed: disk I/O error (MGR_MODULE_ERROR)"
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [ERR] Health check update: 2 mgr modules have failed (MGR_MODULE_ERROR)'
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 124 : cluster [WRN] Health check failed: 2 mgr modules have failed dependencies (MGR_MODULE_DEPENDENCY)'

  - id: ceph.mgr-module-lacks-library
    severity: warning
    layer: storage
    title: A module of the manager lacks a Python library or its package
    pattern: '/[Mm]odule ''{1,2}(?<module>\w+)''{1,2} (?:has failed dependency|reports that it cannot run on the active manager daemon): (?!PyO3)(?<why>[^\n]{1,100})|all mgr daemons do not support module ''{1,2}(?<other>\w+)|mgr\[py\] (?:Module not found:|Class not found in module) ''(?<third>\w+)''/'
    hints:
      - "' has failed dependency: "
      - cannot run on the active manager daemon
      - all mgr daemons do not support module
      - mgr[py] Module not found
      - Class not found in module '
    says: 'the manager cannot load a module ({module}{other}{third}): {why}'
    symptom: The dashboard, `ceph orch` or another module is missing; disks work.
    meaning: '"No module named": that Python library is missing on the host of a manager, or one from pip hides that of the system. "Do not support": the package of the module (ceph-mgr-dashboard, ceph-mgr-cephadm) is not on every manager, or the manager has only just started.'
    now:
      - On all managers install the package, or python3-NAME of the library (pecan, routes, distutils); `pip list` shows strangers
      - '`systemctl restart ceph-mgr.target`; `ceph mgr module enable MODULE`'
    prevent: No pip outside of virtual environments on these hosts.
    source: 'Ceph: src/mgr/PyModuleRegistry.cc, src/mon/MgrMonitor.cc; https://github.com/ceph/ceph-ansible/issues/5353, https://github.com/ceph/ceph-ansible/issues/5439'
    matches:
      - "2026-11-21T12:03:04.123456789Z     Module 'restful' has failed dependency: No module named 'pecan'"
      - "2026-11-21T12:03:04.123456789Z Error ENOENT: all mgr daemons do not support module 'dashboard', pass --force to force enablement"
      - "2026-11-21T12:03:04.123456789Z Error ENOENT: module 'dashboard' reports that it cannot run on the active manager daemon: No module named 'routes' (pass --force to force enablement)"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z     Module 'restful' has failed dependency: PyO3 modules may only be initialized once per interpreter process"

  - id: ceph.mgr-modules-missing
    severity: warning
    layer: storage
    title: The status of Ceph names modules of the manager that do not load
    pattern: '/\b(?<!(?:Health check \w{1,10}:|Health detail:|overall HEALTH_\w{1,4}) [^\n]{0,300})(?<count>\d+) (?:ceph-)?mgr modules have failed dependencies|''(?<module>\w+)''{1,2} (?:has failed dependency|reports that it cannot run on the active manager daemon): PyO3 modules/'
    hints: [have failed dependencies, ': PyO3 modules']
    programs: /(?!)/
    says: 'modules of the manager do not load: {count}{module}'
    symptom: The dashboard, `ceph orch` or the balancer is missing; disks work.
    meaning: 'PyO3: python3-cryptography or python3-bcrypt of this system (as in Debian 12) cannot be loaded by several modules of one manager. Else a Python library is missing on the host of the manager.'
    now:
      - '`ceph health detail` names each module and its reason; install what is missing on all managers, and restart them'
      - 'PyO3: upgrade Ceph to a build that has the fix, or run the managers in containers'
    prevent: Take Ceph and Python from builds that belong together.
    source: 'Ceph: src/mgr/PyModuleRegistry.cc; manual: Health checks, MGR_MODULE_DEPENDENCY'
    matches:
      - "2026-11-21T12:03:04.123456789Z     Module 'dashboard' has failed dependency: PyO3 modules may only be initialized once per interpreter process"
      - 2026-11-21T12:03:04.123456789Z             10 mgr modules have failed dependencies
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 ceph-mon[812]: Health check failed: 13 mgr modules have failed dependencies (MGR_MODULE_DEPENDENCY)'

  - id: ceph.mgr-modules
    severity: info
    layer: storage
    title: Ceph manager modules have failed dependencies
    noise: true
    pattern: '/(?:Health check \w{1,10}:|Health detail:|overall HEALTH_\w{1,4}) [^\n]{0,300}mgr modules? ha(?:s|ve) failed dependencies|(?<!(?:failed dependency|manager daemon|has failed|handle commands|threw exception): )PyO3 modules (?:do not yet support subinterpreters|(?:compiled for .{1,40} )?may only be initialized once)/'
    hints: [failed dependencies, PyO3 modules]
    # What a command prints is left to ceph.mgr-modules-missing and ceph.mgr-module-failed.
    programs: /^ceph/
    says: ''
    symptom: HEALTH_WARN for good on Debian 13.
    meaning: 'Modules of the manager do not load; RBD does not need them. PyO3: python3-cryptography or python3-bcrypt of this system cannot be loaded by several modules at once, which stops dashboard, restful and cephadm. Else a Python library is missing.'
    now:
      - '`ceph health detail` names each module and its reason; install what is missing on all managers and restart them'
      - 'PyO3: upgrade Ceph to a build that has the fix, or run the managers in containers; `ceph mgr module disable MODULE` for those that nobody needs'
    prevent: Nothing.
    source: measured on Debian 13
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 ceph-mgr[811]: ImportError: PyO3 modules may only be initialized once per interpreter process'
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] Health check failed: 13 mgr modules have failed dependencies (MGR_MODULE_DEPENDENCY)'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Module 'dashboard' has failed dependency: PyO3 modules may only be initialized once per interpreter process"
      - 2026-11-21T12:03:04.123456789Z 10 mgr modules have failed dependencies
      - "2026-11-21T12:03:04.123456789Z Module 'cephadm' has failed: PyO3 modules do not yet support subinterpreters"
      - '2026-11-21T12:03:04.123+0000 mon.a (mon.0) 123 : cluster [WRN] mgr a is now active'

  - id: ceph.telemetry-changed
    severity: info
    layer: storage
    title: Telemetry of Ceph waits for new consent
    pattern: /Telemetry requires re-opt-in/
    hints: [requires re-opt-in]
    says: telemetry waits for new consent
    symptom: HEALTH_WARN, and nothing else.
    meaning: An upgrade changed what the report holds.
    now:
      - '`ceph telemetry show`; then `ceph telemetry on --license sharing-1-0` or `ceph telemetry off`'
    prevent: Nothing.
    source: 'Ceph manual: Health checks (drunkard/ceph-Chinese-doc: rados/operations/health-checks.rst)'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] TELEMETRY_CHANGED: Telemetry requires re-opt-in'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Telemetry is on

  - id: ceph.dashboard-no-socket
    severity: warning
    layer: storage
    title: A module of the manager cannot listen on its address
    pattern: /(?:dashboard|prometheus)[^\n]{0,200}No socket could be created/
    hints: [No socket could be created]
    says: a module of the manager cannot listen on its address
    symptom: The dashboard or the metrics are away, often since a failover.
    meaning: '`server_addr` is the address of one host, and another manager is active now. Or the port is taken, or the address is `::` on a host without IPv6.'
    now:
      - '`ceph config set mgr mgr/dashboard/server_addr 0.0.0.0`, or for each manager `mgr/dashboard/NAME/server_addr`; likewise for prometheus; `ceph mgr fail`'
    prevent: No single address for all managers.
    source: 'Ceph 16.2: mgr/dashboard/module.py (server_addr)'
    instead: [ceph.mgr-module-failed]
    matches:
      - '2026-11-21T12:03:04.123456789Z Module ''dashboard'' has failed: OSError("No socket could be created -- ((''10.0.0.5'', 8443): [Errno 99] Cannot assign requested address)")'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [dashboard INFO root] server: ssl=yes host=:: port=8443'

  - id: ceph.dashboard-unready
    severity: warning
    layer: storage
    title: The dashboard of Ceph lacks a step of its set-up
    pattern: '/Please specify the file containing [^\n]{1,60} with "-i" option|Config not ready to serve, waiting: no certificate configured/'
    hints: [Please specify the file containing, 'waiting: no certificate configured']
    says: the dashboard is not set up
    symptom: The dashboard does not listen, or has no user.
    meaning: It serves only with a certificate, or with TLS switched off. Newer releases take passwords from a file only.
    now:
      - '`ceph dashboard create-self-signed-cert`; `ceph mgr services` shows the address'
      - '`ceph dashboard ac-user-create NAME -i FILE administrator`'
    prevent: Follow the manual of your release.
    source: 'Ceph 18.2: mgr_module.py and the modules of the manager'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Please specify the file containing the password/secret with "-i" option.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Self-signed certificate created

  - id: ceph.dashboard-password-weak
    severity: info
    layer: storage
    title: The dashboard of Ceph refuses the password
    pattern: '/EINVAL: Password (?:is too weak|must not)/'
    hints: ['EINVAL: Password ']
    says: the dashboard of Ceph refuses the password
    symptom: The user is not made or changed.
    meaning: Its policy asks for eight characters at least, and may ask for more.
    now:
      - Choose a longer one, without the name of the user
    prevent: Generate passwords.
    source: 'Ceph 16.2: mgr/dashboard/services/access_control.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Password is too weak.'
      - '2026-11-21T12:03:04.123456789Z Error EINVAL: Password is too weak.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Username and password updated

  - id: ceph.dashboard-without-gateway
    severity: warning
    layer: storage
    title: The dashboard of Ceph has no account at the object gateway
    pattern: /No RGW credentials found|RGW REST API failed request with status code 40[34]/
    hints: [No RGW credentials found, ' REST API failed request with status code']
    says: the dashboard of Ceph has no account at the object gateway
    symptom: The pages of the object gateway show an error.
    meaning: 'Its system user is missing or has other keys. 404: the admin API is off, or the gateway takes the name of its host for a bucket.'
    now:
      - '`ceph dashboard set-rgw-credentials`; `admin` must be in `rgw_enable_apis`'
      - 'Before Pacific: `radosgw-admin user create --uid dashboard --display-name dashboard --system`, and give its keys to `ceph dashboard set-rgw-api-access-key` and `set-rgw-api-secret-key`'
      - '404: the name by which the dashboard calls the gateway must be in `hostnames` of the zone group, or be `rgw_dns_name`'
    prevent: Repeat the command after making a realm.
    source: 'Ceph 16.2: mgr/dashboard/services/rgw_client.py; Ceph 16.2: mgr/dashboard/rest_client.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No RGW credentials found, please consult the documentation on how to enable RGW for the dashboard.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z RGW credentials configured

  - id: ceph.dashboard-monitoring-unreached
    severity: warning
    layer: storage
    title: The dashboard of Ceph does not reach its monitoring
    pattern: /Could not reach (?:Alertmanager|Prometheus)'s API on/
    hints: ["'s API on "]
    says: the dashboard of Ceph does not reach its monitoring
    symptom: Errors pop up on every page.
    meaning: The stored address names a host that the manager cannot resolve, or from which the service has moved.
    now:
      - '`ceph orch ps`; `ceph dashboard set-alertmanager-api-host URL`, `ceph dashboard set-prometheus-api-host URL`'
    prevent: Names that resolve inside the container of the manager.
    source: 'Ceph 16.2: mgr/dashboard/controllers/prometheus.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not reach Alertmanager's API on http://ceph1:9093/api/v1
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Option ALERTMANAGER_API_HOST updated

  - id: ceph.dashboard-debug
    severity: info
    layer: storage
    title: The dashboard of Ceph shows its tracebacks to everybody
    pattern: /Dashboard debug mode is enabled/
    hints: [Dashboard debug mode is enabled]
    says: the dashboard of Ceph shows its tracebacks to everybody
    symptom: Error pages tell inner details.
    meaning: Somebody switched it on to find a fault.
    now:
      - '`ceph dashboard debug disable`'
    prevent: Switch it off after the search.
    source: 'Ceph 16.2: mgr/dashboard/plugins/debug.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z [WRN] DASHBOARD_DEBUG: Dashboard debug mode is enabled'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Debug: 'disabled'"
