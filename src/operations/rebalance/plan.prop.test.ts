// Properties of the planner on random clouds, from what Nova reports to the moves. Each move is replayed and judged here.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { cases } from '../../../test/support/cases.ts';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import type { FlavoredInstance } from '../../openstack/instances.ts';
import { layoutOf } from './layout.ts';
import { planMoves } from './plan.ts';

const POLICIES = ['anti-affinity', 'anti-affinity', 'affinity', 'soft-affinity', 'soft-anti-affinity'] as const;
const SSD = { 'aggregate_instance_extra_specs:ssd': 'true' };
const cluster = cloudCluster();

const mostly = <T>(usual: T, ...rare: T[]) => fc.constantFrom(usual, usual, usual, usual, usual, ...rare);
const anyHost = fc.record({
  memory: fc.constantFrom(8, 16, 24, 64),
  cpus: mostly(64, 4),
  state: mostly<string>('up', 'down', 'disabled', 'unreachable'),
  zone: mostly('east', 'west'),
  ssd: fc.boolean(),
  reserved: mostly(false, true),
  oldCpu: mostly(false, true),
});
const anyGuest = fc.record({
  at: fc.nat(5),
  memory: fc.constantFrom(1, 2, 3, 4, 8),
  status: mostly<string>('ACTIVE', 'SHUTOFF', 'PAUSED', 'ERROR'),
  specs: mostly<Record<string, string>>({}, SSD, { ssd: 'true' }, { 'pci_passthrough:alias': 'gpu:1' }),
  group: mostly(-1, 0, 1, 2, 3, 4),
});
type Machine = typeof anyHost extends fc.Arbitrary<infer T> ? T : never;
type Vm = typeof anyGuest extends fc.Arbitrary<infer T> ? T : never;
interface Cloud {
  readonly hosts: readonly Machine[];
  readonly vms: readonly Vm[];
}

/** No host is over capacity; groups may be violated already. */
const clouds = fc
  .tuple(
    fc.array(anyHost, { minLength: 1, maxLength: 6, size: 'max' }),
    fc.array(anyGuest, { maxLength: 40, size: 'max' }),
  )
  .map(([hosts, wanted]): Cloud => {
    const vms: Vm[] = [];
    for (const vm of wanted) if (fits({ hosts, vms }, vm, vm.at)) vms.push({ ...vm });
    return { hosts, vms };
  });

function on({ vms }: Cloud, at: number): readonly Vm[] {
  return vms.filter((vm) => vm.at === at);
}

function free(cloud: Cloud, at: number): { readonly memory: number; readonly cpus: number } {
  const { memory = 0, cpus = 0 } = cloud.hosts[at] ?? {};
  return { memory: on(cloud, at).reduce((left, vm) => left - vm.memory, memory), cpus: cpus - on(cloud, at).length };
}

function fits(cloud: Cloud, vm: Vm, at: number): boolean {
  return free(cloud, at).memory >= vm.memory && free(cloud, at).cpus >= 1;
}

function planOf(cloud: Cloud) {
  const names = (has: (host: Machine) => boolean) => cloud.hosts.flatMap((host, at) => (has(host) ? [`${at}`] : []));
  const machines = cloud.hosts.map(({ memory, state, oldCpu }, at) => ({
    id: '',
    name: `${at}`,
    provider: '',
    reason: undefined,
    memoryMiB: 0,
    memoryUsedMiB: 0,
    enabled: state !== 'disabled',
    up: state !== 'down',
    cpu: { vendor: 'Intel', flags: oldCpu ? ['sse4.2', 'popcnt'] : ['sse4.2', 'popcnt', 'aes'] },
    room: { capacityMiB: memory, freeMiB: free(cloud, at).memory, freeProcessors: free(cloud, at).cpus },
  }));
  const instances = cloud.vms.map(({ at, memory, status, specs }, id) => {
    const running = status === 'ACTIVE' || status === 'PAUSED';
    return { id: `${id}`, host: `${at}`, memoryMiB: memory, processors: 1, status, running, extraSpecs: specs };
  }) as unknown as FlavoredInstance[];
  const groups = POLICIES.map((policy, index) => ({
    name: policy,
    policy,
    members: cloud.vms.flatMap(({ group }, id) => (group === index ? [`${id}`] : [])),
    rules: index === 1 ? { max_server_per_host: 2 } : {},
  }));
  const aggregates = [
    { hosts: names(({ zone }) => zone === 'west'), metadata: { availability_zone: 'west' } },
    { hosts: names(({ ssd }) => ssd), metadata: { ssd: 'true' } },
    { hosts: names(({ reserved }) => reserved), metadata: { filter_tenant_id: 'lab' } },
  ];
  const exclusions = { unreachable: names(({ state }) => state === 'unreachable'), staying: [] };
  return planMoves(layoutOf(cluster, { machines, instances, groups, aggregates }, exclusions));
}

