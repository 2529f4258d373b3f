// What differs between the OpenStack releases that hastack deploys. Components render 2025.1, the release of Debian 13;
// configFile() lays a later release's options over that. Every microversion that hastack uses exists in all of them.
// Sources: https://releases.openstack.org/gazpacho/, and the sample configurations and uWSGI files of Debian's packages.
import type { Cluster, FileOverrides } from './cluster.ts';

export interface Release {
  readonly version: string;
  /** The release that `hastack upgrade` starts from. */
  readonly from?: string;
  /** A spec must opt in. */
  readonly preview?: true;
  /** Absent: Debian 13 has it. */
  readonly archive?: { readonly mirror: string; readonly suites: readonly string[] };
  /** The major version of the package python3-SERVICE. */
  readonly majors: Readonly<Record<string, number>>;
  /** WSGI scripts that are gone, and the files that replace them. */
  readonly entryPoints: Readonly<Record<string, string>>;
  /** New and removed (null) options, by the file's base name. The spec's `config` overrides them. */
  readonly options: FileOverrides;
  /** Further files by component and path. */
  readonly files: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Python that Nova's console proxies run before they serve. */
  readonly proxySetup?: string;
  /** They also apply to the spec's `config`. */
  readonly renamed: readonly (readonly [file: string, section: string, from: string, to: string])[];
}

const SITE = '/usr/lib/python3/dist-packages';
const NOVA = {
  // Seconds that a stopping daemon sleeps, whether it has work or not. systemd would kill it within the default of 160.
  DEFAULT: { manager_shutdown_timeout: 5 },
  // The RPC version of the oldest compute service that it finds at its start.
  upgrade_levels: { compute: 'auto' },
};

/** Debian keeps the old api-paste.ini, whose health check is a filter that no longer loads. Its new one has none. */
const NOVA_PASTE = '/etc/nova/hastack-api-paste.ini';
const NOVA_PIPELINES = `[composite:osapi_compute]
use = egg:Paste#urlmap
/ = config:/usr/share/nova-common/api-paste.ini#osapi_compute

[composite:metadata]
use = egg:Paste#urlmap
/ = config:/usr/share/nova-common/api-paste.ini#meta
/healthcheck = healthcheck

[app:healthcheck]
paste.app_factory = oslo_middleware:Healthcheck.app_factory
`;

/** Under uWSGI, Nova ignores api_paste_config. */
const NOVA_API_UNIT = { Service: { Environment: `OS_NOVA_CONFIG_FILES=${NOVA_PASTE};nova.conf` } };
/** Nova picks its threading backend in the entry point, so nothing may be imported before. */
const NOVA_API = { uwsgi: { 'shared-import': null } };

export const DEFAULT_RELEASE = 'epoxy';

export const RELEASES: Readonly<Record<string, Release>> = {
  epoxy: {
    version: '2025.1',
    majors: { keystone: 27, glance: 30, placement: 13, nova: 31, neutron: 26, cinder: 26, heat: 24, barbican: 20, octavia: 16 }, // prettier-ignore
    entryPoints: {},
    options: {},
    files: {},
    renamed: [],
  },
  gazpacho: {
    version: '2026.1',
    from: 'epoxy',
    preview: true,
    // The Debian OpenStack team's archive, as Debian's package extrepo-offline-data describes it.
    archive: {
      mirror: 'http://osbpo.debian.net/debian',
      suites: ['trixie-gazpacho-backports', 'trixie-gazpacho-backports-nochange'],
    },
    majors: { keystone: 29, glance: 32, placement: 15, nova: 33, neutron: 28, cinder: 28, heat: 26, barbican: 22, octavia: 18 }, // prettier-ignore
    entryPoints: {
      '/usr/bin/nova-api-wsgi': `${SITE}/nova/wsgi/osapi_compute.py`,
      '/usr/bin/nova-metadata-wsgi': `${SITE}/nova/wsgi/metadata.py`,
      '/usr/bin/neutron-api': `${SITE}/neutron/wsgi/api.py`,
      '/usr/bin/placement-api': `${SITE}/placement/wsgi/api.py`,
      '/usr/bin/barbican-wsgi-api': `${SITE}/barbican/wsgi/api.py`,
    },
    options: {
      'nova.conf': { ...NOVA, api: { auth_strategy: null } },
      'nova-compute.conf': NOVA,
      'nova-api.service': NOVA_API_UNIT,
      'nova-api-metadata.service': NOVA_API_UNIT,
      'nova-api-uwsgi.ini': NOVA_API,
      'nova-api-metadata-uwsgi.ini': NOVA_API,
    },
    files: { nova: { [NOVA_PASTE]: NOVA_PIPELINES } },
    // websockify needs fork, which is no longer the default from Python 3.14 on.
    proxySetup: 'import multiprocessing\nmultiprocessing.set_start_method("fork")\n',
    renamed: [
      ['ml2_conf.ini', 'ml2', 'tenant_network_types', 'project_network_types'],
      ['heat.conf', 'ec2authtoken', 'ca_file', 'cafile'],
    ],
  },
};

/** `gazpacho` for `2026.1` or `Gazpacho`. An unknown one stays, in lower case. */
export function releaseName(text: string): string {
  return Object.keys(RELEASES).find((name) => RELEASES[name]?.version === text) ?? text.toLowerCase();
}

/** The default for an unknown name, which the spec's rules refuse. */
export function releaseNamed(name: string): Release {
  return RELEASES[Object.hasOwn(RELEASES, name) ? name : DEFAULT_RELEASE] as Release;
}

export function releaseOn({ release, apt }: Pick<Cluster, 'release' | 'apt'>, host: string): Release {
  return releaseNamed(apt.openstack?.except?.includes(host) === true ? DEFAULT_RELEASE : release);
}

/** `2026.1` for Nova's `2:33.0.2-1`; the Debian version itself if it is of no known release. */
export function versionOfPackage(service: string, debianVersion: string): string {
  const major = Number.parseInt(debianVersion.replace(/^\d+:/, ''), 10);
  return Object.values(RELEASES).find(({ majors }) => majors[service] === major)?.version ?? debianVersion;
}
