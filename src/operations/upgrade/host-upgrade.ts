// Upgrades one host in place: its OpenStack daemons are drained and stopped, and guests, databases and brokers keep running.
// Every step can be repeated. A stopped daemon is held, so it does not start half upgraded after a power cut.
import { applyCluster } from '../../engine/apply.ts';
import type { DesiredState, DesiredStep } from '../../engine/desired.ts';
import { limitTo } from '../../engine/limit.ts';
import { writeStamps } from '../../engine/marks.ts';
import { planCluster } from '../../engine/plan.ts';
import { sh } from '../../remote/shell.ts';
import { HOLD_FUNCTION } from '../../resources/unit-hold.ts';
import { awaitHealthy } from '../../run/await-healthy.ts';
import { leaveGroups } from '../maintenance/groups.ts';
import { firstHosts, migrate, schemaMigrations, upgradeChecks } from './databases.ts';
import type { Timed } from './databases.ts';
import { ask, daemonsOn, setStage, step, stopped } from './hosts.ts';
import type { Stage, UpgradeHost, Work } from './hosts.ts';
import { installDownloads } from './packages.ts';
import { requireGuards } from '../apply/guards/components.ts';

export interface Turn {
  readonly host: UpgradeHost;
  /** In their order; those before `host` are done. */
  readonly all: readonly UpgradeHost[];
  readonly backup: string;
  readonly stage: Stage | undefined;
}

/** Seconds, as in `maintenance`. */
const HEALTHY_BEFORE = 180;
const HEALTHY_AFTER = 900;
const NOVA = 'nova';

export async function upgradeHost(work: Work, { host, all, backup, stage }: Turn): Promise<readonly Timed[]> {
  const { name } = host;
  const index = all.indexOf(host);
  const firstOf = firstHosts(all)[index] ?? host;
  const oldNova = all.slice(index + 1).filter(({ components }) => components.includes(NOVA));
  const migrations: Timed[] = [];
  // Only once: the others' checks can notice that its daemons are stopped.
  if (stage === 'downloaded') {
    const others = work.run.desired.hosts.filter((each) => each !== name && !oldNova.some((old) => old.name === each));
    await step(work, `${name}: the others are healthy`, async () => healthy(work, others, HEALTHY_BEFORE));
  }
  if (stage !== 'installed') {
    await setStage(work, name, { stage: 'begun', backup });
    await step(work, `${name}: drain and stop OpenStack`, async () => stopDaemons(work, host));
    await step(work, `${name}: install packages`, async () => installDownloads(work, name));
    // oxlint-disable-next-line no-await-in-loop
    for (const each of schemaMigrations(work.run, firstOf)) migrations.push(...(await migrate(work, name, each)));
    await setStage(work, name, { stage: 'installed', backup });
  }
  if (firstOf.components.includes(NOVA) && oldNova.length > 0) await switchNova(work, name, oldNova);
  await step(work, `${name}: configure and start`, async () => {
    await applyOn(work, name, withoutNovaOn(work.run.desired, oldNova));
    await healthy(work, [name], HEALTHY_AFTER);
    await upgradeChecks(work, firstOf);
  });
  await setStage(work, name, { stage: 'done', backup });
  return migrations;
}

/** Old APIs, conductors and schedulers cannot read what new ones send or store, so they stop as soon as a new one serves. */
async function switchNova(work: Work, first: string, others: readonly UpgradeHost[]): Promise<void> {
  await step(work, `${first}: take over Nova from ${others.map(({ name }) => name).join(', ')}`, async () => {
    await applyOn(work, first, withWhatItNeeds(withoutNovaOn(work.run.desired, others), NOVA));
    await Promise.all(others.map(async (each) => stopDaemons(work, each, [NOVA])));
  });
}

/** A restart waits for another member that serves, and those of the old release will not serve again. */
function withoutNovaOn(desired: DesiredState, old: readonly UpgradeHost[]): DesiredState {
  const stays = (host: string): boolean => !old.some(({ name }) => name === host);
  const narrowed = (each: DesiredStep): DesiredStep =>
    each.on === 'members' ? { ...each, group: { ...each.group, hosts: each.group.hosts.filter(stays) } } : each;
  const components = desired.components.map((each) =>
    each.id === NOVA ? { ...each, steps: each.steps.map(narrowed) } : each,
  );
  return { ...desired, components };
}

function withWhatItNeeds(desired: DesiredState, id: string): DesiredState {
  const needed = new Set([id]);
  for (const each of desired.components.toReversed())
    if (needed.has(each.id)) for (const before of each.after) needed.add(before);
  return { ...desired, components: desired.components.filter((each) => needed.has(each.id)) };
}

async function stopDaemons(work: Work, host: UpgradeHost, components = host.components): Promise<void> {
  const { desired, engine } = work.run;
  const own = { ...desired, components: desired.components.filter(({ id }) => components.includes(id)) };
  await leaveGroups({ desired: own, sessions: work.connections.sessions, signal: engine.signal }, host.name);
  await holdDaemons(work, host, components);
}

export async function holdDaemons(work: Work, host: UpgradeHost, components = host.components): Promise<void> {
  const units = daemonsOn(work.run, host, components);
  if (units.length === 0) return;
  const hold = units.map((unit) => sh`hold_unit ${unit}`).join('\n');
  await ask(
    work,
    host.name,
    `set -e\n${HOLD_FUNCTION}\n${hold}\nsync\nsystemctl daemon-reload\n${sh`systemctl stop ${units}`}`,
  );
}

/** Nova and Cinder choose their RPC versions when they start. */
export async function unpin(work: Work, host: UpgradeHost): Promise<void> {
  const units = daemonsOn(work.run, host).filter((unit) => /^(?:nova|cinder)-/.test(unit));
  if (units.length === 0) return;
  await step(work, `${host.name}: restart with the new RPC versions`, async () => {
    const stamps = units.map((unit) => ({ name: unit.replace(/\.service$/, ''), hash: 'restart' }));
    await ask(work, host.name, `set -e\n${writeStamps(stamps)}`);
    await applyOn(work, host.name);
    await healthy(work, [host.name], HEALTHY_AFTER);
  });
}

async function applyOn({ run, connections }: Work, host: string, desired = run.desired): Promise<void> {
  const planned = await planCluster(run.engine, limitTo(desired, [host]), connections);
  // The spec may have changed since the first run, or have a host that the upgrade has left out.
  await requireGuards({ ...run.engine, ...run.context, sessions: connections.sessions }, planned);
  const { failures, waiting } = await applyCluster(run.engine, planned, connections);
  if (failures[0] !== undefined) throw failures[0];
  if (waiting[0] !== undefined) throw stopped(waiting[0].host, waiting[0].reason);
}

async function healthy({ run, connections }: Work, limit: readonly string[], seconds: number): Promise<void> {
  await awaitHealthy({ ...run, input: { ...run.input, limit } }, connections.sessions, seconds);
}
