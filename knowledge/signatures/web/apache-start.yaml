# Configuration, modules and ports with which Apache does not start.

signatures:
  - id: web.config-refused
    severity: critical
    layer: service
    title: Apache or nginx refuses its configuration
    pattern: '/AH00526: Syntax error on (?<line>line \d+) of (?<file>[^\s:]+)|(?<why>(?:unknown directive|invalid number of arguments in) "[^"]*"(?: directive)?) in (?<other>\/\S+:\d+)|AH000(?:1[36]|20): (?<failed>[^\n]{1,80})|(?:\[emerg\] |\d#\d{1,10}: |^(?="))(?<refused>(?:"\w{1,40}" directive is (?:not allowed here|duplicate)|(?:unknown directive|invalid parameter) "[^"]{1,200}"|unexpected (?:"[;{}]"|end of file))[^\n]{0,160})|configuration file (?=\S{0,200}nginx)\S{1,200} test failed|AH00014: Configuration check failed|(?:httpd|apache2): Syntax error on (?<old>line \d+ of [^\s:]+):(?:$| Could not open configuration file)/'
    hints:
      - '" directive is '
      - ' test failed'
      - AH00014
      - ': Syntax error on line'
      - '[emerg]'
      - invalid parameter "
      - AH00526
      - unknown directive
      - invalid number of arguments
      - AH00013
      - AH00016
      - AH00020
    vague: true
    says: 'the web server refuses its configuration: {why}{refused}{failed} at {file}{old}{other} {line}'
    symptom: Every API and page that it serves is down after the next restart; with "Configuration Failed" it is down now.
    meaning: 'Apache says why in the next line, or above "Configuration Failed". A word is misspelt, has wrong arguments, stands twice or in the wrong block, or its module is not loaded; or a file or name that it refers to is not there. With nginx: the line above lacks its semicolon or brace; `server` belongs inside `http`, `location` inside `server`, and `stream` beside `http`, with its module loaded. `ssl on` is gone: write `listen 443 ssl`.'
    now:
      - '`apachectl configtest` or `nginx -t`: says what is wrong in the line'
      - Correct it, then `systemctl restart apache2` or `nginx`
    prevent: The same test before every restart. At a reload nginx keeps the old configuration when the new one is wrong; Apache ends over a fault that its test does not see, such as a wrong key.
    source: 'Apache: server/config.c; nginx: src/core/ngx_conf_file.c'
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [:emerg] [pid 812:tid 812] AH00020: Configuration Failed, exiting'
      - 'Nov 21 12:03:04 ctl1 apachectl[812]: apache2: Syntax error on line 11 of /etc/apache2/a.conf: Could not open configuration file /no/x.conf: No such file or directory'
      - 2026-11-21T12:03:04.123456789Z "server" directive is not allowed here
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] unknown directive "stream"'
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] invalid parameter "http2" in /etc/nginx/a.conf:3'
      - 'Nov 21 12:03:04 ctl1 nginx: configuration file /etc/nginx/nginx.conf test failed'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Starting httpd: Syntax error on line 3 of /etc/httpd/conf.d/wsgi-keystone.conf:'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00014: Configuration check failed'
      - 'Nov 21 12:03:04 ctl1 sh[73]: nginx: [emerg] "stream" directive is not allowed here in /etc/nginx/conf.d/db.conf:1'
      - 'Nov 21 12:03:04 ctl1 apachectl[12]: AH00526: Syntax error on line 12 of /etc/apache2/sites-enabled/keystone.conf:'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: configuration file /etc/nginx/nginx.conf test is successful'
      - 'Nov 21 12:03:04 ctl1 apachectl[12]: Syntax OK'

  - id: web.block-not-closed
    severity: critical
    layer: service
    title: A block in a file of Apache is not closed properly
    pattern: '/(?<!\.htaccess(?::\d{1,5})?: )(?:Expected <\/(?<block>\w{1,30})> but saw <\/|<(?<open>[A-Z]\w{1,30})> was not closed|<\/\w{1,30}> without matching <|<\w{1,30}> directive missing closing ''>'')/'
    hints: ['> but saw </', '> was not closed', '> without matching <', directive missing closing '>']
    says: the block {block}{open} is not closed
    symptom: Apache does not start.
    meaning: A line was lost, doubled or commented out when the site was copied.
    now:
      - The last file and line of the message; pair each `<Name>` with its `</Name>`; `apachectl configtest`
    prevent: Run configtest before each restart.
    source: 'httpd: server/config.c, server/core.c; seen with Apache 2.4'
    instead: [web.config-refused]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] apache2: Syntax error on line 30 of /etc/apache2/sites-enabled/k.conf: Expected </VirtualHost> but saw </Directory>'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /var/www/html/.htaccess: </IfModule> without matching <IfModule> section'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00534: httpd: Configuration error: No MPM loaded.'

  - id: web.directive-misplaced
    severity: critical
    layer: service
    title: A directive of Apache stands in the wrong block
    pattern: '/(?<word>\w{3,40}) cannot occur within <VirtualHost> section|(?<!\.htaccess: )\b(?<other>WSGI\w{3,30}|Require|AllowOverride|Listen) not allowed (?:here|in <)/'
    hints: [cannot occur within <VirtualHost>, ' not allowed here', ' not allowed in <']
    says: '{word}{other} is not allowed in this block'
    symptom: Apache does not start.
    meaning: '`Listen`, `WSGISocketPrefix` and `WSGIPythonHome` stand outside of `<VirtualHost>`; `Require` stands inside `<Directory>` or `<Location>`. Or a block above was not closed.'
    now:
      - Move the line; `apachectl configtest`
    prevent: Run configtest before each restart.
    source: 'httpd: server/core.c, server/config.c'
    instead: [web.config-refused]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00526: Syntax error on line 3 of /etc/httpd/conf.d/a.conf: WSGISocketPrefix cannot occur within <VirtualHost> section'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /var/www/html/.htaccess: AllowOverride not allowed here'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH02580: Init: Pass phrase incorrect for key ctl:443:0'

  - id: web.defined-twice
    severity: critical
    layer: service
    title: The web server has a site, a port or an MPM twice
    pattern: /(?<what>Name duplicates previous WSGI daemon definition|Cannot define multiple Listeners on the same IP:port|More than one MPM loaded|a duplicate default server for \S{1,60}|duplicate listen options for \S{1,60})/
    hints:
      - duplicates previous WSGI
      - define multiple Listeners
      - More than one MPM
      - duplicate default server
      - duplicate listen options
    says: 'the web server refuses its files: {what}'
    symptom: 'The web server does not start: all that it serves is away.'
    meaning: 'Often the package brought a site and another one was written by hand (keystone.conf and wsgi-keystone.conf), or a site was copied for TLS with its WSGIDaemonProcess or `Listen`. "MPM": two of them are enabled.'
    now:
      - '`grep -Rn -e WSGIDaemonProcess -e Listen /etc/apache2/*.conf /etc/apache2/*-enabled /etc/httpd/conf*`; for nginx `nginx -T`'
      - Remove one of the two, or give it another name; restart
    prevent: '`apachectl configtest` before each restart.'
    source: 'mod_wsgi: src/server/mod_wsgi.c; Apache: server/listen.c; https://github.com/certbot/certbot/issues/1820'
    matches:
      - 'Nov 21 12:03:04 ctl1 apachectl[73]: Name duplicates previous WSGI daemon definition.'
      - 'Nov 21 12:03:04 ctl1 apachectl[73]: Cannot define multiple Listeners on the same IP:port'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apachectl[73]: Syntax OK'

  - id: web.site-missing
    severity: warning
    layer: proxy
    title: Apache is told to read a site or variables that are not there
    pattern: '/ERROR: (?:Site|Conf) (?<site>[\w.-]{1,60}) does not exist!|Syntax error on line \d{1,6} of \S{1,120} Could not open configuration file (?<file>[^\s:]{1,160})|Config variable \$\{APACHE_\w{1,30}\} is not defined/'
    hints: ['ERROR: Site ', 'ERROR: Conf ', Could not open configuration file, 'Config variable ${APACHE_']
    says: Apache misses {site} {file}
    symptom: Apache does not start, or the site is not served.
    meaning: 'A link in sites-enabled or conf.d leads nowhere: its path is misspelt or the package is gone. A site must end in .conf. `${APACHE_…}` is unknown when `apache2` is run by hand instead of `apachectl`.'
    now:
      - '`find -L /etc/apache2 /etc/httpd -type l` lists broken links; `apachectl configtest`'
    prevent: Enable sites with a2ensite.
    source: 'httpd: server/config.c, core.c'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: AH00111: Config variable ${APACHE_RUN_DIR} is not defined'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Enabling site keystone.'

  - id: web.own-name
    severity: info
    layer: service
    title: Apache does not know its own name
    noise: true
    pattern: /Could not reliably determine the server's fully qualified domain name/i
    hints: [ould not reliably determine the server]
    says: Apache has no ServerName
    symptom: None.
    meaning: 'It takes the address instead. This never keeps it from starting: look at the other lines.'
    now:
      - Nothing; `ServerName localhost` in its configuration ends the message
    prevent: '`ServerName` in the configuration.'
    source: 'Apache: server/util.c, AH00558'
    matches:
      - "Nov 21 12:03:04 ctl1 apachectl[12]: AH00558: apache2: Could not reliably determine the server's fully qualified domain name, using 127.0.1.1."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apachectl[12]: AH00112: Warning: DocumentRoot [/var/www/x] does not exist'

  - id: web.module-missing
    severity: critical
    layer: service
    title: Apache does not know a directive
    pattern: /Invalid command '(?<word>[^']+)', perhaps misspelled or defined by a module not included|'(?<cache>\w{1,20})' session cache not supported/
    hints: [session cache not supported, perhaps misspelled or defined by a module]
    says: 'Apache does not know {word}{cache}: it is misspelt, or a module is missing'
    symptom: 'Apache does not start. In a .htaccess file: requests to that directory end with 500.'
    meaning: The package or the link of the module that has this word is missing, so it is not loaded. Or the word is misspelt.
    now:
      - 'WSGI…: `apt install libapache2-mod-wsgi-py3; a2enmod wsgi`; SSL…: `a2enmod ssl`; Header: `a2enmod headers`; Proxy…: `a2enmod proxy proxy_http`'
      - '`apachectl configtest && systemctl restart apache2`'
    prevent: '`apachectl configtest` before each restart.'
    source: 'Apache manual: mod_so; core of httpd: server/config.c'
    matches:
      - "[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] Invalid command 'WSGIDaemonProcess', perhaps misspelled or defined by a module not included in the server"
      - "[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] SSLSessionCache: 'shmcb' session cache not supported (known names: )."
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] Command line: /usr/sbin/apache2'

  - id: web.module-file-missing
    severity: critical
    layer: service
    title: Apache cannot load a module
    pattern: /Cannot load (?<file>[^\s"',)]{1,160}) into server/
    hints: ['Cannot load ']
    says: Apache cannot load {file}
    symptom: Apache does not start.
    meaning: Its package was removed and the `LoadModule` line stayed, or it was built for another Apache or Python. With mod_wsgi the line often names that of Python 2.
    now:
      - Install libapache2-mod-wsgi-py3 or python3-mod_wsgi, or the package of that module; remove the old line; `apachectl configtest`
    prevent: Install modules as packages.
    source: 'httpd: modules/core/mod_so.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] httpd: Syntax error on line 56 of /etc/httpd/conf/httpd.conf: Cannot load modules/mod_wsgi.so into server: No such file or directory'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH01574: module wsgi_module is already loaded, skipping'

  - id: web.auth-module-missing
    severity: warning
    layer: identity
    title: Apache has no module for this AuthType
    pattern: /AuthType (?<type>[^\s"',)]{1,160}) configured without corresponding module/
    hints: [' configured without corresponding module']
    says: no module serves AuthType {type}
    symptom: This path ends with 500.
    meaning: mod_auth_openidc, mod_shib or mod_auth_mellon is not installed or not enabled, or the word is misspelt.
    now:
      - Install it; `a2enmod auth_openidc` (or `shib`); `apachectl -M`; restart Apache
    prevent: Install the module on every controller.
    source: 'httpd: modules/aaa/mod_authn_core.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH01796: AuthType openid-connect configured without corresponding module'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Could not determine Identity Provider ID. The configuration option HTTP_OIDC_ISS was not found in the request environment.

  - id: web.no-mpm
    severity: critical
    layer: service
    title: Apache has no module for its workers
    pattern: '/Configuration error: No MPM loaded/'
    hints: ['Configuration error: No MPM loaded']
    says: Apache has no module for its workers
    symptom: Apache does not start.
    meaning: The MPM was disabled and no other enabled, or httpd.conf does not include conf.modules.d.
    now:
      - '`a2enmod mpm_event`; on RHEL one `LoadModule` line in /etc/httpd/conf.modules.d/00-mpm.conf'
    prevent: Enable the new one in the same step.
    source: 'httpd: server/mpm_common.c, server/main.c; seen with Apache 2.4'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00534: httpd: Configuration error: No MPM loaded.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00526: Syntax error on line 4 of /etc/httpd/conf.d/k.conf: Invalid option to WSGI daemon process definition.'

  - id: web.log-or-user-missing
    severity: critical
    layer: service
    title: Apache cannot open a log or its pid file, or lacks a user
    pattern: '/AH0229[17]: Cannot access directory ''(?<directory>[^'']+)''|AH00091: \S+ could not open error log file (?<file>\S*[^\s.])|AH0054[34]: \S+ bad (?:user|group) name (?<user>\S+)|AH00100: \S+ could not log pid to file (?<pid>\S+)/'
    hints: [AH00100, AH02291, AH02297, AH00091, AH00543, AH00544]
    says: 'Apache cannot use a file, a directory or a user: {directory}{file}{pid}{user}'
    symptom: 'The web server does not start: all that it serves is away.'
    meaning: 'A site names a log directory or a user that is not there: /var/log or /run was emptied, the service was removed and its site left, or the path is that of another distribution. "Permission denied": Apache was not started as root, or SELinux forbids the path.'
    now:
      - Make the directory or the user, or disable the site; `restorecon -R DIRECTORY`
      - '`apachectl configtest`, then restart Apache'
    prevent: '`apachectl configtest` before each restart.'
    source: 'Apache: server/core.c, server/log.c, server/mpm_common.c'
    matches:
      - "Nov 21 12:03:04 ctl1 apachectl[812]: (2)No such file or directory: AH02297: Cannot access directory '/no/' for log file '/no/a.log' defined at /etc/apache2/a.conf:11"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00100: httpd: could not log pid to file /run/httpd/httpd.pid'
      - "Nov 21 12:03:04 ctl1 apachectl[73]: (2)No such file or directory: AH02291: Cannot access directory '/var/log/placement/' for error log of vhost defined at /etc/httpd/conf.d/p.conf:3"
      - 'Nov 21 12:03:04 ctl1 apachectl[73]: AH00543: apache2: bad user name placement'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apachectl[73]: Syntax OK'

  - id: web.no-port
    severity: critical
    layer: service
    title: Apache cannot open its ports
    pattern: /no listening sockets available, shutting down/
    hints: [no listening sockets available]
    vague: true
    says: Apache ends because it cannot open a port
    symptom: The web server does not start. "Unable to open logs" below is only a consequence.
    meaning: 'The make_sock line above names the port and the reason. Another program has it, its address is not on this host, or Apache may not open it: SELinux, or a start without root. Or a `Listen` stands twice, or there is none.'
    now:
      - '`ss -ltnp`; beside HAProxy write `Listen ADDRESS:PORT` with the address of the host'
      - 'Permission denied: `semanage port -a -t http_port_t -p tcp PORT`'
      - 'Nothing has the port: the same `Listen` stands twice, or there is none. Run by hand, Apache needs root for ports below 1024'
    prevent: Each `Listen` with the address of its host.
    source: 'Apache: server/mpm/event/event.c'
    audit: [HA32]
    matches:
      - 'Nov 21 12:03:04 ctl1 apachectl[73]: no listening sockets available, shutting down'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apachectl[73]: Syntax OK'

  - id: web.semaphores
    severity: critical
    layer: host
    title: Apache gets no semaphore
    pattern: '/No space left on device: (?:AH\d{5}: )?(?:Couldn''t create (?:the \S+ mutex|accept lock)|[Cc]ould not create \S+ ?(?:mutex|lock))/'
    hints: ["Couldn't create the ", Couldn't create accept lock, 'ould not create ']
    says: Apache cannot make its lock
    symptom: The web server does not start, though the disks have room.
    meaning: 'The semaphores of the kernel are used up: each Apache that was killed left its own behind.'
    now:
      - 'With Apache stopped: `ipcs -s`, and `ipcrm -s ID` for those of its user; start it'
    prevent: Stop Apache without kill -9; or raise kernel.sem.
    source: 'Apache: server/util_mutex.c'
    matches:
      - "[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] (28)No space left on device: AH00023: Couldn't create the mpm-accept mutex"
    nearMisses:
      - "[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] (2)No such file or directory: AH00023: Couldn't create the mpm-accept mutex"
