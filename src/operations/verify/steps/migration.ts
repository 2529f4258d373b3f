// Live migration: the first instance moves to another host while it runs. The second one goes first, because the two
// must not share a host. The same kernel must be running afterwards, with the volume it had.
import { awaitState, need } from '../bench.ts';
import type { Bench } from '../bench.ts';
import { isStatus } from '../../../openstack/api-error.ts';
import { removeOwned } from '../../../openstack/owned.ts';
import { notHere } from '../step.ts';
import type { VerifyStep } from '../step.ts';
import { COMPUTE_VERSION, computeHosts, settled } from './instances.ts';
import { BOOT_ID, instance, onInstance, untilItAnswers } from './reach.ts';
import { readVolume } from './volume.ts';

/** Until its packets find their way to the new host. */
const SILENT_SECONDS = 60;

export const migrationStep: VerifyStep = {
  name: 'live-migration',
  services: ['nova', 'neutron'],
  after: ['from-outside'],
  deadlineSeconds: 420,
  act: async (bench, signal) => {
    const hosts = await computeHosts(bench, signal);
    if (hosts.length < 2) return notHere(`${hosts.join(', ') || 'no host'} alone runs instances`);
    await deleteInstance(bench, instance(bench, 1).id, signal);
    const { id, host: from } = instance(bench, 0);
    const before = await onInstance(bench, { index: 0, text: BOOT_ID }, signal);
    const started = bench.tools.clock.monotonic();
    const to = await moveLive(bench, { id, from }, signal);
    const landed = bench.tools.clock.monotonic();
    const after = await untilItAnswers(bench, { index: 0, text: BOOT_ID, seconds: SILENT_SECONDS }, signal);
    const silent = (bench.tools.clock.monotonic() - landed) / 1000;
    if (after !== before) throw new Error('the instance rebooted during the migration');
    const { volume } = bench.made;
    if (
      volume !== undefined &&
      volume.disk !== '' &&
      (await readVolume(bench, volume.disk, signal)) !== volume.checksum
    ) {
      throw new Error(`the volume ${volume.disk} reads otherwise than before`);
    }
    const took = `in ${((landed - started) / 1000).toFixed(1)} s${volume?.disk ? ', with its volume' : ''}`;
    return `${from} to ${to} ${took}; it answered ${silent.toFixed(1)} s after that`;
  },
};

interface Moving {
  readonly id: string;
  readonly from: string;
  /** Nova chooses unless given. */
  readonly to?: string;
}

/** Resolves with its new host. */
export async function moveLive(bench: Bench, { id, from, to }: Moving, signal: AbortSignal): Promise<string> {
  await need(bench, 'admin').request('compute', {
    method: 'POST',
    path: `/servers/${id}/action`,
    version: COMPUTE_VERSION,
    body: { 'os-migrateLive': { host: to ?? null, block_migration: 'auto' } },
    signal,
  });
  const server = await settled(
    bench,
    {
      id,
      what: 'the live migration',
      seconds: 300,
      also: (seen) => seen['OS-EXT-SRV-ATTR:host'] !== from || 'it is still where it was',
    },
    signal,
  ).catch(async (error: unknown) => {
    throw new Error(`${error instanceof Error ? error.message : String(error)}${await migrationStatus(bench, id)}`, {
      cause: error,
    });
  });
  return server['OS-EXT-SRV-ATTR:host'] ?? 'an unknown host';
}

/** An instance is active on its new host while the old one still has its port. */
export async function awaitMoved(bench: Bench, id: string, signal: AbortSignal): Promise<void> {
  await awaitState(bench, {
    what: 'the old host to let go of the instance',
    seconds: 120,
    signal,
    look: async () => lastMigration(bench, id),
    until: (last) => last?.status === 'completed' || `its migration is ${last?.status ?? 'not listed'}`,
  });
}

async function lastMigration(bench: Bench, id: string) {
  const { migrations } = await need(bench, 'admin').request<{
    readonly migrations: readonly { readonly status: string; readonly dest_compute: string | null }[];
  }>('compute', { path: `/os-migrations?instance_uuid=${id}`, version: COMPUTE_VERSION, deadlineMs: 10_000 });
  return migrations[0];
}

/** Nova says it in a list of its own; the instance itself only goes back to ACTIVE. */
async function migrationStatus(bench: Bench, id: string): Promise<string> {
  try {
    const last = await lastMigration(bench, id);
    return last === undefined ? '; nova has no migration of it' : `; nova says: ${last.status} to ${last.dest_compute}`;
  } catch {
    return '';
  }
}

async function deleteInstance(bench: Bench, id: string, signal: AbortSignal): Promise<void> {
  const user = need(bench, 'user');
  await removeOwned(user, { kind: 'instance', id, owner: { project: user.projectId }, signal });
  await awaitState(bench, {
    what: 'the second instance to be deleted',
    seconds: 90,
    signal,
    look: async () =>
      user.request('compute', { path: `/servers/${id}`, signal }).then(
        () => false,
        (error: unknown) => {
          if (isStatus(error, 404)) return true;
          throw error;
        },
      ),
    until: (gone) => gone || 'it is still there',
  });
}
