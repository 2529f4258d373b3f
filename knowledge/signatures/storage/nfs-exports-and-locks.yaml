# The NFS server, its exports, file handles, owners and locks.

signatures:
  - id: storage.nfs-service-missing
    severity: warning
    layer: storage
    title: A part of NFS does not run
    pattern: '/rpc\.statd is not running but is required|(?:clnt_create|mount\.nfs4?|mount clntudp_create): RPC: (?:Program not registered|Port mapper failure|Unable to receive)/'
    hints:
      - rpc.statd is not running
      - 'RPC: Program not registered'
      - 'RPC: Port mapper failure'
      - 'RPC: Unable to receive'
    says: a service of NFS does not answer
    symptom: '`mount` or `showmount` fails.'
    meaning: 'statd: version 3 needs rpcbind and rpc-statd on the client; a container has neither. Not registered: nfs-server does not run on the server, or it speaks version 4 only, which `showmount` cannot ask. Port mapper, unable to receive: rpcbind does not run on the server, or a firewall closes port 111 or that of mountd.'
    now:
      - 'Client: `systemctl start rpcbind rpc-statd`, or mount with `vers=4.1`, which needs only TCP 2049'
      - 'Server: `systemctl status nfs-server`; `rpcinfo -p SERVER`; with firewalld open the services nfs, rpc-bind and mountd'
    prevent: Use version 4; do not take `nolock` for disks of instances.
    source: 'nfs-utils of Debian 13: the messages in mount.nfs, exportfs and showmount'
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: rpc.statd is not running but is required for remote locking.'
      - '2026-11-21T12:03:04.123456789Z clnt_create: RPC: Program not registered'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Started rpc-statd.service - NFS status monitor for NFSv2/3 locking.

  - id: storage.nfsd-no-socket
    severity: warning
    layer: storage
    title: The NFS server cannot start its threads
    pattern: /unable to set any sockets for nfsd|Unable to access \/proc\/fs\/nfsd/
    hints: [unable to set any sockets for nfsd, Unable to access /proc/fs/nfsd]
    says: the NFS server cannot start its threads
    symptom: nfs-server does not start.
    meaning: rpcbind does not run, another server such as Ganesha has port 2049, or the module nfsd is missing, as in a container.
    now:
      - "`systemctl status rpcbind proc-fs-nfsd.mount`; `ss -ltnp 'sport = :2049'`; `modprobe nfsd` on the host"
    prevent: One NFS server on a host.
    source: messages of rpc.nfsd
    matches:
      - '2026-11-21T12:03:04.123456789Z rpc.nfsd: unable to set any sockets for nfsd'
      - '2026-11-21T12:03:04.123456789Z rpc.nfsd: Unable to access /proc/fs/nfsd errno 2 (No such file or directory).'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: NFSD: Using nfsdcld client tracking operations.'

  - id: storage.export-refused
    severity: warning
    layer: storage
    title: A line of /etc/exports is not taken as it was meant
    pattern: '/exportfs: (?:\S{1,200} (?:does not support NFS export|requires fsid= for NFS export)|No host name given with|\S{1,200}:\d+: (?:unknown keyword|syntax error))/'
    hints: ['exportfs: ']
    says: exportfs objects to a line
    symptom: Clients are refused, or may only read.
    meaning: 'No host name: a blank stands before the `(`, so the options count for all hosts and the named one may only read. Unknown keyword, syntax error: a misspelt option, or a blank in the list. No support, fsid: the directory lies on overlayfs, FUSE, tmpfs or another network file system.'
    now:
      - Write `/PATH 10.0.0.0/24(rw,sync,no_subtree_check)`; then `exportfs -ra`
      - Export a directory of a local disk, or add `fsid=N` with a number of its own
    prevent: Read `exportfs -v` after each change.
    source: 'nfs-utils of Debian 13: the messages in mount.nfs, exportfs and showmount'
    matches:
      - '2026-11-21T12:03:04.123456789Z exportfs: /srv/volumes requires fsid= for NFS export'
      - '2026-11-21T12:03:04.123456789Z exportfs: No host name given with /srv/volumes (rw,sync), suggest *(rw,sync) to avoid warning'
      - '2026-11-21T12:03:04.123456789Z exportfs: /etc/exports:3: unknown keyword "no_root_sqash"'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z exportfs: /etc/exports [1]: Neither ''subtree_check'' or ''no_subtree_check'' specified for export "*:/srv".'

  - id: storage.export-not-mounted
    severity: warning
    layer: storage
    title: The file system of an export is not mounted on the server
    pattern: '/request to export an unmounted filesystem|Cannot export path ''\S{1,200}'': not a mountpoint/'
    hints: [request to export an unmounted filesystem, Cannot export path ']
    says: the file system of an export is not mounted on the server
    symptom: Clients are refused.
    meaning: The export has the option `mountpoint`, which keeps clients from writing into the empty directory.
    now:
      - Mount it on the server, then `exportfs -ra`
    prevent: Start nfs-server after its mounts.
    source: messages of rpc.mountd
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 rpc.mountd[812]: request to export an unmounted filesystem: /srv/a'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 rpc.mountd[812]: authenticated mount request from 10.0.0.9:812 for /srv/a (/srv/a)'

  - id: storage.stale-handle
    severity: warning
    layer: storage
    title: What was mounted is no longer there on the NFS server
    pattern: /\bStale (?:NFS )?file handle/
    hints: [Stale file handle, Stale NFS file handle]
    says: a file or share of NFS is stale
    symptom: Volumes, images or disks on the share cannot be read.
    meaning: 'The exported directory was deleted, made anew or no longer exported; or another server took over with another `fsid`. For one file: another host has deleted it.'
    now:
      - 'On the server: `exportfs -v`; is the file system below the export mounted?'
      - On the client stop what uses it, `umount -f DIRECTORY`, and restart the service; instances with disks there need a hard reboot
    prevent: Give an export the same `fsid=` on all servers that may serve it.
    source: 'errno ESTALE; exports(5): fsid'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] OSError: [Errno 116] Stale file handle: '/var/lib/cinder/mnt/3f'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Removing stale base file /var/lib/nova/instances/_base/3f

  - id: storage.nfs-owner-nobody
    severity: warning
    layer: storage
    title: Client and server of NFS 4 have different domains
    pattern: /does not map into domain/
    hints: [does not map into domain]
    says: client and server of NFS 4 have different domains
    symptom: Files belong to nobody, and chown fails with "Invalid argument".
    meaning: Owners travel as NAME@DOMAIN, and the domains differ.
    now:
      - The same `Domain` in /etc/idmapd.conf on both sides; `nfsidmap -c` on the client, and mount again
      - 'With the same domain, the user must exist on both sides: `getent passwd NAME`'
    prevent: One domain, and the same numbers for nova and cinder everywhere.
    source: messages of nsswitch.so
    matches:
      - "2026-11-21T12:03:04.123456+00:00 ctl1 nfsidmap[812]: nss_getpwnam: name 'cinder@lab' does not map into domain 'localdomain'"
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 nfsidmap[812]: key: 0x3f type: uid value: cinder@lab timeout 600'

  - id: storage.nfs-client-name-twice
    severity: warning
    layer: storage
    title: Two NFS clients have one name
    pattern: /reports our clientid is in use/
    hints: [reports our clientid is in use]
    says: two NFS clients have one name
    symptom: Mounts fail, or the clients take each other's locks.
    meaning: Version 4 knows a client by its host name, and clones or containers share it.
    now:
      - Give each host a name of its own, or set `nfs4_unique_id` of the module nfs; mount again
    prevent: Unique host names.
    source: 'Linux 6.1: messages of nfsv4.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: NFS: Server nas1 reports our clientid is in use'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: NFS: Registering the id_resolver key type'

  - id: storage.nfs-locks
    severity: warning
    layer: storage
    title: Locks on an NFS share fail
    pattern: '/lockd: cannot monitor/'
    hints: ['lockd: cannot monitor']
    says: locks on an NFS share fail
    symptom: Instances do not start ("No locks available").
    meaning: With version 3 rpc.statd does not run, or its ports are closed.
    now:
      - 'Version 3: `systemctl start rpc-statd` on both; `rpcinfo -p SERVER`'
    prevent: Version 4.1 or later.
    source: 'Linux 6.1: messages of lockd.ko'
    matches:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: lockd: cannot monitor nas1'
    nearMisses:
      - '2026-11-21T12:03:04.123456+00:00 ctl1 kernel: NFSD: starting 90-second grace period (net f0000000)'

  - id: storage.nfs-locks-fail
    severity: warning
    layer: storage
    title: Locks on an NFS share fail or are lost
    pattern: '/lockd: (?:server \S{1,100} not responding|cannot monitor )|Lock reclaim failed/'
    hints: ['lockd: server ', 'lockd: cannot monitor', Lock reclaim failed]
    says: locks on an NFS share fail or are lost
    symptom: Programs that lock files, as QEMU does, hang or get errors.
    meaning: 'lockd (version 3): the server is away, a firewall closes the ports of lockd and statd in either direction, or rpc-statd does not run. Reclaim (version 4): the server restarted or failed over without its state, or this host was cut off for longer than the lease.'
    now:
      - 'Version 3: `rpcinfo -p SERVER` must list nlockmgr and status; `systemctl status rpc-statd` on both sides'
      - After a lost lock restart the program that held it
    prevent: Version 4.1 or later; a clustered server keeps /var/lib/nfs on the shared disk.
    source: 'Linux: fs/lockd, fs/nfs/nfs4state.c; nfs(5)'
    matches:
      - '2026-11-21T12:03:04.123456789Z lockd: cannot monitor nas1'
      - '2026-11-21T12:03:04.123456789Z lockd: server 192.0.2.5 not responding, still trying'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z lockd: server 192.0.2.5 OK'
