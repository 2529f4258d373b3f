# Python modules and drivers of OpenStack services, and mixed releases.

signatures:
  - id: service.module-missing
    severity: critical
    layer: service
    title: A Python module, or a name in it, is missing
    pattern: '/(?:ImportError|ModuleNotFoundError): (?:No module named ''?(?!''?setuptools_rust)(?<module>[\w.]+)|cannot import name ''?(?!''?main\b)(?<name>\w+))|^(?:\[[^\]]*\] )?No module named ''?(?<other>[\w.]+)|^CRITICAL \w{1,20} {1,4}No module named|Exception raised: No module named ''?(?<raised>[\w.]+)/'
    hints: ['ImportError: ', 'ModuleNotFoundError: ', 'No module named ']
    says: 'Python does not find what is imported: {module}{name}{other}{raised}'
    symptom: The service or command, or one of its drivers, does not start.
    meaning: Likely a package is not installed for this Python, packages of two releases (or pip beside apt) are mixed, or a library is too new for this Python. Or an option names a module that does not exist (any more).
    now:
      - Install its package (`apt-file search MODULE`), such as python3-memcache. For MySQLdb write `mysql+pymysql://` in `connection`
      - '`grep -rn MODULE /etc/SERVICE`: rpc_backend, core_plugin, a driver or a filter of api-paste.ini from an older release; remove it or write its new name'
      - '`pip list -v` shows copies below /usr/local or ~/.local that hide those of the distribution: remove them'
      - 'Only under Apache: mod_wsgi is for another Python (install libapache2-mod-wsgi-py3), or `python-home` misses the environment'
      - 'It is there, and only root can read it (pip under umask 077): `chmod -R a+rX /usr/local/lib/python3*`'
    prevent: One source of packages on a host.
    source: 'Python manual: Built-in exceptions, ImportError'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR stevedore.extension [None req-0f0f1e1e admin] Could not load 'rbd': ModuleNotFoundError: No module named 'rados'"
      - "2026-11-21T12:03:04.123456789Z Exception raised: No module named 'queue'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO stevedore [None req-0f0f1e1e admin] loaded rbd

  - id: service.library-optional
    severity: warning
    layer: service
    title: A library that only some drivers need is not installed
    pattern: /'NoneType' object has no attribute '(?<name>Rados|RBD|Image|Ioctx|ImageNotFound|ObjectNotFound|initialize|open_auth|openAuth|Client|Redis|StrictRedis)'/
    hints:
      - no attribute 'Rados'
      - no attribute 'RBD'
      - no attribute 'Image'
      - no attribute 'Ioctx'
      - no attribute 'ImageNotFound'
      - no attribute 'ObjectNotFound'
      - no attribute 'initialize'
      - no attribute 'open
      - no attribute 'Client'
      - no attribute 'Redis'
      - no attribute 'StrictRedis'
    says: a library is not installed here ({name})
    symptom: All requests to that driver fail.
    meaning: 'The service starts without it and fails when it is used. Rados, RBD: python3-rados and python3-rbd; initialize: python3-ldap; openAuth: python3-libvirt.'
    now:
      - '`apt install python3-rados python3-rbd` (or the library above), restart; a container: another image, or build it with them'
    prevent: The same packages on all hosts of the role.
    source: 'glance_store: _drivers/rbd.py; cinder: volume/drivers/rbd.py'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR glance.common.wsgi [req-1 admin] AttributeError: 'NoneType' object has no attribute 'Rados'"
    nearMisses:
      - "2026-11-21 12:03:04.123 7 ERROR glance.common.wsgi [req-1 admin] AttributeError: 'NoneType' object has no attribute 'size'"

  - id: service.packages-mixed
    severity: critical
    layer: service
    title: A Python package is missing or has a version that does not fit
    pattern: '/VersionConflict: \(?(?<package>[\w.-]+ [\d.]+)|DistributionNotFound: The ''(?<missing>[^'']+)'' distribution|Installed distribution [\w.-]{1,60} [\d.]{1,20} conflicts with requirement|Exception raised: \(.{1,200}Requirement\.parse\(|DistributionNotFound: (?!The '')(?<old>[\w.<>=!,-]{2,80})|PackageNotFoundError: (?:No package metadata was found for )?(?<unknown>[\w.-]{2,60})/'
    hints:
      - 'PackageNotFoundError: '
      - conflicts with requirement
      - 'Exception raised: ('
      - 'VersionConflict: '
      - 'DistributionNotFound: '
    says: 'a Python package is missing or has a version that does not fit: {package}{missing}{old}{unknown}'
    symptom: The service or command that needs the package may not start.
    meaning: Packages of different releases are mixed, or one is not installed. Some come from pip or another repository than the rest.
    now:
      - '`apt policy python3-PACKAGE`: from where; `pip list --path /usr/local/lib/python3*/dist-packages`: remove what pip put there'
      - 'Install the packages of one release anew: `apt install --reinstall PACKAGE`'
    prevent: One source of packages on a host.
    source: 'setuptools: pkg_resources'
    matches:
      - '2026-11-21T12:03:04.123456789Z importlib.metadata.PackageNotFoundError: No package metadata was found for nova'
      - '2026-11-21T12:03:04.123456789Z pkg_resources.DistributionNotFound: oslo.config>=1.2.0'
      - 'Nov 21 12:03:04 ctl2 sh[812]: error: Installed distribution six 1.7.3 conflicts with requirement six>=1.9.0'
      - "2026-11-21 12:03:04.123456 ContextualVersionConflict: (urllib3 1.13.1 (/usr/lib/python3/dist-packages), Requirement.parse('urllib3==1.12'), set(['requests']))"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] VersionConflict

  - id: service.binding-too-old
    severity: warning
    layer: service
    title: A Python library does not fit the one below it
    pattern: /module 'libvirt' has no attribute '(?<constant>VIR_\w{1,80})'/
    hints: [module 'libvirt' has no attr]
    says: a library lacks {constant}
    symptom: The service or the client fails with AttributeError.
    meaning: 'pip has put a library beside those of the packages: a libvirt-python that was built against an older libvirt.'
    now:
      - '`python3 -m pip list -v | grep -i libvirt` shows where it comes from'
      - Remove the one under /usr/local; take python3-libvirt of the distribution
    prevent: No pip outside of a virtual environment.
    source: https://github.com/vexxhost/atmosphere/issues/741
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] AttributeError: module 'libvirt' has no attribute 'VIR_CONNECT_LIST_NODE_DEVICES_CAP_VDPA'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] AttributeError: module 'lib' has no attribute 'open'"

  - id: service.driver-unknown
    severity: critical
    layer: service
    title: A service cannot load a driver or plugin
    pattern: /No '?(?<kind>[\w.]+)'? driver found, looking for '?(?<driver>[\w.:-]+)|Class (?<class>[\w.]+) cannot be found|Plugin '?(?<core>[\w.]+)'? not found|Failed to load transport driver/
    hints: [Failed to load transport driver, ' driver found, looking for', ' cannot be found', 'Plugin ']
    says: driver {driver}{class}{core} does not exist or cannot be loaded
    symptom: The service does not start, or lacks what the driver does.
    meaning: 'The name is misspelt or of another release, or the package with the driver is not installed. After an upgrade the path of a class often has to become a short name. Or the driver is there and its import fails: the error just above says why.'
    now:
      - '`grep -rn DRIVER /etc/SERVICE`: the option; write the name that the reference of this release has'
      - 'The name is right: `apt-file search` for its module, and install the package'
      - 'Usual names: `core_plugin = ml2`, `service_plugins = router` (OVN: `ovn-router`), Keystone `[token] provider = fernet`. No comment behind a value'
    prevent: 'Read the upgrade notes: drivers are renamed and removed there.'
    source: 'stevedore: stevedore/driver.py, named.py; oslo.utils: importutils'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] DriverLoadFailure: Failed to load transport driver "rabit": not found'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] RuntimeError: No 'nova.scheduler.driver' driver found, looking for 'filter'"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] ImportError: Class neutron.plugins.ml2.plugin.ML2Plugin cannot be found (x)'
    nearMisses:
      - "2026-11-21 12:03:04.123 7 ERROR nova [-] Could not load 'server_set': No module named 'novaclient'"
      - "2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] Loaded extension driver names: ['port_security']"

  - id: service.driver-not-named
    severity: warning
    layer: service
    title: A service finds no driver of that name
    pattern: /Could not load (?!plugin$)'?(?<driver>[\w.:-]*\w)'?$/
    hints: ['Could not load ']
    says: no driver is registered as {driver}
    instead: [service.driver-unknown]
    symptom: 'None, if the service goes on: it then imports the name as a class. Else it lacks what the driver does.'
    meaning: The path of a class stands where a short name is looked up first. Or the name is misspelt, or its package is not installed.
    now:
      - 'An error follows: `grep -rn DRIVER /etc/SERVICE`, and write the name that the reference of this release has'
      - 'The name is right: `apt-file search` for its module, and install the package'
    prevent: The short names of drivers, as in `interface_driver = openvswitch`.
    source: 'stevedore: stevedore/named.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Could not load neutron.agent.linux.interface.OVSInterfaceDriver
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: Could not load plugin'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Could not load 'ovn': No module named 'ovsdbapp'"

  - id: service.plugin-not-loaded
    severity: warning
    layer: service
    title: A Python program cannot load a driver or plugin
    pattern: '/Could not load (?!plugin$)(?:u?''(?!\w{1,80}_(?:set|unset|list|show|create|delete)'')(?<broken>[\w.:-]{1,200})''(?=: |$)|(?<absent>[\w.:-]{0,200}\w)$)/'
    hints: ['Could not load ']
    says: driver {broken}{absent} does not exist or cannot be loaded
    symptom: None if it is not used. Else the service does not start, or lacks what the driver does.
    meaning: With a reason behind the name, the driver is installed and its import fails. Without one, the name is misspelt or of another release, or its package is not installed.
    now:
      - '`grep -rn DRIVER /etc/SERVICE`: if an option names it, write the name that the reference of this release has'
      - 'The name is right: install the package of the driver, or of the module that the reason names'
    prevent: 'Read the upgrade notes: drivers are renamed and removed there.'
    source: 'stevedore: extension.py, named.py'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR stevedore.extension [-] Could not load 'swift': No module named 'swiftclient'"
      - 2026-11-21 12:03:04.123 7 WARNING stevedore.named [-] Could not load openvswich
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: Could not load plugin'
      - "2026-11-21 12:03:04.123 7 ERROR nova [-] Could not load 'server_set': No module named 'novaclient'"
      - 'Nov 21 12:03:04 ctl1 backup[7]: Could not load certificate: bad path'

  - id: service.objects-differ
    severity: warning
    layer: service
    title: A peer does not know an object or a call, often of another release
    pattern: /Version (?<version>\d{1,3}\.\d{1,3}) of (?<object>\w{1,60}) is not supported|Endpoint does not support RPC method (?<method>\w{1,80})/
    hints: [IncompatibleObjectVersion, 'is not supported, supported version', does not support RPC method]
    says: a peer does not know {object} {version}{method}
    symptom: Hosts do not register, or their work fails.
    meaning: A compute host or agent is newer than the controllers, often from another repository; or a controller was not restarted after the upgrade. Controllers go first.
    now:
      - 'Compare on both hosts: `nova-manage --version`, `dpkg -l` or `rpm -qa`'
      - Upgrade and restart conductor or server, or put this host back
    prevent: One repository of one release on all hosts.
    source: 'oslo.versionedobjects: exception.py; oslo.messaging: rpc/dispatcher.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] IncompatibleObjectVersion: Version 1.22 of Service is not supported'
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] NoSuchMethod: Endpoint does not support RPC method get_ports'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Version 1.22 of Service is in use

  - id: service.schema-newer
    severity: warning
    layer: database
    title: This release does not know a revision of the database schema
    pattern: /Can't locate revision identified by '(?<revision>\w+)'|No such revision or branch '(?<other>\w+)'/
    hints: [Can't locate revision identified, No such revision or branch]
    says: this release does not know the schema revision {revision}{other}
    symptom: The migration stops. The service may fail too, if its database is at that revision.
    meaning: 'The revision was mistyped in the command. Else the database is at it: a host with a newer release ran its migrations, or the packages here were put back. Or the database is too old: releases were skipped, and this one no longer has its migrations. In Neutron the revision may be of a plugin that is no longer installed.'
    now:
      - '`SELECT * FROM alembic_version` in that database (Neutron has one such table for each plugin): not there, so correct the command'
      - 'Install the newer release here too: `apt policy PACKAGE` on all controllers'
      - 'Back to the old one: only with the copy of the database from before'
      - 'Releases were skipped: copy the database, then run `db sync` of each release between'
    prevent: 'A copy before each upgrade: `hastack backup`.'
    source: 'alembic: alembic/script/revision.py, base.py; seen with the migrations of Placement'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR neutron [req-0f0f1e1e admin] CommandError: Can't locate revision identified by 'f4b9654dd40c'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO alembic.runtime.migration [req-0f0f1e1e admin] Running upgrade f4b9654dd40c -> a010322604bc

  - id: service.library-differs
    general: cause
    instead: [system.program-fault]
    severity: warning
    layer: service
    title: A program and its library do not fit together
    pattern: /(?<what>got an unexpected keyword argument '\w{1,60}'|Got unknown keyword args|(?:module '[\w.]{1,80}'|'module' object) has no attribute '\w{1,60}')/
    hints: [got an unexpected keyword argument, Got unknown keyword args, has no attribute]
    says: '{program} calls what a library does not have: {what}'
    symptom: The command or request fails each time.
    meaning: 'Mostly a Python library is of another version than the program was written for: pip installed the newest one beside the packages, or an upgrade was left half done, or the service was not restarted after it.'
    now:
      - The last file of the traceback shows the library; a path in /usr/local or ~/.local is from pip
      - Install the version that upper-constraints.txt of this release names
    prevent: One source of packages; pip only in a virtual environment, with constraints.
    source: reports of operators in the tracker of Nova
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] TypeError: __init__() got an unexpected keyword argument 'retries'"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] AttributeError: module 'crypto' has no attribute 'load'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] AttributeError: 'NoneType' object has no attribute 'get'"
