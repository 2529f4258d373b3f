# Mounting an NFS share.

signatures:
  - id: storage.share-refused
    severity: critical
    layer: storage
    title: A share cannot be mounted
    pattern: '/mount\.nfs4?: (?<why>access denied by server|Connection timed out|Connection refused|No route to host|Network is unreachable|Failed to resolve server|Protocol not supported|No such device|requested NFS version or transport protocol is not supported)(?: while mounting (?<share>\S+))?/'
    hints: [mount.nfs]
    says: 'NFS: {why} ({share})'
    symptom: What lies on the share cannot be used on this host.
    meaning: 'Access denied: this host or this path is not in /etc/exports, `exportfs -ra` did not run, or the host comes through NAT and the export lacks `insecure`. Timed out, refused, no route: the server is down, or a firewall closes TCP 2049. Not supported: the server lacks this version of NFS; no such device: the module nfs is missing here.'
    now:
      - '`showmount -e SERVER`; on the server: the host in /etc/exports, `exportfs -ra`'
      - '`nc -vz SERVER 2049`; `mount -t nfs -o vers=4.2 …`'
      - '`mount -v` shows the address that this host uses. With `fsid=0` in an export, paths of version 4 begin at that directory'
    prevent: All hosts of the role in the export.
    source: nfs(5), exports(5)
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: No route to host'
      - 'Nov 21 12:03:04 cmp1 mount[7]: mount.nfs: access denied by server while mounting nas1:/export'
    nearMisses:
      - 'Nov 21 12:03:04 cmp1 systemd[1]: Mounted /mnt.'

  - id: storage.no-nfs-client
    severity: warning
    layer: storage
    title: The client of NFS is not installed
    pattern: /you might need a \/sbin\/mount\.<type> helper|mount\.nfs is not installed|wrong fs type, bad option, bad superblock on [\w.-]{1,100}:\//
    hints: [you might need a /sbin/mount., mount.nfs is not installed, 'bad superblock on ']
    instead: [host.mount-refused]
    says: the program that mounts the share is missing
    symptom: The share is not mounted; volumes on it are neither made nor attached.
    meaning: mount.nfs is missing on this host or in this container. Compute hosts mount the share themselves and need it too. For CephFS it is mount.ceph.
    now:
      - Install nfs-common (Debian, Ubuntu) or nfs-utils (RHEL); for CephFS ceph-common
      - Restart the service that mounts it
    prevent: Install it on all hosts of cinder-volume, cinder-backup and nova-compute.
    source: 'util-linux: the messages in libmount; Cinder: cinder/volume/drivers/nfs.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z mount: /mnt: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.'
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] NfsException: mount.nfs is not installed'
      - '2026-11-21T12:03:04.123456789Z mount: wrong fs type, bad option, bad superblock on 10.2.0.5:/srv/volumes,'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount: /mnt: wrong fs type, bad option, bad superblock on /dev/sdb1, missing codepage'

  - id: storage.nfs-mount-call
    severity: warning
    layer: storage
    title: The kernel refuses to mount the NFS share
    pattern: '/mount\.nfs4?: mount system call failed/'
    hints: [': mount system call failed']
    says: the kernel refuses to mount the NFS share
    symptom: The share is not mounted.
    meaning: Client and server agree on no version or flavour of security, or a firewall lets the connection open and drops the rest.
    now:
      - '`mount -v`, and `dmesg`; try `-o vers=3` and `-o vers=4.1`; `rpcinfo -p SERVER`'
      - 'In a container: it may not mount NFS. Mount the share on the host and bind it in'
    prevent: Name the version in the options.
    source: messages of mount.nfs
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: mount system call failed'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z mount.nfs: trying text-based options 'vers=4.2,addr=10.0.0.4'"

  - id: storage.mount-option-refused
    severity: warning
    layer: storage
    title: NFS does not take an option or a port of the client
    pattern: '/mount\.nfs4?: (?:an incorrect mount option was specified|Operation not permitted)|refused mount request from \S{1,60} for [^\n]{1,300}: (?:illegal port|unmatched host|not exported|no export entry)/'
    hints:
      - an incorrect mount option
      - 'mount.nfs: Operation not'
      - 'mount.nfs4: Operation not'
      - refused mount request from
    says: the mount of a share is refused
    symptom: The share is not mounted.
    meaning: 'Incorrect option: a slip in `nfs_mount_options`, or a version that this kernel lacks. Not permitted, illegal port: NAT gives the client a port above 1023, and the export lacks `insecure`; or the container may not mount. Unmatched host, not exported: the address or path is not in /etc/exports.'
    now:
      - '`mount -v -t nfs -o OPTIONS SERVER:/PATH /mnt` by hand; options are parted by commas, without `-o` in cinder.conf'
      - 'On the server: `exportfs -v`; behind NAT add `insecure`, then `exportfs -ra`'
    prevent: Reach the server without NAT.
    source: 'nfs-utils of Debian 13: the messages in mount.nfs, exportfs and showmount; exports(5)'
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: an incorrect mount option was specified'
      - '2026-11-21T12:03:04.123456789Z mount.nfs: Operation not permitted'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z authenticated mount request from 10.2.0.9:812 for /srv/volumes (/srv/volumes)

  - id: storage.nfs-mount-not-root
    severity: warning
    layer: storage
    title: mount.nfs cannot apply the options of fstab
    pattern: '/mount\.nfs4?: failed to apply fstab options/'
    hints: [failed to apply fstab options]
    says: mount.nfs cannot apply the options of fstab
    symptom: The share is not mounted.
    meaning: Mostly the command is not run as root, and /etc/fstab has no line that lets users mount this share.
    now:
      - Run it with `sudo`, or give the line in /etc/fstab the option `user`
    prevent: Mount shares by fstab or a unit.
    source: 'nfs-utils 2.6: messages of mount.nfs; nfs(5)'
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: failed to apply fstab options'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: trying text-based options'

  - id: storage.nfs-source-form
    severity: warning
    layer: storage
    title: The NFS share is not written as HOST:/PATH
    pattern: /not in '?host:dir'? format|NFS URLs are not supported/
    hints: [host:dir, NFS URLs are not supported]
    says: the NFS share is not written as HOST:/PATH
    symptom: The share is not mounted.
    meaning: The colon is missing, or it is written as for Windows or as a URL. An IPv6 address needs brackets.
    now:
      - Write `SERVER:/PATH`, in fstab or in the file of `nfs_shares_config`
    prevent: Copy the path from `showmount -e SERVER`.
    source: messages of mount.nfs
    matches:
      - "2026-11-21T12:03:04.123456789Z mount.nfs: remote share not in 'host:dir' format"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z mount.nfs: trying text-based options 'vers=4.2,addr=10.0.0.4'"

  - id: storage.nfs-mount-point
    severity: warning
    layer: storage
    title: The directory to mount the share on is missing
    pattern: '/mount\.nfs4?: mount point (?<path>[\w./@:+-]{1,120}) (?:does not exist|is not a directory)/'
    hints: [': mount point ']
    instead: [host.mount-lacks-part]
    says: 'the directory to mount the share on is missing: {path}'
    symptom: The share is not mounted.
    meaning: mount does not make it; or share and directory have changed places.
    now:
      - '`mkdir -p DIRECTORY`; `mount -t nfs SERVER:/PATH DIRECTORY`'
    prevent: Make it together with the line in fstab.
    source: messages of mount.nfs
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: mount point /mnt/share does not exist'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: timeout set for Sat Nov 21 12:05:04 2026'

  - id: storage.share-path-unknown
    severity: warning
    layer: storage
    title: The NFS server does not know this path
    pattern: '/mount\.nfs4?: (?:mounting )?(?<share>\S{1,200}) failed, reason given by server: No such file|exportfs: Failed to stat (?<path>[^\s:]{1,200}): No such file/'
    hints: ['reason given by server: No such', 'exportfs: Failed to stat']
    says: the server does not have {share}{path}
    symptom: The share is not mounted.
    meaning: 'The directory is missing, is not in /etc/exports, or is not exported to this host. With `fsid=0` on an export, version 4 counts paths from that directory: mount `SERVER:/` or the part below it.'
    now:
      - 'On the server: `exportfs -v`; make the directory, mend /etc/exports, `exportfs -ra`'
    prevent: Leave out `fsid=0` unless paths are meant to be short.
    source: 'nfs-utils of Debian 13: the messages in mount.nfs, exportfs and showmount'
    matches:
      - '2026-11-21T12:03:04.123456789Z mount.nfs: mounting 10.2.0.5:/srv/volumes failed, reason given by server: No such file or directory'
      - '2026-11-21T12:03:04.123456789Z exportfs: Failed to stat /srv/volumes: No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z exporting 10.2.0.0/24:/srv/volumes
