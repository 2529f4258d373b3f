# Written by hastack; local changes are overwritten.
# To change an option: `config:` in the spec.

groups:
  - name: hastack
    interval: 15s
    rules:
      - alert: HostSilent
        expr: max by (host) (up) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.host }} does not answer"
          users: Instances on it are down. The rest goes on, if the other hosts are well.
          remedy: hastack status says what is left. hastack host power on {{ $labels.host }} switches it on.
          fired_by: lab power off ctl3
      - alert: DiskNearlyFull
        expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.1 and node_filesystem_readonly == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.mountpoint }} of {{ $labels.host }} has {{ $value | humanizePercentage }} left"
          users: Nothing yet. When it is full, the database of this host stops, and logs end.
          remedy: hastack ssh {{ $labels.host }}, then du -xh -d 2 {{ $labels.mountpoint }} | sort -h | tail shows what takes the room.
          fired_by: lab shell ctl2 -- fill a small file system at /mnt
      - alert: ClockApart
        expr: abs((node_time_seconds - timestamp(node_time_seconds)) - scalar(quantile(0.5, (node_time_seconds - timestamp(node_time_seconds))))) > 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: the clock of {{ $labels.host }} is {{ $value | humanizeDuration }} off that of the others
          users: "Log-ins fail now and then: a token has ended, or is not valid yet."
          remedy: hastack ssh {{ $labels.host }} -- chronyc tracking says what it follows. hastack apply sets it up anew.
          fired_by: lab shell ctl3 -- date --set="+20 seconds", without chrony, on a twin with a kernel of its own
      - alert: PacketsLost
        expr: rate(node_netstat_Tcp_RetransSegs[1m]) / rate(node_netstat_Tcp_OutSegs[1m]) > 0.05
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.host }} sends {{ $value | humanizePercentage }} of its packets again"
          users: Everything is slower, and some requests fail.
          remedy: hastack check --hosts looks at its links. A cable, a port of the switch or a duplex setting, as a rule.
          fired_by: lab loss ctl2 data 20
      - alert: ServiceStopped
        expr: hastack_unit_active == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.unit }} does not run on {{ $labels.host }}"
          users: Nothing, as long as it runs elsewhere.
          remedy: hastack doctor says why it ended. hastack recover starts what has failed, hastack apply what somebody stopped.
          fired_by: lab shell ctl3 -- systemctl stop memcached
      - alert: CableOut
        expr: node_network_carrier{device=~"bond0|eno1"} == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.device }} of {{ $labels.host }} has no link"
          users: "Nothing, if the others are well: they have taken over what it did."
          remedy: Look at the cable and the port of the switch. hastack status says what is left.
          fired_by: lab cut ctl3 management
      - alert: AddressGone
        expr: absent(node_network_address_info{address="10.10.1.10"}) or absent(node_network_address_info{address="10.10.10.10"})
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: no host holds the address {{ $labels.address }}
          users: Whoever comes by this address gets no answer.
          remedy: hastack recover gives it to a host again.
          fired_by: lab shell ctl1 -- systemctl stop keepalived, on every controller
      - alert: AddressTwice
        expr: count by (address) (count by (address, host) (timestamp(node_network_address_info{address=~"10\\.10\\.1\\.10|10\\.10\\.10\\.10"}) == on (host) group_left () timestamp(up{job="node"}))) > 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} hosts hold the address {{ $labels.address }}"
          users: Connections break now and then, depending on which of them answers.
          remedy: hastack recover takes it from all but one.
          fired_by: lab shell ctl2 -- ip address add VIP/32 dev lo, and on ctl3
      - alert: BalancerStopped
        expr: up{job="haproxy"} == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: HAProxy on {{ $labels.host }} does not answer
          users: "Nothing: its addresses are on another host. With the last balancer the whole cloud is gone."
          remedy: hastack recover starts it again.
          fired_by: lab shell ctl3 -- systemctl stop haproxy
      - alert: ServerOut
        expr: label_replace(min by (proxy, server) (haproxy_server_status{state="DOWN", proxy!~"", server!~".*-unchecked"}) == 1, "host", "$1", "server", "(.*)")
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.proxy }} on {{ $labels.server }} gets no requests: it does not answer"
          users: "Nothing: the others answer."
          remedy: hastack recover restarts what hangs, and hastack doctor says why.
          fired_by: lab shell ctl3 -- systemctl stop keystone
      - alert: LastServer
        expr: sum by (proxy) (max by (proxy, server) (haproxy_server_status{state="UP", server!~".*-unchecked"})) == 1 and count by (proxy) (max by (proxy, server) (haproxy_server_status{state="UP", server!~".*-unchecked"})) > 1 unless on (proxy) haproxy_server_status{proxy=~""}
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.proxy }} has one server left"
          users: Nothing yet. The next failure takes it down.
          remedy: hastack status shows the others, hastack recover brings them back.
          fired_by: lab shell ctl2 -- systemctl stop keystone, and on ctl3
      - alert: NobodyServes
        expr: sum by (proxy) (max by (proxy, server) (haproxy_server_status{state="UP", server!~".*-unchecked"})) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: no server of {{ $labels.proxy }} answers
          users: All that needs {{ $labels.proxy }} fails.
          remedy: hastack recover
          fired_by: lab shell ctl1 -- systemctl stop keystone, on every controller
      - alert: RequestsFail
        expr: sum by (proxy) (rate(haproxy_backend_http_responses_total{code="5xx"}[1m])) / sum by (proxy) (rate(haproxy_backend_http_responses_total[1m])) > 0.05 and sum by (proxy) (increase(haproxy_backend_http_responses_total{code="5xx"}[1m])) > 5
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.proxy }} fail"
          users: They get errors (500 to 504).
          remedy: hastack doctor reads the logs of all hosts and names the cause.
          fired_by: lab shell ctl1 -- lock the account of Keystone in the database, while somebody logs in
      - alert: RequestsWait
        expr: max by (proxy) (haproxy_backend_current_queue) > 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} requests wait until a server of {{ $labels.proxy }} has time for them"
          users: It is slow.
          remedy: "hastack status shows which servers are out. If none is, it needs more workers: services: { NAME: { workers: 8 } }."
          fired_by: lab shell ctl1 -- curl --parallel --parallel-max 200, to Keystone
      - alert: DatabaseStopped
        expr: mysql_up == 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: MariaDB on {{ $labels.host }} does not answer
          users: Nothing, as long as the others go on.
          remedy: hastack recover brings it back with the data of the others.
          fired_by: lab shell ctl3 -- systemctl stop mariadb
      - alert: DatabaseRefuses
        expr: max(mysql_global_status_wsrep_cluster_status) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "no member of the database has a majority: nothing can be read or written"
          users: Nobody can log in, and nothing can be changed. Instances go on.
          remedy: hastack recover finds the newest copy and starts from it.
          fired_by: lab power off ctl2, and ctl3
      - alert: DatabaseHeldUp
        expr: rate(mysql_global_status_wsrep_flow_control_paused_ns[1m]) / 1e9 > 0.1
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: the database waits {{ $value | humanizePercentage }} of the time for a slow member
          users: Whatever changes something is slow.
          remedy: "hastack status and the load of the hosts say which member is slow: a full or failing disk, as a rule."
          fired_by: lab shell ctl3 -- mariadb -e "LOCK TABLES a_table WRITE; SELECT SLEEP(120)", while ctl1 writes to it
      - alert: DatabaseConnections
        expr: mysql_global_status_threads_connected / mysql_global_variables_max_connections > 0.8
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of the connections to MariaDB on {{ $labels.host }} are taken"
          users: Nothing yet. When all are taken, requests fail.
          remedy: "hastack doctor says who holds them. More: config: { my.cnf: { mariadbd: { max_connections: 4000 } } }."
          fired_by: lab shell ctl3 -- mariadb -e "SET GLOBAL max_connections = 10"
      - alert: DatabaseLastMember
        expr: max(mysql_global_status_wsrep_cluster_size) == 1 and max(mysql_global_status_wsrep_cluster_status) == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: one member of the database is left
          users: Nothing yet. The next failure stops the cloud.
          remedy: hastack recover brings the others back.
          fired_by: lab shell ctl2 -- systemctl stop mariadb, then on ctl3
      - alert: MessagingApart
        expr: rabbitmq_unreachable_cluster_peers_count > scalar(count(max by (host) (up) == 0 and on (host) up{job="rabbitmq"}) or vector(0))
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: RabbitMQ on {{ $labels.host }} misses {{ $value }} of the others
          users: Nothing, as long as most of them see each other. Else new instances and volumes wait.
          remedy: hastack recover brings members together again.
          fired_by: lab shell ctl3 -- systemctl stop rabbitmq-server
      - alert: MessagingRefuses
        expr: max by (host) ({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark"}) == 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: RabbitMQ on {{ $labels.host }} has too little memory or disk and takes no messages
          users: New instances, networks and volumes wait.
          remedy: hastack ssh {{ $labels.host }} -- rabbitmq-diagnostics alarms says which. Then make room.
          fired_by: lab shell ctl3 -- rabbitmqctl set_vm_memory_high_watermark 0.001
      - alert: MessagesWait
        expr: sum(rabbitmq_queue_messages_ready) > 1000
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} messages wait in RabbitMQ, and nobody takes them"
          users: Tasks take long or never end.
          remedy: hastack status says which service does not run. hastack recover restarts it.
          fired_by: lab shell ctl1 -- publish 2000 messages that nobody takes
      - alert: CertificateEnds
        expr: (hastack_certificate_end_seconds - time()) / 86400 < 21
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: the certificate {{ $labels.file }} on {{ $labels.host }} ends in {{ $value | humanize }} days
          users: Nothing yet. When it has ended, they are refused.
          remedy: "hastack rotate renews it while everything runs. One that you brought yourself: put the new one in its place, then hastack apply."
          fired_by: lab shell ctl3 -- put a certificate for two days into /etc/hastack/tls
      - alert: BackupOld
        expr: time() - (max(hastack_done_seconds{what="backup"}) or min(hastack_done_seconds{what="watched"})) > 93600
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: the last backup is {{ $value | humanizeDuration }} old
          users: Nothing. What was changed since would be lost with the database.
          remedy: hastack backup --to /srv/backups, from cron.
          fired_by: lab shell ctl1 -- touch -d "1 year ago" /var/lib/hastack/done/*, on every controller
      - alert: RestoreUnproven
        expr: time() - (max(hastack_done_seconds{what="restore"}) or min(hastack_done_seconds{what="watched"})) > 3024000
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: for {{ $value | humanizeDuration }} no backup has been proven to be of use
          users: Nothing. A backup that cannot be restored is found out when it is needed.
          remedy: hastack backup --verify restores one beside the database and compares it.
          fired_by: lab shell ctl1 -- touch -d "1 year ago" /var/lib/hastack/done/*, on every controller
      - alert: DrillOld
        expr: time() - (max(hastack_done_seconds{what="drill"}) or min(hastack_done_seconds{what="watched"})) > 8640000
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: the last drill was {{ $value | humanizeDuration }} ago
          users: Nothing. What was changed since may have taken away what made the cluster survive a failure.
          remedy: hastack drill
          fired_by: lab shell ctl1 -- touch -d "1 year ago" /var/lib/hastack/done/*, on every controller
      - alert: NotMeasured
        expr: up{job!="haproxy"} == 0 unless on (host) max by (host) (up) == 0 unless on (job) up{job="ceph"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: nothing is known of {{ $labels.job }} on {{ $labels.host }}
          users: Nothing.
          remedy: hastack recover starts what has failed, hastack apply what somebody stopped.
          fired_by: lab shell ctl3 -- systemctl stop prometheus-node-exporter
      - alert: MeasuredLongAgo
        expr: time() - node_textfile_mtime_seconds{file=~".*/hastack.prom"} > 180 or max by (host) (hastack_not_measured) == 1
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: services, certificates and backups of {{ $labels.host }} are no longer looked at
          users: Nothing.
          remedy: hastack ssh {{ $labels.host }} -- journalctl -u hastack-collect says why.
          fired_by: lab shell ctl3 -- systemctl stop hastack-collect.timer
      - alert: AlertsUndelivered
        expr: sum by (integration) (increase(alertmanager_notifications_failed_total[5m])) > 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: alerts do not get out by {{ $labels.integration }}
          users: Nothing. You hear of nothing either.
          remedy: hastack ssh to a controller, then journalctl -u prometheus-alertmanager says why. Who is told stands in the spec under services.monitoring.
          fired_by: lab cut of the network to the mail server
      - alert: Heartbeat
        expr: vector(1)
        annotations:
          summary: monitoring works
