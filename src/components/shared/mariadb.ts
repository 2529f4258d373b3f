// MariaDB as OpenStack needs it, of whichever kind the cluster has: the options of its server, and everybody's databases.
// Manual: https://mariadb.com/kb/en/server-system-variables/
import type { OptionTable } from '../../formats/config-tree.ts';
import type { ClusterContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { database, databaseUser } from '../../resources/mariadb.ts';
import { CA_FILE, TLS_DIRECTORY } from '../oslo/sections.ts';
import { secondSecret } from '../../model/rotation.ts';
import { serviceLimits } from '../../model/service-load.ts';

/** `certificate`: name of the one that clients are shown. */
export function serverOptions({ cluster }: Pick<ClusterContext, 'cluster'>, certificate: string): OptionTable {
  return {
    // An acknowledged commit is on disk, whatever loses power (decision 10).
    innodb_flush_log_at_trx_commit: 1,
    // OpenStack's services do not retry error 1020 (decision 10).
    innodb_snapshot_isolation: 'OFF',
    innodb_buffer_pool_size: '1G',
    max_connections: serviceLimits(cluster).database,
    // A balancer's many short checks must not block a host. Source: MariaDB manual, max_connect_errors.
    max_connect_errors: 1_000_000,
    skip_name_resolve: 'ON',
    'character-set-server': 'utf8mb4',
    // What "utf8" means when somebody names no collation: Keystone's first migration does (ALTER DATABASE), and
    // tables of two collations in one database cannot refer to each other's texts.
    character_set_collations: 'utf8mb3=utf8mb3_general_ci',
    ssl_cert: `${TLS_DIRECTORY}/${certificate}.crt`,
    ssl_key: `${TLS_DIRECTORY}/${certificate}.key`,
    ssl_ca: CA_FILE,
  };
}

/** A service may have several databases (Nova has three) and one account for all of them. */
export function databases(ctx: ClusterContext): readonly Resource[] {
  const live = ctx.contributions('database');
  const all = [...live, ...(ctx.rotation?.retired.database ?? [])];
  const users = [...new Map(all.map((wanted) => [wanted.user, wanted.secret]))];
  return [
    ...live.map((wanted) => database({ name: wanted.name })),
    ...users.map(([user, secret]) =>
      databaseUser({
        user,
        hosts: ['%'],
        password: ctx.secret(secret),
        secondPassword: secondSecret(ctx, secret),
        requireTls: true,
        grants: all
          .filter((wanted) => wanted.user === user)
          .map((wanted) => ({ on: `${wanted.name}.*`, privileges: ['ALL PRIVILEGES'] })),
      }),
    ),
  ];
}
