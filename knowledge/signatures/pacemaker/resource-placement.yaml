# Where Pacemaker runs a resource: bans, moves and node health.

signatures:
  - id: pacemaker.placed-nowhere
    severity: info
    layer: cluster
    vague: true
    title: Pacemaker finds no node for a resource
    pattern: /Resource (?<resource>[\w.-]{1,100}) cannot run anywhere/
    hints: [' cannot run anywhere']
    says: '{resource} has no node to run on'
    symptom: The resource stays stopped.
    meaning: Mostly a failed start banned it from each node. Else it is disabled, a constraint bans it (cli-ban), what it is colocated with does not run, or the nodes are in standby.
    now:
      - '`crm_mon -1rf` shows the failures; `crm_simulate -sL` the scores; `pcs constraint --full` the bans'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Clear the constraint after each move.
    source: 'Pacemaker: lib/pacemaker/pcmk_sched_primitive.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z info: native_color: Resource web cannot run anywhere'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z info: Resource web cannot be migrated'

  - id: pacemaker.runs-nowhere
    severity: info
    layer: cluster
    title: Pacemaker finds no node for a resource
    pattern: /Resource (?<resource>[\w.-]{1,100}) cannot run anywhere/
    hints: [' cannot run anywhere']
    says: '{resource} has no node that it may run on'
    symptom: Resources do not run, or not where and how it was meant.
    meaning: It is disabled, has failed on every node, or is banned (cli-ban, a rule on pingd, symmetric-cluster=false). Or what it is colocated with, or an earlier member of its group, does not run.
    now:
      - '`crm_mon -1rf; crm_simulate -sL | grep RESOURCE; pcs constraint --full`'
      - 'After failures: `pcs resource cleanup RESOURCE`; after a move: `pcs resource clear RESOURCE`'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker: lib/pacemaker/pcmk_sched_primitive.c'
    noise: true
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: Resource web cannot run anywhere'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: Resource web:2 cannot run anywhere'

  - id: pacemaker.cannot-run-here
    severity: critical
    layer: cluster
    title: Pacemaker no longer starts a resource, on one host or anywhere
    pattern: '/Preventing (?<resource>\S+) from re-?starting (?:on (?<peer>\S+?)|anywhere)(?::? (?:because of|operation)) (?:\w+ failure \(|\w+ failed '')(?<why>[^:'')]+)|Hard error - \S{1,120} failed with rc=\d+: Preventing (?<old>\S{1,100}) from re-starting (?:on (?<host>\S{1,100})|anywhere)/'
    hints: ['Preventing ']
    vague: true
    says: 'Pacemaker gave up {resource}{old} on {peer}{host}: {why}'
    symptom: The resource does not come back there, also when its cause is gone.
    meaning: 'Its agent says that it can never work there: a program, a file or a right is missing. Invalid parameter (2): a value does not fit this host. Not configured (6): a parameter is wrong, and it starts nowhere.'
    now:
      - '`pcs resource debug-start RESOURCE` on that host says what is missing. It starts the resource outside the cluster: only while it runs nowhere else'
      - 'Not installed: the agent, unit, program or configuration file is missing there, or lies on shared storage that is not mounted'
      - 'It is not meant to run there: `pcs constraint location add ID RESOURCE HOST -INFINITY resource-discovery=never`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same packages and configuration on every host that may run it, or a location constraint.
    source: 'Pacemaker: lib/pengine/unpack.c'
    matches:
      - 'Nov 21 12:03:04 ctl1 pengine[7]: notice: unpack_rsc_op: Hard error - web_start_0 failed with rc=5: Preventing web from re-starting on a'
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: error: Preventing nfs-clone from restarting on ctl2 because of hard failure (not installed: nfsd is missing)'
      - "Nov 21 12:03:04 ctl1 pengine[99]: warning: Preventing nfs from re-starting on ctl2: operation monitor failed 'not installed' (5)"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: notice: Actions: Start nfs ( ctl2 )'

  - id: pacemaker.too-many-failures
    severity: critical
    layer: cluster
    title: A resource is kept away from a host after failures there
    pattern: '/Forcing (?<resource>\S+) away from (?<peer>\S+) after (?<count>\d+) failures|(?<other>\S+) cannot run on (?<host>\S+) due to reaching migration threshold|(?<counted>[\w.:-]{1,100}): migration-threshold=\d+ fail-count=(?:1000000|INFINITY)/'
    hints: ['Forcing ', migration threshold, fail-count=1000000, fail-count=INFINITY]
    says: '{counted}{resource}{other} failed on {peer}{host} and is kept away from that host'
    symptom: It runs elsewhere, or nowhere when that holds for all hosts.
    meaning: migration-threshold is reached, or, with a count of 1000000, a start or stop failed once. The count stays until it is cleaned up, unless `failure-timeout` is set.
    now:
      - '`crm_mon -1rf`; the log of the service itself: why it fails'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: failure-timeout, so that old failures expire.
    source: 'Pacemaker Explained: Resource meta-attributes; lib/pacemaker/pcmk_sched_resource.c'
    vague: true
    matches:
      - "2026-11-21T12:03:04.123456789Z    web: migration-threshold=1000000 fail-count=1000000 last-failure='Sat Nov 21 12:03:01 2026'"
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: warning: galera cannot run on ctl2 due to reaching migration threshold (clean up resource to allow again)'
      - 'Nov 21 12:03:04 ctl1 pengine[99]: warning: Forcing galera away from ctl2 after 1000000 failures (max=1000000)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[99]: info: galera can fail 2 more times on ctl2 before reaching migration threshold (3)'

  - id: pacemaker.health-red
    severity: warning
    layer: cluster
    title: A node counts as unhealthy
    pattern: '/Node:? (?<peer>[\w.-]{1,100})(?: \(\d+\))?: .{0,60}\(health is RED\)/'
    hints: [(health is RED)]
    says: the health of {peer} is red
    symptom: All resources leave the node.
    meaning: 'A health agent or a script set an attribute #health-… to red, mostly for a full disk. It stays when the agent itself was moved away.'
    now:
      - '`crm_mon -1A`; mend the cause, then `attrd_updater -n "#health-NAME" -U green` on that node'
    prevent: Give health agents `allow-unhealthy-nodes=true`.
    source: 'Pacemaker: lib/pengine/pe_output.c; Pacemaker Explained: tracking node health'
    matches:
      - '2026-11-21T12:03:04.123456789Z   * Node ctl2: online (health is RED)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z   * Node ctl2: online'

  - id: pacemaker.standby-after-failure
    severity: warning
    layer: cluster
    title: A node was put into standby by a failed operation
    pattern: /standby \(on-fail\)|in standby due to on-fail/
    hints: [standby (on-fail), in standby due to on-fail]
    says: a node was put into standby by a failed operation
    symptom: Resources do not run, or not where and how it was meant.
    meaning: An operation with `on-fail=standby` failed there. `unstandby` does not lift this; only the clean-up of the failure does.
    now:
      - '`crm_mon -1rf` names the resource; mend it, then `pcs resource cleanup RESOURCE`'
    prevent: Set `failure-timeout` beside on-fail=standby.
    source: 'Pacemaker: lib/pengine/pe_output.c'
    instead: [pacemaker.unmanaged]
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: Node ctl1: standby (on-fail)'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: Node ctl1: online'

  - id: pacemaker.constraint-of-a-move
    severity: warning
    layer: cluster
    title: A constraint of a move or ban is still there
    pattern: '/(?:^\s{0,20}location |\(id: ?|<rsc_location id="|^\s{1,20}Constraint: |^\s{0,20}(?:\* )?)(?<id>cli-(?:prefer|ban|standby)-[\w.-]{1,200})(?:\)|"|\s|$)/'
    hints: [cli-prefer-, cli-ban-, cli-standby-]
    # Each move writes one: it does not say why an operation failed.
    vague: true
    says: '{id} pins or bans the resource'
    symptom: The resource goes back to one node, or never to another one.
    meaning: '`crm resource migrate`, `move` and `ban` work by this constraint, and it stays. Its infinite score beats any stickiness.'
    now:
      - '`pcs resource clear RESOURCE` or `crm resource clear RESOURCE` (older: `unmigrate`); the resource may move then'
    prevent: Clear each move when it is done.
    source: 'Pacemaker: tools/crm_resource_ban.c'
    audit: [PC13]
    matches:
      - '2026-11-21T12:03:04.123456789Z     Enabled on: ctl1 (score:INFINITY) (role: Started) (id:cli-prefer-web)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z     Enabled on: ctl1 (score:50) (id:location-web-ctl1-50)'

  - id: pacemaker.move-left-behind
    severity: warning
    layer: cluster
    title: A move of a resource left its constraint behind
    pattern: /resources have been moved and their move constraints are still in place|Creating location constraint '?(?<id>cli-ban-[^'\s]{1,120})|Creating rsc_location constraint 'cli-ban-/
    hints:
      - Creating rsc_location constraint 'cli-ban
      - move constraints are still in place
      - 'Creating location constraint '
    says: a constraint of `move` or `ban` is in place ({id})
    symptom: The resource does not come back to that host, also when the other one fails.
    meaning: '`move` and `ban` work by a constraint cli-prefer or cli-ban with an infinite score. It stays until it is removed.'
    now:
      - '`pcs constraint --full | grep cli-`; `pcs resource clear RESOURCE` (`crm resource clear RESOURCE`)'
    prevent: Clear after each move.
    source: 'pcs: pcs/common/reports/messages.py, pcs/lib/commands/status.py'
    audit: [PC13]
    matches:
      - "2026-11-21T12:03:04.123456789Z WARNING: Creating rsc_location constraint 'cli-ban-d1-on-ctl1' with a score of -INFINITY for resource d1 on ctl1."
      - "2026-11-21T12:03:04.123456789Z Following resources have been moved and their move constraints are still in place: 'vip'"
      - "2026-11-21T12:03:04.123456789Z Warning: Creating location constraint 'cli-ban-vip-on-ctl1' with a score of -INFINITY for resource vip on ctl1."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Creating location constraint: vip prefers ctl1=INFINITY'

  - id: pcs.move-impossible
    severity: warning
    layer: cluster
    title: The resource cannot be moved as asked
    pattern: '/resource ''[^'']{1,200}'' as it is not running at the moment|You must specify a node when moving|is not running anywhere and so cannot be restarted|Error performing operation: (?:Requested item already exists|\S{1,200} is already active on)|thus the resource cannot be moved/'
    hints:
      - as it is not running at the moment
      - You must specify a node when moving/banning a stopped resource
      - You must specify a node when moving
      - is not running anywhere and so cannot be restarted
      - Requested item already exists
      - is already active on
      - thus the resource cannot be moved
    says: the resource cannot be moved as asked
    symptom: The command changes nothing.
    meaning: It is stopped, runs on that node already, or is a clone with several instances.
    now:
      - '`pcs status --full`; a stopped one needs `pcs resource cleanup RESOURCE` or `pcs resource enable RESOURCE`'
    prevent: '`pcs config` before a change.'
    source: 'pcs: common/reports/messages.py; Pacemaker 3.0: `crm_resource --restart`'
    matches:
      - 2026-11-21T12:03:04.123456789Z web is not running anywhere and so cannot be restarted
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z web successfully restarted

  - id: pcs.move-does-not-hold
    severity: warning
    layer: cluster
    title: A moved resource would go back, or cannot go there
    pattern: /Unable to move resource '|may or may not move depending on other configuration/
    hints: [Unable to move resource ', may or may not move depending on other configuration]
    says: a moved resource would go back, or cannot go there
    symptom: The command changes nothing.
    meaning: pcs removes its constraint after the move. A location constraint or a colocation that is stronger than the stickiness draws the resource back, or failures ban it from the target.
    now:
      - '`pcs constraint --full; pcs resource failcount show RESOURCE`'
      - '`pcs resource defaults update resource-stickiness=100`, above the scores of the locations; or `pcs resource move-with-constraint RESOURCE NODE`'
    prevent: '`pcs config` before a change.'
    source: 'pcs: common/reports/messages.py, pcs(8)'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Unable to move resource 'web' using a location constraint. Current location of the resource may be affected by some other constraint."
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Location constraint to move resource 'web' has been created
