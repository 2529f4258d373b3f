# Segments, notifications and evacuations of Masakari.

signatures:
  - id: masakari.segment-unknown
    severity: warning
    layer: service
    title: Masakari has no such segment, or has the name already
    pattern: /Failover segment with name \S{1,200} (?:could not be found|already exists)|No failover segment with id|under failover_segment '[^']{1,200}' could not be found/
    hints: ['Failover segment with name ', No failover segment with id, under failover_segment ']
    says: Masakari has no such segment, or has the name already
    symptom: The command changes nothing.
    meaning: Old clients take only the UUID of a segment. A host can be in one segment only.
    now:
      - '`openstack segment list`; `openstack segment host list UUID`'
    prevent: Use UUIDs in scripts.
    source: 'Masakari: exception.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: No failover segment with id compute1.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: Created failover segment compute1'

  - id: masakari.host-unknown
    severity: warning
    layer: service
    title: Masakari does not know a host
    pattern: /Host with name (?<peer>\S+) could not be found/
    hints: ['Host with name ']
    says: Masakari does not know {peer}
    symptom: When this host fails, nothing is evacuated.
    meaning: It is in no segment, or has another name there than in Pacemaker and Nova.
    now:
      - '`openstack segment host create HOST COMPUTE SSH SEGMENT`, named as in `openstack compute service list`; Pacemaker must use the same name'
    prevent: Add a compute host to its segment when it is deployed.
    source: 'masakari: masakari/exception.py, masakari/ha/api.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR masakari.api.openstack.wsgi [None req-0f0f1e1e admin] Host with name cmp7 could not be found.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO masakari.api [None req-0f0f1e1e admin] Host cmp7 created

  - id: masakari.no-compute
    severity: warning
    layer: service
    title: Nova does not know the host that is added to a segment
    pattern: /Compute service with name (?<peer>\S+) could not be found|Hypervisor with name (?<old>\S{1,100}) could not be found/
    hints: ['Hypervisor with name ', Compute service with name]
    says: Nova has no compute service {peer}{old}
    symptom: The host cannot be added to a segment.
    meaning: The name must be that of the compute service to the letter, short or fully qualified.
    now:
      - '`openstack compute service list --service nova-compute -c Host`'
      - '`openstack segment host create THAT-NAME COMPUTE SSH SEGMENT`'
    prevent: One name for a host in Nova, Pacemaker and Masakari.
    source: 'masakari: masakari/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Hypervisor with name cmp2 could not be found. (HTTP 400)
      - '2026-11-21 12:03:04.123 4711 INFO masakari [req-0f0f1e1e admin] HTTP exception thrown: Compute service with name cmp1.example.org could not be found.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO masakari [req-0f0f1e1e admin] HTTP exception thrown: Failover segment with name main could not be found.'

  - id: masakari.in-use
    severity: warning
    layer: service
    title: Masakari allows no change while a notification is open
    pattern: /(?<what>Host|Failover segment) \S+ can't be (?:updated|deleted) as it is in-use to process notifications/
    hints: [in-use to process notifications]
    says: '{what} cannot be changed: a notification is open'
    symptom: A host cannot be taken out of maintenance, or deleted.
    meaning: A notification of the segment is new, running or in error. It stays so when masakari-engine is down or was stopped in the middle.
    now:
      - '`openstack notification list`: those that are not finished, failed or ignored'
      - 'Start masakari-engine: it takes up those that are new or in error again'
      - 'One that stays running: read the log of the engine for its id'
    prevent: Do not restart the engine during a recovery.
    source: 'masakari: masakari/exception.py, masakari/ha/api.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 INFO masakari [req-0f0f1e1e admin] HTTP exception thrown: Host 3fa85f64-5717-4562-b3fc-2c963f66afa6 can't be updated as it is in-use to process notifications."
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO masakari [req-0f0f1e1e admin] HTTP exception thrown: Host with name cmp1 already exists.'

  - id: masakari.duplicate
    severity: info
    layer: service
    title: Masakari has this notification already
    pattern: /Duplicate notification received for type/
    hints: [Duplicate notification received for type]
    says: Masakari has this notification already
    symptom: 'None: the first one is worked on.'
    meaning: Every monitor reports the same failure. Within `duplicate_notification_detection_interval` (180 s) a new failure of the same kind is dropped too, as in quick tests.
    now:
      - '`openstack notification list`: the state of the first one'
    prevent: Try the failure of a host before users come.
    source: 'Masakari: exception.py, conf/engine.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: INFO HTTP exception thrown: Duplicate notification received for type: COMPUTE_HOST'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: INFO Processing notification 1 of type: COMPUTE_HOST'

  - id: masakari.notification-expired
    severity: warning
    layer: service
    title: A notification of Masakari was never finished
    pattern: '/''check_expired_notifications'': Notification \S{1,200} is expired|''process_unfinished_notifications'': Notification \S{1,200} exits with status: (?:error|failed)/'
    hints:
      - "Periodic task 'check_expired_notifications': Notification"
      - "Periodic task 'process_unfinished_notifications': Notification"
    says: a notification of Masakari was never finished
    symptom: Instances of a failed host or process are not brought back.
    meaning: masakari-engine was down or cut off from RabbitMQ, or the recovery failed twice. It is not tried again.
    now:
      - '`openstack notification show ID`, and the log of the engine for that id'
      - destructive: <<risk.evacuation>>
        do: 'When the host is surely off: `openstack server evacuate ID`; a local disk is made anew from its image'
      - 'From Nova 2023.1 on it may arrive stopped: `openstack server start ID`'
    prevent: Try the failure of a host before users come.
    source: 'Masakari: engine/manager.py'
    matches:
      - "Mar  4 09:12:44 ctl2 masakari-engine[1810]: ERROR Periodic task 'check_expired_notifications': Notification 7b1e is expired."
    nearMisses:
      - "Mar  4 09:12:44 ctl2 masakari-engine[1810]: INFO Periodic task 'process_unfinished_notifications': Notification 7b1e exits with status: finished."

  - id: masakari.ignored
    severity: warning
    layer: service
    title: Masakari ignored that a host failed
    pattern: /Notification '(?<id>[^']+)' ignored as host_status is (?:not provided|'(?<status>\w+)')/
    hints: [ignored as host_status is]
    says: a failed host was ignored, its power state is {status}
    symptom: Instances of the host stay down.
    meaning: The monitor could not find out by IPMI that the host is off, and nobody may evacuate from a host that may live.
    now:
      - Be sure that the host is off, then `openstack compute service set --down HOST nova-compute` and evacuate
      - '`pcs stonith status`: does fencing work?'
    prevent: STONITH with IPMI for every compute host, and `disable_ipmi_check = False` with working boards.
    source: 'masakari: masakari/engine/manager.py; masakari-monitors: masakarimonitors/hostmonitor/host_handler/handle_host.py'
    audit: [IH01]
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING masakari.engine.manager [None req-0f0f1e1e admin] Notification '3fa8' ignored as host_status is 'UNKNOWN'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO masakari.engine.manager [None req-0f0f1e1e admin] Processing notification 3fa8 of type: COMPUTE_HOST'

  - id: masakari.on-maintenance
    severity: warning
    layer: service
    title: Masakari ignores a host that it has in maintenance
    pattern: /Notification received from host (?<peer>\S+) of type '?\w+'? is ignored as the host is already under maintenance/
    hints: [host is already under maintenance]
    says: 'Masakari ignores {peer}: it is in maintenance'
    symptom: The instances of a dead host are not evacuated.
    meaning: 'Masakari sets `on_maintenance` when it recovers a host, and never takes it back. Right after a failure the line is ordinary: other monitors report the same.'
    now:
      - '`openstack segment host list SEGMENT`'
      - 'The host is well again: `openstack segment host update --on_maintenance False SEGMENT HOST`'
      - '`openstack compute service set --enable HOST nova-compute`'
    prevent: Make both a step of bringing a host back.
    source: 'masakari: masakari/ha/api.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 INFO masakari [req-0f0f1e1e admin] HTTP exception thrown: Notification received from host cmp1 of type 'COMPUTE_HOST' is ignored as the host is already under maintenance."
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO masakari [req-0f0f1e1e admin] Processing notification 3fa85f64-5717-4562-b3fc-2c963f66afa6 of type: COMPUTE_HOST'

  - id: masakari.recovery-left-out
    severity: warning
    layer: service
    title: Masakari leaves a recovery out
    pattern: /is ignored, because the failover segment is disabled|Recovery of instance '(?<id>[^']{1,40})' is ignored as it is in '(?<state>\w+)' state|Skipped host '(?<peer>[^']{1,100})' recovery as no instances/
    hints: [the failover segment is disabled, "' is ignored as it is in '", "' recovery as no instances"]
    says: nothing is recovered for {id} on {peer} ({state})
    symptom: Instances of a failed host are not recovered.
    meaning: 'The segment is disabled, or the instance is paused or rescued. No instances: the host is empty, or `evacuate_all_instances` is false and none has `HA_Enabled=True`.'
    now:
      - '`openstack segment show SEGMENT`; `openstack server set --property HA_Enabled=True SERVER`'
    prevent: Enable the segment again after maintenance.
    source: 'Masakari: engine/manager.py, engine/drivers/taskflow/instance_failure.py, host_failure.py'
    matches:
      - 2026-03-04 09:12:44.120 7 WARNING masakari.engine.drivers.taskflow.host_failure [-] Skipped host 'cmp2' recovery as no instances needs to be evacuated
    nearMisses:
      - '2026-03-04 09:12:44.120 7 INFO masakari.engine.manager [-] Processing notification 12 of type: VM'

  - id: masakari.no-reserved-host
    severity: critical
    layer: service
    title: Masakari has no host to evacuate to
    pattern: /No reserved_hosts available for evacuation/
    hints: [No reserved_hosts available]
    says: no reserved host for evacuation
    symptom: Instances of the dead host stay down.
    meaning: 'The segment recovers to reserved hosts, and has none: no host is marked as reserved, or each has served once.'
    now:
      - '`openstack segment host list SEGMENT`: is a host reserved, and not on maintenance?'
      - '`openstack segment host update SEGMENT HOST --reserved True`, or `openstack segment update SEGMENT --recovery_method auto`'
      - destructive: <<risk.evacuation>>
        do: 'When the host is surely off: `openstack server evacuate ID`; the data of a local disk is lost'
      - 'From Nova 2023.1 on it may arrive stopped: `openstack server start ID`'
    prevent: 'recovery_method auto_priority or rh_priority: the one when the other fails.'
    source: 'masakari: masakari/exception.py, masakari/engine/drivers/taskflow/driver.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR masakari.engine.manager [None req-0f0f1e1e admin] Failed to process notification '3fa8'. Reason: No reserved_hosts available for evacuation."
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 INFO masakari.engine.taskflow [None req-0f0f1e1e admin] Enabling reserved host: 'cmp9'"

  - id: masakari.evacuation-failed
    vague: true
    severity: critical
    layer: service
    title: Masakari could not bring instances back
    pattern: /Failed to evacuate instances? '?(?<what>[\w.-]+)|Failed to execute (?:host|instance) (?:recovery|failure flow)|Timeout for instance '(?<id>[^']+)' evacuation/
    hints:
      - 'Failed to evacuate '
      - Failed to execute host
      - Failed to execute instance
      - Timeout for instance '
    says: evacuation or restart failed ({what}{id})
    ends: never
    symptom: Instances that failed, or whose host did, may stay down.
    meaning: Nova refused (host counts as up, no room) or took longer than wait_period_after_evacuation. Or the disks are not on shared storage, or the segment has no other host.
    now:
      - '`openstack server list --all-projects --host DEAD-HOST`'
      - destructive: <<risk.evacuation>>
        do: '`openstack compute service list`: the host must be down, and surely switched off; then `openstack server evacuate ID`. A local disk is made anew from its image: its data is lost'
      - 'From Nova 2023.1 on it may arrive stopped: `openstack server start ID`'
      - 'Nova still counted the host as up: `wait_period_after_service_update` in masakari.conf must be longer than `service_down_time` of Nova'
    prevent: Keep the room of one host free; raise the wait when instances have large disks.
    source: 'masakari: masakari/engine/drivers/taskflow/host_failure.py, driver.py'
    audit: [IH08]
    matches:
      - 2026-11-21T12:03:04.123456789Z Failed to evacuate instances '2d,3e' from host 'cmp1'
      - "2026-11-21 12:03:04.123 4711 ERROR masakari.engine.manager [None req-0f0f1e1e admin] Failed to process notification '3fa8'. Reason: Failed to execute host recovery."
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Failed to evacuate all instances from failed_host: 'cmp1' using 'auto' workflow, retrying using 'reserved_host' workflow."
      - 2026-11-21 12:03:04.123 4711 INFO masakari.engine.taskflow [None req-0f0f1e1e admin] Successfully evacuate instances from host 'cmp2'

  - id: masakari.second-way
    severity: warning
    layer: service
    title: Masakari tries its second way to evacuate a host
    pattern: /Failed to evacuate all instances from failed_host:? '(?<peer>[^']{1,200})' using '(?<first>\w{1,20})' workflow/
    hints: [Failed to evacuate all instances from]
    says: the way {first} did not bring back all instances of {peer}; the other is tried
    symptom: Instances come back later. Whether all do, the next lines say.
    meaning: The segment has auto_priority or rh_priority. reserved_host fails when no host is reserved, auto when the scheduler finds no room.
    now:
      - '`openstack notification list`: finished means that the second way worked'
      - '`openstack segment host list SEGMENT`: mark a host as reserved again'
    prevent: Keep the room of one host free.
    source: 'masakari: engine/drivers/taskflow/driver.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to evacuate all instances from failed_host: 'cmp1' using 'auto' workflow, retrying using 'reserved_host' workflow."
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to evacuate all instances from failed_host 'cmp1' using 'reserved_host' workflow, retrying using 'auto' workflow
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to evacuate instances '2d,3e' from host 'cmp1'

  - id: masakari.fence-evacuate-failed
    severity: warning
    layer: service
    title: The fence agent for compute hosts cannot evacuate
    pattern: '/Could not evacuate instance: |Resurrection of instances from \S{1,200} failed|Could not calculate the domain names used by compute nodes|did not match any used inside nova|(?:fence_evacuate|fence_compute|NovaEvacuate).{0,200}Evacuation of .{0,200}failed/'
    hints:
      - 'Could not evacuate instance: '
      - 'Resurrection of instances from '
      - Could not calculate the domain names used by compute nodes
      - did not match any used inside nova
      - ': Evacuation of '
    says: the fence agent for compute hosts cannot evacuate
    symptom: The instances of the lost host stay down.
    meaning: '`domain` does not turn the node name into the host name of Nova, the account is wrong, or `no_shared_storage` does not fit the disks. Or no other host has room.'
    now:
      - '`openstack compute service list`; `pcs resource config nova-evacuate`; the log of nova-api at that time'
    prevent: The same names in Pacemaker and Nova.
    source: 'fence-agents: agents/evacuate, agents/compute'
    matches:
      - '2026-11-21T12:03:04.123456789Z fence_evacuate: Evacuation of 7b1e on cmp1 failed: Invalid state of instance files'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z fence_evacuate: Evacuation of 7b1e on cmp1 started'

  - id: masakari.instance-not-restarted
    severity: warning
    layer: service
    title: Masakari cannot stop and start a failed instance
    pattern: '/InstanceRecoveryFailureException: (?:Failed to (?:stop|start) instance |Invalid state for Instance )|Invalid state for Instance \S{1,200} Expected state: ''STOPPED''/'
    hints: ['Failed to stop instance ', 'Failed to start instance ', 'Invalid state for Instance ']
    says: Masakari cannot stop and start a failed instance
    symptom: Instances of a failed host or process are not brought back.
    meaning: 'Nova did not reach the state within `wait_period_after_power_off` or `wait_period_after_power_on`: nova-compute is down there, or the guest cannot start.'
    now:
      - '`openstack server event list ID`, and the log of nova-compute; then `openstack server start ID`'
    prevent: Try the failure of a host before users come.
    source: 'Masakari: engine/drivers/taskflow/instance_failure.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: ERROR masakari.exception.InstanceRecoveryFailureException: Failed to start instance 7b1e'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: ERROR nova.compute.manager Failed to start instance 7b1e'

  - id: masakari.not-protected
    severity: info
    layer: service
    title: A crashed instance is not one that Masakari restarts
    pattern: '/Skipping recovery for instance: (?<id>\S+) as it is not Ha_Enabled/'
    hints: [as it is not Ha_Enabled]
    says: instance {id} is not marked for recovery
    symptom: An instance whose QEMU died stays off.
    meaning: Only instances with the property `HA_Enabled=True` are restarted.
    now:
      - '`openstack server start ID`; `openstack server set --property HA_Enabled=True ID`'
    prevent: '`[instance_failure] process_all_instances = true` in masakari.conf, if all are meant.'
    source: 'masakari: masakari/engine/drivers/taskflow/instance_failure.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO masakari [req-0f0f1e1e admin] Skipping recovery for instance: 3fa85f64-5717-4562-b3fc-2c963f66afa6 as it is not Ha_Enabled'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO masakari [req-0f0f1e1e admin] Stopping instance: 3fa85f64-5717-4562-b3fc-2c963f66afa6'
