# Consoles of Nova and their proxies.

signatures:
  - id: nova.console-type
    severity: info
    layer: service
    title: This kind of console is switched off
    pattern: /(?:Unavailable|Invalid) console type (?<kind>[\w-]+)/
    hints: [Unavailable console type, Invalid console type]
    says: no console of the kind {kind}
    symptom: The dashboard says that the console is unavailable.
    meaning: '`enabled` is off in `[vnc]`, `[spice]` or `[serial_console]` on the compute host, or the instance was started before it was on. Horizon tries each kind in turn, so some such lines are everyday life.'
    now:
      - '`virsh dumpxml INSTANCE | grep -E "<graphics|<serial"`'
      - Switch it on in nova.conf of the host, restart nova-compute, then `openstack server reboot --hard ID`
    prevent: '`CONSOLE_TYPE` of Horizon set to the kind that the hosts have.'
    source: 'nova: nova/exception.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Unavailable console type novnc.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.api.openstack.wsgi [req-0f0f1e1e admin] HTTP exception thrown: Instance 3f is not ready'

  - id: nova.console-unreachable
    severity: warning
    layer: service
    title: The console proxy does not reach the instance
    pattern: '/Failed to connect to server \(code: 1006|handler exception: (?:\[Errno (?:111|113|110|-2)\]|timed out)|Server disconnected \(code: 1006|Something went wrong, connection is closed/'
    hints: ['(code: 1006', 'handler exception: ', 'went wrong, connection is closed']
    says: the console does not connect
    symptom: 'The console stays black: "Failed to connect to server".'
    meaning: '`[vnc] server_proxyclient_address` (once vncserver_proxyclient_address) of the compute host is 127.0.0.1 or wrong, `server_listen` is not reachable, or a firewall closes 5900 and up. Before Train: nova-consoleauth is down, or several do not share memcached.'
    now:
      - 'On the compute host: `server_listen = 0.0.0.0`, `server_proxyclient_address = $my_ip`, a right `my_ip`; restart nova-compute, hard reboot the instance'
      - 'From the controller: `nc -z COMPUTE 5900`. `novncproxy_base_url` must be an address that browsers reach'
      - 'It fails at once behind a load balancer: that must pass WebSockets, and `novncproxy_base_url` must have its scheme (https)'
    prevent: Open 5900 to 5999 from the controllers.
    source: 'https://github.com/airshipit/treasuremap/issues/7; https://github.com/AJNOURI/COA/issues/38; nova: console/websocketproxy.py'
    audit: [OS44, OS73]
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Something went wrong, connection is closed
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] handler exception: [Errno 113] EHOSTUNREACH'
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Failed to connect to server (code: 1006)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] handler exception: [Errno 32] Broken pipe'

  - id: nova.console-refused
    severity: warning
    layer: service
    title: The proxy of the consoles refuses a browser
    pattern: '/Origin header (?<what>does not match this host|protocol does not match this host|[^\n]{0,40}missing)|(?:Security proxying failed|Auth (?:handshake|negotiation) failed)[^\n]{0,80}|Failed to connect to (?<address>[\w.:]+): .*(?:console|vnc)/i'
    hints:
      - Origin header
      - Security proxying failed
      - uth handshake failed
      - uth negotiation failed
      - 'Failed to connect to '
    programs: /novnc|vnc|spice|serial|console|websock/i
    says: 'a console is refused: {what}{address}'
    symptom: The page of the console stays black or says that it was disconnected (code 1006).
    meaning: 'The browser comes by a name or by https that the proxy does not know: base_url of the console and the address in the browser differ.'
    now:
      - '`[vnc] novncproxy_base_url` of the compute hosts: the address and the scheme that users see'
      - 'Several names: `[console] allowed_origins = NAME, …` for the proxy; restart nova-novncproxy'
    prevent: One public name for dashboard and consoles, with a certificate.
    source: 'nova: nova/console/websocketproxy.py'
    matches:
      - '2026-11-21 12:03:04.123 7 INFO nova.console.websocketproxy [req-1 - - - - -] handler exception: Origin header does not match this host.'
    nearMisses:
      - '2026-11-21 12:03:04.123 7 INFO nova.console.websocketproxy [req-1 - - - - -] handler exception: The token is invalid'

  - id: nova.console-token
    severity: info
    layer: service
    title: A console was opened with a token that has ended
    pattern: /The token '[^']*' is invalid or has expired|failed to save into memcached/
    hints: [failed to save into memcached, is invalid or has expired]
    says: a console token is not known (any more)
    symptom: The console page says that it failed to connect.
    meaning: 'It was opened later than token_ttl (600 s), or the proxies do not share the database of the cell. Or `novncproxy_base_url` leads to another cloud or cell, or a newer noVNC does not pass the token on to an old Nova. Before Train: nova-consoleauth is down, or its copies do not share a memcached (`[cache]`).'
    now:
      - Open it anew
      - 'If it fails every time: `[database] connection` of nova-novncproxy must be that of the cell'
    prevent: Nothing.
    source: 'nova: nova/exception.py, https://opendev.org/openstack/nova; nova/conf/consoleauth.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Token: 3f failed to save into memcached.'
      - "2026-11-21 12:03:04.123 4711 INFO nova.console.websocketproxy [None req-0f0f1e1e admin] handler exception: The token '***' is invalid or has expired"
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 INFO nova.console.websocketproxy [None req-0f0f1e1e admin] connect info: ConsoleAuthToken(access_url_base=…)'

  - id: nova.console-schemes-differ
    severity: warning
    layer: service
    title: The console proxy and QEMU have no way of log-in in common
    pattern: '/No compute auth available: |No matching auth scheme: allowed types/'
    hints: [No compute auth available, No matching auth scheme]
    says: QEMU offers no scheme of VNC that the proxy allows
    symptom: The console does not open.
    meaning: '`[vnc] auth_schemes` of the proxy and `vnc_tls` in qemu.conf do not fit, or QEMU wants a `vnc_password`. An instance keeps the setting that it was started with. Type 1 is none, 2 a password, 19 VeNCrypt.'
    now:
      - '`[vnc] auth_schemes = vencrypt,none` while both kinds run; restart nova-novncproxy'
      - 'After a change of qemu.conf: restart libvirtd, and `openstack server reboot --hard ID`'
    prevent: Allow both schemes until all instances were restarted.
    source: 'nova: nova/console/securityproxy/rfb.py, nova/console/rfb/auths.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z Failed to negotiate security type with server: No compute auth available: No matching auth scheme: allowed types: '1', desired types: '19'"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Using security type 1 with server, None with client

  - id: nova.console-scheme
    severity: warning
    layer: service
    title: The console proxy and QEMU agree on no kind of log-in
    pattern: "/No matching auth scheme: allowed types: '(?<allowed>[^']*)'/"
    hints: [No matching auth scheme]
    says: the console proxy allows only {allowed}
    symptom: The console does not connect, for all instances or for the older ones.
    meaning: '`[vnc] auth_schemes` of the proxy and `vnc_tls` in qemu.conf differ. An instance keeps what held when it was started.'
    now:
      - '`auth_schemes = vencrypt,none` in `[vnc]` of the proxy; restart nova-novncproxy'
      - '`openstack server reboot --hard ID` gives an instance the new setting'
    prevent: Allow both kinds until every instance was restarted.
    source: 'nova: nova/exception.py, nova/console/rfb/auths.py'
    matches:
      - "2026-11-21 12:03:04.123 4711 ERROR nova.console.websocketproxy [req-0f0f1e1e admin] nova.exception.RFBAuthNoAvailableScheme: No matching auth scheme: allowed types: 'AuthType.VENCRYPT', desired types: '1'"
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 INFO nova.console.websocketproxy [req-0f0f1e1e admin] Finished security handshake, resuming normal proxy mode using secured socket

  - id: nova.proxy-without-certificate
    severity: warning
    layer: service
    title: The console proxy is asked by https and has no certificate
    pattern: /SSL connection but '(?<file>[^']{1,200})' not found/
    hints: [SSL connection but ']
    says: the console proxy is asked by https and has no certificate
    symptom: That console does not open; over http it does.
    meaning: The URL of the console begins with https, or the browser changes it so, and `cert` and `key` are not set. A scanner of ports causes the line too.
    now:
      - Set `cert` and `key` in `[DEFAULT]` for the proxy, or end TLS in the balancer; `novncproxy_base_url` must match
    prevent: Use one scheme for dashboard and console.
    source: 'websockify: websockifyserver.py'
    matches:
      - "2026-11-21T12:03:04.123456789Z handler exception: SSL connection but '/self.pem' not found"
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z SSL connection established

  - id: nova.console-files-missing
    severity: critical
    layer: service
    title: The console proxy lacks its files
    pattern: /Can not find html\/js files at (?<path>\S{1,200})|SSL only and (?<certificate>\S{1,200}) not found|Can not find (?:novnc|spice) html\/js\/css files/
    hints: [html/js/css files at, Can not find html/js, 'SSL only and ']
    says: 'the console proxy lacks files: {path}{certificate}'
    symptom: 'The proxy does not start: no console opens.'
    meaning: The package novnc or spice-html5 is missing, or lies elsewhere than `web` says. Or `ssl_only` is on, and `cert` names no file.
    now:
      - Install the package; or set `cert` and `key` in `[DEFAULT]` of nova.conf
    prevent: End TLS at the load balancer.
    source: 'nova: cmd/baseproxy.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Can not find novnc html/js/css files at /usr/share/novnc.
      - 2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Can not find html/js files at /usr/share/novnc.
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR nova.compute.manager [-] Web server. Web root: /usr/share/novnc'

  - id: nova.console-client-unfit
    severity: warning
    layer: service
    title: noVNC and its proxy do not fit together
    pattern: /Client must support 'binary' or 'base64' protocol/
    hints: [Client must support 'binary' or 'base64' protocol]
    says: the proxy refuses the protocol of the page
    symptom: The console says "Failed to connect to server".
    meaning: noVNC 1.2 and later names no subprotocol, and websockify before 0.9 wants one.
    now:
      - Update websockify on the hosts with nova-novncproxy and restart it; or take the noVNC of that release
    prevent: Take both from the same distribution.
    source: 'websockify 0.8.0: websockify/websocket.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z code 400, message Client must support 'binary' or 'base64' protocol
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z 10.0.0.9: Plain non-SSL (ws://) WebSocket connection'

  - id: nova.serial-port-refused
    severity: warning
    layer: service
    title: Nova finds no port for the serial console of an instance
    pattern: /Not able to acquire a free port for|Not able to bind \S{1,60}:\d{1,5}, /
    hints: [Not able to acquire a free port for, 'Not able to bind ']
    says: no port for the serial console
    symptom: The instance does not start.
    meaning: '`[serial_console] proxyclient_address` is not an address of this compute host, often that of the controller. Or `port_range` is used up.'
    now:
      - Write the host's own address there, or widen the range; restart nova-compute
    prevent: Use `$my_ip`.
    source: 'nova: nova/exception.py'
    matches:
      - 2026-11-21T12:03:04.123456789Z Not able to acquire a free port for 192.0.2.4
      - '2026-11-21T12:03:04.123456789Z SocketPortInUseException: Not able to bind 192.0.2.4:10000, [Errno 99]'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z port_range = 10000:20000
