# Damaged or overloaded data of RabbitMQ: Mnesia, Khepri and queue files.

signatures:
  - id: rabbitmq.damaged-store
    severity: critical
    layer: messaging
    title: RabbitMQ cannot read its own files
    pattern: /not_a_dets_file,\s*"(?<file>[^"]+)"|premature_eof|Unable to recover vhost <<"(?<vhost>[^"]*)">> data|Bad start marker|Cannot open table(?! for trigger| \S{1,140} from the internal)|Failed to start message store of type \w+ for vhost(?!.{1,260}no longer exists)|\bnot_a_dets_file\b/
    hints:
      - not_a_dets_file
      - premature_eof
      - Unable to recover vhost
      - Bad start marker
      - Cannot open table
      - Failed to start message store
    programs: /rabbit/i
    says: RabbitMQ cannot read its own files ({file})
    symptom: The member does not start, or starts without its queues.
    meaning: 'Mostly they are damaged. It was cut off while writing: power loss, full disk, killed container.'
    now:
      - '`df -h /var/lib/rabbitmq`: room again?'
      - destructive: <<risk.member>>
        do: 'Others run and have a majority: stop this node, `rabbitmqctl forget_cluster_node rabbit@THIS` there; here move /var/lib/rabbitmq/mnesia aside, start, and join anew. Queues that only this node had are lost'
      - destructive: <<risk.messages>>
        do: 'not_a_dets_file: stop the node and move the named recovery.dets aside; messages in its queues may be lost'
      - destructive: <<risk.messages>>
        do: 'A vhost is not recovered: stop the node and move its directory in mnesia/NODE/msg_stores/vhosts aside. Its messages on this node are lost'
    prevent: Three members, a disk that keeps what was synced.
    source: 'https://github.com/rabbitmq/rabbitmq-server/pull/2194; RabbitMQ: deps/rabbit/src/rabbit_vhost_process.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {error,{not_a_dets_file,'
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Failed to start message store of type msg_store_persistent for vhost '/': {{badmatch,#{}},[]}"
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {badmatch,{error,{not_a_dets_file,"/var/lib/rabbitmq/mnesia/rabbit@ctl2/recovery.dets"}}}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Unable to recover vhost <<"/">> data. Reason {badmatch,{error,not_found}}
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Cannot open table for trigger a.b
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Failed to start message store of type msg_store_transient for vhost 'a': the vhost no longer exists!"
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Recovering 12 queues of type rabbit_classic_queue took 9ms

  - id: rabbitmq.queue-index-damaged
    severity: warning
    layer: messaging
    title: The index of a classic queue is damaged
    pattern: /rabbit_queue_index[,:](?:journal_minus_segment1?|parse_segment_entries|parse_pub_record_body|segment_plus_journal1?|action_to_entry)\b|Per-queue store CRC32 check failed|rabbit_variable_queue(?:,d,\[|:d\()\{delta,/
    hints:
      - '{delta,'
      - journal_minus_segment
      - parse_segment_entries
      - parse_pub_record_body
      - segment_plus_journal
      - action_to_entry
      - store CRC32 check failed
    says: the index of a classic queue is damaged
    symptom: The member or one of its virtual hosts stays down.
    meaning: 'It was cut off while writing: power loss, a full disk, a killed container.'
    now:
      - '`df -h /var/lib/rabbitmq`; stop the node and copy /var/lib/rabbitmq/mnesia'
      - 'Find the directory of the queue that the crash names: mnesia/NODE/msg_stores/vhosts/ID/queues/ID (its file .queue_name tells), before 3.7 mnesia/NODE/queues/ID'
      - destructive: <<risk.messages>>
        do: Move it aside, and start. The messages of that queue on this node are lost; users and policies stay
    prevent: Stop brokers before their hosts.
    source: 'RabbitMQ 3.8 and 4.1: rabbit_queue_index.erl, rabbit_classic_queue_store_v2.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> no function clause matching rabbit_variable_queue:d({delta,16384,200000,0,212992})
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {function_clause,[{rabbit_queue_index,journal_minus_segment1,[{no_pub,del,no_ack},
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {rabbit_queue_index,start,2}

  - id: rabbitmq.vhost-down
    severity: critical
    layer: messaging
    title: A virtual host of RabbitMQ is down
    pattern: /(?<!queue '[^']{1,255}' in )vhost '(?<vhost>[^']+)' is down\b(?! or inaccessible)/
    hints: ["' is down"]
    programs: /rabbit|oslo|amqp/i
    instead: [messaging.unreachable]
    says: virtual host {vhost} is down on this RabbitMQ member
    symptom: Services that reach this member cannot log in, others can.
    meaning: Mostly its message store is damaged, after a power cut or a full disk, or crashed; the member itself runs.
    now:
      - The first error about the vhost in this log; disk full?
      - '`rabbitmqctl restart_vhost -p / -n rabbit@HOST`, else restart the member'
    prevent: A health check that asks `rabbitmq-diagnostics check_virtual_hosts`.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_reader.erl, rabbit_vhost_process.erl'
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> access to vhost '/' refused for user 'nova': vhost '/' is down"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> home node 'rabbit@ctl1' of durable queue 'q' in vhost 'moses' is down or inaccessible
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> vhost '/' is up

  - id: rabbitmq.quorum-files-refused
    severity: warning
    layer: messaging
    title: RabbitMQ refuses the files of a quorum queue at its start
    pattern: /\[error\].{0,30}pre_init failed in system|^pre_init failed in system \w{1,30} for UId/
    hints: [pre_init failed in system]
    says: the files of a quorum queue do not pass the check at start
    symptom: This member does not start, or lacks that queue.
    meaning: 3.13.5 checks too strictly and refuses queues of older releases. In other releases the files of that queue are incomplete. 4.0 goes on with its start, perhaps without its copy of that queue.
    now:
      - 'On 3.13.5: go to 3.13.6 or later'
      - destructive: <<risk.member>>
        do: 'Else, while the others have a majority: stop this member, forget it there, move its data aside, join anew. Its classic queues are lost; `rabbitmq-queues grow rabbit@THIS all` gives it the quorum queues again'
    prevent: Upgrade to the newest patch of a series.
    source: 'https://github.com/rabbitmq/rabbitmq-server/issues/11789; RabbitMQ: release notes of 3.13.6'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> pre_init failed in system quorum_queues for UId 2F_CONABC with name conductor This error may need manual intervention
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> ra system 'quorum_queues' running pre init for 3 registered servers

  - id: rabbitmq.state-files-damaged
    severity: critical
    layer: messaging
    title: The cluster files or the Raft log of a node are damaged
    pattern: /corrupt_cluster_status_files|wal_checksum_validation_failure|unknown_wal_file_format|ra_log_segment_unexpected_eof|invalid_segment_format|corrupt_or_missing_cluster_files|format_8_no_longer_supported/
    hints:
      - format_8_no_longer_supported
      - corrupt_or_missing_cluster_files
      - corrupt_cluster_status_files
      - wal_checksum_validation_failure
      - unknown_wal_file_format
      - ra_log_segment_unexpected_eof
      - invalid_segment_format
    says: files of this node are cut short or damaged
    symptom: RabbitMQ does not start on this host, or its quorum queues stay down.
    meaning: 'A power cut or a full disk left a file empty or half written: cluster_nodes.config, nodes_running_at_shutdown, or a .wal, .segment or .dets file of the quorum queues.'
    now:
      - '`df -h /var/lib/rabbitmq`; on another member `rabbitmqctl cluster_status`: go on only if most members run'
      - destructive: <<risk.member>>
        do: 'Here: `systemctl stop rabbitmq-server; mv /var/lib/rabbitmq/mnesia /var/lib/rabbitmq/mnesia.old`. Messages that only this node held are lost'
      - destructive: <<risk.member>>
        do: 'There: `rabbitmqctl forget_cluster_node rabbit@HOST`; start this node, let it join, then `rabbitmq-queues grow rabbit@HOST all`'
      - 'A single node has nobody to copy from: it also loses accounts, virtual hosts and policies, and you must make them again'
    prevent: Alert on free space; no write cache without a battery.
    source: 'RabbitMQ 3.8: deps/rabbit/src/rabbit_node_monitor.erl; Ra: src/ra_log_wal.erl, src/ra_log_segment.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>    {format_8_no_longer_supported,
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,{corrupt_or_missing_cluster_files,{error,enoent},{ok,[]}}}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {error,corrupt_cluster_status_files,[]}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {failed_to_start_child,ra_log_wal,wal_checksum_validation_failure}
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> ra: starting system quorum_queues'

  - id: rabbitmq.mnesia-log-damaged
    severity: critical
    layer: messaging
    title: A file of RabbitMQ's database is cut off
    pattern: /\{not_a_log_file,\s{0,40}"|cannot_read_(?:file|cluster_nodes_config|previous_nodes_file|serial_file),\s{0,40}"[^"]{1,200}",\s{0,40}\{|(?:cluster_nodes\.config|nodes_running_at_shutdown)",\s{0,40}\{\d{1,4},erl_parse|(?:^ {0,80}|\{ok,\[\]\}\},)\[\{rabbit_guid,update_disk_serial,0/
    hints:
      - not_a_log_file
      - cannot_read_file
      - cannot_read_cluster_nodes
      - cannot_read_previous_nodes
      - cannot_read_serial_file
      - ',erl_parse'
      - update_disk_serial
    says: a file of RabbitMQ's database is cut off
    symptom: This member stays down.
    meaning: The file is empty or filled with zeros after a power loss or a full disk.
    now:
      - '`df -h /var/lib/rabbitmq`; stop the node and copy /var/lib/rabbitmq/mnesia'
      - 'The line names rabbit_serial (or update_disk_serial, which reads it), or on a single node nodes_running_at_shutdown or cluster_nodes.config: move only that file aside, and start'
      - destructive: <<risk.member>>
        do: 'Other members run: `rabbitmqctl forget_cluster_node rabbit@THIS` there; here move the mnesia directory aside and join anew. What only this node had is lost'
      - destructive: <<risk.broker>>
        do: 'A single node: restore the directory from a backup, or start empty and import the definitions. Its messages are lost then'
    prevent: Watch the disk and the limits of each member.
    source: 'RabbitMQ 3.5 and 4.1: rabbit_node_monitor.erl, rabbit_guid.erl; Erlang/OTP 27: disk_log'
    instead: [rabbitmq.boot-failed]
    matches:
      - 2026-11-21 12:03:04.123 [error] <0.1.0> {{case_clause,{ok,[]}},[{rabbit_guid,update_disk_serial,0,[]}]}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,{not_a_log_file,"/var/lib/rabbitmq/mnesia/rabbit@ctl1/DECISION_TAB.LOG"}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Mnesia tables are up to date

  - id: rabbitmq.schema-differs
    severity: critical
    layer: messaging
    title: RabbitMQ's tables fail their check
    pattern: '/schema_integrity_check_failed|schema integrity check failed: |\{table_attributes_mismatch,/'
    hints: [schema integrity check failed, table_attributes_mismatch, schema_integrity_check_failed]
    says: 'RabbitMQ does not start: its tables fail their check'
    symptom: <<rabbitmq.member-down>>
    meaning: 'A downgrade, an upgrade that broke off, or data of another release or another node name. In containers: the tag latest brought a new release to an old volume.'
    now:
      - The release that wrote the data starts it
      - destructive: <<risk.member>>
        do: Or run `rabbitmqctl forget_cluster_node rabbit@THIS` on a member that runs, move /var/lib/rabbitmq/mnesia aside here, and join anew; queues that only this node had are lost. A single node loses its accounts, queues and messages by that
    prevent: No downgrade in place.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_mnesia.erl'
    matches:
      - 2026-11-21T12:03:04.123456789Z [{table_attributes_mismatch,rabbit_user,
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {error,{schema_integrity_check_failed,[{table_attributes_mismatch,rabbit_queue,[name],[name,type]}]}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> schema is fine

  - id: rabbitmq.found-empty
    severity: critical
    layer: messaging
    title: A member of RabbitMQ that has run before finds its database empty
    pattern: /cluster_already_initialized_but_tables_empty|already been initialized, but database appears empty/
    hints: [initialized_but_tables_empty, but database appears empty]
    says: RabbitMQ does not start with an empty database
    symptom: This member stays down.
    meaning: Its data is lost or was reset, and `prevent_startup_if_node_was_reset` keeps it from starting as a new, empty broker.
    now:
      - Is the disk of its data directory mounted? Do the other members have the data?
      - 'The reset was meant: remove node_initialized.marker from the data directory, start it, and see that it joins the others'
    prevent: Remove the marker whenever a member is reset on purpose.
    source: 'RabbitMQ: deps/rabbit/src/rabbit.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error during startup: {error,cluster_already_initialized_but_tables_empty}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Node has already been initialized, proceeding with normal startup

  - id: rabbitmq.mnesia-overloaded
    severity: warning
    layer: messaging
    title: The tables of RabbitMQ change faster than they are written
    pattern: '/Mnesia is overloaded: \{(?<what>\w+)/'
    hints: [Mnesia is overloaded]
    says: Mnesia is overloaded ({what})
    symptom: Declaring queues is slow; services take long to connect.
    meaning: 'Very many queues and bindings come and go: agents reconnect all at once or in a loop, or the disk is slow. A few of these lines at a start mean nothing.'
    now:
      - '`grep "accepting AMQP" /var/log/rabbitmq/rabbit@*.log | tail -50`: who connects again and again'
      - '`iostat -x 1 5` for the disk of /var/lib/rabbitmq'
    prevent: Restart agents in batches.
    source: 'Erlang/OTP: lib/mnesia/src/mnesia_event.erl'
    atLeast: 10
    matches:
      - |
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
        2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> Mnesia(rabbit@ctl1): ** WARNING ** Mnesia is overloaded: {dump_log,write_threshold}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Successfully synced tables from a peer

  - id: rabbitmq.khepri-times-out
    severity: warning
    layer: messaging
    title: A change of the metadata of RabbitMQ times out
    pattern: /Khepri has timed out on node|Khepri cluster could be in minority|failed to declare (?:exchange|queue) '.{1,400}because the operation timed out/
    hints: [Khepri has timed out, could be in minority, because the operation timed out]
    says: the metadata store of RabbitMQ does not answer in time
    symptom: Nothing can be declared, and no member joins or leaves.
    meaning: Khepri needs more than half of the members. Mostly too many are stopped or cut off, or ones that are gone for good still count.
    now:
      - '`rabbitmqctl cluster_status`; start members until more than half run'
    prevent: Three members, and one at a time in maintenance.
    source: 'rabbitmq/rabbitmq-website: docs/metadata-store/clustering.md, everyday-operations.md'
    matches:
      - 2026-11-21T12:03:04.123456789Z Khepri has timed out on node rabbit@host-5.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Khepri leader is rabbit@ctl1
