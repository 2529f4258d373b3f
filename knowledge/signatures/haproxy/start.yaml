# The start of HAProxy: command line, user, chroot and pid file.

signatures:
  - id: haproxy.start-refused
    severity: critical
    layer: proxy
    title: HAProxy does not start
    general: cause
    pattern: /\[\S*?haproxy(?:-\w+)?\.main\(\)\] (?<why>(?!Cannot raise|FD limit|Failed to (?:drop supp|set the )|HAProxy was started as|Some options which|couldn't set the runtime|Unable to preallocate)[^\n]{1,140})/
    hints: ['.main()] ']
    says: 'HAProxy does not start: {why}'
    symptom: Every address that it serves is silent.
    meaning: 'The configuration was read, and the system refuses something that it asks for. The message names it: the pid file, a user, a port, memory.'
    now:
      - '"Require full privileges": `usesrc` needs root, or `setcap cap_net_admin` in global (since 2.9)'
      - '`haproxy -db -f /etc/haproxy/haproxy.cfg` as root, in the foreground'
      - 'Files and directories of the section `global`: do they exist, may root write there?'
      - 'Not started as root, as in most containers: remove `chroot`, `user` and `group`, and put `pidfile` where that user may write'
    prevent: '`haproxy -c` before every reload, and one start on a twin.'
    source: 'HAProxy: src/haproxy.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[12]: [ALERT]    (12) : [/usr/sbin/haproxy.main()] Cannot create socketpair to update the new worker state'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[12]: [WARNING]  (12) : [haproxy.main()] Cannot raise FD limit to 8000, limit is 4096.'

  - id: haproxy.usage-printed
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy does not understand its command line
    pattern: '/Usage : haproxy \[-f <cfgfile/'
    hints: ['Usage : haproxy [-f <cfgfile']
    says: HAProxy does not understand its command line
    symptom: HAProxy prints its help and ends.
    meaning: '`-f FILE` is missing, or an option is one that this release lacks: `-W` and `-Ws` came with 1.8. In a unit or Dockerfile a variable for the file was empty, or several words were passed as one.'
    now:
      - '`haproxy -v; systemctl cat haproxy`: the unit must be of the same release'
      - 'By hand: `haproxy -db -f /etc/haproxy/haproxy.cfg`'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Usage : haproxy [-f <cfgfile|cfgdir>]* [ -vdVD ] [ -n <maxconn> ] [ -N <maxpconn> ]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : -sf option: failed to parse {/run/haproxy.pid}: Invalid argument'

  - id: haproxy.not-root
    severity: warning
    layer: proxy
    title: HAProxy is told to change its user and was not started as root
    pattern: /Failed to drop supplementary groups\. Using 'gid'/
    hints: [Failed to drop supplementary]
    vague: true
    says: HAProxy cannot change its groups
    symptom: None; with `zero-warning` HAProxy may refuse to start.
    meaning: It runs as an ordinary user already, as in the official container.
    now:
      - Remove `user` and `group` (or `uid` and `gid`) from the section global
    prevent: 'Set the user in one place: the container or the file.'
    source: https://github.com/docker-library/haproxy/issues/209
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : [haproxy.main()] Failed to drop supplementary groups. Using 'gid'/'group' without 'uid'/'user' is generally useless."
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[7]: [WARNING]  (7) : [haproxy.main()] Cannot chroot(/srv/jail).'

  - id: haproxy.user-switch-fails
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy may not change its user
    pattern: /\.main\(\)\] Cannot set [ug]id \d|\.main\(\)\] Cannot switch uid to/
    hints: ['.main()] Cannot set ', '.main()] Cannot switch uid to']
    says: HAProxy may not change its user
    symptom: <<haproxy.down>>
    meaning: Only root can become another user. HAProxy was started without sudo, by a unit with `User=`, or in a container that is not root or lacks SETUID and SETGID.
    now:
      - Start it as root; or remove `user`, `group`, `uid`, `gid` and `chroot` from global
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot set gid 99.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Some configuration options require full privileges, so global.uid cannot be changed.'

  - id: haproxy.no-account
    severity: critical
    layer: proxy
    title: A user or group of HAProxy or of its socket does not exist
    pattern: "/cannot find (?<kind>user|group) id for '(?<name>[^']+)'|'(?<owner>user|group)' : unknown (?:user|group) name '(?<other>[^']{1,80})'/"
    hints:
      - cannot find user id for
      - cannot find group id for
      - "' : unknown user name"
      - "' : unknown group name"
    says: there is no {kind}{owner} {name}{other}
    symptom: <<haproxy.file-refused>>
    meaning: The package makes them; a container or a program built by hand does not. Or the name is misspelt.
    now:
      - '`useradd --system --home /var/lib/haproxy --shell /usr/sbin/nologin haproxy`; or another `user` and `group` in global'
    prevent: The package of the distribution.
    source: 'HAProxy: src/cfgparse-global.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z [ALERT] 324/120304 (7) : parsing [haproxy.cfg:6] : cannot find user id for 'haproxy' (0:Success)"
      - "2026-11-21T12:03:04.123456789Z [ALERT] (7) : config : parsing [haproxy.cfg:3] : 'stats socket' : ''user' : unknown user name 'nosuch''"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [NOTICE] 324/120304 (7) : New worker #1 (8) forked'

  - id: haproxy.id-is-name
    severity: warning
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    audit: [HB21]
    title: uid or gid has a name
    pattern: "/(?<key>[ug]id): string '(?<name>[^']{1,80})' is not a number/"
    hints: ["id: string '"]
    says: HAProxy passes over `{key} {name}`
    symptom: HAProxy keeps the user or group that started it, mostly root.
    meaning: '`uid` and `gid` take numbers.'
    now:
      - Write `user haproxy` and `group haproxy`
    prevent: <<haproxy.test-first>>
    source: 'HAProxy: src/cfgparse-global.c; seen with HAProxy 3.0.11'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : config : parsing [/etc/haproxy/haproxy.cfg:3] :  uid: string 'haproxy' is not a number."
    nearMisses:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : config : parsing [/etc/haproxy/haproxy.cfg:11] : error detected while parsing ACL 'a' : 'http' is not a number."

  - id: haproxy.needs-privileges
    severity: critical
    layer: proxy
    audit: [HB53]
    programs: /haproxy|^docker|^podman/i
    title: Transparent proxying does not go with an ordinary user
    pattern: /Some configuration options require full privileges/
    hints: [Some configuration options require full privileges]
    says: transparent proxying does not go with an ordinary user
    symptom: <<haproxy.down>>
    meaning: '`source … usesrc` needs its rights at each connection, and `user` or `uid` gives them away.'
    now:
      - Write `setcap cap_net_admin,cap_net_raw` in global; in releases without it remove `user` and `uid`
      - 'Or do without usesrc: `option forwardfor`, or `send-proxy`'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Some configuration options require full privileges, so global.uid cannot be changed.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot fork.'

  - id: haproxy.runs-as-root
    severity: info
    layer: proxy
    audit: [HA34]
    programs: /haproxy|^docker|^podman/i
    title: HAProxy warns that it stays root
    pattern: /HAProxy was started as the root user and does/
    hints: [HAProxy was started as the root user and does]
    says: HAProxy warns that it stays root
    symptom: None.
    meaning: global has no `user`. This is not why something fails.
    now:
      - Write `user haproxy` and `group haproxy` in global
    prevent: <<haproxy.test-with-release>>
    source: 'HAProxy 1.4 to 3.3: src/cfgparse.c, src/server.c, src/haproxy.c, Makefile'
    matches:
      - "Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : [haproxy.main()] HAProxy was started as the root user and does not make use of 'user' nor 'uid' global options"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [WARNING]  (99) : Server web/a is DOWN, reason: Layer7 invalid response, info: "<15><03><03>", check duration: 0ms.'

  - id: haproxy.chroot-fails
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot enter its chroot
    pattern: /Cannot chroot1?\((?<dir>[^\s'"]{1,200})\)/
    hints: [Cannot chroot]
    says: HAProxy cannot chroot into {dir}
    symptom: <<haproxy.down>>
    meaning: 'The directory behind `chroot` does not exist. Or HAProxy may not change its root: it is not started as root (the official image, `User=` in the unit), or the unit or container takes CAP_SYS_CHROOT away.'
    now:
      - 'Create the directory (`install -d -m 755 DIRECTORY`), or point `chroot` at one that exists: /var/lib/haproxy'
      - 'Not root: remove the line `chroot`, or start it as root with `user haproxy` in global'
      - '`systemctl cat haproxy`: `CapabilityBoundingSet` needs CAP_SYS_CHROOT, and `SystemCallFilter` must allow chroot'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot chroot(/srv/jail).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot create pidfile /run/haproxy.pid'

  - id: haproxy.pid-file-fails
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot write its pid file
    pattern: /Cannot create pidfile (?<file>[^\s'"]{1,200})/
    hints: ['Cannot create pidfile ']
    says: HAProxy cannot write {file}
    symptom: <<haproxy.down>>
    meaning: Its directory is missing, or HAProxy is not started as root and may not write there. `-p` on the command line overrides `pidfile`.
    now:
      - Start it as root, or write a `pidfile` in a directory of its user; in a container remove the line
      - 'Below /run the directory is gone after each boot: `RuntimeDirectory=haproxy` in the unit'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot create pidfile /run/haproxy.pid'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot set gid 99.'

  - id: haproxy.selinux-file
    severity: warning
    layer: proxy
    instead: [system.denied-by-policy]
    title: SELinux keeps HAProxy from a file
    pattern: /avc:\s+denied\s+\{ (?:read|open|getattr|write|search|connectto)[ \w]{0,40}\}[^\n]{0,160}?scontext=system_u:system_r:haproxy_t:(?![^\n]{0,240}permissive=1)/
    hints: ['scontext=system_u:system_r:haproxy_t:']
    says: SELinux keeps HAProxy from a file
    symptom: HAProxy works by hand and not as a service.
    meaning: A certificate, map or error page was moved here with its old label, or a socket lies where the policy does not expect one.
    now:
      - '`restorecon -Rv /etc/haproxy /var/lib/haproxy`; keep certificates below /etc/haproxy or /etc/pki, sockets in /var/lib/haproxy'
      - '`ausearch -m avc -c haproxy | audit2why`'
    prevent: Copy files into place; `mv` keeps the label.
    source: the form of AVC records in the cases of test/field
    matches:
      - 'Nov 21 12:03:04 ctl1 audit[99]: AVC avc:  denied  { read } for  pid=99 comm="haproxy" name="site.pem" scontext=system_u:system_r:haproxy_t:s0 tcontext=unconfined_u:object_r:user_home_t:s0 tclass=file permissive=0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot chroot(/srv/jail).'

  - id: haproxy.fork-fails
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy cannot start its worker
    pattern: /\.main\(\)\] Cannot fork\./
    hints: ['.main()] Cannot fork.']
    says: HAProxy cannot start its worker
    symptom: <<haproxy.down>>
    meaning: The limit of processes is reached (`TasksMax`, the pids limit of a container, `ulimit -u`), or memory is short. Old workers of many reloads count too.
    now:
      - '`pgrep -c haproxy; systemctl show -p TasksMax -p TasksCurrent haproxy; free -m`'
      - 'Many old workers: `hard-stop-after 30m` in global; it cuts their sessions then'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : [haproxy.main()] Cannot fork.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : No polling mechanism available.'

  - id: haproxy.no-poller
    severity: critical
    layer: proxy
    programs: /haproxy|^docker|^podman/i
    title: HAProxy has no polling mechanism
    pattern: /No polling mechanism available/
    hints: [No polling mechanism available]
    vague: true
    says: HAProxy has no polling mechanism that it can use
    symptom: <<haproxy.down>>
    meaning: After "Not enough memory" it only follows from that. Else `noepoll` and its like switch off what is there, or it was built with TARGET=generic and has only select(), which is too small for this `maxconn`.
    now:
      - '`haproxy -vv` lists the pollers. Build with `TARGET=linux-glibc` (before 2.0: linux2628), or install the package'
    prevent: <<haproxy.start-once>>
    source: 'HAProxy 1.4 to 3.2: src/haproxy.c, src/mworker.c, src/sock_unix.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: [ALERT]    (99) : No polling mechanism available.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 haproxy[99]: Usage : haproxy [-f <cfgfile|cfgdir>]* [ -vdVD ] [ -n <maxconn> ] [ -N <maxpconn> ]'

  - id: haproxy.start-failed
    severity: warning
    layer: proxy
    title: HAProxy did not come up
    pattern: /Failed to start (?:haproxy\.service - )?HAProxy Load Balancer|Job for haproxy\.service failed because the control process/
    hints: [HAProxy Load Balancer, Job for haproxy.service]
    says: HAProxy did not come up
    symptom: Nothing answers on its ports on this host.
    meaning: 'When ExecStartPre has failed, haproxy.cfg is missing or has a fault, or a name in it does not resolve. When that has passed, it mostly cannot bind: another program, such as Apache, has the port; the address is not on this host (`net.ipv4.ip_nonlocal_bind`); or SELinux forbids it.'
    now:
      - '`haproxy -c -f /etc/haproxy/haproxy.cfg`; `journalctl -u haproxy | grep ALERT`: the restarts have pushed the reason out of `systemctl status`'
      - '`ss -ltnp`: who has the port; mended: `systemctl reset-failed haproxy; systemctl start haproxy`'
    prevent: '`haproxy -c -f FILE` before a restart.'
    source: 'HAProxy: admin/systemd/haproxy.service.in; reports of operators'
    vague: true
    after:
      hints: [' found in configuration', 'cannot bind ', Failed to initialize server]
      seconds: 10
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Failed to start HAProxy Load Balancer.'
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl1 haproxy[7]: Fatal errors found in configuration.
        Nov 21 12:03:04 ctl1 systemd[1]: Failed to start HAProxy Load Balancer.
      - 'Nov 21 12:03:04 ctl1 systemd[1]: Started HAProxy Load Balancer.'
