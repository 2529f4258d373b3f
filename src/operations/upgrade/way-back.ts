// Takes an unfinished upgrade back: Debian's packages on the hosts that were begun, and the databases from the upgrade's backup.
// The APIs are down meanwhile; instances keep running. After a kill, the same command continues.
import { basename, join } from 'node:path';
import { HastackError } from '../../model/error.ts';
import { withClusterLock } from '../../run/cluster-lock.ts';
import type { RunInput } from '../../run/run.ts';
import { applyFlow } from '../apply/flow.ts';
import { restoreFlow } from '../restore/flow.ts';
import type { RestoreOptions } from '../restore/flow.ts';
import { OWN_BACKUPS, withWork } from './flow.ts';
import { holdDaemons } from './host-upgrade.ts';
import { forgetUpgrade, readStates, setStage, step, upgradeHosts } from './hosts.ts';
import type { Work } from './hosts.ts';
import { goBack } from './packages.ts';

export interface WayBackOptions extends Pick<RestoreOptions, 'identity' | 'acceptDifferences' | 'agree'> {
  /** The release that the upgrade was going to. */
  readonly abandoned: string;
  /** The directory of that backup, where it is not the one that the hosts have recorded. */
  readonly backups: string | undefined;
}

/** `input` has the old release. Resolves with the backup. */
export async function wayBackFlow(
  input: RunInput,
  { abandoned, backups, ...restore }: WayBackOptions,
): Promise<string> {
  const releases = { from: input.cluster.release, to: abandoned };
  const from = await withWork(input, releases, async (work) => {
    const begun = await begunHosts(work);
    await step(work, "download Debian's packages", async () => {
      await Promise.all(begun.map(async ({ host }) => goBack(work, host.name, { onlyDownload: true })));
    });
    const recorded = begun[0]?.backup ?? '';
    return backups === undefined ? recorded : join(backups, OWN_BACKUPS, basename(recorded));
  });
  const options = { ...restore, from, only: [], skipHealth: true };
  const { plan } = await restoreFlow(input, { ...options, dryRun: true });
  if (plan.refused === true) {
    const hint = `see \`hastack restore --from ${from} --dry-run\`, then add --accept-differences`;
    throw new HastackError({
      code: 'refused',
      message: 'instances or volumes have changed since the backup. Nothing was changed.',
      hint,
    });
  }
  await restore.agree(plan);
  await withWork(input, releases, async (work) =>
    withClusterLock(work.run, work.connections, async () => downgrade(work)),
  );
  await restoreFlow(input, { ...options, dryRun: false, agree: async () => undefined });
  const { error } = await applyFlow(input, { mayRemove: async () => 'not-asked' });
  if (error !== undefined) throw error;
  await withWork(input, releases, async (work) => forgetUpgrade(work, upgradeHosts(work.run)));
  return from;
}

async function begunHosts(work: Work) {
  const hosts = upgradeHosts(work.run);
  const states = await readStates(work, hosts);
  const begun = hosts.flatMap((host) => {
    const backup = states.get(host.name)?.backup;
    return backup === undefined ? [] : [{ host, backup }];
  });
  if (begun.length > 0) return begun;
  const hint = 'only an upgrade that has begun and not finished can be taken back';
  throw new HastackError({ code: 'refused', message: 'no host is in an upgrade', hint });
}

async function downgrade(work: Work): Promise<void> {
  const begun = await begunHosts(work);
  await step(work, "stop OpenStack and install Debian's packages", async () => {
    await Promise.all(begun.map(async ({ host, backup }) => setStage(work, host.name, { stage: 'back', backup })));
    await Promise.all(begun.map(async ({ host }) => holdDaemons(work, host)));
    await Promise.all(begun.map(async ({ host }) => goBack(work, host.name)));
  });
}
