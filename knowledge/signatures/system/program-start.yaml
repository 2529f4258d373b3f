# Programs and scripts that Linux cannot run.

signatures:
  - id: system.program-missing
    severity: warning
    layer: service
    title: A program that is called is not found
    pattern: '/No such file or directory: [ub]?[''"](?<name>[\w.+-]+)[''"]|(?:^|sh: |sudo: |\d: )(?<shell>(?!ocf_|\w{0,40}NotFound:|ns_(?:stacked|name)\b)[\w.+-]{1,60}): (?:command )?not found(?:\\n)?[''"]?$|command not found: (?<zsh>[\w.+-]+)|Executable not found: (?<wrap>[\w./+-]+)|exec: "(?<go>[^"]+)": executable file not found|Cannot find script (?<check>\S+) in path|\benv: [''‘]?(?<interpreter>[\w.+-]{1,40})[''’]?: No such file|(?<first>\/[\w./+-]{1,120}): bad interpreter: No such file/'
    hints:
      - 'env: '
      - 'bad interpreter: No such'
      - 'No such file or directory: '
      - ': not found'
      - command not found
      - 'Executable not found: '
      - executable file not found
      - 'Cannot find script '
    says: the program {name}{shell}{zsh}{wrap}{go}{check}{interpreter}{first} is not found
    symptom: What needs it fails, although the service itself runs.
    meaning: Its package is not installed, or the service searches other directories than a login does. A program from pip lies in its virtual environment or in ~/.local/bin; with Kolla it is inside the container.
    now:
      - '`apt-file search bin/NAME` names the package, for example psmisc (killall), dnsmasq-utils (dhcp_release), openvswitch-common (ovsdb-client); install it on every host'
      - 'It is installed: `systemctl show -p Environment UNIT` and the `PATH` of the service; write the whole path'
      - '"Executable not found" of rootwrap: add its directory to `exec_dirs` in rootwrap.conf of the service'
    prevent: The same packages on all hosts of a role.
    source: 'execvp(3); Debian: contents of packages'
    matches:
      - '2026-11-21T12:03:04.123456789Z -bash: /usr/local/bin/openstack: /usr/bin/python: bad interpreter: No such file or directory'
      - "2026-11-21T12:03:04.123456789Z /usr/bin/env: 'python': No such file or directory"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] FileNotFoundError: [Errno 2] No such file or directory: 'ovsdb-client'"
      - 'Nov 21 12:03:04 ctl1 rabbitmq-server[7]: /usr/lib/rabbitmq/bin/rabbitmq-env: 7: setpriv: not found'
      - 'Nov 21 12:03:04 ctl1 Keepalived_vrrp[7]: Cannot find script killall in path'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Stderr: '/usr/bin/neutron-rootwrap: Executable not found: dhcp_release (filter match = dhcp_release)'"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager NotFound: not found'
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] No such file or directory: '/etc/nova/policy.yaml'"
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Image 7: not found'

  - id: system.library-missing
    severity: warning
    layer: service
    title: A program cannot load a library
    pattern: '/error while loading shared libraries: (?<library>[^:\s]+)|\b(?!libbd_)(?<object>[\w.+-]{1,60}\.so[\w.]{0,20}): (?:cannot open shared object file|undefined symbol)|symbol lookup error: \S{1,200} undefined symbol|version [`''](?<version>\w+_[\d.]+)'' not found|symbol \w{1,100},? version \S{1,40} not defined in file (?<linked>\S{1,60})/'
    hints:
      - ' not defined in file '
      - loading shared libraries
      - cannot open shared object
      - undefined symbol
      - "' not found"
    says: library {library}{object}{version}{linked} is missing or of another release
    symptom: The program does not start.
    meaning: 'The library is not installed, or not at the path that an option names. Or packages of two releases are mixed: an upgrade ended halfway, or another repository replaced one.'
    now:
      - '`ldd $(command -v PROGRAM) | grep "not found"`'
      - '`dpkg --audit; apt -f install`; `apt list --installed | grep local`'
      - 'Built by hand: run `ldconfig`, and look for old copies in /usr/local/lib and LD_LIBRARY_PATH'
    prevent: One source of packages on a host.
    source: ld.so(8)
    matches:
      - '2026-11-21T12:03:04.123456789Z error: internal error: Failed to probe QEMU binary with QMP: /usr/libexec/qemu-kvm: symbol lookup error: /usr/libexec/qemu-kvm: undefined symbol: libusb_set_option'
      - 'Jul 10 10:00:00 c1 libvirtd[2200]: /usr/sbin/libvirtd: relocation error: /lib64/libvirt.so.0: symbol dm_task_get_info, version Base not defined in file libdevmapper.so.1.02 with link time reference'
      - 'Nov 21 12:03:04 ctl1 ovs-vswitchd[7]: ovs-vswitchd: error while loading shared libraries: libssl.so.3: cannot open shared object file'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 ldconfig[7]: done'

  - id: system.unit-not-run
    severity: warning
    layer: service
    title: systemd cannot even start the program of a unit
    pattern: '/(?:^(?<unit>[\w@.:\\-]+\.service): (?:[Mm]ain|[Cc]ontrol) process exited, |\bProcess: \d{1,8} Exec\w{1,12}=.{1,400} \()code=exited,? status=2(?:00\/(?<dir>CHDIR)|03\/(?<exec>EXEC)|16\/(?<group>GROUP)|17\/(?<user>USER)|26\/(?<space>NAMESPACE)|3[389]\/(?<directory>(?:RUNTIME|STATE|CACHE|LOGS)_DIRECTORY))|^(?:(?<other>[\w@.:\\-]+\.service): )?Failed at step (?<step>[A-Z_]+) spawning (?<what>[^:]+: .*)/'
    hints: ['Failed at step ', ', status=2', ', code=exited status=2']
    programs: /systemd/
    instead: [host.check-before-start]
    says: 'systemd cannot start the program of {unit}{other} ({dir}{exec}{group}{user}{space}{directory}{step}): {what}'
    symptom: The service is down on this host.
    meaning: 'EXEC: the program is missing, not executable, or a script with line ends of Windows. CHDIR: no WorkingDirectory. USER, GROUP: no such user. NAMESPACE: a path of ReadWritePaths is missing, or the host is an LXC container without nesting.'
    now:
      - '`systemctl cat UNIT`: check what the word in brackets names'
      - '`systemctl daemon-reload; systemctl restart UNIT`'
      - 'EXEC, and the program is there: its `#!` line names an interpreter that is gone, or SELinux forbids its place (/home, /root): `ausearch -m avc -ts recent`'
    prevent: Take units from the package; changes by `systemctl edit`.
    source: 'systemd.exec(5): PROCESS EXIT CODES'
    matches:
      - '2026-11-21T12:03:04.123456789Z Process: 1211 ExecStart=/usr/bin/nova-compute (code=exited, status=217/USER)'
      - 'Jul 10 10:00:00 c1 systemd[1]: a.service: main process exited, code=exited, status=203/EXEC'
      - 'Jul 10 10:00:00 c1 systemd[1211]: Failed at step EXEC spawning /opt/app/run.sh: No such file or directory'
      - 'Nov 21 12:03:04 ctl1 systemd[1]: masakari-api.service: Main process exited, code=exited, status=203/EXEC'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: masakari-api.service: Main process exited, code=exited, status=1/FAILURE'

  - id: system.wrong-format
    severity: warning
    layer: host
    title: A program is for another processor, or a script has no first line
    pattern: '/exec user process caused:? "?exec format error|^exec \S{1,200}: exec format error|Failed to execute [^:]{1,200}: Exec format error|cannot execute binary file: Exec format error|\[Errno 8\] Exec format error/'
    hints: [xec format error]
    says: 'the kernel cannot run a file: wrong format'
    symptom: The container, unit or hook ends at once.
    meaning: The image or program was built for another architecture (arm64, amd64), or a script does not begin with `#!`, or the file is empty.
    now:
      - '`uname -m` against `file PROGRAM` or `docker image inspect -f "{{.Architecture}}" IMAGE`; `head -1 SCRIPT`'
    prevent: Build images for the architecture of the hosts.
    source: bash and Python, run; the messages of container runtimes, as public notes quote them
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: exec /usr/local/bin/docker-entrypoint.sh: exec format error'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: modprobe: ERROR: could not insert 'drbd': Exec format error"

  - id: system.windows-line-ends
    severity: warning
    layer: host
    title: A script has the line ends of Windows
    pattern: '/(?:\^M|\\r): bad interpreter|\$''[^'']{0,60}\\r'': command not found|env: [''‘]?(?:bash|sh|python3?)\\r[''’]?: No such file/'
    hints: [': bad interpreter', '\r'': command not found', sh\r, python\r, python3\r]
    says: a script has carriage returns at its line ends
    symptom: A check, hook or openrc file fails, although it looks right.
    meaning: It was edited on Windows, or Git changed its line ends.
    now:
      - '`sed -i ''s/\r$//'' FILE`'
    prevent: '`* text eol=lf` in .gitattributes.'
    source: bash, run
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /etc/keepalived/check.sh: line 2: $''\r'': command not found'
      - 'Nov 21 12:03:04 ctl2 sh[812]: /bin/bash^M: bad interpreter: No such file or directory'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /usr/bin/python: bad interpreter: No such file or directory'

  - id: system.script-syntax
    severity: warning
    layer: service
    title: The shell cannot read a script
    pattern: '/line (?<line>\d{1,6}): syntax error(?: near unexpected token|: unexpected end of file)|(?:^|: )(?<other>\d{1,6}): Syntax error: .{1,40} unexpected/'
    hints: [syntax error near unexpected token, 'syntax error: unexpected end of file', ': Syntax error: ']
    says: the shell cannot read a script, in line {line}{other}
    symptom: 'The script ends there: what it was to start or to check is not done.'
    meaning: The fault is in the script, or in a file that it reads in, not in the program that it starts. A brace, a quote or a `fi` is missing in that line or above it; the file has the line ends of Windows; or it is written for bash and runs under sh.
    now:
      - '`bash -n SCRIPT`; `file SCRIPT` tells of CRLF'
      - 'For bash: `#!/bin/bash` as its first line'
    prevent: Run `shellcheck` over scripts.
    source: bash 5.2 and dash, tried
    matches:
      - "Nov 21 12:03:04 ctl1 sh[812]: /etc/init.d/a: line 2: syntax error near unexpected token `x'"
      - 'Nov 21 12:03:04 ctl1 sh[812]: /etc/init.d/a: 2: Syntax error: end of file unexpected (expecting "fi")'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 apachectl[812]: AH00526: Syntax error on line 2 of /etc/apache2/ports.conf:'

  - id: system.option-unknown
    severity: warning
    layer: service
    title: A program is given an option that it does not have
    general: cause
    pattern: '/(?:[Uu]nrecogni[sz]ed (?:arguments?|options?|command[- ]line option)|[Uu]nknown (?:option|argument|flag|shorthand flag|command[- ]line option)|[Ii]nvalid option(?: --)?|[Nn]o such option)s?:? {0,2}(?!(?:to|for|in|of|at|on) )[''"`]?(?<option>-{0,2}[\w.-]{1,60})/'
    hints:
      - nrecogni
      - nknown option
      - nknown argument
      - nknown flag
      - nknown shorthand
      - nknown command
      - nvalid option
      - o such option
    says: '{program} does not know the option {option}'
    symptom: The program does not start, or the command that a service runs fails each time.
    meaning: 'The option is misspelt, stands in the wrong place, or is of another release: a unit or script of an old installation, or a tool that was not updated.'
    now:
      - 'The program by hand with `--help`: what takes its place in this release'
      - 'Who passes it: `systemctl cat UNIT`, /etc/default, /etc/sysconfig, or the service that runs the command'
    prevent: Services and the tools that they call from one release.
    source: 'getopt(3); Python manual: argparse'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: neutron-server: error: unrecognized arguments: --config-dirs /etc/neutron'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: options: --config-dir /etc/neutron'

  - id: system.not-built-in
    severity: warning
    layer: service
    title: A program was built without what is asked of it
    general: cause
    pattern: '/(?<what>[^:\n]{0,80}?)(?:requested, but |is |was |are )?not (?:compiled(?: in)?|built[- ]in|built with)\b|(?:built|compiled) without (?:support for )?(?<part>[\w. -]{1,40})/'
    hints: [not compiled, not built, ilt without, ompiled without]
    says: '{program} was built without {what}{part}'
    symptom: The program does not start, or does without it.
    meaning: 'This build leaves the part out: it was compiled by hand, comes from a small image, or the distribution has it in another package.'
    now:
      - Install the package of the distribution, or build it with that part; `haproxy -vv`, `keepalived -v` and others list what is in
      - 'Without support for systemd: `Type=simple` or `forking` in the unit instead of `notify`, and start it without the option for it'
    prevent: Packages of the distribution instead of builds by hand.
    source: 'HAProxy: INSTALL, USE_SYSTEMD; systemd.service(5): Type'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: support for zstd requested, but not compiled.'
    nearMisses:
      - 'Nov 21 12:03:04 lb1 haproxy[7]: [ALERT]    (7) : config : parsing [/etc/haproxy/haproxy.cfg:12] : master-worker mode'

  - id: system.locale-missing
    severity: warning
    layer: host
    title: The locale of the session is not installed
    pattern: '/unsupported locale setting|Ansible requires the locale encoding to be UTF-8|ValueError: unknown locale: /'
    hints: ['unknown locale: ', unsupported locale setting, requires the locale encoding]
    says: LANG or LC_ALL names no usable locale
    symptom: Ansible, pip or another Python program ends at once.
    meaning: LANG or an LC_ variable names a locale that this host lacks, or one without UTF-8. ssh brings these variables along from the own computer.
    now:
      - '`export LC_ALL=C.UTF-8`, and repeat'
      - 'Or install it: `locale-gen en_US.UTF-8` (dnf: glibc-langpack-en); `locale -a` lists what there is'
    prevent: Set LC_ALL in the scripts that deploy.
    source: https://github.com/osism/testbed/issues/1646; https://github.com/osism/testbed/issues/1763
    matches:
      - '2026-11-21T12:03:04.123456789Z ValueError: unknown locale: UTF-8'
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR: Ansible could not initialize the preferred locale: unsupported locale setting'
      - 'Nov 21 12:03:04 ctl2 sh[812]: locale.Error: unsupported locale setting'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Generating locales (this might take a while)...'
