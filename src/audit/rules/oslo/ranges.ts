// OT: values that the declaration of their option refuses, and names of drivers that a service does not have.
// Sources: oslo.config types.py; the declarations and entry points of the services in 2025.1
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { nearest } from '../../../lib/nearest.ts';
import type { Estate } from '../../estate.ts';
import { listOf } from '../../estate.ts';
import { installedRelease, isBefore, vocabulariesOf } from '../../releases/openstack.ts';
import { FORMS, UNLISTED } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { osloOptions } from '../../views/oslo-options.ts';
import type { OsloOption } from '../../views/oslo-options.ts';
import { ownKindOf, serviceOf } from '../../views/own-sections.ts';
import { holdsSecret } from '../../views/secrets.ts';
import { isBlank } from '../../views/stand-ins.ts';

const DECLARED_IN = '2025.1';
const NUMBER = /^[+-]?\d+(?:\.\d+)?$/;
/** What fits a form, and its name. */
const KINDS: Readonly<Record<string, readonly [RegExp, string]>> = {
  int: [/^[+-]?\d+$/, 'a whole number'],
  bool: [/^(?:true|false|yes|no|on|off|1|0)$/i, 'true or false'],
  ip: [/^[\d.]+$|:/, 'an address, not a name'],
  pairs: [/:[^,:]*$/, 'NAME:VALUE, with commas between'],
  brackets: [/^\[[^]*\]$/, 'a list in [ and ]'],
};
/** Declared with ignore_case, or judged by OT03 and NE10. */
const ANY_CASE = /^(?:memcache_security_strategy|log_rotat\w+|backup_compression_algorithm|image_cache_driver|\w*storage_protocol|virt_type|loadbalancer_topology)$/; // prettier-ignore

/** By service/section/option. Other packages may add drivers: only what is close to one of these is reported. */
const DRIVERS: ReadonlyMap<string, string> = new Map(Object.entries({
  'octavia/controller_worker/amphora_driver': 'amphora_haproxy_rest_driver amphora_noop_driver',
  'octavia/controller_worker/compute_driver': 'compute_nova_driver compute_noop_driver',
  'octavia/controller_worker/network_driver': 'allowed_address_pairs_driver network_noop_driver',
  'octavia/controller_worker/volume_driver': 'volume_cinder_driver volume_noop_driver',
  'octavia/certificates/cert_manager': 'barbican_cert_manager castellan_cert_manager local_cert_manager noop_cert_manager',
  'octavia/certificates/cert_generator': 'local_cert_generator anchor_cert_generator',
  'masakari/default/notification_driver': 'taskflow_driver',
  'keystone/token/provider': 'fernet jws uuid pki pkiz',
  'keystone/identity/driver': 'sql ldap',
  'glance/image_import_opts/image_import_plugins': 'image_conversion image_decompression inject_image_metadata no_op',
  'glance/default/enabled_import_methods': 'glance-direct web-download copy-image glance-download',
  'cinder/default/scheduler_default_filters': 'AvailabilityZoneFilter CapacityFilter CapabilitiesFilter DriverFilter InstanceLocalityFilter DifferentBackendFilter SameBackendFilter JsonFilter RetryFilter',
  'all/oslo_messaging_notifications/driver': 'messagingv2 messaging routing log test noop',
})); // prettier-ignore

