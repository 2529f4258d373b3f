# Writes that an OVN database refuses, and releases that do not fit it.

signatures:
  - id: ovn.command-on-standby
    severity: warning
    layer: network
    title: A command is refused by a read-only OVN database
    pattern: '/ovn-[ns]bctl: [^\n]{0,200}operation not allowed when database server is in read only mode/'
    hints: [server is in read only mode]
    instead: [ovn.database-read-only]
    says: the command went to a read-only database
    symptom: Nothing was changed.
    meaning: This host has the standby, or this listener is set to read-only.
    now:
      - '`ovn-appctl -t /run/ovn/ovnnb_db.ctl ovsdb-server/sync-status`; repeat the command on the active one, or with `--db=tcp:ADDRESS:6641`'
    prevent: Point OVN_NB_DB and OVN_SB_DB at the floating address.
    source: 'Open vSwitch: ovsdb/execution.c, ovsdb/jsonrpc-server.c'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovn-nbctl: transaction error: {"details":"insert operation not allowed when database server is in read only mode","error":"not allowed"}'
    nearMisses:
      - '2026-12-27T12:43:41.248Z|00065|ovsdb_idl|WARN|transaction error: {"details":"insert operation not allowed when database server is in read only mode","error":"not allowed"}'

  - id: ovn.database-read-only
    severity: critical
    layer: network
    title: A client writes to a standby of the OVN database
    pattern: /operation not allowed when database server is in read only mode/
    hints: [database server is in read only mode]
    says: the database is read-only for this client
    symptom: New networks and ports do not come up.
    meaning: The databases run as active and standby. The client has the address of a standby, the floating address is not with the active one, or none was promoted. Or the listener that it uses has `read_only` set.
    now:
      - '`ovn-appctl -t /run/ovn/ovnsb_db.ctl ovsdb-server/sync-status` on each; `pcs status`'
    prevent: Colocate the address with the promoted database, or use a cluster.
    source: 'Open vSwitch: ovsdb/execution.c, ovsdb-server(1)'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|transaction error: {"details":"insert operation not allowed when database server is in read only mode","error":"not allowed"}'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|ovsdb_server|INFO|ovsdb-server (Open vSwitch) 3.1.0

  - id: ovn.standby-refuses
    severity: warning
    layer: network
    title: A command was sent to a standby of the OVN database
    pattern: '/ovn-[ns]bctl: transaction error: .{0,60}not allowed when database server is in read only mode/'
    hints: [database server is in read only mode]
    says: the command went to a database that only reads
    symptom: The command does nothing.
    meaning: The databases run as active and standby, and this one is a standby.
    now:
      - '`ovn-appctl -t /run/ovn/ovnsb_db.ctl ovsdb-server/sync-status` on each; run the command on the active one, or with `--db`'
      - 'None is active: `pcs status`'
    prevent: Set OVN_NB_DB and OVN_SB_DB to the floating address.
    source: 'ovn-org/ovn: commit bcc650a29; Open vSwitch: ovsdb/execution.c'
    instead: [ovn.database-read-only]
    matches:
      - '2026-11-21T12:03:04.123456789Z ovn-sbctl: transaction error: {"details":"insert operation not allowed when database server is in read only mode","error":"not allowed"}'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|transaction error: {"details":"insert operation not allowed when database server is in read only mode"}'

  - id: ovn.role-forbids
    severity: warning
    layer: network
    title: The southbound database forbids a change by this client
    pattern: /RBAC rules for client \\?"(?<client>[^"\\]{0,100})\\?" role \\?"[\w-]+\\?" prohibit/
    hints: [RBAC rules for client]
    says: the database forbids a change by {client}
    symptom: The host does not register, or its ports stay down.
    meaning: 'The common name in the certificate is not the `system-id` of the host. Or Neutron or ovn-northd use the listener with the role ovn-controller. After an upgrade: ovn-northd is older than ovn-controller.'
    now:
      - '`ovs-vsctl get open . external_ids:system-id` against `openssl x509 -noout -subject -in CERTIFICATE`'
      - '`ovn-sbctl list connection`: central services need a listener without a role'
    prevent: A fixed system-id, and certificates made for it.
    source: 'Open vSwitch: ovsdb/execution.c; ovn-architecture(7): Role-Based Access Controls'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|transaction error: {"details":"RBAC rules for client \"cmp1\" role \"ovn-controller\" prohibit modification of table \"Chassis\".","error":"permission error"}'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|main|INFO|OVNSB IDL reconnected, force recompute.

  - id: ovn.row-twice
    severity: warning
    layer: network
    title: A database of OVN refuses a second row with the same key
    pattern: /multiple rows in \\{0,3}"(?<table>Port_Binding|MAC_Binding|Datapath_Binding|Multicast_Group|Logical_(?:Switch|Router)_Port|Port_Group|Address_Set|Chassis_Private|Gateway_Chassis|HA_Chassis_Group|FDB|IGMP_Group)\\{0,3}" table to have identical values/
    hints: [table to have identical values]
    says: a row of {table} is there already
    symptom: The whole transaction is refused. If that repeats, changes of this client do not arrive.
    meaning: Once, two writers made the same row at the same time, and the next try succeeds. If it repeats, an old row is left that the writer does not see or expect, or two ovn-northd are active.
    now:
      - 'The line has both rows: `ovn-sbctl list TABLE UUID` or `ovn-nbctl list TABLE UUID`'
      - '`ovn-appctl -t ovn-northd status` on each: only one may be active'
      - 'Rows of Neutron: `neutron-ovn-db-sync-util` in mode `log` shows what differs'
    prevent: Change nothing by hand that Neutron owns.
    source: 'Open vSwitch: ovsdb/transaction.c; OVN: ovn-sb.ovsschema, ovn-nb.ovsschema'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|transaction error: {"details":"Transaction causes multiple rows in \"Port_Binding\" table to have identical values (lrp-1) for index on column \"logical_port\".","error":"constraint violation"}'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|transaction error: {"details":"Transaction causes multiple rows in \"Encap\" table to have identical values (geneve and \"10.0.0.5\")"}'

  - id: ovn.commit-loop
    severity: warning
    layer: service
    title: Writes to the southbound database of OVN fail again and again
    pattern: /OVNSB commit failed, force recompute/
    hints: [OVNSB commit failed]
    vague: true
    says: writes to the southbound database fail again and again
    symptom: While it lasts, ports may not come up. If the chassis clashes, the host has no flows, and a processor and the disk fill up.
    meaning: 'A few of these lines are normal when the database changes its leader. Without an end, mostly the chassis of ovn-controller clashes: another chassis holds this tunnel address. The host got a new system-id (system-id.conf was missing, or it was installed anew), or two hosts have one `ovn-encap-ip`. Or the role of the client may not write (RBAC), or the database is not reached.'
    now:
      - '`cat /etc/openvswitch/system-id.conf; ovs-vsctl get open . external_ids:system-id`'
      - '`ovn-sbctl show`: which chassis has this address? `ovn-sbctl chassis-del OLD`, only if no living host uses that name'
      - Write the id that is in use into /etc/openvswitch/system-id.conf, and restart ovn-controller. A restart of Open vSwitch would cut the traffic of this host
    prevent: Write system-id.conf before the first start.
    source: 'OVN: controller/ovn-controller.c; measured'
    atLeast: 3
    matches:
      - 2026-11-21T12:03:04.123Z|00042|main|INFO|OVNSB commit failed, force recompute next time.
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00042|main|INFO|OVNSB committed

  - id: ovn.schemas-differ
    severity: warning
    layer: network
    title: A daemon of OVN and its database are of different releases
    pattern: /error parsing column (?<column>\w+) in row \S{1,40} in table (?<table>\w+)|"details":"No column (?<other>\w+) in table/
    hints: ['error parsing column ', '"No column ']
    says: column {column}{other} does not fit {table}
    symptom: Changes do not reach this host, or it does not register.
    meaning: The upgrade is half done, or went in the wrong order; or the database still has the schema of the old release.
    now:
      - '`ovn-controller --version`; `ovn-northd --version`; `ovsdb-client get-schema-version unix:/run/ovn/ovnsb_db.sock OVN_Southbound`'
    prevent: Upgrade ovn-controller on all hosts first, then the databases and ovn-northd.
    source: 'OVN: Documentation/intro/install/ovn-upgrades.rst; https://github.com/kubeovn/kube-ovn/issues/4795'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_idl|WARN|error parsing column type in row 1a2b3c4d-0000-4000-8000-000000000001 in table DHCPv6_Options: constraint violation: domain is not one of the allowed values'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|ovsdb_idl|INFO|OVN_Southbound database connected

  - id: ovn.versions-differ
    severity: warning
    layer: network
    title: ovn-controller and ovn-northd have different versions
    pattern: /controller version - (?<own>\S+) mismatch with northd version - (?<other>\S+)/
    hints: [mismatch with northd version]
    says: 'ovn-controller {own} waits: northd is {other}'
    symptom: With ovn-match-northd-version this host does not follow changes.
    meaning: An upgrade is under way, or stopped half way.
    now:
      - Upgrade ovn-host and ovn-central to the same version; hosts first, northd last
    prevent: Unset external_ids:ovn-match-northd-version when the upgrade is done.
    source: 'OVN: controller/ovn-controller.c; ovn-upgrades(7)'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|main|WARN|controller version - 24.03.2-20.33.0-76.8 mismatch with northd version - 25.03.1-20.41.0-78.4
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|main|INFO|OVN internal version is : [25.03.1-20.41.0-78.4]'

  - id: ovn.controller-too-old
    severity: warning
    layer: network
    title: One part of OVN does not know a type of port
    pattern: /Unknown port binding type \[|Unknown port type '\S{1,40}' set on logical switch|Logical switch port type '\S{1,40}' is unrecognized/
    hints: ['Unknown port binding type [', "' set on logical switch", Logical switch port type ']
    says: one part of OVN does not know a type of port
    symptom: The port carries nothing.
    meaning: The type is misspelt, or this ovn-controller or northd is older than what wrote it.
    now:
      - '`ovn-nbctl lsp-get-type PORT`; compare `ovn-controller --version` and `ovn-northd --version`'
    prevent: Upgrade the controllers first.
    source: 'OVN: controller/binding.c, northd/northd.c'
    matches:
      - 2026-11-21T12:03:04.123Z|00012|binding|WARN|Unknown port binding type [virtual] for port binding [p1]. Does the ovn-controller need an update ?
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|binding|INFO|Claiming virtual lport p1 for this chassis
