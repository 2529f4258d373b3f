// Service options, SSH access and TLS of a Kolla-Ansible cloud, as lines of a spec. Storage is in kolla-storage.ts.
// Manual: https://docs.openstack.org/kolla-ansible/latest/admin/tls.html
import type { FoundHost, Said } from './found.ts';
import type { Placed } from './kolla-hosts.ts';
import { DVR_SWITCHES } from './kolla-networks.ts';
import type { Settings } from './kolla-settings.ts';
import {
  BACKENDS,
  NO_BACKEND,
  TELEMETRY,
  VIRT_TYPES,
  certificateEntry,
  entry,
  mapping,
  neutronEntries,
  octaviaEntry,
} from './services.ts';

const PROVIDERS = 'keystone_identity_providers';

export function servicesOf(settings: Settings, hosts: readonly FoundHost[]): readonly Said[] {
  const core = settings.isOn('enable_openstack_core', true);
  const dvr = DVR_SWITCHES.filter((key) => settings.takeSwitch(key)).join(', ');
  if (!settings.has('neutron_plugin_agent')) settings.note('neutron_plugin_agent', NO_BACKEND);
  if (settings.has(PROVIDERS))
    settings.note(
      PROVIDERS,
      'write the OpenID Connect provider under services.keystone.oidc, and register its new redirect URIs; mappings and SAML do not carry over',
    );
  return [
    ...mapping('keystone', entry('region', settings.take('openstack_region_name'), 'RegionOne')),
    ...mapping('nova', entry('virtType', settings.takeIf('nova_compute_virt_type', VIRT_TYPES), 'kvm')),
    ...mapping('neutron', [
      ...neutronEntries(hosts, settings.takeIf('neutron_plugin_agent', BACKENDS)),
      ...(dvr === '' ? [] : [{ value: 'dvr: true', from: dvr }]),
    ]),
    ...(settings.takeSwitch('enable_heat', core) ? [{ value: 'heat: true', from: 'enable_heat' }] : []),
    ...[...TELEMETRY, 'barbican'].flatMap((name) =>
      settings.takeSwitch(`enable_${name}`) ? [{ value: `${name}: true`, from: `enable_${name}` }] : [],
    ),
    ...(settings.takeSwitch('enable_octavia') ? [octaviaOf(settings, hosts)] : []),
    ...(settings.takeSwitch('enable_horizon', core) ? [] : [{ value: 'horizon: false', from: 'enable_horizon' }]),
    ...monitoringOf(settings),
  ];
}

export function sshOf(
  settings: Settings,
  placed: readonly Placed[],
  specPath: (path: string) => string,
): readonly Said[] {
  const hosts = placed.map(({ host }) => host);
  // One host's port or key would lock hastack out of the others.
  const onEveryHost = (name: string, valid: RegExp): Said | undefined => {
    const keys = [`ansible_${name}`, `ansible_ssh_${name}`];
    const everywhere = hosts.every((host) => keys.some((key) => valid.test(settings.of(host, key) ?? '')));
    return everywhere ? settings.takeCommon(hosts, ...keys) : undefined;
  };
  const user = settings.takeCommon(hosts, 'ansible_user', 'ansible_ssh_user');
  const [port, key] = [onEveryHost('port', /^\d+$/), onEveryHost('private_key_file', /./)];
  return mapping('ssh', [
    ...(port === undefined ? [] : [{ ...port, value: `port: ${port.value}` }]),
    ...entry('identity', key && { ...key, value: specPath(key.value) }),
    ...entry('user', user && { ...user, from: `${user.from}; sudo must not ask for a password` }, 'root'),
  ]);
}

export function tlsOf(settings: Settings): readonly Said[] {
  // With one VIP, users get the internal certificate.
  const oneVip =
    settings.of(undefined, 'kolla_external_vip_address') === settings.of(undefined, 'kolla_internal_vip_address');
  const side = ['external', ...(oneVip ? ['internal'] : [])].find((each) => settings.isOn(`kolla_enable_tls_${each}`));
  const backend = 'kolla_enable_tls_backend';
  return mapping('tls', [
    ...(side === undefined ? [] : [certificateOf(settings, side)]),
    ...(settings.takeSwitch(backend) ? [{ value: 'backends: true', from: backend }] : []),
  ]);
}

/** Kolla deploys the amphora provider unless octavia_provider_drivers leaves it out. */
function octaviaOf(settings: Settings, hosts: readonly FoundHost[]): Said {
  const drivers = settings.take('octavia_provider_drivers');
  const from = drivers === undefined ? 'enable_octavia' : `enable_octavia, ${drivers.from}`;
  if (drivers !== undefined && !/\b(?:amphora(?:v2)?|octavia)\s*:/.test(drivers.value)) return octaviaEntry(from);
  const switched = ({ roles }: FoundHost): boolean => roles.includes('network') || roles.includes('compute');
  if (hosts.filter(({ roles }) => roles.includes('control')).every(switched))
    return { value: 'octavia: { amphora: true }', from: `${from}; with OVN, users ask for --provider amphora` };
  settings.note(
    'enable_octavia',
    'amphorae are left out; give the controllers the role network, then write octavia: { amphora: true }',
  );
  return octaviaEntry(from);
}

function monitoringOf(settings: Settings): readonly Said[] {
  if (!settings.takeSwitch('enable_prometheus')) return [];
  for (const part of ['server', 'alertmanager', 'node_exporter']) {
    if (settings.isOn(`enable_prometheus_${part}`)) settings.take(`enable_prometheus_${part}`);
  }
  // No example address: `check` warns until the alerts have a real receiver.
  const edit = 'who gets the alerts, { mail: { to: [ADDRESS], server: "HOST:587" } }';
  return [{ value: 'monitoring: true', from: 'enable_prometheus; runs on the controllers', edit }];
}

function certificateOf(settings: Settings, side: string): Said {
  const [from, file] = [`kolla_enable_tls_${side}`, `kolla_${side}_fqdn_cert`];
  settings.take(from);
  return certificateEntry(from, settings.take(file)?.value ?? `the PEM file of HAProxy (${file})`);
}
