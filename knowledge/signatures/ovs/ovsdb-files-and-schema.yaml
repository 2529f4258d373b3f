# Database files, schemas and rows of OVSDB.

signatures:
  - id: ovs.tool-refused
    severity: warning
    layer: network
    title: ovsdb-tool cannot open, make or lock a database file
    pattern: '/ovsdb-tool: I\/O error: (?:open: )?(?<file>[^\s:]{1,200}):? (?:failed to lock lockfile|(?:open |create )?failed) \((?<why>[^)]{1,60})\)|I\/O error: (?<there>\S{1,200}\.db): create failed \((?<exists>File exists)\)|ovsdb-tool: (?<held>\S{1,200}): failed to lock lockfile \((?<how>[^)]{1,60})\)/'
    hints: [': failed to lock lockfile (', '.db: create failed (File exists)', 'ovsdb-tool: I/O error: ']
    instead: [ovs.no-database-file, ovs.second-copy]
    says: ovsdb-tool cannot use {file}{held}{there} ({why}{how}{exists})
    symptom: The command does nothing. A server that runs is not touched; a start script that called it stops.
    meaning: 'File exists: the database is there, and `create` is not needed. Failed to lock: ovsdb-server has the file open, or the command was not run as root and may not make the lock file. No such file: the path is wrong, or its directory is missing.'
    now:
      - '`pgrep -a ovsdb-server`. It runs: use `ovsdb-client`, or `ovs-appctl -t ovsdb-server ovsdb-server/compact`, and leave the lock file alone'
      - 'It does not: `ls -la` of the directory; run the command, or `ovs-ctl start`, with sudo'
    prevent: Let the unit or `ovs-ctl` make and convert the database.
    source: 'Open vSwitch: ovsdb/log.c, lib/lockfile.c'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovsdb-tool: /etc/openvswitch/conf.db: failed to lock lockfile (Resource temporarily unavailable)'
      - '2026-11-21T12:03:04.123456789Z ovsdb-tool: I/O error: /etc/openvswitch/conf.db: create failed (File exists)'
      - '2026-11-21T12:03:04.123456789Z ovsdb-tool: I/O error: /etc/openvswitch/conf.db: failed to lock lockfile (Resource temporarily unavailable)'
      - '2026-11-21T12:03:04.123456789Z ovsdb-tool: I/O error: open: /etc/ovn/nb.db failed (No such file or directory)'
      - '2026-11-21T12:03:04.123Z|00002|ovsdb_tool|ERR|I/O error: /etc/openvswitch/conf.db: create failed (File exists)'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ovsdb-server: I/O error: open: /etc/openvswitch/conf.db failed (No such file or directory)'

  - id: ovs.file-locked
    severity: warning
    layer: network
    title: A database file of Open vSwitch or OVN cannot be locked
    pattern: '/\.db\.~lock~: (?:cannot lock file|failed to lock file|failed to open lock file)/'
    hints: ['.db.~lock~: ']
    says: a database file cannot be locked
    symptom: The command, or the server that was started, ends. One that holds the lock goes on.
    meaning: 'Already locked, or temporarily unavailable: an ovsdb-server has the file open, maybe in a container. Permission denied: the caller is not root, or the lock file belongs to root or to an old number of the user openvswitch. No such file: the directory is missing.'
    now:
      - '`pgrep -a ovsdb-server`; `ls -la /etc/openvswitch /etc/ovn`: mend the owner, or use sudo'
    prevent: Start the server only through its unit.
    source: 'Open vSwitch: lib/lockfile.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|lockfile|WARN|/etc/openvswitch/.conf.db.~lock~: failed to lock file: Resource temporarily unavailable'
      - '2026-11-21T12:03:04.123456789Z /etc/openvswitch/.conf.db.~lock~: failed to open lock file: Permission denied'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z -rw------- 1 root root 0 .conf.db.~lock~

  - id: ovs.no-database-file
    severity: critical
    layer: network
    title: A database file of Open vSwitch or OVN cannot be opened or made
    pattern: '/I\/O error: (?:open: (?<file>\S{1,200}\.db) failed|(?<other>\S{1,200}\.db): (?:open|create) failed) \((?<why>[^)]{1,60})\)/'
    hints: [.db failed (, '.db: open failed', '.db: create failed']
    says: the database file {file}{other} cannot be opened or made ({why})
    symptom: The database does not start.
    meaning: 'No such file: it was never made, as when ovsdb-server is started by hand or on an empty volume. Permission denied: it belongs to root, or to an old number of the user openvswitch.'
    now:
      - '`ls -lL FILE`; start through the unit or `ovs-ctl start`, which makes it; mend the owner of file and directory'
    prevent: Do not start ovsdb-server by hand as root.
    source: 'Open vSwitch: ovsdb/log.c, ovs-ctl(8)'
    matches:
      - '2026-11-21T12:03:04.123456789Z ovsdb-server: I/O error: open: /etc/openvswitch/conf.db failed (No such file or directory)'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Creating empty database /etc/openvswitch/conf.db.
      - '2026-11-21T12:03:04.123456789Z ovsdb-tool: I/O error: /etc/openvswitch/conf.db: create failed (File exists)'

  - id: ovsdb.file-damaged
    severity: critical
    layer: database
    title: The file of an OVN or OVS database cannot be read
    pattern: '/(?<file>[\w./-]{1,200}\.db): (?:(?<why>record \d+ [^\n]{1,120})|(?:\d+ bytes starting at offset|unexpected end of file|parse error at offset|cannot identify file type|unexpected file format)[^\n]{0,100})|ovsdb error: .{0,80}(?:inconsistent data|corrupt)|ovsdb error: error reading record \d+ from \w+ log|Parsing raft header failed|Schema conversion failed, using empty database instead|failed to open database ''(?<cut>[^'']{1,200})'': I\/O error: \S{1,200} (?<how>error reading \d{1,12} bytes starting at offset \d{1,12} \(End of file\))/'
    hints:
      - 'failed to open database '
      - using empty database instead
      - '.db: '
      - inconsistent data
      - corrupt
      - 'error reading record '
      - Parsing raft header failed
    programs: /ovs|ovn/i
    says: 'the database {file}{cut} is damaged or of a foreign format: {why}{how}'
    symptom: This server may not start, or lacks the last changes; in a cluster of three the others go on.
    meaning: Mostly the host lost its power, or its disk was full, while the file was written. In a cluster it also comes of members that were all restarted at once, or of a bug. An empty file, a schema in place of the database, or a file of a newer release gives it too.
    now:
      - Copy the damaged file first, on each member
      - destructive: <<risk.records>>
        do: 'A majority still serves (`cluster/status`): on one of them `ovs-appctl -t /run/ovn/ovnnb_db.ctl cluster/kick OVN_Northbound ID` (southbound: ovnsb_db.ctl, OVN_Southbound)'
      - Then move the damaged file away and start this member with the address of another one to join; without that it makes an empty cluster of its own
      - destructive: <<risk.writes>>
        do: 'No majority: stop all, `ovsdb-tool cluster-to-standalone new.db old.db` on the newest copy, and make a new cluster from it; the last changes may be lost. `neutron-ovn-db-sync-util` in mode `repair` fills them in'
      - 'conf.db of Open vSwitch: move it away and restart; bridges, ports and `external_ids` must then be made again'
    prevent: Members restarted one at a time; a backup of the northbound database.
    source: 'Open vSwitch: ovsdb/raft.c, ovsdb/log.c; ovsdb(7): Clustered databases'
    hastack: hastack recover
    matches:
      - "2026-12-27T12:43:41.248Z|00065|ovsdb_server|WARN|failed to open database 't.db': I/O error: t.db: error reading 15291 bytes starting at offset 58 (End of file)"
      - 'Jun  1 10:00:00 c1 ovs-ctl[880]: Schema conversion failed, using empty database instead ... (warning).'
      - '2026-11-21T12:03:04.123456789Z ovsdb-tool: syntax error: ovnsb_db.db: parse error at offset 4096 in header line ""'
      - '2026-11-21T12:03:04.123456789Z ovsdb-server: ovsdb error: error reading record 12 from OVN_Southbound log: record 12 advances commit index to 5 but last log index is 4'
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_server|ERR|ovsdb error: /etc/ovn/ovnnb_db.db: record 12 attempts to truncate log from 20 to 10 entries'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|ovsdb_server|INFO|opened /etc/ovn/ovnnb_db.db
      - '2026-11-21T12:03:04.123456789Z /var/lib/grafana/grafana.db: syntax error near x'

  - id: ovs.schema-not-read
    severity: warning
    layer: network
    title: The file of a database schema cannot be read
    pattern: '/failed to read schema: "(?<file>[^"]{1,200})" could not be read as JSON/'
    hints: ['failed to read schema: "']
    says: the schema {file} cannot be read
    symptom: The database is not made or converted.
    meaning: 'The path is that of the source tree or of another prefix, or the database was given in its place: the database comes first, then the schema.'
    now:
      - '`ovsdb-tool create /etc/openvswitch/conf.db /usr/share/openvswitch/vswitch.ovsschema`; those of OVN are in /usr/share/ovn'
    prevent: Let `ovs-ctl start` make the database.
    source: 'Open vSwitch: ovsdb/ovsdb.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovsdb-tool: failed to read schema: "vswitchd/vswitch.ovsschema" could not be read as JSON (error opening "vswitchd/vswitch.ovsschema": No such file or directory)'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovsdb-tool: failed to read x'

  - id: ovs.schema-old
    severity: warning
    layer: storage
    title: A database of OVN or Open vSwitch has an older schema
    pattern: /(?:database lacks (?<table>\S+) table|table in (?<database>\S+) database lacks (?<column>\S+) column) \(database needs upgrade\?\)/
    hints: [database needs upgrade?]
    says: 'the OVN or OVS database is older than its program: {table}{column} is missing'
    symptom: Some features do nothing; after an upgrade ports may not come up.
    meaning: The program is newer than the schema. That is ordinary while ovn-controller is upgraded before the central hosts. Else the package was upgraded and the database file was not converted.
    now:
      - Upgrade the central hosts too; `systemctl restart ovn-central` converts a single database. So does a restart of openvswitch-switch, which interrupts traffic
      - 'A cluster: `ovsdb-client backup unix:/run/ovn/ovnsb_db.sock > COPY`, then `ovsdb-client convert unix:/run/ovn/ovnsb_db.sock /usr/share/ovn/ovn-sb.ovsschema`'
    prevent: 'Start by the packaged units: they upgrade the schema.'
    source: 'Open vSwitch: lib/ovsdb-cs.c; ovsdb-client(1)'
    atLeast: 2
    matches:
      - 2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|OVN_Southbound database lacks Chassis_Template_Var table (database needs upgrade?)
      - 2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|Port_Binding table in OVN_Southbound database lacks mirror_rules column (database needs upgrade?)
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|ovsdb_idl|INFO|OVN_Southbound schema 20.41.0

  - id: ovs.table-unknown
    severity: warning
    layer: network
    title: The database has no table of this name
    pattern: '/ov[sn]-(?:vs|nb|sb)ctl: unknown table "(?<table>[^"]{1,60})"|ovsdb-client: No table "(?<other>[^"]{1,60})" found/'
    hints: ['ctl: unknown table "', 'ovsdb-client: No table "']
    says: there is no table {table}{other}
    symptom: Nothing was changed.
    meaning: 'Tables are named in the singular: Bridge, Port, Interface. Or it is in another database: Chassis and Port_Binding are southbound (ovn-sbctl), Logical_Switch and ACL northbound (ovn-nbctl). ovsdb-client also takes the name of a database that this server lacks for a table.'
    now:
      - '`ovsdb-client list-dbs SERVER`; `ovsdb-client list-tables SERVER`'
    prevent: Port 6640 is the switch, 6641 northbound, 6642 southbound.
    source: 'Open vSwitch: lib/db-ctl-base.c, ovsdb/ovsdb-client.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: unknown table "interfaces"'
      - '2026-12-27T12:43:41.248000000Z ovsdb-client: No table "OVN_Southbound" found.'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: no row "p9" in table Interface'

  - id: ovs.value-not-in-schema
    severity: warning
    layer: network
    title: The database of Open vSwitch or OVN does not allow a value
    pattern: '/(?:transaction error: |error parsing column |vsctl: |bctl: ).{0,300}?(?<value>[\w.-]{1,60}) is not one of the allowed values/'
    hints: [is not one of the allowed values]
    says: the schema does not allow the value {value}
    symptom: The change is not stored; from a daemon, nothing else in that transaction is.
    meaning: 'From a command: the value is misspelt; the line lists the right ones. From a daemon: it and the schema are of different releases, as in the middle of an upgrade.'
    now:
      - '`ovsdb-tool needs-conversion DATABASE SCHEMA`; a restart through the unit converts the file'
      - 'OVN: upgrade ovn-controller on all hosts first, then the databases and ovn-northd'
    prevent: Upgrade daemon and schema together.
    source: 'Open vSwitch: lib/ovsdb-data.c; https://github.com/openvswitch/ovs-issues/issues/218'
    matches:
      - '2026-11-21T12:03:04.123Z|00042|ovsdb_idl|WARN|transaction error: {"details":"primary is not one of the allowed values ([master, other, slave])","error":"constraint violation"}'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z option: blue is not one of the allowed values'

  - id: ovs.column-fixed
    severity: warning
    layer: network
    title: A bridge, port or interface cannot be renamed
    pattern: /cannot modify read-only column name in table (?<table>Bridge|Port|Interface)/
    hints: [read-only column name in table]
    says: the name of a {table} cannot be changed
    symptom: Nothing was changed.
    meaning: Names are fixed when the row is made.
    now:
      - 'Delete it and add it under the new name; its traffic stops meanwhile, and tag, type and options must be set again: `ovs-vsctl del-port OLD -- add-port BRIDGE NEW`'
    prevent: Choose names before ports are in use.
    source: 'Open vSwitch: lib/db-ctl-base.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: cannot modify read-only column name in table Interface'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: no row "name" in table Interface'

  - id: ovs.row-in-use
    severity: warning
    layer: network
    title: A row of the database is still referred to
    pattern: /because of \d{1,6} remaining reference\(s\)/
    hints: [' remaining reference(s)']
    says: a row of the database is still referred to
    symptom: Nothing is deleted.
    meaning: 'A port still has this QoS, or a QoS this queue. With OVN: a chassis or group that a port still names.'
    now:
      - destructive: <<risk.records>>
        do: 'Clear the reference first: `ovs-vsctl clear port PORT qos`, then `destroy qos UUID`, then `destroy queue UUID`'
    prevent: Clear and destroy in one command.
    source: ovs-vsctl 3.5, run
    matches:
      - '2026-11-21T12:03:04.123456789Z ovs-vsctl: transaction error: {"details":"cannot delete QoS row 98e8 because of 1 remaining reference(s)","error":"referential integrity violation"}'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z 2 references remaining

  - id: ovs.row-not-kept
    severity: warning
    layer: network
    title: A new row is dropped, as nothing refers to it
    pattern: /without --id option will have no effect|was created but no reference to it was inserted|is referenced but never created/
    hints:
      - without --id option will have no effect
      - was created but no reference to it was inserted
      - is referenced but never created
    says: a new row is dropped, as nothing refers to it
    symptom: An id is printed, and the mirror, flow table or sFlow does not exist.
    meaning: Such rows live only while a bridge or port names them, so both steps must be one command.
    now:
      - '`ovs-vsctl -- --id=@p get port PORT -- --id=@m create mirror name=m0 select-all=true output-port=@p -- add bridge BRIDGE mirrors @m`; see that no line break cuts it. PORT then carries only the copies'
    prevent: Join the parts with `--`.
    source: ovs-vsctl 3.5, run
    matches:
      - 2026-11-21T12:03:04.123Z|00012|db_ctl_base|WARN|applying "create" command to table Mirror without --id option will have no effect
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z c5887fc6-899b-4017-b8cc-296f5c20dfd2

  - id: ovs.setting-missing
    severity: warning
    layer: network
    title: A setting is missing in the database of the switch
    pattern: /no key \\?"(?<key>[\w-]{1,40})\\?" in Open_vSwitch record/
    hints: [' in Open_vSwitch record']
    says: '{key} is not set in Open vSwitch'
    symptom: The script or agent that asks for it stops.
    meaning: It was never set on this host, or the database is new. `system-id` is set by the start script, not by a bare ovsdb-server.
    now:
      - '`ovs-vsctl get Open_vSwitch . external_ids`; compare with a host that works'
      - '`ovs-vsctl set Open_vSwitch . external_ids:KEY=VALUE`'
    prevent: Keep /etc/openvswitch over restarts of the container.
    source: run with Open vSwitch 3.5; https://github.com/Orange-OpenSource/oko/issues/7
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-vsctl: no key "ovn-remote" in Open_vSwitch record "." column external_ids'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ovs-vsctl: no port named zz'
