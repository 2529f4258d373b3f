// One host taken out of use, worked on, and given back. Nobody else changes the cluster meanwhile, and a host goes only when
// all others are well. Every step can be done again: what a killed run left is finished by the next.
import { OTHERS_KEEP_QUORUM, mayDisconnect } from '../../components/pacemaker/self-fencing.ts';
import { lastWords } from '../../engine/apply-batch.ts';
import { reachAgain } from '../../engine/connect.ts';
import type { Connections } from '../../engine/context.ts';
import { memberGroups } from '../../engine/desired.ts';
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import { HastackError } from '../../model/error.ts';
import type { HostWork } from '../../model/operator-act.ts';
import type { Script } from '../../model/resource.ts';
import { selfFencingHosts } from '../../model/self-fencing.ts';
import { noteAbsence } from './absence.ts';
import { emptyHost } from './empty-host.ts';
import { leaveGroups, othersOut, rejoinGroups } from './groups.ts';
import type { GroupWork } from './groups.ts';
import type { CloudDesk } from './moves.ts';
import { awaitReplicas } from './replicas.ts';
import { requireNoGuests } from './running-guests.ts';
import { reboot } from '../../remote/reboot.ts';
import { UPDATE } from '../../resources/updates-scripts.ts';
import { currentOwner } from '../../store/lock-owner.ts';
import { awaitHealthy } from '../../run/await-healthy.ts';
import { lockCluster } from '../../run/cluster-lock.ts';
import { clusterContext } from '../../run/context.ts';
import { noteKeepers, useAgain } from './give-back.ts';
import { HostSilence } from '../monitoring/host-silence.ts';
import { managerOf } from '../../run/managed-units.ts';
import type { Run } from '../../run/run.ts';

export interface Tending {
  readonly host: string;
  readonly work: HostWork;
  /** Undefined: the cloud has no instances. */
  readonly desk: CloudDesk | undefined;
  /** Instances that cannot move go off with the host, and run again when it is back. */
  readonly stopInstances: boolean;
}

/** Seconds. Before it a short hiccup may pass; after a reboot services start for minutes. */
const WELL_BEFORE = 60;
const WELL_AFTER = 900;

/** What the caller has to close, also after a failure: the connection to a host that was rebooted is another one. */
export interface Open {
  connections: Connections;
}

export async function tendHost(run: Run, open: Open, tending: Tending): Promise<void> {
  const { host, work } = tending;
  const { connections } = open;
  const locked = await lockWithout(run, connections, host);
  const held = { ...run, engine: { ...run.engine, signal: locked.signal } };
  const step = async (name: string, act: () => Promise<string | void>): Promise<void> =>
    stepOf(held, host, { name, act });
  const silence = new HostSilence(held, host);
  // What `leave` began ends with `return`.
  let isSilenced = work === 'return';
  try {
    if (work !== 'return') {
      await step('the others are well', async () => othersStay(held, connections, host));
      await step('its instances leave', async () => emptied(held, connections, tending));
      isSilenced = true;
      await silence.begin(connections.sessions);
      await step('the others do without it', async () => {
        await noteIt(held, connections, host);
        await leaveGroups(groupWork(held, connections), host);
      });
      if (work === 'update') await step('updates', async () => update(held, connections, host));
      await replicasAreCurrent(held, connections, host);
    }
    if (work === 'leave') {
      await checkDrained(held, connections, host);
      await requireSpareVote(held, connections, { host });
      await silence.leave(connections.sessions);
      isSilenced = false;
      await tellManager(held, connections, { host, that: 'hostLeaves' });
      await requireSpareVote(held, connections, { host });
      return;
    }
    if (work !== 'return') await step('reboot', async () => rebootNow(held, locked, { host, connections }));
    const now = await reachedAgain(held, open, host);
    await tellManager(held, now, { host, that: 'hostReturns' });
    await step('all is well', async () => {
      await awaitHealthy(held, now.sessions, WELL_AFTER);
    });
    await step('in use again', async () => {
      await rejoinGroups(groupWork(held, now), host);
      return useAgain(held, now.sessions, tending);
    });
  } finally {
    // A host that does not come back is told of.
    if (isSilenced) await silence.end(open.connections.sessions);
    await locked.release();
  }
}

