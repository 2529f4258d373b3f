// What the drill engine needs of a run: targets for the probes, the way to power, health, failure rules, versions.
// The same for twins and real servers: power goes through the hosts' BMCs, process faults over ssh.
import { evictionTimers } from '../../components/galera/failure.ts';
import { ADMIN_SECRET, ADMIN_USER, AMQPS_PORT, MANAGEMENT_PORT } from '../../components/rabbitmq/config.ts';
import { ownVip, vipAddress } from '../../components/shared/vips.ts';
import { PROBE_USER } from '../../spec/services/keystone.ts';
import { PROBE_SECRET } from '../../components/keystone/objects.ts';
import { objectStoreOf } from '../../model/object-store.ts';
import type { MemberStep } from '../../model/member-group.ts';
import { leadsSouthbound } from '../../components/ovn-central/databases.ts';
import type { Drill } from '../../drills/drill.ts';
import { bmcActions } from '../../drills/faults/bmc-actions.ts';
import { drillHosts, sessionsOn } from '../../drills/hosts.ts';
import type { DrillHosts } from '../../drills/hosts.ts';
import type { ProbeTargets } from '../../drills/probes/config.ts';
import type { DrillRun } from '../../drills/run-types.ts';
import { HastackError } from '../../model/error.ts';
import { hostsWithRole } from '../../model/cluster.ts';
import { sh } from '../../remote/shell.ts';
import { bmcClients } from '../../run/bmc/bmc-clients.ts';
import { administrator, trustOf } from '../../run/identity/administrator.ts';
import { dashboardOf } from '../verify/cloud-user.ts';
import { clusterContext } from '../../run/context.ts';
import { ownKernelHosts } from '../../run/desired.ts';
import { areServicesUp, followHealth, vipHolders } from '../../run/health.ts';
import { rulesOfDeployed } from '../simulate/predict.ts';
import type { ProbedInstance } from './probed-instance.ts';
import { notTolerated } from '../../run/redundancy.ts';
import type { GuestImage } from '../verify/bench.ts';
import { recoverPhase } from '../recover/recover.ts';
import type { Run } from '../../run/run.ts';

export interface DrillOptions {
  readonly drills: readonly Drill[];
  /** The command that runs this program: `[node, main.js]`. */
  readonly program: readonly [string, ...string[]];
  /** Factor on limits and predictions; 1 in campaigns. */
  readonly tolerance: number;
  readonly lab: boolean;
  /** What the user types to do this again. */
  readonly command: string;
  /** What the probed instance boots; absent where the cloud has no images. */
  readonly image: GuestImage | undefined;
  /** Also probe the single RabbitMQ of a DRBD pair. */
  readonly mirroredBroker?: boolean;
}

const DRILL_ACCOUNT = 'hastack_drill';
const PROBED_VIP = 'public';
const PACKAGES = [
  'drbd-utils',
  'galera-4',
  'haproxy',
  'keepalived',
  'keystone',
  'mariadb-server',
  'memcached',
  'pacemaker',
  'rabbitmq-server',
  'systemd',
];

