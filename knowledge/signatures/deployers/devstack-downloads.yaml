# Repositories, branches and packages that DevStack fetches.

signatures:
  - id: devstack.clone-failed
    severity: warning
    layer: network
    title: DevStack cannot fetch a repository
    pattern: '/git call failed: \[git (?<what>[^\]]{1,160})|Maximum of 3 git retries reached|unable to connect to git\.openstack\.org|Remote branch (?:stable|unmaintained)\/[\w.]{1,20} not found in upstream/'
    hints:
      - connect to git.openstack.org
      - not found in upstream origin
      - git call failed
      - git retries reached
    says: 'git fails: {what}'
    symptom: The installation stops here.
    meaning: 'git:// is closed or no longer served, the line is slow or needs a proxy, or the branch is gone (stable/X became unmaintained/X or the tag X-eol). "generate-subunit: command not found" is only a consequence.'
    now:
      - Run that git command by hand; `GIT_BASE=https://opendev.org` or a mirror in local.conf
      - '`git ls-remote URL | grep RELEASE`: the name of the branch'
    prevent: A maintained branch, and a mirror nearby.
    source: 'devstack: functions-common; published notes of operators'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: fatal: Remote branch stable/zed not found in upstream origin'
      - 'Nov 21 12:03:04 ctl2 sh[812]: [ERROR] /opt/stack/devstack/functions-common:700 git call failed: [git clone git://git.example/nova.git /opt/stack/nova]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: git clone done'

  - id: devstack.clone-broke-off
    severity: warning
    layer: service
    title: A clone breaks off
    pattern: '/RPC failed; curl|fatal: early EOF/'
    hints: [RPC failed; curl, 'fatal: early EOF']
    says: a clone breaks off
    symptom: stack.sh stops in `git clone`.
    meaning: The connection is slow, or a proxy cuts long transfers; Nova and Neutron are large.
    now:
      - 'In local.conf: `GIT_BASE=https://github.com`; or clone it by hand into /opt/stack'
      - 'If the message names HTTP/2: `git config --global http.version HTTP/1.1`'
      - A shallow clone (`GIT_DEPTH`) lacks the tags from which pbr takes the version, so avoid it
    prevent: Keep a mirror near by.
    source: 'devstack: functions-common, stackrc'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] error: RPC failed; curl 56 GnuTLS recv error (-54): Error in the pull function.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] /opt/stack/devstack/tools/worlddump.py: generate-subunit: command not found'

  - id: devstack.branch-gone
    severity: warning
    layer: service
    title: A branch that DevStack is told to use does not exist
    pattern: /:\d{1,5} (?<branch>\S{1,80}) is neither branch nor tag|pathspec '(?:origin\/)?stable\/[\w.]{1,20}' did not match/
    hints: [is neither branch nor tag, pathspec ']
    says: a branch that DevStack is told to use does not exist
    symptom: stack.sh or the checkout stops.
    meaning: Old branches are renamed to unmaintained/NAME, and at last only the tag NAME-eol is left.
    now:
      - '`git ls-remote URL | grep NAME`; write that as `…_BRANCH` and behind `enable_plugin`, or take a current release'
    prevent: Use a maintained branch.
    source: 'devstack: functions-common'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] functions-common:600 stable/queens is neither branch nor tag
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] fatal: detected dubious ownership in repository at '/opt/stack/nova'"

  - id: devstack.branches-mixed
    severity: warning
    layer: service
    title: The parts of DevStack are of different branches
    pattern: /:\d{1,5} Can't find package (?<name>[\w.-]{1,60}) in requirements/
    hints: ["Can't find package "]
    says: requirements does not list {name}
    symptom: stack.sh ends while it installs a plugin.
    meaning: '`enable_plugin` without a branch takes master, while DevStack is on a stable branch; or /opt/stack holds checkouts of an earlier run.'
    now:
      - destructive: <<risk.deletion>>
        do: '`enable_plugin NAME URL BRANCH` with the branch of DevStack; `RECLONE=yes` for one run, which drops your changes in the checkouts'
    prevent: One branch for everything.
    source: 'devstack: inc/python'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: [ERROR] /opt/stack/devstack/inc/python:402 Can't find package octavia-lib in requirements"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: die 402 "Can''t find package x in requirements"'

  - id: devstack.checkout-of-another-user
    severity: warning
    layer: service
    title: Git refuses a checkout of another user
    pattern: /detected dubious ownership in repository at|unsafe repository \('/
    hints: [detected dubious ownership in repository at, unsafe repository (']
    says: Git refuses a checkout of another user
    symptom: stack.sh or `pip install` stops, often with an error of pbr about the version.
    meaning: pip runs as root in a directory of the user stack, or the clone was made as root.
    now:
      - 'Cloned as root: `sudo chown -R stack: DIRECTORY`; else `sudo git config --system --add safe.directory DIRECTORY`'
    prevent: Clone as the user who deploys.
    source: 'devstack: functions-common (safe.directory)'
    instead: [python.version-unknown]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] fatal: detected dubious ownership in repository at '/opt/stack/nova'"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] stack.sh:1400 The following LIBS_FROM_GIT were not installed correct: python-novaclient'

  - id: devstack.library-not-from-git
    severity: warning
    layer: service
    title: A library of LIBS_FROM_GIT was not installed from git
    pattern: /:\d{1,5} The following LIBS_FROM_GIT w/
    hints: [The following LIBS_FROM_GIT]
    says: a library of LIBS_FROM_GIT was not installed from git
    symptom: stack.sh stops near its end.
    meaning: The name is misspelt, or no enabled service installs that library.
    now:
      - Write the name of its repository, or take it out of `LIBS_FROM_GIT`
    prevent: List only libraries that you change.
    source: 'devstack: inc/python'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] stack.sh:1400 The following LIBS_FROM_GIT were not installed correct: python-novaclient'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] [ERROR] meta-config:190 bogus config file specification: $NEUTRON_CONF is undefined'

  - id: devstack.download-failed
    severity: warning
    layer: service
    title: DevStack cannot download packages
    pattern: /:\d{1,5} (?:Failed to update apt repos|Download of get-pip\.py failed)/
    hints: [Failed to update apt repos, get-pip.py failed]
    says: a download of DevStack fails
    symptom: stack.sh ends early.
    meaning: A source of apt is broken or locked, DNS fails, or the proxy is not set for the user stack and for sudo.
    now:
      - '`sudo apt update` by hand; `http_proxy`, `https_proxy` and `no_proxy` in local.conf'
    prevent: Start from a fresh, updated system.
    source: 'devstack: functions-common, tools/install_pip.sh'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: [ERROR] /opt/stack/devstack/functions-common:1100 Failed to update apt repos, we're dead now"
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Updating apt repos'

  - id: devstack.etcd-download
    severity: warning
    layer: service
    title: The download of etcd is damaged
    pattern: '/etcd-v[\d.]{3,10}-linux-\w{3,10}\.tar\.gz: FAILED/'
    hints: ['.tar.gz: FAILED']
    says: the download of etcd is damaged
    symptom: stack.sh stops.
    meaning: An earlier download broke off, and DevStack keeps the piece.
    now:
      - Delete that archive from devstack/files, and run stack.sh again
    prevent: Fetch it beforehand on slow connections.
    source: 'devstack: lib/etcd3'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] etcd-v3.3.12-linux-amd64.tar.gz: FAILED sha256sum: WARNING: 1 computed checksum did NOT match'
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] mkdir: cannot create directory '/opt/stack/logs': Permission denied"