/** `judge` sees the cloud before each move. */
function replay(cloud: Cloud, judge: (vm: Vm, to: number, now: Cloud) => void = () => undefined): Cloud {
  const now = structuredClone(cloud);
  for (const { id, from, to } of planOf(cloud).moves) {
    const vm = now.vms[Number(id)] as Vm;
    expect(vm.at).toBe(Number(from));
    judge(vm, Number(to), now);
    vm.at = Number(to);
  }
  return now;
}

async function always(property: (cloud: Cloud) => void): Promise<void> {
  await fc.assert(fc.property(clouds, property), { numRuns: cases(1000) });
}

test('every move fits, and respects hosts, states, zones, aggregates, CPUs and groups', async () => {
  let moves = 0;
  await always((cloud) => {
    replay(cloud, (vm, at, now) => {
      moves++;
      const [from, to] = [now.hosts[vm.at], now.hosts[at]] as [Machine, Machine];
      expect([fits(now, vm, at), from.state, to.state, vm.status]).toEqual([true, 'up', 'up', 'ACTIVE']);
      expect([to.zone, to.reserved, to.oldCpu && !from.oldCpu]).toEqual([from.zone, from.reserved, false]);
      expect(vm.specs).not.toHaveProperty('pci_passthrough:alias');
      expect(Object.keys(vm.specs).length === 0 || to.ssd === from.ssd).toBe(true);
      const peers = (host: number) => on(now, host).filter((each) => each !== vm && each.group === vm.group).length;
      const kept = [peers(at) < 1, peers(at) < 2, false, peers(at) >= peers(vm.at), peers(at) <= peers(vm.at)];
      expect(kept[vm.group] ?? true).toBe(true);
    });
  });
  expect(moves).toBeGreaterThan(cases(1000) / 4);
});

test('a second run moves nothing', async () => {
  await always((cloud) => {
    expect(planOf(replay(cloud)).moves).toEqual([]);
  });
});

test('a run that resumes after any move needs no more moves than the cloud has instances', async () => {
  await always((cloud) => {
    replay(cloud, (_vm, _to, now) => expect(planOf(now).moves.length).toBeLessThanOrEqual(cloud.vms.length));
  });
});

test('no host loses its cover, and memory gets less even only to cover one', async () => {
  const unevenness = (loads: ReturnType<typeof planOf>['before']): number =>
    loads.reduce((total, { usedMiB, capacityMiB }) => total + usedMiB ** 2 / capacityMiB, 0);
  await always((cloud) => {
    const { moves, before, after } = planOf(cloud);
    expect(after).toEqual(planOf(replay(cloud)).before);
    expect(before.filter(({ covered }, at) => covered && !after[at]?.covered)).toEqual([]);
    const coversMore = after.some(({ covered }, at) => covered && !before[at]?.covered);
    expect(moves.length === 0 || coversMore || unevenness(after) < unevenness(before)).toBe(true);
  });
});

function plainCloud(memory: number, sizes: readonly (readonly number[])[]): Cloud {
  return {
    hosts: sizes.map(() => ({
      memory,
      cpus: 64,
      state: 'up',
      zone: 'east',
      ssd: false,
      reserved: false,
      oldCpu: false,
    })),
    vms: sizes.flatMap((each, at) =>
      each.map((size) => ({ at, memory: size, status: 'ACTIVE', specs: {}, group: -1 })),
    ),
  } as Cloud;
}

test('equal instances on equal hosts end within one of each other, however large the hosts', async () => {
  const counts = fc.array(fc.nat(8), { minLength: 2, maxLength: 6 });
  await fc.assert(
    fc.property(counts, fc.constantFrom(8, 64, 1024), (each, memory) => {
      const { after } = planOf(
        plainCloud(
          memory,
          each.map((count) => Array.from({ length: count }, () => 1)),
        ),
      );
      const used = after.map(({ usedMiB }) => usedMiB);
      expect(Math.max(...used) - Math.min(...used)).toBeLessThanOrEqual(1);
    }),
  );
});

test('even hosts are made less even when only that leaves room for a large instance', async () => {
  const { moves, before, after } = planOf(plainCloud(14, [[8], [2, 2, 2, 2], [2, 2, 2, 2]]));
  expect([before[0]?.covered, moves.length, after.map(({ covered }) => covered)]).toEqual([
    false,
    1,
    [true, true, true],
  ]);
});
