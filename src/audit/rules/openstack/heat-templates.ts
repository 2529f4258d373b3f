// CL: templates of Heat. Heat names one fault at a time, often by its effect; here each is found at its line.
// Manual: https://docs.openstack.org/heat/latest/template_guide/hot_spec.html
import { deepEntriesOf, entriesOf, entryOf, itemsOf, textAt, valueAt } from '../../../formats/yaml-tree-read.ts';
import type { YamlEntry, YamlValue } from '../../../formats/yaml-tree-read.ts';
import { contains, parseAddress, parseCidr } from '../../../lib/cidr.ts';
import { isWithinEdits, nearest } from '../../../lib/nearest.ts';
import type { Estate } from '../../estate.ts';
import { RESOURCES, RESOURCE_TYPES, TEMPLATE_VERSIONS } from '../../releases/tables.ts';
import type { Hit, Rule } from '../../rule.ts';
import { hitsOf } from '../../views/shell-settings.ts';
import type { Slip } from '../../views/shell-settings.ts';

const SPEC = 'Heat: doc/source/template_guide/hot_spec.rst';
const SECTIONS = /^(?:heat_template_version|description|parameter_groups|parameters|resources|outputs|conditions|<<)$/;
const OF_RESOURCE = /^(?:type|properties|metadata|depends_on|deletion_policy|update_policy|description|external_id|condition|<<)$/; // prettier-ignore
const OF_PARAMETER = /^(?:type|label|description|default|hidden|constraints|immutable|tags|schema|<<)$/;
const FUNCTIONS = new Map(TEMPLATE_VERSIONS.flatMap(([date, , names]) => names.split(' ').map((name) => [name, date])));
/** What a property of this name refers to. */
const KINDS = new Map(Object.entries({ port: 'OS::Neutron::Port', network: 'OS::Neutron::Net', subnet: 'OS::Neutron::Subnet', router: 'OS::Neutron::Router', floatingip: 'OS::Neutron::FloatingIP', instance_uuid: 'OS::Nova::Server', volume: 'OS::Cinder::Volume' })); // prettier-ignore
const WANTED = new Set(KINDS.values());

const rules: readonly Rule[] = [
  {
    id: 'CL08', letter: 'H', effect: 'errors', source: `${SPEC}; engine/hot/template.py`,
    title: 'The version of a template does not exist, or lacks what the template uses',
    explanation: 'Heat refuses the template. A function that is too new is not even run: it is passed on as a map, and the error names the property.',
    remediation: 'Write a version that `openstack orchestration template version list` shows, such as 2018-08-31.',
    evaluate: (estate) => judged(estate, versionSlips),
  },
  {
    id: 'CL09', letter: 'H', effect: 'errors', source: SPEC,
    title: 'A key of a template is misspelt, stands at the wrong depth or has a wrong value',
    explanation: 'Heat refuses the template: "section is invalid", "not a valid keyword" or "has no type".',
    remediation: 'Indent each resource below `resources`, `type` and `properties` below it, and each property below `properties`.',
    evaluate: (estate) => judged(estate, (root) => [...structureSlips(root), ...entriesOf(valueAt(root, 'parameters')).flatMap(parameterSlips)]),
  },
  {
    id: 'CL10', letter: 'H', effect: 'errors', source: `${SPEC}: get_param, get_resource, get_attr, depends_on`,
    title: 'A template names a parameter, resource or attribute that it does not have',
    explanation: 'Heat refuses it: "The Parameter was not provided", "The specified reference is incorrect" or "The Referenced Attribute is incorrect".',
    remediation: 'Correct the name, or declare it. get_param is for parameters, get_resource for the ID of a resource of this template.',
    evaluate: (estate) => judged(estate, referenceSlips),
  },
  {
    id: 'CL13', letter: 'H', effect: 'errors', source: 'Heat: engine/dependencies.py, common/exception.py ("Circular Dependency Found")',
    title: 'Resources of a template wait for each other',
    explanation: 'Heat refuses it with "Circular Dependency Found": a resource cannot use what it has only once it is made.',
    remediation: 'Make the port a resource of its own and take the address from it; write rules of a group as OS::Neutron::SecurityGroupRule, or with `remote_mode: remote_group_id` and no ID.',
    evaluate: (estate) => judged(estate, circleSlips),
  },
  {
    id: 'CL11', letter: 'H', effect: 'errors', source: 'Heat 2025.1: the schemas of its resources',
    title: 'A resource of a template has a wrong type or property',
    explanation: 'Heat refuses it: "Unknown Property", "not assigned", "is not a list" or "could not be found".',
    remediation: 'Write it as `openstack orchestration resource type show TYPE` has it.',
    evaluate: (estate) => judged(estate, (root) => resourcesOf(root).flatMap(withMember).flatMap((resource) => [...propertySlips(resource), ...subnetSlips(resource)])),
  },
  {
    id: 'CL12', letter: 'M', effect: 'errors', source: 'Heat: engine/resources/openstack/nova/server.py; doc/source/template_guide/software_deployment.rst',
    title: 'A server of a template does not get what was meant',
    explanation: 'The stack is refused or waits for ever, or the script of the server does not run.',
    remediation: 'Write `user_data_format: RAW` for scripts and cloud-config, SOFTWARE_CONFIG for deployments; put security groups on the port; name resources of the template by get_resource.',
    evaluate: (estate) => judged(estate, serverSlips),
  },
  {
    id: 'CL14', letter: 'H', effect: 'errors', source: 'Heat 2025.1: the schemas of its resources; doc/source/template_guide/basic_resources.rst',
    title: 'A property of a template gets the wrong kind of thing',
    explanation: 'The stack is refused, or fails halfway because Neutron or Nova does not find the ID.',
    remediation: 'Refer to a resource of the kind that the property names; a floating address goes to an OS::Neutron::Port, which the server then uses.',
    evaluate: (estate) => judged(estate, kindSlips),
  },
  {
    id: 'CL19', letter: 'H', effect: 'errors', source: 'Heat: doc/source/template_guide/basic_resources.rst; Neutron: "External network is not reachable from subnet"',
    title: 'A floating address of a template has no way to its port',
    explanation: 'Neutron gives a port a floating address only if a router with a gateway has an interface in its subnet. The stack fails: "External network is not reachable from subnet".',
    remediation: 'Add an OS::Neutron::RouterInterface for the subnet, and `external_gateway_info: {network: NAME}` to the router.',
    evaluate: (estate) => judged(estate, floatingSlips),
  },
]; // prettier-ignore

