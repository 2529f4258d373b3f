// The instance whose users drills watch: made as `verify` makes its own, reached at its floating address from outside.
import type { Drill, InstancePlace } from '../../drills/drill.ts';
import type { ProbeTargets } from '../../drills/probes/config.ts';
import { HastackError } from '../../model/error.ts';
import { PERIOD_MS } from '../../drills/probes/config.ts';
import { pingForEver } from '../../drills/probes/instance-pings.ts';
import { readRecords, writeRecords } from '../../drills/probes/volume-records.ts';
import { need, userLogin } from '../verify/bench.ts';
import type { Bench } from '../verify/bench.ts';
import { takeSteps } from '../verify/engine.ts';
import { VERIFY_STEPS } from '../verify/steps.ts';
import { desktopStep } from '../verify/steps/desktop.ts';
import { COMPUTE_VERSION } from '../verify/steps/instances.ts';
import { loadBalancerStep } from '../verify/steps/load-balancer.ts';
import { awaitMoved, moveLive } from '../verify/steps/migration.ts';
import { neighboursStep, writersStep } from '../verify/steps/neighbours.ts';
import { commandAt, instance, onInstance, outsideStep } from '../verify/steps/reach.ts';
import { attachStep, volumeStep } from '../verify/steps/volume.ts';
import { sh } from '../../remote/shell.ts';
import { trustOf } from '../../run/identity/administrator.ts';
import type { Run } from '../../run/run.ts';

export interface ProbedInstance {
  readonly reached: NonNullable<ProbeTargets['instance']>;
  readonly place: (signal?: AbortSignal) => Promise<InstancePlace>;
  readonly move: (host: string) => Promise<void>;
  /** Asks for a DHCP lease from within; undefined: it got one, else what went wrong. */
  readonly lease: () => Promise<string | undefined>;
}

export interface InstanceNeeds extends Pick<Drill, 'probes' | 'neighbours'> {
  /** Hosts that should each run an instance with a volume. */
  readonly writersOn?: readonly string[];
}

/** Quiet where the image has no udhcpc: other clients cannot ask without changing the instance's own address. */
const ASK_FOR_LEASE = [
  'command -v udhcpc >/dev/null || exit 0',
  String.raw`card=$(ip route | sed -n 's/^default.* dev \([^ ]*\).*/\1/p')`,
  'udhcpc -i "$card" -n -q -t 5 -T 2 -s /bin/true 2>&1',
].join('\n');

/** With what these drills need of it. */
export async function probedInstance(
  run: Run,
  bench: Bench,
  drills: readonly InstanceNeeds[],
): Promise<ProbedInstance> {
  const probes = new Set(drills.flatMap((drill) => drill.probes));
  const { emit, signal } = run.engine;
  const upToReached = VERIFY_STEPS.slice(0, VERIFY_STEPS.indexOf(outsideStep) + 1);
  const records = probes.has('instance-records') && bench.settings.services.has('cinder');
  const wanted = [
    ...upToReached,
    ...(probes.has('desktop-echo') && bench.tools.portal !== undefined ? [desktopStep] : []),
    ...(probes.has('instance-balanced') ? [loadBalancerStep] : []),
    ...(records || probes.has('instance-disk') ? [volumeStep, attachStep] : []),
    ...(records && drills.some(({ neighbours }) => neighbours === true) ? [neighboursStep] : []),
    ...drills.flatMap(({ writersOn }) => (records && writersOn !== undefined ? [writersStep(writersOn)] : [])),
  ];
  const { steps, skipped } = await takeSteps({ bench, steps: wanted, emit, signal });
  signal?.throwIfAborted();
  const missed = [
    ...steps.filter(({ ok }) => !ok).map(({ name, detail }) => `${name}: ${detail}`),
    ...skipped.map(({ name, reason }) => `${name}: ${reason}`),
  ];
  const place = async (end?: AbortSignal): Promise<InstancePlace> => placeOf(bench, end);
  const move = async (host: string): Promise<void> => moveTo(run, bench, host);
  if (missed.length === 0)
    return { reached: reachedBy(run, bench), place, move, lease: async () => leaseOf(run, bench) };
  throw new HastackError({
    code: 'refused',
    message: `there is no instance to probe: ${missed[0]}`,
    hint: '`hastack verify` shows whether users can work',
  });
}

