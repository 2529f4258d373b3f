# The Erlang cookie of RabbitMQ and the home directory that holds it.

signatures:
  - id: rabbitmq.cookie
    severity: warning
    layer: messaging
    title: Two nodes, or a node and its tool, do not share the Erlang cookie
    pattern: '/Connection attempt from (?:disallowed )?node ''?(?<peer>[^'' ]+)''?(?: rejected\. Invalid challenge reply)?|Invalid challenge reply|rejected by the (?:remote|local) node\), please check the Erlang cookie/'
    hints: [Connection attempt from, Invalid challenge reply, please check the Erlang cookie]
    says: Erlang cookie of {peer} differs
    symptom: The member does not join.
    meaning: '/var/lib/rabbitmq/.erlang.cookie differs between the members, or was changed while the broker ran: it is read only at the start. If the refused node is called rabbitmqcli-…, it is only a command, which read another cookie from the home of its user.'
    now:
      - '`sha256sum /var/lib/rabbitmq/.erlang.cookie ~/.erlang.cookie` on all; run `rabbitmqctl` with sudo'
      - Stop the odd member, copy the cookie (0400, owner rabbitmq), start it. If `rabbitmqctl` cannot stop it, end its process beam.smp with `kill PID`
    prevent: One secret for all members.
    source: 'Erlang/OTP: lib/kernel/src/dist_util.erl'
    audit: [MQ14]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> Connection attempt from node 'rabbit@ctl3' rejected. Invalid challenge reply.
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> accepting AMQP connection

  - id: rabbitmq.cookie-overridden
    severity: warning
    layer: messaging
    title: The cookie in the environment is not the one in the file
    pattern: /contents do not match RABBITMQ_ERLANG_COOKIE/
    hints: [contents do not match RABBITMQ_ERLANG_COOKIE]
    says: the cookie in the environment is not the one in the file
    symptom: Tools or other members are refused.
    meaning: The volume has a .erlang.cookie of an earlier start, and RABBITMQ_ERLANG_COOKIE has another value.
    now:
      - 'Give all members one cookie: write it into /var/lib/rabbitmq/.erlang.cookie (0400, owner rabbitmq), drop the variable, and restart'
    prevent: Try a change on one member first, and restart it before the others.
    source: 'docker-library/rabbitmq: docker-entrypoint.sh before 3.9'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> warning: /var/lib/rabbitmq/.erlang.cookie contents do not match RABBITMQ_ERLANG_COOKIE'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> cookie hash: abc'

  - id: rabbitmq.cookie-empty
    severity: critical
    layer: messaging
    title: The Erlang cookie is empty or malformed
    pattern: /Too short cookie string|Bad characters in cookie/
    hints: [Too short cookie string, Bad characters in cookie]
    says: the cookie file holds no usable cookie
    symptom: <<rabbitmq.down>>
    meaning: 'Too short: the file is empty, after a full disk or an empty variable of the deployment. Bad characters: it has a second line, or something that is not printable ASCII.'
    now:
      - '`wc /var/lib/rabbitmq/.erlang.cookie`; copy that of another member. A single node: remove the file, and it makes a new one'
      - '`chown rabbitmq: /var/lib/rabbitmq/.erlang.cookie; chmod 400 /var/lib/rabbitmq/.erlang.cookie; systemctl restart rabbitmq-server`'
    prevent: Deploy the cookie with owner and mode before the first start.
    source: 'Erlang/OTP: lib/kernel/src/auth.erl'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> exception error: {"Too short cookie string",'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> cookie hash    : 5d41402abc4b2a76b9719d=='

  - id: rabbitmq.cookie-too-long
    severity: warning
    layer: messaging
    title: A value is too long for Erlang, mostly the cookie
    pattern: /\{failed_to_start_child,\s{0,80}auth,\s{0,80}\{system_limit|^\s{0,200}\[\{erlang,list_to_atom,$/
    hints: ['{system_limit', '[{erlang,list_to_atom,']
    says: a value is too long for Erlang, mostly the cookie
    symptom: This member stays down.
    meaning: An atom has at most 255 characters (system_limit in list_to_atom). Below `auth` at the start, it is the Erlang cookie that is too long and so invalid.
    now:
      - '`wc -c /var/lib/rabbitmq/.erlang.cookie; ls -l /var/lib/rabbitmq/.erlang.cookie`'
      - 'Other members run: copy their cookie, since a node with a new one cannot reach them'
      - Otherwise write a short cookie of letters and digits (`openssl rand -hex 20`), the same on all members, with owner rabbitmq and mode 0400
    prevent: Try a change on one member first, and restart it before the others.
    source: 'Erlang/OTP 27: the module auth; an atom has at most 255 characters'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {failed_to_start_child,auth,{system_limit,[{erlang,list_to_atom,
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> [{erlang,list_to_atom,
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {auth_mechanisms,['PLAIN']}

  - id: rabbitmq.cookie-unreadable
    severity: critical
    layer: messaging
    title: Erlang may not read or create its cookie
    pattern: '/(?:Error when reading|Failed to create cookie file) \\?''?(?<file>[^\s'']{0,200}\.erlang\.cookie)\\?''?: (?<why>\w+)/'
    hints: [.erlang.cookie]
    says: 'Erlang cannot use {file}: {why}'
    symptom: RabbitMQ or its tool does not start.
    meaning: 'Mostly the cookie or its directory belongs to another user: it was copied or mounted as root, or a tool that ran as root, such as the health check of a container, made it before the server did. A path outside /var/lib/rabbitmq means a wrong HOME.'
    now:
      - '`chown rabbitmq: /var/lib/rabbitmq /var/lib/rabbitmq/.erlang.cookie; chmod 400 /var/lib/rabbitmq/.erlang.cookie`, then start it'
      - 'Run the tools with sudo; in a container as the user rabbitmq. erofs and enospc: the disk is read-only or full'
    prevent: Deploy the cookie with its owner and mode.
    source: https://github.com/docker-library/rabbitmq/issues/318, 571 and 695; https://github.com/rabbitmq/rabbitmq-server/issues/1174
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error when reading /var/lib/rabbitmq/.erlang.cookie: eacces'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"Failed to create cookie file ''/var/lib/rabbitmq/.erlang.cookie'': eacces",'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only

  - id: rabbitmq.cookie-mode
    severity: critical
    layer: messaging
    title: The Erlang cookie can be read by others
    pattern: /Cookie file (?<file>\S+) must be accessible by owner only/
    hints: [must be accessible by owner only]
    says: 'Erlang refuses {file}: it is open to others'
    symptom: RabbitMQ or its tool does not start.
    meaning: 'Erlang refuses a cookie that its group or everybody can read, mostly after a copy or a restore. In a container: a directory of Windows or macOS is mounted, which keeps no modes, or `fsGroup` of Kubernetes opens the file at each start.'
    now:
      - '`chown rabbitmq: /var/lib/rabbitmq/.erlang.cookie; chmod 400 /var/lib/rabbitmq/.erlang.cookie`'
      - '`systemctl restart rabbitmq-server`'
    prevent: Copy it with owner and mode; in containers no fsGroup on that volume.
    source: 'Erlang/OTP: lib/kernel/src/auth.erl; https://github.com/rabbitmq/rabbitmq-server/issues/11855'
    audit: [MQ14]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.341.0>     exception exit: "Cookie file /var/lib/rabbitmq/.erlang.cookie must be accessible by owner only"'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Cookie file /var/lib/rabbitmq/.erlang.cookie read

  - id: rabbitmq.no-home
    severity: critical
    layer: messaging
    title: RabbitMQ is started without a home directory
    pattern: '/erlexec: HOME must be set/'
    hints: ['erlexec: HOME must be set']
    says: RabbitMQ was started without HOME
    symptom: It does not start.
    meaning: Erlang looks for its cookie in HOME; a unit or agent of one’s own does not set it.
    now:
      - '`Environment=HOME=/var/lib/rabbitmq` in the unit; or the unit of the package'
    prevent: The unit of the package.
    source: 'Erlang: erts/etc/common/erlexec.c'
    matches:
      - '2026-11-21T12:03:04.123456789Z erlexec: HOME must be set'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z HOME=/var/lib/rabbitmq
