// Faults of the network and of processes, and their healing. Each is written to faults.json before it takes
// effect, so that whatever dies, `heal` (or the supervisor, at the fault's own time) undoes it.
// Freezing needs no record: healing continues every stopped process in a twin.
// Manuals: nft(8), ip-link(8), systemctl(1) kill.
import { readFile } from 'node:fs/promises';
import { HastackError } from '../model/error.ts';
import { cgroupProcesses } from './cgroup.ts';
import { type CommandOutput, command } from './command.ts';
import { consoleRun } from './console.ts';
import { type Lab, requireUp, twinOf } from './context.ts';
import { applyDelays } from './delay.ts';
import { type ActiveFault, type Fault, OUTSIDE, changeFaults, readFaults } from './fault-state.ts';
import { withLock } from './lock.ts';
import { inLab } from './namespace.ts';
import { faultRules } from './nft.ts';
import { isOn, power } from './power.ts';
import { hasOwnKernel } from './prepare.ts';
import { nicOf } from './topology.ts';
import { plugIn } from './twin.ts';
import { waitFor } from './wait.ts';

/** Powering on may wait two minutes for the twin's lock, and one for its start. */
const END_SECONDS = 180;

export interface FaultOptions {
  /** Seconds after which the supervisor heals the fault, whatever became of the one who made it. */
  readonly healAfter?: number;
}

/** Pulls the cable of a host on a network (all networks on that interface). */
export async function cut(
  lab: Lab,
  cable: { readonly host: string; readonly network: string },
  options: FaultOptions = {},
): Promise<string> {
  nicOf(lab.topology, twinOf(lab, cable.host).host.name, cable.network);
  return inject(lab, { kind: 'cut', host: cable.host, network: cable.network }, options);
}

export interface PartitionRequest extends FaultOptions {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly oneWay?: boolean;
  readonly network?: string;
}

/** Drops frames between two groups of hosts; `outside` stands for the operator. */
export async function partition(lab: Lab, request: PartitionRequest): Promise<string> {
  const { from, network, oneWay, to } = request;
  for (const host of [...from, ...to]) if (host !== OUTSIDE) twinOf(lab, host);
  if (from.length === 0 || to.length === 0 || from.some((host) => to.includes(host))) {
    throw new HastackError({
      code: 'usage',
      message: 'a partition needs two groups of hosts without a common member',
      hint: 'for example: hastack lab partition ctl1,ctl2 ctl3',
    });
  }
  const known = lab.cluster.networks.some((each) => network === undefined || each.name === network);
  if (!known)
    throw new HastackError({
      code: 'usage',
      message: `there is no network named ${network ?? ''}`,
      hint: `networks: ${lab.cluster.networks.map((each) => each.name).join(', ')}`,
    });
  return inject(
    lab,
    { kind: 'partition', from, to, oneWay: oneWay ?? false, ...(network === undefined ? {} : { network }) },
    request,
  );
}

export interface LossRequest {
  readonly host: string;
  readonly network: string;
  readonly percent: number;
  /** Milliseconds. */
  readonly delay?: number;
  readonly jitter?: number;
}

/** Loses packets of a host on a network, in both directions, at random; or lets them come later. */
export async function loss(lab: Lab, fault: LossRequest, options: FaultOptions = {}): Promise<string> {
  const { delay, host, jitter = 0, network, percent } = fault;
  nicOf(lab.topology, twinOf(lab, host).host.name, network);
  if (!(percent >= 0 && percent <= 100) || (percent === 0 && delay === undefined)) {
    throw new HastackError({
      code: 'usage',
      message: `${percent} is no loss in percent`,
      hint: 'a number above 0, at most 100; 0 only with a delay; `hastack lab heal` ends it',
    });
  }
  if (jitter > (delay ?? 0)) {
    throw new HastackError({
      code: 'usage',
      message: `a jitter of ${jitter} ms is more than the delay it varies`,
      hint: 'for example: hastack lab loss ctl1 data 0 --delay 50 --jitter 10',
    });
  }
  return inject(lab, { kind: 'loss', ...fault }, options);
}

/** Cuts the power without the BMC. The cluster may power the host on again before the fault ends. */
export async function cutPower(lab: Lab, host: string, options: FaultOptions): Promise<string> {
  const id = await inject(lab, { kind: 'power-off', host: twinOf(lab, host).host.name }, options);
  await power(lab, host, 'off');
  return id;
}

/** The host's BMC stops answering the twins. */
export async function cutBmc(lab: Lab, host: string, options: FaultOptions): Promise<string> {
  const { bmc } = twinOf(lab, host).host;
  if (bmc !== undefined) return inject(lab, { kind: 'bmc-down', host, address: bmc.address, port: bmc.port }, options);
  throw new HastackError({ code: 'refused', message: `the twin of ${host} has no BMC`, hint: 'run `hastack lab up`' });
}

