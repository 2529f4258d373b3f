# Python and its libraries not fitting each other or their host.

signatures:
  - id: python.requests-mixed
    severity: info
    layer: service
    title: The library requests runs with other libraries than it was made for
    pattern: '/RequestsDependencyWarning: /'
    hints: ['RequestsDependencyWarning: ']
    says: the library requests runs with other libraries than it was made for
    symptom: A warning before each command; sometimes errors of TLS.
    meaning: pip upgraded urllib3 or chardet over the packages of the distribution.
    now:
      - '`pip list -v` shows which come from /usr/local or ~/.local; uninstall those with pip'
    prevent: Use pip only in a virtual environment.
    source: 'requests: __init__.py'
    noise: true
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RequestsDependencyWarning: urllib3 (1.26.5) or chardet (3.0.4) doesn't match a supported version!"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] LookupError: No section 'main' (prefixed by 'app' or 'application') found in config /etc/keystone/keystone.conf"

  - id: python.openssl-mismatch
    severity: critical
    layer: host
    title: pyOpenSSL does not fit cryptography or the program that uses it
    pattern: /(?:module '(?:lib|OpenSSL\.\w{1,10})'|'module' object) has no attribute '(?<name>(?:X509|SSL_|OpenSSL_|GEN_|Cryptography_|PKCS)\w{0,60})'/
    hints:
      - attribute 'X509
      - attribute 'SSL_
      - attribute 'OpenSSL_
      - attribute 'GEN_
      - attribute 'Cryptography_
      - attribute 'PKCS
    says: '{name} is missing in pyOpenSSL or cryptography'
    symptom: Clients, services and often pip itself end at their start.
    meaning: pip brought a new cryptography beside an old pyOpenSSL, mostly that of the distribution. Or a new pyOpenSSL has dropped what the program uses, such as PKCS12.
    now:
      - 'In a virtual environment: `pip install -U pyOpenSSL`, or go back to the older cryptography'
      - 'With packages of the distribution, or if pip fails too: move the cryptography that pip installed out of /usr/local/lib/python3*/ or ~/.local/lib/'
    prevent: pip only in an environment, with the upper-constraints.txt of the release.
    source: https://github.com/pyca/pyopenssl/issues/1114; https://github.com/pyca/pyopenssl/issues/1179; https://github.com/pyca/pyopenssl/issues/525
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: AttributeError: module 'lib' has no attribute 'X509_V_FLAG_NOTIFY_POLICY'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: AttributeError: module 'os' has no attribute 'X509'"

  - id: python.eventlet-mismatch
    severity: critical
    layer: host
    title: A library, often eventlet, does not fit dnspython or this Python
    pattern: /module 'dns\.\w{1,20}' has no attribute|must be _socket\.socket, not GreenSSLSocket|module 'ssl' has no attribute 'wrap_socket'|super\(SSLContext, SSLContext\)\.\w{1,20}\.(?:__)?set/
    hints: [module 'dns., not GreenSSLSocket, no attribute 'wrap_socket', 'super(SSLContext, SSLContext)']
    says: a library, often eventlet, fails with dnspython or the ssl module
    symptom: The service does not start, or fails at each connection with TLS.
    meaning: dnspython is newer than this eventlet can bear (2.0 and 2.3 each broke older ones), or eventlet is too old for Python 3.12. A RecursionError in ssl.py comes when ssl was loaded before eventlet patched it. Any other library that calls `ssl.wrap_socket` fails on Python 3.12 too.
    now:
      - '`pip list | grep -i -e eventlet -e dnspython`; install the pair that upper-constraints.txt of the release names: a newer eventlet, or an older dnspython'
      - Restart the service
    prevent: Install with the constraints of the release.
    source: https://github.com/eventlet/eventlet/issues/619; https://github.com/eventlet/eventlet/issues/781; https://github.com/eventlet/eventlet/issues/957; https://github.com/rthalley/dnspython/issues/629
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: AttributeError: module 'dns.rdtypes' has no attribute 'ANY'"
      - 'Nov 21 12:03:04 ctl2 sh[812]:     super(SSLContext, SSLContext).options.__set__(self, value)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Collecting dnspython'

  - id: python.own-resolver
    severity: warning
    layer: host
    title: The resolver of eventlet finds no address
    pattern: /\[Errno -3\] Lookup timed out|\[Errno -2\] No address found|dns\.resolver\.NoResolverConfiguration/
    hints: ['] Lookup timed out', '] No address found', NoResolverConfiguration]
    says: eventlet cannot resolve a name
    symptom: A service does not reach others by name, though `ping` does.
    meaning: eventlet asks DNS itself, through dnspython. An old eventlet fails so with dnspython 2; else the server in /etc/resolv.conf is silent, or the name is unknown.
    now:
      - '`getent hosts NAME` works: upgrade eventlet (or `pip install "dnspython<2"`), or set `EVENTLET_NO_GREENDNS=yes` in the unit'
      - 'It does not: /etc/hosts, /etc/resolv.conf'
    prevent: Names of the control plane in /etc/hosts; the constraints of the release.
    source: https://github.com/rthalley/dnspython/issues/575; https://github.com/nameko/nameko/issues/688; https://github.com/eventlet/eventlet/issues/390; https://github.com/eventlet/eventlet/issues/736
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: socket.gaierror: [Errno -3] Lookup timed out'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Lookup finished'

  - id: python.part-removed
    severity: warning
    layer: host
    title: This Python no longer has a part that the program needs
    pattern: /No module named \\{0,2}'?(?<name>pkg_resources|distutils|imp|crypt|cgi|pipes)\b/
    hints: [No module named]
    says: Python has no {name}
    instead: [service.module-missing]
    symptom: The program or its installation ends at once.
    meaning: Python 3.12 dropped distutils and imp and puts no setuptools into environments; 3.13 dropped crypt, cgi and pipes; setuptools 82 dropped pkg_resources.
    now:
      - 'pkg_resources, distutils: `pip install "setuptools<81"` in that environment; pbr 7.0.2 and later do without'
      - Else use the Python that this release was made for, or a newer release
    prevent: A distribution that the release supports; pin setuptools.
    source: https://github.com/zooniverse/panoptes-cli/issues/257; https://github.com/cloudbase/PyMI/issues/57; https://github.com/openstack/rally/pull/35
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: ModuleNotFoundError: No module named 'pkg_resources'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: ModuleNotFoundError: No module named 'cryptography'"
      - "Nov 21 12:03:04 ctl2 sh[812]: ModuleNotFoundError: No module named 'importlib_metadata'"

  - id: python.library-changed
    severity: warning
    layer: host
    title: A Python library is of another release than the program expects
    pattern: '/load\(\) missing 1 required positional argument: ''Loader''|cannot import name ''?(?:environmentfilter|contextfilter|soft_unicode|Markup|escape)''? from ''(?:jinja2|markupsafe)|''(?:Session|Engine|EntryPoints)'' object has no attribute ''(?:scalars|execute|get|items)''|module ''collections'' has no attribute ''[A-Z]\w{1,20}''|object has no attribute ''_frame_writer''|No module named ''?vine\.five|no attribute ''(?:_deletetouch|getargspec|OpenStackConfigException)''|module ''bcrypt'' has no attribute ''__about__''|password cannot be longer than 72 bytes|cannot import name ''?(?:ugettext\w{0,5}|force_text|url_quote)\b|cannot import name ''url'' from ''django|urllib3 v2(?:\.0)? only supports OpenSSL|has no attribute ''PROTOCOL_SSLv[23]''|unexpected keyword argument ''(?:deprecated_(?:for_removal|since|reason)|mutable|scope_types|method_whitelist|allowed_methods)''|libcurl link-time ssl backend|this is MySQLdb version /'
    hints:
      - link-time ssl backend
      - this is MySQLdb version
      - PROTOCOL_SSLv
      - argument 'deprecated_
      - argument 'mutable'
      - argument 'scope_types'
      - argument 'method_whitelist'
      - argument 'allowed_methods'
      - only supports OpenSSL 1.1.1
      - _deletetouch
      - "'getargspec'"
      - OpenStackConfigException
      - attribute '__about__'
      - longer than 72 bytes
      - ugettext
      - force_text
      - url_quote
      - name 'url' from 'django
      - "'_frame_writer'"
      - vine.five
      - "argument: 'Loader'"
      - from 'jinja2
      - from 'markupsafe
      - "'Session' object has no"
      - "'Engine' object has no"
      - "'EntryPoints' object has no"
      - "'collections' has no attribute"
    says: a Python library does not fit the program or another library
    instead: [service.module-missing]
    symptom: The program fails at its start or at this step.
    meaning: A library was installed without the constraints of the release. The word in the error tells which one.
    now:
      - '`pip install -c upper-constraints.txt LIBRARY` with the file of this release, or upgrade the program'
      - "'Loader': PyYAML 6. jinja2, markupsafe: Jinja2 3.1, MarkupSafe 2.1. Session, Engine: SQLAlchemy. EntryPoints: importlib-metadata 5. url_quote: Werkzeug 3"
      - '_frame_writer: amqp 2 under kombu 3. vine.five: vine 5 under amqp 2. bcrypt, 72 bytes: bcrypt 4.1 or 5 under passlib. OpenSSL: take urllib3 below 2'
      - 'Horizon: ugettext, force_text and url come from an old plugin under Django 4, _deletetouch from python-memcached 1.60 under Django 3.2'
      - 'collections: Python 3.10 is too new for it; getargspec: 3.11. OpenStackConfigException: os-client-config and openstacksdk do not fit each other'
    prevent: Always install with upper-constraints.txt.
    source: https://github.com/gnocchixyz/gnocchi/issues/1349; https://github.com/OUXT-Polaris/ouxt_automation/issues/200; https://github.com/stackhpc/kayobe-original/issues/128; https://github.com/celery/kombu/issues/595; https://github.com/celery/py-amqp/issues/340
    matches:
      - '2026-11-21T12:03:04.123456789Z ImportError: this is MySQLdb version (1, 2, 5), but _mysql is version (1, 4, 6)'
      - '2026-11-21T12:03:04.123456789Z ImportError: pycurl: libcurl link-time ssl backend (nss) is different from compile-time ssl backend (none/other)'
      - "2026-11-21T12:03:04.123456789Z TypeError: __init__() got an unexpected keyword argument 'deprecated_for_removal'"
      - "2026-11-21T12:03:04.123456789Z AttributeError: 'module' object has no attribute 'PROTOCOL_SSLv3'"
      - "Nov 21 12:03:04 ctl2 sh[812]: ImportError: urllib3 v2 only supports OpenSSL 1.1.1+, currently the 'ssl' module is compiled with 'OpenSSL 1.0.2k'"
      - "Nov 21 12:03:04 ctl2 sh[812]: AttributeError: 'Client' object has no attribute '_deletetouch'"
      - "Nov 21 12:03:04 ctl2 sh[812]: ImportError: cannot import name 'ugettext_lazy' from 'django.utils.translation'"
      - "Nov 21 12:03:04 ctl2 sh[812]: AttributeError: 'Connection' object has no attribute '_frame_writer'"
      - "Nov 21 12:03:04 ctl2 sh[812]: ModuleNotFoundError: No module named 'vine.five'"
      - "Nov 21 12:03:04 ctl2 sh[812]: TypeError: load() missing 1 required positional argument: 'Loader'"
      - "Nov 21 12:03:04 ctl2 sh[812]: AttributeError: 'EntryPoints' object has no attribute 'get'"
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: AttributeError: 'NoneType' object has no attribute 'get'"

  - id: python.stale-bytecode
    severity: warning
    layer: service
    title: A compiled file of Python is damaged or of another version
    pattern: /bad marshal data|bad magic number in /
    hints: [bad marshal data, 'bad magic number in ']
    says: a compiled file of Python is damaged or of another version
    symptom: A program does not start.
    meaning: A .pyc file was cut by a full disk or a loss of power, or was left by Python 2.
    now:
      - Delete the .pyc files of the package that the traceback names; Python makes them anew from the .py files beside them
    prevent: Remove an old environment instead of upgrading it.
    source: strings of python3.11
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ValueError: bad marshal data (unknown type code)'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ImportError: bad magic number in ''nova.conf'': b''\x03\xf3\r\n'''
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] pip._vendor.urllib3.exceptions.ReadTimeoutError: HTTPSConnectionPool(host='files.pythonhosted.org', port=443): Read timed out."

  - id: python.home-unreachable
    severity: critical
    layer: host
    title: Python cannot reach its own environment
    pattern: /Unable to stat Python home (?<path>\S{1,120}?)\.? |No module named '?encodings\b/
    hints: [Unable to stat Python home, encodings]
    says: Python finds no environment at {path}
    instead: [service.module-missing]
    symptom: The Python program does not start. Under Apache or uWSGI the server runs, and its API or the dashboard never answers.
    meaning: The user of the web server may not enter a directory above the environment (a home with mode 750), or the path names one that is gone or of another Python.
    now:
      - '`namei -l ENVIRONMENT/bin/python`; `chmod o+x` the directory that shuts others out (/opt/stack, /home/stack)'
      - '`grep -rniE "python-?home" /etc/apache2 /etc/httpd`: correct it, or make the environment anew; restart Apache'
    prevent: Environments outside of home directories.
    source: 'devstack: functions, check_path_perm_sanity; published notes of operators'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: mod_wsgi (pid=77): Unable to stat Python home /srv/venv. Python interpreter may not be able to be initialized correctly.'
      - "Nov 21 12:03:04 ctl2 sh[812]: ModuleNotFoundError: No module named 'encodings'"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: loading encodings'

  - id: python.ca-file-missing
    severity: warning
    layer: host
    title: The CA file that a client is told to use does not exist
    pattern: '/Could not find a suitable TLS CA certificate bundle, invalid path: (?<path>\S{1,200})/'
    hints: [suitable TLS CA certificate bundle]
    says: there is no CA file {path}
    symptom: Every HTTPS request of this client fails.
    meaning: The path is that of another distribution, or of the host where the client runs in a container. Debian has /etc/ssl/certs/ca-certificates.crt, Red Hat /etc/pki/tls/certs/ca-bundle.crt.
    now:
      - '`env | grep -e OS_CACERT -e CA_BUNDLE`; `cacert` in clouds.yaml, `cafile` of the service, `openstack_cacert` of Kolla: write a path that exists there'
      - 'The path is right: install ca-certificates'
    prevent: Set the path for each distribution.
    source: https://github.com/mdmaas/p4rs/issues/3
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OSError: Could not find a suitable TLS CA certificate bundle, invalid path: /etc/ssl/certs/ca-certificates.crt'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Using the CA certificate bundle /etc/ssl/certs/ca-certificates.crt'

  - id: system.program-fault
    severity: warning
    layer: service
    title: A Python program ends with an error of its own
    general: cause
    pattern: '/\b(?<error>(?:Type|Attribute|Value|Key|Index|Assertion|Name|UnboundLocal|NotImplemented|Runtime|Recursion|UnicodeDecode|UnicodeEncode|ZeroDivision)Error|greenlet\.error): (?<text>[^\n]{1,80})/'
    hints:
      - 'TypeError: '
      - 'AttributeError: '
      - 'ValueError: '
      - 'KeyError: '
      - 'IndexError: '
      - 'AssertionError: '
      - 'NameError: '
      - 'UnboundLocalError: '
      - 'NotImplementedError: '
      - 'RuntimeError: '
      - 'RecursionError: '
      - 'UnicodeDecodeError: '
      - 'UnicodeEncodeError: '
      - 'ZeroDivisionError: '
      - 'greenlet.error: '
    says: '{program} failed inside: {text}'
    symptom: One request fails, or a part of the service stands still until it is restarted.
    meaning: "A value of its settings that it cannot use, a library of another release, or a bug. With 'NoneType': something that it needs and did not get, such as a package or an option."
    now:
      - 'Does it come again and again? `systemctl restart UNIT`: it begins with a clean state'
      - '`apt list --upgradable`: fixes within the release; `pip list --path /usr/local/lib/python3*/dist-packages` should be empty'
      - 'Search its bug tracker for the text of the message: it names the release with the fix'
    prevent: Newest packages of the release on all hosts, from one source.
    source: 'Python manual: Built-in exceptions'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Error in hook: AttributeError: 'NoneType' object has no attribute 'id'"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [None req-0f0f admin] AttributeError: 'NoneType' object has no attribute 'id'"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] ValueError: '
