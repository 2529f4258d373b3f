// What every OpenStack service needs of others, as contributions: a user in Keystone, databases, an account of
// RabbitMQ, and the secrets of the three. A component spreads the result into its declaration.
import type { Cluster } from '../../model/cluster.ts';
import type { Component, DatabaseContribution, SecretContribution } from '../../model/component.ts';
import { SERVICE_ROLE } from './identity.ts';

export { workersOf } from '../../model/service-load.ts';

export interface AccountsOptions {
  /** User everywhere, and name of its vhost: `nova`. */
  readonly name: string;
  readonly databases: readonly string[];
  /** Processes per host that keep a pool of connections to each of its databases. */
  readonly pools: (cluster: Cluster) => number;
  /** It talks to RabbitMQ. */
  readonly messaging: boolean;
  /** Its user in Keystone, where a person in a running cloud may have the service's name. */
  readonly keystoneUser?: string;
  /** A virtual host that it shares with another service. */
  readonly vhost?: string;
}

export type Accounts = Pick<Component, 'databases' | 'serviceUsers' | 'messageUsers'> & {
  readonly secrets: readonly SecretContribution[];
};

export function accounts({
  name,
  databases,
  pools,
  messaging,
  vhost = name,
  keystoneUser = name,
}: AccountsOptions): Accounts {
  const [user, database, queue] = [`${name}/keystone`, `${name}/database`, `${name}/messaging`];
  return {
    databases: (cluster): readonly DatabaseContribution[] =>
      databases.map((each) => ({ name: each, user: name, secret: database, pools: pools(cluster) })),
    // `admin` because calls to other services (ports of any project, hosts of an instance) still ask for it in 2025.1.
    serviceUsers: [{ name: keystoneUser, secret: user, roles: ['admin', SERVICE_ROLE] }],
    messageUsers: messaging ? [{ user: name, vhost, secret: queue }] : [],
    secrets: [user, ...(databases.length > 0 ? [database] : []), ...(messaging ? [queue] : [])].map((secret) => ({
      name: secret,
      kind: 'password',
    })),
  };
}
