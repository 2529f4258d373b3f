# Installing a cluster with ceph-deploy.

signatures:
  - id: ceph.deploy-files
    severity: warning
    layer: storage
    title: ceph-deploy misses its files, or finds others
    pattern: '/exists with different content; use --overwrite-conf|has `ceph-deploy new` been run in this directory|gatherkeys\]\[WARNIN\] Unable to find|No mon key found in host|KeyNotFoundError: Could not find keyring file/'
    hints:
      - use --overwrite-conf
      - been run in this directory
      - '] Unable to find /'
      - No mon key found in host
      - Could not find keyring file
    says: ceph-deploy stops at a file
    symptom: The installation stops.
    meaning: 'It works in the directory in which `ceph-deploy new` ran, and does not overwrite a ceph.conf that differs. Keys are missing when the monitors have no quorum: the name is not that of `hostname -s`, `public_network` is missing, port 6789 is closed, or an earlier attempt left its store.'
    now:
      - destructive: <<risk.records>>
        do: 'In that directory: `ceph-deploy --overwrite-conf config push HOST`; that drops what was changed in ceph.conf there'
      - '`ceph daemon mon.$(hostname -s) mon_status`; with quorum `ceph-deploy gatherkeys MONITOR`'
    prevent: Change ceph.conf in that directory only.
    source: 'ceph-deploy: ceph_deploy/gatherkeys.py, conf/ceph.py, hosts/remotes.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy.admin][ERROR ] RuntimeError: config file /etc/ceph/ceph.conf exists with different content; use --overwrite-conf to overwrite'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [ceph_deploy.gatherkeys][INFO  ] Storing ceph.client.admin.keyring

  - id: ceph.deploy-unfit
    severity: warning
    layer: storage
    title: ceph-deploy does not work on this system
    pattern: '/NoSectionError: No section: ''ceph''|ceph_deploy[^\n]{0,80}(?:Platform is not supported|has no attribute ''linux_distribution'')/'
    hints: ["No section: 'ceph'", Platform is not supported, no attribute 'linux_distribution']
    says: ceph-deploy cannot install here
    symptom: The installation stops.
    meaning: 'No section: your own /etc/yum.repos.d/ceph.repo stands in the way of that of the package ceph-release. Else the system or its Python is newer than ceph-deploy, which is no longer kept up.'
    now:
      - '`yum remove ceph-release`; rename ceph.repo to ceph-deploy.repo; run it again'
      - On new systems take cephadm
    prevent: Use cephadm from Octopus on.
    source: 'ceph-deploy: ceph_deploy/exc.py; notes of operators'
    matches:
      - "2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] RuntimeError: NoSectionError: No section: 'ceph'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z NoSectionError: No section: 'main'"

  - id: ceph.deploy-old-syntax
    severity: warning
    layer: storage
    title: The command is one of ceph-deploy 1
    pattern: '/invalid choice: ''(?:prepare|activate)'' \(choose from ''list'', ''create''\)|zap command needs both HOSTNAME and DISK/'
    hints: ["' (choose from 'list', 'create')", zap command needs both HOSTNAME and DISK]
    says: the command is one of ceph-deploy 1
    symptom: No OSD is made.
    meaning: Since version 2 there is no `prepare`, `activate` or HOST:DISK, and a directory cannot be an OSD.
    now:
      - destructive: <<risk.disk>>
        do: '`ceph-deploy osd create --data /dev/DISK HOST`; `ceph-deploy disk zap HOST /dev/DISK`. Both erase that disk'
    prevent: Follow the guide of your release.
    source: 'ceph-deploy: ceph_deploy/osd.py; ceph-deploy: ceph_deploy/osd.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z ceph-deploy osd: error: argument subcommand: invalid choice: 'prepare' (choose from 'list', 'create')"
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] RuntimeError: zap command needs both HOSTNAME and DISK but got "node2:sdb []"'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [ceph_deploy.osd][DEBUG ] Host node2 is now ready for osd use.

  - id: ceph.deploy-needs-tty
    severity: warning
    layer: storage
    title: ceph-deploy cannot use sudo on the host
    pattern: /ensure ``requiretty`` is disabled/
    hints: [ensure ``requiretty`` is disabled]
    says: ceph-deploy cannot use sudo on the host
    symptom: ceph-deploy stops at the connection.
    meaning: sudo there asks for a terminal or a password. The same words come when the host has no Python.
    now:
      - '`ssh HOST sudo -n true` must pass without a question'
      - 'With `visudo`: `Defaults:USER !requiretty` and `USER ALL = (root) NOPASSWD:ALL`'
      - 'No Python there: install it; old releases of ceph-deploy need Python 2 (python-minimal on Ubuntu)'
    prevent: One user for deploying, alike on all hosts.
    source: 'ceph-deploy: ceph_deploy/hosts/__init__.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] RuntimeError: remote connection got closed, ensure ``requiretty`` is disabled for node2'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [node2][DEBUG ] connection detected need for sudo

  - id: ceph.deploy-not-installed
    severity: warning
    layer: storage
    title: Ceph is missing or too old on the host
    pattern: /ceph needs to be installed in remote host|Could not locate executable 'ceph[\w-]{0,12}'/
    hints: [ceph needs to be installed in remote host, Could not locate executable ']
    says: Ceph is missing or too old on the host
    symptom: ceph-deploy stops.
    meaning: Mostly `ceph-deploy install` was left out. ceph-deploy 2 needs ceph-volume, which came with Luminous; without `--release` an older Ceph may have been installed.
    now:
      - '`ssh HOST ceph --version`; `ceph-deploy install --release RELEASE HOST`'
    prevent: Name the release at every installation.
    source: 'ceph-deploy: ceph_deploy/util/packages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] RuntimeError: ceph needs to be installed in remote host: node2'
      - "2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] ExecutableNotFound: Could not locate executable 'ceph-volume' make sure it is installed and available on node2"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [node2][DEBUG ] find the location of an executable

  - id: ceph.deploy-host-name
    severity: warning
    layer: storage
    title: ceph-deploy needs the short name that the host gives itself
    pattern: '/must be a hostname not an IP|UnableToResolveError: Unable to resolve host|provided hostname must match remote hostname|error: hostname: \S{1,200} is not resolvable/'
    hints:
      - must be a hostname not an IP
      - 'Unable to resolve host: '
      - provided hostname must match
      - ' is not resolvable'
    says: ceph-deploy needs the short name that the host gives itself
    symptom: No cluster is made, or its monitors form no quorum.
    meaning: A monitor is named after `hostname -s` of its host. That name must resolve to its address in the public network, not to 127.0.1.1.
    now:
      - Compare `ssh HOST hostname -s` with the name given and with `mon_initial_members`; `getent hosts HOST`
      - Correct /etc/hosts on all hosts
    prevent: Short names, alike everywhere.
    source: 'ceph-deploy: ceph_deploy/util/arg_validators.py; ceph-deploy: ceph_deploy/mon.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ceph-deploy new: error: 10.0.0.5 must be a hostname not an IP'
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] UnableToResolveError: Unable to resolve host: node2'
      - 2026-11-21T12:03:04.123456789Z [node1][WARNIN] provided hostname must match remote hostname
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [ceph_deploy.new][DEBUG ] Resolving host node2

  - id: ceph.deploy-subnet
    severity: warning
    layer: storage
    title: The host has no address in the network given to ceph-deploy
    pattern: /is not valid for any of the ips found|are not valid for any of subnet specified/
    hints: [is not valid for any of the ips found, are not valid for any of subnet specified]
    says: the host has no address in the network given to ceph-deploy
    symptom: '`ceph-deploy new` stops.'
    meaning: '`--public-network` or `--cluster-network` names a subnet that the host is not in.'
    now:
      - '`ip -br address` there; correct the subnet, or give the host its address first'
    prevent: Set up the networks before Ceph.
    source: 'ceph-deploy: ceph_deploy/new.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] RuntimeError: subnet (10.1.0.0/24) is not valid for any of the ips found ['10.0.0.5']"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z [node1][DEBUG ] IP addresses found: ['10.0.0.5']"

  - id: ceph.deploy-no-quorum
    severity: warning
    layer: storage
    title: The new monitors form no quorum
    pattern: '/Some monitors have still not reached quorum|monitor is not yet in quorum, tries left: 1\b|WARNIN\] monitor \S{1,200} does not exist in monmap/'
    hints: [still not reached quorum, monitor is not yet in quorum, does not exist in monmap]
    says: the new monitors form no quorum
    symptom: '`ceph-deploy mon create-initial` gives up, and there are no keys to gather.'
    meaning: A firewall closes TCP 6789 and 3300 between them, `hostname -s` is not the name in `mon_initial_members`, or `public_network` is missing. Or an earlier attempt left a monitor with another key behind.
    now:
      - 'On each: `ceph daemon mon.$(hostname -s) mon_status`; `nc -vz OTHER 6789`'
      - Correct ceph.conf, then `ceph-deploy --overwrite-conf mon create-initial`
      - destructive: <<risk.cluster>>
        do: 'Only for a cluster without data, since it erases all: `ceph-deploy purge`, `purgedata` and `forgetkeys`'
    prevent: Open the ports and check the names first.
    source: 'ceph-deploy: ceph_deploy/mon.py; Ceph 18.2: messages of ceph-mon'
    matches:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy.mon][ERROR ] Some monitors have still not reached quorum:'
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy.mon][WARNIN] mon.node1 monitor is not yet in quorum, tries left: 1'
      - 2026-11-21T12:03:04.123456789Z [node2][WARNIN] monitor node2 does not exist in monmap
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z [ceph_deploy.mon][INFO  ] mon.node1 monitor has reached quorum!

  - id: ceph.deploy-disk-unfit
    severity: warning
    layer: storage
    title: ceph-deploy cannot make an OSD
    pattern: '/GenericError: Failed to create \d+ OSDs|Failed to execute command: \S{0,20}ceph-(?:volume|disk)/'
    hints: ['GenericError: Failed to create', 'Failed to execute command: ']
    says: ceph-deploy cannot make an OSD
    symptom: ceph-deploy stops.
    meaning: 'The lines with WARNIN above say why. Often the disk has remains of an earlier use: partitions, LVM, or a mapping that `lsblk` shows and `lvs` does not. Or the directory or journal belongs to root instead of ceph.'
    now:
      - '`lsblk` on that host; a mapping that is left over: `dmsetup remove NAME`'
      - destructive: <<risk.disk>>
        do: 'Only when nothing on the disk is needed: `ceph-volume lvm zap --destroy DISK`'
    prevent: cephadm has replaced ceph-deploy since Octopus.
    source: 'ceph-deploy: ceph_deploy/osd.py; reports of operators'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] GenericError: Failed to create 1 OSDs'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] GenericError: Failed to create 1 monitors'

  - id: ceph.deploy-init-script
    severity: warning
    layer: storage
    title: The init script of Ceph fails under ceph-deploy
    pattern: '/Failed to execute command: \S{0,20}service ceph -c /'
    hints: ['service ceph -c ']
    says: the init script of Ceph fails under ceph-deploy
    symptom: ceph-deploy stops.
    meaning: 'The script needs /lib/lsb/init-functions, of the package redhat-lsb. "supports only basic LSB actions": ceph-deploy is older than this Ceph, which has units of systemd.'
    now:
      - '`yum install redhat-lsb` on that host, or upgrade ceph-deploy'
    prevent: cephadm has replaced ceph-deploy since Octopus.
    source: Reports of operators, Ceph Hammer to Jewel
    matches:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy.mon][ERROR ] Failed to execute command: /usr/sbin/service ceph -c /etc/ceph/ceph.conf start mon.ctl1'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [ctl1][INFO  ] Running command: /usr/sbin/service ceph -c /etc/ceph/ceph.conf start mon.ctl1'

  - id: ceph.deploy-no-log-in
    severity: warning
    layer: storage
    title: ceph-deploy does not get onto a host
    pattern: '/connecting to host: (?<name>\S{1,100}) resulted in errors: /'
    hints: [' resulted in errors: ']
    says: ceph-deploy does not get onto {name}
    symptom: ceph-deploy stops.
    meaning: 'HostNotFound stands for any failure of SSH: the name is not in /etc/hosts, the key was not copied, or ~/.ssh/config may be written by others (`chmod 600`). "cannot send": sudo there wants a password (NOPASSWD is missing) or a terminal (requiretty).'
    now:
      - '`ssh HOST sudo true` as the same user must pass without a question'
    prevent: cephadm has replaced ceph-deploy since Octopus.
    source: 'ceph-deploy: ceph_deploy/connection.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] RuntimeError: connecting to host: ctl2 resulted in errors: HostNotFound ctl2'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [ctl2][DEBUG ] connected to host: ctl2'

  - id: ceph.deploy-no-packages
    severity: warning
    layer: storage
    title: ceph-deploy cannot install packages
    pattern: '/RuntimeError: Failed to execute command: (?:env (?:\w+=\w+ ){1,3})?(?<tool>yum|rpm|apt-get) /'
    hints: ['Failed to execute command: ']
    says: '{tool} fails under ceph-deploy'
    symptom: ceph-deploy stops.
    meaning: The repository is not reached (DNS, proxy, a slow download.ceph.com), has no such release for this system, or packages of another release are in the way.
    now:
      - 'Run the command of the message on that host: it says why'
      - Set up the repository or a mirror yourself, then `ceph-deploy install --no-adjust-repos HOST`
    prevent: cephadm has replaced ceph-deploy since Octopus.
    source: 'ceph-deploy: docs/source/install.rst'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z [ceph_deploy][ERROR ] RuntimeError: Failed to execute command: yum -y install ceph'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [ctl2][INFO  ] Running command: yum -y install ceph'

  - id: ceph.deploy-passes-on
    severity: info
    layer: storage
    title: ceph-deploy says that a command has failed
    pattern: '/\]\[ERROR \] RuntimeError: command returned non-zero exit status/'
    hints: ['RuntimeError: command returned non-zero']
    says: a command under ceph-deploy has failed
    symptom: ceph-deploy stops.
    meaning: 'It is no fault of ceph-deploy: the next line names the command, and those above have what it said.'
    now:
      - Run that command on the host
    prevent: cephadm has replaced ceph-deploy since Octopus.
    source: 'remoto: remoto/process.py'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z [ctl1][ERROR ] RuntimeError: command returned non-zero exit status: 1'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z [ctl1][INFO  ] Running command: ceph --version'
