// OS: how services log users in. Tokens, the port of Keystone, the driver of the database.
// Manuals: Keystone configuration reference and release notes; oslo.cache
import type { AuditFile } from '../../estate.ts';
import { iniOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { allBinds, servicesOf } from '../../views/listeners.ts';
import { transports } from '../../views/rabbit.ts';

const OLD_ADMIN_PORT = 35_357;
const KEYSTONE_PORT = 5000;

const rules: readonly Rule[] = [
  {
    id: 'OS50', letter: 'H', effect: 'upkeep', source: 'Keystone release notes: PKI tokens are removed in Ocata, UUID tokens in Rocky', versions: 'OpenStack >= Rocky',
    title: 'Tokens of a kind that Keystone no longer has',
    explanation: 'Keystone does not start after the upgrade, and nobody can log in.',
    remediation: 'Write `provider = fernet`, run `keystone-manage fernet_setup --keystone-user keystone --keystone-group keystone` on one host, and copy the keys to the others. Tokens of the old kind end.',
    evaluate: (estate) => estate.oslo('keystone').flatMap((file) => {
      const provider = iniOption(file.document, 'token', 'provider');
      return provider !== undefined && /^(?:uuid|pkiz?)$|\.(?:uuid|pkiz?)\.Provider$/.test(provider.value) ? [hit(file, provider, { message: `the provider is ${provider.value}`, write: 'provider = fernet' })] : [];
    }),
  },
  {
    id: 'OS51', letter: 'M', effect: 'errors', source: 'Keystone configuration reference: max_active_keys (3: staged, primary, one secondary)',
    title: 'Old tokens end with each change of keys',
    explanation: 'No key is kept for what was signed before: all users are logged out, and long work such as an upload breaks off.',
    remediation: 'Write `max_active_keys = 3`, or more when keys change more often than tokens end.',
    evaluate: (estate) => estate.oslo('keystone').flatMap((file) => {
      const keys = iniOption(file.document, 'fernet_tokens', 'max_active_keys');
      return keys !== undefined && Number(keys.value) < 3 ? [hit(file, keys, { message: `max_active_keys is ${keys.value}`, write: 'max_active_keys = 3' })] : [];
    }),
  },
  {
    id: 'OS52', letter: 'H', effect: 'outage', source: 'Keystone installation guide: one port since the v2 API is gone; comparison of the files',
    title: 'A service asks a port of Keystone that nobody has',
    explanation: 'Port 35357 was that of administrators. Here nothing listens on it: the service cannot check a single token.',
    remediation: 'Write port 5000.',
    evaluate: (estate) => {
      if (!estate.of('oslo').some(({ text }) => text.includes(`:${OLD_ADMIN_PORT}`))) return [];
      const ports = new Set([...allBinds(estate), ...estate.hosts.flatMap(servicesOf)].map(({ port }) => port));
      return !ports.has(KEYSTONE_PORT) || ports.has(OLD_ADMIN_PORT) ? [] : estate.of('oslo').flatMap((file) => file.document.sections.flatMap(({ options }) => options.filter(({ key, value }) => /^(?:auth_url|auth_uri|www_authenticate_uri|identity_uri)$/.test(key) && /:35357\b/.test(value)).map((option) => hit(file, option, { message: `${option.key} has port ${OLD_ADMIN_PORT}`, write: `${option.key} = ${option.value.replace(':35357', ':5000')}` }))));
    },
  },
  {
    id: 'OS53', letter: 'M', effect: 'errors', source: 'https://bugs.launchpad.net/oslo.db/+bug/1350149; https://github.com/projectcalico/felix/issues/869: deadlocks of eventlet and MySQLdb',
    title: 'The driver of the database stops the whole service while it waits',
    explanation: 'mysql:// stands for MySQLdb. A request that waits for a lock stops the one that holds it: both fail after 50 s, "Lock wait timeout exceeded".',
    remediation: 'Write `mysql+pymysql://` and install PyMySQL (python3-pymysql).',
    evaluate: (estate) => transports(estate).flatMap(({ file }) => ['database', 'api_database'].flatMap((section) => {
      const option = iniOption(file.document, section, 'connection');
      return option?.value.startsWith('mysql://') === true ? [hit(file, option, 'connection starts with mysql://')] : [];
    })),
  },
  {
    id: 'MC05', letter: 'M', effect: 'errors', source: 'oslo.cache: backend; dogpile.cache.memory is a dictionary of one process',
    title: 'Every process has a cache of its own',
    explanation: 'A role that was taken away, or a token that was revoked, still counts in other processes and on other hosts until their copy ends.',
    remediation: 'Write `backend = oslo_cache.memcache_pool` and memcache_servers.',
    evaluate: (estate) => estate.of('oslo').flatMap((file) => {
      const backend = iniOption(file.document, 'cache', 'backend');
      return backend?.value === 'dogpile.cache.memory' && isCached(file) ? [hit(file, backend, 'backend is dogpile.cache.memory')] : [];
    }),
  },
]; // prettier-ignore

export default rules;

/** Keystone caches unless it is told not to; the others when they are told to. */
function isCached(file: AuditFile<'oslo'>): boolean {
  const enabled = iniOption(file.document, 'cache', 'enabled')?.value;
  return enabled === undefined ? /keystone/.test(file.name) : /^(?:true|1|yes|on)$/i.test(enabled);
}
