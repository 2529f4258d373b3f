// OT: texts that oslo.config lets pass and the code that uses them refuses.
// Sources: oslo.log log.py; oslo.cache core.py; tooz; Glance api/common.py; glance_store; Cinder remotefs.py; Keystone
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { remembered } from '../../../lib/remembered.ts';
import type { Estate } from '../../estate.ts';
import { listOf } from '../../estate.ts';
import { installedRelease, isBefore } from '../../releases/openstack.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { faults } from '../../views/oslo-checks.ts';
import type { Fault, Get } from '../../views/oslo-checks.ts';
import { osloOptions } from '../../views/oslo-options.ts';
import { serviceOf } from '../../views/own-sections.ts';
import { isBlank } from '../../views/stand-ins.ts';

const YES = /^(?:1|yes|true|on)$/i;
const MOST_BCRYPT_ROUNDS = 31;

/** service/section/option, what is wrong, and what to say of it. */
const WRONG: readonly (readonly [place: RegExp, value: RegExp, message: string])[] = [
  [
    /\/default\/default_log_levels$/,
    /(?:^|,)\s*[\w.]+\s*(?:,|$)|=(?!\s*(?:DEBUG|INFO|WARN|WARNING|ERROR|CRITICAL|FATAL|TRACE|AUDIT|NOTSET|\d+)\b)/,
    'takes MODULE=LEVEL, with DEBUG, INFO, WARN or ERROR in capitals',
  ],
  [
    /\/default\/syslog_log_facility$/,
    /^(?!(?:LOG_)?(?:KERN|USER|MAIL|DAEMON|AUTH|AUTHPRIV|SYSLOG|LPR|NEWS|UUCP|CRON|FTP|LOCAL[0-7])$)/i,
    'takes LOG_USER, LOG_DAEMON or LOG_LOCAL0 to LOG_LOCAL7',
  ],
  [
    /\/cache\/backend$/,
    /^(?:memcached?|redis|memcache_pool)$/,
    'takes a whole name, such as oslo_cache.memcache_pool or dogpile.cache.redis',
  ],
  [/\/cache\/backend_argument$/, /^[^:]+$|^[\d.]+:\d+$/, 'takes NAME:VALUE, such as url:HOST:11211'],
  [/\/coordination\/backend_url$/, /^(?![\w+]+:\/\/)/, 'begins with its kind, such as etcd3+http:// or redis://'],
  [
    /^glance\/default\/user_storage_quota$/,
    /^(?!\d+(?:[KMGT]?B)?$)/,
    'takes a whole number, alone or with B, KB, MB, GB or TB',
  ],
  [/^glance\/default\/hashing_algorithm$/, /-|^(?:none|false)$/i, 'takes a name of Python, such as sha512'],
  [/^glance\/[^/]+\/filesystem_store_datadirs$/, /:\s*[a-z]/i, 'takes DIRECTORY:NUMBER, one on each line'],
  [
    /^cinder\/[^/]+\/nas_secure_file_(?:operations|permissions)$/,
    /^(?!(?:auto|true|false)$)/i,
    'takes auto, true or false',
  ],
];

const rules: readonly Rule[] = [
  {
    id: 'OT36', letter: 'H', effect: 'outage', source: 'oslo.log log.py; oslo.cache core.py; Glance api/common.py; Cinder remotefs.py; seen with Keystone 27, Glance 30 and Cinder 26',
    title: 'A value that the service cannot use',
    explanation: 'The service ends at its start, or starts and fails at each request that needs the value.',
    remediation: 'Write the value as the finding says.',
    evaluate: (estate) => [...wrongValues(estate), ...faults(estate, /./, cache), ...faults(estate, /keystone/, rounds), ...faults(estate, /glance-api/, stores)],
  },
  {
    id: 'OT37', letter: 'M', effect: 'upkeep', source: 'keystone/common/manager.py: "Remove loading drivers outside of their expected namespaces" (May 2017); seen with Keystone 27', versions: 'OpenStack >= Pike',
    title: 'A driver of Keystone is named by its class',
    explanation: 'Since Pike Keystone does not start with it: "Unable to find ... driver".',
    remediation: 'Write the short name.',
    evaluate: (estate) => isBefore(installedRelease(estate) ?? 'pike', 'pike') ? [] : flatMapped(osloOptions(estate), ({ file, option }) => {
      const name = option.key === 'driver' && serviceOf(file) === 'keystone' ? /^keystone\.[\w.]{1,60}\.backends\.(sql|ldap)\.\w+$/.exec(option.value)?.[1] : undefined;
      return name === undefined ? [] : [hit(file, option, { message: 'driver is the path of a class, as before Pike', write: `driver = ${name}` })];
    }),
  },
]; // prettier-ignore

export default rules;

function wrongValues(estate: Estate): readonly Hit[] {
  const wrongAt = remembered((place: string) => WRONG.find(([pattern]) => pattern.test(place)));
  return flatMapped(osloOptions(estate), ({ file, section, option }) => {
    const place = `${serviceOf(file)}/${section.toLowerCase()}/${option.key}`;
    const [, wrong, message = ''] = wrongAt(place) ?? [];
    const isWrong = wrong?.test(option.value) === true && !isBlank(option.value) && !option.value.includes('#');
    return isWrong ? [hit(file, option, `${option.key} ${message}`)] : [];
  });
}

function cache(get: Get): readonly Fault[] {
  const backend = get('cache', 'backend')?.value ?? '';
  const on = (key: string) => (YES.test(get('cache', key)?.value ?? '') ? get('cache', key) : undefined);
  const isOther = /^(?:dogpile\.cache\.(?!pymemcache$)|oslo_cache\.)\w+$/.test(backend);
  return [
    [/^dogpile\.cache\.(?:memcached|pylibmc)$/.test(backend) ? on('tls_enabled') : undefined, `${backend} has no TLS; oslo_cache.memcache_pool has`],
    [isOther ? on('enable_retry_client') : undefined, 'enable_retry_client needs the backend dogpile.cache.pymemcache'],
  ]; // prettier-ignore
}

function rounds(get: Get): readonly Fault[] {
  const option = get('identity', 'password_hash_rounds');
  const isBcrypt = (get('identity', 'password_hash_algorithm')?.value ?? 'bcrypt').startsWith('bcrypt');
  return isBcrypt && Number(option?.value) > MOST_BCRYPT_ROUNDS ? [[option, 'for bcrypt the rounds are an exponent from 4 to 31; the default is 12']] : []; // prettier-ignore
}

function stores(get: Get): readonly Fault[] {
  const enabled = get('DEFAULT', 'enabled_backends');
  const pairs = listOf(enabled).map((store) => store.split(':').map((part) => part.trim()));
  const chosen = get('glance_store', 'default_backend');
  const isTwice = new Set(pairs.map(([name]) => name)).size < pairs.length;
  return [
    [isTwice ? enabled : undefined, 'two stores have one name; it takes NAME:KIND'],
    [pairs.some(([name, kind]) => name === chosen?.value && kind === 'http') ? chosen : undefined, 'the default store is of the kind http, which takes no uploads'],
  ]; // prettier-ignore
}
