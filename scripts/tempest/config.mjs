// tempest.conf and clouds.yaml of a run, from the operator's clouds.yaml and what the cloud has. Pure.
// Source: tempest.conf.sample of Debian's tempest; the roles and scopes are those that hastack configures.

/** The one cloud of a clouds.yaml, or the one with this name. */
export function cloudOf(clouds, name) {
  const names = Object.keys(clouds?.clouds ?? {});
  const chosen = name ?? (names.length === 1 ? names[0] : undefined);
  const cloud = chosen === undefined ? undefined : clouds.clouds[chosen];
  if (cloud === undefined) throw new Error(`clouds.yaml has ${names.join(', ') || 'no cloud'}: name one with --cloud`);
  return cloud;
}

/** The same log-in under the name `cloud`, with the CA where the chroot has it. */
export function cloudsInside(cloud) {
  const { cacert, ...rest } = cloud;
  return { clouds: { cloud: { ...rest, ...(cacert === undefined ? {} : { cacert: '/srv/work/ca.crt' }) } } };
}

const TYPES = {
  cinder: ['volumev3', 'block-storage'],
  glance: ['image'],
  neutron: ['network'],
  nova: ['compute'],
  swift: ['object-store'],
  aodh: ['alarming'],
  gnocchi: ['metric'],
  load_balancer: ['load-balancer'],
  barbican: ['key-manager'],
};

/** `dashboard`: whether the spec has one; it is at the public VIP. */
export function tempestConf({ cloud, found, guestUser, dashboard, amphora }) {
  const offered = ([, types]) => types.some((type) => found.services.includes(type));
  return {
    DEFAULT: { log_dir: '/srv/work/log', use_stderr: false },
    oslo_concurrency: { lock_path: '/srv/work/lock' },
    ...logIn(cloud),
    // The new defaults and scopes are on everywhere but in Cinder.
    enforce_scope: {
      keystone: true,
      nova: true,
      neutron: true,
      glance: true,
      placement: true,
      cinder: false,
      octavia: true,
      barbican: true,
    },
    service_available: {
      ...Object.fromEntries(Object.entries(TYPES).map((each) => [each[0], offered(each)])),
      horizon: dashboard,
    },
    dashboard: { dashboard_url: `https://${new URL(cloud.auth.auth_url).hostname}/` },
    'object-storage-feature-enabled': { discoverable_apis: found.objectApis.join(','), container_sync: false },
    ...octavia(cloud, amphora),
    telemetry_services: { metric_backends: 'gnocchi' },
    ...(found.services.includes('compute') ? instances(found, guestUser) : {}),
  };
}

function instances(found, guestUser) {
  return {
    ...computing(found),
    ...storage(found),
    network: { public_network_id: found.network.id, floating_network_name: found.network.name },
    'network-feature-enabled': {
      api_extensions: found.extensions.join(','),
      ipv6: true,
      ipv6_subnet_attributes: true,
      port_security: found.extensions.includes('port-security'),
    },
    validation: {
      run_validation: true,
      image_ssh_user: guestUser,
      image_alt_ssh_user: guestUser,
      connect_method: 'floating',
      ssh_timeout: 300,
    },
    // Debian keeps /tmp in memory.
    scenario: {
      img_file: found.imageFile ?? undefined,
      img_disk_format: found.imageFormat ?? undefined,
      target_dir: '/var/tmp',
    },
  };
}

/** For the OVN provider. Tests of what it does not implement skip themselves. */
function octavia({ region_name: region }, amphora) {
  return {
    load_balancer: {
      region,
      provider: 'ovn',
      enabled_provider_drivers: `ovn:TCP and UDP load balancing in OVN${amphora ? ',amphora:HAProxy in a pair of instances' : ''}`,
      RBAC_test_type: 'keystone_default_roles',
      enforce_new_defaults: true,
      octavia_svc_username: 'hastack-octavia',
      test_with_ipv6: false,
      build_interval: 1,
      check_interval: 1,
      lb_build_interval: 1,
    },
    'loadbalancer-feature-enabled': {
      not_implemented_is_error: false,
      terminated_tls_enabled: false,
      prometheus_listener_enabled: false,
      l7_protocol_enabled: false,
      pool_algorithms_enabled: false,
      l4_protocol: 'TCP',
    },
  };
}

