// From a cluster to its failure model: every deployed component says how it fails, from its rendered configuration;
// services that no component deploys yet have rules of their own (simulate/rules). Pure; needs no secrets, no hosts.
// Predictions of drills and of `simulate` come from the same rules, so they cannot drift apart.
import { fencingDelay } from '../../components/pacemaker/fencing.ts';
import { silentServer } from '../../components/shared/balancer.ts';
import { hasMirror } from '../../components/shared/mirror.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { Component } from '../../model/component.ts';
import { rulesOf } from '../../model/failure.ts';
import type { FailureRule, PlacedRule } from '../../model/failure.ts';
import { failureModel } from '../../simulate/model.ts';
import type { FailureModel } from '../../simulate/model.ts';
import { clusterRules } from '../../simulate/rules/all.ts';
import { clusterContext, contributionsOf, deployedComponents, vipOf } from '../../run/context.ts';
import type { ContextInput, Deployed, Identity } from '../../run/context.ts';

/** Failure rules say nothing about secrets, and asking for one is a bug. */
const NO_IDENTITY: Identity = { secrets: new Map(), certificates: new Map(), caCertificate: '' };

/** `planned`: the cluster with every service its spec asks for, whether this version deploys it or not. */
export function predictedFailures(planned: Cluster, registry: readonly Component[]): FailureModel {
  return failureModel(planned, plannedRules(planned, registry));
}

export function plannedRules(planned: Cluster, registry: readonly Component[]): readonly PlacedRule[] {
  const deployed = deployedComponents(planned, registry);
  const rules = new Map<string, readonly PlacedRule[]>();
  for (const each of deployed) {
    const service = each.component.service ?? each.component.id;
    rules.set(service, [...(rules.get(service) ?? []), ...placedRules(planned, deployed, each)]);
  }
  return clusterRules({
    cluster: planned,
    deployed: rules,
    silentServer: silentServer({ cluster: planned }),
    fencingDelay: fencingDelay(planned),
  });
}

type Placed = FailureRule & Pick<PlacedRule, 'hosts'>;

/** What drills are judged against: the rules of the deployed components by the name of their process. */
export function rulesOfDeployed(context: ContextInput): ReadonlyMap<string, Placed> {
  const ctx = clusterContext(context);
  return new Map<string, Placed>([
    ...rulesOfPair(context.cluster).map((rule) => [rule.id, rule] as const),
    ...context.deployed.flatMap(({ component, hosts }) =>
      rulesOf(component, component.failure(ctx)).map(
        (rule) => [rule.id, { hosts: hosts.map(({ name }) => name), ...rule }] as const,
      ),
    ),
  ]);
}

/** Of a database on mirrored disks, and of the disks: their components say nothing, for they fail with the whole. */
function rulesOfPair(cluster: Cluster): readonly PlacedRule[] {
  if (!hasMirror(cluster)) return [];
  const all = clusterRules({
    cluster,
    deployed: new Map(),
    silentServer: silentServer({ cluster }),
    fencingDelay: fencingDelay(cluster),
  });
  return [
    ...all.filter(({ id }) => id === 'mariadb' || id === 'mirror-share'),
    // Writes of Galera do not wait for them.
    ...all
      .filter(({ id }) => id === 'drbd-mirror' && 'mariadb' in cluster.services)
      .map((disks) => ({ ...disks, id: 'drbd' })),
  ];
}

/** @internal For scripts/campaign-agreement.mjs: the same before anything is deployed. */
export function rulesOfCluster(cluster: Cluster, registry: readonly Component[]): ReadonlyMap<string, Placed> {
  return rulesOfDeployed({ cluster, deployed: deployedComponents(cluster, registry), identity: NO_IDENTITY });
}

/** The processes of each component, by its id, as the failure model names them. */
export function processesOf(cluster: Cluster, registry: readonly Component[]): ReadonlyMap<string, readonly string[]> {
  const deployed = deployedComponents(cluster, registry);
  const ctx = clusterContext({ cluster, deployed, identity: NO_IDENTITY });
  return new Map(
    deployed.map(({ component }) => [component.id, rulesOf(component, component.failure(ctx)).map(({ id }) => id)]),
  );
}

function placedRules(
  cluster: Cluster,
  deployed: readonly Deployed[],
  { component, hosts }: Deployed,
): readonly PlacedRule[] {
  const ctx = clusterContext({ cluster, deployed, identity: NO_IDENTITY });
  return rulesOf(component, component.failure(ctx)).map((rule) => ({
    // Of several parts each says itself how it is reached.
    ...(rule.id === component.id ? reachedThrough(cluster, deployed, component) : {}),
    // Files and settings on a host: nothing runs that could be killed.
    passive: Object.keys(rule.interruption).length === 0,
    hosts: hosts.map((host) => host.name),
    ...rule,
    deployable: !(cluster.onlyPlanned ?? []).includes(component.service ?? component.id),
  }));
}

/** The networks its ports are on, and the VIP of its endpoint, unless its rule says otherwise. */
function reachedThrough(cluster: Cluster, deployed: readonly Deployed[], component: Component): Partial<FailureRule> {
  const own = <T extends { readonly component: string }>(all: readonly T[]): readonly T[] =>
    all.filter((each) => each.component === component.id);
  const uses = own(contributionsOf('port', cluster, deployed)).map((port) => port.use);
  const endpoint = own(contributionsOf('endpoint', cluster, deployed))[0];
  const [audience] = endpoint?.vips ?? [];
  return {
    uses: [...new Set(uses)],
    ...(audience === undefined ? {} : { vip: vipOf({ cluster, deployed }, component.id, audience) }),
  };
}
