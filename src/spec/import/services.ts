// Lines of a spec that both importers write.
import { word } from '../wizard/word.ts';
import type { FoundHost, Said } from './found.ts';
import { namesWith } from './host-names.ts';

export const NEW_CEPH =
  'images, volumes and instance disks move to a new Ceph, which takes every empty disk of the storage hosts';
export const NO_BACKEND = 'not set, so the spec uses OVN; for Open vSwitch agents, write neutron: { backend: ovs }';
export const BACKENDS = /^(?:ovn|openvswitch)$/;
export const TELEMETRY = ['ceilometer', 'gnocchi', 'aodh'] as const;
export const VIRT_TYPES = /^(?:kvm|qemu)$/;

/** `name: { ... }` on one line; no line without entries. */
export function mapping(name: string, entries: readonly Said[]): readonly Said[] {
  if (entries.length === 0) return [];
  const joined = (part: keyof Said, separator: string): string =>
    entries.flatMap((each) => each[part] ?? []).join(separator);
  const edit = joined('edit', '; ');
  return [
    { value: `${name}: { ${joined('value', ', ')} }`, from: joined('from', ', '), ...(edit === '' ? {} : { edit }) },
  ];
}

/** `name: "value"`; no entry for the default. */
export function entry(name: string, said: Said | undefined, byDefault?: string): readonly Said[] {
  return said === undefined || said.value === byDefault
    ? []
    : [{ ...said, value: `${name}: ${JSON.stringify(said.value)}` }];
}

export function hostsEntry(names: readonly string[], from: string): Said {
  return { value: `hosts: [${names.map(word).join(', ')}]`, from };
}

/** Both deployers run the API on the controllers; hastack's default is the network hosts. */
export function neutronEntries(hosts: readonly FoundHost[], agent: Said | undefined): readonly Said[] {
  const [control, network] = [namesWith(hosts, 'control'), namesWith(hosts, 'network')];
  const dedicated = control.length > 0 && network.length > 0 && control.join() !== network.join();
  return [
    ...(agent?.value === 'openvswitch'
      ? [
          {
            value: 'backend: ovs',
            from: agent.from,
            edit: 'confirm that the external gateway answers pings: routers use them as a health check',
          },
        ]
      : []),
    ...(dedicated ? [hostsEntry(control, 'API on the controllers, routers on the network hosts')] : []),
  ];
}

/** With Open vSwitch agents, `check` then says that it is left out. */
export function octaviaEntry(from: string): Said {
  return {
    value: 'octavia: true',
    from: `${from}; the OVN provider only: HTTP rules and PROXY need { amphora: true }`,
  };
}

export function lvmEntry(group: Said | undefined, from: string): Said {
  return {
    value: `store: lvm, volumeGroup: ${JSON.stringify(group?.value ?? 'cinder-volumes')}`,
    from: group === undefined ? from : `${from}, ${group.from}`,
    edit: 'the volume group must exist on every controller that runs Cinder',
  };
}

export function certificateEntry(from: string, sources: string): Said {
  return {
    value: 'public: { certificate: tls/public.crt, key: tls/public.key }',
    from,
    edit: `copy the certificate chain and the private key into these two files, from ${sources}`,
  };
}

/** As in specs of `hastack init`. */
export function newCephOn(before: string): Said {
  return { value: 'ceph: { devices: { empty: true } }', from: `${before}; takes empty disks only` };
}

/** `ceph`: undefined where nothing is kept in one. */
export function cephServices(ceph: Said | undefined, controllers: number, glance = true): readonly Said[] {
  if (ceph === undefined) return [];
  return [
    ceph,
    ...(glance ? [{ value: 'glance: { store: ceph }', from: '' }] : []),
    ...(controllers > 1 ? [{ value: 'etcd: true', from: 'lets several servers look after one volume' }] : []),
  ];
}
