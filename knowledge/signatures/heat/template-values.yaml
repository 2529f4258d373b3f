# Parameters and resource properties in Heat templates.

signatures:
  - id: heat.parameter-without-value
    severity: warning
    layer: service
    title: A parameter of a template has no value
    pattern: /The Parameter \((?<name>[^\s"',)]{1,160})\) was not provided/
    hints: [) was not provided]
    says: the parameter {name} has no value
    symptom: The stack is refused.
    meaning: 'It has no `default` and was not given. Or `get_param` names it and `parameters` does not: a typing error, or a nested template, which does not see the parameters of its parent.'
    now:
      - '`--parameter NAME=VALUE`, or `-e FILE` with `parameters:`; for an update `--existing`'
      - Declare it under `parameters`; hand it to a nested template under `properties`
    prevent: Run `hastack audit` on the template.
    source: 'heat: heat/common/exception.py'
    instead: [heat.template-refused]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The Parameter (key_name) was not provided.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The Parameter (flavor) was not defined in template.'

  - id: heat.parameter-undeclared
    severity: warning
    layer: service
    title: A value is given for a parameter that the template does not have
    pattern: /The Parameter \((?<name>[^\s"',)]{1,160})\) was not defined in template/
    hints: [) was not defined in template]
    says: the template has no parameter {name}
    symptom: The stack is refused.
    meaning: '`--parameter` or `parameters:` of an environment file names it. That section counts for the top template only.'
    now:
      - Correct the name; for nested templates put it under `parameter_defaults:`
    prevent: Use parameter_defaults in shared environment files.
    source: 'heat: heat/common/exception.py'
    instead: [heat.properties-wrong]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The Parameter (flavor) was not defined in template.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The template version is invalid: "heat_template_version: 2018-08-30". "heat_template_version" should be one of: 2013-05-23'

  - id: heat.parameter-type-unknown
    severity: warning
    layer: service
    title: A parameter has a type that does not exist
    pattern: /Invalid type \((?:list|array|int|integer|map|dict|bool|str|float|String|Number)\)|Invalid Parameter type "|Invalid key '\w{1,40}' for parameter|Invalid parameter constraints/
    hints: [Invalid type (, Invalid Parameter type, "' for parameter", Invalid parameter constraints]
    says: a parameter has a type that does not exist
    symptom: The stack is refused.
    meaning: The types are string, number, boolean, json and comma_delimited_list, in small letters. A parameter takes `type`, `label`, `description`, `default`, `hidden`, `immutable`, `tags` and a list of `constraints`.
    now:
      - Correct the parameter; `hastack audit TEMPLATE` names the line
    prevent: Validate templates before they are used.
    source: 'heat: heat/engine/hot/parameters.py, constraints.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Invalid type (list)'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: No content found in the "files" section for get_file path: boot.sh'

  - id: heat.value-of-wrong-type
    severity: warning
    layer: service
    title: A value in a template has the wrong type
    pattern: /" is not a (?:list|map)\b|Value must be (?:a string|valid JSON|a comma-delimited list string)(?:[;:]|$)|Default must be a comma-delimited list/
    hints:
      - '" is not a list'
      - '" is not a map'
      - Value must be a string
      - Value must be valid JSON
      - Value must be a comma
      - Default must be a comma
    says: a value in a template has the wrong type
    symptom: The stack is refused.
    meaning: 'A list needs a dash before each item, as `networks:` with `- network: NAME` below it. Where a text belongs and a map is seen, a function is misspelt, or newer than `heat_template_version`.'
    now:
      - '`openstack orchestration resource type show TYPE` names the type of each property; put numbers that are meant as text into quotes'
    prevent: Run `hastack audit` on the template.
    source: 'heat: heat/engine/properties.py; heat: heat/engine/parameters.py'
    instead: [heat.template-refused]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Property error: : resources.web.properties.networks: : "private" is not a list'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Property error: resources.web.properties.user_data: Value must be a string; got {'get_params': 'x'}"
    nearMisses:
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Parameter 'image' is invalid: Error validating value 'cirros': No images matching {'name': 'cirros'}."

  - id: heat.constraint-broken
    severity: warning
    layer: service
    title: A value breaks a constraint of its template
    pattern: '/" is not an allowed value|Parameter ''.{0,200}?" does not match pattern|is out of range \(min: /'
    hints: ['" is not an allowed value', '" does not match pattern', 'is out of range (min: ']
    says: a value breaks a constraint of its template
    symptom: The stack is refused.
    meaning: The parameter or property has `allowed_values`, a pattern, a length or a range. A default must fit too.
    now:
      - Give a value that the message allows, or widen `constraints` in the template
    prevent: Describe each constraint in the template.
    source: 'heat: heat/engine/constraints.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Parameter ''size'' is invalid: "huge" is not an allowed value [small, large]'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Invalid type (list)'

  - id: heat.properties-wrong
    severity: info
    layer: service
    title: A resource of a template has wrong properties
    pattern: '/(?<why>Unknown Property \w{1,60}|Property \w{1,80} not assigned|At least one of the following properties must be specified: [\w, ]{1,80}|Cannot define the following properties at the same time: [\w, ]{1,80}|The Parameter \([^)]{1,80}\) was not defined in template|The template section is invalid: \w{1,60}|The Referenced Attribute \([^)]{1,120}\) is incorrect|is not a valid keyword inside an? \w{1,20} definition)/'
    hints:
      - 'Unknown Property '
      - ' not assigned'
      - following properties must be
      - following properties at the same
      - ) was not defined in template
      - template section is invalid
      - The Referenced Attribute (
      - valid keyword inside a
    says: 'Heat refuses the template: {why}'
    symptom: The stack is not made.
    meaning: 'The name is misspelt, wrongly indented, or of another release of Heat. Or a needed value is empty: a parameter that no environment file gives, or `get_attr` of a resource that does not exist yet, where `get_resource` would do.'
    now:
      - '`openstack orchestration resource type show TYPE` lists its properties and attributes'
      - '`openstack stack create --dry-run -t FILE -e ENVIRONMENT NAME`'
    prevent: Try templates on the release that runs them.
    source: 'heat: common/exception.py, engine/properties.py; https://github.com/redhat-openstack/openshift-on-openstack/issues/206'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Failed to validate: resources[0]: At least one of the following properties must be specified: network, network_id'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: resources.web.properties: Unknown Property flavour'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Floating address is not assigned

  - id: heat.properties-exclusive
    severity: warning
    layer: service
    title: Properties of a resource exclude or need each other
    pattern: /Cannot define the following properties at the same time|cannot be specified without /
    hints: [Cannot define the following properties at the same time, 'cannot be specified without ']
    says: properties of a resource exclude or need each other
    symptom: The stack is refused.
    meaning: 'A server that is given a port takes no `security_groups`: they belong on the OS::Neutron::Port. Others are the old and the new name of one thing, as `network_id` and `network`.'
    now:
      - Move `security_groups` to the port, or keep one of the two; add a property that the message asks for
    prevent: Run `hastack audit` on the template.
    source: 'heat: heat/common/exception.py'
    instead: [heat.properties-wrong]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Cannot define the following properties at the same time: security_groups, networks/port.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Neither image nor bootable volume is specified for instance web'

  - id: heat.server-incomplete
    severity: warning
    layer: service
    title: A server of a template cannot start as it is described
    pattern: /Neither image nor bootable volume is specified|Multiple bootable sources for instance|should be set for the specified network of server|minimum disk space\. Flavor|minimum ram\. Flavor|must be specified for device mapping/
    hints:
      - Neither image nor bootable volume is specified
      - Multiple bootable sources for instance
      - should be set for the specified network of server
      - minimum disk space. Flavor
      - minimum ram. Flavor
      - must be specified for device mapping
    says: a server of a template cannot start as it is described
    symptom: The stack is refused.
    meaning: 'It needs exactly one of `image` and a volume with `boot_index: 0`, a flavor that is large enough for the image, and in each item of `networks` a `network`, `subnet` or `port`. A parameter may be empty.'
    now:
      - Correct that server; `openstack image show IMAGE -c min_disk -c min_ram`
    prevent: Use `openstack stack create --dry-run`.
    source: 'heat: heat/engine/resources/openstack/nova/server.py; heat: heat/engine/resources/openstack/nova/server_network_mixin.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Neither image nor bootable volume is specified for instance web'
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] One of the properties "network", "port", "allocate_network" or "subnet" should be set for the specified network of server "web".
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Image ubuntu requires 20 GB minimum disk space. Flavor m1.tiny has only 1 GB.
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Multiple physical resources were found with name (default).

  - id: heat.network-value
    severity: warning
    layer: service
    title: A value for a network resource of a template is refused
    pattern: /Security groups cannot be assigned the name "default"|The minimum port number must be less than or equal|ipv6_ra_mode and ipv6_address_mode are not supported for ipv4|Gateway IP address ".{0,200}?" is in invalid format/
    hints:
      - Security groups cannot be assigned the name "default"
      - The minimum port number must be less than or equal
      - ipv6_ra_mode and ipv6_address_mode are not supported for ipv4
      - '" is in invalid format'
    says: a value for a network resource of a template is refused
    symptom: The stack is refused.
    meaning: 'The group `default` exists in each project and cannot be made; a range of ports goes upwards; the modes need `ip_version: 6`; a gateway has no prefix length.'
    now:
      - Correct the value; add rules to an existing group with OS::Neutron::SecurityGroupRule
    prevent: Use `openstack stack create --dry-run`.
    source: 'heat: heat/engine/resources/openstack/neutron/security_group.py; heat: heat/engine/resources/openstack/neutron/security_group_rule.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Security groups cannot be assigned the name "default".
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] | node1 | heat-engine | 4f2a | node1 | engine | 2020-01-01T10:00:00.000000 | down |

  - id: heat.thing-not-found
    severity: warning
    layer: service
    title: A template names an image, flavor, key or network that Heat does not find
    pattern: /Error validating value '(?<value>[^\s"',)]{1,160})':|does not validate glance\.image|does not validate nova\.|does not validate neutron\.|The (?:Key|Flavor|Image|Network|Volume|VolumeType) \((?<thing>[^)]{1,120})\) could not be found/
    hints:
      - The Key (
      - The Flavor (
      - The Image (
      - The Network (
      - The Volume (
      - The VolumeType (
      - Error validating value '
      - does not validate glance.image
      - does not validate nova.
      - does not validate neutron.
    says: Heat does not find {value}{thing}
    symptom: The stack is refused.
    meaning: It does not exist under this name, is of another project, or is there twice; a key pair belongs to one user. A default of the template may be meant for another cloud. If the message goes on with 401 or a failed connection, Heat cannot ask that service at all.
    now:
      - 'As the same user: `openstack image list`, `flavor list`, `keypair list`, `network list`; give the ID with `--parameter`'
      - 'For a thing that this template makes, write `{get_resource: NAME}` instead of its name'
      - 'Failed connection: `curl` that endpoint from the host of heat-engine; check `endpoint_type` and `ca_file` in `[clients]` of heat.conf'
    prevent: Give templates no defaults that fit one cloud only.
    source: 'heat: heat/engine/constraints.py'
    instead: [heat.template-refused]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Resource CREATE failed: EntityNotFound: resources.server: The Key (mykey) could not be found.'
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Parameter 'image' is invalid: Error validating value 'cirros': No images matching {'name': 'cirros'}."
      - "2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Property error: : resources.web.properties.key_name: : Error validating value 'mykey': The Key (mykey) could not be found."
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Parameter ''size'' is invalid: "huge" is not an allowed value [small, large]'

  - id: heat.name-twice
    severity: warning
    layer: service
    title: A name in a template fits several things
    pattern: /Multiple physical resources were found with name/
    hints: [Multiple physical resources were found with name]
    says: a name in a template fits several things
    symptom: The stack fails, mostly for an administrator.
    meaning: Each project has a security group `default`, and an administrator sees them all. Or two networks or images have one name.
    now:
      - Write the ID, or make the stack as a plain member
    prevent: Give things names of their own.
    source: 'heat: heat/common/exception.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] Multiple physical resources were found with name (default).
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] The following parameters are immutable and may not be updated: size'