function reachedBy(run: Run, bench: Bench): ProbedInstance['reached'] {
  const { floatingAddress = '', volume, neighbours = [] } = bench.made;
  const disk = volume?.disk ?? '';
  const [, other] = need(bench, 'instances');
  return {
    floatingAddress,
    balancedAddress: bench.made.balancedAddress,
    desktop: bench.made.desktop,
    writes: disk === '' ? undefined : commandAt(bench, floatingAddress, writeForEver(disk)),
    recorders:
      volume &&
      ((tag) =>
        [floatingAddress, ...neighbours].map((address) => ({
          writes: commandAt(bench, address, writeRecords(`/dev/${disk}`, tag)),
          reads: commandAt(bench, address, readRecords(`/dev/${disk}`, tag)),
        }))),
    pings: commandAt(bench, floatingAddress, pingForEver(other?.fixedAddress ?? '', PERIOD_MS['instance-between'])),
    booted: {
      login: userLogin(bench),
      name: bench.name('boot'),
      imageId: need(bench, 'imageId'),
      flavorId: need(bench, 'flavorId'),
      networkId: need(bench, 'networkId'),
    },
    trust: trustOf(run),
  };
}

async function moveTo({ engine }: Run, bench: Bench, to: string): Promise<void> {
  const { emit, signal = new AbortController().signal } = engine;
  emit({ event: 'note', message: `the probed instance moves to ${to}` });
  try {
    const [first, other] = [instance(bench, 0), instance(bench, 1)];
    // Nova keeps the two apart. An earlier drill may have had the other one started elsewhere.
    if ((await hostOf(bench, other.id, signal)) === to)
      bench.made.instances = [first, { ...other, host: await moveLive(bench, { id: other.id, from: to }, signal) }];
    await moveLive(bench, { id: first.id, from: await hostOf(bench, first.id, signal), to }, signal);
    await awaitMoved(bench, first.id, signal);
  } catch (cause) {
    throw new HastackError({
      code: 'refused',
      message: `the probed instance did not move to ${to}: ${cause instanceof Error ? cause.message : String(cause)}`,
      hint: '`hastack verify` shows whether instances move while they run',
      cause,
    });
  }
}

async function leaseOf({ engine }: Run, bench: Bench): Promise<string | undefined> {
  try {
    const said = await onInstance(bench, { index: 0, text: ASK_FOR_LEASE, seconds: 30 }, AbortSignal.timeout(40_000));
    const lease =
      said.split('\n').find((line) => line.includes('lease of')) ?? 'the image has no udhcpc to ask for one';
    engine.emit({ event: 'note', message: `DHCP, from within the instance: ${lease}` });
    return undefined;
  } catch (error) {
    return `no DHCP lease: ${error instanceof Error ? error.message.split(': ').at(-1) : String(error)}`;
  }
}

/** The same blocks again and again, each of them on the disk before the next. */
function writeForEver(disk: string): string {
  return sh`while dd if=/dev/zero of=/dev/${disk} bs=4096 count=1 conv=notrunc,fsync 2>/dev/null; do echo written; done`;
}

interface Port {
  readonly 'binding:host_id'?: string;
}

/** As the administrator sees it: Neutron writes down where the router is active, with OVN and with its own agents. */
async function placeOf(bench: Bench, signal?: AbortSignal): Promise<InstancePlace> {
  const admin = need(bench, 'admin');
  const [first, other] = need(bench, 'instances');
  const host = await hostOf(bench, first?.id ?? '', signal);
  const { ports } = await admin.request<{ readonly ports: readonly Port[] }>('network', {
    path: `/ports?device_owner=network:router_gateway&device_id=${need(bench, 'routerId')}`,
    signal,
  });
  const router = ports[0]?.['binding:host_id'];
  return { host, router: router === '' ? undefined : router, peer: other?.host };
}

async function hostOf(bench: Bench, id: string, signal?: AbortSignal): Promise<string> {
  const { server } = await need(bench, 'admin').request<{
    readonly server: { readonly 'OS-EXT-SRV-ATTR:host': string };
  }>('compute', { path: `/servers/${id}`, version: COMPUTE_VERSION, signal });
  return server['OS-EXT-SRV-ATTR:host'];
}
