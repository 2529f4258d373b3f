# The start of Ceph's object gateway: front ends, zones, realms and periods.

signatures:
  - id: ceph.gateway-start-hangs
    severity: critical
    layer: storage
    title: 'The object gateway does not start: it cannot use the cluster'
    pattern: /Initialization timeout, failed to initialize|Couldn't init storage provider/
    hints: ['Initialization timeout, failed to initialize', init storage provider]
    says: radosgw cannot use the cluster
    symptom: The S3 and Swift port stays closed.
    meaning: 'Timeout: placement groups of its pools are not active, or it does not reach the OSDs. Else its keyring is missing, its key lacks caps for its pools ("Operation not permitted"), the name that its unit gives it is not that of its section in ceph.conf, its pools cannot be made (`mon_max_pg_per_osd`), or `rgw_zone` does not exist.'
    now:
      - '`ceph -s` first; then `radosgw -d -n client.rgw.NAME --debug-rgw 5`'
      - '"missing zone for master_zone": `radosgw-admin zonegroup get` must name a master zone that `radosgw-admin zone list` has'
    prevent: Start gateways when the cluster is healthy.
    source: 'Ceph manual: Object Gateway, Troubleshooting; src/rgw/rgw_main.cc'
    matches:
      - 2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 Initialization timeout, failed to initialize
    nearMisses:
      - '2026-11-21T12:03:04.123+0000 7f12a1b2c700 -1 framework: beast'

  - id: ceph.gateway-endpoint-unread
    severity: critical
    layer: storage
    title: The object gateway cannot read where it is to listen
    pattern: /failed to parse (?<what>(?:ssl_)?(?:endpoint|port)=\S{0,100})/
    hints:
      - failed to parse endpoint=
      - failed to parse ssl_endpoint=
      - failed to parse port=
      - failed to parse ssl_port=
    says: radosgw cannot read {what}
    symptom: The gateway ends at its start.
    meaning: '`endpoint` takes an address, not a host name, and `port` a number.'
    now:
      - Write `rgw_frontends = beast endpoint=10.0.0.1:7480`, or `beast port=7480`; restart the gateway
    prevent: Run `hastack audit` on ceph.conf.
    source: 'Ceph: src/rgw/rgw_asio_frontend.cc; seen with Ceph 18.2.7'
    audit: [SU05]
    matches:
      - 2026-11-21T12:03:04.123456789Z -1 failed to parse endpoint=ctl1:7482
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 0 framework conf key: endpoint, val: 192.0.2.11:7480'

  - id: ceph.gateway-number-unread
    severity: info
    layer: storage
    title: A setting of a front end of the object gateway is no plain number
    pattern: '/error parsing int: (?<value>\S{1,100}?):? The option value/'
    hints: ['error parsing int: ']
    says: radosgw cannot read {value} as a number
    symptom: None, if the gateway listens.
    meaning: 'A value in `rgw_frontends` is read as a whole number and is none. With civetweb and `port=ADDRESS:PORT` the message is harmless: civetweb itself reads that form.'
    now:
      - '`ss -ltnp | grep radosgw`: if it listens where it should, nothing is to be done; else mend the value'
    prevent: With beast write `endpoint=ADDRESS:PORT`.
    source: 'Ceph: src/rgw/rgw_frontend.cc; https://github.com/ceph/ceph-ansible/issues/1062, as recorded'
    matches:
      - "Nov 21 12:03:04 ctl1 radosgw[7]: error parsing int: 192.0.2.7:8080: The option value '192.0.2.7:8080' seems to be invalid"
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 app[7]: error parsing int: abc'

  - id: ceph.gateway-ssl
    severity: warning
    layer: storage
    title: The object gateway cannot use its certificate
    pattern: /failed to (?:use|add) ssl_(?:certificate|private_key)=|no ssl_certificate configured for/
    hints: [failed to use ssl_, failed to add ssl_, no ssl_certificate configured for]
    says: the object gateway cannot use its certificate
    symptom: The gateway does not listen for HTTPS, and mostly ends.
    meaning: The file is missing in its container, is not readable for the user ceph, or lacks the private key.
    now:
      - '`rgw_frontends = beast ssl_port=443 ssl_certificate=FILE ssl_private_key=FILE`; `sudo -u ceph openssl x509 -noout -in FILE`'
      - 'Under cephadm: key and chain into `rgw_frontend_ssl_certificate` of the specification'
    prevent: PEM files without a pass phrase.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a -1 failed to use ssl_certificate=/etc/ceph/rgw.pem: Permission denied'
      - 2026-11-21T12:03:04.123+0000 7f3a -1 no ssl_certificate configured for ssl_port
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z framework conf key: ssl_certificate, val: /etc/ceph/rgw.pem'

  - id: ceph.gateway-port
    severity: warning
    layer: storage
    title: The object gateway cannot take its port
    pattern: /-1 failed to bind address (?<address>[\w./@:+-]{1,120}):|^failed to bind address [\d.]{7,15}:\d/
    hints: ['failed to bind address ']
    says: 'the object gateway cannot take its port: {address}'
    symptom: The gateway ends at its start.
    meaning: 'In use: a web server, a proxy or a second gateway has the port. Permission denied: it is below 1024 and the gateway was not started as root. Cannot assign: the address is not of this host.'
    now:
      - '`ss -ltnp`; choose another in `rgw_frontends = beast port=7480`, or in `rgw_frontend_port` of the specification'
    prevent: A port for each gateway of a host.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a -1 failed to bind address 0.0.0.0:80: Permission denied'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z framework conf key: port, val: 7480'

  - id: ceph.gateway-frontend-gone
    severity: warning
    layer: storage
    title: The object gateway does not know its front end
    pattern: '/skipping unknown framework: (?<name>\w{1,30})/'
    hints: ['skipping unknown framework: ']
    says: 'the object gateway does not know its front end: {name}'
    symptom: The gateway runs and listens on no port.
    meaning: civetweb was removed in Quincy, and `rgw_frontends` still names it; or the name is misspelt.
    now:
      - '`rgw_frontends = beast port=7480`; a port written `443s` becomes `ssl_port=443`. Look in ceph.conf and `ceph config dump`'
    prevent: Change to beast before the upgrade.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123+0000 7f3a  0 WARNING: skipping unknown framework: civetweb'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z framework: beast'

  - id: ceph.gateway-record-unreadable
    severity: warning
    layer: storage
    title: The object gateway cannot decode its realm, period or zone
    pattern: /failed to decode obj from (?<record>[\w.-]{0,100}rgw\.root:[\w.-]{1,120})/
    hints: ['failed to decode obj from ']
    says: the gateway cannot decode {record}
    symptom: This gateway does not start, and its radosgw-admin fails with an input/output error.
    meaning: 'The record was read, so no disk is at fault. It is in a form that this build does not know: another release, or the build of a vendor, wrote it. Else it is damaged.'
    now:
      - Go back to the image or package that ran before, and try `radosgw-admin period get` with it
      - 'Keep a copy: `rados -p .rgw.root export FILE`. Do not delete the pool: it holds the layout of all zones'
      - 'A period that the old build reads: `radosgw-admin period update --commit` with that build writes it anew, and puts pending changes of zones into force. Then try one new gateway'
    prevent: Change release or vendor on one gateway first.
    source: 'Ceph: src/rgw/driver/rados/config/impl.h, src/rgw/rgw_period.cc, src/rgw/rgw_zone.cc; https://docs.clyso.com/docs/kb/object/rgw-period-decode-troubleshooting/, as recorded'
    matches:
      - 'Nov 21 12:03:04 ctl1 radosgw[7]: rgw main: ERROR: failed to decode obj from .rgw.root:periods.7c42d9a0.4'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 radosgw[7]: rgw main: failed to read obj from .rgw.root:default.realm'

  - id: ceph.gateway-zone-unknown
    severity: warning
    layer: storage
    title: The object gateway does not find its zone or realm
    pattern: '/Cannot find zone id=|failed to start zone service|failed reading zonegroup info|ERROR: could not find zone(?:group)? \(|^failed to load (?:zone|zonegroup|realm):? \(2\)/'
    hints:
      - 'ERROR: could not find zone'
      - failed to load zone
      - failed to load realm
      - Cannot find zone id=
      - failed to start zone service
      - failed reading zonegroup info
    says: the object gateway does not find its zone or realm
    symptom: The gateway ends at its start, or radosgw-admin fails.
    meaning: '`rgw_zone`, `rgw_zonegroup` or `rgw_realm` names one that does not exist, or the change was not committed. A single site has no realm, and needs no period.'
    now:
      - '`radosgw-admin realm list`, `zonegroup list`, `zone list` against `ceph config dump`'
      - 'After changes: `radosgw-admin period update --commit`. Do not delete the pool .rgw.root: it holds these records'
    prevent: Make the zone before its gateways.
    source: 'Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123456789Z 0 rgw main: ERROR: could not find zone (nope)'
      - 2026-11-21T12:03:04.123456789Z failed to load realm (2) No such file or directory
      - 2026-11-21T12:03:04.123+0000 7f3a  0 Cannot find zone id= (name=east)
      - '2026-11-21T12:03:04.123+0000 7f3a  0 ERROR: failed to start zone service ((2) No such file or directory'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z using current period zonegroup eu

  - id: ceph.gateway-not-master
    severity: warning
    layer: storage
    title: Users and buckets are changed in the master zone only
    pattern: /Please run the command on master zone/
    hints: [Please run the command on master zone]
    says: users and buckets are changed in the master zone only
    symptom: radosgw-admin refuses the command.
    meaning: 'This zone is a secondary one: what is made here never reaches the others.'
    now:
      - Run it on the cluster of the master zone; `radosgw-admin sync status` tells which that is
    prevent: All administration in the master zone.
    source: 'Ceph 18.2: messages of radosgw-admin'
    matches:
      - 2026-11-21T12:03:04.123456789Z Please run the command on master zone. Performing this operation on non-master zone leads to inconsistent metadata between zones
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   metadata sync no sync (zone is master)

  - id: ceph.period-refused
    severity: warning
    layer: storage
    title: The period of the object gateways cannot be committed
    pattern: /period does not have a master zone of a master zonegroup|multiple master zonegroups configured|has a non existent master zone|Use 'period pull' to get the latest/
    hints:
      - period does not have a master zone of a master zonegroup
      - multiple master zonegroups configured
      - has a non existent master zone
      - Use 'period pull' to get the latest
    says: the period of the object gateways cannot be committed
    symptom: Changes of zones do not take effect.
    meaning: A realm needs exactly one master zone group with one master zone. Or this site changed an old period.
    now:
      - '`radosgw-admin zonegroup get`: `is_master`, `master_zone`; name the one that holds the users with `zone modify --master`'
      - 'An old period: `radosgw-admin period pull`, and make the change again'
    prevent: Commit after each change.
    source: 'Ceph 18.2: messages of radosgw-admin; Ceph 16.2: messages of libradosgw.so.2'
    matches:
      - '2026-11-21T12:03:04.123456789Z cannot commit period: period does not have a master zone of a master zonegroup'
      - 2026-11-21T12:03:04.123456789Z Error updating periodmap, multiple master zonegroups configured
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Sending period to new master zone 3f

  - id: ceph.realm-pull-denied
    severity: warning
    layer: storage
    title: The other zone does not accept the system user
    pattern: '/gateway may need to be restarted to recognize this user|failed to retrieve sync info: \(13\)/'
    hints: [restarted to recognize this user, 'failed to retrieve sync info: ']
    says: the other zone does not accept the system user
    symptom: The realm is not pulled, or zones do not synchronise.
    meaning: The keys are not those of a user with `--system`, were not entered into the zone, or the gateways there were not restarted. Clocks that differ do the same.
    now:
      - 'In the master zone: `radosgw-admin user info --uid USER` against `system_key` in `zone get`; `period update --commit`; restart its gateways'
      - '`date` on both'
    prevent: One system user, entered in every zone.
    source: 'Ceph 18.2: messages of radosgw-admin'
    matches:
      - 2026-11-21T12:03:04.123456789Z If the realm has been changed on the master zone, the master zone's gateway may need to be restarted to recognize this user.
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z   metadata is caught up with master
