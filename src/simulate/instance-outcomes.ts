// What the loss of each compute host does to each kind of instance, from the spec alone.
// The spec gives neither host sizes nor placement, so any remaining compute host counts as having capacity. Pure.
import { grouped } from '../lib/grouped.ts';
import { hostsWithRole, serviceHosts } from '../model/cluster.ts';
import { selfFencingHosts } from '../model/self-fencing.ts';
import type { InstanceKind, InstanceOutcome } from '../model/simulation.ts';
import { isWholeLoss } from './effect.ts';
import { EvacuationPredictor, hasOptedOut } from './evacuation.ts';
import type { Evacuee } from './evacuation.ts';
import type { FailureModel } from './model.ts';
import type { SingleResult } from './promises.ts';
import { PINS } from '../model/pinned.ts';

/** An instance under `cloud:`. */
export interface DeclaredInstance extends Pick<Evacuee, 'metadata' | 'pin'> {
  /** `PROJECT/NAME` */
  readonly name: string;
  readonly bootsFromVolume: boolean;
}

const FROM_IMAGE = { hasNovaDisk: true, hasVolume: false, evacuable: true, memoryMiB: 0, metadata: {} };
const SAMPLES: readonly (Evacuee & { readonly kind: InstanceKind })[] = [
  { ...FROM_IMAGE, kind: 'image' },
  { ...FROM_IMAGE, kind: 'volume', hasNovaDisk: false, hasVolume: true },
  { ...FROM_IMAGE, kind: 'opted-out', metadata: { HA_Enabled: 'False' } },
  ...PINS.map((pin) => ({ ...FROM_IMAGE, kind: pin, pin })),
];

export function instanceOutcomes(
  { cluster, capabilities }: FailureModel,
  singles: readonly SingleResult[],
  declared: readonly DeclaredInstance[],
): readonly InstanceOutcome[] {
  const survival = capabilities.findIndex(({ capability }) => capability === 'instance-survival');
  if (survival < 0) return [];
  const byKind = grouped(declared, kindOf);
  const samples = SAMPLES.filter(
    ({ kind }) => kind === 'image' || byKind.has(kind) || (kind === 'volume' && 'cinder' in cluster.services),
  );
  const fatal = new Set(
    singles.flatMap(({ element, effects }) => (isWholeLoss(effects[survival]) ? element.name : [])),
  );
  const members = serviceHosts(cluster, 'pacemaker');
  const fenceable = new Set([
    ...selfFencingHosts(cluster),
    ...cluster.hosts.flatMap(({ name, bmc }) => (bmc === undefined ? [] : name)),
  ]);
  const fencingEnabled = members.every((name) => fenceable.has(name));
  const computes = hostsWithRole(cluster, 'compute');
  const freeMemory = new Map(computes.map(({ name }) => [name, Number.POSITIVE_INFINITY]));
  const predictor = new EvacuationPredictor(cluster);
  const rows = new Map<string, InstanceOutcome & { readonly failed: string[] }>();
  for (const { name: host } of computes) {
    const canFence = fencingEnabled && fenceable.has(host);
    const failure = { host, canFence, canEvacuate: !fatal.has(`host/${host}`), freeMemory };
    for (const [{ kind }, outcome] of predictor.predict(failure, samples)) {
      const key = `${kind} ${outcome}`;
      if (!rows.has(key))
        rows.set(key, { failed: [], kind, outcome, declared: (byKind.get(kind) ?? []).map(({ name }) => name) });
      rows.get(key)?.failed.push(`host/${host}`);
    }
  }
  return [...rows.values()];
}

function kindOf(instance: DeclaredInstance): InstanceKind {
  if (hasOptedOut(instance)) return 'opted-out';
  return instance.pin ?? (instance.bootsFromVolume ? 'volume' : 'image');
}
