# Python applications in mod_wsgi of Apache.

signatures:
  - id: web.built-for-other-python
    severity: info
    layer: service
    title: mod_wsgi was built for another Python than it runs with
    pattern: '/mod_wsgi: Compiled for Python\//'
    hints: ['mod_wsgi: Compiled for Python/']
    says: mod_wsgi was built for another Python than it runs with
    symptom: Mostly none.
    meaning: A difference in the third number is harmless. With another first or second number the services do not find their modules.
    now:
      - Then install the mod_wsgi for the Python of the services
    prevent: Install both from the distribution.
    source: 'mod_wsgi: docs/user-guides/installation-issues.rst'
    noise: true
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mod_wsgi: Compiled for Python/2.7.5. Runtime using Python/2.7.12.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH01909: ctl:443:0 server certificate does NOT include an ID which matches the server name'

  - id: web.wrong-python
    severity: critical
    layer: service
    title: Python cannot be set up for a program
    pattern: '/Fatal Python error: (?:init_fs_encoding|initfsencoding|Py_Initialize)|(?<!(?:failed dependency|manager daemon|has failed|handle commands|threw exception): )(?<once>PyO3 modules (?:may only be initialized once|do not yet support subinterpreters)|Interpreter change detected)|ImportError: No module named site$/'
    hints:
      - 'Fatal Python error: init'
      - 'Fatal Python error: Py_Init'
      - 'PyO3 modules '
      - Interpreter change detected
      - No module named site
    programs: /^(?!ceph)/
    says: 'Python cannot be set up for a program: {once}'
    instead: [service.module-missing]
    symptom: The program does not start. Inside a web server, every request to it ends in 500, or hangs.
    meaning: 'Fatal error: `python-home` or `virtualenv` names no environment, one that its user may not read, or one of another Python than mod_wsgi or uWSGI was built for. PyO3: cryptography and others run in the first interpreter only.'
    now:
      - Correct the path, or make the environment anew with that Python
      - 'PyO3: `WSGIApplicationGroup %{GLOBAL}` in the site; in uWSGI `single-interpreter = true`'
    prevent: One request to every API after each upgrade.
    source: 'mod_wsgi: docs/user-guides/virtual-environments.rst, application-issues.rst'
    matches:
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] ImportError: No module named site'
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] Fatal Python error: init_fs_encoding: failed to get the Python codec of the filesystem encoding'
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] ImportError: PyO3 modules may only be initialized once per interpreter process'
    nearMisses:
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] mod_wsgi (pid=1842): Initializing Python.'

  - id: web.module-twice
    severity: warning
    layer: service
    title: Apache is told to load mod_wsgi twice
    pattern: /module wsgi_module is already loaded, skipping/
    hints: ['module wsgi_module is already loaded, skipping']
    vague: true
    says: Apache is told to load mod_wsgi twice
    symptom: None, or services fail with "No module named".
    meaning: The first one counts. If those of Python 2 and 3 are both installed, it may be the wrong one.
    now:
      - '`grep -R wsgi_module /etc/httpd /etc/apache2`; keep the one for the Python of the services'
    prevent: Install one mod_wsgi.
    source: 'httpd: modules/core/mod_so.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH01574: module wsgi_module is already loaded, skipping'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH01276: Cannot serve directory /var/www/html/: No matching DirectoryIndex (index.html) found'

  - id: web.daemon-option-unknown
    severity: critical
    layer: service
    title: WSGIDaemonProcess has an option that mod_wsgi does not know
    pattern: /Invalid option to WSGI daemon process definition/
    hints: [Invalid option to WSGI daemon process definition]
    says: mod_wsgi does not know an option of WSGIDaemonProcess
    symptom: Apache does not start.
    meaning: It is misspelt or of a newer mod_wsgi, or has a blank beside its `=`.
    now:
      - Write `WSGIDaemonProcess NAME processes=5 threads=1 user=USER group=GROUP`, in one line
    prevent: Run configtest before each restart.
    source: 'mod_wsgi: src/server/wsgi_daemon.c; seen with mod_wsgi 5.0'
    instead: [web.config-refused]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00526: Syntax error on line 4 of /etc/httpd/conf.d/k.conf: Invalid option to WSGI daemon process definition.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00959: ap_proxy_connect_backend disabling worker for (127.0.0.1) for 60s'

  - id: web.daemon-not-set-up
    severity: critical
    layer: service
    title: The WSGI process cannot enter its directory or become its user
    pattern: '/Failure to configure the daemon process correctly|(?:mod_wsgi \(pid=\d+\)|WSGI00(?:09|10)): Unable to change working directory/'
    hints: [Failure to configure the daemon, Unable to change working directory]
    ends: silence
    says: mod_wsgi cannot set up the process of a service
    symptom: This API does not answer.
    meaning: 'The home directory of its user, or the one in `home=`, is missing or closed to that user: nothing below /root can be used. The line before names it.'
    now:
      - '`namei -l DIRECTORY`; create it, or move the files to where the user may read'
      - Check `user=`, `group=` and `home=` of WSGIDaemonProcess; restart Apache
    prevent: Service users with a home directory that exists.
    source: https://github.com/GrahamDumpleton/mod_wsgi/issues/819
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [ssl:error] [pid 7:tid 8] mod_wsgi (pid=9): Failure to configure the daemon process correctly and process left in unspecified state.'
    nearMisses:
      - "[Sat Nov 21 12:03:04.123456 2026] [ssl:error] [pid 7:tid 8] mod_wsgi (pid=9): Starting process 'keystone' with threads=1."

  - id: web.program-not-loaded
    vague: true
    severity: critical
    layer: service
    title: A program is not loaded into the web server
    pattern: '/Target WSGI script (?:''(?<file>[^'']+)'' cannot be loaded|not found or unable to stat: (?<lost>\S+))|unable to load app \d+|no python application found|populate\(\) isn''t reentrant|Could not import settings ''(?<settings>[\w.]{1,80})''|Internal Server Error: no app loaded|Failed to (?:exec|parse) Python script file ''(?<failed>[^'']+)''|failed to open python file (?<missing>\S+)|no app loaded\. GAME OVER|unable to find "\w{1,40}" callable in file|does not contain WSGI application/'
    hints:
      - does not contain WSGI application
      - '" callable in file'
      - Python script file
      - failed to open python file
      - no app loaded.
      - Target WSGI script
      - unable to load app
      - no python application found
      - isn't reentrant
      - Could not import settings
      - no app loaded
    says: the program {file}{lost}{settings}{failed}{missing} was not loaded into the web server
    symptom: Requests to this API end in an error, mostly 500, even if the unit is active.
    meaning: 'The lines beside it say why: often a missing module, a file that it may not open, or a wrong setting. "not found": the site names a script that is not there, such as keystone-wsgi-admin in newer releases. "Does not contain", "callable": the script has no object named `application`. "isn''t reentrant" only follows an earlier error: restart the web server and read the first one.'
    now:
      - The last exception above this line is the cause
      - 'Run the script by hand as the user of the service: `sudo -u USER python3 SCRIPT` shows the error'
      - '"not found": the package moved the script; correct `WSGIScriptAlias` or `wsgi-file`'
      - '"Permission denied" for a log or key: give it back to the user of the service. "No module named": mod_wsgi is for another Python, or `python-home` is missing'
    prevent: 'After each upgrade one request to every API: a green unit says nothing.'
    source: 'mod_wsgi: src/server/mod_wsgi.c; uWSGI: plugins/python/pyloader.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ImportError: Could not import settings 'openstack_dashboard.settings' (Is it on sys.path?)"
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] RuntimeError: populate() isn't reentrant"
      - "Nov 21 12:03:04 ctl2 sh[812]: Target WSGI script '/usr/bin/heat-api' does not contain WSGI application 'application'."
      - 'Nov 21 12:03:04 ctl2 sh[812]: unable to find "application" callable in file /usr/bin/heat-api'
      - "Nov 21 12:03:04 ctl1 apache2[73]: mod_wsgi (pid=73): Failed to exec Python script file '/usr/bin/keystone-wsgi-public'."
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: failed to open python file /usr/bin/nova-api-wsgi'
      - "[Sat Nov 21 12:03:04.123456 2026] [wsgi:error] [pid 12] mod_wsgi (pid=12): Target WSGI script '/usr/bin/keystone-wsgi-public' cannot be loaded as Python module."
      - "Nov 21 12:03:04 ctl1 uwsgi[12]: unable to load app 0 (mountpoint='') (callable not found or import error)"
      - 'Nov 21 12:03:04 ctl1 uwsgi[12]: --- no python application found, check your startup logs for errors ---'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 uwsgi[12]: WSGI app 0 (mountpoint='') ready in 3 seconds on interpreter 0x1 pid: 12 (default app)"

  - id: web.daemon-unreachable
    severity: critical
    layer: service
    title: Apache does not reach the process of a service
    pattern: /Unable to connect to WSGI daemon process '(?<name>[^']+)'(?![^\n]{0,200}listener backlog)|No WSGI daemon process called '(?<lost>[^']+)'/
    hints: [Unable to connect to WSGI daemon, No WSGI daemon process called]
    says: Apache does not reach the WSGI process {name}{lost}
    symptom: This API answers 503 or 500.
    meaning: '"Permission denied": the socket lies in a directory that workers may not enter, mostly that of the logs; `WSGISocketPrefix` moves it. "No such file": a reload, often by logrotate, renamed it. "No WSGI daemon process": WSGIProcessGroup has another name than WSGIDaemonProcess. Else the process is dead or too busy.'
    now:
      - 'Outside of the sites: `WSGISocketPrefix /var/run/wsgi` and `WSGISocketRotation Off`; or make the two names equal'
      - '`apachectl configtest`, then restart Apache'
    prevent: One request to every API after each change.
    source: 'mod_wsgi: src/server/mod_wsgi.c; https://github.com/GrahamDumpleton/mod_wsgi/issues/929'
    matches:
      - "[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] (13)Permission denied: [client 10.0.0.7:34618] mod_wsgi (pid=1842): Unable to connect to WSGI daemon process 'keystone' on '/etc/httpd/logs/wsgi.1839.0.1.sock' as user with uid=48."
    nearMisses:
      - "[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] mod_wsgi (pid=1842): Unable to connect to WSGI daemon process 'keystone' on '/run/w.sock' after multiple attempts as listener backlog limit was exceeded."

  - id: web.process-died
    severity: warning
    layer: service
    title: A program inside Apache gives no answer to a request
    pattern: '/End of script output before headers: (?<name>\S+)|Truncated or oversized response headers received from daemon process ''(?<daemon>[^'']+)''|Timeout when reading response headers from daemon process ''(?<slow>[^'']+)''|Script timed out before returning headers/'
    hints:
      - Script timed out before
      - End of script output before headers
      - Truncated or oversized response headers
      - Timeout when reading response headers
    says: a program ({name}{daemon}{slow}) gives no answer inside Apache
    symptom: This request ends with 500 or 504.
    meaning: Its process crashed (mixed libraries, no memory), is slower than the time-out, could not be run (a CGI script without x bit or `#!`), or every thread waits for the database or the cache. Horizon and other Python programs hang so without `WSGIApplicationGroup %{GLOBAL}` in their Apache file.
    now:
      - 'The log of the service at the same second; `dmesg -T | tail`: killed, segfault?'
      - 'Every request fails: `systemctl restart apache2`, which interrupts all that it serves'
      - 'Horizon: add `WSGIApplicationGroup %{GLOBAL}` to its Apache file; check that OPENSTACK_HOST and memcached answer from this host'
    prevent: Processes and threads that fit the memory; time-outs of database and cache below that of Apache.
    source: 'mod_wsgi: src/server/mod_wsgi.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Script timed out before returning headers: django.wsgi'
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] End of script output before headers: keystone-wsgi-public'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] AH00163: Apache configured -- resuming normal operations'

  - id: web.child-crashed
    severity: warning
    layer: service
    title: A process of Apache or uWSGI crashes
    pattern: '/AH0005[12]: child pid \d+ exit signal (?<signal>Segmentation fault|Abort|Bus error)|uWSGI process \d+ got (?<fault>Segmentation Fault)/'
    hints: [got Segmentation Fault, AH00051, AH00052]
    says: a process of the web server ended with {signal}{fault}
    symptom: Requests end in 500, or without an answer.
    meaning: Often mod_wsgi or uWSGI was built for another Python than the packages of the service, mod_python or PHP loads other versions of its libraries, or an extension runs in a second interpreter.
    now:
      - '`WSGIApplicationGroup %{GLOBAL}` in the site; `apachectl -M`: disable what is not needed'
      - '`coredumpctl list`: in which library?'
    prevent: mod_wsgi, Python and the services from one source.
    source: 'Apache: server/mpm_unix.c; mod_wsgi: docs/user-guides/frequently-asked-questions.rst'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] !!! uWSGI process 2211 got Segmentation Fault !!!
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] AH00052: child pid 123 exit signal Segmentation fault (11)'
    nearMisses:
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] AH00169: caught SIGTERM, shutting down'

  - id: web.request-raised
    severity: warning
    layer: service
    title: A program inside Apache ends a request with an exception
    pattern: /Exception occurred processing WSGI script '(?<script>[^']{1,200})'/
    hints: [processing WSGI script]
    vague: true
    says: a request to {script} ended with an exception
    symptom: This request ends with 500. If the program was not loaded, all do.
    meaning: The last line of the traceback below names the cause. "failed to write" only means that the client had gone.
    now:
      - Read the traceback to its end
      - Does it come with every request? `curl -i URL`
    prevent: After each upgrade one request to every API.
    source: 'mod_wsgi: src/server/wsgi_logger.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mod_wsgi (pid=31): Exception occurred processing WSGI script '/usr/bin/keystone-wsgi-public'."
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mod_wsgi (pid=31): Loading WSGI script'

  - id: web.queue-timeout
    severity: warning
    layer: service
    title: A request waited too long for a worker of mod_wsgi
    pattern: /Queue timeout expired for WSGI daemon process/
    hints: [Queue timeout expired for WSGI daemon process]
    says: a request waited too long for a worker of mod_wsgi
    symptom: Requests end with 504.
    meaning: All threads of the service are busy, mostly waiting for the database, LDAP or a dead cache.
    now:
      - 'The log of the service: what is slow? If nothing, raise `processes=` of WSGIDaemonProcess'
    prevent: Watch the time of answers.
    source: 'mod_wsgi: src/server/mod_wsgi.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mod_wsgi (pid=12): Queue timeout expired for WSGI daemon process 'keystone'."
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00112: Warning: DocumentRoot [/var/www/cgi-bin/keystone] does not exist'

  - id: web.authorization-not-passed
    severity: warning
    layer: identity
    title: Apache keeps the header Authorization for itself
    pattern: /No Authorization headers found, cannot proceed/
    hints: ['No Authorization headers found, cannot proceed']
    says: Apache keeps the header Authorization for itself
    symptom: OAuth calls to Keystone fail.
    meaning: mod_wsgi passes it on only when told to.
    now:
      - '`WSGIPassAuthorization On` in the site; restart Apache'
    prevent: Begin with the site that Keystone brings.
    source: 'keystone: keystone/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No Authorization headers found, cannot proceed with OAuth related calls.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Login failed for user "admin" using domain "default", remote address 10.0.0.4.

  - id: web.upload-broke-off
    severity: warning
    layer: service
    title: An upload to mod_wsgi breaks off or is refused
    pattern: /mod_wsgi request data read error|chunked Transfer-Encoding forbidden|Length Required \(HTTP 411\)/
    hints:
      - mod_wsgi request data read error
      - chunked Transfer-Encoding forbidden
      - Length Required (HTTP 411)
    says: an upload to mod_wsgi breaks off or is refused
    symptom: Images or objects cannot be uploaded.
    meaning: 'The client or a proxy hung up, or `RequestReadTimeout` or `LimitRequestBody` ended it. 411: the client sends chunks, which the site does not take.'
    now:
      - '`WSGIChunkedRequest On` and `LimitRequestBody 0` in the site; raise the time-outs of the proxy'
    prevent: Run Glance behind uWSGI with http-socket.
    source: 'mod_wsgi: src/server/wsgi_input.c; httpd: modules/http/http_protocol.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OSError: Apache/mod_wsgi request data read error: Partial results are valid but processing is incomplete'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] This tool should only be run once per deployment.

  - id: web.chunked-upload
    severity: warning
    layer: proxy
    title: The web server does not pass on an upload in chunks
    pattern: /unable to receive chunked part/
    hints: [receive chunked part]
    says: an upload in chunks fails
    symptom: Uploads of images end with 400, 411 or 500.
    meaning: uWSGI behind mod_proxy_uwsgi, and mod_wsgi, do not take chunks as they come; or the client broke off, or was slower than the time-out of uWSGI.
    now:
      - 'uWSGI: `http-socket` with `http-auto-chunked`, `http-chunked-input` and a longer `socket-timeout`; mod_wsgi: `WSGIChunkedRequest On`'
    prevent: Set up Glance as its guide for uWSGI says.
    source: 'uwsgi: plugins; glance: doc/source/admin/apache-httpd.rst'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: OSError: unable to receive chunked part'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: received chunked part'
