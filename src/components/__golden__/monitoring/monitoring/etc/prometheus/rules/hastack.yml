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
          users: Instances on it are down. Its services fail over if the other hosts are healthy.
          remedy: hastack status shows the remaining redundancy. hastack host power on {{ $labels.host }} switches it on.
          fired_by: lab power off ctl3
      - alert: DiskNearlyFull
        expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.1 and node_filesystem_readonly == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.mountpoint }} of {{ $labels.host }} has {{ $value | humanizePercentage }} left"
          users: No impact yet. When it is full, the database of this host stops, and logs end.
          remedy: hastack ssh {{ $labels.host }}, then du -xh -d 2 {{ $labels.mountpoint }} | sort -h | tail shows what uses the space.
          fired_by: lab shell ctl2 -- fill a small file system at /mnt
      - alert: ClockApart
        expr: abs((node_time_seconds - timestamp(node_time_seconds)) - scalar(quantile(0.5, (node_time_seconds - timestamp(node_time_seconds))))) > 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: the clock of {{ $labels.host }} is {{ $value | humanizeDuration }} off that of the others
          users: Logins fail intermittently because tokens appear expired or not yet valid.
          remedy: hastack ssh {{ $labels.host }} -- chronyc tracking shows its time source. hastack apply restores the chrony configuration.
          fired_by: lab shell ctl3 -- date --set="+20 seconds", without chrony, on a twin with a kernel of its own
      - alert: PacketsLost
        expr: rate(node_netstat_Tcp_RetransSegs[1m]) / rate(node_netstat_Tcp_OutSegs[1m]) > 0.05
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.host }} retransmits {{ $value | humanizePercentage }} of its TCP segments"
          users: Everything is slower, and some requests fail.
          remedy: hastack check --hosts checks its links. Usual causes are a cable, a switch port or a duplex mismatch.
          fired_by: lab loss ctl2 data 20
      - alert: ConnectionTableNearlyFull
        expr: node_nf_conntrack_entries / node_nf_conntrack_entries_limit > 0.8
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: the connection tracking table of {{ $labels.host }} is {{ $value | humanizePercentage }} full
          users: No impact yet. When it is full, this host and its instances drop new connections.
          remedy: "On a network or compute host, hastack ssh {{ $labels.host }} -- ovs-appctl dpctl/dump-conntrack lists the connections. For a larger table, set net.netfilter.nf_conntrack_max under config: sysctl.conf."
          fired_by: lab shell ctl2 -- send UDP to many loopback addresses
      - alert: ServiceStopped
        expr: hastack_unit_active == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.unit }} does not run on {{ $labels.host }}"
          users: No impact while the service runs on another host.
          remedy: hastack doctor says why it ended. hastack recover starts what has failed, hastack apply what somebody stopped.
          fired_by: lab shell ctl3 -- systemctl stop memcached
      - alert: CableOut
        expr: node_network_carrier{device=~"bond0|eno1"} == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.device }} of {{ $labels.host }} has no link"
          users: "No impact if the other hosts are healthy: its services have failed over."
          remedy: Look at the cable and the port of the switch. hastack status shows the remaining redundancy.
          fired_by: lab cut ctl3 management
      - alert: DiskFailed
        expr: hastack_disk_failed{use!="swift"} == 1
        for: 90s
        labels:
          severity: critical
        annotations:
          summary: "a disk is missing or unreadable: {{ $labels.disk }} of {{ $labels.host }}{{ with $labels.serial }}, serial {{ . }}{{ end }}{{ with $labels.slot }}, slot {{ . }}{{ end }}"
          users: No impact while other replicas exist. Another disk failure may lose data.
          remedy: Install an empty disk and run hastack disk replace {{ $labels.host }} {{ $labels.disk }}. hastack disk list shows all disks.
          fired_by: lab shell ctl3 -- delete an OSD's file
      - alert: DiskFailing
        expr: hastack_disk_smart_failing == 1
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "SMART expects a disk to fail: {{ $labels.disk }} of {{ $labels.host }}{{ with $labels.serial }}, serial {{ . }}{{ end }}{{ with $labels.slot }}, slot {{ . }}{{ end }}"
          users: No impact yet. Reads from it may be slow.
          remedy: hastack disk list shows the values. {{ if match "ceph|swift|drbd" $labels.use }}Install an empty disk and run hastack disk replace {{ $labels.host }} {{ $labels.disk }}.{{ else }}Replace it soon; hastack host replace reinstalls a host whose system disk is lost.{{ end }}
          fired_by: lab shell ctl3 -- a smartctl in /usr/local/sbin that reports a failed health check, on a machine
      - alert: AddressGone
        expr: absent(node_network_address_info{address="10.10.1.10"}) or absent(node_network_address_info{address="10.10.10.10"})
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: no host holds the VIP {{ $labels.address }}
          users: The services behind this VIP are unreachable.
          remedy: hastack recover restores the VIP.
          fired_by: lab shell ctl1 -- systemctl stop keepalived, on every controller
      - alert: AddressTwice
        expr: count by (address) (count by (address, host) (timestamp(node_network_address_info{address=~"10\\.10\\.1\\.10|10\\.10\\.10\\.10"}) == on (host) group_left () timestamp(up{job="node"}))) > 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} hosts hold the VIP {{ $labels.address }}"
          users: Connections to the VIP break intermittently.
          remedy: hastack recover removes the VIP from all hosts but one.
          fired_by: lab shell ctl2 -- ip address add VIP/32 dev lo, and on ctl3
      - alert: BalancerStopped
        expr: up{job="haproxy"} == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: HAProxy on {{ $labels.host }} does not answer
          users: No impact while its VIPs fail over to another host. Without any load balancer, all APIs are down.
          remedy: hastack recover starts it again.
          fired_by: lab shell ctl3 -- systemctl stop haproxy
      - alert: ServerOut
        expr: label_replace(min by (proxy, server) (haproxy_server_status{state="DOWN", proxy!~"", server!~".*-unchecked"}) == 1, "host", "$1", "server", "(.*)")
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.proxy }} on {{ $labels.server }} is down in HAProxy: its health check fails"
          users: "No impact: the other backend servers take the requests."
          remedy: hastack recover restarts what hangs, and hastack doctor says why.
          fired_by: lab shell ctl3 -- systemctl stop keystone
      - alert: LastServer
        expr: sum by (proxy) (max by (proxy, server) (haproxy_server_status{state="UP", server!~".*-unchecked"})) == 1 and count by (proxy) (max by (proxy, server) (haproxy_server_status{state="UP", server!~".*-unchecked"})) > 1 unless on (proxy) haproxy_server_status{proxy=~""}
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.proxy }} has one server left"
          users: No impact yet. The next failure takes it down.
          remedy: hastack status shows the others, hastack recover brings them back.
          fired_by: lab shell ctl2 -- systemctl stop keystone, and on ctl3
      - alert: NobodyServes
        expr: sum by (proxy) (max by (proxy, server) (haproxy_server_status{state="UP", server!~".*-unchecked"})) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: no server of {{ $labels.proxy }} answers
          users: Everything that depends on {{ $labels.proxy }} fails.
          remedy: hastack recover
          fired_by: lab shell ctl1 -- systemctl stop keystone, on every controller
      - alert: RequestsFail
        expr: sum by (proxy) (rate(haproxy_backend_http_responses_total{code="5xx"}[1m])) / sum by (proxy) (rate(haproxy_backend_http_responses_total[1m])) > 0.05 and sum by (proxy) (increase(haproxy_backend_http_responses_total{code="5xx"}[1m])) > 5
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.proxy }} fail"
          users: API calls fail with HTTP 500 to 504.
          remedy: hastack doctor reads the logs of all hosts and names the cause.
          fired_by: lab shell ctl1 -- lock the account of Keystone in the database, while somebody logs in
      - alert: RequestsWait
        expr: max by (proxy) (haproxy_backend_current_queue) > 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} requests to {{ $labels.proxy }} are queued in HAProxy"
          users: Responses are slow.
          remedy: "hastack status shows which backend servers are down. If none is, add workers: services: { NAME: { workers: 8 } }."
          fired_by: lab shell ctl1 -- curl --parallel --parallel-max 200, to Keystone
      - alert: DatabaseStopped
        expr: mysql_up == 0
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: MariaDB on {{ $labels.host }} does not answer
          users: No impact while the other database nodes have quorum.
          remedy: hastack recover rejoins the node to the cluster.
          fired_by: lab shell ctl3 -- systemctl stop mariadb
      - alert: DatabaseRefuses
        expr: max(mysql_global_status_wsrep_cluster_status) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "Galera has lost quorum (non-Primary): reads and writes fail"
          users: Nobody can log in, and nothing can be changed. Instances keep running.
          remedy: hastack recover bootstraps Galera from the most advanced node.
          fired_by: lab power off ctl2, and ctl3
      - alert: DatabaseHeldUp
        expr: rate(mysql_global_status_wsrep_flow_control_paused_ns[1m]) / 1e9 > 0.1
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: Galera flow control pauses writes {{ $value | humanizePercentage }} of the time
          users: API calls that write are slow.
          remedy: hastack status and the load of the hosts show which node is slow. The usual cause is a full or failing disk.
          fired_by: lab shell ctl3 -- mariadb -e "LOCK TABLES a_table WRITE; SELECT SLEEP(120)", while ctl1 writes to it
      - alert: DatabaseConnections
        expr: mysql_global_status_threads_connected / mysql_global_variables_max_connections > 0.8
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of the connections to MariaDB on {{ $labels.host }} are in use"
          users: No impact yet. At max_connections, requests fail.
          remedy: "hastack doctor says who holds them. To raise the limit: config: { my.cnf: { mariadbd: { max_connections: 8192 } } }."
          fired_by: lab shell ctl3 -- mariadb -e "SET GLOBAL max_connections = 10"
      - alert: DatabaseLastMember
        expr: max(mysql_global_status_wsrep_cluster_size) == 1 and max(mysql_global_status_wsrep_cluster_status) == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: only one Galera node is left
          users: No impact yet. The next failure stops the cloud.
          remedy: hastack recover brings the others back.
          fired_by: lab shell ctl2 -- systemctl stop mariadb, then on ctl3
      - alert: MessagingApart
        expr: rabbitmq_unreachable_cluster_peers_count > scalar(count(max by (host) (up) == 0 and on (host) up{job="rabbitmq"}) or vector(0))
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: RabbitMQ on {{ $labels.host }} cannot reach {{ $value }} of its peers
          users: No impact while a majority of nodes is connected. Otherwise new instances and volumes wait.
          remedy: hastack recover rejoins the partitioned nodes.
          fired_by: lab shell ctl3 -- systemctl stop rabbitmq-server
      - alert: MessagingRefuses
        expr: max by (host) ({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark"}) == 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: RabbitMQ on {{ $labels.host }} has a memory or disk alarm and blocks publishers
          users: New instances, networks and volumes wait.
          remedy: hastack ssh {{ $labels.host }} -- rabbitmq-diagnostics alarms says which. Then free memory or disk space.
          fired_by: lab shell ctl3 -- rabbitmqctl set_vm_memory_high_watermark 0.001
      - alert: MessagesWait
        expr: sum(rabbitmq_queue_messages_ready) > 1000
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} messages in RabbitMQ are waiting for a consumer"
          users: Tasks take long or never end.
          remedy: hastack status says which service does not run. hastack recover restarts it.
          fired_by: lab shell ctl1 -- publish 2000 messages that nobody takes
      - alert: CertificateEnds
        expr: (hastack_certificate_end_seconds - time()) / 86400 < 21
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: the certificate {{ $labels.file }} on {{ $labels.host }} expires in {{ $value | humanize }} days
          users: No impact yet. Once it expires, TLS connections fail.
          remedy: hastack rotate renews it without downtime. If it is your own certificate, replace the file and run hastack apply.
          fired_by: lab shell ctl3 -- put a certificate for two days into /etc/hastack/tls
      - alert: BackupOld
        expr: time() - (max(hastack_done_seconds{what="backup"}) or min(hastack_done_seconds{what="watched"})) > 93600
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: the last backup is {{ $value | humanizeDuration }} old
          users: No impact. If the database is lost, so are all changes since that backup.
          remedy: hastack backup --to /srv/backups, from cron.
          fired_by: lab shell ctl1 -- touch -d "1 year ago" /var/lib/hastack/done/*, on every controller
      - alert: RestoreUnproven
        expr: time() - (max(hastack_done_seconds{what="restore"}) or min(hastack_done_seconds{what="watched"})) > 3024000
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: no restore has been tested for {{ $value | humanizeDuration }}
          users: No impact. A broken backup would go unnoticed until it is needed.
          remedy: hastack backup --verify restores one beside the database and compares it.
          fired_by: lab shell ctl1 -- touch -d "1 year ago" /var/lib/hastack/done/*, on every controller
      - alert: DrillOld
        expr: time() - (max(hastack_done_seconds{what="drill"}) or min(hastack_done_seconds{what="watched"})) > 8640000
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: the last drill was {{ $value | humanizeDuration }} ago
          users: No impact. Changes since then may have broken failover.
          remedy: hastack drill
          fired_by: lab shell ctl1 -- touch -d "1 year ago" /var/lib/hastack/done/*, on every controller
      - alert: NotMeasured
        expr: up{job!="haproxy"} == 0 unless on (host) max by (host) (up) == 0 unless on (job) up{job="ceph"} == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Prometheus cannot scrape {{ $labels.job }} on {{ $labels.host }}
          users: No impact.
          remedy: hastack recover starts what has failed, hastack apply what somebody stopped.
          fired_by: lab shell ctl3 -- systemctl stop prometheus-node-exporter
      - alert: MeasuredLongAgo
        expr: time() - node_textfile_mtime_seconds{file=~".*/hastack.prom"} > 180 or max by (host) (hastack_not_measured) == 1
        for: 15s
        labels:
          severity: warning
        annotations:
          summary: the service, certificate and backup metrics of {{ $labels.host }} are stale
          users: No impact.
          remedy: hastack ssh {{ $labels.host }} -- journalctl -u hastack-collect says why.
          fired_by: lab shell ctl3 -- systemctl stop hastack-collect.timer
      - alert: AlertsUndelivered
        expr: sum by (integration) (increase(alertmanager_notifications_failed_total[5m])) > 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: alerts cannot be delivered by {{ $labels.integration }}
          users: No impact. You may be missing other alerts.
          remedy: hastack ssh to a controller, then journalctl -u prometheus-alertmanager says why. Recipients are set in the spec under services.monitoring.
          fired_by: lab cut of the network to the mail server
      - alert: Heartbeat
        expr: vector(1)
        annotations:
          summary: monitoring works
