# The management interface and HTTP API of RabbitMQ.

signatures:
  - id: rabbitmq.web-port-closed
    severity: warning
    layer: messaging
    title: Nothing answers on the port of RabbitMQ's web page
    pattern: '/(?:[Ff]ailed (?:to )?connect to \S{1,80}?(?: port |:)|connect to \S{1,80} port )[15]5672\b.{0,60}(?:refused|Could(?:n''t| not) connect)|\*\*\* Could not connect: /'
    hints: [port 15672, port 55672, ':15672; ', '*** Could not connect: ']
    says: nothing answers on the port of RabbitMQ's web page
    symptom: The web page and rabbitmqadmin do not work.
    meaning: The management plugin is not enabled, the broker is stopped or still starting, or a firewall rejects the port. In Docker only tags with -management have the plugin, and the port must be published (`-p 15672:15672`). The port is 15672 from 3.0 on, and 55672 before.
    now:
      - '`rabbitmq-plugins enable rabbitmq_management`; `rabbitmq-diagnostics listeners`; releases before 3.4 need a restart'
      - 'It answers on the broker itself and not from outside: open TCP 15672 in the firewall, and look at `management.tcp.ip`'
    prevent: Try a change on one member first.
    source: 'The manual of RabbitMQ: Management Plugin; rabbitmqadmin'
    instead: [system.connection-refused]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> curl: (7) Failed to connect to localhost port 15672: Connection refused'
    nearMisses:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Management plugin: HTTP (non-TLS) listener started on port 15672'

  - id: rabbitmq.web-page-stale
    severity: warning
    layer: messaging
    title: The browser has parts of an older web page of RabbitMQ
    pattern: '/There is no template at js\/tmpl\/|ReferenceError: disable_stats is not defined/'
    hints: [no template at js/tmpl, disable_stats is not defined]
    says: the browser has parts of an older web page of RabbitMQ
    symptom: The page is empty or shows an error.
    meaning: After an upgrade the browser or a proxy keeps old scripts, or a load balancer mixes members of two releases. Behind a proxy with a path, the slash at its end may be missing.
    now:
      - Reload without the cache, and clear the storage of this site; try one member directly on port 15672
    prevent: Try a change on one member first.
    source: 'rabbitmq-management 3.6: ejs.js; the manual of RabbitMQ: Upgrades'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> undefined: There is no template at js/tmpl/login.ejs undefined'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> GET /js/tmpl/login.ejs 200

  - id: rabbitmq.management-refuses
    severity: warning
    layer: messaging
    title: The management interface of RabbitMQ refuses a log-in
    pattern: '/\*\*\* Access refused: \/|HTTP access denied: user ''(?<user>[^'']{0,80})'' - invalid credentials/'
    hints: ['*** Access refused: ', HTTP access denied]
    says: the management interface refuses the account {user}
    symptom: rabbitmqadmin, the web page or a monitor gets no answer. Services are not affected.
    meaning: The password is wrong, the account is missing or has no tag. rabbitmqadmin logs in as guest unless told otherwise, and guest works from localhost only.
    now:
      - '`rabbitmqctl list_users`; `rabbitmqctl set_user_tags USER administrator`; give rabbitmqadmin `-u USER -p PASSWORD`'
    prevent: An account of its own for each monitor.
    source: 'RabbitMQ 3.12: bin/rabbitmqadmin'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: *** Access refused: /api/overview'
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> HTTP access denied: user 'watch' - invalid credentials"
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> PLAIN login refused: user 'nova' - invalid credentials"

  - id: rabbitmq.api-log-in
    severity: warning
    layer: messaging
    title: The web page or API of RabbitMQ refuses a log-in
    pattern: '/"error": ?"not_authori[sz]ed", ?"reason": ?"(?<why>Login failed|Not_Authorized|Not (?:management|administrator|monitor) user|User can only log in via localhost|User not authorised to access (?:virtual host|object))/'
    hints: ['"not_authorised"', '"not_authorized"']
    says: the API of RabbitMQ answers "{why}"
    symptom: The request is refused.
    meaning: guest may log in from localhost only. Any other user needs the right password, the tag management or administrator, and permissions in the virtual host. With default_user or imported definitions no guest is made, and RABBITMQ_DEFAULT_USER counts only while the volume is empty.
    now:
      - '`rabbitmqctl add_user NAME PASSWORD; rabbitmqctl set_user_tags NAME administrator; rabbitmqctl set_permissions -p / NAME ".*" ".*" ".*"`'
      - 'The user exists: `rabbitmqctl authenticate_user NAME PASSWORD; rabbitmqctl list_users`'
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.1: rabbit_web_dispatch_access_control.erl'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"error":"not_authorised","reason":"Not management user"}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"error":"bad_request","reason":"not_json"}

  - id: rabbitmq.no-management-tag
    severity: warning
    layer: messaging
    title: An account may not use the management API
    pattern: "/HTTP access denied: user '(?<user>[^']+)' - Not (?:management|administrator|monitor) user|^Not management user/"
    hints: [Not management user, Not administrator user, Not monitor user]
    says: '{user} has no tag for the management API'
    symptom: The web page or the monitoring gets 401 although the password is right.
    meaning: The account has no tag, or too low a one. Permissions on a vhost do not count here.
    now:
      - '`rabbitmqctl list_users`'
      - '`rabbitmqctl set_user_tags USER monitoring`, or `administrator`; it replaces the tags that the account has'
    prevent: An account of its own for monitoring.
    source: 'RabbitMQ: deps/rabbitmq_web_dispatch/src/rabbit_web_dispatch_access_control.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Not management user'
      - "2026-11-21 12:03:04.123456+00:00 [warning] <0.341.0> HTTP access denied: user 'openstack' - Not management user"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Successfully set user tags for user 'monitor' to [monitoring]

  - id: rabbitmq.guest-on-web-page
    severity: warning
    layer: messaging
    title: The management interface refuses guest from another host
    pattern: "/HTTP access denied: user '[^']{1,60}' - User can only log in via localhost|^User can only log in via localhost/"
    hints: [can only log in via localhost]
    says: the management interface lets this user in from its own host only
    symptom: This log-in fails; RabbitMQ runs.
    meaning: Since RabbitMQ 3.3 guest, and whoever else is in `loopback_users`, is for the host itself. `loopback_users = none` in rabbitmq.conf lifts it for all.
    now:
      - '`rabbitmqctl add_user NAME; rabbitmqctl set_user_tags NAME administrator`'
      - '`rabbitmqctl set_permissions -p / NAME ".*" ".*" ".*"`'
    prevent: Make an administrator of your own, and delete guest.
    source: 'meilihao/tour_book: develop/rabbitmq.md'
    matches:
      - 2026-11-21T12:03:04.123456789Z User can only log in via localhost
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> HTTP access denied: user 'guest' - User can only log in via localhost"
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> PLAIN login refused: user 'guest' can only connect via localhost"

  - id: rabbitmq.web-user-lacks-vhost
    severity: warning
    layer: messaging
    title: A user of the management interface has no rights in a virtual host
    pattern: "/HTTP access denied: user '(?<user>[^']{1,80})' - User not authorised to access virtual host/"
    hints: [User not authorised to access virtual host]
    says: '{user} may not see this virtual host'
    symptom: This request fails; RabbitMQ runs.
    meaning: A tag lets a user into the interface. Each virtual host needs permissions besides.
    now:
      - '`rabbitmqctl list_user_permissions USER`; `rabbitmqctl set_permissions -p VHOST USER ".*" ".*" ".*"`'
    prevent: Give permissions when a virtual host is made.
    source: 'Netcracker/qubership-rabbitmq: docs/public/audit.md'
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> HTTP access denied: user 'test' - User not authorised to access virtual host"
    nearMisses:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> HTTP access denied: user 'test' - invalid credentials"

  - id: rabbitmq.api-not-found
    severity: warning
    layer: messaging
    title: The API of RabbitMQ does not know the path
    pattern: '/"error": ?"Object Not Found"|\*\*\* Not found: \/api\/|"reason": ?"vhost_or_user_not_found/'
    hints: ['"Object Not Found"', '*** Not found: /api/', vhost_or_user_not_found]
    says: the API of RabbitMQ does not know the path
    symptom: The request is refused.
    meaning: The virtual host `/` must be written %2F, and a proxy in front must not decode that. Or the virtual host, user or queue does not exist, or `management.path_prefix` is missing in the URL.
    now:
      - Write `/api/queues/%2F/NAME`; `rabbitmqctl list_vhosts`
      - 'nginx: `proxy_pass` without a path behind the port. Apache: `AllowEncodedSlashes NoDecode` and `nocanon`'
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.0, run; the manual: Management Plugin, Using a Reverse Proxy'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"error":"Object Not Found","reason":"Not Found"}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"status":"ok"}

  - id: rabbitmq.api-body-wrong
    severity: warning
    layer: messaging
    title: The API of RabbitMQ cannot use the body of a request
    pattern: '/"error": ?"bad_request", ?"reason": ?"(?<why>not_json|tags_not_present|\[\{key_missing,\w{1,30})/'
    hints: [not_json", tags_not_present, '{key_missing,']
    says: the API of RabbitMQ answers {why}
    symptom: The request is refused.
    meaning: 'not_json: the shell ate the double quotes, or a comma is wrong. Otherwise a key is missing: a user needs `tags` (it may be ""), permissions need configure, write and read.'
    now:
      - Put the JSON into a file and send it with `curl -H content-type:application/json -d @FILE`
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: RabbitMQ 4.0, run
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"error":"bad_request","reason":"[{key_missing,configure},{key_missing,write}]"}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {"error":"bad_request","reason":"other"}

  - id: rabbitmq.statistics-off
    severity: info
    layer: messaging
    title: The management interface of RabbitMQ collects no statistics
    pattern: /Stats in management UI are disabled on this node/
    hints: [Stats in management UI are disabled]
    says: statistics are switched off
    symptom: Pages of channels and rates are empty, and monitors get status 400.
    meaning: '`management_agent.disable_metrics_collector` or `management.disable_stats` is true, as in some container images.'
    now:
      - '`grep -r disable_ /etc/rabbitmq`: set it to false and restart, or read the numbers from the Prometheus plugin'
    prevent: Monitor by Prometheus.
    source: 'RabbitMQ 3.12: rabbitmq_management'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: {"error":"bad_request","reason":"Stats in management UI are disabled on this node"}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Statistics database started.

  - id: rabbitmq.statistics-behind
    severity: warning
    layer: messaging
    title: The statistics of the web page cannot keep up
    pattern: /management statistics database currently has a queue of|Statistics database could not be contacted/
    hints:
      - management statistics database currently has a queue of
      - Statistics database could not be contacted
    says: the statistics of the web page cannot keep up
    symptom: The page is slow or empty, and one member uses more and more memory.
    meaning: Before 3.6.7 one node takes the statistics of all connections, channels and queues.
    now:
      - Raise `collect_statistics_interval` to 30000, and set `rates_mode` to none
      - "`rabbitmqctl eval 'application:stop(rabbitmq_management), application:start(rabbitmq_management).'` on that node throws the statistics away, and no messages"
    prevent: Upgrade RabbitMQ.
    source: 'rabbitmq-management 3.6: overview.ejs; the manual: Management Plugin'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> The management statistics database currently has a queue of 200000 events to process
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Statistics database started.

  - id: rabbitmq.node-without-statistics
    severity: info
    layer: messaging
    title: The web page has no numbers of a member
    pattern: /Node statistics not available/
    hints: [Node statistics not available]
    says: the web page has no numbers of a member
    symptom: The member is yellow in the overview, though it works.
    meaning: The agent of the management plugin is not enabled on that member.
    now:
      - 'There: `rabbitmq-plugins enable rabbitmq_management` (or rabbitmq_management_agent)'
    prevent: Keep enabled_plugins the same on all members.
    source: 'The manual of RabbitMQ: Management Plugin, Clustering'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> rabbit@ctl2 Node statistics not available
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Node statistics updated

  - id: rabbitmq.retention-incomplete
    severity: critical
    layer: messaging
    title: A retention policy of the management plugin is missing
    pattern: /missing_sample_retention_policies/
    hints: [missing_sample_retention_policies]
    says: a retention policy of the management plugin is missing
    symptom: This member stays down.
    meaning: Setting one of `management.sample_retention_policies` replaces all three. The one that is left out or commented out (global, basic or detailed) is empty, and the agent of the plugin stops.
    now:
      - Define all of global, basic and detailed in rabbitmq.conf, such as `management.sample_retention_policies.detailed.10 = 5`; or remove all these lines
    prevent: Try a change on one member first, and restart it before the others.
    source: 'RabbitMQ 4.1: rabbit_mgmt_metrics_collector.erl, rabbitmq_management.schema'
    instead: [rabbitmq.boot-failed]
    audit: [MQ54]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {failed_to_start_child,queue_metrics_metrics_collector,{bad_return_value,missing_sample_retention_policies}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {sample_retention_policies,[{global,[{605,5}]}]}
