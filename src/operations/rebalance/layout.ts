// What the planner needs to know, read from Nova and Placement, and which hosts an instance may move between.
// An instance keeps its zone, even if its owner named none, and every aggregate property that can decide where it runs.
// Manual: https://docs.openstack.org/nova/2025.1/admin/aggregates.html
import { limiter } from '../../lib/limit.ts';
import type { Cluster } from '../../model/cluster.ts';
import { listAggregates, propertyOf } from '../../openstack/aggregates.ts';
import type { Aggregate } from '../../openstack/aggregates.ts';
import { listComputeHosts } from '../../openstack/compute-hosts.ts';
import type { ComputeHost } from '../../openstack/compute-hosts.ts';
import { HOSTS_AT_ONCE, roomOf } from '../../openstack/free-memory.ts';
import { listFlavoredInstances } from '../../openstack/instances.ts';
import type { FlavoredInstance } from '../../openstack/instances.ts';
import { listServerGroups } from '../../openstack/server-groups.ts';
import type { ServerGroup } from '../../openstack/server-groups.ts';
import type { Session } from '../../openstack/session.ts';
import { cpuLimit } from '../maintenance/cpu-targets.ts';
import { isBusy } from '../maintenance/instance-states.ts';
import type { Host, Layout } from './plan.ts';

export interface Survey {
  readonly machines: readonly (ComputeHost & { readonly room?: Omit<Host, 'name'> })[];
  readonly instances: readonly FlavoredInstance[];
  readonly groups: readonly ServerGroup[];
  readonly aggregates: readonly Aggregate[];
}

/** Properties that apply whatever the flavor says: the zone, and isolation by project, trait or image property. */
const BINDING = /^(?:availability_zone$|filter_tenant_id|trait:|os_|hw_|img_)/;
/** Extra specs for pinned CPUs, and for devices that cannot be live-migrated or whose capacity the planner does not know. */
const HARDWARE =
  /^(?:pci_passthrough:alias|resources\w*:|accel:|hw:tpm_|hw:mem_encryption=true|hw:cpu_policy=(?!shared))/i;

export async function surveyCloud(session: Session): Promise<Survey> {
  const [computes, instances, groups, aggregates] = await Promise.all([
    listComputeHosts(session),
    listFlavoredInstances(session),
    listServerGroups(session),
    listAggregates(session),
  ]);
  const limit = limiter(HOSTS_AT_ONCE);
  const machines = await Promise.all(computes.map(async (machine) => limit(async () => withRoom(session, machine))));
  return { machines, instances, groups, aggregates };
}

async function withRoom(session: Session, machine: ComputeHost): Promise<Survey['machines'][number]> {
  const { provider } = machine;
  if (provider === undefined) return machine;
  const [memory, cpus] = await Promise.all([roomOf(session, provider, 'MEMORY_MB'), roomOf(session, provider, 'VCPU')]);
  return { ...machine, room: { capacityMiB: memory.capacity, freeMiB: memory.free, freeProcessors: cpus.free } };
}

export interface Exclusions {
  /** Hosts that Nova may still list as up. */
  readonly unreachable: readonly string[];
  /** Ids of instances that must not move. */
  readonly staying: readonly string[];
}

export function layoutOf(cluster: Cluster, survey: Survey, { unreachable, staying }: Exclusions): Layout {
  const { machines, instances, groups, aggregates } = survey;
  const hosts = machines.flatMap(({ name, enabled, up, room }) =>
    enabled && up && room !== undefined && room.capacityMiB > 0 && !unreachable.includes(name)
      ? [{ name, ...room }]
      : [],
  );
  const groupOf = new Map(groups.flatMap((group) => group.members.map((id) => [id, group] as const)));
  const olderCpus = new Map(hosts.map(({ name }) => [name, cpuLimit(cluster, name, machines)?.excluded ?? []]));
  const classesOf = hostClasses(aggregates, hosts);
  const movable = new Map(
    instances.filter((each) => isMovable(each) && !staying.includes(each.id)).map((each) => [each.id, classesOf(each)]),
  );
  return {
    hosts: hosts.toSorted((a, b) => a.name.localeCompare(b.name)),
    guests: instances.flatMap(({ id, host, memoryMiB, processors, running }) =>
      host === undefined ? [] : [{ id, host, memoryMiB, processors, running, group: groupOf.get(id) }],
    ),
    mayMove: ({ id, host }, to) => {
      const classes = movable.get(id);
      return classes !== undefined && classes.get(host) === classes.get(to) && !olderCpus.get(host)?.includes(to);
    },
  };
}

function isMovable(instance: FlavoredInstance): boolean {
  const needsHardware = Object.entries(instance.extraSpecs).some(([key, value]) => HARDWARE.test(`${key}=${value}`));
  return instance.status === 'ACTIVE' && !isBusy(instance) && !needsHardware && instance.pin === undefined;
}

/** For an instance, a text for each host: hosts with the same text are alike to it. */
function hostClasses(
  aggregates: readonly Aggregate[],
  hosts: readonly Host[],
): (instance: FlavoredInstance) => ReadonlyMap<string, string> {
  const properties = [...new Set(aggregates.flatMap(({ metadata }) => Object.keys(metadata)))];
  const known = new Map<string, ReadonlyMap<string, string>>();
  return ({ extraSpecs }) => {
    const keys = properties.filter(
      (key) => BINDING.test(key) || key in extraSpecs || `aggregate_instance_extra_specs:${key}` in extraSpecs,
    );
    const classOf = (host: string): string => JSON.stringify(keys.map((key) => propertyOf(aggregates, host, key)));
    const classes = known.get(keys.join()) ?? new Map(hosts.map(({ name }) => [name, classOf(name)]));
    known.set(keys.join(), classes);
    return classes;
  };
}
