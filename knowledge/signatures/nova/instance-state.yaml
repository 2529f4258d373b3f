# Task and power states of Nova instances.

signatures:
  - id: nova.wrong-state
    severity: warning
    layer: service
    title: An instance is not in the state for what was asked
    pattern: '/Cannot ''(?<action>[\w -]+)'' instance \S+ while it is in (?<state>\w+_state [\w-]+)|Cannot ''[\w -]{1,40}'' while instance is in \w{1,10}_state|UnexpectedTaskStateError(?:_Remote)?: /'
    hints: [while instance is in, UnexpectedTaskStateError, ' while it is in ']
    says: '{action} is refused: the instance is in {state}'
    symptom: The request is refused with 409.
    meaning: 'Mostly it came too early or twice. A task_state that stays is of a task whose message was lost, or whose nova-compute was down or restarted. power_state 0 (NOSTATE): the guest is not on the host that the database names, often after a failed migration.'
    now:
      - '`openstack server event list ID`: what ran last, and whether it ended'
      - '`openstack compute service list --host HOST`'
      - 'vm_state resized: `openstack server resize confirm ID`. Stopped, paused or shelved: start, unpause or unshelve it'
      - 'Stuck or in error: be sure that no job runs (`virsh domjobinfo INSTANCE`), and that guest and disks are on the host that Nova names'
      - destructive: <<risk.split-brain>>
        do: Only then `openstack server set --state active ID` and `openstack server reboot --hard ID`, which cuts its power
    prevent: Scripts wait for the end of one step, with `--wait`.
    source: 'nova: nova/api/openstack/common.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot 'reboot' while instance is in vm_state error (HTTP 409)
      - "2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Cannot 'reboot' instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 while it is in task_state powering-off"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 is locked'

  - id: nova.instance-locked
    severity: info
    layer: service
    title: An instance is locked
    pattern: /Instance [\da-f-]{1,36} is locked/
    hints: [' is locked']
    says: the instance is locked
    symptom: The action fails with 409.
    meaning: Somebody locked it; Masakari does so while it evacuates, and leaves it when it breaks off.
    now:
      - '`openstack server unlock ID`'
    prevent: Give a reason with each lock.
    source: 'nova: exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Instance 3fa85f64-5717-4562-b3fc-2c963f66afa6 is locked (HTTP 409)
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] database is locked

  - id: nova.not-placed-yet
    severity: warning
    layer: service
    title: The instance is on no host yet
    pattern: /Instance not yet ready|Unable to find host for Instance|Instance [\da-f-]{36} is not ready/
    hints: [Instance not yet ready, Unable to find host for Instance, ' is not ready']
    says: the instance is not ready
    symptom: Console, log or attach are refused with 409.
    meaning: It is still being built, or its build failed before a host was found, or it is shelved.
    now:
      - '`openstack server show ID -c status -c fault`: wait for ACTIVE, or mend what the fault says'
      - 'It stays in BUILD: check that nova-conductor and nova-scheduler run'
    prevent: Create with `--wait`.
    source: 'nova (Mitaka): nova/api/openstack/compute/legacy_v2/contrib/consoles.py; nova: nova/compute/rpcapi.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Instance not yet ready (HTTP 409)
      - 2026-11-21T12:03:04.123456789Z Unable to find host for Instance 5c1d7a90
      - 2026-11-21T12:03:04.123456789Z Instance 5c1d7a90-3b2e-4f60-9a11-0c7e2d4b8f35 is not ready (HTTP 409)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Virt driver is ready

  - id: nova.stays-spawning
    severity: info
    layer: service
    title: An instance is being started on its host
    pattern: /\| BUILD {1,6}\| spawning {1,12}\||task_state {1,40}\| spawning {1,200}\|/
    hints: ['| spawning ']
    says: the instance is in spawning
    symptom: It stays in BUILD.
    meaning: "Ordinary for minutes while a large image is fetched or converted. If it stays: Glance or the storage is slow or away, Neutron's event does not come, or libvirt hangs."
    now:
      - nova-compute.log on its host, by the id of the instance; `ls -l /var/lib/nova/instances/_base` shows a download grow
      - '`virsh list --all` there: paused means that it waits for its port'
      - 'Paused until `vif_plugging_timeout`: check the agent of Neutron on that host, and the account in [nova] of neutron.conf, with which the event is sent'
    prevent: With Ceph upload images as raw.
    source: 'nova: nova/compute/task_states.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z | 5c1d | web | BUILD | spawning | NOSTATE |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 5c1d | web | ACTIVE | - | Running |

  - id: nova.stays-in-task
    severity: info
    layer: service
    title: An instance is in a task that may be stuck
    pattern: /\| (?:[A-Z_]{5,12}|OS-EXT-STS:task_state) {1,40}\| (?<task>deleting|powering-o(?:n|ff)|rebooting(?:_hard)?) {1,200}\|/
    hints: ['| deleting ', '| powering-o', '| rebooting']
    says: the instance is in {task}
    symptom: Other requests for it are refused.
    meaning: Ordinary for a short time. If it stays, nova-compute on its host is down or did not get the message.
    now:
      - '`openstack compute service list --host HOST`; restart nova-compute there, which takes such tasks up again'
      - destructive: <<risk.state>>
        do: Only then `openstack server set --state error ID`, and ask again
    prevent: Watch the state of the compute services.
    source: 'nova: nova/compute/manager.py, _init_instance()'
    matches:
      - 2026-11-21T12:03:04.123456789Z | 5c1d | web | ACTIVE | deleting | Running |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 5c1d | volume1 | deleting | 10 |

  - id: nova.guest-without-state
    severity: warning
    layer: service
    title: An active instance has no power state
    pattern: /\| ACTIVE {1,8}\| (?:-|None) {1,20}\| NOSTATE {1,8}\|/
    hints: ['| NOSTATE']
    says: Nova does not find the guest of an active instance
    symptom: It cannot be started, migrated or reached.
    meaning: 'The guest is not on the host that Nova names: a migration broke off, or it was undefined by hand. Or the host was installed anew, or its libvirt container lost /etc/libvirt/qemu.'
    now:
      - '`virsh list --all` on all hosts, by its `instance_name`. If it runs elsewhere, do not start it again: two would write one disk'
      - 'If it runs nowhere: `openstack server reboot --hard ID` defines it anew'
    prevent: Leave guests of Nova to Nova.
    source: 'nova: nova/compute/power_state.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z | 5c1d | web | ACTIVE | - | NOSTATE |
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z | 5c1d | web | BUILD | scheduling | NOSTATE |

  - id: nova.power-sync
    severity: warning
    layer: service
    title: Nova shuts instances down because they were off
    pattern: /Instance shutdown by itself\. Calling the stop API/
    hints: [Instance shutdown by itself]
    says: Nova stopped an instance that had gone off
    symptom: Instances are off after a host or storage fault and stay so.
    meaning: Somebody shut the system down from inside, which is ordinary. Else its QEMU ended (killed for lack of memory, a crash, lost storage), or the host was rebooted without `resume_guests_state_on_host_boot`. Nova keeps it off.
    now:
      - '`openstack server list --all-projects --status SHUTOFF --host HOST`'
      - "`tail /var/log/libvirt/qemu/INSTANCE.log`: why it ended; out of memory in the host's kernel log?"
      - '`openstack server start ID`'
    prevent: '`resume_guests_state_on_host_boot` (not with evacuation); memory reserved for the host.'
    source: 'nova: nova/compute/manager.py'
    audit: [IH07]
    matches:
      - '2026-11-21 12:03:04.123 4711 WARNING nova.compute.manager [None req-0f0f1e1e admin] Instance shutdown by itself. Calling the stop API. Current vm_state: active'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] Instance shutdown successfully after 3 seconds.

  - id: nova.started-past-nova
    severity: warning
    layer: service
    title: Nova stops a guest that was started without it
    pattern: /Instance is not stopped\. Calling the stop API/
    hints: [Instance is not stopped. Calling]
    says: a guest runs that Nova has as stopped
    symptom: The instance goes off again within minutes.
    meaning: It was started by `virsh start`, autostart or libvirt-guests. What the database says counts.
    now:
      - '`openstack server start ID`'
      - '`systemctl disable libvirt-guests`; `resume_guests_state_on_host_boot = true` in nova.conf'
    prevent: Start instances through Nova only.
    source: 'nova: compute/manager.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Instance is not stopped. Calling the stop API. Current vm_state: stopped'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Instance is already powered off

  - id: nova.guest-paused
    severity: warning
    layer: storage
    title: An instance was paused, and not by Nova
    pattern: /Instance is paused unexpectedly/
    hints: [Instance is paused unexpectedly]
    says: an instance is paused unexpectedly
    symptom: The instance stands still; Nova shows it as active.
    meaning: 'QEMU pauses a guest when its disk cannot be written: the file system or pool is full, or the storage is away. Else a migration broke off, or KVM failed.'
    now:
      - '`virsh domstate --reason NAME`; `virsh domblkerror NAME`; `df /var/lib/nova/instances`'
      - 'When it is mended: `virsh resume NAME`'
    prevent: An alert before disks of instances fill up.
    source: 'nova: compute/manager.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Instance is paused unexpectedly. Ignore.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] VM Paused (Lifecycle Event)

  - id: nova.guest-does-not-end
    severity: warning
    layer: storage
    title: 'An instance cannot be ended: its process hangs in the kernel'
    pattern: '/Failed to terminate process (?<pid>\d+) with SIG(?:KILL|TERM): Device or resource busy|InstancePowerOffFailure: (?<why>[^\n]{1,120})/'
    hints: [Failed to terminate process, InstancePowerOffFailure]
    says: 'QEMU {pid} cannot be ended: {why}'
    symptom: Stopping, deleting or moving the instance fails again and again.
    meaning: 'The process waits for a disk that does not answer (Ceph, NFS, iSCSI): even signal 9 has to wait for that. A guest with much memory or a PCI device may only need longer than libvirt waits. "Permission denied": AppArmor keeps libvirtd from sending the signal.'
    now:
      - '`ps -o pid,stat,wchan:32,cmd -p PID`: gone by now: repeat the action. State D means that it waits for a disk'
      - 'Is its storage well? `ceph -s`, `mount | grep nfs`, `multipath -ll`: mend that, and the process ends'
      - 'The storage is gone for good: only a reboot of the host ends it'
    prevent: Alerts on the storage, not on instances.
    source: 'libvirt: src/util/virprocess.c (virProcessKillPainfully)'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Failed to power off: Failed to terminate process 2261874 with SIGKILL: Device or resource busy'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 ERROR nova.compute.manager [req-1 - - - - -] Failed to power off
