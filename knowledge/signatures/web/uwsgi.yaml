# Options, plug-ins and workers of uWSGI.

signatures:
  - id: web.uwsgi-file-missing
    severity: warning
    layer: service
    title: uWSGI does not find its file of options
    pattern: '/realpath\(\) of (?<file>[^\s"'',)]{1,160}) failed:|chdir\(\): No such file or directory \[core\/|unable to load configuration from (?<name>\S{1,160})/'
    hints: [unable to load configuration from, 'realpath() of ', 'chdir(): No such file or directory [core/']
    says: uWSGI does not find its file or directory {file}{name}
    symptom: The service does not start.
    meaning: The path behind `--ini`, or that of `chdir`, is wrong or relative, or not readable for its user.
    now:
      - '`systemctl cat UNIT`; write whole paths; `namei -l PATH`'
    prevent: Use whole paths in units.
    source: 'uwsgi: core/utils.c'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] unable to load configuration from uwsgi
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] realpath() of /etc/keystone/uwsgi.ini failed: No such file or directory [core/utils.c line 3662]'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [strict-mode] unknown config directive: procs'

  - id: web.uwsgi-option-unknown
    severity: warning
    layer: service
    title: uWSGI does not know an option
    pattern: '/unknown config directive: (?<name>[^\s"'',)]{1,160})/'
    hints: ['unknown config directive: ']
    says: uWSGI does not know {name}
    symptom: The service does not start.
    meaning: 'It is misspelt, or belongs to a plugin that is not loaded: `wsgi-file` and `module` need that of Python.'
    now:
      - '`plugins = python3` as the first option; `uwsgi --help` lists the rest'
    prevent: Try the file by hand.
    source: 'uwsgi: core/config.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [strict-mode] unknown config directive: procs'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OSError: write error'

  - id: web.no-request-plugin
    vague: true
    severity: warning
    layer: service
    title: uWSGI starts without a plug-in for requests
    pattern: /no request plugin is loaded/
    hints: [no request plugin is loaded]
    # An Emperor has no workers, and says this at every start.
    after:
      hints: ['Operational MODE: no-workers']
      seconds: 1
    says: uWSGI has no plug-in for requests
    symptom: If this process shall serve an API, every request ends in 502 or an empty answer.
    meaning: The uWSGI of a distribution has Python as a plug-in, which is not installed or not named. An Emperor, which only starts other processes, needs none.
    now:
      - Install uwsgi-plugin-python3 and write `plugins = python3` in the file of the API
    prevent: Take uWSGI and its plug-in from one source.
    source: 'uWSGI: core/uwsgi.c; seen with uWSGI 2.0.28'
    matches:
      - |-
        Nov 21 12:03:04 ctl1 uwsgi[7]: *** Operational MODE: single process ***
        Nov 21 12:03:04 ctl1 uwsgi[7]: no request plugin is loaded, you will not be able to manage requests.
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl1 uwsgi[7]: *** Operational MODE: no-workers ***
        Nov 21 12:03:04 ctl1 uwsgi[7]: no request plugin is loaded, you will not be able to manage requests.

  - id: web.plugin-missing
    severity: critical
    layer: service
    title: uWSGI runs without a plug-in
    pattern: '/unavailable modifier requested: 0|uwsgi\S{0,20}: unrecognized option ''--(?:wsgi-file|module)''/'
    hints: [option '--wsgi-file', option '--module', unavailable modifier requested]
    instead: [system.library-missing]
    vague: true
    says: uWSGI lacks a plug-in
    symptom: If it cannot run Python without it, every request to this API ends in 502 or an empty answer.
    meaning: The uWSGI of a distribution has Python as a plug-in, which is not installed or not named. That of pip has it built in, and finds no file for `plugins`.
    now:
      - Install uwsgi-plugin-python3 and write `plugins = python3`; with the uWSGI of pip remove that line
    prevent: One uWSGI on a host.
    source: 'uWSGI: core/uwsgi.c, core/plugins.c'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: uwsgi: unrecognized option '--wsgi-file'"
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: -- unavailable modifier requested: 0 --'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: Python version: 3.11.2'

  - id: web.plugin-not-loaded
    severity: warning
    layer: service
    title: uWSGI cannot load a plug-in
    pattern: /UNABLE to load uWSGI plugin/
    hints: [UNABLE to load uWSGI plugin]
    instead: [system.library-missing]
    says: uWSGI cannot load a plug-in and goes on without it
    symptom: None if Python is built in. Else every request ends in 502 or an empty answer.
    meaning: The uWSGI of pip has Python built in, and finds no file for `plugins`. That of a distribution needs the plug-in, which is not installed or has another name.
    now:
      - With the uWSGI of pip remove the line `plugins`; else install uwsgi-plugin-python3 and write `plugins = python3`
    prevent: One uWSGI on a host.
    source: 'uWSGI: core/plugins.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 uwsgi[9]: !!! UNABLE to load uWSGI plugin: ./python_plugin.so: cannot open shared object file: No such file or directory !!!'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 uwsgi[9]: Python version: 3.11.2'

  - id: web.socket-not-made
    severity: critical
    layer: service
    title: uWSGI cannot make its socket
    pattern: '/bind\(\): (?<why>No such file or directory|Permission denied|Cannot assign requested address) \[core\/socket\.c|(?<queue>Listen queue size is greater than the system max)|--socket option is missing and stdin is not a socket|error removing unix socket, unlink\(\): (?<old>Permission denied|Operation not permitted)/'
    hints:
      - error removing unix socket
      - '[core/socket.c'
      - Listen queue size is greater
      - stdin is not a socket
    instead: [system.permission-denied]
    says: 'uWSGI has no socket: {why}{old}{queue}'
    symptom: This API does not start; the web server before it answers 503.
    meaning: The directory of the socket is gone (/run is empty after each boot) or, like an old socket in it, belongs to another user; the port is below 1024; the address is not of this host; `listen` is above net.core.somaxconn; or the ini file was not read.
    now:
      - 'Give the socket a directory of its own, /run/NAME, with `RuntimeDirectory=NAME` in the unit, and name the new path in the web server. Never one for several units: systemd removes it with all sockets when one of them stops'
      - 'Queue: raise net.core.somaxconn or lower `listen`'
    prevent: Reboot once after the installation.
    source: 'uWSGI: core/socket.c, core/uwsgi.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error removing unix socket, unlink(): Permission denied [core/socket.c line 198]'
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: bind(): No such file or directory [core/socket.c line 230]'
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: Listen queue size is greater than the system max net.core.somaxconn (128).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: uwsgi socket 0 bound to UNIX address /run/uwsgi/a.socket fd 3'

  - id: web.request-too-slow
    severity: warning
    layer: service
    title: Clients leave before uWSGI answers
    pattern: '/SIGPIPE: writing to a closed pipe\/socket\/fd/'
    hints: ['SIGPIPE: writing to a closed']
    atLeast: 5
    says: clients leave before uWSGI answers
    symptom: 502 or 504 for slow requests.
    meaning: The proxy, its health check or the client hung up before the answer. If it is not only the check, likely all workers wait for the database, the broker or a dead cache.
    now:
      - 'The log of the service: what do the slow requests wait for?'
      - 'Slow by nature: raise the time-out of the proxy; else more `processes`'
    prevent: Watch the times of answers.
    source: 'uWSGI: core/uwsgi.c, core/master_utils.c'
    audit: [HA38]
    matches:
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: SIGPIPE: writing to a closed pipe/socket/fd (probably the client disconnected)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 uwsgi[72]: spawned uWSGI worker 1 (pid: 12, cores: 1)'

  - id: web.client-left
    severity: info
    layer: service
    title: A client left before uWSGI or mod_wsgi had answered
    pattern: '/\b(?:OS|IO)Error: write error$|uwsgi_response_\w{1,30}\(\): (?:Broken pipe|Connection reset by peer)|mod_wsgi failed to write response data|IOError: failed to write data$/'
    hints: [failed to write response data, failed to write data, 'Error: write error', uwsgi_response_]
    says: a client left before the answer was written
    symptom: None when it is a health check; else 504 at the proxy.
    meaning: A check closes without reading, or the time-out of the proxy or client is shorter than the request.
    now:
      - 'For real requests raise the time-out in front (HAProxy: `timeout server`; nginx: `uwsgi_read_timeout`; Apache: `ProxyTimeout`), and look for what is slow'
      - 'If only checks cause it: `ignore-sigpipe`, `ignore-write-errors` and `disable-write-exception` in uWSGI silence it'
    prevent: Let checks ask a cheap path.
    source: 'uwsgi: plugins/python/wsgi_subhandler.c, core/writer.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] IOError: failed to write data'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OSError: Apache/mod_wsgi failed to write response data: Broken pipe.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] OSError: write error'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] httpd: Syntax error on line 56 of /etc/httpd/conf/httpd.conf: Cannot load modules/mod_wsgi.so into server: No such file or directory'

  - id: web.harakiri
    severity: warning
    # As deep as the kill that it causes.
    layer: host
    title: uWSGI ends a worker whose request takes too long
    pattern: /HARAKIRI ON WORKER \d+/
    hints: [HARAKIRI ON WORKER]
    says: uWSGI ends a worker whose request took longer than `harakiri`
    symptom: 502 or 504 for slow requests.
    meaning: The request is slow by nature, or waits for the database, the broker or a dead cache. "killed by signal 9" below only follows from this.
    now:
      - 'The log of the service: what does the request wait for?'
      - 'Slow by nature: raise `harakiri` and the time-out of the proxy'
    prevent: Watch the times of answers.
    source: 'uWSGI: core/master_utils.c'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] *** HARAKIRI ON WORKER 1 (pid: 12, try: 1) ***'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] spawned uWSGI worker 1 (pid: 12, cores: 1)'
