// OT: lines of the services' files that nothing reads: for their name, its spelling or their section.
// oslo.config passes over them without a word. Sources: oslo.config cfg.py; the declarations of options (src/audit/releases)
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { slipsOf } from '../../../lib/nearest.ts';
import { firstMatching } from '../../../lib/patterns.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { hasNoHeads } from '../../ini-fragments.ts';
import { vocabulariesOf } from '../../releases/openstack.ts';
import { OSLO, UNLISTED } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { osloOptions } from '../../views/oslo-options.ts';
import type { OsloOption } from '../../views/oslo-options.ts';
import { ownKindOf, serviceOf } from '../../views/own-sections.ts';

const SOURCE = 'oslo.config cfg.py: only registered options are read; the declarations of the services and their libraries, Grizzly to 2026.1'; // prettier-ignore
/** Libraries fill these, the same in every service. */
const OF_LIBRARIES =
  /^(?:database|cache|cors|oslo_(?:concurrency|policy|middleware|messaging_(?:rabbit|notifications)))$/;
/** The lists take any word in these, and UNLISTED has the rest. */
const COMPLETED = /^(?:keystone\/ldap|nova\/(?:api_database|placement_database|workarounds))$/;
/** Plugins, agents and drivers from other packages add options to these. */
const EXTENDED = /\/default$|^neutron\/(?!ml2_type_|securitygroup$|nova$|placement$)|^heat\/|^keystone\/(?:auth|federation)$/; // prettier-ignore
/** Declared as old names, with their hyphen. */
const WITH_HYPHEN = /^(?:tenant-(?:id|name)|user-name|log-config)$/;

const LOG_IN = /^(?:www_authenticate_uri|auth_type|project_name|(?:user|project)_domain_(?:name|id))$/;
const WITHOUT_LOG_IN = /^(?:(?:api_|placement_)?database|cache|cors|oslo_(?:concurrency|policy|middleware|messaging_(?:rabbit|notifications))|paste_deploy|glance_store|libvirt|vnc|api|wsgi)$/; // prettier-ignore
const MAIN_FILE = /(?:^|\/)(?:nova|cinder|glance-api|neutron|placement|octavia)\.conf$/;

/** Options that the lists have for any section: the service, their names, and the sections that read them. */
const PLACES: readonly (readonly [service: RegExp, key: RegExp, sections: string])[] = [
  [/^/, /^(?:log_file|use_syslog|use_stderr|use_journal|syslog_log_facility|default_log_levels)$/, 'DEFAULT'],
  [/^/, /^log_dir$/, 'DEFAULT oslo_reports'],
  [/^keystone$/, /^(?:key_repository|max_active_keys)$/, 'fernet_tokens fernet_receipts credential'],
  [/^keystone$/, /^(?:domain_specific_drivers_enabled|domain_config_dir|domain_configurations_from_database)$/, 'identity'],
  [/^keystone$/, /^methods$/, 'auth'],
  [/^keystone$/, /^expiration$/, 'token receipt'],
  [/^keystone$/, /^(?:trusted_dashboard|sso_callback_template)$/, 'federation'],
  [/^keystone$/, /^(?:password_regex|password_expires_days|lockout_(?:failure_attempts|duration))$/, 'security_compliance'],
  [/^keystone$/, /^(?:(?:user|group)_(?:tree_dn|objectclass|filter|(?:id|name)_attribute)|query_scope)$/, 'ldap'],
  [/^keystone$/, /^(?:public_endpoint|insecure_debug)$/, 'DEFAULT'],
]; // prettier-ignore

const placed = firstMatching(PLACES, ([, key]) => key);

const rules: readonly Rule[] = [
  {
    id: 'OT29', letter: 'M', effect: 'errors', source: SOURCE,
    title: 'An option that its section never had',
    explanation: 'The service passes over the line without a word: what it was meant to set keeps its default.',
    remediation: 'Look the option up in the configuration reference of the service, or remove the line.',
    judgesName: true,
    evaluate: (estate) => strangers(estate).filter(isComplete).map((each) => {
      const { file, section, option } = each;
      const meant = file.view(slips)(option.key);
      return hit(file, option, { message: `${option.key} is no option of [${section}]`, ...(meant === undefined ? {} : { write: meant }) });
    }),
  },
  {
    id: 'OT30', letter: 'L', effect: 'upkeep', source: SOURCE,
    title: 'An option that the service itself does not have',
    explanation: 'Unless a plugin or driver from another package reads it, the line has no effect.',
    remediation: 'Look the option up in the configuration reference of the service and of its plugins, or remove the line.',
    judgesName: true,
    evaluate: (estate) => strangers(estate).filter((each) => isListed(each) && !isComplete(each)).map(({ file, option }) => hit(file, option, `${option.key} is in the list of no release since Grizzly`)),
  },
  {
    id: 'OT31', letter: 'H', effect: 'errors', source: `${SOURCE}; oslo-config-generator of 2025.1`,
    title: 'An option of the log-in, the log or Keystone under the wrong head',
    explanation: 'The service passes over the line without a word. Mostly the head of its section is missing or commented out, or the line was added at the end of the file.',
    remediation: 'Move the line below the head of its section.',
    judgesName: true,
    evaluate: (estate) => {
      const own = osloOptions(estate).filter(({ file, entry }) => entry !== undefined && !hasNoHeads(file));
      return [...logInsAstray(own), ...own.flatMap(astray)];
    },
  },
  {
    id: 'OT32', letter: 'H', effect: 'errors', source: 'oslo.config cfg.py and iniparser.py; seen with oslo.config 9.7.1',
    title: 'A name or an assignment is not written as oslo.config reads it',
    explanation: 'Names in a file have underscores and small letters, a head has no blanks, and all behind the first = is the value. The service does not complain.',
    remediation: 'Write `[section]` and `some_option = value`.',
    evaluate: (estate) => [...flatMapped(osloOptions(estate), misspelling), ...estate.of('oslo').flatMap(blankHeads)],
  },
]; // prettier-ignore

