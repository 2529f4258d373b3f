# Commands and cluster set-up with crmsh.

signatures:
  - id: pcs.crmsh-syntax
    severity: warning
    layer: cluster
    title: crmsh cannot read a statement
    pattern: '/ERROR: (?:\d{1,5}: )?syntax(?: in (?:primitive|group|clone|ms|master|location|colocation|order|property|node|rsc_defaults)\b|: .{0,200}(?:parsing|near) )/'
    hints: ['ERROR: syntax in ', 'ERROR: syntax: ']
    says: crmsh cannot read a statement
    symptom: The command changes nothing.
    meaning: A score needs its colon (`inf:`), pairs have no blanks around `=`, and a statement over several lines needs `\` at each end. The shell eats quotes and `$id`; a page may have put typographic ones. Roles are written RESOURCE:Promoted.
    now:
      - Type it at the prompt of `crm configure`, not in the shell; `crm configure help STATEMENT` has the form
    prevent: '`crm configure verify` before each commit.'
    source: 'crmsh: msg.py, parse.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR: syntax in colocation: Expected <score>: near <web> parsing 'colocation c inf web vip'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ERROR: syntax error at or near "from"'

  - id: pcs.crmsh-wrong-level
    severity: warning
    layer: cluster
    title: crmsh does not have the command at this level
    pattern: '/ERROR: (?:configure|resource|cluster|node|ra|cib|corosync)[\w.-]{0,60}: No such command|ERROR: (?:primitive|property|group|order|colocation|location|commit|ms): No such command/'
    hints: [': No such command']
    says: crmsh does not have the command at this level
    symptom: The command changes nothing.
    meaning: '`primitive`, `property` and constraints are below `crm configure`; `start`, `cleanup` and `move` below `crm resource`. crmsh 5 has no `ms`: write `clone ID RESOURCE meta promotable=true`. Or it is a word of pcs, or the rest of a line that lost its `\`.'
    now:
      - '`crm help`, `crm configure help`'
    prevent: '`crm configure verify` before each commit.'
    source: 'crmsh: ui_context.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: configure.params: No such command'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ERROR: git: No such command'

  - id: pcs.crmsh-object-unknown
    severity: warning
    layer: cluster
    title: crmsh has no object of that name
    pattern: '/ERROR: object \S{1,200} does not exist|ERROR: \S{1,200} refers to missing object|ERROR: \S{1,200} already in use at |ERROR: \S{1,200} contained in both |in group \S{1,200} child \S{1,200} listed more than once/'
    hints:
      - 'ERROR: object '
      - refers to missing object
      - 'already in use at '
      - ' contained in both '
      - listed more than once
    says: crmsh has no object of that name
    symptom: The command changes nothing.
    meaning: The primitive must be made before its group, clone or constraint; an error further up may have refused it. A resource is in one group or clone only.
    now:
      - '`crm configure show`; take it out of the other group with `crm configure modgroup GROUP remove RESOURCE`'
    prevent: '`crm configure verify` before each commit.'
    source: 'crmsh: msg.py, cibconfig.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: vip already in use at web-group'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ERROR: port already in use'

  - id: pcs.crmsh-node-unknown
    severity: warning
    layer: cluster
    title: crmsh does not know the node
    pattern: '/referenced node (?<node>\S{1,100}) does not exist|Node ''(?<other>[^'']{1,100})'' is not a member of the cluster|No target node: Move requires either|Not our node: (?<asked>\S{1,100})|Specified node \S{1,100} is not configured in cluster/'
    hints:
      - 'referenced node '
      - "' is not a member of the cluster"
      - 'No target node: '
      - 'Not our node: '
      - is not configured in cluster
    says: crmsh knows no such node ({node}{other}{asked})
    symptom: The command is refused, or its constraint has no effect.
    meaning: 'The name is not the one in the cluster: misspelt, or with or without the domain. `move` says "No target node" also when the node that was given is unknown.'
    now:
      - '`crm_node -l` shows the names'
    prevent: Copy names from the status.
    source: 'crmsh: cibconfig.py, ui_resource.py, ui_node.py; seen with crmsh 5.0.0'
    audit: [PC66]
    matches:
      - '2026-11-21T12:03:04.123456789Z WARNING: l: referenced node ctl9 does not exist'
      - "2026-11-21T12:03:04.123456789Z ERROR: node.standby: Node 'ctl9' is not a member of the cluster"
      - "2026-11-21T12:03:04.123456789Z ERROR: resource.move: No target node: Move requires either a target node or 'force'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: Move constraint created for d1 to ctl1'

  - id: pcs.crmsh-property-unknown
    severity: warning
    layer: cluster
    title: crmsh does not know a cluster property
    pattern: '/cib-bootstrap-options: (?:unknown attribute ''(?<name>[\w-]{1,80})''|attribute (?<old>[\w-]{1,80}) does not exist)/'
    hints: ['cib-bootstrap-options: ']
    says: '{name}{old} is no cluster property'
    symptom: The option that was meant keeps its default.
    meaning: It is misspelt, is of an older Pacemaker, or is an option of resources such as resource-stickiness, which belongs into `rsc_defaults`. If sound names are unknown too, crmsh is older than Pacemaker.
    now:
      - Set the right name; `crm_attribute --delete --name NAME` removes the wrong one
    prevent: Complete names with the tab key in `crm configure`.
    source: 'crmsh: cibconfig.py, ra.py; seen with crmsh 5.0.0'
    audit: [PC50]
    matches:
      - "2026-11-21T12:03:04.123456789Z WARNING: cib-bootstrap-options: unknown attribute 'stonith-enable'"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z property cib-bootstrap-options: stonith-enabled=false'

  - id: pcs.crmsh-action-unknown
    severity: warning
    layer: cluster
    title: An operation is not one of the agent
    pattern: /not found in Resource Agent meta-data|not advertised in meta-data/
    hints: [not found in Resource Agent meta-data, not advertised in meta-data]
    says: an operation is not one of the agent
    symptom: crmsh warns, or refuses the resource.
    meaning: The action is misspelt, or is a monitor for a role that the agent names otherwise (Master, Promoted). If start and stop are named too, crmsh could not read the metadata at all.
    now:
      - '`crm ra info AGENT` lists actions and roles'
    prevent: '`crm configure verify` before each commit.'
    source: 'crmsh: ra.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z WARNING: db: action monitor_Promoted not advertised in meta-data, it may not be supported by the RA'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: action monitor is advertised'

  - id: pcs.crmsh-commit-refused
    severity: warning
    layer: cluster
    title: Pacemaker refuses what crmsh commits
    pattern: '/could not (?:replace|patch) cib \(rc=\d|ERROR: \S{1,200}: invalid object id/'
    hints: [could not replace cib (rc=, could not patch cib (rc=, ': invalid object id']
    says: Pacemaker refuses what crmsh commits
    symptom: The command changes nothing.
    meaning: An id begins with a digit or has a blank, colon or slash, or a value does not fit the schema (203). Or the schema is too old for it, or somebody changed the configuration meanwhile (205, 206).
    now:
      - '`crm configure verify`; after an upgrade of all members `crm configure upgrade force`'
    prevent: Ids of letters, digits, - and _.
    source: 'crmsh: msg.py, log.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: could not replace cib (rc=203)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: replaced cib'

  - id: pcs.crmsh-changed-meanwhile
    severity: warning
    layer: cluster
    title: The configuration changed while crmsh edited it
    pattern: /CIB changed in the meantime/
    hints: [CIB changed in the meantime]
    says: the configuration changed while crmsh edited it
    symptom: The command changes nothing.
    meaning: Another session, a tool or an agent wrote to it.
    now:
      - Note your changes, then `refresh`, make them again, and `commit`. A forced commit can undo those of the others
    prevent: '`crm configure verify` before each commit.'
    source: 'crmsh: cibconfig.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z WARNING: CIB changed in the meantime: won't touch it!"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: CIB is unchanged'

  - id: pcs.crmsh-in-use
    severity: warning
    layer: cluster
    title: crmsh refuses because something runs or exists already
    pattern: '/resource (?<resource>\S{1,100}) is running, can''t delete it|ERROR: (?<id>\S{1,100}): id is already in use|Cluster is (?:currently )?active(?: on \S{1,100})?(?: -|,) can''t run/'
    hints:
      - is running, can't delete it
      - ': id is already in use'
      - Cluster is currently active
      - Cluster is active, can't run
    says: '{resource}{id} is in use'
    symptom: The command changes nothing.
    meaning: An earlier attempt is still there. On Debian and Ubuntu the package itself starts a cluster of one node.
    now:
      - destructive: <<risk.records>>
        do: '`crm resource stop RESOURCE; crm configure delete RESOURCE`, or `crm configure edit RESOURCE`'
      - 'Before `crm cluster init` or `join`: `crm cluster stop` on this host'
    prevent: Look at `crm configure show` first.
    source: 'crmsh: crmsh/cibconfig.py, crmsh/log.py, crmsh/bootstrap.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z ERROR: resource vip is running, can't delete it"
      - '2026-11-21T12:03:04.123456789Z ERROR: vip: id is already in use'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z resource vip is running on: ctl1'

  - id: pcs.crmsh-still-running
    severity: warning
    layer: cluster
    title: crmsh does not rename or erase what runs
    pattern: /cannot rename a running resource|Cannot delete running resources|CIB erase aborted \(nothing was deleted\)/
    hints:
      - cannot rename a running resource
      - Cannot delete running resources
      - CIB erase aborted (nothing was deleted)
    says: crmsh does not rename or erase what runs
    symptom: The command changes nothing.
    meaning: The resource must be stopped first; one that is unmanaged or whose stop failed counts as running.
    now:
      - '`crm resource stop RESOURCE`, which takes the service away; wait for Stopped, `crm resource cleanup RESOURCE`, and repeat it'
    prevent: '`crm configure verify` before each commit.'
    source: 'crmsh: cibconfig.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: cannot rename a running resource (web)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: renamed web'

  - id: pcs.crmsh-cluster-stopped
    severity: warning
    layer: cluster
    title: crmsh needs a cluster that runs
    pattern: '/Cannot find cib file: |Cluster is not running, loading the CIB file from|Cluster is inactive(?: on \S{1,100}|, can''t run )/'
    hints: ['Cannot find cib file: ', 'Cluster is not running, loading the CIB', Cluster is inactive]
    says: crmsh finds no running cluster
    symptom: The command is refused, or shows the stored configuration.
    meaning: Pacemaker is stopped on this host, or on the one that is to be joined. Without a cib file it has never run here.
    now:
      - 'There: `crm cluster start`; a new cluster: `crm cluster init`'
    prevent: Enable the cluster at boot.
    source: 'crmsh: bootstrap.py; seen with crmsh 5.0.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: configure.show: Cannot find cib file: /var/lib/pacemaker/cib/cib.xml'
      - '2026-11-21T12:03:04.123456789Z ERROR: cluster.join: Cluster is inactive on ctl1'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: The cluster stack started on ctl1'

  - id: pcs.crmsh-setup-arguments
    severity: warning
    layer: cluster
    title: crm cluster init or join refuses an address or link
    pattern: /host for qnetd must be a remote one|ssh service on "[^"]{1,100}" not available|Address must be a local address \(one of|has \d links, but provided \d|Only one link is allowed for the|Transport udp\(multicast\) cannot be used in/
    hints:
      - host for qnetd must be a remote one
      - ssh service on "
      - Address must be a local address
      - ' links, but provided '
      - Only one link is allowed for the
      - udp(multicast) cannot be used in
    says: crmsh refuses an address or link
    symptom: The command changes nothing.
    meaning: '`-i` takes an interface or address of this host, once for each link that the cluster has; only knet has several, and clouds have no multicast. The arbiter must be another host, with SSH on port 22.'
    now:
      - '`ip -br addr` here, `corosync-cfgtool -s` on a member; repeat it with one `-i` for each link'
    prevent: Write down the addresses of each link first.
    source: 'crmsh: bootstrap.py, qdevice.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: cluster.join: Node ctl1 has 2 links, but provided 1'
      - '2026-11-21T12:03:04.123456789Z ERROR: cluster.init: host for qnetd must be a remote one'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: Configure Qdevice/Qnetd:'

  - id: pcs.crmsh-no-ssh
    severity: warning
    layer: cluster
    title: crmsh cannot log in to the other host
    pattern: /Failed to login to (?:remote host )?(?<peer>[\w.-]{1,60}@[\w.-]{0,100}\w)|Cannot see peer node "(?<other>[^"]{1,100})"/
    hints: ['Failed to login to ', Cannot see peer node]
    programs: /crm/
    says: crmsh does not reach {peer}{other}
    symptom: The node does not join.
    meaning: 'crmsh works over SSH: the user may not log in there (PermitRootLogin), or has no key or no sudo without a password. Cannot see peer node: Corosync uses an address of another network, or UDP 5405 is closed.'
    now:
      - '`ssh USER@HOST true` must work without a question, both ways'
      - '`crm cluster join -c USER@HOST -i INTERFACE`'
    prevent: Exchange the SSH keys before the set-up.
    source: 'crmsh: crmsh/bootstrap.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: cluster.join: Failed to login to root@ctl1. Please check the credentials.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Failed to login to iSCSI target

  - id: pcs.crmsh-users-mixed
    severity: warning
    layer: cluster
    title: crmsh is used as root on one member and by sudo on another
    pattern: '/Unsupported config: local node is using root|mixing root and non-root users in a cluster|No pseudo-tty detected! Use -t option/'
    hints:
      - 'Unsupported config: local node is using root'
      - mixing root and non-root users in a cluster
      - No pseudo-tty detected! Use -t option
    says: crmsh is used as root on one member and by sudo on another
    symptom: The command changes nothing.
    meaning: All members must use the same way. Called through ssh, crmsh needs a terminal for its questions.
    now:
      - '`crm cluster join -c USER@HOST` with the kind of user that made the cluster; from afar `ssh -t`, or `-y`'
    prevent: One way to log in for all members.
    source: 'crmsh: bootstrap.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: cluster.join: Unsupported config: mixing root and non-root users in a cluster.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: Configuring SSH passwordless with root@ctl1'

  - id: pcs.crmsh-files-not-copied
    severity: warning
    layer: cluster
    title: crmsh cannot copy the files of the cluster to the other members
    pattern: /csync2 run failed|Can't create csync2 key|is not readable\. Please ensure that hostnames are resolvable|' is unresolvable\. /
    hints:
      - csync2 run failed
      - Can't create csync2 key
      - is not readable. Please ensure that hostnames are resolvable
      - "' is unresolvable. "
    says: crmsh cannot copy the files of the cluster to the other members
    symptom: The new member has no corosync.conf or an old one.
    meaning: The names of the members do not resolve on both sides, csync2.socket is not active, or TCP 30865 is closed.
    now:
      - Write all members into /etc/hosts; `systemctl enable --now csync2.socket`; `csync2 -xv` shows the error
    prevent: Names of all members in /etc/hosts.
    source: 'crmsh: bootstrap.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z WARNING: csync2 run failed - some files may not be sync'd"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z INFO: Configuring csync2'

  - id: pcs.csync2-conflict
    severity: warning
    layer: cluster
    title: csync2 does not copy a file that was changed on two hosts
    pattern: '/ERROR from peer.{1,200}: File is also marked dirty here/'
    hints: [also marked dirty here]
    says: a file was changed here and on a peer
    symptom: The members keep different versions of the file.
    meaning: It was edited or copied by hand on more than one host since the last run.
    now:
      - destructive: <<risk.records>>
        do: 'Compare them. On the host with the right one, which overwrites the others: `csync2 -f FILE; csync2 -xv`'
    prevent: Edit on one host and run `csync2 -xv` at once.
    source: 'SUSE/doc-sleha: xml/geo_sync_i.xml'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR from peer ctl2: File is also marked dirty here!'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Finished with 0 errors.
