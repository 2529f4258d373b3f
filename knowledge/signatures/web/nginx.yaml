# The start and the sites of nginx.

signatures:
  - id: web.included-file-missing
    severity: critical
    layer: service
    title: nginx does not find a file that its configuration includes
    pattern: '/open\(\) "(?<file>[^"]{1,200})" failed \(2: No such file or directory\) in \/\S{1,200}:\d/'
    hints: [No such file or directory) in /]
    says: nginx does not find {file}
    symptom: nginx does not start; after a reload the old configuration goes on.
    meaning: In sites-enabled it is a link whose target is gone, or that was made with a relative path. Else the `include` names a file of another distribution, or one that is not mounted into the container.
    now:
      - '`ls -lL FILE`; remove the link, or make it anew with the whole path: `ln -sf /etc/nginx/sites-available/NAME /etc/nginx/sites-enabled/`'
    prevent: '`nginx -t` before each reload.'
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] open() "/etc/nginx/sites-enabled/default" failed (2: No such file or directory) in /etc/nginx/nginx.conf:62'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 open() "/var/www/x" failed (2: No such file or directory), client: 10.0.0.1'

  - id: web.user-unknown
    severity: critical
    layer: service
    title: The user that nginx shall run as does not exist
    pattern: /\[emerg\][^\n]{0,30} get(?:pw|gr)nam\("(?<name>[^"]{1,60})"\) failed|get(?:pw|gr)nam\("(?<other>[^"]{1,60})"\) failed in \/\S{1,200}:\d/
    hints: [getpwnam(", getgrnam("]
    says: nginx finds no user or group {name}{other}
    symptom: nginx does not start; after a reload the old configuration goes on.
    meaning: 'The file is of another distribution: the user is www-data on Debian and nginx on Red Hat. A build by hand makes none.'
    now:
      - Correct `user` in nginx.conf, or `useradd --system NAME`
    prevent: '`nginx -t` before each reload.'
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] getpwnam("nginx") failed in /etc/nginx/nginx.conf:1'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z getpwnam("stack") failed

  - id: web.module-of-another-release
    severity: critical
    layer: service
    title: A module was built for another nginx
    pattern: /module "(?<file>[^"]{1,200})" (?:version \d{7} instead of \d{7}|is not binary compatible)/
    hints: ['" is not binary compatible', '.so" version ']
    says: '{file} was built for another nginx'
    symptom: nginx does not start; after a reload the old configuration goes on.
    meaning: A module fits only the release that it was built for. nginx was upgraded without it, or the two are from different repositories.
    now:
      - Install both from one source, build the module anew with `--with-compat`, or remove its `load_module`
    prevent: '`nginx -t` before each reload.'
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] module "/usr/lib/nginx/modules/a.so" version 1018000 instead of 1020001 in /etc/nginx/nginx.conf:1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [warn] module "a" is already loaded'

  - id: web.log-closed
    severity: warning
    layer: service
    title: nginx may not open its error log
    pattern: '/could not open error log file: open\(\) "(?<file>[^"]{1,200})" failed \(13: /'
    hints: ['could not open error log file: open()']
    says: nginx may not open {file}
    symptom: This command fails, or warns. An nginx that runs already is not touched.
    meaning: Mostly `nginx -t` or `nginx` was run without sudo. Or the container runs as another user than root, or SELinux forbids the path.
    now:
      - '`sudo nginx -t`. Without root: `nginx -e stderr`, and `pid`, logs and temporary paths where that user may write'
    prevent: An image that is made for a user without rights.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [alert] could not open error log file: open() "/var/log/nginx/error.log" failed (13: Permission denied)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [alert] could not open error log file: open() "/var/log/nginx/error.log" failed (2: No such file or directory)'

  - id: web.port-not-opened
    severity: critical
    layer: service
    title: nginx cannot open a port
    pattern: '/\bbind\(\) to (?<address>\S{1,200}) failed \(\d{1,5}: (?<why>[^)]{1,100})\)|socket\(\) (?<six>\[::\]:\d{1,5}) failed \(97: /'
    hints: ['bind() to ', 'socket() [::]']
    says: nginx cannot listen on {address}{six} ({why})
    symptom: nginx does not start; after a reload the old configuration goes on.
    meaning: '"In use": Apache, HAProxy or another nginx has the port, or `listen [::]:80 ipv6only=off` stands beside `listen 80`. "Permission denied": below 1024 it was not started as root; else SELinux forbids the port. "Cannot assign": the address is not on this host. "Family not supported": IPv6 is off; remove `listen [::]`.'
    now:
      - '`ss -ltnp "sport = :PORT"`: what has it? If that is needed, as HAProxy is, give `listen` an address or port of its own; else stop and disable it'
      - 'SELinux: `semanage port -a -t http_port_t -p tcp PORT`. A VIP: `sysctl -w net.ipv4.ip_nonlocal_bind=1`'
    prevent: One program for each address and port.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)'
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] socket() [::]:80 failed (97: Address family not supported by protocol)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 bind(10.0.0.1) failed (99: Cannot assign requested address) while connecting to upstream'

  - id: web.no-process-to-signal
    severity: warning
    layer: service
    title: nginx finds no process to reload or stop
    pattern: '/open\(\) "[^"]{0,200}nginx\.pid" failed \(2: |invalid PID number "[^"]{0,20}" in "/'
    hints: [nginx.pid" failed (2, invalid PID number]
    says: nginx finds no process in its pid file
    symptom: The reload or stop does nothing.
    meaning: 'nginx does not run, so `nginx -s reload` has nobody to tell. Or it runs with another `pid` path, or the file was removed. With [emerg], at a start: the directory of the file is missing.'
    now:
      - '`pgrep -a nginx`. None: `systemctl start nginx`. Else `pid` in nginx.conf against `PIDFile` of the unit'
    prevent: Start and reload it through systemd only.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] open() "/run/nginx.pid" failed (2: No such file or directory)'
      - 'Nov 21 12:03:04 ctl1 nginx: [error] invalid PID number "" in "/run/nginx.pid"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] open() "/run/nginx.pid" failed (13: Permission denied)'

  - id: web.names-too-long
    severity: critical
    layer: service
    title: The names of the sites do not fit into a table of nginx
    pattern: /could not build (?:the )?(?<table>server_names_hash|map_hash|types_hash|variables_hash|proxy_headers_hash), you should increase/
    hints: ['_hash, you should increase']
    says: nginx cannot build its {table}
    symptom: nginx does not start; after a reload the old configuration goes on.
    meaning: A name is longer than the default allows. Or a `server_name` line lacks its semicolon, and the next line counts as names.
    now:
      - 'In `http`: double the value that the message names, such as `server_names_hash_bucket_size 128;`'
    prevent: '`nginx -t` before each reload.'
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [emerg] could not build server_names_hash, you should increase server_names_hash_bucket_size: 32'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [warn] could not build optimal types_hash, you should increase either types_hash_max_size: 1024'

  - id: web.name-twice
    severity: warning
    layer: service
    title: Two sites of nginx have one name
    pattern: /conflicting server name "(?<name>[^"]{0,200})" on /
    hints: [conflicting server name]
    says: nginx passes over a second site named {name}
    symptom: nginx runs, and the first of the two answers.
    meaning: "Two `server` blocks have this `server_name` and port: a copy or an editor's backup in sites-enabled, the default site, or a block that certbot added."
    now:
      - '`nginx -T | grep -e "^# configuration file" -e server_name`; remove one'
    prevent: '`nginx -t` before each reload.'
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [warn] conflicting server name "a.example" on 0.0.0.0:80, ignored'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: configuration file /etc/nginx/nginx.conf test is successful'

  - id: web.directory-without-index
    severity: info
    layer: service
    title: nginx finds no index file in a directory
    pattern: /directory index of "(?<directory>[^"]{1,200})" is forbidden/
    hints: [directory index of "]
    says: nginx finds no index file in {directory}
    symptom: 403 for this path.
    meaning: 'No file that `index` names is there: `root` points elsewhere, or `index` lacks index.php. Or `try_files $uri $uri/` takes the directory before the request reaches the program. Scanners cause it too.'
    now:
      - '`ls DIRECTORY` against `root` and `index`; remove `$uri/`, or write `autoindex on` for a listing'
    prevent: Nothing, if the path is not meant to be served.
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 directory index of "/var/www/" is forbidden, client: 10.0.0.1'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 "/var/www/index.html" is forbidden (13: Permission denied)'

  - id: web.internal-cycle
    severity: warning
    layer: service
    title: nginx sends a request round in a circle
    pattern: /rewrite or internal redirection cycle/
    hints: [internal redirection cycle]
    says: nginx sends a request round in a circle
    symptom: 500 for this path.
    meaning: The last file of `try_files`, or an `error_page`, does not exist below `root`, so the same location takes the request again. Or a `rewrite … last` matches its own result.
    now:
      - '`ls ROOT/index.html`; correct `root`, or end `try_files` with `=404`. In a rewrite write `break`'
    prevent: 'Ask for a missing path after each change: `nginx -t` does not see this.'
    source: 'nginx: src/core, src/http'
    matches:
      - 'Nov 21 12:03:04 ctl1 nginx: [error] 1#1: *1 rewrite or internal redirection cycle while internally redirecting to "/index.html"'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 nginx: [notice] 1#1: *1 rewritten data: "/a"'
