# Policies, imported definitions, shovels and federation of RabbitMQ.

signatures:
  - id: rabbitmq.policy-no-json
    severity: warning
    layer: messaging
    title: The definition of a policy is no JSON
    pattern: '/Could not parse JSON document: |^Error: JSON decoding error|\{failed_to_decode_json,|^Failed to deserialise input \(format: JSON\)/'
    hints:
      - Could not parse JSON document
      - JSON decoding error
      - failed_to_decode_json
      - Failed to deserialise input
    says: RabbitMQ cannot read the JSON that it was given
    symptom: The policy is not set.
    meaning: The shell, ssh or a playbook took the double quotes away, or they are the curly quotes of a web page.
    now:
      - destructive: <<risk.messages>>
        do: 'Single quotes outside, plain double quotes inside: `rabbitmqctl set_policy NAME ''^PREFIX'' ''{"expires":600000}''`. Put your own keys there: this one deletes unused queues with their messages. A queue follows one policy only, so a new one can displace another'
    prevent: Keep policies in a file of definitions.
    source: RabbitMQ 4.0, run
    matches:
      - '2026-11-21T12:03:04.123456789Z Failed to deserialise input (format: JSON) (error: {:unexpected_end, 11})'
      - 'Nov 21 12:03:04 ctl2 sh[812]: Could not parse JSON document: {error,'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Setting policy "ttl" for pattern "^" to "{}" with priority "0" for vhost "/" ...'

  - id: rabbitmq.policy-refused
    severity: warning
    layer: messaging
    title: RabbitMQ does not know the keys of a policy
    pattern: /are not recognised policy settings/
    hints: [not recognised policy settings]
    says: a policy has keys that this release does not know
    symptom: The deployment stops at set_policy or at the import of definitions.
    meaning: 'ha-mode and its relatives: mirrored classic queues were removed in 4.0. queue-type: no policy sets the type of a queue; the client or the default of the virtual host does. Else a key is misspelt or belongs to a plugin that is off.'
    now:
      - '`rabbitmqctl version`'
      - 'From 4.0 on: take the ha- keys out, and set `rabbit_quorum_queue = true` in [oslo_messaging_rabbit]. The old queues must be deleted for that, with the messages in them'
    prevent: Move to quorum queues before RabbitMQ 4.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_policy.erl'
    matches:
      - 2026-11-21T12:03:04.123456789Z [{<<"ha-mode">>,<<"all">>}] are not recognised policy settings
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Setting policy "ha-all" for pattern "^" to "{"ha-mode":"all"}" with priority "0" for vhost "/" ...

  - id: rabbitmq.policy-value-wrong
    severity: warning
    layer: messaging
    title: A value in a policy of RabbitMQ is refused
    pattern: /is not a valid (?:message TTL|queue expiry|maximum length|overflow value|dead letter (?:exchange|routing key)|delivery limit|ha-mode value)|ha-mode=\\{0,2}"(?:exactly|nodes)\\{0,2}" (?:takes|list)|ha-mode must be specified to specify|^no policy provided|^apply-to '[^']{0,40}' unrecognised|^Unrecognised terms \[.{1,200} in limits/
    hints:
      - is not a valid message TTL
      - is not a valid queue expiry
      - is not a valid maximum length
      - is not a valid overflow
      - is not a valid dead letter
      - is not a valid delivery limit
      - is not a valid ha-mode
      - ha-mode=
      - ha-mode must be specified
      - no policy provided
      - "' unrecognised; should be"
      - Unrecognised terms [
    says: a value in a policy of RabbitMQ is refused
    symptom: The request is refused.
    meaning: 'Mostly a number is given as a string: in the web page the type beside the value is String by default. `ha-mode: exactly` needs a number in ha-params, and `all` takes none. --apply-to takes the plural, such as queues. The limits of a virtual host are max-connections and max-queues.'
    now:
      - destructive: <<risk.messages>>
        do: 'Write numbers without quotes: `rabbitmqctl set_policy NAME ''^PREFIX'' ''{"message-ttl":600000}''`. Put your own keys there: this one drops messages after ten minutes'
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.0, run; 3.8: rabbit_policies.erl, rabbit_mirror_queue_misc.erl'
    matches:
      - "2026-11-21T12:03:04.123456789Z apply-to 'queue' unrecognised; should be one of: 'queues', 'classic_queues',  'quorum_queues', 'streams', 'exchanges', or 'all'"
      - 2026-11-21T12:03:04.123456789Z Unrecognised terms [{<<"max-conn">>,1}] in limits
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> <<"5">> is not a valid message TTL
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Setting policy "ttl" for pattern "^notifications"

  - id: rabbitmq.definitions-no-json
    severity: critical
    layer: messaging
    title: The file of definitions is no JSON
    pattern: '/Error during startup: \{error,not_json\}/'
    hints: ['{error,not_json}']
    says: RabbitMQ cannot read its definitions
    symptom: This member stays down.
    meaning: The file of `load_definitions` is empty or has a slip, often a comma before a bracket. Releases before 3.11 took such commas, or passed over the file.
    now:
      - '`python3 -m json.tool FILE >/dev/null` names the line'
    prevent: Check the file before it is deployed.
    source: https://github.com/rabbitmq/rabbitmq-server/pull/6418; https://github.com/rabbitmq/rabbitmq-server/issues/2610
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Error during startup: {error,not_json}'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Applying definitions from file at '/etc/rabbitmq/definitions.json'

  - id: rabbitmq.definitions-refused
    severity: warning
    layer: messaging
    title: RabbitMQ cannot import its definitions
    pattern: '/Please create virtual host \S{1,80} prior to importing definitions|failed_to_import_definitions|\{:?no_such_user, ?(?:<<)?\\?"(?<user>[^"\\]{1,60})|Error during startup: \{error,<<"tags_not_present"/'
    hints:
      - prior to importing definitions
      - failed_to_import_definitions
      - no_such_user
      - '{error,<<"tags_not_present"'
    says: RabbitMQ misses a virtual host, an account or its tags ({user})
    symptom: The import or the command fails; at a start, the node stays down.
    meaning: Permissions, policies or queues name a virtual host or an account that does not exist. A node that imports definitions makes neither `/` nor the default user by itself. Each user needs "tags", if only an empty one. At the start, a failed import stops the node.
    now:
      - Add them to `vhosts` and `users` of the file, or run `rabbitmqctl add_vhost` and `add_user` first
    prevent: Start from `rabbitmqctl export_definitions`.
    source: 'RabbitMQ: rabbit_definitions.erl; https://github.com/docker-library/rabbitmq/issues/365'
    audit: [MQ34]
    matches:
      - '2026-11-21T12:03:04.123456789Z Error during startup: {error,<<"tags_not_present">>}'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {error,<<"Please create virtual host \"/\" prior to importing definitions.">>}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.231.0> Importing concurrently 2 users...

  - id: rabbitmq.definitions-of-one-vhost
    severity: warning
    layer: messaging
    title: Definitions of one virtual host are imported as those of a whole broker
    pattern: /are missing the virtual host field|invalid_definitions_file|with an unset virtual host field/
    hints:
      - are missing the virtual host field
      - invalid_definitions_file
      - with an unset virtual host field
    says: definitions of one virtual host are imported as those of a whole broker
    symptom: Nothing is imported; at the start the member stays down.
    meaning: An export of one virtual host has no `vhost` in its queues, exchanges and bindings. The same error comes for a file that is no valid JSON.
    now:
      - 'Export all: `rabbitmqctl export_definitions FILE`. Or add `"vhost"` to each entry, or send the file to /api/definitions/VHOST'
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: RabbitMQ 4.0, run
    instead: [rabbitmq.boot-failed]
    audit: [MQ60]
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Definitions import: some queues, exchanges or bindings in the definition file are missing the virtual host field.'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Importing concurrently 3 queues...

  - id: rabbitmq.parameter-without-plugin
    severity: warning
    layer: messaging
    title: A shovel or upstream is defined, and its plugin is off
    pattern: /component (?<what>shovel|federation-upstream(?:-set)?) not found/
    hints: [component shovel not found, component federation-upstream]
    says: a shovel or upstream is defined, and its plugin is off
    symptom: The request is refused.
    meaning: Parameters of this kind exist only with their plugin, also when definitions are imported.
    now:
      - '`rabbitmq-plugins enable rabbitmq_shovel` or `rabbitmq_federation`, on every member'
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: RabbitMQ 4.0, run
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> component federation-upstream not found
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Setting runtime parameter "a" for component "shovel"

  - id: rabbitmq.link-uri-wrong
    severity: warning
    layer: messaging
    title: The URI of a shovel or upstream is not one
    pattern: '/not a valid URI: \{|\{unable_to_parse_uri,|\{unexpected_uri_scheme,/'
    hints: ['not a valid URI: {', unable_to_parse_uri, unexpected_uri_scheme]
    says: the URI of a shovel or upstream is not one
    symptom: The request is refused.
    meaning: 'It lacks amqp://, or its password has @, /, # or : in it.'
    now:
      - Write `amqp://USER:PASSWORD@HOST:5672/VHOST`, with such signs as %40, %2F, %23 and %3A, and the virtual host / as %2F
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: RabbitMQ 4.0, run
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> "mq1:5672" not a valid URI: {{unexpected_uri_scheme,"mq1"},'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Shovel 'a' connected

  - id: rabbitmq.link-down
    severity: warning
    layer: messaging
    title: A shovel or federation link does not get to its other broker
    pattern: "/Shovel '[^']{1,100}'(?: in vhost '[^']{0,80}')? (?:failed to connect|has no more URIs|could not connect to)|Federation (?:exchange|queue) '[^']{0,200}' in vhost '[^']{0,80}' did not connect/"
    hints:
      - failed to connect (URI
      - has no more URIs to try
      - could not connect to source
      - could not connect to destination
      - did not connect to
    says: a shovel or federation link does not get to its other broker
    symptom: Messages stay where they are.
    meaning: 'The reason stands behind it. not_allowed: the virtual host is wrong; a URI that ends in / names the empty one, and the default is %2F. ACCESS_REFUSED: wrong password, or guest, which a URI without a user means and which may not come from another host.'
    now:
      - '`rabbitmqctl shovel_status` or `rabbitmqctl federation_status`; the log of the other broker at this second'
      - 'econnrefused or a time-out: `nc -vz HOST 5672` from this member'
    prevent: Keep users, policies and parameters in a file of definitions that is tested.
    source: 'RabbitMQ 4.0, run; 4.1: rabbit_federation_link_util.erl'
    instead: [rabbitmq.access-refused]
    matches:
      - "2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Shovel 's' failed to connect (URI: amqp://mq2): access to target virtual host is not allowed"
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Federation exchange 'a' in vhost '/' connected to exchange 'a' in vhost '/' on amqp://mq2
