# Access denied by SSH, sudo or SELinux, and general file errors of Linux.

signatures:
  - id: system.host-key
    severity: warning
    layer: service
    title: SSH does not trust the key of a host
    pattern: /Host key verification failed|REMOTE HOST IDENTIFICATION HAS CHANGED|No \w+ host key is known for (?<host>\S+)/
    hints: [Host key verification failed, REMOTE HOST IDENTIFICATION, host key is known for]
    says: SSH does not trust the key of {host}
    symptom: Migrations and resizes between hosts fail.
    meaning: The host was installed anew, has another name or address, or was never in known_hosts of this user.
    now:
      - '`ssh-keygen -R HOST -f ~USER/.ssh/known_hosts` (and /etc/ssh/ssh_known_hosts) for its old key'
      - '`ssh-keyscan HOST`: compare with `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` there, then add it'
      - For resize and migration it is the user nova on each compute host who must know all others, by name and by address
    prevent: One /etc/ssh/ssh_known_hosts with all hosts, on all hosts.
    source: 'ssh(1): VERIFYING HOST KEYS'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Cannot recv data: Host key verification failed.: Connection reset by peer'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sshd[7]: Accepted publickey for nova'

  - id: system.private-key
    severity: warning
    layer: service
    title: SSH ignores a private key that others may read
    pattern: '/UNPROTECTED PRIVATE KEY FILE|Permissions 0?(?<mode>\d{3}) for ''(?<file>[^'']+)'' are too open|Load key "(?<key>[^"]+)": bad permissions/'
    hints: [UNPROTECTED PRIVATE KEY, are too open, bad permissions]
    says: the private key {file}{key} may be read by others
    symptom: 'Logins between hosts are refused: migrations, resizes, copies.'
    meaning: Its mode was widened, often by an upgrade or a copy.
    now:
      - '`chmod 600 FILE`; `chown` it to the user that logs in'
    prevent: Copy keys with `install -m 600`.
    source: 'ssh(1): FILES, ~/.ssh/id_rsa'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Cannot recv data: Load key "/var/lib/nova/.ssh/id_rsa": bad permissions'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sshd[7]: Accepted publickey for nova'

  - id: system.login-refused
    severity: warning
    layer: service
    title: SSH refuses a login by key
    pattern: '/(?:\b(?<peer>[\w.-]{1,40}@[\w.-]{1,80}): )?Permission denied \(publickey/'
    hints: [Permission denied (publickey]
    says: SSH refuses the key of {peer}
    symptom: 'What one host does on another fails: migrations, resizes, copies.'
    meaning: 'The user or the key is wrong: cloud images let only their own user in (ubuntu, debian, cloud-user, cirros). Or the key is not in authorized_keys there, or that file or its directories are writable for others.'
    now:
      - '`sudo -u USER ssh -v HOST true` from here: which key is offered'
      - 'There: `journalctl -u ssh -n 20` says why; `getent passwd USER`: a shell that logs in'
      - 'An instance: `ssh -i KEY USER@ADDRESS`. It has no key without `--key-name`, or when the metadata service did not answer: `openstack console log show ID`'
      - 'An RSA key and an old server such as CirrOS 0.5: `ssh -o PubkeyAcceptedKeyTypes=+ssh-rsa`, or take an ECDSA key'
    prevent: The same key pair for the user on all hosts of the role.
    source: 'sshd(8): AUTHORIZED_KEYS FILE FORMAT'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] Cannot recv data: nova@cmp2: Permission denied (publickey).: Connection reset by peer'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sshd[7]: Accepted publickey for nova'

  - id: system.ssh-too-old
    severity: warning
    layer: network
    title: Two sides of SSH have no method in common
    pattern: '/Unable to negotiate with (?<peer>\S{1,60}) port \d+: no matching (?<what>host key type|key exchange method|cipher|MAC) found/'
    hints: [Unable to negotiate with]
    says: SSH and {peer} have no {what} in common
    symptom: The log-in to an old host or image fails.
    meaning: New releases of OpenSSH have switched off ssh-rsa with SHA-1 and other old methods. An old system or image offers nothing else.
    now:
      - 'Update the old side. Until then: `ssh -o HostKeyAlgorithms=+ssh-rsa -o PubkeyAcceptedKeyTypes=+ssh-rsa HOST`'
    prevent: Use current images.
    source: the messages of ssh
    programs: /^(?!sshd)/
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Unable to negotiate with 10.3.0.9 port 22: no matching host key type found. Their offer: ssh-rsa'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Connection to 10.3.0.9 closed.'

  - id: system.sudo-refuses
    severity: warning
    layer: host
    title: sudo does not work for this user
    pattern: '/(?<user>[\w.-]{1,40}) is not in the sudoers file|sudo: (?<why>\S{1,100} is world writable|effective uid is not 0|\S{1,100} must be owned by uid 0)|^sudo: (?<wanted>a (?:terminal|password) is required)/'
    hints:
      - 'sudo: a terminal is'
      - 'sudo: a password is'
      - is not in the sudoers file
      - ' is world writable'
      - effective uid is not 0
      - must be owned by uid 0
    says: 'sudo refuses: {user}{why}{wanted}'
    symptom: Installers stop, and services cannot run their commands as root.
    meaning: The user has no line in /etc/sudoers.d, or one without NOPASSWD where nobody can type a password. Or a `chmod -R` or `chown -R` met /etc or /usr, or the unit or container forbids new privileges.
    now:
      - 'As root: `visudo -c`; `ls -l /usr/bin/sudo /etc/sudoers.d`: owner root, modes 4755 and 0440'
      - 'No line: as root `visudo -f /etc/sudoers.d/stack`, and write `stack ALL=(ALL) NOPASSWD: ALL` for the user who deploys. The accounts of services get only the line of their package'
    prevent: Edit with `visudo -f /etc/sudoers.d/NAME`.
    source: the messages of sudo
    matches:
      - '2026-11-21T12:03:04.123456789Z sudo: a password is required'
      - 'Nov 21 12:03:04 ctl2 sh[812]: stack is not in the sudoers file.'
      - 'Nov 21 12:03:04 ctl2 sh[812]: sudo: /etc/sudoers.d is world writable'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: stack : TTY=pts/0 ; PWD=/opt/stack ; USER=root ; COMMAND=/bin/true'

  - id: system.account-missing
    severity: warning
    layer: host
    title: The account of a service does not exist
    pattern: '/chown: invalid (?:user|group): [''‘`](?<name>[\w.:-]{1,60})/'
    hints: ['chown: invalid ']
    says: there is no user or group {name}
    symptom: The files keep their old owner.
    meaning: The package that makes the account is not installed yet, or the account exists only inside the container.
    now:
      - '`getent passwd NAME`; install the package first. For a container use the number that `docker exec NAME id` shows'
    prevent: Install packages before their files are put in place.
    source: chown, run
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: chown: invalid user: ‘rabbitmq:rabbitmq’'
    nearMisses:
      - "Nov 21 12:03:04 ctl2 sh[812]: chown: changing ownership of '/var/lib/rabbitmq': Operation not permitted"

  - id: system.port-not-labelled
    severity: warning
    layer: host
    title: SELinux keeps a service from a port
    pattern: '/avc: {1,2}denied {1,2}\{ name_(?<what>bind|connect) \}.{0,120}?comm="(?<comm>[^"]{1,40})".{0,80}?(?:src|dest)=(?<port>\d+)(?!.{0,300}permissive=1)|SELinux is preventing (?<program>\S{1,100}) from name_(?:bind|connect) access on the \w+ port (?<other>\d+)/'
    hints: ['{ name_bind }', '{ name_connect }', from name_bind access, from name_connect access]
    says: SELinux forbids {comm}{program} the port {port}{other}
    symptom: '"Permission denied" for a port, also as root. By hand the program works.'
    meaning: The policy allows each service its usual ports only.
    now:
      - 'HAProxy: `setsebool -P haproxy_connect_any 1`. Apache to a backend or memcached: `setsebool -P httpd_can_network_connect 1`. Keepalived: `setsebool -P keepalived_connect_any 1`'
      - Else `semanage port -a -t TYPE -p tcp PORT` (`-m` if it is defined already), with http_port_t, mysqld_port_t or amqp_port_t
    prevent: Install openstack-selinux.
    source: the booleans and port types of SELinux, as public notes use them
    matches:
      - 'Nov 21 12:03:04 ctl2 kernel: audit: type=1400 avc:  denied  { name_bind } for  pid=811 comm="haproxy" src=5000 scontext=system_u:system_r:haproxy_t:s0 tclass=tcp_socket permissive=0'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 kernel: audit: type=1400 avc:  denied  { name_bind } for  pid=811 comm="haproxy" src=5000 scontext=system_u:system_r:haproxy_t:s0 tclass=tcp_socket permissive=1'

  - id: system.file-system-answer
    severity: warning
    layer: storage
    title: A file system answers that it is stale, damaged or over its quota
    pattern: /(?<why>Stale (?:NFS )?file handle|Structure needs cleaning|Disk quota exceeded|No locks available)/
    hints:
      - No locks available
      - Stale file handle
      - Stale NFS file handle
      - Structure needs cleaning
      - Disk quota exceeded
    says: '{program} is told: {why}'
    symptom: Files there cannot be read or written.
    meaning: 'Stale: the NFS export was made anew, or moved to a server with another `fsid`. Needs cleaning: the file system is damaged. Quota: that of the user is used up; at the start of a container it is often that of kernel keys. No locks: on NFS 3, rpc.statd or lockd does not run or is behind a firewall.'
    now:
      - 'Stale: mount it again, and give the export the same `fsid=` on all servers'
      - destructive: <<risk.repair>>
        do: 'Damaged: unmount it and copy the device, because a repair can drop files; then `xfs_repair` or `fsck`'
      - 'Quota: raise it; for "session key" raise `kernel.keys.maxkeys` with sysctl'
    prevent: A fixed `fsid=` for exports that move.
    source: the texts of ESTALE, EUCLEAN and EDQUOT in the C library
    general: cause
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Unable to acquire lock on `/srv/locks/a` due to [Errno 37] No locks available
      - '2026-11-21 12:03:04.123 811 ERROR oslo.messaging._drivers.impl_rabbit [-] OSError: [Errno 117] Structure needs cleaning'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Limiting to approx 1048479 file handles

  - id: system.no-temporary-directory
    severity: warning
    layer: host
    title: No temporary file can be written
    pattern: /No usable temporary directory found in/
    hints: [No usable temporary directory]
    says: Python finds no directory for temporary files
    symptom: Commands and requests fail.
    meaning: Python tried to write a file into each of the listed directories. Mostly the file system is full, or was set read-only after an error; else /tmp has lost its mode 1777.
    now:
      - '`df /tmp; df -i /tmp; findmnt -T /tmp; ls -ld /tmp`'
    prevent: Watch the room on the root file system.
    source: 'Python: tempfile'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] FileNotFoundError: [Errno 2] No usable temporary directory found in ['/tmp', '/var/tmp']"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [-] Using temporary directory /tmp
