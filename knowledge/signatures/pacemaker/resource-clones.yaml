# Clones and promotable clones in Pacemaker.

signatures:
  - id: pacemaker.clone-stopped
    severity: info
    layer: cluster
    title: A clone is stopped on some nodes, or on all
    pattern: '/^\s*\*? ?Stopped: \[ (?<nodes>[^\]]{1,200}) \]/'
    hints: ['Stopped: [']
    programs: /(?!)/
    says: the clone is stopped on {nodes}
    symptom: What the clone does is missing, and what is ordered after it.
    meaning: 'Without a failed action: fencing is on and has no device, there is no quorum, or what it is ordered after does not run. DLM needs working fencing. After a failed start it stays stopped until it is cleaned up.'
    now:
      - '`crm_verify -L -V; pcs status --full; pcs constraint --full`'
      - '`pcs resource cleanup RESOURCE`'
    prevent: '`crm_verify -L -V` after each change.'
    source: 'Pacemaker: crm_mon(8); Pacemaker Explained: clones'
    after:
      hints: ['Started: [', 'Masters: [', 'Promoted: [', 'Slaves: [', 'Unpromoted: [']
      seconds: 5
    matches:
      - '2026-11-21T12:03:04.123456789Z      Stopped: [ ctl1 ctl2 ]'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z      Started: [ ctl1 ctl2 ]'

  - id: pacemaker.nothing-promoted
    severity: info
    layer: cluster
    title: No instance of a promotable clone is promoted
    pattern: '/^\s*\*? ?(?:Slaves|Unpromoted): \[ (?<nodes>[^\]]{1,200}) \]/'
    hints: ['Slaves: [', 'Unpromoted: [']
    programs: /(?!)/
    says: 'all instances are unpromoted: {nodes}'
    symptom: What needs the promoted one stays stopped.
    meaning: 'The agent gives no promotion score: DRBD is not UpToDate, the data of a database is stale. Or a constraint forbids it (drbd-fence-by-handler, cli-ban), or a resource that is colocated with it can run nowhere.'
    now:
      - '`crm_mon -1A; crm_simulate -sL; pcs constraint --full`'
      - 'A ban is left: `pcs resource clear RESOURCE`. Remove drbd-fence-by-handler only when both disks are UpToDate'
      - destructive: <<risk.peer-replica>>
        do: 'Only for a new resource, on the one host whose data shall count: `drbdadm primary --force RESOURCE`. It overwrites the disk of the peer'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Promote by hand once before Pacemaker gets the resource.
    source: 'Pacemaker Explained: promotable clones, promotion scores'
    after:
      hints: ['Masters: [', 'Promoted: [']
      seconds: 5
    matches:
      - '2026-11-21T12:03:04.123456789Z      Slaves: [ ctl1 ctl2 ]'
    nearMisses:
      - |-
        2026-11-21T12:03:04.123456789Z      Masters: [ ctl1 ]
        2026-11-21T12:03:04.123456789Z      Stopped: [ ctl2 ctl3 ]

  - id: pacemaker.agent-needs-promotion
    severity: warning
    layer: cluster
    title: An agent works only as a promotable clone
    pattern: /must be configured as a multistate|Attempted to promote Master instance of \S{1,100} before bootstrap node/
    hints: [must be configured as a multistate, before bootstrap node has been]
    says: the agent runs outside of a promotable clone
    symptom: The database does not start.
    meaning: 'The resource is a plain one or a plain clone; or the agent was called by hand (ocf-tester, debug-start), which cannot work: it needs the attributes of a running cluster.'
    now:
      - '`pcs resource promotable RESOURCE promoted-max=3`, with the number of members (pcs 0.9: `pcs resource master`, master-max)'
      - '`pcs resource cleanup RESOURCE`'
    prevent: Try such agents in a cluster only.
    source: 'resource-agents: heartbeat/galera.in; https://github.com/ClusterLabs/resource-agents/issues/644'
    matches:
      - 2026-11-21T12:03:04.123456789Z ocf-exit-reason:Galera must be configured as a multistate Master/Slave resource.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Promoting galera on ctl1

  - id: pacemaker.class-not-promotable
    severity: warning
    layer: cluster
    title: A systemd or LSB resource is in a promotable clone
    pattern: /cannot be used as a (?:promotable clone|master\/slave) resource|can be used only as anonymous clones|can only be used as an anonymous clone/
    hints:
      - used as a master/slave resource
      - cannot be used as a promotable clone resource
      - can be used only as anonymous clones
      - can only be used as an anonymous clone
    says: a systemd or LSB resource is in a promotable clone
    symptom: Resources do not run, or not where and how it was meant.
    meaning: Only OCF agents can be promoted or be globally unique. Pacemaker leaves the whole clone out, or ignores the option.
    now:
      - '`pcs resource meta CLONE promotable= globally-unique=` makes it a plain clone; for roles take an OCF agent'
    prevent: '`crm_verify -LV` after each change.'
    source: 'Pacemaker 3.0: `crm_verify`'
    matches:
      - '2026-11-21T12:03:04.123456789Z error: Resource db is of type lsb and therefore cannot be used as a master/slave resource'
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: error: Resource web:0 is of type systemd and therefore cannot be used as a promotable clone resource'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemaker-schedulerd[1810]: info: Resource web:0 is a promotable clone resource'

  - id: pcs.agent-not-promotable
    severity: warning
    layer: cluster
    title: The agent does not fit the kind of clone
    pattern: /Clone option '(?<option>[\w-]{1,30})' is not compatible with '(?<agent>[^']{1,100})' resource agent/
    hints: ["' is not compatible with '"]
    says: '{agent} cannot be {option}'
    symptom: The command changes nothing.
    meaning: Only an OCF agent with the actions promote and demote can be promoted, and only an OCF agent be globally unique.
    now:
      - For an active and a passive node make a plain resource; for one on each node `pcs resource clone RESOURCE`
    prevent: '`crm_resource --show-metadata AGENT` lists its actions.'
    source: 'pcs: common/reports/messages.py (ResourceCloneIncompatibleMetaAttributes); seen with pcs 0.12.0'
    audit: [PC91]
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Clone option 'promotable' is not compatible with 'ocf:pacemaker:Dummy' resource agent, use --force to override"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error: 'd1' is not a group"

  - id: pcs.needs-clone-id
    severity: warning
    layer: cluster
    title: A command names the resource inside of a clone
    pattern: '/is a (?:clone|master\/slave|bundle) resource, you should use the \w+ id: (?<clone>[\w.-]{1,100})|to move (?:promotable )?clone resources you must use|cannot move cloned resources|not moved: active in \d+ locations/'
    hints:
      - 'resource, you should use the '
      - clone resources you must use
      - cannot move cloned resources
      - 'not moved: active in'
    says: the resource is cloned ({clone})
    symptom: The command changes nothing.
    meaning: 'Constraints and moves are about the clone, not about what is in it. A clone runs on several nodes, so only its promoted role can be moved. Active in 0 locations: the resource is stopped.'
    now:
      - Use the id of the clone from `pcs status`, mostly RESOURCE-clone
      - '`pcs resource move CLONE NODE --promoted` (before pcs 0.11: `--master`); `pcs resource ban CLONE NODE` stops one instance'
    prevent: Make the clone first, then its constraints.
    source: 'pcs: pcs/common/reports/messages.py, pcs/utils.py, also of 0.9.169; Pacemaker: tools/crm_resource.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: disk is a clone resource, you should use the clone id: disk-clone when adding constraints. Use --force to override.'
      - "2026-11-21T12:03:04.123456789Z Resource 'lb' not moved: active in 3 locations."
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Clone Set: disk-clone [disk]'

  - id: pcs.clone-in-group
    severity: warning
    layer: cluster
    title: A clone cannot go into a group, nor a member of a group be cloned alone
    pattern: /cannot group (?:master\/slave|clone) resources|cannot be put into a group because its parent|resources cannot be put into a group|cannot clone a group that has already been cloned|a group may contain only primitives|is already a master\/slave resource|Cannot remove more than one resource from cloned group/
    hints:
      - cannot group master/slave resources
      - cannot group clone resources
      - cannot be put into a group
      - cannot clone a group that has already been cloned
      - a group may contain only primitives
      - is already a master/slave resource
      - Cannot remove more than one resource from cloned group
    says: a clone cannot go into a group, nor a member of a group be cloned alone
    symptom: The command changes nothing.
    meaning: A group holds plain resources only; a clone holds one resource or one whole group.
    now:
      - 'Tie the group to the clone: `pcs constraint colocation add GROUP with CLONE` and `pcs constraint order CLONE then GROUP`; for DRBD `with Promoted CLONE` and `order promote CLONE then start GROUP`'
    prevent: '`pcs config` before a change.'
    source: 'pcs: resource.py, common/reports/messages.py; crmsh: cibconfig.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: cannot group master/slave resources'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Resource Group: web'
