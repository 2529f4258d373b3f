// ST: settings of Ceph, its gateway, exports, Cinder and Glance that are read and do not do what their writer meant.
// Manuals: configuration references of Ceph, Cinder and Glance; exports(5)
import type { Option } from '../../../formats/document.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { remembered } from '../../../lib/remembered.ts';
import type { Estate } from '../../estate.ts';
import { listOf } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { faults } from '../../views/oslo-checks.ts';
import type { Fault } from '../../views/oslo-checks.ts';
import { isBlank } from '../../views/stand-ins.ts';

/** Option, a value that is wrong, and what to say of it. */
type Wrong = readonly (readonly [RegExp, RegExp, string])[];

const OPTIONS = 'Ceph 18.2: `ceph config help`';
const YES = /^(?:true|1|yes|on)$/i;
const OF_DRIVERS = [
  ['rbd_pool', /rbd/i],
  ['nfs_shares_config', /nfs|nas|netapp/i],
] as const;

const rules: readonly Rule[] = [
  {
    id: 'ST66', letter: 'H', effect: 'errors', source: 'exports(5): Machine Name Formats',
    title: 'The clients of an NFS export are written in a form that does not fit them',
    explanation: 'Wildcards are for names, not addresses, and commas do not part clients: they get "access denied".',
    remediation: 'Write a network as 10.0.0.0/24, and each client with options of its own: `a(rw) b(rw)`. Then `exportfs -ra`.',
    evaluate: (estate) => estate.of('exports').flatMap((file) => file.document.options.flatMap((option) => {
      const [client = ''] = option.value.split('(');
      if (/^\d{1,3}(?:\.\d{1,3}){0,2}(?:\.\*){1,3}$/.test(client)) return [hit(file, option, `${client} is an address with a wildcard`)];
      if (/^[\d.]{7,15}-[\d.]{1,15}$/.test(client)) return [hit(file, option, `${client} is a range`)];
      return /^[^-][^,]*,./.test(client) ? [hit(file, option, `${client} is taken for one name`)] : [];
    })),
  },
  {
    id: 'ST67', letter: 'H', effect: 'errors', source: 'exports(5): fsid',
    title: 'Two NFS exports have one fsid',
    explanation: 'The server tells exports apart by it: clients that mount one directory see the other.',
    remediation: 'Give each directory a number of its own, and 0 to one root at most. Clients must mount again.',
    evaluate: (estate) => estate.of('exports').flatMap((file) => {
      const first = new Map<string, string>();
      return file.document.options.flatMap((option) => {
        const [, client = '', id] = /^([^(]*)\([^)]{0,400}\bfsid=([\w-]+)/.exec(option.value) ?? [];
        if (id === undefined) return [];
        const other = first.get(`${client} ${id}`) ?? option.key;
        first.set(`${client} ${id}`, other);
        return other === option.key ? [] : [hit(file, option, `${other} has fsid=${id} too`)];
      });
    }),
  },
  {
    id: 'ST68', letter: 'M', effect: 'errors', source: 'exports(5): defaults are ro and root_squash',
    title: 'Options of an NFS export hold for the last client only',
    explanation: 'A client without parentheses gets the defaults: it can only read.',
    remediation: 'Write the options behind each client, without a blank: `a(rw,sync) b(rw,sync)`.',
    evaluate: (estate) => estate.of('exports').flatMap((file) => file.document.options.flatMap((option, index, all) => {
      const [before, next] = [all[index - 1], all[index + 1]];
      const hasDefaults = before?.key === option.key && before.value.startsWith('-');
      return !hasDefaults && /^[^-(][^(]*$/.test(option.value) && next?.key === option.key && /^[^(]+\((?:[^)]*,)?rw\b/.test(next.value) ? [hit(file, option, `${option.value} has no options, and may not write`)] : [];
    })),
  },
  {
    id: 'ST69', letter: 'H', effect: 'outage', source: 'Ceph 16.2: messages of radosgw',
    title: 'The front end of the object gateway is described wrongly',
    explanation: 'The gateway does not listen on that port.',
    remediation: 'Write `rgw_frontends = beast port=7480`, or `beast ssl_port=443 ssl_certificate=FILE`: no blanks around the equals signs, no commas between the settings.',
    evaluate: (estate) => inCeph(estate, [
      [/^rgw_frontends$/, /^beast\b[^,]*\bport=[\d.:+]*\ds\b/, 'has a port with s, which only civetweb knows; beast takes ssl_port'],
      [/^rgw_frontends$/, /port(?: +=|= )/, 'has a blank at an equals sign'],
      [/^rgw_frontends$/, /^(?:ssl_)?(?:port|endpoint)=/, 'does not begin with the name of a front end'],
      [/^rgw_frontends$/, /, *(?:ssl_\w+|port|endpoint)=/, 'has a comma, which begins another front end'],
      [/^rgw_frontends$/, /^beast\b[^,]*\bport=\d+\.\d/, 'has an address in port; beast takes it in endpoint'],
    ]),
  },
  {
    id: 'ST70', letter: 'H', effect: 'errors', source: `${OPTIONS}; messages of radosgw`,
    title: 'The object gateway has a name or the address of Keystone in the wrong form',
    explanation: 'Tokens are refused with 401, or buckets in host names are not found.',
    remediation: 'Write `rgw_keystone_url = http://HOST:5000` and `rgw_keystone_api_version = 3`; `rgw_dns_name` is a bare name.',
    evaluate: (estate) => inCeph(estate, [
      [/^rgw_keystone_url$/, /\/v(?:3|2\.0)\/?$/, 'ends with a version, which the gateway adds itself'],
      [/^rgw_keystone_api_version$/, /^(?![23]$)/, 'takes 2 or 3'],
      [/^rgw_dns_name$/, /:\/\/|:\d+$/, 'takes a name without scheme and port'],
    ]),
  },
  {
    id: 'ST71', letter: 'H', effect: 'errors', source: OPTIONS,
    title: 'A number in ceph.conf is in the wrong unit',
    explanation: 'Ceph keeps its default, or works with a limit that is far from what was meant.',
    remediation: 'Write sizes in bytes or with a unit (4G), and ratios as 0.85.',
    evaluate: (estate) => inCeph(estate, [
      [/^(?:(?:osd|mon)_memory_target|mds_cache_memory_limit|bluestore_block_(?:db|wal)_size)$/, /^[1-9]\d{0,5}$/, 'is in bytes: this is less than a megabyte'],
      [/^mon_osd_(?:near|backfill)?full_ratio$/, /^(?:[2-9]|[1-9]\d)(?:\.\d+)?$/, 'is a part of 1, not per cent'],
      [/^osd_journal_size$/, /^\d{8,}$/, 'is in megabytes'],
    ]),
  },
  {
    id: 'ST72', letter: 'H', effect: 'errors', source: 'Ceph 18.2: keyrings as ceph-authtool writes them, an entry for each name',
    title: 'A user of Ceph is pointed at the keyring of another',
    explanation: 'A keyring is searched for the name of the user. Unless the file has that entry too, the client finds no key.',
    remediation: 'Name the file that has the entry of this user.',
    evaluate: (estate) => estate.of('ceph').flatMap((file) => file.document.sections.flatMap(({ name, options }) => options.flatMap((option) => {
      const owner = option.key === 'keyring' ? /\.(client\.(?:cinder|cinder-backup|glance|nova|admin))\.keyring$/.exec(option.value)?.[1] : undefined;
      return owner !== undefined && /^client\.[\w-]+$/.test(name) && owner !== name ? [hit(file, option, `[${name}] reads the keyring of ${owner}`)] : [];
    }))),
  },
  {
    id: 'ST73', letter: 'L', effect: 'outage', source: 'ceph-deploy: ceph_deploy/mon.py (monitors are named after the short host name)',
    title: 'mon_initial_members has addresses or full names',
    explanation: 'It takes the names of the monitors, mostly `hostname -s`. New monitors that are not in it form no quorum, and no keys are made. A cluster that has had a quorum no longer needs it.',
    remediation: 'Write the names as they stand behind the dash in /var/lib/ceph/mon/ceph-NAME; addresses belong into mon_host.',
    evaluate: (estate) => inCeph(estate, [[/^mon_initial_members$/, /\w\.\w/, 'has a name with dots: is the monitor called so?']]),
  },
  {
    id: 'ST74', letter: 'L', effect: 'upkeep', source: OPTIONS,
    title: 'An option of Ceph that counts only when the cluster is made',
    explanation: 'Later the value is in the map of the OSDs: a change in the file does nothing.',
    remediation: 'Use `ceph osd set-nearfull-ratio`, `set-backfillfull-ratio` or `set-full-ratio`. An OSD that fills up wholly may not start again.',
    evaluate: (estate) => inCeph(estate, [[/^mon_osd_(?:near|backfill)?full_ratio$/, /^0?\./, 'does not change a cluster that exists']]),
  },
  {
    id: 'ST75', letter: 'H', effect: 'errors', source: 'measured with ceph-conf of Ceph 18.2',
    title: 'Options of the object gateway or of RBD stand where no client reads them',
    explanation: 'The gateway and librbd are clients: they read [global], [client] and [client.NAME], and keep their defaults.',
    remediation: 'Move them into [client.rgw.NAME], as the gateway is named in its unit, or into [client].',
    evaluate: (estate) => estate.of('ceph').flatMap((file) => file.document.sections.flatMap(({ name, options }) => {
      const lost = /^(?:global|client)\b/i.test(name) || isBlank(name) ? undefined : options.find(({ key }) => /^(?:rgw_(?:frontends|keystone_url|dns_name|zone)|rbd_(?:cache|default_features))$/.test(key));
      return lost === undefined ? [] : [hit(file, lost, `${lost.key} stands in [${name}]`)];
    })),
  },
  {
    id: 'ST84', letter: 'H', effect: 'errors', source: 'cinder/volume/drivers/rbd.py, backup/drivers/ceph.py; glance_store/_drivers/rbd.py',
    title: 'The option for ceph.conf names a keyring or a directory',
    explanation: 'The service finds no monitors there, and does not connect.',
    remediation: 'Name /etc/ceph/ceph.conf. The keyring is found by the name of the user, or by `keyring` in that file.',
    evaluate: (estate) => inServices(estate, [[/^(?:rbd|rbd_store|backup|images_rbd)_ceph_conf$/, /\.keyring$|^\/etc\/ceph\/?$/, 'takes the configuration file of Ceph']]),
  },
  {
    id: 'ST85', letter: 'H', effect: 'errors', source: 'cinder/volume/manager.py: volume_driver',
    title: 'A back end of Cinder has the driver of LVM and the options of another',
    explanation: 'The section was copied and its driver stayed: it looks for a volume group, and is down or makes its volumes on the local disk.',
    remediation: 'Write the driver that is meant: cinder.volume.drivers.rbd.RBDDriver or cinder.volume.drivers.nfs.NfsDriver. Volumes that it has made on LVM must be moved first.',
    evaluate: (estate) => faults(estate, /cinder/, (get, file) => file.document.sections.filter(({ name }) => name !== 'DEFAULT' && get(name, 'volume_group') === undefined).flatMap(({ name }) => {
      const driver = get(name, 'volume_driver');
      return OF_DRIVERS.filter(([key, fits]) => driver?.value.includes('.lvm.') === true && !fits.test(driver.value) && get(name, key) !== undefined).map(([key]): Fault => [driver, `[${name}] has ${key} and the driver of LVM`]);
    })),
  },
  {
    id: 'ST86', letter: 'M', effect: 'errors', source: 'cinder/volume/drivers/lvm.py: _update_volume_stats()',
    title: 'Two back ends of Cinder use one volume group',
    explanation: 'Each reports all of its room: the scheduler counts it twice, and both volume types lie on the same disks.',
    remediation: 'Give each back end a group of its own. Move the volumes of a back end before changing its group.',
    evaluate: (estate) => faults(estate, /cinder/, (get) => {
      const first = new Map<string, string>();
      return listOf(get('DEFAULT', 'enabled_backends')).flatMap((name): readonly Fault[] => {
        const group = get(name, 'volume_group');
        if (group === undefined || isBlank(group.value)) return [];
        const other = first.get(group.value) ?? name;
        first.set(group.value, other);
        return other === name ? [] : [[group, `[${other}] uses ${group.value} too`]];
      });
    }),
  },
  {
    id: 'ST87', letter: 'H', effect: 'errors', source: 'cinder/backup/drivers/nfs.py, volume/drivers/remotefs.py; glance_store/_drivers/filesystem.py',
    title: 'A share or directory for volumes or images has the wrong form',
    explanation: 'The service cannot mount or find it, and does not store there.',
    remediation: 'Write it as the message says.',
    evaluate: (estate) => inServices(estate, [
      [/^backup_share$/, /^[^:]+$/, 'takes SERVER:/PATH; a local directory needs the Posix driver and backup_posix_path'],
      [/^nas_share_path$/, /^[\w.-]+:\//, 'takes the path alone; the server goes into nas_host'],
      [/^nas_host$/, /:\//, 'takes the server alone; the path goes into nas_share_path'],
      [/^filesystem_store_datadir$/, /^[\w.-]+:\//, 'takes a local directory, without a scheme or server: mount the share there'],
      [/^node_staging_uri$/, /^\/|^file:\/\/\w/, 'takes file:///PATH'],
    ]),
  },
  {
    id: 'ST88', letter: 'M', effect: 'errors', source: 'cinder/context.py: get_internal_tenant_context()',
    title: 'The image cache of Cinder has no project for its volumes',
    explanation: 'The cache stays off: every volume from an image is downloaded and converted anew.',
    remediation: 'Write the ids, not the names, into cinder_internal_tenant_project_id and cinder_internal_tenant_user_id in [DEFAULT].',
    evaluate: (estate) => faults(estate, /cinder/, (get, file): readonly Fault[] => {
      const cache = file.document.sections.map(({ name }) => get(name, 'image_volume_cache_enabled')).find((option) => YES.test(option?.value ?? ''));
      const missing = ['project', 'user'].map((kind) => `cinder_internal_tenant_${kind}_id`).find((key) => get('DEFAULT', key) === undefined);
      return missing === undefined || get('DEFAULT', 'enabled_backends') === undefined ? [] : [[cache, `${missing} is not in [DEFAULT]`]];
    }),
  },
  {
    id: 'ST89', letter: 'M', effect: 'errors', source: 'cinder/volume/flows/api/create_volume.py: _extract_availability_zones()',
    title: 'The default zone of Cinder is not that of these back ends',
    explanation: 'Unless another host serves that zone, volumes without a zone are refused: "Availability zone is invalid".',
    remediation: 'Write the same name into storage_availability_zone, or into backend_availability_zone of a back end.',
    evaluate: (estate) => faults(estate, /cinder/, (get): readonly Fault[] => {
      const wanted = get('DEFAULT', 'default_availability_zone');
      const zones = listOf(get('DEFAULT', 'enabled_backends')).map((name) => (get(name, 'backend_availability_zone') ?? get('backend_defaults', 'backend_availability_zone') ?? get('DEFAULT', 'storage_availability_zone'))?.value ?? 'nova');
      return wanted === undefined || zones.length === 0 || zones.includes(wanted.value) || estate.oslo('cinder').length > 1 ? [] : [[wanted, `no back end here is in the zone ${wanted.value}`]];
    }),
  },
  {
    id: 'ST90', letter: 'H', effect: 'errors', source: 'glance_store: _drivers/filesystem.py, rbd.py (group glance_store)',
    title: 'An option of a store of Glance stands in [DEFAULT]',
    explanation: 'Since Juno it is not read there: the store has no directory, or images go to the default one.',
    remediation: 'Move it into [glance_store].',
    judgesName: true,
    evaluate: (estate) => faults(estate, /glance/, (get, file) => (file.document.sections.some(({ name }) => name === 'glance_store') && get('DEFAULT', 'enabled_backends') === undefined
      ? ['default_store', 'stores', 'filesystem_store_datadir', 'rbd_store_pool', 'rbd_store_user'].filter((key) => get('glance_store', key) === undefined).map((key): Fault => [get('DEFAULT', key), `${key} counts in [glance_store]`])
      : [])),
  },
  {
    id: 'ST91', letter: 'H', effect: 'errors', source: 'glance: glance/common/config.py, etc/glance-api-paste.ini',
    title: 'The flavor of Glance names no pipeline that is shipped',
    explanation: 'glance-api looks for glance-api-FLAVOR in its paste file, and ends with "Unable to load" unless somebody added it.',
    remediation: 'Write `flavor = keystone`; with the cache keystone+caching or keystone+cachemanagement.',
    evaluate: (estate) => faults(estate, /glance-api/, (get): readonly Fault[] => {
      const flavor = get('paste_deploy', 'flavor');
      const isKnown = flavor === undefined || isBlank(flavor.value) || /^(?:(?:keystone|trusted-auth)(?:\+cach(?:ing|emanagement))?|cach(?:ing|emanagement))$/.test(flavor.value);
      return isKnown || estate.of('paste').some(({ text }) => text.includes(`glance-api-${flavor.value}]`)) ? [] : [[flavor, `there is no pipeline glance-api-${flavor.value}`]];
    }),
  },
  {
    id: 'ST92', letter: 'H', effect: 'data', source: 'glance_store/_drivers/filesystem.py; cinder/backup/drivers/posix.py; tmpfiles.d(5)',
    title: 'Images or backups lie in a directory for temporary files',
    explanation: 'The system empties it at a boot or after some days: images stay "active" and have no data.',
    remediation: 'Use a directory below /var/lib. Glance records the path of each image: upload those that exist anew.',
    evaluate: (estate) => inServices(estate, [[/^(?:filesystem_store_datadir|backup_posix_path)$/, /^(?:\/var)?\/tmp(?:\/(?!.*(?:staging|task|work))|$)/, 'is in a temporary directory']]),
  },
  {
    id: 'ST93', letter: 'M', effect: 'errors', source: 'glance juno: etc/glance-api.conf',
    title: 'Glance or Cinder looks for Keystone on its own host',
    explanation: 'Old sample files have 127.0.0.1 there. Unless Keystone runs on this host, no token can be checked: requests end with 401, 500 or 503.',
    remediation: 'Write the address of the Keystone server, in each file of the service (glance-api.conf and glance-registry.conf), and restart it.',
    evaluate: (estate) => faults(estate, /glance|cinder/, (get, file) => {
      if (estate.hostOf(file).of('oslo').some(({ name }) => name.endsWith('keystone.conf'))) return [];
      const database = get('database', 'connection')?.value;
      // Packages of today ship auth_url with localhost, also to hosts on which the service does not run.
      const keys = ['identity_uri', 'auth_host', ...(database === undefined ? [] : ['auth_url'])];
      return /^sqlite|@(?:localhost|127\.)/.test(database ?? '') ? [] : keys.flatMap((key): readonly Fault[] => {
        const option = get('keystone_authtoken', key);
        return /^(?:https?:\/\/)?(?:localhost\b|127\.)/.test(option?.value ?? '') ? [[option, `${key} is a loopback address`]] : [];
      });
    }),
  },
]; // prettier-ignore

export default rules;

function inCeph(estate: Estate, wrong: Wrong): readonly Hit[] {
  return estate.of('ceph').flatMap((file) =>
    file.document.sections.flatMap(({ options }) => judged(options, wrong)).map(([option, message]) => hit(file, option, message)),
  ); // prettier-ignore
}

function inServices(estate: Estate, wrong: Wrong): readonly Hit[] {
  return faults(estate, /cinder|glance|nova/, (_, { document }) =>
    judged(flatMapped(document.sections, ({ name, options }) => (name.startsWith('os_glance_') ? [] : options)), wrong),
  ); // prettier-ignore
}

function judged(options: readonly Option[], wrong: Wrong): readonly (readonly [Option, string])[] {
  const rowsOf = remembered((key: string) => wrong.filter(([keys]) => keys.test(key)));
  return flatMapped(options, (option) => {
    const found = rowsOf(option.key).find(([, value]) => value.test(option.value));
    return found === undefined || isBlank(option.value) ? [] : [[option, `${option.key} ${found[2]}`] as const];
  });
}
