// The failure matrix of a cluster as its spec asks for it, and the promises it breaks as findings of `check`. Pure.
import { COMPONENTS } from '../../components/registry.gen.ts';
import { listed } from '../../lib/text.ts';
import { CAPABILITIES } from '../../model/capability.ts';
import type { Capability } from '../../model/capability.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { Finding } from '../../model/finding.ts';
import type { Position } from '../../model/error.ts';
import type { BrokenPromise, SimulationReport } from '../../model/simulation.ts';
import { adviceFor } from '../../simulate/advice.ts';
import { gatingModel } from '../../simulate/gating-model.ts';
import type { DeclaredInstance } from '../../simulate/instance-outcomes.ts';
import { simulate } from '../../simulate/simulate.ts';
import type { SimulationOptions } from '../../simulate/simulate.ts';
import { whatIf } from '../../simulate/what-if.ts';
import type { CloudFile } from '../../spec/cloud/objects.ts';
import { plannedRules, predictedFailures } from './predict.ts';
import { declaredPin } from '../../spec/cloud/pins.ts';

export function simulateCluster(planned: Cluster, options: SimulationOptions): SimulationReport {
  return simulate(predictedFailures(planned, COMPONENTS), options);
}

/** A course's instance is named once, not once per student. */
export function declaredInstances(files: readonly CloudFile[]): readonly DeclaredInstance[] {
  return files
    .flatMap(({ spec }) => [...Object.entries(spec.projects ?? {}), ...Object.entries(spec.courses ?? {})])
    .flatMap(([owner, { instances }]) =>
      Object.entries(instances ?? {}).map(([name, { volume, properties, image, flavor }]) => ({
        name: `${owner}/${name}`,
        bootsFromVolume: volume !== undefined,
        metadata: properties ?? {},
        pin: declaredPin(files, { image, flavor }),
      })),
    );
}

/** Told by the rules of the spec, which know their members from it. */
const TOLD: readonly string[] = ['galera', 'rabbitmq', 'etcd'];

/** Pairs that need a majority, whatever is promised: OVN's databases, Ceph's monitors. `at`: where the hosts stand. */
export function pairFindings(planned: Cluster, at: Position): readonly Finding[] {
  return predictedFailures(planned, COMPONENTS)
    .nodes.filter(({ rule, members }) => rule.needs.kind === 'majority' && members.length === 2)
    .filter(({ id, rule, deployable }) => deployable && rule.passive !== true && !TOLD.includes(id))
    .map((node) => {
      const { title, members } = node;
      const names = members.flatMap((index) => planned.hosts[index]?.name ?? []);
      const advice = adviceFor({
        failed: [],
        reason: 'members',
        stated: undefined,
        title,
        short: { cluster: planned, node },
      });
      return {
        rule: 'simulate.pair',
        severity: 'warning',
        impact: 'When either host fails the other one stops too: no majority is left.',
        message: `${title}: 2 members (${names.join(', ')}).`,
        at,
        remediation: `${advice.charAt(0).toUpperCase()}${advice.slice(1)}.`,
        source: 'hastack simulate',
      };
    });
}

/** `positionOf`: where the spec promises this capability. */
export function promiseFindings(planned: Cluster, positionOf: (capability: string) => Position): readonly Finding[] {
  const { brokenPromises } = simulateCluster(planned, { failures: 1 });
  const blocking = brokenPromises.some(isCritical) ? blockingPromises(planned) : [];
  const blocks = ({ capability, survives }: BrokenPromise): boolean =>
    blocking.some((each) => each.capability === capability && each.survives === survives);
  return brokenPromises.map((broken) => ({
    rule: 'simulate.promise-broken',
    severity: blocks(broken) ? broken.severity : 'warning',
    impact: `${broken.capability} is down longer than its target allows.`,
    message: broken.message,
    at: positionOf(broken.capability),
    remediation: broken.remediation,
    source: 'hastack simulate',
  }));
}

/** Promises about what no service provides. An info, because presets promise what comes with the first compute host. */
export function idlePromiseFindings(
  planned: Cluster,
  positionOf: (capability: string) => Position,
): readonly Finding[] {
  const provided = predictedFailures(planned, COMPONENTS).capabilities.map(({ capability }): string => capability);
  const idle = Object.keys(planned.availability.capabilities).filter((capability) => !provided.includes(capability));
  return idle.slice(0, 1).map((first) => ({
    rule: 'simulate.promise-idle',
    severity: 'info',
    impact: 'Users do not get it at all, and simulate and drills report no broken promise for it.',
    message: `No service of this cluster provides ${listed(idle, 'or')}, which a tier promises.`,
    at: positionOf(first),
    remediation: 'Add the services and their hosts, or remove the promise.',
    source: 'hastack simulate',
  }));
}

function blockingPromises(planned: Cluster): readonly BrokenPromise[] {
  const model = gatingModel(planned, plannedRules(planned, COMPONENTS));
  return simulate(model, { failures: 1 }).brokenPromises.filter(isCritical);
}

function isCritical({ severity }: BrokenPromise): boolean {
  return severity === 'critical';
}

/** What no user can do while this host is off. */
export function lostWithout(cluster: Cluster, host: string): readonly Capability[] {
  const effects = whatIf(predictedFailures(cluster, COMPONENTS))([`host/${host}`]);
  return CAPABILITIES.filter((name) => {
    const effect = effects[name];
    return effect?.state === 'down' && (effect.part?.share ?? 1) === 1;
  });
}
