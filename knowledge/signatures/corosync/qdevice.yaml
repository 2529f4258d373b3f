# The quorum device of Corosync: corosync-qdevice and corosync-qnetd.

signatures:
  - id: corosync.no-arbiter
    severity: warning
    layer: cluster
    title: The cluster does not reach its arbiter (qnetd)
    pattern: '/Can''t connect to qnetd host(?:[^\n]{0,4}\(-?\d+\): (?<why>[^\n]{1,80}))?|qdevice(?:-net)?.{0,60}(?:[Cc]onnect timeout|algorithm result vote is (?<vote>NACK))|Server didn''t send echo reply message on time|^\s*(?:0x[\da-f]{8}|\d+) +\d+ +N?A,NV,N?MW \S|^State:\s+Connect failed/'
    hints:
      - Connect failed
      - connect to qnetd host
      - onnect timeout
      - result vote is NACK
      - echo reply message on time
      - A,NV,
    says: 'no vote from the arbiter: {why}{vote}'
    symptom: Nothing yet; when one host fails, the other stops too.
    meaning: 'corosync-qnetd is down, port 5403 is closed (firewalld on the arbiter), or the certificates of the two do not fit. NA: corosync-qdevice does not run on that member.'
    now:
      - 'On the arbiter: `corosync-qnetd-tool -l`; `systemctl status corosync-qnetd`'
      - 'From here: `nc -vz ARBITER 5403`; `corosync-qdevice-tool -s`'
    prevent: An alert on the number of votes, not only on hosts.
    source: 'corosync-qdevice: qdevices/qdevice-net-instance.c; corosync-qdevice(8); https://github.com/ClusterLabs/crmsh/issues/1780'
    matches:
      - 2026-11-21T12:03:04.123456789Z 0x00000001          1  NA,NV,NMW 10.0.0.1
      - '2026-11-21T12:03:04.123456789Z State:			Connect failed'
      - 2026-11-21T12:03:04.123456789Z          1          1   A,NV,NMW ctl1
      - "Nov 21 12:03:04 ctl1 corosync-qdevice[12]: Can't connect to qnetd host (-5986): Network address not available (in use?)"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z          1          1    A,V,NMW ctl1
      - 'Nov 21 12:03:04 ctl1 corosync-qdevice[12]: Connected to qnetd'

  - id: corosync.arbiter-drops-member
    severity: warning
    layer: cluster
    title: The arbiter hears nothing from a member
    pattern: /doesn't sent any message during/
    hints: [doesn't sent any message during]
    says: the arbiter hears nothing from a member
    symptom: That member loses the vote of the arbiter.
    meaning: The member is off or was paused, or the way to the arbiter loses packets or drops idle connections.
    now:
      - '`corosync-qnetd-tool -l` on the arbiter; `corosync-qdevice-tool -s` on that member'
    prevent: A way to the arbiter that does not share the fate of the cluster link.
    source: 'corosync-qdevice: qdevices/qnetd-client-dpd-timer.c'
    matches:
      - 2026-11-21T12:03:04.123456789Z Client ::ffff:192.0.2.1:40112 doesn't sent any message during 20000ms. Disconnecting
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Client ::ffff:192.0.2.1:40112 sent initial node list.

  - id: corosync.arbiter-refuses
    severity: warning
    layer: cluster
    title: The arbiter refuses a member
    pattern: /(?<why>differs from rest of cluster|duplicate of other node in cluster)\. Sending error reply|Client doesn't sent (?:valid certificate|certificate with valid CN)|Received server error (?<code>\d+)\. Disconnecting|This cluster's name \S{1,100} already exists on qnetd server/
    hints:
      - already exists on qnetd server
      - Sending error reply
      - "Client doesn't sent "
      - 'Received server error '
    programs: /corosync|qnetd|qdevice/
    says: corosync-qnetd refuses the member ({why}{code})
    symptom: The cluster has no third vote.
    meaning: Two clusters with one cluster_name use this arbiter, algorithm or tie_breaker differ between the members, or the certificate was made for another cluster_name.
    now:
      - '`corosync-qnetd-tool -l` and `journalctl -u corosync-qnetd` on the arbiter'
      - '`pcs quorum device remove`, and add it again. The arbiter has no vote in between: all members must be up'
    prevent: A name of its own for each cluster.
    source: 'corosync-qdevice: qdevices/qnetd-client-msg-received.c, qdevice-net-msg-received.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: cluster.init: This cluster''s name "hacluster" already exists on qnetd server!'
      - 'Mar  4 09:12:44 ctl2 corosync-qdevice[2210]: Received server error 18. Disconnecting from server'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync-qnetd[2210]: Client connected'

  - id: corosync.arbiter-daemon-stopped
    severity: warning
    layer: cluster
    title: corosync-qdevice or corosync-qnetd does not run on this host
    pattern: /Can't connect to (?<daemon>QDevice|qnetd) socket \(is Q\w{1,10} running\?\)/
    hints: [' socket (is Q']
    says: '{daemon} does not answer on this host'
    symptom: Without it the cluster has no third vote.
    meaning: 'It is not enabled, or ended at its start, mostly for missing certificates. Or this is the wrong host: corosync-qdevice runs on the members, corosync-qnetd on the arbiter. Permission denied: the command needs root.'
    now:
      - 'On a member: `systemctl enable --now corosync-qdevice`; `corosync-qdevice -f` prints why it ends'
      - 'On the arbiter: `systemctl status corosync-qnetd`'
    prevent: Enable both at boot.
    source: 'corosync-qdevice: qdevices/corosync-qdevice-tool.c, corosync-qnetd-tool.c; seen with corosync-qdevice 3.0.3'
    matches:
      - "2026-11-21T12:03:04.123456789Z corosync-qdevice-tool: Can't connect to QDevice socket (is QDevice running?): No such file or directory"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z State:			Connected'

  - id: corosync.arbiter-cannot-listen
    severity: warning
    layer: cluster
    title: corosync-qnetd cannot listen on its address
    pattern: '/NSS error \(-598[26]\): (?:Network address not available|Local Network address is in use)/'
    hints: [NSS error (-598]
    says: corosync-qnetd cannot listen on its address
    symptom: Its clusters have no third vote.
    meaning: 'The address behind `-l` in COROSYNC_QNETD_OPTIONS is not on this host, or not up yet. In use: another process has TCP 5403.'
    now:
      - '`ip -br addr; ss -ltnp sport = 5403`; correct /etc/default/corosync-qnetd or /etc/sysconfig/corosync-qnetd'
    prevent: Leave `-l` out.
    source: 'corosync-qdevice: qdevices/corosync-qnetd.c; seen with corosync-qdevice 3.0.3'
    instead: [ceph.monitor-disk]
    matches:
      - 'Dec 27 12:44:20 arbiter corosync-qnetd[9]: NSS error (-5986): Network address not available (in use?)'
    nearMisses:
      - 'Dec 27 12:44:20 arbiter corosync-qnetd[9]: QNetd ready to provide service'

  - id: corosync.arbiter-not-configured
    severity: warning
    layer: cluster
    title: corosync-qdevice is started, and corosync.conf has no device
    pattern: /Can't read quorum\.device\.model cmap key/
    hints: [quorum.device.model cmap key]
    says: corosync-qdevice finds no device in the running Corosync
    symptom: The unit fails; the cluster has no arbiter.
    meaning: The package starts the unit although no device was added yet; or the section `device` stands outside of `quorum`, or Corosync has not read it.
    now:
      - '`pcs quorum device add model net host=ARBITER algorithm=ffsplit`; without an arbiter: `systemctl disable corosync-qdevice`'
    prevent: Enable the unit only with a device.
    source: 'corosync-qdevice: qdevices/qdevice-instance.c'
    matches:
      - "Nov 21 12:03:04 ctl1 corosync-qdevice[812]: Can't read quorum.device.model cmap key."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z quorum.device.model (str) = net

  - id: corosync.arbiter-option-wrong
    severity: warning
    layer: cluster
    title: The quorum device has a missing or wrong option
    pattern: /Qdevice net daemon address is not defined|\(totem\.cluster_name\) has to be defined|Unknown decision algorithm|tie_breaker must be lowest|configuration without node list is not supported|Can't register votequorum device|Configured device model \S{1,40} is not supported/
    hints:
      - 'Configured device model '
      - Qdevice net daemon address is not defined
      - (totem.cluster_name) has to be defined
      - Unknown decision algorithm
      - tie_breaker must be lowest
      - configuration without node list is not supported
      - Can't register votequorum device
    says: the quorum device has a missing or wrong option
    symptom: 'corosync-qdevice does not start: the arbiter has no vote.'
    meaning: 'It needs `model: net`, `host` and `algorithm` (ffsplit or lms) in `quorum.device.net`, a `cluster_name` and a nodelist. Cannot register: Corosync has not read the section `device` yet, or switched it off for two_node or another option beside it.'
    now:
      - Correct corosync.conf on all members; `corosync-cfgtool -R; systemctl restart corosync-qdevice`
    prevent: Add it with `pcs quorum device add`.
    source: 'corosync-qdevice: qdevice-net-instance.c, qdevice-votequorum.c'
    matches:
      - 'Dec 27 12:55:01 ctl1 corosync-qdevice[9]: Configured device model disk is not supported.'
      - "Mar  4 09:12:44 ctl2 corosync[1810]: Can't register votequorum device. Error CS_ERR_ACCESS"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 corosync[1810]: Initializing votequorum'

  - id: corosync.arbiter-votes
    severity: warning
    layer: cluster
    title: The algorithm ffsplit does not fit the votes
    pattern: /50:50 split algorithm works only if/
    hints: [50:50 split algorithm works only if]
    says: ffsplit does not fit the votes
    symptom: 'corosync-qdevice ends: the cluster has no third vote.'
    meaning: 'ffsplit needs `votes: 1` written in `quorum.device`, and one vote for each node. Without the line the device has one vote less than there are nodes.'
    now:
      - 'Write `votes: 1` beside `model: net` on all members; `corosync-cfgtool -R; systemctl restart corosync-qdevice`'
    prevent: Add the device with `pcs quorum device add` or `crm cluster init qdevice`.
    source: 'corosync-qdevice: qdevices/qdevice-net-algo-ffsplit.c; seen with corosync-qdevice 3.0.3'
    audit: [PE30]
    matches:
      - 'Dec 27 12:55:01 ctl1 corosync-qdevice[9]: 50:50 split algorithm works only if quorum.device.votes configuration key is set to 1!'
    nearMisses:
      - 'Dec 27 12:55:01 ctl1 corosync-qdevice[9]: Initializing algorithm'

  - id: corosync.arbiter-no-certificates
    severity: warning
    layer: cluster
    title: The certificates of the quorum device are made in the wrong order
    pattern: /Certificate database doesn't exists\. Use \S{0,100}corosync-q/
    hints: [Certificate database doesn't exists]
    says: the certificate database of the quorum device is not there yet
    symptom: The command changes nothing.
    meaning: A member needs its database, made from the certificate of the arbiter, before it can ask for or import a certificate of its own.
    now:
      - 'On a member with SSH as root to all: `corosync-qdevice-net-certutil -Q -n CLUSTER ARBITER NODE1 NODE2` does all steps'
    prevent: Add the device with `pcs quorum device add` or `crm cluster init qdevice`.
    source: 'corosync-qdevice: qdevices/corosync-qdevice-net-certutil.sh; seen with corosync-qdevice 3.0.3'
    matches:
      - 2026-11-21T12:03:04.123456789Z Certificate database doesn't exists. Use /usr/sbin/corosync-qdevice-net-certutil -i to create it
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Certificate request stored in /etc/corosync/qdevice/net/nssdb/qdevice-net-node.crq

  - id: corosync.arbiter-certificates
    severity: warning
    layer: cluster
    title: The quorum device has no certificates, or not the right ones
    pattern: '/Can''t open NSS DB directory|Can''t init nss \(-?\d+\)|Unhandled error when reading from (?:client|server)\. Disconnecting.{0,20}\(-(?:12\d{3}|8\d{3})\): (?<why>[^\n]{1,80})/'
    hints: [Can't open NSS DB directory, Can't init nss, 'Unhandled error when reading from ']
    programs: /corosync|qnetd|qdevice/
    says: the certificates of the quorum device are not usable ({why})
    symptom: 'The arbiter gives no vote: the loss of one of two members stops the other.'
    meaning: 'The certificate store was never made, or an empty volume hides it: /etc/corosync/qnetd/nssdb on the arbiter, /etc/corosync/qdevice/net/nssdb on members. Or one side was set up anew, or the cluster was renamed.'
    now:
      - 'On the arbiter, when the store is missing: `corosync-qnetd-certutil -i`; it must belong to the user of corosync-qnetd'
      - 'Then `pcs quorum device remove` and `pcs quorum device add model net host=ARBITER algorithm=ffsplit`; restart corosync-qdevice on all members. The arbiter has no vote in between: all members must be up'
    prevent: Install corosync-qdevice on every member before the device is added.
    source: 'corosync-qdevice: qdevices/corosync-qnetd.c, qdevice-model-net.c; https://github.com/bcleonard/proxmox-qdevice/issues/2'
    matches:
      - "Nov 21 12:03:04 ctl1 corosync-qnetd[812]: Can't open NSS DB directory (2): No such file or directory"
      - "Nov 21 12:03:04 ctl1 corosync-qdevice[812]: Can't init nss (-8174): security library: bad database."
      - 'Nov 21 12:03:04 ctl1 corosync-qnetd[812]: Unhandled error when reading from client. Disconnecting client (-12271): SSL peer cannot verify your certificate.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 corosync-qnetd[812]: Unhandled error when reading from client. Disconnecting client (-5961): TCP connection reset by peer'
