// With a DRBD mirror, a service is set up through the database's socket, so one of its hosts has to be a member of Galera.
// Without a mirror it can go through the VIP instead: components/database-client.
import { listed } from '../../lib/text.ts';
import type { Cluster } from '../../model/cluster.ts';
import { OPENSTACK_SERVICES } from '../services.ts';
import { membersOf, specRule } from './rule.ts';

const WITH_TABLES = OPENSTACK_SERVICES.filter(({ localDatabase }) => localDatabase === true).map(({ name }) => name);

export default specRule({
  id: 'spec.database-elsewhere',
  severity: 'critical',
  impact: 'The deployment would stop half-way, when the tables are to be made.',
  source: 'what this version can deploy',
  reads: ['hosts', 'services', 'preset'],
  check: ({ cluster }) => {
    const members = membersOf(cluster, 'galera') ?? [];
    if (members.length === 0 || !('drbd' in cluster.services)) return [];
    const apart = apartFrom(cluster, members);
    if (apart.length === 0) return [];
    return [
      {
        path: ['services', 'galera'],
        on: 'key',
        message: `With DRBD, this version sets ${listed(apart)} up only on a host that has the database; that is on ${listed(members)}.`,
        remediation: fix(cluster, members),
      },
    ];
  },
});

function apartFrom(cluster: Cluster, members: readonly string[]): readonly string[] {
  return WITH_TABLES.filter((service) => {
    const hosts = membersOf(cluster, service) ?? [];
    return hosts.length > 0 && !hosts.some((host) => members.includes(host));
  });
}

/** One edit that satisfies every service. The database moves only if no service runs beside it. */
function fix(cluster: Cluster, members: readonly string[]): string {
  const deployed = apartFrom(cluster, []);
  const moves = apartFrom(cluster, members).length === deployed.length;
  const first = membersOf(cluster, deployed[0] ?? '') ?? [];
  // An even number would be refused next.
  const odd = first.length % 2 === 0 ? [...first, ...members.slice(0, 1)] : first;
  const database = moves ? odd : members;
  const apart = apartFrom(cluster, database);
  const entry = (service: string, hosts: readonly string[]): string => `${service}: { hosts: [${hosts.join(', ')}] }`;
  const entries = [
    ...(moves ? [entry('galera', database)] : []),
    ...apart.map((service) => entry(service, hostsBeside(cluster, service, database))),
  ];
  const routers = apart.includes('neutron') ? ' Routers stay on the hosts with the role network.' : '';
  return `Write services: { ${entries.join(', ')} }.${routers}`;
}

function hostsBeside(cluster: Cluster, service: string, database: readonly string[]): readonly string[] {
  if (service === 'neutron') return database;
  const hosts = membersOf(cluster, service) ?? [];
  // A second host would have no effect, or would split a file store. Other services keep their hosts, which may hold volumes.
  const single = cluster.services[service]?.['mode'] === 'single' || (service === 'glance' && hosts.length === 1);
  return [...database.slice(0, 1), ...(single ? [] : hosts)];
}