const rules: readonly Rule[] = [
  {
    id: 'OT33', letter: 'H', effect: 'outage', source: 'oslo.config types.py; the declarations of these options in 2025.1; seen with Keystone 27, Glance 30, Cinder 26 and Octavia 16',
    title: 'A value outside of what its option takes',
    explanation: 'The service fails when it reads the option: at its start, or with the first request that needs it.',
    remediation: 'Write the value as the finding says.',
    versions: 'limits as in 2025.1; an older release may take more',
    evaluate: (estate) => {
      const isOlder = isBefore(installedRelease(estate) ?? DECLARED_IN, DECLARED_IN);
      return told(estate, (where) => wrongCase(where) ?? (isOlder ? undefined : wrongForm(where)));
    },
  },
  {
    id: 'OT34', letter: 'H', effect: 'outage', source: 'the entry points of Keystone, Octavia, Masakari, Glance, Cinder and oslo.messaging; seen with those of 2025.1',
    title: 'A driver or plugin is not called so',
    explanation: 'The service finds no driver of that name: it does not start, or what needs the driver fails.',
    remediation: 'Write the name that the finding gives.',
    evaluate: (estate) => told(estate, wrongDriver),
  },
  {
    id: 'OT35', letter: 'H', effect: 'outage', source: 'oslo.config cfg.py: $name in a value stands for another option; seen with oslo.config 9.7.1',
    title: 'A value refers to an option that does not exist, or to itself',
    explanation: 'Variables of the shell are not filled in. The service fails with "no such option" or a RecursionError when it reads the value.',
    remediation: 'Write the value itself, or $$ for a dollar sign.',
    judgesName: true,
    // Elsewhere it may be a script that has yet to write the file.
    evaluate: (estate) => osloOptions(estate).filter(({ file }) => !file.isTemplate && /(?:^|\/)etc\//.test(file.path)).flatMap(looseReference),
  },
]; // prettier-ignore

export default rules;

function told(estate: Estate, judge: (where: OsloOption) => string | undefined): readonly Hit[] {
  return flatMapped(osloOptions(estate), (where) => {
    const { file, option } = where;
    const fault = judge(where);
    // Comments and continued lines are OS85.
    return fault === undefined || isBlank(option.value) || /[#\n]/.test(option.value)
      ? []
      : [hit(file, option, `${option.key} ${fault}`)];
  });
}

/** Other values that are none of the words are TY05. */
function wrongCase({ option: { key, value }, entry }: OsloOption): string | undefined {
  const words = entry?.values?.split('|') ?? [];
  if (words.length < 2 || words.includes(value) || ANY_CASE.test(key)) return undefined;
  const meant = words.find((word) => word.toLowerCase() === value.toLowerCase());
  return meant === undefined ? undefined : `is ${value}; it takes ${meant}, written so`;
}

function wrongForm({ file, section, option: { key, value }, entry }: OsloOption): string | undefined {
  if (FORMS.entries(key).length === 0) return undefined;
  const own = ownKindOf(file, section);
  const name = own ?? section.toLowerCase();
  const form = (FORMS.find(`${serviceOf(file)}/${name}`, key) ?? FORMS.find(`all/${name}`, key))?.values;
  // Where the list of the service has the kind, TY05 and TY08 judge it.
  const isJudged = entry?.values !== undefined;
  if (form === undefined) return undefined;
  if (form.includes('..')) return NUMBER.test(value) ? outOfRange(Number(value), form) : isJudged ? undefined : 'takes a number'; // prettier-ignore
  if (isJudged) return undefined;
  const words = form.split('|');
  if (words.length > 1)
    return words.includes(value) ? undefined : `is ${value}; ${DECLARED_IN} takes ${words.join(', ')}`;
  const [pattern, kind] = KINDS[form] ?? [];
  return pattern === undefined || pattern.test(value) ? undefined : `takes ${kind ?? ''}`;
}

function outOfRange(value: number, range: string): string | undefined {
  const [least = '', most = ''] = range.split('..');
  if (least !== '' && value < Number(least)) return `is ${value}; ${DECLARED_IN} takes at least ${least}`;
  return most !== '' && value > Number(most) ? `is ${value}; ${DECLARED_IN} takes at most ${most}` : undefined;
}

function wrongDriver({ file, section, option }: OsloOption): string | undefined {
  const place = `${section.toLowerCase()}/${option.key}`;
  const service = serviceOf(file);
  if (service === 'cinder' && option.key === 'volume_driver' && /^[\w-]+$/.test(option.value))
    return 'takes the whole path of a class, such as cinder.volume.drivers.lvm.LVMVolumeDriver';
  if (service === 'masakari' && place === 'default/notification_driver' && /^(?:messaging(?:v2)?|noop|log)$/.test(option.value))
    return 'is the driver of the recovery in Masakari, taskflow_driver; that of oslo.messaging is `driver` in [oslo_messaging_notifications]';
  const names = (DRIVERS.get(`${service}/${place}`) ?? DRIVERS.get(`all/${place}`))?.split(' ');
  if (names === undefined) return undefined;
  const items = listOf(option).map((item) => item.replaceAll(/[[\]'"]/g, '').trim());
  return items.filter((item) => item !== '' && !names.includes(item)).flatMap((item) => {
    const meant = names.find((name) => name.startsWith(`${item}_`)) ?? nearest(item, names);
    return meant === undefined ? [] : [`has ${item}; there is ${meant}`];
  })[0];
} // prettier-ignore

/** In passwords it is OS87. */
function looseReference({ file, section, option, entry }: OsloOption): readonly Hit[] {
  if (entry === undefined && ownKindOf(file, section) === undefined) return [];
  const name = /\$\{?([A-Za-z_]\w*)(?![\w.])/.exec(option.value.replaceAll(/\$\$|\\\$/g, '-'))?.[1];
  if (name === undefined || holdsSecret(option.key) || /\{[{%]|<%/.test(option.value)) return [];
  if (name === option.key && section === 'DEFAULT') return [hit(file, option, `${name} refers to itself`)];
  const isOption = vocabulariesOf(file).some((each) => each.entries(name).length > 0) || UNLISTED.entries(name).length > 0; // prettier-ignore
  // The image of a container may fill in names in capitals when it starts.
  return isOption || name === name.toUpperCase() ? [] : [hit(file, option, `${option.key} refers to ${name}, which is no option`)]; // prettier-ignore
}
