# Logging in with ssh and becoming root with sudo.

signatures:
  - id: ssh.server-does-not-start
    severity: warning
    layer: host
    title: sshd lacks its keys or its directory
    pattern: /no hostkeys available|Missing privilege separation directory/
    hints: [no hostkeys available, Missing privilege separation directory]
    says: sshd lacks its keys or its directory
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: The host keys were removed for an image and not made again, or are open to others. /run/sshd is made by the unit, and is missing when sshd is started by hand or in a container.
    now:
      - 'As root, since other users cannot read the keys and get the same message: `ssh-keygen -A; mkdir -p /run/sshd; sshd -t`, then start it'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sshd: no hostkeys available -- exiting.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Server listening on 0.0.0.0 port 22.'

  - id: ssh.closed-before-greeting
    severity: warning
    layer: host
    title: The ssh server closes the connection before it greets
    pattern: '/(?:kex|ssh)_exchange_identification: (?:read: Connection reset|Connection closed by remote host)|beginning MaxStartups throttling/'
    hints: ['_exchange_identification: ', MaxStartups throttling]
    says: the ssh server closes the connection before it greets
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: 'Too many log-ins at once (MaxStartups), a ban by hosts.deny, fail2ban or PerSourcePenalties, or a forwarded port with no sshd behind it. Or sshd cannot serve: it lacks its host keys or /run/sshd, as in an instance whose cloud-init has not finished.'
    now:
      - 'On the server: `journalctl -u ssh -u sshd -n 30; sshd -t`'
      - 'Many parallel tasks: raise `MaxStartups` in sshd_config, or lower the forks of Ansible'
      - 'An instance: `openstack console log show NAME`. Otherwise look for the client in /etc/hosts.deny and in `fail2ban-client status sshd`'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    programs: /^(?!sshd)/
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: kex_exchange_identification: read: Connection reset by peer'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: debug1: Local version string SSH-2.0-OpenSSH_9.2'

  - id: ssh.too-many-keys
    severity: warning
    layer: host
    title: ssh offers so many keys that the server gives up
    pattern: /Received disconnect from .{1,80}Too many authentication failures/
    hints: [Too many authentication failures]
    says: ssh offers so many keys that the server gives up
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: Each key of the agent counts as a try, and the server allows six (MaxAuthTries; fewer when hardened). The right key comes too late, or this user does not have it in authorized_keys.
    now:
      - '`ssh -o IdentitiesOnly=yes -i KEY USER@HOST`'
      - 'Still refused: check the name of the user (ubuntu, cloud-user or cirros in images), and its authorized_keys'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Received disconnect from 10.0.0.11 port 22:2: Too many authentication failures'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Disconnecting authenticating user root 10.0.0.9 port 5: Too many authentication failures [preauth]'

  - id: ssh.rsa-refused
    severity: warning
    layer: host
    title: One side of ssh no longer takes RSA with SHA-1
    pattern: /(?:key type|signature algorithm) ssh-rsa not in PubkeyAccepted|no mutual signature (?:supported|algorithm)/
    hints: [not in PubkeyAccepted, no mutual signature]
    says: one side of ssh no longer takes RSA with SHA-1
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: OpenSSH 8.8 turned ssh-rsa off, and the other side (an old server, paramiko, CirrOS) knows nothing newer for RSA keys.
    now:
      - 'Use an ECDSA or Ed25519 key, or upgrade the old side. For one host: `PubkeyAcceptedAlgorithms +ssh-rsa`'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: userauth_pubkey: signature algorithm ssh-rsa not in PubkeyAcceptedAlgorithms [preauth]'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: debug1: Server accepts key'

  - id: ssh.key-unreadable
    severity: warning
    layer: host
    title: ssh cannot read a private key
    pattern: '/Load key "(?<file>[^"]{1,200})": (?:invalid format|error in libcrypto)/'
    hints: ['": invalid format', '": error in libcrypto']
    says: '{file} is no private key for ssh'
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: It is the public key or one of PuTTY, has line ends of Windows, or lost its last line break when it was pasted.
    now:
      - '`ssh-keygen -y -f FILE`; copy the file anew, with its BEGIN and END lines and a line break at the end'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Load key "/var/lib/nova/.ssh/id_rsa": error in libcrypto'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: debug1: identity file /root/.ssh/id_rsa type 0'

  - id: ssh.modes-of-home
    severity: warning
    layer: host
    title: sshd does not trust the files of a user
    pattern: '/Authentication refused: bad ownership or modes for (?:directory|file) (?<path>\S{1,200})/'
    hints: [bad ownership or modes for]
    says: sshd does not trust {path}
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: The home, .ssh or authorized_keys is writable for the group or others, or belongs to another user. The key is then passed over.
    now:
      - '`chown USER PATH; chmod go-w PATH`; .ssh 700, authorized_keys 600'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Authentication refused: bad ownership or modes for directory /var/lib/nova'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Accepted publickey for nova from 10.0.0.11'

  - id: ssh.user-shut-out
    severity: warning
    layer: host
    title: sshd does not let a user in
    pattern: /User (?<user>[\w.-]{1,40}) (?:from \S{1,80} )?not allowed because (?<why>.{1,80})/
    hints: [not allowed because]
    says: 'sshd shuts {user} out: {why}'
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: AllowUsers, AllowGroups or a Deny list of a hardened sshd_config excludes the user, the account is locked, or its shell is missing.
    now:
      - "`sshd -T | grep -iE '^(allow|deny)(users|groups)'; getent passwd USER`; add the user there and reload sshd. Guessers from the internet cause this line too"
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    atLeast: 3
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: User nova from 10.0.0.11 not allowed because not listed in AllowUsers'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: User child is on pid 5'

  - id: ssh.password-expired
    severity: warning
    layer: host
    title: An account must change its password before it may do anything
    pattern: /Password change required but no TTY available|Your password has expired/
    hints: [Password change required but no TTY available, Your password has expired]
    says: an account must change its password before it may do anything
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: The password has aged out. That stops log-ins with a key and sudo too.
    now:
      - '`chage -l USER`; set a new password, or for an account of a service `chage -M -1 USER`'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Password change required but no TTY available.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: password changed for root'

  - id: ssh.client-file-refused
    severity: warning
    layer: host
    title: ssh refuses its configuration
    pattern: '/Bad owner or permissions on (?<file>\/\S{1,200})|(?<where>\S{1,200}:? line \d{1,5}): Bad configuration option/'
    hints: [Bad owner or permissions on, Bad configuration option]
    says: ssh refuses {file}{where}
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: 'The file is writable for others or has another owner. Or an option is misspelt, too new, or in the wrong file: ssh_config is for the client, sshd_config for the server.'
    now:
      - "`chown USER FILE; chmod 600 FILE` for a user's own file; correct the line, and check with `ssh -G HOST` or `sshd -t` before you restart sshd"
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Bad owner or permissions on /var/lib/nova/.ssh/config'
      - 'Nov 21 12:03:04 ctl2 sh[812]: /etc/ssh/ssh_config: line 5: Bad configuration option: permitrootlogin'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: debug1: Reading configuration data /etc/ssh/ssh_config'

  - id: ssh.control-socket
    severity: warning
    layer: host
    title: ssh cannot make the socket for shared connections
    pattern: '/unix_listener: (?:cannot bind to path|.{1,200} too long for Unix domain socket)|ControlPath .{0,200}too long|muxserver_listen.{0,40}(?:Permission denied|link mux listener)|[Cc]ontrol socket connect\(.{1,200}\): Permission denied/'
    hints: ['unix_listener: ', 'ControlPath ', muxserver_listen, ontrol socket connect(]
    says: ssh cannot make the socket for shared connections
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: ControlMaster (multiplexing) is on, and ControlPath is in a directory that this user cannot write, such as /run, or is longer than a socket's name may be. In /etc/ssh/ssh_config it holds for all users, nova too.
    now:
      - '`sudo -u USER ssh -G HOST | grep -i control`; write `ControlPath ~/.ssh/%C`, or limit ControlMaster to root (`ControlMaster no` and `ControlPath none` for this user)'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    instead: [nova.resize-ssh, system.permission-denied]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: unix_listener: cannot bind to path /run/ssh-nova@cmp2:22.x: Permission denied'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: debug1: auto-mux: Trying existing master'

  - id: ssh.home-unwritable
    severity: warning
    layer: host
    title: ssh cannot write in the home of its user
    pattern: /Could not create directory '[^']{0,200}\.ssh'|Failed to add the host to the list of known hosts/
    hints: [Could not create directory ', to the list of known hosts (]
    says: ssh cannot write in the home of its user
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: The home of this user is missing or belongs to root, or SELinux forbids it.
    now:
      - '`getent passwd USER; ls -ldZ HOME HOME/.ssh`; make .ssh there, owned by the user, with mode 700'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: Could not create directory '/var/lib/nova/.ssh'."
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: Warning: Permanently added 'cmp2' (ED25519) to the list of known hosts."

  - id: ssh.no-file-transfer
    severity: warning
    layer: host
    title: ssh logs in, and files cannot be copied
    pattern: /subsystem request failed on channel|Received message too long \d{6,10}/
    hints: [subsystem request failed on channel, Received message too long]
    says: ssh logs in, and files cannot be copied
    symptom: Deployments, resizes and migrations to this host fail.
    meaning: 'scp uses SFTP from OpenSSH 9.0 on, and the server has no such subsystem or a forced command. "Too long": the shell of that user prints something at log-in, such as "This account is currently not available".'
    now:
      - '`ssh HOST true` must print nothing; look at `Subsystem sftp` in sshd_config, or use `scp -O`'
    prevent: Try `sudo -u USER ssh HOST true` between all hosts after a change.
    source: 'OpenSSH 10: the messages of ssh and sshd'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: subsystem request failed on channel 0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: subsystem request for sftp by user root'

  - id: sudo.file-broken
    severity: warning
    layer: host
    title: sudo cannot read its rules
    pattern: '/>>> \/etc\/sudoers\S{0,80}: syntax error|^\/etc\/sudoers\S{0,80}:\d{1,5}:(?:\d{1,4}:)? syntax error|no valid sudoers sources found|parse error in \/etc\/sudoers/'
    hints: [/etc/sudoers, no valid sudoers sources]
    says: sudo cannot read its rules
    symptom: Services cannot run their commands as root.
    meaning: A line of sudoers or of a file in sudoers.d is wrong. Old releases then refuse everybody.
    now:
      - 'As root: `visudo -c`, and correct the line with `visudo -f FILE`'
      - 'Locked out of sudo: try `su -` or `pkexec visudo`, or boot into the rescue mode'
    prevent: Edit these files with visudo only.
    source: 'sudo 1.9: the messages of sudoers.so'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: >>> /etc/sudoers.d/nova: syntax error near line 3 <<<'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: /etc/sudoers: parsed OK'

  - id: sudo.no-new-privileges
    severity: warning
    layer: host
    title: sudo cannot become root in this unit or container
    pattern: /"no new privileges" flag is set/
    hints: ['"no new privileges" flag is set']
    says: sudo cannot become root in this unit or container
    symptom: The service cannot run its commands as root.
    meaning: 'The unit has NoNewPrivileges or an option that implies it, or the container runs with no-new-privileges (`allowPrivilegeEscalation: false`).'
    now:
      - '`systemctl cat UNIT`; take that hardening back for services that use rootwrap or privsep'
    prevent: Try hardening on one host first.
    source: 'sudo 1.9: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sudo: The "no new privileges" flag is set, which prevents sudo from running as root.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sudo: pam_unix(sudo:session): session opened for user root'

  - id: sudo.own-name-unknown
    severity: info
    layer: host
    title: The host cannot resolve its own name
    pattern: '/sudo: unable to resolve host (?<name>[\w.-]{1,80})/'
    hints: [unable to resolve host]
    says: the host's own name {name} does not resolve
    symptom: sudo is slow, and RabbitMQ may not start.
    meaning: The host was renamed and /etc/hosts still has the old name.
    now:
      - Write the address of the host with its name into /etc/hosts; check with `getent hosts $(hostname)`
    prevent: Change /etc/hostname and /etc/hosts together.
    source: 'sudo 1.9: the messages of sudoers.so'
    instead: [system.name-unknown]
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sudo: unable to resolve host ctl1: Name or service not known'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sudo: root : TTY=pts/0 ; COMMAND=/bin/ls'

  - id: host.sudo-in-container
    severity: warning
    layer: host
    title: An account cannot be checked, often by sudo in a container
    pattern: '/PAM account management error: Authentication service cannot retrieve|apparmor="DENIED" operation="capable".{0,60}?profile="unix-chkpwd"/'
    hints: [PAM account management error, profile="unix-chkpwd"]
    says: PAM cannot check an account
    symptom: sudo or a log-in fails. Privileged containers of Rocky or Fedora restart again and again; Kolla ends at kolla_set_configs.
    meaning: "On Ubuntu 24.04 the host's AppArmor profile unix-chkpwd also binds that program in containers, whose /etc/shadow has mode 000. Outside a container: the account is missing in /etc/shadow, or its directory service is away."
    now:
      - 'On the host: the lines `capability dac_override,` and `capability dac_read_search,` into /etc/apparmor.d/local/unix-chkpwd; `apparmor_parser -r /etc/apparmor.d/unix-chkpwd`'
      - "Or images of the host's distribution: `kolla_base_distro`"
    prevent: Host and images of one distribution.
    source: https://github.com/roddhjav/apparmor.d/issues/958; https://github.com/ocurrent/ocaml-ci/issues/1017
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: sudo: PAM account management error: Authentication service cannot retrieve authentication info'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: apparmor="STATUS" operation="profile_load" name="unix-chkpwd"'
