# Requests that Apache denies or cannot serve, and its limit of workers.

signatures:
  - id: web.access-denied
    severity: warning
    layer: service
    title: Apache refuses a directory
    pattern: '/client denied by server configuration: (?<path>\S+)/'
    hints: [client denied by server configuration]
    vague: true
    says: Apache refuses a client access to {path}
    symptom: The API or the dashboard answers 403.
    meaning: Since Apache 2.4 a directory needs `Require all granted`; files from 2.2 say `Order allow,deny`. Placement on RHEL and CentOS comes without such a block for /usr/bin. For a path that is none of yours it is only a scanner.
    now:
      - '`<Directory DIR> Require all granted </Directory>` in the site; reload Apache'
    prevent: The site as the package of the release brings it.
    source: 'Apache manual: Upgrading from 2.2, access control'
    matches:
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] AH01630: client denied by server configuration: /usr/bin/keystone-wsgi-public'
    nearMisses:
      - '[Sat Nov 21 12:03:04.123456 2026] [core:error] [pid 7] AH00094: Command line'

  - id: web.path-closed
    severity: warning
    layer: service
    title: Apache may not enter a directory on the way to a file
    pattern: '/AH00035: access to \S+ denied(?: \(filesystem path ''(?<path>[^'']+)''\))?/'
    hints: [AH00035]
    says: Apache may not enter the way to {path}
    symptom: 403 Forbidden, or a dashboard without its styles.
    meaning: A directory above it lacks the x bit for the user of Apache, as /opt/stack or a home directory with mode 750; or SELinux forbids it.
    now:
      - '`namei -l PATH`; `chmod o+x` on the directory that is closed'
      - 'SELinux: `restorecon -R DIRECTORY`'
    prevent: Served files outside of home directories.
    source: 'Apache: server/request.c'
    matches:
      - "[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] (13)Permission denied: [client 10.0.0.7:1] AH00035: access to / denied (filesystem path '/opt/stack/horizon') because search permissions are missing on a component of the path"
    nearMisses:
      - '[Sat Nov 21 12:03:04.251883 2026] [wsgi:error] [pid 1842] AH00094: Command line: /usr/sbin/apache2'

  - id: web.file-closed
    severity: warning
    layer: service
    title: Apache may not read a file
    pattern: /file permissions deny server access/
    hints: [file permissions deny server access]
    says: Apache may not read a file
    symptom: 403; the dashboard has no styles.
    meaning: The file was made by root under a strict umask, or has a wrong label of SELinux.
    now:
      - 'For static files only: `chmod -R o+rX DIRECTORY`; `restorecon -R DIRECTORY`'
    prevent: Run collectstatic with umask 022.
    source: 'httpd: server/core.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00132: file permissions deny server access: /var/lib/openstack-dashboard/static/a.css'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] realpath() of /etc/keystone/uwsgi.ini failed: No such file or directory [core/utils.c line 3662]'

  - id: web.root-missing
    severity: info
    layer: service
    title: The directory of a site does not exist
    pattern: /DocumentRoot \[(?<directory>[^\s"',)]{1,160})\] does not exist/
    hints: ['] does not exist']
    says: the directory of a site does not exist
    symptom: That site answers 403 or 404.
    meaning: The path is misspelt, its package is gone, or SELinux hides it. This does not keep Apache from starting.
    now:
      - Correct `DocumentRoot`, or disable the site; `restorecon -R DIRECTORY`
    prevent: Remove a site with its service.
    source: 'httpd: server/core.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00112: Warning: DocumentRoot [/var/www/cgi-bin/keystone] does not exist'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00526: Syntax error on line 3 of /etc/httpd/conf.d/a.conf: WSGISocketPrefix cannot occur within <VirtualHost> section'

  - id: web.no-index
    severity: info
    layer: service
    title: Apache is asked for a directory instead of an application
    pattern: '/AH01276: Cannot serve directory/'
    hints: ['AH01276: Cannot serve directory']
    says: Apache is asked for a directory instead of an application
    symptom: 403, or the test page of Apache.
    meaning: The address lacks /dashboard or /horizon, or the site with `WSGIScriptAlias` is not enabled for this name and port. Health checks and scanners cause it too.
    now:
      - '`apachectl -S`: which site answers; open the address with its path'
    prevent: Redirect / to the dashboard.
    source: 'httpd: modules/generators/mod_autoindex.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH01276: Cannot serve directory /var/www/html/: No matching DirectoryIndex (index.html) found'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00124: Request exceeded the limit of 10 internal redirects due to probable configuration error.'

  - id: web.redirect-loop
    severity: warning
    layer: service
    title: A request is redirected in a circle
    pattern: /Request exceeded the limit of .{0,200}? internal redirects|ERR_TOO_MANY_REDIRECTS/
    hints: ['Request exceeded the limit of ', ERR_TOO_MANY_REDIRECTS]
    says: a request is redirected in a circle
    symptom: The page never opens.
    meaning: A proxy ends TLS, and the server behind it redirects to https again. Or a rewrite fits its own result, or `WEBROOT` and `LOGIN_URL` of Horizon differ from the path in Apache.
    now:
      - '`curl -sIL URL | grep -i ^location` shows the circle'
      - Redirect at the proxy only; send X-Forwarded-Proto and set `SECURE_PROXY_SSL_HEADER`
    prevent: Let one place redirect.
    source: 'httpd: server/core.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AH00124: Request exceeded the limit of 10 internal redirects due to probable configuration error.'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERR_TOO_MANY_REDIRECTS
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You're speaking plain HTTP to an SSL-enabled server port.

  - id: web.header-too-large
    severity: warning
    layer: service
    title: Headers are too large for the web server, or of another protocol
    pattern: '/invalid request block size: (?<size>\d+) \(max \d+\)|upstream sent too big header|Size of a request header field exceeds server limit|Request Header Or Cookie Too Large/'
    hints:
      - invalid request block size
      - sent too big header
      - request header field exceeds
      - Or Cookie Too Large
    says: the web server refuses the head of a request or answer for its size ({size})
    symptom: 502 or 400, often for some users only.
    meaning: 'Tokens and cookies exceed the buffer: 4 kB in uWSGI. A size of 21573 or so at every request is another fault: plain HTTP reaches a `socket` of uWSGI.'
    now:
      - 'uWSGI: `buffer-size = 65535`; for plain HTTP `http-socket` in place of `socket`'
      - 'nginx, for answers: `proxy_buffer_size 32k; proxy_buffers 8 32k;`, or the same with `uwsgi_`. It refuses to start with the first alone'
      - 'For requests: `large_client_header_buffers 4 32k;` in nginx, `LimitRequestFieldSize` in Apache'
    prevent: Sessions of the dashboard in the cache, not in cookies.
    source: 'uWSGI: proto/uwsgi.c; nginx: ngx_http_upstream.c; seen with uWSGI 2.0.28, the buffers tried with nginx 1.22; https://github.com/keitaroinc/ckan-helm/issues/41'
    matches:
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: invalid request block size: 4313 (max 4096)...skip'
      - '2026/11/21 12:03:04 [error] 10#10: *16 upstream sent too big header while reading response header from upstream, client: 10.0.0.7'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: your request buffer size is 4096 bytes'

  - id: web.proxy-header-missing
    severity: warning
    layer: proxy
    title: The web server expects the PROXY protocol and does not get it
    pattern: '/broken header: "/'
    hints: ['broken header: "']
    says: connections reach the web server without a PROXY header
    symptom: These connections are closed at once.
    meaning: The balancer or its check does not send the header, or clients come directly.
    now:
      - 'HAProxy: `send-proxy` on the server lines, and `check-send-proxy` where the check has a port of its own'
      - Or remove `proxy_protocol` from `listen` of nginx
    prevent: Switch it on at both ends together.
    source: 'nginx: src/core/ngx_proxy_protocol.c'
    matches:
      - '2026/11/21 12:03:04 [error] 7#7: *1 broken header: "GET /v3 HTTP/1.1" while reading PROXY protocol, client: 10.0.0.1'
    nearMisses:
      - '2026/11/21 12:03:04 [error] 7#7: *1 client sent invalid header line'

  - id: web.full
    severity: warning
    layer: service
    title: The web server is at its limit of workers or connections
    pattern: /server reached MaxRequestWorkers|server reached MaxClients|(?<connections>\d+) worker_connections are not enough|listener backlog limit was exceeded|uWSGI listen queue of socket "(?<socket>[^"]+)".{0,40} full|scoreboard is full, not at/
    hints:
      - scoreboard is full
      - MaxRequestWorkers
      - MaxClients
      - worker_connections are not
      - listener backlog limit
      - uWSGI listen queue
    says: the web server is at its limit of workers or connections ({connections}{socket})
    symptom: Requests wait or end in 503, also those for services that have nothing to do.
    meaning: 'All workers are busy. Mostly they wait for something slow behind them, such as a database. Else the limit is too low for the number of clients. "Scoreboard is full": processes from before a reload still serve long connections and hold the places; raise `ServerLimit`. "worker_connections": also a `proxy_pass` that leads back to nginx itself.'
    now:
      - What do they wait for? The log of the service with the longest answers at this time
      - 'Nothing is slow: more workers (`MaxRequestWorkers` and `ServerLimit`, `processes=` of WSGIDaemonProcess, `worker_connections`, uWSGI `listen`). A reload ignores a new `ServerLimit`: stop and start Apache'
    prevent: Workers by the number of processors; time-outs so that one slow service does not take them all.
    source: 'Apache: server/mpm; nginx: src/core/ngx_connection.c; uWSGI: core/master.c; mod_wsgi: src/server/mod_wsgi.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 apache2[73]: AH03490: scoreboard is full, not at MaxRequestWorkers.Increase ServerLimit.'
      - 'Nov 21 12:03:04 ctl1 apache2[12]: AH00484: server reached MaxRequestWorkers setting, consider raising the MaxRequestWorkers setting'
      - '2026/11/21 12:03:04 [alert] 1#1: 1024 worker_connections are not enough'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apache2[12]: AH00489: Apache/2.4.62 (Debian) configured -- resuming normal operations'

  - id: web.nearly-full
    severity: warning
    layer: service
    title: Apache is near its limit of workers
    pattern: /server is within (?:\d{1,6}|MinSpareThreads) of (?:MaxClients|MaxRequestWorkers)/
    hints: ['server is within ']
    says: Apache is near its limit of workers
    symptom: None yet; at the limit requests wait.
    meaning: 'Nearly all workers are busy: they wait for something slow, or the limit is low for the number of clients.'
    now:
      - '`apachectl status`: what they do. Nothing is slow: raise `MaxRequestWorkers` and `ServerLimit`, then stop and start Apache: a reload ignores the second'
    prevent: Watch the number of busy workers.
    source: 'Apache: server/mpm/event/event.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 apache2[9]: AH10159: server is within MinSpareThreads of MaxRequestWorkers, consider raising the MaxRequestWorkers setting'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apache2[9]: AH00484: server reached MaxRequestWorkers setting'

  - id: web.no-threads
    severity: warning
    layer: service
    title: Apache may not start more threads
    pattern: '/_thread_create: unable to create worker thread/'
    hints: ['_thread_create: unable to create worker thread']
    says: Apache may not start more threads
    symptom: Apache does not start, or serves few requests.
    meaning: '`TasksMax` of the unit, the limit of processes of the user or container, or the memory is reached.'
    now:
      - '`systemctl show -p TasksCurrent -p TasksMax apache2`; raise it, or lower `ThreadsPerChild`, and `processes=` and `threads=` of the sites'
    prevent: Count the threads of all sites together.
    source: 'httpd: server/mpm/event/event.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] (11)Resource temporarily unavailable: AH03142: apr_thread_create: unable to create worker thread'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mod_wsgi (pid=12): Queue timeout expired for WSGI daemon process 'keystone'."
