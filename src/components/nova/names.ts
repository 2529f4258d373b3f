// Names, ports and secrets of Nova's control plane, and what its accounts are.
import { accounts, workersOf } from '../oslo/accounts.ts';
import type { Cluster } from '../../model/cluster.ts';

export const NAME = 'nova';
export const API = 'nova-api';
export const METADATA = 'nova-api-metadata';
export const CONDUCTOR = 'nova-conductor';
export const SCHEDULER = 'nova-scheduler';
export const CONSOLE = 'nova-novncproxy';
export const SPICE = 'nova-spicehtml5proxy';

export const API_PORT = 8774;
export const METADATA_PORT = 8775;
export const CONSOLE_PORT = 6080;
export const SPICE_PORT = 6082;

/** Proves to Nova that Neutron's metadata agent asks, and not an instance. */
export const METADATA_SECRET = 'nova/metadata';

const DATABASES = ['nova_api', 'nova', 'nova_cell0'] as const;

/**
 * Of the API, and of the metadata API. Green threads belong to one thread: with several a process stops answering for ever
 * (greenlet.error: cannot switch to a different thread). So it does one request at a time, and one alone would miss checks.
 */
export function apiProcesses(cluster: Cluster): number {
  return 2 * workersOf(cluster, NAME);
}

export const ACCOUNT = accounts({
  name: NAME,
  databases: DATABASES,
  // Of API, metadata, conductor and scheduler, and one for consoles: each opens every one of the databases.
  pools: (cluster) => 2 * apiProcesses(cluster) + 2 * workersOf(cluster, NAME) + 1,
  messaging: true,
});
