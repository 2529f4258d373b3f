# Pacemaker finding and running a resource agent, and what the agent lacks.

signatures:
  - id: pacemaker.no-agent
    severity: warning
    layer: cluster
    title: Pacemaker has no such agent
    pattern: '/Agent ''(?<agent>[^'']+)'' is not installed|resource agent (?<other>\S+) not found|ERROR: (?<crm>(?:ocf|lsb|systemd|stonith):\S{1,100}): (?:got no meta-data|no such resource agent)|Failed to (?:retrieve|receive) meta-data for (?<asked>ocf:\S{1,100})|Cannot execute ''(?<path>\/usr\/lib\/ocf\/[^'']{1,200})''|Unable to create resource ''(?<old>[^'']{1,100})'', it is not installed|Metadata query for (?<queried>ocf:\S{1,100}) failed/'
    hints:
      - Agent '
      - 'resource agent '
      - got no meta-data
      - no such resource agent
      - ' meta-data for ocf:'
      - Cannot execute '/usr/lib/ocf
      - it is not installed on this system
      - 'Metadata query for ocf:'
    says: there is no agent {agent}{other}{crm}{asked}{path}{old}{queried} here
    symptom: The resource is not made, or does not start on this host.
    meaning: 'The package with the agents is missing on one of the hosts (Ubuntu: resource-agents-base and resource-agents-extra; ocf:linbit: drbd-utils or drbd-pacemaker), or provider or agent are misspelt. "Failed to validate": the agent is there, and this pcs refuses its metadata; update both. An agent of your own must be executable (chmod 755), have Unix line ends, and answer `meta-data`.'
    now:
      - '`ls /usr/lib/ocf/resource.d/*/`, `pcs resource list`: how it is spelt'
      - '`apt install resource-agents` or `dnf install resource-agents`, on all members (fence-agents for stonith)'
    prevent: The same packages on all members.
    source: 'pcs manual: resource create; https://github.com/ClusterLabs/pcs/issues/649'
    matches:
      - '2026-11-21T12:03:04.123456789Z crm_resource: Metadata query for ocf:heartbeat:IPaddr2 failed: No such file or directory'
      - '2026-11-21T12:03:04.123456789Z ERROR: ocf:heartbeat:nginx: got no meta-data, does this RA exist?'
      - "2026-11-21T12:03:04.123456789Z Error: Agent 'ocf:heartbeat:IPadr2' is not installed or does not provide valid metadata"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Assumed agent name ocf:heartbeat:IPaddr2 (deduced from IPaddr2)

  - id: pacemaker.unit-not-there
    severity: warning
    layer: cluster
    title: Pacemaker does not find the systemd unit of a resource
    pattern: /(?:reason='|' \(|because ')systemd unit (?<unit>\S{1,200}) not found|Agent '(?<agent>(?:systemd|service|lsb):[^']{1,200})' is not installed|Cannot execute '(?<script>\/etc\/init\.d\/[^']{1,200})'/
    hints:
      - "reason='systemd unit "
      - "' (systemd unit "
      - "because 'systemd unit "
      - "Agent 'systemd:"
      - "Agent 'service:"
      - "Agent 'lsb:"
      - Cannot execute '/etc/init.d/
    says: there is no {unit}{agent}{script} on this host
    symptom: The resource does not start on this host.
    meaning: The package is missing on this member, or the unit has another name there (httpd, apache2). `lsb:` is only for executable scripts in /etc/init.d; a unit is `systemd:NAME`. A new unit file needs `systemctl daemon-reload` on every member.
    now:
      - '`systemctl cat NAME` on each member; `pcs resource list systemd`'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Install the service on all members before the resource is made.
    source: 'Pacemaker: lib/services/systemd.c, services_linux.c; pcs: common/reports/messages.py'
    instead: [pacemaker.no-agent]
    matches:
      - "Mar  4 09:12:44 ctl2 apache(web)[2210]: Error: Agent 'lsb:nginx' is not installed or does not provide valid metadata"
    nearMisses:
      - "Mar  4 09:12:44 ctl2 apache(web)[2210]: Assumed agent name 'systemd:nginx' (deduced from 'nginx')"

  - id: pacemaker.agent-gives-no-metadata
    severity: warning
    layer: cluster
    title: An agent does not print its metadata
    pattern: '/Metadata query for (?<agent>ocf:\S{1,200}) failed: (?:No such device or address|Input\/output error|-5\b)/'
    hints: ['Metadata query for ']
    says: '{agent} is missing, or ends before it prints its metadata'
    symptom: The resource cannot be made.
    meaning: 'Either the file is missing, or it is there and cannot run. Then an interpreter or a library that it needs is not installed (for agents in Perl such as pgsqlms: perl-lib, perl-FindBin), or it is not executable or has Windows line ends.'
    now:
      - '`OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/PROVIDER/AGENT meta-data` shows which; install what it lacks on all members'
      - 'No such file: check the spelling, and install resource-agents (Ubuntu: resource-agents-extra; DRBD: drbd-utils or drbd-pacemaker)'
    prevent: Agents from packages, on all members.
    source: 'Pacemaker: tools/crm_resource.c; PAF: script/pgsqlms'
    instead: [pacemaker.no-agent]
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: crm_resource: Metadata query for ocf:site:app failed: Input/output error'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: crm_resource: Metadata query for ocf:site:app succeeded'

  - id: pacemaker.agent-not-described
    severity: warning
    layer: cluster
    title: Pacemaker gets no metadata of an agent
    pattern: /Failed to get metadata for (?<resource>\S{1,100}) \((?<agent>(?:ocf|lsb|systemd|service|stonith):\S{1,100})\)/
    hints: ['Failed to get metadata for ']
    says: '{agent} of {resource} is not installed, or gives no metadata'
    symptom: The resource may not start on this member.
    meaning: The agent or unit is misspelt or not installed on this member, or it is not executable or ends before it prints its metadata.
    now:
      - 'On that member: `crm_resource --show-metadata AGENT`; install its package'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same packages on all members.
    source: 'Pacemaker: daemons/controld/controld_metadata.c; seen with Pacemaker 3.0.0'
    instead: [neutron.metadata]
    matches:
      - 'Dec 27 13:02:12 ctl1 pacemaker-controld[58]: warning: Failed to get metadata for none (ocf:heartbeat:nothing): Invalid argument'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Failed to get metadata for instance 7

  - id: pacemaker.agent-lacks-action
    severity: warning
    layer: cluster
    title: An agent is asked for an action that it does not have
    pattern: '/''unimplemented feature'' \(3\)|returned ''unimplemented feature''| returned 3 \(Unimplemented|ERROR: \w{1,20}: action not supported/'
    hints:
      - "'unimplemented feature' (3)"
      - returned 'unimplemented feature'
      - ' returned 3 (Unimplemented'
      - ': action not supported'
    says: an agent is asked for an action that it does not have
    symptom: The resource does not start on this host.
    meaning: A plain agent was made promotable, or got `allow-migrate=true` or `notify=true`. An agent of your own lacks monitor, promote, demote or notify; `status` is the word of init scripts, not of OCF.
    now:
      - "`crm_resource --show-metadata ocf:PROVIDER:AGENT | grep '<action '`; use a plain resource or a plain clone"
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Promote only what has promote and demote.
    source: 'resource-agents: heartbeat/ocf-rarun; Pacemaker: exit status 3 of OCF'
    matches:
      - "Mar  4 09:12:44 ctl2 apache(web)[2210]: * web_promote_0 on ctl1 'unimplemented feature' (3): call=12, status=complete"
    nearMisses:
      - "Mar  4 09:12:44 ctl2 apache(web)[2210]: * web_start_0 on ctl1 'unknown error' (1): call=12, status=complete"

  - id: pacemaker.agent-too-new
    severity: warning
    layer: cluster
    title: A resource agent is of another release than its functions
    pattern: '/(?<function>ocf_\w+): (?:command )?not found/'
    hints: [': command not found', ': not found']
    says: an agent calls {function}, which is not there
    symptom: The resource works, but failures have no reason; or it does not start.
    meaning: Likely one agent was copied from a newer release; the installed package resource-agents lacks what it calls.
    now:
      - '`dpkg -S AGENT`: from no package? Take the agent of the installed release, or upgrade resource-agents'
    prevent: Agents from packages only; own ones under a provider of their own.
    source: 'resource-agents: heartbeat/ocf-shellfuncs.in'
    matches:
      - 'Nov 21 12:03:04 ctl1 lrmd: [7]: info: RA output: (a:0:monitor:stderr) /usr/lib/ocf/a: line 7: ocf_exit_reason: command not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 lrmd: [7]: info: RA output: (a:0:monitor:stderr) /usr/lib/ocf/a: line 7: jq: command not found'

  - id: pacemaker.agent-lacks-library
    severity: warning
    layer: cluster
    title: An agent is installed but cannot load a library
    pattern: /Can't locate (?:OCF_\w{1,30}|lib|FindBin)\.pm in @INC|No module named '?(?:ocf|fencing)\b|fence_.{0,200}No module named '?(?:pexpect|pycurl|suds)/
    hints:
      - Can't locate OCF_
      - Can't locate lib.pm in @INC
      - Can't locate FindBin.pm in @INC
      - No module named 'ocf'
      - No module named 'fencing'
      - No module named fencing
      - No module named 'pexpect'
      - No module named 'pycurl'
      - No module named 'suds'
      - No module named suds
    says: an agent is installed but cannot load a library
    symptom: pcs says that the agent is not installed or has no valid metadata.
    meaning: A module of Perl or Python that the agent needs is not installed (perl-lib, perl-FindBin, python3-pexpect, python3-pycurl). Or the agent was copied without its library, or another Python than that of the system runs it.
    now:
      - Install the package on all members
      - '`OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/PROVIDER/AGENT meta-data` or `fence_AGENT -o metadata` must print XML'
    prevent: Agents from packages.
    source: 'PAF: script/pgsqlms (its modules); fence-agents: lib/fencing.py.py (its imports)'
    matches:
      - "Mar  4 09:12:44 ctl2 apache(web)[2210]: Can't locate lib.pm in @INC (you may need to install the lib module) at /usr/lib/ocf/resource.d/heartbeat/pgsqlms line 26."
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: loaded lib.pm from @INC'

  - id: pacemaker.agent-lacks-program
    severity: warning
    layer: cluster
    title: A resource agent misses a program on this host
    pattern: '/Setup problem: couldn''t find command: (?<name>[\w./-]{1,100})/'
    hints: ["Setup problem: couldn't find command"]
    says: the agent needs {name}, which is not installed here
    symptom: The resource is "not installed" (5) on this host and does not start there.
    meaning: 'The package is missing on this member (fuser: psmisc), or the parameter with the path of the program is wrong. Pacemaker probes every resource on every member, also where it is not meant to run.'
    now:
      - Install it on all members, or mend `binary`; then `pcs resource cleanup RESOURCE`
      - 'Where it is never to run: a location constraint with `resource-discovery=never`'
    prevent: The same packages on all members.
    source: 'resource-agents: heartbeat/ocf-binaries.in'
    matches:
      - "Nov 21 12:03:04 ctl1 Filesystem(data)[812]: ERROR: Setup problem: couldn't find command: fuser"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 Filesystem(data)[812]: INFO: Running start for /dev/drbd0 on /srv'

  - id: pacemaker.agent-lacks-file
    severity: warning
    layer: cluster
    title: An agent does not find the files of its service
    pattern: '/(?:^|ERROR: |reason:|reason=''|'' \()(?:Configuration file (?<file>\/\S{1,200}) (?:not found!|does not exist or (?:is )?not readable)|Datadir (?<data>\S{1,200}) doesn''t exist|Couldn''t find directory {1,2}\[(?<mount>[^\]]{1,200})\])|(?<!INFO: )environment is invalid, resource considered stopped/'
    hints: [Configuration file /, Datadir /, "Couldn't find directory ", 'environment is invalid, resource']
    says: the agent lacks {file}{data}{mount}
    symptom: The resource does not start on this host.
    meaning: The file was not copied to this member, or the parameter has the path of another distribution (/etc/httpd/conf/httpd.conf, /etc/apache2/apache2.conf). If it lies on shared storage, the file system is not mounted first.
    now:
      - '`pcs resource config RESOURCE`; correct `configfile`, `config` or `datadir`, or copy the file to all members'
      - '`pcs constraint order FILESYSTEM then RESOURCE`, and a colocation'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same files on all members.
    source: 'resource-agents: heartbeat/apache, nginx, VirtualDomain, mysql-common.sh, Filesystem, ocf-rarun'
    matches:
      - 'Mar  4 09:12:44 ctl2 apache(web)[2210]: ERROR: Configuration file /etc/httpd/conf/httpd.conf not found!'
      - 2026-11-21T12:03:04.123456789Z ocf-exit-reason:Datadir /srv/db doesn't exist
      - 2026-11-21T12:03:04.123456789Z * fs start on ctl1 returned 'not installed' (Couldn't find directory  [/srv] to use as a mount point)
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 VirtualDomain(g)[2210]: INFO: Configuration file /srv/g.xml not readable during probe.'

  - id: pacemaker.export-directory-missing
    severity: warning
    layer: cluster
    title: A directory that an agent needs does not exist
    pattern: '/(?:ocf-exit-reason:|''Not configured'' \(|Not configured \(|Not configured: |exitreason='')(?<path>\/[^\s'']{1,200}) does not exist/'
    hints: [' does not exist']
    says: the agent does not find {path}
    symptom: The resource starts on no member.
    meaning: The path is misspelt, or lies on a file system that is not mounted yet or is mounted on another member. For exportfs it is `directory`.
    now:
      - '`pcs resource config RESOURCE`; put it into one group behind its file system'
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: 'Order the group: file system, nfsserver, exportfs, address.'
    source: 'resource-agents: heartbeat/exportfs; seen with resource-agents 4.16.0'
    matches:
      - 2026-11-21T12:03:04.123456789Z ocf-exit-reason:/srv/export does not exist
      - 2026-11-21T12:03:04.123456789Z   * exp start on ctl1 returned 'Not configured' (/srv/export does not exist) at Sun Dec 27 13:02:35 2026 after 79ms
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z DEBUG: /srv/export does not exist'

  - id: pacemaker.agent-lacks-user
    severity: warning
    layer: cluster
    title: The account or configuration that an agent is to use does not exist
    pattern: '/(?:ERROR: |reason:|reason=''|'' \()(?:(?:User|Group|Config|Configuration file) (?<what>\S{1,200}) doesn''t exis?t|validate: (?<user>\S{1,200}) is not a valid user|System user "\S{1,200}" does not exist)/'
    hints:
      - " doesn't exit"
      - 'ERROR: User '
      - 'ERROR: Group '
      - 'ERROR: Config'
      - 'reason:User '
      - 'reason:Group '
      - reason:Config
      - "reason='User "
      - "reason='Group "
      - reason='Config
      - "' (User "
      - "' (Group "
      - "' (Config"
      - ' is not a valid user'
      - System user "
    says: the agent lacks {what}{user}
    symptom: The database does not start or is not promoted on this host.
    meaning: 'The package of the service is not installed on this member, or the default of the agent is that of another distribution: /etc/my.cnf is /etc/mysql/my.cnf on Debian. A file on shared storage is there only after its mount.'
    now:
      - Install the service on all members; set `config`, `user` or `group` with `pcs resource update`
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: The same packages and accounts on all members.
    source: 'resource-agents: heartbeat/mysql-common.sh, pgsql, redis, named'
    matches:
      - "Mar  4 09:12:44 ctl2 pgsql(db)[2210]: ERROR: Config /etc/my.cnf doesn't exist"
      - "Mar  4 09:12:44 ctl2 pgsql(db)[2210]: * db start on ctl1 returned 'not installed' (Config /etc/my.cnf doesn't exist) at Tue Mar  3 10:00:00 2026"
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pgsql(db)[2210]: INFO: Configuration file /srv/pg/postgresql.conf not readable during probe.'

  - id: pacemaker.secret-not-here
    severity: warning
    layer: cluster
    title: A secret of a resource is missing on this host
    pattern: /unable to load CIB secrets|failed to get secrets for |Could not replace secret parameters/
    hints: [unable to load CIB secrets, 'failed to get secrets for ', Could not replace secret parameters]
    says: a secret of a resource is missing on this host
    symptom: The resource or fence device counts as not configured here.
    meaning: The parameter was moved out of the configuration with `cibsecret` while this member was away, or the member was added later.
    now:
      - 'On a member that has it: `cibsecret sync`; then `pcs resource cleanup RESOURCE`'
    prevent: Run `cibsecret sync` after adding a node.
    source: 'Pacemaker: daemons/fenced/fenced_commands.c, tools/cibsecret.in'
    matches:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: error: Considering ipmi1 unconfigured because unable to load CIB secrets: No such file or directory'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 pacemakerd[1810]: info: CIB secrets are loaded'

  - id: pacemaker.agent-called-bare
    severity: warning
    layer: cluster
    title: An agent runs without its environment or a parameter
    pattern: '/(?<![\w/])\/lib\/heartbeat\/ocf-shellfuncs|\/resource\.d\/heartbeat\/\.ocf-shellfuncs: No such|IP address \(the ip parameter\) is mandatory/'
    hints: [ocf-shellfuncs, (the ip parameter) is mandatory]
    says: the agent lacks OCF_ROOT or a parameter
    symptom: The resource does not start on this host.
    meaning: 'Called by hand, an agent needs OCF_ROOT=/usr/lib/ocf, and each parameter as OCF_RESKEY_name. In a resource: the parameter was written after `op` or `meta`, so the agent does not get it.'
    now:
      - '`pcs resource debug-start RESOURCE --full` sets all that. It starts the resource outside of the cluster: only when it runs nowhere'
      - '`pcs resource config RESOURCE`: parameters belong under Attributes'
    prevent: Write parameters right behind the name of the agent.
    source: 'resource-agents: heartbeat/IPaddr2'
    matches:
      - '2026-11-21T12:03:04.123456789Z ./IPaddr2: line 65: /lib/heartbeat/ocf-shellfuncs: No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z + . /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs

  - id: pacemaker.agent-not-root
    severity: warning
    layer: cluster
    title: An agent is run without root
    pattern: '/You must be root for \w{1,20} operation|ERROR: \/usr\/lib\/ocf\/\S{1,200} must be run as root/'
    hints: ['You must be root for ', ' must be run as root']
    says: an agent is run without root
    symptom: The trial of the resource fails.
    meaning: '`pcs resource debug-start`, `crm_resource --force-start` and ocf-tester run the agent as the user who calls them.'
    now:
      - Repeat the command with sudo
    prevent: Cluster tools as root.
    source: 'resource-agents: heartbeat/IPaddr2, pgsql'
    matches:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: ERROR: You must be root for start operation.'
    nearMisses:
      - 'Mar  4 09:12:44 ctl2 IPaddr2(vip)[2210]: INFO: running start operation as root'

  - id: pacemaker.debug-start-failed
    vague: true
    severity: warning
    layer: cluster
    title: An agent fails when it is run by hand
    pattern: /^Operation (?:force-)?(?<action>start|stop|monitor|check|promote|validate) for (?<resource>\S{1,100}) \(\S{1,100}\) (?:returned:? (?!0\b|'ok'|8\b|'master'|'promoted')|could not be executed )(?<why>.{1,160})/
    hints:
      - Operation promote for
      - Operation force-
      - Operation start for
      - Operation stop for
      - Operation monitor for
      - Operation validate for
    says: '{action} of {resource} gives {why}'
    symptom: The resource does not start on this host.
    meaning: '5, not installed: a program or file is missing here. 6 or 2: a parameter is wrong or missing. 1: the service itself fails. By hand nothing else is started first, so a file system or address that it needs may be missing; agents of clones cannot be tried so.'
    now:
      - '`pcs resource debug-start RESOURCE --full` on that host says why. It really starts the resource: only while it runs nowhere else'
      - Read the log of the service itself
      - 'Mended: `pcs resource cleanup RESOURCE`'
    prevent: Start the service by hand once on each member.
    source: 'Pacemaker: tools/crm_resource_print.c'
    matches:
      - "2026-11-21T12:03:04.123456789Z Operation promote for db:0 (ocf:heartbeat:galera) returned: 'unknown error' (1)"
      - 2026-11-21T12:03:04.123456789Z Operation force-start for web (ocf:heartbeat:apache) returned 5 (not installed)
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Operation force-start for web (ocf:heartbeat:apache) returned 0 (ok)
