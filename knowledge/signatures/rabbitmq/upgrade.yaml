# Upgrades and feature flags of RabbitMQ.

signatures:
  - id: rabbitmq.upgrade-broke-off
    severity: critical
    layer: messaging
    title: An earlier upgrade of RabbitMQ’s database broke off
    pattern: /previous_upgrade_failed/
    hints: [previous_upgrade_failed]
    says: 'RabbitMQ does not start: its database is half upgraded'
    symptom: This broker is missing.
    meaning: The node was ended while it changed its database, or the change failed; it does not try again by itself.
    now:
      - destructive: <<risk.member>>
        do: 'Other members run: on one of them `rabbitmqctl forget_cluster_node rabbit@HOST`; here `mv /var/lib/rabbitmq/mnesia /var/lib/rabbitmq/mnesia.old`, start, and let it join'
      - 'The only broker: put back the copy beside it, `mnesia/rabbit@HOST-upgrade-backup`, and start the old release'
      - 'OpenStack keeps nothing there that it cannot declare again: an empty broker is enough, but waiting messages are lost, and users and permissions must be made again'
    prevent: Upgrade one node at a time, and wait for `rabbitmqctl await_startup`.
    source: 'RabbitMQ: src/rabbit_upgrade.erl; https://github.com/rabbitmq/rabbitmq-server/issues/257'
    matches:
      - 'Nov 21 12:03:04 ctl1 rabbitmq-server[7]: {could_not_start,rabbit,{previous_upgrade_failed,{rabbit,start,[normal,[]]}}}'
    nearMisses:
      - '2026-11-21 12:03:04.123 [info] <0.9.0> mnesia upgrades: 39 to apply'

  - id: rabbitmq.upgrade-cannot-copy
    severity: critical
    layer: messaging
    title: RabbitMQ cannot copy its database before an upgrade
    pattern: /cannot_backup_mnesia|could_not_back_up_mnesia_dir/
    hints: [cannot_backup_mnesia, could_not_back_up_mnesia_dir]
    says: RabbitMQ cannot copy its database before an upgrade
    symptom: This member stays down.
    meaning: It copies the whole data directory first. The disk has no room for that, or a file in it belongs to another user.
    now:
      - '`df -h /var/lib/rabbitmq; find /var/lib/rabbitmq ! -user rabbitmq`; make room or mend the owner, and start again'
    prevent: Empty long queues before an upgrade.
    source: 'RabbitMQ 3.5: rabbit_upgrade.erl, rabbit_mnesia.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,{cannot_backup_mnesia,eacces}}
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> upgrades: Mnesia dir backed up to "/var/lib/rabbitmq/mnesia/rabbit@ctl1-upgrade-backup"'

  - id: rabbitmq.data-of-newer-release
    severity: critical
    layer: messaging
    title: The data of RabbitMQ are of a newer release
    pattern: /\bfuture_upgrades_found\b/
    hints: [future_upgrades_found]
    says: RabbitMQ finds the data of a newer release
    symptom: This member stays down.
    meaning: The package or image went back to an older release. RabbitMQ has no downgrade.
    now:
      - destructive: <<risk.broker>>
        do: Install the newer release again. Or move /var/lib/rabbitmq/mnesia aside and make accounts and the cluster anew; the messages are lost
    prevent: Pin the release; copy the data directory before an upgrade.
    source: 'RabbitMQ 3.6: rabbit_version.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,{future_upgrades_found,[topic_permission]}}
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> mnesia upgrades: 3 to apply'

  - id: rabbitmq.versions-differ
    severity: critical
    layer: messaging
    title: RabbitMQ members have different versions
    pattern: '/(?<what>OTP|Rabbit|Mnesia|RabbitMQ) version mismatch: local node is (?<own>[^\s,]+), remote node (?<other>[\w.+-]+)|Mnesia protocol negotiation failed/'
    hints: [' version mismatch: local node is', Mnesia protocol negotiation failed]
    says: 'the versions of RabbitMQ members do not fit: {what} {own}{other}'
    symptom: The member stays alone or down.
    meaning: RabbitMQ or Erlang was upgraded on some members only, or a new member came with a newer package.
    now:
      - '`dpkg -l rabbitmq-server erlang-base | tail -2` on all'
      - Bring the odd one to the same versions, start it
    prevent: Pin both packages; upgrade one member after the other in one go.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_version.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {inconsistent_cluster,"Mnesia protocol negotiation failed. Local version: {8,3}. Remote version {8,5}"}'
      - '2021-11-21 12:03:04.123 [error] <0.341.0> {inconsistent_cluster,"OTP version mismatch: local node is 24, remote node 25"}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Starting RabbitMQ 3.12.14 on Erlang 25.3

  - id: rabbitmq.upgrade-order
    severity: critical
    layer: messaging
    title: RabbitMQ members are started in the wrong order after an upgrade
    pattern: /Cluster upgrade needed but (?<why>[^.]+)/
    hints: [Cluster upgrade needed but]
    says: 'RabbitMQ cannot upgrade its data: {why}'
    symptom: <<rabbitmq.member-down>>
    meaning: Up to 3.11, the member that was stopped last must be the first one to start with the new release.
    now:
      - Stop all members; start the one first that was stopped last, then the others
    prevent: Write down the order when stopping for an upgrade.
    source: 'RabbitMQ 3.11: deps/rabbit/src/rabbit_upgrade.erl'
    matches:
      - 2021-11-21 12:03:04.123 [error] <0.341.0> Cluster upgrade needed but other disc nodes shut down after this one.
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> mnesia upgrades: 5 to apply'

  - id: rabbitmq.feature-flags
    severity: critical
    layer: messaging
    title: The feature flags of RabbitMQ do not fit its release or its cluster
    pattern: '/`(?<flag>\w+)`: required feature flag not enabled|disabled_required_feature_flag,(?<other>\w+)|incompatible_feature_flags|failed_to_initialize_feature_flags_registry|Failed to initialize feature flags registry/'
    hints:
      - required feature flag not enabled
      - disabled_required_feature_flag
      - incompatible_feature_flags
      - initialize_feature_flags_registry
      - initialize feature flags registry
    says: RabbitMQ does not start or join because of its feature flags ({flag}{other})
    symptom: This member does not start, or does not join.
    meaning: 'The new release needs flags that the old one should have enabled while all members were up; or the upgrade skipped a release, as that from Debian 12 to 13 or a container with the tag latest does. "incompatible": the node that joins has another release or other plugins than the cluster, or does not reach it.'
    now:
      - Put the old release back on this member and start it
      - 'With all members up: `rabbitmqctl enable_feature_flag all`, then `rabbitmqctl list_feature_flags`'
      - Upgrade again, one member after the other and one release after the other
      - destructive: <<risk.broker>>
        do: 'Or begin empty: move /var/lib/rabbitmq/mnesia aside on all members, and make the accounts anew. The messages are lost'
    prevent: '`rabbitmqctl enable_feature_flag all` after every upgrade; no release left out.'
    source: 'RabbitMQ: deps/rabbit/src/rabbit_ff_registry_factory.erl, rabbit_prelaunch_feature_flags.erl; guide: Feature flags'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Error during startup: {error,failed_to_initialize_feature_flags_registry}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Feature flags: `stream_queue`: required feature flag not enabled! It must be enabled before upgrading RabbitMQ.'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {error,{disabled_required_feature_flag,classic_mirrored_queue_version}}
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Feature flags:   [x] stream_queue'

  - id: rabbitmq.flag-not-enabled
    severity: warning
    layer: messaging
    title: A feature flag of RabbitMQ is off or cannot be turned on
    pattern: /the corresponding feature flag is disabled|This feature flag is not supported by node|requires the user to explicitly opt-in|queue_type_feature_flag_is_not_enabled/
    hints:
      - corresponding feature flag is disabled
      - feature flag is not supported by node
      - user to explicitly opt-in
      - queue_type_feature_flag_is_not
    says: a feature flag of RabbitMQ is off or cannot be turned on
    symptom: A kind of queue, or the next upgrade, is refused.
    meaning: An upgrade does not turn new flags on. A flag can be turned on only when all members run and know it.
    now:
      - destructive: <<risk.irreversible>>
        do: '`rabbitmqctl list_feature_flags`; when all members have the same release, `rabbitmqctl enable_feature_flag all`. That cannot be undone, and older releases can no longer join'
    prevent: Turn all stable flags on after each upgrade.
    source: 'RabbitMQ 4.0, run; 4.1: rabbit_amqqueue.erl'
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Cannot declare a queue 'a' of type 'rabbit_stream_queue' on node 'rabbit@ctl1': the corresponding feature flag is disabled"
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Feature flags: `stream_queue`: supported, attempt to enable...'

  - id: rabbitmq.flag-needs-all
    severity: warning
    layer: messaging
    title: A feature flag is not enabled while a member is down
    pattern: '/^(?:Error: ?)?:?missing_clustered_nodes$|refuse to enable feature flags while clustered nodes are missing/'
    hints: [missing_clustered_nodes, while clustered nodes are missing]
    says: RabbitMQ enables no feature flag while a member is away
    symptom: Nothing was changed.
    meaning: All members must run and be reached. One that is gone for good still counts.
    now:
      - destructive: <<risk.member>>
        do: '`rabbitmqctl cluster_status`; start the member. Only if it is gone for good: `rabbitmqctl forget_cluster_node NODE`; what only it held is lost'
    prevent: Enable all flags after each upgrade, with all members up.
    source: 'rabbitmq-server: rabbit_ff_controller.erl; seen with RabbitMQ 4.0.5'
    matches:
      - 2026-11-21T12:03:04.123456789Z missing_clustered_nodes
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Enabling feature flag "khepri_db" ...

  - id: rabbitmq.flags-file-empty
    severity: critical
    layer: messaging
    title: The file of enabled feature flags cannot be read
    pattern: /rabbit_feature_flags:try_to_read_enabled_feature_flags_list\/0, line/
    hints: [try_to_read_enabled_feature_flags_list/0]
    says: RabbitMQ cannot read its list of feature flags
    symptom: This member does not start.
    meaning: NODE-feature_flags beside the data directory is empty, as after a full disk or a power cut.
    now:
      - '`ls -l /var/lib/rabbitmq/mnesia/*-feature_flags; df /var/lib/rabbitmq`'
      - Copy that file from another member of the cluster under this name, with the owner rabbitmq
    prevent: Keep the disk from running full.
    source: 'rabbitmq-server: rabbit_feature_flags.erl; seen with RabbitMQ 4.0.5'
    matches:
      - 2026-11-21T12:03:04.123456789Z     rabbit_feature_flags:try_to_read_enabled_feature_flags_list/0, line 1077
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Feature flags: list of feature flags found:'

  - id: rabbitmq.khepri-needs-all
    severity: warning
    layer: messaging
    title: RabbitMQ cannot move its database while a member is down
    pattern: /all_mnesia_nodes_must_run/
    hints: [all_mnesia_nodes_must_run]
    says: RabbitMQ cannot move its database while a member is down
    symptom: khepri_db is not turned on, or a node does not join.
    meaning: The move from Mnesia needs every member that the cluster lists.
    now:
      - destructive: <<risk.member>>
        do: '`rabbitmqctl cluster_status`; start the missing member, or forget it if it is gone for good (what only it held is lost)'
    prevent: Try a change on one member first.
    source: 'RabbitMQ 4.1: rabbit_khepri.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {khepri_mnesia_migration_ex,all_mnesia_nodes_must_run,
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Khepri is enabled

  - id: rabbitmq.in-maintenance
    severity: warning
    layer: messaging
    title: A member of RabbitMQ is left in maintenance mode
    pattern: '/Node: (?<node>\S+), status: under maintenance/'
    hints: ['status: under maintenance']
    says: '{node} is in maintenance mode'
    symptom: It takes no connections and leads no queues.
    meaning: '`rabbitmq-upgrade drain` was not followed by a restart or by `revive`.'
    now:
      - 'There: `rabbitmq-upgrade revive`'
    prevent: End each upgrade with `rabbitmqctl cluster_status`.
    source: 'RabbitMQ: cluster_status_command.ex, revive_command.ex'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Node: rabbit@ctl2, status: under maintenance'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Node: rabbit@ctl2, status: not under maintenance'

  - id: rabbitmq.removed-feature-in-use
    severity: critical
    layer: messaging
    title: RabbitMQ finds a feature in use that it no longer allows
    pattern: /failed_to_deny_deprecated_features/
    hints: [failed_to_deny_deprecated_features]
    says: RabbitMQ refuses a deprecated feature that is in use
    symptom: This member does not start, or does not join.
    meaning: 'The message names the feature. `classic_queue_mirroring` is gone in 4.0: a policy still has `ha-mode`. Others may be denied by `deprecated_features.permit.NAME = false` in rabbitmq.conf.'
    now:
      - Upgrade no other member
      - 'On a member of the old release, for each virtual host: `rabbitmqctl list_policies -p VHOST`'
      - Move the services to quorum queues, then set those policies again without their `ha-` keys, and start this member
    prevent: Remove mirroring policies before the upgrade to 4.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_deprecated_features.erl, rabbit_ff_controller.erl'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error during startup: {error,{failed_to_deny_deprecated_features,[ram_node_type]}}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Deprecated features: `ram_node_type`: Feature is deprecated'
