// `hastack upgrade`: to the next OpenStack release, while instances and APIs keep running.
//   checks → downloads → ask → verified backup → controllers one at a time, the first with the schemas → other hosts
//   → new RPC versions → apply → data migrations
// The hosts record their own stage, so the same command continues after a kill.
// Guide: docs/guide/upgrade-openstack.md
import { join, resolve } from 'node:path';
import { checkReachable } from '../../engine/connect.ts';
import { timeLeft } from '../../lib/estimate.ts';
import { HastackError } from '../../model/error.ts';
import { withClusterLock } from '../../run/cluster-lock.ts';
import { withRun } from '../../run/run.ts';
import type { RunInput } from '../../run/run.ts';
import { copyState } from '../../run/sync/record.ts';
import type { Rehearsal } from '../../store/upgrade-rehearsal.ts';
import { applyFlow } from '../apply/flow.ts';
import { backupFlow } from '../backup/flow.ts';
import type { BackupOptions } from '../backup/flow.ts';
import { withApiGaps } from './api-gaps.ts';
import type { Gaps } from './api-gaps.ts';
import { dataMigrations, firstHosts, migrate } from './databases.ts';
import type { Timed } from './databases.ts';
import { unpin, upgradeHost } from './host-upgrade.ts';
import { forgetUpgrade, readStates, upgradeHosts } from './hosts.ts';
import type { Stage, UpgradeHost, Work } from './hosts.ts';
import { plannedVersions } from './packages.ts';
import type { Versions } from './packages.ts';
import { prepareHosts, requireRehearsal } from './prepare.ts';
import { hasMirror } from '../../components/shared/mirror.ts';

export interface UpgradePlan {
  readonly from: string;
  readonly to: string;
  /** In their order. */
  readonly hosts: readonly Pick<UpgradeHost, 'name' | 'services'>[];
  readonly packages: Versions;
  /** Of an upgrade that has begun: the way back. */
  readonly backup: string | undefined;
}

export interface UpgradeOptions {
  readonly from: string;
  readonly backup: Pick<BackupOptions, 'to' | 'identity' | 'version'>;
  /** `waived`: none is needed. */
  readonly rehearsal: Rehearsal | 'waived' | undefined;
  readonly dryRun: boolean;
  /** Throws when the operator does not agree. */
  readonly confirm: (plan: UpgradePlan) => Promise<void>;
}

export interface UpgradeResult extends UpgradePlan {
  readonly migrations: readonly Timed[];
  readonly apiGaps: Gaps;
}

/** Below the directory of backups, where a daily `hastack backup` does not expire the way back. */
export const OWN_BACKUPS = 'before-upgrade';

/** `input` has the new release. */
export async function upgradeFlow(input: RunInput, options: UpgradeOptions): Promise<UpgradeResult> {
  const releases = { from: options.from, to: input.cluster.release };
  if (hasMirror(input.cluster)) {
    const hint = 'Pacemaker would move the databases in the middle of it. Stay on this release';
    throw new HastackError({ code: 'refused', message: 'a cloud on a DRBD pair cannot be upgraded yet', hint });
  }
  const plan = await withWork(input, releases, async (work) => planUpgrade(work, options));
  if (options.dryRun) return { ...plan, migrations: [], apiGaps: {} };
  if (plan.backup === undefined) await options.confirm(plan);
  const backup = plan.backup ?? (await verifiedBackup(input, options));
  input.emit({ event: 'note', message: wayBack(options.from, backup) });
  const migrations: Timed[] = [];
  const apiGaps = await withWork(input, releases, async (work) =>
    withApiGaps(work.run, async () => {
      migrations.push(...(await upgradeAll(work, backup)));
      // oxlint-disable-next-line no-await-in-loop
      for (const host of upgradeHosts(work.run)) await locked(work, host, async (held) => unpin(held, host));
    }),
  );
  const { error } = await applyFlow(input, { mayRemove: async () => 'not-asked' });
  if (error !== undefined) throw error;
  await withWork(input, releases, async (work) => {
    const hosts = upgradeHosts(work.run);
    migrations.push(...(await migrateData(work, hosts)));
    await forgetUpgrade(work, hosts);
  });
  return { ...plan, backup, migrations, apiGaps };
}

export function wayBack(from: string, backup: string): string {
  return `from here on, the way back is \`hastack upgrade --to ${from}\`. It restores ${backup}, and what users change meanwhile is lost`;
}