/** `close` ends the sessions and BMC connections it opened. */
export async function drillRun(
  run: Run,
  options: DrillOptions,
  instance?: ProbedInstance,
): Promise<{ readonly drill: DrillRun; readonly close: () => Promise<void> }> {
  const { cluster } = run.input;
  const hosts = drillHosts(run.engine.transport);
  const bmcs = await bmcClients(run.input, run.state);
  const members = (component: string) =>
    clusterContext(run.context)
      .members(component)
      .map(({ name }) => name);
  const controlHosts = hostsWithRole(cluster, 'control').map(({ name }) => name);
  const drill: DrillRun = {
    cluster,
    runId: run.id,
    drills: options.drills,
    transport: run.engine.transport,
    probes: {
      command: [...options.program, 'internal-probe'],
      targets: { ...probeTargets(run, options), ...(instance && { instance: instance.reached }) },
    },
    ...(instance && { instance: instance.place, moveInstance: instance.move, lease: instance.lease }),
    ...(members('ovn-central').length > 0 && { ovn: { members: members('ovn-central'), leads: leadsSouthbound() } }),
    faultActions: { ...bmcActions(bmcs), ...drainActions(run, hosts), recover: async (signal) => recover(run, signal) },
    health: health(run, hosts),
    areServicesUp: async (names, end) => areServicesUp(run.context, sessionsOn(hosts, names), end),
    rules: rulesOfDeployed(run.context),
    vipAddress: vipOf(run).address,
    vipHosts: vipOf(run).hosts,
    ownDatabaseVip: ownVip(run.input, 'galera') !== undefined,
    controlHosts,
    members,
    units: unitsOf(run),
    notTolerated: (component, atOnce) => notTolerated(run.context, component, atOnce),
    suspectTimeout: commitsWait(run),
    tolerance: options.tolerance,
    versions: await versions(run, hosts),
    lab: options.lab,
    ownKernels: controlHosts.every((host) => ownKernelHosts(cluster, run.context.deployed).includes(host)),
    command: options.command,
    emit: run.engine.emit,
    clock: run.engine.clock,
    ...(run.engine.signal === undefined ? {} : { signal: run.engine.signal }),
  };
  const close = async (): Promise<void> => {
    await Promise.allSettled([hosts.close(), ...[...bmcs.values()].map((client) => client.close())]);
  };
  return { drill, close };
}

function commitsWait(run: Run): number {
  const peerLost = rulesOfDeployed(run.context).get('drbd')?.interruption['host-power'];
  if (peerLost === undefined) return evictionTimers(run.input).suspect;
  return peerLost.terms.reduce((sum, term) => sum + term.seconds.high, 0);
}

function unitsOf(run: Run): readonly string[] {
  return [...new Set(run.context.deployed.flatMap(({ component }) => component.units ?? []))];
}

/** Where users reach Keystone, which may have a VIP of its own. */
function vipOf(run: Run) {
  const probed = clusterContext(run.context).vipOf('keystone', PROBED_VIP);
  const vip = run.input.cluster.vips.find(({ name }) => name === probed);
  if (vip !== undefined) return vip;
  throw new HastackError({
    code: 'refused',
    message: 'there is no public VIP to probe',
    hint: 'drills measure what users see through vips.public',
  });
}

function probeTargets(run: Run, options: DrillOptions): ProbeTargets {
  const ctx = clusterContext(run.context);
  const vip = vipOf(run);
  const url = new URL(ctx.endpointUrl('identity', PROBED_VIP));
  // By address: what is measured is the VIP, not the resolver. The certificate is still checked for its name.
  url.hostname = vip.address;
  const dashboard = dashboardOf(run);
  const { ca } = trustOf(run);
  return {
    vantage: 'outside',
    trust: {
      ...(ca !== undefined && { ca }),
      ...(vip.dnsName === undefined ? {} : { servername: vip.dnsName }),
    },
    login: {
      url: url.toString(),
      user: PROBE_USER,
      userDomain: 'Default',
      password: ctx.secret(PROBE_SECRET),
      project: 'service',
      projectDomain: 'Default',
    },
    database: {
      host: vipAddress(ctx, ctx.members('mariadb').length > 0 ? 'mariadb' : 'galera', 'internal'),
      port: 3306,
      user: DRILL_ACCOUNT,
      password: Buffer.from(run.engine.random(18)).toString('base64url'),
      ca: ctx.caCertificate(),
    },
    ...queueTarget(run, options),
    ...objectTarget(run),
    ...(dashboard !== undefined && { dashboard: { url: dashboard, trust: trustOf(run) } }),
  };
}

/** As the object store's own user, in the service project: the probe user may only read. */
function objectTarget(run: Run): Pick<ProbeTargets, 'objects'> {
  const ctx = clusterContext(run.context);
  const user = ctx.contributions('serviceUser').find(({ component }) => component === objectStoreOf(ctx.cluster));
  if (user === undefined) return {};
  const own = { user: user.name, password: ctx.secret(user.secret), project: { name: 'service' } };
  return { objects: { account: { ...administrator(ctx), ...own }, trust: trustOf(run) } };
}

