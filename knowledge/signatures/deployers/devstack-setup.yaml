# The host, user and local.conf of DevStack.

signatures:
  - id: devstack.distribution-unknown
    severity: warning
    layer: service
    title: DevStack cannot tell the distribution
    pattern: /:\d{1,5} (?:Unable to determine DISTRO|Unable to find or auto-install lsb_release)/
    hints: [Unable to determine DISTRO, auto-install lsb_release]
    says: DevStack cannot tell the distribution
    symptom: stack.sh stops.
    meaning: It is a derived distribution or too new for this branch, or lsb_release is missing.
    now:
      - Install lsb-release; use a system that SUPPORTED_DISTROS in stack.sh names
    prevent: Give DevStack a machine of its own.
    source: 'devstack: functions-common'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] functions-common:400 Unable to determine DISTRO, can not continue.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Warning: NetworkManager is active on 10.0.0.5. OpenStack networking currently does not work on systems that have the Network Manager service enabled.'

  - id: devstack.distribution
    severity: warning
    layer: host
    title: This branch of DevStack does not support the distribution
    pattern: /If you wish to run this script anyway run with FORCE=yes(?!')/
    hints: [anyway run with FORCE=yes]
    says: DevStack refuses this distribution
    symptom: The installation stops here.
    meaning: 'Each branch knows a few releases: SUPPORTED_DISTROS in stack.sh. The missing error.log after it is only a consequence.'
    now:
      - Check out the branch that names this distribution, or install one that it names
      - '`FORCE=yes ./stack.sh` goes on, and may fail later on packages'
    prevent: Choose branch and distribution together.
    source: 'devstack: stack.sh; https://github.com/ewindisch/dockenstack/issues/3'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [ERROR] ./stack.sh:240 If you wish to run this script anyway run with FORCE=yes'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: FORCE=yes'

  - id: devstack.host-unfit
    severity: warning
    layer: host
    title: DevStack does not get along with the host
    pattern: /Could not determine host (?:ip|IPv6) address\. {1,2}(?:See local|Either local)|:\d{1,5} Invalid path permissions|DevStack should be run as a user with sudo/
    hints: ['Could not determine host ', Invalid path permissions, DevStack should be run as]
    says: DevStack finds no address, or wrong rights
    symptom: The installation stops here.
    meaning: 'Address: the host has none on its default route, or it lies in FIXED_RANGE or FLOATING_RANGE. Path: a directory above the code is closed to other users. It does not run as root.'
    now:
      - '`HOST_IP=ADDRESS` under [[local|localrc]] in local.conf'
      - '`chmod +x /opt/stack`; run it as the user stack'
    prevent: A fixed address, and the user of tools/create-stack-user.sh.
    source: 'devstack: stackrc, stack.sh, functions'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: [ERROR] /opt/stack/devstack/stackrc:833 Could not determine host ip address.  See local.conf for suggestions on setting HOST_IP.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: This is your host IP address: 10.0.0.5'

  - id: devstack.run-as-root
    severity: warning
    layer: service
    title: DevStack is run as root
    pattern: /You are running this script as root|DevStack should be run as a user with sudo/
    hints: [You are running this script as root, DevStack should be run as a user with sudo]
    says: DevStack is run as root
    symptom: stack.sh stops at once.
    meaning: It wants a plain user who may use sudo without a password.
    now:
      - '`sudo tools/create-stack-user.sh`; `sudo chown -R stack: devstack`; `sudo -iu stack`; then `./stack.sh`, without sudo'
    prevent: Clone DevStack as the user stack.
    source: 'devstack: unstack.sh; devstack: stack.sh'
    instead: [devstack.host-unfit]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You are running this script as root. Cut it out.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] DevStack should be run as a user with sudo permissions, not root.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] ./stack.sh:98 missing devstack/files

  - id: devstack.home-of-root
    severity: warning
    layer: service
    title: The user of DevStack may not write into /opt/stack
    pattern: '/(?:cannot create (?:directory|regular file)|could not create work tree dir) [''‘`]\/opt\/stack\/[^''’]{0,120}[''’]: Permission denied/'
    hints: [cannot create directory, cannot create regular file, could not create work tree]
    says: the user of DevStack may not write into /opt/stack
    symptom: stack.sh stops.
    meaning: A part of it was made by root or by another user.
    now:
      - '`sudo chown -R stack: /opt/stack; sudo chmod +x /opt/stack`; run it as stack'
    prevent: Always run it as the same user.
    source: 'devstack: stack.sh'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mkdir: cannot create directory '/opt/stack/logs': Permission denied"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] kolla-ansible: command not found'

  - id: devstack.copy-incomplete
    severity: warning
    layer: service
    title: stack.sh runs outside of its checkout
    pattern: /missing devstack\/(?:files|inc|lib)\b(?!")|did you grab more than just stack\.sh\?(?!")/
    hints: [missing devstack/, did you grab more than just]
    says: stack.sh runs outside of its checkout
    symptom: It stops at once.
    meaning: Only the script was copied, or it was read with `source` or `sh`.
    now:
      - '`git clone https://opendev.org/openstack/devstack; cd devstack; ./stack.sh`'
    prevent: Run it in its checkout.
    source: 'devstack: stack.sh'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] ./stack.sh:98 missing devstack/files
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] You are already running a stack.sh session.

  - id: devstack.local-conf-not-shell
    severity: warning
    layer: service
    title: A line of local.conf is not valid shell
    pattern: '/(?:\.localrc\.auto|\blocalrc|\blocal\.conf): line \d{1,5}: (?:\S{1,80}: command not found|syntax error|unexpected EOF)/'
    hints: ['.localrc.auto: line', 'localrc: line', 'local.conf: line']
    says: a line of local.conf is not valid shell
    symptom: stack.sh stops at once.
    meaning: A blank stands beside `=`, a quote is open, or a password has a character of the shell. The head `[[local|localrc]]` belongs into local.conf only, not into a file named localrc.
    now:
      - '`hastack audit local.conf`; the number counts from the line below the head'
    prevent: Use passwords of letters and digits.
    source: 'devstack: inc/meta-config; bash, run'
    instead: [system.program-missing]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /opt/stack/devstack/localrc: line 1: [[local: command not found'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] .localrc.auto: line 4: HOST_IP: command not found'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error: RPC failed; curl 56 GnuTLS recv error (-54): Error in the pull function.'

  - id: devstack.line-ends
    severity: warning
    layer: service
    title: A script or local.conf has line ends of Windows
    pattern: '/\$''\\r'': command not found|env: [''‘]?(?:bash|python3?)\\r[''’]?: No such file|\^M: bad interpreter/'
    hints: ['\r'': command not found', bash\r, python\r, python3\r, '^M: bad interpreter']
    instead: [devstack.local-conf-not-shell]
    says: a file has line ends of Windows
    symptom: stack.sh, or reading an openrc, fails at the first lines; values end in an unseen sign.
    meaning: The file was edited or checked out on Windows.
    now:
      - '`sed -i ''s/\r$//'' FILE`; for a checkout `git config core.autocrlf false`, and clone again'
    prevent: Edit and clone on Linux.
    source: bash and env, run on such a file
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /opt/stack/devstack/.localrc.auto: line 2: $''\r'': command not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: line 2: foo: command not found'

  - id: devstack.settings-refused
    severity: warning
    layer: service
    title: DevStack refuses local.conf or the shell it runs in
    pattern: '/Plugin attempted to be enabled twice: \w|You appear to be running under a python virtualenv|localrc and local\.conf:\[\[local\]\] both exist|is duplicate, please remove it from IMAGE_URLS/'
    hints:
      - to be enabled twice
      - running under a python virtualenv
      - both exist, using localrc
      - remove it from IMAGE_URLS
    says: DevStack refuses its settings
    symptom: stack.sh ends at its start, or passes over local.conf.
    meaning: '`enable_plugin` or an image stands twice in local.conf; an environment of Python is active; or an old file localrc takes the place of local.conf.'
    now:
      - Remove the second line; `deactivate`; move localrc into [[local|localrc]] of local.conf
    prevent: Keep one local.conf.
    source: 'devstack: stack.sh, stackrc, functions-common, inc/meta-config'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: You appear to be running under a python virtualenv.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: enable_plugin heat https://git.example/heat'

  - id: devstack.section-file-unknown
    severity: warning
    layer: service
    title: A section of local.conf names a file that is not known
    pattern: /:\d{1,5} (?:bogus config file specification|could not create (?:config file|the directory of))/
    hints:
      - bogus config file specification
      - could not create config file
      - could not create the directory of
    says: a section of local.conf names a file that is not known
    symptom: stack.sh stops.
    meaning: The variable in `[[post-config|$NAME]]` is misspelt, or its service is not enabled. That of ML2 is written `/$Q_PLUGIN_CONF_FILE`, with a slash.
    now:
      - Correct the head of the section, or remove it on hosts without that service
    prevent: Run `hastack audit local.conf`.
    source: 'devstack: inc/meta-config'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] meta-config:190 bogus config file specification: $NEUTRON_CONF is undefined'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] lib/neutron:200 You must specify the PHYSICAL_NETWORK

  - id: devstack.provider-network-incomplete
    severity: warning
    layer: service
    title: A setting for provider networks is missing in local.conf
    pattern: /:\d{1,5} (?:You must specify the (?:PHYSICAL_NETWORK|PROVIDER_NETWORK_TYPE)|IPV6_PROVIDER_\w{1,30} has not been set|(?:SERVICE_|TUNNEL_)?IP_VERSION must be either)/
    hints: [You must specify the P, IPV6_PROVIDER_, IP_VERSION must be either]
    says: a setting for provider networks is missing in local.conf
    symptom: stack.sh stops.
    meaning: '`Q_USE_PROVIDER_NETWORKING` needs `PHYSICAL_NETWORK` and `PROVIDER_NETWORK_TYPE`, and the ranges for IPv6 unless `IP_VERSION=4`.'
    now:
      - Set them under [[local|localrc]]; `IP_VERSION` is 4, 6 or 4+6
    prevent: Begin with an example of the guide for your branch.
    source: 'devstack: lib/neutron_plugins/services/l3'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] lib/neutron:200 You must specify the PHYSICAL_NETWORK
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] stack.sh:1100 Keystone fail to get token
