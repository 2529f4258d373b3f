// What the amphora provider adds to octavia.conf. IDs and addresses that only the cloud knows are in a second file,
// which ../amphora/programs/amphora.py writes.
// Manual: https://docs.openstack.org/octavia/2025.1/configuration/configref.html
import type { ConfigTree, OptionTable } from '../../formats/config-tree.ts';
import { hasAmphorae } from '../../model/amphora.ts';
import { hostsWithRole } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import type { Provider } from './provider.ts';
import { workersOf } from '../oslo/accounts.ts';
import { databaseUrl } from '../oslo/database.ts';
import { regionOf } from '../oslo/identity.ts';
import { CA_FILE } from '../oslo/sections.ts';
import { CLIENT_PORT } from '../etcd/config.ts';
import { tlsFiles } from '../shared/ovn.ts';
import { vipAddress } from '../shared/vips.ts';

export const WORKER = 'octavia-worker';
export const HEALTH_MANAGER = 'octavia-health-manager';
export const AGENT_PORT = 9443;
export const HEARTBEAT_PORT = 5555;
export const IMAGE_TAG = 'amphora';
export const FLAVOR = { id: 'hastack-amphora', name: 'hastack-amphora', vcpus: 1, ram: 1024, disk: 3 } as const;
export const JOB_DATABASE = 'octavia_persistence';
/** Of the cluster's CA, for etcd. */
export const JOBBOARD_CERTIFICATE = 'octavia-jobboard';
/** Seconds until the job of a dead worker is free again. Octavia's default. */
export const CLAIM_SECONDS = 30;
export const SECRETS = { heartbeat: 'amphora/heartbeat', passphrase: 'amphora/passphrase' } as const;
/** So many silent amphorae at once are more likely a fault of the management network; replacing them would do harm. */
const FAILOVER_THRESHOLD = 10;

const TLS = '/etc/hastack/tls';
export const TLS_FILES = {
  serverCa: `${TLS}/amphora-server-ca.crt`,
  serverCaKey: `${TLS}/amphora-server-ca.key`,
  clientCa: `${TLS}/amphora-client-ca.crt`,
  client: `${TLS}/amphora-client.pem`,
} as const;

export const amphoraProvider: Provider = {
  name: 'amphora',
  description: 'HAProxy in a pair of instances',
  when: hasAmphorae,
  secrets: Object.values(SECRETS),
  units: [WORKER, HEALTH_MANAGER],
  sections,
};

function sections(ctx: HostContext): ConfigTree {
  const endpoint = { endpoint_type: 'internalURL', region_name: regionOf(ctx), ca_certificates_file: CA_FILE };
  const workers = workersOf(ctx.cluster, 'octavia');
  return {
    controller_worker: {
      // Each runs one job at a time.
      workers,
      loadbalancer_topology: 'ACTIVE_STANDBY',
      amp_flavor_id: FLAVOR.id,
      amp_image_tag: IMAGE_TAG,
      client_ca: TLS_FILES.clientCa,
    },
    certificates: {
      ca_certificate: TLS_FILES.serverCa,
      ca_private_key: TLS_FILES.serverCaKey,
      server_certs_key_passphrase: ctx.secret(SECRETS.passphrase),
    },
    haproxy_amphora: { bind_port: AGENT_PORT, client_cert: TLS_FILES.client, server_ca: TLS_FILES.serverCa },
    health_manager: {
      bind_port: HEARTBEAT_PORT,
      heartbeat_key: ctx.secret(SECRETS.heartbeat),
      failover_threshold: FAILOVER_THRESHOLD,
      // Processes, despite their names; one of each per core unless given.
      health_update_threads: Math.ceil(workers / 2),
      stats_update_threads: 1,
    },
    nova: {
      ...endpoint,
      enable_anti_affinity: true,
      // A strict rule needs a third host for the replacement of a lost one.
      anti_affinity_policy: hostsWithRole(ctx.cluster, 'compute').length > 2 ? 'anti-affinity' : 'soft-anti-affinity',
    },
    glance: endpoint,
    task_flow: jobboard(ctx),
  };
}

/** Jobs are claimed in etcd and their progress is in the database, so that another worker can finish them. */
function jobboard(ctx: HostContext): OptionTable {
  const { ca, certificate, key } = tlsFiles(JOBBOARD_CERTIFICATE);
  return {
    jobboard_enabled: true,
    persistence_connection: databaseUrl(ctx, JOB_DATABASE),
    jobboard_backend_driver: 'etcd_taskflow_driver',
    // The driver uses one address only.
    jobboard_backend_hosts: vipAddress(ctx, 'etcd', 'internal'),
    jobboard_backend_port: CLIENT_PORT,
    jobboard_etcd_ssl_options: `use_ssl:True,ca_cert:${ca},cert_cert:${certificate},cert_key:${key}`,
    jobboard_etcd_api_path: '/v3/',
    jobboard_etcd_timeout: 10,
    jobboard_expiration_time: CLAIM_SECONDS,
  };
}
