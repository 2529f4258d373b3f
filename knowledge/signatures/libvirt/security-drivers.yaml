# File owners, AppArmor and SELinux between libvirt and QEMU.

signatures:
  - id: libvirt.no-security-driver
    severity: critical
    layer: service
    title: libvirt cannot use the protection that it is told to use
    pattern: /Security driver (?<driver>\w+) not enabled|Failed to initialize security drivers/
    hints: ['Security driver ', initialize security drivers]
    programs: /libvirt|virtqemud/
    says: libvirt cannot start its security driver {driver}
    symptom: No guest starts on this host.
    meaning: /etc/libvirt/qemu.conf names AppArmor or SELinux in security_driver, and it is not active, or this libvirt was built without it.
    now:
      - '`aa-status` or `getenforce`; AppArmor is off: `apparmor=1 security=apparmor` on the command line of the kernel, reboot'
      - 'Or remove security_driver from /etc/libvirt/qemu.conf: libvirt takes what there is; `systemctl restart libvirtd`'
    prevent: Leave security_driver unset.
    source: 'libvirt: src/security/security_driver.c; qemu.conf'
    matches:
      - 'Nov 21 12:03:04 ctl1 libvirtd[7]: unsupported configuration: Security driver apparmor not enabled'
    nearMisses:
      - "Nov 21 12:03:04 ctl1 libvirtd[7]: unsupported configuration: Security driver model 'selinux' is not available"

  - id: libvirt.security-model-differs
    severity: warning
    layer: service
    title: A guest asks for a security driver that this host does not have
    pattern: /Security driver model '(?<model>\w{1,12})' is not available|Unable to find security driver for (?:model|label) (?<other>\w{1,12})/
    hints: [Security driver model, find security driver for]
    says: this host has no {model}{other} for guests
    symptom: The guest does not start here, or cannot migrate here.
    meaning: It was started or defined where SELinux or AppArmor is on. Here that is off, or `security_driver` in qemu.conf differs.
    now:
      - '`virsh capabilities | grep -A1 secmodel` on both hosts; make them the same and restart libvirtd'
      - Or migrate cold; without Nova remove `seclabel` with `virsh edit NAME`
    prevent: The same security driver on all compute hosts.
    source: run with libvirt 11.3 and QEMU 10
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] unsupported configuration: Security driver model 'selinux' is not available"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Security driver model is apparmor

  - id: libvirt.profile-refused
    severity: warning
    layer: service
    title: AppArmor has no profile for an instance
    pattern: /cannot load AppArmor profile '(?<name>[^']+)'/
    hints: [cannot load AppArmor profile]
    says: libvirt cannot load the AppArmor profile {name}
    symptom: The instance does not start.
    meaning: 'Likely virt-aa-helper could not write it: a disk in an unusual directory or with a missing backing file, a damaged template, or AppArmor off in the kernel.'
    now:
      - '`journalctl -k | grep -i apparmor | tail`: which path'
      - Allow it in /etc/apparmor.d/local/usr.lib.libvirt.virt-aa-helper; `apparmor_parser -r /etc/apparmor.d/usr.lib.libvirt.virt-aa-helper`
      - 'libvirt in a container: `security_driver = "none"` in qemu.conf; instances are then no longer confined'
    prevent: Disks below /var/lib/nova/instances.
    source: 'libvirt: src/security/security_apparmor.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirtError: internal error: cannot load AppArmor profile 'libvirt-3f'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [req-0f0f1e1e admin] Took 3.5 seconds to spawn the instance on the hypervisor.

  - id: libvirt.user-unknown
    severity: warning
    layer: host
    title: libvirt is to run guests as a user that the host lacks
    pattern: /Failed to parse (?:user|group) '(?<name>[^']{1,40})'|Failed to find user record for uid '(?<id>\d{1,10})'/
    hints: [Failed to parse user ', Failed to parse group ', find user record for uid]
    says: libvirt knows no user or group {name}{id}
    symptom: libvirtd or its guests do not start.
    meaning: '`user` or `group` in qemu.conf, or `unix_sock_group` in libvirtd.conf, is of another distribution or release (qemu on RHEL, libvirt-qemu on Debian; the group libvirtd is now libvirt). Or ids were changed while libvirtd ran.'
    now:
      - "`grep -E '^(user|group)' /etc/libvirt/qemu.conf`; `getent passwd NAME; getent group NAME`: name one that exists, or make it; restart libvirtd"
    prevent: Fix the ids before the packages are installed.
    source: 'libvirt 9.0: its messages'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] invalid argument: Failed to parse user 'qemu'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Running as user 'qemu'

  - id: libvirt.qemu-not-run
    severity: warning
    layer: service
    title: libvirt may not start QEMU
    pattern: '/cannot execute binary (?<file>\/\S{1,120}): Permission denied/'
    hints: [cannot execute binary /]
    instead: [libvirt.binary-missing]
    says: '{file} may not be run'
    symptom: No guest starts on this host.
    meaning: 'SELinux or AppArmor forbids it: libvirt runs in a container, and the host enforces its own profile for libvirtd; or QEMU lies in an unusual place.'
    now:
      - '`ausearch -m avc -ts recent`; `journalctl -k | grep DENIED`'
      - 'Container: remove libvirt from the host, and its profile with `apparmor_parser -R /etc/apparmor.d/usr.sbin.libvirtd`; Kolla wants SELinux permissive'
    prevent: No libvirt on a host that runs it in a container.
    source: notes of operators on GitHub, with libvirt in a container
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] internal error: process exited while connecting to monitor: libvirt:  error : cannot execute binary /usr/libexec/qemu-kvm: Permission denied'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] bash: ./x: cannot execute binary file'

  - id: libvirt.file-denied
    severity: warning
    layer: service
    title: QEMU may not open a file of an instance
    pattern: '/(?:Could not open ''|Failed to open file “)(?<file>[^''”]+)[''”]: Permission denied|could not open disk image (?<image>\/\S{1,200}): Permission denied|could not open disk image \S{1,300}: Could not open file: Permission denied/'
    hints:
      - 'Could not open file: Permission'
      - could not open disk image
      - "': Permission denied"
      - 'Failed to open file '
    says: QEMU may not open {file}{image}
    symptom: The instance does not start.
    meaning: Owner or mode of the file or of a directory above it, AppArmor or SELinux, or an NFS export with root_squash.
    now:
      - '`namei -l FILE`; `dmesg | grep -i -e apparmor -e avc`'
      - Owner as of the files beside it; `user` and `group` in /etc/libvirt/qemu.conf the same on all hosts
      - The user of QEMU needs x on each directory above the file, which a home directory often lacks. After a move of `instances_path`, label it for SELinux like the old one
      - 'SELinux, outside /var/lib/libvirt/images: label the directory `virt_image_t`. AppArmor: allow the path in /etc/apparmor.d/local/abstractions/libvirt-qemu'
    prevent: The same numeric ids of nova and libvirt-qemu on all hosts that share storage.
    source: 'QEMU: https://gitlab.com/qemu-project/qemu, block.c; libvirt manual: QEMU driver, security'
    matches:
      - '2026-11-21T12:03:04.123456789Z qemu-kvm: -drive file=/srv/a.img: could not open disk image /srv/a.img: Could not open file: Permission denied'
      - "2026-11-21T12:03:04.123456Z qemu-system-x86_64: -blockdev {}: Could not open '/var/lib/nova/instances/a/disk': Permission denied"
      - '2026-11-21T12:03:04.123456789Z qemu-kvm: could not open disk image /var/lib/libvirt/images/a.img: Permission denied'
    nearMisses:
      - "2026-11-21T12:03:04.123456Z qemu-system-x86_64: -blockdev {}: Could not open '/var/lib/nova/instances/a/disk': No such file or directory"

  - id: libvirt.path-denied
    severity: warning
    layer: service
    title: The user of QEMU cannot reach a disk
    pattern: '/Cannot access (?:storage|backing) file ''(?<file>[^'']+)''[^\n]{0,300}?\(as uid:(?<uid>\d+), gid:\d+\): Permission denied|emulator may not have search permissions for the path|may not be accessible by the hypervisor\. You will need to grant/'
    hints: [may not be accessible by the hypervisor, may not have search permissions, '(as uid:']
    says: user {uid} may not reach {file}
    symptom: Instances do not start on this host.
    meaning: 'A directory on the way is closed to the user of QEMU, often /var/lib/nova, a new `instances_path`, or a home directory such as /root or /opt/stack. On NFS: the ids of nova and qemu differ between hosts.'
    now:
      - '`namei -l FILE`: each directory needs x for that user; `getent passwd UID`'
      - '`chmod o+x DIRECTORY`'
      - '`id nova` on all hosts that share it; `user` and `group` in /etc/libvirt/qemu.conf'
      - 'The modes are right: SELinux; `ausearch -m avc -ts recent`, and for NFS `setsebool -P virt_use_nfs on`'
    prevent: The same ids on all compute hosts.
    source: 'libvirt: src/storage_file/storage_source.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: Cannot access storage file '/var/lib/nova/instances/3f/disk' (as uid:64055, gid:108): Permission denied"
      - 2026-11-21T12:03:04.123456789Z The emulator may not have search permissions for the path '/home/a/b.iso'.
      - 2026-11-21T12:03:04.123456789Z WARNING  /home/a/x.iso may not be accessible by the hypervisor. You will need to grant the 'qemu' user search permissions
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: Cannot access storage file '/var/lib/nova/instances/3f/disk' (as uid:64055, gid:108): No such file or directory"

  - id: libvirt.owner-refused
    severity: warning
    layer: service
    title: libvirt cannot hand a file to the user of QEMU
    pattern: "/unable to set (?<what>user and group to|security context) '[^']+' on '(?<file>[^']+)': (?:Operation not (?:permitted|supported)|Permission denied|Invalid argument)/"
    hints: [unable to set user and group, unable to set security context]
    says: libvirt cannot set owner or label of {file}
    symptom: Instances do not start, or volumes are not attached.
    meaning: 'The file is on NFS that is exported with root_squash, or whose NFSv4 id mapping does not know the user. With SELinux: the boolean for NFS is off.'
    now:
      - '`findmnt -T FILE`; `exportfs -v` on the server'
      - Export with `no_root_squash` to the compute hosts only; or `dynamic_ownership = 0` in qemu.conf, with owners that fit
      - '`setsebool -P virt_use_nfs on`'
    prevent: The same ids on all hosts and on the file server.
    source: 'libvirt: src/security/security_dac.c, src/security/security_selinux.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [req-0f0f1e1e admin] libvirt.libvirtError: unable to set user and group to '107:107' on '/var/lib/nova/instances/3f/disk': Operation not permitted"
      - "2026-11-21T12:03:04.123456789Z error: unable to set security context 'system_u:object_r:svirt_image_t:s0' on '/mnt/ntfs/a.img': Operation not supported"
    nearMisses:
      - "2026-11-21 12:03:04.123+0000: 1204: error : virSecurityDACSetOwnershipInternal:680 : unable to set user and group to '0:0' on '/var/lib/nova/instances/3f/disk': No such file or directory"

  - id: libvirt.owner-not-remembered
    severity: warning
    layer: service
    title: libvirt cannot note the owner of a disk
    pattern: /Unable to (?:set|get|remove) XATTR trusted\.libvirt\S{1,60} on|Setting different (?:DAC user or group|SELinux label) on \S{1,300} which is already in use/
    hints: [XATTR trusted.libvirt, Setting different DAC, Setting different SELinux]
    says: libvirt fails at the attributes of a disk
    symptom: The guest does not start.
    meaning: 'libvirt keeps the former owner in attributes of the file. An unprivileged container may not write them. "Already in use": a crash left them behind, or another guest has the file.'
    now:
      - '`remember_owner = 0` in qemu.conf; restart libvirtd'
      - '`getfattr -d -m trusted.libvirt FILE`; if no guest uses it, `setfattr -x NAME FILE`'
    prevent: Run the container of libvirt privileged.
    source: 'libvirt 11.3: the text in its library'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Unable to set XATTR trusted.libvirt.security.dac on /var/lib/nova/instances/7d1e/disk: Operation not permitted'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] XATTRs on /x secdriver=dac are valid

  - id: libvirt.socket-denied
    severity: warning
    layer: service
    title: QEMU may not make a socket of its guest
    pattern: '/-chardev socket,[^\n]{0,300}path=(?<file>\/var\/lib\/libvirt\/[^,\s]{1,200})[^\n]{0,300}: Permission denied/'
    hints: [Failed to bind socket]
    says: QEMU may not open {file}
    symptom: Instances with a guest agent, or all, do not start.
    meaning: The directory belongs to another user than QEMU runs as, after `user` in qemu.conf was changed; or AppArmor does not know the path.
    now:
      - '`ls -ld /var/lib/libvirt/qemu` against `user` and `group` in qemu.conf; `journalctl -k | grep DENIED`'
    prevent: Leave the user of QEMU as the package set it.
    source: https://github.com/hyperhq/runv/issues/500
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] qemu-system-x86_64: -chardev socket,id=charchannel0,path=/var/lib/libvirt/qemu/org.qemu.guest_agent.0.instance-0000002a.sock,server,nowait: Failed to bind socket: Permission denied'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] -chardev socket,id=charchannel0,path=/var/lib/libvirt/qemu/a.sock,server

  - id: libvirt.device-not-allowed
    severity: warning
    layer: service
    title: QEMU may not open a device that was added by hand
    pattern: /Could not open '(?<path>\/dev\/input\/[^']{1,200})'/
    hints: [Could not open '/dev/input/]
    says: QEMU is kept from {path}
    symptom: The guest does not start.
    meaning: libvirt lets QEMU see only the devices that it knows of, and it does not read `qemu:commandline`.
    now:
      - Describe the device in XML, such as `<input type='evdev'>`
      - Or add its path to `cgroup_device_acl` in qemu.conf, keeping the default entries, allow it in AppArmor or SELinux, and restart libvirtd
    prevent: Prefer XML to added arguments.
    source: the messages of QEMU 10.0; qemu.conf of libvirt 11.3
    matches:
      - "2026-11-21T12:03:04.123456789Z qemu-system-x86_64: -object input-linux,id=k: Could not open '/dev/input/by-id/usb-kbd': Operation not permitted"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z input: QEMU USB Tablet as /devices/pci0000:00/input/input4'
