// Encrypted volumes whose key a backup does not have. A restore puts back Barbican's database too, so such a volume could
// never be opened again. Only today's database knows them.
import type { ClusterContext } from '../../model/component.ts';
import { sh } from '../../remote/shell.ts';
import type { BackupTools } from '../backup/tools.ts';
import type { Difference } from './differences.ts';

/** By volume: the id of its key, or `-`. */
export type VolumeKeys = ReadonlyMap<string, string>;

const KEYS = "SELECT id, IFNULL(encryption_key_id, '-') FROM cinder.volumes WHERE deleted = 0";

/** `query` asks the backup's copy, which may be from before Cinder. */
export async function recordedKeys(query: (sql: string) => Promise<string>): Promise<VolumeKeys> {
  const tables = await query(
    "SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = 'cinder' AND TABLE_NAME = 'volumes'",
  );
  return keysIn(tables.trim() === '' ? '' : await query(KEYS));
}

/** Empty if no member answers. */
export async function presentKeys(tools: BackupTools, ctx: ClusterContext): Promise<VolumeKeys> {
  for (const { name } of [...ctx.members('galera'), ...ctx.members('mariadb')]) {
    const script = { text: sh`timeout 30 mariadb -N -e ${KEYS}`, timeout: 45 };
    // oxlint-disable-next-line no-await-in-loop
    const result = await tools.sessions.get(name)?.run(script, tools.signal);
    if (result?.code === 0) return keysIn(result.stdout);
  }
  return new Map();
}

/** A new volume among the `others` that today's database does not know may be one too. */
export function keyDifferences(
  recorded: VolumeKeys,
  present: VolumeKeys,
  others: readonly Difference[],
): readonly Difference[] {
  const lost = (id: string, detail: string): Difference => {
    return { subject: 'volume', id, name: '', change: 'key', detail, uncorrected: true };
  };
  const unknown = others
    .filter(({ subject, change, id }) => subject === 'volume' && change === 'created' && !present.has(id))
    .map(({ id }) => lost(id, "if it is encrypted, its data is lost; today's database does not tell"));
  const changed = [...present]
    .filter(([id, key]) => key !== (recorded.get(id) ?? '-'))
    .map(([id, key]) =>
      lost(
        id,
        key === '-'
          ? 'it was decrypted since the backup, and its record would make it unusable: copy its data off first'
          : 'the backup lacks its encryption key, so its data is lost: copy it off first',
      ),
    );
  return [...changed, ...unknown];
}

function keysIn(rows: string): VolumeKeys {
  return new Map([...rows.matchAll(/^(\S+)\t(\S+)$/gm)].map(([, id = '', key = '']) => [id, key]));
}