interface Locked {
  /** Aborts when the lock is lost, or the run is stopped. */
  readonly signal: AbortSignal;
  /** Once; later calls do nothing. */
  readonly release: () => Promise<void>;
  /** No other host could keep the lock while this one is off. */
  readonly alone: boolean;
}

/** On the hosts that stay, so that it outlives the reboot. A cluster manager goes on with its work: the host leaves as at any shutdown. */
async function lockWithout(run: Run, connections: Connections, host: string): Promise<Locked> {
  const alone = run.desired.lockHosts.every((each) => each === host);
  const lock = await lockCluster(run, connections, { without: alone ? [] : [host], managerStays: true });
  const { signal } = run.engine;
  let held = true;
  return {
    alone,
    signal: signal === undefined ? lock.lost : AbortSignal.any([signal, lock.lost]),
    release: async () => {
      if (!held) return;
      held = false;
      await lock.release();
    },
  };
}

async function stepOf(
  { engine: { clock, emit } }: Run,
  host: string,
  { name, act }: { readonly name: string; readonly act: () => Promise<string | void> },
): Promise<void> {
  const began = clock.monotonic();
  emit({ event: 'waiting', what: `${host}: ${name}`, seconds: 0 });
  const ended = (ok: boolean, detail: string | void): void =>
    emit({
      event: 'step-finished',
      name: `${host}: ${name}`,
      ok,
      seconds: (clock.monotonic() - began) / 1000,
      ...(typeof detail === 'string' ? { detail } : {}),
    });
  try {
    ended(true, await act());
  } catch (error) {
    ended(false);
    throw error;
  }
}

async function othersStay(run: Run, connections: Connections, host: string): Promise<void> {
  const others = run.input.cluster.hosts.map(({ name }) => name).filter((name) => name !== host);
  await awaitHealthy({ ...run, input: { ...run.input, limit: others } }, connections.sessions, WELL_BEFORE);
  await replicasAreCurrent(run, connections, host);
  const [out] = await othersOut(groupWork(run, connections), host);
  if (out === undefined) return;
  throw new HastackError({
    code: 'refused',
    host: out,
    message: `${out} is in maintenance, and may be switched off at any moment`,
    hint: `return it to service first: hastack maintenance --end ${out}`,
  });
}

/** Checked again before the host goes down: a resync can start during a long drain or update. */
async function replicasAreCurrent({ desired, engine }: Run, { sessions }: Connections, host: string): Promise<void> {
  const { clock, signal, emit } = engine;
  const report = (what: string, seconds: number): void => emit({ event: 'waiting', what, seconds });
  await awaitReplicas({ groups: memberGroups(desired), sessions, clock, signal, report }, host);
}

/** So that whoever finds it away knows why. */
async function noteIt(run: Run, { sessions }: Connections, host: string): Promise<void> {
  const { user, hostname } = currentOwner('', run.input.user);
  const since = new Date(run.engine.clock.now()).toISOString();
  await noteAbsence(noteKeepers(run, sessions), { host, since, by: `${user}@${hostname}` });
}

/** A cluster manager would take a host that is switched off for lost, and switch it on again. */
async function tellManager(
  run: Run,
  { sessions }: Connections,
  { host, that }: { readonly host: string; readonly that: 'hostLeaves' | 'hostReturns' },
): Promise<void> {
  const script = managerOf(run.context.deployed)?.manager[that](clusterContext(run.context), host);
  const session = sessions.get(host);
  if (script === undefined || session === undefined) return;
  const name = that === 'hostLeaves' ? 'Pacemaker lets it go' : 'Pacemaker takes it back';
  const act = async (): Promise<void> => {
    const result = await session.run(script, run.engine.signal);
    if (result.code === 0) return;
    throw new HastackError({
      code: 'apply-failed',
      host,
      message: `${host}: ${lastWords(result)}`,
      hint: 'do not switch it off; `hastack status` says what Pacemaker sees. Then run the same command again',
    });
  };
  await stepOf(run, host, { name, act });
}

