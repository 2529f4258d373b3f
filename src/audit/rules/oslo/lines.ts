// OS: lines of the services' files that oslo.config reads otherwise than their author meant.
// Sources: oslo.config iniparser.py (comments, continued lines) and cfg.py (names of sections, substitution)
import type { Option, Section } from '../../../formats/document.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { vocabulariesOf } from '../../releases/openstack.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { osloOptions } from '../../views/oslo-options.ts';
import type { OsloOption } from '../../views/oslo-options.ts';
import { holdsSecret } from '../../views/secrets.ts';

/** Sections that guides have people type. */
const SECTIONS = (
  'keystone_authtoken database api_database placement_database placement neutron libvirt service_user scheduler ' +
  'filter_scheduler oslo_concurrency oslo_messaging_rabbit glance_store paste_deploy securitygroup linux_bridge ' +
  'ml2_type_flat ml2_type_vlan ml2_type_vxlan ml2_type_geneve clients_keystone service_auth controller_worker health_manager'
).split(' ');
const LONG = 12;
const TEMPLATE = /\{[{%]|<%/;
/** Texts of which the last counts. The lists of releases do not say which others may come several times. */
const SINGLE =
  /^(?:connection|transport_url|my_ip|local_ip|auth_(?:url|type|strategy)|www_authenticate_uri|username|password|project_name|(?:core_plugin|service_plugins)|(?:type|mechanism)_drivers|tenant_network_types|(?:bridge|physical_interface)_mappings|(?:interface|firewall|volume|compute)_driver|enabled_backends|novncproxy_base_url|metadata_proxy_shared_secret|lock_path)$/;

const rules: readonly Rule[] = [
  {
    id: 'OS85', letter: 'H', effect: 'errors', source: 'oslo.config iniparser.py: only a line that begins with # is a comment, and an indented line continues the value before it',
    title: 'A comment or the next option has become part of a value',
    explanation: 'The service takes all of it as the address, name or password, and fails where it uses it; the indented option is not set at all.',
    remediation: 'Put comments on lines of their own, and begin every option at the start of its line.',
    evaluate: (estate) => known(estate).flatMap(({ file, option }) => {
      const swallowed = /\n(\w+)\s*=/.exec(option.value)?.[1];
      if (swallowed !== undefined && isOption(file, swallowed)) return [hit(file, option, `${swallowed} is indented, and so a part of the value of ${option.key}`)];
      return /(?:^| |\t)#(?: |[a-zA-Z]+ )|\S[ \t]+#|^[^\s#]+# \w+ \w/.test(option.value.split('\n')[0] ?? '') && !/format|filter|_dn$|^user$/.test(option.key) ? [hit(file, option, `the comment is a part of the value of ${option.key}`)] : [];
    }),
  },
  {
    id: 'OS86', letter: 'H', effect: 'errors', source: 'oslo.config cfg.py: a section that nobody has registered is passed over; only DEFAULT keeps its capitals',
    title: 'A misspelt section',
    explanation: 'The service passes over all its options without a word, and runs with its defaults.',
    remediation: 'Write the name as the manual has it; [DEFAULT] in capitals.',
    evaluate: (estate) => estate.of('oslo').flatMap((file) => file.document.sections.flatMap((section) => {
      const meant = meantSection(file, section);
      return meant === undefined ? [] : [hit(file, section, { message: `nothing reads [${section.name}]`, write: `[${meant}]` })];
    })),
  },
  {
    id: 'OS87', letter: 'H', effect: 'outage', source: 'oslo.config cfg.py: $name in a value stands for another option',
    title: 'A dollar sign in a password',
    explanation: 'What follows it is taken for the name of an option: the service fails with "no such option" when it reads the value.',
    remediation: 'Write the dollar sign twice, or choose a password without one.',
    evaluate: (estate) => known(estate).filter(({ file, option }) => hasLoneDollar(file, option)).map(({ file, option }) => hit(file, option, `${option.key} has a single dollar sign`)),
  },
  {
    id: 'OS88', letter: 'M', effect: 'upkeep', source: 'oslo.config: of an option that takes one value the last one counts',
    title: 'An option of a service twice with different values',
    explanation: 'The later line counts. Often it is that of the package, below the one that was added from a guide.',
    remediation: 'Keep one of them.',
    evaluate: (estate) => {
      // A template writes one of its branches.
      const templates = new Set(estate.of('oslo').filter(({ text }) => TEMPLATE.test(text)));
      return repeated(known(estate).filter(({ file }) => !templates.has(file)));
    },
  },
]; // prettier-ignore

export default rules;

function known(estate: Estate): readonly OsloOption[] {
  return osloOptions(estate).filter(({ entry, option }) => entry !== undefined && !TEMPLATE.test(option.value));
}

function isOption(file: AuditFile, key: string): boolean {
  return vocabulariesOf(file).some((vocabulary) => vocabulary.entries(key).length > 0);
}

function sectionValues({ document }: AuditFile<'oslo'>): readonly string[] {
  const options = document.sections.flatMap((section) => section.options);
  return [...new Set(options.filter(({ key }) => /backend|section|store/.test(key)).map(({ value }) => value))];
}

function meantSection(file: AuditFile<'oslo'>, { name, options }: Section): string | undefined {
  const lower = name.toLowerCase();
  if (name === 'DEFAULT' || SECTIONS.includes(lower) || !options.some(({ key }) => isOption(file, key)))
    return undefined;
  const isDefault = isWithinEdits(lower, 'default', 1);
  if (!isDefault && vocabulariesOf(file).some((vocabulary) => vocabulary.hasSection(lower))) return undefined;
  const meant = isDefault ? 'DEFAULT' : SECTIONS.find((each) => isNear(lower, each));
  // A back end, or a section that auth_section points to, has any name.
  return meant === undefined || file.view(sectionValues).some((value) => value.includes(name)) ? undefined : meant;
}

function isNear(written: string, section: string): boolean {
  const edits = section.length < LONG ? 1 : 2;
  return Math.abs(written.length - section.length) <= edits && isWithinEdits(written, section, edits);
}

/** Names in capitals are left to the script that fills them in. */
function hasLoneDollar(file: AuditFile, { key, value }: Option): boolean {
  const name = /[^:@/$]\$([a-z_][\w.]*)/i.exec(value.replaceAll(/\$\$|\\\$/g, '-'))?.[1];
  if (!holdsSecret(key) || name === undefined || name === name.toUpperCase()) return false;
  return !isOption(file, name.split('.').at(-1) ?? name);
}

function repeated(options: readonly OsloOption[]): readonly Hit[] {
  const seen = new Map<string, Option>();
  return flatMapped(options, ({ file, section, option, entry }) => {
    if (!SINGLE.test(option.key) && !/^(?:int|bool|port|float)$/.test(entry?.values ?? '') && option.key !== 'virt_type') return []; // prettier-ignore
    const name = `${file.path}\0${section}\0${option.key}`;
    const before = seen.get(name);
    seen.set(name, option);
    if (before === undefined || before.value.toLowerCase() === option.value.toLowerCase()) return [];
    return [hit(file, option, `${option.key} has another value in line ${before.line}; this one counts`)];
  });
}
