# The host and process monitors of Masakari.

signatures:
  - id: masakari.not-watching
    severity: warning
    layer: service
    title: Masakari's host monitor watches nothing
    pattern: /hostmonitor skips monitoring hosts|Neither pacemaker nor pacemaker-remote is running|Corosync communication is failed|Pacemaker cluster doesn't have quorum/
    hints:
      - hostmonitor skips monitoring
      - Neither pacemaker nor
      - Corosync communication is failed
      - Pacemaker cluster doesn't
    says: hosts are not watched
    symptom: When a compute host fails, nothing is evacuated.
    meaning: 'Pacemaker does not run here, has no quorum, or the monitor looks at another interface than Corosync uses. In a container it does not see the services: set `pacemaker_node_type` in [host] to cluster or remote.'
    now:
      - '`pcs status`'
      - '`corosync_multicast_interfaces` and `_ports` in masakarimonitors.conf against corosync.conf'
    prevent: Alert on this line.
    source: 'masakari-monitors: masakarimonitors/hostmonitor/host_handler/handle_host.py'
    atLeast: 3
    matches:
      - |-
        2026-11-21 12:03:04.123 4711 WARNING masakarimonitors.hostmonitor.host_handler.handle_host [None req-0f0f1e1e admin] hostmonitor skips monitoring hosts.
        2026-11-21 12:03:24.123 4711 WARNING masakarimonitors.hostmonitor.host_handler.handle_host [None req-0f0f1e1e admin] hostmonitor skips monitoring hosts.
        2026-11-21 12:03:44.123 4711 WARNING masakarimonitors.hostmonitor.host_handler.handle_host [None req-0f0f1e1e admin] hostmonitor skips monitoring hosts.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 INFO masakarimonitors.hostmonitor.host_handler.handle_host [None req-0f0f1e1e admin] 'cmp2' is 'online' (current: 'online')."

  - id: masakari.cluster-not-read
    severity: warning
    layer: service
    title: The host monitor cannot look at the cluster
    pattern: "/Corosync communication using '(?<nic>[^']{1,40})' is failed|^Command: (?:sudo .{0,100})?(?<tool>cibadmin --query|crm_mon -X)/"
    hints: [Corosync communication using, cibadmin --query, crm_mon -X]
    says: the monitor fails at {nic}{tool}
    symptom: Instances of a failed host are not recovered.
    meaning: 'It listens with tcpdump on corosync_multicast_interfaces and corosync_multicast_ports: they are wrong, or tcpdump or sudo is missing. A remote node needs `restrict_to_remotes = True`; a container needs the IPC of the host to reach Pacemaker.'
    now:
      - '`cibadmin --query` as the monitor runs it; `ss -ulpn | grep corosync`'
      - Correct [host] in masakarimonitors.conf
    prevent: Look at the log of the monitor after its first start.
    source: 'masakari-monitors: hostmonitor/host_handler/handle_host.py'
    matches:
      - 2026-03-04 09:12:44.120 7 WARNING masakarimonitors.hostmonitor.host_handler.handle_host [-] Corosync communication using 'eth0' is failed.
    nearMisses:
      - 2026-03-04 09:12:44.120 7 INFO masakarimonitors.hostmonitor.host_handler.handle_host [-] Corosync communication using 'eth0' is normal.

  - id: masakari.member-unstable
    severity: warning
    layer: service
    title: The host monitor does not trust Pacemaker on its own host
    pattern: /is unstable state on cluster|crmadmin command output/
    hints: [is unstable state on cluster, crmadmin command output]
    says: the host monitor does not trust Pacemaker on its own host
    symptom: Instances of a failed host or process are not brought back.
    meaning: '`crmadmin -S` with the name of the monitor did not answer S_IDLE or S_NOT_DC. During a failover that passes. If it stays, `hostname` of the monitor is not the node name, this is a remote node, or the monitor cannot run crmadmin as root or reach Pacemaker from its container.'
    now:
      - '`crm_node -n; crmadmin -S NAME`; write that name as `hostname` in [DEFAULT] of masakarimonitors.conf'
      - To watch remote nodes run the monitor on the full members, with `restrict_to_remotes = True`
    prevent: Try the failure of a host before users come.
    source: 'masakari-monitors: hostmonitor/host_handler/handle_host.py'
    matches:
      - "Mar  4 09:12:44 ctl2 masakari-engine[1810]: WARNING 'cmp1' is unstable state on cluster."
    nearMisses:
      - "Mar  4 09:12:44 ctl2 masakari-engine[1810]: INFO 'cmp1' is 'online'."

  - id: masakari.corosync-options
    severity: critical
    layer: service
    title: The host monitor is not told where Corosync talks
    pattern: /corosync_multicast_interfaces or corosync_multicast_ports/
    hints: [or corosync_multicast_ports]
    says: the host monitor lacks the interfaces or ports of Corosync
    symptom: No failure of a host is noticed.
    meaning: On a full member of the cluster both options are needed, also with unicast, and as many ports as interfaces.
    now:
      - '`corosync-cfgtool -s`: the addresses, and so the interfaces'
      - '`corosync_multicast_interfaces = eth0` and `corosync_multicast_ports = 5405` in `[host]` of masakarimonitors.conf; restart the monitor'
    prevent: Read the log of the monitor after its first start.
    source: 'masakari-monitors: masakarimonitors/hostmonitor/host_handler/handle_host.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR masakarimonitors.hostmonitor.host_handler.handle_host [req-0f0f1e1e admin] corosync_multicast_interfaces or corosync_multicast_ports is not set.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO masakarimonitors.hostmonitor.host_handler.handle_host [req-0f0f1e1e admin] Corosync communication using 'eth0' is normal.

  - id: masakari.consul-unread
    severity: warning
    layer: service
    title: The host monitor cannot read Consul
    pattern: /Consul agent of \S{1,200} not exist|Failed to get members of (?:manage|tenant|storage)|Exception when host-monitor by consul/
    hints: ['Consul agent of ', 'Failed to get members of ', Exception when host-monitor by consul]
    says: the host monitor cannot read Consul
    symptom: Instances of a failed host or process are not brought back.
    meaning: '`agent_manage`, `agent_tenant` or `agent_storage` in [consul] is missing for a network of the matrix, or no agent listens there.'
    now:
      - '`consul members` for each network; write ADDRESS:PORT of each local agent into [consul]'
    prevent: Try the failure of a host before users come.
    source: 'masakari-monitors: hostmonitor/consul_check, conf/consul.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: ERROR Exception when host-monitor by consul: Consul agent of storage not exist.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: INFO consul members are alive'

  - id: masakari.ipmi-not-answering
    severity: warning
    layer: service
    title: The host monitor cannot ask the BMC of a lost host
    pattern: /ipmitool command output stderr|ipmitool command output stdout|Retry executing ipmitool command/
    hints:
      - ipmitool command output stderr
      - ipmitool command output stdout
      - Retry executing ipmitool command
    says: the host monitor cannot ask the BMC of a lost host
    symptom: Instances of a failed host or process are not brought back.
    meaning: 'ipmitool is missing where the monitor runs, the BMC does not answer, or it says that the power is on: fencing rebooted the host instead of switching it off. The host is then reported as UNKNOWN, and not evacuated.'
    now:
      - '`ipmitool -I lanplus -H BMC -U USER -a power status` where the monitor runs'
      - '`pcs property set stonith-action=off`; raise `stonith_wait` in [host] if fencing is slow'
      - 'Without a BMC: `disable_ipmi_check = True` in [host], only if other fencing switches a lost host off. Else an instance can run twice'
    prevent: Try the failure of a host before users come.
    source: 'masakari-monitors: hostmonitor/host_handler/handle_host.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: WARNING Retry executing ipmitool command. (ipmitool command output stdout: Chassis Power is on)'
    nearMisses:
      - "Mar  4 09:12:44 ctl2 masakari-engine[1810]: INFO 'cmp1' is 'offline'."

  - id: masakari.no-ipmi
    severity: warning
    layer: service
    title: The host monitor cannot tell whether a host is off
    pattern: /Failed to get params of ipmi RA/
    hints: [Failed to get params of ipmi RA]
    says: the host monitor finds no IPMI fence device
    symptom: A dead host is reported as UNKNOWN, and nothing is evacuated.
    meaning: The monitor asks the IPMI of the host, with what it finds in the fence resource of Pacemaker. There is none for this host, or it is of an agent that the monitor does not read.
    now:
      - '`cibadmin --query --scope resources`: the fence device of the host'
      - 'Only if Pacemaker surely fences it: `[host] disable_ipmi_check = true` in masakarimonitors.conf; restart the monitor'
    prevent: Cut the power of a test host once, and watch the evacuation.
    source: 'masakari-monitors: masakarimonitors/hostmonitor/host_handler/handle_host.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR masakarimonitors.hostmonitor.host_handler.handle_host [req-0f0f1e1e admin] Failed to get params of ipmi RA.
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 INFO masakarimonitors.hostmonitor.host_handler.handle_host [req-0f0f1e1e admin] 'cmp1' is 'online' (current: 'online')."

  - id: masakari.process-missing
    severity: warning
    layer: service
    title: The process monitor does not find a process
    pattern: /Process '(?<name>[^']{1,200})' is not found\./
    hints: ["' is not found."]
    programs: /masakari/
    says: the monitor misses {name}
    symptom: The service is restarted again and again, and nova-compute is disabled.
    meaning: 'The process has ended, or process_list.yaml names another path than it runs under: the sample has /usr/local/bin.'
    now:
      - '`ps -ef | grep nova-compute`; correct process_name in /etc/masakarimonitors/process_list.yaml'
      - '`openstack compute service set --enable HOST nova-compute`'
    prevent: Leave restarts to systemd or the container engine.
    source: 'masakari-monitors: processmonitor/process_handler/handle_process.py'
    matches:
      - 2026-03-04 09:12:44.120 7 WARNING masakarimonitors.processmonitor.process_handler.handle_process [-] Process '/usr/local/bin/nova-compute' is not found.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Image 'cirros' is not found.

  - id: masakari.process-list-unread
    severity: warning
    layer: service
    title: The process monitor cannot read its list
    pattern: /Failed to load process list file|Failed to reload process list file/
    hints: [Failed to load process list file, Failed to reload process list file]
    says: the process monitor cannot read its list
    symptom: Instances of a failed host or process are not brought back.
    meaning: process_list.yaml is missing at `process_list_path`, not readable for its user, or no valid YAML.
    now:
      - Write /etc/masakarimonitors/process_list.yaml after the sample, with the paths and units of this host; restart the monitor
    prevent: Try the failure of a host before users come.
    source: 'masakari-monitors: processmonitor/process.py'
    matches:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: ERROR Failed to load process list file.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: INFO process list is loaded'

  - id: masakari.process-not-restarted
    severity: warning
    layer: service
    title: The process monitor has given up a process
    pattern: /because it failed to restart previously/
    hints: [because it failed to restart previously]
    says: the process monitor has given up a process
    symptom: The compute service of the host is disabled; its instances run on.
    meaning: Its `restart_command` failed or the process ended again, so Masakari was told. The command may name a unit that this host does not have.
    now:
      - Start the service by hand and read its log; correct process_list.yaml
      - '`openstack compute service set --enable HOST nova-compute`'
    prevent: Try the failure of a host before users come.
    source: 'masakari-monitors: processmonitor/process_handler/handle_process.py'
    matches:
      - "Mar  4 09:12:44 ctl2 masakari-engine[1810]: WARNING Process '/usr/bin/nova-compute' doesn't be restarted because it failed to restart previously."
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 masakari-engine[1810]: INFO Restart of process with executing command: systemctl restart nova-compute'

  - id: masakari.notification-not-sent
    severity: warning
    layer: service
    title: A monitor cannot hand its notification to the API
    pattern: /Retry sending a notification\. \((?<why>.{0,120})/
    hints: [Retry sending a notification]
    says: 'the notification is not taken: {why}'
    symptom: Instances of a failed host are not recovered.
    meaning: '400: the host is in no segment, or under another name. 401 or no endpoint: [api] in masakarimonitors.conf has a wrong account, `region` or `api_interface`. 409: the host is on maintenance. 500: see the log of masakari-api.'
    now:
      - '`openstack segment host list SEGMENT; openstack endpoint list --service instance-ha`'
    prevent: Try a recovery before it is needed.
    source: 'masakari-monitors: masakarimonitors/ha/masakari.py'
    matches:
      - '2026-03-04 09:12:44.120 7 WARNING masakarimonitors.ha.masakari [-] Retry sending a notification. (HttpException: 500)'
    nearMisses:
      - 2026-03-04 09:12:44.120 7 INFO masakarimonitors.ha.masakari [-] Send a notification.
