# lvm.conf, udev and the device mapper as LVM needs them.

signatures:
  - id: storage.lvm-file-refused
    severity: warning
    layer: storage
    title: lvm.conf cannot be read
    pattern: /Invalid filter pattern|Failed to create (?:global )?regex device filter|Invalid separator at end of regex|Failed to load config file \S{0,100}lvm(?:local)?\.conf|^\s{0,4}Parse error at byte \d+ \(line \d+\)|^\s{0,4}(?:Parse error in regex|Couldn't parse regex)$/
    hints:
      - Parse error in regex
      - Couldn't parse regex
      - 'Parse error at byte '
      - Invalid filter pattern
      - regex device filter
      - Invalid separator at end
      - Failed to load config file
    says: LVM refuses its configuration
    symptom: All commands of LVM fail; the back end of Cinder is down.
    meaning: 'Mostly the `filter` line of a guide was typed wrongly: each entry is in straight quotes, starts with a or r, and has the same sign before and after its pattern. All disks are `.*`, not `*`. Parse error: a brace, bracket or = is missing at or before that line, or the `...` of a guide was copied.'
    now:
      - 'In `devices`: `filter = [ "a/sda/", "a/sdb/", "r/.*/" ]`, with the disk of the system if that is on LVM'
      - '`lvmconfig --validate`; `vgs`; restart cinder-volume'
    prevent: Run `vgs` after each change.
    source: 'LVM of Debian 13: the messages in lvm'
    matches:
      - 2026-11-21T12:03:04.123456789Z   Parse error in regex
      - '2026-11-21T12:03:04.123456789Z   Parse error at byte 17 (line 3): unexpected token'
      - 2026-11-21T12:03:04.123456789Z Invalid filter pattern "a/sdb".
      - 2026-11-21T12:03:04.123456789Z Failed to load config file /etc/lvm/lvm.conf
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Failed to load config file /etc/app.conf

  - id: storage.lvm-setting-misplaced
    severity: warning
    layer: storage
    title: A setting in lvm.conf does not count
    pattern: /Configuration setting "(?<name>[\w./@:+-]{1,120})" (?:invalid\. It's not part of any section|unknown)|Ignoring duplicate config value/
    hints: [Configuration setting ", Ignoring duplicate config value]
    says: 'a setting in lvm.conf does not count: {name}'
    symptom: The filter or list has no effect.
    meaning: It stands outside of its section, is misspelt, or stands twice. Both `filter` and `global_filter` belong into `devices { }`.
    now:
      - Move it or join the lines; `lvmconfig --validate`, `lvmconfig devices/filter`
    prevent: Edit the line that the file has already.
    source: messages of lvm
    audit: [ST52, ST53]
    matches:
      - 2026-11-21T12:03:04.123456789Z   Configuration setting "filter" invalid. It's not part of any section.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   LVM configuration valid.

  - id: storage.lvm-not-root
    severity: warning
    layer: storage
    title: LVM is run without root
    pattern: /Running as a non-root user\. Functionality may be unavailable/
    hints: [Running as a non-root user. Functionality may be unavailable]
    says: LVM is run without root
    symptom: Groups seem to be missing.
    meaning: It cannot read disks or take locks.
    now:
      - 'Use sudo. For Cinder: /etc/sudoers.d and rootwrap.conf of its package'
    prevent: Keep the sudoers file of the package.
    source: messages of lvm
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: Running as a non-root user. Functionality may be unavailable.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Reading volume groups from cache.

  - id: storage.descriptor-leaked
    severity: info
    layer: storage
    title: LVM remarks on a file that its caller left open
    pattern: /File descriptor \d+ \([^\n]{1,300}\) leaked on \S{1,40} invocation/
    hints: [') leaked on ']
    says: ''
    symptom: None.
    meaning: The program that calls LVM has left a file open. LVM closes it and goes on; if the command fails, the reason is in another line.
    now:
      - Read the lines after it; `LVM_SUPPRESS_FD_WARNINGS=1` silences it
    prevent: Nothing.
    source: 'LVM2: libdaemon/server/daemon-stray.h; seen with LVM 2.03.31'
    noise: true
    matches:
      - '2026-11-21T12:03:04.123456789Z File descriptor 10 (/dev/null) leaked on lvm invocation. Parent PID 81: timeout'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Bad file descriptor

  - id: storage.lvmetad-away
    severity: info
    layer: storage
    title: LVM looks for lvmetad, which does not run
    pattern: /Failed to connect to lvmetad/
    hints: [Failed to connect to lvmetad]
    says: LVM looks for lvmetad, which does not run
    symptom: 'None: it scans the disks itself.'
    meaning: '`use_lvmetad = 1` in a container, a chroot or early in the boot. It is not the cause of a failure next to it.'
    now:
      - Set `use_lvmetad = 0` in lvm.conf, or start lvm2-lvmetad.socket
    prevent: LVM 2.03 has no lvmetad.
    source: 'LVM2 2.02.186: its messages'
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: Failed to connect to lvmetad. Falling back to device scanning.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   WARNING: Not using lvmetad because config setting use_lvmetad=0.'

  - id: storage.udev-wait
    severity: warning
    layer: storage
    title: LVM waits for udev, which it cannot see
    pattern: /not initialized in udev database even after waiting/
    hints: [not initialized in udev database even after waiting]
    says: LVM waits for udev, which it cannot see
    symptom: Each command takes ten seconds for each disk.
    meaning: It runs in a container or chroot without /run/udev.
    now:
      - Bind /run/udev of the host into it; or there `obtain_device_list_from_udev = 0`, `udev_sync = 0` and `udev_rules = 0`
    prevent: Give containers of storage /dev and /run/udev.
    source: 'LVM2 2.02.186: its messages'
    matches:
      - '2026-11-21T12:03:04.123456789Z   WARNING: Device /dev/sdb not initialized in udev database even after waiting 10000000 microseconds.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Udev is running and DM_DISABLE_UDEV environment variable is not set.

  - id: storage.lvm-without-udev
    severity: warning
    layer: storage
    title: The device of a new logical volume does not appear
    pattern: '/(?<device>\/dev\/\S{1,200}): not found: device not cleared/'
    hints: ['not found: device not cleared']
    says: '{device} did not appear'
    symptom: New volumes or OSDs fail.
    meaning: LVM leaves the device file to udev. In a container udev does not run, or /dev is not that of the host.
    now:
      - Mount /dev and /run/udev of the host into the container
      - 'Or in `activation` of its lvm.conf: `udev_sync = 0` and `udev_rules = 0`'
    prevent: Run LVM on the host, or in a container that is made for it.
    source: 'LVM of Debian 13: the messages in lvm'
    matches:
      - '2026-11-21T12:03:04.123456789Z /dev/cinder-volumes/volume-3f: not found: device not cleared'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Logical volume "volume-3f" created.

  - id: storage.no-device-mapper
    severity: warning
    layer: storage
    title: LVM does not reach the device mapper
    pattern: /[Ss]tderr:[^\n]{0,300}Failure to communicate with kernel device-mapper driver/
    hints: [communicate with kernel device-mapper]
    says: the device mapper cannot be used
    symptom: Logical volumes are neither made nor activated.
    meaning: The command does not run as root, or runs in a container that is not privileged or lacks /dev of the host; or the module dm_mod is missing after an upgrade of the kernel.
    now:
      - '`dmsetup version` as root in the same place; run cinder-volume with LVM on the host or in a privileged container'
    prevent: Do not put LVM and iSCSI into unprivileged containers.
    source: 'LVM of Debian 13: the messages in libdevmapper'
    matches:
      - '2026-11-21T12:03:04.123456789Z Stderr: Failure to communicate with kernel device-mapper driver.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z device-mapper: ioctl: 4.48.0-ioctl initialised'

  - id: storage.no-mapper-target
    severity: critical
    layer: storage
    title: The kernel lacks a target that LVM needs
    pattern: '/(?<target>[\w-]{1,20}): Required device-mapper target\(s\) not detected/'
    hints: [Required device-mapper target(s)]
    says: the kernel has no device-mapper target {target}
    symptom: LVM cannot make or activate such volumes. With Cinder the LVM back end stays down, or snapshots fail.
    meaning: The module (dm_thin_pool, dm_snapshot) is not loaded, and a container cannot load it; or the modules of the running kernel are not installed.
    now:
      - 'On the host: `modprobe dm_thin_pool`, `modprobe dm_snapshot`; restart cinder-volume'
    prevent: Name the modules in a file in /etc/modules-load.d.
    source: 'LVM2 2.03.16: messages in lvm'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR cinder.volume.manager [req-1 - - - - -] Stderr: '  thin: Required device-mapper target(s) not detected in your kernel.'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   Logical volume "cinder-volumes-pool" created.
