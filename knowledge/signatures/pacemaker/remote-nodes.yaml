# Pacemaker Remote and bundles.

signatures:
  - id: pacemaker.remote-lost
    severity: warning
    layer: cluster
    title: Pacemaker lost a remote host
    pattern: /Remote connection to (?<peer>\S+) unexpectedly dropped|Pacemaker Remote connection to (?<other>\S+?):\d+ failed|Remote executor did not respond/
    hints: [Remote executor did not respond, 'Remote connection to ']
    says: Pacemaker lost remote host {peer}{other}
    symptom: The compute host is fenced and its instances start elsewhere.
    meaning: 'pacemaker_remote does not answer on TCP 3121: host, network, or the service itself.'
    now:
      - '`nc -vz HOST 3121`; `systemctl status pacemaker_remote` there'
      - Keys equal? `sha256sum /etc/pacemaker/authkey`
    prevent: reconnect_interval, so that it comes back after fencing.
    source: 'Pacemaker: daemons/controld/controld_execd.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Result of monitor operation for cmp1 on ctl1: Timed Out after 30s (Remote executor did not respond)'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[99]: error: Remote connection to cmp1 unexpectedly dropped during monitor'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[99]: notice: Remote connection to cmp1 established'

  - id: pacemaker.remote-not-connected
    severity: warning
    layer: cluster
    title: A remote node has no connection from the cluster
    pattern: /because not connected to cluster|remote-node not connected to cluster|No cluster connection to Pacemaker Remote node|No lrmd connection detected to remote node|Remote client authentication timed out/
    hints:
      - because not connected to cluster
      - remote-node not connected to cluster
      - No cluster connection to Pacemaker Remote node
      - No lrmd connection detected to remote node
      - Remote client authentication timed out
    says: a remote node has no connection from the cluster
    symptom: Tools fail on the remote node, and it runs no resources.
    meaning: 'The cluster connects to the remote node, not the other way round. Its resource ocf:pacemaker:remote is missing, stopped or has failed: TCP 3121 is closed, or /etc/pacemaker/authkey differs.'
    now:
      - 'On a member: `pcs status --full; nc -vz HOST 3121`; compare `sha256sum /etc/pacemaker/authkey`'
      - '`pcs resource cleanup NODE`'
    prevent: Add remote nodes with `pcs cluster node add-remote`; set `reconnect_interval`.
    source: 'Pacemaker: daemons/execd, tools/crm_mon.c, crm_resource.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: warning: Cannot proxy IPC connection from uid 0 gid 0 to cib_ro because not connected to cluster'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: notice: Remote client connection accepted'

  - id: pacemaker.remote-key
    severity: warning
    layer: cluster
    title: The key of Pacemaker Remote is missing or differs
    pattern: /Could not read Pacemaker Remote key from (?!\S+ \(using)|No valid (?:lrmd r|Pacemaker R)emote key found at \S+$|TLS handshake with (?:remote client|Pacemaker Remote) failed|Disconnecting after TLS handshake with (?:Pacemaker Remote server|remote LRMD) (?<peer>\S+)|Remote lrmd tls handshake failed/
    hints:
      - No valid Pacemaker Remote key
      - Remote lrmd tls handshake
      - Could not read Pacemaker Remote key
      - No valid lrmd remote key
      - TLS handshake with remote
      - TLS handshake with Pacemaker Remote
    says: no TLS with a remote node ({peer})
    symptom: A compute host stays offline in the cluster; Masakari does not watch it.
    meaning: /etc/pacemaker/authkey is missing, differs between controller and remote node, or is not readable for hacluster. A port scan of 3121 also leaves the line about the handshake.
    now:
      - '`sha256sum /etc/pacemaker/authkey; ls -ld /etc/pacemaker /etc/pacemaker/authkey` on both sides'
      - Copy the key of the controllers; `chgrp -R haclient /etc/pacemaker; chmod 640 /etc/pacemaker/authkey; systemctl restart pacemaker_remote`
      - <<pacemaker.cleanup>>
    prevent: Deploy one key to all members and remote nodes.
    source: 'Pacemaker: lib/lrmd/lrmd_client.c, lib/common/remote.c; lrmd/tls_backend.c in 1.1'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: No valid Pacemaker Remote key found at /etc/pacemaker/authkey'
      - '2026-11-21T12:03:04.123456789Z error: lrmd_remote_client_msg: Remote lrmd tls handshake failed (-24)'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: warning: Disconnecting after TLS handshake with Pacemaker Remote server cmp1:3121 failed'
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: warning: Could not read Pacemaker Remote key from default location /etc/pacemaker/authkey (or fallback location /etc/corosync/authkey): No such file or directory'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-controld[98]: warning: Could not read Pacemaker Remote key from /etc/key (using default location /etc/pacemaker/authkey instead): No such file or directory'

  - id: pacemaker.remote-release
    severity: warning
    layer: cluster
    title: A remote node speaks another protocol
    pattern: /[Pp]rotocol version mismatch between client/
    hints: [rotocol version mismatch between client]
    programs: /pacemaker|crmd|lrmd/
    says: Pacemaker and its remote node do not fit
    symptom: The remote node or bundle stays offline.
    meaning: One side was upgraded, or the container has another release than its host.
    now:
      - '`pacemakerd --version` on the members, `pacemaker-remoted --version` there'
    prevent: Upgrade the members first, then the remote nodes.
    source: 'Pacemaker: lib/lrmd/lrmd_client.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-controld[2210]:  error: Executor protocol version mismatch between client (1.1) and server (1.2)'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-controld[2210]:  notice: Result of start operation for cmp1 on ctl1: ok'

  - id: pacemaker.remote-beside-cluster
    severity: critical
    layer: cluster
    title: A daemon of Pacemaker cannot open its socket
    pattern: /[Vv]erify pacemaker and pacemaker_remote are not both enabled/
    hints: [erify pacemaker and pacemaker_remote are not both enabled]
    says: a daemon of Pacemaker cannot open its socket
    symptom: The cluster does not run on this host.
    meaning: 'A host is either a full member or a remote node: pacemaker_remote and Pacemaker on one host want the same sockets. Or a daemon of an earlier start is still there, or one in a container that shares the network of the host.'
    now:
      - '`ps -ef | grep pacemaker` shows what runs already'
      - 'On a remote node: `systemctl disable --now pacemaker corosync`; on a member: `systemctl disable --now pacemaker_remote`. What runs under the stopped one is stopped or moved'
    prevent: Install only one of the two.
    source: 'Pacemaker: daemons/execd/remoted_proxy.c'
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemaker-attrd[58]: crit: Exiting fatally because unable to serve pacemaker-attrd IPC (verify pacemaker and pacemaker_remote are not both enabled)'
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: warning: Verify pacemaker and pacemaker_remote are not both enabled'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: notice: Pacemaker remote executor successfully started'

  - id: pcs.remote-by-resource
    severity: warning
    layer: cluster
    title: A remote node is made or removed as a plain resource
    pattern: /this command is not sufficient for creating a remote connection|this command is not sufficient for creating a guest node|this command is not sufficient for removing a/
    hints:
      - this command is not sufficient for creating a remote connection
      - this command is not sufficient for creating a guest node
      - this command is not sufficient for removing a
    says: a remote node is made or removed as a plain resource
    symptom: The command changes nothing.
    meaning: The resource alone neither copies /etc/pacemaker/authkey nor starts pacemaker_remote.
    now:
      - '`pcs host auth NODE`, then `pcs cluster node add-remote NODE` (or `add-guest`, `remove-remote`)'
    prevent: '`pcs config` before a change.'
    source: 'pcs: common/reports/messages.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: this command is not sufficient for creating a remote connection, use 'pcs cluster node add-remote', use --force to override"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z remote connection is made

  - id: pacemaker.bundle-unreachable
    severity: warning
    layer: cluster
    title: A bundle has no way for the cluster to reach its resource
    pattern: /without either ip-range-start or control-port|will not be accessible by the cluster inside bundle|requires 'replicas-per-host=1'/
    hints:
      - without either ip-range-start or control-port
      - will not be accessible by the cluster inside bundle
      - requires 'replicas-per-host=1'
    says: a bundle has no way for the cluster to reach its resource
    symptom: Resources do not run, or not where and how it was meant.
    meaning: A resource in a bundle is run by pacemaker-remoted in the container. That needs an address of its own, or a port on the host with one replica for each host.
    now:
      - '`pcs resource bundle update BUNDLE network control-port=3122`, with a port that no other bundle has'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker: lib/pengine/bundle.c; pcs: common/reports/messages.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: error: Cannot control db inside db-bundle without either ip-range-start or control-port'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: db-bundle has control-port 3123'

  - id: pacemaker.bundle-failed
    severity: critical
    layer: cluster
    title: The container of a resource or bundle does not start
    pattern: '/(?:^|ERROR: |reason:|reason=''|'' \()(?:failed to pull image (?<image>[\w./:@-]{1,200})|Newly created (?:\w+ )?container exited after start|(?:docker|podman) failed to launch container)/'
    hints: ['failed to pull image ', container exited after start, ' failed to launch container']
    says: the container of a resource does not start ({image})
    symptom: The service in the container is missing on this member.
    meaning: 'The image is not on this host: the local tag (pcmklatest) was removed by a clean-up or never set after an update. Exited: the program in it ends at once, mostly for its configuration or a missing mount.'
    now:
      - '`podman images`; tag the right image again: `podman tag IMAGE NAME:pcmklatest`'
      - '`podman logs CONTAINER`; then `pcs resource cleanup BUNDLE`'
    prevent: Do not prune images on members while a bundle is stopped.
    source: 'resource-agents: heartbeat/podman, heartbeat/docker'
    matches:
      - 'Nov 21 12:03:04 ctl1 podman(proxy-bundle-podman-0)[812]: ERROR: failed to pull image registry.example/haproxy:pcmklatest'
      - 'Nov 21 12:03:04 ctl1 docker(proxy-bundle-docker-0)[812]: ERROR: Newly created docker container exited after start'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 podman(proxy-bundle-podman-0)[812]: NOTICE: Beginning pull of image, registry.example/haproxy:1'