/** With watchdog fencing, hosts that lose quorum reset. Another one may have failed since the first check, hours ago. */
async function requireSpareVote(
  { context, engine }: Run,
  { sessions }: Connections,
  { host, check = OTHERS_KEEP_QUORUM }: { readonly host: string; readonly check?: Script },
): Promise<void> {
  if (managerOf(context.deployed)?.hosts.includes(host) !== true) return;
  const result = await sessions.get(host)?.run(check, engine.signal);
  if (result === undefined || result.code === 0) return;
  throw new HastackError({
    code: 'refused',
    host,
    message: `${host} must stay up: ${lastWords(result) || 'its votes could not be counted'}`,
    hint: 'do not reboot it or switch it off. Bring back the controller that `hastack status` shows as down, then run the same command again',
  });
}

function groupWork({ desired, engine: { signal } }: Run, { sessions }: Connections): GroupWork {
  return { desired, sessions, signal };
}

async function emptied(
  run: Run,
  connections: Connections,
  { host, desk, stopInstances }: Tending,
): Promise<string | undefined> {
  const tell = (what: string): void => run.engine.emit({ event: 'waiting', what: `${host}: ${what}`, seconds: 0 });
  const outcome = desk === undefined ? undefined : await emptyHost(desk, host, { stopInstances, tell });
  await checkDrained(run, connections, host);
  return outcome;
}

/** A host that is already off can still be put into maintenance. */
async function checkDrained({ engine }: Run, { sessions }: Connections, host: string): Promise<void> {
  if (sessions.has(host)) await requireNoGuests(host, sessions.get(host), engine.signal);
}

async function update(run: Run, connections: Connections, host: string): Promise<string> {
  // An upgrade of its package restarts Corosync.
  await requireSpareVote(run, connections, { host });
  const result = await connections.sessions.get(host)?.run(UPDATE, run.engine.signal);
  const said = result === undefined ? 'it does not answer' : lastWords(result);
  if (result?.code === 0) return said;
  throw new HastackError({
    code: 'apply-failed',
    host,
    message: `${host}: its packages were not updated: ${said}`,
    hint: 'fix that on the host, then run the same command again',
  });
}

async function rebootNow(
  run: Run,
  { alone, release, signal }: Locked,
  { host, connections }: { readonly host: string; readonly connections: Connections },
): Promise<void> {
  const { engine } = run;
  // Again: an owner can start a stopped instance on a disabled host.
  await requireNoGuests(host, connections.sessions.get(host), signal);
  await requireSpareVote(run, connections, { host });
  if (selfFencingHosts(run.input.cluster).includes(host)) {
    // Pacemaker may take minutes to stop, and a shutdown that has begun cannot be called off.
    await tellManager(run, connections, { host, that: 'hostLeaves' });
    await requireSpareVote(run, connections, { host, check: mayDisconnect(host) });
  }
  if (alone) await release();
  await reboot({
    host,
    clock: engine.clock,
    signal,
    ask: async (text, stop) => {
      try {
        const session = await engine.transport.connect(host, stop);
        try {
          const { code, stdout } = await session.run({ text, timeout: 10 }, stop);
          return code === 0 ? stdout : undefined;
        } finally {
          await session.close();
        }
      } catch (error) {
        if (error instanceof HastackError) return undefined;
        throw error;
      }
    },
  });
}

/** The host may still be starting when it is given back. */
async function reachedAgain({ engine }: Run, open: Open, host: string): Promise<Connections> {
  return waitUntil({
    clock: engine.clock,
    deadlineMs: WELL_AFTER * 1000,
    periodMs: 3000,
    what: `${host} to answer`,
    host,
    hint: `switch it on, for example with \`hastack host power on ${host}\`, then run the same command again`,
    ...(engine.signal && { signal: engine.signal }),
    probe: async () => {
      open.connections = await reachAgain(engine, open.connections);
      const away = open.connections.unreachable.get(host);
      return away === undefined ? ready(open.connections) : notYet(away.message);
    },
  });
}
