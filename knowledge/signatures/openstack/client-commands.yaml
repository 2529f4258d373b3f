# Commands, arguments and libraries of OpenStack clients.

signatures:
  - id: client.command-gone
    severity: warning
    layer: host
    title: A command of OpenStack is not installed, or no longer exists
    pattern: "/(?:sh: |sudo: |^)(?<command>keystone|neutron|openstack|openstack-config|openstack-db|openstack-status|openstack-service): command not found|Command '(?<other>keystone|neutron|openstack)' not found|nova: error: argument <subcommand>: invalid choice: u?'(?:image|volume|net|network|secgroup|floating-ip)-/"
    hints:
      - 'nova: error: argument <subcommand>'
      - 'keystone: command not'
      - 'neutron: command not'
      - 'openstack: command not'
      - 'openstack-config: command'
      - 'openstack-db: command'
      - 'openstack-status: command'
      - 'openstack-service: command'
      - Command 'keystone'
      - Command 'neutron'
      - Command 'openstack'
    instead: [system.program-missing]
    says: the command {command}{other} is missing
    symptom: A step of a guide fails.
    meaning: '`keystone` and `neutron` were replaced by `openstack`. That is in python3-openstackclient, or in an environment or ~/.local/bin that this shell does not search. openstack-config and its kin came with openstack-utils, which is gone. `nova` has lost its commands for images, volumes and networks.'
    now:
      - 'Install python3-openstackclient: `openstack user list`, `openstack network list`'
      - For `openstack-config --set` use `crudini --set`
    prevent: Use the guide of the installed release.
    source: the packages of OpenStack 2025.1 in Debian 13
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: nova: error: argument <subcommand>: invalid choice: 'image-list'"
      - 'Nov 21 12:03:04 ctl2 sh[812]: bash: keystone: command not found'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: bash: foo: command not found'

  - id: client.plugin-missing
    severity: info
    layer: service
    title: The client does not have this command
    pattern: '/''(?<command>[^'']{1,80})'' is not an openstack command|Could not load EntryPoint\.parse\(''(?<entry>\w{1,60})|Could not load ''(?<verb>[a-z]{2,20}(?:_[a-z]{2,20}){0,4}_(?:set|unset|list|show|create|delete))'': /'
    hints: [Could not load ', is not an openstack command, Could not load EntryPoint]
    says: the client lacks the command {command}{entry}{verb}
    symptom: The command fails before it asks the cloud.
    meaning: 'The plugin of that service is not installed beside the client, or cannot be loaded. Commands of Keystone such as `domain` also need `OS_IDENTITY_API_VERSION=3` in old clients. Or the command was renamed: `ip floating` is `floating ip` now.'
    now:
      - 'Install it where the client is: python3-octaviaclient (loadbalancer), python3-heatclient (stack), python3-osc-placement (resource provider), python3-masakariclient (segment)'
      - '`openstack module list`; `openstack --debug help` shows why a plugin does not load'
    prevent: 'Client and plugins from one source: packages, or one virtual environment.'
    source: https://github.com/rhtconsulting/rhc-ose/issues/235
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR nova [-] Could not load 'server_set': No module named 'novaclient'"
      - "2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] openstack: 'stack list' is not an openstack command. See 'openstack --help'."
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Could not load EntryPoint.parse('stack_list = heatclient.osc.v1.stack:ListStack')
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] openstack: stack list done'

  - id: client.library-unfit
    severity: info
    layer: service
    title: The client and its libraries do not fit
    pattern: /Invalid formatter provided\.|unsupported identity-api-version 3, falling back to 2\.0|'CommandManager' object has no attribute 'add_command_group'/
    hints: [add_command_group, Invalid formatter provided, unsupported identity-api-version]
    says: the client does not fit its libraries or the cloud
    symptom: A command fails, and the cloud is well.
    meaning: The client and cliff, osc-lib or openstacksdk were not upgraded together; or it is the command `keystone`, which knows only version 2.0.
    now:
      - 'In a new virtual environment: `pip install python-openstackclient`; use `openstack` for everything'
    prevent: Upgrade the client and its libraries together.
    source: https://github.com/stackhpc/ansible-slurm-appliance/pull/740; https://github.com/redhat-openstack/openstack-utils/issues/23
    matches:
      - "Nov 21 12:03:04 ctl2 sh[812]: 'CommandManager' object has no attribute 'add_command_group'"
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Invalid formatter provided.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] formatter provided by cliff

  - id: client.library-part-gone
    severity: warning
    layer: service
    title: A program uses a part that the client libraries no longer have
    pattern: /'Client' object has no attribute '(?:images|networks|floating_ips|floating_ip_pools|security_groups|security_group_rules|tenants)'|No module named '?(?:novaclient\.)?v1_1|No module named '?keystoneclient\.(?:middleware|openstack|apiclient)/
    hints: ["'Client' object has no attribute", No module named]
    says: a program uses a part that the client libraries no longer have
    symptom: A script or an old service fails after the libraries were upgraded.
    meaning: novaclient has lost `v1_1` and its calls for images, networks and floating addresses. Version 3 of Keystone has `projects` in place of `tenants`, and the middleware moved to keystonemiddleware.
    now:
      - '`novaclient.client.Client("2", session=…)`; for the rest openstacksdk'
      - 'api-paste.ini: `paste.filter_factory = keystonemiddleware.auth_token:filter_factory`'
    prevent: Install libraries with the constraints of your release.
    source: 'novaclient: v2/client.py; python-keystoneclient: keystoneclient/v3/client.py'
    instead: [service.module-missing]
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AttributeError: 'Client' object has no attribute 'images'"
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ImportError: No module named v1_1'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No suitable endpoint could be found in the service catalog.

  - id: client.arguments-missing
    severity: info
    layer: service
    title: A command of the client lacks a part
    pattern: '/openstack [a-z ]{3,60}: error: (?:the following arguments are required|one of the arguments|argument \S{1,40}: expected one argument)|Malformed parameter\(/'
    hints:
      - ': error: the following arguments'
      - ': error: one of the arguments'
      - ': expected one argument'
      - Malformed parameter(
    says: a command of the client lacks a part
    symptom: Nothing is done.
    meaning: A shell variable in it is empty, or a blank stands behind the backslash at the end of a line. Parameters of a stack are written `--parameter NAME=VALUE`.
    now:
      - Put `echo` in front to see what the shell makes of it; `openstack help COMMAND`
    prevent: Use `set -u` in scripts.
    source: 'python-openstackclient of 2025.1, run; python-heatclient: heatclient/common/utils.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] openstack server create: error: the following arguments are required: --flavor'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Malformed parameter(a). Use the key=value format.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] HTTPInternalServerError (HTTP 500)

  - id: client.value-refused
    severity: info
    layer: service
    title: The client does not take the value of an option
    pattern: '/openstack [a-z ]{3,60}: error: argument (?<option>--[\w-]{1,40}): (?<why>invalid (?:choice|int value): ''[^'']{0,80}''|Expected (?:comma separated )?''key=value'')/'
    hints: [': invalid choice', ': invalid int value', "'key=value'"]
    says: 'the client refuses {option}: {why}'
    symptom: Nothing is done.
    meaning: 'The value is none of those that the line lists, has a unit, or lacks its `=`. Sizes are plain numbers: GB for disks and volumes, MB for memory. The disk format is what `qemu-img info` says, not the ending of the file.'
    now:
      - '`openstack help COMMAND`; write `--size 10`, `--disk-format qcow2`, `--property NAME=VALUE`'
    prevent: Take the values from the help of the installed client.
    source: 'osc_lib: cli/parseractions.py; seen with python-openstackclient 7.4.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z openstack image create: error: argument --disk-format: invalid choice: 'img' (choose from ami, ari, aki, vhd, vmdk, raw, qcow2, vhdx, vdi, iso, ploop)"
      - "2026-11-21T12:03:04.123456789Z openstack image set: error: argument --min-disk: invalid int value: '1G'"
      - "2026-11-21T12:03:04.123456789Z openstack image create: error: argument --property: Expected 'key=value' type, but got: a"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z nova boot: error: argument --swap: invalid int value: '1G'"

  - id: client.column-unknown
    severity: info
    layer: service
    title: The client has no such column
    pattern: /No recognized column names in \[/
    hints: [No recognized column names in]
    says: the client has none of the columns that -c names
    symptom: The command prints nothing.
    meaning: Columns of `list` and `show` have different names (`ID`, `id`), and some come only with `--long`.
    now:
      - Take a name from those that the line lists; put one with a blank in quotes
    prevent: Scripts read `-f json`.
    source: 'cliff: display.py; seen with python-openstackclient 7.4.0'
    matches:
      - 2026-11-21T12:03:04.123456789Z No recognized column names in ['Nam']. Recognized columns are ['ID', 'Name'].
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Recognized columns are ['ID', 'Name'].

  - id: client.name-unknown
    severity: info
    layer: identity
    title: The client finds nothing of this name, or several
    pattern: /No (?<kind>\w{1,30}) with a name or ID of '(?<name>[^']{1,80})' exists|More than one (?<many>\w{1,30}) exists with the name|Multiple \w{1,30} matches found for '(?<twice>[^']{1,80})'|\bNo (?<sort>Domain|Project|User|Role|Image|Volume|Flavor|Network|Server) found for (?<given>\S{1,80})|No service with a type, name or ID of '(?<type>[^']{1,80})'/
    hints:
      - with a name or ID of
      - exists with the name
      - matches found for '
      - ' found for '
      - with a type, name or ID of
    says: 'the client finds no single match for a name ({kind}{many}{sort}): {name}{twice}{given}{type}'
    symptom: The command is refused.
    meaning: 'None: it was never made, or is in another domain or project. Guides name the role `user` or `_member_`, Keystone makes `member`; the project `service` is made by hand. Several: a create command ran twice, or an administrator sees those of all projects.'
    now:
      - 'An endpoint needs its service first: `openstack service create --name NAME TYPE`'
      - '`openstack role list`, `project list`, `service list` …; add `--domain` or `--user-domain`, or give the id'
      - destructive: <<risk.records>>
        do: 'A service that is there twice: `openstack service delete ID` for the one without endpoints'
      - 'A guide expects what is not there: `openstack project create --domain default service`, `openstack role create user`'
    prevent: Scripts use ids, and `--or-show` when they create.
    source: 'python-openstackclient: identity/common.py; python-novaclient: utils.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No Domain found for service
      - 2026-11-21T12:03:04.123456789Z No service with a type, name or ID of 'volume' exists.
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] No role with a name or ID of 'user' exists.
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Multiple service matches found for 'image', use an ID to be more specific.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR openstackclient.shell [-] Give a server with a name or ID of your project

  - id: client.manage-words
    severity: info
    layer: service
    title: A manage command does not have these words
    pattern: '/(?<command>(?:cinder|glance|masakari)-manage)(?: \w{1,20}){0,2}: error: argument (?:category|action|command): invalid choice: ''(?<word>[\w-]{1,40})''/'
    hints: ['-manage: error: argument', ': error: argument action']
    says: '{command} has no {word}'
    symptom: The step is not done.
    meaning: Each service spells it its own way, and old guides have commands that are gone.
    now:
      - '`cinder-manage db sync`, `masakari-manage db sync`, `glance-manage db_sync`, `keystone-manage db_sync`, `octavia-db-manage upgrade head`; the line lists the other words'
    prevent: Use the guide of the installed release.
    source: 'cinder: cmd/manage.py; seen with Cinder 26.0.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z cinder-manage: error: argument category: invalid choice: 'db_sync' (choose from backup, cg, cluster, config, db, host, quota, service, util, version, volume)"
    nearMisses:
      - "2026-11-21T12:03:04.123456789Z keystone-manage: error: argument command: invalid choice: 'db'"

  - id: client.rules-not-json
    severity: info
    layer: identity
    title: Rules for Keystone are not JSON
    pattern: /Access rules is not valid JSON string or file|An error occurred when reading rules from file (?<file>\S{1,200}):/
    hints: [Access rules is not valid JSON, when reading rules from file]
    says: the rules cannot be read as JSON ({file})
    symptom: No mapping or application credential is made.
    meaning: The file is missing, is YAML, has single or curly quotes or a comma too many; or the shell took the quotes.
    now:
      - '`python3 -m json.tool FILE` names the place; the rules are a list in [ and ]'
    prevent: Keep rules in files.
    source: 'openstackclient: identity/v3/mapping.py, application_credential.py; seen with python-openstackclient 7.4.0'
    matches:
      - '2026-11-21T12:03:04.123456789Z An error occurred when reading rules from file rules.json: Expecting value: line 1 column 1 (char 0)'
      - 2026-11-21T12:03:04.123456789Z Access rules is not valid JSON string or file does not exist.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z reading rules from file rules.json

  - id: client.image-file-missing
    severity: info
    layer: service
    title: The client does not find the file to upload
    pattern: /^'(?<file>[^']{1,200})' is not a valid file$/
    hints: ["' is not a valid file"]
    says: '{file} is no file here'
    symptom: No image is made.
    meaning: '`--file` takes a path on the computer where the client runs: the download failed or has another name, the command runs in another directory or in a container, or a URL was given.'
    now:
      - '`ls -l FILE`; download a URL first'
    prevent: Use `curl -f`, which fails on an error page.
    source: 'openstackclient: image/v2/image.py; seen with python-openstackclient 7.4.0'
    matches:
      - 2026-11-21T12:03:04.123456789Z '/tmp/none.img' is not a valid file
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z '/tmp/none.img' is not a valid file name for a socket

  - id: client.image-import-state
    severity: info
    layer: service
    title: The image has its data already, or not yet
    pattern: /The '(?<method>[\w-]{1,30})' import method can only be used with an image in status '(?<state>\w{1,20})'/
    hints: [import method can only be used with an image in status]
    says: '{method} needs an image that is {state}'
    symptom: Nothing is imported.
    meaning: An image takes data once. web-download needs a new record without data, copy-image an active image.
    now:
      - '`openstack image show -c status IMAGE`; for new data make a new image, without `--file`'
    prevent: Make the record and import in one script.
    source: 'openstackclient: image/v2/image.py; seen with python-openstackclient 7.4.0'
    matches:
      - 2026-11-21T12:03:04.123456789Z The 'web-download' import method can only be used with an image in status 'queued'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The 'web-download' import method is used

  - id: client.volume-without-size
    severity: info
    layer: service
    title: A volume is asked for without a size
    pattern: /--size is a required option if /
    hints: [--size is a required option]
    says: the volume has no size
    symptom: No volume is made.
    meaning: Only a snapshot, a backup or another volume gives a size; an image does not.
    now:
      - Add `--size GB`, at least the virtual size of the image
    prevent: Name the size in scripts.
    source: 'openstackclient: volume/v3/volume.py; seen with python-openstackclient 7.4.0'
    matches:
      - 2026-11-21T12:03:04.123456789Z --size is a required option if none of --snapshot, --backup, --source, or --remote-source are provided.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z --size is an option

  - id: client.encryption-without-provider
    severity: info
    layer: service
    title: A volume type is to be encrypted without a provider
    pattern: /'--encryption-provider' should be specified/
    hints: ["'--encryption-provider' should be specified"]
    says: the encryption of a volume type has no provider
    symptom: The type is there all the same, and its volumes are not encrypted.
    meaning: The other options for encryption count only beside `--encryption-provider`.
    now:
      - '`openstack volume type set --encryption-provider luks --encryption-cipher aes-xts-plain64 --encryption-key-size 256 --encryption-control-location front-end TYPE`, before it has volumes'
    prevent: Look at `openstack volume type show --encryption-type TYPE`.
    source: 'openstackclient: volume/v3/volume_type.py; seen with python-openstackclient 7.4.0'
    matches:
      - "2026-11-21T12:03:04.123456789Z Failed to set encryption information for this volume type: '--encryption-provider' should be specified while creating a new encryption type"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z --encryption-provider luks

  - id: client.volume-failed
    vague: true
    severity: warning
    layer: service
    title: A tool waited for a volume that ended in error
    pattern: /Error waiting for (?:volume|openstack_blockstorage_volume_v\d) [^\n]{1,80}unexpected state 'error'/
    hints: [unexpected state 'error']
    says: a volume ended in error
    symptom: Terraform stops.
    meaning: 'Cinder took the request, and no back end made the volume: none is up, has room, or fits the type and zone. The tool does not get the reason.'
    now:
      - '`openstack --os-volume-api-version 3.3 volume message list`; as admin `openstack volume service list`'
      - The logs of cinder-scheduler and cinder-volume have the reason
    prevent: Watch the room and the state of the back ends.
    source: https://github.com/hashicorp/terraform/issues/10376
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error waiting for volume (7a1c) to become ready: unexpected state 'error', wanted target 'available'."
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error waiting for volume (7a1c) to become ready: timeout'
