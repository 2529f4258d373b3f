# Commands, options and values that pcs does not take.

signatures:
  - id: pcs.usage-printed
    severity: warning
    layer: cluster
    title: pcs does not understand the command and prints its usage
    pattern: '/^\s{0,8}Usage: pcs (?<part>cluster|resource|stonith|constraint|property|node|host|quorum)\b/'
    hints: ['Usage: pcs ']
    says: pcs prints the usage of `pcs {part}`
    symptom: The command changes nothing.
    meaning: Unless help was asked for, the command is of another release or lacks a word. Since pcs 0.10 `cluster standby` is `node standby`, `cluster auth NODES` is `host auth NODES`, `resource master` is `resource promotable`, and `show` is `status` or `config`. A colocation needs `with`, an order `then`.
    now:
      - '`pcs --version`; compare the command with the usage that is printed'
    prevent: Take commands from the manual of the installed release.
    source: 'pcs: pcs/usage.py, CHANGELOG.md; seen with pcs 0.12.0'
    vague: true
    matches:
      - '2026-11-21T12:03:04.123456789Z Usage: pcs cluster ...'
      - '2026-11-21T12:03:04.123456789Z Usage: pcs constraint [constraints]...'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Usage: crm [OPTIONS]'

  - id: pcs.command-malformed
    severity: warning
    layer: cluster
    title: A command is written in a form that pcs or crm does not take
    pattern: '/When using ''op'' you must specify|Multiple agents match ''(?<agent>[^'']{1,80})''|Invalid resource agent name ''(?<name>[^'']{1,80})''|invalid role value ''(?<role>[^'']{1,30})''|operation \w+ (?:with interval \d+s )?already specified for|A cluster name \(--name <name>\) is required|ERROR: syntax.{0,60}Unknown arguments: |is not a valid (?:first )?character for a |invalid score ''[^'']{1,30}'', use integer|is not a valid rule expression|is already a clone resource/'
    hints:
      - 'character for a '
      - use integer or INFINITY
      - not a valid rule expression
      - is already a clone resource
      - When using 'op' you must
      - Multiple agents match
      - Invalid resource agent name
      - invalid role value
      - already specified for
      - A cluster name (--name
      - 'Unknown arguments: '
    says: the command is not understood ({agent}{name}{role})
    symptom: The command changes nothing.
    meaning: An agent is ocf:PROVIDER:NAME or systemd:UNIT. Each operation is `op NAME OPTION=VALUE`, and each monitor needs an interval of its own. Roles are Promoted and Unpromoted, before pcs 0.11 Master and Slave. pcs 0.9 wants `cluster setup --name NAME`. An id begins with a letter; a score is a number, INFINITY or -INFINITY. A clone is changed with `pcs resource meta`.
    now:
      - For example `pcs resource create vip ocf:heartbeat:IPaddr2 ip=ADDRESS cidr_netmask=24 op monitor interval=30s`
      - '`pcs resource update RESOURCE op monitor interval=10s` changes an operation that exists'
    prevent: Take the guide that is written for `pcs --version`.
    source: 'pcs: pcs/common/reports/messages.py, pcs/utils.py, also of 0.9.169, pcs/resource.py, pcs/constraint.py; crmsh: crmsh/parse.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: invalid resource name '10vip', '1' is not a valid first character for a resource name"
      - "2026-11-21T12:03:04.123456789Z Error: Multiple agents match 'nginx', please specify full name: 'ocf:heartbeat:nginx' or 'systemd:nginx'"
      - "2026-11-21T12:03:04.123456789Z Error: When using 'op' you must specify an operation name and at least one option"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Assumed agent name 'ocf:heartbeat:IPaddr2' (deduced from 'IPaddr2')

  - id: pcs.option-unknown
    severity: warning
    layer: cluster
    title: A command does not know an option
    pattern: /(?:^|["\s])option (?<option>--[\w-]{1,40}) not recognized/
    hints: [' not recognized']
    says: the command does not know {option}
    symptom: The command does nothing.
    meaning: The installed release is older or newer than the one that the guide or the Ansible role was written for, or the option is misspelt. pcs answers so, as do other programs in Python.
    now:
      - Compare `--version` and `--help` of the command with what the role needs; update the package (pcs) or leave the option out
    prevent: Take commands from the manual of the installed release.
    source: 'pcs: pcs/app.py; Python: getopt'
    matches:
      - 2026-11-21T12:03:04.123456789Z option --overwrite not recognized
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z file format not recognized

  - id: pcs.value-refused
    severity: warning
    layer: cluster
    title: pcs refuses a value
    pattern: '/Error: ''(?<value>[^'']{0,100})'' is not a valid (?!role )(?<option>[\w -]{1,60}) value, use /'
    hints: [' value, use ']
    says: pcs does not take '{value}' for {option}
    symptom: The command changes nothing.
    meaning: Behind "use" the message says what is taken. Capitals count; times are a number with s, min or h, and have no days.
    now:
      - destructive: <<risk.guard>>
        do: Repeat the command with such a value. `--force` stores the wrong one, and Pacemaker then takes its default
    prevent: '`pcs property describe NAME` and `pcs resource describe AGENT` have the values.'
    source: 'pcs: common/reports/messages.py (InvalidOptionValue); seen with pcs 0.12.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: 'ignored' is not a valid no-quorum-policy value, use 'demote', 'fence', 'freeze', 'ignore', 'stop', 'suicide', use --force to override"
      - "2026-11-21T12:03:04.123456789Z Error: '10x' is not a valid interval value, use time interval (e.g. 1, 2s, 3m, 4h, ...)"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z Error: 'Master' is not a valid role value, use 'Promoted', 'Started'"

  - id: pcs.syntax-of-another-release
    severity: warning
    layer: cluster
    title: A command of pcs is written for another release
    pattern: '/Error: missing value of ''(?<word>master|--master|promotable|[\w-]{1,40})'' option|Error: Specified options? (?<option>''--.{1,80}?'') (?:is|are) not supported in this command|This command has been replaced with ''(?<new>pcs [^'']{1,80})''/'
    hints: ["Error: missing value of '", not supported in this command, This command has been replaced with]
    says: pcs does not take {word}{option} {new}
    symptom: The command does nothing.
    meaning: 'pcs 0.10 changed the commands of 0.9 that most guides show: `cluster auth` is `host auth`, `cluster setup --name X` is `cluster setup X`, `resource master` and `--master` are `promotable`. Else a word stands where NAME=VALUE is expected, as with spaces around `=`.'
    now:
      - '`pcs --version`; `pcs COMMAND --help`'
    prevent: Take commands from the manual of the installed release.
    source: 'pcs: pcs/cli/common/parse_args.py, pcs(8)'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: missing value of 'master' option"
      - "2026-11-21T12:03:04.123456789Z Error: Specified option '--name' is not supported in this command"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Warning: missing value in the answer'

  - id: pcs.form-deprecated
    severity: info
    layer: cluster
    title: pcs takes an old form of a command or option, and warns
    pattern: '/Deprecation Warning: (?:Using ''--\w{1,20}'' is deprecated|Specifying (?:score|a rule) as|This command is deprecated)|Warning: (?:stonith|resource) option ''(?<option>[\w-]{1,60})'' is deprecated/'
    hints: ['Deprecation Warning: ', "' is deprecated and "]
    says: pcs warns of an old form ({option})
    symptom: 'None: the command is carried out, unless an error follows.'
    meaning: A later release may refuse it. ipaddr, login and passwd are now ip, username and password.
    now:
      - Write in scripts what the message names
    prevent: Take commands from the manual of the installed release.
    source: 'pcs: common/reports/messages.py (DeprecatedOption), pcs/constraint.py; seen with pcs 0.12.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z Warning: stonith option 'ipaddr' is deprecated and might be removed in a future release, therefore it should not be used, use 'ip' instead"
      - '2026-11-21T12:03:04.123456789Z Deprecation Warning: Specifying score as a standalone value is deprecated and might be removed in a future release, use score=value instead'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z DeprecationWarning: the imp module is deprecated'

  - id: pcs.role-of-other-release
    severity: warning
    layer: cluster
    title: The role has another name in this release of pcs
    pattern: "/' is not a valid role value|Error: role must be: /"
    hints: [is not a valid role value, 'role must be: ']
    says: the role has another name in this release of pcs
    symptom: The command changes nothing.
    meaning: Master and Slave became Promoted and Unpromoted with pcs 0.11. Older releases know only the former, the newest only the latter.
    now:
      - Write the role as the message lists it, with its capital letter
    prevent: A guide for the installed release.
    source: 'pcs: resource.py, common/reports/messages.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: 'Master' is not a valid role value, use 'Promoted', 'Started', 'Stopped', 'Unpromoted'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z role is Promoted

  - id: pcs.property-unknown
    severity: warning
    layer: cluster
    title: This release has no such cluster property
    pattern: /(?:unknown cluster property:|invalid cluster property options?:?) '(?<name>[\w-]{1,80})'/
    hints: [unknown cluster property, invalid cluster property option]
    says: there is no cluster property {name}
    symptom: The command changes nothing.
    meaning: 'It is misspelt, or a default of resources: resource-stickiness and migration-threshold are no properties. default-resource-stickiness and default-action-timeout went with Pacemaker 2.'
    now:
      - '`pcs resource defaults update resource-stickiness=100`; `pcs resource op defaults update timeout=60s`'
      - '`pcs property config --all`: the names'
    prevent: Do not force unknown names.
    source: 'pcs: pcs/prop.py of 0.9.169, pcs/lib/cluster_property.py'
    audit: [PC50]
    matches:
      - "2026-11-21T12:03:04.123456789Z Error: unknown cluster property: 'resource-stickiness', (use --force to override)"
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Cluster Properties: cib-bootstrap-options'