export default rules;

function isWord(file: AuditFile<'oslo'>, key: string): boolean {
  const service = serviceOf(file);
  return UNLISTED.has('all', key) || UNLISTED.has(service, key) || vocabulariesOf(file).some((each) => each.entries(key).length > 0); // prettier-ignore
}

/** Words of no section. Slips are TY06, doubled underscores TY09, and [keystone_authtoken] is OS82. */
function strangers(estate: Estate): readonly OsloOption[] {
  return osloOptions(estate).filter(({ file, section, option: { key, value }, entry, meant }) => {
    if (entry?.word === key || meant !== undefined || value === '' || section === 'keystone_authtoken') return false;
    return /^[a-z][a-z\d_]*$/.test(key) && !key.includes('__') && vocabulariesOf(file).length > 0 && !isWord(file, key);
  });
}

function isListed({ file, section }: OsloOption): boolean {
  const name = section.toLowerCase();
  const all = vocabulariesOf(file);
  // The list of Barbican lacks its early options.
  return (
    !/^(?:barbican)?$/.test(serviceOf(file)) &&
    all.some((each) => each.hasSection(name)) &&
    !all.some((each) => each.has(name, '*'))
  );
}

function isComplete(where: OsloOption): boolean {
  const { file, section } = where;
  const place = `${serviceOf(file)}/${section.toLowerCase()}`;
  if (hasNoHeads(file)) return section === 'ldap';
  if (OF_LIBRARIES.test(section) || COMPLETED.test(place) || ownKindOf(file, section) !== undefined) return true;
  return isListed(where) && !EXTENDED.test(place);
}

function slips(file: AuditFile<'oslo'>): (word: string) => string | undefined {
  return slipsOf(vocabulariesOf(file).flatMap((each) => each.words()));
}

/** One finding for each section: its lines went astray together. */
function logInsAstray(options: readonly OsloOption[]): readonly Hit[] {
  const told = new Set<string>();
  return options.flatMap(({ file, section, option }) => {
    if (!LOG_IN.test(option.key)) return [];
    const isWithout = section === 'DEFAULT' ? MAIN_FILE.test(file.name) : WITHOUT_LOG_IN.test(section);
    const place = `${file.path}\0${section}`;
    // The monitors of Masakari log in by [api].
    if (serviceOf(file) === 'masakari' && section === 'api') return [];
    if (!isWithout || told.has(place)) return [];
    told.add(place);
    return [hit(file, option, `[${section}] takes no log-in: ${option.key} belongs into [keystone_authtoken] or the section of the service that is called`)];
  }); // prettier-ignore
}

function astray({ file, section, option }: OsloOption): readonly Hit[] {
  if (placed(option.key) === undefined) return [];
  const service = serviceOf(file);
  const places = PLACES.find(([of, key]) => key.test(option.key) && of.test(service))?.[2].split(' ');
  const name = section.toLowerCase();
  if (places === undefined || places.some((place) => place.toLowerCase() === name)) return [];
  // A section of a plugin may have an option of the same name.
  const isKnown = vocabulariesOf(file).some((each) => each.hasSection(name)) || ownKindOf(file, section) !== undefined;
  return isKnown
    ? [hit(file, option, `${option.key} stands in [${section}] and belongs into [${places[0] ?? ''}]`)]
    : [];
}

function misspelling({ file, option, entry, meant }: OsloOption): readonly Hit[] {
  const { key, value } = option;
  if (entry !== undefined && /^= ?\S/.test(value) && !/pass|secret|key/.test(key)) return [hit(file, option, `the second = is a part of the value of ${key}`)]; // prettier-ignore
  const plain = key.toLowerCase().replaceAll('-', '_');
  if (plain === key || meant !== undefined || WITH_HYPHEN.test(key) || isWord(file, key)) return [];
  const isMeant = entry !== undefined || (!key.includes('-') && vocabulariesOf(file).length > 0 && isWord(file, plain));
  return isMeant ? [hit(file, option, { message: `nothing reads ${key}`, write: plain })] : [];
}

function blankHeads(file: AuditFile<'oslo'>): readonly Hit[] {
  return file.document.sections.flatMap((section) => {
    const name = section.name.trim();
    if (name === section.name) return [];
    const isKnown = [OSLO, ...vocabulariesOf(file)].some((each) => each.hasSection(name.toLowerCase()));
    return isKnown ? [hit(file, section, { message: 'the blank is a part of the name of the section', write: `[${name}]` })] : [];
  }); // prettier-ignore
}
