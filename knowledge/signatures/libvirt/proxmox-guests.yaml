# QEMU guests under Proxmox.

signatures:
  - id: libvirt.pve-guest-locked
    severity: warning
    layer: service
    title: Proxmox holds a lock on a guest
    pattern: /\bVM is locked \((?<why>[a-z-]{1,20})\)/
    hints: [VM is locked (]
    says: the guest is locked ({why})
    symptom: It cannot be started, stopped or changed.
    meaning: 'A backup, snapshot, clone or migration runs, or broke off and left its lock: the host was restarted, or the storage was full or away.'
    now:
      - 'Look for the task in the task list. Only when none runs: `qm unlock VMID`'
      - destructive: <<risk.deletion>>
        do: 'After a broken snapshot: `qm delsnapshot VMID NAME`; `--force` removes only its entry'
    prevent: No reboot while backups run.
    source: 'Proxmox qemu-server: PVE/CLI/qm.pm'
    matches:
      - '2026-11-21T12:03:04.123456789Z TASK ERROR: VM is locked (backup)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z VM is locked by nobody

  - id: libvirt.pve-task-holds-guest
    severity: warning
    layer: service
    title: Another task of Proxmox works on this guest
    pattern: /can't lock file '\/(?:var|run)\/lock\/qemu-server\/lock-(?<id>\d+)\.conf'/
    hints: [/lock/qemu-server/lock-]
    says: another task holds guest {id}
    symptom: Stop, reset or start runs into a time-out.
    meaning: 'Mostly an earlier Shutdown or Reboot still waits for a guest that does not react: it has no agent or ACPI, or stands in its installer. Else a task hangs on storage.'
    now:
      - Stop that task in the task list, then `qm stop VMID`, which cuts its power
      - '`fuser -v /var/lock/qemu-server/lock-VMID.conf` names the process. Deleting the file lets two tasks work at once'
    prevent: qemu-guest-agent in each guest whose agent option is on.
    source: 'Proxmox qemu-server: PVE/QemuConfig.pm; pve-common'
    matches:
      - "2026-11-21T12:03:04.123456789Z TASK ERROR: can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z can't lock file '/var/lock/other.lck' - got timeout

  - id: libvirt.pve-shutdown-unheard
    severity: warning
    layer: service
    title: A guest of Proxmox does not shut down
    pattern: /VM quit\/powerdown failed/
    hints: [VM quit/powerdown failed]
    says: the guest did not shut down in time
    symptom: It runs on, or is ended by force.
    meaning: The option QEMU Guest Agent is on and no agent runs in the guest, or the guest ignores the ACPI power button (an installer, a sleeping Windows, no acpid). Else it hangs, or needs longer.
    now:
      - '`qm agent VMID ping`; install and start qemu-guest-agent, or switch the option off'
      - '`qm shutdown VMID --timeout 300`; `qm stop VMID` cuts its power'
    prevent: qemu-guest-agent in each guest.
    source: 'Proxmox qemu-server: PVE/QemuServer.pm'
    matches:
      - '2026-11-21T12:03:04.123456789Z TASK ERROR: VM quit/powerdown failed - got timeout'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z VM quit

  - id: libvirt.pve-agent-silent
    severity: warning
    layer: service
    title: Proxmox gets no answer from the agent in a guest
    pattern: /(?:qmp|qga) command '(?<command>guest-[\w-]{1,30})' failed - (?:got (?:wrong command id|timeout)|unable to connect)|No QEMU guest agent configured/
    hints: [command 'guest-, No QEMU guest agent configured]
    says: 'the agent in the guest does not answer: {command}'
    symptom: No addresses are shown, and shutdown or backup waits. After a failed freeze the guest may hang.
    meaning: 'guest-ping: qemu-guest-agent is not installed or not running, or the option was set without a full stop and start; Windows needs the virtio serial driver. guest-fsfreeze: a file system in the guest does not freeze, often a loop or FUSE mount.'
    now:
      - '`qm agent VMID ping`; in the guest `systemctl status qemu-guest-agent`'
      - 'It hangs at each backup: switch the freeze off in the options of the agent; the backup is then as after a loss of power'
    prevent: Try a backup of each new kind of guest.
    source: 'Proxmox qemu-server: PVE/QMPClient.pm, PVE/QemuServer/Agent.pm'
    matches:
      - 2026-11-21T12:03:04.123456789Z VM 100 qmp command 'guest-ping' failed - got timeout
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z VM 100 qmp command 'query-status' failed - got timeout

  - id: libvirt.pve-monitor-silent
    severity: warning
    layer: service
    title: Proxmox gets no answer from the QEMU of a guest
    pattern: /qmp command '(?!guest-)(?<command>[\w-]{1,40})' failed - (?:got timeout|unable to connect to VM)/
    hints: [qmp command ']
    says: 'QEMU does not answer: {command}'
    symptom: Console and commands fail; the guest may hang too.
    meaning: QEMU waits or is busy. Mostly its storage is slow or hangs (NFS, Ceph, a backup target), or a backup or snapshot is at work. Else the host is short of memory or processors.
    now:
      - '`pvesm status`; `dmesg -T | tail`; is a backup running at these times?'
      - Give disks an I/O thread (VirtIO SCSI single), so that they do not block QEMU
    prevent: Limit the bandwidth of backups.
    source: 'Proxmox qemu-server: PVE/QMPClient.pm'
    matches:
      - 2026-11-21T12:03:04.123456789Z VM 100 qmp command 'query-proxmox-support' failed - unable to connect to VM 100 qmp socket - timeout after 31 retries
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z VM 100 qmp command 'guest-ping' failed - got timeout

  - id: libvirt.pve-scope-left
    severity: warning
    layer: service
    title: Proxmox waits in vain for systemd
    pattern: /timeout waiting on systemd/
    hints: [timeout waiting on systemd]
    says: Proxmox waits in vain for systemd
    symptom: The guest does not start.
    meaning: 'Mostly the scope of the last run of this guest is still there: its QEMU process cannot end, because it hangs on storage or on a passed device.'
    now:
      - '`systemctl status VMID.scope`; `ps -o stat,wchan,cmd -C kvm`: D is a hang in the kernel'
      - Bring the storage back; else only a reboot of the host frees it
    prevent: Watch the storage of guests.
    source: 'Proxmox qemu-server: PVE/QemuServer.pm; pve-common: PVE/Systemd.pm'
    matches:
      - '2026-11-21T12:03:04.123456789Z TASK ERROR: timeout waiting on systemd'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z waiting on systemd

  - id: libvirt.pve-start-failed
    severity: warning
    layer: service
    title: QEMU ended when Proxmox started it
    pattern: '/start failed: QEMU exited with code/'
    hints: ['start failed: QEMU exited']
    vague: true
    says: QEMU ended at once
    symptom: The guest does not start.
    meaning: 'The lines above it in the task log say why. Usual: too little free memory, a disk or bridge that is missing, a passed device that is gone or taken, or a CPU type that this host cannot give.'
    now:
      - '`qm start VMID` in a shell prints them; `free -h`; `qm config VMID`'
    prevent: A CPU type, bridges and storage that all hosts have.
    source: 'Proxmox qemu-server: PVE/QemuServer.pm'
    matches:
      - '2026-11-21T12:03:04.123456789Z TASK ERROR: start failed: QEMU exited with code 1'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z start failed: other'

  - id: libvirt.pve-too-many-cores
    severity: warning
    layer: service
    title: A guest has more processors than its host
    pattern: /MAX (?<most>\d+) vcpus allowed per VM on this node/
    hints: [vcpus allowed per VM on this node]
    says: this host gives a guest {most} processors at most
    symptom: The guest does not start.
    meaning: 'Sockets times cores of the guest exceed the threads of this host. If the host should have more: cores or SMT are off in its firmware or on the kernel line.'
    now:
      - '`lscpu`; `qm set VMID --sockets 1 --cores N`'
    prevent: Size guests for the smallest host.
    source: 'Proxmox qemu-server: PVE/QemuServer.pm'
    matches:
      - '2026-11-21T12:03:04.123456789Z TASK ERROR: MAX 4 vcpus allowed per VM on this node'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 4 vcpus allowed

  - id: libvirt.pve-bound-to-host
    severity: warning
    layer: service
    title: A guest of Proxmox uses what only its host has
    pattern: /can't migrate (?:VM which uses local devices|local (?:disk '|cdrom drive))/
    hints: [can't migrate VM which uses local, "can't migrate local "]
    says: the guest uses what only its host has
    symptom: The migration is refused; the guest stays.
    meaning: An ISO on local storage is still in its drive, a PCI or USB device is passed, or a disk is on storage that the target lacks. The rest of the line says which.
    now:
      - '`qm config VMID`: eject the ISO, take the device out'
      - 'Local disks: `qm migrate VMID NODE --online --with-local-disks --targetstorage NAME`'
    prevent: Disks and ISO files on shared storage.
    source: 'Proxmox qemu-server: PVE/QemuMigrate.pm'
    matches:
      - "2026-11-21T12:03:04.123456789Z can't migrate local disk 'local:iso/a.iso': local cdrom image"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z can't migrate VM - check log
