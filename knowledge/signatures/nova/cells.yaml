# Cells of Nova and the mapping of hosts and instances to them.

signatures:
  - id: nova.cells-not-made
    vague: true
    severity: warning
    layer: database
    title: A cell of Nova is not set up, or cannot be reached
    pattern: /Cell mappings are not created|Could not access cell0|Must specify --(?:transport-url|database_connection) if|There needs to be at least two cell mappings|No cell0 mapping found|could not access cell mapping database/
    hints:
      - not access cell mapping database
      - Cell mappings are not created
      - Could not access cell0
      - Must specify --transport-url
      - Must specify --database_conn
      - at least two cell mappings
      - No cell0 mapping found
    says: nova-manage lacks a cell, or cannot reach it
    symptom: The command stops or leaves that cell out. Until the cells are set up, no instance can be made.
    meaning: The database nova_cell0 or the rights on it are missing, the steps ran in another order, or nova-manage cannot read `connection` and `transport_url` in nova.conf.
    now:
      - Make nova_api, nova and nova_cell0; then `nova-manage api_db sync`, `cell_v2 map_cell0`, `cell_v2 create_cell --name cell1`, `db sync`
      - '`nova-manage cell_v2 list_cells --verbose`'
    prevent: The order of the install guide.
    source: 'nova: cmd/manage.py; 030_require_cell_setup.py of Queens'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: could not access cell mapping database - has api db been created?'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] | Details: No cell0 mapping found. Run command |'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] ERROR: Could not access cell0.'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] ValidationError: Cell mappings are not created, but required for Ocata.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Cell0 is already setup

  - id: nova.no-cell0
    severity: warning
    layer: service
    title: The API database does not know cell0
    pattern: /cell0 mapping not found - not syncing cell0/
    hints: [cell0 mapping not found]
    says: cell0 is not mapped, so its tables were not made
    symptom: Listing or making instances fails with error 500.
    meaning: '`nova-manage db sync` ran before `cell_v2 map_cell0`, or with a nova.conf that names another API database.'
    now:
      - '`nova-manage cell_v2 map_cell0`, then `nova-manage db sync` again'
      - '`nova-manage cell_v2 list_cells`: cell0 and at least one more'
    prevent: 'In this order: `api_db sync`, `map_cell0`, `create_cell`, `db sync`.'
    source: 'nova: nova/cmd/manage.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z WARNING: cell0 mapping not found - not syncing cell0.'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Skipping cell0 since it does not contain hosts.

  - id: nova.cell0-there
    severity: info
    layer: service
    title: cell0 is mapped already
    pattern: /Cell0 is already setup/
    hints: [Cell0 is already setup]
    says: cell0 is mapped already
    symptom: None, unless its address was to be changed.
    meaning: '`map_cell0` leaves an existing mapping as it is, also one with a wrong address or password.'
    now:
      - '`nova-manage cell_v2 list_cells --verbose`; to change it: `nova-manage cell_v2 update_cell --cell_uuid 00000000-0000-0000-0000-000000000000 --transport-url none:/// --database_connection URL`'
    prevent: Mend nova.conf before the first `map_cell0`.
    source: 'nova: cmd/manage.py; seen with Nova 2025.1'
    matches:
      - 2026-11-21T12:03:04.123456789Z Cell0 is already setup
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Cell0 is mapped

  - id: nova.cell-twice
    severity: info
    layer: database
    title: A cell of Nova exists already
    pattern: /database_connection combination already exists for another cell|There are existing (?:hosts|instances) mapped to cell/
    hints: [combination already exists for another, mapped to cell with uuid]
    says: the cell exists, or is still in use
    symptom: nova-manage refuses.
    meaning: '`create_cell` ran before, which does no harm. A cell keeps the addresses that it was made with: a change of nova.conf does not reach it.'
    now:
      - '`nova-manage cell_v2 list_cells --verbose`; to change one: `nova-manage cell_v2 update_cell --cell_uuid ID` (cell0 only with `--transport-url none:/// --database_connection URL`), then restart Nova'
    prevent: Update cells, do not make them anew.
    source: 'nova: cmd/manage.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] The specified transport_url and/or database_connection combination already exists for another cell with uuid 7c.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Getting computes from cell 'cell1'

  - id: nova.cell-address-wrong
    severity: warning
    layer: service
    title: A cell was made without its addresses
    pattern: '/\| {1,20}(?<cell>[\w-]{1,40}) {1,20}\| (?:(?!0{8}-)[\da-f-]{36} \| {1,80}(?:none:\/|rabbit: )|[\da-f-]{36} \|[^|\n]{1,300}\| {1,80}sqlite:)/'
    hints: [' none:/', ' rabbit: ', ' sqlite:/']
    says: the cell {cell} has no broker, or a database in a file
    symptom: Instances stay in BUILD, and compute hosts are not found.
    meaning: The cell was made before `transport_url` and `[database] connection` stood in nova.conf. It keeps what it was made with. Only cell0 has no broker.
    now:
      - '`nova-manage cell_v2 update_cell --cell_uuid ID --transport-url URL --database_connection URL`; restart Nova'
      - '`nova-manage db sync`; `nova-manage cell_v2 discover_hosts`'
    prevent: Write nova.conf first, then make the cells.
    source: run with Nova 2025.1
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] | cell1 | 5c1d7a90-3b2e-4f60-9a11-0c7e2d4b8f35 |    rabbit:    | mysql+pymysql://nova:****@db/nova |'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | cell1 | 5c1d7a90-3b2e-4f60-9a11-0c7e2d4b8f35 | none:/// | mysql+pymysql://nova:****@db/nova |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | cell0 | 00000000-0000-0000-0000-000000000000 | none:/ | mysql+pymysql://nova:****@db/nova_cell0 |

  - id: nova.cell-from-file
    severity: info
    layer: service
    title: create_cell takes its addresses from nova.conf
    pattern: /--(?:transport-url|database_connection) not provided in the command line, using the value/
    hints: ['not provided in the command line, using']
    says: create_cell takes its addresses from nova.conf
    symptom: None.
    meaning: 'It is a remark, not an error. The addresses are copied into the database: a later change of nova.conf does not reach the cell.'
    now:
      - 'Nothing. After a change: `nova-manage cell_v2 update_cell --cell_uuid UUID`'
    prevent: Run it with the nova.conf of the cell.
    source: 'nova: cmd/manage.py; seen with Nova 2025.1'
    matches:
      - 2026-11-21T12:03:04.123456789Z --transport-url not provided in the command line, using the value [DEFAULT]/transport_url from the configuration file
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z --name not provided

  - id: nova.cell-failed
    severity: warning
    layer: service
    title: The database of a cell gives an error
    pattern: /Error gathering result from cell (?<cell>[\da-f-]{36})/
    hints: [Error gathering result from cell]
    says: Nova cannot read the cell {cell}
    symptom: Lists of instances and services fail or are incomplete.
    meaning: 'A cell keeps the address and password of its database in nova_api: a change of nova.conf does not reach it. For 00000000-…: nova_cell0 is missing, not granted or not synced.'
    now:
      - '`nova-manage cell_v2 list_cells --verbose`: note the addresses'
      - '`nova-manage cell_v2 update_cell --cell_uuid ID --database_connection URL --transport-url URL`. Give both: what is left out is taken from nova.conf. cell0 has nova_cell0 and `none:///`'
      - '`nova-manage db sync`; restart Nova'
    prevent: Update the cells with each change of a password or address.
    source: 'nova: context.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Error gathering result from cell 00000000-0000-0000-0000-000000000000
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Gathering result from cell 1

  - id: nova.cell-silent
    severity: critical
    layer: service
    title: Nova does not reach the database of a cell, or has none
    pattern: /(?:Timed out waiting for response|Did not receive a response) from cell|Cell (?<cell>\S+) is not responding|No cell mappings? found|No cells are configured/
    hints: [response from cell, ' is not responding', No cell]
    says: a cell does not answer, or is not mapped ({cell})
    ends: silence
    symptom: Instances are shown as UNKNOWN, or none can be made.
    meaning: Likely the database of the cell is down or slow. Else nova_api holds an old or wrong address of its database or RabbitMQ, or the cell was never made.
    now:
      - '`nova-manage cell_v2 list_cells --verbose`: is the connection that of today? `nova-manage cell_v2 update_cell --cell_uuid UUID` takes it from nova.conf; cell0 needs `--transport-url none:/// --database_connection URL`, ending in /nova_cell0'
      - 'Restart the services of Nova after a change: they keep the old addresses'
      - 'None there: `nova-manage cell_v2 map_cell0; nova-manage cell_v2 create_cell --name cell1`'
    prevent: Change passwords in the cell mappings too.
    source: 'nova manual: Cells; nova/context.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 WARNING nova.context [req-0f0f1e1e admin] Timed out waiting for response from cell 3fa8
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z nova.exception.CellMappingNotFound: Cell cell1 has no mapping.'
      - 2026-11-21 12:03:04.123 4711 INFO nova.context [req-0f0f1e1e admin] Loaded 2 cells
      - '2026-11-21T12:03:04.123456789Z modem: No cell found'

  - id: nova.cell-not-named
    severity: warning
    layer: service
    title: nova-manage does not find this cell or host
    pattern: /Cell with uuid (?<cell>\S{1,60}) was not found|^The host (?<host>\S{1,120}) was not found\.$/
    hints: ['Cell with uuid ', 'The host ']
    says: nova-manage does not find {cell}{host}
    symptom: The command is refused.
    meaning: '`--cell_uuid` takes the UUID, not the name of the cell. A host must be written as it is mapped, with or without its domain.'
    now:
      - '`nova-manage cell_v2 list_cells`; `nova-manage cell_v2 list_hosts`'
    prevent: Copy from these lists.
    source: 'nova: cmd/manage.py; seen with Nova 2025.1'
    matches:
      - 2026-11-21T12:03:04.123456789Z Cell with uuid cell1 was not found.
      - 2026-11-21T12:03:04.123456789Z The host x was not found.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z The host x was not found in the inventory

  - id: nova.no-cell
    severity: warning
    layer: service
    title: A compute host belongs to no cell
    pattern: /Host (?:\\?['"‘]|&#39;)?(?<peer>[^'"‘’&\s\\]{1,120})(?:\\?['"’]|&#39;)? is not mapped to any cell|No host-to-cell mapping found for (?:selected )?host|HostMappingNotFound|Found 0 computes in cell|No host mappings found but there are compute/
    hints:
      - No host-to-cell mapping
      - HostMappingNotFound
      - Found 0 computes in cell
      - is not mapped to any cell
      - No host mappings found
    says: '{peer} is mapped to no cell'
    symptom: The host gets no instances; migrating or evacuating to it fails.
    meaning: 'nova-compute has registered itself, but nobody has told the API database about the new host. "Found 0": no nova-compute has registered, mostly because it does not reach RabbitMQ or Placement.'
    now:
      - '`nova-manage cell_v2 discover_hosts --verbose` on a control host'
      - '`nova-manage cell_v2 list_hosts`'
      - 'It finds none: nova-compute has not registered; `openstack compute service list`, and its log'
      - 'It is listed and still not found: `nova-manage cell_v2 discover_hosts --by-service`'
    prevent: '`[scheduler] discover_hosts_in_cells_interval = 300` in nova.conf of the schedulers.'
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova; nova manual: Cells, adding hosts'
    matches:
      - 2026-11-21T12:03:04.123456789Z Host &#39;c1&#39; is not mapped to any cell
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] | Details: No host mappings found but there are compute nodes. Run |'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] No host-to-cell mapping found for selected host cmp4. Setup is incomplete.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Host cmp4 is not mapped to any cell
      - "2026-11-21 12:03:04.123 4711 ERROR nova.conductor.manager [None req-0f0f1e1e admin] nova.exception.HostMappingNotFound: Host 'cmp7' is not mapped to any cell"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.cmd.manage [None req-0f0f1e1e admin] Host 'cmp7' mapping created

  - id: nova.hosts-not-found
    severity: warning
    layer: service
    title: nova-manage finds no compute host to map
    pattern: /No hosts found to map to cell, exiting|but no host mappings were found in the nova API DB/
    hints: ['No hosts found to map to cell, exiting', but no host mappings were found in the nova API DB]
    says: no compute host is known in the cell
    symptom: New instances find no host.
    meaning: No nova-compute has started and registered yet, or it reports to another database. An aggregate may also name a host that is gone.
    now:
      - '`openstack compute service list --service nova-compute`; when it is up: `nova-manage cell_v2 discover_hosts --verbose`'
    prevent: Discover hosts after each new one has started.
    source: 'nova: nova/cmd/manage.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z No hosts found to map to cell, exiting.
      - 2026-11-21T12:03:04.123456789Z were found in nova host aggregates but no host mappings were found in the nova API DB.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Found 1 unmapped computes in cell

  - id: nova.instance-unmapped
    severity: warning
    layer: service
    title: An instance or a cell is missing in the API database
    pattern: /has no mapping to a cell|Cell [\w-]{1,60} has no mapping|CellMappingNotFound|is not mapped to a cell \(upgrade|Unable to find cell for instance/
    hints:
      - has no mapping to a cell
      - ' has no mapping.'
      - CellMappingNotFound
      - is not mapped to a cell (
      - Unable to find cell for instance
    says: the mapping to a cell is missing
    symptom: The instance runs, and the API says 404 or 500.
    meaning: 'The instance is older than the cells, or nova_api was made anew or restored from another time. Or a cell was deleted and made again with a new id. From nova-manage: `--cell_uuid` was given a name or a wrong UUID.'
    now:
      - '`nova-manage cell_v2 list_cells`; `nova-manage cell_v2 verify_instance --uuid ID`'
      - '`nova-manage cell_v2 map_instances --cell_uuid CELL`, and `nova-manage cell_v2 discover_hosts`; restart Nova'
    prevent: Back up and restore all databases of Nova together.
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z nova.exception.CellMappingNotFound: Cell cell1 has no mapping.'
      - 2026-11-21T12:03:04.123456789Z Instance 5c1d7a90 is not mapped to a cell (upgrade is incomplete) or instance does not exist
      - 2026-11-21T12:03:04.123456789Z Instance 5c1d7a90 has no mapping to a cell.
      - 2026-11-21T12:03:04.123456789Z Cell 5c1d7a90-3b2e-4f60-9a11-0c7e2d4b8f35 has no mapping.
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Instance 5c1d7a90 is in cell: cell1'

  - id: nova.host-not-empty
    severity: warning
    layer: service
    title: A host with instances cannot be taken out of its cell
    pattern: /There are instances on the host/
    hints: [There are instances on the host]
    says: the host still has instances
    symptom: delete_host is refused.
    meaning: Nova has instances on it, also stopped ones or those in error.
    now:
      - '`openstack server list --all-projects --host HOST`; migrate or evacuate them, then again'
    prevent: Empty a host before it is removed.
    source: 'nova: nova/cmd/manage.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z There are instances on the host cmp1.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Creating host mapping for compute host 'cmp1'

  - id: nova.service-number-twice
    severity: info
    layer: service
    title: Two cells have a service of this number
    pattern: /Service id \d{1,10} refers to multiple services/
    hints: [refers to multiple services]
    says: the number names several services
    symptom: The service is not deleted.
    meaning: Each cell counts for itself, cell0 too.
    now:
      - '`openstack --os-compute-api-version 2.53 compute service list` shows UUIDs; delete with that version and the UUID'
    prevent: Use the UUIDs.
    source: 'nova: api/openstack/compute/services.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Service id 5 refers to multiple services.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Service id 5 deleted

  - id: nova.cell-template-unfilled
    severity: warning
    layer: service
    title: The address of a cell is a template that nothing fills
    pattern: /Cell mapping (?<option>database_connection|transport_url) is a template, but /
    hints: ['is a template, but']
    says: '{option} of a cell cannot be filled in'
    symptom: This service does not reach the cell.
    meaning: The cell is stored with fields such as `{hostname}`, which each service takes from its own `[database] connection` and `transport_url`. Here that option is not set.
    now:
      - Set it in the nova.conf that this service or nova-manage reads
    prevent: Give every controller both options.
    source: 'nova: objects/cell_mapping.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Cell mapping transport_url is a template, but [DEFAULT]/transport_url is not set
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.compute.manager [-] Cell mapping was updated
