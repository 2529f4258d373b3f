// With `tls.backends`: the ports at which a host's TLS proxy takes the load balancers' requests for its API servers.
import type { Cluster } from './cluster.ts';
import type { EndpointContribution } from './component.ts';

/** Keeps the service's port recognisable, and stays below the ephemeral range. */
const OFFSET = 10_000;

/** Undefined without `tls.backends`, and for the database and etcd, which encrypt their own connections. */
export function backendTlsPort(
  { tls }: Pick<Cluster, 'tls'>,
  { mode, port, backendPort = port }: Pick<EndpointContribution, 'mode' | 'port' | 'backendPort'>,
): number | undefined {
  return tls.backends && mode === 'http' ? backendPort + OFFSET : undefined;
}
