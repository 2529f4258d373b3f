# heat-engine, its accounts, limits and resource types.

signatures:
  - id: heat.no-engine
    severity: critical
    layer: service
    title: No heat-engine answers
    pattern: /All heat engines are down/
    hints: [All heat engines are down]
    says: no heat-engine is up
    symptom: Stack commands hang, then fail.
    meaning: heat-engine is stopped, ends at its start (its log says why), cannot reach RabbitMQ, or uses another one than heat-api. Or it runs, and the clocks differ.
    now:
      - '`systemctl status heat-engine`; `heat-manage db_sync`; compare `transport_url`'
    prevent: An engine on every controller.
    source: 'heat: api/openstack/v1/services.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] ServiceUnavailable: All heat engines are down.'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Starting 4 heat engines

  - id: heat.engines-down-in-list
    severity: info
    layer: service
    title: heat-engine is listed as down
    pattern: /\| heat-engine {0,10}\|.{0,200}\| down {0,6}\|/
    hints: ['| heat-engine']
    says: heat-engine is listed as down
    symptom: None while others are up.
    meaning: Each start of a worker makes a new row, and those of killed workers stay. If all are down, heat-engine is stopped or does not reach the database.
    now:
      - '`systemctl status heat-engine` (RHEL: openstack-heat-engine); `heat-manage service clean` removes the old rows'
    prevent: Stop heat-engine through its unit.
    source: 'heat: heat/cmd/manage.py, heat/common/service_utils.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | node1 | heat-engine | 4f2a | node1 | engine | 2020-01-01T10:00:00.000000 | down |
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | node1 | heat-engine | 4f2a | node1 | engine | 2020-01-01T10:00:00.000000 | up |

  - id: heat.own-account
    severity: critical
    layer: identity
    title: Heat cannot log in with its own accounts
    pattern: /Domain admin client authentication failed|(?<!is deprecated\. )Please add the trustee credentials you need|Keystone API endpoint not provided\. Set auth_uri|heat\.conf misconfigured, cannot specify "stack_user_domain_id"/
    hints:
      - Domain admin client authentication failed
      - Please add the trustee credentials
      - Keystone API endpoint not provided
      - heat.conf misconfigured, cannot
    says: Heat cannot log in with an account of its own
    symptom: No stack can be created.
    meaning: 'Besides `[keystone_authtoken]` Heat needs two accounts: `stack_domain_admin` with its password and the role admin on the domain of Heat, and the one in `[trustee]`. One is not set, has another password or domain, or lacks the role; or the address of Keystone is not set.'
    now:
      - '`openstack role assignment list --names --domain heat`; `openstack role add --domain heat --user-domain heat --user heat_domain_admin admin`'
      - 'heat.conf: `stack_domain_admin_password`; `auth_type`, `auth_url`, `username`, `password` and `user_domain_name` in `[trustee]`; `auth_uri` in `[clients_keystone]`'
    prevent: Create a small stack after each change of passwords.
    source: 'heat: heat/engine/clients/os/keystone/heat_keystoneclient.py, heat/common/context.py, config.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR heat.engine.clients.keystoneclient [req-1 - - - - -] Domain admin client authentication failed
      - 2026-11-21 12:03:04.123 7 ERROR heat.common.context [req-1 - - - - -] Please add the trustee credentials you need to the trustee section of your heat.conf file.
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING heat.common.context [req-1 - - - - -] Using the keystone_authtoken user as the heat trustee user directly is deprecated. Please add the trustee credentials you need to the trustee section of your heat.conf file.
      - 2026-11-21 12:03:04.123 7 DEBUG heat [req-1 - - - - -] trustee.auth_type = password

  - id: heat.no-user-domain
    severity: warning
    layer: service
    title: Heat has no domain for the users that it makes
    pattern: /no stack domain id configured/
    hints: [no stack domain id configured]
    says: Heat has no domain for the users that it makes
    symptom: Stacks with wait conditions or software deployments fail.
    meaning: '`stack_user_domain_name` or `stack_user_domain_id` is missing in `[DEFAULT]` of heat.conf.'
    now:
      - Set it, with `stack_domain_admin` and `stack_domain_admin_password`; the domain and its admin must exist; restart heat-engine
    prevent: Follow the installation guide of Heat to its end.
    source: 'heat: heat/engine/clients/os/keystone/heat_keystoneclient.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Cannot get stack domain user token, no stack domain id configured, please fix your heat.conf
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Invalid condition "prod"'

  - id: heat.no-domain
    severity: warning
    layer: identity
    title: Heat lacks its domain or a role
    pattern: '/stack_user_domain(?:_name|_id)? (?:ID )?not set in heat\.conf|Missing required credential: roles \[(?:u?''(?<role>[^'']{1,80}))?|AuthorizationFailure: (?:resources\.(?<resource>[\w.-]+): )?Authorization failed(?!: )|Failed to add user \S{1,120} to role \S{1,60} check role exists|Can''t find role heat_stack_user|(?:^|\] )ERROR: Authorization failed\.$/'
    hints:
      - 'ERROR: Authorization failed.'
      - check role exists
      - find role heat_stack_user
      - stack_user_domain
      - Missing required credential
      - 'AuthorizationFailure: '
    vague: true
    says: Heat lacks its domain, its account or a role ({role}{resource})
    symptom: Stacks with software deployments, autoscaling or wait conditions fail.
    meaning: Heat makes users of its own, in a domain that has to be made once; and it acts for people through a role that they must have.
    now:
      - '`stack_domain_admin`, `stack_domain_admin_password`, `stack_user_domain_name` in heat.conf, as the install guide has it'
      - '`openstack role add --project P --user U heat_stack_owner`; or `trusts_delegated_roles =` empty: all roles'
      - '`openstack role create heat_stack_user`'
      - 'The domain and its admin must exist: `openstack domain create heat`, a user in it, and `openstack role add --domain heat --user-domain heat --user heat_domain_admin admin`'
      - '"Authorization failed": check the password of that admin, and [trustee] in heat.conf'
    prevent: A step of the installation.
    source: 'heat manual: Install and configure; heat.conf'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR heat.engine [-] ERROR: Authorization failed.'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Failed to add user web to role heat_stack_user, check role exists!
      - 2026-11-21 12:03:04.123 4711 WARNING heat.engine [req-0f0f1e1e admin] stack_user_domain ID not set in heat.conf falling back to using default
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] AuthorizationFailure: Authorization failed: Unable to establish connection to http://ctl:35357/v2.0/tokens'
      - 2026-11-21 12:03:04.123 4711 INFO heat.engine [req-0f0f1e1e admin] Starting heat-engine

  - id: heat.encryption-key
    severity: critical
    layer: service
    title: The encryption key of Heat is wrong
    pattern: /Can not decrypt data with the auth_encryption_key|auth_encryption_key must be 32 characters/
    hints: [with the auth_encryption_key, auth_encryption_key must be 32]
    says: auth_encryption_key does not fit
    symptom: Older stacks can be neither shown nor deleted; or heat-engine does not start.
    meaning: '`auth_encryption_key` differs between the hosts or was made anew at a redeployment; or it has not 32 characters.'
    now:
      - '`grep ^auth_encryption_key /etc/heat/heat.conf | sha256sum` on all hosts; put the old key back and restart Heat'
      - 'Only for a new installation: `openssl rand -hex 16`'
    prevent: Back up the key with the database.
    source: 'heat: heat/common/exception.py, config.py; seen with Heat 24.0'
    matches:
      - '2026-11-21 12:03:04.123 7 ERROR oslo_messaging.rpc.server [req-1 - - - - -] heat.common.exception.InvalidEncryptionKey: Can not decrypt data with the auth_encryption_key in heat config.'
    nearMisses:
      - 2026-11-21 12:03:04.123 7 WARNING heat.common.config [req-1 - - - - -] Please update auth_encryption_key to be 32 characters.

  - id: heat.action-forbidden
    severity: warning
    layer: service
    title: Heat does not allow the user this action
    pattern: /You are not authorized to use (?<action>[\w:]{1,80})/
    hints: ['not authorized to use ']
    says: Heat refuses {action}
    symptom: Commands for stacks end with 403.
    meaning: The user has the role `heat_stack_user`, which is only for the accounts that Heat makes and forbids nearly everything. Or it lacks `member`, or the type of resource is for administrators.
    now:
      - '`openstack role assignment list --names --user USER`; `openstack role remove --project PROJECT --user USER heat_stack_user`'
    prevent: Give people member, never heat_stack_user.
    source: 'heat: heat/common/exception.py, policies/base.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: ERROR: You are not authorized to use stacks:index.'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: You are authorized to use stacks'

  - id: heat.over-limit
    severity: warning
    layer: service
    title: A stack is over a limit of Heat
    pattern: /(?<what>Maximum resources per stack exceeded|You have reached the maximum stacks per tenant|Recursion depth exceeds \d+|(?:Template|JSON body) size \(\d+ bytes\) exceeds maximum allowed size)/
    hints:
      - Maximum resources per stack
      - maximum stacks per tenant
      - Recursion depth exceeds
      - exceeds maximum allowed size
    says: 'Heat refuses: {what}'
    symptom: A stack cannot be created or grown.
    meaning: 'Each has its option in heat.conf: `max_resources_per_stack` (nested stacks count), `max_stacks_per_tenant`, `max_nested_stack_depth`, `max_template_size`, `max_json_body_size`.'
    now:
      - 'Delete failed stacks: `openstack stack list`; or raise the option on all hosts and restart heat-api and heat-engine'
    prevent: Limits that fit the largest cluster that users build.
    source: 'heat: heat/common/exception.py, template_format.py, wsgi.py, heat/engine/service.py, resources/stack_resource.py'
    matches:
      - '2026-11-21T12:03:04.123456789Z ERROR: Request limit exceeded: You have reached the maximum stacks per tenant, 100. Please delete some stacks.'
      - '2026-11-21T12:03:04.123456789Z ERROR: Maximum resources per stack exceeded.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z RecursionError: maximum recursion depth exceeded'

  - id: heat.feature-off
    severity: info
    layer: service
    title: A feature of Heat is switched off or gone
    pattern: /(?:Stack (?:Abandon|Adopt)|Type OS::[\w:]{3,60}) is not supported/
    hints: [Stack Abandon is not, Stack Adopt is not, 'Type OS::']
    says: a feature of Heat is switched off or gone
    symptom: The command is refused.
    meaning: '`enable_stack_abandon` and `enable_stack_adopt` are off by default. A type that is "not supported" is only kept for old stacks.'
    now:
      - Set the option in heat.conf and restart heat-engine; for a type see `openstack orchestration resource type list`
    prevent: Replace deprecated types in time.
    source: 'heat: heat/engine/service.py, heat/common/config.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Stack Abandon is not supported.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Stack web has an action (UPDATE) in progress or failed state.'

  - id: heat.old-type-unknown
    severity: warning
    layer: service
    title: This Heat does not have a type of resource
    pattern: '/Unknown resource Type : (?<name>[^\s"'',)]{1,160})/'
    hints: ['Unknown resource Type : ']
    says: Heat does not know {name}
    symptom: The stack is refused.
    meaning: The name is misspelt or of a newer release, the client library of its service is not installed beside heat-engine, or its environment file was not given.
    now:
      - '`heat resource-type-list`; install the client and restart heat-engine, or add `-e FILE`'
    prevent: Use the guide of your release.
    source: 'heat 2014.1: heat/engine/environment.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Unknown resource Type : OS::Neutron::Net'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] shibsp::ConfigurationException: No MetadataProvider available.'

  - id: heat.type-unknown
    severity: warning
    layer: service
    title: Heat does not offer a type of resource
    pattern: /The Resource Type {1,2}\((?<type>[^)]+)\) could not be found|is not available for resource type (?<other>[\w:]+)/
    hints: ['The Resource Type ', is not available for resource type]
    says: resource type {type}{other} is not available
    symptom: The template is refused.
    meaning: 'Not found: a typing error, a type of another release, or the environment file that defines it was not given. Not available: its service is not in the catalog, or Neutron lacks the extension.'
    now:
      - '`openstack orchestration resource type list`; `openstack catalog list`; `openstack extension list --network`'
      - 'Own types: `openstack stack create -e FILE`, with `resource_registry` in that file'
    prevent: '`openstack orchestration template validate -t FILE` first.'
    source: 'heat: heat/engine/environment.py, heat/common/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 7 ERROR nova [-] The Resource Type  (My::Port) could not be found.
      - '2026-11-21T12:03:04.123456789Z ERROR: The Resource Type (OS::Nova::Sever) could not be found.'
      - '2026-11-21T12:03:04.123456789Z ERROR: HEAT-E99001 Service cinder is not available for resource type OS::Cinder::Volume, reason: Service endpoint not in service catalog.'
    nearMisses:
      - '2026-11-21T12:03:04.123456789Z ERROR: The Parameter (key_name) was not provided.'
