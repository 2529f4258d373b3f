# Package sources and installs with apt and dnf.

signatures:
  - id: packages.key-missing
    severity: warning
    layer: host
    title: The key of a package source is missing or has run out
    pattern: /(?:NO_PUBKEY|EXPKEYSIG) (?<key>[\dA-F]{8,40})|The repository '[^']{1,200}' is not signed|Public key for \S{1,120} is not installed|GPG check FAILED|packages cannot be authenticated/
    hints:
      - 'NO_PUBKEY '
      - 'EXPKEYSIG '
      - "' is not signed"
      - 'Public key for '
      - GPG check FAILED
      - packages cannot be authenticated
    says: a package source is not trusted ({key})
    symptom: The installation stops here.
    meaning: The makers sign with a new key, the old one has run out, or the key file is empty because its download failed.
    now:
      - Fetch the current key as the makers describe it, into the file that `signed-by=` names; `gpg --show-keys FILE` has to show it; `apt update`
      - 'rpm: `rpm --import KEY`'
      - apt ignores a key file that is not readable for all (`chmod 644`), or a text key in a .gpg file (`gpg --dearmor`)
    prevent: Keep a mirror of the sources that the cloud needs.
    source: https://github.com/rabbitmq/rabbitmq-server/issues/832; https://github.com/rabbitmq/erlang-debian-package/issues/40; https://github.com/rabbitmq/erlang-rpm/issues/64
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: W: GPG error: http://mirror.example stable InRelease: The following signatures couldn't be verified because the public key is not available: NO_PUBKEY 0123456789ABCDEF"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Importing GPG key 0x01234567'

  - id: packages.source-gone
    severity: warning
    layer: host
    title: A package source does not answer or is gone
    pattern: '/Failed to (?:download metadata|synchronize cache) for repo ''?(?<repo>[\w.-]{1,60})|Cannot find a valid baseurl for repo|Could not resolve host: mirrorlist\.centos\.org|(?:does not have|no longer has) a Release file/'
    hints:
      - metadata for repo
      - cache for repo
      - valid baseurl for repo
      - mirrorlist.centos.org
      - ' a Release file'
    says: a package source cannot be read ({repo})
    symptom: The installation stops here.
    meaning: 'The release is at its end and left the mirrors (CentOS 7, 8 and Stream 8 with their OpenStack sources; mirrorlist.centos.org is shut down), or the source has nothing for this distribution. When all sources fail: DNS or proxy.'
    now:
      - 'CentOS: in /etc/yum.repos.d/ comment out `mirrorlist=` and point `baseurl=` at vault.centos.org'
      - 'apt: correct or remove the source in /etc/apt/sources.list.d/; old releases move to an archive'
    prevent: A supported distribution, and a mirror of your own.
    source: https://github.com/redhat-cip/dci-openshift-agent/issues/17; https://github.com/vmware/ansible-vsphere-gos-validation/issues/237; https://github.com/rabbitmq/rabbitmq-server-release/issues/137
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Error: Failed to download metadata for repo 'baseos': Cannot prepare internal mirrorlist: No URLs in mirrorlist"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Metadata cache created.'

  - id: packages.clock-behind
    severity: warning
    layer: clock
    title: The clock of the host is behind its package sources
    pattern: /is not valid yet \(invalid for another (?<time>[^)]{1,30})\)/
    hints: ['(invalid for another ']
    says: the clock is behind by at least {time}
    symptom: The installation stops here.
    meaning: 'The lists of packages seem to come from the future: the host was restored from a snapshot, slept, or has no time server.'
    now:
      - '`date -u`; `chronyc makestep`, or `timedatectl set-ntp true`; then `apt update`'
    prevent: A time service before anything else is installed.
    source: https://github.com/ZANSIN-sec/ZANSIN/issues/62; https://github.com/geerlingguy/ansible-role-ntp/issues/67
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: E: Release file for http://mirror.example/dists/stable/InRelease is not valid yet (invalid for another 3h 2min 1s).'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Hit:1 http://mirror.example stable InRelease'

  - id: packages.cloud-archive-unfit
    severity: warning
    layer: host
    title: The Ubuntu Cloud Archive has this release for another Ubuntu
    pattern: /cloud-archive for (?<release>\w{1,20}) only supported on (?<ubuntu>\w{1,20})/
    hints: ['cloud-archive for ']
    says: the archive has {release} only for {ubuntu}
    symptom: The installation stops here.
    meaning: Each release of OpenStack is in the archive for one version of Ubuntu. The release that came with an Ubuntu needs no archive there (Ussuri in 20.04, Yoga in 22.04, Caracal in 24.04).
    now:
      - '`lsb_release -cs`; leave out `add-apt-repository` if this Ubuntu brings the release, else take a release that is made for it'
    prevent: Follow the guide of the release that fits the distribution.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: cloud-archive for Ussuri only supported on bionic'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Adding cloud-archive:yoga'

  - id: packages.locked
    severity: warning
    layer: host
    title: Another program is installing packages
    pattern: /Could not get lock \/var\/|Unable to acquire the dpkg frontend lock|Failed to lock apt for exclusive|dpkg was interrupted, you must/
    hints: [Could not get lock /var/, dpkg frontend lock, Failed to lock apt, dpkg was interrupted]
    says: apt is locked
    symptom: The installation stops here.
    meaning: unattended-upgrades or apt-daily runs, mostly just after a boot; or an earlier run broke off.
    now:
      - '`pgrep -a "apt|dpkg|unattended"`: wait for its end, and do not remove the lock; `dpkg --configure -a`; repeat'
    prevent: '`systemctl disable --now apt-daily.timer apt-daily-upgrade.timer` on hosts of a cloud.'
    source: apt-get(8); published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 4242 (unattended-upgr)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Reading package lists...'

  - id: packages.unmet
    severity: warning
    layer: host
    title: A package cannot be installed
    pattern: /Unable to locate package (?<name>\S+)|The following packages have unmet dependencies|you have held broken packages|Package '(?<gone>[^']{1,60})' has no installation candidate|No package (?<other>\S+) available/
    hints:
      - Unable to locate package
      - have unmet dependencies
      - held broken packages
      - 'No package '
      - no installation candidate
    says: a package is not there or does not fit ({name}{other})
    symptom: An installation or upgrade stops.
    meaning: The source with this release of OpenStack is missing, or packages from two sources are mixed.
    now:
      - '`apt update; apt policy PACKAGE`: from where; Ubuntu: `add-apt-repository cloud-archive:RELEASE`; Debian: extrepo or backports'
      - '`apt-mark showhold; apt install -f`'
      - 'Names of an old guide: python-NAME is python3-NAME now. Ubuntu needs `universe`; Red Hat and its relatives need centos-release-openstack-RELEASE and the repository crb (powertools in 8)'
    prevent: One source for all OpenStack packages, the same on all hosts.
    source: apt-get(8)
    matches:
      - '2026-11-21T12:03:04.123456789Z E: Unable to locate package nova-api'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z nova-api is already the newest version

  - id: packages.rpm-unmet
    severity: warning
    layer: host
    title: dnf or yum cannot put the packages together
    pattern: '/nothing provides (?<name>\S{1,80}).{0,60}? needed by|(?:^|Error: )(?<one>[\w.+]{1,30}-\S{1,60}) conflicts with |conflicts with file from package|(?:^|Error: )Package: \S{1,100}\.(?:noarch|x86_64) \(|Unable to find a match: |returned 1: Error: (?:Nothing to do|No matching Packages)|(?:^|[Ee]rror: )Failed dependencies:/'
    hints:
      - 'nothing provides '
      - ' conflicts with '
      - .noarch (
      - .x86_64 (
      - Unable to find a match
      - 'Error: Nothing to do'
      - No matching Packages
      - Failed dependencies
    says: packages are missing or in conflict ({name}{one})
    symptom: The installation stops here.
    meaning: A source is not enabled (that of the OpenStack release, CRB or PowerTools); or packages from EPEL, another release or an earlier MariaDB or MySQL are in the way.
    now:
      - '`dnf repolist`; `dnf config-manager --set-enabled crb` (on 8: powertools); install centos-release-openstack-RELEASE'
      - 'A conflict: remove or downgrade the package that is named, and disable EPEL; then repeat'
    prevent: A fresh host with the sources of one release.
    source: 'https://github.com/puppetlabs-toy-chest/puppetlabs-openstack/issues/51; RDO: Workarounds; published notes of operators'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: - nothing provides python3-pyxattr needed by python3-glance-1:28.0.1-1.el9s.noarch'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Nothing to do.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: option a conflicts with option b'

  - id: packages.erlang-unfit
    severity: warning
    layer: host
    title: RabbitMQ finds no Erlang package that fits
    pattern: '/erlang [<>]=? ?\S{1,20} (?:is )?needed by rabbitmq-server|Requires: erlang [<>]=? |rabbitmq-server : Depends: erlang|lib\S{1,60} (?:is )?needed by erlang/'
    hints: [needed by rabbitmq-server, 'Requires: erlang ', 'Depends: erlang', needed by erlang]
    says: the packages of RabbitMQ and Erlang do not fit
    symptom: The installation stops here.
    meaning: The Erlang of the distribution or of EPEL is too old; one built from source does not count as a package. An Erlang that asks for libcrypto or libc was built for a newer distribution.
    now:
      - Install Erlang from RabbitMQ's own source (erlang-rpm, or its apt source), built for this distribution, in a version that this RabbitMQ supports
      - Or take both from the distribution
    prevent: Pin RabbitMQ and Erlang together.
    source: https://github.com/rabbitmq/erlang-rpm/issues/85; https://github.com/rabbitmq/erlang-rpm/issues/83; https://github.com/rabbitmq/rabbitmq-server/issues/885
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: erlang >= 26.0 is needed by rabbitmq-server-3.13.7-1.el8.noarch'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Installing : erlang-26.2.5-1.el9.x86_64'

  - id: packages.newer-from-epel
    severity: warning
    layer: host
    title: EPEL replaced a library that Packstack needs
    pattern: '/leatherman_\w{1,20}\.so[\d.]{0,10}: cannot open/'
    hints: [leatherman_]
    says: facter misses its release of leatherman
    symptom: The installation stops here.
    meaning: EPEL has a newer leatherman than the facter of RDO was built with.
    now:
      - '`yum-config-manager --disable epel; yum downgrade leatherman`; run Packstack again with its answer file'
    prevent: No EPEL beside RDO.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: facter: error while loading shared libraries: leatherman_curl.so.1.3.0: cannot open shared object file'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Installing leatherman_util'

  - id: packages.server-not-configured
    severity: warning
    layer: host
    title: The package of the database or broker stops half installed
    pattern: /error processing (?:package )?(?<name>(?:mariadb|mysql|percona|rabbitmq)[\w.-]{0,40}) \(--configure\)/
    hints: [' (--configure)']
    says: dpkg cannot finish {name}
    symptom: The installation stops here.
    meaning: 'The script of the package starts the server, and that failed. This line is only the result. Usual reasons: settings or data left by an earlier installation, a port in use, a host name that does not resolve.'
    now:
      - '`journalctl -u mariadb -u mysql -u rabbitmq-server -n 100` and the error log of the server: give them to hastack doctor'
      - 'After the repair: `dpkg --configure -a`'
    prevent: Look for old settings and data before installing.
    source: https://github.com/MichaIng/DietPi/issues/2945
    vague: true
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: dpkg: error processing package mariadb-server-10.1 (--configure):'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Setting up mariadb-server-10.1 (10.1.38-0+deb9u1) ...'

  - id: host.command-missing
    severity: warning
    layer: host
    title: A command that a playbook needs is not installed
    pattern: /Failed to find required executable "?(?<command>[\w.-]+)/
    hints: [Failed to find required executable]
    says: the command {command} is not installed there
    symptom: The playbook stops on that host.
    meaning: Ansible calls it on the host that it manages, and the package is missing there.
    now:
      - 'pvs, vgs, lvcreate: `apt install lvm2`; ovs-vsctl: openvswitch-switch; parted: parted; iptables: iptables; mkfs.xfs: xfsprogs'
      - 'Others: `apt-file search bin/COMMAND`, `dnf provides */COMMAND`'
    prevent: The package as a task before the one that needs it.
    source: 'Ansible: module_utils/basic.py, get_bin_path()'
    matches:
      - '2026-11-21T12:03:04.123456789Z msg: Failed to find required executable pvs in paths: /sbin:/bin'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z changed: [ctl1]'