/** Messages go to the brokers' own addresses: there is no VIP in front of them. */
function queueTarget(run: Run, { mirroredBroker = false }: DrillOptions): Pick<ProbeTargets, 'queue'> {
  const ctx = clusterContext(run.context);
  const members = [...ctx.members('rabbitmq'), ...(mirroredBroker ? ctx.members('rabbitmq-mirrored') : [])];
  if (members.length === 0) return {};
  const password = Buffer.from(run.engine.random(18)).toString('base64url');
  const target = { port: AMQPS_PORT, user: DRILL_ACCOUNT, password, vhost: DRILL_ACCOUNT, ca: ctx.caCertificate() };
  return {
    queue: {
      target,
      admin: { user: ADMIN_USER, password: ctx.secret(ADMIN_SECRET), port: MANAGEMENT_PORT },
      addresses: Object.fromEntries(members.map(({ name }) => [name, ctx.addressOf(name, 'internal')])),
    },
  };
}

/** As a person would after a power cut, under the lock of the drill. */
async function recover(run: Run, signal?: AbortSignal): Promise<void> {
  const engine = signal === undefined ? run.engine : { ...run.engine, signal };
  const { left } = await recoverPhase(
    { ...run, engine },
    { without: [], dryRun: false, confirm: 'agreed', held: true },
  );
  if (left.length === 0) return;
  throw new HastackError({
    code: 'apply-failed',
    message: `recover left something: ${left.slice(0, 3).join('; ')}`,
    hint: 'run `hastack recover` again',
  });
}

/** Takes an instance out of the load balancers by its member group's own steps, as a rolling restart does. */
function drainActions(run: Run, hosts: DrillHosts) {
  const steps = (component: string, host: string, verb: 'drain' | 'undrain'): readonly MemberStep[] =>
    run.desired.components
      .filter(({ id }) => id === component)
      .flatMap((each) => each.steps.flatMap((step) => (step.on === 'members' ? (step.group[verb]?.(host) ?? []) : [])));
  const act = (verb: 'drain' | 'undrain') => async (component: string, host: string, signal?: AbortSignal) => {
    await Promise.all(
      steps(component, host, verb).map(async (step) => {
        const result = await hosts.run(step.host, step.script.text, { timeout: step.script.timeout ?? 60, signal });
        if (result.code !== 0) throw stepFailed(step, result.stderr);
      }),
    );
  };
  return { drain: act('drain'), undrain: act('undrain') };
}

function stepFailed(step: MemberStep, stderr: string): HastackError {
  return new HastackError({
    code: 'environment',
    host: step.host,
    message: `${step.host}: could not ${step.does}: ${stderr.trim()}`,
    hint: '`hastack status` shows the state of the balancers',
  });
}

function health(run: Run, hosts: DrillHosts): DrillRun['health'] {
  const sessions = sessionsOn(hosts, run.desired.hosts);
  const follow = followHealth(run.context, sessions);
  return async (signal) => {
    const red = (await follow(signal)).filter(({ ok }) => !ok);
    if (red.length > 0)
      return { healthy: false, problems: red.map(({ host, name, detail }) => `${host}: ${name}: ${detail}`) };
    const vips = await vipHolders(run.context, sessions, signal);
    const problems = vips
      .filter(({ holders }) => holders.length !== 1)
      .map(({ name, holders }) => `VIP ${name} is held by ${holders.join(' and ') || 'nobody'}`);
    return { healthy: problems.length === 0, problems };
  };
}

async function versions(run: Run, hosts: DrillHosts): Promise<Readonly<Record<string, string>>> {
  const [first = ''] = run.desired.hosts;
  const text = sh`dpkg-query -W -f '\${Package} \${Version}\n' ${PACKAGES} 2>/dev/null; . /etc/os-release; echo "debian $(cat /etc/debian_version)"; echo "kernel $(uname -r)"`;
  const { stdout } = await hosts.run(first, text, { signal: run.engine.signal });
  return Object.fromEntries(
    stdout
      .split('\n')
      .map((line) => line.split(' '))
      .flatMap(([name = '', version = '']) => (name === '' || version === '' ? [] : [[name, version] as const])),
  );
}
