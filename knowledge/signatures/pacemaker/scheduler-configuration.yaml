# Options and constraints that the scheduler of Pacemaker ignores or cannot follow.

signatures:
  - id: pacemaker.transition-with-errors
    severity: info
    layer: cluster
    title: The scheduler of Pacemaker met errors in its input
    pattern: '/Calculated [Tt]ransition \d{1,9}(?: \(with errors\), saving inputs in|:) (?<file>\S{0,100}pe-error-\d{1,9}\.bz2)/'
    hints: [/pe-error-]
    says: the scheduler met errors, and saved its input as {file}
    symptom: 'None by itself: the transition is carried out.'
    meaning: The line names no cause. Mostly fencing has no device, a resource is active twice, or an option is invalid.
    now:
      - '`crm_simulate -VV -S -x FILE` prints the errors again; `crm_verify -LV` those of the present configuration'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker: lib/pacemaker/pcmk_graph_producer.c; seen with Pacemaker 3.0.0'
    vague: true
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemaker-schedulerd[58]: error: Calculated transition 2 (with errors), saving inputs in /var/lib/pacemaker/pengine/pe-error-1.bz2'
    nearMisses:
      - 'Dec 27 13:02:12 ctl1 pacemaker-schedulerd[58]: notice: Calculated transition 2, saving inputs in /var/lib/pacemaker/pengine/pe-input-1.bz2'

  - id: pacemaker.option-value-ignored
    severity: warning
    layer: cluster
    title: Pacemaker ignores the value of a cluster option
    pattern: /Using default value for cluster option '(?<option>[^']{1,200})' because|for cluster option '(?<old>[^']{1,200})' is invalid\. {1,2}Defaulting to/
    hints: [Using default value for cluster option ', "' is invalid.  Defaulting to "]
    says: the value of {option}{old} is invalid, and the default is used
    symptom: Resources do not run, or not where and how it was meant.
    meaning: The value is misspelt, has typographic quotes, or is of another release.
    now:
      - '`pcs property set NAME=VALUE`; switches are true or false, times such as 60s'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker 3.0: `crm_verify`; 1.1.12: lib/common/utils.c'
    audit: [PC57]
    matches:
      - "Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: error: Using default value for cluster option 'symmetric-cluster' because 'flase' is invalid"
    nearMisses:
      - "Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: trace: Using default value 'true' for cluster option 'symmetric-cluster'"

  - id: pacemaker.meta-value-ignored
    severity: warning
    layer: cluster
    title: Pacemaker ignores the value of an option of a resource
    pattern: /Ignoring '(?<option>target-role)' for \S{1,100} because '|Resetting '(?<reset>requires)' for \S{1,100} to '\w{1,20}' because '[^']{0,100}' is not valid|Using default \(\w{1,10}\) for resource \S{1,100} (?:meta-attribute )?(?<score>[\w-]{1,40}) because|is not a valid value for (?<active>multiple-active)|Using 0 instead of invalid interval specification/
    hints:
      - "Ignoring 'target-role' for "
      - "Resetting 'requires' for "
      - ') for resource '
      - is not a valid value for multiple-active
      - instead of invalid interval specification
    says: Pacemaker ignores a value ({option}{reset}{score}{active})
    symptom: The resource behaves as without the option.
    meaning: 'target-role is Started, Stopped, Promoted or Unpromoted; requires is nothing, quorum, fencing or unfencing; multiple-active is block, stop_only, stop_start or stop_unexpected. Stickiness and threshold are numbers or INFINITY. Times take s, min or h, and no days: with 0 a monitor does not recur and a failure never expires.'
    now:
      - '`pcs resource config RESOURCE`; `pcs resource meta RESOURCE NAME=VALUE`'
    prevent: '`crm_verify -LVV` after each change.'
    source: 'Pacemaker: lib/pengine/complex.c, lib/pengine/utils.c, lib/common/strings.c; seen with Pacemaker 3.0.0'
    audit: [PE32, PE33]
    matches:
      - "Dec 27 13:02:12 ctl1 pacemaker-schedulerd[58]: error: Ignoring 'target-role' for d because 'Running' is not valid"
      - "Dec 27 13:02:12 ctl1 pacemaker-schedulerd[58]: error: Resetting 'requires' for d to 'quorum' because 'none' is not valid"
      - "Dec 27 13:02:12 ctl1 pacemaker-schedulerd[58]: warning: Using 0 instead of invalid interval specification '1d'"
    nearMisses:
      - 'Dec 27 13:02:12 ctl1 pacemaker-schedulerd[58]: notice: Calculated transition 2, saving inputs in /var/lib/pacemaker/pengine/pe-input-1.bz2'

  - id: pacemaker.setting-outdated
    severity: info
    layer: cluster
    title: The configuration has something that a later Pacemaker drops
    pattern: /Support for (?:legacy name|'lifetime'|'score' in rsc_order|require-all|Upstart|Nagios|restart-type|role_after_failure|stonith-action|the remove-after-stop|nodes of type).{0,200}is deprecated and will be removed in a future release|Using deprecated name '[^']{1,200}' for cluster option/
    hints: [is deprecated and will be removed in a future release, Using deprecated name ']
    says: the configuration has something that a later Pacemaker drops
    symptom: None yet.
    meaning: It still works in this release, and is no cause of a failure.
    now:
      - Replace it before the next major upgrade; `crm_verify -LV` lists all
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker 2.1: lib/pengine, lib/pacemaker, lib/common/options.c'
    matches:
      - "Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: warning: Support for 'score' in rsc_order is deprecated and will be removed in a future release (use 'kind' instead)"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: warning: Option foo is deprecated and will be removed in a future release'

  - id: pacemaker.configuration-ignored
    severity: warning
    layer: cluster
    title: Pacemaker passes over a constraint or an operation
    pattern: '/Constraint ''(?<id>[^'']{1,100})'': Invalid reference to|Ignoring constraint ''(?<other>[^'']{1,100})'' because|Operation (?<operation>\S{1,100}) is (?:a )?duplicate of|Ignoring \S{1,100} because (?:\w+ action|action ''\w+'') cannot be recurring|only makes sense for promotable clones|same \(name, interval\) combination more than once/'
    hints:
      - (name, interval) combination
      - ' cannot be recurring'
      - only makes sense for promotable
      - "': Invalid reference to"
      - Ignoring constraint '
      - 'duplicate of '
    programs: /pacemaker|pengine|crm/
    says: '{id}{other}{operation} is not used'
    symptom: Resources start in the wrong order or place, or one role is not monitored.
    meaning: 'The constraint names a resource that was deleted or renamed. Duplicate: two monitors have the same interval; those of the promoted and the unpromoted role must differ. Start and stop have interval=0. Only a promotable clone has roles.'
    now:
      - '`crm_verify -LV`; `pcs constraint --full`, `pcs constraint remove ID`'
      - Give the monitors different intervals, such as 29s and 31s
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker: pengine/constraints.c in 1.1, lib/pacemaker/pcmk_sched_recurring.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Do not use the same (name, interval) combination more than once per resource'
      - "2026-11-21T12:03:04.123456789Z error: Ignoring db-start-10 because action 'start' cannot be recurring"
      - '2026-11-21T12:03:04.123456789Z error: Ignoring vip-start because start action cannot be recurring'
      - "Nov 21 12:03:04 ctl1 pengine[812]: error: Constraint 'order-web': Invalid reference to 'web'"
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[812]: error: Operation disk-monitor-b is duplicate of disk-monitor-a (do not use same name and interval combination more than once per resource)'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 pacemaker-schedulerd[812]: notice: Calculated transition 4'

  - id: pacemaker.resource-left-out
    severity: warning
    layer: cluster
    title: Pacemaker leaves a resource out of the configuration
    pattern: /resource '[^']{1,200}' because configuration is invalid|\S{1,200} has nothing to clone|Group \S{1,200} (?:will be ignored because it does not have any members|did not have any children)|No template named '|has too many children\./
    hints:
      - "' because configuration is invalid"
      - has nothing to clone
      - because it does not have any members
      - did not have any children
      - No template named '
      - has too many children.
    says: Pacemaker leaves a resource out of the configuration
    symptom: Resources do not run, or not where and how it was meant.
    meaning: A group or clone is empty after its last member was deleted, a template is gone, or the line before names another fault. A clone holds one resource or one group.
    now:
      - destructive: <<risk.records>>
        do: '`crm_verify -LV`; `pcs resource config ID`; remove the empty one with `pcs resource delete ID`'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker 3.0: `crm_verify`; lib/pengine/clone.c, group.c, complex.c'
    matches:
      - "Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: error: Ignoring <clone> resource 'web-clone' because configuration is invalid"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: Configuration is valid'

  - id: pacemaker.on-fail-conflict
    severity: warning
    layer: cluster
    title: on-fail of an operation contradicts another setting
    pattern: '/conflicts with on-fail=block|(?:on-fail=standby|''[\w-]{1,20}'') is not allowed for stop|: Unknown failure type \(/'
    hints:
      - conflicts with on-fail=block
      - on-fail=standby is not allowed for stop
      - is not allowed for stop
      - Unknown failure type (
    says: on-fail of an operation contradicts another setting
    symptom: Resources do not run, or not where and how it was meant.
    meaning: With `on-fail=block` a failure stays until it is cleaned up, so `failure-timeout` is ignored. A failed stop can only be fenced, blocked or ignored.
    now:
      - '`pcs resource config RESOURCE`; remove `on-fail` from that operation'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker: lib/pengine'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: warning: Ignoring failure timeout 60 for web because it conflicts with on-fail=block'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: web has on-fail=restart'

  - id: pacemaker.constraint-dangling
    severity: warning
    layer: cluster
    title: A constraint names a resource that does not exist
    pattern: '/no resource found for name ''|Invalid constraint ''[^'']{1,200}'': No resource named ''|No (?:template\/|template or |resource, template, or )tag named ''|No resource \(con=|constraint \S{1,200} references a resource \S{1,200} which doesn''t exist|is not a valid resource or tag/'
    hints:
      - " or tag named '"
      - no resource found for name '
      - "': No resource named '"
      - No template/tag named '
      - No resource (con=
      - 'references a resource '
      - is not a valid resource or tag
    says: a constraint names a resource that does not exist
    symptom: Resources do not run, or not where and how it was meant.
    meaning: The resource was deleted or renamed, or is not made yet. Names tell capitals apart, and a clone has a name of its own.
    now:
      - '`pcs constraint --full` or `crm configure show`; remove the constraint, and make it anew with the right name'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker 1.1.12: pengine/constraints.c; 2.1: lib/pacemaker; crmsh: msg.py'
    instead: [pacemaker.configuration-ignored]
    audit: [PC78]
    matches:
      - "2026-11-21T12:03:04.123456789Z error: No resource, template, or tag named 'web'"
      - "Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: error: Constraint web-after-fs: no resource found for name 'fs1'"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: Constraint web-after-fs is applied'

  - id: pacemaker.clones-not-interleaved
    severity: warning
    layer: cluster
    title: Two clones cannot be interleaved
    pattern: /Cannot interleave .{0,200}(?:same number of|instances per node)/
    hints: ['Cannot interleave ']
    says: two clones cannot be interleaved
    symptom: Resources do not run, or not where and how it was meant.
    meaning: Their `clone-node-max` differs, as with a cloned address that has two instances on a node.
    now:
      - Give both the same `clone-node-max`, or `pcs resource meta CLONE interleave=false`
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker: lib/pacemaker'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: error: Cannot interleave web-clone and vip-clone because they do not support the same number of instances per node'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: debug: Interleaving web-clone and vip-clone'

  - id: pacemaker.group-not-colocated
    severity: warning
    layer: cluster
    title: A group whose members may part cannot be colocated
    pattern: /colocation between non-colocated group and/
    hints: [colocation between non-colocated group and]
    says: a group whose members may part cannot be colocated
    symptom: Resources do not run, or not where and how it was meant.
    meaning: The group has `collocated=false`, so it has no one node.
    now:
      - '`pcs resource meta GROUP collocated=`, or colocate with one member'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker: lib/pacemaker/pcmk_sched_group.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: error: g: Cannot perform mandatory colocation between non-colocated group and vip'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: debug: colocation between g and vip'

  - id: pacemaker.order-cycle
    severity: warning
    layer: cluster
    title: Pacemaker cannot carry out its own plan
    pattern: '/Transition failed: terminated|An invalid transition was produced/'
    hints: ['Transition failed: terminated', An invalid transition was produced]
    says: actions wait for each other
    symptom: Resources stay stopped without a failure.
    meaning: 'Mostly the orders form a circle: an order constraint contradicts the order within a group, or another constraint.'
    now:
      - '`pcs constraint --full; pcs resource config GROUP`'
      - '`pcs constraint remove ID` for the one that points backwards'
    prevent: No constraints between members of one group.
    source: '`crm_simulate` of Pacemaker 3.0.0; daemons/controld/controld_te_utils.c'
    audit: [PC65]
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemaker-controld[2210]:  warning: Transition failed: terminated'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Transition 4 (Complete=3, Pending=0): Complete'

  - id: pacemaker.action-blocked
    severity: warning
    layer: cluster
    title: An action of Pacemaker waits for one that cannot run
    pattern: /(?<action>Start|Promote|Stop|Move|Recover)\s{1,20}(?<resource>[\w.:-]{1,100})\s{1,60}\([^)]{1,200}\)\s{1,20}due to (?<why>no quorum|unrunnable \S{1,100} \w{1,20}) \(blocked\)/
    hints: [due to no quorum, due to unrunnable]
    says: '{action} of {resource} is blocked: {why}'
    symptom: The resource stays as it is.
    meaning: 'What it is ordered after cannot start or be promoted, or a lost node is not fenced yet. No quorum: too few members are up; two need `two_node: 1`.'
    now:
      - '`crm_simulate -sL; pcs status --full`: begin with the resource that is named'
    prevent: Try each failure once before it happens.
    source: 'Pacemaker 1.1.19: pengine/native.c, pengine/graph.c'
    matches:
      - 'Mar  4 09:12:44 ctl2 pengine[2210]:  notice:  * Start      web     ( ctl1 )   due to unrunnable fs start (blocked)'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pengine[2210]:  notice:  * Restart    web     ( ctl1 )   due to required fs start'
