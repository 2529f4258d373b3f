# Certificates and TLS options of RabbitMQ.

signatures:
  - id: rabbitmq.tls-failed
    severity: warning
    layer: messaging
    title: TLS between a client and RabbitMQ fails
    pattern: '/TLS (?:server|client): In state \S+ .*?(?:SERVER|CLIENT) ALERT: Fatal - (?<why>[^\n\\"]+)|SSL: \w+: \w+\.erl:\d+:Fatal error: (?<old>[a-z ]{1,40})|\{tls_alert,\s?"(?:unknown ca|bad certificate|handshake failure|insufficient security|protocol version|certificate expired)"/'
    hints: ['{tls_alert,', 'TLS server: In state', 'TLS client: In state', ':Fatal error: ']
    says: 'TLS with RabbitMQ fails: {why}'
    symptom: That client never connects.
    meaning: 'Unknown CA: the client has another CA file, or an intermediate is missing. Bad Record MAC in the handshake of TLS 1.3: mostly the same, or the key of the broker is not that of its certificate. Unexpected message: the client speaks no TLS. Handshake failure or insufficient security: no common version or cipher, or fail_if_no_peer_cert and a client without a certificate. Bad certificate: the name is not in its subjectAltName; new versions of Erlang do not take the CN in its place. Certificate expired: as it says.'
    now:
      - '`openssl s_client -connect HOST:5671 -CAfile CA </dev/null | head -20` from the client'
      - Compare `ssl_ca_file` of the service with `ssl_options.cacertfile`
      - '`openssl x509 -noout -pubkey -in CERT` and `openssl pkey -pubout -in KEY` must print the same'
    prevent: One CA for all; renew before the end.
    source: 'Erlang/OTP: lib/ssl/src/ssl_alert.erl'
    atLeast: 2
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {tls_alert,{bad_record_mac,"TLS server: In state wait_finished at tls_record_1_3.erl:199 generated SERVER ALERT: Fatal - Bad Record MAC\n {record_type_mismatch,21}"}} error during handshake'
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {ssl_upgrade_error,{tls_alert,"unknown ca"}}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> SSL: certify: ssl_connection.erl:484:Fatal error: handshake failure'
      - '2026-11-21 12:03:04.123456+00:00 [notice] <0.341.0> TLS server: In state certify received CLIENT ALERT: Fatal - Unknown CA'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> started TLS (SSL) listener on [::]:5671

  - id: rabbitmq.plain-on-tls
    severity: warning
    layer: messaging
    title: A client speaks without TLS to the TLS port of RabbitMQ
    pattern: /\{unsupported_record_type,(?:65|71)\}|\{ssl_upgrade_error,\s*(?:\{tls_alert,\s*)?"record overflow"/
    hints: ['{unsupported_record_type,', '"record overflow"']
    says: a client without TLS came to a port with TLS
    symptom: 'That client is cut off at once: "Socket closed", "Connection reset".'
    meaning: transport_url names port 5671, and `ssl` is not on. Or a browser asks the web page by http://.
    now:
      - '`ssl = true` in [oslo_messaging_rabbit], with `ssl_ca_file`; or use port 5672'
    prevent: Change port and `ssl` together.
    source: 'RabbitMQ: rabbit_networking.erl; the atoms of ssl in Erlang 27'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0>  - {unsupported_record_type,65}
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> error on AMQP connection <0.9.0>: {ssl_upgrade_error,{tls_alert,"record overflow"}}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {ssl_upgrade_error,timeout}

  - id: rabbitmq.key-unusable
    severity: warning
    layer: messaging
    title: RabbitMQ cannot use its key or certificate
    pattern: /\{ssl_upgrade_error,\s*e(?:key|cert|cacert)file|\{(?:key|cert|cacert)file,\s?\{badmatch,/
    hints: ['file,{badmatch,', ekeyfile, ecertfile, ecacertfile]
    says: RabbitMQ cannot load its key or certificate
    symptom: The TLS port is open, and each handshake hangs or fails.
    meaning: The user rabbitmq may not read the file, it is not PEM, or the key has a password and `ssl_options.password` is not set. The files are read at the first connection only.
    now:
      - '`sudo -u rabbitmq openssl pkey -noout -in KEY`: it must work without a question'
    prevent: Try `openssl s_client -connect HOST:5671` after each change.
    source: https://github.com/rabbitmq/rabbitmq-server/issues/1653; https://github.com/rabbitmq/rabbitmq-server/issues/2685
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: {keyfile,{badmatch,{error,{asn1,{invalid_length,1}}}}}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> error on AMQP connection <0.9.0>: {ssl_upgrade_error,ekeyfile}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {ssl_upgrade_error,closed}

  - id: rabbitmq.tls-options-refused
    severity: critical
    layer: messaging
    title: Erlang refuses the TLS options of RabbitMQ
    pattern: /\{options, ?incompatible, ?(?<what>.{1,80})|\{options, ?\{(?<file>(?:cacert|cert|key)file),|\bno_cert\b.{0,60}(?:certificate|ranch)|ranch_ssl.{0,600}for reason no_cert|ranch_ssl:listen.{0,2000}for reason \{options,$/
    hints:
      - for reason {options,
      - '{options,incompatible'
      - '{options, incompatible'
      - '{options,{cacertfile'
      - '{options,{certfile'
      - '{options,{keyfile'
      - no_cert
    says: 'The TLS options are refused: {what}{file}'
    symptom: The TLS listener does not start, or every connection to it fails.
    meaning: '`fail_if_no_peer_cert = true` needs `verify = verify_peer`, and verify_peer needs a `cacertfile`; newer Erlang enforces both. Or a file is not set or not readable for rabbitmq, or a version is not written as tlsv1.2. The broker may run on without this port.'
    now:
      - Correct `ssl_options.*`; `sudo -u rabbitmq head -c1 FILE` for certificate, key and CA
    prevent: Try TLS on one member after each upgrade of Erlang.
    source: https://github.com/erlang/otp/issues/4279; https://github.com/rabbitmq/rabbitmq-server/issues/10439
    audit: [MQ39]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Failed to start Ranch listener {acceptor,{0,0,0,0,0,0,0,0},5671} in ranch_ssl:listen(#{socket_opts => [{versions,['TLSv1.2']}]}) for reason {options,
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Failed to start Ranch listener for reason {options,incompatible,{verify,verify_none},{fail_if_no_peer_cert,true}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> started TLS (SSL) listener on [::]:5671

  - id: rabbitmq.tls-version-unfit
    severity: warning
    layer: messaging
    title: The TLS versions and ciphers of RabbitMQ do not go together
    pattern: /no_suitable_ciphers|insufficient_crypto_support|no_suitable_signature_algorithm/
    hints: [no_suitable_ciphers, insufficient_crypto_support, no_suitable_signature_algorithm]
    says: the TLS versions and ciphers of RabbitMQ do not go together
    symptom: Clients with TLS are refused.
    meaning: 'The list of ciphers has none for this version or for the type of the key: TLS 1.3 has ciphers of its own, and ECDSA ciphers need an ECDSA key. A key that Erlang cannot read looks the same.'
    now:
      - Remove `ssl_options.ciphers` and try again; `rabbitmq-diagnostics tls_versions` shows what this Erlang has
      - '`sudo -u rabbitmq openssl pkey -noout -in KEYFILE`'
    prevent: Try clients against a broker of the same release.
    source: 'Erlang/OTP 27: ssl; the manual of RabbitMQ: Troubleshooting TLS'
    instead: [rabbitmq.tls-failed]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> TLS server: In state hello at tls_handshake.erl:354 generated SERVER ALERT: Fatal - Insufficient Security - no_suitable_ciphers'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Supported TLS versions: tlsv1.3'

  - id: rabbitmq.certificate-purpose
    severity: warning
    layer: messaging
    title: A certificate is not made for the side that shows it
    pattern: /\{bad_cert,\s?\{?invalid_(?:ext_)?key_usage/
    hints: [invalid_ext_key_usage, invalid_key_usage]
    says: the key usage of a certificate does not fit
    symptom: That client or member never connects.
    meaning: A client needs `clientAuth` in the extended key usage of its certificate, a server `serverAuth`. Members of a cluster are both.
    now:
      - '`openssl x509 -noout -ext keyUsage,extendedKeyUsage -in CERT`; issue it again with what is missing'
    prevent: Both usages in the certificates of members.
    source: https://github.com/rabbitmq/rabbitmq-server/issues/9999
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [notice] <0.812.0>  - {bad_cert,invalid_ext_key_usage}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.812.0> started TLS (SSL) listener on [::]:5671

  - id: rabbitmq.certificate-name
    severity: warning
    layer: messaging
    title: Erlang does not find the name of the peer in its certificate
    pattern: /hostname_check_failed/
    hints: [hostname_check_failed]
    says: Erlang does not find the name of the peer in its certificate
    symptom: A link with TLS (cluster, shovel, LDAP) does not come up.
    meaning: The name or address that is called is not in the subjectAltName. A wildcard counts only with the https match function.
    now:
      - '`openssl x509 -in FILE -noout -ext subjectAltName`; issue it for that name, or set `server_name_indication` to a name that it has'
    prevent: Try clients against a broker of the same release.
    source: 'Erlang/OTP 27: ssl; the manual of RabbitMQ: TLS Support'
    instead: [rabbitmq.tls-failed]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> TLS client: In state wait_cert at ssl_handshake.erl:2140 generated CLIENT ALERT: Fatal - Handshake Failure - {bad_cert,hostname_check_failed}'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> TLS client: handshake done'

  - id: rabbitmq.chain-too-long
    severity: warning
    layer: messaging
    title: A chain of certificates is longer than RabbitMQ allows
    pattern: /max_path_length_reached/
    hints: [max_path_length_reached]
    says: a chain of certificates is longer than RabbitMQ allows
    symptom: Clients with TLS are refused.
    meaning: '`ssl_options.depth` is the number of intermediate CAs that may stand in the chain of the peer.'
    now:
      - Write `ssl_options.depth = 3`, and restart
    prevent: Try clients against a broker of the same release.
    source: 'Erlang/OTP 27: public_key; the manual of RabbitMQ: TLS Support'
    instead: [rabbitmq.tls-failed]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {bad_cert,max_path_length_reached}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> ssl_options.depth = 3

  - id: rabbitmq.unverified-peer
    severity: info
    layer: messaging
    title: Erlang connects by TLS without checking the certificate
    pattern: /Authenticity is not established by certificate path validation/
    hints: [Authenticity is not established by certificate path validation]
    says: Erlang connects by TLS without checking the certificate
    symptom: The link works; with Erlang 26 it will not, until a CA is named.
    meaning: A shovel, federation link or LDAP connection has no `verify` option.
    now:
      - Give it `verify_peer` and a `cacertfile`; in a URI as `?verify=verify_peer&cacertfile=PATH`
    prevent: Try a change on one member first.
    source: 'The manual of RabbitMQ: TLS Support, URI Query Parameters'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Description: "Authenticity is not established by certificate path validation"'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> TLS connection established
