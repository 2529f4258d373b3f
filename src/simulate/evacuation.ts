// Which instances of a failed compute host reboot elsewhere and which stay down, by the rules of the instance HA agent.
// Capacity is memory only: vCPUs, aggregates and server groups can rule out further targets. Pure.
import { hostsWithRole, serviceHosts } from '../model/cluster.ts';
import type { Cluster } from '../model/cluster.ts';
import { localDiskHosts, rebuildsLocalDisks } from '../model/evacuation.ts';
import type { EvacuationOutcome } from '../model/evacuation.ts';
import { sharedDiskStore } from '../model/instance-disks.ts';
import { volumeStore } from '../model/volume-store.ts';
import type { Pin } from '../model/pinned.ts';

export interface Evacuee {
  /** It has a root or ephemeral disk that Nova manages, as opposed to volumes only. */
  readonly hasNovaDisk: boolean;
  readonly hasVolume: boolean;
  /** False in a state from which the agent does not evacuate, such as paused or migrating. */
  readonly evacuable: boolean;
  readonly pin?: Pin | undefined;
  readonly memoryMiB: number;
  readonly metadata: Readonly<Record<string, string>>;
}

export interface HostFailure {
  readonly host: string;
  readonly canFence: boolean;
  /** Everything that an evacuation needs still works without this host. */
  readonly canEvacuate: boolean;
  /** Schedulable memory in MiB of each host that accepts instances. */
  readonly freeMemory: ReadonlyMap<string, number>;
}

interface Target {
  readonly store: string | undefined;
  free: number;
}

export class EvacuationPredictor {
  readonly #cluster: Cluster;
  /** Only of hosts that share their disks with another. */
  readonly #stores: ReadonlyMap<string, string | undefined>;
  readonly #lvmHosts: ReadonlySet<string>;

  constructor(cluster: Cluster) {
    const local = new Set(localDiskHosts(cluster));
    const sharing = hostsWithRole(cluster, 'compute').filter(({ name }) => !local.has(name));
    this.#cluster = cluster;
    this.#stores = new Map(sharing.map(({ name }) => [name, sharedDiskStore(cluster, name)]));
    this.#lvmHosts = new Set(volumeStore(cluster) === 'lvm' ? serviceHosts(cluster, 'cinder') : []);
  }

  /** Instances claim capacity by HA_Priority, then in the given order. */
  predict<T extends Evacuee>(failure: HostFailure, instances: readonly T[]): ReadonlyMap<T, EvacuationOutcome> {
    const targets: Target[] = [];
    for (const [host, free] of failure.freeMemory)
      if (host !== failure.host) targets.push({ store: this.#stores.get(host), free });
    const ordered = instances.toSorted((a, b) => priorityOf(b) - priorityOf(a));
    return new Map(ordered.map((each) => [each, this.#obstacle(failure, each) ?? this.#place(failure, each, targets)]));
  }

  #obstacle({ host, canFence }: HostFailure, instance: Evacuee): EvacuationOutcome | undefined {
    if (!('instance-ha' in this.#cluster.services)) return 'no-instance-ha';
    if (hasOptedOut(instance)) return 'opted-out';
    if (instance.pin === 'tpm') return 'tpm';
    if (instance.hasNovaDisk && !this.#stores.has(host) && !rebuildsLocalDisks(this.#cluster)) return 'local-disk';
    if (!canFence) return 'no-fencing';
    return instance.evacuable ? undefined : 'not-evacuable';
  }

  #place({ host, canEvacuate }: HostFailure, instance: Evacuee, targets: readonly Target[]): EvacuationOutcome {
    const store = this.#stores.get(host);
    const allowed =
      instance.hasNovaDisk && store !== undefined ? targets.filter((each) => each.store === store) : targets;
    // Nova's default weighers spread instances: the host with the most free memory wins.
    const target = allowed.reduce<Target | undefined>(
      (best, each) => (best === undefined || each.free > best.free ? each : best),
      undefined,
    );
    if (target === undefined || target.free < instance.memoryMiB) return 'no-capacity';
    if (!canEvacuate) return 'evacuation-blocked';
    target.free -= instance.memoryMiB;
    if (instance.pin === 'pci') return 'pci-device';
    if (instance.hasNovaDisk && store === undefined) return 'rebuilt';
    return instance.hasVolume && this.#lvmHosts.has(host) ? 'lvm-volume' : 'reboots';
  }
}

export function hasOptedOut({ metadata }: Pick<Evacuee, 'metadata'>): boolean {
  return /^(?:false|no|0)$/i.test(metadata['HA_Enabled'] ?? '');
}

function priorityOf({ metadata }: Evacuee): number {
  const priority = Number(metadata['HA_Priority']);
  return Number.isInteger(priority) ? priority : 0;
}
