# nova-manage, database access and upgrades of Nova.

signatures:
  - id: nova.api-database-unset
    severity: warning
    layer: service
    title: nova-manage does not reach the API database
    pattern: /Unable to get cell list from API DB|The above error may show that the database has not been created/
    hints:
      - Unable to get cell list from API DB
      - The above error may show that the database has not been created
    says: the API database is not set or not made
    symptom: The command ends.
    meaning: '`[api_database] connection` is missing, or this user cannot read nova.conf, or the tables are not made yet.'
    now:
      - 'On a controller, as root or nova: check the option, and log in to nova_api with that account'
      - '`nova-manage api_db sync`, `nova-manage cell_v2 map_cell0`; only if `nova-manage cell_v2 list_cells` shows no other cell, `nova-manage cell_v2 create_cell --name cell1`; then `nova-manage db sync`'
    prevent: Keep to that order.
    source: 'nova: nova/cmd/manage.py; nova (Queens): nova/cmd/manage.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Unable to get cell list from API DB. Is it configured?
      - 2026-11-21T12:03:04.123456789Z The above error may show that the database has not been created.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Cell0 is already setup

  - id: nova.no-db-access
    severity: info
    layer: service
    title: A compute host has database credentials
    noise: true
    pattern: /No DB access allowed in (?<name>[\w-]+)|attempted direct database access which is not allowed/
    hints: [No DB access allowed, attempted direct database]
    says: ''
    symptom: None.
    meaning: '[database] or [api_database] is in nova.conf of a compute host.'
    now:
      - Remove [database] and [api_database] there
    prevent: Another template for computes.
    source: 'nova: nova/db/main/api.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.db.main.api [None req-0f0f1e1e admin] No DB access allowed in nova-compute: File "x"'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] nova.exception.DBNotAllowed: nova-compute attempted direct database access which is not allowed by policy'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova [None req-0f0f1e1e admin] DB access

  - id: nova.database-on-compute
    severity: warning
    layer: service
    title: A compute host has the address of the API database
    pattern: /This service is configured for access to the API database but is not allowed/
    hints: [This service is configured for access to the API database but is not allowed]
    says: nova-compute is given [api_database]
    symptom: nova-compute may end at its start.
    meaning: Its nova.conf was copied from a controller. With `[upgrade_levels] compute = auto` it then asks the database, which it may not.
    now:
      - Remove `connection` from [api_database] and [database] in the file that nova-compute reads; on a single host give it a file of its own
    prevent: Keep passwords of databases off compute hosts.
    source: 'nova: nova/utils.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z This service is configured for access to the API database but is not allowed to directly access the database.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Running periodic task ComputeManager._poll_volume_usage

  - id: nova.command-gone
    severity: info
    layer: service
    title: nova-manage no longer has this command
    pattern: '/nova-manage: error: argument (?:category|action): invalid choice: ''(?<word>[\w-]{1,30})''/'
    hints: ['nova-manage: error: argument']
    says: nova-manage has no {word}
    symptom: A step of a guide fails.
    meaning: 'The guide is of an older release, or the word is misspelt: `api_db` and `cell_v2` have underscores. Services, flavors and networks are managed through the API now.'
    now:
      - '`openstack compute service list`, `openstack flavor list`, `openstack network list`; `nova-manage --help`'
    prevent: Take the guide of your release.
    source: run with Nova 2025.1
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] nova-manage: error: argument category: invalid choice: 'service' (choose from version, db)"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] nova-manage db sync

  - id: nova.purge-words
    severity: warning
    layer: service
    title: nova-manage is not told which rows to purge
    pattern: '/Either --before or --all is required|Invalid value for --before: /'
    hints: [Either --before or --all, Invalid value for --before]
    says: nova-manage is not told which rows to purge
    symptom: Nothing is purged.
    meaning: '`--before` takes a date, not words such as yesterday.'
    now:
      - destructive: <<risk.deletion>>
        do: '`nova-manage db purge --before "$(date -d ''90 days ago'' +%F)"`, after `db archive_deleted_rows`. It deletes the archived rows for good'
    prevent: Watch the exit code in cron.
    source: 'nova: cmd/manage.py; seen with Nova 2025.1'
    matches:
      - 2026-11-21T12:03:04.123456789Z Either --before or --all is required
      - '2026-11-21T12:03:04.123456789Z Invalid value for --before: String does not contain a date: yesterday'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z purged with --before 2026-01-01

  - id: nova.archive-blocked
    severity: warning
    layer: service
    title: Deleted rows of Nova cannot be archived
    pattern: /IntegrityError detected when archiving table/
    hints: [IntegrityError detected when archiving table]
    instead: [database.row-still-referenced]
    says: a table is not archived
    symptom: The database keeps growing.
    meaning: 'Rows of another table still point at them: left by a change by hand, or by an old release that did not mark them deleted.'
    now:
      - Back up the database. `nova-manage db archive_deleted_rows --until-complete --verbose`; the rest of the line names the table whose rows point at them
    prevent: Archive regularly, and change no rows by hand.
    source: 'nova: nova/db/main/api.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z IntegrityError detected when archiving table instances: Cannot delete or update a parent row'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Archiving.....complete

  - id: nova.data-not-migrated
    severity: warning
    layer: database
    title: An upgrade stops at data of the release before
    pattern: /Not all flavors have been migrated|Migration cannot continue until|[Pp]lease run `?(?:nova|cinder)-manage db online[_-]data[_-]migrations/
    hints: [Not all flavors have been, Migration cannot continue until, manage db online]
    says: old data keeps the schema from being upgraded
    symptom: '`db sync` stops.'
    meaning: The online migrations of the former release were not run to their end, or a release was left out.
    now:
      - 'With the code of the former release: `nova-manage db online_data_migrations` until it exits with 0; then sync again'
    prevent: One release at a time, with `nova-status upgrade check`.
    source: 'nova: 345_require_online_migration_completion.py of Queens'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] ValidationError: Migration cannot continue until all these have been migrated to the api database.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Running nova-manage db online_data_migrations

  - id: nova.too-old
    severity: critical
    layer: service
    title: Nova has services of releases too far apart on record
    pattern: /This service is older \(v\d+\) than the minimum \(v\d+\) version|Current Nova version does not support computes older than (?<oldest>\w+)/
    hints: [This service is older (v, does not support computes older]
    says: Nova has services of releases too far apart on record ({oldest})
    symptom: The service does not start after an upgrade. Where the line is only a warning, it starts all the same.
    meaning: Either this host was left behind, or records of old compute hosts (also of dead ones) are still in the database.
    now:
      - destructive: <<risk.records>>
        do: '`openstack compute service list`; `openstack compute service delete ID` only for hosts that are gone for good and have no instances: it deletes their records in Placement too'
      - Upgrade the hosts that were left behind, one release at a time
      - 'During an upgrade over several releases: `[workarounds] disable_compute_service_check_for_ffu = true` on the controllers, until the hosts have followed'
    prevent: '`nova-status upgrade check` before each upgrade; delete the service of a host that is taken away.'
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova'
    matches:
      - '2026-11-21 12:03:04.123 4711 CRITICAL nova.service [None req-0f0f1e1e admin] nova.exception.ServiceTooOld: This service is older (v30) than the minimum (v35) version of the rest of the deployment. Unable to continue.'
      - 2026-11-21 12:03:04.123 4711 ERROR nova.utils [None req-0f0f1e1e admin] Current Nova version does not support computes older than Yoga but the minimum compute service level in your system is 56
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.service [None req-0f0f1e1e admin] Updating service version for nova-compute on cmp2 from 61 to 66

  - id: nova.version-pinned
    severity: warning
    layer: service
    title: Nova is held at an older version of its calls
    pattern: /Requested message version, [\d.]{1,8} is incompatible/
    hints: ['Requested message version,']
    says: a call is above the version cap
    symptom: Some actions fail after an upgrade.
    meaning: '`[upgrade_levels] compute` still names the old release. With `auto` the record of an old or removed compute service holds it down, or the services were not restarted.'
    now:
      - When all hosts are upgraded, remove that option; delete the services of hosts that are gone for good; restart all services of Nova
    prevent: End each upgrade with that step.
    source: 'oslo.messaging: oslo_messaging/rpc/client.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Requested message version, 5.0 is incompatible.  It needs to be equal in major version and less than or equal in minor version as the specified version cap 4.13.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Automatically selected compute RPC version 6.2
