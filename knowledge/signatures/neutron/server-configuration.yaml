# Options of neutron-server, its database upgrades and its calls to Nova.

signatures:
  - id: neutron.no-config
    severity: critical
    layer: service
    title: An API server finds no configuration
    pattern: /Unable to find configuration file via the default search paths/
    hints: [Unable to find configuration file via]
    says: the server finds no configuration file
    symptom: The API does not start.
    meaning: /etc/neutron/neutron.conf is missing, or the user neutron may not read it or its directory, as after it was replaced by root. Tacker and other servers write the same about their own file.
    now:
      - '`ls -ld /etc/neutron /etc/neutron/neutron.conf`; `chown root:neutron` and mode 640'
      - 'By hand: give `--config-file` for neutron.conf and for ml2_conf.ini'
    prevent: Edit the file in its place.
    source: 'neutron: neutron/server/__init__.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Unable to find configuration file via the default search paths (~/.neutron/, ~/, /etc/neutron/, /etc/) and the '--config-file' option!"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Config paste file: /etc/neutron/api-paste.ini'

  - id: neutron.option-out-of-range
    severity: critical
    layer: service
    title: An option of Neutron contradicts another or its limits
    pattern: /DHCP agent must have resync_throttle <= resync_interval|dhcp_agents_per_network must be >= 1|Invalid upstream_dns_server_ports config|All possible vnic_types were (?:prohibited|blacklisted) for|No physical_interface_mappings provided, but at least one|max_l3_agents_per_router -?\d{1,9} config parameter is not valid/
    hints:
      - config parameter is not valid
      - DHCP agent must have resync_throttle <= resync_interval
      - dhcp_agents_per_network must be >= 1
      - Invalid upstream_dns_server_ports config
      - 'All possible vnic_types were '
      - No physical_interface_mappings provided, but at least one
    says: an option of Neutron contradicts another or its limits
    symptom: The server or agent ends at its start.
    meaning: The line names the option and what it must be.
    now:
      - Mend it, or remove it to have the default; start the service again
    prevent: Change one option at a time.
    source: 'Neutron: agent/dhcp/agent.py, agent/l2/extensions/dns_forwarder.py; Neutron Queens: manager.py'
    matches:
      - '2026-12-27 12:50:19.483 87 CRITICAL neutron [-] Unhandled error: neutron_lib.exceptions.l3_ext_ha_mode.HAMaximumAgentsNumberNotValid: max_l3_agents_per_router -1 config parameter is not valid as it cannot be negative.'
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] dhcp_agents_per_network must be >= 1. '0' is invalid.
    nearMisses:
      - 2026-11-21 12:03:04.123 2211 ERROR neutron.common [-] dhcp_agents_per_network = 2

  - id: neutron.base-mac
    severity: critical
    layer: service
    title: The base of the MAC addresses is wrongly written
    pattern: "/Base MAC: '?(?<value>[^' ]{1,40})'? is not a valid input/"
    hints: ['Base MAC: ']
    audit: [NE34]
    says: base_mac {value} is refused
    symptom: The server or agent ends at its start.
    meaning: '`base_mac` takes all six parts with colons, also those that Neutron fills in.'
    now:
      - Write `base_mac = fa:16:3e:00:00:00`, with your own first three or four parts
    prevent: Run `hastack audit` after a change.
    source: 'Neutron: common/config.py; seen with Neutron 26.0.3'
    matches:
      - "2026-12-27T12:43:41.248000000Z Exception: Base MAC: 'fa:16:3e' is not a valid input"
    nearMisses:
      - 2026-12-27 12:50:19.483 87 INFO neutron.common.config [-] base_mac = fa:16:3e:00:00:00

  - id: neutron.class-without-module
    severity: critical
    layer: service
    title: An option of Neutron has a short name where it takes the path of a class
    pattern: '/Unhandled error: ValueError: Empty module name/'
    hints: ['ValueError: Empty module name']
    programs: /neutron/
    audit: [NE33]
    says: a class is named without its module
    symptom: The server or agent ends at its start.
    meaning: '`dhcp_driver`, `router_scheduler_driver`, `network_scheduler_driver` and `quota_driver` take the whole path with dots; a short name or an empty value gives this. The traceback shows which.'
    now:
      - 'Remove the option to have the default, or write it in full: `dhcp_driver = neutron.agent.linux.dhcp.Dnsmasq`, `router_scheduler_driver = neutron.scheduler.l3_agent_scheduler.LeastRoutersScheduler`'
    prevent: Run `hastack audit` after a change.
    source: 'Neutron: agent/dhcp/agent.py, oslo_utils/importutils.py; seen with Neutron 26.0.3'
    matches:
      - '2026-12-27 12:50:19.483 87 CRITICAL neutron [-] Unhandled error: ValueError: Empty module name'
    nearMisses:
      - '2026-12-27 12:50:19.483 87 ERROR neutron_lib.utils.runtime ValueError: Empty module name'
      - '2026-12-27 12:50:19.483 87 CRITICAL nova [-] Unhandled error: ValueError: Empty module name'

  - id: neutron.auth-strategy-unknown
    severity: critical
    layer: service
    title: auth_strategy names no pipeline of Neutron
    pattern: "/Couldn't lookup app: neutron: KeyError: '(?<value>[^']{0,40})'/"
    hints: ['lookup app: neutron: KeyError']
    audit: [NE34]
    says: api-paste.ini has nothing for {value}
    symptom: The API does not start.
    meaning: '`auth_strategy` is looked up in api-paste.ini as it is written: keystone or noauth, in small letters and without a comment behind it.'
    now:
      - '`auth_strategy = keystone` under [DEFAULT] in neutron.conf'
    prevent: Run `hastack audit` after a change.
    source: 'Neutron: auth.py; seen with Neutron 26.0.3'
    matches:
      - "2026-12-27 12:50:19.483 87 ERROR oslo.service.wsgi [-] Couldn't lookup app: neutron: KeyError: 'Keystone'"
    nearMisses:
      - "2026-12-27 12:50:19.483 87 ERROR oslo.service.wsgi [-] Couldn't lookup app: neutron"

  - id: neutron.quota-driver-moved
    severity: critical
    layer: service
    title: quota_driver names a module of old releases
    pattern: /No module named '?neutron\.db\.quota_db\b/
    hints: [neutron.db.quota_db]
    instead: [service.module-missing]
    audit: [NE37]
    says: neutron.db.quota_db does not exist in this release
    symptom: neutron-server ends at its start.
    meaning: '`[quotas] quota_driver` was carried over from an old file or guide. No package brings that module back.'
    now:
      - Remove `quota_driver` from neutron.conf, and start the server
    prevent: Leave out options whose default you want.
    source: 'Neutron: quota/__init__.py; seen with Neutron 26.0.3'
    matches:
      - "2026-12-27 12:50:19.483 87 CRITICAL neutron [-] Unhandled error: ModuleNotFoundError: No module named 'neutron.db.quota_db'"
    nearMisses:
      - "2026-12-27 12:50:19.483 87 CRITICAL neutron [-] Unhandled error: ModuleNotFoundError: No module named 'neutron_vpnaas'"

  - id: neutron.upgrade-miswritten
    severity: warning
    layer: service
    title: neutron-db-manage refuses its arguments
    pattern: '/(?<why>You must provide a revision or relative delta|Phase upgrade options do not accept revision specification|^Downgrade no longer supported|Negative (?:delta|relative revision) \(downgrade\) not supported)|neutron-db-manage: error: argument command: (?<other>invalid choice: ''[^'']{1,40}'')/'
    hints:
      - You must provide a revision or
      - Phase upgrade options do not
      - Downgrade no longer supported
      - (downgrade) not supported
      - 'neutron-db-manage: error: argument command'
    says: 'neutron-db-manage does nothing: {why}{other}'
    symptom: The database is not changed.
    meaning: '`upgrade` takes either `heads`, or `--expand` or `--contract`, not both and not neither. There is no `sync`, and no way down.'
    now:
      - '`neutron-db-manage --config-file /etc/neutron/neutron.conf --config-file /etc/neutron/plugins/ml2/ml2_conf.ini upgrade heads`'
      - To go back, restore the dump from before the upgrade
    prevent: Dump the database before each upgrade.
    source: 'Neutron: db/migration/cli.py; seen with Neutron 26.0.3'
    matches:
      - 2026-12-27T12:43:41.248000000Z You must provide a revision or relative delta
      - 2026-12-27T12:43:41.248000000Z Downgrade no longer supported
    nearMisses:
      - 2026-12-27T12:43:41.248000000Z Running upgrade for neutron ...

  - id: neutron.subproject-missing
    severity: warning
    layer: service
    title: neutron-db-manage does not know a subproject
    pattern: '/argument --subproject: [^\n]{0,200}?value: (?<name>\S{1,60})|Sub-project (?<other>\S{1,60}) not installed/'
    hints: ['argument --subproject: ', 'Sub-project ']
    says: the subproject {name}{other} is not installed here
    symptom: Its tables are not made.
    meaning: 'Its package is missing from the Python of this command (another virtual environment or container), or the name is misspelt: it has a hyphen, as neutron-vpnaas.'
    now:
      - Install the package beside Neutron; the line lists the names that are known
    prevent: Run it where neutron-server runs.
    source: 'Neutron: db/migration/cli.py; seen with Neutron 26.0.3'
    matches:
      - "2026-12-27T12:43:41.248000000Z argument --subproject: Invalid String(choices=['neutron']) value: neutron-vpnaas"
    nearMisses:
      - 2026-12-27T12:43:41.248000000Z Running upgrade for neutron-vpnaas ...

  - id: neutron.contract-pending
    severity: warning
    layer: service
    title: The database of Neutron needs the second half of its upgrade
    pattern: /Need to apply migrations from \S{1,40} contract branch|Multiple heads are present for given argument 'head'/
    hints: ['Need to apply migrations from ', Multiple heads are present for given argument 'head']
    says: the database of Neutron needs the second half of its upgrade
    symptom: The upgrade stops, or the new server fails on old tables.
    meaning: 'Neutron has two branches of migrations, so the target is `heads`: older guides write `head`. The branch called contract runs only while all servers are stopped.'
    now:
      - Back up the database; stop all neutron-servers; `neutron-db-manage upgrade heads`
    prevent: Ask `neutron-db-manage has_offline_migrations` before an upgrade.
    source: 'Neutron: db/migration/cli.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Need to apply migrations from neutron contract branch. This will require all Neutron server instances to be shutdown before proceeding with the upgrade.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Running upgrade for neutron ...

  - id: neutron.no-compute-endpoint
    severity: warning
    layer: service
    title: Neutron finds no Nova in the catalogue
    pattern: /Nova endpoint not found, invalidating the session/
    hints: ['Nova endpoint not found, invalidating']
    says: the catalogue has no endpoint of Nova for Neutron
    symptom: 'Nova is not told that ports are up: new instances wait and end in ERROR.'
    meaning: '`region_name` or `endpoint_type` under [nova] in neutron.conf fits no endpoint of the compute service, or it is not registered yet.'
    now:
      - '`openstack endpoint list --service compute`; write its region and interface under [nova], and restart neutron-server'
    prevent: Use the same region name in all files.
    source: 'Neutron: notifiers/nova.py'
    matches:
      - 2026-12-27 12:50:19.483 87 ERROR neutron.notifiers.nova [-] Nova endpoint not found, invalidating the session
    nearMisses:
      - '2026-12-27 12:50:19.483 87 INFO neutron.notifiers.nova [-] Nova event response: 200'

  - id: neutron.nova-not-told
    severity: warning
    layer: service
    title: Neutron cannot tell Nova that a port is ready
    pattern: /Failed to notify nova on events/
    hints: [Failed to notify nova on events]
    says: Neutron cannot send port events to Nova
    symptom: Instances stay in BUILD for five minutes and end in ERROR.
    meaning: 'The section [nova] of neutron.conf is missing or wrong: password, `auth_url`, `region_name`, or `cafile` with https. With 403 that user lacks the role admin or service. Less often nova-api is down; the last line of the traceback tells which.'
    now:
      - Compare [nova] in neutron.conf with [keystone_authtoken] in nova.conf; restart neutron-server
      - '`openstack endpoint list --service compute`: is there one in this region, and does it answer?'
    prevent: Change the password of the user nova in neutron.conf too.
    source: 'neutron: neutron/notifiers/nova.py'
    matches:
      - "2026-11-21 12:03:04.123 7 ERROR neutron.notifiers.nova [-] Failed to notify nova on events: [{'name': 'network-vif-plugged'}]"
    nearMisses:
      - "2026-11-21 12:03:04.123 7 INFO neutron.notifiers.nova [-] Nova event response: {'name': 'network-vif-plugged', 'code': 200}"