export default rules;

function judged(estate: Estate, slips: (root: YamlValue) => readonly Slip[]): readonly Hit[] {
  return estate.of('stack').flatMap((file) => (file.document.root === undefined ? [] : hitsOf(file, slips(file.document.root))));
} // prettier-ignore

function isWhole(root: YamlValue): boolean {
  return entryOf(root, 'heat_template_version') !== undefined;
}

/** A fragment may begin below `resources:`. */
function resourcesOf(root: YamlValue): readonly YamlEntry[] {
  const own = valueAt(root, 'resources');
  if (own !== undefined || isWhole(root)) return entriesOf(own);
  return entriesOf(root).filter(({ value }) => textAt(value, 'type').startsWith('OS::'));
}

/** The maps of one key, where functions may stand. */
function callsOf(root: YamlValue): readonly YamlEntry[] {
  const all = [...resourcesOf(root), ...entriesOf(valueAt(root, 'outputs'))].flatMap(({ value }) => deepEntriesOf(value));
  return all.flatMap(({ value }) => [value, ...itemsOf(value)]).flatMap((value) => (entriesOf(value).length === 1 ? entriesOf(value) : []));
} // prettier-ignore

function versionSlips(root: YamlValue): readonly Slip[] {
  const entry = entryOf(root, 'heat_template_version');
  const written = textAt(entry?.value);
  if (written === '') return [];
  const [date] = TEMPLATE_VERSIONS.find((version) => version.slice(0, 2).includes(written)) ?? [];
  if (date === undefined) return [[/^[\w.-]+$/.test(written) && entry, `${written} is no version of the format`]];
  const since = (name: string) => (/_|^(?:yaql|repeat)$/.test(name) ? FUNCTIONS.get(name) : undefined) ?? '';
  return [
    [date < '2016-10-14' && entryOf(root, 'conditions'), 'conditions need version 2016-10-14'],
    ...callsOf(root).map((call): Slip => [since(call.key) > date && call, `${call.key} needs version ${since(call.key)}`]),
  ];
} // prettier-ignore

