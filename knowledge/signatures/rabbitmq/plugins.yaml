# Finding and enabling plugins of RabbitMQ.

signatures:
  - id: rabbitmq.plugins-file
    severity: critical
    layer: messaging
    title: The list of enabled plugins cannot be read or written
    pattern: /malformed_enabled_plugins_file|failed_to_update_enabled_plugins_file|cannot_read_enabled_plugins_file/
    hints: [malformed_enabled_plugins_file, failed_to_update_enabled_plugins_file, _enabled_plugins_file]
    says: enabled_plugins cannot be used
    symptom: RabbitMQ does not start, or rabbitmq-plugins fails.
    meaning: rabbitmq-plugins ran as root with a strict umask, so that rabbitmq may not read the file; it is mounted read-only; or it was written without its final dot.
    now:
      - '`ls -l /etc/rabbitmq/enabled_plugins; cat /etc/rabbitmq/enabled_plugins`: the form is `[rabbitmq_management].`'
      - '`chmod 644 /etc/rabbitmq/enabled_plugins; systemctl restart rabbitmq-server`'
      - 'From `rabbitmq-plugins`: run it with `sudo`. In Kubernetes a ConfigMap is read-only: list the plugins there'
    prevent: Run rabbitmq-plugins with umask 022.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_plugins.erl, deps/rabbitmq_cli/lib/rabbitmq/cli/plugins/error_output.ex'
    matches:
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error during startup: {error,malformed_enabled_plugins_file}'
      - '2026-11-21 12:03:04.123456+00:00 [error] <0.1.0> Error during startup: {error,failed_to_update_enabled_plugins_file}'
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.341.0> {error,{cannot_read_enabled_plugins_file,"/etc/rabbitmq/enabled_plugins",eacces}}
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z Could not update enabled plugins file at /etc/rabbitmq/enabled_plugins: the file does not exist or permission was denied (EACCES)'
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Server startup complete; 3 plugins started.

  - id: rabbitmq.plugins-file-unwritable
    severity: warning
    layer: messaging
    title: The list of enabled plugins cannot be written
    pattern: '/cannot_write_enabled_plugins_file|Could not update enabled plugins file at \S{1,200}: the file/'
    hints: [cannot_write_enabled_plugins_file, not update enabled plugins file]
    says: enabled_plugins cannot be written
    symptom: The plugin is not enabled or disabled.
    meaning: rabbitmq-plugins ran without sudo, /etc/rabbitmq does not exist (enoent), or the file is mounted read-only, as a ConfigMap of Kubernetes is.
    now:
      - '`sudo mkdir -p /etc/rabbitmq; sudo rabbitmq-plugins enable PLUGIN`'
      - 'A file that is mounted: list the plugins in its source, as `[rabbitmq_management].`'
    prevent: Deploy enabled_plugins as a file.
    source: 'RabbitMQ: deps/rabbitmq_cli/lib/rabbitmq/cli/plugins/error_output.ex'
    matches:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Error: {cannot_write_enabled_plugins_file,"/etc/rabbitmq/enabled_plugins",eacces}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 rabbitmq-server[812]: Error: {cannot_read_enabled_plugins_file,"/etc/rabbitmq/enabled_plugins",eacces}'

  - id: rabbitmq.tool-misses-plugins-file
    severity: warning
    layer: messaging
    title: rabbitmq-plugins cannot read the list of enabled plugins
    pattern: '/Could not read enabled plugins file at \S{1,200}: the file|^(?:Error: ?)?\{:cannot_read_enabled_plugins_file,/'
    hints: [read enabled plugins file at, :cannot_read_enabled_plugins_file]
    instead: [rabbitmq.plugins-file]
    says: the tool cannot read enabled_plugins
    symptom: The command fails. If the user rabbitmq may not read the file either, the next start does.
    meaning: The command was run without sudo, or the file was written as root with a strict umask, or its directory is missing.
    now:
      - '`ls -l /etc/rabbitmq/enabled_plugins`; `chmod 644` on it, and repeat as root'
    prevent: Run rabbitmq-plugins with `umask 0022`.
    source: 'meilihao/tour_book: develop/rabbitmq.md; rabbitmq-server: deps/rabbitmq_cli'
    matches:
      - '2026-11-21T12:03:04.123456789Z Could not read enabled plugins file at /etc/rabbitmq/enabled_plugins: the file does not exist (ENOENT)'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {cannot_read_enabled_plugins_file,"/etc/rabbitmq/enabled_plugins",eacces}

  - id: rabbitmq.no-plugins-directory
    severity: warning
    layer: messaging
    title: rabbitmq-plugins does not find the directory of plugins
    pattern: '/^Error: :?(?:plugins_dir_does_not_exist|no_plugins_dir)/'
    hints: [plugins_dir_does_not_exist, no_plugins_dir]
    says: rabbitmq-plugins does not find the directory of plugins
    symptom: Nothing was changed.
    meaning: PLUGINS_DIR names a directory that is gone, as that of an older release. On Debian /usr/sbin/rabbitmq-plugins sets it, and the program in /usr/lib/rabbitmq/bin does not.
    now:
      - '`grep PLUGINS_DIR /etc/rabbitmq/rabbitmq-env.conf; ls -d /usr/lib/rabbitmq/lib/*/plugins`'
      - Call /usr/sbin/rabbitmq-plugins
    prevent: Have no release number in PLUGINS_DIR.
    source: 'rabbitmq-server: deps/rabbitmq_cli; seen with RabbitMQ 4.0.5'
    matches:
      - '2026-11-21T12:03:04.123456789Z Error: :plugins_dir_does_not_exist'
    nearMisses:
      - 2026-11-21T12:03:04.123456789Z Plugin configuration unchanged.

  - id: rabbitmq.plugin-unknown
    severity: warning
    layer: messaging
    title: rabbitmq-plugins does not find a plugin, or edits another file
    pattern: /plugins_not_found,\s*\[:?(?<name>\w+)|The following plugins (?:were not|could not be) found|enabled_plugins_mismatch/
    hints: [plugins_not_found, 'The following plugins ', enabled_plugins_mismatch]
    says: rabbitmq-plugins refuses {name}
    symptom: The plugin is not switched on.
    meaning: 'The plugin is misspelt, gone from this release, or not in the directory of plugins. A mismatch: tool and server have different environments, or come from two installations.'
    now:
      - '`rabbitmq-plugins list; rabbitmq-plugins directories -s`, run with sudo'
    prevent: Keep paths in rabbitmq-env.conf, which both read.
    source: 'RabbitMQ: plugins_helpers.ex, rabbit_plugins.erl'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error: {:plugins_not_found, [:rabbitmq_managment]}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: The following plugins have been enabled:'

  - id: rabbitmq.plugins-changed-offline
    severity: info
    layer: messaging
    title: Plugins were changed in the file, not in the running broker
    pattern: /Offline change; changes will take effect at broker restart|Plugin configuration has changed\. Restart RabbitMQ/
    hints:
      - Offline change; changes will take effect at broker restart
      - Plugin configuration has changed. Restart RabbitMQ
    says: plugins were changed in the file, not in the running broker
    symptom: The web page does not answer yet.
    meaning: 'The tool did not reach the broker: it is stopped, or has another cookie or name. Releases before 3.4 always need a restart.'
    now:
      - Restart the broker; then `rabbitmq-plugins list -e` and `ss -ltn | grep 15672`
    prevent: Run the tool as root while the broker runs.
    source: 'RabbitMQ 2.8: rabbit_plugins.erl; 4.1: the plugins commands'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Offline change; changes will take effect at broker restart.
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> started 3 plugins.

  - id: rabbitmq.plugin-unfit
    severity: warning
    layer: messaging
    title: A plugin does not fit this RabbitMQ, or is not there
    pattern: '/Plugin doesn''t support current server version|Problem reading some plugins: |unknown exchange type ''(?<type>[^'']{1,60})''|\{plugin_module_unloadable,|\{could_not_start,rabbitmq_\w{1,60},\{undef,/'
    hints:
      - plugin_module_unloadable
      - '{could_not_start,rabbitmq_'
      - support current server version
      - Problem reading some plugins
      - unknown exchange type
    says: a plugin of RabbitMQ is not loaded ({type})
    symptom: What needs the plugin fails.
    meaning: It was added by hand and is for another release, its download is broken or unreadable, or it is not enabled on this member.
    now:
      - '`rabbitmq-plugins list` on each member; fetch the build for this release, or `rabbitmq-plugins disable NAME`'
    prevent: Upgrade added plugins together with the broker.
    source: 'RabbitMQ 3.7 and 3.12: rabbit_plugins.erl, rabbit_exchange.erl'
    matches:
      - 2026-11-21T12:03:04.123456789Z {plugin_module_unloadable,"extra",{error,on_load_failure}}
      - 2026-11-21T12:03:04.123456789Z {could_not_start,rabbitmq_management,{undef,[{extra,setup,[],[]}]}}
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> COMMAND_INVALID - unknown exchange type 'x-delayed-message'
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> Server startup complete; 3 plugins started.

  - id: rabbitmq.plugin-of-another-erlang
    severity: warning
    layer: messaging
    title: A plugin was built with an Erlang that does not fit
    pattern: /plugin_built_with_incompatible_erlang,\s{0,20}"?(?<plugin>\w{0,60})/
    hints: [plugin_built_with_incompatible_erlang]
    says: the plugin {plugin} was built with another Erlang
    symptom: The plugin is not loaded. While it is enabled, the next start of RabbitMQ fails.
    meaning: Mostly the Erlang of this host is older than that with which the plugin was built.
    now:
      - Upgrade Erlang, or take the build of the plugin for this release
      - 'Until then: `rabbitmq-plugins disable --offline NAME`'
    prevent: Upgrade RabbitMQ, Erlang and plugins of others together.
    source: 'RabbitMQ: rabbit_plugins.erl'
    matches:
      - 'Nov 21 12:03:04 ctl1 sh[812]: Error: {plugin_built_with_incompatible_erlang,"x"}'
    nearMisses:
      - 'Nov 21 12:03:04 ctl1 sh[812]: Error: {plugins_not_found,[x]}'

  - id: rabbitmq.plugins-missing
    severity: critical
    layer: messaging
    title: RabbitMQ misses what an enabled plugin needs
    pattern: /\{:?missing_dependencies,\s*\[(?<what>[^\]]*)\]/
    hints: [missing_dependencies]
    programs: /rabbit/i
    says: a plugin of RabbitMQ needs {what}, which is missing
    symptom: <<rabbitmq.member-down>>
    meaning: /etc/rabbitmq/enabled_plugins names a plugin that this release or this Erlang does not bring.
    now:
      - '`rabbitmq-plugins list -e`'
      - Install the Erlang package it names, or `rabbitmq-plugins disable --offline NAME`
    prevent: The same packages on all members.
    source: 'RabbitMQ: deps/rabbit/src/rabbit_plugins.erl; https://github.com/rabbitmq/rabbitmq-server/issues/315'
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {:error, {:missing_dependencies, [:eldap], [:rabbitmq_auth_backend_ldap]}}
      - 2021-11-21 12:03:04.123 [error] <0.341.0> {error,{missing_dependencies,[eldap,xmerl],[rabbitmq_auth_backend_ldap]}}
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [info] <0.341.0> Server startup complete; 4 plugins started.

  - id: rabbitmq.backend-without-plugin
    severity: critical
    layer: messaging
    title: A setting of RabbitMQ names a plugin that is not enabled
    pattern: /\{undef,\s{0,80}\[\{(?<module>rabbit_(?:peer_discovery|auth_backend)_\w{2,20}),|(?<other>rabbit_peer_discovery_\w{2,20}):(?:init|list_nodes|supports_registration)\/0$/
    hints:
      - '{rabbit_peer_discovery_'
      - '{rabbit_auth_backend_'
      - :list_nodes/0
      - :supports_registration/0
      - :init/0
    says: RabbitMQ lacks the module {module}{other}
    symptom: The member does not start, or nobody can log in.
    meaning: '`cluster_formation.peer_discovery_backend` or `auth_backends` names a module that only a plugin brings (undef). The plugin is not in enabled_plugins, or the name is misspelt.'
    now:
      - '`rabbitmq-plugins enable --offline rabbitmq_peer_discovery_k8s` (or rabbitmq_auth_backend_ldap, as the setting has it), then start the member'
    prevent: Try a change on one member first, and restart it before the others.
    source: 'The manual of RabbitMQ: Cluster Formation, LDAP Support'
    instead: [rabbitmq.boot-failed]
    matches:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {undef,[{rabbit_peer_discovery_k8s,init,[],[]},
    nearMisses:
      - 2026-11-21 12:03:04.123456+00:00 [error] <0.231.0> {peer_discovery_backend,rabbit_peer_discovery_k8s}
