# Files, structure and functions of Heat templates.

signatures:
  - id: heat.no-template-given
    severity: info
    layer: service
    title: The command names no template
    pattern: /Need to specify exactly one of/
    hints: [Need to specify exactly one of]
    says: the command names no template
    symptom: Nothing is made.
    meaning: '`-t` (with the old client `-f`) is missing. In `openstack`, `-f` is the format of the output.'
    now:
      - '`openstack stack create -t FILE NAME`; to keep the template in an update `--existing`'
    prevent: Write the long option, `--template`.
    source: 'python-heatclient: heatclient/common/template_utils.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Need to specify exactly one of --template-file, --template-url or --template-object'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The Parameter (key_name) was not provided.'

  - id: heat.template-unreadable
    severity: info
    layer: service
    title: A template or environment is not read as one
    pattern: /Error parsing template|The template is not a JSON object or YAML mapping|environment has wrong section "(?<section>\w{1,40})"|Resource (?<name>[\w-]{1,80}) is missing "[Tt]ype"|Missing parameter type for parameter|The function (?<function>[\w:]{1,30}) is not supported in this version of HOT|Invalid stack name /
    hints:
      - Error parsing template
      - not a JSON object or YAML
      - environment has wrong section
      - is missing "type"
      - is missing "Type"
      - Missing parameter type
      - in this version of HOT
      - Invalid stack name
    says: Heat cannot read the template ({section}{name}{function})
    symptom: The stack is not created.
    meaning: A tab or wrong indentation; the web page of a template was downloaded instead of the file; `-t` and `-e` are swapped; a function needs another `heat_template_version`; or the name of the stack does not begin with a letter.
    now:
      - '`cat -A FILE` at the line that is named; `openstack orchestration template validate -t FILE`'
    prevent: Indent with blanks, and validate first.
    source: 'heat: heat/common/template_format.py, environment_format.py, engine/template_common.py'
    matches:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Error parsing template file:///root/web.yaml while parsing a block mapping'
    nearMisses:
      - 'Nov 21 12:03:04 ctl2 sh[812]: Parsing template web.yaml'

  - id: heat.local-file-not-sent
    severity: warning
    layer: service
    title: Heat is told to fetch a file from the computer of the user
    pattern: /Invalid URL scheme/
    hints: [Invalid URL scheme]
    says: Heat is told to fetch a file from the computer of the user
    symptom: The stack is refused.
    meaning: 'A nested template is named by a path, and was not sent along: Horizon uploads one file only. Heat itself fetches http and https.'
    now:
      - Use `openstack stack create -t FILE NAME` in the directory of the templates, or name them by URL
    prevent: Create nested stacks with the command line.
    source: 'heat: heat/common/urlfetch.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Invalid URL scheme file'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] yaql.language.exceptions.CollectionTooLargeException: Collection length exceeds 200 elements'

  - id: heat.file-not-sent
    severity: warning
    layer: service
    title: A file that a template reads was not sent with it
    pattern: /No content found in the "files" section/
    hints: [No content found in the "files" section]
    says: a file that a template reads was not sent with it
    symptom: The stack is refused.
    meaning: The client reads the files of `get_file` and sends them along. Horizon and plain API calls do not, and the path cannot come from a function.
    now:
      - '`openstack stack create -t TEMPLATE NAME`, with the file beside the template and its path written out; with the API put it into `files`'
    prevent: Keep templates and their files together.
    source: 'heat: heat/engine/hot/functions.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: No content found in the "files" section for get_file path: boot.sh'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The Stack (web) already exists.'

  - id: heat.template-refused
    severity: info
    layer: service
    title: Heat refuses a template or its parameters
    pattern: '/The template version is invalid|Template format version not found|The Parameter \((?<parameter>[^)]{1,80})\) was not provided|Error validating value ''(?<value>[^'']{0,80})''|Property error ?: /'
    hints:
      - The template version is invalid
      - Template format version not
      - ) was not provided
      - Error validating value
      - Property error
    says: the template is not valid ({parameter}{value})
    symptom: The stack is not made.
    meaning: '`heat_template_version` is missing or newer than this Heat; a parameter has no value; or an image, flavor, key or network of that name is not visible to this user and project, or is there twice.'
    now:
      - '`openstack orchestration template version list`; `openstack stack create --dry-run -t FILE NAME`'
      - 'As the same user: `openstack image list`, `keypair list`, `network list`'
    prevent: Ids for what may exist twice.
    source: 'heat: common/exception.py, common/template_format.py, engine/constraints.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Property error: resources.web.properties.name: the name is too long'
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR cinder.volume.manager [-] Validating template

  - id: heat.version-unknown
    severity: warning
    layer: service
    title: Heat does not know the version of a template
    pattern: /The template version is invalid|Template format version not found/
    hints: [The template version is invalid, Template format version not found]
    says: Heat does not know the version of a template
    symptom: The stack is refused.
    meaning: '`heat_template_version` must be one of the fixed dates that name a release; this one is made up, or newer than this Heat. "Not found": the line is missing or misspelt, or the file is an environment or a web page.'
    now:
      - '`openstack orchestration template version list`; write one of them in the first line'
    prevent: Use the oldest version that has what the template needs.
    source: 'heat: heat/common/exception.py; heat: heat/common/template_format.py'
    instead: [heat.template-refused]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The template version is invalid: "heat_template_version: 2018-08-30". "heat_template_version" should be one of: 2013-05-23'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Template format version not found.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The template section is invalid: server'

  - id: heat.key-misplaced
    severity: warning
    layer: service
    title: A key of a template stands at the wrong depth
    pattern: /The template section is invalid:|is not a valid keyword inside a|Invalid keyword\(s\) inside a resource definition|must contain a map of|Resource ".{0,200}?" has no type|Resources must contain Resource\. Found a|Each [Rr]esource must contain a [Tt]ype key/
    hints:
      - 'The template section is invalid:'
      - is not a valid keyword inside a
      - Invalid keyword(s) inside a resource definition
      - must contain a map of
      - '" has no type'
      - Resources must contain Resource. Found a
      - Each Resource must contain a Type key
      - Each resource must contain a type key
    says: a key of a template stands at the wrong depth
    symptom: The stack is refused.
    meaning: The indentation is wrong, or the word is misspelt. A resource stands below `resources`, `type` and `properties` below it, and each property below `properties`.
    now:
      - '`hastack audit TEMPLATE` names the line; indent each level by two blanks'
    prevent: Validate templates before they are used.
    source: 'heat: heat/common/exception.py; heat: heat/engine/hot/template.py'
    instead: [heat.properties-wrong]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The template section is invalid: server'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: "flavor" is not a valid keyword inside a resource definition'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Resource "web" has no type'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Each resource must contain a type key.'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: "resources" must contain a map of resource maps. Found a [<class ''str''>] instead'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The Referenced Attribute (web first_address) is incorrect.'

  - id: heat.function-arguments
    severity: warning
    layer: service
    title: A function of a template gets the wrong arguments
    pattern: /Arguments? to "\w{1,24}" (?:must be|can be of)|Incorrect arguments to "[\w:]{1,24}"|"(?:str_replace|list_join|repeat|get_attr|get_param|Fn::\w{1,12})" (?:syntax should be|params must be|parameters must be|template must be|must operate on|delimiter must be)|Items to join must be string|Path components in "\w{1,20}" must be/
    hints:
      - Arguments to "
      - Argument to "
      - Incorrect arguments to "
      - '" syntax should be'
      - '" params must be'
      - '" parameters must be'
      - '" template must be'
      - '" must operate on'
      - '" delimiter must be'
      - Items to join must be
      - Path components in "
    says: a function of a template gets the wrong arguments
    symptom: The stack is refused, or a resource fails.
    meaning: '`get_resource` takes one name, `get_attr` a list `[RESOURCE, ATTRIBUTE]`, `list_join` `[SEPARATOR, [ITEMS]]`, and `str_replace` has `template` and `params` below it. A list or map was given where a text belongs, or the indentation is wrong.'
    now:
      - 'Write the function in that form; take one item of a list by its index: `{get_attr: [server, networks, private, 0]}`'
    prevent: Validate templates before they are used.
    source: 'heat: heat/engine/cfn/functions.py; heat: heat/engine/hot/functions.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Arguments to "get_attr" must be of the form [resource_name, attribute, (path), ...]'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The function "Fn::Select" is invalid in this context'

  - id: heat.function-of-other-version
    severity: warning
    layer: service
    title: A function is not allowed in this version or place
    pattern: /" is invalid in this context|is not supported in this version of HOT/
    hints: ['" is invalid in this context', is not supported in this version of HOT]
    says: a function is not allowed in this version or place
    symptom: The stack is refused.
    meaning: The `Fn::` functions and `Ref` are gone from newer `heat_template_version`. In `conditions` only parameters may be used, no resources.
    now:
      - Write `get_param`, `get_resource`, `get_attr`, `list_join` or `str_replace` in their place
    prevent: Do not mix the two formats.
    source: 'heat: heat/engine/function.py; heat: heat/engine/hot/functions.py'
    instead: [heat.template-unreadable, heat.version-unknown]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The function "Fn::Select" is invalid in this context'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: resources.a.properties.value.Fn::Join: The template version is invalid: The function Fn::Join is not supported in this version of HOT.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Property error: : resources.web.properties.networks: : "private" is not a list'

  - id: heat.yaql-limit
    severity: warning
    layer: service
    title: An expression of a template exceeds a limit of yaql
    pattern: /Collection length exceeds|Expression consumed too much memory/
    hints: [Collection length exceeds, Expression consumed too much memory]
    says: an expression of a template exceeds a limit of yaql
    symptom: The stack fails once it has grown.
    meaning: '`limit_iterators` is 200 and `memory_quota` 10000 by default.'
    now:
      - Raise them in `[yaql]` of heat.conf on all hosts; restart heat-engine
    prevent: Raise them with the size of the stacks.
    source: 'yaql: yaql/language/exceptions.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] yaql.language.exceptions.CollectionTooLargeException: Collection length exceeds 200 elements'
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] MemoryQuotaExceededException: Expression consumed too much memory'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Unknown resource Type : OS::Neutron::Net'

  - id: heat.condition-wrong
    severity: warning
    layer: service
    title: A condition of a template is not defined
    pattern: /Invalid condition "|Circular definition for condition|The definition of condition "/
    hints: [Invalid condition ", Circular definition for condition, The definition of condition "]
    says: a condition of a template is not defined
    symptom: The stack is refused.
    meaning: The name is not under `conditions`, or what stands there is not true or false. A parameter is no condition by itself.
    now:
      - 'Under `conditions:` write `NAME: {equals: [{get_param: P}, VALUE]}`; it needs `heat_template_version` 2016-10-14 or later'
    prevent: Validate templates before they are used.
    source: 'heat: heat/engine/conditions.py'
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Invalid condition "prod"'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Need to specify exactly one of --template-file, --template-url or --template-object'

  - id: heat.template-wrong
    severity: info
    layer: service
    title: A template names what is not there
    pattern: /Circular Dependency Found|The specified reference "(?<name>[^"]{1,80})" \(in [^)]{1,200}\) is incorrect|Could not fetch (?:remote template|contents for) '?(?<file>[^\s']{1,200})/
    hints:
      - Circular Dependency Found
      - The specified reference "
      - Could not fetch remote template
      - Could not fetch contents for
    says: the template cannot be resolved ({name}{file})
    symptom: The stack is not made.
    meaning: '`get_resource` or `depends_on` is misspelt or goes in a circle. A nested file is not where its path says, from the template; Horizon uploads one file only.'
    now:
      - '`openstack orchestration template validate -t FILE`; create nested stacks with the command line'
    prevent: Validate before creating.
    source: 'heat: common/exception.py, engine/resources/aws/cfn/stack.py'
    matches:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] The specified reference "net" (in web.Properties.networks) is incorrect.
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Could not fetch contents for file:///srv/net.yaml
    nearMisses:
      - 2026-11-21 12:03:04.123 4711 ERROR oslo_service.service [-] Fetching data from file:///srv/net.yaml

  - id: heat.attribute-unknown
    severity: warning
    layer: service
    title: A template asks for an attribute that the resource does not have
    pattern: /The Referenced Attribute \(/
    hints: [The Referenced Attribute (]
    says: a template asks for an attribute that the resource does not have
    symptom: The stack is refused.
    meaning: The name behind `get_attr` is misspelt, is a property, or is gone. For a nested template it must be one of its `outputs`; the ID comes from `get_resource`.
    now:
      - '`openstack orchestration resource type show TYPE` lists the attributes'
    prevent: Look attributes up in the release that you run.
    source: 'heat: heat/common/exception.py'
    instead: [heat.properties-wrong]
    matches:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: The Referenced Attribute (web first_address) is incorrect.'
    nearMisses:
      - '2026-11-21 12:03:04.123 4711 ERROR oslo_messaging.rpc.server [-] ERROR: Arguments to "get_attr" must be of the form [resource_name, attribute, (path), ...]'
