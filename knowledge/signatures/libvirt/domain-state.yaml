# Guests whose state in libvirt does not allow a command.

signatures:
  - id: libvirt.no-such-domain
    severity: warning
    layer: service
    title: virsh finds no such guest
    pattern: /failed to get domain '(?<name>[^']{1,100})'/
    hints: [failed to get domain ']
    says: virsh does not know {name}
    symptom: The command fails; the guest may well run.
    meaning: Without root virsh asks qemu:///session, which has other guests than qemu:///system. Or the guest is on another host, or has the name that Nova gave it.
    now:
      - '`virsh -c qemu:///system list --all`'
      - '`openstack server show NAME`: its host and `instance_name`'
      - '`export LIBVIRT_DEFAULT_URI=qemu:///system`. A guest made by `virsh create` is gone when it stops: `virsh define FILE`'
    prevent: '`export LIBVIRT_DEFAULT_URI=qemu:///system`'
    source: https://github.com/Fmstrat/winapps/issues/232
    matches:
      - "Nov 21 12:03:04 ctl1 sh[12]: error: failed to get domain 'web'"
    nearMisses:
      - "Nov 21 12:03:04 ctl1 sh[12]: Domain 'web' started"

  - id: libvirt.left-over
    severity: warning
    layer: service
    title: libvirt still has an instance of that name
    pattern: /domain '(?<name>[^']+)' (?:already exists with uuid|is already defined with uuid)/
    hints: [already exists with uuid, already defined with uuid]
    says: libvirt has another {name} already
    symptom: New instances on this host end in ERROR.
    meaning: The host has instances of an earlier deployment, whose numbers begin anew.
    now:
      - '`virsh list --all` against `openstack server list --all-projects --host HOST`'
      - destructive: <<risk.records>>
        do: 'What only libvirt knows: save `virsh dumpxml NAME`, then `virsh undefine --nvram NAME`; this deletes its UEFI variables, and leaves its disks'
    prevent: Remove instances before a cloud is deployed again.
    source: 'libvirt: src/conf/virdomainobjlist.c'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] libvirtError: operation failed: domain 'instance-00000001' already exists with uuid 7"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [None req-0f0f admin] libvirtError: Domain not found: no domain with matching name 'instance-00000001'"

  - id: libvirt.guest-off
    severity: warning
    layer: service
    title: The command needs a guest that runs
    pattern: '/error: Requested operation is not valid: domain is not running|operation failed: domain is (?:no longer|not) running|cannot (?:perform disk backup|create checkpoint) for inactive domain/'
    hints:
      - 'operation failed: domain is not running'
      - ' for inactive domain'
      - 'error: Requested operation is not valid: domain is not running'
      - 'operation failed: domain is no longer running'
    says: the guest does not run
    symptom: The command is refused.
    meaning: The guest is shut off, or it ended while the command ran; in a migration that is mostly the QEMU of the target. `--live` and `resume` work only on a guest that runs or is paused.
    now:
      - '`virsh domstate NAME --reason`. To change a stopped guest, write `--config`'
      - 'A Nova instance: never start it with virsh. Check its host and state with `openstack server show ID` and `openstack server migration list --server ID`; use `openstack server start ID` only if it is SHUTOFF and runs on no host'
      - destructive: <<risk.split-brain>>
        do: 'Only for a guest that neither Nova nor Pacemaker manages, and that `virsh list` shows on no other host: `virsh start NAME`'
      - 'It ended by itself: the last lines of /var/log/libvirt/qemu/NAME.log, and `dmesg` for the OOM killer'
    prevent: Scripts ask `virsh domstate` first.
    source: the messages of libvirt 11.3
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Operation not supported: cannot perform disk backup for inactive domain'
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: domain is not running'
      - '2026-11-21T12:03:04.123456789Z error: operation failed: domain is no longer running'
      - '2026-11-21T12:03:04.123456789Z error: operation failed: domain is not running'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain 'web' is being shutdown

  - id: libvirt.guest-on
    severity: warning
    layer: service
    title: The command needs a guest that is shut off
    pattern: '/error: Domain is already active|Requested operation is not valid: domain is already running|cannot rename active domain|Domain to clone must be shutoff|domain is pmsuspended|volume deletion is supported only on stopped domains/'
    hints:
      - 'error: Domain is already active'
      - 'Requested operation is not valid: domain is already running'
      - cannot rename active domain
      - Domain to clone must be shutoff
      - domain is pmsuspended
      - supported only on stopped domains
    says: the guest runs, is paused or sleeps
    symptom: The command is refused.
    meaning: A guest that is paused or sleeps (pmsuspended) counts as active too. `virsh shutdown` only asks the guest, which needs acpid or its agent to hear it.
    now:
      - '`virsh domstate NAME`. Paused: `virsh resume NAME`. pmsuspended: `virsh dompmwakeup NAME`, and switch off sleep in the guest'
      - 'To rename, clone or remove with its disks: `virsh shutdown NAME`, and wait until it is shut off'
    prevent: Scripts wait for the state, not for a time.
    source: 'the messages of libvirt 11.3; virt-manager: virtinst/cloner.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Storage volume deletion is supported only on stopped domains'
      - '2026-11-21T12:03:04.123456789Z error: Domain is already active'
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: domain is already running'
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: cannot rename active domain'
      - 2026-11-21T12:03:04.123456789Z ERROR    Domain to clone must be shutoff
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: domain is pmsuspended'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain 'web' started

  - id: libvirt.transient
    severity: warning
    layer: service
    title: 'The guest is transient: it is gone when it stops'
    pattern: /cannot undefine transient domain|cannot set autostart for transient domain|transient domains do not have any persistent config/
    hints:
      - cannot undefine transient domain
      - cannot set autostart for transient domain
      - transient domains do not have any persistent config
    says: the guest is transient
    symptom: It cannot start with the host, and vanishes when it stops.
    meaning: It was started with `virsh create`, or undefined while it ran. libvirt has no file for it.
    now:
      - 'While it runs: `virsh dumpxml --inactive --security-info NAME > NAME.xml; virsh define NAME.xml`'
      - Then `virsh autostart NAME`. A guest that was migrated without `--persistent` is transient too
    prevent: Use `virsh define` and `virsh start`, not `virsh create`.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: cannot undefine transient domain'
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: cannot set autostart for transient domain'
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: transient domains do not have any persistent config'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain 'web' marked as autostarted

  - id: libvirt.needs-reset
    severity: warning
    layer: service
    title: A stopped guest cannot be resumed
    pattern: /Resetting the Virtual Machine is required/
    hints: [Resetting the Virtual Machine is required]
    says: the guest cannot go on without a reset
    symptom: It is shown as paused, and resuming fails.
    meaning: 'It was not paused by anybody: KVM met an internal error, or the guest panicked or shut down. Often nested virtualisation, a CPU model that does not fit, or a passed device.'
    now:
      - Look for "KVM" in /var/log/libvirt/qemu/NAME.log; `virsh domstate NAME --reason`
      - destructive: <<risk.memory>>
        do: '`virsh reset NAME; virsh resume NAME`: what was only in memory is lost'
    prevent: Current kernel and microcode; a named CPU model when nested.
    source: 'QEMU 7.2: the monitor command cont'
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: unable to execute QEMU command 'cont': Resetting the Virtual Machine is required"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Resetting the Virtual Machine

  - id: libvirt.guest-busy
    severity: warning
    layer: service
    title: An earlier command to an instance never ended
    pattern: '/cannot acquire state change lock(?: \(held by (?:monitor|agent)=(?<holder>\w+))?|Status-Änderungs-Lock nicht|bloqueo de cambio de estado/'
    hints: [nderungs-Lock nicht, bloqueo de cambio de estado, cannot acquire state change lock]
    says: an instance is busy with {holder}
    symptom: The instance can be neither stopped, moved nor deleted; it may still run.
    meaning: QEMU does not answer its monitor, mostly because storage hangs, or a migration still runs.
    now:
      - '`virsh domjobinfo INSTANCE`; a migration: `virsh domjobabort INSTANCE`'
      - '`ps -eo pid,stat,cmd | grep qemu`: state D means that the storage below hangs: mend that first'
      - 'No job and sound storage: `systemctl restart libvirtd` frees the lock; guests run on'
      - 'Last, and for the guest like a power cut: `kill -9` of that one qemu, then `openstack server reboot --hard ID`'
    prevent: Watch storage latency.
    source: 'libvirt: src/hypervisor/domain_job.c'
    matches:
      - '2026-11-21 12:03:04.123+0000: 1234: error : virFunction:1791 : Timed out during operation: cannot acquire state change lock (held by monitor=remoteDispatchDomainDestroy)'
      - '2026-11-21T12:03:04.123456789Z Fehler: Kann Status-Änderungs-Lock nicht abrufen'
    nearMisses:
      - '2026-11-21 12:03:04.123+0000: 1234: error : virFunction:1791 : End of file while reading data: Input/output error'

  - id: libvirt.no-job
    severity: warning
    layer: service
    title: The guest has no job to end
    pattern: /disk \w{1,20} does not have an active block job|no job is active on the domain/
    hints: [does not have an active block job, no job is active on the domain]
    says: the guest has no job to end
    symptom: The command is refused; the guest runs on.
    meaning: The copy, commit or migration has ended already, well or not, or runs on another disk. `blockjob` is for disks, `domjobabort` for migration, saving and backup.
    now:
      - '`virsh domblklist NAME` shows which file is in use; `virsh domjobinfo NAME --completed`'
    prevent: Use `--wait --pivot`.
    source: 'libvirt: qemu/qemu_driver.c; seen with libvirt 11.3'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: invalid argument: disk vda does not have an active block job'
      - '2026-11-21T12:03:04.123456789Z error: Requested operation is not valid: no job is active on the domain'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z disk vda has an active block job

  - id: libvirt.saved-state-broken
    severity: warning
    layer: service
    title: The saved memory of a guest cannot be read
    pattern: /save image is incomplete|image magic is incorrect/
    hints: [save image is incomplete, image magic is incorrect]
    says: the saved state is cut or no saved state
    symptom: The guest does not start or is not restored.
    meaning: The host went down or its disk ran full while the guest was saved. Or a disk image was given to `virsh restore`.
    now:
      - destructive: <<risk.memory>>
        do: '`virsh managedsave-remove NAME`, then start it. For the guest that is a loss of power: what was only in memory is gone'
    prevent: Keep room for the memory of all guests, or shut them down with the host.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z error: operation failed: save image is incomplete'
      - '2026-11-21T12:03:04.123456789Z error: operation failed: image magic is incorrect'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Domain 'web' state saved by libvirt

  - id: libvirt.saved-state-stale
    severity: warning
    layer: service
    title: A saved state keeps a guest from starting or going
    pattern: /Unable to restore from managed state|Refusing to undefine while domain managed save image exists/
    hints: [restore from managed state, managed save image exists]
    says: a saved state of a guest is in the way
    symptom: The instance does not start after a reboot of its host, or is not deleted.
    meaning: libvirt-guests or a suspend saved its memory, and the file is cut or from another QEMU.
    now:
      - destructive: <<risk.memory>>
        do: '`virsh managedsave-remove NAME` throws the memory away; then `openstack server reboot --hard ID`'
    prevent: '`ON_SHUTDOWN=shutdown` for libvirt-guests.'
    source: 'libvirt 9.0: its messages'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Requested operation is not valid: Refusing to undefine while domain managed save image exists'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.virt.libvirt.guest [-] Domain saved to managed state

  - id: libvirt.shutdown-unheard
    severity: warning
    layer: service
    title: Guests do not shut down when they are asked
    pattern: /Timeout expired while shutting down domains/
    hints: [Timeout expired while shutting down domains]
    says: a guest did not shut down in time
    symptom: The stop takes minutes, and ends like a loss of power.
    meaning: 'The guest does not react to the power button: it has no acpid or agent, its XML lacks `<acpi/>`, or Windows sleeps or shows a question. Or it needs longer than is allowed.'
    now:
      - In the guest install qemu-guest-agent or acpid; try `virsh shutdown NAME`
      - 'More time: SHUTDOWN_TIMEOUT of libvirt-guests; with Nova the image property `os_shutdown_timeout`'
    prevent: Try a shutdown with every new image.
    source: the messages of libvirt 11.3
    matches:
      - '2026-11-21T12:03:04.123456789Z libvirt-guests.sh[900]: Timeout expired while shutting down domains'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Instance shutdown successfully after 3 seconds.

  - id: libvirt.agent-command-off
    severity: warning
    layer: service
    title: The agent in the guest does not allow this command
    pattern: '/QEMU agent command ''(?<command>[\w-]{1,40})'': (?:The c|C)ommand [\w-]{1,40} has been disabled/'
    hints: [unable to execute QEMU agent command]
    says: the guest agent refuses {command}
    symptom: The command in the guest is not run.
    meaning: RHEL and its kin switch off guest-exec and the file commands, since they give the host root in the guest. Freeze and thaw aside, all commands are also off while the file systems are frozen.
    now:
      - 'Frozen by a backup that broke off: `virsh domfsthaw NAME`'
      - 'Else, if the owner of the guest agrees: change the list of commands in /etc/sysconfig/qemu-ga there, and restart qemu-guest-agent'
    prevent: Decide in the image which commands are allowed.
    source: the messages of qemu-guest-agent 7.2
    matches:
      - "2026-11-21T12:03:04.123456789Z error: internal error: unable to execute QEMU agent command 'guest-exec': Command guest-exec has been disabled"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z virsh qemu-agent-command web '{"execute":"guest-ping"}'