function structureSlips(root: YamlValue): readonly Slip[] {
  const strangers = isWhole(root) ? entriesOf(root).filter(({ key }) => !SECTIONS.test(key)) : [];
  return [
    [entryOf(valueAt(root, 'description'), 'resources'), '`resources` is indented below `description`: it belongs at the top level'],
    ...strangers.map((entry): Slip => [entry, `${entry.key} is no section of a template`]),
    ...resourcesOf(root).flatMap((resource): readonly Slip[] => {
      const { key, value } = resource;
      if (value.kind === 'alias' || entryOf(value, '<<') !== undefined) return [];
      if (entryOf(value, 'type') === undefined) return [[resource, `${key} stands where a resource does, and has no type`]];
      return entriesOf(value).map((entry) => [!OF_RESOURCE.test(entry.key) && entry, `${entry.key} is no key of a resource; properties stand below \`properties\``]);
    }),
    ...deepEntriesOf(valueAt(root, 'resources')).filter(({ key }) => key === 'str_replace').map((call): Slip => [entryOf(call.value, 'template') !== undefined && entriesOf(call.value).length === 1 && call, 'str_replace has no `params`: it stands at the depth of `template`']),
    ...entriesOf(valueAt(root, 'outputs')).map((output): Slip => [output.value.kind !== 'alias' && entryOf(output.value, 'value') === undefined && output, `the output ${output.key} has no \`value\``]),
  ];
} // prettier-ignore

function parameterSlips(parameter: YamlEntry): readonly Slip[] {
  const { key, value } = parameter;
  if (value.kind === 'alias' || entryOf(value, '<<') !== undefined) return [];
  const type = entryOf(value, 'type');
  const given = textAt(value, 'default');
  const allowed = itemsOf(valueAt(value, 'constraints')).flatMap((each) => itemsOf(valueAt(each, 'allowed_values'))).map((each) => textAt(each));
  if (type === undefined) return [[parameter, `the parameter ${key} has no type`]];
  return [
    [!/^(?:string|number|boolean|json|comma_delimited_list)$/.test(textAt(type.value)) && type, 'the types are string, number, boolean, json and comma_delimited_list'],
    [textAt(type.value) === 'string' && given !== '' && allowed.length > 0 && !allowed.includes(given) && entryOf(value, 'default'), 'the default is not among allowed_values'],
    [deepEntriesOf(valueAt(value, 'default')).find((entry) => /^get_(?:param|resource|attr)$/.test(entry.key)), 'functions are not run in a default'],
    ...entriesOf(value).map((entry): Slip => [!OF_PARAMETER.test(entry.key) && entry, `${entry.key} is no key of a parameter`]),
  ];
} // prettier-ignore

function referenceSlips(root: YamlValue): readonly Slip[] {
  const resources = new Map(resourcesOf(root).map(({ key, value }) => [key, textAt(value, 'type')]));
  const parameters = new Set(entriesOf(valueAt(root, 'parameters')).map(({ key }) => key));
  const lacks = (name: string) => isWhole(root) && name !== '' && !resources.has(name) && !resources.has('<<');
  const calls = callsOf(root).map((call): Slip => {
    const [first, second] = itemsOf(call.value);
    const name = textAt(first ?? call.value);
    if (/^get_(?:param|resource|attr|file):\S/.test(call.key)) return [call, 'a blank belongs behind the colon'];
    if (/^get_(?:params|parameter|resources|attrs|attribute|atrr|parm)$/.test(call.key)) return [call, `${call.key} is no function`];
    if (call.key === 'get_param') return [isWhole(root) && /^[\w-]+$/.test(name) && !parameters.has(name) && !parameters.has('<<') && call, resources.has(name) ? `${name} is a resource: write get_resource` : `there is no parameter ${name}`];
    if (call.key !== 'get_resource' && call.key !== 'get_attr') return [undefined, ''];
    if (lacks(name)) return [call, parameters.has(name) ? `${name} is a parameter: write get_param` : `there is no resource ${name}`];
    if (call.key === 'get_resource') return [first !== undefined && call, 'get_resource takes one name, not a list'];
    const [known, asked] = [RESOURCES.get(resources.get(name) ?? '')?.attributes, textAt(second)];
    const isOpen = known === undefined || asked === '' || /Group$|Deployment$/.test(resources.get(name) ?? '');
    return [!isOpen && !`${known} show`.split(' ').includes(asked) && call, asked === 'id' ? 'the ID comes from get_resource' : `${name} has no attribute ${asked}`];
  });
  const waits = resourcesOf(root).flatMap(({ value }) => entryOf(value, 'depends_on') ?? []).flatMap((entry) =>
    [entry.value, ...itemsOf(entry.value)].map((item): Slip => [lacks(textAt(item)) && entry, `there is no resource ${textAt(item)}`]));
  return [...calls, ...waits];
} // prettier-ignore

