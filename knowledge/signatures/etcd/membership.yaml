# Joining and changing the members of etcd.

signatures:
  - id: etcd.cannot-join
    severity: critical
    layer: cluster
    title: A member of etcd finds nobody to join
    pattern: /(?:[Uu]nable to join the cluster using any of the peers|[Cc]annot join the cluster via given peers|cannot fetch cluster info from peer urls|could not retrieve cluster information from the given URLs)/
    hints:
      - o join the cluster
      - annot join the cluster
      - cluster info from peer urls
      - cluster information from the given
    says: etcd cannot join through the members that it is told
    symptom: etcd does not start here.
    meaning: The list (or the discovery address) names members that are gone, or 2380 is closed. Without a majority nobody can be taken in.
    now:
      - 'On a member that runs: `etcdctl member list`; remove those that are gone, add this one, then start it with `initial-cluster-state: existing`'
      - 'A new cluster: a new discovery address for each attempt; old machines stay in the old one'
      - destructive: <<risk.writes>>
        do: 'Only if no majority can come back: copy the data directories, then `etcdutl snapshot restore`, or `--force-new-cluster` once on the newest. Later writes are lost'
    prevent: A fixed list of members.
    source: 'etcd manual: Clustering guide, Disaster recovery'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: Cannot join the cluster via given peers after 3 retries'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: joined the cluster via peer 10.0.0.1:7001'

  - id: etcd.members-differ
    severity: critical
    layer: cluster
    title: The list of members of etcd does not fit
    pattern: /initial cluster \S{1,600} has duplicate url|error validating peerURLs(?!.{0,900}member count is unequal)|failed to resolve \S{1,200} to match --initial-cluster/
    hints: [has duplicate url, error validating peerURLs, to match --initial-cluster]
    says: etcd refuses its list of members
    symptom: This member does not start.
    meaning: 'Two members have one URL, a name in the list does not resolve, or the list is not what the running cluster has: scheme, address and port count.'
    now:
      - '`etcdctl member list` on a member that runs; write exactly its peer URLs into ETCD_INITIAL_CLUSTER. `etcdctl member add` prints the line'
    prevent: Use addresses, and the same list everywhere.
    source: etcd 3.5.16, run; server/config/config.go
    matches:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: {"level":"fatal","msg":"discovery failed","error":"initial cluster a=http://10.3.0.1:2380,b=http://10.3.0.1:2380 has duplicate url"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 etcd[812]: error validating peerURLs {ClusterID:1}: member count is unequal'

  - id: etcd.stranger
    severity: critical
    layer: cluster
    title: A member of etcd does not fit its cluster
    pattern: /cluster ID mismatch|member \S+ has already been bootstrapped|member count is unequal|(?:the )?member has been permanently removed/
    hints:
      - cluster ID mismatch
      - has already been bootstrapped
      - member count is unequal
      - permanently removed
    says: a member of etcd and its cluster disagree on who belongs to it
    symptom: It stays away; with two such members etcd stands still.
    meaning: '"Already bootstrapped": its data directory is empty or another one, while the others know it, and its state is "new". "Cluster ID mismatch": one of the two has data of another cluster, often of a first start alone; healthy members write this too. "Count is unequal": `initial-cluster` is not the list that `member add` printed. "Removed": it starts on old data.'
    now:
      - 'Only while the others have a quorum, on one of them: `etcdctl snapshot save FILE`; `etcdctl member list`; `etcdctl member remove ID`; `etcdctl member add NAME --peer-urls=URL`'
      - destructive: <<risk.member>>
        do: 'On the stray one: move its data directory away, `initial-cluster-state: existing`, start it'
      - destructive: <<risk.member>>
        do: 'A cluster that never ran: `initial-cluster` and `initial-cluster-token` must be equal on all. The package may have started etcd alone: move that data aside'
    prevent: '`existing` in the file after the first start.'
    source: 'etcd manual: Runtime reconfiguration, FAQ'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: request cluster ID mismatch (got 1f want 2e)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: added member 1f to cluster 2e'

  - id: etcd.peer-unknown
    severity: warning
    layer: service
    title: etcd is called by a member that it does not know
    pattern: /failed to find member (?<peer>[\da-f]{8,16}) in cluster|failed to find remote peer in cluster/
    hints: ['failed to find member ', find remote peer in cluster]
    programs: /etcd/i
    says: etcd does not know the member {peer}
    symptom: That member does not join.
    meaning: For a moment after `member add` this is normal. If it lasts, this member lags behind, or the other is of another cluster with the same token.
    now:
      - '`etcdctl member list` on both: the same members, with peer URLs that the others reach?'
    prevent: A token of its own for each cluster.
    source: https://github.com/coreos/etcd-operator/issues/1552
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: failed to find member 1a2b3c4d5e6f7a8b in cluster 8b7a6f5e4d3c2b1a'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: added member 1a2b3c4d5e6f7a8b to cluster 8b7a6f5e4d3c2b1a'

  - id: etcd.shown-unstarted
    severity: warning
    layer: database
    title: A member of etcd was added and has never started
    pattern: /^\|? ?[\da-f]{12,16}(?:, | \| +|\[)unstarted/
    hints: [unstarted]
    says: a member of etcd was added and has never started
    symptom: It counts for the majority and gives no vote.
    meaning: After `member add` it must start with an empty data directory, the printed ETCD_INITIAL_CLUSTER and the state `existing`.
    now:
      - 'Start it so, and read its log. If it is not wanted: `etcdctl member remove ID`'
      - 'Added to a cluster of one, it has cost the majority: `member remove` then fails, and the new member must be started'
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: etcdctl/ctlv3/command/printer.go'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: 8e9e05c52164694d, unstarted, , http://10.0.0.13:2380, , false'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: 8e9e05c52164694d, started, ctl3, http://10.0.0.13:2380, http://10.0.0.13:2379, false'

  - id: etcd.learner
    severity: warning
    layer: database
    title: A member of etcd is still a learner
    pattern: /rpc not supported for learner|learner member which is in sync with leader|too many learner members in cluster/
    hints:
      - rpc not supported for learner
      - learner member which is in sync with leader
      - too many learner members in cluster
    says: a member of etcd is still a learner
    symptom: The request fails.
    meaning: A learner serves no clients, and is promoted only when it has caught up. By default there is one at a time; one that never started blocks the next.
    now:
      - '`etcdctl member list -w table`; start the learner, then `etcdctl member promote ID`. One that is left over: `etcdctl member remove ID`'
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: api/v3rpc/rpctypes/error.go, server/etcdserver'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: etcdserver: too many learner members in cluster'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: added learner member'

  - id: etcd.member-command
    severity: warning
    layer: cluster
    title: etcd refuses a change of its members
    pattern: '/etcdserver: (?<why>Peer URLs already exists|member not found)|bad member ID arg|too many arguments, did you mean --peer-urls/'
    hints:
      - Peer URLs already exists
      - 'etcdserver: member not found'
      - bad member ID arg
      - did you mean --peer-urls
    says: 'etcd refuses the change of members: {why}'
    symptom: The member is not added or removed.
    meaning: A member that is set up anew is still in the list under its old id. `member remove` takes that id, not the name.
    now:
      - '`etcdctl endpoint health --cluster` first: the members that stay must be a majority'
      - '`etcdctl member list; etcdctl member remove ID; etcdctl member add NAME --peer-urls=URL`'
    prevent: Remove a member before it is installed again.
    source: etcd 3.5.16, run
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: etcdserver: Peer URLs already exists'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Member 8e9e05c52164694d added to cluster'

  - id: etcd.change-refused
    severity: warning
    layer: cluster
    title: etcd refuses a change of its members
    pattern: '/etcdserver: (?:unhealthy cluster|re-configuration failed due to not enough started members)/'
    hints: ['etcdserver: unhealthy cluster', not enough started members]
    says: etcd refuses a change of its members
    symptom: The command fails; the list of members stays as it was.
    meaning: The change could cost the majority. A member is down or unreachable, was added and never started, or has been connected for less than five seconds. A dead member has to be removed before its successor is added.
    now:
      - '`etcdctl member list`; `etcdctl endpoint health --cluster`'
      - Start the missing member, or `etcdctl member remove ID`; then add one member at a time
    prevent: 'Add members as learners: `etcdctl member add --learner`.'
    source: 'etcd: server/etcdserver/server.go'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: etcdserver: unhealthy cluster'
      - '2026-11-21T12:03:04.123456789Z Error: etcdserver: re-configuration failed due to not enough started members'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Error: etcdserver: no leader'

  - id: etcd.release-too-far
    severity: warning
    layer: database
    title: A member of etcd has a release that the cluster does not take
    pattern: /incompatible with current running cluster|local version is too low|remote version is too low|remotes server has mismatching etcd version/
    hints:
      - incompatible with current running cluster
      - local version is too low
      - remote version is too low
      - remotes server has mismatching etcd version
    says: a member of etcd has a release that the cluster does not take
    symptom: The member does not join.
    meaning: Members may differ by one minor release, and only during an upgrade. A joining member also says "incompatible" when it cannot ask any peer for its release.
    now:
      - '`etcdctl endpoint status --cluster -w table`; install the release of the others, then upgrade all, one minor release at a time'
      - 'The releases are the same: `curl PEER_URL/version` from this member, with its peer certificate; check port 2380'
    prevent: Change one member at a time, and look at `etcdctl endpoint status --cluster` between.
    source: 'etcd 3.5.16: api/v3rpc/rpctypes/error.go, server/etcdserver'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: incompatible with current running cluster'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: updated cluster version from 3.4 to 3.5'

  - id: etcd.release-unfit
    severity: critical
    layer: service
    title: This release of etcd does not fit its cluster or its machine
    pattern: /(?<old>cluster cannot be downgraded|server version is lower than determined cluster version)|(?<arch>etcd on unsupported platform without|Refusing to run etcd on unsupported architecture)/
    hints: [cluster cannot be downgraded, lower than determined cluster, etcd on unsupported]
    says: 'etcd does not start: {old}{arch}'
    symptom: This member does not start.
    meaning: 'Version: the data were written by a newer release than the one that is installed now. Platform: this build runs on such a processor only when told to.'
    now:
      - destructive: <<risk.writes>>
        do: Install the release that the cluster has; to go back, restore a snapshot from before the upgrade, which loses what was written since
      - 'Platform: set ETCD_UNSUPPORTED_ARCH to the name in the message'
    prevent: One release on all members, and a snapshot before each upgrade.
    source: 'etcd: server/etcdserver/version/downgrade.go, and its check of the architecture'
    matches:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: cluster cannot be downgraded (current version: 3.3.11 is lower than determined cluster version: 3.4).'
      - 'Nov 21 12:03:04 ctl1 etcd[7]: etcd on unsupported platform without ETCD_UNSUPPORTED_ARCH=arm64 set'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 etcd[7]: running etcd on unsupported architecture since ETCD_UNSUPPORTED_ARCH is set'
