# What keeps systemd from starting a unit: dependencies, users and sockets.

shared:
  not-listening: ':? [Ff]ailed to (?:listen on sockets|create listening socket(?: \([^)]{1,200}\))?)'

signatures:
  - id: host.dependency-failed
    severity: info
    layer: host
    title: A unit was not started because another one failed
    pattern: /^Dependency failed for (?<what>.+?)\.?$/
    hints: [Dependency failed for]
    says: '{what} was not started: something before it failed'
    symptom: The service is down.
    meaning: The real error is that of the other unit, some lines above.
    now:
      - '`systemctl --failed; systemctl list-dependencies UNIT`; then `journalctl -b -u OTHER_UNIT` for the one that failed'
    prevent: Nothing.
    source: 'systemd.unit(5): Requires'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[7]: Dependency failed for Pacemaker High Availability Cluster Manager.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[7]: Started Pacemaker High Availability Cluster Manager.'

  - id: host.needed-unit-failed
    vague: true
    severity: warning
    layer: host
    title: A unit is not started because one that it needs failed
    pattern: /A dependency job for (?<unit>[\w@.:-]{1,80}) failed/
    hints: [A dependency job for]
    says: '{unit} needs a unit that failed'
    symptom: The service does not start, and its own log is empty.
    meaning: 'The fault is in the other unit: Corosync for Pacemaker, ovsdb-server for Open vSwitch, epmd.socket for RabbitMQ, or a mount.'
    now:
      - '`systemctl --failed; systemctl list-dependencies UNIT`; then `journalctl -u` of the one that failed'
    prevent: Nothing.
    source: 'systemd 257: the messages of systemctl'
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: A dependency job for pacemaker.service failed. See 'journalctl -xe' for details."
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Started Pacemaker.'

  - id: host.ordering-cycle
    severity: warning
    layer: host
    title: Units wait for each other, and systemd leaves one out
    pattern: /Job (?<unit>[\w@.:\\-]{1,120})\/start deleted to break ordering cycle/
    hints: [deleted to break ordering cycle]
    says: '{unit} is not started, to break a circle of units'
    symptom: After a boot a service is not running, and starts well by hand.
    meaning: After= and Before= form a circle, mostly through a drop-in or a network mount without `_netdev`. Which unit is left out can differ at each boot.
    now:
      - '`journalctl -b | grep -e "ordering cycle" -e "Found dependency"` lists the circle: take out the line that was added'
    prevent: '`systemd-analyze verify default.target` after each change.'
    source: 'systemd 257: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: network-online.target: Job haproxy.service/start deleted to break ordering cycle starting with network-online.target/start'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Reached target Network is Online.'

  - id: host.condition-unmet
    severity: warning
    layer: host
    title: A unit is passed over because its condition is not met
    pattern: /(?<condition>(?:Condition|Assert)[A-Z]\w{1,30}=\S{1,200}) was not met/
    hints: [' was not met']
    says: 'the unit is not started: {condition}'
    symptom: '`systemctl start` says nothing, and the service does not run.'
    meaning: The unit starts only if this holds. Mostly its configuration file is missing, empty or has another name; or the host is a container.
    now:
      - Make the file that is named, then start the unit; `systemctl cat UNIT` shows all conditions
    prevent: Check with `systemctl is-active` after a start.
    source: 'systemd 257: the messages of systemctl'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: └─ ConditionPathExists=/etc/corosync/corosync.conf was not met'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[1]: Condition check resulted in Rebuild Hardware Database being skipped.'

  - id: host.check-before-start
    vague: true
    severity: warning
    layer: service
    title: What runs before a service has failed, so the service was not started
    pattern: /ExecStartPre=(?<command>.{1,120}?) \(code=exited, status=(?<status>[1-9]\d*)/
    hints: [ExecStartPre=]
    says: '`{command}` failed ({status})'
    symptom: The service is down, or goes on with what it had.
    meaning: ExecStartPre mostly tests the configuration or makes a directory. It may also test with other options than those of ExecStart.
    now:
      - 'Run this command by hand, without `-q`: it says why'
      - 'It differs from ExecStart (`haproxy -c` without the `-Ws` of the start): `systemctl edit UNIT`, an empty `ExecStartPre=`, then the whole line with the same options'
    prevent: Units of the package; own changes as drop-ins.
    source: 'systemd.service(5): ExecStartPre='
    matches:
      - |-
        Nov 21 12:03:04 ctl1 systemd[12]: Started.
          Process: 12 ExecStartPre=/usr/sbin/haproxy -f $CONFIG -c -q (code=exited, status=1/FAILURE)
    nearMisses:
      - |-
        Nov 21 12:03:04 ctl1 systemd[12]: Started.
          Process: 12 ExecStartPre=/usr/sbin/haproxy -f $CONFIG -c -q (code=exited, status=0/SUCCESS)

  - id: host.environment-missing
    severity: critical
    layer: service
    title: A unit cannot read its file of variables
    pattern: '/^(?:(?<unit>[\w@.:\\-]+\.service): )?Failed to load environment files: (?<why>.+)/'
    hints: [Failed to load environment files]
    says: '{unit} cannot load its EnvironmentFile ({why})'
    symptom: The service does not start, and its own log says nothing.
    meaning: The unit has `EnvironmentFile=` without a minus sign, and the file is missing or may not be read. Often a package of another maker, or an upgrade, did not bring it.
    now:
      - '`systemctl cat UNIT | grep EnvironmentFile` names it: create it (empty is enough), or write a minus before its path in a drop-in'
      - '`systemctl restart UNIT`'
    prevent: '`EnvironmentFile=-/etc/default/NAME` in units of your own.'
    source: 'systemd.exec(5): EnvironmentFile'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: haproxy.service: Failed to load environment files: No such file or directory'
      - 'Jul 10 10:00:00 c1 systemd[1]: Failed to load environment files: No such file or directory'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: haproxy.service: Scheduled restart job, restart counter is at 1.'

  - id: host.unit-user-missing
    severity: warning
    layer: host
    title: The user or group of a unit does not exist
    pattern: /Failed to determine (?:user|group) credentials|Failed to determine supplementary groups/
    hints:
      - Failed to determine user credentials
      - Failed to determine group credentials
      - Failed to determine supplementary groups
    says: the user or group of a unit does not exist
    symptom: The service does not start, or not as it was meant.
    meaning: User= or Group= names an account that this host does not have, or has a comment behind it. An account of LDAP may not be there yet at boot.
    now:
      - '`systemctl show -p User -p Group UNIT; getent passwd USER`; make the account or correct the line'
      - '"Operation not permitted" in a unit of `systemctl --user`: remove User= and Group= from it'
    prevent: Check units with `systemd-analyze verify`.
    source: 'systemd 257: its messages'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: etcd.service: Failed to determine user credentials: No such process'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Started etcd.service'

  - id: host.no-namespaces
    severity: critical
    layer: host
    title: A unit may not shut itself in, mostly inside a container
    pattern: '/Failed to set up mount namespacing: (?:\S{1,120}: )?(?:Permission denied|Operation not permitted)|Failed at step NAMESPACE spawning \S{1,120} (?:Permission denied|Operation not permitted)/'
    hints: [set up mount namespacing, at step NAMESPACE]
    says: systemd may not make the mounts of a unit
    symptom: The service does not start (226/NAMESPACE).
    meaning: 'The unit has ProtectSystem, PrivateDevices or the like, and such mounts are forbidden: mostly by AppArmor in an LXC container, else by SELinux. The rights of the program are not at fault.'
    now:
      - 'Allow nesting for the container: Proxmox `nesting=1`, LXD `security.nesting=true`; restart it'
      - 'Or `systemctl edit UNIT`: `ProtectSystem=false`, `ProtectHome=false`, `PrivateDevices=false`, `PrivateTmp=false`'
    prevent: Unprivileged containers with nesting.
    source: https://github.com/osm-fr/infrastructure/issues/210; https://github.com/systemd/systemd/issues/17866; https://github.com/lxc/lxc/issues/1623
    matches:
      - 'Nov 21 12:03:04 ctl2 systemd[411]: mariadb.service: Failed to set up mount namespacing: Permission denied'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 systemd[411]: a.service: Failed to set up mount namespacing: /srv/a: No such file or directory'

  - id: host.other-unit-failed
    severity: warning
    layer: host
    title: A socket, mount or other unit that is no service does not start
    pattern: /^Job failed\. See "journalctl -xe" for details/
    hints: ['Job failed. See ']
    vague: true
    says: a unit that is no service does not start
    symptom: What it was to listen on or to mount is not there.
    meaning: systemctl names only services. A socket is refused while its service already runs, as libvirtd-tcp.socket with libvirtd, or when its port is taken. A mount fails over its device or options.
    now:
      - '`systemctl status UNIT` has the reason'
      - '"Already active, refusing": stop the service, start the socket, then start the service. Guests run on while libvirtd is stopped'
    prevent: Enable a socket before the first start of its service.
    source: 'systemd: src/shared/bus-wait-for-jobs.c, src/core/socket.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 sh[7]: Job failed. See "journalctl -xe" for details.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sh[7]: Job for a.service failed. See "journalctl -xe" for details.'

  - id: host.socket-address-missing
    severity: warning
    layer: service
    title: A socket unit wants an address that the host does not have
    pattern: '/^(?<unit><<host.unit>>)<<host.not-listening>>: Cannot assign requested address/'
    hints: [Cannot assign requested address]
    programs: /^systemd$|sd-listen/
    says: '{unit} cannot listen: its address is not on this host'
    symptom: The service does not answer at this address until the socket is started again.
    meaning: 'At boot sockets are opened before the network has its addresses. Later: the address is a VIP that is elsewhere, or is wrong.'
    now:
      - Compare ListenStream in `systemctl cat UNIT` with `ip -br addr`
      - 'The address is there by now: `systemctl restart UNIT`'
    prevent: '`FreeBind=true` in `[Socket]`, by `systemctl edit UNIT`.'
    source: 'systemd.socket(5): FreeBind=; https://github.com/systemd/systemd/issues/19198'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: libvirtd-tls.socket: Failed to listen on sockets: Cannot assign requested address'
      - 'Nov 21 12:03:04 ctl1 systemd[1]: ssh.socket: Failed to create listening socket (10.0.0.1:22): Cannot assign requested address'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: ssh.socket: Failed to listen on sockets: Address already in use'

  - id: host.socket-address-taken
    severity: warning
    layer: service
    title: The address of a socket unit is taken
    pattern: '/^(?<unit><<host.unit>>)<<host.not-listening>>: Address already in use/'
    hints: [Address already in use]
    programs: /^systemd$|sd-listen/
    says: '{unit} cannot listen: its address is in use'
    symptom: The service is not started by its socket; another program may answer there.
    meaning: Another program listens there, or the service itself was started by hand and opened the port.
    now:
      - '`systemctl cat UNIT` shows the address, `ss -lpn` who has it'
      - Stop that one or give it another port, then `systemctl restart UNIT`
    prevent: Let the socket unit or the service open the port, not both.
    source: 'bind(2): EADDRINUSE; https://github.com/systemd/systemd/issues/11348'
    matches:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: rpcbind.socket: Failed to create listening socket ([::]:111): Address already in use'
      - 'Nov 21 12:03:04 ctl1 systemd[1]: sshd.socket failed to listen on sockets: Address already in use'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 systemd[1]: ssh.socket: Failed to listen on sockets: Cannot assign requested address'

  - id: host.iscsid-twice
    severity: warning
    layer: host
    title: A second iscsid cannot start
    pattern: /Can not bind IPC socket/
    hints: [Can not bind IPC socket]
    says: iscsid finds its socket taken
    symptom: This iscsid ends; as a container it restarts again and again, and volumes may not attach.
    meaning: The iscsid of the distribution, or its socket unit, holds the socket. Mostly iscsid runs on the host and in a container.
    now:
      - '`iscsiadm -m session` first: without an iscsid, sessions that break are not made again'
      - 'On the host: `systemctl disable --now iscsid.socket iscsiuio.socket iscsid.service`, unless the host itself needs iSCSI; restart the container'
    prevent: No iSCSI initiator on hosts of Kolla.
    source: published notes of operators
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: iscsid: Can not bind IPC socket'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: iscsid: iSCSI daemon with pid=7 started!'