/** A resource that needs itself, or two that need each other. */
function circleSlips(root: YamlValue): readonly Slip[] {
  const needs = (value: YamlValue) => deepEntriesOf(value).flatMap(({ key, value: of }) => {
    const items = [of, ...itemsOf(of)].map((item) => textAt(item));
    return key === 'depends_on' ? items : /^get_(?:resource|attr)$/.test(key) ? items.slice(0, 2) : [];
  });
  const needed = new Map(resourcesOf(root).map(({ key, value }) => [key, new Set(needs(value))]));
  // Conditions may switch one of the two off.
  return entryOf(root, 'conditions') === undefined ? resourcesOf(root).map((resource): Slip => {
    const other = [...(needed.get(resource.key) ?? [])].find((name) => name >= resource.key && needed.get(name)?.has(resource.key) === true);
    return [other !== undefined && resource, other === resource.key ? `${other} refers to itself` : `${resource.key} and ${other ?? ''} refer to each other`];
  }) : [];
} // prettier-ignore

/** With the resource that a group makes many of. */
function withMember(resource: YamlEntry): readonly YamlEntry[] {
  const properties = /^OS::Heat::\w+Group$/.test(textAt(resource.value, 'type')) ? valueAt(resource.value, 'properties') : undefined;
  const member = entryOf(properties, 'resource_def') ?? entryOf(properties, 'resource');
  return member === undefined ? [resource] : [resource, member];
} // prettier-ignore

function subnetSlips({ value }: YamlEntry): readonly Slip[] {
  const properties = textAt(value, 'type') === 'OS::Neutron::Subnet' ? valueAt(value, 'properties') : undefined;
  const range = parseCidr(textAt(properties, 'cidr'));
  return deepEntriesOf(properties).filter(({ key }) => /^(?:start|end)$/.test(key)).map((entry) => {
    const address = parseAddress(textAt(entry.value));
    return [range !== undefined && address !== undefined && !contains(range, address) && entry, 'this address lies outside the cidr of the subnet'];
  });
} // prettier-ignore

function propertySlips({ key: name, value }: YamlEntry): readonly Slip[] {
  const type = textAt(value, 'type');
  const schema = RESOURCES.get(type)?.properties.split(' ');
  if (schema === undefined) return [typeSlip(entryOf(value, 'type'), type)];
  const names = schema.map((word) => word.replace(/[*!]+$/, ''));
  const given = entriesOf(valueAt(value, 'properties'));
  if (given.some(({ key }) => key === '<<' || FUNCTIONS.has(key))) return [];
  const needed = schema.filter((word) => word.endsWith('!')).map((word) => word.slice(0, -1));
  const lacking = needed.find((word) => !given.some(({ key }) => key === word || key === `${word}_id`));
  const slips = given.map((entry): Slip => {
    if (!names.includes(entry.key)) return [entry, `${type} has no property ${entry.key}${meant(entry.key, names)}`];
    const isPlain = textAt(entry.value) !== '' || entriesOf(entry.value).some(({ key }) => /^(?:get_resource|network|port|subnet|protocol|start)$/.test(key));
    return [schema.includes(`${entry.key}*`) && isPlain && entry, `${entry.key} takes a list: put a dash before each item`];
  });
  return [...slips, [given.length > 0 && lacking !== undefined && entryOf(value, 'properties'), `${name} has no ${lacking ?? ''}`]];
} // prettier-ignore

function meant(word: string, names: readonly string[]): string {
  const near = nearest(word, names);
  return near === undefined ? '' : `; there is ${near}`;
}

/** Environments may define any type: only what is nearly a known one is a slip. */
function typeSlip(entry: YamlEntry | undefined, type: string): Slip {
  if (!/^OS:/i.test(type)) return [undefined, ''];
  const bare = type.replace(/^OS:+/i, '');
  const near = bare === 'Neutron::Network' ? 'Neutron::Net' : nearest(bare, RESOURCE_TYPES);
  const isNear = near !== undefined && (bare === 'Neutron::Network' || isWithinEdits(bare.toLowerCase(), near.toLowerCase(), 1));
  return [isNear && type !== `OS::${near}` && entry, `there is no type ${type}; there is OS::${near ?? ''}`];
} // prettier-ignore

