# pcs reaching and logging in to pcsd, and the log-in to Hawk.

signatures:
  - id: pcs.not-authenticated
    severity: warning
    layer: cluster
    title: pcs is not logged in to another member
    pattern: '/(?<peer>[\w.-]+): unable to authenticate to node|Unable to authenticate to (?<other>[\w.-]+)|Username and\/or password is incorrect|pam_unix\(pcsd:auth\): authentication failure|^\s+(?<listed>[\w.-]{1,100}): Unable to authenticate$/'
    hints:
      - pam_unix(pcsd:auth)
      - ': Unable to authenticate'
      - 'nable to authenticate to '
      - Username and/or password
    says: pcs may not speak to {peer}{listed}{other}
    symptom: Commands for the whole cluster are refused.
    meaning: 'The password of hacluster differs, or the host was installed again and lost its tokens. The package sets no password: run `passwd hacluster` on each member first.'
    now:
      - '`passwd hacluster` on every member, the same one'
      - '`pcs host auth HOST1 HOST2 HOST3 -u hacluster` (pcs 0.9: `pcs cluster auth`)'
      - 'The password is right: hacluster must be in the group haclient and not locked (`id hacluster; passwd -S hacluster`); /var/log/pcsd/pcsd.log on that host says more'
    prevent: The password from one place for all members.
    source: 'pcs(8): host auth'
    matches:
      - '2026-11-21T12:03:04.123456789Z   ctl3: Unable to authenticate'
      - '2026-11-21T12:03:04.123456789Z Error: ctl2: unable to authenticate to node'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl2: Authorized'

  - id: pcs.no-hosts-yet
    severity: info
    layer: cluster
    title: pcs has not authenticated any host yet
    pattern: /Unable to read the known-hosts file/
    hints: [Unable to read the known-hosts file]
    says: pcs has not authenticated any host yet
    symptom: Commands that speak to other members fail.
    meaning: '`pcs host auth` was not run on this host, or by another user, or `pcs cluster destroy` or a new installation removed its tokens.'
    now:
      - '`pcs host auth HOST1 HOST2 HOST3 -u hacluster`, as root'
    prevent: Authenticate before the set-up.
    source: 'pcs: utils.py'
    instead: [system.file-missing]
    matches:
      - "2026-11-21T12:03:04.123456789Z Warning: Unable to read the known-hosts file: No such file or directory: '/var/lib/pcsd/known-hosts'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl1: Authorized'

  - id: pcs.host-unknown
    severity: warning
    layer: cluster
    title: pcs has no token for a host
    pattern: /Hosts? (?<hosts>'.{1,200}?') (?:is|are) not known to pcs|None of hosts is known to pcs/
    hints: [known to pcs]
    says: pcs does not know {hosts}
    symptom: Commands of pcs that reach other members stop.
    meaning: '`pcs host auth` was not run on this host, by this user, or with this spelling of the name: short and full names count as different hosts.'
    now:
      - '`pcs host auth HOST1 HOST2 HOST3 -u hacluster`, with the names as in corosync.conf or in the command that failed'
      - 'It fails: on every host set `passwd hacluster`, run `systemctl enable --now pcsd`, and open port 2224'
    prevent: One spelling of the names everywhere.
    source: 'pcs: pcs/common/reports/messages.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Hosts 'ctl1', 'ctl2' are not known to pcs, try to authenticate the hosts using 'pcs host auth ctl1 ctl2' command"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl1: Authorized'

  - id: pcs.tokens-conflict
    severity: warning
    layer: cluster
    title: The members have different versions of the files of pcsd
    pattern: /Some nodes had a newer tokens than the local node|Some nodes had a newer configuration than the local node|Some nodes had a newer known-hosts/
    hints:
      - Some nodes had a newer tokens than the local node
      - Some nodes had a newer configuration than the local node
      - Some nodes had a newer known-hosts
    says: the members have different versions of the files of pcsd
    symptom: The command changes nothing.
    meaning: Hosts were authenticated on several members at once, or one was away meanwhile. pcs has fetched the newer file.
    now:
      - Repeat the command, on one member only
    prevent: '`pcs config` before a change.'
    source: 'pcs: utils.py, common/reports/messages.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Some nodes had a newer tokens than the local node. Local node's tokens were updated."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl1: Already authorized'

  - id: pcs.not-permitted
    severity: warning
    layer: cluster
    title: The user may not manage the cluster
    pattern: '/Unable to authenticate against the local pcsd|Please authenticate yourself to the local pcsd|Permission denied - \(HTTP error: 403\)|Current user is not authorized for this operation|Call cib_replace failed \(-13\)|Call cib_apply_diff failed \(-13\)/'
    hints:
      - Unable to authenticate against the local pcsd
      - Please authenticate yourself to the local pcsd
      - 'Permission denied - (HTTP error: 403)'
      - Current user is not authorized for this operation
      - Call cib_replace failed (-13)
      - Call cib_apply_diff failed (-13)
    says: the user may not manage the cluster
    symptom: The command changes nothing.
    meaning: The command is not run as root. Another user must be in the group haclient and log in to pcsd; with `enable-acl` that user also needs a role that may write.
    now:
      - Repeat it with sudo; or `pcs client local-auth`, and `pcs acl` for the roles
    prevent: '`pcs config` before a change.'
    source: 'pcs: utils.py, common/reports/messages.py'
    instead: [pcs.not-authenticated]
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to authenticate against the local pcsd. Run the same command as root'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z localhost: Authorized'

  - id: pcs.daemon-certificate
    severity: warning
    layer: cluster
    title: pcsd cannot use its certificate
    pattern: /Invalid SSL certificate and\/or key, exiting/
    hints: ['Invalid SSL certificate and/or key, exiting']
    says: pcsd cannot use its certificate
    symptom: pcsd does not start, so pcs on other members cannot reach this host.
    meaning: /var/lib/pcsd/pcsd.crt and pcsd.key are empty after a full disk, or do not belong together.
    now:
      - 'Move both aside and `systemctl restart pcsd`: it makes new ones'
    prevent: Set own certificates with `pcs pcsd certkey`.
    source: 'pcs: daemon/run.py, daemon/ssl.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z E, [2026-03-04T09:12:44.000 #00000]   ERROR -- : Invalid SSL certificate and/or key, exiting'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z SSL certificate is loaded

  - id: pcs.no-answer
    severity: warning
    layer: network
    title: pcs gets no usable answer from pcsd of a member
    pattern: '/Unable to communicate with (?!identity |the )(?<peer>[\w.-]+)|Error connecting to (?<other>[\w.-]+) - \(HTTP error: \d+\)|Unable to connect to (?<host>[\w.-]+) \(|Unable to synchronize and save (?:tokens|known-hosts) on nodes: (?<nodes>[\w., -]{1,100}?)\.? (?:Are|Run|Make)|Unable to connect to (?<asked>[\w.-]+), (?:check if pcsd|try setting higher timeout)|Proxy is set in environment variables|No response from: (?<silent>[\w.-]+) request: \//'
    hints:
      - 'No response from: '
      - Proxy is set in environment
      - 'Unable to communicate with '
      - 'Error connecting to '
      - 'Unable to connect to '
      - Unable to synchronize and save
    says: pcsd on {peer}{other}{host}{nodes}{asked}{silent} gives no usable answer
    symptom: Commands for the whole cluster are refused; what runs goes on.
    meaning: 'pcsd is stopped there, TCP 2224 is closed, or a proxy of this shell is asked for the host. HTTP error 400: pcsd answers, and the command failed there. "Synchronize": an old corosync.conf, such as that of the Debian package, names other hosts. On the host itself pcs needs pcsd too, unless it runs as root.'
    now:
      - '`systemctl enable --now pcsd` there; `nc -vz HOST 2224`'
      - '`firewall-cmd --add-service=high-availability` there, and again with `--permanent`; `getent hosts HOST` here must give its real address'
      - '`unset http_proxy https_proxy`'
      - 'On that host: /var/log/pcsd/pcsd.log, `journalctl -u corosync -n 30`'
    prevent: pcsd enabled on all members; port 2224 open between them.
    source: 'pcs(8); pcsd: /etc/sysconfig/pcsd'
    matches:
      - '2026-11-21T12:03:04.123456789Z Warning: Proxy is set in environment variables, try disabling it'
      - '2026-11-21T12:03:04.123456789Z Error: Unable to synchronize and save tokens on nodes: ctl1. Are they authorized?'
      - '2026-11-21T12:03:04.123456789Z Error: Unable to communicate with ctl2'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl2: Online'

  - id: pcs.peer-slow
    severity: warning
    layer: cluster
    title: pcsd of a host does not answer in time
    pattern: '/(?:^|Error: |Warning: )[\w.-]{1,100}: Connection timeout \(|Node\(s\) startup timed out|Unable to verify all nodes have started/'
    hints: [': Connection timeout (', Node(s) startup timed out, Unable to verify all nodes have started]
    says: pcsd of a host does not answer in time
    symptom: The command fails for that host.
    meaning: 'A firewall drops TCP 2224, a proxy of the shell is asked, or large packets are lost for an MTU that differs. Or the host is still busy: stopping its resources takes longer than pcs waits.'
    now:
      - "`curl -k --noproxy '*' https://HOST:2224/`; `ping -M do -s 1472 HOST`; `firewall-cmd --list-services` there"
      - For a slow stop add `--request-timeout=300`
    prevent: Open the service high-availability on all members.
    source: 'pcs: common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: ctl1: Connection timeout (Operation timed out after 60000 milliseconds)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Connection timeout (30 s) is set

  - id: pcs.peer-too-old
    severity: warning
    layer: cluster
    title: pcsd of a host does not know the request
    pattern: /Unsupported command \(.{0,200}\), try upgrading pcsd/
    hints: ['), try upgrading pcsd']
    says: pcsd of a host does not know the request
    symptom: The command fails for that host.
    meaning: The members have different releases of pcs, or pcsd was not restarted after its update. pcs 0.9 and later ones do not work together.
    now:
      - '`pcs --version` on all members; `systemctl restart pcsd`, which does not touch the cluster'
    prevent: One release on all members.
    source: 'pcs: common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: ctl1: Unsupported command (Not Found), try upgrading pcsd'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ctl1: Succeeded'

  - id: pacemaker.hawk-log-in
    severity: warning
    layer: cluster
    title: Hawk refuses a log-in
    pattern: '/pam_authenticate\(passwd, (?<user>[\w.@-]{1,60})\): (?<why>[A-Z][\w ]{1,80})/'
    hints: ['pam_authenticate(passwd, ']
    programs: /hawk/
    says: 'PAM refuses {user} for Hawk: {why}'
    symptom: The page says "Invalid username or password".
    meaning: 'The password is wrong, or hacluster has none on this host. If it is right: Hawk asks the PAM service `passwd`, and /etc/pam.d/passwd of this distribution does not let it check a log-in; or hawk_chkpwd is not setuid root.'
    now:
      - '`passwd hacluster` on each member'
      - '`ls -l /usr/sbin/hawk_chkpwd`: root, group haclient, mode 4750; `grep auth /etc/pam.d/passwd`'
    prevent: Set the password when a member is installed.
    source: 'Hawk: tools/hawk_chkpwd.c, hawk/app/models/session.rb, README.md; https://github.com/ClusterLabs/hawk/issues/259, as recorded'
    matches:
      - 'Nov 21 12:03:04 ctl1 hawk_chkpwd[7]: pam_authenticate(passwd, hacluster): Authentication failure'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 unix2_chkpwd[7]: pam_authenticate(passwd, anna): Authentication failure'
