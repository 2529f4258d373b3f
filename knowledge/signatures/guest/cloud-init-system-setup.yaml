# Users, passwords, keys, host name, time zone and disks that cloud-init sets up.

signatures:
  - id: guest.user-not-made
    severity: warning
    layer: service
    title: cloud-init cannot make a user
    pattern: '/\[WARNING\]: Failed to create user (?<user>\S{1,200})/'
    hints: ['[WARNING]: Failed to create user']
    says: the user {user} is not made
    symptom: Nobody can log in as that user.
    meaning: useradd failed. Mostly a group has that name already, such as admin on Ubuntu; or the uid is taken.
    now:
      - 'Take another name, or name the group: `primary_group: admin`. The words of useradd are in /var/log/cloud-init.log'
    prevent: Keep `- default` first in `users`, as a way in.
    source: 'cloud-init: cloudinit/distros/__init__.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed to create user admin'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z __init__.py[DEBUG]: Adding user admin'

  - id: guest.password-for-nobody
    severity: warning
    layer: service
    title: cloud-init has a password and no user for it
    pattern: /No default or defined user to change password for/
    hints: [No default or defined user to change password for]
    says: there is no default user for the password
    symptom: The password does not work.
    meaning: '`password:` is for the default user, and a list `users:` without `- default` removes that user.'
    now:
      - 'Add `- default` to `users`, or give that user `hashed_passwd` and `lock_passwd: false`'
    prevent: Log in with keys.
    source: 'cloud-init: cloudinit/config/cc_set_passwords.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z cc_set_passwords.py[WARNING]: No default or defined user to change password for.'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z cc_set_passwords.py[DEBUG]: Changing password for ['debian']"

  - id: guest.password-refused
    severity: warning
    layer: service
    title: cloud-init cannot set a password
    pattern: /Failed to set passwords with chpasswd|Not unlocking password for user/
    hints: [Failed to set passwords with chpasswd, Not unlocking password for user]
    says: a password of the user data is not set
    symptom: The log-in on the console fails.
    meaning: 'The user does not exist, the list has a space behind the colon, or PAM refuses the password. `lock_passwd: false` without any password unlocks nothing.'
    now:
      - 'Write `chpasswd: {users: [{name: USER, password: …, type: text}]}` for a user of the image or of `users`; /var/log/cloud-init.log has the words of chpasswd'
    prevent: Log in with keys.
    source: 'cloud-init: cloudinit/config/cc_set_passwords.py, cloudinit/distros/__init__.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed to set passwords with chpasswd for ['ann']"
      - 2026-11-21T12:03:04.123456789Z Not unlocking password for user ann.
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z cc_set_passwords.py[DEBUG]: Changing password for ['debian']"

  - id: guest.no-key
    severity: info
    layer: service
    title: An instance was given no key for ssh
    pattern: /no authorized (?:SSH|ssh) keys fingerprints found for user (?<user>[\w-]{1,40})/
    hints: [keys fingerprints found for user]
    says: cloud-init has no key for {user}
    symptom: ssh says "Permission denied (publickey)".
    meaning: The instance was made without `--key-name`, or the metadata service did not answer. Cloud images have no password.
    now:
      - '`openstack server show ID -c key_name`; none: make it anew with `--key-name KEY`'
      - 'It has one: look for 169.254.169.254 in `openstack console log show ID`, or use `--config-drive true`'
    prevent: Name a key pair for each instance.
    source: 'cloud-init: config/cc_ssh_authkey_fingerprints.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ci-info: no authorized SSH keys fingerprints found for user debian.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ci-info: Authorized keys from /home/debian/.ssh/authorized_keys for user debian'

  - id: guest.other-user
    severity: info
    layer: service
    title: The image lets another user in
    pattern: /Please login as the user \\?"(?<user>[\w-]{1,40})\\?" rather than/
    hints: [Please login as the user]
    says: the image wants the user {user}
    symptom: ssh ends after ten seconds.
    meaning: cloud-init gives the key to the default user of the image, and shuts root out.
    now:
      - '`ssh USER@ADDRESS` with the user that is named, then `sudo -i`'
    prevent: Note the user in the property `os_admin_user` of the image.
    source: 'cloud-init: ssh_util.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Please login as the user "rocky" rather than the user "root".
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Please login with your password

  - id: guest.name-not-set
    severity: warning
    layer: service
    title: cloud-init cannot set the host name
    pattern: /Failed to set the hostname to/
    hints: [Failed to set the hostname to]
    says: the host name is not set
    symptom: The instance is called localhost, or as its image was.
    meaning: 'hostnamectl failed: D-Bus is not up so early, SELinux refuses it, or the name is longer than 64 characters.'
    now:
      - '`hostnamectl` in the instance: a later stage often has set it. Else shorten the name, or update cloud-init and the SELinux policy in the image'
    prevent: Keep names of instances short and plain.
    source: 'cloud-init: cloudinit/config/cc_set_hostname.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed to set the hostname to web.novalocal (web)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z cc_set_hostname.py[DEBUG]: Setting the hostname to web.novalocal (web)'

  - id: guest.zone-unknown
    severity: warning
    layer: service
    title: The time zone in the user data is not known
    pattern: /Invalid timezone (?<zone>\S{1,200}), no file found at/
    hints: [', no file found at']
    says: there is no time zone {zone}
    symptom: The guest stays on UTC, and cloud-init reports an error.
    meaning: The name is misspelt, or the image lacks tzdata.
    now:
      - Take it from `timedatectl list-timezones`
    prevent: Leave servers on UTC.
    source: 'cloud-init: cloudinit/distros/__init__.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Invalid timezone Europe/Berln, no file found at /usr/share/zoneinfo/Europe/Berln
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Time zone: Etc/UTC'

  - id: guest.root-not-grown
    severity: warning
    layer: service
    title: The root partition of a guest does not grow
    pattern: '/\[WARNING\]: Failed: growpart|\[WARNING\]: Failed growpart --dry-run/'
    hints: ['[WARNING]: Failed: growpart', '[WARNING]: Failed growpart --dry-run']
    says: growpart does not enlarge the partition
    symptom: The file system has the size of the image, not that of the disk.
    meaning: The image lacks growpart or gdisk, or its root is on LVM or is not the last partition. A full disk also stops growpart, which needs room in /tmp.
    now:
      - '`lsblk`; install cloud-guest-utils (RHEL: cloud-utils-growpart) and gdisk'
      - 'After a snapshot: `growpart /dev/vda N`, then `resize2fs` or `xfs_growfs`; on LVM `pvresize` and `lvextend -r`'
    prevent: Build images with a plain root partition at the end.
    source: 'cloud-init: cloudinit/config/cc_growpart.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed: growpart /dev/vda 1'
      - '2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed growpart --dry-run for (/dev/vda, 1)'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z cc_growpart.py[DEBUG]: '/' NOCHANGE: no change necessary (/dev/vda, 1)"

  - id: guest.disk-not-prepared
    severity: warning
    layer: service
    title: cloud-init cannot format or grow a file system
    pattern: /Failed during filesystem operation|Failed to resize filesystem \(cmd=/
    hints: [Failed during filesystem operation, Failed to resize filesystem (cmd=]
    says: a file system is not made or grown
    symptom: A mount is missing, or the root is small.
    meaning: The volume is attached only after the first boot, or has another name in the guest. Or the image lacks the tools for this file system.
    now:
      - '`lsblk`; attach the volume when the instance is made, and name it by /dev/disk/by-id; install e2fsprogs or xfsprogs in the image'
    prevent: 'Leave `overwrite` off: names of disks can change.'
    source: 'cloud-init: cloudinit/config/cc_disk_setup.py, cc_resizefs.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed during filesystem operation'
      - "2026-11-21T12:03:04.123456789Z util.py[WARNING]: Failed to resize filesystem (cmd=('resize2fs', '/dev/vda1'))"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z util.py[DEBUG]: Resizing took 0.1 seconds'
