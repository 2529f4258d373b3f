// The services that a spec can name, from their declarations in services/.
import type { OptionValue, Role } from '../model/cluster.ts';
import { SERVICES } from './services/registry.gen.ts';
import type { ServiceName } from './services/registry.gen.ts';
import type { OpenStackService, Profile } from './services/service.ts';

export { SERVICES };
export type { ServiceName };

/** The order of lists, from what is below to what stands on it. Services without a place here come last. */
const ORDER: readonly ServiceName[] = [
  'base', 'chrony', 'certificates', 'firewall',
  'galera', 'rabbitmq', 'memcached', 'haproxy', 'keepalived', 'keystone', 'pacemaker', 'qdevice', 'mariadb', 'drbd', 'etcd', 'valkey',
  'glance', 'placement', 'nova', 'neutron', 'cinder', 'horizon', 'heat', 'swift', 'ceilometer', 'gnocchi', 'aodh', 'octavia', 'barbican',
  'ceph', 'radosgw', 'instance-ha', 'exporters', 'monitoring', 'logs', 'desktops', 'vdi-edge',
]; // prettier-ignore

export const SERVICE_NAMES: readonly ServiceName[] = [
  ...new Set([...ORDER, ...(Object.keys(SERVICES) as readonly ServiceName[])]),
];

/** The dashboard comes last, after the services that it shows. Rendered files keep this order. */
export const OPENSTACK_SERVICES: readonly (OpenStackService & { readonly name: ServiceName })[] = SERVICE_NAMES.flatMap(
  (name) => {
    const { openstack } = SERVICES[name];
    return openstack === undefined ? [] : [{ name, ...openstack }];
  },
).toSorted((a, b) => Number(a.name === 'horizon') - Number(b.name === 'horizon'));

export function isDeployable(service: ServiceName): boolean {
  return SERVICES[service].planned !== true;
}

export function isOnEveryHost(service: ServiceName): boolean {
  return SERVICES[service].onEveryHost === true;
}

/** Every configuration file a spec may override options of, by base name. */
export function knownConfigFiles(): readonly string[] {
  return SERVICE_NAMES.flatMap((name) => SERVICES[name].files ?? []);
}

export interface ProfileOption {
  readonly service: ServiceName;
  /** undefined: an option of the service itself. */
  readonly file: string | undefined;
  /** '' in files without sections. */
  readonly section: string;
  readonly option: string;
  readonly value: OptionValue;
  readonly why: string;
  readonly forContainers?: readonly Role[];
}

/** Every option that a profile sets, of all services. */
export function optionsFor(profile: Profile | 'twin'): readonly ProfileOption[] {
  return SERVICE_NAMES.flatMap((service) =>
    (SERVICES[service].profiles ?? [])
      .filter((setting) => setting.for === profile)
      .flatMap((setting) => {
        const [file, section = ''] = setting.in ?? [];
        const why = setting.for === 'twin' ? setting.why : `tuning ${profile}: ${setting.why} (${setting.source})`;
        const roles = setting.for === 'twin' && setting.forContainers ? { forContainers: setting.forContainers } : {};
        return Object.entries(setting.set).map(([option, value]) => ({
          service,
          file,
          section,
          option,
          value,
          why,
          ...roles,
        }));
      }),
  );
}