function kindSlips(root: YamlValue): readonly Slip[] {
  const types = new Map(resourcesOf(root).map(({ key, value }) => [key, textAt(value, 'type')]));
  const known = resourcesOf(root).filter(({ value }) => /^OS::(?:Nova|Neutron|Cinder)::/.test(textAt(value, 'type')));
  return known.flatMap(({ value }): readonly Slip[] => {
    const properties = valueAt(value, 'properties');
    const ofRules = textAt(value, 'type') === 'OS::Neutron::SecurityGroup' ? itemsOf(valueAt(properties, 'rules')).flatMap(entriesOf) : [];
    const format = entryOf(properties, 'user_data_format');
    const own = [...entriesOf(properties), ...['networks', 'fixed_ips'].flatMap((key) => itemsOf(valueAt(properties, key)).flatMap(entriesOf))];
    return [
      [/^(?:raw|software_config|heat_cfntools)$/.test(textAt(format?.value)) && format, 'the format is written in capitals'],
      ...ofRules.map((entry): Slip => [/^(?:ports?|port_range|from_port|to_port|cidr|remote_ip|remote_group)$/.test(entry.key) && entry, `a rule has no ${entry.key}; there are port_range_min, port_range_max, remote_ip_prefix and remote_group_id`]),
      ...own.map((entry): Slip => {
        const [wanted, given] = [KINDS.get(entry.key.replace(/_id$/, '')), types.get(textAt(entry.value, 'get_resource')) ?? ''];
        return [wanted !== undefined && given !== wanted && WANTED.has(given) && entry, `${entry.key} takes an ${wanted ?? ''}, and gets an ${given}`];
      }),
    ];
  });
} // prettier-ignore

/** Only where the template makes all of it: no nested stack, no port of a network that exists already. */
function floatingSlips(root: YamlValue): readonly Slip[] {
  const all = resourcesOf(root);
  const of = (type: string) => all.filter(({ value }) => textAt(value, 'type') === `OS::Neutron::${type}`);
  if (!isWhole(root) || all.some(({ value }) => !/^OS::(?:Nova|Neutron|Cinder)::/.test(textAt(value, 'type')))) return [];
  const isOnOwnNet = (port: string) => of('Port').some(({ key, value }) => key === port && ['network', 'network_id'].some((name) => textAt(value, 'properties', name, 'get_resource') !== ''));
  const floating = [...of('FloatingIP'), ...of('FloatingIPAssociation')].find(({ value }) => isOnOwnNet(textAt(value, 'properties', 'port_id', 'get_resource')));
  const [router, ...others] = of('Router');
  const hasGateway = others.length + of('RouterGateway').length > 0 || valueAt(router?.value, 'properties', 'external_gateway_info') !== undefined;
  return [
    [of('RouterInterface').length === 0 && floating, 'no OS::Neutron::RouterInterface joins its subnet to a router'],
    [floating !== undefined && !hasGateway && router, 'this router has no external_gateway_info'],
  ];
} // prettier-ignore

function serverSlips(root: YamlValue): readonly Slip[] {
  const all = resourcesOf(root);
  const types = new Map(all.map(({ key, value }) => [key, textAt(value, 'properties', 'name') === '' ? textAt(value, 'type') : '']));
  const deployed = new Set(all.filter(({ value }) => /^OS::Heat::S\w+Deployment$/.test(textAt(value, 'type'))).map(({ value }) => textAt(value, 'properties', 'server', 'get_resource')));
  return all.filter(({ value }) => textAt(value, 'type') === 'OS::Nova::Server').flatMap((server): readonly Slip[] => {
    const properties = valueAt(server.value, 'properties');
    const [format, data] = [entryOf(properties, 'user_data_format'), entryOf(properties, 'user_data')];
    const script = textAt(data?.value) || textAt(data?.value, 'str_replace', 'template');
    const networks = itemsOf(valueAt(properties, 'networks')).flatMap(entriesOf);
    return [
      [networks.some(({ key }) => key === 'port') && entryOf(properties, 'security_groups'), 'a server with a port takes no security_groups'],
      [deployed.has(server.key) && (format === undefined || /^(?:RAW|HEAT_CFNTOOLS)$/.test(textAt(format.value))) && (format ?? server), `${server.key} has a deployment, and its user_data_format is not SOFTWARE_CONFIG`],
      [format === undefined && script.startsWith('#cloud-config') && data, 'cloud-config needs user_data_format: RAW'],
      [script.startsWith('#!') && /^#!\S+(?: -\w+)? \w+ \S+ \S/.test(script) && data, 'the lines of the script are joined into one: begin it with |'],
      ...networks.map((entry): Slip => [/^OS::Neutron::(?:Net|Port|Subnet)$/.test(types.get(textAt(entry.value)) ?? '') && entry, `${textAt(entry.value)} is a resource of this template: write get_resource`]),
    ];
  });
} // prettier-ignore
