# Arguments of virsh and virt-install.

signatures:
  - id: libvirt.virsh-words
    severity: warning
    layer: service
    title: virsh does not understand the command
    pattern: "/error: command '[^']{1,200}' requires <|error: command '[^']{1,200}' doesn't support option|error: unexpected data '|^error: unknown command: '/"
    hints:
      - "error: command '"
      - "' doesn't support option"
      - "error: unexpected data '"
      - "error: unknown command: '"
    says: virsh refuses the words of the command
    symptom: Nothing is done.
    meaning: The command is misspelt, an argument is missing, an option lacks its two dashes, or a name with a space has no quotes. Or the option is of a newer virsh, or has a long dash from a web page.
    now:
      - '`virsh help COMMAND`; type the dashes anew, and quote names and XML'
    prevent: Take options from the manual of the installed version.
    source: the messages of libvirt 11.3
    instead: [system.option-unknown]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: unknown command: 'strat'"
      - "2026-11-21T12:03:04.123456789Z error: command 'attach-disk' requires <target> option"
      - "2026-11-21T12:03:04.123456789Z error: command 'list' doesn't support option --foo"
      - "2026-11-21T12:03:04.123456789Z error: unexpected data 'x'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z error: failed to get emulator capabilities'

  - id: libvirt.option-needs-other
    severity: warning
    layer: service
    title: An option of virsh needs another one
    pattern: '/Option --[\w-]{1,30} is required by option --|error: Options --[\w-]{1,30} and --[\w-]{1,30} are mutually exclusive|--snapshotname or --current is required|offline migration must be specified with the persistent|tunnelled migration without using peer2peer|live snapshot creation is supported only/'
    hints:
      - ' is required by option --'
      - ' are mutually exclusive'
      - --snapshotname or --current is
      - offline migration must be specified
      - without using peer2peer
      - live snapshot creation is supported only
    says: an option of virsh needs another one
    symptom: The command is refused.
    meaning: '`--maximum` needs `--config`, `--offline` needs `--persistent`, `--tunnelled` needs `--p2p`, and `--live` of a snapshot needs `--memspec`. `--current` goes with neither `--live` nor `--config`.'
    now:
      - Add or drop the option; `virsh help COMMAND`
    prevent: Try scripts on a guest for tests.
    source: 'libvirt: tools/vsh.h, qemu/qemu_migration.c; seen with libvirt 11.3'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Option --config is required by option --maximum'
      - '2026-11-21T12:03:04.123456789Z error: --snapshotname or --current is required'
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: offline migration must be specified with the persistent flag set'
      - '2026-11-21T12:03:04.123456789Z error: Options --current and --live are mutually exclusive'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z a and b are mutually exclusive

  - id: libvirt.size-suffix
    severity: warning
    layer: service
    title: libvirt does not know the unit of a size
    pattern: '/invalid argument: unknown suffix ''(?<unit>[^'']{1,20})''|Invalid value ''[^'']{1,30}'' for element or attribute ''\.\/(?:memory|currentMemory|maxMemory)/'
    hints: [unknown suffix ', "' for element or attribute './"]
    says: libvirt does not know the unit of a size
    symptom: The command is refused.
    meaning: 'A size is a whole number. In XML its unit stands in `unit=`: KiB, MiB, GiB. Without a unit memory is in KiB.'
    now:
      - Write `<memory unit='MiB'>1536</memory>`, or `20G` on the command line
    prevent: Always give the unit.
    source: 'libvirt: util/virutil.c, util/virxml.c; seen with libvirt 11.3'
    instead: [libvirt.xml-refused]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: invalid argument: unknown suffix 'X'"
      - "2026-11-21T12:03:04.123456789Z error: XML error: Invalid value '2G' for element or attribute './memory[1]'"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z as: unknown suffix 'q'"

  - id: libvirt.monitor-words
    severity: warning
    layer: service
    title: qemu-monitor-command is given a command of the human monitor
    pattern: /CommandNotFound\W{1,6}desc\W{1,6}The command (?:info|savevm|loadvm|drive_add|hostfwd_add)\b[^\n]{0,60} has not been found/
    hints: [CommandNotFound]
    says: qemu-monitor-command is given a command of the human monitor
    symptom: The command is refused.
    meaning: Without `--hmp` virsh speaks QMP, which has other commands.
    now:
      - "`virsh qemu-monitor-command NAME --hmp 'info block'`"
    prevent: 'Prefer the commands of virsh: libvirt does not learn of changes made past it.'
    source: 'libvirt: tools/virsh-domain.c; seen with libvirt 11.3'
    matches:
      - 2026-11-21T12:03:04.123456789Z {"id":"libvirt-508","error":{"class":"CommandNotFound","desc":"The command info block has not been found"}}
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z "CommandNotFound","desc":"The command guest-exec has not been found"

  - id: libvirt.install-options
    severity: warning
    layer: service
    title: The options of virt-install are not complete
    pattern: /An install method must be specified|Kernel arguments are only supported with location|Size must be specified for non existent volume|--memory amount in MiB is required|--disk storage must be specified|Must specify storage creation parameters for non-existent path/
    hints:
      - An install method must be specified
      - Kernel arguments are only supported with location
      - Size must be specified for non existent volume
      - --memory amount in MiB is required
      - --disk storage must be specified
      - Must specify storage creation parameters for non-existent path
    says: virt-install lacks an option, or two do not fit
    symptom: No guest is made.
    meaning: It needs memory, a disk and a way to install. A space behind a backslash cuts the command short, and `--extra-args` works only with `--location`.
    now:
      - Give `--memory MIB`, `--disk PATH,size=GIB` and one of `--cdrom`, `--location`, `--pxe`, `--import`
      - For kernel arguments write `--location FILE` instead of `--cdrom FILE`; an existing disk needs its right path
    prevent: Try the command with `--dry-run`.
    source: 'virt-manager: virtinst/virtinstall.py; virt-manager: virtinst/install/installer.py; virt-manager: virtinst/devices/disk.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z ERROR    An install method must be specified
      - 2026-11-21T12:03:04.123456789Z ERROR    Kernel arguments are only supported with location or kernel installs.
      - 2026-11-21T12:03:04.123456789Z ERROR    Size must be specified for non existent volume 'a.qcow2'
      - 2026-11-21T12:03:04.123456789Z ERROR    --memory amount in MiB is required
      - 2026-11-21T12:03:04.123456789Z ERROR    --disk storage must be specified (override with --disk none)
      - 2026-11-21T12:03:04.123456789Z ERROR    Must specify storage creation parameters for non-existent path '/srv/a.img'.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Starting install...

  - id: libvirt.system-not-named
    severity: warning
    layer: service
    title: virt-install does not know the system of the guest
    pattern: /OS name is required, but no value was|Unknown OS name '|Distro '[^']{1,60}' does not exist in our dictionary/
    hints: [does not exist in our dictionary, 'OS name is required, but no value was', Unknown OS name ']
    says: the name of the operating system is missing or unknown
    symptom: No guest is made.
    meaning: It needs the name to choose devices. Its list, osinfo-db, is often older than the system to install.
    now:
      - '`virt-install --osinfo list`; take the nearest older name, or update osinfo-db'
      - Or `--osinfo detect=on,require=off`, which may choose slow devices
      - 'Before virt-install 4: `osinfo-query os` lists the names, and the option is `--os-variant`'
    prevent: Update osinfo-db with the images.
    source: 'virt-manager: virtinst/virtinstall.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z ERROR    --osinfo/--os-variant OS name is required, but no value was set or detected.
      - 2026-11-21T12:03:04.123456789Z ERROR    Unknown OS name 'ubuntu24.04'. See `--osinfo list` for valid values.
      - "2026-11-21T12:03:04.123456789Z ERROR    Error validating install location: Distro 'centos7' does not exist in our dictionary"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Using detected OS: debian13'

  - id: libvirt.no-install-tree
    severity: warning
    layer: service
    title: virt-install finds no installer at this place
    pattern: /Could not find an installable distribution at|Couldn't find kernel for install tree/
    hints: [Could not find an installable distribution at, Couldn't find kernel for install tree]
    says: --location names no tree that can be installed
    symptom: No guest is made.
    meaning: '`--location` takes the top of an installation tree, or an ISO whose layout is known. Live images are none, and old releases have left the mirrors.'
    now:
      - 'Use `--cdrom FILE`; or name the files: `--location FILE,kernel=casper/vmlinuz,initrd=casper/initrd`'
      - 'For a cloud image or an installed disk: `--import`'
    prevent: Keep osinfo-db up to date.
    source: 'virt-manager: virtinst/install/urldetect.py; virt-manager: virtinst/install/installertreemedia.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z ERROR    Could not find an installable distribution at URL 'http://mirror.example.org/os'
      - 2026-11-21T12:03:04.123456789Z ERROR    Couldn't find kernel for install tree.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Retrieving 'vmlinuz'

  - id: libvirt.taken-by-guest
    severity: warning
    layer: service
    title: Name, disk or MAC address belongs to another guest
    pattern: /Guest name '[^']{1,200}' is already in use|is already in use by other guests|is in use by another virtual machine/
    hints: ["' is already in use", is already in use by other guests, is in use by another virtual machine]
    says: another guest has this name, disk or address
    symptom: No guest is made.
    meaning: An earlier try left its guest defined, also when it is shut off.
    now:
      - '`virsh list --all; virsh domblklist NAME`; take another name or disk'
      - destructive: <<risk.records>>
        do: 'If that guest is not needed: `virsh undefine NAME`, with `--nvram` for UEFI. Its disks stay; its XML, UEFI variables and TPM state are deleted'
    prevent: Never start two guests with one disk.
    source: 'virt-manager: virtManager/device/addstorage.py; virt-manager: virtManager/addhardware.py; virt-manager: virtinst/devices/interface.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z ERROR    Guest name 'web' is already in use
      - 2026-11-21T12:03:04.123456789Z ERROR    Disk /srv/a.qcow2 is already in use by other guests ['web'].
      - 2026-11-21T12:03:04.123456789Z ERROR    The MAC address '52:54:00:11:22:33' is in use by another virtual machine.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain creation completed.

  - id: libvirt.installer-unseen
    severity: warning
    layer: service
    title: The installer runs where nobody sees it
    pattern: '/CDROM media does not print to the text console|Unable to connect to graphical console: virt-viewer not installed|No console to launch for the guest/'
    hints:
      - CDROM media does not print to the text console
      - 'Unable to connect to graphical console: virt-viewer not installed'
      - No console to launch for the guest
    says: virt-install shows no console
    symptom: It seems to hang at "Escape character" or "Waiting for installation".
    meaning: The installer draws on the graphical display and waits there. No viewer or desktop is at hand, or the serial port was not named to it.
    now:
      - 'As text: `--location FILE --graphics none --extra-args console=ttyS0`'
      - 'Or connect from a desktop: `virt-viewer -c qemu+ssh://USER@HOST/system NAME`'
    prevent: Use cloud images with `--import` on servers.
    source: 'virt-manager: virtinst/virtinstall.py; virt-manager: virtinst/cli.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z WARNING  CDROM media does not print to the text console by default
      - '2026-11-21T12:03:04.123456789Z WARNING  Unable to connect to graphical console: virt-viewer not installed.'
      - 2026-11-21T12:03:04.123456789Z WARNING  No console to launch for the guest, defaulting to --wait -1
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Running graphical console command: virt-viewer'
