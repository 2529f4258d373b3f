// A service is switched off although others that are deployed cannot work without it.
import { listed } from '../../lib/text.ts';
import { own } from '../lookup.ts';
import { SERVICES, SERVICE_NAMES } from '../services.ts';
import type { ServiceName } from '../services.ts';
import type { Hit } from './rule.ts';
import { specRule } from './rule.ts';

interface Dependency {
  /** Any one of them will do. */
  readonly providers: readonly ServiceName[];
  readonly users: readonly ServiceName[];
  /** With one of these, the configuration cannot even be written. */
  readonly fatalWith?: readonly ServiceName[];
}

const APIS = SERVICE_NAMES.filter((name) => SERVICES[name].openstack !== undefined);

/** Not listed: memcached, which is optional, and what has its own rule, such as the stores of Glance and Cinder. */
const DEPENDENCIES: readonly Dependency[] = [
  { providers: ['keystone'], users: APIS.filter((name) => name !== 'keystone'), fatalWith: APIS },
  { providers: ['galera', 'mariadb'], users: APIS.filter((name) => SERVICES[name].openstack?.localDatabase === true) },
  { providers: ['rabbitmq'], users: ['nova', 'neutron', 'cinder', 'heat', 'ceilometer', 'aodh'] },
  { providers: ['haproxy'], users: SERVICE_NAMES.filter((name) => SERVICES[name].atVip === true) },
  { providers: ['keepalived'], users: ['haproxy', 'pacemaker'] },
  { providers: ['pacemaker'], users: ['instance-ha'], fatalWith: ['nova'] },
  { providers: ['pacemaker'], users: ['drbd'] },
  { providers: ['placement'], users: ['nova'] },
  { providers: ['glance'], users: ['nova'] },
  { providers: ['neutron'], users: ['nova'] },
];

export default specRule({
  id: 'spec.missing-service',
  severity: 'warning',
  impact: 'apply stops, or the services that need it start and cannot serve requests.',
  source: 'OpenStack installation guide, "Minimal deployment"',
  reads: ['hosts', 'services', 'preset', 'availability'],
  check: ({ spec, cluster }) =>
    DEPENDENCIES.flatMap(({ providers, users, fatalWith = [] }): readonly Hit[] => {
      const off = providers.find((name) => own(spec.services, name) === false);
      const waiting = users.filter((name) => name in cluster.services);
      if (off === undefined || waiting.length === 0 || providers.some((name) => name in cluster.services)) return [];
      return [
        {
          path: ['services', off],
          on: 'key',
          severity: fatalWith.some((name) => name in cluster.services) ? 'critical' : 'warning',
          message: `${off} is off, but ${listed(waiting)} ${waiting.length === 1 ? 'needs' : 'need'} it.`,
          remediation: `Remove ${off}: false, or turn off what needs it.`,
        },
      ];
    }),
});
