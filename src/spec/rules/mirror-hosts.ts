// A mirror is between two servers. A pair that gets a third one says which two, and what has its data there runs on no other.
import { listed } from '../../lib/text.ts';
import { serviceHosts } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import { own } from '../lookup.ts';
import { isOnMirror } from '../presets/preset.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.mirror-hosts',
  severity: 'critical',
  impact: 'Services with data on DRBD could not start.',
  source: 'drbd.conf-8.4(5): a resource has two hosts',
  reads: ['hosts', 'services', 'preset'],
  check: (input) => {
    const { cluster } = input;
    const pair = serviceHosts(cluster, 'drbd');
    if (pair.length === 0 || namesNoHost(input)) return [];
    return pair.length === 2
      ? [...twoDatabases(cluster), ...galeraApart(cluster, pair), ...elsewhere(input, pair)]
      : [noPair(input, pair)];
  },
});

/** `spec.unknown-reference` says so; all else would follow from it. */
function namesNoHost({ spec, cluster }: RuleInput): boolean {
  const drbd = own(spec.services, 'drbd');
  const named: unknown = typeof drbd === 'object' ? drbd['hosts'] : undefined;
  return Array.isArray(named) && named.some((name) => !cluster.hosts.some((host) => host.name === name));
}

function noPair({ spec }: RuleInput, hosts: readonly string[]): Hit {
  return {
    path: own(spec.services, 'drbd') === undefined ? ['hosts'] : ['services', 'drbd'],
    on: 'key',
    message: `DRBD replicates between two servers, not ${hosts.length} (${hosts.join(', ')}).`,
    remediation:
      hosts.length < 2
        ? 'Give two hosts the role control.'
        : `Name the two that have the DRBD disks, under drbd: hosts: [${hosts.slice(0, 2).join(', ')}]. With services: { galera: true } the databases move to all ${hosts.length}.`,
  };
}

function twoDatabases({ services }: Cluster): readonly Hit[] {
  if (!('galera' in services && 'mariadb' in services)) return [];
  return [
    {
      path: ['services', 'mariadb'],
      on: 'key',
      message: 'The databases are either in Galera or on DRBD.',
      remediation: 'Remove mariadb: Galera begins with what it has.',
    },
  ];
}

function galeraApart(cluster: Cluster, pair: readonly string[]): readonly Hit[] {
  const members = serviceHosts(cluster, 'galera');
  const lacking = pair.filter((host) => !members.includes(host));
  if (members.length === 0 || lacking.length === 0) return [];
  return [
    {
      path: ['services', 'galera'],
      on: 'key',
      message: `Galera starts from the databases on the DRBD pair, and has no member on ${listed(lacking)}.`,
      remediation: 'Write galera: true, and give no host the role database.',
    },
  ];
}

function elsewhere({ cluster, preset }: RuleInput, pair: readonly string[]): readonly Hit[] {
  return Object.entries(cluster.services).flatMap(([service, options]) => {
    const hosts = serviceHosts(cluster, service);
    const moves = options['mode'] === 'active-standby' && isOnMirror(preset, service);
    if (!moves || hosts.join() === pair.join()) return [];
    return [
      {
        path: ['services', service, 'hosts'],
        message: `${service} has its data on DRBD, which is on ${listed(pair)}.`,
        remediation: 'Remove the line.',
      },
    ];
  });
}
