// An instance's disks in the cluster's own Ceph: which ones Nova keeps, who has them open, and copies of them in the
// pool of volumes. The only images removed are earlier copies that Cinder has not taken over (it renames those).
// Upstream: rbd(8)
import { lastWords } from '../../engine/apply-batch.ts';
import { HastackError } from '../../model/error.ts';
import { sh } from '../../remote/shell.ts';
import type { LostInstance } from './found.ts';

export interface CephDisks {
  /** What follows `ID_disk` in the names of its ephemeral disks: `.eph0`. */
  ephemeral(instance: string): Promise<readonly string[]>;
  /** Addresses that have one of its disks open. Not `complete` when a disk is outside this Ceph. */
  use(lost: LostInstance): Promise<{ readonly clients: readonly string[]; readonly complete: boolean }>;
  /** Resolves with the name of the copy. An existing one is kept only if it was made for the same `lastRun`. */
  copy(instance: string, suffix: string, lastRun: string): Promise<string>;
}

interface Pools {
  readonly vms: string;
  readonly volumes: string;
}

/** Runs a script on a monitor's host. */
export type OnMonitor = (
  text: string,
  seconds: number,
) => Promise<Parameters<typeof lastWords>[0] & { readonly code: number; readonly stdout: string }>;

const QUERY_SECONDS = 120;
const COPY_SECONDS = 12 * 3600;
const ENOENT = 2;

export function cephDisks(onMonitor: OnMonitor, pools: Pools): CephDisks {
  const query = async <T>(text: string): Promise<T | undefined> => {
    const result = await onMonitor(`${text} --format json`, QUERY_SECONDS);
    if (result.code === 0) return JSON.parse(result.stdout) as T;
    if (result.code === ENOENT) return undefined;
    throw failed(`${text} failed: ${lastWords(result)}`);
  };
  return {
    ephemeral: async (instance) =>
      ((await query<readonly string[]>(sh`rbd ls ${pools.vms}`)) ?? [])
        .filter((name) => name.startsWith(`${instance}_disk.`))
        .flatMap((name) => /\.(?:eph\d+|local)$/.exec(name)?.[0] ?? [])
        .toSorted(),
    use: async ({ id, system, volumes }) => {
      const volume = (each: string): string => `${pools.volumes}/volume-${each}`;
      const images = [system === undefined ? `${pools.vms}/${id}_disk` : volume(system), ...volumes.map(volume)];
      const all: (Status | undefined)[] = [];
      // oxlint-disable-next-line no-await-in-loop
      for (const image of images) all.push(await query<Status>(sh`rbd status ${image}`));
      const clients = all
        .flatMap((status) => status?.watchers ?? [])
        .map(({ address }) => address.replace(/:\d+\/\d+$/, ''));
      return { clients: [...new Set(clients)], complete: !all.includes(undefined) };
    },
    copy: async (instance, suffix, lastRun) => {
      const name = `hastack-rescued-${instance}${suffix}`;
      const script = copyScript(`${pools.vms}/${instance}_disk${suffix}`, `${pools.volumes}/${name}`, lastRun);
      const result = await onMonitor(script, COPY_SECONDS);
      if (result.code === 0) return name;
      const said = lastWords(result);
      if (!said.includes('No such file')) throw failed(`the disk of ${instance} could not be copied: ${said}`);
      throw new HastackError({
        code: 'refused',
        message: `${instance} has no disk: it never ran`,
        hint: 'create it again',
      });
    },
  };
}

interface Status {
  readonly watchers: readonly { readonly address: string }[];
}

/** The copy appears under its name whole or not at all. */
function copyScript(from: string, to: string, lastRun: string): string {
  const [part, stamp] = [`${to}.part`, `after ${lastRun}`];
  return [
    'set -e',
    sh`if rbd image-meta get ${to} hastack.copied 2>/dev/null | grep -qxF ${stamp}; then exit 0; fi`,
    sh`rbd rm --no-progress ${part} >/dev/null 2>&1 || :`,
    sh`rbd cp --no-progress ${from} ${part}`,
    sh`rbd image-meta set ${part} hastack.copied ${stamp}`,
    sh`rbd rm --no-progress ${to} >/dev/null 2>&1 || :`,
    sh`rbd rename ${part} ${to}`,
  ].join('\n');
}

function failed(message: string): HastackError {
  return new HastackError({ code: 'apply-failed', message, hint: 'see `hastack status`, then run it again' });
}
