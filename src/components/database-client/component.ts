// Galera on hosts of its own. Schemas, cells and health checks use the `mariadb` command on a host of their service; where
// no member runs, an option file that only root can read sends it to the database's VIP, over TLS.
// Galera creates the accounts. Manual: https://mariadb.com/kb/en/configuring-mariadb-with-option-files/
import { managedHeader } from '../../formats/managed-header.ts';
import { writeMyCnf } from '../../formats/my-cnf-write.ts';
import { component } from '../../model/component.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { endpoint } from '../galera/endpoint.ts';
import { CA_FILE } from '../oslo/sections.ts';
import { vipAddress } from '../shared/vips.ts';
import { clientDeparture } from './departure.ts';
import { databaseMoveGuard } from './guard.ts';
import { MEMBERS_COMMENT, OPTION_FILE, accountOf, databaseClientHosts } from '../galera/clients.ts';

/** Seconds. Longer than HAProxy's retry on another member; the client's default is to wait without end. */
const CONNECT_TIMEOUT = 5;
/** Seconds for a new VIP to come up and HAProxy to find a member, as for the APIs. */
const SERVED_DEADLINE = 60;
const ASK = `timeout ${2 * CONNECT_TIMEOUT} mariadb -N -e 'SELECT @@hostname'`;

export default component({
  id: 'database-client',
  title: 'Database clients',
  service: 'galera',
  roles: [],
  placedOn: databaseClientHosts,
  after: ['galera', 'haproxy', 'keepalived'],
  packages: ['mariadb-client-core'],
  secrets: (cluster) =>
    databaseClientHosts(cluster).map((host) => ({ name: accountOf(host).secret, kind: 'password' })),
  steps: [{ on: 'each', resources: (ctx) => [optionFile(ctx), served()] }],
  health: () => [{ name: 'The database answers at its VIP', script: `${ASK} 2>&1` }],
  guards: [databaseMoveGuard],
  departure: clientDeparture,
  // No process of its own.
  failure: () => [],
});

function optionFile(ctx: HostContext): Resource {
  const { user, secret } = accountOf(ctx.host.name);
  const password = ctx.secret(secret);
  const members = ctx.members('galera').map(({ name }) => name);
  // Not [client], which every MariaDB program reads.
  const options = writeMyCnf({
    'mariadb-client': {
      protocol: 'tcp',
      host: vipAddress(ctx, 'galera', 'internal'),
      port: endpoint.port,
      user,
      password,
      'ssl-ca': CA_FILE,
      'ssl-verify-server-cert': 1,
      'connect-timeout': CONNECT_TIMEOUT,
    },
  });
  const content = `${managedHeader('#')}${MEMBERS_COMMENT}${members.join(' ')}\n${options}`;
  return file({ path: OPTION_FILE, content, mode: '0600', secrets: [password] });
}

function served(): Resource {
  return runOnce({
    name: 'database-served',
    unless: ASK,
    script: `end=$(($(date +%s) + ${SERVED_DEADLINE}))
until said=$(${ASK} 2>&1); do
  [ "$(date +%s)" -lt "$end" ] || { echo "the database does not answer at its VIP: $said"; exit 1; }
  sleep 1
done`,
    timeout: SERVED_DEADLINE + 30,
  });
}
