// What the answer file of Packstack says about a cloud. Answers of releases since 2013 are known by their old names too;
// of a key given twice the last one counts, as for Packstack.
// Manual: https://www.rdoproject.org/install/packstack/
import type { Role } from '../../model/cluster.ts';
import { parseAddress } from '../addresses.ts';
import type { FoundCloud, FoundHost, FoundProvider, Said } from './found.ts';
import { Answers } from './packstack-answers.ts';
import { providersOf, tunnelsOf } from './packstack-networks.ts';
import {
  BACKENDS,
  NEW_CEPH,
  NO_BACKEND,
  TELEMETRY,
  VIRT_TYPES,
  cephServices,
  certificateEntry,
  entry,
  lvmEntry,
  mapping,
  neutronEntries,
  octaviaEntry,
  newCephOn,
} from './services.ts';

export function readPackstack(text: string, file: string): FoundCloud {
  const answers = new Answers(text, file);
  const store = storeOf(answers);
  const hosts = hostsOf(answers, store.ceph);
  const providers = providersOf(answers);
  const found = {
    hosts,
    providers,
    apart: tunnelsOf(answers),
    publicVip: {},
    internalVip: {},
    services: [...store.lines, ...servicesOf(answers, hosts)],
    config: configOf(answers, providers),
    more: [...ntpOf(answers), ...tlsOf(answers)],
  };
  return { deployer: 'Packstack', ...found, lost: answers.report() };
}

function hostsOf(answers: Answers, ceph: boolean): readonly FoundHost[] {
  const controller = ['CONTROLLER_HOST', 'NOVA_API_HOST', 'KEYSTONE_HOST', 'GLANCE_HOST'];
  const storage = ['STORAGE_HOST', 'CINDER_HOST'];
  const every = (...names: readonly string[]): readonly string[] =>
    answers.take(...names) === undefined ? [] : answers.list(...names);
  if (answers.said(...storage)?.value === answers.said(...controller)?.value) answers.take(...storage);
  const placed: readonly (readonly [Role, readonly string[]])[] = [
    ['control', answers.takeFirst(...controller)],
    ['network', every('NETWORK_HOSTS', 'NEUTRON_L3_HOSTS', 'QUANTUM_L3_HOSTS', 'NOVA_NETWORK_HOSTS', 'NOVA_NETWORK_HOST')],
    ['storage', ceph ? answers.takeFirst(...storage, ...controller) : []],
    ['compute', every('COMPUTE_HOSTS', 'NOVA_COMPUTE_HOSTS')],
    ['database', every('MARIADB_HOST', 'MYSQL_HOST')],
    ['messaging', every('AMQP_HOST', 'QPID_HOST')],
  ]; // prettier-ignore
  const [, control = []] = placed[0] ?? [];
  const all = [...new Set(placed.flatMap(([, hosts]) => hosts))];
  return all.map((host) => {
    const roles = placed.filter(([, hosts]) => hosts.includes(host)).map(([role]) => role);
    const address = parseAddress(host);
    return {
      ...(address === undefined ? { name: host } : { address }),
      // Both run on the controllers unless said otherwise.
      roles: control.includes(host) ? roles.filter((role) => role !== 'database' && role !== 'messaging') : roles,
    };
  });
}

function storeOf(answers: Answers): { readonly ceph: boolean; readonly lines: readonly Said[] } {
  if (answers.takeSwitch('CINDER_INSTALL') === false) return { ceph: false, lines: [] };
  const from = 'CONFIG_CINDER_BACKEND';
  const backend = answers.said('CINDER_BACKEND')?.value ?? 'lvm';
  const [share] = backend === 'nfs' ? answers.takeFirst('CINDER_NFS_MOUNTS') : [];
  const cinder = (store: Said): ReturnType<typeof storeOf> => {
    answers.take('CINDER_BACKEND');
    return { ceph: false, lines: mapping('cinder', [store]) };
  };
  if (share !== undefined)
    return cinder({ value: `store: nfs, server: ${asText(share)}`, from: 'CONFIG_CINDER_NFS_MOUNTS' });
  // The volume group that Packstack creates itself is a loop file, for tests only.
  if (backend === 'lvm' && answers.takeSwitch('CINDER_VOLUMES_CREATE') === false)
    return cinder(lvmEntry(answers.take('CINDER_VOLUME_NAME'), from));
  const lvm = lvmEntry(answers.said('CINDER_VOLUME_NAME'), from).value;
  answers.note([from], `${NEW_CEPH}; for LVM, replace the lines ceph and glance with cinder: { ${lvm} }`);
  return { ceph: true, lines: cephServices(newCephOn(`${from} was ${backend.replaceAll('\n', '')}`), 1) };
}

