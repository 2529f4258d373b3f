// OS: the sections with which services log in to Keystone. A line that nobody reads, or a missing project, shows only
// when the first token is refused.
// Sources: the declarations of options in keystonemiddleware and keystoneauth (knowledge/options/oslo.yaml)
import type { Option } from '../../../formats/document.ts';
import { hasNoHeads } from '../../ini-fragments.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { iniOption } from '../../estate.ts';
import { OSLO } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { osloOptions } from '../../views/oslo-options.ts';
import type { OsloOption } from '../../views/oslo-options.ts';

const TOKENS = 'keystone_authtoken';
/** The middleware read these, or did for a while, and the list of releases does not have them. */
const UNLISTED = /^(?:admin_(?:user|project)_domain_(?:id|name)|http_handler|log_name|project|oslo_config_\w+)$/;
/** The plugins of keystoneauth; those of others bring their own options. */
const OWN_PLUGIN = /^(?:(?:v[23])?(?:password|token)|v3applicationcredential|admin_token)?$/;
const SCOPE = /^(?:(?:os_)?(?:project|tenant)_(?:name|id)|domain_(?:name|id)|system_scope|trust_id)$/;
const OLD_SCOPE = /^admin_(?:tenant_name|token)$/;

const rules: readonly Rule[] = [
  {
    id: 'OS82', letter: 'M', effect: 'errors', source: 'keystonemiddleware auth_token and the plugins of keystoneauth: their declarations of options, up to 2026.1',
    title: 'An option that [keystone_authtoken] never had',
    explanation: 'The service passes over the line without a word. When it was meant as a part of the log-in, Keystone refuses the service, and the service every token.',
    remediation: 'Write the option as the manual of keystonemiddleware has it, or remove the line.',
    judgesName: true,
    evaluate: (estate) => osloOptions(estate).filter(isStranger).map(({ file, option }) => {
      const meant = meantBy(file, option);
      return hit(file, option, `no release reads ${option.key} here${meant === undefined ? '' : `; there is ${meant}`}`);
    }),
  },
  {
    id: 'OS83', letter: 'H', effect: 'errors', source: 'Keystone api/_shared/authentication.py: without a scope the default project of the user counts; keystonemiddleware: admin_tenant_name (admin by default)',
    title: 'A service logs in without a project',
    explanation: 'Its token is for the default project of its user (with admin_user: for the project admin). Unless it has a role there, it can neither check tokens nor call other services.',
    remediation: 'Write project_name and project_domain_name in the section; beside admin_user it is admin_tenant_name.',
    evaluate: (estate) => estate.of('oslo').flatMap((file) => [...new Set(file.document.sections.map(({ name }) => name))].flatMap((section) => withoutProject(estate, file, section))),
  },
]; // prettier-ignore

export default rules;

/** What is misspelt is TY06, and what belongs into another section OS74. */
function isStranger({ file, section, option, entry, elsewhere, meant }: OsloOption): boolean {
  if (section !== TOKENS || (entry ?? elsewhere ?? meant) !== undefined) return false;
  const key = nameOf(option);
  const known = OSLO.find(TOKENS, key) !== undefined || UNLISTED.test(key);
  return !known && /^\w+$/.test(key) && option.value !== '' && OWN_PLUGIN.test(pluginOf(file, TOKENS));
}

/** The option with another first word, or without it: `auth_tenant_name`, `os_region_name`. */
function meantBy(file: AuditFile<'oslo'>, option: Option): string | undefined {
  const rest = nameOf(option).replace(/^[^_]+_/, '');
  const names = pluginOf(file, TOKENS) === '' ? [`admin_${rest}`, rest] : [rest];
  return names.find((name) => /_|^(?:username|password)$/.test(name) && OSLO.find(TOKENS, name) !== undefined);
}

function withoutProject(estate: Estate, file: AuditFile<'oslo'>, section: string): readonly Hit[] {
  const of = (key: string) => iniOption(file.document, section, key);
  const plugin = pluginOf(file, section);
  const isOld = plugin === '' && section === TOKENS;
  const user = isOld ? of('admin_user') : (of('username') ?? of('user_name') ?? of('user_id'));
  // The trustee of Heat has its scope from each trust.
  if (user === undefined || section === 'trustee' || hasNoHeads(file) || of('auth_section') !== undefined) return [];
  if (!isOld && !/^(?:v[23])?password$/.test(plugin)) return [];
  const scope = isOld ? OLD_SCOPE : SCOPE;
  if (linesOfLogIn(estate, file, section).some((option) => scope.test(nameOf(option)) && option.value !== ''))
    return [];
  return [hit(file, user, `[${section}] has ${user.key} and no ${isOld ? 'admin_tenant_name' : 'project_name'}`)];
}

/** With what may complete the section: drop-ins of the host that name no user of their own, and the filter of paste. */
function linesOfLogIn(estate: Estate, file: AuditFile<'oslo'>, section: string): readonly Option[] {
  const host = estate.hostOf(file);
  const hasUser = ({ document }: AuditFile<'oslo'>) => ['username', 'user_name', 'user_id', 'admin_user'].some((key) => iniOption(document, section, key) !== undefined); // prettier-ignore
  const parts = host.of('oslo').filter((other) => other === file || !hasUser(other) || areReadTogether(file, other));
  const sections = parts.flatMap(({ document }) => document.sections.filter(({ name }) => name === section));
  const filters = section === TOKENS ? host.of('paste').flatMap(({ document }) => document.sections) : [];
  return [...sections, ...filters.filter(({ name }) => name === 'filter:authtoken')].flatMap(({ options }) => options);
}

/** nova.conf and what lies in nova.conf.d. */
function areReadTogether(one: AuditFile, other: AuditFile): boolean {
  const main = ({ path }: AuditFile) => path.replace(/\.d\/[^/]+$/, '');
  return main(one) === main(other);
}

function pluginOf({ document }: AuditFile<'oslo'>, section: string): string {
  return (iniOption(document, section, 'auth_type') ?? iniOption(document, section, 'auth_plugin'))?.value ?? '';
}

function nameOf({ key }: Option): string {
  return key.replaceAll('-', '_');
}
