// The failure rules of a cluster: those of the components that deploy a service, else those written here. Services
// that run active/standby under Pacemaker are described here as long as no component deploys them that way.
import type { Cluster } from '../../model/cluster.ts';
import type { FailureRule, PlacedRule } from '../../model/failure.ts';
import type { ServiceRules } from './context.ts';
import { cinder, imageServer, swift } from './images-volumes.ts';
import { computeRules } from './instances.ts';
import { neutron } from './networks.ts';
import { activeStandby, drbd, mariadb, pacemaker } from './pacemaker.ts';

const RULES: Readonly<Record<string, ServiceRules>> = {
  cinder,
  drbd,
  glance: imageServer,
  mariadb,
  neutron,
  nova: computeRules,
  pacemaker,
  swift,
};

export interface RulesInput {
  /** With every service it asks for, whether this version deploys it or not. */
  readonly cluster: Cluster;
  /** Rules of the components that this version deploys, by service. */
  readonly deployed: ReadonlyMap<string, readonly PlacedRule[]>;
  readonly silentServer: FailureRule['interruption'];
  readonly fencingDelay: number;
}

export function clusterRules({ cluster, deployed, silentServer, fencingDelay }: RulesInput): readonly PlacedRule[] {
  return Object.entries(cluster.services).flatMap(([service, options]) => {
    const listed = options['hosts'];
    const hosts = Array.isArray(listed) ? listed.map(String) : [];
    const ctx = { cluster, service, hosts, options, silentServer, fencingDelay };
    const oneWaits = options['mode'] === 'active-standby';
    const standby = oneWaits && 'drbd' in cluster.services ? activeStandby(ctx) : undefined;
    const own = standby ?? (deployed.get(service) ?? []).map((placed) => (oneWaits ? servedByOne(placed) : placed));
    const planned = RULES[service]?.(ctx) ?? [];
    // A service of several components: the rules here stand in for those that this version does not deploy.
    return [...own, ...planned.filter(({ id }) => !own.some((rule) => rule.id === id))];
  });
}

/** Behind the balancers one member answers; what has no VIP (schedulers, agents) works on all of its hosts. */
function servedByOne(placed: PlacedRule): PlacedRule {
  const { vip, serves = 'all' } = placed;
  return vip === undefined || serves !== 'all' ? placed : { ...placed, serves: 'one' };
}