/** Has the supervisor heal a fault now, and waits for it. The fault ends even if the caller is killed meanwhile. */
export async function endFault(lab: Lab, id: string): Promise<void> {
  const healAt = lab.clock.now();
  await changeFaults(lab, (faults) => faults.map((each) => (each.id === id ? { ...each, healAt } : each)));
  await waitFor({
    clock: lab.clock,
    seconds: END_SECONDS,
    every: 200,
    look: async () => ((await readFaults(lab)).some((each) => each.id === id) ? undefined : true),
    late: () =>
      new HastackError({
        code: 'environment',
        message: `the lab supervisor did not end fault ${id}`,
        hint: `run \`hastack lab heal\`; see ${lab.paths.supervisorLog}`,
      }),
  });
}

/** Heals one fault by its id, or all of them; thaws all processes when all are healed. */
export async function healFaults(lab: Lab, id?: string): Promise<void> {
  await changeFaults(lab, (faults) => (id === undefined ? [] : faults.filter((each) => each.id !== id)));
  await applyFaults(lab);
  if (id === undefined) await thaw(lab);
}

/** Heals what is due; returns when the next one is, in milliseconds since the epoch. */
export async function healDue(lab: Lab): Promise<number | undefined> {
  const isDue = (each: ActiveFault): boolean => each.healAt !== undefined && each.healAt <= lab.clock.now();
  let faults = await readFaults(lab);
  const isDueOnNetwork = (each: ActiveFault): boolean => isDue(each) && each.fault.kind !== 'power-off';
  if (faults.some(isDueOnNetwork)) {
    faults = await changeFaults(lab, (current) => current.filter((each) => !isDueOnNetwork(each)));
    await applyFaults(lab);
  }
  for (const { id, fault } of faults.filter(isDue)) {
    if (fault.kind !== 'power-off') continue;
    // The record goes last, so that a failed start is retried.
    await power(lab, fault.host, { action: 'on', bootSeconds: 0 });
    faults = await changeFaults(lab, (current) => current.filter((each) => each.id !== id));
  }
  const next = faults.flatMap((each) => each.healAt ?? []).toSorted((a, b) => a - b);
  return next[0];
}

/** Makes links and rules match faults.json. */
export async function applyFaults(lab: Lab): Promise<void> {
  // Without the lock, a slow caller could restore the rules of a fault that another one has just healed.
  const lock = { file: `${lab.paths.faults}.apply.lock`, clock: lab.clock, what: 'the network of the lab', wait: 60 };
  await withLock(lock, async () => {
    const faults = await readFaults(lab);
    await command(inLab(lab.names, ['nft', '-f', '-']), { input: faultRules(faults, lab.topology) });
    await applyDelays(lab, faults);
    await plugIn(lab);
  });
}

/** Sends a signal to all processes of a unit: KILL, STOP (freeze), CONT, TERM. */
export async function signalUnit(
  lab: Lab,
  host: string,
  order: { unit: string; signal: 'KILL' | 'STOP' | 'CONT' | 'TERM' },
): Promise<CommandOutput> {
  if (!/^[A-Za-z0-9@:_.\\-]+$/.test(order.unit))
    throw new HastackError({
      code: 'usage',
      message: `${order.unit} is no unit name`,
      hint: 'for example haproxy.service',
    });
  const result = await consoleRun(
    lab,
    host,
    `systemctl kill --kill-whom=all --signal=${order.signal} -- '${order.unit}'`,
  );
  if (result.code === 0) return result;
  throw new HastackError({
    code: 'refused',
    message: `${host}: ${order.unit} got no ${order.signal}: ${result.stderr.trim()}`,
    hint: `see \`hastack lab shell ${host} -- systemctl status ${order.unit}\``,
    host,
  });
}

/** Continues every stopped process. */
async function thaw(lab: Lab): Promise<void> {
  await Promise.all(
    lab.cluster.hosts.map(async ({ name }) =>
      (await hasOwnKernel(twinOf(lab, name))) ? thawInside(lab, name) : thawContainer(lab, name),
    ),
  );
}

/** What is a process there is none here. */
async function thawInside(lab: Lab, host: string): Promise<void> {
  if (!(await isOn(lab, host))) return;
  const script = "ps -eo stat=,pid= | sed -n 's/^T[^ ]* *//p' | xargs -r kill -CONT";
  const { code, stderr } = await consoleRun(lab, host, script);
  if (code !== 0)
    lab.progress({ stage: 'services', message: `what is frozen there may stay so: ${stderr.trim()}`, host });
}

async function thawContainer(lab: Lab, host: string): Promise<void> {
  for (const id of await cgroupProcesses(lab.names.cgroup, host)) {
    const status = await readFile(`/proc/${id}/status`, 'utf8').catch(() => '');
    if (!/^State:\s+T/m.test(status)) continue;
    try {
      process.kill(id, 'SIGCONT');
    } catch {
      // it died meanwhile
    }
  }
}

async function inject(lab: Lab, fault: Fault, options: FaultOptions): Promise<string> {
  requireUp(lab);
  const id = Buffer.from(lab.random(4)).toString('hex');
  const healAt = options.healAfter === undefined ? {} : { healAt: lab.clock.now() + options.healAfter * 1000 };
  await changeFaults(lab, (faults) => [...faults, { id, fault, ...healAt }]);
  await applyFaults(lab);
  return id;
}
