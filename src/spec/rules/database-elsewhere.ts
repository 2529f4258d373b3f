// A service is set up through the socket of the database on one of its hosts: so one of them has to be a member of Galera.
import { listed } from '../../lib/text.ts';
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
    if (members.length === 0) return [];
    const apart = WITH_TABLES.filter((service) => {
      const hosts = membersOf(cluster, service) ?? [];
      return hosts.length > 0 && !hosts.some((host) => members.includes(host));
    });
    if (apart.length === 0) return [];
    const theirs = [...new Set(apart.flatMap((service) => membersOf(cluster, service) ?? []))];
    // An even number would be refused next.
    const wanted = theirs.length % 2 === 0 ? [...theirs, ...members.slice(0, 1)] : theirs;
    return [
      {
        path: ['services', 'galera'],
        on: 'key',
        message: `This version sets ${listed(apart)} up only on a host that has the database; that is on ${listed(members)}.`,
        remediation: `Write services: { galera: { hosts: [${wanted.join(', ')}] } }.`,
      },
    ];
  },
});
