# Making and changing resources and constraints with pcs.

signatures:
  - id: pcs.id-of-nothing
    severity: warning
    layer: cluster
    title: pcs finds nothing of that id
    pattern: '/Error: (?:(?:\w{1,12}\/){1,5}\w{1,12}|resource|Group) ''[^'']{1,200}'' does not exist|Unable to find resource or group with id|unable to find group or resource: |^Error: \S{1,200} is not a valid resource$/'
    hints:
      - group/resource
      - master/resource
      - "Error: resource '"
      - "Error: Group '"
      - Unable to find resource or group with id
      - 'unable to find group or resource: '
      - ' is not a valid resource'
    says: pcs finds nothing of that id
    symptom: The command changes nothing.
    meaning: It is misspelt, or is only in a file of `pcs -f` that was not pushed, or the command lacks that `-f`. A clone is RESOURCE-clone. Fence devices are managed with `pcs stonith`.
    now:
      - '`pcs resource status; pcs stonith status`; after work in a file: `pcs cluster cib-push FILE --config`'
    prevent: Give `-f FILE` to every command of a change, or to none.
    source: 'pcs: resource.py, common/reports/messages.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: bundle/clone/group/resource/tag 'web' does not exist"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error: file 'web' does not exist"

  - id: pcs.no-such-id
    severity: warning
    layer: cluster
    title: The cluster has no resource or node of that name
    pattern: '/Error: (?:[Uu]nable to find a resource(?:\/\w+){0,4}: (?<name>\S{1,100})|Resource ''(?<other>[^'']{1,100})'' does not exist|Node ''(?<node>[^'']{1,100})'' does not appear to exist in configuration)|Could not map name=(?<host>\S{1,100}) to a UUID/'
    hints:
      - nable to find a resource
      - "Error: Resource '"
      - does not appear to exist in configuration
      - Could not map name=
    says: the cluster does not know {name}{other}{node}{host}
    symptom: The command changes nothing.
    meaning: 'The name is misspelt, or the resource was made in a file with `pcs -f` that was not pushed. A clone is called RESOURCE-clone. A node is known by its name in the nodelist only: short name, full name and address differ.'
    now:
      - '`pcs resource status; crm_node -l`: the names'
      - '`pcs cluster cib-push FILE --config` after work in a file'
    prevent: Give `name` in the nodelist as `uname -n` prints it.
    source: 'pcs: pcs/common/reports/messages.py, pcs/utils.py, also of 0.9.169; Pacemaker: tools/crm_attribute.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Resource 'lb' does not exist"
      - "2026-11-21T12:03:04.123456789Z Error: Node 'ctl4' does not appear to exist in configuration"
      - 2026-11-21T12:03:04.123456789Z Could not map name=ctl2.example.org to a UUID
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Resource 'lb' is running on node ctl1.

  - id: pcs.constraint-id-unknown
    severity: warning
    layer: cluster
    title: No constraint has that id
    pattern: "/Unable to find constraint - '|No matching resources found in ordering list|Unable to find constraints? or constraint rules?: /"
    hints:
      - ' or constraint rule'
      - Unable to find constraint - '
      - No matching resources found in ordering list
    says: no constraint has that id
    symptom: The command changes nothing.
    meaning: '`pcs constraint remove` takes the id of the constraint, not the name of a resource.'
    now:
      - '`pcs constraint --full` shows the ids; for cli-prefer and cli-ban: `pcs resource clear RESOURCE`'
    prevent: '`pcs config` before a change.'
    source: 'pcs: constraint.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Unable to find constraints or constraint rules: 'nothing'"
      - "2026-11-21T12:03:04.123456789Z Error: Unable to find constraint - 'web'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Location Constraints:'

  - id: pcs.id-taken
    severity: warning
    layer: cluster
    title: A resource or constraint of that name exists already
    pattern: '/^Error: ''[\w.-]{1,100}'' already exists$|already exists in the cib|is already in use, please specify another one|uplicate constraint already exists|^Call failed: File exists|failed \(-76\): Name not unique|Found existing \w{1,20} with same ID/'
    hints:
      - ' with same ID'
      - "Error: '"
      - already exists in the cib
      - is already in use, please specify another one
      - duplicate constraint already exists
      - 'Call failed: File exists'
      - 'failed (-76): Name not unique'
    says: a resource or constraint of that name exists already
    symptom: The command changes nothing.
    meaning: 'An earlier run made it, or the command was run on a second member: the configuration is one for the whole cluster. Resources, groups, constraints and nodes share one set of ids.'
    now:
      - '`pcs resource config ID; pcs constraint --full`; change it with `pcs resource update`'
    prevent: '`pcs config` before a change.'
    source: 'pcs: common/reports/messages.py, constraint.py; Pacemaker 3.0: `cibadmin --create`'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR: Cannot create primitive with ID 'd1': Found existing primitive with same ID."
      - '2026-11-21T12:03:04.123456789Z Error: duplicate constraint already exists, use --force to override'
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error: file 'a.xml' already exists"

  - id: pcs.agent-name-unknown
    severity: warning
    layer: cluster
    title: pcs does not find an agent by its short name
    pattern: /Unable to find agent '|No resource agents available\. Do you have|No resource agents matching the filter/
    hints:
      - Unable to find agent '
      - No resource agents available. Do you have
      - No resource agents matching the filter
    says: pcs does not find an agent by its short name
    symptom: The command changes nothing.
    meaning: The package with the agent is not installed here, or the name is misspelt. Ubuntu splits them into resource-agents-base and resource-agents-extra.
    now:
      - '`pcs resource list | grep -i WORD`; install the package on all members, and write the full name: ocf:heartbeat:NAME or systemd:UNIT'
    prevent: '`pcs config` before a change.'
    source: 'pcs: resource.py, common/reports/messages.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: Unable to find agent 'haproxy', try specifying its full name"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Assumed agent name 'ocf:heartbeat:IPaddr2' (deduced from 'IPaddr2')

  - id: pcs.agent-objects
    severity: warning
    layer: cluster
    title: The agent refuses the parameters of a new resource
    pattern: /Validation result from agent/
    hints: [Validation result from agent]
    says: the agent refuses the parameters of a new resource
    symptom: The command changes nothing.
    meaning: pcs asked the agent on this host; its answer follows. It may miss a program, an interface, or a file on storage that is not mounted here.
    now:
      - destructive: <<risk.guard>>
        do: Correct what it names. Add `--force` only if an earlier resource, such as a mount, will provide what is missing
    prevent: Install the service on all members first.
    source: 'pcs: common/reports/messages.py'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Validation result from agent (use --force to override):'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Validation passed

  - id: pcs.option-refused
    severity: warning
    layer: cluster
    title: The agent does not take the options of a resource
    pattern: '/invalid (?:resource|stonith) options?:? (?<names>''.{1,200}?''), allowed option|required (?:resource |stonith )?options? (?<missing>''.{1,200}?'') (?:is|are) missing|ERROR: \S{1,80}: (?:required )?parameter "?(?<name>[\w-]+)"? (?:is not known|does not exist|not defined|not set)/'
    hints:
      - invalid resource option
      - invalid stonith option
      - required resource option
      - required stonith option
      - ': parameter '
      - ': required parameter '
    says: the agent does not know or misses {names}{missing}{name}
    symptom: The resource is not made.
    meaning: Options of the clone (clone-max, notify, master-max) or of Pacemaker (target-role, resource-stickiness) stand among those of the agent; or the name is misspelt or of another release (ipaddr, login and passwd are now ip, username and password).
    now:
      - '`pcs resource describe AGENT`, `pcs stonith describe AGENT` or `crm ra info AGENT` lists what it takes'
      - Options of Pacemaker go after `meta`, those of a clone after `clone` or `promotable`
    prevent: Do not pass over it with --force.
    source: 'pcs: pcs/common/reports/messages.py; crmsh: crmsh/ra.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: vip: required parameter ip not set'
      - "2026-11-21T12:03:04.123456789Z Error: invalid resource options: 'clone-max', 'notify', allowed options are: 'drbd_resource', 'drbdconf', use --force to override"
      - "2026-11-21T12:03:04.123456789Z Error: required resource option 'ip' is missing, use --force to override"
      - '2026-11-21T12:03:04.123456789Z ERROR: vip: parameter "netmask" is not known'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Resource options: ip (required)'

  - id: pcs.value-not-unique
    severity: warning
    layer: cluster
    title: Two resources have one value where the agent wants it unique
    pattern: /violate uniqueness for parameter|of option '[^']{1,200}' is not unique across /
    hints: [violate uniqueness for parameter, 'is not unique across ']
    says: two resources have one value where the agent wants it unique
    symptom: The command changes nothing.
    meaning: 'A resource was copied and its address, file or name was not changed: both would manage the same thing.'
    now:
      - Give each its own value, or delete the copy
    prevent: '`crm configure verify` before each commit.'
    source: 'crmsh: cibconfig.py; pcs: common/reports/messages.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z WARNING: Resources vip1,vip2 violate uniqueness for parameter "ip": "192.0.2.10"'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: parameter ip is unique'

  - id: pcs.operation-malformed
    severity: warning
    layer: cluster
    title: An operation is written wrongly
    pattern: /does not appear to be a valid operation action|is not a valid op option|invalid resource operation option|is not a valid operation name|op settings must be changed on base resource|multiple specification of the same operation with the same interval|is not a valid on-fail value/
    hints:
      - does not appear to be a valid operation action
      - is not a valid op option
      - invalid resource operation option
      - is not a valid operation name
      - op settings must be changed on base resource
      - multiple specification of the same operation with the same interval
      - is not a valid on-fail value
    says: an operation is written wrongly
    symptom: The command changes nothing.
    meaning: 'After `op` come the action and its options only: interval, timeout, on-fail, role. Parameters of the agent stand before the first `op`, options of Pacemaker after `meta`. Operations belong to the resource, not to its clone.'
    now:
      - For example `pcs resource update RESOURCE NAME=VALUE op monitor interval=30s timeout=20s meta migration-threshold=3`
    prevent: '`pcs config` before a change.'
    source: 'pcs: resource.py, common/reports/messages.py'
    instead: [pcs.option-refused]
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: ip is not a valid op option (use --force to override)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z op monitor interval=30s

  - id: pcs.timeout-below-advice
    severity: info
    layer: cluster
    title: An operation has less time than its agent advises
    pattern: '/(?<resource>[\w.-]{1,100}): (?:default|specified) timeout \S{1,12} for (?<action>\w+) is smaller than the advised (?<advised>\w+)/'
    hints: [is smaller than the advised]
    says: '{action} of {resource} should have {advised}'
    symptom: None yet; a slow stop gets the node fenced.
    meaning: crmsh only warns, and makes the resource. Without its own timeout an operation has 20 s.
    now:
      - Add `op start timeout=SECONDS op stop timeout=SECONDS` with the advised times
      - '`crm ra info AGENT` lists them'
    prevent: Give each operation its timeout.
    source: 'crmsh: crmsh/ra.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z WARNING: disk: default timeout 20s for start is smaller than the advised 240'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z op start timeout=240

  - id: pcs.order-within-group
    severity: warning
    layer: cluster
    title: An order is asked for within one group
    pattern: /Cannot create an order constraint for resources in the same group/
    hints: [Cannot create an order constraint for resources in the same group]
    says: an order is asked for within one group
    symptom: The command changes nothing.
    meaning: A group starts its members in the order of its list.
    now:
      - '`pcs resource group add GROUP RESOURCE --before OTHER`; running members behind it are restarted'
    prevent: '`pcs config` before a change.'
    source: 'pcs: constraint.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Cannot create an order constraint for resources in the same group'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Adding fs web (kind: Mandatory)'

  - id: pcs.wrong-kind-of-resource
    severity: warning
    layer: cluster
    title: The command of pcs is for another kind of resource
    pattern: '/This command does not accept (?:stonith )?resource|Error: ''(?<id>[^'']{1,100})'' is not a (?:group|clone resource)|Error: \S{1,100} is not currently a clone|Can only restart on a specific node for a clone or bundle/'
    hints:
      - 'This command does not accept '
      - "' is not a group"
      - "' is not a clone resource"
      - is not currently a clone
      - Can only restart on a specific node
    says: the command is for another kind of resource ({id})
    symptom: The command changes nothing.
    meaning: Fence devices are managed with `pcs stonith`, all else with `pcs resource`. `group add` takes the name of the group first, then its members. A node can be named for clones only.
    now:
      - '`pcs resource config ID` or `pcs stonith config ID` shows what it is'
    prevent: Give groups and clones names that tell their kind.
    source: 'pcs: common/reports/messages.py, pcs/resource.py; seen with pcs 0.12.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: This command does not accept stonith resource. Use 'pcs stonith create' command instead."
      - "2026-11-21T12:03:04.123456789Z Error: 'd1' is not a group"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error: 'd1' already exists"

  - id: pcs.debug-needs-primitive
    severity: warning
    layer: cluster
    title: A trial start takes one plain resource that does not run
    pattern: /try one of the group's resource|try the clone's resource|try the master's resource|the cluster claims it is already active|Cannot operate on clone resource instance/
    hints:
      - try one of the group's resource
      - try the clone's resource
      - try the master's resource
      - the cluster claims it is already active
      - Cannot operate on clone resource instance
    says: a trial start takes one plain resource that does not run
    symptom: The command changes nothing.
    meaning: debug-start runs one agent outside of the cluster. It takes no group, clone or instance such as web:0, and refuses what is active.
    now:
      - Name the resource itself; `pcs resource disable RESOURCE` first, which stops it and what depends on it
    prevent: '`pcs config` before a change.'
    source: 'pcs: resource.py; Pacemaker: tools/crm_resource.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: unable to debug-start a group, try one of the group's resource(s) (fs,web)"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Operation start for fs returned 0

  - id: pcs.does-not-settle
    severity: warning
    layer: cluster
    title: A resource does not stop or start within the wait
    pattern: '/Could not complete (?:shutdown|restart) of \S{1,200}, \d|Error: waiting timeout|Error: Unable to stop: \S{1,200} before deleting|^Error: [Rr]esource ''[^'']{1,200}'' is not running on any node/'
    hints:
      - 'Could not complete shutdown of '
      - 'Could not complete restart of '
      - 'Error: waiting timeout'
      - 'Error: Unable to stop: '
      - "' is not running on any node"
    says: a resource does not stop or start within the wait
    symptom: The command fails, and the resource may stay stopped.
    meaning: The resource, or one that depends on it, is slow, has failed, or is unmanaged. In maintenance mode, without quorum, or with fencing on and no device, nothing is started or stopped.
    now:
      - '`pcs status --full`; `pcs resource config RESOURCE`: a broken restart can leave target-role=Stopped, which `pcs resource enable RESOURCE` removes'
    prevent: '`pcs config` before a change.'
    source: 'Pacemaker: tools/crm_resource_runtime.c; pcs: resource.py, common/reports/messages.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Could not complete shutdown of web, 2 resources remaining
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Waiting for 2 resources to stop:'

  - id: pcs.update-refused
    severity: warning
    layer: cluster
    title: Pacemaker refuses the change that pcs made
    pattern: '/Error: Unable to update cib|Error: unable to push cib/'
    hints: ['Error: Unable to update cib', 'Error: unable to push cib']
    says: Pacemaker refuses the change that pcs made
    symptom: The command changes nothing.
    meaning: 'The next line says why. Schema: a value or id is not allowed, or the configuration still has the schema of an old release. Timer expired: the cluster has no coordinator yet. Older, or diff failed: somebody changed it meanwhile.'
    now:
      - '`crm_mon -1; crm_verify -LV`; repeat the command with `--debug`'
      - 'For an old schema, once all members are upgraded: `pcs cluster cib > COPY; pcs cluster cib-upgrade`'
    prevent: One change at a time, on one member.
    source: 'pcs: utils.py, cluster.py'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: Unable to update cib'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z CIB updated
