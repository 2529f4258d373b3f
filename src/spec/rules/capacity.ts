// A limit of the spec that is below the estimated load (model/service-load.ts), or a size beyond what upstream documents.
// Only ever a warning: the figures are estimates.
import { mariadbName } from '../../formats/overrides.ts';
import { hostsWithRole, serviceHosts } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import { hasSpice } from '../../model/desktop-edge.ts';
import { remoteHosts } from '../../model/remote-hosts.ts';
import { CONSOLE_PORTS, clientsOf, filesFor, serviceLimits, serviceLoad } from '../../model/service-load.ts';
import { configEntries } from '../config-entries.ts';
import type { ConfigEntry } from '../config-entries.ts';
import { specRule } from './rule.ts';
import type { Hit } from './rule.ts';

export default specRule({
  id: 'spec.capacity',
  severity: 'warning',
  impact: 'At peak load or after a failover, connections are refused and requests fail.',
  source: 'the estimates and sources in docs/guide/sizing.md',
  reads: ['hosts', 'services', 'preset', 'tuning', 'config'],
  check: ({ spec, cluster }) => capacityHits(cluster, configEntries(spec)),
});

export function capacityHits(cluster: Cluster, config: readonly ConfigEntry[]): readonly Hit[] {
  return [...lowOverrides(cluster, config), ...lowBalancer(cluster), ...beyondDocumented(cluster)];
}

function lowOverrides(cluster: Cluster, config: readonly ConfigEntry[]): readonly Hit[] {
  const load = serviceLoad(cluster);
  const files = filesFor(load);
  // `unset`: the program's default, which applies when the override removes the option.
  const limits = [
    { file: 'my.cnf', option: 'max_connections', needed: load.database, unset: 151 },
    { file: 'memcached.conf', option: 'c', needed: load.cache, unset: 1024 },
    { file: 'haproxy.cfg', section: 'global', option: 'maxconn', needed: load.balancer },
    // MariaDB shrinks its table cache before it refuses connections.
    { file: 'mariadb.service', option: 'LimitNOFILE', needed: load.database },
    { file: 'rabbitmq-server.service', option: 'LimitNOFILE', needed: files.broker },
  ];
  return config.flatMap(({ file, section, option, value, paths, twinsOnly }) => {
    const name = file === 'my.cnf' ? mariadbName(option) : option;
    const limit = limits.find((each) => each.file === file && each.option === name);
    if (twinsOnly || limit === undefined || (limit.section ?? section) !== section) return [];
    const given = Number(value ?? limit.unset);
    if (Number.isNaN(given) || given >= limit.needed) return [];
    return {
      path: paths.option,
      on: 'key',
      message: `${option} of ${file} is ${given}, but this cluster needs about ${limit.needed}.`,
      remediation: 'Raise it, or remove the override: hastack sizes this limit from the spec.',
    };
  });
}

function lowBalancer(cluster: Cluster): readonly Hit[] {
  const [given, needed] = [serviceLimits(cluster).balancer, serviceLoad(cluster).balancer];
  const isOverridden = cluster.overrides.all['haproxy.cfg']?.['global']?.['maxconn'] !== undefined;
  if (given >= needed || (isOverridden && clientsOf(cluster).desktop === 0)) return [];
  return [
    {
      path: ['services', 'haproxy', 'maxConnections'],
      message: `HAProxy takes ${given} connections, but this cluster needs about ${needed}.`,
      remediation: `Write services: { haproxy: { maxConnections: ${Math.ceil(needed / 10_000) * 10_000} } }.`,
    },
  ];
}

function beyondDocumented(cluster: Cluster): readonly Hit[] {
  const computeHosts = hostsWithRole(cluster, 'compute').length;
  const split = 'Test this size before you rely on it, or split the hosts into several clusters.';
  const ceilings = [
    {
      count: computeHosts,
      most: 2000,
      what: "compute hosts in one cell; OpenStack's Large Scale SIG reports at most",
      remediation: split,
    },
    {
      count: serviceLoad(cluster).queues,
      most: 5000,
      what: "replicated queues, by estimate; RabbitMQ's guide to quorum queues advises a review above",
      remediation: split,
    },
    {
      count: serviceHosts(cluster, 'pacemaker').length,
      most: 32,
      what: 'Pacemaker members; the Pacemaker Remote manual puts the limit of Corosync at about',
      remediation: 'Name fewer hosts in services.pacemaker.hosts.',
    },
    {
      count: 'instance-ha' in cluster.services ? remoteHosts(cluster).length : 0,
      most: 100,
      what: 'Pacemaker remote nodes; no limit is documented, and reports on the ClusterLabs list end at about',
      remediation: split,
    },
    {
      count: Math.ceil(clientsOf(cluster).desktop / Math.max(1, computeHosts - 1)),
      most: (CONSOLE_PORTS.last - CONSOLE_PORTS.first + 1) / (hasSpice(cluster) ? 2 : 1),
      what: `desktops for each compute host when one is down; ports ${CONSOLE_PORTS.first} to ${CONSOLE_PORTS.last} hold the displays of`,
      remediation: 'Add compute hosts, or remove courses that have ended.',
    },
  ];
  return ceilings
    .filter(({ count, most }) => count > most)
    .map(({ count, most, what, remediation }) => ({
      path: ['hosts'],
      on: 'key',
      message: `This cluster has ${count} ${what} ${most}.`,
      impact: 'Services may slow down or fail at this size.',
      remediation,
    }));
}