/** A run of its own: the backup and the apply in between are runs too, and each may record the state. */
export async function withWork<T>(
  input: RunInput,
  releases: Pick<Work, 'from' | 'to'>,
  act: (work: Work) => Promise<T>,
): Promise<T> {
  return withRun(
    input,
    async (run) => {
      const connections = await checkReachable(run.engine, run.desired.hosts);
      try {
        return await act({ run, connections, ...releases });
      } finally {
        await connections.close();
      }
    },
    { spec: 'applies' },
  );
}

async function planUpgrade(work: Work, { rehearsal, dryRun }: UpgradeOptions): Promise<UpgradePlan> {
  const hosts = upgradeHosts(work.run);
  const states = await readStates(work, hosts);
  if ([...states.values()].some(({ stage }) => stage === 'back')) {
    const hint = `write \`release: ${work.from}\`, and finish it with \`hastack upgrade --to ${work.from}\``;
    throw new HastackError({ code: 'refused', message: 'the way back has begun', hint });
  }
  const backup = [...states.values()].find((each) => each.backup !== undefined)?.backup;
  const rehearsed = (planned: Versions): void => {
    if (backup === undefined && rehearsal !== 'waived' && !dryRun) requireRehearsal(rehearsal, work.to, planned);
  };
  // Before the downloads, which take minutes.
  rehearsed({});
  if (backup === undefined)
    await withClusterLock(work.run, { ...work.connections, managerStays: true }, async () => prepareHosts(work, hosts));
  // A kill during the clean-up leaves some hosts without a stage.
  const packages = await plannedVersions(
    work,
    backup === undefined ? hosts : hosts.filter(({ name }) => states.get(name)?.stage),
  );
  rehearsed(packages);
  return {
    from: work.from,
    to: work.to,
    hosts: hosts.map(({ name, services }) => ({ name, services })),
    packages,
    backup,
  };
}

async function verifiedBackup(input: RunInput, { from, backup }: UpgradeOptions): Promise<string> {
  const releases = { from, to: input.cluster.release };
  // A release's schemas require that the data migrations of the one before have finished.
  await withWork(input, releases, async (work) => migrateData(work, upgradeHosts(work.run)));
  const { ok, directory, verified } = await backupFlow(input, {
    ...backup,
    to: join(backup.to, OWN_BACKUPS),
    keep: Number.POSITIVE_INFINITY,
    verify: true,
  });
  if (ok) return resolve(directory);
  const cause = verified.find((part) => !part.ok)?.detail ?? 'a part could not be read';
  throw new HastackError({
    code: 'refused',
    message: `the backup is not usable: ${cause}`,
    hint: 'no host was upgraded. See `hastack backup --verify`',
  });
}

async function upgradeAll(work: Work, backup: string): Promise<readonly Timed[]> {
  const { clock, emit } = work.run.engine;
  const all = upgradeHosts(work.run);
  const states = await readStates(work, all);
  const left = all.filter(({ name }) => isLeft(states.get(name)?.stage));
  const began = clock.monotonic();
  const migrations: Timed[] = [];
  for (const [index, host] of left.entries()) {
    const rest = timeLeft(index, left.length, (clock.monotonic() - began) / 1000);
    emit({ event: 'note', message: `host ${all.indexOf(host) + 1} of ${all.length}: ${host.name}${rest}` });
    const act = async (held: Work): Promise<readonly Timed[]> => {
      // Another operator may have got further since the last lock.
      const stage = (await readStates(held, [host])).get(host.name)?.stage;
      return isLeft(stage) ? upgradeHost(held, { host, all, backup, stage }) : [];
    };
    // oxlint-disable-next-line no-await-in-loop
    migrations.push(...(await locked(work, host, act)));
  }
  return migrations;
}

function isLeft(stage: Stage | undefined): boolean {
  return stage === 'downloaded' || stage === 'begun' || stage === 'installed';
}

async function migrateData(work: Work, hosts: readonly UpgradeHost[]): Promise<readonly Timed[]> {
  const done: Timed[] = [];
  for (const host of firstHosts(hosts))
    // oxlint-disable-next-line no-await-in-loop
    for (const each of dataMigrations(host)) done.push(...(await migrate(work, host.name, each)));
  return done;
}

/** For one host at a time. Pacemaker leaves a controller's services alone meanwhile. */
async function locked<T>(work: Work, host: UpgradeHost, act: (held: Work) => Promise<T>): Promise<T> {
  const { run, connections } = work;
  return withClusterLock(run, { ...connections, managerStays: !host.isController }, async (engine) => {
    await copyState(run, connections.sessions, { held: true });
    return act({ ...work, run: { ...run, engine } });
  });
}