function storage({ volumes: { protocol, vendor, backup = false } }) {
  const ceph = protocol === 'ceph';
  return {
    // The default URLs are on the internet.
    image: { http_image: '', http_qcow2_image: '', build_timeout: 600 },
    volume: {
      catalog_type: 'volumev3',
      build_timeout: 600,
      build_interval: 2,
      max_microversion: 'latest',
      storage_protocol: protocol,
      vendor_name: vendor,
      backup_driver: ceph ? 'ceph' : 'posix',
    },
    'volume-feature-enabled': { backup, extend_attached_volume: ceph },
  };
}

function logIn({ auth, region_name: region, cacert }) {
  return {
    auth: {
      use_dynamic_credentials: true,
      admin_username: auth.username,
      admin_password: auth.password,
      admin_project_name: auth.project_name,
      admin_domain_name: auth.user_domain_name,
      default_credentials_domain_name: auth.user_domain_name,
      tempest_roles: 'member',
    },
    identity: {
      auth_version: 'v3',
      uri_v3: auth.auth_url,
      region,
      v3_endpoint_type: 'public',
      ...(cacert === undefined ? {} : { ca_certificates_file: '/srv/work/ca.crt' }),
    },
  };
}

function computing({ image, otherImage, flavors, computes }) {
  const several = computes > 1;
  return {
    compute: {
      image_ref: image,
      image_ref_alt: otherImage,
      flavor_ref: flavors[0],
      flavor_ref_alt: flavors[1],
      min_compute_nodes: Math.max(1, computes),
      // Seconds: guests may be emulated.
      build_timeout: 600,
      build_interval: 2,
      max_microversion: 'latest',
    },
    placement: { max_microversion: 'latest' },
    'compute-feature-enabled': {
      live_migration: several,
      block_migration_for_live_migration: false,
      cold_migration: several,
      resize: several,
      volume_backed_live_migration: several,
      shelve: true,
      shelve_migrate: several,
      rescue: true,
      stable_rescue: true,
      vnc_console: true,
      // These tests attach with dm-crypt, which twins lack. test/real/encryption.test.ts covers encrypted volumes.
      attach_encrypted_volume: false,
    },
  };
}

/** Ini text. A value of more than one line would be another option: refused. */
export function iniText(tree) {
  return Object.entries(tree)
    .map(([section, options]) => {
      const lines = Object.entries(options)
        .filter(([, value]) => value !== undefined)
        .map(([key, value]) => {
          if (/\n/.test(String(value))) throw new Error(`${section}.${key} has several lines`);
          return `${key} = ${String(value).replaceAll('$', '$$$$')}`;
        });
      return `[${section}]\n${lines.join('\n')}\n`;
    })
    .join('\n');
}

/** /etc/hosts of the chroot: VIPs by the names that their certificate has. */
export function hostsText(spec) {
  const names = Object.values(spec?.vips ?? {}).flatMap(({ address, name }) =>
    name === undefined ? [] : [`${address} ${name}`],
  );
  return ['127.0.0.1 localhost', '::1 localhost', ...names, ''].join('\n');
}

/** The first edge network with floating addresses: what the cloud's external network is made from when it has none. */
export function externalOf(spec) {
  const found = Object.entries(spec?.networks ?? {}).find(
    ([, network]) => network.zone === 'edge' && network.floating !== undefined,
  );
  if (found === undefined) return undefined;
  const [name, { cidr, gateway, floating }] = found;
  const [first, last] = String(floating).split('-');
  return { name, cidr, gateway, first, last };
}
