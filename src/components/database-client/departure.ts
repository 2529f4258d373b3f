// A host stops being a client of Galera. Its account can change the databases of its services from any address, and its
// password stays on the host's disk, so the account is dropped. Manual: https://mariadb.com/kb/en/drop-user/
import { serviceHosts } from '../../model/cluster.ts';
import type { Departure, Leaving } from '../../model/departure.ts';
import { applyMariadbScript, dropSql } from '../../resources/mariadb-sql.ts';
import { DONE, asking, next } from '../shared/departure.ts';
import { accountOf } from '../galera/clients.ts';

export function clientDeparture(_ctx: unknown, { host, after }: Leaving): Departure {
  const [on] = serviceHosts(after, 'galera');
  if (on === undefined) return { tasks: [] };
  const { user } = accountOf(host);
  const does = `drop the database account ${user}`;
  const script = { text: applyMariadbScript([dropSql(user, '%')]), timeout: 90 };
  const work = asking({
    id: 'database-account',
    on,
    read: `timeout 30 mariadb -N -e "SELECT User FROM mysql.user WHERE Host = '%'"`,
    decide: (users) => (users.split('\n').includes(user) ? next({ host: on, does, script }) : DONE),
  });
  return { tasks: [{ stage: 'last', does, work }] };
}
