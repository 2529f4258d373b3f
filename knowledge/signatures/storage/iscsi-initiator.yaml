# iscsid and iscsiadm finding targets and keeping sessions.

signatures:
  - id: storage.iscsi-initiator-unusable
    severity: critical
    layer: storage
    title: A host cannot use iSCSI
    pattern: '/iSCSI driver not found|iscsid is not running|Could not (?:load|find) .*iscsi_tcp|iscsiadm: (?:can not connect to iSCSI daemon|initiator reported error \((?:18|20) - )|sendmsg: bug\? ctrl_fd/'
    hints: ['sendmsg: bug? ctrl_fd', iSCSI driver not found, iscsid is not running, iscsi_tcp, 'iscsiadm: ']
    says: iSCSI does not work on this host
    symptom: Volumes cannot be attached here.
    meaning: 'open-iscsi is missing or stopped, or the module iscsi_tcp is not loaded (in a container: it is that of the host). "sendmsg: bug?": iscsid runs outside of the network namespace of the host, where it cannot work.'
    now:
      - '`apt install open-iscsi; systemctl enable --now iscsid; modprobe iscsi_tcp`'
      - 'A container: only one iscsid on the host, /run/lock and /etc/iscsi shared'
    prevent: open-iscsi on every compute host.
    source: 'open-iscsi: usr/iscsi_err.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: initiator reported error (20 - could not connect to iscsid)'
      - '2026-11-21T12:03:04.123456789Z iscsid: sendmsg: bug? ctrl_fd 4'
      - '2026-11-21 12:03:04.123 4711 ERROR os_brick [req-0f0f1e1e admin] iscsiadm: initiator reported error (12 - iSCSI driver not found. Please make sure it is loaded)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not scan scsi hosts.'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not stat /etc/iscsi/nodes//,3260,-1/default to delete node: No such file or directory'
      - 2026-11-21 12:03:04.123 4711 DEBUG os_brick [req-0f0f1e1e admin] iSCSI session created

  - id: storage.attach-tool-missing
    severity: warning
    layer: storage
    title: A tool for attaching volumes is missing
    pattern: /(?<tool>systool) is not installed|Multipath call failed exit \(96\)/
    hints: [systool is not installed, Multipath call failed exit]
    says: a tool for attaching volumes is not installed ({tool})
    symptom: Volumes on Fibre Channel are not attached, or volumes get one path only.
    meaning: 'systool comes with sysfsutils. Exit 96: multipath-tools is missing, and attaching works without it.'
    now:
      - '`apt install sysfsutils multipath-tools` on the compute host'
    prevent: Install both with nova-compute.
    source: 'openstack/cinder: doc/source/admin/ts-failed-attach-vol-no-sysfsutils.rst, ts-multipath-warn.rst'
    matches:
      - 2026-11-21 12:03:04.123 2201 WARNING nova.virt.libvirt.utils [-] systool is not installed
    nearMisses:
      - '2026-11-21 12:03:04.123 2201 DEBUG oslo_concurrency.processutils [-] Running cmd (subprocess): systool -c fc_host -v'

  - id: storage.iscsi-module-not-loaded
    severity: warning
    layer: storage
    title: The iSCSI modules of the kernel were not loaded
    pattern: '/iscsi(?:adm|d): (?:Could not scan \/sys\/class\/iscsi_transport|Could not insert module \w)/'
    hints: [Could not scan /sys/class/iscsi_transport, 'Could not insert module ']
    says: the iSCSI transport of the kernel is not loaded
    symptom: None if the program then loads it; else no target can be used.
    meaning: '"Could not scan" is written before it tries to load iscsi_tcp. "Could not insert": that failed, as in a container or without the modules of the running kernel.'
    now:
      - 'On the host: `modprobe iscsi_tcp`'
    prevent: Name iscsi_tcp in /etc/modules-load.d.
    source: 'open-iscsi: usr/iscsi_sysfs.c, usr/transport.c; seen with open-iscsi 2.1.11'
    matches:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not scan /sys/class/iscsi_transport.'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not insert module tcp. Kmod error -2'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Loading iSCSI transport class v2.0-870.

  - id: storage.initiator-unnamed
    severity: warning
    layer: storage
    title: The iSCSI initiator has no name
    pattern: /Cannot perform discovery\. (?:Invalid Initiatorname|Initiatorname required)|No initiator name set\. Cannot create session/
    hints: [No initiator name set, 'Cannot perform discovery. ']
    says: the iSCSI initiator has no name
    symptom: No target is found.
    meaning: /etc/iscsi/initiatorname.iscsi is missing or has only `GenerateName=yes`, or iscsid does not run.
    now:
      - Write `InitiatorName=` with the output of `iscsi-iname` into it; `systemctl restart iscsid`
    prevent: A name of its own for each host.
    source: messages of iscsiadm
    matches:
      - '2026-11-21T12:03:04.123456789Z iscsid: No initiator name set. Cannot create session.'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Cannot perform discovery. Invalid Initiatorname.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z InitiatorName=iqn.2004-10.com.ubuntu:01:3f

  - id: storage.iqn-malformed
    severity: warning
    layer: storage
    title: The name of an iSCSI target or initiator has the wrong form
    pattern: '/WWN not valid as: /'
    hints: ['WWN not valid as: ']
    says: the name of an iSCSI target or initiator has the wrong form
    symptom: targetcli does not make it.
    meaning: The form is iqn.YYYY-MM.DOMAIN:NAME, with a month of two digits and a domain of two parts, without underscores or blanks.
    now:
      - As `iqn.2024-01.org.example:disk1`; `create` without a name makes one
    prevent: Copy the name from initiatorname.iscsi.
    source: rtslib/utils.py
    matches:
      - '2026-11-21T12:03:04.123456789Z WWN not valid as: iqn, naa, eui'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Created target iqn.2024-01.org.example:disk1.

  - id: storage.iscsi-words-wrong
    severity: warning
    layer: storage
    title: iscsiadm does not understand its command
    pattern: '/iscsiadm: (?:Please specify portal as|\S{1,20} mode is unk\w{4}\/unsupported|\w{1,20} mode: option ''[^'']{0,20}'' is not allowed)/'
    hints: [Please specify portal as, /unsupported, "' is not allowed/supported"]
    says: iscsiadm does not understand its command
    symptom: The command is refused; nothing has changed.
    meaning: 'Each mode has its own options: discovery needs `-t` and `-p`, a log-in is made in the mode node.'
    now:
      - '`iscsiadm -m discovery -t sendtargets -p ADDRESS`; `iscsiadm -m node -T TARGET -p ADDRESS --login`'
    prevent: See iscsiadm(8).
    source: 'open-iscsi: usr/iscsiadm.c; seen with open-iscsi 2.1.11'
    matches:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Please specify portal as <ipaddr>[:<ipport>]'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: nodes mode is unkonwn/unsupported'
      - "2026-11-21T12:03:04.123456789Z iscsiadm: session mode: option '- ' is not allowed/supported"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: No records found'

  - id: storage.node-records
    severity: warning
    layer: storage
    title: iscsiadm cannot use its records
    pattern: '/encountered iSCSI database failure|iscsiadm: Maybe you are not root|iscsiadm: Could not (?:stat \S{1,300} to delete node|add\/update \[)/'
    hints:
      - Could not add/update [
      - ' to delete node'
      - encountered iSCSI database failure
      - Maybe you are not root
    says: iscsiadm cannot use its records
    symptom: Discovery or login fails.
    meaning: It runs without root, /etc/iscsi or /var/lib/iscsi is read-only or full, or a record there is empty or of another version.
    now:
      - 'Run it as root; `iscsiadm -m node` names a bad record: move that aside, and discover again'
    prevent: The same open-iscsi in containers and on the host.
    source: messages of iscsiadm
    matches:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not add/update [tcp:[hw=,ip=,net_if=,iscsi_if=default] 10.0.0.5,3260,1 iqn.2020-01.com.example:t1]'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not execute operation on all records: encountered iSCSI database failure'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 10.0.0.4:3260,1 iqn.2010-10.org.openstack:volume-3f

  - id: storage.portal-unreached
    severity: warning
    layer: storage
    title: iscsid does not reach a target
    pattern: /connect to (?<peer>[\w.:[\]-]{1,100}:3260) failed \((?<why>[^)]{1,40})\)/
    hints: [:3260 failed (]
    programs: /iscsid/
    says: 'iscsid does not reach {peer}: {why}'
    symptom: Disks on this path hang; none if the target is no longer needed.
    meaning: 'Refused: the target is stopped or listens on another address. No route, timed out: the host is down, or a firewall or the storage network is in the way. For ever, while all works: a session or record of a target that was removed.'
    now:
      - '`nc -vz TARGET 3260`; `iscsiadm -m session -P 3` shows the disks of each session'
      - destructive: <<risk.records>>
        do: 'One that nothing uses: `iscsiadm -m node -T IQN -p PORTAL -u`, then the same with `-o delete`'
    prevent: Log out before a target is removed.
    source: 'open-iscsi: usr/io.c; longhorn/website: content/kb/troubleshooting-iscsiadm-no-route-to-host.md'
    matches:
      - 'Nov 21 12:03:04 ctl1 iscsid[900]: connect to 10.0.0.1:3260 failed (No route to host)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 iscsid[900]: connection1:0 is operational after recovery (1 attempts)'

  - id: storage.iscsi-nothing-found
    severity: warning
    layer: storage
    title: iscsiadm finds no target or session, or does not reach the portal
    pattern: '/iscsiadm: (?:[Nn]o (?<what>portals?|records|active sessions) found|connect to (?<peer>[\w.:-]+) failed \((?<why>[^)]+)\)|connection login retries)|iscsiadm: (?:No session found|Connection to Discovery Address \S{1,60} (?:failed|closed))|iscsiadm: Could not perform SendTargets discovery|discovery login to \S{1,60} rejected: initiator error|iscsiadm: (?:connect to (?<silent>[\w.:-]{1,100}) timed out|Discovery record \S{1,100} not found)/'
    hints:
      - 'iscsiadm: no records found'
      - 'iscsiadm: No portal found'
      - 'iscsiadm: Discovery record'
      - 'rejected: initiator error'
      - Could not perform SendTargets
      - 'iscsiadm: No session found'
      - to Discovery Address
      - 'iscsiadm: No '
      - 'iscsiadm: connect to'
      - 'iscsiadm: connection login'
    says: iSCSI finds nothing at {peer}{silent} ({what}{why})
    symptom: Volumes cannot be attached on this host.
    meaning: 'The server is not reached (port 3260), has no target for the name of this host, or exported it at another address (Cinder: `target_ip_address`). Rejected: the discovery needs CHAP, or the target does not list this host. No records: no discovery was run for it. No session: this host is not logged in.'
    now:
      - '`iscsiadm -m discovery -t sendtargets -p SERVER`; `nc -vz SERVER 3260`'
      - 'On the server: `tgtadm --mode target --op show` or `targetcli ls`: is the initiator name of this host allowed?'
      - '"No records found" or "No active sessions" just before an attachment that works is normal'
    prevent: The storage network on every compute host.
    source: 'open-iscsi: usr/iscsiadm.c, libopeniscsiusr'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Stderr: 'iscsiadm: no records found!'"
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Stderr: 'iscsiadm: No portal found.'"
      - '2026-11-21T12:03:04.123456789Z iscsiadm: connect to 10.0.0.1 timed out'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Discovery record [10.0.0.1,3260] not found!'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not perform SendTargets discovery: encountered connection failure'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Connection to Discovery Address 10.2.0.5 failed'
      - '2026-11-21 12:03:04.123 2201 ERROR nova.compute.manager [-] iscsiadm: No portals found'
    nearMisses:
      - '2026-11-21 12:03:04.123 2201 ERROR nova.compute.manager [-] iscsiadm: Login successful'

  - id: storage.target-gone
    severity: warning
    layer: storage
    title: The portal does not know the target
    pattern: '/login rejected: initiator error - target not found/'
    hints: [initiator error - target not found]
    says: the iSCSI server has no target of this name for this host
    symptom: The disk does not appear or stays dead.
    meaning: The target was deleted while this host kept its session or record, was not restored after a boot of the server, or is not open to this initiator.
    now:
      - '`iscsiadm -m discovery -t sendtargets -p SERVER` against `iscsiadm -m node`'
      - On the server `targetcli ls` or `tgtadm --mode target --op show`; for Cinder restart cinder-volume, which exports attached volumes again
    prevent: Let the server restore its targets at boot.
    source: 'open-iscsi: usr/initiator.c, usr/login.c; openstack/cinder: doc/source/admin/ts-cinder-config.rst'
    matches:
      - 'Nov 21 12:03:04 ctl1 iscsid[900]: conn 0 login rejected: initiator error - target not found (02/03)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 iscsid[900]: Connection1:0 to [target: iqn.2010-10.org.openstack:a] through [iface: default] is operational now'

  - id: storage.iscsi-login-failed
    severity: critical
    layer: storage
    title: A log-in to an iSCSI target fails
    pattern: '/iscsiadm: (?:initiator reported error \((?<code>4|5|8|11|19|24) - |cannot make connection to (?<peer>[\w.:-]+?):? )|Failed to login iSCSI target(?!.{0,400}(?:exit code 15\b|\(15 - ))|Login failed to authenticate with target|login (?:to \S{1,60} )?rejected: initiator failed authorization|login rejected: target error \(|Unable to login to iSCSI Target Portal/'
    hints:
      - Unable to login to iSCSI Target
      - 'login rejected: target error'
      - failed to authenticate with target
      - initiator failed authorization
      - Failed to login iSCSI target
      - 'iscsiadm: initiator'
      - 'iscsiadm: cannot make'
    says: iSCSI log-in fails at {peer}
    symptom: Disks of this target cannot be used on this host, unless another session or path works.
    meaning: '4, 8, 11: no connection (port 3260 is closed, the target is stopped or listens on another address, the MTU differs); 19: the target is unknown there; 5, target error: the log of the target says why; 24: wrong name of the initiator or wrong password. Authenticate, authorization: CHAP in iscsid.conf and on the target differ, or the target does not list this host.'
    now:
      - '`iscsiadm -m discovery -t sendtargets -p TARGET`'
      - '`cat /etc/iscsi/initiatorname.iscsi`: differs on every host? `systemctl restart iscsid` after a change'
    prevent: 'An initiator name of its own for each host: cloned images carry the same one.'
    source: 'open-iscsi: usr/iscsi_err.c'
    matches:
      - '2026-11-21 12:03:04.123 2201 ERROR nova.compute.manager FailedISCSITargetPortalLogin: Unable to login to iSCSI Target Portal'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: initiator reported error (11 - iSCSI PDU timed out)'
      - '2026-11-21T12:03:04.123456789Z iscsid: conn 0 login rejected: target error (03/01)'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: initiator reported error (5 - encountered iSCSI login failure)'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: discovery login to 10.2.0.5 rejected: initiator failed authorization'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to login iSCSI target iqn.2010-10.org.openstack:v1 on portal 192.0.2.5:3260 (exit code 8).
      - '2026-11-21 12:03:04.123 4711 WARNING os_brick.initiator.connectors.iscsi [None req-0f0f1e1e admin] Failed to login iSCSI target: iscsiadm: initiator reported error (24 - iSCSI login failed due to authorization failure)'
      - 'Nov 21 12:03:04 cmp2 iscsid[812]: iscsiadm: cannot make connection to 10.0.0.5: Connection refused'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not login to [iface: default, target: iqn.2026-11.example:a, portal: 192.0.2.5,3260].'
      - 2026-11-21T12:03:04.123456789Z Failed to login iSCSI target iqn.2026-11.example:a on portal 192.0.2.5:3260 (exit code 15).
      - '2026-11-21 12:03:04.123 4711 DEBUG os_brick [None req-0f0f1e1e admin] iscsiadm: No active sessions.'

  - id: storage.iscsi-portals-left
    severity: warning
    layer: storage
    vague: true
    title: iscsiadm has not made every log-in that was asked for
    pattern: '/iscsiadm: Could not (?:log into all portals|login to )/'
    hints: ['iscsiadm: Could not login to ', Could not log into all portals]
    says: iscsiadm has not made every log-in
    symptom: A disk or one of its paths may be missing.
    meaning: '"initiator reported error" says why. 4, 8: the portal is not reached (port 3260). 24: the target does not list this host, or CHAP differs. 19: the target is unknown there. 15: the session is there already, which is harmless.'
    now:
      - '`iscsiadm -m session` against `iscsiadm -m node`'
    prevent: Delete the records of targets that are gone.
    source: 'open-iscsi: usr/iscsiadm.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not login to [iface: default, target: iqn.2026-11.example:a, portal: 192.0.2.5,3260].'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: Could not log into all portals'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Login to [iface: default, target: iqn.2020-01.com.example:t1, portal: 10.0.0.5,3260] successful.'

  - id: storage.session-exists
    severity: info
    layer: storage
    title: The host is logged in to this iSCSI target already
    pattern: /session requested, but \d+ already present|initiator reported error \(15 - |Failed to login iSCSI target .{0,400}\(exit code 15\)/
    hints: ['reported error (15 - ', (exit code 15), 'session requested, but ']
    says: the host is logged in to this iSCSI target already
    symptom: The login ends with status 15.
    meaning: Nothing is wrong. A LUN that was added later shows after a rescan.
    now:
      - '`iscsiadm -m session --rescan`; `lsblk`. On a compute host leave that to Nova'
    prevent: Treat status 15 as success.
    source: 'open-iscsi: its messages'
    matches:
      - '2026-11-21T12:03:04.123456789Z iscsiadm: initiator reported error (15 - session exists)'
      - 2026-11-21T12:03:04.123456789Z Failed to login iSCSI target iqn.2026-11.example:a on portal 192.0.2.5:3260 (exit code 15).
      - '2026-11-21T12:03:04.123456789Z iscsiadm: default: 1 session requested, but 1 already present.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Login to [iface: default, target: iqn.2010-10.org.openstack:volume-3f, portal: 10.0.0.4,3260] successful.'

  - id: storage.session-in-use
    severity: warning
    layer: storage
    title: An iSCSI session or its record is still in use
    pattern: /but a session is using it\. Logout session|initiator reported error \(28 - |actively in use for mounted storage/
    hints: [actively in use for mounted, but a session is using it, 'reported error (28 - ']
    says: an iSCSI session or its record is still in use
    symptom: The record is not removed, or the log-out is refused.
    meaning: 'A record cannot be removed or replaced while its session is logged in. 28: a disk of the session is still mounted or held.'
    now:
      - '`iscsiadm -m session -P 3` names the disks; unmount them, then `iscsiadm -m node -T TARGET -u`'
    prevent: 'Unmount, log out, delete: in this order.'
    source: 'open-iscsi: usr/iscsiadm.c, usr/iscsi_err.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z iscsid: Session 3 is actively in use for mounted storage, and iscsid.safe_logout is configured.'
      - '2026-11-21T12:03:04.123456789Z iscsiadm: initiator reported error (28 - device or resource in use)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Logout of [sid: 1, target: iqn.2026-11.example:a, portal: 192.0.2.5,3260] successful.'

  - id: storage.iscsi-drops
    severity: warning
    layer: storage
    title: An iSCSI connection breaks again and again
    pattern: '/connection\d+:\d+: (?:ping timeout of \d+ secs expired|detected conn error \(\d+\))|Kernel reported iSCSI connection \d+:\d+ error/'
    hints: [': ping timeout of ', detected conn error, Kernel reported iSCSI connection]
    says: an iSCSI connection broke
    symptom: Disks of instances stall for seconds.
    meaning: '1020 every few seconds: two hosts have the same initiator name, as clones do, and throw each other out; or the target was deleted and the session was left. Ping timeout, 1011, 1022: the target is overloaded or away, or the network loses large packets (MTU).'
    now:
      - '`cat /etc/iscsi/initiatorname.iscsi` on all hosts; if two are equal, give one a new name from `iscsi-iname`, and restart iscsid while no volume is attached'
      - '`iscsiadm -m session`; with MTU 9000 `ping -M do -s 8972 TARGET`'
    prevent: Take the initiator name out of images from which hosts are cloned.
    source: https://github.com/rancher/os/issues/2446; https://github.com/open-iscsi/open-iscsi/issues/97
    matches:
      - '2026-11-21T12:03:04.123456+00:00 cmp1 kernel: connection1:0: detected conn error (1020)'
      - '2026-11-21T12:03:04.123456+00:00 cmp1 kernel: connection3:0: ping timeout of 5 secs expired, recv timeout 5, last rx 42, last ping 43, now 44'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z connection1:0 is operational after recovery (1 attempts)
