# Listeners, clients and TLS of ovsdb-server.

signatures:
  - id: ovs.no-database
    severity: critical
    layer: network
    title: The database of Open vSwitch is not reached
    pattern: '/(?<!b_)db\.sock: connection (?:failed|attempt failed|dropped) ?\((?<why>[^)]+)\)/'
    hints: ['db.sock: ']
    says: Open vSwitch's database is not reached ({why})
    # It stops saying that it tries.
    ends:
      pattern: '/db\.sock: connected/'
      hints: ['db.sock: connected']
    symptom: No new ports on this host; running traffic goes on.
    meaning: 'No such file, or refused: ovsdb-server does not run here, or a build from source looks below /usr/local. Permission denied: the caller is not root, nor in the group of the socket. Broken pipe, reset: ovsdb-server was restarted or ended.'
    now:
      - '`systemctl status ovsdb-server openvswitch-switch`; `ls -l /run/openvswitch/db.sock`'
      - 'In a container: is /run/openvswitch mounted?'
      - 'Built from source: `ovs-ctl start` makes the database and starts both daemons. Then restart the agent'
    prevent: Agents start after openvswitch-switch.
    source: 'Open vSwitch: lib/reconnect.c, utilities/ovs-vsctl.c'
    atLeast: 2
    matches:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|WARN|unix:/run/openvswitch/db.sock: connection attempt failed (No such file or directory)'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|unix:/run/openvswitch/db.sock: connected'

  - id: ovs.tool-without-database
    severity: warning
    layer: network
    title: A command did not reach the database of Open vSwitch or OVN
    pattern: '/(?<!b_)db\.sock: database connection failed ?\((?<why>[^)]+)\)|dial unix \S{1,100}openvswitch\/db\.sock: connect: (?<other>[a-z ]{1,40})|ovsdb-client: failed to connect to "unix:[^"]{0,100}\/db\.sock" \((?<client>[^)]{1,60})\)/'
    hints: [/db.sock" (, 'db.sock: connect: ', 'db.sock: database connection failed']
    says: a command does not reach Open vSwitch's database ({why}{other}{client})
    symptom: That command failed. Scripts ask so at every boot, and on hosts without Open vSwitch.
    meaning: 'No such file, or refused: ovsdb-server does not run here, runs only in a container (Kolla: `docker exec openvswitch_vswitchd ovs-vsctl show`), or a build from source looks below /usr/local. Permission denied: the caller is not root, nor in the group of the socket; for root: SELinux.'
    now:
      - '`systemctl status ovsdb-server openvswitch-switch`, and start them; `ls -l /run/openvswitch/db.sock`'
      - 'In a container: is /run/openvswitch mounted?'
      - 'Permission denied: repeat with `sudo`. Built from source: `ovs-ctl start` after each boot'
    prevent: What calls ovs-vsctl starts after openvswitch-switch.
    source: 'Open vSwitch: utilities/ovs-vsctl.c'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovsdb-client: failed to connect to "unix:/var/run/openvswitch/db.sock" (No such file or directory)'
      - '2026-11-21 12:03:04.123 4711 ERROR neutron [-] dial unix /var/run/openvswitch/db.sock: connect: permission denied'
      - 'Nov 21 12:03:04 cmp1 ovs-vsctl[99]: ovs|00001|db_ctl_base|ERR|unix:/run/openvswitch/db.sock: database connection failed (Permission denied)'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|unix:/run/openvswitch/db.sock: connected'

  - id: ovs.netplan-asks
    severity: info
    layer: network
    title: Netplan or NetworkManager does not reach Open vSwitch
    pattern: '/Cannot call Open vSwitch: |activation failed: Open vSwitch database connection failed|^ovsdb-server\.service is not running/'
    hints:
      - ovsdb-server.service is not running
      - Cannot call Open vSwitch
      - Open vSwitch database connection failed
    says: the network configuration does not reach Open vSwitch
    symptom: Bridges of Open vSwitch that it describes are not made; without such bridges nothing is wrong.
    meaning: Open vSwitch is not installed or not started on the host, or runs only in a container. Netplan says this even when no file asks for it.
    now:
      - 'Only if you have such bridges: install it, and `systemctl enable --now openvswitch-switch` (or openvswitch)'
    prevent: Let one program own each bridge.
    source: the messages of netplan apply and nmcli, as public notes quote them
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] WARNING:root:Cannot call Open vSwitch: ovsdb-server.service is not running.'
      - 2026-11-21T12:03:04.123456789Z ovsdb-server.service is not running.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Started Open vSwitch Database Unit.

  - id: ovs.no-tcp-listener
    severity: warning
    layer: network
    title: A tool finds no listener of Open vSwitch on a TCP port
    pattern: '/ovs-vsctl: (?<peer>(?:tcp|ssl):\S{1,100}): database connection failed \(Connection refused|ovs-ofctl: connecting to (?<other>(?:tcp|ssl):\S{1,100}) \(Connection refused/'
    hints: ['ovs-vsctl: tcp:', 'ovs-vsctl: ssl:', 'ovs-ofctl: connecting to ']
    says: nothing listens at {peer}{other}
    symptom: The command fails.
    meaning: Open vSwitch listens only on its local sockets until it is told otherwise. Else it listens on 127.0.0.1 only, or does not run.
    now:
      - 'On that host, for the database: `ovs-vsctl get-manager`; for a bridge: `ovs-vsctl get-controller BRIDGE`'
      - '`ovs-vsctl set-manager ptcp:6640:ADDRESS` and `set-controller BRIDGE ptcp:PORT:ADDRESS` open them, and replace those that are set. They ask for no password'
    prevent: Use the local socket over SSH, or pssl.
    source: 'Open vSwitch: utilities/ovs-vsctl.c, utilities/ovs-ofctl.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: tcp:192.0.2.11:6640: database connection failed (Connection refused)'
      - '2026-12-27T12:43:41.248000000Z ovs-ofctl: connecting to tcp:127.0.0.1:6634 (Connection refused)'
    nearMisses:
      - '2026-12-27T12:43:41.248000000Z ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (Connection refused)'

  - id: ovs.cannot-listen
    severity: warning
    layer: network
    title: An OVSDB server cannot open its port
    pattern: '/(?<listener>p(?:tcp|ssl):\d{1,5}\S{0,60}): listen failed(?:: | \()(?<why>[A-Z][a-z ]{1,40})|(?:^|\|)(?<other>664[0-4]:\S{1,60}): bind: (?<reason>[A-Z][a-z ]{1,40})/'
    hints: [': listen failed', ': bind: ']
    says: 'the database cannot listen on {listener}{other}: {why}{reason}'
    symptom: Neutron or the hosts do not reach the database at this address.
    meaning: 'In use: the port is given twice, by `--remote` and by `set-connection` or `set-manager`. Cannot assign: the address is not on this host; the table Connection is shared by all members of a cluster.'
    now:
      - '`ovn-nbctl get-connection`, `ovn-sbctl get-connection` or `ovs-vsctl get-manager`, against `pgrep -af ovsdb-server`'
      - Keep one of the two; in a cluster set the listener without an address, as `ptcp:6642`
    prevent: One place for each listener.
    source: 'Open vSwitch: ovsdb/jsonrpc-server.c, lib/socket-util.c'
    atLeast: 2
    matches:
      - 'Jun  1 10:00:00 c1 ovsdb-server[900]: ovs|00005|socket_util|ERR|6640:127.0.0.1: bind: Address already in use'
      - '2026-11-21T12:03:04.123Z|00012|raft|WARN|ptcp:6644:10.0.0.11: listen failed (Cannot assign requested address)'
      - '2026-11-21T12:03:04.123Z|00012|ovsdb_jsonrpc_server|ERR|ptcp:6641:10.4.0.11: listen failed: Cannot assign requested address'
      - '2026-11-21T12:03:04.123Z|00012|socket_util|ERR|6640:127.0.0.1: bind: Address already in use'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|socket_util|INFO|6640:127.0.0.1: listening on port 6640'

  - id: ovs.remote-miswritten
    severity: critical
    layer: network
    title: ovsdb-server refuses a setting that it should read from its database
    pattern: '/"db:[\w,]{1,100}": (?:invalid syntax|no database named|no table named)/'
    hints: ['": invalid syntax', '": no database named', '": no table named']
    says: ovsdb-server refuses a setting that it should read from its database
    symptom: It does not start.
    meaning: The form is db:DATABASE,TABLE,COLUMN. Old guides leave out the database; or the file that was opened is another database.
    now:
      - Write `--remote=db:Open_vSwitch,Open_vSwitch,manager_options` and `--private-key=db:Open_vSwitch,SSL,private_key`; or start it with `ovs-ctl start`
    prevent: Start it by its unit.
    source: ovsdb-server 3.5, run
    matches:
      - '2026-11-21T12:03:04.123456789Z ovsdb-server: "db:Open_vSwitch,manager_options": invalid syntax'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z ovsdb-server conf.db --remote=db:Open_vSwitch,Open_vSwitch,manager_options

  - id: ovs.listener-miswritten
    severity: warning
    layer: network
    title: Port and address of a listener are in the wrong order
    pattern: '/(?<target>[^\s|]{1,100}): bad port number "(?<port>[^"]{1,60})"/'
    hints: [': bad port number "']
    programs: /ov[sn]/
    says: '{port} stands where {target} needs a port'
    symptom: The daemon runs without this listener or connection.
    meaning: 'A listener has the port first: ptcp:PORT:ADDRESS. A client has it last: tcp:ADDRESS:PORT. An IPv6 address needs square brackets.'
    now:
      - '`ovs-vsctl set-manager ptcp:6640:127.0.0.1`; `ovn-sbctl set-connection ptcp:6642:ADDRESS` (in a cluster without `:ADDRESS`); the same form in `--remote`'
    prevent: Look with `ss -ltn` after setting a listener.
    source: 'Open vSwitch: lib/socket-util.c; seen with Open vSwitch 3.5'
    matches:
      - '2026-12-27T12:43:41.248Z|00065|socket_util|ERR|127.0.0.1:6640: bad port number "127.0.0.1"'
    nearMisses:
      - '2026-12-27T12:43:41.248Z|00065|socket_util|ERR|6640:192.0.2.99: bind: Cannot assign requested address'

  - id: ovs.port-left-out
    severity: info
    layer: network
    title: The address of a database has no port
    pattern: /The default OVSDB port number has changed from/
    hints: [default OVSDB port number has changed]
    says: an address has no port, so 6640 is taken
    symptom: Right for the database of a switch. A client of OVN does not reach its database there.
    meaning: '`tcp:ADDRESS` alone means port 6640. OVN has 6641 (northbound) and 6642 (southbound).'
    now:
      - '`ovs-vsctl set Open_vSwitch . external_ids:ovn-remote=tcp:ADDRESS:6642`'
    prevent: Write the port in every address.
    source: 'Open vSwitch: lib/stream.c; seen with Open vSwitch 3.5'
    matches:
      - 2026-12-27T12:43:41.248Z|00065|stream|WARN|The default OVSDB port number has changed from 6632 to 6640
    nearMisses:
      - '2026-12-27T12:43:41.248Z|00065|reconnect|INFO|tcp:192.0.2.11:6640: connected'

  - id: ovs.address-miswritten
    severity: warning
    layer: network
    title: The address of a database or controller has the wrong form
    pattern: '/(?<peer>[^\s|]{1,200}): (?:database )?connection (?:attempt )?failed \(Address family not supported by protocol\)|unsupported controller "(?<controller>[^"]{1,100})"|target type "(?<target>[^"]{1,100})" is possibly erroneous|:664[0-4]: bad IP address "(?<name>[^"]{1,100})"|(?<host>(?:tcp|ssl):[\w.:-]{1,200}): connect: Address family not supported/'
    hints:
      - ': connect: Address family not supported'
      - failed (Address family not supported
      - unsupported controller "
      - is possibly erroneous
      - bad IP address "
    says: '{peer}{controller}{target}{name}{host} is no address that Open vSwitch can use'
    symptom: The program never connects; with ovn-controller the host is missing in OVN.
    meaning: 'It needs `tcp:`, `ssl:` or `unix:` in front. If that is there: the host is a name that does not resolve, or this build takes no names.'
    now:
      - 'Write `tcp:ADDRESS:PORT`: `ovs-vsctl set Open_vSwitch . external_ids:ovn-remote=tcp:ADDRESS:6642`'
      - The same form in `--db`, `set-controller`, `ovn_nb_connection` and `ovn_sb_connection`
    prevent: Write addresses, not names.
    source: run with OVN 25.03; https://github.com/openvswitch/of-config/issues/6; lib/socket-util.c
    matches:
      - '2026-12-27T12:43:41.248Z|00065|stream_tcp|ERR|tcp:ctl1x:6653: connect: Address family not supported by protocol'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] 192.0.2.4:6642: connection attempt failed (Address family not supported by protocol)'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] br0: unsupported controller "192.0.2.4:6653"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] tcp:192.0.2.4:6642: connected'

  - id: ovs.not-json
    severity: warning
    layer: network
    title: Something that is no client of OVSDB talks to its port
    pattern: '/jsonrpc\|WARN\|\S{1,100} error parsing stream: |error parsing stream: line 0, column/'
    hints: ['error parsing stream: ']
    says: something that is no client of OVSDB talks to its port
    symptom: That connection is closed.
    meaning: With "invalid character U+0016" the client speaks TLS to a port without it. Else it is a health check by HTTP, a scanner, or a switch whose controller is set to the port of the database (6640 for 6653).
    now:
      - Look at the address in the line; let checks only open the connection
      - '`set-manager` takes the port of OVSDB, `set-controller` that of OpenFlow'
      - 'Use one protocol on both ends: ssl: with pssl:, or tcp: with ptcp:'
    prevent: Keep these ports closed to others.
    source: 'Open vSwitch: lib/jsonrpc.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|jsonrpc|WARN|tcp:192.0.2.9:50312: error parsing stream: line 0, column 0, byte 0: syntax error at beginning of input'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|jsonrpc|INFO|tcp:192.0.2.9:50312: connected'

  - id: ovs.client-too-slow
    severity: warning
    layer: network
    title: A client does not take what the database sends
    pattern: /sending backlog exceeded maximum/
    hints: [sending backlog exceeded maximum]
    says: a client does not take what the database sends
    symptom: It is cut off and loads all again; the server needs much memory.
    meaning: The limit holds between the members of a Raft cluster. The member in the line hangs, lacks processor or memory, or its link is too slow for the changes.
    now:
      - Look at processor, memory and log of the member in the line; `ovs-appctl -t SOCKET cluster/status DATABASE`
      - 'If it is healthy and only behind, raise the limit, which costs memory: `ovs-appctl -t SOCKET cluster/set-backlog-threshold DATABASE MESSAGES BYTES`'
    prevent: Give databases and controllers processors of their own.
    source: 'Open vSwitch: lib/jsonrpc.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|jsonrpc|WARN|sending backlog exceeded maximum number of messages (501 > 500), disconnecting, jsonrpc: tcp:192.0.2.4:6644.'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|jsonrpc|INFO|tcp:192.0.2.4:6644: connected'

  - id: ovs.tls-files-missing
    severity: warning
    layer: network
    title: 'ssl: is asked for, and Open vSwitch or OVN has no key for it'
    pattern: /(?:Private key|Certificate|CA certificate) must be configured to use SSL|Private key does not match certificate public key/
    hints: [' must be configured to use SSL', Private key does not match certificate public key]
    says: 'ssl: is asked for, and Open vSwitch or OVN has no key for it'
    symptom: The connection is never made ("Protocol not available").
    meaning: This program was given no key, certificate and CA, cannot read them, or key and certificate are no pair. Each tool and daemon needs all three.
    now:
      - 'Tools: add `-p KEY -c CERTIFICATE -C CA`. ovn-controller: `ovs-vsctl set-ssl KEY CERTIFICATE CA`. Databases: `ovn-nbctl set-ssl` and `ovn-sbctl set-ssl`'
      - 'Neutron: ovn_nb_private_key, ovn_nb_certificate, ovn_nb_ca_cert, and the same with sb'
    prevent: Let the account of the service read the files.
    source: 'Open vSwitch: lib/stream-ssl.c'
    audit: [NE09]
    matches:
      - 2026-11-21T12:03:04.123Z|00012|stream_ssl|ERR|Private key must be configured to use SSL
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|ssl:192.0.2.4:6642: connected'

  - id: ovs.tls-file-unreadable
    severity: warning
    layer: network
    title: Open vSwitch or OVN cannot load its key or a certificate
    pattern: '/SSL_use_(?:certificate_(?:chain_)?|PrivateKey_)file: error:|failed to load client certificates from (?<file>[^\s:]{1,200}): error:/'
    hints: [SSL_use_, failed to load client certificates]
    programs: /ovs|ovn|vswitch/
    says: 'a key or certificate cannot be loaded: {file}'
    symptom: 'Connections by ssl: fail; those by a socket or by tcp: work.'
    meaning: The file is missing, the user of the daemon may not read it or its directory, or it is not PEM. In a container it may not be mounted.
    now:
      - '`ovs-vsctl get-ssl`, `ovn-nbctl get-ssl`, `ovn-sbctl get-ssl`, or `--private-key`, `--certificate` and `--ca-cert` of the process name the files'
      - '`namei -l FILE`; `openssl x509 -noout -subject -in CERTIFICATE`'
    prevent: Absolute paths, readable for the user of the daemon.
    source: 'canonical/microovn: docs/how-to/tls.rst; Open vSwitch: lib/stream-ssl.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|stream_ssl|ERR|SSL_use_certificate_file: error:80000002:system library::No such file or directory'
      - '2026-11-21T12:03:04.123Z|00012|stream_ssl|ERR|failed to load client certificates from /etc/ovn/ca.pem: error:0A080002:SSL routines::system lib'
    nearMisses:
      - 2026-11-21T12:03:04.123Z|00012|stream_ssl|INFO|Trusting CA cert from /etc/ovn/ca.pem

  - id: ovs.peer-not-trusted
    severity: warning
    layer: network
    title: A certificate is refused on a connection of OVN or Open vSwitch
    pattern: '/SSL_(?:accept|connect|read): error:[\dA-F]{8}:SSL routines:\w{0,60}:(?<why>certificate verify failed|tlsv1 alert unknown ca|peer did not return a certificate)/'
    hints: [':SSL routines:']
    programs: /ovs|ovn|vswitch/
    says: 'TLS between parts of OVN or Open vSwitch fails: {why}'
    symptom: This client or member gets no connection; changes of networks do not reach it.
    meaning: 'Verify failed: this side refuses the certificate of the other. Unknown ca: the other refuses this one. The certificates are of different CAs, the file of the CA lacks an intermediate one, or a certificate has ended. After a renewal a daemon may still run with the old files.'
    now:
      - '`openssl verify -CAfile CA CERTIFICATE`, with the CA of one side and the certificate of the other, both ways'
      - '`ovn-sbctl get-ssl`, `ovs-vsctl get-ssl` and the arguments of the daemons name the files'
      - 'Files newer than the daemon: restart ovn-controller, ovn-northd and the databases, one member at a time'
    prevent: One CA for all parts of OVN; a restart after each renewal.
    source: 'canonical/hotsos: hotsos/defs/scenarios/openvswitch/ovn; Open vSwitch: lib/stream-ssl.c'
    instead: [tls.verify-failed]
    matches:
      - '2026-11-21T12:03:04.123Z|00012|stream_ssl|WARN|SSL_accept: error:1417C086:SSL routines:tls_process_client_certificate:certificate verify failed'
      - '2026-11-21T12:03:04.123Z|00012|stream_ssl|WARN|SSL_read: error:0A000418:SSL routines::tlsv1 alert unknown ca'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|stream_ssl|WARN|SSL_read: error:0A000126:SSL routines::unexpected eof while reading'

  - id: ovs.tls-broken-off
    severity: warning
    layer: network
    title: The other side leaves a TLS connection of OVN or Open vSwitch
    pattern: '/SSL_(?:accept|connect): (?:system error \((?:Success|Connection reset by peer)\)|unexpected SSL(?:\/TLS)? connection close)|ssl:\S{1,60}: receive error: Protocol error/'
    hints: ['SSL_accept: ', 'SSL_connect: ', 'receive error: Protocol error']
    programs: /ovs|ovn|vswitch/
    says: TLS connections are broken off by the other side
    symptom: None, if it is a health check. Else this client gets no connection.
    meaning: 'At even intervals from one address it is a check that only opens the port. Else one side speaks tcp: and the other ssl:, or the other side refuses the certificate or lacks its own; its log says which.'
    now:
      - Whose is the address? Read the log of that side at this time
      - '`ovn-sbctl get-connection` against `ovs-vsctl get open . external_ids:ovn-remote`: pssl needs ssl:, ptcp needs tcp:'
    prevent: The same protocol on both sides.
    source: 'canonical/hotsos: tests/unit/fake_data_root/openstack/var/log/ovn; Open vSwitch: lib/stream-ssl.c'
    vague: true
    atLeast: 3
    matches:
      - '2026-11-21T12:03:04.123Z|00012|stream_ssl|WARN|SSL_accept: system error (Success)'
      - '2026-11-21T12:03:04.123Z|00012|jsonrpc|WARN|ssl:10.0.0.21:56188: receive error: Protocol error'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|jsonrpc|WARN|unix#52: receive error: Connection reset by peer'

  - id: ovs.tls-one-sided
    severity: warning
    layer: network
    title: One end of a connection to OVN or Open vSwitch uses TLS and the other does not
    pattern: '/received (?<got>SSL(?:\/TLS)?|JSON-RPC) data on (?<wanted>SSL(?:\/TLS)?|JSON-RPC) channel|error parsing stream: line 0, column 0, byte 0: invalid character U\+0016/'
    hints: [data on SSL, data on JSON-RPC channel, invalid character U+0016]
    instead: [ovs.not-json]
    says: '{got} arrives where {wanted} is expected'
    symptom: The client never connects.
    meaning: The client has `tcp:` and the server listens with `pssl:`, or the reverse.
    now:
      - '`ovn-sbctl get-connection` beside `ovs-vsctl get open . external_ids:ovn-remote` and [ovn] of Neutron'
      - Use the same protocol on both sides
    prevent: Switch servers and clients to TLS in one change.
    source: 'ovs: lib/stream.c'
    matches:
      - '2026-11-21T12:03:04.123Z|00012|jsonrpc|WARN|tcp:10.4.0.21:40112: error parsing stream: line 0, column 0, byte 0: invalid character U+0016'
      - '2026-11-21T12:03:04.123Z|00012|jsonrpc|WARN|tcp:10.0.0.21:40312: received SSL data on JSON-RPC channel'
    nearMisses:
      - '2026-11-21T12:03:04.123Z|00012|reconnect|INFO|ssl:10.0.0.11:6642: connected'