function servicesOf(answers: Answers, hosts: readonly FoundHost[]): readonly Said[] {
  if (answers.said('NEUTRON_L2_AGENT') === undefined) answers.note(['CONFIG_NEUTRON_L2_AGENT'], NO_BACKEND);
  return [
    ...mapping('keystone', entry('region', answers.take('KEYSTONE_REGION'), 'RegionOne')),
    ...mapping('nova', entry('virtType', answers.takeIf('NOVA_LIBVIRT_VIRT_TYPE', VIRT_TYPES), 'kvm')),
    ...mapping('neutron', neutronEntries(hosts, answers.takeIf('NEUTRON_L2_AGENT', BACKENDS))),
    ...(answers.takeSwitch('HEAT_INSTALL') === true ? [{ value: 'heat: true', from: 'CONFIG_HEAT_INSTALL' }] : []),
    ...TELEMETRY.flatMap((name) => {
      const key = `${name.toUpperCase()}_INSTALL`;
      return answers.takeSwitch(key) === true ? [{ value: `${name}: true`, from: `CONFIG_${key}` }] : [];
    }),
    ...(answers.takeSwitch('LBAAS_INSTALL') === true ? [octaviaEntry('CONFIG_LBAAS_INSTALL')] : []),
    ...(answers.takeSwitch('HORIZON_INSTALL') === false
      ? [{ value: 'horizon: false', from: 'CONFIG_HORIZON_INSTALL' }]
      : []),
  ];
}

function configOf(answers: Answers, providers: readonly FoundProvider[]): readonly Said[] {
  const ratios = ['cpu', 'ram'].flatMap((kind) => {
    const said = answers.takeIf(`NOVA_SCHED_${kind}_ALLOC_RATIO`, /^\d+(?:\.\d+)?$/);
    return said === undefined ? [] : [{ ...said, value: `${kind}_allocation_ratio: ${said.value}` }];
  });
  const ranges = providers.flatMap(({ name, vlans }) => (vlans === undefined ? [] : [`${name}:${vlans}`]));
  return [
    ...mapping('nova.conf', mapping('DEFAULT', ratios)),
    ...(ranges.length === 0
      ? []
      : [
          {
            value: `ml2_conf.ini: { ml2_type_vlan: { network_vlan_ranges: ${asText(ranges.join(','))} } }`,
            from: 'CONFIG_NEUTRON_ML2_VLAN_RANGES',
          },
        ]),
  ];
}

function ntpOf(answers: Answers): readonly Said[] {
  const servers = answers.list('NTP_SERVERS');
  return answers.take('NTP_SERVERS') === undefined
    ? []
    : [{ value: `ntp: [${servers.join(', ')}]`, from: 'CONFIG_NTP_SERVERS' }];
}

function tlsOf(answers: Answers): readonly Said[] {
  if (!answers.isOn('HORIZON_SSL') || answers.said('HORIZON_SSL_CERT') === undefined) return [];
  const sources = ['CERT', 'CACERT', 'KEY'].flatMap((part) => answers.take(`HORIZON_SSL_${part}`)?.from ?? []);
  return mapping('tls', [certificateEntry('CONFIG_HORIZON_SSL', sources.join(', '))]);
}

/** As YAML reads it as text. */
function asText(text: string): string {
  return JSON.stringify(text);
}
