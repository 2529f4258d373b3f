// First half of `hastack doctor SPEC`: the health checks of `status` and the state of every host, reduced to root problems.
// Changes nothing. Rejects with HastackError when no host answers or the cluster's state cannot be opened.
import { COMPONENTS } from '../../components/registry.gen.ts';
import { diagnoseLive } from '../../doctor/live/diagnose.ts';
import type { Commands, LiveComponent, LiveReport } from '../../doctor/live/problem.ts';
import { parseVitals, vitalsScript } from '../../doctor/live/vitals.ts';
import type { Vitals, VitalsRequest } from '../../doctor/live/vitals.ts';
import { asUnit } from '../../engine/config-hash.ts';
import type { DesiredStep } from '../../engine/desired.ts';
import { limiter } from '../../lib/limit.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import { uplinksOf } from '../../model/host-links.ts';
import { HastackError } from '../../model/error.ts';
import { fullUnitName } from '../../model/unit.ts';
import { hostContext } from '../../run/context.ts';
import { clusterComponents, desiredState } from '../../run/desired.ts';
import { placeholderIdentity } from '../../run/identity/placeholder-identity.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo } from '../../run/transport.ts';
import { diskListFlow } from '../disks/list.ts';
import { statusFlow } from '../status/flow.ts';

/** Pinged per host and network: enough to tell a lost peer from a lost link. */
const PEERS = 3;

export async function doctorLiveFlow({ limit, ...given }: RunInput, commands: Commands): Promise<LiveReport> {
  const input = { ...given, transport: transportTo(given) };
  const { cluster } = input;
  const components = liveComponents(cluster);
  const inTurn = limiter(input.access?.hostsAtOnce ?? cluster.hosts.length);
  const [status, { disks }, ...vitals] = await Promise.all([
    statusFlow(input),
    diskListFlow(input),
    ...cluster.hosts.map(async (host) =>
      inTurn(async () => readVitals(input, host.name, requestFor(cluster, components, host))),
    ),
  ]);
  return diagnoseLive({
    ...status,
    cluster,
    hosts: limit ?? cluster.hosts.map(({ name }) => name),
    components,
    inMaintenance: status.outOfUse.map(({ host }) => host),
    vitals: new Map(vitals.flat()),
    disks,
    commands,
  });
}

export function liveComponents(cluster: Cluster): readonly LiveComponent[] {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const identity = placeholderIdentity(cluster, deployed);
  const desired = desiredState(cluster, deployed, identity).components;
  const found = new Map<string, LiveComponent>();
  for (const { component, hosts } of deployed) {
    const { id, title } = component;
    const { after = [], steps = [] } = desired.find((each) => each.id === id) ?? {};
    const checks = hosts
      .slice(0, 1)
      .flatMap((host) => component.health?.(hostContext({ cluster, deployed, identity }, host)) ?? []);
    found.set(id, {
      id,
      title,
      hosts: hosts.map(({ name }) => name),
      needs: new Set(after.flatMap((other) => [other, ...(found.get(other)?.needs ?? [])])),
      units: new Map(hosts.map(({ name }) => [name, activeUnits(steps, name)])),
      stateless: checks.some(({ restarts }) => restarts !== undefined),
      managed: cluster.availability.engine === 'pacemaker' && component.startedBy !== 'host',
      recoverable: component.recovery !== undefined,
    });
  }
  return [...found.values()];
}

function activeUnits(steps: readonly DesiredStep[], host: string): readonly string[] {
  const resources = steps.flatMap((step) => (step.on === 'each' ? (step.resources.get(host) ?? []) : []));
  return resources.map(asUnit).flatMap((unit) => (unit?.active === true ? [fullUnitName(unit.name)] : []));
}

function requestFor(cluster: Cluster, components: readonly LiveComponent[], host: Host): VitalsRequest {
  const networks = Object.keys(host.addresses);
  const others = cluster.hosts.filter((each) => each !== host);
  return {
    units: [...new Set(components.flatMap(({ units }) => units.get(host.name) ?? []))],
    interfaces: networks.flatMap((network) => uplinksOf(host)[network] ?? []),
    peers: networks.flatMap((network) => others.flatMap(({ addresses }) => addresses[network] ?? []).slice(0, PEERS)),
  };
}

/** Empty for a host that does not answer: the status reports it. */
async function readVitals(
  input: RunInput,
  host: string,
  request: VitalsRequest,
): Promise<readonly (readonly [string, Vitals])[]> {
  try {
    const session = await transportTo(input).connect(host, input.signal);
    try {
      const { stdout } = await session.run(vitalsScript(request), input.signal);
      return [[host, parseVitals(stdout, request.units)]];
    } finally {
      await session.close();
    }
  } catch (error) {
    if (error instanceof HastackError && error.code === 'unreachable') return [];
    throw error;
  }
}
